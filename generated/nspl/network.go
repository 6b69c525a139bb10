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
	NsplParserRULE_fieldPlace:            80,
	NsplParserRULE_jsonType:              82,
	NsplParserRULE_avroField:             84,
	NsplParserRULE_named:                 86,
	NsplParserRULE_avroType:              88,
	NsplParserRULE_alterWireSchema:       90,
	NsplParserRULE_jsonWireOperation:     92,
	NsplParserRULE_avroWireOperation:     94,
	NsplParserRULE_wireOperation:         96,
	NsplParserRULE_createCodec:           98,
	NsplParserRULE_jsonCodec:             100,
	NsplParserRULE_cborCodec:             102,
	NsplParserRULE_avroCodec:             104,
	NsplParserRULE_jaqCodec:              106,
	NsplParserRULE_protobufCodec:         108,
	NsplParserRULE_syslogCodec:           110,
	NsplParserRULE_textCodec:             112,
	NsplParserRULE_textFormat:            114,
	NsplParserRULE_codecJaq:              116,
	NsplParserRULE_onIngestion:           118,
	NsplParserRULE_onEmitting:            120,
	NsplParserRULE_jaqFuel:               122,
	NsplParserRULE_codecEncode:           124,
	NsplParserRULE_encodeRule:            126,
	NsplParserRULE_fieldEncoding:         128,
	NsplParserRULE_createResource:        130,
	NsplParserRULE_dropResource:          132,
	NsplParserRULE_uploadResource:        134,
	NsplParserRULE_rebindResource:        136,
	NsplParserRULE_rebindUser:            138,
	NsplParserRULE_createVhost:           140,
	NsplParserRULE_withTls:               142,
	NsplParserRULE_createEndpoint:        144,
	NsplParserRULE_requirement:           146,
	NsplParserRULE_signature:             148,
	NsplParserRULE_withSignaling:         150,
	NsplParserRULE_path:                  152,
	NsplParserRULE_createSignaling:       154,
	NsplParserRULE_signalingFormat:       156,
	NsplParserRULE_signalingStep:         158,
	NsplParserRULE_capture:               160,
	NsplParserRULE_failJaq:               162,
	NsplParserRULE_programs:              164,
	NsplParserRULE_createBranch:          166,
	NsplParserRULE_branchLimit:           168,
	NsplParserRULE_createRelay:           170,
	NsplParserRULE_materializedState:     172,
	NsplParserRULE_alterRelay:            174,
	NsplParserRULE_relayOperation:        176,
	NsplParserRULE_createClient:          178,
	NsplParserRULE_clientType:            180,
	NsplParserRULE_mount:                 182,
	NsplParserRULE_createPlacement:       184,
	NsplParserRULE_nodeMembers:           186,
	NsplParserRULE_nodeTargets:           188,
	NsplParserRULE_alterPlacement:        190,
	NsplParserRULE_placementOperation:    192,
	NsplParserRULE_createHashMap:         194,
	NsplParserRULE_lookup:                196,
	NsplParserRULE_createUdf:             198,
	NsplParserRULE_udfArgument:           200,
	NsplParserRULE_createSubscription:    202,
	NsplParserRULE_sampleRate:            204,
	NsplParserRULE_deleteSubscription:    206,
	NsplParserRULE_dropStatement:         208,
	NsplParserRULE_droppedModel:          210,
	NsplParserRULE_showStatement:         212,
	NsplParserRULE_showCreateDomain:      214,
	NsplParserRULE_modelRef:              216,
	NsplParserRULE_describeStatement:     218,
	NsplParserRULE_describedModel:        220,
	NsplParserRULE_branchBindings:        222,
	NsplParserRULE_branchBinding:         224,
	NsplParserRULE_describeTransaction:   226,
	NsplParserRULE_formatSelector:        228,
	NsplParserRULE_cordonNode:            230,
	NsplParserRULE_uncordonNode:          232,
	NsplParserRULE_drainNode:             234,
	NsplParserRULE_dropNode:              236,
	NsplParserRULE_rebalance:             238,
	NsplParserRULE_relocate:              240,
	NsplParserRULE_relocation:            242,
	NsplParserRULE_members:               244,
	NsplParserRULE_preferences:           246,
	NsplParserRULE_member:                248,
	NsplParserRULE_useDomain:             250,
	NsplParserRULE_listDomains:           252,
	NsplParserRULE_begin:                 254,
	NsplParserRULE_commit:                256,
	NsplParserRULE_revert:                258,
	NsplParserRULE_attachTransaction:     260,
	NsplParserRULE_backup:                262,
	NsplParserRULE_restore:               264,
	NsplParserRULE_restoreOptions:        266,
	NsplParserRULE_expr:                  268,
	NsplParserRULE_term:                  270,
	NsplParserRULE_comparison:            272,
	NsplParserRULE_primary:               274,
	NsplParserRULE_literal:               276,
	NsplParserRULE_udfCall:               278,
	NsplParserRULE_call:                  280,
	NsplParserRULE_nestedType:            282,
	NsplParserRULE_functionName:          284,
	NsplParserRULE_arguments:             286,
	NsplParserRULE_array:                 288,
	NsplParserRULE_ifExpr:                290,
	NsplParserRULE_caseExpr:              292,
	NsplParserRULE_caseOperand:           294,
	NsplParserRULE_whenArm:               296,
	NsplParserRULE_fieldRef:              298,
	NsplParserRULE_stateRef:              300,
	NsplParserRULE_fieldName:             302,
	NsplParserRULE_scope:                 304,
	NsplParserRULE_castType:              306,
	NsplParserRULE_ifNotExists:           308,
	NsplParserRULE_ifExists:              310,
	NsplParserRULE_orReplace:             312,
	NsplParserRULE_attachment:            314,
	NsplParserRULE_count:                 316,
	NsplParserRULE_unsigned:              318,
	NsplParserRULE_duration:              320,
	NsplParserRULE_durationUnit:          322,
	NsplParserRULE_byteSize:              324,
	NsplParserRULE_byteUnit:              326,
	NsplParserRULE_externalName:          328,
	NsplParserRULE_literalValue:          330,
	NsplParserRULE_resourceBinding:       332,
	NsplParserRULE_versionSelector:       334,
	NsplParserRULE_hostName:              336,
	NsplParserRULE_hostLabel:             338,
	NsplParserRULE_hostAtom:              340,
	NsplParserRULE_configBlock:           342,
	NsplParserRULE_configEntry:           344,
	NsplParserRULE_configValue:           346,
	NsplParserRULE_inputs:                348,
	NsplParserRULE_input:                 350,
	NsplParserRULE_collect:               352,
	NsplParserRULE_filter:                354,
	NsplParserRULE_whereClause:           356,
	NsplParserRULE_branching:             358,
	NsplParserRULE_stateDependency:       360,
	NsplParserRULE_statePolicy:           362,
	NsplParserRULE_defaultSet:            364,
	NsplParserRULE_construction:          366,
	NsplParserRULE_inherit:               368,
	NsplParserRULE_inheritItem:           370,
	NsplParserRULE_setClause:             372,
	NsplParserRULE_assignment:            374,
	NsplParserRULE_setTarget:             376,
	NsplParserRULE_invokeClause:          378,
	NsplParserRULE_invocation:            380,
	NsplParserRULE_flush:                 382,
	NsplParserRULE_retry:                 384,
	NsplParserRULE_ackTimeout:            386,
	NsplParserRULE_ackWindow:             388,
	NsplParserRULE_parallel:              390,
	NsplParserRULE_messageError:          392,
	NsplParserRULE_errorSet:              394,
	NsplParserRULE_generalError:          396,
	NsplParserRULE_route:                 398,
	NsplParserRULE_into:                  400,
	NsplParserRULE_entryRoute:            402,
	NsplParserRULE_entryBranch:           404,
	NsplParserRULE_branchSet:             406,
	NsplParserRULE_setRoute:              408,
	NsplParserRULE_windowRoute:           410,
	NsplParserRULE_wasmRoute:             412,
	NsplParserRULE_addedRoute:            414,
	NsplParserRULE_addedEntryRoute:       416,
	NsplParserRULE_addedSetRoute:         418,
	NsplParserRULE_createReingestor:      420,
	NsplParserRULE_alterReingestor:       422,
	NsplParserRULE_reingestorOperation:   424,
	NsplParserRULE_nodeOperation:         426,
	NsplParserRULE_inputOperation:        428,
	NsplParserRULE_createJunction:        430,
	NsplParserRULE_unnest:                432,
	NsplParserRULE_unnestedList:          434,
	NsplParserRULE_createDeduplicator:    436,
	NsplParserRULE_deduplicateOn:         438,
	NsplParserRULE_maxTime:               440,
	NsplParserRULE_createReorderer:       442,
	NsplParserRULE_orderBy:               444,
	NsplParserRULE_processorOperation:    446,
	NsplParserRULE_alterJunction:         448,
	NsplParserRULE_alterDeduplicator:     450,
	NsplParserRULE_deduplicatorOperation: 452,
	NsplParserRULE_alterReorderer:        454,
	NsplParserRULE_reordererOperation:    456,
	NsplParserRULE_createWindow:          458,
	NsplParserRULE_windowExtent:          460,
	NsplParserRULE_windowAlignment:       462,
	NsplParserRULE_windowOffset:          464,
	NsplParserRULE_windowLateness:        466,
	NsplParserRULE_windowBounds:          468,
	NsplParserRULE_messageBound:          470,
	NsplParserRULE_durationBound:         472,
	NsplParserRULE_createCorrelator:      474,
	NsplParserRULE_timeoutAction:         476,
	NsplParserRULE_createInferencer:      478,
	NsplParserRULE_tensorInput:           480,
	NsplParserRULE_tensorDeclaration:     482,
	NsplParserRULE_tensorDimension:       484,
	NsplParserRULE_createWasm:            486,
	NsplParserRULE_resetWasm:             488,
	NsplParserRULE_branchValue:           490,
	NsplParserRULE_signedLiteral:         492,
	NsplParserRULE_number:                494,
	NsplParserRULE_createGenerator:       496,
	NsplParserRULE_alterGenerator:        498,
	NsplParserRULE_generatorOperation:    500,
	NsplParserRULE_createIngestor:        502,
	NsplParserRULE_ingestError:           504,
	NsplParserRULE_generalRoute:          506,
	NsplParserRULE_ingestOrigin:          508,
	NsplParserRULE_decoding:              510,
	NsplParserRULE_decodedField:          512,
	NsplParserRULE_fieldOption:           514,
	NsplParserRULE_timestamp:             516,
	NsplParserRULE_ingestSource:          518,
	NsplParserRULE_kafkaSource:           520,
	NsplParserRULE_tombstoneRule:         522,
	NsplParserRULE_kafkaOffset:           524,
	NsplParserRULE_natsSource:            526,
	NsplParserRULE_endpointSource:        528,
	NsplParserRULE_pathSource:            530,
	NsplParserRULE_endpointMode:          532,
	NsplParserRULE_httpSource:            534,
	NsplParserRULE_prometheusSource:      536,
	NsplParserRULE_pulsarSource:          538,
	NsplParserRULE_rabbitmqSource:        540,
	NsplParserRULE_sqsSource:             542,
	NsplParserRULE_redisSource:           544,
	NsplParserRULE_mqttSource:            546,
	NsplParserRULE_zeromqSource:          548,
	NsplParserRULE_websocketsSource:      550,
	NsplParserRULE_syslogSource:          552,
	NsplParserRULE_clientSource:          554,
	NsplParserRULE_instances:             556,
	NsplParserRULE_logMode:               558,
	NsplParserRULE_mqttMode:              560,
	NsplParserRULE_ackParallel:           562,
	NsplParserRULE_batchTimeout:          564,
	NsplParserRULE_ackSequential:         566,
	NsplParserRULE_noAckParallel:         568,
	NsplParserRULE_noAckSequential:       570,
	NsplParserRULE_quiesce:               572,
	NsplParserRULE_quiesceMode:           574,
	NsplParserRULE_ingestorEntity:        576,
	NsplParserRULE_alterIngestor:         578,
	NsplParserRULE_ingestorOperation:     580,
	NsplParserRULE_createEmitter:         582,
	NsplParserRULE_emitTarget:            584,
	NsplParserRULE_emitEncoding:          586,
	NsplParserRULE_codecSink:             588,
	NsplParserRULE_kafkaSink:             590,
	NsplParserRULE_natsSink:              592,
	NsplParserRULE_pulsarSink:            594,
	NsplParserRULE_rabbitmqSink:          596,
	NsplParserRULE_redisSink:             598,
	NsplParserRULE_mqttSink:              600,
	NsplParserRULE_zeromqSink:            602,
	NsplParserRULE_sqsSink:               604,
	NsplParserRULE_fifoGroup:             606,
	NsplParserRULE_sqsSinkMode:           608,
	NsplParserRULE_sqsQueue:              610,
	NsplParserRULE_sentrySink:            612,
	NsplParserRULE_syslogSink:            614,
	NsplParserRULE_noAckMode:             616,
	NsplParserRULE_ackMode:               618,
	NsplParserRULE_brokerMode:            620,
	NsplParserRULE_mqttSinkMode:          622,
	NsplParserRULE_natsSinkMode:          624,
	NsplParserRULE_rowSink:               626,
	NsplParserRULE_clickhouseSink:        628,
	NsplParserRULE_postgresSink:          630,
	NsplParserRULE_mysqlSink:             632,
	NsplParserRULE_mongodbSink:           634,
	NsplParserRULE_icebergSink:           636,
	NsplParserRULE_conflictAction:        638,
	NsplParserRULE_valuesMap:             640,
	NsplParserRULE_valueItem:             642,
	NsplParserRULE_conflictTarget:        644,
	NsplParserRULE_maxBatch:              646,
	NsplParserRULE_commitPolicy:          648,
	NsplParserRULE_httpSink:              650,
	NsplParserRULE_method:                652,
	NsplParserRULE_requestMode:           654,
	NsplParserRULE_clientSink:            656,
	NsplParserRULE_clientBatch:           658,
	NsplParserRULE_alterEmitter:          660,
	NsplParserRULE_emitterOperation:      662,
	NsplParserRULE_anySinkMode:           664,
	NsplParserRULE_word:                  666,
	NsplParserRULE_name:                  668,
	NsplParserRULE_relayName:             670,
	NsplParserRULE_ident:                 672,
	NsplParserRULE_instantWord:           674,
	NsplParserRULE_freshName:             676,
	NsplParserRULE_freshRelay:            678,
	NsplParserRULE_freshField:            680,
	NsplParserRULE_field:                 682,
	NsplParserRULE_schemaRef:             684,
	NsplParserRULE_jsonWireSchemaRef:     686,
	NsplParserRULE_cborWireSchemaRef:     688,
	NsplParserRULE_avroWireSchemaRef:     690,
	NsplParserRULE_codecRef:              692,
	NsplParserRULE_resourceRef:           694,
	NsplParserRULE_clientRef:             696,
	NsplParserRULE_vhostRef:              698,
	NsplParserRULE_endpointRef:           700,
	NsplParserRULE_signalingRef:          702,
	NsplParserRULE_branchRef:             704,
	NsplParserRULE_relayRef:              706,
	NsplParserRULE_ingestorRef:           708,
	NsplParserRULE_reingestorRef:         710,
	NsplParserRULE_junctionRef:           712,
	NsplParserRULE_deduplicatorRef:       714,
	NsplParserRULE_reordererRef:          716,
	NsplParserRULE_windowRef:             718,
	NsplParserRULE_correlatorRef:         720,
	NsplParserRULE_inferencerRef:         722,
	NsplParserRULE_wasmRef:               724,
	NsplParserRULE_generatorRef:          726,
	NsplParserRULE_emitterRef:            728,
	NsplParserRULE_placementRef:          730,
	NsplParserRULE_hashMapRef:            732,
	NsplParserRULE_udfRef:                734,
	NsplParserRULE_nodeMember:            736,
	NsplParserRULE_domainRef:             738,
	NsplParserRULE_userRef:               740,
	NsplParserRULE_tokenRef:              742,
	NsplParserRULE_subscriptionRef:       744,
	NsplParserRULE_nodeRef:               746,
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
	{{390, 390}},                         // 20
	{{249, 249}},                         // 21
	{{199, 199}},                         // 22
	{{389, 389}},                         // 23
	{{241, 241}},                         // 24
	{{272, 272}},                         // 25
	{{178, 178}},                         // 26
	{{358, 358}},                         // 27
	{{253, 253}},                         // 28
	{{361, 361}},                         // 29
	{{96, 96}},                           // 30
	{{354, 354}, {356, 356}, {360, 360}}, // 31
	{{170, 170}},                         // 32
	{{34, 34}},                           // 33
	{{359, 359}},                         // 34
	{{362, 362}},                         // 35
	{{357, 357}},                         // 36
	{{301, 301}},                         // 37
	{{94, 94}},                           // 38
	{{221, 221}},                         // 39
	{{398, 398}},                         // 40
	{{400, 400}},                         // 41
	{{399, 399}},                         // 42
	{{172, 172}},                         // 43
	{{223, 223}},                         // 44
	{{9, 9}},                             // 45
	{{409, 409}},                         // 46
	{{408, 408}},                         // 47
	{{275, 275}},                         // 48
	{{19, 19}, {51, 51}, {82, 83}, {105, 108}, {130, 130}, {243, 243}, {260, 263}}, // 49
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
	{{179, 179}},             // 62
	{{337, 337}},             // 63
	{{9, 9}, {20, 20}, {124, 124}, {166, 168}, {243, 243}}, // 64
	{{304, 304}}, // 65
	{{9, 9}, {20, 20}, {25, 25}, {63, 63}, {76, 76}, {91, 92}, {123, 123}, {142, 142}, {146, 146}, {166, 166}, {201, 201}, {243, 243}}, // 66
	{{130, 130}}, // 67
	{{29, 29}},   // 68
	{{36, 36}},   // 69
	{{29, 29}, {130, 130}, {254, 254}, {287, 288}}, // 70
	{{190, 190}},                         // 71
	{{273, 273}},                         // 72
	{{151, 151}},                         // 73
	{{328, 328}},                         // 74
	{{332, 332}},                         // 75
	{{339, 339}},                         // 76
	{{341, 341}},                         // 77
	{{336, 336}},                         // 78
	{{329, 329}},                         // 79
	{{335, 335}},                         // 80
	{{128, 128}},                         // 81
	{{256, 256}},                         // 82
	{{115, 115}},                         // 83
	{{73, 73}},                           // 84
	{{149, 149}},                         // 85
	{{97, 97}},                           // 86
	{{74, 74}},                           // 87
	{{10, 10}},                           // 88
	{{214, 214}},                         // 89
	{{347, 347}},                         // 90
	{{348, 348}},                         // 91
	{{333, 333}},                         // 92
	{{334, 334}},                         // 93
	{{210, 210}},                         // 94
	{{270, 270}},                         // 95
	{{276, 276}},                         // 96
	{{315, 315}},                         // 97
	{{277, 277}},                         // 98
	{{230, 230}},                         // 99
	{{191, 191}},                         // 100
	{{114, 114}},                         // 101
	{{280, 280}},                         // 102
	{{188, 188}},                         // 103
	{{103, 103}},                         // 104
	{{146, 146}},                         // 105
	{{33, 33}},                           // 106
	{{252, 252}},                         // 107
	{{75, 75}},                           // 108
	{{104, 104}},                         // 109
	{{281, 281}},                         // 110
	{{355, 355}},                         // 111
	{{340, 340}},                         // 112
	{{338, 338}},                         // 113
	{{95, 95}},                           // 114
	{{43, 43}},                           // 115
	{{1, 1}},                             // 116
	{{50, 50}},                           // 117
	{{250, 250}},                         // 118
	{{288, 288}},                         // 119
	{{254, 254}},                         // 120
	{{287, 287}},                         // 121
	{{200, 200}},                         // 122
	{{222, 222}},                         // 123
	{{279, 279}},                         // 124
	{{27, 27}},                           // 125
	{{84, 84}},                           // 126
	{{21, 21}},                           // 127
	{{258, 258}},                         // 128
	{{122, 122}},                         // 129
	{{79, 79}},                           // 130
	{{145, 145}},                         // 131
	{{204, 204}},                         // 132
	{{26, 26}},                           // 133
	{{148, 148}},                         // 134
	{{238, 238}},                         // 135
	{{135, 135}},                         // 136
	{{24, 24}},                           // 137
	{{251, 251}},                         // 138
	{{132, 132}},                         // 139
	{{159, 159}},                         // 140
	{{193, 193}},                         // 141
	{{224, 224}},                         // 142
	{{189, 189}},                         // 143
	{{197, 197}},                         // 144
	{{202, 202}},                         // 145
	{{157, 157}},                         // 146
	{{289, 289}},                         // 147
	{{236, 236}},                         // 148
	{{218, 218}},                         // 149
	{{98, 98}},                           // 150
	{{14, 14}},                           // 151
	{{110, 110}},                         // 152
	{{32, 32}},                           // 153
	{{185, 185}},                         // 154
	{{158, 158}},                         // 155
	{{155, 155}},                         // 156
	{{156, 156}},                         // 157
	{{198, 198}},                         // 158
	{{184, 184}},                         // 159
	{{134, 134}},                         // 160
	{{143, 143}},                         // 161
	{{264, 264}},                         // 162
	{{8, 8}},                             // 163
	{{212, 212}},                         // 164
	{{278, 278}},                         // 165
	{{216, 216}, {367, 367}},             // 166
	{{35, 35}},                           // 167
	{{245, 245}},                         // 168
	{{18, 18}, {66, 66}},                 // 169
	{{16, 16}},                           // 170
	{{219, 219}},                         // 171
	{{56, 56}},                           // 172
	{{116, 116}},                         // 173
	{{131, 131}},                         // 174
	{{54, 54}},                           // 175
	{{284, 284}},                         // 176
	{{72, 72}},                           // 177
	{{203, 203}},                         // 178
	{{206, 206}},                         // 179
	{{48, 48}},                           // 180
	{{100, 100}},                         // 181
	{{229, 229}},                         // 182
	{{365, 365}},                         // 183
	{{239, 239}},                         // 184
	{{331, 331}},                         // 185
	{{183, 183}},                         // 186
	{{265, 265}},                         // 187
	{{364, 364}},                         // 188
	{{363, 363}},                         // 189
	{{58, 58}},                           // 190
	{{319, 319}},                         // 191
	{{292, 292}},                         // 192
	{{282, 282}},                         // 193
	{{406, 406}},                         // 194
	{{330, 330}},                         // 195
	{{309, 309}},                         // 196
	{{130, 130}, {329, 329}},             // 197
	{{45, 45}},                           // 198
	{{161, 161}},                         // 199
	{{267, 267}},                         // 200
	{{64, 64}},                           // 201
	{{366, 366}},                         // 202
	{{318, 318}},                         // 203
	{{308, 308}},                         // 204
	{{112, 112}, {299, 299}},             // 205
	{{313, 313}},                         // 206
	{{271, 271}},                         // 207
	{{139, 139}},                         // 208
	{{62, 62}},                           // 209
	{{17, 17}},                           // 210
	{{40, 40}},                           // 211
	{{213, 213}},                         // 212
	{{291, 291}},                         // 213
	{{321, 321}},                         // 214
	{{311, 311}},                         // 215
	{{322, 322}},                         // 216
	{{323, 323}},                         // 217
	{{298, 298}},                         // 218
	{{84, 84}, {207, 207}, {234, 234}},   // 219
	{{297, 297}},                         // 220
	{{324, 324}},                         // 221
	{{326, 326}},                         // 222
	{{306, 306}},                         // 223
	{{7, 7}},                             // 224
	{{173, 173}},                         // 225
	{{162, 162}, {405, 405}},             // 226
	{{413, 415}},                         // 227
	{{405, 405}, {412, 412}, {418, 418}}, // 228
	{{406, 411}, {416, 417}},             // 229
	{{352, 352}},                         // 230
	{{162, 162}},                         // 231
	{{350, 350}},                         // 232
	{{351, 351}, {353, 353}},             // 233
	{{349, 349}},                         // 234
	{{166, 166}},                         // 235
	{{85, 85}, {166, 166}, {257, 257}, {389, 390}}, // 236
	{{402, 402}}, // 237
	{{413, 413}}, // 238
	{{396, 396}}, // 239
	{{397, 397}}, // 240
	{{111, 111}}, // 241
	{{370, 370}}, // 242
	{{371, 371}}, // 243
	{{372, 372}}, // 244
	{{368, 368}}, // 245
	{{369, 369}}, // 246
	{{404, 404}}, // 247
	{{376, 376}}, // 248
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {373, 375}}, // 249
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {377, 387}},   // 250
	{{81, 81}},                           // 251
	{{207, 207}},                         // 252
	{{12, 12}, {59, 59}},                 // 253
	{{153, 153}, {388, 388}},             // 254
	{{388, 388}},                         // 255
	{{85, 85}, {257, 257}, {389, 390}},   // 256
	{{136, 136}},                         // 257
	{{405, 405}},                         // 258
	{{41, 41}},                           // 259
	{{394, 394}},                         // 260
	{{395, 395}},                         // 261
	{{37, 37}},                           // 262
	{{232, 232}},                         // 263
	{{89, 89}},                           // 264
	{{22, 22}},                           // 265
	{{266, 266}},                         // 266
	{{209, 209}},                         // 267
	{{234, 234}, {279, 279}},             // 268
	{{55, 55}},                           // 269
	{{117, 117}},                         // 270
	{{5, 5}},                             // 271
	{{80, 80}},                           // 272
	{{137, 137}},                         // 273
	{{21, 21}, {151, 151}, {174, 174}},   // 274
	{{127, 127}},                         // 275
	{{93, 93}},                           // 276
	{{69, 69}},                           // 277
	{{113, 113}},                         // 278
	{{211, 211}},                         // 279
	{{15, 15}},                           // 280
	{{2, 2}},                             // 281
	{{226, 226}},                         // 282
	{{176, 176}},                         // 283
	{{77, 77}},                           // 284
	{{112, 112}},                         // 285
	{{141, 141}},                         // 286
	{{99, 99}},                           // 287
	{{112, 112}, {141, 141}},             // 288
	{{126, 126}},                         // 289
	{{3, 3}, {207, 207}},                 // 290
	{{217, 217}},                         // 291
	{{346, 346}},                         // 292
	{{53, 53}},                           // 293
	{{283, 283}},                         // 294
	{{240, 240}},                         // 295
	{{342, 342}},                         // 296
	{{169, 169}},                         // 297
	{{343, 343}},                         // 298
	{{152, 152}},                         // 299
	{{67, 67}},                           // 300
	{{138, 138}},                         // 301
	{{215, 215}},                         // 302
	{{46, 46}},                           // 303
	{{147, 147}},                         // 304
	{{70, 70}, {136, 136}},               // 305
	{{47, 47}},                           // 306
	{{88, 88}},                           // 307
	{{120, 120}},                         // 308
	{{174, 174}},                         // 309
	{{57, 57}},                           // 310
	{{248, 248}},                         // 311
	{{82, 82}, {107, 107}, {243, 243}},   // 312
	{{68, 68}},                           // 313
	{{150, 150}},                         // 314
	{{317, 317}},                         // 315
	{{320, 320}},                         // 316
	{{101, 101}},                         // 317
	{{294, 294}},                         // 318
	{{274, 274}},                         // 319
	{{405, 405}, {412, 412}},             // 320
	{{52, 52}},                           // 321
	{{242, 242}},                         // 322
	{{214, 214}, {347, 348}},             // 323
	{{255, 255}},                         // 324
	{{345, 345}},                         // 325
	{{84, 84}, {234, 234}, {344, 344}},   // 326
	{{44, 44}},                           // 327
	{{102, 102}},                         // 328
	{{244, 244}},                         // 329
	{{196, 196}},                         // 330
	{{78, 78}},                           // 331
	{{195, 195}},                         // 332
	{{192, 192}},                         // 333
	{{30, 30}},                           // 334
	{{227, 227}},                         // 335
	{{181, 181}},                         // 336
	{{194, 194}},                         // 337
	{{31, 31}},                           // 338
	{{165, 165}},                         // 339
	{{314, 314}},                         // 340
	{{327, 327}},                         // 341
	{{295, 295}},                         // 342
	{{310, 310}},                         // 343
	{{305, 305}, {307, 307}},             // 344
	{{316, 316}},                         // 345
	{{290, 290}},                         // 346
	{{132, 132}, {157, 157}, {193, 193}}, // 347
	{{197, 197}, {236, 236}},             // 348
	{{325, 325}},                         // 349
	{{75, 75}, {312, 312}},               // 350
	{{75, 75}, {296, 296}},               // 351
	{{302, 302}},                         // 352
	{{293, 293}},                         // 353
	{{87, 87}},                           // 354
	{{16, 16}, {231, 231}},               // 355
	{{129, 129}},                         // 356
	{{121, 121}},                         // 357
	{{247, 247}},                         // 358
	{{42, 42}},                           // 359
	{{38, 38}},                           // 360
	{{109, 109}},                         // 361
	{{14, 14}, {98, 98}, {218, 218}},     // 362
	{{140, 140}},                         // 363
	{{28, 28}},                           // 364
	{{60, 60}},                           // 365
	{{163, 163}, {269, 269}},             // 366
	{{303, 303}},                         // 367
	{{300, 300}},                         // 368
	{{389, 390}, {394, 419}},             // 369
	{{21, 21}, {151, 151}, {389, 390}, {394, 419}}, // 370
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {368, 372}, {389, 390}, {394, 419}}, // 371
	{{164, 164}, {389, 390}, {394, 419}}, // 372
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 748}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 751}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 781}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 783}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 814}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 825}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 827}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 849}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 854}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 863}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 873}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 875}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 880}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 884}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 894}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 896}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 900}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 902}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 908}}},             // 36 alterUser
	{Rule: 18, Stop: true},                                           // 37 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 914}}},             // 38 dropDomain
	{Rule: 19, Stop: true},                                           // 39 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 920}}},             // 40 dropUser
	{Rule: 20, Stop: true},                                           // 41 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 926}}},             // 42 grant
	{Rule: 21, Stop: true},                                           // 43 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 931}}},             // 44 revoke
	{Rule: 22, Stop: true},                                           // 45 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 936}}},             // 46 scopedRight
	{Rule: 23, Stop: true},                                           // 47 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 943}}},             // 48 showGrants
	{Rule: 24, Stop: true},                                           // 49 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 947}}},             // 50 createToken
	{Rule: 25, Stop: true},                                           // 51 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 956}}},             // 52 dropToken
	{Rule: 26, Stop: true},                                           // 53 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 964}}},             // 54 forUser
	{Rule: 27, Stop: true},                                           // 55 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 967}}},             // 56 createSchema
	{Rule: 28, Stop: true},                                           // 57 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 971}}},             // 58 fieldList
	{Rule: 29, Stop: true},                                           // 59 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 985}}},             // 60 schemaField
	{Rule: 30, Stop: true},                                           // 61 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 998}}},             // 62 fieldModifiers
	{Rule: 31, Stop: true},                                           // 63 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1017}}},            // 64 nervixType
	{Rule: 32, Stop: true},                                           // 65 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1019}}},            // 66 scalarType
	{Rule: 33, Stop: true},                                           // 67 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1021}}},            // 68 dimension
	{Rule: 34, Stop: true},                                           // 69 dimension
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1023}}},            // 70 alterSchema
	{Rule: 35, Stop: true},                                           // 71 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1058}}},            // 72 schemaOperation
	{Rule: 36, Stop: true},                                           // 73 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1060}}},            // 74 createWireSchema
	{Rule: 37, Stop: true},                                           // 75 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1099}}},            // 76 wireMode
	{Rule: 38, Stop: true},                                           // 77 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1102}}},            // 78 jsonField
	{Rule: 39, Stop: true},                                           // 79 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1114}}},            // 80 fieldPlace
	{Rule: 40, Stop: true},                                           // 81 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1116}}},            // 82 jsonType
	{Rule: 41, Stop: true},                                           // 83 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1118}}},            // 84 avroField
	{Rule: 42, Stop: true},                                           // 85 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1126}}},            // 86 named
	{Rule: 43, Stop: true},                                           // 87 named
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1129}}},            // 88 avroType
	{Rule: 44, Stop: true},                                           // 89 avroType
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1131}}},            // 90 alterWireSchema
	{Rule: 45, Stop: true},                                           // 91 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1187}}},            // 92 jsonWireOperation
	{Rule: 46, Stop: true},                                           // 93 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1200}}},            // 94 avroWireOperation
	{Rule: 47, Stop: true},                                           // 95 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1223}}},            // 96 wireOperation
	{Rule: 48, Stop: true},                                           // 97 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1225}}},            // 98 createCodec
	{Rule: 49, Stop: true},                                           // 99 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1237}}},            // 100 jsonCodec
	{Rule: 50, Stop: true},                                           // 101 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1247}}},            // 102 cborCodec
	{Rule: 51, Stop: true},                                           // 103 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1257}}},            // 104 avroCodec
	{Rule: 52, Stop: true},                                           // 105 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1267}}},            // 106 jaqCodec
	{Rule: 53, Stop: true},                                           // 107 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1275}}},            // 108 protobufCodec
	{Rule: 54, Stop: true},                                           // 109 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1288}}},            // 110 syslogCodec
	{Rule: 55, Stop: true},                                           // 111 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1293}}},            // 112 textCodec
	{Rule: 56, Stop: true},                                           // 113 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1311}}},            // 114 textFormat
	{Rule: 57, Stop: true},                                           // 115 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1313}}},            // 116 codecJaq
	{Rule: 58, Stop: true},                                           // 117 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1326}}},            // 118 onIngestion
	{Rule: 59, Stop: true},                                           // 119 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1330}}},            // 120 onEmitting
	{Rule: 60, Stop: true},                                           // 121 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1334}}},            // 122 jaqFuel
	{Rule: 61, Stop: true},                                           // 123 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1338}}},            // 124 codecEncode
	{Rule: 62, Stop: true},                                           // 125 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1350}}},            // 126 encodeRule
	{Rule: 63, Stop: true},                                           // 127 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1360}}},            // 128 fieldEncoding
	{Rule: 64, Stop: true},                                           // 129 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1362}}},            // 130 createResource
	{Rule: 65, Stop: true},                                           // 131 createResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1365}}},            // 132 dropResource
	{Rule: 66, Stop: true},                                           // 133 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1371}}},            // 134 uploadResource
	{Rule: 67, Stop: true},                                           // 135 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1377}}},            // 136 rebindResource
	{Rule: 68, Stop: true},                                           // 137 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1410}}},            // 138 rebindUser
	{Rule: 69, Stop: true},                                           // 139 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1412}}},            // 140 createVhost
	{Rule: 70, Stop: true},                                           // 141 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1425}}},            // 142 withTls
	{Rule: 71, Stop: true},                                           // 143 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1431}}},            // 144 createEndpoint
	{Rule: 72, Stop: true},                                           // 145 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1448}}},            // 146 requirement
	{Rule: 73, Stop: true},                                           // 147 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1466}}},            // 148 signature
	{Rule: 74, Stop: true},                                           // 149 signature
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1472}}},            // 150 withSignaling
	{Rule: 75, Stop: true},                                           // 151 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1477}}},            // 152 path
	{Rule: 76, Stop: true},                                           // 153 path
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1479}}},            // 154 createSignaling
	{Rule: 77, Stop: true},                                           // 155 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1518}}},            // 156 signalingFormat
	{Rule: 78, Stop: true},                                           // 157 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1536}}},            // 158 signalingStep
	{Rule: 79, Stop: true},                                           // 159 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1538}}},            // 160 capture
	{Rule: 80, Stop: true},                                           // 161 capture
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1541}}},            // 162 failJaq
	{Rule: 81, Stop: true},                                           // 163 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1545}}},            // 164 programs
	{Rule: 82, Stop: true},                                           // 165 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1553}}},            // 166 createBranch
	{Rule: 83, Stop: true},                                           // 167 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1565}}},            // 168 branchLimit
	{Rule: 84, Stop: true},                                           // 169 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1571}}},            // 170 createRelay
	{Rule: 85, Stop: true},                                           // 171 createRelay
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1588}}},            // 172 materializedState
	{Rule: 86, Stop: true},                                           // 173 materializedState
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1595}}},            // 174 alterRelay
	{Rule: 87, Stop: true},                                           // 175 alterRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1622}}},            // 176 relayOperation
	{Rule: 88, Stop: true},                                           // 177 relayOperation
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1624}}},            // 178 createClient
	{Rule: 89, Stop: true},                                           // 179 createClient
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1657}}},            // 180 clientType
	{Rule: 90, Stop: true},                                           // 181 clientType
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1659}}},            // 182 mount
	{Rule: 91, Stop: true},                                           // 183 mount
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1664}}},            // 184 createPlacement
	{Rule: 92, Stop: true},                                           // 185 createPlacement
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1675}}},            // 186 nodeMembers
	{Rule: 93, Stop: true},                                           // 187 nodeMembers
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1683}}},            // 188 nodeTargets
	{Rule: 94, Stop: true},                                           // 189 nodeTargets
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1691}}},            // 190 alterPlacement
	{Rule: 95, Stop: true},                                           // 191 alterPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1718}}},            // 192 placementOperation
	{Rule: 96, Stop: true},                                           // 193 placementOperation
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1720}}},            // 194 createHashMap
	{Rule: 97, Stop: true},                                           // 195 createHashMap
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1731}}},            // 196 lookup
	{Rule: 98, Stop: true},                                           // 197 lookup
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1786}}},            // 198 createUdf
	{Rule: 99, Stop: true},                                           // 199 createUdf
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1788}}},           // 200 udfArgument
	{Rule: 100, Stop: true},                                          // 201 udfArgument
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1793}}},           // 202 createSubscription
	{Rule: 101, Stop: true},                                          // 203 createSubscription
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1806}}},           // 204 sampleRate
	{Rule: 102, Stop: true},                                          // 205 sampleRate
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1811}}},           // 206 deleteSubscription
	{Rule: 103, Stop: true},                                          // 207 deleteSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1815}}},           // 208 dropStatement
	{Rule: 104, Stop: true},                                          // 209 dropStatement
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1965}}},           // 210 droppedModel
	{Rule: 105, Stop: true},                                          // 211 droppedModel
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1967}}},           // 212 showStatement
	{Rule: 106, Stop: true},                                          // 213 showStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1987}}},           // 214 showCreateDomain
	{Rule: 107, Stop: true},                                          // 215 showCreateDomain
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2055}}},           // 216 modelRef
	{Rule: 108, Stop: true},                                          // 217 modelRef
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2057}}},           // 218 describeStatement
	{Rule: 109, Stop: true},                                          // 219 describeStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2117}}},           // 220 describedModel
	{Rule: 110, Stop: true},                                          // 221 describedModel
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2119}}},           // 222 branchBindings
	{Rule: 111, Stop: true},                                          // 223 branchBindings
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2133}}},           // 224 branchBinding
	{Rule: 112, Stop: true},                                          // 225 branchBinding
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2137}}},           // 226 describeTransaction
	{Rule: 113, Stop: true},                                          // 227 describeTransaction
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2148}}},           // 228 formatSelector
	{Rule: 114, Stop: true},                                          // 229 formatSelector
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2151}}},           // 230 cordonNode
	{Rule: 115, Stop: true},                                          // 231 cordonNode
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2155}}},           // 232 uncordonNode
	{Rule: 116, Stop: true},                                          // 233 uncordonNode
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2159}}},           // 234 drainNode
	{Rule: 117, Stop: true},                                          // 235 drainNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2163}}},           // 236 dropNode
	{Rule: 118, Stop: true},                                          // 237 dropNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2169}}},           // 238 rebalance
	{Rule: 119, Stop: true},                                          // 239 rebalance
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2174}}},           // 240 relocate
	{Rule: 120, Stop: true},                                          // 241 relocate
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2183}}},           // 242 relocation
	{Rule: 121, Stop: true},                                          // 243 relocation
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2201}}},           // 244 members
	{Rule: 122, Stop: true},                                          // 245 members
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2209}}},           // 246 preferences
	{Rule: 123, Stop: true},                                          // 247 preferences
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2241}}},           // 248 member
	{Rule: 124, Stop: true},                                          // 249 member
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2243}}},           // 250 useDomain
	{Rule: 125, Stop: true},                                          // 251 useDomain
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2246}}},           // 252 listDomains
	{Rule: 126, Stop: true},                                          // 253 listDomains
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2249}}},           // 254 begin
	{Rule: 127, Stop: true},                                          // 255 begin
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2251}}},           // 256 commit
	{Rule: 128, Stop: true},                                          // 257 commit
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2253}}},           // 258 revert
	{Rule: 129, Stop: true},                                          // 259 revert
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2255}}},           // 260 attachTransaction
	{Rule: 130, Stop: true},                                          // 261 attachTransaction
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2259}}},           // 262 backup
	{Rule: 131, Stop: true},                                          // 263 backup
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2309}}},           // 264 restore
	{Rule: 132, Stop: true},                                          // 265 restore
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2313}}},           // 266 restoreOptions
	{Rule: 133, Stop: true},                                          // 267 restoreOptions
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2322}}},           // 268 expr
	{Rule: 134, Stop: true},                                          // 269 expr
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2342}}},           // 270 term
	{Rule: 135, Stop: true},                                          // 271 term
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2410}}},           // 272 comparison
	{Rule: 136, Stop: true},                                          // 273 comparison
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2423}}},           // 274 primary
	{Rule: 137, Stop: true},                                          // 275 primary
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2425}}},           // 276 literal
	{Rule: 138, Stop: true},                                          // 277 literal
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2427}}},           // 278 udfCall
	{Rule: 139, Stop: true},                                          // 279 udfCall
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2434}}},           // 280 call
	{Rule: 140, Stop: true},                                          // 281 call
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2463}}},           // 282 nestedType
	{Rule: 141, Stop: true},                                          // 283 nestedType
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2465}}},           // 284 functionName
	{Rule: 142, Stop: true},                                          // 285 functionName
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2478}}},           // 286 arguments
	{Rule: 143, Stop: true},                                          // 287 arguments
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2480}}},           // 288 array
	{Rule: 144, Stop: true},                                          // 289 array
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2494}}},           // 290 ifExpr
	{Rule: 145, Stop: true},                                          // 291 ifExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2502}}},           // 292 caseExpr
	{Rule: 146, Stop: true},                                          // 293 caseExpr
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2517}}},           // 294 caseOperand
	{Rule: 147, Stop: true},                                          // 295 caseOperand
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2519}}},           // 296 whenArm
	{Rule: 148, Stop: true},                                          // 297 whenArm
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2530}}},           // 298 fieldRef
	{Rule: 149, Stop: true},                                          // 299 fieldRef
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2532}}},           // 300 stateRef
	{Rule: 150, Stop: true},                                          // 301 stateRef
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2538}}},           // 302 fieldName
	{Rule: 151, Stop: true},                                          // 303 fieldName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2540}}},           // 304 scope
	{Rule: 152, Stop: true},                                          // 305 scope
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2542}}},           // 306 castType
	{Rule: 153, Stop: true},                                          // 307 castType
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2544}}},           // 308 ifNotExists
	{Rule: 154, Stop: true},                                          // 309 ifNotExists
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2548}}},           // 310 ifExists
	{Rule: 155, Stop: true},                                          // 311 ifExists
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2551}}},           // 312 orReplace
	{Rule: 156, Stop: true},                                          // 313 orReplace
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2554}}},           // 314 attachment
	{Rule: 157, Stop: true},                                          // 315 attachment
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2556}}},           // 316 count
	{Rule: 158, Stop: true},                                          // 317 count
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2558}}},           // 318 unsigned
	{Rule: 159, Stop: true},                                          // 319 unsigned
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2560}}},           // 320 duration
	{Rule: 160, Stop: true},                                          // 321 duration
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2563}}},           // 322 durationUnit
	{Rule: 161, Stop: true},                                          // 323 durationUnit
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2565}}},           // 324 byteSize
	{Rule: 162, Stop: true},                                          // 325 byteSize
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2568}}},           // 326 byteUnit
	{Rule: 163, Stop: true},                                          // 327 byteUnit
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2572}}},           // 328 externalName
	{Rule: 164, Stop: true},                                          // 329 externalName
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2574}}},           // 330 literalValue
	{Rule: 165, Stop: true},                                          // 331 literalValue
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2576}}},           // 332 resourceBinding
	{Rule: 166, Stop: true},                                          // 333 resourceBinding
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2581}}},           // 334 versionSelector
	{Rule: 167, Stop: true},                                          // 335 versionSelector
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2596}}},           // 336 hostName
	{Rule: 168, Stop: true},                                          // 337 hostName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2598}}},           // 338 hostLabel
	{Rule: 169, Stop: true},                                          // 339 hostLabel
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2615}}},           // 340 hostAtom
	{Rule: 170, Stop: true},                                          // 341 hostAtom
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2617}}},           // 342 configBlock
	{Rule: 171, Stop: true},                                          // 343 configBlock
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2634}}},           // 344 configEntry
	{Rule: 172, Stop: true},                                          // 345 configEntry
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2641}}},           // 346 configValue
	{Rule: 173, Stop: true},                                          // 347 configValue
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2643}}},           // 348 inputs
	{Rule: 174, Stop: true},                                          // 349 inputs
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2654}}},           // 350 input
	{Rule: 175, Stop: true},                                          // 351 input
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2658}}},           // 352 collect
	{Rule: 176, Stop: true},                                          // 353 collect
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2667}}},           // 354 filter
	{Rule: 177, Stop: true},                                          // 355 filter
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2670}}},           // 356 whereClause
	{Rule: 178, Stop: true},                                          // 357 whereClause
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2677}}},           // 358 branching
	{Rule: 179, Stop: true},                                          // 359 branching
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2679}}},           // 360 stateDependency
	{Rule: 180, Stop: true},                                          // 361 stateDependency
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2702}}},           // 362 statePolicy
	{Rule: 181, Stop: true},                                          // 363 statePolicy
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2706}}},           // 364 defaultSet
	{Rule: 182, Stop: true},                                          // 365 defaultSet
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2712}}},           // 366 construction
	{Rule: 183, Stop: true},                                          // 367 construction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2723}}},           // 368 inherit
	{Rule: 184, Stop: true},                                          // 369 inherit
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2746}}},           // 370 inheritItem
	{Rule: 185, Stop: true},                                          // 371 inheritItem
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2751}}},           // 372 setClause
	{Rule: 186, Stop: true},                                          // 373 setClause
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2760}}},           // 374 assignment
	{Rule: 187, Stop: true},                                          // 375 assignment
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2768}}},           // 376 setTarget
	{Rule: 188, Stop: true},                                          // 377 setTarget
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2770}}},           // 378 invokeClause
	{Rule: 189, Stop: true},                                          // 379 invokeClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2779}}},           // 380 invocation
	{Rule: 190, Stop: true},                                          // 381 invocation
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2784}}},           // 382 flush
	{Rule: 191, Stop: true},                                          // 383 flush
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2795}}},           // 384 retry
	{Rule: 192, Stop: true},                                          // 385 retry
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2802}}},           // 386 ackTimeout
	{Rule: 193, Stop: true},                                          // 387 ackTimeout
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2808}}},           // 388 ackWindow
	{Rule: 194, Stop: true},                                          // 389 ackWindow
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2810}}},           // 390 parallel
	{Rule: 195, Stop: true},                                          // 391 parallel
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2815}}},           // 392 messageError
	{Rule: 196, Stop: true},                                          // 393 messageError
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2834}}},           // 394 errorSet
	{Rule: 197, Stop: true},                                          // 395 errorSet
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2838}}},           // 396 generalError
	{Rule: 198, Stop: true},                                          // 397 generalError
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2846}}},           // 398 route
	{Rule: 199, Stop: true},                                          // 399 route
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2855}}},           // 400 into
	{Rule: 200, Stop: true},                                          // 401 into
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2863}}},           // 402 entryRoute
	{Rule: 201, Stop: true},                                          // 403 entryRoute
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2890}}},           // 404 entryBranch
	{Rule: 202, Stop: true},                                          // 405 entryBranch
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2896}}},           // 406 branchSet
	{Rule: 203, Stop: true},                                          // 407 branchSet
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2904}}},           // 408 setRoute
	{Rule: 204, Stop: true},                                          // 409 setRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2919}}},           // 410 windowRoute
	{Rule: 205, Stop: true},                                          // 411 windowRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2928}}},           // 412 wasmRoute
	{Rule: 206, Stop: true},                                          // 413 wasmRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2939}}},           // 414 addedRoute
	{Rule: 207, Stop: true},                                          // 415 addedRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2948}}},           // 416 addedEntryRoute
	{Rule: 208, Stop: true},                                          // 417 addedEntryRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2960}}},           // 418 addedSetRoute
	{Rule: 209, Stop: true},                                          // 419 addedSetRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2972}}},           // 420 createReingestor
	{Rule: 210, Stop: true},                                          // 421 createReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2990}}},           // 422 alterReingestor
	{Rule: 211, Stop: true},                                          // 423 alterReingestor
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3004}}},           // 424 reingestorOperation
	{Rule: 212, Stop: true},                                          // 425 reingestorOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3034}}},           // 426 nodeOperation
	{Rule: 213, Stop: true},                                          // 427 nodeOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3060}}},           // 428 inputOperation
	{Rule: 214, Stop: true},                                          // 429 inputOperation
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3062}}},           // 430 createJunction
	{Rule: 215, Stop: true},                                          // 431 createJunction
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3086}}},           // 432 unnest
	{Rule: 216, Stop: true},                                          // 433 unnest
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3095}}},           // 434 unnestedList
	{Rule: 217, Stop: true},                                          // 435 unnestedList
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3100}}},           // 436 createDeduplicator
	{Rule: 218, Stop: true},                                          // 437 createDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3123}}},           // 438 deduplicateOn
	{Rule: 219, Stop: true},                                          // 439 deduplicateOn
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3133}}},           // 440 maxTime
	{Rule: 220, Stop: true},                                          // 441 maxTime
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3137}}},           // 442 createReorderer
	{Rule: 221, Stop: true},                                          // 443 createReorderer
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3160}}},           // 444 orderBy
	{Rule: 222, Stop: true},                                          // 445 orderBy
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3175}}},           // 446 processorOperation
	{Rule: 223, Stop: true},                                          // 447 processorOperation
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3177}}},           // 448 alterJunction
	{Rule: 224, Stop: true},                                          // 449 alterJunction
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3187}}},           // 450 alterDeduplicator
	{Rule: 225, Stop: true},                                          // 451 alterDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3202}}},           // 452 deduplicatorOperation
	{Rule: 226, Stop: true},                                          // 453 deduplicatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3204}}},           // 454 alterReorderer
	{Rule: 227, Stop: true},                                          // 455 alterReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3219}}},           // 456 reordererOperation
	{Rule: 228, Stop: true},                                          // 457 reordererOperation
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3221}}},           // 458 createWindow
	{Rule: 229, Stop: true},                                          // 459 createWindow
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3244}}},           // 460 windowExtent
	{Rule: 230, Stop: true},                                          // 461 windowExtent
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3251}}},           // 462 windowAlignment
	{Rule: 231, Stop: true},                                          // 463 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3258}}},           // 464 windowOffset
	{Rule: 232, Stop: true},                                          // 465 windowOffset
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3261}}},           // 466 windowLateness
	{Rule: 233, Stop: true},                                          // 467 windowLateness
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3272}}},           // 468 windowBounds
	{Rule: 234, Stop: true},                                          // 469 windowBounds
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3274}}},           // 470 messageBound
	{Rule: 235, Stop: true},                                          // 471 messageBound
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3277}}},           // 472 durationBound
	{Rule: 236, Stop: true},                                          // 473 durationBound
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3280}}},           // 474 createCorrelator
	{Rule: 237, Stop: true},                                          // 475 createCorrelator
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3317}}},           // 476 timeoutAction
	{Rule: 238, Stop: true},                                          // 477 timeoutAction
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3319}}},           // 478 createInferencer
	{Rule: 239, Stop: true},                                          // 479 createInferencer
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3373}}},           // 480 tensorInput
	{Rule: 240, Stop: true},                                          // 481 tensorInput
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3377}}},           // 482 tensorDeclaration
	{Rule: 241, Stop: true},                                          // 483 tensorDeclaration
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3399}}},           // 484 tensorDimension
	{Rule: 242, Stop: true},                                          // 485 tensorDimension
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3401}}},           // 486 createWasm
	{Rule: 243, Stop: true},                                          // 487 createWasm
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3445}}},           // 488 resetWasm
	{Rule: 244, Stop: true},                                          // 489 resetWasm
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3474}}},           // 490 branchValue
	{Rule: 245, Stop: true},                                          // 491 branchValue
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3481}}},           // 492 signedLiteral
	{Rule: 246, Stop: true},                                          // 493 signedLiteral
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3483}}},           // 494 number
	{Rule: 247, Stop: true},                                          // 495 number
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3485}}},           // 496 createGenerator
	{Rule: 248, Stop: true},                                          // 497 createGenerator
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3501}}},           // 498 alterGenerator
	{Rule: 249, Stop: true},                                          // 499 alterGenerator
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3527}}},           // 500 generatorOperation
	{Rule: 250, Stop: true},                                          // 501 generatorOperation
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3530}}},           // 502 createIngestor
	{Rule: 251, Stop: true},                                          // 503 createIngestor
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3550}}},           // 504 ingestError
	{Rule: 252, Stop: true},                                          // 505 ingestError
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3558}}},           // 506 generalRoute
	{Rule: 253, Stop: true},                                          // 507 generalRoute
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3585}}},           // 508 ingestOrigin
	{Rule: 254, Stop: true},                                          // 509 ingestOrigin
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3587}}},           // 510 decoding
	{Rule: 255, Stop: true},                                          // 511 decoding
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3610}}},           // 512 decodedField
	{Rule: 256, Stop: true},                                          // 513 decodedField
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3623}}},           // 514 fieldOption
	{Rule: 257, Stop: true},                                          // 515 fieldOption
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3625}}},           // 516 timestamp
	{Rule: 258, Stop: true},                                          // 517 timestamp
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3644}}},           // 518 ingestSource
	{Rule: 259, Stop: true},                                          // 519 ingestSource
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3646}}},           // 520 kafkaSource
	{Rule: 260, Stop: true},                                          // 521 kafkaSource
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3663}}},           // 522 tombstoneRule
	{Rule: 261, Stop: true},                                          // 523 tombstoneRule
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3671}}},           // 524 kafkaOffset
	{Rule: 262, Stop: true},                                          // 525 kafkaOffset
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3673}}},           // 526 natsSource
	{Rule: 263, Stop: true},                                          // 527 natsSource
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3687}}},           // 528 endpointSource
	{Rule: 264, Stop: true},                                          // 529 endpointSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3693}}},           // 530 pathSource
	{Rule: 265, Stop: true},                                          // 531 pathSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3714}}},           // 532 endpointMode
	{Rule: 266, Stop: true},                                          // 533 endpointMode
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3716}}},           // 534 httpSource
	{Rule: 267, Stop: true},                                          // 535 httpSource
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3721}}},           // 536 prometheusSource
	{Rule: 268, Stop: true},                                          // 537 prometheusSource
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3728}}},           // 538 pulsarSource
	{Rule: 269, Stop: true},                                          // 539 pulsarSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3741}}},           // 540 rabbitmqSource
	{Rule: 270, Stop: true},                                          // 541 rabbitmqSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3752}}},           // 542 sqsSource
	{Rule: 271, Stop: true},                                          // 543 sqsSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3763}}},           // 544 redisSource
	{Rule: 272, Stop: true},                                          // 545 redisSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3772}}},           // 546 mqttSource
	{Rule: 273, Stop: true},                                          // 547 mqttSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3801}}},           // 548 zeromqSource
	{Rule: 274, Stop: true},                                          // 549 zeromqSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3807}}},           // 550 websocketsSource
	{Rule: 275, Stop: true},                                          // 551 websocketsSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3813}}},           // 552 syslogSource
	{Rule: 276, Stop: true},                                          // 553 syslogSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3819}}},           // 554 clientSource
	{Rule: 277, Stop: true},                                          // 555 clientSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3826}}},           // 556 instances
	{Rule: 278, Stop: true},                                          // 557 instances
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3832}}},           // 558 logMode
	{Rule: 279, Stop: true},                                          // 559 logMode
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3836}}},           // 560 mqttMode
	{Rule: 280, Stop: true},                                          // 561 mqttMode
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3838}}},           // 562 ackParallel
	{Rule: 281, Stop: true},                                          // 563 ackParallel
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3851}}},           // 564 batchTimeout
	{Rule: 282, Stop: true},                                          // 565 batchTimeout
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3855}}},           // 566 ackSequential
	{Rule: 283, Stop: true},                                          // 567 ackSequential
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3863}}},           // 568 noAckParallel
	{Rule: 284, Stop: true},                                          // 569 noAckParallel
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3866}}},           // 570 noAckSequential
	{Rule: 285, Stop: true},                                          // 571 noAckSequential
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3869}}},           // 572 quiesce
	{Rule: 286, Stop: true},                                          // 573 quiesce
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3889}}},           // 574 quiesceMode
	{Rule: 287, Stop: true},                                          // 575 quiesceMode
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3910}}},           // 576 ingestorEntity
	{Rule: 288, Stop: true},                                          // 577 ingestorEntity
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3913}}},           // 578 alterIngestor
	{Rule: 289, Stop: true},                                          // 579 alterIngestor
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3963}}},           // 580 ingestorOperation
	{Rule: 290, Stop: true},                                          // 581 ingestorOperation
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3965}}},           // 582 createEmitter
	{Rule: 291, Stop: true},                                          // 583 createEmitter
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4012}}},           // 584 emitTarget
	{Rule: 292, Stop: true},                                          // 585 emitTarget
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4014}}},           // 586 emitEncoding
	{Rule: 293, Stop: true},                                          // 587 emitEncoding
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4030}}},           // 588 codecSink
	{Rule: 294, Stop: true},                                          // 589 codecSink
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4032}}},           // 590 kafkaSink
	{Rule: 295, Stop: true},                                          // 591 kafkaSink
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4040}}},           // 592 natsSink
	{Rule: 296, Stop: true},                                          // 593 natsSink
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4047}}},           // 594 pulsarSink
	{Rule: 297, Stop: true},                                          // 595 pulsarSink
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4055}}},           // 596 rabbitmqSink
	{Rule: 298, Stop: true},                                          // 597 rabbitmqSink
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4063}}},           // 598 redisSink
	{Rule: 299, Stop: true},                                          // 599 redisSink
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4072}}},           // 600 mqttSink
	{Rule: 300, Stop: true},                                          // 601 mqttSink
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4080}}},           // 602 zeromqSink
	{Rule: 301, Stop: true},                                          // 603 zeromqSink
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4086}}},           // 604 sqsSink
	{Rule: 302, Stop: true},                                          // 605 sqsSink
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4096}}},           // 606 fifoGroup
	{Rule: 303, Stop: true},                                          // 607 fifoGroup
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4103}}},           // 608 sqsSinkMode
	{Rule: 304, Stop: true},                                          // 609 sqsSinkMode
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4120}}},           // 610 sqsQueue
	{Rule: 305, Stop: true},                                          // 611 sqsQueue
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4122}}},           // 612 sentrySink
	{Rule: 306, Stop: true},                                          // 613 sentrySink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4128}}},           // 614 syslogSink
	{Rule: 307, Stop: true},                                          // 615 syslogSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4134}}},           // 616 noAckMode
	{Rule: 308, Stop: true},                                          // 617 noAckMode
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4138}}},           // 618 ackMode
	{Rule: 309, Stop: true},                                          // 619 ackMode
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4150}}},           // 620 brokerMode
	{Rule: 310, Stop: true},                                          // 621 brokerMode
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4152}}},           // 622 mqttSinkMode
	{Rule: 311, Stop: true},                                          // 623 mqttSinkMode
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4161}}},           // 624 natsSinkMode
	{Rule: 312, Stop: true},                                          // 625 natsSinkMode
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4168}}},           // 626 rowSink
	{Rule: 313, Stop: true},                                          // 627 rowSink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4170}}},           // 628 clickhouseSink
	{Rule: 314, Stop: true},                                          // 629 clickhouseSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4182}}},           // 630 postgresSink
	{Rule: 315, Stop: true},                                          // 631 postgresSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4202}}},           // 632 mysqlSink
	{Rule: 316, Stop: true},                                          // 633 mysqlSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4219}}},           // 634 mongodbSink
	{Rule: 317, Stop: true},                                          // 635 mongodbSink
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4238}}},           // 636 icebergSink
	{Rule: 318, Stop: true},                                          // 637 icebergSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4253}}},           // 638 conflictAction
	{Rule: 319, Stop: true},                                          // 639 conflictAction
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4256}}},           // 640 valuesMap
	{Rule: 320, Stop: true},                                          // 641 valuesMap
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4271}}},           // 642 valueItem
	{Rule: 321, Stop: true},                                          // 643 valueItem
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4275}}},           // 644 conflictTarget
	{Rule: 322, Stop: true},                                          // 645 conflictTarget
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4289}}},           // 646 maxBatch
	{Rule: 323, Stop: true},                                          // 647 maxBatch
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4294}}},           // 648 commitPolicy
	{Rule: 324, Stop: true},                                          // 649 commitPolicy
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4301}}},           // 650 httpSink
	{Rule: 325, Stop: true},                                          // 651 httpSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4312}}},           // 652 method
	{Rule: 326, Stop: true},                                          // 653 method
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4315}}},           // 654 requestMode
	{Rule: 327, Stop: true},                                          // 655 requestMode
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4319}}},           // 656 clientSink
	{Rule: 328, Stop: true},                                          // 657 clientSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4326}}},           // 658 clientBatch
	{Rule: 329, Stop: true},                                          // 659 clientBatch
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4334}}},           // 660 alterEmitter
	{Rule: 330, Stop: true},                                          // 661 alterEmitter
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4376}}},           // 662 emitterOperation
	{Rule: 331, Stop: true},                                          // 663 emitterOperation
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4383}}},           // 664 anySinkMode
	{Rule: 332, Stop: true},                                          // 665 anySinkMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4385}}},           // 666 word
	{Rule: 333, Stop: true},                                          // 667 word
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4387}}},           // 668 name
	{Rule: 334, Stop: true},                                          // 669 name
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4389}}},           // 670 relayName
	{Rule: 335, Stop: true},                                          // 671 relayName
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4391}}},           // 672 ident
	{Rule: 336, Stop: true},                                          // 673 ident
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4393}}},           // 674 instantWord
	{Rule: 337, Stop: true},                                          // 675 instantWord
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4395}}},           // 676 freshName
	{Rule: 338, Stop: true},                                          // 677 freshName
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4397}}},           // 678 freshRelay
	{Rule: 339, Stop: true},                                          // 679 freshRelay
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4399}}},           // 680 freshField
	{Rule: 340, Stop: true},                                          // 681 freshField
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4401}}},           // 682 field
	{Rule: 341, Stop: true},                                          // 683 field
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4403}}},           // 684 schemaRef
	{Rule: 342, Stop: true},                                          // 685 schemaRef
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4405}}},           // 686 jsonWireSchemaRef
	{Rule: 343, Stop: true},                                          // 687 jsonWireSchemaRef
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4407}}},           // 688 cborWireSchemaRef
	{Rule: 344, Stop: true},                                          // 689 cborWireSchemaRef
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4409}}},           // 690 avroWireSchemaRef
	{Rule: 345, Stop: true},                                          // 691 avroWireSchemaRef
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4411}}},           // 692 codecRef
	{Rule: 346, Stop: true},                                          // 693 codecRef
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4413}}},           // 694 resourceRef
	{Rule: 347, Stop: true},                                          // 695 resourceRef
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4415}}},           // 696 clientRef
	{Rule: 348, Stop: true},                                          // 697 clientRef
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4417}}},           // 698 vhostRef
	{Rule: 349, Stop: true},                                          // 699 vhostRef
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4419}}},           // 700 endpointRef
	{Rule: 350, Stop: true},                                          // 701 endpointRef
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4421}}},           // 702 signalingRef
	{Rule: 351, Stop: true},                                          // 703 signalingRef
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4423}}},           // 704 branchRef
	{Rule: 352, Stop: true},                                          // 705 branchRef
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4425}}},           // 706 relayRef
	{Rule: 353, Stop: true},                                          // 707 relayRef
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4427}}},           // 708 ingestorRef
	{Rule: 354, Stop: true},                                          // 709 ingestorRef
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4429}}},           // 710 reingestorRef
	{Rule: 355, Stop: true},                                          // 711 reingestorRef
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4431}}},           // 712 junctionRef
	{Rule: 356, Stop: true},                                          // 713 junctionRef
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4433}}},           // 714 deduplicatorRef
	{Rule: 357, Stop: true},                                          // 715 deduplicatorRef
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4435}}},           // 716 reordererRef
	{Rule: 358, Stop: true},                                          // 717 reordererRef
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4437}}},           // 718 windowRef
	{Rule: 359, Stop: true},                                          // 719 windowRef
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4439}}},           // 720 correlatorRef
	{Rule: 360, Stop: true},                                          // 721 correlatorRef
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4441}}},           // 722 inferencerRef
	{Rule: 361, Stop: true},                                          // 723 inferencerRef
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4443}}},           // 724 wasmRef
	{Rule: 362, Stop: true},                                          // 725 wasmRef
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4445}}},           // 726 generatorRef
	{Rule: 363, Stop: true},                                          // 727 generatorRef
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4447}}},           // 728 emitterRef
	{Rule: 364, Stop: true},                                          // 729 emitterRef
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4449}}},           // 730 placementRef
	{Rule: 365, Stop: true},                                          // 731 placementRef
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4451}}},           // 732 hashMapRef
	{Rule: 366, Stop: true},                                          // 733 hashMapRef
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4453}}},           // 734 udfRef
	{Rule: 367, Stop: true},                                          // 735 udfRef
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4455}}},           // 736 nodeMember
	{Rule: 368, Stop: true},                                          // 737 nodeMember
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4457}}},           // 738 domainRef
	{Rule: 369, Stop: true},                                          // 739 domainRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4459}}},           // 740 userRef
	{Rule: 370, Stop: true},                                          // 741 userRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4461}}},           // 742 tokenRef
	{Rule: 371, Stop: true},                                          // 743 tokenRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4463}}},           // 744 subscriptionRef
	{Rule: 372, Stop: true},                                          // 745 subscriptionRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4465}}},           // 746 nodeRef
	{Rule: 373, Stop: true},                                          // 747 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 749, Callee: 2}}},   // 748 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 750, Set: 0}}},    // 749 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 750 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 752, Callee: 134}}}, // 751 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 753, Set: 0}}},    // 752 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 753 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 3}}},   // 754 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 6}}},   // 755 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 104}}}, // 756 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 106}}}, // 757 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 109}}}, // 758 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 12}}},  // 759 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 16}}},  // 760 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 125}}}, // 761 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 126}}}, // 762 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 127}}}, // 763 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 128}}}, // 764 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 129}}}, // 765 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 103}}}, // 766 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 130}}}, // 767 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 67}}},  // 768 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 68}}},  // 769 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 244}}}, // 770 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 98}}},  // 771 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 115}}}, // 772 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 116}}}, // 773 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 117}}}, // 774 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 120}}}, // 775 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 119}}}, // 776 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 131}}}, // 777 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 132}}}, // 778 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 21}}},  // 779 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 782, Callee: 22}}},  // 780 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 754}, {Kind: Step, Target: 755}, {Kind: Step, Target: 756}, {Kind: Step, Target: 757}, {Kind: Step, Target: 758}, {Kind: Step, Target: 759}, {Kind: Step, Target: 760}, {Kind: Step, Target: 761}, {Kind: Step, Target: 762}, {Kind: Step, Target: 763}, {Kind: Step, Target: 764}, {Kind: Step, Target: 765}, {Kind: Step, Target: 766}, {Kind: Step, Target: 767}, {Kind: Step, Target: 768}, {Kind: Step, Target: 769}, {Kind: Step, Target: 770}, {Kind: Step, Target: 771}, {Kind: Step, Target: 772}, {Kind: Step, Target: 773}, {Kind: Step, Target: 774}, {Kind: Step, Target: 775}, {Kind: Step, Target: 776}, {Kind: Step, Target: 777}, {Kind: Step, Target: 778}, {Kind: Step, Target: 779}, {Kind: Step, Target: 780}}}, // 781 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 782 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 791, Set: 1}}},                                             // 783 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 787, Callee: 154}}},                                          // 784 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 787, Callee: 156}}},                                          // 785 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 784}, {Kind: Step, Target: 785}, {Kind: Step, Target: 787}}}, // 786 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 788}}},                                                       // 787 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 792, Callee: 4}}},                                            // 788 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 792, Callee: 101}}},                                          // 789 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 792, Callee: 25}}},                                           // 790 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 786}, {Kind: Step, Target: 789}, {Kind: Step, Target: 790}}}, // 791 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 792 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 815, Callee: 7}}},                                            // 793 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 815, Callee: 17}}},                                           // 794 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 815, Callee: 28}}},                                           // 795 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 815, Callee: 37}}},                                           // 796 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 815, Callee: 49}}},                                           // 797 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 815, Callee: 89}}},                                           // 798 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 815, Callee: 70}}},                                           // 799 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 815, Callee: 72}}},                                           // 800 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 815, Callee: 77}}},                                           // 801 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 815, Callee: 83}}},                                           // 802 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 815, Callee: 85}}},                                           // 803 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 815, Callee: 251}}},                                          // 804 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 807, Callee: 157}}},                                          // 805 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 805}, {Kind: Step, Target: 807}}},                            // 806 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 808}}},                                                       // 807 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 815, Callee: 5}}},                                            // 808 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 815, Callee: 248}}},                                          // 809 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 815, Callee: 65}}},                                           // 810 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 815, Callee: 92}}},                                           // 811 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 815, Callee: 97}}},                                           // 812 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 815, Callee: 99}}},                                           // 813 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 793}, {Kind: Step, Target: 794}, {Kind: Step, Target: 795}, {Kind: Step, Target: 796}, {Kind: Step, Target: 797}, {Kind: Step, Target: 798}, {Kind: Step, Target: 799}, {Kind: Step, Target: 800}, {Kind: Step, Target: 801}, {Kind: Step, Target: 802}, {Kind: Step, Target: 803}, {Kind: Step, Target: 804}, {Kind: Step, Target: 806}, {Kind: Step, Target: 809}, {Kind: Step, Target: 810}, {Kind: Step, Target: 811}, {Kind: Step, Target: 812}, {Kind: Step, Target: 813}}}, // 814 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 815 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 826, Callee: 210}}}, // 816 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 826, Callee: 215}}}, // 817 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 826, Callee: 218}}}, // 818 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 826, Callee: 221}}}, // 819 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 826, Callee: 229}}}, // 820 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 826, Callee: 237}}}, // 821 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 826, Callee: 239}}}, // 822 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 826, Callee: 243}}}, // 823 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 826, Callee: 291}}}, // 824 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 816}, {Kind: Step, Target: 817}, {Kind: Step, Target: 818}, {Kind: Step, Target: 819}, {Kind: Step, Target: 820}, {Kind: Step, Target: 821}, {Kind: Step, Target: 822}, {Kind: Step, Target: 823}, {Kind: Step, Target: 824}}}, // 825 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 826 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 841, Set: 2}}},    // 827 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 842, Callee: 11}}},  // 828 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 842, Callee: 35}}},  // 829 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 842, Callee: 45}}},  // 830 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 842, Callee: 87}}},  // 831 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 842, Callee: 289}}}, // 832 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 842, Callee: 211}}}, // 833 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 842, Callee: 224}}}, // 834 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 842, Callee: 225}}}, // 835 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 842, Callee: 227}}}, // 836 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 842, Callee: 249}}}, // 837 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 842, Callee: 330}}}, // 838 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 842, Callee: 95}}},  // 839 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 842, Callee: 18}}},  // 840 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 828}, {Kind: Step, Target: 829}, {Kind: Step, Target: 830}, {Kind: Step, Target: 831}, {Kind: Step, Target: 832}, {Kind: Step, Target: 833}, {Kind: Step, Target: 834}, {Kind: Step, Target: 835}, {Kind: Step, Target: 836}, {Kind: Step, Target: 837}, {Kind: Step, Target: 838}, {Kind: Step, Target: 839}, {Kind: Step, Target: 840}}}, // 841 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 842 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 845, Set: 3}}},                                                                             // 843 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 843}, {Kind: Step, Target: 845}}},                                                            // 844 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 846}}},                                                                                       // 845 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 847, Set: 4}}},                                                                             // 846 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 850, Callee: 338}}},                                                                          // 847 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 850, Callee: 8}}},                                                                            // 848 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 844}, {Kind: Step, Target: 848}}},                                                            // 849 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 852}}},                                                                                       // 850 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 853, Callee: 9}}},                                                                            // 851 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 851}, {Kind: Step, Target: 853}}},                                                            // 852 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 853 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 855, Set: 5}}},                                                                             // 854 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 856, Set: 4}}},                                                                             // 855 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 857, Callee: 338}}},                                                                          // 856 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 858, Set: 6}}},                                                                             // 857 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 859, Set: 7}}},                                                                             // 858 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 860, Callee: 160}}},                                                                          // 859 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 861, Set: 8}}},                                                                             // 860 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 862, Callee: 160}}},                                                                          // 861 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 862 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 864, Set: 9}}},                                                                             // 863 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 865, Callee: 10}}},                                                                           // 864 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 865 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 867, Set: 10}}},                                                                           // 866 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 874, Set: 11}}},                                                                           // 867 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 869, Set: 12}}},                                                                           // 868 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 874, Set: 11}}},                                                                           // 869 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 874, Set: 13}}},                                                                           // 870 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 872, Set: 14}}},                                                                           // 871 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 874, Set: 15}}},                                                                           // 872 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 866}, {Kind: Step, Target: 868}, {Kind: Step, Target: 870}, {Kind: Step, Target: 871}}},     // 873 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 874 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 876, Set: 4}}},                                                                            // 875 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 877, Set: 16}}},                                                                           // 876 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 878, Set: 9}}},                                                                            // 877 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 879, Callee: 10}}},                                                                          // 878 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 879 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 882, Set: 17}}},                                                                           // 880 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 883, Callee: 13}}},                                                                          // 881 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 881}, {Kind: Step, Target: 883}}},                                                           // 882 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 883 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 887, Set: 18}}},                                                                           // 884 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 888, Set: 19}}},                                                                           // 885 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 888, Callee: 14}}},                                                                          // 886 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 885}, {Kind: Step, Target: 886}}},                                                           // 887 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 890}}},                                                                                      // 888 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 891, Callee: 15}}},                                                                          // 889 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 889}, {Kind: Step, Target: 891}}},                                                           // 890 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 891 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 895, Set: 20}}},                                                                           // 892 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 895, Callee: 337}}},                                                                         // 893 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 892}, {Kind: Step, Target: 893}}},                                                           // 894 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 895 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 897, Set: 21}}},                                                                           // 896 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 898, Set: 22}}},                                                                           // 897 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 899, Set: 23}}},                                                                           // 898 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 899 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 901, Set: 24}}},                                                                           // 900 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 901 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 903, Set: 25}}},                                                                           // 902 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 904, Callee: 338}}},                                                                         // 903 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 905, Set: 6}}},                                                                            // 904 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 906, Set: 26}}},                                                                           // 905 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 907, Set: 20}}},                                                                           // 906 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 907 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 909, Set: 25}}},                                                                           // 908 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 910, Callee: 370}}},                                                                         // 909 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 911, Set: 16}}},                                                                           // 910 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 912, Set: 26}}},                                                                           // 911 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 913, Set: 20}}},                                                                           // 912 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 913 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 916, Set: 4}}},                                                                            // 914 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 917, Callee: 155}}},                                                                         // 915 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 915}, {Kind: Step, Target: 917}}},                                                           // 916 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 918}}},                                                                                      // 917 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 919, Callee: 369}}},                                                                         // 918 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 919 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 922, Set: 25}}},                                                                           // 920 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 923, Callee: 155}}},                                                                         // 921 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 921}, {Kind: Step, Target: 923}}},                                                           // 922 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 924}}},                                                                                      // 923 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 925, Callee: 370}}},                                                                         // 924 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 925 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 927, Set: 27}}},                                                                           // 926 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 928, Callee: 23}}},                                                                          // 927 grant
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 929, Set: 28}}},                                                                           // 928 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 930, Callee: 370}}},                                                                         // 929 grant
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 930 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 932, Set: 29}}},                                                                           // 931 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 933, Callee: 23}}},                                                                          // 932 revoke
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 934, Set: 30}}},                                                                           // 933 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 935, Callee: 370}}},                                                                         // 934 revoke
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 935 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 937, Set: 31}}},                                                                           // 936 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 941, Set: 32}}},                                                                           // 937 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 942, Set: 33}}},                                                                           // 938 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 940, Set: 4}}},                                                                            // 939 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 942, Callee: 369}}},                                                                         // 940 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 938}, {Kind: Step, Target: 939}}},                                                           // 941 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 942 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 945, Set: 34}}},                                                                           // 943 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 946, Callee: 27}}},                                                                          // 944 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 944}, {Kind: Step, Target: 946}}},                                                           // 945 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 946 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 948, Set: 35}}},                                                                           // 947 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 950, Callee: 338}}},                                                                         // 948 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 951, Callee: 27}}},                                                                          // 949 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 949}, {Kind: Step, Target: 951}}},                                                           // 950 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 952}}},                                                                                      // 951 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 953, Set: 36}}},                                                                           // 952 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 954, Set: 37}}},                                                                           // 953 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 955, Callee: 160}}},                                                                         // 954 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 955 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 958, Set: 35}}},                                                                           // 956 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 959, Callee: 155}}},                                                                         // 957 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 957}, {Kind: Step, Target: 959}}},                                                           // 958 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 960}}},                                                                                      // 959 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 962, Callee: 371}}},                                                                         // 960 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 963, Callee: 27}}},                                                                          // 961 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 961}, {Kind: Step, Target: 963}}},                                                           // 962 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 963 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 965, Set: 38}}},                                                                           // 964 forUser
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 966, Callee: 370}}},                                                                         // 965 forUser
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 966 forUser
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 968, Set: 39}}},                                                                           // 967 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 969, Callee: 338}}},                                                                         // 968 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 970, Callee: 29}}},                                                                          // 969 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 970 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 972, Set: 40}}},                                                                           // 971 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 977, Callee: 30}}},                                                                          // 972 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 974, Set: 41}}},                                                                           // 973 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 976, Callee: 30}}},                                                                          // 974 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 973}}},                                                                                      // 975 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 979}}},                                                                                      // 976 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 975}, {Kind: Step, Target: 978}}},                                                           // 977 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 981}}},                                                                                      // 978 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 977}}},                                                                                      // 979 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 982, Set: 41}}},                                                                           // 980 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 980}, {Kind: Step, Target: 982}}},                                                           // 981 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 983}}},                                                                                      // 982 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 984, Set: 42}}},                                                                           // 983 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 984 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 986, Callee: 340}}},                                                                         // 985 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 987, Callee: 32}}},                                                                          // 986 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 988, Callee: 31}}},                                                                          // 987 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 988 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 991, Set: 43}}},                                                                           // 989 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 992, Set: 44}}},                                                                           // 990 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 990}, {Kind: Step, Target: 992}}},                                                           // 991 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 999}}},                                                                                      // 992 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 995, Set: 44}}},                                                                           // 993 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 996, Set: 43}}},                                                                           // 994 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 994}, {Kind: Step, Target: 996}}},                                                           // 995 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 999}}},                                                                                      // 996 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 999}}},                                                                                      // 997 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 989}, {Kind: Step, Target: 993}, {Kind: Step, Target: 997}}},                                // 998 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 999 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1018, Callee: 33}}},                                                                         // 1000 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1002, Set: 45}}},                                                                          // 1001 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1003, Set: 46}}},                                                                          // 1002 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1006, Callee: 32}}},                                                                         // 1003 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1005, Set: 41}}},                                                                          // 1004 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1007, Callee: 34}}},                                                                         // 1005 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1004}}},                                                                                     // 1006 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1008}}},                                                                                     // 1007 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1006}, {Kind: Step, Target: 1009}}},                                                         // 1008 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1010}}},                                                                                     // 1009 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1011, Set: 47}}},                                                                          // 1010 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1018}}},                                                                                     // 1011 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1013, Set: 48}}},                                                                          // 1012 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1014, Set: 46}}},                                                                          // 1013 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1015, Callee: 32}}},                                                                         // 1014 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1016, Set: 47}}},                                                                          // 1015 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1018}}},                                                                                     // 1016 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1000}, {Kind: Step, Target: 1001}, {Kind: Step, Target: 1012}}},                             // 1017 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 1018 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1020, Set: 49}}},                                                                          // 1019 scalarType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1020 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1022, Set: 23}}},                                                                          // 1021 dimension
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1022 dimension
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1024, Set: 39}}},                                                                          // 1023 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1025, Callee: 342}}},                                                                        // 1024 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1030, Callee: 36}}},                                                                         // 1025 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1027, Set: 41}}},                                                                          // 1026 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1029, Callee: 36}}},                                                                         // 1027 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1026}}},                                                                                     // 1028 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1032}}},                                                                                     // 1029 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1028}, {Kind: Step, Target: 1031}}},                                                         // 1030 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1034}}},                                                                                     // 1031 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1030}}},                                                                                     // 1032 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1035, Set: 41}}},                                                                          // 1033 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1033}, {Kind: Step, Target: 1035}}},                                                         // 1034 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1035 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1037, Set: 50}}},                                                                          // 1036 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1038, Set: 51}}},                                                                          // 1037 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1059, Callee: 30}}},                                                                         // 1038 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1040, Set: 52}}},                                                                          // 1039 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1041, Set: 51}}},                                                                          // 1040 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1059, Callee: 341}}},                                                                        // 1041 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1043, Set: 53}}},                                                                          // 1042 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1044, Set: 51}}},                                                                          // 1043 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1045, Callee: 341}}},                                                                        // 1044 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1046, Set: 28}}},                                                                          // 1045 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1047, Callee: 340}}},                                                                        // 1046 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1059}}},                                                                                     // 1047 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1049, Set: 2}}},                                                                           // 1048 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1050, Set: 51}}},                                                                          // 1049 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1056, Callee: 341}}},                                                                        // 1050 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1052, Set: 16}}},                                                                          // 1051 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1053, Set: 54}}},                                                                          // 1052 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1057, Callee: 32}}},                                                                         // 1053 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1055, Set: 55}}},                                                                          // 1054 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1057, Set: 56}}},                                                                          // 1055 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1051}, {Kind: Step, Target: 1054}}},                                                         // 1056 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1059}}},                                                                                     // 1057 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1036}, {Kind: Step, Target: 1039}, {Kind: Step, Target: 1042}, {Kind: Step, Target: 1048}}}, // 1058 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1059 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1097, Set: 57}}},                                                                          // 1060 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1062, Set: 58}}},                                                                          // 1061 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1063, Set: 39}}},                                                                          // 1062 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1064, Callee: 338}}},                                                                        // 1063 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1065, Callee: 38}}},                                                                         // 1064 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1066, Set: 40}}},                                                                          // 1065 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1071, Callee: 39}}},                                                                         // 1066 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1068, Set: 41}}},                                                                          // 1067 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1070, Callee: 39}}},                                                                         // 1068 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1067}}},                                                                                     // 1069 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1073}}},                                                                                     // 1070 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1069}, {Kind: Step, Target: 1072}}},                                                         // 1071 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1075}}},                                                                                     // 1072 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1071}}},                                                                                     // 1073 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1076, Set: 41}}},                                                                          // 1074 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1074}, {Kind: Step, Target: 1076}}},                                                         // 1075 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1077}}},                                                                                     // 1076 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1078, Set: 42}}},                                                                          // 1077 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1098}}},                                                                                     // 1078 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1080, Set: 59}}},                                                                          // 1079 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1081, Set: 39}}},                                                                          // 1080 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1082, Callee: 338}}},                                                                        // 1081 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1083, Callee: 38}}},                                                                         // 1082 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1084, Set: 40}}},                                                                          // 1083 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1089, Callee: 42}}},                                                                         // 1084 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1086, Set: 41}}},                                                                          // 1085 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1088, Callee: 42}}},                                                                         // 1086 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1085}}},                                                                                     // 1087 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1091}}},                                                                                     // 1088 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1087}, {Kind: Step, Target: 1090}}},                                                         // 1089 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1093}}},                                                                                     // 1090 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1089}}},                                                                                     // 1091 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1094, Set: 41}}},                                                                          // 1092 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1092}, {Kind: Step, Target: 1094}}},                                                         // 1093 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1095}}},                                                                                     // 1094 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1096, Set: 42}}},                                                                          // 1095 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1098}}},                                                                                     // 1096 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1061}, {Kind: Step, Target: 1079}}},                                                         // 1097 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1098 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1100, Set: 60}}},                                                                          // 1099 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1101, Set: 61}}},                                                                          // 1100 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1101 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1103, Callee: 340}}},                                                                        // 1102 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1105, Callee: 41}}},                                                                         // 1103 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1106, Set: 43}}},                                                                          // 1104 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1104}, {Kind: Step, Target: 1106}}},                                                         // 1105 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1108}}},                                                                                     // 1106 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1109, Callee: 40}}},                                                                         // 1107 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1107}, {Kind: Step, Target: 1109}}},                                                         // 1108 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1109 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1115, Callee: 43}}},                                                                         // 1110 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1112, Set: 62}}},                                                                          // 1111 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1115, Set: 20}}},                                                                          // 1112 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1115, Set: 63}}},                                                                          // 1113 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1110}, {Kind: Step, Target: 1111}, {Kind: Step, Target: 1113}}},                             // 1114 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1115 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1117, Set: 64}}},                                                                          // 1116 jsonType
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1117 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1119, Callee: 340}}},                                                                        // 1118 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1121, Callee: 44}}},                                                                         // 1119 avroField
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1122, Set: 43}}},                                                                          // 1120 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1120}, {Kind: Step, Target: 1122}}},                                                         // 1121 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1124}}},                                                                                     // 1122 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1125, Callee: 43}}},                                                                         // 1123 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1123}, {Kind: Step, Target: 1125}}},                                                         // 1124 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1125 avroField
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1127, Set: 65}}},                                                                          // 1126 named
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1128, Set: 20}}},                                                                          // 1127 named
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1128 named
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1130, Set: 66}}},                                                                          // 1129 avroType
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1130 avroType
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1174, Set: 57}}},                                                                          // 1131 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1133, Set: 67}}},                                                                          // 1132 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1134, Set: 39}}},                                                                          // 1133 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1135, Callee: 343}}},                                                                        // 1134 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1140, Callee: 46}}},                                                                         // 1135 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1137, Set: 41}}},                                                                          // 1136 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1139, Callee: 46}}},                                                                         // 1137 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1136}}},                                                                                     // 1138 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1142}}},                                                                                     // 1139 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1138}, {Kind: Step, Target: 1141}}},                                                         // 1140 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1144}}},                                                                                     // 1141 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1140}}},                                                                                     // 1142 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1145, Set: 41}}},                                                                          // 1143 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1143}, {Kind: Step, Target: 1145}}},                                                         // 1144 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1175}}},                                                                                     // 1145 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1147, Set: 68}}},                                                                          // 1146 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1148, Set: 39}}},                                                                          // 1147 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1149, Callee: 344}}},                                                                        // 1148 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1154, Callee: 46}}},                                                                         // 1149 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1151, Set: 41}}},                                                                          // 1150 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1153, Callee: 46}}},                                                                         // 1151 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1150}}},                                                                                     // 1152 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1156}}},                                                                                     // 1153 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1152}, {Kind: Step, Target: 1155}}},                                                         // 1154 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1158}}},                                                                                     // 1155 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1154}}},                                                                                     // 1156 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1159, Set: 41}}},                                                                          // 1157 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1157}, {Kind: Step, Target: 1159}}},                                                         // 1158 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1175}}},                                                                                     // 1159 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1161, Set: 59}}},                                                                          // 1160 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1162, Set: 39}}},                                                                          // 1161 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1163, Callee: 345}}},                                                                        // 1162 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1168, Callee: 47}}},                                                                         // 1163 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1165, Set: 41}}},                                                                          // 1164 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1167, Callee: 47}}},                                                                         // 1165 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1164}}},                                                                                     // 1166 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1170}}},                                                                                     // 1167 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1166}, {Kind: Step, Target: 1169}}},                                                         // 1168 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1172}}},                                                                                     // 1169 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1168}}},                                                                                     // 1170 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1173, Set: 41}}},                                                                          // 1171 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1171}, {Kind: Step, Target: 1173}}},                                                         // 1172 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1175}}},                                                                                     // 1173 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1132}, {Kind: Step, Target: 1146}, {Kind: Step, Target: 1160}}},                             // 1174 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1175 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1188, Callee: 48}}},                                                                         // 1176 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1178, Set: 50}}},                                                                          // 1177 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1179, Set: 51}}},                                                                          // 1178 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1188, Callee: 39}}},                                                                         // 1179 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1181, Set: 2}}},                                                                           // 1180 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1182, Set: 51}}},                                                                          // 1181 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1183, Callee: 341}}},                                                                        // 1182 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1184, Set: 16}}},                                                                          // 1183 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1185, Set: 54}}},                                                                          // 1184 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1186, Callee: 41}}},                                                                         // 1185 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1188}}},                                                                                     // 1186 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1176}, {Kind: Step, Target: 1177}, {Kind: Step, Target: 1180}}},                             // 1187 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1188 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1201, Callee: 48}}},                                                                         // 1189 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1191, Set: 50}}},                                                                          // 1190 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1192, Set: 51}}},                                                                          // 1191 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1201, Callee: 42}}},                                                                         // 1192 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1194, Set: 2}}},                                                                           // 1193 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1195, Set: 51}}},                                                                          // 1194 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1196, Callee: 341}}},                                                                        // 1195 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1197, Set: 16}}},                                                                          // 1196 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1198, Set: 54}}},                                                                          // 1197 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1199, Callee: 44}}},                                                                         // 1198 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1201}}},                                                                                     // 1199 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1189}, {Kind: Step, Target: 1190}, {Kind: Step, Target: 1193}}},                             // 1200 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                                                                                       // 1201 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1224, Callee: 38}}},                                                                         // 1202 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1204, Set: 52}}},                                                                          // 1203 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1205, Set: 51}}},                                                                          // 1204 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1224, Callee: 341}}},                                                                        // 1205 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1207, Set: 53}}},                                                                          // 1206 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1208, Set: 51}}},                                                                          // 1207 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1209, Callee: 341}}},                                                                        // 1208 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1210, Set: 28}}},                                                                          // 1209 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1211, Callee: 340}}},                                                                        // 1210 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1224}}},                                                                                     // 1211 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1213, Set: 2}}},                                                                           // 1212 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1214, Set: 51}}},                                                                          // 1213 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1221, Callee: 341}}},                                                                        // 1214 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1216, Set: 55}}},                                                                          // 1215 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1222, Set: 43}}},                                                                          // 1216 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1218, Set: 16}}},                                                                          // 1217 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1222, Callee: 43}}},                                                                         // 1218 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1220, Set: 52}}},                                                                          // 1219 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1222, Set: 65}}},                                                                          // 1220 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1215}, {Kind: Step, Target: 1217}, {Kind: Step, Target: 1219}}},                             // 1221 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1224}}},                                                                                     // 1222 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1202}, {Kind: Step, Target: 1203}, {Kind: Step, Target: 1206}, {Kind: Step, Target: 1212}}}, // 1223 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                                                                                       // 1224 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1226, Set: 69}}},                                                                          // 1225 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1227, Callee: 338}}},                                                                        // 1226 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1235, Set: 30}}},                                                                          // 1227 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1236, Callee: 50}}},                                                                         // 1228 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1236, Callee: 51}}},                                                                         // 1229 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1236, Callee: 52}}},                                                                         // 1230 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1236, Callee: 53}}},                                                                         // 1231 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1236, Callee: 54}}},                                                                         // 1232 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1236, Callee: 55}}},                                                                         // 1233 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1236, Callee: 56}}},                                                                         // 1234 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1228}, {Kind: Step, Target: 1229}, {Kind: Step, Target: 1230}, {Kind: Step, Target: 1231}, {Kind: Step, Target: 1232}, {Kind: Step, Target: 1233}, {Kind: Step, Target: 1234}}}, // 1235 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                                                           // 1236 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1238, Set: 57}}},                                              // 1237 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1239, Set: 67}}},                                              // 1238 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1240, Set: 39}}},                                              // 1239 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1241, Callee: 343}}},                                            // 1240 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1242, Set: 28}}},                                              // 1241 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1243, Set: 39}}},                                              // 1242 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1245, Callee: 342}}},                                            // 1243 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1246, Callee: 62}}},                                             // 1244 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1244}, {Kind: Step, Target: 1246}}},                             // 1245 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                                                          // 1246 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1248, Set: 57}}},                                              // 1247 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1249, Set: 68}}},                                              // 1248 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1250, Set: 39}}},                                              // 1249 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1251, Callee: 344}}},                                            // 1250 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1252, Set: 28}}},                                              // 1251 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1253, Set: 39}}},                                              // 1252 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1255, Callee: 342}}},                                            // 1253 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1256, Callee: 62}}},                                             // 1254 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1254}, {Kind: Step, Target: 1256}}},                             // 1255 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                                                          // 1256 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1258, Set: 57}}},                                              // 1257 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1259, Set: 59}}},                                              // 1258 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1260, Set: 39}}},                                              // 1259 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1261, Callee: 345}}},                                            // 1260 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1262, Set: 28}}},                                              // 1261 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1263, Set: 39}}},                                              // 1262 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1265, Callee: 342}}},                                            // 1263 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1266, Callee: 62}}},                                             // 1264 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1264}, {Kind: Step, Target: 1266}}},                             // 1265 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                                                          // 1266 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1268, Set: 70}}},                                              // 1267 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1269, Set: 28}}},                                              // 1268 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1270, Set: 39}}},                                              // 1269 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1271, Callee: 342}}},                                            // 1270 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1273, Callee: 58}}},                                             // 1271 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1274, Callee: 62}}},                                             // 1272 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1272}, {Kind: Step, Target: 1274}}},                             // 1273 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                                                          // 1274 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1276, Set: 71}}},                                              // 1275 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1277, Set: 72}}},                                              // 1276 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1278, Callee: 166}}},                                            // 1277 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1279, Callee: 171}}},                                            // 1278 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1280, Set: 73}}},                                              // 1279 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1281, Set: 20}}},                                              // 1280 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1282, Set: 28}}},                                              // 1281 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1283, Set: 39}}},                                              // 1282 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1284, Callee: 342}}},                                            // 1283 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1286, Callee: 58}}},                                             // 1284 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1287, Callee: 62}}},                                             // 1285 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1285}, {Kind: Step, Target: 1287}}},                             // 1286 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                                                          // 1287 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1289, Set: 74}}},                                              // 1288 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1290, Set: 28}}},                                              // 1289 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1291, Set: 39}}},                                              // 1290 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1292, Callee: 342}}},                                            // 1291 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                                                          // 1292 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1294, Callee: 57}}},                                             // 1293 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1295, Set: 28}}},                                              // 1294 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1296, Set: 39}}},                                              // 1295 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1298, Callee: 342}}},                                            // 1296 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1299, Callee: 62}}},                                             // 1297 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1297}, {Kind: Step, Target: 1299}}},                             // 1298 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                                                          // 1299 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1303, Set: 75}}},                                              // 1300 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1302, Set: 76}}},                                              // 1301 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1304, Set: 20}}},                                              // 1302 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1301}, {Kind: Step, Target: 1304}}},                             // 1303 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1307}}},                                                         // 1304 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1306, Set: 77}}},                                              // 1305 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1308, Set: 78}}},                                              // 1306 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1305}, {Kind: Step, Target: 1308}}},                             // 1307 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1312}}},                                                         // 1308 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1312, Set: 79}}},                                              // 1309 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1312, Set: 80}}},                                              // 1310 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1300}, {Kind: Step, Target: 1309}, {Kind: Step, Target: 1310}}}, // 1311 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                                                          // 1312 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1314, Set: 6}}},                                               // 1313 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1315, Set: 81}}},                                              // 1314 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1321, Set: 82}}},                                              // 1315 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1318, Callee: 59}}},                                             // 1316 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1319, Callee: 60}}},                                             // 1317 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1317}, {Kind: Step, Target: 1319}}},                             // 1318 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1322}}},                                                         // 1319 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1322, Callee: 60}}},                                             // 1320 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1316}, {Kind: Step, Target: 1320}}},                             // 1321 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1324}}},                                                         // 1322 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1325, Callee: 61}}},                                             // 1323 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1323}, {Kind: Step, Target: 1325}}},                             // 1324 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                                                          // 1325 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1327, Set: 32}}},                                              // 1326 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1328, Set: 83}}},                                              // 1327 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1329, Set: 20}}},                                              // 1328 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                                                          // 1329 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1331, Set: 32}}},                                              // 1330 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1332, Set: 84}}},                                              // 1331 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1333, Set: 20}}},                                              // 1332 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                                                          // 1333 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1335, Set: 85}}},                                              // 1334 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1336, Set: 86}}},                                              // 1335 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1337, Callee: 158}}},                                            // 1336 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                                                          // 1337 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1339, Set: 87}}},                                              // 1338 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1344, Callee: 63}}},                                             // 1339 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1341, Set: 41}}},                                              // 1340 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1343, Callee: 63}}},                                             // 1341 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1340}}},                                                         // 1342 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1346}}},                                                         // 1343 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1342}, {Kind: Step, Target: 1345}}},                             // 1344 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1348}}},                                                         // 1345 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1344}}},                                                         // 1346 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1349, Set: 41}}},                                              // 1347 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1347}, {Kind: Step, Target: 1349}}},                             // 1348 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                                                          // 1349 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1351, Callee: 341}}},                                            // 1350 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1352, Set: 88}}},                                              // 1351 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1353, Callee: 64}}},                                             // 1352 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                                                          // 1353 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1361, Set: 89}}},                                              // 1354 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1361, Set: 90}}},                                              // 1355 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1361, Set: 91}}},                                              // 1356 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1361, Set: 92}}},                                              // 1357 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1359, Set: 93}}},                                              // 1358 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1361, Callee: 159}}},                                            // 1359 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1354}, {Kind: Step, Target: 1355}, {Kind: Step, Target: 1356}, {Kind: Step, Target: 1357}, {Kind: Step, Target: 1358}}}, // 1360 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1361 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1363, Set: 94}}},                  // 1362 createResource
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1364, Callee: 338}}},                // 1363 createResource
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1364 createResource
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1367, Set: 94}}},                  // 1365 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1368, Callee: 155}}},                // 1366 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1366}, {Kind: Step, Target: 1368}}}, // 1367 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1369}}},                             // 1368 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1370, Callee: 347}}},                // 1369 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1370 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1372, Set: 95}}},                  // 1371 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1373, Set: 94}}},                  // 1372 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1374, Callee: 347}}},                // 1373 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1375, Set: 96}}},                  // 1374 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1376, Set: 20}}},                  // 1375 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1376 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1378, Set: 97}}},                  // 1377 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1379, Set: 94}}},                  // 1378 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1380, Callee: 347}}},                // 1379 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1381, Set: 28}}},                  // 1380 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1391, Callee: 167}}},                // 1381 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1383, Set: 38}}},                  // 1382 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1388, Callee: 69}}},                 // 1383 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1385, Set: 41}}},                  // 1384 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1387, Callee: 69}}},                 // 1385 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1384}}},                             // 1386 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1390}}},                             // 1387 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1386}, {Kind: Step, Target: 1389}}}, // 1388 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1392}}},                             // 1389 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1388}}},                             // 1390 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1382}, {Kind: Step, Target: 1392}}}, // 1391 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1392 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1394, Set: 98}}},                  // 1393 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1411, Callee: 349}}},                // 1394 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1396, Set: 69}}},                  // 1395 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1411, Callee: 346}}},                // 1396 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1398, Set: 99}}},                  // 1397 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1399, Set: 100}}},                 // 1398 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1411, Callee: 351}}},                // 1399 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1401, Set: 101}}},                 // 1400 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1411, Callee: 361}}},                // 1401 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1403, Set: 102}}},                 // 1402 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1404, Set: 103}}},                 // 1403 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1411, Callee: 362}}},                // 1404 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1406, Set: 104}}},                 // 1405 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1407, Set: 105}}},                 // 1406 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1411, Callee: 366}}},                // 1407 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1409, Set: 106}}},                 // 1408 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1411, Callee: 348}}},                // 1409 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1393}, {Kind: Step, Target: 1395}, {Kind: Step, Target: 1397}, {Kind: Step, Target: 1400}, {Kind: Step, Target: 1402}, {Kind: Step, Target: 1405}, {Kind: Step, Target: 1408}}}, // 1410 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                                                          // 1411 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1413, Set: 98}}},                                              // 1412 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1414, Callee: 338}}},                                            // 1413 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1419, Callee: 168}}},                                            // 1414 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1416, Set: 41}}},                                              // 1415 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1418, Callee: 168}}},                                            // 1416 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1415}}},                                                         // 1417 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1421}}},                                                         // 1418 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1417}, {Kind: Step, Target: 1420}}},                             // 1419 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1423}}},                                                         // 1420 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1419}}},                                                         // 1421 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1424, Callee: 71}}},                                             // 1422 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1422}, {Kind: Step, Target: 1424}}},                             // 1423 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                                                          // 1424 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1426, Set: 6}}},                                               // 1425 withTls
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1427, Set: 107}}},                                             // 1426 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1429, Callee: 347}}},                                            // 1427 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1430, Callee: 167}}},                                            // 1428 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1428}, {Kind: Step, Target: 1430}}},                             // 1429 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                                                          // 1430 withTls
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1432, Set: 108}}},                                             // 1431 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1433, Callee: 338}}},                                            // 1432 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1434, Set: 32}}},                                              // 1433 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1435, Callee: 349}}},                                            // 1434 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1436, Set: 62}}},                                              // 1435 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1437, Callee: 76}}},                                             // 1436 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1443, Set: 54}}},                                              // 1437 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1444, Set: 109}}},                                             // 1438 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1441, Set: 110}}},                                             // 1439 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1442, Callee: 75}}},                                             // 1440 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1440}, {Kind: Step, Target: 1442}}},                             // 1441 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1444}}},                                                         // 1442 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1438}, {Kind: Step, Target: 1439}}},                             // 1443 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1446}}},                                                         // 1444 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1447, Callee: 73}}},                                             // 1445 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1445}, {Kind: Step, Target: 1447}}},                             // 1446 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                                                          // 1447 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1464, Set: 10}}},                                              // 1448 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1459, Set: 35}}},                                              // 1449 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1451, Set: 30}}},                                              // 1450 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1456, Callee: 370}}},                                            // 1451 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1453, Set: 41}}},                                              // 1452 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1455, Callee: 370}}},                                            // 1453 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1452}}},                                                         // 1454 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1458}}},                                                         // 1455 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1454}, {Kind: Step, Target: 1457}}},                             // 1456 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1460}}},                                                         // 1457 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1456}}},                                                         // 1458 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1450}, {Kind: Step, Target: 1460}}},                             // 1459 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1465}}},                                                         // 1460 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1462, Set: 106}}},                                             // 1461 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1465, Set: 111}}},                                             // 1462 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1465, Callee: 74}}},                                             // 1463 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1449}, {Kind: Step, Target: 1461}, {Kind: Step, Target: 1463}}}, // 1464 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                                                          // 1465 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1467, Set: 112}}},                                             // 1466 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1468, Set: 78}}},                                              // 1467 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1469, Set: 20}}},                                              // 1468 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1470, Set: 113}}},                                             // 1469 signature
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1471, Callee: 164}}},                                            // 1470 signature
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                                                          // 1471 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1473, Set: 6}}},                                               // 1472 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1474, Set: 99}}},                                              // 1473 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1475, Set: 100}}},                                             // 1474 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1476, Callee: 351}}},                                            // 1475 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                                                          // 1476 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1478, Set: 20}}},                                              // 1477 path
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                                                          // 1478 path
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1480, Set: 99}}},                                              // 1479 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1481, Set: 100}}},                                             // 1480 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1482, Callee: 338}}},                                            // 1481 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1483, Set: 114}}},                                             // 1482 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1485, Callee: 78}}},                                             // 1483 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1486, Callee: 81}}},                                             // 1484 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1484}, {Kind: Step, Target: 1486}}},                             // 1485 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1487}}},                                                         // 1486 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1488, Set: 32}}},                                              // 1487 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1491, Set: 115}}},                                             // 1488 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1490, Set: 116}}},                                             // 1489 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1492, Set: 117}}},                                             // 1490 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1489}, {Kind: Step, Target: 1492}}},                             // 1491 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1494}}},                                                         // 1492 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1495, Callee: 79}}},                                             // 1493 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1493}}},                                                         // 1494 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1496}}},                                                         // 1495 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1494}, {Kind: Step, Target: 1497}}},                             // 1496 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1498}}},                                                         // 1497 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1499, Set: 118}}},                                             // 1498 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1500, Callee: 160}}},                                            // 1499 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                                                          // 1500 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1519, Set: 67}}},                                              // 1501 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1519, Set: 119}}},                                             // 1502 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1519, Set: 120}}},                                             // 1503 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1519, Set: 121}}},                                             // 1504 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1519, Set: 68}}},                                              // 1505 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1519, Set: 122}}},                                             // 1506 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1508, Set: 71}}},                                              // 1507 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1509, Set: 72}}},                                              // 1508 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1510, Callee: 166}}},                                            // 1509 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1511, Callee: 171}}},                                            // 1510 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1512, Set: 123}}},                                             // 1511 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1513, Set: 73}}},                                              // 1512 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1514, Set: 20}}},                                              // 1513 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1515, Set: 124}}},                                             // 1514 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1516, Set: 73}}},                                              // 1515 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1517, Set: 20}}},                                              // 1516 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1519}}},                                                         // 1517 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1501}, {Kind: Step, Target: 1502}, {Kind: Step, Target: 1503}, {Kind: Step, Target: 1504}, {Kind: Step, Target: 1505}, {Kind: Step, Target: 1506}, {Kind: Step, Target: 1507}}}, // 1518 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1519 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1521, Set: 123}}},                 // 1520 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1522, Set: 81}}},                  // 1521 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1537, Callee: 82}}},                 // 1522 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 124}}},                 // 1523 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1525, Set: 81}}},                  // 1524 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1527, Callee: 82}}},                 // 1525 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1528, Callee: 81}}},                 // 1526 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1526}, {Kind: Step, Target: 1528}}}, // 1527 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1530}}},                             // 1528 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1531, Callee: 80}}},                 // 1529 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1529}, {Kind: Step, Target: 1531}}}, // 1530 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1534}}},                             // 1531 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1533, Set: 116}}},                 // 1532 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1535, Set: 117}}},                 // 1533 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1532}, {Kind: Step, Target: 1535}}}, // 1534 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1537}}},                             // 1535 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1520}, {Kind: Step, Target: 1523}}}, // 1536 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1537 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1539, Set: 125}}},                 // 1538 capture
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1540, Set: 20}}},                  // 1539 capture
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1540 capture
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1542, Set: 126}}},                 // 1541 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1543, Set: 81}}},                  // 1542 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1544, Callee: 82}}},                 // 1543 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1544 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1550, Set: 20}}},                  // 1545 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1547, Set: 41}}},                  // 1546 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1549, Set: 20}}},                  // 1547 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1546}}},                             // 1548 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1552}}},                             // 1549 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1548}, {Kind: Step, Target: 1551}}}, // 1550 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1551 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1550}}},                             // 1552 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1554, Set: 127}}},                 // 1553 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1558, Callee: 338}}},                // 1554 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1556, Set: 39}}},                  // 1555 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1559, Callee: 342}}},                // 1556 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1559, Callee: 29}}},                 // 1557 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1555}, {Kind: Step, Target: 1557}}}, // 1558 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1560}}},                             // 1559 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1561, Set: 128}}},                 // 1560 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1563, Callee: 160}}},                // 1561 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1564, Callee: 84}}},                 // 1562 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1562}, {Kind: Step, Target: 1564}}}, // 1563 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1564 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1566, Set: 85}}},                  // 1565 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1567, Set: 129}}},                 // 1566 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1568, Callee: 158}}},                // 1567 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1569, Set: 130}}},                 // 1568 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1570, Set: 131}}},                 // 1569 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1570 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1572, Set: 132}}},                 // 1571 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1576, Callee: 339}}},                // 1572 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1574, Set: 39}}},                  // 1573 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1577, Callee: 342}}},                // 1574 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1577, Callee: 29}}},                 // 1575 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1573}, {Kind: Step, Target: 1575}}}, // 1576 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1579}}},                             // 1577 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1580, Callee: 179}}},                // 1578 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1578}, {Kind: Step, Target: 1580}}}, // 1579 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1583}}},                             // 1580 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1582, Set: 133}}},                 // 1581 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1584, Callee: 158}}},                // 1582 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1581}, {Kind: Step, Target: 1584}}}, // 1583 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1586}}},                             // 1584 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1587, Callee: 86}}},                 // 1585 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1585}, {Kind: Step, Target: 1587}}}, // 1586 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1587 createRelay
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1589, Set: 6}}},                   // 1588 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1590, Set: 134}}},                 // 1589 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1591, Set: 135}}},                 // 1590 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1592, Set: 136}}},                 // 1591 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1593, Set: 137}}},                 // 1592 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1594, Set: 138}}},                 // 1593 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1594 materializedState
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1596, Set: 132}}},                 // 1595 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1597, Callee: 353}}},                // 1596 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1602, Callee: 88}}},                 // 1597 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1599, Set: 41}}},                  // 1598 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1601, Callee: 88}}},                 // 1599 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1598}}},                             // 1600 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1604}}},                             // 1601 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1600}, {Kind: Step, Target: 1603}}}, // 1602 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1603 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1602}}},                             // 1604 alterRelay
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1606, Set: 16}}},                  // 1605 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1607, Set: 133}}},                 // 1606 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1623, Callee: 158}}},                // 1607 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1609, Set: 16}}},                  // 1608 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1610, Set: 39}}},                  // 1609 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1623, Callee: 342}}},                // 1610 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1612, Set: 16}}},                  // 1611 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1623, Callee: 179}}},                // 1612 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1614, Set: 16}}},                  // 1613 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1615, Set: 134}}},                 // 1614 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1616, Set: 135}}},                 // 1615 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1617, Set: 136}}},                 // 1616 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1618, Set: 137}}},                 // 1617 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1623, Set: 138}}},                 // 1618 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1620, Set: 52}}},                  // 1619 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1621, Set: 134}}},                 // 1620 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1623, Set: 135}}},                 // 1621 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1605}, {Kind: Step, Target: 1608}, {Kind: Step, Target: 1611}, {Kind: Step, Target: 1613}, {Kind: Step, Target: 1619}}}, // 1622 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1623 relayOperation
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1625, Set: 106}}},                 // 1624 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1626, Callee: 338}}},                // 1625 createClient
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1627, Set: 54}}},                  // 1626 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1629, Callee: 90}}},                 // 1627 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1630, Callee: 91}}},                 // 1628 createClient
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1628}, {Kind: Step, Target: 1630}}}, // 1629 createClient
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1631}}},                             // 1630 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1632, Callee: 171}}},                // 1631 createClient
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1632 createClient
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 139}}},                 // 1633 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 140}}},                 // 1634 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 141}}},                 // 1635 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 109}}},                 // 1636 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 142}}},                 // 1637 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 143}}},                 // 1638 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 144}}},                 // 1639 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 145}}},                 // 1640 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 146}}},                 // 1641 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 147}}},                 // 1642 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 148}}},                 // 1643 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 149}}},                 // 1644 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 150}}},                 // 1645 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 151}}},                 // 1646 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 152}}},                 // 1647 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 153}}},                 // 1648 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 154}}},                 // 1649 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 155}}},                 // 1650 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 156}}},                 // 1651 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 74}}},                  // 1652 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1655, Set: 110}}},                 // 1653 clientType
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1656, Callee: 75}}},                 // 1654 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1654}, {Kind: Step, Target: 1656}}}, // 1655 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1658}}},                             // 1656 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1633}, {Kind: Step, Target: 1634}, {Kind: Step, Target: 1635}, {Kind: Step, Target: 1636}, {Kind: Step, Target: 1637}, {Kind: Step, Target: 1638}, {Kind: Step, Target: 1639}, {Kind: Step, Target: 1640}, {Kind: Step, Target: 1641}, {Kind: Step, Target: 1642}, {Kind: Step, Target: 1643}, {Kind: Step, Target: 1644}, {Kind: Step, Target: 1645}, {Kind: Step, Target: 1646}, {Kind: Step, Target: 1647}, {Kind: Step, Target: 1648}, {Kind: Step, Target: 1649}, {Kind: Step, Target: 1650}, {Kind: Step, Target: 1651}, {Kind: Step, Target: 1652}, {Kind: Step, Target: 1653}}}, // 1657 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1658 clientType
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1660, Set: 157}}},                 // 1659 mount
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1662, Callee: 347}}},                // 1660 mount
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1663, Callee: 167}}},                // 1661 mount
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1661}, {Kind: Step, Target: 1663}}}, // 1662 mount
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1663 mount
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1665, Set: 9}}},                   // 1664 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1666, Callee: 338}}},                // 1665 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1667, Set: 30}}},                  // 1666 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1668, Callee: 93}}},                 // 1667 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1669, Set: 28}}},                  // 1668 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1670, Callee: 94}}},                 // 1669 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1673, Callee: 10}}},                 // 1670 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 158}}},                 // 1671 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1674, Callee: 158}}},                // 1672 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1671}, {Kind: Step, Target: 1674}}}, // 1673 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1674 createPlacement
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1680, Callee: 368}}},                // 1675 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1677, Set: 41}}},                  // 1676 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1679, Callee: 368}}},                // 1677 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1676}}},                             // 1678 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1682}}},                             // 1679 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1678}, {Kind: Step, Target: 1681}}}, // 1680 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1681 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1680}}},                             // 1682 nodeMembers
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1688, Callee: 368}}},                // 1683 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 41}}},                  // 1684 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1687, Callee: 368}}},                // 1685 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1684}}},                             // 1686 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1690}}},                             // 1687 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1686}, {Kind: Step, Target: 1689}}}, // 1688 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1689 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1688}}},                             // 1690 nodeTargets
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1692, Set: 9}}},                   // 1691 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1693, Callee: 365}}},                // 1692 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1698, Callee: 96}}},                 // 1693 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1695, Set: 41}}},                  // 1694 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1697, Callee: 96}}},                 // 1695 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1694}}},                             // 1696 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1700}}},                             // 1697 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1696}, {Kind: Step, Target: 1699}}}, // 1698 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1699 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1698}}},                             // 1700 alterPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1702, Set: 16}}},                  // 1701 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1703, Set: 159}}},                 // 1702 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1719, Callee: 10}}},                 // 1703 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1705, Set: 16}}},                  // 1704 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1706, Set: 158}}},                 // 1705 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1719, Callee: 158}}},                // 1706 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1708, Set: 52}}},                  // 1707 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1719, Set: 158}}},                 // 1708 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1710, Set: 16}}},                  // 1709 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1711, Set: 30}}},                  // 1710 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1712, Callee: 93}}},                 // 1711 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1713, Set: 28}}},                  // 1712 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1714, Callee: 94}}},                 // 1713 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1719}}},                             // 1714 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1716, Set: 53}}},                  // 1715 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1717, Set: 28}}},                  // 1716 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1719, Callee: 338}}},                // 1717 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1701}, {Kind: Step, Target: 1704}, {Kind: Step, Target: 1707}, {Kind: Step, Target: 1709}, {Kind: Step, Target: 1715}}}, // 1718 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                               // 1719 placementOperation
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1721, Set: 104}}},                  // 1720 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1722, Set: 105}}},                  // 1721 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1723, Callee: 338}}},                 // 1722 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1724, Set: 160}}},                  // 1723 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1725, Callee: 341}}},                 // 1724 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 30}}},                   // 1725 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1727, Callee: 166}}},                 // 1726 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 62}}},                   // 1727 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1729, Set: 20}}},                   // 1728 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1730, Callee: 255}}},                 // 1729 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                               // 1730 createHashMap
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1732, Set: 161}}},                  // 1731 lookup
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1733, Callee: 366}}},                 // 1732 lookup
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 160}}},                  // 1733 lookup
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1735, Callee: 165}}},                 // 1734 lookup
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                               // 1735 lookup
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1737, Set: 162}}},                  // 1736 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1738, Callee: 338}}},                 // 1737 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1739, Set: 163}}},                  // 1738 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1740, Set: 40}}},                   // 1739 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1745, Callee: 100}}},                 // 1740 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1742, Set: 41}}},                   // 1741 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1744, Callee: 100}}},                 // 1742 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1741}}},                              // 1743 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1747}}},                              // 1744 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1743}, {Kind: Step, Target: 1746}}},  // 1745 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1748}}},                              // 1746 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1745}}},                              // 1747 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 42}}},                   // 1748 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1750, Set: 164}}},                  // 1749 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1752, Callee: 32}}},                  // 1750 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1753, Set: 43}}},                   // 1751 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1751}, {Kind: Step, Target: 1753}}},  // 1752 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1755}}},                              // 1753 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1756, Set: 165}}},                  // 1754 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1754}, {Kind: Step, Target: 1756}}},  // 1755 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1757}}},                              // 1756 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1758, Set: 88}}},                   // 1757 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1759, Callee: 134}}},                 // 1758 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1787}}},                              // 1759 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1761, Set: 162}}},                  // 1760 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1762, Callee: 338}}},                 // 1761 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1763, Set: 6}}},                    // 1762 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1764, Set: 166}}},                  // 1763 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1765, Set: 163}}},                  // 1764 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1766, Set: 40}}},                   // 1765 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1771, Callee: 100}}},                 // 1766 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 41}}},                   // 1767 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1770, Callee: 100}}},                 // 1768 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1767}}},                              // 1769 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1773}}},                              // 1770 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1769}, {Kind: Step, Target: 1772}}},  // 1771 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1774}}},                              // 1772 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1771}}},                              // 1773 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1775, Set: 42}}},                   // 1774 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1776, Set: 164}}},                  // 1775 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1778, Callee: 32}}},                  // 1776 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 43}}},                   // 1777 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1777}, {Kind: Step, Target: 1779}}},  // 1778 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1781}}},                              // 1779 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1782, Set: 165}}},                  // 1780 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1780}, {Kind: Step, Target: 1782}}},  // 1781 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1783}}},                              // 1782 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1784, Set: 167}}},                  // 1783 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1785, Set: 20}}},                   // 1784 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1787}}},                              // 1785 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1736}, {Kind: Step, Target: 1760}}},  // 1786 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                               // 1787 createUdf
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1789, Callee: 338}}},                // 1788 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1791, Callee: 32}}},                 // 1789 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1792, Set: 43}}},                  // 1790 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1790}, {Kind: Step, Target: 1792}}}, // 1791 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1792 udfArgument
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1794, Set: 168}}},                 // 1793 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1795, Callee: 338}}},                // 1794 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1796, Set: 28}}},                  // 1795 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1798, Callee: 353}}},                // 1796 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 169}}},                 // 1797 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1797}, {Kind: Step, Target: 1799}}}, // 1798 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1801}}},                             // 1799 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1802, Callee: 102}}},                // 1800 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1800}, {Kind: Step, Target: 1802}}}, // 1801 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1804}}},                             // 1802 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1805, Callee: 178}}},                // 1803 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1803}, {Kind: Step, Target: 1805}}}, // 1804 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1805 createSubscription
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1807, Set: 170}}},                 // 1806 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1808, Set: 171}}},                 // 1807 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1809, Set: 22}}},                  // 1808 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1810, Set: 23}}},                  // 1809 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1810 sampleRate
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1812, Set: 172}}},                 // 1811 deleteSubscription
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1813, Set: 168}}},                 // 1812 deleteSubscription
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1814, Callee: 372}}},                // 1813 deleteSubscription
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1814 deleteSubscription
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1817, Set: 52}}},                  // 1815 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1818, Callee: 155}}},                // 1816 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1816}, {Kind: Step, Target: 1818}}}, // 1817 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1825}}},                             // 1818 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1826, Callee: 118}}},                // 1819 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1826, Callee: 105}}},                // 1820 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1826, Callee: 20}}},                 // 1821 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1826, Callee: 26}}},                 // 1822 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1826, Callee: 19}}},                 // 1823 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1826, Callee: 66}}},                 // 1824 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1819}, {Kind: Step, Target: 1820}, {Kind: Step, Target: 1821}, {Kind: Step, Target: 1822}, {Kind: Step, Target: 1823}, {Kind: Step, Target: 1824}}}, // 1825 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1826 dropStatement
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1829, Set: 39}}},                  // 1827 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1830, Callee: 155}}},                // 1828 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1828}, {Kind: Step, Target: 1830}}}, // 1829 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1831}}},                             // 1830 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 342}}},                // 1831 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1833, Set: 57}}},                  // 1832 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1834, Set: 67}}},                  // 1833 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1836, Set: 39}}},                  // 1834 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1837, Callee: 155}}},                // 1835 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1835}, {Kind: Step, Target: 1837}}}, // 1836 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1838}}},                             // 1837 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 343}}},                // 1838 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1840, Set: 57}}},                  // 1839 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1841, Set: 68}}},                  // 1840 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1843, Set: 39}}},                  // 1841 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1844, Callee: 155}}},                // 1842 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1842}, {Kind: Step, Target: 1844}}}, // 1843 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1845}}},                             // 1844 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 344}}},                // 1845 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1847, Set: 57}}},                  // 1846 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1848, Set: 59}}},                  // 1847 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1850, Set: 39}}},                  // 1848 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1851, Callee: 155}}},                // 1849 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1849}, {Kind: Step, Target: 1851}}}, // 1850 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1852}}},                             // 1851 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 345}}},                // 1852 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1855, Set: 69}}},                  // 1853 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1856, Callee: 155}}},                // 1854 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1854}, {Kind: Step, Target: 1856}}}, // 1855 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1857}}},                             // 1856 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 346}}},                // 1857 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1860, Set: 106}}},                 // 1858 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1861, Callee: 155}}},                // 1859 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1859}, {Kind: Step, Target: 1861}}}, // 1860 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1862}}},                             // 1861 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 348}}},                // 1862 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1865, Set: 98}}},                  // 1863 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1866, Callee: 155}}},                // 1864 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1864}, {Kind: Step, Target: 1866}}}, // 1865 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1867}}},                             // 1866 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 349}}},                // 1867 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1870, Set: 108}}},                 // 1868 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1871, Callee: 155}}},                // 1869 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1869}, {Kind: Step, Target: 1871}}}, // 1870 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1872}}},                             // 1871 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 350}}},                // 1872 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1875, Set: 127}}},                 // 1873 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1876, Callee: 155}}},                // 1874 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1874}, {Kind: Step, Target: 1876}}}, // 1875 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1877}}},                             // 1876 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 352}}},                // 1877 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1880, Set: 132}}},                 // 1878 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1881, Callee: 155}}},                // 1879 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1879}, {Kind: Step, Target: 1881}}}, // 1880 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1882}}},                             // 1881 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 353}}},                // 1882 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1885, Callee: 288}}},                // 1883 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1883}, {Kind: Step, Target: 1885}}}, // 1884 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1886}}},                             // 1885 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1888, Set: 173}}},                 // 1886 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1889, Callee: 155}}},                // 1887 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1887}, {Kind: Step, Target: 1889}}}, // 1888 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1890}}},                             // 1889 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 354}}},                // 1890 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1893, Set: 174}}},                 // 1891 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1894, Callee: 155}}},                // 1892 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1892}, {Kind: Step, Target: 1894}}}, // 1893 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1895}}},                             // 1894 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 356}}},                // 1895 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1898, Set: 175}}},                 // 1896 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1899, Callee: 155}}},                // 1897 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1897}, {Kind: Step, Target: 1899}}}, // 1898 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1900}}},                             // 1899 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 357}}},                // 1900 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1902, Set: 176}}},                 // 1901 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1904, Set: 103}}},                 // 1902 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1905, Callee: 155}}},                // 1903 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1903}, {Kind: Step, Target: 1905}}}, // 1904 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1906}}},                             // 1905 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 359}}},                // 1906 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1909, Set: 177}}},                 // 1907 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1910, Callee: 155}}},                // 1908 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1908}, {Kind: Step, Target: 1910}}}, // 1909 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1911}}},                             // 1910 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 364}}},                // 1911 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1913, Set: 99}}},                  // 1912 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1915, Set: 100}}},                 // 1913 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1916, Callee: 155}}},                // 1914 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1914}, {Kind: Step, Target: 1916}}}, // 1915 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1917}}},                             // 1916 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 351}}},                // 1917 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1920, Set: 178}}},                 // 1918 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1921, Callee: 155}}},                // 1919 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1919}, {Kind: Step, Target: 1921}}}, // 1920 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1922}}},                             // 1921 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 355}}},                // 1922 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1925, Set: 179}}},                 // 1923 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1926, Callee: 155}}},                // 1924 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1924}, {Kind: Step, Target: 1926}}}, // 1925 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1927}}},                             // 1926 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 358}}},                // 1927 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1930, Set: 180}}},                 // 1928 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1931, Callee: 155}}},                // 1929 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1929}, {Kind: Step, Target: 1931}}}, // 1930 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1932}}},                             // 1931 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 360}}},                // 1932 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1935, Set: 101}}},                 // 1933 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 155}}},                // 1934 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1934}, {Kind: Step, Target: 1936}}}, // 1935 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1937}}},                             // 1936 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 361}}},                // 1937 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1939, Set: 102}}},                 // 1938 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1941, Set: 103}}},                 // 1939 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1942, Callee: 155}}},                // 1940 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1940}, {Kind: Step, Target: 1942}}}, // 1941 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1943}}},                             // 1942 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 362}}},                // 1943 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1946, Set: 181}}},                 // 1944 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1947, Callee: 155}}},                // 1945 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1945}, {Kind: Step, Target: 1947}}}, // 1946 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1948}}},                             // 1947 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 363}}},                // 1948 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1951, Set: 9}}},                   // 1949 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1952, Callee: 155}}},                // 1950 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1950}, {Kind: Step, Target: 1952}}}, // 1951 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1953}}},                             // 1952 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 365}}},                // 1953 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1955, Set: 104}}},                 // 1954 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1957, Set: 105}}},                 // 1955 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1958, Callee: 155}}},                // 1956 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1956}, {Kind: Step, Target: 1958}}}, // 1957 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1959}}},                             // 1958 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 366}}},                // 1959 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1962, Set: 162}}},                 // 1960 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1963, Callee: 155}}},                // 1961 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1961}, {Kind: Step, Target: 1963}}}, // 1962 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1964}}},                             // 1963 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 367}}},                // 1964 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1827}, {Kind: Step, Target: 1832}, {Kind: Step, Target: 1839}, {Kind: Step, Target: 1846}, {Kind: Step, Target: 1853}, {Kind: Step, Target: 1858}, {Kind: Step, Target: 1863}, {Kind: Step, Target: 1868}, {Kind: Step, Target: 1873}, {Kind: Step, Target: 1878}, {Kind: Step, Target: 1884}, {Kind: Step, Target: 1891}, {Kind: Step, Target: 1896}, {Kind: Step, Target: 1901}, {Kind: Step, Target: 1907}, {Kind: Step, Target: 1912}, {Kind: Step, Target: 1918}, {Kind: Step, Target: 1923}, {Kind: Step, Target: 1928}, {Kind: Step, Target: 1933}, {Kind: Step, Target: 1938}, {Kind: Step, Target: 1944}, {Kind: Step, Target: 1949}, {Kind: Step, Target: 1954}, {Kind: Step, Target: 1960}}}, // 1965 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},               // 1966 droppedModel
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1985, Set: 182}}},  // 1967 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1969, Set: 1}}},    // 1968 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1986, Callee: 108}}}, // 1969 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1986, Callee: 107}}}, // 1970 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1986, Set: 183}}},  // 1971 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1973, Set: 33}}},   // 1972 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1986, Set: 184}}},  // 1973 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1986, Set: 185}}},  // 1974 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1986, Set: 186}}},  // 1975 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1986, Set: 187}}},  // 1976 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1986, Set: 188}}},  // 1977 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1986, Set: 189}}},  // 1978 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1986, Callee: 24}}},  // 1979 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1981, Set: 132}}},  // 1980 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 353}}}, // 1981 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1983, Set: 134}}},  // 1982 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1984, Set: 135}}},  // 1983 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1986}}},              // 1984 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1968}, {Kind: Step, Target: 1970}, {Kind: Step, Target: 1971}, {Kind: Step, Target: 1972}, {Kind: Step, Target: 1974}, {Kind: Step, Target: 1975}, {Kind: Step, Target: 1976}, {Kind: Step, Target: 1977}, {Kind: Step, Target: 1978}, {Kind: Step, Target: 1979}, {Kind: Step, Target: 1980}}}, // 1985 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 1986 showStatement
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1988, Set: 1}}},                   // 1987 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1990, Set: 4}}},                   // 1988 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1991, Callee: 369}}},                // 1989 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1989}, {Kind: Step, Target: 1991}}}, // 1990 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 1991 showCreateDomain
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1993, Set: 39}}},                  // 1992 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 342}}},                // 1993 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1995, Set: 57}}},                  // 1994 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1996, Set: 67}}},                  // 1995 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1997, Set: 39}}},                  // 1996 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 343}}},                // 1997 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1999, Set: 57}}},                  // 1998 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2000, Set: 68}}},                  // 1999 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2001, Set: 39}}},                  // 2000 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 344}}},                // 2001 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2003, Set: 57}}},                  // 2002 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2004, Set: 59}}},                  // 2003 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2005, Set: 39}}},                  // 2004 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 345}}},                // 2005 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2007, Set: 69}}},                  // 2006 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 346}}},                // 2007 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2009, Set: 106}}},                 // 2008 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 348}}},                // 2009 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2011, Set: 98}}},                  // 2010 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 349}}},                // 2011 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2013, Set: 108}}},                 // 2012 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 350}}},                // 2013 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2015, Set: 127}}},                 // 2014 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 352}}},                // 2015 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2017, Set: 132}}},                 // 2016 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 353}}},                // 2017 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2020, Callee: 288}}},                // 2018 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2018}, {Kind: Step, Target: 2020}}}, // 2019 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2021}}},                             // 2020 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2022, Set: 173}}},                 // 2021 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 354}}},                // 2022 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2024, Set: 174}}},                 // 2023 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 356}}},                // 2024 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2026, Set: 175}}},                 // 2025 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 357}}},                // 2026 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2028, Set: 176}}},                 // 2027 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2029, Set: 103}}},                 // 2028 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 359}}},                // 2029 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2031, Set: 177}}},                 // 2030 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 364}}},                // 2031 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2033, Set: 99}}},                  // 2032 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2034, Set: 100}}},                 // 2033 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 351}}},                // 2034 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2036, Set: 178}}},                 // 2035 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 355}}},                // 2036 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2038, Set: 179}}},                 // 2037 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 358}}},                // 2038 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2040, Set: 180}}},                 // 2039 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 360}}},                // 2040 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2042, Set: 101}}},                 // 2041 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 361}}},                // 2042 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2044, Set: 102}}},                 // 2043 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2045, Set: 103}}},                 // 2044 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 362}}},                // 2045 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2047, Set: 181}}},                 // 2046 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 363}}},                // 2047 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2049, Set: 9}}},                   // 2048 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 365}}},                // 2049 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2051, Set: 104}}},                 // 2050 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2052, Set: 105}}},                 // 2051 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 366}}},                // 2052 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2054, Set: 162}}},                 // 2053 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 367}}},                // 2054 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1992}, {Kind: Step, Target: 1994}, {Kind: Step, Target: 1998}, {Kind: Step, Target: 2002}, {Kind: Step, Target: 2006}, {Kind: Step, Target: 2008}, {Kind: Step, Target: 2010}, {Kind: Step, Target: 2012}, {Kind: Step, Target: 2014}, {Kind: Step, Target: 2016}, {Kind: Step, Target: 2019}, {Kind: Step, Target: 2023}, {Kind: Step, Target: 2025}, {Kind: Step, Target: 2027}, {Kind: Step, Target: 2030}, {Kind: Step, Target: 2032}, {Kind: Step, Target: 2035}, {Kind: Step, Target: 2037}, {Kind: Step, Target: 2039}, {Kind: Step, Target: 2041}, {Kind: Step, Target: 2043}, {Kind: Step, Target: 2046}, {Kind: Step, Target: 2048}, {Kind: Step, Target: 2050}, {Kind: Step, Target: 2053}}}, // 2055 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 2056 modelRef
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2086, Set: 190}}},                 // 2057 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2087, Set: 4}}},                   // 2058 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2060, Set: 132}}},                 // 2059 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 353}}},                // 2060 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2063, Callee: 111}}},                // 2061 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2061}, {Kind: Step, Target: 2063}}}, // 2062 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2087}}},                             // 2063 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 110}}},                // 2064 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2066, Set: 102}}},                 // 2065 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2067, Set: 103}}},                 // 2066 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2069, Callee: 362}}},                // 2067 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 114}}},                // 2068 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2068}, {Kind: Step, Target: 2070}}}, // 2069 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2087}}},                             // 2070 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2072, Set: 94}}},                  // 2071 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2075, Callee: 347}}},                // 2072 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2074, Set: 96}}},                  // 2073 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2076, Callee: 158}}},                // 2074 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2073}, {Kind: Step, Target: 2076}}}, // 2075 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2087}}},                             // 2076 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 113}}},                // 2077 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2079, Set: 191}}},                 // 2078 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 121}}},                // 2079 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 119}}},                // 2080 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2082, Set: 192}}},                 // 2081 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2084, Set: 20}}},                  // 2082 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2085, Callee: 114}}},                // 2083 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2083}, {Kind: Step, Target: 2085}}}, // 2084 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2087}}},                             // 2085 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2058}, {Kind: Step, Target: 2059}, {Kind: Step, Target: 2064}, {Kind: Step, Target: 2065}, {Kind: Step, Target: 2071}, {Kind: Step, Target: 2077}, {Kind: Step, Target: 2078}, {Kind: Step, Target: 2080}, {Kind: Step, Target: 2081}}}, // 2086 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2087 describeStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2090, Callee: 288}}},                // 2088 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2088}, {Kind: Step, Target: 2090}}}, // 2089 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2091}}},                             // 2090 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2092, Set: 173}}},                 // 2091 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2118, Callee: 354}}},                // 2092 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2094, Set: 178}}},                 // 2093 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2118, Callee: 355}}},                // 2094 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2096, Set: 108}}},                 // 2095 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2118, Callee: 350}}},                // 2096 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2098, Set: 174}}},                 // 2097 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2118, Callee: 356}}},                // 2098 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2100, Set: 175}}},                 // 2099 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2118, Callee: 357}}},                // 2100 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2102, Set: 179}}},                 // 2101 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2118, Callee: 358}}},                // 2102 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2104, Set: 180}}},                 // 2103 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2118, Callee: 360}}},                // 2104 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2106, Set: 177}}},                 // 2105 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2118, Callee: 364}}},                // 2106 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2108, Set: 176}}},                 // 2107 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2109, Set: 103}}},                 // 2108 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2118, Callee: 359}}},                // 2109 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2111, Set: 104}}},                 // 2110 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2112, Set: 105}}},                 // 2111 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2118, Callee: 366}}},                // 2112 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2114, Set: 9}}},                   // 2113 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2118, Callee: 365}}},                // 2114 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2116, Set: 162}}},                 // 2115 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2118, Callee: 367}}},                // 2116 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2089}, {Kind: Step, Target: 2093}, {Kind: Step, Target: 2095}, {Kind: Step, Target: 2097}, {Kind: Step, Target: 2099}, {Kind: Step, Target: 2101}, {Kind: Step, Target: 2103}, {Kind: Step, Target: 2105}, {Kind: Step, Target: 2107}, {Kind: Step, Target: 2110}, {Kind: Step, Target: 2113}, {Kind: Step, Target: 2115}}}, // 2117 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2118 describedModel
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2120, Set: 193}}},                 // 2119 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2129, Set: 40}}},                  // 2120 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2126, Callee: 112}}},                // 2121 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2123, Set: 41}}},                  // 2122 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2125, Callee: 112}}},                // 2123 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2122}}},                             // 2124 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2128}}},                             // 2125 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2124}, {Kind: Step, Target: 2127}}}, // 2126 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2130}}},                             // 2127 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2126}}},                             // 2128 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2121}, {Kind: Step, Target: 2130}}}, // 2129 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2131}}},                             // 2130 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2132, Set: 42}}},                  // 2131 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2132 branchBindings
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2134, Callee: 341}}},                // 2133 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2135, Set: 194}}},                 // 2134 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 165}}},                // 2135 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2136 branchBinding
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2139, Set: 195}}},                 // 2137 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2140, Set: 20}}},                  // 2138 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2138}, {Kind: Step, Target: 2140}}}, // 2139 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2143}}},                             // 2140 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2142, Set: 196}}},                 // 2141 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2144, Callee: 158}}},                // 2142 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2141}, {Kind: Step, Target: 2144}}}, // 2143 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2146}}},                             // 2144 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 114}}},                // 2145 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2145}, {Kind: Step, Target: 2147}}}, // 2146 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2147 describeTransaction
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2149, Set: 114}}},                 // 2148 formatSelector
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2150, Set: 197}}},                 // 2149 formatSelector
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2150 formatSelector
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2152, Set: 198}}},                 // 2151 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2153, Set: 199}}},                 // 2152 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2154, Callee: 373}}},                // 2153 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2154 cordonNode
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2156, Set: 200}}},                 // 2155 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2157, Set: 199}}},                 // 2156 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2158, Callee: 373}}},                // 2157 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2158 uncordonNode
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2160, Set: 201}}},                 // 2159 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2161, Set: 199}}},                 // 2160 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2162, Callee: 373}}},                // 2161 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2162 drainNode
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2165, Set: 199}}},                 // 2163 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2166, Callee: 155}}},                // 2164 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2164}, {Kind: Step, Target: 2166}}}, // 2165 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2167}}},                             // 2166 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2168, Callee: 373}}},                // 2167 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2168 dropNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2172, Set: 202}}},                 // 2169 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2171, Set: 4}}},                   // 2170 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2173, Callee: 369}}},                // 2171 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2170}, {Kind: Step, Target: 2173}}}, // 2172 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                              // 2173 rebalance
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2175, Set: 203}}},                 // 2174 relocate
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2176, Callee: 121}}},                // 2175 relocate
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                              // 2176 relocate
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2184, Callee: 122}}},                // 2177 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2179, Set: 30}}},                  // 2178 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2180, Callee: 122}}},                // 2179 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2181, Set: 28}}},                  // 2180 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2182, Callee: 122}}},                // 2181 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2184}}},                             // 2182 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2177}, {Kind: Step, Target: 2178}}}, // 2183 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2185}}},                             // 2184 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2186, Set: 204}}},                 // 2185 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2187, Set: 199}}},                 // 2186 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 373}}},                // 2187 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2198, Callee: 123}}},                // 2188 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2191, Set: 41}}},                  // 2189 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2189}, {Kind: Step, Target: 2191}}}, // 2190 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2192}}},                             // 2191 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2193, Set: 38}}},                  // 2192 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2194, Callee: 124}}},                // 2193 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2195, Callee: 123}}},                // 2194 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2197}}},                             // 2195 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2190}}},                             // 2196 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2200}}},                             // 2197 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2196}, {Kind: Step, Target: 2199}}}, // 2198 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                              // 2199 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2198}}},                             // 2200 relocation
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2206, Callee: 124}}},                // 2201 members
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2203, Set: 41}}},                  // 2202 members
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2205, Callee: 124}}},                // 2203 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2202}}},                             // 2204 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2208}}},                             // 2205 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2204}, {Kind: Step, Target: 2207}}}, // 2206 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                              // 2207 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2206}}},                             // 2208 members
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2210, Set: 205}}},                 // 2209 preferences
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2211, Set: 206}}},                 // 2210 preferences
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2211 preferences
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2213, Set: 173}}},                 // 2212 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2242, Callee: 354}}},                // 2213 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2215, Set: 178}}},                 // 2214 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2242, Callee: 355}}},                // 2215 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2217, Set: 181}}},                 // 2216 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2242, Callee: 363}}},                // 2217 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2219, Set: 174}}},                 // 2218 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2242, Callee: 356}}},                // 2219 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2221, Set: 175}}},                 // 2220 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2242, Callee: 357}}},                // 2221 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2223, Set: 180}}},                 // 2222 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2242, Callee: 360}}},                // 2223 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2225, Set: 179}}},                 // 2224 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2242, Callee: 358}}},                // 2225 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2227, Set: 176}}},                 // 2226 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2228, Set: 103}}},                 // 2227 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2242, Callee: 359}}},                // 2228 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2230, Set: 101}}},                 // 2229 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2242, Callee: 361}}},                // 2230 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2232, Set: 102}}},                 // 2231 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2233, Set: 103}}},                 // 2232 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2242, Callee: 362}}},                // 2233 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2235, Set: 177}}},                 // 2234 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2242, Callee: 364}}},                // 2235 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2237, Set: 104}}},                 // 2236 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2238, Set: 105}}},                 // 2237 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2242, Callee: 366}}},                // 2238 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2240, Set: 132}}},                 // 2239 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2242, Callee: 353}}},                // 2240 member
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2212}, {Kind: Step, Target: 2214}, {Kind: Step, Target: 2216}, {Kind: Step, Target: 2218}, {Kind: Step, Target: 2220}, {Kind: Step, Target: 2222}, {Kind: Step, Target: 2224}, {Kind: Step, Target: 2226}, {Kind: Step, Target: 2229}, {Kind: Step, Target: 2231}, {Kind: Step, Target: 2234}, {Kind: Step, Target: 2236}, {Kind: Step, Target: 2239}}}, // 2241 member
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                                                                                      // 2242 member
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2244, Set: 207}}},                                                                         // 2243 useDomain
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2245, Callee: 369}}},                                                                        // 2244 useDomain
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                                                                                      // 2245 useDomain
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2247, Set: 208}}},                                                                         // 2246 listDomains
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2248, Set: 209}}},                                                                         // 2247 listDomains
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                                                                                      // 2248 listDomains
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2250, Set: 210}}},                                                                         // 2249 begin
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                                                                                      // 2250 begin
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2252, Set: 211}}},                                                                         // 2251 commit
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                                                      // 2252 commit
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2254, Set: 212}}},                                                                         // 2253 revert
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                                                      // 2254 revert
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2256, Set: 213}}},                                                                         // 2255 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2257, Set: 195}}},                                                                         // 2256 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2258, Set: 20}}},                                                                          // 2257 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                                                      // 2258 attachTransaction
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2265, Set: 192}}},                                                                         // 2259 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2266, Set: 33}}},                                                                          // 2260 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2263, Set: 4}}},                                                                           // 2261 backup
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2264, Callee: 369}}},                                                                        // 2262 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2262}, {Kind: Step, Target: 2264}}},                                                         // 2263 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2266}}},                                                                                     // 2264 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2260}, {Kind: Step, Target: 2261}}},                                                         // 2265 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2267}}},                                                                                     // 2266 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2268, Set: 28}}},                                                                          // 2267 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2271, Set: 20}}},                                                                          // 2268 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2270, Set: 77}}},                                                                          // 2269 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2272, Set: 214}}},                                                                         // 2270 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2269}, {Kind: Step, Target: 2272}}},                                                         // 2271 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2279}}},                                                                                     // 2272 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2274, Set: 77}}},                                                                          // 2273 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2280, Set: 135}}},                                                                         // 2274 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2276, Set: 77}}},                                                                          // 2275 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2280, Set: 215}}},                                                                         // 2276 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2278, Set: 118}}},                                                                         // 2277 backup
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2280, Callee: 160}}},                                                                        // 2278 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2273}, {Kind: Step, Target: 2275}, {Kind: Step, Target: 2277}, {Kind: Step, Target: 2280}}}, // 2279 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                                                      // 2280 backup
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2282, Set: 216}}},                                                                         // 2281 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2283, Set: 33}}},                                                                          // 2282 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2284, Set: 30}}},                                                                          // 2283 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2286, Set: 20}}},                                                                          // 2284 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2287, Set: 217}}},                                                                         // 2285 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2285}, {Kind: Step, Target: 2287}}},                                                         // 2286 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2292}}},                                                                                     // 2287 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2289, Set: 32}}},                                                                          // 2288 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2290, Set: 218}}},                                                                         // 2289 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2291, Set: 25}}},                                                                          // 2290 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2293, Set: 219}}},                                                                         // 2291 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2288}, {Kind: Step, Target: 2293}}},                                                         // 2292 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2294}}},                                                                                     // 2293 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2310, Callee: 133}}},                                                                        // 2294 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2296, Set: 216}}},                                                                         // 2295 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2297, Set: 4}}},                                                                           // 2296 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2300, Callee: 338}}},                                                                        // 2297 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2299, Set: 88}}},                                                                          // 2298 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2301, Callee: 338}}},                                                                        // 2299 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2298}, {Kind: Step, Target: 2301}}},                                                         // 2300 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2302}}},                                                                                     // 2301 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2303, Set: 30}}},                                                                          // 2302 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2305, Set: 20}}},                                                                          // 2303 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2306, Set: 217}}},                                                                         // 2304 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2304}, {Kind: Step, Target: 2306}}},                                                         // 2305 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2307}}},                                                                                     // 2306 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2308, Callee: 133}}},                                                                        // 2307 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2310}}},                                                                                     // 2308 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2281}, {Kind: Step, Target: 2295}}},                                                         // 2309 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                                                      // 2310 restore
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2312, Set: 220}}},                                                                         // 2311 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2314, Set: 221}}},                                                                         // 2312 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2311}, {Kind: Step, Target: 2314}}},                                                         // 2313 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2320}}},                                                                                     // 2314 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2316, Set: 77}}},                                                                          // 2315 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2321, Set: 135}}},                                                                         // 2316 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2318, Set: 77}}},                                                                          // 2317 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2319, Set: 222}}},                                                                         // 2318 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2321, Set: 223}}},                                                                         // 2319 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2315}, {Kind: Step, Target: 2317}, {Kind: Step, Target: 2321}}},                             // 2320 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                                                      // 2321 restoreOptions
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2323}}},                                                                                     // 2322 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2324, Callee: 135}}},                                                                        // 2323 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2335}}},                                                                                     // 2324 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2326}}},                                                                                     // 2325 expr
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2327, Set: 224}}},                                                                         // 2326 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2334, Callee: 134, Tight: true}}},                                                           // 2327 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2329}}},                                                                                     // 2328 expr
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2330, Set: 225}}},                                                                         // 2329 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2334, Callee: 134, Tight: true}}},                                                           // 2330 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2332}}},                                                                                     // 2331 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2334, Callee: 136}}},                                                                        // 2332 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2325}, {Kind: Step, Target: 2328}, {Kind: Step, Target: 2331}}},                             // 2333 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2337}}},                                                                                     // 2334 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2333}, {Kind: Step, Target: 2336}}},                                                         // 2335 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                                                      // 2336 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2335}}},                                                                                     // 2337 expr
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2339}}},                                                                                     // 2338 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2343, Callee: 137}}},                                                                        // 2339 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2341, Set: 226}}},                                                                         // 2340 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2343, Callee: 135, Tight: true}}},                                                           // 2341 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2338}, {Kind: Step, Target: 2340}}},                                                         // 2342 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2355}}},                                                                                     // 2343 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2345}}},                                                                                     // 2344 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2346, Set: 227}}},                                                                         // 2345 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2354, Callee: 135, Tight: true}}},                                                           // 2346 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2348}}},                                                                                     // 2347 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2349, Set: 228}}},                                                                         // 2348 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2354, Callee: 135, Tight: true}}},                                                           // 2349 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2351}}},                                                                                     // 2350 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2352, Set: 88}}},                                                                          // 2351 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2354, Callee: 153}}},                                                                        // 2352 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2344}, {Kind: Step, Target: 2347}, {Kind: Step, Target: 2350}}},                             // 2353 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2357}}},                                                                                     // 2354 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2353}, {Kind: Step, Target: 2356}}},                                                         // 2355 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                                                      // 2356 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2355}}},                                                                                     // 2357 term
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2359, Set: 229}}},                                                                         // 2358 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2411, Callee: 135}}},                                                                        // 2359 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2362, Set: 230}}},                                                                         // 2360 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2363, Set: 231}}},                                                                         // 2361 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2361}, {Kind: Step, Target: 2363}}},                                                         // 2362 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2364}}},                                                                                     // 2363 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2365, Set: 232}}},                                                                         // 2364 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2366, Set: 30}}},                                                                          // 2365 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2411, Callee: 135}}},                                                                        // 2366 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2369, Set: 231}}},                                                                         // 2367 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2367}, {Kind: Step, Target: 2369}}},                                                         // 2368 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2370}}},                                                                                     // 2369 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2371, Set: 233}}},                                                                         // 2370 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2411, Callee: 135}}},                                                                        // 2371 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2374, Set: 231}}},                                                                         // 2372 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2372}, {Kind: Step, Target: 2374}}},                                                         // 2373 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2375}}},                                                                                     // 2374 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2376, Set: 234}}},                                                                         // 2375 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2377, Callee: 135}}},                                                                        // 2376 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2378, Set: 224}}},                                                                         // 2377 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2379, Callee: 135}}},                                                                        // 2378 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2411}}},                                                                                     // 2379 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2382, Set: 230}}},                                                                         // 2380 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2383, Set: 231}}},                                                                         // 2381 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2381}, {Kind: Step, Target: 2383}}},                                                         // 2382 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2384}}},                                                                                     // 2383 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2387, Set: 235}}},                                                                         // 2384 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2386, Set: 88}}},                                                                          // 2385 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2388, Callee: 153}}},                                                                        // 2386 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2385}, {Kind: Step, Target: 2388}}},                                                         // 2387 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2411}}},                                                                                     // 2388 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2391, Set: 231}}},                                                                         // 2389 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2389}, {Kind: Step, Target: 2391}}},                                                         // 2390 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2392}}},                                                                                     // 2391 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2393, Set: 37}}},                                                                          // 2392 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2394, Set: 40}}},                                                                          // 2393 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2399, Callee: 134}}},                                                                        // 2394 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2396, Set: 41}}},                                                                          // 2395 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2398, Callee: 134}}},                                                                        // 2396 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2395}}},                                                                                     // 2397 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2401}}},                                                                                     // 2398 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2397}, {Kind: Step, Target: 2400}}},                                                         // 2399 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2403}}},                                                                                     // 2400 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2399}}},                                                                                     // 2401 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2404, Set: 41}}},                                                                          // 2402 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2402}, {Kind: Step, Target: 2404}}},                                                         // 2403 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2405}}},                                                                                     // 2404 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2408, Set: 42}}},                                                                          // 2405 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2407, Set: 88}}},                                                                          // 2406 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2409, Callee: 153}}},                                                                        // 2407 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2406}, {Kind: Step, Target: 2409}}},                                                         // 2408 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2411}}},                                                                                     // 2409 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2358}, {Kind: Step, Target: 2360}, {Kind: Step, Target: 2368}, {Kind: Step, Target: 2373}, {Kind: Step, Target: 2380}, {Kind: Step, Target: 2390}}}, // 2410 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},               // 2411 comparison
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2424, Callee: 138}}}, // 2412 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2424, Callee: 139}}}, // 2413 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2424, Callee: 140}}}, // 2414 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2424, Callee: 144}}}, // 2415 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2424, Callee: 145}}}, // 2416 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2424, Callee: 146}}}, // 2417 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2424, Callee: 149}}}, // 2418 primary
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2420, Set: 40}}},   // 2419 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2421, Callee: 134}}}, // 2420 primary
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2422, Set: 42}}},   // 2421 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2424}}},              // 2422 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2412}, {Kind: Step, Target: 2413}, {Kind: Step, Target: 2414}, {Kind: Step, Target: 2415}, {Kind: Step, Target: 2416}, {Kind: Step, Target: 2417}, {Kind: Step, Target: 2418}, {Kind: Step, Target: 2419}}}, // 2423 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                          // 2424 primary
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2426, Set: 236}}},                                             // 2425 literal
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                          // 2426 literal
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2428, Set: 162}}},                                             // 2427 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2429, Set: 237}}},                                             // 2428 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2430, Callee: 336}}},                                            // 2429 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2431, Set: 40}}},                                              // 2430 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2432, Callee: 143}}},                                            // 2431 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2433, Set: 42}}},                                              // 2432 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                          // 2433 udfCall
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2435, Callee: 142}}},                                            // 2434 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2442, Set: 40}}},                                              // 2435 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2443, Set: 238}}},                                             // 2436 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2440, Callee: 143}}},                                            // 2437 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2439, Set: 88}}},                                              // 2438 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2441, Callee: 141}}},                                            // 2439 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2438}, {Kind: Step, Target: 2441}}},                             // 2440 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2443}}},                                                         // 2441 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2436}, {Kind: Step, Target: 2437}}},                             // 2442 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2444}}},                                                         // 2443 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2445, Set: 42}}},                                              // 2444 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                          // 2445 call
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2464, Set: 67}}},                                              // 2446 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2448, Set: 45}}},                                              // 2447 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2449, Set: 46}}},                                              // 2448 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2452, Callee: 32}}},                                             // 2449 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2451, Set: 41}}},                                              // 2450 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2453, Callee: 34}}},                                             // 2451 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2450}}},                                                         // 2452 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2454}}},                                                         // 2453 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2452}, {Kind: Step, Target: 2455}}},                             // 2454 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2456}}},                                                         // 2455 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2457, Set: 47}}},                                              // 2456 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2464}}},                                                         // 2457 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2459, Set: 48}}},                                              // 2458 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2460, Set: 46}}},                                              // 2459 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2461, Callee: 32}}},                                             // 2460 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2462, Set: 47}}},                                              // 2461 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2464}}},                                                         // 2462 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2446}, {Kind: Step, Target: 2447}, {Kind: Step, Target: 2458}}}, // 2463 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2464 nestedType
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2466, Callee: 336}}},                                            // 2465 functionName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2466 functionName
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2472, Callee: 134}}},                                            // 2467 arguments
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2469, Set: 41}}},                                              // 2468 arguments
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2471, Callee: 134}}},                                            // 2469 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2468}}},                                                         // 2470 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2474}}},                                                         // 2471 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2470}, {Kind: Step, Target: 2473}}},                             // 2472 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2476}}},                                                         // 2473 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2472}}},                                                         // 2474 arguments
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2477, Set: 41}}},                                              // 2475 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2475}, {Kind: Step, Target: 2477}}},                             // 2476 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2479}}},                                                         // 2477 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2467}, {Kind: Step, Target: 2479}}},                             // 2478 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2479 arguments
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2481, Set: 239}}},                                             // 2480 array
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2486, Callee: 134}}},                                            // 2481 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2483, Set: 41}}},                                              // 2482 array
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2485, Callee: 134}}},                                            // 2483 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2482}}},                                                         // 2484 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2488}}},                                                         // 2485 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2484}, {Kind: Step, Target: 2487}}},                             // 2486 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2490}}},                                                         // 2487 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2486}}},                                                         // 2488 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2491, Set: 41}}},                                              // 2489 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2489}, {Kind: Step, Target: 2491}}},                             // 2490 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2492}}},                                                         // 2491 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2493, Set: 240}}},                                             // 2492 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2493 array
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2495, Set: 241}}},                                             // 2494 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2496, Callee: 134}}},                                            // 2495 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2497, Set: 242}}},                                             // 2496 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2498, Callee: 134}}},                                            // 2497 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2499, Set: 243}}},                                             // 2498 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2500, Callee: 134}}},                                            // 2499 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2501, Set: 244}}},                                             // 2500 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2501 ifExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2504, Set: 245}}},                                             // 2502 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2505, Callee: 147}}},                                            // 2503 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2503}, {Kind: Step, Target: 2505}}},                             // 2504 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2507}}},                                                         // 2505 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2508, Callee: 148}}},                                            // 2506 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2506}}},                                                         // 2507 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2509}}},                                                         // 2508 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2507}, {Kind: Step, Target: 2510}}},                             // 2509 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2513}}},                                                         // 2510 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2512, Set: 243}}},                                             // 2511 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2514, Callee: 134}}},                                            // 2512 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2511}, {Kind: Step, Target: 2514}}},                             // 2513 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2515}}},                                                         // 2514 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2516, Set: 244}}},                                             // 2515 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2516 caseExpr
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2518, Callee: 134}}},                                            // 2517 caseOperand
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2518 caseOperand
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2520, Set: 246}}},                                             // 2519 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2521, Callee: 134}}},                                            // 2520 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2522, Set: 242}}},                                             // 2521 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2523, Callee: 134}}},                                            // 2522 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2523 whenArm
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2531, Callee: 151}}},                                            // 2524 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2526, Callee: 152}}},                                            // 2525 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2527, Set: 247}}},                                             // 2526 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2528, Callee: 151}}},                                            // 2527 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2531}}},                                                         // 2528 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2531, Callee: 150}}},                                            // 2529 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2524}, {Kind: Step, Target: 2525}, {Kind: Step, Target: 2529}}}, // 2530 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2531 fieldRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2533, Set: 248}}},                                             // 2532 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2534, Set: 247}}},                                             // 2533 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2535, Callee: 336}}},                                            // 2534 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2536, Set: 247}}},                                             // 2535 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2537, Callee: 151}}},                                            // 2536 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2537 stateRef
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2539, Callee: 336}}},                                            // 2538 fieldName
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2539 fieldName
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2541, Set: 249}}},                                             // 2540 scope
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2541 scope
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2543, Set: 250}}},                                             // 2542 castType
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2543 castType
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2545, Set: 241}}},                                             // 2544 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2546, Set: 231}}},                                             // 2545 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2547, Set: 251}}},                                             // 2546 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2547 ifNotExists
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2549, Set: 241}}},                                             // 2548 ifExists
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2550, Set: 251}}},                                             // 2549 ifExists
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2550 ifExists
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2552, Set: 225}}},                                             // 2551 orReplace
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2553, Set: 252}}},                                             // 2552 orReplace
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2553 orReplace
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2555, Set: 253}}},                                             // 2554 attachment
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2555 attachment
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2557, Set: 23}}},                                              // 2556 count
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2557 count
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2559, Set: 23}}},                                              // 2558 unsigned
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2559 unsigned
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2561, Set: 23}}},                                              // 2560 duration
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2562, Callee: 161}}},                                            // 2561 duration
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2562 duration
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2564, Set: 254}}},                                             // 2563 durationUnit
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2564 durationUnit
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2566, Set: 23}}},                                              // 2565 byteSize
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2567, Callee: 163}}},                                            // 2566 byteSize
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2567 byteSize
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2569, Set: 255}}},                                             // 2568 byteUnit
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2569 byteUnit
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2573, Callee: 333}}},                                            // 2570 externalName
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2573, Set: 20}}},                                              // 2571 externalName
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2570}, {Kind: Step, Target: 2571}}},                             // 2572 externalName
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2573 externalName
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2575, Set: 256}}},                                             // 2574 literalValue
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2575 literalValue
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2577, Set: 94}}},                                              // 2576 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2579, Callee: 347}}},                                            // 2577 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2580, Callee: 167}}},                                            // 2578 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2578}, {Kind: Step, Target: 2580}}},                             // 2579 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2580 resourceBinding
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2584, Set: 96}}},                                              // 2581 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2585, Callee: 159}}},                                            // 2582 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2585, Set: 257}}},                                             // 2583 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2582}, {Kind: Step, Target: 2583}}},                             // 2584 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2585 versionSelector
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2591, Callee: 169}}},                                            // 2586 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2588, Set: 247}}},                                             // 2587 hostName
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2590, Callee: 169}}},                                            // 2588 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2587}}},                                                         // 2589 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2593}}},                                                         // 2590 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2589}, {Kind: Step, Target: 2592}}},                             // 2591 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2597}}},                                                         // 2592 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2591}}},                                                         // 2593 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2597, Set: 20}}},                                              // 2594 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2597, Set: 238}}},                                             // 2595 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2586}, {Kind: Step, Target: 2594}, {Kind: Step, Target: 2595}}}, // 2596 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2597 hostName
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2603, Callee: 170}}},                                            // 2598 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2600, Set: 258}}},                                             // 2599 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2602, Callee: 170}}},                                            // 2600 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2599}}},                                                         // 2601 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2605}}},                                                         // 2602 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2601}, {Kind: Step, Target: 2604}}},                             // 2603 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2604 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2603}}},                                                         // 2605 hostLabel
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2616, Callee: 333}}},                                            // 2606 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2609, Set: 23}}},                                              // 2607 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2607}}},                                                         // 2608 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2610}}},                                                         // 2609 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2608}, {Kind: Step, Target: 2611}}},                             // 2610 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2613}}},                                                         // 2611 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2614, Callee: 333}}},                                            // 2612 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2612}, {Kind: Step, Target: 2614}}},                             // 2613 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2616}}},                                                         // 2614 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2606}, {Kind: Step, Target: 2608}}},                             // 2615 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2616 hostAtom
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2618, Set: 259}}},                                             // 2617 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2630, Set: 260}}},                                             // 2618 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2624, Callee: 172}}},                                            // 2619 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2621, Set: 41}}},                                              // 2620 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2623, Callee: 172}}},                                            // 2621 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2620}}},                                                         // 2622 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2626}}},                                                         // 2623 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2622}, {Kind: Step, Target: 2625}}},                             // 2624 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2628}}},                                                         // 2625 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2624}}},                                                         // 2626 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2629, Set: 41}}},                                              // 2627 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2627}, {Kind: Step, Target: 2629}}},                             // 2628 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2631}}},                                                         // 2629 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2619}, {Kind: Step, Target: 2631}}},                             // 2630 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2632}}},                                                         // 2631 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2633, Set: 261}}},                                             // 2632 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2633 configBlock
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2635, Set: 20}}},                                              // 2634 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2636, Set: 194}}},                                             // 2635 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2637, Callee: 173}}},                                            // 2636 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2637 configEntry
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2642, Set: 20}}},                                              // 2638 configValue
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2642, Set: 23}}},                                              // 2639 configValue
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2642, Callee: 333}}},                                            // 2640 configValue
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2638}, {Kind: Step, Target: 2639}, {Kind: Step, Target: 2640}}}, // 2641 configValue
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2642 configValue
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2648, Callee: 175}}},                                            // 2643 inputs
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2645, Set: 41}}},                                              // 2644 inputs
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2647, Callee: 175}}},                                            // 2645 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2644}}},                                                         // 2646 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2650}}},                                                         // 2647 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2646}, {Kind: Step, Target: 2649}}},                             // 2648 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2652}}},                                                         // 2649 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2648}}},                                                         // 2650 inputs
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2653, Callee: 176}}},                                            // 2651 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2651}, {Kind: Step, Target: 2653}}},                             // 2652 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2653 inputs
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2656, Callee: 353}}},                                            // 2654 input
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2657, Callee: 178}}},                                            // 2655 input
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2655}, {Kind: Step, Target: 2657}}},                             // 2656 input
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2657 input
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2659, Set: 262}}},                                             // 2658 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2660, Set: 38}}},                                              // 2659 collect
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2665, Callee: 160}}},                                            // 2660 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2662, Set: 85}}},                                              // 2661 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2663, Set: 170}}},                                             // 2662 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2664, Set: 263}}},                                             // 2663 collect
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2666, Callee: 162}}},                                            // 2664 collect
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2661}, {Kind: Step, Target: 2666}}},                             // 2665 collect
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2666 collect
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2668, Set: 264}}},                                             // 2667 filter
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2669, Callee: 178}}},                                            // 2668 filter
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2669 filter
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2671, Set: 193}}},                                             // 2670 whereClause
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2672, Callee: 134}}},                                            // 2671 whereClause
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2672 whereClause
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2674, Set: 265}}},                                             // 2673 branching
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2675, Set: 137}}},                                             // 2674 branching
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2678, Callee: 352}}},                                            // 2675 branching
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2678, Set: 266}}},                                             // 2676 branching
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2673}, {Kind: Step, Target: 2676}}},                             // 2677 branching
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2678 branching
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2680, Set: 72}}},                                              // 2679 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2681, Set: 134}}},                                             // 2680 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2682, Set: 135}}},                                             // 2681 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2683, Callee: 353}}},                                            // 2682 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2684, Callee: 181}}},                                            // 2683 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2684 stateDependency
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2686, Set: 267}}},                                             // 2685 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2703, Set: 268}}},                                             // 2686 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2688, Set: 269}}},                                             // 2687 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2689, Set: 260}}},                                             // 2688 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2694, Callee: 182}}},                                            // 2689 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2691, Set: 41}}},                                              // 2690 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2693, Callee: 182}}},                                            // 2691 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2690}}},                                                         // 2692 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2696}}},                                                         // 2693 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2692}, {Kind: Step, Target: 2695}}},                             // 2694 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2698}}},                                                         // 2695 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2694}}},                                                         // 2696 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2699, Set: 41}}},                                              // 2697 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2697}, {Kind: Step, Target: 2699}}},                             // 2698 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2700}}},                                                         // 2699 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2701, Set: 261}}},                                             // 2700 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2703}}},                                                         // 2701 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2685}, {Kind: Step, Target: 2687}}},                             // 2702 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2703 statePolicy
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2707, Callee: 336}}},                                            // 2704 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2707, Set: 20}}},                                              // 2705 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2704}, {Kind: Step, Target: 2705}}},                             // 2706 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2708}}},                                                         // 2707 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2709, Set: 194}}},                                             // 2708 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2710, Callee: 134}}},                                            // 2709 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2710 defaultSet
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2713, Callee: 184}}},                                            // 2711 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2711}, {Kind: Step, Target: 2713}}},                             // 2712 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2715}}},                                                         // 2713 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2716, Callee: 186}}},                                            // 2714 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2714}, {Kind: Step, Target: 2716}}},                             // 2715 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2718}}},                                                         // 2716 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2719, Callee: 178}}},                                            // 2717 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2717}, {Kind: Step, Target: 2719}}},                             // 2718 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2721}}},                                                         // 2719 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2722, Callee: 189}}},                                            // 2720 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2720}, {Kind: Step, Target: 2722}}},                             // 2721 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2722 construction
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2744, Set: 270}}},                                             // 2723 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2734, Set: 271}}},                                             // 2724 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2726, Set: 272}}},                                             // 2725 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2731, Callee: 336}}},                                            // 2726 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2728, Set: 41}}},                                              // 2727 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2730, Callee: 336}}},                                            // 2728 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2727}}},                                                         // 2729 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2733}}},                                                         // 2730 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2729}, {Kind: Step, Target: 2732}}},                             // 2731 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2735}}},                                                         // 2732 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2731}}},                                                         // 2733 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2725}, {Kind: Step, Target: 2735}}},                             // 2734 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2745}}},                                                         // 2735 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2741, Callee: 185}}},                                            // 2736 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2738, Set: 41}}},                                              // 2737 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2740, Callee: 185}}},                                            // 2738 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2737}}},                                                         // 2739 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2743}}},                                                         // 2740 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2739}, {Kind: Step, Target: 2742}}},                             // 2741 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2745}}},                                                         // 2742 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2741}}},                                                         // 2743 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2724}, {Kind: Step, Target: 2736}}},                             // 2744 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2745 inherit
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2749, Callee: 336}}},                                            // 2746 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2748, Set: 273}}},                                             // 2747 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2750, Set: 44}}},                                              // 2748 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2747}, {Kind: Step, Target: 2750}}},                             // 2749 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2750 inheritItem
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2752, Set: 16}}},                                              // 2751 setClause
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2757, Callee: 187}}},                                            // 2752 setClause
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2754, Set: 41}}},                                              // 2753 setClause
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2756, Callee: 187}}},                                            // 2754 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2753}}},                                                         // 2755 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2759}}},                                                         // 2756 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2755}, {Kind: Step, Target: 2758}}},                             // 2757 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2758 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2757}}},                                                         // 2759 setClause
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2761, Callee: 188}}},                                            // 2760 assignment
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2762, Set: 194}}},                                             // 2761 assignment
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2763, Callee: 134}}},                                            // 2762 assignment
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2763 assignment
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2769, Callee: 336}}},                                            // 2764 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2766, Set: 274}}},                                             // 2765 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2767, Set: 247}}},                                             // 2766 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2769, Callee: 336}}},                                            // 2767 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2764}, {Kind: Step, Target: 2765}}},                             // 2768 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2769 setTarget
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2771, Set: 275}}},                                             // 2770 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2776, Callee: 190}}},                                            // 2771 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2773, Set: 41}}},                                              // 2772 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2775, Callee: 190}}},                                            // 2773 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2772}}},                                                         // 2774 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2778}}},                                                         // 2775 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2774}, {Kind: Step, Target: 2777}}},                             // 2776 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2777 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2776}}},                                                         // 2778 invokeClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2780, Callee: 142}}},                                            // 2779 invocation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2781, Set: 40}}},                                              // 2780 invocation
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2782, Callee: 143}}},                                            // 2781 invocation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2783, Set: 42}}},                                              // 2782 invocation
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2783 invocation
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2793, Set: 276}}},                                             // 2784 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2786, Set: 277}}},                                             // 2785 flush
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2787, Callee: 160}}},                                            // 2786 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2788, Set: 85}}},                                              // 2787 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2789, Set: 170}}},                                             // 2788 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2790, Set: 263}}},                                             // 2789 flush
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2791, Callee: 162}}},                                            // 2790 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2794}}},                                                         // 2791 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2794, Set: 278}}},                                             // 2792 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2785}, {Kind: Step, Target: 2792}}},                             // 2793 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2794 flush
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2796, Set: 279}}},                                             // 2795 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2797, Set: 159}}},                                             // 2796 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2798, Set: 280}}},                                             // 2797 retry
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2799, Callee: 160}}},                                            // 2798 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2800, Set: 85}}},                                              // 2799 retry
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2801, Callee: 160}}},                                            // 2800 retry
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2801 retry
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2803, Set: 281}}},                                             // 2802 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2804, Set: 118}}},                                             // 2803 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2805, Callee: 160}}},                                            // 2804 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2805 ackTimeout
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2809, Set: 282}}},                                             // 2806 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2809, Callee: 195}}},                                            // 2807 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2806}, {Kind: Step, Target: 2807}}},                             // 2808 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2809 ackWindow
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2813, Set: 283}}},                                             // 2810 parallel
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2812, Set: 85}}},                                              // 2811 parallel
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2814, Callee: 158}}},                                            // 2812 parallel
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2811}, {Kind: Step, Target: 2814}}},                             // 2813 parallel
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2814 parallel
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2816, Set: 32}}},                                              // 2815 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2817, Set: 73}}},                                              // 2816 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2832, Set: 284}}},                                             // 2817 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2833, Set: 285}}},                                             // 2818 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2833, Set: 286}}},                                             // 2819 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2821, Set: 123}}},                                             // 2820 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2822, Set: 28}}},                                              // 2821 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2823, Callee: 353}}},                                            // 2822 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2824, Set: 16}}},                                              // 2823 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2829, Callee: 197}}},                                            // 2824 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2826, Set: 41}}},                                              // 2825 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2828, Callee: 197}}},                                            // 2826 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2825}}},                                                         // 2827 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2831}}},                                                         // 2828 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2827}, {Kind: Step, Target: 2830}}},                             // 2829 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2833}}},                                                         // 2830 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2829}}},                                                         // 2831 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2818}, {Kind: Step, Target: 2819}, {Kind: Step, Target: 2820}}}, // 2832 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2833 messageError
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2835, Callee: 336}}},                                            // 2834 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2836, Set: 194}}},                                             // 2835 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2837, Callee: 134}}},                                            // 2836 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2837 errorSet
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2839, Set: 32}}},                                              // 2838 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2840, Set: 287}}},                                             // 2839 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2841, Set: 284}}},                                             // 2840 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2842, Set: 288}}},                                             // 2841 generalError
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2842 generalError
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2844, Set: 28}}},                                              // 2843 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2847, Callee: 353}}},                                            // 2844 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2847, Callee: 200}}},                                            // 2845 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2843}, {Kind: Step, Target: 2845}}},                             // 2846 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2848}}},                                                         // 2847 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2850, Callee: 183}}},                                            // 2848 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2851, Callee: 191}}},                                            // 2849 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2849}, {Kind: Step, Target: 2851}}},                             // 2850 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2853}}},                                                         // 2851 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2854, Callee: 196}}},                                            // 2852 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2852}, {Kind: Step, Target: 2854}}},                             // 2853 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2854 route
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2856, Set: 289}}},                                             // 2855 into
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2858, Callee: 339}}},                                            // 2856 into
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2859, Set: 134}}},                                             // 2857 into
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2857}, {Kind: Step, Target: 2859}}},                             // 2858 into
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2859 into
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2861, Set: 28}}},                                              // 2860 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2864, Callee: 353}}},                                            // 2861 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2864, Callee: 200}}},                                            // 2862 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2860}, {Kind: Step, Target: 2862}}},                             // 2863 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2865}}},                                                         // 2864 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2867, Callee: 183}}},                                            // 2865 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2868, Callee: 202}}},                                            // 2866 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2866}, {Kind: Step, Target: 2868}}},                             // 2867 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2870}}},                                                         // 2868 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2871, Callee: 191}}},                                            // 2869 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2869}, {Kind: Step, Target: 2871}}},                             // 2870 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2873}}},                                                         // 2871 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2874, Callee: 196}}},                                            // 2872 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2872}, {Kind: Step, Target: 2874}}},                             // 2873 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2874 entryRoute
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2876, Set: 265}}},                                             // 2875 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2877, Set: 137}}},                                             // 2876 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2887, Callee: 352}}},                                            // 2877 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2879, Set: 16}}},                                              // 2878 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2884, Callee: 203}}},                                            // 2879 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2881, Set: 41}}},                                              // 2880 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2883, Callee: 203}}},                                            // 2881 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2880}}},                                                         // 2882 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2886}}},                                                         // 2883 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2882}, {Kind: Step, Target: 2885}}},                             // 2884 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2888}}},                                                         // 2885 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2884}}},                                                         // 2886 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2878}, {Kind: Step, Target: 2888}}},                             // 2887 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2891}}},                                                         // 2888 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2891, Set: 266}}},                                             // 2889 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2875}, {Kind: Step, Target: 2889}}},                             // 2890 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2891 entryBranch
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2897, Callee: 336}}},                                            // 2892 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2894, Set: 127}}},                                             // 2893 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2895, Set: 247}}},                                             // 2894 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2897, Callee: 336}}},                                            // 2895 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2892}, {Kind: Step, Target: 2893}}},                             // 2896 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2898}}},                                                         // 2897 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2899, Set: 194}}},                                             // 2898 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2900, Callee: 134}}},                                            // 2899 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2900 branchSet
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2902, Set: 28}}},                                              // 2901 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2905, Callee: 353}}},                                            // 2902 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2905, Callee: 200}}},                                            // 2903 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2901}, {Kind: Step, Target: 2903}}},                             // 2904 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2906}}},                                                         // 2905 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2908, Callee: 186}}},                                            // 2906 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2909, Callee: 178}}},                                            // 2907 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2907}, {Kind: Step, Target: 2909}}},                             // 2908 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2911}}},                                                         // 2909 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2912, Callee: 191}}},                                            // 2910 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2910}, {Kind: Step, Target: 2912}}},                             // 2911 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2914}}},                                                         // 2912 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2915, Callee: 196}}},                                            // 2913 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2913}, {Kind: Step, Target: 2915}}},                             // 2914 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2915 setRoute
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2917, Set: 28}}},                                              // 2916 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2920, Callee: 353}}},                                            // 2917 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2920, Callee: 200}}},                                            // 2918 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2916}, {Kind: Step, Target: 2918}}},                             // 2919 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2921}}},                                                         // 2920 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2923, Callee: 186}}},                                            // 2921 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2924, Callee: 178}}},                                            // 2922 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2922}, {Kind: Step, Target: 2924}}},                             // 2923 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2926}}},                                                         // 2924 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2927, Callee: 196}}},                                            // 2925 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2925}, {Kind: Step, Target: 2927}}},                             // 2926 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 2927 windowRoute
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2929, Set: 28}}},                                              // 2928 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2931, Callee: 353}}},                                            // 2929 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2932, Callee: 186}}},                                            // 2930 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2930}, {Kind: Step, Target: 2932}}},                             // 2931 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2934}}},                                                         // 2932 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2935, Callee: 178}}},                                            // 2933 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2933}, {Kind: Step, Target: 2935}}},                             // 2934 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2937}}},                                                         // 2935 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2938, Callee: 196}}},                                            // 2936 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2936}, {Kind: Step, Target: 2938}}},                             // 2937 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2938 wasmRoute
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2940, Set: 28}}},                                              // 2939 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2941, Callee: 353}}},                                            // 2940 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 183}}},                                            // 2941 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2944, Callee: 191}}},                                            // 2942 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2942}, {Kind: Step, Target: 2944}}},                             // 2943 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2946}}},                                                         // 2944 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2947, Callee: 196}}},                                            // 2945 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2945}, {Kind: Step, Target: 2947}}},                             // 2946 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 2947 addedRoute
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2949, Set: 28}}},                                              // 2948 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2950, Callee: 353}}},                                            // 2949 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2952, Callee: 183}}},                                            // 2950 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2953, Callee: 202}}},                                            // 2951 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2951}, {Kind: Step, Target: 2953}}},                             // 2952 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2955}}},                                                         // 2953 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2956, Callee: 191}}},                                            // 2954 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2954}, {Kind: Step, Target: 2956}}},                             // 2955 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2958}}},                                                         // 2956 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2959, Callee: 196}}},                                            // 2957 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2957}, {Kind: Step, Target: 2959}}},                             // 2958 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 2959 addedEntryRoute
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2961, Set: 28}}},                                              // 2960 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2962, Callee: 353}}},                                            // 2961 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2964, Callee: 186}}},                                            // 2962 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2965, Callee: 178}}},                                            // 2963 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2963}, {Kind: Step, Target: 2965}}},                             // 2964 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2967}}},                                                         // 2965 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2968, Callee: 191}}},                                            // 2966 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2966}, {Kind: Step, Target: 2968}}},                             // 2967 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2970}}},                                                         // 2968 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2971, Callee: 196}}},                                            // 2969 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2969}, {Kind: Step, Target: 2971}}},                             // 2970 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 2971 addedSetRoute
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2973, Set: 178}}},                                             // 2972 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2974, Callee: 338}}},                                            // 2973 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2975, Set: 30}}},                                              // 2974 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2977, Callee: 174}}},                                            // 2975 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2978, Callee: 177}}},                                            // 2976 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2976}, {Kind: Step, Target: 2978}}},                             // 2977 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2982}}},                                                         // 2978 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2981, Callee: 180}}},                                            // 2979 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2979}}},                                                         // 2980 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2984}}},                                                         // 2981 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2980}, {Kind: Step, Target: 2983}}},                             // 2982 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2986}}},                                                         // 2983 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2982}}},                                                         // 2984 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2987, Callee: 201}}},                                            // 2985 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2985}}},                                                         // 2986 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2988}}},                                                         // 2987 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2986}, {Kind: Step, Target: 2989}}},                             // 2988 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 2989 createReingestor
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2991, Set: 178}}},                                             // 2990 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2992, Callee: 355}}},                                            // 2991 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2997, Callee: 212}}},                                            // 2992 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2994, Set: 41}}},                                              // 2993 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2996, Callee: 212}}},                                            // 2994 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2993}}},                                                         // 2995 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2999}}},                                                         // 2996 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2995}, {Kind: Step, Target: 2998}}},                             // 2997 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 2998 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2997}}},                                                         // 2999 alterReingestor
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3005, Callee: 213}}},                                            // 3000 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3002, Set: 290}}},                                             // 3001 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3003, Set: 291}}},                                             // 3002 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3005, Callee: 208}}},                                            // 3003 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3000}, {Kind: Step, Target: 3001}}},                             // 3004 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 3005 reingestorOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3035, Callee: 214}}},                                            // 3006 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3008, Set: 16}}},                                              // 3007 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3009, Set: 264}}},                                             // 3008 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3035, Callee: 178}}},                                            // 3009 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3011, Set: 52}}},                                              // 3010 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3012, Set: 264}}},                                             // 3011 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3035, Set: 193}}},                                             // 3012 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3014, Set: 50}}},                                              // 3013 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3015, Set: 134}}},                                             // 3014 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3016, Set: 135}}},                                             // 3015 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3017, Callee: 353}}},                                            // 3016 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3018, Callee: 181}}},                                            // 3017 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3035}}},                                                         // 3018 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3020, Set: 52}}},                                              // 3019 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3021, Set: 134}}},                                             // 3020 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3022, Set: 135}}},                                             // 3021 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3035, Callee: 353}}},                                            // 3022 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3024, Set: 2}}},                                               // 3023 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3025, Set: 134}}},                                             // 3024 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3026, Set: 135}}},                                             // 3025 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3027, Callee: 353}}},                                            // 3026 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3028, Set: 16}}},                                              // 3027 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3029, Callee: 181}}},                                            // 3028 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3035}}},                                                         // 3029 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3031, Set: 52}}},                                              // 3030 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3032, Set: 291}}},                                             // 3031 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3033, Set: 28}}},                                              // 3032 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3035, Callee: 353}}},                                            // 3033 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3006}, {Kind: Step, Target: 3007}, {Kind: Step, Target: 3010}, {Kind: Step, Target: 3013}, {Kind: Step, Target: 3019}, {Kind: Step, Target: 3023}, {Kind: Step, Target: 3030}}}, // 3034 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                              // 3035 nodeOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3037, Set: 50}}},                  // 3036 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3038, Set: 30}}},                  // 3037 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3040, Callee: 353}}},                // 3038 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3041, Callee: 178}}},                // 3039 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3039}, {Kind: Step, Target: 3041}}}, // 3040 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3061}}},                             // 3041 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3043, Set: 52}}},                  // 3042 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3044, Set: 30}}},                  // 3043 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3061, Callee: 353}}},                // 3044 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3046, Set: 2}}},                   // 3045 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3047, Set: 30}}},                  // 3046 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3052, Callee: 353}}},                // 3047 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3049, Set: 16}}},                  // 3048 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3053, Callee: 178}}},                // 3049 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3051, Set: 52}}},                  // 3050 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3053, Set: 193}}},                 // 3051 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3048}, {Kind: Step, Target: 3050}}}, // 3052 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3061}}},                             // 3053 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3055, Set: 16}}},                  // 3054 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3061, Callee: 176}}},                // 3055 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3057, Set: 52}}},                  // 3056 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3061, Set: 262}}},                 // 3057 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3059, Set: 16}}},                  // 3058 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3061, Callee: 157}}},                // 3059 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3036}, {Kind: Step, Target: 3042}, {Kind: Step, Target: 3045}, {Kind: Step, Target: 3054}, {Kind: Step, Target: 3056}, {Kind: Step, Target: 3058}}}, // 3060 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3061 inputOperation
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3063, Set: 174}}},                                             // 3062 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3064, Callee: 338}}},                                            // 3063 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3065, Set: 30}}},                                              // 3064 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3067, Callee: 174}}},                                            // 3065 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3068, Callee: 177}}},                                            // 3066 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3066}, {Kind: Step, Target: 3068}}},                             // 3067 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3070}}},                                                         // 3068 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3071, Callee: 216}}},                                            // 3069 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3069}, {Kind: Step, Target: 3071}}},                             // 3070 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3073}}},                                                         // 3071 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3074, Callee: 179}}},                                            // 3072 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3072}, {Kind: Step, Target: 3074}}},                             // 3073 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3078}}},                                                         // 3074 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3077, Callee: 180}}},                                            // 3075 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3075}}},                                                         // 3076 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3080}}},                                                         // 3077 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3076}, {Kind: Step, Target: 3079}}},                             // 3078 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3082}}},                                                         // 3079 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3078}}},                                                         // 3080 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3083, Callee: 199}}},                                            // 3081 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3081}}},                                                         // 3082 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3084}}},                                                         // 3083 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3082}, {Kind: Step, Target: 3085}}},                             // 3084 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3085 createJunction
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3087, Set: 292}}},                                             // 3086 unnest
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3092, Callee: 217}}},                                            // 3087 unnest
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3089, Set: 41}}},                                              // 3088 unnest
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3091, Callee: 217}}},                                            // 3089 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3088}}},                                                         // 3090 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3094}}},                                                         // 3091 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3090}, {Kind: Step, Target: 3093}}},                             // 3092 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3093 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3092}}},                                                         // 3094 unnest
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3098, Callee: 341}}},                                            // 3095 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3097, Set: 88}}},                                              // 3096 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3099, Callee: 340}}},                                            // 3097 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3096}, {Kind: Step, Target: 3099}}},                             // 3098 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 3099 unnestedList
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3101, Set: 175}}},                                             // 3100 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3102, Callee: 338}}},                                            // 3101 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3103, Set: 30}}},                                              // 3102 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3105, Callee: 174}}},                                            // 3103 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3106, Callee: 177}}},                                            // 3104 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3104}, {Kind: Step, Target: 3106}}},                             // 3105 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3107}}},                                                         // 3106 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3108, Callee: 219}}},                                            // 3107 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3110, Callee: 220}}},                                            // 3108 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3111, Callee: 179}}},                                            // 3109 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3109}, {Kind: Step, Target: 3111}}},                             // 3110 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3115}}},                                                         // 3111 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3114, Callee: 180}}},                                            // 3112 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3112}}},                                                         // 3113 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3117}}},                                                         // 3114 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3113}, {Kind: Step, Target: 3116}}},                             // 3115 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3119}}},                                                         // 3116 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3115}}},                                                         // 3117 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3120, Callee: 199}}},                                            // 3118 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3118}}},                                                         // 3119 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3121}}},                                                         // 3120 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3119}, {Kind: Step, Target: 3122}}},                             // 3121 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 3122 createDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3124, Set: 293}}},                                             // 3123 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3125, Set: 32}}},                                              // 3124 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3130, Callee: 134}}},                                            // 3125 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3127, Set: 41}}},                                              // 3126 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3129, Callee: 134}}},                                            // 3127 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3126}}},                                                         // 3128 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3132}}},                                                         // 3129 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3128}, {Kind: Step, Target: 3131}}},                             // 3130 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3131 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3130}}},                                                         // 3132 deduplicateOn
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3134, Set: 85}}},                                              // 3133 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3135, Set: 21}}},                                              // 3134 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3136, Callee: 160}}},                                            // 3135 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3136 maxTime
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3138, Set: 179}}},                                             // 3137 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3139, Callee: 338}}},                                            // 3138 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3140, Set: 30}}},                                              // 3139 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3142, Callee: 174}}},                                            // 3140 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3143, Callee: 177}}},                                            // 3141 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3141}, {Kind: Step, Target: 3143}}},                             // 3142 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3144}}},                                                         // 3143 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3145, Callee: 222}}},                                            // 3144 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3147, Callee: 220}}},                                            // 3145 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3148, Callee: 179}}},                                            // 3146 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3146}, {Kind: Step, Target: 3148}}},                             // 3147 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3152}}},                                                         // 3148 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3151, Callee: 180}}},                                            // 3149 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3149}}},                                                         // 3150 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3154}}},                                                         // 3151 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3150}, {Kind: Step, Target: 3153}}},                             // 3152 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3156}}},                                                         // 3153 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3152}}},                                                         // 3154 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3157, Callee: 199}}},                                            // 3155 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3155}}},                                                         // 3156 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3158}}},                                                         // 3157 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3156}, {Kind: Step, Target: 3159}}},                             // 3158 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3159 createReorderer
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3161, Set: 137}}},                                             // 3160 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3166, Callee: 134}}},                                            // 3161 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3163, Set: 41}}},                                              // 3162 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3165, Callee: 134}}},                                            // 3163 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3162}}},                                                         // 3164 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3168}}},                                                         // 3165 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3164}, {Kind: Step, Target: 3167}}},                             // 3166 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3167 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3166}}},                                                         // 3168 orderBy
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3176, Callee: 213}}},                                            // 3169 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3171, Set: 16}}},                                              // 3170 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3176, Callee: 179}}},                                            // 3171 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3173, Set: 290}}},                                             // 3172 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3174, Set: 291}}},                                             // 3173 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3176, Callee: 207}}},                                            // 3174 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3169}, {Kind: Step, Target: 3170}, {Kind: Step, Target: 3172}}}, // 3175 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3176 processorOperation
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3178, Set: 174}}},                                             // 3177 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3179, Callee: 356}}},                                            // 3178 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3184, Callee: 223}}},                                            // 3179 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3181, Set: 41}}},                                              // 3180 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3183, Callee: 223}}},                                            // 3181 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3180}}},                                                         // 3182 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3186}}},                                                         // 3183 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3182}, {Kind: Step, Target: 3185}}},                             // 3184 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3185 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3184}}},                                                         // 3186 alterJunction
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3188, Set: 175}}},                                             // 3187 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3189, Callee: 357}}},                                            // 3188 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3194, Callee: 226}}},                                            // 3189 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3191, Set: 41}}},                                              // 3190 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3193, Callee: 226}}},                                            // 3191 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3190}}},                                                         // 3192 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3196}}},                                                         // 3193 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3192}, {Kind: Step, Target: 3195}}},                             // 3194 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3195 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3194}}},                                                         // 3196 alterDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3203, Callee: 223}}},                                            // 3197 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3199, Set: 16}}},                                              // 3198 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3203, Callee: 219}}},                                            // 3199 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3201, Set: 16}}},                                              // 3200 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3203, Callee: 220}}},                                            // 3201 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3197}, {Kind: Step, Target: 3198}, {Kind: Step, Target: 3200}}}, // 3202 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3203 deduplicatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3205, Set: 179}}},                                             // 3204 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3206, Callee: 358}}},                                            // 3205 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3211, Callee: 228}}},                                            // 3206 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3208, Set: 41}}},                                              // 3207 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3210, Callee: 228}}},                                            // 3208 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3207}}},                                                         // 3209 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3213}}},                                                         // 3210 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3209}, {Kind: Step, Target: 3212}}},                             // 3211 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3212 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3211}}},                                                         // 3213 alterReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3220, Callee: 223}}},                                            // 3214 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3216, Set: 16}}},                                              // 3215 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3220, Callee: 222}}},                                            // 3216 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3218, Set: 16}}},                                              // 3217 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3220, Callee: 220}}},                                            // 3218 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3214}, {Kind: Step, Target: 3215}, {Kind: Step, Target: 3217}}}, // 3219 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3220 reordererOperation
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3222, Set: 176}}},                                             // 3221 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3223, Set: 103}}},                                             // 3222 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3224, Callee: 338}}},                                            // 3223 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3225, Set: 30}}},                                              // 3224 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3227, Callee: 174}}},                                            // 3225 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3228, Callee: 177}}},                                            // 3226 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3226}, {Kind: Step, Target: 3228}}},                             // 3227 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3229}}},                                                         // 3228 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3231, Callee: 230}}},                                            // 3229 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3232, Callee: 179}}},                                            // 3230 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3230}, {Kind: Step, Target: 3232}}},                             // 3231 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3236}}},                                                         // 3232 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3235, Callee: 180}}},                                            // 3233 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3233}}},                                                         // 3234 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3238}}},                                                         // 3235 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3234}, {Kind: Step, Target: 3237}}},                             // 3236 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3240}}},                                                         // 3237 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3236}}},                                                         // 3238 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3241, Callee: 205}}},                                            // 3239 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3239}}},                                                         // 3240 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3242}}},                                                         // 3241 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3240}, {Kind: Step, Target: 3243}}},                             // 3242 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3243 createWindow
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3245, Set: 294}}},                                             // 3244 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3246, Callee: 234}}},                                            // 3245 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3247, Set: 295}}},                                             // 3246 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3249, Callee: 234}}},                                            // 3247 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3250, Callee: 231}}},                                            // 3248 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3248}, {Kind: Step, Target: 3250}}},                             // 3249 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3250 windowExtent
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3253, Set: 296}}},                                             // 3251 windowAlignment
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3254, Callee: 232}}},                                            // 3252 windowAlignment
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3252}, {Kind: Step, Target: 3254}}},                             // 3253 windowAlignment
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3256}}},                                                         // 3254 windowAlignment
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3257, Callee: 233}}},                                            // 3255 windowAlignment
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3255}, {Kind: Step, Target: 3257}}},                             // 3256 windowAlignment
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3257 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3259, Set: 297}}},                                             // 3258 windowOffset
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3260, Callee: 160}}},                                            // 3259 windowOffset
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3260 windowOffset
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3262, Set: 298}}},                                             // 3261 windowLateness
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3263, Callee: 160}}},                                            // 3262 windowLateness
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3263 windowLateness
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3266, Callee: 235}}},                                            // 3264 windowBounds
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3267, Callee: 236}}},                                            // 3265 windowBounds
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3265}, {Kind: Step, Target: 3267}}},                             // 3266 windowBounds
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3273}}},                                                         // 3267 windowBounds
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3270, Callee: 236}}},                                            // 3268 windowBounds
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3271, Callee: 235}}},                                            // 3269 windowBounds
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3269}, {Kind: Step, Target: 3271}}},                             // 3270 windowBounds
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3273}}},                                                         // 3271 windowBounds
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3264}, {Kind: Step, Target: 3268}}},                             // 3272 windowBounds
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3273 windowBounds
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3275, Callee: 159}}},                                            // 3274 messageBound
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3276, Set: 299}}},                                             // 3275 messageBound
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3276 messageBound
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3278, Callee: 160}}},                                            // 3277 durationBound
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3279, Set: 300}}},                                             // 3278 durationBound
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3279 durationBound
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3281, Set: 180}}},                                             // 3280 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3282, Callee: 338}}},                                            // 3281 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3283, Set: 301}}},                                             // 3282 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3284, Set: 30}}},                                              // 3283 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3285, Callee: 174}}},                                            // 3284 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3286, Set: 302}}},                                             // 3285 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3287, Set: 30}}},                                              // 3286 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3288, Callee: 174}}},                                            // 3287 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3289, Set: 303}}},                                             // 3288 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3290, Callee: 178}}},                                            // 3289 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3291, Set: 304}}},                                             // 3290 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3292, Set: 305}}},                                             // 3291 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3293, Callee: 220}}},                                            // 3292 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3294, Set: 32}}},                                              // 3293 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3295, Set: 306}}},                                             // 3294 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3296, Set: 118}}},                                             // 3295 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3297, Callee: 238}}},                                            // 3296 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3298, Set: 41}}},                                              // 3297 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3300, Callee: 238}}},                                            // 3298 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3301, Callee: 179}}},                                            // 3299 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3299}, {Kind: Step, Target: 3301}}},                             // 3300 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3305}}},                                                         // 3301 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3304, Callee: 180}}},                                            // 3302 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3302}}},                                                         // 3303 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3307}}},                                                         // 3304 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3303}, {Kind: Step, Target: 3306}}},                             // 3305 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3309}}},                                                         // 3306 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3305}}},                                                         // 3307 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3310, Callee: 204}}},                                            // 3308 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3308}}},                                                         // 3309 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3311}}},                                                         // 3310 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3309}, {Kind: Step, Target: 3312}}},                             // 3311 createCorrelator
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3312 createCorrelator
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3318, Set: 52}}},                                              // 3313 timeoutAction
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3315, Set: 123}}},                                             // 3314 timeoutAction
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3316, Set: 28}}},                                              // 3315 timeoutAction
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3318, Callee: 353}}},                                            // 3316 timeoutAction
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3313}, {Kind: Step, Target: 3314}}},                             // 3317 timeoutAction
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3318 timeoutAction
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3320, Set: 101}}},                                             // 3319 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3321, Callee: 338}}},                                            // 3320 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3322, Set: 30}}},                                              // 3321 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3324, Callee: 174}}},                                            // 3322 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3325, Callee: 177}}},                                            // 3323 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3323}, {Kind: Step, Target: 3325}}},                             // 3324 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3326}}},                                                         // 3325 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3327, Set: 72}}},                                              // 3326 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3328, Callee: 166}}},                                            // 3327 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3329, Set: 307}}},                                             // 3328 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3330, Set: 20}}},                                              // 3329 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3331, Set: 308}}},                                             // 3330 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3332, Set: 260}}},                                             // 3331 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3337, Callee: 240}}},                                            // 3332 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3334, Set: 41}}},                                              // 3333 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3336, Callee: 240}}},                                            // 3334 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3333}}},                                                         // 3335 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3339}}},                                                         // 3336 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3335}, {Kind: Step, Target: 3338}}},                             // 3337 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3341}}},                                                         // 3338 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3337}}},                                                         // 3339 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3342, Set: 41}}},                                              // 3340 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3340}, {Kind: Step, Target: 3342}}},                             // 3341 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3343}}},                                                         // 3342 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3344, Set: 261}}},                                             // 3343 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3345, Set: 309}}},                                             // 3344 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3346, Set: 39}}},                                              // 3345 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3347, Set: 260}}},                                             // 3346 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3352, Callee: 241}}},                                            // 3347 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3349, Set: 41}}},                                              // 3348 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3351, Callee: 241}}},                                            // 3349 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3348}}},                                                         // 3350 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3354}}},                                                         // 3351 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3350}, {Kind: Step, Target: 3353}}},                             // 3352 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3356}}},                                                         // 3353 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3352}}},                                                         // 3354 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3357, Set: 41}}},                                              // 3355 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3355}, {Kind: Step, Target: 3357}}},                             // 3356 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3358}}},                                                         // 3357 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3360, Set: 261}}},                                             // 3358 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3361, Callee: 179}}},                                            // 3359 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3359}, {Kind: Step, Target: 3361}}},                             // 3360 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3365}}},                                                         // 3361 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3364, Callee: 180}}},                                            // 3362 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3362}}},                                                         // 3363 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3367}}},                                                         // 3364 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3363}, {Kind: Step, Target: 3366}}},                             // 3365 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3369}}},                                                         // 3366 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3365}}},                                                         // 3367 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3370, Callee: 199}}},                                            // 3368 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3368}}},                                                         // 3369 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3371}}},                                                         // 3370 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3369}, {Kind: Step, Target: 3372}}},                             // 3371 createInferencer
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3372 createInferencer
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3374, Callee: 241}}},                                            // 3373 tensorInput
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3375, Set: 194}}},                                             // 3374 tensorInput
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3376, Callee: 134}}},                                            // 3375 tensorInput
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3376 tensorInput
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3378, Set: 20}}},                                              // 3377 tensorDeclaration
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3379, Set: 310}}},                                             // 3378 tensorDeclaration
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3380, Set: 311}}},                                             // 3379 tensorDeclaration
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3381, Set: 46}}},                                              // 3380 tensorDeclaration
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3382, Set: 312}}},                                             // 3381 tensorDeclaration
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3383, Set: 47}}},                                              // 3382 tensorDeclaration
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3392, Set: 239}}},                                             // 3383 tensorDeclaration
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3389, Callee: 242}}},                                            // 3384 tensorDeclaration
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3386, Set: 41}}},                                              // 3385 tensorDeclaration
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3388, Callee: 242}}},                                            // 3386 tensorDeclaration
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3385}}},                                                         // 3387 tensorDeclaration
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3391}}},                                                         // 3388 tensorDeclaration
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3387}, {Kind: Step, Target: 3390}}},                             // 3389 tensorDeclaration
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3393}}},                                                         // 3390 tensorDeclaration
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3389}}},                                                         // 3391 tensorDeclaration
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3384}, {Kind: Step, Target: 3393}}},                             // 3392 tensorDeclaration
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3394}}},                                                         // 3393 tensorDeclaration
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3395, Set: 240}}},                                             // 3394 tensorDeclaration
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3395 tensorDeclaration
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3400, Callee: 34}}},                                             // 3396 tensorDimension
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3400, Set: 313}}},                                             // 3397 tensorDimension
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3400, Set: 170}}},                                             // 3398 tensorDimension
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3396}, {Kind: Step, Target: 3397}, {Kind: Step, Target: 3398}}}, // 3399 tensorDimension
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                          // 3400 tensorDimension
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3402, Set: 102}}},                                             // 3401 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3403, Set: 103}}},                                             // 3402 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3404, Callee: 338}}},                                            // 3403 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3405, Set: 30}}},                                              // 3404 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3407, Callee: 174}}},                                            // 3405 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3408, Callee: 177}}},                                            // 3406 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3406}, {Kind: Step, Target: 3408}}},                             // 3407 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3409}}},                                                         // 3408 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3410, Set: 72}}},                                              // 3409 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3411, Callee: 166}}},                                            // 3410 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3412, Set: 307}}},                                             // 3411 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3413, Set: 20}}},                                              // 3412 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3414, Set: 85}}},                                              // 3413 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3415, Set: 86}}},                                              // 3414 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3416, Callee: 158}}},                                            // 3415 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3417, Set: 85}}},                                              // 3416 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3418, Set: 314}}},                                             // 3417 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3420, Callee: 162}}},                                            // 3418 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3421, Callee: 179}}},                                            // 3419 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3419}, {Kind: Step, Target: 3421}}},                             // 3420 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3425}}},                                                         // 3421 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3424, Callee: 180}}},                                            // 3422 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3422}}},                                                         // 3423 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3427}}},                                                         // 3424 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3423}, {Kind: Step, Target: 3426}}},                             // 3425 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3429}}},                                                         // 3426 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3425}}},                                                         // 3427 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3430, Callee: 206}}},                                            // 3428 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3428}}},                                                         // 3429 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3431}}},                                                         // 3430 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3429}, {Kind: Step, Target: 3432}}},                             // 3431 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3437}}},                                                         // 3432 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3434, Set: 32}}},                                              // 3433 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3435, Set: 315}}},                                             // 3434 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3436, Set: 135}}},                                             // 3435 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3438, Set: 316}}},                                             // 3436 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3433}, {Kind: Step, Target: 3438}}},                             // 3437 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3443}}},                                                         // 3438 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3440, Set: 32}}},                                              // 3439 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3441, Set: 317}}},                                             // 3440 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3442, Set: 284}}},                                             // 3441 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3444, Set: 288}}},                                             // 3442 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3439}, {Kind: Step, Target: 3444}}},                             // 3443 createWasm
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                          // 3444 createWasm
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3446, Set: 316}}},                                             // 3445 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3447, Set: 102}}},                                             // 3446 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3448, Set: 103}}},                                             // 3447 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3449, Callee: 362}}},                                            // 3448 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3453, Set: 135}}},                                             // 3449 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3451, Set: 37}}},                                              // 3450 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3452, Set: 4}}},                                               // 3451 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3454, Callee: 369}}},                                            // 3452 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3450}, {Kind: Step, Target: 3454}}},                             // 3453 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3455}}},                                                         // 3454 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3472, Set: 38}}},                                              // 3455 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3473, Set: 266}}},                                             // 3456 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3458, Set: 271}}},                                             // 3457 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3473, Set: 318}}},                                             // 3458 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3460, Set: 127}}},                                             // 3459 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3461, Set: 319}}},                                             // 3460 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3462, Set: 260}}},                                             // 3461 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3467, Callee: 245}}},                                            // 3462 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3464, Set: 41}}},                                              // 3463 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3466, Callee: 245}}},                                            // 3464 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3463}}},                                                         // 3465 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3469}}},                                                         // 3466 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3465}, {Kind: Step, Target: 3468}}},                             // 3467 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3470}}},                                                         // 3468 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3467}}},                                                         // 3469 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3471, Set: 261}}},                                             // 3470 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3473}}},                                                         // 3471 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3456}, {Kind: Step, Target: 3457}, {Kind: Step, Target: 3459}}}, // 3472 resetWasm
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                          // 3473 resetWasm
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3475, Callee: 341}}},                                            // 3474 branchValue
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3476, Set: 194}}},                                             // 3475 branchValue
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3477, Callee: 246}}},                                            // 3476 branchValue
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                          // 3477 branchValue
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3479, Set: 320}}},                                             // 3478 signedLiteral
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3482, Callee: 247}}},                                            // 3479 signedLiteral
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3482, Callee: 165}}},                                            // 3480 signedLiteral
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3478}, {Kind: Step, Target: 3480}}},                             // 3481 signedLiteral
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                          // 3482 signedLiteral
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3484, Set: 23}}},                                              // 3483 number
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                          // 3484 number
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3486, Set: 181}}},                                             // 3485 createGenerator
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3487, Callee: 338}}},                                            // 3486 createGenerator
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3488, Set: 72}}},                                              // 3487 createGenerator
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3489, Set: 134}}},                                             // 3488 createGenerator
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3490, Set: 135}}},                                             // 3489 createGenerator
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3491, Callee: 353}}},                                            // 3490 createGenerator
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3492, Set: 277}}},                                             // 3491 createGenerator
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3494, Callee: 160}}},                                            // 3492 createGenerator
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3495, Callee: 179}}},                                            // 3493 createGenerator
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3493}, {Kind: Step, Target: 3495}}},                             // 3494 createGenerator
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3497}}},                                                         // 3495 createGenerator
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3498, Callee: 204}}},                                            // 3496 createGenerator
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3496}}},                                                         // 3497 createGenerator
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3499}}},                                                         // 3498 createGenerator
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3497}, {Kind: Step, Target: 3500}}},                             // 3499 createGenerator
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                          // 3500 createGenerator
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3502, Set: 181}}},                                             // 3501 alterGenerator
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3503, Callee: 363}}},                                            // 3502 alterGenerator
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3508, Callee: 250}}},                                            // 3503 alterGenerator
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3505, Set: 41}}},                                              // 3504 alterGenerator
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3507, Callee: 250}}},                                            // 3505 alterGenerator
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3504}}},                                                         // 3506 alterGenerator
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3510}}},                                                         // 3507 alterGenerator
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3506}, {Kind: Step, Target: 3509}}},                             // 3508 alterGenerator
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                          // 3509 alterGenerator
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3508}}},                                                         // 3510 alterGenerator
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3512, Set: 16}}},                                              // 3511 generatorOperation
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3513, Set: 134}}},                                             // 3512 generatorOperation
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3514, Set: 135}}},                                             // 3513 generatorOperation
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3528, Callee: 353}}},                                            // 3514 generatorOperation
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3516, Set: 16}}},                                              // 3515 generatorOperation
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3517, Set: 277}}},                                             // 3516 generatorOperation
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3528, Callee: 160}}},                                            // 3517 generatorOperation
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3519, Set: 16}}},                                              // 3518 generatorOperation
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3528, Callee: 179}}},                                            // 3519 generatorOperation
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3521, Set: 290}}},                                             // 3520 generatorOperation
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3522, Set: 291}}},                                             // 3521 generatorOperation
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3528, Callee: 209}}},                                            // 3522 generatorOperation
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3524, Set: 52}}},                                              // 3523 generatorOperation
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3525, Set: 291}}},                                             // 3524 generatorOperation
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3526, Set: 28}}},                                              // 3525 generatorOperation
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3528, Callee: 353}}},                                            // 3526 generatorOperation
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3511}, {Kind: Step, Target: 3515}, {Kind: Step, Target: 3518}, {Kind: Step, Target: 3520}, {Kind: Step, Target: 3523}}}, // 3527 generatorOperation
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                                                      // 3528 generatorOperation
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3531, Callee: 288}}},                                                                        // 3529 createIngestor
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3529}, {Kind: Step, Target: 3531}}},                                                         // 3530 createIngestor
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3532}}},                                                                                     // 3531 createIngestor
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3533, Set: 173}}},                                                                         // 3532 createIngestor
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3534, Callee: 338}}},                                                                        // 3533 createIngestor
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3535, Set: 30}}},                                                                          // 3534 createIngestor
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3537, Callee: 254}}},                                                                        // 3535 createIngestor
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3538, Callee: 258}}},                                                                        // 3536 createIngestor
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3536}, {Kind: Step, Target: 3538}}},                                                         // 3537 createIngestor
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3540}}},                                                                                     // 3538 createIngestor
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3541, Callee: 177}}},                                                                        // 3539 createIngestor
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3539}, {Kind: Step, Target: 3541}}},                                                         // 3540 createIngestor
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3543}}},                                                                                     // 3541 createIngestor
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3544, Callee: 201}}},                                                                        // 3542 createIngestor
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3542}}},                                                                                     // 3543 createIngestor
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3545}}},                                                                                     // 3544 createIngestor
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3543}, {Kind: Step, Target: 3546}}},                                                         // 3545 createIngestor
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3548}}},                                                                                     // 3546 createIngestor
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3549, Callee: 252}}},                                                                        // 3547 createIngestor
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3547}, {Kind: Step, Target: 3549}}},                                                         // 3548 createIngestor
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                                                      // 3549 createIngestor
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3551, Set: 32}}},                                                                          // 3550 ingestError
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3552, Set: 287}}},                                                                         // 3551 ingestError
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3556, Set: 284}}},                                                                         // 3552 ingestError
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3557, Set: 285}}},                                                                         // 3553 ingestError
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3557, Set: 286}}},                                                                         // 3554 ingestError
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3557, Callee: 253}}},                                                                        // 3555 ingestError
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3553}, {Kind: Step, Target: 3554}, {Kind: Step, Target: 3555}}},                             // 3556 ingestError
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                                                      // 3557 ingestError
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3559, Set: 123}}},                                                                         // 3558 generalRoute
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3560, Set: 28}}},                                                                          // 3559 generalRoute
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3570, Callee: 353}}},                                                                        // 3560 generalRoute
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 16}}},                                                                          // 3561 generalRoute
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3567, Callee: 197}}},                                                                        // 3562 generalRoute
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3564, Set: 41}}},                                                                          // 3563 generalRoute
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3566, Callee: 197}}},                                                                        // 3564 generalRoute
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3563}}},                                                                                     // 3565 generalRoute
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3569}}},                                                                                     // 3566 generalRoute
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3565}, {Kind: Step, Target: 3568}}},                                                         // 3567 generalRoute
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3571}}},                                                                                     // 3568 generalRoute
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3567}}},                                                                                     // 3569 generalRoute
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3561}, {Kind: Step, Target: 3571}}},                                                         // 3570 generalRoute
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                                                      // 3571 generalRoute
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3575, Callee: 259}}},                                                                        // 3572 ingestOrigin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3575, Callee: 265}}},                                                                        // 3573 ingestOrigin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3572}, {Kind: Step, Target: 3573}}},                                                         // 3574 ingestOrigin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3577}}},                                                                                     // 3575 ingestOrigin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3578, Callee: 286}}},                                                                        // 3576 ingestOrigin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3576}, {Kind: Step, Target: 3578}}},                                                         // 3577 ingestOrigin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3579}}},                                                                                     // 3578 ingestOrigin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3580, Callee: 255}}},                                                                        // 3579 ingestOrigin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3586}}},                                                                                     // 3580 ingestOrigin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3583, Callee: 277}}},                                                                        // 3581 ingestOrigin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3584, Callee: 286}}},                                                                        // 3582 ingestOrigin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3582}, {Kind: Step, Target: 3584}}},                                                         // 3583 ingestOrigin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3586}}},                                                                                     // 3584 ingestOrigin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3574}, {Kind: Step, Target: 3581}}},                                                         // 3585 ingestOrigin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                                                      // 3586 ingestOrigin
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3608, Set: 321}}},                                                                         // 3587 decoding
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3589, Set: 72}}},                                                                          // 3588 decoding
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3609, Callee: 346}}},                                                                        // 3589 decoding
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3592, Set: 67}}},                                                                          // 3590 decoding
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3593, Set: 322}}},                                                                         // 3591 decoding
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3591}, {Kind: Step, Target: 3593}}},                                                         // 3592 decoding
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3594}}},                                                                                     // 3593 decoding
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3595, Set: 40}}},                                                                          // 3594 decoding
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3600, Callee: 256}}},                                                                        // 3595 decoding
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3597, Set: 41}}},                                                                          // 3596 decoding
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3599, Callee: 256}}},                                                                        // 3597 decoding
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3596}}},                                                                                     // 3598 decoding
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3602}}},                                                                                     // 3599 decoding
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3598}, {Kind: Step, Target: 3601}}},                                                         // 3600 decoding
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3604}}},                                                                                     // 3601 decoding
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3600}}},                                                                                     // 3602 decoding
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3605, Set: 41}}},                                                                          // 3603 decoding
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3603}, {Kind: Step, Target: 3605}}},                                                         // 3604 decoding
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3606}}},                                                                                     // 3605 decoding
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3607, Set: 42}}},                                                                          // 3606 decoding
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3609}}},                                                                                     // 3607 decoding
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3588}, {Kind: Step, Target: 3590}}},                                                         // 3608 decoding
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                                                      // 3609 decoding
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3611, Callee: 340}}},                                                                        // 3610 decodedField
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3615, Callee: 32}}},                                                                         // 3611 decodedField
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3614, Callee: 257}}},                                                                        // 3612 decodedField
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3612}}},                                                                                     // 3613 decodedField
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3617}}},                                                                                     // 3614 decodedField
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3613}, {Kind: Step, Target: 3616}}},                                                         // 3615 decodedField
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                                                      // 3616 decodedField
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3615}}},                                                                                     // 3617 decodedField
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3624, Set: 43}}},                                                                          // 3618 fieldOption
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3624, Set: 44}}},                                                                          // 3619 fieldOption
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3624, Callee: 43}}},                                                                         // 3620 fieldOption
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3622, Set: 88}}},                                                                          // 3621 fieldOption
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3624, Set: 323}}},                                                                         // 3622 fieldOption
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3618}, {Kind: Step, Target: 3619}, {Kind: Step, Target: 3620}, {Kind: Step, Target: 3621}}}, // 3623 fieldOption
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                                                      // 3624 fieldOption
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3629, Set: 138}}},                                                                         // 3625 timestamp
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3630, Set: 19}}},                                                                          // 3626 timestamp
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3628, Set: 18}}},                                                                          // 3627 timestamp
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3630, Callee: 341}}},                                                                        // 3628 timestamp
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3626}, {Kind: Step, Target: 3627}}},                                                         // 3629 timestamp
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                                                      // 3630 timestamp
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3645, Callee: 260}}},                                                                        // 3631 ingestSource
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3645, Callee: 263}}},                                                                        // 3632 ingestSource
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3645, Callee: 264}}},                                                                        // 3633 ingestSource
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3645, Callee: 267}}},                                                                        // 3634 ingestSource
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3645, Callee: 268}}},                                                                        // 3635 ingestSource
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3645, Callee: 269}}},                                                                        // 3636 ingestSource
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3645, Callee: 270}}},                                                                        // 3637 ingestSource
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3645, Callee: 271}}},                                                                        // 3638 ingestSource
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3645, Callee: 272}}},                                                                        // 3639 ingestSource
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3645, Callee: 273}}},                                                                        // 3640 ingestSource
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3645, Callee: 274}}},                                                                        // 3641 ingestSource
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3645, Callee: 275}}},                                                                        // 3642 ingestSource
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3645, Callee: 276}}},                                                                        // 3643 ingestSource
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3631}, {Kind: Step, Target: 3632}, {Kind: Step, Target: 3633}, {Kind: Step, Target: 3634}, {Kind: Step, Target: 3635}, {Kind: Step, Target: 3636}, {Kind: Step, Target: 3637}, {Kind: Step, Target: 3638}, {Kind: Step, Target: 3639}, {Kind: Step, Target: 3640}, {Kind: Step, Target: 3641}, {Kind: Step, Target: 3642}, {Kind: Step, Target: 3643}}}, // 3644 ingestSource
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                                                      // 3645 ingestSource
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3647, Set: 139}}},                                                                         // 3646 kafkaSource
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3648, Callee: 348}}},                                                                        // 3647 kafkaSource
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3649, Set: 324}}},                                                                         // 3648 kafkaSource
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3650, Callee: 164}}},                                                                        // 3649 kafkaSource
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3651, Set: 297}}},                                                                         // 3650 kafkaSource
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3652, Set: 137}}},                                                                         // 3651 kafkaSource
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3654, Callee: 262}}},                                                                        // 3652 kafkaSource
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3655, Callee: 278}}},                                                                        // 3653 kafkaSource
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3653}, {Kind: Step, Target: 3655}}},                                                         // 3654 kafkaSource
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3657}}},                                                                                     // 3655 kafkaSource
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3658, Callee: 261}}},                                                                        // 3656 kafkaSource
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3656}, {Kind: Step, Target: 3658}}},                                                         // 3657 kafkaSource
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3661}}},                                                                                     // 3658 kafkaSource
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3660, Set: 60}}},                                                                          // 3659 kafkaSource
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3662, Callee: 279}}},                                                                        // 3660 kafkaSource
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3659}, {Kind: Step, Target: 3662}}},                                                         // 3661 kafkaSource
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                                                      // 3662 kafkaSource
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3664, Set: 32}}},                                                                          // 3663 tombstoneRule
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3665, Set: 325}}},                                                                         // 3664 tombstoneRule
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3666, Set: 326}}},                                                                         // 3665 tombstoneRule
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                                                      // 3666 tombstoneRule
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3668, Set: 327}}},                                                                         // 3667 kafkaOffset
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3669, Set: 328}}},                                                                         // 3668 kafkaOffset
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3672, Callee: 164}}},                                                                        // 3669 kafkaOffset
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3672, Set: 4}}},                                                                           // 3670 kafkaOffset
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3667}, {Kind: Step, Target: 3670}}},                                                         // 3671 kafkaOffset
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                                                      // 3672 kafkaOffset
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3674, Set: 140}}},                                                                         // 3673 natsSource
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3675, Callee: 348}}},                                                                        // 3674 natsSource
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3676, Set: 329}}},                                                                         // 3675 natsSource
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3677, Callee: 164}}},                                                                        // 3676 natsSource
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3678, Set: 330}}},                                                                         // 3677 natsSource
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3679, Set: 328}}},                                                                         // 3678 natsSource
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3681, Callee: 164}}},                                                                        // 3679 natsSource
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3682, Callee: 278}}},                                                                        // 3680 natsSource
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3680}, {Kind: Step, Target: 3682}}},                                                         // 3681 natsSource
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3685}}},                                                                                     // 3682 natsSource
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3684, Set: 60}}},                                                                          // 3683 natsSource
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3686, Callee: 285}}},                                                                        // 3684 natsSource
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3683}, {Kind: Step, Target: 3686}}},                                                         // 3685 natsSource
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                                                      // 3686 natsSource
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3688, Set: 108}}},                                                                         // 3687 endpointSource
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3691, Callee: 350}}},                                                                        // 3688 endpointSource
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3690, Set: 60}}},                                                                          // 3689 endpointSource
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3692, Callee: 266}}},                                                                        // 3690 endpointSource
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3689}, {Kind: Step, Target: 3692}}},                                                         // 3691 endpointSource
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                                                      // 3692 endpointSource
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3694, Set: 108}}},                                                                         // 3693 pathSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3697, Callee: 76}}},                                                                         // 3694 pathSource
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3696, Set: 32}}},                                                                          // 3695 pathSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3698, Callee: 349}}},                                                                        // 3696 pathSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3695}, {Kind: Step, Target: 3698}}},                                                         // 3697 pathSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3700}}},                                                                                     // 3698 pathSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3701, Callee: 73}}},                                                                         // 3699 pathSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3699}, {Kind: Step, Target: 3701}}},                                                         // 3700 pathSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3704}}},                                                                                     // 3701 pathSource
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3703, Set: 60}}},                                                                          // 3702 pathSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3705, Callee: 266}}},                                                                        // 3703 pathSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3702}, {Kind: Step, Target: 3705}}},                                                         // 3704 pathSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                                                      // 3705 pathSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3715, Callee: 285}}},                                                                        // 3706 endpointMode
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3709, Set: 281}}},                                                                         // 3707 endpointMode
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3710, Callee: 195}}},                                                                        // 3708 endpointMode
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3708}, {Kind: Step, Target: 3710}}},                                                         // 3709 endpointMode
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3712}}},                                                                                     // 3710 endpointMode
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3713, Callee: 193}}},                                                                        // 3711 endpointMode
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3711}, {Kind: Step, Target: 3713}}},                                                         // 3712 endpointMode
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3715}}},                                                                                     // 3713 endpointMode
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3706}, {Kind: Step, Target: 3707}}},                                                         // 3714 endpointMode
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                                                      // 3715 endpointMode
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3717, Set: 109}}},                                                                         // 3716 httpSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3718, Callee: 348}}},                                                                        // 3717 httpSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3719, Set: 331}}},                                                                         // 3718 httpSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3720, Callee: 160}}},                                                                        // 3719 httpSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                                                      // 3720 httpSource
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3722, Set: 143}}},                                                                         // 3721 prometheusSource
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3723, Callee: 348}}},                                                                        // 3722 prometheusSource
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3724, Set: 332}}},                                                                         // 3723 prometheusSource
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3725, Set: 20}}},                                                                          // 3724 prometheusSource
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3726, Set: 331}}},                                                                         // 3725 prometheusSource
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3727, Callee: 160}}},                                                                        // 3726 prometheusSource
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                                                      // 3727 prometheusSource
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3729, Set: 141}}},                                                                         // 3728 pulsarSource
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3730, Callee: 348}}},                                                                        // 3729 pulsarSource
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3731, Set: 324}}},                                                                         // 3730 pulsarSource
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3732, Callee: 164}}},                                                                        // 3731 pulsarSource
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3733, Set: 168}}},                                                                         // 3732 pulsarSource
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3735, Callee: 164}}},                                                                        // 3733 pulsarSource
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3736, Callee: 278}}},                                                                        // 3734 pulsarSource
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3734}, {Kind: Step, Target: 3736}}},                                                         // 3735 pulsarSource
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3739}}},                                                                                     // 3736 pulsarSource
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3738, Set: 60}}},                                                                          // 3737 pulsarSource
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3740, Callee: 279}}},                                                                        // 3738 pulsarSource
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3737}, {Kind: Step, Target: 3740}}},                                                         // 3739 pulsarSource
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                                                      // 3740 pulsarSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3742, Set: 144}}},                                                                         // 3741 rabbitmqSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3743, Callee: 348}}},                                                                        // 3742 rabbitmqSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3744, Set: 330}}},                                                                         // 3743 rabbitmqSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3746, Callee: 164}}},                                                                        // 3744 rabbitmqSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3747, Callee: 278}}},                                                                        // 3745 rabbitmqSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3745}, {Kind: Step, Target: 3747}}},                                                         // 3746 rabbitmqSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3750}}},                                                                                     // 3747 rabbitmqSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3749, Set: 60}}},                                                                          // 3748 rabbitmqSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3751, Callee: 283}}},                                                                        // 3749 rabbitmqSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3748}, {Kind: Step, Target: 3751}}},                                                         // 3750 rabbitmqSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                                                      // 3751 rabbitmqSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3753, Set: 148}}},                                                                         // 3752 sqsSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3754, Callee: 348}}},                                                                        // 3753 sqsSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3755, Set: 330}}},                                                                         // 3754 sqsSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 164}}},                                                                        // 3755 sqsSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3758, Callee: 278}}},                                                                        // 3756 sqsSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3756}, {Kind: Step, Target: 3758}}},                                                         // 3757 sqsSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3761}}},                                                                                     // 3758 sqsSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3760, Set: 60}}},                                                                          // 3759 sqsSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3762, Callee: 283}}},                                                                        // 3760 sqsSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3759}, {Kind: Step, Target: 3762}}},                                                         // 3761 sqsSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                                                      // 3762 sqsSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3764, Set: 145}}},                                                                         // 3763 redisSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3765, Set: 333}}},                                                                         // 3764 redisSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3766, Callee: 348}}},                                                                        // 3765 redisSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3767, Set: 334}}},                                                                         // 3766 redisSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3770, Callee: 164}}},                                                                        // 3767 redisSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3769, Set: 60}}},                                                                          // 3768 redisSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3771, Callee: 285}}},                                                                        // 3769 redisSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3768}, {Kind: Step, Target: 3771}}},                                                         // 3770 redisSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                                                      // 3771 redisSource
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3773, Set: 146}}},                                                                         // 3772 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3774, Callee: 348}}},                                                                        // 3773 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3775, Set: 324}}},                                                                         // 3774 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3777, Callee: 164}}},                                                                        // 3775 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3778, Callee: 278}}},                                                                        // 3776 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3776}, {Kind: Step, Target: 3778}}},                                                         // 3777 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3799}}},                                                                                     // 3778 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3780, Set: 335}}},                                                                         // 3779 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3782, Set: 336}}},                                                                         // 3780 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3779}, {Kind: Step, Target: 3782}}},                                                         // 3781 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3785}}},                                                                                     // 3782 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3784, Set: 337}}},                                                                         // 3783 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3786, Callee: 159}}},                                                                        // 3784 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3783}, {Kind: Step, Target: 3786}}},                                                         // 3785 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3789}}},                                                                                     // 3786 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3788, Set: 60}}},                                                                          // 3787 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3790, Callee: 280}}},                                                                        // 3788 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3787}, {Kind: Step, Target: 3790}}},                                                         // 3789 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3800}}},                                                                                     // 3790 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3792, Set: 335}}},                                                                         // 3791 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3795, Set: 338}}},                                                                         // 3792 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3794, Set: 337}}},                                                                         // 3793 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3796, Callee: 159}}},                                                                        // 3794 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3793}, {Kind: Step, Target: 3796}}},                                                         // 3795 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3797}}},                                                                                     // 3796 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3798, Set: 60}}},                                                                          // 3797 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3800, Callee: 280}}},                                                                        // 3798 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3781}, {Kind: Step, Target: 3791}}},                                                         // 3799 mqttSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                                                      // 3800 mqttSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3802, Set: 147}}},                                                                         // 3801 zeromqSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3805, Callee: 348}}},                                                                        // 3802 zeromqSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3804, Set: 60}}},                                                                          // 3803 zeromqSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3806, Callee: 285}}},                                                                        // 3804 zeromqSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3803}, {Kind: Step, Target: 3806}}},                                                         // 3805 zeromqSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                                                      // 3806 zeromqSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3808, Set: 110}}},                                                                         // 3807 websocketsSource
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3811, Callee: 348}}},                                                                        // 3808 websocketsSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3810, Set: 60}}},                                                                          // 3809 websocketsSource
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3812, Callee: 285}}},                                                                        // 3810 websocketsSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3809}, {Kind: Step, Target: 3812}}},                                                         // 3811 websocketsSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                                                      // 3812 websocketsSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3814, Set: 74}}},                                                                          // 3813 syslogSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3817, Callee: 348}}},                                                                        // 3814 syslogSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3816, Set: 60}}},                                                                          // 3815 syslogSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3818, Callee: 285}}},                                                                        // 3816 syslogSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3815}, {Kind: Step, Target: 3818}}},                                                         // 3817 syslogSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                                                      // 3818 syslogSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3820, Set: 106}}},                                                                         // 3819 clientSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3821, Set: 39}}},                                                                          // 3820 clientSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3824, Callee: 342}}},                                                                        // 3821 clientSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3823, Set: 60}}},                                                                          // 3822 clientSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3825, Callee: 309}}},                                                                        // 3823 clientSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3822}, {Kind: Step, Target: 3825}}},                                                         // 3824 clientSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                                                      // 3825 clientSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3827, Set: 129}}},                                                                         // 3826 instances
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3828, Callee: 158}}},                                                                        // 3827 instances
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                                                      // 3828 instances
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3833, Callee: 281}}},                                                                        // 3829 logMode
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3833, Callee: 283}}},                                                                        // 3830 logMode
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3833, Callee: 284}}},                                                                        // 3831 logMode
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3829}, {Kind: Step, Target: 3830}, {Kind: Step, Target: 3831}}},                             // 3832 logMode
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                                                      // 3833 logMode
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3837, Callee: 279}}},                                                                        // 3834 mqttMode
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3837, Callee: 285}}},                                                                        // 3835 mqttMode
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3834}, {Kind: Step, Target: 3835}}},                                                         // 3836 mqttMode
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                                                      // 3837 mqttMode
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3840, Set: 281}}},                                                                         // 3838 ackParallel
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3841, Callee: 195}}},                                                                        // 3839 ackParallel
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3839}, {Kind: Step, Target: 3841}}},                                                         // 3840 ackParallel
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3843}}},                                                                                     // 3841 ackParallel
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3844, Callee: 282}}},                                                                        // 3842 ackParallel
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3842}, {Kind: Step, Target: 3844}}},                                                         // 3843 ackParallel
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3846}}},                                                                                     // 3844 ackParallel
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3847, Callee: 193}}},                                                                        // 3845 ackParallel
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3845}, {Kind: Step, Target: 3847}}},                                                         // 3846 ackParallel
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3849}}},                                                                                     // 3847 ackParallel
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3850, Callee: 192}}},                                                                        // 3848 ackParallel
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3848}, {Kind: Step, Target: 3850}}},                                                         // 3849 ackParallel
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                                                      // 3850 ackParallel
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3852, Set: 170}}},                                                                         // 3851 batchTimeout
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3853, Set: 118}}},                                                                         // 3852 batchTimeout
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3854, Callee: 160}}},                                                                        // 3853 batchTimeout
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                                                      // 3854 batchTimeout
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3856, Set: 281}}},                                                                         // 3855 ackSequential
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3858, Set: 282}}},                                                                         // 3856 ackSequential
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3859, Callee: 193}}},                                                                        // 3857 ackSequential
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3857}, {Kind: Step, Target: 3859}}},                                                         // 3858 ackSequential
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3861}}},                                                                                     // 3859 ackSequential
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3862, Callee: 192}}},                                                                        // 3860 ackSequential
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3860}, {Kind: Step, Target: 3862}}},                                                         // 3861 ackSequential
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                                                      // 3862 ackSequential
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3864, Set: 339}}},                                                                         // 3863 noAckParallel
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3865, Set: 283}}},                                                                         // 3864 noAckParallel
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                                                      // 3865 noAckParallel
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3867, Set: 339}}},                                                                         // 3866 noAckSequential
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3868, Set: 282}}},                                                                         // 3867 noAckSequential
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                                                      // 3868 noAckSequential
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3870, Set: 32}}},                                                                          // 3869 quiesce
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3871, Set: 340}}},                                                                         // 3870 quiesce
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3872, Callee: 287}}},                                                                        // 3871 quiesce
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                                                      // 3872 quiesce
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3890, Set: 341}}},                                                                         // 3873 quiesceMode
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3875, Set: 342}}},                                                                         // 3874 quiesceMode
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3876, Set: 85}}},                                                                          // 3875 quiesceMode
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3877, Set: 263}}},                                                                         // 3876 quiesceMode
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3882, Callee: 162}}},                                                                        // 3877 quiesceMode
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3879, Set: 32}}},                                                                          // 3878 quiesceMode
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3880, Set: 343}}},                                                                         // 3879 quiesceMode
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3881, Set: 52}}},                                                                          // 3880 quiesceMode
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3883, Set: 344}}},                                                                         // 3881 quiesceMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3878}, {Kind: Step, Target: 3883}}},                                                         // 3882 quiesceMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3890}}},                                                                                     // 3883 quiesceMode
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3890, Set: 52}}},                                                                          // 3884 quiesceMode
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3886, Set: 345}}},                                                                         // 3885 quiesceMode
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3887, Set: 279}}},                                                                         // 3886 quiesceMode
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3888, Set: 346}}},                                                                         // 3887 quiesceMode
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3890, Callee: 160}}},                                                                        // 3888 quiesceMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3873}, {Kind: Step, Target: 3874}, {Kind: Step, Target: 3884}, {Kind: Step, Target: 3885}}}, // 3889 quiesceMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                                                      // 3890 quiesceMode
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3892, Set: 347}}},                                                                         // 3891 ingestorEntity
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3911, Set: 324}}},                                                                         // 3892 ingestorEntity
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3894, Set: 348}}},                                                                         // 3893 ingestorEntity
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3911, Set: 330}}},                                                                         // 3894 ingestorEntity
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3896, Set: 145}}},                                                                         // 3895 ingestorEntity
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3911, Set: 334}}},                                                                         // 3896 ingestorEntity
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3898, Set: 140}}},                                                                         // 3897 ingestorEntity
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3911, Set: 329}}},                                                                         // 3898 ingestorEntity
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3900, Set: 143}}},                                                                         // 3899 ingestorEntity
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3911, Set: 332}}},                                                                         // 3900 ingestorEntity
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3902, Set: 147}}},                                                                         // 3901 ingestorEntity
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3911, Set: 349}}},                                                                         // 3902 ingestorEntity
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3904, Set: 109}}},                                                                         // 3903 ingestorEntity
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3911, Set: 350}}},                                                                         // 3904 ingestorEntity
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3906, Set: 110}}},                                                                         // 3905 ingestorEntity
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3911, Set: 351}}},                                                                         // 3906 ingestorEntity
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3908, Set: 74}}},                                                                          // 3907 ingestorEntity
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3911, Set: 352}}},                                                                         // 3908 ingestorEntity
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3911, Set: 106}}},                                                                         // 3909 ingestorEntity
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3891}, {Kind: Step, Target: 3893}, {Kind: Step, Target: 3895}, {Kind: Step, Target: 3897}, {Kind: Step, Target: 3899}, {Kind: Step, Target: 3901}, {Kind: Step, Target: 3903}, {Kind: Step, Target: 3905}, {Kind: Step, Target: 3907}, {Kind: Step, Target: 3909}}}, // 3910 ingestorEntity
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                          // 3911 ingestorEntity
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3914, Callee: 288}}},                                            // 3912 alterIngestor
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3912}, {Kind: Step, Target: 3914}}},                             // 3913 alterIngestor
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3915}}},                                                         // 3914 alterIngestor
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3916, Set: 173}}},                                             // 3915 alterIngestor
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3917, Callee: 354}}},                                            // 3916 alterIngestor
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3922, Callee: 290}}},                                            // 3917 alterIngestor
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3919, Set: 41}}},                                              // 3918 alterIngestor
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3921, Callee: 290}}},                                            // 3919 alterIngestor
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3918}}},                                                         // 3920 alterIngestor
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3924}}},                                                         // 3921 alterIngestor
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3920}, {Kind: Step, Target: 3923}}},                             // 3922 alterIngestor
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                          // 3923 alterIngestor
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3922}}},                                                         // 3924 alterIngestor
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3926, Set: 16}}},                                              // 3925 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3929, Set: 30}}},                                              // 3926 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3930, Callee: 259}}},                                            // 3927 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3930, Callee: 277}}},                                            // 3928 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3927}, {Kind: Step, Target: 3928}}},                             // 3929 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3964}}},                                                         // 3930 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3932, Set: 16}}},                                              // 3931 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3933, Set: 321}}},                                             // 3932 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3934, Set: 72}}},                                              // 3933 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3964, Callee: 346}}},                                            // 3934 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3936, Set: 16}}},                                              // 3935 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3964, Callee: 258}}},                                            // 3936 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3938, Set: 52}}},                                              // 3937 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3964, Set: 138}}},                                             // 3938 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3940, Set: 16}}},                                              // 3939 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3941, Set: 264}}},                                             // 3940 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3964, Callee: 178}}},                                            // 3941 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3943, Set: 52}}},                                              // 3942 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3944, Set: 264}}},                                             // 3943 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3964, Set: 193}}},                                             // 3944 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3946, Set: 290}}},                                             // 3945 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3947, Set: 291}}},                                             // 3946 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3964, Callee: 208}}},                                            // 3947 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3949, Set: 52}}},                                              // 3948 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3950, Set: 291}}},                                             // 3949 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3951, Set: 28}}},                                              // 3950 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3964, Callee: 353}}},                                            // 3951 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3953, Set: 16}}},                                              // 3952 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3954, Set: 287}}},                                             // 3953 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3958, Set: 284}}},                                             // 3954 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3959, Set: 285}}},                                             // 3955 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3959, Set: 286}}},                                             // 3956 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3959, Callee: 253}}},                                            // 3957 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3955}, {Kind: Step, Target: 3956}, {Kind: Step, Target: 3957}}}, // 3958 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3964}}},                                                         // 3959 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3961, Set: 16}}},                                              // 3960 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3962, Set: 340}}},                                             // 3961 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3964, Callee: 287}}},                                            // 3962 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3925}, {Kind: Step, Target: 3931}, {Kind: Step, Target: 3935}, {Kind: Step, Target: 3937}, {Kind: Step, Target: 3939}, {Kind: Step, Target: 3942}, {Kind: Step, Target: 3945}, {Kind: Step, Target: 3948}, {Kind: Step, Target: 3952}, {Kind: Step, Target: 3960}}}, // 3963 ingestorOperation
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                                                      // 3964 ingestorOperation
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3966, Set: 177}}},                                                                         // 3965 createEmitter
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3967, Callee: 338}}},                                                                        // 3966 createEmitter
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3968, Set: 30}}},                                                                          // 3967 createEmitter
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3972, Callee: 174}}},                                                                        // 3968 createEmitter
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3971, Callee: 180}}},                                                                        // 3969 createEmitter
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3969}}},                                                                                     // 3970 createEmitter
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3974}}},                                                                                     // 3971 createEmitter
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3970}, {Kind: Step, Target: 3973}}},                                                         // 3972 createEmitter
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3975}}},                                                                                     // 3973 createEmitter
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3972}}},                                                                                     // 3974 createEmitter
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3976, Set: 28}}},                                                                          // 3975 createEmitter
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3978, Callee: 292}}},                                                                        // 3976 createEmitter
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3979, Callee: 191}}},                                                                        // 3977 createEmitter
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3977}, {Kind: Step, Target: 3979}}},                                                         // 3978 createEmitter
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3981}}},                                                                                     // 3979 createEmitter
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3982, Callee: 196}}},                                                                        // 3980 createEmitter
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3980}, {Kind: Step, Target: 3982}}},                                                         // 3981 createEmitter
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3984}}},                                                                                     // 3982 createEmitter
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3985, Callee: 198}}},                                                                        // 3983 createEmitter
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3983}, {Kind: Step, Target: 3985}}},                                                         // 3984 createEmitter
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                                                      // 3985 createEmitter
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3987, Callee: 294}}},                                                                        // 3986 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3988, Callee: 293}}},                                                                        // 3987 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3989, Callee: 183}}},                                                                        // 3988 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4013}}},                                                                                     // 3989 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3993, Callee: 313}}},                                                                        // 3990 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3992, Set: 60}}},                                                                          // 3991 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3994, Callee: 327}}},                                                                        // 3992 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3991}, {Kind: Step, Target: 3994}}},                                                         // 3993 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3996}}},                                                                                     // 3994 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3997, Callee: 178}}},                                                                        // 3995 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3995}, {Kind: Step, Target: 3997}}},                                                         // 3996 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4013}}},                                                                                     // 3997 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4002, Callee: 325}}},                                                                        // 3998 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4003, Callee: 293}}},                                                                        // 3999 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4001, Set: 77}}},                                                                          // 4000 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4003, Set: 353}}},                                                                         // 4001 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3999}, {Kind: Step, Target: 4000}}},                                                         // 4002 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4004}}},                                                                                     // 4003 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4006, Callee: 183}}},                                                                        // 4004 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4007, Callee: 329}}},                                                                        // 4005 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4005}, {Kind: Step, Target: 4007}}},                                                         // 4006 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4013}}},                                                                                     // 4007 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4009, Callee: 328}}},                                                                        // 4008 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4010, Callee: 183}}},                                                                        // 4009 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4011, Callee: 329}}},                                                                        // 4010 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4013}}},                                                                                     // 4011 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3986}, {Kind: Step, Target: 3990}, {Kind: Step, Target: 3998}, {Kind: Step, Target: 4008}}}, // 4012 emitTarget
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 4013 emitTarget
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4018, Set: 87}}},                                                                          // 4014 emitEncoding
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4016, Set: 72}}},                                                                          // 4015 emitEncoding
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4019, Callee: 346}}},                                                                        // 4016 emitEncoding
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4019, Set: 67}}},                                                                          // 4017 emitEncoding
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4015}, {Kind: Step, Target: 4017}}},                                                         // 4018 emitEncoding
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 4019 emitEncoding
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4031, Callee: 295}}},                                                                        // 4020 codecSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4031, Callee: 296}}},                                                                        // 4021 codecSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4031, Callee: 297}}},                                                                        // 4022 codecSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4031, Callee: 298}}},                                                                        // 4023 codecSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4031, Callee: 299}}},                                                                        // 4024 codecSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4031, Callee: 300}}},                                                                        // 4025 codecSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4031, Callee: 301}}},                                                                        // 4026 codecSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4031, Callee: 302}}},                                                                        // 4027 codecSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4031, Callee: 306}}},                                                                        // 4028 codecSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4031, Callee: 307}}},                                                                        // 4029 codecSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4020}, {Kind: Step, Target: 4021}, {Kind: Step, Target: 4022}, {Kind: Step, Target: 4023}, {Kind: Step, Target: 4024}, {Kind: Step, Target: 4025}, {Kind: Step, Target: 4026}, {Kind: Step, Target: 4027}, {Kind: Step, Target: 4028}, {Kind: Step, Target: 4029}}}, // 4030 codecSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                          // 4031 codecSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4033, Set: 139}}},                                             // 4032 kafkaSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4034, Callee: 348}}},                                            // 4033 kafkaSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4035, Set: 324}}},                                             // 4034 kafkaSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4038, Callee: 164}}},                                            // 4035 kafkaSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4037, Set: 60}}},                                              // 4036 kafkaSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4039, Callee: 310}}},                                            // 4037 kafkaSink
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4036}, {Kind: Step, Target: 4039}}},                             // 4038 kafkaSink
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                          // 4039 kafkaSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4041, Set: 140}}},                                             // 4040 natsSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4042, Callee: 348}}},                                            // 4041 natsSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4043, Set: 329}}},                                             // 4042 natsSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4044, Callee: 164}}},                                            // 4043 natsSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4045, Set: 60}}},                                              // 4044 natsSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4046, Callee: 312}}},                                            // 4045 natsSink
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                          // 4046 natsSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4048, Set: 141}}},                                             // 4047 pulsarSink
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4049, Callee: 348}}},                                            // 4048 pulsarSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4050, Set: 324}}},                                             // 4049 pulsarSink
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4053, Callee: 164}}},                                            // 4050 pulsarSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4052, Set: 60}}},                                              // 4051 pulsarSink
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4054, Callee: 310}}},                                            // 4052 pulsarSink
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4051}, {Kind: Step, Target: 4054}}},                             // 4053 pulsarSink
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                          // 4054 pulsarSink
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4056, Set: 144}}},                                             // 4055 rabbitmqSink
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4057, Callee: 348}}},                                            // 4056 rabbitmqSink
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4058, Set: 330}}},                                             // 4057 rabbitmqSink
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4061, Callee: 164}}},                                            // 4058 rabbitmqSink
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4060, Set: 60}}},                                              // 4059 rabbitmqSink
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4062, Callee: 310}}},                                            // 4060 rabbitmqSink
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4059}, {Kind: Step, Target: 4062}}},                             // 4061 rabbitmqSink
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                          // 4062 rabbitmqSink
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4064, Set: 145}}},                                             // 4063 redisSink
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4065, Set: 333}}},                                             // 4064 redisSink
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4066, Callee: 348}}},                                            // 4065 redisSink
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4067, Set: 334}}},                                             // 4066 redisSink
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 164}}},                                            // 4067 redisSink
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4069, Set: 60}}},                                              // 4068 redisSink
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4071, Callee: 308}}},                                            // 4069 redisSink
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4068}, {Kind: Step, Target: 4071}}},                             // 4070 redisSink
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                          // 4071 redisSink
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4073, Set: 146}}},                                             // 4072 mqttSink
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4074, Callee: 348}}},                                            // 4073 mqttSink
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4075, Set: 324}}},                                             // 4074 mqttSink
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4078, Callee: 164}}},                                            // 4075 mqttSink
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4077, Set: 60}}},                                              // 4076 mqttSink
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4079, Callee: 311}}},                                            // 4077 mqttSink
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4076}, {Kind: Step, Target: 4079}}},                             // 4078 mqttSink
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                          // 4079 mqttSink
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4081, Set: 147}}},                                             // 4080 zeromqSink
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4084, Callee: 348}}},                                            // 4081 zeromqSink
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4083, Set: 60}}},                                              // 4082 zeromqSink
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4085, Callee: 308}}},                                            // 4083 zeromqSink
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4082}, {Kind: Step, Target: 4085}}},                             // 4084 zeromqSink
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                          // 4085 zeromqSink
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4087, Set: 148}}},                                             // 4086 sqsSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4088, Callee: 348}}},                                            // 4087 sqsSink
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4089, Set: 330}}},                                             // 4088 sqsSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4091, Callee: 305}}},                                            // 4089 sqsSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4092, Callee: 303}}},                                            // 4090 sqsSink
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4090}, {Kind: Step, Target: 4092}}},                             // 4091 sqsSink
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4093}}},                                                         // 4092 sqsSink
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4094, Set: 60}}},                                              // 4093 sqsSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4095, Callee: 304}}},                                            // 4094 sqsSink
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                          // 4095 sqsSink
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4097, Set: 354}}},                                             // 4096 fifoGroup
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4101, Set: 328}}},                                             // 4097 fifoGroup
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4099, Set: 30}}},                                              // 4098 fifoGroup
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4102, Set: 127}}},                                             // 4099 fifoGroup
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4102, Callee: 134}}},                                            // 4100 fifoGroup
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4098}, {Kind: Step, Target: 4100}}},                             // 4101 fifoGroup
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                          // 4102 fifoGroup
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4105, Set: 355}}},                                             // 4103 sqsSinkMode
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4106, Callee: 192}}},                                            // 4104 sqsSinkMode
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4104}, {Kind: Step, Target: 4106}}},                             // 4105 sqsSinkMode
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                          // 4106 sqsSinkMode
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4112, Callee: 170}}},                                            // 4107 sqsQueue
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4109, Set: 258}}},                                             // 4108 sqsQueue
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4111, Callee: 170}}},                                            // 4109 sqsQueue
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4108}}},                                                         // 4110 sqsQueue
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4114}}},                                                         // 4111 sqsQueue
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4110}, {Kind: Step, Target: 4113}}},                             // 4112 sqsQueue
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4117}}},                                                         // 4113 sqsQueue
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4112}}},                                                         // 4114 sqsQueue
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4116, Set: 247}}},                                             // 4115 sqsQueue
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4118, Set: 354}}},                                             // 4116 sqsQueue
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4115}, {Kind: Step, Target: 4118}}},                             // 4117 sqsQueue
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4121}}},                                                         // 4118 sqsQueue
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4121, Set: 20}}},                                              // 4119 sqsQueue
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4107}, {Kind: Step, Target: 4119}}},                             // 4120 sqsQueue
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                          // 4121 sqsQueue
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4123, Set: 142}}},                                             // 4122 sentrySink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4126, Callee: 348}}},                                            // 4123 sentrySink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4125, Set: 60}}},                                              // 4124 sentrySink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4127, Callee: 327}}},                                            // 4125 sentrySink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4124}, {Kind: Step, Target: 4127}}},                             // 4126 sentrySink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                          // 4127 sentrySink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4129, Set: 74}}},                                              // 4128 syslogSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4132, Callee: 348}}},                                            // 4129 syslogSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4131, Set: 60}}},                                              // 4130 syslogSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4133, Callee: 308}}},                                            // 4131 syslogSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4130}, {Kind: Step, Target: 4133}}},                             // 4132 syslogSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                          // 4133 syslogSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4136, Set: 339}}},                                             // 4134 noAckMode
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4137, Callee: 192}}},                                            // 4135 noAckMode
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4135}, {Kind: Step, Target: 4137}}},                             // 4136 noAckMode
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                          // 4137 noAckMode
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4140, Set: 281}}},                                             // 4138 ackMode
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4141, Callee: 194}}},                                            // 4139 ackMode
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4139}, {Kind: Step, Target: 4141}}},                             // 4140 ackMode
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4143}}},                                                         // 4141 ackMode
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4144, Callee: 193}}},                                            // 4142 ackMode
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4142}, {Kind: Step, Target: 4144}}},                             // 4143 ackMode
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4146}}},                                                         // 4144 ackMode
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4147, Callee: 192}}},                                            // 4145 ackMode
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4145}, {Kind: Step, Target: 4147}}},                             // 4146 ackMode
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                          // 4147 ackMode
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4151, Callee: 308}}},                                            // 4148 brokerMode
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4151, Callee: 309}}},                                            // 4149 brokerMode
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4148}, {Kind: Step, Target: 4149}}},                             // 4150 brokerMode
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                          // 4151 brokerMode
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4153, Set: 337}}},                                             // 4152 mqttSinkMode
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4156, Callee: 159}}},                                            // 4153 mqttSinkMode
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 192}}},                                            // 4154 mqttSinkMode
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 309}}},                                            // 4155 mqttSinkMode
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4154}, {Kind: Step, Target: 4155}, {Kind: Step, Target: 4157}}}, // 4156 mqttSinkMode
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                          // 4157 mqttSinkMode
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4162, Callee: 308}}},                                            // 4158 natsSinkMode
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4160, Set: 356}}},                                             // 4159 natsSinkMode
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4162, Callee: 309}}},                                            // 4160 natsSinkMode
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4158}, {Kind: Step, Target: 4159}}},                             // 4161 natsSinkMode
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                          // 4162 natsSinkMode
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4169, Callee: 314}}},                                            // 4163 rowSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4169, Callee: 315}}},                                            // 4164 rowSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4169, Callee: 316}}},                                            // 4165 rowSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4169, Callee: 317}}},                                            // 4166 rowSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4169, Callee: 318}}},                                            // 4167 rowSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4163}, {Kind: Step, Target: 4164}, {Kind: Step, Target: 4165}, {Kind: Step, Target: 4166}, {Kind: Step, Target: 4167}}}, // 4168 rowSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                                                      // 4169 rowSink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4171, Set: 153}}},                                                                         // 4170 clickhouseSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4172, Callee: 348}}},                                                                        // 4171 clickhouseSink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4173, Set: 357}}},                                                                         // 4172 clickhouseSink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 28}}},                                                                          // 4173 clickhouseSink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4175, Set: 358}}},                                                                         // 4174 clickhouseSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4177, Callee: 164}}},                                                                        // 4175 clickhouseSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4178, Callee: 320}}},                                                                        // 4176 clickhouseSink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4176}, {Kind: Step, Target: 4178}}},                                                         // 4177 clickhouseSink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4180}}},                                                                                     // 4178 clickhouseSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4181, Callee: 323}}},                                                                        // 4179 clickhouseSink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4179}, {Kind: Step, Target: 4181}}},                                                         // 4180 clickhouseSink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                                                      // 4181 clickhouseSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4183, Set: 154}}},                                                                         // 4182 postgresSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4184, Callee: 348}}},                                                                        // 4183 postgresSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4185, Set: 357}}},                                                                         // 4184 postgresSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4186, Set: 28}}},                                                                          // 4185 postgresSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4187, Set: 358}}},                                                                         // 4186 postgresSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4189, Callee: 164}}},                                                                        // 4187 postgresSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4190, Callee: 320}}},                                                                        // 4188 postgresSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4188}, {Kind: Step, Target: 4190}}},                                                         // 4189 postgresSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4197}}},                                                                                     // 4190 postgresSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4192, Set: 32}}},                                                                          // 4191 postgresSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4194, Set: 359}}},                                                                         // 4192 postgresSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4195, Callee: 322}}},                                                                        // 4193 postgresSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4193}, {Kind: Step, Target: 4195}}},                                                         // 4194 postgresSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4196}}},                                                                                     // 4195 postgresSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4198, Callee: 319}}},                                                                        // 4196 postgresSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4191}, {Kind: Step, Target: 4198}}},                                                         // 4197 postgresSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4200}}},                                                                                     // 4198 postgresSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4201, Callee: 323}}},                                                                        // 4199 postgresSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4199}, {Kind: Step, Target: 4201}}},                                                         // 4200 postgresSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                                                      // 4201 postgresSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4203, Set: 155}}},                                                                         // 4202 mysqlSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4204, Callee: 348}}},                                                                        // 4203 mysqlSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4205, Set: 357}}},                                                                         // 4204 mysqlSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4206, Set: 28}}},                                                                          // 4205 mysqlSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4207, Set: 358}}},                                                                         // 4206 mysqlSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4209, Callee: 164}}},                                                                        // 4207 mysqlSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4210, Callee: 320}}},                                                                        // 4208 mysqlSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4208}, {Kind: Step, Target: 4210}}},                                                         // 4209 mysqlSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4214}}},                                                                                     // 4210 mysqlSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4212, Set: 32}}},                                                                          // 4211 mysqlSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4213, Set: 359}}},                                                                         // 4212 mysqlSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4215, Callee: 319}}},                                                                        // 4213 mysqlSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4211}, {Kind: Step, Target: 4215}}},                                                         // 4214 mysqlSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4217}}},                                                                                     // 4215 mysqlSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4218, Callee: 323}}},                                                                        // 4216 mysqlSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4216}, {Kind: Step, Target: 4218}}},                                                         // 4217 mysqlSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                                                      // 4218 mysqlSink
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4220, Set: 156}}},                                                                         // 4219 mongodbSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4221, Callee: 348}}},                                                                        // 4220 mongodbSink
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4222, Set: 357}}},                                                                         // 4221 mongodbSink
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4223, Set: 28}}},                                                                          // 4222 mongodbSink
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4224, Set: 360}}},                                                                         // 4223 mongodbSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4226, Callee: 164}}},                                                                        // 4224 mongodbSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4227, Callee: 320}}},                                                                        // 4225 mongodbSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4225}, {Kind: Step, Target: 4227}}},                                                         // 4226 mongodbSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4233}}},                                                                                     // 4227 mongodbSink
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4229, Set: 32}}},                                                                          // 4228 mongodbSink
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4230, Set: 359}}},                                                                         // 4229 mongodbSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4231, Callee: 322}}},                                                                        // 4230 mongodbSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4232, Callee: 319}}},                                                                        // 4231 mongodbSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4234}}},                                                                                     // 4232 mongodbSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4228}, {Kind: Step, Target: 4234}}},                                                         // 4233 mongodbSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4236}}},                                                                                     // 4234 mongodbSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4237, Callee: 323}}},                                                                        // 4235 mongodbSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4235}, {Kind: Step, Target: 4237}}},                                                         // 4236 mongodbSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                                                      // 4237 mongodbSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4239, Set: 361}}},                                                                         // 4238 icebergSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4240, Set: 32}}},                                                                          // 4239 icebergSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4241, Set: 362}}},                                                                         // 4240 icebergSink
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4242, Callee: 348}}},                                                                        // 4241 icebergSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4243, Set: 358}}},                                                                         // 4242 icebergSink
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4245, Callee: 164}}},                                                                        // 4243 icebergSink
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4246, Callee: 320}}},                                                                        // 4244 icebergSink
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4244}, {Kind: Step, Target: 4246}}},                                                         // 4245 icebergSink
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4247}}},                                                                                     // 4246 icebergSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4248, Set: 363}}},                                                                         // 4247 icebergSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4249, Set: 20}}},                                                                          // 4248 icebergSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4250, Set: 364}}},                                                                         // 4249 icebergSink
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4251, Callee: 348}}},                                                                        // 4250 icebergSink
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4252, Callee: 324}}},                                                                        // 4251 icebergSink
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                                                      // 4252 icebergSink
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4254, Set: 365}}},                                                                         // 4253 conflictAction
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4255, Set: 366}}},                                                                         // 4254 conflictAction
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                                                      // 4255 conflictAction
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4257, Set: 319}}},                                                                         // 4256 valuesMap
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4258, Set: 260}}},                                                                         // 4257 valuesMap
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4263, Callee: 321}}},                                                                        // 4258 valuesMap
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4260, Set: 41}}},                                                                          // 4259 valuesMap
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4262, Callee: 321}}},                                                                        // 4260 valuesMap
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4259}}},                                                                                     // 4261 valuesMap
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4265}}},                                                                                     // 4262 valuesMap
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4261}, {Kind: Step, Target: 4264}}},                                                         // 4263 valuesMap
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4267}}},                                                                                     // 4264 valuesMap
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4263}}},                                                                                     // 4265 valuesMap
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4268, Set: 41}}},                                                                          // 4266 valuesMap
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4266}, {Kind: Step, Target: 4268}}},                                                         // 4267 valuesMap
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4269}}},                                                                                     // 4268 valuesMap
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4270, Set: 261}}},                                                                         // 4269 valuesMap
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                                                      // 4270 valuesMap
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4272, Set: 20}}},                                                                          // 4271 valueItem
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4273, Set: 194}}},                                                                         // 4272 valueItem
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4274, Callee: 134}}},                                                                        // 4273 valueItem
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                                                      // 4274 valueItem
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4276, Set: 40}}},                                                                          // 4275 conflictTarget
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4281, Set: 20}}},                                                                          // 4276 conflictTarget
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4278, Set: 41}}},                                                                          // 4277 conflictTarget
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4280, Set: 20}}},                                                                          // 4278 conflictTarget
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4277}}},                                                                                     // 4279 conflictTarget
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4283}}},                                                                                     // 4280 conflictTarget
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4279}, {Kind: Step, Target: 4282}}},                                                         // 4281 conflictTarget
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4285}}},                                                                                     // 4282 conflictTarget
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4281}}},                                                                                     // 4283 conflictTarget
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4286, Set: 41}}},                                                                          // 4284 conflictTarget
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4284}, {Kind: Step, Target: 4286}}},                                                         // 4285 conflictTarget
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4287}}},                                                                                     // 4286 conflictTarget
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4288, Set: 42}}},                                                                          // 4287 conflictTarget
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                                                      // 4288 conflictTarget
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4290, Set: 6}}},                                                                           // 4289 maxBatch
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4291, Set: 85}}},                                                                          // 4290 maxBatch
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4292, Set: 170}}},                                                                         // 4291 maxBatch
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4293, Callee: 158}}},                                                                        // 4292 maxBatch
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                                                      // 4293 maxBatch
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4295, Set: 211}}},                                                                         // 4294 commitPolicy
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4296, Set: 277}}},                                                                         // 4295 commitPolicy
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4297, Callee: 160}}},                                                                        // 4296 commitPolicy
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4298, Set: 85}}},                                                                          // 4297 commitPolicy
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4299, Set: 263}}},                                                                         // 4298 commitPolicy
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4300, Callee: 162}}},                                                                        // 4299 commitPolicy
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                                                      // 4300 commitPolicy
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4302, Set: 109}}},                                                                         // 4301 httpSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4304, Callee: 348}}},                                                                        // 4302 httpSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4305, Callee: 326}}},                                                                        // 4303 httpSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4303}, {Kind: Step, Target: 4305}}},                                                         // 4304 httpSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4306}}},                                                                                     // 4305 httpSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4307, Set: 62}}},                                                                          // 4306 httpSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4310, Callee: 134}}},                                                                        // 4307 httpSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4309, Set: 60}}},                                                                          // 4308 httpSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4311, Callee: 327}}},                                                                        // 4309 httpSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4308}, {Kind: Step, Target: 4311}}},                                                         // 4310 httpSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                                                      // 4311 httpSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4313, Set: 367}}},                                                                         // 4312 method
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4314, Callee: 134}}},                                                                        // 4313 method
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                                                      // 4314 method
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4317, Set: 281}}},                                                                         // 4315 requestMode
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4318, Callee: 192}}},                                                                        // 4316 requestMode
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4316}, {Kind: Step, Target: 4318}}},                                                         // 4317 requestMode
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                                                      // 4318 requestMode
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4320, Set: 106}}},                                                                         // 4319 clientSink
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4321, Set: 39}}},                                                                          // 4320 clientSink
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4324, Callee: 342}}},                                                                        // 4321 clientSink
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4323, Set: 60}}},                                                                          // 4322 clientSink
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4325, Callee: 309}}},                                                                        // 4323 clientSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4322}, {Kind: Step, Target: 4325}}},                                                         // 4324 clientSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                                                      // 4325 clientSink
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4327, Set: 170}}},                                                                         // 4326 clientBatch
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4328, Set: 85}}},                                                                          // 4327 clientBatch
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4329, Set: 299}}},                                                                         // 4328 clientBatch
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4330, Callee: 158}}},                                                                        // 4329 clientBatch
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4331, Set: 85}}},                                                                          // 4330 clientBatch
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4332, Set: 263}}},                                                                         // 4331 clientBatch
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4333, Callee: 162}}},                                                                        // 4332 clientBatch
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                                                      // 4333 clientBatch
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4335, Set: 177}}},                                                                         // 4334 alterEmitter
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4336, Callee: 364}}},                                                                        // 4335 alterEmitter
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4341, Callee: 331}}},                                                                        // 4336 alterEmitter
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4338, Set: 41}}},                                                                          // 4337 alterEmitter
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4340, Callee: 331}}},                                                                        // 4338 alterEmitter
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4337}}},                                                                                     // 4339 alterEmitter
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4343}}},                                                                                     // 4340 alterEmitter
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4339}, {Kind: Step, Target: 4342}}},                                                         // 4341 alterEmitter
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4345}}},                                                                                     // 4342 alterEmitter
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4341}}},                                                                                     // 4343 alterEmitter
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4346, Set: 368}}},                                                                         // 4344 alterEmitter
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4344}, {Kind: Step, Target: 4346}}},                                                         // 4345 alterEmitter
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                                                      // 4346 alterEmitter
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4377, Callee: 214}}},                                                                        // 4347 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4349, Set: 16}}},                                                                          // 4348 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4358, Set: 28}}},                                                                          // 4349 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4359, Callee: 294}}},                                                                        // 4350 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4354, Callee: 313}}},                                                                        // 4351 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4353, Set: 60}}},                                                                          // 4352 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4355, Callee: 327}}},                                                                        // 4353 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4352}, {Kind: Step, Target: 4355}}},                                                         // 4354 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4359}}},                                                                                     // 4355 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4359, Callee: 325}}},                                                                        // 4356 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4359, Callee: 328}}},                                                                        // 4357 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4350}, {Kind: Step, Target: 4351}, {Kind: Step, Target: 4356}, {Kind: Step, Target: 4357}}}, // 4358 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4377}}},                                                                                     // 4359 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4361, Set: 16}}},                                                                          // 4360 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4362, Set: 60}}},                                                                          // 4361 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4377, Callee: 332}}},                                                                        // 4362 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4364, Set: 16}}},                                                                          // 4363 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4365, Set: 106}}},                                                                         // 4364 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4377, Callee: 348}}},                                                                        // 4365 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4367, Set: 16}}},                                                                          // 4366 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4368, Set: 87}}},                                                                          // 4367 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4369, Set: 72}}},                                                                          // 4368 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4377, Callee: 346}}},                                                                        // 4369 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4371, Set: 52}}},                                                                          // 4370 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4377, Set: 87}}},                                                                          // 4371 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4373, Set: 16}}},                                                                          // 4372 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4377, Callee: 191}}},                                                                        // 4373 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4375, Set: 16}}},                                                                          // 4374 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4377, Callee: 324}}},                                                                        // 4375 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4347}, {Kind: Step, Target: 4348}, {Kind: Step, Target: 4360}, {Kind: Step, Target: 4363}, {Kind: Step, Target: 4366}, {Kind: Step, Target: 4370}, {Kind: Step, Target: 4372}, {Kind: Step, Target: 4374}}}, // 4376 emitterOperation
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                                                      // 4377 emitterOperation
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4384, Callee: 310}}},                                                                        // 4378 anySinkMode
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4384, Callee: 311}}},                                                                        // 4379 anySinkMode
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4381, Set: 356}}},                                                                         // 4380 anySinkMode
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4384, Callee: 309}}},                                                                        // 4381 anySinkMode
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4384, Callee: 304}}},                                                                        // 4382 anySinkMode
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4378}, {Kind: Step, Target: 4379}, {Kind: Step, Target: 4380}, {Kind: Step, Target: 4382}}}, // 4383 anySinkMode
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                                                      // 4384 anySinkMode
	{Rule: 333, Edges: []Edge{{Kind: Refuse, Target: 4386, Set: 369}}},                                                                         // 4385 word
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                                                      // 4386 word
	{Rule: 334, Edges: []Edge{{Kind: Refuse, Target: 4388, Set: 369}}},                                                                         // 4387 name
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                                                                                      // 4388 name
	{Rule: 335, Edges: []Edge{{Kind: Refuse, Target: 4390, Set: 370}}},                                                                         // 4389 relayName
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                                                                                      // 4390 relayName
	{Rule: 336, Edges: []Edge{{Kind: Refuse, Target: 4392, Set: 371}}},                                                                         // 4391 ident
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                                                                                      // 4392 ident
	{Rule: 337, Edges: []Edge{{Kind: Refuse, Target: 4394, Set: 372}}},                                                                         // 4393 instantWord
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                                                                                      // 4394 instantWord
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4396, Callee: 334}}},                                                                        // 4395 freshName
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                                                                                      // 4396 freshName
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4398, Callee: 335}}},                                                                        // 4397 freshRelay
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                                                                                      // 4398 freshRelay
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4400, Callee: 334}}},                                                                        // 4399 freshField
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                                                                                      // 4400 freshField
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4402, Callee: 334}}},                                                                        // 4401 field
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                                                                                      // 4402 field
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4404, Callee: 334}}},                                                                        // 4403 schemaRef
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                                                                                      // 4404 schemaRef
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4406, Callee: 334}}},                                                                        // 4405 jsonWireSchemaRef
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                                                                                      // 4406 jsonWireSchemaRef
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4408, Callee: 334}}},                                                                        // 4407 cborWireSchemaRef
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                                                                                      // 4408 cborWireSchemaRef
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4410, Callee: 334}}},                                                                        // 4409 avroWireSchemaRef
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                                                      // 4410 avroWireSchemaRef
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4412, Callee: 334}}},                                                                        // 4411 codecRef
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                                                      // 4412 codecRef
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4414, Callee: 334}}},                                                                        // 4413 resourceRef
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                                                      // 4414 resourceRef
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4416, Callee: 334}}},                                                                        // 4415 clientRef
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                                                      // 4416 clientRef
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4418, Callee: 334}}},                                                                        // 4417 vhostRef
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                                                      // 4418 vhostRef
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4420, Callee: 334}}},                                                                        // 4419 endpointRef
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                                                      // 4420 endpointRef
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4422, Callee: 334}}},                                                                        // 4421 signalingRef
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                                                      // 4422 signalingRef
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4424, Callee: 334}}},                                                                        // 4423 branchRef
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                                                      // 4424 branchRef
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4426, Callee: 335}}},                                                                        // 4425 relayRef
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                                                      // 4426 relayRef
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4428, Callee: 334}}},                                                                        // 4427 ingestorRef
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                                                      // 4428 ingestorRef
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4430, Callee: 334}}},                                                                        // 4429 reingestorRef
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                                                      // 4430 reingestorRef
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4432, Callee: 334}}},                                                                        // 4431 junctionRef
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                                                      // 4432 junctionRef
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4434, Callee: 334}}},                                                                        // 4433 deduplicatorRef
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                                                      // 4434 deduplicatorRef
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4436, Callee: 334}}},                                                                        // 4435 reordererRef
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                                                      // 4436 reordererRef
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4438, Callee: 334}}},                                                                        // 4437 windowRef
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                                                      // 4438 windowRef
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4440, Callee: 334}}},                                                                        // 4439 correlatorRef
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                                                      // 4440 correlatorRef
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4442, Callee: 334}}},                                                                        // 4441 inferencerRef
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                                                      // 4442 inferencerRef
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4444, Callee: 334}}},                                                                        // 4443 wasmRef
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                                                      // 4444 wasmRef
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4446, Callee: 334}}},                                                                        // 4445 generatorRef
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                                                      // 4446 generatorRef
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4448, Callee: 334}}},                                                                        // 4447 emitterRef
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                                                      // 4448 emitterRef
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4450, Callee: 334}}},                                                                        // 4449 placementRef
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                                                      // 4450 placementRef
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4452, Callee: 334}}},                                                                        // 4451 hashMapRef
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 733}}},                                                                                      // 4452 hashMapRef
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4454, Callee: 334}}},                                                                        // 4453 udfRef
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 735}}},                                                                                      // 4454 udfRef
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4456, Callee: 334}}},                                                                        // 4455 nodeMember
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 737}}},                                                                                      // 4456 nodeMember
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4458, Callee: 334}}},                                                                        // 4457 domainRef
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 739}}},                                                                                      // 4458 domainRef
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4460, Callee: 334}}},                                                                        // 4459 userRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 741}}},                                                                                      // 4460 userRef
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4462, Callee: 334}}},                                                                        // 4461 tokenRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 743}}},                                                                                      // 4462 tokenRef
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4464, Callee: 334}}},                                                                        // 4463 subscriptionRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 745}}},                                                                                      // 4464 subscriptionRef
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4466, Callee: 168}}},                                                                        // 4465 nodeRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 747}}},                                                                                      // 4466 nodeRef
	{Rule: 373}, // 4467 nodeRef
}
