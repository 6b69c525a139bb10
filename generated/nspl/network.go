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
	{{375, 375}},                         // 20
	{{249, 249}},                         // 21
	{{199, 199}},                         // 22
	{{374, 374}},                         // 23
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
	{{383, 383}},                         // 40
	{{385, 385}},                         // 41
	{{384, 384}},                         // 42
	{{172, 172}},                         // 43
	{{223, 223}},                         // 44
	{{9, 9}},                             // 45
	{{394, 394}},                         // 46
	{{393, 393}},                         // 47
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
	{{216, 216}},                       // 151
	{{8, 8}},                           // 152
	{{212, 212}},                       // 153
	{{278, 278}},                       // 154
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
	{{391, 391}},                       // 182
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
	{{162, 162}, {390, 390}},           // 213
	{{398, 400}},                       // 214
	{{390, 390}, {397, 397}},           // 215
	{{391, 396}},                       // 216
	{{7, 7}},                           // 217
	{{173, 173}},                       // 218
	{{85, 85}, {166, 166}, {257, 257}, {374, 375}}, // 219
	{{387, 387}}, // 220
	{{398, 398}}, // 221
	{{381, 381}}, // 222
	{{382, 382}}, // 223
	{{111, 111}}, // 224
	{{355, 355}}, // 225
	{{356, 356}}, // 226
	{{357, 357}}, // 227
	{{353, 353}}, // 228
	{{354, 354}}, // 229
	{{389, 389}}, // 230
	{{361, 361}}, // 231
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {358, 360}}, // 232
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {362, 372}},   // 233
	{{162, 162}},                         // 234
	{{81, 81}},                           // 235
	{{207, 207}},                         // 236
	{{12, 12}, {59, 59}},                 // 237
	{{153, 153}, {373, 373}},             // 238
	{{373, 373}},                         // 239
	{{85, 85}, {257, 257}, {374, 375}},   // 240
	{{136, 136}},                         // 241
	{{390, 390}},                         // 242
	{{41, 41}},                           // 243
	{{379, 379}},                         // 244
	{{380, 380}},                         // 245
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
	{{82, 82}},                           // 295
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
	{{374, 375}, {379, 401}},             // 347
	{{21, 21}, {151, 151}, {374, 375}, {379, 401}}, // 348
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {353, 357}, {374, 375}, {379, 401}}, // 349
	{{164, 164}, {374, 375}, {379, 401}}, // 350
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
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1642}}},            // 186 createUdf
	{Rule: 93, Stop: true},                                           // 187 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1668}}},            // 188 udfArgument
	{Rule: 94, Stop: true},                                           // 189 udfArgument
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1673}}},            // 190 createSubscription
	{Rule: 95, Stop: true},                                           // 191 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1686}}},            // 192 sampleRate
	{Rule: 96, Stop: true},                                           // 193 sampleRate
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1691}}},            // 194 deleteSubscription
	{Rule: 97, Stop: true},                                           // 195 deleteSubscription
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1695}}},            // 196 dropStatement
	{Rule: 98, Stop: true},                                           // 197 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1845}}},            // 198 droppedModel
	{Rule: 99, Stop: true},                                           // 199 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1847}}},           // 200 showStatement
	{Rule: 100, Stop: true},                                          // 201 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1867}}},           // 202 showCreateDomain
	{Rule: 101, Stop: true},                                          // 203 showCreateDomain
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1935}}},           // 204 modelRef
	{Rule: 102, Stop: true},                                          // 205 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1937}}},           // 206 describeStatement
	{Rule: 103, Stop: true},                                          // 207 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1997}}},           // 208 describedModel
	{Rule: 104, Stop: true},                                          // 209 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1999}}},           // 210 branchBindings
	{Rule: 105, Stop: true},                                          // 211 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2013}}},           // 212 branchBinding
	{Rule: 106, Stop: true},                                          // 213 branchBinding
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2017}}},           // 214 describeTransaction
	{Rule: 107, Stop: true},                                          // 215 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2028}}},           // 216 formatSelector
	{Rule: 108, Stop: true},                                          // 217 formatSelector
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2031}}},           // 218 cordonNode
	{Rule: 109, Stop: true},                                          // 219 cordonNode
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2035}}},           // 220 uncordonNode
	{Rule: 110, Stop: true},                                          // 221 uncordonNode
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2039}}},           // 222 drainNode
	{Rule: 111, Stop: true},                                          // 223 drainNode
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2043}}},           // 224 dropNode
	{Rule: 112, Stop: true},                                          // 225 dropNode
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2049}}},           // 226 rebalance
	{Rule: 113, Stop: true},                                          // 227 rebalance
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2054}}},           // 228 relocate
	{Rule: 114, Stop: true},                                          // 229 relocate
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2063}}},           // 230 relocation
	{Rule: 115, Stop: true},                                          // 231 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2081}}},           // 232 members
	{Rule: 116, Stop: true},                                          // 233 members
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2089}}},           // 234 preferences
	{Rule: 117, Stop: true},                                          // 235 preferences
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2121}}},           // 236 member
	{Rule: 118, Stop: true},                                          // 237 member
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2123}}},           // 238 useDomain
	{Rule: 119, Stop: true},                                          // 239 useDomain
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2126}}},           // 240 listDomains
	{Rule: 120, Stop: true},                                          // 241 listDomains
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2129}}},           // 242 begin
	{Rule: 121, Stop: true},                                          // 243 begin
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2131}}},           // 244 commit
	{Rule: 122, Stop: true},                                          // 245 commit
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2133}}},           // 246 revert
	{Rule: 123, Stop: true},                                          // 247 revert
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2135}}},           // 248 attachTransaction
	{Rule: 124, Stop: true},                                          // 249 attachTransaction
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2139}}},           // 250 backup
	{Rule: 125, Stop: true},                                          // 251 backup
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2189}}},           // 252 restore
	{Rule: 126, Stop: true},                                          // 253 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2193}}},           // 254 restoreOptions
	{Rule: 127, Stop: true},                                          // 255 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2206}}},           // 256 expr
	{Rule: 128, Stop: true},                                          // 257 expr
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2242}}},           // 258 primary
	{Rule: 129, Stop: true},                                          // 259 primary
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2244}}},           // 260 literal
	{Rule: 130, Stop: true},                                          // 261 literal
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2246}}},           // 262 udfCall
	{Rule: 131, Stop: true},                                          // 263 udfCall
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2253}}},           // 264 call
	{Rule: 132, Stop: true},                                          // 265 call
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2261}}},           // 266 functionName
	{Rule: 133, Stop: true},                                          // 267 functionName
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2274}}},           // 268 arguments
	{Rule: 134, Stop: true},                                          // 269 arguments
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2276}}},           // 270 array
	{Rule: 135, Stop: true},                                          // 271 array
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2290}}},           // 272 ifExpr
	{Rule: 136, Stop: true},                                          // 273 ifExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2298}}},           // 274 caseExpr
	{Rule: 137, Stop: true},                                          // 275 caseExpr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2313}}},           // 276 caseOperand
	{Rule: 138, Stop: true},                                          // 277 caseOperand
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2315}}},           // 278 whenArm
	{Rule: 139, Stop: true},                                          // 279 whenArm
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2326}}},           // 280 fieldRef
	{Rule: 140, Stop: true},                                          // 281 fieldRef
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2328}}},           // 282 stateRef
	{Rule: 141, Stop: true},                                          // 283 stateRef
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2334}}},           // 284 fieldName
	{Rule: 142, Stop: true},                                          // 285 fieldName
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2336}}},           // 286 scope
	{Rule: 143, Stop: true},                                          // 287 scope
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2338}}},           // 288 castType
	{Rule: 144, Stop: true},                                          // 289 castType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2340}}},           // 290 ifNotExists
	{Rule: 145, Stop: true},                                          // 291 ifNotExists
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2344}}},           // 292 ifExists
	{Rule: 146, Stop: true},                                          // 293 ifExists
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2347}}},           // 294 orReplace
	{Rule: 147, Stop: true},                                          // 295 orReplace
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2350}}},           // 296 attachment
	{Rule: 148, Stop: true},                                          // 297 attachment
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2352}}},           // 298 count
	{Rule: 149, Stop: true},                                          // 299 count
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2354}}},           // 300 unsigned
	{Rule: 150, Stop: true},                                          // 301 unsigned
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2356}}},           // 302 duration
	{Rule: 151, Stop: true},                                          // 303 duration
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2359}}},           // 304 durationUnit
	{Rule: 152, Stop: true},                                          // 305 durationUnit
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2361}}},           // 306 byteSize
	{Rule: 153, Stop: true},                                          // 307 byteSize
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2364}}},           // 308 byteUnit
	{Rule: 154, Stop: true},                                          // 309 byteUnit
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2368}}},           // 310 externalName
	{Rule: 155, Stop: true},                                          // 311 externalName
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2370}}},           // 312 literalValue
	{Rule: 156, Stop: true},                                          // 313 literalValue
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2372}}},           // 314 resourceBinding
	{Rule: 157, Stop: true},                                          // 315 resourceBinding
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2377}}},           // 316 versionSelector
	{Rule: 158, Stop: true},                                          // 317 versionSelector
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2391}}},           // 318 hostName
	{Rule: 159, Stop: true},                                          // 319 hostName
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2393}}},           // 320 hostLabel
	{Rule: 160, Stop: true},                                          // 321 hostLabel
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2410}}},           // 322 hostAtom
	{Rule: 161, Stop: true},                                          // 323 hostAtom
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2412}}},           // 324 configBlock
	{Rule: 162, Stop: true},                                          // 325 configBlock
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2429}}},           // 326 configEntry
	{Rule: 163, Stop: true},                                          // 327 configEntry
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2436}}},           // 328 configValue
	{Rule: 164, Stop: true},                                          // 329 configValue
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2438}}},           // 330 inputs
	{Rule: 165, Stop: true},                                          // 331 inputs
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2449}}},           // 332 input
	{Rule: 166, Stop: true},                                          // 333 input
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2453}}},           // 334 collect
	{Rule: 167, Stop: true},                                          // 335 collect
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2462}}},           // 336 filter
	{Rule: 168, Stop: true},                                          // 337 filter
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2465}}},           // 338 whereClause
	{Rule: 169, Stop: true},                                          // 339 whereClause
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2472}}},           // 340 branching
	{Rule: 170, Stop: true},                                          // 341 branching
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2474}}},           // 342 stateDependency
	{Rule: 171, Stop: true},                                          // 343 stateDependency
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2497}}},           // 344 statePolicy
	{Rule: 172, Stop: true},                                          // 345 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2501}}},           // 346 defaultSet
	{Rule: 173, Stop: true},                                          // 347 defaultSet
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2507}}},           // 348 construction
	{Rule: 174, Stop: true},                                          // 349 construction
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2518}}},           // 350 inherit
	{Rule: 175, Stop: true},                                          // 351 inherit
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2541}}},           // 352 inheritItem
	{Rule: 176, Stop: true},                                          // 353 inheritItem
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2546}}},           // 354 setClause
	{Rule: 177, Stop: true},                                          // 355 setClause
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2555}}},           // 356 assignment
	{Rule: 178, Stop: true},                                          // 357 assignment
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2563}}},           // 358 setTarget
	{Rule: 179, Stop: true},                                          // 359 setTarget
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2565}}},           // 360 invokeClause
	{Rule: 180, Stop: true},                                          // 361 invokeClause
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2574}}},           // 362 invocation
	{Rule: 181, Stop: true},                                          // 363 invocation
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2579}}},           // 364 flush
	{Rule: 182, Stop: true},                                          // 365 flush
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2590}}},           // 366 retry
	{Rule: 183, Stop: true},                                          // 367 retry
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2597}}},           // 368 ackTimeout
	{Rule: 184, Stop: true},                                          // 369 ackTimeout
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2605}}},           // 370 ackWindow
	{Rule: 185, Stop: true},                                          // 371 ackWindow
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2607}}},           // 372 messageError
	{Rule: 186, Stop: true},                                          // 373 messageError
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2626}}},           // 374 errorSet
	{Rule: 187, Stop: true},                                          // 375 errorSet
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2630}}},           // 376 generalError
	{Rule: 188, Stop: true},                                          // 377 generalError
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2635}}},           // 378 route
	{Rule: 189, Stop: true},                                          // 379 route
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2641}}},           // 380 entryRoute
	{Rule: 190, Stop: true},                                          // 381 entryRoute
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2663}}},           // 382 entryBranch
	{Rule: 191, Stop: true},                                          // 383 entryBranch
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2669}}},           // 384 branchSet
	{Rule: 192, Stop: true},                                          // 385 branchSet
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2674}}},           // 386 setRoute
	{Rule: 193, Stop: true},                                          // 387 setRoute
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2683}}},           // 388 windowRoute
	{Rule: 194, Stop: true},                                          // 389 windowRoute
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2691}}},           // 390 wasmRoute
	{Rule: 195, Stop: true},                                          // 391 wasmRoute
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2701}}},           // 392 createReingestor
	{Rule: 196, Stop: true},                                          // 393 createReingestor
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2719}}},           // 394 alterReingestor
	{Rule: 197, Stop: true},                                          // 395 alterReingestor
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2733}}},           // 396 reingestorOperation
	{Rule: 198, Stop: true},                                          // 397 reingestorOperation
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2763}}},           // 398 nodeOperation
	{Rule: 199, Stop: true},                                          // 399 nodeOperation
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2789}}},           // 400 inputOperation
	{Rule: 200, Stop: true},                                          // 401 inputOperation
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2791}}},           // 402 createJunction
	{Rule: 201, Stop: true},                                          // 403 createJunction
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2813}}},           // 404 unnest
	{Rule: 202, Stop: true},                                          // 405 unnest
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2822}}},           // 406 unnestedList
	{Rule: 203, Stop: true},                                          // 407 unnestedList
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2827}}},           // 408 createDeduplicator
	{Rule: 204, Stop: true},                                          // 409 createDeduplicator
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2848}}},           // 410 deduplicateOn
	{Rule: 205, Stop: true},                                          // 411 deduplicateOn
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2858}}},           // 412 maxTime
	{Rule: 206, Stop: true},                                          // 413 maxTime
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2862}}},           // 414 createReorderer
	{Rule: 207, Stop: true},                                          // 415 createReorderer
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2883}}},           // 416 orderBy
	{Rule: 208, Stop: true},                                          // 417 orderBy
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2898}}},           // 418 processorOperation
	{Rule: 209, Stop: true},                                          // 419 processorOperation
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2900}}},           // 420 alterJunction
	{Rule: 210, Stop: true},                                          // 421 alterJunction
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2910}}},           // 422 alterDeduplicator
	{Rule: 211, Stop: true},                                          // 423 alterDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 2925}}},           // 424 deduplicatorOperation
	{Rule: 212, Stop: true},                                          // 425 deduplicatorOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2927}}},           // 426 alterReorderer
	{Rule: 213, Stop: true},                                          // 427 alterReorderer
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2942}}},           // 428 reordererOperation
	{Rule: 214, Stop: true},                                          // 429 reordererOperation
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2944}}},           // 430 createWindow
	{Rule: 215, Stop: true},                                          // 431 createWindow
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2965}}},           // 432 windowExtent
	{Rule: 216, Stop: true},                                          // 433 windowExtent
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 2972}}},           // 434 windowAlignment
	{Rule: 217, Stop: true},                                          // 435 windowAlignment
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2979}}},           // 436 windowOffset
	{Rule: 218, Stop: true},                                          // 437 windowOffset
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 2982}}},           // 438 windowLateness
	{Rule: 219, Stop: true},                                          // 439 windowLateness
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2993}}},           // 440 windowBounds
	{Rule: 220, Stop: true},                                          // 441 windowBounds
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2995}}},           // 442 messageBound
	{Rule: 221, Stop: true},                                          // 443 messageBound
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2998}}},           // 444 durationBound
	{Rule: 222, Stop: true},                                          // 445 durationBound
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3001}}},           // 446 createCorrelator
	{Rule: 223, Stop: true},                                          // 447 createCorrelator
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3036}}},           // 448 timeoutAction
	{Rule: 224, Stop: true},                                          // 449 timeoutAction
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3038}}},           // 450 createInferencer
	{Rule: 225, Stop: true},                                          // 451 createInferencer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3090}}},           // 452 tensorInput
	{Rule: 226, Stop: true},                                          // 453 tensorInput
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3094}}},           // 454 tensorDeclaration
	{Rule: 227, Stop: true},                                          // 455 tensorDeclaration
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3116}}},           // 456 tensorDimension
	{Rule: 228, Stop: true},                                          // 457 tensorDimension
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3118}}},           // 458 createWasm
	{Rule: 229, Stop: true},                                          // 459 createWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3159}}},           // 460 resetWasm
	{Rule: 230, Stop: true},                                          // 461 resetWasm
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3188}}},           // 462 branchValue
	{Rule: 231, Stop: true},                                          // 463 branchValue
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3195}}},           // 464 signedLiteral
	{Rule: 232, Stop: true},                                          // 465 signedLiteral
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3197}}},           // 466 number
	{Rule: 233, Stop: true},                                          // 467 number
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3199}}},           // 468 createGenerator
	{Rule: 234, Stop: true},                                          // 469 createGenerator
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3213}}},           // 470 alterGenerator
	{Rule: 235, Stop: true},                                          // 471 alterGenerator
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3239}}},           // 472 generatorOperation
	{Rule: 236, Stop: true},                                          // 473 generatorOperation
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3242}}},           // 474 createIngestor
	{Rule: 237, Stop: true},                                          // 475 createIngestor
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3261}}},           // 476 ingestError
	{Rule: 238, Stop: true},                                          // 477 ingestError
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3269}}},           // 478 generalRoute
	{Rule: 239, Stop: true},                                          // 479 generalRoute
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3295}}},           // 480 ingestOrigin
	{Rule: 240, Stop: true},                                          // 481 ingestOrigin
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3297}}},           // 482 timestamp
	{Rule: 241, Stop: true},                                          // 483 timestamp
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3316}}},           // 484 ingestSource
	{Rule: 242, Stop: true},                                          // 485 ingestSource
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3318}}},           // 486 kafkaSource
	{Rule: 243, Stop: true},                                          // 487 kafkaSource
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3334}}},           // 488 tombstoneRule
	{Rule: 244, Stop: true},                                          // 489 tombstoneRule
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3342}}},           // 490 kafkaOffset
	{Rule: 245, Stop: true},                                          // 491 kafkaOffset
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3344}}},           // 492 natsSource
	{Rule: 246, Stop: true},                                          // 493 natsSource
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3355}}},           // 494 endpointSource
	{Rule: 247, Stop: true},                                          // 495 endpointSource
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3367}}},           // 496 httpSource
	{Rule: 248, Stop: true},                                          // 497 httpSource
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3372}}},           // 498 prometheusSource
	{Rule: 249, Stop: true},                                          // 499 prometheusSource
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3379}}},           // 500 pulsarSource
	{Rule: 250, Stop: true},                                          // 501 pulsarSource
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3391}}},           // 502 rabbitmqSource
	{Rule: 251, Stop: true},                                          // 503 rabbitmqSource
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3401}}},           // 504 sqsSource
	{Rule: 252, Stop: true},                                          // 505 sqsSource
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3411}}},           // 506 redisSource
	{Rule: 253, Stop: true},                                          // 507 redisSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3419}}},           // 508 mqttSource
	{Rule: 254, Stop: true},                                          // 509 mqttSource
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3437}}},           // 510 zeromqSource
	{Rule: 255, Stop: true},                                          // 511 zeromqSource
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3442}}},           // 512 websocketsSource
	{Rule: 256, Stop: true},                                          // 513 websocketsSource
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3447}}},           // 514 syslogSource
	{Rule: 257, Stop: true},                                          // 515 syslogSource
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3452}}},           // 516 clientSource
	{Rule: 258, Stop: true},                                          // 517 clientSource
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3461}}},           // 518 instances
	{Rule: 259, Stop: true},                                          // 519 instances
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3467}}},           // 520 logMode
	{Rule: 260, Stop: true},                                          // 521 logMode
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3471}}},           // 522 mqttMode
	{Rule: 261, Stop: true},                                          // 523 mqttMode
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3473}}},           // 524 ackParallel
	{Rule: 262, Stop: true},                                          // 525 ackParallel
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3483}}},           // 526 ackSequential
	{Rule: 263, Stop: true},                                          // 527 ackSequential
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3488}}},           // 528 noAckParallel
	{Rule: 264, Stop: true},                                          // 529 noAckParallel
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3491}}},           // 530 noAckSequential
	{Rule: 265, Stop: true},                                          // 531 noAckSequential
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3494}}},           // 532 quiesce
	{Rule: 266, Stop: true},                                          // 533 quiesce
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3514}}},           // 534 quiesceMode
	{Rule: 267, Stop: true},                                          // 535 quiesceMode
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3535}}},           // 536 ingestorEntity
	{Rule: 268, Stop: true},                                          // 537 ingestorEntity
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3538}}},           // 538 alterIngestor
	{Rule: 269, Stop: true},                                          // 539 alterIngestor
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3588}}},           // 540 ingestorOperation
	{Rule: 270, Stop: true},                                          // 541 ingestorOperation
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3590}}},           // 542 createEmitter
	{Rule: 271, Stop: true},                                          // 543 createEmitter
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3634}}},           // 544 emitTarget
	{Rule: 272, Stop: true},                                          // 545 emitTarget
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3646}}},           // 546 codecSink
	{Rule: 273, Stop: true},                                          // 547 codecSink
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3648}}},           // 548 kafkaSink
	{Rule: 274, Stop: true},                                          // 549 kafkaSink
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3655}}},           // 550 natsSink
	{Rule: 275, Stop: true},                                          // 551 natsSink
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3662}}},           // 552 pulsarSink
	{Rule: 276, Stop: true},                                          // 553 pulsarSink
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3669}}},           // 554 rabbitmqSink
	{Rule: 277, Stop: true},                                          // 555 rabbitmqSink
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3676}}},           // 556 redisSink
	{Rule: 278, Stop: true},                                          // 557 redisSink
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3684}}},           // 558 mqttSink
	{Rule: 279, Stop: true},                                          // 559 mqttSink
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3691}}},           // 560 zeromqSink
	{Rule: 280, Stop: true},                                          // 561 zeromqSink
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3696}}},           // 562 sqsSink
	{Rule: 281, Stop: true},                                          // 563 sqsSink
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3706}}},           // 564 fifoGroup
	{Rule: 282, Stop: true},                                          // 565 fifoGroup
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3713}}},           // 566 sqsSinkMode
	{Rule: 283, Stop: true},                                          // 567 sqsSinkMode
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3729}}},           // 568 sqsQueue
	{Rule: 284, Stop: true},                                          // 569 sqsQueue
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3731}}},           // 570 sentrySink
	{Rule: 285, Stop: true},                                          // 571 sentrySink
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3736}}},           // 572 syslogSink
	{Rule: 286, Stop: true},                                          // 573 syslogSink
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3741}}},           // 574 noAckMode
	{Rule: 287, Stop: true},                                          // 575 noAckMode
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3744}}},           // 576 ackMode
	{Rule: 288, Stop: true},                                          // 577 ackMode
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3751}}},           // 578 brokerMode
	{Rule: 289, Stop: true},                                          // 579 brokerMode
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3753}}},           // 580 mqttSinkMode
	{Rule: 290, Stop: true},                                          // 581 mqttSinkMode
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3762}}},           // 582 natsSinkMode
	{Rule: 291, Stop: true},                                          // 583 natsSinkMode
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3769}}},           // 584 rowSink
	{Rule: 292, Stop: true},                                          // 585 rowSink
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3771}}},           // 586 clickhouseSink
	{Rule: 293, Stop: true},                                          // 587 clickhouseSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3780}}},           // 588 postgresSink
	{Rule: 294, Stop: true},                                          // 589 postgresSink
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3797}}},           // 590 mysqlSink
	{Rule: 295, Stop: true},                                          // 591 mysqlSink
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 3811}}},           // 592 mongodbSink
	{Rule: 296, Stop: true},                                          // 593 mongodbSink
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 3827}}},           // 594 icebergSink
	{Rule: 297, Stop: true},                                          // 595 icebergSink
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 3840}}},           // 596 conflictAction
	{Rule: 298, Stop: true},                                          // 597 conflictAction
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3843}}},           // 598 valuesMap
	{Rule: 299, Stop: true},                                          // 599 valuesMap
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 3858}}},           // 600 valueItem
	{Rule: 300, Stop: true},                                          // 601 valueItem
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3862}}},           // 602 conflictTarget
	{Rule: 301, Stop: true},                                          // 603 conflictTarget
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 3876}}},           // 604 maxBatch
	{Rule: 302, Stop: true},                                          // 605 maxBatch
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 3881}}},           // 606 commitPolicy
	{Rule: 303, Stop: true},                                          // 607 commitPolicy
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 3888}}},           // 608 httpSink
	{Rule: 304, Stop: true},                                          // 609 httpSink
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 3897}}},           // 610 requestMode
	{Rule: 305, Stop: true},                                          // 611 requestMode
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 3900}}},           // 612 clientSink
	{Rule: 306, Stop: true},                                          // 613 clientSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 3906}}},           // 614 clientBatch
	{Rule: 307, Stop: true},                                          // 615 clientBatch
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3914}}},           // 616 alterEmitter
	{Rule: 308, Stop: true},                                          // 617 alterEmitter
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 3955}}},           // 618 emitterOperation
	{Rule: 309, Stop: true},                                          // 619 emitterOperation
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 3963}}},           // 620 anySinkMode
	{Rule: 310, Stop: true},                                          // 621 anySinkMode
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 3965}}},           // 622 word
	{Rule: 311, Stop: true},                                          // 623 word
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 3967}}},           // 624 name
	{Rule: 312, Stop: true},                                          // 625 name
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 3969}}},           // 626 relayName
	{Rule: 313, Stop: true},                                          // 627 relayName
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 3971}}},           // 628 ident
	{Rule: 314, Stop: true},                                          // 629 ident
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 3973}}},           // 630 instantWord
	{Rule: 315, Stop: true},                                          // 631 instantWord
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 3975}}},           // 632 freshName
	{Rule: 316, Stop: true},                                          // 633 freshName
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 3977}}},           // 634 freshRelay
	{Rule: 317, Stop: true},                                          // 635 freshRelay
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 3979}}},           // 636 freshField
	{Rule: 318, Stop: true},                                          // 637 freshField
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 3981}}},           // 638 field
	{Rule: 319, Stop: true},                                          // 639 field
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 3983}}},           // 640 schemaRef
	{Rule: 320, Stop: true},                                          // 641 schemaRef
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 3985}}},           // 642 jsonWireSchemaRef
	{Rule: 321, Stop: true},                                          // 643 jsonWireSchemaRef
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 3987}}},           // 644 cborWireSchemaRef
	{Rule: 322, Stop: true},                                          // 645 cborWireSchemaRef
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 3989}}},           // 646 avroWireSchemaRef
	{Rule: 323, Stop: true},                                          // 647 avroWireSchemaRef
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 3991}}},           // 648 codecRef
	{Rule: 324, Stop: true},                                          // 649 codecRef
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 3993}}},           // 650 resourceRef
	{Rule: 325, Stop: true},                                          // 651 resourceRef
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 3995}}},           // 652 clientRef
	{Rule: 326, Stop: true},                                          // 653 clientRef
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 3997}}},           // 654 vhostRef
	{Rule: 327, Stop: true},                                          // 655 vhostRef
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 3999}}},           // 656 endpointRef
	{Rule: 328, Stop: true},                                          // 657 endpointRef
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4001}}},           // 658 signalingRef
	{Rule: 329, Stop: true},                                          // 659 signalingRef
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4003}}},           // 660 branchRef
	{Rule: 330, Stop: true},                                          // 661 branchRef
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4005}}},           // 662 relayRef
	{Rule: 331, Stop: true},                                          // 663 relayRef
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4007}}},           // 664 ingestorRef
	{Rule: 332, Stop: true},                                          // 665 ingestorRef
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4009}}},           // 666 reingestorRef
	{Rule: 333, Stop: true},                                          // 667 reingestorRef
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4011}}},           // 668 junctionRef
	{Rule: 334, Stop: true},                                          // 669 junctionRef
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4013}}},           // 670 deduplicatorRef
	{Rule: 335, Stop: true},                                          // 671 deduplicatorRef
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4015}}},           // 672 reordererRef
	{Rule: 336, Stop: true},                                          // 673 reordererRef
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4017}}},           // 674 windowRef
	{Rule: 337, Stop: true},                                          // 675 windowRef
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4019}}},           // 676 correlatorRef
	{Rule: 338, Stop: true},                                          // 677 correlatorRef
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4021}}},           // 678 inferencerRef
	{Rule: 339, Stop: true},                                          // 679 inferencerRef
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4023}}},           // 680 wasmRef
	{Rule: 340, Stop: true},                                          // 681 wasmRef
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4025}}},           // 682 generatorRef
	{Rule: 341, Stop: true},                                          // 683 generatorRef
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4027}}},           // 684 emitterRef
	{Rule: 342, Stop: true},                                          // 685 emitterRef
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4029}}},           // 686 placementRef
	{Rule: 343, Stop: true},                                          // 687 placementRef
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4031}}},           // 688 hashMapRef
	{Rule: 344, Stop: true},                                          // 689 hashMapRef
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4033}}},           // 690 udfRef
	{Rule: 345, Stop: true},                                          // 691 udfRef
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4035}}},           // 692 nodeMember
	{Rule: 346, Stop: true},                                          // 693 nodeMember
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4037}}},           // 694 domainRef
	{Rule: 347, Stop: true},                                          // 695 domainRef
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4039}}},           // 696 userRef
	{Rule: 348, Stop: true},                                          // 697 userRef
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4041}}},           // 698 tokenRef
	{Rule: 349, Stop: true},                                          // 699 tokenRef
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4043}}},           // 700 subscriptionRef
	{Rule: 350, Stop: true},                                          // 701 subscriptionRef
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4045}}},           // 702 nodeRef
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
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1645, Set: 6}}},                   // 1644 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1646, Set: 151}}},                 // 1645 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1647, Set: 152}}},                 // 1646 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1648, Set: 40}}},                  // 1647 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1653, Callee: 94}}},                 // 1648 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1650, Set: 41}}},                  // 1649 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1652, Callee: 94}}},                 // 1650 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1649}}},                             // 1651 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1655}}},                             // 1652 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1651}, {Kind: Step, Target: 1654}}}, // 1653 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1656}}},                             // 1654 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1653}}},                             // 1655 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1657, Set: 42}}},                  // 1656 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 153}}},                 // 1657 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1660, Callee: 31}}},                 // 1658 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1661, Set: 43}}},                  // 1659 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1659}, {Kind: Step, Target: 1661}}}, // 1660 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1663}}},                             // 1661 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1664, Set: 154}}},                 // 1662 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1662}, {Kind: Step, Target: 1664}}}, // 1663 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1665}}},                             // 1664 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1666, Set: 155}}},                 // 1665 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1667, Set: 20}}},                  // 1666 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1667 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1669, Callee: 316}}},                // 1668 udfArgument
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1671, Callee: 31}}},                 // 1669 udfArgument
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 43}}},                  // 1670 udfArgument
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1670}, {Kind: Step, Target: 1672}}}, // 1671 udfArgument
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1672 udfArgument
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 156}}},                 // 1673 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1675, Callee: 316}}},                // 1674 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1676, Set: 28}}},                  // 1675 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1678, Callee: 331}}},                // 1676 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1679, Set: 157}}},                 // 1677 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1677}, {Kind: Step, Target: 1679}}}, // 1678 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1681}}},                             // 1679 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1682, Callee: 96}}},                 // 1680 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1680}, {Kind: Step, Target: 1682}}}, // 1681 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1684}}},                             // 1682 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1685, Callee: 169}}},                // 1683 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1683}, {Kind: Step, Target: 1685}}}, // 1684 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1685 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1687, Set: 158}}},                 // 1686 sampleRate
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 159}}},                 // 1687 sampleRate
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1689, Set: 22}}},                  // 1688 sampleRate
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1690, Set: 23}}},                  // 1689 sampleRate
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                              // 1690 sampleRate
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1692, Set: 160}}},                 // 1691 deleteSubscription
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1693, Set: 156}}},                 // 1692 deleteSubscription
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1694, Callee: 350}}},                // 1693 deleteSubscription
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                              // 1694 deleteSubscription
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1697, Set: 52}}},                  // 1695 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1698, Callee: 146}}},                // 1696 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1696}, {Kind: Step, Target: 1698}}}, // 1697 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1705}}},                             // 1698 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1706, Callee: 112}}},                // 1699 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1706, Callee: 99}}},                 // 1700 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1706, Callee: 20}}},                 // 1701 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1706, Callee: 26}}},                 // 1702 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1706, Callee: 19}}},                 // 1703 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1706, Callee: 61}}},                 // 1704 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1699}, {Kind: Step, Target: 1700}, {Kind: Step, Target: 1701}, {Kind: Step, Target: 1702}, {Kind: Step, Target: 1703}, {Kind: Step, Target: 1704}}}, // 1705 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                              // 1706 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1709, Set: 39}}},                  // 1707 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1710, Callee: 146}}},                // 1708 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1708}, {Kind: Step, Target: 1710}}}, // 1709 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1711}}},                             // 1710 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 320}}},                // 1711 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1713, Set: 57}}},                  // 1712 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1714, Set: 65}}},                  // 1713 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1716, Set: 39}}},                  // 1714 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1717, Callee: 146}}},                // 1715 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1715}, {Kind: Step, Target: 1717}}}, // 1716 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1718}}},                             // 1717 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 321}}},                // 1718 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1720, Set: 57}}},                  // 1719 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1721, Set: 66}}},                  // 1720 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 39}}},                  // 1721 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1724, Callee: 146}}},                // 1722 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1722}, {Kind: Step, Target: 1724}}}, // 1723 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1725}}},                             // 1724 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 322}}},                // 1725 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1727, Set: 57}}},                  // 1726 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 59}}},                  // 1727 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1730, Set: 39}}},                  // 1728 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1731, Callee: 146}}},                // 1729 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1729}, {Kind: Step, Target: 1731}}}, // 1730 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1732}}},                             // 1731 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 323}}},                // 1732 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1735, Set: 67}}},                  // 1733 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1736, Callee: 146}}},                // 1734 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1734}, {Kind: Step, Target: 1736}}}, // 1735 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1737}}},                             // 1736 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 324}}},                // 1737 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1740, Set: 94}}},                  // 1738 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1741, Callee: 146}}},                // 1739 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1739}, {Kind: Step, Target: 1741}}}, // 1740 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1742}}},                             // 1741 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 326}}},                // 1742 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1745, Set: 86}}},                  // 1743 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 146}}},                // 1744 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1744}, {Kind: Step, Target: 1746}}}, // 1745 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1747}}},                             // 1746 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 327}}},                // 1747 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1750, Set: 96}}},                  // 1748 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1751, Callee: 146}}},                // 1749 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1749}, {Kind: Step, Target: 1751}}}, // 1750 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1752}}},                             // 1751 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 328}}},                // 1752 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1755, Set: 114}}},                 // 1753 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1756, Callee: 146}}},                // 1754 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1754}, {Kind: Step, Target: 1756}}}, // 1755 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1757}}},                             // 1756 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 330}}},                // 1757 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1760, Set: 119}}},                 // 1758 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1761, Callee: 146}}},                // 1759 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1759}, {Kind: Step, Target: 1761}}}, // 1760 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1762}}},                             // 1761 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 331}}},                // 1762 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1765, Callee: 268}}},                // 1763 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1763}, {Kind: Step, Target: 1765}}}, // 1764 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1766}}},                             // 1765 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 161}}},                 // 1766 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1769, Callee: 146}}},                // 1767 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1767}, {Kind: Step, Target: 1769}}}, // 1768 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1770}}},                             // 1769 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 332}}},                // 1770 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1773, Set: 162}}},                 // 1771 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1774, Callee: 146}}},                // 1772 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1772}, {Kind: Step, Target: 1774}}}, // 1773 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1775}}},                             // 1774 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 334}}},                // 1775 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1778, Set: 163}}},                 // 1776 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1779, Callee: 146}}},                // 1777 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1777}, {Kind: Step, Target: 1779}}}, // 1778 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1780}}},                             // 1779 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 335}}},                // 1780 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1782, Set: 164}}},                 // 1781 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1784, Set: 91}}},                  // 1782 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1785, Callee: 146}}},                // 1783 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1783}, {Kind: Step, Target: 1785}}}, // 1784 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1786}}},                             // 1785 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 337}}},                // 1786 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1789, Set: 165}}},                 // 1787 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1790, Callee: 146}}},                // 1788 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1788}, {Kind: Step, Target: 1790}}}, // 1789 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1791}}},                             // 1790 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 342}}},                // 1791 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1793, Set: 87}}},                  // 1792 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 88}}},                  // 1793 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1796, Callee: 146}}},                // 1794 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1794}, {Kind: Step, Target: 1796}}}, // 1795 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1797}}},                             // 1796 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 329}}},                // 1797 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1800, Set: 166}}},                 // 1798 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1801, Callee: 146}}},                // 1799 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1799}, {Kind: Step, Target: 1801}}}, // 1800 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1802}}},                             // 1801 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 333}}},                // 1802 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1805, Set: 167}}},                 // 1803 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1806, Callee: 146}}},                // 1804 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1804}, {Kind: Step, Target: 1806}}}, // 1805 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1807}}},                             // 1806 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 336}}},                // 1807 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1810, Set: 168}}},                 // 1808 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 146}}},                // 1809 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1809}, {Kind: Step, Target: 1811}}}, // 1810 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1812}}},                             // 1811 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 338}}},                // 1812 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1815, Set: 89}}},                  // 1813 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1816, Callee: 146}}},                // 1814 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1814}, {Kind: Step, Target: 1816}}}, // 1815 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1817}}},                             // 1816 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 339}}},                // 1817 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1819, Set: 90}}},                  // 1818 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1821, Set: 91}}},                  // 1819 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1822, Callee: 146}}},                // 1820 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1820}, {Kind: Step, Target: 1822}}}, // 1821 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1823}}},                             // 1822 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 340}}},                // 1823 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1826, Set: 169}}},                 // 1824 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1827, Callee: 146}}},                // 1825 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1825}, {Kind: Step, Target: 1827}}}, // 1826 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1828}}},                             // 1827 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 341}}},                // 1828 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1831, Set: 9}}},                   // 1829 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1832, Callee: 146}}},                // 1830 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1830}, {Kind: Step, Target: 1832}}}, // 1831 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1833}}},                             // 1832 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 343}}},                // 1833 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1835, Set: 92}}},                  // 1834 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1837, Set: 93}}},                  // 1835 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1838, Callee: 146}}},                // 1836 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1836}, {Kind: Step, Target: 1838}}}, // 1837 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1839}}},                             // 1838 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 344}}},                // 1839 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1842, Set: 150}}},                 // 1840 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 146}}},                // 1841 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1841}, {Kind: Step, Target: 1843}}}, // 1842 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1844}}},                             // 1843 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 345}}},                // 1844 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1707}, {Kind: Step, Target: 1712}, {Kind: Step, Target: 1719}, {Kind: Step, Target: 1726}, {Kind: Step, Target: 1733}, {Kind: Step, Target: 1738}, {Kind: Step, Target: 1743}, {Kind: Step, Target: 1748}, {Kind: Step, Target: 1753}, {Kind: Step, Target: 1758}, {Kind: Step, Target: 1764}, {Kind: Step, Target: 1771}, {Kind: Step, Target: 1776}, {Kind: Step, Target: 1781}, {Kind: Step, Target: 1787}, {Kind: Step, Target: 1792}, {Kind: Step, Target: 1798}, {Kind: Step, Target: 1803}, {Kind: Step, Target: 1808}, {Kind: Step, Target: 1813}, {Kind: Step, Target: 1818}, {Kind: Step, Target: 1824}, {Kind: Step, Target: 1829}, {Kind: Step, Target: 1834}, {Kind: Step, Target: 1840}}}, // 1845 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                // 1846 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1865, Set: 170}}},  // 1847 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1849, Set: 1}}},    // 1848 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1866, Callee: 102}}}, // 1849 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1866, Callee: 101}}}, // 1850 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1866, Set: 171}}},  // 1851 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1853, Set: 33}}},   // 1852 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1866, Set: 172}}},  // 1853 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1866, Set: 173}}},  // 1854 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1866, Set: 174}}},  // 1855 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1866, Set: 175}}},  // 1856 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1866, Set: 176}}},  // 1857 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1866, Set: 177}}},  // 1858 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1866, Callee: 24}}},  // 1859 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1861, Set: 119}}},  // 1860 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1862, Callee: 331}}}, // 1861 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1863, Set: 121}}},  // 1862 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1864, Set: 122}}},  // 1863 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1866}}},              // 1864 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1848}, {Kind: Step, Target: 1850}, {Kind: Step, Target: 1851}, {Kind: Step, Target: 1852}, {Kind: Step, Target: 1854}, {Kind: Step, Target: 1855}, {Kind: Step, Target: 1856}, {Kind: Step, Target: 1857}, {Kind: Step, Target: 1858}, {Kind: Step, Target: 1859}, {Kind: Step, Target: 1860}}}, // 1865 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1866 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1868, Set: 1}}},                   // 1867 showCreateDomain
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1870, Set: 4}}},                   // 1868 showCreateDomain
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1871, Callee: 347}}},                // 1869 showCreateDomain
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1869}, {Kind: Step, Target: 1871}}}, // 1870 showCreateDomain
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1871 showCreateDomain
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1873, Set: 39}}},                  // 1872 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 320}}},                // 1873 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1875, Set: 57}}},                  // 1874 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1876, Set: 65}}},                  // 1875 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1877, Set: 39}}},                  // 1876 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 321}}},                // 1877 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1879, Set: 57}}},                  // 1878 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1880, Set: 66}}},                  // 1879 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1881, Set: 39}}},                  // 1880 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 322}}},                // 1881 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1883, Set: 57}}},                  // 1882 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1884, Set: 59}}},                  // 1883 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1885, Set: 39}}},                  // 1884 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 323}}},                // 1885 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1887, Set: 67}}},                  // 1886 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 324}}},                // 1887 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1889, Set: 94}}},                  // 1888 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 326}}},                // 1889 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1891, Set: 86}}},                  // 1890 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 327}}},                // 1891 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1893, Set: 96}}},                  // 1892 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 328}}},                // 1893 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1895, Set: 114}}},                 // 1894 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 330}}},                // 1895 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1897, Set: 119}}},                 // 1896 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 331}}},                // 1897 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1900, Callee: 268}}},                // 1898 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1898}, {Kind: Step, Target: 1900}}}, // 1899 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1901}}},                             // 1900 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1902, Set: 161}}},                 // 1901 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 332}}},                // 1902 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1904, Set: 162}}},                 // 1903 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 334}}},                // 1904 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1906, Set: 163}}},                 // 1905 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 335}}},                // 1906 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1908, Set: 164}}},                 // 1907 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1909, Set: 91}}},                  // 1908 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 337}}},                // 1909 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1911, Set: 165}}},                 // 1910 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 342}}},                // 1911 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1913, Set: 87}}},                  // 1912 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1914, Set: 88}}},                  // 1913 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 329}}},                // 1914 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1916, Set: 166}}},                 // 1915 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 333}}},                // 1916 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1918, Set: 167}}},                 // 1917 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 336}}},                // 1918 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1920, Set: 168}}},                 // 1919 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 338}}},                // 1920 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1922, Set: 89}}},                  // 1921 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 339}}},                // 1922 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1924, Set: 90}}},                  // 1923 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1925, Set: 91}}},                  // 1924 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 340}}},                // 1925 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1927, Set: 169}}},                 // 1926 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 341}}},                // 1927 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1929, Set: 9}}},                   // 1928 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 343}}},                // 1929 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1931, Set: 92}}},                  // 1930 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1932, Set: 93}}},                  // 1931 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 344}}},                // 1932 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1934, Set: 150}}},                 // 1933 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 345}}},                // 1934 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1872}, {Kind: Step, Target: 1874}, {Kind: Step, Target: 1878}, {Kind: Step, Target: 1882}, {Kind: Step, Target: 1886}, {Kind: Step, Target: 1888}, {Kind: Step, Target: 1890}, {Kind: Step, Target: 1892}, {Kind: Step, Target: 1894}, {Kind: Step, Target: 1896}, {Kind: Step, Target: 1899}, {Kind: Step, Target: 1903}, {Kind: Step, Target: 1905}, {Kind: Step, Target: 1907}, {Kind: Step, Target: 1910}, {Kind: Step, Target: 1912}, {Kind: Step, Target: 1915}, {Kind: Step, Target: 1917}, {Kind: Step, Target: 1919}, {Kind: Step, Target: 1921}, {Kind: Step, Target: 1923}, {Kind: Step, Target: 1926}, {Kind: Step, Target: 1928}, {Kind: Step, Target: 1930}, {Kind: Step, Target: 1933}}}, // 1935 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1936 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1966, Set: 178}}},                 // 1937 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1967, Set: 4}}},                   // 1938 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1940, Set: 119}}},                 // 1939 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1942, Callee: 331}}},                // 1940 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1943, Callee: 105}}},                // 1941 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1941}, {Kind: Step, Target: 1943}}}, // 1942 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1967}}},                             // 1943 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1967, Callee: 104}}},                // 1944 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1946, Set: 90}}},                  // 1945 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1947, Set: 91}}},                  // 1946 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1949, Callee: 340}}},                // 1947 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1950, Callee: 108}}},                // 1948 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1948}, {Kind: Step, Target: 1950}}}, // 1949 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1967}}},                             // 1950 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1952, Set: 82}}},                  // 1951 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1955, Callee: 325}}},                // 1952 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1954, Set: 84}}},                  // 1953 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1956, Callee: 149}}},                // 1954 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1953}, {Kind: Step, Target: 1956}}}, // 1955 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1967}}},                             // 1956 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1967, Callee: 107}}},                // 1957 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1959, Set: 179}}},                 // 1958 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1967, Callee: 115}}},                // 1959 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1967, Callee: 113}}},                // 1960 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1962, Set: 180}}},                 // 1961 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1964, Set: 20}}},                  // 1962 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1965, Callee: 108}}},                // 1963 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1963}, {Kind: Step, Target: 1965}}}, // 1964 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1967}}},                             // 1965 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1938}, {Kind: Step, Target: 1939}, {Kind: Step, Target: 1944}, {Kind: Step, Target: 1945}, {Kind: Step, Target: 1951}, {Kind: Step, Target: 1957}, {Kind: Step, Target: 1958}, {Kind: Step, Target: 1960}, {Kind: Step, Target: 1961}}}, // 1966 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1967 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1970, Callee: 268}}},                // 1968 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1968}, {Kind: Step, Target: 1970}}}, // 1969 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1971}}},                             // 1970 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1972, Set: 161}}},                 // 1971 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 332}}},                // 1972 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1974, Set: 166}}},                 // 1973 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 333}}},                // 1974 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1976, Set: 96}}},                  // 1975 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 328}}},                // 1976 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1978, Set: 162}}},                 // 1977 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 334}}},                // 1978 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1980, Set: 163}}},                 // 1979 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 335}}},                // 1980 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1982, Set: 167}}},                 // 1981 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 336}}},                // 1982 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1984, Set: 168}}},                 // 1983 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 338}}},                // 1984 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1986, Set: 165}}},                 // 1985 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 342}}},                // 1986 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1988, Set: 164}}},                 // 1987 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1989, Set: 91}}},                  // 1988 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 337}}},                // 1989 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1991, Set: 92}}},                  // 1990 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1992, Set: 93}}},                  // 1991 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 344}}},                // 1992 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1994, Set: 9}}},                   // 1993 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 343}}},                // 1994 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1996, Set: 150}}},                 // 1995 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 345}}},                // 1996 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1969}, {Kind: Step, Target: 1973}, {Kind: Step, Target: 1975}, {Kind: Step, Target: 1977}, {Kind: Step, Target: 1979}, {Kind: Step, Target: 1981}, {Kind: Step, Target: 1983}, {Kind: Step, Target: 1985}, {Kind: Step, Target: 1987}, {Kind: Step, Target: 1990}, {Kind: Step, Target: 1993}, {Kind: Step, Target: 1995}}}, // 1997 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1998 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2000, Set: 181}}},                 // 1999 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2009, Set: 40}}},                  // 2000 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2006, Callee: 106}}},                // 2001 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2003, Set: 41}}},                  // 2002 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2005, Callee: 106}}},                // 2003 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2002}}},                             // 2004 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2008}}},                             // 2005 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2004}, {Kind: Step, Target: 2007}}}, // 2006 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2010}}},                             // 2007 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2006}}},                             // 2008 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2001}, {Kind: Step, Target: 2010}}}, // 2009 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2011}}},                             // 2010 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2012, Set: 42}}},                  // 2011 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 2012 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2014, Callee: 319}}},                // 2013 branchBinding
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2015, Set: 182}}},                 // 2014 branchBinding
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2016, Callee: 156}}},                // 2015 branchBinding
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 2016 branchBinding
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2019, Set: 183}}},                 // 2017 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2020, Set: 20}}},                  // 2018 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2018}, {Kind: Step, Target: 2020}}}, // 2019 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2023}}},                             // 2020 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2022, Set: 184}}},                 // 2021 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 2024, Callee: 149}}},                // 2022 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2021}, {Kind: Step, Target: 2024}}}, // 2023 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2026}}},                             // 2024 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 2027, Callee: 108}}},                // 2025 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2025}, {Kind: Step, Target: 2027}}}, // 2026 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 2027 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2029, Set: 101}}},                 // 2028 formatSelector
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2030, Set: 185}}},                 // 2029 formatSelector
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 2030 formatSelector
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2032, Set: 186}}},                 // 2031 cordonNode
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2033, Set: 187}}},                 // 2032 cordonNode
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 351}}},                // 2033 cordonNode
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2034 cordonNode
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2036, Set: 188}}},                 // 2035 uncordonNode
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2037, Set: 187}}},                 // 2036 uncordonNode
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2038, Callee: 351}}},                // 2037 uncordonNode
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2038 uncordonNode
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2040, Set: 189}}},                 // 2039 drainNode
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2041, Set: 187}}},                 // 2040 drainNode
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 351}}},                // 2041 drainNode
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2042 drainNode
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2045, Set: 187}}},                 // 2043 dropNode
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2046, Callee: 146}}},                // 2044 dropNode
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2044}, {Kind: Step, Target: 2046}}}, // 2045 dropNode
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2047}}},                             // 2046 dropNode
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2048, Callee: 351}}},                // 2047 dropNode
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2048 dropNode
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2052, Set: 190}}},                 // 2049 rebalance
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2051, Set: 4}}},                   // 2050 rebalance
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2053, Callee: 347}}},                // 2051 rebalance
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2050}, {Kind: Step, Target: 2053}}}, // 2052 rebalance
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2053 rebalance
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2055, Set: 191}}},                 // 2054 relocate
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 115}}},                // 2055 relocate
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2056 relocate
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2064, Callee: 116}}},                // 2057 relocation
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2059, Set: 30}}},                  // 2058 relocation
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2060, Callee: 116}}},                // 2059 relocation
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2061, Set: 28}}},                  // 2060 relocation
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 116}}},                // 2061 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2064}}},                             // 2062 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2057}, {Kind: Step, Target: 2058}}}, // 2063 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2065}}},                             // 2064 relocation
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2066, Set: 192}}},                 // 2065 relocation
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2067, Set: 187}}},                 // 2066 relocation
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 351}}},                // 2067 relocation
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2078, Callee: 117}}},                // 2068 relocation
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2071, Set: 41}}},                  // 2069 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2069}, {Kind: Step, Target: 2071}}}, // 2070 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2072}}},                             // 2071 relocation
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2073, Set: 38}}},                  // 2072 relocation
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2074, Callee: 118}}},                // 2073 relocation
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2075, Callee: 117}}},                // 2074 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2077}}},                             // 2075 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2070}}},                             // 2076 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2080}}},                             // 2077 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2076}, {Kind: Step, Target: 2079}}}, // 2078 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2079 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2078}}},                             // 2080 relocation
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2086, Callee: 118}}},                // 2081 members
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2083, Set: 41}}},                  // 2082 members
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2085, Callee: 118}}},                // 2083 members
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2082}}},                             // 2084 members
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2088}}},                             // 2085 members
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2084}, {Kind: Step, Target: 2087}}}, // 2086 members
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2087 members
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2086}}},                             // 2088 members
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2090, Set: 193}}},                 // 2089 preferences
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2091, Set: 194}}},                 // 2090 preferences
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2091 preferences
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2093, Set: 161}}},                 // 2092 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2122, Callee: 332}}},                // 2093 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2095, Set: 166}}},                 // 2094 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2122, Callee: 333}}},                // 2095 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2097, Set: 169}}},                 // 2096 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2122, Callee: 341}}},                // 2097 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2099, Set: 162}}},                 // 2098 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2122, Callee: 334}}},                // 2099 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2101, Set: 163}}},                 // 2100 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2122, Callee: 335}}},                // 2101 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2103, Set: 168}}},                 // 2102 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2122, Callee: 338}}},                // 2103 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2105, Set: 167}}},                 // 2104 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2122, Callee: 336}}},                // 2105 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2107, Set: 164}}},                 // 2106 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2108, Set: 91}}},                  // 2107 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2122, Callee: 337}}},                // 2108 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2110, Set: 89}}},                  // 2109 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2122, Callee: 339}}},                // 2110 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2112, Set: 90}}},                  // 2111 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2113, Set: 91}}},                  // 2112 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2122, Callee: 340}}},                // 2113 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2115, Set: 165}}},                 // 2114 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2122, Callee: 342}}},                // 2115 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2117, Set: 92}}},                  // 2116 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2118, Set: 93}}},                  // 2117 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2122, Callee: 344}}},                // 2118 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2120, Set: 119}}},                 // 2119 member
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2122, Callee: 331}}},                // 2120 member
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2092}, {Kind: Step, Target: 2094}, {Kind: Step, Target: 2096}, {Kind: Step, Target: 2098}, {Kind: Step, Target: 2100}, {Kind: Step, Target: 2102}, {Kind: Step, Target: 2104}, {Kind: Step, Target: 2106}, {Kind: Step, Target: 2109}, {Kind: Step, Target: 2111}, {Kind: Step, Target: 2114}, {Kind: Step, Target: 2116}, {Kind: Step, Target: 2119}}}, // 2121 member
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                                                                                      // 2122 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2124, Set: 195}}},                                                                         // 2123 useDomain
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2125, Callee: 347}}},                                                                        // 2124 useDomain
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                                                                                      // 2125 useDomain
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2127, Set: 196}}},                                                                         // 2126 listDomains
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2128, Set: 197}}},                                                                         // 2127 listDomains
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                                                                                      // 2128 listDomains
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2130, Set: 198}}},                                                                         // 2129 begin
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                                                                                      // 2130 begin
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2132, Set: 199}}},                                                                         // 2131 commit
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                                                                                      // 2132 commit
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2134, Set: 200}}},                                                                         // 2133 revert
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                                                                                      // 2134 revert
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2136, Set: 201}}},                                                                         // 2135 attachTransaction
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2137, Set: 183}}},                                                                         // 2136 attachTransaction
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2138, Set: 20}}},                                                                          // 2137 attachTransaction
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                                                                                      // 2138 attachTransaction
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2145, Set: 180}}},                                                                         // 2139 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2146, Set: 33}}},                                                                          // 2140 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2143, Set: 4}}},                                                                           // 2141 backup
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2144, Callee: 347}}},                                                                        // 2142 backup
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2142}, {Kind: Step, Target: 2144}}},                                                         // 2143 backup
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2146}}},                                                                                     // 2144 backup
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2140}, {Kind: Step, Target: 2141}}},                                                         // 2145 backup
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2147}}},                                                                                     // 2146 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2148, Set: 28}}},                                                                          // 2147 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2151, Set: 20}}},                                                                          // 2148 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2150, Set: 202}}},                                                                         // 2149 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2152, Set: 203}}},                                                                         // 2150 backup
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2149}, {Kind: Step, Target: 2152}}},                                                         // 2151 backup
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2159}}},                                                                                     // 2152 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 202}}},                                                                         // 2153 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2160, Set: 122}}},                                                                         // 2154 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2156, Set: 202}}},                                                                         // 2155 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2160, Set: 204}}},                                                                         // 2156 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2158, Set: 105}}},                                                                         // 2157 backup
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2160, Callee: 151}}},                                                                        // 2158 backup
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2153}, {Kind: Step, Target: 2155}, {Kind: Step, Target: 2157}, {Kind: Step, Target: 2160}}}, // 2159 backup
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                                                                                      // 2160 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2162, Set: 205}}},                                                                         // 2161 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2163, Set: 33}}},                                                                          // 2162 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2164, Set: 30}}},                                                                          // 2163 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2166, Set: 20}}},                                                                          // 2164 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2167, Set: 206}}},                                                                         // 2165 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2165}, {Kind: Step, Target: 2167}}},                                                         // 2166 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2172}}},                                                                                     // 2167 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2169, Set: 32}}},                                                                          // 2168 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2170, Set: 207}}},                                                                         // 2169 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2171, Set: 25}}},                                                                          // 2170 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2173, Set: 208}}},                                                                         // 2171 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2168}, {Kind: Step, Target: 2173}}},                                                         // 2172 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2174}}},                                                                                     // 2173 restore
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2190, Callee: 127}}},                                                                        // 2174 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2176, Set: 205}}},                                                                         // 2175 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2177, Set: 4}}},                                                                           // 2176 restore
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2180, Callee: 316}}},                                                                        // 2177 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2179, Set: 80}}},                                                                          // 2178 restore
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2181, Callee: 316}}},                                                                        // 2179 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2178}, {Kind: Step, Target: 2181}}},                                                         // 2180 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2182}}},                                                                                     // 2181 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2183, Set: 30}}},                                                                          // 2182 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2185, Set: 20}}},                                                                          // 2183 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2186, Set: 206}}},                                                                         // 2184 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2184}, {Kind: Step, Target: 2186}}},                                                         // 2185 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2187}}},                                                                                     // 2186 restore
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 127}}},                                                                        // 2187 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2190}}},                                                                                     // 2188 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2161}, {Kind: Step, Target: 2175}}},                                                         // 2189 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                                                                                      // 2190 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2192, Set: 209}}},                                                                         // 2191 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2194, Set: 210}}},                                                                         // 2192 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2191}, {Kind: Step, Target: 2194}}},                                                         // 2193 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2200}}},                                                                                     // 2194 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2196, Set: 202}}},                                                                         // 2195 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2201, Set: 122}}},                                                                         // 2196 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2198, Set: 202}}},                                                                         // 2197 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2199, Set: 211}}},                                                                         // 2198 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2201, Set: 212}}},                                                                         // 2199 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2195}, {Kind: Step, Target: 2197}, {Kind: Step, Target: 2201}}},                             // 2200 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                                                                                      // 2201 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2203}}},                                                                                     // 2202 expr
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2207, Callee: 129}}},                                                                        // 2203 expr
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2205, Set: 213}}},                                                                         // 2204 expr
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2207, Callee: 128, Tight: true}}},                                                           // 2205 expr
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2202}, {Kind: Step, Target: 2204}}},                                                         // 2206 expr
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2228}}},                                                                                     // 2207 expr
	{Rule: 128, Edges: []Edge{{Kind: Loop, Target: 2209}}},                                                                                     // 2208 expr
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2210, Set: 214}}},                                                                         // 2209 expr
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 128, Tight: true}}},                                                           // 2210 expr
	{Rule: 128, Edges: []Edge{{Kind: Loop, Target: 2212}}},                                                                                     // 2211 expr
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2213, Set: 215}}},                                                                         // 2212 expr
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 128, Tight: true}}},                                                           // 2213 expr
	{Rule: 128, Edges: []Edge{{Kind: Loop, Target: 2215}}},                                                                                     // 2214 expr
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2216, Set: 216}}},                                                                         // 2215 expr
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 128, Tight: true}}},                                                           // 2216 expr
	{Rule: 128, Edges: []Edge{{Kind: Loop, Target: 2218}}},                                                                                     // 2217 expr
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2219, Set: 217}}},                                                                         // 2218 expr
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 128, Tight: true}}},                                                           // 2219 expr
	{Rule: 128, Edges: []Edge{{Kind: Loop, Target: 2221}}},                                                                                     // 2220 expr
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2222, Set: 218}}},                                                                         // 2221 expr
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 128, Tight: true}}},                                                           // 2222 expr
	{Rule: 128, Edges: []Edge{{Kind: Loop, Target: 2224}}},                                                                                     // 2223 expr
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2225, Set: 80}}},                                                                          // 2224 expr
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 144}}},                                                                        // 2225 expr
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2208}, {Kind: Step, Target: 2211}, {Kind: Step, Target: 2214}, {Kind: Step, Target: 2217}, {Kind: Step, Target: 2220}, {Kind: Step, Target: 2223}}}, // 2226 expr
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2230}}},                             // 2227 expr
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2226}, {Kind: Step, Target: 2229}}}, // 2228 expr
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                              // 2229 expr
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2228}}},                             // 2230 expr
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2243, Callee: 130}}},                // 2231 primary
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2243, Callee: 131}}},                // 2232 primary
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2243, Callee: 132}}},                // 2233 primary
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2243, Callee: 135}}},                // 2234 primary
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2243, Callee: 136}}},                // 2235 primary
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2243, Callee: 137}}},                // 2236 primary
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2243, Callee: 140}}},                // 2237 primary
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2239, Set: 40}}},                  // 2238 primary
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2240, Callee: 128}}},                // 2239 primary
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2241, Set: 42}}},                  // 2240 primary
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2243}}},                             // 2241 primary
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2231}, {Kind: Step, Target: 2232}, {Kind: Step, Target: 2233}, {Kind: Step, Target: 2234}, {Kind: Step, Target: 2235}, {Kind: Step, Target: 2236}, {Kind: Step, Target: 2237}, {Kind: Step, Target: 2238}}}, // 2242 primary
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                          // 2243 primary
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2245, Set: 219}}},                                             // 2244 literal
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                          // 2245 literal
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2247, Set: 150}}},                                             // 2246 udfCall
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2248, Set: 220}}},                                             // 2247 udfCall
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2249, Callee: 314}}},                                            // 2248 udfCall
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2250, Set: 40}}},                                              // 2249 udfCall
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2251, Callee: 134}}},                                            // 2250 udfCall
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2252, Set: 42}}},                                              // 2251 udfCall
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                          // 2252 udfCall
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2254, Callee: 133}}},                                            // 2253 call
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2257, Set: 40}}},                                              // 2254 call
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2258, Set: 221}}},                                             // 2255 call
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2258, Callee: 134}}},                                            // 2256 call
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2255}, {Kind: Step, Target: 2256}}},                             // 2257 call
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2259}}},                                                         // 2258 call
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2260, Set: 42}}},                                              // 2259 call
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                          // 2260 call
	{Rule: 133, Edges: []Edge{{Kind: Call, Target: 2262, Callee: 314}}},                                            // 2261 functionName
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                          // 2262 functionName
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2268, Callee: 128}}},                                            // 2263 arguments
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2265, Set: 41}}},                                              // 2264 arguments
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2267, Callee: 128}}},                                            // 2265 arguments
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2264}}},                                                         // 2266 arguments
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2270}}},                                                         // 2267 arguments
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2266}, {Kind: Step, Target: 2269}}},                             // 2268 arguments
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2272}}},                                                         // 2269 arguments
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2268}}},                                                         // 2270 arguments
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2273, Set: 41}}},                                              // 2271 arguments
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2271}, {Kind: Step, Target: 2273}}},                             // 2272 arguments
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2275}}},                                                         // 2273 arguments
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2263}, {Kind: Step, Target: 2275}}},                             // 2274 arguments
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                          // 2275 arguments
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2277, Set: 222}}},                                             // 2276 array
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2282, Callee: 128}}},                                            // 2277 array
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2279, Set: 41}}},                                              // 2278 array
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2281, Callee: 128}}},                                            // 2279 array
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2278}}},                                                         // 2280 array
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2284}}},                                                         // 2281 array
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2280}, {Kind: Step, Target: 2283}}},                             // 2282 array
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2286}}},                                                         // 2283 array
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2282}}},                                                         // 2284 array
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2287, Set: 41}}},                                              // 2285 array
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2285}, {Kind: Step, Target: 2287}}},                             // 2286 array
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2288}}},                                                         // 2287 array
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2289, Set: 223}}},                                             // 2288 array
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                          // 2289 array
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2291, Set: 224}}},                                             // 2290 ifExpr
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2292, Callee: 128}}},                                            // 2291 ifExpr
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2293, Set: 225}}},                                             // 2292 ifExpr
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2294, Callee: 128}}},                                            // 2293 ifExpr
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2295, Set: 226}}},                                             // 2294 ifExpr
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2296, Callee: 128}}},                                            // 2295 ifExpr
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2297, Set: 227}}},                                             // 2296 ifExpr
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                          // 2297 ifExpr
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2300, Set: 228}}},                                             // 2298 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2301, Callee: 138}}},                                            // 2299 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2299}, {Kind: Step, Target: 2301}}},                             // 2300 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2303}}},                                                         // 2301 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2304, Callee: 139}}},                                            // 2302 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2302}}},                                                         // 2303 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2305}}},                                                         // 2304 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2303}, {Kind: Step, Target: 2306}}},                             // 2305 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2309}}},                                                         // 2306 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2308, Set: 226}}},                                             // 2307 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2310, Callee: 128}}},                                            // 2308 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2307}, {Kind: Step, Target: 2310}}},                             // 2309 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2311}}},                                                         // 2310 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2312, Set: 227}}},                                             // 2311 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                          // 2312 caseExpr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2314, Callee: 128}}},                                            // 2313 caseOperand
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                          // 2314 caseOperand
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2316, Set: 229}}},                                             // 2315 whenArm
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2317, Callee: 128}}},                                            // 2316 whenArm
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2318, Set: 225}}},                                             // 2317 whenArm
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2319, Callee: 128}}},                                            // 2318 whenArm
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                          // 2319 whenArm
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2327, Callee: 142}}},                                            // 2320 fieldRef
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2322, Callee: 143}}},                                            // 2321 fieldRef
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2323, Set: 230}}},                                             // 2322 fieldRef
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2324, Callee: 142}}},                                            // 2323 fieldRef
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2327}}},                                                         // 2324 fieldRef
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2327, Callee: 141}}},                                            // 2325 fieldRef
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2320}, {Kind: Step, Target: 2321}, {Kind: Step, Target: 2325}}}, // 2326 fieldRef
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                          // 2327 fieldRef
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2329, Set: 231}}},                                             // 2328 stateRef
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2330, Set: 230}}},                                             // 2329 stateRef
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2331, Callee: 314}}},                                            // 2330 stateRef
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2332, Set: 230}}},                                             // 2331 stateRef
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2333, Callee: 142}}},                                            // 2332 stateRef
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2333 stateRef
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2335, Callee: 314}}},                                            // 2334 fieldName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2335 fieldName
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2337, Set: 232}}},                                             // 2336 scope
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2337 scope
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2339, Set: 233}}},                                             // 2338 castType
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2339 castType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2341, Set: 224}}},                                             // 2340 ifNotExists
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2342, Set: 234}}},                                             // 2341 ifNotExists
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2343, Set: 235}}},                                             // 2342 ifNotExists
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2343 ifNotExists
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2345, Set: 224}}},                                             // 2344 ifExists
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2346, Set: 235}}},                                             // 2345 ifExists
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2346 ifExists
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2348, Set: 218}}},                                             // 2347 orReplace
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2349, Set: 236}}},                                             // 2348 orReplace
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2349 orReplace
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2351, Set: 237}}},                                             // 2350 attachment
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2351 attachment
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2353, Set: 23}}},                                              // 2352 count
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2353 count
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2355, Set: 23}}},                                              // 2354 unsigned
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2355 unsigned
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2357, Set: 23}}},                                              // 2356 duration
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2358, Callee: 152}}},                                            // 2357 duration
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2358 duration
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2360, Set: 238}}},                                             // 2359 durationUnit
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2360 durationUnit
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2362, Set: 23}}},                                              // 2361 byteSize
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2363, Callee: 154}}},                                            // 2362 byteSize
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2363 byteSize
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2365, Set: 239}}},                                             // 2364 byteUnit
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2365 byteUnit
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2369, Callee: 311}}},                                            // 2366 externalName
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2369, Set: 20}}},                                              // 2367 externalName
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2366}, {Kind: Step, Target: 2367}}},                             // 2368 externalName
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2369 externalName
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2371, Set: 240}}},                                             // 2370 literalValue
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2371 literalValue
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2373, Set: 82}}},                                              // 2372 resourceBinding
	{Rule: 157, Edges: []Edge{{Kind: Call, Target: 2375, Callee: 325}}},                                            // 2373 resourceBinding
	{Rule: 157, Edges: []Edge{{Kind: Call, Target: 2376, Callee: 158}}},                                            // 2374 resourceBinding
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2374}, {Kind: Step, Target: 2376}}},                             // 2375 resourceBinding
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2376 resourceBinding
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2380, Set: 84}}},                                              // 2377 versionSelector
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2381, Callee: 150}}},                                            // 2378 versionSelector
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2381, Set: 241}}},                                             // 2379 versionSelector
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2378}, {Kind: Step, Target: 2379}}},                             // 2380 versionSelector
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2381 versionSelector
	{Rule: 159, Edges: []Edge{{Kind: Call, Target: 2387, Callee: 160}}},                                            // 2382 hostName
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2384, Set: 230}}},                                             // 2383 hostName
	{Rule: 159, Edges: []Edge{{Kind: Call, Target: 2386, Callee: 160}}},                                            // 2384 hostName
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2383}}},                                                         // 2385 hostName
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2389}}},                                                         // 2386 hostName
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2385}, {Kind: Step, Target: 2388}}},                             // 2387 hostName
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2392}}},                                                         // 2388 hostName
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2387}}},                                                         // 2389 hostName
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2392, Set: 20}}},                                              // 2390 hostName
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2382}, {Kind: Step, Target: 2390}}},                             // 2391 hostName
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2392 hostName
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2398, Callee: 161}}},                                            // 2393 hostLabel
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2395, Set: 242}}},                                             // 2394 hostLabel
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2397, Callee: 161}}},                                            // 2395 hostLabel
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2394}}},                                                         // 2396 hostLabel
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2400}}},                                                         // 2397 hostLabel
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2396}, {Kind: Step, Target: 2399}}},                             // 2398 hostLabel
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2399 hostLabel
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2398}}},                                                         // 2400 hostLabel
	{Rule: 161, Edges: []Edge{{Kind: Call, Target: 2411, Callee: 311}}},                                            // 2401 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2404, Set: 23}}},                                              // 2402 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2402}}},                                                         // 2403 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2405}}},                                                         // 2404 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2403}, {Kind: Step, Target: 2406}}},                             // 2405 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2408}}},                                                         // 2406 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Call, Target: 2409, Callee: 311}}},                                            // 2407 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2407}, {Kind: Step, Target: 2409}}},                             // 2408 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2411}}},                                                         // 2409 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2401}, {Kind: Step, Target: 2403}}},                             // 2410 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2411 hostAtom
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2413, Set: 243}}},                                             // 2412 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2425, Set: 244}}},                                             // 2413 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2419, Callee: 163}}},                                            // 2414 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2416, Set: 41}}},                                              // 2415 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2418, Callee: 163}}},                                            // 2416 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2415}}},                                                         // 2417 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2421}}},                                                         // 2418 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2417}, {Kind: Step, Target: 2420}}},                             // 2419 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2423}}},                                                         // 2420 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2419}}},                                                         // 2421 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2424, Set: 41}}},                                              // 2422 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2422}, {Kind: Step, Target: 2424}}},                             // 2423 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2426}}},                                                         // 2424 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2414}, {Kind: Step, Target: 2426}}},                             // 2425 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2427}}},                                                         // 2426 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2428, Set: 245}}},                                             // 2427 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2428 configBlock
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2430, Set: 20}}},                                              // 2429 configEntry
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2431, Set: 182}}},                                             // 2430 configEntry
	{Rule: 163, Edges: []Edge{{Kind: Call, Target: 2432, Callee: 164}}},                                            // 2431 configEntry
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2432 configEntry
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2437, Set: 20}}},                                              // 2433 configValue
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2437, Set: 23}}},                                              // 2434 configValue
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2437, Callee: 311}}},                                            // 2435 configValue
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2433}, {Kind: Step, Target: 2434}, {Kind: Step, Target: 2435}}}, // 2436 configValue
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2437 configValue
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2443, Callee: 166}}},                                            // 2438 inputs
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2440, Set: 41}}},                                              // 2439 inputs
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2442, Callee: 166}}},                                            // 2440 inputs
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2439}}},                                                         // 2441 inputs
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2445}}},                                                         // 2442 inputs
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2441}, {Kind: Step, Target: 2444}}},                             // 2443 inputs
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2447}}},                                                         // 2444 inputs
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2443}}},                                                         // 2445 inputs
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2448, Callee: 167}}},                                            // 2446 inputs
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2446}, {Kind: Step, Target: 2448}}},                             // 2447 inputs
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2448 inputs
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2451, Callee: 331}}},                                            // 2449 input
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2452, Callee: 169}}},                                            // 2450 input
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2450}, {Kind: Step, Target: 2452}}},                             // 2451 input
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2452 input
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2454, Set: 246}}},                                             // 2453 collect
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2455, Set: 38}}},                                              // 2454 collect
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2460, Callee: 151}}},                                            // 2455 collect
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2457, Set: 77}}},                                              // 2456 collect
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2458, Set: 158}}},                                             // 2457 collect
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2459, Set: 247}}},                                             // 2458 collect
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2461, Callee: 153}}},                                            // 2459 collect
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2456}, {Kind: Step, Target: 2461}}},                             // 2460 collect
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2461 collect
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2463, Set: 248}}},                                             // 2462 filter
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2464, Callee: 169}}},                                            // 2463 filter
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2464 filter
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2466, Set: 181}}},                                             // 2465 whereClause
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2467, Callee: 128}}},                                            // 2466 whereClause
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2467 whereClause
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2469, Set: 249}}},                                             // 2468 branching
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2470, Set: 124}}},                                             // 2469 branching
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2473, Callee: 330}}},                                            // 2470 branching
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2473, Set: 250}}},                                             // 2471 branching
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2468}, {Kind: Step, Target: 2471}}},                             // 2472 branching
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2473 branching
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2475, Set: 70}}},                                              // 2474 stateDependency
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2476, Set: 121}}},                                             // 2475 stateDependency
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2477, Set: 122}}},                                             // 2476 stateDependency
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2478, Callee: 331}}},                                            // 2477 stateDependency
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2479, Callee: 172}}},                                            // 2478 stateDependency
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2479 stateDependency
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2481, Set: 251}}},                                             // 2480 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2498, Set: 252}}},                                             // 2481 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2483, Set: 253}}},                                             // 2482 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2484, Set: 244}}},                                             // 2483 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2489, Callee: 173}}},                                            // 2484 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2486, Set: 41}}},                                              // 2485 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2488, Callee: 173}}},                                            // 2486 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2485}}},                                                         // 2487 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2491}}},                                                         // 2488 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2487}, {Kind: Step, Target: 2490}}},                             // 2489 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2493}}},                                                         // 2490 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2489}}},                                                         // 2491 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2494, Set: 41}}},                                              // 2492 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2492}, {Kind: Step, Target: 2494}}},                             // 2493 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2495}}},                                                         // 2494 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2496, Set: 245}}},                                             // 2495 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2498}}},                                                         // 2496 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2480}, {Kind: Step, Target: 2482}}},                             // 2497 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2498 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2502, Callee: 314}}},                                            // 2499 defaultSet
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2502, Set: 20}}},                                              // 2500 defaultSet
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2499}, {Kind: Step, Target: 2500}}},                             // 2501 defaultSet
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2503}}},                                                         // 2502 defaultSet
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2504, Set: 182}}},                                             // 2503 defaultSet
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2505, Callee: 128}}},                                            // 2504 defaultSet
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2505 defaultSet
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2508, Callee: 175}}},                                            // 2506 construction
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2506}, {Kind: Step, Target: 2508}}},                             // 2507 construction
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2510}}},                                                         // 2508 construction
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2511, Callee: 177}}},                                            // 2509 construction
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2509}, {Kind: Step, Target: 2511}}},                             // 2510 construction
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2513}}},                                                         // 2511 construction
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2514, Callee: 169}}},                                            // 2512 construction
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2512}, {Kind: Step, Target: 2514}}},                             // 2513 construction
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2516}}},                                                         // 2514 construction
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2517, Callee: 180}}},                                            // 2515 construction
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2515}, {Kind: Step, Target: 2517}}},                             // 2516 construction
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2517 construction
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2539, Set: 254}}},                                             // 2518 inherit
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2529, Set: 255}}},                                             // 2519 inherit
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2521, Set: 256}}},                                             // 2520 inherit
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2526, Callee: 314}}},                                            // 2521 inherit
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2523, Set: 41}}},                                              // 2522 inherit
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2525, Callee: 314}}},                                            // 2523 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2522}}},                                                         // 2524 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2528}}},                                                         // 2525 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2524}, {Kind: Step, Target: 2527}}},                             // 2526 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2530}}},                                                         // 2527 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2526}}},                                                         // 2528 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2520}, {Kind: Step, Target: 2530}}},                             // 2529 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2540}}},                                                         // 2530 inherit
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2536, Callee: 176}}},                                            // 2531 inherit
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2533, Set: 41}}},                                              // 2532 inherit
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2535, Callee: 176}}},                                            // 2533 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2532}}},                                                         // 2534 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2538}}},                                                         // 2535 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2534}, {Kind: Step, Target: 2537}}},                             // 2536 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2540}}},                                                         // 2537 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2536}}},                                                         // 2538 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2519}, {Kind: Step, Target: 2531}}},                             // 2539 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2540 inherit
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2544, Callee: 314}}},                                            // 2541 inheritItem
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2543, Set: 257}}},                                             // 2542 inheritItem
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2545, Set: 44}}},                                              // 2543 inheritItem
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2542}, {Kind: Step, Target: 2545}}},                             // 2544 inheritItem
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2545 inheritItem
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2547, Set: 16}}},                                              // 2546 setClause
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2552, Callee: 178}}},                                            // 2547 setClause
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2549, Set: 41}}},                                              // 2548 setClause
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2551, Callee: 178}}},                                            // 2549 setClause
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2548}}},                                                         // 2550 setClause
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2554}}},                                                         // 2551 setClause
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2550}, {Kind: Step, Target: 2553}}},                             // 2552 setClause
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2553 setClause
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2552}}},                                                         // 2554 setClause
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2556, Callee: 179}}},                                            // 2555 assignment
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2557, Set: 182}}},                                             // 2556 assignment
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2558, Callee: 128}}},                                            // 2557 assignment
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2558 assignment
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2564, Callee: 314}}},                                            // 2559 setTarget
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2561, Set: 258}}},                                             // 2560 setTarget
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2562, Set: 230}}},                                             // 2561 setTarget
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2564, Callee: 314}}},                                            // 2562 setTarget
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2559}, {Kind: Step, Target: 2560}}},                             // 2563 setTarget
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2564 setTarget
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2566, Set: 259}}},                                             // 2565 invokeClause
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2571, Callee: 181}}},                                            // 2566 invokeClause
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2568, Set: 41}}},                                              // 2567 invokeClause
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2570, Callee: 181}}},                                            // 2568 invokeClause
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2567}}},                                                         // 2569 invokeClause
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2573}}},                                                         // 2570 invokeClause
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2569}, {Kind: Step, Target: 2572}}},                             // 2571 invokeClause
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2572 invokeClause
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2571}}},                                                         // 2573 invokeClause
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2575, Callee: 133}}},                                            // 2574 invocation
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2576, Set: 40}}},                                              // 2575 invocation
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2577, Callee: 134}}},                                            // 2576 invocation
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2578, Set: 42}}},                                              // 2577 invocation
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2578 invocation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2588, Set: 260}}},                                             // 2579 flush
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2581, Set: 261}}},                                             // 2580 flush
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2582, Callee: 151}}},                                            // 2581 flush
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2583, Set: 77}}},                                              // 2582 flush
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2584, Set: 158}}},                                             // 2583 flush
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2585, Set: 247}}},                                             // 2584 flush
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2586, Callee: 153}}},                                            // 2585 flush
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2589}}},                                                         // 2586 flush
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2589, Set: 262}}},                                             // 2587 flush
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2580}, {Kind: Step, Target: 2587}}},                             // 2588 flush
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2589 flush
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2591, Set: 263}}},                                             // 2590 retry
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2592, Set: 146}}},                                             // 2591 retry
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2593, Set: 264}}},                                             // 2592 retry
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2594, Callee: 151}}},                                            // 2593 retry
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2595, Set: 77}}},                                              // 2594 retry
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2596, Callee: 151}}},                                            // 2595 retry
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2596 retry
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2598, Set: 265}}},                                             // 2597 ackTimeout
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2599, Set: 105}}},                                             // 2598 ackTimeout
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2600, Callee: 151}}},                                            // 2599 ackTimeout
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2600 ackTimeout
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2606, Set: 266}}},                                             // 2601 ackWindow
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2603, Set: 267}}},                                             // 2602 ackWindow
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2604, Set: 77}}},                                              // 2603 ackWindow
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2606, Callee: 149}}},                                            // 2604 ackWindow
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2601}, {Kind: Step, Target: 2602}}},                             // 2605 ackWindow
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2606 ackWindow
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2608, Set: 32}}},                                              // 2607 messageError
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2609, Set: 71}}},                                              // 2608 messageError
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2624, Set: 268}}},                                             // 2609 messageError
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2625, Set: 269}}},                                             // 2610 messageError
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2625, Set: 270}}},                                             // 2611 messageError
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2613, Set: 110}}},                                             // 2612 messageError
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2614, Set: 28}}},                                              // 2613 messageError
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2615, Callee: 331}}},                                            // 2614 messageError
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2616, Set: 16}}},                                              // 2615 messageError
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2621, Callee: 187}}},                                            // 2616 messageError
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2618, Set: 41}}},                                              // 2617 messageError
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2620, Callee: 187}}},                                            // 2618 messageError
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2617}}},                                                         // 2619 messageError
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2623}}},                                                         // 2620 messageError
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2619}, {Kind: Step, Target: 2622}}},                             // 2621 messageError
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2625}}},                                                         // 2622 messageError
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2621}}},                                                         // 2623 messageError
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2610}, {Kind: Step, Target: 2611}, {Kind: Step, Target: 2612}}}, // 2624 messageError
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2625 messageError
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2627, Callee: 314}}},                                            // 2626 errorSet
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2628, Set: 182}}},                                             // 2627 errorSet
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2629, Callee: 128}}},                                            // 2628 errorSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2629 errorSet
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2631, Set: 32}}},                                              // 2630 generalError
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2632, Set: 271}}},                                             // 2631 generalError
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2633, Set: 268}}},                                             // 2632 generalError
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2634, Set: 272}}},                                             // 2633 generalError
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2634 generalError
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2636, Set: 28}}},                                              // 2635 route
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2637, Callee: 331}}},                                            // 2636 route
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2638, Callee: 174}}},                                            // 2637 route
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2639, Callee: 182}}},                                            // 2638 route
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2640, Callee: 186}}},                                            // 2639 route
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2640 route
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2642, Set: 28}}},                                              // 2641 entryRoute
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2643, Callee: 331}}},                                            // 2642 entryRoute
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2644, Callee: 174}}},                                            // 2643 entryRoute
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2645, Callee: 191}}},                                            // 2644 entryRoute
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2646, Callee: 182}}},                                            // 2645 entryRoute
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2647, Callee: 186}}},                                            // 2646 entryRoute
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2647 entryRoute
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2649, Set: 249}}},                                             // 2648 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2650, Set: 124}}},                                             // 2649 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2660, Callee: 330}}},                                            // 2650 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2652, Set: 16}}},                                              // 2651 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2657, Callee: 192}}},                                            // 2652 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2654, Set: 41}}},                                              // 2653 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2656, Callee: 192}}},                                            // 2654 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2653}}},                                                         // 2655 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2659}}},                                                         // 2656 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2655}, {Kind: Step, Target: 2658}}},                             // 2657 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2661}}},                                                         // 2658 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2657}}},                                                         // 2659 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2651}, {Kind: Step, Target: 2661}}},                             // 2660 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2664}}},                                                         // 2661 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2664, Set: 250}}},                                             // 2662 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2648}, {Kind: Step, Target: 2662}}},                             // 2663 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2664 entryBranch
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2670, Callee: 314}}},                                            // 2665 branchSet
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2667, Set: 114}}},                                             // 2666 branchSet
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2668, Set: 230}}},                                             // 2667 branchSet
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2670, Callee: 314}}},                                            // 2668 branchSet
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2665}, {Kind: Step, Target: 2666}}},                             // 2669 branchSet
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2671}}},                                                         // 2670 branchSet
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2672, Set: 182}}},                                             // 2671 branchSet
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2673, Callee: 128}}},                                            // 2672 branchSet
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2673 branchSet
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2675, Set: 28}}},                                              // 2674 setRoute
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2676, Callee: 331}}},                                            // 2675 setRoute
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2678, Callee: 177}}},                                            // 2676 setRoute
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2679, Callee: 169}}},                                            // 2677 setRoute
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2677}, {Kind: Step, Target: 2679}}},                             // 2678 setRoute
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2680}}},                                                         // 2679 setRoute
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2681, Callee: 182}}},                                            // 2680 setRoute
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2682, Callee: 186}}},                                            // 2681 setRoute
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2682 setRoute
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2684, Set: 28}}},                                              // 2683 windowRoute
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2685, Callee: 331}}},                                            // 2684 windowRoute
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2687, Callee: 177}}},                                            // 2685 windowRoute
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2688, Callee: 169}}},                                            // 2686 windowRoute
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2686}, {Kind: Step, Target: 2688}}},                             // 2687 windowRoute
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2689}}},                                                         // 2688 windowRoute
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2690, Callee: 186}}},                                            // 2689 windowRoute
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2690 windowRoute
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2692, Set: 28}}},                                              // 2691 wasmRoute
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2694, Callee: 331}}},                                            // 2692 wasmRoute
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2695, Callee: 177}}},                                            // 2693 wasmRoute
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2693}, {Kind: Step, Target: 2695}}},                             // 2694 wasmRoute
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2697}}},                                                         // 2695 wasmRoute
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2698, Callee: 169}}},                                            // 2696 wasmRoute
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2696}, {Kind: Step, Target: 2698}}},                             // 2697 wasmRoute
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2699}}},                                                         // 2698 wasmRoute
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2700, Callee: 186}}},                                            // 2699 wasmRoute
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2700 wasmRoute
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2702, Set: 166}}},                                             // 2701 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2703, Callee: 316}}},                                            // 2702 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2704, Set: 30}}},                                              // 2703 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2706, Callee: 165}}},                                            // 2704 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2707, Callee: 168}}},                                            // 2705 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2705}, {Kind: Step, Target: 2707}}},                             // 2706 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2711}}},                                                         // 2707 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2710, Callee: 171}}},                                            // 2708 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2708}}},                                                         // 2709 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2713}}},                                                         // 2710 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2709}, {Kind: Step, Target: 2712}}},                             // 2711 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2715}}},                                                         // 2712 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2711}}},                                                         // 2713 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2716, Callee: 190}}},                                            // 2714 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2714}}},                                                         // 2715 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2717}}},                                                         // 2716 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2715}, {Kind: Step, Target: 2718}}},                             // 2717 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2718 createReingestor
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2720, Set: 166}}},                                             // 2719 alterReingestor
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2721, Callee: 333}}},                                            // 2720 alterReingestor
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2726, Callee: 198}}},                                            // 2721 alterReingestor
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2723, Set: 41}}},                                              // 2722 alterReingestor
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2725, Callee: 198}}},                                            // 2723 alterReingestor
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2722}}},                                                         // 2724 alterReingestor
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2728}}},                                                         // 2725 alterReingestor
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2724}, {Kind: Step, Target: 2727}}},                             // 2726 alterReingestor
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2727 alterReingestor
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2726}}},                                                         // 2728 alterReingestor
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2734, Callee: 199}}},                                            // 2729 reingestorOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2731, Set: 273}}},                                             // 2730 reingestorOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2732, Set: 274}}},                                             // 2731 reingestorOperation
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2734, Callee: 190}}},                                            // 2732 reingestorOperation
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2729}, {Kind: Step, Target: 2730}}},                             // 2733 reingestorOperation
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2734 reingestorOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2764, Callee: 200}}},                                            // 2735 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2737, Set: 16}}},                                              // 2736 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2738, Set: 248}}},                                             // 2737 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2764, Callee: 169}}},                                            // 2738 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2740, Set: 52}}},                                              // 2739 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2741, Set: 248}}},                                             // 2740 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2764, Set: 181}}},                                             // 2741 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2743, Set: 50}}},                                              // 2742 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2744, Set: 121}}},                                             // 2743 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2745, Set: 122}}},                                             // 2744 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2746, Callee: 331}}},                                            // 2745 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2747, Callee: 172}}},                                            // 2746 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2764}}},                                                         // 2747 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2749, Set: 52}}},                                              // 2748 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2750, Set: 121}}},                                             // 2749 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2751, Set: 122}}},                                             // 2750 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2764, Callee: 331}}},                                            // 2751 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2753, Set: 2}}},                                               // 2752 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2754, Set: 121}}},                                             // 2753 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2755, Set: 122}}},                                             // 2754 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2756, Callee: 331}}},                                            // 2755 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2757, Set: 16}}},                                              // 2756 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2758, Callee: 172}}},                                            // 2757 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2764}}},                                                         // 2758 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2760, Set: 52}}},                                              // 2759 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2761, Set: 274}}},                                             // 2760 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2762, Set: 28}}},                                              // 2761 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2764, Callee: 331}}},                                            // 2762 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2735}, {Kind: Step, Target: 2736}, {Kind: Step, Target: 2739}, {Kind: Step, Target: 2742}, {Kind: Step, Target: 2748}, {Kind: Step, Target: 2752}, {Kind: Step, Target: 2759}}}, // 2763 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                              // 2764 nodeOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2766, Set: 50}}},                  // 2765 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2767, Set: 30}}},                  // 2766 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2769, Callee: 331}}},                // 2767 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2770, Callee: 169}}},                // 2768 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2768}, {Kind: Step, Target: 2770}}}, // 2769 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2790}}},                             // 2770 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2772, Set: 52}}},                  // 2771 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2773, Set: 30}}},                  // 2772 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2790, Callee: 331}}},                // 2773 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2775, Set: 2}}},                   // 2774 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2776, Set: 30}}},                  // 2775 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2781, Callee: 331}}},                // 2776 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2778, Set: 16}}},                  // 2777 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2782, Callee: 169}}},                // 2778 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2780, Set: 52}}},                  // 2779 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2782, Set: 181}}},                 // 2780 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2777}, {Kind: Step, Target: 2779}}}, // 2781 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2790}}},                             // 2782 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2784, Set: 16}}},                  // 2783 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2790, Callee: 167}}},                // 2784 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2786, Set: 52}}},                  // 2785 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2790, Set: 246}}},                 // 2786 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2788, Set: 16}}},                  // 2787 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2790, Callee: 148}}},                // 2788 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2765}, {Kind: Step, Target: 2771}, {Kind: Step, Target: 2774}, {Kind: Step, Target: 2783}, {Kind: Step, Target: 2785}, {Kind: Step, Target: 2787}}}, // 2789 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2790 inputOperation
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2792, Set: 162}}},                                             // 2791 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2793, Callee: 316}}},                                            // 2792 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2794, Set: 30}}},                                              // 2793 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2796, Callee: 165}}},                                            // 2794 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2797, Callee: 168}}},                                            // 2795 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2795}, {Kind: Step, Target: 2797}}},                             // 2796 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2799}}},                                                         // 2797 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2800, Callee: 202}}},                                            // 2798 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2798}, {Kind: Step, Target: 2800}}},                             // 2799 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2801}}},                                                         // 2800 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2805, Callee: 170}}},                                            // 2801 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2804, Callee: 171}}},                                            // 2802 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2802}}},                                                         // 2803 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2807}}},                                                         // 2804 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2803}, {Kind: Step, Target: 2806}}},                             // 2805 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2809}}},                                                         // 2806 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2805}}},                                                         // 2807 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2810, Callee: 189}}},                                            // 2808 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2808}}},                                                         // 2809 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2811}}},                                                         // 2810 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2809}, {Kind: Step, Target: 2812}}},                             // 2811 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2812 createJunction
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2814, Set: 275}}},                                             // 2813 unnest
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2819, Callee: 203}}},                                            // 2814 unnest
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2816, Set: 41}}},                                              // 2815 unnest
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2818, Callee: 203}}},                                            // 2816 unnest
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2815}}},                                                         // 2817 unnest
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2821}}},                                                         // 2818 unnest
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2817}, {Kind: Step, Target: 2820}}},                             // 2819 unnest
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2820 unnest
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2819}}},                                                         // 2821 unnest
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2825, Callee: 319}}},                                            // 2822 unnestedList
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2824, Set: 80}}},                                              // 2823 unnestedList
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2826, Callee: 318}}},                                            // 2824 unnestedList
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2823}, {Kind: Step, Target: 2826}}},                             // 2825 unnestedList
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2826 unnestedList
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2828, Set: 163}}},                                             // 2827 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2829, Callee: 316}}},                                            // 2828 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2830, Set: 30}}},                                              // 2829 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2832, Callee: 165}}},                                            // 2830 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2833, Callee: 168}}},                                            // 2831 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2831}, {Kind: Step, Target: 2833}}},                             // 2832 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2834}}},                                                         // 2833 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2835, Callee: 205}}},                                            // 2834 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2836, Callee: 206}}},                                            // 2835 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2840, Callee: 170}}},                                            // 2836 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2839, Callee: 171}}},                                            // 2837 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2837}}},                                                         // 2838 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2842}}},                                                         // 2839 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2838}, {Kind: Step, Target: 2841}}},                             // 2840 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2844}}},                                                         // 2841 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2840}}},                                                         // 2842 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2845, Callee: 189}}},                                            // 2843 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2843}}},                                                         // 2844 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2846}}},                                                         // 2845 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2844}, {Kind: Step, Target: 2847}}},                             // 2846 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2847 createDeduplicator
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2849, Set: 276}}},                                             // 2848 deduplicateOn
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2850, Set: 32}}},                                              // 2849 deduplicateOn
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2855, Callee: 128}}},                                            // 2850 deduplicateOn
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2852, Set: 41}}},                                              // 2851 deduplicateOn
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2854, Callee: 128}}},                                            // 2852 deduplicateOn
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2851}}},                                                         // 2853 deduplicateOn
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2857}}},                                                         // 2854 deduplicateOn
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2853}, {Kind: Step, Target: 2856}}},                             // 2855 deduplicateOn
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 2856 deduplicateOn
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2855}}},                                                         // 2857 deduplicateOn
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2859, Set: 77}}},                                              // 2858 maxTime
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2860, Set: 21}}},                                              // 2859 maxTime
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2861, Callee: 151}}},                                            // 2860 maxTime
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2861 maxTime
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2863, Set: 167}}},                                             // 2862 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2864, Callee: 316}}},                                            // 2863 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2865, Set: 30}}},                                              // 2864 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2867, Callee: 165}}},                                            // 2865 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2868, Callee: 168}}},                                            // 2866 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2866}, {Kind: Step, Target: 2868}}},                             // 2867 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2869}}},                                                         // 2868 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2870, Callee: 208}}},                                            // 2869 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2871, Callee: 206}}},                                            // 2870 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2875, Callee: 170}}},                                            // 2871 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2874, Callee: 171}}},                                            // 2872 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2872}}},                                                         // 2873 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2877}}},                                                         // 2874 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2873}, {Kind: Step, Target: 2876}}},                             // 2875 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2879}}},                                                         // 2876 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2875}}},                                                         // 2877 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2880, Callee: 189}}},                                            // 2878 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2878}}},                                                         // 2879 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2881}}},                                                         // 2880 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2879}, {Kind: Step, Target: 2882}}},                             // 2881 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 2882 createReorderer
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2884, Set: 124}}},                                             // 2883 orderBy
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2889, Callee: 128}}},                                            // 2884 orderBy
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2886, Set: 41}}},                                              // 2885 orderBy
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2888, Callee: 128}}},                                            // 2886 orderBy
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2885}}},                                                         // 2887 orderBy
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2891}}},                                                         // 2888 orderBy
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2887}, {Kind: Step, Target: 2890}}},                             // 2889 orderBy
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 2890 orderBy
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2889}}},                                                         // 2891 orderBy
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2899, Callee: 199}}},                                            // 2892 processorOperation
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2894, Set: 16}}},                                              // 2893 processorOperation
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2899, Callee: 170}}},                                            // 2894 processorOperation
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2896, Set: 273}}},                                             // 2895 processorOperation
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2897, Set: 274}}},                                             // 2896 processorOperation
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2899, Callee: 189}}},                                            // 2897 processorOperation
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2892}, {Kind: Step, Target: 2893}, {Kind: Step, Target: 2895}}}, // 2898 processorOperation
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 2899 processorOperation
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2901, Set: 162}}},                                             // 2900 alterJunction
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2902, Callee: 334}}},                                            // 2901 alterJunction
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2907, Callee: 209}}},                                            // 2902 alterJunction
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2904, Set: 41}}},                                              // 2903 alterJunction
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2906, Callee: 209}}},                                            // 2904 alterJunction
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2903}}},                                                         // 2905 alterJunction
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2909}}},                                                         // 2906 alterJunction
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2905}, {Kind: Step, Target: 2908}}},                             // 2907 alterJunction
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 2908 alterJunction
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2907}}},                                                         // 2909 alterJunction
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2911, Set: 163}}},                                             // 2910 alterDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2912, Callee: 335}}},                                            // 2911 alterDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2917, Callee: 212}}},                                            // 2912 alterDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2914, Set: 41}}},                                              // 2913 alterDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2916, Callee: 212}}},                                            // 2914 alterDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2913}}},                                                         // 2915 alterDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2919}}},                                                         // 2916 alterDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2915}, {Kind: Step, Target: 2918}}},                             // 2917 alterDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 2918 alterDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2917}}},                                                         // 2919 alterDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2926, Callee: 209}}},                                            // 2920 deduplicatorOperation
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 2922, Set: 16}}},                                              // 2921 deduplicatorOperation
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2926, Callee: 205}}},                                            // 2922 deduplicatorOperation
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 2924, Set: 16}}},                                              // 2923 deduplicatorOperation
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2926, Callee: 206}}},                                            // 2924 deduplicatorOperation
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 2920}, {Kind: Step, Target: 2921}, {Kind: Step, Target: 2923}}}, // 2925 deduplicatorOperation
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 2926 deduplicatorOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 2928, Set: 167}}},                                             // 2927 alterReorderer
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2929, Callee: 336}}},                                            // 2928 alterReorderer
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2934, Callee: 214}}},                                            // 2929 alterReorderer
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 2931, Set: 41}}},                                              // 2930 alterReorderer
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2933, Callee: 214}}},                                            // 2931 alterReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2930}}},                                                         // 2932 alterReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2936}}},                                                         // 2933 alterReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2932}, {Kind: Step, Target: 2935}}},                             // 2934 alterReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 2935 alterReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2934}}},                                                         // 2936 alterReorderer
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 209}}},                                            // 2937 reordererOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2939, Set: 16}}},                                              // 2938 reordererOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 208}}},                                            // 2939 reordererOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2941, Set: 16}}},                                              // 2940 reordererOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 206}}},                                            // 2941 reordererOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2937}, {Kind: Step, Target: 2938}, {Kind: Step, Target: 2940}}}, // 2942 reordererOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 2943 reordererOperation
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 2945, Set: 164}}},                                             // 2944 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 2946, Set: 91}}},                                              // 2945 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2947, Callee: 316}}},                                            // 2946 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 2948, Set: 30}}},                                              // 2947 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2950, Callee: 165}}},                                            // 2948 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2951, Callee: 168}}},                                            // 2949 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2949}, {Kind: Step, Target: 2951}}},                             // 2950 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2952}}},                                                         // 2951 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2953, Callee: 216}}},                                            // 2952 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2957, Callee: 170}}},                                            // 2953 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2956, Callee: 171}}},                                            // 2954 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2954}}},                                                         // 2955 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2959}}},                                                         // 2956 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2955}, {Kind: Step, Target: 2958}}},                             // 2957 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2961}}},                                                         // 2958 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2957}}},                                                         // 2959 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2962, Callee: 194}}},                                            // 2960 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2960}}},                                                         // 2961 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2963}}},                                                         // 2962 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2961}, {Kind: Step, Target: 2964}}},                             // 2963 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 2964 createWindow
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2966, Set: 277}}},                                             // 2965 windowExtent
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2967, Callee: 220}}},                                            // 2966 windowExtent
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2968, Set: 278}}},                                             // 2967 windowExtent
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2970, Callee: 220}}},                                            // 2968 windowExtent
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2971, Callee: 217}}},                                            // 2969 windowExtent
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2969}, {Kind: Step, Target: 2971}}},                             // 2970 windowExtent
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 2971 windowExtent
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2974, Set: 279}}},                                             // 2972 windowAlignment
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 2975, Callee: 218}}},                                            // 2973 windowAlignment
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 2973}, {Kind: Step, Target: 2975}}},                             // 2974 windowAlignment
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 2977}}},                                                         // 2975 windowAlignment
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 2978, Callee: 219}}},                                            // 2976 windowAlignment
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 2976}, {Kind: Step, Target: 2978}}},                             // 2977 windowAlignment
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 2978 windowAlignment
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2980, Set: 280}}},                                             // 2979 windowOffset
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2981, Callee: 151}}},                                            // 2980 windowOffset
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 2981 windowOffset
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 2983, Set: 281}}},                                             // 2982 windowLateness
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 2984, Callee: 151}}},                                            // 2983 windowLateness
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 2984 windowLateness
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2987, Callee: 221}}},                                            // 2985 windowBounds
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2988, Callee: 222}}},                                            // 2986 windowBounds
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2986}, {Kind: Step, Target: 2988}}},                             // 2987 windowBounds
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2994}}},                                                         // 2988 windowBounds
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2991, Callee: 222}}},                                            // 2989 windowBounds
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2992, Callee: 221}}},                                            // 2990 windowBounds
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2990}, {Kind: Step, Target: 2992}}},                             // 2991 windowBounds
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2994}}},                                                         // 2992 windowBounds
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2985}, {Kind: Step, Target: 2989}}},                             // 2993 windowBounds
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 2994 windowBounds
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2996, Callee: 150}}},                                            // 2995 messageBound
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2997, Set: 282}}},                                             // 2996 messageBound
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 2997 messageBound
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 2999, Callee: 151}}},                                            // 2998 durationBound
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3000, Set: 283}}},                                             // 2999 durationBound
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3000 durationBound
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3002, Set: 168}}},                                             // 3001 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3003, Callee: 316}}},                                            // 3002 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3004, Set: 284}}},                                             // 3003 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3005, Set: 30}}},                                              // 3004 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3006, Callee: 165}}},                                            // 3005 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3007, Set: 285}}},                                             // 3006 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3008, Set: 30}}},                                              // 3007 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3009, Callee: 165}}},                                            // 3008 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3010, Set: 286}}},                                             // 3009 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3011, Callee: 169}}},                                            // 3010 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3012, Set: 287}}},                                             // 3011 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3013, Set: 288}}},                                             // 3012 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3014, Callee: 206}}},                                            // 3013 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3015, Set: 32}}},                                              // 3014 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3016, Set: 289}}},                                             // 3015 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3017, Set: 105}}},                                             // 3016 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3018, Callee: 224}}},                                            // 3017 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3019, Set: 41}}},                                              // 3018 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3020, Callee: 224}}},                                            // 3019 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3024, Callee: 170}}},                                            // 3020 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3023, Callee: 171}}},                                            // 3021 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3021}}},                                                         // 3022 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3026}}},                                                         // 3023 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3022}, {Kind: Step, Target: 3025}}},                             // 3024 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3028}}},                                                         // 3025 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3024}}},                                                         // 3026 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3029, Callee: 193}}},                                            // 3027 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3027}}},                                                         // 3028 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3030}}},                                                         // 3029 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3028}, {Kind: Step, Target: 3031}}},                             // 3030 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3031 createCorrelator
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3037, Set: 52}}},                                              // 3032 timeoutAction
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3034, Set: 110}}},                                             // 3033 timeoutAction
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3035, Set: 28}}},                                              // 3034 timeoutAction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3037, Callee: 331}}},                                            // 3035 timeoutAction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3032}, {Kind: Step, Target: 3033}}},                             // 3036 timeoutAction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3037 timeoutAction
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3039, Set: 89}}},                                              // 3038 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3040, Callee: 316}}},                                            // 3039 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3041, Set: 30}}},                                              // 3040 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3043, Callee: 165}}},                                            // 3041 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3044, Callee: 168}}},                                            // 3042 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3042}, {Kind: Step, Target: 3044}}},                             // 3043 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3045}}},                                                         // 3044 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3046, Set: 70}}},                                              // 3045 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3047, Callee: 157}}},                                            // 3046 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3048, Set: 290}}},                                             // 3047 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3049, Set: 20}}},                                              // 3048 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3050, Set: 291}}},                                             // 3049 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3051, Set: 244}}},                                             // 3050 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3056, Callee: 226}}},                                            // 3051 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3053, Set: 41}}},                                              // 3052 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3055, Callee: 226}}},                                            // 3053 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3052}}},                                                         // 3054 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3058}}},                                                         // 3055 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3054}, {Kind: Step, Target: 3057}}},                             // 3056 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3060}}},                                                         // 3057 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3056}}},                                                         // 3058 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3061, Set: 41}}},                                              // 3059 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3059}, {Kind: Step, Target: 3061}}},                             // 3060 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3062}}},                                                         // 3061 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3063, Set: 245}}},                                             // 3062 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3064, Set: 292}}},                                             // 3063 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3065, Set: 39}}},                                              // 3064 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3066, Set: 244}}},                                             // 3065 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3071, Callee: 227}}},                                            // 3066 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3068, Set: 41}}},                                              // 3067 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3070, Callee: 227}}},                                            // 3068 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3067}}},                                                         // 3069 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3073}}},                                                         // 3070 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3069}, {Kind: Step, Target: 3072}}},                             // 3071 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3075}}},                                                         // 3072 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3071}}},                                                         // 3073 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3076, Set: 41}}},                                              // 3074 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3074}, {Kind: Step, Target: 3076}}},                             // 3075 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3077}}},                                                         // 3076 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3078, Set: 245}}},                                             // 3077 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3082, Callee: 170}}},                                            // 3078 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3081, Callee: 171}}},                                            // 3079 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3079}}},                                                         // 3080 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3084}}},                                                         // 3081 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3080}, {Kind: Step, Target: 3083}}},                             // 3082 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3086}}},                                                         // 3083 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3082}}},                                                         // 3084 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3087, Callee: 189}}},                                            // 3085 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3085}}},                                                         // 3086 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3088}}},                                                         // 3087 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3086}, {Kind: Step, Target: 3089}}},                             // 3088 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3089 createInferencer
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3091, Callee: 227}}},                                            // 3090 tensorInput
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3092, Set: 182}}},                                             // 3091 tensorInput
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3093, Callee: 128}}},                                            // 3092 tensorInput
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3093 tensorInput
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3095, Set: 20}}},                                              // 3094 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3096, Set: 293}}},                                             // 3095 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3097, Set: 294}}},                                             // 3096 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3098, Set: 46}}},                                              // 3097 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3099, Set: 295}}},                                             // 3098 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3100, Set: 47}}},                                              // 3099 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3109, Set: 222}}},                                             // 3100 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3106, Callee: 228}}},                                            // 3101 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3103, Set: 41}}},                                              // 3102 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3105, Callee: 228}}},                                            // 3103 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3102}}},                                                         // 3104 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3108}}},                                                         // 3105 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3104}, {Kind: Step, Target: 3107}}},                             // 3106 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3110}}},                                                         // 3107 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3106}}},                                                         // 3108 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3101}, {Kind: Step, Target: 3110}}},                             // 3109 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3111}}},                                                         // 3110 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3112, Set: 223}}},                                             // 3111 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3112 tensorDeclaration
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3117, Callee: 33}}},                                             // 3113 tensorDimension
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3117, Set: 296}}},                                             // 3114 tensorDimension
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3117, Set: 158}}},                                             // 3115 tensorDimension
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3113}, {Kind: Step, Target: 3114}, {Kind: Step, Target: 3115}}}, // 3116 tensorDimension
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3117 tensorDimension
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3119, Set: 90}}},                                              // 3118 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3120, Set: 91}}},                                              // 3119 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3121, Callee: 316}}},                                            // 3120 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3122, Set: 30}}},                                              // 3121 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3124, Callee: 165}}},                                            // 3122 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3125, Callee: 168}}},                                            // 3123 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3123}, {Kind: Step, Target: 3125}}},                             // 3124 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3126}}},                                                         // 3125 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3127, Set: 70}}},                                              // 3126 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3128, Callee: 157}}},                                            // 3127 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3129, Set: 290}}},                                             // 3128 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3130, Set: 20}}},                                              // 3129 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3131, Set: 77}}},                                              // 3130 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3132, Set: 78}}},                                              // 3131 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3133, Callee: 149}}},                                            // 3132 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3134, Set: 77}}},                                              // 3133 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3135, Set: 297}}},                                             // 3134 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3136, Callee: 153}}},                                            // 3135 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3140, Callee: 170}}},                                            // 3136 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3139, Callee: 171}}},                                            // 3137 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3137}}},                                                         // 3138 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3142}}},                                                         // 3139 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3138}, {Kind: Step, Target: 3141}}},                             // 3140 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3144}}},                                                         // 3141 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3140}}},                                                         // 3142 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3145, Callee: 195}}},                                            // 3143 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3143}}},                                                         // 3144 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3146}}},                                                         // 3145 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3144}, {Kind: Step, Target: 3147}}},                             // 3146 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3152}}},                                                         // 3147 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3149, Set: 32}}},                                              // 3148 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3150, Set: 298}}},                                             // 3149 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3151, Set: 122}}},                                             // 3150 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3153, Set: 299}}},                                             // 3151 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3148}, {Kind: Step, Target: 3153}}},                             // 3152 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3154}}},                                                         // 3153 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3155, Set: 32}}},                                              // 3154 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3156, Set: 300}}},                                             // 3155 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3157, Set: 268}}},                                             // 3156 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3158, Set: 272}}},                                             // 3157 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3158 createWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3160, Set: 299}}},                                             // 3159 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3161, Set: 90}}},                                              // 3160 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3162, Set: 91}}},                                              // 3161 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3163, Callee: 340}}},                                            // 3162 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3167, Set: 122}}},                                             // 3163 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3165, Set: 37}}},                                              // 3164 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3166, Set: 4}}},                                               // 3165 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3168, Callee: 347}}},                                            // 3166 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3164}, {Kind: Step, Target: 3168}}},                             // 3167 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3169}}},                                                         // 3168 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3186, Set: 38}}},                                              // 3169 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3187, Set: 250}}},                                             // 3170 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3172, Set: 255}}},                                             // 3171 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3187, Set: 301}}},                                             // 3172 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3174, Set: 114}}},                                             // 3173 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3175, Set: 302}}},                                             // 3174 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3176, Set: 244}}},                                             // 3175 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3181, Callee: 231}}},                                            // 3176 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3178, Set: 41}}},                                              // 3177 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3180, Callee: 231}}},                                            // 3178 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3177}}},                                                         // 3179 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3183}}},                                                         // 3180 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3179}, {Kind: Step, Target: 3182}}},                             // 3181 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3184}}},                                                         // 3182 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3181}}},                                                         // 3183 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3185, Set: 245}}},                                             // 3184 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3187}}},                                                         // 3185 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3170}, {Kind: Step, Target: 3171}, {Kind: Step, Target: 3173}}}, // 3186 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3187 resetWasm
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3189, Callee: 319}}},                                            // 3188 branchValue
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3190, Set: 182}}},                                             // 3189 branchValue
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3191, Callee: 232}}},                                            // 3190 branchValue
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3191 branchValue
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3193, Set: 215}}},                                             // 3192 signedLiteral
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3196, Callee: 233}}},                                            // 3193 signedLiteral
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3196, Callee: 156}}},                                            // 3194 signedLiteral
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3192}, {Kind: Step, Target: 3194}}},                             // 3195 signedLiteral
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3196 signedLiteral
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3198, Set: 23}}},                                              // 3197 number
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3198 number
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3200, Set: 169}}},                                             // 3199 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3201, Callee: 316}}},                                            // 3200 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3202, Set: 70}}},                                              // 3201 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3203, Set: 121}}},                                             // 3202 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3204, Set: 122}}},                                             // 3203 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3205, Callee: 331}}},                                            // 3204 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3206, Set: 261}}},                                             // 3205 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3207, Callee: 151}}},                                            // 3206 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3209, Callee: 170}}},                                            // 3207 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3210, Callee: 193}}},                                            // 3208 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3208}}},                                                         // 3209 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3211}}},                                                         // 3210 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3209}, {Kind: Step, Target: 3212}}},                             // 3211 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3212 createGenerator
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3214, Set: 169}}},                                             // 3213 alterGenerator
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3215, Callee: 341}}},                                            // 3214 alterGenerator
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3220, Callee: 236}}},                                            // 3215 alterGenerator
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3217, Set: 41}}},                                              // 3216 alterGenerator
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3219, Callee: 236}}},                                            // 3217 alterGenerator
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3216}}},                                                         // 3218 alterGenerator
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3222}}},                                                         // 3219 alterGenerator
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3218}, {Kind: Step, Target: 3221}}},                             // 3220 alterGenerator
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3221 alterGenerator
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3220}}},                                                         // 3222 alterGenerator
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3224, Set: 16}}},                                              // 3223 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3225, Set: 121}}},                                             // 3224 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3226, Set: 122}}},                                             // 3225 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3240, Callee: 331}}},                                            // 3226 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3228, Set: 16}}},                                              // 3227 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3229, Set: 261}}},                                             // 3228 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3240, Callee: 151}}},                                            // 3229 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3231, Set: 16}}},                                              // 3230 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3240, Callee: 170}}},                                            // 3231 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3233, Set: 273}}},                                             // 3232 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3234, Set: 274}}},                                             // 3233 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3240, Callee: 193}}},                                            // 3234 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3236, Set: 52}}},                                              // 3235 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3237, Set: 274}}},                                             // 3236 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3238, Set: 28}}},                                              // 3237 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3240, Callee: 331}}},                                            // 3238 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3223}, {Kind: Step, Target: 3227}, {Kind: Step, Target: 3230}, {Kind: Step, Target: 3232}, {Kind: Step, Target: 3235}}}, // 3239 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3240 generatorOperation
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3243, Callee: 268}}},                                            // 3241 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3241}, {Kind: Step, Target: 3243}}},                             // 3242 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3244}}},                                                         // 3243 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3245, Set: 161}}},                                             // 3244 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3246, Callee: 316}}},                                            // 3245 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3247, Set: 30}}},                                              // 3246 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3249, Callee: 240}}},                                            // 3247 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3250, Callee: 241}}},                                            // 3248 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3248}, {Kind: Step, Target: 3250}}},                             // 3249 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3252}}},                                                         // 3250 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3253, Callee: 168}}},                                            // 3251 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3251}, {Kind: Step, Target: 3253}}},                             // 3252 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3255}}},                                                         // 3253 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3256, Callee: 190}}},                                            // 3254 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3254}}},                                                         // 3255 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3257}}},                                                         // 3256 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3255}, {Kind: Step, Target: 3258}}},                             // 3257 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3259}}},                                                         // 3258 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3260, Callee: 238}}},                                            // 3259 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3260 createIngestor
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3262, Set: 32}}},                                              // 3261 ingestError
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3263, Set: 271}}},                                             // 3262 ingestError
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3267, Set: 268}}},                                             // 3263 ingestError
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3268, Set: 269}}},                                             // 3264 ingestError
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3268, Set: 270}}},                                             // 3265 ingestError
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3268, Callee: 239}}},                                            // 3266 ingestError
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3264}, {Kind: Step, Target: 3265}, {Kind: Step, Target: 3266}}}, // 3267 ingestError
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3268 ingestError
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3270, Set: 110}}},                                             // 3269 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3271, Set: 28}}},                                              // 3270 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3281, Callee: 331}}},                                            // 3271 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3273, Set: 16}}},                                              // 3272 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3278, Callee: 187}}},                                            // 3273 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3275, Set: 41}}},                                              // 3274 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3277, Callee: 187}}},                                            // 3275 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3274}}},                                                         // 3276 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3280}}},                                                         // 3277 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3276}, {Kind: Step, Target: 3279}}},                             // 3278 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3282}}},                                                         // 3279 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3278}}},                                                         // 3280 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3272}, {Kind: Step, Target: 3282}}},                             // 3281 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3282 generalRoute
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3285, Callee: 242}}},                                            // 3283 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3286, Callee: 266}}},                                            // 3284 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3284}, {Kind: Step, Target: 3286}}},                             // 3285 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3287}}},                                                         // 3286 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3288, Set: 148}}},                                             // 3287 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3289, Set: 70}}},                                              // 3288 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3290, Callee: 324}}},                                            // 3289 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3296}}},                                                         // 3290 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3293, Callee: 258}}},                                            // 3291 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3294, Callee: 266}}},                                            // 3292 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3292}, {Kind: Step, Target: 3294}}},                             // 3293 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3296}}},                                                         // 3294 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3283}, {Kind: Step, Target: 3291}}},                             // 3295 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3296 ingestOrigin
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3301, Set: 125}}},                                             // 3297 timestamp
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3302, Set: 19}}},                                              // 3298 timestamp
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3300, Set: 18}}},                                              // 3299 timestamp
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3302, Callee: 319}}},                                            // 3300 timestamp
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3298}, {Kind: Step, Target: 3299}}},                             // 3301 timestamp
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3302 timestamp
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3317, Callee: 243}}},                                            // 3303 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3317, Callee: 246}}},                                            // 3304 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3317, Callee: 247}}},                                            // 3305 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3317, Callee: 248}}},                                            // 3306 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3317, Callee: 249}}},                                            // 3307 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3317, Callee: 250}}},                                            // 3308 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3317, Callee: 251}}},                                            // 3309 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3317, Callee: 252}}},                                            // 3310 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3317, Callee: 253}}},                                            // 3311 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3317, Callee: 254}}},                                            // 3312 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3317, Callee: 255}}},                                            // 3313 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3317, Callee: 256}}},                                            // 3314 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3317, Callee: 257}}},                                            // 3315 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3303}, {Kind: Step, Target: 3304}, {Kind: Step, Target: 3305}, {Kind: Step, Target: 3306}, {Kind: Step, Target: 3307}, {Kind: Step, Target: 3308}, {Kind: Step, Target: 3309}, {Kind: Step, Target: 3310}, {Kind: Step, Target: 3311}, {Kind: Step, Target: 3312}, {Kind: Step, Target: 3313}, {Kind: Step, Target: 3314}, {Kind: Step, Target: 3315}}}, // 3316 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                                                      // 3317 ingestSource
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3319, Set: 126}}},                                                                         // 3318 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3320, Callee: 326}}},                                                                        // 3319 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3321, Set: 303}}},                                                                         // 3320 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3322, Callee: 155}}},                                                                        // 3321 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3323, Set: 280}}},                                                                         // 3322 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3324, Set: 124}}},                                                                         // 3323 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3326, Callee: 245}}},                                                                        // 3324 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3327, Callee: 259}}},                                                                        // 3325 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3325}, {Kind: Step, Target: 3327}}},                                                         // 3326 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3329}}},                                                                                     // 3327 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3330, Callee: 244}}},                                                                        // 3328 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3328}, {Kind: Step, Target: 3330}}},                                                         // 3329 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3331}}},                                                                                     // 3330 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3332, Set: 60}}},                                                                          // 3331 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3333, Callee: 260}}},                                                                        // 3332 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                                                      // 3333 kafkaSource
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3335, Set: 32}}},                                                                          // 3334 tombstoneRule
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3336, Set: 304}}},                                                                         // 3335 tombstoneRule
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3337, Set: 305}}},                                                                         // 3336 tombstoneRule
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                                                      // 3337 tombstoneRule
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3339, Set: 306}}},                                                                         // 3338 kafkaOffset
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3340, Set: 307}}},                                                                         // 3339 kafkaOffset
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 155}}},                                                                        // 3340 kafkaOffset
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3343, Set: 4}}},                                                                           // 3341 kafkaOffset
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3338}, {Kind: Step, Target: 3341}}},                                                         // 3342 kafkaOffset
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                                                      // 3343 kafkaOffset
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3345, Set: 127}}},                                                                         // 3344 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3346, Callee: 326}}},                                                                        // 3345 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3347, Set: 308}}},                                                                         // 3346 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3348, Callee: 155}}},                                                                        // 3347 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3349, Set: 309}}},                                                                         // 3348 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3350, Set: 307}}},                                                                         // 3349 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3351, Callee: 155}}},                                                                        // 3350 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3352, Callee: 259}}},                                                                        // 3351 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3353, Set: 60}}},                                                                          // 3352 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3354, Callee: 265}}},                                                                        // 3353 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                                                      // 3354 natsSource
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3356, Set: 96}}},                                                                          // 3355 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3357, Callee: 328}}},                                                                        // 3356 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3365, Set: 60}}},                                                                          // 3357 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3366, Callee: 265}}},                                                                        // 3358 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3360, Set: 265}}},                                                                         // 3359 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3361, Set: 267}}},                                                                         // 3360 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3362, Set: 77}}},                                                                          // 3361 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3363, Callee: 149}}},                                                                        // 3362 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3364, Callee: 184}}},                                                                        // 3363 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3366}}},                                                                                     // 3364 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3358}, {Kind: Step, Target: 3359}}},                                                         // 3365 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                                                      // 3366 endpointSource
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3368, Set: 98}}},                                                                          // 3367 httpSource
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3369, Callee: 326}}},                                                                        // 3368 httpSource
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3370, Set: 310}}},                                                                         // 3369 httpSource
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3371, Callee: 151}}},                                                                        // 3370 httpSource
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                                                      // 3371 httpSource
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3373, Set: 130}}},                                                                         // 3372 prometheusSource
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3374, Callee: 326}}},                                                                        // 3373 prometheusSource
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3375, Set: 311}}},                                                                         // 3374 prometheusSource
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3376, Set: 20}}},                                                                          // 3375 prometheusSource
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3377, Set: 310}}},                                                                         // 3376 prometheusSource
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3378, Callee: 151}}},                                                                        // 3377 prometheusSource
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                                                      // 3378 prometheusSource
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3380, Set: 128}}},                                                                         // 3379 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3381, Callee: 326}}},                                                                        // 3380 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3382, Set: 303}}},                                                                         // 3381 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3383, Callee: 155}}},                                                                        // 3382 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3384, Set: 156}}},                                                                         // 3383 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3386, Callee: 155}}},                                                                        // 3384 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3387, Callee: 259}}},                                                                        // 3385 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3385}, {Kind: Step, Target: 3387}}},                                                         // 3386 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3388}}},                                                                                     // 3387 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3389, Set: 60}}},                                                                          // 3388 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3390, Callee: 260}}},                                                                        // 3389 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                                                      // 3390 pulsarSource
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3392, Set: 131}}},                                                                         // 3391 rabbitmqSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3393, Callee: 326}}},                                                                        // 3392 rabbitmqSource
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3394, Set: 309}}},                                                                         // 3393 rabbitmqSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3396, Callee: 155}}},                                                                        // 3394 rabbitmqSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3397, Callee: 259}}},                                                                        // 3395 rabbitmqSource
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3395}, {Kind: Step, Target: 3397}}},                                                         // 3396 rabbitmqSource
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3398}}},                                                                                     // 3397 rabbitmqSource
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3399, Set: 60}}},                                                                          // 3398 rabbitmqSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3400, Callee: 263}}},                                                                        // 3399 rabbitmqSource
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                                                      // 3400 rabbitmqSource
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3402, Set: 135}}},                                                                         // 3401 sqsSource
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3403, Callee: 326}}},                                                                        // 3402 sqsSource
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3404, Set: 309}}},                                                                         // 3403 sqsSource
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3406, Callee: 155}}},                                                                        // 3404 sqsSource
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3407, Callee: 259}}},                                                                        // 3405 sqsSource
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3405}, {Kind: Step, Target: 3407}}},                                                         // 3406 sqsSource
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3408}}},                                                                                     // 3407 sqsSource
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3409, Set: 60}}},                                                                          // 3408 sqsSource
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3410, Callee: 263}}},                                                                        // 3409 sqsSource
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                                                      // 3410 sqsSource
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3412, Set: 132}}},                                                                         // 3411 redisSource
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3413, Set: 312}}},                                                                         // 3412 redisSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3414, Callee: 326}}},                                                                        // 3413 redisSource
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3415, Set: 313}}},                                                                         // 3414 redisSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3416, Callee: 155}}},                                                                        // 3415 redisSource
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3417, Set: 60}}},                                                                          // 3416 redisSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3418, Callee: 265}}},                                                                        // 3417 redisSource
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                                                      // 3418 redisSource
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3420, Set: 133}}},                                                                         // 3419 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3421, Callee: 326}}},                                                                        // 3420 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3422, Set: 303}}},                                                                         // 3421 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3424, Callee: 155}}},                                                                        // 3422 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3425, Callee: 259}}},                                                                        // 3423 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3423}, {Kind: Step, Target: 3425}}},                                                         // 3424 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3428}}},                                                                                     // 3425 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3427, Set: 314}}},                                                                         // 3426 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3429, Set: 315}}},                                                                         // 3427 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3426}, {Kind: Step, Target: 3429}}},                                                         // 3428 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3432}}},                                                                                     // 3429 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3431, Set: 316}}},                                                                         // 3430 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3433, Callee: 150}}},                                                                        // 3431 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3430}, {Kind: Step, Target: 3433}}},                                                         // 3432 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3434}}},                                                                                     // 3433 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3435, Set: 60}}},                                                                          // 3434 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3436, Callee: 261}}},                                                                        // 3435 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                                                      // 3436 mqttSource
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3438, Set: 134}}},                                                                         // 3437 zeromqSource
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3439, Callee: 326}}},                                                                        // 3438 zeromqSource
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3440, Set: 60}}},                                                                          // 3439 zeromqSource
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3441, Callee: 265}}},                                                                        // 3440 zeromqSource
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                                                      // 3441 zeromqSource
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3443, Set: 99}}},                                                                          // 3442 websocketsSource
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3444, Callee: 326}}},                                                                        // 3443 websocketsSource
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3445, Set: 60}}},                                                                          // 3444 websocketsSource
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3446, Callee: 265}}},                                                                        // 3445 websocketsSource
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                                                      // 3446 websocketsSource
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3448, Set: 72}}},                                                                          // 3447 syslogSource
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3449, Callee: 326}}},                                                                        // 3448 syslogSource
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3450, Set: 60}}},                                                                          // 3449 syslogSource
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3451, Callee: 265}}},                                                                        // 3450 syslogSource
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                                                      // 3451 syslogSource
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3453, Set: 94}}},                                                                          // 3452 clientSource
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3454, Set: 39}}},                                                                          // 3453 clientSource
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3455, Callee: 320}}},                                                                        // 3454 clientSource
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3456, Set: 60}}},                                                                          // 3455 clientSource
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3457, Set: 265}}},                                                                         // 3456 clientSource
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3458, Callee: 185}}},                                                                        // 3457 clientSource
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3459, Callee: 184}}},                                                                        // 3458 clientSource
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3460, Callee: 183}}},                                                                        // 3459 clientSource
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                                                      // 3460 clientSource
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3462, Set: 116}}},                                                                         // 3461 instances
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3463, Callee: 149}}},                                                                        // 3462 instances
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                                                      // 3463 instances
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3468, Callee: 262}}},                                                                        // 3464 logMode
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3468, Callee: 263}}},                                                                        // 3465 logMode
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3468, Callee: 264}}},                                                                        // 3466 logMode
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3464}, {Kind: Step, Target: 3465}, {Kind: Step, Target: 3466}}},                             // 3467 logMode
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                                                      // 3468 logMode
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3472, Callee: 260}}},                                                                        // 3469 mqttMode
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3472, Callee: 265}}},                                                                        // 3470 mqttMode
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3469}, {Kind: Step, Target: 3470}}},                                                         // 3471 mqttMode
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                                                      // 3472 mqttMode
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3474, Set: 265}}},                                                                         // 3473 ackParallel
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3475, Set: 267}}},                                                                         // 3474 ackParallel
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3476, Set: 77}}},                                                                          // 3475 ackParallel
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3477, Callee: 149}}},                                                                        // 3476 ackParallel
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3478, Set: 158}}},                                                                         // 3477 ackParallel
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3479, Set: 105}}},                                                                         // 3478 ackParallel
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3480, Callee: 151}}},                                                                        // 3479 ackParallel
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3481, Callee: 184}}},                                                                        // 3480 ackParallel
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3482, Callee: 183}}},                                                                        // 3481 ackParallel
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                                                      // 3482 ackParallel
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3484, Set: 265}}},                                                                         // 3483 ackSequential
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3485, Set: 266}}},                                                                         // 3484 ackSequential
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3486, Callee: 184}}},                                                                        // 3485 ackSequential
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3487, Callee: 183}}},                                                                        // 3486 ackSequential
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                                                      // 3487 ackSequential
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3489, Set: 317}}},                                                                         // 3488 noAckParallel
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3490, Set: 267}}},                                                                         // 3489 noAckParallel
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                                                      // 3490 noAckParallel
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3492, Set: 317}}},                                                                         // 3491 noAckSequential
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3493, Set: 266}}},                                                                         // 3492 noAckSequential
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                                                      // 3493 noAckSequential
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3495, Set: 32}}},                                                                          // 3494 quiesce
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3496, Set: 318}}},                                                                         // 3495 quiesce
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3497, Callee: 267}}},                                                                        // 3496 quiesce
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                                                      // 3497 quiesce
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3515, Set: 319}}},                                                                         // 3498 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3500, Set: 320}}},                                                                         // 3499 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3501, Set: 77}}},                                                                          // 3500 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3502, Set: 247}}},                                                                         // 3501 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3507, Callee: 153}}},                                                                        // 3502 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3504, Set: 32}}},                                                                          // 3503 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3505, Set: 321}}},                                                                         // 3504 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3506, Set: 52}}},                                                                          // 3505 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3508, Set: 322}}},                                                                         // 3506 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3503}, {Kind: Step, Target: 3508}}},                                                         // 3507 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3515}}},                                                                                     // 3508 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3515, Set: 52}}},                                                                          // 3509 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3511, Set: 323}}},                                                                         // 3510 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3512, Set: 263}}},                                                                         // 3511 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3513, Set: 324}}},                                                                         // 3512 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3515, Callee: 151}}},                                                                        // 3513 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3498}, {Kind: Step, Target: 3499}, {Kind: Step, Target: 3509}, {Kind: Step, Target: 3510}}}, // 3514 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                                                      // 3515 quiesceMode
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3517, Set: 325}}},                                                                         // 3516 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3536, Set: 303}}},                                                                         // 3517 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3519, Set: 326}}},                                                                         // 3518 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3536, Set: 309}}},                                                                         // 3519 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3521, Set: 132}}},                                                                         // 3520 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3536, Set: 313}}},                                                                         // 3521 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3523, Set: 127}}},                                                                         // 3522 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3536, Set: 308}}},                                                                         // 3523 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3525, Set: 130}}},                                                                         // 3524 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3536, Set: 311}}},                                                                         // 3525 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3527, Set: 134}}},                                                                         // 3526 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3536, Set: 327}}},                                                                         // 3527 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3529, Set: 98}}},                                                                          // 3528 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3536, Set: 328}}},                                                                         // 3529 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3531, Set: 99}}},                                                                          // 3530 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3536, Set: 329}}},                                                                         // 3531 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3533, Set: 72}}},                                                                          // 3532 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3536, Set: 330}}},                                                                         // 3533 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3536, Set: 94}}},                                                                          // 3534 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3516}, {Kind: Step, Target: 3518}, {Kind: Step, Target: 3520}, {Kind: Step, Target: 3522}, {Kind: Step, Target: 3524}, {Kind: Step, Target: 3526}, {Kind: Step, Target: 3528}, {Kind: Step, Target: 3530}, {Kind: Step, Target: 3532}, {Kind: Step, Target: 3534}}}, // 3535 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                          // 3536 ingestorEntity
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3539, Callee: 268}}},                                            // 3537 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3537}, {Kind: Step, Target: 3539}}},                             // 3538 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3540}}},                                                         // 3539 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3541, Set: 161}}},                                             // 3540 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3542, Callee: 332}}},                                            // 3541 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3547, Callee: 270}}},                                            // 3542 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3544, Set: 41}}},                                              // 3543 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3546, Callee: 270}}},                                            // 3544 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3543}}},                                                         // 3545 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3549}}},                                                         // 3546 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3545}, {Kind: Step, Target: 3548}}},                             // 3547 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                          // 3548 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3547}}},                                                         // 3549 alterIngestor
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3551, Set: 16}}},                                              // 3550 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3554, Set: 30}}},                                              // 3551 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3555, Callee: 242}}},                                            // 3552 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3555, Callee: 258}}},                                            // 3553 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3552}, {Kind: Step, Target: 3553}}},                             // 3554 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3589}}},                                                         // 3555 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3557, Set: 16}}},                                              // 3556 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3558, Set: 148}}},                                             // 3557 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3559, Set: 70}}},                                              // 3558 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3589, Callee: 324}}},                                            // 3559 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3561, Set: 16}}},                                              // 3560 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3589, Callee: 241}}},                                            // 3561 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3563, Set: 52}}},                                              // 3562 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3589, Set: 125}}},                                             // 3563 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3565, Set: 16}}},                                              // 3564 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3566, Set: 248}}},                                             // 3565 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3589, Callee: 169}}},                                            // 3566 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3568, Set: 52}}},                                              // 3567 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3569, Set: 248}}},                                             // 3568 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3589, Set: 181}}},                                             // 3569 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3571, Set: 273}}},                                             // 3570 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3572, Set: 274}}},                                             // 3571 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3589, Callee: 190}}},                                            // 3572 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3574, Set: 52}}},                                              // 3573 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3575, Set: 274}}},                                             // 3574 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3576, Set: 28}}},                                              // 3575 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3589, Callee: 331}}},                                            // 3576 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3578, Set: 16}}},                                              // 3577 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3579, Set: 271}}},                                             // 3578 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3583, Set: 268}}},                                             // 3579 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3584, Set: 269}}},                                             // 3580 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3584, Set: 270}}},                                             // 3581 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3584, Callee: 239}}},                                            // 3582 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3580}, {Kind: Step, Target: 3581}, {Kind: Step, Target: 3582}}}, // 3583 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3589}}},                                                         // 3584 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3586, Set: 16}}},                                              // 3585 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3587, Set: 318}}},                                             // 3586 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3589, Callee: 267}}},                                            // 3587 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3550}, {Kind: Step, Target: 3556}, {Kind: Step, Target: 3560}, {Kind: Step, Target: 3562}, {Kind: Step, Target: 3564}, {Kind: Step, Target: 3567}, {Kind: Step, Target: 3570}, {Kind: Step, Target: 3573}, {Kind: Step, Target: 3577}, {Kind: Step, Target: 3585}}}, // 3588 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                                                      // 3589 ingestorOperation
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3591, Set: 165}}},                                                                         // 3590 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3592, Callee: 316}}},                                                                        // 3591 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3593, Set: 30}}},                                                                          // 3592 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3597, Callee: 165}}},                                                                        // 3593 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3596, Callee: 171}}},                                                                        // 3594 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3594}}},                                                                                     // 3595 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3599}}},                                                                                     // 3596 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3595}, {Kind: Step, Target: 3598}}},                                                         // 3597 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3600}}},                                                                                     // 3598 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3597}}},                                                                                     // 3599 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3601, Set: 28}}},                                                                          // 3600 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3602, Callee: 272}}},                                                                        // 3601 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3603, Callee: 182}}},                                                                        // 3602 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3604, Callee: 186}}},                                                                        // 3603 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3605, Callee: 188}}},                                                                        // 3604 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                                                      // 3605 createEmitter
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3607, Callee: 273}}},                                                                        // 3606 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3608, Set: 79}}},                                                                          // 3607 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3609, Set: 70}}},                                                                          // 3608 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3610, Callee: 324}}},                                                                        // 3609 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3611, Callee: 174}}},                                                                        // 3610 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3635}}},                                                                                     // 3611 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3613, Callee: 292}}},                                                                        // 3612 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3614, Set: 60}}},                                                                          // 3613 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3616, Callee: 305}}},                                                                        // 3614 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3617, Callee: 169}}},                                                                        // 3615 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3615}, {Kind: Step, Target: 3617}}},                                                         // 3616 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3635}}},                                                                                     // 3617 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3624, Callee: 304}}},                                                                        // 3618 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3620, Set: 79}}},                                                                          // 3619 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3621, Set: 70}}},                                                                          // 3620 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3625, Callee: 324}}},                                                                        // 3621 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3623, Set: 202}}},                                                                         // 3622 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3625, Set: 331}}},                                                                         // 3623 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3619}, {Kind: Step, Target: 3622}}},                                                         // 3624 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3626}}},                                                                                     // 3625 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3628, Callee: 174}}},                                                                        // 3626 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3629, Callee: 307}}},                                                                        // 3627 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3627}, {Kind: Step, Target: 3629}}},                                                         // 3628 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3635}}},                                                                                     // 3629 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3631, Callee: 306}}},                                                                        // 3630 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3632, Callee: 174}}},                                                                        // 3631 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3633, Callee: 307}}},                                                                        // 3632 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3635}}},                                                                                     // 3633 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3606}, {Kind: Step, Target: 3612}, {Kind: Step, Target: 3618}, {Kind: Step, Target: 3630}}}, // 3634 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                                                      // 3635 emitTarget
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3647, Callee: 274}}},                                                                        // 3636 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3647, Callee: 275}}},                                                                        // 3637 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3647, Callee: 276}}},                                                                        // 3638 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3647, Callee: 277}}},                                                                        // 3639 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3647, Callee: 278}}},                                                                        // 3640 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3647, Callee: 279}}},                                                                        // 3641 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3647, Callee: 280}}},                                                                        // 3642 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3647, Callee: 281}}},                                                                        // 3643 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3647, Callee: 285}}},                                                                        // 3644 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3647, Callee: 286}}},                                                                        // 3645 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3636}, {Kind: Step, Target: 3637}, {Kind: Step, Target: 3638}, {Kind: Step, Target: 3639}, {Kind: Step, Target: 3640}, {Kind: Step, Target: 3641}, {Kind: Step, Target: 3642}, {Kind: Step, Target: 3643}, {Kind: Step, Target: 3644}, {Kind: Step, Target: 3645}}}, // 3646 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                              // 3647 codecSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3649, Set: 126}}},                 // 3648 kafkaSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3650, Callee: 326}}},                // 3649 kafkaSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3651, Set: 303}}},                 // 3650 kafkaSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3652, Callee: 155}}},                // 3651 kafkaSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3653, Set: 60}}},                  // 3652 kafkaSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3654, Callee: 289}}},                // 3653 kafkaSink
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                              // 3654 kafkaSink
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3656, Set: 127}}},                 // 3655 natsSink
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3657, Callee: 326}}},                // 3656 natsSink
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3658, Set: 308}}},                 // 3657 natsSink
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3659, Callee: 155}}},                // 3658 natsSink
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3660, Set: 60}}},                  // 3659 natsSink
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3661, Callee: 291}}},                // 3660 natsSink
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                              // 3661 natsSink
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3663, Set: 128}}},                 // 3662 pulsarSink
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3664, Callee: 326}}},                // 3663 pulsarSink
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3665, Set: 303}}},                 // 3664 pulsarSink
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3666, Callee: 155}}},                // 3665 pulsarSink
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3667, Set: 60}}},                  // 3666 pulsarSink
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3668, Callee: 289}}},                // 3667 pulsarSink
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                              // 3668 pulsarSink
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3670, Set: 131}}},                 // 3669 rabbitmqSink
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3671, Callee: 326}}},                // 3670 rabbitmqSink
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3672, Set: 309}}},                 // 3671 rabbitmqSink
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3673, Callee: 155}}},                // 3672 rabbitmqSink
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3674, Set: 60}}},                  // 3673 rabbitmqSink
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3675, Callee: 289}}},                // 3674 rabbitmqSink
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                              // 3675 rabbitmqSink
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3677, Set: 132}}},                 // 3676 redisSink
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3678, Set: 312}}},                 // 3677 redisSink
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3679, Callee: 326}}},                // 3678 redisSink
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3680, Set: 313}}},                 // 3679 redisSink
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3681, Callee: 155}}},                // 3680 redisSink
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3682, Set: 60}}},                  // 3681 redisSink
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3683, Callee: 287}}},                // 3682 redisSink
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                              // 3683 redisSink
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3685, Set: 133}}},                 // 3684 mqttSink
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3686, Callee: 326}}},                // 3685 mqttSink
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3687, Set: 303}}},                 // 3686 mqttSink
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3688, Callee: 155}}},                // 3687 mqttSink
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3689, Set: 60}}},                  // 3688 mqttSink
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3690, Callee: 290}}},                // 3689 mqttSink
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                              // 3690 mqttSink
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3692, Set: 134}}},                 // 3691 zeromqSink
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3693, Callee: 326}}},                // 3692 zeromqSink
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3694, Set: 60}}},                  // 3693 zeromqSink
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3695, Callee: 287}}},                // 3694 zeromqSink
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                              // 3695 zeromqSink
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3697, Set: 135}}},                 // 3696 sqsSink
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3698, Callee: 326}}},                // 3697 sqsSink
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3699, Set: 309}}},                 // 3698 sqsSink
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3701, Callee: 284}}},                // 3699 sqsSink
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3702, Callee: 282}}},                // 3700 sqsSink
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3700}, {Kind: Step, Target: 3702}}}, // 3701 sqsSink
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3703}}},                             // 3702 sqsSink
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3704, Set: 60}}},                  // 3703 sqsSink
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3705, Callee: 283}}},                // 3704 sqsSink
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                              // 3705 sqsSink
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3707, Set: 332}}},                 // 3706 fifoGroup
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3711, Set: 307}}},                 // 3707 fifoGroup
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3709, Set: 30}}},                  // 3708 fifoGroup
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3712, Set: 114}}},                 // 3709 fifoGroup
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3712, Callee: 128}}},                // 3710 fifoGroup
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3708}, {Kind: Step, Target: 3710}}}, // 3711 fifoGroup
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                              // 3712 fifoGroup
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3714, Set: 333}}},                 // 3713 sqsSinkMode
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3715, Callee: 183}}},                // 3714 sqsSinkMode
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                              // 3715 sqsSinkMode
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3721, Callee: 161}}},                // 3716 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3718, Set: 242}}},                 // 3717 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3720, Callee: 161}}},                // 3718 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3717}}},                             // 3719 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3723}}},                             // 3720 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3719}, {Kind: Step, Target: 3722}}}, // 3721 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3726}}},                             // 3722 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3721}}},                             // 3723 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3725, Set: 230}}},                 // 3724 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3727, Set: 332}}},                 // 3725 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3724}, {Kind: Step, Target: 3727}}}, // 3726 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3730}}},                             // 3727 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3730, Set: 20}}},                  // 3728 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3716}, {Kind: Step, Target: 3728}}}, // 3729 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                              // 3730 sqsQueue
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3732, Set: 129}}},                 // 3731 sentrySink
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3733, Callee: 326}}},                // 3732 sentrySink
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3734, Set: 60}}},                  // 3733 sentrySink
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3735, Callee: 305}}},                // 3734 sentrySink
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                              // 3735 sentrySink
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3737, Set: 72}}},                  // 3736 syslogSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3738, Callee: 326}}},                // 3737 syslogSink
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3739, Set: 60}}},                  // 3738 syslogSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3740, Callee: 287}}},                // 3739 syslogSink
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                              // 3740 syslogSink
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3742, Set: 317}}},                 // 3741 noAckMode
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3743, Callee: 183}}},                // 3742 noAckMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                              // 3743 noAckMode
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3745, Set: 265}}},                 // 3744 ackMode
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3746, Callee: 185}}},                // 3745 ackMode
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3747, Callee: 184}}},                // 3746 ackMode
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3748, Callee: 183}}},                // 3747 ackMode
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                              // 3748 ackMode
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3752, Callee: 287}}},                // 3749 brokerMode
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3752, Callee: 288}}},                // 3750 brokerMode
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3749}, {Kind: Step, Target: 3750}}}, // 3751 brokerMode
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                              // 3752 brokerMode
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3754, Set: 316}}},                 // 3753 mqttSinkMode
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 150}}},                // 3754 mqttSinkMode
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3758, Callee: 183}}},                // 3755 mqttSinkMode
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3758, Callee: 288}}},                // 3756 mqttSinkMode
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3755}, {Kind: Step, Target: 3756}}}, // 3757 mqttSinkMode
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                              // 3758 mqttSinkMode
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3763, Callee: 287}}},                // 3759 natsSinkMode
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3761, Set: 334}}},                 // 3760 natsSinkMode
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3763, Callee: 288}}},                // 3761 natsSinkMode
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3759}, {Kind: Step, Target: 3760}}}, // 3762 natsSinkMode
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                              // 3763 natsSinkMode
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3770, Callee: 293}}},                // 3764 rowSink
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3770, Callee: 294}}},                // 3765 rowSink
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3770, Callee: 295}}},                // 3766 rowSink
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3770, Callee: 296}}},                // 3767 rowSink
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3770, Callee: 297}}},                // 3768 rowSink
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3764}, {Kind: Step, Target: 3765}, {Kind: Step, Target: 3766}, {Kind: Step, Target: 3767}, {Kind: Step, Target: 3768}}}, // 3769 rowSink
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 3770 rowSink
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3772, Set: 140}}},                                                                         // 3771 clickhouseSink
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3773, Callee: 326}}},                                                                        // 3772 clickhouseSink
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3774, Set: 335}}},                                                                         // 3773 clickhouseSink
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3775, Set: 28}}},                                                                          // 3774 clickhouseSink
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3776, Set: 336}}},                                                                         // 3775 clickhouseSink
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3777, Callee: 155}}},                                                                        // 3776 clickhouseSink
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3778, Callee: 299}}},                                                                        // 3777 clickhouseSink
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3779, Callee: 302}}},                                                                        // 3778 clickhouseSink
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 3779 clickhouseSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3781, Set: 141}}},                                                                         // 3780 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3782, Callee: 326}}},                                                                        // 3781 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3783, Set: 335}}},                                                                         // 3782 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3784, Set: 28}}},                                                                          // 3783 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3785, Set: 336}}},                                                                         // 3784 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3786, Callee: 155}}},                                                                        // 3785 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3793, Callee: 299}}},                                                                        // 3786 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3788, Set: 32}}},                                                                          // 3787 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3790, Set: 337}}},                                                                         // 3788 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3791, Callee: 301}}},                                                                        // 3789 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3789}, {Kind: Step, Target: 3791}}},                                                         // 3790 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3792}}},                                                                                     // 3791 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3794, Callee: 298}}},                                                                        // 3792 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3787}, {Kind: Step, Target: 3794}}},                                                         // 3793 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3795}}},                                                                                     // 3794 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3796, Callee: 302}}},                                                                        // 3795 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 3796 postgresSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3798, Set: 142}}},                                                                         // 3797 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 326}}},                                                                        // 3798 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3800, Set: 335}}},                                                                         // 3799 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3801, Set: 28}}},                                                                          // 3800 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3802, Set: 336}}},                                                                         // 3801 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3803, Callee: 155}}},                                                                        // 3802 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3807, Callee: 299}}},                                                                        // 3803 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3805, Set: 32}}},                                                                          // 3804 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3806, Set: 337}}},                                                                         // 3805 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3808, Callee: 298}}},                                                                        // 3806 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3804}, {Kind: Step, Target: 3808}}},                                                         // 3807 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3809}}},                                                                                     // 3808 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3810, Callee: 302}}},                                                                        // 3809 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 3810 mysqlSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3812, Set: 143}}},                                                                         // 3811 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3813, Callee: 326}}},                                                                        // 3812 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3814, Set: 335}}},                                                                         // 3813 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3815, Set: 28}}},                                                                          // 3814 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3816, Set: 338}}},                                                                         // 3815 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3817, Callee: 155}}},                                                                        // 3816 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3823, Callee: 299}}},                                                                        // 3817 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3819, Set: 32}}},                                                                          // 3818 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3820, Set: 337}}},                                                                         // 3819 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3821, Callee: 301}}},                                                                        // 3820 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3822, Callee: 298}}},                                                                        // 3821 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 3824}}},                                                                                     // 3822 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 3818}, {Kind: Step, Target: 3824}}},                                                         // 3823 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 3825}}},                                                                                     // 3824 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3826, Callee: 302}}},                                                                        // 3825 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                                                      // 3826 mongodbSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3828, Set: 339}}},                                                                         // 3827 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3829, Set: 32}}},                                                                          // 3828 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3830, Set: 340}}},                                                                         // 3829 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 3831, Callee: 326}}},                                                                        // 3830 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3832, Set: 336}}},                                                                         // 3831 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 3833, Callee: 155}}},                                                                        // 3832 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 3834, Callee: 299}}},                                                                        // 3833 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3835, Set: 341}}},                                                                         // 3834 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3836, Set: 20}}},                                                                          // 3835 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3837, Set: 342}}},                                                                         // 3836 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 3838, Callee: 326}}},                                                                        // 3837 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 3839, Callee: 303}}},                                                                        // 3838 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                                                      // 3839 icebergSink
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 3841, Set: 343}}},                                                                         // 3840 conflictAction
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 3842, Set: 344}}},                                                                         // 3841 conflictAction
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 3842 conflictAction
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 3844, Set: 302}}},                                                                         // 3843 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 3845, Set: 244}}},                                                                         // 3844 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 3850, Callee: 300}}},                                                                        // 3845 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 3847, Set: 41}}},                                                                          // 3846 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 3849, Callee: 300}}},                                                                        // 3847 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3846}}},                                                                                     // 3848 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3852}}},                                                                                     // 3849 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3848}, {Kind: Step, Target: 3851}}},                                                         // 3850 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3854}}},                                                                                     // 3851 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3850}}},                                                                                     // 3852 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 3855, Set: 41}}},                                                                          // 3853 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3853}, {Kind: Step, Target: 3855}}},                                                         // 3854 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3856}}},                                                                                     // 3855 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 3857, Set: 245}}},                                                                         // 3856 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 3857 valuesMap
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3859, Set: 20}}},                                                                          // 3858 valueItem
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3860, Set: 182}}},                                                                         // 3859 valueItem
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 3861, Callee: 128}}},                                                                        // 3860 valueItem
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 3861 valueItem
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 3863, Set: 40}}},                                                                          // 3862 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 3868, Set: 20}}},                                                                          // 3863 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 3865, Set: 41}}},                                                                          // 3864 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 3867, Set: 20}}},                                                                          // 3865 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3864}}},                                                                                     // 3866 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3870}}},                                                                                     // 3867 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3866}, {Kind: Step, Target: 3869}}},                                                         // 3868 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3872}}},                                                                                     // 3869 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3868}}},                                                                                     // 3870 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 3873, Set: 41}}},                                                                          // 3871 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3871}, {Kind: Step, Target: 3873}}},                                                         // 3872 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3874}}},                                                                                     // 3873 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 3875, Set: 42}}},                                                                          // 3874 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                                                      // 3875 conflictTarget
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3877, Set: 6}}},                                                                           // 3876 maxBatch
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3878, Set: 77}}},                                                                          // 3877 maxBatch
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3879, Set: 158}}},                                                                         // 3878 maxBatch
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 3880, Callee: 149}}},                                                                        // 3879 maxBatch
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                                                      // 3880 maxBatch
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 3882, Set: 199}}},                                                                         // 3881 commitPolicy
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 3883, Set: 261}}},                                                                         // 3882 commitPolicy
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 3884, Callee: 151}}},                                                                        // 3883 commitPolicy
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 3885, Set: 77}}},                                                                          // 3884 commitPolicy
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 3886, Set: 247}}},                                                                         // 3885 commitPolicy
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 3887, Callee: 153}}},                                                                        // 3886 commitPolicy
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                                                      // 3887 commitPolicy
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 3889, Set: 98}}},                                                                          // 3888 httpSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 3890, Callee: 326}}},                                                                        // 3889 httpSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 3891, Set: 345}}},                                                                         // 3890 httpSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 3892, Callee: 128}}},                                                                        // 3891 httpSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 3893, Set: 97}}},                                                                          // 3892 httpSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 3894, Callee: 128}}},                                                                        // 3893 httpSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 3895, Set: 60}}},                                                                          // 3894 httpSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 3896, Callee: 305}}},                                                                        // 3895 httpSink
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                                                      // 3896 httpSink
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 3898, Set: 265}}},                                                                         // 3897 requestMode
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 3899, Callee: 183}}},                                                                        // 3898 requestMode
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                                                      // 3899 requestMode
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 3901, Set: 94}}},                                                                          // 3900 clientSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 3902, Set: 39}}},                                                                          // 3901 clientSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 3903, Callee: 320}}},                                                                        // 3902 clientSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 3904, Set: 60}}},                                                                          // 3903 clientSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 3905, Callee: 288}}},                                                                        // 3904 clientSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                                                      // 3905 clientSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 3907, Set: 158}}},                                                                         // 3906 clientBatch
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 3908, Set: 77}}},                                                                          // 3907 clientBatch
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 3909, Set: 282}}},                                                                         // 3908 clientBatch
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 3910, Callee: 149}}},                                                                        // 3909 clientBatch
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 3911, Set: 77}}},                                                                          // 3910 clientBatch
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 3912, Set: 247}}},                                                                         // 3911 clientBatch
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 3913, Callee: 153}}},                                                                        // 3912 clientBatch
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                                                      // 3913 clientBatch
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 3915, Set: 165}}},                                                                         // 3914 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 3916, Callee: 342}}},                                                                        // 3915 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 3921, Callee: 309}}},                                                                        // 3916 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 3918, Set: 41}}},                                                                          // 3917 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 3920, Callee: 309}}},                                                                        // 3918 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3917}}},                                                                                     // 3919 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3923}}},                                                                                     // 3920 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3919}, {Kind: Step, Target: 3922}}},                                                         // 3921 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3925}}},                                                                                     // 3922 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3921}}},                                                                                     // 3923 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 3926, Set: 346}}},                                                                         // 3924 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3924}, {Kind: Step, Target: 3926}}},                                                         // 3925 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                                                      // 3926 alterEmitter
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3956, Callee: 200}}},                                                                        // 3927 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3929, Set: 16}}},                                                                          // 3928 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3937, Set: 28}}},                                                                          // 3929 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3938, Callee: 273}}},                                                                        // 3930 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3932, Callee: 292}}},                                                                        // 3931 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3933, Set: 60}}},                                                                          // 3932 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3934, Callee: 305}}},                                                                        // 3933 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 3938}}},                                                                                     // 3934 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3938, Callee: 304}}},                                                                        // 3935 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3938, Callee: 306}}},                                                                        // 3936 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 3930}, {Kind: Step, Target: 3931}, {Kind: Step, Target: 3935}, {Kind: Step, Target: 3936}}}, // 3937 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 3956}}},                                                                                     // 3938 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3940, Set: 16}}},                                                                          // 3939 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3941, Set: 60}}},                                                                          // 3940 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3956, Callee: 310}}},                                                                        // 3941 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3943, Set: 16}}},                                                                          // 3942 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3944, Set: 94}}},                                                                          // 3943 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3956, Callee: 326}}},                                                                        // 3944 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3946, Set: 16}}},                                                                          // 3945 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3947, Set: 79}}},                                                                          // 3946 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3948, Set: 70}}},                                                                          // 3947 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3956, Callee: 324}}},                                                                        // 3948 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3950, Set: 52}}},                                                                          // 3949 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3956, Set: 79}}},                                                                          // 3950 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3952, Set: 16}}},                                                                          // 3951 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3956, Callee: 182}}},                                                                        // 3952 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3954, Set: 16}}},                                                                          // 3953 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3956, Callee: 303}}},                                                                        // 3954 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 3927}, {Kind: Step, Target: 3928}, {Kind: Step, Target: 3939}, {Kind: Step, Target: 3942}, {Kind: Step, Target: 3945}, {Kind: Step, Target: 3949}, {Kind: Step, Target: 3951}, {Kind: Step, Target: 3953}}}, // 3955 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},               // 3956 emitterOperation
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 3964, Callee: 289}}}, // 3957 anySinkMode
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 3964, Callee: 290}}}, // 3958 anySinkMode
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 3960, Set: 334}}},  // 3959 anySinkMode
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 3964, Callee: 288}}}, // 3960 anySinkMode
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 3964, Callee: 283}}}, // 3961 anySinkMode
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 3964, Callee: 305}}}, // 3962 anySinkMode
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 3957}, {Kind: Step, Target: 3958}, {Kind: Step, Target: 3959}, {Kind: Step, Target: 3961}, {Kind: Step, Target: 3962}}}, // 3963 anySinkMode
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},               // 3964 anySinkMode
	{Rule: 311, Edges: []Edge{{Kind: Refuse, Target: 3966, Set: 347}}},  // 3965 word
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},               // 3966 word
	{Rule: 312, Edges: []Edge{{Kind: Refuse, Target: 3968, Set: 347}}},  // 3967 name
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},               // 3968 name
	{Rule: 313, Edges: []Edge{{Kind: Refuse, Target: 3970, Set: 348}}},  // 3969 relayName
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},               // 3970 relayName
	{Rule: 314, Edges: []Edge{{Kind: Refuse, Target: 3972, Set: 349}}},  // 3971 ident
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},               // 3972 ident
	{Rule: 315, Edges: []Edge{{Kind: Refuse, Target: 3974, Set: 350}}},  // 3973 instantWord
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},               // 3974 instantWord
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 3976, Callee: 312}}}, // 3975 freshName
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},               // 3976 freshName
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 3978, Callee: 313}}}, // 3977 freshRelay
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},               // 3978 freshRelay
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 3980, Callee: 312}}}, // 3979 freshField
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},               // 3980 freshField
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 3982, Callee: 312}}}, // 3981 field
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},               // 3982 field
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 3984, Callee: 312}}}, // 3983 schemaRef
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},               // 3984 schemaRef
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 3986, Callee: 312}}}, // 3985 jsonWireSchemaRef
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},               // 3986 jsonWireSchemaRef
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 3988, Callee: 312}}}, // 3987 cborWireSchemaRef
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},               // 3988 cborWireSchemaRef
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 3990, Callee: 312}}}, // 3989 avroWireSchemaRef
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},               // 3990 avroWireSchemaRef
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 3992, Callee: 312}}}, // 3991 codecRef
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},               // 3992 codecRef
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 3994, Callee: 312}}}, // 3993 resourceRef
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},               // 3994 resourceRef
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 3996, Callee: 312}}}, // 3995 clientRef
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},               // 3996 clientRef
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 3998, Callee: 312}}}, // 3997 vhostRef
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},               // 3998 vhostRef
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4000, Callee: 312}}}, // 3999 endpointRef
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},               // 4000 endpointRef
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4002, Callee: 312}}}, // 4001 signalingRef
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},               // 4002 signalingRef
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4004, Callee: 312}}}, // 4003 branchRef
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},               // 4004 branchRef
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4006, Callee: 313}}}, // 4005 relayRef
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},               // 4006 relayRef
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4008, Callee: 312}}}, // 4007 ingestorRef
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},               // 4008 ingestorRef
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4010, Callee: 312}}}, // 4009 reingestorRef
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},               // 4010 reingestorRef
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4012, Callee: 312}}}, // 4011 junctionRef
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},               // 4012 junctionRef
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4014, Callee: 312}}}, // 4013 deduplicatorRef
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},               // 4014 deduplicatorRef
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4016, Callee: 312}}}, // 4015 reordererRef
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},               // 4016 reordererRef
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4018, Callee: 312}}}, // 4017 windowRef
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},               // 4018 windowRef
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4020, Callee: 312}}}, // 4019 correlatorRef
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},               // 4020 correlatorRef
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4022, Callee: 312}}}, // 4021 inferencerRef
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},               // 4022 inferencerRef
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4024, Callee: 312}}}, // 4023 wasmRef
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},               // 4024 wasmRef
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4026, Callee: 312}}}, // 4025 generatorRef
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},               // 4026 generatorRef
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4028, Callee: 312}}}, // 4027 emitterRef
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},               // 4028 emitterRef
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4030, Callee: 312}}}, // 4029 placementRef
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},               // 4030 placementRef
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4032, Callee: 312}}}, // 4031 hashMapRef
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},               // 4032 hashMapRef
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4034, Callee: 312}}}, // 4033 udfRef
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},               // 4034 udfRef
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4036, Callee: 312}}}, // 4035 nodeMember
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},               // 4036 nodeMember
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4038, Callee: 312}}}, // 4037 domainRef
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},               // 4038 domainRef
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4040, Callee: 312}}}, // 4039 userRef
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},               // 4040 userRef
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4042, Callee: 312}}}, // 4041 tokenRef
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},               // 4042 tokenRef
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4044, Callee: 312}}}, // 4043 subscriptionRef
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},               // 4044 subscriptionRef
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4046, Callee: 159}}}, // 4045 nodeRef
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},               // 4046 nodeRef
	{Rule: 351}, // 4047 nodeRef
}
