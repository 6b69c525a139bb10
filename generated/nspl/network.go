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
	NsplParserRULE_schemaField:           58,
	NsplParserRULE_fieldModifiers:        60,
	NsplParserRULE_nervixType:            62,
	NsplParserRULE_scalarType:            64,
	NsplParserRULE_dimension:             66,
	NsplParserRULE_alterSchema:           68,
	NsplParserRULE_schemaOperation:       70,
	NsplParserRULE_createWireSchema:      72,
	NsplParserRULE_wireMode:              74,
	NsplParserRULE_jsonField:             76,
	NsplParserRULE_jsonType:              78,
	NsplParserRULE_avroField:             80,
	NsplParserRULE_named:                 82,
	NsplParserRULE_avroType:              84,
	NsplParserRULE_alterWireSchema:       86,
	NsplParserRULE_jsonWireOperation:     88,
	NsplParserRULE_avroWireOperation:     90,
	NsplParserRULE_wireOperation:         92,
	NsplParserRULE_createCodec:           94,
	NsplParserRULE_jsonCodec:             96,
	NsplParserRULE_cborCodec:             98,
	NsplParserRULE_avroCodec:             100,
	NsplParserRULE_jaqCodec:              102,
	NsplParserRULE_protobufCodec:         104,
	NsplParserRULE_syslogCodec:           106,
	NsplParserRULE_codecJaq:              108,
	NsplParserRULE_onIngestion:           110,
	NsplParserRULE_onEmitting:            112,
	NsplParserRULE_jaqFuel:               114,
	NsplParserRULE_codecEncode:           116,
	NsplParserRULE_encodeRule:            118,
	NsplParserRULE_createResource:        120,
	NsplParserRULE_dropResource:          122,
	NsplParserRULE_uploadResource:        124,
	NsplParserRULE_rebindResource:        126,
	NsplParserRULE_rebindUser:            128,
	NsplParserRULE_createVhost:           130,
	NsplParserRULE_withTls:               132,
	NsplParserRULE_createEndpoint:        134,
	NsplParserRULE_requirement:           136,
	NsplParserRULE_withSignaling:         138,
	NsplParserRULE_path:                  140,
	NsplParserRULE_createSignaling:       142,
	NsplParserRULE_signalingFormat:       144,
	NsplParserRULE_signalingStep:         146,
	NsplParserRULE_capture:               148,
	NsplParserRULE_failJaq:               150,
	NsplParserRULE_programs:              152,
	NsplParserRULE_createBranch:          154,
	NsplParserRULE_branchLimit:           156,
	NsplParserRULE_createRelay:           158,
	NsplParserRULE_materializedState:     160,
	NsplParserRULE_alterRelay:            162,
	NsplParserRULE_relayOperation:        164,
	NsplParserRULE_createClient:          166,
	NsplParserRULE_clientType:            168,
	NsplParserRULE_mount:                 170,
	NsplParserRULE_createPlacement:       172,
	NsplParserRULE_nodeMembers:           174,
	NsplParserRULE_nodeTargets:           176,
	NsplParserRULE_alterPlacement:        178,
	NsplParserRULE_placementOperation:    180,
	NsplParserRULE_createHashMap:         182,
	NsplParserRULE_lookup:                184,
	NsplParserRULE_createUdf:             186,
	NsplParserRULE_udfArgument:           188,
	NsplParserRULE_createSubscription:    190,
	NsplParserRULE_sampleRate:            192,
	NsplParserRULE_deleteSubscription:    194,
	NsplParserRULE_dropStatement:         196,
	NsplParserRULE_droppedModel:          198,
	NsplParserRULE_showStatement:         200,
	NsplParserRULE_showCreateDomain:      202,
	NsplParserRULE_modelRef:              204,
	NsplParserRULE_describeStatement:     206,
	NsplParserRULE_describedModel:        208,
	NsplParserRULE_branchBindings:        210,
	NsplParserRULE_branchBinding:         212,
	NsplParserRULE_describeTransaction:   214,
	NsplParserRULE_formatSelector:        216,
	NsplParserRULE_cordonNode:            218,
	NsplParserRULE_uncordonNode:          220,
	NsplParserRULE_drainNode:             222,
	NsplParserRULE_dropNode:              224,
	NsplParserRULE_rebalance:             226,
	NsplParserRULE_relocate:              228,
	NsplParserRULE_relocation:            230,
	NsplParserRULE_members:               232,
	NsplParserRULE_preferences:           234,
	NsplParserRULE_member:                236,
	NsplParserRULE_useDomain:             238,
	NsplParserRULE_listDomains:           240,
	NsplParserRULE_begin:                 242,
	NsplParserRULE_commit:                244,
	NsplParserRULE_revert:                246,
	NsplParserRULE_attachTransaction:     248,
	NsplParserRULE_backup:                250,
	NsplParserRULE_restore:               252,
	NsplParserRULE_restoreOptions:        254,
	NsplParserRULE_expr:                  256,
	NsplParserRULE_primary:               258,
	NsplParserRULE_literal:               260,
	NsplParserRULE_udfCall:               262,
	NsplParserRULE_call:                  264,
	NsplParserRULE_functionName:          266,
	NsplParserRULE_arguments:             268,
	NsplParserRULE_array:                 270,
	NsplParserRULE_ifExpr:                272,
	NsplParserRULE_caseExpr:              274,
	NsplParserRULE_caseOperand:           276,
	NsplParserRULE_whenArm:               278,
	NsplParserRULE_fieldRef:              280,
	NsplParserRULE_stateRef:              282,
	NsplParserRULE_fieldName:             284,
	NsplParserRULE_scope:                 286,
	NsplParserRULE_castType:              288,
	NsplParserRULE_ifNotExists:           290,
	NsplParserRULE_ifExists:              292,
	NsplParserRULE_orReplace:             294,
	NsplParserRULE_attachment:            296,
	NsplParserRULE_count:                 298,
	NsplParserRULE_unsigned:              300,
	NsplParserRULE_duration:              302,
	NsplParserRULE_durationUnit:          304,
	NsplParserRULE_byteSize:              306,
	NsplParserRULE_byteUnit:              308,
	NsplParserRULE_externalName:          310,
	NsplParserRULE_literalValue:          312,
	NsplParserRULE_resourceBinding:       314,
	NsplParserRULE_versionSelector:       316,
	NsplParserRULE_hostName:              318,
	NsplParserRULE_hostLabel:             320,
	NsplParserRULE_hostAtom:              322,
	NsplParserRULE_configBlock:           324,
	NsplParserRULE_configEntry:           326,
	NsplParserRULE_configValue:           328,
	NsplParserRULE_inputs:                330,
	NsplParserRULE_input:                 332,
	NsplParserRULE_collect:               334,
	NsplParserRULE_filter:                336,
	NsplParserRULE_whereClause:           338,
	NsplParserRULE_branching:             340,
	NsplParserRULE_stateDependency:       342,
	NsplParserRULE_statePolicy:           344,
	NsplParserRULE_defaultSet:            346,
	NsplParserRULE_construction:          348,
	NsplParserRULE_inherit:               350,
	NsplParserRULE_inheritItem:           352,
	NsplParserRULE_setClause:             354,
	NsplParserRULE_assignment:            356,
	NsplParserRULE_setTarget:             358,
	NsplParserRULE_invokeClause:          360,
	NsplParserRULE_invocation:            362,
	NsplParserRULE_flush:                 364,
	NsplParserRULE_retry:                 366,
	NsplParserRULE_ackTimeout:            368,
	NsplParserRULE_ackWindow:             370,
	NsplParserRULE_messageError:          372,
	NsplParserRULE_errorSet:              374,
	NsplParserRULE_generalError:          376,
	NsplParserRULE_route:                 378,
	NsplParserRULE_entryRoute:            380,
	NsplParserRULE_entryBranch:           382,
	NsplParserRULE_branchSet:             384,
	NsplParserRULE_setRoute:              386,
	NsplParserRULE_windowRoute:           388,
	NsplParserRULE_wasmRoute:             390,
	NsplParserRULE_createReingestor:      392,
	NsplParserRULE_alterReingestor:       394,
	NsplParserRULE_reingestorOperation:   396,
	NsplParserRULE_nodeOperation:         398,
	NsplParserRULE_inputOperation:        400,
	NsplParserRULE_createJunction:        402,
	NsplParserRULE_unnest:                404,
	NsplParserRULE_unnestedList:          406,
	NsplParserRULE_createDeduplicator:    408,
	NsplParserRULE_deduplicateOn:         410,
	NsplParserRULE_maxTime:               412,
	NsplParserRULE_createReorderer:       414,
	NsplParserRULE_orderBy:               416,
	NsplParserRULE_processorOperation:    418,
	NsplParserRULE_alterJunction:         420,
	NsplParserRULE_alterDeduplicator:     422,
	NsplParserRULE_deduplicatorOperation: 424,
	NsplParserRULE_alterReorderer:        426,
	NsplParserRULE_reordererOperation:    428,
	NsplParserRULE_createWindow:          430,
	NsplParserRULE_windowExtent:          432,
	NsplParserRULE_windowAlignment:       434,
	NsplParserRULE_windowOffset:          436,
	NsplParserRULE_windowLateness:        438,
	NsplParserRULE_windowBounds:          440,
	NsplParserRULE_messageBound:          442,
	NsplParserRULE_durationBound:         444,
	NsplParserRULE_createCorrelator:      446,
	NsplParserRULE_timeoutAction:         448,
	NsplParserRULE_createInferencer:      450,
	NsplParserRULE_tensorInput:           452,
	NsplParserRULE_tensorDeclaration:     454,
	NsplParserRULE_tensorDimension:       456,
	NsplParserRULE_createWasm:            458,
	NsplParserRULE_resetWasm:             460,
	NsplParserRULE_branchValue:           462,
	NsplParserRULE_signedLiteral:         464,
	NsplParserRULE_number:                466,
	NsplParserRULE_createGenerator:       468,
	NsplParserRULE_alterGenerator:        470,
	NsplParserRULE_generatorOperation:    472,
	NsplParserRULE_createIngestor:        474,
	NsplParserRULE_ingestError:           476,
	NsplParserRULE_generalRoute:          478,
	NsplParserRULE_ingestOrigin:          480,
	NsplParserRULE_timestamp:             482,
	NsplParserRULE_ingestSource:          484,
	NsplParserRULE_kafkaSource:           486,
	NsplParserRULE_tombstoneRule:         488,
	NsplParserRULE_kafkaOffset:           490,
	NsplParserRULE_natsSource:            492,
	NsplParserRULE_endpointSource:        494,
	NsplParserRULE_httpSource:            496,
	NsplParserRULE_prometheusSource:      498,
	NsplParserRULE_pulsarSource:          500,
	NsplParserRULE_rabbitmqSource:        502,
	NsplParserRULE_sqsSource:             504,
	NsplParserRULE_redisSource:           506,
	NsplParserRULE_mqttSource:            508,
	NsplParserRULE_zeromqSource:          510,
	NsplParserRULE_websocketsSource:      512,
	NsplParserRULE_syslogSource:          514,
	NsplParserRULE_clientSource:          516,
	NsplParserRULE_instances:             518,
	NsplParserRULE_logMode:               520,
	NsplParserRULE_mqttMode:              522,
	NsplParserRULE_ackParallel:           524,
	NsplParserRULE_ackSequential:         526,
	NsplParserRULE_noAckParallel:         528,
	NsplParserRULE_noAckSequential:       530,
	NsplParserRULE_quiesce:               532,
	NsplParserRULE_quiesceMode:           534,
	NsplParserRULE_ingestorEntity:        536,
	NsplParserRULE_alterIngestor:         538,
	NsplParserRULE_ingestorOperation:     540,
	NsplParserRULE_createEmitter:         542,
	NsplParserRULE_emitTarget:            544,
	NsplParserRULE_codecSink:             546,
	NsplParserRULE_kafkaSink:             548,
	NsplParserRULE_natsSink:              550,
	NsplParserRULE_pulsarSink:            552,
	NsplParserRULE_rabbitmqSink:          554,
	NsplParserRULE_redisSink:             556,
	NsplParserRULE_mqttSink:              558,
	NsplParserRULE_zeromqSink:            560,
	NsplParserRULE_sqsSink:               562,
	NsplParserRULE_fifoGroup:             564,
	NsplParserRULE_sqsSinkMode:           566,
	NsplParserRULE_sqsQueue:              568,
	NsplParserRULE_sentrySink:            570,
	NsplParserRULE_syslogSink:            572,
	NsplParserRULE_noAckMode:             574,
	NsplParserRULE_ackMode:               576,
	NsplParserRULE_brokerMode:            578,
	NsplParserRULE_mqttSinkMode:          580,
	NsplParserRULE_natsSinkMode:          582,
	NsplParserRULE_rowSink:               584,
	NsplParserRULE_clickhouseSink:        586,
	NsplParserRULE_postgresSink:          588,
	NsplParserRULE_mysqlSink:             590,
	NsplParserRULE_mongodbSink:           592,
	NsplParserRULE_icebergSink:           594,
	NsplParserRULE_conflictAction:        596,
	NsplParserRULE_valuesMap:             598,
	NsplParserRULE_valueItem:             600,
	NsplParserRULE_conflictTarget:        602,
	NsplParserRULE_maxBatch:              604,
	NsplParserRULE_commitPolicy:          606,
	NsplParserRULE_httpSink:              608,
	NsplParserRULE_requestMode:           610,
	NsplParserRULE_clientSink:            612,
	NsplParserRULE_clientBatch:           614,
	NsplParserRULE_alterEmitter:          616,
	NsplParserRULE_emitterOperation:      618,
	NsplParserRULE_anySinkMode:           620,
	NsplParserRULE_word:                  622,
	NsplParserRULE_name:                  624,
	NsplParserRULE_relayName:             626,
	NsplParserRULE_ident:                 628,
	NsplParserRULE_instantWord:           630,
	NsplParserRULE_freshName:             632,
	NsplParserRULE_freshRelay:            634,
	NsplParserRULE_freshField:            636,
	NsplParserRULE_field:                 638,
	NsplParserRULE_schemaRef:             640,
	NsplParserRULE_jsonWireSchemaRef:     642,
	NsplParserRULE_cborWireSchemaRef:     644,
	NsplParserRULE_avroWireSchemaRef:     646,
	NsplParserRULE_codecRef:              648,
	NsplParserRULE_resourceRef:           650,
	NsplParserRULE_clientRef:             652,
	NsplParserRULE_vhostRef:              654,
	NsplParserRULE_endpointRef:           656,
	NsplParserRULE_signalingRef:          658,
	NsplParserRULE_branchRef:             660,
	NsplParserRULE_relayRef:              662,
	NsplParserRULE_ingestorRef:           664,
	NsplParserRULE_reingestorRef:         666,
	NsplParserRULE_junctionRef:           668,
	NsplParserRULE_deduplicatorRef:       670,
	NsplParserRULE_reordererRef:          672,
	NsplParserRULE_windowRef:             674,
	NsplParserRULE_correlatorRef:         676,
	NsplParserRULE_inferencerRef:         678,
	NsplParserRULE_wasmRef:               680,
	NsplParserRULE_generatorRef:          682,
	NsplParserRULE_emitterRef:            684,
	NsplParserRULE_placementRef:          686,
	NsplParserRULE_hashMapRef:            688,
	NsplParserRULE_udfRef:                690,
	NsplParserRULE_nodeMember:            692,
	NsplParserRULE_domainRef:             694,
	NsplParserRULE_userRef:               696,
	NsplParserRULE_tokenRef:              698,
	NsplParserRULE_subscriptionRef:       700,
	NsplParserRULE_nodeRef:               702,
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
	{{52, 52}},                         // 148
	{{143, 143}},                       // 149
	{{264, 264}},                       // 150
	{{8, 8}},                           // 151
	{{212, 212}},                       // 152
	{{278, 278}},                       // 153
	{{216, 216}, {353, 353}},           // 154
	{{35, 35}},                         // 155
	{{245, 245}},                       // 156
	{{18, 18}, {66, 66}},               // 157
	{{16, 16}},                         // 158
	{{219, 219}},                       // 159
	{{56, 56}},                         // 160
	{{116, 116}},                       // 161
	{{131, 131}},                       // 162
	{{54, 54}},                         // 163
	{{284, 284}},                       // 164
	{{72, 72}},                         // 165
	{{203, 203}},                       // 166
	{{206, 206}},                       // 167
	{{48, 48}},                         // 168
	{{100, 100}},                       // 169
	{{229, 229}},                       // 170
	{{351, 351}},                       // 171
	{{239, 239}},                       // 172
	{{331, 331}},                       // 173
	{{183, 183}},                       // 174
	{{265, 265}},                       // 175
	{{350, 350}},                       // 176
	{{349, 349}},                       // 177
	{{58, 58}},                         // 178
	{{319, 319}},                       // 179
	{{292, 292}},                       // 180
	{{282, 282}},                       // 181
	{{392, 392}},                       // 182
	{{330, 330}},                       // 183
	{{309, 309}},                       // 184
	{{130, 130}, {329, 329}},           // 185
	{{45, 45}},                         // 186
	{{161, 161}},                       // 187
	{{267, 267}},                       // 188
	{{64, 64}},                         // 189
	{{352, 352}},                       // 190
	{{318, 318}},                       // 191
	{{308, 308}},                       // 192
	{{112, 112}, {299, 299}},           // 193
	{{313, 313}},                       // 194
	{{271, 271}},                       // 195
	{{139, 139}},                       // 196
	{{62, 62}},                         // 197
	{{17, 17}},                         // 198
	{{40, 40}},                         // 199
	{{213, 213}},                       // 200
	{{291, 291}},                       // 201
	{{332, 332}},                       // 202
	{{321, 321}},                       // 203
	{{311, 311}},                       // 204
	{{322, 322}},                       // 205
	{{323, 323}},                       // 206
	{{298, 298}},                       // 207
	{{84, 84}, {207, 207}, {234, 234}}, // 208
	{{297, 297}},                       // 209
	{{324, 324}},                       // 210
	{{326, 326}},                       // 211
	{{306, 306}},                       // 212
	{{162, 162}, {391, 391}},           // 213
	{{399, 401}},                       // 214
	{{391, 391}, {398, 398}},           // 215
	{{392, 397}},                       // 216
	{{7, 7}},                           // 217
	{{173, 173}},                       // 218
	{{85, 85}, {166, 166}, {257, 257}, {375, 376}}, // 219
	{{388, 388}}, // 220
	{{399, 399}}, // 221
	{{382, 382}}, // 222
	{{383, 383}}, // 223
	{{111, 111}}, // 224
	{{356, 356}}, // 225
	{{357, 357}}, // 226
	{{358, 358}}, // 227
	{{354, 354}}, // 228
	{{355, 355}}, // 229
	{{390, 390}}, // 230
	{{362, 362}}, // 231
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {359, 361}}, // 232
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {363, 373}},   // 233
	{{162, 162}},                         // 234
	{{81, 81}},                           // 235
	{{207, 207}},                         // 236
	{{12, 12}, {59, 59}},                 // 237
	{{153, 153}, {374, 374}},             // 238
	{{374, 374}},                         // 239
	{{85, 85}, {257, 257}, {375, 376}},   // 240
	{{136, 136}},                         // 241
	{{391, 391}},                         // 242
	{{41, 41}},                           // 243
	{{380, 380}},                         // 244
	{{381, 381}},                         // 245
	{{37, 37}},                           // 246
	{{232, 232}},                         // 247
	{{89, 89}},                           // 248
	{{22, 22}},                           // 249
	{{266, 266}},                         // 250
	{{209, 209}},                         // 251
	{{234, 234}, {279, 279}},             // 252
	{{55, 55}},                           // 253
	{{117, 117}},                         // 254
	{{5, 5}},                             // 255
	{{80, 80}},                           // 256
	{{137, 137}},                         // 257
	{{21, 21}, {151, 151}, {174, 174}},   // 258
	{{127, 127}},                         // 259
	{{93, 93}},                           // 260
	{{69, 69}},                           // 261
	{{113, 113}},                         // 262
	{{211, 211}},                         // 263
	{{15, 15}},                           // 264
	{{2, 2}},                             // 265
	{{226, 226}},                         // 266
	{{176, 176}},                         // 267
	{{77, 77}},                           // 268
	{{112, 112}},                         // 269
	{{141, 141}},                         // 270
	{{99, 99}},                           // 271
	{{112, 112}, {141, 141}},             // 272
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
	{{255, 255}},                         // 303
	{{336, 336}},                         // 304
	{{84, 84}, {234, 234}, {335, 335}},   // 305
	{{44, 44}},                           // 306
	{{102, 102}},                         // 307
	{{244, 244}},                         // 308
	{{196, 196}},                         // 309
	{{78, 78}},                           // 310
	{{195, 195}},                         // 311
	{{192, 192}},                         // 312
	{{30, 30}},                           // 313
	{{227, 227}},                         // 314
	{{31, 31}, {181, 181}},               // 315
	{{194, 194}},                         // 316
	{{165, 165}},                         // 317
	{{314, 314}},                         // 318
	{{327, 327}},                         // 319
	{{295, 295}},                         // 320
	{{310, 310}},                         // 321
	{{305, 305}, {307, 307}},             // 322
	{{316, 316}},                         // 323
	{{290, 290}},                         // 324
	{{132, 132}, {157, 157}, {193, 193}}, // 325
	{{197, 197}, {236, 236}},             // 326
	{{325, 325}},                         // 327
	{{75, 75}, {312, 312}},               // 328
	{{75, 75}, {296, 296}},               // 329
	{{302, 302}},                         // 330
	{{293, 293}},                         // 331
	{{87, 87}},                           // 332
	{{16, 16}, {231, 231}},               // 333
	{{129, 129}},                         // 334
	{{121, 121}},                         // 335
	{{247, 247}},                         // 336
	{{42, 42}},                           // 337
	{{38, 38}},                           // 338
	{{109, 109}},                         // 339
	{{14, 14}, {98, 98}, {218, 218}},     // 340
	{{140, 140}},                         // 341
	{{28, 28}},                           // 342
	{{60, 60}},                           // 343
	{{163, 163}, {269, 269}},             // 344
	{{303, 303}},                         // 345
	{{300, 300}},                         // 346
	{{375, 376}, {380, 402}},             // 347
	{{21, 21}, {151, 151}, {375, 376}, {380, 402}}, // 348
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {354, 358}, {375, 376}, {380, 402}}, // 349
	{{164, 164}, {375, 376}, {380, 402}}, // 350
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 704}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 707}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 737}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 739}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 770}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 781}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 783}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 805}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 810}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 819}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 829}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 831}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 836}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 840}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 850}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 852}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 856}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 858}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 864}}},             // 36 alterUser
	{Rule: 18, Stop: true},                                           // 37 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 870}}},             // 38 dropDomain
	{Rule: 19, Stop: true},                                           // 39 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 876}}},             // 40 dropUser
	{Rule: 20, Stop: true},                                           // 41 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 882}}},             // 42 grant
	{Rule: 21, Stop: true},                                           // 43 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 887}}},             // 44 revoke
	{Rule: 22, Stop: true},                                           // 45 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 892}}},             // 46 scopedRight
	{Rule: 23, Stop: true},                                           // 47 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 899}}},             // 48 showGrants
	{Rule: 24, Stop: true},                                           // 49 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 903}}},             // 50 createToken
	{Rule: 25, Stop: true},                                           // 51 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 912}}},             // 52 dropToken
	{Rule: 26, Stop: true},                                           // 53 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 920}}},             // 54 forUser
	{Rule: 27, Stop: true},                                           // 55 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 923}}},             // 56 createSchema
	{Rule: 28, Stop: true},                                           // 57 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 939}}},             // 58 schemaField
	{Rule: 29, Stop: true},                                           // 59 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 952}}},             // 60 fieldModifiers
	{Rule: 30, Stop: true},                                           // 61 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 971}}},             // 62 nervixType
	{Rule: 31, Stop: true},                                           // 63 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 973}}},             // 64 scalarType
	{Rule: 32, Stop: true},                                           // 65 scalarType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 975}}},             // 66 dimension
	{Rule: 33, Stop: true},                                           // 67 dimension
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 977}}},             // 68 alterSchema
	{Rule: 34, Stop: true},                                           // 69 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1012}}},            // 70 schemaOperation
	{Rule: 35, Stop: true},                                           // 71 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1014}}},            // 72 createWireSchema
	{Rule: 36, Stop: true},                                           // 73 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1053}}},            // 74 wireMode
	{Rule: 37, Stop: true},                                           // 75 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1056}}},            // 76 jsonField
	{Rule: 38, Stop: true},                                           // 77 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1064}}},            // 78 jsonType
	{Rule: 39, Stop: true},                                           // 79 jsonType
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1066}}},            // 80 avroField
	{Rule: 40, Stop: true},                                           // 81 avroField
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1074}}},            // 82 named
	{Rule: 41, Stop: true},                                           // 83 named
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1077}}},            // 84 avroType
	{Rule: 42, Stop: true},                                           // 85 avroType
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1079}}},            // 86 alterWireSchema
	{Rule: 43, Stop: true},                                           // 87 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1135}}},            // 88 jsonWireOperation
	{Rule: 44, Stop: true},                                           // 89 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1148}}},            // 90 avroWireOperation
	{Rule: 45, Stop: true},                                           // 91 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1171}}},            // 92 wireOperation
	{Rule: 46, Stop: true},                                           // 93 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1173}}},            // 94 createCodec
	{Rule: 47, Stop: true},                                           // 95 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1184}}},            // 96 jsonCodec
	{Rule: 48, Stop: true},                                           // 97 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1194}}},            // 98 cborCodec
	{Rule: 49, Stop: true},                                           // 99 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1204}}},            // 100 avroCodec
	{Rule: 50, Stop: true},                                           // 101 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1214}}},            // 102 jaqCodec
	{Rule: 51, Stop: true},                                           // 103 jaqCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1222}}},            // 104 protobufCodec
	{Rule: 52, Stop: true},                                           // 105 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1235}}},            // 106 syslogCodec
	{Rule: 53, Stop: true},                                           // 107 syslogCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1240}}},            // 108 codecJaq
	{Rule: 54, Stop: true},                                           // 109 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1253}}},            // 110 onIngestion
	{Rule: 55, Stop: true},                                           // 111 onIngestion
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1257}}},            // 112 onEmitting
	{Rule: 56, Stop: true},                                           // 113 onEmitting
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1261}}},            // 114 jaqFuel
	{Rule: 57, Stop: true},                                           // 115 jaqFuel
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1265}}},            // 116 codecEncode
	{Rule: 58, Stop: true},                                           // 117 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1277}}},            // 118 encodeRule
	{Rule: 59, Stop: true},                                           // 119 encodeRule
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1281}}},            // 120 createResource
	{Rule: 60, Stop: true},                                           // 121 createResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1284}}},            // 122 dropResource
	{Rule: 61, Stop: true},                                           // 123 dropResource
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1290}}},            // 124 uploadResource
	{Rule: 62, Stop: true},                                           // 125 uploadResource
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1296}}},            // 126 rebindResource
	{Rule: 63, Stop: true},                                           // 127 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1329}}},            // 128 rebindUser
	{Rule: 64, Stop: true},                                           // 129 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1331}}},            // 130 createVhost
	{Rule: 65, Stop: true},                                           // 131 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1344}}},            // 132 withTls
	{Rule: 66, Stop: true},                                           // 133 withTls
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1350}}},            // 134 createEndpoint
	{Rule: 67, Stop: true},                                           // 135 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1367}}},            // 136 requirement
	{Rule: 68, Stop: true},                                           // 137 requirement
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1384}}},            // 138 withSignaling
	{Rule: 69, Stop: true},                                           // 139 withSignaling
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1389}}},            // 140 path
	{Rule: 70, Stop: true},                                           // 141 path
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1391}}},            // 142 createSignaling
	{Rule: 71, Stop: true},                                           // 143 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1430}}},            // 144 signalingFormat
	{Rule: 72, Stop: true},                                           // 145 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1448}}},            // 146 signalingStep
	{Rule: 73, Stop: true},                                           // 147 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1450}}},            // 148 capture
	{Rule: 74, Stop: true},                                           // 149 capture
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1453}}},            // 150 failJaq
	{Rule: 75, Stop: true},                                           // 151 failJaq
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1457}}},            // 152 programs
	{Rule: 76, Stop: true},                                           // 153 programs
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1465}}},            // 154 createBranch
	{Rule: 77, Stop: true},                                           // 155 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1474}}},            // 156 branchLimit
	{Rule: 78, Stop: true},                                           // 157 branchLimit
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1480}}},            // 158 createRelay
	{Rule: 79, Stop: true},                                           // 159 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1492}}},            // 160 materializedState
	{Rule: 80, Stop: true},                                           // 161 materializedState
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1499}}},            // 162 alterRelay
	{Rule: 81, Stop: true},                                           // 163 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1526}}},            // 164 relayOperation
	{Rule: 82, Stop: true},                                           // 165 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1528}}},            // 166 createClient
	{Rule: 83, Stop: true},                                           // 167 createClient
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1561}}},            // 168 clientType
	{Rule: 84, Stop: true},                                           // 169 clientType
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1563}}},            // 170 mount
	{Rule: 85, Stop: true},                                           // 171 mount
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1568}}},            // 172 createPlacement
	{Rule: 86, Stop: true},                                           // 173 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1579}}},            // 174 nodeMembers
	{Rule: 87, Stop: true},                                           // 175 nodeMembers
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1587}}},            // 176 nodeTargets
	{Rule: 88, Stop: true},                                           // 177 nodeTargets
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1595}}},            // 178 alterPlacement
	{Rule: 89, Stop: true},                                           // 179 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1622}}},            // 180 placementOperation
	{Rule: 90, Stop: true},                                           // 181 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1624}}},            // 182 createHashMap
	{Rule: 91, Stop: true},                                           // 183 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1637}}},            // 184 lookup
	{Rule: 92, Stop: true},                                           // 185 lookup
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1692}}},            // 186 createUdf
	{Rule: 93, Stop: true},                                           // 187 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1694}}},            // 188 udfArgument
	{Rule: 94, Stop: true},                                           // 189 udfArgument
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1699}}},            // 190 createSubscription
	{Rule: 95, Stop: true},                                           // 191 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1712}}},            // 192 sampleRate
	{Rule: 96, Stop: true},                                           // 193 sampleRate
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1717}}},            // 194 deleteSubscription
	{Rule: 97, Stop: true},                                           // 195 deleteSubscription
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1721}}},            // 196 dropStatement
	{Rule: 98, Stop: true},                                           // 197 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1871}}},            // 198 droppedModel
	{Rule: 99, Stop: true},                                           // 199 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1873}}},           // 200 showStatement
	{Rule: 100, Stop: true},                                          // 201 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1893}}},           // 202 showCreateDomain
	{Rule: 101, Stop: true},                                          // 203 showCreateDomain
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1961}}},           // 204 modelRef
	{Rule: 102, Stop: true},                                          // 205 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1963}}},           // 206 describeStatement
	{Rule: 103, Stop: true},                                          // 207 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 2023}}},           // 208 describedModel
	{Rule: 104, Stop: true},                                          // 209 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2025}}},           // 210 branchBindings
	{Rule: 105, Stop: true},                                          // 211 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2039}}},           // 212 branchBinding
	{Rule: 106, Stop: true},                                          // 213 branchBinding
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2043}}},           // 214 describeTransaction
	{Rule: 107, Stop: true},                                          // 215 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2054}}},           // 216 formatSelector
	{Rule: 108, Stop: true},                                          // 217 formatSelector
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2057}}},           // 218 cordonNode
	{Rule: 109, Stop: true},                                          // 219 cordonNode
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2061}}},           // 220 uncordonNode
	{Rule: 110, Stop: true},                                          // 221 uncordonNode
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2065}}},           // 222 drainNode
	{Rule: 111, Stop: true},                                          // 223 drainNode
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2069}}},           // 224 dropNode
	{Rule: 112, Stop: true},                                          // 225 dropNode
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2075}}},           // 226 rebalance
	{Rule: 113, Stop: true},                                          // 227 rebalance
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2080}}},           // 228 relocate
	{Rule: 114, Stop: true},                                          // 229 relocate
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2089}}},           // 230 relocation
	{Rule: 115, Stop: true},                                          // 231 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2107}}},           // 232 members
	{Rule: 116, Stop: true},                                          // 233 members
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2115}}},           // 234 preferences
	{Rule: 117, Stop: true},                                          // 235 preferences
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2147}}},           // 236 member
	{Rule: 118, Stop: true},                                          // 237 member
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2149}}},           // 238 useDomain
	{Rule: 119, Stop: true},                                          // 239 useDomain
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2152}}},           // 240 listDomains
	{Rule: 120, Stop: true},                                          // 241 listDomains
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2155}}},           // 242 begin
	{Rule: 121, Stop: true},                                          // 243 begin
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2157}}},           // 244 commit
	{Rule: 122, Stop: true},                                          // 245 commit
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2159}}},           // 246 revert
	{Rule: 123, Stop: true},                                          // 247 revert
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2161}}},           // 248 attachTransaction
	{Rule: 124, Stop: true},                                          // 249 attachTransaction
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2165}}},           // 250 backup
	{Rule: 125, Stop: true},                                          // 251 backup
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2215}}},           // 252 restore
	{Rule: 126, Stop: true},                                          // 253 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2219}}},           // 254 restoreOptions
	{Rule: 127, Stop: true},                                          // 255 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2232}}},           // 256 expr
	{Rule: 128, Stop: true},                                          // 257 expr
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2268}}},           // 258 primary
	{Rule: 129, Stop: true},                                          // 259 primary
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2270}}},           // 260 literal
	{Rule: 130, Stop: true},                                          // 261 literal
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2272}}},           // 262 udfCall
	{Rule: 131, Stop: true},                                          // 263 udfCall
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2279}}},           // 264 call
	{Rule: 132, Stop: true},                                          // 265 call
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2287}}},           // 266 functionName
	{Rule: 133, Stop: true},                                          // 267 functionName
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2300}}},           // 268 arguments
	{Rule: 134, Stop: true},                                          // 269 arguments
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2302}}},           // 270 array
	{Rule: 135, Stop: true},                                          // 271 array
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2316}}},           // 272 ifExpr
	{Rule: 136, Stop: true},                                          // 273 ifExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2324}}},           // 274 caseExpr
	{Rule: 137, Stop: true},                                          // 275 caseExpr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2339}}},           // 276 caseOperand
	{Rule: 138, Stop: true},                                          // 277 caseOperand
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2341}}},           // 278 whenArm
	{Rule: 139, Stop: true},                                          // 279 whenArm
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2352}}},           // 280 fieldRef
	{Rule: 140, Stop: true},                                          // 281 fieldRef
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2354}}},           // 282 stateRef
	{Rule: 141, Stop: true},                                          // 283 stateRef
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2360}}},           // 284 fieldName
	{Rule: 142, Stop: true},                                          // 285 fieldName
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2362}}},           // 286 scope
	{Rule: 143, Stop: true},                                          // 287 scope
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2364}}},           // 288 castType
	{Rule: 144, Stop: true},                                          // 289 castType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2366}}},           // 290 ifNotExists
	{Rule: 145, Stop: true},                                          // 291 ifNotExists
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2370}}},           // 292 ifExists
	{Rule: 146, Stop: true},                                          // 293 ifExists
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2373}}},           // 294 orReplace
	{Rule: 147, Stop: true},                                          // 295 orReplace
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2376}}},           // 296 attachment
	{Rule: 148, Stop: true},                                          // 297 attachment
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2378}}},           // 298 count
	{Rule: 149, Stop: true},                                          // 299 count
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2380}}},           // 300 unsigned
	{Rule: 150, Stop: true},                                          // 301 unsigned
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2382}}},           // 302 duration
	{Rule: 151, Stop: true},                                          // 303 duration
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2385}}},           // 304 durationUnit
	{Rule: 152, Stop: true},                                          // 305 durationUnit
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2387}}},           // 306 byteSize
	{Rule: 153, Stop: true},                                          // 307 byteSize
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2390}}},           // 308 byteUnit
	{Rule: 154, Stop: true},                                          // 309 byteUnit
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2394}}},           // 310 externalName
	{Rule: 155, Stop: true},                                          // 311 externalName
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2396}}},           // 312 literalValue
	{Rule: 156, Stop: true},                                          // 313 literalValue
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2398}}},           // 314 resourceBinding
	{Rule: 157, Stop: true},                                          // 315 resourceBinding
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2403}}},           // 316 versionSelector
	{Rule: 158, Stop: true},                                          // 317 versionSelector
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2417}}},           // 318 hostName
	{Rule: 159, Stop: true},                                          // 319 hostName
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2419}}},           // 320 hostLabel
	{Rule: 160, Stop: true},                                          // 321 hostLabel
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2436}}},           // 322 hostAtom
	{Rule: 161, Stop: true},                                          // 323 hostAtom
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2438}}},           // 324 configBlock
	{Rule: 162, Stop: true},                                          // 325 configBlock
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2455}}},           // 326 configEntry
	{Rule: 163, Stop: true},                                          // 327 configEntry
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2462}}},           // 328 configValue
	{Rule: 164, Stop: true},                                          // 329 configValue
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2464}}},           // 330 inputs
	{Rule: 165, Stop: true},                                          // 331 inputs
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2475}}},           // 332 input
	{Rule: 166, Stop: true},                                          // 333 input
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2479}}},           // 334 collect
	{Rule: 167, Stop: true},                                          // 335 collect
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2488}}},           // 336 filter
	{Rule: 168, Stop: true},                                          // 337 filter
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2491}}},           // 338 whereClause
	{Rule: 169, Stop: true},                                          // 339 whereClause
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2498}}},           // 340 branching
	{Rule: 170, Stop: true},                                          // 341 branching
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2500}}},           // 342 stateDependency
	{Rule: 171, Stop: true},                                          // 343 stateDependency
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2523}}},           // 344 statePolicy
	{Rule: 172, Stop: true},                                          // 345 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2527}}},           // 346 defaultSet
	{Rule: 173, Stop: true},                                          // 347 defaultSet
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2533}}},           // 348 construction
	{Rule: 174, Stop: true},                                          // 349 construction
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2544}}},           // 350 inherit
	{Rule: 175, Stop: true},                                          // 351 inherit
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2567}}},           // 352 inheritItem
	{Rule: 176, Stop: true},                                          // 353 inheritItem
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2572}}},           // 354 setClause
	{Rule: 177, Stop: true},                                          // 355 setClause
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2581}}},           // 356 assignment
	{Rule: 178, Stop: true},                                          // 357 assignment
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2589}}},           // 358 setTarget
	{Rule: 179, Stop: true},                                          // 359 setTarget
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2591}}},           // 360 invokeClause
	{Rule: 180, Stop: true},                                          // 361 invokeClause
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2600}}},           // 362 invocation
	{Rule: 181, Stop: true},                                          // 363 invocation
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2605}}},           // 364 flush
	{Rule: 182, Stop: true},                                          // 365 flush
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2616}}},           // 366 retry
	{Rule: 183, Stop: true},                                          // 367 retry
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2623}}},           // 368 ackTimeout
	{Rule: 184, Stop: true},                                          // 369 ackTimeout
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2631}}},           // 370 ackWindow
	{Rule: 185, Stop: true},                                          // 371 ackWindow
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2633}}},           // 372 messageError
	{Rule: 186, Stop: true},                                          // 373 messageError
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2652}}},           // 374 errorSet
	{Rule: 187, Stop: true},                                          // 375 errorSet
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2656}}},           // 376 generalError
	{Rule: 188, Stop: true},                                          // 377 generalError
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2661}}},           // 378 route
	{Rule: 189, Stop: true},                                          // 379 route
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2667}}},           // 380 entryRoute
	{Rule: 190, Stop: true},                                          // 381 entryRoute
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2689}}},           // 382 entryBranch
	{Rule: 191, Stop: true},                                          // 383 entryBranch
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2695}}},           // 384 branchSet
	{Rule: 192, Stop: true},                                          // 385 branchSet
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2700}}},           // 386 setRoute
	{Rule: 193, Stop: true},                                          // 387 setRoute
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2709}}},           // 388 windowRoute
	{Rule: 194, Stop: true},                                          // 389 windowRoute
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2717}}},           // 390 wasmRoute
	{Rule: 195, Stop: true},                                          // 391 wasmRoute
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2727}}},           // 392 createReingestor
	{Rule: 196, Stop: true},                                          // 393 createReingestor
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2745}}},           // 394 alterReingestor
	{Rule: 197, Stop: true},                                          // 395 alterReingestor
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2759}}},           // 396 reingestorOperation
	{Rule: 198, Stop: true},                                          // 397 reingestorOperation
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2789}}},           // 398 nodeOperation
	{Rule: 199, Stop: true},                                          // 399 nodeOperation
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2815}}},           // 400 inputOperation
	{Rule: 200, Stop: true},                                          // 401 inputOperation
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2817}}},           // 402 createJunction
	{Rule: 201, Stop: true},                                          // 403 createJunction
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2839}}},           // 404 unnest
	{Rule: 202, Stop: true},                                          // 405 unnest
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2848}}},           // 406 unnestedList
	{Rule: 203, Stop: true},                                          // 407 unnestedList
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2853}}},           // 408 createDeduplicator
	{Rule: 204, Stop: true},                                          // 409 createDeduplicator
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2874}}},           // 410 deduplicateOn
	{Rule: 205, Stop: true},                                          // 411 deduplicateOn
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2884}}},           // 412 maxTime
	{Rule: 206, Stop: true},                                          // 413 maxTime
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2888}}},           // 414 createReorderer
	{Rule: 207, Stop: true},                                          // 415 createReorderer
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2909}}},           // 416 orderBy
	{Rule: 208, Stop: true},                                          // 417 orderBy
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2924}}},           // 418 processorOperation
	{Rule: 209, Stop: true},                                          // 419 processorOperation
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2926}}},           // 420 alterJunction
	{Rule: 210, Stop: true},                                          // 421 alterJunction
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2936}}},           // 422 alterDeduplicator
	{Rule: 211, Stop: true},                                          // 423 alterDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 2951}}},           // 424 deduplicatorOperation
	{Rule: 212, Stop: true},                                          // 425 deduplicatorOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2953}}},           // 426 alterReorderer
	{Rule: 213, Stop: true},                                          // 427 alterReorderer
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2968}}},           // 428 reordererOperation
	{Rule: 214, Stop: true},                                          // 429 reordererOperation
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2970}}},           // 430 createWindow
	{Rule: 215, Stop: true},                                          // 431 createWindow
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2991}}},           // 432 windowExtent
	{Rule: 216, Stop: true},                                          // 433 windowExtent
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 2998}}},           // 434 windowAlignment
	{Rule: 217, Stop: true},                                          // 435 windowAlignment
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3005}}},           // 436 windowOffset
	{Rule: 218, Stop: true},                                          // 437 windowOffset
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3008}}},           // 438 windowLateness
	{Rule: 219, Stop: true},                                          // 439 windowLateness
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3019}}},           // 440 windowBounds
	{Rule: 220, Stop: true},                                          // 441 windowBounds
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3021}}},           // 442 messageBound
	{Rule: 221, Stop: true},                                          // 443 messageBound
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3024}}},           // 444 durationBound
	{Rule: 222, Stop: true},                                          // 445 durationBound
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3027}}},           // 446 createCorrelator
	{Rule: 223, Stop: true},                                          // 447 createCorrelator
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3062}}},           // 448 timeoutAction
	{Rule: 224, Stop: true},                                          // 449 timeoutAction
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3064}}},           // 450 createInferencer
	{Rule: 225, Stop: true},                                          // 451 createInferencer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3116}}},           // 452 tensorInput
	{Rule: 226, Stop: true},                                          // 453 tensorInput
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3120}}},           // 454 tensorDeclaration
	{Rule: 227, Stop: true},                                          // 455 tensorDeclaration
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3142}}},           // 456 tensorDimension
	{Rule: 228, Stop: true},                                          // 457 tensorDimension
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3144}}},           // 458 createWasm
	{Rule: 229, Stop: true},                                          // 459 createWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3185}}},           // 460 resetWasm
	{Rule: 230, Stop: true},                                          // 461 resetWasm
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3214}}},           // 462 branchValue
	{Rule: 231, Stop: true},                                          // 463 branchValue
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3221}}},           // 464 signedLiteral
	{Rule: 232, Stop: true},                                          // 465 signedLiteral
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3223}}},           // 466 number
	{Rule: 233, Stop: true},                                          // 467 number
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3225}}},           // 468 createGenerator
	{Rule: 234, Stop: true},                                          // 469 createGenerator
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3239}}},           // 470 alterGenerator
	{Rule: 235, Stop: true},                                          // 471 alterGenerator
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3265}}},           // 472 generatorOperation
	{Rule: 236, Stop: true},                                          // 473 generatorOperation
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3268}}},           // 474 createIngestor
	{Rule: 237, Stop: true},                                          // 475 createIngestor
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3287}}},           // 476 ingestError
	{Rule: 238, Stop: true},                                          // 477 ingestError
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3295}}},           // 478 generalRoute
	{Rule: 239, Stop: true},                                          // 479 generalRoute
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3321}}},           // 480 ingestOrigin
	{Rule: 240, Stop: true},                                          // 481 ingestOrigin
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3323}}},           // 482 timestamp
	{Rule: 241, Stop: true},                                          // 483 timestamp
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3342}}},           // 484 ingestSource
	{Rule: 242, Stop: true},                                          // 485 ingestSource
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3344}}},           // 486 kafkaSource
	{Rule: 243, Stop: true},                                          // 487 kafkaSource
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3360}}},           // 488 tombstoneRule
	{Rule: 244, Stop: true},                                          // 489 tombstoneRule
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3368}}},           // 490 kafkaOffset
	{Rule: 245, Stop: true},                                          // 491 kafkaOffset
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3370}}},           // 492 natsSource
	{Rule: 246, Stop: true},                                          // 493 natsSource
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3381}}},           // 494 endpointSource
	{Rule: 247, Stop: true},                                          // 495 endpointSource
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3393}}},           // 496 httpSource
	{Rule: 248, Stop: true},                                          // 497 httpSource
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3398}}},           // 498 prometheusSource
	{Rule: 249, Stop: true},                                          // 499 prometheusSource
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3405}}},           // 500 pulsarSource
	{Rule: 250, Stop: true},                                          // 501 pulsarSource
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3417}}},           // 502 rabbitmqSource
	{Rule: 251, Stop: true},                                          // 503 rabbitmqSource
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3427}}},           // 504 sqsSource
	{Rule: 252, Stop: true},                                          // 505 sqsSource
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3437}}},           // 506 redisSource
	{Rule: 253, Stop: true},                                          // 507 redisSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3445}}},           // 508 mqttSource
	{Rule: 254, Stop: true},                                          // 509 mqttSource
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3463}}},           // 510 zeromqSource
	{Rule: 255, Stop: true},                                          // 511 zeromqSource
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3468}}},           // 512 websocketsSource
	{Rule: 256, Stop: true},                                          // 513 websocketsSource
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3473}}},           // 514 syslogSource
	{Rule: 257, Stop: true},                                          // 515 syslogSource
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3478}}},           // 516 clientSource
	{Rule: 258, Stop: true},                                          // 517 clientSource
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3487}}},           // 518 instances
	{Rule: 259, Stop: true},                                          // 519 instances
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3493}}},           // 520 logMode
	{Rule: 260, Stop: true},                                          // 521 logMode
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3497}}},           // 522 mqttMode
	{Rule: 261, Stop: true},                                          // 523 mqttMode
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3499}}},           // 524 ackParallel
	{Rule: 262, Stop: true},                                          // 525 ackParallel
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3509}}},           // 526 ackSequential
	{Rule: 263, Stop: true},                                          // 527 ackSequential
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3514}}},           // 528 noAckParallel
	{Rule: 264, Stop: true},                                          // 529 noAckParallel
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3517}}},           // 530 noAckSequential
	{Rule: 265, Stop: true},                                          // 531 noAckSequential
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3520}}},           // 532 quiesce
	{Rule: 266, Stop: true},                                          // 533 quiesce
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3540}}},           // 534 quiesceMode
	{Rule: 267, Stop: true},                                          // 535 quiesceMode
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3561}}},           // 536 ingestorEntity
	{Rule: 268, Stop: true},                                          // 537 ingestorEntity
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3564}}},           // 538 alterIngestor
	{Rule: 269, Stop: true},                                          // 539 alterIngestor
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3614}}},           // 540 ingestorOperation
	{Rule: 270, Stop: true},                                          // 541 ingestorOperation
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3616}}},           // 542 createEmitter
	{Rule: 271, Stop: true},                                          // 543 createEmitter
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3660}}},           // 544 emitTarget
	{Rule: 272, Stop: true},                                          // 545 emitTarget
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3672}}},           // 546 codecSink
	{Rule: 273, Stop: true},                                          // 547 codecSink
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3674}}},           // 548 kafkaSink
	{Rule: 274, Stop: true},                                          // 549 kafkaSink
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3681}}},           // 550 natsSink
	{Rule: 275, Stop: true},                                          // 551 natsSink
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3688}}},           // 552 pulsarSink
	{Rule: 276, Stop: true},                                          // 553 pulsarSink
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3695}}},           // 554 rabbitmqSink
	{Rule: 277, Stop: true},                                          // 555 rabbitmqSink
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3702}}},           // 556 redisSink
	{Rule: 278, Stop: true},                                          // 557 redisSink
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3710}}},           // 558 mqttSink
	{Rule: 279, Stop: true},                                          // 559 mqttSink
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3717}}},           // 560 zeromqSink
	{Rule: 280, Stop: true},                                          // 561 zeromqSink
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3722}}},           // 562 sqsSink
	{Rule: 281, Stop: true},                                          // 563 sqsSink
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3732}}},           // 564 fifoGroup
	{Rule: 282, Stop: true},                                          // 565 fifoGroup
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3739}}},           // 566 sqsSinkMode
	{Rule: 283, Stop: true},                                          // 567 sqsSinkMode
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3755}}},           // 568 sqsQueue
	{Rule: 284, Stop: true},                                          // 569 sqsQueue
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3757}}},           // 570 sentrySink
	{Rule: 285, Stop: true},                                          // 571 sentrySink
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3762}}},           // 572 syslogSink
	{Rule: 286, Stop: true},                                          // 573 syslogSink
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3767}}},           // 574 noAckMode
	{Rule: 287, Stop: true},                                          // 575 noAckMode
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3770}}},           // 576 ackMode
	{Rule: 288, Stop: true},                                          // 577 ackMode
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3777}}},           // 578 brokerMode
	{Rule: 289, Stop: true},                                          // 579 brokerMode
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3779}}},           // 580 mqttSinkMode
	{Rule: 290, Stop: true},                                          // 581 mqttSinkMode
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3788}}},           // 582 natsSinkMode
	{Rule: 291, Stop: true},                                          // 583 natsSinkMode
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3795}}},           // 584 rowSink
	{Rule: 292, Stop: true},                                          // 585 rowSink
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3797}}},           // 586 clickhouseSink
	{Rule: 293, Stop: true},                                          // 587 clickhouseSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3806}}},           // 588 postgresSink
	{Rule: 294, Stop: true},                                          // 589 postgresSink
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3823}}},           // 590 mysqlSink
	{Rule: 295, Stop: true},                                          // 591 mysqlSink
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 3837}}},           // 592 mongodbSink
	{Rule: 296, Stop: true},                                          // 593 mongodbSink
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 3853}}},           // 594 icebergSink
	{Rule: 297, Stop: true},                                          // 595 icebergSink
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 3866}}},           // 596 conflictAction
	{Rule: 298, Stop: true},                                          // 597 conflictAction
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3869}}},           // 598 valuesMap
	{Rule: 299, Stop: true},                                          // 599 valuesMap
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 3884}}},           // 600 valueItem
	{Rule: 300, Stop: true},                                          // 601 valueItem
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3888}}},           // 602 conflictTarget
	{Rule: 301, Stop: true},                                          // 603 conflictTarget
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 3902}}},           // 604 maxBatch
	{Rule: 302, Stop: true},                                          // 605 maxBatch
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 3907}}},           // 606 commitPolicy
	{Rule: 303, Stop: true},                                          // 607 commitPolicy
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 3914}}},           // 608 httpSink
	{Rule: 304, Stop: true},                                          // 609 httpSink
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 3923}}},           // 610 requestMode
	{Rule: 305, Stop: true},                                          // 611 requestMode
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 3926}}},           // 612 clientSink
	{Rule: 306, Stop: true},                                          // 613 clientSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 3932}}},           // 614 clientBatch
	{Rule: 307, Stop: true},                                          // 615 clientBatch
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3940}}},           // 616 alterEmitter
	{Rule: 308, Stop: true},                                          // 617 alterEmitter
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 3981}}},           // 618 emitterOperation
	{Rule: 309, Stop: true},                                          // 619 emitterOperation
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 3989}}},           // 620 anySinkMode
	{Rule: 310, Stop: true},                                          // 621 anySinkMode
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 3991}}},           // 622 word
	{Rule: 311, Stop: true},                                          // 623 word
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 3993}}},           // 624 name
	{Rule: 312, Stop: true},                                          // 625 name
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 3995}}},           // 626 relayName
	{Rule: 313, Stop: true},                                          // 627 relayName
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 3997}}},           // 628 ident
	{Rule: 314, Stop: true},                                          // 629 ident
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 3999}}},           // 630 instantWord
	{Rule: 315, Stop: true},                                          // 631 instantWord
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4001}}},           // 632 freshName
	{Rule: 316, Stop: true},                                          // 633 freshName
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4003}}},           // 634 freshRelay
	{Rule: 317, Stop: true},                                          // 635 freshRelay
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4005}}},           // 636 freshField
	{Rule: 318, Stop: true},                                          // 637 freshField
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4007}}},           // 638 field
	{Rule: 319, Stop: true},                                          // 639 field
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4009}}},           // 640 schemaRef
	{Rule: 320, Stop: true},                                          // 641 schemaRef
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4011}}},           // 642 jsonWireSchemaRef
	{Rule: 321, Stop: true},                                          // 643 jsonWireSchemaRef
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4013}}},           // 644 cborWireSchemaRef
	{Rule: 322, Stop: true},                                          // 645 cborWireSchemaRef
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4015}}},           // 646 avroWireSchemaRef
	{Rule: 323, Stop: true},                                          // 647 avroWireSchemaRef
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4017}}},           // 648 codecRef
	{Rule: 324, Stop: true},                                          // 649 codecRef
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4019}}},           // 650 resourceRef
	{Rule: 325, Stop: true},                                          // 651 resourceRef
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4021}}},           // 652 clientRef
	{Rule: 326, Stop: true},                                          // 653 clientRef
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4023}}},           // 654 vhostRef
	{Rule: 327, Stop: true},                                          // 655 vhostRef
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4025}}},           // 656 endpointRef
	{Rule: 328, Stop: true},                                          // 657 endpointRef
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4027}}},           // 658 signalingRef
	{Rule: 329, Stop: true},                                          // 659 signalingRef
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4029}}},           // 660 branchRef
	{Rule: 330, Stop: true},                                          // 661 branchRef
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4031}}},           // 662 relayRef
	{Rule: 331, Stop: true},                                          // 663 relayRef
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4033}}},           // 664 ingestorRef
	{Rule: 332, Stop: true},                                          // 665 ingestorRef
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4035}}},           // 666 reingestorRef
	{Rule: 333, Stop: true},                                          // 667 reingestorRef
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4037}}},           // 668 junctionRef
	{Rule: 334, Stop: true},                                          // 669 junctionRef
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4039}}},           // 670 deduplicatorRef
	{Rule: 335, Stop: true},                                          // 671 deduplicatorRef
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4041}}},           // 672 reordererRef
	{Rule: 336, Stop: true},                                          // 673 reordererRef
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4043}}},           // 674 windowRef
	{Rule: 337, Stop: true},                                          // 675 windowRef
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4045}}},           // 676 correlatorRef
	{Rule: 338, Stop: true},                                          // 677 correlatorRef
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4047}}},           // 678 inferencerRef
	{Rule: 339, Stop: true},                                          // 679 inferencerRef
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4049}}},           // 680 wasmRef
	{Rule: 340, Stop: true},                                          // 681 wasmRef
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4051}}},           // 682 generatorRef
	{Rule: 341, Stop: true},                                          // 683 generatorRef
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4053}}},           // 684 emitterRef
	{Rule: 342, Stop: true},                                          // 685 emitterRef
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4055}}},           // 686 placementRef
	{Rule: 343, Stop: true},                                          // 687 placementRef
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4057}}},           // 688 hashMapRef
	{Rule: 344, Stop: true},                                          // 689 hashMapRef
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4059}}},           // 690 udfRef
	{Rule: 345, Stop: true},                                          // 691 udfRef
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4061}}},           // 692 nodeMember
	{Rule: 346, Stop: true},                                          // 693 nodeMember
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4063}}},           // 694 domainRef
	{Rule: 347, Stop: true},                                          // 695 domainRef
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4065}}},           // 696 userRef
	{Rule: 348, Stop: true},                                          // 697 userRef
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4067}}},           // 698 tokenRef
	{Rule: 349, Stop: true},                                          // 699 tokenRef
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4069}}},           // 700 subscriptionRef
	{Rule: 350, Stop: true},                                          // 701 subscriptionRef
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4071}}},           // 702 nodeRef
	{Rule: 351, Stop: true},                                          // 703 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 705, Callee: 2}}},   // 704 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 706, Set: 0}}},    // 705 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 706 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 708, Callee: 128}}}, // 707 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 709, Set: 0}}},    // 708 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 709 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 3}}},   // 710 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 6}}},   // 711 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 98}}},  // 712 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 100}}}, // 713 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 103}}}, // 714 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 12}}},  // 715 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 16}}},  // 716 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 119}}}, // 717 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 120}}}, // 718 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 121}}}, // 719 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 122}}}, // 720 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 123}}}, // 721 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 97}}},  // 722 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 124}}}, // 723 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 62}}},  // 724 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 63}}},  // 725 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 230}}}, // 726 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 92}}},  // 727 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 109}}}, // 728 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 110}}}, // 729 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 111}}}, // 730 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 114}}}, // 731 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 113}}}, // 732 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 125}}}, // 733 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 126}}}, // 734 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 21}}},  // 735 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 738, Callee: 22}}},  // 736 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 710}, {Kind: Step, Target: 711}, {Kind: Step, Target: 712}, {Kind: Step, Target: 713}, {Kind: Step, Target: 714}, {Kind: Step, Target: 715}, {Kind: Step, Target: 716}, {Kind: Step, Target: 717}, {Kind: Step, Target: 718}, {Kind: Step, Target: 719}, {Kind: Step, Target: 720}, {Kind: Step, Target: 721}, {Kind: Step, Target: 722}, {Kind: Step, Target: 723}, {Kind: Step, Target: 724}, {Kind: Step, Target: 725}, {Kind: Step, Target: 726}, {Kind: Step, Target: 727}, {Kind: Step, Target: 728}, {Kind: Step, Target: 729}, {Kind: Step, Target: 730}, {Kind: Step, Target: 731}, {Kind: Step, Target: 732}, {Kind: Step, Target: 733}, {Kind: Step, Target: 734}, {Kind: Step, Target: 735}, {Kind: Step, Target: 736}}}, // 737 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 738 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 747, Set: 1}}},                                             // 739 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 743, Callee: 145}}},                                          // 740 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 743, Callee: 147}}},                                          // 741 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 740}, {Kind: Step, Target: 741}, {Kind: Step, Target: 743}}}, // 742 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 744}}},                                                       // 743 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 748, Callee: 4}}},                                            // 744 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 748, Callee: 95}}},                                           // 745 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 748, Callee: 25}}},                                           // 746 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 742}, {Kind: Step, Target: 745}, {Kind: Step, Target: 746}}}, // 747 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 748 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 771, Callee: 7}}},                                            // 749 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 771, Callee: 17}}},                                           // 750 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 771, Callee: 28}}},                                           // 751 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 771, Callee: 36}}},                                           // 752 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 771, Callee: 47}}},                                           // 753 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 771, Callee: 83}}},                                           // 754 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 771, Callee: 65}}},                                           // 755 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 771, Callee: 67}}},                                           // 756 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 771, Callee: 71}}},                                           // 757 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 771, Callee: 77}}},                                           // 758 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 771, Callee: 79}}},                                           // 759 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 771, Callee: 237}}},                                          // 760 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 763, Callee: 148}}},                                          // 761 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 761}, {Kind: Step, Target: 763}}},                            // 762 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 764}}},                                                       // 763 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 771, Callee: 5}}},                                            // 764 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 771, Callee: 234}}},                                          // 765 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 771, Callee: 60}}},                                           // 766 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 771, Callee: 86}}},                                           // 767 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 771, Callee: 91}}},                                           // 768 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 771, Callee: 93}}},                                           // 769 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 749}, {Kind: Step, Target: 750}, {Kind: Step, Target: 751}, {Kind: Step, Target: 752}, {Kind: Step, Target: 753}, {Kind: Step, Target: 754}, {Kind: Step, Target: 755}, {Kind: Step, Target: 756}, {Kind: Step, Target: 757}, {Kind: Step, Target: 758}, {Kind: Step, Target: 759}, {Kind: Step, Target: 760}, {Kind: Step, Target: 762}, {Kind: Step, Target: 765}, {Kind: Step, Target: 766}, {Kind: Step, Target: 767}, {Kind: Step, Target: 768}, {Kind: Step, Target: 769}}}, // 770 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 771 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 782, Callee: 196}}}, // 772 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 782, Callee: 201}}}, // 773 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 782, Callee: 204}}}, // 774 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 782, Callee: 207}}}, // 775 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 782, Callee: 215}}}, // 776 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 782, Callee: 223}}}, // 777 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 782, Callee: 225}}}, // 778 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 782, Callee: 229}}}, // 779 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 782, Callee: 271}}}, // 780 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 772}, {Kind: Step, Target: 773}, {Kind: Step, Target: 774}, {Kind: Step, Target: 775}, {Kind: Step, Target: 776}, {Kind: Step, Target: 777}, {Kind: Step, Target: 778}, {Kind: Step, Target: 779}, {Kind: Step, Target: 780}}}, // 781 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 782 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 797, Set: 2}}},    // 783 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 798, Callee: 11}}},  // 784 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 798, Callee: 34}}},  // 785 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 798, Callee: 43}}},  // 786 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 798, Callee: 81}}},  // 787 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 798, Callee: 269}}}, // 788 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 798, Callee: 197}}}, // 789 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 798, Callee: 210}}}, // 790 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 798, Callee: 211}}}, // 791 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 798, Callee: 213}}}, // 792 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 798, Callee: 235}}}, // 793 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 798, Callee: 308}}}, // 794 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 798, Callee: 89}}},  // 795 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 798, Callee: 18}}},  // 796 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 784}, {Kind: Step, Target: 785}, {Kind: Step, Target: 786}, {Kind: Step, Target: 787}, {Kind: Step, Target: 788}, {Kind: Step, Target: 789}, {Kind: Step, Target: 790}, {Kind: Step, Target: 791}, {Kind: Step, Target: 792}, {Kind: Step, Target: 793}, {Kind: Step, Target: 794}, {Kind: Step, Target: 795}, {Kind: Step, Target: 796}}}, // 797 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 798 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 801, Set: 3}}},                                                                             // 799 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 799}, {Kind: Step, Target: 801}}},                                                            // 800 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 802}}},                                                                                       // 801 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 803, Set: 4}}},                                                                             // 802 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 806, Callee: 316}}},                                                                          // 803 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 806, Callee: 8}}},                                                                            // 804 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 800}, {Kind: Step, Target: 804}}},                                                            // 805 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 808}}},                                                                                       // 806 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 809, Callee: 9}}},                                                                            // 807 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 807}, {Kind: Step, Target: 809}}},                                                            // 808 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 809 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 811, Set: 5}}},                                                                             // 810 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 812, Set: 4}}},                                                                             // 811 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 813, Callee: 316}}},                                                                          // 812 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 814, Set: 6}}},                                                                             // 813 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 815, Set: 7}}},                                                                             // 814 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 816, Callee: 151}}},                                                                          // 815 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 817, Set: 8}}},                                                                             // 816 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 818, Callee: 151}}},                                                                          // 817 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 818 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 820, Set: 9}}},                                                                             // 819 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 821, Callee: 10}}},                                                                           // 820 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 821 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 823, Set: 10}}},                                                                           // 822 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 830, Set: 11}}},                                                                           // 823 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 825, Set: 12}}},                                                                           // 824 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 830, Set: 11}}},                                                                           // 825 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 830, Set: 13}}},                                                                           // 826 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 828, Set: 14}}},                                                                           // 827 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 830, Set: 15}}},                                                                           // 828 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 822}, {Kind: Step, Target: 824}, {Kind: Step, Target: 826}, {Kind: Step, Target: 827}}},     // 829 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 830 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 832, Set: 4}}},                                                                            // 831 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 833, Set: 16}}},                                                                           // 832 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 834, Set: 9}}},                                                                            // 833 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 835, Callee: 10}}},                                                                          // 834 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 835 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 838, Set: 17}}},                                                                           // 836 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 839, Callee: 13}}},                                                                          // 837 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 837}, {Kind: Step, Target: 839}}},                                                           // 838 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 839 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 843, Set: 18}}},                                                                           // 840 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 844, Set: 19}}},                                                                           // 841 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 844, Callee: 14}}},                                                                          // 842 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 841}, {Kind: Step, Target: 842}}},                                                           // 843 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 846}}},                                                                                      // 844 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 847, Callee: 15}}},                                                                          // 845 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 845}, {Kind: Step, Target: 847}}},                                                           // 846 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 847 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 851, Set: 20}}},                                                                           // 848 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 851, Callee: 315}}},                                                                         // 849 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 848}, {Kind: Step, Target: 849}}},                                                           // 850 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 851 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 853, Set: 21}}},                                                                           // 852 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 854, Set: 22}}},                                                                           // 853 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 855, Set: 23}}},                                                                           // 854 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 855 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 857, Set: 24}}},                                                                           // 856 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 857 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 859, Set: 25}}},                                                                           // 858 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 860, Callee: 316}}},                                                                         // 859 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 861, Set: 6}}},                                                                            // 860 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 862, Set: 26}}},                                                                           // 861 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 863, Set: 20}}},                                                                           // 862 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 863 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 865, Set: 25}}},                                                                           // 864 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 866, Callee: 348}}},                                                                         // 865 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 867, Set: 16}}},                                                                           // 866 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 868, Set: 26}}},                                                                           // 867 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 869, Set: 20}}},                                                                           // 868 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 869 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 872, Set: 4}}},                                                                            // 870 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 873, Callee: 146}}},                                                                         // 871 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 871}, {Kind: Step, Target: 873}}},                                                           // 872 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 874}}},                                                                                      // 873 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 875, Callee: 347}}},                                                                         // 874 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 875 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 878, Set: 25}}},                                                                           // 876 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 879, Callee: 146}}},                                                                         // 877 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 877}, {Kind: Step, Target: 879}}},                                                           // 878 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 880}}},                                                                                      // 879 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 881, Callee: 348}}},                                                                         // 880 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 881 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 883, Set: 27}}},                                                                           // 882 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 884, Callee: 23}}},                                                                          // 883 grant
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 885, Set: 28}}},                                                                           // 884 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 886, Callee: 348}}},                                                                         // 885 grant
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 886 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 888, Set: 29}}},                                                                           // 887 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 889, Callee: 23}}},                                                                          // 888 revoke
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 890, Set: 30}}},                                                                           // 889 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 891, Callee: 348}}},                                                                         // 890 revoke
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 891 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 893, Set: 31}}},                                                                           // 892 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 897, Set: 32}}},                                                                           // 893 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 898, Set: 33}}},                                                                           // 894 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 896, Set: 4}}},                                                                            // 895 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 898, Callee: 347}}},                                                                         // 896 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 894}, {Kind: Step, Target: 895}}},                                                           // 897 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 898 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 901, Set: 34}}},                                                                           // 899 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 902, Callee: 27}}},                                                                          // 900 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 900}, {Kind: Step, Target: 902}}},                                                           // 901 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 902 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 904, Set: 35}}},                                                                           // 903 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 906, Callee: 316}}},                                                                         // 904 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 907, Callee: 27}}},                                                                          // 905 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 905}, {Kind: Step, Target: 907}}},                                                           // 906 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 908}}},                                                                                      // 907 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 909, Set: 36}}},                                                                           // 908 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 910, Set: 37}}},                                                                           // 909 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 911, Callee: 151}}},                                                                         // 910 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 911 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 914, Set: 35}}},                                                                           // 912 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 915, Callee: 146}}},                                                                         // 913 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 913}, {Kind: Step, Target: 915}}},                                                           // 914 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 916}}},                                                                                      // 915 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 918, Callee: 349}}},                                                                         // 916 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 919, Callee: 27}}},                                                                          // 917 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 917}, {Kind: Step, Target: 919}}},                                                           // 918 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 919 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 921, Set: 38}}},                                                                           // 920 forUser
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 922, Callee: 348}}},                                                                         // 921 forUser
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 922 forUser
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 924, Set: 39}}},                                                                           // 923 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 925, Callee: 316}}},                                                                         // 924 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 926, Set: 40}}},                                                                           // 925 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 931, Callee: 29}}},                                                                          // 926 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 928, Set: 41}}},                                                                           // 927 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 930, Callee: 29}}},                                                                          // 928 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 927}}},                                                                                      // 929 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 933}}},                                                                                      // 930 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 929}, {Kind: Step, Target: 932}}},                                                           // 931 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 935}}},                                                                                      // 932 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 931}}},                                                                                      // 933 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 936, Set: 41}}},                                                                           // 934 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 934}, {Kind: Step, Target: 936}}},                                                           // 935 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 937}}},                                                                                      // 936 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 938, Set: 42}}},                                                                           // 937 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 938 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 940, Callee: 318}}},                                                                         // 939 schemaField
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 941, Callee: 31}}},                                                                          // 940 schemaField
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 942, Callee: 30}}},                                                                          // 941 schemaField
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 942 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 945, Set: 43}}},                                                                           // 943 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 946, Set: 44}}},                                                                           // 944 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 944}, {Kind: Step, Target: 946}}},                                                           // 945 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 953}}},                                                                                      // 946 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 949, Set: 44}}},                                                                           // 947 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 950, Set: 43}}},                                                                           // 948 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 948}, {Kind: Step, Target: 950}}},                                                           // 949 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 953}}},                                                                                      // 950 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 953}}},                                                                                      // 951 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 943}, {Kind: Step, Target: 947}, {Kind: Step, Target: 951}}},                                // 952 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 953 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 972, Callee: 32}}},                                                                          // 954 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 956, Set: 45}}},                                                                           // 955 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 957, Set: 46}}},                                                                           // 956 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 960, Callee: 31}}},                                                                          // 957 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 959, Set: 41}}},                                                                           // 958 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 961, Callee: 33}}},                                                                          // 959 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 958}}},                                                                                      // 960 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 962}}},                                                                                      // 961 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 960}, {Kind: Step, Target: 963}}},                                                           // 962 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 964}}},                                                                                      // 963 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 965, Set: 47}}},                                                                           // 964 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 972}}},                                                                                      // 965 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 967, Set: 48}}},                                                                           // 966 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 968, Set: 46}}},                                                                           // 967 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 969, Callee: 31}}},                                                                          // 968 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 970, Set: 47}}},                                                                           // 969 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 972}}},                                                                                      // 970 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 954}, {Kind: Step, Target: 955}, {Kind: Step, Target: 966}}},                                // 971 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 972 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 974, Set: 49}}},                                                                           // 973 scalarType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 974 scalarType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 976, Set: 23}}},                                                                           // 975 dimension
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 976 dimension
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 978, Set: 39}}},                                                                           // 977 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 979, Callee: 320}}},                                                                         // 978 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 984, Callee: 35}}},                                                                          // 979 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 981, Set: 41}}},                                                                           // 980 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 983, Callee: 35}}},                                                                          // 981 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 980}}},                                                                                      // 982 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 986}}},                                                                                      // 983 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 982}, {Kind: Step, Target: 985}}},                                                           // 984 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 988}}},                                                                                      // 985 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 984}}},                                                                                      // 986 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 989, Set: 41}}},                                                                           // 987 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 987}, {Kind: Step, Target: 989}}},                                                           // 988 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 989 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 991, Set: 50}}},                                                                           // 990 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 992, Set: 51}}},                                                                           // 991 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1013, Callee: 29}}},                                                                         // 992 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 994, Set: 52}}},                                                                           // 993 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 995, Set: 51}}},                                                                           // 994 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1013, Callee: 319}}},                                                                        // 995 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 997, Set: 53}}},                                                                           // 996 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 998, Set: 51}}},                                                                           // 997 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 999, Callee: 319}}},                                                                         // 998 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1000, Set: 28}}},                                                                          // 999 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1001, Callee: 318}}},                                                                        // 1000 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1013}}},                                                                                     // 1001 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1003, Set: 2}}},                                                                           // 1002 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1004, Set: 51}}},                                                                          // 1003 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1010, Callee: 319}}},                                                                        // 1004 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1006, Set: 16}}},                                                                          // 1005 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1007, Set: 54}}},                                                                          // 1006 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1011, Callee: 31}}},                                                                         // 1007 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1009, Set: 55}}},                                                                          // 1008 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1011, Set: 56}}},                                                                          // 1009 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1005}, {Kind: Step, Target: 1008}}},                                                         // 1010 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1013}}},                                                                                     // 1011 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 990}, {Kind: Step, Target: 993}, {Kind: Step, Target: 996}, {Kind: Step, Target: 1002}}},    // 1012 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1013 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1051, Set: 57}}},                                                                          // 1014 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1016, Set: 58}}},                                                                          // 1015 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1017, Set: 39}}},                                                                          // 1016 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1018, Callee: 316}}},                                                                        // 1017 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1019, Callee: 37}}},                                                                         // 1018 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1020, Set: 40}}},                                                                          // 1019 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1025, Callee: 38}}},                                                                         // 1020 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1022, Set: 41}}},                                                                          // 1021 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1024, Callee: 38}}},                                                                         // 1022 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1021}}},                                                                                     // 1023 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1027}}},                                                                                     // 1024 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1023}, {Kind: Step, Target: 1026}}},                                                         // 1025 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1029}}},                                                                                     // 1026 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1025}}},                                                                                     // 1027 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1030, Set: 41}}},                                                                          // 1028 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1028}, {Kind: Step, Target: 1030}}},                                                         // 1029 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1031}}},                                                                                     // 1030 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1032, Set: 42}}},                                                                          // 1031 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1052}}},                                                                                     // 1032 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1034, Set: 59}}},                                                                          // 1033 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1035, Set: 39}}},                                                                          // 1034 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1036, Callee: 316}}},                                                                        // 1035 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1037, Callee: 37}}},                                                                         // 1036 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1038, Set: 40}}},                                                                          // 1037 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1043, Callee: 40}}},                                                                         // 1038 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1040, Set: 41}}},                                                                          // 1039 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1042, Callee: 40}}},                                                                         // 1040 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1039}}},                                                                                     // 1041 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1045}}},                                                                                     // 1042 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1041}, {Kind: Step, Target: 1044}}},                                                         // 1043 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1047}}},                                                                                     // 1044 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1043}}},                                                                                     // 1045 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1048, Set: 41}}},                                                                          // 1046 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1046}, {Kind: Step, Target: 1048}}},                                                         // 1047 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1049}}},                                                                                     // 1048 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1050, Set: 42}}},                                                                          // 1049 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1052}}},                                                                                     // 1050 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1015}, {Kind: Step, Target: 1033}}},                                                         // 1051 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1052 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1054, Set: 60}}},                                                                          // 1053 wireMode
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1055, Set: 61}}},                                                                          // 1054 wireMode
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1055 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1057, Callee: 318}}},                                                                        // 1056 jsonField
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1059, Callee: 39}}},                                                                         // 1057 jsonField
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1060, Set: 43}}},                                                                          // 1058 jsonField
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1058}, {Kind: Step, Target: 1060}}},                                                         // 1059 jsonField
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1062}}},                                                                                     // 1060 jsonField
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1063, Callee: 41}}},                                                                         // 1061 jsonField
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1061}, {Kind: Step, Target: 1063}}},                                                         // 1062 jsonField
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1063 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1065, Set: 62}}},                                                                          // 1064 jsonType
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1065 jsonType
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1067, Callee: 318}}},                                                                        // 1066 avroField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1069, Callee: 42}}},                                                                         // 1067 avroField
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1070, Set: 43}}},                                                                          // 1068 avroField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1068}, {Kind: Step, Target: 1070}}},                                                         // 1069 avroField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1072}}},                                                                                     // 1070 avroField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1073, Callee: 41}}},                                                                         // 1071 avroField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1071}, {Kind: Step, Target: 1073}}},                                                         // 1072 avroField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1073 avroField
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1075, Set: 63}}},                                                                          // 1074 named
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1076, Set: 20}}},                                                                          // 1075 named
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1076 named
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1078, Set: 64}}},                                                                          // 1077 avroType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1078 avroType
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1122, Set: 57}}},                                                                          // 1079 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1081, Set: 65}}},                                                                          // 1080 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1082, Set: 39}}},                                                                          // 1081 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1083, Callee: 321}}},                                                                        // 1082 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1088, Callee: 44}}},                                                                         // 1083 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1085, Set: 41}}},                                                                          // 1084 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1087, Callee: 44}}},                                                                         // 1085 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1084}}},                                                                                     // 1086 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1090}}},                                                                                     // 1087 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1086}, {Kind: Step, Target: 1089}}},                                                         // 1088 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1092}}},                                                                                     // 1089 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1088}}},                                                                                     // 1090 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1093, Set: 41}}},                                                                          // 1091 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1091}, {Kind: Step, Target: 1093}}},                                                         // 1092 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1123}}},                                                                                     // 1093 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1095, Set: 66}}},                                                                          // 1094 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1096, Set: 39}}},                                                                          // 1095 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1097, Callee: 322}}},                                                                        // 1096 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1102, Callee: 44}}},                                                                         // 1097 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1099, Set: 41}}},                                                                          // 1098 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1101, Callee: 44}}},                                                                         // 1099 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1098}}},                                                                                     // 1100 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1104}}},                                                                                     // 1101 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1100}, {Kind: Step, Target: 1103}}},                                                         // 1102 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1106}}},                                                                                     // 1103 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1102}}},                                                                                     // 1104 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1107, Set: 41}}},                                                                          // 1105 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1105}, {Kind: Step, Target: 1107}}},                                                         // 1106 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1123}}},                                                                                     // 1107 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1109, Set: 59}}},                                                                          // 1108 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1110, Set: 39}}},                                                                          // 1109 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1111, Callee: 323}}},                                                                        // 1110 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1116, Callee: 45}}},                                                                         // 1111 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1113, Set: 41}}},                                                                          // 1112 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1115, Callee: 45}}},                                                                         // 1113 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1112}}},                                                                                     // 1114 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1118}}},                                                                                     // 1115 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1114}, {Kind: Step, Target: 1117}}},                                                         // 1116 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1120}}},                                                                                     // 1117 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1116}}},                                                                                     // 1118 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1121, Set: 41}}},                                                                          // 1119 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1119}, {Kind: Step, Target: 1121}}},                                                         // 1120 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1123}}},                                                                                     // 1121 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1080}, {Kind: Step, Target: 1094}, {Kind: Step, Target: 1108}}},                             // 1122 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1123 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1136, Callee: 46}}},                                                                         // 1124 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1126, Set: 50}}},                                                                          // 1125 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1127, Set: 51}}},                                                                          // 1126 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1136, Callee: 38}}},                                                                         // 1127 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1129, Set: 2}}},                                                                           // 1128 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1130, Set: 51}}},                                                                          // 1129 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1131, Callee: 319}}},                                                                        // 1130 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1132, Set: 16}}},                                                                          // 1131 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1133, Set: 54}}},                                                                          // 1132 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1134, Callee: 39}}},                                                                         // 1133 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1136}}},                                                                                     // 1134 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1124}, {Kind: Step, Target: 1125}, {Kind: Step, Target: 1128}}},                             // 1135 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1136 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1149, Callee: 46}}},                                                                         // 1137 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1139, Set: 50}}},                                                                          // 1138 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1140, Set: 51}}},                                                                          // 1139 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1149, Callee: 40}}},                                                                         // 1140 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1142, Set: 2}}},                                                                           // 1141 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1143, Set: 51}}},                                                                          // 1142 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1144, Callee: 319}}},                                                                        // 1143 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1145, Set: 16}}},                                                                          // 1144 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1146, Set: 54}}},                                                                          // 1145 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1147, Callee: 42}}},                                                                         // 1146 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1149}}},                                                                                     // 1147 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1137}, {Kind: Step, Target: 1138}, {Kind: Step, Target: 1141}}},                             // 1148 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1149 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1172, Callee: 37}}},                                                                         // 1150 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1152, Set: 52}}},                                                                          // 1151 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1153, Set: 51}}},                                                                          // 1152 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1172, Callee: 319}}},                                                                        // 1153 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1155, Set: 53}}},                                                                          // 1154 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1156, Set: 51}}},                                                                          // 1155 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1157, Callee: 319}}},                                                                        // 1156 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1158, Set: 28}}},                                                                          // 1157 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1159, Callee: 318}}},                                                                        // 1158 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1172}}},                                                                                     // 1159 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1161, Set: 2}}},                                                                           // 1160 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1162, Set: 51}}},                                                                          // 1161 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1169, Callee: 319}}},                                                                        // 1162 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1164, Set: 55}}},                                                                          // 1163 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1170, Set: 43}}},                                                                          // 1164 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1166, Set: 16}}},                                                                          // 1165 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1170, Callee: 41}}},                                                                         // 1166 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1168, Set: 52}}},                                                                          // 1167 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1170, Set: 63}}},                                                                          // 1168 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1163}, {Kind: Step, Target: 1165}, {Kind: Step, Target: 1167}}},                             // 1169 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1172}}},                                                                                     // 1170 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1150}, {Kind: Step, Target: 1151}, {Kind: Step, Target: 1154}, {Kind: Step, Target: 1160}}}, // 1171 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1172 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1174, Set: 67}}},                                                                          // 1173 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1175, Callee: 316}}},                                                                        // 1174 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1182, Set: 30}}},                                                                          // 1175 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1183, Callee: 48}}},                                                                         // 1176 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1183, Callee: 49}}},                                                                         // 1177 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1183, Callee: 50}}},                                                                         // 1178 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1183, Callee: 51}}},                                                                         // 1179 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1183, Callee: 52}}},                                                                         // 1180 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1183, Callee: 53}}},                                                                         // 1181 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1176}, {Kind: Step, Target: 1177}, {Kind: Step, Target: 1178}, {Kind: Step, Target: 1179}, {Kind: Step, Target: 1180}, {Kind: Step, Target: 1181}}}, // 1182 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                               // 1183 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1185, Set: 57}}},                  // 1184 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1186, Set: 65}}},                  // 1185 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1187, Set: 39}}},                  // 1186 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1188, Callee: 321}}},                // 1187 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1189, Set: 28}}},                  // 1188 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1190, Set: 39}}},                  // 1189 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1192, Callee: 320}}},                // 1190 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1193, Callee: 58}}},                 // 1191 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1191}, {Kind: Step, Target: 1193}}}, // 1192 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                               // 1193 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1195, Set: 57}}},                  // 1194 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1196, Set: 66}}},                  // 1195 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1197, Set: 39}}},                  // 1196 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1198, Callee: 322}}},                // 1197 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1199, Set: 28}}},                  // 1198 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1200, Set: 39}}},                  // 1199 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1202, Callee: 320}}},                // 1200 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1203, Callee: 58}}},                 // 1201 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1201}, {Kind: Step, Target: 1203}}}, // 1202 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                               // 1203 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1205, Set: 57}}},                  // 1204 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1206, Set: 59}}},                  // 1205 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1207, Set: 39}}},                  // 1206 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1208, Callee: 323}}},                // 1207 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1209, Set: 28}}},                  // 1208 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1210, Set: 39}}},                  // 1209 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1212, Callee: 320}}},                // 1210 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1213, Callee: 58}}},                 // 1211 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1211}, {Kind: Step, Target: 1213}}}, // 1212 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                              // 1213 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1215, Set: 68}}},                  // 1214 jaqCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1216, Set: 28}}},                  // 1215 jaqCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1217, Set: 39}}},                  // 1216 jaqCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1218, Callee: 320}}},                // 1217 jaqCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1220, Callee: 54}}},                 // 1218 jaqCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1221, Callee: 58}}},                 // 1219 jaqCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1219}, {Kind: Step, Target: 1221}}}, // 1220 jaqCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                              // 1221 jaqCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1223, Set: 69}}},                  // 1222 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1224, Set: 70}}},                  // 1223 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1225, Callee: 157}}},                // 1224 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1226, Callee: 162}}},                // 1225 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1227, Set: 71}}},                  // 1226 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1228, Set: 20}}},                  // 1227 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1229, Set: 28}}},                  // 1228 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1230, Set: 39}}},                  // 1229 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1231, Callee: 320}}},                // 1230 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1233, Callee: 54}}},                 // 1231 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1234, Callee: 58}}},                 // 1232 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1232}, {Kind: Step, Target: 1234}}}, // 1233 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                              // 1234 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1236, Set: 72}}},                  // 1235 syslogCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1237, Set: 28}}},                  // 1236 syslogCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1238, Set: 39}}},                  // 1237 syslogCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1239, Callee: 320}}},                // 1238 syslogCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                              // 1239 syslogCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1241, Set: 6}}},                   // 1240 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1242, Set: 73}}},                  // 1241 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1248, Set: 74}}},                  // 1242 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1245, Callee: 55}}},                 // 1243 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1246, Callee: 56}}},                 // 1244 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1244}, {Kind: Step, Target: 1246}}}, // 1245 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1249}}},                             // 1246 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1249, Callee: 56}}},                 // 1247 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1243}, {Kind: Step, Target: 1247}}}, // 1248 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1251}}},                             // 1249 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1252, Callee: 57}}},                 // 1250 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1250}, {Kind: Step, Target: 1252}}}, // 1251 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                              // 1252 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1254, Set: 32}}},                  // 1253 onIngestion
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1255, Set: 75}}},                  // 1254 onIngestion
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1256, Set: 20}}},                  // 1255 onIngestion
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                              // 1256 onIngestion
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1258, Set: 32}}},                  // 1257 onEmitting
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1259, Set: 76}}},                  // 1258 onEmitting
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1260, Set: 20}}},                  // 1259 onEmitting
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                              // 1260 onEmitting
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1262, Set: 77}}},                  // 1261 jaqFuel
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1263, Set: 78}}},                  // 1262 jaqFuel
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1264, Callee: 149}}},                // 1263 jaqFuel
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                              // 1264 jaqFuel
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1266, Set: 79}}},                  // 1265 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1271, Callee: 59}}},                 // 1266 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1268, Set: 41}}},                  // 1267 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1270, Callee: 59}}},                 // 1268 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1267}}},                             // 1269 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1273}}},                             // 1270 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1269}, {Kind: Step, Target: 1272}}}, // 1271 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1275}}},                             // 1272 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1271}}},                             // 1273 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1276, Set: 41}}},                  // 1274 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1274}, {Kind: Step, Target: 1276}}}, // 1275 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                              // 1276 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1278, Callee: 319}}},                // 1277 encodeRule
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1279, Set: 80}}},                  // 1278 encodeRule
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1280, Set: 81}}},                  // 1279 encodeRule
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                              // 1280 encodeRule
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1282, Set: 82}}},                  // 1281 createResource
	{Rule: 60, Edges: []Edge{{Kind: Call, Target: 1283, Callee: 316}}},                // 1282 createResource
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                              // 1283 createResource
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1286, Set: 82}}},                  // 1284 dropResource
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1287, Callee: 146}}},                // 1285 dropResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1285}, {Kind: Step, Target: 1287}}}, // 1286 dropResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1288}}},                             // 1287 dropResource
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1289, Callee: 325}}},                // 1288 dropResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                              // 1289 dropResource
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1291, Set: 83}}},                  // 1290 uploadResource
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1292, Set: 82}}},                  // 1291 uploadResource
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1293, Callee: 325}}},                // 1292 uploadResource
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1294, Set: 84}}},                  // 1293 uploadResource
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1295, Set: 20}}},                  // 1294 uploadResource
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                              // 1295 uploadResource
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1297, Set: 85}}},                  // 1296 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1298, Set: 82}}},                  // 1297 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1299, Callee: 325}}},                // 1298 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1300, Set: 28}}},                  // 1299 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1310, Callee: 158}}},                // 1300 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1302, Set: 38}}},                  // 1301 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1307, Callee: 64}}},                 // 1302 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1304, Set: 41}}},                  // 1303 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1306, Callee: 64}}},                 // 1304 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1303}}},                             // 1305 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1309}}},                             // 1306 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1305}, {Kind: Step, Target: 1308}}}, // 1307 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1311}}},                             // 1308 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1307}}},                             // 1309 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1301}, {Kind: Step, Target: 1311}}}, // 1310 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                              // 1311 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1313, Set: 86}}},                  // 1312 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1330, Callee: 327}}},                // 1313 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1315, Set: 67}}},                  // 1314 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1330, Callee: 324}}},                // 1315 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1317, Set: 87}}},                  // 1316 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1318, Set: 88}}},                  // 1317 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1330, Callee: 329}}},                // 1318 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1320, Set: 89}}},                  // 1319 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1330, Callee: 339}}},                // 1320 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1322, Set: 90}}},                  // 1321 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1323, Set: 91}}},                  // 1322 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1330, Callee: 340}}},                // 1323 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1325, Set: 92}}},                  // 1324 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1326, Set: 93}}},                  // 1325 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1330, Callee: 344}}},                // 1326 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1328, Set: 94}}},                  // 1327 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1330, Callee: 326}}},                // 1328 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1312}, {Kind: Step, Target: 1314}, {Kind: Step, Target: 1316}, {Kind: Step, Target: 1319}, {Kind: Step, Target: 1321}, {Kind: Step, Target: 1324}, {Kind: Step, Target: 1327}}}, // 1329 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1330 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1332, Set: 86}}},                  // 1331 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1333, Callee: 316}}},                // 1332 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1338, Callee: 159}}},                // 1333 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1335, Set: 41}}},                  // 1334 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1337, Callee: 159}}},                // 1335 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1334}}},                             // 1336 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1340}}},                             // 1337 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1336}, {Kind: Step, Target: 1339}}}, // 1338 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1342}}},                             // 1339 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1338}}},                             // 1340 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1343, Callee: 66}}},                 // 1341 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1341}, {Kind: Step, Target: 1343}}}, // 1342 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1343 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1345, Set: 6}}},                   // 1344 withTls
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1346, Set: 95}}},                  // 1345 withTls
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1348, Callee: 325}}},                // 1346 withTls
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1349, Callee: 158}}},                // 1347 withTls
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1347}, {Kind: Step, Target: 1349}}}, // 1348 withTls
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1349 withTls
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1351, Set: 96}}},                  // 1350 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1352, Callee: 316}}},                // 1351 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1353, Set: 32}}},                  // 1352 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1354, Callee: 327}}},                // 1353 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1355, Set: 97}}},                  // 1354 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1356, Callee: 70}}},                 // 1355 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1362, Set: 54}}},                  // 1356 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1363, Set: 98}}},                  // 1357 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1360, Set: 99}}},                  // 1358 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1361, Callee: 69}}},                 // 1359 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1359}, {Kind: Step, Target: 1361}}}, // 1360 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1363}}},                             // 1361 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1357}, {Kind: Step, Target: 1358}}}, // 1362 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1365}}},                             // 1363 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1366, Callee: 68}}},                 // 1364 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1364}, {Kind: Step, Target: 1366}}}, // 1365 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1366 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1382, Set: 10}}},                  // 1367 requirement
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1378, Set: 35}}},                  // 1368 requirement
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1370, Set: 30}}},                  // 1369 requirement
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1375, Callee: 348}}},                // 1370 requirement
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1372, Set: 41}}},                  // 1371 requirement
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1374, Callee: 348}}},                // 1372 requirement
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1371}}},                             // 1373 requirement
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1377}}},                             // 1374 requirement
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1373}, {Kind: Step, Target: 1376}}}, // 1375 requirement
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1379}}},                             // 1376 requirement
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1375}}},                             // 1377 requirement
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1369}, {Kind: Step, Target: 1379}}}, // 1378 requirement
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1383}}},                             // 1379 requirement
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1381, Set: 94}}},                  // 1380 requirement
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1383, Set: 100}}},                 // 1381 requirement
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1368}, {Kind: Step, Target: 1380}}}, // 1382 requirement
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1383 requirement
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1385, Set: 6}}},                   // 1384 withSignaling
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1386, Set: 87}}},                  // 1385 withSignaling
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1387, Set: 88}}},                  // 1386 withSignaling
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1388, Callee: 329}}},                // 1387 withSignaling
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                              // 1388 withSignaling
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1390, Set: 20}}},                  // 1389 path
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                              // 1390 path
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1392, Set: 87}}},                  // 1391 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1393, Set: 88}}},                  // 1392 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1394, Callee: 316}}},                // 1393 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1395, Set: 101}}},                 // 1394 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1397, Callee: 72}}},                 // 1395 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1398, Callee: 75}}},                 // 1396 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1396}, {Kind: Step, Target: 1398}}}, // 1397 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1399}}},                             // 1398 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1400, Set: 32}}},                  // 1399 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1403, Set: 102}}},                 // 1400 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1402, Set: 103}}},                 // 1401 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1404, Set: 104}}},                 // 1402 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1401}, {Kind: Step, Target: 1404}}}, // 1403 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1406}}},                             // 1404 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1407, Callee: 73}}},                 // 1405 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1405}}},                             // 1406 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1408}}},                             // 1407 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1406}, {Kind: Step, Target: 1409}}}, // 1408 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1410}}},                             // 1409 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1411, Set: 105}}},                 // 1410 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1412, Callee: 151}}},                // 1411 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                              // 1412 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1431, Set: 65}}},                  // 1413 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1431, Set: 106}}},                 // 1414 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1431, Set: 107}}},                 // 1415 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1431, Set: 108}}},                 // 1416 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1431, Set: 66}}},                  // 1417 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1431, Set: 109}}},                 // 1418 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1420, Set: 69}}},                  // 1419 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 70}}},                  // 1420 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1422, Callee: 157}}},                // 1421 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1423, Callee: 162}}},                // 1422 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1424, Set: 110}}},                 // 1423 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1425, Set: 71}}},                  // 1424 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1426, Set: 20}}},                  // 1425 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1427, Set: 111}}},                 // 1426 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1428, Set: 71}}},                  // 1427 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 20}}},                  // 1428 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1431}}},                             // 1429 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1413}, {Kind: Step, Target: 1414}, {Kind: Step, Target: 1415}, {Kind: Step, Target: 1416}, {Kind: Step, Target: 1417}, {Kind: Step, Target: 1418}, {Kind: Step, Target: 1419}}}, // 1430 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                              // 1431 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1433, Set: 110}}},                 // 1432 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1434, Set: 73}}},                  // 1433 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1449, Callee: 76}}},                 // 1434 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1436, Set: 111}}},                 // 1435 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1437, Set: 73}}},                  // 1436 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1439, Callee: 76}}},                 // 1437 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1440, Callee: 75}}},                 // 1438 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1438}, {Kind: Step, Target: 1440}}}, // 1439 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1442}}},                             // 1440 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1443, Callee: 74}}},                 // 1441 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1441}, {Kind: Step, Target: 1443}}}, // 1442 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1446}}},                             // 1443 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1445, Set: 103}}},                 // 1444 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1447, Set: 104}}},                 // 1445 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1444}, {Kind: Step, Target: 1447}}}, // 1446 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1449}}},                             // 1447 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1432}, {Kind: Step, Target: 1435}}}, // 1448 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                              // 1449 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1451, Set: 112}}},                 // 1450 capture
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1452, Set: 20}}},                  // 1451 capture
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                              // 1452 capture
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1454, Set: 113}}},                 // 1453 failJaq
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1455, Set: 73}}},                  // 1454 failJaq
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1456, Callee: 76}}},                 // 1455 failJaq
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                              // 1456 failJaq
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1462, Set: 20}}},                  // 1457 programs
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1459, Set: 41}}},                  // 1458 programs
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1461, Set: 20}}},                  // 1459 programs
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1458}}},                             // 1460 programs
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1464}}},                             // 1461 programs
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1460}, {Kind: Step, Target: 1463}}}, // 1462 programs
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                              // 1463 programs
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1462}}},                             // 1464 programs
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1466, Set: 114}}},                 // 1465 createBranch
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1467, Callee: 316}}},                // 1466 createBranch
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1468, Set: 39}}},                  // 1467 createBranch
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1469, Callee: 320}}},                // 1468 createBranch
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1470, Set: 115}}},                 // 1469 createBranch
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1472, Callee: 151}}},                // 1470 createBranch
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1473, Callee: 78}}},                 // 1471 createBranch
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1471}, {Kind: Step, Target: 1473}}}, // 1472 createBranch
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                              // 1473 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1475, Set: 77}}},                  // 1474 branchLimit
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1476, Set: 116}}},                 // 1475 branchLimit
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1477, Callee: 149}}},                // 1476 branchLimit
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1478, Set: 117}}},                 // 1477 branchLimit
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1479, Set: 118}}},                 // 1478 branchLimit
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1479 branchLimit
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1481, Set: 119}}},                 // 1480 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1482, Callee: 317}}},                // 1481 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1483, Set: 39}}},                  // 1482 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1484, Callee: 320}}},                // 1483 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1487, Callee: 170}}},                // 1484 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1486, Set: 120}}},                 // 1485 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1488, Callee: 149}}},                // 1486 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1485}, {Kind: Step, Target: 1488}}}, // 1487 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1490}}},                             // 1488 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1491, Callee: 80}}},                 // 1489 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1489}, {Kind: Step, Target: 1491}}}, // 1490 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1491 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1493, Set: 6}}},                   // 1492 materializedState
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1494, Set: 121}}},                 // 1493 materializedState
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1495, Set: 122}}},                 // 1494 materializedState
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1496, Set: 123}}},                 // 1495 materializedState
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1497, Set: 124}}},                 // 1496 materializedState
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1498, Set: 125}}},                 // 1497 materializedState
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1498 materializedState
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1500, Set: 119}}},                 // 1499 alterRelay
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1501, Callee: 331}}},                // 1500 alterRelay
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1506, Callee: 82}}},                 // 1501 alterRelay
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1503, Set: 41}}},                  // 1502 alterRelay
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1505, Callee: 82}}},                 // 1503 alterRelay
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1502}}},                             // 1504 alterRelay
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1508}}},                             // 1505 alterRelay
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1504}, {Kind: Step, Target: 1507}}}, // 1506 alterRelay
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1507 alterRelay
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1506}}},                             // 1508 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1510, Set: 16}}},                  // 1509 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1511, Set: 120}}},                 // 1510 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1527, Callee: 149}}},                // 1511 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1513, Set: 16}}},                  // 1512 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1514, Set: 39}}},                  // 1513 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1527, Callee: 320}}},                // 1514 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1516, Set: 16}}},                  // 1515 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1527, Callee: 170}}},                // 1516 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1518, Set: 16}}},                  // 1517 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1519, Set: 121}}},                 // 1518 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1520, Set: 122}}},                 // 1519 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1521, Set: 123}}},                 // 1520 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1522, Set: 124}}},                 // 1521 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1527, Set: 125}}},                 // 1522 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 52}}},                  // 1523 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1525, Set: 121}}},                 // 1524 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1527, Set: 122}}},                 // 1525 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1509}, {Kind: Step, Target: 1512}, {Kind: Step, Target: 1515}, {Kind: Step, Target: 1517}, {Kind: Step, Target: 1523}}}, // 1526 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1527 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1529, Set: 94}}},                  // 1528 createClient
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1530, Callee: 316}}},                // 1529 createClient
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1531, Set: 54}}},                  // 1530 createClient
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1533, Callee: 84}}},                 // 1531 createClient
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1534, Callee: 85}}},                 // 1532 createClient
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1532}, {Kind: Step, Target: 1534}}}, // 1533 createClient
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1535}}},                             // 1534 createClient
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1536, Callee: 162}}},                // 1535 createClient
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1536 createClient
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 126}}},                 // 1537 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 127}}},                 // 1538 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 128}}},                 // 1539 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 98}}},                  // 1540 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 129}}},                 // 1541 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 130}}},                 // 1542 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 131}}},                 // 1543 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 132}}},                 // 1544 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 133}}},                 // 1545 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 134}}},                 // 1546 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 135}}},                 // 1547 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 136}}},                 // 1548 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 137}}},                 // 1549 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 138}}},                 // 1550 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 139}}},                 // 1551 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 140}}},                 // 1552 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 141}}},                 // 1553 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 142}}},                 // 1554 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 143}}},                 // 1555 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 72}}},                  // 1556 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 99}}},                  // 1557 clientType
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1560, Callee: 69}}},                 // 1558 clientType
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1558}, {Kind: Step, Target: 1560}}}, // 1559 clientType
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1562}}},                             // 1560 clientType
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1537}, {Kind: Step, Target: 1538}, {Kind: Step, Target: 1539}, {Kind: Step, Target: 1540}, {Kind: Step, Target: 1541}, {Kind: Step, Target: 1542}, {Kind: Step, Target: 1543}, {Kind: Step, Target: 1544}, {Kind: Step, Target: 1545}, {Kind: Step, Target: 1546}, {Kind: Step, Target: 1547}, {Kind: Step, Target: 1548}, {Kind: Step, Target: 1549}, {Kind: Step, Target: 1550}, {Kind: Step, Target: 1551}, {Kind: Step, Target: 1552}, {Kind: Step, Target: 1553}, {Kind: Step, Target: 1554}, {Kind: Step, Target: 1555}, {Kind: Step, Target: 1556}, {Kind: Step, Target: 1557}}}, // 1561 clientType
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1562 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1564, Set: 144}}},                 // 1563 mount
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1566, Callee: 325}}},                // 1564 mount
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1567, Callee: 158}}},                // 1565 mount
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1565}, {Kind: Step, Target: 1567}}}, // 1566 mount
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1567 mount
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1569, Set: 9}}},                   // 1568 createPlacement
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1570, Callee: 316}}},                // 1569 createPlacement
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1571, Set: 30}}},                  // 1570 createPlacement
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1572, Callee: 87}}},                 // 1571 createPlacement
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 28}}},                  // 1572 createPlacement
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1574, Callee: 88}}},                 // 1573 createPlacement
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1577, Callee: 10}}},                 // 1574 createPlacement
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1576, Set: 145}}},                 // 1575 createPlacement
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1578, Callee: 149}}},                // 1576 createPlacement
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1575}, {Kind: Step, Target: 1578}}}, // 1577 createPlacement
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1578 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1584, Callee: 346}}},                // 1579 nodeMembers
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1581, Set: 41}}},                  // 1580 nodeMembers
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1583, Callee: 346}}},                // 1581 nodeMembers
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1580}}},                             // 1582 nodeMembers
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1586}}},                             // 1583 nodeMembers
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1582}, {Kind: Step, Target: 1585}}}, // 1584 nodeMembers
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1585 nodeMembers
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1584}}},                             // 1586 nodeMembers
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1592, Callee: 346}}},                // 1587 nodeTargets
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1589, Set: 41}}},                  // 1588 nodeTargets
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1591, Callee: 346}}},                // 1589 nodeTargets
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1588}}},                             // 1590 nodeTargets
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1594}}},                             // 1591 nodeTargets
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1590}, {Kind: Step, Target: 1593}}}, // 1592 nodeTargets
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1593 nodeTargets
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1592}}},                             // 1594 nodeTargets
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1596, Set: 9}}},                   // 1595 alterPlacement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1597, Callee: 343}}},                // 1596 alterPlacement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1602, Callee: 90}}},                 // 1597 alterPlacement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1599, Set: 41}}},                  // 1598 alterPlacement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1601, Callee: 90}}},                 // 1599 alterPlacement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1598}}},                             // 1600 alterPlacement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1604}}},                             // 1601 alterPlacement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1600}, {Kind: Step, Target: 1603}}}, // 1602 alterPlacement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1603 alterPlacement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1602}}},                             // 1604 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1606, Set: 16}}},                  // 1605 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1607, Set: 146}}},                 // 1606 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1623, Callee: 10}}},                 // 1607 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1609, Set: 16}}},                  // 1608 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1610, Set: 145}}},                 // 1609 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1623, Callee: 149}}},                // 1610 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1612, Set: 52}}},                  // 1611 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1623, Set: 145}}},                 // 1612 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1614, Set: 16}}},                  // 1613 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1615, Set: 30}}},                  // 1614 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1616, Callee: 87}}},                 // 1615 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1617, Set: 28}}},                  // 1616 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1618, Callee: 88}}},                 // 1617 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1623}}},                             // 1618 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1620, Set: 53}}},                  // 1619 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1621, Set: 28}}},                  // 1620 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1623, Callee: 316}}},                // 1621 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1605}, {Kind: Step, Target: 1608}, {Kind: Step, Target: 1611}, {Kind: Step, Target: 1613}, {Kind: Step, Target: 1619}}}, // 1622 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1623 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1625, Set: 92}}},                  // 1624 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1626, Set: 93}}},                  // 1625 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1627, Callee: 316}}},                // 1626 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1628, Set: 147}}},                 // 1627 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1629, Callee: 319}}},                // 1628 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1630, Set: 30}}},                  // 1629 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1631, Callee: 157}}},                // 1630 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1632, Set: 97}}},                  // 1631 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1633, Set: 20}}},                  // 1632 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1634, Set: 148}}},                 // 1633 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1635, Set: 70}}},                  // 1634 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1636, Callee: 324}}},                // 1635 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1636 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1638, Set: 149}}},                 // 1637 lookup
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1639, Callee: 344}}},                // 1638 lookup
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1640, Set: 147}}},                 // 1639 lookup
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1641, Callee: 156}}},                // 1640 lookup
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1641 lookup
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1643, Set: 150}}},                 // 1642 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1644, Callee: 316}}},                // 1643 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1645, Set: 151}}},                 // 1644 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1646, Set: 40}}},                  // 1645 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1651, Callee: 94}}},                 // 1646 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1648, Set: 41}}},                  // 1647 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1650, Callee: 94}}},                 // 1648 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1647}}},                             // 1649 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1653}}},                             // 1650 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1649}, {Kind: Step, Target: 1652}}}, // 1651 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1654}}},                             // 1652 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1651}}},                             // 1653 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1655, Set: 42}}},                  // 1654 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1656, Set: 152}}},                 // 1655 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1658, Callee: 31}}},                 // 1656 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1659, Set: 43}}},                  // 1657 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1657}, {Kind: Step, Target: 1659}}}, // 1658 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1661}}},                             // 1659 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1662, Set: 153}}},                 // 1660 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1660}, {Kind: Step, Target: 1662}}}, // 1661 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1663}}},                             // 1662 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1664, Set: 80}}},                  // 1663 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1665, Callee: 128}}},                // 1664 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1693}}},                             // 1665 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1667, Set: 150}}},                 // 1666 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1668, Callee: 316}}},                // 1667 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1669, Set: 6}}},                   // 1668 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 154}}},                 // 1669 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1671, Set: 151}}},                 // 1670 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 40}}},                  // 1671 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1677, Callee: 94}}},                 // 1672 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 41}}},                  // 1673 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1676, Callee: 94}}},                 // 1674 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1673}}},                             // 1675 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1679}}},                             // 1676 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1675}, {Kind: Step, Target: 1678}}}, // 1677 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1680}}},                             // 1678 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1677}}},                             // 1679 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 42}}},                  // 1680 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1682, Set: 152}}},                 // 1681 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1684, Callee: 31}}},                 // 1682 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 43}}},                  // 1683 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1683}, {Kind: Step, Target: 1685}}}, // 1684 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1687}}},                             // 1685 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 153}}},                 // 1686 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1686}, {Kind: Step, Target: 1688}}}, // 1687 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1689}}},                             // 1688 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1690, Set: 155}}},                 // 1689 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1691, Set: 20}}},                  // 1690 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1693}}},                             // 1691 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1642}, {Kind: Step, Target: 1666}}}, // 1692 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1693 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1695, Callee: 316}}},                // 1694 udfArgument
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1697, Callee: 31}}},                 // 1695 udfArgument
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1698, Set: 43}}},                  // 1696 udfArgument
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1696}, {Kind: Step, Target: 1698}}}, // 1697 udfArgument
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1698 udfArgument
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1700, Set: 156}}},                 // 1699 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1701, Callee: 316}}},                // 1700 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1702, Set: 28}}},                  // 1701 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1704, Callee: 331}}},                // 1702 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1705, Set: 157}}},                 // 1703 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1703}, {Kind: Step, Target: 1705}}}, // 1704 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1707}}},                             // 1705 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1708, Callee: 96}}},                 // 1706 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1706}, {Kind: Step, Target: 1708}}}, // 1707 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1710}}},                             // 1708 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1711, Callee: 169}}},                // 1709 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1709}, {Kind: Step, Target: 1711}}}, // 1710 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1711 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1713, Set: 158}}},                 // 1712 sampleRate
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1714, Set: 159}}},                 // 1713 sampleRate
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1715, Set: 22}}},                  // 1714 sampleRate
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1716, Set: 23}}},                  // 1715 sampleRate
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                              // 1716 sampleRate
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1718, Set: 160}}},                 // 1717 deleteSubscription
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1719, Set: 156}}},                 // 1718 deleteSubscription
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1720, Callee: 350}}},                // 1719 deleteSubscription
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                              // 1720 deleteSubscription
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 52}}},                  // 1721 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1724, Callee: 146}}},                // 1722 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1722}, {Kind: Step, Target: 1724}}}, // 1723 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1731}}},                             // 1724 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1732, Callee: 112}}},                // 1725 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1732, Callee: 99}}},                 // 1726 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1732, Callee: 20}}},                 // 1727 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1732, Callee: 26}}},                 // 1728 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1732, Callee: 19}}},                 // 1729 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1732, Callee: 61}}},                 // 1730 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1725}, {Kind: Step, Target: 1726}, {Kind: Step, Target: 1727}, {Kind: Step, Target: 1728}, {Kind: Step, Target: 1729}, {Kind: Step, Target: 1730}}}, // 1731 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                              // 1732 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1735, Set: 39}}},                  // 1733 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1736, Callee: 146}}},                // 1734 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1734}, {Kind: Step, Target: 1736}}}, // 1735 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1737}}},                             // 1736 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 320}}},                // 1737 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1739, Set: 57}}},                  // 1738 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1740, Set: 65}}},                  // 1739 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1742, Set: 39}}},                  // 1740 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1743, Callee: 146}}},                // 1741 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1741}, {Kind: Step, Target: 1743}}}, // 1742 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1744}}},                             // 1743 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 321}}},                // 1744 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1746, Set: 57}}},                  // 1745 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1747, Set: 66}}},                  // 1746 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 39}}},                  // 1747 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 146}}},                // 1748 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1748}, {Kind: Step, Target: 1750}}}, // 1749 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1751}}},                             // 1750 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 322}}},                // 1751 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1753, Set: 57}}},                  // 1752 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1754, Set: 59}}},                  // 1753 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1756, Set: 39}}},                  // 1754 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1757, Callee: 146}}},                // 1755 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1755}, {Kind: Step, Target: 1757}}}, // 1756 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1758}}},                             // 1757 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 323}}},                // 1758 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1761, Set: 67}}},                  // 1759 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1762, Callee: 146}}},                // 1760 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1760}, {Kind: Step, Target: 1762}}}, // 1761 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1763}}},                             // 1762 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 324}}},                // 1763 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1766, Set: 94}}},                  // 1764 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1767, Callee: 146}}},                // 1765 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1765}, {Kind: Step, Target: 1767}}}, // 1766 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1768}}},                             // 1767 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 326}}},                // 1768 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1771, Set: 86}}},                  // 1769 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1772, Callee: 146}}},                // 1770 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1770}, {Kind: Step, Target: 1772}}}, // 1771 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1773}}},                             // 1772 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 327}}},                // 1773 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1776, Set: 96}}},                  // 1774 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1777, Callee: 146}}},                // 1775 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1775}, {Kind: Step, Target: 1777}}}, // 1776 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1778}}},                             // 1777 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 328}}},                // 1778 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1781, Set: 114}}},                 // 1779 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1782, Callee: 146}}},                // 1780 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1780}, {Kind: Step, Target: 1782}}}, // 1781 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1783}}},                             // 1782 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 330}}},                // 1783 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1786, Set: 119}}},                 // 1784 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1787, Callee: 146}}},                // 1785 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1785}, {Kind: Step, Target: 1787}}}, // 1786 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1788}}},                             // 1787 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 331}}},                // 1788 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1791, Callee: 268}}},                // 1789 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1789}, {Kind: Step, Target: 1791}}}, // 1790 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1792}}},                             // 1791 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1794, Set: 161}}},                 // 1792 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1795, Callee: 146}}},                // 1793 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1793}, {Kind: Step, Target: 1795}}}, // 1794 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1796}}},                             // 1795 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 332}}},                // 1796 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 162}}},                 // 1797 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1800, Callee: 146}}},                // 1798 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1798}, {Kind: Step, Target: 1800}}}, // 1799 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1801}}},                             // 1800 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 334}}},                // 1801 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1804, Set: 163}}},                 // 1802 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1805, Callee: 146}}},                // 1803 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1803}, {Kind: Step, Target: 1805}}}, // 1804 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1806}}},                             // 1805 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 335}}},                // 1806 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1808, Set: 164}}},                 // 1807 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1810, Set: 91}}},                  // 1808 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 146}}},                // 1809 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1809}, {Kind: Step, Target: 1811}}}, // 1810 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1812}}},                             // 1811 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 337}}},                // 1812 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1815, Set: 165}}},                 // 1813 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1816, Callee: 146}}},                // 1814 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1814}, {Kind: Step, Target: 1816}}}, // 1815 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1817}}},                             // 1816 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 342}}},                // 1817 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1819, Set: 87}}},                  // 1818 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1821, Set: 88}}},                  // 1819 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1822, Callee: 146}}},                // 1820 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1820}, {Kind: Step, Target: 1822}}}, // 1821 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1823}}},                             // 1822 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 329}}},                // 1823 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1826, Set: 166}}},                 // 1824 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1827, Callee: 146}}},                // 1825 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1825}, {Kind: Step, Target: 1827}}}, // 1826 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1828}}},                             // 1827 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 333}}},                // 1828 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1831, Set: 167}}},                 // 1829 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1832, Callee: 146}}},                // 1830 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1830}, {Kind: Step, Target: 1832}}}, // 1831 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1833}}},                             // 1832 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 336}}},                // 1833 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1836, Set: 168}}},                 // 1834 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1837, Callee: 146}}},                // 1835 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1835}, {Kind: Step, Target: 1837}}}, // 1836 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1838}}},                             // 1837 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 338}}},                // 1838 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1841, Set: 89}}},                  // 1839 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1842, Callee: 146}}},                // 1840 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1840}, {Kind: Step, Target: 1842}}}, // 1841 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1843}}},                             // 1842 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 339}}},                // 1843 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1845, Set: 90}}},                  // 1844 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1847, Set: 91}}},                  // 1845 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1848, Callee: 146}}},                // 1846 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1846}, {Kind: Step, Target: 1848}}}, // 1847 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1849}}},                             // 1848 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 340}}},                // 1849 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1852, Set: 169}}},                 // 1850 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1853, Callee: 146}}},                // 1851 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1851}, {Kind: Step, Target: 1853}}}, // 1852 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1854}}},                             // 1853 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 341}}},                // 1854 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1857, Set: 9}}},                   // 1855 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1858, Callee: 146}}},                // 1856 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1856}, {Kind: Step, Target: 1858}}}, // 1857 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1859}}},                             // 1858 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 343}}},                // 1859 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1861, Set: 92}}},                  // 1860 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1863, Set: 93}}},                  // 1861 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1864, Callee: 146}}},                // 1862 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1862}, {Kind: Step, Target: 1864}}}, // 1863 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1865}}},                             // 1864 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 344}}},                // 1865 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1868, Set: 150}}},                 // 1866 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1869, Callee: 146}}},                // 1867 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1867}, {Kind: Step, Target: 1869}}}, // 1868 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1870}}},                             // 1869 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 345}}},                // 1870 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1733}, {Kind: Step, Target: 1738}, {Kind: Step, Target: 1745}, {Kind: Step, Target: 1752}, {Kind: Step, Target: 1759}, {Kind: Step, Target: 1764}, {Kind: Step, Target: 1769}, {Kind: Step, Target: 1774}, {Kind: Step, Target: 1779}, {Kind: Step, Target: 1784}, {Kind: Step, Target: 1790}, {Kind: Step, Target: 1797}, {Kind: Step, Target: 1802}, {Kind: Step, Target: 1807}, {Kind: Step, Target: 1813}, {Kind: Step, Target: 1818}, {Kind: Step, Target: 1824}, {Kind: Step, Target: 1829}, {Kind: Step, Target: 1834}, {Kind: Step, Target: 1839}, {Kind: Step, Target: 1844}, {Kind: Step, Target: 1850}, {Kind: Step, Target: 1855}, {Kind: Step, Target: 1860}, {Kind: Step, Target: 1866}}}, // 1871 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                // 1872 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1891, Set: 170}}},  // 1873 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1875, Set: 1}}},    // 1874 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1892, Callee: 102}}}, // 1875 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1892, Callee: 101}}}, // 1876 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1892, Set: 171}}},  // 1877 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1879, Set: 33}}},   // 1878 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1892, Set: 172}}},  // 1879 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1892, Set: 173}}},  // 1880 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1892, Set: 174}}},  // 1881 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1892, Set: 175}}},  // 1882 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1892, Set: 176}}},  // 1883 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1892, Set: 177}}},  // 1884 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1892, Callee: 24}}},  // 1885 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1887, Set: 119}}},  // 1886 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1888, Callee: 331}}}, // 1887 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1889, Set: 121}}},  // 1888 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1890, Set: 122}}},  // 1889 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1892}}},              // 1890 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1874}, {Kind: Step, Target: 1876}, {Kind: Step, Target: 1877}, {Kind: Step, Target: 1878}, {Kind: Step, Target: 1880}, {Kind: Step, Target: 1881}, {Kind: Step, Target: 1882}, {Kind: Step, Target: 1883}, {Kind: Step, Target: 1884}, {Kind: Step, Target: 1885}, {Kind: Step, Target: 1886}}}, // 1891 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1892 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1894, Set: 1}}},                   // 1893 showCreateDomain
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1896, Set: 4}}},                   // 1894 showCreateDomain
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1897, Callee: 347}}},                // 1895 showCreateDomain
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1895}, {Kind: Step, Target: 1897}}}, // 1896 showCreateDomain
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1897 showCreateDomain
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1899, Set: 39}}},                  // 1898 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 320}}},                // 1899 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1901, Set: 57}}},                  // 1900 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1902, Set: 65}}},                  // 1901 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1903, Set: 39}}},                  // 1902 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 321}}},                // 1903 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1905, Set: 57}}},                  // 1904 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1906, Set: 66}}},                  // 1905 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1907, Set: 39}}},                  // 1906 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 322}}},                // 1907 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1909, Set: 57}}},                  // 1908 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1910, Set: 59}}},                  // 1909 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1911, Set: 39}}},                  // 1910 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 323}}},                // 1911 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1913, Set: 67}}},                  // 1912 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 324}}},                // 1913 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1915, Set: 94}}},                  // 1914 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 326}}},                // 1915 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1917, Set: 86}}},                  // 1916 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 327}}},                // 1917 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1919, Set: 96}}},                  // 1918 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 328}}},                // 1919 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1921, Set: 114}}},                 // 1920 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 330}}},                // 1921 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1923, Set: 119}}},                 // 1922 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 331}}},                // 1923 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1926, Callee: 268}}},                // 1924 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1924}, {Kind: Step, Target: 1926}}}, // 1925 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1927}}},                             // 1926 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1928, Set: 161}}},                 // 1927 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 332}}},                // 1928 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1930, Set: 162}}},                 // 1929 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 334}}},                // 1930 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1932, Set: 163}}},                 // 1931 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 335}}},                // 1932 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1934, Set: 164}}},                 // 1933 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1935, Set: 91}}},                  // 1934 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 337}}},                // 1935 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1937, Set: 165}}},                 // 1936 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 342}}},                // 1937 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1939, Set: 87}}},                  // 1938 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1940, Set: 88}}},                  // 1939 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 329}}},                // 1940 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1942, Set: 166}}},                 // 1941 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 333}}},                // 1942 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1944, Set: 167}}},                 // 1943 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 336}}},                // 1944 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1946, Set: 168}}},                 // 1945 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 338}}},                // 1946 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1948, Set: 89}}},                  // 1947 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 339}}},                // 1948 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1950, Set: 90}}},                  // 1949 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1951, Set: 91}}},                  // 1950 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 340}}},                // 1951 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1953, Set: 169}}},                 // 1952 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 341}}},                // 1953 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1955, Set: 9}}},                   // 1954 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 343}}},                // 1955 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1957, Set: 92}}},                  // 1956 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1958, Set: 93}}},                  // 1957 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 344}}},                // 1958 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1960, Set: 150}}},                 // 1959 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 345}}},                // 1960 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1898}, {Kind: Step, Target: 1900}, {Kind: Step, Target: 1904}, {Kind: Step, Target: 1908}, {Kind: Step, Target: 1912}, {Kind: Step, Target: 1914}, {Kind: Step, Target: 1916}, {Kind: Step, Target: 1918}, {Kind: Step, Target: 1920}, {Kind: Step, Target: 1922}, {Kind: Step, Target: 1925}, {Kind: Step, Target: 1929}, {Kind: Step, Target: 1931}, {Kind: Step, Target: 1933}, {Kind: Step, Target: 1936}, {Kind: Step, Target: 1938}, {Kind: Step, Target: 1941}, {Kind: Step, Target: 1943}, {Kind: Step, Target: 1945}, {Kind: Step, Target: 1947}, {Kind: Step, Target: 1949}, {Kind: Step, Target: 1952}, {Kind: Step, Target: 1954}, {Kind: Step, Target: 1956}, {Kind: Step, Target: 1959}}}, // 1961 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1962 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1992, Set: 178}}},                 // 1963 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1993, Set: 4}}},                   // 1964 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1966, Set: 119}}},                 // 1965 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1968, Callee: 331}}},                // 1966 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1969, Callee: 105}}},                // 1967 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1967}, {Kind: Step, Target: 1969}}}, // 1968 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1993}}},                             // 1969 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 104}}},                // 1970 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1972, Set: 90}}},                  // 1971 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1973, Set: 91}}},                  // 1972 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1975, Callee: 340}}},                // 1973 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1976, Callee: 108}}},                // 1974 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1974}, {Kind: Step, Target: 1976}}}, // 1975 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1993}}},                             // 1976 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1978, Set: 82}}},                  // 1977 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1981, Callee: 325}}},                // 1978 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1980, Set: 84}}},                  // 1979 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 149}}},                // 1980 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1979}, {Kind: Step, Target: 1982}}}, // 1981 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1993}}},                             // 1982 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 107}}},                // 1983 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1985, Set: 179}}},                 // 1984 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 115}}},                // 1985 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 113}}},                // 1986 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1988, Set: 180}}},                 // 1987 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1990, Set: 20}}},                  // 1988 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1991, Callee: 108}}},                // 1989 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1989}, {Kind: Step, Target: 1991}}}, // 1990 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1993}}},                             // 1991 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1964}, {Kind: Step, Target: 1965}, {Kind: Step, Target: 1970}, {Kind: Step, Target: 1971}, {Kind: Step, Target: 1977}, {Kind: Step, Target: 1983}, {Kind: Step, Target: 1984}, {Kind: Step, Target: 1986}, {Kind: Step, Target: 1987}}}, // 1992 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1993 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 268}}},                // 1994 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1994}, {Kind: Step, Target: 1996}}}, // 1995 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1997}}},                             // 1996 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1998, Set: 161}}},                 // 1997 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2024, Callee: 332}}},                // 1998 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2000, Set: 166}}},                 // 1999 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2024, Callee: 333}}},                // 2000 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2002, Set: 96}}},                  // 2001 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2024, Callee: 328}}},                // 2002 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2004, Set: 162}}},                 // 2003 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2024, Callee: 334}}},                // 2004 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2006, Set: 163}}},                 // 2005 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2024, Callee: 335}}},                // 2006 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2008, Set: 167}}},                 // 2007 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2024, Callee: 336}}},                // 2008 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2010, Set: 168}}},                 // 2009 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2024, Callee: 338}}},                // 2010 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2012, Set: 165}}},                 // 2011 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2024, Callee: 342}}},                // 2012 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2014, Set: 164}}},                 // 2013 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2015, Set: 91}}},                  // 2014 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2024, Callee: 337}}},                // 2015 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2017, Set: 92}}},                  // 2016 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2018, Set: 93}}},                  // 2017 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2024, Callee: 344}}},                // 2018 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2020, Set: 9}}},                   // 2019 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2024, Callee: 343}}},                // 2020 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2022, Set: 150}}},                 // 2021 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2024, Callee: 345}}},                // 2022 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1995}, {Kind: Step, Target: 1999}, {Kind: Step, Target: 2001}, {Kind: Step, Target: 2003}, {Kind: Step, Target: 2005}, {Kind: Step, Target: 2007}, {Kind: Step, Target: 2009}, {Kind: Step, Target: 2011}, {Kind: Step, Target: 2013}, {Kind: Step, Target: 2016}, {Kind: Step, Target: 2019}, {Kind: Step, Target: 2021}}}, // 2023 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 2024 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2026, Set: 181}}},                 // 2025 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2035, Set: 40}}},                  // 2026 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2032, Callee: 106}}},                // 2027 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2029, Set: 41}}},                  // 2028 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 106}}},                // 2029 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2028}}},                             // 2030 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2034}}},                             // 2031 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2030}, {Kind: Step, Target: 2033}}}, // 2032 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2036}}},                             // 2033 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2032}}},                             // 2034 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2027}, {Kind: Step, Target: 2036}}}, // 2035 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2037}}},                             // 2036 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2038, Set: 42}}},                  // 2037 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 2038 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2040, Callee: 319}}},                // 2039 branchBinding
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2041, Set: 182}}},                 // 2040 branchBinding
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 156}}},                // 2041 branchBinding
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 2042 branchBinding
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2045, Set: 183}}},                 // 2043 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2046, Set: 20}}},                  // 2044 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2044}, {Kind: Step, Target: 2046}}}, // 2045 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2049}}},                             // 2046 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2048, Set: 184}}},                 // 2047 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 2050, Callee: 149}}},                // 2048 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2047}, {Kind: Step, Target: 2050}}}, // 2049 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2052}}},                             // 2050 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 2053, Callee: 108}}},                // 2051 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2051}, {Kind: Step, Target: 2053}}}, // 2052 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 2053 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2055, Set: 101}}},                 // 2054 formatSelector
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2056, Set: 185}}},                 // 2055 formatSelector
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 2056 formatSelector
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2058, Set: 186}}},                 // 2057 cordonNode
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2059, Set: 187}}},                 // 2058 cordonNode
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2060, Callee: 351}}},                // 2059 cordonNode
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2060 cordonNode
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2062, Set: 188}}},                 // 2061 uncordonNode
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2063, Set: 187}}},                 // 2062 uncordonNode
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2064, Callee: 351}}},                // 2063 uncordonNode
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2064 uncordonNode
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2066, Set: 189}}},                 // 2065 drainNode
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2067, Set: 187}}},                 // 2066 drainNode
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 351}}},                // 2067 drainNode
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2068 drainNode
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2071, Set: 187}}},                 // 2069 dropNode
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 146}}},                // 2070 dropNode
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2070}, {Kind: Step, Target: 2072}}}, // 2071 dropNode
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2073}}},                             // 2072 dropNode
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2074, Callee: 351}}},                // 2073 dropNode
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2074 dropNode
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2078, Set: 190}}},                 // 2075 rebalance
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2077, Set: 4}}},                   // 2076 rebalance
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2079, Callee: 347}}},                // 2077 rebalance
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2076}, {Kind: Step, Target: 2079}}}, // 2078 rebalance
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2079 rebalance
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2081, Set: 191}}},                 // 2080 relocate
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2082, Callee: 115}}},                // 2081 relocate
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2082 relocate
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2090, Callee: 116}}},                // 2083 relocation
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2085, Set: 30}}},                  // 2084 relocation
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2086, Callee: 116}}},                // 2085 relocation
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2087, Set: 28}}},                  // 2086 relocation
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2088, Callee: 116}}},                // 2087 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2090}}},                             // 2088 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2083}, {Kind: Step, Target: 2084}}}, // 2089 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2091}}},                             // 2090 relocation
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2092, Set: 192}}},                 // 2091 relocation
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2093, Set: 187}}},                 // 2092 relocation
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2094, Callee: 351}}},                // 2093 relocation
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2104, Callee: 117}}},                // 2094 relocation
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2097, Set: 41}}},                  // 2095 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2095}, {Kind: Step, Target: 2097}}}, // 2096 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2098}}},                             // 2097 relocation
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2099, Set: 38}}},                  // 2098 relocation
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2100, Callee: 118}}},                // 2099 relocation
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 117}}},                // 2100 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2103}}},                             // 2101 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2096}}},                             // 2102 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2106}}},                             // 2103 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2102}, {Kind: Step, Target: 2105}}}, // 2104 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2105 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2104}}},                             // 2106 relocation
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 118}}},                // 2107 members
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2109, Set: 41}}},                  // 2108 members
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2111, Callee: 118}}},                // 2109 members
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2108}}},                             // 2110 members
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2114}}},                             // 2111 members
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2110}, {Kind: Step, Target: 2113}}}, // 2112 members
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2113 members
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2112}}},                             // 2114 members
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2116, Set: 193}}},                 // 2115 preferences
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2117, Set: 194}}},                 // 2116 preferences
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2117 preferences
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2119, Set: 161}}},                 // 2118 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2148, Callee: 332}}},                // 2119 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2121, Set: 166}}},                 // 2120 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2148, Callee: 333}}},                // 2121 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2123, Set: 169}}},                 // 2122 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2148, Callee: 341}}},                // 2123 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2125, Set: 162}}},                 // 2124 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2148, Callee: 334}}},                // 2125 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2127, Set: 163}}},                 // 2126 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2148, Callee: 335}}},                // 2127 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2129, Set: 168}}},                 // 2128 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2148, Callee: 338}}},                // 2129 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2131, Set: 167}}},                 // 2130 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2148, Callee: 336}}},                // 2131 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2133, Set: 164}}},                 // 2132 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2134, Set: 91}}},                  // 2133 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2148, Callee: 337}}},                // 2134 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2136, Set: 89}}},                  // 2135 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2148, Callee: 339}}},                // 2136 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2138, Set: 90}}},                  // 2137 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2139, Set: 91}}},                  // 2138 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2148, Callee: 340}}},                // 2139 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2141, Set: 165}}},                 // 2140 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2148, Callee: 342}}},                // 2141 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2143, Set: 92}}},                  // 2142 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2144, Set: 93}}},                  // 2143 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2148, Callee: 344}}},                // 2144 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2146, Set: 119}}},                 // 2145 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2148, Callee: 331}}},                // 2146 member
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2118}, {Kind: Step, Target: 2120}, {Kind: Step, Target: 2122}, {Kind: Step, Target: 2124}, {Kind: Step, Target: 2126}, {Kind: Step, Target: 2128}, {Kind: Step, Target: 2130}, {Kind: Step, Target: 2132}, {Kind: Step, Target: 2135}, {Kind: Step, Target: 2137}, {Kind: Step, Target: 2140}, {Kind: Step, Target: 2142}, {Kind: Step, Target: 2145}}}, // 2147 member
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                                                                                      // 2148 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2150, Set: 195}}},                                                                         // 2149 useDomain
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2151, Callee: 347}}},                                                                        // 2150 useDomain
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                                                                                      // 2151 useDomain
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2153, Set: 196}}},                                                                         // 2152 listDomains
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 197}}},                                                                         // 2153 listDomains
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                                                                                      // 2154 listDomains
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2156, Set: 198}}},                                                                         // 2155 begin
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                                                                                      // 2156 begin
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2158, Set: 199}}},                                                                         // 2157 commit
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                                                                                      // 2158 commit
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2160, Set: 200}}},                                                                         // 2159 revert
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                                                                                      // 2160 revert
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2162, Set: 201}}},                                                                         // 2161 attachTransaction
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2163, Set: 183}}},                                                                         // 2162 attachTransaction
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2164, Set: 20}}},                                                                          // 2163 attachTransaction
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                                                                                      // 2164 attachTransaction
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2171, Set: 180}}},                                                                         // 2165 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2172, Set: 33}}},                                                                          // 2166 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2169, Set: 4}}},                                                                           // 2167 backup
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2170, Callee: 347}}},                                                                        // 2168 backup
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2168}, {Kind: Step, Target: 2170}}},                                                         // 2169 backup
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2172}}},                                                                                     // 2170 backup
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2166}, {Kind: Step, Target: 2167}}},                                                         // 2171 backup
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2173}}},                                                                                     // 2172 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2174, Set: 28}}},                                                                          // 2173 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2177, Set: 20}}},                                                                          // 2174 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2176, Set: 202}}},                                                                         // 2175 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2178, Set: 203}}},                                                                         // 2176 backup
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2175}, {Kind: Step, Target: 2178}}},                                                         // 2177 backup
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2185}}},                                                                                     // 2178 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2180, Set: 202}}},                                                                         // 2179 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2186, Set: 122}}},                                                                         // 2180 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2182, Set: 202}}},                                                                         // 2181 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2186, Set: 204}}},                                                                         // 2182 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2184, Set: 105}}},                                                                         // 2183 backup
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2186, Callee: 151}}},                                                                        // 2184 backup
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2179}, {Kind: Step, Target: 2181}, {Kind: Step, Target: 2183}, {Kind: Step, Target: 2186}}}, // 2185 backup
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                                                                                      // 2186 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2188, Set: 205}}},                                                                         // 2187 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2189, Set: 33}}},                                                                          // 2188 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2190, Set: 30}}},                                                                          // 2189 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2192, Set: 20}}},                                                                          // 2190 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2193, Set: 206}}},                                                                         // 2191 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2191}, {Kind: Step, Target: 2193}}},                                                         // 2192 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2198}}},                                                                                     // 2193 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2195, Set: 32}}},                                                                          // 2194 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2196, Set: 207}}},                                                                         // 2195 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2197, Set: 25}}},                                                                          // 2196 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2199, Set: 208}}},                                                                         // 2197 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2194}, {Kind: Step, Target: 2199}}},                                                         // 2198 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2200}}},                                                                                     // 2199 restore
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2216, Callee: 127}}},                                                                        // 2200 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2202, Set: 205}}},                                                                         // 2201 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2203, Set: 4}}},                                                                           // 2202 restore
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2206, Callee: 316}}},                                                                        // 2203 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2205, Set: 80}}},                                                                          // 2204 restore
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2207, Callee: 316}}},                                                                        // 2205 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2204}, {Kind: Step, Target: 2207}}},                                                         // 2206 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2208}}},                                                                                     // 2207 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2209, Set: 30}}},                                                                          // 2208 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2211, Set: 20}}},                                                                          // 2209 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2212, Set: 206}}},                                                                         // 2210 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2210}, {Kind: Step, Target: 2212}}},                                                         // 2211 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2213}}},                                                                                     // 2212 restore
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2214, Callee: 127}}},                                                                        // 2213 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2216}}},                                                                                     // 2214 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2187}, {Kind: Step, Target: 2201}}},                                                         // 2215 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                                                                                      // 2216 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2218, Set: 209}}},                                                                         // 2217 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2220, Set: 210}}},                                                                         // 2218 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2217}, {Kind: Step, Target: 2220}}},                                                         // 2219 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2226}}},                                                                                     // 2220 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2222, Set: 202}}},                                                                         // 2221 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2227, Set: 122}}},                                                                         // 2222 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2224, Set: 202}}},                                                                         // 2223 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2225, Set: 211}}},                                                                         // 2224 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2227, Set: 212}}},                                                                         // 2225 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2221}, {Kind: Step, Target: 2223}, {Kind: Step, Target: 2227}}},                             // 2226 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                                                                                      // 2227 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2229}}},                                                                                     // 2228 expr
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2233, Callee: 129}}},                                                                        // 2229 expr
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2231, Set: 213}}},                                                                         // 2230 expr
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2233, Callee: 128, Tight: true}}},                                                           // 2231 expr
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2228}, {Kind: Step, Target: 2230}}},                                                         // 2232 expr
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2254}}},                                                                                     // 2233 expr
	{Rule: 128, Edges: []Edge{{Kind: Loop, Target: 2235}}},                                                                                     // 2234 expr
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2236, Set: 214}}},                                                                         // 2235 expr
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2253, Callee: 128, Tight: true}}},                                                           // 2236 expr
	{Rule: 128, Edges: []Edge{{Kind: Loop, Target: 2238}}},                                                                                     // 2237 expr
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2239, Set: 215}}},                                                                         // 2238 expr
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2253, Callee: 128, Tight: true}}},                                                           // 2239 expr
	{Rule: 128, Edges: []Edge{{Kind: Loop, Target: 2241}}},                                                                                     // 2240 expr
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2242, Set: 216}}},                                                                         // 2241 expr
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2253, Callee: 128, Tight: true}}},                                                           // 2242 expr
	{Rule: 128, Edges: []Edge{{Kind: Loop, Target: 2244}}},                                                                                     // 2243 expr
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2245, Set: 217}}},                                                                         // 2244 expr
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2253, Callee: 128, Tight: true}}},                                                           // 2245 expr
	{Rule: 128, Edges: []Edge{{Kind: Loop, Target: 2247}}},                                                                                     // 2246 expr
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2248, Set: 218}}},                                                                         // 2247 expr
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2253, Callee: 128, Tight: true}}},                                                           // 2248 expr
	{Rule: 128, Edges: []Edge{{Kind: Loop, Target: 2250}}},                                                                                     // 2249 expr
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2251, Set: 80}}},                                                                          // 2250 expr
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2253, Callee: 144}}},                                                                        // 2251 expr
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2234}, {Kind: Step, Target: 2237}, {Kind: Step, Target: 2240}, {Kind: Step, Target: 2243}, {Kind: Step, Target: 2246}, {Kind: Step, Target: 2249}}}, // 2252 expr
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2256}}},                             // 2253 expr
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2252}, {Kind: Step, Target: 2255}}}, // 2254 expr
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                              // 2255 expr
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2254}}},                             // 2256 expr
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2269, Callee: 130}}},                // 2257 primary
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2269, Callee: 131}}},                // 2258 primary
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2269, Callee: 132}}},                // 2259 primary
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2269, Callee: 135}}},                // 2260 primary
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2269, Callee: 136}}},                // 2261 primary
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2269, Callee: 137}}},                // 2262 primary
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2269, Callee: 140}}},                // 2263 primary
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2265, Set: 40}}},                  // 2264 primary
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2266, Callee: 128}}},                // 2265 primary
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2267, Set: 42}}},                  // 2266 primary
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2269}}},                             // 2267 primary
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2257}, {Kind: Step, Target: 2258}, {Kind: Step, Target: 2259}, {Kind: Step, Target: 2260}, {Kind: Step, Target: 2261}, {Kind: Step, Target: 2262}, {Kind: Step, Target: 2263}, {Kind: Step, Target: 2264}}}, // 2268 primary
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                          // 2269 primary
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2271, Set: 219}}},                                             // 2270 literal
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                          // 2271 literal
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2273, Set: 150}}},                                             // 2272 udfCall
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2274, Set: 220}}},                                             // 2273 udfCall
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2275, Callee: 314}}},                                            // 2274 udfCall
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2276, Set: 40}}},                                              // 2275 udfCall
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2277, Callee: 134}}},                                            // 2276 udfCall
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2278, Set: 42}}},                                              // 2277 udfCall
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                          // 2278 udfCall
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2280, Callee: 133}}},                                            // 2279 call
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2283, Set: 40}}},                                              // 2280 call
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2284, Set: 221}}},                                             // 2281 call
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2284, Callee: 134}}},                                            // 2282 call
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2281}, {Kind: Step, Target: 2282}}},                             // 2283 call
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2285}}},                                                         // 2284 call
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2286, Set: 42}}},                                              // 2285 call
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                          // 2286 call
	{Rule: 133, Edges: []Edge{{Kind: Call, Target: 2288, Callee: 314}}},                                            // 2287 functionName
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                          // 2288 functionName
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2294, Callee: 128}}},                                            // 2289 arguments
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2291, Set: 41}}},                                              // 2290 arguments
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2293, Callee: 128}}},                                            // 2291 arguments
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2290}}},                                                         // 2292 arguments
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2296}}},                                                         // 2293 arguments
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2292}, {Kind: Step, Target: 2295}}},                             // 2294 arguments
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2298}}},                                                         // 2295 arguments
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2294}}},                                                         // 2296 arguments
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2299, Set: 41}}},                                              // 2297 arguments
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2297}, {Kind: Step, Target: 2299}}},                             // 2298 arguments
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2301}}},                                                         // 2299 arguments
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2289}, {Kind: Step, Target: 2301}}},                             // 2300 arguments
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                          // 2301 arguments
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2303, Set: 222}}},                                             // 2302 array
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2308, Callee: 128}}},                                            // 2303 array
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2305, Set: 41}}},                                              // 2304 array
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2307, Callee: 128}}},                                            // 2305 array
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2304}}},                                                         // 2306 array
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2310}}},                                                         // 2307 array
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2306}, {Kind: Step, Target: 2309}}},                             // 2308 array
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2312}}},                                                         // 2309 array
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2308}}},                                                         // 2310 array
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2313, Set: 41}}},                                              // 2311 array
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2311}, {Kind: Step, Target: 2313}}},                             // 2312 array
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2314}}},                                                         // 2313 array
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2315, Set: 223}}},                                             // 2314 array
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                          // 2315 array
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2317, Set: 224}}},                                             // 2316 ifExpr
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2318, Callee: 128}}},                                            // 2317 ifExpr
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2319, Set: 225}}},                                             // 2318 ifExpr
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2320, Callee: 128}}},                                            // 2319 ifExpr
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2321, Set: 226}}},                                             // 2320 ifExpr
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2322, Callee: 128}}},                                            // 2321 ifExpr
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2323, Set: 227}}},                                             // 2322 ifExpr
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                          // 2323 ifExpr
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2326, Set: 228}}},                                             // 2324 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2327, Callee: 138}}},                                            // 2325 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2325}, {Kind: Step, Target: 2327}}},                             // 2326 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2329}}},                                                         // 2327 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2330, Callee: 139}}},                                            // 2328 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2328}}},                                                         // 2329 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2331}}},                                                         // 2330 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2329}, {Kind: Step, Target: 2332}}},                             // 2331 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2335}}},                                                         // 2332 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2334, Set: 226}}},                                             // 2333 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2336, Callee: 128}}},                                            // 2334 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2333}, {Kind: Step, Target: 2336}}},                             // 2335 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2337}}},                                                         // 2336 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2338, Set: 227}}},                                             // 2337 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                          // 2338 caseExpr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2340, Callee: 128}}},                                            // 2339 caseOperand
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                          // 2340 caseOperand
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2342, Set: 229}}},                                             // 2341 whenArm
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2343, Callee: 128}}},                                            // 2342 whenArm
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2344, Set: 225}}},                                             // 2343 whenArm
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2345, Callee: 128}}},                                            // 2344 whenArm
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                          // 2345 whenArm
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2353, Callee: 142}}},                                            // 2346 fieldRef
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2348, Callee: 143}}},                                            // 2347 fieldRef
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2349, Set: 230}}},                                             // 2348 fieldRef
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2350, Callee: 142}}},                                            // 2349 fieldRef
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2353}}},                                                         // 2350 fieldRef
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2353, Callee: 141}}},                                            // 2351 fieldRef
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2346}, {Kind: Step, Target: 2347}, {Kind: Step, Target: 2351}}}, // 2352 fieldRef
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                          // 2353 fieldRef
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2355, Set: 231}}},                                             // 2354 stateRef
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2356, Set: 230}}},                                             // 2355 stateRef
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2357, Callee: 314}}},                                            // 2356 stateRef
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2358, Set: 230}}},                                             // 2357 stateRef
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2359, Callee: 142}}},                                            // 2358 stateRef
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2359 stateRef
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2361, Callee: 314}}},                                            // 2360 fieldName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2361 fieldName
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2363, Set: 232}}},                                             // 2362 scope
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2363 scope
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2365, Set: 233}}},                                             // 2364 castType
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2365 castType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2367, Set: 224}}},                                             // 2366 ifNotExists
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2368, Set: 234}}},                                             // 2367 ifNotExists
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2369, Set: 235}}},                                             // 2368 ifNotExists
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2369 ifNotExists
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2371, Set: 224}}},                                             // 2370 ifExists
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2372, Set: 235}}},                                             // 2371 ifExists
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2372 ifExists
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2374, Set: 218}}},                                             // 2373 orReplace
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2375, Set: 236}}},                                             // 2374 orReplace
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2375 orReplace
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2377, Set: 237}}},                                             // 2376 attachment
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2377 attachment
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2379, Set: 23}}},                                              // 2378 count
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2379 count
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2381, Set: 23}}},                                              // 2380 unsigned
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2381 unsigned
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2383, Set: 23}}},                                              // 2382 duration
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2384, Callee: 152}}},                                            // 2383 duration
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2384 duration
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2386, Set: 238}}},                                             // 2385 durationUnit
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2386 durationUnit
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2388, Set: 23}}},                                              // 2387 byteSize
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2389, Callee: 154}}},                                            // 2388 byteSize
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2389 byteSize
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2391, Set: 239}}},                                             // 2390 byteUnit
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2391 byteUnit
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2395, Callee: 311}}},                                            // 2392 externalName
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2395, Set: 20}}},                                              // 2393 externalName
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2392}, {Kind: Step, Target: 2393}}},                             // 2394 externalName
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2395 externalName
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2397, Set: 240}}},                                             // 2396 literalValue
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2397 literalValue
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2399, Set: 82}}},                                              // 2398 resourceBinding
	{Rule: 157, Edges: []Edge{{Kind: Call, Target: 2401, Callee: 325}}},                                            // 2399 resourceBinding
	{Rule: 157, Edges: []Edge{{Kind: Call, Target: 2402, Callee: 158}}},                                            // 2400 resourceBinding
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2400}, {Kind: Step, Target: 2402}}},                             // 2401 resourceBinding
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2402 resourceBinding
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2406, Set: 84}}},                                              // 2403 versionSelector
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2407, Callee: 150}}},                                            // 2404 versionSelector
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2407, Set: 241}}},                                             // 2405 versionSelector
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2404}, {Kind: Step, Target: 2405}}},                             // 2406 versionSelector
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2407 versionSelector
	{Rule: 159, Edges: []Edge{{Kind: Call, Target: 2413, Callee: 160}}},                                            // 2408 hostName
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2410, Set: 230}}},                                             // 2409 hostName
	{Rule: 159, Edges: []Edge{{Kind: Call, Target: 2412, Callee: 160}}},                                            // 2410 hostName
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2409}}},                                                         // 2411 hostName
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2415}}},                                                         // 2412 hostName
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2411}, {Kind: Step, Target: 2414}}},                             // 2413 hostName
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2418}}},                                                         // 2414 hostName
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2413}}},                                                         // 2415 hostName
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2418, Set: 20}}},                                              // 2416 hostName
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2408}, {Kind: Step, Target: 2416}}},                             // 2417 hostName
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2418 hostName
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2424, Callee: 161}}},                                            // 2419 hostLabel
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2421, Set: 242}}},                                             // 2420 hostLabel
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2423, Callee: 161}}},                                            // 2421 hostLabel
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2420}}},                                                         // 2422 hostLabel
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2426}}},                                                         // 2423 hostLabel
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2422}, {Kind: Step, Target: 2425}}},                             // 2424 hostLabel
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2425 hostLabel
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2424}}},                                                         // 2426 hostLabel
	{Rule: 161, Edges: []Edge{{Kind: Call, Target: 2437, Callee: 311}}},                                            // 2427 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2430, Set: 23}}},                                              // 2428 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2428}}},                                                         // 2429 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2431}}},                                                         // 2430 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2429}, {Kind: Step, Target: 2432}}},                             // 2431 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2434}}},                                                         // 2432 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Call, Target: 2435, Callee: 311}}},                                            // 2433 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2433}, {Kind: Step, Target: 2435}}},                             // 2434 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2437}}},                                                         // 2435 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2427}, {Kind: Step, Target: 2429}}},                             // 2436 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2437 hostAtom
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2439, Set: 243}}},                                             // 2438 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2451, Set: 244}}},                                             // 2439 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2445, Callee: 163}}},                                            // 2440 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2442, Set: 41}}},                                              // 2441 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2444, Callee: 163}}},                                            // 2442 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2441}}},                                                         // 2443 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2447}}},                                                         // 2444 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2443}, {Kind: Step, Target: 2446}}},                             // 2445 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2449}}},                                                         // 2446 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2445}}},                                                         // 2447 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2450, Set: 41}}},                                              // 2448 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2448}, {Kind: Step, Target: 2450}}},                             // 2449 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2452}}},                                                         // 2450 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2440}, {Kind: Step, Target: 2452}}},                             // 2451 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2453}}},                                                         // 2452 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2454, Set: 245}}},                                             // 2453 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2454 configBlock
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2456, Set: 20}}},                                              // 2455 configEntry
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2457, Set: 182}}},                                             // 2456 configEntry
	{Rule: 163, Edges: []Edge{{Kind: Call, Target: 2458, Callee: 164}}},                                            // 2457 configEntry
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2458 configEntry
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2463, Set: 20}}},                                              // 2459 configValue
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2463, Set: 23}}},                                              // 2460 configValue
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2463, Callee: 311}}},                                            // 2461 configValue
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2459}, {Kind: Step, Target: 2460}, {Kind: Step, Target: 2461}}}, // 2462 configValue
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2463 configValue
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2469, Callee: 166}}},                                            // 2464 inputs
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2466, Set: 41}}},                                              // 2465 inputs
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2468, Callee: 166}}},                                            // 2466 inputs
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2465}}},                                                         // 2467 inputs
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2471}}},                                                         // 2468 inputs
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2467}, {Kind: Step, Target: 2470}}},                             // 2469 inputs
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2473}}},                                                         // 2470 inputs
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2469}}},                                                         // 2471 inputs
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2474, Callee: 167}}},                                            // 2472 inputs
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2472}, {Kind: Step, Target: 2474}}},                             // 2473 inputs
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2474 inputs
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2477, Callee: 331}}},                                            // 2475 input
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2478, Callee: 169}}},                                            // 2476 input
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2476}, {Kind: Step, Target: 2478}}},                             // 2477 input
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2478 input
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2480, Set: 246}}},                                             // 2479 collect
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2481, Set: 38}}},                                              // 2480 collect
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2486, Callee: 151}}},                                            // 2481 collect
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2483, Set: 77}}},                                              // 2482 collect
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2484, Set: 158}}},                                             // 2483 collect
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2485, Set: 247}}},                                             // 2484 collect
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2487, Callee: 153}}},                                            // 2485 collect
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2482}, {Kind: Step, Target: 2487}}},                             // 2486 collect
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2487 collect
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2489, Set: 248}}},                                             // 2488 filter
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2490, Callee: 169}}},                                            // 2489 filter
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2490 filter
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2492, Set: 181}}},                                             // 2491 whereClause
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2493, Callee: 128}}},                                            // 2492 whereClause
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2493 whereClause
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2495, Set: 249}}},                                             // 2494 branching
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2496, Set: 124}}},                                             // 2495 branching
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2499, Callee: 330}}},                                            // 2496 branching
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2499, Set: 250}}},                                             // 2497 branching
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2494}, {Kind: Step, Target: 2497}}},                             // 2498 branching
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2499 branching
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2501, Set: 70}}},                                              // 2500 stateDependency
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2502, Set: 121}}},                                             // 2501 stateDependency
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2503, Set: 122}}},                                             // 2502 stateDependency
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2504, Callee: 331}}},                                            // 2503 stateDependency
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2505, Callee: 172}}},                                            // 2504 stateDependency
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2505 stateDependency
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2507, Set: 251}}},                                             // 2506 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2524, Set: 252}}},                                             // 2507 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2509, Set: 253}}},                                             // 2508 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2510, Set: 244}}},                                             // 2509 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2515, Callee: 173}}},                                            // 2510 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2512, Set: 41}}},                                              // 2511 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2514, Callee: 173}}},                                            // 2512 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2511}}},                                                         // 2513 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2517}}},                                                         // 2514 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2513}, {Kind: Step, Target: 2516}}},                             // 2515 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2519}}},                                                         // 2516 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2515}}},                                                         // 2517 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2520, Set: 41}}},                                              // 2518 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2518}, {Kind: Step, Target: 2520}}},                             // 2519 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2521}}},                                                         // 2520 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2522, Set: 245}}},                                             // 2521 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2524}}},                                                         // 2522 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2506}, {Kind: Step, Target: 2508}}},                             // 2523 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2524 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2528, Callee: 314}}},                                            // 2525 defaultSet
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2528, Set: 20}}},                                              // 2526 defaultSet
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2525}, {Kind: Step, Target: 2526}}},                             // 2527 defaultSet
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2529}}},                                                         // 2528 defaultSet
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2530, Set: 182}}},                                             // 2529 defaultSet
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2531, Callee: 128}}},                                            // 2530 defaultSet
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2531 defaultSet
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2534, Callee: 175}}},                                            // 2532 construction
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2532}, {Kind: Step, Target: 2534}}},                             // 2533 construction
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2536}}},                                                         // 2534 construction
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2537, Callee: 177}}},                                            // 2535 construction
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2535}, {Kind: Step, Target: 2537}}},                             // 2536 construction
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2539}}},                                                         // 2537 construction
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2540, Callee: 169}}},                                            // 2538 construction
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2538}, {Kind: Step, Target: 2540}}},                             // 2539 construction
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2542}}},                                                         // 2540 construction
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2543, Callee: 180}}},                                            // 2541 construction
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2541}, {Kind: Step, Target: 2543}}},                             // 2542 construction
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2543 construction
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2565, Set: 254}}},                                             // 2544 inherit
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2555, Set: 255}}},                                             // 2545 inherit
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2547, Set: 256}}},                                             // 2546 inherit
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2552, Callee: 314}}},                                            // 2547 inherit
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2549, Set: 41}}},                                              // 2548 inherit
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2551, Callee: 314}}},                                            // 2549 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2548}}},                                                         // 2550 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2554}}},                                                         // 2551 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2550}, {Kind: Step, Target: 2553}}},                             // 2552 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2556}}},                                                         // 2553 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2552}}},                                                         // 2554 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2546}, {Kind: Step, Target: 2556}}},                             // 2555 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2566}}},                                                         // 2556 inherit
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2562, Callee: 176}}},                                            // 2557 inherit
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2559, Set: 41}}},                                              // 2558 inherit
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2561, Callee: 176}}},                                            // 2559 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2558}}},                                                         // 2560 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2564}}},                                                         // 2561 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2560}, {Kind: Step, Target: 2563}}},                             // 2562 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2566}}},                                                         // 2563 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2562}}},                                                         // 2564 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2545}, {Kind: Step, Target: 2557}}},                             // 2565 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2566 inherit
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2570, Callee: 314}}},                                            // 2567 inheritItem
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2569, Set: 257}}},                                             // 2568 inheritItem
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2571, Set: 44}}},                                              // 2569 inheritItem
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2568}, {Kind: Step, Target: 2571}}},                             // 2570 inheritItem
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2571 inheritItem
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2573, Set: 16}}},                                              // 2572 setClause
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2578, Callee: 178}}},                                            // 2573 setClause
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2575, Set: 41}}},                                              // 2574 setClause
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2577, Callee: 178}}},                                            // 2575 setClause
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2574}}},                                                         // 2576 setClause
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2580}}},                                                         // 2577 setClause
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2576}, {Kind: Step, Target: 2579}}},                             // 2578 setClause
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2579 setClause
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2578}}},                                                         // 2580 setClause
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2582, Callee: 179}}},                                            // 2581 assignment
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2583, Set: 182}}},                                             // 2582 assignment
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2584, Callee: 128}}},                                            // 2583 assignment
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2584 assignment
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2590, Callee: 314}}},                                            // 2585 setTarget
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2587, Set: 258}}},                                             // 2586 setTarget
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2588, Set: 230}}},                                             // 2587 setTarget
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2590, Callee: 314}}},                                            // 2588 setTarget
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2585}, {Kind: Step, Target: 2586}}},                             // 2589 setTarget
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2590 setTarget
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2592, Set: 259}}},                                             // 2591 invokeClause
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2597, Callee: 181}}},                                            // 2592 invokeClause
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2594, Set: 41}}},                                              // 2593 invokeClause
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2596, Callee: 181}}},                                            // 2594 invokeClause
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2593}}},                                                         // 2595 invokeClause
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2599}}},                                                         // 2596 invokeClause
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2595}, {Kind: Step, Target: 2598}}},                             // 2597 invokeClause
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2598 invokeClause
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2597}}},                                                         // 2599 invokeClause
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2601, Callee: 133}}},                                            // 2600 invocation
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2602, Set: 40}}},                                              // 2601 invocation
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2603, Callee: 134}}},                                            // 2602 invocation
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2604, Set: 42}}},                                              // 2603 invocation
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2604 invocation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2614, Set: 260}}},                                             // 2605 flush
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2607, Set: 261}}},                                             // 2606 flush
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2608, Callee: 151}}},                                            // 2607 flush
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2609, Set: 77}}},                                              // 2608 flush
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2610, Set: 158}}},                                             // 2609 flush
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2611, Set: 247}}},                                             // 2610 flush
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2612, Callee: 153}}},                                            // 2611 flush
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2615}}},                                                         // 2612 flush
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2615, Set: 262}}},                                             // 2613 flush
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2606}, {Kind: Step, Target: 2613}}},                             // 2614 flush
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2615 flush
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2617, Set: 263}}},                                             // 2616 retry
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2618, Set: 146}}},                                             // 2617 retry
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2619, Set: 264}}},                                             // 2618 retry
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2620, Callee: 151}}},                                            // 2619 retry
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2621, Set: 77}}},                                              // 2620 retry
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2622, Callee: 151}}},                                            // 2621 retry
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2622 retry
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2624, Set: 265}}},                                             // 2623 ackTimeout
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2625, Set: 105}}},                                             // 2624 ackTimeout
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2626, Callee: 151}}},                                            // 2625 ackTimeout
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2626 ackTimeout
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2632, Set: 266}}},                                             // 2627 ackWindow
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2629, Set: 267}}},                                             // 2628 ackWindow
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2630, Set: 77}}},                                              // 2629 ackWindow
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2632, Callee: 149}}},                                            // 2630 ackWindow
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2627}, {Kind: Step, Target: 2628}}},                             // 2631 ackWindow
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2632 ackWindow
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2634, Set: 32}}},                                              // 2633 messageError
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2635, Set: 71}}},                                              // 2634 messageError
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2650, Set: 268}}},                                             // 2635 messageError
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2651, Set: 269}}},                                             // 2636 messageError
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2651, Set: 270}}},                                             // 2637 messageError
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2639, Set: 110}}},                                             // 2638 messageError
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2640, Set: 28}}},                                              // 2639 messageError
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2641, Callee: 331}}},                                            // 2640 messageError
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2642, Set: 16}}},                                              // 2641 messageError
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2647, Callee: 187}}},                                            // 2642 messageError
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2644, Set: 41}}},                                              // 2643 messageError
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2646, Callee: 187}}},                                            // 2644 messageError
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2643}}},                                                         // 2645 messageError
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2649}}},                                                         // 2646 messageError
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2645}, {Kind: Step, Target: 2648}}},                             // 2647 messageError
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2651}}},                                                         // 2648 messageError
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2647}}},                                                         // 2649 messageError
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2636}, {Kind: Step, Target: 2637}, {Kind: Step, Target: 2638}}}, // 2650 messageError
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2651 messageError
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2653, Callee: 314}}},                                            // 2652 errorSet
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2654, Set: 182}}},                                             // 2653 errorSet
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2655, Callee: 128}}},                                            // 2654 errorSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2655 errorSet
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2657, Set: 32}}},                                              // 2656 generalError
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2658, Set: 271}}},                                             // 2657 generalError
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2659, Set: 268}}},                                             // 2658 generalError
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2660, Set: 272}}},                                             // 2659 generalError
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2660 generalError
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2662, Set: 28}}},                                              // 2661 route
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2663, Callee: 331}}},                                            // 2662 route
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2664, Callee: 174}}},                                            // 2663 route
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2665, Callee: 182}}},                                            // 2664 route
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2666, Callee: 186}}},                                            // 2665 route
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2666 route
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2668, Set: 28}}},                                              // 2667 entryRoute
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2669, Callee: 331}}},                                            // 2668 entryRoute
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2670, Callee: 174}}},                                            // 2669 entryRoute
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2671, Callee: 191}}},                                            // 2670 entryRoute
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2672, Callee: 182}}},                                            // 2671 entryRoute
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2673, Callee: 186}}},                                            // 2672 entryRoute
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2673 entryRoute
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2675, Set: 249}}},                                             // 2674 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2676, Set: 124}}},                                             // 2675 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2686, Callee: 330}}},                                            // 2676 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2678, Set: 16}}},                                              // 2677 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2683, Callee: 192}}},                                            // 2678 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2680, Set: 41}}},                                              // 2679 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2682, Callee: 192}}},                                            // 2680 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2679}}},                                                         // 2681 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2685}}},                                                         // 2682 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2681}, {Kind: Step, Target: 2684}}},                             // 2683 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2687}}},                                                         // 2684 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2683}}},                                                         // 2685 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2677}, {Kind: Step, Target: 2687}}},                             // 2686 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2690}}},                                                         // 2687 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2690, Set: 250}}},                                             // 2688 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2674}, {Kind: Step, Target: 2688}}},                             // 2689 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2690 entryBranch
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2696, Callee: 314}}},                                            // 2691 branchSet
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2693, Set: 114}}},                                             // 2692 branchSet
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2694, Set: 230}}},                                             // 2693 branchSet
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2696, Callee: 314}}},                                            // 2694 branchSet
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2691}, {Kind: Step, Target: 2692}}},                             // 2695 branchSet
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2697}}},                                                         // 2696 branchSet
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2698, Set: 182}}},                                             // 2697 branchSet
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2699, Callee: 128}}},                                            // 2698 branchSet
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2699 branchSet
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2701, Set: 28}}},                                              // 2700 setRoute
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2702, Callee: 331}}},                                            // 2701 setRoute
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2704, Callee: 177}}},                                            // 2702 setRoute
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2705, Callee: 169}}},                                            // 2703 setRoute
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2703}, {Kind: Step, Target: 2705}}},                             // 2704 setRoute
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2706}}},                                                         // 2705 setRoute
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2707, Callee: 182}}},                                            // 2706 setRoute
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2708, Callee: 186}}},                                            // 2707 setRoute
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2708 setRoute
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2710, Set: 28}}},                                              // 2709 windowRoute
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2711, Callee: 331}}},                                            // 2710 windowRoute
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2713, Callee: 177}}},                                            // 2711 windowRoute
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2714, Callee: 169}}},                                            // 2712 windowRoute
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2712}, {Kind: Step, Target: 2714}}},                             // 2713 windowRoute
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2715}}},                                                         // 2714 windowRoute
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2716, Callee: 186}}},                                            // 2715 windowRoute
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2716 windowRoute
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2718, Set: 28}}},                                              // 2717 wasmRoute
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2720, Callee: 331}}},                                            // 2718 wasmRoute
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2721, Callee: 177}}},                                            // 2719 wasmRoute
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2719}, {Kind: Step, Target: 2721}}},                             // 2720 wasmRoute
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2723}}},                                                         // 2721 wasmRoute
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2724, Callee: 169}}},                                            // 2722 wasmRoute
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2722}, {Kind: Step, Target: 2724}}},                             // 2723 wasmRoute
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2725}}},                                                         // 2724 wasmRoute
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2726, Callee: 186}}},                                            // 2725 wasmRoute
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2726 wasmRoute
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2728, Set: 166}}},                                             // 2727 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2729, Callee: 316}}},                                            // 2728 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2730, Set: 30}}},                                              // 2729 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2732, Callee: 165}}},                                            // 2730 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2733, Callee: 168}}},                                            // 2731 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2731}, {Kind: Step, Target: 2733}}},                             // 2732 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2737}}},                                                         // 2733 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2736, Callee: 171}}},                                            // 2734 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2734}}},                                                         // 2735 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2739}}},                                                         // 2736 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2735}, {Kind: Step, Target: 2738}}},                             // 2737 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2741}}},                                                         // 2738 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2737}}},                                                         // 2739 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2742, Callee: 190}}},                                            // 2740 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2740}}},                                                         // 2741 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2743}}},                                                         // 2742 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2741}, {Kind: Step, Target: 2744}}},                             // 2743 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2744 createReingestor
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2746, Set: 166}}},                                             // 2745 alterReingestor
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2747, Callee: 333}}},                                            // 2746 alterReingestor
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2752, Callee: 198}}},                                            // 2747 alterReingestor
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2749, Set: 41}}},                                              // 2748 alterReingestor
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2751, Callee: 198}}},                                            // 2749 alterReingestor
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2748}}},                                                         // 2750 alterReingestor
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2754}}},                                                         // 2751 alterReingestor
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2750}, {Kind: Step, Target: 2753}}},                             // 2752 alterReingestor
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2753 alterReingestor
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2752}}},                                                         // 2754 alterReingestor
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2760, Callee: 199}}},                                            // 2755 reingestorOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2757, Set: 273}}},                                             // 2756 reingestorOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2758, Set: 274}}},                                             // 2757 reingestorOperation
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2760, Callee: 190}}},                                            // 2758 reingestorOperation
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2755}, {Kind: Step, Target: 2756}}},                             // 2759 reingestorOperation
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2760 reingestorOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2790, Callee: 200}}},                                            // 2761 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2763, Set: 16}}},                                              // 2762 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2764, Set: 248}}},                                             // 2763 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2790, Callee: 169}}},                                            // 2764 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2766, Set: 52}}},                                              // 2765 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2767, Set: 248}}},                                             // 2766 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2790, Set: 181}}},                                             // 2767 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2769, Set: 50}}},                                              // 2768 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2770, Set: 121}}},                                             // 2769 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2771, Set: 122}}},                                             // 2770 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2772, Callee: 331}}},                                            // 2771 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2773, Callee: 172}}},                                            // 2772 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2790}}},                                                         // 2773 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2775, Set: 52}}},                                              // 2774 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2776, Set: 121}}},                                             // 2775 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2777, Set: 122}}},                                             // 2776 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2790, Callee: 331}}},                                            // 2777 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2779, Set: 2}}},                                               // 2778 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2780, Set: 121}}},                                             // 2779 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2781, Set: 122}}},                                             // 2780 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2782, Callee: 331}}},                                            // 2781 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2783, Set: 16}}},                                              // 2782 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2784, Callee: 172}}},                                            // 2783 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2790}}},                                                         // 2784 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2786, Set: 52}}},                                              // 2785 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2787, Set: 274}}},                                             // 2786 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2788, Set: 28}}},                                              // 2787 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2790, Callee: 331}}},                                            // 2788 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2761}, {Kind: Step, Target: 2762}, {Kind: Step, Target: 2765}, {Kind: Step, Target: 2768}, {Kind: Step, Target: 2774}, {Kind: Step, Target: 2778}, {Kind: Step, Target: 2785}}}, // 2789 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                              // 2790 nodeOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2792, Set: 50}}},                  // 2791 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2793, Set: 30}}},                  // 2792 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2795, Callee: 331}}},                // 2793 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2796, Callee: 169}}},                // 2794 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2794}, {Kind: Step, Target: 2796}}}, // 2795 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2816}}},                             // 2796 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2798, Set: 52}}},                  // 2797 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2799, Set: 30}}},                  // 2798 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2816, Callee: 331}}},                // 2799 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2801, Set: 2}}},                   // 2800 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2802, Set: 30}}},                  // 2801 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2807, Callee: 331}}},                // 2802 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2804, Set: 16}}},                  // 2803 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2808, Callee: 169}}},                // 2804 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2806, Set: 52}}},                  // 2805 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2808, Set: 181}}},                 // 2806 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2803}, {Kind: Step, Target: 2805}}}, // 2807 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2816}}},                             // 2808 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2810, Set: 16}}},                  // 2809 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2816, Callee: 167}}},                // 2810 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2812, Set: 52}}},                  // 2811 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2816, Set: 246}}},                 // 2812 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2814, Set: 16}}},                  // 2813 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2816, Callee: 148}}},                // 2814 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2791}, {Kind: Step, Target: 2797}, {Kind: Step, Target: 2800}, {Kind: Step, Target: 2809}, {Kind: Step, Target: 2811}, {Kind: Step, Target: 2813}}}, // 2815 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2816 inputOperation
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2818, Set: 162}}},                                             // 2817 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2819, Callee: 316}}},                                            // 2818 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2820, Set: 30}}},                                              // 2819 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2822, Callee: 165}}},                                            // 2820 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2823, Callee: 168}}},                                            // 2821 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2821}, {Kind: Step, Target: 2823}}},                             // 2822 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2825}}},                                                         // 2823 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2826, Callee: 202}}},                                            // 2824 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2824}, {Kind: Step, Target: 2826}}},                             // 2825 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2827}}},                                                         // 2826 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2831, Callee: 170}}},                                            // 2827 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2830, Callee: 171}}},                                            // 2828 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2828}}},                                                         // 2829 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2833}}},                                                         // 2830 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2829}, {Kind: Step, Target: 2832}}},                             // 2831 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2835}}},                                                         // 2832 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2831}}},                                                         // 2833 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2836, Callee: 189}}},                                            // 2834 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2834}}},                                                         // 2835 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2837}}},                                                         // 2836 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2835}, {Kind: Step, Target: 2838}}},                             // 2837 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2838 createJunction
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2840, Set: 275}}},                                             // 2839 unnest
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2845, Callee: 203}}},                                            // 2840 unnest
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2842, Set: 41}}},                                              // 2841 unnest
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2844, Callee: 203}}},                                            // 2842 unnest
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2841}}},                                                         // 2843 unnest
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2847}}},                                                         // 2844 unnest
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2843}, {Kind: Step, Target: 2846}}},                             // 2845 unnest
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2846 unnest
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2845}}},                                                         // 2847 unnest
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2851, Callee: 319}}},                                            // 2848 unnestedList
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2850, Set: 80}}},                                              // 2849 unnestedList
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2852, Callee: 318}}},                                            // 2850 unnestedList
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2849}, {Kind: Step, Target: 2852}}},                             // 2851 unnestedList
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2852 unnestedList
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2854, Set: 163}}},                                             // 2853 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2855, Callee: 316}}},                                            // 2854 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2856, Set: 30}}},                                              // 2855 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2858, Callee: 165}}},                                            // 2856 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2859, Callee: 168}}},                                            // 2857 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2857}, {Kind: Step, Target: 2859}}},                             // 2858 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2860}}},                                                         // 2859 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2861, Callee: 205}}},                                            // 2860 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2862, Callee: 206}}},                                            // 2861 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2866, Callee: 170}}},                                            // 2862 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2865, Callee: 171}}},                                            // 2863 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2863}}},                                                         // 2864 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2868}}},                                                         // 2865 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2864}, {Kind: Step, Target: 2867}}},                             // 2866 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2870}}},                                                         // 2867 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2866}}},                                                         // 2868 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2871, Callee: 189}}},                                            // 2869 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2869}}},                                                         // 2870 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2872}}},                                                         // 2871 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2870}, {Kind: Step, Target: 2873}}},                             // 2872 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2873 createDeduplicator
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2875, Set: 276}}},                                             // 2874 deduplicateOn
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2876, Set: 32}}},                                              // 2875 deduplicateOn
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2881, Callee: 128}}},                                            // 2876 deduplicateOn
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2878, Set: 41}}},                                              // 2877 deduplicateOn
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2880, Callee: 128}}},                                            // 2878 deduplicateOn
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2877}}},                                                         // 2879 deduplicateOn
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2883}}},                                                         // 2880 deduplicateOn
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2879}, {Kind: Step, Target: 2882}}},                             // 2881 deduplicateOn
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 2882 deduplicateOn
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2881}}},                                                         // 2883 deduplicateOn
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2885, Set: 77}}},                                              // 2884 maxTime
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2886, Set: 21}}},                                              // 2885 maxTime
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2887, Callee: 151}}},                                            // 2886 maxTime
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2887 maxTime
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2889, Set: 167}}},                                             // 2888 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2890, Callee: 316}}},                                            // 2889 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2891, Set: 30}}},                                              // 2890 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2893, Callee: 165}}},                                            // 2891 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2894, Callee: 168}}},                                            // 2892 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2892}, {Kind: Step, Target: 2894}}},                             // 2893 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2895}}},                                                         // 2894 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2896, Callee: 208}}},                                            // 2895 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2897, Callee: 206}}},                                            // 2896 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2901, Callee: 170}}},                                            // 2897 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2900, Callee: 171}}},                                            // 2898 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2898}}},                                                         // 2899 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2903}}},                                                         // 2900 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2899}, {Kind: Step, Target: 2902}}},                             // 2901 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2905}}},                                                         // 2902 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2901}}},                                                         // 2903 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2906, Callee: 189}}},                                            // 2904 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2904}}},                                                         // 2905 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2907}}},                                                         // 2906 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2905}, {Kind: Step, Target: 2908}}},                             // 2907 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 2908 createReorderer
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2910, Set: 124}}},                                             // 2909 orderBy
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2915, Callee: 128}}},                                            // 2910 orderBy
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2912, Set: 41}}},                                              // 2911 orderBy
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2914, Callee: 128}}},                                            // 2912 orderBy
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2911}}},                                                         // 2913 orderBy
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2917}}},                                                         // 2914 orderBy
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2913}, {Kind: Step, Target: 2916}}},                             // 2915 orderBy
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 2916 orderBy
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2915}}},                                                         // 2917 orderBy
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2925, Callee: 199}}},                                            // 2918 processorOperation
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2920, Set: 16}}},                                              // 2919 processorOperation
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2925, Callee: 170}}},                                            // 2920 processorOperation
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2922, Set: 273}}},                                             // 2921 processorOperation
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2923, Set: 274}}},                                             // 2922 processorOperation
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2925, Callee: 189}}},                                            // 2923 processorOperation
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2918}, {Kind: Step, Target: 2919}, {Kind: Step, Target: 2921}}}, // 2924 processorOperation
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 2925 processorOperation
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2927, Set: 162}}},                                             // 2926 alterJunction
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2928, Callee: 334}}},                                            // 2927 alterJunction
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2933, Callee: 209}}},                                            // 2928 alterJunction
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2930, Set: 41}}},                                              // 2929 alterJunction
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2932, Callee: 209}}},                                            // 2930 alterJunction
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2929}}},                                                         // 2931 alterJunction
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2935}}},                                                         // 2932 alterJunction
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2931}, {Kind: Step, Target: 2934}}},                             // 2933 alterJunction
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 2934 alterJunction
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2933}}},                                                         // 2935 alterJunction
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2937, Set: 163}}},                                             // 2936 alterDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2938, Callee: 335}}},                                            // 2937 alterDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 212}}},                                            // 2938 alterDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2940, Set: 41}}},                                              // 2939 alterDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2942, Callee: 212}}},                                            // 2940 alterDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2939}}},                                                         // 2941 alterDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2945}}},                                                         // 2942 alterDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2941}, {Kind: Step, Target: 2944}}},                             // 2943 alterDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 2944 alterDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2943}}},                                                         // 2945 alterDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2952, Callee: 209}}},                                            // 2946 deduplicatorOperation
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 2948, Set: 16}}},                                              // 2947 deduplicatorOperation
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2952, Callee: 205}}},                                            // 2948 deduplicatorOperation
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 2950, Set: 16}}},                                              // 2949 deduplicatorOperation
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2952, Callee: 206}}},                                            // 2950 deduplicatorOperation
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 2946}, {Kind: Step, Target: 2947}, {Kind: Step, Target: 2949}}}, // 2951 deduplicatorOperation
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 2952 deduplicatorOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 2954, Set: 167}}},                                             // 2953 alterReorderer
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2955, Callee: 336}}},                                            // 2954 alterReorderer
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2960, Callee: 214}}},                                            // 2955 alterReorderer
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 2957, Set: 41}}},                                              // 2956 alterReorderer
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2959, Callee: 214}}},                                            // 2957 alterReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2956}}},                                                         // 2958 alterReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2962}}},                                                         // 2959 alterReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2958}, {Kind: Step, Target: 2961}}},                             // 2960 alterReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 2961 alterReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2960}}},                                                         // 2962 alterReorderer
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 209}}},                                            // 2963 reordererOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2965, Set: 16}}},                                              // 2964 reordererOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 208}}},                                            // 2965 reordererOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2967, Set: 16}}},                                              // 2966 reordererOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 206}}},                                            // 2967 reordererOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2963}, {Kind: Step, Target: 2964}, {Kind: Step, Target: 2966}}}, // 2968 reordererOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 2969 reordererOperation
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 2971, Set: 164}}},                                             // 2970 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 2972, Set: 91}}},                                              // 2971 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2973, Callee: 316}}},                                            // 2972 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 2974, Set: 30}}},                                              // 2973 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2976, Callee: 165}}},                                            // 2974 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2977, Callee: 168}}},                                            // 2975 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2975}, {Kind: Step, Target: 2977}}},                             // 2976 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2978}}},                                                         // 2977 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2979, Callee: 216}}},                                            // 2978 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2983, Callee: 170}}},                                            // 2979 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2982, Callee: 171}}},                                            // 2980 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2980}}},                                                         // 2981 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2985}}},                                                         // 2982 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2981}, {Kind: Step, Target: 2984}}},                             // 2983 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2987}}},                                                         // 2984 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2983}}},                                                         // 2985 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2988, Callee: 194}}},                                            // 2986 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2986}}},                                                         // 2987 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2989}}},                                                         // 2988 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2987}, {Kind: Step, Target: 2990}}},                             // 2989 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 2990 createWindow
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2992, Set: 277}}},                                             // 2991 windowExtent
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2993, Callee: 220}}},                                            // 2992 windowExtent
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2994, Set: 278}}},                                             // 2993 windowExtent
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2996, Callee: 220}}},                                            // 2994 windowExtent
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2997, Callee: 217}}},                                            // 2995 windowExtent
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2995}, {Kind: Step, Target: 2997}}},                             // 2996 windowExtent
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 2997 windowExtent
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3000, Set: 279}}},                                             // 2998 windowAlignment
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3001, Callee: 218}}},                                            // 2999 windowAlignment
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 2999}, {Kind: Step, Target: 3001}}},                             // 3000 windowAlignment
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3003}}},                                                         // 3001 windowAlignment
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3004, Callee: 219}}},                                            // 3002 windowAlignment
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3002}, {Kind: Step, Target: 3004}}},                             // 3003 windowAlignment
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 3004 windowAlignment
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3006, Set: 280}}},                                             // 3005 windowOffset
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3007, Callee: 151}}},                                            // 3006 windowOffset
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 3007 windowOffset
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3009, Set: 281}}},                                             // 3008 windowLateness
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3010, Callee: 151}}},                                            // 3009 windowLateness
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3010 windowLateness
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3013, Callee: 221}}},                                            // 3011 windowBounds
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3014, Callee: 222}}},                                            // 3012 windowBounds
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3012}, {Kind: Step, Target: 3014}}},                             // 3013 windowBounds
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3020}}},                                                         // 3014 windowBounds
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3017, Callee: 222}}},                                            // 3015 windowBounds
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3018, Callee: 221}}},                                            // 3016 windowBounds
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3016}, {Kind: Step, Target: 3018}}},                             // 3017 windowBounds
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3020}}},                                                         // 3018 windowBounds
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3011}, {Kind: Step, Target: 3015}}},                             // 3019 windowBounds
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3020 windowBounds
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3022, Callee: 150}}},                                            // 3021 messageBound
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3023, Set: 282}}},                                             // 3022 messageBound
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3023 messageBound
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3025, Callee: 151}}},                                            // 3024 durationBound
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3026, Set: 283}}},                                             // 3025 durationBound
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3026 durationBound
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3028, Set: 168}}},                                             // 3027 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3029, Callee: 316}}},                                            // 3028 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3030, Set: 284}}},                                             // 3029 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3031, Set: 30}}},                                              // 3030 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3032, Callee: 165}}},                                            // 3031 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3033, Set: 285}}},                                             // 3032 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3034, Set: 30}}},                                              // 3033 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3035, Callee: 165}}},                                            // 3034 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3036, Set: 286}}},                                             // 3035 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3037, Callee: 169}}},                                            // 3036 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3038, Set: 287}}},                                             // 3037 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3039, Set: 288}}},                                             // 3038 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3040, Callee: 206}}},                                            // 3039 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3041, Set: 32}}},                                              // 3040 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3042, Set: 289}}},                                             // 3041 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3043, Set: 105}}},                                             // 3042 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3044, Callee: 224}}},                                            // 3043 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3045, Set: 41}}},                                              // 3044 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3046, Callee: 224}}},                                            // 3045 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3050, Callee: 170}}},                                            // 3046 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3049, Callee: 171}}},                                            // 3047 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3047}}},                                                         // 3048 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3052}}},                                                         // 3049 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3048}, {Kind: Step, Target: 3051}}},                             // 3050 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3054}}},                                                         // 3051 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3050}}},                                                         // 3052 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3055, Callee: 193}}},                                            // 3053 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3053}}},                                                         // 3054 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3056}}},                                                         // 3055 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3054}, {Kind: Step, Target: 3057}}},                             // 3056 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3057 createCorrelator
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3063, Set: 52}}},                                              // 3058 timeoutAction
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3060, Set: 110}}},                                             // 3059 timeoutAction
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3061, Set: 28}}},                                              // 3060 timeoutAction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3063, Callee: 331}}},                                            // 3061 timeoutAction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3058}, {Kind: Step, Target: 3059}}},                             // 3062 timeoutAction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3063 timeoutAction
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3065, Set: 89}}},                                              // 3064 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3066, Callee: 316}}},                                            // 3065 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3067, Set: 30}}},                                              // 3066 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3069, Callee: 165}}},                                            // 3067 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3070, Callee: 168}}},                                            // 3068 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3068}, {Kind: Step, Target: 3070}}},                             // 3069 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3071}}},                                                         // 3070 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3072, Set: 70}}},                                              // 3071 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3073, Callee: 157}}},                                            // 3072 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3074, Set: 290}}},                                             // 3073 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3075, Set: 20}}},                                              // 3074 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3076, Set: 291}}},                                             // 3075 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3077, Set: 244}}},                                             // 3076 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3082, Callee: 226}}},                                            // 3077 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3079, Set: 41}}},                                              // 3078 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3081, Callee: 226}}},                                            // 3079 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3078}}},                                                         // 3080 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3084}}},                                                         // 3081 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3080}, {Kind: Step, Target: 3083}}},                             // 3082 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3086}}},                                                         // 3083 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3082}}},                                                         // 3084 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3087, Set: 41}}},                                              // 3085 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3085}, {Kind: Step, Target: 3087}}},                             // 3086 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3088}}},                                                         // 3087 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3089, Set: 245}}},                                             // 3088 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3090, Set: 292}}},                                             // 3089 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3091, Set: 39}}},                                              // 3090 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3092, Set: 244}}},                                             // 3091 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3097, Callee: 227}}},                                            // 3092 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3094, Set: 41}}},                                              // 3093 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3096, Callee: 227}}},                                            // 3094 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3093}}},                                                         // 3095 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3099}}},                                                         // 3096 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3095}, {Kind: Step, Target: 3098}}},                             // 3097 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3101}}},                                                         // 3098 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3097}}},                                                         // 3099 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3102, Set: 41}}},                                              // 3100 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3100}, {Kind: Step, Target: 3102}}},                             // 3101 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3103}}},                                                         // 3102 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3104, Set: 245}}},                                             // 3103 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3108, Callee: 170}}},                                            // 3104 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3107, Callee: 171}}},                                            // 3105 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3105}}},                                                         // 3106 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3110}}},                                                         // 3107 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3106}, {Kind: Step, Target: 3109}}},                             // 3108 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3112}}},                                                         // 3109 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3108}}},                                                         // 3110 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 189}}},                                            // 3111 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3111}}},                                                         // 3112 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3114}}},                                                         // 3113 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3112}, {Kind: Step, Target: 3115}}},                             // 3114 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3115 createInferencer
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3117, Callee: 227}}},                                            // 3116 tensorInput
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3118, Set: 182}}},                                             // 3117 tensorInput
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3119, Callee: 128}}},                                            // 3118 tensorInput
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3119 tensorInput
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3121, Set: 20}}},                                              // 3120 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3122, Set: 293}}},                                             // 3121 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3123, Set: 294}}},                                             // 3122 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3124, Set: 46}}},                                              // 3123 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3125, Set: 295}}},                                             // 3124 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3126, Set: 47}}},                                              // 3125 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3135, Set: 222}}},                                             // 3126 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3132, Callee: 228}}},                                            // 3127 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3129, Set: 41}}},                                              // 3128 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3131, Callee: 228}}},                                            // 3129 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3128}}},                                                         // 3130 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3134}}},                                                         // 3131 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3130}, {Kind: Step, Target: 3133}}},                             // 3132 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3136}}},                                                         // 3133 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3132}}},                                                         // 3134 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3127}, {Kind: Step, Target: 3136}}},                             // 3135 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3137}}},                                                         // 3136 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3138, Set: 223}}},                                             // 3137 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3138 tensorDeclaration
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3143, Callee: 33}}},                                             // 3139 tensorDimension
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3143, Set: 296}}},                                             // 3140 tensorDimension
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3143, Set: 158}}},                                             // 3141 tensorDimension
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3139}, {Kind: Step, Target: 3140}, {Kind: Step, Target: 3141}}}, // 3142 tensorDimension
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3143 tensorDimension
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3145, Set: 90}}},                                              // 3144 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3146, Set: 91}}},                                              // 3145 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3147, Callee: 316}}},                                            // 3146 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3148, Set: 30}}},                                              // 3147 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3150, Callee: 165}}},                                            // 3148 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3151, Callee: 168}}},                                            // 3149 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3149}, {Kind: Step, Target: 3151}}},                             // 3150 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3152}}},                                                         // 3151 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3153, Set: 70}}},                                              // 3152 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3154, Callee: 157}}},                                            // 3153 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3155, Set: 290}}},                                             // 3154 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3156, Set: 20}}},                                              // 3155 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3157, Set: 77}}},                                              // 3156 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3158, Set: 78}}},                                              // 3157 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3159, Callee: 149}}},                                            // 3158 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3160, Set: 77}}},                                              // 3159 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3161, Set: 297}}},                                             // 3160 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3162, Callee: 153}}},                                            // 3161 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3166, Callee: 170}}},                                            // 3162 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3165, Callee: 171}}},                                            // 3163 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3163}}},                                                         // 3164 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3168}}},                                                         // 3165 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3164}, {Kind: Step, Target: 3167}}},                             // 3166 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3170}}},                                                         // 3167 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3166}}},                                                         // 3168 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3171, Callee: 195}}},                                            // 3169 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3169}}},                                                         // 3170 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3172}}},                                                         // 3171 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3170}, {Kind: Step, Target: 3173}}},                             // 3172 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3178}}},                                                         // 3173 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3175, Set: 32}}},                                              // 3174 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3176, Set: 298}}},                                             // 3175 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3177, Set: 122}}},                                             // 3176 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3179, Set: 299}}},                                             // 3177 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3174}, {Kind: Step, Target: 3179}}},                             // 3178 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3180}}},                                                         // 3179 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3181, Set: 32}}},                                              // 3180 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3182, Set: 300}}},                                             // 3181 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3183, Set: 268}}},                                             // 3182 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3184, Set: 272}}},                                             // 3183 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3184 createWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3186, Set: 299}}},                                             // 3185 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3187, Set: 90}}},                                              // 3186 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3188, Set: 91}}},                                              // 3187 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3189, Callee: 340}}},                                            // 3188 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3193, Set: 122}}},                                             // 3189 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3191, Set: 37}}},                                              // 3190 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3192, Set: 4}}},                                               // 3191 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3194, Callee: 347}}},                                            // 3192 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3190}, {Kind: Step, Target: 3194}}},                             // 3193 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3195}}},                                                         // 3194 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3212, Set: 38}}},                                              // 3195 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3213, Set: 250}}},                                             // 3196 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3198, Set: 255}}},                                             // 3197 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3213, Set: 301}}},                                             // 3198 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3200, Set: 114}}},                                             // 3199 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3201, Set: 302}}},                                             // 3200 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3202, Set: 244}}},                                             // 3201 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3207, Callee: 231}}},                                            // 3202 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3204, Set: 41}}},                                              // 3203 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3206, Callee: 231}}},                                            // 3204 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3203}}},                                                         // 3205 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3209}}},                                                         // 3206 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3205}, {Kind: Step, Target: 3208}}},                             // 3207 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3210}}},                                                         // 3208 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3207}}},                                                         // 3209 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3211, Set: 245}}},                                             // 3210 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3213}}},                                                         // 3211 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3196}, {Kind: Step, Target: 3197}, {Kind: Step, Target: 3199}}}, // 3212 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3213 resetWasm
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3215, Callee: 319}}},                                            // 3214 branchValue
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3216, Set: 182}}},                                             // 3215 branchValue
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3217, Callee: 232}}},                                            // 3216 branchValue
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3217 branchValue
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3219, Set: 215}}},                                             // 3218 signedLiteral
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3222, Callee: 233}}},                                            // 3219 signedLiteral
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3222, Callee: 156}}},                                            // 3220 signedLiteral
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3218}, {Kind: Step, Target: 3220}}},                             // 3221 signedLiteral
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3222 signedLiteral
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3224, Set: 23}}},                                              // 3223 number
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3224 number
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3226, Set: 169}}},                                             // 3225 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3227, Callee: 316}}},                                            // 3226 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3228, Set: 70}}},                                              // 3227 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3229, Set: 121}}},                                             // 3228 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3230, Set: 122}}},                                             // 3229 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3231, Callee: 331}}},                                            // 3230 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3232, Set: 261}}},                                             // 3231 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3233, Callee: 151}}},                                            // 3232 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3235, Callee: 170}}},                                            // 3233 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3236, Callee: 193}}},                                            // 3234 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3234}}},                                                         // 3235 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3237}}},                                                         // 3236 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3235}, {Kind: Step, Target: 3238}}},                             // 3237 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3238 createGenerator
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3240, Set: 169}}},                                             // 3239 alterGenerator
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3241, Callee: 341}}},                                            // 3240 alterGenerator
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3246, Callee: 236}}},                                            // 3241 alterGenerator
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3243, Set: 41}}},                                              // 3242 alterGenerator
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3245, Callee: 236}}},                                            // 3243 alterGenerator
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3242}}},                                                         // 3244 alterGenerator
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3248}}},                                                         // 3245 alterGenerator
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3244}, {Kind: Step, Target: 3247}}},                             // 3246 alterGenerator
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3247 alterGenerator
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3246}}},                                                         // 3248 alterGenerator
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3250, Set: 16}}},                                              // 3249 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3251, Set: 121}}},                                             // 3250 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3252, Set: 122}}},                                             // 3251 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3266, Callee: 331}}},                                            // 3252 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3254, Set: 16}}},                                              // 3253 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3255, Set: 261}}},                                             // 3254 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3266, Callee: 151}}},                                            // 3255 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3257, Set: 16}}},                                              // 3256 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3266, Callee: 170}}},                                            // 3257 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3259, Set: 273}}},                                             // 3258 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3260, Set: 274}}},                                             // 3259 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3266, Callee: 193}}},                                            // 3260 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3262, Set: 52}}},                                              // 3261 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3263, Set: 274}}},                                             // 3262 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3264, Set: 28}}},                                              // 3263 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3266, Callee: 331}}},                                            // 3264 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3249}, {Kind: Step, Target: 3253}, {Kind: Step, Target: 3256}, {Kind: Step, Target: 3258}, {Kind: Step, Target: 3261}}}, // 3265 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3266 generatorOperation
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3269, Callee: 268}}},                                            // 3267 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3267}, {Kind: Step, Target: 3269}}},                             // 3268 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3270}}},                                                         // 3269 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3271, Set: 161}}},                                             // 3270 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3272, Callee: 316}}},                                            // 3271 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3273, Set: 30}}},                                              // 3272 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3275, Callee: 240}}},                                            // 3273 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3276, Callee: 241}}},                                            // 3274 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3274}, {Kind: Step, Target: 3276}}},                             // 3275 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3278}}},                                                         // 3276 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3279, Callee: 168}}},                                            // 3277 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3277}, {Kind: Step, Target: 3279}}},                             // 3278 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3281}}},                                                         // 3279 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3282, Callee: 190}}},                                            // 3280 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3280}}},                                                         // 3281 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3283}}},                                                         // 3282 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3281}, {Kind: Step, Target: 3284}}},                             // 3283 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3285}}},                                                         // 3284 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3286, Callee: 238}}},                                            // 3285 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3286 createIngestor
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3288, Set: 32}}},                                              // 3287 ingestError
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3289, Set: 271}}},                                             // 3288 ingestError
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3293, Set: 268}}},                                             // 3289 ingestError
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3294, Set: 269}}},                                             // 3290 ingestError
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3294, Set: 270}}},                                             // 3291 ingestError
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3294, Callee: 239}}},                                            // 3292 ingestError
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3290}, {Kind: Step, Target: 3291}, {Kind: Step, Target: 3292}}}, // 3293 ingestError
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3294 ingestError
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3296, Set: 110}}},                                             // 3295 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3297, Set: 28}}},                                              // 3296 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3307, Callee: 331}}},                                            // 3297 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3299, Set: 16}}},                                              // 3298 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3304, Callee: 187}}},                                            // 3299 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3301, Set: 41}}},                                              // 3300 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3303, Callee: 187}}},                                            // 3301 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3300}}},                                                         // 3302 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3306}}},                                                         // 3303 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3302}, {Kind: Step, Target: 3305}}},                             // 3304 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3308}}},                                                         // 3305 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3304}}},                                                         // 3306 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3298}, {Kind: Step, Target: 3308}}},                             // 3307 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3308 generalRoute
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3311, Callee: 242}}},                                            // 3309 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3312, Callee: 266}}},                                            // 3310 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3310}, {Kind: Step, Target: 3312}}},                             // 3311 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3313}}},                                                         // 3312 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3314, Set: 148}}},                                             // 3313 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3315, Set: 70}}},                                              // 3314 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3316, Callee: 324}}},                                            // 3315 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3322}}},                                                         // 3316 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3319, Callee: 258}}},                                            // 3317 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3320, Callee: 266}}},                                            // 3318 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3318}, {Kind: Step, Target: 3320}}},                             // 3319 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3322}}},                                                         // 3320 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3309}, {Kind: Step, Target: 3317}}},                             // 3321 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3322 ingestOrigin
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3327, Set: 125}}},                                             // 3323 timestamp
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3328, Set: 19}}},                                              // 3324 timestamp
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3326, Set: 18}}},                                              // 3325 timestamp
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3328, Callee: 319}}},                                            // 3326 timestamp
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3324}, {Kind: Step, Target: 3325}}},                             // 3327 timestamp
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3328 timestamp
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 243}}},                                            // 3329 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 246}}},                                            // 3330 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 247}}},                                            // 3331 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 248}}},                                            // 3332 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 249}}},                                            // 3333 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 250}}},                                            // 3334 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 251}}},                                            // 3335 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 252}}},                                            // 3336 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 253}}},                                            // 3337 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 254}}},                                            // 3338 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 255}}},                                            // 3339 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 256}}},                                            // 3340 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 257}}},                                            // 3341 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3329}, {Kind: Step, Target: 3330}, {Kind: Step, Target: 3331}, {Kind: Step, Target: 3332}, {Kind: Step, Target: 3333}, {Kind: Step, Target: 3334}, {Kind: Step, Target: 3335}, {Kind: Step, Target: 3336}, {Kind: Step, Target: 3337}, {Kind: Step, Target: 3338}, {Kind: Step, Target: 3339}, {Kind: Step, Target: 3340}, {Kind: Step, Target: 3341}}}, // 3342 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                                                      // 3343 ingestSource
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3345, Set: 126}}},                                                                         // 3344 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3346, Callee: 326}}},                                                                        // 3345 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3347, Set: 303}}},                                                                         // 3346 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3348, Callee: 155}}},                                                                        // 3347 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3349, Set: 280}}},                                                                         // 3348 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3350, Set: 124}}},                                                                         // 3349 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3352, Callee: 245}}},                                                                        // 3350 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3353, Callee: 259}}},                                                                        // 3351 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3351}, {Kind: Step, Target: 3353}}},                                                         // 3352 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3355}}},                                                                                     // 3353 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3356, Callee: 244}}},                                                                        // 3354 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3354}, {Kind: Step, Target: 3356}}},                                                         // 3355 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3357}}},                                                                                     // 3356 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3358, Set: 60}}},                                                                          // 3357 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3359, Callee: 260}}},                                                                        // 3358 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                                                      // 3359 kafkaSource
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3361, Set: 32}}},                                                                          // 3360 tombstoneRule
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3362, Set: 304}}},                                                                         // 3361 tombstoneRule
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3363, Set: 305}}},                                                                         // 3362 tombstoneRule
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                                                      // 3363 tombstoneRule
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3365, Set: 306}}},                                                                         // 3364 kafkaOffset
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3366, Set: 307}}},                                                                         // 3365 kafkaOffset
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3369, Callee: 155}}},                                                                        // 3366 kafkaOffset
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3369, Set: 4}}},                                                                           // 3367 kafkaOffset
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3364}, {Kind: Step, Target: 3367}}},                                                         // 3368 kafkaOffset
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                                                      // 3369 kafkaOffset
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3371, Set: 127}}},                                                                         // 3370 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3372, Callee: 326}}},                                                                        // 3371 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3373, Set: 308}}},                                                                         // 3372 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3374, Callee: 155}}},                                                                        // 3373 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3375, Set: 309}}},                                                                         // 3374 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3376, Set: 307}}},                                                                         // 3375 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3377, Callee: 155}}},                                                                        // 3376 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3378, Callee: 259}}},                                                                        // 3377 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3379, Set: 60}}},                                                                          // 3378 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3380, Callee: 265}}},                                                                        // 3379 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                                                      // 3380 natsSource
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3382, Set: 96}}},                                                                          // 3381 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3383, Callee: 328}}},                                                                        // 3382 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3391, Set: 60}}},                                                                          // 3383 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3392, Callee: 265}}},                                                                        // 3384 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3386, Set: 265}}},                                                                         // 3385 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3387, Set: 267}}},                                                                         // 3386 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3388, Set: 77}}},                                                                          // 3387 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3389, Callee: 149}}},                                                                        // 3388 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3390, Callee: 184}}},                                                                        // 3389 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3392}}},                                                                                     // 3390 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3384}, {Kind: Step, Target: 3385}}},                                                         // 3391 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                                                      // 3392 endpointSource
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3394, Set: 98}}},                                                                          // 3393 httpSource
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3395, Callee: 326}}},                                                                        // 3394 httpSource
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3396, Set: 310}}},                                                                         // 3395 httpSource
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3397, Callee: 151}}},                                                                        // 3396 httpSource
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                                                      // 3397 httpSource
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3399, Set: 130}}},                                                                         // 3398 prometheusSource
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3400, Callee: 326}}},                                                                        // 3399 prometheusSource
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3401, Set: 311}}},                                                                         // 3400 prometheusSource
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3402, Set: 20}}},                                                                          // 3401 prometheusSource
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3403, Set: 310}}},                                                                         // 3402 prometheusSource
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3404, Callee: 151}}},                                                                        // 3403 prometheusSource
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                                                      // 3404 prometheusSource
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3406, Set: 128}}},                                                                         // 3405 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3407, Callee: 326}}},                                                                        // 3406 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3408, Set: 303}}},                                                                         // 3407 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3409, Callee: 155}}},                                                                        // 3408 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3410, Set: 156}}},                                                                         // 3409 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3412, Callee: 155}}},                                                                        // 3410 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3413, Callee: 259}}},                                                                        // 3411 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3411}, {Kind: Step, Target: 3413}}},                                                         // 3412 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3414}}},                                                                                     // 3413 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3415, Set: 60}}},                                                                          // 3414 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3416, Callee: 260}}},                                                                        // 3415 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                                                      // 3416 pulsarSource
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3418, Set: 131}}},                                                                         // 3417 rabbitmqSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3419, Callee: 326}}},                                                                        // 3418 rabbitmqSource
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3420, Set: 309}}},                                                                         // 3419 rabbitmqSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3422, Callee: 155}}},                                                                        // 3420 rabbitmqSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3423, Callee: 259}}},                                                                        // 3421 rabbitmqSource
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3421}, {Kind: Step, Target: 3423}}},                                                         // 3422 rabbitmqSource
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3424}}},                                                                                     // 3423 rabbitmqSource
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3425, Set: 60}}},                                                                          // 3424 rabbitmqSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3426, Callee: 263}}},                                                                        // 3425 rabbitmqSource
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                                                      // 3426 rabbitmqSource
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3428, Set: 135}}},                                                                         // 3427 sqsSource
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3429, Callee: 326}}},                                                                        // 3428 sqsSource
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3430, Set: 309}}},                                                                         // 3429 sqsSource
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3432, Callee: 155}}},                                                                        // 3430 sqsSource
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3433, Callee: 259}}},                                                                        // 3431 sqsSource
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3431}, {Kind: Step, Target: 3433}}},                                                         // 3432 sqsSource
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3434}}},                                                                                     // 3433 sqsSource
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3435, Set: 60}}},                                                                          // 3434 sqsSource
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3436, Callee: 263}}},                                                                        // 3435 sqsSource
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                                                      // 3436 sqsSource
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3438, Set: 132}}},                                                                         // 3437 redisSource
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3439, Set: 312}}},                                                                         // 3438 redisSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3440, Callee: 326}}},                                                                        // 3439 redisSource
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3441, Set: 313}}},                                                                         // 3440 redisSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3442, Callee: 155}}},                                                                        // 3441 redisSource
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3443, Set: 60}}},                                                                          // 3442 redisSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3444, Callee: 265}}},                                                                        // 3443 redisSource
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                                                      // 3444 redisSource
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3446, Set: 133}}},                                                                         // 3445 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3447, Callee: 326}}},                                                                        // 3446 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3448, Set: 303}}},                                                                         // 3447 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3450, Callee: 155}}},                                                                        // 3448 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3451, Callee: 259}}},                                                                        // 3449 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3449}, {Kind: Step, Target: 3451}}},                                                         // 3450 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3454}}},                                                                                     // 3451 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3453, Set: 314}}},                                                                         // 3452 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3455, Set: 315}}},                                                                         // 3453 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3452}, {Kind: Step, Target: 3455}}},                                                         // 3454 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3458}}},                                                                                     // 3455 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3457, Set: 316}}},                                                                         // 3456 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3459, Callee: 150}}},                                                                        // 3457 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3456}, {Kind: Step, Target: 3459}}},                                                         // 3458 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3460}}},                                                                                     // 3459 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3461, Set: 60}}},                                                                          // 3460 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3462, Callee: 261}}},                                                                        // 3461 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                                                      // 3462 mqttSource
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3464, Set: 134}}},                                                                         // 3463 zeromqSource
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3465, Callee: 326}}},                                                                        // 3464 zeromqSource
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3466, Set: 60}}},                                                                          // 3465 zeromqSource
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3467, Callee: 265}}},                                                                        // 3466 zeromqSource
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                                                      // 3467 zeromqSource
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3469, Set: 99}}},                                                                          // 3468 websocketsSource
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3470, Callee: 326}}},                                                                        // 3469 websocketsSource
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3471, Set: 60}}},                                                                          // 3470 websocketsSource
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3472, Callee: 265}}},                                                                        // 3471 websocketsSource
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                                                      // 3472 websocketsSource
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3474, Set: 72}}},                                                                          // 3473 syslogSource
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3475, Callee: 326}}},                                                                        // 3474 syslogSource
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3476, Set: 60}}},                                                                          // 3475 syslogSource
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3477, Callee: 265}}},                                                                        // 3476 syslogSource
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                                                      // 3477 syslogSource
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3479, Set: 94}}},                                                                          // 3478 clientSource
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3480, Set: 39}}},                                                                          // 3479 clientSource
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3481, Callee: 320}}},                                                                        // 3480 clientSource
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3482, Set: 60}}},                                                                          // 3481 clientSource
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3483, Set: 265}}},                                                                         // 3482 clientSource
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3484, Callee: 185}}},                                                                        // 3483 clientSource
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3485, Callee: 184}}},                                                                        // 3484 clientSource
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3486, Callee: 183}}},                                                                        // 3485 clientSource
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                                                      // 3486 clientSource
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3488, Set: 116}}},                                                                         // 3487 instances
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3489, Callee: 149}}},                                                                        // 3488 instances
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                                                      // 3489 instances
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3494, Callee: 262}}},                                                                        // 3490 logMode
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3494, Callee: 263}}},                                                                        // 3491 logMode
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3494, Callee: 264}}},                                                                        // 3492 logMode
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3490}, {Kind: Step, Target: 3491}, {Kind: Step, Target: 3492}}},                             // 3493 logMode
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                                                      // 3494 logMode
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3498, Callee: 260}}},                                                                        // 3495 mqttMode
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3498, Callee: 265}}},                                                                        // 3496 mqttMode
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3495}, {Kind: Step, Target: 3496}}},                                                         // 3497 mqttMode
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                                                      // 3498 mqttMode
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3500, Set: 265}}},                                                                         // 3499 ackParallel
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3501, Set: 267}}},                                                                         // 3500 ackParallel
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3502, Set: 77}}},                                                                          // 3501 ackParallel
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3503, Callee: 149}}},                                                                        // 3502 ackParallel
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3504, Set: 158}}},                                                                         // 3503 ackParallel
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3505, Set: 105}}},                                                                         // 3504 ackParallel
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3506, Callee: 151}}},                                                                        // 3505 ackParallel
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3507, Callee: 184}}},                                                                        // 3506 ackParallel
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3508, Callee: 183}}},                                                                        // 3507 ackParallel
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                                                      // 3508 ackParallel
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3510, Set: 265}}},                                                                         // 3509 ackSequential
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3511, Set: 266}}},                                                                         // 3510 ackSequential
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3512, Callee: 184}}},                                                                        // 3511 ackSequential
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3513, Callee: 183}}},                                                                        // 3512 ackSequential
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                                                      // 3513 ackSequential
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3515, Set: 317}}},                                                                         // 3514 noAckParallel
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3516, Set: 267}}},                                                                         // 3515 noAckParallel
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                                                      // 3516 noAckParallel
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3518, Set: 317}}},                                                                         // 3517 noAckSequential
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3519, Set: 266}}},                                                                         // 3518 noAckSequential
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                                                      // 3519 noAckSequential
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3521, Set: 32}}},                                                                          // 3520 quiesce
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3522, Set: 318}}},                                                                         // 3521 quiesce
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3523, Callee: 267}}},                                                                        // 3522 quiesce
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                                                      // 3523 quiesce
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3541, Set: 319}}},                                                                         // 3524 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3526, Set: 320}}},                                                                         // 3525 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3527, Set: 77}}},                                                                          // 3526 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3528, Set: 247}}},                                                                         // 3527 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3533, Callee: 153}}},                                                                        // 3528 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3530, Set: 32}}},                                                                          // 3529 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3531, Set: 321}}},                                                                         // 3530 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3532, Set: 52}}},                                                                          // 3531 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3534, Set: 322}}},                                                                         // 3532 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3529}, {Kind: Step, Target: 3534}}},                                                         // 3533 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3541}}},                                                                                     // 3534 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3541, Set: 52}}},                                                                          // 3535 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3537, Set: 323}}},                                                                         // 3536 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3538, Set: 263}}},                                                                         // 3537 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3539, Set: 324}}},                                                                         // 3538 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3541, Callee: 151}}},                                                                        // 3539 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3524}, {Kind: Step, Target: 3525}, {Kind: Step, Target: 3535}, {Kind: Step, Target: 3536}}}, // 3540 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                                                      // 3541 quiesceMode
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3543, Set: 325}}},                                                                         // 3542 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 303}}},                                                                         // 3543 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3545, Set: 326}}},                                                                         // 3544 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 309}}},                                                                         // 3545 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3547, Set: 132}}},                                                                         // 3546 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 313}}},                                                                         // 3547 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3549, Set: 127}}},                                                                         // 3548 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 308}}},                                                                         // 3549 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3551, Set: 130}}},                                                                         // 3550 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 311}}},                                                                         // 3551 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3553, Set: 134}}},                                                                         // 3552 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 327}}},                                                                         // 3553 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3555, Set: 98}}},                                                                          // 3554 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 328}}},                                                                         // 3555 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3557, Set: 99}}},                                                                          // 3556 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 329}}},                                                                         // 3557 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3559, Set: 72}}},                                                                          // 3558 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 330}}},                                                                         // 3559 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 94}}},                                                                          // 3560 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3542}, {Kind: Step, Target: 3544}, {Kind: Step, Target: 3546}, {Kind: Step, Target: 3548}, {Kind: Step, Target: 3550}, {Kind: Step, Target: 3552}, {Kind: Step, Target: 3554}, {Kind: Step, Target: 3556}, {Kind: Step, Target: 3558}, {Kind: Step, Target: 3560}}}, // 3561 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                          // 3562 ingestorEntity
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3565, Callee: 268}}},                                            // 3563 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3563}, {Kind: Step, Target: 3565}}},                             // 3564 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3566}}},                                                         // 3565 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3567, Set: 161}}},                                             // 3566 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3568, Callee: 332}}},                                            // 3567 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3573, Callee: 270}}},                                            // 3568 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3570, Set: 41}}},                                              // 3569 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3572, Callee: 270}}},                                            // 3570 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3569}}},                                                         // 3571 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3575}}},                                                         // 3572 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3571}, {Kind: Step, Target: 3574}}},                             // 3573 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                          // 3574 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3573}}},                                                         // 3575 alterIngestor
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3577, Set: 16}}},                                              // 3576 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3580, Set: 30}}},                                              // 3577 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3581, Callee: 242}}},                                            // 3578 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3581, Callee: 258}}},                                            // 3579 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3578}, {Kind: Step, Target: 3579}}},                             // 3580 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3615}}},                                                         // 3581 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3583, Set: 16}}},                                              // 3582 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3584, Set: 148}}},                                             // 3583 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3585, Set: 70}}},                                              // 3584 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3615, Callee: 324}}},                                            // 3585 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3587, Set: 16}}},                                              // 3586 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3615, Callee: 241}}},                                            // 3587 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3589, Set: 52}}},                                              // 3588 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3615, Set: 125}}},                                             // 3589 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3591, Set: 16}}},                                              // 3590 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3592, Set: 248}}},                                             // 3591 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3615, Callee: 169}}},                                            // 3592 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3594, Set: 52}}},                                              // 3593 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3595, Set: 248}}},                                             // 3594 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3615, Set: 181}}},                                             // 3595 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3597, Set: 273}}},                                             // 3596 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3598, Set: 274}}},                                             // 3597 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3615, Callee: 190}}},                                            // 3598 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3600, Set: 52}}},                                              // 3599 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3601, Set: 274}}},                                             // 3600 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3602, Set: 28}}},                                              // 3601 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3615, Callee: 331}}},                                            // 3602 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3604, Set: 16}}},                                              // 3603 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3605, Set: 271}}},                                             // 3604 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3609, Set: 268}}},                                             // 3605 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3610, Set: 269}}},                                             // 3606 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3610, Set: 270}}},                                             // 3607 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3610, Callee: 239}}},                                            // 3608 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3606}, {Kind: Step, Target: 3607}, {Kind: Step, Target: 3608}}}, // 3609 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3615}}},                                                         // 3610 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3612, Set: 16}}},                                              // 3611 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3613, Set: 318}}},                                             // 3612 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3615, Callee: 267}}},                                            // 3613 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3576}, {Kind: Step, Target: 3582}, {Kind: Step, Target: 3586}, {Kind: Step, Target: 3588}, {Kind: Step, Target: 3590}, {Kind: Step, Target: 3593}, {Kind: Step, Target: 3596}, {Kind: Step, Target: 3599}, {Kind: Step, Target: 3603}, {Kind: Step, Target: 3611}}}, // 3614 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                                                      // 3615 ingestorOperation
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3617, Set: 165}}},                                                                         // 3616 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3618, Callee: 316}}},                                                                        // 3617 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3619, Set: 30}}},                                                                          // 3618 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3623, Callee: 165}}},                                                                        // 3619 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3622, Callee: 171}}},                                                                        // 3620 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3620}}},                                                                                     // 3621 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3625}}},                                                                                     // 3622 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3621}, {Kind: Step, Target: 3624}}},                                                         // 3623 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3626}}},                                                                                     // 3624 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3623}}},                                                                                     // 3625 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3627, Set: 28}}},                                                                          // 3626 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3628, Callee: 272}}},                                                                        // 3627 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3629, Callee: 182}}},                                                                        // 3628 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3630, Callee: 186}}},                                                                        // 3629 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3631, Callee: 188}}},                                                                        // 3630 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                                                      // 3631 createEmitter
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3633, Callee: 273}}},                                                                        // 3632 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3634, Set: 79}}},                                                                          // 3633 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3635, Set: 70}}},                                                                          // 3634 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3636, Callee: 324}}},                                                                        // 3635 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3637, Callee: 174}}},                                                                        // 3636 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3661}}},                                                                                     // 3637 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3639, Callee: 292}}},                                                                        // 3638 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3640, Set: 60}}},                                                                          // 3639 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3642, Callee: 305}}},                                                                        // 3640 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3643, Callee: 169}}},                                                                        // 3641 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3641}, {Kind: Step, Target: 3643}}},                                                         // 3642 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3661}}},                                                                                     // 3643 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3650, Callee: 304}}},                                                                        // 3644 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3646, Set: 79}}},                                                                          // 3645 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3647, Set: 70}}},                                                                          // 3646 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3651, Callee: 324}}},                                                                        // 3647 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3649, Set: 202}}},                                                                         // 3648 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3651, Set: 331}}},                                                                         // 3649 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3645}, {Kind: Step, Target: 3648}}},                                                         // 3650 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3652}}},                                                                                     // 3651 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3654, Callee: 174}}},                                                                        // 3652 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3655, Callee: 307}}},                                                                        // 3653 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3653}, {Kind: Step, Target: 3655}}},                                                         // 3654 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3661}}},                                                                                     // 3655 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3657, Callee: 306}}},                                                                        // 3656 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3658, Callee: 174}}},                                                                        // 3657 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3659, Callee: 307}}},                                                                        // 3658 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3661}}},                                                                                     // 3659 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3632}, {Kind: Step, Target: 3638}, {Kind: Step, Target: 3644}, {Kind: Step, Target: 3656}}}, // 3660 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                                                      // 3661 emitTarget
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3673, Callee: 274}}},                                                                        // 3662 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3673, Callee: 275}}},                                                                        // 3663 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3673, Callee: 276}}},                                                                        // 3664 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3673, Callee: 277}}},                                                                        // 3665 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3673, Callee: 278}}},                                                                        // 3666 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3673, Callee: 279}}},                                                                        // 3667 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3673, Callee: 280}}},                                                                        // 3668 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3673, Callee: 281}}},                                                                        // 3669 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3673, Callee: 285}}},                                                                        // 3670 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3673, Callee: 286}}},                                                                        // 3671 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3662}, {Kind: Step, Target: 3663}, {Kind: Step, Target: 3664}, {Kind: Step, Target: 3665}, {Kind: Step, Target: 3666}, {Kind: Step, Target: 3667}, {Kind: Step, Target: 3668}, {Kind: Step, Target: 3669}, {Kind: Step, Target: 3670}, {Kind: Step, Target: 3671}}}, // 3672 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                              // 3673 codecSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3675, Set: 126}}},                 // 3674 kafkaSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3676, Callee: 326}}},                // 3675 kafkaSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3677, Set: 303}}},                 // 3676 kafkaSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3678, Callee: 155}}},                // 3677 kafkaSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3679, Set: 60}}},                  // 3678 kafkaSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3680, Callee: 289}}},                // 3679 kafkaSink
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                              // 3680 kafkaSink
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3682, Set: 127}}},                 // 3681 natsSink
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3683, Callee: 326}}},                // 3682 natsSink
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3684, Set: 308}}},                 // 3683 natsSink
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3685, Callee: 155}}},                // 3684 natsSink
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3686, Set: 60}}},                  // 3685 natsSink
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3687, Callee: 291}}},                // 3686 natsSink
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                              // 3687 natsSink
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3689, Set: 128}}},                 // 3688 pulsarSink
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3690, Callee: 326}}},                // 3689 pulsarSink
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3691, Set: 303}}},                 // 3690 pulsarSink
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3692, Callee: 155}}},                // 3691 pulsarSink
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3693, Set: 60}}},                  // 3692 pulsarSink
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3694, Callee: 289}}},                // 3693 pulsarSink
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                              // 3694 pulsarSink
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3696, Set: 131}}},                 // 3695 rabbitmqSink
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3697, Callee: 326}}},                // 3696 rabbitmqSink
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3698, Set: 309}}},                 // 3697 rabbitmqSink
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3699, Callee: 155}}},                // 3698 rabbitmqSink
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3700, Set: 60}}},                  // 3699 rabbitmqSink
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3701, Callee: 289}}},                // 3700 rabbitmqSink
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                              // 3701 rabbitmqSink
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3703, Set: 132}}},                 // 3702 redisSink
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3704, Set: 312}}},                 // 3703 redisSink
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3705, Callee: 326}}},                // 3704 redisSink
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3706, Set: 313}}},                 // 3705 redisSink
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3707, Callee: 155}}},                // 3706 redisSink
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3708, Set: 60}}},                  // 3707 redisSink
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3709, Callee: 287}}},                // 3708 redisSink
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                              // 3709 redisSink
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3711, Set: 133}}},                 // 3710 mqttSink
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3712, Callee: 326}}},                // 3711 mqttSink
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3713, Set: 303}}},                 // 3712 mqttSink
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3714, Callee: 155}}},                // 3713 mqttSink
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3715, Set: 60}}},                  // 3714 mqttSink
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3716, Callee: 290}}},                // 3715 mqttSink
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                              // 3716 mqttSink
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3718, Set: 134}}},                 // 3717 zeromqSink
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3719, Callee: 326}}},                // 3718 zeromqSink
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3720, Set: 60}}},                  // 3719 zeromqSink
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3721, Callee: 287}}},                // 3720 zeromqSink
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                              // 3721 zeromqSink
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3723, Set: 135}}},                 // 3722 sqsSink
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3724, Callee: 326}}},                // 3723 sqsSink
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3725, Set: 309}}},                 // 3724 sqsSink
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3727, Callee: 284}}},                // 3725 sqsSink
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3728, Callee: 282}}},                // 3726 sqsSink
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3726}, {Kind: Step, Target: 3728}}}, // 3727 sqsSink
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3729}}},                             // 3728 sqsSink
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3730, Set: 60}}},                  // 3729 sqsSink
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3731, Callee: 283}}},                // 3730 sqsSink
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                              // 3731 sqsSink
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3733, Set: 332}}},                 // 3732 fifoGroup
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3737, Set: 307}}},                 // 3733 fifoGroup
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3735, Set: 30}}},                  // 3734 fifoGroup
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3738, Set: 114}}},                 // 3735 fifoGroup
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3738, Callee: 128}}},                // 3736 fifoGroup
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3734}, {Kind: Step, Target: 3736}}}, // 3737 fifoGroup
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                              // 3738 fifoGroup
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3740, Set: 333}}},                 // 3739 sqsSinkMode
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3741, Callee: 183}}},                // 3740 sqsSinkMode
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                              // 3741 sqsSinkMode
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3747, Callee: 161}}},                // 3742 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3744, Set: 242}}},                 // 3743 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3746, Callee: 161}}},                // 3744 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3743}}},                             // 3745 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3749}}},                             // 3746 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3745}, {Kind: Step, Target: 3748}}}, // 3747 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3752}}},                             // 3748 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3747}}},                             // 3749 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3751, Set: 230}}},                 // 3750 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3753, Set: 332}}},                 // 3751 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3750}, {Kind: Step, Target: 3753}}}, // 3752 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3756}}},                             // 3753 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3756, Set: 20}}},                  // 3754 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3742}, {Kind: Step, Target: 3754}}}, // 3755 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                              // 3756 sqsQueue
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3758, Set: 129}}},                 // 3757 sentrySink
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3759, Callee: 326}}},                // 3758 sentrySink
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3760, Set: 60}}},                  // 3759 sentrySink
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3761, Callee: 305}}},                // 3760 sentrySink
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                              // 3761 sentrySink
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3763, Set: 72}}},                  // 3762 syslogSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3764, Callee: 326}}},                // 3763 syslogSink
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3765, Set: 60}}},                  // 3764 syslogSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3766, Callee: 287}}},                // 3765 syslogSink
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                              // 3766 syslogSink
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3768, Set: 317}}},                 // 3767 noAckMode
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3769, Callee: 183}}},                // 3768 noAckMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                              // 3769 noAckMode
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3771, Set: 265}}},                 // 3770 ackMode
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3772, Callee: 185}}},                // 3771 ackMode
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3773, Callee: 184}}},                // 3772 ackMode
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3774, Callee: 183}}},                // 3773 ackMode
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                              // 3774 ackMode
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3778, Callee: 287}}},                // 3775 brokerMode
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3778, Callee: 288}}},                // 3776 brokerMode
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3775}, {Kind: Step, Target: 3776}}}, // 3777 brokerMode
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                              // 3778 brokerMode
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3780, Set: 316}}},                 // 3779 mqttSinkMode
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3783, Callee: 150}}},                // 3780 mqttSinkMode
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3784, Callee: 183}}},                // 3781 mqttSinkMode
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3784, Callee: 288}}},                // 3782 mqttSinkMode
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3781}, {Kind: Step, Target: 3782}}}, // 3783 mqttSinkMode
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                              // 3784 mqttSinkMode
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3789, Callee: 287}}},                // 3785 natsSinkMode
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3787, Set: 334}}},                 // 3786 natsSinkMode
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3789, Callee: 288}}},                // 3787 natsSinkMode
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3785}, {Kind: Step, Target: 3786}}}, // 3788 natsSinkMode
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                              // 3789 natsSinkMode
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3796, Callee: 293}}},                // 3790 rowSink
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3796, Callee: 294}}},                // 3791 rowSink
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3796, Callee: 295}}},                // 3792 rowSink
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3796, Callee: 296}}},                // 3793 rowSink
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3796, Callee: 297}}},                // 3794 rowSink
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3790}, {Kind: Step, Target: 3791}, {Kind: Step, Target: 3792}, {Kind: Step, Target: 3793}, {Kind: Step, Target: 3794}}}, // 3795 rowSink
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 3796 rowSink
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3798, Set: 140}}},                                                                         // 3797 clickhouseSink
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 326}}},                                                                        // 3798 clickhouseSink
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3800, Set: 335}}},                                                                         // 3799 clickhouseSink
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3801, Set: 28}}},                                                                          // 3800 clickhouseSink
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3802, Set: 336}}},                                                                         // 3801 clickhouseSink
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3803, Callee: 155}}},                                                                        // 3802 clickhouseSink
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3804, Callee: 299}}},                                                                        // 3803 clickhouseSink
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3805, Callee: 302}}},                                                                        // 3804 clickhouseSink
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 3805 clickhouseSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3807, Set: 141}}},                                                                         // 3806 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3808, Callee: 326}}},                                                                        // 3807 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3809, Set: 335}}},                                                                         // 3808 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3810, Set: 28}}},                                                                          // 3809 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3811, Set: 336}}},                                                                         // 3810 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3812, Callee: 155}}},                                                                        // 3811 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3819, Callee: 299}}},                                                                        // 3812 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3814, Set: 32}}},                                                                          // 3813 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3816, Set: 337}}},                                                                         // 3814 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3817, Callee: 301}}},                                                                        // 3815 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3815}, {Kind: Step, Target: 3817}}},                                                         // 3816 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3818}}},                                                                                     // 3817 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3820, Callee: 298}}},                                                                        // 3818 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3813}, {Kind: Step, Target: 3820}}},                                                         // 3819 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3821}}},                                                                                     // 3820 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3822, Callee: 302}}},                                                                        // 3821 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 3822 postgresSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3824, Set: 142}}},                                                                         // 3823 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3825, Callee: 326}}},                                                                        // 3824 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3826, Set: 335}}},                                                                         // 3825 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3827, Set: 28}}},                                                                          // 3826 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3828, Set: 336}}},                                                                         // 3827 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3829, Callee: 155}}},                                                                        // 3828 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3833, Callee: 299}}},                                                                        // 3829 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3831, Set: 32}}},                                                                          // 3830 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3832, Set: 337}}},                                                                         // 3831 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3834, Callee: 298}}},                                                                        // 3832 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3830}, {Kind: Step, Target: 3834}}},                                                         // 3833 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3835}}},                                                                                     // 3834 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3836, Callee: 302}}},                                                                        // 3835 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 3836 mysqlSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3838, Set: 143}}},                                                                         // 3837 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3839, Callee: 326}}},                                                                        // 3838 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3840, Set: 335}}},                                                                         // 3839 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3841, Set: 28}}},                                                                          // 3840 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3842, Set: 338}}},                                                                         // 3841 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3843, Callee: 155}}},                                                                        // 3842 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3849, Callee: 299}}},                                                                        // 3843 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3845, Set: 32}}},                                                                          // 3844 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3846, Set: 337}}},                                                                         // 3845 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3847, Callee: 301}}},                                                                        // 3846 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3848, Callee: 298}}},                                                                        // 3847 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 3850}}},                                                                                     // 3848 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 3844}, {Kind: Step, Target: 3850}}},                                                         // 3849 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 3851}}},                                                                                     // 3850 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3852, Callee: 302}}},                                                                        // 3851 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                                                      // 3852 mongodbSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3854, Set: 339}}},                                                                         // 3853 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3855, Set: 32}}},                                                                          // 3854 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3856, Set: 340}}},                                                                         // 3855 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 3857, Callee: 326}}},                                                                        // 3856 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3858, Set: 336}}},                                                                         // 3857 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 3859, Callee: 155}}},                                                                        // 3858 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 3860, Callee: 299}}},                                                                        // 3859 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3861, Set: 341}}},                                                                         // 3860 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3862, Set: 20}}},                                                                          // 3861 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3863, Set: 342}}},                                                                         // 3862 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 3864, Callee: 326}}},                                                                        // 3863 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 3865, Callee: 303}}},                                                                        // 3864 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                                                      // 3865 icebergSink
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 3867, Set: 343}}},                                                                         // 3866 conflictAction
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 3868, Set: 344}}},                                                                         // 3867 conflictAction
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 3868 conflictAction
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 3870, Set: 302}}},                                                                         // 3869 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 3871, Set: 244}}},                                                                         // 3870 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 3876, Callee: 300}}},                                                                        // 3871 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 3873, Set: 41}}},                                                                          // 3872 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 3875, Callee: 300}}},                                                                        // 3873 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3872}}},                                                                                     // 3874 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3878}}},                                                                                     // 3875 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3874}, {Kind: Step, Target: 3877}}},                                                         // 3876 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3880}}},                                                                                     // 3877 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3876}}},                                                                                     // 3878 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 3881, Set: 41}}},                                                                          // 3879 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3879}, {Kind: Step, Target: 3881}}},                                                         // 3880 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3882}}},                                                                                     // 3881 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 3883, Set: 245}}},                                                                         // 3882 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 3883 valuesMap
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3885, Set: 20}}},                                                                          // 3884 valueItem
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3886, Set: 182}}},                                                                         // 3885 valueItem
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 3887, Callee: 128}}},                                                                        // 3886 valueItem
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 3887 valueItem
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 3889, Set: 40}}},                                                                          // 3888 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 3894, Set: 20}}},                                                                          // 3889 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 3891, Set: 41}}},                                                                          // 3890 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 3893, Set: 20}}},                                                                          // 3891 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3890}}},                                                                                     // 3892 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3896}}},                                                                                     // 3893 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3892}, {Kind: Step, Target: 3895}}},                                                         // 3894 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3898}}},                                                                                     // 3895 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3894}}},                                                                                     // 3896 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 3899, Set: 41}}},                                                                          // 3897 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3897}, {Kind: Step, Target: 3899}}},                                                         // 3898 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3900}}},                                                                                     // 3899 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 3901, Set: 42}}},                                                                          // 3900 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                                                      // 3901 conflictTarget
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3903, Set: 6}}},                                                                           // 3902 maxBatch
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3904, Set: 77}}},                                                                          // 3903 maxBatch
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3905, Set: 158}}},                                                                         // 3904 maxBatch
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 3906, Callee: 149}}},                                                                        // 3905 maxBatch
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                                                      // 3906 maxBatch
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 3908, Set: 199}}},                                                                         // 3907 commitPolicy
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 3909, Set: 261}}},                                                                         // 3908 commitPolicy
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 3910, Callee: 151}}},                                                                        // 3909 commitPolicy
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 3911, Set: 77}}},                                                                          // 3910 commitPolicy
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 3912, Set: 247}}},                                                                         // 3911 commitPolicy
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 3913, Callee: 153}}},                                                                        // 3912 commitPolicy
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                                                      // 3913 commitPolicy
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 3915, Set: 98}}},                                                                          // 3914 httpSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 3916, Callee: 326}}},                                                                        // 3915 httpSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 3917, Set: 345}}},                                                                         // 3916 httpSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 3918, Callee: 128}}},                                                                        // 3917 httpSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 3919, Set: 97}}},                                                                          // 3918 httpSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 3920, Callee: 128}}},                                                                        // 3919 httpSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 3921, Set: 60}}},                                                                          // 3920 httpSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 3922, Callee: 305}}},                                                                        // 3921 httpSink
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                                                      // 3922 httpSink
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 3924, Set: 265}}},                                                                         // 3923 requestMode
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 3925, Callee: 183}}},                                                                        // 3924 requestMode
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                                                      // 3925 requestMode
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 3927, Set: 94}}},                                                                          // 3926 clientSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 3928, Set: 39}}},                                                                          // 3927 clientSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 3929, Callee: 320}}},                                                                        // 3928 clientSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 3930, Set: 60}}},                                                                          // 3929 clientSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 3931, Callee: 288}}},                                                                        // 3930 clientSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                                                      // 3931 clientSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 3933, Set: 158}}},                                                                         // 3932 clientBatch
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 3934, Set: 77}}},                                                                          // 3933 clientBatch
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 3935, Set: 282}}},                                                                         // 3934 clientBatch
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 3936, Callee: 149}}},                                                                        // 3935 clientBatch
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 3937, Set: 77}}},                                                                          // 3936 clientBatch
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 3938, Set: 247}}},                                                                         // 3937 clientBatch
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 3939, Callee: 153}}},                                                                        // 3938 clientBatch
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                                                      // 3939 clientBatch
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 3941, Set: 165}}},                                                                         // 3940 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 3942, Callee: 342}}},                                                                        // 3941 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 3947, Callee: 309}}},                                                                        // 3942 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 3944, Set: 41}}},                                                                          // 3943 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 3946, Callee: 309}}},                                                                        // 3944 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3943}}},                                                                                     // 3945 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3949}}},                                                                                     // 3946 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3945}, {Kind: Step, Target: 3948}}},                                                         // 3947 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3951}}},                                                                                     // 3948 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3947}}},                                                                                     // 3949 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 3952, Set: 346}}},                                                                         // 3950 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3950}, {Kind: Step, Target: 3952}}},                                                         // 3951 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                                                      // 3952 alterEmitter
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3982, Callee: 200}}},                                                                        // 3953 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3955, Set: 16}}},                                                                          // 3954 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3963, Set: 28}}},                                                                          // 3955 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3964, Callee: 273}}},                                                                        // 3956 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3958, Callee: 292}}},                                                                        // 3957 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3959, Set: 60}}},                                                                          // 3958 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3960, Callee: 305}}},                                                                        // 3959 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 3964}}},                                                                                     // 3960 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3964, Callee: 304}}},                                                                        // 3961 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3964, Callee: 306}}},                                                                        // 3962 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 3956}, {Kind: Step, Target: 3957}, {Kind: Step, Target: 3961}, {Kind: Step, Target: 3962}}}, // 3963 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 3982}}},                                                                                     // 3964 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3966, Set: 16}}},                                                                          // 3965 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3967, Set: 60}}},                                                                          // 3966 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3982, Callee: 310}}},                                                                        // 3967 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3969, Set: 16}}},                                                                          // 3968 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3970, Set: 94}}},                                                                          // 3969 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3982, Callee: 326}}},                                                                        // 3970 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3972, Set: 16}}},                                                                          // 3971 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3973, Set: 79}}},                                                                          // 3972 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3974, Set: 70}}},                                                                          // 3973 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3982, Callee: 324}}},                                                                        // 3974 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3976, Set: 52}}},                                                                          // 3975 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3982, Set: 79}}},                                                                          // 3976 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3978, Set: 16}}},                                                                          // 3977 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3982, Callee: 182}}},                                                                        // 3978 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3980, Set: 16}}},                                                                          // 3979 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3982, Callee: 303}}},                                                                        // 3980 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 3953}, {Kind: Step, Target: 3954}, {Kind: Step, Target: 3965}, {Kind: Step, Target: 3968}, {Kind: Step, Target: 3971}, {Kind: Step, Target: 3975}, {Kind: Step, Target: 3977}, {Kind: Step, Target: 3979}}}, // 3981 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},               // 3982 emitterOperation
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 3990, Callee: 289}}}, // 3983 anySinkMode
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 3990, Callee: 290}}}, // 3984 anySinkMode
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 3986, Set: 334}}},  // 3985 anySinkMode
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 3990, Callee: 288}}}, // 3986 anySinkMode
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 3990, Callee: 283}}}, // 3987 anySinkMode
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 3990, Callee: 305}}}, // 3988 anySinkMode
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 3983}, {Kind: Step, Target: 3984}, {Kind: Step, Target: 3985}, {Kind: Step, Target: 3987}, {Kind: Step, Target: 3988}}}, // 3989 anySinkMode
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},               // 3990 anySinkMode
	{Rule: 311, Edges: []Edge{{Kind: Refuse, Target: 3992, Set: 347}}},  // 3991 word
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},               // 3992 word
	{Rule: 312, Edges: []Edge{{Kind: Refuse, Target: 3994, Set: 347}}},  // 3993 name
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},               // 3994 name
	{Rule: 313, Edges: []Edge{{Kind: Refuse, Target: 3996, Set: 348}}},  // 3995 relayName
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},               // 3996 relayName
	{Rule: 314, Edges: []Edge{{Kind: Refuse, Target: 3998, Set: 349}}},  // 3997 ident
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},               // 3998 ident
	{Rule: 315, Edges: []Edge{{Kind: Refuse, Target: 4000, Set: 350}}},  // 3999 instantWord
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},               // 4000 instantWord
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4002, Callee: 312}}}, // 4001 freshName
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},               // 4002 freshName
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4004, Callee: 313}}}, // 4003 freshRelay
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},               // 4004 freshRelay
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4006, Callee: 312}}}, // 4005 freshField
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},               // 4006 freshField
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4008, Callee: 312}}}, // 4007 field
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},               // 4008 field
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4010, Callee: 312}}}, // 4009 schemaRef
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},               // 4010 schemaRef
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4012, Callee: 312}}}, // 4011 jsonWireSchemaRef
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},               // 4012 jsonWireSchemaRef
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4014, Callee: 312}}}, // 4013 cborWireSchemaRef
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},               // 4014 cborWireSchemaRef
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4016, Callee: 312}}}, // 4015 avroWireSchemaRef
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},               // 4016 avroWireSchemaRef
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4018, Callee: 312}}}, // 4017 codecRef
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},               // 4018 codecRef
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4020, Callee: 312}}}, // 4019 resourceRef
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},               // 4020 resourceRef
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4022, Callee: 312}}}, // 4021 clientRef
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},               // 4022 clientRef
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4024, Callee: 312}}}, // 4023 vhostRef
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},               // 4024 vhostRef
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4026, Callee: 312}}}, // 4025 endpointRef
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},               // 4026 endpointRef
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4028, Callee: 312}}}, // 4027 signalingRef
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},               // 4028 signalingRef
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4030, Callee: 312}}}, // 4029 branchRef
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},               // 4030 branchRef
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4032, Callee: 313}}}, // 4031 relayRef
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},               // 4032 relayRef
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4034, Callee: 312}}}, // 4033 ingestorRef
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},               // 4034 ingestorRef
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4036, Callee: 312}}}, // 4035 reingestorRef
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},               // 4036 reingestorRef
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4038, Callee: 312}}}, // 4037 junctionRef
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},               // 4038 junctionRef
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4040, Callee: 312}}}, // 4039 deduplicatorRef
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},               // 4040 deduplicatorRef
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4042, Callee: 312}}}, // 4041 reordererRef
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},               // 4042 reordererRef
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4044, Callee: 312}}}, // 4043 windowRef
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},               // 4044 windowRef
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4046, Callee: 312}}}, // 4045 correlatorRef
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},               // 4046 correlatorRef
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4048, Callee: 312}}}, // 4047 inferencerRef
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},               // 4048 inferencerRef
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4050, Callee: 312}}}, // 4049 wasmRef
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},               // 4050 wasmRef
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4052, Callee: 312}}}, // 4051 generatorRef
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},               // 4052 generatorRef
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4054, Callee: 312}}}, // 4053 emitterRef
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},               // 4054 emitterRef
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4056, Callee: 312}}}, // 4055 placementRef
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},               // 4056 placementRef
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4058, Callee: 312}}}, // 4057 hashMapRef
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},               // 4058 hashMapRef
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4060, Callee: 312}}}, // 4059 udfRef
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},               // 4060 udfRef
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4062, Callee: 312}}}, // 4061 nodeMember
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},               // 4062 nodeMember
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4064, Callee: 312}}}, // 4063 domainRef
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},               // 4064 domainRef
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4066, Callee: 312}}}, // 4065 userRef
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},               // 4066 userRef
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4068, Callee: 312}}}, // 4067 tokenRef
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},               // 4068 tokenRef
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 312}}}, // 4069 subscriptionRef
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},               // 4070 subscriptionRef
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4072, Callee: 159}}}, // 4071 nodeRef
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},               // 4072 nodeRef
	{Rule: 351}, // 4073 nodeRef
}
