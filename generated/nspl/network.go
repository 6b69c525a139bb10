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
	NsplParserRULE_ingestOrigin:          432,
	NsplParserRULE_timestamp:             434,
	NsplParserRULE_ingestSource:          436,
	NsplParserRULE_kafkaSource:           438,
	NsplParserRULE_kafkaOffset:           440,
	NsplParserRULE_natsSource:            442,
	NsplParserRULE_endpointSource:        444,
	NsplParserRULE_httpSource:            446,
	NsplParserRULE_prometheusSource:      448,
	NsplParserRULE_pulsarSource:          450,
	NsplParserRULE_rabbitmqSource:        452,
	NsplParserRULE_sqsSource:             454,
	NsplParserRULE_redisSource:           456,
	NsplParserRULE_mqttSource:            458,
	NsplParserRULE_zeromqSource:          460,
	NsplParserRULE_websocketsSource:      462,
	NsplParserRULE_syslogSource:          464,
	NsplParserRULE_clientSource:          466,
	NsplParserRULE_instances:             468,
	NsplParserRULE_logMode:               470,
	NsplParserRULE_mqttMode:              472,
	NsplParserRULE_ackParallel:           474,
	NsplParserRULE_ackSequential:         476,
	NsplParserRULE_noAckParallel:         478,
	NsplParserRULE_noAckSequential:       480,
	NsplParserRULE_quiesce:               482,
	NsplParserRULE_quiesceMode:           484,
	NsplParserRULE_ingestorEntity:        486,
	NsplParserRULE_alterIngestor:         488,
	NsplParserRULE_ingestorOperation:     490,
	NsplParserRULE_createEmitter:         492,
	NsplParserRULE_emitTarget:            494,
	NsplParserRULE_codecSink:             496,
	NsplParserRULE_kafkaSink:             498,
	NsplParserRULE_natsSink:              500,
	NsplParserRULE_pulsarSink:            502,
	NsplParserRULE_rabbitmqSink:          504,
	NsplParserRULE_redisSink:             506,
	NsplParserRULE_mqttSink:              508,
	NsplParserRULE_zeromqSink:            510,
	NsplParserRULE_sqsSink:               512,
	NsplParserRULE_fifoGroup:             514,
	NsplParserRULE_sqsSinkMode:           516,
	NsplParserRULE_sqsQueue:              518,
	NsplParserRULE_sentrySink:            520,
	NsplParserRULE_syslogSink:            522,
	NsplParserRULE_noAckMode:             524,
	NsplParserRULE_ackMode:               526,
	NsplParserRULE_brokerMode:            528,
	NsplParserRULE_mqttSinkMode:          530,
	NsplParserRULE_natsSinkMode:          532,
	NsplParserRULE_rowSink:               534,
	NsplParserRULE_clickhouseSink:        536,
	NsplParserRULE_postgresSink:          538,
	NsplParserRULE_mysqlSink:             540,
	NsplParserRULE_mongodbSink:           542,
	NsplParserRULE_icebergSink:           544,
	NsplParserRULE_conflictAction:        546,
	NsplParserRULE_valuesMap:             548,
	NsplParserRULE_valueItem:             550,
	NsplParserRULE_conflictTarget:        552,
	NsplParserRULE_maxBatch:              554,
	NsplParserRULE_commitPolicy:          556,
	NsplParserRULE_httpSink:              558,
	NsplParserRULE_requestMode:           560,
	NsplParserRULE_clientSink:            562,
	NsplParserRULE_clientBatch:           564,
	NsplParserRULE_alterEmitter:          566,
	NsplParserRULE_emitterOperation:      568,
	NsplParserRULE_anySinkMode:           570,
	NsplParserRULE_word:                  572,
	NsplParserRULE_name:                  574,
	NsplParserRULE_relayName:             576,
	NsplParserRULE_ident:                 578,
	NsplParserRULE_instantWord:           580,
	NsplParserRULE_freshName:             582,
	NsplParserRULE_freshRelay:            584,
	NsplParserRULE_freshField:            586,
	NsplParserRULE_field:                 588,
	NsplParserRULE_schemaRef:             590,
	NsplParserRULE_jsonWireSchemaRef:     592,
	NsplParserRULE_cborWireSchemaRef:     594,
	NsplParserRULE_avroWireSchemaRef:     596,
	NsplParserRULE_codecRef:              598,
	NsplParserRULE_resourceRef:           600,
	NsplParserRULE_clientRef:             602,
	NsplParserRULE_vhostRef:              604,
	NsplParserRULE_endpointRef:           606,
	NsplParserRULE_signalingRef:          608,
	NsplParserRULE_branchRef:             610,
	NsplParserRULE_relayRef:              612,
	NsplParserRULE_ingestorRef:           614,
	NsplParserRULE_reingestorRef:         616,
	NsplParserRULE_junctionRef:           618,
	NsplParserRULE_deduplicatorRef:       620,
	NsplParserRULE_reordererRef:          622,
	NsplParserRULE_windowRef:             624,
	NsplParserRULE_correlatorRef:         626,
	NsplParserRULE_inferencerRef:         628,
	NsplParserRULE_wasmRef:               630,
	NsplParserRULE_generatorRef:          632,
	NsplParserRULE_emitterRef:            634,
	NsplParserRULE_placementRef:          636,
	NsplParserRULE_hashMapRef:            638,
	NsplParserRULE_udfRef:                640,
	NsplParserRULE_nodeMember:            642,
	NsplParserRULE_domainRef:             644,
	NsplParserRULE_subscriptionRef:       646,
	NsplParserRULE_nodeRef:               648,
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
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 650}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 653}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 680}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 682}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 711}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 722}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 724}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 745}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 750}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 759}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 769}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 771}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 776}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 780}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 790}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 792}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 796}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 798}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 804}}},             // 36 createSchema
	{Rule: 18, Stop: true},                                           // 37 createSchema
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 820}}},             // 38 schemaField
	{Rule: 19, Stop: true},                                           // 39 schemaField
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 833}}},             // 40 fieldModifiers
	{Rule: 20, Stop: true},                                           // 41 fieldModifiers
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 852}}},             // 42 nervixType
	{Rule: 21, Stop: true},                                           // 43 nervixType
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 854}}},             // 44 scalarType
	{Rule: 22, Stop: true},                                           // 45 scalarType
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 856}}},             // 46 dimension
	{Rule: 23, Stop: true},                                           // 47 dimension
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 858}}},             // 48 alterSchema
	{Rule: 24, Stop: true},                                           // 49 alterSchema
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 893}}},             // 50 schemaOperation
	{Rule: 25, Stop: true},                                           // 51 schemaOperation
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 895}}},             // 52 createWireSchema
	{Rule: 26, Stop: true},                                           // 53 createWireSchema
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 934}}},             // 54 wireMode
	{Rule: 27, Stop: true},                                           // 55 wireMode
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 937}}},             // 56 jsonField
	{Rule: 28, Stop: true},                                           // 57 jsonField
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 945}}},             // 58 jsonType
	{Rule: 29, Stop: true},                                           // 59 jsonType
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 947}}},             // 60 avroField
	{Rule: 30, Stop: true},                                           // 61 avroField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 955}}},             // 62 named
	{Rule: 31, Stop: true},                                           // 63 named
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 958}}},             // 64 avroType
	{Rule: 32, Stop: true},                                           // 65 avroType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 960}}},             // 66 alterWireSchema
	{Rule: 33, Stop: true},                                           // 67 alterWireSchema
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1016}}},            // 68 jsonWireOperation
	{Rule: 34, Stop: true},                                           // 69 jsonWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1029}}},            // 70 avroWireOperation
	{Rule: 35, Stop: true},                                           // 71 avroWireOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1052}}},            // 72 wireOperation
	{Rule: 36, Stop: true},                                           // 73 wireOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1054}}},            // 74 createCodec
	{Rule: 37, Stop: true},                                           // 75 createCodec
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1065}}},            // 76 jsonCodec
	{Rule: 38, Stop: true},                                           // 77 jsonCodec
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1075}}},            // 78 cborCodec
	{Rule: 39, Stop: true},                                           // 79 cborCodec
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1085}}},            // 80 avroCodec
	{Rule: 40, Stop: true},                                           // 81 avroCodec
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1095}}},            // 82 jaqCodec
	{Rule: 41, Stop: true},                                           // 83 jaqCodec
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1103}}},            // 84 protobufCodec
	{Rule: 42, Stop: true},                                           // 85 protobufCodec
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1116}}},            // 86 syslogCodec
	{Rule: 43, Stop: true},                                           // 87 syslogCodec
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1121}}},            // 88 codecJaq
	{Rule: 44, Stop: true},                                           // 89 codecJaq
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1134}}},            // 90 onIngestion
	{Rule: 45, Stop: true},                                           // 91 onIngestion
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1138}}},            // 92 onEmitting
	{Rule: 46, Stop: true},                                           // 93 onEmitting
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1142}}},            // 94 jaqFuel
	{Rule: 47, Stop: true},                                           // 95 jaqFuel
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1146}}},            // 96 codecEncode
	{Rule: 48, Stop: true},                                           // 97 codecEncode
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1158}}},            // 98 encodeRule
	{Rule: 49, Stop: true},                                           // 99 encodeRule
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1162}}},            // 100 createResource
	{Rule: 50, Stop: true},                                           // 101 createResource
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1165}}},            // 102 uploadResource
	{Rule: 51, Stop: true},                                           // 103 uploadResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1171}}},            // 104 rebindResource
	{Rule: 52, Stop: true},                                           // 105 rebindResource
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1204}}},            // 106 rebindUser
	{Rule: 53, Stop: true},                                           // 107 rebindUser
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1206}}},            // 108 createVhost
	{Rule: 54, Stop: true},                                           // 109 createVhost
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1219}}},            // 110 withTls
	{Rule: 55, Stop: true},                                           // 111 withTls
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1225}}},            // 112 createEndpoint
	{Rule: 56, Stop: true},                                           // 113 createEndpoint
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1239}}},            // 114 withSignaling
	{Rule: 57, Stop: true},                                           // 115 withSignaling
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1244}}},            // 116 path
	{Rule: 58, Stop: true},                                           // 117 path
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1246}}},            // 118 createSignaling
	{Rule: 59, Stop: true},                                           // 119 createSignaling
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1285}}},            // 120 signalingFormat
	{Rule: 60, Stop: true},                                           // 121 signalingFormat
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1303}}},            // 122 signalingStep
	{Rule: 61, Stop: true},                                           // 123 signalingStep
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1305}}},            // 124 capture
	{Rule: 62, Stop: true},                                           // 125 capture
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1308}}},            // 126 failJaq
	{Rule: 63, Stop: true},                                           // 127 failJaq
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1312}}},            // 128 programs
	{Rule: 64, Stop: true},                                           // 129 programs
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1320}}},            // 130 createBranch
	{Rule: 65, Stop: true},                                           // 131 createBranch
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1329}}},            // 132 branchLimit
	{Rule: 66, Stop: true},                                           // 133 branchLimit
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1335}}},            // 134 createRelay
	{Rule: 67, Stop: true},                                           // 135 createRelay
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1347}}},            // 136 materializedState
	{Rule: 68, Stop: true},                                           // 137 materializedState
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1354}}},            // 138 alterRelay
	{Rule: 69, Stop: true},                                           // 139 alterRelay
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1381}}},            // 140 relayOperation
	{Rule: 70, Stop: true},                                           // 141 relayOperation
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1383}}},            // 142 createClient
	{Rule: 71, Stop: true},                                           // 143 createClient
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1416}}},            // 144 clientType
	{Rule: 72, Stop: true},                                           // 145 clientType
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1418}}},            // 146 mount
	{Rule: 73, Stop: true},                                           // 147 mount
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1423}}},            // 148 createPlacement
	{Rule: 74, Stop: true},                                           // 149 createPlacement
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1434}}},            // 150 nodeMembers
	{Rule: 75, Stop: true},                                           // 151 nodeMembers
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1442}}},            // 152 nodeTargets
	{Rule: 76, Stop: true},                                           // 153 nodeTargets
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1450}}},            // 154 alterPlacement
	{Rule: 77, Stop: true},                                           // 155 alterPlacement
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1477}}},            // 156 placementOperation
	{Rule: 78, Stop: true},                                           // 157 placementOperation
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1479}}},            // 158 createHashMap
	{Rule: 79, Stop: true},                                           // 159 createHashMap
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1492}}},            // 160 lookup
	{Rule: 80, Stop: true},                                           // 161 lookup
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1497}}},            // 162 createUdf
	{Rule: 81, Stop: true},                                           // 163 createUdf
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1523}}},            // 164 udfArgument
	{Rule: 82, Stop: true},                                           // 165 udfArgument
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1528}}},            // 166 createSubscription
	{Rule: 83, Stop: true},                                           // 167 createSubscription
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1541}}},            // 168 sampleRate
	{Rule: 84, Stop: true},                                           // 169 sampleRate
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1546}}},            // 170 deleteSubscription
	{Rule: 85, Stop: true},                                           // 171 deleteSubscription
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1550}}},            // 172 dropStatement
	{Rule: 86, Stop: true},                                           // 173 dropStatement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1555}}},            // 174 showStatement
	{Rule: 87, Stop: true},                                           // 175 showStatement
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1633}}},            // 176 modelRef
	{Rule: 88, Stop: true},                                           // 177 modelRef
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1635}}},            // 178 describeStatement
	{Rule: 89, Stop: true},                                           // 179 describeStatement
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1694}}},            // 180 describedModel
	{Rule: 90, Stop: true},                                           // 181 describedModel
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1696}}},            // 182 branchBindings
	{Rule: 91, Stop: true},                                           // 183 branchBindings
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1710}}},            // 184 branchBinding
	{Rule: 92, Stop: true},                                           // 185 branchBinding
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1714}}},            // 186 describeTransaction
	{Rule: 93, Stop: true},                                           // 187 describeTransaction
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1725}}},            // 188 formatSelector
	{Rule: 94, Stop: true},                                           // 189 formatSelector
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1728}}},            // 190 cordonNode
	{Rule: 95, Stop: true},                                           // 191 cordonNode
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1732}}},            // 192 uncordonNode
	{Rule: 96, Stop: true},                                           // 193 uncordonNode
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1736}}},            // 194 drainNode
	{Rule: 97, Stop: true},                                           // 195 drainNode
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1740}}},            // 196 dropNode
	{Rule: 98, Stop: true},                                           // 197 dropNode
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1743}}},            // 198 relocate
	{Rule: 99, Stop: true},                                           // 199 relocate
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1752}}},           // 200 relocation
	{Rule: 100, Stop: true},                                          // 201 relocation
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1770}}},           // 202 members
	{Rule: 101, Stop: true},                                          // 203 members
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1778}}},           // 204 preferences
	{Rule: 102, Stop: true},                                          // 205 preferences
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1810}}},           // 206 member
	{Rule: 103, Stop: true},                                          // 207 member
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1812}}},           // 208 useDomain
	{Rule: 104, Stop: true},                                          // 209 useDomain
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1815}}},           // 210 listDomains
	{Rule: 105, Stop: true},                                          // 211 listDomains
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1818}}},           // 212 begin
	{Rule: 106, Stop: true},                                          // 213 begin
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1820}}},           // 214 commit
	{Rule: 107, Stop: true},                                          // 215 commit
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1822}}},           // 216 revert
	{Rule: 108, Stop: true},                                          // 217 revert
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1824}}},           // 218 attachTransaction
	{Rule: 109, Stop: true},                                          // 219 attachTransaction
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1828}}},           // 220 backup
	{Rule: 110, Stop: true},                                          // 221 backup
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1878}}},           // 222 restore
	{Rule: 111, Stop: true},                                          // 223 restore
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 1882}}},           // 224 restoreOptions
	{Rule: 112, Stop: true},                                          // 225 restoreOptions
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1895}}},           // 226 expr
	{Rule: 113, Stop: true},                                          // 227 expr
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 1931}}},           // 228 primary
	{Rule: 114, Stop: true},                                          // 229 primary
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 1933}}},           // 230 literal
	{Rule: 115, Stop: true},                                          // 231 literal
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 1935}}},           // 232 udfCall
	{Rule: 116, Stop: true},                                          // 233 udfCall
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 1942}}},           // 234 call
	{Rule: 117, Stop: true},                                          // 235 call
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 1947}}},           // 236 functionName
	{Rule: 118, Stop: true},                                          // 237 functionName
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1960}}},           // 238 arguments
	{Rule: 119, Stop: true},                                          // 239 arguments
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1962}}},           // 240 array
	{Rule: 120, Stop: true},                                          // 241 array
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 1976}}},           // 242 ifExpr
	{Rule: 121, Stop: true},                                          // 243 ifExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1984}}},           // 244 caseExpr
	{Rule: 122, Stop: true},                                          // 245 caseExpr
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 1999}}},           // 246 caseOperand
	{Rule: 123, Stop: true},                                          // 247 caseOperand
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2001}}},           // 248 whenArm
	{Rule: 124, Stop: true},                                          // 249 whenArm
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2012}}},           // 250 fieldRef
	{Rule: 125, Stop: true},                                          // 251 fieldRef
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2014}}},           // 252 stateRef
	{Rule: 126, Stop: true},                                          // 253 stateRef
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2020}}},           // 254 fieldName
	{Rule: 127, Stop: true},                                          // 255 fieldName
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2022}}},           // 256 scope
	{Rule: 128, Stop: true},                                          // 257 scope
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2024}}},           // 258 castType
	{Rule: 129, Stop: true},                                          // 259 castType
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2026}}},           // 260 ifNotExists
	{Rule: 130, Stop: true},                                          // 261 ifNotExists
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2030}}},           // 262 attachment
	{Rule: 131, Stop: true},                                          // 263 attachment
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2032}}},           // 264 count
	{Rule: 132, Stop: true},                                          // 265 count
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2034}}},           // 266 unsigned
	{Rule: 133, Stop: true},                                          // 267 unsigned
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2036}}},           // 268 duration
	{Rule: 134, Stop: true},                                          // 269 duration
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2039}}},           // 270 durationUnit
	{Rule: 135, Stop: true},                                          // 271 durationUnit
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2041}}},           // 272 byteSize
	{Rule: 136, Stop: true},                                          // 273 byteSize
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2044}}},           // 274 byteUnit
	{Rule: 137, Stop: true},                                          // 275 byteUnit
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2048}}},           // 276 externalName
	{Rule: 138, Stop: true},                                          // 277 externalName
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2050}}},           // 278 literalValue
	{Rule: 139, Stop: true},                                          // 279 literalValue
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2052}}},           // 280 resourceBinding
	{Rule: 140, Stop: true},                                          // 281 resourceBinding
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2057}}},           // 282 versionSelector
	{Rule: 141, Stop: true},                                          // 283 versionSelector
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2071}}},           // 284 hostName
	{Rule: 142, Stop: true},                                          // 285 hostName
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2073}}},           // 286 hostLabel
	{Rule: 143, Stop: true},                                          // 287 hostLabel
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2090}}},           // 288 hostAtom
	{Rule: 144, Stop: true},                                          // 289 hostAtom
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2092}}},           // 290 configBlock
	{Rule: 145, Stop: true},                                          // 291 configBlock
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2109}}},           // 292 configEntry
	{Rule: 146, Stop: true},                                          // 293 configEntry
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2116}}},           // 294 configValue
	{Rule: 147, Stop: true},                                          // 295 configValue
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2118}}},           // 296 inputs
	{Rule: 148, Stop: true},                                          // 297 inputs
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2129}}},           // 298 input
	{Rule: 149, Stop: true},                                          // 299 input
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2133}}},           // 300 collect
	{Rule: 150, Stop: true},                                          // 301 collect
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2142}}},           // 302 filter
	{Rule: 151, Stop: true},                                          // 303 filter
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2145}}},           // 304 whereClause
	{Rule: 152, Stop: true},                                          // 305 whereClause
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2152}}},           // 306 branching
	{Rule: 153, Stop: true},                                          // 307 branching
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2154}}},           // 308 stateDependency
	{Rule: 154, Stop: true},                                          // 309 stateDependency
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2177}}},           // 310 statePolicy
	{Rule: 155, Stop: true},                                          // 311 statePolicy
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2181}}},           // 312 defaultSet
	{Rule: 156, Stop: true},                                          // 313 defaultSet
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2187}}},           // 314 construction
	{Rule: 157, Stop: true},                                          // 315 construction
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2198}}},           // 316 inherit
	{Rule: 158, Stop: true},                                          // 317 inherit
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2221}}},           // 318 inheritItem
	{Rule: 159, Stop: true},                                          // 319 inheritItem
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2226}}},           // 320 setClause
	{Rule: 160, Stop: true},                                          // 321 setClause
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2235}}},           // 322 assignment
	{Rule: 161, Stop: true},                                          // 323 assignment
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2243}}},           // 324 setTarget
	{Rule: 162, Stop: true},                                          // 325 setTarget
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2245}}},           // 326 invokeClause
	{Rule: 163, Stop: true},                                          // 327 invokeClause
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2254}}},           // 328 invocation
	{Rule: 164, Stop: true},                                          // 329 invocation
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2259}}},           // 330 flush
	{Rule: 165, Stop: true},                                          // 331 flush
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2270}}},           // 332 retry
	{Rule: 166, Stop: true},                                          // 333 retry
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2277}}},           // 334 ackTimeout
	{Rule: 167, Stop: true},                                          // 335 ackTimeout
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2285}}},           // 336 ackWindow
	{Rule: 168, Stop: true},                                          // 337 ackWindow
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2287}}},           // 338 messageError
	{Rule: 169, Stop: true},                                          // 339 messageError
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2306}}},           // 340 errorSet
	{Rule: 170, Stop: true},                                          // 341 errorSet
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2310}}},           // 342 generalError
	{Rule: 171, Stop: true},                                          // 343 generalError
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2315}}},           // 344 route
	{Rule: 172, Stop: true},                                          // 345 route
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2321}}},           // 346 entryRoute
	{Rule: 173, Stop: true},                                          // 347 entryRoute
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2343}}},           // 348 entryBranch
	{Rule: 174, Stop: true},                                          // 349 entryBranch
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2349}}},           // 350 branchSet
	{Rule: 175, Stop: true},                                          // 351 branchSet
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2354}}},           // 352 setRoute
	{Rule: 176, Stop: true},                                          // 353 setRoute
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2363}}},           // 354 windowRoute
	{Rule: 177, Stop: true},                                          // 355 windowRoute
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2371}}},           // 356 wasmRoute
	{Rule: 178, Stop: true},                                          // 357 wasmRoute
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2381}}},           // 358 createReingestor
	{Rule: 179, Stop: true},                                          // 359 createReingestor
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2399}}},           // 360 alterReingestor
	{Rule: 180, Stop: true},                                          // 361 alterReingestor
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2413}}},           // 362 reingestorOperation
	{Rule: 181, Stop: true},                                          // 363 reingestorOperation
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2443}}},           // 364 nodeOperation
	{Rule: 182, Stop: true},                                          // 365 nodeOperation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2469}}},           // 366 inputOperation
	{Rule: 183, Stop: true},                                          // 367 inputOperation
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2471}}},           // 368 createJunction
	{Rule: 184, Stop: true},                                          // 369 createJunction
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2490}}},           // 370 createDeduplicator
	{Rule: 185, Stop: true},                                          // 371 createDeduplicator
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2511}}},           // 372 deduplicateOn
	{Rule: 186, Stop: true},                                          // 373 deduplicateOn
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2521}}},           // 374 maxTime
	{Rule: 187, Stop: true},                                          // 375 maxTime
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2525}}},           // 376 createReorderer
	{Rule: 188, Stop: true},                                          // 377 createReorderer
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2546}}},           // 378 orderBy
	{Rule: 189, Stop: true},                                          // 379 orderBy
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2561}}},           // 380 processorOperation
	{Rule: 190, Stop: true},                                          // 381 processorOperation
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2563}}},           // 382 alterJunction
	{Rule: 191, Stop: true},                                          // 383 alterJunction
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2573}}},           // 384 alterDeduplicator
	{Rule: 192, Stop: true},                                          // 385 alterDeduplicator
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2588}}},           // 386 deduplicatorOperation
	{Rule: 193, Stop: true},                                          // 387 deduplicatorOperation
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2590}}},           // 388 alterReorderer
	{Rule: 194, Stop: true},                                          // 389 alterReorderer
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2605}}},           // 390 reordererOperation
	{Rule: 195, Stop: true},                                          // 391 reordererOperation
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2607}}},           // 392 createWindow
	{Rule: 196, Stop: true},                                          // 393 createWindow
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2628}}},           // 394 windowExtent
	{Rule: 197, Stop: true},                                          // 395 windowExtent
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2641}}},           // 396 windowBounds
	{Rule: 198, Stop: true},                                          // 397 windowBounds
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2643}}},           // 398 messageBound
	{Rule: 199, Stop: true},                                          // 399 messageBound
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2646}}},           // 400 durationBound
	{Rule: 200, Stop: true},                                          // 401 durationBound
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2649}}},           // 402 createCorrelator
	{Rule: 201, Stop: true},                                          // 403 createCorrelator
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2684}}},           // 404 timeoutAction
	{Rule: 202, Stop: true},                                          // 405 timeoutAction
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2686}}},           // 406 createInferencer
	{Rule: 203, Stop: true},                                          // 407 createInferencer
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2738}}},           // 408 tensorInput
	{Rule: 204, Stop: true},                                          // 409 tensorInput
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2742}}},           // 410 tensorDeclaration
	{Rule: 205, Stop: true},                                          // 411 tensorDeclaration
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2764}}},           // 412 tensorDimension
	{Rule: 206, Stop: true},                                          // 413 tensorDimension
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2766}}},           // 414 createWasm
	{Rule: 207, Stop: true},                                          // 415 createWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2807}}},           // 416 resetWasm
	{Rule: 208, Stop: true},                                          // 417 resetWasm
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2836}}},           // 418 branchValue
	{Rule: 209, Stop: true},                                          // 419 branchValue
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2843}}},           // 420 signedLiteral
	{Rule: 210, Stop: true},                                          // 421 signedLiteral
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2845}}},           // 422 number
	{Rule: 211, Stop: true},                                          // 423 number
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 2847}}},           // 424 createGenerator
	{Rule: 212, Stop: true},                                          // 425 createGenerator
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2861}}},           // 426 alterGenerator
	{Rule: 213, Stop: true},                                          // 427 alterGenerator
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2887}}},           // 428 generatorOperation
	{Rule: 214, Stop: true},                                          // 429 generatorOperation
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2890}}},           // 430 createIngestor
	{Rule: 215, Stop: true},                                          // 431 createIngestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2921}}},           // 432 ingestOrigin
	{Rule: 216, Stop: true},                                          // 433 ingestOrigin
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 2923}}},           // 434 timestamp
	{Rule: 217, Stop: true},                                          // 435 timestamp
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2942}}},           // 436 ingestSource
	{Rule: 218, Stop: true},                                          // 437 ingestSource
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 2944}}},           // 438 kafkaSource
	{Rule: 219, Stop: true},                                          // 439 kafkaSource
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2961}}},           // 440 kafkaOffset
	{Rule: 220, Stop: true},                                          // 441 kafkaOffset
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2963}}},           // 442 natsSource
	{Rule: 221, Stop: true},                                          // 443 natsSource
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2974}}},           // 444 endpointSource
	{Rule: 222, Stop: true},                                          // 445 endpointSource
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 2979}}},           // 446 httpSource
	{Rule: 223, Stop: true},                                          // 447 httpSource
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 2984}}},           // 448 prometheusSource
	{Rule: 224, Stop: true},                                          // 449 prometheusSource
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 2991}}},           // 450 pulsarSource
	{Rule: 225, Stop: true},                                          // 451 pulsarSource
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3003}}},           // 452 rabbitmqSource
	{Rule: 226, Stop: true},                                          // 453 rabbitmqSource
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3013}}},           // 454 sqsSource
	{Rule: 227, Stop: true},                                          // 455 sqsSource
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3023}}},           // 456 redisSource
	{Rule: 228, Stop: true},                                          // 457 redisSource
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3031}}},           // 458 mqttSource
	{Rule: 229, Stop: true},                                          // 459 mqttSource
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3049}}},           // 460 zeromqSource
	{Rule: 230, Stop: true},                                          // 461 zeromqSource
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3054}}},           // 462 websocketsSource
	{Rule: 231, Stop: true},                                          // 463 websocketsSource
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3059}}},           // 464 syslogSource
	{Rule: 232, Stop: true},                                          // 465 syslogSource
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3064}}},           // 466 clientSource
	{Rule: 233, Stop: true},                                          // 467 clientSource
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3073}}},           // 468 instances
	{Rule: 234, Stop: true},                                          // 469 instances
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3079}}},           // 470 logMode
	{Rule: 235, Stop: true},                                          // 471 logMode
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3083}}},           // 472 mqttMode
	{Rule: 236, Stop: true},                                          // 473 mqttMode
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3085}}},           // 474 ackParallel
	{Rule: 237, Stop: true},                                          // 475 ackParallel
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3095}}},           // 476 ackSequential
	{Rule: 238, Stop: true},                                          // 477 ackSequential
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3100}}},           // 478 noAckParallel
	{Rule: 239, Stop: true},                                          // 479 noAckParallel
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3103}}},           // 480 noAckSequential
	{Rule: 240, Stop: true},                                          // 481 noAckSequential
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3106}}},           // 482 quiesce
	{Rule: 241, Stop: true},                                          // 483 quiesce
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3126}}},           // 484 quiesceMode
	{Rule: 242, Stop: true},                                          // 485 quiesceMode
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3147}}},           // 486 ingestorEntity
	{Rule: 243, Stop: true},                                          // 487 ingestorEntity
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3150}}},           // 488 alterIngestor
	{Rule: 244, Stop: true},                                          // 489 alterIngestor
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3196}}},           // 490 ingestorOperation
	{Rule: 245, Stop: true},                                          // 491 ingestorOperation
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3198}}},           // 492 createEmitter
	{Rule: 246, Stop: true},                                          // 493 createEmitter
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3240}}},           // 494 emitTarget
	{Rule: 247, Stop: true},                                          // 495 emitTarget
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3252}}},           // 496 codecSink
	{Rule: 248, Stop: true},                                          // 497 codecSink
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3254}}},           // 498 kafkaSink
	{Rule: 249, Stop: true},                                          // 499 kafkaSink
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3261}}},           // 500 natsSink
	{Rule: 250, Stop: true},                                          // 501 natsSink
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3268}}},           // 502 pulsarSink
	{Rule: 251, Stop: true},                                          // 503 pulsarSink
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3275}}},           // 504 rabbitmqSink
	{Rule: 252, Stop: true},                                          // 505 rabbitmqSink
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3282}}},           // 506 redisSink
	{Rule: 253, Stop: true},                                          // 507 redisSink
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3290}}},           // 508 mqttSink
	{Rule: 254, Stop: true},                                          // 509 mqttSink
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3297}}},           // 510 zeromqSink
	{Rule: 255, Stop: true},                                          // 511 zeromqSink
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3302}}},           // 512 sqsSink
	{Rule: 256, Stop: true},                                          // 513 sqsSink
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3312}}},           // 514 fifoGroup
	{Rule: 257, Stop: true},                                          // 515 fifoGroup
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3319}}},           // 516 sqsSinkMode
	{Rule: 258, Stop: true},                                          // 517 sqsSinkMode
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3335}}},           // 518 sqsQueue
	{Rule: 259, Stop: true},                                          // 519 sqsQueue
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3337}}},           // 520 sentrySink
	{Rule: 260, Stop: true},                                          // 521 sentrySink
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3342}}},           // 522 syslogSink
	{Rule: 261, Stop: true},                                          // 523 syslogSink
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3347}}},           // 524 noAckMode
	{Rule: 262, Stop: true},                                          // 525 noAckMode
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3350}}},           // 526 ackMode
	{Rule: 263, Stop: true},                                          // 527 ackMode
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3357}}},           // 528 brokerMode
	{Rule: 264, Stop: true},                                          // 529 brokerMode
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3359}}},           // 530 mqttSinkMode
	{Rule: 265, Stop: true},                                          // 531 mqttSinkMode
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3368}}},           // 532 natsSinkMode
	{Rule: 266, Stop: true},                                          // 533 natsSinkMode
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3375}}},           // 534 rowSink
	{Rule: 267, Stop: true},                                          // 535 rowSink
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3377}}},           // 536 clickhouseSink
	{Rule: 268, Stop: true},                                          // 537 clickhouseSink
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3386}}},           // 538 postgresSink
	{Rule: 269, Stop: true},                                          // 539 postgresSink
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3403}}},           // 540 mysqlSink
	{Rule: 270, Stop: true},                                          // 541 mysqlSink
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3417}}},           // 542 mongodbSink
	{Rule: 271, Stop: true},                                          // 543 mongodbSink
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3433}}},           // 544 icebergSink
	{Rule: 272, Stop: true},                                          // 545 icebergSink
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3446}}},           // 546 conflictAction
	{Rule: 273, Stop: true},                                          // 547 conflictAction
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3449}}},           // 548 valuesMap
	{Rule: 274, Stop: true},                                          // 549 valuesMap
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3464}}},           // 550 valueItem
	{Rule: 275, Stop: true},                                          // 551 valueItem
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3468}}},           // 552 conflictTarget
	{Rule: 276, Stop: true},                                          // 553 conflictTarget
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3482}}},           // 554 maxBatch
	{Rule: 277, Stop: true},                                          // 555 maxBatch
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3487}}},           // 556 commitPolicy
	{Rule: 278, Stop: true},                                          // 557 commitPolicy
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3494}}},           // 558 httpSink
	{Rule: 279, Stop: true},                                          // 559 httpSink
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3503}}},           // 560 requestMode
	{Rule: 280, Stop: true},                                          // 561 requestMode
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3506}}},           // 562 clientSink
	{Rule: 281, Stop: true},                                          // 563 clientSink
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3512}}},           // 564 clientBatch
	{Rule: 282, Stop: true},                                          // 565 clientBatch
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3520}}},           // 566 alterEmitter
	{Rule: 283, Stop: true},                                          // 567 alterEmitter
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3561}}},           // 568 emitterOperation
	{Rule: 284, Stop: true},                                          // 569 emitterOperation
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3569}}},           // 570 anySinkMode
	{Rule: 285, Stop: true},                                          // 571 anySinkMode
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3571}}},           // 572 word
	{Rule: 286, Stop: true},                                          // 573 word
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3573}}},           // 574 name
	{Rule: 287, Stop: true},                                          // 575 name
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3575}}},           // 576 relayName
	{Rule: 288, Stop: true},                                          // 577 relayName
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3577}}},           // 578 ident
	{Rule: 289, Stop: true},                                          // 579 ident
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3579}}},           // 580 instantWord
	{Rule: 290, Stop: true},                                          // 581 instantWord
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3581}}},           // 582 freshName
	{Rule: 291, Stop: true},                                          // 583 freshName
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3583}}},           // 584 freshRelay
	{Rule: 292, Stop: true},                                          // 585 freshRelay
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3585}}},           // 586 freshField
	{Rule: 293, Stop: true},                                          // 587 freshField
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3587}}},           // 588 field
	{Rule: 294, Stop: true},                                          // 589 field
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3589}}},           // 590 schemaRef
	{Rule: 295, Stop: true},                                          // 591 schemaRef
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 3591}}},           // 592 jsonWireSchemaRef
	{Rule: 296, Stop: true},                                          // 593 jsonWireSchemaRef
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 3593}}},           // 594 cborWireSchemaRef
	{Rule: 297, Stop: true},                                          // 595 cborWireSchemaRef
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 3595}}},           // 596 avroWireSchemaRef
	{Rule: 298, Stop: true},                                          // 597 avroWireSchemaRef
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3597}}},           // 598 codecRef
	{Rule: 299, Stop: true},                                          // 599 codecRef
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 3599}}},           // 600 resourceRef
	{Rule: 300, Stop: true},                                          // 601 resourceRef
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3601}}},           // 602 clientRef
	{Rule: 301, Stop: true},                                          // 603 clientRef
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 3603}}},           // 604 vhostRef
	{Rule: 302, Stop: true},                                          // 605 vhostRef
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 3605}}},           // 606 endpointRef
	{Rule: 303, Stop: true},                                          // 607 endpointRef
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 3607}}},           // 608 signalingRef
	{Rule: 304, Stop: true},                                          // 609 signalingRef
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 3609}}},           // 610 branchRef
	{Rule: 305, Stop: true},                                          // 611 branchRef
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 3611}}},           // 612 relayRef
	{Rule: 306, Stop: true},                                          // 613 relayRef
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 3613}}},           // 614 ingestorRef
	{Rule: 307, Stop: true},                                          // 615 ingestorRef
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3615}}},           // 616 reingestorRef
	{Rule: 308, Stop: true},                                          // 617 reingestorRef
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 3617}}},           // 618 junctionRef
	{Rule: 309, Stop: true},                                          // 619 junctionRef
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 3619}}},           // 620 deduplicatorRef
	{Rule: 310, Stop: true},                                          // 621 deduplicatorRef
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 3621}}},           // 622 reordererRef
	{Rule: 311, Stop: true},                                          // 623 reordererRef
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 3623}}},           // 624 windowRef
	{Rule: 312, Stop: true},                                          // 625 windowRef
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 3625}}},           // 626 correlatorRef
	{Rule: 313, Stop: true},                                          // 627 correlatorRef
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 3627}}},           // 628 inferencerRef
	{Rule: 314, Stop: true},                                          // 629 inferencerRef
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 3629}}},           // 630 wasmRef
	{Rule: 315, Stop: true},                                          // 631 wasmRef
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 3631}}},           // 632 generatorRef
	{Rule: 316, Stop: true},                                          // 633 generatorRef
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 3633}}},           // 634 emitterRef
	{Rule: 317, Stop: true},                                          // 635 emitterRef
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 3635}}},           // 636 placementRef
	{Rule: 318, Stop: true},                                          // 637 placementRef
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 3637}}},           // 638 hashMapRef
	{Rule: 319, Stop: true},                                          // 639 hashMapRef
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 3639}}},           // 640 udfRef
	{Rule: 320, Stop: true},                                          // 641 udfRef
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 3641}}},           // 642 nodeMember
	{Rule: 321, Stop: true},                                          // 643 nodeMember
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 3643}}},           // 644 domainRef
	{Rule: 322, Stop: true},                                          // 645 domainRef
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 3645}}},           // 646 subscriptionRef
	{Rule: 323, Stop: true},                                          // 647 subscriptionRef
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 3647}}},           // 648 nodeRef
	{Rule: 324, Stop: true},                                          // 649 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 651, Callee: 2}}},   // 650 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 652, Set: 0}}},    // 651 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 652 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 654, Callee: 113}}}, // 653 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 655, Set: 0}}},    // 654 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 655 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 3}}},   // 656 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 6}}},   // 657 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 86}}},  // 658 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 87}}},  // 659 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 89}}},  // 660 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 12}}},  // 661 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 16}}},  // 662 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 104}}}, // 663 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 105}}}, // 664 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 106}}}, // 665 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 107}}}, // 666 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 108}}}, // 667 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 85}}},  // 668 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 109}}}, // 669 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 51}}},  // 670 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 52}}},  // 671 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 208}}}, // 672 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 80}}},  // 673 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 95}}},  // 674 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 96}}},  // 675 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 97}}},  // 676 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 99}}},  // 677 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 110}}}, // 678 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 681, Callee: 111}}}, // 679 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 656}, {Kind: Step, Target: 657}, {Kind: Step, Target: 658}, {Kind: Step, Target: 659}, {Kind: Step, Target: 660}, {Kind: Step, Target: 661}, {Kind: Step, Target: 662}, {Kind: Step, Target: 663}, {Kind: Step, Target: 664}, {Kind: Step, Target: 665}, {Kind: Step, Target: 666}, {Kind: Step, Target: 667}, {Kind: Step, Target: 668}, {Kind: Step, Target: 669}, {Kind: Step, Target: 670}, {Kind: Step, Target: 671}, {Kind: Step, Target: 672}, {Kind: Step, Target: 673}, {Kind: Step, Target: 674}, {Kind: Step, Target: 675}, {Kind: Step, Target: 676}, {Kind: Step, Target: 677}, {Kind: Step, Target: 678}, {Kind: Step, Target: 679}}}, // 680 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                              // 681 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 688, Set: 1}}},                  // 682 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 685, Callee: 130}}},               // 683 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 683}, {Kind: Step, Target: 685}}}, // 684 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 686}}},                            // 685 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 689, Callee: 4}}},                 // 686 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 689, Callee: 83}}},                // 687 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 684}, {Kind: Step, Target: 687}}}, // 688 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                              // 689 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 712, Callee: 7}}},                 // 690 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 712, Callee: 17}}},                // 691 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 712, Callee: 18}}},                // 692 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 712, Callee: 26}}},                // 693 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 712, Callee: 37}}},                // 694 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 712, Callee: 71}}},                // 695 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 712, Callee: 54}}},                // 696 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 712, Callee: 56}}},                // 697 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 712, Callee: 59}}},                // 698 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 712, Callee: 65}}},                // 699 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 712, Callee: 67}}},                // 700 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 712, Callee: 215}}},               // 701 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 704, Callee: 131}}},               // 702 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 702}, {Kind: Step, Target: 704}}}, // 703 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 705}}},                            // 704 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 712, Callee: 5}}},                 // 705 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 712, Callee: 212}}},               // 706 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 712, Callee: 50}}},                // 707 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 712, Callee: 74}}},                // 708 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 712, Callee: 79}}},                // 709 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 712, Callee: 81}}},                // 710 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 690}, {Kind: Step, Target: 691}, {Kind: Step, Target: 692}, {Kind: Step, Target: 693}, {Kind: Step, Target: 694}, {Kind: Step, Target: 695}, {Kind: Step, Target: 696}, {Kind: Step, Target: 697}, {Kind: Step, Target: 698}, {Kind: Step, Target: 699}, {Kind: Step, Target: 700}, {Kind: Step, Target: 701}, {Kind: Step, Target: 703}, {Kind: Step, Target: 706}, {Kind: Step, Target: 707}, {Kind: Step, Target: 708}, {Kind: Step, Target: 709}, {Kind: Step, Target: 710}}}, // 711 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 712 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 723, Callee: 179}}}, // 713 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 723, Callee: 184}}}, // 714 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 723, Callee: 185}}}, // 715 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 723, Callee: 188}}}, // 716 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 723, Callee: 196}}}, // 717 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 723, Callee: 201}}}, // 718 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 723, Callee: 203}}}, // 719 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 723, Callee: 207}}}, // 720 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 723, Callee: 246}}}, // 721 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 713}, {Kind: Step, Target: 714}, {Kind: Step, Target: 715}, {Kind: Step, Target: 716}, {Kind: Step, Target: 717}, {Kind: Step, Target: 718}, {Kind: Step, Target: 719}, {Kind: Step, Target: 720}, {Kind: Step, Target: 721}}}, // 722 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 723 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 737, Set: 2}}},    // 724 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 738, Callee: 11}}},  // 725 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 738, Callee: 24}}},  // 726 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 738, Callee: 33}}},  // 727 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 738, Callee: 69}}},  // 728 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 738, Callee: 244}}}, // 729 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 738, Callee: 180}}}, // 730 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 738, Callee: 191}}}, // 731 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 738, Callee: 192}}}, // 732 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 738, Callee: 194}}}, // 733 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 738, Callee: 213}}}, // 734 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 738, Callee: 283}}}, // 735 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 738, Callee: 77}}},  // 736 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 725}, {Kind: Step, Target: 726}, {Kind: Step, Target: 727}, {Kind: Step, Target: 728}, {Kind: Step, Target: 729}, {Kind: Step, Target: 730}, {Kind: Step, Target: 731}, {Kind: Step, Target: 732}, {Kind: Step, Target: 733}, {Kind: Step, Target: 734}, {Kind: Step, Target: 735}, {Kind: Step, Target: 736}}}, // 737 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 738 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 741, Set: 3}}},                                                                             // 739 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 739}, {Kind: Step, Target: 741}}},                                                            // 740 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 742}}},                                                                                       // 741 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 743, Set: 4}}},                                                                             // 742 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 746, Callee: 291}}},                                                                          // 743 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 746, Callee: 8}}},                                                                            // 744 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 740}, {Kind: Step, Target: 744}}},                                                            // 745 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 748}}},                                                                                       // 746 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 749, Callee: 9}}},                                                                            // 747 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 747}, {Kind: Step, Target: 749}}},                                                            // 748 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 749 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 751, Set: 5}}},                                                                             // 750 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 752, Set: 4}}},                                                                             // 751 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 753, Callee: 291}}},                                                                          // 752 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 754, Set: 6}}},                                                                             // 753 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 755, Set: 7}}},                                                                             // 754 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 756, Callee: 134}}},                                                                          // 755 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 757, Set: 8}}},                                                                             // 756 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 758, Callee: 134}}},                                                                          // 757 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 758 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 760, Set: 9}}},                                                                             // 759 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 761, Callee: 10}}},                                                                           // 760 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 761 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 763, Set: 10}}},                                                                           // 762 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 770, Set: 11}}},                                                                           // 763 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 765, Set: 12}}},                                                                           // 764 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 770, Set: 11}}},                                                                           // 765 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 770, Set: 13}}},                                                                           // 766 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 768, Set: 14}}},                                                                           // 767 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 770, Set: 15}}},                                                                           // 768 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 762}, {Kind: Step, Target: 764}, {Kind: Step, Target: 766}, {Kind: Step, Target: 767}}},     // 769 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 770 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 772, Set: 4}}},                                                                            // 771 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 773, Set: 16}}},                                                                           // 772 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 774, Set: 9}}},                                                                            // 773 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 775, Callee: 10}}},                                                                          // 774 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 775 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 778, Set: 17}}},                                                                           // 776 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 779, Callee: 13}}},                                                                          // 777 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 777}, {Kind: Step, Target: 779}}},                                                           // 778 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 779 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 783, Set: 18}}},                                                                           // 780 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 784, Set: 19}}},                                                                           // 781 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 784, Callee: 14}}},                                                                          // 782 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 781}, {Kind: Step, Target: 782}}},                                                           // 783 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 786}}},                                                                                      // 784 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 787, Callee: 15}}},                                                                          // 785 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 785}, {Kind: Step, Target: 787}}},                                                           // 786 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 787 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 791, Set: 20}}},                                                                           // 788 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 791, Callee: 290}}},                                                                         // 789 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 788}, {Kind: Step, Target: 789}}},                                                           // 790 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 791 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 793, Set: 21}}},                                                                           // 792 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 794, Set: 22}}},                                                                           // 793 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 795, Set: 23}}},                                                                           // 794 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 795 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 797, Set: 24}}},                                                                           // 796 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 797 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 799, Set: 25}}},                                                                           // 798 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 800, Callee: 291}}},                                                                         // 799 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 801, Set: 6}}},                                                                            // 800 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 802, Set: 26}}},                                                                           // 801 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 803, Set: 20}}},                                                                           // 802 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 803 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 805, Set: 27}}},                                                                           // 804 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 806, Callee: 291}}},                                                                         // 805 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 807, Set: 28}}},                                                                           // 806 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 812, Callee: 19}}},                                                                          // 807 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 809, Set: 29}}},                                                                           // 808 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 811, Callee: 19}}},                                                                          // 809 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 808}}},                                                                                      // 810 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 814}}},                                                                                      // 811 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 810}, {Kind: Step, Target: 813}}},                                                           // 812 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 816}}},                                                                                      // 813 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 812}}},                                                                                      // 814 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 817, Set: 29}}},                                                                           // 815 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 815}, {Kind: Step, Target: 817}}},                                                           // 816 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 818}}},                                                                                      // 817 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 819, Set: 30}}},                                                                           // 818 createSchema
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 819 createSchema
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 821, Callee: 293}}},                                                                         // 820 schemaField
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 822, Callee: 21}}},                                                                          // 821 schemaField
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 823, Callee: 20}}},                                                                          // 822 schemaField
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 823 schemaField
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 826, Set: 31}}},                                                                           // 824 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 827, Set: 32}}},                                                                           // 825 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 825}, {Kind: Step, Target: 827}}},                                                           // 826 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 834}}},                                                                                      // 827 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 830, Set: 32}}},                                                                           // 828 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 831, Set: 31}}},                                                                           // 829 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 829}, {Kind: Step, Target: 831}}},                                                           // 830 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 834}}},                                                                                      // 831 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 834}}},                                                                                      // 832 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 824}, {Kind: Step, Target: 828}, {Kind: Step, Target: 832}}},                                // 833 fieldModifiers
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 834 fieldModifiers
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 853, Callee: 22}}},                                                                          // 835 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 837, Set: 33}}},                                                                           // 836 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 838, Set: 34}}},                                                                           // 837 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 841, Callee: 21}}},                                                                          // 838 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 840, Set: 29}}},                                                                           // 839 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 842, Callee: 23}}},                                                                          // 840 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 839}}},                                                                                      // 841 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 843}}},                                                                                      // 842 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 841}, {Kind: Step, Target: 844}}},                                                           // 843 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 845}}},                                                                                      // 844 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 846, Set: 35}}},                                                                           // 845 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 853}}},                                                                                      // 846 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 848, Set: 36}}},                                                                           // 847 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 849, Set: 34}}},                                                                           // 848 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 850, Callee: 21}}},                                                                          // 849 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 851, Set: 35}}},                                                                           // 850 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 853}}},                                                                                      // 851 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 835}, {Kind: Step, Target: 836}, {Kind: Step, Target: 847}}},                                // 852 nervixType
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 853 nervixType
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 855, Set: 37}}},                                                                           // 854 scalarType
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 855 scalarType
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 857, Set: 23}}},                                                                           // 856 dimension
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 857 dimension
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 859, Set: 27}}},                                                                           // 858 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 860, Callee: 295}}},                                                                         // 859 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 865, Callee: 25}}},                                                                          // 860 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 862, Set: 29}}},                                                                           // 861 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 864, Callee: 25}}},                                                                          // 862 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 861}}},                                                                                      // 863 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 867}}},                                                                                      // 864 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 863}, {Kind: Step, Target: 866}}},                                                           // 865 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 869}}},                                                                                      // 866 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 865}}},                                                                                      // 867 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 870, Set: 29}}},                                                                           // 868 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 868}, {Kind: Step, Target: 870}}},                                                           // 869 alterSchema
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 870 alterSchema
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 872, Set: 38}}},                                                                           // 871 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 873, Set: 39}}},                                                                           // 872 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 894, Callee: 19}}},                                                                          // 873 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 875, Set: 40}}},                                                                           // 874 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 876, Set: 39}}},                                                                           // 875 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 894, Callee: 294}}},                                                                         // 876 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 878, Set: 41}}},                                                                           // 877 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 879, Set: 39}}},                                                                           // 878 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 880, Callee: 294}}},                                                                         // 879 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 881, Set: 42}}},                                                                           // 880 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 882, Callee: 293}}},                                                                         // 881 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 894}}},                                                                                      // 882 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 884, Set: 2}}},                                                                            // 883 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 885, Set: 39}}},                                                                           // 884 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 891, Callee: 294}}},                                                                         // 885 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 887, Set: 16}}},                                                                           // 886 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 888, Set: 43}}},                                                                           // 887 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 892, Callee: 21}}},                                                                          // 888 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 890, Set: 44}}},                                                                           // 889 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 892, Set: 45}}},                                                                           // 890 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 886}, {Kind: Step, Target: 889}}},                                                           // 891 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 894}}},                                                                                      // 892 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 871}, {Kind: Step, Target: 874}, {Kind: Step, Target: 877}, {Kind: Step, Target: 883}}},     // 893 schemaOperation
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 894 schemaOperation
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 932, Set: 46}}},                                                                           // 895 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 897, Set: 47}}},                                                                           // 896 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 898, Set: 27}}},                                                                           // 897 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 899, Callee: 291}}},                                                                         // 898 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 900, Callee: 27}}},                                                                          // 899 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 901, Set: 28}}},                                                                           // 900 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 906, Callee: 28}}},                                                                          // 901 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 903, Set: 29}}},                                                                           // 902 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 905, Callee: 28}}},                                                                          // 903 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 902}}},                                                                                      // 904 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 908}}},                                                                                      // 905 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 904}, {Kind: Step, Target: 907}}},                                                           // 906 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 910}}},                                                                                      // 907 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 906}}},                                                                                      // 908 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 911, Set: 29}}},                                                                           // 909 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 909}, {Kind: Step, Target: 911}}},                                                           // 910 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 912}}},                                                                                      // 911 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 913, Set: 30}}},                                                                           // 912 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 933}}},                                                                                      // 913 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 915, Set: 48}}},                                                                           // 914 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 916, Set: 27}}},                                                                           // 915 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 917, Callee: 291}}},                                                                         // 916 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 918, Callee: 27}}},                                                                          // 917 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 919, Set: 28}}},                                                                           // 918 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 924, Callee: 30}}},                                                                          // 919 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 921, Set: 29}}},                                                                           // 920 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 923, Callee: 30}}},                                                                          // 921 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 920}}},                                                                                      // 922 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 926}}},                                                                                      // 923 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 922}, {Kind: Step, Target: 925}}},                                                           // 924 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 928}}},                                                                                      // 925 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 924}}},                                                                                      // 926 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 929, Set: 29}}},                                                                           // 927 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 927}, {Kind: Step, Target: 929}}},                                                           // 928 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 930}}},                                                                                      // 929 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 931, Set: 30}}},                                                                           // 930 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 933}}},                                                                                      // 931 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 896}, {Kind: Step, Target: 914}}},                                                           // 932 createWireSchema
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 933 createWireSchema
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 935, Set: 49}}},                                                                           // 934 wireMode
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 936, Set: 50}}},                                                                           // 935 wireMode
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 936 wireMode
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 938, Callee: 293}}},                                                                         // 937 jsonField
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 940, Callee: 29}}},                                                                          // 938 jsonField
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 941, Set: 31}}},                                                                           // 939 jsonField
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 939}, {Kind: Step, Target: 941}}},                                                           // 940 jsonField
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 943}}},                                                                                      // 941 jsonField
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 944, Callee: 31}}},                                                                          // 942 jsonField
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 942}, {Kind: Step, Target: 944}}},                                                           // 943 jsonField
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 944 jsonField
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 946, Set: 51}}},                                                                           // 945 jsonType
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 946 jsonType
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 948, Callee: 293}}},                                                                         // 947 avroField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 950, Callee: 32}}},                                                                          // 948 avroField
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 951, Set: 31}}},                                                                           // 949 avroField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 949}, {Kind: Step, Target: 951}}},                                                           // 950 avroField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 953}}},                                                                                      // 951 avroField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 954, Callee: 31}}},                                                                          // 952 avroField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 952}, {Kind: Step, Target: 954}}},                                                           // 953 avroField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 954 avroField
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 956, Set: 52}}},                                                                           // 955 named
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 957, Set: 20}}},                                                                           // 956 named
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 957 named
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 959, Set: 53}}},                                                                           // 958 avroType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 959 avroType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1003, Set: 46}}},                                                                          // 960 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 962, Set: 54}}},                                                                           // 961 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 963, Set: 27}}},                                                                           // 962 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 964, Callee: 296}}},                                                                         // 963 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 969, Callee: 34}}},                                                                          // 964 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 966, Set: 29}}},                                                                           // 965 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 968, Callee: 34}}},                                                                          // 966 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 965}}},                                                                                      // 967 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 971}}},                                                                                      // 968 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 967}, {Kind: Step, Target: 970}}},                                                           // 969 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 973}}},                                                                                      // 970 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 969}}},                                                                                      // 971 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 974, Set: 29}}},                                                                           // 972 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 972}, {Kind: Step, Target: 974}}},                                                           // 973 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1004}}},                                                                                     // 974 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 976, Set: 55}}},                                                                           // 975 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 977, Set: 27}}},                                                                           // 976 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 978, Callee: 297}}},                                                                         // 977 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 983, Callee: 34}}},                                                                          // 978 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 980, Set: 29}}},                                                                           // 979 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 982, Callee: 34}}},                                                                          // 980 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 979}}},                                                                                      // 981 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 985}}},                                                                                      // 982 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 981}, {Kind: Step, Target: 984}}},                                                           // 983 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 987}}},                                                                                      // 984 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 983}}},                                                                                      // 985 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 988, Set: 29}}},                                                                           // 986 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 986}, {Kind: Step, Target: 988}}},                                                           // 987 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1004}}},                                                                                     // 988 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 990, Set: 48}}},                                                                           // 989 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 991, Set: 27}}},                                                                           // 990 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 992, Callee: 298}}},                                                                         // 991 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 997, Callee: 35}}},                                                                          // 992 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 994, Set: 29}}},                                                                           // 993 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 996, Callee: 35}}},                                                                          // 994 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 993}}},                                                                                      // 995 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 999}}},                                                                                      // 996 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 995}, {Kind: Step, Target: 998}}},                                                           // 997 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1001}}},                                                                                     // 998 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 997}}},                                                                                      // 999 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1002, Set: 29}}},                                                                          // 1000 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1000}, {Kind: Step, Target: 1002}}},                                                         // 1001 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1004}}},                                                                                     // 1002 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 961}, {Kind: Step, Target: 975}, {Kind: Step, Target: 989}}},                                // 1003 alterWireSchema
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1004 alterWireSchema
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 1017, Callee: 36}}},                                                                         // 1005 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1007, Set: 38}}},                                                                          // 1006 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1008, Set: 39}}},                                                                          // 1007 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 1017, Callee: 28}}},                                                                         // 1008 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1010, Set: 2}}},                                                                           // 1009 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1011, Set: 39}}},                                                                          // 1010 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 1012, Callee: 294}}},                                                                        // 1011 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1013, Set: 16}}},                                                                          // 1012 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1014, Set: 43}}},                                                                          // 1013 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 1015, Callee: 29}}},                                                                         // 1014 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1017}}},                                                                                     // 1015 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1005}, {Kind: Step, Target: 1006}, {Kind: Step, Target: 1009}}},                             // 1016 jsonWireOperation
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1017 jsonWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1030, Callee: 36}}},                                                                         // 1018 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1020, Set: 38}}},                                                                          // 1019 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1021, Set: 39}}},                                                                          // 1020 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1030, Callee: 30}}},                                                                         // 1021 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1023, Set: 2}}},                                                                           // 1022 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1024, Set: 39}}},                                                                          // 1023 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1025, Callee: 294}}},                                                                        // 1024 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1026, Set: 16}}},                                                                          // 1025 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1027, Set: 43}}},                                                                          // 1026 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1028, Callee: 32}}},                                                                         // 1027 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1030}}},                                                                                     // 1028 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1018}, {Kind: Step, Target: 1019}, {Kind: Step, Target: 1022}}},                             // 1029 avroWireOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1030 avroWireOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1053, Callee: 27}}},                                                                         // 1031 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1033, Set: 40}}},                                                                          // 1032 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1034, Set: 39}}},                                                                          // 1033 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1053, Callee: 294}}},                                                                        // 1034 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1036, Set: 41}}},                                                                          // 1035 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1037, Set: 39}}},                                                                          // 1036 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1038, Callee: 294}}},                                                                        // 1037 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1039, Set: 42}}},                                                                          // 1038 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1040, Callee: 293}}},                                                                        // 1039 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1053}}},                                                                                     // 1040 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1042, Set: 2}}},                                                                           // 1041 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1043, Set: 39}}},                                                                          // 1042 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1050, Callee: 294}}},                                                                        // 1043 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1045, Set: 44}}},                                                                          // 1044 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1051, Set: 31}}},                                                                          // 1045 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1047, Set: 16}}},                                                                          // 1046 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1051, Callee: 31}}},                                                                         // 1047 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1049, Set: 40}}},                                                                          // 1048 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1051, Set: 52}}},                                                                          // 1049 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1044}, {Kind: Step, Target: 1046}, {Kind: Step, Target: 1048}}},                             // 1050 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1053}}},                                                                                     // 1051 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1031}, {Kind: Step, Target: 1032}, {Kind: Step, Target: 1035}, {Kind: Step, Target: 1041}}}, // 1052 wireOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1053 wireOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1055, Set: 56}}},                                                                          // 1054 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1056, Callee: 291}}},                                                                        // 1055 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1063, Set: 57}}},                                                                          // 1056 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1064, Callee: 38}}},                                                                         // 1057 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1064, Callee: 39}}},                                                                         // 1058 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1064, Callee: 40}}},                                                                         // 1059 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1064, Callee: 41}}},                                                                         // 1060 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1064, Callee: 42}}},                                                                         // 1061 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1064, Callee: 43}}},                                                                         // 1062 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1057}, {Kind: Step, Target: 1058}, {Kind: Step, Target: 1059}, {Kind: Step, Target: 1060}, {Kind: Step, Target: 1061}, {Kind: Step, Target: 1062}}}, // 1063 createCodec
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                               // 1064 createCodec
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1066, Set: 46}}},                  // 1065 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1067, Set: 54}}},                  // 1066 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1068, Set: 27}}},                  // 1067 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1069, Callee: 296}}},                // 1068 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1070, Set: 42}}},                  // 1069 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1071, Set: 27}}},                  // 1070 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1073, Callee: 295}}},                // 1071 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1074, Callee: 48}}},                 // 1072 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1072}, {Kind: Step, Target: 1074}}}, // 1073 jsonCodec
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                               // 1074 jsonCodec
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1076, Set: 46}}},                  // 1075 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1077, Set: 55}}},                  // 1076 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1078, Set: 27}}},                  // 1077 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1079, Callee: 297}}},                // 1078 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1080, Set: 42}}},                  // 1079 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1081, Set: 27}}},                  // 1080 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1083, Callee: 295}}},                // 1081 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1084, Callee: 48}}},                 // 1082 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1082}, {Kind: Step, Target: 1084}}}, // 1083 cborCodec
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                               // 1084 cborCodec
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1086, Set: 46}}},                  // 1085 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1087, Set: 48}}},                  // 1086 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1088, Set: 27}}},                  // 1087 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1089, Callee: 298}}},                // 1088 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1090, Set: 42}}},                  // 1089 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1091, Set: 27}}},                  // 1090 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1093, Callee: 295}}},                // 1091 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1094, Callee: 48}}},                 // 1092 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1092}, {Kind: Step, Target: 1094}}}, // 1093 avroCodec
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                               // 1094 avroCodec
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1096, Set: 58}}},                  // 1095 jaqCodec
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1097, Set: 42}}},                  // 1096 jaqCodec
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1098, Set: 27}}},                  // 1097 jaqCodec
	{Rule: 41, Edges: []Edge{{Kind: Call, Target: 1099, Callee: 295}}},                // 1098 jaqCodec
	{Rule: 41, Edges: []Edge{{Kind: Call, Target: 1101, Callee: 44}}},                 // 1099 jaqCodec
	{Rule: 41, Edges: []Edge{{Kind: Call, Target: 1102, Callee: 48}}},                 // 1100 jaqCodec
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1100}, {Kind: Step, Target: 1102}}}, // 1101 jaqCodec
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                               // 1102 jaqCodec
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1104, Set: 59}}},                  // 1103 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1105, Set: 60}}},                  // 1104 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1106, Callee: 140}}},                // 1105 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1107, Callee: 145}}},                // 1106 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1108, Set: 61}}},                  // 1107 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1109, Set: 20}}},                  // 1108 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1110, Set: 42}}},                  // 1109 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1111, Set: 27}}},                  // 1110 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1112, Callee: 295}}},                // 1111 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1114, Callee: 44}}},                 // 1112 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1115, Callee: 48}}},                 // 1113 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1113}, {Kind: Step, Target: 1115}}}, // 1114 protobufCodec
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                               // 1115 protobufCodec
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1117, Set: 62}}},                  // 1116 syslogCodec
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1118, Set: 42}}},                  // 1117 syslogCodec
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1119, Set: 27}}},                  // 1118 syslogCodec
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1120, Callee: 295}}},                // 1119 syslogCodec
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                               // 1120 syslogCodec
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1122, Set: 6}}},                   // 1121 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1123, Set: 63}}},                  // 1122 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1129, Set: 64}}},                  // 1123 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1126, Callee: 45}}},                 // 1124 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1127, Callee: 46}}},                 // 1125 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1125}, {Kind: Step, Target: 1127}}}, // 1126 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1130}}},                             // 1127 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1130, Callee: 46}}},                 // 1128 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1124}, {Kind: Step, Target: 1128}}}, // 1129 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1132}}},                             // 1130 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1133, Callee: 47}}},                 // 1131 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1131}, {Kind: Step, Target: 1133}}}, // 1132 codecJaq
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                               // 1133 codecJaq
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1135, Set: 65}}},                  // 1134 onIngestion
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1136, Set: 66}}},                  // 1135 onIngestion
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1137, Set: 20}}},                  // 1136 onIngestion
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                               // 1137 onIngestion
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1139, Set: 65}}},                  // 1138 onEmitting
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1140, Set: 67}}},                  // 1139 onEmitting
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1141, Set: 20}}},                  // 1140 onEmitting
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                               // 1141 onEmitting
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1143, Set: 68}}},                  // 1142 jaqFuel
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1144, Set: 69}}},                  // 1143 jaqFuel
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1145, Callee: 132}}},                // 1144 jaqFuel
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                               // 1145 jaqFuel
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1147, Set: 70}}},                  // 1146 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1152, Callee: 49}}},                 // 1147 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1149, Set: 29}}},                  // 1148 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1151, Callee: 49}}},                 // 1149 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1148}}},                             // 1150 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1154}}},                             // 1151 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1150}, {Kind: Step, Target: 1153}}}, // 1152 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1156}}},                             // 1153 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1152}}},                             // 1154 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1157, Set: 29}}},                  // 1155 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1155}, {Kind: Step, Target: 1157}}}, // 1156 codecEncode
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                               // 1157 codecEncode
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1159, Callee: 294}}},                // 1158 encodeRule
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1160, Set: 71}}},                  // 1159 encodeRule
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1161, Set: 72}}},                  // 1160 encodeRule
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                               // 1161 encodeRule
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1163, Set: 73}}},                  // 1162 createResource
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1164, Callee: 291}}},                // 1163 createResource
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                              // 1164 createResource
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1166, Set: 74}}},                  // 1165 uploadResource
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1167, Set: 73}}},                  // 1166 uploadResource
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1168, Callee: 300}}},                // 1167 uploadResource
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1169, Set: 75}}},                  // 1168 uploadResource
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1170, Set: 20}}},                  // 1169 uploadResource
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                              // 1170 uploadResource
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1172, Set: 76}}},                  // 1171 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1173, Set: 73}}},                  // 1172 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1174, Callee: 300}}},                // 1173 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1175, Set: 42}}},                  // 1174 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1185, Callee: 141}}},                // 1175 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1177, Set: 77}}},                  // 1176 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1182, Callee: 53}}},                 // 1177 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1179, Set: 29}}},                  // 1178 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1181, Callee: 53}}},                 // 1179 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1178}}},                             // 1180 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1184}}},                             // 1181 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1180}, {Kind: Step, Target: 1183}}}, // 1182 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1186}}},                             // 1183 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1182}}},                             // 1184 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1176}, {Kind: Step, Target: 1186}}}, // 1185 rebindResource
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                              // 1186 rebindResource
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1188, Set: 78}}},                  // 1187 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1205, Callee: 302}}},                // 1188 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1190, Set: 56}}},                  // 1189 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1205, Callee: 299}}},                // 1190 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1192, Set: 79}}},                  // 1191 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1193, Set: 80}}},                  // 1192 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1205, Callee: 304}}},                // 1193 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1195, Set: 81}}},                  // 1194 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1205, Callee: 314}}},                // 1195 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1197, Set: 82}}},                  // 1196 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1198, Set: 83}}},                  // 1197 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1205, Callee: 315}}},                // 1198 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1200, Set: 84}}},                  // 1199 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1201, Set: 85}}},                  // 1200 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1205, Callee: 319}}},                // 1201 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1203, Set: 86}}},                  // 1202 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1205, Callee: 301}}},                // 1203 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1187}, {Kind: Step, Target: 1189}, {Kind: Step, Target: 1191}, {Kind: Step, Target: 1194}, {Kind: Step, Target: 1196}, {Kind: Step, Target: 1199}, {Kind: Step, Target: 1202}}}, // 1204 rebindUser
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                              // 1205 rebindUser
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1207, Set: 78}}},                  // 1206 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1208, Callee: 291}}},                // 1207 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1213, Callee: 142}}},                // 1208 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1210, Set: 29}}},                  // 1209 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1212, Callee: 142}}},                // 1210 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1209}}},                             // 1211 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1215}}},                             // 1212 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1211}, {Kind: Step, Target: 1214}}}, // 1213 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1217}}},                             // 1214 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1213}}},                             // 1215 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1218, Callee: 55}}},                 // 1216 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1216}, {Kind: Step, Target: 1218}}}, // 1217 createVhost
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                              // 1218 createVhost
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1220, Set: 6}}},                   // 1219 withTls
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1221, Set: 87}}},                  // 1220 withTls
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1223, Callee: 300}}},                // 1221 withTls
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1224, Callee: 141}}},                // 1222 withTls
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1222}, {Kind: Step, Target: 1224}}}, // 1223 withTls
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                              // 1224 withTls
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1226, Set: 88}}},                  // 1225 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1227, Callee: 291}}},                // 1226 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1228, Set: 65}}},                  // 1227 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1229, Callee: 302}}},                // 1228 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1230, Set: 89}}},                  // 1229 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1231, Callee: 58}}},                 // 1230 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1237, Set: 43}}},                  // 1231 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1238, Set: 90}}},                  // 1232 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1235, Set: 91}}},                  // 1233 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1236, Callee: 57}}},                 // 1234 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1234}, {Kind: Step, Target: 1236}}}, // 1235 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1238}}},                             // 1236 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1232}, {Kind: Step, Target: 1233}}}, // 1237 createEndpoint
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                              // 1238 createEndpoint
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1240, Set: 6}}},                   // 1239 withSignaling
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1241, Set: 79}}},                  // 1240 withSignaling
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1242, Set: 80}}},                  // 1241 withSignaling
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1243, Callee: 304}}},                // 1242 withSignaling
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                              // 1243 withSignaling
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1245, Set: 20}}},                  // 1244 path
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                              // 1245 path
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1247, Set: 79}}},                  // 1246 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1248, Set: 80}}},                  // 1247 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1249, Callee: 291}}},                // 1248 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1250, Set: 92}}},                  // 1249 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1252, Callee: 60}}},                 // 1250 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1253, Callee: 63}}},                 // 1251 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1251}, {Kind: Step, Target: 1253}}}, // 1252 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1254}}},                             // 1253 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1255, Set: 65}}},                  // 1254 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1258, Set: 93}}},                  // 1255 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1257, Set: 94}}},                  // 1256 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1259, Set: 95}}},                  // 1257 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1256}, {Kind: Step, Target: 1259}}}, // 1258 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1261}}},                             // 1259 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1262, Callee: 61}}},                 // 1260 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1260}}},                             // 1261 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1263}}},                             // 1262 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1261}, {Kind: Step, Target: 1264}}}, // 1263 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1265}}},                             // 1264 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1266, Set: 96}}},                  // 1265 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1267, Callee: 134}}},                // 1266 createSignaling
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                              // 1267 createSignaling
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1286, Set: 54}}},                  // 1268 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1286, Set: 97}}},                  // 1269 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1286, Set: 98}}},                  // 1270 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1286, Set: 99}}},                  // 1271 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1286, Set: 55}}},                  // 1272 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1286, Set: 100}}},                 // 1273 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1275, Set: 59}}},                  // 1274 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1276, Set: 60}}},                  // 1275 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Call, Target: 1277, Callee: 140}}},                // 1276 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Call, Target: 1278, Callee: 145}}},                // 1277 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1279, Set: 101}}},                 // 1278 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1280, Set: 61}}},                  // 1279 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1281, Set: 20}}},                  // 1280 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1282, Set: 102}}},                 // 1281 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1283, Set: 61}}},                  // 1282 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1284, Set: 20}}},                  // 1283 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1286}}},                             // 1284 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1268}, {Kind: Step, Target: 1269}, {Kind: Step, Target: 1270}, {Kind: Step, Target: 1271}, {Kind: Step, Target: 1272}, {Kind: Step, Target: 1273}, {Kind: Step, Target: 1274}}}, // 1285 signalingFormat
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                              // 1286 signalingFormat
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1288, Set: 101}}},                 // 1287 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1289, Set: 63}}},                  // 1288 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1304, Callee: 64}}},                 // 1289 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1291, Set: 102}}},                 // 1290 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1292, Set: 63}}},                  // 1291 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1294, Callee: 64}}},                 // 1292 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1295, Callee: 63}}},                 // 1293 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1293}, {Kind: Step, Target: 1295}}}, // 1294 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1297}}},                             // 1295 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1298, Callee: 62}}},                 // 1296 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1296}, {Kind: Step, Target: 1298}}}, // 1297 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1301}}},                             // 1298 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1300, Set: 94}}},                  // 1299 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1302, Set: 95}}},                  // 1300 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1299}, {Kind: Step, Target: 1302}}}, // 1301 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1304}}},                             // 1302 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1287}, {Kind: Step, Target: 1290}}}, // 1303 signalingStep
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                              // 1304 signalingStep
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1306, Set: 103}}},                 // 1305 capture
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1307, Set: 20}}},                  // 1306 capture
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                              // 1307 capture
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1309, Set: 104}}},                 // 1308 failJaq
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1310, Set: 63}}},                  // 1309 failJaq
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1311, Callee: 64}}},                 // 1310 failJaq
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                              // 1311 failJaq
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1317, Set: 20}}},                  // 1312 programs
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1314, Set: 29}}},                  // 1313 programs
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1316, Set: 20}}},                  // 1314 programs
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1313}}},                             // 1315 programs
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1319}}},                             // 1316 programs
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1315}, {Kind: Step, Target: 1318}}}, // 1317 programs
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1318 programs
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1317}}},                             // 1319 programs
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1321, Set: 105}}},                 // 1320 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1322, Callee: 291}}},                // 1321 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1323, Set: 27}}},                  // 1322 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1324, Callee: 295}}},                // 1323 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1325, Set: 106}}},                 // 1324 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1327, Callee: 134}}},                // 1325 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1328, Callee: 66}}},                 // 1326 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1326}, {Kind: Step, Target: 1328}}}, // 1327 createBranch
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1328 createBranch
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1330, Set: 68}}},                  // 1329 branchLimit
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1331, Set: 107}}},                 // 1330 branchLimit
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1332, Callee: 132}}},                // 1331 branchLimit
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1333, Set: 108}}},                 // 1332 branchLimit
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1334, Set: 109}}},                 // 1333 branchLimit
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1334 branchLimit
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1336, Set: 110}}},                 // 1335 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1337, Callee: 292}}},                // 1336 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1338, Set: 27}}},                  // 1337 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1339, Callee: 295}}},                // 1338 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1342, Callee: 153}}},                // 1339 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1341, Set: 111}}},                 // 1340 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1343, Callee: 132}}},                // 1341 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1340}, {Kind: Step, Target: 1343}}}, // 1342 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1345}}},                             // 1343 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1346, Callee: 68}}},                 // 1344 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1344}, {Kind: Step, Target: 1346}}}, // 1345 createRelay
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1346 createRelay
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1348, Set: 6}}},                   // 1347 materializedState
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1349, Set: 112}}},                 // 1348 materializedState
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1350, Set: 113}}},                 // 1349 materializedState
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1351, Set: 114}}},                 // 1350 materializedState
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1352, Set: 115}}},                 // 1351 materializedState
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1353, Set: 116}}},                 // 1352 materializedState
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1353 materializedState
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1355, Set: 110}}},                 // 1354 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1356, Callee: 306}}},                // 1355 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1361, Callee: 70}}},                 // 1356 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1358, Set: 29}}},                  // 1357 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1360, Callee: 70}}},                 // 1358 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1357}}},                             // 1359 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1363}}},                             // 1360 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1359}, {Kind: Step, Target: 1362}}}, // 1361 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                              // 1362 alterRelay
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1361}}},                             // 1363 alterRelay
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1365, Set: 16}}},                  // 1364 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1366, Set: 111}}},                 // 1365 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1382, Callee: 132}}},                // 1366 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1368, Set: 16}}},                  // 1367 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1369, Set: 27}}},                  // 1368 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1382, Callee: 295}}},                // 1369 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1371, Set: 16}}},                  // 1370 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1382, Callee: 153}}},                // 1371 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1373, Set: 16}}},                  // 1372 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1374, Set: 112}}},                 // 1373 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1375, Set: 113}}},                 // 1374 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1376, Set: 114}}},                 // 1375 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1377, Set: 115}}},                 // 1376 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1382, Set: 116}}},                 // 1377 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1379, Set: 40}}},                  // 1378 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1380, Set: 112}}},                 // 1379 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1382, Set: 113}}},                 // 1380 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1364}, {Kind: Step, Target: 1367}, {Kind: Step, Target: 1370}, {Kind: Step, Target: 1372}, {Kind: Step, Target: 1378}}}, // 1381 relayOperation
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                              // 1382 relayOperation
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1384, Set: 86}}},                  // 1383 createClient
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1385, Callee: 291}}},                // 1384 createClient
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1386, Set: 43}}},                  // 1385 createClient
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1388, Callee: 72}}},                 // 1386 createClient
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1389, Callee: 73}}},                 // 1387 createClient
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1387}, {Kind: Step, Target: 1389}}}, // 1388 createClient
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1390}}},                             // 1389 createClient
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1391, Callee: 145}}},                // 1390 createClient
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                              // 1391 createClient
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 117}}},                 // 1392 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 118}}},                 // 1393 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 119}}},                 // 1394 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 90}}},                  // 1395 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 120}}},                 // 1396 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 121}}},                 // 1397 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 122}}},                 // 1398 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 123}}},                 // 1399 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 124}}},                 // 1400 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 125}}},                 // 1401 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 126}}},                 // 1402 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 127}}},                 // 1403 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 128}}},                 // 1404 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 129}}},                 // 1405 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 130}}},                 // 1406 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 131}}},                 // 1407 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 132}}},                 // 1408 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 133}}},                 // 1409 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 134}}},                 // 1410 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 62}}},                  // 1411 clientType
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1414, Set: 91}}},                  // 1412 clientType
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1415, Callee: 57}}},                 // 1413 clientType
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1413}, {Kind: Step, Target: 1415}}}, // 1414 clientType
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1417}}},                             // 1415 clientType
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1392}, {Kind: Step, Target: 1393}, {Kind: Step, Target: 1394}, {Kind: Step, Target: 1395}, {Kind: Step, Target: 1396}, {Kind: Step, Target: 1397}, {Kind: Step, Target: 1398}, {Kind: Step, Target: 1399}, {Kind: Step, Target: 1400}, {Kind: Step, Target: 1401}, {Kind: Step, Target: 1402}, {Kind: Step, Target: 1403}, {Kind: Step, Target: 1404}, {Kind: Step, Target: 1405}, {Kind: Step, Target: 1406}, {Kind: Step, Target: 1407}, {Kind: Step, Target: 1408}, {Kind: Step, Target: 1409}, {Kind: Step, Target: 1410}, {Kind: Step, Target: 1411}, {Kind: Step, Target: 1412}}}, // 1416 clientType
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                              // 1417 clientType
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1419, Set: 135}}},                 // 1418 mount
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1421, Callee: 300}}},                // 1419 mount
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1422, Callee: 141}}},                // 1420 mount
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1420}, {Kind: Step, Target: 1422}}}, // 1421 mount
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                              // 1422 mount
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1424, Set: 9}}},                   // 1423 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1425, Callee: 291}}},                // 1424 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1426, Set: 57}}},                  // 1425 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1427, Callee: 75}}},                 // 1426 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1428, Set: 42}}},                  // 1427 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1429, Callee: 76}}},                 // 1428 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1432, Callee: 10}}},                 // 1429 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1431, Set: 136}}},                 // 1430 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1433, Callee: 132}}},                // 1431 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1430}, {Kind: Step, Target: 1433}}}, // 1432 createPlacement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                              // 1433 createPlacement
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1439, Callee: 321}}},                // 1434 nodeMembers
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1436, Set: 29}}},                  // 1435 nodeMembers
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1438, Callee: 321}}},                // 1436 nodeMembers
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1435}}},                             // 1437 nodeMembers
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1441}}},                             // 1438 nodeMembers
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1437}, {Kind: Step, Target: 1440}}}, // 1439 nodeMembers
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                              // 1440 nodeMembers
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1439}}},                             // 1441 nodeMembers
	{Rule: 76, Edges: []Edge{{Kind: Call, Target: 1447, Callee: 321}}},                // 1442 nodeTargets
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1444, Set: 29}}},                  // 1443 nodeTargets
	{Rule: 76, Edges: []Edge{{Kind: Call, Target: 1446, Callee: 321}}},                // 1444 nodeTargets
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1443}}},                             // 1445 nodeTargets
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1449}}},                             // 1446 nodeTargets
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1445}, {Kind: Step, Target: 1448}}}, // 1447 nodeTargets
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                              // 1448 nodeTargets
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1447}}},                             // 1449 nodeTargets
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1451, Set: 9}}},                   // 1450 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1452, Callee: 318}}},                // 1451 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1457, Callee: 78}}},                 // 1452 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1454, Set: 29}}},                  // 1453 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1456, Callee: 78}}},                 // 1454 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1453}}},                             // 1455 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1459}}},                             // 1456 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1455}, {Kind: Step, Target: 1458}}}, // 1457 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                              // 1458 alterPlacement
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1457}}},                             // 1459 alterPlacement
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1461, Set: 16}}},                  // 1460 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1462, Set: 137}}},                 // 1461 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1478, Callee: 10}}},                 // 1462 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1464, Set: 16}}},                  // 1463 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1465, Set: 136}}},                 // 1464 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1478, Callee: 132}}},                // 1465 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1467, Set: 40}}},                  // 1466 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1478, Set: 136}}},                 // 1467 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1469, Set: 16}}},                  // 1468 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1470, Set: 57}}},                  // 1469 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1471, Callee: 75}}},                 // 1470 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1472, Set: 42}}},                  // 1471 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1473, Callee: 76}}},                 // 1472 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1478}}},                             // 1473 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1475, Set: 41}}},                  // 1474 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1476, Set: 42}}},                  // 1475 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1478, Callee: 291}}},                // 1476 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1460}, {Kind: Step, Target: 1463}, {Kind: Step, Target: 1466}, {Kind: Step, Target: 1468}, {Kind: Step, Target: 1474}}}, // 1477 placementOperation
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1478 placementOperation
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1480, Set: 84}}},                  // 1479 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1481, Set: 85}}},                  // 1480 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1482, Callee: 291}}},                // 1481 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1483, Set: 138}}},                 // 1482 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1484, Callee: 294}}},                // 1483 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1485, Set: 57}}},                  // 1484 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1486, Callee: 140}}},                // 1485 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1487, Set: 89}}},                  // 1486 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1488, Set: 20}}},                  // 1487 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1489, Set: 139}}},                 // 1488 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1490, Set: 60}}},                  // 1489 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1491, Callee: 299}}},                // 1490 createHashMap
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1491 createHashMap
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1493, Set: 140}}},                 // 1492 lookup
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1494, Callee: 319}}},                // 1493 lookup
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1495, Set: 138}}},                 // 1494 lookup
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1496, Callee: 139}}},                // 1495 lookup
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1496 lookup
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1498, Set: 141}}},                 // 1497 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1499, Callee: 291}}},                // 1498 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1500, Set: 6}}},                   // 1499 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1501, Set: 142}}},                 // 1500 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1502, Set: 143}}},                 // 1501 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1503, Set: 28}}},                  // 1502 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1508, Callee: 82}}},                 // 1503 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1505, Set: 29}}},                  // 1504 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1507, Callee: 82}}},                 // 1505 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1504}}},                             // 1506 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1510}}},                             // 1507 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1506}, {Kind: Step, Target: 1509}}}, // 1508 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1511}}},                             // 1509 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1508}}},                             // 1510 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1512, Set: 30}}},                  // 1511 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1513, Set: 144}}},                 // 1512 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1515, Callee: 21}}},                 // 1513 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1516, Set: 31}}},                  // 1514 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1514}, {Kind: Step, Target: 1516}}}, // 1515 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1518}}},                             // 1516 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1519, Set: 145}}},                 // 1517 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1517}, {Kind: Step, Target: 1519}}}, // 1518 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1520}}},                             // 1519 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1521, Set: 146}}},                 // 1520 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1522, Set: 20}}},                  // 1521 createUdf
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1522 createUdf
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1524, Callee: 291}}},                // 1523 udfArgument
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1526, Callee: 21}}},                 // 1524 udfArgument
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1527, Set: 31}}},                  // 1525 udfArgument
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1525}, {Kind: Step, Target: 1527}}}, // 1526 udfArgument
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1527 udfArgument
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1529, Set: 147}}},                 // 1528 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1530, Callee: 291}}},                // 1529 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1531, Set: 42}}},                  // 1530 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1533, Callee: 306}}},                // 1531 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1534, Set: 148}}},                 // 1532 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1532}, {Kind: Step, Target: 1534}}}, // 1533 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1536}}},                             // 1534 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1537, Callee: 84}}},                 // 1535 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1535}, {Kind: Step, Target: 1537}}}, // 1536 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1539}}},                             // 1537 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1540, Callee: 152}}},                // 1538 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1538}, {Kind: Step, Target: 1540}}}, // 1539 createSubscription
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1540 createSubscription
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1542, Set: 149}}},                 // 1541 sampleRate
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1543, Set: 150}}},                 // 1542 sampleRate
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1544, Set: 22}}},                  // 1543 sampleRate
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1545, Set: 23}}},                  // 1544 sampleRate
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1545 sampleRate
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1547, Set: 151}}},                 // 1546 deleteSubscription
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1548, Set: 147}}},                 // 1547 deleteSubscription
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1549, Callee: 323}}},                // 1548 deleteSubscription
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1549 deleteSubscription
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1553, Set: 40}}},                  // 1550 dropStatement
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1554, Callee: 98}}},                 // 1551 dropStatement
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1554, Callee: 88}}},                 // 1552 dropStatement
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1551}, {Kind: Step, Target: 1552}}}, // 1553 dropStatement
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1554 dropStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1568, Set: 152}}},                 // 1555 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1557, Set: 1}}},                   // 1556 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1569, Callee: 88}}},                 // 1557 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 153}}},                 // 1558 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1569, Set: 154}}},                 // 1559 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1569, Set: 155}}},                 // 1560 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1569, Set: 156}}},                 // 1561 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1569, Set: 157}}},                 // 1562 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1564, Set: 110}}},                 // 1563 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1565, Callee: 306}}},                // 1564 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1566, Set: 112}}},                 // 1565 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1567, Set: 113}}},                 // 1566 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1569}}},                             // 1567 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1556}, {Kind: Step, Target: 1558}, {Kind: Step, Target: 1560}, {Kind: Step, Target: 1561}, {Kind: Step, Target: 1562}, {Kind: Step, Target: 1563}}}, // 1568 showStatement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1569 showStatement
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1571, Set: 27}}},                  // 1570 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 295}}},                // 1571 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 46}}},                  // 1572 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1574, Set: 54}}},                  // 1573 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1575, Set: 27}}},                  // 1574 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 296}}},                // 1575 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1577, Set: 46}}},                  // 1576 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1578, Set: 55}}},                  // 1577 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1579, Set: 27}}},                  // 1578 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 297}}},                // 1579 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1581, Set: 46}}},                  // 1580 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1582, Set: 48}}},                  // 1581 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1583, Set: 27}}},                  // 1582 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 298}}},                // 1583 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1585, Set: 56}}},                  // 1584 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 299}}},                // 1585 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1587, Set: 86}}},                  // 1586 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 301}}},                // 1587 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1589, Set: 78}}},                  // 1588 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 302}}},                // 1589 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1591, Set: 88}}},                  // 1590 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 303}}},                // 1591 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1593, Set: 105}}},                 // 1592 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 305}}},                // 1593 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1595, Set: 110}}},                 // 1594 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 306}}},                // 1595 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1598, Callee: 243}}},                // 1596 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1596}, {Kind: Step, Target: 1598}}}, // 1597 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1599}}},                             // 1598 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 158}}},                 // 1599 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 307}}},                // 1600 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1602, Set: 159}}},                 // 1601 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 309}}},                // 1602 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 160}}},                 // 1603 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 310}}},                // 1604 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1606, Set: 161}}},                 // 1605 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1607, Set: 83}}},                  // 1606 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 312}}},                // 1607 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1609, Set: 162}}},                 // 1608 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 317}}},                // 1609 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1611, Set: 79}}},                  // 1610 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1612, Set: 80}}},                  // 1611 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 304}}},                // 1612 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1614, Set: 163}}},                 // 1613 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 308}}},                // 1614 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1616, Set: 164}}},                 // 1615 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 311}}},                // 1616 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1618, Set: 165}}},                 // 1617 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 313}}},                // 1618 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1620, Set: 81}}},                  // 1619 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 314}}},                // 1620 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1622, Set: 82}}},                  // 1621 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1623, Set: 83}}},                  // 1622 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 315}}},                // 1623 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1625, Set: 166}}},                 // 1624 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 316}}},                // 1625 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1627, Set: 9}}},                   // 1626 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 318}}},                // 1627 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1629, Set: 84}}},                  // 1628 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1630, Set: 85}}},                  // 1629 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 319}}},                // 1630 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1632, Set: 141}}},                 // 1631 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 320}}},                // 1632 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1570}, {Kind: Step, Target: 1572}, {Kind: Step, Target: 1576}, {Kind: Step, Target: 1580}, {Kind: Step, Target: 1584}, {Kind: Step, Target: 1586}, {Kind: Step, Target: 1588}, {Kind: Step, Target: 1590}, {Kind: Step, Target: 1592}, {Kind: Step, Target: 1594}, {Kind: Step, Target: 1597}, {Kind: Step, Target: 1601}, {Kind: Step, Target: 1603}, {Kind: Step, Target: 1605}, {Kind: Step, Target: 1608}, {Kind: Step, Target: 1610}, {Kind: Step, Target: 1613}, {Kind: Step, Target: 1615}, {Kind: Step, Target: 1617}, {Kind: Step, Target: 1619}, {Kind: Step, Target: 1621}, {Kind: Step, Target: 1624}, {Kind: Step, Target: 1626}, {Kind: Step, Target: 1628}, {Kind: Step, Target: 1631}}}, // 1633 modelRef
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1634 modelRef
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1663, Set: 167}}},                 // 1635 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1664, Set: 4}}},                   // 1636 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1638, Set: 110}}},                 // 1637 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1640, Callee: 306}}},                // 1638 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1641, Callee: 91}}},                 // 1639 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1639}, {Kind: Step, Target: 1641}}}, // 1640 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1664}}},                             // 1641 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1664, Callee: 90}}},                 // 1642 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1644, Set: 82}}},                  // 1643 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1645, Set: 83}}},                  // 1644 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1647, Callee: 315}}},                // 1645 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1648, Callee: 94}}},                 // 1646 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1646}, {Kind: Step, Target: 1648}}}, // 1647 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1664}}},                             // 1648 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1650, Set: 73}}},                  // 1649 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1653, Callee: 300}}},                // 1650 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1652, Set: 75}}},                  // 1651 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1654, Callee: 132}}},                // 1652 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1651}, {Kind: Step, Target: 1654}}}, // 1653 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1664}}},                             // 1654 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1664, Callee: 93}}},                 // 1655 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1657, Set: 168}}},                 // 1656 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1664, Callee: 100}}},                // 1657 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1659, Set: 169}}},                 // 1658 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1661, Set: 20}}},                  // 1659 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1662, Callee: 94}}},                 // 1660 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1660}, {Kind: Step, Target: 1662}}}, // 1661 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1664}}},                             // 1662 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1636}, {Kind: Step, Target: 1637}, {Kind: Step, Target: 1642}, {Kind: Step, Target: 1643}, {Kind: Step, Target: 1649}, {Kind: Step, Target: 1655}, {Kind: Step, Target: 1656}, {Kind: Step, Target: 1658}}}, // 1663 describeStatement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1664 describeStatement
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1667, Callee: 243}}},                // 1665 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1665}, {Kind: Step, Target: 1667}}}, // 1666 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1668}}},                             // 1667 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1669, Set: 158}}},                 // 1668 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1695, Callee: 307}}},                // 1669 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1671, Set: 163}}},                 // 1670 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1695, Callee: 308}}},                // 1671 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1673, Set: 88}}},                  // 1672 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1695, Callee: 303}}},                // 1673 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1675, Set: 159}}},                 // 1674 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1695, Callee: 309}}},                // 1675 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1677, Set: 160}}},                 // 1676 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1695, Callee: 310}}},                // 1677 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1679, Set: 164}}},                 // 1678 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1695, Callee: 311}}},                // 1679 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 165}}},                 // 1680 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1695, Callee: 313}}},                // 1681 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1683, Set: 162}}},                 // 1682 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1695, Callee: 317}}},                // 1683 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 161}}},                 // 1684 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1686, Set: 83}}},                  // 1685 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1695, Callee: 312}}},                // 1686 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 84}}},                  // 1687 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1689, Set: 85}}},                  // 1688 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1695, Callee: 319}}},                // 1689 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1691, Set: 9}}},                   // 1690 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1695, Callee: 318}}},                // 1691 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1693, Set: 141}}},                 // 1692 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1695, Callee: 320}}},                // 1693 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1666}, {Kind: Step, Target: 1670}, {Kind: Step, Target: 1672}, {Kind: Step, Target: 1674}, {Kind: Step, Target: 1676}, {Kind: Step, Target: 1678}, {Kind: Step, Target: 1680}, {Kind: Step, Target: 1682}, {Kind: Step, Target: 1684}, {Kind: Step, Target: 1687}, {Kind: Step, Target: 1690}, {Kind: Step, Target: 1692}}}, // 1694 describedModel
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                               // 1695 describedModel
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1697, Set: 170}}},                  // 1696 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1706, Set: 28}}},                   // 1697 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1703, Callee: 92}}},                  // 1698 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1700, Set: 29}}},                   // 1699 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1702, Callee: 92}}},                  // 1700 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1699}}},                              // 1701 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1705}}},                              // 1702 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1701}, {Kind: Step, Target: 1704}}},  // 1703 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1707}}},                              // 1704 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1703}}},                              // 1705 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1698}, {Kind: Step, Target: 1707}}},  // 1706 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1708}}},                              // 1707 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1709, Set: 30}}},                   // 1708 branchBindings
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                               // 1709 branchBindings
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1711, Callee: 294}}},                 // 1710 branchBinding
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1712, Set: 171}}},                  // 1711 branchBinding
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1713, Callee: 139}}},                 // 1712 branchBinding
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                               // 1713 branchBinding
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1716, Set: 172}}},                  // 1714 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1717, Set: 20}}},                   // 1715 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1715}, {Kind: Step, Target: 1717}}},  // 1716 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1720}}},                              // 1717 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1719, Set: 173}}},                  // 1718 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1721, Callee: 132}}},                 // 1719 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1718}, {Kind: Step, Target: 1721}}},  // 1720 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1723}}},                              // 1721 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1724, Callee: 94}}},                  // 1722 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1722}, {Kind: Step, Target: 1724}}},  // 1723 describeTransaction
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                               // 1724 describeTransaction
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 92}}},                   // 1725 formatSelector
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1727, Set: 174}}},                  // 1726 formatSelector
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                               // 1727 formatSelector
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1729, Set: 175}}},                  // 1728 cordonNode
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1730, Set: 176}}},                  // 1729 cordonNode
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1731, Callee: 324}}},                 // 1730 cordonNode
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                               // 1731 cordonNode
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1733, Set: 177}}},                  // 1732 uncordonNode
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 176}}},                  // 1733 uncordonNode
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1735, Callee: 324}}},                 // 1734 uncordonNode
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                               // 1735 uncordonNode
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1737, Set: 178}}},                  // 1736 drainNode
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1738, Set: 176}}},                  // 1737 drainNode
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1739, Callee: 324}}},                 // 1738 drainNode
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                               // 1739 drainNode
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1741, Set: 176}}},                  // 1740 dropNode
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1742, Callee: 324}}},                 // 1741 dropNode
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                               // 1742 dropNode
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1744, Set: 179}}},                  // 1743 relocate
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1745, Callee: 100}}},                 // 1744 relocate
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                               // 1745 relocate
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1753, Callee: 101}}},                // 1746 relocation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1748, Set: 57}}},                  // 1747 relocation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1749, Callee: 101}}},                // 1748 relocation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1750, Set: 42}}},                  // 1749 relocation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1751, Callee: 101}}},                // 1750 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1753}}},                             // 1751 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1746}, {Kind: Step, Target: 1747}}}, // 1752 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1754}}},                             // 1753 relocation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1755, Set: 180}}},                 // 1754 relocation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1756, Set: 176}}},                 // 1755 relocation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1757, Callee: 324}}},                // 1756 relocation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1767, Callee: 102}}},                // 1757 relocation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1760, Set: 29}}},                  // 1758 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1758}, {Kind: Step, Target: 1760}}}, // 1759 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1761}}},                             // 1760 relocation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1762, Set: 77}}},                  // 1761 relocation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1763, Callee: 103}}},                // 1762 relocation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1764, Callee: 102}}},                // 1763 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1766}}},                             // 1764 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1759}}},                             // 1765 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1769}}},                             // 1766 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1765}, {Kind: Step, Target: 1768}}}, // 1767 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1768 relocation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1767}}},                             // 1769 relocation
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1775, Callee: 103}}},                // 1770 members
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1772, Set: 29}}},                  // 1771 members
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1774, Callee: 103}}},                // 1772 members
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1771}}},                             // 1773 members
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1777}}},                             // 1774 members
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1773}, {Kind: Step, Target: 1776}}}, // 1775 members
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1776 members
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1775}}},                             // 1777 members
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 181}}},                 // 1778 preferences
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1780, Set: 182}}},                 // 1779 preferences
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1780 preferences
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1782, Set: 158}}},                 // 1781 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 307}}},                // 1782 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1784, Set: 163}}},                 // 1783 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 308}}},                // 1784 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1786, Set: 166}}},                 // 1785 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 316}}},                // 1786 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1788, Set: 159}}},                 // 1787 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 309}}},                // 1788 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1790, Set: 160}}},                 // 1789 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 310}}},                // 1790 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1792, Set: 165}}},                 // 1791 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 313}}},                // 1792 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1794, Set: 164}}},                 // 1793 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 311}}},                // 1794 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1796, Set: 161}}},                 // 1795 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1797, Set: 83}}},                  // 1796 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 312}}},                // 1797 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 81}}},                  // 1798 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 314}}},                // 1799 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1801, Set: 82}}},                  // 1800 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 83}}},                  // 1801 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 315}}},                // 1802 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1804, Set: 162}}},                 // 1803 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 317}}},                // 1804 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 84}}},                  // 1805 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1807, Set: 85}}},                  // 1806 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 319}}},                // 1807 member
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1809, Set: 110}}},                 // 1808 member
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 306}}},                // 1809 member
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1781}, {Kind: Step, Target: 1783}, {Kind: Step, Target: 1785}, {Kind: Step, Target: 1787}, {Kind: Step, Target: 1789}, {Kind: Step, Target: 1791}, {Kind: Step, Target: 1793}, {Kind: Step, Target: 1795}, {Kind: Step, Target: 1798}, {Kind: Step, Target: 1800}, {Kind: Step, Target: 1803}, {Kind: Step, Target: 1805}, {Kind: Step, Target: 1808}}}, // 1810 member
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                                                                                      // 1811 member
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1813, Set: 183}}},                                                                         // 1812 useDomain
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1814, Callee: 322}}},                                                                        // 1813 useDomain
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                                                                                      // 1814 useDomain
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1816, Set: 184}}},                                                                         // 1815 listDomains
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1817, Set: 185}}},                                                                         // 1816 listDomains
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                                                                                      // 1817 listDomains
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1819, Set: 186}}},                                                                         // 1818 begin
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                                                                                      // 1819 begin
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1821, Set: 187}}},                                                                         // 1820 commit
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                                                                                      // 1821 commit
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1823, Set: 188}}},                                                                         // 1822 revert
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                                                                                      // 1823 revert
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1825, Set: 189}}},                                                                         // 1824 attachTransaction
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1826, Set: 172}}},                                                                         // 1825 attachTransaction
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1827, Set: 20}}},                                                                          // 1826 attachTransaction
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                                                                                      // 1827 attachTransaction
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1834, Set: 169}}},                                                                         // 1828 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1835, Set: 153}}},                                                                         // 1829 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1832, Set: 4}}},                                                                           // 1830 backup
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 1833, Callee: 322}}},                                                                        // 1831 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1831}, {Kind: Step, Target: 1833}}},                                                         // 1832 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1835}}},                                                                                     // 1833 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1829}, {Kind: Step, Target: 1830}}},                                                         // 1834 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1836}}},                                                                                     // 1835 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1837, Set: 42}}},                                                                          // 1836 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1840, Set: 20}}},                                                                          // 1837 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1839, Set: 190}}},                                                                         // 1838 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1841, Set: 191}}},                                                                         // 1839 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1838}, {Kind: Step, Target: 1841}}},                                                         // 1840 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1848}}},                                                                                     // 1841 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1843, Set: 190}}},                                                                         // 1842 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1849, Set: 113}}},                                                                         // 1843 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1845, Set: 190}}},                                                                         // 1844 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1849, Set: 192}}},                                                                         // 1845 backup
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 1847, Set: 96}}},                                                                          // 1846 backup
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 1849, Callee: 134}}},                                                                        // 1847 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 1842}, {Kind: Step, Target: 1844}, {Kind: Step, Target: 1846}, {Kind: Step, Target: 1849}}}, // 1848 backup
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                                                                                      // 1849 backup
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1851, Set: 193}}},                                                                         // 1850 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1852, Set: 153}}},                                                                         // 1851 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1853, Set: 57}}},                                                                          // 1852 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1855, Set: 20}}},                                                                          // 1853 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1856, Set: 194}}},                                                                         // 1854 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1854}, {Kind: Step, Target: 1856}}},                                                         // 1855 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1861}}},                                                                                     // 1856 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1858, Set: 65}}},                                                                          // 1857 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1859, Set: 195}}},                                                                         // 1858 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1860, Set: 25}}},                                                                          // 1859 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1862, Set: 196}}},                                                                         // 1860 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1857}, {Kind: Step, Target: 1862}}},                                                         // 1861 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1863}}},                                                                                     // 1862 restore
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 1879, Callee: 112}}},                                                                        // 1863 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1865, Set: 193}}},                                                                         // 1864 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1866, Set: 4}}},                                                                           // 1865 restore
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 1869, Callee: 291}}},                                                                        // 1866 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1868, Set: 71}}},                                                                          // 1867 restore
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 1870, Callee: 291}}},                                                                        // 1868 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1867}, {Kind: Step, Target: 1870}}},                                                         // 1869 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1871}}},                                                                                     // 1870 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1872, Set: 57}}},                                                                          // 1871 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1874, Set: 20}}},                                                                          // 1872 restore
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 1875, Set: 194}}},                                                                         // 1873 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1873}, {Kind: Step, Target: 1875}}},                                                         // 1874 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1876}}},                                                                                     // 1875 restore
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 1877, Callee: 112}}},                                                                        // 1876 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1879}}},                                                                                     // 1877 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 1850}, {Kind: Step, Target: 1864}}},                                                         // 1878 restore
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                                                                                      // 1879 restore
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1881, Set: 197}}},                                                                         // 1880 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1883, Set: 198}}},                                                                         // 1881 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 1880}, {Kind: Step, Target: 1883}}},                                                         // 1882 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 1889}}},                                                                                     // 1883 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1885, Set: 190}}},                                                                         // 1884 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1890, Set: 113}}},                                                                         // 1885 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1887, Set: 190}}},                                                                         // 1886 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1888, Set: 199}}},                                                                         // 1887 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 1890, Set: 200}}},                                                                         // 1888 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 1884}, {Kind: Step, Target: 1886}, {Kind: Step, Target: 1890}}},                             // 1889 restoreOptions
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                                                                                      // 1890 restoreOptions
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1892}}},                                                                                     // 1891 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1896, Callee: 114}}},                                                                        // 1892 expr
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1894, Set: 201}}},                                                                         // 1893 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1896, Callee: 113, Tight: true}}},                                                           // 1894 expr
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1891}, {Kind: Step, Target: 1893}}},                                                         // 1895 expr
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1917}}},                                                                                     // 1896 expr
	{Rule: 113, Edges: []Edge{{Kind: Loop, Target: 1898}}},                                                                                     // 1897 expr
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1899, Set: 202}}},                                                                         // 1898 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1916, Callee: 113, Tight: true}}},                                                           // 1899 expr
	{Rule: 113, Edges: []Edge{{Kind: Loop, Target: 1901}}},                                                                                     // 1900 expr
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1902, Set: 203}}},                                                                         // 1901 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1916, Callee: 113, Tight: true}}},                                                           // 1902 expr
	{Rule: 113, Edges: []Edge{{Kind: Loop, Target: 1904}}},                                                                                     // 1903 expr
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1905, Set: 204}}},                                                                         // 1904 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1916, Callee: 113, Tight: true}}},                                                           // 1905 expr
	{Rule: 113, Edges: []Edge{{Kind: Loop, Target: 1907}}},                                                                                     // 1906 expr
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1908, Set: 205}}},                                                                         // 1907 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1916, Callee: 113, Tight: true}}},                                                           // 1908 expr
	{Rule: 113, Edges: []Edge{{Kind: Loop, Target: 1910}}},                                                                                     // 1909 expr
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1911, Set: 206}}},                                                                         // 1910 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1916, Callee: 113, Tight: true}}},                                                           // 1911 expr
	{Rule: 113, Edges: []Edge{{Kind: Loop, Target: 1913}}},                                                                                     // 1912 expr
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 1914, Set: 71}}},                                                                          // 1913 expr
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 1916, Callee: 129}}},                                                                        // 1914 expr
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1897}, {Kind: Step, Target: 1900}, {Kind: Step, Target: 1903}, {Kind: Step, Target: 1906}, {Kind: Step, Target: 1909}, {Kind: Step, Target: 1912}}}, // 1915 expr
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1919}}},                             // 1916 expr
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1915}, {Kind: Step, Target: 1918}}}, // 1917 expr
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 1918 expr
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 1917}}},                             // 1919 expr
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1932, Callee: 115}}},                // 1920 primary
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1932, Callee: 116}}},                // 1921 primary
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1932, Callee: 117}}},                // 1922 primary
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1932, Callee: 120}}},                // 1923 primary
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1932, Callee: 121}}},                // 1924 primary
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1932, Callee: 122}}},                // 1925 primary
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1932, Callee: 125}}},                // 1926 primary
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 1928, Set: 28}}},                  // 1927 primary
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 1929, Callee: 113}}},                // 1928 primary
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 1930, Set: 30}}},                  // 1929 primary
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 1932}}},                             // 1930 primary
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 1920}, {Kind: Step, Target: 1921}, {Kind: Step, Target: 1922}, {Kind: Step, Target: 1923}, {Kind: Step, Target: 1924}, {Kind: Step, Target: 1925}, {Kind: Step, Target: 1926}, {Kind: Step, Target: 1927}}}, // 1931 primary
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                                                          // 1932 primary
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 1934, Set: 207}}},                                             // 1933 literal
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                                                          // 1934 literal
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 1936, Set: 141}}},                                             // 1935 udfCall
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 1937, Set: 208}}},                                             // 1936 udfCall
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 1938, Callee: 289}}},                                            // 1937 udfCall
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 1939, Set: 28}}},                                              // 1938 udfCall
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 1940, Callee: 119}}},                                            // 1939 udfCall
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 1941, Set: 30}}},                                              // 1940 udfCall
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                                                          // 1941 udfCall
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 1943, Callee: 118}}},                                            // 1942 call
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 1944, Set: 28}}},                                              // 1943 call
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 1945, Callee: 119}}},                                            // 1944 call
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 1946, Set: 30}}},                                              // 1945 call
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                                                          // 1946 call
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 1948, Callee: 289}}},                                            // 1947 functionName
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                                                          // 1948 functionName
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 1954, Callee: 113}}},                                            // 1949 arguments
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 1951, Set: 29}}},                                              // 1950 arguments
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 1953, Callee: 113}}},                                            // 1951 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1950}}},                                                         // 1952 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1956}}},                                                         // 1953 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1952}, {Kind: Step, Target: 1955}}},                             // 1954 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1958}}},                                                         // 1955 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1954}}},                                                         // 1956 arguments
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 1959, Set: 29}}},                                              // 1957 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1957}, {Kind: Step, Target: 1959}}},                             // 1958 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1961}}},                                                         // 1959 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 1949}, {Kind: Step, Target: 1961}}},                             // 1960 arguments
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                                                          // 1961 arguments
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1963, Set: 209}}},                                             // 1962 array
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 1968, Callee: 113}}},                                            // 1963 array
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1965, Set: 29}}},                                              // 1964 array
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 1967, Callee: 113}}},                                            // 1965 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1964}}},                                                         // 1966 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1970}}},                                                         // 1967 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1966}, {Kind: Step, Target: 1969}}},                             // 1968 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1972}}},                                                         // 1969 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1968}}},                                                         // 1970 array
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1973, Set: 29}}},                                              // 1971 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1971}, {Kind: Step, Target: 1973}}},                             // 1972 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 1974}}},                                                         // 1973 array
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 1975, Set: 210}}},                                             // 1974 array
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                                                          // 1975 array
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1977, Set: 211}}},                                             // 1976 ifExpr
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 113}}},                                            // 1977 ifExpr
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1979, Set: 212}}},                                             // 1978 ifExpr
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 113}}},                                            // 1979 ifExpr
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1981, Set: 213}}},                                             // 1980 ifExpr
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 113}}},                                            // 1981 ifExpr
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 1983, Set: 214}}},                                             // 1982 ifExpr
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                                                          // 1983 ifExpr
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 1986, Set: 215}}},                                             // 1984 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 1987, Callee: 123}}},                                            // 1985 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1985}, {Kind: Step, Target: 1987}}},                             // 1986 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1989}}},                                                         // 1987 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 1990, Callee: 124}}},                                            // 1988 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1988}}},                                                         // 1989 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1991}}},                                                         // 1990 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1989}, {Kind: Step, Target: 1992}}},                             // 1991 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1995}}},                                                         // 1992 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 1994, Set: 213}}},                                             // 1993 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 113}}},                                            // 1994 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1993}, {Kind: Step, Target: 1996}}},                             // 1995 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 1997}}},                                                         // 1996 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 1998, Set: 214}}},                                             // 1997 caseExpr
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                                                          // 1998 caseExpr
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2000, Callee: 113}}},                                            // 1999 caseOperand
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                                                          // 2000 caseOperand
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2002, Set: 216}}},                                             // 2001 whenArm
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2003, Callee: 113}}},                                            // 2002 whenArm
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2004, Set: 212}}},                                             // 2003 whenArm
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2005, Callee: 113}}},                                            // 2004 whenArm
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                                                          // 2005 whenArm
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2013, Callee: 127}}},                                            // 2006 fieldRef
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2008, Callee: 128}}},                                            // 2007 fieldRef
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2009, Set: 217}}},                                             // 2008 fieldRef
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2010, Callee: 127}}},                                            // 2009 fieldRef
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2013}}},                                                         // 2010 fieldRef
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2013, Callee: 126}}},                                            // 2011 fieldRef
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2006}, {Kind: Step, Target: 2007}, {Kind: Step, Target: 2011}}}, // 2012 fieldRef
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                                                          // 2013 fieldRef
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2015, Set: 218}}},                                             // 2014 stateRef
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2016, Set: 217}}},                                             // 2015 stateRef
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2017, Callee: 289}}},                                            // 2016 stateRef
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2018, Set: 217}}},                                             // 2017 stateRef
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2019, Callee: 127}}},                                            // 2018 stateRef
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                                                          // 2019 stateRef
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2021, Callee: 289}}},                                            // 2020 fieldName
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                                                          // 2021 fieldName
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2023, Set: 219}}},                                             // 2022 scope
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                          // 2023 scope
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2025, Set: 220}}},                                             // 2024 castType
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                          // 2025 castType
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2027, Set: 211}}},                                             // 2026 ifNotExists
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2028, Set: 221}}},                                             // 2027 ifNotExists
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2029, Set: 222}}},                                             // 2028 ifNotExists
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                          // 2029 ifNotExists
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2031, Set: 223}}},                                             // 2030 attachment
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                          // 2031 attachment
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2033, Set: 23}}},                                              // 2032 count
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                          // 2033 count
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2035, Set: 23}}},                                              // 2034 unsigned
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                          // 2035 unsigned
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2037, Set: 23}}},                                              // 2036 duration
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2038, Callee: 135}}},                                            // 2037 duration
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                          // 2038 duration
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2040, Set: 224}}},                                             // 2039 durationUnit
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                          // 2040 durationUnit
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2042, Set: 23}}},                                              // 2041 byteSize
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2043, Callee: 137}}},                                            // 2042 byteSize
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                          // 2043 byteSize
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2045, Set: 225}}},                                             // 2044 byteUnit
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                          // 2045 byteUnit
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2049, Callee: 286}}},                                            // 2046 externalName
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2049, Set: 20}}},                                              // 2047 externalName
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2046}, {Kind: Step, Target: 2047}}},                             // 2048 externalName
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                          // 2049 externalName
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2051, Set: 226}}},                                             // 2050 literalValue
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                          // 2051 literalValue
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2053, Set: 73}}},                                              // 2052 resourceBinding
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2055, Callee: 300}}},                                            // 2053 resourceBinding
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 141}}},                                            // 2054 resourceBinding
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2054}, {Kind: Step, Target: 2056}}},                             // 2055 resourceBinding
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                          // 2056 resourceBinding
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2060, Set: 75}}},                                              // 2057 versionSelector
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2061, Callee: 133}}},                                            // 2058 versionSelector
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2061, Set: 227}}},                                             // 2059 versionSelector
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2058}, {Kind: Step, Target: 2059}}},                             // 2060 versionSelector
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2061 versionSelector
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2067, Callee: 143}}},                                            // 2062 hostName
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2064, Set: 217}}},                                             // 2063 hostName
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2066, Callee: 143}}},                                            // 2064 hostName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2063}}},                                                         // 2065 hostName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2069}}},                                                         // 2066 hostName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2065}, {Kind: Step, Target: 2068}}},                             // 2067 hostName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2072}}},                                                         // 2068 hostName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2067}}},                                                         // 2069 hostName
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2072, Set: 20}}},                                              // 2070 hostName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2062}, {Kind: Step, Target: 2070}}},                             // 2071 hostName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2072 hostName
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2078, Callee: 144}}},                                            // 2073 hostLabel
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2075, Set: 228}}},                                             // 2074 hostLabel
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2077, Callee: 144}}},                                            // 2075 hostLabel
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2074}}},                                                         // 2076 hostLabel
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2080}}},                                                         // 2077 hostLabel
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2076}, {Kind: Step, Target: 2079}}},                             // 2078 hostLabel
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2079 hostLabel
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2078}}},                                                         // 2080 hostLabel
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2091, Callee: 286}}},                                            // 2081 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2084, Set: 23}}},                                              // 2082 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2082}}},                                                         // 2083 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2085}}},                                                         // 2084 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2083}, {Kind: Step, Target: 2086}}},                             // 2085 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2088}}},                                                         // 2086 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2089, Callee: 286}}},                                            // 2087 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2087}, {Kind: Step, Target: 2089}}},                             // 2088 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2091}}},                                                         // 2089 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2081}, {Kind: Step, Target: 2083}}},                             // 2090 hostAtom
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2091 hostAtom
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2093, Set: 229}}},                                             // 2092 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2105, Set: 230}}},                                             // 2093 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2099, Callee: 146}}},                                            // 2094 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2096, Set: 29}}},                                              // 2095 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 146}}},                                            // 2096 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2095}}},                                                         // 2097 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2101}}},                                                         // 2098 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2097}, {Kind: Step, Target: 2100}}},                             // 2099 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2103}}},                                                         // 2100 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2099}}},                                                         // 2101 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2104, Set: 29}}},                                              // 2102 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2102}, {Kind: Step, Target: 2104}}},                             // 2103 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2106}}},                                                         // 2104 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2094}, {Kind: Step, Target: 2106}}},                             // 2105 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2107}}},                                                         // 2106 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2108, Set: 231}}},                                             // 2107 configBlock
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2108 configBlock
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2110, Set: 20}}},                                              // 2109 configEntry
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2111, Set: 171}}},                                             // 2110 configEntry
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 147}}},                                            // 2111 configEntry
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2112 configEntry
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2117, Set: 20}}},                                              // 2113 configValue
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2117, Set: 23}}},                                              // 2114 configValue
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2117, Callee: 286}}},                                            // 2115 configValue
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2113}, {Kind: Step, Target: 2114}, {Kind: Step, Target: 2115}}}, // 2116 configValue
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2117 configValue
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2123, Callee: 149}}},                                            // 2118 inputs
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2120, Set: 29}}},                                              // 2119 inputs
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2122, Callee: 149}}},                                            // 2120 inputs
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2119}}},                                                         // 2121 inputs
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2125}}},                                                         // 2122 inputs
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2121}, {Kind: Step, Target: 2124}}},                             // 2123 inputs
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2127}}},                                                         // 2124 inputs
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2123}}},                                                         // 2125 inputs
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2128, Callee: 150}}},                                            // 2126 inputs
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2126}, {Kind: Step, Target: 2128}}},                             // 2127 inputs
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2128 inputs
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2131, Callee: 306}}},                                            // 2129 input
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 152}}},                                            // 2130 input
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2130}, {Kind: Step, Target: 2132}}},                             // 2131 input
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2132 input
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2134, Set: 232}}},                                             // 2133 collect
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2135, Set: 77}}},                                              // 2134 collect
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2140, Callee: 134}}},                                            // 2135 collect
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2137, Set: 68}}},                                              // 2136 collect
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2138, Set: 149}}},                                             // 2137 collect
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2139, Set: 233}}},                                             // 2138 collect
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 136}}},                                            // 2139 collect
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2136}, {Kind: Step, Target: 2141}}},                             // 2140 collect
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2141 collect
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2143, Set: 234}}},                                             // 2142 filter
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2144, Callee: 152}}},                                            // 2143 filter
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2144 filter
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2146, Set: 170}}},                                             // 2145 whereClause
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 113}}},                                            // 2146 whereClause
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2147 whereClause
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2149, Set: 235}}},                                             // 2148 branching
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2150, Set: 115}}},                                             // 2149 branching
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2153, Callee: 305}}},                                            // 2150 branching
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2153, Set: 236}}},                                             // 2151 branching
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2148}, {Kind: Step, Target: 2151}}},                             // 2152 branching
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2153 branching
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2155, Set: 60}}},                                              // 2154 stateDependency
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2156, Set: 112}}},                                             // 2155 stateDependency
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2157, Set: 113}}},                                             // 2156 stateDependency
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2158, Callee: 306}}},                                            // 2157 stateDependency
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2159, Callee: 155}}},                                            // 2158 stateDependency
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2159 stateDependency
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2161, Set: 237}}},                                             // 2160 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2178, Set: 238}}},                                             // 2161 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2163, Set: 239}}},                                             // 2162 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2164, Set: 230}}},                                             // 2163 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 156}}},                                            // 2164 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2166, Set: 29}}},                                              // 2165 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2168, Callee: 156}}},                                            // 2166 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2165}}},                                                         // 2167 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2171}}},                                                         // 2168 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2167}, {Kind: Step, Target: 2170}}},                             // 2169 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2173}}},                                                         // 2170 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2169}}},                                                         // 2171 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2174, Set: 29}}},                                              // 2172 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2172}, {Kind: Step, Target: 2174}}},                             // 2173 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2175}}},                                                         // 2174 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2176, Set: 231}}},                                             // 2175 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2178}}},                                                         // 2176 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2160}, {Kind: Step, Target: 2162}}},                             // 2177 statePolicy
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2178 statePolicy
	{Rule: 156, Edges: []Edge{{Kind: Call, Target: 2182, Callee: 289}}},                                            // 2179 defaultSet
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2182, Set: 20}}},                                              // 2180 defaultSet
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2179}, {Kind: Step, Target: 2180}}},                             // 2181 defaultSet
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2183}}},                                                         // 2182 defaultSet
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2184, Set: 171}}},                                             // 2183 defaultSet
	{Rule: 156, Edges: []Edge{{Kind: Call, Target: 2185, Callee: 113}}},                                            // 2184 defaultSet
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2185 defaultSet
	{Rule: 157, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 158}}},                                            // 2186 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2186}, {Kind: Step, Target: 2188}}},                             // 2187 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2190}}},                                                         // 2188 construction
	{Rule: 157, Edges: []Edge{{Kind: Call, Target: 2191, Callee: 160}}},                                            // 2189 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2189}, {Kind: Step, Target: 2191}}},                             // 2190 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2193}}},                                                         // 2191 construction
	{Rule: 157, Edges: []Edge{{Kind: Call, Target: 2194, Callee: 152}}},                                            // 2192 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2192}, {Kind: Step, Target: 2194}}},                             // 2193 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2196}}},                                                         // 2194 construction
	{Rule: 157, Edges: []Edge{{Kind: Call, Target: 2197, Callee: 163}}},                                            // 2195 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2195}, {Kind: Step, Target: 2197}}},                             // 2196 construction
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2197 construction
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2219, Set: 240}}},                                             // 2198 inherit
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2209, Set: 241}}},                                             // 2199 inherit
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2201, Set: 242}}},                                             // 2200 inherit
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2206, Callee: 289}}},                                            // 2201 inherit
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2203, Set: 29}}},                                              // 2202 inherit
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2205, Callee: 289}}},                                            // 2203 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2202}}},                                                         // 2204 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2208}}},                                                         // 2205 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2204}, {Kind: Step, Target: 2207}}},                             // 2206 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2210}}},                                                         // 2207 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2206}}},                                                         // 2208 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2200}, {Kind: Step, Target: 2210}}},                             // 2209 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2220}}},                                                         // 2210 inherit
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2216, Callee: 159}}},                                            // 2211 inherit
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2213, Set: 29}}},                                              // 2212 inherit
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2215, Callee: 159}}},                                            // 2213 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2212}}},                                                         // 2214 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2218}}},                                                         // 2215 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2214}, {Kind: Step, Target: 2217}}},                             // 2216 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2220}}},                                                         // 2217 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2216}}},                                                         // 2218 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2199}, {Kind: Step, Target: 2211}}},                             // 2219 inherit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2220 inherit
	{Rule: 159, Edges: []Edge{{Kind: Call, Target: 2224, Callee: 289}}},                                            // 2221 inheritItem
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2223, Set: 243}}},                                             // 2222 inheritItem
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2225, Set: 32}}},                                              // 2223 inheritItem
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2222}, {Kind: Step, Target: 2225}}},                             // 2224 inheritItem
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2225 inheritItem
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2227, Set: 16}}},                                              // 2226 setClause
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2232, Callee: 161}}},                                            // 2227 setClause
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2229, Set: 29}}},                                              // 2228 setClause
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2231, Callee: 161}}},                                            // 2229 setClause
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2228}}},                                                         // 2230 setClause
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2234}}},                                                         // 2231 setClause
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2230}, {Kind: Step, Target: 2233}}},                             // 2232 setClause
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2233 setClause
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2232}}},                                                         // 2234 setClause
	{Rule: 161, Edges: []Edge{{Kind: Call, Target: 2236, Callee: 162}}},                                            // 2235 assignment
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2237, Set: 171}}},                                             // 2236 assignment
	{Rule: 161, Edges: []Edge{{Kind: Call, Target: 2238, Callee: 113}}},                                            // 2237 assignment
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2238 assignment
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2244, Callee: 289}}},                                            // 2239 setTarget
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2241, Set: 244}}},                                             // 2240 setTarget
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2242, Set: 217}}},                                             // 2241 setTarget
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2244, Callee: 289}}},                                            // 2242 setTarget
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2239}, {Kind: Step, Target: 2240}}},                             // 2243 setTarget
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2244 setTarget
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2246, Set: 245}}},                                             // 2245 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Call, Target: 2251, Callee: 164}}},                                            // 2246 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2248, Set: 29}}},                                              // 2247 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Call, Target: 2250, Callee: 164}}},                                            // 2248 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2247}}},                                                         // 2249 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2253}}},                                                         // 2250 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2249}, {Kind: Step, Target: 2252}}},                             // 2251 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2252 invokeClause
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2251}}},                                                         // 2253 invokeClause
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2255, Callee: 118}}},                                            // 2254 invocation
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2256, Set: 28}}},                                              // 2255 invocation
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2257, Callee: 119}}},                                            // 2256 invocation
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2258, Set: 30}}},                                              // 2257 invocation
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2258 invocation
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2268, Set: 246}}},                                             // 2259 flush
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2261, Set: 247}}},                                             // 2260 flush
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2262, Callee: 134}}},                                            // 2261 flush
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2263, Set: 68}}},                                              // 2262 flush
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2264, Set: 149}}},                                             // 2263 flush
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2265, Set: 233}}},                                             // 2264 flush
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2266, Callee: 136}}},                                            // 2265 flush
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2269}}},                                                         // 2266 flush
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2269, Set: 248}}},                                             // 2267 flush
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2260}, {Kind: Step, Target: 2267}}},                             // 2268 flush
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2269 flush
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2271, Set: 249}}},                                             // 2270 retry
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2272, Set: 137}}},                                             // 2271 retry
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2273, Set: 250}}},                                             // 2272 retry
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2274, Callee: 134}}},                                            // 2273 retry
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2275, Set: 68}}},                                              // 2274 retry
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2276, Callee: 134}}},                                            // 2275 retry
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2276 retry
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2278, Set: 251}}},                                             // 2277 ackTimeout
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2279, Set: 96}}},                                              // 2278 ackTimeout
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2280, Callee: 134}}},                                            // 2279 ackTimeout
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2280 ackTimeout
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2286, Set: 252}}},                                             // 2281 ackWindow
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2283, Set: 253}}},                                             // 2282 ackWindow
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2284, Set: 68}}},                                              // 2283 ackWindow
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2286, Callee: 132}}},                                            // 2284 ackWindow
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2281}, {Kind: Step, Target: 2282}}},                             // 2285 ackWindow
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2286 ackWindow
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2288, Set: 65}}},                                              // 2287 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2289, Set: 61}}},                                              // 2288 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2304, Set: 254}}},                                             // 2289 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2305, Set: 255}}},                                             // 2290 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2305, Set: 256}}},                                             // 2291 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2293, Set: 101}}},                                             // 2292 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2294, Set: 42}}},                                              // 2293 messageError
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2295, Callee: 306}}},                                            // 2294 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2296, Set: 16}}},                                              // 2295 messageError
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2301, Callee: 170}}},                                            // 2296 messageError
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2298, Set: 29}}},                                              // 2297 messageError
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2300, Callee: 170}}},                                            // 2298 messageError
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2297}}},                                                         // 2299 messageError
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2303}}},                                                         // 2300 messageError
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2299}, {Kind: Step, Target: 2302}}},                             // 2301 messageError
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2305}}},                                                         // 2302 messageError
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2301}}},                                                         // 2303 messageError
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2290}, {Kind: Step, Target: 2291}, {Kind: Step, Target: 2292}}}, // 2304 messageError
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2305 messageError
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2307, Callee: 289}}},                                            // 2306 errorSet
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2308, Set: 171}}},                                             // 2307 errorSet
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2309, Callee: 113}}},                                            // 2308 errorSet
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2309 errorSet
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2311, Set: 65}}},                                              // 2310 generalError
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2312, Set: 257}}},                                             // 2311 generalError
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2313, Set: 254}}},                                             // 2312 generalError
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2314, Set: 258}}},                                             // 2313 generalError
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2314 generalError
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2316, Set: 42}}},                                              // 2315 route
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2317, Callee: 306}}},                                            // 2316 route
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2318, Callee: 157}}},                                            // 2317 route
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2319, Callee: 165}}},                                            // 2318 route
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2320, Callee: 169}}},                                            // 2319 route
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2320 route
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2322, Set: 42}}},                                              // 2321 entryRoute
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2323, Callee: 306}}},                                            // 2322 entryRoute
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2324, Callee: 157}}},                                            // 2323 entryRoute
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2325, Callee: 174}}},                                            // 2324 entryRoute
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2326, Callee: 165}}},                                            // 2325 entryRoute
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2327, Callee: 169}}},                                            // 2326 entryRoute
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2327 entryRoute
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2329, Set: 235}}},                                             // 2328 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2330, Set: 115}}},                                             // 2329 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2340, Callee: 305}}},                                            // 2330 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2332, Set: 16}}},                                              // 2331 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2337, Callee: 175}}},                                            // 2332 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2334, Set: 29}}},                                              // 2333 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2336, Callee: 175}}},                                            // 2334 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2333}}},                                                         // 2335 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2339}}},                                                         // 2336 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2335}, {Kind: Step, Target: 2338}}},                             // 2337 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2341}}},                                                         // 2338 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2337}}},                                                         // 2339 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2331}, {Kind: Step, Target: 2341}}},                             // 2340 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2344}}},                                                         // 2341 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2344, Set: 236}}},                                             // 2342 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2328}, {Kind: Step, Target: 2342}}},                             // 2343 entryBranch
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2344 entryBranch
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2350, Callee: 289}}},                                            // 2345 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2347, Set: 105}}},                                             // 2346 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2348, Set: 217}}},                                             // 2347 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2350, Callee: 289}}},                                            // 2348 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2345}, {Kind: Step, Target: 2346}}},                             // 2349 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2351}}},                                                         // 2350 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2352, Set: 171}}},                                             // 2351 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2353, Callee: 113}}},                                            // 2352 branchSet
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2353 branchSet
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2355, Set: 42}}},                                              // 2354 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2356, Callee: 306}}},                                            // 2355 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2358, Callee: 160}}},                                            // 2356 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2359, Callee: 152}}},                                            // 2357 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2357}, {Kind: Step, Target: 2359}}},                             // 2358 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2360}}},                                                         // 2359 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2361, Callee: 165}}},                                            // 2360 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2362, Callee: 169}}},                                            // 2361 setRoute
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2362 setRoute
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2364, Set: 42}}},                                              // 2363 windowRoute
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2365, Callee: 306}}},                                            // 2364 windowRoute
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2367, Callee: 160}}},                                            // 2365 windowRoute
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2368, Callee: 152}}},                                            // 2366 windowRoute
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2366}, {Kind: Step, Target: 2368}}},                             // 2367 windowRoute
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2369}}},                                                         // 2368 windowRoute
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2370, Callee: 169}}},                                            // 2369 windowRoute
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2370 windowRoute
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2372, Set: 42}}},                                              // 2371 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2374, Callee: 306}}},                                            // 2372 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2375, Callee: 160}}},                                            // 2373 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2373}, {Kind: Step, Target: 2375}}},                             // 2374 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2377}}},                                                         // 2375 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2378, Callee: 152}}},                                            // 2376 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2376}, {Kind: Step, Target: 2378}}},                             // 2377 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2379}}},                                                         // 2378 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2380, Callee: 169}}},                                            // 2379 wasmRoute
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2380 wasmRoute
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2382, Set: 163}}},                                             // 2381 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2383, Callee: 291}}},                                            // 2382 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2384, Set: 57}}},                                              // 2383 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2386, Callee: 148}}},                                            // 2384 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2387, Callee: 151}}},                                            // 2385 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2385}, {Kind: Step, Target: 2387}}},                             // 2386 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2391}}},                                                         // 2387 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 154}}},                                            // 2388 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2388}}},                                                         // 2389 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2393}}},                                                         // 2390 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2389}, {Kind: Step, Target: 2392}}},                             // 2391 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2395}}},                                                         // 2392 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2391}}},                                                         // 2393 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2396, Callee: 173}}},                                            // 2394 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2394}}},                                                         // 2395 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2397}}},                                                         // 2396 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2395}, {Kind: Step, Target: 2398}}},                             // 2397 createReingestor
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2398 createReingestor
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2400, Set: 163}}},                                             // 2399 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2401, Callee: 308}}},                                            // 2400 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2406, Callee: 181}}},                                            // 2401 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2403, Set: 29}}},                                              // 2402 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2405, Callee: 181}}},                                            // 2403 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2402}}},                                                         // 2404 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2408}}},                                                         // 2405 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2404}, {Kind: Step, Target: 2407}}},                             // 2406 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2407 alterReingestor
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2406}}},                                                         // 2408 alterReingestor
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2414, Callee: 182}}},                                            // 2409 reingestorOperation
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2411, Set: 259}}},                                             // 2410 reingestorOperation
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2412, Set: 260}}},                                             // 2411 reingestorOperation
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2414, Callee: 173}}},                                            // 2412 reingestorOperation
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2409}, {Kind: Step, Target: 2410}}},                             // 2413 reingestorOperation
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2414 reingestorOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2444, Callee: 183}}},                                            // 2415 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2417, Set: 16}}},                                              // 2416 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2418, Set: 234}}},                                             // 2417 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2444, Callee: 152}}},                                            // 2418 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2420, Set: 40}}},                                              // 2419 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2421, Set: 234}}},                                             // 2420 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2444, Set: 170}}},                                             // 2421 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2423, Set: 38}}},                                              // 2422 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2424, Set: 112}}},                                             // 2423 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2425, Set: 113}}},                                             // 2424 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2426, Callee: 306}}},                                            // 2425 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2427, Callee: 155}}},                                            // 2426 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2444}}},                                                         // 2427 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2429, Set: 40}}},                                              // 2428 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2430, Set: 112}}},                                             // 2429 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2431, Set: 113}}},                                             // 2430 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2444, Callee: 306}}},                                            // 2431 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2433, Set: 2}}},                                               // 2432 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2434, Set: 112}}},                                             // 2433 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2435, Set: 113}}},                                             // 2434 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2436, Callee: 306}}},                                            // 2435 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2437, Set: 16}}},                                              // 2436 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2438, Callee: 155}}},                                            // 2437 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2444}}},                                                         // 2438 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2440, Set: 40}}},                                              // 2439 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2441, Set: 260}}},                                             // 2440 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2442, Set: 42}}},                                              // 2441 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2444, Callee: 306}}},                                            // 2442 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2415}, {Kind: Step, Target: 2416}, {Kind: Step, Target: 2419}, {Kind: Step, Target: 2422}, {Kind: Step, Target: 2428}, {Kind: Step, Target: 2432}, {Kind: Step, Target: 2439}}}, // 2443 nodeOperation
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                              // 2444 nodeOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2446, Set: 38}}},                  // 2445 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2447, Set: 57}}},                  // 2446 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2449, Callee: 306}}},                // 2447 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2450, Callee: 152}}},                // 2448 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2448}, {Kind: Step, Target: 2450}}}, // 2449 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2470}}},                             // 2450 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2452, Set: 40}}},                  // 2451 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2453, Set: 57}}},                  // 2452 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2470, Callee: 306}}},                // 2453 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2455, Set: 2}}},                   // 2454 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2456, Set: 57}}},                  // 2455 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2461, Callee: 306}}},                // 2456 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2458, Set: 16}}},                  // 2457 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2462, Callee: 152}}},                // 2458 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2460, Set: 40}}},                  // 2459 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2462, Set: 170}}},                 // 2460 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2457}, {Kind: Step, Target: 2459}}}, // 2461 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2470}}},                             // 2462 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2464, Set: 16}}},                  // 2463 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2470, Callee: 150}}},                // 2464 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2466, Set: 40}}},                  // 2465 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2470, Set: 232}}},                 // 2466 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2468, Set: 16}}},                  // 2467 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2470, Callee: 131}}},                // 2468 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2445}, {Kind: Step, Target: 2451}, {Kind: Step, Target: 2454}, {Kind: Step, Target: 2463}, {Kind: Step, Target: 2465}, {Kind: Step, Target: 2467}}}, // 2469 inputOperation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2470 inputOperation
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2472, Set: 159}}},                                             // 2471 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2473, Callee: 291}}},                                            // 2472 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2474, Set: 57}}},                                              // 2473 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2476, Callee: 148}}},                                            // 2474 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2477, Callee: 151}}},                                            // 2475 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2475}, {Kind: Step, Target: 2477}}},                             // 2476 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2478}}},                                                         // 2477 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2482, Callee: 153}}},                                            // 2478 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2481, Callee: 154}}},                                            // 2479 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2479}}},                                                         // 2480 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2484}}},                                                         // 2481 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2480}, {Kind: Step, Target: 2483}}},                             // 2482 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2486}}},                                                         // 2483 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2482}}},                                                         // 2484 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2487, Callee: 172}}},                                            // 2485 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2485}}},                                                         // 2486 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2488}}},                                                         // 2487 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2486}, {Kind: Step, Target: 2489}}},                             // 2488 createJunction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2489 createJunction
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2491, Set: 160}}},                                             // 2490 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2492, Callee: 291}}},                                            // 2491 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2493, Set: 57}}},                                              // 2492 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2495, Callee: 148}}},                                            // 2493 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2496, Callee: 151}}},                                            // 2494 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2494}, {Kind: Step, Target: 2496}}},                             // 2495 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2497}}},                                                         // 2496 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2498, Callee: 186}}},                                            // 2497 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2499, Callee: 187}}},                                            // 2498 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2503, Callee: 153}}},                                            // 2499 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2502, Callee: 154}}},                                            // 2500 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2500}}},                                                         // 2501 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2505}}},                                                         // 2502 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2501}, {Kind: Step, Target: 2504}}},                             // 2503 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2507}}},                                                         // 2504 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2503}}},                                                         // 2505 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2508, Callee: 172}}},                                            // 2506 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2506}}},                                                         // 2507 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2509}}},                                                         // 2508 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2507}, {Kind: Step, Target: 2510}}},                             // 2509 createDeduplicator
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2510 createDeduplicator
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2512, Set: 261}}},                                             // 2511 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2513, Set: 65}}},                                              // 2512 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2518, Callee: 113}}},                                            // 2513 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2515, Set: 29}}},                                              // 2514 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2517, Callee: 113}}},                                            // 2515 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2514}}},                                                         // 2516 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2520}}},                                                         // 2517 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2516}, {Kind: Step, Target: 2519}}},                             // 2518 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2519 deduplicateOn
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2518}}},                                                         // 2520 deduplicateOn
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2522, Set: 68}}},                                              // 2521 maxTime
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2523, Set: 21}}},                                              // 2522 maxTime
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2524, Callee: 134}}},                                            // 2523 maxTime
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2524 maxTime
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2526, Set: 164}}},                                             // 2525 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2527, Callee: 291}}},                                            // 2526 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2528, Set: 57}}},                                              // 2527 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2530, Callee: 148}}},                                            // 2528 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2531, Callee: 151}}},                                            // 2529 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2529}, {Kind: Step, Target: 2531}}},                             // 2530 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2532}}},                                                         // 2531 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2533, Callee: 189}}},                                            // 2532 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2534, Callee: 187}}},                                            // 2533 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2538, Callee: 153}}},                                            // 2534 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2537, Callee: 154}}},                                            // 2535 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2535}}},                                                         // 2536 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2540}}},                                                         // 2537 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2536}, {Kind: Step, Target: 2539}}},                             // 2538 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2542}}},                                                         // 2539 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2538}}},                                                         // 2540 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2543, Callee: 172}}},                                            // 2541 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2541}}},                                                         // 2542 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2544}}},                                                         // 2543 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2542}, {Kind: Step, Target: 2545}}},                             // 2544 createReorderer
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2545 createReorderer
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2547, Set: 115}}},                                             // 2546 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2552, Callee: 113}}},                                            // 2547 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2549, Set: 29}}},                                              // 2548 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2551, Callee: 113}}},                                            // 2549 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2548}}},                                                         // 2550 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2554}}},                                                         // 2551 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2550}, {Kind: Step, Target: 2553}}},                             // 2552 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2553 orderBy
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2552}}},                                                         // 2554 orderBy
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2562, Callee: 182}}},                                            // 2555 processorOperation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2557, Set: 16}}},                                              // 2556 processorOperation
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2562, Callee: 153}}},                                            // 2557 processorOperation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2559, Set: 259}}},                                             // 2558 processorOperation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2560, Set: 260}}},                                             // 2559 processorOperation
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2562, Callee: 172}}},                                            // 2560 processorOperation
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2555}, {Kind: Step, Target: 2556}, {Kind: Step, Target: 2558}}}, // 2561 processorOperation
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2562 processorOperation
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2564, Set: 159}}},                                             // 2563 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2565, Callee: 309}}},                                            // 2564 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2570, Callee: 190}}},                                            // 2565 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2567, Set: 29}}},                                              // 2566 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2569, Callee: 190}}},                                            // 2567 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2566}}},                                                         // 2568 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2572}}},                                                         // 2569 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2568}, {Kind: Step, Target: 2571}}},                             // 2570 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2571 alterJunction
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2570}}},                                                         // 2572 alterJunction
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2574, Set: 160}}},                                             // 2573 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2575, Callee: 310}}},                                            // 2574 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2580, Callee: 193}}},                                            // 2575 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2577, Set: 29}}},                                              // 2576 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2579, Callee: 193}}},                                            // 2577 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2576}}},                                                         // 2578 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2582}}},                                                         // 2579 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2578}, {Kind: Step, Target: 2581}}},                             // 2580 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2581 alterDeduplicator
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2580}}},                                                         // 2582 alterDeduplicator
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2589, Callee: 190}}},                                            // 2583 deduplicatorOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2585, Set: 16}}},                                              // 2584 deduplicatorOperation
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2589, Callee: 186}}},                                            // 2585 deduplicatorOperation
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2587, Set: 16}}},                                              // 2586 deduplicatorOperation
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2589, Callee: 187}}},                                            // 2587 deduplicatorOperation
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2583}, {Kind: Step, Target: 2584}, {Kind: Step, Target: 2586}}}, // 2588 deduplicatorOperation
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2589 deduplicatorOperation
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2591, Set: 164}}},                                             // 2590 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2592, Callee: 311}}},                                            // 2591 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2597, Callee: 195}}},                                            // 2592 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2594, Set: 29}}},                                              // 2593 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2596, Callee: 195}}},                                            // 2594 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2593}}},                                                         // 2595 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2599}}},                                                         // 2596 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2595}, {Kind: Step, Target: 2598}}},                             // 2597 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2598 alterReorderer
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2597}}},                                                         // 2599 alterReorderer
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2606, Callee: 190}}},                                            // 2600 reordererOperation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2602, Set: 16}}},                                              // 2601 reordererOperation
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2606, Callee: 189}}},                                            // 2602 reordererOperation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2604, Set: 16}}},                                              // 2603 reordererOperation
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2606, Callee: 187}}},                                            // 2604 reordererOperation
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2600}, {Kind: Step, Target: 2601}, {Kind: Step, Target: 2603}}}, // 2605 reordererOperation
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2606 reordererOperation
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2608, Set: 161}}},                                             // 2607 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2609, Set: 83}}},                                              // 2608 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2610, Callee: 291}}},                                            // 2609 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2611, Set: 57}}},                                              // 2610 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2613, Callee: 148}}},                                            // 2611 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2614, Callee: 151}}},                                            // 2612 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2612}, {Kind: Step, Target: 2614}}},                             // 2613 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2615}}},                                                         // 2614 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2616, Callee: 197}}},                                            // 2615 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2620, Callee: 153}}},                                            // 2616 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2619, Callee: 154}}},                                            // 2617 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2617}}},                                                         // 2618 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2622}}},                                                         // 2619 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2618}, {Kind: Step, Target: 2621}}},                             // 2620 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2624}}},                                                         // 2621 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2620}}},                                                         // 2622 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2625, Callee: 177}}},                                            // 2623 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2623}}},                                                         // 2624 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2626}}},                                                         // 2625 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2624}, {Kind: Step, Target: 2627}}},                             // 2626 createWindow
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2627 createWindow
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2629, Set: 262}}},                                             // 2628 windowExtent
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2630, Callee: 198}}},                                            // 2629 windowExtent
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2631, Set: 263}}},                                             // 2630 windowExtent
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2632, Callee: 198}}},                                            // 2631 windowExtent
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2632 windowExtent
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2635, Callee: 199}}},                                            // 2633 windowBounds
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2636, Callee: 200}}},                                            // 2634 windowBounds
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2634}, {Kind: Step, Target: 2636}}},                             // 2635 windowBounds
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2642}}},                                                         // 2636 windowBounds
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2639, Callee: 200}}},                                            // 2637 windowBounds
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2640, Callee: 199}}},                                            // 2638 windowBounds
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2638}, {Kind: Step, Target: 2640}}},                             // 2639 windowBounds
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2642}}},                                                         // 2640 windowBounds
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2633}, {Kind: Step, Target: 2637}}},                             // 2641 windowBounds
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2642 windowBounds
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2644, Callee: 133}}},                                            // 2643 messageBound
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2645, Set: 264}}},                                             // 2644 messageBound
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2645 messageBound
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2647, Callee: 134}}},                                            // 2646 durationBound
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2648, Set: 265}}},                                             // 2647 durationBound
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2648 durationBound
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2650, Set: 165}}},                                             // 2649 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2651, Callee: 291}}},                                            // 2650 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2652, Set: 266}}},                                             // 2651 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2653, Set: 57}}},                                              // 2652 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2654, Callee: 148}}},                                            // 2653 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2655, Set: 267}}},                                             // 2654 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2656, Set: 57}}},                                              // 2655 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2657, Callee: 148}}},                                            // 2656 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2658, Set: 268}}},                                             // 2657 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2659, Callee: 152}}},                                            // 2658 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2660, Set: 269}}},                                             // 2659 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2661, Set: 270}}},                                             // 2660 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2662, Callee: 187}}},                                            // 2661 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2663, Set: 65}}},                                              // 2662 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2664, Set: 271}}},                                             // 2663 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2665, Set: 96}}},                                              // 2664 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2666, Callee: 202}}},                                            // 2665 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2667, Set: 29}}},                                              // 2666 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2668, Callee: 202}}},                                            // 2667 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2672, Callee: 153}}},                                            // 2668 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2671, Callee: 154}}},                                            // 2669 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2669}}},                                                         // 2670 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2674}}},                                                         // 2671 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2670}, {Kind: Step, Target: 2673}}},                             // 2672 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2676}}},                                                         // 2673 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2672}}},                                                         // 2674 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2677, Callee: 176}}},                                            // 2675 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2675}}},                                                         // 2676 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2678}}},                                                         // 2677 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2676}, {Kind: Step, Target: 2679}}},                             // 2678 createCorrelator
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2679 createCorrelator
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2685, Set: 40}}},                                              // 2680 timeoutAction
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2682, Set: 101}}},                                             // 2681 timeoutAction
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2683, Set: 42}}},                                              // 2682 timeoutAction
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2685, Callee: 306}}},                                            // 2683 timeoutAction
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2680}, {Kind: Step, Target: 2681}}},                             // 2684 timeoutAction
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2685 timeoutAction
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2687, Set: 81}}},                                              // 2686 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2688, Callee: 291}}},                                            // 2687 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2689, Set: 57}}},                                              // 2688 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2691, Callee: 148}}},                                            // 2689 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2692, Callee: 151}}},                                            // 2690 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2690}, {Kind: Step, Target: 2692}}},                             // 2691 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2693}}},                                                         // 2692 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2694, Set: 60}}},                                              // 2693 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2695, Callee: 140}}},                                            // 2694 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2696, Set: 272}}},                                             // 2695 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2697, Set: 20}}},                                              // 2696 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2698, Set: 273}}},                                             // 2697 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2699, Set: 230}}},                                             // 2698 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2704, Callee: 204}}},                                            // 2699 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2701, Set: 29}}},                                              // 2700 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2703, Callee: 204}}},                                            // 2701 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2700}}},                                                         // 2702 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2706}}},                                                         // 2703 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2702}, {Kind: Step, Target: 2705}}},                             // 2704 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2708}}},                                                         // 2705 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2704}}},                                                         // 2706 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2709, Set: 29}}},                                              // 2707 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2707}, {Kind: Step, Target: 2709}}},                             // 2708 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2710}}},                                                         // 2709 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2711, Set: 231}}},                                             // 2710 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2712, Set: 274}}},                                             // 2711 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2713, Set: 27}}},                                              // 2712 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2714, Set: 230}}},                                             // 2713 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2719, Callee: 205}}},                                            // 2714 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2716, Set: 29}}},                                              // 2715 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2718, Callee: 205}}},                                            // 2716 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2715}}},                                                         // 2717 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2721}}},                                                         // 2718 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2717}, {Kind: Step, Target: 2720}}},                             // 2719 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2723}}},                                                         // 2720 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2719}}},                                                         // 2721 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2724, Set: 29}}},                                              // 2722 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2722}, {Kind: Step, Target: 2724}}},                             // 2723 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2725}}},                                                         // 2724 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2726, Set: 231}}},                                             // 2725 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2730, Callee: 153}}},                                            // 2726 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2729, Callee: 154}}},                                            // 2727 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2727}}},                                                         // 2728 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2732}}},                                                         // 2729 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2728}, {Kind: Step, Target: 2731}}},                             // 2730 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2734}}},                                                         // 2731 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2730}}},                                                         // 2732 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2735, Callee: 172}}},                                            // 2733 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2733}}},                                                         // 2734 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2736}}},                                                         // 2735 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2734}, {Kind: Step, Target: 2737}}},                             // 2736 createInferencer
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2737 createInferencer
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2739, Callee: 205}}},                                            // 2738 tensorInput
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2740, Set: 171}}},                                             // 2739 tensorInput
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2741, Callee: 113}}},                                            // 2740 tensorInput
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2741 tensorInput
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2743, Set: 20}}},                                              // 2742 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2744, Set: 275}}},                                             // 2743 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2745, Set: 276}}},                                             // 2744 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2746, Set: 34}}},                                              // 2745 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2747, Set: 277}}},                                             // 2746 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2748, Set: 35}}},                                              // 2747 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2757, Set: 209}}},                                             // 2748 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2754, Callee: 206}}},                                            // 2749 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2751, Set: 29}}},                                              // 2750 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2753, Callee: 206}}},                                            // 2751 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2750}}},                                                         // 2752 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2756}}},                                                         // 2753 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2752}, {Kind: Step, Target: 2755}}},                             // 2754 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2758}}},                                                         // 2755 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2754}}},                                                         // 2756 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2749}, {Kind: Step, Target: 2758}}},                             // 2757 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2759}}},                                                         // 2758 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2760, Set: 210}}},                                             // 2759 tensorDeclaration
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 2760 tensorDeclaration
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2765, Callee: 23}}},                                             // 2761 tensorDimension
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2765, Set: 278}}},                                             // 2762 tensorDimension
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2765, Set: 149}}},                                             // 2763 tensorDimension
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2761}, {Kind: Step, Target: 2762}, {Kind: Step, Target: 2763}}}, // 2764 tensorDimension
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2765 tensorDimension
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2767, Set: 82}}},                                              // 2766 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2768, Set: 83}}},                                              // 2767 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2769, Callee: 291}}},                                            // 2768 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2770, Set: 57}}},                                              // 2769 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2772, Callee: 148}}},                                            // 2770 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2773, Callee: 151}}},                                            // 2771 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2771}, {Kind: Step, Target: 2773}}},                             // 2772 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2774}}},                                                         // 2773 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2775, Set: 60}}},                                              // 2774 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2776, Callee: 140}}},                                            // 2775 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2777, Set: 272}}},                                             // 2776 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2778, Set: 20}}},                                              // 2777 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2779, Set: 68}}},                                              // 2778 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2780, Set: 69}}},                                              // 2779 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2781, Callee: 132}}},                                            // 2780 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2782, Set: 68}}},                                              // 2781 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2783, Set: 279}}},                                             // 2782 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2784, Callee: 136}}},                                            // 2783 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2788, Callee: 153}}},                                            // 2784 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2787, Callee: 154}}},                                            // 2785 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2785}}},                                                         // 2786 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2790}}},                                                         // 2787 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2786}, {Kind: Step, Target: 2789}}},                             // 2788 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2792}}},                                                         // 2789 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2788}}},                                                         // 2790 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2793, Callee: 178}}},                                            // 2791 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2791}}},                                                         // 2792 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2794}}},                                                         // 2793 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2792}, {Kind: Step, Target: 2795}}},                             // 2794 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2800}}},                                                         // 2795 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2797, Set: 65}}},                                              // 2796 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2798, Set: 280}}},                                             // 2797 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2799, Set: 113}}},                                             // 2798 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2801, Set: 281}}},                                             // 2799 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2796}, {Kind: Step, Target: 2801}}},                             // 2800 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2802}}},                                                         // 2801 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2803, Set: 65}}},                                              // 2802 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2804, Set: 282}}},                                             // 2803 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2805, Set: 254}}},                                             // 2804 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2806, Set: 258}}},                                             // 2805 createWasm
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 2806 createWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2808, Set: 281}}},                                             // 2807 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2809, Set: 82}}},                                              // 2808 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2810, Set: 83}}},                                              // 2809 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2811, Callee: 315}}},                                            // 2810 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2815, Set: 113}}},                                             // 2811 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2813, Set: 283}}},                                             // 2812 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2814, Set: 4}}},                                               // 2813 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2816, Callee: 322}}},                                            // 2814 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2812}, {Kind: Step, Target: 2816}}},                             // 2815 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2817}}},                                                         // 2816 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2834, Set: 77}}},                                              // 2817 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2835, Set: 236}}},                                             // 2818 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2820, Set: 241}}},                                             // 2819 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2835, Set: 284}}},                                             // 2820 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2822, Set: 105}}},                                             // 2821 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2823, Set: 285}}},                                             // 2822 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2824, Set: 230}}},                                             // 2823 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2829, Callee: 209}}},                                            // 2824 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2826, Set: 29}}},                                              // 2825 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2828, Callee: 209}}},                                            // 2826 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2825}}},                                                         // 2827 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2831}}},                                                         // 2828 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2827}, {Kind: Step, Target: 2830}}},                             // 2829 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2832}}},                                                         // 2830 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2829}}},                                                         // 2831 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2833, Set: 231}}},                                             // 2832 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2835}}},                                                         // 2833 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2818}, {Kind: Step, Target: 2819}, {Kind: Step, Target: 2821}}}, // 2834 resetWasm
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 2835 resetWasm
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2837, Callee: 294}}},                                            // 2836 branchValue
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2838, Set: 171}}},                                             // 2837 branchValue
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2839, Callee: 210}}},                                            // 2838 branchValue
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 2839 branchValue
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2841, Set: 203}}},                                             // 2840 signedLiteral
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2844, Callee: 211}}},                                            // 2841 signedLiteral
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2844, Callee: 139}}},                                            // 2842 signedLiteral
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2840}, {Kind: Step, Target: 2842}}},                             // 2843 signedLiteral
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 2844 signedLiteral
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2846, Set: 23}}},                                              // 2845 number
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 2846 number
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 2848, Set: 166}}},                                             // 2847 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2849, Callee: 291}}},                                            // 2848 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 2850, Set: 60}}},                                              // 2849 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 2851, Set: 112}}},                                             // 2850 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 2852, Set: 113}}},                                             // 2851 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2853, Callee: 306}}},                                            // 2852 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 2854, Set: 247}}},                                             // 2853 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2855, Callee: 134}}},                                            // 2854 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2857, Callee: 153}}},                                            // 2855 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2858, Callee: 176}}},                                            // 2856 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 2856}}},                                                         // 2857 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 2859}}},                                                         // 2858 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 2857}, {Kind: Step, Target: 2860}}},                             // 2859 createGenerator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 2860 createGenerator
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 2862, Set: 166}}},                                             // 2861 alterGenerator
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2863, Callee: 316}}},                                            // 2862 alterGenerator
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2868, Callee: 214}}},                                            // 2863 alterGenerator
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 2865, Set: 29}}},                                              // 2864 alterGenerator
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2867, Callee: 214}}},                                            // 2865 alterGenerator
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2864}}},                                                         // 2866 alterGenerator
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2870}}},                                                         // 2867 alterGenerator
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2866}, {Kind: Step, Target: 2869}}},                             // 2868 alterGenerator
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 2869 alterGenerator
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2868}}},                                                         // 2870 alterGenerator
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2872, Set: 16}}},                                              // 2871 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2873, Set: 112}}},                                             // 2872 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2874, Set: 113}}},                                             // 2873 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2888, Callee: 306}}},                                            // 2874 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2876, Set: 16}}},                                              // 2875 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2877, Set: 247}}},                                             // 2876 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2888, Callee: 134}}},                                            // 2877 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2879, Set: 16}}},                                              // 2878 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2888, Callee: 153}}},                                            // 2879 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2881, Set: 259}}},                                             // 2880 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2882, Set: 260}}},                                             // 2881 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2888, Callee: 176}}},                                            // 2882 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2884, Set: 40}}},                                              // 2883 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2885, Set: 260}}},                                             // 2884 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2886, Set: 42}}},                                              // 2885 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2888, Callee: 306}}},                                            // 2886 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2871}, {Kind: Step, Target: 2875}, {Kind: Step, Target: 2878}, {Kind: Step, Target: 2880}, {Kind: Step, Target: 2883}}}, // 2887 generatorOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                              // 2888 generatorOperation
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2891, Callee: 243}}},                // 2889 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2889}, {Kind: Step, Target: 2891}}}, // 2890 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2892}}},                             // 2891 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 2893, Set: 158}}},                 // 2892 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2894, Callee: 291}}},                // 2893 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 2895, Set: 57}}},                  // 2894 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2897, Callee: 216}}},                // 2895 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2898, Callee: 217}}},                // 2896 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2896}, {Kind: Step, Target: 2898}}}, // 2897 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2900}}},                             // 2898 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2901, Callee: 151}}},                // 2899 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2899}, {Kind: Step, Target: 2901}}}, // 2900 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2903}}},                             // 2901 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2904, Callee: 173}}},                // 2902 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2902}}},                             // 2903 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2905}}},                             // 2904 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2903}, {Kind: Step, Target: 2906}}}, // 2905 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2907}}},                             // 2906 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2908, Callee: 171}}},                // 2907 createIngestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                              // 2908 createIngestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2911, Callee: 218}}},                // 2909 ingestOrigin
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2912, Callee: 241}}},                // 2910 ingestOrigin
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2910}, {Kind: Step, Target: 2912}}}, // 2911 ingestOrigin
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2913}}},                             // 2912 ingestOrigin
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2914, Set: 139}}},                 // 2913 ingestOrigin
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2915, Set: 60}}},                  // 2914 ingestOrigin
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2916, Callee: 299}}},                // 2915 ingestOrigin
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2922}}},                             // 2916 ingestOrigin
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2919, Callee: 233}}},                // 2917 ingestOrigin
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2920, Callee: 241}}},                // 2918 ingestOrigin
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2918}, {Kind: Step, Target: 2920}}}, // 2919 ingestOrigin
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2922}}},                             // 2920 ingestOrigin
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2909}, {Kind: Step, Target: 2917}}}, // 2921 ingestOrigin
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                              // 2922 ingestOrigin
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2927, Set: 116}}},                 // 2923 timestamp
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2928, Set: 19}}},                  // 2924 timestamp
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2926, Set: 18}}},                  // 2925 timestamp
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 2928, Callee: 294}}},                // 2926 timestamp
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 2924}, {Kind: Step, Target: 2925}}}, // 2927 timestamp
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                              // 2928 timestamp
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 219}}},                // 2929 ingestSource
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 221}}},                // 2930 ingestSource
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 222}}},                // 2931 ingestSource
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 223}}},                // 2932 ingestSource
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 224}}},                // 2933 ingestSource
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 225}}},                // 2934 ingestSource
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 226}}},                // 2935 ingestSource
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 227}}},                // 2936 ingestSource
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 228}}},                // 2937 ingestSource
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 229}}},                // 2938 ingestSource
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 230}}},                // 2939 ingestSource
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 231}}},                // 2940 ingestSource
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 232}}},                // 2941 ingestSource
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2929}, {Kind: Step, Target: 2930}, {Kind: Step, Target: 2931}, {Kind: Step, Target: 2932}, {Kind: Step, Target: 2933}, {Kind: Step, Target: 2934}, {Kind: Step, Target: 2935}, {Kind: Step, Target: 2936}, {Kind: Step, Target: 2937}, {Kind: Step, Target: 2938}, {Kind: Step, Target: 2939}, {Kind: Step, Target: 2940}, {Kind: Step, Target: 2941}}}, // 2942 ingestSource
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                                                      // 2943 ingestSource
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 2945, Set: 117}}},                                                                         // 2944 kafkaSource
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 2946, Callee: 301}}},                                                                        // 2945 kafkaSource
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 2947, Set: 286}}},                                                                         // 2946 kafkaSource
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 2948, Callee: 138}}},                                                                        // 2947 kafkaSource
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 2949, Set: 287}}},                                                                         // 2948 kafkaSource
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 2950, Set: 115}}},                                                                         // 2949 kafkaSource
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 2952, Callee: 220}}},                                                                        // 2950 kafkaSource
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 2953, Callee: 234}}},                                                                        // 2951 kafkaSource
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 2951}, {Kind: Step, Target: 2953}}},                                                         // 2952 kafkaSource
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 2954}}},                                                                                     // 2953 kafkaSource
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 2955, Set: 49}}},                                                                          // 2954 kafkaSource
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 2956, Callee: 235}}},                                                                        // 2955 kafkaSource
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                                                      // 2956 kafkaSource
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2958, Set: 288}}},                                                                         // 2957 kafkaOffset
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2959, Set: 289}}},                                                                         // 2958 kafkaOffset
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2962, Callee: 138}}},                                                                        // 2959 kafkaOffset
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2962, Set: 4}}},                                                                           // 2960 kafkaOffset
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2957}, {Kind: Step, Target: 2960}}},                                                         // 2961 kafkaOffset
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                                                      // 2962 kafkaOffset
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2964, Set: 118}}},                                                                         // 2963 natsSource
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2965, Callee: 301}}},                                                                        // 2964 natsSource
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2966, Set: 290}}},                                                                         // 2965 natsSource
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2967, Callee: 138}}},                                                                        // 2966 natsSource
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2968, Set: 291}}},                                                                         // 2967 natsSource
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2969, Set: 289}}},                                                                         // 2968 natsSource
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2970, Callee: 138}}},                                                                        // 2969 natsSource
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2971, Callee: 234}}},                                                                        // 2970 natsSource
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2972, Set: 49}}},                                                                          // 2971 natsSource
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2973, Callee: 240}}},                                                                        // 2972 natsSource
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                                                      // 2973 natsSource
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2975, Set: 88}}},                                                                          // 2974 endpointSource
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 2976, Callee: 303}}},                                                                        // 2975 endpointSource
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2977, Set: 49}}},                                                                          // 2976 endpointSource
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 2978, Callee: 240}}},                                                                        // 2977 endpointSource
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                                                      // 2978 endpointSource
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2980, Set: 90}}},                                                                          // 2979 httpSource
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2981, Callee: 301}}},                                                                        // 2980 httpSource
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 2982, Set: 292}}},                                                                         // 2981 httpSource
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 2983, Callee: 134}}},                                                                        // 2982 httpSource
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                                                      // 2983 httpSource
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 2985, Set: 121}}},                                                                         // 2984 prometheusSource
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 2986, Callee: 301}}},                                                                        // 2985 prometheusSource
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 2987, Set: 293}}},                                                                         // 2986 prometheusSource
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 2988, Set: 20}}},                                                                          // 2987 prometheusSource
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 2989, Set: 292}}},                                                                         // 2988 prometheusSource
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 2990, Callee: 134}}},                                                                        // 2989 prometheusSource
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                                                      // 2990 prometheusSource
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 2992, Set: 119}}},                                                                         // 2991 pulsarSource
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 2993, Callee: 301}}},                                                                        // 2992 pulsarSource
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 2994, Set: 286}}},                                                                         // 2993 pulsarSource
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 2995, Callee: 138}}},                                                                        // 2994 pulsarSource
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 2996, Set: 147}}},                                                                         // 2995 pulsarSource
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 2998, Callee: 138}}},                                                                        // 2996 pulsarSource
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 2999, Callee: 234}}},                                                                        // 2997 pulsarSource
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 2997}, {Kind: Step, Target: 2999}}},                                                         // 2998 pulsarSource
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3000}}},                                                                                     // 2999 pulsarSource
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3001, Set: 49}}},                                                                          // 3000 pulsarSource
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3002, Callee: 235}}},                                                                        // 3001 pulsarSource
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                                                      // 3002 pulsarSource
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3004, Set: 122}}},                                                                         // 3003 rabbitmqSource
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3005, Callee: 301}}},                                                                        // 3004 rabbitmqSource
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3006, Set: 291}}},                                                                         // 3005 rabbitmqSource
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3008, Callee: 138}}},                                                                        // 3006 rabbitmqSource
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3009, Callee: 234}}},                                                                        // 3007 rabbitmqSource
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3007}, {Kind: Step, Target: 3009}}},                                                         // 3008 rabbitmqSource
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3010}}},                                                                                     // 3009 rabbitmqSource
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3011, Set: 49}}},                                                                          // 3010 rabbitmqSource
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3012, Callee: 238}}},                                                                        // 3011 rabbitmqSource
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                                                      // 3012 rabbitmqSource
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3014, Set: 126}}},                                                                         // 3013 sqsSource
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3015, Callee: 301}}},                                                                        // 3014 sqsSource
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3016, Set: 291}}},                                                                         // 3015 sqsSource
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3018, Callee: 138}}},                                                                        // 3016 sqsSource
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3019, Callee: 234}}},                                                                        // 3017 sqsSource
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3017}, {Kind: Step, Target: 3019}}},                                                         // 3018 sqsSource
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3020}}},                                                                                     // 3019 sqsSource
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3021, Set: 49}}},                                                                          // 3020 sqsSource
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3022, Callee: 238}}},                                                                        // 3021 sqsSource
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                                                      // 3022 sqsSource
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3024, Set: 123}}},                                                                         // 3023 redisSource
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3025, Set: 294}}},                                                                         // 3024 redisSource
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3026, Callee: 301}}},                                                                        // 3025 redisSource
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3027, Set: 295}}},                                                                         // 3026 redisSource
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3028, Callee: 138}}},                                                                        // 3027 redisSource
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3029, Set: 49}}},                                                                          // 3028 redisSource
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3030, Callee: 240}}},                                                                        // 3029 redisSource
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                                                      // 3030 redisSource
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3032, Set: 124}}},                                                                         // 3031 mqttSource
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3033, Callee: 301}}},                                                                        // 3032 mqttSource
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3034, Set: 286}}},                                                                         // 3033 mqttSource
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3036, Callee: 138}}},                                                                        // 3034 mqttSource
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3037, Callee: 234}}},                                                                        // 3035 mqttSource
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3035}, {Kind: Step, Target: 3037}}},                                                         // 3036 mqttSource
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3040}}},                                                                                     // 3037 mqttSource
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3039, Set: 296}}},                                                                         // 3038 mqttSource
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3041, Set: 297}}},                                                                         // 3039 mqttSource
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3038}, {Kind: Step, Target: 3041}}},                                                         // 3040 mqttSource
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3044}}},                                                                                     // 3041 mqttSource
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3043, Set: 298}}},                                                                         // 3042 mqttSource
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3045, Callee: 133}}},                                                                        // 3043 mqttSource
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3042}, {Kind: Step, Target: 3045}}},                                                         // 3044 mqttSource
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3046}}},                                                                                     // 3045 mqttSource
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3047, Set: 49}}},                                                                          // 3046 mqttSource
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3048, Callee: 236}}},                                                                        // 3047 mqttSource
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                                                      // 3048 mqttSource
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3050, Set: 125}}},                                                                         // 3049 zeromqSource
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3051, Callee: 301}}},                                                                        // 3050 zeromqSource
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3052, Set: 49}}},                                                                          // 3051 zeromqSource
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3053, Callee: 240}}},                                                                        // 3052 zeromqSource
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                                                      // 3053 zeromqSource
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3055, Set: 91}}},                                                                          // 3054 websocketsSource
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3056, Callee: 301}}},                                                                        // 3055 websocketsSource
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3057, Set: 49}}},                                                                          // 3056 websocketsSource
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3058, Callee: 240}}},                                                                        // 3057 websocketsSource
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                                                      // 3058 websocketsSource
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3060, Set: 62}}},                                                                          // 3059 syslogSource
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3061, Callee: 301}}},                                                                        // 3060 syslogSource
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3062, Set: 49}}},                                                                          // 3061 syslogSource
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3063, Callee: 240}}},                                                                        // 3062 syslogSource
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                                                      // 3063 syslogSource
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3065, Set: 86}}},                                                                          // 3064 clientSource
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3066, Set: 27}}},                                                                          // 3065 clientSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3067, Callee: 295}}},                                                                        // 3066 clientSource
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3068, Set: 49}}},                                                                          // 3067 clientSource
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3069, Set: 251}}},                                                                         // 3068 clientSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3070, Callee: 168}}},                                                                        // 3069 clientSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3071, Callee: 167}}},                                                                        // 3070 clientSource
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3072, Callee: 166}}},                                                                        // 3071 clientSource
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                                                      // 3072 clientSource
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3074, Set: 107}}},                                                                         // 3073 instances
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3075, Callee: 132}}},                                                                        // 3074 instances
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                                                      // 3075 instances
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3080, Callee: 237}}},                                                                        // 3076 logMode
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3080, Callee: 238}}},                                                                        // 3077 logMode
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3080, Callee: 239}}},                                                                        // 3078 logMode
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3076}, {Kind: Step, Target: 3077}, {Kind: Step, Target: 3078}}},                             // 3079 logMode
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                                                      // 3080 logMode
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3084, Callee: 235}}},                                                                        // 3081 mqttMode
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3084, Callee: 240}}},                                                                        // 3082 mqttMode
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3081}, {Kind: Step, Target: 3082}}},                                                         // 3083 mqttMode
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                                                      // 3084 mqttMode
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3086, Set: 251}}},                                                                         // 3085 ackParallel
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3087, Set: 253}}},                                                                         // 3086 ackParallel
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3088, Set: 68}}},                                                                          // 3087 ackParallel
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3089, Callee: 132}}},                                                                        // 3088 ackParallel
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3090, Set: 149}}},                                                                         // 3089 ackParallel
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3091, Set: 96}}},                                                                          // 3090 ackParallel
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3092, Callee: 134}}},                                                                        // 3091 ackParallel
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3093, Callee: 167}}},                                                                        // 3092 ackParallel
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3094, Callee: 166}}},                                                                        // 3093 ackParallel
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                                                      // 3094 ackParallel
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3096, Set: 251}}},                                                                         // 3095 ackSequential
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3097, Set: 252}}},                                                                         // 3096 ackSequential
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3098, Callee: 167}}},                                                                        // 3097 ackSequential
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3099, Callee: 166}}},                                                                        // 3098 ackSequential
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                                                      // 3099 ackSequential
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3101, Set: 299}}},                                                                         // 3100 noAckParallel
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3102, Set: 253}}},                                                                         // 3101 noAckParallel
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                                                      // 3102 noAckParallel
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3104, Set: 299}}},                                                                         // 3103 noAckSequential
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3105, Set: 252}}},                                                                         // 3104 noAckSequential
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                                                      // 3105 noAckSequential
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3107, Set: 65}}},                                                                          // 3106 quiesce
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3108, Set: 300}}},                                                                         // 3107 quiesce
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3109, Callee: 242}}},                                                                        // 3108 quiesce
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                                                      // 3109 quiesce
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3127, Set: 301}}},                                                                         // 3110 quiesceMode
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3112, Set: 302}}},                                                                         // 3111 quiesceMode
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3113, Set: 68}}},                                                                          // 3112 quiesceMode
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3114, Set: 233}}},                                                                         // 3113 quiesceMode
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3119, Callee: 136}}},                                                                        // 3114 quiesceMode
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3116, Set: 65}}},                                                                          // 3115 quiesceMode
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3117, Set: 303}}},                                                                         // 3116 quiesceMode
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3118, Set: 40}}},                                                                          // 3117 quiesceMode
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3120, Set: 304}}},                                                                         // 3118 quiesceMode
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3115}, {Kind: Step, Target: 3120}}},                                                         // 3119 quiesceMode
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3127}}},                                                                                     // 3120 quiesceMode
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3127, Set: 40}}},                                                                          // 3121 quiesceMode
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3123, Set: 305}}},                                                                         // 3122 quiesceMode
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3124, Set: 249}}},                                                                         // 3123 quiesceMode
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3125, Set: 306}}},                                                                         // 3124 quiesceMode
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3127, Callee: 134}}},                                                                        // 3125 quiesceMode
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3110}, {Kind: Step, Target: 3111}, {Kind: Step, Target: 3121}, {Kind: Step, Target: 3122}}}, // 3126 quiesceMode
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                                                      // 3127 quiesceMode
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3129, Set: 307}}},                                                                         // 3128 ingestorEntity
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3148, Set: 286}}},                                                                         // 3129 ingestorEntity
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3131, Set: 308}}},                                                                         // 3130 ingestorEntity
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3148, Set: 291}}},                                                                         // 3131 ingestorEntity
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3133, Set: 123}}},                                                                         // 3132 ingestorEntity
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3148, Set: 295}}},                                                                         // 3133 ingestorEntity
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3135, Set: 118}}},                                                                         // 3134 ingestorEntity
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3148, Set: 290}}},                                                                         // 3135 ingestorEntity
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3137, Set: 121}}},                                                                         // 3136 ingestorEntity
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3148, Set: 293}}},                                                                         // 3137 ingestorEntity
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3139, Set: 125}}},                                                                         // 3138 ingestorEntity
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3148, Set: 309}}},                                                                         // 3139 ingestorEntity
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3141, Set: 90}}},                                                                          // 3140 ingestorEntity
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3148, Set: 310}}},                                                                         // 3141 ingestorEntity
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3143, Set: 91}}},                                                                          // 3142 ingestorEntity
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3148, Set: 311}}},                                                                         // 3143 ingestorEntity
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3145, Set: 62}}},                                                                          // 3144 ingestorEntity
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3148, Set: 312}}},                                                                         // 3145 ingestorEntity
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3148, Set: 86}}},                                                                          // 3146 ingestorEntity
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3128}, {Kind: Step, Target: 3130}, {Kind: Step, Target: 3132}, {Kind: Step, Target: 3134}, {Kind: Step, Target: 3136}, {Kind: Step, Target: 3138}, {Kind: Step, Target: 3140}, {Kind: Step, Target: 3142}, {Kind: Step, Target: 3144}, {Kind: Step, Target: 3146}}}, // 3147 ingestorEntity
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                              // 3148 ingestorEntity
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3151, Callee: 243}}},                // 3149 alterIngestor
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3149}, {Kind: Step, Target: 3151}}}, // 3150 alterIngestor
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3152}}},                             // 3151 alterIngestor
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3153, Set: 158}}},                 // 3152 alterIngestor
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3154, Callee: 307}}},                // 3153 alterIngestor
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3159, Callee: 245}}},                // 3154 alterIngestor
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3156, Set: 29}}},                  // 3155 alterIngestor
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3158, Callee: 245}}},                // 3156 alterIngestor
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3155}}},                             // 3157 alterIngestor
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3161}}},                             // 3158 alterIngestor
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3157}, {Kind: Step, Target: 3160}}}, // 3159 alterIngestor
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                              // 3160 alterIngestor
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3159}}},                             // 3161 alterIngestor
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3163, Set: 16}}},                  // 3162 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3166, Set: 57}}},                  // 3163 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3167, Callee: 218}}},                // 3164 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3167, Callee: 233}}},                // 3165 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3164}, {Kind: Step, Target: 3165}}}, // 3166 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3197}}},                             // 3167 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3169, Set: 16}}},                  // 3168 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3170, Set: 139}}},                 // 3169 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3171, Set: 60}}},                  // 3170 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3197, Callee: 299}}},                // 3171 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3173, Set: 16}}},                  // 3172 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3197, Callee: 217}}},                // 3173 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3175, Set: 40}}},                  // 3174 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3197, Set: 116}}},                 // 3175 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3177, Set: 16}}},                  // 3176 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3178, Set: 234}}},                 // 3177 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3197, Callee: 152}}},                // 3178 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3180, Set: 40}}},                  // 3179 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3181, Set: 234}}},                 // 3180 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3197, Set: 170}}},                 // 3181 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3183, Set: 259}}},                 // 3182 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3184, Set: 260}}},                 // 3183 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3197, Callee: 173}}},                // 3184 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3186, Set: 40}}},                  // 3185 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3187, Set: 260}}},                 // 3186 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3188, Set: 42}}},                  // 3187 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3197, Callee: 306}}},                // 3188 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3190, Set: 16}}},                  // 3189 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3191, Set: 257}}},                 // 3190 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3192, Set: 254}}},                 // 3191 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3197, Set: 258}}},                 // 3192 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3194, Set: 16}}},                  // 3193 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3195, Set: 300}}},                 // 3194 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3197, Callee: 242}}},                // 3195 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3162}, {Kind: Step, Target: 3168}, {Kind: Step, Target: 3172}, {Kind: Step, Target: 3174}, {Kind: Step, Target: 3176}, {Kind: Step, Target: 3179}, {Kind: Step, Target: 3182}, {Kind: Step, Target: 3185}, {Kind: Step, Target: 3189}, {Kind: Step, Target: 3193}}}, // 3196 ingestorOperation
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                                                      // 3197 ingestorOperation
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3199, Set: 162}}},                                                                         // 3198 createEmitter
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3200, Callee: 291}}},                                                                        // 3199 createEmitter
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3201, Set: 57}}},                                                                          // 3200 createEmitter
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3205, Callee: 148}}},                                                                        // 3201 createEmitter
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3204, Callee: 154}}},                                                                        // 3202 createEmitter
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3202}}},                                                                                     // 3203 createEmitter
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3207}}},                                                                                     // 3204 createEmitter
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3203}, {Kind: Step, Target: 3206}}},                                                         // 3205 createEmitter
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3208}}},                                                                                     // 3206 createEmitter
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3205}}},                                                                                     // 3207 createEmitter
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3209, Set: 42}}},                                                                          // 3208 createEmitter
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3210, Callee: 247}}},                                                                        // 3209 createEmitter
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3211, Callee: 165}}},                                                                        // 3210 createEmitter
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3212, Callee: 169}}},                                                                        // 3211 createEmitter
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3213, Callee: 171}}},                                                                        // 3212 createEmitter
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                                                      // 3213 createEmitter
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3215, Callee: 248}}},                                                                        // 3214 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3216, Set: 70}}},                                                                          // 3215 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3217, Set: 60}}},                                                                          // 3216 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3218, Callee: 299}}},                                                                        // 3217 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3219, Callee: 157}}},                                                                        // 3218 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3241}}},                                                                                     // 3219 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3221, Callee: 267}}},                                                                        // 3220 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3222, Set: 49}}},                                                                          // 3221 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3224, Callee: 280}}},                                                                        // 3222 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3225, Callee: 152}}},                                                                        // 3223 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3223}, {Kind: Step, Target: 3225}}},                                                         // 3224 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3241}}},                                                                                     // 3225 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3232, Callee: 279}}},                                                                        // 3226 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3228, Set: 70}}},                                                                          // 3227 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3229, Set: 60}}},                                                                          // 3228 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3233, Callee: 299}}},                                                                        // 3229 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3231, Set: 190}}},                                                                         // 3230 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3233, Set: 313}}},                                                                         // 3231 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3227}, {Kind: Step, Target: 3230}}},                                                         // 3232 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3234}}},                                                                                     // 3233 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3235, Callee: 157}}},                                                                        // 3234 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3241}}},                                                                                     // 3235 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3237, Callee: 281}}},                                                                        // 3236 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3238, Callee: 157}}},                                                                        // 3237 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3239, Callee: 282}}},                                                                        // 3238 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3241}}},                                                                                     // 3239 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3214}, {Kind: Step, Target: 3220}, {Kind: Step, Target: 3226}, {Kind: Step, Target: 3236}}}, // 3240 emitTarget
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                                                      // 3241 emitTarget
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3253, Callee: 249}}},                                                                        // 3242 codecSink
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3253, Callee: 250}}},                                                                        // 3243 codecSink
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3253, Callee: 251}}},                                                                        // 3244 codecSink
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3253, Callee: 252}}},                                                                        // 3245 codecSink
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3253, Callee: 253}}},                                                                        // 3246 codecSink
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3253, Callee: 254}}},                                                                        // 3247 codecSink
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3253, Callee: 255}}},                                                                        // 3248 codecSink
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3253, Callee: 256}}},                                                                        // 3249 codecSink
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3253, Callee: 260}}},                                                                        // 3250 codecSink
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3253, Callee: 261}}},                                                                        // 3251 codecSink
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3242}, {Kind: Step, Target: 3243}, {Kind: Step, Target: 3244}, {Kind: Step, Target: 3245}, {Kind: Step, Target: 3246}, {Kind: Step, Target: 3247}, {Kind: Step, Target: 3248}, {Kind: Step, Target: 3249}, {Kind: Step, Target: 3250}, {Kind: Step, Target: 3251}}}, // 3252 codecSink
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                              // 3253 codecSink
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3255, Set: 117}}},                 // 3254 kafkaSink
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3256, Callee: 301}}},                // 3255 kafkaSink
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3257, Set: 286}}},                 // 3256 kafkaSink
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3258, Callee: 138}}},                // 3257 kafkaSink
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3259, Set: 49}}},                  // 3258 kafkaSink
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3260, Callee: 264}}},                // 3259 kafkaSink
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                              // 3260 kafkaSink
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3262, Set: 118}}},                 // 3261 natsSink
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3263, Callee: 301}}},                // 3262 natsSink
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3264, Set: 290}}},                 // 3263 natsSink
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3265, Callee: 138}}},                // 3264 natsSink
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3266, Set: 49}}},                  // 3265 natsSink
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3267, Callee: 266}}},                // 3266 natsSink
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                              // 3267 natsSink
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3269, Set: 119}}},                 // 3268 pulsarSink
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3270, Callee: 301}}},                // 3269 pulsarSink
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3271, Set: 286}}},                 // 3270 pulsarSink
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3272, Callee: 138}}},                // 3271 pulsarSink
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3273, Set: 49}}},                  // 3272 pulsarSink
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3274, Callee: 264}}},                // 3273 pulsarSink
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                              // 3274 pulsarSink
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3276, Set: 122}}},                 // 3275 rabbitmqSink
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3277, Callee: 301}}},                // 3276 rabbitmqSink
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3278, Set: 291}}},                 // 3277 rabbitmqSink
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3279, Callee: 138}}},                // 3278 rabbitmqSink
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3280, Set: 49}}},                  // 3279 rabbitmqSink
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3281, Callee: 264}}},                // 3280 rabbitmqSink
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                              // 3281 rabbitmqSink
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3283, Set: 123}}},                 // 3282 redisSink
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3284, Set: 294}}},                 // 3283 redisSink
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3285, Callee: 301}}},                // 3284 redisSink
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3286, Set: 295}}},                 // 3285 redisSink
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3287, Callee: 138}}},                // 3286 redisSink
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3288, Set: 49}}},                  // 3287 redisSink
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3289, Callee: 262}}},                // 3288 redisSink
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                              // 3289 redisSink
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3291, Set: 124}}},                 // 3290 mqttSink
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3292, Callee: 301}}},                // 3291 mqttSink
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3293, Set: 286}}},                 // 3292 mqttSink
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3294, Callee: 138}}},                // 3293 mqttSink
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3295, Set: 49}}},                  // 3294 mqttSink
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3296, Callee: 265}}},                // 3295 mqttSink
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                              // 3296 mqttSink
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3298, Set: 125}}},                 // 3297 zeromqSink
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3299, Callee: 301}}},                // 3298 zeromqSink
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3300, Set: 49}}},                  // 3299 zeromqSink
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3301, Callee: 262}}},                // 3300 zeromqSink
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                              // 3301 zeromqSink
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3303, Set: 126}}},                 // 3302 sqsSink
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3304, Callee: 301}}},                // 3303 sqsSink
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3305, Set: 291}}},                 // 3304 sqsSink
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3307, Callee: 259}}},                // 3305 sqsSink
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3308, Callee: 257}}},                // 3306 sqsSink
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3306}, {Kind: Step, Target: 3308}}}, // 3307 sqsSink
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3309}}},                             // 3308 sqsSink
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3310, Set: 49}}},                  // 3309 sqsSink
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3311, Callee: 258}}},                // 3310 sqsSink
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                              // 3311 sqsSink
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3313, Set: 314}}},                 // 3312 fifoGroup
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3317, Set: 289}}},                 // 3313 fifoGroup
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3315, Set: 57}}},                  // 3314 fifoGroup
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3318, Set: 105}}},                 // 3315 fifoGroup
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3318, Callee: 113}}},                // 3316 fifoGroup
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3314}, {Kind: Step, Target: 3316}}}, // 3317 fifoGroup
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                              // 3318 fifoGroup
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3320, Set: 315}}},                 // 3319 sqsSinkMode
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3321, Callee: 166}}},                // 3320 sqsSinkMode
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                              // 3321 sqsSinkMode
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3327, Callee: 144}}},                // 3322 sqsQueue
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3324, Set: 228}}},                 // 3323 sqsQueue
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3326, Callee: 144}}},                // 3324 sqsQueue
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3323}}},                             // 3325 sqsQueue
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3329}}},                             // 3326 sqsQueue
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3325}, {Kind: Step, Target: 3328}}}, // 3327 sqsQueue
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3332}}},                             // 3328 sqsQueue
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3327}}},                             // 3329 sqsQueue
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3331, Set: 217}}},                 // 3330 sqsQueue
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3333, Set: 314}}},                 // 3331 sqsQueue
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3330}, {Kind: Step, Target: 3333}}}, // 3332 sqsQueue
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3336}}},                             // 3333 sqsQueue
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3336, Set: 20}}},                  // 3334 sqsQueue
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3322}, {Kind: Step, Target: 3334}}}, // 3335 sqsQueue
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                              // 3336 sqsQueue
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3338, Set: 120}}},                 // 3337 sentrySink
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3339, Callee: 301}}},                // 3338 sentrySink
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3340, Set: 49}}},                  // 3339 sentrySink
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3341, Callee: 280}}},                // 3340 sentrySink
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                              // 3341 sentrySink
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3343, Set: 62}}},                  // 3342 syslogSink
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3344, Callee: 301}}},                // 3343 syslogSink
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3345, Set: 49}}},                  // 3344 syslogSink
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3346, Callee: 262}}},                // 3345 syslogSink
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                              // 3346 syslogSink
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3348, Set: 299}}},                 // 3347 noAckMode
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3349, Callee: 166}}},                // 3348 noAckMode
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                              // 3349 noAckMode
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3351, Set: 251}}},                 // 3350 ackMode
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3352, Callee: 168}}},                // 3351 ackMode
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3353, Callee: 167}}},                // 3352 ackMode
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3354, Callee: 166}}},                // 3353 ackMode
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                              // 3354 ackMode
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3358, Callee: 262}}},                // 3355 brokerMode
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3358, Callee: 263}}},                // 3356 brokerMode
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3355}, {Kind: Step, Target: 3356}}}, // 3357 brokerMode
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                              // 3358 brokerMode
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3360, Set: 298}}},                 // 3359 mqttSinkMode
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3363, Callee: 133}}},                // 3360 mqttSinkMode
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3364, Callee: 166}}},                // 3361 mqttSinkMode
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3364, Callee: 263}}},                // 3362 mqttSinkMode
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3361}, {Kind: Step, Target: 3362}}}, // 3363 mqttSinkMode
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                              // 3364 mqttSinkMode
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3369, Callee: 262}}},                // 3365 natsSinkMode
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3367, Set: 316}}},                 // 3366 natsSinkMode
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3369, Callee: 263}}},                // 3367 natsSinkMode
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3365}, {Kind: Step, Target: 3366}}}, // 3368 natsSinkMode
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                              // 3369 natsSinkMode
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3376, Callee: 268}}},                // 3370 rowSink
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3376, Callee: 269}}},                // 3371 rowSink
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3376, Callee: 270}}},                // 3372 rowSink
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3376, Callee: 271}}},                // 3373 rowSink
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3376, Callee: 272}}},                // 3374 rowSink
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3370}, {Kind: Step, Target: 3371}, {Kind: Step, Target: 3372}, {Kind: Step, Target: 3373}, {Kind: Step, Target: 3374}}}, // 3375 rowSink
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                                                      // 3376 rowSink
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3378, Set: 131}}},                                                                         // 3377 clickhouseSink
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3379, Callee: 301}}},                                                                        // 3378 clickhouseSink
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3380, Set: 317}}},                                                                         // 3379 clickhouseSink
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3381, Set: 42}}},                                                                          // 3380 clickhouseSink
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3382, Set: 318}}},                                                                         // 3381 clickhouseSink
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3383, Callee: 138}}},                                                                        // 3382 clickhouseSink
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3384, Callee: 274}}},                                                                        // 3383 clickhouseSink
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3385, Callee: 277}}},                                                                        // 3384 clickhouseSink
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                                                      // 3385 clickhouseSink
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3387, Set: 132}}},                                                                         // 3386 postgresSink
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3388, Callee: 301}}},                                                                        // 3387 postgresSink
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3389, Set: 317}}},                                                                         // 3388 postgresSink
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3390, Set: 42}}},                                                                          // 3389 postgresSink
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3391, Set: 318}}},                                                                         // 3390 postgresSink
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3392, Callee: 138}}},                                                                        // 3391 postgresSink
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3399, Callee: 274}}},                                                                        // 3392 postgresSink
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3394, Set: 65}}},                                                                          // 3393 postgresSink
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3396, Set: 319}}},                                                                         // 3394 postgresSink
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3397, Callee: 276}}},                                                                        // 3395 postgresSink
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3395}, {Kind: Step, Target: 3397}}},                                                         // 3396 postgresSink
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3398}}},                                                                                     // 3397 postgresSink
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3400, Callee: 273}}},                                                                        // 3398 postgresSink
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3393}, {Kind: Step, Target: 3400}}},                                                         // 3399 postgresSink
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3401}}},                                                                                     // 3400 postgresSink
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3402, Callee: 277}}},                                                                        // 3401 postgresSink
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                                                      // 3402 postgresSink
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3404, Set: 133}}},                                                                         // 3403 mysqlSink
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3405, Callee: 301}}},                                                                        // 3404 mysqlSink
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3406, Set: 317}}},                                                                         // 3405 mysqlSink
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3407, Set: 42}}},                                                                          // 3406 mysqlSink
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3408, Set: 318}}},                                                                         // 3407 mysqlSink
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3409, Callee: 138}}},                                                                        // 3408 mysqlSink
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3413, Callee: 274}}},                                                                        // 3409 mysqlSink
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3411, Set: 65}}},                                                                          // 3410 mysqlSink
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3412, Set: 319}}},                                                                         // 3411 mysqlSink
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3414, Callee: 273}}},                                                                        // 3412 mysqlSink
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3410}, {Kind: Step, Target: 3414}}},                                                         // 3413 mysqlSink
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3415}}},                                                                                     // 3414 mysqlSink
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3416, Callee: 277}}},                                                                        // 3415 mysqlSink
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                                                      // 3416 mysqlSink
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3418, Set: 134}}},                                                                         // 3417 mongodbSink
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3419, Callee: 301}}},                                                                        // 3418 mongodbSink
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3420, Set: 317}}},                                                                         // 3419 mongodbSink
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3421, Set: 42}}},                                                                          // 3420 mongodbSink
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3422, Set: 320}}},                                                                         // 3421 mongodbSink
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3423, Callee: 138}}},                                                                        // 3422 mongodbSink
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3429, Callee: 274}}},                                                                        // 3423 mongodbSink
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3425, Set: 65}}},                                                                          // 3424 mongodbSink
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3426, Set: 319}}},                                                                         // 3425 mongodbSink
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3427, Callee: 276}}},                                                                        // 3426 mongodbSink
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3428, Callee: 273}}},                                                                        // 3427 mongodbSink
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3430}}},                                                                                     // 3428 mongodbSink
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3424}, {Kind: Step, Target: 3430}}},                                                         // 3429 mongodbSink
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3431}}},                                                                                     // 3430 mongodbSink
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3432, Callee: 277}}},                                                                        // 3431 mongodbSink
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                                                      // 3432 mongodbSink
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3434, Set: 321}}},                                                                         // 3433 icebergSink
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3435, Set: 65}}},                                                                          // 3434 icebergSink
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3436, Set: 322}}},                                                                         // 3435 icebergSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3437, Callee: 301}}},                                                                        // 3436 icebergSink
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3438, Set: 318}}},                                                                         // 3437 icebergSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3439, Callee: 138}}},                                                                        // 3438 icebergSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3440, Callee: 274}}},                                                                        // 3439 icebergSink
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3441, Set: 323}}},                                                                         // 3440 icebergSink
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3442, Set: 20}}},                                                                          // 3441 icebergSink
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3443, Set: 324}}},                                                                         // 3442 icebergSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3444, Callee: 301}}},                                                                        // 3443 icebergSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3445, Callee: 278}}},                                                                        // 3444 icebergSink
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                                                      // 3445 icebergSink
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3447, Set: 325}}},                                                                         // 3446 conflictAction
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3448, Set: 326}}},                                                                         // 3447 conflictAction
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                                                      // 3448 conflictAction
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3450, Set: 285}}},                                                                         // 3449 valuesMap
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3451, Set: 230}}},                                                                         // 3450 valuesMap
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3456, Callee: 275}}},                                                                        // 3451 valuesMap
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3453, Set: 29}}},                                                                          // 3452 valuesMap
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3455, Callee: 275}}},                                                                        // 3453 valuesMap
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3452}}},                                                                                     // 3454 valuesMap
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3458}}},                                                                                     // 3455 valuesMap
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3454}, {Kind: Step, Target: 3457}}},                                                         // 3456 valuesMap
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3460}}},                                                                                     // 3457 valuesMap
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3456}}},                                                                                     // 3458 valuesMap
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3461, Set: 29}}},                                                                          // 3459 valuesMap
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3459}, {Kind: Step, Target: 3461}}},                                                         // 3460 valuesMap
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3462}}},                                                                                     // 3461 valuesMap
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3463, Set: 231}}},                                                                         // 3462 valuesMap
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                                                      // 3463 valuesMap
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3465, Set: 20}}},                                                                          // 3464 valueItem
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3466, Set: 171}}},                                                                         // 3465 valueItem
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3467, Callee: 113}}},                                                                        // 3466 valueItem
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                                                      // 3467 valueItem
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3469, Set: 28}}},                                                                          // 3468 conflictTarget
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3474, Set: 20}}},                                                                          // 3469 conflictTarget
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3471, Set: 29}}},                                                                          // 3470 conflictTarget
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3473, Set: 20}}},                                                                          // 3471 conflictTarget
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3470}}},                                                                                     // 3472 conflictTarget
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3476}}},                                                                                     // 3473 conflictTarget
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3472}, {Kind: Step, Target: 3475}}},                                                         // 3474 conflictTarget
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3478}}},                                                                                     // 3475 conflictTarget
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3474}}},                                                                                     // 3476 conflictTarget
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3479, Set: 29}}},                                                                          // 3477 conflictTarget
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3477}, {Kind: Step, Target: 3479}}},                                                         // 3478 conflictTarget
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3480}}},                                                                                     // 3479 conflictTarget
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3481, Set: 30}}},                                                                          // 3480 conflictTarget
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                                                      // 3481 conflictTarget
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3483, Set: 6}}},                                                                           // 3482 maxBatch
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3484, Set: 68}}},                                                                          // 3483 maxBatch
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3485, Set: 149}}},                                                                         // 3484 maxBatch
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3486, Callee: 132}}},                                                                        // 3485 maxBatch
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                                                      // 3486 maxBatch
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3488, Set: 187}}},                                                                         // 3487 commitPolicy
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3489, Set: 247}}},                                                                         // 3488 commitPolicy
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3490, Callee: 134}}},                                                                        // 3489 commitPolicy
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3491, Set: 68}}},                                                                          // 3490 commitPolicy
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3492, Set: 233}}},                                                                         // 3491 commitPolicy
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3493, Callee: 136}}},                                                                        // 3492 commitPolicy
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                                                      // 3493 commitPolicy
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3495, Set: 90}}},                                                                          // 3494 httpSink
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3496, Callee: 301}}},                                                                        // 3495 httpSink
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3497, Set: 327}}},                                                                         // 3496 httpSink
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3498, Callee: 113}}},                                                                        // 3497 httpSink
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3499, Set: 89}}},                                                                          // 3498 httpSink
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3500, Callee: 113}}},                                                                        // 3499 httpSink
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3501, Set: 49}}},                                                                          // 3500 httpSink
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3502, Callee: 280}}},                                                                        // 3501 httpSink
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                                                      // 3502 httpSink
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3504, Set: 251}}},                                                                         // 3503 requestMode
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3505, Callee: 166}}},                                                                        // 3504 requestMode
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                                                      // 3505 requestMode
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3507, Set: 86}}},                                                                          // 3506 clientSink
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3508, Set: 27}}},                                                                          // 3507 clientSink
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3509, Callee: 295}}},                                                                        // 3508 clientSink
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3510, Set: 49}}},                                                                          // 3509 clientSink
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3511, Callee: 263}}},                                                                        // 3510 clientSink
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                                                      // 3511 clientSink
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3513, Set: 149}}},                                                                         // 3512 clientBatch
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3514, Set: 68}}},                                                                          // 3513 clientBatch
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3515, Set: 264}}},                                                                         // 3514 clientBatch
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3516, Callee: 132}}},                                                                        // 3515 clientBatch
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3517, Set: 68}}},                                                                          // 3516 clientBatch
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3518, Set: 233}}},                                                                         // 3517 clientBatch
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3519, Callee: 136}}},                                                                        // 3518 clientBatch
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                                                      // 3519 clientBatch
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3521, Set: 162}}},                                                                         // 3520 alterEmitter
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3522, Callee: 317}}},                                                                        // 3521 alterEmitter
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3527, Callee: 284}}},                                                                        // 3522 alterEmitter
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3524, Set: 29}}},                                                                          // 3523 alterEmitter
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3526, Callee: 284}}},                                                                        // 3524 alterEmitter
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3523}}},                                                                                     // 3525 alterEmitter
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3529}}},                                                                                     // 3526 alterEmitter
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3525}, {Kind: Step, Target: 3528}}},                                                         // 3527 alterEmitter
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3531}}},                                                                                     // 3528 alterEmitter
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3527}}},                                                                                     // 3529 alterEmitter
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3532, Set: 328}}},                                                                         // 3530 alterEmitter
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3530}, {Kind: Step, Target: 3532}}},                                                         // 3531 alterEmitter
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                                                      // 3532 alterEmitter
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3562, Callee: 183}}},                                                                        // 3533 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3535, Set: 16}}},                                                                          // 3534 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3543, Set: 42}}},                                                                          // 3535 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3544, Callee: 248}}},                                                                        // 3536 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3538, Callee: 267}}},                                                                        // 3537 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3539, Set: 49}}},                                                                          // 3538 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3540, Callee: 280}}},                                                                        // 3539 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3544}}},                                                                                     // 3540 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3544, Callee: 279}}},                                                                        // 3541 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3544, Callee: 281}}},                                                                        // 3542 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3536}, {Kind: Step, Target: 3537}, {Kind: Step, Target: 3541}, {Kind: Step, Target: 3542}}}, // 3543 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3562}}},                                                                                     // 3544 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3546, Set: 16}}},                                                                          // 3545 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3547, Set: 49}}},                                                                          // 3546 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3562, Callee: 285}}},                                                                        // 3547 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3549, Set: 16}}},                                                                          // 3548 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3550, Set: 86}}},                                                                          // 3549 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3562, Callee: 301}}},                                                                        // 3550 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3552, Set: 16}}},                                                                          // 3551 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3553, Set: 70}}},                                                                          // 3552 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3554, Set: 60}}},                                                                          // 3553 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3562, Callee: 299}}},                                                                        // 3554 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3556, Set: 40}}},                                                                          // 3555 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 70}}},                                                                          // 3556 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3558, Set: 16}}},                                                                          // 3557 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3562, Callee: 165}}},                                                                        // 3558 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3560, Set: 16}}},                                                                          // 3559 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3562, Callee: 278}}},                                                                        // 3560 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3533}, {Kind: Step, Target: 3534}, {Kind: Step, Target: 3545}, {Kind: Step, Target: 3548}, {Kind: Step, Target: 3551}, {Kind: Step, Target: 3555}, {Kind: Step, Target: 3557}, {Kind: Step, Target: 3559}}}, // 3561 emitterOperation
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},               // 3562 emitterOperation
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3570, Callee: 264}}}, // 3563 anySinkMode
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3570, Callee: 265}}}, // 3564 anySinkMode
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3566, Set: 316}}},  // 3565 anySinkMode
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3570, Callee: 263}}}, // 3566 anySinkMode
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3570, Callee: 258}}}, // 3567 anySinkMode
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3570, Callee: 280}}}, // 3568 anySinkMode
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3563}, {Kind: Step, Target: 3564}, {Kind: Step, Target: 3565}, {Kind: Step, Target: 3567}, {Kind: Step, Target: 3568}}}, // 3569 anySinkMode
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},               // 3570 anySinkMode
	{Rule: 286, Edges: []Edge{{Kind: Refuse, Target: 3572, Set: 329}}},  // 3571 word
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},               // 3572 word
	{Rule: 287, Edges: []Edge{{Kind: Refuse, Target: 3574, Set: 329}}},  // 3573 name
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},               // 3574 name
	{Rule: 288, Edges: []Edge{{Kind: Refuse, Target: 3576, Set: 330}}},  // 3575 relayName
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},               // 3576 relayName
	{Rule: 289, Edges: []Edge{{Kind: Refuse, Target: 3578, Set: 331}}},  // 3577 ident
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},               // 3578 ident
	{Rule: 290, Edges: []Edge{{Kind: Refuse, Target: 3580, Set: 332}}},  // 3579 instantWord
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},               // 3580 instantWord
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3582, Callee: 287}}}, // 3581 freshName
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},               // 3582 freshName
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3584, Callee: 288}}}, // 3583 freshRelay
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},               // 3584 freshRelay
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3586, Callee: 287}}}, // 3585 freshField
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},               // 3586 freshField
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3588, Callee: 287}}}, // 3587 field
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},               // 3588 field
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3590, Callee: 287}}}, // 3589 schemaRef
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},               // 3590 schemaRef
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3592, Callee: 287}}}, // 3591 jsonWireSchemaRef
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},               // 3592 jsonWireSchemaRef
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 3594, Callee: 287}}}, // 3593 cborWireSchemaRef
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},               // 3594 cborWireSchemaRef
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 3596, Callee: 287}}}, // 3595 avroWireSchemaRef
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},               // 3596 avroWireSchemaRef
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 3598, Callee: 287}}}, // 3597 codecRef
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},               // 3598 codecRef
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 3600, Callee: 287}}}, // 3599 resourceRef
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},               // 3600 resourceRef
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 3602, Callee: 287}}}, // 3601 clientRef
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},               // 3602 clientRef
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 3604, Callee: 287}}}, // 3603 vhostRef
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},               // 3604 vhostRef
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 3606, Callee: 287}}}, // 3605 endpointRef
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},               // 3606 endpointRef
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 3608, Callee: 287}}}, // 3607 signalingRef
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},               // 3608 signalingRef
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 3610, Callee: 287}}}, // 3609 branchRef
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},               // 3610 branchRef
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 3612, Callee: 288}}}, // 3611 relayRef
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},               // 3612 relayRef
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 3614, Callee: 287}}}, // 3613 ingestorRef
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},               // 3614 ingestorRef
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 3616, Callee: 287}}}, // 3615 reingestorRef
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},               // 3616 reingestorRef
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3618, Callee: 287}}}, // 3617 junctionRef
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},               // 3618 junctionRef
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 3620, Callee: 287}}}, // 3619 deduplicatorRef
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},               // 3620 deduplicatorRef
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 3622, Callee: 287}}}, // 3621 reordererRef
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},               // 3622 reordererRef
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 3624, Callee: 287}}}, // 3623 windowRef
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},               // 3624 windowRef
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 3626, Callee: 287}}}, // 3625 correlatorRef
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},               // 3626 correlatorRef
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 3628, Callee: 287}}}, // 3627 inferencerRef
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},               // 3628 inferencerRef
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 3630, Callee: 287}}}, // 3629 wasmRef
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},               // 3630 wasmRef
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 3632, Callee: 287}}}, // 3631 generatorRef
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},               // 3632 generatorRef
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 3634, Callee: 287}}}, // 3633 emitterRef
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},               // 3634 emitterRef
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 3636, Callee: 287}}}, // 3635 placementRef
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},               // 3636 placementRef
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 3638, Callee: 287}}}, // 3637 hashMapRef
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},               // 3638 hashMapRef
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 3640, Callee: 287}}}, // 3639 udfRef
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},               // 3640 udfRef
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 3642, Callee: 287}}}, // 3641 nodeMember
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},               // 3642 nodeMember
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 3644, Callee: 287}}}, // 3643 domainRef
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},               // 3644 domainRef
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 3646, Callee: 287}}}, // 3645 subscriptionRef
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},               // 3646 subscriptionRef
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 3648, Callee: 142}}}, // 3647 nodeRef
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},               // 3648 nodeRef
	{Rule: 324}, // 3649 nodeRef
}
