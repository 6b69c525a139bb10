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
	NsplParserRULE_dropUser:              38,
	NsplParserRULE_grant:                 40,
	NsplParserRULE_revoke:                42,
	NsplParserRULE_scopedRight:           44,
	NsplParserRULE_showGrants:            46,
	NsplParserRULE_createToken:           48,
	NsplParserRULE_dropToken:             50,
	NsplParserRULE_forUser:               52,
	NsplParserRULE_createSchema:          54,
	NsplParserRULE_schemaField:           56,
	NsplParserRULE_fieldModifiers:        58,
	NsplParserRULE_nervixType:            60,
	NsplParserRULE_scalarType:            62,
	NsplParserRULE_dimension:             64,
	NsplParserRULE_alterSchema:           66,
	NsplParserRULE_schemaOperation:       68,
	NsplParserRULE_createWireSchema:      70,
	NsplParserRULE_wireMode:              72,
	NsplParserRULE_jsonField:             74,
	NsplParserRULE_jsonType:              76,
	NsplParserRULE_avroField:             78,
	NsplParserRULE_named:                 80,
	NsplParserRULE_avroType:              82,
	NsplParserRULE_alterWireSchema:       84,
	NsplParserRULE_jsonWireOperation:     86,
	NsplParserRULE_avroWireOperation:     88,
	NsplParserRULE_wireOperation:         90,
	NsplParserRULE_createCodec:           92,
	NsplParserRULE_jsonCodec:             94,
	NsplParserRULE_cborCodec:             96,
	NsplParserRULE_avroCodec:             98,
	NsplParserRULE_jaqCodec:              100,
	NsplParserRULE_protobufCodec:         102,
	NsplParserRULE_syslogCodec:           104,
	NsplParserRULE_codecJaq:              106,
	NsplParserRULE_onIngestion:           108,
	NsplParserRULE_onEmitting:            110,
	NsplParserRULE_jaqFuel:               112,
	NsplParserRULE_codecEncode:           114,
	NsplParserRULE_encodeRule:            116,
	NsplParserRULE_createResource:        118,
	NsplParserRULE_uploadResource:        120,
	NsplParserRULE_rebindResource:        122,
	NsplParserRULE_rebindUser:            124,
	NsplParserRULE_createVhost:           126,
	NsplParserRULE_withTls:               128,
	NsplParserRULE_createEndpoint:        130,
	NsplParserRULE_requirement:           132,
	NsplParserRULE_withSignaling:         134,
	NsplParserRULE_path:                  136,
	NsplParserRULE_createSignaling:       138,
	NsplParserRULE_signalingFormat:       140,
	NsplParserRULE_signalingStep:         142,
	NsplParserRULE_capture:               144,
	NsplParserRULE_failJaq:               146,
	NsplParserRULE_programs:              148,
	NsplParserRULE_createBranch:          150,
	NsplParserRULE_branchLimit:           152,
	NsplParserRULE_createRelay:           154,
	NsplParserRULE_materializedState:     156,
	NsplParserRULE_alterRelay:            158,
	NsplParserRULE_relayOperation:        160,
	NsplParserRULE_createClient:          162,
	NsplParserRULE_clientType:            164,
	NsplParserRULE_mount:                 166,
	NsplParserRULE_createPlacement:       168,
	NsplParserRULE_nodeMembers:           170,
	NsplParserRULE_nodeTargets:           172,
	NsplParserRULE_alterPlacement:        174,
	NsplParserRULE_placementOperation:    176,
	NsplParserRULE_createHashMap:         178,
	NsplParserRULE_lookup:                180,
	NsplParserRULE_createUdf:             182,
	NsplParserRULE_udfArgument:           184,
	NsplParserRULE_createSubscription:    186,
	NsplParserRULE_sampleRate:            188,
	NsplParserRULE_deleteSubscription:    190,
	NsplParserRULE_dropStatement:         192,
	NsplParserRULE_showStatement:         194,
	NsplParserRULE_modelRef:              196,
	NsplParserRULE_describeStatement:     198,
	NsplParserRULE_describedModel:        200,
	NsplParserRULE_branchBindings:        202,
	NsplParserRULE_branchBinding:         204,
	NsplParserRULE_describeTransaction:   206,
	NsplParserRULE_formatSelector:        208,
	NsplParserRULE_cordonNode:            210,
	NsplParserRULE_uncordonNode:          212,
	NsplParserRULE_drainNode:             214,
	NsplParserRULE_dropNode:              216,
	NsplParserRULE_relocate:              218,
	NsplParserRULE_relocation:            220,
	NsplParserRULE_members:               222,
	NsplParserRULE_preferences:           224,
	NsplParserRULE_member:                226,
	NsplParserRULE_useDomain:             228,
	NsplParserRULE_listDomains:           230,
	NsplParserRULE_begin:                 232,
	NsplParserRULE_commit:                234,
	NsplParserRULE_revert:                236,
	NsplParserRULE_attachTransaction:     238,
	NsplParserRULE_backup:                240,
	NsplParserRULE_restore:               242,
	NsplParserRULE_restoreOptions:        244,
	NsplParserRULE_expr:                  246,
	NsplParserRULE_primary:               248,
	NsplParserRULE_literal:               250,
	NsplParserRULE_udfCall:               252,
	NsplParserRULE_call:                  254,
	NsplParserRULE_functionName:          256,
	NsplParserRULE_arguments:             258,
	NsplParserRULE_array:                 260,
	NsplParserRULE_ifExpr:                262,
	NsplParserRULE_caseExpr:              264,
	NsplParserRULE_caseOperand:           266,
	NsplParserRULE_whenArm:               268,
	NsplParserRULE_fieldRef:              270,
	NsplParserRULE_stateRef:              272,
	NsplParserRULE_fieldName:             274,
	NsplParserRULE_scope:                 276,
	NsplParserRULE_castType:              278,
	NsplParserRULE_ifNotExists:           280,
	NsplParserRULE_attachment:            282,
	NsplParserRULE_count:                 284,
	NsplParserRULE_unsigned:              286,
	NsplParserRULE_duration:              288,
	NsplParserRULE_durationUnit:          290,
	NsplParserRULE_byteSize:              292,
	NsplParserRULE_byteUnit:              294,
	NsplParserRULE_externalName:          296,
	NsplParserRULE_literalValue:          298,
	NsplParserRULE_resourceBinding:       300,
	NsplParserRULE_versionSelector:       302,
	NsplParserRULE_hostName:              304,
	NsplParserRULE_hostLabel:             306,
	NsplParserRULE_hostAtom:              308,
	NsplParserRULE_configBlock:           310,
	NsplParserRULE_configEntry:           312,
	NsplParserRULE_configValue:           314,
	NsplParserRULE_inputs:                316,
	NsplParserRULE_input:                 318,
	NsplParserRULE_collect:               320,
	NsplParserRULE_filter:                322,
	NsplParserRULE_whereClause:           324,
	NsplParserRULE_branching:             326,
	NsplParserRULE_stateDependency:       328,
	NsplParserRULE_statePolicy:           330,
	NsplParserRULE_defaultSet:            332,
	NsplParserRULE_construction:          334,
	NsplParserRULE_inherit:               336,
	NsplParserRULE_inheritItem:           338,
	NsplParserRULE_setClause:             340,
	NsplParserRULE_assignment:            342,
	NsplParserRULE_setTarget:             344,
	NsplParserRULE_invokeClause:          346,
	NsplParserRULE_invocation:            348,
	NsplParserRULE_flush:                 350,
	NsplParserRULE_retry:                 352,
	NsplParserRULE_ackTimeout:            354,
	NsplParserRULE_ackWindow:             356,
	NsplParserRULE_messageError:          358,
	NsplParserRULE_errorSet:              360,
	NsplParserRULE_generalError:          362,
	NsplParserRULE_route:                 364,
	NsplParserRULE_entryRoute:            366,
	NsplParserRULE_entryBranch:           368,
	NsplParserRULE_branchSet:             370,
	NsplParserRULE_setRoute:              372,
	NsplParserRULE_windowRoute:           374,
	NsplParserRULE_wasmRoute:             376,
	NsplParserRULE_createReingestor:      378,
	NsplParserRULE_alterReingestor:       380,
	NsplParserRULE_reingestorOperation:   382,
	NsplParserRULE_nodeOperation:         384,
	NsplParserRULE_inputOperation:        386,
	NsplParserRULE_createJunction:        388,
	NsplParserRULE_unnest:                390,
	NsplParserRULE_unnestedList:          392,
	NsplParserRULE_createDeduplicator:    394,
	NsplParserRULE_deduplicateOn:         396,
	NsplParserRULE_maxTime:               398,
	NsplParserRULE_createReorderer:       400,
	NsplParserRULE_orderBy:               402,
	NsplParserRULE_processorOperation:    404,
	NsplParserRULE_alterJunction:         406,
	NsplParserRULE_alterDeduplicator:     408,
	NsplParserRULE_deduplicatorOperation: 410,
	NsplParserRULE_alterReorderer:        412,
	NsplParserRULE_reordererOperation:    414,
	NsplParserRULE_createWindow:          416,
	NsplParserRULE_windowExtent:          418,
	NsplParserRULE_windowAlignment:       420,
	NsplParserRULE_windowOffset:          422,
	NsplParserRULE_windowLateness:        424,
	NsplParserRULE_windowBounds:          426,
	NsplParserRULE_messageBound:          428,
	NsplParserRULE_durationBound:         430,
	NsplParserRULE_createCorrelator:      432,
	NsplParserRULE_timeoutAction:         434,
	NsplParserRULE_createInferencer:      436,
	NsplParserRULE_tensorInput:           438,
	NsplParserRULE_tensorDeclaration:     440,
	NsplParserRULE_tensorDimension:       442,
	NsplParserRULE_createWasm:            444,
	NsplParserRULE_resetWasm:             446,
	NsplParserRULE_branchValue:           448,
	NsplParserRULE_signedLiteral:         450,
	NsplParserRULE_number:                452,
	NsplParserRULE_createGenerator:       454,
	NsplParserRULE_alterGenerator:        456,
	NsplParserRULE_generatorOperation:    458,
	NsplParserRULE_createIngestor:        460,
	NsplParserRULE_ingestError:           462,
	NsplParserRULE_generalRoute:          464,
	NsplParserRULE_ingestOrigin:          466,
	NsplParserRULE_timestamp:             468,
	NsplParserRULE_ingestSource:          470,
	NsplParserRULE_kafkaSource:           472,
	NsplParserRULE_tombstoneRule:         474,
	NsplParserRULE_kafkaOffset:           476,
	NsplParserRULE_natsSource:            478,
	NsplParserRULE_endpointSource:        480,
	NsplParserRULE_httpSource:            482,
	NsplParserRULE_prometheusSource:      484,
	NsplParserRULE_pulsarSource:          486,
	NsplParserRULE_rabbitmqSource:        488,
	NsplParserRULE_sqsSource:             490,
	NsplParserRULE_redisSource:           492,
	NsplParserRULE_mqttSource:            494,
	NsplParserRULE_zeromqSource:          496,
	NsplParserRULE_websocketsSource:      498,
	NsplParserRULE_syslogSource:          500,
	NsplParserRULE_clientSource:          502,
	NsplParserRULE_instances:             504,
	NsplParserRULE_logMode:               506,
	NsplParserRULE_mqttMode:              508,
	NsplParserRULE_ackParallel:           510,
	NsplParserRULE_ackSequential:         512,
	NsplParserRULE_noAckParallel:         514,
	NsplParserRULE_noAckSequential:       516,
	NsplParserRULE_quiesce:               518,
	NsplParserRULE_quiesceMode:           520,
	NsplParserRULE_ingestorEntity:        522,
	NsplParserRULE_alterIngestor:         524,
	NsplParserRULE_ingestorOperation:     526,
	NsplParserRULE_createEmitter:         528,
	NsplParserRULE_emitTarget:            530,
	NsplParserRULE_codecSink:             532,
	NsplParserRULE_kafkaSink:             534,
	NsplParserRULE_natsSink:              536,
	NsplParserRULE_pulsarSink:            538,
	NsplParserRULE_rabbitmqSink:          540,
	NsplParserRULE_redisSink:             542,
	NsplParserRULE_mqttSink:              544,
	NsplParserRULE_zeromqSink:            546,
	NsplParserRULE_sqsSink:               548,
	NsplParserRULE_fifoGroup:             550,
	NsplParserRULE_sqsSinkMode:           552,
	NsplParserRULE_sqsQueue:              554,
	NsplParserRULE_sentrySink:            556,
	NsplParserRULE_syslogSink:            558,
	NsplParserRULE_noAckMode:             560,
	NsplParserRULE_ackMode:               562,
	NsplParserRULE_brokerMode:            564,
	NsplParserRULE_mqttSinkMode:          566,
	NsplParserRULE_natsSinkMode:          568,
	NsplParserRULE_rowSink:               570,
	NsplParserRULE_clickhouseSink:        572,
	NsplParserRULE_postgresSink:          574,
	NsplParserRULE_mysqlSink:             576,
	NsplParserRULE_mongodbSink:           578,
	NsplParserRULE_icebergSink:           580,
	NsplParserRULE_conflictAction:        582,
	NsplParserRULE_valuesMap:             584,
	NsplParserRULE_valueItem:             586,
	NsplParserRULE_conflictTarget:        588,
	NsplParserRULE_maxBatch:              590,
	NsplParserRULE_commitPolicy:          592,
	NsplParserRULE_httpSink:              594,
	NsplParserRULE_requestMode:           596,
	NsplParserRULE_clientSink:            598,
	NsplParserRULE_clientBatch:           600,
	NsplParserRULE_alterEmitter:          602,
	NsplParserRULE_emitterOperation:      604,
	NsplParserRULE_anySinkMode:           606,
	NsplParserRULE_word:                  608,
	NsplParserRULE_name:                  610,
	NsplParserRULE_relayName:             612,
	NsplParserRULE_ident:                 614,
	NsplParserRULE_instantWord:           616,
	NsplParserRULE_freshName:             618,
	NsplParserRULE_freshRelay:            620,
	NsplParserRULE_freshField:            622,
	NsplParserRULE_field:                 624,
	NsplParserRULE_schemaRef:             626,
	NsplParserRULE_jsonWireSchemaRef:     628,
	NsplParserRULE_cborWireSchemaRef:     630,
	NsplParserRULE_avroWireSchemaRef:     632,
	NsplParserRULE_codecRef:              634,
	NsplParserRULE_resourceRef:           636,
	NsplParserRULE_clientRef:             638,
	NsplParserRULE_vhostRef:              640,
	NsplParserRULE_endpointRef:           642,
	NsplParserRULE_signalingRef:          644,
	NsplParserRULE_branchRef:             646,
	NsplParserRULE_relayRef:              648,
	NsplParserRULE_ingestorRef:           650,
	NsplParserRULE_reingestorRef:         652,
	NsplParserRULE_junctionRef:           654,
	NsplParserRULE_deduplicatorRef:       656,
	NsplParserRULE_reordererRef:          658,
	NsplParserRULE_windowRef:             660,
	NsplParserRULE_correlatorRef:         662,
	NsplParserRULE_inferencerRef:         664,
	NsplParserRULE_wasmRef:               666,
	NsplParserRULE_generatorRef:          668,
	NsplParserRULE_emitterRef:            670,
	NsplParserRULE_placementRef:          672,
	NsplParserRULE_hashMapRef:            674,
	NsplParserRULE_udfRef:                676,
	NsplParserRULE_nodeMember:            678,
	NsplParserRULE_domainRef:             680,
	NsplParserRULE_userRef:               682,
	NsplParserRULE_tokenRef:              684,
	NsplParserRULE_subscriptionRef:       686,
	NsplParserRULE_nodeRef:               688,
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
	{{373, 373}},                         // 20
	{{249, 249}},                         // 21
	{{199, 199}},                         // 22
	{{372, 372}},                         // 23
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
	{{381, 381}},                         // 40
	{{383, 383}},                         // 41
	{{382, 382}},                         // 42
	{{172, 172}},                         // 43
	{{223, 223}},                         // 44
	{{9, 9}},                             // 45
	{{392, 392}},                         // 46
	{{391, 391}},                         // 47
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
	{{229, 229}},                       // 161
	{{239, 239}},                       // 162
	{{331, 331}},                       // 163
	{{183, 183}},                       // 164
	{{265, 265}},                       // 165
	{{350, 350}},                       // 166
	{{349, 349}},                       // 167
	{{116, 116}},                       // 168
	{{131, 131}},                       // 169
	{{54, 54}},                         // 170
	{{284, 284}},                       // 171
	{{72, 72}},                         // 172
	{{203, 203}},                       // 173
	{{206, 206}},                       // 174
	{{48, 48}},                         // 175
	{{100, 100}},                       // 176
	{{58, 58}},                         // 177
	{{319, 319}},                       // 178
	{{292, 292}},                       // 179
	{{282, 282}},                       // 180
	{{389, 389}},                       // 181
	{{330, 330}},                       // 182
	{{309, 309}},                       // 183
	{{130, 130}, {329, 329}},           // 184
	{{45, 45}},                         // 185
	{{161, 161}},                       // 186
	{{267, 267}},                       // 187
	{{64, 64}},                         // 188
	{{318, 318}},                       // 189
	{{308, 308}},                       // 190
	{{112, 112}, {299, 299}},           // 191
	{{313, 313}},                       // 192
	{{271, 271}},                       // 193
	{{139, 139}},                       // 194
	{{62, 62}},                         // 195
	{{17, 17}},                         // 196
	{{40, 40}},                         // 197
	{{213, 213}},                       // 198
	{{291, 291}},                       // 199
	{{332, 332}},                       // 200
	{{321, 321}},                       // 201
	{{311, 311}},                       // 202
	{{322, 322}},                       // 203
	{{323, 323}},                       // 204
	{{298, 298}},                       // 205
	{{84, 84}, {207, 207}, {234, 234}}, // 206
	{{297, 297}},                       // 207
	{{324, 324}},                       // 208
	{{326, 326}},                       // 209
	{{306, 306}},                       // 210
	{{162, 162}, {388, 388}},           // 211
	{{396, 398}},                       // 212
	{{388, 388}, {395, 395}},           // 213
	{{389, 394}},                       // 214
	{{7, 7}},                           // 215
	{{173, 173}},                       // 216
	{{85, 85}, {166, 166}, {257, 257}, {372, 373}}, // 217
	{{385, 385}}, // 218
	{{379, 379}}, // 219
	{{380, 380}}, // 220
	{{111, 111}}, // 221
	{{353, 353}}, // 222
	{{354, 354}}, // 223
	{{355, 355}}, // 224
	{{351, 351}}, // 225
	{{352, 352}}, // 226
	{{387, 387}}, // 227
	{{359, 359}}, // 228
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {356, 358}}, // 229
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {360, 370}},   // 230
	{{162, 162}},                         // 231
	{{81, 81}},                           // 232
	{{12, 12}, {59, 59}},                 // 233
	{{153, 153}, {371, 371}},             // 234
	{{371, 371}},                         // 235
	{{85, 85}, {257, 257}, {372, 373}},   // 236
	{{136, 136}},                         // 237
	{{388, 388}},                         // 238
	{{41, 41}},                           // 239
	{{377, 377}},                         // 240
	{{378, 378}},                         // 241
	{{37, 37}},                           // 242
	{{232, 232}},                         // 243
	{{89, 89}},                           // 244
	{{22, 22}},                           // 245
	{{266, 266}},                         // 246
	{{209, 209}},                         // 247
	{{234, 234}, {279, 279}},             // 248
	{{55, 55}},                           // 249
	{{117, 117}},                         // 250
	{{5, 5}},                             // 251
	{{80, 80}},                           // 252
	{{137, 137}},                         // 253
	{{21, 21}, {151, 151}, {174, 174}},   // 254
	{{127, 127}},                         // 255
	{{93, 93}},                           // 256
	{{69, 69}},                           // 257
	{{113, 113}},                         // 258
	{{211, 211}},                         // 259
	{{15, 15}},                           // 260
	{{2, 2}},                             // 261
	{{226, 226}},                         // 262
	{{176, 176}},                         // 263
	{{77, 77}},                           // 264
	{{112, 112}},                         // 265
	{{141, 141}},                         // 266
	{{99, 99}},                           // 267
	{{112, 112}, {141, 141}},             // 268
	{{3, 3}, {207, 207}},                 // 269
	{{217, 217}},                         // 270
	{{337, 337}},                         // 271
	{{53, 53}},                           // 272
	{{283, 283}},                         // 273
	{{240, 240}},                         // 274
	{{333, 333}},                         // 275
	{{169, 169}},                         // 276
	{{334, 334}},                         // 277
	{{152, 152}},                         // 278
	{{67, 67}},                           // 279
	{{138, 138}},                         // 280
	{{215, 215}},                         // 281
	{{46, 46}},                           // 282
	{{147, 147}},                         // 283
	{{70, 70}, {136, 136}},               // 284
	{{47, 47}},                           // 285
	{{88, 88}},                           // 286
	{{120, 120}},                         // 287
	{{174, 174}},                         // 288
	{{57, 57}},                           // 289
	{{248, 248}},                         // 290
	{{82, 82}},                           // 291
	{{68, 68}},                           // 292
	{{150, 150}},                         // 293
	{{317, 317}},                         // 294
	{{320, 320}},                         // 295
	{{101, 101}},                         // 296
	{{294, 294}},                         // 297
	{{274, 274}},                         // 298
	{{255, 255}},                         // 299
	{{336, 336}},                         // 300
	{{84, 84}, {234, 234}, {335, 335}},   // 301
	{{44, 44}},                           // 302
	{{102, 102}},                         // 303
	{{244, 244}},                         // 304
	{{196, 196}},                         // 305
	{{78, 78}},                           // 306
	{{195, 195}},                         // 307
	{{192, 192}},                         // 308
	{{30, 30}},                           // 309
	{{227, 227}},                         // 310
	{{31, 31}, {181, 181}},               // 311
	{{194, 194}},                         // 312
	{{165, 165}},                         // 313
	{{314, 314}},                         // 314
	{{327, 327}},                         // 315
	{{295, 295}},                         // 316
	{{310, 310}},                         // 317
	{{305, 305}, {307, 307}},             // 318
	{{316, 316}},                         // 319
	{{290, 290}},                         // 320
	{{132, 132}, {157, 157}, {193, 193}}, // 321
	{{197, 197}, {236, 236}},             // 322
	{{325, 325}},                         // 323
	{{75, 75}, {312, 312}},               // 324
	{{75, 75}, {296, 296}},               // 325
	{{302, 302}},                         // 326
	{{293, 293}},                         // 327
	{{87, 87}},                           // 328
	{{16, 16}, {231, 231}},               // 329
	{{129, 129}},                         // 330
	{{121, 121}},                         // 331
	{{247, 247}},                         // 332
	{{42, 42}},                           // 333
	{{38, 38}},                           // 334
	{{109, 109}},                         // 335
	{{14, 14}, {98, 98}, {218, 218}},     // 336
	{{140, 140}},                         // 337
	{{28, 28}},                           // 338
	{{60, 60}},                           // 339
	{{163, 163}, {269, 269}},             // 340
	{{303, 303}},                         // 341
	{{300, 300}},                         // 342
	{{372, 373}, {377, 399}},             // 343
	{{21, 21}, {151, 151}, {372, 373}, {377, 399}}, // 344
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {351, 355}, {372, 373}, {377, 399}}, // 345
	{{164, 164}, {372, 373}, {377, 399}}, // 346
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 690}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 693}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 722}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 724}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 754}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 765}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 767}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 789}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 794}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 803}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 813}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 815}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 820}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 824}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 834}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 836}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 840}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 842}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 848}}},             // 36 alterUser
	{Rule: 18, Stop: true},                                           // 37 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 854}}},             // 38 dropUser
	{Rule: 19, Stop: true},                                           // 39 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 857}}},             // 40 grant
	{Rule: 20, Stop: true},                                           // 41 grant
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 862}}},             // 42 revoke
	{Rule: 21, Stop: true},                                           // 43 revoke
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 867}}},             // 44 scopedRight
	{Rule: 22, Stop: true},                                           // 45 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 874}}},             // 46 showGrants
	{Rule: 23, Stop: true},                                           // 47 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 878}}},             // 48 createToken
	{Rule: 24, Stop: true},                                           // 49 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 887}}},             // 50 dropToken
	{Rule: 25, Stop: true},                                           // 51 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 892}}},             // 52 forUser
	{Rule: 26, Stop: true},                                           // 53 forUser
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 895}}},             // 54 createSchema
	{Rule: 27, Stop: true},                                           // 55 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 911}}},             // 56 schemaField
	{Rule: 28, Stop: true},                                           // 57 schemaField
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 924}}},             // 58 fieldModifiers
	{Rule: 29, Stop: true},                                           // 59 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 943}}},             // 60 nervixType
	{Rule: 30, Stop: true},                                           // 61 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 945}}},             // 62 scalarType
	{Rule: 31, Stop: true},                                           // 63 scalarType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 947}}},             // 64 dimension
	{Rule: 32, Stop: true},                                           // 65 dimension
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 949}}},             // 66 alterSchema
	{Rule: 33, Stop: true},                                           // 67 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 984}}},             // 68 schemaOperation
	{Rule: 34, Stop: true},                                           // 69 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 986}}},             // 70 createWireSchema
	{Rule: 35, Stop: true},                                           // 71 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1025}}},            // 72 wireMode
	{Rule: 36, Stop: true},                                           // 73 wireMode
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1028}}},            // 74 jsonField
	{Rule: 37, Stop: true},                                           // 75 jsonField
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1036}}},            // 76 jsonType
	{Rule: 38, Stop: true},                                           // 77 jsonType
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1038}}},            // 78 avroField
	{Rule: 39, Stop: true},                                           // 79 avroField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1046}}},            // 80 named
	{Rule: 40, Stop: true},                                           // 81 named
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1049}}},            // 82 avroType
	{Rule: 41, Stop: true},                                           // 83 avroType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1051}}},            // 84 alterWireSchema
	{Rule: 42, Stop: true},                                           // 85 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1107}}},            // 86 jsonWireOperation
	{Rule: 43, Stop: true},                                           // 87 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1120}}},            // 88 avroWireOperation
	{Rule: 44, Stop: true},                                           // 89 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1143}}},            // 90 wireOperation
	{Rule: 45, Stop: true},                                           // 91 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1145}}},            // 92 createCodec
	{Rule: 46, Stop: true},                                           // 93 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1156}}},            // 94 jsonCodec
	{Rule: 47, Stop: true},                                           // 95 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1166}}},            // 96 cborCodec
	{Rule: 48, Stop: true},                                           // 97 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1176}}},            // 98 avroCodec
	{Rule: 49, Stop: true},                                           // 99 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1186}}},            // 100 jaqCodec
	{Rule: 50, Stop: true},                                           // 101 jaqCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1194}}},            // 102 protobufCodec
	{Rule: 51, Stop: true},                                           // 103 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1207}}},            // 104 syslogCodec
	{Rule: 52, Stop: true},                                           // 105 syslogCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1212}}},            // 106 codecJaq
	{Rule: 53, Stop: true},                                           // 107 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1225}}},            // 108 onIngestion
	{Rule: 54, Stop: true},                                           // 109 onIngestion
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1229}}},            // 110 onEmitting
	{Rule: 55, Stop: true},                                           // 111 onEmitting
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1233}}},            // 112 jaqFuel
	{Rule: 56, Stop: true},                                           // 113 jaqFuel
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1237}}},            // 114 codecEncode
	{Rule: 57, Stop: true},                                           // 115 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1249}}},            // 116 encodeRule
	{Rule: 58, Stop: true},                                           // 117 encodeRule
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1253}}},            // 118 createResource
	{Rule: 59, Stop: true},                                           // 119 createResource
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1256}}},            // 120 uploadResource
	{Rule: 60, Stop: true},                                           // 121 uploadResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1262}}},            // 122 rebindResource
	{Rule: 61, Stop: true},                                           // 123 rebindResource
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1295}}},            // 124 rebindUser
	{Rule: 62, Stop: true},                                           // 125 rebindUser
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1297}}},            // 126 createVhost
	{Rule: 63, Stop: true},                                           // 127 createVhost
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1310}}},            // 128 withTls
	{Rule: 64, Stop: true},                                           // 129 withTls
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1316}}},            // 130 createEndpoint
	{Rule: 65, Stop: true},                                           // 131 createEndpoint
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1333}}},            // 132 requirement
	{Rule: 66, Stop: true},                                           // 133 requirement
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1350}}},            // 134 withSignaling
	{Rule: 67, Stop: true},                                           // 135 withSignaling
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1355}}},            // 136 path
	{Rule: 68, Stop: true},                                           // 137 path
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1357}}},            // 138 createSignaling
	{Rule: 69, Stop: true},                                           // 139 createSignaling
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1396}}},            // 140 signalingFormat
	{Rule: 70, Stop: true},                                           // 141 signalingFormat
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1414}}},            // 142 signalingStep
	{Rule: 71, Stop: true},                                           // 143 signalingStep
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1416}}},            // 144 capture
	{Rule: 72, Stop: true},                                           // 145 capture
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1419}}},            // 146 failJaq
	{Rule: 73, Stop: true},                                           // 147 failJaq
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1423}}},            // 148 programs
	{Rule: 74, Stop: true},                                           // 149 programs
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1431}}},            // 150 createBranch
	{Rule: 75, Stop: true},                                           // 151 createBranch
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1440}}},            // 152 branchLimit
	{Rule: 76, Stop: true},                                           // 153 branchLimit
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1446}}},            // 154 createRelay
	{Rule: 77, Stop: true},                                           // 155 createRelay
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1458}}},            // 156 materializedState
	{Rule: 78, Stop: true},                                           // 157 materializedState
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1465}}},            // 158 alterRelay
	{Rule: 79, Stop: true},                                           // 159 alterRelay
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1492}}},            // 160 relayOperation
	{Rule: 80, Stop: true},                                           // 161 relayOperation
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1494}}},            // 162 createClient
	{Rule: 81, Stop: true},                                           // 163 createClient
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1527}}},            // 164 clientType
	{Rule: 82, Stop: true},                                           // 165 clientType
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1529}}},            // 166 mount
	{Rule: 83, Stop: true},                                           // 167 mount
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1534}}},            // 168 createPlacement
	{Rule: 84, Stop: true},                                           // 169 createPlacement
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1545}}},            // 170 nodeMembers
	{Rule: 85, Stop: true},                                           // 171 nodeMembers
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1553}}},            // 172 nodeTargets
	{Rule: 86, Stop: true},                                           // 173 nodeTargets
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1561}}},            // 174 alterPlacement
	{Rule: 87, Stop: true},                                           // 175 alterPlacement
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1588}}},            // 176 placementOperation
	{Rule: 88, Stop: true},                                           // 177 placementOperation
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1590}}},            // 178 createHashMap
	{Rule: 89, Stop: true},                                           // 179 createHashMap
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1603}}},            // 180 lookup
	{Rule: 90, Stop: true},                                           // 181 lookup
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1608}}},            // 182 createUdf
	{Rule: 91, Stop: true},                                           // 183 createUdf
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1634}}},            // 184 udfArgument
	{Rule: 92, Stop: true},                                           // 185 udfArgument
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1639}}},            // 186 createSubscription
	{Rule: 93, Stop: true},                                           // 187 createSubscription
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1652}}},            // 188 sampleRate
	{Rule: 94, Stop: true},                                           // 189 sampleRate
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1657}}},            // 190 deleteSubscription
	{Rule: 95, Stop: true},                                           // 191 deleteSubscription
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1661}}},            // 192 dropStatement
	{Rule: 96, Stop: true},                                           // 193 dropStatement
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1668}}},            // 194 showStatement
	{Rule: 97, Stop: true},                                           // 195 showStatement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1749}}},            // 196 modelRef
	{Rule: 98, Stop: true},                                           // 197 modelRef
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1751}}},            // 198 describeStatement
	{Rule: 99, Stop: true},                                           // 199 describeStatement
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1810}}},           // 200 describedModel
	{Rule: 100, Stop: true},                                          // 201 describedModel
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1812}}},           // 202 branchBindings
	{Rule: 101, Stop: true},                                          // 203 branchBindings
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1826}}},           // 204 branchBinding
	{Rule: 102, Stop: true},                                          // 205 branchBinding
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1830}}},           // 206 describeTransaction
	{Rule: 103, Stop: true},                                          // 207 describeTransaction
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1841}}},           // 208 formatSelector
	{Rule: 104, Stop: true},                                          // 209 formatSelector
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1844}}},           // 210 cordonNode
	{Rule: 105, Stop: true},                                          // 211 cordonNode
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1848}}},           // 212 uncordonNode
	{Rule: 106, Stop: true},                                          // 213 uncordonNode
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1852}}},           // 214 drainNode
	{Rule: 107, Stop: true},                                          // 215 drainNode
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1856}}},           // 216 dropNode
	{Rule: 108, Stop: true},                                          // 217 dropNode
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1859}}},           // 218 relocate
	{Rule: 109, Stop: true},                                          // 219 relocate
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1868}}},           // 220 relocation
	{Rule: 110, Stop: true},                                          // 221 relocation
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1886}}},           // 222 members
	{Rule: 111, Stop: true},                                          // 223 members
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 1894}}},           // 224 preferences
	{Rule: 112, Stop: true},                                          // 225 preferences
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1926}}},           // 226 member
	{Rule: 113, Stop: true},                                          // 227 member
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 1928}}},           // 228 useDomain
	{Rule: 114, Stop: true},                                          // 229 useDomain
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 1931}}},           // 230 listDomains
	{Rule: 115, Stop: true},                                          // 231 listDomains
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 1934}}},           // 232 begin
	{Rule: 116, Stop: true},                                          // 233 begin
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 1936}}},           // 234 commit
	{Rule: 117, Stop: true},                                          // 235 commit
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 1938}}},           // 236 revert
	{Rule: 118, Stop: true},                                          // 237 revert
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1940}}},           // 238 attachTransaction
	{Rule: 119, Stop: true},                                          // 239 attachTransaction
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1944}}},           // 240 backup
	{Rule: 120, Stop: true},                                          // 241 backup
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1994}}},           // 242 restore
	{Rule: 121, Stop: true},                                          // 243 restore
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1998}}},           // 244 restoreOptions
	{Rule: 122, Stop: true},                                          // 245 restoreOptions
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2011}}},           // 246 expr
	{Rule: 123, Stop: true},                                          // 247 expr
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2047}}},           // 248 primary
	{Rule: 124, Stop: true},                                          // 249 primary
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2049}}},           // 250 literal
	{Rule: 125, Stop: true},                                          // 251 literal
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2051}}},           // 252 udfCall
	{Rule: 126, Stop: true},                                          // 253 udfCall
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2058}}},           // 254 call
	{Rule: 127, Stop: true},                                          // 255 call
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2063}}},           // 256 functionName
	{Rule: 128, Stop: true},                                          // 257 functionName
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2076}}},           // 258 arguments
	{Rule: 129, Stop: true},                                          // 259 arguments
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2078}}},           // 260 array
	{Rule: 130, Stop: true},                                          // 261 array
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2092}}},           // 262 ifExpr
	{Rule: 131, Stop: true},                                          // 263 ifExpr
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2100}}},           // 264 caseExpr
	{Rule: 132, Stop: true},                                          // 265 caseExpr
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2115}}},           // 266 caseOperand
	{Rule: 133, Stop: true},                                          // 267 caseOperand
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2117}}},           // 268 whenArm
	{Rule: 134, Stop: true},                                          // 269 whenArm
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2128}}},           // 270 fieldRef
	{Rule: 135, Stop: true},                                          // 271 fieldRef
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2130}}},           // 272 stateRef
	{Rule: 136, Stop: true},                                          // 273 stateRef
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2136}}},           // 274 fieldName
	{Rule: 137, Stop: true},                                          // 275 fieldName
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2138}}},           // 276 scope
	{Rule: 138, Stop: true},                                          // 277 scope
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2140}}},           // 278 castType
	{Rule: 139, Stop: true},                                          // 279 castType
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2142}}},           // 280 ifNotExists
	{Rule: 140, Stop: true},                                          // 281 ifNotExists
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2146}}},           // 282 attachment
	{Rule: 141, Stop: true},                                          // 283 attachment
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2148}}},           // 284 count
	{Rule: 142, Stop: true},                                          // 285 count
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2150}}},           // 286 unsigned
	{Rule: 143, Stop: true},                                          // 287 unsigned
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2152}}},           // 288 duration
	{Rule: 144, Stop: true},                                          // 289 duration
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2155}}},           // 290 durationUnit
	{Rule: 145, Stop: true},                                          // 291 durationUnit
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2157}}},           // 292 byteSize
	{Rule: 146, Stop: true},                                          // 293 byteSize
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2160}}},           // 294 byteUnit
	{Rule: 147, Stop: true},                                          // 295 byteUnit
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2164}}},           // 296 externalName
	{Rule: 148, Stop: true},                                          // 297 externalName
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2166}}},           // 298 literalValue
	{Rule: 149, Stop: true},                                          // 299 literalValue
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2168}}},           // 300 resourceBinding
	{Rule: 150, Stop: true},                                          // 301 resourceBinding
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2173}}},           // 302 versionSelector
	{Rule: 151, Stop: true},                                          // 303 versionSelector
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2187}}},           // 304 hostName
	{Rule: 152, Stop: true},                                          // 305 hostName
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2189}}},           // 306 hostLabel
	{Rule: 153, Stop: true},                                          // 307 hostLabel
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2206}}},           // 308 hostAtom
	{Rule: 154, Stop: true},                                          // 309 hostAtom
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2208}}},           // 310 configBlock
	{Rule: 155, Stop: true},                                          // 311 configBlock
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2225}}},           // 312 configEntry
	{Rule: 156, Stop: true},                                          // 313 configEntry
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2232}}},           // 314 configValue
	{Rule: 157, Stop: true},                                          // 315 configValue
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2234}}},           // 316 inputs
	{Rule: 158, Stop: true},                                          // 317 inputs
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2245}}},           // 318 input
	{Rule: 159, Stop: true},                                          // 319 input
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2249}}},           // 320 collect
	{Rule: 160, Stop: true},                                          // 321 collect
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2258}}},           // 322 filter
	{Rule: 161, Stop: true},                                          // 323 filter
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2261}}},           // 324 whereClause
	{Rule: 162, Stop: true},                                          // 325 whereClause
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2268}}},           // 326 branching
	{Rule: 163, Stop: true},                                          // 327 branching
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2270}}},           // 328 stateDependency
	{Rule: 164, Stop: true},                                          // 329 stateDependency
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2293}}},           // 330 statePolicy
	{Rule: 165, Stop: true},                                          // 331 statePolicy
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2297}}},           // 332 defaultSet
	{Rule: 166, Stop: true},                                          // 333 defaultSet
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2303}}},           // 334 construction
	{Rule: 167, Stop: true},                                          // 335 construction
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2314}}},           // 336 inherit
	{Rule: 168, Stop: true},                                          // 337 inherit
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2337}}},           // 338 inheritItem
	{Rule: 169, Stop: true},                                          // 339 inheritItem
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2342}}},           // 340 setClause
	{Rule: 170, Stop: true},                                          // 341 setClause
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2351}}},           // 342 assignment
	{Rule: 171, Stop: true},                                          // 343 assignment
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2359}}},           // 344 setTarget
	{Rule: 172, Stop: true},                                          // 345 setTarget
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2361}}},           // 346 invokeClause
	{Rule: 173, Stop: true},                                          // 347 invokeClause
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2370}}},           // 348 invocation
	{Rule: 174, Stop: true},                                          // 349 invocation
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2375}}},           // 350 flush
	{Rule: 175, Stop: true},                                          // 351 flush
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2386}}},           // 352 retry
	{Rule: 176, Stop: true},                                          // 353 retry
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2393}}},           // 354 ackTimeout
	{Rule: 177, Stop: true},                                          // 355 ackTimeout
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2401}}},           // 356 ackWindow
	{Rule: 178, Stop: true},                                          // 357 ackWindow
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2403}}},           // 358 messageError
	{Rule: 179, Stop: true},                                          // 359 messageError
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2422}}},           // 360 errorSet
	{Rule: 180, Stop: true},                                          // 361 errorSet
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2426}}},           // 362 generalError
	{Rule: 181, Stop: true},                                          // 363 generalError
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2431}}},           // 364 route
	{Rule: 182, Stop: true},                                          // 365 route
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2437}}},           // 366 entryRoute
	{Rule: 183, Stop: true},                                          // 367 entryRoute
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2459}}},           // 368 entryBranch
	{Rule: 184, Stop: true},                                          // 369 entryBranch
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2465}}},           // 370 branchSet
	{Rule: 185, Stop: true},                                          // 371 branchSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2470}}},           // 372 setRoute
	{Rule: 186, Stop: true},                                          // 373 setRoute
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2479}}},           // 374 windowRoute
	{Rule: 187, Stop: true},                                          // 375 windowRoute
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2487}}},           // 376 wasmRoute
	{Rule: 188, Stop: true},                                          // 377 wasmRoute
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2497}}},           // 378 createReingestor
	{Rule: 189, Stop: true},                                          // 379 createReingestor
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2515}}},           // 380 alterReingestor
	{Rule: 190, Stop: true},                                          // 381 alterReingestor
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2529}}},           // 382 reingestorOperation
	{Rule: 191, Stop: true},                                          // 383 reingestorOperation
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2559}}},           // 384 nodeOperation
	{Rule: 192, Stop: true},                                          // 385 nodeOperation
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2585}}},           // 386 inputOperation
	{Rule: 193, Stop: true},                                          // 387 inputOperation
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2587}}},           // 388 createJunction
	{Rule: 194, Stop: true},                                          // 389 createJunction
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2609}}},           // 390 unnest
	{Rule: 195, Stop: true},                                          // 391 unnest
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2618}}},           // 392 unnestedList
	{Rule: 196, Stop: true},                                          // 393 unnestedList
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2623}}},           // 394 createDeduplicator
	{Rule: 197, Stop: true},                                          // 395 createDeduplicator
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2644}}},           // 396 deduplicateOn
	{Rule: 198, Stop: true},                                          // 397 deduplicateOn
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2654}}},           // 398 maxTime
	{Rule: 199, Stop: true},                                          // 399 maxTime
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2658}}},           // 400 createReorderer
	{Rule: 200, Stop: true},                                          // 401 createReorderer
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2679}}},           // 402 orderBy
	{Rule: 201, Stop: true},                                          // 403 orderBy
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2694}}},           // 404 processorOperation
	{Rule: 202, Stop: true},                                          // 405 processorOperation
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2696}}},           // 406 alterJunction
	{Rule: 203, Stop: true},                                          // 407 alterJunction
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2706}}},           // 408 alterDeduplicator
	{Rule: 204, Stop: true},                                          // 409 alterDeduplicator
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2721}}},           // 410 deduplicatorOperation
	{Rule: 205, Stop: true},                                          // 411 deduplicatorOperation
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2723}}},           // 412 alterReorderer
	{Rule: 206, Stop: true},                                          // 413 alterReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2738}}},           // 414 reordererOperation
	{Rule: 207, Stop: true},                                          // 415 reordererOperation
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2740}}},           // 416 createWindow
	{Rule: 208, Stop: true},                                          // 417 createWindow
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2761}}},           // 418 windowExtent
	{Rule: 209, Stop: true},                                          // 419 windowExtent
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2768}}},           // 420 windowAlignment
	{Rule: 210, Stop: true},                                          // 421 windowAlignment
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2775}}},           // 422 windowOffset
	{Rule: 211, Stop: true},                                          // 423 windowOffset
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 2778}}},           // 424 windowLateness
	{Rule: 212, Stop: true},                                          // 425 windowLateness
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2789}}},           // 426 windowBounds
	{Rule: 213, Stop: true},                                          // 427 windowBounds
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2791}}},           // 428 messageBound
	{Rule: 214, Stop: true},                                          // 429 messageBound
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2794}}},           // 430 durationBound
	{Rule: 215, Stop: true},                                          // 431 durationBound
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2797}}},           // 432 createCorrelator
	{Rule: 216, Stop: true},                                          // 433 createCorrelator
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 2832}}},           // 434 timeoutAction
	{Rule: 217, Stop: true},                                          // 435 timeoutAction
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2834}}},           // 436 createInferencer
	{Rule: 218, Stop: true},                                          // 437 createInferencer
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 2886}}},           // 438 tensorInput
	{Rule: 219, Stop: true},                                          // 439 tensorInput
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2890}}},           // 440 tensorDeclaration
	{Rule: 220, Stop: true},                                          // 441 tensorDeclaration
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2912}}},           // 442 tensorDimension
	{Rule: 221, Stop: true},                                          // 443 tensorDimension
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2914}}},           // 444 createWasm
	{Rule: 222, Stop: true},                                          // 445 createWasm
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 2955}}},           // 446 resetWasm
	{Rule: 223, Stop: true},                                          // 447 resetWasm
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 2984}}},           // 448 branchValue
	{Rule: 224, Stop: true},                                          // 449 branchValue
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 2991}}},           // 450 signedLiteral
	{Rule: 225, Stop: true},                                          // 451 signedLiteral
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 2993}}},           // 452 number
	{Rule: 226, Stop: true},                                          // 453 number
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 2995}}},           // 454 createGenerator
	{Rule: 227, Stop: true},                                          // 455 createGenerator
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3009}}},           // 456 alterGenerator
	{Rule: 228, Stop: true},                                          // 457 alterGenerator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3035}}},           // 458 generatorOperation
	{Rule: 229, Stop: true},                                          // 459 generatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3038}}},           // 460 createIngestor
	{Rule: 230, Stop: true},                                          // 461 createIngestor
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3057}}},           // 462 ingestError
	{Rule: 231, Stop: true},                                          // 463 ingestError
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3065}}},           // 464 generalRoute
	{Rule: 232, Stop: true},                                          // 465 generalRoute
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3091}}},           // 466 ingestOrigin
	{Rule: 233, Stop: true},                                          // 467 ingestOrigin
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3093}}},           // 468 timestamp
	{Rule: 234, Stop: true},                                          // 469 timestamp
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3112}}},           // 470 ingestSource
	{Rule: 235, Stop: true},                                          // 471 ingestSource
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3114}}},           // 472 kafkaSource
	{Rule: 236, Stop: true},                                          // 473 kafkaSource
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3130}}},           // 474 tombstoneRule
	{Rule: 237, Stop: true},                                          // 475 tombstoneRule
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3138}}},           // 476 kafkaOffset
	{Rule: 238, Stop: true},                                          // 477 kafkaOffset
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3140}}},           // 478 natsSource
	{Rule: 239, Stop: true},                                          // 479 natsSource
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3151}}},           // 480 endpointSource
	{Rule: 240, Stop: true},                                          // 481 endpointSource
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3163}}},           // 482 httpSource
	{Rule: 241, Stop: true},                                          // 483 httpSource
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3168}}},           // 484 prometheusSource
	{Rule: 242, Stop: true},                                          // 485 prometheusSource
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3175}}},           // 486 pulsarSource
	{Rule: 243, Stop: true},                                          // 487 pulsarSource
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3187}}},           // 488 rabbitmqSource
	{Rule: 244, Stop: true},                                          // 489 rabbitmqSource
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3197}}},           // 490 sqsSource
	{Rule: 245, Stop: true},                                          // 491 sqsSource
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3207}}},           // 492 redisSource
	{Rule: 246, Stop: true},                                          // 493 redisSource
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3215}}},           // 494 mqttSource
	{Rule: 247, Stop: true},                                          // 495 mqttSource
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3233}}},           // 496 zeromqSource
	{Rule: 248, Stop: true},                                          // 497 zeromqSource
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3238}}},           // 498 websocketsSource
	{Rule: 249, Stop: true},                                          // 499 websocketsSource
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3243}}},           // 500 syslogSource
	{Rule: 250, Stop: true},                                          // 501 syslogSource
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3248}}},           // 502 clientSource
	{Rule: 251, Stop: true},                                          // 503 clientSource
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3257}}},           // 504 instances
	{Rule: 252, Stop: true},                                          // 505 instances
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3263}}},           // 506 logMode
	{Rule: 253, Stop: true},                                          // 507 logMode
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3267}}},           // 508 mqttMode
	{Rule: 254, Stop: true},                                          // 509 mqttMode
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3269}}},           // 510 ackParallel
	{Rule: 255, Stop: true},                                          // 511 ackParallel
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3279}}},           // 512 ackSequential
	{Rule: 256, Stop: true},                                          // 513 ackSequential
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3284}}},           // 514 noAckParallel
	{Rule: 257, Stop: true},                                          // 515 noAckParallel
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3287}}},           // 516 noAckSequential
	{Rule: 258, Stop: true},                                          // 517 noAckSequential
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3290}}},           // 518 quiesce
	{Rule: 259, Stop: true},                                          // 519 quiesce
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3310}}},           // 520 quiesceMode
	{Rule: 260, Stop: true},                                          // 521 quiesceMode
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3331}}},           // 522 ingestorEntity
	{Rule: 261, Stop: true},                                          // 523 ingestorEntity
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3334}}},           // 524 alterIngestor
	{Rule: 262, Stop: true},                                          // 525 alterIngestor
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3384}}},           // 526 ingestorOperation
	{Rule: 263, Stop: true},                                          // 527 ingestorOperation
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3386}}},           // 528 createEmitter
	{Rule: 264, Stop: true},                                          // 529 createEmitter
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3428}}},           // 530 emitTarget
	{Rule: 265, Stop: true},                                          // 531 emitTarget
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3440}}},           // 532 codecSink
	{Rule: 266, Stop: true},                                          // 533 codecSink
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3442}}},           // 534 kafkaSink
	{Rule: 267, Stop: true},                                          // 535 kafkaSink
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3449}}},           // 536 natsSink
	{Rule: 268, Stop: true},                                          // 537 natsSink
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3456}}},           // 538 pulsarSink
	{Rule: 269, Stop: true},                                          // 539 pulsarSink
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3463}}},           // 540 rabbitmqSink
	{Rule: 270, Stop: true},                                          // 541 rabbitmqSink
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3470}}},           // 542 redisSink
	{Rule: 271, Stop: true},                                          // 543 redisSink
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3478}}},           // 544 mqttSink
	{Rule: 272, Stop: true},                                          // 545 mqttSink
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3485}}},           // 546 zeromqSink
	{Rule: 273, Stop: true},                                          // 547 zeromqSink
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3490}}},           // 548 sqsSink
	{Rule: 274, Stop: true},                                          // 549 sqsSink
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3500}}},           // 550 fifoGroup
	{Rule: 275, Stop: true},                                          // 551 fifoGroup
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3507}}},           // 552 sqsSinkMode
	{Rule: 276, Stop: true},                                          // 553 sqsSinkMode
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3523}}},           // 554 sqsQueue
	{Rule: 277, Stop: true},                                          // 555 sqsQueue
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3525}}},           // 556 sentrySink
	{Rule: 278, Stop: true},                                          // 557 sentrySink
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3530}}},           // 558 syslogSink
	{Rule: 279, Stop: true},                                          // 559 syslogSink
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3535}}},           // 560 noAckMode
	{Rule: 280, Stop: true},                                          // 561 noAckMode
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3538}}},           // 562 ackMode
	{Rule: 281, Stop: true},                                          // 563 ackMode
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3545}}},           // 564 brokerMode
	{Rule: 282, Stop: true},                                          // 565 brokerMode
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3547}}},           // 566 mqttSinkMode
	{Rule: 283, Stop: true},                                          // 567 mqttSinkMode
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3556}}},           // 568 natsSinkMode
	{Rule: 284, Stop: true},                                          // 569 natsSinkMode
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3563}}},           // 570 rowSink
	{Rule: 285, Stop: true},                                          // 571 rowSink
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3565}}},           // 572 clickhouseSink
	{Rule: 286, Stop: true},                                          // 573 clickhouseSink
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3574}}},           // 574 postgresSink
	{Rule: 287, Stop: true},                                          // 575 postgresSink
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3591}}},           // 576 mysqlSink
	{Rule: 288, Stop: true},                                          // 577 mysqlSink
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3605}}},           // 578 mongodbSink
	{Rule: 289, Stop: true},                                          // 579 mongodbSink
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3621}}},           // 580 icebergSink
	{Rule: 290, Stop: true},                                          // 581 icebergSink
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3634}}},           // 582 conflictAction
	{Rule: 291, Stop: true},                                          // 583 conflictAction
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3637}}},           // 584 valuesMap
	{Rule: 292, Stop: true},                                          // 585 valuesMap
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3652}}},           // 586 valueItem
	{Rule: 293, Stop: true},                                          // 587 valueItem
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3656}}},           // 588 conflictTarget
	{Rule: 294, Stop: true},                                          // 589 conflictTarget
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3670}}},           // 590 maxBatch
	{Rule: 295, Stop: true},                                          // 591 maxBatch
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 3675}}},           // 592 commitPolicy
	{Rule: 296, Stop: true},                                          // 593 commitPolicy
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 3682}}},           // 594 httpSink
	{Rule: 297, Stop: true},                                          // 595 httpSink
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 3691}}},           // 596 requestMode
	{Rule: 298, Stop: true},                                          // 597 requestMode
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3694}}},           // 598 clientSink
	{Rule: 299, Stop: true},                                          // 599 clientSink
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 3700}}},           // 600 clientBatch
	{Rule: 300, Stop: true},                                          // 601 clientBatch
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3708}}},           // 602 alterEmitter
	{Rule: 301, Stop: true},                                          // 603 alterEmitter
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 3749}}},           // 604 emitterOperation
	{Rule: 302, Stop: true},                                          // 605 emitterOperation
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 3757}}},           // 606 anySinkMode
	{Rule: 303, Stop: true},                                          // 607 anySinkMode
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 3759}}},           // 608 word
	{Rule: 304, Stop: true},                                          // 609 word
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 3761}}},           // 610 name
	{Rule: 305, Stop: true},                                          // 611 name
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 3763}}},           // 612 relayName
	{Rule: 306, Stop: true},                                          // 613 relayName
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 3765}}},           // 614 ident
	{Rule: 307, Stop: true},                                          // 615 ident
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3767}}},           // 616 instantWord
	{Rule: 308, Stop: true},                                          // 617 instantWord
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 3769}}},           // 618 freshName
	{Rule: 309, Stop: true},                                          // 619 freshName
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 3771}}},           // 620 freshRelay
	{Rule: 310, Stop: true},                                          // 621 freshRelay
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 3773}}},           // 622 freshField
	{Rule: 311, Stop: true},                                          // 623 freshField
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 3775}}},           // 624 field
	{Rule: 312, Stop: true},                                          // 625 field
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 3777}}},           // 626 schemaRef
	{Rule: 313, Stop: true},                                          // 627 schemaRef
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 3779}}},           // 628 jsonWireSchemaRef
	{Rule: 314, Stop: true},                                          // 629 jsonWireSchemaRef
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 3781}}},           // 630 cborWireSchemaRef
	{Rule: 315, Stop: true},                                          // 631 cborWireSchemaRef
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 3783}}},           // 632 avroWireSchemaRef
	{Rule: 316, Stop: true},                                          // 633 avroWireSchemaRef
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 3785}}},           // 634 codecRef
	{Rule: 317, Stop: true},                                          // 635 codecRef
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 3787}}},           // 636 resourceRef
	{Rule: 318, Stop: true},                                          // 637 resourceRef
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 3789}}},           // 638 clientRef
	{Rule: 319, Stop: true},                                          // 639 clientRef
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 3791}}},           // 640 vhostRef
	{Rule: 320, Stop: true},                                          // 641 vhostRef
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 3793}}},           // 642 endpointRef
	{Rule: 321, Stop: true},                                          // 643 endpointRef
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 3795}}},           // 644 signalingRef
	{Rule: 322, Stop: true},                                          // 645 signalingRef
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 3797}}},           // 646 branchRef
	{Rule: 323, Stop: true},                                          // 647 branchRef
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 3799}}},           // 648 relayRef
	{Rule: 324, Stop: true},                                          // 649 relayRef
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 3801}}},           // 650 ingestorRef
	{Rule: 325, Stop: true},                                          // 651 ingestorRef
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 3803}}},           // 652 reingestorRef
	{Rule: 326, Stop: true},                                          // 653 reingestorRef
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 3805}}},           // 654 junctionRef
	{Rule: 327, Stop: true},                                          // 655 junctionRef
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 3807}}},           // 656 deduplicatorRef
	{Rule: 328, Stop: true},                                          // 657 deduplicatorRef
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 3809}}},           // 658 reordererRef
	{Rule: 329, Stop: true},                                          // 659 reordererRef
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 3811}}},           // 660 windowRef
	{Rule: 330, Stop: true},                                          // 661 windowRef
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 3813}}},           // 662 correlatorRef
	{Rule: 331, Stop: true},                                          // 663 correlatorRef
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 3815}}},           // 664 inferencerRef
	{Rule: 332, Stop: true},                                          // 665 inferencerRef
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 3817}}},           // 666 wasmRef
	{Rule: 333, Stop: true},                                          // 667 wasmRef
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 3819}}},           // 668 generatorRef
	{Rule: 334, Stop: true},                                          // 669 generatorRef
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 3821}}},           // 670 emitterRef
	{Rule: 335, Stop: true},                                          // 671 emitterRef
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 3823}}},           // 672 placementRef
	{Rule: 336, Stop: true},                                          // 673 placementRef
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 3825}}},           // 674 hashMapRef
	{Rule: 337, Stop: true},                                          // 675 hashMapRef
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 3827}}},           // 676 udfRef
	{Rule: 338, Stop: true},                                          // 677 udfRef
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 3829}}},           // 678 nodeMember
	{Rule: 339, Stop: true},                                          // 679 nodeMember
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 3831}}},           // 680 domainRef
	{Rule: 340, Stop: true},                                          // 681 domainRef
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 3833}}},           // 682 userRef
	{Rule: 341, Stop: true},                                          // 683 userRef
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 3835}}},           // 684 tokenRef
	{Rule: 342, Stop: true},                                          // 685 tokenRef
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 3837}}},           // 686 subscriptionRef
	{Rule: 343, Stop: true},                                          // 687 subscriptionRef
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 3839}}},           // 688 nodeRef
	{Rule: 344, Stop: true},                                          // 689 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 691, Callee: 2}}},   // 690 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 692, Set: 0}}},    // 691 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 692 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 694, Callee: 123}}}, // 693 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 695, Set: 0}}},    // 694 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 695 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 3}}},   // 696 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 6}}},   // 697 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 96}}},  // 698 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 97}}},  // 699 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 99}}},  // 700 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 12}}},  // 701 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 16}}},  // 702 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 114}}}, // 703 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 115}}}, // 704 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 116}}}, // 705 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 117}}}, // 706 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 118}}}, // 707 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 95}}},  // 708 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 119}}}, // 709 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 60}}},  // 710 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 61}}},  // 711 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 223}}}, // 712 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 90}}},  // 713 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 105}}}, // 714 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 106}}}, // 715 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 107}}}, // 716 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 109}}}, // 717 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 120}}}, // 718 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 121}}}, // 719 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 20}}},  // 720 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 723, Callee: 21}}},  // 721 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 696}, {Kind: Step, Target: 697}, {Kind: Step, Target: 698}, {Kind: Step, Target: 699}, {Kind: Step, Target: 700}, {Kind: Step, Target: 701}, {Kind: Step, Target: 702}, {Kind: Step, Target: 703}, {Kind: Step, Target: 704}, {Kind: Step, Target: 705}, {Kind: Step, Target: 706}, {Kind: Step, Target: 707}, {Kind: Step, Target: 708}, {Kind: Step, Target: 709}, {Kind: Step, Target: 710}, {Kind: Step, Target: 711}, {Kind: Step, Target: 712}, {Kind: Step, Target: 713}, {Kind: Step, Target: 714}, {Kind: Step, Target: 715}, {Kind: Step, Target: 716}, {Kind: Step, Target: 717}, {Kind: Step, Target: 718}, {Kind: Step, Target: 719}, {Kind: Step, Target: 720}, {Kind: Step, Target: 721}}}, // 722 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 723 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 731, Set: 1}}},                                             // 724 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 727, Callee: 140}}},                                          // 725 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 725}, {Kind: Step, Target: 727}}},                            // 726 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 728}}},                                                       // 727 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 732, Callee: 4}}},                                            // 728 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 732, Callee: 93}}},                                           // 729 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 732, Callee: 24}}},                                           // 730 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 726}, {Kind: Step, Target: 729}, {Kind: Step, Target: 730}}}, // 731 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 732 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 755, Callee: 7}}},                                            // 733 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 755, Callee: 17}}},                                           // 734 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 755, Callee: 27}}},                                           // 735 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 755, Callee: 35}}},                                           // 736 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 755, Callee: 46}}},                                           // 737 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 755, Callee: 81}}},                                           // 738 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 755, Callee: 63}}},                                           // 739 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 755, Callee: 65}}},                                           // 740 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 755, Callee: 69}}},                                           // 741 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 755, Callee: 75}}},                                           // 742 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 755, Callee: 77}}},                                           // 743 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 755, Callee: 230}}},                                          // 744 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 747, Callee: 141}}},                                          // 745 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 745}, {Kind: Step, Target: 747}}},                            // 746 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 748}}},                                                       // 747 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 755, Callee: 5}}},                                            // 748 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 755, Callee: 227}}},                                          // 749 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 755, Callee: 59}}},                                           // 750 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 755, Callee: 84}}},                                           // 751 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 755, Callee: 89}}},                                           // 752 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 755, Callee: 91}}},                                           // 753 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 733}, {Kind: Step, Target: 734}, {Kind: Step, Target: 735}, {Kind: Step, Target: 736}, {Kind: Step, Target: 737}, {Kind: Step, Target: 738}, {Kind: Step, Target: 739}, {Kind: Step, Target: 740}, {Kind: Step, Target: 741}, {Kind: Step, Target: 742}, {Kind: Step, Target: 743}, {Kind: Step, Target: 744}, {Kind: Step, Target: 746}, {Kind: Step, Target: 749}, {Kind: Step, Target: 750}, {Kind: Step, Target: 751}, {Kind: Step, Target: 752}, {Kind: Step, Target: 753}}}, // 754 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 755 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 766, Callee: 189}}}, // 756 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 766, Callee: 194}}}, // 757 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 766, Callee: 197}}}, // 758 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 766, Callee: 200}}}, // 759 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 766, Callee: 208}}}, // 760 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 766, Callee: 216}}}, // 761 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 766, Callee: 218}}}, // 762 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 766, Callee: 222}}}, // 763 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 766, Callee: 264}}}, // 764 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 756}, {Kind: Step, Target: 757}, {Kind: Step, Target: 758}, {Kind: Step, Target: 759}, {Kind: Step, Target: 760}, {Kind: Step, Target: 761}, {Kind: Step, Target: 762}, {Kind: Step, Target: 763}, {Kind: Step, Target: 764}}}, // 765 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 766 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 781, Set: 2}}},    // 767 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 782, Callee: 11}}},  // 768 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 782, Callee: 33}}},  // 769 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 782, Callee: 42}}},  // 770 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 782, Callee: 79}}},  // 771 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 782, Callee: 262}}}, // 772 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 782, Callee: 190}}}, // 773 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 782, Callee: 203}}}, // 774 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 782, Callee: 204}}}, // 775 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 782, Callee: 206}}}, // 776 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 782, Callee: 228}}}, // 777 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 782, Callee: 301}}}, // 778 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 782, Callee: 87}}},  // 779 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 782, Callee: 18}}},  // 780 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 768}, {Kind: Step, Target: 769}, {Kind: Step, Target: 770}, {Kind: Step, Target: 771}, {Kind: Step, Target: 772}, {Kind: Step, Target: 773}, {Kind: Step, Target: 774}, {Kind: Step, Target: 775}, {Kind: Step, Target: 776}, {Kind: Step, Target: 777}, {Kind: Step, Target: 778}, {Kind: Step, Target: 779}, {Kind: Step, Target: 780}}}, // 781 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 782 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 785, Set: 3}}},                                                                             // 783 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 783}, {Kind: Step, Target: 785}}},                                                            // 784 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 786}}},                                                                                       // 785 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 787, Set: 4}}},                                                                             // 786 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 790, Callee: 309}}},                                                                          // 787 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 790, Callee: 8}}},                                                                            // 788 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 784}, {Kind: Step, Target: 788}}},                                                            // 789 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 792}}},                                                                                       // 790 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 793, Callee: 9}}},                                                                            // 791 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 791}, {Kind: Step, Target: 793}}},                                                            // 792 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 793 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 795, Set: 5}}},                                                                             // 794 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 796, Set: 4}}},                                                                             // 795 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 797, Callee: 309}}},                                                                          // 796 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 798, Set: 6}}},                                                                             // 797 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 799, Set: 7}}},                                                                             // 798 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 800, Callee: 144}}},                                                                          // 799 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 801, Set: 8}}},                                                                             // 800 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 802, Callee: 144}}},                                                                          // 801 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 802 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 804, Set: 9}}},                                                                             // 803 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 805, Callee: 10}}},                                                                           // 804 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 805 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 807, Set: 10}}},                                                                           // 806 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 814, Set: 11}}},                                                                           // 807 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 809, Set: 12}}},                                                                           // 808 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 814, Set: 11}}},                                                                           // 809 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 814, Set: 13}}},                                                                           // 810 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 812, Set: 14}}},                                                                           // 811 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 814, Set: 15}}},                                                                           // 812 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 806}, {Kind: Step, Target: 808}, {Kind: Step, Target: 810}, {Kind: Step, Target: 811}}},     // 813 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 814 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 816, Set: 4}}},                                                                            // 815 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 817, Set: 16}}},                                                                           // 816 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 818, Set: 9}}},                                                                            // 817 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 819, Callee: 10}}},                                                                          // 818 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 819 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 822, Set: 17}}},                                                                           // 820 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 823, Callee: 13}}},                                                                          // 821 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 821}, {Kind: Step, Target: 823}}},                                                           // 822 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 823 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 827, Set: 18}}},                                                                           // 824 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 828, Set: 19}}},                                                                           // 825 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 828, Callee: 14}}},                                                                          // 826 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 825}, {Kind: Step, Target: 826}}},                                                           // 827 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 830}}},                                                                                      // 828 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 831, Callee: 15}}},                                                                          // 829 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 829}, {Kind: Step, Target: 831}}},                                                           // 830 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 831 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 835, Set: 20}}},                                                                           // 832 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 835, Callee: 308}}},                                                                         // 833 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 832}, {Kind: Step, Target: 833}}},                                                           // 834 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 835 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 837, Set: 21}}},                                                                           // 836 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 838, Set: 22}}},                                                                           // 837 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 839, Set: 23}}},                                                                           // 838 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 839 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 841, Set: 24}}},                                                                           // 840 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 841 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 843, Set: 25}}},                                                                           // 842 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 844, Callee: 309}}},                                                                         // 843 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 845, Set: 6}}},                                                                            // 844 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 846, Set: 26}}},                                                                           // 845 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 847, Set: 20}}},                                                                           // 846 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 847 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 849, Set: 25}}},                                                                           // 848 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 850, Callee: 341}}},                                                                         // 849 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 851, Set: 16}}},                                                                           // 850 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 852, Set: 26}}},                                                                           // 851 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 853, Set: 20}}},                                                                           // 852 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 853 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 855, Set: 25}}},                                                                           // 854 dropUser
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 856, Callee: 341}}},                                                                         // 855 dropUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 856 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 858, Set: 27}}},                                                                           // 857 grant
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 859, Callee: 22}}},                                                                          // 858 grant
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 860, Set: 28}}},                                                                           // 859 grant
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 861, Callee: 341}}},                                                                         // 860 grant
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 861 grant
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 863, Set: 29}}},                                                                           // 862 revoke
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 864, Callee: 22}}},                                                                          // 863 revoke
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 865, Set: 30}}},                                                                           // 864 revoke
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 866, Callee: 341}}},                                                                         // 865 revoke
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 866 revoke
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 868, Set: 31}}},                                                                           // 867 scopedRight
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 872, Set: 32}}},                                                                           // 868 scopedRight
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 873, Set: 33}}},                                                                           // 869 scopedRight
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 871, Set: 4}}},                                                                            // 870 scopedRight
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 873, Callee: 340}}},                                                                         // 871 scopedRight
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 869}, {Kind: Step, Target: 870}}},                                                           // 872 scopedRight
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 873 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 876, Set: 34}}},                                                                           // 874 showGrants
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 877, Callee: 26}}},                                                                          // 875 showGrants
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 875}, {Kind: Step, Target: 877}}},                                                           // 876 showGrants
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 877 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 879, Set: 35}}},                                                                           // 878 createToken
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 881, Callee: 309}}},                                                                         // 879 createToken
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 882, Callee: 26}}},                                                                          // 880 createToken
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 880}, {Kind: Step, Target: 882}}},                                                           // 881 createToken
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 883}}},                                                                                      // 882 createToken
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 884, Set: 36}}},                                                                           // 883 createToken
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 885, Set: 37}}},                                                                           // 884 createToken
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 886, Callee: 144}}},                                                                         // 885 createToken
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 886 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 888, Set: 35}}},                                                                           // 887 dropToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 890, Callee: 342}}},                                                                         // 888 dropToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 891, Callee: 26}}},                                                                          // 889 dropToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 889}, {Kind: Step, Target: 891}}},                                                           // 890 dropToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 891 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 893, Set: 38}}},                                                                           // 892 forUser
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 894, Callee: 341}}},                                                                         // 893 forUser
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 894 forUser
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 896, Set: 39}}},                                                                           // 895 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 897, Callee: 309}}},                                                                         // 896 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 898, Set: 40}}},                                                                           // 897 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 903, Callee: 28}}},                                                                          // 898 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 900, Set: 41}}},                                                                           // 899 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 902, Callee: 28}}},                                                                          // 900 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 899}}},                                                                                      // 901 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 905}}},                                                                                      // 902 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 901}, {Kind: Step, Target: 904}}},                                                           // 903 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 907}}},                                                                                      // 904 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 903}}},                                                                                      // 905 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 908, Set: 41}}},                                                                           // 906 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 906}, {Kind: Step, Target: 908}}},                                                           // 907 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 909}}},                                                                                      // 908 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 910, Set: 42}}},                                                                           // 909 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 910 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 912, Callee: 311}}},                                                                         // 911 schemaField
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 913, Callee: 30}}},                                                                          // 912 schemaField
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 914, Callee: 29}}},                                                                          // 913 schemaField
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 914 schemaField
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 917, Set: 43}}},                                                                           // 915 fieldModifiers
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 918, Set: 44}}},                                                                           // 916 fieldModifiers
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 916}, {Kind: Step, Target: 918}}},                                                           // 917 fieldModifiers
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 925}}},                                                                                      // 918 fieldModifiers
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 921, Set: 44}}},                                                                           // 919 fieldModifiers
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 922, Set: 43}}},                                                                           // 920 fieldModifiers
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 920}, {Kind: Step, Target: 922}}},                                                           // 921 fieldModifiers
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 925}}},                                                                                      // 922 fieldModifiers
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 925}}},                                                                                      // 923 fieldModifiers
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 915}, {Kind: Step, Target: 919}, {Kind: Step, Target: 923}}},                                // 924 fieldModifiers
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 925 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 944, Callee: 31}}},                                                                          // 926 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 928, Set: 45}}},                                                                           // 927 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 929, Set: 46}}},                                                                           // 928 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 932, Callee: 30}}},                                                                          // 929 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 931, Set: 41}}},                                                                           // 930 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 933, Callee: 32}}},                                                                          // 931 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 930}}},                                                                                      // 932 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 934}}},                                                                                      // 933 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 932}, {Kind: Step, Target: 935}}},                                                           // 934 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 936}}},                                                                                      // 935 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 937, Set: 47}}},                                                                           // 936 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 944}}},                                                                                      // 937 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 939, Set: 48}}},                                                                           // 938 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 940, Set: 46}}},                                                                           // 939 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 941, Callee: 30}}},                                                                          // 940 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 942, Set: 47}}},                                                                           // 941 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 944}}},                                                                                      // 942 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 926}, {Kind: Step, Target: 927}, {Kind: Step, Target: 938}}},                                // 943 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 944 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 946, Set: 49}}},                                                                           // 945 scalarType
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 946 scalarType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 948, Set: 23}}},                                                                           // 947 dimension
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 948 dimension
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 950, Set: 39}}},                                                                           // 949 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 951, Callee: 313}}},                                                                         // 950 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 956, Callee: 34}}},                                                                          // 951 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 953, Set: 41}}},                                                                           // 952 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 955, Callee: 34}}},                                                                          // 953 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 952}}},                                                                                      // 954 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 958}}},                                                                                      // 955 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 954}, {Kind: Step, Target: 957}}},                                                           // 956 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 960}}},                                                                                      // 957 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 956}}},                                                                                      // 958 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 961, Set: 41}}},                                                                           // 959 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 959}, {Kind: Step, Target: 961}}},                                                           // 960 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 961 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 963, Set: 50}}},                                                                           // 962 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 964, Set: 51}}},                                                                           // 963 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 985, Callee: 28}}},                                                                          // 964 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 966, Set: 52}}},                                                                           // 965 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 967, Set: 51}}},                                                                           // 966 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 985, Callee: 312}}},                                                                         // 967 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 969, Set: 53}}},                                                                           // 968 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 970, Set: 51}}},                                                                           // 969 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 971, Callee: 312}}},                                                                         // 970 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 972, Set: 28}}},                                                                           // 971 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 973, Callee: 311}}},                                                                         // 972 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 985}}},                                                                                      // 973 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 975, Set: 2}}},                                                                            // 974 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 976, Set: 51}}},                                                                           // 975 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 982, Callee: 312}}},                                                                         // 976 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 978, Set: 16}}},                                                                           // 977 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 979, Set: 54}}},                                                                           // 978 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 983, Callee: 30}}},                                                                          // 979 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 981, Set: 55}}},                                                                           // 980 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 983, Set: 56}}},                                                                           // 981 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 977}, {Kind: Step, Target: 980}}},                                                           // 982 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 985}}},                                                                                      // 983 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 962}, {Kind: Step, Target: 965}, {Kind: Step, Target: 968}, {Kind: Step, Target: 974}}},     // 984 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 985 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1023, Set: 57}}},                                                                          // 986 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 988, Set: 58}}},                                                                           // 987 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 989, Set: 39}}},                                                                           // 988 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 990, Callee: 309}}},                                                                         // 989 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 991, Callee: 36}}},                                                                          // 990 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 992, Set: 40}}},                                                                           // 991 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 997, Callee: 37}}},                                                                          // 992 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 994, Set: 41}}},                                                                           // 993 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 996, Callee: 37}}},                                                                          // 994 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 993}}},                                                                                      // 995 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 999}}},                                                                                      // 996 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 995}, {Kind: Step, Target: 998}}},                                                           // 997 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1001}}},                                                                                     // 998 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 997}}},                                                                                      // 999 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1002, Set: 41}}},                                                                          // 1000 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1000}, {Kind: Step, Target: 1002}}},                                                         // 1001 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1003}}},                                                                                     // 1002 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1004, Set: 42}}},                                                                          // 1003 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1024}}},                                                                                     // 1004 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1006, Set: 59}}},                                                                          // 1005 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1007, Set: 39}}},                                                                          // 1006 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1008, Callee: 309}}},                                                                        // 1007 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1009, Callee: 36}}},                                                                         // 1008 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1010, Set: 40}}},                                                                          // 1009 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1015, Callee: 39}}},                                                                         // 1010 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1012, Set: 41}}},                                                                          // 1011 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1014, Callee: 39}}},                                                                         // 1012 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1011}}},                                                                                     // 1013 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1017}}},                                                                                     // 1014 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1013}, {Kind: Step, Target: 1016}}},                                                         // 1015 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1019}}},                                                                                     // 1016 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1015}}},                                                                                     // 1017 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1020, Set: 41}}},                                                                          // 1018 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1018}, {Kind: Step, Target: 1020}}},                                                         // 1019 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1021}}},                                                                                     // 1020 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1022, Set: 42}}},                                                                          // 1021 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1024}}},                                                                                     // 1022 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 987}, {Kind: Step, Target: 1005}}},                                                          // 1023 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1024 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1026, Set: 60}}},                                                                          // 1025 wireMode
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1027, Set: 61}}},                                                                          // 1026 wireMode
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1027 wireMode
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1029, Callee: 311}}},                                                                        // 1028 jsonField
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1031, Callee: 38}}},                                                                         // 1029 jsonField
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1032, Set: 43}}},                                                                          // 1030 jsonField
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1030}, {Kind: Step, Target: 1032}}},                                                         // 1031 jsonField
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1034}}},                                                                                     // 1032 jsonField
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1035, Callee: 40}}},                                                                         // 1033 jsonField
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1033}, {Kind: Step, Target: 1035}}},                                                         // 1034 jsonField
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1035 jsonField
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1037, Set: 62}}},                                                                          // 1036 jsonType
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1037 jsonType
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1039, Callee: 311}}},                                                                        // 1038 avroField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1041, Callee: 41}}},                                                                         // 1039 avroField
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1042, Set: 43}}},                                                                          // 1040 avroField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1040}, {Kind: Step, Target: 1042}}},                                                         // 1041 avroField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1044}}},                                                                                     // 1042 avroField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1045, Callee: 40}}},                                                                         // 1043 avroField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1043}, {Kind: Step, Target: 1045}}},                                                         // 1044 avroField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1045 avroField
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1047, Set: 63}}},                                                                          // 1046 named
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1048, Set: 20}}},                                                                          // 1047 named
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1048 named
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1050, Set: 64}}},                                                                          // 1049 avroType
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1050 avroType
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1094, Set: 57}}},                                                                          // 1051 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1053, Set: 65}}},                                                                          // 1052 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1054, Set: 39}}},                                                                          // 1053 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1055, Callee: 314}}},                                                                        // 1054 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1060, Callee: 43}}},                                                                         // 1055 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1057, Set: 41}}},                                                                          // 1056 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1059, Callee: 43}}},                                                                         // 1057 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1056}}},                                                                                     // 1058 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1062}}},                                                                                     // 1059 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1058}, {Kind: Step, Target: 1061}}},                                                         // 1060 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1064}}},                                                                                     // 1061 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1060}}},                                                                                     // 1062 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1065, Set: 41}}},                                                                          // 1063 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1063}, {Kind: Step, Target: 1065}}},                                                         // 1064 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1095}}},                                                                                     // 1065 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1067, Set: 66}}},                                                                          // 1066 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1068, Set: 39}}},                                                                          // 1067 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1069, Callee: 315}}},                                                                        // 1068 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1074, Callee: 43}}},                                                                         // 1069 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1071, Set: 41}}},                                                                          // 1070 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1073, Callee: 43}}},                                                                         // 1071 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1070}}},                                                                                     // 1072 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1076}}},                                                                                     // 1073 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1072}, {Kind: Step, Target: 1075}}},                                                         // 1074 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1078}}},                                                                                     // 1075 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1074}}},                                                                                     // 1076 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1079, Set: 41}}},                                                                          // 1077 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1077}, {Kind: Step, Target: 1079}}},                                                         // 1078 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1095}}},                                                                                     // 1079 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1081, Set: 59}}},                                                                          // 1080 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1082, Set: 39}}},                                                                          // 1081 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1083, Callee: 316}}},                                                                        // 1082 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1088, Callee: 44}}},                                                                         // 1083 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1085, Set: 41}}},                                                                          // 1084 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1087, Callee: 44}}},                                                                         // 1085 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1084}}},                                                                                     // 1086 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1090}}},                                                                                     // 1087 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1086}, {Kind: Step, Target: 1089}}},                                                         // 1088 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1092}}},                                                                                     // 1089 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1088}}},                                                                                     // 1090 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1093, Set: 41}}},                                                                          // 1091 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1091}, {Kind: Step, Target: 1093}}},                                                         // 1092 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1095}}},                                                                                     // 1093 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1052}, {Kind: Step, Target: 1066}, {Kind: Step, Target: 1080}}},                             // 1094 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1095 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1108, Callee: 45}}},                                                                         // 1096 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1098, Set: 50}}},                                                                          // 1097 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1099, Set: 51}}},                                                                          // 1098 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1108, Callee: 37}}},                                                                         // 1099 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1101, Set: 2}}},                                                                           // 1100 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1102, Set: 51}}},                                                                          // 1101 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1103, Callee: 312}}},                                                                        // 1102 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1104, Set: 16}}},                                                                          // 1103 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1105, Set: 54}}},                                                                          // 1104 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1106, Callee: 38}}},                                                                         // 1105 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1108}}},                                                                                     // 1106 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1096}, {Kind: Step, Target: 1097}, {Kind: Step, Target: 1100}}},                             // 1107 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1108 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1121, Callee: 45}}},                                                                         // 1109 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1111, Set: 50}}},                                                                          // 1110 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1112, Set: 51}}},                                                                          // 1111 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1121, Callee: 39}}},                                                                         // 1112 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1114, Set: 2}}},                                                                           // 1113 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1115, Set: 51}}},                                                                          // 1114 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1116, Callee: 312}}},                                                                        // 1115 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1117, Set: 16}}},                                                                          // 1116 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1118, Set: 54}}},                                                                          // 1117 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1119, Callee: 41}}},                                                                         // 1118 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1121}}},                                                                                     // 1119 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1109}, {Kind: Step, Target: 1110}, {Kind: Step, Target: 1113}}},                             // 1120 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1121 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1144, Callee: 36}}},                                                                         // 1122 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1124, Set: 52}}},                                                                          // 1123 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1125, Set: 51}}},                                                                          // 1124 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1144, Callee: 312}}},                                                                        // 1125 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1127, Set: 53}}},                                                                          // 1126 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1128, Set: 51}}},                                                                          // 1127 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1129, Callee: 312}}},                                                                        // 1128 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1130, Set: 28}}},                                                                          // 1129 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1131, Callee: 311}}},                                                                        // 1130 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1144}}},                                                                                     // 1131 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1133, Set: 2}}},                                                                           // 1132 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1134, Set: 51}}},                                                                          // 1133 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1141, Callee: 312}}},                                                                        // 1134 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1136, Set: 55}}},                                                                          // 1135 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1142, Set: 43}}},                                                                          // 1136 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1138, Set: 16}}},                                                                          // 1137 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1142, Callee: 40}}},                                                                         // 1138 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1140, Set: 52}}},                                                                          // 1139 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1142, Set: 63}}},                                                                          // 1140 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1135}, {Kind: Step, Target: 1137}, {Kind: Step, Target: 1139}}},                             // 1141 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1144}}},                                                                                     // 1142 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1122}, {Kind: Step, Target: 1123}, {Kind: Step, Target: 1126}, {Kind: Step, Target: 1132}}}, // 1143 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1144 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1146, Set: 67}}},                                                                          // 1145 createCodec
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1147, Callee: 309}}},                                                                        // 1146 createCodec
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1154, Set: 30}}},                                                                          // 1147 createCodec
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1155, Callee: 47}}},                                                                         // 1148 createCodec
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1155, Callee: 48}}},                                                                         // 1149 createCodec
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1155, Callee: 49}}},                                                                         // 1150 createCodec
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1155, Callee: 50}}},                                                                         // 1151 createCodec
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1155, Callee: 51}}},                                                                         // 1152 createCodec
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1155, Callee: 52}}},                                                                         // 1153 createCodec
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1148}, {Kind: Step, Target: 1149}, {Kind: Step, Target: 1150}, {Kind: Step, Target: 1151}, {Kind: Step, Target: 1152}, {Kind: Step, Target: 1153}}}, // 1154 createCodec
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                               // 1155 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1157, Set: 57}}},                  // 1156 jsonCodec
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1158, Set: 65}}},                  // 1157 jsonCodec
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1159, Set: 39}}},                  // 1158 jsonCodec
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1160, Callee: 314}}},                // 1159 jsonCodec
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1161, Set: 28}}},                  // 1160 jsonCodec
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1162, Set: 39}}},                  // 1161 jsonCodec
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1164, Callee: 313}}},                // 1162 jsonCodec
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1165, Callee: 57}}},                 // 1163 jsonCodec
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1163}, {Kind: Step, Target: 1165}}}, // 1164 jsonCodec
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                               // 1165 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1167, Set: 57}}},                  // 1166 cborCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1168, Set: 66}}},                  // 1167 cborCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1169, Set: 39}}},                  // 1168 cborCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1170, Callee: 315}}},                // 1169 cborCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1171, Set: 28}}},                  // 1170 cborCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1172, Set: 39}}},                  // 1171 cborCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1174, Callee: 313}}},                // 1172 cborCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1175, Callee: 57}}},                 // 1173 cborCodec
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1173}, {Kind: Step, Target: 1175}}}, // 1174 cborCodec
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                               // 1175 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1177, Set: 57}}},                  // 1176 avroCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1178, Set: 59}}},                  // 1177 avroCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1179, Set: 39}}},                  // 1178 avroCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1180, Callee: 316}}},                // 1179 avroCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1181, Set: 28}}},                  // 1180 avroCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1182, Set: 39}}},                  // 1181 avroCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1184, Callee: 313}}},                // 1182 avroCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1185, Callee: 57}}},                 // 1183 avroCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1183}, {Kind: Step, Target: 1185}}}, // 1184 avroCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                               // 1185 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1187, Set: 68}}},                  // 1186 jaqCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1188, Set: 28}}},                  // 1187 jaqCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1189, Set: 39}}},                  // 1188 jaqCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1190, Callee: 313}}},                // 1189 jaqCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1192, Callee: 53}}},                 // 1190 jaqCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1193, Callee: 57}}},                 // 1191 jaqCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1191}, {Kind: Step, Target: 1193}}}, // 1192 jaqCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                              // 1193 jaqCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1195, Set: 69}}},                  // 1194 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1196, Set: 70}}},                  // 1195 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1197, Callee: 150}}},                // 1196 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1198, Callee: 155}}},                // 1197 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1199, Set: 71}}},                  // 1198 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1200, Set: 20}}},                  // 1199 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1201, Set: 28}}},                  // 1200 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1202, Set: 39}}},                  // 1201 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1203, Callee: 313}}},                // 1202 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1205, Callee: 53}}},                 // 1203 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1206, Callee: 57}}},                 // 1204 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1204}, {Kind: Step, Target: 1206}}}, // 1205 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                              // 1206 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1208, Set: 72}}},                  // 1207 syslogCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1209, Set: 28}}},                  // 1208 syslogCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1210, Set: 39}}},                  // 1209 syslogCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1211, Callee: 313}}},                // 1210 syslogCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                              // 1211 syslogCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1213, Set: 6}}},                   // 1212 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1214, Set: 73}}},                  // 1213 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1220, Set: 74}}},                  // 1214 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 54}}},                 // 1215 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1218, Callee: 55}}},                 // 1216 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1216}, {Kind: Step, Target: 1218}}}, // 1217 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1221}}},                             // 1218 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1221, Callee: 55}}},                 // 1219 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1215}, {Kind: Step, Target: 1219}}}, // 1220 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1223}}},                             // 1221 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1224, Callee: 56}}},                 // 1222 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1222}, {Kind: Step, Target: 1224}}}, // 1223 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                              // 1224 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1226, Set: 32}}},                  // 1225 onIngestion
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1227, Set: 75}}},                  // 1226 onIngestion
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1228, Set: 20}}},                  // 1227 onIngestion
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                              // 1228 onIngestion
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1230, Set: 32}}},                  // 1229 onEmitting
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1231, Set: 76}}},                  // 1230 onEmitting
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1232, Set: 20}}},                  // 1231 onEmitting
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                              // 1232 onEmitting
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1234, Set: 77}}},                  // 1233 jaqFuel
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1235, Set: 78}}},                  // 1234 jaqFuel
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1236, Callee: 142}}},                // 1235 jaqFuel
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                              // 1236 jaqFuel
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1238, Set: 79}}},                  // 1237 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1243, Callee: 58}}},                 // 1238 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1240, Set: 41}}},                  // 1239 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1242, Callee: 58}}},                 // 1240 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1239}}},                             // 1241 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1245}}},                             // 1242 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1241}, {Kind: Step, Target: 1244}}}, // 1243 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1247}}},                             // 1244 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1243}}},                             // 1245 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1248, Set: 41}}},                  // 1246 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1246}, {Kind: Step, Target: 1248}}}, // 1247 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                              // 1248 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1250, Callee: 312}}},                // 1249 encodeRule
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1251, Set: 80}}},                  // 1250 encodeRule
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1252, Set: 81}}},                  // 1251 encodeRule
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                              // 1252 encodeRule
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1254, Set: 82}}},                  // 1253 createResource
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1255, Callee: 309}}},                // 1254 createResource
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                              // 1255 createResource
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1257, Set: 83}}},                  // 1256 uploadResource
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1258, Set: 82}}},                  // 1257 uploadResource
	{Rule: 60, Edges: []Edge{{Kind: Call, Target: 1259, Callee: 318}}},                // 1258 uploadResource
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1260, Set: 84}}},                  // 1259 uploadResource
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1261, Set: 20}}},                  // 1260 uploadResource
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                              // 1261 uploadResource
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1263, Set: 85}}},                  // 1262 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1264, Set: 82}}},                  // 1263 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1265, Callee: 318}}},                // 1264 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1266, Set: 28}}},                  // 1265 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1276, Callee: 151}}},                // 1266 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1268, Set: 38}}},                  // 1267 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1273, Callee: 62}}},                 // 1268 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1270, Set: 41}}},                  // 1269 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1272, Callee: 62}}},                 // 1270 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1269}}},                             // 1271 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1275}}},                             // 1272 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1271}, {Kind: Step, Target: 1274}}}, // 1273 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1277}}},                             // 1274 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1273}}},                             // 1275 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1267}, {Kind: Step, Target: 1277}}}, // 1276 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                              // 1277 rebindResource
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1279, Set: 86}}},                  // 1278 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1296, Callee: 320}}},                // 1279 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1281, Set: 67}}},                  // 1280 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1296, Callee: 317}}},                // 1281 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1283, Set: 87}}},                  // 1282 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1284, Set: 88}}},                  // 1283 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1296, Callee: 322}}},                // 1284 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1286, Set: 89}}},                  // 1285 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1296, Callee: 332}}},                // 1286 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1288, Set: 90}}},                  // 1287 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1289, Set: 91}}},                  // 1288 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1296, Callee: 333}}},                // 1289 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1291, Set: 92}}},                  // 1290 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1292, Set: 93}}},                  // 1291 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1296, Callee: 337}}},                // 1292 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1294, Set: 94}}},                  // 1293 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1296, Callee: 319}}},                // 1294 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1278}, {Kind: Step, Target: 1280}, {Kind: Step, Target: 1282}, {Kind: Step, Target: 1285}, {Kind: Step, Target: 1287}, {Kind: Step, Target: 1290}, {Kind: Step, Target: 1293}}}, // 1295 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                              // 1296 rebindUser
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1298, Set: 86}}},                  // 1297 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1299, Callee: 309}}},                // 1298 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1304, Callee: 152}}},                // 1299 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1301, Set: 41}}},                  // 1300 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1303, Callee: 152}}},                // 1301 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1300}}},                             // 1302 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1306}}},                             // 1303 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1302}, {Kind: Step, Target: 1305}}}, // 1304 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1308}}},                             // 1305 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1304}}},                             // 1306 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1309, Callee: 64}}},                 // 1307 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1307}, {Kind: Step, Target: 1309}}}, // 1308 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                              // 1309 createVhost
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1311, Set: 6}}},                   // 1310 withTls
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1312, Set: 95}}},                  // 1311 withTls
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1314, Callee: 318}}},                // 1312 withTls
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1315, Callee: 151}}},                // 1313 withTls
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1313}, {Kind: Step, Target: 1315}}}, // 1314 withTls
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1315 withTls
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1317, Set: 96}}},                  // 1316 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1318, Callee: 309}}},                // 1317 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1319, Set: 32}}},                  // 1318 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1320, Callee: 320}}},                // 1319 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1321, Set: 97}}},                  // 1320 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1322, Callee: 68}}},                 // 1321 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1328, Set: 54}}},                  // 1322 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1329, Set: 98}}},                  // 1323 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1326, Set: 99}}},                  // 1324 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1327, Callee: 67}}},                 // 1325 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1325}, {Kind: Step, Target: 1327}}}, // 1326 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1329}}},                             // 1327 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1323}, {Kind: Step, Target: 1324}}}, // 1328 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1331}}},                             // 1329 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1332, Callee: 66}}},                 // 1330 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1330}, {Kind: Step, Target: 1332}}}, // 1331 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1332 createEndpoint
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1348, Set: 10}}},                  // 1333 requirement
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1344, Set: 35}}},                  // 1334 requirement
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1336, Set: 30}}},                  // 1335 requirement
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1341, Callee: 341}}},                // 1336 requirement
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1338, Set: 41}}},                  // 1337 requirement
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1340, Callee: 341}}},                // 1338 requirement
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1337}}},                             // 1339 requirement
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1343}}},                             // 1340 requirement
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1339}, {Kind: Step, Target: 1342}}}, // 1341 requirement
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1345}}},                             // 1342 requirement
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1341}}},                             // 1343 requirement
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1335}, {Kind: Step, Target: 1345}}}, // 1344 requirement
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1349}}},                             // 1345 requirement
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1347, Set: 94}}},                  // 1346 requirement
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1349, Set: 100}}},                 // 1347 requirement
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1334}, {Kind: Step, Target: 1346}}}, // 1348 requirement
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1349 requirement
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1351, Set: 6}}},                   // 1350 withSignaling
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1352, Set: 87}}},                  // 1351 withSignaling
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1353, Set: 88}}},                  // 1352 withSignaling
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1354, Callee: 322}}},                // 1353 withSignaling
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1354 withSignaling
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1356, Set: 20}}},                  // 1355 path
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1356 path
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1358, Set: 87}}},                  // 1357 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1359, Set: 88}}},                  // 1358 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1360, Callee: 309}}},                // 1359 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1361, Set: 101}}},                 // 1360 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1363, Callee: 70}}},                 // 1361 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1364, Callee: 73}}},                 // 1362 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1362}, {Kind: Step, Target: 1364}}}, // 1363 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1365}}},                             // 1364 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1366, Set: 32}}},                  // 1365 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1369, Set: 102}}},                 // 1366 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1368, Set: 103}}},                 // 1367 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1370, Set: 104}}},                 // 1368 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1367}, {Kind: Step, Target: 1370}}}, // 1369 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1372}}},                             // 1370 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1373, Callee: 71}}},                 // 1371 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1371}}},                             // 1372 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1374}}},                             // 1373 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1372}, {Kind: Step, Target: 1375}}}, // 1374 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1376}}},                             // 1375 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1377, Set: 105}}},                 // 1376 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1378, Callee: 144}}},                // 1377 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                              // 1378 createSignaling
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1397, Set: 65}}},                  // 1379 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1397, Set: 106}}},                 // 1380 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1397, Set: 107}}},                 // 1381 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1397, Set: 108}}},                 // 1382 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1397, Set: 66}}},                  // 1383 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1397, Set: 109}}},                 // 1384 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1386, Set: 69}}},                  // 1385 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1387, Set: 70}}},                  // 1386 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1388, Callee: 150}}},                // 1387 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1389, Callee: 155}}},                // 1388 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1390, Set: 110}}},                 // 1389 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1391, Set: 71}}},                  // 1390 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1392, Set: 20}}},                  // 1391 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1393, Set: 111}}},                 // 1392 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1394, Set: 71}}},                  // 1393 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1395, Set: 20}}},                  // 1394 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1397}}},                             // 1395 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1379}, {Kind: Step, Target: 1380}, {Kind: Step, Target: 1381}, {Kind: Step, Target: 1382}, {Kind: Step, Target: 1383}, {Kind: Step, Target: 1384}, {Kind: Step, Target: 1385}}}, // 1396 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                              // 1397 signalingFormat
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1399, Set: 110}}},                 // 1398 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1400, Set: 73}}},                  // 1399 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1415, Callee: 74}}},                 // 1400 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1402, Set: 111}}},                 // 1401 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1403, Set: 73}}},                  // 1402 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1405, Callee: 74}}},                 // 1403 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1406, Callee: 73}}},                 // 1404 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1404}, {Kind: Step, Target: 1406}}}, // 1405 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1408}}},                             // 1406 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1409, Callee: 72}}},                 // 1407 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1407}, {Kind: Step, Target: 1409}}}, // 1408 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1412}}},                             // 1409 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1411, Set: 103}}},                 // 1410 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1413, Set: 104}}},                 // 1411 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1410}, {Kind: Step, Target: 1413}}}, // 1412 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1415}}},                             // 1413 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1398}, {Kind: Step, Target: 1401}}}, // 1414 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                              // 1415 signalingStep
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 112}}},                 // 1416 capture
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1418, Set: 20}}},                  // 1417 capture
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                              // 1418 capture
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1420, Set: 113}}},                 // 1419 failJaq
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 73}}},                  // 1420 failJaq
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1422, Callee: 74}}},                 // 1421 failJaq
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                              // 1422 failJaq
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1428, Set: 20}}},                  // 1423 programs
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1425, Set: 41}}},                  // 1424 programs
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1427, Set: 20}}},                  // 1425 programs
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1424}}},                             // 1426 programs
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1430}}},                             // 1427 programs
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1426}, {Kind: Step, Target: 1429}}}, // 1428 programs
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                              // 1429 programs
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1428}}},                             // 1430 programs
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1432, Set: 114}}},                 // 1431 createBranch
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1433, Callee: 309}}},                // 1432 createBranch
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1434, Set: 39}}},                  // 1433 createBranch
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1435, Callee: 313}}},                // 1434 createBranch
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1436, Set: 115}}},                 // 1435 createBranch
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1438, Callee: 144}}},                // 1436 createBranch
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1439, Callee: 76}}},                 // 1437 createBranch
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1437}, {Kind: Step, Target: 1439}}}, // 1438 createBranch
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                              // 1439 createBranch
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1441, Set: 77}}},                  // 1440 branchLimit
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1442, Set: 116}}},                 // 1441 branchLimit
	{Rule: 76, Edges: []Edge{{Kind: Call, Target: 1443, Callee: 142}}},                // 1442 branchLimit
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1444, Set: 117}}},                 // 1443 branchLimit
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1445, Set: 118}}},                 // 1444 branchLimit
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                              // 1445 branchLimit
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1447, Set: 119}}},                 // 1446 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1448, Callee: 310}}},                // 1447 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1449, Set: 39}}},                  // 1448 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1450, Callee: 313}}},                // 1449 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1453, Callee: 163}}},                // 1450 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1452, Set: 120}}},                 // 1451 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1454, Callee: 142}}},                // 1452 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1451}, {Kind: Step, Target: 1454}}}, // 1453 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1456}}},                             // 1454 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1457, Callee: 78}}},                 // 1455 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1455}, {Kind: Step, Target: 1457}}}, // 1456 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                              // 1457 createRelay
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1459, Set: 6}}},                   // 1458 materializedState
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1460, Set: 121}}},                 // 1459 materializedState
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1461, Set: 122}}},                 // 1460 materializedState
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1462, Set: 123}}},                 // 1461 materializedState
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1463, Set: 124}}},                 // 1462 materializedState
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1464, Set: 125}}},                 // 1463 materializedState
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1464 materializedState
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1466, Set: 119}}},                 // 1465 alterRelay
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1467, Callee: 324}}},                // 1466 alterRelay
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1472, Callee: 80}}},                 // 1467 alterRelay
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1469, Set: 41}}},                  // 1468 alterRelay
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1471, Callee: 80}}},                 // 1469 alterRelay
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1468}}},                             // 1470 alterRelay
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1474}}},                             // 1471 alterRelay
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1470}, {Kind: Step, Target: 1473}}}, // 1472 alterRelay
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1473 alterRelay
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1472}}},                             // 1474 alterRelay
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1476, Set: 16}}},                  // 1475 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1477, Set: 120}}},                 // 1476 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1493, Callee: 142}}},                // 1477 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1479, Set: 16}}},                  // 1478 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1480, Set: 39}}},                  // 1479 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1493, Callee: 313}}},                // 1480 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1482, Set: 16}}},                  // 1481 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1493, Callee: 163}}},                // 1482 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1484, Set: 16}}},                  // 1483 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1485, Set: 121}}},                 // 1484 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1486, Set: 122}}},                 // 1485 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1487, Set: 123}}},                 // 1486 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1488, Set: 124}}},                 // 1487 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1493, Set: 125}}},                 // 1488 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1490, Set: 52}}},                  // 1489 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1491, Set: 121}}},                 // 1490 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1493, Set: 122}}},                 // 1491 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1475}, {Kind: Step, Target: 1478}, {Kind: Step, Target: 1481}, {Kind: Step, Target: 1483}, {Kind: Step, Target: 1489}}}, // 1492 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1493 relayOperation
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1495, Set: 94}}},                  // 1494 createClient
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1496, Callee: 309}}},                // 1495 createClient
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1497, Set: 54}}},                  // 1496 createClient
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1499, Callee: 82}}},                 // 1497 createClient
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1500, Callee: 83}}},                 // 1498 createClient
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1498}, {Kind: Step, Target: 1500}}}, // 1499 createClient
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1501}}},                             // 1500 createClient
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1502, Callee: 155}}},                // 1501 createClient
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1502 createClient
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 126}}},                 // 1503 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 127}}},                 // 1504 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 128}}},                 // 1505 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 98}}},                  // 1506 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 129}}},                 // 1507 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 130}}},                 // 1508 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 131}}},                 // 1509 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 132}}},                 // 1510 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 133}}},                 // 1511 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 134}}},                 // 1512 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 135}}},                 // 1513 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 136}}},                 // 1514 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 137}}},                 // 1515 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 138}}},                 // 1516 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 139}}},                 // 1517 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 140}}},                 // 1518 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 141}}},                 // 1519 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 142}}},                 // 1520 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 143}}},                 // 1521 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 72}}},                  // 1522 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1525, Set: 99}}},                  // 1523 clientType
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1526, Callee: 67}}},                 // 1524 clientType
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1524}, {Kind: Step, Target: 1526}}}, // 1525 clientType
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1528}}},                             // 1526 clientType
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1503}, {Kind: Step, Target: 1504}, {Kind: Step, Target: 1505}, {Kind: Step, Target: 1506}, {Kind: Step, Target: 1507}, {Kind: Step, Target: 1508}, {Kind: Step, Target: 1509}, {Kind: Step, Target: 1510}, {Kind: Step, Target: 1511}, {Kind: Step, Target: 1512}, {Kind: Step, Target: 1513}, {Kind: Step, Target: 1514}, {Kind: Step, Target: 1515}, {Kind: Step, Target: 1516}, {Kind: Step, Target: 1517}, {Kind: Step, Target: 1518}, {Kind: Step, Target: 1519}, {Kind: Step, Target: 1520}, {Kind: Step, Target: 1521}, {Kind: Step, Target: 1522}, {Kind: Step, Target: 1523}}}, // 1527 clientType
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1528 clientType
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1530, Set: 144}}},                 // 1529 mount
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1532, Callee: 318}}},                // 1530 mount
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1533, Callee: 151}}},                // 1531 mount
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1531}, {Kind: Step, Target: 1533}}}, // 1532 mount
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1533 mount
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1535, Set: 9}}},                   // 1534 createPlacement
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1536, Callee: 309}}},                // 1535 createPlacement
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1537, Set: 30}}},                  // 1536 createPlacement
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1538, Callee: 85}}},                 // 1537 createPlacement
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1539, Set: 28}}},                  // 1538 createPlacement
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1540, Callee: 86}}},                 // 1539 createPlacement
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1543, Callee: 10}}},                 // 1540 createPlacement
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1542, Set: 145}}},                 // 1541 createPlacement
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1544, Callee: 142}}},                // 1542 createPlacement
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1541}, {Kind: Step, Target: 1544}}}, // 1543 createPlacement
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1544 createPlacement
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1550, Callee: 339}}},                // 1545 nodeMembers
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1547, Set: 41}}},                  // 1546 nodeMembers
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1549, Callee: 339}}},                // 1547 nodeMembers
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1546}}},                             // 1548 nodeMembers
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1552}}},                             // 1549 nodeMembers
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1548}, {Kind: Step, Target: 1551}}}, // 1550 nodeMembers
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1551 nodeMembers
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1550}}},                             // 1552 nodeMembers
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1558, Callee: 339}}},                // 1553 nodeTargets
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1555, Set: 41}}},                  // 1554 nodeTargets
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1557, Callee: 339}}},                // 1555 nodeTargets
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1554}}},                             // 1556 nodeTargets
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1560}}},                             // 1557 nodeTargets
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1556}, {Kind: Step, Target: 1559}}}, // 1558 nodeTargets
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1559 nodeTargets
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1558}}},                             // 1560 nodeTargets
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 9}}},                   // 1561 alterPlacement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1563, Callee: 336}}},                // 1562 alterPlacement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1568, Callee: 88}}},                 // 1563 alterPlacement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1565, Set: 41}}},                  // 1564 alterPlacement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1567, Callee: 88}}},                 // 1565 alterPlacement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1564}}},                             // 1566 alterPlacement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1570}}},                             // 1567 alterPlacement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1566}, {Kind: Step, Target: 1569}}}, // 1568 alterPlacement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1569 alterPlacement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1568}}},                             // 1570 alterPlacement
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1572, Set: 16}}},                  // 1571 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 146}}},                 // 1572 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1589, Callee: 10}}},                 // 1573 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1575, Set: 16}}},                  // 1574 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1576, Set: 145}}},                 // 1575 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1589, Callee: 142}}},                // 1576 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1578, Set: 52}}},                  // 1577 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1589, Set: 145}}},                 // 1578 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1580, Set: 16}}},                  // 1579 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1581, Set: 30}}},                  // 1580 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1582, Callee: 85}}},                 // 1581 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1583, Set: 28}}},                  // 1582 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1584, Callee: 86}}},                 // 1583 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1589}}},                             // 1584 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1586, Set: 53}}},                  // 1585 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1587, Set: 28}}},                  // 1586 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1589, Callee: 309}}},                // 1587 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1571}, {Kind: Step, Target: 1574}, {Kind: Step, Target: 1577}, {Kind: Step, Target: 1579}, {Kind: Step, Target: 1585}}}, // 1588 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                                                                                      // 1589 placementOperation
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1591, Set: 92}}},                                                                          // 1590 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1592, Set: 93}}},                                                                          // 1591 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1593, Callee: 309}}},                                                                        // 1592 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1594, Set: 147}}},                                                                         // 1593 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1595, Callee: 312}}},                                                                        // 1594 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1596, Set: 30}}},                                                                          // 1595 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1597, Callee: 150}}},                                                                        // 1596 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1598, Set: 97}}},                                                                          // 1597 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1599, Set: 20}}},                                                                          // 1598 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 148}}},                                                                         // 1599 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1601, Set: 70}}},                                                                          // 1600 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1602, Callee: 317}}},                                                                        // 1601 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                                                                                      // 1602 createHashMap
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 149}}},                                                                         // 1603 lookup
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1605, Callee: 337}}},                                                                        // 1604 lookup
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1606, Set: 147}}},                                                                         // 1605 lookup
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1607, Callee: 149}}},                                                                        // 1606 lookup
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                                                                                      // 1607 lookup
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1609, Set: 150}}},                                                                         // 1608 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1610, Callee: 309}}},                                                                        // 1609 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1611, Set: 6}}},                                                                           // 1610 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1612, Set: 151}}},                                                                         // 1611 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1613, Set: 152}}},                                                                         // 1612 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1614, Set: 40}}},                                                                          // 1613 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1619, Callee: 92}}},                                                                         // 1614 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1616, Set: 41}}},                                                                          // 1615 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1618, Callee: 92}}},                                                                         // 1616 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1615}}},                                                                                     // 1617 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1621}}},                                                                                     // 1618 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1617}, {Kind: Step, Target: 1620}}},                                                         // 1619 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1622}}},                                                                                     // 1620 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1619}}},                                                                                     // 1621 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1623, Set: 42}}},                                                                          // 1622 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1624, Set: 153}}},                                                                         // 1623 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1626, Callee: 30}}},                                                                         // 1624 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1627, Set: 43}}},                                                                          // 1625 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1625}, {Kind: Step, Target: 1627}}},                                                         // 1626 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1629}}},                                                                                     // 1627 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1630, Set: 154}}},                                                                         // 1628 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1628}, {Kind: Step, Target: 1630}}},                                                         // 1629 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1631}}},                                                                                     // 1630 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1632, Set: 155}}},                                                                         // 1631 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1633, Set: 20}}},                                                                          // 1632 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                                                                                      // 1633 createUdf
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1635, Callee: 309}}},                                                                        // 1634 udfArgument
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1637, Callee: 30}}},                                                                         // 1635 udfArgument
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1638, Set: 43}}},                                                                          // 1636 udfArgument
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1636}, {Kind: Step, Target: 1638}}},                                                         // 1637 udfArgument
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                                                                                      // 1638 udfArgument
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1640, Set: 156}}},                                                                         // 1639 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1641, Callee: 309}}},                                                                        // 1640 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1642, Set: 28}}},                                                                          // 1641 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1644, Callee: 324}}},                                                                        // 1642 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1645, Set: 157}}},                                                                         // 1643 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1643}, {Kind: Step, Target: 1645}}},                                                         // 1644 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1647}}},                                                                                     // 1645 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1648, Callee: 94}}},                                                                         // 1646 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1646}, {Kind: Step, Target: 1648}}},                                                         // 1647 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1650}}},                                                                                     // 1648 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1651, Callee: 162}}},                                                                        // 1649 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1649}, {Kind: Step, Target: 1651}}},                                                         // 1650 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                                                                                      // 1651 createSubscription
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1653, Set: 158}}},                                                                         // 1652 sampleRate
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1654, Set: 159}}},                                                                         // 1653 sampleRate
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1655, Set: 22}}},                                                                          // 1654 sampleRate
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1656, Set: 23}}},                                                                          // 1655 sampleRate
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                                                                                      // 1656 sampleRate
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 160}}},                                                                         // 1657 deleteSubscription
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1659, Set: 156}}},                                                                         // 1658 deleteSubscription
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1660, Callee: 343}}},                                                                        // 1659 deleteSubscription
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                                                                                      // 1660 deleteSubscription
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1666, Set: 52}}},                                                                          // 1661 dropStatement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1667, Callee: 108}}},                                                                        // 1662 dropStatement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1667, Callee: 98}}},                                                                         // 1663 dropStatement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1667, Callee: 19}}},                                                                         // 1664 dropStatement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1667, Callee: 25}}},                                                                         // 1665 dropStatement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1662}, {Kind: Step, Target: 1663}, {Kind: Step, Target: 1664}, {Kind: Step, Target: 1665}}}, // 1666 dropStatement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                                                                                      // 1667 dropStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1684, Set: 161}}},                                                                         // 1668 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 1}}},                                                                           // 1669 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1685, Callee: 98}}},                                                                         // 1670 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 33}}},                                                                          // 1671 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 162}}},                                                                         // 1672 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 163}}},                                                                         // 1673 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 164}}},                                                                         // 1674 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 165}}},                                                                         // 1675 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 166}}},                                                                         // 1676 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 167}}},                                                                         // 1677 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1685, Callee: 23}}},                                                                         // 1678 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1680, Set: 119}}},                                                                         // 1679 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1681, Callee: 324}}},                                                                        // 1680 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1682, Set: 121}}},                                                                         // 1681 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1683, Set: 122}}},                                                                         // 1682 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1685}}},                                                                                     // 1683 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1669}, {Kind: Step, Target: 1671}, {Kind: Step, Target: 1673}, {Kind: Step, Target: 1674}, {Kind: Step, Target: 1675}, {Kind: Step, Target: 1676}, {Kind: Step, Target: 1677}, {Kind: Step, Target: 1678}, {Kind: Step, Target: 1679}}}, // 1684 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                              // 1685 showStatement
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1687, Set: 39}}},                  // 1686 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 313}}},                // 1687 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1689, Set: 57}}},                  // 1688 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1690, Set: 65}}},                  // 1689 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1691, Set: 39}}},                  // 1690 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 314}}},                // 1691 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1693, Set: 57}}},                  // 1692 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1694, Set: 66}}},                  // 1693 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1695, Set: 39}}},                  // 1694 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 315}}},                // 1695 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1697, Set: 57}}},                  // 1696 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1698, Set: 59}}},                  // 1697 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 39}}},                  // 1698 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 316}}},                // 1699 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1701, Set: 67}}},                  // 1700 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 317}}},                // 1701 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1703, Set: 94}}},                  // 1702 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 319}}},                // 1703 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1705, Set: 86}}},                  // 1704 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 320}}},                // 1705 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1707, Set: 96}}},                  // 1706 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 321}}},                // 1707 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1709, Set: 114}}},                 // 1708 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 323}}},                // 1709 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1711, Set: 119}}},                 // 1710 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 324}}},                // 1711 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1714, Callee: 261}}},                // 1712 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1712}, {Kind: Step, Target: 1714}}}, // 1713 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1715}}},                             // 1714 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1716, Set: 168}}},                 // 1715 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 325}}},                // 1716 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1718, Set: 169}}},                 // 1717 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 327}}},                // 1718 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1720, Set: 170}}},                 // 1719 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 328}}},                // 1720 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1722, Set: 171}}},                 // 1721 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 91}}},                  // 1722 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 330}}},                // 1723 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1725, Set: 172}}},                 // 1724 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 335}}},                // 1725 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1727, Set: 87}}},                  // 1726 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 88}}},                  // 1727 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 322}}},                // 1728 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1730, Set: 173}}},                 // 1729 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 326}}},                // 1730 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1732, Set: 174}}},                 // 1731 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 329}}},                // 1732 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 175}}},                 // 1733 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 331}}},                // 1734 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1736, Set: 89}}},                  // 1735 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 332}}},                // 1736 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1738, Set: 90}}},                  // 1737 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1739, Set: 91}}},                  // 1738 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 333}}},                // 1739 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1741, Set: 176}}},                 // 1740 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 334}}},                // 1741 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1743, Set: 9}}},                   // 1742 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 336}}},                // 1743 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1745, Set: 92}}},                  // 1744 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1746, Set: 93}}},                  // 1745 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 337}}},                // 1746 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1748, Set: 150}}},                 // 1747 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 338}}},                // 1748 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1686}, {Kind: Step, Target: 1688}, {Kind: Step, Target: 1692}, {Kind: Step, Target: 1696}, {Kind: Step, Target: 1700}, {Kind: Step, Target: 1702}, {Kind: Step, Target: 1704}, {Kind: Step, Target: 1706}, {Kind: Step, Target: 1708}, {Kind: Step, Target: 1710}, {Kind: Step, Target: 1713}, {Kind: Step, Target: 1717}, {Kind: Step, Target: 1719}, {Kind: Step, Target: 1721}, {Kind: Step, Target: 1724}, {Kind: Step, Target: 1726}, {Kind: Step, Target: 1729}, {Kind: Step, Target: 1731}, {Kind: Step, Target: 1733}, {Kind: Step, Target: 1735}, {Kind: Step, Target: 1737}, {Kind: Step, Target: 1740}, {Kind: Step, Target: 1742}, {Kind: Step, Target: 1744}, {Kind: Step, Target: 1747}}}, // 1749 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                              // 1750 modelRef
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 177}}},                 // 1751 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1780, Set: 4}}},                   // 1752 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1754, Set: 119}}},                 // 1753 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1756, Callee: 324}}},                // 1754 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1757, Callee: 101}}},                // 1755 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1755}, {Kind: Step, Target: 1757}}}, // 1756 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1780}}},                             // 1757 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1780, Callee: 100}}},                // 1758 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1760, Set: 90}}},                  // 1759 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1761, Set: 91}}},                  // 1760 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1763, Callee: 333}}},                // 1761 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1764, Callee: 104}}},                // 1762 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1762}, {Kind: Step, Target: 1764}}}, // 1763 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1780}}},                             // 1764 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1766, Set: 82}}},                  // 1765 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1769, Callee: 318}}},                // 1766 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 84}}},                  // 1767 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1770, Callee: 142}}},                // 1768 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1767}, {Kind: Step, Target: 1770}}}, // 1769 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1780}}},                             // 1770 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1780, Callee: 103}}},                // 1771 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1773, Set: 178}}},                 // 1772 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1780, Callee: 110}}},                // 1773 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1775, Set: 179}}},                 // 1774 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1777, Set: 20}}},                  // 1775 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1778, Callee: 104}}},                // 1776 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1776}, {Kind: Step, Target: 1778}}}, // 1777 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1780}}},                             // 1778 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1752}, {Kind: Step, Target: 1753}, {Kind: Step, Target: 1758}, {Kind: Step, Target: 1759}, {Kind: Step, Target: 1765}, {Kind: Step, Target: 1771}, {Kind: Step, Target: 1772}, {Kind: Step, Target: 1774}}}, // 1779 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                               // 1780 describeStatement
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1783, Callee: 261}}},                // 1781 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1781}, {Kind: Step, Target: 1783}}}, // 1782 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1784}}},                             // 1783 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1785, Set: 168}}},                 // 1784 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 325}}},                // 1785 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1787, Set: 173}}},                 // 1786 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 326}}},                // 1787 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1789, Set: 96}}},                  // 1788 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 321}}},                // 1789 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1791, Set: 169}}},                 // 1790 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 327}}},                // 1791 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1793, Set: 170}}},                 // 1792 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 328}}},                // 1793 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 174}}},                 // 1794 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 329}}},                // 1795 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1797, Set: 175}}},                 // 1796 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 331}}},                // 1797 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 172}}},                 // 1798 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 335}}},                // 1799 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1801, Set: 171}}},                 // 1800 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 91}}},                  // 1801 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 330}}},                // 1802 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1804, Set: 92}}},                  // 1803 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1805, Set: 93}}},                  // 1804 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 337}}},                // 1805 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1807, Set: 9}}},                   // 1806 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 336}}},                // 1807 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1809, Set: 150}}},                 // 1808 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 338}}},                // 1809 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1782}, {Kind: Step, Target: 1786}, {Kind: Step, Target: 1788}, {Kind: Step, Target: 1790}, {Kind: Step, Target: 1792}, {Kind: Step, Target: 1794}, {Kind: Step, Target: 1796}, {Kind: Step, Target: 1798}, {Kind: Step, Target: 1800}, {Kind: Step, Target: 1803}, {Kind: Step, Target: 1806}, {Kind: Step, Target: 1808}}}, // 1810 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1811 describedModel
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1813, Set: 180}}},                 // 1812 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1822, Set: 40}}},                  // 1813 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1819, Callee: 102}}},                // 1814 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1816, Set: 41}}},                  // 1815 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1818, Callee: 102}}},                // 1816 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1815}}},                             // 1817 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1821}}},                             // 1818 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1817}, {Kind: Step, Target: 1820}}}, // 1819 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1823}}},                             // 1820 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1819}}},                             // 1821 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1814}, {Kind: Step, Target: 1823}}}, // 1822 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1824}}},                             // 1823 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1825, Set: 42}}},                  // 1824 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1825 branchBindings
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1827, Callee: 312}}},                // 1826 branchBinding
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1828, Set: 181}}},                 // 1827 branchBinding
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1829, Callee: 149}}},                // 1828 branchBinding
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1829 branchBinding
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1832, Set: 182}}},                 // 1830 describeTransaction
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1833, Set: 20}}},                  // 1831 describeTransaction
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1831}, {Kind: Step, Target: 1833}}}, // 1832 describeTransaction
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1836}}},                             // 1833 describeTransaction
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1835, Set: 183}}},                 // 1834 describeTransaction
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1837, Callee: 142}}},                // 1835 describeTransaction
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1834}, {Kind: Step, Target: 1837}}}, // 1836 describeTransaction
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1839}}},                             // 1837 describeTransaction
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1840, Callee: 104}}},                // 1838 describeTransaction
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1838}, {Kind: Step, Target: 1840}}}, // 1839 describeTransaction
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1840 describeTransaction
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1842, Set: 101}}},                 // 1841 formatSelector
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1843, Set: 184}}},                 // 1842 formatSelector
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1843 formatSelector
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1845, Set: 185}}},                 // 1844 cordonNode
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1846, Set: 186}}},                 // 1845 cordonNode
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1847, Callee: 344}}},                // 1846 cordonNode
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 1847 cordonNode
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1849, Set: 187}}},                 // 1848 uncordonNode
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1850, Set: 186}}},                 // 1849 uncordonNode
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1851, Callee: 344}}},                // 1850 uncordonNode
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 1851 uncordonNode
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1853, Set: 188}}},                 // 1852 drainNode
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1854, Set: 186}}},                 // 1853 drainNode
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1855, Callee: 344}}},                // 1854 drainNode
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 1855 drainNode
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1857, Set: 186}}},                 // 1856 dropNode
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1858, Callee: 344}}},                // 1857 dropNode
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 1858 dropNode
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1860, Set: 189}}},                 // 1859 relocate
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1861, Callee: 110}}},                // 1860 relocate
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 1861 relocate
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 1869, Callee: 111}}},                // 1862 relocation
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1864, Set: 30}}},                  // 1863 relocation
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 1865, Callee: 111}}},                // 1864 relocation
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1866, Set: 28}}},                  // 1865 relocation
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 1867, Callee: 111}}},                // 1866 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1869}}},                             // 1867 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1862}, {Kind: Step, Target: 1863}}}, // 1868 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1870}}},                             // 1869 relocation
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1871, Set: 190}}},                 // 1870 relocation
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1872, Set: 186}}},                 // 1871 relocation
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 1873, Callee: 344}}},                // 1872 relocation
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 1883, Callee: 112}}},                // 1873 relocation
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1876, Set: 41}}},                  // 1874 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1874}, {Kind: Step, Target: 1876}}}, // 1875 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1877}}},                             // 1876 relocation
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1878, Set: 38}}},                  // 1877 relocation
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 1879, Callee: 113}}},                // 1878 relocation
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 1880, Callee: 112}}},                // 1879 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1882}}},                             // 1880 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1875}}},                             // 1881 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1885}}},                             // 1882 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1881}, {Kind: Step, Target: 1884}}}, // 1883 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 1884 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1883}}},                             // 1885 relocation
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 1891, Callee: 113}}},                // 1886 members
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1888, Set: 41}}},                  // 1887 members
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 1890, Callee: 113}}},                // 1888 members
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1887}}},                             // 1889 members
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1893}}},                             // 1890 members
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1889}, {Kind: Step, Target: 1892}}}, // 1891 members
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 1892 members
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1891}}},                             // 1893 members
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1895, Set: 191}}},                 // 1894 preferences
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1896, Set: 192}}},                 // 1895 preferences
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 1896 preferences
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1898, Set: 168}}},                 // 1897 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1927, Callee: 325}}},                // 1898 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1900, Set: 173}}},                 // 1899 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1927, Callee: 326}}},                // 1900 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1902, Set: 176}}},                 // 1901 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1927, Callee: 334}}},                // 1902 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1904, Set: 169}}},                 // 1903 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1927, Callee: 327}}},                // 1904 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1906, Set: 170}}},                 // 1905 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1927, Callee: 328}}},                // 1906 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1908, Set: 175}}},                 // 1907 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1927, Callee: 331}}},                // 1908 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1910, Set: 174}}},                 // 1909 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1927, Callee: 329}}},                // 1910 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1912, Set: 171}}},                 // 1911 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1913, Set: 91}}},                  // 1912 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1927, Callee: 330}}},                // 1913 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1915, Set: 89}}},                  // 1914 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1927, Callee: 332}}},                // 1915 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1917, Set: 90}}},                  // 1916 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1918, Set: 91}}},                  // 1917 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1927, Callee: 333}}},                // 1918 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1920, Set: 172}}},                 // 1919 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1927, Callee: 335}}},                // 1920 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1922, Set: 92}}},                  // 1921 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1923, Set: 93}}},                  // 1922 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1927, Callee: 337}}},                // 1923 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1925, Set: 119}}},                 // 1924 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1927, Callee: 324}}},                // 1925 member
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1897}, {Kind: Step, Target: 1899}, {Kind: Step, Target: 1901}, {Kind: Step, Target: 1903}, {Kind: Step, Target: 1905}, {Kind: Step, Target: 1907}, {Kind: Step, Target: 1909}, {Kind: Step, Target: 1911}, {Kind: Step, Target: 1914}, {Kind: Step, Target: 1916}, {Kind: Step, Target: 1919}, {Kind: Step, Target: 1921}, {Kind: Step, Target: 1924}}}, // 1926 member
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                                                                                      // 1927 member
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 1929, Set: 193}}},                                                                         // 1928 useDomain
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1930, Callee: 340}}},                                                                        // 1929 useDomain
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                                                                                      // 1930 useDomain
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 1932, Set: 194}}},                                                                         // 1931 listDomains
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 1933, Set: 195}}},                                                                         // 1932 listDomains
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                                                                                      // 1933 listDomains
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 1935, Set: 196}}},                                                                         // 1934 begin
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                                                                                      // 1935 begin
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 1937, Set: 197}}},                                                                         // 1936 commit
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                                                                                      // 1937 commit
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 1939, Set: 198}}},                                                                         // 1938 revert
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                                                                                      // 1939 revert
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 1941, Set: 199}}},                                                                         // 1940 attachTransaction
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 1942, Set: 182}}},                                                                         // 1941 attachTransaction
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 1943, Set: 20}}},                                                                          // 1942 attachTransaction
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                                                                                      // 1943 attachTransaction
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1950, Set: 179}}},                                                                         // 1944 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1951, Set: 33}}},                                                                          // 1945 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1948, Set: 4}}},                                                                           // 1946 backup
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 1949, Callee: 340}}},                                                                        // 1947 backup
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1947}, {Kind: Step, Target: 1949}}},                                                         // 1948 backup
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1951}}},                                                                                     // 1949 backup
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1945}, {Kind: Step, Target: 1946}}},                                                         // 1950 backup
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1952}}},                                                                                     // 1951 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1953, Set: 28}}},                                                                          // 1952 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1956, Set: 20}}},                                                                          // 1953 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1955, Set: 200}}},                                                                         // 1954 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1957, Set: 201}}},                                                                         // 1955 backup
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1954}, {Kind: Step, Target: 1957}}},                                                         // 1956 backup
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1964}}},                                                                                     // 1957 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1959, Set: 200}}},                                                                         // 1958 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1965, Set: 122}}},                                                                         // 1959 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1961, Set: 200}}},                                                                         // 1960 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1965, Set: 202}}},                                                                         // 1961 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1963, Set: 105}}},                                                                         // 1962 backup
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 1965, Callee: 144}}},                                                                        // 1963 backup
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1958}, {Kind: Step, Target: 1960}, {Kind: Step, Target: 1962}, {Kind: Step, Target: 1965}}}, // 1964 backup
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                                                                                      // 1965 backup
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1967, Set: 203}}},                                                                         // 1966 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1968, Set: 33}}},                                                                          // 1967 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1969, Set: 30}}},                                                                          // 1968 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1971, Set: 20}}},                                                                          // 1969 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1972, Set: 204}}},                                                                         // 1970 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1970}, {Kind: Step, Target: 1972}}},                                                         // 1971 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1977}}},                                                                                     // 1972 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1974, Set: 32}}},                                                                          // 1973 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1975, Set: 205}}},                                                                         // 1974 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1976, Set: 25}}},                                                                          // 1975 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1978, Set: 206}}},                                                                         // 1976 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1973}, {Kind: Step, Target: 1978}}},                                                         // 1977 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1979}}},                                                                                     // 1978 restore
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 1995, Callee: 122}}},                                                                        // 1979 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1981, Set: 203}}},                                                                         // 1980 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1982, Set: 4}}},                                                                           // 1981 restore
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 1985, Callee: 309}}},                                                                        // 1982 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1984, Set: 80}}},                                                                          // 1983 restore
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 1986, Callee: 309}}},                                                                        // 1984 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1983}, {Kind: Step, Target: 1986}}},                                                         // 1985 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1987}}},                                                                                     // 1986 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1988, Set: 30}}},                                                                          // 1987 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1990, Set: 20}}},                                                                          // 1988 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1991, Set: 204}}},                                                                         // 1989 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1989}, {Kind: Step, Target: 1991}}},                                                         // 1990 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1992}}},                                                                                     // 1991 restore
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 122}}},                                                                        // 1992 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1995}}},                                                                                     // 1993 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1966}, {Kind: Step, Target: 1980}}},                                                         // 1994 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                                                                                      // 1995 restore
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 1997, Set: 207}}},                                                                         // 1996 restoreOptions
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 1999, Set: 208}}},                                                                         // 1997 restoreOptions
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1996}, {Kind: Step, Target: 1999}}},                                                         // 1998 restoreOptions
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2005}}},                                                                                     // 1999 restoreOptions
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2001, Set: 200}}},                                                                         // 2000 restoreOptions
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2006, Set: 122}}},                                                                         // 2001 restoreOptions
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2003, Set: 200}}},                                                                         // 2002 restoreOptions
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2004, Set: 209}}},                                                                         // 2003 restoreOptions
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2006, Set: 210}}},                                                                         // 2004 restoreOptions
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2000}, {Kind: Step, Target: 2002}, {Kind: Step, Target: 2006}}},                             // 2005 restoreOptions
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                                                                                      // 2006 restoreOptions
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2008}}},                                                                                     // 2007 expr
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2012, Callee: 124}}},                                                                        // 2008 expr
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2010, Set: 211}}},                                                                         // 2009 expr
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2012, Callee: 123, Tight: true}}},                                                           // 2010 expr
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2007}, {Kind: Step, Target: 2009}}},                                                         // 2011 expr
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2033}}},                                                                                     // 2012 expr
	{Rule: 123, Edges: []Edge{{Kind: Loop, Target: 2014}}},                                                                                     // 2013 expr
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2015, Set: 212}}},                                                                         // 2014 expr
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2032, Callee: 123, Tight: true}}},                                                           // 2015 expr
	{Rule: 123, Edges: []Edge{{Kind: Loop, Target: 2017}}},                                                                                     // 2016 expr
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2018, Set: 213}}},                                                                         // 2017 expr
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2032, Callee: 123, Tight: true}}},                                                           // 2018 expr
	{Rule: 123, Edges: []Edge{{Kind: Loop, Target: 2020}}},                                                                                     // 2019 expr
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2021, Set: 214}}},                                                                         // 2020 expr
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2032, Callee: 123, Tight: true}}},                                                           // 2021 expr
	{Rule: 123, Edges: []Edge{{Kind: Loop, Target: 2023}}},                                                                                     // 2022 expr
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2024, Set: 215}}},                                                                         // 2023 expr
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2032, Callee: 123, Tight: true}}},                                                           // 2024 expr
	{Rule: 123, Edges: []Edge{{Kind: Loop, Target: 2026}}},                                                                                     // 2025 expr
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2027, Set: 216}}},                                                                         // 2026 expr
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2032, Callee: 123, Tight: true}}},                                                           // 2027 expr
	{Rule: 123, Edges: []Edge{{Kind: Loop, Target: 2029}}},                                                                                     // 2028 expr
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2030, Set: 80}}},                                                                          // 2029 expr
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2032, Callee: 139}}},                                                                        // 2030 expr
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2013}, {Kind: Step, Target: 2016}, {Kind: Step, Target: 2019}, {Kind: Step, Target: 2022}, {Kind: Step, Target: 2025}, {Kind: Step, Target: 2028}}}, // 2031 expr
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2035}}},                             // 2032 expr
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2031}, {Kind: Step, Target: 2034}}}, // 2033 expr
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2034 expr
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2033}}},                             // 2035 expr
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2048, Callee: 125}}},                // 2036 primary
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2048, Callee: 126}}},                // 2037 primary
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2048, Callee: 127}}},                // 2038 primary
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2048, Callee: 130}}},                // 2039 primary
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2048, Callee: 131}}},                // 2040 primary
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2048, Callee: 132}}},                // 2041 primary
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2048, Callee: 135}}},                // 2042 primary
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2044, Set: 40}}},                  // 2043 primary
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2045, Callee: 123}}},                // 2044 primary
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2046, Set: 42}}},                  // 2045 primary
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2048}}},                             // 2046 primary
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2036}, {Kind: Step, Target: 2037}, {Kind: Step, Target: 2038}, {Kind: Step, Target: 2039}, {Kind: Step, Target: 2040}, {Kind: Step, Target: 2041}, {Kind: Step, Target: 2042}, {Kind: Step, Target: 2043}}}, // 2047 primary
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                                                          // 2048 primary
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2050, Set: 217}}},                                             // 2049 literal
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                                                          // 2050 literal
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2052, Set: 150}}},                                             // 2051 udfCall
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2053, Set: 218}}},                                             // 2052 udfCall
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2054, Callee: 307}}},                                            // 2053 udfCall
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2055, Set: 40}}},                                              // 2054 udfCall
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 129}}},                                            // 2055 udfCall
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2057, Set: 42}}},                                              // 2056 udfCall
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                                                          // 2057 udfCall
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2059, Callee: 128}}},                                            // 2058 call
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2060, Set: 40}}},                                              // 2059 call
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2061, Callee: 129}}},                                            // 2060 call
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2062, Set: 42}}},                                              // 2061 call
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                                                          // 2062 call
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2064, Callee: 307}}},                                            // 2063 functionName
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                          // 2064 functionName
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 123}}},                                            // 2065 arguments
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2067, Set: 41}}},                                              // 2066 arguments
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2069, Callee: 123}}},                                            // 2067 arguments
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2066}}},                                                         // 2068 arguments
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2072}}},                                                         // 2069 arguments
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2068}, {Kind: Step, Target: 2071}}},                             // 2070 arguments
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2074}}},                                                         // 2071 arguments
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2070}}},                                                         // 2072 arguments
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2075, Set: 41}}},                                              // 2073 arguments
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2073}, {Kind: Step, Target: 2075}}},                             // 2074 arguments
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2077}}},                                                         // 2075 arguments
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2065}, {Kind: Step, Target: 2077}}},                             // 2076 arguments
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                          // 2077 arguments
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2079, Set: 219}}},                                             // 2078 array
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2084, Callee: 123}}},                                            // 2079 array
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2081, Set: 41}}},                                              // 2080 array
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2083, Callee: 123}}},                                            // 2081 array
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2080}}},                                                         // 2082 array
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2086}}},                                                         // 2083 array
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2082}, {Kind: Step, Target: 2085}}},                             // 2084 array
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2088}}},                                                         // 2085 array
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2084}}},                                                         // 2086 array
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2089, Set: 41}}},                                              // 2087 array
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2087}, {Kind: Step, Target: 2089}}},                             // 2088 array
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2090}}},                                                         // 2089 array
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2091, Set: 220}}},                                             // 2090 array
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                          // 2091 array
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2093, Set: 221}}},                                             // 2092 ifExpr
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2094, Callee: 123}}},                                            // 2093 ifExpr
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2095, Set: 222}}},                                             // 2094 ifExpr
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2096, Callee: 123}}},                                            // 2095 ifExpr
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2097, Set: 223}}},                                             // 2096 ifExpr
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 123}}},                                            // 2097 ifExpr
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2099, Set: 224}}},                                             // 2098 ifExpr
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                          // 2099 ifExpr
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2102, Set: 225}}},                                             // 2100 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2103, Callee: 133}}},                                            // 2101 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2101}, {Kind: Step, Target: 2103}}},                             // 2102 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2105}}},                                                         // 2103 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2106, Callee: 134}}},                                            // 2104 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2104}}},                                                         // 2105 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2107}}},                                                         // 2106 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2105}, {Kind: Step, Target: 2108}}},                             // 2107 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2111}}},                                                         // 2108 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2110, Set: 223}}},                                             // 2109 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 123}}},                                            // 2110 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2109}, {Kind: Step, Target: 2112}}},                             // 2111 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2113}}},                                                         // 2112 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2114, Set: 224}}},                                             // 2113 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                          // 2114 caseExpr
	{Rule: 133, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 123}}},                                            // 2115 caseOperand
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                          // 2116 caseOperand
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2118, Set: 226}}},                                             // 2117 whenArm
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 123}}},                                            // 2118 whenArm
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2120, Set: 222}}},                                             // 2119 whenArm
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2121, Callee: 123}}},                                            // 2120 whenArm
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                          // 2121 whenArm
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2129, Callee: 137}}},                                            // 2122 fieldRef
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2124, Callee: 138}}},                                            // 2123 fieldRef
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2125, Set: 227}}},                                             // 2124 fieldRef
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2126, Callee: 137}}},                                            // 2125 fieldRef
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2129}}},                                                         // 2126 fieldRef
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2129, Callee: 136}}},                                            // 2127 fieldRef
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2122}, {Kind: Step, Target: 2123}, {Kind: Step, Target: 2127}}}, // 2128 fieldRef
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                          // 2129 fieldRef
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2131, Set: 228}}},                                             // 2130 stateRef
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2132, Set: 227}}},                                             // 2131 stateRef
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2133, Callee: 307}}},                                            // 2132 stateRef
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2134, Set: 227}}},                                             // 2133 stateRef
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2135, Callee: 137}}},                                            // 2134 stateRef
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                          // 2135 stateRef
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2137, Callee: 307}}},                                            // 2136 fieldName
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                          // 2137 fieldName
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2139, Set: 229}}},                                             // 2138 scope
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                          // 2139 scope
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2141, Set: 230}}},                                             // 2140 castType
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                          // 2141 castType
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2143, Set: 221}}},                                             // 2142 ifNotExists
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2144, Set: 231}}},                                             // 2143 ifNotExists
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2145, Set: 232}}},                                             // 2144 ifNotExists
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                          // 2145 ifNotExists
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2147, Set: 233}}},                                             // 2146 attachment
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2147 attachment
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2149, Set: 23}}},                                              // 2148 count
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2149 count
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2151, Set: 23}}},                                              // 2150 unsigned
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2151 unsigned
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2153, Set: 23}}},                                              // 2152 duration
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2154, Callee: 145}}},                                            // 2153 duration
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2154 duration
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2156, Set: 234}}},                                             // 2155 durationUnit
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2156 durationUnit
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2158, Set: 23}}},                                              // 2157 byteSize
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2159, Callee: 147}}},                                            // 2158 byteSize
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2159 byteSize
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2161, Set: 235}}},                                             // 2160 byteUnit
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2161 byteUnit
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2165, Callee: 304}}},                                            // 2162 externalName
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2165, Set: 20}}},                                              // 2163 externalName
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2162}, {Kind: Step, Target: 2163}}},                             // 2164 externalName
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2165 externalName
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2167, Set: 236}}},                                             // 2166 literalValue
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2167 literalValue
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2169, Set: 82}}},                                              // 2168 resourceBinding
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2171, Callee: 318}}},                                            // 2169 resourceBinding
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2172, Callee: 151}}},                                            // 2170 resourceBinding
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2170}, {Kind: Step, Target: 2172}}},                             // 2171 resourceBinding
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2172 resourceBinding
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2176, Set: 84}}},                                              // 2173 versionSelector
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2177, Callee: 143}}},                                            // 2174 versionSelector
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2177, Set: 237}}},                                             // 2175 versionSelector
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2174}, {Kind: Step, Target: 2175}}},                             // 2176 versionSelector
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2177 versionSelector
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2183, Callee: 153}}},                                            // 2178 hostName
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2180, Set: 227}}},                                             // 2179 hostName
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2182, Callee: 153}}},                                            // 2180 hostName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2179}}},                                                         // 2181 hostName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2185}}},                                                         // 2182 hostName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2181}, {Kind: Step, Target: 2184}}},                             // 2183 hostName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2188}}},                                                         // 2184 hostName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2183}}},                                                         // 2185 hostName
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2188, Set: 20}}},                                              // 2186 hostName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2178}, {Kind: Step, Target: 2186}}},                             // 2187 hostName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2188 hostName
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2194, Callee: 154}}},                                            // 2189 hostLabel
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2191, Set: 238}}},                                             // 2190 hostLabel
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2193, Callee: 154}}},                                            // 2191 hostLabel
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2190}}},                                                         // 2192 hostLabel
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2196}}},                                                         // 2193 hostLabel
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2192}, {Kind: Step, Target: 2195}}},                             // 2194 hostLabel
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2195 hostLabel
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2194}}},                                                         // 2196 hostLabel
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2207, Callee: 304}}},                                            // 2197 hostAtom
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2200, Set: 23}}},                                              // 2198 hostAtom
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2198}}},                                                         // 2199 hostAtom
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2201}}},                                                         // 2200 hostAtom
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2199}, {Kind: Step, Target: 2202}}},                             // 2201 hostAtom
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2204}}},                                                         // 2202 hostAtom
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2205, Callee: 304}}},                                            // 2203 hostAtom
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2203}, {Kind: Step, Target: 2205}}},                             // 2204 hostAtom
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2207}}},                                                         // 2205 hostAtom
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2197}, {Kind: Step, Target: 2199}}},                             // 2206 hostAtom
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2207 hostAtom
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2209, Set: 239}}},                                             // 2208 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2221, Set: 240}}},                                             // 2209 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2215, Callee: 156}}},                                            // 2210 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2212, Set: 41}}},                                              // 2211 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2214, Callee: 156}}},                                            // 2212 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2211}}},                                                         // 2213 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2217}}},                                                         // 2214 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2213}, {Kind: Step, Target: 2216}}},                             // 2215 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2219}}},                                                         // 2216 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2215}}},                                                         // 2217 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2220, Set: 41}}},                                              // 2218 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2218}, {Kind: Step, Target: 2220}}},                             // 2219 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2222}}},                                                         // 2220 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2210}, {Kind: Step, Target: 2222}}},                             // 2221 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2223}}},                                                         // 2222 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2224, Set: 241}}},                                             // 2223 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2224 configBlock
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2226, Set: 20}}},                                              // 2225 configEntry
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2227, Set: 181}}},                                             // 2226 configEntry
	{Rule: 156, Edges: []Edge{{Kind: Call, Target: 2228, Callee: 157}}},                                            // 2227 configEntry
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2228 configEntry
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2233, Set: 20}}},                                              // 2229 configValue
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2233, Set: 23}}},                                              // 2230 configValue
	{Rule: 157, Edges: []Edge{{Kind: Call, Target: 2233, Callee: 304}}},                                            // 2231 configValue
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2229}, {Kind: Step, Target: 2230}, {Kind: Step, Target: 2231}}}, // 2232 configValue
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2233 configValue
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2239, Callee: 159}}},                                            // 2234 inputs
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2236, Set: 41}}},                                              // 2235 inputs
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2238, Callee: 159}}},                                            // 2236 inputs
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2235}}},                                                         // 2237 inputs
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2241}}},                                                         // 2238 inputs
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2237}, {Kind: Step, Target: 2240}}},                             // 2239 inputs
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2243}}},                                                         // 2240 inputs
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2239}}},                                                         // 2241 inputs
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2244, Callee: 160}}},                                            // 2242 inputs
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2242}, {Kind: Step, Target: 2244}}},                             // 2243 inputs
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2244 inputs
	{Rule: 159, Edges: []Edge{{Kind: Call, Target: 2247, Callee: 324}}},                                            // 2245 input
	{Rule: 159, Edges: []Edge{{Kind: Call, Target: 2248, Callee: 162}}},                                            // 2246 input
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2246}, {Kind: Step, Target: 2248}}},                             // 2247 input
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2248 input
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2250, Set: 242}}},                                             // 2249 collect
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2251, Set: 38}}},                                              // 2250 collect
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2256, Callee: 144}}},                                            // 2251 collect
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2253, Set: 77}}},                                              // 2252 collect
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2254, Set: 158}}},                                             // 2253 collect
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2255, Set: 243}}},                                             // 2254 collect
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2257, Callee: 146}}},                                            // 2255 collect
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2252}, {Kind: Step, Target: 2257}}},                             // 2256 collect
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2257 collect
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2259, Set: 244}}},                                             // 2258 filter
	{Rule: 161, Edges: []Edge{{Kind: Call, Target: 2260, Callee: 162}}},                                            // 2259 filter
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2260 filter
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2262, Set: 180}}},                                             // 2261 whereClause
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2263, Callee: 123}}},                                            // 2262 whereClause
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2263 whereClause
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2265, Set: 245}}},                                             // 2264 branching
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2266, Set: 124}}},                                             // 2265 branching
	{Rule: 163, Edges: []Edge{{Kind: Call, Target: 2269, Callee: 323}}},                                            // 2266 branching
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2269, Set: 246}}},                                             // 2267 branching
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2264}, {Kind: Step, Target: 2267}}},                             // 2268 branching
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2269 branching
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2271, Set: 70}}},                                              // 2270 stateDependency
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2272, Set: 121}}},                                             // 2271 stateDependency
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2273, Set: 122}}},                                             // 2272 stateDependency
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2274, Callee: 324}}},                                            // 2273 stateDependency
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2275, Callee: 165}}},                                            // 2274 stateDependency
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2275 stateDependency
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2277, Set: 247}}},                                             // 2276 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2294, Set: 248}}},                                             // 2277 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2279, Set: 249}}},                                             // 2278 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2280, Set: 240}}},                                             // 2279 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2285, Callee: 166}}},                                            // 2280 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2282, Set: 41}}},                                              // 2281 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2284, Callee: 166}}},                                            // 2282 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2281}}},                                                         // 2283 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2287}}},                                                         // 2284 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2283}, {Kind: Step, Target: 2286}}},                             // 2285 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2289}}},                                                         // 2286 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2285}}},                                                         // 2287 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2290, Set: 41}}},                                              // 2288 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2288}, {Kind: Step, Target: 2290}}},                             // 2289 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2291}}},                                                         // 2290 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2292, Set: 241}}},                                             // 2291 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2294}}},                                                         // 2292 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2276}, {Kind: Step, Target: 2278}}},                             // 2293 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2294 statePolicy
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2298, Callee: 307}}},                                            // 2295 defaultSet
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2298, Set: 20}}},                                              // 2296 defaultSet
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2295}, {Kind: Step, Target: 2296}}},                             // 2297 defaultSet
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2299}}},                                                         // 2298 defaultSet
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2300, Set: 181}}},                                             // 2299 defaultSet
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2301, Callee: 123}}},                                            // 2300 defaultSet
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2301 defaultSet
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2304, Callee: 168}}},                                            // 2302 construction
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2302}, {Kind: Step, Target: 2304}}},                             // 2303 construction
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2306}}},                                                         // 2304 construction
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2307, Callee: 170}}},                                            // 2305 construction
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2305}, {Kind: Step, Target: 2307}}},                             // 2306 construction
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2309}}},                                                         // 2307 construction
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2310, Callee: 162}}},                                            // 2308 construction
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2308}, {Kind: Step, Target: 2310}}},                             // 2309 construction
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2312}}},                                                         // 2310 construction
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2313, Callee: 173}}},                                            // 2311 construction
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2311}, {Kind: Step, Target: 2313}}},                             // 2312 construction
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2313 construction
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2335, Set: 250}}},                                             // 2314 inherit
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2325, Set: 251}}},                                             // 2315 inherit
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2317, Set: 252}}},                                             // 2316 inherit
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2322, Callee: 307}}},                                            // 2317 inherit
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2319, Set: 41}}},                                              // 2318 inherit
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2321, Callee: 307}}},                                            // 2319 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2318}}},                                                         // 2320 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2324}}},                                                         // 2321 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2320}, {Kind: Step, Target: 2323}}},                             // 2322 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2326}}},                                                         // 2323 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2322}}},                                                         // 2324 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2316}, {Kind: Step, Target: 2326}}},                             // 2325 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2336}}},                                                         // 2326 inherit
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2332, Callee: 169}}},                                            // 2327 inherit
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2329, Set: 41}}},                                              // 2328 inherit
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2331, Callee: 169}}},                                            // 2329 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2328}}},                                                         // 2330 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2334}}},                                                         // 2331 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2330}, {Kind: Step, Target: 2333}}},                             // 2332 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2336}}},                                                         // 2333 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2332}}},                                                         // 2334 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2315}, {Kind: Step, Target: 2327}}},                             // 2335 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2336 inherit
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2340, Callee: 307}}},                                            // 2337 inheritItem
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2339, Set: 253}}},                                             // 2338 inheritItem
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2341, Set: 44}}},                                              // 2339 inheritItem
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2338}, {Kind: Step, Target: 2341}}},                             // 2340 inheritItem
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2341 inheritItem
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2343, Set: 16}}},                                              // 2342 setClause
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2348, Callee: 171}}},                                            // 2343 setClause
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2345, Set: 41}}},                                              // 2344 setClause
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2347, Callee: 171}}},                                            // 2345 setClause
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2344}}},                                                         // 2346 setClause
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2350}}},                                                         // 2347 setClause
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2346}, {Kind: Step, Target: 2349}}},                             // 2348 setClause
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2349 setClause
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2348}}},                                                         // 2350 setClause
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2352, Callee: 172}}},                                            // 2351 assignment
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2353, Set: 181}}},                                             // 2352 assignment
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2354, Callee: 123}}},                                            // 2353 assignment
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2354 assignment
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2360, Callee: 307}}},                                            // 2355 setTarget
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2357, Set: 254}}},                                             // 2356 setTarget
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2358, Set: 227}}},                                             // 2357 setTarget
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2360, Callee: 307}}},                                            // 2358 setTarget
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2355}, {Kind: Step, Target: 2356}}},                             // 2359 setTarget
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2360 setTarget
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2362, Set: 255}}},                                             // 2361 invokeClause
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2367, Callee: 174}}},                                            // 2362 invokeClause
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2364, Set: 41}}},                                              // 2363 invokeClause
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2366, Callee: 174}}},                                            // 2364 invokeClause
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2363}}},                                                         // 2365 invokeClause
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2369}}},                                                         // 2366 invokeClause
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2365}, {Kind: Step, Target: 2368}}},                             // 2367 invokeClause
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2368 invokeClause
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2367}}},                                                         // 2369 invokeClause
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2371, Callee: 128}}},                                            // 2370 invocation
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2372, Set: 40}}},                                              // 2371 invocation
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2373, Callee: 129}}},                                            // 2372 invocation
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2374, Set: 42}}},                                              // 2373 invocation
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2374 invocation
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2384, Set: 256}}},                                             // 2375 flush
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2377, Set: 257}}},                                             // 2376 flush
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2378, Callee: 144}}},                                            // 2377 flush
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2379, Set: 77}}},                                              // 2378 flush
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2380, Set: 158}}},                                             // 2379 flush
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2381, Set: 243}}},                                             // 2380 flush
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2382, Callee: 146}}},                                            // 2381 flush
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2385}}},                                                         // 2382 flush
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2385, Set: 258}}},                                             // 2383 flush
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2376}, {Kind: Step, Target: 2383}}},                             // 2384 flush
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2385 flush
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2387, Set: 259}}},                                             // 2386 retry
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2388, Set: 146}}},                                             // 2387 retry
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2389, Set: 260}}},                                             // 2388 retry
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 144}}},                                            // 2389 retry
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2391, Set: 77}}},                                              // 2390 retry
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2392, Callee: 144}}},                                            // 2391 retry
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2392 retry
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2394, Set: 261}}},                                             // 2393 ackTimeout
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2395, Set: 105}}},                                             // 2394 ackTimeout
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2396, Callee: 144}}},                                            // 2395 ackTimeout
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2396 ackTimeout
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2402, Set: 262}}},                                             // 2397 ackWindow
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2399, Set: 263}}},                                             // 2398 ackWindow
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2400, Set: 77}}},                                              // 2399 ackWindow
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2402, Callee: 142}}},                                            // 2400 ackWindow
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2397}, {Kind: Step, Target: 2398}}},                             // 2401 ackWindow
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2402 ackWindow
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2404, Set: 32}}},                                              // 2403 messageError
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2405, Set: 71}}},                                              // 2404 messageError
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2420, Set: 264}}},                                             // 2405 messageError
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2421, Set: 265}}},                                             // 2406 messageError
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2421, Set: 266}}},                                             // 2407 messageError
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2409, Set: 110}}},                                             // 2408 messageError
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2410, Set: 28}}},                                              // 2409 messageError
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2411, Callee: 324}}},                                            // 2410 messageError
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2412, Set: 16}}},                                              // 2411 messageError
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2417, Callee: 180}}},                                            // 2412 messageError
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2414, Set: 41}}},                                              // 2413 messageError
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2416, Callee: 180}}},                                            // 2414 messageError
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2413}}},                                                         // 2415 messageError
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2419}}},                                                         // 2416 messageError
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2415}, {Kind: Step, Target: 2418}}},                             // 2417 messageError
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2421}}},                                                         // 2418 messageError
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2417}}},                                                         // 2419 messageError
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2406}, {Kind: Step, Target: 2407}, {Kind: Step, Target: 2408}}}, // 2420 messageError
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2421 messageError
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2423, Callee: 307}}},                                            // 2422 errorSet
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2424, Set: 181}}},                                             // 2423 errorSet
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2425, Callee: 123}}},                                            // 2424 errorSet
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2425 errorSet
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2427, Set: 32}}},                                              // 2426 generalError
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2428, Set: 267}}},                                             // 2427 generalError
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2429, Set: 264}}},                                             // 2428 generalError
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2430, Set: 268}}},                                             // 2429 generalError
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2430 generalError
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2432, Set: 28}}},                                              // 2431 route
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2433, Callee: 324}}},                                            // 2432 route
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2434, Callee: 167}}},                                            // 2433 route
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2435, Callee: 175}}},                                            // 2434 route
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2436, Callee: 179}}},                                            // 2435 route
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2436 route
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2438, Set: 28}}},                                              // 2437 entryRoute
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2439, Callee: 324}}},                                            // 2438 entryRoute
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2440, Callee: 167}}},                                            // 2439 entryRoute
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2441, Callee: 184}}},                                            // 2440 entryRoute
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2442, Callee: 175}}},                                            // 2441 entryRoute
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2443, Callee: 179}}},                                            // 2442 entryRoute
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2443 entryRoute
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2445, Set: 245}}},                                             // 2444 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2446, Set: 124}}},                                             // 2445 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2456, Callee: 323}}},                                            // 2446 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2448, Set: 16}}},                                              // 2447 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2453, Callee: 185}}},                                            // 2448 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2450, Set: 41}}},                                              // 2449 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2452, Callee: 185}}},                                            // 2450 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2449}}},                                                         // 2451 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2455}}},                                                         // 2452 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2451}, {Kind: Step, Target: 2454}}},                             // 2453 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2457}}},                                                         // 2454 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2453}}},                                                         // 2455 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2447}, {Kind: Step, Target: 2457}}},                             // 2456 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2460}}},                                                         // 2457 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2460, Set: 246}}},                                             // 2458 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2444}, {Kind: Step, Target: 2458}}},                             // 2459 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2460 entryBranch
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2466, Callee: 307}}},                                            // 2461 branchSet
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2463, Set: 114}}},                                             // 2462 branchSet
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2464, Set: 227}}},                                             // 2463 branchSet
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2466, Callee: 307}}},                                            // 2464 branchSet
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2461}, {Kind: Step, Target: 2462}}},                             // 2465 branchSet
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2467}}},                                                         // 2466 branchSet
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2468, Set: 181}}},                                             // 2467 branchSet
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2469, Callee: 123}}},                                            // 2468 branchSet
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2469 branchSet
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2471, Set: 28}}},                                              // 2470 setRoute
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2472, Callee: 324}}},                                            // 2471 setRoute
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2474, Callee: 170}}},                                            // 2472 setRoute
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2475, Callee: 162}}},                                            // 2473 setRoute
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2473}, {Kind: Step, Target: 2475}}},                             // 2474 setRoute
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2476}}},                                                         // 2475 setRoute
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2477, Callee: 175}}},                                            // 2476 setRoute
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2478, Callee: 179}}},                                            // 2477 setRoute
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2478 setRoute
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2480, Set: 28}}},                                              // 2479 windowRoute
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2481, Callee: 324}}},                                            // 2480 windowRoute
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2483, Callee: 170}}},                                            // 2481 windowRoute
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2484, Callee: 162}}},                                            // 2482 windowRoute
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2482}, {Kind: Step, Target: 2484}}},                             // 2483 windowRoute
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2485}}},                                                         // 2484 windowRoute
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2486, Callee: 179}}},                                            // 2485 windowRoute
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2486 windowRoute
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2488, Set: 28}}},                                              // 2487 wasmRoute
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2490, Callee: 324}}},                                            // 2488 wasmRoute
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2491, Callee: 170}}},                                            // 2489 wasmRoute
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2489}, {Kind: Step, Target: 2491}}},                             // 2490 wasmRoute
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2493}}},                                                         // 2491 wasmRoute
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2494, Callee: 162}}},                                            // 2492 wasmRoute
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2492}, {Kind: Step, Target: 2494}}},                             // 2493 wasmRoute
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2495}}},                                                         // 2494 wasmRoute
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2496, Callee: 179}}},                                            // 2495 wasmRoute
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2496 wasmRoute
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2498, Set: 173}}},                                             // 2497 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2499, Callee: 309}}},                                            // 2498 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2500, Set: 30}}},                                              // 2499 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2502, Callee: 158}}},                                            // 2500 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2503, Callee: 161}}},                                            // 2501 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2501}, {Kind: Step, Target: 2503}}},                             // 2502 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2507}}},                                                         // 2503 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2506, Callee: 164}}},                                            // 2504 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2504}}},                                                         // 2505 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2509}}},                                                         // 2506 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2505}, {Kind: Step, Target: 2508}}},                             // 2507 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2511}}},                                                         // 2508 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2507}}},                                                         // 2509 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2512, Callee: 183}}},                                            // 2510 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2510}}},                                                         // 2511 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2513}}},                                                         // 2512 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2511}, {Kind: Step, Target: 2514}}},                             // 2513 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2514 createReingestor
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2516, Set: 173}}},                                             // 2515 alterReingestor
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2517, Callee: 326}}},                                            // 2516 alterReingestor
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2522, Callee: 191}}},                                            // 2517 alterReingestor
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2519, Set: 41}}},                                              // 2518 alterReingestor
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2521, Callee: 191}}},                                            // 2519 alterReingestor
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2518}}},                                                         // 2520 alterReingestor
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2524}}},                                                         // 2521 alterReingestor
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2520}, {Kind: Step, Target: 2523}}},                             // 2522 alterReingestor
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2523 alterReingestor
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2522}}},                                                         // 2524 alterReingestor
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2530, Callee: 192}}},                                            // 2525 reingestorOperation
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2527, Set: 269}}},                                             // 2526 reingestorOperation
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2528, Set: 270}}},                                             // 2527 reingestorOperation
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2530, Callee: 183}}},                                            // 2528 reingestorOperation
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2525}, {Kind: Step, Target: 2526}}},                             // 2529 reingestorOperation
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2530 reingestorOperation
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2560, Callee: 193}}},                                            // 2531 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2533, Set: 16}}},                                              // 2532 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2534, Set: 244}}},                                             // 2533 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2560, Callee: 162}}},                                            // 2534 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2536, Set: 52}}},                                              // 2535 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2537, Set: 244}}},                                             // 2536 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2560, Set: 180}}},                                             // 2537 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2539, Set: 50}}},                                              // 2538 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2540, Set: 121}}},                                             // 2539 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2541, Set: 122}}},                                             // 2540 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2542, Callee: 324}}},                                            // 2541 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2543, Callee: 165}}},                                            // 2542 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2560}}},                                                         // 2543 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2545, Set: 52}}},                                              // 2544 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2546, Set: 121}}},                                             // 2545 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2547, Set: 122}}},                                             // 2546 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2560, Callee: 324}}},                                            // 2547 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2549, Set: 2}}},                                               // 2548 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2550, Set: 121}}},                                             // 2549 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2551, Set: 122}}},                                             // 2550 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2552, Callee: 324}}},                                            // 2551 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2553, Set: 16}}},                                              // 2552 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2554, Callee: 165}}},                                            // 2553 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2560}}},                                                         // 2554 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2556, Set: 52}}},                                              // 2555 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2557, Set: 270}}},                                             // 2556 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2558, Set: 28}}},                                              // 2557 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2560, Callee: 324}}},                                            // 2558 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2531}, {Kind: Step, Target: 2532}, {Kind: Step, Target: 2535}, {Kind: Step, Target: 2538}, {Kind: Step, Target: 2544}, {Kind: Step, Target: 2548}, {Kind: Step, Target: 2555}}}, // 2559 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                              // 2560 nodeOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2562, Set: 50}}},                  // 2561 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2563, Set: 30}}},                  // 2562 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2565, Callee: 324}}},                // 2563 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2566, Callee: 162}}},                // 2564 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2564}, {Kind: Step, Target: 2566}}}, // 2565 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2586}}},                             // 2566 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2568, Set: 52}}},                  // 2567 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2569, Set: 30}}},                  // 2568 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2586, Callee: 324}}},                // 2569 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2571, Set: 2}}},                   // 2570 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2572, Set: 30}}},                  // 2571 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2577, Callee: 324}}},                // 2572 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2574, Set: 16}}},                  // 2573 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2578, Callee: 162}}},                // 2574 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2576, Set: 52}}},                  // 2575 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2578, Set: 180}}},                 // 2576 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2573}, {Kind: Step, Target: 2575}}}, // 2577 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2586}}},                             // 2578 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2580, Set: 16}}},                  // 2579 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2586, Callee: 160}}},                // 2580 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2582, Set: 52}}},                  // 2581 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2586, Set: 242}}},                 // 2582 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2584, Set: 16}}},                  // 2583 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2586, Callee: 141}}},                // 2584 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2561}, {Kind: Step, Target: 2567}, {Kind: Step, Target: 2570}, {Kind: Step, Target: 2579}, {Kind: Step, Target: 2581}, {Kind: Step, Target: 2583}}}, // 2585 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2586 inputOperation
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2588, Set: 169}}},                                             // 2587 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2589, Callee: 309}}},                                            // 2588 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2590, Set: 30}}},                                              // 2589 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2592, Callee: 158}}},                                            // 2590 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2593, Callee: 161}}},                                            // 2591 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2591}, {Kind: Step, Target: 2593}}},                             // 2592 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2595}}},                                                         // 2593 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2596, Callee: 195}}},                                            // 2594 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2594}, {Kind: Step, Target: 2596}}},                             // 2595 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2597}}},                                                         // 2596 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2601, Callee: 163}}},                                            // 2597 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2600, Callee: 164}}},                                            // 2598 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2598}}},                                                         // 2599 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2603}}},                                                         // 2600 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2599}, {Kind: Step, Target: 2602}}},                             // 2601 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2605}}},                                                         // 2602 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2601}}},                                                         // 2603 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2606, Callee: 182}}},                                            // 2604 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2604}}},                                                         // 2605 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2607}}},                                                         // 2606 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2605}, {Kind: Step, Target: 2608}}},                             // 2607 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2608 createJunction
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2610, Set: 271}}},                                             // 2609 unnest
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2615, Callee: 196}}},                                            // 2610 unnest
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2612, Set: 41}}},                                              // 2611 unnest
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2614, Callee: 196}}},                                            // 2612 unnest
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2611}}},                                                         // 2613 unnest
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2617}}},                                                         // 2614 unnest
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2613}, {Kind: Step, Target: 2616}}},                             // 2615 unnest
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2616 unnest
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2615}}},                                                         // 2617 unnest
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2621, Callee: 312}}},                                            // 2618 unnestedList
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2620, Set: 80}}},                                              // 2619 unnestedList
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2622, Callee: 311}}},                                            // 2620 unnestedList
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2619}, {Kind: Step, Target: 2622}}},                             // 2621 unnestedList
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2622 unnestedList
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2624, Set: 170}}},                                             // 2623 createDeduplicator
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2625, Callee: 309}}},                                            // 2624 createDeduplicator
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2626, Set: 30}}},                                              // 2625 createDeduplicator
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2628, Callee: 158}}},                                            // 2626 createDeduplicator
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2629, Callee: 161}}},                                            // 2627 createDeduplicator
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2627}, {Kind: Step, Target: 2629}}},                             // 2628 createDeduplicator
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2630}}},                                                         // 2629 createDeduplicator
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2631, Callee: 198}}},                                            // 2630 createDeduplicator
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2632, Callee: 199}}},                                            // 2631 createDeduplicator
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2636, Callee: 163}}},                                            // 2632 createDeduplicator
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2635, Callee: 164}}},                                            // 2633 createDeduplicator
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2633}}},                                                         // 2634 createDeduplicator
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2638}}},                                                         // 2635 createDeduplicator
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2634}, {Kind: Step, Target: 2637}}},                             // 2636 createDeduplicator
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2640}}},                                                         // 2637 createDeduplicator
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2636}}},                                                         // 2638 createDeduplicator
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2641, Callee: 182}}},                                            // 2639 createDeduplicator
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2639}}},                                                         // 2640 createDeduplicator
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2642}}},                                                         // 2641 createDeduplicator
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2640}, {Kind: Step, Target: 2643}}},                             // 2642 createDeduplicator
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2643 createDeduplicator
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2645, Set: 272}}},                                             // 2644 deduplicateOn
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2646, Set: 32}}},                                              // 2645 deduplicateOn
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2651, Callee: 123}}},                                            // 2646 deduplicateOn
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2648, Set: 41}}},                                              // 2647 deduplicateOn
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2650, Callee: 123}}},                                            // 2648 deduplicateOn
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2647}}},                                                         // 2649 deduplicateOn
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2653}}},                                                         // 2650 deduplicateOn
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2649}, {Kind: Step, Target: 2652}}},                             // 2651 deduplicateOn
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2652 deduplicateOn
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2651}}},                                                         // 2653 deduplicateOn
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2655, Set: 77}}},                                              // 2654 maxTime
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2656, Set: 21}}},                                              // 2655 maxTime
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2657, Callee: 144}}},                                            // 2656 maxTime
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2657 maxTime
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2659, Set: 174}}},                                             // 2658 createReorderer
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2660, Callee: 309}}},                                            // 2659 createReorderer
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2661, Set: 30}}},                                              // 2660 createReorderer
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2663, Callee: 158}}},                                            // 2661 createReorderer
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2664, Callee: 161}}},                                            // 2662 createReorderer
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2662}, {Kind: Step, Target: 2664}}},                             // 2663 createReorderer
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2665}}},                                                         // 2664 createReorderer
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2666, Callee: 201}}},                                            // 2665 createReorderer
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2667, Callee: 199}}},                                            // 2666 createReorderer
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2671, Callee: 163}}},                                            // 2667 createReorderer
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2670, Callee: 164}}},                                            // 2668 createReorderer
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2668}}},                                                         // 2669 createReorderer
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2673}}},                                                         // 2670 createReorderer
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2669}, {Kind: Step, Target: 2672}}},                             // 2671 createReorderer
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2675}}},                                                         // 2672 createReorderer
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2671}}},                                                         // 2673 createReorderer
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2676, Callee: 182}}},                                            // 2674 createReorderer
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2674}}},                                                         // 2675 createReorderer
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2677}}},                                                         // 2676 createReorderer
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2675}, {Kind: Step, Target: 2678}}},                             // 2677 createReorderer
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2678 createReorderer
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2680, Set: 124}}},                                             // 2679 orderBy
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2685, Callee: 123}}},                                            // 2680 orderBy
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2682, Set: 41}}},                                              // 2681 orderBy
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2684, Callee: 123}}},                                            // 2682 orderBy
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2681}}},                                                         // 2683 orderBy
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2687}}},                                                         // 2684 orderBy
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2683}, {Kind: Step, Target: 2686}}},                             // 2685 orderBy
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2686 orderBy
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2685}}},                                                         // 2687 orderBy
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2695, Callee: 192}}},                                            // 2688 processorOperation
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2690, Set: 16}}},                                              // 2689 processorOperation
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2695, Callee: 163}}},                                            // 2690 processorOperation
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2692, Set: 269}}},                                             // 2691 processorOperation
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2693, Set: 270}}},                                             // 2692 processorOperation
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2695, Callee: 182}}},                                            // 2693 processorOperation
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2688}, {Kind: Step, Target: 2689}, {Kind: Step, Target: 2691}}}, // 2694 processorOperation
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2695 processorOperation
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2697, Set: 169}}},                                             // 2696 alterJunction
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2698, Callee: 327}}},                                            // 2697 alterJunction
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2703, Callee: 202}}},                                            // 2698 alterJunction
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2700, Set: 41}}},                                              // 2699 alterJunction
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2702, Callee: 202}}},                                            // 2700 alterJunction
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2699}}},                                                         // 2701 alterJunction
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2705}}},                                                         // 2702 alterJunction
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2701}, {Kind: Step, Target: 2704}}},                             // 2703 alterJunction
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2704 alterJunction
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2703}}},                                                         // 2705 alterJunction
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2707, Set: 170}}},                                             // 2706 alterDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2708, Callee: 328}}},                                            // 2707 alterDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2713, Callee: 205}}},                                            // 2708 alterDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2710, Set: 41}}},                                              // 2709 alterDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2712, Callee: 205}}},                                            // 2710 alterDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2709}}},                                                         // 2711 alterDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2715}}},                                                         // 2712 alterDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2711}, {Kind: Step, Target: 2714}}},                             // 2713 alterDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2714 alterDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2713}}},                                                         // 2715 alterDeduplicator
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2722, Callee: 202}}},                                            // 2716 deduplicatorOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2718, Set: 16}}},                                              // 2717 deduplicatorOperation
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2722, Callee: 198}}},                                            // 2718 deduplicatorOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2720, Set: 16}}},                                              // 2719 deduplicatorOperation
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2722, Callee: 199}}},                                            // 2720 deduplicatorOperation
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2716}, {Kind: Step, Target: 2717}, {Kind: Step, Target: 2719}}}, // 2721 deduplicatorOperation
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 2722 deduplicatorOperation
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2724, Set: 174}}},                                             // 2723 alterReorderer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2725, Callee: 329}}},                                            // 2724 alterReorderer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2730, Callee: 207}}},                                            // 2725 alterReorderer
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2727, Set: 41}}},                                              // 2726 alterReorderer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2729, Callee: 207}}},                                            // 2727 alterReorderer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2726}}},                                                         // 2728 alterReorderer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2732}}},                                                         // 2729 alterReorderer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2728}, {Kind: Step, Target: 2731}}},                             // 2730 alterReorderer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2731 alterReorderer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2730}}},                                                         // 2732 alterReorderer
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2739, Callee: 202}}},                                            // 2733 reordererOperation
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2735, Set: 16}}},                                              // 2734 reordererOperation
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2739, Callee: 201}}},                                            // 2735 reordererOperation
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2737, Set: 16}}},                                              // 2736 reordererOperation
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2739, Callee: 199}}},                                            // 2737 reordererOperation
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2733}, {Kind: Step, Target: 2734}, {Kind: Step, Target: 2736}}}, // 2738 reordererOperation
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 2739 reordererOperation
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2741, Set: 171}}},                                             // 2740 createWindow
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2742, Set: 91}}},                                              // 2741 createWindow
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2743, Callee: 309}}},                                            // 2742 createWindow
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2744, Set: 30}}},                                              // 2743 createWindow
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2746, Callee: 158}}},                                            // 2744 createWindow
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2747, Callee: 161}}},                                            // 2745 createWindow
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2745}, {Kind: Step, Target: 2747}}},                             // 2746 createWindow
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2748}}},                                                         // 2747 createWindow
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2749, Callee: 209}}},                                            // 2748 createWindow
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2753, Callee: 163}}},                                            // 2749 createWindow
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2752, Callee: 164}}},                                            // 2750 createWindow
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2750}}},                                                         // 2751 createWindow
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2755}}},                                                         // 2752 createWindow
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2751}, {Kind: Step, Target: 2754}}},                             // 2753 createWindow
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2757}}},                                                         // 2754 createWindow
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2753}}},                                                         // 2755 createWindow
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2758, Callee: 187}}},                                            // 2756 createWindow
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2756}}},                                                         // 2757 createWindow
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2759}}},                                                         // 2758 createWindow
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2757}, {Kind: Step, Target: 2760}}},                             // 2759 createWindow
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 2760 createWindow
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2762, Set: 273}}},                                             // 2761 windowExtent
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2763, Callee: 213}}},                                            // 2762 windowExtent
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2764, Set: 274}}},                                             // 2763 windowExtent
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2766, Callee: 213}}},                                            // 2764 windowExtent
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2767, Callee: 210}}},                                            // 2765 windowExtent
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2765}, {Kind: Step, Target: 2767}}},                             // 2766 windowExtent
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 2767 windowExtent
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2770, Set: 275}}},                                             // 2768 windowAlignment
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2771, Callee: 211}}},                                            // 2769 windowAlignment
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2769}, {Kind: Step, Target: 2771}}},                             // 2770 windowAlignment
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2773}}},                                                         // 2771 windowAlignment
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2774, Callee: 212}}},                                            // 2772 windowAlignment
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2772}, {Kind: Step, Target: 2774}}},                             // 2773 windowAlignment
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 2774 windowAlignment
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2776, Set: 276}}},                                             // 2775 windowOffset
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2777, Callee: 144}}},                                            // 2776 windowOffset
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 2777 windowOffset
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 2779, Set: 277}}},                                             // 2778 windowLateness
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2780, Callee: 144}}},                                            // 2779 windowLateness
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 2780 windowLateness
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2783, Callee: 214}}},                                            // 2781 windowBounds
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2784, Callee: 215}}},                                            // 2782 windowBounds
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2782}, {Kind: Step, Target: 2784}}},                             // 2783 windowBounds
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2790}}},                                                         // 2784 windowBounds
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2787, Callee: 215}}},                                            // 2785 windowBounds
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2788, Callee: 214}}},                                            // 2786 windowBounds
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2786}, {Kind: Step, Target: 2788}}},                             // 2787 windowBounds
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2790}}},                                                         // 2788 windowBounds
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2781}, {Kind: Step, Target: 2785}}},                             // 2789 windowBounds
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 2790 windowBounds
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2792, Callee: 143}}},                                            // 2791 messageBound
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2793, Set: 278}}},                                             // 2792 messageBound
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 2793 messageBound
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2795, Callee: 144}}},                                            // 2794 durationBound
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 2796, Set: 279}}},                                             // 2795 durationBound
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 2796 durationBound
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2798, Set: 175}}},                                             // 2797 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2799, Callee: 309}}},                                            // 2798 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2800, Set: 280}}},                                             // 2799 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2801, Set: 30}}},                                              // 2800 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2802, Callee: 158}}},                                            // 2801 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2803, Set: 281}}},                                             // 2802 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2804, Set: 30}}},                                              // 2803 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2805, Callee: 158}}},                                            // 2804 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2806, Set: 282}}},                                             // 2805 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2807, Callee: 162}}},                                            // 2806 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2808, Set: 283}}},                                             // 2807 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2809, Set: 284}}},                                             // 2808 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2810, Callee: 199}}},                                            // 2809 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2811, Set: 32}}},                                              // 2810 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2812, Set: 285}}},                                             // 2811 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2813, Set: 105}}},                                             // 2812 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2814, Callee: 217}}},                                            // 2813 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2815, Set: 41}}},                                              // 2814 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2816, Callee: 217}}},                                            // 2815 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2820, Callee: 163}}},                                            // 2816 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2819, Callee: 164}}},                                            // 2817 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2817}}},                                                         // 2818 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2822}}},                                                         // 2819 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2818}, {Kind: Step, Target: 2821}}},                             // 2820 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2824}}},                                                         // 2821 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2820}}},                                                         // 2822 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2825, Callee: 186}}},                                            // 2823 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2823}}},                                                         // 2824 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2826}}},                                                         // 2825 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2824}, {Kind: Step, Target: 2827}}},                             // 2826 createCorrelator
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 2827 createCorrelator
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2833, Set: 52}}},                                              // 2828 timeoutAction
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2830, Set: 110}}},                                             // 2829 timeoutAction
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2831, Set: 28}}},                                              // 2830 timeoutAction
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 2833, Callee: 324}}},                                            // 2831 timeoutAction
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 2828}, {Kind: Step, Target: 2829}}},                             // 2832 timeoutAction
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 2833 timeoutAction
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2835, Set: 89}}},                                              // 2834 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2836, Callee: 309}}},                                            // 2835 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2837, Set: 30}}},                                              // 2836 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2839, Callee: 158}}},                                            // 2837 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2840, Callee: 161}}},                                            // 2838 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2838}, {Kind: Step, Target: 2840}}},                             // 2839 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2841}}},                                                         // 2840 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2842, Set: 70}}},                                              // 2841 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2843, Callee: 150}}},                                            // 2842 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2844, Set: 286}}},                                             // 2843 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2845, Set: 20}}},                                              // 2844 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2846, Set: 287}}},                                             // 2845 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2847, Set: 240}}},                                             // 2846 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2852, Callee: 219}}},                                            // 2847 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2849, Set: 41}}},                                              // 2848 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2851, Callee: 219}}},                                            // 2849 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2848}}},                                                         // 2850 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2854}}},                                                         // 2851 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2850}, {Kind: Step, Target: 2853}}},                             // 2852 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2856}}},                                                         // 2853 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2852}}},                                                         // 2854 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2857, Set: 41}}},                                              // 2855 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2855}, {Kind: Step, Target: 2857}}},                             // 2856 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2858}}},                                                         // 2857 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2859, Set: 241}}},                                             // 2858 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2860, Set: 288}}},                                             // 2859 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2861, Set: 39}}},                                              // 2860 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2862, Set: 240}}},                                             // 2861 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2867, Callee: 220}}},                                            // 2862 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2864, Set: 41}}},                                              // 2863 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2866, Callee: 220}}},                                            // 2864 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2863}}},                                                         // 2865 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2869}}},                                                         // 2866 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2865}, {Kind: Step, Target: 2868}}},                             // 2867 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2871}}},                                                         // 2868 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2867}}},                                                         // 2869 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2872, Set: 41}}},                                              // 2870 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2870}, {Kind: Step, Target: 2872}}},                             // 2871 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2873}}},                                                         // 2872 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2874, Set: 241}}},                                             // 2873 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2878, Callee: 163}}},                                            // 2874 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2877, Callee: 164}}},                                            // 2875 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2875}}},                                                         // 2876 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2880}}},                                                         // 2877 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2876}, {Kind: Step, Target: 2879}}},                             // 2878 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2882}}},                                                         // 2879 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2878}}},                                                         // 2880 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2883, Callee: 182}}},                                            // 2881 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2881}}},                                                         // 2882 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2884}}},                                                         // 2883 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2882}, {Kind: Step, Target: 2885}}},                             // 2884 createInferencer
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 2885 createInferencer
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 2887, Callee: 220}}},                                            // 2886 tensorInput
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 2888, Set: 181}}},                                             // 2887 tensorInput
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 2889, Callee: 123}}},                                            // 2888 tensorInput
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 2889 tensorInput
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2891, Set: 20}}},                                              // 2890 tensorDeclaration
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2892, Set: 289}}},                                             // 2891 tensorDeclaration
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2893, Set: 290}}},                                             // 2892 tensorDeclaration
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2894, Set: 46}}},                                              // 2893 tensorDeclaration
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2895, Set: 291}}},                                             // 2894 tensorDeclaration
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2896, Set: 47}}},                                              // 2895 tensorDeclaration
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2905, Set: 219}}},                                             // 2896 tensorDeclaration
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2902, Callee: 221}}},                                            // 2897 tensorDeclaration
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2899, Set: 41}}},                                              // 2898 tensorDeclaration
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2901, Callee: 221}}},                                            // 2899 tensorDeclaration
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2898}}},                                                         // 2900 tensorDeclaration
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2904}}},                                                         // 2901 tensorDeclaration
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2900}, {Kind: Step, Target: 2903}}},                             // 2902 tensorDeclaration
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2906}}},                                                         // 2903 tensorDeclaration
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2902}}},                                                         // 2904 tensorDeclaration
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2897}, {Kind: Step, Target: 2906}}},                             // 2905 tensorDeclaration
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2907}}},                                                         // 2906 tensorDeclaration
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2908, Set: 220}}},                                             // 2907 tensorDeclaration
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 2908 tensorDeclaration
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2913, Callee: 32}}},                                             // 2909 tensorDimension
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2913, Set: 292}}},                                             // 2910 tensorDimension
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2913, Set: 158}}},                                             // 2911 tensorDimension
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2909}, {Kind: Step, Target: 2910}, {Kind: Step, Target: 2911}}}, // 2912 tensorDimension
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 2913 tensorDimension
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2915, Set: 90}}},                                              // 2914 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2916, Set: 91}}},                                              // 2915 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 2917, Callee: 309}}},                                            // 2916 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2918, Set: 30}}},                                              // 2917 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 2920, Callee: 158}}},                                            // 2918 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 2921, Callee: 161}}},                                            // 2919 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2919}, {Kind: Step, Target: 2921}}},                             // 2920 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2922}}},                                                         // 2921 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2923, Set: 70}}},                                              // 2922 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 2924, Callee: 150}}},                                            // 2923 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2925, Set: 286}}},                                             // 2924 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2926, Set: 20}}},                                              // 2925 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2927, Set: 77}}},                                              // 2926 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2928, Set: 78}}},                                              // 2927 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 2929, Callee: 142}}},                                            // 2928 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2930, Set: 77}}},                                              // 2929 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2931, Set: 293}}},                                             // 2930 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 2932, Callee: 146}}},                                            // 2931 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 2936, Callee: 163}}},                                            // 2932 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 2935, Callee: 164}}},                                            // 2933 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2933}}},                                                         // 2934 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2938}}},                                                         // 2935 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2934}, {Kind: Step, Target: 2937}}},                             // 2936 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2940}}},                                                         // 2937 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2936}}},                                                         // 2938 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 2941, Callee: 188}}},                                            // 2939 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2939}}},                                                         // 2940 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2942}}},                                                         // 2941 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2940}, {Kind: Step, Target: 2943}}},                             // 2942 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2948}}},                                                         // 2943 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2945, Set: 32}}},                                              // 2944 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2946, Set: 294}}},                                             // 2945 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2947, Set: 122}}},                                             // 2946 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2949, Set: 295}}},                                             // 2947 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2944}, {Kind: Step, Target: 2949}}},                             // 2948 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2950}}},                                                         // 2949 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2951, Set: 32}}},                                              // 2950 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2952, Set: 296}}},                                             // 2951 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2953, Set: 264}}},                                             // 2952 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2954, Set: 268}}},                                             // 2953 createWasm
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 2954 createWasm
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2956, Set: 295}}},                                             // 2955 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2957, Set: 90}}},                                              // 2956 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2958, Set: 91}}},                                              // 2957 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2959, Callee: 333}}},                                            // 2958 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2963, Set: 122}}},                                             // 2959 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2961, Set: 37}}},                                              // 2960 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2962, Set: 4}}},                                               // 2961 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2964, Callee: 340}}},                                            // 2962 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 2960}, {Kind: Step, Target: 2964}}},                             // 2963 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 2965}}},                                                         // 2964 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2982, Set: 38}}},                                              // 2965 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2983, Set: 246}}},                                             // 2966 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2968, Set: 251}}},                                             // 2967 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2983, Set: 297}}},                                             // 2968 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2970, Set: 114}}},                                             // 2969 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2971, Set: 298}}},                                             // 2970 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2972, Set: 240}}},                                             // 2971 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2977, Callee: 224}}},                                            // 2972 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2974, Set: 41}}},                                              // 2973 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2976, Callee: 224}}},                                            // 2974 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 2973}}},                                                         // 2975 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 2979}}},                                                         // 2976 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 2975}, {Kind: Step, Target: 2978}}},                             // 2977 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 2980}}},                                                         // 2978 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 2977}}},                                                         // 2979 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2981, Set: 241}}},                                             // 2980 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 2983}}},                                                         // 2981 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 2966}, {Kind: Step, Target: 2967}, {Kind: Step, Target: 2969}}}, // 2982 resetWasm
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 2983 resetWasm
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 2985, Callee: 312}}},                                            // 2984 branchValue
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 2986, Set: 181}}},                                             // 2985 branchValue
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 2987, Callee: 225}}},                                            // 2986 branchValue
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 2987 branchValue
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 2989, Set: 213}}},                                             // 2988 signedLiteral
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 2992, Callee: 226}}},                                            // 2989 signedLiteral
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 2992, Callee: 149}}},                                            // 2990 signedLiteral
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 2988}, {Kind: Step, Target: 2990}}},                             // 2991 signedLiteral
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 2992 signedLiteral
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 2994, Set: 23}}},                                              // 2993 number
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 2994 number
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 2996, Set: 176}}},                                             // 2995 createGenerator
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 2997, Callee: 309}}},                                            // 2996 createGenerator
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 2998, Set: 70}}},                                              // 2997 createGenerator
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 2999, Set: 121}}},                                             // 2998 createGenerator
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3000, Set: 122}}},                                             // 2999 createGenerator
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3001, Callee: 324}}},                                            // 3000 createGenerator
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3002, Set: 257}}},                                             // 3001 createGenerator
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3003, Callee: 144}}},                                            // 3002 createGenerator
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3005, Callee: 163}}},                                            // 3003 createGenerator
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3006, Callee: 186}}},                                            // 3004 createGenerator
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3004}}},                                                         // 3005 createGenerator
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3007}}},                                                         // 3006 createGenerator
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3005}, {Kind: Step, Target: 3008}}},                             // 3007 createGenerator
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3008 createGenerator
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3010, Set: 176}}},                                             // 3009 alterGenerator
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3011, Callee: 334}}},                                            // 3010 alterGenerator
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3016, Callee: 229}}},                                            // 3011 alterGenerator
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3013, Set: 41}}},                                              // 3012 alterGenerator
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3015, Callee: 229}}},                                            // 3013 alterGenerator
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3012}}},                                                         // 3014 alterGenerator
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3018}}},                                                         // 3015 alterGenerator
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3014}, {Kind: Step, Target: 3017}}},                             // 3016 alterGenerator
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3017 alterGenerator
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3016}}},                                                         // 3018 alterGenerator
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3020, Set: 16}}},                                              // 3019 generatorOperation
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3021, Set: 121}}},                                             // 3020 generatorOperation
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3022, Set: 122}}},                                             // 3021 generatorOperation
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3036, Callee: 324}}},                                            // 3022 generatorOperation
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3024, Set: 16}}},                                              // 3023 generatorOperation
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3025, Set: 257}}},                                             // 3024 generatorOperation
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3036, Callee: 144}}},                                            // 3025 generatorOperation
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3027, Set: 16}}},                                              // 3026 generatorOperation
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3036, Callee: 163}}},                                            // 3027 generatorOperation
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3029, Set: 269}}},                                             // 3028 generatorOperation
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3030, Set: 270}}},                                             // 3029 generatorOperation
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3036, Callee: 186}}},                                            // 3030 generatorOperation
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3032, Set: 52}}},                                              // 3031 generatorOperation
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3033, Set: 270}}},                                             // 3032 generatorOperation
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3034, Set: 28}}},                                              // 3033 generatorOperation
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3036, Callee: 324}}},                                            // 3034 generatorOperation
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3019}, {Kind: Step, Target: 3023}, {Kind: Step, Target: 3026}, {Kind: Step, Target: 3028}, {Kind: Step, Target: 3031}}}, // 3035 generatorOperation
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3036 generatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3039, Callee: 261}}},                                            // 3037 createIngestor
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3037}, {Kind: Step, Target: 3039}}},                             // 3038 createIngestor
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3040}}},                                                         // 3039 createIngestor
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3041, Set: 168}}},                                             // 3040 createIngestor
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3042, Callee: 309}}},                                            // 3041 createIngestor
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3043, Set: 30}}},                                              // 3042 createIngestor
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3045, Callee: 233}}},                                            // 3043 createIngestor
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3046, Callee: 234}}},                                            // 3044 createIngestor
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3044}, {Kind: Step, Target: 3046}}},                             // 3045 createIngestor
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3048}}},                                                         // 3046 createIngestor
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3049, Callee: 161}}},                                            // 3047 createIngestor
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3047}, {Kind: Step, Target: 3049}}},                             // 3048 createIngestor
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3051}}},                                                         // 3049 createIngestor
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3052, Callee: 183}}},                                            // 3050 createIngestor
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3050}}},                                                         // 3051 createIngestor
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3053}}},                                                         // 3052 createIngestor
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3051}, {Kind: Step, Target: 3054}}},                             // 3053 createIngestor
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3055}}},                                                         // 3054 createIngestor
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3056, Callee: 231}}},                                            // 3055 createIngestor
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3056 createIngestor
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3058, Set: 32}}},                                              // 3057 ingestError
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3059, Set: 267}}},                                             // 3058 ingestError
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3063, Set: 264}}},                                             // 3059 ingestError
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3064, Set: 265}}},                                             // 3060 ingestError
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3064, Set: 266}}},                                             // 3061 ingestError
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3064, Callee: 232}}},                                            // 3062 ingestError
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3060}, {Kind: Step, Target: 3061}, {Kind: Step, Target: 3062}}}, // 3063 ingestError
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3064 ingestError
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3066, Set: 110}}},                                             // 3065 generalRoute
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3067, Set: 28}}},                                              // 3066 generalRoute
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3077, Callee: 324}}},                                            // 3067 generalRoute
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3069, Set: 16}}},                                              // 3068 generalRoute
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3074, Callee: 180}}},                                            // 3069 generalRoute
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3071, Set: 41}}},                                              // 3070 generalRoute
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3073, Callee: 180}}},                                            // 3071 generalRoute
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3070}}},                                                         // 3072 generalRoute
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3076}}},                                                         // 3073 generalRoute
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3072}, {Kind: Step, Target: 3075}}},                             // 3074 generalRoute
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3078}}},                                                         // 3075 generalRoute
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3074}}},                                                         // 3076 generalRoute
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3068}, {Kind: Step, Target: 3078}}},                             // 3077 generalRoute
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3078 generalRoute
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3081, Callee: 235}}},                                            // 3079 ingestOrigin
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3082, Callee: 259}}},                                            // 3080 ingestOrigin
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3080}, {Kind: Step, Target: 3082}}},                             // 3081 ingestOrigin
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3083}}},                                                         // 3082 ingestOrigin
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3084, Set: 148}}},                                             // 3083 ingestOrigin
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3085, Set: 70}}},                                              // 3084 ingestOrigin
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3086, Callee: 317}}},                                            // 3085 ingestOrigin
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3092}}},                                                         // 3086 ingestOrigin
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3089, Callee: 251}}},                                            // 3087 ingestOrigin
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3090, Callee: 259}}},                                            // 3088 ingestOrigin
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3088}, {Kind: Step, Target: 3090}}},                             // 3089 ingestOrigin
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3092}}},                                                         // 3090 ingestOrigin
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3079}, {Kind: Step, Target: 3087}}},                             // 3091 ingestOrigin
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3092 ingestOrigin
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3097, Set: 125}}},                                             // 3093 timestamp
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3098, Set: 19}}},                                              // 3094 timestamp
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3096, Set: 18}}},                                              // 3095 timestamp
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3098, Callee: 312}}},                                            // 3096 timestamp
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3094}, {Kind: Step, Target: 3095}}},                             // 3097 timestamp
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3098 timestamp
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 236}}},                                            // 3099 ingestSource
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 239}}},                                            // 3100 ingestSource
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 240}}},                                            // 3101 ingestSource
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 241}}},                                            // 3102 ingestSource
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 242}}},                                            // 3103 ingestSource
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 243}}},                                            // 3104 ingestSource
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 244}}},                                            // 3105 ingestSource
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 245}}},                                            // 3106 ingestSource
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 246}}},                                            // 3107 ingestSource
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 247}}},                                            // 3108 ingestSource
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 248}}},                                            // 3109 ingestSource
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 249}}},                                            // 3110 ingestSource
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 250}}},                                            // 3111 ingestSource
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3099}, {Kind: Step, Target: 3100}, {Kind: Step, Target: 3101}, {Kind: Step, Target: 3102}, {Kind: Step, Target: 3103}, {Kind: Step, Target: 3104}, {Kind: Step, Target: 3105}, {Kind: Step, Target: 3106}, {Kind: Step, Target: 3107}, {Kind: Step, Target: 3108}, {Kind: Step, Target: 3109}, {Kind: Step, Target: 3110}, {Kind: Step, Target: 3111}}}, // 3112 ingestSource
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                                                      // 3113 ingestSource
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3115, Set: 126}}},                                                                         // 3114 kafkaSource
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3116, Callee: 319}}},                                                                        // 3115 kafkaSource
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3117, Set: 299}}},                                                                         // 3116 kafkaSource
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3118, Callee: 148}}},                                                                        // 3117 kafkaSource
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3119, Set: 276}}},                                                                         // 3118 kafkaSource
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3120, Set: 124}}},                                                                         // 3119 kafkaSource
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3122, Callee: 238}}},                                                                        // 3120 kafkaSource
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3123, Callee: 252}}},                                                                        // 3121 kafkaSource
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3121}, {Kind: Step, Target: 3123}}},                                                         // 3122 kafkaSource
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3125}}},                                                                                     // 3123 kafkaSource
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3126, Callee: 237}}},                                                                        // 3124 kafkaSource
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3124}, {Kind: Step, Target: 3126}}},                                                         // 3125 kafkaSource
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3127}}},                                                                                     // 3126 kafkaSource
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3128, Set: 60}}},                                                                          // 3127 kafkaSource
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3129, Callee: 253}}},                                                                        // 3128 kafkaSource
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                                                      // 3129 kafkaSource
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3131, Set: 32}}},                                                                          // 3130 tombstoneRule
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3132, Set: 300}}},                                                                         // 3131 tombstoneRule
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3133, Set: 301}}},                                                                         // 3132 tombstoneRule
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                                                      // 3133 tombstoneRule
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3135, Set: 302}}},                                                                         // 3134 kafkaOffset
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3136, Set: 303}}},                                                                         // 3135 kafkaOffset
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3139, Callee: 148}}},                                                                        // 3136 kafkaOffset
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3139, Set: 4}}},                                                                           // 3137 kafkaOffset
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3134}, {Kind: Step, Target: 3137}}},                                                         // 3138 kafkaOffset
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                                                      // 3139 kafkaOffset
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3141, Set: 127}}},                                                                         // 3140 natsSource
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3142, Callee: 319}}},                                                                        // 3141 natsSource
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3143, Set: 304}}},                                                                         // 3142 natsSource
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3144, Callee: 148}}},                                                                        // 3143 natsSource
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3145, Set: 305}}},                                                                         // 3144 natsSource
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3146, Set: 303}}},                                                                         // 3145 natsSource
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3147, Callee: 148}}},                                                                        // 3146 natsSource
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3148, Callee: 252}}},                                                                        // 3147 natsSource
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3149, Set: 60}}},                                                                          // 3148 natsSource
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3150, Callee: 258}}},                                                                        // 3149 natsSource
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                                                      // 3150 natsSource
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3152, Set: 96}}},                                                                          // 3151 endpointSource
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3153, Callee: 321}}},                                                                        // 3152 endpointSource
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3161, Set: 60}}},                                                                          // 3153 endpointSource
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3162, Callee: 258}}},                                                                        // 3154 endpointSource
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3156, Set: 261}}},                                                                         // 3155 endpointSource
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3157, Set: 263}}},                                                                         // 3156 endpointSource
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3158, Set: 77}}},                                                                          // 3157 endpointSource
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3159, Callee: 142}}},                                                                        // 3158 endpointSource
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3160, Callee: 177}}},                                                                        // 3159 endpointSource
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3162}}},                                                                                     // 3160 endpointSource
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3154}, {Kind: Step, Target: 3155}}},                                                         // 3161 endpointSource
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                                                      // 3162 endpointSource
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3164, Set: 98}}},                                                                          // 3163 httpSource
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3165, Callee: 319}}},                                                                        // 3164 httpSource
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3166, Set: 306}}},                                                                         // 3165 httpSource
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3167, Callee: 144}}},                                                                        // 3166 httpSource
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                                                      // 3167 httpSource
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3169, Set: 130}}},                                                                         // 3168 prometheusSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3170, Callee: 319}}},                                                                        // 3169 prometheusSource
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3171, Set: 307}}},                                                                         // 3170 prometheusSource
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3172, Set: 20}}},                                                                          // 3171 prometheusSource
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3173, Set: 306}}},                                                                         // 3172 prometheusSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3174, Callee: 144}}},                                                                        // 3173 prometheusSource
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                                                      // 3174 prometheusSource
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3176, Set: 128}}},                                                                         // 3175 pulsarSource
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3177, Callee: 319}}},                                                                        // 3176 pulsarSource
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3178, Set: 299}}},                                                                         // 3177 pulsarSource
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3179, Callee: 148}}},                                                                        // 3178 pulsarSource
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3180, Set: 156}}},                                                                         // 3179 pulsarSource
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3182, Callee: 148}}},                                                                        // 3180 pulsarSource
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3183, Callee: 252}}},                                                                        // 3181 pulsarSource
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3181}, {Kind: Step, Target: 3183}}},                                                         // 3182 pulsarSource
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3184}}},                                                                                     // 3183 pulsarSource
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3185, Set: 60}}},                                                                          // 3184 pulsarSource
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3186, Callee: 253}}},                                                                        // 3185 pulsarSource
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                                                      // 3186 pulsarSource
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3188, Set: 131}}},                                                                         // 3187 rabbitmqSource
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3189, Callee: 319}}},                                                                        // 3188 rabbitmqSource
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3190, Set: 305}}},                                                                         // 3189 rabbitmqSource
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3192, Callee: 148}}},                                                                        // 3190 rabbitmqSource
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3193, Callee: 252}}},                                                                        // 3191 rabbitmqSource
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3191}, {Kind: Step, Target: 3193}}},                                                         // 3192 rabbitmqSource
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3194}}},                                                                                     // 3193 rabbitmqSource
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3195, Set: 60}}},                                                                          // 3194 rabbitmqSource
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3196, Callee: 256}}},                                                                        // 3195 rabbitmqSource
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                                                      // 3196 rabbitmqSource
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3198, Set: 135}}},                                                                         // 3197 sqsSource
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3199, Callee: 319}}},                                                                        // 3198 sqsSource
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3200, Set: 305}}},                                                                         // 3199 sqsSource
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3202, Callee: 148}}},                                                                        // 3200 sqsSource
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3203, Callee: 252}}},                                                                        // 3201 sqsSource
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3201}, {Kind: Step, Target: 3203}}},                                                         // 3202 sqsSource
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3204}}},                                                                                     // 3203 sqsSource
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3205, Set: 60}}},                                                                          // 3204 sqsSource
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3206, Callee: 256}}},                                                                        // 3205 sqsSource
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                                                      // 3206 sqsSource
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3208, Set: 132}}},                                                                         // 3207 redisSource
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3209, Set: 308}}},                                                                         // 3208 redisSource
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3210, Callee: 319}}},                                                                        // 3209 redisSource
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3211, Set: 309}}},                                                                         // 3210 redisSource
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3212, Callee: 148}}},                                                                        // 3211 redisSource
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3213, Set: 60}}},                                                                          // 3212 redisSource
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3214, Callee: 258}}},                                                                        // 3213 redisSource
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                                                      // 3214 redisSource
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3216, Set: 133}}},                                                                         // 3215 mqttSource
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3217, Callee: 319}}},                                                                        // 3216 mqttSource
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3218, Set: 299}}},                                                                         // 3217 mqttSource
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3220, Callee: 148}}},                                                                        // 3218 mqttSource
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3221, Callee: 252}}},                                                                        // 3219 mqttSource
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3219}, {Kind: Step, Target: 3221}}},                                                         // 3220 mqttSource
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3224}}},                                                                                     // 3221 mqttSource
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3223, Set: 310}}},                                                                         // 3222 mqttSource
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3225, Set: 311}}},                                                                         // 3223 mqttSource
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3222}, {Kind: Step, Target: 3225}}},                                                         // 3224 mqttSource
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3228}}},                                                                                     // 3225 mqttSource
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3227, Set: 312}}},                                                                         // 3226 mqttSource
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3229, Callee: 143}}},                                                                        // 3227 mqttSource
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3226}, {Kind: Step, Target: 3229}}},                                                         // 3228 mqttSource
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3230}}},                                                                                     // 3229 mqttSource
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3231, Set: 60}}},                                                                          // 3230 mqttSource
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3232, Callee: 254}}},                                                                        // 3231 mqttSource
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                                                      // 3232 mqttSource
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3234, Set: 134}}},                                                                         // 3233 zeromqSource
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3235, Callee: 319}}},                                                                        // 3234 zeromqSource
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3236, Set: 60}}},                                                                          // 3235 zeromqSource
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3237, Callee: 258}}},                                                                        // 3236 zeromqSource
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                                                      // 3237 zeromqSource
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3239, Set: 99}}},                                                                          // 3238 websocketsSource
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3240, Callee: 319}}},                                                                        // 3239 websocketsSource
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3241, Set: 60}}},                                                                          // 3240 websocketsSource
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3242, Callee: 258}}},                                                                        // 3241 websocketsSource
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                                                      // 3242 websocketsSource
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3244, Set: 72}}},                                                                          // 3243 syslogSource
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3245, Callee: 319}}},                                                                        // 3244 syslogSource
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3246, Set: 60}}},                                                                          // 3245 syslogSource
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3247, Callee: 258}}},                                                                        // 3246 syslogSource
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                                                      // 3247 syslogSource
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3249, Set: 94}}},                                                                          // 3248 clientSource
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3250, Set: 39}}},                                                                          // 3249 clientSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3251, Callee: 313}}},                                                                        // 3250 clientSource
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3252, Set: 60}}},                                                                          // 3251 clientSource
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3253, Set: 261}}},                                                                         // 3252 clientSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3254, Callee: 178}}},                                                                        // 3253 clientSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3255, Callee: 177}}},                                                                        // 3254 clientSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3256, Callee: 176}}},                                                                        // 3255 clientSource
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                                                      // 3256 clientSource
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3258, Set: 116}}},                                                                         // 3257 instances
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3259, Callee: 142}}},                                                                        // 3258 instances
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                                                      // 3259 instances
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3264, Callee: 255}}},                                                                        // 3260 logMode
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3264, Callee: 256}}},                                                                        // 3261 logMode
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3264, Callee: 257}}},                                                                        // 3262 logMode
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3260}, {Kind: Step, Target: 3261}, {Kind: Step, Target: 3262}}},                             // 3263 logMode
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                                                      // 3264 logMode
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3268, Callee: 253}}},                                                                        // 3265 mqttMode
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3268, Callee: 258}}},                                                                        // 3266 mqttMode
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3265}, {Kind: Step, Target: 3266}}},                                                         // 3267 mqttMode
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                                                      // 3268 mqttMode
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3270, Set: 261}}},                                                                         // 3269 ackParallel
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3271, Set: 263}}},                                                                         // 3270 ackParallel
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3272, Set: 77}}},                                                                          // 3271 ackParallel
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3273, Callee: 142}}},                                                                        // 3272 ackParallel
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3274, Set: 158}}},                                                                         // 3273 ackParallel
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3275, Set: 105}}},                                                                         // 3274 ackParallel
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3276, Callee: 144}}},                                                                        // 3275 ackParallel
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3277, Callee: 177}}},                                                                        // 3276 ackParallel
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3278, Callee: 176}}},                                                                        // 3277 ackParallel
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                                                      // 3278 ackParallel
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3280, Set: 261}}},                                                                         // 3279 ackSequential
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3281, Set: 262}}},                                                                         // 3280 ackSequential
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3282, Callee: 177}}},                                                                        // 3281 ackSequential
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3283, Callee: 176}}},                                                                        // 3282 ackSequential
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                                                      // 3283 ackSequential
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3285, Set: 313}}},                                                                         // 3284 noAckParallel
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3286, Set: 263}}},                                                                         // 3285 noAckParallel
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                                                      // 3286 noAckParallel
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3288, Set: 313}}},                                                                         // 3287 noAckSequential
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3289, Set: 262}}},                                                                         // 3288 noAckSequential
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                                                      // 3289 noAckSequential
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3291, Set: 32}}},                                                                          // 3290 quiesce
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3292, Set: 314}}},                                                                         // 3291 quiesce
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3293, Callee: 260}}},                                                                        // 3292 quiesce
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                                                      // 3293 quiesce
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3311, Set: 315}}},                                                                         // 3294 quiesceMode
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3296, Set: 316}}},                                                                         // 3295 quiesceMode
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3297, Set: 77}}},                                                                          // 3296 quiesceMode
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3298, Set: 243}}},                                                                         // 3297 quiesceMode
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3303, Callee: 146}}},                                                                        // 3298 quiesceMode
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3300, Set: 32}}},                                                                          // 3299 quiesceMode
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3301, Set: 317}}},                                                                         // 3300 quiesceMode
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3302, Set: 52}}},                                                                          // 3301 quiesceMode
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3304, Set: 318}}},                                                                         // 3302 quiesceMode
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3299}, {Kind: Step, Target: 3304}}},                                                         // 3303 quiesceMode
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3311}}},                                                                                     // 3304 quiesceMode
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3311, Set: 52}}},                                                                          // 3305 quiesceMode
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3307, Set: 319}}},                                                                         // 3306 quiesceMode
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3308, Set: 259}}},                                                                         // 3307 quiesceMode
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3309, Set: 320}}},                                                                         // 3308 quiesceMode
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3311, Callee: 144}}},                                                                        // 3309 quiesceMode
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3294}, {Kind: Step, Target: 3295}, {Kind: Step, Target: 3305}, {Kind: Step, Target: 3306}}}, // 3310 quiesceMode
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                                                      // 3311 quiesceMode
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3313, Set: 321}}},                                                                         // 3312 ingestorEntity
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3332, Set: 299}}},                                                                         // 3313 ingestorEntity
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3315, Set: 322}}},                                                                         // 3314 ingestorEntity
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3332, Set: 305}}},                                                                         // 3315 ingestorEntity
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3317, Set: 132}}},                                                                         // 3316 ingestorEntity
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3332, Set: 309}}},                                                                         // 3317 ingestorEntity
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3319, Set: 127}}},                                                                         // 3318 ingestorEntity
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3332, Set: 304}}},                                                                         // 3319 ingestorEntity
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3321, Set: 130}}},                                                                         // 3320 ingestorEntity
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3332, Set: 307}}},                                                                         // 3321 ingestorEntity
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3323, Set: 134}}},                                                                         // 3322 ingestorEntity
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3332, Set: 323}}},                                                                         // 3323 ingestorEntity
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3325, Set: 98}}},                                                                          // 3324 ingestorEntity
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3332, Set: 324}}},                                                                         // 3325 ingestorEntity
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3327, Set: 99}}},                                                                          // 3326 ingestorEntity
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3332, Set: 325}}},                                                                         // 3327 ingestorEntity
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3329, Set: 72}}},                                                                          // 3328 ingestorEntity
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3332, Set: 326}}},                                                                         // 3329 ingestorEntity
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3332, Set: 94}}},                                                                          // 3330 ingestorEntity
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3312}, {Kind: Step, Target: 3314}, {Kind: Step, Target: 3316}, {Kind: Step, Target: 3318}, {Kind: Step, Target: 3320}, {Kind: Step, Target: 3322}, {Kind: Step, Target: 3324}, {Kind: Step, Target: 3326}, {Kind: Step, Target: 3328}, {Kind: Step, Target: 3330}}}, // 3331 ingestorEntity
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                          // 3332 ingestorEntity
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3335, Callee: 261}}},                                            // 3333 alterIngestor
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3333}, {Kind: Step, Target: 3335}}},                             // 3334 alterIngestor
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3336}}},                                                         // 3335 alterIngestor
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3337, Set: 168}}},                                             // 3336 alterIngestor
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3338, Callee: 325}}},                                            // 3337 alterIngestor
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 263}}},                                            // 3338 alterIngestor
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3340, Set: 41}}},                                              // 3339 alterIngestor
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3342, Callee: 263}}},                                            // 3340 alterIngestor
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3339}}},                                                         // 3341 alterIngestor
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3345}}},                                                         // 3342 alterIngestor
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3341}, {Kind: Step, Target: 3344}}},                             // 3343 alterIngestor
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                          // 3344 alterIngestor
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3343}}},                                                         // 3345 alterIngestor
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3347, Set: 16}}},                                              // 3346 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3350, Set: 30}}},                                              // 3347 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3351, Callee: 235}}},                                            // 3348 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3351, Callee: 251}}},                                            // 3349 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3348}, {Kind: Step, Target: 3349}}},                             // 3350 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3385}}},                                                         // 3351 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3353, Set: 16}}},                                              // 3352 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3354, Set: 148}}},                                             // 3353 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3355, Set: 70}}},                                              // 3354 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3385, Callee: 317}}},                                            // 3355 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3357, Set: 16}}},                                              // 3356 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3385, Callee: 234}}},                                            // 3357 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3359, Set: 52}}},                                              // 3358 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3385, Set: 125}}},                                             // 3359 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3361, Set: 16}}},                                              // 3360 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3362, Set: 244}}},                                             // 3361 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3385, Callee: 162}}},                                            // 3362 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3364, Set: 52}}},                                              // 3363 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3365, Set: 244}}},                                             // 3364 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3385, Set: 180}}},                                             // 3365 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3367, Set: 269}}},                                             // 3366 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3368, Set: 270}}},                                             // 3367 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3385, Callee: 183}}},                                            // 3368 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3370, Set: 52}}},                                              // 3369 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3371, Set: 270}}},                                             // 3370 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3372, Set: 28}}},                                              // 3371 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3385, Callee: 324}}},                                            // 3372 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3374, Set: 16}}},                                              // 3373 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3375, Set: 267}}},                                             // 3374 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3379, Set: 264}}},                                             // 3375 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3380, Set: 265}}},                                             // 3376 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3380, Set: 266}}},                                             // 3377 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3380, Callee: 232}}},                                            // 3378 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3376}, {Kind: Step, Target: 3377}, {Kind: Step, Target: 3378}}}, // 3379 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3385}}},                                                         // 3380 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3382, Set: 16}}},                                              // 3381 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3383, Set: 314}}},                                             // 3382 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3385, Callee: 260}}},                                            // 3383 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3346}, {Kind: Step, Target: 3352}, {Kind: Step, Target: 3356}, {Kind: Step, Target: 3358}, {Kind: Step, Target: 3360}, {Kind: Step, Target: 3363}, {Kind: Step, Target: 3366}, {Kind: Step, Target: 3369}, {Kind: Step, Target: 3373}, {Kind: Step, Target: 3381}}}, // 3384 ingestorOperation
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                                                      // 3385 ingestorOperation
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3387, Set: 172}}},                                                                         // 3386 createEmitter
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3388, Callee: 309}}},                                                                        // 3387 createEmitter
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3389, Set: 30}}},                                                                          // 3388 createEmitter
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3393, Callee: 158}}},                                                                        // 3389 createEmitter
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3392, Callee: 164}}},                                                                        // 3390 createEmitter
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3390}}},                                                                                     // 3391 createEmitter
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3395}}},                                                                                     // 3392 createEmitter
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3391}, {Kind: Step, Target: 3394}}},                                                         // 3393 createEmitter
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3396}}},                                                                                     // 3394 createEmitter
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3393}}},                                                                                     // 3395 createEmitter
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3397, Set: 28}}},                                                                          // 3396 createEmitter
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3398, Callee: 265}}},                                                                        // 3397 createEmitter
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3399, Callee: 175}}},                                                                        // 3398 createEmitter
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3400, Callee: 179}}},                                                                        // 3399 createEmitter
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3401, Callee: 181}}},                                                                        // 3400 createEmitter
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                                                      // 3401 createEmitter
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3403, Callee: 266}}},                                                                        // 3402 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3404, Set: 79}}},                                                                          // 3403 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3405, Set: 70}}},                                                                          // 3404 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3406, Callee: 317}}},                                                                        // 3405 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3407, Callee: 167}}},                                                                        // 3406 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3429}}},                                                                                     // 3407 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3409, Callee: 285}}},                                                                        // 3408 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3410, Set: 60}}},                                                                          // 3409 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3412, Callee: 298}}},                                                                        // 3410 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3413, Callee: 162}}},                                                                        // 3411 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3411}, {Kind: Step, Target: 3413}}},                                                         // 3412 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3429}}},                                                                                     // 3413 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3420, Callee: 297}}},                                                                        // 3414 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3416, Set: 79}}},                                                                          // 3415 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3417, Set: 70}}},                                                                          // 3416 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3421, Callee: 317}}},                                                                        // 3417 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3419, Set: 200}}},                                                                         // 3418 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3421, Set: 327}}},                                                                         // 3419 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3415}, {Kind: Step, Target: 3418}}},                                                         // 3420 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3422}}},                                                                                     // 3421 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3423, Callee: 167}}},                                                                        // 3422 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3429}}},                                                                                     // 3423 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3425, Callee: 299}}},                                                                        // 3424 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3426, Callee: 167}}},                                                                        // 3425 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3427, Callee: 300}}},                                                                        // 3426 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3429}}},                                                                                     // 3427 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3402}, {Kind: Step, Target: 3408}, {Kind: Step, Target: 3414}, {Kind: Step, Target: 3424}}}, // 3428 emitTarget
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                                                      // 3429 emitTarget
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3441, Callee: 267}}},                                                                        // 3430 codecSink
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3441, Callee: 268}}},                                                                        // 3431 codecSink
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3441, Callee: 269}}},                                                                        // 3432 codecSink
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3441, Callee: 270}}},                                                                        // 3433 codecSink
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3441, Callee: 271}}},                                                                        // 3434 codecSink
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3441, Callee: 272}}},                                                                        // 3435 codecSink
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3441, Callee: 273}}},                                                                        // 3436 codecSink
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3441, Callee: 274}}},                                                                        // 3437 codecSink
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3441, Callee: 278}}},                                                                        // 3438 codecSink
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3441, Callee: 279}}},                                                                        // 3439 codecSink
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3430}, {Kind: Step, Target: 3431}, {Kind: Step, Target: 3432}, {Kind: Step, Target: 3433}, {Kind: Step, Target: 3434}, {Kind: Step, Target: 3435}, {Kind: Step, Target: 3436}, {Kind: Step, Target: 3437}, {Kind: Step, Target: 3438}, {Kind: Step, Target: 3439}}}, // 3440 codecSink
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                              // 3441 codecSink
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3443, Set: 126}}},                 // 3442 kafkaSink
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3444, Callee: 319}}},                // 3443 kafkaSink
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3445, Set: 299}}},                 // 3444 kafkaSink
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3446, Callee: 148}}},                // 3445 kafkaSink
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3447, Set: 60}}},                  // 3446 kafkaSink
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3448, Callee: 282}}},                // 3447 kafkaSink
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                              // 3448 kafkaSink
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3450, Set: 127}}},                 // 3449 natsSink
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3451, Callee: 319}}},                // 3450 natsSink
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3452, Set: 304}}},                 // 3451 natsSink
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3453, Callee: 148}}},                // 3452 natsSink
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3454, Set: 60}}},                  // 3453 natsSink
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3455, Callee: 284}}},                // 3454 natsSink
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                              // 3455 natsSink
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3457, Set: 128}}},                 // 3456 pulsarSink
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3458, Callee: 319}}},                // 3457 pulsarSink
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3459, Set: 299}}},                 // 3458 pulsarSink
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3460, Callee: 148}}},                // 3459 pulsarSink
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3461, Set: 60}}},                  // 3460 pulsarSink
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3462, Callee: 282}}},                // 3461 pulsarSink
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                              // 3462 pulsarSink
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3464, Set: 131}}},                 // 3463 rabbitmqSink
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3465, Callee: 319}}},                // 3464 rabbitmqSink
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3466, Set: 305}}},                 // 3465 rabbitmqSink
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3467, Callee: 148}}},                // 3466 rabbitmqSink
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3468, Set: 60}}},                  // 3467 rabbitmqSink
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3469, Callee: 282}}},                // 3468 rabbitmqSink
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                              // 3469 rabbitmqSink
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3471, Set: 132}}},                 // 3470 redisSink
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3472, Set: 308}}},                 // 3471 redisSink
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3473, Callee: 319}}},                // 3472 redisSink
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3474, Set: 309}}},                 // 3473 redisSink
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3475, Callee: 148}}},                // 3474 redisSink
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3476, Set: 60}}},                  // 3475 redisSink
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3477, Callee: 280}}},                // 3476 redisSink
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                              // 3477 redisSink
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3479, Set: 133}}},                 // 3478 mqttSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3480, Callee: 319}}},                // 3479 mqttSink
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3481, Set: 299}}},                 // 3480 mqttSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3482, Callee: 148}}},                // 3481 mqttSink
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3483, Set: 60}}},                  // 3482 mqttSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3484, Callee: 283}}},                // 3483 mqttSink
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                              // 3484 mqttSink
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3486, Set: 134}}},                 // 3485 zeromqSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3487, Callee: 319}}},                // 3486 zeromqSink
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3488, Set: 60}}},                  // 3487 zeromqSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3489, Callee: 280}}},                // 3488 zeromqSink
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                              // 3489 zeromqSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3491, Set: 135}}},                 // 3490 sqsSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3492, Callee: 319}}},                // 3491 sqsSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3493, Set: 305}}},                 // 3492 sqsSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3495, Callee: 277}}},                // 3493 sqsSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3496, Callee: 275}}},                // 3494 sqsSink
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3494}, {Kind: Step, Target: 3496}}}, // 3495 sqsSink
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3497}}},                             // 3496 sqsSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3498, Set: 60}}},                  // 3497 sqsSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3499, Callee: 276}}},                // 3498 sqsSink
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                              // 3499 sqsSink
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3501, Set: 328}}},                 // 3500 fifoGroup
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3505, Set: 303}}},                 // 3501 fifoGroup
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3503, Set: 30}}},                  // 3502 fifoGroup
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3506, Set: 114}}},                 // 3503 fifoGroup
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3506, Callee: 123}}},                // 3504 fifoGroup
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3502}, {Kind: Step, Target: 3504}}}, // 3505 fifoGroup
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                              // 3506 fifoGroup
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3508, Set: 329}}},                 // 3507 sqsSinkMode
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3509, Callee: 176}}},                // 3508 sqsSinkMode
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                              // 3509 sqsSinkMode
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3515, Callee: 154}}},                // 3510 sqsQueue
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3512, Set: 238}}},                 // 3511 sqsQueue
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3514, Callee: 154}}},                // 3512 sqsQueue
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3511}}},                             // 3513 sqsQueue
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3517}}},                             // 3514 sqsQueue
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3513}, {Kind: Step, Target: 3516}}}, // 3515 sqsQueue
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3520}}},                             // 3516 sqsQueue
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3515}}},                             // 3517 sqsQueue
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3519, Set: 227}}},                 // 3518 sqsQueue
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3521, Set: 328}}},                 // 3519 sqsQueue
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3518}, {Kind: Step, Target: 3521}}}, // 3520 sqsQueue
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3524}}},                             // 3521 sqsQueue
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3524, Set: 20}}},                  // 3522 sqsQueue
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3510}, {Kind: Step, Target: 3522}}}, // 3523 sqsQueue
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                              // 3524 sqsQueue
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3526, Set: 129}}},                 // 3525 sentrySink
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3527, Callee: 319}}},                // 3526 sentrySink
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3528, Set: 60}}},                  // 3527 sentrySink
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3529, Callee: 298}}},                // 3528 sentrySink
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                              // 3529 sentrySink
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3531, Set: 72}}},                  // 3530 syslogSink
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3532, Callee: 319}}},                // 3531 syslogSink
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3533, Set: 60}}},                  // 3532 syslogSink
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3534, Callee: 280}}},                // 3533 syslogSink
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                              // 3534 syslogSink
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3536, Set: 313}}},                 // 3535 noAckMode
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3537, Callee: 176}}},                // 3536 noAckMode
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                              // 3537 noAckMode
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3539, Set: 261}}},                 // 3538 ackMode
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3540, Callee: 178}}},                // 3539 ackMode
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3541, Callee: 177}}},                // 3540 ackMode
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3542, Callee: 176}}},                // 3541 ackMode
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                              // 3542 ackMode
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3546, Callee: 280}}},                // 3543 brokerMode
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3546, Callee: 281}}},                // 3544 brokerMode
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3543}, {Kind: Step, Target: 3544}}}, // 3545 brokerMode
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                              // 3546 brokerMode
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3548, Set: 312}}},                 // 3547 mqttSinkMode
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3551, Callee: 143}}},                // 3548 mqttSinkMode
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3552, Callee: 176}}},                // 3549 mqttSinkMode
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3552, Callee: 281}}},                // 3550 mqttSinkMode
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3549}, {Kind: Step, Target: 3550}}}, // 3551 mqttSinkMode
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                              // 3552 mqttSinkMode
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3557, Callee: 280}}},                // 3553 natsSinkMode
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3555, Set: 330}}},                 // 3554 natsSinkMode
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3557, Callee: 281}}},                // 3555 natsSinkMode
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3553}, {Kind: Step, Target: 3554}}}, // 3556 natsSinkMode
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                              // 3557 natsSinkMode
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3564, Callee: 286}}},                // 3558 rowSink
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3564, Callee: 287}}},                // 3559 rowSink
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3564, Callee: 288}}},                // 3560 rowSink
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3564, Callee: 289}}},                // 3561 rowSink
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3564, Callee: 290}}},                // 3562 rowSink
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3558}, {Kind: Step, Target: 3559}, {Kind: Step, Target: 3560}, {Kind: Step, Target: 3561}, {Kind: Step, Target: 3562}}}, // 3563 rowSink
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                                                      // 3564 rowSink
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3566, Set: 140}}},                                                                         // 3565 clickhouseSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3567, Callee: 319}}},                                                                        // 3566 clickhouseSink
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3568, Set: 331}}},                                                                         // 3567 clickhouseSink
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3569, Set: 28}}},                                                                          // 3568 clickhouseSink
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3570, Set: 332}}},                                                                         // 3569 clickhouseSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3571, Callee: 148}}},                                                                        // 3570 clickhouseSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3572, Callee: 292}}},                                                                        // 3571 clickhouseSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3573, Callee: 295}}},                                                                        // 3572 clickhouseSink
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                                                      // 3573 clickhouseSink
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3575, Set: 141}}},                                                                         // 3574 postgresSink
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3576, Callee: 319}}},                                                                        // 3575 postgresSink
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3577, Set: 331}}},                                                                         // 3576 postgresSink
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3578, Set: 28}}},                                                                          // 3577 postgresSink
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3579, Set: 332}}},                                                                         // 3578 postgresSink
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3580, Callee: 148}}},                                                                        // 3579 postgresSink
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3587, Callee: 292}}},                                                                        // 3580 postgresSink
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3582, Set: 32}}},                                                                          // 3581 postgresSink
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3584, Set: 333}}},                                                                         // 3582 postgresSink
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3585, Callee: 294}}},                                                                        // 3583 postgresSink
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3583}, {Kind: Step, Target: 3585}}},                                                         // 3584 postgresSink
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3586}}},                                                                                     // 3585 postgresSink
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3588, Callee: 291}}},                                                                        // 3586 postgresSink
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3581}, {Kind: Step, Target: 3588}}},                                                         // 3587 postgresSink
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3589}}},                                                                                     // 3588 postgresSink
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3590, Callee: 295}}},                                                                        // 3589 postgresSink
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                                                      // 3590 postgresSink
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3592, Set: 142}}},                                                                         // 3591 mysqlSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3593, Callee: 319}}},                                                                        // 3592 mysqlSink
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3594, Set: 331}}},                                                                         // 3593 mysqlSink
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3595, Set: 28}}},                                                                          // 3594 mysqlSink
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3596, Set: 332}}},                                                                         // 3595 mysqlSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3597, Callee: 148}}},                                                                        // 3596 mysqlSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3601, Callee: 292}}},                                                                        // 3597 mysqlSink
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3599, Set: 32}}},                                                                          // 3598 mysqlSink
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3600, Set: 333}}},                                                                         // 3599 mysqlSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3602, Callee: 291}}},                                                                        // 3600 mysqlSink
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3598}, {Kind: Step, Target: 3602}}},                                                         // 3601 mysqlSink
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3603}}},                                                                                     // 3602 mysqlSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3604, Callee: 295}}},                                                                        // 3603 mysqlSink
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                                                      // 3604 mysqlSink
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3606, Set: 143}}},                                                                         // 3605 mongodbSink
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3607, Callee: 319}}},                                                                        // 3606 mongodbSink
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3608, Set: 331}}},                                                                         // 3607 mongodbSink
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3609, Set: 28}}},                                                                          // 3608 mongodbSink
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3610, Set: 334}}},                                                                         // 3609 mongodbSink
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3611, Callee: 148}}},                                                                        // 3610 mongodbSink
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3617, Callee: 292}}},                                                                        // 3611 mongodbSink
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3613, Set: 32}}},                                                                          // 3612 mongodbSink
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3614, Set: 333}}},                                                                         // 3613 mongodbSink
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3615, Callee: 294}}},                                                                        // 3614 mongodbSink
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3616, Callee: 291}}},                                                                        // 3615 mongodbSink
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3618}}},                                                                                     // 3616 mongodbSink
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3612}, {Kind: Step, Target: 3618}}},                                                         // 3617 mongodbSink
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3619}}},                                                                                     // 3618 mongodbSink
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3620, Callee: 295}}},                                                                        // 3619 mongodbSink
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                                                      // 3620 mongodbSink
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3622, Set: 335}}},                                                                         // 3621 icebergSink
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3623, Set: 32}}},                                                                          // 3622 icebergSink
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3624, Set: 336}}},                                                                         // 3623 icebergSink
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3625, Callee: 319}}},                                                                        // 3624 icebergSink
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3626, Set: 332}}},                                                                         // 3625 icebergSink
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3627, Callee: 148}}},                                                                        // 3626 icebergSink
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3628, Callee: 292}}},                                                                        // 3627 icebergSink
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3629, Set: 337}}},                                                                         // 3628 icebergSink
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3630, Set: 20}}},                                                                          // 3629 icebergSink
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3631, Set: 338}}},                                                                         // 3630 icebergSink
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3632, Callee: 319}}},                                                                        // 3631 icebergSink
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3633, Callee: 296}}},                                                                        // 3632 icebergSink
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                                                      // 3633 icebergSink
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3635, Set: 339}}},                                                                         // 3634 conflictAction
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3636, Set: 340}}},                                                                         // 3635 conflictAction
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                                                      // 3636 conflictAction
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3638, Set: 298}}},                                                                         // 3637 valuesMap
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3639, Set: 240}}},                                                                         // 3638 valuesMap
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3644, Callee: 293}}},                                                                        // 3639 valuesMap
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3641, Set: 41}}},                                                                          // 3640 valuesMap
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3643, Callee: 293}}},                                                                        // 3641 valuesMap
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3640}}},                                                                                     // 3642 valuesMap
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3646}}},                                                                                     // 3643 valuesMap
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3642}, {Kind: Step, Target: 3645}}},                                                         // 3644 valuesMap
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3648}}},                                                                                     // 3645 valuesMap
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3644}}},                                                                                     // 3646 valuesMap
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3649, Set: 41}}},                                                                          // 3647 valuesMap
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3647}, {Kind: Step, Target: 3649}}},                                                         // 3648 valuesMap
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3650}}},                                                                                     // 3649 valuesMap
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3651, Set: 241}}},                                                                         // 3650 valuesMap
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 3651 valuesMap
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3653, Set: 20}}},                                                                          // 3652 valueItem
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3654, Set: 181}}},                                                                         // 3653 valueItem
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3655, Callee: 123}}},                                                                        // 3654 valueItem
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 3655 valueItem
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3657, Set: 40}}},                                                                          // 3656 conflictTarget
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3662, Set: 20}}},                                                                          // 3657 conflictTarget
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3659, Set: 41}}},                                                                          // 3658 conflictTarget
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3661, Set: 20}}},                                                                          // 3659 conflictTarget
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3658}}},                                                                                     // 3660 conflictTarget
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3664}}},                                                                                     // 3661 conflictTarget
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3660}, {Kind: Step, Target: 3663}}},                                                         // 3662 conflictTarget
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3666}}},                                                                                     // 3663 conflictTarget
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3662}}},                                                                                     // 3664 conflictTarget
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3667, Set: 41}}},                                                                          // 3665 conflictTarget
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3665}, {Kind: Step, Target: 3667}}},                                                         // 3666 conflictTarget
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3668}}},                                                                                     // 3667 conflictTarget
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3669, Set: 42}}},                                                                          // 3668 conflictTarget
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 3669 conflictTarget
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3671, Set: 6}}},                                                                           // 3670 maxBatch
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3672, Set: 77}}},                                                                          // 3671 maxBatch
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3673, Set: 158}}},                                                                         // 3672 maxBatch
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3674, Callee: 142}}},                                                                        // 3673 maxBatch
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 3674 maxBatch
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3676, Set: 197}}},                                                                         // 3675 commitPolicy
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3677, Set: 257}}},                                                                         // 3676 commitPolicy
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3678, Callee: 144}}},                                                                        // 3677 commitPolicy
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3679, Set: 77}}},                                                                          // 3678 commitPolicy
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3680, Set: 243}}},                                                                         // 3679 commitPolicy
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3681, Callee: 146}}},                                                                        // 3680 commitPolicy
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                                                      // 3681 commitPolicy
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3683, Set: 98}}},                                                                          // 3682 httpSink
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 3684, Callee: 319}}},                                                                        // 3683 httpSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3685, Set: 341}}},                                                                         // 3684 httpSink
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 3686, Callee: 123}}},                                                                        // 3685 httpSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3687, Set: 97}}},                                                                          // 3686 httpSink
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 3688, Callee: 123}}},                                                                        // 3687 httpSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3689, Set: 60}}},                                                                          // 3688 httpSink
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 3690, Callee: 298}}},                                                                        // 3689 httpSink
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                                                      // 3690 httpSink
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 3692, Set: 261}}},                                                                         // 3691 requestMode
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 3693, Callee: 176}}},                                                                        // 3692 requestMode
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 3693 requestMode
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 3695, Set: 94}}},                                                                          // 3694 clientSink
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 3696, Set: 39}}},                                                                          // 3695 clientSink
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 3697, Callee: 313}}},                                                                        // 3696 clientSink
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 3698, Set: 60}}},                                                                          // 3697 clientSink
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 3699, Callee: 281}}},                                                                        // 3698 clientSink
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 3699 clientSink
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3701, Set: 158}}},                                                                         // 3700 clientBatch
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3702, Set: 77}}},                                                                          // 3701 clientBatch
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3703, Set: 278}}},                                                                         // 3702 clientBatch
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 3704, Callee: 142}}},                                                                        // 3703 clientBatch
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3705, Set: 77}}},                                                                          // 3704 clientBatch
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3706, Set: 243}}},                                                                         // 3705 clientBatch
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 3707, Callee: 146}}},                                                                        // 3706 clientBatch
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 3707 clientBatch
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 3709, Set: 172}}},                                                                         // 3708 alterEmitter
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 3710, Callee: 335}}},                                                                        // 3709 alterEmitter
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 3715, Callee: 302}}},                                                                        // 3710 alterEmitter
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 3712, Set: 41}}},                                                                          // 3711 alterEmitter
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 3714, Callee: 302}}},                                                                        // 3712 alterEmitter
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3711}}},                                                                                     // 3713 alterEmitter
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3717}}},                                                                                     // 3714 alterEmitter
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3713}, {Kind: Step, Target: 3716}}},                                                         // 3715 alterEmitter
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3719}}},                                                                                     // 3716 alterEmitter
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3715}}},                                                                                     // 3717 alterEmitter
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 3720, Set: 342}}},                                                                         // 3718 alterEmitter
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3718}, {Kind: Step, Target: 3720}}},                                                         // 3719 alterEmitter
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                                                      // 3720 alterEmitter
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 3750, Callee: 193}}},                                                                        // 3721 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3723, Set: 16}}},                                                                          // 3722 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3731, Set: 28}}},                                                                          // 3723 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 3732, Callee: 266}}},                                                                        // 3724 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 3726, Callee: 285}}},                                                                        // 3725 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3727, Set: 60}}},                                                                          // 3726 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 3728, Callee: 298}}},                                                                        // 3727 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 3732}}},                                                                                     // 3728 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 3732, Callee: 297}}},                                                                        // 3729 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 3732, Callee: 299}}},                                                                        // 3730 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 3724}, {Kind: Step, Target: 3725}, {Kind: Step, Target: 3729}, {Kind: Step, Target: 3730}}}, // 3731 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 3750}}},                                                                                     // 3732 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3734, Set: 16}}},                                                                          // 3733 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3735, Set: 60}}},                                                                          // 3734 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 3750, Callee: 303}}},                                                                        // 3735 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3737, Set: 16}}},                                                                          // 3736 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3738, Set: 94}}},                                                                          // 3737 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 3750, Callee: 319}}},                                                                        // 3738 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3740, Set: 16}}},                                                                          // 3739 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3741, Set: 79}}},                                                                          // 3740 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3742, Set: 70}}},                                                                          // 3741 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 3750, Callee: 317}}},                                                                        // 3742 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3744, Set: 52}}},                                                                          // 3743 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3750, Set: 79}}},                                                                          // 3744 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3746, Set: 16}}},                                                                          // 3745 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 3750, Callee: 175}}},                                                                        // 3746 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3748, Set: 16}}},                                                                          // 3747 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 3750, Callee: 296}}},                                                                        // 3748 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 3721}, {Kind: Step, Target: 3722}, {Kind: Step, Target: 3733}, {Kind: Step, Target: 3736}, {Kind: Step, Target: 3739}, {Kind: Step, Target: 3743}, {Kind: Step, Target: 3745}, {Kind: Step, Target: 3747}}}, // 3749 emitterOperation
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},               // 3750 emitterOperation
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 3758, Callee: 282}}}, // 3751 anySinkMode
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 3758, Callee: 283}}}, // 3752 anySinkMode
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 3754, Set: 330}}},  // 3753 anySinkMode
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 3758, Callee: 281}}}, // 3754 anySinkMode
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 3758, Callee: 276}}}, // 3755 anySinkMode
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 3758, Callee: 298}}}, // 3756 anySinkMode
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 3751}, {Kind: Step, Target: 3752}, {Kind: Step, Target: 3753}, {Kind: Step, Target: 3755}, {Kind: Step, Target: 3756}}}, // 3757 anySinkMode
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},               // 3758 anySinkMode
	{Rule: 304, Edges: []Edge{{Kind: Refuse, Target: 3760, Set: 343}}},  // 3759 word
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},               // 3760 word
	{Rule: 305, Edges: []Edge{{Kind: Refuse, Target: 3762, Set: 343}}},  // 3761 name
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},               // 3762 name
	{Rule: 306, Edges: []Edge{{Kind: Refuse, Target: 3764, Set: 344}}},  // 3763 relayName
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},               // 3764 relayName
	{Rule: 307, Edges: []Edge{{Kind: Refuse, Target: 3766, Set: 345}}},  // 3765 ident
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},               // 3766 ident
	{Rule: 308, Edges: []Edge{{Kind: Refuse, Target: 3768, Set: 346}}},  // 3767 instantWord
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},               // 3768 instantWord
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3770, Callee: 305}}}, // 3769 freshName
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},               // 3770 freshName
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 3772, Callee: 306}}}, // 3771 freshRelay
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},               // 3772 freshRelay
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 3774, Callee: 305}}}, // 3773 freshField
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},               // 3774 freshField
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 3776, Callee: 305}}}, // 3775 field
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},               // 3776 field
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 3778, Callee: 305}}}, // 3777 schemaRef
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},               // 3778 schemaRef
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 3780, Callee: 305}}}, // 3779 jsonWireSchemaRef
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},               // 3780 jsonWireSchemaRef
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 3782, Callee: 305}}}, // 3781 cborWireSchemaRef
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},               // 3782 cborWireSchemaRef
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 3784, Callee: 305}}}, // 3783 avroWireSchemaRef
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},               // 3784 avroWireSchemaRef
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 3786, Callee: 305}}}, // 3785 codecRef
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},               // 3786 codecRef
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 3788, Callee: 305}}}, // 3787 resourceRef
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},               // 3788 resourceRef
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 3790, Callee: 305}}}, // 3789 clientRef
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},               // 3790 clientRef
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 3792, Callee: 305}}}, // 3791 vhostRef
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},               // 3792 vhostRef
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 3794, Callee: 305}}}, // 3793 endpointRef
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},               // 3794 endpointRef
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 3796, Callee: 305}}}, // 3795 signalingRef
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},               // 3796 signalingRef
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 3798, Callee: 305}}}, // 3797 branchRef
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},               // 3798 branchRef
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 3800, Callee: 306}}}, // 3799 relayRef
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},               // 3800 relayRef
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 3802, Callee: 305}}}, // 3801 ingestorRef
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},               // 3802 ingestorRef
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 3804, Callee: 305}}}, // 3803 reingestorRef
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},               // 3804 reingestorRef
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 3806, Callee: 305}}}, // 3805 junctionRef
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},               // 3806 junctionRef
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 3808, Callee: 305}}}, // 3807 deduplicatorRef
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},               // 3808 deduplicatorRef
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 3810, Callee: 305}}}, // 3809 reordererRef
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},               // 3810 reordererRef
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 3812, Callee: 305}}}, // 3811 windowRef
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},               // 3812 windowRef
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 3814, Callee: 305}}}, // 3813 correlatorRef
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},               // 3814 correlatorRef
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 3816, Callee: 305}}}, // 3815 inferencerRef
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},               // 3816 inferencerRef
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 3818, Callee: 305}}}, // 3817 wasmRef
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},               // 3818 wasmRef
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 3820, Callee: 305}}}, // 3819 generatorRef
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},               // 3820 generatorRef
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 3822, Callee: 305}}}, // 3821 emitterRef
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},               // 3822 emitterRef
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 3824, Callee: 305}}}, // 3823 placementRef
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},               // 3824 placementRef
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 3826, Callee: 305}}}, // 3825 hashMapRef
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},               // 3826 hashMapRef
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 3828, Callee: 305}}}, // 3827 udfRef
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},               // 3828 udfRef
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 3830, Callee: 305}}}, // 3829 nodeMember
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},               // 3830 nodeMember
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 3832, Callee: 305}}}, // 3831 domainRef
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},               // 3832 domainRef
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 3834, Callee: 305}}}, // 3833 userRef
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},               // 3834 userRef
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 3836, Callee: 305}}}, // 3835 tokenRef
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},               // 3836 tokenRef
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 3838, Callee: 305}}}, // 3837 subscriptionRef
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},               // 3838 subscriptionRef
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 152}}}, // 3839 nodeRef
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},               // 3840 nodeRef
	{Rule: 344}, // 3841 nodeRef
}
