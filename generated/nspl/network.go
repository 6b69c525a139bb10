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
	NsplParserRULE_createSchema:          36,
	NsplParserRULE_schemaField:           38,
	NsplParserRULE_fieldModifiers:        40,
	NsplParserRULE_nervixType:            42,
	NsplParserRULE_scalarType:            44,
	NsplParserRULE_dimension:             46,
	NsplParserRULE_alterSchema:           48,
	NsplParserRULE_schemaOperation:       50,
	NsplParserRULE_createWireSchema:      52,
	NsplParserRULE_wireMode:              54,
	NsplParserRULE_jsonField:             56,
	NsplParserRULE_jsonType:              58,
	NsplParserRULE_avroField:             60,
	NsplParserRULE_named:                 62,
	NsplParserRULE_avroType:              64,
	NsplParserRULE_alterWireSchema:       66,
	NsplParserRULE_jsonWireOperation:     68,
	NsplParserRULE_avroWireOperation:     70,
	NsplParserRULE_wireOperation:         72,
	NsplParserRULE_createCodec:           74,
	NsplParserRULE_jsonCodec:             76,
	NsplParserRULE_cborCodec:             78,
	NsplParserRULE_avroCodec:             80,
	NsplParserRULE_jaqCodec:              82,
	NsplParserRULE_protobufCodec:         84,
	NsplParserRULE_syslogCodec:           86,
	NsplParserRULE_codecJaq:              88,
	NsplParserRULE_onIngestion:           90,
	NsplParserRULE_onEmitting:            92,
	NsplParserRULE_jaqFuel:               94,
	NsplParserRULE_codecEncode:           96,
	NsplParserRULE_encodeRule:            98,
	NsplParserRULE_createResource:        100,
	NsplParserRULE_uploadResource:        102,
	NsplParserRULE_rebindResource:        104,
	NsplParserRULE_rebindUser:            106,
	NsplParserRULE_createVhost:           108,
	NsplParserRULE_withTls:               110,
	NsplParserRULE_createEndpoint:        112,
	NsplParserRULE_withSignaling:         114,
	NsplParserRULE_path:                  116,
	NsplParserRULE_createSignaling:       118,
	NsplParserRULE_signalingFormat:       120,
	NsplParserRULE_signalingStep:         122,
	NsplParserRULE_capture:               124,
	NsplParserRULE_failJaq:               126,
	NsplParserRULE_programs:              128,
	NsplParserRULE_createBranch:          130,
	NsplParserRULE_branchLimit:           132,
	NsplParserRULE_createRelay:           134,
	NsplParserRULE_materializedState:     136,
	NsplParserRULE_alterRelay:            138,
	NsplParserRULE_relayOperation:        140,
	NsplParserRULE_createClient:          142,
	NsplParserRULE_clientType:            144,
	NsplParserRULE_mount:                 146,
	NsplParserRULE_createPlacement:       148,
	NsplParserRULE_nodeMembers:           150,
	NsplParserRULE_nodeTargets:           152,
	NsplParserRULE_alterPlacement:        154,
	NsplParserRULE_placementOperation:    156,
	NsplParserRULE_createHashMap:         158,
	NsplParserRULE_lookup:                160,
	NsplParserRULE_createUdf:             162,
	NsplParserRULE_udfArgument:           164,
	NsplParserRULE_createSubscription:    166,
	NsplParserRULE_sampleRate:            168,
	NsplParserRULE_deleteSubscription:    170,
	NsplParserRULE_dropStatement:         172,
	NsplParserRULE_showStatement:         174,
	NsplParserRULE_modelRef:              176,
	NsplParserRULE_describeStatement:     178,
	NsplParserRULE_describedModel:        180,
	NsplParserRULE_branchBindings:        182,
	NsplParserRULE_branchBinding:         184,
	NsplParserRULE_describeTransaction:   186,
	NsplParserRULE_formatSelector:        188,
	NsplParserRULE_cordonNode:            190,
	NsplParserRULE_uncordonNode:          192,
	NsplParserRULE_drainNode:             194,
	NsplParserRULE_dropNode:              196,
	NsplParserRULE_relocate:              198,
	NsplParserRULE_relocation:            200,
	NsplParserRULE_members:               202,
	NsplParserRULE_preferences:           204,
	NsplParserRULE_member:                206,
	NsplParserRULE_useDomain:             208,
	NsplParserRULE_listDomains:           210,
	NsplParserRULE_begin:                 212,
	NsplParserRULE_commit:                214,
	NsplParserRULE_revert:                216,
	NsplParserRULE_attachTransaction:     218,
	NsplParserRULE_backup:                220,
	NsplParserRULE_restore:               222,
	NsplParserRULE_restoreOptions:        224,
	NsplParserRULE_expr:                  226,
	NsplParserRULE_primary:               228,
	NsplParserRULE_literal:               230,
	NsplParserRULE_udfCall:               232,
	NsplParserRULE_call:                  234,
	NsplParserRULE_functionName:          236,
	NsplParserRULE_arguments:             238,
	NsplParserRULE_array:                 240,
	NsplParserRULE_ifExpr:                242,
	NsplParserRULE_caseExpr:              244,
	NsplParserRULE_caseOperand:           246,
	NsplParserRULE_whenArm:               248,
	NsplParserRULE_fieldRef:              250,
	NsplParserRULE_stateRef:              252,
	NsplParserRULE_fieldName:             254,
	NsplParserRULE_scope:                 256,
	NsplParserRULE_castType:              258,
	NsplParserRULE_ifNotExists:           260,
	NsplParserRULE_attachment:            262,
	NsplParserRULE_count:                 264,
	NsplParserRULE_unsigned:              266,
	NsplParserRULE_duration:              268,
	NsplParserRULE_durationUnit:          270,
	NsplParserRULE_byteSize:              272,
	NsplParserRULE_byteUnit:              274,
	NsplParserRULE_externalName:          276,
	NsplParserRULE_literalValue:          278,
	NsplParserRULE_resourceBinding:       280,
	NsplParserRULE_versionSelector:       282,
	NsplParserRULE_hostName:              284,
	NsplParserRULE_hostLabel:             286,
	NsplParserRULE_hostAtom:              288,
	NsplParserRULE_configBlock:           290,
	NsplParserRULE_configEntry:           292,
	NsplParserRULE_configValue:           294,
	NsplParserRULE_inputs:                296,
	NsplParserRULE_input:                 298,
	NsplParserRULE_collect:               300,
	NsplParserRULE_filter:                302,
	NsplParserRULE_whereClause:           304,
	NsplParserRULE_branching:             306,
	NsplParserRULE_stateDependency:       308,
	NsplParserRULE_statePolicy:           310,
	NsplParserRULE_defaultSet:            312,
	NsplParserRULE_construction:          314,
	NsplParserRULE_inherit:               316,
	NsplParserRULE_inheritItem:           318,
	NsplParserRULE_setClause:             320,
	NsplParserRULE_assignment:            322,
	NsplParserRULE_setTarget:             324,
	NsplParserRULE_invokeClause:          326,
	NsplParserRULE_invocation:            328,
	NsplParserRULE_flush:                 330,
	NsplParserRULE_retry:                 332,
	NsplParserRULE_ackTimeout:            334,
	NsplParserRULE_ackWindow:             336,
	NsplParserRULE_messageError:          338,
	NsplParserRULE_errorSet:              340,
	NsplParserRULE_generalError:          342,
	NsplParserRULE_route:                 344,
	NsplParserRULE_entryRoute:            346,
	NsplParserRULE_entryBranch:           348,
	NsplParserRULE_branchSet:             350,
	NsplParserRULE_setRoute:              352,
	NsplParserRULE_windowRoute:           354,
	NsplParserRULE_wasmRoute:             356,
	NsplParserRULE_createReingestor:      358,
	NsplParserRULE_alterReingestor:       360,
	NsplParserRULE_reingestorOperation:   362,
	NsplParserRULE_nodeOperation:         364,
	NsplParserRULE_inputOperation:        366,
	NsplParserRULE_createJunction:        368,
	NsplParserRULE_createDeduplicator:    370,
	NsplParserRULE_deduplicateOn:         372,
	NsplParserRULE_maxTime:               374,
	NsplParserRULE_createReorderer:       376,
	NsplParserRULE_orderBy:               378,
	NsplParserRULE_processorOperation:    380,
	NsplParserRULE_alterJunction:         382,
	NsplParserRULE_alterDeduplicator:     384,
	NsplParserRULE_deduplicatorOperation: 386,
	NsplParserRULE_alterReorderer:        388,
	NsplParserRULE_reordererOperation:    390,
	NsplParserRULE_createWindow:          392,
	NsplParserRULE_windowExtent:          394,
	NsplParserRULE_windowAlignment:       396,
	NsplParserRULE_windowOffset:          398,
	NsplParserRULE_windowLateness:        400,
	NsplParserRULE_windowBounds:          402,
	NsplParserRULE_messageBound:          404,
	NsplParserRULE_durationBound:         406,
	NsplParserRULE_createCorrelator:      408,
	NsplParserRULE_timeoutAction:         410,
	NsplParserRULE_createInferencer:      412,
	NsplParserRULE_tensorInput:           414,
	NsplParserRULE_tensorDeclaration:     416,
	NsplParserRULE_tensorDimension:       418,
	NsplParserRULE_createWasm:            420,
	NsplParserRULE_resetWasm:             422,
	NsplParserRULE_branchValue:           424,
	NsplParserRULE_signedLiteral:         426,
	NsplParserRULE_number:                428,
	NsplParserRULE_createGenerator:       430,
	NsplParserRULE_alterGenerator:        432,
	NsplParserRULE_generatorOperation:    434,
	NsplParserRULE_createIngestor:        436,
	NsplParserRULE_ingestError:           438,
	NsplParserRULE_generalRoute:          440,
	NsplParserRULE_ingestOrigin:          442,
	NsplParserRULE_timestamp:             444,
	NsplParserRULE_ingestSource:          446,
	NsplParserRULE_kafkaSource:           448,
	NsplParserRULE_tombstoneRule:         450,
	NsplParserRULE_kafkaOffset:           452,
	NsplParserRULE_natsSource:            454,
	NsplParserRULE_endpointSource:        456,
	NsplParserRULE_httpSource:            458,
	NsplParserRULE_prometheusSource:      460,
	NsplParserRULE_pulsarSource:          462,
	NsplParserRULE_rabbitmqSource:        464,
	NsplParserRULE_sqsSource:             466,
	NsplParserRULE_redisSource:           468,
	NsplParserRULE_mqttSource:            470,
	NsplParserRULE_zeromqSource:          472,
	NsplParserRULE_websocketsSource:      474,
	NsplParserRULE_syslogSource:          476,
	NsplParserRULE_clientSource:          478,
	NsplParserRULE_instances:             480,
	NsplParserRULE_logMode:               482,
	NsplParserRULE_mqttMode:              484,
	NsplParserRULE_ackParallel:           486,
	NsplParserRULE_ackSequential:         488,
	NsplParserRULE_noAckParallel:         490,
	NsplParserRULE_noAckSequential:       492,
	NsplParserRULE_quiesce:               494,
	NsplParserRULE_quiesceMode:           496,
	NsplParserRULE_ingestorEntity:        498,
	NsplParserRULE_alterIngestor:         500,
	NsplParserRULE_ingestorOperation:     502,
	NsplParserRULE_createEmitter:         504,
	NsplParserRULE_emitTarget:            506,
	NsplParserRULE_codecSink:             508,
	NsplParserRULE_kafkaSink:             510,
	NsplParserRULE_natsSink:              512,
	NsplParserRULE_pulsarSink:            514,
	NsplParserRULE_rabbitmqSink:          516,
	NsplParserRULE_redisSink:             518,
	NsplParserRULE_mqttSink:              520,
	NsplParserRULE_zeromqSink:            522,
	NsplParserRULE_sqsSink:               524,
	NsplParserRULE_fifoGroup:             526,
	NsplParserRULE_sqsSinkMode:           528,
	NsplParserRULE_sqsQueue:              530,
	NsplParserRULE_sentrySink:            532,
	NsplParserRULE_syslogSink:            534,
	NsplParserRULE_noAckMode:             536,
	NsplParserRULE_ackMode:               538,
	NsplParserRULE_brokerMode:            540,
	NsplParserRULE_mqttSinkMode:          542,
	NsplParserRULE_natsSinkMode:          544,
	NsplParserRULE_rowSink:               546,
	NsplParserRULE_clickhouseSink:        548,
	NsplParserRULE_postgresSink:          550,
	NsplParserRULE_mysqlSink:             552,
	NsplParserRULE_mongodbSink:           554,
	NsplParserRULE_icebergSink:           556,
	NsplParserRULE_conflictAction:        558,
	NsplParserRULE_valuesMap:             560,
	NsplParserRULE_valueItem:             562,
	NsplParserRULE_conflictTarget:        564,
	NsplParserRULE_maxBatch:              566,
	NsplParserRULE_commitPolicy:          568,
	NsplParserRULE_httpSink:              570,
	NsplParserRULE_requestMode:           572,
	NsplParserRULE_clientSink:            574,
	NsplParserRULE_clientBatch:           576,
	NsplParserRULE_alterEmitter:          578,
	NsplParserRULE_emitterOperation:      580,
	NsplParserRULE_anySinkMode:           582,
	NsplParserRULE_word:                  584,
	NsplParserRULE_name:                  586,
	NsplParserRULE_relayName:             588,
	NsplParserRULE_ident:                 590,
	NsplParserRULE_instantWord:           592,
	NsplParserRULE_freshName:             594,
	NsplParserRULE_freshRelay:            596,
	NsplParserRULE_freshField:            598,
	NsplParserRULE_field:                 600,
	NsplParserRULE_schemaRef:             602,
	NsplParserRULE_jsonWireSchemaRef:     604,
	NsplParserRULE_cborWireSchemaRef:     606,
	NsplParserRULE_avroWireSchemaRef:     608,
	NsplParserRULE_codecRef:              610,
	NsplParserRULE_resourceRef:           612,
	NsplParserRULE_clientRef:             614,
	NsplParserRULE_vhostRef:              616,
	NsplParserRULE_endpointRef:           618,
	NsplParserRULE_signalingRef:          620,
	NsplParserRULE_branchRef:             622,
	NsplParserRULE_relayRef:              624,
	NsplParserRULE_ingestorRef:           626,
	NsplParserRULE_reingestorRef:         628,
	NsplParserRULE_junctionRef:           630,
	NsplParserRULE_deduplicatorRef:       632,
	NsplParserRULE_reordererRef:          634,
	NsplParserRULE_windowRef:             636,
	NsplParserRULE_correlatorRef:         638,
	NsplParserRULE_inferencerRef:         640,
	NsplParserRULE_wasmRef:               642,
	NsplParserRULE_generatorRef:          644,
	NsplParserRULE_emitterRef:            646,
	NsplParserRULE_placementRef:          648,
	NsplParserRULE_hashMapRef:            650,
	NsplParserRULE_udfRef:                652,
	NsplParserRULE_nodeMember:            654,
	NsplParserRULE_domainRef:             656,
	NsplParserRULE_subscriptionRef:       658,
	NsplParserRULE_nodeRef:               660,
}

// sets are the sets of token types that edges accept or refuse.
var sets = [...][][2]int{
	{{-1, -1}},   // 0
	{{49, 49}},   // 1
	{{6, 6}},     // 2
	{{268, 268}}, // 3
	{{61, 61}},   // 4
	{{175, 175}}, // 5
	{{286, 286}}, // 6
	{{180, 180}}, // 7
	{{233, 233}}, // 8
	{{182, 182}}, // 9
	{{208, 208}}, // 10
	{{39, 39}},   // 11
	{{186, 186}}, // 12
	{{160, 160}}, // 13
	{{246, 246}}, // 14
	{{225, 225}}, // 15
	{{228, 228}}, // 16
	{{237, 237}}, // 17
	{{11, 11}},   // 18
	{{164, 164}}, // 19
	{{359, 359}}, // 20
	{{249, 249}}, // 21
	{{199, 199}}, // 22
	{{358, 358}}, // 23
	{{241, 241}}, // 24
	{{272, 272}}, // 25
	{{178, 178}}, // 26
	{{221, 221}}, // 27
	{{367, 367}}, // 28
	{{369, 369}}, // 29
	{{368, 368}}, // 30
	{{172, 172}}, // 31
	{{223, 223}}, // 32
	{{9, 9}},     // 33
	{{378, 378}}, // 34
	{{377, 377}}, // 35
	{{275, 275}}, // 36
	{{19, 19}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}}, // 37
	{{3, 3}},                 // 38
	{{86, 86}},               // 39
	{{65, 65}},               // 40
	{{205, 205}},             // 41
	{{253, 253}},             // 42
	{{259, 259}},             // 43
	{{65, 65}, {228, 228}},   // 44
	{{172, 172}, {223, 223}}, // 45
	{{285, 285}},             // 46
	{{29, 29}, {130, 130}},   // 47
	{{13, 13}},               // 48
	{{154, 154}},             // 49
	{{144, 144}, {242, 242}}, // 50
	{{9, 9}, {20, 20}, {124, 124}, {166, 168}, {243, 243}}, // 51
	{{304, 304}}, // 52
	{{9, 9}, {20, 20}, {25, 25}, {63, 63}, {76, 76}, {91, 92}, {123, 123}, {142, 142}, {146, 146}, {166, 166}, {201, 201}, {243, 243}}, // 53
	{{130, 130}}, // 54
	{{29, 29}},   // 55
	{{36, 36}},   // 56
	{{96, 96}},   // 57
	{{29, 29}, {130, 130}, {254, 254}, {287, 288}}, // 58
	{{190, 190}},                       // 59
	{{273, 273}},                       // 60
	{{151, 151}},                       // 61
	{{328, 328}},                       // 62
	{{128, 128}},                       // 63
	{{256, 256}},                       // 64
	{{170, 170}},                       // 65
	{{115, 115}},                       // 66
	{{73, 73}},                         // 67
	{{149, 149}},                       // 68
	{{97, 97}},                         // 69
	{{74, 74}},                         // 70
	{{10, 10}},                         // 71
	{{214, 214}},                       // 72
	{{210, 210}},                       // 73
	{{270, 270}},                       // 74
	{{276, 276}},                       // 75
	{{315, 315}},                       // 76
	{{94, 94}},                         // 77
	{{277, 277}},                       // 78
	{{230, 230}},                       // 79
	{{191, 191}},                       // 80
	{{114, 114}},                       // 81
	{{280, 280}},                       // 82
	{{188, 188}},                       // 83
	{{103, 103}},                       // 84
	{{146, 146}},                       // 85
	{{33, 33}},                         // 86
	{{252, 252}},                       // 87
	{{75, 75}},                         // 88
	{{179, 179}},                       // 89
	{{104, 104}},                       // 90
	{{281, 281}},                       // 91
	{{95, 95}},                         // 92
	{{43, 43}},                         // 93
	{{1, 1}},                           // 94
	{{50, 50}},                         // 95
	{{250, 250}},                       // 96
	{{288, 288}},                       // 97
	{{254, 254}},                       // 98
	{{287, 287}},                       // 99
	{{200, 200}},                       // 100
	{{222, 222}},                       // 101
	{{279, 279}},                       // 102
	{{27, 27}},                         // 103
	{{84, 84}},                         // 104
	{{21, 21}},                         // 105
	{{258, 258}},                       // 106
	{{122, 122}},                       // 107
	{{79, 79}},                         // 108
	{{145, 145}},                       // 109
	{{204, 204}},                       // 110
	{{26, 26}},                         // 111
	{{148, 148}},                       // 112
	{{238, 238}},                       // 113
	{{135, 135}},                       // 114
	{{24, 24}},                         // 115
	{{251, 251}},                       // 116
	{{132, 132}},                       // 117
	{{159, 159}},                       // 118
	{{193, 193}},                       // 119
	{{224, 224}},                       // 120
	{{189, 189}},                       // 121
	{{197, 197}},                       // 122
	{{202, 202}},                       // 123
	{{157, 157}},                       // 124
	{{289, 289}},                       // 125
	{{236, 236}},                       // 126
	{{218, 218}},                       // 127
	{{98, 98}},                         // 128
	{{14, 14}},                         // 129
	{{110, 110}},                       // 130
	{{32, 32}},                         // 131
	{{185, 185}},                       // 132
	{{158, 158}},                       // 133
	{{155, 155}},                       // 134
	{{156, 156}},                       // 135
	{{198, 198}},                       // 136
	{{184, 184}},                       // 137
	{{134, 134}},                       // 138
	{{52, 52}},                         // 139
	{{143, 143}},                       // 140
	{{264, 264}},                       // 141
	{{216, 216}},                       // 142
	{{8, 8}},                           // 143
	{{212, 212}},                       // 144
	{{278, 278}},                       // 145
	{{35, 35}},                         // 146
	{{245, 245}},                       // 147
	{{18, 18}, {66, 66}},               // 148
	{{16, 16}},                         // 149
	{{219, 219}},                       // 150
	{{56, 56}},                         // 151
	{{229, 229}},                       // 152
	{{34, 34}},                         // 153
	{{239, 239}},                       // 154
	{{331, 331}},                       // 155
	{{183, 183}},                       // 156
	{{265, 265}},                       // 157
	{{116, 116}},                       // 158
	{{131, 131}},                       // 159
	{{54, 54}},                         // 160
	{{284, 284}},                       // 161
	{{72, 72}},                         // 162
	{{203, 203}},                       // 163
	{{206, 206}},                       // 164
	{{48, 48}},                         // 165
	{{100, 100}},                       // 166
	{{58, 58}},                         // 167
	{{319, 319}},                       // 168
	{{292, 292}},                       // 169
	{{282, 282}},                       // 170
	{{375, 375}},                       // 171
	{{330, 330}},                       // 172
	{{309, 309}},                       // 173
	{{130, 130}, {329, 329}},           // 174
	{{45, 45}},                         // 175
	{{161, 161}},                       // 176
	{{267, 267}},                       // 177
	{{64, 64}},                         // 178
	{{318, 318}},                       // 179
	{{308, 308}},                       // 180
	{{112, 112}, {299, 299}},           // 181
	{{313, 313}},                       // 182
	{{271, 271}},                       // 183
	{{139, 139}},                       // 184
	{{62, 62}},                         // 185
	{{17, 17}},                         // 186
	{{40, 40}},                         // 187
	{{213, 213}},                       // 188
	{{291, 291}},                       // 189
	{{332, 332}},                       // 190
	{{321, 321}},                       // 191
	{{311, 311}},                       // 192
	{{322, 322}},                       // 193
	{{323, 323}},                       // 194
	{{298, 298}},                       // 195
	{{84, 84}, {207, 207}, {234, 234}}, // 196
	{{297, 297}},                       // 197
	{{324, 324}},                       // 198
	{{326, 326}},                       // 199
	{{306, 306}},                       // 200
	{{162, 162}, {374, 374}},           // 201
	{{382, 384}},                       // 202
	{{374, 374}, {381, 381}},           // 203
	{{375, 380}},                       // 204
	{{7, 7}},                           // 205
	{{173, 173}},                       // 206
	{{85, 85}, {166, 166}, {257, 257}, {358, 359}}, // 207
	{{371, 371}}, // 208
	{{365, 365}}, // 209
	{{366, 366}}, // 210
	{{111, 111}}, // 211
	{{339, 339}}, // 212
	{{340, 340}}, // 213
	{{341, 341}}, // 214
	{{337, 337}}, // 215
	{{338, 338}}, // 216
	{{373, 373}}, // 217
	{{345, 345}}, // 218
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {342, 344}}, // 219
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {346, 356}},   // 220
	{{162, 162}},                         // 221
	{{81, 81}},                           // 222
	{{12, 12}, {59, 59}},                 // 223
	{{153, 153}, {357, 357}},             // 224
	{{357, 357}},                         // 225
	{{85, 85}, {257, 257}, {358, 359}},   // 226
	{{136, 136}},                         // 227
	{{374, 374}},                         // 228
	{{41, 41}},                           // 229
	{{363, 363}},                         // 230
	{{364, 364}},                         // 231
	{{37, 37}},                           // 232
	{{232, 232}},                         // 233
	{{89, 89}},                           // 234
	{{22, 22}},                           // 235
	{{266, 266}},                         // 236
	{{209, 209}},                         // 237
	{{234, 234}, {279, 279}},             // 238
	{{55, 55}},                           // 239
	{{117, 117}},                         // 240
	{{5, 5}},                             // 241
	{{80, 80}},                           // 242
	{{137, 137}},                         // 243
	{{21, 21}, {151, 151}, {174, 174}},   // 244
	{{127, 127}},                         // 245
	{{93, 93}},                           // 246
	{{69, 69}},                           // 247
	{{113, 113}},                         // 248
	{{211, 211}},                         // 249
	{{15, 15}},                           // 250
	{{2, 2}},                             // 251
	{{226, 226}},                         // 252
	{{176, 176}},                         // 253
	{{77, 77}},                           // 254
	{{112, 112}},                         // 255
	{{141, 141}},                         // 256
	{{99, 99}},                           // 257
	{{112, 112}, {141, 141}},             // 258
	{{3, 3}, {207, 207}},                 // 259
	{{217, 217}},                         // 260
	{{53, 53}},                           // 261
	{{283, 283}},                         // 262
	{{240, 240}},                         // 263
	{{333, 333}},                         // 264
	{{169, 169}},                         // 265
	{{334, 334}},                         // 266
	{{152, 152}},                         // 267
	{{67, 67}},                           // 268
	{{138, 138}},                         // 269
	{{215, 215}},                         // 270
	{{46, 46}},                           // 271
	{{147, 147}},                         // 272
	{{70, 70}, {136, 136}},               // 273
	{{47, 47}},                           // 274
	{{88, 88}},                           // 275
	{{120, 120}},                         // 276
	{{174, 174}},                         // 277
	{{57, 57}},                           // 278
	{{248, 248}},                         // 279
	{{82, 82}},                           // 280
	{{68, 68}},                           // 281
	{{150, 150}},                         // 282
	{{317, 317}},                         // 283
	{{320, 320}},                         // 284
	{{101, 101}},                         // 285
	{{301, 301}},                         // 286
	{{294, 294}},                         // 287
	{{274, 274}},                         // 288
	{{255, 255}},                         // 289
	{{336, 336}},                         // 290
	{{84, 84}, {234, 234}, {335, 335}},   // 291
	{{44, 44}},                           // 292
	{{102, 102}},                         // 293
	{{244, 244}},                         // 294
	{{196, 196}},                         // 295
	{{78, 78}},                           // 296
	{{195, 195}},                         // 297
	{{192, 192}},                         // 298
	{{30, 30}},                           // 299
	{{227, 227}},                         // 300
	{{31, 31}, {181, 181}},               // 301
	{{194, 194}},                         // 302
	{{165, 165}},                         // 303
	{{314, 314}},                         // 304
	{{327, 327}},                         // 305
	{{295, 295}},                         // 306
	{{310, 310}},                         // 307
	{{305, 305}, {307, 307}},             // 308
	{{316, 316}},                         // 309
	{{290, 290}},                         // 310
	{{132, 132}, {157, 157}, {193, 193}}, // 311
	{{197, 197}, {236, 236}},             // 312
	{{325, 325}},                         // 313
	{{75, 75}, {312, 312}},               // 314
	{{75, 75}, {296, 296}},               // 315
	{{302, 302}},                         // 316
	{{293, 293}},                         // 317
	{{87, 87}},                           // 318
	{{16, 16}, {231, 231}},               // 319
	{{129, 129}},                         // 320
	{{121, 121}},                         // 321
	{{247, 247}},                         // 322
	{{42, 42}},                           // 323
	{{38, 38}},                           // 324
	{{109, 109}},                         // 325
	{{14, 14}, {98, 98}, {218, 218}},     // 326
	{{140, 140}},                         // 327
	{{28, 28}},                           // 328
	{{60, 60}},                           // 329
	{{163, 163}, {269, 269}},             // 330
	{{303, 303}},                         // 331
	{{300, 300}},                         // 332
	{{358, 359}, {363, 385}},             // 333
	{{21, 21}, {151, 151}, {358, 359}, {363, 385}}, // 334
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {337, 341}, {358, 359}, {363, 385}}, // 335
	{{164, 164}, {358, 359}, {363, 385}}, // 336
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 662}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 665}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 692}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 694}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 723}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 734}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 736}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 757}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 762}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 771}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 781}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 783}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 788}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 792}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 802}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 804}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 808}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 810}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 816}}},             // 36 createSchema
	{Rule: 18, Stop: true},                                           // 37 createSchema
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 832}}},             // 38 schemaField
	{Rule: 19, Stop: true},                                           // 39 schemaField
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 845}}},             // 40 fieldModifiers
	{Rule: 20, Stop: true},                                           // 41 fieldModifiers
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 864}}},             // 42 nervixType
	{Rule: 21, Stop: true},                                           // 43 nervixType
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 866}}},             // 44 scalarType
	{Rule: 22, Stop: true},                                           // 45 scalarType
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 868}}},             // 46 dimension
	{Rule: 23, Stop: true},                                           // 47 dimension
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 870}}},             // 48 alterSchema
	{Rule: 24, Stop: true},                                           // 49 alterSchema
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 905}}},             // 50 schemaOperation
	{Rule: 25, Stop: true},                                           // 51 schemaOperation
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 907}}},             // 52 createWireSchema
	{Rule: 26, Stop: true},                                           // 53 createWireSchema
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 946}}},             // 54 wireMode
	{Rule: 27, Stop: true},                                           // 55 wireMode
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 949}}},             // 56 jsonField
	{Rule: 28, Stop: true},                                           // 57 jsonField
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 957}}},             // 58 jsonType
	{Rule: 29, Stop: true},                                           // 59 jsonType
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 959}}},             // 60 avroField
	{Rule: 30, Stop: true},                                           // 61 avroField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 967}}},             // 62 named
	{Rule: 31, Stop: true},                                           // 63 named
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 970}}},             // 64 avroType
	{Rule: 32, Stop: true},                                           // 65 avroType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 972}}},             // 66 alterWireSchema
	{Rule: 33, Stop: true},                                           // 67 alterWireSchema
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1028}}},            // 68 jsonWireOperation
	{Rule: 34, Stop: true},                                           // 69 jsonWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1041}}},            // 70 avroWireOperation
	{Rule: 35, Stop: true},                                           // 71 avroWireOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1064}}},            // 72 wireOperation
	{Rule: 36, Stop: true},                                           // 73 wireOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1066}}},            // 74 createCodec
	{Rule: 37, Stop: true},                                           // 75 createCodec
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1077}}},            // 76 jsonCodec
	{Rule: 38, Stop: true},                                           // 77 jsonCodec
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1087}}},            // 78 cborCodec
	{Rule: 39, Stop: true},                                           // 79 cborCodec
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1097}}},            // 80 avroCodec
	{Rule: 40, Stop: true},                                           // 81 avroCodec
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1107}}},            // 82 jaqCodec
	{Rule: 41, Stop: true},                                           // 83 jaqCodec
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1115}}},            // 84 protobufCodec
	{Rule: 42, Stop: true},                                           // 85 protobufCodec
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1128}}},            // 86 syslogCodec
	{Rule: 43, Stop: true},                                           // 87 syslogCodec
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1133}}},            // 88 codecJaq
	{Rule: 44, Stop: true},                                           // 89 codecJaq
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1146}}},            // 90 onIngestion
	{Rule: 45, Stop: true},                                           // 91 onIngestion
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1150}}},            // 92 onEmitting
	{Rule: 46, Stop: true},                                           // 93 onEmitting
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1154}}},            // 94 jaqFuel
	{Rule: 47, Stop: true},                                           // 95 jaqFuel
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1158}}},            // 96 codecEncode
	{Rule: 48, Stop: true},                                           // 97 codecEncode
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1170}}},            // 98 encodeRule
	{Rule: 49, Stop: true},                                           // 99 encodeRule
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1174}}},            // 100 createResource
	{Rule: 50, Stop: true},                                           // 101 createResource
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1177}}},            // 102 uploadResource
	{Rule: 51, Stop: true},                                           // 103 uploadResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1183}}},            // 104 rebindResource
	{Rule: 52, Stop: true},                                           // 105 rebindResource
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1216}}},            // 106 rebindUser
	{Rule: 53, Stop: true},                                           // 107 rebindUser
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1218}}},            // 108 createVhost
	{Rule: 54, Stop: true},                                           // 109 createVhost
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1231}}},            // 110 withTls
	{Rule: 55, Stop: true},                                           // 111 withTls
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1237}}},            // 112 createEndpoint
	{Rule: 56, Stop: true},                                           // 113 createEndpoint
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1251}}},            // 114 withSignaling
	{Rule: 57, Stop: true},                                           // 115 withSignaling
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1256}}},            // 116 path
	{Rule: 58, Stop: true},                                           // 117 path
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1258}}},            // 118 createSignaling
	{Rule: 59, Stop: true},                                           // 119 createSignaling
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1297}}},            // 120 signalingFormat
	{Rule: 60, Stop: true},                                           // 121 signalingFormat
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1315}}},            // 122 signalingStep
	{Rule: 61, Stop: true},                                           // 123 signalingStep
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1317}}},            // 124 capture
	{Rule: 62, Stop: true},                                           // 125 capture
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1320}}},            // 126 failJaq
	{Rule: 63, Stop: true},                                           // 127 failJaq
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1324}}},            // 128 programs
	{Rule: 64, Stop: true},                                           // 129 programs
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1332}}},            // 130 createBranch
	{Rule: 65, Stop: true},                                           // 131 createBranch
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1341}}},            // 132 branchLimit
	{Rule: 66, Stop: true},                                           // 133 branchLimit
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1347}}},            // 134 createRelay
	{Rule: 67, Stop: true},                                           // 135 createRelay
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1359}}},            // 136 materializedState
	{Rule: 68, Stop: true},                                           // 137 materializedState
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1366}}},            // 138 alterRelay
	{Rule: 69, Stop: true},                                           // 139 alterRelay
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1393}}},            // 140 relayOperation
	{Rule: 70, Stop: true},                                           // 141 relayOperation
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1395}}},            // 142 createClient
	{Rule: 71, Stop: true},                                           // 143 createClient
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1428}}},            // 144 clientType
	{Rule: 72, Stop: true},                                           // 145 clientType
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1430}}},            // 146 mount
	{Rule: 73, Stop: true},                                           // 147 mount
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1435}}},            // 148 createPlacement
	{Rule: 74, Stop: true},                                           // 149 createPlacement
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1446}}},            // 150 nodeMembers
	{Rule: 75, Stop: true},                                           // 151 nodeMembers
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1454}}},            // 152 nodeTargets
	{Rule: 76, Stop: true},                                           // 153 nodeTargets
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1462}}},            // 154 alterPlacement
	{Rule: 77, Stop: true},                                           // 155 alterPlacement
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1489}}},            // 156 placementOperation
	{Rule: 78, Stop: true},                                           // 157 placementOperation
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1491}}},            // 158 createHashMap
	{Rule: 79, Stop: true},                                           // 159 createHashMap
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1504}}},            // 160 lookup
	{Rule: 80, Stop: true},                                           // 161 lookup
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1509}}},            // 162 createUdf
	{Rule: 81, Stop: true},                                           // 163 createUdf
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1535}}},            // 164 udfArgument
	{Rule: 82, Stop: true},                                           // 165 udfArgument
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1540}}},            // 166 createSubscription
	{Rule: 83, Stop: true},                                           // 167 createSubscription
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1553}}},            // 168 sampleRate
	{Rule: 84, Stop: true},                                           // 169 sampleRate
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1558}}},            // 170 deleteSubscription
	{Rule: 85, Stop: true},                                           // 171 deleteSubscription
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1562}}},            // 172 dropStatement
	{Rule: 86, Stop: true},                                           // 173 dropStatement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1567}}},            // 174 showStatement
	{Rule: 87, Stop: true},                                           // 175 showStatement
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1645}}},            // 176 modelRef
	{Rule: 88, Stop: true},                                           // 177 modelRef
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1647}}},            // 178 describeStatement
	{Rule: 89, Stop: true},                                           // 179 describeStatement
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1706}}},            // 180 describedModel
	{Rule: 90, Stop: true},                                           // 181 describedModel
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1708}}},            // 182 branchBindings
	{Rule: 91, Stop: true},                                           // 183 branchBindings
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1722}}},            // 184 branchBinding
	{Rule: 92, Stop: true},                                           // 185 branchBinding
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1726}}},            // 186 describeTransaction
	{Rule: 93, Stop: true},                                           // 187 describeTransaction
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1737}}},            // 188 formatSelector
	{Rule: 94, Stop: true},                                           // 189 formatSelector
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1740}}},            // 190 cordonNode
	{Rule: 95, Stop: true},                                           // 191 cordonNode
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1744}}},            // 192 uncordonNode
	{Rule: 96, Stop: true},                                           // 193 uncordonNode
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1748}}},            // 194 drainNode
	{Rule: 97, Stop: true},                                           // 195 drainNode
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1752}}},            // 196 dropNode
	{Rule: 98, Stop: true},                                           // 197 dropNode
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1755}}},            // 198 relocate
	{Rule: 99, Stop: true},                                           // 199 relocate
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1764}}},           // 200 relocation
	{Rule: 100, Stop: true},                                          // 201 relocation
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1782}}},           // 202 members
	{Rule: 101, Stop: true},                                          // 203 members
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1790}}},           // 204 preferences
	{Rule: 102, Stop: true},                                          // 205 preferences
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1822}}},           // 206 member
	{Rule: 103, Stop: true},                                          // 207 member
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1824}}},           // 208 useDomain
	{Rule: 104, Stop: true},                                          // 209 useDomain
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1827}}},           // 210 listDomains
	{Rule: 105, Stop: true},                                          // 211 listDomains
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1830}}},           // 212 begin
	{Rule: 106, Stop: true},                                          // 213 begin
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1832}}},           // 214 commit
	{Rule: 107, Stop: true},                                          // 215 commit
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1834}}},           // 216 revert
	{Rule: 108, Stop: true},                                          // 217 revert
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1836}}},           // 218 attachTransaction
	{Rule: 109, Stop: true},                                          // 219 attachTransaction
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1840}}},           // 220 backup
	{Rule: 110, Stop: true},                                          // 221 backup
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1890}}},           // 222 restore
	{Rule: 111, Stop: true},                                          // 223 restore
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 1894}}},           // 224 restoreOptions
	{Rule: 112, Stop: true},                                          // 225 restoreOptions
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1907}}},           // 226 expr
	{Rule: 113, Stop: true},                                          // 227 expr
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 1943}}},           // 228 primary
	{Rule: 114, Stop: true},                                          // 229 primary
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 1945}}},           // 230 literal
	{Rule: 115, Stop: true},                                          // 231 literal
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 1947}}},           // 232 udfCall
	{Rule: 116, Stop: true},                                          // 233 udfCall
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 1954}}},           // 234 call
	{Rule: 117, Stop: true},                                          // 235 call
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 1959}}},           // 236 functionName
	{Rule: 118, Stop: true},                                          // 237 functionName
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1972}}},           // 238 arguments
	{Rule: 119, Stop: true},                                          // 239 arguments
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1974}}},           // 240 array
	{Rule: 120, Stop: true},                                          // 241 array
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1988}}},           // 242 ifExpr
	{Rule: 121, Stop: true},                                          // 243 ifExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1996}}},           // 244 caseExpr
	{Rule: 122, Stop: true},                                          // 245 caseExpr
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2011}}},           // 246 caseOperand
	{Rule: 123, Stop: true},                                          // 247 caseOperand
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2013}}},           // 248 whenArm
	{Rule: 124, Stop: true},                                          // 249 whenArm
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2024}}},           // 250 fieldRef
	{Rule: 125, Stop: true},                                          // 251 fieldRef
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2026}}},           // 252 stateRef
	{Rule: 126, Stop: true},                                          // 253 stateRef
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2032}}},           // 254 fieldName
	{Rule: 127, Stop: true},                                          // 255 fieldName
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2034}}},           // 256 scope
	{Rule: 128, Stop: true},                                          // 257 scope
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2036}}},           // 258 castType
	{Rule: 129, Stop: true},                                          // 259 castType
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2038}}},           // 260 ifNotExists
	{Rule: 130, Stop: true},                                          // 261 ifNotExists
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2042}}},           // 262 attachment
	{Rule: 131, Stop: true},                                          // 263 attachment
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2044}}},           // 264 count
	{Rule: 132, Stop: true},                                          // 265 count
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2046}}},           // 266 unsigned
	{Rule: 133, Stop: true},                                          // 267 unsigned
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2048}}},           // 268 duration
	{Rule: 134, Stop: true},                                          // 269 duration
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2051}}},           // 270 durationUnit
	{Rule: 135, Stop: true},                                          // 271 durationUnit
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2053}}},           // 272 byteSize
	{Rule: 136, Stop: true},                                          // 273 byteSize
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2056}}},           // 274 byteUnit
	{Rule: 137, Stop: true},                                          // 275 byteUnit
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2060}}},           // 276 externalName
	{Rule: 138, Stop: true},                                          // 277 externalName
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2062}}},           // 278 literalValue
	{Rule: 139, Stop: true},                                          // 279 literalValue
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2064}}},           // 280 resourceBinding
	{Rule: 140, Stop: true},                                          // 281 resourceBinding
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2069}}},           // 282 versionSelector
	{Rule: 141, Stop: true},                                          // 283 versionSelector
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2083}}},           // 284 hostName
	{Rule: 142, Stop: true},                                          // 285 hostName
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2085}}},           // 286 hostLabel
	{Rule: 143, Stop: true},                                          // 287 hostLabel
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2102}}},           // 288 hostAtom
	{Rule: 144, Stop: true},                                          // 289 hostAtom
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2104}}},           // 290 configBlock
	{Rule: 145, Stop: true},                                          // 291 configBlock
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2121}}},           // 292 configEntry
	{Rule: 146, Stop: true},                                          // 293 configEntry
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2128}}},           // 294 configValue
	{Rule: 147, Stop: true},                                          // 295 configValue
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2130}}},           // 296 inputs
	{Rule: 148, Stop: true},                                          // 297 inputs
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2141}}},           // 298 input
	{Rule: 149, Stop: true},                                          // 299 input
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2145}}},           // 300 collect
	{Rule: 150, Stop: true},                                          // 301 collect
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2154}}},           // 302 filter
	{Rule: 151, Stop: true},                                          // 303 filter
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2157}}},           // 304 whereClause
	{Rule: 152, Stop: true},                                          // 305 whereClause
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2164}}},           // 306 branching
	{Rule: 153, Stop: true},                                          // 307 branching
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2166}}},           // 308 stateDependency
	{Rule: 154, Stop: true},                                          // 309 stateDependency
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2189}}},           // 310 statePolicy
	{Rule: 155, Stop: true},                                          // 311 statePolicy
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2193}}},           // 312 defaultSet
	{Rule: 156, Stop: true},                                          // 313 defaultSet
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2199}}},           // 314 construction
	{Rule: 157, Stop: true},                                          // 315 construction
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2210}}},           // 316 inherit
	{Rule: 158, Stop: true},                                          // 317 inherit
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2233}}},           // 318 inheritItem
	{Rule: 159, Stop: true},                                          // 319 inheritItem
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2238}}},           // 320 setClause
	{Rule: 160, Stop: true},                                          // 321 setClause
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2247}}},           // 322 assignment
	{Rule: 161, Stop: true},                                          // 323 assignment
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2255}}},           // 324 setTarget
	{Rule: 162, Stop: true},                                          // 325 setTarget
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2257}}},           // 326 invokeClause
	{Rule: 163, Stop: true},                                          // 327 invokeClause
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2266}}},           // 328 invocation
	{Rule: 164, Stop: true},                                          // 329 invocation
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2271}}},           // 330 flush
	{Rule: 165, Stop: true},                                          // 331 flush
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2282}}},           // 332 retry
	{Rule: 166, Stop: true},                                          // 333 retry
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2289}}},           // 334 ackTimeout
	{Rule: 167, Stop: true},                                          // 335 ackTimeout
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2297}}},           // 336 ackWindow
	{Rule: 168, Stop: true},                                          // 337 ackWindow
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2299}}},           // 338 messageError
	{Rule: 169, Stop: true},                                          // 339 messageError
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2318}}},           // 340 errorSet
	{Rule: 170, Stop: true},                                          // 341 errorSet
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2322}}},           // 342 generalError
	{Rule: 171, Stop: true},                                          // 343 generalError
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2327}}},           // 344 route
	{Rule: 172, Stop: true},                                          // 345 route
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2333}}},           // 346 entryRoute
	{Rule: 173, Stop: true},                                          // 347 entryRoute
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2355}}},           // 348 entryBranch
	{Rule: 174, Stop: true},                                          // 349 entryBranch
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2361}}},           // 350 branchSet
	{Rule: 175, Stop: true},                                          // 351 branchSet
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2366}}},           // 352 setRoute
	{Rule: 176, Stop: true},                                          // 353 setRoute
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2375}}},           // 354 windowRoute
	{Rule: 177, Stop: true},                                          // 355 windowRoute
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2383}}},           // 356 wasmRoute
	{Rule: 178, Stop: true},                                          // 357 wasmRoute
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2393}}},           // 358 createReingestor
	{Rule: 179, Stop: true},                                          // 359 createReingestor
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2411}}},           // 360 alterReingestor
	{Rule: 180, Stop: true},                                          // 361 alterReingestor
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2425}}},           // 362 reingestorOperation
	{Rule: 181, Stop: true},                                          // 363 reingestorOperation
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2455}}},           // 364 nodeOperation
	{Rule: 182, Stop: true},                                          // 365 nodeOperation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2481}}},           // 366 inputOperation
	{Rule: 183, Stop: true},                                          // 367 inputOperation
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2483}}},           // 368 createJunction
	{Rule: 184, Stop: true},                                          // 369 createJunction
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2502}}},           // 370 createDeduplicator
	{Rule: 185, Stop: true},                                          // 371 createDeduplicator
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2523}}},           // 372 deduplicateOn
	{Rule: 186, Stop: true},                                          // 373 deduplicateOn
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2533}}},           // 374 maxTime
	{Rule: 187, Stop: true},                                          // 375 maxTime
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2537}}},           // 376 createReorderer
	{Rule: 188, Stop: true},                                          // 377 createReorderer
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2558}}},           // 378 orderBy
	{Rule: 189, Stop: true},                                          // 379 orderBy
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2573}}},           // 380 processorOperation
	{Rule: 190, Stop: true},                                          // 381 processorOperation
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2575}}},           // 382 alterJunction
	{Rule: 191, Stop: true},                                          // 383 alterJunction
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2585}}},           // 384 alterDeduplicator
	{Rule: 192, Stop: true},                                          // 385 alterDeduplicator
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2600}}},           // 386 deduplicatorOperation
	{Rule: 193, Stop: true},                                          // 387 deduplicatorOperation
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2602}}},           // 388 alterReorderer
	{Rule: 194, Stop: true},                                          // 389 alterReorderer
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2617}}},           // 390 reordererOperation
	{Rule: 195, Stop: true},                                          // 391 reordererOperation
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2619}}},           // 392 createWindow
	{Rule: 196, Stop: true},                                          // 393 createWindow
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2640}}},           // 394 windowExtent
	{Rule: 197, Stop: true},                                          // 395 windowExtent
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2647}}},           // 396 windowAlignment
	{Rule: 198, Stop: true},                                          // 397 windowAlignment
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2654}}},           // 398 windowOffset
	{Rule: 199, Stop: true},                                          // 399 windowOffset
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2657}}},           // 400 windowLateness
	{Rule: 200, Stop: true},                                          // 401 windowLateness
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2668}}},           // 402 windowBounds
	{Rule: 201, Stop: true},                                          // 403 windowBounds
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2670}}},           // 404 messageBound
	{Rule: 202, Stop: true},                                          // 405 messageBound
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2673}}},           // 406 durationBound
	{Rule: 203, Stop: true},                                          // 407 durationBound
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2676}}},           // 408 createCorrelator
	{Rule: 204, Stop: true},                                          // 409 createCorrelator
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2711}}},           // 410 timeoutAction
	{Rule: 205, Stop: true},                                          // 411 timeoutAction
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2713}}},           // 412 createInferencer
	{Rule: 206, Stop: true},                                          // 413 createInferencer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2765}}},           // 414 tensorInput
	{Rule: 207, Stop: true},                                          // 415 tensorInput
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2769}}},           // 416 tensorDeclaration
	{Rule: 208, Stop: true},                                          // 417 tensorDeclaration
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2791}}},           // 418 tensorDimension
	{Rule: 209, Stop: true},                                          // 419 tensorDimension
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2793}}},           // 420 createWasm
	{Rule: 210, Stop: true},                                          // 421 createWasm
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2834}}},           // 422 resetWasm
	{Rule: 211, Stop: true},                                          // 423 resetWasm
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 2863}}},           // 424 branchValue
	{Rule: 212, Stop: true},                                          // 425 branchValue
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2870}}},           // 426 signedLiteral
	{Rule: 213, Stop: true},                                          // 427 signedLiteral
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2872}}},           // 428 number
	{Rule: 214, Stop: true},                                          // 429 number
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2874}}},           // 430 createGenerator
	{Rule: 215, Stop: true},                                          // 431 createGenerator
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2888}}},           // 432 alterGenerator
	{Rule: 216, Stop: true},                                          // 433 alterGenerator
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 2914}}},           // 434 generatorOperation
	{Rule: 217, Stop: true},                                          // 435 generatorOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2917}}},           // 436 createIngestor
	{Rule: 218, Stop: true},                                          // 437 createIngestor
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 2936}}},           // 438 ingestError
	{Rule: 219, Stop: true},                                          // 439 ingestError
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2944}}},           // 440 generalRoute
	{Rule: 220, Stop: true},                                          // 441 generalRoute
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2970}}},           // 442 ingestOrigin
	{Rule: 221, Stop: true},                                          // 443 ingestOrigin
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2972}}},           // 444 timestamp
	{Rule: 222, Stop: true},                                          // 445 timestamp
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 2991}}},           // 446 ingestSource
	{Rule: 223, Stop: true},                                          // 447 ingestSource
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 2993}}},           // 448 kafkaSource
	{Rule: 224, Stop: true},                                          // 449 kafkaSource
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3009}}},           // 450 tombstoneRule
	{Rule: 225, Stop: true},                                          // 451 tombstoneRule
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3017}}},           // 452 kafkaOffset
	{Rule: 226, Stop: true},                                          // 453 kafkaOffset
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3019}}},           // 454 natsSource
	{Rule: 227, Stop: true},                                          // 455 natsSource
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3030}}},           // 456 endpointSource
	{Rule: 228, Stop: true},                                          // 457 endpointSource
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3042}}},           // 458 httpSource
	{Rule: 229, Stop: true},                                          // 459 httpSource
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3047}}},           // 460 prometheusSource
	{Rule: 230, Stop: true},                                          // 461 prometheusSource
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3054}}},           // 462 pulsarSource
	{Rule: 231, Stop: true},                                          // 463 pulsarSource
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3066}}},           // 464 rabbitmqSource
	{Rule: 232, Stop: true},                                          // 465 rabbitmqSource
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3076}}},           // 466 sqsSource
	{Rule: 233, Stop: true},                                          // 467 sqsSource
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3086}}},           // 468 redisSource
	{Rule: 234, Stop: true},                                          // 469 redisSource
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3094}}},           // 470 mqttSource
	{Rule: 235, Stop: true},                                          // 471 mqttSource
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3112}}},           // 472 zeromqSource
	{Rule: 236, Stop: true},                                          // 473 zeromqSource
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3117}}},           // 474 websocketsSource
	{Rule: 237, Stop: true},                                          // 475 websocketsSource
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3122}}},           // 476 syslogSource
	{Rule: 238, Stop: true},                                          // 477 syslogSource
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3127}}},           // 478 clientSource
	{Rule: 239, Stop: true},                                          // 479 clientSource
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3136}}},           // 480 instances
	{Rule: 240, Stop: true},                                          // 481 instances
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3142}}},           // 482 logMode
	{Rule: 241, Stop: true},                                          // 483 logMode
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3146}}},           // 484 mqttMode
	{Rule: 242, Stop: true},                                          // 485 mqttMode
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3148}}},           // 486 ackParallel
	{Rule: 243, Stop: true},                                          // 487 ackParallel
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3158}}},           // 488 ackSequential
	{Rule: 244, Stop: true},                                          // 489 ackSequential
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3163}}},           // 490 noAckParallel
	{Rule: 245, Stop: true},                                          // 491 noAckParallel
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3166}}},           // 492 noAckSequential
	{Rule: 246, Stop: true},                                          // 493 noAckSequential
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3169}}},           // 494 quiesce
	{Rule: 247, Stop: true},                                          // 495 quiesce
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3189}}},           // 496 quiesceMode
	{Rule: 248, Stop: true},                                          // 497 quiesceMode
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3210}}},           // 498 ingestorEntity
	{Rule: 249, Stop: true},                                          // 499 ingestorEntity
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3213}}},           // 500 alterIngestor
	{Rule: 250, Stop: true},                                          // 501 alterIngestor
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3263}}},           // 502 ingestorOperation
	{Rule: 251, Stop: true},                                          // 503 ingestorOperation
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3265}}},           // 504 createEmitter
	{Rule: 252, Stop: true},                                          // 505 createEmitter
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3307}}},           // 506 emitTarget
	{Rule: 253, Stop: true},                                          // 507 emitTarget
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3319}}},           // 508 codecSink
	{Rule: 254, Stop: true},                                          // 509 codecSink
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3321}}},           // 510 kafkaSink
	{Rule: 255, Stop: true},                                          // 511 kafkaSink
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3328}}},           // 512 natsSink
	{Rule: 256, Stop: true},                                          // 513 natsSink
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3335}}},           // 514 pulsarSink
	{Rule: 257, Stop: true},                                          // 515 pulsarSink
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3342}}},           // 516 rabbitmqSink
	{Rule: 258, Stop: true},                                          // 517 rabbitmqSink
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3349}}},           // 518 redisSink
	{Rule: 259, Stop: true},                                          // 519 redisSink
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3357}}},           // 520 mqttSink
	{Rule: 260, Stop: true},                                          // 521 mqttSink
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3364}}},           // 522 zeromqSink
	{Rule: 261, Stop: true},                                          // 523 zeromqSink
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3369}}},           // 524 sqsSink
	{Rule: 262, Stop: true},                                          // 525 sqsSink
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3379}}},           // 526 fifoGroup
	{Rule: 263, Stop: true},                                          // 527 fifoGroup
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3386}}},           // 528 sqsSinkMode
	{Rule: 264, Stop: true},                                          // 529 sqsSinkMode
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3402}}},           // 530 sqsQueue
	{Rule: 265, Stop: true},                                          // 531 sqsQueue
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3404}}},           // 532 sentrySink
	{Rule: 266, Stop: true},                                          // 533 sentrySink
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3409}}},           // 534 syslogSink
	{Rule: 267, Stop: true},                                          // 535 syslogSink
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3414}}},           // 536 noAckMode
	{Rule: 268, Stop: true},                                          // 537 noAckMode
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3417}}},           // 538 ackMode
	{Rule: 269, Stop: true},                                          // 539 ackMode
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3424}}},           // 540 brokerMode
	{Rule: 270, Stop: true},                                          // 541 brokerMode
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3426}}},           // 542 mqttSinkMode
	{Rule: 271, Stop: true},                                          // 543 mqttSinkMode
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3435}}},           // 544 natsSinkMode
	{Rule: 272, Stop: true},                                          // 545 natsSinkMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3442}}},           // 546 rowSink
	{Rule: 273, Stop: true},                                          // 547 rowSink
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3444}}},           // 548 clickhouseSink
	{Rule: 274, Stop: true},                                          // 549 clickhouseSink
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3453}}},           // 550 postgresSink
	{Rule: 275, Stop: true},                                          // 551 postgresSink
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3470}}},           // 552 mysqlSink
	{Rule: 276, Stop: true},                                          // 553 mysqlSink
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3484}}},           // 554 mongodbSink
	{Rule: 277, Stop: true},                                          // 555 mongodbSink
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3500}}},           // 556 icebergSink
	{Rule: 278, Stop: true},                                          // 557 icebergSink
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3513}}},           // 558 conflictAction
	{Rule: 279, Stop: true},                                          // 559 conflictAction
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3516}}},           // 560 valuesMap
	{Rule: 280, Stop: true},                                          // 561 valuesMap
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3531}}},           // 562 valueItem
	{Rule: 281, Stop: true},                                          // 563 valueItem
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3535}}},           // 564 conflictTarget
	{Rule: 282, Stop: true},                                          // 565 conflictTarget
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3549}}},           // 566 maxBatch
	{Rule: 283, Stop: true},                                          // 567 maxBatch
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3554}}},           // 568 commitPolicy
	{Rule: 284, Stop: true},                                          // 569 commitPolicy
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3561}}},           // 570 httpSink
	{Rule: 285, Stop: true},                                          // 571 httpSink
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3570}}},           // 572 requestMode
	{Rule: 286, Stop: true},                                          // 573 requestMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3573}}},           // 574 clientSink
	{Rule: 287, Stop: true},                                          // 575 clientSink
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3579}}},           // 576 clientBatch
	{Rule: 288, Stop: true},                                          // 577 clientBatch
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3587}}},           // 578 alterEmitter
	{Rule: 289, Stop: true},                                          // 579 alterEmitter
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3628}}},           // 580 emitterOperation
	{Rule: 290, Stop: true},                                          // 581 emitterOperation
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3636}}},           // 582 anySinkMode
	{Rule: 291, Stop: true},                                          // 583 anySinkMode
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3638}}},           // 584 word
	{Rule: 292, Stop: true},                                          // 585 word
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3640}}},           // 586 name
	{Rule: 293, Stop: true},                                          // 587 name
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3642}}},           // 588 relayName
	{Rule: 294, Stop: true},                                          // 589 relayName
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3644}}},           // 590 ident
	{Rule: 295, Stop: true},                                          // 591 ident
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 3646}}},           // 592 instantWord
	{Rule: 296, Stop: true},                                          // 593 instantWord
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 3648}}},           // 594 freshName
	{Rule: 297, Stop: true},                                          // 595 freshName
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 3650}}},           // 596 freshRelay
	{Rule: 298, Stop: true},                                          // 597 freshRelay
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3652}}},           // 598 freshField
	{Rule: 299, Stop: true},                                          // 599 freshField
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 3654}}},           // 600 field
	{Rule: 300, Stop: true},                                          // 601 field
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3656}}},           // 602 schemaRef
	{Rule: 301, Stop: true},                                          // 603 schemaRef
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 3658}}},           // 604 jsonWireSchemaRef
	{Rule: 302, Stop: true},                                          // 605 jsonWireSchemaRef
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 3660}}},           // 606 cborWireSchemaRef
	{Rule: 303, Stop: true},                                          // 607 cborWireSchemaRef
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 3662}}},           // 608 avroWireSchemaRef
	{Rule: 304, Stop: true},                                          // 609 avroWireSchemaRef
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 3664}}},           // 610 codecRef
	{Rule: 305, Stop: true},                                          // 611 codecRef
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 3666}}},           // 612 resourceRef
	{Rule: 306, Stop: true},                                          // 613 resourceRef
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 3668}}},           // 614 clientRef
	{Rule: 307, Stop: true},                                          // 615 clientRef
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3670}}},           // 616 vhostRef
	{Rule: 308, Stop: true},                                          // 617 vhostRef
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 3672}}},           // 618 endpointRef
	{Rule: 309, Stop: true},                                          // 619 endpointRef
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 3674}}},           // 620 signalingRef
	{Rule: 310, Stop: true},                                          // 621 signalingRef
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 3676}}},           // 622 branchRef
	{Rule: 311, Stop: true},                                          // 623 branchRef
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 3678}}},           // 624 relayRef
	{Rule: 312, Stop: true},                                          // 625 relayRef
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 3680}}},           // 626 ingestorRef
	{Rule: 313, Stop: true},                                          // 627 ingestorRef
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 3682}}},           // 628 reingestorRef
	{Rule: 314, Stop: true},                                          // 629 reingestorRef
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 3684}}},           // 630 junctionRef
	{Rule: 315, Stop: true},                                          // 631 junctionRef
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 3686}}},           // 632 deduplicatorRef
	{Rule: 316, Stop: true},                                          // 633 deduplicatorRef
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 3688}}},           // 634 reordererRef
	{Rule: 317, Stop: true},                                          // 635 reordererRef
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 3690}}},           // 636 windowRef
	{Rule: 318, Stop: true},                                          // 637 windowRef
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 3692}}},           // 638 correlatorRef
	{Rule: 319, Stop: true},                                          // 639 correlatorRef
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 3694}}},           // 640 inferencerRef
	{Rule: 320, Stop: true},                                          // 641 inferencerRef
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 3696}}},           // 642 wasmRef
	{Rule: 321, Stop: true},                                          // 643 wasmRef
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 3698}}},           // 644 generatorRef
	{Rule: 322, Stop: true},                                          // 645 generatorRef
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 3700}}},           // 646 emitterRef
	{Rule: 323, Stop: true},                                          // 647 emitterRef
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 3702}}},           // 648 placementRef
	{Rule: 324, Stop: true},                                          // 649 placementRef
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 3704}}},           // 650 hashMapRef
	{Rule: 325, Stop: true},                                          // 651 hashMapRef
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 3706}}},           // 652 udfRef
	{Rule: 326, Stop: true},                                          // 653 udfRef
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 3708}}},           // 654 nodeMember
	{Rule: 327, Stop: true},                                          // 655 nodeMember
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 3710}}},           // 656 domainRef
	{Rule: 328, Stop: true},                                          // 657 domainRef
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 3712}}},           // 658 subscriptionRef
	{Rule: 329, Stop: true},                                          // 659 subscriptionRef
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 3714}}},           // 660 nodeRef
	{Rule: 330, Stop: true},                                          // 661 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 663, Callee: 2}}},   // 662 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 664, Set: 0}}},    // 663 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 664 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 666, Callee: 113}}}, // 665 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 667, Set: 0}}},    // 666 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 667 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 3}}},   // 668 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 6}}},   // 669 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 86}}},  // 670 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 87}}},  // 671 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 89}}},  // 672 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 12}}},  // 673 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 16}}},  // 674 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 104}}}, // 675 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 105}}}, // 676 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 106}}}, // 677 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 107}}}, // 678 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 108}}}, // 679 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 85}}},  // 680 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 109}}}, // 681 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 51}}},  // 682 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 52}}},  // 683 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 211}}}, // 684 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 80}}},  // 685 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 95}}},  // 686 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 96}}},  // 687 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 97}}},  // 688 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 99}}},  // 689 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 110}}}, // 690 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 693, Callee: 111}}}, // 691 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 668}, {Kind: Step, Target: 669}, {Kind: Step, Target: 670}, {Kind: Step, Target: 671}, {Kind: Step, Target: 672}, {Kind: Step, Target: 673}, {Kind: Step, Target: 674}, {Kind: Step, Target: 675}, {Kind: Step, Target: 676}, {Kind: Step, Target: 677}, {Kind: Step, Target: 678}, {Kind: Step, Target: 679}, {Kind: Step, Target: 680}, {Kind: Step, Target: 681}, {Kind: Step, Target: 682}, {Kind: Step, Target: 683}, {Kind: Step, Target: 684}, {Kind: Step, Target: 685}, {Kind: Step, Target: 686}, {Kind: Step, Target: 687}, {Kind: Step, Target: 688}, {Kind: Step, Target: 689}, {Kind: Step, Target: 690}, {Kind: Step, Target: 691}}}, // 692 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                              // 693 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 700, Set: 1}}},                  // 694 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 697, Callee: 130}}},               // 695 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 695}, {Kind: Step, Target: 697}}}, // 696 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 698}}},                            // 697 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 701, Callee: 4}}},                 // 698 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 701, Callee: 83}}},                // 699 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 696}, {Kind: Step, Target: 699}}}, // 700 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                              // 701 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 724, Callee: 7}}},                 // 702 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 724, Callee: 17}}},                // 703 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 724, Callee: 18}}},                // 704 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 724, Callee: 26}}},                // 705 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 724, Callee: 37}}},                // 706 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 724, Callee: 71}}},                // 707 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 724, Callee: 54}}},                // 708 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 724, Callee: 56}}},                // 709 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 724, Callee: 59}}},                // 710 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 724, Callee: 65}}},                // 711 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 724, Callee: 67}}},                // 712 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 724, Callee: 218}}},               // 713 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 716, Callee: 131}}},               // 714 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 714}, {Kind: Step, Target: 716}}}, // 715 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 717}}},                            // 716 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 724, Callee: 5}}},                 // 717 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 724, Callee: 215}}},               // 718 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 724, Callee: 50}}},                // 719 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 724, Callee: 74}}},                // 720 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 724, Callee: 79}}},                // 721 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 724, Callee: 81}}},                // 722 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 702}, {Kind: Step, Target: 703}, {Kind: Step, Target: 704}, {Kind: Step, Target: 705}, {Kind: Step, Target: 706}, {Kind: Step, Target: 707}, {Kind: Step, Target: 708}, {Kind: Step, Target: 709}, {Kind: Step, Target: 710}, {Kind: Step, Target: 711}, {Kind: Step, Target: 712}, {Kind: Step, Target: 713}, {Kind: Step, Target: 715}, {Kind: Step, Target: 718}, {Kind: Step, Target: 719}, {Kind: Step, Target: 720}, {Kind: Step, Target: 721}, {Kind: Step, Target: 722}}}, // 723 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 724 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 735, Callee: 179}}}, // 725 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 735, Callee: 184}}}, // 726 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 735, Callee: 185}}}, // 727 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 735, Callee: 188}}}, // 728 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 735, Callee: 196}}}, // 729 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 735, Callee: 204}}}, // 730 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 735, Callee: 206}}}, // 731 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 735, Callee: 210}}}, // 732 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 735, Callee: 252}}}, // 733 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 725}, {Kind: Step, Target: 726}, {Kind: Step, Target: 727}, {Kind: Step, Target: 728}, {Kind: Step, Target: 729}, {Kind: Step, Target: 730}, {Kind: Step, Target: 731}, {Kind: Step, Target: 732}, {Kind: Step, Target: 733}}}, // 734 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 735 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 749, Set: 2}}},    // 736 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 750, Callee: 11}}},  // 737 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 750, Callee: 24}}},  // 738 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 750, Callee: 33}}},  // 739 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 750, Callee: 69}}},  // 740 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 750, Callee: 250}}}, // 741 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 750, Callee: 180}}}, // 742 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 750, Callee: 191}}}, // 743 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 750, Callee: 192}}}, // 744 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 750, Callee: 194}}}, // 745 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 750, Callee: 216}}}, // 746 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 750, Callee: 289}}}, // 747 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 750, Callee: 77}}},  // 748 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 737}, {Kind: Step, Target: 738}, {Kind: Step, Target: 739}, {Kind: Step, Target: 740}, {Kind: Step, Target: 741}, {Kind: Step, Target: 742}, {Kind: Step, Target: 743}, {Kind: Step, Target: 744}, {Kind: Step, Target: 745}, {Kind: Step, Target: 746}, {Kind: Step, Target: 747}, {Kind: Step, Target: 748}}}, // 749 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 750 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 753, Set: 3}}},                                                                             // 751 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 751}, {Kind: Step, Target: 753}}},                                                            // 752 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 754}}},                                                                                       // 753 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 755, Set: 4}}},                                                                             // 754 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 758, Callee: 297}}},                                                                          // 755 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 758, Callee: 8}}},                                                                            // 756 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 752}, {Kind: Step, Target: 756}}},                                                            // 757 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 760}}},                                                                                       // 758 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 761, Callee: 9}}},                                                                            // 759 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 759}, {Kind: Step, Target: 761}}},                                                            // 760 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 761 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 763, Set: 5}}},                                                                             // 762 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 764, Set: 4}}},                                                                             // 763 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 765, Callee: 297}}},                                                                          // 764 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 766, Set: 6}}},                                                                             // 765 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 767, Set: 7}}},                                                                             // 766 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 768, Callee: 134}}},                                                                          // 767 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 769, Set: 8}}},                                                                             // 768 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 770, Callee: 134}}},                                                                          // 769 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 770 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 772, Set: 9}}},                                                                             // 771 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 773, Callee: 10}}},                                                                           // 772 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 773 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 775, Set: 10}}},                                                                           // 774 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 782, Set: 11}}},                                                                           // 775 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 777, Set: 12}}},                                                                           // 776 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 782, Set: 11}}},                                                                           // 777 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 782, Set: 13}}},                                                                           // 778 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 780, Set: 14}}},                                                                           // 779 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 782, Set: 15}}},                                                                           // 780 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 774}, {Kind: Step, Target: 776}, {Kind: Step, Target: 778}, {Kind: Step, Target: 779}}},     // 781 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 782 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 784, Set: 4}}},                                                                            // 783 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 785, Set: 16}}},                                                                           // 784 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 786, Set: 9}}},                                                                            // 785 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 787, Callee: 10}}},                                                                          // 786 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 787 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 790, Set: 17}}},                                                                           // 788 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 791, Callee: 13}}},                                                                          // 789 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 789}, {Kind: Step, Target: 791}}},                                                           // 790 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 791 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 795, Set: 18}}},                                                                           // 792 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 796, Set: 19}}},                                                                           // 793 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 796, Callee: 14}}},                                                                          // 794 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 793}, {Kind: Step, Target: 794}}},                                                           // 795 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 798}}},                                                                                      // 796 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 799, Callee: 15}}},                                                                          // 797 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 797}, {Kind: Step, Target: 799}}},                                                           // 798 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 799 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 803, Set: 20}}},                                                                           // 800 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 803, Callee: 296}}},                                                                         // 801 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 800}, {Kind: Step, Target: 801}}},                                                           // 802 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 803 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 805, Set: 21}}},                                                                           // 804 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 806, Set: 22}}},                                                                           // 805 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 807, Set: 23}}},                                                                           // 806 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 807 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 809, Set: 24}}},                                                                           // 808 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 809 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 811, Set: 25}}},                                                                           // 810 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 812, Callee: 297}}},                                                                         // 811 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 813, Set: 6}}},                                                                            // 812 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 814, Set: 26}}},                                                                           // 813 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 815, Set: 20}}},                                                                           // 814 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 815 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 817, Set: 27}}},                                                                           // 816 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 818, Callee: 297}}},                                                                         // 817 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 819, Set: 28}}},                                                                           // 818 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 824, Callee: 19}}},                                                                          // 819 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 821, Set: 29}}},                                                                           // 820 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 823, Callee: 19}}},                                                                          // 821 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 820}}},                                                                                      // 822 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 826}}},                                                                                      // 823 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 822}, {Kind: Step, Target: 825}}},                                                           // 824 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 828}}},                                                                                      // 825 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 824}}},                                                                                      // 826 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 829, Set: 29}}},                                                                           // 827 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 827}, {Kind: Step, Target: 829}}},                                                           // 828 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 830}}},                                                                                      // 829 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 831, Set: 30}}},                                                                           // 830 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 831 createSchema
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 833, Callee: 299}}},                                                                         // 832 schemaField
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 834, Callee: 21}}},                                                                          // 833 schemaField
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 835, Callee: 20}}},                                                                          // 834 schemaField
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 835 schemaField
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 838, Set: 31}}},                                                                           // 836 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 839, Set: 32}}},                                                                           // 837 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 837}, {Kind: Step, Target: 839}}},                                                           // 838 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 846}}},                                                                                      // 839 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 842, Set: 32}}},                                                                           // 840 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 843, Set: 31}}},                                                                           // 841 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 841}, {Kind: Step, Target: 843}}},                                                           // 842 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 846}}},                                                                                      // 843 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 846}}},                                                                                      // 844 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 836}, {Kind: Step, Target: 840}, {Kind: Step, Target: 844}}},                                // 845 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 846 fieldModifiers
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 865, Callee: 22}}},                                                                          // 847 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 849, Set: 33}}},                                                                           // 848 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 850, Set: 34}}},                                                                           // 849 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 853, Callee: 21}}},                                                                          // 850 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 852, Set: 29}}},                                                                           // 851 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 854, Callee: 23}}},                                                                          // 852 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 851}}},                                                                                      // 853 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 855}}},                                                                                      // 854 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 853}, {Kind: Step, Target: 856}}},                                                           // 855 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 857}}},                                                                                      // 856 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 858, Set: 35}}},                                                                           // 857 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 865}}},                                                                                      // 858 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 860, Set: 36}}},                                                                           // 859 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 861, Set: 34}}},                                                                           // 860 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 862, Callee: 21}}},                                                                          // 861 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 863, Set: 35}}},                                                                           // 862 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 865}}},                                                                                      // 863 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 847}, {Kind: Step, Target: 848}, {Kind: Step, Target: 859}}},                                // 864 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 865 nervixType
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 867, Set: 37}}},                                                                           // 866 scalarType
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 867 scalarType
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 869, Set: 23}}},                                                                           // 868 dimension
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 869 dimension
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 871, Set: 27}}},                                                                           // 870 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 872, Callee: 301}}},                                                                         // 871 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 877, Callee: 25}}},                                                                          // 872 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 874, Set: 29}}},                                                                           // 873 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 876, Callee: 25}}},                                                                          // 874 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 873}}},                                                                                      // 875 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 879}}},                                                                                      // 876 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 875}, {Kind: Step, Target: 878}}},                                                           // 877 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 881}}},                                                                                      // 878 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 877}}},                                                                                      // 879 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 882, Set: 29}}},                                                                           // 880 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 880}, {Kind: Step, Target: 882}}},                                                           // 881 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 882 alterSchema
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 884, Set: 38}}},                                                                           // 883 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 885, Set: 39}}},                                                                           // 884 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 906, Callee: 19}}},                                                                          // 885 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 887, Set: 40}}},                                                                           // 886 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 888, Set: 39}}},                                                                           // 887 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 906, Callee: 300}}},                                                                         // 888 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 890, Set: 41}}},                                                                           // 889 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 891, Set: 39}}},                                                                           // 890 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 892, Callee: 300}}},                                                                         // 891 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 893, Set: 42}}},                                                                           // 892 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 894, Callee: 299}}},                                                                         // 893 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 906}}},                                                                                      // 894 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 896, Set: 2}}},                                                                            // 895 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 897, Set: 39}}},                                                                           // 896 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 903, Callee: 300}}},                                                                         // 897 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 899, Set: 16}}},                                                                           // 898 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 900, Set: 43}}},                                                                           // 899 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 904, Callee: 21}}},                                                                          // 900 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 902, Set: 44}}},                                                                           // 901 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 904, Set: 45}}},                                                                           // 902 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 898}, {Kind: Step, Target: 901}}},                                                           // 903 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 906}}},                                                                                      // 904 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 883}, {Kind: Step, Target: 886}, {Kind: Step, Target: 889}, {Kind: Step, Target: 895}}},     // 905 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 906 schemaOperation
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 944, Set: 46}}},                                                                           // 907 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 909, Set: 47}}},                                                                           // 908 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 910, Set: 27}}},                                                                           // 909 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 911, Callee: 297}}},                                                                         // 910 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 912, Callee: 27}}},                                                                          // 911 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 913, Set: 28}}},                                                                           // 912 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 918, Callee: 28}}},                                                                          // 913 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 915, Set: 29}}},                                                                           // 914 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 917, Callee: 28}}},                                                                          // 915 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 914}}},                                                                                      // 916 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 920}}},                                                                                      // 917 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 916}, {Kind: Step, Target: 919}}},                                                           // 918 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 922}}},                                                                                      // 919 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 918}}},                                                                                      // 920 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 923, Set: 29}}},                                                                           // 921 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 921}, {Kind: Step, Target: 923}}},                                                           // 922 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 924}}},                                                                                      // 923 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 925, Set: 30}}},                                                                           // 924 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 945}}},                                                                                      // 925 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 927, Set: 48}}},                                                                           // 926 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 928, Set: 27}}},                                                                           // 927 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 929, Callee: 297}}},                                                                         // 928 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 930, Callee: 27}}},                                                                          // 929 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 931, Set: 28}}},                                                                           // 930 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 936, Callee: 30}}},                                                                          // 931 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 933, Set: 29}}},                                                                           // 932 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 935, Callee: 30}}},                                                                          // 933 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 932}}},                                                                                      // 934 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 938}}},                                                                                      // 935 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 934}, {Kind: Step, Target: 937}}},                                                           // 936 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 940}}},                                                                                      // 937 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 936}}},                                                                                      // 938 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 941, Set: 29}}},                                                                           // 939 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 939}, {Kind: Step, Target: 941}}},                                                           // 940 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 942}}},                                                                                      // 941 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 943, Set: 30}}},                                                                           // 942 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 945}}},                                                                                      // 943 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 908}, {Kind: Step, Target: 926}}},                                                           // 944 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 945 createWireSchema
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 947, Set: 49}}},                                                                           // 946 wireMode
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 948, Set: 50}}},                                                                           // 947 wireMode
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 948 wireMode
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 950, Callee: 299}}},                                                                         // 949 jsonField
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 952, Callee: 29}}},                                                                          // 950 jsonField
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 953, Set: 31}}},                                                                           // 951 jsonField
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 951}, {Kind: Step, Target: 953}}},                                                           // 952 jsonField
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 955}}},                                                                                      // 953 jsonField
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 956, Callee: 31}}},                                                                          // 954 jsonField
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 954}, {Kind: Step, Target: 956}}},                                                           // 955 jsonField
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 956 jsonField
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 958, Set: 51}}},                                                                           // 957 jsonType
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 958 jsonType
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 960, Callee: 299}}},                                                                         // 959 avroField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 962, Callee: 32}}},                                                                          // 960 avroField
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 963, Set: 31}}},                                                                           // 961 avroField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 961}, {Kind: Step, Target: 963}}},                                                           // 962 avroField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 965}}},                                                                                      // 963 avroField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 966, Callee: 31}}},                                                                          // 964 avroField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 964}, {Kind: Step, Target: 966}}},                                                           // 965 avroField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 966 avroField
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 968, Set: 52}}},                                                                           // 967 named
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 969, Set: 20}}},                                                                           // 968 named
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 969 named
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 971, Set: 53}}},                                                                           // 970 avroType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 971 avroType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1015, Set: 46}}},                                                                          // 972 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 974, Set: 54}}},                                                                           // 973 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 975, Set: 27}}},                                                                           // 974 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 976, Callee: 302}}},                                                                         // 975 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 981, Callee: 34}}},                                                                          // 976 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 978, Set: 29}}},                                                                           // 977 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 980, Callee: 34}}},                                                                          // 978 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 977}}},                                                                                      // 979 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 983}}},                                                                                      // 980 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 979}, {Kind: Step, Target: 982}}},                                                           // 981 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 985}}},                                                                                      // 982 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 981}}},                                                                                      // 983 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 986, Set: 29}}},                                                                           // 984 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 984}, {Kind: Step, Target: 986}}},                                                           // 985 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1016}}},                                                                                     // 986 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 988, Set: 55}}},                                                                           // 987 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 989, Set: 27}}},                                                                           // 988 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 990, Callee: 303}}},                                                                         // 989 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 995, Callee: 34}}},                                                                          // 990 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 992, Set: 29}}},                                                                           // 991 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 994, Callee: 34}}},                                                                          // 992 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 991}}},                                                                                      // 993 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 997}}},                                                                                      // 994 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 993}, {Kind: Step, Target: 996}}},                                                           // 995 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 999}}},                                                                                      // 996 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 995}}},                                                                                      // 997 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1000, Set: 29}}},                                                                          // 998 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 998}, {Kind: Step, Target: 1000}}},                                                          // 999 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1016}}},                                                                                     // 1000 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1002, Set: 48}}},                                                                          // 1001 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1003, Set: 27}}},                                                                          // 1002 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1004, Callee: 304}}},                                                                        // 1003 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1009, Callee: 35}}},                                                                         // 1004 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1006, Set: 29}}},                                                                          // 1005 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1008, Callee: 35}}},                                                                         // 1006 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1005}}},                                                                                     // 1007 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1011}}},                                                                                     // 1008 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1007}, {Kind: Step, Target: 1010}}},                                                         // 1009 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1013}}},                                                                                     // 1010 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1009}}},                                                                                     // 1011 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1014, Set: 29}}},                                                                          // 1012 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1012}, {Kind: Step, Target: 1014}}},                                                         // 1013 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1016}}},                                                                                     // 1014 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 973}, {Kind: Step, Target: 987}, {Kind: Step, Target: 1001}}},                               // 1015 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1016 alterWireSchema
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 1029, Callee: 36}}},                                                                         // 1017 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1019, Set: 38}}},                                                                          // 1018 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1020, Set: 39}}},                                                                          // 1019 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 1029, Callee: 28}}},                                                                         // 1020 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1022, Set: 2}}},                                                                           // 1021 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1023, Set: 39}}},                                                                          // 1022 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 1024, Callee: 300}}},                                                                        // 1023 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1025, Set: 16}}},                                                                          // 1024 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1026, Set: 43}}},                                                                          // 1025 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 1027, Callee: 29}}},                                                                         // 1026 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1029}}},                                                                                     // 1027 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1017}, {Kind: Step, Target: 1018}, {Kind: Step, Target: 1021}}},                             // 1028 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1029 jsonWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1042, Callee: 36}}},                                                                         // 1030 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1032, Set: 38}}},                                                                          // 1031 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1033, Set: 39}}},                                                                          // 1032 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1042, Callee: 30}}},                                                                         // 1033 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1035, Set: 2}}},                                                                           // 1034 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1036, Set: 39}}},                                                                          // 1035 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1037, Callee: 300}}},                                                                        // 1036 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1038, Set: 16}}},                                                                          // 1037 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1039, Set: 43}}},                                                                          // 1038 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1040, Callee: 32}}},                                                                         // 1039 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1042}}},                                                                                     // 1040 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1030}, {Kind: Step, Target: 1031}, {Kind: Step, Target: 1034}}},                             // 1041 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1042 avroWireOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1065, Callee: 27}}},                                                                         // 1043 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1045, Set: 40}}},                                                                          // 1044 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1046, Set: 39}}},                                                                          // 1045 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1065, Callee: 300}}},                                                                        // 1046 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1048, Set: 41}}},                                                                          // 1047 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1049, Set: 39}}},                                                                          // 1048 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1050, Callee: 300}}},                                                                        // 1049 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1051, Set: 42}}},                                                                          // 1050 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1052, Callee: 299}}},                                                                        // 1051 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1065}}},                                                                                     // 1052 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1054, Set: 2}}},                                                                           // 1053 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1055, Set: 39}}},                                                                          // 1054 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1062, Callee: 300}}},                                                                        // 1055 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1057, Set: 44}}},                                                                          // 1056 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1063, Set: 31}}},                                                                          // 1057 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1059, Set: 16}}},                                                                          // 1058 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1063, Callee: 31}}},                                                                         // 1059 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1061, Set: 40}}},                                                                          // 1060 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1063, Set: 52}}},                                                                          // 1061 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1056}, {Kind: Step, Target: 1058}, {Kind: Step, Target: 1060}}},                             // 1062 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1065}}},                                                                                     // 1063 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1043}, {Kind: Step, Target: 1044}, {Kind: Step, Target: 1047}, {Kind: Step, Target: 1053}}}, // 1064 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1065 wireOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1067, Set: 56}}},                                                                          // 1066 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1068, Callee: 297}}},                                                                        // 1067 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1075, Set: 57}}},                                                                          // 1068 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1076, Callee: 38}}},                                                                         // 1069 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1076, Callee: 39}}},                                                                         // 1070 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1076, Callee: 40}}},                                                                         // 1071 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1076, Callee: 41}}},                                                                         // 1072 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1076, Callee: 42}}},                                                                         // 1073 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1076, Callee: 43}}},                                                                         // 1074 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1069}, {Kind: Step, Target: 1070}, {Kind: Step, Target: 1071}, {Kind: Step, Target: 1072}, {Kind: Step, Target: 1073}, {Kind: Step, Target: 1074}}}, // 1075 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                               // 1076 createCodec
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1078, Set: 46}}},                  // 1077 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1079, Set: 54}}},                  // 1078 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1080, Set: 27}}},                  // 1079 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1081, Callee: 302}}},                // 1080 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1082, Set: 42}}},                  // 1081 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1083, Set: 27}}},                  // 1082 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1085, Callee: 301}}},                // 1083 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1086, Callee: 48}}},                 // 1084 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1084}, {Kind: Step, Target: 1086}}}, // 1085 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                               // 1086 jsonCodec
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1088, Set: 46}}},                  // 1087 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1089, Set: 55}}},                  // 1088 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1090, Set: 27}}},                  // 1089 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1091, Callee: 303}}},                // 1090 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1092, Set: 42}}},                  // 1091 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1093, Set: 27}}},                  // 1092 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1095, Callee: 301}}},                // 1093 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1096, Callee: 48}}},                 // 1094 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1094}, {Kind: Step, Target: 1096}}}, // 1095 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                               // 1096 cborCodec
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1098, Set: 46}}},                  // 1097 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1099, Set: 48}}},                  // 1098 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1100, Set: 27}}},                  // 1099 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1101, Callee: 304}}},                // 1100 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1102, Set: 42}}},                  // 1101 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1103, Set: 27}}},                  // 1102 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1105, Callee: 301}}},                // 1103 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1106, Callee: 48}}},                 // 1104 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1104}, {Kind: Step, Target: 1106}}}, // 1105 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                               // 1106 avroCodec
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1108, Set: 58}}},                  // 1107 jaqCodec
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1109, Set: 42}}},                  // 1108 jaqCodec
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1110, Set: 27}}},                  // 1109 jaqCodec
	{Rule: 41, Edges: []Edge{{Kind: Call, Target: 1111, Callee: 301}}},                // 1110 jaqCodec
	{Rule: 41, Edges: []Edge{{Kind: Call, Target: 1113, Callee: 44}}},                 // 1111 jaqCodec
	{Rule: 41, Edges: []Edge{{Kind: Call, Target: 1114, Callee: 48}}},                 // 1112 jaqCodec
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1112}, {Kind: Step, Target: 1114}}}, // 1113 jaqCodec
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                               // 1114 jaqCodec
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1116, Set: 59}}},                  // 1115 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1117, Set: 60}}},                  // 1116 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1118, Callee: 140}}},                // 1117 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1119, Callee: 145}}},                // 1118 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1120, Set: 61}}},                  // 1119 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1121, Set: 20}}},                  // 1120 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1122, Set: 42}}},                  // 1121 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1123, Set: 27}}},                  // 1122 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1124, Callee: 301}}},                // 1123 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1126, Callee: 44}}},                 // 1124 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1127, Callee: 48}}},                 // 1125 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1125}, {Kind: Step, Target: 1127}}}, // 1126 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                               // 1127 protobufCodec
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1129, Set: 62}}},                  // 1128 syslogCodec
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1130, Set: 42}}},                  // 1129 syslogCodec
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1131, Set: 27}}},                  // 1130 syslogCodec
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1132, Callee: 301}}},                // 1131 syslogCodec
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                               // 1132 syslogCodec
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1134, Set: 6}}},                   // 1133 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1135, Set: 63}}},                  // 1134 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1141, Set: 64}}},                  // 1135 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1138, Callee: 45}}},                 // 1136 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1139, Callee: 46}}},                 // 1137 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1137}, {Kind: Step, Target: 1139}}}, // 1138 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1142}}},                             // 1139 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1142, Callee: 46}}},                 // 1140 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1136}, {Kind: Step, Target: 1140}}}, // 1141 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1144}}},                             // 1142 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1145, Callee: 47}}},                 // 1143 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1143}, {Kind: Step, Target: 1145}}}, // 1144 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                               // 1145 codecJaq
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1147, Set: 65}}},                  // 1146 onIngestion
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1148, Set: 66}}},                  // 1147 onIngestion
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1149, Set: 20}}},                  // 1148 onIngestion
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                               // 1149 onIngestion
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1151, Set: 65}}},                  // 1150 onEmitting
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1152, Set: 67}}},                  // 1151 onEmitting
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1153, Set: 20}}},                  // 1152 onEmitting
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                               // 1153 onEmitting
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1155, Set: 68}}},                  // 1154 jaqFuel
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1156, Set: 69}}},                  // 1155 jaqFuel
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1157, Callee: 132}}},                // 1156 jaqFuel
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                               // 1157 jaqFuel
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1159, Set: 70}}},                  // 1158 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1164, Callee: 49}}},                 // 1159 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1161, Set: 29}}},                  // 1160 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1163, Callee: 49}}},                 // 1161 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1160}}},                             // 1162 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1166}}},                             // 1163 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1162}, {Kind: Step, Target: 1165}}}, // 1164 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1168}}},                             // 1165 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1164}}},                             // 1166 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1169, Set: 29}}},                  // 1167 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1167}, {Kind: Step, Target: 1169}}}, // 1168 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                               // 1169 codecEncode
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1171, Callee: 300}}},                // 1170 encodeRule
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1172, Set: 71}}},                  // 1171 encodeRule
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1173, Set: 72}}},                  // 1172 encodeRule
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                               // 1173 encodeRule
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1175, Set: 73}}},                  // 1174 createResource
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1176, Callee: 297}}},                // 1175 createResource
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                              // 1176 createResource
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1178, Set: 74}}},                  // 1177 uploadResource
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1179, Set: 73}}},                  // 1178 uploadResource
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1180, Callee: 306}}},                // 1179 uploadResource
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1181, Set: 75}}},                  // 1180 uploadResource
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1182, Set: 20}}},                  // 1181 uploadResource
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                              // 1182 uploadResource
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1184, Set: 76}}},                  // 1183 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1185, Set: 73}}},                  // 1184 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1186, Callee: 306}}},                // 1185 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1187, Set: 42}}},                  // 1186 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1197, Callee: 141}}},                // 1187 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1189, Set: 77}}},                  // 1188 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1194, Callee: 53}}},                 // 1189 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1191, Set: 29}}},                  // 1190 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1193, Callee: 53}}},                 // 1191 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1190}}},                             // 1192 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1196}}},                             // 1193 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1192}, {Kind: Step, Target: 1195}}}, // 1194 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1198}}},                             // 1195 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1194}}},                             // 1196 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1188}, {Kind: Step, Target: 1198}}}, // 1197 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                              // 1198 rebindResource
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1200, Set: 78}}},                  // 1199 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 308}}},                // 1200 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1202, Set: 56}}},                  // 1201 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 305}}},                // 1202 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1204, Set: 79}}},                  // 1203 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1205, Set: 80}}},                  // 1204 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 310}}},                // 1205 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1207, Set: 81}}},                  // 1206 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 320}}},                // 1207 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1209, Set: 82}}},                  // 1208 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1210, Set: 83}}},                  // 1209 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 321}}},                // 1210 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1212, Set: 84}}},                  // 1211 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1213, Set: 85}}},                  // 1212 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 325}}},                // 1213 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1215, Set: 86}}},                  // 1214 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 307}}},                // 1215 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1199}, {Kind: Step, Target: 1201}, {Kind: Step, Target: 1203}, {Kind: Step, Target: 1206}, {Kind: Step, Target: 1208}, {Kind: Step, Target: 1211}, {Kind: Step, Target: 1214}}}, // 1216 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                              // 1217 rebindUser
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1219, Set: 78}}},                  // 1218 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1220, Callee: 297}}},                // 1219 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1225, Callee: 142}}},                // 1220 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1222, Set: 29}}},                  // 1221 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1224, Callee: 142}}},                // 1222 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1221}}},                             // 1223 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1227}}},                             // 1224 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1223}, {Kind: Step, Target: 1226}}}, // 1225 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1229}}},                             // 1226 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1225}}},                             // 1227 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1230, Callee: 55}}},                 // 1228 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1228}, {Kind: Step, Target: 1230}}}, // 1229 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                              // 1230 createVhost
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1232, Set: 6}}},                   // 1231 withTls
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1233, Set: 87}}},                  // 1232 withTls
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1235, Callee: 306}}},                // 1233 withTls
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1236, Callee: 141}}},                // 1234 withTls
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1234}, {Kind: Step, Target: 1236}}}, // 1235 withTls
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                              // 1236 withTls
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1238, Set: 88}}},                  // 1237 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1239, Callee: 297}}},                // 1238 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1240, Set: 65}}},                  // 1239 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1241, Callee: 308}}},                // 1240 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1242, Set: 89}}},                  // 1241 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1243, Callee: 58}}},                 // 1242 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1249, Set: 43}}},                  // 1243 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1250, Set: 90}}},                  // 1244 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1247, Set: 91}}},                  // 1245 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1248, Callee: 57}}},                 // 1246 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1246}, {Kind: Step, Target: 1248}}}, // 1247 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1250}}},                             // 1248 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1244}, {Kind: Step, Target: 1245}}}, // 1249 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                              // 1250 createEndpoint
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1252, Set: 6}}},                   // 1251 withSignaling
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1253, Set: 79}}},                  // 1252 withSignaling
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1254, Set: 80}}},                  // 1253 withSignaling
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1255, Callee: 310}}},                // 1254 withSignaling
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                              // 1255 withSignaling
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1257, Set: 20}}},                  // 1256 path
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                              // 1257 path
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1259, Set: 79}}},                  // 1258 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1260, Set: 80}}},                  // 1259 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1261, Callee: 297}}},                // 1260 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1262, Set: 92}}},                  // 1261 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1264, Callee: 60}}},                 // 1262 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1265, Callee: 63}}},                 // 1263 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1263}, {Kind: Step, Target: 1265}}}, // 1264 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1266}}},                             // 1265 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1267, Set: 65}}},                  // 1266 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1270, Set: 93}}},                  // 1267 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1269, Set: 94}}},                  // 1268 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1271, Set: 95}}},                  // 1269 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1268}, {Kind: Step, Target: 1271}}}, // 1270 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1273}}},                             // 1271 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1274, Callee: 61}}},                 // 1272 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1272}}},                             // 1273 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1275}}},                             // 1274 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1273}, {Kind: Step, Target: 1276}}}, // 1275 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1277}}},                             // 1276 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1278, Set: 96}}},                  // 1277 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1279, Callee: 134}}},                // 1278 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                              // 1279 createSignaling
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1298, Set: 54}}},                  // 1280 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1298, Set: 97}}},                  // 1281 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1298, Set: 98}}},                  // 1282 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1298, Set: 99}}},                  // 1283 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1298, Set: 55}}},                  // 1284 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1298, Set: 100}}},                 // 1285 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1287, Set: 59}}},                  // 1286 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1288, Set: 60}}},                  // 1287 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Call, Target: 1289, Callee: 140}}},                // 1288 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Call, Target: 1290, Callee: 145}}},                // 1289 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1291, Set: 101}}},                 // 1290 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1292, Set: 61}}},                  // 1291 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1293, Set: 20}}},                  // 1292 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1294, Set: 102}}},                 // 1293 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1295, Set: 61}}},                  // 1294 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1296, Set: 20}}},                  // 1295 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1298}}},                             // 1296 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1280}, {Kind: Step, Target: 1281}, {Kind: Step, Target: 1282}, {Kind: Step, Target: 1283}, {Kind: Step, Target: 1284}, {Kind: Step, Target: 1285}, {Kind: Step, Target: 1286}}}, // 1297 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                              // 1298 signalingFormat
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1300, Set: 101}}},                 // 1299 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1301, Set: 63}}},                  // 1300 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1316, Callee: 64}}},                 // 1301 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1303, Set: 102}}},                 // 1302 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1304, Set: 63}}},                  // 1303 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1306, Callee: 64}}},                 // 1304 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1307, Callee: 63}}},                 // 1305 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1305}, {Kind: Step, Target: 1307}}}, // 1306 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1309}}},                             // 1307 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1310, Callee: 62}}},                 // 1308 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1308}, {Kind: Step, Target: 1310}}}, // 1309 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1313}}},                             // 1310 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1312, Set: 94}}},                  // 1311 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1314, Set: 95}}},                  // 1312 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1311}, {Kind: Step, Target: 1314}}}, // 1313 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1316}}},                             // 1314 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1299}, {Kind: Step, Target: 1302}}}, // 1315 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                              // 1316 signalingStep
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1318, Set: 103}}},                 // 1317 capture
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1319, Set: 20}}},                  // 1318 capture
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                              // 1319 capture
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1321, Set: 104}}},                 // 1320 failJaq
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1322, Set: 63}}},                  // 1321 failJaq
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1323, Callee: 64}}},                 // 1322 failJaq
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                              // 1323 failJaq
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1329, Set: 20}}},                  // 1324 programs
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1326, Set: 29}}},                  // 1325 programs
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1328, Set: 20}}},                  // 1326 programs
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1325}}},                             // 1327 programs
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1331}}},                             // 1328 programs
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1327}, {Kind: Step, Target: 1330}}}, // 1329 programs
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1330 programs
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1329}}},                             // 1331 programs
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1333, Set: 105}}},                 // 1332 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1334, Callee: 297}}},                // 1333 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1335, Set: 27}}},                  // 1334 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1336, Callee: 301}}},                // 1335 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1337, Set: 106}}},                 // 1336 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1339, Callee: 134}}},                // 1337 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1340, Callee: 66}}},                 // 1338 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1338}, {Kind: Step, Target: 1340}}}, // 1339 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1340 createBranch
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1342, Set: 68}}},                  // 1341 branchLimit
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1343, Set: 107}}},                 // 1342 branchLimit
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1344, Callee: 132}}},                // 1343 branchLimit
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1345, Set: 108}}},                 // 1344 branchLimit
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1346, Set: 109}}},                 // 1345 branchLimit
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1346 branchLimit
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1348, Set: 110}}},                 // 1347 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1349, Callee: 298}}},                // 1348 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1350, Set: 27}}},                  // 1349 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1351, Callee: 301}}},                // 1350 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1354, Callee: 153}}},                // 1351 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1353, Set: 111}}},                 // 1352 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1355, Callee: 132}}},                // 1353 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1352}, {Kind: Step, Target: 1355}}}, // 1354 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1357}}},                             // 1355 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1358, Callee: 68}}},                 // 1356 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1356}, {Kind: Step, Target: 1358}}}, // 1357 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1358 createRelay
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1360, Set: 6}}},                   // 1359 materializedState
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1361, Set: 112}}},                 // 1360 materializedState
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1362, Set: 113}}},                 // 1361 materializedState
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1363, Set: 114}}},                 // 1362 materializedState
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1364, Set: 115}}},                 // 1363 materializedState
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1365, Set: 116}}},                 // 1364 materializedState
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1365 materializedState
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1367, Set: 110}}},                 // 1366 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1368, Callee: 312}}},                // 1367 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1373, Callee: 70}}},                 // 1368 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1370, Set: 29}}},                  // 1369 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1372, Callee: 70}}},                 // 1370 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1369}}},                             // 1371 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1375}}},                             // 1372 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1371}, {Kind: Step, Target: 1374}}}, // 1373 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                              // 1374 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1373}}},                             // 1375 alterRelay
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1377, Set: 16}}},                  // 1376 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1378, Set: 111}}},                 // 1377 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1394, Callee: 132}}},                // 1378 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1380, Set: 16}}},                  // 1379 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1381, Set: 27}}},                  // 1380 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1394, Callee: 301}}},                // 1381 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1383, Set: 16}}},                  // 1382 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1394, Callee: 153}}},                // 1383 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1385, Set: 16}}},                  // 1384 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1386, Set: 112}}},                 // 1385 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1387, Set: 113}}},                 // 1386 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1388, Set: 114}}},                 // 1387 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1389, Set: 115}}},                 // 1388 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1394, Set: 116}}},                 // 1389 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1391, Set: 40}}},                  // 1390 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1392, Set: 112}}},                 // 1391 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1394, Set: 113}}},                 // 1392 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1376}, {Kind: Step, Target: 1379}, {Kind: Step, Target: 1382}, {Kind: Step, Target: 1384}, {Kind: Step, Target: 1390}}}, // 1393 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                              // 1394 relayOperation
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1396, Set: 86}}},                  // 1395 createClient
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1397, Callee: 297}}},                // 1396 createClient
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1398, Set: 43}}},                  // 1397 createClient
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1400, Callee: 72}}},                 // 1398 createClient
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1401, Callee: 73}}},                 // 1399 createClient
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1399}, {Kind: Step, Target: 1401}}}, // 1400 createClient
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1402}}},                             // 1401 createClient
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1403, Callee: 145}}},                // 1402 createClient
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                              // 1403 createClient
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 117}}},                 // 1404 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 118}}},                 // 1405 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 119}}},                 // 1406 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 90}}},                  // 1407 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 120}}},                 // 1408 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 121}}},                 // 1409 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 122}}},                 // 1410 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 123}}},                 // 1411 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 124}}},                 // 1412 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 125}}},                 // 1413 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 126}}},                 // 1414 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 127}}},                 // 1415 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 128}}},                 // 1416 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 129}}},                 // 1417 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 130}}},                 // 1418 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 131}}},                 // 1419 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 132}}},                 // 1420 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 133}}},                 // 1421 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 134}}},                 // 1422 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 62}}},                  // 1423 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1426, Set: 91}}},                  // 1424 clientType
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1427, Callee: 57}}},                 // 1425 clientType
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1425}, {Kind: Step, Target: 1427}}}, // 1426 clientType
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1429}}},                             // 1427 clientType
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1404}, {Kind: Step, Target: 1405}, {Kind: Step, Target: 1406}, {Kind: Step, Target: 1407}, {Kind: Step, Target: 1408}, {Kind: Step, Target: 1409}, {Kind: Step, Target: 1410}, {Kind: Step, Target: 1411}, {Kind: Step, Target: 1412}, {Kind: Step, Target: 1413}, {Kind: Step, Target: 1414}, {Kind: Step, Target: 1415}, {Kind: Step, Target: 1416}, {Kind: Step, Target: 1417}, {Kind: Step, Target: 1418}, {Kind: Step, Target: 1419}, {Kind: Step, Target: 1420}, {Kind: Step, Target: 1421}, {Kind: Step, Target: 1422}, {Kind: Step, Target: 1423}, {Kind: Step, Target: 1424}}}, // 1428 clientType
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                              // 1429 clientType
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1431, Set: 135}}},                 // 1430 mount
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1433, Callee: 306}}},                // 1431 mount
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1434, Callee: 141}}},                // 1432 mount
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1432}, {Kind: Step, Target: 1434}}}, // 1433 mount
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                              // 1434 mount
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1436, Set: 9}}},                   // 1435 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1437, Callee: 297}}},                // 1436 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1438, Set: 57}}},                  // 1437 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1439, Callee: 75}}},                 // 1438 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1440, Set: 42}}},                  // 1439 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1441, Callee: 76}}},                 // 1440 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1444, Callee: 10}}},                 // 1441 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1443, Set: 136}}},                 // 1442 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1445, Callee: 132}}},                // 1443 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1442}, {Kind: Step, Target: 1445}}}, // 1444 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                              // 1445 createPlacement
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1451, Callee: 327}}},                // 1446 nodeMembers
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1448, Set: 29}}},                  // 1447 nodeMembers
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1450, Callee: 327}}},                // 1448 nodeMembers
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1447}}},                             // 1449 nodeMembers
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1453}}},                             // 1450 nodeMembers
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1449}, {Kind: Step, Target: 1452}}}, // 1451 nodeMembers
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                              // 1452 nodeMembers
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1451}}},                             // 1453 nodeMembers
	{Rule: 76, Edges: []Edge{{Kind: Call, Target: 1459, Callee: 327}}},                // 1454 nodeTargets
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1456, Set: 29}}},                  // 1455 nodeTargets
	{Rule: 76, Edges: []Edge{{Kind: Call, Target: 1458, Callee: 327}}},                // 1456 nodeTargets
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1455}}},                             // 1457 nodeTargets
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1461}}},                             // 1458 nodeTargets
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1457}, {Kind: Step, Target: 1460}}}, // 1459 nodeTargets
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                              // 1460 nodeTargets
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1459}}},                             // 1461 nodeTargets
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1463, Set: 9}}},                   // 1462 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1464, Callee: 324}}},                // 1463 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1469, Callee: 78}}},                 // 1464 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1466, Set: 29}}},                  // 1465 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1468, Callee: 78}}},                 // 1466 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1465}}},                             // 1467 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1471}}},                             // 1468 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1467}, {Kind: Step, Target: 1470}}}, // 1469 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                              // 1470 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1469}}},                             // 1471 alterPlacement
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1473, Set: 16}}},                  // 1472 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1474, Set: 137}}},                 // 1473 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1490, Callee: 10}}},                 // 1474 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1476, Set: 16}}},                  // 1475 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1477, Set: 136}}},                 // 1476 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1490, Callee: 132}}},                // 1477 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1479, Set: 40}}},                  // 1478 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1490, Set: 136}}},                 // 1479 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1481, Set: 16}}},                  // 1480 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1482, Set: 57}}},                  // 1481 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1483, Callee: 75}}},                 // 1482 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1484, Set: 42}}},                  // 1483 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1485, Callee: 76}}},                 // 1484 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1490}}},                             // 1485 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1487, Set: 41}}},                  // 1486 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1488, Set: 42}}},                  // 1487 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1490, Callee: 297}}},                // 1488 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1472}, {Kind: Step, Target: 1475}, {Kind: Step, Target: 1478}, {Kind: Step, Target: 1480}, {Kind: Step, Target: 1486}}}, // 1489 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1490 placementOperation
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1492, Set: 84}}},                  // 1491 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1493, Set: 85}}},                  // 1492 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1494, Callee: 297}}},                // 1493 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1495, Set: 138}}},                 // 1494 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1496, Callee: 300}}},                // 1495 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1497, Set: 57}}},                  // 1496 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1498, Callee: 140}}},                // 1497 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1499, Set: 89}}},                  // 1498 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1500, Set: 20}}},                  // 1499 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1501, Set: 139}}},                 // 1500 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1502, Set: 60}}},                  // 1501 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1503, Callee: 305}}},                // 1502 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1503 createHashMap
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1505, Set: 140}}},                 // 1504 lookup
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1506, Callee: 325}}},                // 1505 lookup
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1507, Set: 138}}},                 // 1506 lookup
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1508, Callee: 139}}},                // 1507 lookup
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1508 lookup
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1510, Set: 141}}},                 // 1509 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1511, Callee: 297}}},                // 1510 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1512, Set: 6}}},                   // 1511 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1513, Set: 142}}},                 // 1512 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1514, Set: 143}}},                 // 1513 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1515, Set: 28}}},                  // 1514 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1520, Callee: 82}}},                 // 1515 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1517, Set: 29}}},                  // 1516 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1519, Callee: 82}}},                 // 1517 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1516}}},                             // 1518 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1522}}},                             // 1519 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1518}, {Kind: Step, Target: 1521}}}, // 1520 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1523}}},                             // 1521 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1520}}},                             // 1522 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 30}}},                  // 1523 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1525, Set: 144}}},                 // 1524 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1527, Callee: 21}}},                 // 1525 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 31}}},                  // 1526 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1526}, {Kind: Step, Target: 1528}}}, // 1527 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1530}}},                             // 1528 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1531, Set: 145}}},                 // 1529 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1529}, {Kind: Step, Target: 1531}}}, // 1530 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1532}}},                             // 1531 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1533, Set: 146}}},                 // 1532 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1534, Set: 20}}},                  // 1533 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1534 createUdf
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1536, Callee: 297}}},                // 1535 udfArgument
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1538, Callee: 21}}},                 // 1536 udfArgument
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1539, Set: 31}}},                  // 1537 udfArgument
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1537}, {Kind: Step, Target: 1539}}}, // 1538 udfArgument
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1539 udfArgument
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1541, Set: 147}}},                 // 1540 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1542, Callee: 297}}},                // 1541 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1543, Set: 42}}},                  // 1542 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1545, Callee: 312}}},                // 1543 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1546, Set: 148}}},                 // 1544 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1544}, {Kind: Step, Target: 1546}}}, // 1545 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1548}}},                             // 1546 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1549, Callee: 84}}},                 // 1547 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1547}, {Kind: Step, Target: 1549}}}, // 1548 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1551}}},                             // 1549 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1552, Callee: 152}}},                // 1550 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1550}, {Kind: Step, Target: 1552}}}, // 1551 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1552 createSubscription
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1554, Set: 149}}},                 // 1553 sampleRate
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1555, Set: 150}}},                 // 1554 sampleRate
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1556, Set: 22}}},                  // 1555 sampleRate
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1557, Set: 23}}},                  // 1556 sampleRate
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1557 sampleRate
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 151}}},                 // 1558 deleteSubscription
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1560, Set: 147}}},                 // 1559 deleteSubscription
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1561, Callee: 329}}},                // 1560 deleteSubscription
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1561 deleteSubscription
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1565, Set: 40}}},                  // 1562 dropStatement
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1566, Callee: 98}}},                 // 1563 dropStatement
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1566, Callee: 88}}},                 // 1564 dropStatement
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1563}, {Kind: Step, Target: 1564}}}, // 1565 dropStatement
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1566 dropStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1580, Set: 152}}},                 // 1567 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1569, Set: 1}}},                   // 1568 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1581, Callee: 88}}},                 // 1569 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1571, Set: 153}}},                 // 1570 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1581, Set: 154}}},                 // 1571 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1581, Set: 155}}},                 // 1572 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1581, Set: 156}}},                 // 1573 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1581, Set: 157}}},                 // 1574 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1576, Set: 110}}},                 // 1575 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1577, Callee: 312}}},                // 1576 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1578, Set: 112}}},                 // 1577 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1579, Set: 113}}},                 // 1578 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1581}}},                             // 1579 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1568}, {Kind: Step, Target: 1570}, {Kind: Step, Target: 1572}, {Kind: Step, Target: 1573}, {Kind: Step, Target: 1574}, {Kind: Step, Target: 1575}}}, // 1580 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1581 showStatement
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1583, Set: 27}}},                  // 1582 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 301}}},                // 1583 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1585, Set: 46}}},                  // 1584 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1586, Set: 54}}},                  // 1585 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1587, Set: 27}}},                  // 1586 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 302}}},                // 1587 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1589, Set: 46}}},                  // 1588 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1590, Set: 55}}},                  // 1589 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1591, Set: 27}}},                  // 1590 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 303}}},                // 1591 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1593, Set: 46}}},                  // 1592 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1594, Set: 48}}},                  // 1593 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1595, Set: 27}}},                  // 1594 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 304}}},                // 1595 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1597, Set: 56}}},                  // 1596 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 305}}},                // 1597 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1599, Set: 86}}},                  // 1598 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 307}}},                // 1599 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1601, Set: 78}}},                  // 1600 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 308}}},                // 1601 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1603, Set: 88}}},                  // 1602 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 309}}},                // 1603 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1605, Set: 105}}},                 // 1604 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 311}}},                // 1605 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1607, Set: 110}}},                 // 1606 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 312}}},                // 1607 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1610, Callee: 249}}},                // 1608 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1608}, {Kind: Step, Target: 1610}}}, // 1609 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1611}}},                             // 1610 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1612, Set: 158}}},                 // 1611 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 313}}},                // 1612 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1614, Set: 159}}},                 // 1613 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 315}}},                // 1614 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1616, Set: 160}}},                 // 1615 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 316}}},                // 1616 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1618, Set: 161}}},                 // 1617 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1619, Set: 83}}},                  // 1618 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 318}}},                // 1619 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1621, Set: 162}}},                 // 1620 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 323}}},                // 1621 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1623, Set: 79}}},                  // 1622 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1624, Set: 80}}},                  // 1623 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 310}}},                // 1624 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1626, Set: 163}}},                 // 1625 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 314}}},                // 1626 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1628, Set: 164}}},                 // 1627 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 317}}},                // 1628 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1630, Set: 165}}},                 // 1629 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 319}}},                // 1630 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1632, Set: 81}}},                  // 1631 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 320}}},                // 1632 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1634, Set: 82}}},                  // 1633 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1635, Set: 83}}},                  // 1634 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 321}}},                // 1635 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1637, Set: 166}}},                 // 1636 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 322}}},                // 1637 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1639, Set: 9}}},                   // 1638 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 324}}},                // 1639 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1641, Set: 84}}},                  // 1640 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1642, Set: 85}}},                  // 1641 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 325}}},                // 1642 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1644, Set: 141}}},                 // 1643 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 326}}},                // 1644 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1582}, {Kind: Step, Target: 1584}, {Kind: Step, Target: 1588}, {Kind: Step, Target: 1592}, {Kind: Step, Target: 1596}, {Kind: Step, Target: 1598}, {Kind: Step, Target: 1600}, {Kind: Step, Target: 1602}, {Kind: Step, Target: 1604}, {Kind: Step, Target: 1606}, {Kind: Step, Target: 1609}, {Kind: Step, Target: 1613}, {Kind: Step, Target: 1615}, {Kind: Step, Target: 1617}, {Kind: Step, Target: 1620}, {Kind: Step, Target: 1622}, {Kind: Step, Target: 1625}, {Kind: Step, Target: 1627}, {Kind: Step, Target: 1629}, {Kind: Step, Target: 1631}, {Kind: Step, Target: 1633}, {Kind: Step, Target: 1636}, {Kind: Step, Target: 1638}, {Kind: Step, Target: 1640}, {Kind: Step, Target: 1643}}}, // 1645 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1646 modelRef
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1675, Set: 167}}},                 // 1647 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1676, Set: 4}}},                   // 1648 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1650, Set: 110}}},                 // 1649 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1652, Callee: 312}}},                // 1650 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1653, Callee: 91}}},                 // 1651 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1651}, {Kind: Step, Target: 1653}}}, // 1652 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1676}}},                             // 1653 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1676, Callee: 90}}},                 // 1654 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1656, Set: 82}}},                  // 1655 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1657, Set: 83}}},                  // 1656 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1659, Callee: 321}}},                // 1657 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1660, Callee: 94}}},                 // 1658 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1658}, {Kind: Step, Target: 1660}}}, // 1659 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1676}}},                             // 1660 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1662, Set: 73}}},                  // 1661 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1665, Callee: 306}}},                // 1662 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1664, Set: 75}}},                  // 1663 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1666, Callee: 132}}},                // 1664 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1663}, {Kind: Step, Target: 1666}}}, // 1665 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1676}}},                             // 1666 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1676, Callee: 93}}},                 // 1667 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1669, Set: 168}}},                 // 1668 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1676, Callee: 100}}},                // 1669 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1671, Set: 169}}},                 // 1670 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1673, Set: 20}}},                  // 1671 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1674, Callee: 94}}},                 // 1672 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1672}, {Kind: Step, Target: 1674}}}, // 1673 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1676}}},                             // 1674 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1648}, {Kind: Step, Target: 1649}, {Kind: Step, Target: 1654}, {Kind: Step, Target: 1655}, {Kind: Step, Target: 1661}, {Kind: Step, Target: 1667}, {Kind: Step, Target: 1668}, {Kind: Step, Target: 1670}}}, // 1675 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1676 describeStatement
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1679, Callee: 249}}},                // 1677 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1677}, {Kind: Step, Target: 1679}}}, // 1678 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1680}}},                             // 1679 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 158}}},                 // 1680 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1707, Callee: 313}}},                // 1681 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1683, Set: 163}}},                 // 1682 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1707, Callee: 314}}},                // 1683 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 88}}},                  // 1684 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1707, Callee: 309}}},                // 1685 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1687, Set: 159}}},                 // 1686 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1707, Callee: 315}}},                // 1687 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1689, Set: 160}}},                 // 1688 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1707, Callee: 316}}},                // 1689 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1691, Set: 164}}},                 // 1690 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1707, Callee: 317}}},                // 1691 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1693, Set: 165}}},                 // 1692 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1707, Callee: 319}}},                // 1693 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1695, Set: 162}}},                 // 1694 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1707, Callee: 323}}},                // 1695 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1697, Set: 161}}},                 // 1696 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1698, Set: 83}}},                  // 1697 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1707, Callee: 318}}},                // 1698 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1700, Set: 84}}},                  // 1699 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1701, Set: 85}}},                  // 1700 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1707, Callee: 325}}},                // 1701 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1703, Set: 9}}},                   // 1702 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1707, Callee: 324}}},                // 1703 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1705, Set: 141}}},                 // 1704 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1707, Callee: 326}}},                // 1705 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1678}, {Kind: Step, Target: 1682}, {Kind: Step, Target: 1684}, {Kind: Step, Target: 1686}, {Kind: Step, Target: 1688}, {Kind: Step, Target: 1690}, {Kind: Step, Target: 1692}, {Kind: Step, Target: 1694}, {Kind: Step, Target: 1696}, {Kind: Step, Target: 1699}, {Kind: Step, Target: 1702}, {Kind: Step, Target: 1704}}}, // 1706 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                               // 1707 describedModel
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1709, Set: 170}}},                  // 1708 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1718, Set: 28}}},                   // 1709 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1715, Callee: 92}}},                  // 1710 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1712, Set: 29}}},                   // 1711 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1714, Callee: 92}}},                  // 1712 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1711}}},                              // 1713 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1717}}},                              // 1714 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1713}, {Kind: Step, Target: 1716}}},  // 1715 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1719}}},                              // 1716 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1715}}},                              // 1717 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1710}, {Kind: Step, Target: 1719}}},  // 1718 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1720}}},                              // 1719 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1721, Set: 30}}},                   // 1720 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                               // 1721 branchBindings
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1723, Callee: 300}}},                 // 1722 branchBinding
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1724, Set: 171}}},                  // 1723 branchBinding
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1725, Callee: 139}}},                 // 1724 branchBinding
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                               // 1725 branchBinding
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 172}}},                  // 1726 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1729, Set: 20}}},                   // 1727 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1727}, {Kind: Step, Target: 1729}}},  // 1728 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1732}}},                              // 1729 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1731, Set: 173}}},                  // 1730 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1733, Callee: 132}}},                 // 1731 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1730}, {Kind: Step, Target: 1733}}},  // 1732 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1735}}},                              // 1733 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1736, Callee: 94}}},                  // 1734 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1734}, {Kind: Step, Target: 1736}}},  // 1735 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                               // 1736 describeTransaction
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1738, Set: 92}}},                   // 1737 formatSelector
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1739, Set: 174}}},                  // 1738 formatSelector
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                               // 1739 formatSelector
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1741, Set: 175}}},                  // 1740 cordonNode
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1742, Set: 176}}},                  // 1741 cordonNode
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1743, Callee: 330}}},                 // 1742 cordonNode
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                               // 1743 cordonNode
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1745, Set: 177}}},                  // 1744 uncordonNode
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1746, Set: 176}}},                  // 1745 uncordonNode
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1747, Callee: 330}}},                 // 1746 uncordonNode
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                               // 1747 uncordonNode
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 178}}},                  // 1748 drainNode
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1750, Set: 176}}},                  // 1749 drainNode
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1751, Callee: 330}}},                 // 1750 drainNode
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                               // 1751 drainNode
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1753, Set: 176}}},                  // 1752 dropNode
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1754, Callee: 330}}},                 // 1753 dropNode
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                               // 1754 dropNode
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1756, Set: 179}}},                  // 1755 relocate
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1757, Callee: 100}}},                 // 1756 relocate
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                               // 1757 relocate
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1765, Callee: 101}}},                // 1758 relocation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1760, Set: 57}}},                  // 1759 relocation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1761, Callee: 101}}},                // 1760 relocation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1762, Set: 42}}},                  // 1761 relocation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1763, Callee: 101}}},                // 1762 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1765}}},                             // 1763 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1758}, {Kind: Step, Target: 1759}}}, // 1764 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1766}}},                             // 1765 relocation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1767, Set: 180}}},                 // 1766 relocation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 176}}},                 // 1767 relocation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1769, Callee: 330}}},                // 1768 relocation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1779, Callee: 102}}},                // 1769 relocation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1772, Set: 29}}},                  // 1770 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1770}, {Kind: Step, Target: 1772}}}, // 1771 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1773}}},                             // 1772 relocation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1774, Set: 77}}},                  // 1773 relocation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1775, Callee: 103}}},                // 1774 relocation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1776, Callee: 102}}},                // 1775 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1778}}},                             // 1776 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1771}}},                             // 1777 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1781}}},                             // 1778 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1777}, {Kind: Step, Target: 1780}}}, // 1779 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1780 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1779}}},                             // 1781 relocation
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1787, Callee: 103}}},                // 1782 members
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1784, Set: 29}}},                  // 1783 members
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1786, Callee: 103}}},                // 1784 members
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1783}}},                             // 1785 members
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1789}}},                             // 1786 members
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1785}, {Kind: Step, Target: 1788}}}, // 1787 members
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1788 members
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1787}}},                             // 1789 members
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1791, Set: 181}}},                 // 1790 preferences
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1792, Set: 182}}},                 // 1791 preferences
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1792 preferences
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1794, Set: 158}}},                 // 1793 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1823, Callee: 313}}},                // 1794 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1796, Set: 163}}},                 // 1795 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1823, Callee: 314}}},                // 1796 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1798, Set: 166}}},                 // 1797 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1823, Callee: 322}}},                // 1798 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1800, Set: 159}}},                 // 1799 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1823, Callee: 315}}},                // 1800 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 160}}},                 // 1801 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1823, Callee: 316}}},                // 1802 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1804, Set: 165}}},                 // 1803 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1823, Callee: 319}}},                // 1804 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 164}}},                 // 1805 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1823, Callee: 317}}},                // 1806 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1808, Set: 161}}},                 // 1807 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1809, Set: 83}}},                  // 1808 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1823, Callee: 318}}},                // 1809 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1811, Set: 81}}},                  // 1810 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1823, Callee: 320}}},                // 1811 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1813, Set: 82}}},                  // 1812 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1814, Set: 83}}},                  // 1813 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1823, Callee: 321}}},                // 1814 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1816, Set: 162}}},                 // 1815 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1823, Callee: 323}}},                // 1816 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1818, Set: 84}}},                  // 1817 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1819, Set: 85}}},                  // 1818 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1823, Callee: 325}}},                // 1819 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1821, Set: 110}}},                 // 1820 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1823, Callee: 312}}},                // 1821 member
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1793}, {Kind: Step, Target: 1795}, {Kind: Step, Target: 1797}, {Kind: Step, Target: 1799}, {Kind: Step, Target: 1801}, {Kind: Step, Target: 1803}, {Kind: Step, Target: 1805}, {Kind: Step, Target: 1807}, {Kind: Step, Target: 1810}, {Kind: Step, Target: 1812}, {Kind: Step, Target: 1815}, {Kind: Step, Target: 1817}, {Kind: Step, Target: 1820}}}, // 1822 member
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                                                                                      // 1823 member
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1825, Set: 183}}},                                                                         // 1824 useDomain
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1826, Callee: 328}}},                                                                        // 1825 useDomain
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                                                                                      // 1826 useDomain
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1828, Set: 184}}},                                                                         // 1827 listDomains
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1829, Set: 185}}},                                                                         // 1828 listDomains
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                                                                                      // 1829 listDomains
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1831, Set: 186}}},                                                                         // 1830 begin
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                                                                                      // 1831 begin
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1833, Set: 187}}},                                                                         // 1832 commit
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                                                                                      // 1833 commit
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1835, Set: 188}}},                                                                         // 1834 revert
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                                                                                      // 1835 revert
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1837, Set: 189}}},                                                                         // 1836 attachTransaction
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1838, Set: 172}}},                                                                         // 1837 attachTransaction
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1839, Set: 20}}},                                                                          // 1838 attachTransaction
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                                                                                      // 1839 attachTransaction
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1846, Set: 169}}},                                                                         // 1840 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1847, Set: 153}}},                                                                         // 1841 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1844, Set: 4}}},                                                                           // 1842 backup
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 1845, Callee: 328}}},                                                                        // 1843 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1843}, {Kind: Step, Target: 1845}}},                                                         // 1844 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1847}}},                                                                                     // 1845 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1841}, {Kind: Step, Target: 1842}}},                                                         // 1846 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1848}}},                                                                                     // 1847 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1849, Set: 42}}},                                                                          // 1848 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1852, Set: 20}}},                                                                          // 1849 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1851, Set: 190}}},                                                                         // 1850 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1853, Set: 191}}},                                                                         // 1851 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1850}, {Kind: Step, Target: 1853}}},                                                         // 1852 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1860}}},                                                                                     // 1853 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1855, Set: 190}}},                                                                         // 1854 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1861, Set: 113}}},                                                                         // 1855 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1857, Set: 190}}},                                                                         // 1856 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1861, Set: 192}}},                                                                         // 1857 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1859, Set: 96}}},                                                                          // 1858 backup
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 1861, Callee: 134}}},                                                                        // 1859 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1854}, {Kind: Step, Target: 1856}, {Kind: Step, Target: 1858}, {Kind: Step, Target: 1861}}}, // 1860 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                                                                                      // 1861 backup
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1863, Set: 193}}},                                                                         // 1862 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1864, Set: 153}}},                                                                         // 1863 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1865, Set: 57}}},                                                                          // 1864 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1867, Set: 20}}},                                                                          // 1865 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1868, Set: 194}}},                                                                         // 1866 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1866}, {Kind: Step, Target: 1868}}},                                                         // 1867 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1873}}},                                                                                     // 1868 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1870, Set: 65}}},                                                                          // 1869 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1871, Set: 195}}},                                                                         // 1870 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1872, Set: 25}}},                                                                          // 1871 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1874, Set: 196}}},                                                                         // 1872 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1869}, {Kind: Step, Target: 1874}}},                                                         // 1873 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1875}}},                                                                                     // 1874 restore
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 1891, Callee: 112}}},                                                                        // 1875 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1877, Set: 193}}},                                                                         // 1876 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1878, Set: 4}}},                                                                           // 1877 restore
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 1881, Callee: 297}}},                                                                        // 1878 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1880, Set: 71}}},                                                                          // 1879 restore
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 1882, Callee: 297}}},                                                                        // 1880 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1879}, {Kind: Step, Target: 1882}}},                                                         // 1881 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1883}}},                                                                                     // 1882 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1884, Set: 57}}},                                                                          // 1883 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1886, Set: 20}}},                                                                          // 1884 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1887, Set: 194}}},                                                                         // 1885 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1885}, {Kind: Step, Target: 1887}}},                                                         // 1886 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1888}}},                                                                                     // 1887 restore
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 1889, Callee: 112}}},                                                                        // 1888 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1891}}},                                                                                     // 1889 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1862}, {Kind: Step, Target: 1876}}},                                                         // 1890 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                                                                                      // 1891 restore
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1893, Set: 197}}},                                                                         // 1892 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1895, Set: 198}}},                                                                         // 1893 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 1892}, {Kind: Step, Target: 1895}}},                                                         // 1894 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 1901}}},                                                                                     // 1895 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1897, Set: 190}}},                                                                         // 1896 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1902, Set: 113}}},                                                                         // 1897 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1899, Set: 190}}},                                                                         // 1898 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1900, Set: 199}}},                                                                         // 1899 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1902, Set: 200}}},                                                                         // 1900 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 1896}, {Kind: Step, Target: 1898}, {Kind: Step, Target: 1902}}},                             // 1901 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                                                                                      // 1902 restoreOptions
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1904}}},                                                                                     // 1903 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 114}}},                                                                        // 1904 expr
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1906, Set: 201}}},                                                                         // 1905 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 113, Tight: true}}},                                                           // 1906 expr
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1903}, {Kind: Step, Target: 1905}}},                                                         // 1907 expr
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1929}}},                                                                                     // 1908 expr
	{Rule: 113, Edges: []Edge{{Kind: Loop, Target: 1910}}},                                                                                     // 1909 expr
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1911, Set: 202}}},                                                                         // 1910 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1928, Callee: 113, Tight: true}}},                                                           // 1911 expr
	{Rule: 113, Edges: []Edge{{Kind: Loop, Target: 1913}}},                                                                                     // 1912 expr
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1914, Set: 203}}},                                                                         // 1913 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1928, Callee: 113, Tight: true}}},                                                           // 1914 expr
	{Rule: 113, Edges: []Edge{{Kind: Loop, Target: 1916}}},                                                                                     // 1915 expr
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1917, Set: 204}}},                                                                         // 1916 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1928, Callee: 113, Tight: true}}},                                                           // 1917 expr
	{Rule: 113, Edges: []Edge{{Kind: Loop, Target: 1919}}},                                                                                     // 1918 expr
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1920, Set: 205}}},                                                                         // 1919 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1928, Callee: 113, Tight: true}}},                                                           // 1920 expr
	{Rule: 113, Edges: []Edge{{Kind: Loop, Target: 1922}}},                                                                                     // 1921 expr
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1923, Set: 206}}},                                                                         // 1922 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1928, Callee: 113, Tight: true}}},                                                           // 1923 expr
	{Rule: 113, Edges: []Edge{{Kind: Loop, Target: 1925}}},                                                                                     // 1924 expr
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1926, Set: 71}}},                                                                          // 1925 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1928, Callee: 129}}},                                                                        // 1926 expr
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1909}, {Kind: Step, Target: 1912}, {Kind: Step, Target: 1915}, {Kind: Step, Target: 1918}, {Kind: Step, Target: 1921}, {Kind: Step, Target: 1924}}}, // 1927 expr
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1931}}},                             // 1928 expr
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1927}, {Kind: Step, Target: 1930}}}, // 1929 expr
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 1930 expr
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1929}}},                             // 1931 expr
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1944, Callee: 115}}},                // 1932 primary
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1944, Callee: 116}}},                // 1933 primary
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1944, Callee: 117}}},                // 1934 primary
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1944, Callee: 120}}},                // 1935 primary
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1944, Callee: 121}}},                // 1936 primary
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1944, Callee: 122}}},                // 1937 primary
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1944, Callee: 125}}},                // 1938 primary
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 1940, Set: 28}}},                  // 1939 primary
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1941, Callee: 113}}},                // 1940 primary
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 1942, Set: 30}}},                  // 1941 primary
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 1944}}},                             // 1942 primary
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 1932}, {Kind: Step, Target: 1933}, {Kind: Step, Target: 1934}, {Kind: Step, Target: 1935}, {Kind: Step, Target: 1936}, {Kind: Step, Target: 1937}, {Kind: Step, Target: 1938}, {Kind: Step, Target: 1939}}}, // 1943 primary
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                                                          // 1944 primary
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 1946, Set: 207}}},                                             // 1945 literal
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                                                          // 1946 literal
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 1948, Set: 141}}},                                             // 1947 udfCall
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 1949, Set: 208}}},                                             // 1948 udfCall
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 1950, Callee: 295}}},                                            // 1949 udfCall
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 1951, Set: 28}}},                                              // 1950 udfCall
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 1952, Callee: 119}}},                                            // 1951 udfCall
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 1953, Set: 30}}},                                              // 1952 udfCall
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                                                          // 1953 udfCall
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 1955, Callee: 118}}},                                            // 1954 call
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 1956, Set: 28}}},                                              // 1955 call
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 1957, Callee: 119}}},                                            // 1956 call
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 1958, Set: 30}}},                                              // 1957 call
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                                                          // 1958 call
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 1960, Callee: 295}}},                                            // 1959 functionName
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                                                          // 1960 functionName
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 113}}},                                            // 1961 arguments
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 1963, Set: 29}}},                                              // 1962 arguments
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 1965, Callee: 113}}},                                            // 1963 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1962}}},                                                         // 1964 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1968}}},                                                         // 1965 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1964}, {Kind: Step, Target: 1967}}},                             // 1966 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1970}}},                                                         // 1967 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1966}}},                                                         // 1968 arguments
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 1971, Set: 29}}},                                              // 1969 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1969}, {Kind: Step, Target: 1971}}},                             // 1970 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1973}}},                                                         // 1971 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1961}, {Kind: Step, Target: 1973}}},                             // 1972 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                                                          // 1973 arguments
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1975, Set: 209}}},                                             // 1974 array
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 113}}},                                            // 1975 array
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1977, Set: 29}}},                                              // 1976 array
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 1979, Callee: 113}}},                                            // 1977 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1976}}},                                                         // 1978 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1982}}},                                                         // 1979 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1978}, {Kind: Step, Target: 1981}}},                             // 1980 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1984}}},                                                         // 1981 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1980}}},                                                         // 1982 array
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1985, Set: 29}}},                                              // 1983 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1983}, {Kind: Step, Target: 1985}}},                             // 1984 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1986}}},                                                         // 1985 array
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1987, Set: 210}}},                                             // 1986 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                                                          // 1987 array
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1989, Set: 211}}},                                             // 1988 ifExpr
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 1990, Callee: 113}}},                                            // 1989 ifExpr
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1991, Set: 212}}},                                             // 1990 ifExpr
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 1992, Callee: 113}}},                                            // 1991 ifExpr
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1993, Set: 213}}},                                             // 1992 ifExpr
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 1994, Callee: 113}}},                                            // 1993 ifExpr
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1995, Set: 214}}},                                             // 1994 ifExpr
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                                                          // 1995 ifExpr
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 1998, Set: 215}}},                                             // 1996 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 1999, Callee: 123}}},                                            // 1997 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1997}, {Kind: Step, Target: 1999}}},                             // 1998 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2001}}},                                                         // 1999 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 124}}},                                            // 2000 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2000}}},                                                         // 2001 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2003}}},                                                         // 2002 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2001}, {Kind: Step, Target: 2004}}},                             // 2003 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2007}}},                                                         // 2004 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2006, Set: 213}}},                                             // 2005 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2008, Callee: 113}}},                                            // 2006 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2005}, {Kind: Step, Target: 2008}}},                             // 2007 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2009}}},                                                         // 2008 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2010, Set: 214}}},                                             // 2009 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                                                          // 2010 caseExpr
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2012, Callee: 113}}},                                            // 2011 caseOperand
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                                                          // 2012 caseOperand
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2014, Set: 216}}},                                             // 2013 whenArm
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2015, Callee: 113}}},                                            // 2014 whenArm
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2016, Set: 212}}},                                             // 2015 whenArm
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2017, Callee: 113}}},                                            // 2016 whenArm
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                                                          // 2017 whenArm
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2025, Callee: 127}}},                                            // 2018 fieldRef
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2020, Callee: 128}}},                                            // 2019 fieldRef
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2021, Set: 217}}},                                             // 2020 fieldRef
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2022, Callee: 127}}},                                            // 2021 fieldRef
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2025}}},                                                         // 2022 fieldRef
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2025, Callee: 126}}},                                            // 2023 fieldRef
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2018}, {Kind: Step, Target: 2019}, {Kind: Step, Target: 2023}}}, // 2024 fieldRef
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                                                          // 2025 fieldRef
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2027, Set: 218}}},                                             // 2026 stateRef
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2028, Set: 217}}},                                             // 2027 stateRef
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2029, Callee: 295}}},                                            // 2028 stateRef
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2030, Set: 217}}},                                             // 2029 stateRef
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 127}}},                                            // 2030 stateRef
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                                                          // 2031 stateRef
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2033, Callee: 295}}},                                            // 2032 fieldName
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                                                          // 2033 fieldName
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2035, Set: 219}}},                                             // 2034 scope
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                          // 2035 scope
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2037, Set: 220}}},                                             // 2036 castType
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                          // 2037 castType
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2039, Set: 211}}},                                             // 2038 ifNotExists
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2040, Set: 221}}},                                             // 2039 ifNotExists
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2041, Set: 222}}},                                             // 2040 ifNotExists
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                          // 2041 ifNotExists
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2043, Set: 223}}},                                             // 2042 attachment
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                          // 2043 attachment
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2045, Set: 23}}},                                              // 2044 count
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                          // 2045 count
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2047, Set: 23}}},                                              // 2046 unsigned
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                          // 2047 unsigned
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2049, Set: 23}}},                                              // 2048 duration
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2050, Callee: 135}}},                                            // 2049 duration
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                          // 2050 duration
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2052, Set: 224}}},                                             // 2051 durationUnit
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                          // 2052 durationUnit
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2054, Set: 23}}},                                              // 2053 byteSize
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2055, Callee: 137}}},                                            // 2054 byteSize
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                          // 2055 byteSize
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2057, Set: 225}}},                                             // 2056 byteUnit
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                          // 2057 byteUnit
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2061, Callee: 292}}},                                            // 2058 externalName
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2061, Set: 20}}},                                              // 2059 externalName
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2058}, {Kind: Step, Target: 2059}}},                             // 2060 externalName
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                          // 2061 externalName
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2063, Set: 226}}},                                             // 2062 literalValue
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                          // 2063 literalValue
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2065, Set: 73}}},                                              // 2064 resourceBinding
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2067, Callee: 306}}},                                            // 2065 resourceBinding
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 141}}},                                            // 2066 resourceBinding
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2066}, {Kind: Step, Target: 2068}}},                             // 2067 resourceBinding
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                          // 2068 resourceBinding
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2072, Set: 75}}},                                              // 2069 versionSelector
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2073, Callee: 133}}},                                            // 2070 versionSelector
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2073, Set: 227}}},                                             // 2071 versionSelector
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2070}, {Kind: Step, Target: 2071}}},                             // 2072 versionSelector
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2073 versionSelector
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2079, Callee: 143}}},                                            // 2074 hostName
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2076, Set: 217}}},                                             // 2075 hostName
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2078, Callee: 143}}},                                            // 2076 hostName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2075}}},                                                         // 2077 hostName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2081}}},                                                         // 2078 hostName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2077}, {Kind: Step, Target: 2080}}},                             // 2079 hostName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2084}}},                                                         // 2080 hostName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2079}}},                                                         // 2081 hostName
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2084, Set: 20}}},                                              // 2082 hostName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2074}, {Kind: Step, Target: 2082}}},                             // 2083 hostName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2084 hostName
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2090, Callee: 144}}},                                            // 2085 hostLabel
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2087, Set: 228}}},                                             // 2086 hostLabel
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2089, Callee: 144}}},                                            // 2087 hostLabel
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2086}}},                                                         // 2088 hostLabel
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2092}}},                                                         // 2089 hostLabel
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2088}, {Kind: Step, Target: 2091}}},                             // 2090 hostLabel
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2091 hostLabel
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2090}}},                                                         // 2092 hostLabel
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2103, Callee: 292}}},                                            // 2093 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2096, Set: 23}}},                                              // 2094 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2094}}},                                                         // 2095 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2097}}},                                                         // 2096 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2095}, {Kind: Step, Target: 2098}}},                             // 2097 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2100}}},                                                         // 2098 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 292}}},                                            // 2099 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2099}, {Kind: Step, Target: 2101}}},                             // 2100 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2103}}},                                                         // 2101 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2093}, {Kind: Step, Target: 2095}}},                             // 2102 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2103 hostAtom
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2105, Set: 229}}},                                             // 2104 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2117, Set: 230}}},                                             // 2105 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2111, Callee: 146}}},                                            // 2106 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2108, Set: 29}}},                                              // 2107 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2110, Callee: 146}}},                                            // 2108 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2107}}},                                                         // 2109 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2113}}},                                                         // 2110 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2109}, {Kind: Step, Target: 2112}}},                             // 2111 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2115}}},                                                         // 2112 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2111}}},                                                         // 2113 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2116, Set: 29}}},                                              // 2114 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2114}, {Kind: Step, Target: 2116}}},                             // 2115 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2118}}},                                                         // 2116 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2106}, {Kind: Step, Target: 2118}}},                             // 2117 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2119}}},                                                         // 2118 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2120, Set: 231}}},                                             // 2119 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2120 configBlock
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2122, Set: 20}}},                                              // 2121 configEntry
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2123, Set: 171}}},                                             // 2122 configEntry
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2124, Callee: 147}}},                                            // 2123 configEntry
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2124 configEntry
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2129, Set: 20}}},                                              // 2125 configValue
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2129, Set: 23}}},                                              // 2126 configValue
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2129, Callee: 292}}},                                            // 2127 configValue
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2125}, {Kind: Step, Target: 2126}, {Kind: Step, Target: 2127}}}, // 2128 configValue
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2129 configValue
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2135, Callee: 149}}},                                            // 2130 inputs
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2132, Set: 29}}},                                              // 2131 inputs
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2134, Callee: 149}}},                                            // 2132 inputs
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2131}}},                                                         // 2133 inputs
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2137}}},                                                         // 2134 inputs
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2133}, {Kind: Step, Target: 2136}}},                             // 2135 inputs
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2139}}},                                                         // 2136 inputs
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2135}}},                                                         // 2137 inputs
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2140, Callee: 150}}},                                            // 2138 inputs
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2138}, {Kind: Step, Target: 2140}}},                             // 2139 inputs
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2140 inputs
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2143, Callee: 312}}},                                            // 2141 input
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2144, Callee: 152}}},                                            // 2142 input
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2142}, {Kind: Step, Target: 2144}}},                             // 2143 input
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2144 input
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2146, Set: 232}}},                                             // 2145 collect
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2147, Set: 77}}},                                              // 2146 collect
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2152, Callee: 134}}},                                            // 2147 collect
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2149, Set: 68}}},                                              // 2148 collect
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2150, Set: 149}}},                                             // 2149 collect
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2151, Set: 233}}},                                             // 2150 collect
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2153, Callee: 136}}},                                            // 2151 collect
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2148}, {Kind: Step, Target: 2153}}},                             // 2152 collect
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2153 collect
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2155, Set: 234}}},                                             // 2154 filter
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2156, Callee: 152}}},                                            // 2155 filter
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2156 filter
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2158, Set: 170}}},                                             // 2157 whereClause
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2159, Callee: 113}}},                                            // 2158 whereClause
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2159 whereClause
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2161, Set: 235}}},                                             // 2160 branching
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2162, Set: 115}}},                                             // 2161 branching
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2165, Callee: 311}}},                                            // 2162 branching
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2165, Set: 236}}},                                             // 2163 branching
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2160}, {Kind: Step, Target: 2163}}},                             // 2164 branching
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2165 branching
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2167, Set: 60}}},                                              // 2166 stateDependency
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2168, Set: 112}}},                                             // 2167 stateDependency
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2169, Set: 113}}},                                             // 2168 stateDependency
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2170, Callee: 312}}},                                            // 2169 stateDependency
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2171, Callee: 155}}},                                            // 2170 stateDependency
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2171 stateDependency
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2173, Set: 237}}},                                             // 2172 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2190, Set: 238}}},                                             // 2173 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2175, Set: 239}}},                                             // 2174 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2176, Set: 230}}},                                             // 2175 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2181, Callee: 156}}},                                            // 2176 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2178, Set: 29}}},                                              // 2177 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2180, Callee: 156}}},                                            // 2178 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2177}}},                                                         // 2179 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2183}}},                                                         // 2180 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2179}, {Kind: Step, Target: 2182}}},                             // 2181 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2185}}},                                                         // 2182 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2181}}},                                                         // 2183 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2186, Set: 29}}},                                              // 2184 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2184}, {Kind: Step, Target: 2186}}},                             // 2185 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2187}}},                                                         // 2186 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2188, Set: 231}}},                                             // 2187 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2190}}},                                                         // 2188 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2172}, {Kind: Step, Target: 2174}}},                             // 2189 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2190 statePolicy
	{Rule: 156, Edges: []Edge{{Kind: Call, Target: 2194, Callee: 295}}},                                            // 2191 defaultSet
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2194, Set: 20}}},                                              // 2192 defaultSet
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2191}, {Kind: Step, Target: 2192}}},                             // 2193 defaultSet
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2195}}},                                                         // 2194 defaultSet
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2196, Set: 171}}},                                             // 2195 defaultSet
	{Rule: 156, Edges: []Edge{{Kind: Call, Target: 2197, Callee: 113}}},                                            // 2196 defaultSet
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2197 defaultSet
	{Rule: 157, Edges: []Edge{{Kind: Call, Target: 2200, Callee: 158}}},                                            // 2198 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2198}, {Kind: Step, Target: 2200}}},                             // 2199 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2202}}},                                                         // 2200 construction
	{Rule: 157, Edges: []Edge{{Kind: Call, Target: 2203, Callee: 160}}},                                            // 2201 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2201}, {Kind: Step, Target: 2203}}},                             // 2202 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2205}}},                                                         // 2203 construction
	{Rule: 157, Edges: []Edge{{Kind: Call, Target: 2206, Callee: 152}}},                                            // 2204 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2204}, {Kind: Step, Target: 2206}}},                             // 2205 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2208}}},                                                         // 2206 construction
	{Rule: 157, Edges: []Edge{{Kind: Call, Target: 2209, Callee: 163}}},                                            // 2207 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2207}, {Kind: Step, Target: 2209}}},                             // 2208 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2209 construction
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2231, Set: 240}}},                                             // 2210 inherit
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2221, Set: 241}}},                                             // 2211 inherit
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2213, Set: 242}}},                                             // 2212 inherit
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2218, Callee: 295}}},                                            // 2213 inherit
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2215, Set: 29}}},                                              // 2214 inherit
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2217, Callee: 295}}},                                            // 2215 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2214}}},                                                         // 2216 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2220}}},                                                         // 2217 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2216}, {Kind: Step, Target: 2219}}},                             // 2218 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2222}}},                                                         // 2219 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2218}}},                                                         // 2220 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2212}, {Kind: Step, Target: 2222}}},                             // 2221 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2232}}},                                                         // 2222 inherit
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2228, Callee: 159}}},                                            // 2223 inherit
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2225, Set: 29}}},                                              // 2224 inherit
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 159}}},                                            // 2225 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2224}}},                                                         // 2226 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2230}}},                                                         // 2227 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2226}, {Kind: Step, Target: 2229}}},                             // 2228 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2232}}},                                                         // 2229 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2228}}},                                                         // 2230 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2211}, {Kind: Step, Target: 2223}}},                             // 2231 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2232 inherit
	{Rule: 159, Edges: []Edge{{Kind: Call, Target: 2236, Callee: 295}}},                                            // 2233 inheritItem
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2235, Set: 243}}},                                             // 2234 inheritItem
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2237, Set: 32}}},                                              // 2235 inheritItem
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2234}, {Kind: Step, Target: 2237}}},                             // 2236 inheritItem
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2237 inheritItem
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2239, Set: 16}}},                                              // 2238 setClause
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2244, Callee: 161}}},                                            // 2239 setClause
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2241, Set: 29}}},                                              // 2240 setClause
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2243, Callee: 161}}},                                            // 2241 setClause
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2240}}},                                                         // 2242 setClause
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2246}}},                                                         // 2243 setClause
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2242}, {Kind: Step, Target: 2245}}},                             // 2244 setClause
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2245 setClause
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2244}}},                                                         // 2246 setClause
	{Rule: 161, Edges: []Edge{{Kind: Call, Target: 2248, Callee: 162}}},                                            // 2247 assignment
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2249, Set: 171}}},                                             // 2248 assignment
	{Rule: 161, Edges: []Edge{{Kind: Call, Target: 2250, Callee: 113}}},                                            // 2249 assignment
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2250 assignment
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2256, Callee: 295}}},                                            // 2251 setTarget
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2253, Set: 244}}},                                             // 2252 setTarget
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2254, Set: 217}}},                                             // 2253 setTarget
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2256, Callee: 295}}},                                            // 2254 setTarget
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2251}, {Kind: Step, Target: 2252}}},                             // 2255 setTarget
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2256 setTarget
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2258, Set: 245}}},                                             // 2257 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Call, Target: 2263, Callee: 164}}},                                            // 2258 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2260, Set: 29}}},                                              // 2259 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Call, Target: 2262, Callee: 164}}},                                            // 2260 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2259}}},                                                         // 2261 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2265}}},                                                         // 2262 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2261}, {Kind: Step, Target: 2264}}},                             // 2263 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2264 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2263}}},                                                         // 2265 invokeClause
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2267, Callee: 118}}},                                            // 2266 invocation
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2268, Set: 28}}},                                              // 2267 invocation
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2269, Callee: 119}}},                                            // 2268 invocation
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2270, Set: 30}}},                                              // 2269 invocation
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2270 invocation
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2280, Set: 246}}},                                             // 2271 flush
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2273, Set: 247}}},                                             // 2272 flush
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2274, Callee: 134}}},                                            // 2273 flush
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2275, Set: 68}}},                                              // 2274 flush
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2276, Set: 149}}},                                             // 2275 flush
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2277, Set: 233}}},                                             // 2276 flush
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2278, Callee: 136}}},                                            // 2277 flush
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2281}}},                                                         // 2278 flush
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2281, Set: 248}}},                                             // 2279 flush
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2272}, {Kind: Step, Target: 2279}}},                             // 2280 flush
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2281 flush
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2283, Set: 249}}},                                             // 2282 retry
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2284, Set: 137}}},                                             // 2283 retry
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2285, Set: 250}}},                                             // 2284 retry
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2286, Callee: 134}}},                                            // 2285 retry
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2287, Set: 68}}},                                              // 2286 retry
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2288, Callee: 134}}},                                            // 2287 retry
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2288 retry
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2290, Set: 251}}},                                             // 2289 ackTimeout
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2291, Set: 96}}},                                              // 2290 ackTimeout
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2292, Callee: 134}}},                                            // 2291 ackTimeout
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2292 ackTimeout
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2298, Set: 252}}},                                             // 2293 ackWindow
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2295, Set: 253}}},                                             // 2294 ackWindow
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2296, Set: 68}}},                                              // 2295 ackWindow
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2298, Callee: 132}}},                                            // 2296 ackWindow
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2293}, {Kind: Step, Target: 2294}}},                             // 2297 ackWindow
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2298 ackWindow
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2300, Set: 65}}},                                              // 2299 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2301, Set: 61}}},                                              // 2300 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2316, Set: 254}}},                                             // 2301 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2317, Set: 255}}},                                             // 2302 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2317, Set: 256}}},                                             // 2303 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2305, Set: 101}}},                                             // 2304 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2306, Set: 42}}},                                              // 2305 messageError
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2307, Callee: 312}}},                                            // 2306 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2308, Set: 16}}},                                              // 2307 messageError
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2313, Callee: 170}}},                                            // 2308 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2310, Set: 29}}},                                              // 2309 messageError
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2312, Callee: 170}}},                                            // 2310 messageError
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2309}}},                                                         // 2311 messageError
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2315}}},                                                         // 2312 messageError
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2311}, {Kind: Step, Target: 2314}}},                             // 2313 messageError
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2317}}},                                                         // 2314 messageError
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2313}}},                                                         // 2315 messageError
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2302}, {Kind: Step, Target: 2303}, {Kind: Step, Target: 2304}}}, // 2316 messageError
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2317 messageError
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2319, Callee: 295}}},                                            // 2318 errorSet
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2320, Set: 171}}},                                             // 2319 errorSet
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2321, Callee: 113}}},                                            // 2320 errorSet
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2321 errorSet
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2323, Set: 65}}},                                              // 2322 generalError
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2324, Set: 257}}},                                             // 2323 generalError
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2325, Set: 254}}},                                             // 2324 generalError
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2326, Set: 258}}},                                             // 2325 generalError
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2326 generalError
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2328, Set: 42}}},                                              // 2327 route
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2329, Callee: 312}}},                                            // 2328 route
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2330, Callee: 157}}},                                            // 2329 route
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2331, Callee: 165}}},                                            // 2330 route
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2332, Callee: 169}}},                                            // 2331 route
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2332 route
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2334, Set: 42}}},                                              // 2333 entryRoute
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2335, Callee: 312}}},                                            // 2334 entryRoute
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2336, Callee: 157}}},                                            // 2335 entryRoute
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2337, Callee: 174}}},                                            // 2336 entryRoute
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2338, Callee: 165}}},                                            // 2337 entryRoute
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2339, Callee: 169}}},                                            // 2338 entryRoute
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2339 entryRoute
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2341, Set: 235}}},                                             // 2340 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2342, Set: 115}}},                                             // 2341 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2352, Callee: 311}}},                                            // 2342 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2344, Set: 16}}},                                              // 2343 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2349, Callee: 175}}},                                            // 2344 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2346, Set: 29}}},                                              // 2345 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2348, Callee: 175}}},                                            // 2346 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2345}}},                                                         // 2347 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2351}}},                                                         // 2348 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2347}, {Kind: Step, Target: 2350}}},                             // 2349 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2353}}},                                                         // 2350 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2349}}},                                                         // 2351 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2343}, {Kind: Step, Target: 2353}}},                             // 2352 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2356}}},                                                         // 2353 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2356, Set: 236}}},                                             // 2354 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2340}, {Kind: Step, Target: 2354}}},                             // 2355 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2356 entryBranch
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2362, Callee: 295}}},                                            // 2357 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2359, Set: 105}}},                                             // 2358 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2360, Set: 217}}},                                             // 2359 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2362, Callee: 295}}},                                            // 2360 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2357}, {Kind: Step, Target: 2358}}},                             // 2361 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2363}}},                                                         // 2362 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2364, Set: 171}}},                                             // 2363 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2365, Callee: 113}}},                                            // 2364 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2365 branchSet
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2367, Set: 42}}},                                              // 2366 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2368, Callee: 312}}},                                            // 2367 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2370, Callee: 160}}},                                            // 2368 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2371, Callee: 152}}},                                            // 2369 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2369}, {Kind: Step, Target: 2371}}},                             // 2370 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2372}}},                                                         // 2371 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2373, Callee: 165}}},                                            // 2372 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2374, Callee: 169}}},                                            // 2373 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2374 setRoute
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2376, Set: 42}}},                                              // 2375 windowRoute
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2377, Callee: 312}}},                                            // 2376 windowRoute
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2379, Callee: 160}}},                                            // 2377 windowRoute
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2380, Callee: 152}}},                                            // 2378 windowRoute
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2378}, {Kind: Step, Target: 2380}}},                             // 2379 windowRoute
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2381}}},                                                         // 2380 windowRoute
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2382, Callee: 169}}},                                            // 2381 windowRoute
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2382 windowRoute
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2384, Set: 42}}},                                              // 2383 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2386, Callee: 312}}},                                            // 2384 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2387, Callee: 160}}},                                            // 2385 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2385}, {Kind: Step, Target: 2387}}},                             // 2386 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2389}}},                                                         // 2387 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 152}}},                                            // 2388 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2388}, {Kind: Step, Target: 2390}}},                             // 2389 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2391}}},                                                         // 2390 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2392, Callee: 169}}},                                            // 2391 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2392 wasmRoute
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2394, Set: 163}}},                                             // 2393 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2395, Callee: 297}}},                                            // 2394 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2396, Set: 57}}},                                              // 2395 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2398, Callee: 148}}},                                            // 2396 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2399, Callee: 151}}},                                            // 2397 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2397}, {Kind: Step, Target: 2399}}},                             // 2398 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2403}}},                                                         // 2399 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2402, Callee: 154}}},                                            // 2400 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2400}}},                                                         // 2401 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2405}}},                                                         // 2402 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2401}, {Kind: Step, Target: 2404}}},                             // 2403 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2407}}},                                                         // 2404 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2403}}},                                                         // 2405 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2408, Callee: 173}}},                                            // 2406 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2406}}},                                                         // 2407 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2409}}},                                                         // 2408 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2407}, {Kind: Step, Target: 2410}}},                             // 2409 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2410 createReingestor
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2412, Set: 163}}},                                             // 2411 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2413, Callee: 314}}},                                            // 2412 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2418, Callee: 181}}},                                            // 2413 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2415, Set: 29}}},                                              // 2414 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2417, Callee: 181}}},                                            // 2415 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2414}}},                                                         // 2416 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2420}}},                                                         // 2417 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2416}, {Kind: Step, Target: 2419}}},                             // 2418 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2419 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2418}}},                                                         // 2420 alterReingestor
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2426, Callee: 182}}},                                            // 2421 reingestorOperation
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2423, Set: 259}}},                                             // 2422 reingestorOperation
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2424, Set: 260}}},                                             // 2423 reingestorOperation
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2426, Callee: 173}}},                                            // 2424 reingestorOperation
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2421}, {Kind: Step, Target: 2422}}},                             // 2425 reingestorOperation
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2426 reingestorOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2456, Callee: 183}}},                                            // 2427 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2429, Set: 16}}},                                              // 2428 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2430, Set: 234}}},                                             // 2429 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2456, Callee: 152}}},                                            // 2430 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2432, Set: 40}}},                                              // 2431 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2433, Set: 234}}},                                             // 2432 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2456, Set: 170}}},                                             // 2433 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2435, Set: 38}}},                                              // 2434 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2436, Set: 112}}},                                             // 2435 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2437, Set: 113}}},                                             // 2436 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2438, Callee: 312}}},                                            // 2437 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2439, Callee: 155}}},                                            // 2438 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2456}}},                                                         // 2439 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2441, Set: 40}}},                                              // 2440 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2442, Set: 112}}},                                             // 2441 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2443, Set: 113}}},                                             // 2442 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2456, Callee: 312}}},                                            // 2443 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2445, Set: 2}}},                                               // 2444 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2446, Set: 112}}},                                             // 2445 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2447, Set: 113}}},                                             // 2446 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2448, Callee: 312}}},                                            // 2447 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2449, Set: 16}}},                                              // 2448 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2450, Callee: 155}}},                                            // 2449 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2456}}},                                                         // 2450 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2452, Set: 40}}},                                              // 2451 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2453, Set: 260}}},                                             // 2452 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2454, Set: 42}}},                                              // 2453 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2456, Callee: 312}}},                                            // 2454 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2427}, {Kind: Step, Target: 2428}, {Kind: Step, Target: 2431}, {Kind: Step, Target: 2434}, {Kind: Step, Target: 2440}, {Kind: Step, Target: 2444}, {Kind: Step, Target: 2451}}}, // 2455 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                              // 2456 nodeOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2458, Set: 38}}},                  // 2457 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2459, Set: 57}}},                  // 2458 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2461, Callee: 312}}},                // 2459 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2462, Callee: 152}}},                // 2460 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2460}, {Kind: Step, Target: 2462}}}, // 2461 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2482}}},                             // 2462 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2464, Set: 40}}},                  // 2463 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2465, Set: 57}}},                  // 2464 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2482, Callee: 312}}},                // 2465 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2467, Set: 2}}},                   // 2466 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2468, Set: 57}}},                  // 2467 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2473, Callee: 312}}},                // 2468 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2470, Set: 16}}},                  // 2469 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2474, Callee: 152}}},                // 2470 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2472, Set: 40}}},                  // 2471 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2474, Set: 170}}},                 // 2472 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2469}, {Kind: Step, Target: 2471}}}, // 2473 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2482}}},                             // 2474 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2476, Set: 16}}},                  // 2475 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2482, Callee: 150}}},                // 2476 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2478, Set: 40}}},                  // 2477 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2482, Set: 232}}},                 // 2478 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2480, Set: 16}}},                  // 2479 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2482, Callee: 131}}},                // 2480 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2457}, {Kind: Step, Target: 2463}, {Kind: Step, Target: 2466}, {Kind: Step, Target: 2475}, {Kind: Step, Target: 2477}, {Kind: Step, Target: 2479}}}, // 2481 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2482 inputOperation
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2484, Set: 159}}},                                             // 2483 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2485, Callee: 297}}},                                            // 2484 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2486, Set: 57}}},                                              // 2485 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2488, Callee: 148}}},                                            // 2486 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2489, Callee: 151}}},                                            // 2487 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2487}, {Kind: Step, Target: 2489}}},                             // 2488 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2490}}},                                                         // 2489 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2494, Callee: 153}}},                                            // 2490 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2493, Callee: 154}}},                                            // 2491 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2491}}},                                                         // 2492 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2496}}},                                                         // 2493 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2492}, {Kind: Step, Target: 2495}}},                             // 2494 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2498}}},                                                         // 2495 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2494}}},                                                         // 2496 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2499, Callee: 172}}},                                            // 2497 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2497}}},                                                         // 2498 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2500}}},                                                         // 2499 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2498}, {Kind: Step, Target: 2501}}},                             // 2500 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2501 createJunction
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2503, Set: 160}}},                                             // 2502 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2504, Callee: 297}}},                                            // 2503 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2505, Set: 57}}},                                              // 2504 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2507, Callee: 148}}},                                            // 2505 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2508, Callee: 151}}},                                            // 2506 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2506}, {Kind: Step, Target: 2508}}},                             // 2507 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2509}}},                                                         // 2508 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2510, Callee: 186}}},                                            // 2509 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2511, Callee: 187}}},                                            // 2510 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2515, Callee: 153}}},                                            // 2511 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2514, Callee: 154}}},                                            // 2512 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2512}}},                                                         // 2513 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2517}}},                                                         // 2514 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2513}, {Kind: Step, Target: 2516}}},                             // 2515 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2519}}},                                                         // 2516 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2515}}},                                                         // 2517 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2520, Callee: 172}}},                                            // 2518 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2518}}},                                                         // 2519 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2521}}},                                                         // 2520 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2519}, {Kind: Step, Target: 2522}}},                             // 2521 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2522 createDeduplicator
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2524, Set: 261}}},                                             // 2523 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2525, Set: 65}}},                                              // 2524 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2530, Callee: 113}}},                                            // 2525 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2527, Set: 29}}},                                              // 2526 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2529, Callee: 113}}},                                            // 2527 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2526}}},                                                         // 2528 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2532}}},                                                         // 2529 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2528}, {Kind: Step, Target: 2531}}},                             // 2530 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2531 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2530}}},                                                         // 2532 deduplicateOn
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2534, Set: 68}}},                                              // 2533 maxTime
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2535, Set: 21}}},                                              // 2534 maxTime
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2536, Callee: 134}}},                                            // 2535 maxTime
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2536 maxTime
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2538, Set: 164}}},                                             // 2537 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2539, Callee: 297}}},                                            // 2538 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2540, Set: 57}}},                                              // 2539 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2542, Callee: 148}}},                                            // 2540 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2543, Callee: 151}}},                                            // 2541 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2541}, {Kind: Step, Target: 2543}}},                             // 2542 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2544}}},                                                         // 2543 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2545, Callee: 189}}},                                            // 2544 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2546, Callee: 187}}},                                            // 2545 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2550, Callee: 153}}},                                            // 2546 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2549, Callee: 154}}},                                            // 2547 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2547}}},                                                         // 2548 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2552}}},                                                         // 2549 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2548}, {Kind: Step, Target: 2551}}},                             // 2550 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2554}}},                                                         // 2551 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2550}}},                                                         // 2552 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2555, Callee: 172}}},                                            // 2553 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2553}}},                                                         // 2554 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2556}}},                                                         // 2555 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2554}, {Kind: Step, Target: 2557}}},                             // 2556 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2557 createReorderer
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2559, Set: 115}}},                                             // 2558 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2564, Callee: 113}}},                                            // 2559 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2561, Set: 29}}},                                              // 2560 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2563, Callee: 113}}},                                            // 2561 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2560}}},                                                         // 2562 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2566}}},                                                         // 2563 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2562}, {Kind: Step, Target: 2565}}},                             // 2564 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2565 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2564}}},                                                         // 2566 orderBy
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2574, Callee: 182}}},                                            // 2567 processorOperation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2569, Set: 16}}},                                              // 2568 processorOperation
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2574, Callee: 153}}},                                            // 2569 processorOperation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2571, Set: 259}}},                                             // 2570 processorOperation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2572, Set: 260}}},                                             // 2571 processorOperation
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2574, Callee: 172}}},                                            // 2572 processorOperation
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2567}, {Kind: Step, Target: 2568}, {Kind: Step, Target: 2570}}}, // 2573 processorOperation
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2574 processorOperation
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2576, Set: 159}}},                                             // 2575 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2577, Callee: 315}}},                                            // 2576 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2582, Callee: 190}}},                                            // 2577 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2579, Set: 29}}},                                              // 2578 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2581, Callee: 190}}},                                            // 2579 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2578}}},                                                         // 2580 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2584}}},                                                         // 2581 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2580}, {Kind: Step, Target: 2583}}},                             // 2582 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2583 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2582}}},                                                         // 2584 alterJunction
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2586, Set: 160}}},                                             // 2585 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2587, Callee: 316}}},                                            // 2586 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2592, Callee: 193}}},                                            // 2587 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2589, Set: 29}}},                                              // 2588 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2591, Callee: 193}}},                                            // 2589 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2588}}},                                                         // 2590 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2594}}},                                                         // 2591 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2590}, {Kind: Step, Target: 2593}}},                             // 2592 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2593 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2592}}},                                                         // 2594 alterDeduplicator
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2601, Callee: 190}}},                                            // 2595 deduplicatorOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2597, Set: 16}}},                                              // 2596 deduplicatorOperation
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2601, Callee: 186}}},                                            // 2597 deduplicatorOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2599, Set: 16}}},                                              // 2598 deduplicatorOperation
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2601, Callee: 187}}},                                            // 2599 deduplicatorOperation
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2595}, {Kind: Step, Target: 2596}, {Kind: Step, Target: 2598}}}, // 2600 deduplicatorOperation
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2601 deduplicatorOperation
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2603, Set: 164}}},                                             // 2602 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2604, Callee: 317}}},                                            // 2603 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2609, Callee: 195}}},                                            // 2604 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2606, Set: 29}}},                                              // 2605 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2608, Callee: 195}}},                                            // 2606 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2605}}},                                                         // 2607 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2611}}},                                                         // 2608 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2607}, {Kind: Step, Target: 2610}}},                             // 2609 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2610 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2609}}},                                                         // 2611 alterReorderer
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2618, Callee: 190}}},                                            // 2612 reordererOperation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2614, Set: 16}}},                                              // 2613 reordererOperation
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2618, Callee: 189}}},                                            // 2614 reordererOperation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2616, Set: 16}}},                                              // 2615 reordererOperation
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2618, Callee: 187}}},                                            // 2616 reordererOperation
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2612}, {Kind: Step, Target: 2613}, {Kind: Step, Target: 2615}}}, // 2617 reordererOperation
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2618 reordererOperation
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2620, Set: 161}}},                                             // 2619 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2621, Set: 83}}},                                              // 2620 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2622, Callee: 297}}},                                            // 2621 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2623, Set: 57}}},                                              // 2622 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2625, Callee: 148}}},                                            // 2623 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2626, Callee: 151}}},                                            // 2624 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2624}, {Kind: Step, Target: 2626}}},                             // 2625 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2627}}},                                                         // 2626 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2628, Callee: 197}}},                                            // 2627 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2632, Callee: 153}}},                                            // 2628 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2631, Callee: 154}}},                                            // 2629 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2629}}},                                                         // 2630 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2634}}},                                                         // 2631 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2630}, {Kind: Step, Target: 2633}}},                             // 2632 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2636}}},                                                         // 2633 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2632}}},                                                         // 2634 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2637, Callee: 177}}},                                            // 2635 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2635}}},                                                         // 2636 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2638}}},                                                         // 2637 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2636}, {Kind: Step, Target: 2639}}},                             // 2638 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2639 createWindow
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2641, Set: 262}}},                                             // 2640 windowExtent
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2642, Callee: 201}}},                                            // 2641 windowExtent
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2643, Set: 263}}},                                             // 2642 windowExtent
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2645, Callee: 201}}},                                            // 2643 windowExtent
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2646, Callee: 198}}},                                            // 2644 windowExtent
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2644}, {Kind: Step, Target: 2646}}},                             // 2645 windowExtent
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2646 windowExtent
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2649, Set: 264}}},                                             // 2647 windowAlignment
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2650, Callee: 199}}},                                            // 2648 windowAlignment
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2648}, {Kind: Step, Target: 2650}}},                             // 2649 windowAlignment
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2652}}},                                                         // 2650 windowAlignment
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2653, Callee: 200}}},                                            // 2651 windowAlignment
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2651}, {Kind: Step, Target: 2653}}},                             // 2652 windowAlignment
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2653 windowAlignment
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2655, Set: 265}}},                                             // 2654 windowOffset
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2656, Callee: 134}}},                                            // 2655 windowOffset
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2656 windowOffset
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2658, Set: 266}}},                                             // 2657 windowLateness
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2659, Callee: 134}}},                                            // 2658 windowLateness
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2659 windowLateness
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2662, Callee: 202}}},                                            // 2660 windowBounds
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2663, Callee: 203}}},                                            // 2661 windowBounds
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2661}, {Kind: Step, Target: 2663}}},                             // 2662 windowBounds
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2669}}},                                                         // 2663 windowBounds
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2666, Callee: 203}}},                                            // 2664 windowBounds
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2667, Callee: 202}}},                                            // 2665 windowBounds
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2665}, {Kind: Step, Target: 2667}}},                             // 2666 windowBounds
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2669}}},                                                         // 2667 windowBounds
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2660}, {Kind: Step, Target: 2664}}},                             // 2668 windowBounds
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2669 windowBounds
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2671, Callee: 133}}},                                            // 2670 messageBound
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2672, Set: 267}}},                                             // 2671 messageBound
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2672 messageBound
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2674, Callee: 134}}},                                            // 2673 durationBound
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2675, Set: 268}}},                                             // 2674 durationBound
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2675 durationBound
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2677, Set: 165}}},                                             // 2676 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2678, Callee: 297}}},                                            // 2677 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2679, Set: 269}}},                                             // 2678 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2680, Set: 57}}},                                              // 2679 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2681, Callee: 148}}},                                            // 2680 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2682, Set: 270}}},                                             // 2681 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2683, Set: 57}}},                                              // 2682 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2684, Callee: 148}}},                                            // 2683 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2685, Set: 271}}},                                             // 2684 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2686, Callee: 152}}},                                            // 2685 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2687, Set: 272}}},                                             // 2686 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2688, Set: 273}}},                                             // 2687 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2689, Callee: 187}}},                                            // 2688 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2690, Set: 65}}},                                              // 2689 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2691, Set: 274}}},                                             // 2690 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2692, Set: 96}}},                                              // 2691 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2693, Callee: 205}}},                                            // 2692 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2694, Set: 29}}},                                              // 2693 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2695, Callee: 205}}},                                            // 2694 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2699, Callee: 153}}},                                            // 2695 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2698, Callee: 154}}},                                            // 2696 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2696}}},                                                         // 2697 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2701}}},                                                         // 2698 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2697}, {Kind: Step, Target: 2700}}},                             // 2699 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2703}}},                                                         // 2700 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2699}}},                                                         // 2701 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2704, Callee: 176}}},                                            // 2702 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2702}}},                                                         // 2703 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2705}}},                                                         // 2704 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2703}, {Kind: Step, Target: 2706}}},                             // 2705 createCorrelator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2706 createCorrelator
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2712, Set: 40}}},                                              // 2707 timeoutAction
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2709, Set: 101}}},                                             // 2708 timeoutAction
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2710, Set: 42}}},                                              // 2709 timeoutAction
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2712, Callee: 312}}},                                            // 2710 timeoutAction
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2707}, {Kind: Step, Target: 2708}}},                             // 2711 timeoutAction
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 2712 timeoutAction
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2714, Set: 81}}},                                              // 2713 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2715, Callee: 297}}},                                            // 2714 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2716, Set: 57}}},                                              // 2715 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2718, Callee: 148}}},                                            // 2716 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2719, Callee: 151}}},                                            // 2717 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2717}, {Kind: Step, Target: 2719}}},                             // 2718 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2720}}},                                                         // 2719 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2721, Set: 60}}},                                              // 2720 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2722, Callee: 140}}},                                            // 2721 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2723, Set: 275}}},                                             // 2722 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2724, Set: 20}}},                                              // 2723 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2725, Set: 276}}},                                             // 2724 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2726, Set: 230}}},                                             // 2725 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2731, Callee: 207}}},                                            // 2726 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2728, Set: 29}}},                                              // 2727 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2730, Callee: 207}}},                                            // 2728 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2727}}},                                                         // 2729 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2733}}},                                                         // 2730 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2729}, {Kind: Step, Target: 2732}}},                             // 2731 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2735}}},                                                         // 2732 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2731}}},                                                         // 2733 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2736, Set: 29}}},                                              // 2734 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2734}, {Kind: Step, Target: 2736}}},                             // 2735 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2737}}},                                                         // 2736 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2738, Set: 231}}},                                             // 2737 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2739, Set: 277}}},                                             // 2738 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2740, Set: 27}}},                                              // 2739 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2741, Set: 230}}},                                             // 2740 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2746, Callee: 208}}},                                            // 2741 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2743, Set: 29}}},                                              // 2742 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2745, Callee: 208}}},                                            // 2743 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2742}}},                                                         // 2744 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2748}}},                                                         // 2745 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2744}, {Kind: Step, Target: 2747}}},                             // 2746 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2750}}},                                                         // 2747 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2746}}},                                                         // 2748 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2751, Set: 29}}},                                              // 2749 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2749}, {Kind: Step, Target: 2751}}},                             // 2750 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2752}}},                                                         // 2751 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2753, Set: 231}}},                                             // 2752 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2757, Callee: 153}}},                                            // 2753 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2756, Callee: 154}}},                                            // 2754 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2754}}},                                                         // 2755 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2759}}},                                                         // 2756 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2755}, {Kind: Step, Target: 2758}}},                             // 2757 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2761}}},                                                         // 2758 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2757}}},                                                         // 2759 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2762, Callee: 172}}},                                            // 2760 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2760}}},                                                         // 2761 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2763}}},                                                         // 2762 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2761}, {Kind: Step, Target: 2764}}},                             // 2763 createInferencer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2764 createInferencer
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2766, Callee: 208}}},                                            // 2765 tensorInput
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2767, Set: 171}}},                                             // 2766 tensorInput
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2768, Callee: 113}}},                                            // 2767 tensorInput
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 2768 tensorInput
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2770, Set: 20}}},                                              // 2769 tensorDeclaration
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2771, Set: 278}}},                                             // 2770 tensorDeclaration
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2772, Set: 279}}},                                             // 2771 tensorDeclaration
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2773, Set: 34}}},                                              // 2772 tensorDeclaration
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2774, Set: 280}}},                                             // 2773 tensorDeclaration
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2775, Set: 35}}},                                              // 2774 tensorDeclaration
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2784, Set: 209}}},                                             // 2775 tensorDeclaration
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2781, Callee: 209}}},                                            // 2776 tensorDeclaration
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2778, Set: 29}}},                                              // 2777 tensorDeclaration
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2780, Callee: 209}}},                                            // 2778 tensorDeclaration
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2777}}},                                                         // 2779 tensorDeclaration
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2783}}},                                                         // 2780 tensorDeclaration
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2779}, {Kind: Step, Target: 2782}}},                             // 2781 tensorDeclaration
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2785}}},                                                         // 2782 tensorDeclaration
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2781}}},                                                         // 2783 tensorDeclaration
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2776}, {Kind: Step, Target: 2785}}},                             // 2784 tensorDeclaration
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2786}}},                                                         // 2785 tensorDeclaration
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2787, Set: 210}}},                                             // 2786 tensorDeclaration
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 2787 tensorDeclaration
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2792, Callee: 23}}},                                             // 2788 tensorDimension
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2792, Set: 281}}},                                             // 2789 tensorDimension
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2792, Set: 149}}},                                             // 2790 tensorDimension
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2788}, {Kind: Step, Target: 2789}, {Kind: Step, Target: 2790}}}, // 2791 tensorDimension
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 2792 tensorDimension
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2794, Set: 82}}},                                              // 2793 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2795, Set: 83}}},                                              // 2794 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2796, Callee: 297}}},                                            // 2795 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2797, Set: 57}}},                                              // 2796 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2799, Callee: 148}}},                                            // 2797 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2800, Callee: 151}}},                                            // 2798 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2798}, {Kind: Step, Target: 2800}}},                             // 2799 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2801}}},                                                         // 2800 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2802, Set: 60}}},                                              // 2801 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2803, Callee: 140}}},                                            // 2802 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2804, Set: 275}}},                                             // 2803 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2805, Set: 20}}},                                              // 2804 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2806, Set: 68}}},                                              // 2805 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2807, Set: 69}}},                                              // 2806 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2808, Callee: 132}}},                                            // 2807 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2809, Set: 68}}},                                              // 2808 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2810, Set: 282}}},                                             // 2809 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2811, Callee: 136}}},                                            // 2810 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2815, Callee: 153}}},                                            // 2811 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2814, Callee: 154}}},                                            // 2812 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2812}}},                                                         // 2813 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2817}}},                                                         // 2814 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2813}, {Kind: Step, Target: 2816}}},                             // 2815 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2819}}},                                                         // 2816 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2815}}},                                                         // 2817 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2820, Callee: 178}}},                                            // 2818 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2818}}},                                                         // 2819 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2821}}},                                                         // 2820 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2819}, {Kind: Step, Target: 2822}}},                             // 2821 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2827}}},                                                         // 2822 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2824, Set: 65}}},                                              // 2823 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2825, Set: 283}}},                                             // 2824 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2826, Set: 113}}},                                             // 2825 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2828, Set: 284}}},                                             // 2826 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2823}, {Kind: Step, Target: 2828}}},                             // 2827 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2829}}},                                                         // 2828 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2830, Set: 65}}},                                              // 2829 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2831, Set: 285}}},                                             // 2830 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2832, Set: 254}}},                                             // 2831 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2833, Set: 258}}},                                             // 2832 createWasm
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 2833 createWasm
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2835, Set: 284}}},                                             // 2834 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2836, Set: 82}}},                                              // 2835 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2837, Set: 83}}},                                              // 2836 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2838, Callee: 321}}},                                            // 2837 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2842, Set: 113}}},                                             // 2838 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2840, Set: 286}}},                                             // 2839 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2841, Set: 4}}},                                               // 2840 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2843, Callee: 328}}},                                            // 2841 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2839}, {Kind: Step, Target: 2843}}},                             // 2842 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2844}}},                                                         // 2843 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2861, Set: 77}}},                                              // 2844 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2862, Set: 236}}},                                             // 2845 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2847, Set: 241}}},                                             // 2846 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2862, Set: 287}}},                                             // 2847 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2849, Set: 105}}},                                             // 2848 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2850, Set: 288}}},                                             // 2849 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2851, Set: 230}}},                                             // 2850 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2856, Callee: 212}}},                                            // 2851 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2853, Set: 29}}},                                              // 2852 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2855, Callee: 212}}},                                            // 2853 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2852}}},                                                         // 2854 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2858}}},                                                         // 2855 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2854}, {Kind: Step, Target: 2857}}},                             // 2856 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2859}}},                                                         // 2857 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2856}}},                                                         // 2858 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2860, Set: 231}}},                                             // 2859 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2862}}},                                                         // 2860 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2845}, {Kind: Step, Target: 2846}, {Kind: Step, Target: 2848}}}, // 2861 resetWasm
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 2862 resetWasm
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2864, Callee: 300}}},                                            // 2863 branchValue
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 2865, Set: 171}}},                                             // 2864 branchValue
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2866, Callee: 213}}},                                            // 2865 branchValue
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 2866 branchValue
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 2868, Set: 203}}},                                             // 2867 signedLiteral
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2871, Callee: 214}}},                                            // 2868 signedLiteral
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2871, Callee: 139}}},                                            // 2869 signedLiteral
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2867}, {Kind: Step, Target: 2869}}},                             // 2870 signedLiteral
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 2871 signedLiteral
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2873, Set: 23}}},                                              // 2872 number
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 2873 number
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 2875, Set: 166}}},                                             // 2874 createGenerator
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2876, Callee: 297}}},                                            // 2875 createGenerator
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 2877, Set: 60}}},                                              // 2876 createGenerator
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 2878, Set: 112}}},                                             // 2877 createGenerator
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 2879, Set: 113}}},                                             // 2878 createGenerator
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2880, Callee: 312}}},                                            // 2879 createGenerator
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 2881, Set: 247}}},                                             // 2880 createGenerator
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2882, Callee: 134}}},                                            // 2881 createGenerator
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2884, Callee: 153}}},                                            // 2882 createGenerator
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2885, Callee: 176}}},                                            // 2883 createGenerator
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2883}}},                                                         // 2884 createGenerator
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2886}}},                                                         // 2885 createGenerator
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2884}, {Kind: Step, Target: 2887}}},                             // 2886 createGenerator
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 2887 createGenerator
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2889, Set: 166}}},                                             // 2888 alterGenerator
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2890, Callee: 322}}},                                            // 2889 alterGenerator
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2895, Callee: 217}}},                                            // 2890 alterGenerator
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2892, Set: 29}}},                                              // 2891 alterGenerator
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2894, Callee: 217}}},                                            // 2892 alterGenerator
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2891}}},                                                         // 2893 alterGenerator
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2897}}},                                                         // 2894 alterGenerator
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2893}, {Kind: Step, Target: 2896}}},                             // 2895 alterGenerator
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 2896 alterGenerator
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2895}}},                                                         // 2897 alterGenerator
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2899, Set: 16}}},                                              // 2898 generatorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2900, Set: 112}}},                                             // 2899 generatorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2901, Set: 113}}},                                             // 2900 generatorOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 2915, Callee: 312}}},                                            // 2901 generatorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2903, Set: 16}}},                                              // 2902 generatorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2904, Set: 247}}},                                             // 2903 generatorOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 2915, Callee: 134}}},                                            // 2904 generatorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2906, Set: 16}}},                                              // 2905 generatorOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 2915, Callee: 153}}},                                            // 2906 generatorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2908, Set: 259}}},                                             // 2907 generatorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2909, Set: 260}}},                                             // 2908 generatorOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 2915, Callee: 176}}},                                            // 2909 generatorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2911, Set: 40}}},                                              // 2910 generatorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2912, Set: 260}}},                                             // 2911 generatorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2913, Set: 42}}},                                              // 2912 generatorOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 2915, Callee: 312}}},                                            // 2913 generatorOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 2898}, {Kind: Step, Target: 2902}, {Kind: Step, Target: 2905}, {Kind: Step, Target: 2907}, {Kind: Step, Target: 2910}}}, // 2914 generatorOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 2915 generatorOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2918, Callee: 249}}},                                            // 2916 createIngestor
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2916}, {Kind: Step, Target: 2918}}},                             // 2917 createIngestor
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2919}}},                                                         // 2918 createIngestor
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2920, Set: 158}}},                                             // 2919 createIngestor
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2921, Callee: 297}}},                                            // 2920 createIngestor
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2922, Set: 57}}},                                              // 2921 createIngestor
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2924, Callee: 221}}},                                            // 2922 createIngestor
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2925, Callee: 222}}},                                            // 2923 createIngestor
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2923}, {Kind: Step, Target: 2925}}},                             // 2924 createIngestor
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2927}}},                                                         // 2925 createIngestor
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2928, Callee: 151}}},                                            // 2926 createIngestor
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2926}, {Kind: Step, Target: 2928}}},                             // 2927 createIngestor
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2930}}},                                                         // 2928 createIngestor
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2931, Callee: 173}}},                                            // 2929 createIngestor
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2929}}},                                                         // 2930 createIngestor
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2932}}},                                                         // 2931 createIngestor
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2930}, {Kind: Step, Target: 2933}}},                             // 2932 createIngestor
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2934}}},                                                         // 2933 createIngestor
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2935, Callee: 219}}},                                            // 2934 createIngestor
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 2935 createIngestor
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 2937, Set: 65}}},                                              // 2936 ingestError
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 2938, Set: 257}}},                                             // 2937 ingestError
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 2942, Set: 254}}},                                             // 2938 ingestError
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 2943, Set: 255}}},                                             // 2939 ingestError
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 2943, Set: 256}}},                                             // 2940 ingestError
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 220}}},                                            // 2941 ingestError
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 2939}, {Kind: Step, Target: 2940}, {Kind: Step, Target: 2941}}}, // 2942 ingestError
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 2943 ingestError
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2945, Set: 101}}},                                             // 2944 generalRoute
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2946, Set: 42}}},                                              // 2945 generalRoute
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2956, Callee: 312}}},                                            // 2946 generalRoute
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2948, Set: 16}}},                                              // 2947 generalRoute
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2953, Callee: 170}}},                                            // 2948 generalRoute
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2950, Set: 29}}},                                              // 2949 generalRoute
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2952, Callee: 170}}},                                            // 2950 generalRoute
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2949}}},                                                         // 2951 generalRoute
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2955}}},                                                         // 2952 generalRoute
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2951}, {Kind: Step, Target: 2954}}},                             // 2953 generalRoute
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2957}}},                                                         // 2954 generalRoute
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2953}}},                                                         // 2955 generalRoute
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2947}, {Kind: Step, Target: 2957}}},                             // 2956 generalRoute
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 2957 generalRoute
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2960, Callee: 223}}},                                            // 2958 ingestOrigin
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2961, Callee: 247}}},                                            // 2959 ingestOrigin
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2959}, {Kind: Step, Target: 2961}}},                             // 2960 ingestOrigin
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2962}}},                                                         // 2961 ingestOrigin
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2963, Set: 139}}},                                             // 2962 ingestOrigin
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2964, Set: 60}}},                                              // 2963 ingestOrigin
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2965, Callee: 305}}},                                            // 2964 ingestOrigin
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2971}}},                                                         // 2965 ingestOrigin
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2968, Callee: 239}}},                                            // 2966 ingestOrigin
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 247}}},                                            // 2967 ingestOrigin
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2967}, {Kind: Step, Target: 2969}}},                             // 2968 ingestOrigin
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2971}}},                                                         // 2969 ingestOrigin
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2958}, {Kind: Step, Target: 2966}}},                             // 2970 ingestOrigin
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 2971 ingestOrigin
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2976, Set: 116}}},                                             // 2972 timestamp
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2977, Set: 19}}},                                              // 2973 timestamp
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2975, Set: 18}}},                                              // 2974 timestamp
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 2977, Callee: 300}}},                                            // 2975 timestamp
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2973}, {Kind: Step, Target: 2974}}},                             // 2976 timestamp
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 2977 timestamp
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2992, Callee: 224}}},                                            // 2978 ingestSource
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2992, Callee: 227}}},                                            // 2979 ingestSource
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2992, Callee: 228}}},                                            // 2980 ingestSource
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2992, Callee: 229}}},                                            // 2981 ingestSource
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2992, Callee: 230}}},                                            // 2982 ingestSource
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2992, Callee: 231}}},                                            // 2983 ingestSource
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2992, Callee: 232}}},                                            // 2984 ingestSource
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2992, Callee: 233}}},                                            // 2985 ingestSource
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2992, Callee: 234}}},                                            // 2986 ingestSource
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2992, Callee: 235}}},                                            // 2987 ingestSource
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2992, Callee: 236}}},                                            // 2988 ingestSource
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2992, Callee: 237}}},                                            // 2989 ingestSource
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2992, Callee: 238}}},                                            // 2990 ingestSource
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 2978}, {Kind: Step, Target: 2979}, {Kind: Step, Target: 2980}, {Kind: Step, Target: 2981}, {Kind: Step, Target: 2982}, {Kind: Step, Target: 2983}, {Kind: Step, Target: 2984}, {Kind: Step, Target: 2985}, {Kind: Step, Target: 2986}, {Kind: Step, Target: 2987}, {Kind: Step, Target: 2988}, {Kind: Step, Target: 2989}, {Kind: Step, Target: 2990}}}, // 2991 ingestSource
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                                                      // 2992 ingestSource
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 2994, Set: 117}}},                                                                         // 2993 kafkaSource
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 2995, Callee: 307}}},                                                                        // 2994 kafkaSource
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 2996, Set: 289}}},                                                                         // 2995 kafkaSource
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 2997, Callee: 138}}},                                                                        // 2996 kafkaSource
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 2998, Set: 265}}},                                                                         // 2997 kafkaSource
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 2999, Set: 115}}},                                                                         // 2998 kafkaSource
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3001, Callee: 226}}},                                                                        // 2999 kafkaSource
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3002, Callee: 240}}},                                                                        // 3000 kafkaSource
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3000}, {Kind: Step, Target: 3002}}},                                                         // 3001 kafkaSource
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3004}}},                                                                                     // 3002 kafkaSource
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3005, Callee: 225}}},                                                                        // 3003 kafkaSource
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3003}, {Kind: Step, Target: 3005}}},                                                         // 3004 kafkaSource
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3006}}},                                                                                     // 3005 kafkaSource
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3007, Set: 49}}},                                                                          // 3006 kafkaSource
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3008, Callee: 241}}},                                                                        // 3007 kafkaSource
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                                                      // 3008 kafkaSource
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3010, Set: 65}}},                                                                          // 3009 tombstoneRule
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3011, Set: 290}}},                                                                         // 3010 tombstoneRule
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3012, Set: 291}}},                                                                         // 3011 tombstoneRule
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                                                      // 3012 tombstoneRule
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3014, Set: 292}}},                                                                         // 3013 kafkaOffset
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3015, Set: 293}}},                                                                         // 3014 kafkaOffset
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3018, Callee: 138}}},                                                                        // 3015 kafkaOffset
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3018, Set: 4}}},                                                                           // 3016 kafkaOffset
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3013}, {Kind: Step, Target: 3016}}},                                                         // 3017 kafkaOffset
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                                                      // 3018 kafkaOffset
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3020, Set: 118}}},                                                                         // 3019 natsSource
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3021, Callee: 307}}},                                                                        // 3020 natsSource
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3022, Set: 294}}},                                                                         // 3021 natsSource
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3023, Callee: 138}}},                                                                        // 3022 natsSource
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3024, Set: 295}}},                                                                         // 3023 natsSource
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3025, Set: 293}}},                                                                         // 3024 natsSource
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3026, Callee: 138}}},                                                                        // 3025 natsSource
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3027, Callee: 240}}},                                                                        // 3026 natsSource
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3028, Set: 49}}},                                                                          // 3027 natsSource
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3029, Callee: 246}}},                                                                        // 3028 natsSource
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                                                      // 3029 natsSource
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3031, Set: 88}}},                                                                          // 3030 endpointSource
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3032, Callee: 309}}},                                                                        // 3031 endpointSource
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3040, Set: 49}}},                                                                          // 3032 endpointSource
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3041, Callee: 246}}},                                                                        // 3033 endpointSource
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3035, Set: 251}}},                                                                         // 3034 endpointSource
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3036, Set: 253}}},                                                                         // 3035 endpointSource
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3037, Set: 68}}},                                                                          // 3036 endpointSource
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3038, Callee: 132}}},                                                                        // 3037 endpointSource
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3039, Callee: 167}}},                                                                        // 3038 endpointSource
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3041}}},                                                                                     // 3039 endpointSource
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3033}, {Kind: Step, Target: 3034}}},                                                         // 3040 endpointSource
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                                                      // 3041 endpointSource
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3043, Set: 90}}},                                                                          // 3042 httpSource
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3044, Callee: 307}}},                                                                        // 3043 httpSource
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3045, Set: 296}}},                                                                         // 3044 httpSource
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3046, Callee: 134}}},                                                                        // 3045 httpSource
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                                                      // 3046 httpSource
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3048, Set: 121}}},                                                                         // 3047 prometheusSource
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3049, Callee: 307}}},                                                                        // 3048 prometheusSource
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3050, Set: 297}}},                                                                         // 3049 prometheusSource
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3051, Set: 20}}},                                                                          // 3050 prometheusSource
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3052, Set: 296}}},                                                                         // 3051 prometheusSource
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3053, Callee: 134}}},                                                                        // 3052 prometheusSource
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                                                      // 3053 prometheusSource
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3055, Set: 119}}},                                                                         // 3054 pulsarSource
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3056, Callee: 307}}},                                                                        // 3055 pulsarSource
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3057, Set: 289}}},                                                                         // 3056 pulsarSource
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3058, Callee: 138}}},                                                                        // 3057 pulsarSource
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3059, Set: 147}}},                                                                         // 3058 pulsarSource
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3061, Callee: 138}}},                                                                        // 3059 pulsarSource
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3062, Callee: 240}}},                                                                        // 3060 pulsarSource
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3060}, {Kind: Step, Target: 3062}}},                                                         // 3061 pulsarSource
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3063}}},                                                                                     // 3062 pulsarSource
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3064, Set: 49}}},                                                                          // 3063 pulsarSource
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3065, Callee: 241}}},                                                                        // 3064 pulsarSource
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                                                      // 3065 pulsarSource
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3067, Set: 122}}},                                                                         // 3066 rabbitmqSource
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3068, Callee: 307}}},                                                                        // 3067 rabbitmqSource
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3069, Set: 295}}},                                                                         // 3068 rabbitmqSource
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3071, Callee: 138}}},                                                                        // 3069 rabbitmqSource
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3072, Callee: 240}}},                                                                        // 3070 rabbitmqSource
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3070}, {Kind: Step, Target: 3072}}},                                                         // 3071 rabbitmqSource
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3073}}},                                                                                     // 3072 rabbitmqSource
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3074, Set: 49}}},                                                                          // 3073 rabbitmqSource
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3075, Callee: 244}}},                                                                        // 3074 rabbitmqSource
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                                                      // 3075 rabbitmqSource
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3077, Set: 126}}},                                                                         // 3076 sqsSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3078, Callee: 307}}},                                                                        // 3077 sqsSource
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3079, Set: 295}}},                                                                         // 3078 sqsSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3081, Callee: 138}}},                                                                        // 3079 sqsSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3082, Callee: 240}}},                                                                        // 3080 sqsSource
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3080}, {Kind: Step, Target: 3082}}},                                                         // 3081 sqsSource
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3083}}},                                                                                     // 3082 sqsSource
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3084, Set: 49}}},                                                                          // 3083 sqsSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3085, Callee: 244}}},                                                                        // 3084 sqsSource
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                                                      // 3085 sqsSource
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3087, Set: 123}}},                                                                         // 3086 redisSource
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3088, Set: 298}}},                                                                         // 3087 redisSource
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3089, Callee: 307}}},                                                                        // 3088 redisSource
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3090, Set: 299}}},                                                                         // 3089 redisSource
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3091, Callee: 138}}},                                                                        // 3090 redisSource
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3092, Set: 49}}},                                                                          // 3091 redisSource
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3093, Callee: 246}}},                                                                        // 3092 redisSource
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                                                      // 3093 redisSource
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3095, Set: 124}}},                                                                         // 3094 mqttSource
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3096, Callee: 307}}},                                                                        // 3095 mqttSource
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3097, Set: 289}}},                                                                         // 3096 mqttSource
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3099, Callee: 138}}},                                                                        // 3097 mqttSource
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3100, Callee: 240}}},                                                                        // 3098 mqttSource
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3098}, {Kind: Step, Target: 3100}}},                                                         // 3099 mqttSource
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3103}}},                                                                                     // 3100 mqttSource
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3102, Set: 300}}},                                                                         // 3101 mqttSource
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3104, Set: 301}}},                                                                         // 3102 mqttSource
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3101}, {Kind: Step, Target: 3104}}},                                                         // 3103 mqttSource
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3107}}},                                                                                     // 3104 mqttSource
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3106, Set: 302}}},                                                                         // 3105 mqttSource
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3108, Callee: 133}}},                                                                        // 3106 mqttSource
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3105}, {Kind: Step, Target: 3108}}},                                                         // 3107 mqttSource
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3109}}},                                                                                     // 3108 mqttSource
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3110, Set: 49}}},                                                                          // 3109 mqttSource
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3111, Callee: 242}}},                                                                        // 3110 mqttSource
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                                                      // 3111 mqttSource
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3113, Set: 125}}},                                                                         // 3112 zeromqSource
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3114, Callee: 307}}},                                                                        // 3113 zeromqSource
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3115, Set: 49}}},                                                                          // 3114 zeromqSource
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3116, Callee: 246}}},                                                                        // 3115 zeromqSource
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                                                      // 3116 zeromqSource
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3118, Set: 91}}},                                                                          // 3117 websocketsSource
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3119, Callee: 307}}},                                                                        // 3118 websocketsSource
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3120, Set: 49}}},                                                                          // 3119 websocketsSource
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3121, Callee: 246}}},                                                                        // 3120 websocketsSource
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                                                      // 3121 websocketsSource
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3123, Set: 62}}},                                                                          // 3122 syslogSource
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3124, Callee: 307}}},                                                                        // 3123 syslogSource
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3125, Set: 49}}},                                                                          // 3124 syslogSource
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3126, Callee: 246}}},                                                                        // 3125 syslogSource
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                                                      // 3126 syslogSource
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3128, Set: 86}}},                                                                          // 3127 clientSource
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3129, Set: 27}}},                                                                          // 3128 clientSource
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3130, Callee: 301}}},                                                                        // 3129 clientSource
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3131, Set: 49}}},                                                                          // 3130 clientSource
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3132, Set: 251}}},                                                                         // 3131 clientSource
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3133, Callee: 168}}},                                                                        // 3132 clientSource
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3134, Callee: 167}}},                                                                        // 3133 clientSource
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3135, Callee: 166}}},                                                                        // 3134 clientSource
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                                                      // 3135 clientSource
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3137, Set: 107}}},                                                                         // 3136 instances
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3138, Callee: 132}}},                                                                        // 3137 instances
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                                                      // 3138 instances
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3143, Callee: 243}}},                                                                        // 3139 logMode
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3143, Callee: 244}}},                                                                        // 3140 logMode
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3143, Callee: 245}}},                                                                        // 3141 logMode
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3139}, {Kind: Step, Target: 3140}, {Kind: Step, Target: 3141}}},                             // 3142 logMode
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                                                      // 3143 logMode
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3147, Callee: 241}}},                                                                        // 3144 mqttMode
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3147, Callee: 246}}},                                                                        // 3145 mqttMode
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3144}, {Kind: Step, Target: 3145}}},                                                         // 3146 mqttMode
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                                                      // 3147 mqttMode
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3149, Set: 251}}},                                                                         // 3148 ackParallel
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3150, Set: 253}}},                                                                         // 3149 ackParallel
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3151, Set: 68}}},                                                                          // 3150 ackParallel
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3152, Callee: 132}}},                                                                        // 3151 ackParallel
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3153, Set: 149}}},                                                                         // 3152 ackParallel
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3154, Set: 96}}},                                                                          // 3153 ackParallel
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3155, Callee: 134}}},                                                                        // 3154 ackParallel
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3156, Callee: 167}}},                                                                        // 3155 ackParallel
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3157, Callee: 166}}},                                                                        // 3156 ackParallel
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                                                      // 3157 ackParallel
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3159, Set: 251}}},                                                                         // 3158 ackSequential
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3160, Set: 252}}},                                                                         // 3159 ackSequential
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3161, Callee: 167}}},                                                                        // 3160 ackSequential
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3162, Callee: 166}}},                                                                        // 3161 ackSequential
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                                                      // 3162 ackSequential
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3164, Set: 303}}},                                                                         // 3163 noAckParallel
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3165, Set: 253}}},                                                                         // 3164 noAckParallel
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                                                      // 3165 noAckParallel
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3167, Set: 303}}},                                                                         // 3166 noAckSequential
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3168, Set: 252}}},                                                                         // 3167 noAckSequential
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                                                      // 3168 noAckSequential
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3170, Set: 65}}},                                                                          // 3169 quiesce
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3171, Set: 304}}},                                                                         // 3170 quiesce
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3172, Callee: 248}}},                                                                        // 3171 quiesce
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                                                      // 3172 quiesce
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3190, Set: 305}}},                                                                         // 3173 quiesceMode
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3175, Set: 306}}},                                                                         // 3174 quiesceMode
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3176, Set: 68}}},                                                                          // 3175 quiesceMode
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3177, Set: 233}}},                                                                         // 3176 quiesceMode
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3182, Callee: 136}}},                                                                        // 3177 quiesceMode
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3179, Set: 65}}},                                                                          // 3178 quiesceMode
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3180, Set: 307}}},                                                                         // 3179 quiesceMode
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3181, Set: 40}}},                                                                          // 3180 quiesceMode
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3183, Set: 308}}},                                                                         // 3181 quiesceMode
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3178}, {Kind: Step, Target: 3183}}},                                                         // 3182 quiesceMode
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3190}}},                                                                                     // 3183 quiesceMode
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3190, Set: 40}}},                                                                          // 3184 quiesceMode
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3186, Set: 309}}},                                                                         // 3185 quiesceMode
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3187, Set: 249}}},                                                                         // 3186 quiesceMode
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3188, Set: 310}}},                                                                         // 3187 quiesceMode
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3190, Callee: 134}}},                                                                        // 3188 quiesceMode
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3173}, {Kind: Step, Target: 3174}, {Kind: Step, Target: 3184}, {Kind: Step, Target: 3185}}}, // 3189 quiesceMode
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                                                      // 3190 quiesceMode
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3192, Set: 311}}},                                                                         // 3191 ingestorEntity
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3211, Set: 289}}},                                                                         // 3192 ingestorEntity
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3194, Set: 312}}},                                                                         // 3193 ingestorEntity
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3211, Set: 295}}},                                                                         // 3194 ingestorEntity
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3196, Set: 123}}},                                                                         // 3195 ingestorEntity
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3211, Set: 299}}},                                                                         // 3196 ingestorEntity
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3198, Set: 118}}},                                                                         // 3197 ingestorEntity
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3211, Set: 294}}},                                                                         // 3198 ingestorEntity
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3200, Set: 121}}},                                                                         // 3199 ingestorEntity
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3211, Set: 297}}},                                                                         // 3200 ingestorEntity
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3202, Set: 125}}},                                                                         // 3201 ingestorEntity
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3211, Set: 313}}},                                                                         // 3202 ingestorEntity
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3204, Set: 90}}},                                                                          // 3203 ingestorEntity
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3211, Set: 314}}},                                                                         // 3204 ingestorEntity
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3206, Set: 91}}},                                                                          // 3205 ingestorEntity
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3211, Set: 315}}},                                                                         // 3206 ingestorEntity
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3208, Set: 62}}},                                                                          // 3207 ingestorEntity
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3211, Set: 316}}},                                                                         // 3208 ingestorEntity
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3211, Set: 86}}},                                                                          // 3209 ingestorEntity
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3191}, {Kind: Step, Target: 3193}, {Kind: Step, Target: 3195}, {Kind: Step, Target: 3197}, {Kind: Step, Target: 3199}, {Kind: Step, Target: 3201}, {Kind: Step, Target: 3203}, {Kind: Step, Target: 3205}, {Kind: Step, Target: 3207}, {Kind: Step, Target: 3209}}}, // 3210 ingestorEntity
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                          // 3211 ingestorEntity
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3214, Callee: 249}}},                                            // 3212 alterIngestor
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3212}, {Kind: Step, Target: 3214}}},                             // 3213 alterIngestor
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3215}}},                                                         // 3214 alterIngestor
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3216, Set: 158}}},                                             // 3215 alterIngestor
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3217, Callee: 313}}},                                            // 3216 alterIngestor
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3222, Callee: 251}}},                                            // 3217 alterIngestor
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3219, Set: 29}}},                                              // 3218 alterIngestor
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3221, Callee: 251}}},                                            // 3219 alterIngestor
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3218}}},                                                         // 3220 alterIngestor
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3224}}},                                                         // 3221 alterIngestor
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3220}, {Kind: Step, Target: 3223}}},                             // 3222 alterIngestor
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                          // 3223 alterIngestor
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3222}}},                                                         // 3224 alterIngestor
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3226, Set: 16}}},                                              // 3225 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3229, Set: 57}}},                                              // 3226 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3230, Callee: 223}}},                                            // 3227 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3230, Callee: 239}}},                                            // 3228 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3227}, {Kind: Step, Target: 3228}}},                             // 3229 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3264}}},                                                         // 3230 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3232, Set: 16}}},                                              // 3231 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3233, Set: 139}}},                                             // 3232 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3234, Set: 60}}},                                              // 3233 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3264, Callee: 305}}},                                            // 3234 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3236, Set: 16}}},                                              // 3235 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3264, Callee: 222}}},                                            // 3236 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3238, Set: 40}}},                                              // 3237 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3264, Set: 116}}},                                             // 3238 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3240, Set: 16}}},                                              // 3239 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3241, Set: 234}}},                                             // 3240 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3264, Callee: 152}}},                                            // 3241 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3243, Set: 40}}},                                              // 3242 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3244, Set: 234}}},                                             // 3243 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3264, Set: 170}}},                                             // 3244 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3246, Set: 259}}},                                             // 3245 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3247, Set: 260}}},                                             // 3246 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3264, Callee: 173}}},                                            // 3247 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3249, Set: 40}}},                                              // 3248 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3250, Set: 260}}},                                             // 3249 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3251, Set: 42}}},                                              // 3250 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3264, Callee: 312}}},                                            // 3251 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3253, Set: 16}}},                                              // 3252 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3254, Set: 257}}},                                             // 3253 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3258, Set: 254}}},                                             // 3254 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3259, Set: 255}}},                                             // 3255 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3259, Set: 256}}},                                             // 3256 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3259, Callee: 220}}},                                            // 3257 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3255}, {Kind: Step, Target: 3256}, {Kind: Step, Target: 3257}}}, // 3258 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3264}}},                                                         // 3259 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3261, Set: 16}}},                                              // 3260 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3262, Set: 304}}},                                             // 3261 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3264, Callee: 248}}},                                            // 3262 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3225}, {Kind: Step, Target: 3231}, {Kind: Step, Target: 3235}, {Kind: Step, Target: 3237}, {Kind: Step, Target: 3239}, {Kind: Step, Target: 3242}, {Kind: Step, Target: 3245}, {Kind: Step, Target: 3248}, {Kind: Step, Target: 3252}, {Kind: Step, Target: 3260}}}, // 3263 ingestorOperation
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                                                      // 3264 ingestorOperation
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3266, Set: 162}}},                                                                         // 3265 createEmitter
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3267, Callee: 297}}},                                                                        // 3266 createEmitter
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3268, Set: 57}}},                                                                          // 3267 createEmitter
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3272, Callee: 148}}},                                                                        // 3268 createEmitter
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3271, Callee: 154}}},                                                                        // 3269 createEmitter
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3269}}},                                                                                     // 3270 createEmitter
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3274}}},                                                                                     // 3271 createEmitter
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3270}, {Kind: Step, Target: 3273}}},                                                         // 3272 createEmitter
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3275}}},                                                                                     // 3273 createEmitter
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3272}}},                                                                                     // 3274 createEmitter
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3276, Set: 42}}},                                                                          // 3275 createEmitter
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3277, Callee: 253}}},                                                                        // 3276 createEmitter
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3278, Callee: 165}}},                                                                        // 3277 createEmitter
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3279, Callee: 169}}},                                                                        // 3278 createEmitter
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3280, Callee: 171}}},                                                                        // 3279 createEmitter
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                                                      // 3280 createEmitter
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3282, Callee: 254}}},                                                                        // 3281 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3283, Set: 70}}},                                                                          // 3282 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3284, Set: 60}}},                                                                          // 3283 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3285, Callee: 305}}},                                                                        // 3284 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3286, Callee: 157}}},                                                                        // 3285 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3308}}},                                                                                     // 3286 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3288, Callee: 273}}},                                                                        // 3287 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3289, Set: 49}}},                                                                          // 3288 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3291, Callee: 286}}},                                                                        // 3289 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3292, Callee: 152}}},                                                                        // 3290 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3290}, {Kind: Step, Target: 3292}}},                                                         // 3291 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3308}}},                                                                                     // 3292 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3299, Callee: 285}}},                                                                        // 3293 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3295, Set: 70}}},                                                                          // 3294 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3296, Set: 60}}},                                                                          // 3295 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3300, Callee: 305}}},                                                                        // 3296 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3298, Set: 190}}},                                                                         // 3297 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3300, Set: 317}}},                                                                         // 3298 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3294}, {Kind: Step, Target: 3297}}},                                                         // 3299 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3301}}},                                                                                     // 3300 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3302, Callee: 157}}},                                                                        // 3301 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3308}}},                                                                                     // 3302 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3304, Callee: 287}}},                                                                        // 3303 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3305, Callee: 157}}},                                                                        // 3304 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3306, Callee: 288}}},                                                                        // 3305 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3308}}},                                                                                     // 3306 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3281}, {Kind: Step, Target: 3287}, {Kind: Step, Target: 3293}, {Kind: Step, Target: 3303}}}, // 3307 emitTarget
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                                                      // 3308 emitTarget
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3320, Callee: 255}}},                                                                        // 3309 codecSink
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3320, Callee: 256}}},                                                                        // 3310 codecSink
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3320, Callee: 257}}},                                                                        // 3311 codecSink
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3320, Callee: 258}}},                                                                        // 3312 codecSink
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3320, Callee: 259}}},                                                                        // 3313 codecSink
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3320, Callee: 260}}},                                                                        // 3314 codecSink
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3320, Callee: 261}}},                                                                        // 3315 codecSink
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3320, Callee: 262}}},                                                                        // 3316 codecSink
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3320, Callee: 266}}},                                                                        // 3317 codecSink
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3320, Callee: 267}}},                                                                        // 3318 codecSink
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3309}, {Kind: Step, Target: 3310}, {Kind: Step, Target: 3311}, {Kind: Step, Target: 3312}, {Kind: Step, Target: 3313}, {Kind: Step, Target: 3314}, {Kind: Step, Target: 3315}, {Kind: Step, Target: 3316}, {Kind: Step, Target: 3317}, {Kind: Step, Target: 3318}}}, // 3319 codecSink
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                              // 3320 codecSink
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3322, Set: 117}}},                 // 3321 kafkaSink
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3323, Callee: 307}}},                // 3322 kafkaSink
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3324, Set: 289}}},                 // 3323 kafkaSink
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3325, Callee: 138}}},                // 3324 kafkaSink
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3326, Set: 49}}},                  // 3325 kafkaSink
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3327, Callee: 270}}},                // 3326 kafkaSink
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                              // 3327 kafkaSink
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3329, Set: 118}}},                 // 3328 natsSink
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3330, Callee: 307}}},                // 3329 natsSink
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3331, Set: 294}}},                 // 3330 natsSink
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3332, Callee: 138}}},                // 3331 natsSink
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3333, Set: 49}}},                  // 3332 natsSink
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3334, Callee: 272}}},                // 3333 natsSink
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                              // 3334 natsSink
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3336, Set: 119}}},                 // 3335 pulsarSink
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3337, Callee: 307}}},                // 3336 pulsarSink
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3338, Set: 289}}},                 // 3337 pulsarSink
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3339, Callee: 138}}},                // 3338 pulsarSink
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3340, Set: 49}}},                  // 3339 pulsarSink
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3341, Callee: 270}}},                // 3340 pulsarSink
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                              // 3341 pulsarSink
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3343, Set: 122}}},                 // 3342 rabbitmqSink
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3344, Callee: 307}}},                // 3343 rabbitmqSink
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3345, Set: 295}}},                 // 3344 rabbitmqSink
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3346, Callee: 138}}},                // 3345 rabbitmqSink
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3347, Set: 49}}},                  // 3346 rabbitmqSink
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3348, Callee: 270}}},                // 3347 rabbitmqSink
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                              // 3348 rabbitmqSink
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3350, Set: 123}}},                 // 3349 redisSink
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3351, Set: 298}}},                 // 3350 redisSink
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3352, Callee: 307}}},                // 3351 redisSink
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3353, Set: 299}}},                 // 3352 redisSink
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3354, Callee: 138}}},                // 3353 redisSink
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3355, Set: 49}}},                  // 3354 redisSink
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3356, Callee: 268}}},                // 3355 redisSink
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                              // 3356 redisSink
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3358, Set: 124}}},                 // 3357 mqttSink
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3359, Callee: 307}}},                // 3358 mqttSink
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3360, Set: 289}}},                 // 3359 mqttSink
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3361, Callee: 138}}},                // 3360 mqttSink
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3362, Set: 49}}},                  // 3361 mqttSink
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3363, Callee: 271}}},                // 3362 mqttSink
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                              // 3363 mqttSink
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3365, Set: 125}}},                 // 3364 zeromqSink
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3366, Callee: 307}}},                // 3365 zeromqSink
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3367, Set: 49}}},                  // 3366 zeromqSink
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3368, Callee: 268}}},                // 3367 zeromqSink
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                              // 3368 zeromqSink
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3370, Set: 126}}},                 // 3369 sqsSink
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3371, Callee: 307}}},                // 3370 sqsSink
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3372, Set: 295}}},                 // 3371 sqsSink
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3374, Callee: 265}}},                // 3372 sqsSink
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3375, Callee: 263}}},                // 3373 sqsSink
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3373}, {Kind: Step, Target: 3375}}}, // 3374 sqsSink
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3376}}},                             // 3375 sqsSink
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3377, Set: 49}}},                  // 3376 sqsSink
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3378, Callee: 264}}},                // 3377 sqsSink
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                              // 3378 sqsSink
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3380, Set: 318}}},                 // 3379 fifoGroup
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3384, Set: 293}}},                 // 3380 fifoGroup
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3382, Set: 57}}},                  // 3381 fifoGroup
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3385, Set: 105}}},                 // 3382 fifoGroup
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3385, Callee: 113}}},                // 3383 fifoGroup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3381}, {Kind: Step, Target: 3383}}}, // 3384 fifoGroup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                              // 3385 fifoGroup
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3387, Set: 319}}},                 // 3386 sqsSinkMode
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3388, Callee: 166}}},                // 3387 sqsSinkMode
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                              // 3388 sqsSinkMode
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3394, Callee: 144}}},                // 3389 sqsQueue
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3391, Set: 228}}},                 // 3390 sqsQueue
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3393, Callee: 144}}},                // 3391 sqsQueue
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3390}}},                             // 3392 sqsQueue
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3396}}},                             // 3393 sqsQueue
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3392}, {Kind: Step, Target: 3395}}}, // 3394 sqsQueue
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3399}}},                             // 3395 sqsQueue
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3394}}},                             // 3396 sqsQueue
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3398, Set: 217}}},                 // 3397 sqsQueue
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3400, Set: 318}}},                 // 3398 sqsQueue
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3397}, {Kind: Step, Target: 3400}}}, // 3399 sqsQueue
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3403}}},                             // 3400 sqsQueue
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3403, Set: 20}}},                  // 3401 sqsQueue
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3389}, {Kind: Step, Target: 3401}}}, // 3402 sqsQueue
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                              // 3403 sqsQueue
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3405, Set: 120}}},                 // 3404 sentrySink
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3406, Callee: 307}}},                // 3405 sentrySink
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3407, Set: 49}}},                  // 3406 sentrySink
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3408, Callee: 286}}},                // 3407 sentrySink
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                              // 3408 sentrySink
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3410, Set: 62}}},                  // 3409 syslogSink
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3411, Callee: 307}}},                // 3410 syslogSink
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3412, Set: 49}}},                  // 3411 syslogSink
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3413, Callee: 268}}},                // 3412 syslogSink
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                              // 3413 syslogSink
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3415, Set: 303}}},                 // 3414 noAckMode
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3416, Callee: 166}}},                // 3415 noAckMode
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                              // 3416 noAckMode
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3418, Set: 251}}},                 // 3417 ackMode
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3419, Callee: 168}}},                // 3418 ackMode
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3420, Callee: 167}}},                // 3419 ackMode
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3421, Callee: 166}}},                // 3420 ackMode
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                              // 3421 ackMode
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3425, Callee: 268}}},                // 3422 brokerMode
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3425, Callee: 269}}},                // 3423 brokerMode
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3422}, {Kind: Step, Target: 3423}}}, // 3424 brokerMode
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                              // 3425 brokerMode
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3427, Set: 302}}},                 // 3426 mqttSinkMode
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3430, Callee: 133}}},                // 3427 mqttSinkMode
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3431, Callee: 166}}},                // 3428 mqttSinkMode
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3431, Callee: 269}}},                // 3429 mqttSinkMode
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3428}, {Kind: Step, Target: 3429}}}, // 3430 mqttSinkMode
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                              // 3431 mqttSinkMode
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3436, Callee: 268}}},                // 3432 natsSinkMode
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3434, Set: 320}}},                 // 3433 natsSinkMode
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3436, Callee: 269}}},                // 3434 natsSinkMode
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3432}, {Kind: Step, Target: 3433}}}, // 3435 natsSinkMode
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                              // 3436 natsSinkMode
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3443, Callee: 274}}},                // 3437 rowSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3443, Callee: 275}}},                // 3438 rowSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3443, Callee: 276}}},                // 3439 rowSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3443, Callee: 277}}},                // 3440 rowSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3443, Callee: 278}}},                // 3441 rowSink
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3437}, {Kind: Step, Target: 3438}, {Kind: Step, Target: 3439}, {Kind: Step, Target: 3440}, {Kind: Step, Target: 3441}}}, // 3442 rowSink
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                                                      // 3443 rowSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3445, Set: 131}}},                                                                         // 3444 clickhouseSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3446, Callee: 307}}},                                                                        // 3445 clickhouseSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3447, Set: 321}}},                                                                         // 3446 clickhouseSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3448, Set: 42}}},                                                                          // 3447 clickhouseSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3449, Set: 322}}},                                                                         // 3448 clickhouseSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3450, Callee: 138}}},                                                                        // 3449 clickhouseSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3451, Callee: 280}}},                                                                        // 3450 clickhouseSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3452, Callee: 283}}},                                                                        // 3451 clickhouseSink
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                                                      // 3452 clickhouseSink
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3454, Set: 132}}},                                                                         // 3453 postgresSink
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3455, Callee: 307}}},                                                                        // 3454 postgresSink
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3456, Set: 321}}},                                                                         // 3455 postgresSink
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3457, Set: 42}}},                                                                          // 3456 postgresSink
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3458, Set: 322}}},                                                                         // 3457 postgresSink
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3459, Callee: 138}}},                                                                        // 3458 postgresSink
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3466, Callee: 280}}},                                                                        // 3459 postgresSink
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3461, Set: 65}}},                                                                          // 3460 postgresSink
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3463, Set: 323}}},                                                                         // 3461 postgresSink
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3464, Callee: 282}}},                                                                        // 3462 postgresSink
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3462}, {Kind: Step, Target: 3464}}},                                                         // 3463 postgresSink
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3465}}},                                                                                     // 3464 postgresSink
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3467, Callee: 279}}},                                                                        // 3465 postgresSink
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3460}, {Kind: Step, Target: 3467}}},                                                         // 3466 postgresSink
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3468}}},                                                                                     // 3467 postgresSink
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3469, Callee: 283}}},                                                                        // 3468 postgresSink
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                                                      // 3469 postgresSink
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3471, Set: 133}}},                                                                         // 3470 mysqlSink
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3472, Callee: 307}}},                                                                        // 3471 mysqlSink
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3473, Set: 321}}},                                                                         // 3472 mysqlSink
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3474, Set: 42}}},                                                                          // 3473 mysqlSink
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3475, Set: 322}}},                                                                         // 3474 mysqlSink
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3476, Callee: 138}}},                                                                        // 3475 mysqlSink
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3480, Callee: 280}}},                                                                        // 3476 mysqlSink
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3478, Set: 65}}},                                                                          // 3477 mysqlSink
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3479, Set: 323}}},                                                                         // 3478 mysqlSink
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3481, Callee: 279}}},                                                                        // 3479 mysqlSink
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3477}, {Kind: Step, Target: 3481}}},                                                         // 3480 mysqlSink
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3482}}},                                                                                     // 3481 mysqlSink
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3483, Callee: 283}}},                                                                        // 3482 mysqlSink
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                                                      // 3483 mysqlSink
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3485, Set: 134}}},                                                                         // 3484 mongodbSink
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3486, Callee: 307}}},                                                                        // 3485 mongodbSink
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3487, Set: 321}}},                                                                         // 3486 mongodbSink
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3488, Set: 42}}},                                                                          // 3487 mongodbSink
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3489, Set: 324}}},                                                                         // 3488 mongodbSink
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3490, Callee: 138}}},                                                                        // 3489 mongodbSink
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3496, Callee: 280}}},                                                                        // 3490 mongodbSink
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3492, Set: 65}}},                                                                          // 3491 mongodbSink
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3493, Set: 323}}},                                                                         // 3492 mongodbSink
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3494, Callee: 282}}},                                                                        // 3493 mongodbSink
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3495, Callee: 279}}},                                                                        // 3494 mongodbSink
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3497}}},                                                                                     // 3495 mongodbSink
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3491}, {Kind: Step, Target: 3497}}},                                                         // 3496 mongodbSink
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3498}}},                                                                                     // 3497 mongodbSink
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3499, Callee: 283}}},                                                                        // 3498 mongodbSink
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                                                      // 3499 mongodbSink
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3501, Set: 325}}},                                                                         // 3500 icebergSink
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3502, Set: 65}}},                                                                          // 3501 icebergSink
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3503, Set: 326}}},                                                                         // 3502 icebergSink
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3504, Callee: 307}}},                                                                        // 3503 icebergSink
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3505, Set: 322}}},                                                                         // 3504 icebergSink
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3506, Callee: 138}}},                                                                        // 3505 icebergSink
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3507, Callee: 280}}},                                                                        // 3506 icebergSink
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3508, Set: 327}}},                                                                         // 3507 icebergSink
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3509, Set: 20}}},                                                                          // 3508 icebergSink
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3510, Set: 328}}},                                                                         // 3509 icebergSink
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3511, Callee: 307}}},                                                                        // 3510 icebergSink
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3512, Callee: 284}}},                                                                        // 3511 icebergSink
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                                                      // 3512 icebergSink
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3514, Set: 329}}},                                                                         // 3513 conflictAction
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3515, Set: 330}}},                                                                         // 3514 conflictAction
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                                                      // 3515 conflictAction
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3517, Set: 288}}},                                                                         // 3516 valuesMap
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3518, Set: 230}}},                                                                         // 3517 valuesMap
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3523, Callee: 281}}},                                                                        // 3518 valuesMap
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3520, Set: 29}}},                                                                          // 3519 valuesMap
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3522, Callee: 281}}},                                                                        // 3520 valuesMap
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3519}}},                                                                                     // 3521 valuesMap
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3525}}},                                                                                     // 3522 valuesMap
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3521}, {Kind: Step, Target: 3524}}},                                                         // 3523 valuesMap
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3527}}},                                                                                     // 3524 valuesMap
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3523}}},                                                                                     // 3525 valuesMap
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3528, Set: 29}}},                                                                          // 3526 valuesMap
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3526}, {Kind: Step, Target: 3528}}},                                                         // 3527 valuesMap
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3529}}},                                                                                     // 3528 valuesMap
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3530, Set: 231}}},                                                                         // 3529 valuesMap
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                                                      // 3530 valuesMap
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3532, Set: 20}}},                                                                          // 3531 valueItem
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3533, Set: 171}}},                                                                         // 3532 valueItem
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3534, Callee: 113}}},                                                                        // 3533 valueItem
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                                                      // 3534 valueItem
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3536, Set: 28}}},                                                                          // 3535 conflictTarget
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3541, Set: 20}}},                                                                          // 3536 conflictTarget
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3538, Set: 29}}},                                                                          // 3537 conflictTarget
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3540, Set: 20}}},                                                                          // 3538 conflictTarget
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3537}}},                                                                                     // 3539 conflictTarget
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3543}}},                                                                                     // 3540 conflictTarget
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3539}, {Kind: Step, Target: 3542}}},                                                         // 3541 conflictTarget
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3545}}},                                                                                     // 3542 conflictTarget
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3541}}},                                                                                     // 3543 conflictTarget
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3546, Set: 29}}},                                                                          // 3544 conflictTarget
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3544}, {Kind: Step, Target: 3546}}},                                                         // 3545 conflictTarget
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3547}}},                                                                                     // 3546 conflictTarget
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3548, Set: 30}}},                                                                          // 3547 conflictTarget
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                                                      // 3548 conflictTarget
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3550, Set: 6}}},                                                                           // 3549 maxBatch
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3551, Set: 68}}},                                                                          // 3550 maxBatch
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3552, Set: 149}}},                                                                         // 3551 maxBatch
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3553, Callee: 132}}},                                                                        // 3552 maxBatch
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                                                      // 3553 maxBatch
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3555, Set: 187}}},                                                                         // 3554 commitPolicy
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3556, Set: 247}}},                                                                         // 3555 commitPolicy
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3557, Callee: 134}}},                                                                        // 3556 commitPolicy
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3558, Set: 68}}},                                                                          // 3557 commitPolicy
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3559, Set: 233}}},                                                                         // 3558 commitPolicy
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3560, Callee: 136}}},                                                                        // 3559 commitPolicy
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                                                      // 3560 commitPolicy
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 90}}},                                                                          // 3561 httpSink
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3563, Callee: 307}}},                                                                        // 3562 httpSink
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3564, Set: 331}}},                                                                         // 3563 httpSink
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3565, Callee: 113}}},                                                                        // 3564 httpSink
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3566, Set: 89}}},                                                                          // 3565 httpSink
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3567, Callee: 113}}},                                                                        // 3566 httpSink
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3568, Set: 49}}},                                                                          // 3567 httpSink
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3569, Callee: 286}}},                                                                        // 3568 httpSink
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                                                      // 3569 httpSink
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3571, Set: 251}}},                                                                         // 3570 requestMode
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3572, Callee: 166}}},                                                                        // 3571 requestMode
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                                                      // 3572 requestMode
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3574, Set: 86}}},                                                                          // 3573 clientSink
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3575, Set: 27}}},                                                                          // 3574 clientSink
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3576, Callee: 301}}},                                                                        // 3575 clientSink
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3577, Set: 49}}},                                                                          // 3576 clientSink
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3578, Callee: 269}}},                                                                        // 3577 clientSink
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                                                      // 3578 clientSink
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3580, Set: 149}}},                                                                         // 3579 clientBatch
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3581, Set: 68}}},                                                                          // 3580 clientBatch
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3582, Set: 267}}},                                                                         // 3581 clientBatch
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3583, Callee: 132}}},                                                                        // 3582 clientBatch
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3584, Set: 68}}},                                                                          // 3583 clientBatch
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3585, Set: 233}}},                                                                         // 3584 clientBatch
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3586, Callee: 136}}},                                                                        // 3585 clientBatch
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                                                      // 3586 clientBatch
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3588, Set: 162}}},                                                                         // 3587 alterEmitter
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3589, Callee: 323}}},                                                                        // 3588 alterEmitter
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3594, Callee: 290}}},                                                                        // 3589 alterEmitter
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3591, Set: 29}}},                                                                          // 3590 alterEmitter
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3593, Callee: 290}}},                                                                        // 3591 alterEmitter
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3590}}},                                                                                     // 3592 alterEmitter
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3596}}},                                                                                     // 3593 alterEmitter
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3592}, {Kind: Step, Target: 3595}}},                                                         // 3594 alterEmitter
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3598}}},                                                                                     // 3595 alterEmitter
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3594}}},                                                                                     // 3596 alterEmitter
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3599, Set: 332}}},                                                                         // 3597 alterEmitter
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3597}, {Kind: Step, Target: 3599}}},                                                         // 3598 alterEmitter
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                                                      // 3599 alterEmitter
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3629, Callee: 183}}},                                                                        // 3600 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3602, Set: 16}}},                                                                          // 3601 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3610, Set: 42}}},                                                                          // 3602 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3611, Callee: 254}}},                                                                        // 3603 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3605, Callee: 273}}},                                                                        // 3604 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3606, Set: 49}}},                                                                          // 3605 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3607, Callee: 286}}},                                                                        // 3606 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3611}}},                                                                                     // 3607 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3611, Callee: 285}}},                                                                        // 3608 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3611, Callee: 287}}},                                                                        // 3609 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3603}, {Kind: Step, Target: 3604}, {Kind: Step, Target: 3608}, {Kind: Step, Target: 3609}}}, // 3610 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3629}}},                                                                                     // 3611 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3613, Set: 16}}},                                                                          // 3612 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3614, Set: 49}}},                                                                          // 3613 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3629, Callee: 291}}},                                                                        // 3614 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3616, Set: 16}}},                                                                          // 3615 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3617, Set: 86}}},                                                                          // 3616 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3629, Callee: 307}}},                                                                        // 3617 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3619, Set: 16}}},                                                                          // 3618 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3620, Set: 70}}},                                                                          // 3619 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3621, Set: 60}}},                                                                          // 3620 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3629, Callee: 305}}},                                                                        // 3621 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3623, Set: 40}}},                                                                          // 3622 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3629, Set: 70}}},                                                                          // 3623 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3625, Set: 16}}},                                                                          // 3624 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3629, Callee: 165}}},                                                                        // 3625 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3627, Set: 16}}},                                                                          // 3626 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3629, Callee: 284}}},                                                                        // 3627 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3600}, {Kind: Step, Target: 3601}, {Kind: Step, Target: 3612}, {Kind: Step, Target: 3615}, {Kind: Step, Target: 3618}, {Kind: Step, Target: 3622}, {Kind: Step, Target: 3624}, {Kind: Step, Target: 3626}}}, // 3628 emitterOperation
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},               // 3629 emitterOperation
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3637, Callee: 270}}}, // 3630 anySinkMode
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3637, Callee: 271}}}, // 3631 anySinkMode
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3633, Set: 320}}},  // 3632 anySinkMode
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3637, Callee: 269}}}, // 3633 anySinkMode
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3637, Callee: 264}}}, // 3634 anySinkMode
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3637, Callee: 286}}}, // 3635 anySinkMode
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3630}, {Kind: Step, Target: 3631}, {Kind: Step, Target: 3632}, {Kind: Step, Target: 3634}, {Kind: Step, Target: 3635}}}, // 3636 anySinkMode
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},               // 3637 anySinkMode
	{Rule: 292, Edges: []Edge{{Kind: Refuse, Target: 3639, Set: 333}}},  // 3638 word
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},               // 3639 word
	{Rule: 293, Edges: []Edge{{Kind: Refuse, Target: 3641, Set: 333}}},  // 3640 name
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},               // 3641 name
	{Rule: 294, Edges: []Edge{{Kind: Refuse, Target: 3643, Set: 334}}},  // 3642 relayName
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},               // 3643 relayName
	{Rule: 295, Edges: []Edge{{Kind: Refuse, Target: 3645, Set: 335}}},  // 3644 ident
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},               // 3645 ident
	{Rule: 296, Edges: []Edge{{Kind: Refuse, Target: 3647, Set: 336}}},  // 3646 instantWord
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},               // 3647 instantWord
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 3649, Callee: 293}}}, // 3648 freshName
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},               // 3649 freshName
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 3651, Callee: 294}}}, // 3650 freshRelay
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},               // 3651 freshRelay
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 3653, Callee: 293}}}, // 3652 freshField
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},               // 3653 freshField
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 3655, Callee: 293}}}, // 3654 field
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},               // 3655 field
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 3657, Callee: 293}}}, // 3656 schemaRef
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},               // 3657 schemaRef
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 3659, Callee: 293}}}, // 3658 jsonWireSchemaRef
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},               // 3659 jsonWireSchemaRef
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 3661, Callee: 293}}}, // 3660 cborWireSchemaRef
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},               // 3661 cborWireSchemaRef
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 3663, Callee: 293}}}, // 3662 avroWireSchemaRef
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},               // 3663 avroWireSchemaRef
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 3665, Callee: 293}}}, // 3664 codecRef
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},               // 3665 codecRef
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 3667, Callee: 293}}}, // 3666 resourceRef
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},               // 3667 resourceRef
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 3669, Callee: 293}}}, // 3668 clientRef
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},               // 3669 clientRef
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 3671, Callee: 293}}}, // 3670 vhostRef
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},               // 3671 vhostRef
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3673, Callee: 293}}}, // 3672 endpointRef
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},               // 3673 endpointRef
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 3675, Callee: 293}}}, // 3674 signalingRef
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},               // 3675 signalingRef
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 3677, Callee: 293}}}, // 3676 branchRef
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},               // 3677 branchRef
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 3679, Callee: 294}}}, // 3678 relayRef
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},               // 3679 relayRef
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 3681, Callee: 293}}}, // 3680 ingestorRef
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},               // 3681 ingestorRef
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 3683, Callee: 293}}}, // 3682 reingestorRef
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},               // 3683 reingestorRef
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 3685, Callee: 293}}}, // 3684 junctionRef
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},               // 3685 junctionRef
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 3687, Callee: 293}}}, // 3686 deduplicatorRef
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},               // 3687 deduplicatorRef
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 3689, Callee: 293}}}, // 3688 reordererRef
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},               // 3689 reordererRef
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 3691, Callee: 293}}}, // 3690 windowRef
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},               // 3691 windowRef
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 3693, Callee: 293}}}, // 3692 correlatorRef
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},               // 3693 correlatorRef
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 3695, Callee: 293}}}, // 3694 inferencerRef
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},               // 3695 inferencerRef
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 3697, Callee: 293}}}, // 3696 wasmRef
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},               // 3697 wasmRef
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 3699, Callee: 293}}}, // 3698 generatorRef
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},               // 3699 generatorRef
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 3701, Callee: 293}}}, // 3700 emitterRef
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},               // 3701 emitterRef
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 3703, Callee: 293}}}, // 3702 placementRef
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},               // 3703 placementRef
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 3705, Callee: 293}}}, // 3704 hashMapRef
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},               // 3705 hashMapRef
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 3707, Callee: 293}}}, // 3706 udfRef
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},               // 3707 udfRef
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 3709, Callee: 293}}}, // 3708 nodeMember
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},               // 3709 nodeMember
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 3711, Callee: 293}}}, // 3710 domainRef
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},               // 3711 domainRef
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 3713, Callee: 293}}}, // 3712 subscriptionRef
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},               // 3713 subscriptionRef
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 3715, Callee: 142}}}, // 3714 nodeRef
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},               // 3715 nodeRef
	{Rule: 330}, // 3716 nodeRef
}
