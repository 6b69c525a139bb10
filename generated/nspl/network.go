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
	NsplParserRULE_windowBounds:          396,
	NsplParserRULE_messageBound:          398,
	NsplParserRULE_durationBound:         400,
	NsplParserRULE_createCorrelator:      402,
	NsplParserRULE_timeoutAction:         404,
	NsplParserRULE_createInferencer:      406,
	NsplParserRULE_tensorInput:           408,
	NsplParserRULE_tensorDeclaration:     410,
	NsplParserRULE_tensorDimension:       412,
	NsplParserRULE_createWasm:            414,
	NsplParserRULE_resetWasm:             416,
	NsplParserRULE_branchValue:           418,
	NsplParserRULE_signedLiteral:         420,
	NsplParserRULE_number:                422,
	NsplParserRULE_createGenerator:       424,
	NsplParserRULE_alterGenerator:        426,
	NsplParserRULE_generatorOperation:    428,
	NsplParserRULE_createIngestor:        430,
	NsplParserRULE_ingestError:           432,
	NsplParserRULE_generalRoute:          434,
	NsplParserRULE_ingestOrigin:          436,
	NsplParserRULE_timestamp:             438,
	NsplParserRULE_ingestSource:          440,
	NsplParserRULE_kafkaSource:           442,
	NsplParserRULE_kafkaOffset:           444,
	NsplParserRULE_natsSource:            446,
	NsplParserRULE_endpointSource:        448,
	NsplParserRULE_httpSource:            450,
	NsplParserRULE_prometheusSource:      452,
	NsplParserRULE_pulsarSource:          454,
	NsplParserRULE_rabbitmqSource:        456,
	NsplParserRULE_sqsSource:             458,
	NsplParserRULE_redisSource:           460,
	NsplParserRULE_mqttSource:            462,
	NsplParserRULE_zeromqSource:          464,
	NsplParserRULE_websocketsSource:      466,
	NsplParserRULE_syslogSource:          468,
	NsplParserRULE_clientSource:          470,
	NsplParserRULE_instances:             472,
	NsplParserRULE_logMode:               474,
	NsplParserRULE_mqttMode:              476,
	NsplParserRULE_ackParallel:           478,
	NsplParserRULE_ackSequential:         480,
	NsplParserRULE_noAckParallel:         482,
	NsplParserRULE_noAckSequential:       484,
	NsplParserRULE_quiesce:               486,
	NsplParserRULE_quiesceMode:           488,
	NsplParserRULE_ingestorEntity:        490,
	NsplParserRULE_alterIngestor:         492,
	NsplParserRULE_ingestorOperation:     494,
	NsplParserRULE_createEmitter:         496,
	NsplParserRULE_emitTarget:            498,
	NsplParserRULE_codecSink:             500,
	NsplParserRULE_kafkaSink:             502,
	NsplParserRULE_natsSink:              504,
	NsplParserRULE_pulsarSink:            506,
	NsplParserRULE_rabbitmqSink:          508,
	NsplParserRULE_redisSink:             510,
	NsplParserRULE_mqttSink:              512,
	NsplParserRULE_zeromqSink:            514,
	NsplParserRULE_sqsSink:               516,
	NsplParserRULE_fifoGroup:             518,
	NsplParserRULE_sqsSinkMode:           520,
	NsplParserRULE_sqsQueue:              522,
	NsplParserRULE_sentrySink:            524,
	NsplParserRULE_syslogSink:            526,
	NsplParserRULE_noAckMode:             528,
	NsplParserRULE_ackMode:               530,
	NsplParserRULE_brokerMode:            532,
	NsplParserRULE_mqttSinkMode:          534,
	NsplParserRULE_natsSinkMode:          536,
	NsplParserRULE_rowSink:               538,
	NsplParserRULE_clickhouseSink:        540,
	NsplParserRULE_postgresSink:          542,
	NsplParserRULE_mysqlSink:             544,
	NsplParserRULE_mongodbSink:           546,
	NsplParserRULE_icebergSink:           548,
	NsplParserRULE_conflictAction:        550,
	NsplParserRULE_valuesMap:             552,
	NsplParserRULE_valueItem:             554,
	NsplParserRULE_conflictTarget:        556,
	NsplParserRULE_maxBatch:              558,
	NsplParserRULE_commitPolicy:          560,
	NsplParserRULE_httpSink:              562,
	NsplParserRULE_requestMode:           564,
	NsplParserRULE_clientSink:            566,
	NsplParserRULE_clientBatch:           568,
	NsplParserRULE_alterEmitter:          570,
	NsplParserRULE_emitterOperation:      572,
	NsplParserRULE_anySinkMode:           574,
	NsplParserRULE_word:                  576,
	NsplParserRULE_name:                  578,
	NsplParserRULE_relayName:             580,
	NsplParserRULE_ident:                 582,
	NsplParserRULE_instantWord:           584,
	NsplParserRULE_freshName:             586,
	NsplParserRULE_freshRelay:            588,
	NsplParserRULE_freshField:            590,
	NsplParserRULE_field:                 592,
	NsplParserRULE_schemaRef:             594,
	NsplParserRULE_jsonWireSchemaRef:     596,
	NsplParserRULE_cborWireSchemaRef:     598,
	NsplParserRULE_avroWireSchemaRef:     600,
	NsplParserRULE_codecRef:              602,
	NsplParserRULE_resourceRef:           604,
	NsplParserRULE_clientRef:             606,
	NsplParserRULE_vhostRef:              608,
	NsplParserRULE_endpointRef:           610,
	NsplParserRULE_signalingRef:          612,
	NsplParserRULE_branchRef:             614,
	NsplParserRULE_relayRef:              616,
	NsplParserRULE_ingestorRef:           618,
	NsplParserRULE_reingestorRef:         620,
	NsplParserRULE_junctionRef:           622,
	NsplParserRULE_deduplicatorRef:       624,
	NsplParserRULE_reordererRef:          626,
	NsplParserRULE_windowRef:             628,
	NsplParserRULE_correlatorRef:         630,
	NsplParserRULE_inferencerRef:         632,
	NsplParserRULE_wasmRef:               634,
	NsplParserRULE_generatorRef:          636,
	NsplParserRULE_emitterRef:            638,
	NsplParserRULE_placementRef:          640,
	NsplParserRULE_hashMapRef:            642,
	NsplParserRULE_udfRef:                644,
	NsplParserRULE_nodeMember:            646,
	NsplParserRULE_domainRef:             648,
	NsplParserRULE_subscriptionRef:       650,
	NsplParserRULE_nodeRef:               652,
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
	{{355, 355}}, // 20
	{{249, 249}}, // 21
	{{199, 199}}, // 22
	{{354, 354}}, // 23
	{{241, 241}}, // 24
	{{272, 272}}, // 25
	{{178, 178}}, // 26
	{{221, 221}}, // 27
	{{363, 363}}, // 28
	{{365, 365}}, // 29
	{{364, 364}}, // 30
	{{172, 172}}, // 31
	{{223, 223}}, // 32
	{{9, 9}},     // 33
	{{374, 374}}, // 34
	{{373, 373}}, // 35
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
	{{371, 371}},                       // 171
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
	{{162, 162}, {370, 370}},           // 201
	{{378, 380}},                       // 202
	{{370, 370}, {377, 377}},           // 203
	{{371, 376}},                       // 204
	{{7, 7}},                           // 205
	{{173, 173}},                       // 206
	{{85, 85}, {166, 166}, {257, 257}, {354, 355}}, // 207
	{{367, 367}}, // 208
	{{361, 361}}, // 209
	{{362, 362}}, // 210
	{{111, 111}}, // 211
	{{335, 335}}, // 212
	{{336, 336}}, // 213
	{{337, 337}}, // 214
	{{333, 333}}, // 215
	{{334, 334}}, // 216
	{{369, 369}}, // 217
	{{341, 341}}, // 218
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {338, 340}}, // 219
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {342, 352}},   // 220
	{{162, 162}},                         // 221
	{{81, 81}},                           // 222
	{{12, 12}, {59, 59}},                 // 223
	{{153, 153}, {353, 353}},             // 224
	{{353, 353}},                         // 225
	{{85, 85}, {257, 257}, {354, 355}},   // 226
	{{136, 136}},                         // 227
	{{370, 370}},                         // 228
	{{41, 41}},                           // 229
	{{359, 359}},                         // 230
	{{360, 360}},                         // 231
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
	{{152, 152}},                         // 264
	{{67, 67}},                           // 265
	{{138, 138}},                         // 266
	{{215, 215}},                         // 267
	{{46, 46}},                           // 268
	{{147, 147}},                         // 269
	{{70, 70}, {136, 136}},               // 270
	{{47, 47}},                           // 271
	{{88, 88}},                           // 272
	{{120, 120}},                         // 273
	{{174, 174}},                         // 274
	{{57, 57}},                           // 275
	{{248, 248}},                         // 276
	{{82, 82}},                           // 277
	{{68, 68}},                           // 278
	{{150, 150}},                         // 279
	{{317, 317}},                         // 280
	{{320, 320}},                         // 281
	{{101, 101}},                         // 282
	{{301, 301}},                         // 283
	{{294, 294}},                         // 284
	{{274, 274}},                         // 285
	{{255, 255}},                         // 286
	{{169, 169}},                         // 287
	{{44, 44}},                           // 288
	{{102, 102}},                         // 289
	{{244, 244}},                         // 290
	{{196, 196}},                         // 291
	{{78, 78}},                           // 292
	{{195, 195}},                         // 293
	{{192, 192}},                         // 294
	{{30, 30}},                           // 295
	{{227, 227}},                         // 296
	{{31, 31}, {181, 181}},               // 297
	{{194, 194}},                         // 298
	{{165, 165}},                         // 299
	{{314, 314}},                         // 300
	{{327, 327}},                         // 301
	{{295, 295}},                         // 302
	{{310, 310}},                         // 303
	{{305, 305}, {307, 307}},             // 304
	{{316, 316}},                         // 305
	{{290, 290}},                         // 306
	{{132, 132}, {157, 157}, {193, 193}}, // 307
	{{197, 197}, {236, 236}},             // 308
	{{325, 325}},                         // 309
	{{75, 75}, {312, 312}},               // 310
	{{75, 75}, {296, 296}},               // 311
	{{302, 302}},                         // 312
	{{293, 293}},                         // 313
	{{87, 87}},                           // 314
	{{16, 16}, {231, 231}},               // 315
	{{129, 129}},                         // 316
	{{121, 121}},                         // 317
	{{247, 247}},                         // 318
	{{42, 42}},                           // 319
	{{38, 38}},                           // 320
	{{109, 109}},                         // 321
	{{14, 14}, {98, 98}, {218, 218}},     // 322
	{{140, 140}},                         // 323
	{{28, 28}},                           // 324
	{{60, 60}},                           // 325
	{{163, 163}, {269, 269}},             // 326
	{{303, 303}},                         // 327
	{{300, 300}},                         // 328
	{{354, 355}, {359, 381}},             // 329
	{{21, 21}, {151, 151}, {354, 355}, {359, 381}}, // 330
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {333, 337}, {354, 355}, {359, 381}}, // 331
	{{164, 164}, {354, 355}, {359, 381}}, // 332
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 654}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 657}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 684}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 686}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 715}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 726}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 728}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 749}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 754}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 763}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 773}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 775}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 780}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 784}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 794}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 796}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 800}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 802}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 808}}},             // 36 createSchema
	{Rule: 18, Stop: true},                                           // 37 createSchema
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 824}}},             // 38 schemaField
	{Rule: 19, Stop: true},                                           // 39 schemaField
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 837}}},             // 40 fieldModifiers
	{Rule: 20, Stop: true},                                           // 41 fieldModifiers
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 856}}},             // 42 nervixType
	{Rule: 21, Stop: true},                                           // 43 nervixType
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 858}}},             // 44 scalarType
	{Rule: 22, Stop: true},                                           // 45 scalarType
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 860}}},             // 46 dimension
	{Rule: 23, Stop: true},                                           // 47 dimension
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 862}}},             // 48 alterSchema
	{Rule: 24, Stop: true},                                           // 49 alterSchema
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 897}}},             // 50 schemaOperation
	{Rule: 25, Stop: true},                                           // 51 schemaOperation
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 899}}},             // 52 createWireSchema
	{Rule: 26, Stop: true},                                           // 53 createWireSchema
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 938}}},             // 54 wireMode
	{Rule: 27, Stop: true},                                           // 55 wireMode
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 941}}},             // 56 jsonField
	{Rule: 28, Stop: true},                                           // 57 jsonField
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 949}}},             // 58 jsonType
	{Rule: 29, Stop: true},                                           // 59 jsonType
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 951}}},             // 60 avroField
	{Rule: 30, Stop: true},                                           // 61 avroField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 959}}},             // 62 named
	{Rule: 31, Stop: true},                                           // 63 named
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 962}}},             // 64 avroType
	{Rule: 32, Stop: true},                                           // 65 avroType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 964}}},             // 66 alterWireSchema
	{Rule: 33, Stop: true},                                           // 67 alterWireSchema
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1020}}},            // 68 jsonWireOperation
	{Rule: 34, Stop: true},                                           // 69 jsonWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1033}}},            // 70 avroWireOperation
	{Rule: 35, Stop: true},                                           // 71 avroWireOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1056}}},            // 72 wireOperation
	{Rule: 36, Stop: true},                                           // 73 wireOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1058}}},            // 74 createCodec
	{Rule: 37, Stop: true},                                           // 75 createCodec
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1069}}},            // 76 jsonCodec
	{Rule: 38, Stop: true},                                           // 77 jsonCodec
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1079}}},            // 78 cborCodec
	{Rule: 39, Stop: true},                                           // 79 cborCodec
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1089}}},            // 80 avroCodec
	{Rule: 40, Stop: true},                                           // 81 avroCodec
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1099}}},            // 82 jaqCodec
	{Rule: 41, Stop: true},                                           // 83 jaqCodec
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1107}}},            // 84 protobufCodec
	{Rule: 42, Stop: true},                                           // 85 protobufCodec
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1120}}},            // 86 syslogCodec
	{Rule: 43, Stop: true},                                           // 87 syslogCodec
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1125}}},            // 88 codecJaq
	{Rule: 44, Stop: true},                                           // 89 codecJaq
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1138}}},            // 90 onIngestion
	{Rule: 45, Stop: true},                                           // 91 onIngestion
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1142}}},            // 92 onEmitting
	{Rule: 46, Stop: true},                                           // 93 onEmitting
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1146}}},            // 94 jaqFuel
	{Rule: 47, Stop: true},                                           // 95 jaqFuel
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1150}}},            // 96 codecEncode
	{Rule: 48, Stop: true},                                           // 97 codecEncode
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1162}}},            // 98 encodeRule
	{Rule: 49, Stop: true},                                           // 99 encodeRule
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1166}}},            // 100 createResource
	{Rule: 50, Stop: true},                                           // 101 createResource
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1169}}},            // 102 uploadResource
	{Rule: 51, Stop: true},                                           // 103 uploadResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1175}}},            // 104 rebindResource
	{Rule: 52, Stop: true},                                           // 105 rebindResource
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1208}}},            // 106 rebindUser
	{Rule: 53, Stop: true},                                           // 107 rebindUser
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1210}}},            // 108 createVhost
	{Rule: 54, Stop: true},                                           // 109 createVhost
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1223}}},            // 110 withTls
	{Rule: 55, Stop: true},                                           // 111 withTls
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1229}}},            // 112 createEndpoint
	{Rule: 56, Stop: true},                                           // 113 createEndpoint
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1243}}},            // 114 withSignaling
	{Rule: 57, Stop: true},                                           // 115 withSignaling
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1248}}},            // 116 path
	{Rule: 58, Stop: true},                                           // 117 path
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1250}}},            // 118 createSignaling
	{Rule: 59, Stop: true},                                           // 119 createSignaling
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1289}}},            // 120 signalingFormat
	{Rule: 60, Stop: true},                                           // 121 signalingFormat
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1307}}},            // 122 signalingStep
	{Rule: 61, Stop: true},                                           // 123 signalingStep
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1309}}},            // 124 capture
	{Rule: 62, Stop: true},                                           // 125 capture
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1312}}},            // 126 failJaq
	{Rule: 63, Stop: true},                                           // 127 failJaq
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1316}}},            // 128 programs
	{Rule: 64, Stop: true},                                           // 129 programs
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1324}}},            // 130 createBranch
	{Rule: 65, Stop: true},                                           // 131 createBranch
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1333}}},            // 132 branchLimit
	{Rule: 66, Stop: true},                                           // 133 branchLimit
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1339}}},            // 134 createRelay
	{Rule: 67, Stop: true},                                           // 135 createRelay
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1351}}},            // 136 materializedState
	{Rule: 68, Stop: true},                                           // 137 materializedState
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1358}}},            // 138 alterRelay
	{Rule: 69, Stop: true},                                           // 139 alterRelay
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1385}}},            // 140 relayOperation
	{Rule: 70, Stop: true},                                           // 141 relayOperation
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1387}}},            // 142 createClient
	{Rule: 71, Stop: true},                                           // 143 createClient
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1420}}},            // 144 clientType
	{Rule: 72, Stop: true},                                           // 145 clientType
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1422}}},            // 146 mount
	{Rule: 73, Stop: true},                                           // 147 mount
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1427}}},            // 148 createPlacement
	{Rule: 74, Stop: true},                                           // 149 createPlacement
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1438}}},            // 150 nodeMembers
	{Rule: 75, Stop: true},                                           // 151 nodeMembers
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1446}}},            // 152 nodeTargets
	{Rule: 76, Stop: true},                                           // 153 nodeTargets
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1454}}},            // 154 alterPlacement
	{Rule: 77, Stop: true},                                           // 155 alterPlacement
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1481}}},            // 156 placementOperation
	{Rule: 78, Stop: true},                                           // 157 placementOperation
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1483}}},            // 158 createHashMap
	{Rule: 79, Stop: true},                                           // 159 createHashMap
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1496}}},            // 160 lookup
	{Rule: 80, Stop: true},                                           // 161 lookup
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1501}}},            // 162 createUdf
	{Rule: 81, Stop: true},                                           // 163 createUdf
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1527}}},            // 164 udfArgument
	{Rule: 82, Stop: true},                                           // 165 udfArgument
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1532}}},            // 166 createSubscription
	{Rule: 83, Stop: true},                                           // 167 createSubscription
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1545}}},            // 168 sampleRate
	{Rule: 84, Stop: true},                                           // 169 sampleRate
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1550}}},            // 170 deleteSubscription
	{Rule: 85, Stop: true},                                           // 171 deleteSubscription
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1554}}},            // 172 dropStatement
	{Rule: 86, Stop: true},                                           // 173 dropStatement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1559}}},            // 174 showStatement
	{Rule: 87, Stop: true},                                           // 175 showStatement
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1637}}},            // 176 modelRef
	{Rule: 88, Stop: true},                                           // 177 modelRef
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1639}}},            // 178 describeStatement
	{Rule: 89, Stop: true},                                           // 179 describeStatement
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1698}}},            // 180 describedModel
	{Rule: 90, Stop: true},                                           // 181 describedModel
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1700}}},            // 182 branchBindings
	{Rule: 91, Stop: true},                                           // 183 branchBindings
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1714}}},            // 184 branchBinding
	{Rule: 92, Stop: true},                                           // 185 branchBinding
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1718}}},            // 186 describeTransaction
	{Rule: 93, Stop: true},                                           // 187 describeTransaction
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1729}}},            // 188 formatSelector
	{Rule: 94, Stop: true},                                           // 189 formatSelector
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1732}}},            // 190 cordonNode
	{Rule: 95, Stop: true},                                           // 191 cordonNode
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1736}}},            // 192 uncordonNode
	{Rule: 96, Stop: true},                                           // 193 uncordonNode
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1740}}},            // 194 drainNode
	{Rule: 97, Stop: true},                                           // 195 drainNode
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1744}}},            // 196 dropNode
	{Rule: 98, Stop: true},                                           // 197 dropNode
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1747}}},            // 198 relocate
	{Rule: 99, Stop: true},                                           // 199 relocate
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1756}}},           // 200 relocation
	{Rule: 100, Stop: true},                                          // 201 relocation
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1774}}},           // 202 members
	{Rule: 101, Stop: true},                                          // 203 members
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1782}}},           // 204 preferences
	{Rule: 102, Stop: true},                                          // 205 preferences
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1814}}},           // 206 member
	{Rule: 103, Stop: true},                                          // 207 member
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1816}}},           // 208 useDomain
	{Rule: 104, Stop: true},                                          // 209 useDomain
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1819}}},           // 210 listDomains
	{Rule: 105, Stop: true},                                          // 211 listDomains
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1822}}},           // 212 begin
	{Rule: 106, Stop: true},                                          // 213 begin
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1824}}},           // 214 commit
	{Rule: 107, Stop: true},                                          // 215 commit
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1826}}},           // 216 revert
	{Rule: 108, Stop: true},                                          // 217 revert
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1828}}},           // 218 attachTransaction
	{Rule: 109, Stop: true},                                          // 219 attachTransaction
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1832}}},           // 220 backup
	{Rule: 110, Stop: true},                                          // 221 backup
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1882}}},           // 222 restore
	{Rule: 111, Stop: true},                                          // 223 restore
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 1886}}},           // 224 restoreOptions
	{Rule: 112, Stop: true},                                          // 225 restoreOptions
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1899}}},           // 226 expr
	{Rule: 113, Stop: true},                                          // 227 expr
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 1935}}},           // 228 primary
	{Rule: 114, Stop: true},                                          // 229 primary
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 1937}}},           // 230 literal
	{Rule: 115, Stop: true},                                          // 231 literal
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 1939}}},           // 232 udfCall
	{Rule: 116, Stop: true},                                          // 233 udfCall
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 1946}}},           // 234 call
	{Rule: 117, Stop: true},                                          // 235 call
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 1951}}},           // 236 functionName
	{Rule: 118, Stop: true},                                          // 237 functionName
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1964}}},           // 238 arguments
	{Rule: 119, Stop: true},                                          // 239 arguments
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1966}}},           // 240 array
	{Rule: 120, Stop: true},                                          // 241 array
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1980}}},           // 242 ifExpr
	{Rule: 121, Stop: true},                                          // 243 ifExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1988}}},           // 244 caseExpr
	{Rule: 122, Stop: true},                                          // 245 caseExpr
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2003}}},           // 246 caseOperand
	{Rule: 123, Stop: true},                                          // 247 caseOperand
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2005}}},           // 248 whenArm
	{Rule: 124, Stop: true},                                          // 249 whenArm
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2016}}},           // 250 fieldRef
	{Rule: 125, Stop: true},                                          // 251 fieldRef
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2018}}},           // 252 stateRef
	{Rule: 126, Stop: true},                                          // 253 stateRef
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2024}}},           // 254 fieldName
	{Rule: 127, Stop: true},                                          // 255 fieldName
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2026}}},           // 256 scope
	{Rule: 128, Stop: true},                                          // 257 scope
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2028}}},           // 258 castType
	{Rule: 129, Stop: true},                                          // 259 castType
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2030}}},           // 260 ifNotExists
	{Rule: 130, Stop: true},                                          // 261 ifNotExists
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2034}}},           // 262 attachment
	{Rule: 131, Stop: true},                                          // 263 attachment
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2036}}},           // 264 count
	{Rule: 132, Stop: true},                                          // 265 count
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2038}}},           // 266 unsigned
	{Rule: 133, Stop: true},                                          // 267 unsigned
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2040}}},           // 268 duration
	{Rule: 134, Stop: true},                                          // 269 duration
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2043}}},           // 270 durationUnit
	{Rule: 135, Stop: true},                                          // 271 durationUnit
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2045}}},           // 272 byteSize
	{Rule: 136, Stop: true},                                          // 273 byteSize
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2048}}},           // 274 byteUnit
	{Rule: 137, Stop: true},                                          // 275 byteUnit
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2052}}},           // 276 externalName
	{Rule: 138, Stop: true},                                          // 277 externalName
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2054}}},           // 278 literalValue
	{Rule: 139, Stop: true},                                          // 279 literalValue
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2056}}},           // 280 resourceBinding
	{Rule: 140, Stop: true},                                          // 281 resourceBinding
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2061}}},           // 282 versionSelector
	{Rule: 141, Stop: true},                                          // 283 versionSelector
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2075}}},           // 284 hostName
	{Rule: 142, Stop: true},                                          // 285 hostName
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2077}}},           // 286 hostLabel
	{Rule: 143, Stop: true},                                          // 287 hostLabel
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2094}}},           // 288 hostAtom
	{Rule: 144, Stop: true},                                          // 289 hostAtom
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2096}}},           // 290 configBlock
	{Rule: 145, Stop: true},                                          // 291 configBlock
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2113}}},           // 292 configEntry
	{Rule: 146, Stop: true},                                          // 293 configEntry
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2120}}},           // 294 configValue
	{Rule: 147, Stop: true},                                          // 295 configValue
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2122}}},           // 296 inputs
	{Rule: 148, Stop: true},                                          // 297 inputs
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2133}}},           // 298 input
	{Rule: 149, Stop: true},                                          // 299 input
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2137}}},           // 300 collect
	{Rule: 150, Stop: true},                                          // 301 collect
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2146}}},           // 302 filter
	{Rule: 151, Stop: true},                                          // 303 filter
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2149}}},           // 304 whereClause
	{Rule: 152, Stop: true},                                          // 305 whereClause
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2156}}},           // 306 branching
	{Rule: 153, Stop: true},                                          // 307 branching
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2158}}},           // 308 stateDependency
	{Rule: 154, Stop: true},                                          // 309 stateDependency
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2181}}},           // 310 statePolicy
	{Rule: 155, Stop: true},                                          // 311 statePolicy
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2185}}},           // 312 defaultSet
	{Rule: 156, Stop: true},                                          // 313 defaultSet
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2191}}},           // 314 construction
	{Rule: 157, Stop: true},                                          // 315 construction
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2202}}},           // 316 inherit
	{Rule: 158, Stop: true},                                          // 317 inherit
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2225}}},           // 318 inheritItem
	{Rule: 159, Stop: true},                                          // 319 inheritItem
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2230}}},           // 320 setClause
	{Rule: 160, Stop: true},                                          // 321 setClause
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2239}}},           // 322 assignment
	{Rule: 161, Stop: true},                                          // 323 assignment
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2247}}},           // 324 setTarget
	{Rule: 162, Stop: true},                                          // 325 setTarget
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2249}}},           // 326 invokeClause
	{Rule: 163, Stop: true},                                          // 327 invokeClause
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2258}}},           // 328 invocation
	{Rule: 164, Stop: true},                                          // 329 invocation
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2263}}},           // 330 flush
	{Rule: 165, Stop: true},                                          // 331 flush
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2274}}},           // 332 retry
	{Rule: 166, Stop: true},                                          // 333 retry
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2281}}},           // 334 ackTimeout
	{Rule: 167, Stop: true},                                          // 335 ackTimeout
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2289}}},           // 336 ackWindow
	{Rule: 168, Stop: true},                                          // 337 ackWindow
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2291}}},           // 338 messageError
	{Rule: 169, Stop: true},                                          // 339 messageError
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2310}}},           // 340 errorSet
	{Rule: 170, Stop: true},                                          // 341 errorSet
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2314}}},           // 342 generalError
	{Rule: 171, Stop: true},                                          // 343 generalError
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2319}}},           // 344 route
	{Rule: 172, Stop: true},                                          // 345 route
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2325}}},           // 346 entryRoute
	{Rule: 173, Stop: true},                                          // 347 entryRoute
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2347}}},           // 348 entryBranch
	{Rule: 174, Stop: true},                                          // 349 entryBranch
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2353}}},           // 350 branchSet
	{Rule: 175, Stop: true},                                          // 351 branchSet
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2358}}},           // 352 setRoute
	{Rule: 176, Stop: true},                                          // 353 setRoute
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2367}}},           // 354 windowRoute
	{Rule: 177, Stop: true},                                          // 355 windowRoute
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2375}}},           // 356 wasmRoute
	{Rule: 178, Stop: true},                                          // 357 wasmRoute
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2385}}},           // 358 createReingestor
	{Rule: 179, Stop: true},                                          // 359 createReingestor
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2403}}},           // 360 alterReingestor
	{Rule: 180, Stop: true},                                          // 361 alterReingestor
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2417}}},           // 362 reingestorOperation
	{Rule: 181, Stop: true},                                          // 363 reingestorOperation
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2447}}},           // 364 nodeOperation
	{Rule: 182, Stop: true},                                          // 365 nodeOperation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2473}}},           // 366 inputOperation
	{Rule: 183, Stop: true},                                          // 367 inputOperation
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2475}}},           // 368 createJunction
	{Rule: 184, Stop: true},                                          // 369 createJunction
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2494}}},           // 370 createDeduplicator
	{Rule: 185, Stop: true},                                          // 371 createDeduplicator
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2515}}},           // 372 deduplicateOn
	{Rule: 186, Stop: true},                                          // 373 deduplicateOn
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2525}}},           // 374 maxTime
	{Rule: 187, Stop: true},                                          // 375 maxTime
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2529}}},           // 376 createReorderer
	{Rule: 188, Stop: true},                                          // 377 createReorderer
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2550}}},           // 378 orderBy
	{Rule: 189, Stop: true},                                          // 379 orderBy
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2565}}},           // 380 processorOperation
	{Rule: 190, Stop: true},                                          // 381 processorOperation
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2567}}},           // 382 alterJunction
	{Rule: 191, Stop: true},                                          // 383 alterJunction
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2577}}},           // 384 alterDeduplicator
	{Rule: 192, Stop: true},                                          // 385 alterDeduplicator
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2592}}},           // 386 deduplicatorOperation
	{Rule: 193, Stop: true},                                          // 387 deduplicatorOperation
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2594}}},           // 388 alterReorderer
	{Rule: 194, Stop: true},                                          // 389 alterReorderer
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2609}}},           // 390 reordererOperation
	{Rule: 195, Stop: true},                                          // 391 reordererOperation
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2611}}},           // 392 createWindow
	{Rule: 196, Stop: true},                                          // 393 createWindow
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2632}}},           // 394 windowExtent
	{Rule: 197, Stop: true},                                          // 395 windowExtent
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2645}}},           // 396 windowBounds
	{Rule: 198, Stop: true},                                          // 397 windowBounds
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2647}}},           // 398 messageBound
	{Rule: 199, Stop: true},                                          // 399 messageBound
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2650}}},           // 400 durationBound
	{Rule: 200, Stop: true},                                          // 401 durationBound
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2653}}},           // 402 createCorrelator
	{Rule: 201, Stop: true},                                          // 403 createCorrelator
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2688}}},           // 404 timeoutAction
	{Rule: 202, Stop: true},                                          // 405 timeoutAction
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2690}}},           // 406 createInferencer
	{Rule: 203, Stop: true},                                          // 407 createInferencer
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2742}}},           // 408 tensorInput
	{Rule: 204, Stop: true},                                          // 409 tensorInput
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2746}}},           // 410 tensorDeclaration
	{Rule: 205, Stop: true},                                          // 411 tensorDeclaration
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2768}}},           // 412 tensorDimension
	{Rule: 206, Stop: true},                                          // 413 tensorDimension
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2770}}},           // 414 createWasm
	{Rule: 207, Stop: true},                                          // 415 createWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2811}}},           // 416 resetWasm
	{Rule: 208, Stop: true},                                          // 417 resetWasm
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2840}}},           // 418 branchValue
	{Rule: 209, Stop: true},                                          // 419 branchValue
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2847}}},           // 420 signedLiteral
	{Rule: 210, Stop: true},                                          // 421 signedLiteral
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2849}}},           // 422 number
	{Rule: 211, Stop: true},                                          // 423 number
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 2851}}},           // 424 createGenerator
	{Rule: 212, Stop: true},                                          // 425 createGenerator
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2865}}},           // 426 alterGenerator
	{Rule: 213, Stop: true},                                          // 427 alterGenerator
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2891}}},           // 428 generatorOperation
	{Rule: 214, Stop: true},                                          // 429 generatorOperation
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2894}}},           // 430 createIngestor
	{Rule: 215, Stop: true},                                          // 431 createIngestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2913}}},           // 432 ingestError
	{Rule: 216, Stop: true},                                          // 433 ingestError
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 2921}}},           // 434 generalRoute
	{Rule: 217, Stop: true},                                          // 435 generalRoute
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2947}}},           // 436 ingestOrigin
	{Rule: 218, Stop: true},                                          // 437 ingestOrigin
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 2949}}},           // 438 timestamp
	{Rule: 219, Stop: true},                                          // 439 timestamp
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2968}}},           // 440 ingestSource
	{Rule: 220, Stop: true},                                          // 441 ingestSource
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2970}}},           // 442 kafkaSource
	{Rule: 221, Stop: true},                                          // 443 kafkaSource
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2987}}},           // 444 kafkaOffset
	{Rule: 222, Stop: true},                                          // 445 kafkaOffset
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 2989}}},           // 446 natsSource
	{Rule: 223, Stop: true},                                          // 447 natsSource
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3000}}},           // 448 endpointSource
	{Rule: 224, Stop: true},                                          // 449 endpointSource
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3012}}},           // 450 httpSource
	{Rule: 225, Stop: true},                                          // 451 httpSource
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3017}}},           // 452 prometheusSource
	{Rule: 226, Stop: true},                                          // 453 prometheusSource
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3024}}},           // 454 pulsarSource
	{Rule: 227, Stop: true},                                          // 455 pulsarSource
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3036}}},           // 456 rabbitmqSource
	{Rule: 228, Stop: true},                                          // 457 rabbitmqSource
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3046}}},           // 458 sqsSource
	{Rule: 229, Stop: true},                                          // 459 sqsSource
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3056}}},           // 460 redisSource
	{Rule: 230, Stop: true},                                          // 461 redisSource
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3064}}},           // 462 mqttSource
	{Rule: 231, Stop: true},                                          // 463 mqttSource
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3082}}},           // 464 zeromqSource
	{Rule: 232, Stop: true},                                          // 465 zeromqSource
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3087}}},           // 466 websocketsSource
	{Rule: 233, Stop: true},                                          // 467 websocketsSource
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3092}}},           // 468 syslogSource
	{Rule: 234, Stop: true},                                          // 469 syslogSource
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3097}}},           // 470 clientSource
	{Rule: 235, Stop: true},                                          // 471 clientSource
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3106}}},           // 472 instances
	{Rule: 236, Stop: true},                                          // 473 instances
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3112}}},           // 474 logMode
	{Rule: 237, Stop: true},                                          // 475 logMode
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3116}}},           // 476 mqttMode
	{Rule: 238, Stop: true},                                          // 477 mqttMode
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3118}}},           // 478 ackParallel
	{Rule: 239, Stop: true},                                          // 479 ackParallel
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3128}}},           // 480 ackSequential
	{Rule: 240, Stop: true},                                          // 481 ackSequential
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3133}}},           // 482 noAckParallel
	{Rule: 241, Stop: true},                                          // 483 noAckParallel
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3136}}},           // 484 noAckSequential
	{Rule: 242, Stop: true},                                          // 485 noAckSequential
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3139}}},           // 486 quiesce
	{Rule: 243, Stop: true},                                          // 487 quiesce
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3159}}},           // 488 quiesceMode
	{Rule: 244, Stop: true},                                          // 489 quiesceMode
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3180}}},           // 490 ingestorEntity
	{Rule: 245, Stop: true},                                          // 491 ingestorEntity
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3183}}},           // 492 alterIngestor
	{Rule: 246, Stop: true},                                          // 493 alterIngestor
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3233}}},           // 494 ingestorOperation
	{Rule: 247, Stop: true},                                          // 495 ingestorOperation
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3235}}},           // 496 createEmitter
	{Rule: 248, Stop: true},                                          // 497 createEmitter
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3277}}},           // 498 emitTarget
	{Rule: 249, Stop: true},                                          // 499 emitTarget
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3289}}},           // 500 codecSink
	{Rule: 250, Stop: true},                                          // 501 codecSink
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3291}}},           // 502 kafkaSink
	{Rule: 251, Stop: true},                                          // 503 kafkaSink
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3298}}},           // 504 natsSink
	{Rule: 252, Stop: true},                                          // 505 natsSink
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3305}}},           // 506 pulsarSink
	{Rule: 253, Stop: true},                                          // 507 pulsarSink
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3312}}},           // 508 rabbitmqSink
	{Rule: 254, Stop: true},                                          // 509 rabbitmqSink
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3319}}},           // 510 redisSink
	{Rule: 255, Stop: true},                                          // 511 redisSink
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3327}}},           // 512 mqttSink
	{Rule: 256, Stop: true},                                          // 513 mqttSink
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3334}}},           // 514 zeromqSink
	{Rule: 257, Stop: true},                                          // 515 zeromqSink
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3339}}},           // 516 sqsSink
	{Rule: 258, Stop: true},                                          // 517 sqsSink
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3349}}},           // 518 fifoGroup
	{Rule: 259, Stop: true},                                          // 519 fifoGroup
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3356}}},           // 520 sqsSinkMode
	{Rule: 260, Stop: true},                                          // 521 sqsSinkMode
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3372}}},           // 522 sqsQueue
	{Rule: 261, Stop: true},                                          // 523 sqsQueue
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3374}}},           // 524 sentrySink
	{Rule: 262, Stop: true},                                          // 525 sentrySink
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3379}}},           // 526 syslogSink
	{Rule: 263, Stop: true},                                          // 527 syslogSink
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3384}}},           // 528 noAckMode
	{Rule: 264, Stop: true},                                          // 529 noAckMode
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3387}}},           // 530 ackMode
	{Rule: 265, Stop: true},                                          // 531 ackMode
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3394}}},           // 532 brokerMode
	{Rule: 266, Stop: true},                                          // 533 brokerMode
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3396}}},           // 534 mqttSinkMode
	{Rule: 267, Stop: true},                                          // 535 mqttSinkMode
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3405}}},           // 536 natsSinkMode
	{Rule: 268, Stop: true},                                          // 537 natsSinkMode
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3412}}},           // 538 rowSink
	{Rule: 269, Stop: true},                                          // 539 rowSink
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3414}}},           // 540 clickhouseSink
	{Rule: 270, Stop: true},                                          // 541 clickhouseSink
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3423}}},           // 542 postgresSink
	{Rule: 271, Stop: true},                                          // 543 postgresSink
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3440}}},           // 544 mysqlSink
	{Rule: 272, Stop: true},                                          // 545 mysqlSink
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3454}}},           // 546 mongodbSink
	{Rule: 273, Stop: true},                                          // 547 mongodbSink
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3470}}},           // 548 icebergSink
	{Rule: 274, Stop: true},                                          // 549 icebergSink
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3483}}},           // 550 conflictAction
	{Rule: 275, Stop: true},                                          // 551 conflictAction
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3486}}},           // 552 valuesMap
	{Rule: 276, Stop: true},                                          // 553 valuesMap
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3501}}},           // 554 valueItem
	{Rule: 277, Stop: true},                                          // 555 valueItem
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3505}}},           // 556 conflictTarget
	{Rule: 278, Stop: true},                                          // 557 conflictTarget
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3519}}},           // 558 maxBatch
	{Rule: 279, Stop: true},                                          // 559 maxBatch
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3524}}},           // 560 commitPolicy
	{Rule: 280, Stop: true},                                          // 561 commitPolicy
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3531}}},           // 562 httpSink
	{Rule: 281, Stop: true},                                          // 563 httpSink
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3540}}},           // 564 requestMode
	{Rule: 282, Stop: true},                                          // 565 requestMode
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3543}}},           // 566 clientSink
	{Rule: 283, Stop: true},                                          // 567 clientSink
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3549}}},           // 568 clientBatch
	{Rule: 284, Stop: true},                                          // 569 clientBatch
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3557}}},           // 570 alterEmitter
	{Rule: 285, Stop: true},                                          // 571 alterEmitter
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3598}}},           // 572 emitterOperation
	{Rule: 286, Stop: true},                                          // 573 emitterOperation
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3606}}},           // 574 anySinkMode
	{Rule: 287, Stop: true},                                          // 575 anySinkMode
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3608}}},           // 576 word
	{Rule: 288, Stop: true},                                          // 577 word
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3610}}},           // 578 name
	{Rule: 289, Stop: true},                                          // 579 name
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3612}}},           // 580 relayName
	{Rule: 290, Stop: true},                                          // 581 relayName
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3614}}},           // 582 ident
	{Rule: 291, Stop: true},                                          // 583 ident
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3616}}},           // 584 instantWord
	{Rule: 292, Stop: true},                                          // 585 instantWord
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3618}}},           // 586 freshName
	{Rule: 293, Stop: true},                                          // 587 freshName
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3620}}},           // 588 freshRelay
	{Rule: 294, Stop: true},                                          // 589 freshRelay
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3622}}},           // 590 freshField
	{Rule: 295, Stop: true},                                          // 591 freshField
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 3624}}},           // 592 field
	{Rule: 296, Stop: true},                                          // 593 field
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 3626}}},           // 594 schemaRef
	{Rule: 297, Stop: true},                                          // 595 schemaRef
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 3628}}},           // 596 jsonWireSchemaRef
	{Rule: 298, Stop: true},                                          // 597 jsonWireSchemaRef
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3630}}},           // 598 cborWireSchemaRef
	{Rule: 299, Stop: true},                                          // 599 cborWireSchemaRef
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 3632}}},           // 600 avroWireSchemaRef
	{Rule: 300, Stop: true},                                          // 601 avroWireSchemaRef
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3634}}},           // 602 codecRef
	{Rule: 301, Stop: true},                                          // 603 codecRef
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 3636}}},           // 604 resourceRef
	{Rule: 302, Stop: true},                                          // 605 resourceRef
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 3638}}},           // 606 clientRef
	{Rule: 303, Stop: true},                                          // 607 clientRef
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 3640}}},           // 608 vhostRef
	{Rule: 304, Stop: true},                                          // 609 vhostRef
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 3642}}},           // 610 endpointRef
	{Rule: 305, Stop: true},                                          // 611 endpointRef
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 3644}}},           // 612 signalingRef
	{Rule: 306, Stop: true},                                          // 613 signalingRef
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 3646}}},           // 614 branchRef
	{Rule: 307, Stop: true},                                          // 615 branchRef
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3648}}},           // 616 relayRef
	{Rule: 308, Stop: true},                                          // 617 relayRef
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 3650}}},           // 618 ingestorRef
	{Rule: 309, Stop: true},                                          // 619 ingestorRef
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 3652}}},           // 620 reingestorRef
	{Rule: 310, Stop: true},                                          // 621 reingestorRef
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 3654}}},           // 622 junctionRef
	{Rule: 311, Stop: true},                                          // 623 junctionRef
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 3656}}},           // 624 deduplicatorRef
	{Rule: 312, Stop: true},                                          // 625 deduplicatorRef
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 3658}}},           // 626 reordererRef
	{Rule: 313, Stop: true},                                          // 627 reordererRef
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 3660}}},           // 628 windowRef
	{Rule: 314, Stop: true},                                          // 629 windowRef
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 3662}}},           // 630 correlatorRef
	{Rule: 315, Stop: true},                                          // 631 correlatorRef
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 3664}}},           // 632 inferencerRef
	{Rule: 316, Stop: true},                                          // 633 inferencerRef
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 3666}}},           // 634 wasmRef
	{Rule: 317, Stop: true},                                          // 635 wasmRef
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 3668}}},           // 636 generatorRef
	{Rule: 318, Stop: true},                                          // 637 generatorRef
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 3670}}},           // 638 emitterRef
	{Rule: 319, Stop: true},                                          // 639 emitterRef
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 3672}}},           // 640 placementRef
	{Rule: 320, Stop: true},                                          // 641 placementRef
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 3674}}},           // 642 hashMapRef
	{Rule: 321, Stop: true},                                          // 643 hashMapRef
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 3676}}},           // 644 udfRef
	{Rule: 322, Stop: true},                                          // 645 udfRef
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 3678}}},           // 646 nodeMember
	{Rule: 323, Stop: true},                                          // 647 nodeMember
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 3680}}},           // 648 domainRef
	{Rule: 324, Stop: true},                                          // 649 domainRef
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 3682}}},           // 650 subscriptionRef
	{Rule: 325, Stop: true},                                          // 651 subscriptionRef
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 3684}}},           // 652 nodeRef
	{Rule: 326, Stop: true},                                          // 653 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 655, Callee: 2}}},   // 654 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 656, Set: 0}}},    // 655 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 656 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 658, Callee: 113}}}, // 657 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 659, Set: 0}}},    // 658 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 659 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 3}}},   // 660 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 6}}},   // 661 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 86}}},  // 662 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 87}}},  // 663 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 89}}},  // 664 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 12}}},  // 665 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 16}}},  // 666 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 104}}}, // 667 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 105}}}, // 668 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 106}}}, // 669 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 107}}}, // 670 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 108}}}, // 671 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 85}}},  // 672 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 109}}}, // 673 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 51}}},  // 674 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 52}}},  // 675 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 208}}}, // 676 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 80}}},  // 677 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 95}}},  // 678 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 96}}},  // 679 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 97}}},  // 680 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 99}}},  // 681 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 110}}}, // 682 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 685, Callee: 111}}}, // 683 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 660}, {Kind: Step, Target: 661}, {Kind: Step, Target: 662}, {Kind: Step, Target: 663}, {Kind: Step, Target: 664}, {Kind: Step, Target: 665}, {Kind: Step, Target: 666}, {Kind: Step, Target: 667}, {Kind: Step, Target: 668}, {Kind: Step, Target: 669}, {Kind: Step, Target: 670}, {Kind: Step, Target: 671}, {Kind: Step, Target: 672}, {Kind: Step, Target: 673}, {Kind: Step, Target: 674}, {Kind: Step, Target: 675}, {Kind: Step, Target: 676}, {Kind: Step, Target: 677}, {Kind: Step, Target: 678}, {Kind: Step, Target: 679}, {Kind: Step, Target: 680}, {Kind: Step, Target: 681}, {Kind: Step, Target: 682}, {Kind: Step, Target: 683}}}, // 684 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                              // 685 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 692, Set: 1}}},                  // 686 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 689, Callee: 130}}},               // 687 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 687}, {Kind: Step, Target: 689}}}, // 688 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 690}}},                            // 689 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 693, Callee: 4}}},                 // 690 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 693, Callee: 83}}},                // 691 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 688}, {Kind: Step, Target: 691}}}, // 692 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                              // 693 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 716, Callee: 7}}},                 // 694 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 716, Callee: 17}}},                // 695 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 716, Callee: 18}}},                // 696 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 716, Callee: 26}}},                // 697 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 716, Callee: 37}}},                // 698 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 716, Callee: 71}}},                // 699 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 716, Callee: 54}}},                // 700 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 716, Callee: 56}}},                // 701 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 716, Callee: 59}}},                // 702 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 716, Callee: 65}}},                // 703 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 716, Callee: 67}}},                // 704 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 716, Callee: 215}}},               // 705 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 708, Callee: 131}}},               // 706 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 706}, {Kind: Step, Target: 708}}}, // 707 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 709}}},                            // 708 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 716, Callee: 5}}},                 // 709 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 716, Callee: 212}}},               // 710 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 716, Callee: 50}}},                // 711 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 716, Callee: 74}}},                // 712 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 716, Callee: 79}}},                // 713 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 716, Callee: 81}}},                // 714 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 694}, {Kind: Step, Target: 695}, {Kind: Step, Target: 696}, {Kind: Step, Target: 697}, {Kind: Step, Target: 698}, {Kind: Step, Target: 699}, {Kind: Step, Target: 700}, {Kind: Step, Target: 701}, {Kind: Step, Target: 702}, {Kind: Step, Target: 703}, {Kind: Step, Target: 704}, {Kind: Step, Target: 705}, {Kind: Step, Target: 707}, {Kind: Step, Target: 710}, {Kind: Step, Target: 711}, {Kind: Step, Target: 712}, {Kind: Step, Target: 713}, {Kind: Step, Target: 714}}}, // 715 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 716 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 727, Callee: 179}}}, // 717 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 727, Callee: 184}}}, // 718 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 727, Callee: 185}}}, // 719 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 727, Callee: 188}}}, // 720 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 727, Callee: 196}}}, // 721 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 727, Callee: 201}}}, // 722 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 727, Callee: 203}}}, // 723 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 727, Callee: 207}}}, // 724 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 727, Callee: 248}}}, // 725 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 717}, {Kind: Step, Target: 718}, {Kind: Step, Target: 719}, {Kind: Step, Target: 720}, {Kind: Step, Target: 721}, {Kind: Step, Target: 722}, {Kind: Step, Target: 723}, {Kind: Step, Target: 724}, {Kind: Step, Target: 725}}}, // 726 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 727 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 741, Set: 2}}},    // 728 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 742, Callee: 11}}},  // 729 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 742, Callee: 24}}},  // 730 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 742, Callee: 33}}},  // 731 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 742, Callee: 69}}},  // 732 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 742, Callee: 246}}}, // 733 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 742, Callee: 180}}}, // 734 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 742, Callee: 191}}}, // 735 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 742, Callee: 192}}}, // 736 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 742, Callee: 194}}}, // 737 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 742, Callee: 213}}}, // 738 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 742, Callee: 285}}}, // 739 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 742, Callee: 77}}},  // 740 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 729}, {Kind: Step, Target: 730}, {Kind: Step, Target: 731}, {Kind: Step, Target: 732}, {Kind: Step, Target: 733}, {Kind: Step, Target: 734}, {Kind: Step, Target: 735}, {Kind: Step, Target: 736}, {Kind: Step, Target: 737}, {Kind: Step, Target: 738}, {Kind: Step, Target: 739}, {Kind: Step, Target: 740}}}, // 741 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 742 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 745, Set: 3}}},                                                                             // 743 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 743}, {Kind: Step, Target: 745}}},                                                            // 744 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 746}}},                                                                                       // 745 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 747, Set: 4}}},                                                                             // 746 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 750, Callee: 293}}},                                                                          // 747 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 750, Callee: 8}}},                                                                            // 748 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 744}, {Kind: Step, Target: 748}}},                                                            // 749 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 752}}},                                                                                       // 750 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 753, Callee: 9}}},                                                                            // 751 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 751}, {Kind: Step, Target: 753}}},                                                            // 752 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 753 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 755, Set: 5}}},                                                                             // 754 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 756, Set: 4}}},                                                                             // 755 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 757, Callee: 293}}},                                                                          // 756 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 758, Set: 6}}},                                                                             // 757 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 759, Set: 7}}},                                                                             // 758 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 760, Callee: 134}}},                                                                          // 759 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 761, Set: 8}}},                                                                             // 760 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 762, Callee: 134}}},                                                                          // 761 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 762 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 764, Set: 9}}},                                                                             // 763 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 765, Callee: 10}}},                                                                           // 764 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 765 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 767, Set: 10}}},                                                                           // 766 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 774, Set: 11}}},                                                                           // 767 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 769, Set: 12}}},                                                                           // 768 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 774, Set: 11}}},                                                                           // 769 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 774, Set: 13}}},                                                                           // 770 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 772, Set: 14}}},                                                                           // 771 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 774, Set: 15}}},                                                                           // 772 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 766}, {Kind: Step, Target: 768}, {Kind: Step, Target: 770}, {Kind: Step, Target: 771}}},     // 773 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 774 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 776, Set: 4}}},                                                                            // 775 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 777, Set: 16}}},                                                                           // 776 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 778, Set: 9}}},                                                                            // 777 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 779, Callee: 10}}},                                                                          // 778 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 779 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 782, Set: 17}}},                                                                           // 780 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 783, Callee: 13}}},                                                                          // 781 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 781}, {Kind: Step, Target: 783}}},                                                           // 782 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 783 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 787, Set: 18}}},                                                                           // 784 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 788, Set: 19}}},                                                                           // 785 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 788, Callee: 14}}},                                                                          // 786 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 785}, {Kind: Step, Target: 786}}},                                                           // 787 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 790}}},                                                                                      // 788 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 791, Callee: 15}}},                                                                          // 789 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 789}, {Kind: Step, Target: 791}}},                                                           // 790 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 791 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 795, Set: 20}}},                                                                           // 792 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 795, Callee: 292}}},                                                                         // 793 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 792}, {Kind: Step, Target: 793}}},                                                           // 794 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 795 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 797, Set: 21}}},                                                                           // 796 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 798, Set: 22}}},                                                                           // 797 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 799, Set: 23}}},                                                                           // 798 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 799 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 801, Set: 24}}},                                                                           // 800 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 801 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 803, Set: 25}}},                                                                           // 802 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 804, Callee: 293}}},                                                                         // 803 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 805, Set: 6}}},                                                                            // 804 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 806, Set: 26}}},                                                                           // 805 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 807, Set: 20}}},                                                                           // 806 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 807 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 809, Set: 27}}},                                                                           // 808 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 810, Callee: 293}}},                                                                         // 809 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 811, Set: 28}}},                                                                           // 810 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 816, Callee: 19}}},                                                                          // 811 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 813, Set: 29}}},                                                                           // 812 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 815, Callee: 19}}},                                                                          // 813 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 812}}},                                                                                      // 814 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 818}}},                                                                                      // 815 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 814}, {Kind: Step, Target: 817}}},                                                           // 816 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 820}}},                                                                                      // 817 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 816}}},                                                                                      // 818 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 821, Set: 29}}},                                                                           // 819 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 819}, {Kind: Step, Target: 821}}},                                                           // 820 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 822}}},                                                                                      // 821 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 823, Set: 30}}},                                                                           // 822 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 823 createSchema
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 825, Callee: 295}}},                                                                         // 824 schemaField
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 826, Callee: 21}}},                                                                          // 825 schemaField
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 827, Callee: 20}}},                                                                          // 826 schemaField
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 827 schemaField
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 830, Set: 31}}},                                                                           // 828 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 831, Set: 32}}},                                                                           // 829 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 829}, {Kind: Step, Target: 831}}},                                                           // 830 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 838}}},                                                                                      // 831 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 834, Set: 32}}},                                                                           // 832 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 835, Set: 31}}},                                                                           // 833 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 833}, {Kind: Step, Target: 835}}},                                                           // 834 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 838}}},                                                                                      // 835 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 838}}},                                                                                      // 836 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 828}, {Kind: Step, Target: 832}, {Kind: Step, Target: 836}}},                                // 837 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 838 fieldModifiers
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 857, Callee: 22}}},                                                                          // 839 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 841, Set: 33}}},                                                                           // 840 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 842, Set: 34}}},                                                                           // 841 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 845, Callee: 21}}},                                                                          // 842 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 844, Set: 29}}},                                                                           // 843 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 846, Callee: 23}}},                                                                          // 844 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 843}}},                                                                                      // 845 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 847}}},                                                                                      // 846 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 845}, {Kind: Step, Target: 848}}},                                                           // 847 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 849}}},                                                                                      // 848 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 850, Set: 35}}},                                                                           // 849 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 857}}},                                                                                      // 850 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 852, Set: 36}}},                                                                           // 851 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 853, Set: 34}}},                                                                           // 852 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 854, Callee: 21}}},                                                                          // 853 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 855, Set: 35}}},                                                                           // 854 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 857}}},                                                                                      // 855 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 839}, {Kind: Step, Target: 840}, {Kind: Step, Target: 851}}},                                // 856 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 857 nervixType
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 859, Set: 37}}},                                                                           // 858 scalarType
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 859 scalarType
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 861, Set: 23}}},                                                                           // 860 dimension
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 861 dimension
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 863, Set: 27}}},                                                                           // 862 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 864, Callee: 297}}},                                                                         // 863 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 869, Callee: 25}}},                                                                          // 864 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 866, Set: 29}}},                                                                           // 865 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 868, Callee: 25}}},                                                                          // 866 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 865}}},                                                                                      // 867 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 871}}},                                                                                      // 868 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 867}, {Kind: Step, Target: 870}}},                                                           // 869 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 873}}},                                                                                      // 870 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 869}}},                                                                                      // 871 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 874, Set: 29}}},                                                                           // 872 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 872}, {Kind: Step, Target: 874}}},                                                           // 873 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 874 alterSchema
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 876, Set: 38}}},                                                                           // 875 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 877, Set: 39}}},                                                                           // 876 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 898, Callee: 19}}},                                                                          // 877 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 879, Set: 40}}},                                                                           // 878 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 880, Set: 39}}},                                                                           // 879 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 898, Callee: 296}}},                                                                         // 880 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 882, Set: 41}}},                                                                           // 881 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 883, Set: 39}}},                                                                           // 882 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 884, Callee: 296}}},                                                                         // 883 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 885, Set: 42}}},                                                                           // 884 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 886, Callee: 295}}},                                                                         // 885 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 898}}},                                                                                      // 886 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 888, Set: 2}}},                                                                            // 887 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 889, Set: 39}}},                                                                           // 888 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 895, Callee: 296}}},                                                                         // 889 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 891, Set: 16}}},                                                                           // 890 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 892, Set: 43}}},                                                                           // 891 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 896, Callee: 21}}},                                                                          // 892 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 894, Set: 44}}},                                                                           // 893 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 896, Set: 45}}},                                                                           // 894 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 890}, {Kind: Step, Target: 893}}},                                                           // 895 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 898}}},                                                                                      // 896 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 875}, {Kind: Step, Target: 878}, {Kind: Step, Target: 881}, {Kind: Step, Target: 887}}},     // 897 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 898 schemaOperation
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 936, Set: 46}}},                                                                           // 899 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 901, Set: 47}}},                                                                           // 900 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 902, Set: 27}}},                                                                           // 901 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 903, Callee: 293}}},                                                                         // 902 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 904, Callee: 27}}},                                                                          // 903 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 905, Set: 28}}},                                                                           // 904 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 910, Callee: 28}}},                                                                          // 905 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 907, Set: 29}}},                                                                           // 906 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 909, Callee: 28}}},                                                                          // 907 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 906}}},                                                                                      // 908 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 912}}},                                                                                      // 909 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 908}, {Kind: Step, Target: 911}}},                                                           // 910 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 914}}},                                                                                      // 911 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 910}}},                                                                                      // 912 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 915, Set: 29}}},                                                                           // 913 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 913}, {Kind: Step, Target: 915}}},                                                           // 914 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 916}}},                                                                                      // 915 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 917, Set: 30}}},                                                                           // 916 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 937}}},                                                                                      // 917 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 919, Set: 48}}},                                                                           // 918 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 920, Set: 27}}},                                                                           // 919 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 921, Callee: 293}}},                                                                         // 920 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 922, Callee: 27}}},                                                                          // 921 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 923, Set: 28}}},                                                                           // 922 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 928, Callee: 30}}},                                                                          // 923 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 925, Set: 29}}},                                                                           // 924 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 927, Callee: 30}}},                                                                          // 925 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 924}}},                                                                                      // 926 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 930}}},                                                                                      // 927 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 926}, {Kind: Step, Target: 929}}},                                                           // 928 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 932}}},                                                                                      // 929 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 928}}},                                                                                      // 930 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 933, Set: 29}}},                                                                           // 931 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 931}, {Kind: Step, Target: 933}}},                                                           // 932 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 934}}},                                                                                      // 933 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 935, Set: 30}}},                                                                           // 934 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 937}}},                                                                                      // 935 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 900}, {Kind: Step, Target: 918}}},                                                           // 936 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 937 createWireSchema
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 939, Set: 49}}},                                                                           // 938 wireMode
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 940, Set: 50}}},                                                                           // 939 wireMode
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 940 wireMode
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 942, Callee: 295}}},                                                                         // 941 jsonField
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 944, Callee: 29}}},                                                                          // 942 jsonField
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 945, Set: 31}}},                                                                           // 943 jsonField
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 943}, {Kind: Step, Target: 945}}},                                                           // 944 jsonField
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 947}}},                                                                                      // 945 jsonField
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 948, Callee: 31}}},                                                                          // 946 jsonField
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 946}, {Kind: Step, Target: 948}}},                                                           // 947 jsonField
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 948 jsonField
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 950, Set: 51}}},                                                                           // 949 jsonType
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 950 jsonType
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 952, Callee: 295}}},                                                                         // 951 avroField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 954, Callee: 32}}},                                                                          // 952 avroField
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 955, Set: 31}}},                                                                           // 953 avroField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 953}, {Kind: Step, Target: 955}}},                                                           // 954 avroField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 957}}},                                                                                      // 955 avroField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 958, Callee: 31}}},                                                                          // 956 avroField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 956}, {Kind: Step, Target: 958}}},                                                           // 957 avroField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 958 avroField
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 960, Set: 52}}},                                                                           // 959 named
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 961, Set: 20}}},                                                                           // 960 named
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 961 named
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 963, Set: 53}}},                                                                           // 962 avroType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 963 avroType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1007, Set: 46}}},                                                                          // 964 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 966, Set: 54}}},                                                                           // 965 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 967, Set: 27}}},                                                                           // 966 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 968, Callee: 298}}},                                                                         // 967 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 973, Callee: 34}}},                                                                          // 968 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 970, Set: 29}}},                                                                           // 969 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 972, Callee: 34}}},                                                                          // 970 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 969}}},                                                                                      // 971 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 975}}},                                                                                      // 972 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 971}, {Kind: Step, Target: 974}}},                                                           // 973 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 977}}},                                                                                      // 974 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 973}}},                                                                                      // 975 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 978, Set: 29}}},                                                                           // 976 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 976}, {Kind: Step, Target: 978}}},                                                           // 977 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1008}}},                                                                                     // 978 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 980, Set: 55}}},                                                                           // 979 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 981, Set: 27}}},                                                                           // 980 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 982, Callee: 299}}},                                                                         // 981 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 987, Callee: 34}}},                                                                          // 982 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 984, Set: 29}}},                                                                           // 983 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 986, Callee: 34}}},                                                                          // 984 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 983}}},                                                                                      // 985 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 989}}},                                                                                      // 986 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 985}, {Kind: Step, Target: 988}}},                                                           // 987 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 991}}},                                                                                      // 988 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 987}}},                                                                                      // 989 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 992, Set: 29}}},                                                                           // 990 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 990}, {Kind: Step, Target: 992}}},                                                           // 991 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1008}}},                                                                                     // 992 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 994, Set: 48}}},                                                                           // 993 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 995, Set: 27}}},                                                                           // 994 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 996, Callee: 300}}},                                                                         // 995 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1001, Callee: 35}}},                                                                         // 996 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 998, Set: 29}}},                                                                           // 997 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1000, Callee: 35}}},                                                                         // 998 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 997}}},                                                                                      // 999 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1003}}},                                                                                     // 1000 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 999}, {Kind: Step, Target: 1002}}},                                                          // 1001 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1005}}},                                                                                     // 1002 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1001}}},                                                                                     // 1003 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1006, Set: 29}}},                                                                          // 1004 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1004}, {Kind: Step, Target: 1006}}},                                                         // 1005 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1008}}},                                                                                     // 1006 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 965}, {Kind: Step, Target: 979}, {Kind: Step, Target: 993}}},                                // 1007 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1008 alterWireSchema
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 1021, Callee: 36}}},                                                                         // 1009 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1011, Set: 38}}},                                                                          // 1010 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1012, Set: 39}}},                                                                          // 1011 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 1021, Callee: 28}}},                                                                         // 1012 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1014, Set: 2}}},                                                                           // 1013 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1015, Set: 39}}},                                                                          // 1014 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 1016, Callee: 296}}},                                                                        // 1015 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1017, Set: 16}}},                                                                          // 1016 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1018, Set: 43}}},                                                                          // 1017 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 1019, Callee: 29}}},                                                                         // 1018 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1021}}},                                                                                     // 1019 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1009}, {Kind: Step, Target: 1010}, {Kind: Step, Target: 1013}}},                             // 1020 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1021 jsonWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1034, Callee: 36}}},                                                                         // 1022 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1024, Set: 38}}},                                                                          // 1023 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1025, Set: 39}}},                                                                          // 1024 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1034, Callee: 30}}},                                                                         // 1025 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1027, Set: 2}}},                                                                           // 1026 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1028, Set: 39}}},                                                                          // 1027 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1029, Callee: 296}}},                                                                        // 1028 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1030, Set: 16}}},                                                                          // 1029 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1031, Set: 43}}},                                                                          // 1030 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1032, Callee: 32}}},                                                                         // 1031 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1034}}},                                                                                     // 1032 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1022}, {Kind: Step, Target: 1023}, {Kind: Step, Target: 1026}}},                             // 1033 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1034 avroWireOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1057, Callee: 27}}},                                                                         // 1035 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1037, Set: 40}}},                                                                          // 1036 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1038, Set: 39}}},                                                                          // 1037 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1057, Callee: 296}}},                                                                        // 1038 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1040, Set: 41}}},                                                                          // 1039 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1041, Set: 39}}},                                                                          // 1040 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1042, Callee: 296}}},                                                                        // 1041 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1043, Set: 42}}},                                                                          // 1042 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1044, Callee: 295}}},                                                                        // 1043 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1057}}},                                                                                     // 1044 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1046, Set: 2}}},                                                                           // 1045 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1047, Set: 39}}},                                                                          // 1046 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1054, Callee: 296}}},                                                                        // 1047 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1049, Set: 44}}},                                                                          // 1048 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1055, Set: 31}}},                                                                          // 1049 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1051, Set: 16}}},                                                                          // 1050 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1055, Callee: 31}}},                                                                         // 1051 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1053, Set: 40}}},                                                                          // 1052 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1055, Set: 52}}},                                                                          // 1053 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1048}, {Kind: Step, Target: 1050}, {Kind: Step, Target: 1052}}},                             // 1054 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1057}}},                                                                                     // 1055 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1035}, {Kind: Step, Target: 1036}, {Kind: Step, Target: 1039}, {Kind: Step, Target: 1045}}}, // 1056 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1057 wireOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1059, Set: 56}}},                                                                          // 1058 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1060, Callee: 293}}},                                                                        // 1059 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1067, Set: 57}}},                                                                          // 1060 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1068, Callee: 38}}},                                                                         // 1061 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1068, Callee: 39}}},                                                                         // 1062 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1068, Callee: 40}}},                                                                         // 1063 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1068, Callee: 41}}},                                                                         // 1064 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1068, Callee: 42}}},                                                                         // 1065 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1068, Callee: 43}}},                                                                         // 1066 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1061}, {Kind: Step, Target: 1062}, {Kind: Step, Target: 1063}, {Kind: Step, Target: 1064}, {Kind: Step, Target: 1065}, {Kind: Step, Target: 1066}}}, // 1067 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                               // 1068 createCodec
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1070, Set: 46}}},                  // 1069 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1071, Set: 54}}},                  // 1070 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1072, Set: 27}}},                  // 1071 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1073, Callee: 298}}},                // 1072 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1074, Set: 42}}},                  // 1073 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1075, Set: 27}}},                  // 1074 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1077, Callee: 297}}},                // 1075 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1078, Callee: 48}}},                 // 1076 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1076}, {Kind: Step, Target: 1078}}}, // 1077 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                               // 1078 jsonCodec
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1080, Set: 46}}},                  // 1079 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1081, Set: 55}}},                  // 1080 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1082, Set: 27}}},                  // 1081 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1083, Callee: 299}}},                // 1082 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1084, Set: 42}}},                  // 1083 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1085, Set: 27}}},                  // 1084 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1087, Callee: 297}}},                // 1085 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1088, Callee: 48}}},                 // 1086 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1086}, {Kind: Step, Target: 1088}}}, // 1087 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                               // 1088 cborCodec
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1090, Set: 46}}},                  // 1089 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1091, Set: 48}}},                  // 1090 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1092, Set: 27}}},                  // 1091 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1093, Callee: 300}}},                // 1092 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1094, Set: 42}}},                  // 1093 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1095, Set: 27}}},                  // 1094 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1097, Callee: 297}}},                // 1095 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1098, Callee: 48}}},                 // 1096 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1096}, {Kind: Step, Target: 1098}}}, // 1097 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                               // 1098 avroCodec
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1100, Set: 58}}},                  // 1099 jaqCodec
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1101, Set: 42}}},                  // 1100 jaqCodec
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1102, Set: 27}}},                  // 1101 jaqCodec
	{Rule: 41, Edges: []Edge{{Kind: Call, Target: 1103, Callee: 297}}},                // 1102 jaqCodec
	{Rule: 41, Edges: []Edge{{Kind: Call, Target: 1105, Callee: 44}}},                 // 1103 jaqCodec
	{Rule: 41, Edges: []Edge{{Kind: Call, Target: 1106, Callee: 48}}},                 // 1104 jaqCodec
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1104}, {Kind: Step, Target: 1106}}}, // 1105 jaqCodec
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                               // 1106 jaqCodec
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1108, Set: 59}}},                  // 1107 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1109, Set: 60}}},                  // 1108 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1110, Callee: 140}}},                // 1109 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1111, Callee: 145}}},                // 1110 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1112, Set: 61}}},                  // 1111 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1113, Set: 20}}},                  // 1112 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1114, Set: 42}}},                  // 1113 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1115, Set: 27}}},                  // 1114 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1116, Callee: 297}}},                // 1115 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1118, Callee: 44}}},                 // 1116 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1119, Callee: 48}}},                 // 1117 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1117}, {Kind: Step, Target: 1119}}}, // 1118 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                               // 1119 protobufCodec
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1121, Set: 62}}},                  // 1120 syslogCodec
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1122, Set: 42}}},                  // 1121 syslogCodec
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1123, Set: 27}}},                  // 1122 syslogCodec
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1124, Callee: 297}}},                // 1123 syslogCodec
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                               // 1124 syslogCodec
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1126, Set: 6}}},                   // 1125 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1127, Set: 63}}},                  // 1126 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1133, Set: 64}}},                  // 1127 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1130, Callee: 45}}},                 // 1128 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1131, Callee: 46}}},                 // 1129 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1129}, {Kind: Step, Target: 1131}}}, // 1130 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1134}}},                             // 1131 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1134, Callee: 46}}},                 // 1132 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1128}, {Kind: Step, Target: 1132}}}, // 1133 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1136}}},                             // 1134 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1137, Callee: 47}}},                 // 1135 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1135}, {Kind: Step, Target: 1137}}}, // 1136 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                               // 1137 codecJaq
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1139, Set: 65}}},                  // 1138 onIngestion
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1140, Set: 66}}},                  // 1139 onIngestion
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1141, Set: 20}}},                  // 1140 onIngestion
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                               // 1141 onIngestion
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1143, Set: 65}}},                  // 1142 onEmitting
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1144, Set: 67}}},                  // 1143 onEmitting
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1145, Set: 20}}},                  // 1144 onEmitting
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                               // 1145 onEmitting
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1147, Set: 68}}},                  // 1146 jaqFuel
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1148, Set: 69}}},                  // 1147 jaqFuel
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1149, Callee: 132}}},                // 1148 jaqFuel
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                               // 1149 jaqFuel
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1151, Set: 70}}},                  // 1150 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1156, Callee: 49}}},                 // 1151 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1153, Set: 29}}},                  // 1152 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1155, Callee: 49}}},                 // 1153 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1152}}},                             // 1154 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1158}}},                             // 1155 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1154}, {Kind: Step, Target: 1157}}}, // 1156 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1160}}},                             // 1157 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1156}}},                             // 1158 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1161, Set: 29}}},                  // 1159 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1159}, {Kind: Step, Target: 1161}}}, // 1160 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                               // 1161 codecEncode
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1163, Callee: 296}}},                // 1162 encodeRule
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1164, Set: 71}}},                  // 1163 encodeRule
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1165, Set: 72}}},                  // 1164 encodeRule
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                               // 1165 encodeRule
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1167, Set: 73}}},                  // 1166 createResource
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1168, Callee: 293}}},                // 1167 createResource
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                              // 1168 createResource
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1170, Set: 74}}},                  // 1169 uploadResource
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1171, Set: 73}}},                  // 1170 uploadResource
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1172, Callee: 302}}},                // 1171 uploadResource
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1173, Set: 75}}},                  // 1172 uploadResource
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1174, Set: 20}}},                  // 1173 uploadResource
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                              // 1174 uploadResource
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1176, Set: 76}}},                  // 1175 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1177, Set: 73}}},                  // 1176 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1178, Callee: 302}}},                // 1177 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1179, Set: 42}}},                  // 1178 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1189, Callee: 141}}},                // 1179 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1181, Set: 77}}},                  // 1180 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1186, Callee: 53}}},                 // 1181 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1183, Set: 29}}},                  // 1182 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1185, Callee: 53}}},                 // 1183 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1182}}},                             // 1184 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1188}}},                             // 1185 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1184}, {Kind: Step, Target: 1187}}}, // 1186 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1190}}},                             // 1187 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1186}}},                             // 1188 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1180}, {Kind: Step, Target: 1190}}}, // 1189 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                              // 1190 rebindResource
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1192, Set: 78}}},                  // 1191 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1209, Callee: 304}}},                // 1192 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1194, Set: 56}}},                  // 1193 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1209, Callee: 301}}},                // 1194 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1196, Set: 79}}},                  // 1195 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1197, Set: 80}}},                  // 1196 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1209, Callee: 306}}},                // 1197 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1199, Set: 81}}},                  // 1198 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1209, Callee: 316}}},                // 1199 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1201, Set: 82}}},                  // 1200 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1202, Set: 83}}},                  // 1201 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1209, Callee: 317}}},                // 1202 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1204, Set: 84}}},                  // 1203 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1205, Set: 85}}},                  // 1204 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1209, Callee: 321}}},                // 1205 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1207, Set: 86}}},                  // 1206 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1209, Callee: 303}}},                // 1207 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1191}, {Kind: Step, Target: 1193}, {Kind: Step, Target: 1195}, {Kind: Step, Target: 1198}, {Kind: Step, Target: 1200}, {Kind: Step, Target: 1203}, {Kind: Step, Target: 1206}}}, // 1208 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                              // 1209 rebindUser
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1211, Set: 78}}},                  // 1210 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1212, Callee: 293}}},                // 1211 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 142}}},                // 1212 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1214, Set: 29}}},                  // 1213 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1216, Callee: 142}}},                // 1214 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1213}}},                             // 1215 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1219}}},                             // 1216 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1215}, {Kind: Step, Target: 1218}}}, // 1217 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1221}}},                             // 1218 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1217}}},                             // 1219 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1222, Callee: 55}}},                 // 1220 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1220}, {Kind: Step, Target: 1222}}}, // 1221 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                              // 1222 createVhost
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1224, Set: 6}}},                   // 1223 withTls
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1225, Set: 87}}},                  // 1224 withTls
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1227, Callee: 302}}},                // 1225 withTls
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1228, Callee: 141}}},                // 1226 withTls
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1226}, {Kind: Step, Target: 1228}}}, // 1227 withTls
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                              // 1228 withTls
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1230, Set: 88}}},                  // 1229 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1231, Callee: 293}}},                // 1230 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1232, Set: 65}}},                  // 1231 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1233, Callee: 304}}},                // 1232 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1234, Set: 89}}},                  // 1233 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1235, Callee: 58}}},                 // 1234 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1241, Set: 43}}},                  // 1235 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1242, Set: 90}}},                  // 1236 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1239, Set: 91}}},                  // 1237 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1240, Callee: 57}}},                 // 1238 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1238}, {Kind: Step, Target: 1240}}}, // 1239 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1242}}},                             // 1240 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1236}, {Kind: Step, Target: 1237}}}, // 1241 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                              // 1242 createEndpoint
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1244, Set: 6}}},                   // 1243 withSignaling
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1245, Set: 79}}},                  // 1244 withSignaling
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1246, Set: 80}}},                  // 1245 withSignaling
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1247, Callee: 306}}},                // 1246 withSignaling
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                              // 1247 withSignaling
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1249, Set: 20}}},                  // 1248 path
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                              // 1249 path
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1251, Set: 79}}},                  // 1250 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1252, Set: 80}}},                  // 1251 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1253, Callee: 293}}},                // 1252 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1254, Set: 92}}},                  // 1253 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1256, Callee: 60}}},                 // 1254 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1257, Callee: 63}}},                 // 1255 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1255}, {Kind: Step, Target: 1257}}}, // 1256 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1258}}},                             // 1257 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1259, Set: 65}}},                  // 1258 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1262, Set: 93}}},                  // 1259 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1261, Set: 94}}},                  // 1260 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1263, Set: 95}}},                  // 1261 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1260}, {Kind: Step, Target: 1263}}}, // 1262 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1265}}},                             // 1263 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1266, Callee: 61}}},                 // 1264 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1264}}},                             // 1265 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1267}}},                             // 1266 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1265}, {Kind: Step, Target: 1268}}}, // 1267 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1269}}},                             // 1268 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1270, Set: 96}}},                  // 1269 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1271, Callee: 134}}},                // 1270 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                              // 1271 createSignaling
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1290, Set: 54}}},                  // 1272 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1290, Set: 97}}},                  // 1273 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1290, Set: 98}}},                  // 1274 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1290, Set: 99}}},                  // 1275 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1290, Set: 55}}},                  // 1276 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1290, Set: 100}}},                 // 1277 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1279, Set: 59}}},                  // 1278 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1280, Set: 60}}},                  // 1279 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Call, Target: 1281, Callee: 140}}},                // 1280 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Call, Target: 1282, Callee: 145}}},                // 1281 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1283, Set: 101}}},                 // 1282 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1284, Set: 61}}},                  // 1283 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1285, Set: 20}}},                  // 1284 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1286, Set: 102}}},                 // 1285 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1287, Set: 61}}},                  // 1286 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1288, Set: 20}}},                  // 1287 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1290}}},                             // 1288 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1272}, {Kind: Step, Target: 1273}, {Kind: Step, Target: 1274}, {Kind: Step, Target: 1275}, {Kind: Step, Target: 1276}, {Kind: Step, Target: 1277}, {Kind: Step, Target: 1278}}}, // 1289 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                              // 1290 signalingFormat
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1292, Set: 101}}},                 // 1291 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1293, Set: 63}}},                  // 1292 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1308, Callee: 64}}},                 // 1293 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1295, Set: 102}}},                 // 1294 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1296, Set: 63}}},                  // 1295 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1298, Callee: 64}}},                 // 1296 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1299, Callee: 63}}},                 // 1297 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1297}, {Kind: Step, Target: 1299}}}, // 1298 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1301}}},                             // 1299 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1302, Callee: 62}}},                 // 1300 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1300}, {Kind: Step, Target: 1302}}}, // 1301 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1305}}},                             // 1302 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1304, Set: 94}}},                  // 1303 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1306, Set: 95}}},                  // 1304 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1303}, {Kind: Step, Target: 1306}}}, // 1305 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1308}}},                             // 1306 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1291}, {Kind: Step, Target: 1294}}}, // 1307 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                              // 1308 signalingStep
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1310, Set: 103}}},                 // 1309 capture
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1311, Set: 20}}},                  // 1310 capture
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                              // 1311 capture
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1313, Set: 104}}},                 // 1312 failJaq
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1314, Set: 63}}},                  // 1313 failJaq
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1315, Callee: 64}}},                 // 1314 failJaq
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                              // 1315 failJaq
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1321, Set: 20}}},                  // 1316 programs
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1318, Set: 29}}},                  // 1317 programs
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1320, Set: 20}}},                  // 1318 programs
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1317}}},                             // 1319 programs
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1323}}},                             // 1320 programs
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1319}, {Kind: Step, Target: 1322}}}, // 1321 programs
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1322 programs
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1321}}},                             // 1323 programs
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1325, Set: 105}}},                 // 1324 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1326, Callee: 293}}},                // 1325 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1327, Set: 27}}},                  // 1326 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1328, Callee: 297}}},                // 1327 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1329, Set: 106}}},                 // 1328 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1331, Callee: 134}}},                // 1329 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1332, Callee: 66}}},                 // 1330 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1330}, {Kind: Step, Target: 1332}}}, // 1331 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1332 createBranch
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1334, Set: 68}}},                  // 1333 branchLimit
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1335, Set: 107}}},                 // 1334 branchLimit
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1336, Callee: 132}}},                // 1335 branchLimit
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1337, Set: 108}}},                 // 1336 branchLimit
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1338, Set: 109}}},                 // 1337 branchLimit
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1338 branchLimit
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1340, Set: 110}}},                 // 1339 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1341, Callee: 294}}},                // 1340 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1342, Set: 27}}},                  // 1341 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1343, Callee: 297}}},                // 1342 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1346, Callee: 153}}},                // 1343 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1345, Set: 111}}},                 // 1344 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1347, Callee: 132}}},                // 1345 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1344}, {Kind: Step, Target: 1347}}}, // 1346 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1349}}},                             // 1347 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1350, Callee: 68}}},                 // 1348 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1348}, {Kind: Step, Target: 1350}}}, // 1349 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1350 createRelay
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1352, Set: 6}}},                   // 1351 materializedState
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1353, Set: 112}}},                 // 1352 materializedState
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1354, Set: 113}}},                 // 1353 materializedState
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1355, Set: 114}}},                 // 1354 materializedState
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1356, Set: 115}}},                 // 1355 materializedState
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1357, Set: 116}}},                 // 1356 materializedState
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1357 materializedState
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1359, Set: 110}}},                 // 1358 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1360, Callee: 308}}},                // 1359 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1365, Callee: 70}}},                 // 1360 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1362, Set: 29}}},                  // 1361 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1364, Callee: 70}}},                 // 1362 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1361}}},                             // 1363 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1367}}},                             // 1364 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1363}, {Kind: Step, Target: 1366}}}, // 1365 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                              // 1366 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1365}}},                             // 1367 alterRelay
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1369, Set: 16}}},                  // 1368 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1370, Set: 111}}},                 // 1369 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1386, Callee: 132}}},                // 1370 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1372, Set: 16}}},                  // 1371 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1373, Set: 27}}},                  // 1372 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1386, Callee: 297}}},                // 1373 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1375, Set: 16}}},                  // 1374 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1386, Callee: 153}}},                // 1375 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1377, Set: 16}}},                  // 1376 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1378, Set: 112}}},                 // 1377 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1379, Set: 113}}},                 // 1378 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1380, Set: 114}}},                 // 1379 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1381, Set: 115}}},                 // 1380 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1386, Set: 116}}},                 // 1381 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1383, Set: 40}}},                  // 1382 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1384, Set: 112}}},                 // 1383 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1386, Set: 113}}},                 // 1384 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1368}, {Kind: Step, Target: 1371}, {Kind: Step, Target: 1374}, {Kind: Step, Target: 1376}, {Kind: Step, Target: 1382}}}, // 1385 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                              // 1386 relayOperation
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1388, Set: 86}}},                  // 1387 createClient
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1389, Callee: 293}}},                // 1388 createClient
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1390, Set: 43}}},                  // 1389 createClient
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1392, Callee: 72}}},                 // 1390 createClient
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1393, Callee: 73}}},                 // 1391 createClient
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1391}, {Kind: Step, Target: 1393}}}, // 1392 createClient
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1394}}},                             // 1393 createClient
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1395, Callee: 145}}},                // 1394 createClient
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                              // 1395 createClient
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 117}}},                 // 1396 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 118}}},                 // 1397 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 119}}},                 // 1398 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 90}}},                  // 1399 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 120}}},                 // 1400 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 121}}},                 // 1401 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 122}}},                 // 1402 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 123}}},                 // 1403 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 124}}},                 // 1404 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 125}}},                 // 1405 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 126}}},                 // 1406 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 127}}},                 // 1407 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 128}}},                 // 1408 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 129}}},                 // 1409 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 130}}},                 // 1410 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 131}}},                 // 1411 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 132}}},                 // 1412 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 133}}},                 // 1413 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 134}}},                 // 1414 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 62}}},                  // 1415 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1418, Set: 91}}},                  // 1416 clientType
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1419, Callee: 57}}},                 // 1417 clientType
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1417}, {Kind: Step, Target: 1419}}}, // 1418 clientType
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1421}}},                             // 1419 clientType
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1396}, {Kind: Step, Target: 1397}, {Kind: Step, Target: 1398}, {Kind: Step, Target: 1399}, {Kind: Step, Target: 1400}, {Kind: Step, Target: 1401}, {Kind: Step, Target: 1402}, {Kind: Step, Target: 1403}, {Kind: Step, Target: 1404}, {Kind: Step, Target: 1405}, {Kind: Step, Target: 1406}, {Kind: Step, Target: 1407}, {Kind: Step, Target: 1408}, {Kind: Step, Target: 1409}, {Kind: Step, Target: 1410}, {Kind: Step, Target: 1411}, {Kind: Step, Target: 1412}, {Kind: Step, Target: 1413}, {Kind: Step, Target: 1414}, {Kind: Step, Target: 1415}, {Kind: Step, Target: 1416}}}, // 1420 clientType
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                              // 1421 clientType
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1423, Set: 135}}},                 // 1422 mount
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1425, Callee: 302}}},                // 1423 mount
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1426, Callee: 141}}},                // 1424 mount
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1424}, {Kind: Step, Target: 1426}}}, // 1425 mount
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                              // 1426 mount
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1428, Set: 9}}},                   // 1427 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1429, Callee: 293}}},                // 1428 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1430, Set: 57}}},                  // 1429 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1431, Callee: 75}}},                 // 1430 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1432, Set: 42}}},                  // 1431 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1433, Callee: 76}}},                 // 1432 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1436, Callee: 10}}},                 // 1433 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1435, Set: 136}}},                 // 1434 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1437, Callee: 132}}},                // 1435 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1434}, {Kind: Step, Target: 1437}}}, // 1436 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                              // 1437 createPlacement
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1443, Callee: 323}}},                // 1438 nodeMembers
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1440, Set: 29}}},                  // 1439 nodeMembers
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1442, Callee: 323}}},                // 1440 nodeMembers
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1439}}},                             // 1441 nodeMembers
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1445}}},                             // 1442 nodeMembers
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1441}, {Kind: Step, Target: 1444}}}, // 1443 nodeMembers
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                              // 1444 nodeMembers
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1443}}},                             // 1445 nodeMembers
	{Rule: 76, Edges: []Edge{{Kind: Call, Target: 1451, Callee: 323}}},                // 1446 nodeTargets
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1448, Set: 29}}},                  // 1447 nodeTargets
	{Rule: 76, Edges: []Edge{{Kind: Call, Target: 1450, Callee: 323}}},                // 1448 nodeTargets
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1447}}},                             // 1449 nodeTargets
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1453}}},                             // 1450 nodeTargets
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1449}, {Kind: Step, Target: 1452}}}, // 1451 nodeTargets
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                              // 1452 nodeTargets
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1451}}},                             // 1453 nodeTargets
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1455, Set: 9}}},                   // 1454 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1456, Callee: 320}}},                // 1455 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1461, Callee: 78}}},                 // 1456 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1458, Set: 29}}},                  // 1457 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1460, Callee: 78}}},                 // 1458 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1457}}},                             // 1459 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1463}}},                             // 1460 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1459}, {Kind: Step, Target: 1462}}}, // 1461 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                              // 1462 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1461}}},                             // 1463 alterPlacement
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1465, Set: 16}}},                  // 1464 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1466, Set: 137}}},                 // 1465 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1482, Callee: 10}}},                 // 1466 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1468, Set: 16}}},                  // 1467 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1469, Set: 136}}},                 // 1468 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1482, Callee: 132}}},                // 1469 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1471, Set: 40}}},                  // 1470 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1482, Set: 136}}},                 // 1471 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1473, Set: 16}}},                  // 1472 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1474, Set: 57}}},                  // 1473 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1475, Callee: 75}}},                 // 1474 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1476, Set: 42}}},                  // 1475 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1477, Callee: 76}}},                 // 1476 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1482}}},                             // 1477 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1479, Set: 41}}},                  // 1478 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1480, Set: 42}}},                  // 1479 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1482, Callee: 293}}},                // 1480 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1464}, {Kind: Step, Target: 1467}, {Kind: Step, Target: 1470}, {Kind: Step, Target: 1472}, {Kind: Step, Target: 1478}}}, // 1481 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1482 placementOperation
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1484, Set: 84}}},                  // 1483 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1485, Set: 85}}},                  // 1484 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1486, Callee: 293}}},                // 1485 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1487, Set: 138}}},                 // 1486 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1488, Callee: 296}}},                // 1487 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1489, Set: 57}}},                  // 1488 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1490, Callee: 140}}},                // 1489 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1491, Set: 89}}},                  // 1490 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1492, Set: 20}}},                  // 1491 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1493, Set: 139}}},                 // 1492 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1494, Set: 60}}},                  // 1493 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1495, Callee: 301}}},                // 1494 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1495 createHashMap
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1497, Set: 140}}},                 // 1496 lookup
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1498, Callee: 321}}},                // 1497 lookup
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1499, Set: 138}}},                 // 1498 lookup
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1500, Callee: 139}}},                // 1499 lookup
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1500 lookup
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1502, Set: 141}}},                 // 1501 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1503, Callee: 293}}},                // 1502 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1504, Set: 6}}},                   // 1503 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1505, Set: 142}}},                 // 1504 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1506, Set: 143}}},                 // 1505 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1507, Set: 28}}},                  // 1506 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1512, Callee: 82}}},                 // 1507 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1509, Set: 29}}},                  // 1508 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1511, Callee: 82}}},                 // 1509 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1508}}},                             // 1510 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1514}}},                             // 1511 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1510}, {Kind: Step, Target: 1513}}}, // 1512 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1515}}},                             // 1513 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1512}}},                             // 1514 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1516, Set: 30}}},                  // 1515 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1517, Set: 144}}},                 // 1516 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1519, Callee: 21}}},                 // 1517 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1520, Set: 31}}},                  // 1518 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1518}, {Kind: Step, Target: 1520}}}, // 1519 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1522}}},                             // 1520 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1523, Set: 145}}},                 // 1521 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1521}, {Kind: Step, Target: 1523}}}, // 1522 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1524}}},                             // 1523 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1525, Set: 146}}},                 // 1524 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1526, Set: 20}}},                  // 1525 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1526 createUdf
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1528, Callee: 293}}},                // 1527 udfArgument
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1530, Callee: 21}}},                 // 1528 udfArgument
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1531, Set: 31}}},                  // 1529 udfArgument
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1529}, {Kind: Step, Target: 1531}}}, // 1530 udfArgument
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1531 udfArgument
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1533, Set: 147}}},                 // 1532 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1534, Callee: 293}}},                // 1533 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1535, Set: 42}}},                  // 1534 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1537, Callee: 308}}},                // 1535 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1538, Set: 148}}},                 // 1536 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1536}, {Kind: Step, Target: 1538}}}, // 1537 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1540}}},                             // 1538 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1541, Callee: 84}}},                 // 1539 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1539}, {Kind: Step, Target: 1541}}}, // 1540 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1543}}},                             // 1541 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1544, Callee: 152}}},                // 1542 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1542}, {Kind: Step, Target: 1544}}}, // 1543 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1544 createSubscription
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1546, Set: 149}}},                 // 1545 sampleRate
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1547, Set: 150}}},                 // 1546 sampleRate
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1548, Set: 22}}},                  // 1547 sampleRate
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1549, Set: 23}}},                  // 1548 sampleRate
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1549 sampleRate
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1551, Set: 151}}},                 // 1550 deleteSubscription
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1552, Set: 147}}},                 // 1551 deleteSubscription
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1553, Callee: 325}}},                // 1552 deleteSubscription
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1553 deleteSubscription
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1557, Set: 40}}},                  // 1554 dropStatement
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1558, Callee: 98}}},                 // 1555 dropStatement
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1558, Callee: 88}}},                 // 1556 dropStatement
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1555}, {Kind: Step, Target: 1556}}}, // 1557 dropStatement
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1558 dropStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1572, Set: 152}}},                 // 1559 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1561, Set: 1}}},                   // 1560 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1573, Callee: 88}}},                 // 1561 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1563, Set: 153}}},                 // 1562 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 154}}},                 // 1563 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 155}}},                 // 1564 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 156}}},                 // 1565 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 157}}},                 // 1566 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1568, Set: 110}}},                 // 1567 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1569, Callee: 308}}},                // 1568 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1570, Set: 112}}},                 // 1569 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1571, Set: 113}}},                 // 1570 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1573}}},                             // 1571 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1560}, {Kind: Step, Target: 1562}, {Kind: Step, Target: 1564}, {Kind: Step, Target: 1565}, {Kind: Step, Target: 1566}, {Kind: Step, Target: 1567}}}, // 1572 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1573 showStatement
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1575, Set: 27}}},                  // 1574 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 297}}},                // 1575 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1577, Set: 46}}},                  // 1576 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1578, Set: 54}}},                  // 1577 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1579, Set: 27}}},                  // 1578 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 298}}},                // 1579 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1581, Set: 46}}},                  // 1580 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1582, Set: 55}}},                  // 1581 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1583, Set: 27}}},                  // 1582 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 299}}},                // 1583 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1585, Set: 46}}},                  // 1584 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1586, Set: 48}}},                  // 1585 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1587, Set: 27}}},                  // 1586 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 300}}},                // 1587 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1589, Set: 56}}},                  // 1588 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 301}}},                // 1589 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1591, Set: 86}}},                  // 1590 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 303}}},                // 1591 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1593, Set: 78}}},                  // 1592 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 304}}},                // 1593 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1595, Set: 88}}},                  // 1594 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 305}}},                // 1595 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1597, Set: 105}}},                 // 1596 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 307}}},                // 1597 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1599, Set: 110}}},                 // 1598 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 308}}},                // 1599 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1602, Callee: 245}}},                // 1600 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1600}, {Kind: Step, Target: 1602}}}, // 1601 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1603}}},                             // 1602 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 158}}},                 // 1603 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 309}}},                // 1604 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1606, Set: 159}}},                 // 1605 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 311}}},                // 1606 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1608, Set: 160}}},                 // 1607 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 312}}},                // 1608 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1610, Set: 161}}},                 // 1609 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1611, Set: 83}}},                  // 1610 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 314}}},                // 1611 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1613, Set: 162}}},                 // 1612 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 319}}},                // 1613 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1615, Set: 79}}},                  // 1614 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1616, Set: 80}}},                  // 1615 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 306}}},                // 1616 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1618, Set: 163}}},                 // 1617 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 310}}},                // 1618 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1620, Set: 164}}},                 // 1619 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 313}}},                // 1620 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1622, Set: 165}}},                 // 1621 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 315}}},                // 1622 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1624, Set: 81}}},                  // 1623 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 316}}},                // 1624 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1626, Set: 82}}},                  // 1625 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1627, Set: 83}}},                  // 1626 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 317}}},                // 1627 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1629, Set: 166}}},                 // 1628 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 318}}},                // 1629 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1631, Set: 9}}},                   // 1630 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 320}}},                // 1631 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1633, Set: 84}}},                  // 1632 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1634, Set: 85}}},                  // 1633 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 321}}},                // 1634 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1636, Set: 141}}},                 // 1635 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 322}}},                // 1636 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1574}, {Kind: Step, Target: 1576}, {Kind: Step, Target: 1580}, {Kind: Step, Target: 1584}, {Kind: Step, Target: 1588}, {Kind: Step, Target: 1590}, {Kind: Step, Target: 1592}, {Kind: Step, Target: 1594}, {Kind: Step, Target: 1596}, {Kind: Step, Target: 1598}, {Kind: Step, Target: 1601}, {Kind: Step, Target: 1605}, {Kind: Step, Target: 1607}, {Kind: Step, Target: 1609}, {Kind: Step, Target: 1612}, {Kind: Step, Target: 1614}, {Kind: Step, Target: 1617}, {Kind: Step, Target: 1619}, {Kind: Step, Target: 1621}, {Kind: Step, Target: 1623}, {Kind: Step, Target: 1625}, {Kind: Step, Target: 1628}, {Kind: Step, Target: 1630}, {Kind: Step, Target: 1632}, {Kind: Step, Target: 1635}}}, // 1637 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1638 modelRef
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1667, Set: 167}}},                 // 1639 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1668, Set: 4}}},                   // 1640 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1642, Set: 110}}},                 // 1641 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1644, Callee: 308}}},                // 1642 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1645, Callee: 91}}},                 // 1643 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1643}, {Kind: Step, Target: 1645}}}, // 1644 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1668}}},                             // 1645 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1668, Callee: 90}}},                 // 1646 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1648, Set: 82}}},                  // 1647 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1649, Set: 83}}},                  // 1648 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1651, Callee: 317}}},                // 1649 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1652, Callee: 94}}},                 // 1650 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1650}, {Kind: Step, Target: 1652}}}, // 1651 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1668}}},                             // 1652 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1654, Set: 73}}},                  // 1653 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1657, Callee: 302}}},                // 1654 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1656, Set: 75}}},                  // 1655 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1658, Callee: 132}}},                // 1656 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1655}, {Kind: Step, Target: 1658}}}, // 1657 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1668}}},                             // 1658 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1668, Callee: 93}}},                 // 1659 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1661, Set: 168}}},                 // 1660 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1668, Callee: 100}}},                // 1661 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1663, Set: 169}}},                 // 1662 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1665, Set: 20}}},                  // 1663 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1666, Callee: 94}}},                 // 1664 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1664}, {Kind: Step, Target: 1666}}}, // 1665 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1668}}},                             // 1666 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1640}, {Kind: Step, Target: 1641}, {Kind: Step, Target: 1646}, {Kind: Step, Target: 1647}, {Kind: Step, Target: 1653}, {Kind: Step, Target: 1659}, {Kind: Step, Target: 1660}, {Kind: Step, Target: 1662}}}, // 1667 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1668 describeStatement
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1671, Callee: 245}}},                // 1669 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1669}, {Kind: Step, Target: 1671}}}, // 1670 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1672}}},                             // 1671 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1673, Set: 158}}},                 // 1672 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1699, Callee: 309}}},                // 1673 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1675, Set: 163}}},                 // 1674 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1699, Callee: 310}}},                // 1675 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1677, Set: 88}}},                  // 1676 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1699, Callee: 305}}},                // 1677 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1679, Set: 159}}},                 // 1678 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1699, Callee: 311}}},                // 1679 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 160}}},                 // 1680 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1699, Callee: 312}}},                // 1681 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1683, Set: 164}}},                 // 1682 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1699, Callee: 313}}},                // 1683 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 165}}},                 // 1684 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1699, Callee: 315}}},                // 1685 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1687, Set: 162}}},                 // 1686 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1699, Callee: 319}}},                // 1687 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1689, Set: 161}}},                 // 1688 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1690, Set: 83}}},                  // 1689 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1699, Callee: 314}}},                // 1690 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1692, Set: 84}}},                  // 1691 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1693, Set: 85}}},                  // 1692 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1699, Callee: 321}}},                // 1693 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1695, Set: 9}}},                   // 1694 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1699, Callee: 320}}},                // 1695 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1697, Set: 141}}},                 // 1696 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1699, Callee: 322}}},                // 1697 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1670}, {Kind: Step, Target: 1674}, {Kind: Step, Target: 1676}, {Kind: Step, Target: 1678}, {Kind: Step, Target: 1680}, {Kind: Step, Target: 1682}, {Kind: Step, Target: 1684}, {Kind: Step, Target: 1686}, {Kind: Step, Target: 1688}, {Kind: Step, Target: 1691}, {Kind: Step, Target: 1694}, {Kind: Step, Target: 1696}}}, // 1698 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                               // 1699 describedModel
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1701, Set: 170}}},                  // 1700 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1710, Set: 28}}},                   // 1701 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1707, Callee: 92}}},                  // 1702 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1704, Set: 29}}},                   // 1703 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1706, Callee: 92}}},                  // 1704 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1703}}},                              // 1705 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1709}}},                              // 1706 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1705}, {Kind: Step, Target: 1708}}},  // 1707 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1711}}},                              // 1708 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1707}}},                              // 1709 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1702}, {Kind: Step, Target: 1711}}},  // 1710 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1712}}},                              // 1711 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1713, Set: 30}}},                   // 1712 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                               // 1713 branchBindings
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1715, Callee: 296}}},                 // 1714 branchBinding
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1716, Set: 171}}},                  // 1715 branchBinding
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1717, Callee: 139}}},                 // 1716 branchBinding
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                               // 1717 branchBinding
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1720, Set: 172}}},                  // 1718 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1721, Set: 20}}},                   // 1719 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1719}, {Kind: Step, Target: 1721}}},  // 1720 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1724}}},                              // 1721 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 173}}},                  // 1722 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1725, Callee: 132}}},                 // 1723 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1722}, {Kind: Step, Target: 1725}}},  // 1724 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1727}}},                              // 1725 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1728, Callee: 94}}},                  // 1726 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1726}, {Kind: Step, Target: 1728}}},  // 1727 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                               // 1728 describeTransaction
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1730, Set: 92}}},                   // 1729 formatSelector
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1731, Set: 174}}},                  // 1730 formatSelector
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                               // 1731 formatSelector
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1733, Set: 175}}},                  // 1732 cordonNode
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 176}}},                  // 1733 cordonNode
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1735, Callee: 326}}},                 // 1734 cordonNode
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                               // 1735 cordonNode
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1737, Set: 177}}},                  // 1736 uncordonNode
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1738, Set: 176}}},                  // 1737 uncordonNode
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1739, Callee: 326}}},                 // 1738 uncordonNode
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                               // 1739 uncordonNode
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1741, Set: 178}}},                  // 1740 drainNode
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1742, Set: 176}}},                  // 1741 drainNode
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1743, Callee: 326}}},                 // 1742 drainNode
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                               // 1743 drainNode
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1745, Set: 176}}},                  // 1744 dropNode
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 326}}},                 // 1745 dropNode
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                               // 1746 dropNode
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1748, Set: 179}}},                  // 1747 relocate
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1749, Callee: 100}}},                 // 1748 relocate
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                               // 1749 relocate
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1757, Callee: 101}}},                // 1750 relocation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1752, Set: 57}}},                  // 1751 relocation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1753, Callee: 101}}},                // 1752 relocation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1754, Set: 42}}},                  // 1753 relocation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1755, Callee: 101}}},                // 1754 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1757}}},                             // 1755 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1750}, {Kind: Step, Target: 1751}}}, // 1756 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1758}}},                             // 1757 relocation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1759, Set: 180}}},                 // 1758 relocation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1760, Set: 176}}},                 // 1759 relocation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1761, Callee: 326}}},                // 1760 relocation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1771, Callee: 102}}},                // 1761 relocation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1764, Set: 29}}},                  // 1762 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1762}, {Kind: Step, Target: 1764}}}, // 1763 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1765}}},                             // 1764 relocation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1766, Set: 77}}},                  // 1765 relocation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1767, Callee: 103}}},                // 1766 relocation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1768, Callee: 102}}},                // 1767 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1770}}},                             // 1768 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1763}}},                             // 1769 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1773}}},                             // 1770 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1769}, {Kind: Step, Target: 1772}}}, // 1771 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1772 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1771}}},                             // 1773 relocation
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1779, Callee: 103}}},                // 1774 members
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1776, Set: 29}}},                  // 1775 members
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1778, Callee: 103}}},                // 1776 members
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1775}}},                             // 1777 members
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1781}}},                             // 1778 members
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1777}, {Kind: Step, Target: 1780}}}, // 1779 members
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1780 members
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1779}}},                             // 1781 members
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1783, Set: 181}}},                 // 1782 preferences
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1784, Set: 182}}},                 // 1783 preferences
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1784 preferences
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1786, Set: 158}}},                 // 1785 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1815, Callee: 309}}},                // 1786 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1788, Set: 163}}},                 // 1787 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1815, Callee: 310}}},                // 1788 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1790, Set: 166}}},                 // 1789 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1815, Callee: 318}}},                // 1790 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1792, Set: 159}}},                 // 1791 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1815, Callee: 311}}},                // 1792 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1794, Set: 160}}},                 // 1793 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1815, Callee: 312}}},                // 1794 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1796, Set: 165}}},                 // 1795 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1815, Callee: 315}}},                // 1796 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1798, Set: 164}}},                 // 1797 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1815, Callee: 313}}},                // 1798 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1800, Set: 161}}},                 // 1799 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1801, Set: 83}}},                  // 1800 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1815, Callee: 314}}},                // 1801 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 81}}},                  // 1802 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1815, Callee: 316}}},                // 1803 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1805, Set: 82}}},                  // 1804 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 83}}},                  // 1805 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1815, Callee: 317}}},                // 1806 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1808, Set: 162}}},                 // 1807 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1815, Callee: 319}}},                // 1808 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1810, Set: 84}}},                  // 1809 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1811, Set: 85}}},                  // 1810 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1815, Callee: 321}}},                // 1811 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1813, Set: 110}}},                 // 1812 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1815, Callee: 308}}},                // 1813 member
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1785}, {Kind: Step, Target: 1787}, {Kind: Step, Target: 1789}, {Kind: Step, Target: 1791}, {Kind: Step, Target: 1793}, {Kind: Step, Target: 1795}, {Kind: Step, Target: 1797}, {Kind: Step, Target: 1799}, {Kind: Step, Target: 1802}, {Kind: Step, Target: 1804}, {Kind: Step, Target: 1807}, {Kind: Step, Target: 1809}, {Kind: Step, Target: 1812}}}, // 1814 member
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                                                                                      // 1815 member
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1817, Set: 183}}},                                                                         // 1816 useDomain
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1818, Callee: 324}}},                                                                        // 1817 useDomain
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                                                                                      // 1818 useDomain
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1820, Set: 184}}},                                                                         // 1819 listDomains
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1821, Set: 185}}},                                                                         // 1820 listDomains
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                                                                                      // 1821 listDomains
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1823, Set: 186}}},                                                                         // 1822 begin
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                                                                                      // 1823 begin
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1825, Set: 187}}},                                                                         // 1824 commit
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                                                                                      // 1825 commit
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1827, Set: 188}}},                                                                         // 1826 revert
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                                                                                      // 1827 revert
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1829, Set: 189}}},                                                                         // 1828 attachTransaction
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1830, Set: 172}}},                                                                         // 1829 attachTransaction
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1831, Set: 20}}},                                                                          // 1830 attachTransaction
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                                                                                      // 1831 attachTransaction
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1838, Set: 169}}},                                                                         // 1832 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1839, Set: 153}}},                                                                         // 1833 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1836, Set: 4}}},                                                                           // 1834 backup
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 1837, Callee: 324}}},                                                                        // 1835 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1835}, {Kind: Step, Target: 1837}}},                                                         // 1836 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1839}}},                                                                                     // 1837 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1833}, {Kind: Step, Target: 1834}}},                                                         // 1838 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1840}}},                                                                                     // 1839 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1841, Set: 42}}},                                                                          // 1840 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1844, Set: 20}}},                                                                          // 1841 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1843, Set: 190}}},                                                                         // 1842 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1845, Set: 191}}},                                                                         // 1843 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1842}, {Kind: Step, Target: 1845}}},                                                         // 1844 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1852}}},                                                                                     // 1845 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1847, Set: 190}}},                                                                         // 1846 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1853, Set: 113}}},                                                                         // 1847 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1849, Set: 190}}},                                                                         // 1848 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1853, Set: 192}}},                                                                         // 1849 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1851, Set: 96}}},                                                                          // 1850 backup
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 1853, Callee: 134}}},                                                                        // 1851 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1846}, {Kind: Step, Target: 1848}, {Kind: Step, Target: 1850}, {Kind: Step, Target: 1853}}}, // 1852 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                                                                                      // 1853 backup
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1855, Set: 193}}},                                                                         // 1854 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1856, Set: 153}}},                                                                         // 1855 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1857, Set: 57}}},                                                                          // 1856 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1859, Set: 20}}},                                                                          // 1857 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1860, Set: 194}}},                                                                         // 1858 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1858}, {Kind: Step, Target: 1860}}},                                                         // 1859 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1865}}},                                                                                     // 1860 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1862, Set: 65}}},                                                                          // 1861 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1863, Set: 195}}},                                                                         // 1862 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1864, Set: 25}}},                                                                          // 1863 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1866, Set: 196}}},                                                                         // 1864 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1861}, {Kind: Step, Target: 1866}}},                                                         // 1865 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1867}}},                                                                                     // 1866 restore
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 1883, Callee: 112}}},                                                                        // 1867 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1869, Set: 193}}},                                                                         // 1868 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1870, Set: 4}}},                                                                           // 1869 restore
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 1873, Callee: 293}}},                                                                        // 1870 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1872, Set: 71}}},                                                                          // 1871 restore
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 1874, Callee: 293}}},                                                                        // 1872 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1871}, {Kind: Step, Target: 1874}}},                                                         // 1873 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1875}}},                                                                                     // 1874 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1876, Set: 57}}},                                                                          // 1875 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1878, Set: 20}}},                                                                          // 1876 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1879, Set: 194}}},                                                                         // 1877 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1877}, {Kind: Step, Target: 1879}}},                                                         // 1878 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1880}}},                                                                                     // 1879 restore
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 1881, Callee: 112}}},                                                                        // 1880 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1883}}},                                                                                     // 1881 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1854}, {Kind: Step, Target: 1868}}},                                                         // 1882 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                                                                                      // 1883 restore
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1885, Set: 197}}},                                                                         // 1884 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1887, Set: 198}}},                                                                         // 1885 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 1884}, {Kind: Step, Target: 1887}}},                                                         // 1886 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 1893}}},                                                                                     // 1887 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1889, Set: 190}}},                                                                         // 1888 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1894, Set: 113}}},                                                                         // 1889 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1891, Set: 190}}},                                                                         // 1890 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1892, Set: 199}}},                                                                         // 1891 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1894, Set: 200}}},                                                                         // 1892 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 1888}, {Kind: Step, Target: 1890}, {Kind: Step, Target: 1894}}},                             // 1893 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                                                                                      // 1894 restoreOptions
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1896}}},                                                                                     // 1895 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1900, Callee: 114}}},                                                                        // 1896 expr
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1898, Set: 201}}},                                                                         // 1897 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1900, Callee: 113, Tight: true}}},                                                           // 1898 expr
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1895}, {Kind: Step, Target: 1897}}},                                                         // 1899 expr
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1921}}},                                                                                     // 1900 expr
	{Rule: 113, Edges: []Edge{{Kind: Loop, Target: 1902}}},                                                                                     // 1901 expr
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1903, Set: 202}}},                                                                         // 1902 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1920, Callee: 113, Tight: true}}},                                                           // 1903 expr
	{Rule: 113, Edges: []Edge{{Kind: Loop, Target: 1905}}},                                                                                     // 1904 expr
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1906, Set: 203}}},                                                                         // 1905 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1920, Callee: 113, Tight: true}}},                                                           // 1906 expr
	{Rule: 113, Edges: []Edge{{Kind: Loop, Target: 1908}}},                                                                                     // 1907 expr
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1909, Set: 204}}},                                                                         // 1908 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1920, Callee: 113, Tight: true}}},                                                           // 1909 expr
	{Rule: 113, Edges: []Edge{{Kind: Loop, Target: 1911}}},                                                                                     // 1910 expr
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1912, Set: 205}}},                                                                         // 1911 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1920, Callee: 113, Tight: true}}},                                                           // 1912 expr
	{Rule: 113, Edges: []Edge{{Kind: Loop, Target: 1914}}},                                                                                     // 1913 expr
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1915, Set: 206}}},                                                                         // 1914 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1920, Callee: 113, Tight: true}}},                                                           // 1915 expr
	{Rule: 113, Edges: []Edge{{Kind: Loop, Target: 1917}}},                                                                                     // 1916 expr
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1918, Set: 71}}},                                                                          // 1917 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1920, Callee: 129}}},                                                                        // 1918 expr
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1901}, {Kind: Step, Target: 1904}, {Kind: Step, Target: 1907}, {Kind: Step, Target: 1910}, {Kind: Step, Target: 1913}, {Kind: Step, Target: 1916}}}, // 1919 expr
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1923}}},                             // 1920 expr
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1919}, {Kind: Step, Target: 1922}}}, // 1921 expr
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 1922 expr
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1921}}},                             // 1923 expr
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 115}}},                // 1924 primary
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 116}}},                // 1925 primary
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 117}}},                // 1926 primary
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 120}}},                // 1927 primary
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 121}}},                // 1928 primary
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 122}}},                // 1929 primary
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 125}}},                // 1930 primary
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 1932, Set: 28}}},                  // 1931 primary
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 113}}},                // 1932 primary
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 1934, Set: 30}}},                  // 1933 primary
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 1936}}},                             // 1934 primary
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 1924}, {Kind: Step, Target: 1925}, {Kind: Step, Target: 1926}, {Kind: Step, Target: 1927}, {Kind: Step, Target: 1928}, {Kind: Step, Target: 1929}, {Kind: Step, Target: 1930}, {Kind: Step, Target: 1931}}}, // 1935 primary
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                                                          // 1936 primary
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 1938, Set: 207}}},                                             // 1937 literal
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                                                          // 1938 literal
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 1940, Set: 141}}},                                             // 1939 udfCall
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 1941, Set: 208}}},                                             // 1940 udfCall
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 1942, Callee: 291}}},                                            // 1941 udfCall
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 1943, Set: 28}}},                                              // 1942 udfCall
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 1944, Callee: 119}}},                                            // 1943 udfCall
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 1945, Set: 30}}},                                              // 1944 udfCall
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                                                          // 1945 udfCall
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 1947, Callee: 118}}},                                            // 1946 call
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 1948, Set: 28}}},                                              // 1947 call
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 1949, Callee: 119}}},                                            // 1948 call
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 1950, Set: 30}}},                                              // 1949 call
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                                                          // 1950 call
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 1952, Callee: 291}}},                                            // 1951 functionName
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                                                          // 1952 functionName
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 1958, Callee: 113}}},                                            // 1953 arguments
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 1955, Set: 29}}},                                              // 1954 arguments
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 1957, Callee: 113}}},                                            // 1955 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1954}}},                                                         // 1956 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1960}}},                                                         // 1957 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1956}, {Kind: Step, Target: 1959}}},                             // 1958 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1962}}},                                                         // 1959 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1958}}},                                                         // 1960 arguments
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 1963, Set: 29}}},                                              // 1961 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1961}, {Kind: Step, Target: 1963}}},                             // 1962 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1965}}},                                                         // 1963 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1953}, {Kind: Step, Target: 1965}}},                             // 1964 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                                                          // 1965 arguments
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1967, Set: 209}}},                                             // 1966 array
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 1972, Callee: 113}}},                                            // 1967 array
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1969, Set: 29}}},                                              // 1968 array
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 1971, Callee: 113}}},                                            // 1969 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1968}}},                                                         // 1970 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1974}}},                                                         // 1971 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1970}, {Kind: Step, Target: 1973}}},                             // 1972 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1976}}},                                                         // 1973 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1972}}},                                                         // 1974 array
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1977, Set: 29}}},                                              // 1975 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1975}, {Kind: Step, Target: 1977}}},                             // 1976 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1978}}},                                                         // 1977 array
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1979, Set: 210}}},                                             // 1978 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                                                          // 1979 array
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1981, Set: 211}}},                                             // 1980 ifExpr
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 113}}},                                            // 1981 ifExpr
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1983, Set: 212}}},                                             // 1982 ifExpr
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 1984, Callee: 113}}},                                            // 1983 ifExpr
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1985, Set: 213}}},                                             // 1984 ifExpr
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 1986, Callee: 113}}},                                            // 1985 ifExpr
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1987, Set: 214}}},                                             // 1986 ifExpr
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                                                          // 1987 ifExpr
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 1990, Set: 215}}},                                             // 1988 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 1991, Callee: 123}}},                                            // 1989 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1989}, {Kind: Step, Target: 1991}}},                             // 1990 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1993}}},                                                         // 1991 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 1994, Callee: 124}}},                                            // 1992 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1992}}},                                                         // 1993 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1995}}},                                                         // 1994 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1993}, {Kind: Step, Target: 1996}}},                             // 1995 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1999}}},                                                         // 1996 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 1998, Set: 213}}},                                             // 1997 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2000, Callee: 113}}},                                            // 1998 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1997}, {Kind: Step, Target: 2000}}},                             // 1999 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2001}}},                                                         // 2000 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2002, Set: 214}}},                                             // 2001 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                                                          // 2002 caseExpr
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2004, Callee: 113}}},                                            // 2003 caseOperand
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                                                          // 2004 caseOperand
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2006, Set: 216}}},                                             // 2005 whenArm
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 113}}},                                            // 2006 whenArm
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2008, Set: 212}}},                                             // 2007 whenArm
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2009, Callee: 113}}},                                            // 2008 whenArm
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                                                          // 2009 whenArm
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2017, Callee: 127}}},                                            // 2010 fieldRef
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2012, Callee: 128}}},                                            // 2011 fieldRef
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2013, Set: 217}}},                                             // 2012 fieldRef
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2014, Callee: 127}}},                                            // 2013 fieldRef
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2017}}},                                                         // 2014 fieldRef
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2017, Callee: 126}}},                                            // 2015 fieldRef
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2010}, {Kind: Step, Target: 2011}, {Kind: Step, Target: 2015}}}, // 2016 fieldRef
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                                                          // 2017 fieldRef
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2019, Set: 218}}},                                             // 2018 stateRef
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2020, Set: 217}}},                                             // 2019 stateRef
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2021, Callee: 291}}},                                            // 2020 stateRef
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2022, Set: 217}}},                                             // 2021 stateRef
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2023, Callee: 127}}},                                            // 2022 stateRef
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                                                          // 2023 stateRef
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2025, Callee: 291}}},                                            // 2024 fieldName
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                                                          // 2025 fieldName
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2027, Set: 219}}},                                             // 2026 scope
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                          // 2027 scope
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2029, Set: 220}}},                                             // 2028 castType
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                          // 2029 castType
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2031, Set: 211}}},                                             // 2030 ifNotExists
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2032, Set: 221}}},                                             // 2031 ifNotExists
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2033, Set: 222}}},                                             // 2032 ifNotExists
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                          // 2033 ifNotExists
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2035, Set: 223}}},                                             // 2034 attachment
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                          // 2035 attachment
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2037, Set: 23}}},                                              // 2036 count
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                          // 2037 count
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2039, Set: 23}}},                                              // 2038 unsigned
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                          // 2039 unsigned
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2041, Set: 23}}},                                              // 2040 duration
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 135}}},                                            // 2041 duration
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                          // 2042 duration
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2044, Set: 224}}},                                             // 2043 durationUnit
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                          // 2044 durationUnit
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2046, Set: 23}}},                                              // 2045 byteSize
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2047, Callee: 137}}},                                            // 2046 byteSize
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                          // 2047 byteSize
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2049, Set: 225}}},                                             // 2048 byteUnit
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                          // 2049 byteUnit
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2053, Callee: 288}}},                                            // 2050 externalName
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2053, Set: 20}}},                                              // 2051 externalName
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2050}, {Kind: Step, Target: 2051}}},                             // 2052 externalName
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                          // 2053 externalName
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2055, Set: 226}}},                                             // 2054 literalValue
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                          // 2055 literalValue
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2057, Set: 73}}},                                              // 2056 resourceBinding
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2059, Callee: 302}}},                                            // 2057 resourceBinding
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2060, Callee: 141}}},                                            // 2058 resourceBinding
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2058}, {Kind: Step, Target: 2060}}},                             // 2059 resourceBinding
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                          // 2060 resourceBinding
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2064, Set: 75}}},                                              // 2061 versionSelector
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2065, Callee: 133}}},                                            // 2062 versionSelector
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2065, Set: 227}}},                                             // 2063 versionSelector
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2062}, {Kind: Step, Target: 2063}}},                             // 2064 versionSelector
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2065 versionSelector
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2071, Callee: 143}}},                                            // 2066 hostName
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2068, Set: 217}}},                                             // 2067 hostName
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 143}}},                                            // 2068 hostName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2067}}},                                                         // 2069 hostName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2073}}},                                                         // 2070 hostName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2069}, {Kind: Step, Target: 2072}}},                             // 2071 hostName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2076}}},                                                         // 2072 hostName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2071}}},                                                         // 2073 hostName
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2076, Set: 20}}},                                              // 2074 hostName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2066}, {Kind: Step, Target: 2074}}},                             // 2075 hostName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2076 hostName
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2082, Callee: 144}}},                                            // 2077 hostLabel
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2079, Set: 228}}},                                             // 2078 hostLabel
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 144}}},                                            // 2079 hostLabel
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2078}}},                                                         // 2080 hostLabel
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2084}}},                                                         // 2081 hostLabel
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2080}, {Kind: Step, Target: 2083}}},                             // 2082 hostLabel
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2083 hostLabel
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2082}}},                                                         // 2084 hostLabel
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2095, Callee: 288}}},                                            // 2085 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2088, Set: 23}}},                                              // 2086 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2086}}},                                                         // 2087 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2089}}},                                                         // 2088 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2087}, {Kind: Step, Target: 2090}}},                             // 2089 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2092}}},                                                         // 2090 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2093, Callee: 288}}},                                            // 2091 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2091}, {Kind: Step, Target: 2093}}},                             // 2092 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2095}}},                                                         // 2093 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2085}, {Kind: Step, Target: 2087}}},                             // 2094 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2095 hostAtom
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2097, Set: 229}}},                                             // 2096 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2109, Set: 230}}},                                             // 2097 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2103, Callee: 146}}},                                            // 2098 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2100, Set: 29}}},                                              // 2099 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2102, Callee: 146}}},                                            // 2100 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2099}}},                                                         // 2101 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2105}}},                                                         // 2102 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2101}, {Kind: Step, Target: 2104}}},                             // 2103 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2107}}},                                                         // 2104 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2103}}},                                                         // 2105 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2108, Set: 29}}},                                              // 2106 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2106}, {Kind: Step, Target: 2108}}},                             // 2107 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2110}}},                                                         // 2108 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2098}, {Kind: Step, Target: 2110}}},                             // 2109 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2111}}},                                                         // 2110 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2112, Set: 231}}},                                             // 2111 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2112 configBlock
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2114, Set: 20}}},                                              // 2113 configEntry
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2115, Set: 171}}},                                             // 2114 configEntry
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 147}}},                                            // 2115 configEntry
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2116 configEntry
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2121, Set: 20}}},                                              // 2117 configValue
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2121, Set: 23}}},                                              // 2118 configValue
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2121, Callee: 288}}},                                            // 2119 configValue
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2117}, {Kind: Step, Target: 2118}, {Kind: Step, Target: 2119}}}, // 2120 configValue
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2121 configValue
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2127, Callee: 149}}},                                            // 2122 inputs
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2124, Set: 29}}},                                              // 2123 inputs
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2126, Callee: 149}}},                                            // 2124 inputs
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2123}}},                                                         // 2125 inputs
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2129}}},                                                         // 2126 inputs
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2125}, {Kind: Step, Target: 2128}}},                             // 2127 inputs
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2131}}},                                                         // 2128 inputs
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2127}}},                                                         // 2129 inputs
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 150}}},                                            // 2130 inputs
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2130}, {Kind: Step, Target: 2132}}},                             // 2131 inputs
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2132 inputs
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2135, Callee: 308}}},                                            // 2133 input
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 152}}},                                            // 2134 input
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2134}, {Kind: Step, Target: 2136}}},                             // 2135 input
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2136 input
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2138, Set: 232}}},                                             // 2137 collect
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2139, Set: 77}}},                                              // 2138 collect
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2144, Callee: 134}}},                                            // 2139 collect
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2141, Set: 68}}},                                              // 2140 collect
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2142, Set: 149}}},                                             // 2141 collect
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2143, Set: 233}}},                                             // 2142 collect
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2145, Callee: 136}}},                                            // 2143 collect
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2140}, {Kind: Step, Target: 2145}}},                             // 2144 collect
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2145 collect
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2147, Set: 234}}},                                             // 2146 filter
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2148, Callee: 152}}},                                            // 2147 filter
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2148 filter
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2150, Set: 170}}},                                             // 2149 whereClause
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2151, Callee: 113}}},                                            // 2150 whereClause
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2151 whereClause
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2153, Set: 235}}},                                             // 2152 branching
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 115}}},                                             // 2153 branching
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2157, Callee: 307}}},                                            // 2154 branching
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2157, Set: 236}}},                                             // 2155 branching
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2152}, {Kind: Step, Target: 2155}}},                             // 2156 branching
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2157 branching
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2159, Set: 60}}},                                              // 2158 stateDependency
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2160, Set: 112}}},                                             // 2159 stateDependency
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2161, Set: 113}}},                                             // 2160 stateDependency
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2162, Callee: 308}}},                                            // 2161 stateDependency
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2163, Callee: 155}}},                                            // 2162 stateDependency
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2163 stateDependency
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2165, Set: 237}}},                                             // 2164 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2182, Set: 238}}},                                             // 2165 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2167, Set: 239}}},                                             // 2166 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2168, Set: 230}}},                                             // 2167 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2173, Callee: 156}}},                                            // 2168 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2170, Set: 29}}},                                              // 2169 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2172, Callee: 156}}},                                            // 2170 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2169}}},                                                         // 2171 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2175}}},                                                         // 2172 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2171}, {Kind: Step, Target: 2174}}},                             // 2173 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2177}}},                                                         // 2174 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2173}}},                                                         // 2175 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2178, Set: 29}}},                                              // 2176 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2176}, {Kind: Step, Target: 2178}}},                             // 2177 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2179}}},                                                         // 2178 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2180, Set: 231}}},                                             // 2179 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2182}}},                                                         // 2180 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2164}, {Kind: Step, Target: 2166}}},                             // 2181 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2182 statePolicy
	{Rule: 156, Edges: []Edge{{Kind: Call, Target: 2186, Callee: 291}}},                                            // 2183 defaultSet
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2186, Set: 20}}},                                              // 2184 defaultSet
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2183}, {Kind: Step, Target: 2184}}},                             // 2185 defaultSet
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2187}}},                                                         // 2186 defaultSet
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2188, Set: 171}}},                                             // 2187 defaultSet
	{Rule: 156, Edges: []Edge{{Kind: Call, Target: 2189, Callee: 113}}},                                            // 2188 defaultSet
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2189 defaultSet
	{Rule: 157, Edges: []Edge{{Kind: Call, Target: 2192, Callee: 158}}},                                            // 2190 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2190}, {Kind: Step, Target: 2192}}},                             // 2191 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2194}}},                                                         // 2192 construction
	{Rule: 157, Edges: []Edge{{Kind: Call, Target: 2195, Callee: 160}}},                                            // 2193 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2193}, {Kind: Step, Target: 2195}}},                             // 2194 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2197}}},                                                         // 2195 construction
	{Rule: 157, Edges: []Edge{{Kind: Call, Target: 2198, Callee: 152}}},                                            // 2196 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2196}, {Kind: Step, Target: 2198}}},                             // 2197 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2200}}},                                                         // 2198 construction
	{Rule: 157, Edges: []Edge{{Kind: Call, Target: 2201, Callee: 163}}},                                            // 2199 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2199}, {Kind: Step, Target: 2201}}},                             // 2200 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2201 construction
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2223, Set: 240}}},                                             // 2202 inherit
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2213, Set: 241}}},                                             // 2203 inherit
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2205, Set: 242}}},                                             // 2204 inherit
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2210, Callee: 291}}},                                            // 2205 inherit
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2207, Set: 29}}},                                              // 2206 inherit
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2209, Callee: 291}}},                                            // 2207 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2206}}},                                                         // 2208 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2212}}},                                                         // 2209 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2208}, {Kind: Step, Target: 2211}}},                             // 2210 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2214}}},                                                         // 2211 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2210}}},                                                         // 2212 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2204}, {Kind: Step, Target: 2214}}},                             // 2213 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2224}}},                                                         // 2214 inherit
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2220, Callee: 159}}},                                            // 2215 inherit
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2217, Set: 29}}},                                              // 2216 inherit
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 159}}},                                            // 2217 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2216}}},                                                         // 2218 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2222}}},                                                         // 2219 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2218}, {Kind: Step, Target: 2221}}},                             // 2220 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2224}}},                                                         // 2221 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2220}}},                                                         // 2222 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2203}, {Kind: Step, Target: 2215}}},                             // 2223 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2224 inherit
	{Rule: 159, Edges: []Edge{{Kind: Call, Target: 2228, Callee: 291}}},                                            // 2225 inheritItem
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2227, Set: 243}}},                                             // 2226 inheritItem
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2229, Set: 32}}},                                              // 2227 inheritItem
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2226}, {Kind: Step, Target: 2229}}},                             // 2228 inheritItem
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2229 inheritItem
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2231, Set: 16}}},                                              // 2230 setClause
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2236, Callee: 161}}},                                            // 2231 setClause
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2233, Set: 29}}},                                              // 2232 setClause
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2235, Callee: 161}}},                                            // 2233 setClause
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2232}}},                                                         // 2234 setClause
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2238}}},                                                         // 2235 setClause
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2234}, {Kind: Step, Target: 2237}}},                             // 2236 setClause
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2237 setClause
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2236}}},                                                         // 2238 setClause
	{Rule: 161, Edges: []Edge{{Kind: Call, Target: 2240, Callee: 162}}},                                            // 2239 assignment
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2241, Set: 171}}},                                             // 2240 assignment
	{Rule: 161, Edges: []Edge{{Kind: Call, Target: 2242, Callee: 113}}},                                            // 2241 assignment
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2242 assignment
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2248, Callee: 291}}},                                            // 2243 setTarget
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2245, Set: 244}}},                                             // 2244 setTarget
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2246, Set: 217}}},                                             // 2245 setTarget
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2248, Callee: 291}}},                                            // 2246 setTarget
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2243}, {Kind: Step, Target: 2244}}},                             // 2247 setTarget
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2248 setTarget
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2250, Set: 245}}},                                             // 2249 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Call, Target: 2255, Callee: 164}}},                                            // 2250 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2252, Set: 29}}},                                              // 2251 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Call, Target: 2254, Callee: 164}}},                                            // 2252 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2251}}},                                                         // 2253 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2257}}},                                                         // 2254 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2253}, {Kind: Step, Target: 2256}}},                             // 2255 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2256 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2255}}},                                                         // 2257 invokeClause
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2259, Callee: 118}}},                                            // 2258 invocation
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2260, Set: 28}}},                                              // 2259 invocation
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2261, Callee: 119}}},                                            // 2260 invocation
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2262, Set: 30}}},                                              // 2261 invocation
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2262 invocation
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2272, Set: 246}}},                                             // 2263 flush
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2265, Set: 247}}},                                             // 2264 flush
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2266, Callee: 134}}},                                            // 2265 flush
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2267, Set: 68}}},                                              // 2266 flush
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2268, Set: 149}}},                                             // 2267 flush
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2269, Set: 233}}},                                             // 2268 flush
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2270, Callee: 136}}},                                            // 2269 flush
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2273}}},                                                         // 2270 flush
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2273, Set: 248}}},                                             // 2271 flush
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2264}, {Kind: Step, Target: 2271}}},                             // 2272 flush
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2273 flush
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2275, Set: 249}}},                                             // 2274 retry
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2276, Set: 137}}},                                             // 2275 retry
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2277, Set: 250}}},                                             // 2276 retry
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2278, Callee: 134}}},                                            // 2277 retry
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2279, Set: 68}}},                                              // 2278 retry
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2280, Callee: 134}}},                                            // 2279 retry
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2280 retry
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2282, Set: 251}}},                                             // 2281 ackTimeout
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2283, Set: 96}}},                                              // 2282 ackTimeout
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2284, Callee: 134}}},                                            // 2283 ackTimeout
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2284 ackTimeout
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2290, Set: 252}}},                                             // 2285 ackWindow
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2287, Set: 253}}},                                             // 2286 ackWindow
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2288, Set: 68}}},                                              // 2287 ackWindow
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2290, Callee: 132}}},                                            // 2288 ackWindow
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2285}, {Kind: Step, Target: 2286}}},                             // 2289 ackWindow
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2290 ackWindow
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2292, Set: 65}}},                                              // 2291 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2293, Set: 61}}},                                              // 2292 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2308, Set: 254}}},                                             // 2293 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2309, Set: 255}}},                                             // 2294 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2309, Set: 256}}},                                             // 2295 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2297, Set: 101}}},                                             // 2296 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2298, Set: 42}}},                                              // 2297 messageError
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2299, Callee: 308}}},                                            // 2298 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2300, Set: 16}}},                                              // 2299 messageError
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2305, Callee: 170}}},                                            // 2300 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2302, Set: 29}}},                                              // 2301 messageError
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2304, Callee: 170}}},                                            // 2302 messageError
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2301}}},                                                         // 2303 messageError
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2307}}},                                                         // 2304 messageError
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2303}, {Kind: Step, Target: 2306}}},                             // 2305 messageError
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2309}}},                                                         // 2306 messageError
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2305}}},                                                         // 2307 messageError
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2294}, {Kind: Step, Target: 2295}, {Kind: Step, Target: 2296}}}, // 2308 messageError
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2309 messageError
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2311, Callee: 291}}},                                            // 2310 errorSet
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2312, Set: 171}}},                                             // 2311 errorSet
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2313, Callee: 113}}},                                            // 2312 errorSet
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2313 errorSet
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2315, Set: 65}}},                                              // 2314 generalError
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2316, Set: 257}}},                                             // 2315 generalError
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2317, Set: 254}}},                                             // 2316 generalError
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2318, Set: 258}}},                                             // 2317 generalError
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2318 generalError
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2320, Set: 42}}},                                              // 2319 route
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2321, Callee: 308}}},                                            // 2320 route
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2322, Callee: 157}}},                                            // 2321 route
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2323, Callee: 165}}},                                            // 2322 route
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2324, Callee: 169}}},                                            // 2323 route
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2324 route
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2326, Set: 42}}},                                              // 2325 entryRoute
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2327, Callee: 308}}},                                            // 2326 entryRoute
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2328, Callee: 157}}},                                            // 2327 entryRoute
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2329, Callee: 174}}},                                            // 2328 entryRoute
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2330, Callee: 165}}},                                            // 2329 entryRoute
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2331, Callee: 169}}},                                            // 2330 entryRoute
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2331 entryRoute
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2333, Set: 235}}},                                             // 2332 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2334, Set: 115}}},                                             // 2333 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2344, Callee: 307}}},                                            // 2334 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2336, Set: 16}}},                                              // 2335 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2341, Callee: 175}}},                                            // 2336 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2338, Set: 29}}},                                              // 2337 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2340, Callee: 175}}},                                            // 2338 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2337}}},                                                         // 2339 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2343}}},                                                         // 2340 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2339}, {Kind: Step, Target: 2342}}},                             // 2341 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2345}}},                                                         // 2342 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2341}}},                                                         // 2343 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2335}, {Kind: Step, Target: 2345}}},                             // 2344 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2348}}},                                                         // 2345 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2348, Set: 236}}},                                             // 2346 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2332}, {Kind: Step, Target: 2346}}},                             // 2347 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2348 entryBranch
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2354, Callee: 291}}},                                            // 2349 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2351, Set: 105}}},                                             // 2350 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2352, Set: 217}}},                                             // 2351 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2354, Callee: 291}}},                                            // 2352 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2349}, {Kind: Step, Target: 2350}}},                             // 2353 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2355}}},                                                         // 2354 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2356, Set: 171}}},                                             // 2355 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2357, Callee: 113}}},                                            // 2356 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2357 branchSet
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2359, Set: 42}}},                                              // 2358 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2360, Callee: 308}}},                                            // 2359 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2362, Callee: 160}}},                                            // 2360 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2363, Callee: 152}}},                                            // 2361 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2361}, {Kind: Step, Target: 2363}}},                             // 2362 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2364}}},                                                         // 2363 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2365, Callee: 165}}},                                            // 2364 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2366, Callee: 169}}},                                            // 2365 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2366 setRoute
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2368, Set: 42}}},                                              // 2367 windowRoute
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2369, Callee: 308}}},                                            // 2368 windowRoute
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2371, Callee: 160}}},                                            // 2369 windowRoute
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2372, Callee: 152}}},                                            // 2370 windowRoute
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2370}, {Kind: Step, Target: 2372}}},                             // 2371 windowRoute
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2373}}},                                                         // 2372 windowRoute
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2374, Callee: 169}}},                                            // 2373 windowRoute
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2374 windowRoute
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2376, Set: 42}}},                                              // 2375 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2378, Callee: 308}}},                                            // 2376 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2379, Callee: 160}}},                                            // 2377 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2377}, {Kind: Step, Target: 2379}}},                             // 2378 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2381}}},                                                         // 2379 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2382, Callee: 152}}},                                            // 2380 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2380}, {Kind: Step, Target: 2382}}},                             // 2381 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2383}}},                                                         // 2382 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2384, Callee: 169}}},                                            // 2383 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2384 wasmRoute
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2386, Set: 163}}},                                             // 2385 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2387, Callee: 293}}},                                            // 2386 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2388, Set: 57}}},                                              // 2387 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 148}}},                                            // 2388 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2391, Callee: 151}}},                                            // 2389 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2389}, {Kind: Step, Target: 2391}}},                             // 2390 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2395}}},                                                         // 2391 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2394, Callee: 154}}},                                            // 2392 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2392}}},                                                         // 2393 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2397}}},                                                         // 2394 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2393}, {Kind: Step, Target: 2396}}},                             // 2395 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2399}}},                                                         // 2396 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2395}}},                                                         // 2397 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2400, Callee: 173}}},                                            // 2398 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2398}}},                                                         // 2399 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2401}}},                                                         // 2400 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2399}, {Kind: Step, Target: 2402}}},                             // 2401 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2402 createReingestor
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2404, Set: 163}}},                                             // 2403 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2405, Callee: 310}}},                                            // 2404 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2410, Callee: 181}}},                                            // 2405 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2407, Set: 29}}},                                              // 2406 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2409, Callee: 181}}},                                            // 2407 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2406}}},                                                         // 2408 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2412}}},                                                         // 2409 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2408}, {Kind: Step, Target: 2411}}},                             // 2410 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2411 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2410}}},                                                         // 2412 alterReingestor
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2418, Callee: 182}}},                                            // 2413 reingestorOperation
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2415, Set: 259}}},                                             // 2414 reingestorOperation
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2416, Set: 260}}},                                             // 2415 reingestorOperation
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2418, Callee: 173}}},                                            // 2416 reingestorOperation
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2413}, {Kind: Step, Target: 2414}}},                             // 2417 reingestorOperation
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2418 reingestorOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2448, Callee: 183}}},                                            // 2419 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2421, Set: 16}}},                                              // 2420 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2422, Set: 234}}},                                             // 2421 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2448, Callee: 152}}},                                            // 2422 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2424, Set: 40}}},                                              // 2423 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2425, Set: 234}}},                                             // 2424 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2448, Set: 170}}},                                             // 2425 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2427, Set: 38}}},                                              // 2426 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2428, Set: 112}}},                                             // 2427 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2429, Set: 113}}},                                             // 2428 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2430, Callee: 308}}},                                            // 2429 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2431, Callee: 155}}},                                            // 2430 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2448}}},                                                         // 2431 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2433, Set: 40}}},                                              // 2432 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2434, Set: 112}}},                                             // 2433 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2435, Set: 113}}},                                             // 2434 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2448, Callee: 308}}},                                            // 2435 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2437, Set: 2}}},                                               // 2436 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2438, Set: 112}}},                                             // 2437 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2439, Set: 113}}},                                             // 2438 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2440, Callee: 308}}},                                            // 2439 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2441, Set: 16}}},                                              // 2440 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2442, Callee: 155}}},                                            // 2441 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2448}}},                                                         // 2442 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2444, Set: 40}}},                                              // 2443 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2445, Set: 260}}},                                             // 2444 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2446, Set: 42}}},                                              // 2445 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2448, Callee: 308}}},                                            // 2446 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2419}, {Kind: Step, Target: 2420}, {Kind: Step, Target: 2423}, {Kind: Step, Target: 2426}, {Kind: Step, Target: 2432}, {Kind: Step, Target: 2436}, {Kind: Step, Target: 2443}}}, // 2447 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                              // 2448 nodeOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2450, Set: 38}}},                  // 2449 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2451, Set: 57}}},                  // 2450 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2453, Callee: 308}}},                // 2451 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2454, Callee: 152}}},                // 2452 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2452}, {Kind: Step, Target: 2454}}}, // 2453 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2474}}},                             // 2454 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2456, Set: 40}}},                  // 2455 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2457, Set: 57}}},                  // 2456 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2474, Callee: 308}}},                // 2457 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2459, Set: 2}}},                   // 2458 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2460, Set: 57}}},                  // 2459 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2465, Callee: 308}}},                // 2460 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2462, Set: 16}}},                  // 2461 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2466, Callee: 152}}},                // 2462 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2464, Set: 40}}},                  // 2463 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2466, Set: 170}}},                 // 2464 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2461}, {Kind: Step, Target: 2463}}}, // 2465 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2474}}},                             // 2466 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2468, Set: 16}}},                  // 2467 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2474, Callee: 150}}},                // 2468 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2470, Set: 40}}},                  // 2469 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2474, Set: 232}}},                 // 2470 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2472, Set: 16}}},                  // 2471 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2474, Callee: 131}}},                // 2472 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2449}, {Kind: Step, Target: 2455}, {Kind: Step, Target: 2458}, {Kind: Step, Target: 2467}, {Kind: Step, Target: 2469}, {Kind: Step, Target: 2471}}}, // 2473 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2474 inputOperation
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2476, Set: 159}}},                                             // 2475 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2477, Callee: 293}}},                                            // 2476 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2478, Set: 57}}},                                              // 2477 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2480, Callee: 148}}},                                            // 2478 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2481, Callee: 151}}},                                            // 2479 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2479}, {Kind: Step, Target: 2481}}},                             // 2480 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2482}}},                                                         // 2481 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2486, Callee: 153}}},                                            // 2482 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2485, Callee: 154}}},                                            // 2483 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2483}}},                                                         // 2484 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2488}}},                                                         // 2485 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2484}, {Kind: Step, Target: 2487}}},                             // 2486 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2490}}},                                                         // 2487 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2486}}},                                                         // 2488 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2491, Callee: 172}}},                                            // 2489 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2489}}},                                                         // 2490 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2492}}},                                                         // 2491 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2490}, {Kind: Step, Target: 2493}}},                             // 2492 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2493 createJunction
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2495, Set: 160}}},                                             // 2494 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2496, Callee: 293}}},                                            // 2495 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2497, Set: 57}}},                                              // 2496 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2499, Callee: 148}}},                                            // 2497 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2500, Callee: 151}}},                                            // 2498 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2498}, {Kind: Step, Target: 2500}}},                             // 2499 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2501}}},                                                         // 2500 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2502, Callee: 186}}},                                            // 2501 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2503, Callee: 187}}},                                            // 2502 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2507, Callee: 153}}},                                            // 2503 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2506, Callee: 154}}},                                            // 2504 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2504}}},                                                         // 2505 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2509}}},                                                         // 2506 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2505}, {Kind: Step, Target: 2508}}},                             // 2507 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2511}}},                                                         // 2508 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2507}}},                                                         // 2509 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2512, Callee: 172}}},                                            // 2510 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2510}}},                                                         // 2511 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2513}}},                                                         // 2512 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2511}, {Kind: Step, Target: 2514}}},                             // 2513 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2514 createDeduplicator
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2516, Set: 261}}},                                             // 2515 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2517, Set: 65}}},                                              // 2516 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2522, Callee: 113}}},                                            // 2517 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2519, Set: 29}}},                                              // 2518 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2521, Callee: 113}}},                                            // 2519 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2518}}},                                                         // 2520 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2524}}},                                                         // 2521 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2520}, {Kind: Step, Target: 2523}}},                             // 2522 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2523 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2522}}},                                                         // 2524 deduplicateOn
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2526, Set: 68}}},                                              // 2525 maxTime
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2527, Set: 21}}},                                              // 2526 maxTime
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2528, Callee: 134}}},                                            // 2527 maxTime
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2528 maxTime
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2530, Set: 164}}},                                             // 2529 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2531, Callee: 293}}},                                            // 2530 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2532, Set: 57}}},                                              // 2531 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2534, Callee: 148}}},                                            // 2532 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2535, Callee: 151}}},                                            // 2533 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2533}, {Kind: Step, Target: 2535}}},                             // 2534 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2536}}},                                                         // 2535 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2537, Callee: 189}}},                                            // 2536 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2538, Callee: 187}}},                                            // 2537 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2542, Callee: 153}}},                                            // 2538 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2541, Callee: 154}}},                                            // 2539 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2539}}},                                                         // 2540 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2544}}},                                                         // 2541 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2540}, {Kind: Step, Target: 2543}}},                             // 2542 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2546}}},                                                         // 2543 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2542}}},                                                         // 2544 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2547, Callee: 172}}},                                            // 2545 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2545}}},                                                         // 2546 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2548}}},                                                         // 2547 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2546}, {Kind: Step, Target: 2549}}},                             // 2548 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2549 createReorderer
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2551, Set: 115}}},                                             // 2550 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2556, Callee: 113}}},                                            // 2551 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2553, Set: 29}}},                                              // 2552 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2555, Callee: 113}}},                                            // 2553 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2552}}},                                                         // 2554 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2558}}},                                                         // 2555 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2554}, {Kind: Step, Target: 2557}}},                             // 2556 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2557 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2556}}},                                                         // 2558 orderBy
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2566, Callee: 182}}},                                            // 2559 processorOperation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2561, Set: 16}}},                                              // 2560 processorOperation
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2566, Callee: 153}}},                                            // 2561 processorOperation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2563, Set: 259}}},                                             // 2562 processorOperation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2564, Set: 260}}},                                             // 2563 processorOperation
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2566, Callee: 172}}},                                            // 2564 processorOperation
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2559}, {Kind: Step, Target: 2560}, {Kind: Step, Target: 2562}}}, // 2565 processorOperation
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2566 processorOperation
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2568, Set: 159}}},                                             // 2567 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2569, Callee: 311}}},                                            // 2568 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2574, Callee: 190}}},                                            // 2569 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2571, Set: 29}}},                                              // 2570 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2573, Callee: 190}}},                                            // 2571 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2570}}},                                                         // 2572 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2576}}},                                                         // 2573 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2572}, {Kind: Step, Target: 2575}}},                             // 2574 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2575 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2574}}},                                                         // 2576 alterJunction
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2578, Set: 160}}},                                             // 2577 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2579, Callee: 312}}},                                            // 2578 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2584, Callee: 193}}},                                            // 2579 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2581, Set: 29}}},                                              // 2580 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2583, Callee: 193}}},                                            // 2581 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2580}}},                                                         // 2582 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2586}}},                                                         // 2583 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2582}, {Kind: Step, Target: 2585}}},                             // 2584 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2585 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2584}}},                                                         // 2586 alterDeduplicator
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2593, Callee: 190}}},                                            // 2587 deduplicatorOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2589, Set: 16}}},                                              // 2588 deduplicatorOperation
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2593, Callee: 186}}},                                            // 2589 deduplicatorOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2591, Set: 16}}},                                              // 2590 deduplicatorOperation
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2593, Callee: 187}}},                                            // 2591 deduplicatorOperation
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2587}, {Kind: Step, Target: 2588}, {Kind: Step, Target: 2590}}}, // 2592 deduplicatorOperation
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2593 deduplicatorOperation
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2595, Set: 164}}},                                             // 2594 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2596, Callee: 313}}},                                            // 2595 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2601, Callee: 195}}},                                            // 2596 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2598, Set: 29}}},                                              // 2597 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2600, Callee: 195}}},                                            // 2598 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2597}}},                                                         // 2599 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2603}}},                                                         // 2600 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2599}, {Kind: Step, Target: 2602}}},                             // 2601 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2602 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2601}}},                                                         // 2603 alterReorderer
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2610, Callee: 190}}},                                            // 2604 reordererOperation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2606, Set: 16}}},                                              // 2605 reordererOperation
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2610, Callee: 189}}},                                            // 2606 reordererOperation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2608, Set: 16}}},                                              // 2607 reordererOperation
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2610, Callee: 187}}},                                            // 2608 reordererOperation
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2604}, {Kind: Step, Target: 2605}, {Kind: Step, Target: 2607}}}, // 2609 reordererOperation
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2610 reordererOperation
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2612, Set: 161}}},                                             // 2611 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2613, Set: 83}}},                                              // 2612 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2614, Callee: 293}}},                                            // 2613 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2615, Set: 57}}},                                              // 2614 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2617, Callee: 148}}},                                            // 2615 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2618, Callee: 151}}},                                            // 2616 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2616}, {Kind: Step, Target: 2618}}},                             // 2617 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2619}}},                                                         // 2618 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2620, Callee: 197}}},                                            // 2619 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2624, Callee: 153}}},                                            // 2620 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2623, Callee: 154}}},                                            // 2621 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2621}}},                                                         // 2622 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2626}}},                                                         // 2623 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2622}, {Kind: Step, Target: 2625}}},                             // 2624 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2628}}},                                                         // 2625 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2624}}},                                                         // 2626 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2629, Callee: 177}}},                                            // 2627 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2627}}},                                                         // 2628 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2630}}},                                                         // 2629 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2628}, {Kind: Step, Target: 2631}}},                             // 2630 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2631 createWindow
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2633, Set: 262}}},                                             // 2632 windowExtent
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2634, Callee: 198}}},                                            // 2633 windowExtent
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2635, Set: 263}}},                                             // 2634 windowExtent
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2636, Callee: 198}}},                                            // 2635 windowExtent
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2636 windowExtent
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2639, Callee: 199}}},                                            // 2637 windowBounds
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2640, Callee: 200}}},                                            // 2638 windowBounds
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2638}, {Kind: Step, Target: 2640}}},                             // 2639 windowBounds
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2646}}},                                                         // 2640 windowBounds
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2643, Callee: 200}}},                                            // 2641 windowBounds
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2644, Callee: 199}}},                                            // 2642 windowBounds
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2642}, {Kind: Step, Target: 2644}}},                             // 2643 windowBounds
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2646}}},                                                         // 2644 windowBounds
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2637}, {Kind: Step, Target: 2641}}},                             // 2645 windowBounds
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2646 windowBounds
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2648, Callee: 133}}},                                            // 2647 messageBound
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2649, Set: 264}}},                                             // 2648 messageBound
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2649 messageBound
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2651, Callee: 134}}},                                            // 2650 durationBound
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2652, Set: 265}}},                                             // 2651 durationBound
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2652 durationBound
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2654, Set: 165}}},                                             // 2653 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2655, Callee: 293}}},                                            // 2654 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2656, Set: 266}}},                                             // 2655 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2657, Set: 57}}},                                              // 2656 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2658, Callee: 148}}},                                            // 2657 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2659, Set: 267}}},                                             // 2658 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2660, Set: 57}}},                                              // 2659 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2661, Callee: 148}}},                                            // 2660 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2662, Set: 268}}},                                             // 2661 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2663, Callee: 152}}},                                            // 2662 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2664, Set: 269}}},                                             // 2663 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2665, Set: 270}}},                                             // 2664 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2666, Callee: 187}}},                                            // 2665 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2667, Set: 65}}},                                              // 2666 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2668, Set: 271}}},                                             // 2667 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2669, Set: 96}}},                                              // 2668 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2670, Callee: 202}}},                                            // 2669 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2671, Set: 29}}},                                              // 2670 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2672, Callee: 202}}},                                            // 2671 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2676, Callee: 153}}},                                            // 2672 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2675, Callee: 154}}},                                            // 2673 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2673}}},                                                         // 2674 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2678}}},                                                         // 2675 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2674}, {Kind: Step, Target: 2677}}},                             // 2676 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2680}}},                                                         // 2677 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2676}}},                                                         // 2678 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2681, Callee: 176}}},                                            // 2679 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2679}}},                                                         // 2680 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2682}}},                                                         // 2681 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2680}, {Kind: Step, Target: 2683}}},                             // 2682 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2683 createCorrelator
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2689, Set: 40}}},                                              // 2684 timeoutAction
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2686, Set: 101}}},                                             // 2685 timeoutAction
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2687, Set: 42}}},                                              // 2686 timeoutAction
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2689, Callee: 308}}},                                            // 2687 timeoutAction
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2684}, {Kind: Step, Target: 2685}}},                             // 2688 timeoutAction
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2689 timeoutAction
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2691, Set: 81}}},                                              // 2690 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2692, Callee: 293}}},                                            // 2691 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2693, Set: 57}}},                                              // 2692 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2695, Callee: 148}}},                                            // 2693 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2696, Callee: 151}}},                                            // 2694 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2694}, {Kind: Step, Target: 2696}}},                             // 2695 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2697}}},                                                         // 2696 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2698, Set: 60}}},                                              // 2697 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2699, Callee: 140}}},                                            // 2698 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2700, Set: 272}}},                                             // 2699 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2701, Set: 20}}},                                              // 2700 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2702, Set: 273}}},                                             // 2701 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2703, Set: 230}}},                                             // 2702 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2708, Callee: 204}}},                                            // 2703 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2705, Set: 29}}},                                              // 2704 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2707, Callee: 204}}},                                            // 2705 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2704}}},                                                         // 2706 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2710}}},                                                         // 2707 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2706}, {Kind: Step, Target: 2709}}},                             // 2708 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2712}}},                                                         // 2709 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2708}}},                                                         // 2710 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2713, Set: 29}}},                                              // 2711 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2711}, {Kind: Step, Target: 2713}}},                             // 2712 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2714}}},                                                         // 2713 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2715, Set: 231}}},                                             // 2714 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2716, Set: 274}}},                                             // 2715 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2717, Set: 27}}},                                              // 2716 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2718, Set: 230}}},                                             // 2717 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2723, Callee: 205}}},                                            // 2718 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2720, Set: 29}}},                                              // 2719 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2722, Callee: 205}}},                                            // 2720 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2719}}},                                                         // 2721 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2725}}},                                                         // 2722 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2721}, {Kind: Step, Target: 2724}}},                             // 2723 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2727}}},                                                         // 2724 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2723}}},                                                         // 2725 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2728, Set: 29}}},                                              // 2726 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2726}, {Kind: Step, Target: 2728}}},                             // 2727 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2729}}},                                                         // 2728 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2730, Set: 231}}},                                             // 2729 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2734, Callee: 153}}},                                            // 2730 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2733, Callee: 154}}},                                            // 2731 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2731}}},                                                         // 2732 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2736}}},                                                         // 2733 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2732}, {Kind: Step, Target: 2735}}},                             // 2734 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2738}}},                                                         // 2735 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2734}}},                                                         // 2736 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2739, Callee: 172}}},                                            // 2737 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2737}}},                                                         // 2738 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2740}}},                                                         // 2739 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2738}, {Kind: Step, Target: 2741}}},                             // 2740 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2741 createInferencer
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2743, Callee: 205}}},                                            // 2742 tensorInput
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2744, Set: 171}}},                                             // 2743 tensorInput
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2745, Callee: 113}}},                                            // 2744 tensorInput
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2745 tensorInput
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2747, Set: 20}}},                                              // 2746 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2748, Set: 275}}},                                             // 2747 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2749, Set: 276}}},                                             // 2748 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2750, Set: 34}}},                                              // 2749 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2751, Set: 277}}},                                             // 2750 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2752, Set: 35}}},                                              // 2751 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2761, Set: 209}}},                                             // 2752 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2758, Callee: 206}}},                                            // 2753 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2755, Set: 29}}},                                              // 2754 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2757, Callee: 206}}},                                            // 2755 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2754}}},                                                         // 2756 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2760}}},                                                         // 2757 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2756}, {Kind: Step, Target: 2759}}},                             // 2758 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2762}}},                                                         // 2759 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2758}}},                                                         // 2760 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2753}, {Kind: Step, Target: 2762}}},                             // 2761 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2763}}},                                                         // 2762 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2764, Set: 210}}},                                             // 2763 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 2764 tensorDeclaration
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2769, Callee: 23}}},                                             // 2765 tensorDimension
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2769, Set: 278}}},                                             // 2766 tensorDimension
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2769, Set: 149}}},                                             // 2767 tensorDimension
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2765}, {Kind: Step, Target: 2766}, {Kind: Step, Target: 2767}}}, // 2768 tensorDimension
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2769 tensorDimension
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2771, Set: 82}}},                                              // 2770 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2772, Set: 83}}},                                              // 2771 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2773, Callee: 293}}},                                            // 2772 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2774, Set: 57}}},                                              // 2773 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2776, Callee: 148}}},                                            // 2774 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2777, Callee: 151}}},                                            // 2775 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2775}, {Kind: Step, Target: 2777}}},                             // 2776 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2778}}},                                                         // 2777 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2779, Set: 60}}},                                              // 2778 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2780, Callee: 140}}},                                            // 2779 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2781, Set: 272}}},                                             // 2780 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2782, Set: 20}}},                                              // 2781 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2783, Set: 68}}},                                              // 2782 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2784, Set: 69}}},                                              // 2783 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2785, Callee: 132}}},                                            // 2784 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2786, Set: 68}}},                                              // 2785 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2787, Set: 279}}},                                             // 2786 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2788, Callee: 136}}},                                            // 2787 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2792, Callee: 153}}},                                            // 2788 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2791, Callee: 154}}},                                            // 2789 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2789}}},                                                         // 2790 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2794}}},                                                         // 2791 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2790}, {Kind: Step, Target: 2793}}},                             // 2792 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2796}}},                                                         // 2793 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2792}}},                                                         // 2794 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2797, Callee: 178}}},                                            // 2795 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2795}}},                                                         // 2796 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2798}}},                                                         // 2797 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2796}, {Kind: Step, Target: 2799}}},                             // 2798 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2804}}},                                                         // 2799 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2801, Set: 65}}},                                              // 2800 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2802, Set: 280}}},                                             // 2801 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2803, Set: 113}}},                                             // 2802 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2805, Set: 281}}},                                             // 2803 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2800}, {Kind: Step, Target: 2805}}},                             // 2804 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2806}}},                                                         // 2805 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2807, Set: 65}}},                                              // 2806 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2808, Set: 282}}},                                             // 2807 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2809, Set: 254}}},                                             // 2808 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2810, Set: 258}}},                                             // 2809 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 2810 createWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2812, Set: 281}}},                                             // 2811 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2813, Set: 82}}},                                              // 2812 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2814, Set: 83}}},                                              // 2813 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2815, Callee: 317}}},                                            // 2814 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2819, Set: 113}}},                                             // 2815 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2817, Set: 283}}},                                             // 2816 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2818, Set: 4}}},                                               // 2817 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2820, Callee: 324}}},                                            // 2818 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2816}, {Kind: Step, Target: 2820}}},                             // 2819 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2821}}},                                                         // 2820 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2838, Set: 77}}},                                              // 2821 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2839, Set: 236}}},                                             // 2822 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2824, Set: 241}}},                                             // 2823 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2839, Set: 284}}},                                             // 2824 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2826, Set: 105}}},                                             // 2825 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2827, Set: 285}}},                                             // 2826 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2828, Set: 230}}},                                             // 2827 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2833, Callee: 209}}},                                            // 2828 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2830, Set: 29}}},                                              // 2829 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2832, Callee: 209}}},                                            // 2830 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2829}}},                                                         // 2831 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2835}}},                                                         // 2832 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2831}, {Kind: Step, Target: 2834}}},                             // 2833 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2836}}},                                                         // 2834 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2833}}},                                                         // 2835 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2837, Set: 231}}},                                             // 2836 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2839}}},                                                         // 2837 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2822}, {Kind: Step, Target: 2823}, {Kind: Step, Target: 2825}}}, // 2838 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 2839 resetWasm
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2841, Callee: 296}}},                                            // 2840 branchValue
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2842, Set: 171}}},                                             // 2841 branchValue
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2843, Callee: 210}}},                                            // 2842 branchValue
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 2843 branchValue
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2845, Set: 203}}},                                             // 2844 signedLiteral
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2848, Callee: 211}}},                                            // 2845 signedLiteral
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2848, Callee: 139}}},                                            // 2846 signedLiteral
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2844}, {Kind: Step, Target: 2846}}},                             // 2847 signedLiteral
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 2848 signedLiteral
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2850, Set: 23}}},                                              // 2849 number
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 2850 number
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 2852, Set: 166}}},                                             // 2851 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2853, Callee: 293}}},                                            // 2852 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 2854, Set: 60}}},                                              // 2853 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 2855, Set: 112}}},                                             // 2854 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 2856, Set: 113}}},                                             // 2855 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2857, Callee: 308}}},                                            // 2856 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 2858, Set: 247}}},                                             // 2857 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2859, Callee: 134}}},                                            // 2858 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2861, Callee: 153}}},                                            // 2859 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2862, Callee: 176}}},                                            // 2860 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 2860}}},                                                         // 2861 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 2863}}},                                                         // 2862 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 2861}, {Kind: Step, Target: 2864}}},                             // 2863 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 2864 createGenerator
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 2866, Set: 166}}},                                             // 2865 alterGenerator
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2867, Callee: 318}}},                                            // 2866 alterGenerator
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2872, Callee: 214}}},                                            // 2867 alterGenerator
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 2869, Set: 29}}},                                              // 2868 alterGenerator
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2871, Callee: 214}}},                                            // 2869 alterGenerator
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2868}}},                                                         // 2870 alterGenerator
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2874}}},                                                         // 2871 alterGenerator
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2870}, {Kind: Step, Target: 2873}}},                             // 2872 alterGenerator
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 2873 alterGenerator
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2872}}},                                                         // 2874 alterGenerator
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2876, Set: 16}}},                                              // 2875 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2877, Set: 112}}},                                             // 2876 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2878, Set: 113}}},                                             // 2877 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2892, Callee: 308}}},                                            // 2878 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2880, Set: 16}}},                                              // 2879 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2881, Set: 247}}},                                             // 2880 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2892, Callee: 134}}},                                            // 2881 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2883, Set: 16}}},                                              // 2882 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2892, Callee: 153}}},                                            // 2883 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2885, Set: 259}}},                                             // 2884 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2886, Set: 260}}},                                             // 2885 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2892, Callee: 176}}},                                            // 2886 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2888, Set: 40}}},                                              // 2887 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2889, Set: 260}}},                                             // 2888 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2890, Set: 42}}},                                              // 2889 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2892, Callee: 308}}},                                            // 2890 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2875}, {Kind: Step, Target: 2879}, {Kind: Step, Target: 2882}, {Kind: Step, Target: 2884}, {Kind: Step, Target: 2887}}}, // 2891 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 2892 generatorOperation
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2895, Callee: 245}}},                                            // 2893 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2893}, {Kind: Step, Target: 2895}}},                             // 2894 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2896}}},                                                         // 2895 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 2897, Set: 158}}},                                             // 2896 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2898, Callee: 293}}},                                            // 2897 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 2899, Set: 57}}},                                              // 2898 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2901, Callee: 218}}},                                            // 2899 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2902, Callee: 219}}},                                            // 2900 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2900}, {Kind: Step, Target: 2902}}},                             // 2901 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2904}}},                                                         // 2902 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2905, Callee: 151}}},                                            // 2903 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2903}, {Kind: Step, Target: 2905}}},                             // 2904 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2907}}},                                                         // 2905 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2908, Callee: 173}}},                                            // 2906 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2906}}},                                                         // 2907 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2909}}},                                                         // 2908 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2907}, {Kind: Step, Target: 2910}}},                             // 2909 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2911}}},                                                         // 2910 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2912, Callee: 216}}},                                            // 2911 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 2912 createIngestor
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2914, Set: 65}}},                                              // 2913 ingestError
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2915, Set: 257}}},                                             // 2914 ingestError
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2919, Set: 254}}},                                             // 2915 ingestError
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2920, Set: 255}}},                                             // 2916 ingestError
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2920, Set: 256}}},                                             // 2917 ingestError
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2920, Callee: 217}}},                                            // 2918 ingestError
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2916}, {Kind: Step, Target: 2917}, {Kind: Step, Target: 2918}}}, // 2919 ingestError
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 2920 ingestError
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2922, Set: 101}}},                                             // 2921 generalRoute
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2923, Set: 42}}},                                              // 2922 generalRoute
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 2933, Callee: 308}}},                                            // 2923 generalRoute
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2925, Set: 16}}},                                              // 2924 generalRoute
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 2930, Callee: 170}}},                                            // 2925 generalRoute
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2927, Set: 29}}},                                              // 2926 generalRoute
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 2929, Callee: 170}}},                                            // 2927 generalRoute
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 2926}}},                                                         // 2928 generalRoute
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 2932}}},                                                         // 2929 generalRoute
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 2928}, {Kind: Step, Target: 2931}}},                             // 2930 generalRoute
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 2934}}},                                                         // 2931 generalRoute
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 2930}}},                                                         // 2932 generalRoute
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 2924}, {Kind: Step, Target: 2934}}},                             // 2933 generalRoute
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 2934 generalRoute
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2937, Callee: 220}}},                                            // 2935 ingestOrigin
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2938, Callee: 243}}},                                            // 2936 ingestOrigin
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2936}, {Kind: Step, Target: 2938}}},                             // 2937 ingestOrigin
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2939}}},                                                         // 2938 ingestOrigin
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2940, Set: 139}}},                                             // 2939 ingestOrigin
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2941, Set: 60}}},                                              // 2940 ingestOrigin
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2942, Callee: 301}}},                                            // 2941 ingestOrigin
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2948}}},                                                         // 2942 ingestOrigin
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2945, Callee: 235}}},                                            // 2943 ingestOrigin
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2946, Callee: 243}}},                                            // 2944 ingestOrigin
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2944}, {Kind: Step, Target: 2946}}},                             // 2945 ingestOrigin
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2948}}},                                                         // 2946 ingestOrigin
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2935}, {Kind: Step, Target: 2943}}},                             // 2947 ingestOrigin
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 2948 ingestOrigin
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 2953, Set: 116}}},                                             // 2949 timestamp
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 2954, Set: 19}}},                                              // 2950 timestamp
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 2952, Set: 18}}},                                              // 2951 timestamp
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 2954, Callee: 296}}},                                            // 2952 timestamp
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 2950}, {Kind: Step, Target: 2951}}},                             // 2953 timestamp
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 2954 timestamp
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 221}}},                                            // 2955 ingestSource
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 223}}},                                            // 2956 ingestSource
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 224}}},                                            // 2957 ingestSource
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 225}}},                                            // 2958 ingestSource
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 226}}},                                            // 2959 ingestSource
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 227}}},                                            // 2960 ingestSource
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 228}}},                                            // 2961 ingestSource
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 229}}},                                            // 2962 ingestSource
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 230}}},                                            // 2963 ingestSource
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 231}}},                                            // 2964 ingestSource
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 232}}},                                            // 2965 ingestSource
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 233}}},                                            // 2966 ingestSource
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 234}}},                                            // 2967 ingestSource
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2955}, {Kind: Step, Target: 2956}, {Kind: Step, Target: 2957}, {Kind: Step, Target: 2958}, {Kind: Step, Target: 2959}, {Kind: Step, Target: 2960}, {Kind: Step, Target: 2961}, {Kind: Step, Target: 2962}, {Kind: Step, Target: 2963}, {Kind: Step, Target: 2964}, {Kind: Step, Target: 2965}, {Kind: Step, Target: 2966}, {Kind: Step, Target: 2967}}}, // 2968 ingestSource
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                                                      // 2969 ingestSource
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2971, Set: 117}}},                                                                         // 2970 kafkaSource
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2972, Callee: 303}}},                                                                        // 2971 kafkaSource
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2973, Set: 286}}},                                                                         // 2972 kafkaSource
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2974, Callee: 138}}},                                                                        // 2973 kafkaSource
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2975, Set: 287}}},                                                                         // 2974 kafkaSource
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2976, Set: 115}}},                                                                         // 2975 kafkaSource
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2978, Callee: 222}}},                                                                        // 2976 kafkaSource
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2979, Callee: 236}}},                                                                        // 2977 kafkaSource
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2977}, {Kind: Step, Target: 2979}}},                                                         // 2978 kafkaSource
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2980}}},                                                                                     // 2979 kafkaSource
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2981, Set: 49}}},                                                                          // 2980 kafkaSource
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2982, Callee: 237}}},                                                                        // 2981 kafkaSource
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                                                      // 2982 kafkaSource
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2984, Set: 288}}},                                                                         // 2983 kafkaOffset
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2985, Set: 289}}},                                                                         // 2984 kafkaOffset
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 2988, Callee: 138}}},                                                                        // 2985 kafkaOffset
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2988, Set: 4}}},                                                                           // 2986 kafkaOffset
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2983}, {Kind: Step, Target: 2986}}},                                                         // 2987 kafkaOffset
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                                                      // 2988 kafkaOffset
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2990, Set: 118}}},                                                                         // 2989 natsSource
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2991, Callee: 303}}},                                                                        // 2990 natsSource
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2992, Set: 290}}},                                                                         // 2991 natsSource
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2993, Callee: 138}}},                                                                        // 2992 natsSource
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2994, Set: 291}}},                                                                         // 2993 natsSource
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2995, Set: 289}}},                                                                         // 2994 natsSource
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2996, Callee: 138}}},                                                                        // 2995 natsSource
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2997, Callee: 236}}},                                                                        // 2996 natsSource
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2998, Set: 49}}},                                                                          // 2997 natsSource
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2999, Callee: 242}}},                                                                        // 2998 natsSource
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                                                      // 2999 natsSource
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3001, Set: 88}}},                                                                          // 3000 endpointSource
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3002, Callee: 305}}},                                                                        // 3001 endpointSource
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3010, Set: 49}}},                                                                          // 3002 endpointSource
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3011, Callee: 242}}},                                                                        // 3003 endpointSource
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3005, Set: 251}}},                                                                         // 3004 endpointSource
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3006, Set: 253}}},                                                                         // 3005 endpointSource
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3007, Set: 68}}},                                                                          // 3006 endpointSource
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3008, Callee: 132}}},                                                                        // 3007 endpointSource
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3009, Callee: 167}}},                                                                        // 3008 endpointSource
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3011}}},                                                                                     // 3009 endpointSource
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3003}, {Kind: Step, Target: 3004}}},                                                         // 3010 endpointSource
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                                                      // 3011 endpointSource
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3013, Set: 90}}},                                                                          // 3012 httpSource
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3014, Callee: 303}}},                                                                        // 3013 httpSource
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3015, Set: 292}}},                                                                         // 3014 httpSource
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3016, Callee: 134}}},                                                                        // 3015 httpSource
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                                                      // 3016 httpSource
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3018, Set: 121}}},                                                                         // 3017 prometheusSource
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3019, Callee: 303}}},                                                                        // 3018 prometheusSource
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3020, Set: 293}}},                                                                         // 3019 prometheusSource
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3021, Set: 20}}},                                                                          // 3020 prometheusSource
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3022, Set: 292}}},                                                                         // 3021 prometheusSource
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3023, Callee: 134}}},                                                                        // 3022 prometheusSource
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                                                      // 3023 prometheusSource
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3025, Set: 119}}},                                                                         // 3024 pulsarSource
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3026, Callee: 303}}},                                                                        // 3025 pulsarSource
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3027, Set: 286}}},                                                                         // 3026 pulsarSource
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3028, Callee: 138}}},                                                                        // 3027 pulsarSource
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3029, Set: 147}}},                                                                         // 3028 pulsarSource
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3031, Callee: 138}}},                                                                        // 3029 pulsarSource
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3032, Callee: 236}}},                                                                        // 3030 pulsarSource
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3030}, {Kind: Step, Target: 3032}}},                                                         // 3031 pulsarSource
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3033}}},                                                                                     // 3032 pulsarSource
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3034, Set: 49}}},                                                                          // 3033 pulsarSource
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3035, Callee: 237}}},                                                                        // 3034 pulsarSource
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                                                      // 3035 pulsarSource
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3037, Set: 122}}},                                                                         // 3036 rabbitmqSource
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3038, Callee: 303}}},                                                                        // 3037 rabbitmqSource
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3039, Set: 291}}},                                                                         // 3038 rabbitmqSource
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3041, Callee: 138}}},                                                                        // 3039 rabbitmqSource
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3042, Callee: 236}}},                                                                        // 3040 rabbitmqSource
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3040}, {Kind: Step, Target: 3042}}},                                                         // 3041 rabbitmqSource
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3043}}},                                                                                     // 3042 rabbitmqSource
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3044, Set: 49}}},                                                                          // 3043 rabbitmqSource
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3045, Callee: 240}}},                                                                        // 3044 rabbitmqSource
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                                                      // 3045 rabbitmqSource
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3047, Set: 126}}},                                                                         // 3046 sqsSource
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3048, Callee: 303}}},                                                                        // 3047 sqsSource
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3049, Set: 291}}},                                                                         // 3048 sqsSource
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3051, Callee: 138}}},                                                                        // 3049 sqsSource
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3052, Callee: 236}}},                                                                        // 3050 sqsSource
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3050}, {Kind: Step, Target: 3052}}},                                                         // 3051 sqsSource
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3053}}},                                                                                     // 3052 sqsSource
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3054, Set: 49}}},                                                                          // 3053 sqsSource
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3055, Callee: 240}}},                                                                        // 3054 sqsSource
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                                                      // 3055 sqsSource
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3057, Set: 123}}},                                                                         // 3056 redisSource
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3058, Set: 294}}},                                                                         // 3057 redisSource
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3059, Callee: 303}}},                                                                        // 3058 redisSource
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3060, Set: 295}}},                                                                         // 3059 redisSource
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3061, Callee: 138}}},                                                                        // 3060 redisSource
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3062, Set: 49}}},                                                                          // 3061 redisSource
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3063, Callee: 242}}},                                                                        // 3062 redisSource
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                                                      // 3063 redisSource
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3065, Set: 124}}},                                                                         // 3064 mqttSource
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3066, Callee: 303}}},                                                                        // 3065 mqttSource
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3067, Set: 286}}},                                                                         // 3066 mqttSource
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3069, Callee: 138}}},                                                                        // 3067 mqttSource
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3070, Callee: 236}}},                                                                        // 3068 mqttSource
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3068}, {Kind: Step, Target: 3070}}},                                                         // 3069 mqttSource
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3073}}},                                                                                     // 3070 mqttSource
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3072, Set: 296}}},                                                                         // 3071 mqttSource
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3074, Set: 297}}},                                                                         // 3072 mqttSource
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3071}, {Kind: Step, Target: 3074}}},                                                         // 3073 mqttSource
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3077}}},                                                                                     // 3074 mqttSource
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3076, Set: 298}}},                                                                         // 3075 mqttSource
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3078, Callee: 133}}},                                                                        // 3076 mqttSource
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3075}, {Kind: Step, Target: 3078}}},                                                         // 3077 mqttSource
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3079}}},                                                                                     // 3078 mqttSource
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3080, Set: 49}}},                                                                          // 3079 mqttSource
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3081, Callee: 238}}},                                                                        // 3080 mqttSource
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                                                      // 3081 mqttSource
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3083, Set: 125}}},                                                                         // 3082 zeromqSource
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3084, Callee: 303}}},                                                                        // 3083 zeromqSource
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3085, Set: 49}}},                                                                          // 3084 zeromqSource
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3086, Callee: 242}}},                                                                        // 3085 zeromqSource
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                                                      // 3086 zeromqSource
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3088, Set: 91}}},                                                                          // 3087 websocketsSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3089, Callee: 303}}},                                                                        // 3088 websocketsSource
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3090, Set: 49}}},                                                                          // 3089 websocketsSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3091, Callee: 242}}},                                                                        // 3090 websocketsSource
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                                                      // 3091 websocketsSource
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3093, Set: 62}}},                                                                          // 3092 syslogSource
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3094, Callee: 303}}},                                                                        // 3093 syslogSource
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3095, Set: 49}}},                                                                          // 3094 syslogSource
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3096, Callee: 242}}},                                                                        // 3095 syslogSource
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                                                      // 3096 syslogSource
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3098, Set: 86}}},                                                                          // 3097 clientSource
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3099, Set: 27}}},                                                                          // 3098 clientSource
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3100, Callee: 297}}},                                                                        // 3099 clientSource
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3101, Set: 49}}},                                                                          // 3100 clientSource
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3102, Set: 251}}},                                                                         // 3101 clientSource
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3103, Callee: 168}}},                                                                        // 3102 clientSource
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3104, Callee: 167}}},                                                                        // 3103 clientSource
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3105, Callee: 166}}},                                                                        // 3104 clientSource
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                                                      // 3105 clientSource
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3107, Set: 107}}},                                                                         // 3106 instances
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3108, Callee: 132}}},                                                                        // 3107 instances
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                                                      // 3108 instances
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 239}}},                                                                        // 3109 logMode
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 240}}},                                                                        // 3110 logMode
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 241}}},                                                                        // 3111 logMode
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3109}, {Kind: Step, Target: 3110}, {Kind: Step, Target: 3111}}},                             // 3112 logMode
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                                                      // 3113 logMode
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3117, Callee: 237}}},                                                                        // 3114 mqttMode
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3117, Callee: 242}}},                                                                        // 3115 mqttMode
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3114}, {Kind: Step, Target: 3115}}},                                                         // 3116 mqttMode
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                                                      // 3117 mqttMode
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3119, Set: 251}}},                                                                         // 3118 ackParallel
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3120, Set: 253}}},                                                                         // 3119 ackParallel
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3121, Set: 68}}},                                                                          // 3120 ackParallel
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3122, Callee: 132}}},                                                                        // 3121 ackParallel
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3123, Set: 149}}},                                                                         // 3122 ackParallel
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3124, Set: 96}}},                                                                          // 3123 ackParallel
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3125, Callee: 134}}},                                                                        // 3124 ackParallel
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3126, Callee: 167}}},                                                                        // 3125 ackParallel
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3127, Callee: 166}}},                                                                        // 3126 ackParallel
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                                                      // 3127 ackParallel
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3129, Set: 251}}},                                                                         // 3128 ackSequential
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3130, Set: 252}}},                                                                         // 3129 ackSequential
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3131, Callee: 167}}},                                                                        // 3130 ackSequential
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3132, Callee: 166}}},                                                                        // 3131 ackSequential
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                                                      // 3132 ackSequential
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3134, Set: 299}}},                                                                         // 3133 noAckParallel
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3135, Set: 253}}},                                                                         // 3134 noAckParallel
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                                                      // 3135 noAckParallel
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3137, Set: 299}}},                                                                         // 3136 noAckSequential
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3138, Set: 252}}},                                                                         // 3137 noAckSequential
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                                                      // 3138 noAckSequential
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3140, Set: 65}}},                                                                          // 3139 quiesce
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3141, Set: 300}}},                                                                         // 3140 quiesce
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3142, Callee: 244}}},                                                                        // 3141 quiesce
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                                                      // 3142 quiesce
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3160, Set: 301}}},                                                                         // 3143 quiesceMode
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3145, Set: 302}}},                                                                         // 3144 quiesceMode
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3146, Set: 68}}},                                                                          // 3145 quiesceMode
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3147, Set: 233}}},                                                                         // 3146 quiesceMode
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3152, Callee: 136}}},                                                                        // 3147 quiesceMode
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3149, Set: 65}}},                                                                          // 3148 quiesceMode
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3150, Set: 303}}},                                                                         // 3149 quiesceMode
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3151, Set: 40}}},                                                                          // 3150 quiesceMode
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3153, Set: 304}}},                                                                         // 3151 quiesceMode
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3148}, {Kind: Step, Target: 3153}}},                                                         // 3152 quiesceMode
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3160}}},                                                                                     // 3153 quiesceMode
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3160, Set: 40}}},                                                                          // 3154 quiesceMode
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3156, Set: 305}}},                                                                         // 3155 quiesceMode
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3157, Set: 249}}},                                                                         // 3156 quiesceMode
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3158, Set: 306}}},                                                                         // 3157 quiesceMode
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3160, Callee: 134}}},                                                                        // 3158 quiesceMode
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3143}, {Kind: Step, Target: 3144}, {Kind: Step, Target: 3154}, {Kind: Step, Target: 3155}}}, // 3159 quiesceMode
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                                                      // 3160 quiesceMode
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3162, Set: 307}}},                                                                         // 3161 ingestorEntity
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3181, Set: 286}}},                                                                         // 3162 ingestorEntity
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3164, Set: 308}}},                                                                         // 3163 ingestorEntity
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3181, Set: 291}}},                                                                         // 3164 ingestorEntity
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3166, Set: 123}}},                                                                         // 3165 ingestorEntity
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3181, Set: 295}}},                                                                         // 3166 ingestorEntity
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3168, Set: 118}}},                                                                         // 3167 ingestorEntity
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3181, Set: 290}}},                                                                         // 3168 ingestorEntity
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3170, Set: 121}}},                                                                         // 3169 ingestorEntity
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3181, Set: 293}}},                                                                         // 3170 ingestorEntity
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3172, Set: 125}}},                                                                         // 3171 ingestorEntity
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3181, Set: 309}}},                                                                         // 3172 ingestorEntity
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3174, Set: 90}}},                                                                          // 3173 ingestorEntity
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3181, Set: 310}}},                                                                         // 3174 ingestorEntity
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3176, Set: 91}}},                                                                          // 3175 ingestorEntity
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3181, Set: 311}}},                                                                         // 3176 ingestorEntity
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3178, Set: 62}}},                                                                          // 3177 ingestorEntity
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3181, Set: 312}}},                                                                         // 3178 ingestorEntity
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3181, Set: 86}}},                                                                          // 3179 ingestorEntity
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3161}, {Kind: Step, Target: 3163}, {Kind: Step, Target: 3165}, {Kind: Step, Target: 3167}, {Kind: Step, Target: 3169}, {Kind: Step, Target: 3171}, {Kind: Step, Target: 3173}, {Kind: Step, Target: 3175}, {Kind: Step, Target: 3177}, {Kind: Step, Target: 3179}}}, // 3180 ingestorEntity
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                          // 3181 ingestorEntity
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3184, Callee: 245}}},                                            // 3182 alterIngestor
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3182}, {Kind: Step, Target: 3184}}},                             // 3183 alterIngestor
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3185}}},                                                         // 3184 alterIngestor
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3186, Set: 158}}},                                             // 3185 alterIngestor
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3187, Callee: 309}}},                                            // 3186 alterIngestor
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3192, Callee: 247}}},                                            // 3187 alterIngestor
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3189, Set: 29}}},                                              // 3188 alterIngestor
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3191, Callee: 247}}},                                            // 3189 alterIngestor
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3188}}},                                                         // 3190 alterIngestor
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3194}}},                                                         // 3191 alterIngestor
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3190}, {Kind: Step, Target: 3193}}},                             // 3192 alterIngestor
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                          // 3193 alterIngestor
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3192}}},                                                         // 3194 alterIngestor
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3196, Set: 16}}},                                              // 3195 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3199, Set: 57}}},                                              // 3196 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3200, Callee: 220}}},                                            // 3197 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3200, Callee: 235}}},                                            // 3198 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3197}, {Kind: Step, Target: 3198}}},                             // 3199 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3234}}},                                                         // 3200 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3202, Set: 16}}},                                              // 3201 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3203, Set: 139}}},                                             // 3202 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3204, Set: 60}}},                                              // 3203 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3234, Callee: 301}}},                                            // 3204 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3206, Set: 16}}},                                              // 3205 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3234, Callee: 219}}},                                            // 3206 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3208, Set: 40}}},                                              // 3207 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3234, Set: 116}}},                                             // 3208 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3210, Set: 16}}},                                              // 3209 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3211, Set: 234}}},                                             // 3210 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3234, Callee: 152}}},                                            // 3211 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3213, Set: 40}}},                                              // 3212 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3214, Set: 234}}},                                             // 3213 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3234, Set: 170}}},                                             // 3214 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3216, Set: 259}}},                                             // 3215 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3217, Set: 260}}},                                             // 3216 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3234, Callee: 173}}},                                            // 3217 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3219, Set: 40}}},                                              // 3218 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3220, Set: 260}}},                                             // 3219 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3221, Set: 42}}},                                              // 3220 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3234, Callee: 308}}},                                            // 3221 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3223, Set: 16}}},                                              // 3222 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3224, Set: 257}}},                                             // 3223 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3228, Set: 254}}},                                             // 3224 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3229, Set: 255}}},                                             // 3225 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3229, Set: 256}}},                                             // 3226 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3229, Callee: 217}}},                                            // 3227 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3225}, {Kind: Step, Target: 3226}, {Kind: Step, Target: 3227}}}, // 3228 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3234}}},                                                         // 3229 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3231, Set: 16}}},                                              // 3230 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3232, Set: 300}}},                                             // 3231 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3234, Callee: 244}}},                                            // 3232 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3195}, {Kind: Step, Target: 3201}, {Kind: Step, Target: 3205}, {Kind: Step, Target: 3207}, {Kind: Step, Target: 3209}, {Kind: Step, Target: 3212}, {Kind: Step, Target: 3215}, {Kind: Step, Target: 3218}, {Kind: Step, Target: 3222}, {Kind: Step, Target: 3230}}}, // 3233 ingestorOperation
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                                                      // 3234 ingestorOperation
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3236, Set: 162}}},                                                                         // 3235 createEmitter
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3237, Callee: 293}}},                                                                        // 3236 createEmitter
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3238, Set: 57}}},                                                                          // 3237 createEmitter
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3242, Callee: 148}}},                                                                        // 3238 createEmitter
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3241, Callee: 154}}},                                                                        // 3239 createEmitter
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3239}}},                                                                                     // 3240 createEmitter
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3244}}},                                                                                     // 3241 createEmitter
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3240}, {Kind: Step, Target: 3243}}},                                                         // 3242 createEmitter
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3245}}},                                                                                     // 3243 createEmitter
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3242}}},                                                                                     // 3244 createEmitter
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3246, Set: 42}}},                                                                          // 3245 createEmitter
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3247, Callee: 249}}},                                                                        // 3246 createEmitter
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3248, Callee: 165}}},                                                                        // 3247 createEmitter
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3249, Callee: 169}}},                                                                        // 3248 createEmitter
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3250, Callee: 171}}},                                                                        // 3249 createEmitter
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                                                      // 3250 createEmitter
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3252, Callee: 250}}},                                                                        // 3251 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3253, Set: 70}}},                                                                          // 3252 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3254, Set: 60}}},                                                                          // 3253 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3255, Callee: 301}}},                                                                        // 3254 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3256, Callee: 157}}},                                                                        // 3255 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3278}}},                                                                                     // 3256 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3258, Callee: 269}}},                                                                        // 3257 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3259, Set: 49}}},                                                                          // 3258 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3261, Callee: 282}}},                                                                        // 3259 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3262, Callee: 152}}},                                                                        // 3260 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3260}, {Kind: Step, Target: 3262}}},                                                         // 3261 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3278}}},                                                                                     // 3262 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3269, Callee: 281}}},                                                                        // 3263 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3265, Set: 70}}},                                                                          // 3264 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3266, Set: 60}}},                                                                          // 3265 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3270, Callee: 301}}},                                                                        // 3266 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3268, Set: 190}}},                                                                         // 3267 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3270, Set: 313}}},                                                                         // 3268 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3264}, {Kind: Step, Target: 3267}}},                                                         // 3269 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3271}}},                                                                                     // 3270 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3272, Callee: 157}}},                                                                        // 3271 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3278}}},                                                                                     // 3272 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3274, Callee: 283}}},                                                                        // 3273 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3275, Callee: 157}}},                                                                        // 3274 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3276, Callee: 284}}},                                                                        // 3275 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3278}}},                                                                                     // 3276 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3251}, {Kind: Step, Target: 3257}, {Kind: Step, Target: 3263}, {Kind: Step, Target: 3273}}}, // 3277 emitTarget
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                                                      // 3278 emitTarget
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3290, Callee: 251}}},                                                                        // 3279 codecSink
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3290, Callee: 252}}},                                                                        // 3280 codecSink
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3290, Callee: 253}}},                                                                        // 3281 codecSink
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3290, Callee: 254}}},                                                                        // 3282 codecSink
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3290, Callee: 255}}},                                                                        // 3283 codecSink
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3290, Callee: 256}}},                                                                        // 3284 codecSink
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3290, Callee: 257}}},                                                                        // 3285 codecSink
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3290, Callee: 258}}},                                                                        // 3286 codecSink
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3290, Callee: 262}}},                                                                        // 3287 codecSink
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3290, Callee: 263}}},                                                                        // 3288 codecSink
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3279}, {Kind: Step, Target: 3280}, {Kind: Step, Target: 3281}, {Kind: Step, Target: 3282}, {Kind: Step, Target: 3283}, {Kind: Step, Target: 3284}, {Kind: Step, Target: 3285}, {Kind: Step, Target: 3286}, {Kind: Step, Target: 3287}, {Kind: Step, Target: 3288}}}, // 3289 codecSink
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                              // 3290 codecSink
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3292, Set: 117}}},                 // 3291 kafkaSink
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3293, Callee: 303}}},                // 3292 kafkaSink
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3294, Set: 286}}},                 // 3293 kafkaSink
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3295, Callee: 138}}},                // 3294 kafkaSink
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3296, Set: 49}}},                  // 3295 kafkaSink
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3297, Callee: 266}}},                // 3296 kafkaSink
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                              // 3297 kafkaSink
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3299, Set: 118}}},                 // 3298 natsSink
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3300, Callee: 303}}},                // 3299 natsSink
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3301, Set: 290}}},                 // 3300 natsSink
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3302, Callee: 138}}},                // 3301 natsSink
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3303, Set: 49}}},                  // 3302 natsSink
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3304, Callee: 268}}},                // 3303 natsSink
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                              // 3304 natsSink
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3306, Set: 119}}},                 // 3305 pulsarSink
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3307, Callee: 303}}},                // 3306 pulsarSink
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3308, Set: 286}}},                 // 3307 pulsarSink
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3309, Callee: 138}}},                // 3308 pulsarSink
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3310, Set: 49}}},                  // 3309 pulsarSink
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3311, Callee: 266}}},                // 3310 pulsarSink
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                              // 3311 pulsarSink
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3313, Set: 122}}},                 // 3312 rabbitmqSink
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3314, Callee: 303}}},                // 3313 rabbitmqSink
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3315, Set: 291}}},                 // 3314 rabbitmqSink
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3316, Callee: 138}}},                // 3315 rabbitmqSink
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3317, Set: 49}}},                  // 3316 rabbitmqSink
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3318, Callee: 266}}},                // 3317 rabbitmqSink
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                              // 3318 rabbitmqSink
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3320, Set: 123}}},                 // 3319 redisSink
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3321, Set: 294}}},                 // 3320 redisSink
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3322, Callee: 303}}},                // 3321 redisSink
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3323, Set: 295}}},                 // 3322 redisSink
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3324, Callee: 138}}},                // 3323 redisSink
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3325, Set: 49}}},                  // 3324 redisSink
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3326, Callee: 264}}},                // 3325 redisSink
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                              // 3326 redisSink
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3328, Set: 124}}},                 // 3327 mqttSink
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3329, Callee: 303}}},                // 3328 mqttSink
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3330, Set: 286}}},                 // 3329 mqttSink
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3331, Callee: 138}}},                // 3330 mqttSink
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3332, Set: 49}}},                  // 3331 mqttSink
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3333, Callee: 267}}},                // 3332 mqttSink
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                              // 3333 mqttSink
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3335, Set: 125}}},                 // 3334 zeromqSink
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3336, Callee: 303}}},                // 3335 zeromqSink
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3337, Set: 49}}},                  // 3336 zeromqSink
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3338, Callee: 264}}},                // 3337 zeromqSink
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                              // 3338 zeromqSink
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3340, Set: 126}}},                 // 3339 sqsSink
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3341, Callee: 303}}},                // 3340 sqsSink
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3342, Set: 291}}},                 // 3341 sqsSink
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3344, Callee: 261}}},                // 3342 sqsSink
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3345, Callee: 259}}},                // 3343 sqsSink
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3343}, {Kind: Step, Target: 3345}}}, // 3344 sqsSink
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3346}}},                             // 3345 sqsSink
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3347, Set: 49}}},                  // 3346 sqsSink
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3348, Callee: 260}}},                // 3347 sqsSink
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                              // 3348 sqsSink
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3350, Set: 314}}},                 // 3349 fifoGroup
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3354, Set: 289}}},                 // 3350 fifoGroup
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3352, Set: 57}}},                  // 3351 fifoGroup
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3355, Set: 105}}},                 // 3352 fifoGroup
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3355, Callee: 113}}},                // 3353 fifoGroup
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3351}, {Kind: Step, Target: 3353}}}, // 3354 fifoGroup
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                              // 3355 fifoGroup
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3357, Set: 315}}},                 // 3356 sqsSinkMode
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3358, Callee: 166}}},                // 3357 sqsSinkMode
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                              // 3358 sqsSinkMode
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3364, Callee: 144}}},                // 3359 sqsQueue
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3361, Set: 228}}},                 // 3360 sqsQueue
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3363, Callee: 144}}},                // 3361 sqsQueue
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3360}}},                             // 3362 sqsQueue
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3366}}},                             // 3363 sqsQueue
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3362}, {Kind: Step, Target: 3365}}}, // 3364 sqsQueue
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3369}}},                             // 3365 sqsQueue
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3364}}},                             // 3366 sqsQueue
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3368, Set: 217}}},                 // 3367 sqsQueue
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3370, Set: 314}}},                 // 3368 sqsQueue
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3367}, {Kind: Step, Target: 3370}}}, // 3369 sqsQueue
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3373}}},                             // 3370 sqsQueue
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3373, Set: 20}}},                  // 3371 sqsQueue
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3359}, {Kind: Step, Target: 3371}}}, // 3372 sqsQueue
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                              // 3373 sqsQueue
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3375, Set: 120}}},                 // 3374 sentrySink
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3376, Callee: 303}}},                // 3375 sentrySink
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3377, Set: 49}}},                  // 3376 sentrySink
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3378, Callee: 282}}},                // 3377 sentrySink
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                              // 3378 sentrySink
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3380, Set: 62}}},                  // 3379 syslogSink
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3381, Callee: 303}}},                // 3380 syslogSink
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3382, Set: 49}}},                  // 3381 syslogSink
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3383, Callee: 264}}},                // 3382 syslogSink
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                              // 3383 syslogSink
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3385, Set: 299}}},                 // 3384 noAckMode
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3386, Callee: 166}}},                // 3385 noAckMode
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                              // 3386 noAckMode
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3388, Set: 251}}},                 // 3387 ackMode
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3389, Callee: 168}}},                // 3388 ackMode
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3390, Callee: 167}}},                // 3389 ackMode
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3391, Callee: 166}}},                // 3390 ackMode
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                              // 3391 ackMode
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3395, Callee: 264}}},                // 3392 brokerMode
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3395, Callee: 265}}},                // 3393 brokerMode
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3392}, {Kind: Step, Target: 3393}}}, // 3394 brokerMode
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                              // 3395 brokerMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3397, Set: 298}}},                 // 3396 mqttSinkMode
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3400, Callee: 133}}},                // 3397 mqttSinkMode
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3401, Callee: 166}}},                // 3398 mqttSinkMode
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3401, Callee: 265}}},                // 3399 mqttSinkMode
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3398}, {Kind: Step, Target: 3399}}}, // 3400 mqttSinkMode
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                              // 3401 mqttSinkMode
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3406, Callee: 264}}},                // 3402 natsSinkMode
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3404, Set: 316}}},                 // 3403 natsSinkMode
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3406, Callee: 265}}},                // 3404 natsSinkMode
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3402}, {Kind: Step, Target: 3403}}}, // 3405 natsSinkMode
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                              // 3406 natsSinkMode
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3413, Callee: 270}}},                // 3407 rowSink
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3413, Callee: 271}}},                // 3408 rowSink
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3413, Callee: 272}}},                // 3409 rowSink
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3413, Callee: 273}}},                // 3410 rowSink
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3413, Callee: 274}}},                // 3411 rowSink
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3407}, {Kind: Step, Target: 3408}, {Kind: Step, Target: 3409}, {Kind: Step, Target: 3410}, {Kind: Step, Target: 3411}}}, // 3412 rowSink
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                                                      // 3413 rowSink
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3415, Set: 131}}},                                                                         // 3414 clickhouseSink
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3416, Callee: 303}}},                                                                        // 3415 clickhouseSink
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3417, Set: 317}}},                                                                         // 3416 clickhouseSink
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3418, Set: 42}}},                                                                          // 3417 clickhouseSink
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3419, Set: 318}}},                                                                         // 3418 clickhouseSink
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3420, Callee: 138}}},                                                                        // 3419 clickhouseSink
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3421, Callee: 276}}},                                                                        // 3420 clickhouseSink
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3422, Callee: 279}}},                                                                        // 3421 clickhouseSink
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                                                      // 3422 clickhouseSink
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3424, Set: 132}}},                                                                         // 3423 postgresSink
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3425, Callee: 303}}},                                                                        // 3424 postgresSink
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3426, Set: 317}}},                                                                         // 3425 postgresSink
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3427, Set: 42}}},                                                                          // 3426 postgresSink
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3428, Set: 318}}},                                                                         // 3427 postgresSink
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3429, Callee: 138}}},                                                                        // 3428 postgresSink
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3436, Callee: 276}}},                                                                        // 3429 postgresSink
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3431, Set: 65}}},                                                                          // 3430 postgresSink
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3433, Set: 319}}},                                                                         // 3431 postgresSink
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3434, Callee: 278}}},                                                                        // 3432 postgresSink
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3432}, {Kind: Step, Target: 3434}}},                                                         // 3433 postgresSink
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3435}}},                                                                                     // 3434 postgresSink
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3437, Callee: 275}}},                                                                        // 3435 postgresSink
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3430}, {Kind: Step, Target: 3437}}},                                                         // 3436 postgresSink
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3438}}},                                                                                     // 3437 postgresSink
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3439, Callee: 279}}},                                                                        // 3438 postgresSink
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                                                      // 3439 postgresSink
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3441, Set: 133}}},                                                                         // 3440 mysqlSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3442, Callee: 303}}},                                                                        // 3441 mysqlSink
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3443, Set: 317}}},                                                                         // 3442 mysqlSink
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3444, Set: 42}}},                                                                          // 3443 mysqlSink
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3445, Set: 318}}},                                                                         // 3444 mysqlSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3446, Callee: 138}}},                                                                        // 3445 mysqlSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3450, Callee: 276}}},                                                                        // 3446 mysqlSink
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3448, Set: 65}}},                                                                          // 3447 mysqlSink
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3449, Set: 319}}},                                                                         // 3448 mysqlSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3451, Callee: 275}}},                                                                        // 3449 mysqlSink
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3447}, {Kind: Step, Target: 3451}}},                                                         // 3450 mysqlSink
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3452}}},                                                                                     // 3451 mysqlSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3453, Callee: 279}}},                                                                        // 3452 mysqlSink
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                                                      // 3453 mysqlSink
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3455, Set: 134}}},                                                                         // 3454 mongodbSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3456, Callee: 303}}},                                                                        // 3455 mongodbSink
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3457, Set: 317}}},                                                                         // 3456 mongodbSink
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3458, Set: 42}}},                                                                          // 3457 mongodbSink
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3459, Set: 320}}},                                                                         // 3458 mongodbSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3460, Callee: 138}}},                                                                        // 3459 mongodbSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3466, Callee: 276}}},                                                                        // 3460 mongodbSink
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3462, Set: 65}}},                                                                          // 3461 mongodbSink
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3463, Set: 319}}},                                                                         // 3462 mongodbSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3464, Callee: 278}}},                                                                        // 3463 mongodbSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3465, Callee: 275}}},                                                                        // 3464 mongodbSink
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3467}}},                                                                                     // 3465 mongodbSink
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3461}, {Kind: Step, Target: 3467}}},                                                         // 3466 mongodbSink
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3468}}},                                                                                     // 3467 mongodbSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3469, Callee: 279}}},                                                                        // 3468 mongodbSink
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                                                      // 3469 mongodbSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3471, Set: 321}}},                                                                         // 3470 icebergSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3472, Set: 65}}},                                                                          // 3471 icebergSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3473, Set: 322}}},                                                                         // 3472 icebergSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3474, Callee: 303}}},                                                                        // 3473 icebergSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3475, Set: 318}}},                                                                         // 3474 icebergSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3476, Callee: 138}}},                                                                        // 3475 icebergSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3477, Callee: 276}}},                                                                        // 3476 icebergSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3478, Set: 323}}},                                                                         // 3477 icebergSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3479, Set: 20}}},                                                                          // 3478 icebergSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3480, Set: 324}}},                                                                         // 3479 icebergSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3481, Callee: 303}}},                                                                        // 3480 icebergSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3482, Callee: 280}}},                                                                        // 3481 icebergSink
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                                                      // 3482 icebergSink
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3484, Set: 325}}},                                                                         // 3483 conflictAction
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3485, Set: 326}}},                                                                         // 3484 conflictAction
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                                                      // 3485 conflictAction
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3487, Set: 285}}},                                                                         // 3486 valuesMap
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3488, Set: 230}}},                                                                         // 3487 valuesMap
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3493, Callee: 277}}},                                                                        // 3488 valuesMap
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3490, Set: 29}}},                                                                          // 3489 valuesMap
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3492, Callee: 277}}},                                                                        // 3490 valuesMap
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3489}}},                                                                                     // 3491 valuesMap
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3495}}},                                                                                     // 3492 valuesMap
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3491}, {Kind: Step, Target: 3494}}},                                                         // 3493 valuesMap
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3497}}},                                                                                     // 3494 valuesMap
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3493}}},                                                                                     // 3495 valuesMap
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3498, Set: 29}}},                                                                          // 3496 valuesMap
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3496}, {Kind: Step, Target: 3498}}},                                                         // 3497 valuesMap
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3499}}},                                                                                     // 3498 valuesMap
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3500, Set: 231}}},                                                                         // 3499 valuesMap
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                                                      // 3500 valuesMap
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3502, Set: 20}}},                                                                          // 3501 valueItem
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3503, Set: 171}}},                                                                         // 3502 valueItem
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3504, Callee: 113}}},                                                                        // 3503 valueItem
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                                                      // 3504 valueItem
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3506, Set: 28}}},                                                                          // 3505 conflictTarget
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3511, Set: 20}}},                                                                          // 3506 conflictTarget
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3508, Set: 29}}},                                                                          // 3507 conflictTarget
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3510, Set: 20}}},                                                                          // 3508 conflictTarget
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3507}}},                                                                                     // 3509 conflictTarget
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3513}}},                                                                                     // 3510 conflictTarget
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3509}, {Kind: Step, Target: 3512}}},                                                         // 3511 conflictTarget
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3515}}},                                                                                     // 3512 conflictTarget
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3511}}},                                                                                     // 3513 conflictTarget
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3516, Set: 29}}},                                                                          // 3514 conflictTarget
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3514}, {Kind: Step, Target: 3516}}},                                                         // 3515 conflictTarget
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3517}}},                                                                                     // 3516 conflictTarget
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3518, Set: 30}}},                                                                          // 3517 conflictTarget
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                                                      // 3518 conflictTarget
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3520, Set: 6}}},                                                                           // 3519 maxBatch
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3521, Set: 68}}},                                                                          // 3520 maxBatch
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3522, Set: 149}}},                                                                         // 3521 maxBatch
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3523, Callee: 132}}},                                                                        // 3522 maxBatch
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                                                      // 3523 maxBatch
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3525, Set: 187}}},                                                                         // 3524 commitPolicy
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3526, Set: 247}}},                                                                         // 3525 commitPolicy
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3527, Callee: 134}}},                                                                        // 3526 commitPolicy
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3528, Set: 68}}},                                                                          // 3527 commitPolicy
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3529, Set: 233}}},                                                                         // 3528 commitPolicy
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3530, Callee: 136}}},                                                                        // 3529 commitPolicy
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                                                      // 3530 commitPolicy
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3532, Set: 90}}},                                                                          // 3531 httpSink
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3533, Callee: 303}}},                                                                        // 3532 httpSink
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3534, Set: 327}}},                                                                         // 3533 httpSink
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3535, Callee: 113}}},                                                                        // 3534 httpSink
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3536, Set: 89}}},                                                                          // 3535 httpSink
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3537, Callee: 113}}},                                                                        // 3536 httpSink
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3538, Set: 49}}},                                                                          // 3537 httpSink
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3539, Callee: 282}}},                                                                        // 3538 httpSink
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                                                      // 3539 httpSink
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3541, Set: 251}}},                                                                         // 3540 requestMode
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3542, Callee: 166}}},                                                                        // 3541 requestMode
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                                                      // 3542 requestMode
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3544, Set: 86}}},                                                                          // 3543 clientSink
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3545, Set: 27}}},                                                                          // 3544 clientSink
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3546, Callee: 297}}},                                                                        // 3545 clientSink
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3547, Set: 49}}},                                                                          // 3546 clientSink
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3548, Callee: 265}}},                                                                        // 3547 clientSink
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                                                      // 3548 clientSink
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3550, Set: 149}}},                                                                         // 3549 clientBatch
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3551, Set: 68}}},                                                                          // 3550 clientBatch
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3552, Set: 264}}},                                                                         // 3551 clientBatch
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3553, Callee: 132}}},                                                                        // 3552 clientBatch
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3554, Set: 68}}},                                                                          // 3553 clientBatch
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3555, Set: 233}}},                                                                         // 3554 clientBatch
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3556, Callee: 136}}},                                                                        // 3555 clientBatch
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                                                      // 3556 clientBatch
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3558, Set: 162}}},                                                                         // 3557 alterEmitter
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3559, Callee: 319}}},                                                                        // 3558 alterEmitter
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3564, Callee: 286}}},                                                                        // 3559 alterEmitter
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3561, Set: 29}}},                                                                          // 3560 alterEmitter
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3563, Callee: 286}}},                                                                        // 3561 alterEmitter
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3560}}},                                                                                     // 3562 alterEmitter
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3566}}},                                                                                     // 3563 alterEmitter
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3562}, {Kind: Step, Target: 3565}}},                                                         // 3564 alterEmitter
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3568}}},                                                                                     // 3565 alterEmitter
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3564}}},                                                                                     // 3566 alterEmitter
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3569, Set: 328}}},                                                                         // 3567 alterEmitter
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3567}, {Kind: Step, Target: 3569}}},                                                         // 3568 alterEmitter
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                                                      // 3569 alterEmitter
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3599, Callee: 183}}},                                                                        // 3570 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3572, Set: 16}}},                                                                          // 3571 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3580, Set: 42}}},                                                                          // 3572 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3581, Callee: 250}}},                                                                        // 3573 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3575, Callee: 269}}},                                                                        // 3574 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3576, Set: 49}}},                                                                          // 3575 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3577, Callee: 282}}},                                                                        // 3576 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3581}}},                                                                                     // 3577 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3581, Callee: 281}}},                                                                        // 3578 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3581, Callee: 283}}},                                                                        // 3579 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3573}, {Kind: Step, Target: 3574}, {Kind: Step, Target: 3578}, {Kind: Step, Target: 3579}}}, // 3580 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3599}}},                                                                                     // 3581 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3583, Set: 16}}},                                                                          // 3582 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3584, Set: 49}}},                                                                          // 3583 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3599, Callee: 287}}},                                                                        // 3584 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3586, Set: 16}}},                                                                          // 3585 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3587, Set: 86}}},                                                                          // 3586 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3599, Callee: 303}}},                                                                        // 3587 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3589, Set: 16}}},                                                                          // 3588 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3590, Set: 70}}},                                                                          // 3589 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3591, Set: 60}}},                                                                          // 3590 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3599, Callee: 301}}},                                                                        // 3591 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3593, Set: 40}}},                                                                          // 3592 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3599, Set: 70}}},                                                                          // 3593 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3595, Set: 16}}},                                                                          // 3594 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3599, Callee: 165}}},                                                                        // 3595 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3597, Set: 16}}},                                                                          // 3596 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3599, Callee: 280}}},                                                                        // 3597 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3570}, {Kind: Step, Target: 3571}, {Kind: Step, Target: 3582}, {Kind: Step, Target: 3585}, {Kind: Step, Target: 3588}, {Kind: Step, Target: 3592}, {Kind: Step, Target: 3594}, {Kind: Step, Target: 3596}}}, // 3598 emitterOperation
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},               // 3599 emitterOperation
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3607, Callee: 266}}}, // 3600 anySinkMode
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3607, Callee: 267}}}, // 3601 anySinkMode
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3603, Set: 316}}},  // 3602 anySinkMode
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3607, Callee: 265}}}, // 3603 anySinkMode
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3607, Callee: 260}}}, // 3604 anySinkMode
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3607, Callee: 282}}}, // 3605 anySinkMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3600}, {Kind: Step, Target: 3601}, {Kind: Step, Target: 3602}, {Kind: Step, Target: 3604}, {Kind: Step, Target: 3605}}}, // 3606 anySinkMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},               // 3607 anySinkMode
	{Rule: 288, Edges: []Edge{{Kind: Refuse, Target: 3609, Set: 329}}},  // 3608 word
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},               // 3609 word
	{Rule: 289, Edges: []Edge{{Kind: Refuse, Target: 3611, Set: 329}}},  // 3610 name
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},               // 3611 name
	{Rule: 290, Edges: []Edge{{Kind: Refuse, Target: 3613, Set: 330}}},  // 3612 relayName
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},               // 3613 relayName
	{Rule: 291, Edges: []Edge{{Kind: Refuse, Target: 3615, Set: 331}}},  // 3614 ident
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},               // 3615 ident
	{Rule: 292, Edges: []Edge{{Kind: Refuse, Target: 3617, Set: 332}}},  // 3616 instantWord
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},               // 3617 instantWord
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3619, Callee: 289}}}, // 3618 freshName
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},               // 3619 freshName
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3621, Callee: 290}}}, // 3620 freshRelay
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},               // 3621 freshRelay
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3623, Callee: 289}}}, // 3622 freshField
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},               // 3623 freshField
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3625, Callee: 289}}}, // 3624 field
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},               // 3625 field
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 3627, Callee: 289}}}, // 3626 schemaRef
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},               // 3627 schemaRef
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 3629, Callee: 289}}}, // 3628 jsonWireSchemaRef
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},               // 3629 jsonWireSchemaRef
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 3631, Callee: 289}}}, // 3630 cborWireSchemaRef
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},               // 3631 cborWireSchemaRef
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 3633, Callee: 289}}}, // 3632 avroWireSchemaRef
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},               // 3633 avroWireSchemaRef
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 3635, Callee: 289}}}, // 3634 codecRef
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},               // 3635 codecRef
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 3637, Callee: 289}}}, // 3636 resourceRef
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},               // 3637 resourceRef
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 3639, Callee: 289}}}, // 3638 clientRef
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},               // 3639 clientRef
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 3641, Callee: 289}}}, // 3640 vhostRef
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},               // 3641 vhostRef
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 3643, Callee: 289}}}, // 3642 endpointRef
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},               // 3643 endpointRef
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 3645, Callee: 289}}}, // 3644 signalingRef
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},               // 3645 signalingRef
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 3647, Callee: 289}}}, // 3646 branchRef
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},               // 3647 branchRef
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 3649, Callee: 290}}}, // 3648 relayRef
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},               // 3649 relayRef
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3651, Callee: 289}}}, // 3650 ingestorRef
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},               // 3651 ingestorRef
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 3653, Callee: 289}}}, // 3652 reingestorRef
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},               // 3653 reingestorRef
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 3655, Callee: 289}}}, // 3654 junctionRef
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},               // 3655 junctionRef
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 3657, Callee: 289}}}, // 3656 deduplicatorRef
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},               // 3657 deduplicatorRef
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 3659, Callee: 289}}}, // 3658 reordererRef
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},               // 3659 reordererRef
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 3661, Callee: 289}}}, // 3660 windowRef
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},               // 3661 windowRef
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 3663, Callee: 289}}}, // 3662 correlatorRef
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},               // 3663 correlatorRef
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 3665, Callee: 289}}}, // 3664 inferencerRef
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},               // 3665 inferencerRef
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 3667, Callee: 289}}}, // 3666 wasmRef
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},               // 3667 wasmRef
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 3669, Callee: 289}}}, // 3668 generatorRef
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},               // 3669 generatorRef
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 3671, Callee: 289}}}, // 3670 emitterRef
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},               // 3671 emitterRef
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 3673, Callee: 289}}}, // 3672 placementRef
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},               // 3673 placementRef
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 3675, Callee: 289}}}, // 3674 hashMapRef
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},               // 3675 hashMapRef
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 3677, Callee: 289}}}, // 3676 udfRef
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},               // 3677 udfRef
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 3679, Callee: 289}}}, // 3678 nodeMember
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},               // 3679 nodeMember
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 3681, Callee: 289}}}, // 3680 domainRef
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},               // 3681 domainRef
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 3683, Callee: 289}}}, // 3682 subscriptionRef
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},               // 3683 subscriptionRef
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 3685, Callee: 142}}}, // 3684 nodeRef
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},               // 3685 nodeRef
	{Rule: 326}, // 3686 nodeRef
}
