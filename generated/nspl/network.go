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
	NsplParserRULE_relocate:              226,
	NsplParserRULE_relocation:            228,
	NsplParserRULE_members:               230,
	NsplParserRULE_preferences:           232,
	NsplParserRULE_member:                234,
	NsplParserRULE_useDomain:             236,
	NsplParserRULE_listDomains:           238,
	NsplParserRULE_begin:                 240,
	NsplParserRULE_commit:                242,
	NsplParserRULE_revert:                244,
	NsplParserRULE_attachTransaction:     246,
	NsplParserRULE_backup:                248,
	NsplParserRULE_restore:               250,
	NsplParserRULE_restoreOptions:        252,
	NsplParserRULE_expr:                  254,
	NsplParserRULE_primary:               256,
	NsplParserRULE_literal:               258,
	NsplParserRULE_udfCall:               260,
	NsplParserRULE_call:                  262,
	NsplParserRULE_functionName:          264,
	NsplParserRULE_arguments:             266,
	NsplParserRULE_array:                 268,
	NsplParserRULE_ifExpr:                270,
	NsplParserRULE_caseExpr:              272,
	NsplParserRULE_caseOperand:           274,
	NsplParserRULE_whenArm:               276,
	NsplParserRULE_fieldRef:              278,
	NsplParserRULE_stateRef:              280,
	NsplParserRULE_fieldName:             282,
	NsplParserRULE_scope:                 284,
	NsplParserRULE_castType:              286,
	NsplParserRULE_ifNotExists:           288,
	NsplParserRULE_ifExists:              290,
	NsplParserRULE_orReplace:             292,
	NsplParserRULE_attachment:            294,
	NsplParserRULE_count:                 296,
	NsplParserRULE_unsigned:              298,
	NsplParserRULE_duration:              300,
	NsplParserRULE_durationUnit:          302,
	NsplParserRULE_byteSize:              304,
	NsplParserRULE_byteUnit:              306,
	NsplParserRULE_externalName:          308,
	NsplParserRULE_literalValue:          310,
	NsplParserRULE_resourceBinding:       312,
	NsplParserRULE_versionSelector:       314,
	NsplParserRULE_hostName:              316,
	NsplParserRULE_hostLabel:             318,
	NsplParserRULE_hostAtom:              320,
	NsplParserRULE_configBlock:           322,
	NsplParserRULE_configEntry:           324,
	NsplParserRULE_configValue:           326,
	NsplParserRULE_inputs:                328,
	NsplParserRULE_input:                 330,
	NsplParserRULE_collect:               332,
	NsplParserRULE_filter:                334,
	NsplParserRULE_whereClause:           336,
	NsplParserRULE_branching:             338,
	NsplParserRULE_stateDependency:       340,
	NsplParserRULE_statePolicy:           342,
	NsplParserRULE_defaultSet:            344,
	NsplParserRULE_construction:          346,
	NsplParserRULE_inherit:               348,
	NsplParserRULE_inheritItem:           350,
	NsplParserRULE_setClause:             352,
	NsplParserRULE_assignment:            354,
	NsplParserRULE_setTarget:             356,
	NsplParserRULE_invokeClause:          358,
	NsplParserRULE_invocation:            360,
	NsplParserRULE_flush:                 362,
	NsplParserRULE_retry:                 364,
	NsplParserRULE_ackTimeout:            366,
	NsplParserRULE_ackWindow:             368,
	NsplParserRULE_messageError:          370,
	NsplParserRULE_errorSet:              372,
	NsplParserRULE_generalError:          374,
	NsplParserRULE_route:                 376,
	NsplParserRULE_entryRoute:            378,
	NsplParserRULE_entryBranch:           380,
	NsplParserRULE_branchSet:             382,
	NsplParserRULE_setRoute:              384,
	NsplParserRULE_windowRoute:           386,
	NsplParserRULE_wasmRoute:             388,
	NsplParserRULE_createReingestor:      390,
	NsplParserRULE_alterReingestor:       392,
	NsplParserRULE_reingestorOperation:   394,
	NsplParserRULE_nodeOperation:         396,
	NsplParserRULE_inputOperation:        398,
	NsplParserRULE_createJunction:        400,
	NsplParserRULE_unnest:                402,
	NsplParserRULE_unnestedList:          404,
	NsplParserRULE_createDeduplicator:    406,
	NsplParserRULE_deduplicateOn:         408,
	NsplParserRULE_maxTime:               410,
	NsplParserRULE_createReorderer:       412,
	NsplParserRULE_orderBy:               414,
	NsplParserRULE_processorOperation:    416,
	NsplParserRULE_alterJunction:         418,
	NsplParserRULE_alterDeduplicator:     420,
	NsplParserRULE_deduplicatorOperation: 422,
	NsplParserRULE_alterReorderer:        424,
	NsplParserRULE_reordererOperation:    426,
	NsplParserRULE_createWindow:          428,
	NsplParserRULE_windowExtent:          430,
	NsplParserRULE_windowAlignment:       432,
	NsplParserRULE_windowOffset:          434,
	NsplParserRULE_windowLateness:        436,
	NsplParserRULE_windowBounds:          438,
	NsplParserRULE_messageBound:          440,
	NsplParserRULE_durationBound:         442,
	NsplParserRULE_createCorrelator:      444,
	NsplParserRULE_timeoutAction:         446,
	NsplParserRULE_createInferencer:      448,
	NsplParserRULE_tensorInput:           450,
	NsplParserRULE_tensorDeclaration:     452,
	NsplParserRULE_tensorDimension:       454,
	NsplParserRULE_createWasm:            456,
	NsplParserRULE_resetWasm:             458,
	NsplParserRULE_branchValue:           460,
	NsplParserRULE_signedLiteral:         462,
	NsplParserRULE_number:                464,
	NsplParserRULE_createGenerator:       466,
	NsplParserRULE_alterGenerator:        468,
	NsplParserRULE_generatorOperation:    470,
	NsplParserRULE_createIngestor:        472,
	NsplParserRULE_ingestError:           474,
	NsplParserRULE_generalRoute:          476,
	NsplParserRULE_ingestOrigin:          478,
	NsplParserRULE_timestamp:             480,
	NsplParserRULE_ingestSource:          482,
	NsplParserRULE_kafkaSource:           484,
	NsplParserRULE_tombstoneRule:         486,
	NsplParserRULE_kafkaOffset:           488,
	NsplParserRULE_natsSource:            490,
	NsplParserRULE_endpointSource:        492,
	NsplParserRULE_httpSource:            494,
	NsplParserRULE_prometheusSource:      496,
	NsplParserRULE_pulsarSource:          498,
	NsplParserRULE_rabbitmqSource:        500,
	NsplParserRULE_sqsSource:             502,
	NsplParserRULE_redisSource:           504,
	NsplParserRULE_mqttSource:            506,
	NsplParserRULE_zeromqSource:          508,
	NsplParserRULE_websocketsSource:      510,
	NsplParserRULE_syslogSource:          512,
	NsplParserRULE_clientSource:          514,
	NsplParserRULE_instances:             516,
	NsplParserRULE_logMode:               518,
	NsplParserRULE_mqttMode:              520,
	NsplParserRULE_ackParallel:           522,
	NsplParserRULE_ackSequential:         524,
	NsplParserRULE_noAckParallel:         526,
	NsplParserRULE_noAckSequential:       528,
	NsplParserRULE_quiesce:               530,
	NsplParserRULE_quiesceMode:           532,
	NsplParserRULE_ingestorEntity:        534,
	NsplParserRULE_alterIngestor:         536,
	NsplParserRULE_ingestorOperation:     538,
	NsplParserRULE_createEmitter:         540,
	NsplParserRULE_emitTarget:            542,
	NsplParserRULE_codecSink:             544,
	NsplParserRULE_kafkaSink:             546,
	NsplParserRULE_natsSink:              548,
	NsplParserRULE_pulsarSink:            550,
	NsplParserRULE_rabbitmqSink:          552,
	NsplParserRULE_redisSink:             554,
	NsplParserRULE_mqttSink:              556,
	NsplParserRULE_zeromqSink:            558,
	NsplParserRULE_sqsSink:               560,
	NsplParserRULE_fifoGroup:             562,
	NsplParserRULE_sqsSinkMode:           564,
	NsplParserRULE_sqsQueue:              566,
	NsplParserRULE_sentrySink:            568,
	NsplParserRULE_syslogSink:            570,
	NsplParserRULE_noAckMode:             572,
	NsplParserRULE_ackMode:               574,
	NsplParserRULE_brokerMode:            576,
	NsplParserRULE_mqttSinkMode:          578,
	NsplParserRULE_natsSinkMode:          580,
	NsplParserRULE_rowSink:               582,
	NsplParserRULE_clickhouseSink:        584,
	NsplParserRULE_postgresSink:          586,
	NsplParserRULE_mysqlSink:             588,
	NsplParserRULE_mongodbSink:           590,
	NsplParserRULE_icebergSink:           592,
	NsplParserRULE_conflictAction:        594,
	NsplParserRULE_valuesMap:             596,
	NsplParserRULE_valueItem:             598,
	NsplParserRULE_conflictTarget:        600,
	NsplParserRULE_maxBatch:              602,
	NsplParserRULE_commitPolicy:          604,
	NsplParserRULE_httpSink:              606,
	NsplParserRULE_requestMode:           608,
	NsplParserRULE_clientSink:            610,
	NsplParserRULE_clientBatch:           612,
	NsplParserRULE_alterEmitter:          614,
	NsplParserRULE_emitterOperation:      616,
	NsplParserRULE_anySinkMode:           618,
	NsplParserRULE_word:                  620,
	NsplParserRULE_name:                  622,
	NsplParserRULE_relayName:             624,
	NsplParserRULE_ident:                 626,
	NsplParserRULE_instantWord:           628,
	NsplParserRULE_freshName:             630,
	NsplParserRULE_freshRelay:            632,
	NsplParserRULE_freshField:            634,
	NsplParserRULE_field:                 636,
	NsplParserRULE_schemaRef:             638,
	NsplParserRULE_jsonWireSchemaRef:     640,
	NsplParserRULE_cborWireSchemaRef:     642,
	NsplParserRULE_avroWireSchemaRef:     644,
	NsplParserRULE_codecRef:              646,
	NsplParserRULE_resourceRef:           648,
	NsplParserRULE_clientRef:             650,
	NsplParserRULE_vhostRef:              652,
	NsplParserRULE_endpointRef:           654,
	NsplParserRULE_signalingRef:          656,
	NsplParserRULE_branchRef:             658,
	NsplParserRULE_relayRef:              660,
	NsplParserRULE_ingestorRef:           662,
	NsplParserRULE_reingestorRef:         664,
	NsplParserRULE_junctionRef:           666,
	NsplParserRULE_deduplicatorRef:       668,
	NsplParserRULE_reordererRef:          670,
	NsplParserRULE_windowRef:             672,
	NsplParserRULE_correlatorRef:         674,
	NsplParserRULE_inferencerRef:         676,
	NsplParserRULE_wasmRef:               678,
	NsplParserRULE_generatorRef:          680,
	NsplParserRULE_emitterRef:            682,
	NsplParserRULE_placementRef:          684,
	NsplParserRULE_hashMapRef:            686,
	NsplParserRULE_udfRef:                688,
	NsplParserRULE_nodeMember:            690,
	NsplParserRULE_domainRef:             692,
	NsplParserRULE_userRef:               694,
	NsplParserRULE_tokenRef:              696,
	NsplParserRULE_subscriptionRef:       698,
	NsplParserRULE_nodeRef:               700,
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
	{{374, 374}},                         // 20
	{{249, 249}},                         // 21
	{{199, 199}},                         // 22
	{{373, 373}},                         // 23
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
	{{382, 382}},                         // 40
	{{384, 384}},                         // 41
	{{383, 383}},                         // 42
	{{172, 172}},                         // 43
	{{223, 223}},                         // 44
	{{9, 9}},                             // 45
	{{393, 393}},                         // 46
	{{392, 392}},                         // 47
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
	{{390, 390}},                       // 182
	{{330, 330}},                       // 183
	{{309, 309}},                       // 184
	{{130, 130}, {329, 329}},           // 185
	{{45, 45}},                         // 186
	{{161, 161}},                       // 187
	{{267, 267}},                       // 188
	{{64, 64}},                         // 189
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
	{{162, 162}, {389, 389}},           // 212
	{{397, 399}},                       // 213
	{{389, 389}, {396, 396}},           // 214
	{{390, 395}},                       // 215
	{{7, 7}},                           // 216
	{{173, 173}},                       // 217
	{{85, 85}, {166, 166}, {257, 257}, {373, 374}}, // 218
	{{386, 386}}, // 219
	{{397, 397}}, // 220
	{{380, 380}}, // 221
	{{381, 381}}, // 222
	{{111, 111}}, // 223
	{{354, 354}}, // 224
	{{355, 355}}, // 225
	{{356, 356}}, // 226
	{{352, 352}}, // 227
	{{353, 353}}, // 228
	{{388, 388}}, // 229
	{{360, 360}}, // 230
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {357, 359}}, // 231
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {361, 371}},   // 232
	{{162, 162}},                         // 233
	{{81, 81}},                           // 234
	{{207, 207}},                         // 235
	{{12, 12}, {59, 59}},                 // 236
	{{153, 153}, {372, 372}},             // 237
	{{372, 372}},                         // 238
	{{85, 85}, {257, 257}, {373, 374}},   // 239
	{{136, 136}},                         // 240
	{{389, 389}},                         // 241
	{{41, 41}},                           // 242
	{{378, 378}},                         // 243
	{{379, 379}},                         // 244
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
	{{3, 3}, {207, 207}},                 // 272
	{{217, 217}},                         // 273
	{{337, 337}},                         // 274
	{{53, 53}},                           // 275
	{{283, 283}},                         // 276
	{{240, 240}},                         // 277
	{{333, 333}},                         // 278
	{{169, 169}},                         // 279
	{{334, 334}},                         // 280
	{{152, 152}},                         // 281
	{{67, 67}},                           // 282
	{{138, 138}},                         // 283
	{{215, 215}},                         // 284
	{{46, 46}},                           // 285
	{{147, 147}},                         // 286
	{{70, 70}, {136, 136}},               // 287
	{{47, 47}},                           // 288
	{{88, 88}},                           // 289
	{{120, 120}},                         // 290
	{{174, 174}},                         // 291
	{{57, 57}},                           // 292
	{{248, 248}},                         // 293
	{{82, 82}},                           // 294
	{{68, 68}},                           // 295
	{{150, 150}},                         // 296
	{{317, 317}},                         // 297
	{{320, 320}},                         // 298
	{{101, 101}},                         // 299
	{{294, 294}},                         // 300
	{{274, 274}},                         // 301
	{{255, 255}},                         // 302
	{{336, 336}},                         // 303
	{{84, 84}, {234, 234}, {335, 335}},   // 304
	{{44, 44}},                           // 305
	{{102, 102}},                         // 306
	{{244, 244}},                         // 307
	{{196, 196}},                         // 308
	{{78, 78}},                           // 309
	{{195, 195}},                         // 310
	{{192, 192}},                         // 311
	{{30, 30}},                           // 312
	{{227, 227}},                         // 313
	{{31, 31}, {181, 181}},               // 314
	{{194, 194}},                         // 315
	{{165, 165}},                         // 316
	{{314, 314}},                         // 317
	{{327, 327}},                         // 318
	{{295, 295}},                         // 319
	{{310, 310}},                         // 320
	{{305, 305}, {307, 307}},             // 321
	{{316, 316}},                         // 322
	{{290, 290}},                         // 323
	{{132, 132}, {157, 157}, {193, 193}}, // 324
	{{197, 197}, {236, 236}},             // 325
	{{325, 325}},                         // 326
	{{75, 75}, {312, 312}},               // 327
	{{75, 75}, {296, 296}},               // 328
	{{302, 302}},                         // 329
	{{293, 293}},                         // 330
	{{87, 87}},                           // 331
	{{16, 16}, {231, 231}},               // 332
	{{129, 129}},                         // 333
	{{121, 121}},                         // 334
	{{247, 247}},                         // 335
	{{42, 42}},                           // 336
	{{38, 38}},                           // 337
	{{109, 109}},                         // 338
	{{14, 14}, {98, 98}, {218, 218}},     // 339
	{{140, 140}},                         // 340
	{{28, 28}},                           // 341
	{{60, 60}},                           // 342
	{{163, 163}, {269, 269}},             // 343
	{{303, 303}},                         // 344
	{{300, 300}},                         // 345
	{{373, 374}, {378, 400}},             // 346
	{{21, 21}, {151, 151}, {373, 374}, {378, 400}}, // 347
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {352, 356}, {373, 374}, {378, 400}}, // 348
	{{164, 164}, {373, 374}, {378, 400}}, // 349
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 702}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 705}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 734}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 736}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 767}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 778}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 780}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 802}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 807}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 816}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 826}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 828}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 833}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 837}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 847}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 849}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 853}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 855}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 861}}},             // 36 alterUser
	{Rule: 18, Stop: true},                                           // 37 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 867}}},             // 38 dropDomain
	{Rule: 19, Stop: true},                                           // 39 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 873}}},             // 40 dropUser
	{Rule: 20, Stop: true},                                           // 41 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 879}}},             // 42 grant
	{Rule: 21, Stop: true},                                           // 43 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 884}}},             // 44 revoke
	{Rule: 22, Stop: true},                                           // 45 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 889}}},             // 46 scopedRight
	{Rule: 23, Stop: true},                                           // 47 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 896}}},             // 48 showGrants
	{Rule: 24, Stop: true},                                           // 49 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 900}}},             // 50 createToken
	{Rule: 25, Stop: true},                                           // 51 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 909}}},             // 52 dropToken
	{Rule: 26, Stop: true},                                           // 53 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 917}}},             // 54 forUser
	{Rule: 27, Stop: true},                                           // 55 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 920}}},             // 56 createSchema
	{Rule: 28, Stop: true},                                           // 57 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 936}}},             // 58 schemaField
	{Rule: 29, Stop: true},                                           // 59 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 949}}},             // 60 fieldModifiers
	{Rule: 30, Stop: true},                                           // 61 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 968}}},             // 62 nervixType
	{Rule: 31, Stop: true},                                           // 63 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 970}}},             // 64 scalarType
	{Rule: 32, Stop: true},                                           // 65 scalarType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 972}}},             // 66 dimension
	{Rule: 33, Stop: true},                                           // 67 dimension
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 974}}},             // 68 alterSchema
	{Rule: 34, Stop: true},                                           // 69 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1009}}},            // 70 schemaOperation
	{Rule: 35, Stop: true},                                           // 71 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1011}}},            // 72 createWireSchema
	{Rule: 36, Stop: true},                                           // 73 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1050}}},            // 74 wireMode
	{Rule: 37, Stop: true},                                           // 75 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1053}}},            // 76 jsonField
	{Rule: 38, Stop: true},                                           // 77 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1061}}},            // 78 jsonType
	{Rule: 39, Stop: true},                                           // 79 jsonType
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1063}}},            // 80 avroField
	{Rule: 40, Stop: true},                                           // 81 avroField
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1071}}},            // 82 named
	{Rule: 41, Stop: true},                                           // 83 named
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1074}}},            // 84 avroType
	{Rule: 42, Stop: true},                                           // 85 avroType
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1076}}},            // 86 alterWireSchema
	{Rule: 43, Stop: true},                                           // 87 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1132}}},            // 88 jsonWireOperation
	{Rule: 44, Stop: true},                                           // 89 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1145}}},            // 90 avroWireOperation
	{Rule: 45, Stop: true},                                           // 91 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1168}}},            // 92 wireOperation
	{Rule: 46, Stop: true},                                           // 93 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1170}}},            // 94 createCodec
	{Rule: 47, Stop: true},                                           // 95 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1181}}},            // 96 jsonCodec
	{Rule: 48, Stop: true},                                           // 97 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1191}}},            // 98 cborCodec
	{Rule: 49, Stop: true},                                           // 99 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1201}}},            // 100 avroCodec
	{Rule: 50, Stop: true},                                           // 101 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1211}}},            // 102 jaqCodec
	{Rule: 51, Stop: true},                                           // 103 jaqCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1219}}},            // 104 protobufCodec
	{Rule: 52, Stop: true},                                           // 105 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1232}}},            // 106 syslogCodec
	{Rule: 53, Stop: true},                                           // 107 syslogCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1237}}},            // 108 codecJaq
	{Rule: 54, Stop: true},                                           // 109 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1250}}},            // 110 onIngestion
	{Rule: 55, Stop: true},                                           // 111 onIngestion
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1254}}},            // 112 onEmitting
	{Rule: 56, Stop: true},                                           // 113 onEmitting
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1258}}},            // 114 jaqFuel
	{Rule: 57, Stop: true},                                           // 115 jaqFuel
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1262}}},            // 116 codecEncode
	{Rule: 58, Stop: true},                                           // 117 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1274}}},            // 118 encodeRule
	{Rule: 59, Stop: true},                                           // 119 encodeRule
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1278}}},            // 120 createResource
	{Rule: 60, Stop: true},                                           // 121 createResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1281}}},            // 122 dropResource
	{Rule: 61, Stop: true},                                           // 123 dropResource
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1287}}},            // 124 uploadResource
	{Rule: 62, Stop: true},                                           // 125 uploadResource
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1293}}},            // 126 rebindResource
	{Rule: 63, Stop: true},                                           // 127 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1326}}},            // 128 rebindUser
	{Rule: 64, Stop: true},                                           // 129 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1328}}},            // 130 createVhost
	{Rule: 65, Stop: true},                                           // 131 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1341}}},            // 132 withTls
	{Rule: 66, Stop: true},                                           // 133 withTls
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1347}}},            // 134 createEndpoint
	{Rule: 67, Stop: true},                                           // 135 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1364}}},            // 136 requirement
	{Rule: 68, Stop: true},                                           // 137 requirement
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1381}}},            // 138 withSignaling
	{Rule: 69, Stop: true},                                           // 139 withSignaling
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1386}}},            // 140 path
	{Rule: 70, Stop: true},                                           // 141 path
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1388}}},            // 142 createSignaling
	{Rule: 71, Stop: true},                                           // 143 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1427}}},            // 144 signalingFormat
	{Rule: 72, Stop: true},                                           // 145 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1445}}},            // 146 signalingStep
	{Rule: 73, Stop: true},                                           // 147 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1447}}},            // 148 capture
	{Rule: 74, Stop: true},                                           // 149 capture
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1450}}},            // 150 failJaq
	{Rule: 75, Stop: true},                                           // 151 failJaq
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1454}}},            // 152 programs
	{Rule: 76, Stop: true},                                           // 153 programs
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1462}}},            // 154 createBranch
	{Rule: 77, Stop: true},                                           // 155 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1471}}},            // 156 branchLimit
	{Rule: 78, Stop: true},                                           // 157 branchLimit
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1477}}},            // 158 createRelay
	{Rule: 79, Stop: true},                                           // 159 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1489}}},            // 160 materializedState
	{Rule: 80, Stop: true},                                           // 161 materializedState
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1496}}},            // 162 alterRelay
	{Rule: 81, Stop: true},                                           // 163 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1523}}},            // 164 relayOperation
	{Rule: 82, Stop: true},                                           // 165 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1525}}},            // 166 createClient
	{Rule: 83, Stop: true},                                           // 167 createClient
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1558}}},            // 168 clientType
	{Rule: 84, Stop: true},                                           // 169 clientType
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1560}}},            // 170 mount
	{Rule: 85, Stop: true},                                           // 171 mount
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1565}}},            // 172 createPlacement
	{Rule: 86, Stop: true},                                           // 173 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1576}}},            // 174 nodeMembers
	{Rule: 87, Stop: true},                                           // 175 nodeMembers
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1584}}},            // 176 nodeTargets
	{Rule: 88, Stop: true},                                           // 177 nodeTargets
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1592}}},            // 178 alterPlacement
	{Rule: 89, Stop: true},                                           // 179 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1619}}},            // 180 placementOperation
	{Rule: 90, Stop: true},                                           // 181 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1621}}},            // 182 createHashMap
	{Rule: 91, Stop: true},                                           // 183 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1634}}},            // 184 lookup
	{Rule: 92, Stop: true},                                           // 185 lookup
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1639}}},            // 186 createUdf
	{Rule: 93, Stop: true},                                           // 187 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1665}}},            // 188 udfArgument
	{Rule: 94, Stop: true},                                           // 189 udfArgument
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1670}}},            // 190 createSubscription
	{Rule: 95, Stop: true},                                           // 191 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1683}}},            // 192 sampleRate
	{Rule: 96, Stop: true},                                           // 193 sampleRate
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1688}}},            // 194 deleteSubscription
	{Rule: 97, Stop: true},                                           // 195 deleteSubscription
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1692}}},            // 196 dropStatement
	{Rule: 98, Stop: true},                                           // 197 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1842}}},            // 198 droppedModel
	{Rule: 99, Stop: true},                                           // 199 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1844}}},           // 200 showStatement
	{Rule: 100, Stop: true},                                          // 201 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1864}}},           // 202 showCreateDomain
	{Rule: 101, Stop: true},                                          // 203 showCreateDomain
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1932}}},           // 204 modelRef
	{Rule: 102, Stop: true},                                          // 205 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1934}}},           // 206 describeStatement
	{Rule: 103, Stop: true},                                          // 207 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1993}}},           // 208 describedModel
	{Rule: 104, Stop: true},                                          // 209 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1995}}},           // 210 branchBindings
	{Rule: 105, Stop: true},                                          // 211 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2009}}},           // 212 branchBinding
	{Rule: 106, Stop: true},                                          // 213 branchBinding
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2013}}},           // 214 describeTransaction
	{Rule: 107, Stop: true},                                          // 215 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2024}}},           // 216 formatSelector
	{Rule: 108, Stop: true},                                          // 217 formatSelector
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2027}}},           // 218 cordonNode
	{Rule: 109, Stop: true},                                          // 219 cordonNode
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2031}}},           // 220 uncordonNode
	{Rule: 110, Stop: true},                                          // 221 uncordonNode
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2035}}},           // 222 drainNode
	{Rule: 111, Stop: true},                                          // 223 drainNode
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2039}}},           // 224 dropNode
	{Rule: 112, Stop: true},                                          // 225 dropNode
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2045}}},           // 226 relocate
	{Rule: 113, Stop: true},                                          // 227 relocate
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2054}}},           // 228 relocation
	{Rule: 114, Stop: true},                                          // 229 relocation
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2072}}},           // 230 members
	{Rule: 115, Stop: true},                                          // 231 members
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2080}}},           // 232 preferences
	{Rule: 116, Stop: true},                                          // 233 preferences
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2112}}},           // 234 member
	{Rule: 117, Stop: true},                                          // 235 member
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2114}}},           // 236 useDomain
	{Rule: 118, Stop: true},                                          // 237 useDomain
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2117}}},           // 238 listDomains
	{Rule: 119, Stop: true},                                          // 239 listDomains
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2120}}},           // 240 begin
	{Rule: 120, Stop: true},                                          // 241 begin
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2122}}},           // 242 commit
	{Rule: 121, Stop: true},                                          // 243 commit
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2124}}},           // 244 revert
	{Rule: 122, Stop: true},                                          // 245 revert
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2126}}},           // 246 attachTransaction
	{Rule: 123, Stop: true},                                          // 247 attachTransaction
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2130}}},           // 248 backup
	{Rule: 124, Stop: true},                                          // 249 backup
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2180}}},           // 250 restore
	{Rule: 125, Stop: true},                                          // 251 restore
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2184}}},           // 252 restoreOptions
	{Rule: 126, Stop: true},                                          // 253 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2197}}},           // 254 expr
	{Rule: 127, Stop: true},                                          // 255 expr
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2233}}},           // 256 primary
	{Rule: 128, Stop: true},                                          // 257 primary
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2235}}},           // 258 literal
	{Rule: 129, Stop: true},                                          // 259 literal
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2237}}},           // 260 udfCall
	{Rule: 130, Stop: true},                                          // 261 udfCall
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2244}}},           // 262 call
	{Rule: 131, Stop: true},                                          // 263 call
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2252}}},           // 264 functionName
	{Rule: 132, Stop: true},                                          // 265 functionName
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2265}}},           // 266 arguments
	{Rule: 133, Stop: true},                                          // 267 arguments
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2267}}},           // 268 array
	{Rule: 134, Stop: true},                                          // 269 array
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2281}}},           // 270 ifExpr
	{Rule: 135, Stop: true},                                          // 271 ifExpr
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2289}}},           // 272 caseExpr
	{Rule: 136, Stop: true},                                          // 273 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2304}}},           // 274 caseOperand
	{Rule: 137, Stop: true},                                          // 275 caseOperand
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2306}}},           // 276 whenArm
	{Rule: 138, Stop: true},                                          // 277 whenArm
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2317}}},           // 278 fieldRef
	{Rule: 139, Stop: true},                                          // 279 fieldRef
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2319}}},           // 280 stateRef
	{Rule: 140, Stop: true},                                          // 281 stateRef
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2325}}},           // 282 fieldName
	{Rule: 141, Stop: true},                                          // 283 fieldName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2327}}},           // 284 scope
	{Rule: 142, Stop: true},                                          // 285 scope
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2329}}},           // 286 castType
	{Rule: 143, Stop: true},                                          // 287 castType
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2331}}},           // 288 ifNotExists
	{Rule: 144, Stop: true},                                          // 289 ifNotExists
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2335}}},           // 290 ifExists
	{Rule: 145, Stop: true},                                          // 291 ifExists
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2338}}},           // 292 orReplace
	{Rule: 146, Stop: true},                                          // 293 orReplace
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2341}}},           // 294 attachment
	{Rule: 147, Stop: true},                                          // 295 attachment
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2343}}},           // 296 count
	{Rule: 148, Stop: true},                                          // 297 count
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2345}}},           // 298 unsigned
	{Rule: 149, Stop: true},                                          // 299 unsigned
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2347}}},           // 300 duration
	{Rule: 150, Stop: true},                                          // 301 duration
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2350}}},           // 302 durationUnit
	{Rule: 151, Stop: true},                                          // 303 durationUnit
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2352}}},           // 304 byteSize
	{Rule: 152, Stop: true},                                          // 305 byteSize
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2355}}},           // 306 byteUnit
	{Rule: 153, Stop: true},                                          // 307 byteUnit
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2359}}},           // 308 externalName
	{Rule: 154, Stop: true},                                          // 309 externalName
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2361}}},           // 310 literalValue
	{Rule: 155, Stop: true},                                          // 311 literalValue
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2363}}},           // 312 resourceBinding
	{Rule: 156, Stop: true},                                          // 313 resourceBinding
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2368}}},           // 314 versionSelector
	{Rule: 157, Stop: true},                                          // 315 versionSelector
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2382}}},           // 316 hostName
	{Rule: 158, Stop: true},                                          // 317 hostName
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2384}}},           // 318 hostLabel
	{Rule: 159, Stop: true},                                          // 319 hostLabel
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2401}}},           // 320 hostAtom
	{Rule: 160, Stop: true},                                          // 321 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2403}}},           // 322 configBlock
	{Rule: 161, Stop: true},                                          // 323 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2420}}},           // 324 configEntry
	{Rule: 162, Stop: true},                                          // 325 configEntry
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2427}}},           // 326 configValue
	{Rule: 163, Stop: true},                                          // 327 configValue
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2429}}},           // 328 inputs
	{Rule: 164, Stop: true},                                          // 329 inputs
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2440}}},           // 330 input
	{Rule: 165, Stop: true},                                          // 331 input
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2444}}},           // 332 collect
	{Rule: 166, Stop: true},                                          // 333 collect
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2453}}},           // 334 filter
	{Rule: 167, Stop: true},                                          // 335 filter
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2456}}},           // 336 whereClause
	{Rule: 168, Stop: true},                                          // 337 whereClause
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2463}}},           // 338 branching
	{Rule: 169, Stop: true},                                          // 339 branching
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2465}}},           // 340 stateDependency
	{Rule: 170, Stop: true},                                          // 341 stateDependency
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2488}}},           // 342 statePolicy
	{Rule: 171, Stop: true},                                          // 343 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2492}}},           // 344 defaultSet
	{Rule: 172, Stop: true},                                          // 345 defaultSet
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2498}}},           // 346 construction
	{Rule: 173, Stop: true},                                          // 347 construction
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2509}}},           // 348 inherit
	{Rule: 174, Stop: true},                                          // 349 inherit
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2532}}},           // 350 inheritItem
	{Rule: 175, Stop: true},                                          // 351 inheritItem
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2537}}},           // 352 setClause
	{Rule: 176, Stop: true},                                          // 353 setClause
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2546}}},           // 354 assignment
	{Rule: 177, Stop: true},                                          // 355 assignment
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2554}}},           // 356 setTarget
	{Rule: 178, Stop: true},                                          // 357 setTarget
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2556}}},           // 358 invokeClause
	{Rule: 179, Stop: true},                                          // 359 invokeClause
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2565}}},           // 360 invocation
	{Rule: 180, Stop: true},                                          // 361 invocation
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2570}}},           // 362 flush
	{Rule: 181, Stop: true},                                          // 363 flush
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2581}}},           // 364 retry
	{Rule: 182, Stop: true},                                          // 365 retry
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2588}}},           // 366 ackTimeout
	{Rule: 183, Stop: true},                                          // 367 ackTimeout
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2596}}},           // 368 ackWindow
	{Rule: 184, Stop: true},                                          // 369 ackWindow
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2598}}},           // 370 messageError
	{Rule: 185, Stop: true},                                          // 371 messageError
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2617}}},           // 372 errorSet
	{Rule: 186, Stop: true},                                          // 373 errorSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2621}}},           // 374 generalError
	{Rule: 187, Stop: true},                                          // 375 generalError
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2626}}},           // 376 route
	{Rule: 188, Stop: true},                                          // 377 route
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2632}}},           // 378 entryRoute
	{Rule: 189, Stop: true},                                          // 379 entryRoute
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2654}}},           // 380 entryBranch
	{Rule: 190, Stop: true},                                          // 381 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2660}}},           // 382 branchSet
	{Rule: 191, Stop: true},                                          // 383 branchSet
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2665}}},           // 384 setRoute
	{Rule: 192, Stop: true},                                          // 385 setRoute
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2674}}},           // 386 windowRoute
	{Rule: 193, Stop: true},                                          // 387 windowRoute
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2682}}},           // 388 wasmRoute
	{Rule: 194, Stop: true},                                          // 389 wasmRoute
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2692}}},           // 390 createReingestor
	{Rule: 195, Stop: true},                                          // 391 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2710}}},           // 392 alterReingestor
	{Rule: 196, Stop: true},                                          // 393 alterReingestor
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2724}}},           // 394 reingestorOperation
	{Rule: 197, Stop: true},                                          // 395 reingestorOperation
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2754}}},           // 396 nodeOperation
	{Rule: 198, Stop: true},                                          // 397 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2780}}},           // 398 inputOperation
	{Rule: 199, Stop: true},                                          // 399 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2782}}},           // 400 createJunction
	{Rule: 200, Stop: true},                                          // 401 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2804}}},           // 402 unnest
	{Rule: 201, Stop: true},                                          // 403 unnest
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2813}}},           // 404 unnestedList
	{Rule: 202, Stop: true},                                          // 405 unnestedList
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2818}}},           // 406 createDeduplicator
	{Rule: 203, Stop: true},                                          // 407 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2839}}},           // 408 deduplicateOn
	{Rule: 204, Stop: true},                                          // 409 deduplicateOn
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2849}}},           // 410 maxTime
	{Rule: 205, Stop: true},                                          // 411 maxTime
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2853}}},           // 412 createReorderer
	{Rule: 206, Stop: true},                                          // 413 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2874}}},           // 414 orderBy
	{Rule: 207, Stop: true},                                          // 415 orderBy
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2889}}},           // 416 processorOperation
	{Rule: 208, Stop: true},                                          // 417 processorOperation
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2891}}},           // 418 alterJunction
	{Rule: 209, Stop: true},                                          // 419 alterJunction
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2901}}},           // 420 alterDeduplicator
	{Rule: 210, Stop: true},                                          // 421 alterDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2916}}},           // 422 deduplicatorOperation
	{Rule: 211, Stop: true},                                          // 423 deduplicatorOperation
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 2918}}},           // 424 alterReorderer
	{Rule: 212, Stop: true},                                          // 425 alterReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2933}}},           // 426 reordererOperation
	{Rule: 213, Stop: true},                                          // 427 reordererOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2935}}},           // 428 createWindow
	{Rule: 214, Stop: true},                                          // 429 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2956}}},           // 430 windowExtent
	{Rule: 215, Stop: true},                                          // 431 windowExtent
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2963}}},           // 432 windowAlignment
	{Rule: 216, Stop: true},                                          // 433 windowAlignment
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 2970}}},           // 434 windowOffset
	{Rule: 217, Stop: true},                                          // 435 windowOffset
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 2973}}},           // 436 windowLateness
	{Rule: 218, Stop: true},                                          // 437 windowLateness
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 2984}}},           // 438 windowBounds
	{Rule: 219, Stop: true},                                          // 439 windowBounds
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 2986}}},           // 440 messageBound
	{Rule: 220, Stop: true},                                          // 441 messageBound
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 2989}}},           // 442 durationBound
	{Rule: 221, Stop: true},                                          // 443 durationBound
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 2992}}},           // 444 createCorrelator
	{Rule: 222, Stop: true},                                          // 445 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3027}}},           // 446 timeoutAction
	{Rule: 223, Stop: true},                                          // 447 timeoutAction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3029}}},           // 448 createInferencer
	{Rule: 224, Stop: true},                                          // 449 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3081}}},           // 450 tensorInput
	{Rule: 225, Stop: true},                                          // 451 tensorInput
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3085}}},           // 452 tensorDeclaration
	{Rule: 226, Stop: true},                                          // 453 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3107}}},           // 454 tensorDimension
	{Rule: 227, Stop: true},                                          // 455 tensorDimension
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3109}}},           // 456 createWasm
	{Rule: 228, Stop: true},                                          // 457 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3150}}},           // 458 resetWasm
	{Rule: 229, Stop: true},                                          // 459 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3179}}},           // 460 branchValue
	{Rule: 230, Stop: true},                                          // 461 branchValue
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3186}}},           // 462 signedLiteral
	{Rule: 231, Stop: true},                                          // 463 signedLiteral
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3188}}},           // 464 number
	{Rule: 232, Stop: true},                                          // 465 number
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3190}}},           // 466 createGenerator
	{Rule: 233, Stop: true},                                          // 467 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3204}}},           // 468 alterGenerator
	{Rule: 234, Stop: true},                                          // 469 alterGenerator
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3230}}},           // 470 generatorOperation
	{Rule: 235, Stop: true},                                          // 471 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3233}}},           // 472 createIngestor
	{Rule: 236, Stop: true},                                          // 473 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3252}}},           // 474 ingestError
	{Rule: 237, Stop: true},                                          // 475 ingestError
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3260}}},           // 476 generalRoute
	{Rule: 238, Stop: true},                                          // 477 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3286}}},           // 478 ingestOrigin
	{Rule: 239, Stop: true},                                          // 479 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3288}}},           // 480 timestamp
	{Rule: 240, Stop: true},                                          // 481 timestamp
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3307}}},           // 482 ingestSource
	{Rule: 241, Stop: true},                                          // 483 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3309}}},           // 484 kafkaSource
	{Rule: 242, Stop: true},                                          // 485 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3325}}},           // 486 tombstoneRule
	{Rule: 243, Stop: true},                                          // 487 tombstoneRule
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3333}}},           // 488 kafkaOffset
	{Rule: 244, Stop: true},                                          // 489 kafkaOffset
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3335}}},           // 490 natsSource
	{Rule: 245, Stop: true},                                          // 491 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3346}}},           // 492 endpointSource
	{Rule: 246, Stop: true},                                          // 493 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3358}}},           // 494 httpSource
	{Rule: 247, Stop: true},                                          // 495 httpSource
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3363}}},           // 496 prometheusSource
	{Rule: 248, Stop: true},                                          // 497 prometheusSource
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3370}}},           // 498 pulsarSource
	{Rule: 249, Stop: true},                                          // 499 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3382}}},           // 500 rabbitmqSource
	{Rule: 250, Stop: true},                                          // 501 rabbitmqSource
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3392}}},           // 502 sqsSource
	{Rule: 251, Stop: true},                                          // 503 sqsSource
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3402}}},           // 504 redisSource
	{Rule: 252, Stop: true},                                          // 505 redisSource
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3410}}},           // 506 mqttSource
	{Rule: 253, Stop: true},                                          // 507 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3428}}},           // 508 zeromqSource
	{Rule: 254, Stop: true},                                          // 509 zeromqSource
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3433}}},           // 510 websocketsSource
	{Rule: 255, Stop: true},                                          // 511 websocketsSource
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3438}}},           // 512 syslogSource
	{Rule: 256, Stop: true},                                          // 513 syslogSource
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3443}}},           // 514 clientSource
	{Rule: 257, Stop: true},                                          // 515 clientSource
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3452}}},           // 516 instances
	{Rule: 258, Stop: true},                                          // 517 instances
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3458}}},           // 518 logMode
	{Rule: 259, Stop: true},                                          // 519 logMode
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3462}}},           // 520 mqttMode
	{Rule: 260, Stop: true},                                          // 521 mqttMode
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3464}}},           // 522 ackParallel
	{Rule: 261, Stop: true},                                          // 523 ackParallel
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3474}}},           // 524 ackSequential
	{Rule: 262, Stop: true},                                          // 525 ackSequential
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3479}}},           // 526 noAckParallel
	{Rule: 263, Stop: true},                                          // 527 noAckParallel
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3482}}},           // 528 noAckSequential
	{Rule: 264, Stop: true},                                          // 529 noAckSequential
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3485}}},           // 530 quiesce
	{Rule: 265, Stop: true},                                          // 531 quiesce
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3505}}},           // 532 quiesceMode
	{Rule: 266, Stop: true},                                          // 533 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3526}}},           // 534 ingestorEntity
	{Rule: 267, Stop: true},                                          // 535 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3529}}},           // 536 alterIngestor
	{Rule: 268, Stop: true},                                          // 537 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3579}}},           // 538 ingestorOperation
	{Rule: 269, Stop: true},                                          // 539 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3581}}},           // 540 createEmitter
	{Rule: 270, Stop: true},                                          // 541 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3625}}},           // 542 emitTarget
	{Rule: 271, Stop: true},                                          // 543 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3637}}},           // 544 codecSink
	{Rule: 272, Stop: true},                                          // 545 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3639}}},           // 546 kafkaSink
	{Rule: 273, Stop: true},                                          // 547 kafkaSink
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3646}}},           // 548 natsSink
	{Rule: 274, Stop: true},                                          // 549 natsSink
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3653}}},           // 550 pulsarSink
	{Rule: 275, Stop: true},                                          // 551 pulsarSink
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3660}}},           // 552 rabbitmqSink
	{Rule: 276, Stop: true},                                          // 553 rabbitmqSink
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3667}}},           // 554 redisSink
	{Rule: 277, Stop: true},                                          // 555 redisSink
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3675}}},           // 556 mqttSink
	{Rule: 278, Stop: true},                                          // 557 mqttSink
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3682}}},           // 558 zeromqSink
	{Rule: 279, Stop: true},                                          // 559 zeromqSink
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3687}}},           // 560 sqsSink
	{Rule: 280, Stop: true},                                          // 561 sqsSink
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3697}}},           // 562 fifoGroup
	{Rule: 281, Stop: true},                                          // 563 fifoGroup
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3704}}},           // 564 sqsSinkMode
	{Rule: 282, Stop: true},                                          // 565 sqsSinkMode
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3720}}},           // 566 sqsQueue
	{Rule: 283, Stop: true},                                          // 567 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3722}}},           // 568 sentrySink
	{Rule: 284, Stop: true},                                          // 569 sentrySink
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3727}}},           // 570 syslogSink
	{Rule: 285, Stop: true},                                          // 571 syslogSink
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3732}}},           // 572 noAckMode
	{Rule: 286, Stop: true},                                          // 573 noAckMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3735}}},           // 574 ackMode
	{Rule: 287, Stop: true},                                          // 575 ackMode
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3742}}},           // 576 brokerMode
	{Rule: 288, Stop: true},                                          // 577 brokerMode
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3744}}},           // 578 mqttSinkMode
	{Rule: 289, Stop: true},                                          // 579 mqttSinkMode
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3753}}},           // 580 natsSinkMode
	{Rule: 290, Stop: true},                                          // 581 natsSinkMode
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3760}}},           // 582 rowSink
	{Rule: 291, Stop: true},                                          // 583 rowSink
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3762}}},           // 584 clickhouseSink
	{Rule: 292, Stop: true},                                          // 585 clickhouseSink
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3771}}},           // 586 postgresSink
	{Rule: 293, Stop: true},                                          // 587 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3788}}},           // 588 mysqlSink
	{Rule: 294, Stop: true},                                          // 589 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3802}}},           // 590 mongodbSink
	{Rule: 295, Stop: true},                                          // 591 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 3818}}},           // 592 icebergSink
	{Rule: 296, Stop: true},                                          // 593 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 3831}}},           // 594 conflictAction
	{Rule: 297, Stop: true},                                          // 595 conflictAction
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 3834}}},           // 596 valuesMap
	{Rule: 298, Stop: true},                                          // 597 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3849}}},           // 598 valueItem
	{Rule: 299, Stop: true},                                          // 599 valueItem
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 3853}}},           // 600 conflictTarget
	{Rule: 300, Stop: true},                                          // 601 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3867}}},           // 602 maxBatch
	{Rule: 301, Stop: true},                                          // 603 maxBatch
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 3872}}},           // 604 commitPolicy
	{Rule: 302, Stop: true},                                          // 605 commitPolicy
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 3879}}},           // 606 httpSink
	{Rule: 303, Stop: true},                                          // 607 httpSink
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 3888}}},           // 608 requestMode
	{Rule: 304, Stop: true},                                          // 609 requestMode
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 3891}}},           // 610 clientSink
	{Rule: 305, Stop: true},                                          // 611 clientSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 3897}}},           // 612 clientBatch
	{Rule: 306, Stop: true},                                          // 613 clientBatch
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 3905}}},           // 614 alterEmitter
	{Rule: 307, Stop: true},                                          // 615 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3946}}},           // 616 emitterOperation
	{Rule: 308, Stop: true},                                          // 617 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 3954}}},           // 618 anySinkMode
	{Rule: 309, Stop: true},                                          // 619 anySinkMode
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 3956}}},           // 620 word
	{Rule: 310, Stop: true},                                          // 621 word
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 3958}}},           // 622 name
	{Rule: 311, Stop: true},                                          // 623 name
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 3960}}},           // 624 relayName
	{Rule: 312, Stop: true},                                          // 625 relayName
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 3962}}},           // 626 ident
	{Rule: 313, Stop: true},                                          // 627 ident
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 3964}}},           // 628 instantWord
	{Rule: 314, Stop: true},                                          // 629 instantWord
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 3966}}},           // 630 freshName
	{Rule: 315, Stop: true},                                          // 631 freshName
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 3968}}},           // 632 freshRelay
	{Rule: 316, Stop: true},                                          // 633 freshRelay
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 3970}}},           // 634 freshField
	{Rule: 317, Stop: true},                                          // 635 freshField
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 3972}}},           // 636 field
	{Rule: 318, Stop: true},                                          // 637 field
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 3974}}},           // 638 schemaRef
	{Rule: 319, Stop: true},                                          // 639 schemaRef
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 3976}}},           // 640 jsonWireSchemaRef
	{Rule: 320, Stop: true},                                          // 641 jsonWireSchemaRef
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 3978}}},           // 642 cborWireSchemaRef
	{Rule: 321, Stop: true},                                          // 643 cborWireSchemaRef
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 3980}}},           // 644 avroWireSchemaRef
	{Rule: 322, Stop: true},                                          // 645 avroWireSchemaRef
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 3982}}},           // 646 codecRef
	{Rule: 323, Stop: true},                                          // 647 codecRef
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 3984}}},           // 648 resourceRef
	{Rule: 324, Stop: true},                                          // 649 resourceRef
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 3986}}},           // 650 clientRef
	{Rule: 325, Stop: true},                                          // 651 clientRef
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 3988}}},           // 652 vhostRef
	{Rule: 326, Stop: true},                                          // 653 vhostRef
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 3990}}},           // 654 endpointRef
	{Rule: 327, Stop: true},                                          // 655 endpointRef
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 3992}}},           // 656 signalingRef
	{Rule: 328, Stop: true},                                          // 657 signalingRef
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 3994}}},           // 658 branchRef
	{Rule: 329, Stop: true},                                          // 659 branchRef
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 3996}}},           // 660 relayRef
	{Rule: 330, Stop: true},                                          // 661 relayRef
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 3998}}},           // 662 ingestorRef
	{Rule: 331, Stop: true},                                          // 663 ingestorRef
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4000}}},           // 664 reingestorRef
	{Rule: 332, Stop: true},                                          // 665 reingestorRef
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4002}}},           // 666 junctionRef
	{Rule: 333, Stop: true},                                          // 667 junctionRef
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4004}}},           // 668 deduplicatorRef
	{Rule: 334, Stop: true},                                          // 669 deduplicatorRef
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4006}}},           // 670 reordererRef
	{Rule: 335, Stop: true},                                          // 671 reordererRef
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4008}}},           // 672 windowRef
	{Rule: 336, Stop: true},                                          // 673 windowRef
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4010}}},           // 674 correlatorRef
	{Rule: 337, Stop: true},                                          // 675 correlatorRef
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4012}}},           // 676 inferencerRef
	{Rule: 338, Stop: true},                                          // 677 inferencerRef
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4014}}},           // 678 wasmRef
	{Rule: 339, Stop: true},                                          // 679 wasmRef
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4016}}},           // 680 generatorRef
	{Rule: 340, Stop: true},                                          // 681 generatorRef
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4018}}},           // 682 emitterRef
	{Rule: 341, Stop: true},                                          // 683 emitterRef
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4020}}},           // 684 placementRef
	{Rule: 342, Stop: true},                                          // 685 placementRef
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4022}}},           // 686 hashMapRef
	{Rule: 343, Stop: true},                                          // 687 hashMapRef
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4024}}},           // 688 udfRef
	{Rule: 344, Stop: true},                                          // 689 udfRef
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4026}}},           // 690 nodeMember
	{Rule: 345, Stop: true},                                          // 691 nodeMember
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4028}}},           // 692 domainRef
	{Rule: 346, Stop: true},                                          // 693 domainRef
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4030}}},           // 694 userRef
	{Rule: 347, Stop: true},                                          // 695 userRef
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4032}}},           // 696 tokenRef
	{Rule: 348, Stop: true},                                          // 697 tokenRef
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4034}}},           // 698 subscriptionRef
	{Rule: 349, Stop: true},                                          // 699 subscriptionRef
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4036}}},           // 700 nodeRef
	{Rule: 350, Stop: true},                                          // 701 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 703, Callee: 2}}},   // 702 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 704, Set: 0}}},    // 703 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 704 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 706, Callee: 127}}}, // 705 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 707, Set: 0}}},    // 706 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 707 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 3}}},   // 708 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 6}}},   // 709 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 98}}},  // 710 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 100}}}, // 711 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 103}}}, // 712 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 12}}},  // 713 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 16}}},  // 714 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 118}}}, // 715 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 119}}}, // 716 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 120}}}, // 717 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 121}}}, // 718 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 122}}}, // 719 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 97}}},  // 720 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 123}}}, // 721 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 62}}},  // 722 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 63}}},  // 723 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 229}}}, // 724 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 92}}},  // 725 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 109}}}, // 726 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 110}}}, // 727 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 111}}}, // 728 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 113}}}, // 729 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 124}}}, // 730 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 125}}}, // 731 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 21}}},  // 732 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 735, Callee: 22}}},  // 733 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 708}, {Kind: Step, Target: 709}, {Kind: Step, Target: 710}, {Kind: Step, Target: 711}, {Kind: Step, Target: 712}, {Kind: Step, Target: 713}, {Kind: Step, Target: 714}, {Kind: Step, Target: 715}, {Kind: Step, Target: 716}, {Kind: Step, Target: 717}, {Kind: Step, Target: 718}, {Kind: Step, Target: 719}, {Kind: Step, Target: 720}, {Kind: Step, Target: 721}, {Kind: Step, Target: 722}, {Kind: Step, Target: 723}, {Kind: Step, Target: 724}, {Kind: Step, Target: 725}, {Kind: Step, Target: 726}, {Kind: Step, Target: 727}, {Kind: Step, Target: 728}, {Kind: Step, Target: 729}, {Kind: Step, Target: 730}, {Kind: Step, Target: 731}, {Kind: Step, Target: 732}, {Kind: Step, Target: 733}}}, // 734 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 735 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 744, Set: 1}}},                                             // 736 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 740, Callee: 144}}},                                          // 737 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 740, Callee: 146}}},                                          // 738 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 737}, {Kind: Step, Target: 738}, {Kind: Step, Target: 740}}}, // 739 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 741}}},                                                       // 740 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 745, Callee: 4}}},                                            // 741 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 745, Callee: 95}}},                                           // 742 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 745, Callee: 25}}},                                           // 743 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 739}, {Kind: Step, Target: 742}, {Kind: Step, Target: 743}}}, // 744 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 745 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 768, Callee: 7}}},                                            // 746 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 768, Callee: 17}}},                                           // 747 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 768, Callee: 28}}},                                           // 748 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 768, Callee: 36}}},                                           // 749 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 768, Callee: 47}}},                                           // 750 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 768, Callee: 83}}},                                           // 751 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 768, Callee: 65}}},                                           // 752 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 768, Callee: 67}}},                                           // 753 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 768, Callee: 71}}},                                           // 754 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 768, Callee: 77}}},                                           // 755 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 768, Callee: 79}}},                                           // 756 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 768, Callee: 236}}},                                          // 757 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 760, Callee: 147}}},                                          // 758 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 758}, {Kind: Step, Target: 760}}},                            // 759 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 761}}},                                                       // 760 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 768, Callee: 5}}},                                            // 761 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 768, Callee: 233}}},                                          // 762 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 768, Callee: 60}}},                                           // 763 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 768, Callee: 86}}},                                           // 764 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 768, Callee: 91}}},                                           // 765 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 768, Callee: 93}}},                                           // 766 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 746}, {Kind: Step, Target: 747}, {Kind: Step, Target: 748}, {Kind: Step, Target: 749}, {Kind: Step, Target: 750}, {Kind: Step, Target: 751}, {Kind: Step, Target: 752}, {Kind: Step, Target: 753}, {Kind: Step, Target: 754}, {Kind: Step, Target: 755}, {Kind: Step, Target: 756}, {Kind: Step, Target: 757}, {Kind: Step, Target: 759}, {Kind: Step, Target: 762}, {Kind: Step, Target: 763}, {Kind: Step, Target: 764}, {Kind: Step, Target: 765}, {Kind: Step, Target: 766}}}, // 767 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 768 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 779, Callee: 195}}}, // 769 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 779, Callee: 200}}}, // 770 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 779, Callee: 203}}}, // 771 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 779, Callee: 206}}}, // 772 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 779, Callee: 214}}}, // 773 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 779, Callee: 222}}}, // 774 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 779, Callee: 224}}}, // 775 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 779, Callee: 228}}}, // 776 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 779, Callee: 270}}}, // 777 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 769}, {Kind: Step, Target: 770}, {Kind: Step, Target: 771}, {Kind: Step, Target: 772}, {Kind: Step, Target: 773}, {Kind: Step, Target: 774}, {Kind: Step, Target: 775}, {Kind: Step, Target: 776}, {Kind: Step, Target: 777}}}, // 778 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 779 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 794, Set: 2}}},    // 780 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 795, Callee: 11}}},  // 781 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 795, Callee: 34}}},  // 782 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 795, Callee: 43}}},  // 783 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 795, Callee: 81}}},  // 784 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 795, Callee: 268}}}, // 785 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 795, Callee: 196}}}, // 786 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 795, Callee: 209}}}, // 787 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 795, Callee: 210}}}, // 788 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 795, Callee: 212}}}, // 789 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 795, Callee: 234}}}, // 790 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 795, Callee: 307}}}, // 791 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 795, Callee: 89}}},  // 792 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 795, Callee: 18}}},  // 793 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 781}, {Kind: Step, Target: 782}, {Kind: Step, Target: 783}, {Kind: Step, Target: 784}, {Kind: Step, Target: 785}, {Kind: Step, Target: 786}, {Kind: Step, Target: 787}, {Kind: Step, Target: 788}, {Kind: Step, Target: 789}, {Kind: Step, Target: 790}, {Kind: Step, Target: 791}, {Kind: Step, Target: 792}, {Kind: Step, Target: 793}}}, // 794 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 795 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 798, Set: 3}}},                                                                             // 796 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 796}, {Kind: Step, Target: 798}}},                                                            // 797 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 799}}},                                                                                       // 798 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 800, Set: 4}}},                                                                             // 799 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 803, Callee: 315}}},                                                                          // 800 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 803, Callee: 8}}},                                                                            // 801 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 797}, {Kind: Step, Target: 801}}},                                                            // 802 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 805}}},                                                                                       // 803 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 806, Callee: 9}}},                                                                            // 804 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 804}, {Kind: Step, Target: 806}}},                                                            // 805 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 806 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 808, Set: 5}}},                                                                             // 807 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 809, Set: 4}}},                                                                             // 808 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 810, Callee: 315}}},                                                                          // 809 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 811, Set: 6}}},                                                                             // 810 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 812, Set: 7}}},                                                                             // 811 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 813, Callee: 150}}},                                                                          // 812 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 814, Set: 8}}},                                                                             // 813 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 815, Callee: 150}}},                                                                          // 814 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 815 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 817, Set: 9}}},                                                                             // 816 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 818, Callee: 10}}},                                                                           // 817 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 818 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 820, Set: 10}}},                                                                           // 819 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 827, Set: 11}}},                                                                           // 820 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 822, Set: 12}}},                                                                           // 821 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 827, Set: 11}}},                                                                           // 822 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 827, Set: 13}}},                                                                           // 823 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 825, Set: 14}}},                                                                           // 824 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 827, Set: 15}}},                                                                           // 825 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 819}, {Kind: Step, Target: 821}, {Kind: Step, Target: 823}, {Kind: Step, Target: 824}}},     // 826 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 827 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 829, Set: 4}}},                                                                            // 828 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 830, Set: 16}}},                                                                           // 829 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 831, Set: 9}}},                                                                            // 830 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 832, Callee: 10}}},                                                                          // 831 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 832 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 835, Set: 17}}},                                                                           // 833 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 836, Callee: 13}}},                                                                          // 834 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 834}, {Kind: Step, Target: 836}}},                                                           // 835 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 836 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 840, Set: 18}}},                                                                           // 837 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 841, Set: 19}}},                                                                           // 838 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 841, Callee: 14}}},                                                                          // 839 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 838}, {Kind: Step, Target: 839}}},                                                           // 840 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 843}}},                                                                                      // 841 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 844, Callee: 15}}},                                                                          // 842 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 842}, {Kind: Step, Target: 844}}},                                                           // 843 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 844 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 848, Set: 20}}},                                                                           // 845 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 848, Callee: 314}}},                                                                         // 846 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 845}, {Kind: Step, Target: 846}}},                                                           // 847 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 848 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 850, Set: 21}}},                                                                           // 849 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 851, Set: 22}}},                                                                           // 850 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 852, Set: 23}}},                                                                           // 851 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 852 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 854, Set: 24}}},                                                                           // 853 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 854 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 856, Set: 25}}},                                                                           // 855 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 857, Callee: 315}}},                                                                         // 856 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 858, Set: 6}}},                                                                            // 857 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 859, Set: 26}}},                                                                           // 858 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 860, Set: 20}}},                                                                           // 859 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 860 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 862, Set: 25}}},                                                                           // 861 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 863, Callee: 347}}},                                                                         // 862 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 864, Set: 16}}},                                                                           // 863 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 865, Set: 26}}},                                                                           // 864 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 866, Set: 20}}},                                                                           // 865 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 866 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 869, Set: 4}}},                                                                            // 867 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 870, Callee: 145}}},                                                                         // 868 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 868}, {Kind: Step, Target: 870}}},                                                           // 869 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 871}}},                                                                                      // 870 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 872, Callee: 346}}},                                                                         // 871 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 872 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 875, Set: 25}}},                                                                           // 873 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 876, Callee: 145}}},                                                                         // 874 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 874}, {Kind: Step, Target: 876}}},                                                           // 875 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 877}}},                                                                                      // 876 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 878, Callee: 347}}},                                                                         // 877 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 878 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 880, Set: 27}}},                                                                           // 879 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 881, Callee: 23}}},                                                                          // 880 grant
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 882, Set: 28}}},                                                                           // 881 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 883, Callee: 347}}},                                                                         // 882 grant
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 883 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 885, Set: 29}}},                                                                           // 884 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 886, Callee: 23}}},                                                                          // 885 revoke
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 887, Set: 30}}},                                                                           // 886 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 888, Callee: 347}}},                                                                         // 887 revoke
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 888 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 890, Set: 31}}},                                                                           // 889 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 894, Set: 32}}},                                                                           // 890 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 895, Set: 33}}},                                                                           // 891 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 893, Set: 4}}},                                                                            // 892 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 895, Callee: 346}}},                                                                         // 893 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 891}, {Kind: Step, Target: 892}}},                                                           // 894 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 895 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 898, Set: 34}}},                                                                           // 896 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 899, Callee: 27}}},                                                                          // 897 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 897}, {Kind: Step, Target: 899}}},                                                           // 898 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 899 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 901, Set: 35}}},                                                                           // 900 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 903, Callee: 315}}},                                                                         // 901 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 904, Callee: 27}}},                                                                          // 902 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 902}, {Kind: Step, Target: 904}}},                                                           // 903 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 905}}},                                                                                      // 904 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 906, Set: 36}}},                                                                           // 905 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 907, Set: 37}}},                                                                           // 906 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 908, Callee: 150}}},                                                                         // 907 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 908 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 911, Set: 35}}},                                                                           // 909 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 912, Callee: 145}}},                                                                         // 910 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 910}, {Kind: Step, Target: 912}}},                                                           // 911 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 913}}},                                                                                      // 912 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 915, Callee: 348}}},                                                                         // 913 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 916, Callee: 27}}},                                                                          // 914 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 914}, {Kind: Step, Target: 916}}},                                                           // 915 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 916 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 918, Set: 38}}},                                                                           // 917 forUser
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 919, Callee: 347}}},                                                                         // 918 forUser
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 919 forUser
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 921, Set: 39}}},                                                                           // 920 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 922, Callee: 315}}},                                                                         // 921 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 923, Set: 40}}},                                                                           // 922 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 928, Callee: 29}}},                                                                          // 923 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 925, Set: 41}}},                                                                           // 924 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 927, Callee: 29}}},                                                                          // 925 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 924}}},                                                                                      // 926 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 930}}},                                                                                      // 927 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 926}, {Kind: Step, Target: 929}}},                                                           // 928 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 932}}},                                                                                      // 929 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 928}}},                                                                                      // 930 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 933, Set: 41}}},                                                                           // 931 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 931}, {Kind: Step, Target: 933}}},                                                           // 932 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 934}}},                                                                                      // 933 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 935, Set: 42}}},                                                                           // 934 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 935 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 937, Callee: 317}}},                                                                         // 936 schemaField
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 938, Callee: 31}}},                                                                          // 937 schemaField
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 939, Callee: 30}}},                                                                          // 938 schemaField
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 939 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 942, Set: 43}}},                                                                           // 940 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 943, Set: 44}}},                                                                           // 941 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 941}, {Kind: Step, Target: 943}}},                                                           // 942 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 950}}},                                                                                      // 943 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 946, Set: 44}}},                                                                           // 944 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 947, Set: 43}}},                                                                           // 945 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 945}, {Kind: Step, Target: 947}}},                                                           // 946 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 950}}},                                                                                      // 947 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 950}}},                                                                                      // 948 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 940}, {Kind: Step, Target: 944}, {Kind: Step, Target: 948}}},                                // 949 fieldModifiers
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 950 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 969, Callee: 32}}},                                                                          // 951 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 953, Set: 45}}},                                                                           // 952 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 954, Set: 46}}},                                                                           // 953 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 957, Callee: 31}}},                                                                          // 954 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 956, Set: 41}}},                                                                           // 955 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 958, Callee: 33}}},                                                                          // 956 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 955}}},                                                                                      // 957 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 959}}},                                                                                      // 958 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 957}, {Kind: Step, Target: 960}}},                                                           // 959 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 961}}},                                                                                      // 960 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 962, Set: 47}}},                                                                           // 961 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 969}}},                                                                                      // 962 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 964, Set: 48}}},                                                                           // 963 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 965, Set: 46}}},                                                                           // 964 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 966, Callee: 31}}},                                                                          // 965 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 967, Set: 47}}},                                                                           // 966 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 969}}},                                                                                      // 967 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 951}, {Kind: Step, Target: 952}, {Kind: Step, Target: 963}}},                                // 968 nervixType
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 969 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 971, Set: 49}}},                                                                           // 970 scalarType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 971 scalarType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 973, Set: 23}}},                                                                           // 972 dimension
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 973 dimension
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 975, Set: 39}}},                                                                           // 974 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 976, Callee: 319}}},                                                                         // 975 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 981, Callee: 35}}},                                                                          // 976 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 978, Set: 41}}},                                                                           // 977 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Call, Target: 980, Callee: 35}}},                                                                          // 978 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 977}}},                                                                                      // 979 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 983}}},                                                                                      // 980 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 979}, {Kind: Step, Target: 982}}},                                                           // 981 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 985}}},                                                                                      // 982 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 981}}},                                                                                      // 983 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 986, Set: 41}}},                                                                           // 984 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 984}, {Kind: Step, Target: 986}}},                                                           // 985 alterSchema
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 986 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 988, Set: 50}}},                                                                           // 987 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 989, Set: 51}}},                                                                           // 988 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1010, Callee: 29}}},                                                                         // 989 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 991, Set: 52}}},                                                                           // 990 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 992, Set: 51}}},                                                                           // 991 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1010, Callee: 318}}},                                                                        // 992 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 994, Set: 53}}},                                                                           // 993 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 995, Set: 51}}},                                                                           // 994 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 996, Callee: 318}}},                                                                         // 995 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 997, Set: 28}}},                                                                           // 996 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 998, Callee: 317}}},                                                                         // 997 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1010}}},                                                                                     // 998 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1000, Set: 2}}},                                                                           // 999 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1001, Set: 51}}},                                                                          // 1000 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1007, Callee: 318}}},                                                                        // 1001 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1003, Set: 16}}},                                                                          // 1002 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1004, Set: 54}}},                                                                          // 1003 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1008, Callee: 31}}},                                                                         // 1004 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1006, Set: 55}}},                                                                          // 1005 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1008, Set: 56}}},                                                                          // 1006 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1002}, {Kind: Step, Target: 1005}}},                                                         // 1007 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1010}}},                                                                                     // 1008 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 987}, {Kind: Step, Target: 990}, {Kind: Step, Target: 993}, {Kind: Step, Target: 999}}},     // 1009 schemaOperation
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1010 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1048, Set: 57}}},                                                                          // 1011 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1013, Set: 58}}},                                                                          // 1012 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1014, Set: 39}}},                                                                          // 1013 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1015, Callee: 315}}},                                                                        // 1014 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1016, Callee: 37}}},                                                                         // 1015 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1017, Set: 40}}},                                                                          // 1016 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1022, Callee: 38}}},                                                                         // 1017 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1019, Set: 41}}},                                                                          // 1018 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1021, Callee: 38}}},                                                                         // 1019 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1018}}},                                                                                     // 1020 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1024}}},                                                                                     // 1021 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1020}, {Kind: Step, Target: 1023}}},                                                         // 1022 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1026}}},                                                                                     // 1023 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1022}}},                                                                                     // 1024 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1027, Set: 41}}},                                                                          // 1025 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1025}, {Kind: Step, Target: 1027}}},                                                         // 1026 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1028}}},                                                                                     // 1027 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1029, Set: 42}}},                                                                          // 1028 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1049}}},                                                                                     // 1029 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1031, Set: 59}}},                                                                          // 1030 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1032, Set: 39}}},                                                                          // 1031 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1033, Callee: 315}}},                                                                        // 1032 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1034, Callee: 37}}},                                                                         // 1033 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1035, Set: 40}}},                                                                          // 1034 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1040, Callee: 40}}},                                                                         // 1035 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1037, Set: 41}}},                                                                          // 1036 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1039, Callee: 40}}},                                                                         // 1037 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1036}}},                                                                                     // 1038 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1042}}},                                                                                     // 1039 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1038}, {Kind: Step, Target: 1041}}},                                                         // 1040 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1044}}},                                                                                     // 1041 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1040}}},                                                                                     // 1042 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1045, Set: 41}}},                                                                          // 1043 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1043}, {Kind: Step, Target: 1045}}},                                                         // 1044 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1046}}},                                                                                     // 1045 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1047, Set: 42}}},                                                                          // 1046 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1049}}},                                                                                     // 1047 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1012}, {Kind: Step, Target: 1030}}},                                                         // 1048 createWireSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1049 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1051, Set: 60}}},                                                                          // 1050 wireMode
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1052, Set: 61}}},                                                                          // 1051 wireMode
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1052 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1054, Callee: 317}}},                                                                        // 1053 jsonField
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1056, Callee: 39}}},                                                                         // 1054 jsonField
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1057, Set: 43}}},                                                                          // 1055 jsonField
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1055}, {Kind: Step, Target: 1057}}},                                                         // 1056 jsonField
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1059}}},                                                                                     // 1057 jsonField
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1060, Callee: 41}}},                                                                         // 1058 jsonField
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1058}, {Kind: Step, Target: 1060}}},                                                         // 1059 jsonField
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1060 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1062, Set: 62}}},                                                                          // 1061 jsonType
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1062 jsonType
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1064, Callee: 317}}},                                                                        // 1063 avroField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1066, Callee: 42}}},                                                                         // 1064 avroField
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1067, Set: 43}}},                                                                          // 1065 avroField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1065}, {Kind: Step, Target: 1067}}},                                                         // 1066 avroField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1069}}},                                                                                     // 1067 avroField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1070, Callee: 41}}},                                                                         // 1068 avroField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1068}, {Kind: Step, Target: 1070}}},                                                         // 1069 avroField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1070 avroField
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1072, Set: 63}}},                                                                          // 1071 named
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1073, Set: 20}}},                                                                          // 1072 named
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1073 named
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1075, Set: 64}}},                                                                          // 1074 avroType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1075 avroType
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1119, Set: 57}}},                                                                          // 1076 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1078, Set: 65}}},                                                                          // 1077 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1079, Set: 39}}},                                                                          // 1078 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1080, Callee: 320}}},                                                                        // 1079 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1085, Callee: 44}}},                                                                         // 1080 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1082, Set: 41}}},                                                                          // 1081 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1084, Callee: 44}}},                                                                         // 1082 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1081}}},                                                                                     // 1083 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1087}}},                                                                                     // 1084 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1083}, {Kind: Step, Target: 1086}}},                                                         // 1085 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1089}}},                                                                                     // 1086 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1085}}},                                                                                     // 1087 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1090, Set: 41}}},                                                                          // 1088 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1088}, {Kind: Step, Target: 1090}}},                                                         // 1089 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1120}}},                                                                                     // 1090 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1092, Set: 66}}},                                                                          // 1091 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1093, Set: 39}}},                                                                          // 1092 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1094, Callee: 321}}},                                                                        // 1093 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1099, Callee: 44}}},                                                                         // 1094 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1096, Set: 41}}},                                                                          // 1095 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1098, Callee: 44}}},                                                                         // 1096 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1095}}},                                                                                     // 1097 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1101}}},                                                                                     // 1098 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1097}, {Kind: Step, Target: 1100}}},                                                         // 1099 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1103}}},                                                                                     // 1100 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1099}}},                                                                                     // 1101 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1104, Set: 41}}},                                                                          // 1102 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1102}, {Kind: Step, Target: 1104}}},                                                         // 1103 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1120}}},                                                                                     // 1104 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1106, Set: 59}}},                                                                          // 1105 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1107, Set: 39}}},                                                                          // 1106 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1108, Callee: 322}}},                                                                        // 1107 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1113, Callee: 45}}},                                                                         // 1108 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1110, Set: 41}}},                                                                          // 1109 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1112, Callee: 45}}},                                                                         // 1110 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1109}}},                                                                                     // 1111 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1115}}},                                                                                     // 1112 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1111}, {Kind: Step, Target: 1114}}},                                                         // 1113 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1117}}},                                                                                     // 1114 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1113}}},                                                                                     // 1115 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1118, Set: 41}}},                                                                          // 1116 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1116}, {Kind: Step, Target: 1118}}},                                                         // 1117 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1120}}},                                                                                     // 1118 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1077}, {Kind: Step, Target: 1091}, {Kind: Step, Target: 1105}}},                             // 1119 alterWireSchema
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1120 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1133, Callee: 46}}},                                                                         // 1121 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1123, Set: 50}}},                                                                          // 1122 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1124, Set: 51}}},                                                                          // 1123 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1133, Callee: 38}}},                                                                         // 1124 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1126, Set: 2}}},                                                                           // 1125 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1127, Set: 51}}},                                                                          // 1126 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1128, Callee: 318}}},                                                                        // 1127 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1129, Set: 16}}},                                                                          // 1128 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1130, Set: 54}}},                                                                          // 1129 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1131, Callee: 39}}},                                                                         // 1130 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1133}}},                                                                                     // 1131 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1121}, {Kind: Step, Target: 1122}, {Kind: Step, Target: 1125}}},                             // 1132 jsonWireOperation
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1133 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1146, Callee: 46}}},                                                                         // 1134 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1136, Set: 50}}},                                                                          // 1135 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1137, Set: 51}}},                                                                          // 1136 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1146, Callee: 40}}},                                                                         // 1137 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1139, Set: 2}}},                                                                           // 1138 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1140, Set: 51}}},                                                                          // 1139 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1141, Callee: 318}}},                                                                        // 1140 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1142, Set: 16}}},                                                                          // 1141 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1143, Set: 54}}},                                                                          // 1142 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1144, Callee: 42}}},                                                                         // 1143 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1146}}},                                                                                     // 1144 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1134}, {Kind: Step, Target: 1135}, {Kind: Step, Target: 1138}}},                             // 1145 avroWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1146 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1169, Callee: 37}}},                                                                         // 1147 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1149, Set: 52}}},                                                                          // 1148 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1150, Set: 51}}},                                                                          // 1149 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1169, Callee: 318}}},                                                                        // 1150 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1152, Set: 53}}},                                                                          // 1151 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1153, Set: 51}}},                                                                          // 1152 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1154, Callee: 318}}},                                                                        // 1153 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1155, Set: 28}}},                                                                          // 1154 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1156, Callee: 317}}},                                                                        // 1155 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1169}}},                                                                                     // 1156 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1158, Set: 2}}},                                                                           // 1157 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1159, Set: 51}}},                                                                          // 1158 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1166, Callee: 318}}},                                                                        // 1159 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1161, Set: 55}}},                                                                          // 1160 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1167, Set: 43}}},                                                                          // 1161 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1163, Set: 16}}},                                                                          // 1162 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1167, Callee: 41}}},                                                                         // 1163 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1165, Set: 52}}},                                                                          // 1164 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1167, Set: 63}}},                                                                          // 1165 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1160}, {Kind: Step, Target: 1162}, {Kind: Step, Target: 1164}}},                             // 1166 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1169}}},                                                                                     // 1167 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1147}, {Kind: Step, Target: 1148}, {Kind: Step, Target: 1151}, {Kind: Step, Target: 1157}}}, // 1168 wireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1169 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1171, Set: 67}}},                                                                          // 1170 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1172, Callee: 315}}},                                                                        // 1171 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1179, Set: 30}}},                                                                          // 1172 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1180, Callee: 48}}},                                                                         // 1173 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1180, Callee: 49}}},                                                                         // 1174 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1180, Callee: 50}}},                                                                         // 1175 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1180, Callee: 51}}},                                                                         // 1176 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1180, Callee: 52}}},                                                                         // 1177 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1180, Callee: 53}}},                                                                         // 1178 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1173}, {Kind: Step, Target: 1174}, {Kind: Step, Target: 1175}, {Kind: Step, Target: 1176}, {Kind: Step, Target: 1177}, {Kind: Step, Target: 1178}}}, // 1179 createCodec
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                               // 1180 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1182, Set: 57}}},                  // 1181 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1183, Set: 65}}},                  // 1182 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1184, Set: 39}}},                  // 1183 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1185, Callee: 320}}},                // 1184 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1186, Set: 28}}},                  // 1185 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1187, Set: 39}}},                  // 1186 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1189, Callee: 319}}},                // 1187 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1190, Callee: 58}}},                 // 1188 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1188}, {Kind: Step, Target: 1190}}}, // 1189 jsonCodec
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                               // 1190 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1192, Set: 57}}},                  // 1191 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1193, Set: 66}}},                  // 1192 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1194, Set: 39}}},                  // 1193 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1195, Callee: 321}}},                // 1194 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1196, Set: 28}}},                  // 1195 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1197, Set: 39}}},                  // 1196 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1199, Callee: 319}}},                // 1197 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1200, Callee: 58}}},                 // 1198 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1198}, {Kind: Step, Target: 1200}}}, // 1199 cborCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                               // 1200 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1202, Set: 57}}},                  // 1201 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1203, Set: 59}}},                  // 1202 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1204, Set: 39}}},                  // 1203 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1205, Callee: 322}}},                // 1204 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1206, Set: 28}}},                  // 1205 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1207, Set: 39}}},                  // 1206 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1209, Callee: 319}}},                // 1207 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1210, Callee: 58}}},                 // 1208 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1208}, {Kind: Step, Target: 1210}}}, // 1209 avroCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                              // 1210 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1212, Set: 68}}},                  // 1211 jaqCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1213, Set: 28}}},                  // 1212 jaqCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1214, Set: 39}}},                  // 1213 jaqCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1215, Callee: 319}}},                // 1214 jaqCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 54}}},                 // 1215 jaqCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1218, Callee: 58}}},                 // 1216 jaqCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1216}, {Kind: Step, Target: 1218}}}, // 1217 jaqCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                              // 1218 jaqCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1220, Set: 69}}},                  // 1219 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1221, Set: 70}}},                  // 1220 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1222, Callee: 156}}},                // 1221 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1223, Callee: 161}}},                // 1222 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1224, Set: 71}}},                  // 1223 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1225, Set: 20}}},                  // 1224 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1226, Set: 28}}},                  // 1225 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1227, Set: 39}}},                  // 1226 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1228, Callee: 319}}},                // 1227 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1230, Callee: 54}}},                 // 1228 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1231, Callee: 58}}},                 // 1229 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1229}, {Kind: Step, Target: 1231}}}, // 1230 protobufCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                              // 1231 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1233, Set: 72}}},                  // 1232 syslogCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1234, Set: 28}}},                  // 1233 syslogCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1235, Set: 39}}},                  // 1234 syslogCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1236, Callee: 319}}},                // 1235 syslogCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                              // 1236 syslogCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1238, Set: 6}}},                   // 1237 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1239, Set: 73}}},                  // 1238 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1245, Set: 74}}},                  // 1239 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1242, Callee: 55}}},                 // 1240 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1243, Callee: 56}}},                 // 1241 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1241}, {Kind: Step, Target: 1243}}}, // 1242 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1246}}},                             // 1243 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1246, Callee: 56}}},                 // 1244 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1240}, {Kind: Step, Target: 1244}}}, // 1245 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1248}}},                             // 1246 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1249, Callee: 57}}},                 // 1247 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1247}, {Kind: Step, Target: 1249}}}, // 1248 codecJaq
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                              // 1249 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1251, Set: 32}}},                  // 1250 onIngestion
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1252, Set: 75}}},                  // 1251 onIngestion
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1253, Set: 20}}},                  // 1252 onIngestion
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                              // 1253 onIngestion
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1255, Set: 32}}},                  // 1254 onEmitting
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1256, Set: 76}}},                  // 1255 onEmitting
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1257, Set: 20}}},                  // 1256 onEmitting
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                              // 1257 onEmitting
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1259, Set: 77}}},                  // 1258 jaqFuel
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1260, Set: 78}}},                  // 1259 jaqFuel
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1261, Callee: 148}}},                // 1260 jaqFuel
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                              // 1261 jaqFuel
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1263, Set: 79}}},                  // 1262 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1268, Callee: 59}}},                 // 1263 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1265, Set: 41}}},                  // 1264 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1267, Callee: 59}}},                 // 1265 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1264}}},                             // 1266 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1270}}},                             // 1267 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1266}, {Kind: Step, Target: 1269}}}, // 1268 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1272}}},                             // 1269 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1268}}},                             // 1270 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1273, Set: 41}}},                  // 1271 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1271}, {Kind: Step, Target: 1273}}}, // 1272 codecEncode
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                              // 1273 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1275, Callee: 318}}},                // 1274 encodeRule
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1276, Set: 80}}},                  // 1275 encodeRule
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1277, Set: 81}}},                  // 1276 encodeRule
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                              // 1277 encodeRule
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1279, Set: 82}}},                  // 1278 createResource
	{Rule: 60, Edges: []Edge{{Kind: Call, Target: 1280, Callee: 315}}},                // 1279 createResource
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                              // 1280 createResource
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1283, Set: 82}}},                  // 1281 dropResource
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1284, Callee: 145}}},                // 1282 dropResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1282}, {Kind: Step, Target: 1284}}}, // 1283 dropResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1285}}},                             // 1284 dropResource
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1286, Callee: 324}}},                // 1285 dropResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                              // 1286 dropResource
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1288, Set: 83}}},                  // 1287 uploadResource
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1289, Set: 82}}},                  // 1288 uploadResource
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1290, Callee: 324}}},                // 1289 uploadResource
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1291, Set: 84}}},                  // 1290 uploadResource
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1292, Set: 20}}},                  // 1291 uploadResource
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                              // 1292 uploadResource
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1294, Set: 85}}},                  // 1293 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1295, Set: 82}}},                  // 1294 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1296, Callee: 324}}},                // 1295 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1297, Set: 28}}},                  // 1296 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1307, Callee: 157}}},                // 1297 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1299, Set: 38}}},                  // 1298 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1304, Callee: 64}}},                 // 1299 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1301, Set: 41}}},                  // 1300 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1303, Callee: 64}}},                 // 1301 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1300}}},                             // 1302 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1306}}},                             // 1303 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1302}, {Kind: Step, Target: 1305}}}, // 1304 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1308}}},                             // 1305 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1304}}},                             // 1306 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1298}, {Kind: Step, Target: 1308}}}, // 1307 rebindResource
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                              // 1308 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1310, Set: 86}}},                  // 1309 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1327, Callee: 326}}},                // 1310 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1312, Set: 67}}},                  // 1311 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1327, Callee: 323}}},                // 1312 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1314, Set: 87}}},                  // 1313 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1315, Set: 88}}},                  // 1314 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1327, Callee: 328}}},                // 1315 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1317, Set: 89}}},                  // 1316 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1327, Callee: 338}}},                // 1317 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1319, Set: 90}}},                  // 1318 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1320, Set: 91}}},                  // 1319 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1327, Callee: 339}}},                // 1320 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1322, Set: 92}}},                  // 1321 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1323, Set: 93}}},                  // 1322 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1327, Callee: 343}}},                // 1323 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1325, Set: 94}}},                  // 1324 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1327, Callee: 325}}},                // 1325 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1309}, {Kind: Step, Target: 1311}, {Kind: Step, Target: 1313}, {Kind: Step, Target: 1316}, {Kind: Step, Target: 1318}, {Kind: Step, Target: 1321}, {Kind: Step, Target: 1324}}}, // 1326 rebindUser
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1327 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1329, Set: 86}}},                  // 1328 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1330, Callee: 315}}},                // 1329 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1335, Callee: 158}}},                // 1330 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1332, Set: 41}}},                  // 1331 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1334, Callee: 158}}},                // 1332 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1331}}},                             // 1333 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1337}}},                             // 1334 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1333}, {Kind: Step, Target: 1336}}}, // 1335 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1339}}},                             // 1336 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1335}}},                             // 1337 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1340, Callee: 66}}},                 // 1338 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1338}, {Kind: Step, Target: 1340}}}, // 1339 createVhost
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1340 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1342, Set: 6}}},                   // 1341 withTls
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1343, Set: 95}}},                  // 1342 withTls
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1345, Callee: 324}}},                // 1343 withTls
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1346, Callee: 157}}},                // 1344 withTls
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1344}, {Kind: Step, Target: 1346}}}, // 1345 withTls
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1346 withTls
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1348, Set: 96}}},                  // 1347 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1349, Callee: 315}}},                // 1348 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1350, Set: 32}}},                  // 1349 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1351, Callee: 326}}},                // 1350 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1352, Set: 97}}},                  // 1351 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1353, Callee: 70}}},                 // 1352 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1359, Set: 54}}},                  // 1353 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1360, Set: 98}}},                  // 1354 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1357, Set: 99}}},                  // 1355 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1358, Callee: 69}}},                 // 1356 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1356}, {Kind: Step, Target: 1358}}}, // 1357 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1360}}},                             // 1358 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1354}, {Kind: Step, Target: 1355}}}, // 1359 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1362}}},                             // 1360 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1363, Callee: 68}}},                 // 1361 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1361}, {Kind: Step, Target: 1363}}}, // 1362 createEndpoint
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1363 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1379, Set: 10}}},                  // 1364 requirement
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1375, Set: 35}}},                  // 1365 requirement
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1367, Set: 30}}},                  // 1366 requirement
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1372, Callee: 347}}},                // 1367 requirement
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1369, Set: 41}}},                  // 1368 requirement
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1371, Callee: 347}}},                // 1369 requirement
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1368}}},                             // 1370 requirement
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1374}}},                             // 1371 requirement
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1370}, {Kind: Step, Target: 1373}}}, // 1372 requirement
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1376}}},                             // 1373 requirement
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1372}}},                             // 1374 requirement
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1366}, {Kind: Step, Target: 1376}}}, // 1375 requirement
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1380}}},                             // 1376 requirement
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1378, Set: 94}}},                  // 1377 requirement
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1380, Set: 100}}},                 // 1378 requirement
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1365}, {Kind: Step, Target: 1377}}}, // 1379 requirement
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1380 requirement
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1382, Set: 6}}},                   // 1381 withSignaling
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1383, Set: 87}}},                  // 1382 withSignaling
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1384, Set: 88}}},                  // 1383 withSignaling
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1385, Callee: 328}}},                // 1384 withSignaling
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                              // 1385 withSignaling
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1387, Set: 20}}},                  // 1386 path
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                              // 1387 path
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1389, Set: 87}}},                  // 1388 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1390, Set: 88}}},                  // 1389 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1391, Callee: 315}}},                // 1390 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1392, Set: 101}}},                 // 1391 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1394, Callee: 72}}},                 // 1392 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1395, Callee: 75}}},                 // 1393 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1393}, {Kind: Step, Target: 1395}}}, // 1394 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1396}}},                             // 1395 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1397, Set: 32}}},                  // 1396 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1400, Set: 102}}},                 // 1397 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1399, Set: 103}}},                 // 1398 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1401, Set: 104}}},                 // 1399 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1398}, {Kind: Step, Target: 1401}}}, // 1400 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1403}}},                             // 1401 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1404, Callee: 73}}},                 // 1402 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1402}}},                             // 1403 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1405}}},                             // 1404 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1403}, {Kind: Step, Target: 1406}}}, // 1405 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1407}}},                             // 1406 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1408, Set: 105}}},                 // 1407 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1409, Callee: 150}}},                // 1408 createSignaling
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                              // 1409 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1428, Set: 65}}},                  // 1410 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1428, Set: 106}}},                 // 1411 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1428, Set: 107}}},                 // 1412 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1428, Set: 108}}},                 // 1413 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1428, Set: 66}}},                  // 1414 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1428, Set: 109}}},                 // 1415 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 69}}},                  // 1416 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1418, Set: 70}}},                  // 1417 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1419, Callee: 156}}},                // 1418 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1420, Callee: 161}}},                // 1419 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 110}}},                 // 1420 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1422, Set: 71}}},                  // 1421 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1423, Set: 20}}},                  // 1422 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1424, Set: 111}}},                 // 1423 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1425, Set: 71}}},                  // 1424 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1426, Set: 20}}},                  // 1425 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1428}}},                             // 1426 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1410}, {Kind: Step, Target: 1411}, {Kind: Step, Target: 1412}, {Kind: Step, Target: 1413}, {Kind: Step, Target: 1414}, {Kind: Step, Target: 1415}, {Kind: Step, Target: 1416}}}, // 1427 signalingFormat
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                              // 1428 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1430, Set: 110}}},                 // 1429 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1431, Set: 73}}},                  // 1430 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1446, Callee: 76}}},                 // 1431 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1433, Set: 111}}},                 // 1432 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1434, Set: 73}}},                  // 1433 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1436, Callee: 76}}},                 // 1434 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1437, Callee: 75}}},                 // 1435 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1435}, {Kind: Step, Target: 1437}}}, // 1436 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1439}}},                             // 1437 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1440, Callee: 74}}},                 // 1438 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1438}, {Kind: Step, Target: 1440}}}, // 1439 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1443}}},                             // 1440 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1442, Set: 103}}},                 // 1441 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1444, Set: 104}}},                 // 1442 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1441}, {Kind: Step, Target: 1444}}}, // 1443 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1446}}},                             // 1444 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1429}, {Kind: Step, Target: 1432}}}, // 1445 signalingStep
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                              // 1446 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1448, Set: 112}}},                 // 1447 capture
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1449, Set: 20}}},                  // 1448 capture
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                              // 1449 capture
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1451, Set: 113}}},                 // 1450 failJaq
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1452, Set: 73}}},                  // 1451 failJaq
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1453, Callee: 76}}},                 // 1452 failJaq
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                              // 1453 failJaq
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1459, Set: 20}}},                  // 1454 programs
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1456, Set: 41}}},                  // 1455 programs
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1458, Set: 20}}},                  // 1456 programs
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1455}}},                             // 1457 programs
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1461}}},                             // 1458 programs
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1457}, {Kind: Step, Target: 1460}}}, // 1459 programs
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                              // 1460 programs
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1459}}},                             // 1461 programs
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1463, Set: 114}}},                 // 1462 createBranch
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1464, Callee: 315}}},                // 1463 createBranch
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1465, Set: 39}}},                  // 1464 createBranch
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1466, Callee: 319}}},                // 1465 createBranch
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1467, Set: 115}}},                 // 1466 createBranch
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1469, Callee: 150}}},                // 1467 createBranch
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1470, Callee: 78}}},                 // 1468 createBranch
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1468}, {Kind: Step, Target: 1470}}}, // 1469 createBranch
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                              // 1470 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1472, Set: 77}}},                  // 1471 branchLimit
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1473, Set: 116}}},                 // 1472 branchLimit
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1474, Callee: 148}}},                // 1473 branchLimit
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1475, Set: 117}}},                 // 1474 branchLimit
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1476, Set: 118}}},                 // 1475 branchLimit
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1476 branchLimit
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1478, Set: 119}}},                 // 1477 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1479, Callee: 316}}},                // 1478 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1480, Set: 39}}},                  // 1479 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1481, Callee: 319}}},                // 1480 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1484, Callee: 169}}},                // 1481 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1483, Set: 120}}},                 // 1482 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1485, Callee: 148}}},                // 1483 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1482}, {Kind: Step, Target: 1485}}}, // 1484 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1487}}},                             // 1485 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1488, Callee: 80}}},                 // 1486 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1486}, {Kind: Step, Target: 1488}}}, // 1487 createRelay
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1488 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1490, Set: 6}}},                   // 1489 materializedState
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1491, Set: 121}}},                 // 1490 materializedState
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1492, Set: 122}}},                 // 1491 materializedState
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1493, Set: 123}}},                 // 1492 materializedState
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1494, Set: 124}}},                 // 1493 materializedState
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1495, Set: 125}}},                 // 1494 materializedState
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1495 materializedState
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1497, Set: 119}}},                 // 1496 alterRelay
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1498, Callee: 330}}},                // 1497 alterRelay
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1503, Callee: 82}}},                 // 1498 alterRelay
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1500, Set: 41}}},                  // 1499 alterRelay
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1502, Callee: 82}}},                 // 1500 alterRelay
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1499}}},                             // 1501 alterRelay
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1505}}},                             // 1502 alterRelay
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1501}, {Kind: Step, Target: 1504}}}, // 1503 alterRelay
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1504 alterRelay
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1503}}},                             // 1505 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1507, Set: 16}}},                  // 1506 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1508, Set: 120}}},                 // 1507 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1524, Callee: 148}}},                // 1508 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1510, Set: 16}}},                  // 1509 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1511, Set: 39}}},                  // 1510 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1524, Callee: 319}}},                // 1511 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1513, Set: 16}}},                  // 1512 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1524, Callee: 169}}},                // 1513 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1515, Set: 16}}},                  // 1514 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1516, Set: 121}}},                 // 1515 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1517, Set: 122}}},                 // 1516 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1518, Set: 123}}},                 // 1517 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1519, Set: 124}}},                 // 1518 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 125}}},                 // 1519 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1521, Set: 52}}},                  // 1520 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1522, Set: 121}}},                 // 1521 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 122}}},                 // 1522 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1506}, {Kind: Step, Target: 1509}, {Kind: Step, Target: 1512}, {Kind: Step, Target: 1514}, {Kind: Step, Target: 1520}}}, // 1523 relayOperation
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1524 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1526, Set: 94}}},                  // 1525 createClient
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1527, Callee: 315}}},                // 1526 createClient
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 54}}},                  // 1527 createClient
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1530, Callee: 84}}},                 // 1528 createClient
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1531, Callee: 85}}},                 // 1529 createClient
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1529}, {Kind: Step, Target: 1531}}}, // 1530 createClient
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1532}}},                             // 1531 createClient
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1533, Callee: 161}}},                // 1532 createClient
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1533 createClient
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 126}}},                 // 1534 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 127}}},                 // 1535 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 128}}},                 // 1536 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 98}}},                  // 1537 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 129}}},                 // 1538 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 130}}},                 // 1539 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 131}}},                 // 1540 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 132}}},                 // 1541 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 133}}},                 // 1542 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 134}}},                 // 1543 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 135}}},                 // 1544 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 136}}},                 // 1545 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 137}}},                 // 1546 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 138}}},                 // 1547 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 139}}},                 // 1548 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 140}}},                 // 1549 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 141}}},                 // 1550 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 142}}},                 // 1551 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 143}}},                 // 1552 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 72}}},                  // 1553 clientType
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1556, Set: 99}}},                  // 1554 clientType
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1557, Callee: 69}}},                 // 1555 clientType
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1555}, {Kind: Step, Target: 1557}}}, // 1556 clientType
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1559}}},                             // 1557 clientType
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1534}, {Kind: Step, Target: 1535}, {Kind: Step, Target: 1536}, {Kind: Step, Target: 1537}, {Kind: Step, Target: 1538}, {Kind: Step, Target: 1539}, {Kind: Step, Target: 1540}, {Kind: Step, Target: 1541}, {Kind: Step, Target: 1542}, {Kind: Step, Target: 1543}, {Kind: Step, Target: 1544}, {Kind: Step, Target: 1545}, {Kind: Step, Target: 1546}, {Kind: Step, Target: 1547}, {Kind: Step, Target: 1548}, {Kind: Step, Target: 1549}, {Kind: Step, Target: 1550}, {Kind: Step, Target: 1551}, {Kind: Step, Target: 1552}, {Kind: Step, Target: 1553}, {Kind: Step, Target: 1554}}}, // 1558 clientType
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1559 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1561, Set: 144}}},                 // 1560 mount
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1563, Callee: 324}}},                // 1561 mount
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1564, Callee: 157}}},                // 1562 mount
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1562}, {Kind: Step, Target: 1564}}}, // 1563 mount
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1564 mount
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1566, Set: 9}}},                   // 1565 createPlacement
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1567, Callee: 315}}},                // 1566 createPlacement
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1568, Set: 30}}},                  // 1567 createPlacement
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1569, Callee: 87}}},                 // 1568 createPlacement
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1570, Set: 28}}},                  // 1569 createPlacement
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1571, Callee: 88}}},                 // 1570 createPlacement
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1574, Callee: 10}}},                 // 1571 createPlacement
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 145}}},                 // 1572 createPlacement
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1575, Callee: 148}}},                // 1573 createPlacement
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1572}, {Kind: Step, Target: 1575}}}, // 1574 createPlacement
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1575 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1581, Callee: 345}}},                // 1576 nodeMembers
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1578, Set: 41}}},                  // 1577 nodeMembers
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1580, Callee: 345}}},                // 1578 nodeMembers
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1577}}},                             // 1579 nodeMembers
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1583}}},                             // 1580 nodeMembers
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1579}, {Kind: Step, Target: 1582}}}, // 1581 nodeMembers
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1582 nodeMembers
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1581}}},                             // 1583 nodeMembers
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1589, Callee: 345}}},                // 1584 nodeTargets
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1586, Set: 41}}},                  // 1585 nodeTargets
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1588, Callee: 345}}},                // 1586 nodeTargets
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1585}}},                             // 1587 nodeTargets
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1591}}},                             // 1588 nodeTargets
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1587}, {Kind: Step, Target: 1590}}}, // 1589 nodeTargets
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1590 nodeTargets
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1589}}},                             // 1591 nodeTargets
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1593, Set: 9}}},                   // 1592 alterPlacement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1594, Callee: 342}}},                // 1593 alterPlacement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1599, Callee: 90}}},                 // 1594 alterPlacement
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1596, Set: 41}}},                  // 1595 alterPlacement
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1598, Callee: 90}}},                 // 1596 alterPlacement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1595}}},                             // 1597 alterPlacement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1601}}},                             // 1598 alterPlacement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1597}, {Kind: Step, Target: 1600}}}, // 1599 alterPlacement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1600 alterPlacement
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1599}}},                             // 1601 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1603, Set: 16}}},                  // 1602 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 146}}},                 // 1603 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1620, Callee: 10}}},                 // 1604 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1606, Set: 16}}},                  // 1605 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1607, Set: 145}}},                 // 1606 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1620, Callee: 148}}},                // 1607 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1609, Set: 52}}},                  // 1608 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1620, Set: 145}}},                 // 1609 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1611, Set: 16}}},                  // 1610 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1612, Set: 30}}},                  // 1611 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1613, Callee: 87}}},                 // 1612 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1614, Set: 28}}},                  // 1613 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1615, Callee: 88}}},                 // 1614 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1620}}},                             // 1615 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1617, Set: 53}}},                  // 1616 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1618, Set: 28}}},                  // 1617 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1620, Callee: 315}}},                // 1618 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1602}, {Kind: Step, Target: 1605}, {Kind: Step, Target: 1608}, {Kind: Step, Target: 1610}, {Kind: Step, Target: 1616}}}, // 1619 placementOperation
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1620 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1622, Set: 92}}},                  // 1621 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1623, Set: 93}}},                  // 1622 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1624, Callee: 315}}},                // 1623 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1625, Set: 147}}},                 // 1624 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1626, Callee: 318}}},                // 1625 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1627, Set: 30}}},                  // 1626 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1628, Callee: 156}}},                // 1627 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1629, Set: 97}}},                  // 1628 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1630, Set: 20}}},                  // 1629 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1631, Set: 148}}},                 // 1630 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1632, Set: 70}}},                  // 1631 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1633, Callee: 323}}},                // 1632 createHashMap
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1633 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1635, Set: 149}}},                 // 1634 lookup
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1636, Callee: 343}}},                // 1635 lookup
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1637, Set: 147}}},                 // 1636 lookup
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 155}}},                // 1637 lookup
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1638 lookup
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1640, Set: 150}}},                 // 1639 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1641, Callee: 315}}},                // 1640 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1642, Set: 6}}},                   // 1641 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1643, Set: 151}}},                 // 1642 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1644, Set: 152}}},                 // 1643 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1645, Set: 40}}},                  // 1644 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1650, Callee: 94}}},                 // 1645 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1647, Set: 41}}},                  // 1646 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1649, Callee: 94}}},                 // 1647 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1646}}},                             // 1648 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1652}}},                             // 1649 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1648}, {Kind: Step, Target: 1651}}}, // 1650 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1653}}},                             // 1651 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1650}}},                             // 1652 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1654, Set: 42}}},                  // 1653 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1655, Set: 153}}},                 // 1654 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1657, Callee: 31}}},                 // 1655 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 43}}},                  // 1656 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1656}, {Kind: Step, Target: 1658}}}, // 1657 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1660}}},                             // 1658 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1661, Set: 154}}},                 // 1659 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1659}, {Kind: Step, Target: 1661}}}, // 1660 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1662}}},                             // 1661 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1663, Set: 155}}},                 // 1662 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1664, Set: 20}}},                  // 1663 createUdf
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1664 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1666, Callee: 315}}},                // 1665 udfArgument
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1668, Callee: 31}}},                 // 1666 udfArgument
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1669, Set: 43}}},                  // 1667 udfArgument
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1667}, {Kind: Step, Target: 1669}}}, // 1668 udfArgument
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1669 udfArgument
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1671, Set: 156}}},                 // 1670 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1672, Callee: 315}}},                // 1671 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1673, Set: 28}}},                  // 1672 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1675, Callee: 330}}},                // 1673 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1676, Set: 157}}},                 // 1674 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1674}, {Kind: Step, Target: 1676}}}, // 1675 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1678}}},                             // 1676 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1679, Callee: 96}}},                 // 1677 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1677}, {Kind: Step, Target: 1679}}}, // 1678 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1681}}},                             // 1679 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1682, Callee: 168}}},                // 1680 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1680}, {Kind: Step, Target: 1682}}}, // 1681 createSubscription
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1682 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1684, Set: 158}}},                 // 1683 sampleRate
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 159}}},                 // 1684 sampleRate
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1686, Set: 22}}},                  // 1685 sampleRate
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1687, Set: 23}}},                  // 1686 sampleRate
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                              // 1687 sampleRate
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1689, Set: 160}}},                 // 1688 deleteSubscription
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1690, Set: 156}}},                 // 1689 deleteSubscription
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1691, Callee: 349}}},                // 1690 deleteSubscription
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                              // 1691 deleteSubscription
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1694, Set: 52}}},                  // 1692 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1695, Callee: 145}}},                // 1693 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1693}, {Kind: Step, Target: 1695}}}, // 1694 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1702}}},                             // 1695 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1703, Callee: 112}}},                // 1696 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1703, Callee: 99}}},                 // 1697 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1703, Callee: 20}}},                 // 1698 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1703, Callee: 26}}},                 // 1699 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1703, Callee: 19}}},                 // 1700 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1703, Callee: 61}}},                 // 1701 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1696}, {Kind: Step, Target: 1697}, {Kind: Step, Target: 1698}, {Kind: Step, Target: 1699}, {Kind: Step, Target: 1700}, {Kind: Step, Target: 1701}}}, // 1702 dropStatement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                              // 1703 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1706, Set: 39}}},                  // 1704 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1707, Callee: 145}}},                // 1705 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1705}, {Kind: Step, Target: 1707}}}, // 1706 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1708}}},                             // 1707 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 319}}},                // 1708 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1710, Set: 57}}},                  // 1709 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1711, Set: 65}}},                  // 1710 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1713, Set: 39}}},                  // 1711 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1714, Callee: 145}}},                // 1712 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1712}, {Kind: Step, Target: 1714}}}, // 1713 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1715}}},                             // 1714 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 320}}},                // 1715 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1717, Set: 57}}},                  // 1716 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1718, Set: 66}}},                  // 1717 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1720, Set: 39}}},                  // 1718 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1721, Callee: 145}}},                // 1719 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1719}, {Kind: Step, Target: 1721}}}, // 1720 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1722}}},                             // 1721 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 321}}},                // 1722 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1724, Set: 57}}},                  // 1723 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1725, Set: 59}}},                  // 1724 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1727, Set: 39}}},                  // 1725 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1728, Callee: 145}}},                // 1726 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1726}, {Kind: Step, Target: 1728}}}, // 1727 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1729}}},                             // 1728 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 322}}},                // 1729 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1732, Set: 67}}},                  // 1730 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1733, Callee: 145}}},                // 1731 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1731}, {Kind: Step, Target: 1733}}}, // 1732 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1734}}},                             // 1733 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 323}}},                // 1734 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1737, Set: 94}}},                  // 1735 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1738, Callee: 145}}},                // 1736 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1736}, {Kind: Step, Target: 1738}}}, // 1737 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1739}}},                             // 1738 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 325}}},                // 1739 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1742, Set: 86}}},                  // 1740 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1743, Callee: 145}}},                // 1741 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1741}, {Kind: Step, Target: 1743}}}, // 1742 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1744}}},                             // 1743 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 326}}},                // 1744 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1747, Set: 96}}},                  // 1745 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1748, Callee: 145}}},                // 1746 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1746}, {Kind: Step, Target: 1748}}}, // 1747 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1749}}},                             // 1748 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 327}}},                // 1749 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1752, Set: 114}}},                 // 1750 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1753, Callee: 145}}},                // 1751 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1751}, {Kind: Step, Target: 1753}}}, // 1752 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1754}}},                             // 1753 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 329}}},                // 1754 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1757, Set: 119}}},                 // 1755 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1758, Callee: 145}}},                // 1756 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1756}, {Kind: Step, Target: 1758}}}, // 1757 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1759}}},                             // 1758 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 330}}},                // 1759 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1762, Callee: 267}}},                // 1760 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1760}, {Kind: Step, Target: 1762}}}, // 1761 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1763}}},                             // 1762 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1765, Set: 161}}},                 // 1763 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1766, Callee: 145}}},                // 1764 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1764}, {Kind: Step, Target: 1766}}}, // 1765 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1767}}},                             // 1766 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 331}}},                // 1767 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1770, Set: 162}}},                 // 1768 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1771, Callee: 145}}},                // 1769 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1769}, {Kind: Step, Target: 1771}}}, // 1770 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1772}}},                             // 1771 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 333}}},                // 1772 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1775, Set: 163}}},                 // 1773 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1776, Callee: 145}}},                // 1774 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1774}, {Kind: Step, Target: 1776}}}, // 1775 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1777}}},                             // 1776 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 334}}},                // 1777 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 164}}},                 // 1778 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1781, Set: 91}}},                  // 1779 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1782, Callee: 145}}},                // 1780 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1780}, {Kind: Step, Target: 1782}}}, // 1781 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1783}}},                             // 1782 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 336}}},                // 1783 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1786, Set: 165}}},                 // 1784 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1787, Callee: 145}}},                // 1785 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1785}, {Kind: Step, Target: 1787}}}, // 1786 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1788}}},                             // 1787 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 341}}},                // 1788 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1790, Set: 87}}},                  // 1789 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1792, Set: 88}}},                  // 1790 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1793, Callee: 145}}},                // 1791 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1791}, {Kind: Step, Target: 1793}}}, // 1792 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1794}}},                             // 1793 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 328}}},                // 1794 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1797, Set: 166}}},                 // 1795 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1798, Callee: 145}}},                // 1796 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1796}, {Kind: Step, Target: 1798}}}, // 1797 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1799}}},                             // 1798 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 332}}},                // 1799 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 167}}},                 // 1800 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1803, Callee: 145}}},                // 1801 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1801}, {Kind: Step, Target: 1803}}}, // 1802 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1804}}},                             // 1803 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 335}}},                // 1804 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1807, Set: 168}}},                 // 1805 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1808, Callee: 145}}},                // 1806 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1806}, {Kind: Step, Target: 1808}}}, // 1807 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1809}}},                             // 1808 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 337}}},                // 1809 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1812, Set: 89}}},                  // 1810 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1813, Callee: 145}}},                // 1811 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1811}, {Kind: Step, Target: 1813}}}, // 1812 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1814}}},                             // 1813 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 338}}},                // 1814 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1816, Set: 90}}},                  // 1815 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1818, Set: 91}}},                  // 1816 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1819, Callee: 145}}},                // 1817 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1817}, {Kind: Step, Target: 1819}}}, // 1818 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1820}}},                             // 1819 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 339}}},                // 1820 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1823, Set: 169}}},                 // 1821 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1824, Callee: 145}}},                // 1822 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1822}, {Kind: Step, Target: 1824}}}, // 1823 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1825}}},                             // 1824 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 340}}},                // 1825 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1828, Set: 9}}},                   // 1826 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1829, Callee: 145}}},                // 1827 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1827}, {Kind: Step, Target: 1829}}}, // 1828 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1830}}},                             // 1829 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 342}}},                // 1830 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1832, Set: 92}}},                  // 1831 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1834, Set: 93}}},                  // 1832 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1835, Callee: 145}}},                // 1833 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1833}, {Kind: Step, Target: 1835}}}, // 1834 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1836}}},                             // 1835 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 343}}},                // 1836 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1839, Set: 150}}},                 // 1837 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1840, Callee: 145}}},                // 1838 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1838}, {Kind: Step, Target: 1840}}}, // 1839 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1841}}},                             // 1840 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 344}}},                // 1841 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1704}, {Kind: Step, Target: 1709}, {Kind: Step, Target: 1716}, {Kind: Step, Target: 1723}, {Kind: Step, Target: 1730}, {Kind: Step, Target: 1735}, {Kind: Step, Target: 1740}, {Kind: Step, Target: 1745}, {Kind: Step, Target: 1750}, {Kind: Step, Target: 1755}, {Kind: Step, Target: 1761}, {Kind: Step, Target: 1768}, {Kind: Step, Target: 1773}, {Kind: Step, Target: 1778}, {Kind: Step, Target: 1784}, {Kind: Step, Target: 1789}, {Kind: Step, Target: 1795}, {Kind: Step, Target: 1800}, {Kind: Step, Target: 1805}, {Kind: Step, Target: 1810}, {Kind: Step, Target: 1815}, {Kind: Step, Target: 1821}, {Kind: Step, Target: 1826}, {Kind: Step, Target: 1831}, {Kind: Step, Target: 1837}}}, // 1842 droppedModel
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                // 1843 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1862, Set: 170}}},  // 1844 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1846, Set: 1}}},    // 1845 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1863, Callee: 102}}}, // 1846 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1863, Callee: 101}}}, // 1847 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1863, Set: 171}}},  // 1848 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1850, Set: 33}}},   // 1849 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1863, Set: 172}}},  // 1850 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1863, Set: 173}}},  // 1851 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1863, Set: 174}}},  // 1852 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1863, Set: 175}}},  // 1853 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1863, Set: 176}}},  // 1854 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1863, Set: 177}}},  // 1855 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1863, Callee: 24}}},  // 1856 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1858, Set: 119}}},  // 1857 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1859, Callee: 330}}}, // 1858 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1860, Set: 121}}},  // 1859 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1861, Set: 122}}},  // 1860 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1863}}},              // 1861 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1845}, {Kind: Step, Target: 1847}, {Kind: Step, Target: 1848}, {Kind: Step, Target: 1849}, {Kind: Step, Target: 1851}, {Kind: Step, Target: 1852}, {Kind: Step, Target: 1853}, {Kind: Step, Target: 1854}, {Kind: Step, Target: 1855}, {Kind: Step, Target: 1856}, {Kind: Step, Target: 1857}}}, // 1862 showStatement
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1863 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1865, Set: 1}}},                   // 1864 showCreateDomain
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1867, Set: 4}}},                   // 1865 showCreateDomain
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1868, Callee: 346}}},                // 1866 showCreateDomain
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1866}, {Kind: Step, Target: 1868}}}, // 1867 showCreateDomain
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1868 showCreateDomain
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1870, Set: 39}}},                  // 1869 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 319}}},                // 1870 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1872, Set: 57}}},                  // 1871 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1873, Set: 65}}},                  // 1872 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1874, Set: 39}}},                  // 1873 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 320}}},                // 1874 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1876, Set: 57}}},                  // 1875 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1877, Set: 66}}},                  // 1876 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1878, Set: 39}}},                  // 1877 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 321}}},                // 1878 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1880, Set: 57}}},                  // 1879 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1881, Set: 59}}},                  // 1880 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1882, Set: 39}}},                  // 1881 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 322}}},                // 1882 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1884, Set: 67}}},                  // 1883 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 323}}},                // 1884 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1886, Set: 94}}},                  // 1885 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 325}}},                // 1886 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1888, Set: 86}}},                  // 1887 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 326}}},                // 1888 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1890, Set: 96}}},                  // 1889 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 327}}},                // 1890 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1892, Set: 114}}},                 // 1891 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 329}}},                // 1892 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1894, Set: 119}}},                 // 1893 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 330}}},                // 1894 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1897, Callee: 267}}},                // 1895 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1895}, {Kind: Step, Target: 1897}}}, // 1896 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1898}}},                             // 1897 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1899, Set: 161}}},                 // 1898 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 331}}},                // 1899 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1901, Set: 162}}},                 // 1900 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 333}}},                // 1901 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1903, Set: 163}}},                 // 1902 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 334}}},                // 1903 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1905, Set: 164}}},                 // 1904 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1906, Set: 91}}},                  // 1905 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 336}}},                // 1906 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1908, Set: 165}}},                 // 1907 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 341}}},                // 1908 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1910, Set: 87}}},                  // 1909 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1911, Set: 88}}},                  // 1910 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 328}}},                // 1911 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1913, Set: 166}}},                 // 1912 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 332}}},                // 1913 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1915, Set: 167}}},                 // 1914 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 335}}},                // 1915 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1917, Set: 168}}},                 // 1916 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 337}}},                // 1917 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1919, Set: 89}}},                  // 1918 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 338}}},                // 1919 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1921, Set: 90}}},                  // 1920 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1922, Set: 91}}},                  // 1921 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 339}}},                // 1922 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1924, Set: 169}}},                 // 1923 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 340}}},                // 1924 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1926, Set: 9}}},                   // 1925 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 342}}},                // 1926 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1928, Set: 92}}},                  // 1927 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1929, Set: 93}}},                  // 1928 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 343}}},                // 1929 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1931, Set: 150}}},                 // 1930 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 344}}},                // 1931 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1869}, {Kind: Step, Target: 1871}, {Kind: Step, Target: 1875}, {Kind: Step, Target: 1879}, {Kind: Step, Target: 1883}, {Kind: Step, Target: 1885}, {Kind: Step, Target: 1887}, {Kind: Step, Target: 1889}, {Kind: Step, Target: 1891}, {Kind: Step, Target: 1893}, {Kind: Step, Target: 1896}, {Kind: Step, Target: 1900}, {Kind: Step, Target: 1902}, {Kind: Step, Target: 1904}, {Kind: Step, Target: 1907}, {Kind: Step, Target: 1909}, {Kind: Step, Target: 1912}, {Kind: Step, Target: 1914}, {Kind: Step, Target: 1916}, {Kind: Step, Target: 1918}, {Kind: Step, Target: 1920}, {Kind: Step, Target: 1923}, {Kind: Step, Target: 1925}, {Kind: Step, Target: 1927}, {Kind: Step, Target: 1930}}}, // 1932 modelRef
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1933 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1962, Set: 178}}},                 // 1934 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1963, Set: 4}}},                   // 1935 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1937, Set: 119}}},                 // 1936 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1939, Callee: 330}}},                // 1937 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1940, Callee: 105}}},                // 1938 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1938}, {Kind: Step, Target: 1940}}}, // 1939 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1963}}},                             // 1940 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1963, Callee: 104}}},                // 1941 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1943, Set: 90}}},                  // 1942 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1944, Set: 91}}},                  // 1943 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1946, Callee: 339}}},                // 1944 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1947, Callee: 108}}},                // 1945 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1945}, {Kind: Step, Target: 1947}}}, // 1946 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1963}}},                             // 1947 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1949, Set: 82}}},                  // 1948 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1952, Callee: 324}}},                // 1949 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1951, Set: 84}}},                  // 1950 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1953, Callee: 148}}},                // 1951 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1950}, {Kind: Step, Target: 1953}}}, // 1952 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1963}}},                             // 1953 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1963, Callee: 107}}},                // 1954 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1956, Set: 179}}},                 // 1955 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1963, Callee: 114}}},                // 1956 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1958, Set: 180}}},                 // 1957 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1960, Set: 20}}},                  // 1958 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1961, Callee: 108}}},                // 1959 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1959}, {Kind: Step, Target: 1961}}}, // 1960 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1963}}},                             // 1961 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1935}, {Kind: Step, Target: 1936}, {Kind: Step, Target: 1941}, {Kind: Step, Target: 1942}, {Kind: Step, Target: 1948}, {Kind: Step, Target: 1954}, {Kind: Step, Target: 1955}, {Kind: Step, Target: 1957}}}, // 1962 describeStatement
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1963 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 267}}},                // 1964 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1964}, {Kind: Step, Target: 1966}}}, // 1965 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1967}}},                             // 1966 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1968, Set: 161}}},                 // 1967 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1994, Callee: 331}}},                // 1968 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1970, Set: 166}}},                 // 1969 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1994, Callee: 332}}},                // 1970 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1972, Set: 96}}},                  // 1971 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1994, Callee: 327}}},                // 1972 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1974, Set: 162}}},                 // 1973 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1994, Callee: 333}}},                // 1974 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1976, Set: 163}}},                 // 1975 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1994, Callee: 334}}},                // 1976 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1978, Set: 167}}},                 // 1977 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1994, Callee: 335}}},                // 1978 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1980, Set: 168}}},                 // 1979 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1994, Callee: 337}}},                // 1980 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1982, Set: 165}}},                 // 1981 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1994, Callee: 341}}},                // 1982 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1984, Set: 164}}},                 // 1983 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1985, Set: 91}}},                  // 1984 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1994, Callee: 336}}},                // 1985 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1987, Set: 92}}},                  // 1986 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1988, Set: 93}}},                  // 1987 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1994, Callee: 343}}},                // 1988 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1990, Set: 9}}},                   // 1989 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1994, Callee: 342}}},                // 1990 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1992, Set: 150}}},                 // 1991 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1994, Callee: 344}}},                // 1992 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1965}, {Kind: Step, Target: 1969}, {Kind: Step, Target: 1971}, {Kind: Step, Target: 1973}, {Kind: Step, Target: 1975}, {Kind: Step, Target: 1977}, {Kind: Step, Target: 1979}, {Kind: Step, Target: 1981}, {Kind: Step, Target: 1983}, {Kind: Step, Target: 1986}, {Kind: Step, Target: 1989}, {Kind: Step, Target: 1991}}}, // 1993 describedModel
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1994 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1996, Set: 181}}},                 // 1995 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2005, Set: 40}}},                  // 1996 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 106}}},                // 1997 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1999, Set: 41}}},                  // 1998 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2001, Callee: 106}}},                // 1999 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1998}}},                             // 2000 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2004}}},                             // 2001 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2000}, {Kind: Step, Target: 2003}}}, // 2002 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2006}}},                             // 2003 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2002}}},                             // 2004 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1997}, {Kind: Step, Target: 2006}}}, // 2005 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2007}}},                             // 2006 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2008, Set: 42}}},                  // 2007 branchBindings
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 2008 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2010, Callee: 318}}},                // 2009 branchBinding
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2011, Set: 182}}},                 // 2010 branchBinding
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2012, Callee: 155}}},                // 2011 branchBinding
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 2012 branchBinding
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2015, Set: 183}}},                 // 2013 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2016, Set: 20}}},                  // 2014 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2014}, {Kind: Step, Target: 2016}}}, // 2015 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2019}}},                             // 2016 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2018, Set: 184}}},                 // 2017 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 2020, Callee: 148}}},                // 2018 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2017}, {Kind: Step, Target: 2020}}}, // 2019 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2022}}},                             // 2020 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 2023, Callee: 108}}},                // 2021 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2021}, {Kind: Step, Target: 2023}}}, // 2022 describeTransaction
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 2023 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2025, Set: 101}}},                 // 2024 formatSelector
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2026, Set: 185}}},                 // 2025 formatSelector
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 2026 formatSelector
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2028, Set: 186}}},                 // 2027 cordonNode
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2029, Set: 187}}},                 // 2028 cordonNode
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2030, Callee: 350}}},                // 2029 cordonNode
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2030 cordonNode
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2032, Set: 188}}},                 // 2031 uncordonNode
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2033, Set: 187}}},                 // 2032 uncordonNode
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 350}}},                // 2033 uncordonNode
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2034 uncordonNode
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2036, Set: 189}}},                 // 2035 drainNode
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2037, Set: 187}}},                 // 2036 drainNode
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2038, Callee: 350}}},                // 2037 drainNode
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2038 drainNode
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2041, Set: 187}}},                 // 2039 dropNode
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 145}}},                // 2040 dropNode
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2040}, {Kind: Step, Target: 2042}}}, // 2041 dropNode
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2043}}},                             // 2042 dropNode
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2044, Callee: 350}}},                // 2043 dropNode
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2044 dropNode
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2046, Set: 190}}},                 // 2045 relocate
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2047, Callee: 114}}},                // 2046 relocate
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2047 relocate
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2055, Callee: 115}}},                // 2048 relocation
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2050, Set: 30}}},                  // 2049 relocation
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2051, Callee: 115}}},                // 2050 relocation
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2052, Set: 28}}},                  // 2051 relocation
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2053, Callee: 115}}},                // 2052 relocation
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2055}}},                             // 2053 relocation
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2048}, {Kind: Step, Target: 2049}}}, // 2054 relocation
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2056}}},                             // 2055 relocation
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2057, Set: 191}}},                 // 2056 relocation
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2058, Set: 187}}},                 // 2057 relocation
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2059, Callee: 350}}},                // 2058 relocation
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2069, Callee: 116}}},                // 2059 relocation
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2062, Set: 41}}},                  // 2060 relocation
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2060}, {Kind: Step, Target: 2062}}}, // 2061 relocation
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2063}}},                             // 2062 relocation
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2064, Set: 38}}},                  // 2063 relocation
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2065, Callee: 117}}},                // 2064 relocation
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2066, Callee: 116}}},                // 2065 relocation
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2068}}},                             // 2066 relocation
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2061}}},                             // 2067 relocation
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2071}}},                             // 2068 relocation
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2067}, {Kind: Step, Target: 2070}}}, // 2069 relocation
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2070 relocation
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2069}}},                             // 2071 relocation
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2077, Callee: 117}}},                // 2072 members
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2074, Set: 41}}},                  // 2073 members
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2076, Callee: 117}}},                // 2074 members
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2073}}},                             // 2075 members
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2079}}},                             // 2076 members
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2075}, {Kind: Step, Target: 2078}}}, // 2077 members
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2078 members
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2077}}},                             // 2079 members
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2081, Set: 192}}},                 // 2080 preferences
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2082, Set: 193}}},                 // 2081 preferences
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2082 preferences
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2084, Set: 161}}},                 // 2083 member
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2113, Callee: 331}}},                // 2084 member
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2086, Set: 166}}},                 // 2085 member
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2113, Callee: 332}}},                // 2086 member
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2088, Set: 169}}},                 // 2087 member
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2113, Callee: 340}}},                // 2088 member
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2090, Set: 162}}},                 // 2089 member
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2113, Callee: 333}}},                // 2090 member
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2092, Set: 163}}},                 // 2091 member
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2113, Callee: 334}}},                // 2092 member
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2094, Set: 168}}},                 // 2093 member
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2113, Callee: 337}}},                // 2094 member
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2096, Set: 167}}},                 // 2095 member
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2113, Callee: 335}}},                // 2096 member
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2098, Set: 164}}},                 // 2097 member
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2099, Set: 91}}},                  // 2098 member
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2113, Callee: 336}}},                // 2099 member
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2101, Set: 89}}},                  // 2100 member
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2113, Callee: 338}}},                // 2101 member
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2103, Set: 90}}},                  // 2102 member
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2104, Set: 91}}},                  // 2103 member
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2113, Callee: 339}}},                // 2104 member
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2106, Set: 165}}},                 // 2105 member
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2113, Callee: 341}}},                // 2106 member
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2108, Set: 92}}},                  // 2107 member
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2109, Set: 93}}},                  // 2108 member
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2113, Callee: 343}}},                // 2109 member
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2111, Set: 119}}},                 // 2110 member
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2113, Callee: 330}}},                // 2111 member
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2083}, {Kind: Step, Target: 2085}, {Kind: Step, Target: 2087}, {Kind: Step, Target: 2089}, {Kind: Step, Target: 2091}, {Kind: Step, Target: 2093}, {Kind: Step, Target: 2095}, {Kind: Step, Target: 2097}, {Kind: Step, Target: 2100}, {Kind: Step, Target: 2102}, {Kind: Step, Target: 2105}, {Kind: Step, Target: 2107}, {Kind: Step, Target: 2110}}}, // 2112 member
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                                                                                      // 2113 member
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2115, Set: 194}}},                                                                         // 2114 useDomain
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 346}}},                                                                        // 2115 useDomain
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                                                                                      // 2116 useDomain
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2118, Set: 195}}},                                                                         // 2117 listDomains
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2119, Set: 196}}},                                                                         // 2118 listDomains
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                                                                                      // 2119 listDomains
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2121, Set: 197}}},                                                                         // 2120 begin
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                                                                                      // 2121 begin
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2123, Set: 198}}},                                                                         // 2122 commit
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                                                                                      // 2123 commit
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2125, Set: 199}}},                                                                         // 2124 revert
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                                                                                      // 2125 revert
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2127, Set: 200}}},                                                                         // 2126 attachTransaction
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2128, Set: 183}}},                                                                         // 2127 attachTransaction
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2129, Set: 20}}},                                                                          // 2128 attachTransaction
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                                                                                      // 2129 attachTransaction
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2136, Set: 180}}},                                                                         // 2130 backup
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2137, Set: 33}}},                                                                          // 2131 backup
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2134, Set: 4}}},                                                                           // 2132 backup
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2135, Callee: 346}}},                                                                        // 2133 backup
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2133}, {Kind: Step, Target: 2135}}},                                                         // 2134 backup
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2137}}},                                                                                     // 2135 backup
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2131}, {Kind: Step, Target: 2132}}},                                                         // 2136 backup
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2138}}},                                                                                     // 2137 backup
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2139, Set: 28}}},                                                                          // 2138 backup
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2142, Set: 20}}},                                                                          // 2139 backup
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2141, Set: 201}}},                                                                         // 2140 backup
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2143, Set: 202}}},                                                                         // 2141 backup
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2140}, {Kind: Step, Target: 2143}}},                                                         // 2142 backup
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2150}}},                                                                                     // 2143 backup
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2145, Set: 201}}},                                                                         // 2144 backup
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2151, Set: 122}}},                                                                         // 2145 backup
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2147, Set: 201}}},                                                                         // 2146 backup
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2151, Set: 203}}},                                                                         // 2147 backup
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2149, Set: 105}}},                                                                         // 2148 backup
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2151, Callee: 150}}},                                                                        // 2149 backup
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2144}, {Kind: Step, Target: 2146}, {Kind: Step, Target: 2148}, {Kind: Step, Target: 2151}}}, // 2150 backup
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                                                                                      // 2151 backup
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2153, Set: 204}}},                                                                         // 2152 restore
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 33}}},                                                                          // 2153 restore
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2155, Set: 30}}},                                                                          // 2154 restore
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2157, Set: 20}}},                                                                          // 2155 restore
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2158, Set: 205}}},                                                                         // 2156 restore
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2156}, {Kind: Step, Target: 2158}}},                                                         // 2157 restore
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2163}}},                                                                                     // 2158 restore
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2160, Set: 32}}},                                                                          // 2159 restore
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2161, Set: 206}}},                                                                         // 2160 restore
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2162, Set: 25}}},                                                                          // 2161 restore
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2164, Set: 207}}},                                                                         // 2162 restore
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2159}, {Kind: Step, Target: 2164}}},                                                         // 2163 restore
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2165}}},                                                                                     // 2164 restore
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2181, Callee: 126}}},                                                                        // 2165 restore
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2167, Set: 204}}},                                                                         // 2166 restore
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2168, Set: 4}}},                                                                           // 2167 restore
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2171, Callee: 315}}},                                                                        // 2168 restore
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2170, Set: 80}}},                                                                          // 2169 restore
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2172, Callee: 315}}},                                                                        // 2170 restore
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2169}, {Kind: Step, Target: 2172}}},                                                         // 2171 restore
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2173}}},                                                                                     // 2172 restore
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2174, Set: 30}}},                                                                          // 2173 restore
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2176, Set: 20}}},                                                                          // 2174 restore
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2177, Set: 205}}},                                                                         // 2175 restore
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2175}, {Kind: Step, Target: 2177}}},                                                         // 2176 restore
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2178}}},                                                                                     // 2177 restore
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2179, Callee: 126}}},                                                                        // 2178 restore
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2181}}},                                                                                     // 2179 restore
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2152}, {Kind: Step, Target: 2166}}},                                                         // 2180 restore
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                                                                                      // 2181 restore
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2183, Set: 208}}},                                                                         // 2182 restoreOptions
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2185, Set: 209}}},                                                                         // 2183 restoreOptions
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2182}, {Kind: Step, Target: 2185}}},                                                         // 2184 restoreOptions
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2191}}},                                                                                     // 2185 restoreOptions
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2187, Set: 201}}},                                                                         // 2186 restoreOptions
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2192, Set: 122}}},                                                                         // 2187 restoreOptions
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2189, Set: 201}}},                                                                         // 2188 restoreOptions
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2190, Set: 210}}},                                                                         // 2189 restoreOptions
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2192, Set: 211}}},                                                                         // 2190 restoreOptions
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2186}, {Kind: Step, Target: 2188}, {Kind: Step, Target: 2192}}},                             // 2191 restoreOptions
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                                                                                      // 2192 restoreOptions
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2194}}},                                                                                     // 2193 expr
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2198, Callee: 128}}},                                                                        // 2194 expr
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2196, Set: 212}}},                                                                         // 2195 expr
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2198, Callee: 127, Tight: true}}},                                                           // 2196 expr
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2193}, {Kind: Step, Target: 2195}}},                                                         // 2197 expr
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2219}}},                                                                                     // 2198 expr
	{Rule: 127, Edges: []Edge{{Kind: Loop, Target: 2200}}},                                                                                     // 2199 expr
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2201, Set: 213}}},                                                                         // 2200 expr
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2218, Callee: 127, Tight: true}}},                                                           // 2201 expr
	{Rule: 127, Edges: []Edge{{Kind: Loop, Target: 2203}}},                                                                                     // 2202 expr
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2204, Set: 214}}},                                                                         // 2203 expr
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2218, Callee: 127, Tight: true}}},                                                           // 2204 expr
	{Rule: 127, Edges: []Edge{{Kind: Loop, Target: 2206}}},                                                                                     // 2205 expr
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2207, Set: 215}}},                                                                         // 2206 expr
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2218, Callee: 127, Tight: true}}},                                                           // 2207 expr
	{Rule: 127, Edges: []Edge{{Kind: Loop, Target: 2209}}},                                                                                     // 2208 expr
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2210, Set: 216}}},                                                                         // 2209 expr
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2218, Callee: 127, Tight: true}}},                                                           // 2210 expr
	{Rule: 127, Edges: []Edge{{Kind: Loop, Target: 2212}}},                                                                                     // 2211 expr
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2213, Set: 217}}},                                                                         // 2212 expr
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2218, Callee: 127, Tight: true}}},                                                           // 2213 expr
	{Rule: 127, Edges: []Edge{{Kind: Loop, Target: 2215}}},                                                                                     // 2214 expr
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2216, Set: 80}}},                                                                          // 2215 expr
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2218, Callee: 143}}},                                                                        // 2216 expr
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2199}, {Kind: Step, Target: 2202}, {Kind: Step, Target: 2205}, {Kind: Step, Target: 2208}, {Kind: Step, Target: 2211}, {Kind: Step, Target: 2214}}}, // 2217 expr
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2221}}},                             // 2218 expr
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2217}, {Kind: Step, Target: 2220}}}, // 2219 expr
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                              // 2220 expr
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2219}}},                             // 2221 expr
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2234, Callee: 129}}},                // 2222 primary
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2234, Callee: 130}}},                // 2223 primary
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2234, Callee: 131}}},                // 2224 primary
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2234, Callee: 134}}},                // 2225 primary
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2234, Callee: 135}}},                // 2226 primary
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2234, Callee: 136}}},                // 2227 primary
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2234, Callee: 139}}},                // 2228 primary
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2230, Set: 40}}},                  // 2229 primary
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2231, Callee: 127}}},                // 2230 primary
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2232, Set: 42}}},                  // 2231 primary
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2234}}},                             // 2232 primary
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2222}, {Kind: Step, Target: 2223}, {Kind: Step, Target: 2224}, {Kind: Step, Target: 2225}, {Kind: Step, Target: 2226}, {Kind: Step, Target: 2227}, {Kind: Step, Target: 2228}, {Kind: Step, Target: 2229}}}, // 2233 primary
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                          // 2234 primary
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2236, Set: 218}}},                                             // 2235 literal
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                          // 2236 literal
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2238, Set: 150}}},                                             // 2237 udfCall
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2239, Set: 219}}},                                             // 2238 udfCall
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2240, Callee: 313}}},                                            // 2239 udfCall
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2241, Set: 40}}},                                              // 2240 udfCall
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2242, Callee: 133}}},                                            // 2241 udfCall
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2243, Set: 42}}},                                              // 2242 udfCall
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                          // 2243 udfCall
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2245, Callee: 132}}},                                            // 2244 call
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2248, Set: 40}}},                                              // 2245 call
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2249, Set: 220}}},                                             // 2246 call
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2249, Callee: 133}}},                                            // 2247 call
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2246}, {Kind: Step, Target: 2247}}},                             // 2248 call
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2250}}},                                                         // 2249 call
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2251, Set: 42}}},                                              // 2250 call
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                          // 2251 call
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2253, Callee: 313}}},                                            // 2252 functionName
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                          // 2253 functionName
	{Rule: 133, Edges: []Edge{{Kind: Call, Target: 2259, Callee: 127}}},                                            // 2254 arguments
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2256, Set: 41}}},                                              // 2255 arguments
	{Rule: 133, Edges: []Edge{{Kind: Call, Target: 2258, Callee: 127}}},                                            // 2256 arguments
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2255}}},                                                         // 2257 arguments
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2261}}},                                                         // 2258 arguments
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2257}, {Kind: Step, Target: 2260}}},                             // 2259 arguments
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2263}}},                                                         // 2260 arguments
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2259}}},                                                         // 2261 arguments
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2264, Set: 41}}},                                              // 2262 arguments
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2262}, {Kind: Step, Target: 2264}}},                             // 2263 arguments
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2266}}},                                                         // 2264 arguments
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2254}, {Kind: Step, Target: 2266}}},                             // 2265 arguments
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                          // 2266 arguments
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2268, Set: 221}}},                                             // 2267 array
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2273, Callee: 127}}},                                            // 2268 array
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2270, Set: 41}}},                                              // 2269 array
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2272, Callee: 127}}},                                            // 2270 array
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2269}}},                                                         // 2271 array
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2275}}},                                                         // 2272 array
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2271}, {Kind: Step, Target: 2274}}},                             // 2273 array
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2277}}},                                                         // 2274 array
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2273}}},                                                         // 2275 array
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2278, Set: 41}}},                                              // 2276 array
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2276}, {Kind: Step, Target: 2278}}},                             // 2277 array
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2279}}},                                                         // 2278 array
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2280, Set: 222}}},                                             // 2279 array
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                          // 2280 array
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2282, Set: 223}}},                                             // 2281 ifExpr
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2283, Callee: 127}}},                                            // 2282 ifExpr
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2284, Set: 224}}},                                             // 2283 ifExpr
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2285, Callee: 127}}},                                            // 2284 ifExpr
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2286, Set: 225}}},                                             // 2285 ifExpr
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 127}}},                                            // 2286 ifExpr
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2288, Set: 226}}},                                             // 2287 ifExpr
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                          // 2288 ifExpr
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2291, Set: 227}}},                                             // 2289 caseExpr
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2292, Callee: 137}}},                                            // 2290 caseExpr
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2290}, {Kind: Step, Target: 2292}}},                             // 2291 caseExpr
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2294}}},                                                         // 2292 caseExpr
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2295, Callee: 138}}},                                            // 2293 caseExpr
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2293}}},                                                         // 2294 caseExpr
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2296}}},                                                         // 2295 caseExpr
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2294}, {Kind: Step, Target: 2297}}},                             // 2296 caseExpr
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2300}}},                                                         // 2297 caseExpr
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2299, Set: 225}}},                                             // 2298 caseExpr
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2301, Callee: 127}}},                                            // 2299 caseExpr
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2298}, {Kind: Step, Target: 2301}}},                             // 2300 caseExpr
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2302}}},                                                         // 2301 caseExpr
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2303, Set: 226}}},                                             // 2302 caseExpr
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                          // 2303 caseExpr
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2305, Callee: 127}}},                                            // 2304 caseOperand
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                          // 2305 caseOperand
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2307, Set: 228}}},                                             // 2306 whenArm
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2308, Callee: 127}}},                                            // 2307 whenArm
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2309, Set: 224}}},                                             // 2308 whenArm
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2310, Callee: 127}}},                                            // 2309 whenArm
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                          // 2310 whenArm
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2318, Callee: 141}}},                                            // 2311 fieldRef
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2313, Callee: 142}}},                                            // 2312 fieldRef
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2314, Set: 229}}},                                             // 2313 fieldRef
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2315, Callee: 141}}},                                            // 2314 fieldRef
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2318}}},                                                         // 2315 fieldRef
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2318, Callee: 140}}},                                            // 2316 fieldRef
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2311}, {Kind: Step, Target: 2312}, {Kind: Step, Target: 2316}}}, // 2317 fieldRef
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                          // 2318 fieldRef
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2320, Set: 230}}},                                             // 2319 stateRef
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2321, Set: 229}}},                                             // 2320 stateRef
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2322, Callee: 313}}},                                            // 2321 stateRef
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2323, Set: 229}}},                                             // 2322 stateRef
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2324, Callee: 141}}},                                            // 2323 stateRef
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                          // 2324 stateRef
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2326, Callee: 313}}},                                            // 2325 fieldName
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2326 fieldName
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2328, Set: 231}}},                                             // 2327 scope
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2328 scope
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2330, Set: 232}}},                                             // 2329 castType
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2330 castType
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2332, Set: 223}}},                                             // 2331 ifNotExists
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2333, Set: 233}}},                                             // 2332 ifNotExists
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2334, Set: 234}}},                                             // 2333 ifNotExists
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2334 ifNotExists
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2336, Set: 223}}},                                             // 2335 ifExists
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2337, Set: 234}}},                                             // 2336 ifExists
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2337 ifExists
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2339, Set: 217}}},                                             // 2338 orReplace
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2340, Set: 235}}},                                             // 2339 orReplace
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2340 orReplace
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2342, Set: 236}}},                                             // 2341 attachment
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2342 attachment
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2344, Set: 23}}},                                              // 2343 count
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2344 count
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2346, Set: 23}}},                                              // 2345 unsigned
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2346 unsigned
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2348, Set: 23}}},                                              // 2347 duration
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2349, Callee: 151}}},                                            // 2348 duration
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2349 duration
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2351, Set: 237}}},                                             // 2350 durationUnit
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2351 durationUnit
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2353, Set: 23}}},                                              // 2352 byteSize
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2354, Callee: 153}}},                                            // 2353 byteSize
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2354 byteSize
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2356, Set: 238}}},                                             // 2355 byteUnit
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2356 byteUnit
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2360, Callee: 310}}},                                            // 2357 externalName
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2360, Set: 20}}},                                              // 2358 externalName
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2357}, {Kind: Step, Target: 2358}}},                             // 2359 externalName
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2360 externalName
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2362, Set: 239}}},                                             // 2361 literalValue
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2362 literalValue
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2364, Set: 82}}},                                              // 2363 resourceBinding
	{Rule: 156, Edges: []Edge{{Kind: Call, Target: 2366, Callee: 324}}},                                            // 2364 resourceBinding
	{Rule: 156, Edges: []Edge{{Kind: Call, Target: 2367, Callee: 157}}},                                            // 2365 resourceBinding
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2365}, {Kind: Step, Target: 2367}}},                             // 2366 resourceBinding
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2367 resourceBinding
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2371, Set: 84}}},                                              // 2368 versionSelector
	{Rule: 157, Edges: []Edge{{Kind: Call, Target: 2372, Callee: 149}}},                                            // 2369 versionSelector
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2372, Set: 240}}},                                             // 2370 versionSelector
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2369}, {Kind: Step, Target: 2370}}},                             // 2371 versionSelector
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2372 versionSelector
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2378, Callee: 159}}},                                            // 2373 hostName
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2375, Set: 229}}},                                             // 2374 hostName
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2377, Callee: 159}}},                                            // 2375 hostName
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2374}}},                                                         // 2376 hostName
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2380}}},                                                         // 2377 hostName
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2376}, {Kind: Step, Target: 2379}}},                             // 2378 hostName
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2383}}},                                                         // 2379 hostName
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2378}}},                                                         // 2380 hostName
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2383, Set: 20}}},                                              // 2381 hostName
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2373}, {Kind: Step, Target: 2381}}},                             // 2382 hostName
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2383 hostName
	{Rule: 159, Edges: []Edge{{Kind: Call, Target: 2389, Callee: 160}}},                                            // 2384 hostLabel
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2386, Set: 241}}},                                             // 2385 hostLabel
	{Rule: 159, Edges: []Edge{{Kind: Call, Target: 2388, Callee: 160}}},                                            // 2386 hostLabel
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2385}}},                                                         // 2387 hostLabel
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2391}}},                                                         // 2388 hostLabel
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2387}, {Kind: Step, Target: 2390}}},                             // 2389 hostLabel
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2390 hostLabel
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2389}}},                                                         // 2391 hostLabel
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2402, Callee: 310}}},                                            // 2392 hostAtom
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2395, Set: 23}}},                                              // 2393 hostAtom
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2393}}},                                                         // 2394 hostAtom
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2396}}},                                                         // 2395 hostAtom
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2394}, {Kind: Step, Target: 2397}}},                             // 2396 hostAtom
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2399}}},                                                         // 2397 hostAtom
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2400, Callee: 310}}},                                            // 2398 hostAtom
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2398}, {Kind: Step, Target: 2400}}},                             // 2399 hostAtom
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2402}}},                                                         // 2400 hostAtom
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2392}, {Kind: Step, Target: 2394}}},                             // 2401 hostAtom
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2402 hostAtom
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2404, Set: 242}}},                                             // 2403 configBlock
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2416, Set: 243}}},                                             // 2404 configBlock
	{Rule: 161, Edges: []Edge{{Kind: Call, Target: 2410, Callee: 162}}},                                            // 2405 configBlock
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2407, Set: 41}}},                                              // 2406 configBlock
	{Rule: 161, Edges: []Edge{{Kind: Call, Target: 2409, Callee: 162}}},                                            // 2407 configBlock
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2406}}},                                                         // 2408 configBlock
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2412}}},                                                         // 2409 configBlock
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2408}, {Kind: Step, Target: 2411}}},                             // 2410 configBlock
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2414}}},                                                         // 2411 configBlock
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2410}}},                                                         // 2412 configBlock
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2415, Set: 41}}},                                              // 2413 configBlock
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2413}, {Kind: Step, Target: 2415}}},                             // 2414 configBlock
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2417}}},                                                         // 2415 configBlock
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2405}, {Kind: Step, Target: 2417}}},                             // 2416 configBlock
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2418}}},                                                         // 2417 configBlock
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2419, Set: 244}}},                                             // 2418 configBlock
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2419 configBlock
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2421, Set: 20}}},                                              // 2420 configEntry
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2422, Set: 182}}},                                             // 2421 configEntry
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2423, Callee: 163}}},                                            // 2422 configEntry
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2423 configEntry
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2428, Set: 20}}},                                              // 2424 configValue
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2428, Set: 23}}},                                              // 2425 configValue
	{Rule: 163, Edges: []Edge{{Kind: Call, Target: 2428, Callee: 310}}},                                            // 2426 configValue
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2424}, {Kind: Step, Target: 2425}, {Kind: Step, Target: 2426}}}, // 2427 configValue
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2428 configValue
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2434, Callee: 165}}},                                            // 2429 inputs
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2431, Set: 41}}},                                              // 2430 inputs
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2433, Callee: 165}}},                                            // 2431 inputs
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2430}}},                                                         // 2432 inputs
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2436}}},                                                         // 2433 inputs
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2432}, {Kind: Step, Target: 2435}}},                             // 2434 inputs
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2438}}},                                                         // 2435 inputs
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2434}}},                                                         // 2436 inputs
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2439, Callee: 166}}},                                            // 2437 inputs
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2437}, {Kind: Step, Target: 2439}}},                             // 2438 inputs
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2439 inputs
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2442, Callee: 330}}},                                            // 2440 input
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2443, Callee: 168}}},                                            // 2441 input
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2441}, {Kind: Step, Target: 2443}}},                             // 2442 input
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2443 input
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2445, Set: 245}}},                                             // 2444 collect
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2446, Set: 38}}},                                              // 2445 collect
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2451, Callee: 150}}},                                            // 2446 collect
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2448, Set: 77}}},                                              // 2447 collect
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2449, Set: 158}}},                                             // 2448 collect
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2450, Set: 246}}},                                             // 2449 collect
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2452, Callee: 152}}},                                            // 2450 collect
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2447}, {Kind: Step, Target: 2452}}},                             // 2451 collect
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2452 collect
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2454, Set: 247}}},                                             // 2453 filter
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2455, Callee: 168}}},                                            // 2454 filter
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2455 filter
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2457, Set: 181}}},                                             // 2456 whereClause
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2458, Callee: 127}}},                                            // 2457 whereClause
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2458 whereClause
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2460, Set: 248}}},                                             // 2459 branching
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2461, Set: 124}}},                                             // 2460 branching
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2464, Callee: 329}}},                                            // 2461 branching
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2464, Set: 249}}},                                             // 2462 branching
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2459}, {Kind: Step, Target: 2462}}},                             // 2463 branching
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2464 branching
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2466, Set: 70}}},                                              // 2465 stateDependency
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2467, Set: 121}}},                                             // 2466 stateDependency
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2468, Set: 122}}},                                             // 2467 stateDependency
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2469, Callee: 330}}},                                            // 2468 stateDependency
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2470, Callee: 171}}},                                            // 2469 stateDependency
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2470 stateDependency
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2472, Set: 250}}},                                             // 2471 statePolicy
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2489, Set: 251}}},                                             // 2472 statePolicy
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2474, Set: 252}}},                                             // 2473 statePolicy
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2475, Set: 243}}},                                             // 2474 statePolicy
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2480, Callee: 172}}},                                            // 2475 statePolicy
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2477, Set: 41}}},                                              // 2476 statePolicy
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2479, Callee: 172}}},                                            // 2477 statePolicy
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2476}}},                                                         // 2478 statePolicy
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2482}}},                                                         // 2479 statePolicy
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2478}, {Kind: Step, Target: 2481}}},                             // 2480 statePolicy
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2484}}},                                                         // 2481 statePolicy
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2480}}},                                                         // 2482 statePolicy
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2485, Set: 41}}},                                              // 2483 statePolicy
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2483}, {Kind: Step, Target: 2485}}},                             // 2484 statePolicy
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2486}}},                                                         // 2485 statePolicy
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2487, Set: 244}}},                                             // 2486 statePolicy
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2489}}},                                                         // 2487 statePolicy
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2471}, {Kind: Step, Target: 2473}}},                             // 2488 statePolicy
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2489 statePolicy
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2493, Callee: 313}}},                                            // 2490 defaultSet
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2493, Set: 20}}},                                              // 2491 defaultSet
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2490}, {Kind: Step, Target: 2491}}},                             // 2492 defaultSet
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2494}}},                                                         // 2493 defaultSet
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2495, Set: 182}}},                                             // 2494 defaultSet
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2496, Callee: 127}}},                                            // 2495 defaultSet
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2496 defaultSet
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2499, Callee: 174}}},                                            // 2497 construction
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2497}, {Kind: Step, Target: 2499}}},                             // 2498 construction
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2501}}},                                                         // 2499 construction
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2502, Callee: 176}}},                                            // 2500 construction
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2500}, {Kind: Step, Target: 2502}}},                             // 2501 construction
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2504}}},                                                         // 2502 construction
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2505, Callee: 168}}},                                            // 2503 construction
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2503}, {Kind: Step, Target: 2505}}},                             // 2504 construction
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2507}}},                                                         // 2505 construction
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2508, Callee: 179}}},                                            // 2506 construction
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2506}, {Kind: Step, Target: 2508}}},                             // 2507 construction
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2508 construction
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2530, Set: 253}}},                                             // 2509 inherit
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2520, Set: 254}}},                                             // 2510 inherit
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2512, Set: 255}}},                                             // 2511 inherit
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2517, Callee: 313}}},                                            // 2512 inherit
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2514, Set: 41}}},                                              // 2513 inherit
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2516, Callee: 313}}},                                            // 2514 inherit
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2513}}},                                                         // 2515 inherit
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2519}}},                                                         // 2516 inherit
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2515}, {Kind: Step, Target: 2518}}},                             // 2517 inherit
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2521}}},                                                         // 2518 inherit
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2517}}},                                                         // 2519 inherit
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2511}, {Kind: Step, Target: 2521}}},                             // 2520 inherit
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2531}}},                                                         // 2521 inherit
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2527, Callee: 175}}},                                            // 2522 inherit
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2524, Set: 41}}},                                              // 2523 inherit
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2526, Callee: 175}}},                                            // 2524 inherit
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2523}}},                                                         // 2525 inherit
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2529}}},                                                         // 2526 inherit
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2525}, {Kind: Step, Target: 2528}}},                             // 2527 inherit
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2531}}},                                                         // 2528 inherit
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2527}}},                                                         // 2529 inherit
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2510}, {Kind: Step, Target: 2522}}},                             // 2530 inherit
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2531 inherit
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2535, Callee: 313}}},                                            // 2532 inheritItem
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2534, Set: 256}}},                                             // 2533 inheritItem
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2536, Set: 44}}},                                              // 2534 inheritItem
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2533}, {Kind: Step, Target: 2536}}},                             // 2535 inheritItem
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2536 inheritItem
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2538, Set: 16}}},                                              // 2537 setClause
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2543, Callee: 177}}},                                            // 2538 setClause
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2540, Set: 41}}},                                              // 2539 setClause
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2542, Callee: 177}}},                                            // 2540 setClause
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2539}}},                                                         // 2541 setClause
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2545}}},                                                         // 2542 setClause
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2541}, {Kind: Step, Target: 2544}}},                             // 2543 setClause
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2544 setClause
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2543}}},                                                         // 2545 setClause
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2547, Callee: 178}}},                                            // 2546 assignment
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2548, Set: 182}}},                                             // 2547 assignment
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2549, Callee: 127}}},                                            // 2548 assignment
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2549 assignment
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2555, Callee: 313}}},                                            // 2550 setTarget
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2552, Set: 257}}},                                             // 2551 setTarget
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2553, Set: 229}}},                                             // 2552 setTarget
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2555, Callee: 313}}},                                            // 2553 setTarget
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2550}, {Kind: Step, Target: 2551}}},                             // 2554 setTarget
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2555 setTarget
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2557, Set: 258}}},                                             // 2556 invokeClause
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2562, Callee: 180}}},                                            // 2557 invokeClause
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2559, Set: 41}}},                                              // 2558 invokeClause
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2561, Callee: 180}}},                                            // 2559 invokeClause
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2558}}},                                                         // 2560 invokeClause
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2564}}},                                                         // 2561 invokeClause
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2560}, {Kind: Step, Target: 2563}}},                             // 2562 invokeClause
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2563 invokeClause
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2562}}},                                                         // 2564 invokeClause
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2566, Callee: 132}}},                                            // 2565 invocation
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2567, Set: 40}}},                                              // 2566 invocation
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2568, Callee: 133}}},                                            // 2567 invocation
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2569, Set: 42}}},                                              // 2568 invocation
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2569 invocation
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2579, Set: 259}}},                                             // 2570 flush
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2572, Set: 260}}},                                             // 2571 flush
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2573, Callee: 150}}},                                            // 2572 flush
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2574, Set: 77}}},                                              // 2573 flush
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2575, Set: 158}}},                                             // 2574 flush
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2576, Set: 246}}},                                             // 2575 flush
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2577, Callee: 152}}},                                            // 2576 flush
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2580}}},                                                         // 2577 flush
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2580, Set: 261}}},                                             // 2578 flush
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2571}, {Kind: Step, Target: 2578}}},                             // 2579 flush
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2580 flush
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2582, Set: 262}}},                                             // 2581 retry
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2583, Set: 146}}},                                             // 2582 retry
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2584, Set: 263}}},                                             // 2583 retry
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2585, Callee: 150}}},                                            // 2584 retry
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2586, Set: 77}}},                                              // 2585 retry
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2587, Callee: 150}}},                                            // 2586 retry
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2587 retry
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2589, Set: 264}}},                                             // 2588 ackTimeout
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2590, Set: 105}}},                                             // 2589 ackTimeout
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2591, Callee: 150}}},                                            // 2590 ackTimeout
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2591 ackTimeout
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2597, Set: 265}}},                                             // 2592 ackWindow
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2594, Set: 266}}},                                             // 2593 ackWindow
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2595, Set: 77}}},                                              // 2594 ackWindow
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2597, Callee: 148}}},                                            // 2595 ackWindow
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2592}, {Kind: Step, Target: 2593}}},                             // 2596 ackWindow
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2597 ackWindow
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2599, Set: 32}}},                                              // 2598 messageError
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2600, Set: 71}}},                                              // 2599 messageError
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2615, Set: 267}}},                                             // 2600 messageError
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2616, Set: 268}}},                                             // 2601 messageError
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2616, Set: 269}}},                                             // 2602 messageError
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2604, Set: 110}}},                                             // 2603 messageError
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2605, Set: 28}}},                                              // 2604 messageError
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2606, Callee: 330}}},                                            // 2605 messageError
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2607, Set: 16}}},                                              // 2606 messageError
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2612, Callee: 186}}},                                            // 2607 messageError
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2609, Set: 41}}},                                              // 2608 messageError
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2611, Callee: 186}}},                                            // 2609 messageError
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2608}}},                                                         // 2610 messageError
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2614}}},                                                         // 2611 messageError
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2610}, {Kind: Step, Target: 2613}}},                             // 2612 messageError
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2616}}},                                                         // 2613 messageError
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2612}}},                                                         // 2614 messageError
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2601}, {Kind: Step, Target: 2602}, {Kind: Step, Target: 2603}}}, // 2615 messageError
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2616 messageError
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2618, Callee: 313}}},                                            // 2617 errorSet
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2619, Set: 182}}},                                             // 2618 errorSet
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2620, Callee: 127}}},                                            // 2619 errorSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2620 errorSet
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2622, Set: 32}}},                                              // 2621 generalError
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2623, Set: 270}}},                                             // 2622 generalError
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2624, Set: 267}}},                                             // 2623 generalError
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2625, Set: 271}}},                                             // 2624 generalError
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2625 generalError
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2627, Set: 28}}},                                              // 2626 route
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2628, Callee: 330}}},                                            // 2627 route
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2629, Callee: 173}}},                                            // 2628 route
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2630, Callee: 181}}},                                            // 2629 route
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2631, Callee: 185}}},                                            // 2630 route
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2631 route
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2633, Set: 28}}},                                              // 2632 entryRoute
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2634, Callee: 330}}},                                            // 2633 entryRoute
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2635, Callee: 173}}},                                            // 2634 entryRoute
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2636, Callee: 190}}},                                            // 2635 entryRoute
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2637, Callee: 181}}},                                            // 2636 entryRoute
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2638, Callee: 185}}},                                            // 2637 entryRoute
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2638 entryRoute
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2640, Set: 248}}},                                             // 2639 entryBranch
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2641, Set: 124}}},                                             // 2640 entryBranch
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2651, Callee: 329}}},                                            // 2641 entryBranch
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2643, Set: 16}}},                                              // 2642 entryBranch
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2648, Callee: 191}}},                                            // 2643 entryBranch
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2645, Set: 41}}},                                              // 2644 entryBranch
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2647, Callee: 191}}},                                            // 2645 entryBranch
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2644}}},                                                         // 2646 entryBranch
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2650}}},                                                         // 2647 entryBranch
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2646}, {Kind: Step, Target: 2649}}},                             // 2648 entryBranch
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2652}}},                                                         // 2649 entryBranch
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2648}}},                                                         // 2650 entryBranch
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2642}, {Kind: Step, Target: 2652}}},                             // 2651 entryBranch
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2655}}},                                                         // 2652 entryBranch
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2655, Set: 249}}},                                             // 2653 entryBranch
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2639}, {Kind: Step, Target: 2653}}},                             // 2654 entryBranch
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2655 entryBranch
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2661, Callee: 313}}},                                            // 2656 branchSet
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2658, Set: 114}}},                                             // 2657 branchSet
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2659, Set: 229}}},                                             // 2658 branchSet
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2661, Callee: 313}}},                                            // 2659 branchSet
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2656}, {Kind: Step, Target: 2657}}},                             // 2660 branchSet
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2662}}},                                                         // 2661 branchSet
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2663, Set: 182}}},                                             // 2662 branchSet
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2664, Callee: 127}}},                                            // 2663 branchSet
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2664 branchSet
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2666, Set: 28}}},                                              // 2665 setRoute
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2667, Callee: 330}}},                                            // 2666 setRoute
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2669, Callee: 176}}},                                            // 2667 setRoute
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2670, Callee: 168}}},                                            // 2668 setRoute
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2668}, {Kind: Step, Target: 2670}}},                             // 2669 setRoute
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2671}}},                                                         // 2670 setRoute
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2672, Callee: 181}}},                                            // 2671 setRoute
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2673, Callee: 185}}},                                            // 2672 setRoute
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2673 setRoute
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2675, Set: 28}}},                                              // 2674 windowRoute
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2676, Callee: 330}}},                                            // 2675 windowRoute
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2678, Callee: 176}}},                                            // 2676 windowRoute
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2679, Callee: 168}}},                                            // 2677 windowRoute
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2677}, {Kind: Step, Target: 2679}}},                             // 2678 windowRoute
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2680}}},                                                         // 2679 windowRoute
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2681, Callee: 185}}},                                            // 2680 windowRoute
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2681 windowRoute
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2683, Set: 28}}},                                              // 2682 wasmRoute
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2685, Callee: 330}}},                                            // 2683 wasmRoute
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2686, Callee: 176}}},                                            // 2684 wasmRoute
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2684}, {Kind: Step, Target: 2686}}},                             // 2685 wasmRoute
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2688}}},                                                         // 2686 wasmRoute
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2689, Callee: 168}}},                                            // 2687 wasmRoute
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2687}, {Kind: Step, Target: 2689}}},                             // 2688 wasmRoute
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2690}}},                                                         // 2689 wasmRoute
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2691, Callee: 185}}},                                            // 2690 wasmRoute
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2691 wasmRoute
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2693, Set: 166}}},                                             // 2692 createReingestor
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2694, Callee: 315}}},                                            // 2693 createReingestor
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2695, Set: 30}}},                                              // 2694 createReingestor
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2697, Callee: 164}}},                                            // 2695 createReingestor
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2698, Callee: 167}}},                                            // 2696 createReingestor
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2696}, {Kind: Step, Target: 2698}}},                             // 2697 createReingestor
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2702}}},                                                         // 2698 createReingestor
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2701, Callee: 170}}},                                            // 2699 createReingestor
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2699}}},                                                         // 2700 createReingestor
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2704}}},                                                         // 2701 createReingestor
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2700}, {Kind: Step, Target: 2703}}},                             // 2702 createReingestor
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2706}}},                                                         // 2703 createReingestor
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2702}}},                                                         // 2704 createReingestor
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2707, Callee: 189}}},                                            // 2705 createReingestor
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2705}}},                                                         // 2706 createReingestor
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2708}}},                                                         // 2707 createReingestor
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2706}, {Kind: Step, Target: 2709}}},                             // 2708 createReingestor
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2709 createReingestor
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2711, Set: 166}}},                                             // 2710 alterReingestor
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2712, Callee: 332}}},                                            // 2711 alterReingestor
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2717, Callee: 197}}},                                            // 2712 alterReingestor
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2714, Set: 41}}},                                              // 2713 alterReingestor
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2716, Callee: 197}}},                                            // 2714 alterReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2713}}},                                                         // 2715 alterReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2719}}},                                                         // 2716 alterReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2715}, {Kind: Step, Target: 2718}}},                             // 2717 alterReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2718 alterReingestor
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2717}}},                                                         // 2719 alterReingestor
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2725, Callee: 198}}},                                            // 2720 reingestorOperation
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2722, Set: 272}}},                                             // 2721 reingestorOperation
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2723, Set: 273}}},                                             // 2722 reingestorOperation
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2725, Callee: 189}}},                                            // 2723 reingestorOperation
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2720}, {Kind: Step, Target: 2721}}},                             // 2724 reingestorOperation
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2725 reingestorOperation
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2755, Callee: 199}}},                                            // 2726 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2728, Set: 16}}},                                              // 2727 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2729, Set: 247}}},                                             // 2728 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2755, Callee: 168}}},                                            // 2729 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2731, Set: 52}}},                                              // 2730 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2732, Set: 247}}},                                             // 2731 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2755, Set: 181}}},                                             // 2732 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2734, Set: 50}}},                                              // 2733 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2735, Set: 121}}},                                             // 2734 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2736, Set: 122}}},                                             // 2735 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2737, Callee: 330}}},                                            // 2736 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2738, Callee: 171}}},                                            // 2737 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2755}}},                                                         // 2738 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2740, Set: 52}}},                                              // 2739 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2741, Set: 121}}},                                             // 2740 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2742, Set: 122}}},                                             // 2741 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2755, Callee: 330}}},                                            // 2742 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2744, Set: 2}}},                                               // 2743 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2745, Set: 121}}},                                             // 2744 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2746, Set: 122}}},                                             // 2745 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2747, Callee: 330}}},                                            // 2746 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2748, Set: 16}}},                                              // 2747 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2749, Callee: 171}}},                                            // 2748 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2755}}},                                                         // 2749 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2751, Set: 52}}},                                              // 2750 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2752, Set: 273}}},                                             // 2751 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2753, Set: 28}}},                                              // 2752 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2755, Callee: 330}}},                                            // 2753 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2726}, {Kind: Step, Target: 2727}, {Kind: Step, Target: 2730}, {Kind: Step, Target: 2733}, {Kind: Step, Target: 2739}, {Kind: Step, Target: 2743}, {Kind: Step, Target: 2750}}}, // 2754 nodeOperation
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                              // 2755 nodeOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2757, Set: 50}}},                  // 2756 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2758, Set: 30}}},                  // 2757 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2760, Callee: 330}}},                // 2758 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2761, Callee: 168}}},                // 2759 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2759}, {Kind: Step, Target: 2761}}}, // 2760 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2781}}},                             // 2761 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2763, Set: 52}}},                  // 2762 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2764, Set: 30}}},                  // 2763 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2781, Callee: 330}}},                // 2764 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2766, Set: 2}}},                   // 2765 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2767, Set: 30}}},                  // 2766 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2772, Callee: 330}}},                // 2767 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2769, Set: 16}}},                  // 2768 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2773, Callee: 168}}},                // 2769 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2771, Set: 52}}},                  // 2770 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2773, Set: 181}}},                 // 2771 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2768}, {Kind: Step, Target: 2770}}}, // 2772 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2781}}},                             // 2773 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2775, Set: 16}}},                  // 2774 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2781, Callee: 166}}},                // 2775 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2777, Set: 52}}},                  // 2776 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2781, Set: 245}}},                 // 2777 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2779, Set: 16}}},                  // 2778 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2781, Callee: 147}}},                // 2779 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2756}, {Kind: Step, Target: 2762}, {Kind: Step, Target: 2765}, {Kind: Step, Target: 2774}, {Kind: Step, Target: 2776}, {Kind: Step, Target: 2778}}}, // 2780 inputOperation
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2781 inputOperation
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2783, Set: 162}}},                                             // 2782 createJunction
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2784, Callee: 315}}},                                            // 2783 createJunction
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2785, Set: 30}}},                                              // 2784 createJunction
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2787, Callee: 164}}},                                            // 2785 createJunction
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2788, Callee: 167}}},                                            // 2786 createJunction
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2786}, {Kind: Step, Target: 2788}}},                             // 2787 createJunction
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2790}}},                                                         // 2788 createJunction
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2791, Callee: 201}}},                                            // 2789 createJunction
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2789}, {Kind: Step, Target: 2791}}},                             // 2790 createJunction
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2792}}},                                                         // 2791 createJunction
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2796, Callee: 169}}},                                            // 2792 createJunction
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2795, Callee: 170}}},                                            // 2793 createJunction
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2793}}},                                                         // 2794 createJunction
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2798}}},                                                         // 2795 createJunction
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2794}, {Kind: Step, Target: 2797}}},                             // 2796 createJunction
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2800}}},                                                         // 2797 createJunction
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2796}}},                                                         // 2798 createJunction
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2801, Callee: 188}}},                                            // 2799 createJunction
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2799}}},                                                         // 2800 createJunction
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2802}}},                                                         // 2801 createJunction
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2800}, {Kind: Step, Target: 2803}}},                             // 2802 createJunction
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2803 createJunction
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2805, Set: 274}}},                                             // 2804 unnest
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2810, Callee: 202}}},                                            // 2805 unnest
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2807, Set: 41}}},                                              // 2806 unnest
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2809, Callee: 202}}},                                            // 2807 unnest
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2806}}},                                                         // 2808 unnest
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2812}}},                                                         // 2809 unnest
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2808}, {Kind: Step, Target: 2811}}},                             // 2810 unnest
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2811 unnest
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2810}}},                                                         // 2812 unnest
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2816, Callee: 318}}},                                            // 2813 unnestedList
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2815, Set: 80}}},                                              // 2814 unnestedList
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2817, Callee: 317}}},                                            // 2815 unnestedList
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2814}, {Kind: Step, Target: 2817}}},                             // 2816 unnestedList
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2817 unnestedList
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2819, Set: 163}}},                                             // 2818 createDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2820, Callee: 315}}},                                            // 2819 createDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2821, Set: 30}}},                                              // 2820 createDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2823, Callee: 164}}},                                            // 2821 createDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2824, Callee: 167}}},                                            // 2822 createDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2822}, {Kind: Step, Target: 2824}}},                             // 2823 createDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2825}}},                                                         // 2824 createDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2826, Callee: 204}}},                                            // 2825 createDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2827, Callee: 205}}},                                            // 2826 createDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2831, Callee: 169}}},                                            // 2827 createDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2830, Callee: 170}}},                                            // 2828 createDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2828}}},                                                         // 2829 createDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2833}}},                                                         // 2830 createDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2829}, {Kind: Step, Target: 2832}}},                             // 2831 createDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2835}}},                                                         // 2832 createDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2831}}},                                                         // 2833 createDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2836, Callee: 188}}},                                            // 2834 createDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2834}}},                                                         // 2835 createDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2837}}},                                                         // 2836 createDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2835}, {Kind: Step, Target: 2838}}},                             // 2837 createDeduplicator
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2838 createDeduplicator
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2840, Set: 275}}},                                             // 2839 deduplicateOn
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2841, Set: 32}}},                                              // 2840 deduplicateOn
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2846, Callee: 127}}},                                            // 2841 deduplicateOn
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2843, Set: 41}}},                                              // 2842 deduplicateOn
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2845, Callee: 127}}},                                            // 2843 deduplicateOn
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2842}}},                                                         // 2844 deduplicateOn
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2848}}},                                                         // 2845 deduplicateOn
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2844}, {Kind: Step, Target: 2847}}},                             // 2846 deduplicateOn
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2847 deduplicateOn
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2846}}},                                                         // 2848 deduplicateOn
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2850, Set: 77}}},                                              // 2849 maxTime
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2851, Set: 21}}},                                              // 2850 maxTime
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2852, Callee: 150}}},                                            // 2851 maxTime
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 2852 maxTime
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2854, Set: 167}}},                                             // 2853 createReorderer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2855, Callee: 315}}},                                            // 2854 createReorderer
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2856, Set: 30}}},                                              // 2855 createReorderer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2858, Callee: 164}}},                                            // 2856 createReorderer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2859, Callee: 167}}},                                            // 2857 createReorderer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2857}, {Kind: Step, Target: 2859}}},                             // 2858 createReorderer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2860}}},                                                         // 2859 createReorderer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2861, Callee: 207}}},                                            // 2860 createReorderer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2862, Callee: 205}}},                                            // 2861 createReorderer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2866, Callee: 169}}},                                            // 2862 createReorderer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2865, Callee: 170}}},                                            // 2863 createReorderer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2863}}},                                                         // 2864 createReorderer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2868}}},                                                         // 2865 createReorderer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2864}, {Kind: Step, Target: 2867}}},                             // 2866 createReorderer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2870}}},                                                         // 2867 createReorderer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2866}}},                                                         // 2868 createReorderer
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2871, Callee: 188}}},                                            // 2869 createReorderer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2869}}},                                                         // 2870 createReorderer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2872}}},                                                         // 2871 createReorderer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2870}, {Kind: Step, Target: 2873}}},                             // 2872 createReorderer
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2873 createReorderer
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2875, Set: 124}}},                                             // 2874 orderBy
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2880, Callee: 127}}},                                            // 2875 orderBy
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2877, Set: 41}}},                                              // 2876 orderBy
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2879, Callee: 127}}},                                            // 2877 orderBy
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2876}}},                                                         // 2878 orderBy
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2882}}},                                                         // 2879 orderBy
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2878}, {Kind: Step, Target: 2881}}},                             // 2880 orderBy
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 2881 orderBy
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2880}}},                                                         // 2882 orderBy
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2890, Callee: 198}}},                                            // 2883 processorOperation
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2885, Set: 16}}},                                              // 2884 processorOperation
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2890, Callee: 169}}},                                            // 2885 processorOperation
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2887, Set: 272}}},                                             // 2886 processorOperation
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2888, Set: 273}}},                                             // 2887 processorOperation
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2890, Callee: 188}}},                                            // 2888 processorOperation
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2883}, {Kind: Step, Target: 2884}, {Kind: Step, Target: 2886}}}, // 2889 processorOperation
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 2890 processorOperation
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2892, Set: 162}}},                                             // 2891 alterJunction
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2893, Callee: 333}}},                                            // 2892 alterJunction
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2898, Callee: 208}}},                                            // 2893 alterJunction
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2895, Set: 41}}},                                              // 2894 alterJunction
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2897, Callee: 208}}},                                            // 2895 alterJunction
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2894}}},                                                         // 2896 alterJunction
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2900}}},                                                         // 2897 alterJunction
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2896}, {Kind: Step, Target: 2899}}},                             // 2898 alterJunction
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 2899 alterJunction
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2898}}},                                                         // 2900 alterJunction
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2902, Set: 163}}},                                             // 2901 alterDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2903, Callee: 334}}},                                            // 2902 alterDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2908, Callee: 211}}},                                            // 2903 alterDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2905, Set: 41}}},                                              // 2904 alterDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2907, Callee: 211}}},                                            // 2905 alterDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2904}}},                                                         // 2906 alterDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2910}}},                                                         // 2907 alterDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2906}, {Kind: Step, Target: 2909}}},                             // 2908 alterDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 2909 alterDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2908}}},                                                         // 2910 alterDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2917, Callee: 208}}},                                            // 2911 deduplicatorOperation
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2913, Set: 16}}},                                              // 2912 deduplicatorOperation
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2917, Callee: 204}}},                                            // 2913 deduplicatorOperation
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2915, Set: 16}}},                                              // 2914 deduplicatorOperation
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2917, Callee: 205}}},                                            // 2915 deduplicatorOperation
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2911}, {Kind: Step, Target: 2912}, {Kind: Step, Target: 2914}}}, // 2916 deduplicatorOperation
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 2917 deduplicatorOperation
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 2919, Set: 167}}},                                             // 2918 alterReorderer
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2920, Callee: 335}}},                                            // 2919 alterReorderer
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2925, Callee: 213}}},                                            // 2920 alterReorderer
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 2922, Set: 41}}},                                              // 2921 alterReorderer
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2924, Callee: 213}}},                                            // 2922 alterReorderer
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 2921}}},                                                         // 2923 alterReorderer
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 2927}}},                                                         // 2924 alterReorderer
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 2923}, {Kind: Step, Target: 2926}}},                             // 2925 alterReorderer
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 2926 alterReorderer
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 2925}}},                                                         // 2927 alterReorderer
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2934, Callee: 208}}},                                            // 2928 reordererOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 2930, Set: 16}}},                                              // 2929 reordererOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2934, Callee: 207}}},                                            // 2930 reordererOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 2932, Set: 16}}},                                              // 2931 reordererOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2934, Callee: 205}}},                                            // 2932 reordererOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2928}, {Kind: Step, Target: 2929}, {Kind: Step, Target: 2931}}}, // 2933 reordererOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 2934 reordererOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2936, Set: 164}}},                                             // 2935 createWindow
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2937, Set: 91}}},                                              // 2936 createWindow
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2938, Callee: 315}}},                                            // 2937 createWindow
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 2939, Set: 30}}},                                              // 2938 createWindow
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2941, Callee: 164}}},                                            // 2939 createWindow
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2942, Callee: 167}}},                                            // 2940 createWindow
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2940}, {Kind: Step, Target: 2942}}},                             // 2941 createWindow
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2943}}},                                                         // 2942 createWindow
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2944, Callee: 215}}},                                            // 2943 createWindow
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2948, Callee: 169}}},                                            // 2944 createWindow
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2947, Callee: 170}}},                                            // 2945 createWindow
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2945}}},                                                         // 2946 createWindow
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2950}}},                                                         // 2947 createWindow
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2946}, {Kind: Step, Target: 2949}}},                             // 2948 createWindow
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2952}}},                                                         // 2949 createWindow
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2948}}},                                                         // 2950 createWindow
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 2953, Callee: 193}}},                                            // 2951 createWindow
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2951}}},                                                         // 2952 createWindow
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2954}}},                                                         // 2953 createWindow
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 2952}, {Kind: Step, Target: 2955}}},                             // 2954 createWindow
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 2955 createWindow
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 2957, Set: 276}}},                                             // 2956 windowExtent
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2958, Callee: 219}}},                                            // 2957 windowExtent
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 2959, Set: 277}}},                                             // 2958 windowExtent
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2961, Callee: 219}}},                                            // 2959 windowExtent
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 2962, Callee: 216}}},                                            // 2960 windowExtent
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 2960}, {Kind: Step, Target: 2962}}},                             // 2961 windowExtent
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 2962 windowExtent
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 2965, Set: 278}}},                                             // 2963 windowAlignment
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2966, Callee: 217}}},                                            // 2964 windowAlignment
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2964}, {Kind: Step, Target: 2966}}},                             // 2965 windowAlignment
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2968}}},                                                         // 2966 windowAlignment
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 218}}},                                            // 2967 windowAlignment
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 2967}, {Kind: Step, Target: 2969}}},                             // 2968 windowAlignment
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 2969 windowAlignment
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 2971, Set: 279}}},                                             // 2970 windowOffset
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 2972, Callee: 150}}},                                            // 2971 windowOffset
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 2972 windowOffset
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 2974, Set: 280}}},                                             // 2973 windowLateness
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 2975, Callee: 150}}},                                            // 2974 windowLateness
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 2975 windowLateness
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 2978, Callee: 220}}},                                            // 2976 windowBounds
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 2979, Callee: 221}}},                                            // 2977 windowBounds
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 2977}, {Kind: Step, Target: 2979}}},                             // 2978 windowBounds
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 2985}}},                                                         // 2979 windowBounds
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 2982, Callee: 221}}},                                            // 2980 windowBounds
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 2983, Callee: 220}}},                                            // 2981 windowBounds
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 2981}, {Kind: Step, Target: 2983}}},                             // 2982 windowBounds
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 2985}}},                                                         // 2983 windowBounds
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 2976}, {Kind: Step, Target: 2980}}},                             // 2984 windowBounds
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 2985 windowBounds
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 2987, Callee: 149}}},                                            // 2986 messageBound
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 2988, Set: 281}}},                                             // 2987 messageBound
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 2988 messageBound
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 2990, Callee: 150}}},                                            // 2989 durationBound
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 2991, Set: 282}}},                                             // 2990 durationBound
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 2991 durationBound
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2993, Set: 168}}},                                             // 2992 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 2994, Callee: 315}}},                                            // 2993 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2995, Set: 283}}},                                             // 2994 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2996, Set: 30}}},                                              // 2995 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 2997, Callee: 164}}},                                            // 2996 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2998, Set: 284}}},                                             // 2997 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 2999, Set: 30}}},                                              // 2998 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3000, Callee: 164}}},                                            // 2999 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3001, Set: 285}}},                                             // 3000 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3002, Callee: 168}}},                                            // 3001 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3003, Set: 286}}},                                             // 3002 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3004, Set: 287}}},                                             // 3003 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3005, Callee: 205}}},                                            // 3004 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3006, Set: 32}}},                                              // 3005 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3007, Set: 288}}},                                             // 3006 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3008, Set: 105}}},                                             // 3007 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3009, Callee: 223}}},                                            // 3008 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3010, Set: 41}}},                                              // 3009 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3011, Callee: 223}}},                                            // 3010 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3015, Callee: 169}}},                                            // 3011 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3014, Callee: 170}}},                                            // 3012 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3012}}},                                                         // 3013 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3017}}},                                                         // 3014 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3013}, {Kind: Step, Target: 3016}}},                             // 3015 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3019}}},                                                         // 3016 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3015}}},                                                         // 3017 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3020, Callee: 192}}},                                            // 3018 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3018}}},                                                         // 3019 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3021}}},                                                         // 3020 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3019}, {Kind: Step, Target: 3022}}},                             // 3021 createCorrelator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3022 createCorrelator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3028, Set: 52}}},                                              // 3023 timeoutAction
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3025, Set: 110}}},                                             // 3024 timeoutAction
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3026, Set: 28}}},                                              // 3025 timeoutAction
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3028, Callee: 330}}},                                            // 3026 timeoutAction
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3023}, {Kind: Step, Target: 3024}}},                             // 3027 timeoutAction
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3028 timeoutAction
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3030, Set: 89}}},                                              // 3029 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3031, Callee: 315}}},                                            // 3030 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3032, Set: 30}}},                                              // 3031 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3034, Callee: 164}}},                                            // 3032 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3035, Callee: 167}}},                                            // 3033 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3033}, {Kind: Step, Target: 3035}}},                             // 3034 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3036}}},                                                         // 3035 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3037, Set: 70}}},                                              // 3036 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3038, Callee: 156}}},                                            // 3037 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3039, Set: 289}}},                                             // 3038 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3040, Set: 20}}},                                              // 3039 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3041, Set: 290}}},                                             // 3040 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3042, Set: 243}}},                                             // 3041 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3047, Callee: 225}}},                                            // 3042 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3044, Set: 41}}},                                              // 3043 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3046, Callee: 225}}},                                            // 3044 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3043}}},                                                         // 3045 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3049}}},                                                         // 3046 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3045}, {Kind: Step, Target: 3048}}},                             // 3047 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3051}}},                                                         // 3048 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3047}}},                                                         // 3049 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3052, Set: 41}}},                                              // 3050 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3050}, {Kind: Step, Target: 3052}}},                             // 3051 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3053}}},                                                         // 3052 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3054, Set: 244}}},                                             // 3053 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3055, Set: 291}}},                                             // 3054 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3056, Set: 39}}},                                              // 3055 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3057, Set: 243}}},                                             // 3056 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3062, Callee: 226}}},                                            // 3057 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3059, Set: 41}}},                                              // 3058 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3061, Callee: 226}}},                                            // 3059 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3058}}},                                                         // 3060 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3064}}},                                                         // 3061 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3060}, {Kind: Step, Target: 3063}}},                             // 3062 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3066}}},                                                         // 3063 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3062}}},                                                         // 3064 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3067, Set: 41}}},                                              // 3065 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3065}, {Kind: Step, Target: 3067}}},                             // 3066 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3068}}},                                                         // 3067 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3069, Set: 244}}},                                             // 3068 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3073, Callee: 169}}},                                            // 3069 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3072, Callee: 170}}},                                            // 3070 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3070}}},                                                         // 3071 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3075}}},                                                         // 3072 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3071}, {Kind: Step, Target: 3074}}},                             // 3073 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3077}}},                                                         // 3074 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3073}}},                                                         // 3075 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3078, Callee: 188}}},                                            // 3076 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3076}}},                                                         // 3077 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3079}}},                                                         // 3078 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3077}, {Kind: Step, Target: 3080}}},                             // 3079 createInferencer
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3080 createInferencer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3082, Callee: 226}}},                                            // 3081 tensorInput
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3083, Set: 182}}},                                             // 3082 tensorInput
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3084, Callee: 127}}},                                            // 3083 tensorInput
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3084 tensorInput
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3086, Set: 20}}},                                              // 3085 tensorDeclaration
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3087, Set: 292}}},                                             // 3086 tensorDeclaration
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3088, Set: 293}}},                                             // 3087 tensorDeclaration
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3089, Set: 46}}},                                              // 3088 tensorDeclaration
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3090, Set: 294}}},                                             // 3089 tensorDeclaration
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3091, Set: 47}}},                                              // 3090 tensorDeclaration
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3100, Set: 221}}},                                             // 3091 tensorDeclaration
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3097, Callee: 227}}},                                            // 3092 tensorDeclaration
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3094, Set: 41}}},                                              // 3093 tensorDeclaration
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3096, Callee: 227}}},                                            // 3094 tensorDeclaration
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3093}}},                                                         // 3095 tensorDeclaration
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3099}}},                                                         // 3096 tensorDeclaration
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3095}, {Kind: Step, Target: 3098}}},                             // 3097 tensorDeclaration
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3101}}},                                                         // 3098 tensorDeclaration
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3097}}},                                                         // 3099 tensorDeclaration
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3092}, {Kind: Step, Target: 3101}}},                             // 3100 tensorDeclaration
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3102}}},                                                         // 3101 tensorDeclaration
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3103, Set: 222}}},                                             // 3102 tensorDeclaration
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3103 tensorDeclaration
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3108, Callee: 33}}},                                             // 3104 tensorDimension
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3108, Set: 295}}},                                             // 3105 tensorDimension
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3108, Set: 158}}},                                             // 3106 tensorDimension
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3104}, {Kind: Step, Target: 3105}, {Kind: Step, Target: 3106}}}, // 3107 tensorDimension
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3108 tensorDimension
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3110, Set: 90}}},                                              // 3109 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3111, Set: 91}}},                                              // 3110 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3112, Callee: 315}}},                                            // 3111 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3113, Set: 30}}},                                              // 3112 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3115, Callee: 164}}},                                            // 3113 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3116, Callee: 167}}},                                            // 3114 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3114}, {Kind: Step, Target: 3116}}},                             // 3115 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3117}}},                                                         // 3116 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3118, Set: 70}}},                                              // 3117 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3119, Callee: 156}}},                                            // 3118 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3120, Set: 289}}},                                             // 3119 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3121, Set: 20}}},                                              // 3120 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3122, Set: 77}}},                                              // 3121 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3123, Set: 78}}},                                              // 3122 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3124, Callee: 148}}},                                            // 3123 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3125, Set: 77}}},                                              // 3124 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3126, Set: 296}}},                                             // 3125 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3127, Callee: 152}}},                                            // 3126 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3131, Callee: 169}}},                                            // 3127 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3130, Callee: 170}}},                                            // 3128 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3128}}},                                                         // 3129 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3133}}},                                                         // 3130 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3129}, {Kind: Step, Target: 3132}}},                             // 3131 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3135}}},                                                         // 3132 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3131}}},                                                         // 3133 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3136, Callee: 194}}},                                            // 3134 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3134}}},                                                         // 3135 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3137}}},                                                         // 3136 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3135}, {Kind: Step, Target: 3138}}},                             // 3137 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3143}}},                                                         // 3138 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3140, Set: 32}}},                                              // 3139 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3141, Set: 297}}},                                             // 3140 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3142, Set: 122}}},                                             // 3141 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3144, Set: 298}}},                                             // 3142 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3139}, {Kind: Step, Target: 3144}}},                             // 3143 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3145}}},                                                         // 3144 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3146, Set: 32}}},                                              // 3145 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3147, Set: 299}}},                                             // 3146 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3148, Set: 267}}},                                             // 3147 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3149, Set: 271}}},                                             // 3148 createWasm
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3149 createWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3151, Set: 298}}},                                             // 3150 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3152, Set: 90}}},                                              // 3151 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3153, Set: 91}}},                                              // 3152 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3154, Callee: 339}}},                                            // 3153 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3158, Set: 122}}},                                             // 3154 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3156, Set: 37}}},                                              // 3155 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3157, Set: 4}}},                                               // 3156 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3159, Callee: 346}}},                                            // 3157 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3155}, {Kind: Step, Target: 3159}}},                             // 3158 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3160}}},                                                         // 3159 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3177, Set: 38}}},                                              // 3160 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3178, Set: 249}}},                                             // 3161 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3163, Set: 254}}},                                             // 3162 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3178, Set: 300}}},                                             // 3163 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3165, Set: 114}}},                                             // 3164 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3166, Set: 301}}},                                             // 3165 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3167, Set: 243}}},                                             // 3166 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3172, Callee: 230}}},                                            // 3167 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3169, Set: 41}}},                                              // 3168 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3171, Callee: 230}}},                                            // 3169 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3168}}},                                                         // 3170 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3174}}},                                                         // 3171 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3170}, {Kind: Step, Target: 3173}}},                             // 3172 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3175}}},                                                         // 3173 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3172}}},                                                         // 3174 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3176, Set: 244}}},                                             // 3175 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3178}}},                                                         // 3176 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3161}, {Kind: Step, Target: 3162}, {Kind: Step, Target: 3164}}}, // 3177 resetWasm
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3178 resetWasm
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3180, Callee: 318}}},                                            // 3179 branchValue
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3181, Set: 182}}},                                             // 3180 branchValue
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3182, Callee: 231}}},                                            // 3181 branchValue
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3182 branchValue
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3184, Set: 214}}},                                             // 3183 signedLiteral
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3187, Callee: 232}}},                                            // 3184 signedLiteral
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3187, Callee: 155}}},                                            // 3185 signedLiteral
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3183}, {Kind: Step, Target: 3185}}},                             // 3186 signedLiteral
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3187 signedLiteral
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3189, Set: 23}}},                                              // 3188 number
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3189 number
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3191, Set: 169}}},                                             // 3190 createGenerator
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3192, Callee: 315}}},                                            // 3191 createGenerator
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3193, Set: 70}}},                                              // 3192 createGenerator
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3194, Set: 121}}},                                             // 3193 createGenerator
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3195, Set: 122}}},                                             // 3194 createGenerator
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3196, Callee: 330}}},                                            // 3195 createGenerator
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3197, Set: 260}}},                                             // 3196 createGenerator
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3198, Callee: 150}}},                                            // 3197 createGenerator
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3200, Callee: 169}}},                                            // 3198 createGenerator
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3201, Callee: 192}}},                                            // 3199 createGenerator
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3199}}},                                                         // 3200 createGenerator
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3202}}},                                                         // 3201 createGenerator
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3200}, {Kind: Step, Target: 3203}}},                             // 3202 createGenerator
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3203 createGenerator
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3205, Set: 169}}},                                             // 3204 alterGenerator
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3206, Callee: 340}}},                                            // 3205 alterGenerator
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3211, Callee: 235}}},                                            // 3206 alterGenerator
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3208, Set: 41}}},                                              // 3207 alterGenerator
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3210, Callee: 235}}},                                            // 3208 alterGenerator
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3207}}},                                                         // 3209 alterGenerator
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3213}}},                                                         // 3210 alterGenerator
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3209}, {Kind: Step, Target: 3212}}},                             // 3211 alterGenerator
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3212 alterGenerator
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3211}}},                                                         // 3213 alterGenerator
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3215, Set: 16}}},                                              // 3214 generatorOperation
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3216, Set: 121}}},                                             // 3215 generatorOperation
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3217, Set: 122}}},                                             // 3216 generatorOperation
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3231, Callee: 330}}},                                            // 3217 generatorOperation
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3219, Set: 16}}},                                              // 3218 generatorOperation
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3220, Set: 260}}},                                             // 3219 generatorOperation
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3231, Callee: 150}}},                                            // 3220 generatorOperation
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3222, Set: 16}}},                                              // 3221 generatorOperation
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3231, Callee: 169}}},                                            // 3222 generatorOperation
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3224, Set: 272}}},                                             // 3223 generatorOperation
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3225, Set: 273}}},                                             // 3224 generatorOperation
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3231, Callee: 192}}},                                            // 3225 generatorOperation
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3227, Set: 52}}},                                              // 3226 generatorOperation
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3228, Set: 273}}},                                             // 3227 generatorOperation
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3229, Set: 28}}},                                              // 3228 generatorOperation
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3231, Callee: 330}}},                                            // 3229 generatorOperation
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3214}, {Kind: Step, Target: 3218}, {Kind: Step, Target: 3221}, {Kind: Step, Target: 3223}, {Kind: Step, Target: 3226}}}, // 3230 generatorOperation
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3231 generatorOperation
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3234, Callee: 267}}},                                            // 3232 createIngestor
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3232}, {Kind: Step, Target: 3234}}},                             // 3233 createIngestor
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3235}}},                                                         // 3234 createIngestor
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3236, Set: 161}}},                                             // 3235 createIngestor
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3237, Callee: 315}}},                                            // 3236 createIngestor
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3238, Set: 30}}},                                              // 3237 createIngestor
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3240, Callee: 239}}},                                            // 3238 createIngestor
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3241, Callee: 240}}},                                            // 3239 createIngestor
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3239}, {Kind: Step, Target: 3241}}},                             // 3240 createIngestor
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3243}}},                                                         // 3241 createIngestor
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3244, Callee: 167}}},                                            // 3242 createIngestor
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3242}, {Kind: Step, Target: 3244}}},                             // 3243 createIngestor
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3246}}},                                                         // 3244 createIngestor
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3247, Callee: 189}}},                                            // 3245 createIngestor
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3245}}},                                                         // 3246 createIngestor
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3248}}},                                                         // 3247 createIngestor
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3246}, {Kind: Step, Target: 3249}}},                             // 3248 createIngestor
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3250}}},                                                         // 3249 createIngestor
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3251, Callee: 237}}},                                            // 3250 createIngestor
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3251 createIngestor
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3253, Set: 32}}},                                              // 3252 ingestError
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3254, Set: 270}}},                                             // 3253 ingestError
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3258, Set: 267}}},                                             // 3254 ingestError
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3259, Set: 268}}},                                             // 3255 ingestError
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3259, Set: 269}}},                                             // 3256 ingestError
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3259, Callee: 238}}},                                            // 3257 ingestError
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3255}, {Kind: Step, Target: 3256}, {Kind: Step, Target: 3257}}}, // 3258 ingestError
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3259 ingestError
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3261, Set: 110}}},                                             // 3260 generalRoute
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3262, Set: 28}}},                                              // 3261 generalRoute
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3272, Callee: 330}}},                                            // 3262 generalRoute
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3264, Set: 16}}},                                              // 3263 generalRoute
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3269, Callee: 186}}},                                            // 3264 generalRoute
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3266, Set: 41}}},                                              // 3265 generalRoute
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3268, Callee: 186}}},                                            // 3266 generalRoute
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3265}}},                                                         // 3267 generalRoute
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3271}}},                                                         // 3268 generalRoute
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3267}, {Kind: Step, Target: 3270}}},                             // 3269 generalRoute
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3273}}},                                                         // 3270 generalRoute
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3269}}},                                                         // 3271 generalRoute
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3263}, {Kind: Step, Target: 3273}}},                             // 3272 generalRoute
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3273 generalRoute
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3276, Callee: 241}}},                                            // 3274 ingestOrigin
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3277, Callee: 265}}},                                            // 3275 ingestOrigin
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3275}, {Kind: Step, Target: 3277}}},                             // 3276 ingestOrigin
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3278}}},                                                         // 3277 ingestOrigin
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3279, Set: 148}}},                                             // 3278 ingestOrigin
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3280, Set: 70}}},                                              // 3279 ingestOrigin
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3281, Callee: 323}}},                                            // 3280 ingestOrigin
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3287}}},                                                         // 3281 ingestOrigin
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3284, Callee: 257}}},                                            // 3282 ingestOrigin
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3285, Callee: 265}}},                                            // 3283 ingestOrigin
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3283}, {Kind: Step, Target: 3285}}},                             // 3284 ingestOrigin
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3287}}},                                                         // 3285 ingestOrigin
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3274}, {Kind: Step, Target: 3282}}},                             // 3286 ingestOrigin
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3287 ingestOrigin
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3292, Set: 125}}},                                             // 3288 timestamp
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3293, Set: 19}}},                                              // 3289 timestamp
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3291, Set: 18}}},                                              // 3290 timestamp
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3293, Callee: 318}}},                                            // 3291 timestamp
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3289}, {Kind: Step, Target: 3290}}},                             // 3292 timestamp
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3293 timestamp
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3308, Callee: 242}}},                                            // 3294 ingestSource
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3308, Callee: 245}}},                                            // 3295 ingestSource
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3308, Callee: 246}}},                                            // 3296 ingestSource
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3308, Callee: 247}}},                                            // 3297 ingestSource
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3308, Callee: 248}}},                                            // 3298 ingestSource
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3308, Callee: 249}}},                                            // 3299 ingestSource
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3308, Callee: 250}}},                                            // 3300 ingestSource
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3308, Callee: 251}}},                                            // 3301 ingestSource
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3308, Callee: 252}}},                                            // 3302 ingestSource
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3308, Callee: 253}}},                                            // 3303 ingestSource
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3308, Callee: 254}}},                                            // 3304 ingestSource
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3308, Callee: 255}}},                                            // 3305 ingestSource
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3308, Callee: 256}}},                                            // 3306 ingestSource
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3294}, {Kind: Step, Target: 3295}, {Kind: Step, Target: 3296}, {Kind: Step, Target: 3297}, {Kind: Step, Target: 3298}, {Kind: Step, Target: 3299}, {Kind: Step, Target: 3300}, {Kind: Step, Target: 3301}, {Kind: Step, Target: 3302}, {Kind: Step, Target: 3303}, {Kind: Step, Target: 3304}, {Kind: Step, Target: 3305}, {Kind: Step, Target: 3306}}}, // 3307 ingestSource
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                                                      // 3308 ingestSource
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3310, Set: 126}}},                                                                         // 3309 kafkaSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3311, Callee: 325}}},                                                                        // 3310 kafkaSource
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3312, Set: 302}}},                                                                         // 3311 kafkaSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3313, Callee: 154}}},                                                                        // 3312 kafkaSource
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3314, Set: 279}}},                                                                         // 3313 kafkaSource
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3315, Set: 124}}},                                                                         // 3314 kafkaSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3317, Callee: 244}}},                                                                        // 3315 kafkaSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3318, Callee: 258}}},                                                                        // 3316 kafkaSource
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3316}, {Kind: Step, Target: 3318}}},                                                         // 3317 kafkaSource
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3320}}},                                                                                     // 3318 kafkaSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3321, Callee: 243}}},                                                                        // 3319 kafkaSource
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3319}, {Kind: Step, Target: 3321}}},                                                         // 3320 kafkaSource
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3322}}},                                                                                     // 3321 kafkaSource
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3323, Set: 60}}},                                                                          // 3322 kafkaSource
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3324, Callee: 259}}},                                                                        // 3323 kafkaSource
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                                                      // 3324 kafkaSource
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3326, Set: 32}}},                                                                          // 3325 tombstoneRule
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3327, Set: 303}}},                                                                         // 3326 tombstoneRule
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3328, Set: 304}}},                                                                         // 3327 tombstoneRule
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                                                      // 3328 tombstoneRule
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3330, Set: 305}}},                                                                         // 3329 kafkaOffset
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3331, Set: 306}}},                                                                         // 3330 kafkaOffset
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3334, Callee: 154}}},                                                                        // 3331 kafkaOffset
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3334, Set: 4}}},                                                                           // 3332 kafkaOffset
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3329}, {Kind: Step, Target: 3332}}},                                                         // 3333 kafkaOffset
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                                                      // 3334 kafkaOffset
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3336, Set: 127}}},                                                                         // 3335 natsSource
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3337, Callee: 325}}},                                                                        // 3336 natsSource
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3338, Set: 307}}},                                                                         // 3337 natsSource
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3339, Callee: 154}}},                                                                        // 3338 natsSource
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3340, Set: 308}}},                                                                         // 3339 natsSource
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3341, Set: 306}}},                                                                         // 3340 natsSource
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3342, Callee: 154}}},                                                                        // 3341 natsSource
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 258}}},                                                                        // 3342 natsSource
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3344, Set: 60}}},                                                                          // 3343 natsSource
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3345, Callee: 264}}},                                                                        // 3344 natsSource
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                                                      // 3345 natsSource
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3347, Set: 96}}},                                                                          // 3346 endpointSource
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3348, Callee: 327}}},                                                                        // 3347 endpointSource
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3356, Set: 60}}},                                                                          // 3348 endpointSource
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3357, Callee: 264}}},                                                                        // 3349 endpointSource
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3351, Set: 264}}},                                                                         // 3350 endpointSource
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3352, Set: 266}}},                                                                         // 3351 endpointSource
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3353, Set: 77}}},                                                                          // 3352 endpointSource
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3354, Callee: 148}}},                                                                        // 3353 endpointSource
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3355, Callee: 183}}},                                                                        // 3354 endpointSource
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3357}}},                                                                                     // 3355 endpointSource
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3349}, {Kind: Step, Target: 3350}}},                                                         // 3356 endpointSource
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                                                      // 3357 endpointSource
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3359, Set: 98}}},                                                                          // 3358 httpSource
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3360, Callee: 325}}},                                                                        // 3359 httpSource
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3361, Set: 309}}},                                                                         // 3360 httpSource
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3362, Callee: 150}}},                                                                        // 3361 httpSource
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                                                      // 3362 httpSource
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3364, Set: 130}}},                                                                         // 3363 prometheusSource
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3365, Callee: 325}}},                                                                        // 3364 prometheusSource
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3366, Set: 310}}},                                                                         // 3365 prometheusSource
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3367, Set: 20}}},                                                                          // 3366 prometheusSource
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3368, Set: 309}}},                                                                         // 3367 prometheusSource
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3369, Callee: 150}}},                                                                        // 3368 prometheusSource
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                                                      // 3369 prometheusSource
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3371, Set: 128}}},                                                                         // 3370 pulsarSource
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3372, Callee: 325}}},                                                                        // 3371 pulsarSource
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3373, Set: 302}}},                                                                         // 3372 pulsarSource
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3374, Callee: 154}}},                                                                        // 3373 pulsarSource
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3375, Set: 156}}},                                                                         // 3374 pulsarSource
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3377, Callee: 154}}},                                                                        // 3375 pulsarSource
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3378, Callee: 258}}},                                                                        // 3376 pulsarSource
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3376}, {Kind: Step, Target: 3378}}},                                                         // 3377 pulsarSource
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3379}}},                                                                                     // 3378 pulsarSource
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3380, Set: 60}}},                                                                          // 3379 pulsarSource
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3381, Callee: 259}}},                                                                        // 3380 pulsarSource
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                                                      // 3381 pulsarSource
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3383, Set: 131}}},                                                                         // 3382 rabbitmqSource
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3384, Callee: 325}}},                                                                        // 3383 rabbitmqSource
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3385, Set: 308}}},                                                                         // 3384 rabbitmqSource
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3387, Callee: 154}}},                                                                        // 3385 rabbitmqSource
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3388, Callee: 258}}},                                                                        // 3386 rabbitmqSource
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3386}, {Kind: Step, Target: 3388}}},                                                         // 3387 rabbitmqSource
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3389}}},                                                                                     // 3388 rabbitmqSource
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3390, Set: 60}}},                                                                          // 3389 rabbitmqSource
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3391, Callee: 262}}},                                                                        // 3390 rabbitmqSource
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                                                      // 3391 rabbitmqSource
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3393, Set: 135}}},                                                                         // 3392 sqsSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3394, Callee: 325}}},                                                                        // 3393 sqsSource
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3395, Set: 308}}},                                                                         // 3394 sqsSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3397, Callee: 154}}},                                                                        // 3395 sqsSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3398, Callee: 258}}},                                                                        // 3396 sqsSource
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3396}, {Kind: Step, Target: 3398}}},                                                         // 3397 sqsSource
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3399}}},                                                                                     // 3398 sqsSource
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3400, Set: 60}}},                                                                          // 3399 sqsSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3401, Callee: 262}}},                                                                        // 3400 sqsSource
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                                                      // 3401 sqsSource
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3403, Set: 132}}},                                                                         // 3402 redisSource
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3404, Set: 311}}},                                                                         // 3403 redisSource
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3405, Callee: 325}}},                                                                        // 3404 redisSource
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3406, Set: 312}}},                                                                         // 3405 redisSource
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3407, Callee: 154}}},                                                                        // 3406 redisSource
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3408, Set: 60}}},                                                                          // 3407 redisSource
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3409, Callee: 264}}},                                                                        // 3408 redisSource
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                                                      // 3409 redisSource
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3411, Set: 133}}},                                                                         // 3410 mqttSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3412, Callee: 325}}},                                                                        // 3411 mqttSource
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3413, Set: 302}}},                                                                         // 3412 mqttSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3415, Callee: 154}}},                                                                        // 3413 mqttSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3416, Callee: 258}}},                                                                        // 3414 mqttSource
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3414}, {Kind: Step, Target: 3416}}},                                                         // 3415 mqttSource
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3419}}},                                                                                     // 3416 mqttSource
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3418, Set: 313}}},                                                                         // 3417 mqttSource
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3420, Set: 314}}},                                                                         // 3418 mqttSource
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3417}, {Kind: Step, Target: 3420}}},                                                         // 3419 mqttSource
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3423}}},                                                                                     // 3420 mqttSource
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3422, Set: 315}}},                                                                         // 3421 mqttSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3424, Callee: 149}}},                                                                        // 3422 mqttSource
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3421}, {Kind: Step, Target: 3424}}},                                                         // 3423 mqttSource
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3425}}},                                                                                     // 3424 mqttSource
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3426, Set: 60}}},                                                                          // 3425 mqttSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3427, Callee: 260}}},                                                                        // 3426 mqttSource
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                                                      // 3427 mqttSource
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3429, Set: 134}}},                                                                         // 3428 zeromqSource
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3430, Callee: 325}}},                                                                        // 3429 zeromqSource
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3431, Set: 60}}},                                                                          // 3430 zeromqSource
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3432, Callee: 264}}},                                                                        // 3431 zeromqSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                                                      // 3432 zeromqSource
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3434, Set: 99}}},                                                                          // 3433 websocketsSource
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3435, Callee: 325}}},                                                                        // 3434 websocketsSource
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3436, Set: 60}}},                                                                          // 3435 websocketsSource
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3437, Callee: 264}}},                                                                        // 3436 websocketsSource
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                                                      // 3437 websocketsSource
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3439, Set: 72}}},                                                                          // 3438 syslogSource
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3440, Callee: 325}}},                                                                        // 3439 syslogSource
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3441, Set: 60}}},                                                                          // 3440 syslogSource
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3442, Callee: 264}}},                                                                        // 3441 syslogSource
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                                                      // 3442 syslogSource
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3444, Set: 94}}},                                                                          // 3443 clientSource
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3445, Set: 39}}},                                                                          // 3444 clientSource
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3446, Callee: 319}}},                                                                        // 3445 clientSource
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3447, Set: 60}}},                                                                          // 3446 clientSource
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3448, Set: 264}}},                                                                         // 3447 clientSource
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3449, Callee: 184}}},                                                                        // 3448 clientSource
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3450, Callee: 183}}},                                                                        // 3449 clientSource
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3451, Callee: 182}}},                                                                        // 3450 clientSource
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                                                      // 3451 clientSource
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3453, Set: 116}}},                                                                         // 3452 instances
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3454, Callee: 148}}},                                                                        // 3453 instances
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                                                      // 3454 instances
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3459, Callee: 261}}},                                                                        // 3455 logMode
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3459, Callee: 262}}},                                                                        // 3456 logMode
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3459, Callee: 263}}},                                                                        // 3457 logMode
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3455}, {Kind: Step, Target: 3456}, {Kind: Step, Target: 3457}}},                             // 3458 logMode
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                                                      // 3459 logMode
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3463, Callee: 259}}},                                                                        // 3460 mqttMode
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3463, Callee: 264}}},                                                                        // 3461 mqttMode
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3460}, {Kind: Step, Target: 3461}}},                                                         // 3462 mqttMode
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                                                      // 3463 mqttMode
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3465, Set: 264}}},                                                                         // 3464 ackParallel
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3466, Set: 266}}},                                                                         // 3465 ackParallel
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3467, Set: 77}}},                                                                          // 3466 ackParallel
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3468, Callee: 148}}},                                                                        // 3467 ackParallel
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3469, Set: 158}}},                                                                         // 3468 ackParallel
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3470, Set: 105}}},                                                                         // 3469 ackParallel
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3471, Callee: 150}}},                                                                        // 3470 ackParallel
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3472, Callee: 183}}},                                                                        // 3471 ackParallel
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3473, Callee: 182}}},                                                                        // 3472 ackParallel
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                                                      // 3473 ackParallel
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3475, Set: 264}}},                                                                         // 3474 ackSequential
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3476, Set: 265}}},                                                                         // 3475 ackSequential
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3477, Callee: 183}}},                                                                        // 3476 ackSequential
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3478, Callee: 182}}},                                                                        // 3477 ackSequential
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                                                      // 3478 ackSequential
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3480, Set: 316}}},                                                                         // 3479 noAckParallel
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3481, Set: 266}}},                                                                         // 3480 noAckParallel
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                                                      // 3481 noAckParallel
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3483, Set: 316}}},                                                                         // 3482 noAckSequential
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3484, Set: 265}}},                                                                         // 3483 noAckSequential
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                                                      // 3484 noAckSequential
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3486, Set: 32}}},                                                                          // 3485 quiesce
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3487, Set: 317}}},                                                                         // 3486 quiesce
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3488, Callee: 266}}},                                                                        // 3487 quiesce
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                                                      // 3488 quiesce
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3506, Set: 318}}},                                                                         // 3489 quiesceMode
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3491, Set: 319}}},                                                                         // 3490 quiesceMode
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3492, Set: 77}}},                                                                          // 3491 quiesceMode
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3493, Set: 246}}},                                                                         // 3492 quiesceMode
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3498, Callee: 152}}},                                                                        // 3493 quiesceMode
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3495, Set: 32}}},                                                                          // 3494 quiesceMode
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3496, Set: 320}}},                                                                         // 3495 quiesceMode
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3497, Set: 52}}},                                                                          // 3496 quiesceMode
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3499, Set: 321}}},                                                                         // 3497 quiesceMode
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3494}, {Kind: Step, Target: 3499}}},                                                         // 3498 quiesceMode
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3506}}},                                                                                     // 3499 quiesceMode
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3506, Set: 52}}},                                                                          // 3500 quiesceMode
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3502, Set: 322}}},                                                                         // 3501 quiesceMode
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3503, Set: 262}}},                                                                         // 3502 quiesceMode
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3504, Set: 323}}},                                                                         // 3503 quiesceMode
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3506, Callee: 150}}},                                                                        // 3504 quiesceMode
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3489}, {Kind: Step, Target: 3490}, {Kind: Step, Target: 3500}, {Kind: Step, Target: 3501}}}, // 3505 quiesceMode
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                                                      // 3506 quiesceMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3508, Set: 324}}},                                                                         // 3507 ingestorEntity
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3527, Set: 302}}},                                                                         // 3508 ingestorEntity
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3510, Set: 325}}},                                                                         // 3509 ingestorEntity
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3527, Set: 308}}},                                                                         // 3510 ingestorEntity
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3512, Set: 132}}},                                                                         // 3511 ingestorEntity
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3527, Set: 312}}},                                                                         // 3512 ingestorEntity
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3514, Set: 127}}},                                                                         // 3513 ingestorEntity
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3527, Set: 307}}},                                                                         // 3514 ingestorEntity
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3516, Set: 130}}},                                                                         // 3515 ingestorEntity
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3527, Set: 310}}},                                                                         // 3516 ingestorEntity
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3518, Set: 134}}},                                                                         // 3517 ingestorEntity
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3527, Set: 326}}},                                                                         // 3518 ingestorEntity
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3520, Set: 98}}},                                                                          // 3519 ingestorEntity
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3527, Set: 327}}},                                                                         // 3520 ingestorEntity
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3522, Set: 99}}},                                                                          // 3521 ingestorEntity
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3527, Set: 328}}},                                                                         // 3522 ingestorEntity
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3524, Set: 72}}},                                                                          // 3523 ingestorEntity
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3527, Set: 329}}},                                                                         // 3524 ingestorEntity
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3527, Set: 94}}},                                                                          // 3525 ingestorEntity
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3507}, {Kind: Step, Target: 3509}, {Kind: Step, Target: 3511}, {Kind: Step, Target: 3513}, {Kind: Step, Target: 3515}, {Kind: Step, Target: 3517}, {Kind: Step, Target: 3519}, {Kind: Step, Target: 3521}, {Kind: Step, Target: 3523}, {Kind: Step, Target: 3525}}}, // 3526 ingestorEntity
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                          // 3527 ingestorEntity
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3530, Callee: 267}}},                                            // 3528 alterIngestor
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3528}, {Kind: Step, Target: 3530}}},                             // 3529 alterIngestor
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3531}}},                                                         // 3530 alterIngestor
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3532, Set: 161}}},                                             // 3531 alterIngestor
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3533, Callee: 331}}},                                            // 3532 alterIngestor
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3538, Callee: 269}}},                                            // 3533 alterIngestor
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3535, Set: 41}}},                                              // 3534 alterIngestor
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3537, Callee: 269}}},                                            // 3535 alterIngestor
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3534}}},                                                         // 3536 alterIngestor
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3540}}},                                                         // 3537 alterIngestor
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3536}, {Kind: Step, Target: 3539}}},                             // 3538 alterIngestor
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                          // 3539 alterIngestor
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3538}}},                                                         // 3540 alterIngestor
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3542, Set: 16}}},                                              // 3541 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3545, Set: 30}}},                                              // 3542 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3546, Callee: 241}}},                                            // 3543 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3546, Callee: 257}}},                                            // 3544 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3543}, {Kind: Step, Target: 3544}}},                             // 3545 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3580}}},                                                         // 3546 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3548, Set: 16}}},                                              // 3547 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3549, Set: 148}}},                                             // 3548 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3550, Set: 70}}},                                              // 3549 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3580, Callee: 323}}},                                            // 3550 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3552, Set: 16}}},                                              // 3551 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3580, Callee: 240}}},                                            // 3552 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3554, Set: 52}}},                                              // 3553 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3580, Set: 125}}},                                             // 3554 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3556, Set: 16}}},                                              // 3555 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3557, Set: 247}}},                                             // 3556 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3580, Callee: 168}}},                                            // 3557 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3559, Set: 52}}},                                              // 3558 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3560, Set: 247}}},                                             // 3559 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3580, Set: 181}}},                                             // 3560 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 272}}},                                             // 3561 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3563, Set: 273}}},                                             // 3562 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3580, Callee: 189}}},                                            // 3563 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3565, Set: 52}}},                                              // 3564 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3566, Set: 273}}},                                             // 3565 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3567, Set: 28}}},                                              // 3566 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3580, Callee: 330}}},                                            // 3567 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3569, Set: 16}}},                                              // 3568 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3570, Set: 270}}},                                             // 3569 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3574, Set: 267}}},                                             // 3570 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3575, Set: 268}}},                                             // 3571 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3575, Set: 269}}},                                             // 3572 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3575, Callee: 238}}},                                            // 3573 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3571}, {Kind: Step, Target: 3572}, {Kind: Step, Target: 3573}}}, // 3574 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3580}}},                                                         // 3575 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3577, Set: 16}}},                                              // 3576 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3578, Set: 317}}},                                             // 3577 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3580, Callee: 266}}},                                            // 3578 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3541}, {Kind: Step, Target: 3547}, {Kind: Step, Target: 3551}, {Kind: Step, Target: 3553}, {Kind: Step, Target: 3555}, {Kind: Step, Target: 3558}, {Kind: Step, Target: 3561}, {Kind: Step, Target: 3564}, {Kind: Step, Target: 3568}, {Kind: Step, Target: 3576}}}, // 3579 ingestorOperation
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                                                      // 3580 ingestorOperation
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3582, Set: 165}}},                                                                         // 3581 createEmitter
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3583, Callee: 315}}},                                                                        // 3582 createEmitter
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3584, Set: 30}}},                                                                          // 3583 createEmitter
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3588, Callee: 164}}},                                                                        // 3584 createEmitter
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3587, Callee: 170}}},                                                                        // 3585 createEmitter
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3585}}},                                                                                     // 3586 createEmitter
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3590}}},                                                                                     // 3587 createEmitter
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3586}, {Kind: Step, Target: 3589}}},                                                         // 3588 createEmitter
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3591}}},                                                                                     // 3589 createEmitter
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3588}}},                                                                                     // 3590 createEmitter
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3592, Set: 28}}},                                                                          // 3591 createEmitter
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3593, Callee: 271}}},                                                                        // 3592 createEmitter
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3594, Callee: 181}}},                                                                        // 3593 createEmitter
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3595, Callee: 185}}},                                                                        // 3594 createEmitter
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3596, Callee: 187}}},                                                                        // 3595 createEmitter
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                                                      // 3596 createEmitter
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3598, Callee: 272}}},                                                                        // 3597 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3599, Set: 79}}},                                                                          // 3598 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3600, Set: 70}}},                                                                          // 3599 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3601, Callee: 323}}},                                                                        // 3600 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3602, Callee: 173}}},                                                                        // 3601 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3626}}},                                                                                     // 3602 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3604, Callee: 291}}},                                                                        // 3603 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3605, Set: 60}}},                                                                          // 3604 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3607, Callee: 304}}},                                                                        // 3605 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3608, Callee: 168}}},                                                                        // 3606 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3606}, {Kind: Step, Target: 3608}}},                                                         // 3607 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3626}}},                                                                                     // 3608 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3615, Callee: 303}}},                                                                        // 3609 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3611, Set: 79}}},                                                                          // 3610 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3612, Set: 70}}},                                                                          // 3611 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3616, Callee: 323}}},                                                                        // 3612 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3614, Set: 201}}},                                                                         // 3613 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3616, Set: 330}}},                                                                         // 3614 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3610}, {Kind: Step, Target: 3613}}},                                                         // 3615 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3617}}},                                                                                     // 3616 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3619, Callee: 173}}},                                                                        // 3617 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3620, Callee: 306}}},                                                                        // 3618 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3618}, {Kind: Step, Target: 3620}}},                                                         // 3619 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3626}}},                                                                                     // 3620 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3622, Callee: 305}}},                                                                        // 3621 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3623, Callee: 173}}},                                                                        // 3622 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3624, Callee: 306}}},                                                                        // 3623 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3626}}},                                                                                     // 3624 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3597}, {Kind: Step, Target: 3603}, {Kind: Step, Target: 3609}, {Kind: Step, Target: 3621}}}, // 3625 emitTarget
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                                                      // 3626 emitTarget
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3638, Callee: 273}}},                                                                        // 3627 codecSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3638, Callee: 274}}},                                                                        // 3628 codecSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3638, Callee: 275}}},                                                                        // 3629 codecSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3638, Callee: 276}}},                                                                        // 3630 codecSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3638, Callee: 277}}},                                                                        // 3631 codecSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3638, Callee: 278}}},                                                                        // 3632 codecSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3638, Callee: 279}}},                                                                        // 3633 codecSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3638, Callee: 280}}},                                                                        // 3634 codecSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3638, Callee: 284}}},                                                                        // 3635 codecSink
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3638, Callee: 285}}},                                                                        // 3636 codecSink
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3627}, {Kind: Step, Target: 3628}, {Kind: Step, Target: 3629}, {Kind: Step, Target: 3630}, {Kind: Step, Target: 3631}, {Kind: Step, Target: 3632}, {Kind: Step, Target: 3633}, {Kind: Step, Target: 3634}, {Kind: Step, Target: 3635}, {Kind: Step, Target: 3636}}}, // 3637 codecSink
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                              // 3638 codecSink
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3640, Set: 126}}},                 // 3639 kafkaSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3641, Callee: 325}}},                // 3640 kafkaSink
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3642, Set: 302}}},                 // 3641 kafkaSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3643, Callee: 154}}},                // 3642 kafkaSink
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3644, Set: 60}}},                  // 3643 kafkaSink
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3645, Callee: 288}}},                // 3644 kafkaSink
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                              // 3645 kafkaSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3647, Set: 127}}},                 // 3646 natsSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3648, Callee: 325}}},                // 3647 natsSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3649, Set: 307}}},                 // 3648 natsSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3650, Callee: 154}}},                // 3649 natsSink
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3651, Set: 60}}},                  // 3650 natsSink
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3652, Callee: 290}}},                // 3651 natsSink
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                              // 3652 natsSink
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3654, Set: 128}}},                 // 3653 pulsarSink
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3655, Callee: 325}}},                // 3654 pulsarSink
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3656, Set: 302}}},                 // 3655 pulsarSink
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3657, Callee: 154}}},                // 3656 pulsarSink
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3658, Set: 60}}},                  // 3657 pulsarSink
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3659, Callee: 288}}},                // 3658 pulsarSink
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                              // 3659 pulsarSink
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3661, Set: 131}}},                 // 3660 rabbitmqSink
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3662, Callee: 325}}},                // 3661 rabbitmqSink
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3663, Set: 308}}},                 // 3662 rabbitmqSink
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3664, Callee: 154}}},                // 3663 rabbitmqSink
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3665, Set: 60}}},                  // 3664 rabbitmqSink
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3666, Callee: 288}}},                // 3665 rabbitmqSink
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                              // 3666 rabbitmqSink
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3668, Set: 132}}},                 // 3667 redisSink
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3669, Set: 311}}},                 // 3668 redisSink
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3670, Callee: 325}}},                // 3669 redisSink
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3671, Set: 312}}},                 // 3670 redisSink
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3672, Callee: 154}}},                // 3671 redisSink
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3673, Set: 60}}},                  // 3672 redisSink
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3674, Callee: 286}}},                // 3673 redisSink
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                              // 3674 redisSink
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3676, Set: 133}}},                 // 3675 mqttSink
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3677, Callee: 325}}},                // 3676 mqttSink
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3678, Set: 302}}},                 // 3677 mqttSink
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3679, Callee: 154}}},                // 3678 mqttSink
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3680, Set: 60}}},                  // 3679 mqttSink
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3681, Callee: 289}}},                // 3680 mqttSink
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                              // 3681 mqttSink
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3683, Set: 134}}},                 // 3682 zeromqSink
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3684, Callee: 325}}},                // 3683 zeromqSink
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3685, Set: 60}}},                  // 3684 zeromqSink
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3686, Callee: 286}}},                // 3685 zeromqSink
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                              // 3686 zeromqSink
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3688, Set: 135}}},                 // 3687 sqsSink
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3689, Callee: 325}}},                // 3688 sqsSink
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3690, Set: 308}}},                 // 3689 sqsSink
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3692, Callee: 283}}},                // 3690 sqsSink
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3693, Callee: 281}}},                // 3691 sqsSink
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3691}, {Kind: Step, Target: 3693}}}, // 3692 sqsSink
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3694}}},                             // 3693 sqsSink
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3695, Set: 60}}},                  // 3694 sqsSink
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3696, Callee: 282}}},                // 3695 sqsSink
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                              // 3696 sqsSink
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3698, Set: 331}}},                 // 3697 fifoGroup
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3702, Set: 306}}},                 // 3698 fifoGroup
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3700, Set: 30}}},                  // 3699 fifoGroup
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3703, Set: 114}}},                 // 3700 fifoGroup
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3703, Callee: 127}}},                // 3701 fifoGroup
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3699}, {Kind: Step, Target: 3701}}}, // 3702 fifoGroup
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                              // 3703 fifoGroup
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3705, Set: 332}}},                 // 3704 sqsSinkMode
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3706, Callee: 182}}},                // 3705 sqsSinkMode
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                              // 3706 sqsSinkMode
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3712, Callee: 160}}},                // 3707 sqsQueue
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3709, Set: 241}}},                 // 3708 sqsQueue
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3711, Callee: 160}}},                // 3709 sqsQueue
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3708}}},                             // 3710 sqsQueue
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3714}}},                             // 3711 sqsQueue
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3710}, {Kind: Step, Target: 3713}}}, // 3712 sqsQueue
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3717}}},                             // 3713 sqsQueue
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3712}}},                             // 3714 sqsQueue
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3716, Set: 229}}},                 // 3715 sqsQueue
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3718, Set: 331}}},                 // 3716 sqsQueue
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3715}, {Kind: Step, Target: 3718}}}, // 3717 sqsQueue
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3721}}},                             // 3718 sqsQueue
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3721, Set: 20}}},                  // 3719 sqsQueue
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3707}, {Kind: Step, Target: 3719}}}, // 3720 sqsQueue
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                              // 3721 sqsQueue
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3723, Set: 129}}},                 // 3722 sentrySink
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3724, Callee: 325}}},                // 3723 sentrySink
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3725, Set: 60}}},                  // 3724 sentrySink
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3726, Callee: 304}}},                // 3725 sentrySink
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                              // 3726 sentrySink
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3728, Set: 72}}},                  // 3727 syslogSink
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3729, Callee: 325}}},                // 3728 syslogSink
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3730, Set: 60}}},                  // 3729 syslogSink
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3731, Callee: 286}}},                // 3730 syslogSink
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                              // 3731 syslogSink
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3733, Set: 316}}},                 // 3732 noAckMode
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3734, Callee: 182}}},                // 3733 noAckMode
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                              // 3734 noAckMode
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3736, Set: 264}}},                 // 3735 ackMode
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3737, Callee: 184}}},                // 3736 ackMode
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3738, Callee: 183}}},                // 3737 ackMode
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3739, Callee: 182}}},                // 3738 ackMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                              // 3739 ackMode
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3743, Callee: 286}}},                // 3740 brokerMode
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3743, Callee: 287}}},                // 3741 brokerMode
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3740}, {Kind: Step, Target: 3741}}}, // 3742 brokerMode
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                              // 3743 brokerMode
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3745, Set: 315}}},                 // 3744 mqttSinkMode
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3748, Callee: 149}}},                // 3745 mqttSinkMode
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3749, Callee: 182}}},                // 3746 mqttSinkMode
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3749, Callee: 287}}},                // 3747 mqttSinkMode
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3746}, {Kind: Step, Target: 3747}}}, // 3748 mqttSinkMode
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                              // 3749 mqttSinkMode
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3754, Callee: 286}}},                // 3750 natsSinkMode
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3752, Set: 333}}},                 // 3751 natsSinkMode
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3754, Callee: 287}}},                // 3752 natsSinkMode
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3750}, {Kind: Step, Target: 3751}}}, // 3753 natsSinkMode
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                              // 3754 natsSinkMode
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3761, Callee: 292}}},                // 3755 rowSink
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3761, Callee: 293}}},                // 3756 rowSink
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3761, Callee: 294}}},                // 3757 rowSink
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3761, Callee: 295}}},                // 3758 rowSink
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3761, Callee: 296}}},                // 3759 rowSink
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3755}, {Kind: Step, Target: 3756}, {Kind: Step, Target: 3757}, {Kind: Step, Target: 3758}, {Kind: Step, Target: 3759}}}, // 3760 rowSink
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                                                      // 3761 rowSink
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3763, Set: 140}}},                                                                         // 3762 clickhouseSink
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3764, Callee: 325}}},                                                                        // 3763 clickhouseSink
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3765, Set: 334}}},                                                                         // 3764 clickhouseSink
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3766, Set: 28}}},                                                                          // 3765 clickhouseSink
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3767, Set: 335}}},                                                                         // 3766 clickhouseSink
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3768, Callee: 154}}},                                                                        // 3767 clickhouseSink
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3769, Callee: 298}}},                                                                        // 3768 clickhouseSink
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3770, Callee: 301}}},                                                                        // 3769 clickhouseSink
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 3770 clickhouseSink
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3772, Set: 141}}},                                                                         // 3771 postgresSink
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3773, Callee: 325}}},                                                                        // 3772 postgresSink
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3774, Set: 334}}},                                                                         // 3773 postgresSink
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3775, Set: 28}}},                                                                          // 3774 postgresSink
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3776, Set: 335}}},                                                                         // 3775 postgresSink
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3777, Callee: 154}}},                                                                        // 3776 postgresSink
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3784, Callee: 298}}},                                                                        // 3777 postgresSink
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3779, Set: 32}}},                                                                          // 3778 postgresSink
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3781, Set: 336}}},                                                                         // 3779 postgresSink
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3782, Callee: 300}}},                                                                        // 3780 postgresSink
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3780}, {Kind: Step, Target: 3782}}},                                                         // 3781 postgresSink
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3783}}},                                                                                     // 3782 postgresSink
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3785, Callee: 297}}},                                                                        // 3783 postgresSink
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3778}, {Kind: Step, Target: 3785}}},                                                         // 3784 postgresSink
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3786}}},                                                                                     // 3785 postgresSink
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3787, Callee: 301}}},                                                                        // 3786 postgresSink
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 3787 postgresSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3789, Set: 142}}},                                                                         // 3788 mysqlSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3790, Callee: 325}}},                                                                        // 3789 mysqlSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3791, Set: 334}}},                                                                         // 3790 mysqlSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3792, Set: 28}}},                                                                          // 3791 mysqlSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3793, Set: 335}}},                                                                         // 3792 mysqlSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3794, Callee: 154}}},                                                                        // 3793 mysqlSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3798, Callee: 298}}},                                                                        // 3794 mysqlSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3796, Set: 32}}},                                                                          // 3795 mysqlSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3797, Set: 336}}},                                                                         // 3796 mysqlSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 297}}},                                                                        // 3797 mysqlSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3795}, {Kind: Step, Target: 3799}}},                                                         // 3798 mysqlSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3800}}},                                                                                     // 3799 mysqlSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3801, Callee: 301}}},                                                                        // 3800 mysqlSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 3801 mysqlSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3803, Set: 143}}},                                                                         // 3802 mongodbSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3804, Callee: 325}}},                                                                        // 3803 mongodbSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3805, Set: 334}}},                                                                         // 3804 mongodbSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3806, Set: 28}}},                                                                          // 3805 mongodbSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3807, Set: 337}}},                                                                         // 3806 mongodbSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3808, Callee: 154}}},                                                                        // 3807 mongodbSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3814, Callee: 298}}},                                                                        // 3808 mongodbSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3810, Set: 32}}},                                                                          // 3809 mongodbSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3811, Set: 336}}},                                                                         // 3810 mongodbSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3812, Callee: 300}}},                                                                        // 3811 mongodbSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3813, Callee: 297}}},                                                                        // 3812 mongodbSink
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3815}}},                                                                                     // 3813 mongodbSink
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3809}, {Kind: Step, Target: 3815}}},                                                         // 3814 mongodbSink
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3816}}},                                                                                     // 3815 mongodbSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3817, Callee: 301}}},                                                                        // 3816 mongodbSink
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 3817 mongodbSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3819, Set: 338}}},                                                                         // 3818 icebergSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3820, Set: 32}}},                                                                          // 3819 icebergSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3821, Set: 339}}},                                                                         // 3820 icebergSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3822, Callee: 325}}},                                                                        // 3821 icebergSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3823, Set: 335}}},                                                                         // 3822 icebergSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3824, Callee: 154}}},                                                                        // 3823 icebergSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3825, Callee: 298}}},                                                                        // 3824 icebergSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3826, Set: 340}}},                                                                         // 3825 icebergSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3827, Set: 20}}},                                                                          // 3826 icebergSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3828, Set: 341}}},                                                                         // 3827 icebergSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3829, Callee: 325}}},                                                                        // 3828 icebergSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3830, Callee: 302}}},                                                                        // 3829 icebergSink
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                                                      // 3830 icebergSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3832, Set: 342}}},                                                                         // 3831 conflictAction
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3833, Set: 343}}},                                                                         // 3832 conflictAction
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                                                      // 3833 conflictAction
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 3835, Set: 301}}},                                                                         // 3834 valuesMap
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 3836, Set: 243}}},                                                                         // 3835 valuesMap
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 3841, Callee: 299}}},                                                                        // 3836 valuesMap
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 3838, Set: 41}}},                                                                          // 3837 valuesMap
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 299}}},                                                                        // 3838 valuesMap
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 3837}}},                                                                                     // 3839 valuesMap
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 3843}}},                                                                                     // 3840 valuesMap
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 3839}, {Kind: Step, Target: 3842}}},                                                         // 3841 valuesMap
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 3845}}},                                                                                     // 3842 valuesMap
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 3841}}},                                                                                     // 3843 valuesMap
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 3846, Set: 41}}},                                                                          // 3844 valuesMap
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 3844}, {Kind: Step, Target: 3846}}},                                                         // 3845 valuesMap
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 3847}}},                                                                                     // 3846 valuesMap
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 3848, Set: 244}}},                                                                         // 3847 valuesMap
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 3848 valuesMap
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 3850, Set: 20}}},                                                                          // 3849 valueItem
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 3851, Set: 182}}},                                                                         // 3850 valueItem
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 3852, Callee: 127}}},                                                                        // 3851 valueItem
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 3852 valueItem
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3854, Set: 40}}},                                                                          // 3853 conflictTarget
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3859, Set: 20}}},                                                                          // 3854 conflictTarget
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3856, Set: 41}}},                                                                          // 3855 conflictTarget
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3858, Set: 20}}},                                                                          // 3856 conflictTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 3855}}},                                                                                     // 3857 conflictTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 3861}}},                                                                                     // 3858 conflictTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 3857}, {Kind: Step, Target: 3860}}},                                                         // 3859 conflictTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 3863}}},                                                                                     // 3860 conflictTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 3859}}},                                                                                     // 3861 conflictTarget
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3864, Set: 41}}},                                                                          // 3862 conflictTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 3862}, {Kind: Step, Target: 3864}}},                                                         // 3863 conflictTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 3865}}},                                                                                     // 3864 conflictTarget
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3866, Set: 42}}},                                                                          // 3865 conflictTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 3866 conflictTarget
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 3868, Set: 6}}},                                                                           // 3867 maxBatch
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 3869, Set: 77}}},                                                                          // 3868 maxBatch
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 3870, Set: 158}}},                                                                         // 3869 maxBatch
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 3871, Callee: 148}}},                                                                        // 3870 maxBatch
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                                                      // 3871 maxBatch
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3873, Set: 198}}},                                                                         // 3872 commitPolicy
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3874, Set: 260}}},                                                                         // 3873 commitPolicy
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 3875, Callee: 150}}},                                                                        // 3874 commitPolicy
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3876, Set: 77}}},                                                                          // 3875 commitPolicy
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 3877, Set: 246}}},                                                                         // 3876 commitPolicy
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 3878, Callee: 152}}},                                                                        // 3877 commitPolicy
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                                                      // 3878 commitPolicy
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 3880, Set: 98}}},                                                                          // 3879 httpSink
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 3881, Callee: 325}}},                                                                        // 3880 httpSink
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 3882, Set: 344}}},                                                                         // 3881 httpSink
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 3883, Callee: 127}}},                                                                        // 3882 httpSink
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 3884, Set: 97}}},                                                                          // 3883 httpSink
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 3885, Callee: 127}}},                                                                        // 3884 httpSink
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 3886, Set: 60}}},                                                                          // 3885 httpSink
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 3887, Callee: 304}}},                                                                        // 3886 httpSink
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                                                      // 3887 httpSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 3889, Set: 264}}},                                                                         // 3888 requestMode
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 3890, Callee: 182}}},                                                                        // 3889 requestMode
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                                                      // 3890 requestMode
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 3892, Set: 94}}},                                                                          // 3891 clientSink
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 3893, Set: 39}}},                                                                          // 3892 clientSink
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 3894, Callee: 319}}},                                                                        // 3893 clientSink
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 3895, Set: 60}}},                                                                          // 3894 clientSink
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 3896, Callee: 287}}},                                                                        // 3895 clientSink
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                                                      // 3896 clientSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 3898, Set: 158}}},                                                                         // 3897 clientBatch
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 3899, Set: 77}}},                                                                          // 3898 clientBatch
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 3900, Set: 281}}},                                                                         // 3899 clientBatch
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 3901, Callee: 148}}},                                                                        // 3900 clientBatch
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 3902, Set: 77}}},                                                                          // 3901 clientBatch
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 3903, Set: 246}}},                                                                         // 3902 clientBatch
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 3904, Callee: 152}}},                                                                        // 3903 clientBatch
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                                                      // 3904 clientBatch
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 3906, Set: 165}}},                                                                         // 3905 alterEmitter
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 3907, Callee: 341}}},                                                                        // 3906 alterEmitter
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 3912, Callee: 308}}},                                                                        // 3907 alterEmitter
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 3909, Set: 41}}},                                                                          // 3908 alterEmitter
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 3911, Callee: 308}}},                                                                        // 3909 alterEmitter
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 3908}}},                                                                                     // 3910 alterEmitter
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 3914}}},                                                                                     // 3911 alterEmitter
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 3910}, {Kind: Step, Target: 3913}}},                                                         // 3912 alterEmitter
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 3916}}},                                                                                     // 3913 alterEmitter
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 3912}}},                                                                                     // 3914 alterEmitter
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 3917, Set: 345}}},                                                                         // 3915 alterEmitter
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 3915}, {Kind: Step, Target: 3917}}},                                                         // 3916 alterEmitter
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                                                      // 3917 alterEmitter
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 3947, Callee: 199}}},                                                                        // 3918 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 3920, Set: 16}}},                                                                          // 3919 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 3928, Set: 28}}},                                                                          // 3920 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 3929, Callee: 272}}},                                                                        // 3921 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 3923, Callee: 291}}},                                                                        // 3922 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 3924, Set: 60}}},                                                                          // 3923 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 3925, Callee: 304}}},                                                                        // 3924 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3929}}},                                                                                     // 3925 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 3929, Callee: 303}}},                                                                        // 3926 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 3929, Callee: 305}}},                                                                        // 3927 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3921}, {Kind: Step, Target: 3922}, {Kind: Step, Target: 3926}, {Kind: Step, Target: 3927}}}, // 3928 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3947}}},                                                                                     // 3929 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 3931, Set: 16}}},                                                                          // 3930 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 3932, Set: 60}}},                                                                          // 3931 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 3947, Callee: 309}}},                                                                        // 3932 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 3934, Set: 16}}},                                                                          // 3933 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 3935, Set: 94}}},                                                                          // 3934 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 3947, Callee: 325}}},                                                                        // 3935 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 3937, Set: 16}}},                                                                          // 3936 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 3938, Set: 79}}},                                                                          // 3937 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 3939, Set: 70}}},                                                                          // 3938 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 3947, Callee: 323}}},                                                                        // 3939 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 3941, Set: 52}}},                                                                          // 3940 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 3947, Set: 79}}},                                                                          // 3941 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 3943, Set: 16}}},                                                                          // 3942 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 3947, Callee: 181}}},                                                                        // 3943 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 3945, Set: 16}}},                                                                          // 3944 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 3947, Callee: 302}}},                                                                        // 3945 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 3918}, {Kind: Step, Target: 3919}, {Kind: Step, Target: 3930}, {Kind: Step, Target: 3933}, {Kind: Step, Target: 3936}, {Kind: Step, Target: 3940}, {Kind: Step, Target: 3942}, {Kind: Step, Target: 3944}}}, // 3946 emitterOperation
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},               // 3947 emitterOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3955, Callee: 288}}}, // 3948 anySinkMode
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3955, Callee: 289}}}, // 3949 anySinkMode
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 3951, Set: 333}}},  // 3950 anySinkMode
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3955, Callee: 287}}}, // 3951 anySinkMode
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3955, Callee: 282}}}, // 3952 anySinkMode
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 3955, Callee: 304}}}, // 3953 anySinkMode
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 3948}, {Kind: Step, Target: 3949}, {Kind: Step, Target: 3950}, {Kind: Step, Target: 3952}, {Kind: Step, Target: 3953}}}, // 3954 anySinkMode
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},               // 3955 anySinkMode
	{Rule: 310, Edges: []Edge{{Kind: Refuse, Target: 3957, Set: 346}}},  // 3956 word
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},               // 3957 word
	{Rule: 311, Edges: []Edge{{Kind: Refuse, Target: 3959, Set: 346}}},  // 3958 name
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},               // 3959 name
	{Rule: 312, Edges: []Edge{{Kind: Refuse, Target: 3961, Set: 347}}},  // 3960 relayName
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},               // 3961 relayName
	{Rule: 313, Edges: []Edge{{Kind: Refuse, Target: 3963, Set: 348}}},  // 3962 ident
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},               // 3963 ident
	{Rule: 314, Edges: []Edge{{Kind: Refuse, Target: 3965, Set: 349}}},  // 3964 instantWord
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},               // 3965 instantWord
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 3967, Callee: 311}}}, // 3966 freshName
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},               // 3967 freshName
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 3969, Callee: 312}}}, // 3968 freshRelay
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},               // 3969 freshRelay
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 3971, Callee: 311}}}, // 3970 freshField
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},               // 3971 freshField
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 3973, Callee: 311}}}, // 3972 field
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},               // 3973 field
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 3975, Callee: 311}}}, // 3974 schemaRef
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},               // 3975 schemaRef
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 3977, Callee: 311}}}, // 3976 jsonWireSchemaRef
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},               // 3977 jsonWireSchemaRef
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 3979, Callee: 311}}}, // 3978 cborWireSchemaRef
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},               // 3979 cborWireSchemaRef
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 3981, Callee: 311}}}, // 3980 avroWireSchemaRef
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},               // 3981 avroWireSchemaRef
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 3983, Callee: 311}}}, // 3982 codecRef
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},               // 3983 codecRef
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 3985, Callee: 311}}}, // 3984 resourceRef
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},               // 3985 resourceRef
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 3987, Callee: 311}}}, // 3986 clientRef
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},               // 3987 clientRef
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 3989, Callee: 311}}}, // 3988 vhostRef
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},               // 3989 vhostRef
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 3991, Callee: 311}}}, // 3990 endpointRef
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},               // 3991 endpointRef
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 3993, Callee: 311}}}, // 3992 signalingRef
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},               // 3993 signalingRef
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 3995, Callee: 311}}}, // 3994 branchRef
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},               // 3995 branchRef
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 3997, Callee: 312}}}, // 3996 relayRef
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},               // 3997 relayRef
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 3999, Callee: 311}}}, // 3998 ingestorRef
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},               // 3999 ingestorRef
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4001, Callee: 311}}}, // 4000 reingestorRef
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},               // 4001 reingestorRef
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4003, Callee: 311}}}, // 4002 junctionRef
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},               // 4003 junctionRef
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4005, Callee: 311}}}, // 4004 deduplicatorRef
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},               // 4005 deduplicatorRef
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4007, Callee: 311}}}, // 4006 reordererRef
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},               // 4007 reordererRef
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4009, Callee: 311}}}, // 4008 windowRef
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},               // 4009 windowRef
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4011, Callee: 311}}}, // 4010 correlatorRef
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},               // 4011 correlatorRef
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4013, Callee: 311}}}, // 4012 inferencerRef
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},               // 4013 inferencerRef
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4015, Callee: 311}}}, // 4014 wasmRef
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},               // 4015 wasmRef
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4017, Callee: 311}}}, // 4016 generatorRef
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},               // 4017 generatorRef
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4019, Callee: 311}}}, // 4018 emitterRef
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},               // 4019 emitterRef
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4021, Callee: 311}}}, // 4020 placementRef
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},               // 4021 placementRef
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4023, Callee: 311}}}, // 4022 hashMapRef
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},               // 4023 hashMapRef
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4025, Callee: 311}}}, // 4024 udfRef
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},               // 4025 udfRef
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4027, Callee: 311}}}, // 4026 nodeMember
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},               // 4027 nodeMember
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4029, Callee: 311}}}, // 4028 domainRef
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},               // 4029 domainRef
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4031, Callee: 311}}}, // 4030 userRef
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},               // 4031 userRef
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4033, Callee: 311}}}, // 4032 tokenRef
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},               // 4033 tokenRef
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4035, Callee: 311}}}, // 4034 subscriptionRef
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},               // 4035 subscriptionRef
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4037, Callee: 158}}}, // 4036 nodeRef
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},               // 4037 nodeRef
	{Rule: 350}, // 4038 nodeRef
}
