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
	NsplParserRULE_createDeduplicator:    390,
	NsplParserRULE_deduplicateOn:         392,
	NsplParserRULE_maxTime:               394,
	NsplParserRULE_createReorderer:       396,
	NsplParserRULE_orderBy:               398,
	NsplParserRULE_processorOperation:    400,
	NsplParserRULE_alterJunction:         402,
	NsplParserRULE_alterDeduplicator:     404,
	NsplParserRULE_deduplicatorOperation: 406,
	NsplParserRULE_alterReorderer:        408,
	NsplParserRULE_reordererOperation:    410,
	NsplParserRULE_createWindow:          412,
	NsplParserRULE_windowExtent:          414,
	NsplParserRULE_windowAlignment:       416,
	NsplParserRULE_windowOffset:          418,
	NsplParserRULE_windowLateness:        420,
	NsplParserRULE_windowBounds:          422,
	NsplParserRULE_messageBound:          424,
	NsplParserRULE_durationBound:         426,
	NsplParserRULE_createCorrelator:      428,
	NsplParserRULE_timeoutAction:         430,
	NsplParserRULE_createInferencer:      432,
	NsplParserRULE_tensorInput:           434,
	NsplParserRULE_tensorDeclaration:     436,
	NsplParserRULE_tensorDimension:       438,
	NsplParserRULE_createWasm:            440,
	NsplParserRULE_resetWasm:             442,
	NsplParserRULE_branchValue:           444,
	NsplParserRULE_signedLiteral:         446,
	NsplParserRULE_number:                448,
	NsplParserRULE_createGenerator:       450,
	NsplParserRULE_alterGenerator:        452,
	NsplParserRULE_generatorOperation:    454,
	NsplParserRULE_createIngestor:        456,
	NsplParserRULE_ingestError:           458,
	NsplParserRULE_generalRoute:          460,
	NsplParserRULE_ingestOrigin:          462,
	NsplParserRULE_timestamp:             464,
	NsplParserRULE_ingestSource:          466,
	NsplParserRULE_kafkaSource:           468,
	NsplParserRULE_tombstoneRule:         470,
	NsplParserRULE_kafkaOffset:           472,
	NsplParserRULE_natsSource:            474,
	NsplParserRULE_endpointSource:        476,
	NsplParserRULE_httpSource:            478,
	NsplParserRULE_prometheusSource:      480,
	NsplParserRULE_pulsarSource:          482,
	NsplParserRULE_rabbitmqSource:        484,
	NsplParserRULE_sqsSource:             486,
	NsplParserRULE_redisSource:           488,
	NsplParserRULE_mqttSource:            490,
	NsplParserRULE_zeromqSource:          492,
	NsplParserRULE_websocketsSource:      494,
	NsplParserRULE_syslogSource:          496,
	NsplParserRULE_clientSource:          498,
	NsplParserRULE_instances:             500,
	NsplParserRULE_logMode:               502,
	NsplParserRULE_mqttMode:              504,
	NsplParserRULE_ackParallel:           506,
	NsplParserRULE_ackSequential:         508,
	NsplParserRULE_noAckParallel:         510,
	NsplParserRULE_noAckSequential:       512,
	NsplParserRULE_quiesce:               514,
	NsplParserRULE_quiesceMode:           516,
	NsplParserRULE_ingestorEntity:        518,
	NsplParserRULE_alterIngestor:         520,
	NsplParserRULE_ingestorOperation:     522,
	NsplParserRULE_createEmitter:         524,
	NsplParserRULE_emitTarget:            526,
	NsplParserRULE_codecSink:             528,
	NsplParserRULE_kafkaSink:             530,
	NsplParserRULE_natsSink:              532,
	NsplParserRULE_pulsarSink:            534,
	NsplParserRULE_rabbitmqSink:          536,
	NsplParserRULE_redisSink:             538,
	NsplParserRULE_mqttSink:              540,
	NsplParserRULE_zeromqSink:            542,
	NsplParserRULE_sqsSink:               544,
	NsplParserRULE_fifoGroup:             546,
	NsplParserRULE_sqsSinkMode:           548,
	NsplParserRULE_sqsQueue:              550,
	NsplParserRULE_sentrySink:            552,
	NsplParserRULE_syslogSink:            554,
	NsplParserRULE_noAckMode:             556,
	NsplParserRULE_ackMode:               558,
	NsplParserRULE_brokerMode:            560,
	NsplParserRULE_mqttSinkMode:          562,
	NsplParserRULE_natsSinkMode:          564,
	NsplParserRULE_rowSink:               566,
	NsplParserRULE_clickhouseSink:        568,
	NsplParserRULE_postgresSink:          570,
	NsplParserRULE_mysqlSink:             572,
	NsplParserRULE_mongodbSink:           574,
	NsplParserRULE_icebergSink:           576,
	NsplParserRULE_conflictAction:        578,
	NsplParserRULE_valuesMap:             580,
	NsplParserRULE_valueItem:             582,
	NsplParserRULE_conflictTarget:        584,
	NsplParserRULE_maxBatch:              586,
	NsplParserRULE_commitPolicy:          588,
	NsplParserRULE_httpSink:              590,
	NsplParserRULE_requestMode:           592,
	NsplParserRULE_clientSink:            594,
	NsplParserRULE_clientBatch:           596,
	NsplParserRULE_alterEmitter:          598,
	NsplParserRULE_emitterOperation:      600,
	NsplParserRULE_anySinkMode:           602,
	NsplParserRULE_word:                  604,
	NsplParserRULE_name:                  606,
	NsplParserRULE_relayName:             608,
	NsplParserRULE_ident:                 610,
	NsplParserRULE_instantWord:           612,
	NsplParserRULE_freshName:             614,
	NsplParserRULE_freshRelay:            616,
	NsplParserRULE_freshField:            618,
	NsplParserRULE_field:                 620,
	NsplParserRULE_schemaRef:             622,
	NsplParserRULE_jsonWireSchemaRef:     624,
	NsplParserRULE_cborWireSchemaRef:     626,
	NsplParserRULE_avroWireSchemaRef:     628,
	NsplParserRULE_codecRef:              630,
	NsplParserRULE_resourceRef:           632,
	NsplParserRULE_clientRef:             634,
	NsplParserRULE_vhostRef:              636,
	NsplParserRULE_endpointRef:           638,
	NsplParserRULE_signalingRef:          640,
	NsplParserRULE_branchRef:             642,
	NsplParserRULE_relayRef:              644,
	NsplParserRULE_ingestorRef:           646,
	NsplParserRULE_reingestorRef:         648,
	NsplParserRULE_junctionRef:           650,
	NsplParserRULE_deduplicatorRef:       652,
	NsplParserRULE_reordererRef:          654,
	NsplParserRULE_windowRef:             656,
	NsplParserRULE_correlatorRef:         658,
	NsplParserRULE_inferencerRef:         660,
	NsplParserRULE_wasmRef:               662,
	NsplParserRULE_generatorRef:          664,
	NsplParserRULE_emitterRef:            666,
	NsplParserRULE_placementRef:          668,
	NsplParserRULE_hashMapRef:            670,
	NsplParserRULE_udfRef:                672,
	NsplParserRULE_nodeMember:            674,
	NsplParserRULE_domainRef:             676,
	NsplParserRULE_userRef:               678,
	NsplParserRULE_tokenRef:              680,
	NsplParserRULE_subscriptionRef:       682,
	NsplParserRULE_nodeRef:               684,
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
	{{370, 370}},                         // 20
	{{249, 249}},                         // 21
	{{199, 199}},                         // 22
	{{369, 369}},                         // 23
	{{241, 241}},                         // 24
	{{272, 272}},                         // 25
	{{178, 178}},                         // 26
	{{341, 341}},                         // 27
	{{253, 253}},                         // 28
	{{344, 344}},                         // 29
	{{96, 96}},                           // 30
	{{337, 337}, {339, 339}, {343, 343}}, // 31
	{{170, 170}},                         // 32
	{{34, 34}},                           // 33
	{{342, 342}},                         // 34
	{{345, 345}},                         // 35
	{{340, 340}},                         // 36
	{{301, 301}},                         // 37
	{{94, 94}},                           // 38
	{{221, 221}},                         // 39
	{{378, 378}},                         // 40
	{{380, 380}},                         // 41
	{{379, 379}},                         // 42
	{{172, 172}},                         // 43
	{{223, 223}},                         // 44
	{{9, 9}},                             // 45
	{{389, 389}},                         // 46
	{{388, 388}},                         // 47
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
	{{214, 214}},                       // 81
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
	{{338, 338}},                       // 100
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
	{{347, 347}},                       // 166
	{{346, 346}},                       // 167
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
	{{386, 386}},                       // 181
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
	{{162, 162}, {385, 385}},           // 211
	{{393, 395}},                       // 212
	{{385, 385}, {392, 392}},           // 213
	{{386, 391}},                       // 214
	{{7, 7}},                           // 215
	{{173, 173}},                       // 216
	{{85, 85}, {166, 166}, {257, 257}, {369, 370}}, // 217
	{{382, 382}}, // 218
	{{376, 376}}, // 219
	{{377, 377}}, // 220
	{{111, 111}}, // 221
	{{350, 350}}, // 222
	{{351, 351}}, // 223
	{{352, 352}}, // 224
	{{348, 348}}, // 225
	{{349, 349}}, // 226
	{{384, 384}}, // 227
	{{356, 356}}, // 228
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {353, 355}}, // 229
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {357, 367}},   // 230
	{{162, 162}},                         // 231
	{{81, 81}},                           // 232
	{{12, 12}, {59, 59}},                 // 233
	{{153, 153}, {368, 368}},             // 234
	{{368, 368}},                         // 235
	{{85, 85}, {257, 257}, {369, 370}},   // 236
	{{136, 136}},                         // 237
	{{385, 385}},                         // 238
	{{41, 41}},                           // 239
	{{374, 374}},                         // 240
	{{375, 375}},                         // 241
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
	{{53, 53}},                           // 271
	{{283, 283}},                         // 272
	{{240, 240}},                         // 273
	{{333, 333}},                         // 274
	{{169, 169}},                         // 275
	{{334, 334}},                         // 276
	{{152, 152}},                         // 277
	{{67, 67}},                           // 278
	{{138, 138}},                         // 279
	{{215, 215}},                         // 280
	{{46, 46}},                           // 281
	{{147, 147}},                         // 282
	{{70, 70}, {136, 136}},               // 283
	{{47, 47}},                           // 284
	{{88, 88}},                           // 285
	{{120, 120}},                         // 286
	{{174, 174}},                         // 287
	{{57, 57}},                           // 288
	{{248, 248}},                         // 289
	{{82, 82}},                           // 290
	{{68, 68}},                           // 291
	{{150, 150}},                         // 292
	{{317, 317}},                         // 293
	{{320, 320}},                         // 294
	{{101, 101}},                         // 295
	{{294, 294}},                         // 296
	{{274, 274}},                         // 297
	{{255, 255}},                         // 298
	{{336, 336}},                         // 299
	{{84, 84}, {234, 234}, {335, 335}},   // 300
	{{44, 44}},                           // 301
	{{102, 102}},                         // 302
	{{244, 244}},                         // 303
	{{196, 196}},                         // 304
	{{78, 78}},                           // 305
	{{195, 195}},                         // 306
	{{192, 192}},                         // 307
	{{30, 30}},                           // 308
	{{227, 227}},                         // 309
	{{31, 31}, {181, 181}},               // 310
	{{194, 194}},                         // 311
	{{165, 165}},                         // 312
	{{314, 314}},                         // 313
	{{327, 327}},                         // 314
	{{295, 295}},                         // 315
	{{310, 310}},                         // 316
	{{305, 305}, {307, 307}},             // 317
	{{316, 316}},                         // 318
	{{290, 290}},                         // 319
	{{132, 132}, {157, 157}, {193, 193}}, // 320
	{{197, 197}, {236, 236}},             // 321
	{{325, 325}},                         // 322
	{{75, 75}, {312, 312}},               // 323
	{{75, 75}, {296, 296}},               // 324
	{{302, 302}},                         // 325
	{{293, 293}},                         // 326
	{{87, 87}},                           // 327
	{{16, 16}, {231, 231}},               // 328
	{{129, 129}},                         // 329
	{{121, 121}},                         // 330
	{{247, 247}},                         // 331
	{{42, 42}},                           // 332
	{{38, 38}},                           // 333
	{{109, 109}},                         // 334
	{{14, 14}, {98, 98}, {218, 218}},     // 335
	{{140, 140}},                         // 336
	{{28, 28}},                           // 337
	{{60, 60}},                           // 338
	{{163, 163}, {269, 269}},             // 339
	{{303, 303}},                         // 340
	{{300, 300}},                         // 341
	{{369, 370}, {374, 396}},             // 342
	{{21, 21}, {151, 151}, {369, 370}, {374, 396}}, // 343
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {348, 352}, {369, 370}, {374, 396}}, // 344
	{{164, 164}, {369, 370}, {374, 396}}, // 345
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 686}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 689}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 718}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 720}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 750}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 761}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 763}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 785}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 790}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 799}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 809}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 811}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 816}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 820}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 830}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 832}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 836}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 838}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 844}}},             // 36 alterUser
	{Rule: 18, Stop: true},                                           // 37 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 850}}},             // 38 dropUser
	{Rule: 19, Stop: true},                                           // 39 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 853}}},             // 40 grant
	{Rule: 20, Stop: true},                                           // 41 grant
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 858}}},             // 42 revoke
	{Rule: 21, Stop: true},                                           // 43 revoke
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 863}}},             // 44 scopedRight
	{Rule: 22, Stop: true},                                           // 45 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 870}}},             // 46 showGrants
	{Rule: 23, Stop: true},                                           // 47 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 874}}},             // 48 createToken
	{Rule: 24, Stop: true},                                           // 49 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 883}}},             // 50 dropToken
	{Rule: 25, Stop: true},                                           // 51 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 888}}},             // 52 forUser
	{Rule: 26, Stop: true},                                           // 53 forUser
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 891}}},             // 54 createSchema
	{Rule: 27, Stop: true},                                           // 55 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 907}}},             // 56 schemaField
	{Rule: 28, Stop: true},                                           // 57 schemaField
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 920}}},             // 58 fieldModifiers
	{Rule: 29, Stop: true},                                           // 59 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 939}}},             // 60 nervixType
	{Rule: 30, Stop: true},                                           // 61 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 941}}},             // 62 scalarType
	{Rule: 31, Stop: true},                                           // 63 scalarType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 943}}},             // 64 dimension
	{Rule: 32, Stop: true},                                           // 65 dimension
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 945}}},             // 66 alterSchema
	{Rule: 33, Stop: true},                                           // 67 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 980}}},             // 68 schemaOperation
	{Rule: 34, Stop: true},                                           // 69 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 982}}},             // 70 createWireSchema
	{Rule: 35, Stop: true},                                           // 71 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1021}}},            // 72 wireMode
	{Rule: 36, Stop: true},                                           // 73 wireMode
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1024}}},            // 74 jsonField
	{Rule: 37, Stop: true},                                           // 75 jsonField
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1032}}},            // 76 jsonType
	{Rule: 38, Stop: true},                                           // 77 jsonType
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1034}}},            // 78 avroField
	{Rule: 39, Stop: true},                                           // 79 avroField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1042}}},            // 80 named
	{Rule: 40, Stop: true},                                           // 81 named
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1045}}},            // 82 avroType
	{Rule: 41, Stop: true},                                           // 83 avroType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1047}}},            // 84 alterWireSchema
	{Rule: 42, Stop: true},                                           // 85 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1103}}},            // 86 jsonWireOperation
	{Rule: 43, Stop: true},                                           // 87 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1116}}},            // 88 avroWireOperation
	{Rule: 44, Stop: true},                                           // 89 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1139}}},            // 90 wireOperation
	{Rule: 45, Stop: true},                                           // 91 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1141}}},            // 92 createCodec
	{Rule: 46, Stop: true},                                           // 93 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1152}}},            // 94 jsonCodec
	{Rule: 47, Stop: true},                                           // 95 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1162}}},            // 96 cborCodec
	{Rule: 48, Stop: true},                                           // 97 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1172}}},            // 98 avroCodec
	{Rule: 49, Stop: true},                                           // 99 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1182}}},            // 100 jaqCodec
	{Rule: 50, Stop: true},                                           // 101 jaqCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1190}}},            // 102 protobufCodec
	{Rule: 51, Stop: true},                                           // 103 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1203}}},            // 104 syslogCodec
	{Rule: 52, Stop: true},                                           // 105 syslogCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1208}}},            // 106 codecJaq
	{Rule: 53, Stop: true},                                           // 107 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1221}}},            // 108 onIngestion
	{Rule: 54, Stop: true},                                           // 109 onIngestion
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1225}}},            // 110 onEmitting
	{Rule: 55, Stop: true},                                           // 111 onEmitting
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1229}}},            // 112 jaqFuel
	{Rule: 56, Stop: true},                                           // 113 jaqFuel
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1233}}},            // 114 codecEncode
	{Rule: 57, Stop: true},                                           // 115 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1245}}},            // 116 encodeRule
	{Rule: 58, Stop: true},                                           // 117 encodeRule
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1249}}},            // 118 createResource
	{Rule: 59, Stop: true},                                           // 119 createResource
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1252}}},            // 120 uploadResource
	{Rule: 60, Stop: true},                                           // 121 uploadResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1258}}},            // 122 rebindResource
	{Rule: 61, Stop: true},                                           // 123 rebindResource
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1291}}},            // 124 rebindUser
	{Rule: 62, Stop: true},                                           // 125 rebindUser
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1293}}},            // 126 createVhost
	{Rule: 63, Stop: true},                                           // 127 createVhost
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1306}}},            // 128 withTls
	{Rule: 64, Stop: true},                                           // 129 withTls
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1312}}},            // 130 createEndpoint
	{Rule: 65, Stop: true},                                           // 131 createEndpoint
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1329}}},            // 132 requirement
	{Rule: 66, Stop: true},                                           // 133 requirement
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1346}}},            // 134 withSignaling
	{Rule: 67, Stop: true},                                           // 135 withSignaling
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1351}}},            // 136 path
	{Rule: 68, Stop: true},                                           // 137 path
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1353}}},            // 138 createSignaling
	{Rule: 69, Stop: true},                                           // 139 createSignaling
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1392}}},            // 140 signalingFormat
	{Rule: 70, Stop: true},                                           // 141 signalingFormat
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1410}}},            // 142 signalingStep
	{Rule: 71, Stop: true},                                           // 143 signalingStep
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1412}}},            // 144 capture
	{Rule: 72, Stop: true},                                           // 145 capture
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1415}}},            // 146 failJaq
	{Rule: 73, Stop: true},                                           // 147 failJaq
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1419}}},            // 148 programs
	{Rule: 74, Stop: true},                                           // 149 programs
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1427}}},            // 150 createBranch
	{Rule: 75, Stop: true},                                           // 151 createBranch
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1436}}},            // 152 branchLimit
	{Rule: 76, Stop: true},                                           // 153 branchLimit
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1442}}},            // 154 createRelay
	{Rule: 77, Stop: true},                                           // 155 createRelay
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1454}}},            // 156 materializedState
	{Rule: 78, Stop: true},                                           // 157 materializedState
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1461}}},            // 158 alterRelay
	{Rule: 79, Stop: true},                                           // 159 alterRelay
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1488}}},            // 160 relayOperation
	{Rule: 80, Stop: true},                                           // 161 relayOperation
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1490}}},            // 162 createClient
	{Rule: 81, Stop: true},                                           // 163 createClient
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1523}}},            // 164 clientType
	{Rule: 82, Stop: true},                                           // 165 clientType
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1525}}},            // 166 mount
	{Rule: 83, Stop: true},                                           // 167 mount
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1530}}},            // 168 createPlacement
	{Rule: 84, Stop: true},                                           // 169 createPlacement
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1541}}},            // 170 nodeMembers
	{Rule: 85, Stop: true},                                           // 171 nodeMembers
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1549}}},            // 172 nodeTargets
	{Rule: 86, Stop: true},                                           // 173 nodeTargets
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1557}}},            // 174 alterPlacement
	{Rule: 87, Stop: true},                                           // 175 alterPlacement
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1584}}},            // 176 placementOperation
	{Rule: 88, Stop: true},                                           // 177 placementOperation
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1586}}},            // 178 createHashMap
	{Rule: 89, Stop: true},                                           // 179 createHashMap
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1599}}},            // 180 lookup
	{Rule: 90, Stop: true},                                           // 181 lookup
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1604}}},            // 182 createUdf
	{Rule: 91, Stop: true},                                           // 183 createUdf
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1630}}},            // 184 udfArgument
	{Rule: 92, Stop: true},                                           // 185 udfArgument
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1635}}},            // 186 createSubscription
	{Rule: 93, Stop: true},                                           // 187 createSubscription
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1648}}},            // 188 sampleRate
	{Rule: 94, Stop: true},                                           // 189 sampleRate
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1653}}},            // 190 deleteSubscription
	{Rule: 95, Stop: true},                                           // 191 deleteSubscription
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1657}}},            // 192 dropStatement
	{Rule: 96, Stop: true},                                           // 193 dropStatement
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1664}}},            // 194 showStatement
	{Rule: 97, Stop: true},                                           // 195 showStatement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1745}}},            // 196 modelRef
	{Rule: 98, Stop: true},                                           // 197 modelRef
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1747}}},            // 198 describeStatement
	{Rule: 99, Stop: true},                                           // 199 describeStatement
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1806}}},           // 200 describedModel
	{Rule: 100, Stop: true},                                          // 201 describedModel
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1808}}},           // 202 branchBindings
	{Rule: 101, Stop: true},                                          // 203 branchBindings
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1822}}},           // 204 branchBinding
	{Rule: 102, Stop: true},                                          // 205 branchBinding
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1826}}},           // 206 describeTransaction
	{Rule: 103, Stop: true},                                          // 207 describeTransaction
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1837}}},           // 208 formatSelector
	{Rule: 104, Stop: true},                                          // 209 formatSelector
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1840}}},           // 210 cordonNode
	{Rule: 105, Stop: true},                                          // 211 cordonNode
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1844}}},           // 212 uncordonNode
	{Rule: 106, Stop: true},                                          // 213 uncordonNode
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1848}}},           // 214 drainNode
	{Rule: 107, Stop: true},                                          // 215 drainNode
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1852}}},           // 216 dropNode
	{Rule: 108, Stop: true},                                          // 217 dropNode
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1855}}},           // 218 relocate
	{Rule: 109, Stop: true},                                          // 219 relocate
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1864}}},           // 220 relocation
	{Rule: 110, Stop: true},                                          // 221 relocation
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1882}}},           // 222 members
	{Rule: 111, Stop: true},                                          // 223 members
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 1890}}},           // 224 preferences
	{Rule: 112, Stop: true},                                          // 225 preferences
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1922}}},           // 226 member
	{Rule: 113, Stop: true},                                          // 227 member
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 1924}}},           // 228 useDomain
	{Rule: 114, Stop: true},                                          // 229 useDomain
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 1927}}},           // 230 listDomains
	{Rule: 115, Stop: true},                                          // 231 listDomains
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 1930}}},           // 232 begin
	{Rule: 116, Stop: true},                                          // 233 begin
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 1932}}},           // 234 commit
	{Rule: 117, Stop: true},                                          // 235 commit
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 1934}}},           // 236 revert
	{Rule: 118, Stop: true},                                          // 237 revert
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1936}}},           // 238 attachTransaction
	{Rule: 119, Stop: true},                                          // 239 attachTransaction
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1940}}},           // 240 backup
	{Rule: 120, Stop: true},                                          // 241 backup
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1990}}},           // 242 restore
	{Rule: 121, Stop: true},                                          // 243 restore
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1994}}},           // 244 restoreOptions
	{Rule: 122, Stop: true},                                          // 245 restoreOptions
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2007}}},           // 246 expr
	{Rule: 123, Stop: true},                                          // 247 expr
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2043}}},           // 248 primary
	{Rule: 124, Stop: true},                                          // 249 primary
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2045}}},           // 250 literal
	{Rule: 125, Stop: true},                                          // 251 literal
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2047}}},           // 252 udfCall
	{Rule: 126, Stop: true},                                          // 253 udfCall
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2054}}},           // 254 call
	{Rule: 127, Stop: true},                                          // 255 call
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2059}}},           // 256 functionName
	{Rule: 128, Stop: true},                                          // 257 functionName
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2072}}},           // 258 arguments
	{Rule: 129, Stop: true},                                          // 259 arguments
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2074}}},           // 260 array
	{Rule: 130, Stop: true},                                          // 261 array
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2088}}},           // 262 ifExpr
	{Rule: 131, Stop: true},                                          // 263 ifExpr
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2096}}},           // 264 caseExpr
	{Rule: 132, Stop: true},                                          // 265 caseExpr
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2111}}},           // 266 caseOperand
	{Rule: 133, Stop: true},                                          // 267 caseOperand
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2113}}},           // 268 whenArm
	{Rule: 134, Stop: true},                                          // 269 whenArm
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2124}}},           // 270 fieldRef
	{Rule: 135, Stop: true},                                          // 271 fieldRef
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2126}}},           // 272 stateRef
	{Rule: 136, Stop: true},                                          // 273 stateRef
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2132}}},           // 274 fieldName
	{Rule: 137, Stop: true},                                          // 275 fieldName
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2134}}},           // 276 scope
	{Rule: 138, Stop: true},                                          // 277 scope
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2136}}},           // 278 castType
	{Rule: 139, Stop: true},                                          // 279 castType
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2138}}},           // 280 ifNotExists
	{Rule: 140, Stop: true},                                          // 281 ifNotExists
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2142}}},           // 282 attachment
	{Rule: 141, Stop: true},                                          // 283 attachment
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2144}}},           // 284 count
	{Rule: 142, Stop: true},                                          // 285 count
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2146}}},           // 286 unsigned
	{Rule: 143, Stop: true},                                          // 287 unsigned
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2148}}},           // 288 duration
	{Rule: 144, Stop: true},                                          // 289 duration
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2151}}},           // 290 durationUnit
	{Rule: 145, Stop: true},                                          // 291 durationUnit
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2153}}},           // 292 byteSize
	{Rule: 146, Stop: true},                                          // 293 byteSize
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2156}}},           // 294 byteUnit
	{Rule: 147, Stop: true},                                          // 295 byteUnit
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2160}}},           // 296 externalName
	{Rule: 148, Stop: true},                                          // 297 externalName
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2162}}},           // 298 literalValue
	{Rule: 149, Stop: true},                                          // 299 literalValue
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2164}}},           // 300 resourceBinding
	{Rule: 150, Stop: true},                                          // 301 resourceBinding
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2169}}},           // 302 versionSelector
	{Rule: 151, Stop: true},                                          // 303 versionSelector
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2183}}},           // 304 hostName
	{Rule: 152, Stop: true},                                          // 305 hostName
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2185}}},           // 306 hostLabel
	{Rule: 153, Stop: true},                                          // 307 hostLabel
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2202}}},           // 308 hostAtom
	{Rule: 154, Stop: true},                                          // 309 hostAtom
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2204}}},           // 310 configBlock
	{Rule: 155, Stop: true},                                          // 311 configBlock
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2221}}},           // 312 configEntry
	{Rule: 156, Stop: true},                                          // 313 configEntry
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2228}}},           // 314 configValue
	{Rule: 157, Stop: true},                                          // 315 configValue
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2230}}},           // 316 inputs
	{Rule: 158, Stop: true},                                          // 317 inputs
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2241}}},           // 318 input
	{Rule: 159, Stop: true},                                          // 319 input
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2245}}},           // 320 collect
	{Rule: 160, Stop: true},                                          // 321 collect
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2254}}},           // 322 filter
	{Rule: 161, Stop: true},                                          // 323 filter
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2257}}},           // 324 whereClause
	{Rule: 162, Stop: true},                                          // 325 whereClause
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2264}}},           // 326 branching
	{Rule: 163, Stop: true},                                          // 327 branching
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2266}}},           // 328 stateDependency
	{Rule: 164, Stop: true},                                          // 329 stateDependency
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2289}}},           // 330 statePolicy
	{Rule: 165, Stop: true},                                          // 331 statePolicy
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2293}}},           // 332 defaultSet
	{Rule: 166, Stop: true},                                          // 333 defaultSet
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2299}}},           // 334 construction
	{Rule: 167, Stop: true},                                          // 335 construction
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2310}}},           // 336 inherit
	{Rule: 168, Stop: true},                                          // 337 inherit
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2333}}},           // 338 inheritItem
	{Rule: 169, Stop: true},                                          // 339 inheritItem
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2338}}},           // 340 setClause
	{Rule: 170, Stop: true},                                          // 341 setClause
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2347}}},           // 342 assignment
	{Rule: 171, Stop: true},                                          // 343 assignment
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2355}}},           // 344 setTarget
	{Rule: 172, Stop: true},                                          // 345 setTarget
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2357}}},           // 346 invokeClause
	{Rule: 173, Stop: true},                                          // 347 invokeClause
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2366}}},           // 348 invocation
	{Rule: 174, Stop: true},                                          // 349 invocation
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2371}}},           // 350 flush
	{Rule: 175, Stop: true},                                          // 351 flush
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2382}}},           // 352 retry
	{Rule: 176, Stop: true},                                          // 353 retry
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2389}}},           // 354 ackTimeout
	{Rule: 177, Stop: true},                                          // 355 ackTimeout
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2397}}},           // 356 ackWindow
	{Rule: 178, Stop: true},                                          // 357 ackWindow
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2399}}},           // 358 messageError
	{Rule: 179, Stop: true},                                          // 359 messageError
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2418}}},           // 360 errorSet
	{Rule: 180, Stop: true},                                          // 361 errorSet
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2422}}},           // 362 generalError
	{Rule: 181, Stop: true},                                          // 363 generalError
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2427}}},           // 364 route
	{Rule: 182, Stop: true},                                          // 365 route
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2433}}},           // 366 entryRoute
	{Rule: 183, Stop: true},                                          // 367 entryRoute
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2455}}},           // 368 entryBranch
	{Rule: 184, Stop: true},                                          // 369 entryBranch
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2461}}},           // 370 branchSet
	{Rule: 185, Stop: true},                                          // 371 branchSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2466}}},           // 372 setRoute
	{Rule: 186, Stop: true},                                          // 373 setRoute
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2475}}},           // 374 windowRoute
	{Rule: 187, Stop: true},                                          // 375 windowRoute
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2483}}},           // 376 wasmRoute
	{Rule: 188, Stop: true},                                          // 377 wasmRoute
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2493}}},           // 378 createReingestor
	{Rule: 189, Stop: true},                                          // 379 createReingestor
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2511}}},           // 380 alterReingestor
	{Rule: 190, Stop: true},                                          // 381 alterReingestor
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2525}}},           // 382 reingestorOperation
	{Rule: 191, Stop: true},                                          // 383 reingestorOperation
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2555}}},           // 384 nodeOperation
	{Rule: 192, Stop: true},                                          // 385 nodeOperation
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2581}}},           // 386 inputOperation
	{Rule: 193, Stop: true},                                          // 387 inputOperation
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2583}}},           // 388 createJunction
	{Rule: 194, Stop: true},                                          // 389 createJunction
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2602}}},           // 390 createDeduplicator
	{Rule: 195, Stop: true},                                          // 391 createDeduplicator
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2623}}},           // 392 deduplicateOn
	{Rule: 196, Stop: true},                                          // 393 deduplicateOn
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2633}}},           // 394 maxTime
	{Rule: 197, Stop: true},                                          // 395 maxTime
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2637}}},           // 396 createReorderer
	{Rule: 198, Stop: true},                                          // 397 createReorderer
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2658}}},           // 398 orderBy
	{Rule: 199, Stop: true},                                          // 399 orderBy
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2673}}},           // 400 processorOperation
	{Rule: 200, Stop: true},                                          // 401 processorOperation
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2675}}},           // 402 alterJunction
	{Rule: 201, Stop: true},                                          // 403 alterJunction
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2685}}},           // 404 alterDeduplicator
	{Rule: 202, Stop: true},                                          // 405 alterDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2700}}},           // 406 deduplicatorOperation
	{Rule: 203, Stop: true},                                          // 407 deduplicatorOperation
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2702}}},           // 408 alterReorderer
	{Rule: 204, Stop: true},                                          // 409 alterReorderer
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2717}}},           // 410 reordererOperation
	{Rule: 205, Stop: true},                                          // 411 reordererOperation
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2719}}},           // 412 createWindow
	{Rule: 206, Stop: true},                                          // 413 createWindow
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2740}}},           // 414 windowExtent
	{Rule: 207, Stop: true},                                          // 415 windowExtent
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2747}}},           // 416 windowAlignment
	{Rule: 208, Stop: true},                                          // 417 windowAlignment
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2754}}},           // 418 windowOffset
	{Rule: 209, Stop: true},                                          // 419 windowOffset
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2757}}},           // 420 windowLateness
	{Rule: 210, Stop: true},                                          // 421 windowLateness
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2768}}},           // 422 windowBounds
	{Rule: 211, Stop: true},                                          // 423 windowBounds
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 2770}}},           // 424 messageBound
	{Rule: 212, Stop: true},                                          // 425 messageBound
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2773}}},           // 426 durationBound
	{Rule: 213, Stop: true},                                          // 427 durationBound
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2776}}},           // 428 createCorrelator
	{Rule: 214, Stop: true},                                          // 429 createCorrelator
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2811}}},           // 430 timeoutAction
	{Rule: 215, Stop: true},                                          // 431 timeoutAction
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2813}}},           // 432 createInferencer
	{Rule: 216, Stop: true},                                          // 433 createInferencer
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 2865}}},           // 434 tensorInput
	{Rule: 217, Stop: true},                                          // 435 tensorInput
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2869}}},           // 436 tensorDeclaration
	{Rule: 218, Stop: true},                                          // 437 tensorDeclaration
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 2891}}},           // 438 tensorDimension
	{Rule: 219, Stop: true},                                          // 439 tensorDimension
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2893}}},           // 440 createWasm
	{Rule: 220, Stop: true},                                          // 441 createWasm
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2934}}},           // 442 resetWasm
	{Rule: 221, Stop: true},                                          // 443 resetWasm
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2963}}},           // 444 branchValue
	{Rule: 222, Stop: true},                                          // 445 branchValue
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 2970}}},           // 446 signedLiteral
	{Rule: 223, Stop: true},                                          // 447 signedLiteral
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 2972}}},           // 448 number
	{Rule: 224, Stop: true},                                          // 449 number
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 2974}}},           // 450 createGenerator
	{Rule: 225, Stop: true},                                          // 451 createGenerator
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 2988}}},           // 452 alterGenerator
	{Rule: 226, Stop: true},                                          // 453 alterGenerator
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3014}}},           // 454 generatorOperation
	{Rule: 227, Stop: true},                                          // 455 generatorOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3017}}},           // 456 createIngestor
	{Rule: 228, Stop: true},                                          // 457 createIngestor
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3036}}},           // 458 ingestError
	{Rule: 229, Stop: true},                                          // 459 ingestError
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3044}}},           // 460 generalRoute
	{Rule: 230, Stop: true},                                          // 461 generalRoute
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3070}}},           // 462 ingestOrigin
	{Rule: 231, Stop: true},                                          // 463 ingestOrigin
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3072}}},           // 464 timestamp
	{Rule: 232, Stop: true},                                          // 465 timestamp
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3091}}},           // 466 ingestSource
	{Rule: 233, Stop: true},                                          // 467 ingestSource
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3093}}},           // 468 kafkaSource
	{Rule: 234, Stop: true},                                          // 469 kafkaSource
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3109}}},           // 470 tombstoneRule
	{Rule: 235, Stop: true},                                          // 471 tombstoneRule
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3117}}},           // 472 kafkaOffset
	{Rule: 236, Stop: true},                                          // 473 kafkaOffset
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3119}}},           // 474 natsSource
	{Rule: 237, Stop: true},                                          // 475 natsSource
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3130}}},           // 476 endpointSource
	{Rule: 238, Stop: true},                                          // 477 endpointSource
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3142}}},           // 478 httpSource
	{Rule: 239, Stop: true},                                          // 479 httpSource
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3147}}},           // 480 prometheusSource
	{Rule: 240, Stop: true},                                          // 481 prometheusSource
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3154}}},           // 482 pulsarSource
	{Rule: 241, Stop: true},                                          // 483 pulsarSource
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3166}}},           // 484 rabbitmqSource
	{Rule: 242, Stop: true},                                          // 485 rabbitmqSource
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3176}}},           // 486 sqsSource
	{Rule: 243, Stop: true},                                          // 487 sqsSource
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3186}}},           // 488 redisSource
	{Rule: 244, Stop: true},                                          // 489 redisSource
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3194}}},           // 490 mqttSource
	{Rule: 245, Stop: true},                                          // 491 mqttSource
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3212}}},           // 492 zeromqSource
	{Rule: 246, Stop: true},                                          // 493 zeromqSource
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3217}}},           // 494 websocketsSource
	{Rule: 247, Stop: true},                                          // 495 websocketsSource
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3222}}},           // 496 syslogSource
	{Rule: 248, Stop: true},                                          // 497 syslogSource
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3227}}},           // 498 clientSource
	{Rule: 249, Stop: true},                                          // 499 clientSource
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3236}}},           // 500 instances
	{Rule: 250, Stop: true},                                          // 501 instances
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3242}}},           // 502 logMode
	{Rule: 251, Stop: true},                                          // 503 logMode
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3246}}},           // 504 mqttMode
	{Rule: 252, Stop: true},                                          // 505 mqttMode
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3248}}},           // 506 ackParallel
	{Rule: 253, Stop: true},                                          // 507 ackParallel
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3258}}},           // 508 ackSequential
	{Rule: 254, Stop: true},                                          // 509 ackSequential
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3263}}},           // 510 noAckParallel
	{Rule: 255, Stop: true},                                          // 511 noAckParallel
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3266}}},           // 512 noAckSequential
	{Rule: 256, Stop: true},                                          // 513 noAckSequential
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3269}}},           // 514 quiesce
	{Rule: 257, Stop: true},                                          // 515 quiesce
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3289}}},           // 516 quiesceMode
	{Rule: 258, Stop: true},                                          // 517 quiesceMode
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3310}}},           // 518 ingestorEntity
	{Rule: 259, Stop: true},                                          // 519 ingestorEntity
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3313}}},           // 520 alterIngestor
	{Rule: 260, Stop: true},                                          // 521 alterIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3363}}},           // 522 ingestorOperation
	{Rule: 261, Stop: true},                                          // 523 ingestorOperation
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3365}}},           // 524 createEmitter
	{Rule: 262, Stop: true},                                          // 525 createEmitter
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3407}}},           // 526 emitTarget
	{Rule: 263, Stop: true},                                          // 527 emitTarget
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3419}}},           // 528 codecSink
	{Rule: 264, Stop: true},                                          // 529 codecSink
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3421}}},           // 530 kafkaSink
	{Rule: 265, Stop: true},                                          // 531 kafkaSink
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3428}}},           // 532 natsSink
	{Rule: 266, Stop: true},                                          // 533 natsSink
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3435}}},           // 534 pulsarSink
	{Rule: 267, Stop: true},                                          // 535 pulsarSink
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3442}}},           // 536 rabbitmqSink
	{Rule: 268, Stop: true},                                          // 537 rabbitmqSink
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3449}}},           // 538 redisSink
	{Rule: 269, Stop: true},                                          // 539 redisSink
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3457}}},           // 540 mqttSink
	{Rule: 270, Stop: true},                                          // 541 mqttSink
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3464}}},           // 542 zeromqSink
	{Rule: 271, Stop: true},                                          // 543 zeromqSink
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3469}}},           // 544 sqsSink
	{Rule: 272, Stop: true},                                          // 545 sqsSink
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3479}}},           // 546 fifoGroup
	{Rule: 273, Stop: true},                                          // 547 fifoGroup
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3486}}},           // 548 sqsSinkMode
	{Rule: 274, Stop: true},                                          // 549 sqsSinkMode
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3502}}},           // 550 sqsQueue
	{Rule: 275, Stop: true},                                          // 551 sqsQueue
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3504}}},           // 552 sentrySink
	{Rule: 276, Stop: true},                                          // 553 sentrySink
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3509}}},           // 554 syslogSink
	{Rule: 277, Stop: true},                                          // 555 syslogSink
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3514}}},           // 556 noAckMode
	{Rule: 278, Stop: true},                                          // 557 noAckMode
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3517}}},           // 558 ackMode
	{Rule: 279, Stop: true},                                          // 559 ackMode
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3524}}},           // 560 brokerMode
	{Rule: 280, Stop: true},                                          // 561 brokerMode
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3526}}},           // 562 mqttSinkMode
	{Rule: 281, Stop: true},                                          // 563 mqttSinkMode
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3535}}},           // 564 natsSinkMode
	{Rule: 282, Stop: true},                                          // 565 natsSinkMode
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3542}}},           // 566 rowSink
	{Rule: 283, Stop: true},                                          // 567 rowSink
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3544}}},           // 568 clickhouseSink
	{Rule: 284, Stop: true},                                          // 569 clickhouseSink
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3553}}},           // 570 postgresSink
	{Rule: 285, Stop: true},                                          // 571 postgresSink
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3570}}},           // 572 mysqlSink
	{Rule: 286, Stop: true},                                          // 573 mysqlSink
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3584}}},           // 574 mongodbSink
	{Rule: 287, Stop: true},                                          // 575 mongodbSink
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3600}}},           // 576 icebergSink
	{Rule: 288, Stop: true},                                          // 577 icebergSink
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3613}}},           // 578 conflictAction
	{Rule: 289, Stop: true},                                          // 579 conflictAction
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3616}}},           // 580 valuesMap
	{Rule: 290, Stop: true},                                          // 581 valuesMap
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3631}}},           // 582 valueItem
	{Rule: 291, Stop: true},                                          // 583 valueItem
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3635}}},           // 584 conflictTarget
	{Rule: 292, Stop: true},                                          // 585 conflictTarget
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3649}}},           // 586 maxBatch
	{Rule: 293, Stop: true},                                          // 587 maxBatch
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3654}}},           // 588 commitPolicy
	{Rule: 294, Stop: true},                                          // 589 commitPolicy
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3661}}},           // 590 httpSink
	{Rule: 295, Stop: true},                                          // 591 httpSink
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 3670}}},           // 592 requestMode
	{Rule: 296, Stop: true},                                          // 593 requestMode
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 3673}}},           // 594 clientSink
	{Rule: 297, Stop: true},                                          // 595 clientSink
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 3679}}},           // 596 clientBatch
	{Rule: 298, Stop: true},                                          // 597 clientBatch
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3687}}},           // 598 alterEmitter
	{Rule: 299, Stop: true},                                          // 599 alterEmitter
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 3728}}},           // 600 emitterOperation
	{Rule: 300, Stop: true},                                          // 601 emitterOperation
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3736}}},           // 602 anySinkMode
	{Rule: 301, Stop: true},                                          // 603 anySinkMode
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 3738}}},           // 604 word
	{Rule: 302, Stop: true},                                          // 605 word
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 3740}}},           // 606 name
	{Rule: 303, Stop: true},                                          // 607 name
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 3742}}},           // 608 relayName
	{Rule: 304, Stop: true},                                          // 609 relayName
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 3744}}},           // 610 ident
	{Rule: 305, Stop: true},                                          // 611 ident
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 3746}}},           // 612 instantWord
	{Rule: 306, Stop: true},                                          // 613 instantWord
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 3748}}},           // 614 freshName
	{Rule: 307, Stop: true},                                          // 615 freshName
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3750}}},           // 616 freshRelay
	{Rule: 308, Stop: true},                                          // 617 freshRelay
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 3752}}},           // 618 freshField
	{Rule: 309, Stop: true},                                          // 619 freshField
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 3754}}},           // 620 field
	{Rule: 310, Stop: true},                                          // 621 field
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 3756}}},           // 622 schemaRef
	{Rule: 311, Stop: true},                                          // 623 schemaRef
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 3758}}},           // 624 jsonWireSchemaRef
	{Rule: 312, Stop: true},                                          // 625 jsonWireSchemaRef
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 3760}}},           // 626 cborWireSchemaRef
	{Rule: 313, Stop: true},                                          // 627 cborWireSchemaRef
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 3762}}},           // 628 avroWireSchemaRef
	{Rule: 314, Stop: true},                                          // 629 avroWireSchemaRef
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 3764}}},           // 630 codecRef
	{Rule: 315, Stop: true},                                          // 631 codecRef
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 3766}}},           // 632 resourceRef
	{Rule: 316, Stop: true},                                          // 633 resourceRef
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 3768}}},           // 634 clientRef
	{Rule: 317, Stop: true},                                          // 635 clientRef
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 3770}}},           // 636 vhostRef
	{Rule: 318, Stop: true},                                          // 637 vhostRef
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 3772}}},           // 638 endpointRef
	{Rule: 319, Stop: true},                                          // 639 endpointRef
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 3774}}},           // 640 signalingRef
	{Rule: 320, Stop: true},                                          // 641 signalingRef
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 3776}}},           // 642 branchRef
	{Rule: 321, Stop: true},                                          // 643 branchRef
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 3778}}},           // 644 relayRef
	{Rule: 322, Stop: true},                                          // 645 relayRef
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 3780}}},           // 646 ingestorRef
	{Rule: 323, Stop: true},                                          // 647 ingestorRef
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 3782}}},           // 648 reingestorRef
	{Rule: 324, Stop: true},                                          // 649 reingestorRef
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 3784}}},           // 650 junctionRef
	{Rule: 325, Stop: true},                                          // 651 junctionRef
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 3786}}},           // 652 deduplicatorRef
	{Rule: 326, Stop: true},                                          // 653 deduplicatorRef
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 3788}}},           // 654 reordererRef
	{Rule: 327, Stop: true},                                          // 655 reordererRef
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 3790}}},           // 656 windowRef
	{Rule: 328, Stop: true},                                          // 657 windowRef
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 3792}}},           // 658 correlatorRef
	{Rule: 329, Stop: true},                                          // 659 correlatorRef
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 3794}}},           // 660 inferencerRef
	{Rule: 330, Stop: true},                                          // 661 inferencerRef
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 3796}}},           // 662 wasmRef
	{Rule: 331, Stop: true},                                          // 663 wasmRef
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 3798}}},           // 664 generatorRef
	{Rule: 332, Stop: true},                                          // 665 generatorRef
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 3800}}},           // 666 emitterRef
	{Rule: 333, Stop: true},                                          // 667 emitterRef
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 3802}}},           // 668 placementRef
	{Rule: 334, Stop: true},                                          // 669 placementRef
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 3804}}},           // 670 hashMapRef
	{Rule: 335, Stop: true},                                          // 671 hashMapRef
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 3806}}},           // 672 udfRef
	{Rule: 336, Stop: true},                                          // 673 udfRef
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 3808}}},           // 674 nodeMember
	{Rule: 337, Stop: true},                                          // 675 nodeMember
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 3810}}},           // 676 domainRef
	{Rule: 338, Stop: true},                                          // 677 domainRef
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 3812}}},           // 678 userRef
	{Rule: 339, Stop: true},                                          // 679 userRef
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 3814}}},           // 680 tokenRef
	{Rule: 340, Stop: true},                                          // 681 tokenRef
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 3816}}},           // 682 subscriptionRef
	{Rule: 341, Stop: true},                                          // 683 subscriptionRef
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 3818}}},           // 684 nodeRef
	{Rule: 342, Stop: true},                                          // 685 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 687, Callee: 2}}},   // 686 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 688, Set: 0}}},    // 687 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 688 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 690, Callee: 123}}}, // 689 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 691, Set: 0}}},    // 690 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 691 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 3}}},   // 692 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 6}}},   // 693 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 96}}},  // 694 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 97}}},  // 695 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 99}}},  // 696 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 12}}},  // 697 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 16}}},  // 698 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 114}}}, // 699 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 115}}}, // 700 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 116}}}, // 701 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 117}}}, // 702 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 118}}}, // 703 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 95}}},  // 704 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 119}}}, // 705 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 60}}},  // 706 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 61}}},  // 707 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 221}}}, // 708 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 90}}},  // 709 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 105}}}, // 710 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 106}}}, // 711 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 107}}}, // 712 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 109}}}, // 713 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 120}}}, // 714 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 121}}}, // 715 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 20}}},  // 716 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 719, Callee: 21}}},  // 717 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 692}, {Kind: Step, Target: 693}, {Kind: Step, Target: 694}, {Kind: Step, Target: 695}, {Kind: Step, Target: 696}, {Kind: Step, Target: 697}, {Kind: Step, Target: 698}, {Kind: Step, Target: 699}, {Kind: Step, Target: 700}, {Kind: Step, Target: 701}, {Kind: Step, Target: 702}, {Kind: Step, Target: 703}, {Kind: Step, Target: 704}, {Kind: Step, Target: 705}, {Kind: Step, Target: 706}, {Kind: Step, Target: 707}, {Kind: Step, Target: 708}, {Kind: Step, Target: 709}, {Kind: Step, Target: 710}, {Kind: Step, Target: 711}, {Kind: Step, Target: 712}, {Kind: Step, Target: 713}, {Kind: Step, Target: 714}, {Kind: Step, Target: 715}, {Kind: Step, Target: 716}, {Kind: Step, Target: 717}}}, // 718 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 719 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 727, Set: 1}}},                                             // 720 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 723, Callee: 140}}},                                          // 721 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 721}, {Kind: Step, Target: 723}}},                            // 722 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 724}}},                                                       // 723 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 728, Callee: 4}}},                                            // 724 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 728, Callee: 93}}},                                           // 725 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 728, Callee: 24}}},                                           // 726 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 722}, {Kind: Step, Target: 725}, {Kind: Step, Target: 726}}}, // 727 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 728 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 751, Callee: 7}}},                                            // 729 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 751, Callee: 17}}},                                           // 730 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 751, Callee: 27}}},                                           // 731 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 751, Callee: 35}}},                                           // 732 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 751, Callee: 46}}},                                           // 733 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 751, Callee: 81}}},                                           // 734 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 751, Callee: 63}}},                                           // 735 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 751, Callee: 65}}},                                           // 736 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 751, Callee: 69}}},                                           // 737 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 751, Callee: 75}}},                                           // 738 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 751, Callee: 77}}},                                           // 739 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 751, Callee: 228}}},                                          // 740 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 743, Callee: 141}}},                                          // 741 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 741}, {Kind: Step, Target: 743}}},                            // 742 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 744}}},                                                       // 743 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 751, Callee: 5}}},                                            // 744 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 751, Callee: 225}}},                                          // 745 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 751, Callee: 59}}},                                           // 746 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 751, Callee: 84}}},                                           // 747 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 751, Callee: 89}}},                                           // 748 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 751, Callee: 91}}},                                           // 749 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 729}, {Kind: Step, Target: 730}, {Kind: Step, Target: 731}, {Kind: Step, Target: 732}, {Kind: Step, Target: 733}, {Kind: Step, Target: 734}, {Kind: Step, Target: 735}, {Kind: Step, Target: 736}, {Kind: Step, Target: 737}, {Kind: Step, Target: 738}, {Kind: Step, Target: 739}, {Kind: Step, Target: 740}, {Kind: Step, Target: 742}, {Kind: Step, Target: 745}, {Kind: Step, Target: 746}, {Kind: Step, Target: 747}, {Kind: Step, Target: 748}, {Kind: Step, Target: 749}}}, // 750 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 751 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 762, Callee: 189}}}, // 752 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 762, Callee: 194}}}, // 753 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 762, Callee: 195}}}, // 754 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 762, Callee: 198}}}, // 755 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 762, Callee: 206}}}, // 756 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 762, Callee: 214}}}, // 757 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 762, Callee: 216}}}, // 758 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 762, Callee: 220}}}, // 759 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 762, Callee: 262}}}, // 760 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 752}, {Kind: Step, Target: 753}, {Kind: Step, Target: 754}, {Kind: Step, Target: 755}, {Kind: Step, Target: 756}, {Kind: Step, Target: 757}, {Kind: Step, Target: 758}, {Kind: Step, Target: 759}, {Kind: Step, Target: 760}}}, // 761 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 762 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 777, Set: 2}}},    // 763 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 778, Callee: 11}}},  // 764 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 778, Callee: 33}}},  // 765 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 778, Callee: 42}}},  // 766 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 778, Callee: 79}}},  // 767 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 778, Callee: 260}}}, // 768 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 778, Callee: 190}}}, // 769 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 778, Callee: 201}}}, // 770 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 778, Callee: 202}}}, // 771 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 778, Callee: 204}}}, // 772 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 778, Callee: 226}}}, // 773 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 778, Callee: 299}}}, // 774 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 778, Callee: 87}}},  // 775 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 778, Callee: 18}}},  // 776 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 764}, {Kind: Step, Target: 765}, {Kind: Step, Target: 766}, {Kind: Step, Target: 767}, {Kind: Step, Target: 768}, {Kind: Step, Target: 769}, {Kind: Step, Target: 770}, {Kind: Step, Target: 771}, {Kind: Step, Target: 772}, {Kind: Step, Target: 773}, {Kind: Step, Target: 774}, {Kind: Step, Target: 775}, {Kind: Step, Target: 776}}}, // 777 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 778 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 781, Set: 3}}},                                                                             // 779 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 779}, {Kind: Step, Target: 781}}},                                                            // 780 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 782}}},                                                                                       // 781 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 783, Set: 4}}},                                                                             // 782 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 786, Callee: 307}}},                                                                          // 783 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 786, Callee: 8}}},                                                                            // 784 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 780}, {Kind: Step, Target: 784}}},                                                            // 785 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 788}}},                                                                                       // 786 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 789, Callee: 9}}},                                                                            // 787 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 787}, {Kind: Step, Target: 789}}},                                                            // 788 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 789 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 791, Set: 5}}},                                                                             // 790 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 792, Set: 4}}},                                                                             // 791 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 793, Callee: 307}}},                                                                          // 792 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 794, Set: 6}}},                                                                             // 793 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 795, Set: 7}}},                                                                             // 794 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 796, Callee: 144}}},                                                                          // 795 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 797, Set: 8}}},                                                                             // 796 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 798, Callee: 144}}},                                                                          // 797 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 798 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 800, Set: 9}}},                                                                             // 799 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 801, Callee: 10}}},                                                                           // 800 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 801 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 803, Set: 10}}},                                                                           // 802 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 810, Set: 11}}},                                                                           // 803 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 805, Set: 12}}},                                                                           // 804 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 810, Set: 11}}},                                                                           // 805 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 810, Set: 13}}},                                                                           // 806 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 808, Set: 14}}},                                                                           // 807 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 810, Set: 15}}},                                                                           // 808 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 802}, {Kind: Step, Target: 804}, {Kind: Step, Target: 806}, {Kind: Step, Target: 807}}},     // 809 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 810 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 812, Set: 4}}},                                                                            // 811 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 813, Set: 16}}},                                                                           // 812 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 814, Set: 9}}},                                                                            // 813 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 815, Callee: 10}}},                                                                          // 814 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 815 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 818, Set: 17}}},                                                                           // 816 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 819, Callee: 13}}},                                                                          // 817 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 817}, {Kind: Step, Target: 819}}},                                                           // 818 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 819 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 823, Set: 18}}},                                                                           // 820 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 824, Set: 19}}},                                                                           // 821 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 824, Callee: 14}}},                                                                          // 822 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 821}, {Kind: Step, Target: 822}}},                                                           // 823 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 826}}},                                                                                      // 824 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 827, Callee: 15}}},                                                                          // 825 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 825}, {Kind: Step, Target: 827}}},                                                           // 826 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 827 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 831, Set: 20}}},                                                                           // 828 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 831, Callee: 306}}},                                                                         // 829 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 828}, {Kind: Step, Target: 829}}},                                                           // 830 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 831 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 833, Set: 21}}},                                                                           // 832 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 834, Set: 22}}},                                                                           // 833 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 835, Set: 23}}},                                                                           // 834 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 835 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 837, Set: 24}}},                                                                           // 836 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 837 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 839, Set: 25}}},                                                                           // 838 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 840, Callee: 307}}},                                                                         // 839 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 841, Set: 6}}},                                                                            // 840 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 842, Set: 26}}},                                                                           // 841 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 843, Set: 20}}},                                                                           // 842 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 843 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 845, Set: 25}}},                                                                           // 844 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 846, Callee: 339}}},                                                                         // 845 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 847, Set: 16}}},                                                                           // 846 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 848, Set: 26}}},                                                                           // 847 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 849, Set: 20}}},                                                                           // 848 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 849 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 851, Set: 25}}},                                                                           // 850 dropUser
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 852, Callee: 339}}},                                                                         // 851 dropUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 852 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 854, Set: 27}}},                                                                           // 853 grant
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 855, Callee: 22}}},                                                                          // 854 grant
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 856, Set: 28}}},                                                                           // 855 grant
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 857, Callee: 339}}},                                                                         // 856 grant
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 857 grant
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 859, Set: 29}}},                                                                           // 858 revoke
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 860, Callee: 22}}},                                                                          // 859 revoke
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 861, Set: 30}}},                                                                           // 860 revoke
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 862, Callee: 339}}},                                                                         // 861 revoke
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 862 revoke
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 864, Set: 31}}},                                                                           // 863 scopedRight
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 868, Set: 32}}},                                                                           // 864 scopedRight
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 869, Set: 33}}},                                                                           // 865 scopedRight
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 867, Set: 4}}},                                                                            // 866 scopedRight
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 869, Callee: 338}}},                                                                         // 867 scopedRight
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 865}, {Kind: Step, Target: 866}}},                                                           // 868 scopedRight
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 869 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 872, Set: 34}}},                                                                           // 870 showGrants
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 873, Callee: 26}}},                                                                          // 871 showGrants
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 871}, {Kind: Step, Target: 873}}},                                                           // 872 showGrants
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 873 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 875, Set: 35}}},                                                                           // 874 createToken
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 877, Callee: 307}}},                                                                         // 875 createToken
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 878, Callee: 26}}},                                                                          // 876 createToken
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 876}, {Kind: Step, Target: 878}}},                                                           // 877 createToken
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 879}}},                                                                                      // 878 createToken
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 880, Set: 36}}},                                                                           // 879 createToken
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 881, Set: 37}}},                                                                           // 880 createToken
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 882, Callee: 144}}},                                                                         // 881 createToken
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 882 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 884, Set: 35}}},                                                                           // 883 dropToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 886, Callee: 340}}},                                                                         // 884 dropToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 887, Callee: 26}}},                                                                          // 885 dropToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 885}, {Kind: Step, Target: 887}}},                                                           // 886 dropToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 887 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 889, Set: 38}}},                                                                           // 888 forUser
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 890, Callee: 339}}},                                                                         // 889 forUser
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 890 forUser
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 892, Set: 39}}},                                                                           // 891 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 893, Callee: 307}}},                                                                         // 892 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 894, Set: 40}}},                                                                           // 893 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 899, Callee: 28}}},                                                                          // 894 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 896, Set: 41}}},                                                                           // 895 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 898, Callee: 28}}},                                                                          // 896 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 895}}},                                                                                      // 897 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 901}}},                                                                                      // 898 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 897}, {Kind: Step, Target: 900}}},                                                           // 899 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 903}}},                                                                                      // 900 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 899}}},                                                                                      // 901 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 904, Set: 41}}},                                                                           // 902 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 902}, {Kind: Step, Target: 904}}},                                                           // 903 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 905}}},                                                                                      // 904 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 906, Set: 42}}},                                                                           // 905 createSchema
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 906 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 908, Callee: 309}}},                                                                         // 907 schemaField
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 909, Callee: 30}}},                                                                          // 908 schemaField
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 910, Callee: 29}}},                                                                          // 909 schemaField
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 910 schemaField
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 913, Set: 43}}},                                                                           // 911 fieldModifiers
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 914, Set: 44}}},                                                                           // 912 fieldModifiers
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 912}, {Kind: Step, Target: 914}}},                                                           // 913 fieldModifiers
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 921}}},                                                                                      // 914 fieldModifiers
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 917, Set: 44}}},                                                                           // 915 fieldModifiers
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 918, Set: 43}}},                                                                           // 916 fieldModifiers
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 916}, {Kind: Step, Target: 918}}},                                                           // 917 fieldModifiers
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 921}}},                                                                                      // 918 fieldModifiers
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 921}}},                                                                                      // 919 fieldModifiers
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 911}, {Kind: Step, Target: 915}, {Kind: Step, Target: 919}}},                                // 920 fieldModifiers
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 921 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 940, Callee: 31}}},                                                                          // 922 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 924, Set: 45}}},                                                                           // 923 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 925, Set: 46}}},                                                                           // 924 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 928, Callee: 30}}},                                                                          // 925 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 927, Set: 41}}},                                                                           // 926 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 929, Callee: 32}}},                                                                          // 927 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 926}}},                                                                                      // 928 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 930}}},                                                                                      // 929 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 928}, {Kind: Step, Target: 931}}},                                                           // 930 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 932}}},                                                                                      // 931 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 933, Set: 47}}},                                                                           // 932 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 940}}},                                                                                      // 933 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 935, Set: 48}}},                                                                           // 934 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 936, Set: 46}}},                                                                           // 935 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 937, Callee: 30}}},                                                                          // 936 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 938, Set: 47}}},                                                                           // 937 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 940}}},                                                                                      // 938 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 922}, {Kind: Step, Target: 923}, {Kind: Step, Target: 934}}},                                // 939 nervixType
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 940 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 942, Set: 49}}},                                                                           // 941 scalarType
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 942 scalarType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 944, Set: 23}}},                                                                           // 943 dimension
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 944 dimension
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 946, Set: 39}}},                                                                           // 945 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 947, Callee: 311}}},                                                                         // 946 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 952, Callee: 34}}},                                                                          // 947 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 949, Set: 41}}},                                                                           // 948 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 951, Callee: 34}}},                                                                          // 949 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 948}}},                                                                                      // 950 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 954}}},                                                                                      // 951 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 950}, {Kind: Step, Target: 953}}},                                                           // 952 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 956}}},                                                                                      // 953 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 952}}},                                                                                      // 954 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 957, Set: 41}}},                                                                           // 955 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 955}, {Kind: Step, Target: 957}}},                                                           // 956 alterSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 957 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 959, Set: 50}}},                                                                           // 958 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 960, Set: 51}}},                                                                           // 959 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 981, Callee: 28}}},                                                                          // 960 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 962, Set: 52}}},                                                                           // 961 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 963, Set: 51}}},                                                                           // 962 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 981, Callee: 310}}},                                                                         // 963 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 965, Set: 53}}},                                                                           // 964 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 966, Set: 51}}},                                                                           // 965 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 967, Callee: 310}}},                                                                         // 966 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 968, Set: 28}}},                                                                           // 967 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 969, Callee: 309}}},                                                                         // 968 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 981}}},                                                                                      // 969 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 971, Set: 2}}},                                                                            // 970 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 972, Set: 51}}},                                                                           // 971 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 978, Callee: 310}}},                                                                         // 972 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 974, Set: 16}}},                                                                           // 973 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 975, Set: 54}}},                                                                           // 974 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 979, Callee: 30}}},                                                                          // 975 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 977, Set: 55}}},                                                                           // 976 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 979, Set: 56}}},                                                                           // 977 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 973}, {Kind: Step, Target: 976}}},                                                           // 978 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 981}}},                                                                                      // 979 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 958}, {Kind: Step, Target: 961}, {Kind: Step, Target: 964}, {Kind: Step, Target: 970}}},     // 980 schemaOperation
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 981 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1019, Set: 57}}},                                                                          // 982 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 984, Set: 58}}},                                                                           // 983 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 985, Set: 39}}},                                                                           // 984 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 986, Callee: 307}}},                                                                         // 985 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 987, Callee: 36}}},                                                                          // 986 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 988, Set: 40}}},                                                                           // 987 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 993, Callee: 37}}},                                                                          // 988 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 990, Set: 41}}},                                                                           // 989 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 992, Callee: 37}}},                                                                          // 990 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 989}}},                                                                                      // 991 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 995}}},                                                                                      // 992 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 991}, {Kind: Step, Target: 994}}},                                                           // 993 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 997}}},                                                                                      // 994 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 993}}},                                                                                      // 995 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 998, Set: 41}}},                                                                           // 996 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 996}, {Kind: Step, Target: 998}}},                                                           // 997 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 999}}},                                                                                      // 998 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1000, Set: 42}}},                                                                          // 999 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1020}}},                                                                                     // 1000 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1002, Set: 59}}},                                                                          // 1001 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1003, Set: 39}}},                                                                          // 1002 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1004, Callee: 307}}},                                                                        // 1003 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1005, Callee: 36}}},                                                                         // 1004 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1006, Set: 40}}},                                                                          // 1005 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1011, Callee: 39}}},                                                                         // 1006 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1008, Set: 41}}},                                                                          // 1007 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1010, Callee: 39}}},                                                                         // 1008 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1007}}},                                                                                     // 1009 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1013}}},                                                                                     // 1010 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1009}, {Kind: Step, Target: 1012}}},                                                         // 1011 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1015}}},                                                                                     // 1012 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1011}}},                                                                                     // 1013 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1016, Set: 41}}},                                                                          // 1014 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1014}, {Kind: Step, Target: 1016}}},                                                         // 1015 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1017}}},                                                                                     // 1016 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1018, Set: 42}}},                                                                          // 1017 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1020}}},                                                                                     // 1018 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 983}, {Kind: Step, Target: 1001}}},                                                          // 1019 createWireSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1020 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1022, Set: 60}}},                                                                          // 1021 wireMode
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1023, Set: 61}}},                                                                          // 1022 wireMode
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1023 wireMode
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1025, Callee: 309}}},                                                                        // 1024 jsonField
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1027, Callee: 38}}},                                                                         // 1025 jsonField
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1028, Set: 43}}},                                                                          // 1026 jsonField
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1026}, {Kind: Step, Target: 1028}}},                                                         // 1027 jsonField
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1030}}},                                                                                     // 1028 jsonField
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1031, Callee: 40}}},                                                                         // 1029 jsonField
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1029}, {Kind: Step, Target: 1031}}},                                                         // 1030 jsonField
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1031 jsonField
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1033, Set: 62}}},                                                                          // 1032 jsonType
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1033 jsonType
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1035, Callee: 309}}},                                                                        // 1034 avroField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1037, Callee: 41}}},                                                                         // 1035 avroField
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1038, Set: 43}}},                                                                          // 1036 avroField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1036}, {Kind: Step, Target: 1038}}},                                                         // 1037 avroField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1040}}},                                                                                     // 1038 avroField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1041, Callee: 40}}},                                                                         // 1039 avroField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1039}, {Kind: Step, Target: 1041}}},                                                         // 1040 avroField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1041 avroField
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1043, Set: 63}}},                                                                          // 1042 named
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1044, Set: 20}}},                                                                          // 1043 named
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1044 named
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1046, Set: 64}}},                                                                          // 1045 avroType
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1046 avroType
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1090, Set: 57}}},                                                                          // 1047 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1049, Set: 65}}},                                                                          // 1048 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1050, Set: 39}}},                                                                          // 1049 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1051, Callee: 312}}},                                                                        // 1050 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1056, Callee: 43}}},                                                                         // 1051 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1053, Set: 41}}},                                                                          // 1052 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1055, Callee: 43}}},                                                                         // 1053 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1052}}},                                                                                     // 1054 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1058}}},                                                                                     // 1055 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1054}, {Kind: Step, Target: 1057}}},                                                         // 1056 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1060}}},                                                                                     // 1057 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1056}}},                                                                                     // 1058 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1061, Set: 41}}},                                                                          // 1059 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1059}, {Kind: Step, Target: 1061}}},                                                         // 1060 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1091}}},                                                                                     // 1061 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1063, Set: 66}}},                                                                          // 1062 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1064, Set: 39}}},                                                                          // 1063 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1065, Callee: 313}}},                                                                        // 1064 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1070, Callee: 43}}},                                                                         // 1065 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1067, Set: 41}}},                                                                          // 1066 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1069, Callee: 43}}},                                                                         // 1067 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1066}}},                                                                                     // 1068 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1072}}},                                                                                     // 1069 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1068}, {Kind: Step, Target: 1071}}},                                                         // 1070 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1074}}},                                                                                     // 1071 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1070}}},                                                                                     // 1072 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1075, Set: 41}}},                                                                          // 1073 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1073}, {Kind: Step, Target: 1075}}},                                                         // 1074 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1091}}},                                                                                     // 1075 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1077, Set: 59}}},                                                                          // 1076 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1078, Set: 39}}},                                                                          // 1077 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1079, Callee: 314}}},                                                                        // 1078 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1084, Callee: 44}}},                                                                         // 1079 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1081, Set: 41}}},                                                                          // 1080 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1083, Callee: 44}}},                                                                         // 1081 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1080}}},                                                                                     // 1082 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1086}}},                                                                                     // 1083 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1082}, {Kind: Step, Target: 1085}}},                                                         // 1084 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1088}}},                                                                                     // 1085 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1084}}},                                                                                     // 1086 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1089, Set: 41}}},                                                                          // 1087 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1087}, {Kind: Step, Target: 1089}}},                                                         // 1088 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1091}}},                                                                                     // 1089 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1048}, {Kind: Step, Target: 1062}, {Kind: Step, Target: 1076}}},                             // 1090 alterWireSchema
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1091 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1104, Callee: 45}}},                                                                         // 1092 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1094, Set: 50}}},                                                                          // 1093 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1095, Set: 51}}},                                                                          // 1094 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1104, Callee: 37}}},                                                                         // 1095 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1097, Set: 2}}},                                                                           // 1096 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1098, Set: 51}}},                                                                          // 1097 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1099, Callee: 310}}},                                                                        // 1098 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1100, Set: 16}}},                                                                          // 1099 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1101, Set: 54}}},                                                                          // 1100 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1102, Callee: 38}}},                                                                         // 1101 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1104}}},                                                                                     // 1102 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1092}, {Kind: Step, Target: 1093}, {Kind: Step, Target: 1096}}},                             // 1103 jsonWireOperation
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1104 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1117, Callee: 45}}},                                                                         // 1105 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1107, Set: 50}}},                                                                          // 1106 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1108, Set: 51}}},                                                                          // 1107 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1117, Callee: 39}}},                                                                         // 1108 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1110, Set: 2}}},                                                                           // 1109 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1111, Set: 51}}},                                                                          // 1110 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1112, Callee: 310}}},                                                                        // 1111 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1113, Set: 16}}},                                                                          // 1112 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1114, Set: 54}}},                                                                          // 1113 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1115, Callee: 41}}},                                                                         // 1114 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1117}}},                                                                                     // 1115 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1105}, {Kind: Step, Target: 1106}, {Kind: Step, Target: 1109}}},                             // 1116 avroWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1117 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1140, Callee: 36}}},                                                                         // 1118 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1120, Set: 52}}},                                                                          // 1119 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1121, Set: 51}}},                                                                          // 1120 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1140, Callee: 310}}},                                                                        // 1121 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1123, Set: 53}}},                                                                          // 1122 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1124, Set: 51}}},                                                                          // 1123 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1125, Callee: 310}}},                                                                        // 1124 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1126, Set: 28}}},                                                                          // 1125 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1127, Callee: 309}}},                                                                        // 1126 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1140}}},                                                                                     // 1127 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1129, Set: 2}}},                                                                           // 1128 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1130, Set: 51}}},                                                                          // 1129 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1137, Callee: 310}}},                                                                        // 1130 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1132, Set: 55}}},                                                                          // 1131 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1138, Set: 43}}},                                                                          // 1132 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1134, Set: 16}}},                                                                          // 1133 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1138, Callee: 40}}},                                                                         // 1134 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1136, Set: 52}}},                                                                          // 1135 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1138, Set: 63}}},                                                                          // 1136 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1131}, {Kind: Step, Target: 1133}, {Kind: Step, Target: 1135}}},                             // 1137 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1140}}},                                                                                     // 1138 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1118}, {Kind: Step, Target: 1119}, {Kind: Step, Target: 1122}, {Kind: Step, Target: 1128}}}, // 1139 wireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1140 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1142, Set: 67}}},                                                                          // 1141 createCodec
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1143, Callee: 307}}},                                                                        // 1142 createCodec
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1150, Set: 30}}},                                                                          // 1143 createCodec
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1151, Callee: 47}}},                                                                         // 1144 createCodec
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1151, Callee: 48}}},                                                                         // 1145 createCodec
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1151, Callee: 49}}},                                                                         // 1146 createCodec
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1151, Callee: 50}}},                                                                         // 1147 createCodec
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1151, Callee: 51}}},                                                                         // 1148 createCodec
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1151, Callee: 52}}},                                                                         // 1149 createCodec
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1144}, {Kind: Step, Target: 1145}, {Kind: Step, Target: 1146}, {Kind: Step, Target: 1147}, {Kind: Step, Target: 1148}, {Kind: Step, Target: 1149}}}, // 1150 createCodec
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                               // 1151 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1153, Set: 57}}},                  // 1152 jsonCodec
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1154, Set: 65}}},                  // 1153 jsonCodec
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1155, Set: 39}}},                  // 1154 jsonCodec
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1156, Callee: 312}}},                // 1155 jsonCodec
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1157, Set: 28}}},                  // 1156 jsonCodec
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1158, Set: 39}}},                  // 1157 jsonCodec
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1160, Callee: 311}}},                // 1158 jsonCodec
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1161, Callee: 57}}},                 // 1159 jsonCodec
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1159}, {Kind: Step, Target: 1161}}}, // 1160 jsonCodec
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                               // 1161 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1163, Set: 57}}},                  // 1162 cborCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1164, Set: 66}}},                  // 1163 cborCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1165, Set: 39}}},                  // 1164 cborCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1166, Callee: 313}}},                // 1165 cborCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1167, Set: 28}}},                  // 1166 cborCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1168, Set: 39}}},                  // 1167 cborCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1170, Callee: 311}}},                // 1168 cborCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1171, Callee: 57}}},                 // 1169 cborCodec
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1169}, {Kind: Step, Target: 1171}}}, // 1170 cborCodec
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                               // 1171 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1173, Set: 57}}},                  // 1172 avroCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1174, Set: 59}}},                  // 1173 avroCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1175, Set: 39}}},                  // 1174 avroCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1176, Callee: 314}}},                // 1175 avroCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1177, Set: 28}}},                  // 1176 avroCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1178, Set: 39}}},                  // 1177 avroCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1180, Callee: 311}}},                // 1178 avroCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1181, Callee: 57}}},                 // 1179 avroCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1179}, {Kind: Step, Target: 1181}}}, // 1180 avroCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                               // 1181 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1183, Set: 68}}},                  // 1182 jaqCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1184, Set: 28}}},                  // 1183 jaqCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1185, Set: 39}}},                  // 1184 jaqCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1186, Callee: 311}}},                // 1185 jaqCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1188, Callee: 53}}},                 // 1186 jaqCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1189, Callee: 57}}},                 // 1187 jaqCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1187}, {Kind: Step, Target: 1189}}}, // 1188 jaqCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                              // 1189 jaqCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1191, Set: 69}}},                  // 1190 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1192, Set: 70}}},                  // 1191 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1193, Callee: 150}}},                // 1192 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1194, Callee: 155}}},                // 1193 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1195, Set: 71}}},                  // 1194 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1196, Set: 20}}},                  // 1195 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1197, Set: 28}}},                  // 1196 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1198, Set: 39}}},                  // 1197 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1199, Callee: 311}}},                // 1198 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1201, Callee: 53}}},                 // 1199 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1202, Callee: 57}}},                 // 1200 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1200}, {Kind: Step, Target: 1202}}}, // 1201 protobufCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                              // 1202 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1204, Set: 72}}},                  // 1203 syslogCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1205, Set: 28}}},                  // 1204 syslogCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1206, Set: 39}}},                  // 1205 syslogCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1207, Callee: 311}}},                // 1206 syslogCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                              // 1207 syslogCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1209, Set: 6}}},                   // 1208 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1210, Set: 73}}},                  // 1209 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1216, Set: 74}}},                  // 1210 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1213, Callee: 54}}},                 // 1211 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1214, Callee: 55}}},                 // 1212 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1212}, {Kind: Step, Target: 1214}}}, // 1213 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1217}}},                             // 1214 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 55}}},                 // 1215 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1211}, {Kind: Step, Target: 1215}}}, // 1216 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1219}}},                             // 1217 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1220, Callee: 56}}},                 // 1218 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1218}, {Kind: Step, Target: 1220}}}, // 1219 codecJaq
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                              // 1220 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1222, Set: 32}}},                  // 1221 onIngestion
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1223, Set: 75}}},                  // 1222 onIngestion
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1224, Set: 20}}},                  // 1223 onIngestion
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                              // 1224 onIngestion
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1226, Set: 32}}},                  // 1225 onEmitting
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1227, Set: 76}}},                  // 1226 onEmitting
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1228, Set: 20}}},                  // 1227 onEmitting
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                              // 1228 onEmitting
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1230, Set: 77}}},                  // 1229 jaqFuel
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1231, Set: 78}}},                  // 1230 jaqFuel
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1232, Callee: 142}}},                // 1231 jaqFuel
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                              // 1232 jaqFuel
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1234, Set: 79}}},                  // 1233 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1239, Callee: 58}}},                 // 1234 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1236, Set: 41}}},                  // 1235 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1238, Callee: 58}}},                 // 1236 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1235}}},                             // 1237 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1241}}},                             // 1238 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1237}, {Kind: Step, Target: 1240}}}, // 1239 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1243}}},                             // 1240 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1239}}},                             // 1241 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1244, Set: 41}}},                  // 1242 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1242}, {Kind: Step, Target: 1244}}}, // 1243 codecEncode
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                              // 1244 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1246, Callee: 310}}},                // 1245 encodeRule
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1247, Set: 80}}},                  // 1246 encodeRule
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1248, Set: 81}}},                  // 1247 encodeRule
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                              // 1248 encodeRule
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1250, Set: 82}}},                  // 1249 createResource
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1251, Callee: 307}}},                // 1250 createResource
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                              // 1251 createResource
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1253, Set: 83}}},                  // 1252 uploadResource
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1254, Set: 82}}},                  // 1253 uploadResource
	{Rule: 60, Edges: []Edge{{Kind: Call, Target: 1255, Callee: 316}}},                // 1254 uploadResource
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1256, Set: 84}}},                  // 1255 uploadResource
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1257, Set: 20}}},                  // 1256 uploadResource
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                              // 1257 uploadResource
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1259, Set: 85}}},                  // 1258 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1260, Set: 82}}},                  // 1259 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1261, Callee: 316}}},                // 1260 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1262, Set: 28}}},                  // 1261 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1272, Callee: 151}}},                // 1262 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1264, Set: 38}}},                  // 1263 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1269, Callee: 62}}},                 // 1264 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1266, Set: 41}}},                  // 1265 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1268, Callee: 62}}},                 // 1266 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1265}}},                             // 1267 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1271}}},                             // 1268 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1267}, {Kind: Step, Target: 1270}}}, // 1269 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1273}}},                             // 1270 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1269}}},                             // 1271 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1263}, {Kind: Step, Target: 1273}}}, // 1272 rebindResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                              // 1273 rebindResource
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1275, Set: 86}}},                  // 1274 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1292, Callee: 318}}},                // 1275 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1277, Set: 67}}},                  // 1276 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1292, Callee: 315}}},                // 1277 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1279, Set: 87}}},                  // 1278 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1280, Set: 88}}},                  // 1279 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1292, Callee: 320}}},                // 1280 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1282, Set: 89}}},                  // 1281 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1292, Callee: 330}}},                // 1282 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1284, Set: 90}}},                  // 1283 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1285, Set: 91}}},                  // 1284 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1292, Callee: 331}}},                // 1285 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1287, Set: 92}}},                  // 1286 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1288, Set: 93}}},                  // 1287 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1292, Callee: 335}}},                // 1288 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1290, Set: 94}}},                  // 1289 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1292, Callee: 317}}},                // 1290 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1274}, {Kind: Step, Target: 1276}, {Kind: Step, Target: 1278}, {Kind: Step, Target: 1281}, {Kind: Step, Target: 1283}, {Kind: Step, Target: 1286}, {Kind: Step, Target: 1289}}}, // 1291 rebindUser
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                              // 1292 rebindUser
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1294, Set: 86}}},                  // 1293 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1295, Callee: 307}}},                // 1294 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1300, Callee: 152}}},                // 1295 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1297, Set: 41}}},                  // 1296 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1299, Callee: 152}}},                // 1297 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1296}}},                             // 1298 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1302}}},                             // 1299 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1298}, {Kind: Step, Target: 1301}}}, // 1300 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1304}}},                             // 1301 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1300}}},                             // 1302 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1305, Callee: 64}}},                 // 1303 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1303}, {Kind: Step, Target: 1305}}}, // 1304 createVhost
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                              // 1305 createVhost
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1307, Set: 6}}},                   // 1306 withTls
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1308, Set: 95}}},                  // 1307 withTls
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1310, Callee: 316}}},                // 1308 withTls
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1311, Callee: 151}}},                // 1309 withTls
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1309}, {Kind: Step, Target: 1311}}}, // 1310 withTls
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1311 withTls
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1313, Set: 96}}},                  // 1312 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1314, Callee: 307}}},                // 1313 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1315, Set: 32}}},                  // 1314 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1316, Callee: 318}}},                // 1315 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1317, Set: 97}}},                  // 1316 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1318, Callee: 68}}},                 // 1317 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1324, Set: 54}}},                  // 1318 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1325, Set: 98}}},                  // 1319 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1322, Set: 99}}},                  // 1320 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1323, Callee: 67}}},                 // 1321 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1321}, {Kind: Step, Target: 1323}}}, // 1322 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1325}}},                             // 1323 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1319}, {Kind: Step, Target: 1320}}}, // 1324 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1327}}},                             // 1325 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1328, Callee: 66}}},                 // 1326 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1326}, {Kind: Step, Target: 1328}}}, // 1327 createEndpoint
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1328 createEndpoint
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1344, Set: 10}}},                  // 1329 requirement
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1340, Set: 35}}},                  // 1330 requirement
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1332, Set: 30}}},                  // 1331 requirement
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1337, Callee: 339}}},                // 1332 requirement
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1334, Set: 41}}},                  // 1333 requirement
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1336, Callee: 339}}},                // 1334 requirement
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1333}}},                             // 1335 requirement
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1339}}},                             // 1336 requirement
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1335}, {Kind: Step, Target: 1338}}}, // 1337 requirement
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1341}}},                             // 1338 requirement
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1337}}},                             // 1339 requirement
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1331}, {Kind: Step, Target: 1341}}}, // 1340 requirement
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1345}}},                             // 1341 requirement
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1343, Set: 94}}},                  // 1342 requirement
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1345, Set: 100}}},                 // 1343 requirement
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1330}, {Kind: Step, Target: 1342}}}, // 1344 requirement
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1345 requirement
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1347, Set: 6}}},                   // 1346 withSignaling
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1348, Set: 87}}},                  // 1347 withSignaling
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1349, Set: 88}}},                  // 1348 withSignaling
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1350, Callee: 320}}},                // 1349 withSignaling
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1350 withSignaling
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1352, Set: 20}}},                  // 1351 path
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1352 path
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1354, Set: 87}}},                  // 1353 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1355, Set: 88}}},                  // 1354 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1356, Callee: 307}}},                // 1355 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1357, Set: 101}}},                 // 1356 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1359, Callee: 70}}},                 // 1357 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1360, Callee: 73}}},                 // 1358 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1358}, {Kind: Step, Target: 1360}}}, // 1359 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1361}}},                             // 1360 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1362, Set: 32}}},                  // 1361 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1365, Set: 102}}},                 // 1362 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1364, Set: 103}}},                 // 1363 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1366, Set: 104}}},                 // 1364 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1363}, {Kind: Step, Target: 1366}}}, // 1365 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1368}}},                             // 1366 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1369, Callee: 71}}},                 // 1367 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1367}}},                             // 1368 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1370}}},                             // 1369 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1368}, {Kind: Step, Target: 1371}}}, // 1370 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1372}}},                             // 1371 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1373, Set: 105}}},                 // 1372 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1374, Callee: 144}}},                // 1373 createSignaling
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                              // 1374 createSignaling
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1393, Set: 65}}},                  // 1375 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1393, Set: 106}}},                 // 1376 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1393, Set: 107}}},                 // 1377 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1393, Set: 108}}},                 // 1378 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1393, Set: 66}}},                  // 1379 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1393, Set: 109}}},                 // 1380 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1382, Set: 69}}},                  // 1381 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1383, Set: 70}}},                  // 1382 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1384, Callee: 150}}},                // 1383 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1385, Callee: 155}}},                // 1384 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1386, Set: 110}}},                 // 1385 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1387, Set: 71}}},                  // 1386 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1388, Set: 20}}},                  // 1387 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1389, Set: 111}}},                 // 1388 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1390, Set: 71}}},                  // 1389 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1391, Set: 20}}},                  // 1390 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1393}}},                             // 1391 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1375}, {Kind: Step, Target: 1376}, {Kind: Step, Target: 1377}, {Kind: Step, Target: 1378}, {Kind: Step, Target: 1379}, {Kind: Step, Target: 1380}, {Kind: Step, Target: 1381}}}, // 1392 signalingFormat
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                              // 1393 signalingFormat
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1395, Set: 110}}},                 // 1394 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1396, Set: 73}}},                  // 1395 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1411, Callee: 74}}},                 // 1396 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1398, Set: 111}}},                 // 1397 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1399, Set: 73}}},                  // 1398 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1401, Callee: 74}}},                 // 1399 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1402, Callee: 73}}},                 // 1400 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1400}, {Kind: Step, Target: 1402}}}, // 1401 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1404}}},                             // 1402 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1405, Callee: 72}}},                 // 1403 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1403}, {Kind: Step, Target: 1405}}}, // 1404 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1408}}},                             // 1405 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1407, Set: 103}}},                 // 1406 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1409, Set: 104}}},                 // 1407 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1406}, {Kind: Step, Target: 1409}}}, // 1408 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1411}}},                             // 1409 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1394}, {Kind: Step, Target: 1397}}}, // 1410 signalingStep
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                              // 1411 signalingStep
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1413, Set: 112}}},                 // 1412 capture
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1414, Set: 20}}},                  // 1413 capture
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                              // 1414 capture
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1416, Set: 113}}},                 // 1415 failJaq
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 73}}},                  // 1416 failJaq
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1418, Callee: 74}}},                 // 1417 failJaq
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                              // 1418 failJaq
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1424, Set: 20}}},                  // 1419 programs
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 41}}},                  // 1420 programs
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1423, Set: 20}}},                  // 1421 programs
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1420}}},                             // 1422 programs
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1426}}},                             // 1423 programs
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1422}, {Kind: Step, Target: 1425}}}, // 1424 programs
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                              // 1425 programs
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1424}}},                             // 1426 programs
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1428, Set: 114}}},                 // 1427 createBranch
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1429, Callee: 307}}},                // 1428 createBranch
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1430, Set: 39}}},                  // 1429 createBranch
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1431, Callee: 311}}},                // 1430 createBranch
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1432, Set: 115}}},                 // 1431 createBranch
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1434, Callee: 144}}},                // 1432 createBranch
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1435, Callee: 76}}},                 // 1433 createBranch
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1433}, {Kind: Step, Target: 1435}}}, // 1434 createBranch
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                              // 1435 createBranch
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1437, Set: 77}}},                  // 1436 branchLimit
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1438, Set: 116}}},                 // 1437 branchLimit
	{Rule: 76, Edges: []Edge{{Kind: Call, Target: 1439, Callee: 142}}},                // 1438 branchLimit
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1440, Set: 117}}},                 // 1439 branchLimit
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1441, Set: 118}}},                 // 1440 branchLimit
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                              // 1441 branchLimit
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1443, Set: 119}}},                 // 1442 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1444, Callee: 308}}},                // 1443 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1445, Set: 39}}},                  // 1444 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1446, Callee: 311}}},                // 1445 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1449, Callee: 163}}},                // 1446 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1448, Set: 120}}},                 // 1447 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1450, Callee: 142}}},                // 1448 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1447}, {Kind: Step, Target: 1450}}}, // 1449 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1452}}},                             // 1450 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1453, Callee: 78}}},                 // 1451 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1451}, {Kind: Step, Target: 1453}}}, // 1452 createRelay
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                              // 1453 createRelay
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1455, Set: 6}}},                   // 1454 materializedState
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1456, Set: 121}}},                 // 1455 materializedState
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1457, Set: 122}}},                 // 1456 materializedState
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1458, Set: 123}}},                 // 1457 materializedState
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1459, Set: 124}}},                 // 1458 materializedState
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1460, Set: 125}}},                 // 1459 materializedState
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1460 materializedState
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1462, Set: 119}}},                 // 1461 alterRelay
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1463, Callee: 322}}},                // 1462 alterRelay
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1468, Callee: 80}}},                 // 1463 alterRelay
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1465, Set: 41}}},                  // 1464 alterRelay
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1467, Callee: 80}}},                 // 1465 alterRelay
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1464}}},                             // 1466 alterRelay
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1470}}},                             // 1467 alterRelay
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1466}, {Kind: Step, Target: 1469}}}, // 1468 alterRelay
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1469 alterRelay
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1468}}},                             // 1470 alterRelay
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1472, Set: 16}}},                  // 1471 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1473, Set: 120}}},                 // 1472 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1489, Callee: 142}}},                // 1473 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1475, Set: 16}}},                  // 1474 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1476, Set: 39}}},                  // 1475 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1489, Callee: 311}}},                // 1476 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1478, Set: 16}}},                  // 1477 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1489, Callee: 163}}},                // 1478 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1480, Set: 16}}},                  // 1479 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1481, Set: 121}}},                 // 1480 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1482, Set: 122}}},                 // 1481 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1483, Set: 123}}},                 // 1482 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1484, Set: 124}}},                 // 1483 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1489, Set: 125}}},                 // 1484 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1486, Set: 52}}},                  // 1485 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1487, Set: 121}}},                 // 1486 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1489, Set: 122}}},                 // 1487 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1471}, {Kind: Step, Target: 1474}, {Kind: Step, Target: 1477}, {Kind: Step, Target: 1479}, {Kind: Step, Target: 1485}}}, // 1488 relayOperation
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1489 relayOperation
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1491, Set: 94}}},                  // 1490 createClient
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1492, Callee: 307}}},                // 1491 createClient
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1493, Set: 54}}},                  // 1492 createClient
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1495, Callee: 82}}},                 // 1493 createClient
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1496, Callee: 83}}},                 // 1494 createClient
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1494}, {Kind: Step, Target: 1496}}}, // 1495 createClient
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1497}}},                             // 1496 createClient
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1498, Callee: 155}}},                // 1497 createClient
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1498 createClient
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 126}}},                 // 1499 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 127}}},                 // 1500 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 128}}},                 // 1501 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 98}}},                  // 1502 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 129}}},                 // 1503 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 130}}},                 // 1504 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 131}}},                 // 1505 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 132}}},                 // 1506 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 133}}},                 // 1507 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 134}}},                 // 1508 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 135}}},                 // 1509 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 136}}},                 // 1510 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 137}}},                 // 1511 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 138}}},                 // 1512 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 139}}},                 // 1513 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 140}}},                 // 1514 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 141}}},                 // 1515 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 142}}},                 // 1516 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 143}}},                 // 1517 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 72}}},                  // 1518 clientType
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1521, Set: 99}}},                  // 1519 clientType
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1522, Callee: 67}}},                 // 1520 clientType
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1520}, {Kind: Step, Target: 1522}}}, // 1521 clientType
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1524}}},                             // 1522 clientType
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1499}, {Kind: Step, Target: 1500}, {Kind: Step, Target: 1501}, {Kind: Step, Target: 1502}, {Kind: Step, Target: 1503}, {Kind: Step, Target: 1504}, {Kind: Step, Target: 1505}, {Kind: Step, Target: 1506}, {Kind: Step, Target: 1507}, {Kind: Step, Target: 1508}, {Kind: Step, Target: 1509}, {Kind: Step, Target: 1510}, {Kind: Step, Target: 1511}, {Kind: Step, Target: 1512}, {Kind: Step, Target: 1513}, {Kind: Step, Target: 1514}, {Kind: Step, Target: 1515}, {Kind: Step, Target: 1516}, {Kind: Step, Target: 1517}, {Kind: Step, Target: 1518}, {Kind: Step, Target: 1519}}}, // 1523 clientType
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1524 clientType
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1526, Set: 144}}},                 // 1525 mount
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1528, Callee: 316}}},                // 1526 mount
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1529, Callee: 151}}},                // 1527 mount
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1527}, {Kind: Step, Target: 1529}}}, // 1528 mount
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1529 mount
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1531, Set: 9}}},                   // 1530 createPlacement
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1532, Callee: 307}}},                // 1531 createPlacement
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1533, Set: 30}}},                  // 1532 createPlacement
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1534, Callee: 85}}},                 // 1533 createPlacement
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1535, Set: 28}}},                  // 1534 createPlacement
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1536, Callee: 86}}},                 // 1535 createPlacement
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1539, Callee: 10}}},                 // 1536 createPlacement
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1538, Set: 145}}},                 // 1537 createPlacement
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1540, Callee: 142}}},                // 1538 createPlacement
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1537}, {Kind: Step, Target: 1540}}}, // 1539 createPlacement
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1540 createPlacement
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1546, Callee: 337}}},                // 1541 nodeMembers
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1543, Set: 41}}},                  // 1542 nodeMembers
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1545, Callee: 337}}},                // 1543 nodeMembers
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1542}}},                             // 1544 nodeMembers
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1548}}},                             // 1545 nodeMembers
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1544}, {Kind: Step, Target: 1547}}}, // 1546 nodeMembers
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1547 nodeMembers
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1546}}},                             // 1548 nodeMembers
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1554, Callee: 337}}},                // 1549 nodeTargets
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1551, Set: 41}}},                  // 1550 nodeTargets
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1553, Callee: 337}}},                // 1551 nodeTargets
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1550}}},                             // 1552 nodeTargets
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1556}}},                             // 1553 nodeTargets
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1552}, {Kind: Step, Target: 1555}}}, // 1554 nodeTargets
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1555 nodeTargets
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1554}}},                             // 1556 nodeTargets
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1558, Set: 9}}},                   // 1557 alterPlacement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1559, Callee: 334}}},                // 1558 alterPlacement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1564, Callee: 88}}},                 // 1559 alterPlacement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1561, Set: 41}}},                  // 1560 alterPlacement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1563, Callee: 88}}},                 // 1561 alterPlacement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1560}}},                             // 1562 alterPlacement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1566}}},                             // 1563 alterPlacement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1562}, {Kind: Step, Target: 1565}}}, // 1564 alterPlacement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1565 alterPlacement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1564}}},                             // 1566 alterPlacement
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1568, Set: 16}}},                  // 1567 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1569, Set: 146}}},                 // 1568 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1585, Callee: 10}}},                 // 1569 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1571, Set: 16}}},                  // 1570 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1572, Set: 145}}},                 // 1571 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1585, Callee: 142}}},                // 1572 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1574, Set: 52}}},                  // 1573 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1585, Set: 145}}},                 // 1574 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1576, Set: 16}}},                  // 1575 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1577, Set: 30}}},                  // 1576 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1578, Callee: 85}}},                 // 1577 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1579, Set: 28}}},                  // 1578 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1580, Callee: 86}}},                 // 1579 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1585}}},                             // 1580 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1582, Set: 53}}},                  // 1581 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1583, Set: 28}}},                  // 1582 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1585, Callee: 307}}},                // 1583 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1567}, {Kind: Step, Target: 1570}, {Kind: Step, Target: 1573}, {Kind: Step, Target: 1575}, {Kind: Step, Target: 1581}}}, // 1584 placementOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                                                                                      // 1585 placementOperation
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1587, Set: 92}}},                                                                          // 1586 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1588, Set: 93}}},                                                                          // 1587 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1589, Callee: 307}}},                                                                        // 1588 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1590, Set: 147}}},                                                                         // 1589 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1591, Callee: 310}}},                                                                        // 1590 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1592, Set: 30}}},                                                                          // 1591 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1593, Callee: 150}}},                                                                        // 1592 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1594, Set: 97}}},                                                                          // 1593 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1595, Set: 20}}},                                                                          // 1594 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1596, Set: 148}}},                                                                         // 1595 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1597, Set: 70}}},                                                                          // 1596 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1598, Callee: 315}}},                                                                        // 1597 createHashMap
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                                                                                      // 1598 createHashMap
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 149}}},                                                                         // 1599 lookup
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1601, Callee: 335}}},                                                                        // 1600 lookup
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1602, Set: 147}}},                                                                         // 1601 lookup
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1603, Callee: 149}}},                                                                        // 1602 lookup
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                                                                                      // 1603 lookup
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1605, Set: 150}}},                                                                         // 1604 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1606, Callee: 307}}},                                                                        // 1605 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1607, Set: 6}}},                                                                           // 1606 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1608, Set: 151}}},                                                                         // 1607 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1609, Set: 152}}},                                                                         // 1608 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1610, Set: 40}}},                                                                          // 1609 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1615, Callee: 92}}},                                                                         // 1610 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1612, Set: 41}}},                                                                          // 1611 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1614, Callee: 92}}},                                                                         // 1612 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1611}}},                                                                                     // 1613 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1617}}},                                                                                     // 1614 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1613}, {Kind: Step, Target: 1616}}},                                                         // 1615 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1618}}},                                                                                     // 1616 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1615}}},                                                                                     // 1617 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1619, Set: 42}}},                                                                          // 1618 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1620, Set: 153}}},                                                                         // 1619 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1622, Callee: 30}}},                                                                         // 1620 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1623, Set: 43}}},                                                                          // 1621 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1621}, {Kind: Step, Target: 1623}}},                                                         // 1622 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1625}}},                                                                                     // 1623 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1626, Set: 154}}},                                                                         // 1624 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1624}, {Kind: Step, Target: 1626}}},                                                         // 1625 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1627}}},                                                                                     // 1626 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1628, Set: 155}}},                                                                         // 1627 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1629, Set: 20}}},                                                                          // 1628 createUdf
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                                                                                      // 1629 createUdf
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1631, Callee: 307}}},                                                                        // 1630 udfArgument
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1633, Callee: 30}}},                                                                         // 1631 udfArgument
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1634, Set: 43}}},                                                                          // 1632 udfArgument
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1632}, {Kind: Step, Target: 1634}}},                                                         // 1633 udfArgument
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                                                                                      // 1634 udfArgument
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1636, Set: 156}}},                                                                         // 1635 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1637, Callee: 307}}},                                                                        // 1636 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1638, Set: 28}}},                                                                          // 1637 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1640, Callee: 322}}},                                                                        // 1638 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1641, Set: 157}}},                                                                         // 1639 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1639}, {Kind: Step, Target: 1641}}},                                                         // 1640 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1643}}},                                                                                     // 1641 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1644, Callee: 94}}},                                                                         // 1642 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1642}, {Kind: Step, Target: 1644}}},                                                         // 1643 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1646}}},                                                                                     // 1644 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1647, Callee: 162}}},                                                                        // 1645 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1645}, {Kind: Step, Target: 1647}}},                                                         // 1646 createSubscription
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                                                                                      // 1647 createSubscription
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1649, Set: 158}}},                                                                         // 1648 sampleRate
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1650, Set: 159}}},                                                                         // 1649 sampleRate
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1651, Set: 22}}},                                                                          // 1650 sampleRate
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1652, Set: 23}}},                                                                          // 1651 sampleRate
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                                                                                      // 1652 sampleRate
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1654, Set: 160}}},                                                                         // 1653 deleteSubscription
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1655, Set: 156}}},                                                                         // 1654 deleteSubscription
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1656, Callee: 341}}},                                                                        // 1655 deleteSubscription
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                                                                                      // 1656 deleteSubscription
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1662, Set: 52}}},                                                                          // 1657 dropStatement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1663, Callee: 108}}},                                                                        // 1658 dropStatement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1663, Callee: 98}}},                                                                         // 1659 dropStatement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1663, Callee: 19}}},                                                                         // 1660 dropStatement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1663, Callee: 25}}},                                                                         // 1661 dropStatement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1658}, {Kind: Step, Target: 1659}, {Kind: Step, Target: 1660}, {Kind: Step, Target: 1661}}}, // 1662 dropStatement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                                                                                      // 1663 dropStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1680, Set: 161}}},                                                                         // 1664 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1666, Set: 1}}},                                                                           // 1665 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1681, Callee: 98}}},                                                                         // 1666 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1668, Set: 33}}},                                                                          // 1667 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 162}}},                                                                         // 1668 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 163}}},                                                                         // 1669 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 164}}},                                                                         // 1670 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 165}}},                                                                         // 1671 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 166}}},                                                                         // 1672 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 167}}},                                                                         // 1673 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1681, Callee: 23}}},                                                                         // 1674 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1676, Set: 119}}},                                                                         // 1675 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1677, Callee: 322}}},                                                                        // 1676 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1678, Set: 121}}},                                                                         // 1677 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1679, Set: 122}}},                                                                         // 1678 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1681}}},                                                                                     // 1679 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1665}, {Kind: Step, Target: 1667}, {Kind: Step, Target: 1669}, {Kind: Step, Target: 1670}, {Kind: Step, Target: 1671}, {Kind: Step, Target: 1672}, {Kind: Step, Target: 1673}, {Kind: Step, Target: 1674}, {Kind: Step, Target: 1675}}}, // 1680 showStatement
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                              // 1681 showStatement
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1683, Set: 39}}},                  // 1682 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 311}}},                // 1683 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 57}}},                  // 1684 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1686, Set: 65}}},                  // 1685 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1687, Set: 39}}},                  // 1686 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 312}}},                // 1687 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1689, Set: 57}}},                  // 1688 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1690, Set: 66}}},                  // 1689 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1691, Set: 39}}},                  // 1690 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 313}}},                // 1691 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1693, Set: 57}}},                  // 1692 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1694, Set: 59}}},                  // 1693 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1695, Set: 39}}},                  // 1694 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 314}}},                // 1695 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1697, Set: 67}}},                  // 1696 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 315}}},                // 1697 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 94}}},                  // 1698 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 317}}},                // 1699 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1701, Set: 86}}},                  // 1700 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 318}}},                // 1701 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1703, Set: 96}}},                  // 1702 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 319}}},                // 1703 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1705, Set: 114}}},                 // 1704 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 321}}},                // 1705 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1707, Set: 119}}},                 // 1706 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 322}}},                // 1707 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1710, Callee: 259}}},                // 1708 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1708}, {Kind: Step, Target: 1710}}}, // 1709 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1711}}},                             // 1710 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1712, Set: 168}}},                 // 1711 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 323}}},                // 1712 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1714, Set: 169}}},                 // 1713 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 325}}},                // 1714 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1716, Set: 170}}},                 // 1715 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 326}}},                // 1716 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1718, Set: 171}}},                 // 1717 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1719, Set: 91}}},                  // 1718 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 328}}},                // 1719 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1721, Set: 172}}},                 // 1720 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 333}}},                // 1721 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 87}}},                  // 1722 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1724, Set: 88}}},                  // 1723 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 320}}},                // 1724 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 173}}},                 // 1725 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 324}}},                // 1726 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 174}}},                 // 1727 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 327}}},                // 1728 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1730, Set: 175}}},                 // 1729 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 329}}},                // 1730 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1732, Set: 89}}},                  // 1731 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 330}}},                // 1732 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 90}}},                  // 1733 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1735, Set: 91}}},                  // 1734 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 331}}},                // 1735 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1737, Set: 176}}},                 // 1736 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 332}}},                // 1737 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1739, Set: 9}}},                   // 1738 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 334}}},                // 1739 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1741, Set: 92}}},                  // 1740 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1742, Set: 93}}},                  // 1741 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 335}}},                // 1742 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1744, Set: 150}}},                 // 1743 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 336}}},                // 1744 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1682}, {Kind: Step, Target: 1684}, {Kind: Step, Target: 1688}, {Kind: Step, Target: 1692}, {Kind: Step, Target: 1696}, {Kind: Step, Target: 1698}, {Kind: Step, Target: 1700}, {Kind: Step, Target: 1702}, {Kind: Step, Target: 1704}, {Kind: Step, Target: 1706}, {Kind: Step, Target: 1709}, {Kind: Step, Target: 1713}, {Kind: Step, Target: 1715}, {Kind: Step, Target: 1717}, {Kind: Step, Target: 1720}, {Kind: Step, Target: 1722}, {Kind: Step, Target: 1725}, {Kind: Step, Target: 1727}, {Kind: Step, Target: 1729}, {Kind: Step, Target: 1731}, {Kind: Step, Target: 1733}, {Kind: Step, Target: 1736}, {Kind: Step, Target: 1738}, {Kind: Step, Target: 1740}, {Kind: Step, Target: 1743}}}, // 1745 modelRef
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                              // 1746 modelRef
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1775, Set: 177}}},                 // 1747 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1776, Set: 4}}},                   // 1748 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1750, Set: 119}}},                 // 1749 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1752, Callee: 322}}},                // 1750 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1753, Callee: 101}}},                // 1751 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1751}, {Kind: Step, Target: 1753}}}, // 1752 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1776}}},                             // 1753 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1776, Callee: 100}}},                // 1754 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1756, Set: 90}}},                  // 1755 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1757, Set: 91}}},                  // 1756 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1759, Callee: 331}}},                // 1757 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1760, Callee: 104}}},                // 1758 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1758}, {Kind: Step, Target: 1760}}}, // 1759 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1776}}},                             // 1760 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1762, Set: 82}}},                  // 1761 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1765, Callee: 316}}},                // 1762 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1764, Set: 84}}},                  // 1763 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1766, Callee: 142}}},                // 1764 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1763}, {Kind: Step, Target: 1766}}}, // 1765 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1776}}},                             // 1766 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1776, Callee: 103}}},                // 1767 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1769, Set: 178}}},                 // 1768 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1776, Callee: 110}}},                // 1769 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1771, Set: 179}}},                 // 1770 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1773, Set: 20}}},                  // 1771 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1774, Callee: 104}}},                // 1772 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1772}, {Kind: Step, Target: 1774}}}, // 1773 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1776}}},                             // 1774 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1748}, {Kind: Step, Target: 1749}, {Kind: Step, Target: 1754}, {Kind: Step, Target: 1755}, {Kind: Step, Target: 1761}, {Kind: Step, Target: 1767}, {Kind: Step, Target: 1768}, {Kind: Step, Target: 1770}}}, // 1775 describeStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                               // 1776 describeStatement
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1779, Callee: 259}}},                // 1777 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1777}, {Kind: Step, Target: 1779}}}, // 1778 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1780}}},                             // 1779 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1781, Set: 168}}},                 // 1780 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1807, Callee: 323}}},                // 1781 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1783, Set: 173}}},                 // 1782 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1807, Callee: 324}}},                // 1783 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1785, Set: 96}}},                  // 1784 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1807, Callee: 319}}},                // 1785 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1787, Set: 169}}},                 // 1786 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1807, Callee: 325}}},                // 1787 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1789, Set: 170}}},                 // 1788 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1807, Callee: 326}}},                // 1789 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1791, Set: 174}}},                 // 1790 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1807, Callee: 327}}},                // 1791 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1793, Set: 175}}},                 // 1792 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1807, Callee: 329}}},                // 1793 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 172}}},                 // 1794 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1807, Callee: 333}}},                // 1795 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1797, Set: 171}}},                 // 1796 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1798, Set: 91}}},                  // 1797 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1807, Callee: 328}}},                // 1798 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1800, Set: 92}}},                  // 1799 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1801, Set: 93}}},                  // 1800 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1807, Callee: 335}}},                // 1801 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 9}}},                   // 1802 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1807, Callee: 334}}},                // 1803 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1805, Set: 150}}},                 // 1804 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1807, Callee: 336}}},                // 1805 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1778}, {Kind: Step, Target: 1782}, {Kind: Step, Target: 1784}, {Kind: Step, Target: 1786}, {Kind: Step, Target: 1788}, {Kind: Step, Target: 1790}, {Kind: Step, Target: 1792}, {Kind: Step, Target: 1794}, {Kind: Step, Target: 1796}, {Kind: Step, Target: 1799}, {Kind: Step, Target: 1802}, {Kind: Step, Target: 1804}}}, // 1806 describedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1807 describedModel
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1809, Set: 180}}},                 // 1808 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1818, Set: 40}}},                  // 1809 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1815, Callee: 102}}},                // 1810 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1812, Set: 41}}},                  // 1811 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1814, Callee: 102}}},                // 1812 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1811}}},                             // 1813 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1817}}},                             // 1814 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1813}, {Kind: Step, Target: 1816}}}, // 1815 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1819}}},                             // 1816 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1815}}},                             // 1817 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1810}, {Kind: Step, Target: 1819}}}, // 1818 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1820}}},                             // 1819 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1821, Set: 42}}},                  // 1820 branchBindings
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1821 branchBindings
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1823, Callee: 310}}},                // 1822 branchBinding
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1824, Set: 181}}},                 // 1823 branchBinding
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1825, Callee: 149}}},                // 1824 branchBinding
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1825 branchBinding
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1828, Set: 182}}},                 // 1826 describeTransaction
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1829, Set: 20}}},                  // 1827 describeTransaction
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1827}, {Kind: Step, Target: 1829}}}, // 1828 describeTransaction
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1832}}},                             // 1829 describeTransaction
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1831, Set: 183}}},                 // 1830 describeTransaction
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1833, Callee: 142}}},                // 1831 describeTransaction
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1830}, {Kind: Step, Target: 1833}}}, // 1832 describeTransaction
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1835}}},                             // 1833 describeTransaction
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1836, Callee: 104}}},                // 1834 describeTransaction
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1834}, {Kind: Step, Target: 1836}}}, // 1835 describeTransaction
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1836 describeTransaction
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1838, Set: 101}}},                 // 1837 formatSelector
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1839, Set: 184}}},                 // 1838 formatSelector
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1839 formatSelector
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1841, Set: 185}}},                 // 1840 cordonNode
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1842, Set: 186}}},                 // 1841 cordonNode
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 342}}},                // 1842 cordonNode
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 1843 cordonNode
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1845, Set: 187}}},                 // 1844 uncordonNode
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1846, Set: 186}}},                 // 1845 uncordonNode
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1847, Callee: 342}}},                // 1846 uncordonNode
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 1847 uncordonNode
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1849, Set: 188}}},                 // 1848 drainNode
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1850, Set: 186}}},                 // 1849 drainNode
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1851, Callee: 342}}},                // 1850 drainNode
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 1851 drainNode
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1853, Set: 186}}},                 // 1852 dropNode
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1854, Callee: 342}}},                // 1853 dropNode
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 1854 dropNode
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1856, Set: 189}}},                 // 1855 relocate
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1857, Callee: 110}}},                // 1856 relocate
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 1857 relocate
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 1865, Callee: 111}}},                // 1858 relocation
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1860, Set: 30}}},                  // 1859 relocation
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 1861, Callee: 111}}},                // 1860 relocation
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1862, Set: 28}}},                  // 1861 relocation
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 1863, Callee: 111}}},                // 1862 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1865}}},                             // 1863 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1858}, {Kind: Step, Target: 1859}}}, // 1864 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1866}}},                             // 1865 relocation
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1867, Set: 190}}},                 // 1866 relocation
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1868, Set: 186}}},                 // 1867 relocation
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 1869, Callee: 342}}},                // 1868 relocation
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 1879, Callee: 112}}},                // 1869 relocation
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1872, Set: 41}}},                  // 1870 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1870}, {Kind: Step, Target: 1872}}}, // 1871 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1873}}},                             // 1872 relocation
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1874, Set: 38}}},                  // 1873 relocation
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 1875, Callee: 113}}},                // 1874 relocation
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 1876, Callee: 112}}},                // 1875 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1878}}},                             // 1876 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1871}}},                             // 1877 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1881}}},                             // 1878 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1877}, {Kind: Step, Target: 1880}}}, // 1879 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 1880 relocation
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1879}}},                             // 1881 relocation
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 1887, Callee: 113}}},                // 1882 members
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1884, Set: 41}}},                  // 1883 members
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 1886, Callee: 113}}},                // 1884 members
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1883}}},                             // 1885 members
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1889}}},                             // 1886 members
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1885}, {Kind: Step, Target: 1888}}}, // 1887 members
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 1888 members
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1887}}},                             // 1889 members
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1891, Set: 191}}},                 // 1890 preferences
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1892, Set: 192}}},                 // 1891 preferences
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 1892 preferences
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1894, Set: 168}}},                 // 1893 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1923, Callee: 323}}},                // 1894 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1896, Set: 173}}},                 // 1895 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1923, Callee: 324}}},                // 1896 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1898, Set: 176}}},                 // 1897 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1923, Callee: 332}}},                // 1898 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1900, Set: 169}}},                 // 1899 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1923, Callee: 325}}},                // 1900 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1902, Set: 170}}},                 // 1901 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1923, Callee: 326}}},                // 1902 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1904, Set: 175}}},                 // 1903 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1923, Callee: 329}}},                // 1904 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1906, Set: 174}}},                 // 1905 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1923, Callee: 327}}},                // 1906 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1908, Set: 171}}},                 // 1907 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1909, Set: 91}}},                  // 1908 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1923, Callee: 328}}},                // 1909 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1911, Set: 89}}},                  // 1910 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1923, Callee: 330}}},                // 1911 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1913, Set: 90}}},                  // 1912 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1914, Set: 91}}},                  // 1913 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1923, Callee: 331}}},                // 1914 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1916, Set: 172}}},                 // 1915 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1923, Callee: 333}}},                // 1916 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1918, Set: 92}}},                  // 1917 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1919, Set: 93}}},                  // 1918 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1923, Callee: 335}}},                // 1919 member
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1921, Set: 119}}},                 // 1920 member
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1923, Callee: 322}}},                // 1921 member
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1893}, {Kind: Step, Target: 1895}, {Kind: Step, Target: 1897}, {Kind: Step, Target: 1899}, {Kind: Step, Target: 1901}, {Kind: Step, Target: 1903}, {Kind: Step, Target: 1905}, {Kind: Step, Target: 1907}, {Kind: Step, Target: 1910}, {Kind: Step, Target: 1912}, {Kind: Step, Target: 1915}, {Kind: Step, Target: 1917}, {Kind: Step, Target: 1920}}}, // 1922 member
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                                                                                      // 1923 member
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 1925, Set: 193}}},                                                                         // 1924 useDomain
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1926, Callee: 338}}},                                                                        // 1925 useDomain
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                                                                                      // 1926 useDomain
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 1928, Set: 194}}},                                                                         // 1927 listDomains
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 1929, Set: 195}}},                                                                         // 1928 listDomains
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                                                                                      // 1929 listDomains
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 1931, Set: 196}}},                                                                         // 1930 begin
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                                                                                      // 1931 begin
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 1933, Set: 197}}},                                                                         // 1932 commit
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                                                                                      // 1933 commit
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 1935, Set: 198}}},                                                                         // 1934 revert
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                                                                                      // 1935 revert
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 1937, Set: 199}}},                                                                         // 1936 attachTransaction
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 1938, Set: 182}}},                                                                         // 1937 attachTransaction
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 1939, Set: 20}}},                                                                          // 1938 attachTransaction
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                                                                                      // 1939 attachTransaction
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1946, Set: 179}}},                                                                         // 1940 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1947, Set: 33}}},                                                                          // 1941 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1944, Set: 4}}},                                                                           // 1942 backup
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 1945, Callee: 338}}},                                                                        // 1943 backup
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1943}, {Kind: Step, Target: 1945}}},                                                         // 1944 backup
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1947}}},                                                                                     // 1945 backup
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1941}, {Kind: Step, Target: 1942}}},                                                         // 1946 backup
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1948}}},                                                                                     // 1947 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1949, Set: 28}}},                                                                          // 1948 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1952, Set: 20}}},                                                                          // 1949 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1951, Set: 200}}},                                                                         // 1950 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1953, Set: 201}}},                                                                         // 1951 backup
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1950}, {Kind: Step, Target: 1953}}},                                                         // 1952 backup
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1960}}},                                                                                     // 1953 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1955, Set: 200}}},                                                                         // 1954 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1961, Set: 122}}},                                                                         // 1955 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1957, Set: 200}}},                                                                         // 1956 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1961, Set: 202}}},                                                                         // 1957 backup
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1959, Set: 105}}},                                                                         // 1958 backup
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 1961, Callee: 144}}},                                                                        // 1959 backup
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1954}, {Kind: Step, Target: 1956}, {Kind: Step, Target: 1958}, {Kind: Step, Target: 1961}}}, // 1960 backup
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                                                                                      // 1961 backup
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1963, Set: 203}}},                                                                         // 1962 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1964, Set: 33}}},                                                                          // 1963 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1965, Set: 30}}},                                                                          // 1964 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1967, Set: 20}}},                                                                          // 1965 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1968, Set: 204}}},                                                                         // 1966 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1966}, {Kind: Step, Target: 1968}}},                                                         // 1967 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1973}}},                                                                                     // 1968 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1970, Set: 32}}},                                                                          // 1969 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1971, Set: 205}}},                                                                         // 1970 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1972, Set: 25}}},                                                                          // 1971 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1974, Set: 206}}},                                                                         // 1972 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1969}, {Kind: Step, Target: 1974}}},                                                         // 1973 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1975}}},                                                                                     // 1974 restore
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 1991, Callee: 122}}},                                                                        // 1975 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1977, Set: 203}}},                                                                         // 1976 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1978, Set: 4}}},                                                                           // 1977 restore
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 1981, Callee: 307}}},                                                                        // 1978 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1980, Set: 80}}},                                                                          // 1979 restore
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 307}}},                                                                        // 1980 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1979}, {Kind: Step, Target: 1982}}},                                                         // 1981 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1983}}},                                                                                     // 1982 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1984, Set: 30}}},                                                                          // 1983 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1986, Set: 20}}},                                                                          // 1984 restore
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1987, Set: 204}}},                                                                         // 1985 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1985}, {Kind: Step, Target: 1987}}},                                                         // 1986 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1988}}},                                                                                     // 1987 restore
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 1989, Callee: 122}}},                                                                        // 1988 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1991}}},                                                                                     // 1989 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1962}, {Kind: Step, Target: 1976}}},                                                         // 1990 restore
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                                                                                      // 1991 restore
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 1993, Set: 207}}},                                                                         // 1992 restoreOptions
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 1995, Set: 208}}},                                                                         // 1993 restoreOptions
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1992}, {Kind: Step, Target: 1995}}},                                                         // 1994 restoreOptions
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2001}}},                                                                                     // 1995 restoreOptions
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 1997, Set: 200}}},                                                                         // 1996 restoreOptions
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2002, Set: 122}}},                                                                         // 1997 restoreOptions
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 1999, Set: 200}}},                                                                         // 1998 restoreOptions
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2000, Set: 209}}},                                                                         // 1999 restoreOptions
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2002, Set: 210}}},                                                                         // 2000 restoreOptions
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1996}, {Kind: Step, Target: 1998}, {Kind: Step, Target: 2002}}},                             // 2001 restoreOptions
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                                                                                      // 2002 restoreOptions
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2004}}},                                                                                     // 2003 expr
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2008, Callee: 124}}},                                                                        // 2004 expr
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2006, Set: 211}}},                                                                         // 2005 expr
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2008, Callee: 123, Tight: true}}},                                                           // 2006 expr
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2003}, {Kind: Step, Target: 2005}}},                                                         // 2007 expr
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2029}}},                                                                                     // 2008 expr
	{Rule: 123, Edges: []Edge{{Kind: Loop, Target: 2010}}},                                                                                     // 2009 expr
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2011, Set: 212}}},                                                                         // 2010 expr
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2028, Callee: 123, Tight: true}}},                                                           // 2011 expr
	{Rule: 123, Edges: []Edge{{Kind: Loop, Target: 2013}}},                                                                                     // 2012 expr
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2014, Set: 213}}},                                                                         // 2013 expr
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2028, Callee: 123, Tight: true}}},                                                           // 2014 expr
	{Rule: 123, Edges: []Edge{{Kind: Loop, Target: 2016}}},                                                                                     // 2015 expr
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2017, Set: 214}}},                                                                         // 2016 expr
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2028, Callee: 123, Tight: true}}},                                                           // 2017 expr
	{Rule: 123, Edges: []Edge{{Kind: Loop, Target: 2019}}},                                                                                     // 2018 expr
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2020, Set: 215}}},                                                                         // 2019 expr
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2028, Callee: 123, Tight: true}}},                                                           // 2020 expr
	{Rule: 123, Edges: []Edge{{Kind: Loop, Target: 2022}}},                                                                                     // 2021 expr
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2023, Set: 216}}},                                                                         // 2022 expr
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2028, Callee: 123, Tight: true}}},                                                           // 2023 expr
	{Rule: 123, Edges: []Edge{{Kind: Loop, Target: 2025}}},                                                                                     // 2024 expr
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2026, Set: 80}}},                                                                          // 2025 expr
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2028, Callee: 139}}},                                                                        // 2026 expr
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2009}, {Kind: Step, Target: 2012}, {Kind: Step, Target: 2015}, {Kind: Step, Target: 2018}, {Kind: Step, Target: 2021}, {Kind: Step, Target: 2024}}}, // 2027 expr
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2031}}},                             // 2028 expr
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2027}, {Kind: Step, Target: 2030}}}, // 2029 expr
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2030 expr
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2029}}},                             // 2031 expr
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2044, Callee: 125}}},                // 2032 primary
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2044, Callee: 126}}},                // 2033 primary
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2044, Callee: 127}}},                // 2034 primary
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2044, Callee: 130}}},                // 2035 primary
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2044, Callee: 131}}},                // 2036 primary
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2044, Callee: 132}}},                // 2037 primary
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2044, Callee: 135}}},                // 2038 primary
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2040, Set: 40}}},                  // 2039 primary
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2041, Callee: 123}}},                // 2040 primary
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2042, Set: 42}}},                  // 2041 primary
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2044}}},                             // 2042 primary
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2032}, {Kind: Step, Target: 2033}, {Kind: Step, Target: 2034}, {Kind: Step, Target: 2035}, {Kind: Step, Target: 2036}, {Kind: Step, Target: 2037}, {Kind: Step, Target: 2038}, {Kind: Step, Target: 2039}}}, // 2043 primary
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                                                          // 2044 primary
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2046, Set: 217}}},                                             // 2045 literal
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                                                          // 2046 literal
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2048, Set: 150}}},                                             // 2047 udfCall
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2049, Set: 218}}},                                             // 2048 udfCall
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2050, Callee: 305}}},                                            // 2049 udfCall
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2051, Set: 40}}},                                              // 2050 udfCall
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2052, Callee: 129}}},                                            // 2051 udfCall
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2053, Set: 42}}},                                              // 2052 udfCall
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                                                          // 2053 udfCall
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2055, Callee: 128}}},                                            // 2054 call
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2056, Set: 40}}},                                              // 2055 call
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2057, Callee: 129}}},                                            // 2056 call
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2058, Set: 42}}},                                              // 2057 call
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                                                          // 2058 call
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2060, Callee: 305}}},                                            // 2059 functionName
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                          // 2060 functionName
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2066, Callee: 123}}},                                            // 2061 arguments
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2063, Set: 41}}},                                              // 2062 arguments
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2065, Callee: 123}}},                                            // 2063 arguments
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2062}}},                                                         // 2064 arguments
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2068}}},                                                         // 2065 arguments
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2064}, {Kind: Step, Target: 2067}}},                             // 2066 arguments
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2070}}},                                                         // 2067 arguments
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2066}}},                                                         // 2068 arguments
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2071, Set: 41}}},                                              // 2069 arguments
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2069}, {Kind: Step, Target: 2071}}},                             // 2070 arguments
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2073}}},                                                         // 2071 arguments
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2061}, {Kind: Step, Target: 2073}}},                             // 2072 arguments
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                          // 2073 arguments
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2075, Set: 219}}},                                             // 2074 array
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2080, Callee: 123}}},                                            // 2075 array
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2077, Set: 41}}},                                              // 2076 array
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2079, Callee: 123}}},                                            // 2077 array
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2076}}},                                                         // 2078 array
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2082}}},                                                         // 2079 array
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2078}, {Kind: Step, Target: 2081}}},                             // 2080 array
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2084}}},                                                         // 2081 array
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2080}}},                                                         // 2082 array
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2085, Set: 41}}},                                              // 2083 array
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2083}, {Kind: Step, Target: 2085}}},                             // 2084 array
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2086}}},                                                         // 2085 array
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2087, Set: 220}}},                                             // 2086 array
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                          // 2087 array
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2089, Set: 221}}},                                             // 2088 ifExpr
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2090, Callee: 123}}},                                            // 2089 ifExpr
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2091, Set: 222}}},                                             // 2090 ifExpr
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 123}}},                                            // 2091 ifExpr
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2093, Set: 223}}},                                             // 2092 ifExpr
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2094, Callee: 123}}},                                            // 2093 ifExpr
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2095, Set: 224}}},                                             // 2094 ifExpr
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                          // 2095 ifExpr
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2098, Set: 225}}},                                             // 2096 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2099, Callee: 133}}},                                            // 2097 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2097}, {Kind: Step, Target: 2099}}},                             // 2098 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2101}}},                                                         // 2099 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2102, Callee: 134}}},                                            // 2100 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2100}}},                                                         // 2101 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2103}}},                                                         // 2102 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2101}, {Kind: Step, Target: 2104}}},                             // 2103 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2107}}},                                                         // 2104 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2106, Set: 223}}},                                             // 2105 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 123}}},                                            // 2106 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2105}, {Kind: Step, Target: 2108}}},                             // 2107 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2109}}},                                                         // 2108 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2110, Set: 224}}},                                             // 2109 caseExpr
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                          // 2110 caseExpr
	{Rule: 133, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 123}}},                                            // 2111 caseOperand
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                          // 2112 caseOperand
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2114, Set: 226}}},                                             // 2113 whenArm
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 123}}},                                            // 2114 whenArm
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2116, Set: 222}}},                                             // 2115 whenArm
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2117, Callee: 123}}},                                            // 2116 whenArm
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                          // 2117 whenArm
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2125, Callee: 137}}},                                            // 2118 fieldRef
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2120, Callee: 138}}},                                            // 2119 fieldRef
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2121, Set: 227}}},                                             // 2120 fieldRef
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2122, Callee: 137}}},                                            // 2121 fieldRef
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2125}}},                                                         // 2122 fieldRef
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2125, Callee: 136}}},                                            // 2123 fieldRef
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2118}, {Kind: Step, Target: 2119}, {Kind: Step, Target: 2123}}}, // 2124 fieldRef
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                          // 2125 fieldRef
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2127, Set: 228}}},                                             // 2126 stateRef
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2128, Set: 227}}},                                             // 2127 stateRef
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2129, Callee: 305}}},                                            // 2128 stateRef
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2130, Set: 227}}},                                             // 2129 stateRef
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2131, Callee: 137}}},                                            // 2130 stateRef
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                          // 2131 stateRef
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2133, Callee: 305}}},                                            // 2132 fieldName
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                          // 2133 fieldName
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2135, Set: 229}}},                                             // 2134 scope
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                          // 2135 scope
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2137, Set: 230}}},                                             // 2136 castType
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                          // 2137 castType
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2139, Set: 221}}},                                             // 2138 ifNotExists
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2140, Set: 231}}},                                             // 2139 ifNotExists
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2141, Set: 232}}},                                             // 2140 ifNotExists
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                          // 2141 ifNotExists
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2143, Set: 233}}},                                             // 2142 attachment
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2143 attachment
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2145, Set: 23}}},                                              // 2144 count
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2145 count
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2147, Set: 23}}},                                              // 2146 unsigned
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2147 unsigned
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2149, Set: 23}}},                                              // 2148 duration
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2150, Callee: 145}}},                                            // 2149 duration
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2150 duration
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2152, Set: 234}}},                                             // 2151 durationUnit
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2152 durationUnit
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 23}}},                                              // 2153 byteSize
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2155, Callee: 147}}},                                            // 2154 byteSize
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2155 byteSize
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2157, Set: 235}}},                                             // 2156 byteUnit
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2157 byteUnit
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2161, Callee: 302}}},                                            // 2158 externalName
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2161, Set: 20}}},                                              // 2159 externalName
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2158}, {Kind: Step, Target: 2159}}},                             // 2160 externalName
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2161 externalName
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2163, Set: 236}}},                                             // 2162 literalValue
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2163 literalValue
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2165, Set: 82}}},                                              // 2164 resourceBinding
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2167, Callee: 316}}},                                            // 2165 resourceBinding
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2168, Callee: 151}}},                                            // 2166 resourceBinding
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2166}, {Kind: Step, Target: 2168}}},                             // 2167 resourceBinding
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2168 resourceBinding
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2172, Set: 84}}},                                              // 2169 versionSelector
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2173, Callee: 143}}},                                            // 2170 versionSelector
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2173, Set: 237}}},                                             // 2171 versionSelector
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2170}, {Kind: Step, Target: 2171}}},                             // 2172 versionSelector
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2173 versionSelector
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2179, Callee: 153}}},                                            // 2174 hostName
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2176, Set: 227}}},                                             // 2175 hostName
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2178, Callee: 153}}},                                            // 2176 hostName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2175}}},                                                         // 2177 hostName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2181}}},                                                         // 2178 hostName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2177}, {Kind: Step, Target: 2180}}},                             // 2179 hostName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2184}}},                                                         // 2180 hostName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2179}}},                                                         // 2181 hostName
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2184, Set: 20}}},                                              // 2182 hostName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2174}, {Kind: Step, Target: 2182}}},                             // 2183 hostName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2184 hostName
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2190, Callee: 154}}},                                            // 2185 hostLabel
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2187, Set: 238}}},                                             // 2186 hostLabel
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2189, Callee: 154}}},                                            // 2187 hostLabel
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2186}}},                                                         // 2188 hostLabel
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2192}}},                                                         // 2189 hostLabel
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2188}, {Kind: Step, Target: 2191}}},                             // 2190 hostLabel
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2191 hostLabel
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2190}}},                                                         // 2192 hostLabel
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2203, Callee: 302}}},                                            // 2193 hostAtom
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2196, Set: 23}}},                                              // 2194 hostAtom
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2194}}},                                                         // 2195 hostAtom
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2197}}},                                                         // 2196 hostAtom
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2195}, {Kind: Step, Target: 2198}}},                             // 2197 hostAtom
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2200}}},                                                         // 2198 hostAtom
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2201, Callee: 302}}},                                            // 2199 hostAtom
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2199}, {Kind: Step, Target: 2201}}},                             // 2200 hostAtom
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2203}}},                                                         // 2201 hostAtom
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2193}, {Kind: Step, Target: 2195}}},                             // 2202 hostAtom
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2203 hostAtom
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2205, Set: 239}}},                                             // 2204 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2217, Set: 240}}},                                             // 2205 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2211, Callee: 156}}},                                            // 2206 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2208, Set: 41}}},                                              // 2207 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2210, Callee: 156}}},                                            // 2208 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2207}}},                                                         // 2209 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2213}}},                                                         // 2210 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2209}, {Kind: Step, Target: 2212}}},                             // 2211 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2215}}},                                                         // 2212 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2211}}},                                                         // 2213 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2216, Set: 41}}},                                              // 2214 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2214}, {Kind: Step, Target: 2216}}},                             // 2215 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2218}}},                                                         // 2216 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2206}, {Kind: Step, Target: 2218}}},                             // 2217 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2219}}},                                                         // 2218 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2220, Set: 241}}},                                             // 2219 configBlock
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2220 configBlock
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2222, Set: 20}}},                                              // 2221 configEntry
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2223, Set: 181}}},                                             // 2222 configEntry
	{Rule: 156, Edges: []Edge{{Kind: Call, Target: 2224, Callee: 157}}},                                            // 2223 configEntry
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2224 configEntry
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2229, Set: 20}}},                                              // 2225 configValue
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2229, Set: 23}}},                                              // 2226 configValue
	{Rule: 157, Edges: []Edge{{Kind: Call, Target: 2229, Callee: 302}}},                                            // 2227 configValue
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2225}, {Kind: Step, Target: 2226}, {Kind: Step, Target: 2227}}}, // 2228 configValue
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2229 configValue
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2235, Callee: 159}}},                                            // 2230 inputs
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2232, Set: 41}}},                                              // 2231 inputs
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2234, Callee: 159}}},                                            // 2232 inputs
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2231}}},                                                         // 2233 inputs
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2237}}},                                                         // 2234 inputs
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2233}, {Kind: Step, Target: 2236}}},                             // 2235 inputs
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2239}}},                                                         // 2236 inputs
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2235}}},                                                         // 2237 inputs
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2240, Callee: 160}}},                                            // 2238 inputs
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2238}, {Kind: Step, Target: 2240}}},                             // 2239 inputs
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2240 inputs
	{Rule: 159, Edges: []Edge{{Kind: Call, Target: 2243, Callee: 322}}},                                            // 2241 input
	{Rule: 159, Edges: []Edge{{Kind: Call, Target: 2244, Callee: 162}}},                                            // 2242 input
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2242}, {Kind: Step, Target: 2244}}},                             // 2243 input
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2244 input
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2246, Set: 242}}},                                             // 2245 collect
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2247, Set: 38}}},                                              // 2246 collect
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2252, Callee: 144}}},                                            // 2247 collect
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2249, Set: 77}}},                                              // 2248 collect
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2250, Set: 158}}},                                             // 2249 collect
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2251, Set: 243}}},                                             // 2250 collect
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2253, Callee: 146}}},                                            // 2251 collect
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2248}, {Kind: Step, Target: 2253}}},                             // 2252 collect
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2253 collect
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2255, Set: 244}}},                                             // 2254 filter
	{Rule: 161, Edges: []Edge{{Kind: Call, Target: 2256, Callee: 162}}},                                            // 2255 filter
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2256 filter
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2258, Set: 180}}},                                             // 2257 whereClause
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2259, Callee: 123}}},                                            // 2258 whereClause
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2259 whereClause
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2261, Set: 245}}},                                             // 2260 branching
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2262, Set: 124}}},                                             // 2261 branching
	{Rule: 163, Edges: []Edge{{Kind: Call, Target: 2265, Callee: 321}}},                                            // 2262 branching
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2265, Set: 246}}},                                             // 2263 branching
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2260}, {Kind: Step, Target: 2263}}},                             // 2264 branching
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2265 branching
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2267, Set: 70}}},                                              // 2266 stateDependency
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2268, Set: 121}}},                                             // 2267 stateDependency
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2269, Set: 122}}},                                             // 2268 stateDependency
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2270, Callee: 322}}},                                            // 2269 stateDependency
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2271, Callee: 165}}},                                            // 2270 stateDependency
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2271 stateDependency
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2273, Set: 247}}},                                             // 2272 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2290, Set: 248}}},                                             // 2273 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2275, Set: 249}}},                                             // 2274 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2276, Set: 240}}},                                             // 2275 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2281, Callee: 166}}},                                            // 2276 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2278, Set: 41}}},                                              // 2277 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2280, Callee: 166}}},                                            // 2278 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2277}}},                                                         // 2279 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2283}}},                                                         // 2280 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2279}, {Kind: Step, Target: 2282}}},                             // 2281 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2285}}},                                                         // 2282 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2281}}},                                                         // 2283 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2286, Set: 41}}},                                              // 2284 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2284}, {Kind: Step, Target: 2286}}},                             // 2285 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2287}}},                                                         // 2286 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2288, Set: 241}}},                                             // 2287 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2290}}},                                                         // 2288 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2272}, {Kind: Step, Target: 2274}}},                             // 2289 statePolicy
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2290 statePolicy
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2294, Callee: 305}}},                                            // 2291 defaultSet
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2294, Set: 20}}},                                              // 2292 defaultSet
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2291}, {Kind: Step, Target: 2292}}},                             // 2293 defaultSet
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2295}}},                                                         // 2294 defaultSet
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2296, Set: 181}}},                                             // 2295 defaultSet
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2297, Callee: 123}}},                                            // 2296 defaultSet
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2297 defaultSet
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2300, Callee: 168}}},                                            // 2298 construction
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2298}, {Kind: Step, Target: 2300}}},                             // 2299 construction
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2302}}},                                                         // 2300 construction
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2303, Callee: 170}}},                                            // 2301 construction
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2301}, {Kind: Step, Target: 2303}}},                             // 2302 construction
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2305}}},                                                         // 2303 construction
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2306, Callee: 162}}},                                            // 2304 construction
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2304}, {Kind: Step, Target: 2306}}},                             // 2305 construction
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2308}}},                                                         // 2306 construction
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2309, Callee: 173}}},                                            // 2307 construction
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2307}, {Kind: Step, Target: 2309}}},                             // 2308 construction
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2309 construction
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2331, Set: 250}}},                                             // 2310 inherit
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2321, Set: 251}}},                                             // 2311 inherit
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2313, Set: 252}}},                                             // 2312 inherit
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2318, Callee: 305}}},                                            // 2313 inherit
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2315, Set: 41}}},                                              // 2314 inherit
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2317, Callee: 305}}},                                            // 2315 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2314}}},                                                         // 2316 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2320}}},                                                         // 2317 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2316}, {Kind: Step, Target: 2319}}},                             // 2318 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2322}}},                                                         // 2319 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2318}}},                                                         // 2320 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2312}, {Kind: Step, Target: 2322}}},                             // 2321 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2332}}},                                                         // 2322 inherit
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2328, Callee: 169}}},                                            // 2323 inherit
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2325, Set: 41}}},                                              // 2324 inherit
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2327, Callee: 169}}},                                            // 2325 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2324}}},                                                         // 2326 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2330}}},                                                         // 2327 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2326}, {Kind: Step, Target: 2329}}},                             // 2328 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2332}}},                                                         // 2329 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2328}}},                                                         // 2330 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2311}, {Kind: Step, Target: 2323}}},                             // 2331 inherit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2332 inherit
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2336, Callee: 305}}},                                            // 2333 inheritItem
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2335, Set: 253}}},                                             // 2334 inheritItem
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2337, Set: 44}}},                                              // 2335 inheritItem
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2334}, {Kind: Step, Target: 2337}}},                             // 2336 inheritItem
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2337 inheritItem
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2339, Set: 16}}},                                              // 2338 setClause
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2344, Callee: 171}}},                                            // 2339 setClause
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2341, Set: 41}}},                                              // 2340 setClause
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2343, Callee: 171}}},                                            // 2341 setClause
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2340}}},                                                         // 2342 setClause
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2346}}},                                                         // 2343 setClause
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2342}, {Kind: Step, Target: 2345}}},                             // 2344 setClause
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2345 setClause
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2344}}},                                                         // 2346 setClause
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2348, Callee: 172}}},                                            // 2347 assignment
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2349, Set: 181}}},                                             // 2348 assignment
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2350, Callee: 123}}},                                            // 2349 assignment
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2350 assignment
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2356, Callee: 305}}},                                            // 2351 setTarget
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2353, Set: 254}}},                                             // 2352 setTarget
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2354, Set: 227}}},                                             // 2353 setTarget
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2356, Callee: 305}}},                                            // 2354 setTarget
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2351}, {Kind: Step, Target: 2352}}},                             // 2355 setTarget
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2356 setTarget
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2358, Set: 255}}},                                             // 2357 invokeClause
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2363, Callee: 174}}},                                            // 2358 invokeClause
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2360, Set: 41}}},                                              // 2359 invokeClause
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2362, Callee: 174}}},                                            // 2360 invokeClause
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2359}}},                                                         // 2361 invokeClause
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2365}}},                                                         // 2362 invokeClause
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2361}, {Kind: Step, Target: 2364}}},                             // 2363 invokeClause
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2364 invokeClause
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2363}}},                                                         // 2365 invokeClause
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2367, Callee: 128}}},                                            // 2366 invocation
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2368, Set: 40}}},                                              // 2367 invocation
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2369, Callee: 129}}},                                            // 2368 invocation
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2370, Set: 42}}},                                              // 2369 invocation
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2370 invocation
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2380, Set: 256}}},                                             // 2371 flush
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2373, Set: 257}}},                                             // 2372 flush
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2374, Callee: 144}}},                                            // 2373 flush
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2375, Set: 77}}},                                              // 2374 flush
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2376, Set: 158}}},                                             // 2375 flush
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2377, Set: 243}}},                                             // 2376 flush
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2378, Callee: 146}}},                                            // 2377 flush
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2381}}},                                                         // 2378 flush
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2381, Set: 258}}},                                             // 2379 flush
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2372}, {Kind: Step, Target: 2379}}},                             // 2380 flush
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2381 flush
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2383, Set: 259}}},                                             // 2382 retry
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2384, Set: 146}}},                                             // 2383 retry
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2385, Set: 260}}},                                             // 2384 retry
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2386, Callee: 144}}},                                            // 2385 retry
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2387, Set: 77}}},                                              // 2386 retry
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2388, Callee: 144}}},                                            // 2387 retry
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2388 retry
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2390, Set: 261}}},                                             // 2389 ackTimeout
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2391, Set: 105}}},                                             // 2390 ackTimeout
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2392, Callee: 144}}},                                            // 2391 ackTimeout
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2392 ackTimeout
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2398, Set: 262}}},                                             // 2393 ackWindow
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2395, Set: 263}}},                                             // 2394 ackWindow
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2396, Set: 77}}},                                              // 2395 ackWindow
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2398, Callee: 142}}},                                            // 2396 ackWindow
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2393}, {Kind: Step, Target: 2394}}},                             // 2397 ackWindow
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2398 ackWindow
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2400, Set: 32}}},                                              // 2399 messageError
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2401, Set: 71}}},                                              // 2400 messageError
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2416, Set: 264}}},                                             // 2401 messageError
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2417, Set: 265}}},                                             // 2402 messageError
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2417, Set: 266}}},                                             // 2403 messageError
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2405, Set: 110}}},                                             // 2404 messageError
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2406, Set: 28}}},                                              // 2405 messageError
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2407, Callee: 322}}},                                            // 2406 messageError
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2408, Set: 16}}},                                              // 2407 messageError
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2413, Callee: 180}}},                                            // 2408 messageError
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2410, Set: 41}}},                                              // 2409 messageError
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2412, Callee: 180}}},                                            // 2410 messageError
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2409}}},                                                         // 2411 messageError
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2415}}},                                                         // 2412 messageError
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2411}, {Kind: Step, Target: 2414}}},                             // 2413 messageError
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2417}}},                                                         // 2414 messageError
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2413}}},                                                         // 2415 messageError
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2402}, {Kind: Step, Target: 2403}, {Kind: Step, Target: 2404}}}, // 2416 messageError
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2417 messageError
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2419, Callee: 305}}},                                            // 2418 errorSet
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2420, Set: 181}}},                                             // 2419 errorSet
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2421, Callee: 123}}},                                            // 2420 errorSet
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2421 errorSet
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2423, Set: 32}}},                                              // 2422 generalError
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2424, Set: 267}}},                                             // 2423 generalError
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2425, Set: 264}}},                                             // 2424 generalError
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2426, Set: 268}}},                                             // 2425 generalError
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2426 generalError
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2428, Set: 28}}},                                              // 2427 route
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2429, Callee: 322}}},                                            // 2428 route
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2430, Callee: 167}}},                                            // 2429 route
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2431, Callee: 175}}},                                            // 2430 route
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2432, Callee: 179}}},                                            // 2431 route
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2432 route
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2434, Set: 28}}},                                              // 2433 entryRoute
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2435, Callee: 322}}},                                            // 2434 entryRoute
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2436, Callee: 167}}},                                            // 2435 entryRoute
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2437, Callee: 184}}},                                            // 2436 entryRoute
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2438, Callee: 175}}},                                            // 2437 entryRoute
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2439, Callee: 179}}},                                            // 2438 entryRoute
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2439 entryRoute
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2441, Set: 245}}},                                             // 2440 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2442, Set: 124}}},                                             // 2441 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2452, Callee: 321}}},                                            // 2442 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2444, Set: 16}}},                                              // 2443 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2449, Callee: 185}}},                                            // 2444 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2446, Set: 41}}},                                              // 2445 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2448, Callee: 185}}},                                            // 2446 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2445}}},                                                         // 2447 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2451}}},                                                         // 2448 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2447}, {Kind: Step, Target: 2450}}},                             // 2449 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2453}}},                                                         // 2450 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2449}}},                                                         // 2451 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2443}, {Kind: Step, Target: 2453}}},                             // 2452 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2456}}},                                                         // 2453 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2456, Set: 246}}},                                             // 2454 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2440}, {Kind: Step, Target: 2454}}},                             // 2455 entryBranch
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2456 entryBranch
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2462, Callee: 305}}},                                            // 2457 branchSet
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2459, Set: 114}}},                                             // 2458 branchSet
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2460, Set: 227}}},                                             // 2459 branchSet
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2462, Callee: 305}}},                                            // 2460 branchSet
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2457}, {Kind: Step, Target: 2458}}},                             // 2461 branchSet
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2463}}},                                                         // 2462 branchSet
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2464, Set: 181}}},                                             // 2463 branchSet
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2465, Callee: 123}}},                                            // 2464 branchSet
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2465 branchSet
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2467, Set: 28}}},                                              // 2466 setRoute
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2468, Callee: 322}}},                                            // 2467 setRoute
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2470, Callee: 170}}},                                            // 2468 setRoute
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2471, Callee: 162}}},                                            // 2469 setRoute
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2469}, {Kind: Step, Target: 2471}}},                             // 2470 setRoute
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2472}}},                                                         // 2471 setRoute
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2473, Callee: 175}}},                                            // 2472 setRoute
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2474, Callee: 179}}},                                            // 2473 setRoute
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2474 setRoute
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2476, Set: 28}}},                                              // 2475 windowRoute
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2477, Callee: 322}}},                                            // 2476 windowRoute
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2479, Callee: 170}}},                                            // 2477 windowRoute
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2480, Callee: 162}}},                                            // 2478 windowRoute
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2478}, {Kind: Step, Target: 2480}}},                             // 2479 windowRoute
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2481}}},                                                         // 2480 windowRoute
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2482, Callee: 179}}},                                            // 2481 windowRoute
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2482 windowRoute
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2484, Set: 28}}},                                              // 2483 wasmRoute
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2486, Callee: 322}}},                                            // 2484 wasmRoute
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2487, Callee: 170}}},                                            // 2485 wasmRoute
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2485}, {Kind: Step, Target: 2487}}},                             // 2486 wasmRoute
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2489}}},                                                         // 2487 wasmRoute
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2490, Callee: 162}}},                                            // 2488 wasmRoute
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2488}, {Kind: Step, Target: 2490}}},                             // 2489 wasmRoute
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2491}}},                                                         // 2490 wasmRoute
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2492, Callee: 179}}},                                            // 2491 wasmRoute
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2492 wasmRoute
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2494, Set: 173}}},                                             // 2493 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2495, Callee: 307}}},                                            // 2494 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2496, Set: 30}}},                                              // 2495 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2498, Callee: 158}}},                                            // 2496 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2499, Callee: 161}}},                                            // 2497 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2497}, {Kind: Step, Target: 2499}}},                             // 2498 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2503}}},                                                         // 2499 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2502, Callee: 164}}},                                            // 2500 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2500}}},                                                         // 2501 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2505}}},                                                         // 2502 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2501}, {Kind: Step, Target: 2504}}},                             // 2503 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2507}}},                                                         // 2504 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2503}}},                                                         // 2505 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2508, Callee: 183}}},                                            // 2506 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2506}}},                                                         // 2507 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2509}}},                                                         // 2508 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2507}, {Kind: Step, Target: 2510}}},                             // 2509 createReingestor
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2510 createReingestor
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2512, Set: 173}}},                                             // 2511 alterReingestor
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2513, Callee: 324}}},                                            // 2512 alterReingestor
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2518, Callee: 191}}},                                            // 2513 alterReingestor
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2515, Set: 41}}},                                              // 2514 alterReingestor
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2517, Callee: 191}}},                                            // 2515 alterReingestor
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2514}}},                                                         // 2516 alterReingestor
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2520}}},                                                         // 2517 alterReingestor
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2516}, {Kind: Step, Target: 2519}}},                             // 2518 alterReingestor
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2519 alterReingestor
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2518}}},                                                         // 2520 alterReingestor
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2526, Callee: 192}}},                                            // 2521 reingestorOperation
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2523, Set: 269}}},                                             // 2522 reingestorOperation
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2524, Set: 270}}},                                             // 2523 reingestorOperation
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2526, Callee: 183}}},                                            // 2524 reingestorOperation
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2521}, {Kind: Step, Target: 2522}}},                             // 2525 reingestorOperation
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2526 reingestorOperation
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2556, Callee: 193}}},                                            // 2527 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2529, Set: 16}}},                                              // 2528 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2530, Set: 244}}},                                             // 2529 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2556, Callee: 162}}},                                            // 2530 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2532, Set: 52}}},                                              // 2531 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2533, Set: 244}}},                                             // 2532 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2556, Set: 180}}},                                             // 2533 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2535, Set: 50}}},                                              // 2534 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2536, Set: 121}}},                                             // 2535 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2537, Set: 122}}},                                             // 2536 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2538, Callee: 322}}},                                            // 2537 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2539, Callee: 165}}},                                            // 2538 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2556}}},                                                         // 2539 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2541, Set: 52}}},                                              // 2540 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2542, Set: 121}}},                                             // 2541 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2543, Set: 122}}},                                             // 2542 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2556, Callee: 322}}},                                            // 2543 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2545, Set: 2}}},                                               // 2544 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2546, Set: 121}}},                                             // 2545 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2547, Set: 122}}},                                             // 2546 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2548, Callee: 322}}},                                            // 2547 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2549, Set: 16}}},                                              // 2548 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2550, Callee: 165}}},                                            // 2549 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2556}}},                                                         // 2550 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2552, Set: 52}}},                                              // 2551 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2553, Set: 270}}},                                             // 2552 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2554, Set: 28}}},                                              // 2553 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2556, Callee: 322}}},                                            // 2554 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2527}, {Kind: Step, Target: 2528}, {Kind: Step, Target: 2531}, {Kind: Step, Target: 2534}, {Kind: Step, Target: 2540}, {Kind: Step, Target: 2544}, {Kind: Step, Target: 2551}}}, // 2555 nodeOperation
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                              // 2556 nodeOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2558, Set: 50}}},                  // 2557 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2559, Set: 30}}},                  // 2558 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2561, Callee: 322}}},                // 2559 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2562, Callee: 162}}},                // 2560 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2560}, {Kind: Step, Target: 2562}}}, // 2561 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2582}}},                             // 2562 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2564, Set: 52}}},                  // 2563 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2565, Set: 30}}},                  // 2564 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2582, Callee: 322}}},                // 2565 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2567, Set: 2}}},                   // 2566 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2568, Set: 30}}},                  // 2567 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2573, Callee: 322}}},                // 2568 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2570, Set: 16}}},                  // 2569 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2574, Callee: 162}}},                // 2570 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2572, Set: 52}}},                  // 2571 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2574, Set: 180}}},                 // 2572 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2569}, {Kind: Step, Target: 2571}}}, // 2573 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2582}}},                             // 2574 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2576, Set: 16}}},                  // 2575 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2582, Callee: 160}}},                // 2576 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2578, Set: 52}}},                  // 2577 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2582, Set: 242}}},                 // 2578 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2580, Set: 16}}},                  // 2579 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2582, Callee: 141}}},                // 2580 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2557}, {Kind: Step, Target: 2563}, {Kind: Step, Target: 2566}, {Kind: Step, Target: 2575}, {Kind: Step, Target: 2577}, {Kind: Step, Target: 2579}}}, // 2581 inputOperation
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2582 inputOperation
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2584, Set: 169}}},                                             // 2583 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2585, Callee: 307}}},                                            // 2584 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2586, Set: 30}}},                                              // 2585 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2588, Callee: 158}}},                                            // 2586 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2589, Callee: 161}}},                                            // 2587 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2587}, {Kind: Step, Target: 2589}}},                             // 2588 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2590}}},                                                         // 2589 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2594, Callee: 163}}},                                            // 2590 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2593, Callee: 164}}},                                            // 2591 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2591}}},                                                         // 2592 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2596}}},                                                         // 2593 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2592}, {Kind: Step, Target: 2595}}},                             // 2594 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2598}}},                                                         // 2595 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2594}}},                                                         // 2596 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2599, Callee: 182}}},                                            // 2597 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2597}}},                                                         // 2598 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2600}}},                                                         // 2599 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2598}, {Kind: Step, Target: 2601}}},                             // 2600 createJunction
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2601 createJunction
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2603, Set: 170}}},                                             // 2602 createDeduplicator
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2604, Callee: 307}}},                                            // 2603 createDeduplicator
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2605, Set: 30}}},                                              // 2604 createDeduplicator
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2607, Callee: 158}}},                                            // 2605 createDeduplicator
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2608, Callee: 161}}},                                            // 2606 createDeduplicator
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2606}, {Kind: Step, Target: 2608}}},                             // 2607 createDeduplicator
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2609}}},                                                         // 2608 createDeduplicator
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2610, Callee: 196}}},                                            // 2609 createDeduplicator
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2611, Callee: 197}}},                                            // 2610 createDeduplicator
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2615, Callee: 163}}},                                            // 2611 createDeduplicator
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2614, Callee: 164}}},                                            // 2612 createDeduplicator
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2612}}},                                                         // 2613 createDeduplicator
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2617}}},                                                         // 2614 createDeduplicator
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2613}, {Kind: Step, Target: 2616}}},                             // 2615 createDeduplicator
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2619}}},                                                         // 2616 createDeduplicator
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2615}}},                                                         // 2617 createDeduplicator
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2620, Callee: 182}}},                                            // 2618 createDeduplicator
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2618}}},                                                         // 2619 createDeduplicator
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2621}}},                                                         // 2620 createDeduplicator
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2619}, {Kind: Step, Target: 2622}}},                             // 2621 createDeduplicator
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2622 createDeduplicator
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2624, Set: 271}}},                                             // 2623 deduplicateOn
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2625, Set: 32}}},                                              // 2624 deduplicateOn
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2630, Callee: 123}}},                                            // 2625 deduplicateOn
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2627, Set: 41}}},                                              // 2626 deduplicateOn
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2629, Callee: 123}}},                                            // 2627 deduplicateOn
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2626}}},                                                         // 2628 deduplicateOn
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2632}}},                                                         // 2629 deduplicateOn
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2628}, {Kind: Step, Target: 2631}}},                             // 2630 deduplicateOn
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2631 deduplicateOn
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2630}}},                                                         // 2632 deduplicateOn
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2634, Set: 77}}},                                              // 2633 maxTime
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2635, Set: 21}}},                                              // 2634 maxTime
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2636, Callee: 144}}},                                            // 2635 maxTime
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2636 maxTime
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2638, Set: 174}}},                                             // 2637 createReorderer
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2639, Callee: 307}}},                                            // 2638 createReorderer
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2640, Set: 30}}},                                              // 2639 createReorderer
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2642, Callee: 158}}},                                            // 2640 createReorderer
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2643, Callee: 161}}},                                            // 2641 createReorderer
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2641}, {Kind: Step, Target: 2643}}},                             // 2642 createReorderer
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2644}}},                                                         // 2643 createReorderer
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2645, Callee: 199}}},                                            // 2644 createReorderer
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2646, Callee: 197}}},                                            // 2645 createReorderer
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2650, Callee: 163}}},                                            // 2646 createReorderer
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2649, Callee: 164}}},                                            // 2647 createReorderer
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2647}}},                                                         // 2648 createReorderer
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2652}}},                                                         // 2649 createReorderer
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2648}, {Kind: Step, Target: 2651}}},                             // 2650 createReorderer
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2654}}},                                                         // 2651 createReorderer
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2650}}},                                                         // 2652 createReorderer
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2655, Callee: 182}}},                                            // 2653 createReorderer
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2653}}},                                                         // 2654 createReorderer
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2656}}},                                                         // 2655 createReorderer
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2654}, {Kind: Step, Target: 2657}}},                             // 2656 createReorderer
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2657 createReorderer
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2659, Set: 124}}},                                             // 2658 orderBy
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2664, Callee: 123}}},                                            // 2659 orderBy
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2661, Set: 41}}},                                              // 2660 orderBy
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2663, Callee: 123}}},                                            // 2661 orderBy
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2660}}},                                                         // 2662 orderBy
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2666}}},                                                         // 2663 orderBy
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2662}, {Kind: Step, Target: 2665}}},                             // 2664 orderBy
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2665 orderBy
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2664}}},                                                         // 2666 orderBy
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2674, Callee: 192}}},                                            // 2667 processorOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2669, Set: 16}}},                                              // 2668 processorOperation
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2674, Callee: 163}}},                                            // 2669 processorOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2671, Set: 269}}},                                             // 2670 processorOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2672, Set: 270}}},                                             // 2671 processorOperation
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2674, Callee: 182}}},                                            // 2672 processorOperation
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2667}, {Kind: Step, Target: 2668}, {Kind: Step, Target: 2670}}}, // 2673 processorOperation
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2674 processorOperation
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2676, Set: 169}}},                                             // 2675 alterJunction
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2677, Callee: 325}}},                                            // 2676 alterJunction
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2682, Callee: 200}}},                                            // 2677 alterJunction
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2679, Set: 41}}},                                              // 2678 alterJunction
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2681, Callee: 200}}},                                            // 2679 alterJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2678}}},                                                         // 2680 alterJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2684}}},                                                         // 2681 alterJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2680}, {Kind: Step, Target: 2683}}},                             // 2682 alterJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2683 alterJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2682}}},                                                         // 2684 alterJunction
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2686, Set: 170}}},                                             // 2685 alterDeduplicator
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2687, Callee: 326}}},                                            // 2686 alterDeduplicator
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2692, Callee: 203}}},                                            // 2687 alterDeduplicator
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2689, Set: 41}}},                                              // 2688 alterDeduplicator
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2691, Callee: 203}}},                                            // 2689 alterDeduplicator
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2688}}},                                                         // 2690 alterDeduplicator
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2694}}},                                                         // 2691 alterDeduplicator
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2690}, {Kind: Step, Target: 2693}}},                             // 2692 alterDeduplicator
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2693 alterDeduplicator
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2692}}},                                                         // 2694 alterDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2701, Callee: 200}}},                                            // 2695 deduplicatorOperation
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2697, Set: 16}}},                                              // 2696 deduplicatorOperation
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2701, Callee: 196}}},                                            // 2697 deduplicatorOperation
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2699, Set: 16}}},                                              // 2698 deduplicatorOperation
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2701, Callee: 197}}},                                            // 2699 deduplicatorOperation
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2695}, {Kind: Step, Target: 2696}, {Kind: Step, Target: 2698}}}, // 2700 deduplicatorOperation
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2701 deduplicatorOperation
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2703, Set: 174}}},                                             // 2702 alterReorderer
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2704, Callee: 327}}},                                            // 2703 alterReorderer
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2709, Callee: 205}}},                                            // 2704 alterReorderer
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2706, Set: 41}}},                                              // 2705 alterReorderer
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2708, Callee: 205}}},                                            // 2706 alterReorderer
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2705}}},                                                         // 2707 alterReorderer
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2711}}},                                                         // 2708 alterReorderer
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2707}, {Kind: Step, Target: 2710}}},                             // 2709 alterReorderer
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2710 alterReorderer
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2709}}},                                                         // 2711 alterReorderer
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2718, Callee: 200}}},                                            // 2712 reordererOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2714, Set: 16}}},                                              // 2713 reordererOperation
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2718, Callee: 199}}},                                            // 2714 reordererOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2716, Set: 16}}},                                              // 2715 reordererOperation
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2718, Callee: 197}}},                                            // 2716 reordererOperation
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2712}, {Kind: Step, Target: 2713}, {Kind: Step, Target: 2715}}}, // 2717 reordererOperation
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 2718 reordererOperation
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2720, Set: 171}}},                                             // 2719 createWindow
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2721, Set: 91}}},                                              // 2720 createWindow
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2722, Callee: 307}}},                                            // 2721 createWindow
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2723, Set: 30}}},                                              // 2722 createWindow
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2725, Callee: 158}}},                                            // 2723 createWindow
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2726, Callee: 161}}},                                            // 2724 createWindow
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2724}, {Kind: Step, Target: 2726}}},                             // 2725 createWindow
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2727}}},                                                         // 2726 createWindow
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2728, Callee: 207}}},                                            // 2727 createWindow
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2732, Callee: 163}}},                                            // 2728 createWindow
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2731, Callee: 164}}},                                            // 2729 createWindow
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2729}}},                                                         // 2730 createWindow
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2734}}},                                                         // 2731 createWindow
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2730}, {Kind: Step, Target: 2733}}},                             // 2732 createWindow
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2736}}},                                                         // 2733 createWindow
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2732}}},                                                         // 2734 createWindow
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2737, Callee: 187}}},                                            // 2735 createWindow
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2735}}},                                                         // 2736 createWindow
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2738}}},                                                         // 2737 createWindow
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2736}, {Kind: Step, Target: 2739}}},                             // 2738 createWindow
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2739 createWindow
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2741, Set: 272}}},                                             // 2740 windowExtent
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2742, Callee: 211}}},                                            // 2741 windowExtent
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2743, Set: 273}}},                                             // 2742 windowExtent
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2745, Callee: 211}}},                                            // 2743 windowExtent
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2746, Callee: 208}}},                                            // 2744 windowExtent
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2744}, {Kind: Step, Target: 2746}}},                             // 2745 windowExtent
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 2746 windowExtent
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2749, Set: 274}}},                                             // 2747 windowAlignment
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2750, Callee: 209}}},                                            // 2748 windowAlignment
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2748}, {Kind: Step, Target: 2750}}},                             // 2749 windowAlignment
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2752}}},                                                         // 2750 windowAlignment
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2753, Callee: 210}}},                                            // 2751 windowAlignment
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2751}, {Kind: Step, Target: 2753}}},                             // 2752 windowAlignment
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 2753 windowAlignment
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2755, Set: 275}}},                                             // 2754 windowOffset
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2756, Callee: 144}}},                                            // 2755 windowOffset
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 2756 windowOffset
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2758, Set: 276}}},                                             // 2757 windowLateness
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2759, Callee: 144}}},                                            // 2758 windowLateness
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 2759 windowLateness
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2762, Callee: 212}}},                                            // 2760 windowBounds
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2763, Callee: 213}}},                                            // 2761 windowBounds
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2761}, {Kind: Step, Target: 2763}}},                             // 2762 windowBounds
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2769}}},                                                         // 2763 windowBounds
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2766, Callee: 213}}},                                            // 2764 windowBounds
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2767, Callee: 212}}},                                            // 2765 windowBounds
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2765}, {Kind: Step, Target: 2767}}},                             // 2766 windowBounds
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2769}}},                                                         // 2767 windowBounds
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2760}, {Kind: Step, Target: 2764}}},                             // 2768 windowBounds
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 2769 windowBounds
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2771, Callee: 143}}},                                            // 2770 messageBound
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 2772, Set: 277}}},                                             // 2771 messageBound
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 2772 messageBound
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2774, Callee: 144}}},                                            // 2773 durationBound
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 2775, Set: 278}}},                                             // 2774 durationBound
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 2775 durationBound
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2777, Set: 175}}},                                             // 2776 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2778, Callee: 307}}},                                            // 2777 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2779, Set: 279}}},                                             // 2778 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2780, Set: 30}}},                                              // 2779 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2781, Callee: 158}}},                                            // 2780 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2782, Set: 280}}},                                             // 2781 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2783, Set: 30}}},                                              // 2782 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2784, Callee: 158}}},                                            // 2783 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2785, Set: 281}}},                                             // 2784 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2786, Callee: 162}}},                                            // 2785 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2787, Set: 282}}},                                             // 2786 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2788, Set: 283}}},                                             // 2787 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2789, Callee: 197}}},                                            // 2788 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2790, Set: 32}}},                                              // 2789 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2791, Set: 284}}},                                             // 2790 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2792, Set: 105}}},                                             // 2791 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2793, Callee: 215}}},                                            // 2792 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2794, Set: 41}}},                                              // 2793 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2795, Callee: 215}}},                                            // 2794 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2799, Callee: 163}}},                                            // 2795 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2798, Callee: 164}}},                                            // 2796 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2796}}},                                                         // 2797 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2801}}},                                                         // 2798 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2797}, {Kind: Step, Target: 2800}}},                             // 2799 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2803}}},                                                         // 2800 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2799}}},                                                         // 2801 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2804, Callee: 186}}},                                            // 2802 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2802}}},                                                         // 2803 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2805}}},                                                         // 2804 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2803}, {Kind: Step, Target: 2806}}},                             // 2805 createCorrelator
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 2806 createCorrelator
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 2812, Set: 52}}},                                              // 2807 timeoutAction
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 2809, Set: 110}}},                                             // 2808 timeoutAction
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 2810, Set: 28}}},                                              // 2809 timeoutAction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2812, Callee: 322}}},                                            // 2810 timeoutAction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2807}, {Kind: Step, Target: 2808}}},                             // 2811 timeoutAction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 2812 timeoutAction
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2814, Set: 89}}},                                              // 2813 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2815, Callee: 307}}},                                            // 2814 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2816, Set: 30}}},                                              // 2815 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2818, Callee: 158}}},                                            // 2816 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2819, Callee: 161}}},                                            // 2817 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2817}, {Kind: Step, Target: 2819}}},                             // 2818 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2820}}},                                                         // 2819 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2821, Set: 70}}},                                              // 2820 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2822, Callee: 150}}},                                            // 2821 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2823, Set: 285}}},                                             // 2822 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2824, Set: 20}}},                                              // 2823 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2825, Set: 286}}},                                             // 2824 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2826, Set: 240}}},                                             // 2825 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2831, Callee: 217}}},                                            // 2826 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2828, Set: 41}}},                                              // 2827 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2830, Callee: 217}}},                                            // 2828 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2827}}},                                                         // 2829 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2833}}},                                                         // 2830 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2829}, {Kind: Step, Target: 2832}}},                             // 2831 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2835}}},                                                         // 2832 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2831}}},                                                         // 2833 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2836, Set: 41}}},                                              // 2834 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2834}, {Kind: Step, Target: 2836}}},                             // 2835 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2837}}},                                                         // 2836 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2838, Set: 241}}},                                             // 2837 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2839, Set: 287}}},                                             // 2838 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2840, Set: 39}}},                                              // 2839 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2841, Set: 240}}},                                             // 2840 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2846, Callee: 218}}},                                            // 2841 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2843, Set: 41}}},                                              // 2842 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2845, Callee: 218}}},                                            // 2843 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2842}}},                                                         // 2844 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2848}}},                                                         // 2845 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2844}, {Kind: Step, Target: 2847}}},                             // 2846 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2850}}},                                                         // 2847 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2846}}},                                                         // 2848 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2851, Set: 41}}},                                              // 2849 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2849}, {Kind: Step, Target: 2851}}},                             // 2850 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2852}}},                                                         // 2851 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2853, Set: 241}}},                                             // 2852 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2857, Callee: 163}}},                                            // 2853 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2856, Callee: 164}}},                                            // 2854 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2854}}},                                                         // 2855 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2859}}},                                                         // 2856 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2855}, {Kind: Step, Target: 2858}}},                             // 2857 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2861}}},                                                         // 2858 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2857}}},                                                         // 2859 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2862, Callee: 182}}},                                            // 2860 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2860}}},                                                         // 2861 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2863}}},                                                         // 2862 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2861}, {Kind: Step, Target: 2864}}},                             // 2863 createInferencer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 2864 createInferencer
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 2866, Callee: 218}}},                                            // 2865 tensorInput
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2867, Set: 181}}},                                             // 2866 tensorInput
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 2868, Callee: 123}}},                                            // 2867 tensorInput
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 2868 tensorInput
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2870, Set: 20}}},                                              // 2869 tensorDeclaration
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2871, Set: 288}}},                                             // 2870 tensorDeclaration
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2872, Set: 289}}},                                             // 2871 tensorDeclaration
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2873, Set: 46}}},                                              // 2872 tensorDeclaration
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2874, Set: 290}}},                                             // 2873 tensorDeclaration
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2875, Set: 47}}},                                              // 2874 tensorDeclaration
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2884, Set: 219}}},                                             // 2875 tensorDeclaration
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2881, Callee: 219}}},                                            // 2876 tensorDeclaration
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2878, Set: 41}}},                                              // 2877 tensorDeclaration
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2880, Callee: 219}}},                                            // 2878 tensorDeclaration
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2877}}},                                                         // 2879 tensorDeclaration
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2883}}},                                                         // 2880 tensorDeclaration
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2879}, {Kind: Step, Target: 2882}}},                             // 2881 tensorDeclaration
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2885}}},                                                         // 2882 tensorDeclaration
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2881}}},                                                         // 2883 tensorDeclaration
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2876}, {Kind: Step, Target: 2885}}},                             // 2884 tensorDeclaration
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2886}}},                                                         // 2885 tensorDeclaration
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2887, Set: 220}}},                                             // 2886 tensorDeclaration
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 2887 tensorDeclaration
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 2892, Callee: 32}}},                                             // 2888 tensorDimension
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 2892, Set: 291}}},                                             // 2889 tensorDimension
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 2892, Set: 158}}},                                             // 2890 tensorDimension
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 2888}, {Kind: Step, Target: 2889}, {Kind: Step, Target: 2890}}}, // 2891 tensorDimension
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 2892 tensorDimension
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2894, Set: 90}}},                                              // 2893 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2895, Set: 91}}},                                              // 2894 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2896, Callee: 307}}},                                            // 2895 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2897, Set: 30}}},                                              // 2896 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2899, Callee: 158}}},                                            // 2897 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2900, Callee: 161}}},                                            // 2898 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2898}, {Kind: Step, Target: 2900}}},                             // 2899 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2901}}},                                                         // 2900 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2902, Set: 70}}},                                              // 2901 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2903, Callee: 150}}},                                            // 2902 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2904, Set: 285}}},                                             // 2903 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2905, Set: 20}}},                                              // 2904 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2906, Set: 77}}},                                              // 2905 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2907, Set: 78}}},                                              // 2906 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2908, Callee: 142}}},                                            // 2907 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2909, Set: 77}}},                                              // 2908 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2910, Set: 292}}},                                             // 2909 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2911, Callee: 146}}},                                            // 2910 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2915, Callee: 163}}},                                            // 2911 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2914, Callee: 164}}},                                            // 2912 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2912}}},                                                         // 2913 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2917}}},                                                         // 2914 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2913}, {Kind: Step, Target: 2916}}},                             // 2915 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2919}}},                                                         // 2916 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2915}}},                                                         // 2917 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2920, Callee: 188}}},                                            // 2918 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2918}}},                                                         // 2919 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2921}}},                                                         // 2920 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2919}, {Kind: Step, Target: 2922}}},                             // 2921 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2927}}},                                                         // 2922 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2924, Set: 32}}},                                              // 2923 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2925, Set: 293}}},                                             // 2924 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2926, Set: 122}}},                                             // 2925 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2928, Set: 294}}},                                             // 2926 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2923}, {Kind: Step, Target: 2928}}},                             // 2927 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2929}}},                                                         // 2928 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2930, Set: 32}}},                                              // 2929 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2931, Set: 295}}},                                             // 2930 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2932, Set: 264}}},                                             // 2931 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2933, Set: 268}}},                                             // 2932 createWasm
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 2933 createWasm
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2935, Set: 294}}},                                             // 2934 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2936, Set: 90}}},                                              // 2935 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2937, Set: 91}}},                                              // 2936 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2938, Callee: 331}}},                                            // 2937 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2942, Set: 122}}},                                             // 2938 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2940, Set: 37}}},                                              // 2939 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2941, Set: 4}}},                                               // 2940 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 338}}},                                            // 2941 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2939}, {Kind: Step, Target: 2943}}},                             // 2942 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2944}}},                                                         // 2943 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2961, Set: 38}}},                                              // 2944 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2962, Set: 246}}},                                             // 2945 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2947, Set: 251}}},                                             // 2946 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2962, Set: 296}}},                                             // 2947 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2949, Set: 114}}},                                             // 2948 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2950, Set: 297}}},                                             // 2949 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2951, Set: 240}}},                                             // 2950 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2956, Callee: 222}}},                                            // 2951 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2953, Set: 41}}},                                              // 2952 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2955, Callee: 222}}},                                            // 2953 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2952}}},                                                         // 2954 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2958}}},                                                         // 2955 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2954}, {Kind: Step, Target: 2957}}},                             // 2956 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2959}}},                                                         // 2957 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2956}}},                                                         // 2958 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2960, Set: 241}}},                                             // 2959 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2962}}},                                                         // 2960 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2945}, {Kind: Step, Target: 2946}, {Kind: Step, Target: 2948}}}, // 2961 resetWasm
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 2962 resetWasm
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 2964, Callee: 310}}},                                            // 2963 branchValue
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2965, Set: 181}}},                                             // 2964 branchValue
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 2966, Callee: 223}}},                                            // 2965 branchValue
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 2966 branchValue
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2968, Set: 213}}},                                             // 2967 signedLiteral
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2971, Callee: 224}}},                                            // 2968 signedLiteral
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2971, Callee: 149}}},                                            // 2969 signedLiteral
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 2967}, {Kind: Step, Target: 2969}}},                             // 2970 signedLiteral
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 2971 signedLiteral
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 2973, Set: 23}}},                                              // 2972 number
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 2973 number
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 2975, Set: 176}}},                                             // 2974 createGenerator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 2976, Callee: 307}}},                                            // 2975 createGenerator
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 2977, Set: 70}}},                                              // 2976 createGenerator
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 2978, Set: 121}}},                                             // 2977 createGenerator
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 2979, Set: 122}}},                                             // 2978 createGenerator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 2980, Callee: 322}}},                                            // 2979 createGenerator
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 2981, Set: 257}}},                                             // 2980 createGenerator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 2982, Callee: 144}}},                                            // 2981 createGenerator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 2984, Callee: 163}}},                                            // 2982 createGenerator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 2985, Callee: 186}}},                                            // 2983 createGenerator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 2983}}},                                                         // 2984 createGenerator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 2986}}},                                                         // 2985 createGenerator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 2984}, {Kind: Step, Target: 2987}}},                             // 2986 createGenerator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 2987 createGenerator
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 2989, Set: 176}}},                                             // 2988 alterGenerator
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 2990, Callee: 332}}},                                            // 2989 alterGenerator
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 2995, Callee: 227}}},                                            // 2990 alterGenerator
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 2992, Set: 41}}},                                              // 2991 alterGenerator
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 2994, Callee: 227}}},                                            // 2992 alterGenerator
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 2991}}},                                                         // 2993 alterGenerator
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 2997}}},                                                         // 2994 alterGenerator
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 2993}, {Kind: Step, Target: 2996}}},                             // 2995 alterGenerator
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 2996 alterGenerator
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 2995}}},                                                         // 2997 alterGenerator
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 2999, Set: 16}}},                                              // 2998 generatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3000, Set: 121}}},                                             // 2999 generatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3001, Set: 122}}},                                             // 3000 generatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3015, Callee: 322}}},                                            // 3001 generatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3003, Set: 16}}},                                              // 3002 generatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3004, Set: 257}}},                                             // 3003 generatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3015, Callee: 144}}},                                            // 3004 generatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3006, Set: 16}}},                                              // 3005 generatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3015, Callee: 163}}},                                            // 3006 generatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3008, Set: 269}}},                                             // 3007 generatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3009, Set: 270}}},                                             // 3008 generatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3015, Callee: 186}}},                                            // 3009 generatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3011, Set: 52}}},                                              // 3010 generatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3012, Set: 270}}},                                             // 3011 generatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3013, Set: 28}}},                                              // 3012 generatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3015, Callee: 322}}},                                            // 3013 generatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 2998}, {Kind: Step, Target: 3002}, {Kind: Step, Target: 3005}, {Kind: Step, Target: 3007}, {Kind: Step, Target: 3010}}}, // 3014 generatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3015 generatorOperation
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3018, Callee: 259}}},                                            // 3016 createIngestor
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3016}, {Kind: Step, Target: 3018}}},                             // 3017 createIngestor
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3019}}},                                                         // 3018 createIngestor
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3020, Set: 168}}},                                             // 3019 createIngestor
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3021, Callee: 307}}},                                            // 3020 createIngestor
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3022, Set: 30}}},                                              // 3021 createIngestor
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3024, Callee: 231}}},                                            // 3022 createIngestor
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3025, Callee: 232}}},                                            // 3023 createIngestor
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3023}, {Kind: Step, Target: 3025}}},                             // 3024 createIngestor
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3027}}},                                                         // 3025 createIngestor
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3028, Callee: 161}}},                                            // 3026 createIngestor
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3026}, {Kind: Step, Target: 3028}}},                             // 3027 createIngestor
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3030}}},                                                         // 3028 createIngestor
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3031, Callee: 183}}},                                            // 3029 createIngestor
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3029}}},                                                         // 3030 createIngestor
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3032}}},                                                         // 3031 createIngestor
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3030}, {Kind: Step, Target: 3033}}},                             // 3032 createIngestor
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3034}}},                                                         // 3033 createIngestor
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3035, Callee: 229}}},                                            // 3034 createIngestor
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3035 createIngestor
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3037, Set: 32}}},                                              // 3036 ingestError
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3038, Set: 267}}},                                             // 3037 ingestError
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3042, Set: 264}}},                                             // 3038 ingestError
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3043, Set: 265}}},                                             // 3039 ingestError
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3043, Set: 266}}},                                             // 3040 ingestError
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3043, Callee: 230}}},                                            // 3041 ingestError
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3039}, {Kind: Step, Target: 3040}, {Kind: Step, Target: 3041}}}, // 3042 ingestError
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3043 ingestError
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3045, Set: 110}}},                                             // 3044 generalRoute
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3046, Set: 28}}},                                              // 3045 generalRoute
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3056, Callee: 322}}},                                            // 3046 generalRoute
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3048, Set: 16}}},                                              // 3047 generalRoute
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3053, Callee: 180}}},                                            // 3048 generalRoute
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3050, Set: 41}}},                                              // 3049 generalRoute
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3052, Callee: 180}}},                                            // 3050 generalRoute
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3049}}},                                                         // 3051 generalRoute
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3055}}},                                                         // 3052 generalRoute
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3051}, {Kind: Step, Target: 3054}}},                             // 3053 generalRoute
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3057}}},                                                         // 3054 generalRoute
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3053}}},                                                         // 3055 generalRoute
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3047}, {Kind: Step, Target: 3057}}},                             // 3056 generalRoute
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3057 generalRoute
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3060, Callee: 233}}},                                            // 3058 ingestOrigin
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3061, Callee: 257}}},                                            // 3059 ingestOrigin
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3059}, {Kind: Step, Target: 3061}}},                             // 3060 ingestOrigin
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3062}}},                                                         // 3061 ingestOrigin
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3063, Set: 148}}},                                             // 3062 ingestOrigin
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3064, Set: 70}}},                                              // 3063 ingestOrigin
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3065, Callee: 315}}},                                            // 3064 ingestOrigin
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3071}}},                                                         // 3065 ingestOrigin
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3068, Callee: 249}}},                                            // 3066 ingestOrigin
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3069, Callee: 257}}},                                            // 3067 ingestOrigin
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3067}, {Kind: Step, Target: 3069}}},                             // 3068 ingestOrigin
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3071}}},                                                         // 3069 ingestOrigin
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3058}, {Kind: Step, Target: 3066}}},                             // 3070 ingestOrigin
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3071 ingestOrigin
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3076, Set: 125}}},                                             // 3072 timestamp
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3077, Set: 19}}},                                              // 3073 timestamp
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3075, Set: 18}}},                                              // 3074 timestamp
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3077, Callee: 310}}},                                            // 3075 timestamp
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3073}, {Kind: Step, Target: 3074}}},                             // 3076 timestamp
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3077 timestamp
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3092, Callee: 234}}},                                            // 3078 ingestSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3092, Callee: 237}}},                                            // 3079 ingestSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3092, Callee: 238}}},                                            // 3080 ingestSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3092, Callee: 239}}},                                            // 3081 ingestSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3092, Callee: 240}}},                                            // 3082 ingestSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3092, Callee: 241}}},                                            // 3083 ingestSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3092, Callee: 242}}},                                            // 3084 ingestSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3092, Callee: 243}}},                                            // 3085 ingestSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3092, Callee: 244}}},                                            // 3086 ingestSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3092, Callee: 245}}},                                            // 3087 ingestSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3092, Callee: 246}}},                                            // 3088 ingestSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3092, Callee: 247}}},                                            // 3089 ingestSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3092, Callee: 248}}},                                            // 3090 ingestSource
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3078}, {Kind: Step, Target: 3079}, {Kind: Step, Target: 3080}, {Kind: Step, Target: 3081}, {Kind: Step, Target: 3082}, {Kind: Step, Target: 3083}, {Kind: Step, Target: 3084}, {Kind: Step, Target: 3085}, {Kind: Step, Target: 3086}, {Kind: Step, Target: 3087}, {Kind: Step, Target: 3088}, {Kind: Step, Target: 3089}, {Kind: Step, Target: 3090}}}, // 3091 ingestSource
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                                                      // 3092 ingestSource
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3094, Set: 126}}},                                                                         // 3093 kafkaSource
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3095, Callee: 317}}},                                                                        // 3094 kafkaSource
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3096, Set: 298}}},                                                                         // 3095 kafkaSource
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3097, Callee: 148}}},                                                                        // 3096 kafkaSource
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3098, Set: 275}}},                                                                         // 3097 kafkaSource
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3099, Set: 124}}},                                                                         // 3098 kafkaSource
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3101, Callee: 236}}},                                                                        // 3099 kafkaSource
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3102, Callee: 250}}},                                                                        // 3100 kafkaSource
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3100}, {Kind: Step, Target: 3102}}},                                                         // 3101 kafkaSource
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3104}}},                                                                                     // 3102 kafkaSource
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3105, Callee: 235}}},                                                                        // 3103 kafkaSource
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3103}, {Kind: Step, Target: 3105}}},                                                         // 3104 kafkaSource
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3106}}},                                                                                     // 3105 kafkaSource
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3107, Set: 60}}},                                                                          // 3106 kafkaSource
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3108, Callee: 251}}},                                                                        // 3107 kafkaSource
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                                                      // 3108 kafkaSource
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3110, Set: 32}}},                                                                          // 3109 tombstoneRule
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3111, Set: 299}}},                                                                         // 3110 tombstoneRule
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3112, Set: 300}}},                                                                         // 3111 tombstoneRule
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                                                      // 3112 tombstoneRule
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3114, Set: 301}}},                                                                         // 3113 kafkaOffset
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3115, Set: 302}}},                                                                         // 3114 kafkaOffset
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3118, Callee: 148}}},                                                                        // 3115 kafkaOffset
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3118, Set: 4}}},                                                                           // 3116 kafkaOffset
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3113}, {Kind: Step, Target: 3116}}},                                                         // 3117 kafkaOffset
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                                                      // 3118 kafkaOffset
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3120, Set: 127}}},                                                                         // 3119 natsSource
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3121, Callee: 317}}},                                                                        // 3120 natsSource
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3122, Set: 303}}},                                                                         // 3121 natsSource
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3123, Callee: 148}}},                                                                        // 3122 natsSource
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3124, Set: 304}}},                                                                         // 3123 natsSource
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3125, Set: 302}}},                                                                         // 3124 natsSource
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3126, Callee: 148}}},                                                                        // 3125 natsSource
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3127, Callee: 250}}},                                                                        // 3126 natsSource
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3128, Set: 60}}},                                                                          // 3127 natsSource
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3129, Callee: 256}}},                                                                        // 3128 natsSource
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                                                      // 3129 natsSource
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3131, Set: 96}}},                                                                          // 3130 endpointSource
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3132, Callee: 319}}},                                                                        // 3131 endpointSource
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3140, Set: 60}}},                                                                          // 3132 endpointSource
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3141, Callee: 256}}},                                                                        // 3133 endpointSource
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3135, Set: 261}}},                                                                         // 3134 endpointSource
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3136, Set: 263}}},                                                                         // 3135 endpointSource
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3137, Set: 77}}},                                                                          // 3136 endpointSource
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3138, Callee: 142}}},                                                                        // 3137 endpointSource
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3139, Callee: 177}}},                                                                        // 3138 endpointSource
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3141}}},                                                                                     // 3139 endpointSource
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3133}, {Kind: Step, Target: 3134}}},                                                         // 3140 endpointSource
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                                                      // 3141 endpointSource
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3143, Set: 98}}},                                                                          // 3142 httpSource
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3144, Callee: 317}}},                                                                        // 3143 httpSource
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3145, Set: 305}}},                                                                         // 3144 httpSource
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3146, Callee: 144}}},                                                                        // 3145 httpSource
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                                                      // 3146 httpSource
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3148, Set: 130}}},                                                                         // 3147 prometheusSource
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3149, Callee: 317}}},                                                                        // 3148 prometheusSource
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3150, Set: 306}}},                                                                         // 3149 prometheusSource
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3151, Set: 20}}},                                                                          // 3150 prometheusSource
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3152, Set: 305}}},                                                                         // 3151 prometheusSource
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3153, Callee: 144}}},                                                                        // 3152 prometheusSource
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                                                      // 3153 prometheusSource
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3155, Set: 128}}},                                                                         // 3154 pulsarSource
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3156, Callee: 317}}},                                                                        // 3155 pulsarSource
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3157, Set: 298}}},                                                                         // 3156 pulsarSource
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3158, Callee: 148}}},                                                                        // 3157 pulsarSource
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3159, Set: 156}}},                                                                         // 3158 pulsarSource
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3161, Callee: 148}}},                                                                        // 3159 pulsarSource
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3162, Callee: 250}}},                                                                        // 3160 pulsarSource
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3160}, {Kind: Step, Target: 3162}}},                                                         // 3161 pulsarSource
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3163}}},                                                                                     // 3162 pulsarSource
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3164, Set: 60}}},                                                                          // 3163 pulsarSource
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3165, Callee: 251}}},                                                                        // 3164 pulsarSource
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                                                      // 3165 pulsarSource
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3167, Set: 131}}},                                                                         // 3166 rabbitmqSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3168, Callee: 317}}},                                                                        // 3167 rabbitmqSource
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3169, Set: 304}}},                                                                         // 3168 rabbitmqSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3171, Callee: 148}}},                                                                        // 3169 rabbitmqSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3172, Callee: 250}}},                                                                        // 3170 rabbitmqSource
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3170}, {Kind: Step, Target: 3172}}},                                                         // 3171 rabbitmqSource
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3173}}},                                                                                     // 3172 rabbitmqSource
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3174, Set: 60}}},                                                                          // 3173 rabbitmqSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3175, Callee: 254}}},                                                                        // 3174 rabbitmqSource
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                                                      // 3175 rabbitmqSource
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3177, Set: 135}}},                                                                         // 3176 sqsSource
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3178, Callee: 317}}},                                                                        // 3177 sqsSource
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3179, Set: 304}}},                                                                         // 3178 sqsSource
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3181, Callee: 148}}},                                                                        // 3179 sqsSource
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3182, Callee: 250}}},                                                                        // 3180 sqsSource
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3180}, {Kind: Step, Target: 3182}}},                                                         // 3181 sqsSource
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3183}}},                                                                                     // 3182 sqsSource
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3184, Set: 60}}},                                                                          // 3183 sqsSource
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3185, Callee: 254}}},                                                                        // 3184 sqsSource
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                                                      // 3185 sqsSource
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3187, Set: 132}}},                                                                         // 3186 redisSource
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3188, Set: 307}}},                                                                         // 3187 redisSource
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3189, Callee: 317}}},                                                                        // 3188 redisSource
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3190, Set: 308}}},                                                                         // 3189 redisSource
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3191, Callee: 148}}},                                                                        // 3190 redisSource
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3192, Set: 60}}},                                                                          // 3191 redisSource
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3193, Callee: 256}}},                                                                        // 3192 redisSource
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                                                      // 3193 redisSource
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3195, Set: 133}}},                                                                         // 3194 mqttSource
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3196, Callee: 317}}},                                                                        // 3195 mqttSource
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3197, Set: 298}}},                                                                         // 3196 mqttSource
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3199, Callee: 148}}},                                                                        // 3197 mqttSource
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3200, Callee: 250}}},                                                                        // 3198 mqttSource
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3198}, {Kind: Step, Target: 3200}}},                                                         // 3199 mqttSource
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3203}}},                                                                                     // 3200 mqttSource
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3202, Set: 309}}},                                                                         // 3201 mqttSource
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3204, Set: 310}}},                                                                         // 3202 mqttSource
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3201}, {Kind: Step, Target: 3204}}},                                                         // 3203 mqttSource
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3207}}},                                                                                     // 3204 mqttSource
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3206, Set: 311}}},                                                                         // 3205 mqttSource
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3208, Callee: 143}}},                                                                        // 3206 mqttSource
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3205}, {Kind: Step, Target: 3208}}},                                                         // 3207 mqttSource
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3209}}},                                                                                     // 3208 mqttSource
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3210, Set: 60}}},                                                                          // 3209 mqttSource
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3211, Callee: 252}}},                                                                        // 3210 mqttSource
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                                                      // 3211 mqttSource
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3213, Set: 134}}},                                                                         // 3212 zeromqSource
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3214, Callee: 317}}},                                                                        // 3213 zeromqSource
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3215, Set: 60}}},                                                                          // 3214 zeromqSource
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3216, Callee: 256}}},                                                                        // 3215 zeromqSource
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                                                      // 3216 zeromqSource
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3218, Set: 99}}},                                                                          // 3217 websocketsSource
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3219, Callee: 317}}},                                                                        // 3218 websocketsSource
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3220, Set: 60}}},                                                                          // 3219 websocketsSource
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3221, Callee: 256}}},                                                                        // 3220 websocketsSource
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                                                      // 3221 websocketsSource
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3223, Set: 72}}},                                                                          // 3222 syslogSource
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3224, Callee: 317}}},                                                                        // 3223 syslogSource
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3225, Set: 60}}},                                                                          // 3224 syslogSource
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3226, Callee: 256}}},                                                                        // 3225 syslogSource
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                                                      // 3226 syslogSource
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3228, Set: 94}}},                                                                          // 3227 clientSource
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3229, Set: 39}}},                                                                          // 3228 clientSource
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3230, Callee: 311}}},                                                                        // 3229 clientSource
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3231, Set: 60}}},                                                                          // 3230 clientSource
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3232, Set: 261}}},                                                                         // 3231 clientSource
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3233, Callee: 178}}},                                                                        // 3232 clientSource
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3234, Callee: 177}}},                                                                        // 3233 clientSource
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3235, Callee: 176}}},                                                                        // 3234 clientSource
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                                                      // 3235 clientSource
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3237, Set: 116}}},                                                                         // 3236 instances
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3238, Callee: 142}}},                                                                        // 3237 instances
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                                                      // 3238 instances
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3243, Callee: 253}}},                                                                        // 3239 logMode
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3243, Callee: 254}}},                                                                        // 3240 logMode
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3243, Callee: 255}}},                                                                        // 3241 logMode
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3239}, {Kind: Step, Target: 3240}, {Kind: Step, Target: 3241}}},                             // 3242 logMode
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                                                      // 3243 logMode
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3247, Callee: 251}}},                                                                        // 3244 mqttMode
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3247, Callee: 256}}},                                                                        // 3245 mqttMode
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3244}, {Kind: Step, Target: 3245}}},                                                         // 3246 mqttMode
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                                                      // 3247 mqttMode
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3249, Set: 261}}},                                                                         // 3248 ackParallel
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3250, Set: 263}}},                                                                         // 3249 ackParallel
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3251, Set: 77}}},                                                                          // 3250 ackParallel
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3252, Callee: 142}}},                                                                        // 3251 ackParallel
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3253, Set: 158}}},                                                                         // 3252 ackParallel
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3254, Set: 105}}},                                                                         // 3253 ackParallel
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3255, Callee: 144}}},                                                                        // 3254 ackParallel
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3256, Callee: 177}}},                                                                        // 3255 ackParallel
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3257, Callee: 176}}},                                                                        // 3256 ackParallel
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                                                      // 3257 ackParallel
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3259, Set: 261}}},                                                                         // 3258 ackSequential
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3260, Set: 262}}},                                                                         // 3259 ackSequential
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3261, Callee: 177}}},                                                                        // 3260 ackSequential
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3262, Callee: 176}}},                                                                        // 3261 ackSequential
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                                                      // 3262 ackSequential
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3264, Set: 312}}},                                                                         // 3263 noAckParallel
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3265, Set: 263}}},                                                                         // 3264 noAckParallel
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                                                      // 3265 noAckParallel
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3267, Set: 312}}},                                                                         // 3266 noAckSequential
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3268, Set: 262}}},                                                                         // 3267 noAckSequential
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                                                      // 3268 noAckSequential
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3270, Set: 32}}},                                                                          // 3269 quiesce
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3271, Set: 313}}},                                                                         // 3270 quiesce
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3272, Callee: 258}}},                                                                        // 3271 quiesce
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                                                      // 3272 quiesce
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3290, Set: 314}}},                                                                         // 3273 quiesceMode
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3275, Set: 315}}},                                                                         // 3274 quiesceMode
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3276, Set: 77}}},                                                                          // 3275 quiesceMode
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3277, Set: 243}}},                                                                         // 3276 quiesceMode
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3282, Callee: 146}}},                                                                        // 3277 quiesceMode
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3279, Set: 32}}},                                                                          // 3278 quiesceMode
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3280, Set: 316}}},                                                                         // 3279 quiesceMode
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3281, Set: 52}}},                                                                          // 3280 quiesceMode
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3283, Set: 317}}},                                                                         // 3281 quiesceMode
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3278}, {Kind: Step, Target: 3283}}},                                                         // 3282 quiesceMode
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3290}}},                                                                                     // 3283 quiesceMode
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3290, Set: 52}}},                                                                          // 3284 quiesceMode
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3286, Set: 318}}},                                                                         // 3285 quiesceMode
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3287, Set: 259}}},                                                                         // 3286 quiesceMode
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3288, Set: 319}}},                                                                         // 3287 quiesceMode
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3290, Callee: 144}}},                                                                        // 3288 quiesceMode
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3273}, {Kind: Step, Target: 3274}, {Kind: Step, Target: 3284}, {Kind: Step, Target: 3285}}}, // 3289 quiesceMode
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                                                      // 3290 quiesceMode
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3292, Set: 320}}},                                                                         // 3291 ingestorEntity
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3311, Set: 298}}},                                                                         // 3292 ingestorEntity
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3294, Set: 321}}},                                                                         // 3293 ingestorEntity
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3311, Set: 304}}},                                                                         // 3294 ingestorEntity
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3296, Set: 132}}},                                                                         // 3295 ingestorEntity
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3311, Set: 308}}},                                                                         // 3296 ingestorEntity
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3298, Set: 127}}},                                                                         // 3297 ingestorEntity
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3311, Set: 303}}},                                                                         // 3298 ingestorEntity
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3300, Set: 130}}},                                                                         // 3299 ingestorEntity
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3311, Set: 306}}},                                                                         // 3300 ingestorEntity
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3302, Set: 134}}},                                                                         // 3301 ingestorEntity
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3311, Set: 322}}},                                                                         // 3302 ingestorEntity
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3304, Set: 98}}},                                                                          // 3303 ingestorEntity
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3311, Set: 323}}},                                                                         // 3304 ingestorEntity
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3306, Set: 99}}},                                                                          // 3305 ingestorEntity
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3311, Set: 324}}},                                                                         // 3306 ingestorEntity
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3308, Set: 72}}},                                                                          // 3307 ingestorEntity
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3311, Set: 325}}},                                                                         // 3308 ingestorEntity
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3311, Set: 94}}},                                                                          // 3309 ingestorEntity
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3291}, {Kind: Step, Target: 3293}, {Kind: Step, Target: 3295}, {Kind: Step, Target: 3297}, {Kind: Step, Target: 3299}, {Kind: Step, Target: 3301}, {Kind: Step, Target: 3303}, {Kind: Step, Target: 3305}, {Kind: Step, Target: 3307}, {Kind: Step, Target: 3309}}}, // 3310 ingestorEntity
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                          // 3311 ingestorEntity
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3314, Callee: 259}}},                                            // 3312 alterIngestor
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3312}, {Kind: Step, Target: 3314}}},                             // 3313 alterIngestor
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3315}}},                                                         // 3314 alterIngestor
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3316, Set: 168}}},                                             // 3315 alterIngestor
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3317, Callee: 323}}},                                            // 3316 alterIngestor
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3322, Callee: 261}}},                                            // 3317 alterIngestor
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3319, Set: 41}}},                                              // 3318 alterIngestor
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3321, Callee: 261}}},                                            // 3319 alterIngestor
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3318}}},                                                         // 3320 alterIngestor
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3324}}},                                                         // 3321 alterIngestor
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3320}, {Kind: Step, Target: 3323}}},                             // 3322 alterIngestor
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                          // 3323 alterIngestor
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3322}}},                                                         // 3324 alterIngestor
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3326, Set: 16}}},                                              // 3325 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3329, Set: 30}}},                                              // 3326 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3330, Callee: 233}}},                                            // 3327 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3330, Callee: 249}}},                                            // 3328 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3327}, {Kind: Step, Target: 3328}}},                             // 3329 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3364}}},                                                         // 3330 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3332, Set: 16}}},                                              // 3331 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3333, Set: 148}}},                                             // 3332 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3334, Set: 70}}},                                              // 3333 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3364, Callee: 315}}},                                            // 3334 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3336, Set: 16}}},                                              // 3335 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3364, Callee: 232}}},                                            // 3336 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3338, Set: 52}}},                                              // 3337 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3364, Set: 125}}},                                             // 3338 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3340, Set: 16}}},                                              // 3339 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3341, Set: 244}}},                                             // 3340 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3364, Callee: 162}}},                                            // 3341 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3343, Set: 52}}},                                              // 3342 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3344, Set: 244}}},                                             // 3343 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3364, Set: 180}}},                                             // 3344 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3346, Set: 269}}},                                             // 3345 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3347, Set: 270}}},                                             // 3346 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3364, Callee: 183}}},                                            // 3347 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3349, Set: 52}}},                                              // 3348 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3350, Set: 270}}},                                             // 3349 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3351, Set: 28}}},                                              // 3350 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3364, Callee: 322}}},                                            // 3351 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3353, Set: 16}}},                                              // 3352 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3354, Set: 267}}},                                             // 3353 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3358, Set: 264}}},                                             // 3354 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3359, Set: 265}}},                                             // 3355 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3359, Set: 266}}},                                             // 3356 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3359, Callee: 230}}},                                            // 3357 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3355}, {Kind: Step, Target: 3356}, {Kind: Step, Target: 3357}}}, // 3358 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3364}}},                                                         // 3359 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3361, Set: 16}}},                                              // 3360 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3362, Set: 313}}},                                             // 3361 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3364, Callee: 258}}},                                            // 3362 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3325}, {Kind: Step, Target: 3331}, {Kind: Step, Target: 3335}, {Kind: Step, Target: 3337}, {Kind: Step, Target: 3339}, {Kind: Step, Target: 3342}, {Kind: Step, Target: 3345}, {Kind: Step, Target: 3348}, {Kind: Step, Target: 3352}, {Kind: Step, Target: 3360}}}, // 3363 ingestorOperation
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                                                      // 3364 ingestorOperation
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3366, Set: 172}}},                                                                         // 3365 createEmitter
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3367, Callee: 307}}},                                                                        // 3366 createEmitter
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3368, Set: 30}}},                                                                          // 3367 createEmitter
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3372, Callee: 158}}},                                                                        // 3368 createEmitter
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3371, Callee: 164}}},                                                                        // 3369 createEmitter
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3369}}},                                                                                     // 3370 createEmitter
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3374}}},                                                                                     // 3371 createEmitter
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3370}, {Kind: Step, Target: 3373}}},                                                         // 3372 createEmitter
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3375}}},                                                                                     // 3373 createEmitter
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3372}}},                                                                                     // 3374 createEmitter
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3376, Set: 28}}},                                                                          // 3375 createEmitter
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3377, Callee: 263}}},                                                                        // 3376 createEmitter
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3378, Callee: 175}}},                                                                        // 3377 createEmitter
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3379, Callee: 179}}},                                                                        // 3378 createEmitter
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3380, Callee: 181}}},                                                                        // 3379 createEmitter
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                                                      // 3380 createEmitter
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3382, Callee: 264}}},                                                                        // 3381 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3383, Set: 79}}},                                                                          // 3382 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3384, Set: 70}}},                                                                          // 3383 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3385, Callee: 315}}},                                                                        // 3384 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3386, Callee: 167}}},                                                                        // 3385 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3408}}},                                                                                     // 3386 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3388, Callee: 283}}},                                                                        // 3387 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3389, Set: 60}}},                                                                          // 3388 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3391, Callee: 296}}},                                                                        // 3389 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3392, Callee: 162}}},                                                                        // 3390 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3390}, {Kind: Step, Target: 3392}}},                                                         // 3391 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3408}}},                                                                                     // 3392 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3399, Callee: 295}}},                                                                        // 3393 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3395, Set: 79}}},                                                                          // 3394 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3396, Set: 70}}},                                                                          // 3395 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3400, Callee: 315}}},                                                                        // 3396 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3398, Set: 200}}},                                                                         // 3397 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3400, Set: 326}}},                                                                         // 3398 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3394}, {Kind: Step, Target: 3397}}},                                                         // 3399 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3401}}},                                                                                     // 3400 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3402, Callee: 167}}},                                                                        // 3401 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3408}}},                                                                                     // 3402 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3404, Callee: 297}}},                                                                        // 3403 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3405, Callee: 167}}},                                                                        // 3404 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3406, Callee: 298}}},                                                                        // 3405 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3408}}},                                                                                     // 3406 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3381}, {Kind: Step, Target: 3387}, {Kind: Step, Target: 3393}, {Kind: Step, Target: 3403}}}, // 3407 emitTarget
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                                                      // 3408 emitTarget
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3420, Callee: 265}}},                                                                        // 3409 codecSink
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3420, Callee: 266}}},                                                                        // 3410 codecSink
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3420, Callee: 267}}},                                                                        // 3411 codecSink
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3420, Callee: 268}}},                                                                        // 3412 codecSink
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3420, Callee: 269}}},                                                                        // 3413 codecSink
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3420, Callee: 270}}},                                                                        // 3414 codecSink
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3420, Callee: 271}}},                                                                        // 3415 codecSink
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3420, Callee: 272}}},                                                                        // 3416 codecSink
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3420, Callee: 276}}},                                                                        // 3417 codecSink
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3420, Callee: 277}}},                                                                        // 3418 codecSink
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3409}, {Kind: Step, Target: 3410}, {Kind: Step, Target: 3411}, {Kind: Step, Target: 3412}, {Kind: Step, Target: 3413}, {Kind: Step, Target: 3414}, {Kind: Step, Target: 3415}, {Kind: Step, Target: 3416}, {Kind: Step, Target: 3417}, {Kind: Step, Target: 3418}}}, // 3419 codecSink
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                              // 3420 codecSink
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3422, Set: 126}}},                 // 3421 kafkaSink
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3423, Callee: 317}}},                // 3422 kafkaSink
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3424, Set: 298}}},                 // 3423 kafkaSink
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3425, Callee: 148}}},                // 3424 kafkaSink
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3426, Set: 60}}},                  // 3425 kafkaSink
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3427, Callee: 280}}},                // 3426 kafkaSink
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                              // 3427 kafkaSink
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3429, Set: 127}}},                 // 3428 natsSink
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3430, Callee: 317}}},                // 3429 natsSink
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3431, Set: 303}}},                 // 3430 natsSink
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3432, Callee: 148}}},                // 3431 natsSink
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3433, Set: 60}}},                  // 3432 natsSink
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3434, Callee: 282}}},                // 3433 natsSink
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                              // 3434 natsSink
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3436, Set: 128}}},                 // 3435 pulsarSink
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3437, Callee: 317}}},                // 3436 pulsarSink
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3438, Set: 298}}},                 // 3437 pulsarSink
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3439, Callee: 148}}},                // 3438 pulsarSink
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3440, Set: 60}}},                  // 3439 pulsarSink
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3441, Callee: 280}}},                // 3440 pulsarSink
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                              // 3441 pulsarSink
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3443, Set: 131}}},                 // 3442 rabbitmqSink
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3444, Callee: 317}}},                // 3443 rabbitmqSink
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3445, Set: 304}}},                 // 3444 rabbitmqSink
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3446, Callee: 148}}},                // 3445 rabbitmqSink
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3447, Set: 60}}},                  // 3446 rabbitmqSink
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3448, Callee: 280}}},                // 3447 rabbitmqSink
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                              // 3448 rabbitmqSink
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3450, Set: 132}}},                 // 3449 redisSink
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3451, Set: 307}}},                 // 3450 redisSink
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3452, Callee: 317}}},                // 3451 redisSink
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3453, Set: 308}}},                 // 3452 redisSink
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3454, Callee: 148}}},                // 3453 redisSink
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3455, Set: 60}}},                  // 3454 redisSink
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3456, Callee: 278}}},                // 3455 redisSink
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                              // 3456 redisSink
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3458, Set: 133}}},                 // 3457 mqttSink
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3459, Callee: 317}}},                // 3458 mqttSink
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3460, Set: 298}}},                 // 3459 mqttSink
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3461, Callee: 148}}},                // 3460 mqttSink
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3462, Set: 60}}},                  // 3461 mqttSink
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3463, Callee: 281}}},                // 3462 mqttSink
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                              // 3463 mqttSink
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3465, Set: 134}}},                 // 3464 zeromqSink
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3466, Callee: 317}}},                // 3465 zeromqSink
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3467, Set: 60}}},                  // 3466 zeromqSink
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3468, Callee: 278}}},                // 3467 zeromqSink
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                              // 3468 zeromqSink
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3470, Set: 135}}},                 // 3469 sqsSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3471, Callee: 317}}},                // 3470 sqsSink
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3472, Set: 304}}},                 // 3471 sqsSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3474, Callee: 275}}},                // 3472 sqsSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3475, Callee: 273}}},                // 3473 sqsSink
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3473}, {Kind: Step, Target: 3475}}}, // 3474 sqsSink
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3476}}},                             // 3475 sqsSink
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3477, Set: 60}}},                  // 3476 sqsSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3478, Callee: 274}}},                // 3477 sqsSink
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                              // 3478 sqsSink
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3480, Set: 327}}},                 // 3479 fifoGroup
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3484, Set: 302}}},                 // 3480 fifoGroup
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3482, Set: 30}}},                  // 3481 fifoGroup
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3485, Set: 114}}},                 // 3482 fifoGroup
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3485, Callee: 123}}},                // 3483 fifoGroup
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3481}, {Kind: Step, Target: 3483}}}, // 3484 fifoGroup
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                              // 3485 fifoGroup
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3487, Set: 328}}},                 // 3486 sqsSinkMode
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3488, Callee: 176}}},                // 3487 sqsSinkMode
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                              // 3488 sqsSinkMode
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3494, Callee: 154}}},                // 3489 sqsQueue
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3491, Set: 238}}},                 // 3490 sqsQueue
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3493, Callee: 154}}},                // 3491 sqsQueue
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3490}}},                             // 3492 sqsQueue
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3496}}},                             // 3493 sqsQueue
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3492}, {Kind: Step, Target: 3495}}}, // 3494 sqsQueue
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3499}}},                             // 3495 sqsQueue
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3494}}},                             // 3496 sqsQueue
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3498, Set: 227}}},                 // 3497 sqsQueue
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3500, Set: 327}}},                 // 3498 sqsQueue
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3497}, {Kind: Step, Target: 3500}}}, // 3499 sqsQueue
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3503}}},                             // 3500 sqsQueue
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3503, Set: 20}}},                  // 3501 sqsQueue
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3489}, {Kind: Step, Target: 3501}}}, // 3502 sqsQueue
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                              // 3503 sqsQueue
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3505, Set: 129}}},                 // 3504 sentrySink
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3506, Callee: 317}}},                // 3505 sentrySink
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3507, Set: 60}}},                  // 3506 sentrySink
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3508, Callee: 296}}},                // 3507 sentrySink
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                              // 3508 sentrySink
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3510, Set: 72}}},                  // 3509 syslogSink
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3511, Callee: 317}}},                // 3510 syslogSink
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3512, Set: 60}}},                  // 3511 syslogSink
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3513, Callee: 278}}},                // 3512 syslogSink
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                              // 3513 syslogSink
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3515, Set: 312}}},                 // 3514 noAckMode
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3516, Callee: 176}}},                // 3515 noAckMode
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                              // 3516 noAckMode
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3518, Set: 261}}},                 // 3517 ackMode
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3519, Callee: 178}}},                // 3518 ackMode
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3520, Callee: 177}}},                // 3519 ackMode
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3521, Callee: 176}}},                // 3520 ackMode
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                              // 3521 ackMode
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3525, Callee: 278}}},                // 3522 brokerMode
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3525, Callee: 279}}},                // 3523 brokerMode
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3522}, {Kind: Step, Target: 3523}}}, // 3524 brokerMode
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                              // 3525 brokerMode
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3527, Set: 311}}},                 // 3526 mqttSinkMode
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3530, Callee: 143}}},                // 3527 mqttSinkMode
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3531, Callee: 176}}},                // 3528 mqttSinkMode
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3531, Callee: 279}}},                // 3529 mqttSinkMode
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3528}, {Kind: Step, Target: 3529}}}, // 3530 mqttSinkMode
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                              // 3531 mqttSinkMode
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3536, Callee: 278}}},                // 3532 natsSinkMode
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3534, Set: 329}}},                 // 3533 natsSinkMode
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3536, Callee: 279}}},                // 3534 natsSinkMode
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3532}, {Kind: Step, Target: 3533}}}, // 3535 natsSinkMode
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                              // 3536 natsSinkMode
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3543, Callee: 284}}},                // 3537 rowSink
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3543, Callee: 285}}},                // 3538 rowSink
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3543, Callee: 286}}},                // 3539 rowSink
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3543, Callee: 287}}},                // 3540 rowSink
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3543, Callee: 288}}},                // 3541 rowSink
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3537}, {Kind: Step, Target: 3538}, {Kind: Step, Target: 3539}, {Kind: Step, Target: 3540}, {Kind: Step, Target: 3541}}}, // 3542 rowSink
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                                                      // 3543 rowSink
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3545, Set: 140}}},                                                                         // 3544 clickhouseSink
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3546, Callee: 317}}},                                                                        // 3545 clickhouseSink
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3547, Set: 330}}},                                                                         // 3546 clickhouseSink
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3548, Set: 28}}},                                                                          // 3547 clickhouseSink
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3549, Set: 331}}},                                                                         // 3548 clickhouseSink
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3550, Callee: 148}}},                                                                        // 3549 clickhouseSink
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3551, Callee: 290}}},                                                                        // 3550 clickhouseSink
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3552, Callee: 293}}},                                                                        // 3551 clickhouseSink
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                                                      // 3552 clickhouseSink
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3554, Set: 141}}},                                                                         // 3553 postgresSink
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3555, Callee: 317}}},                                                                        // 3554 postgresSink
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3556, Set: 330}}},                                                                         // 3555 postgresSink
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3557, Set: 28}}},                                                                          // 3556 postgresSink
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3558, Set: 331}}},                                                                         // 3557 postgresSink
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3559, Callee: 148}}},                                                                        // 3558 postgresSink
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3566, Callee: 290}}},                                                                        // 3559 postgresSink
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3561, Set: 32}}},                                                                          // 3560 postgresSink
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3563, Set: 332}}},                                                                         // 3561 postgresSink
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3564, Callee: 292}}},                                                                        // 3562 postgresSink
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3562}, {Kind: Step, Target: 3564}}},                                                         // 3563 postgresSink
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3565}}},                                                                                     // 3564 postgresSink
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3567, Callee: 289}}},                                                                        // 3565 postgresSink
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3560}, {Kind: Step, Target: 3567}}},                                                         // 3566 postgresSink
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3568}}},                                                                                     // 3567 postgresSink
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3569, Callee: 293}}},                                                                        // 3568 postgresSink
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                                                      // 3569 postgresSink
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3571, Set: 142}}},                                                                         // 3570 mysqlSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3572, Callee: 317}}},                                                                        // 3571 mysqlSink
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3573, Set: 330}}},                                                                         // 3572 mysqlSink
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3574, Set: 28}}},                                                                          // 3573 mysqlSink
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3575, Set: 331}}},                                                                         // 3574 mysqlSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3576, Callee: 148}}},                                                                        // 3575 mysqlSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3580, Callee: 290}}},                                                                        // 3576 mysqlSink
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3578, Set: 32}}},                                                                          // 3577 mysqlSink
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3579, Set: 332}}},                                                                         // 3578 mysqlSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3581, Callee: 289}}},                                                                        // 3579 mysqlSink
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3577}, {Kind: Step, Target: 3581}}},                                                         // 3580 mysqlSink
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3582}}},                                                                                     // 3581 mysqlSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3583, Callee: 293}}},                                                                        // 3582 mysqlSink
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                                                      // 3583 mysqlSink
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3585, Set: 143}}},                                                                         // 3584 mongodbSink
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3586, Callee: 317}}},                                                                        // 3585 mongodbSink
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3587, Set: 330}}},                                                                         // 3586 mongodbSink
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3588, Set: 28}}},                                                                          // 3587 mongodbSink
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3589, Set: 333}}},                                                                         // 3588 mongodbSink
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3590, Callee: 148}}},                                                                        // 3589 mongodbSink
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3596, Callee: 290}}},                                                                        // 3590 mongodbSink
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3592, Set: 32}}},                                                                          // 3591 mongodbSink
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3593, Set: 332}}},                                                                         // 3592 mongodbSink
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3594, Callee: 292}}},                                                                        // 3593 mongodbSink
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3595, Callee: 289}}},                                                                        // 3594 mongodbSink
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3597}}},                                                                                     // 3595 mongodbSink
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3591}, {Kind: Step, Target: 3597}}},                                                         // 3596 mongodbSink
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3598}}},                                                                                     // 3597 mongodbSink
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3599, Callee: 293}}},                                                                        // 3598 mongodbSink
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                                                      // 3599 mongodbSink
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3601, Set: 334}}},                                                                         // 3600 icebergSink
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3602, Set: 32}}},                                                                          // 3601 icebergSink
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3603, Set: 335}}},                                                                         // 3602 icebergSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3604, Callee: 317}}},                                                                        // 3603 icebergSink
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3605, Set: 331}}},                                                                         // 3604 icebergSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3606, Callee: 148}}},                                                                        // 3605 icebergSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3607, Callee: 290}}},                                                                        // 3606 icebergSink
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3608, Set: 336}}},                                                                         // 3607 icebergSink
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3609, Set: 20}}},                                                                          // 3608 icebergSink
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3610, Set: 337}}},                                                                         // 3609 icebergSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3611, Callee: 317}}},                                                                        // 3610 icebergSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3612, Callee: 294}}},                                                                        // 3611 icebergSink
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                                                      // 3612 icebergSink
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3614, Set: 338}}},                                                                         // 3613 conflictAction
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3615, Set: 339}}},                                                                         // 3614 conflictAction
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                                                      // 3615 conflictAction
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3617, Set: 297}}},                                                                         // 3616 valuesMap
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3618, Set: 240}}},                                                                         // 3617 valuesMap
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3623, Callee: 291}}},                                                                        // 3618 valuesMap
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3620, Set: 41}}},                                                                          // 3619 valuesMap
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3622, Callee: 291}}},                                                                        // 3620 valuesMap
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3619}}},                                                                                     // 3621 valuesMap
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3625}}},                                                                                     // 3622 valuesMap
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3621}, {Kind: Step, Target: 3624}}},                                                         // 3623 valuesMap
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3627}}},                                                                                     // 3624 valuesMap
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3623}}},                                                                                     // 3625 valuesMap
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3628, Set: 41}}},                                                                          // 3626 valuesMap
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3626}, {Kind: Step, Target: 3628}}},                                                         // 3627 valuesMap
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3629}}},                                                                                     // 3628 valuesMap
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3630, Set: 241}}},                                                                         // 3629 valuesMap
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                                                      // 3630 valuesMap
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3632, Set: 20}}},                                                                          // 3631 valueItem
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3633, Set: 181}}},                                                                         // 3632 valueItem
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3634, Callee: 123}}},                                                                        // 3633 valueItem
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                                                      // 3634 valueItem
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3636, Set: 40}}},                                                                          // 3635 conflictTarget
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3641, Set: 20}}},                                                                          // 3636 conflictTarget
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3638, Set: 41}}},                                                                          // 3637 conflictTarget
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3640, Set: 20}}},                                                                          // 3638 conflictTarget
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3637}}},                                                                                     // 3639 conflictTarget
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3643}}},                                                                                     // 3640 conflictTarget
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3639}, {Kind: Step, Target: 3642}}},                                                         // 3641 conflictTarget
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3645}}},                                                                                     // 3642 conflictTarget
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3641}}},                                                                                     // 3643 conflictTarget
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3646, Set: 41}}},                                                                          // 3644 conflictTarget
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3644}, {Kind: Step, Target: 3646}}},                                                         // 3645 conflictTarget
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3647}}},                                                                                     // 3646 conflictTarget
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3648, Set: 42}}},                                                                          // 3647 conflictTarget
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 3648 conflictTarget
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3650, Set: 6}}},                                                                           // 3649 maxBatch
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3651, Set: 77}}},                                                                          // 3650 maxBatch
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3652, Set: 158}}},                                                                         // 3651 maxBatch
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3653, Callee: 142}}},                                                                        // 3652 maxBatch
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 3653 maxBatch
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3655, Set: 197}}},                                                                         // 3654 commitPolicy
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3656, Set: 257}}},                                                                         // 3655 commitPolicy
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3657, Callee: 144}}},                                                                        // 3656 commitPolicy
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3658, Set: 77}}},                                                                          // 3657 commitPolicy
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3659, Set: 243}}},                                                                         // 3658 commitPolicy
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3660, Callee: 146}}},                                                                        // 3659 commitPolicy
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 3660 commitPolicy
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3662, Set: 98}}},                                                                          // 3661 httpSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3663, Callee: 317}}},                                                                        // 3662 httpSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3664, Set: 340}}},                                                                         // 3663 httpSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3665, Callee: 123}}},                                                                        // 3664 httpSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3666, Set: 97}}},                                                                          // 3665 httpSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3667, Callee: 123}}},                                                                        // 3666 httpSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3668, Set: 60}}},                                                                          // 3667 httpSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3669, Callee: 296}}},                                                                        // 3668 httpSink
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 3669 httpSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3671, Set: 261}}},                                                                         // 3670 requestMode
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3672, Callee: 176}}},                                                                        // 3671 requestMode
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                                                      // 3672 requestMode
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3674, Set: 94}}},                                                                          // 3673 clientSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3675, Set: 39}}},                                                                          // 3674 clientSink
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 3676, Callee: 311}}},                                                                        // 3675 clientSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3677, Set: 60}}},                                                                          // 3676 clientSink
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 3678, Callee: 279}}},                                                                        // 3677 clientSink
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                                                      // 3678 clientSink
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 3680, Set: 158}}},                                                                         // 3679 clientBatch
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 3681, Set: 77}}},                                                                          // 3680 clientBatch
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 3682, Set: 277}}},                                                                         // 3681 clientBatch
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 3683, Callee: 142}}},                                                                        // 3682 clientBatch
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 3684, Set: 77}}},                                                                          // 3683 clientBatch
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 3685, Set: 243}}},                                                                         // 3684 clientBatch
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 3686, Callee: 146}}},                                                                        // 3685 clientBatch
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 3686 clientBatch
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 3688, Set: 172}}},                                                                         // 3687 alterEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 3689, Callee: 333}}},                                                                        // 3688 alterEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 3694, Callee: 300}}},                                                                        // 3689 alterEmitter
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 3691, Set: 41}}},                                                                          // 3690 alterEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 3693, Callee: 300}}},                                                                        // 3691 alterEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3690}}},                                                                                     // 3692 alterEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3696}}},                                                                                     // 3693 alterEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3692}, {Kind: Step, Target: 3695}}},                                                         // 3694 alterEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3698}}},                                                                                     // 3695 alterEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3694}}},                                                                                     // 3696 alterEmitter
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 3699, Set: 341}}},                                                                         // 3697 alterEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3697}, {Kind: Step, Target: 3699}}},                                                         // 3698 alterEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 3699 alterEmitter
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 3729, Callee: 193}}},                                                                        // 3700 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3702, Set: 16}}},                                                                          // 3701 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3710, Set: 28}}},                                                                          // 3702 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 3711, Callee: 264}}},                                                                        // 3703 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 3705, Callee: 283}}},                                                                        // 3704 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3706, Set: 60}}},                                                                          // 3705 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 3707, Callee: 296}}},                                                                        // 3706 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 3711}}},                                                                                     // 3707 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 3711, Callee: 295}}},                                                                        // 3708 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 3711, Callee: 297}}},                                                                        // 3709 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 3703}, {Kind: Step, Target: 3704}, {Kind: Step, Target: 3708}, {Kind: Step, Target: 3709}}}, // 3710 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 3729}}},                                                                                     // 3711 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3713, Set: 16}}},                                                                          // 3712 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3714, Set: 60}}},                                                                          // 3713 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 3729, Callee: 301}}},                                                                        // 3714 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3716, Set: 16}}},                                                                          // 3715 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3717, Set: 94}}},                                                                          // 3716 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 3729, Callee: 317}}},                                                                        // 3717 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3719, Set: 16}}},                                                                          // 3718 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3720, Set: 79}}},                                                                          // 3719 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3721, Set: 70}}},                                                                          // 3720 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 3729, Callee: 315}}},                                                                        // 3721 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3723, Set: 52}}},                                                                          // 3722 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3729, Set: 79}}},                                                                          // 3723 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3725, Set: 16}}},                                                                          // 3724 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 3729, Callee: 175}}},                                                                        // 3725 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3727, Set: 16}}},                                                                          // 3726 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 3729, Callee: 294}}},                                                                        // 3727 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 3700}, {Kind: Step, Target: 3701}, {Kind: Step, Target: 3712}, {Kind: Step, Target: 3715}, {Kind: Step, Target: 3718}, {Kind: Step, Target: 3722}, {Kind: Step, Target: 3724}, {Kind: Step, Target: 3726}}}, // 3728 emitterOperation
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},               // 3729 emitterOperation
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 3737, Callee: 280}}}, // 3730 anySinkMode
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 3737, Callee: 281}}}, // 3731 anySinkMode
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 3733, Set: 329}}},  // 3732 anySinkMode
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 3737, Callee: 279}}}, // 3733 anySinkMode
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 3737, Callee: 274}}}, // 3734 anySinkMode
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 3737, Callee: 296}}}, // 3735 anySinkMode
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3730}, {Kind: Step, Target: 3731}, {Kind: Step, Target: 3732}, {Kind: Step, Target: 3734}, {Kind: Step, Target: 3735}}}, // 3736 anySinkMode
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},               // 3737 anySinkMode
	{Rule: 302, Edges: []Edge{{Kind: Refuse, Target: 3739, Set: 342}}},  // 3738 word
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},               // 3739 word
	{Rule: 303, Edges: []Edge{{Kind: Refuse, Target: 3741, Set: 342}}},  // 3740 name
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},               // 3741 name
	{Rule: 304, Edges: []Edge{{Kind: Refuse, Target: 3743, Set: 343}}},  // 3742 relayName
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},               // 3743 relayName
	{Rule: 305, Edges: []Edge{{Kind: Refuse, Target: 3745, Set: 344}}},  // 3744 ident
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},               // 3745 ident
	{Rule: 306, Edges: []Edge{{Kind: Refuse, Target: 3747, Set: 345}}},  // 3746 instantWord
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},               // 3747 instantWord
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 3749, Callee: 303}}}, // 3748 freshName
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},               // 3749 freshName
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 3751, Callee: 304}}}, // 3750 freshRelay
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},               // 3751 freshRelay
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3753, Callee: 303}}}, // 3752 freshField
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},               // 3753 freshField
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 3755, Callee: 303}}}, // 3754 field
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},               // 3755 field
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 303}}}, // 3756 schemaRef
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},               // 3757 schemaRef
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 3759, Callee: 303}}}, // 3758 jsonWireSchemaRef
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},               // 3759 jsonWireSchemaRef
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 3761, Callee: 303}}}, // 3760 cborWireSchemaRef
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},               // 3761 cborWireSchemaRef
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 3763, Callee: 303}}}, // 3762 avroWireSchemaRef
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},               // 3763 avroWireSchemaRef
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 3765, Callee: 303}}}, // 3764 codecRef
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},               // 3765 codecRef
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 3767, Callee: 303}}}, // 3766 resourceRef
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},               // 3767 resourceRef
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 3769, Callee: 303}}}, // 3768 clientRef
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},               // 3769 clientRef
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 3771, Callee: 303}}}, // 3770 vhostRef
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},               // 3771 vhostRef
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 3773, Callee: 303}}}, // 3772 endpointRef
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},               // 3773 endpointRef
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 3775, Callee: 303}}}, // 3774 signalingRef
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},               // 3775 signalingRef
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 3777, Callee: 303}}}, // 3776 branchRef
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},               // 3777 branchRef
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 3779, Callee: 304}}}, // 3778 relayRef
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},               // 3779 relayRef
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 3781, Callee: 303}}}, // 3780 ingestorRef
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},               // 3781 ingestorRef
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 3783, Callee: 303}}}, // 3782 reingestorRef
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},               // 3783 reingestorRef
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 3785, Callee: 303}}}, // 3784 junctionRef
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},               // 3785 junctionRef
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 3787, Callee: 303}}}, // 3786 deduplicatorRef
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},               // 3787 deduplicatorRef
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 3789, Callee: 303}}}, // 3788 reordererRef
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},               // 3789 reordererRef
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 3791, Callee: 303}}}, // 3790 windowRef
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},               // 3791 windowRef
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 3793, Callee: 303}}}, // 3792 correlatorRef
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},               // 3793 correlatorRef
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 3795, Callee: 303}}}, // 3794 inferencerRef
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},               // 3795 inferencerRef
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 3797, Callee: 303}}}, // 3796 wasmRef
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},               // 3797 wasmRef
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 303}}}, // 3798 generatorRef
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},               // 3799 generatorRef
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 3801, Callee: 303}}}, // 3800 emitterRef
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},               // 3801 emitterRef
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 3803, Callee: 303}}}, // 3802 placementRef
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},               // 3803 placementRef
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 3805, Callee: 303}}}, // 3804 hashMapRef
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},               // 3805 hashMapRef
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 3807, Callee: 303}}}, // 3806 udfRef
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},               // 3807 udfRef
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 3809, Callee: 303}}}, // 3808 nodeMember
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},               // 3809 nodeMember
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 3811, Callee: 303}}}, // 3810 domainRef
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},               // 3811 domainRef
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 3813, Callee: 303}}}, // 3812 userRef
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},               // 3813 userRef
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 3815, Callee: 303}}}, // 3814 tokenRef
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},               // 3815 tokenRef
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 3817, Callee: 303}}}, // 3816 subscriptionRef
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},               // 3817 subscriptionRef
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 3819, Callee: 152}}}, // 3818 nodeRef
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},               // 3819 nodeRef
	{Rule: 342}, // 3820 nodeRef
}
