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
	NsplParserRULE_term:                  260,
	NsplParserRULE_comparison:            262,
	NsplParserRULE_primary:               264,
	NsplParserRULE_literal:               266,
	NsplParserRULE_udfCall:               268,
	NsplParserRULE_call:                  270,
	NsplParserRULE_functionName:          272,
	NsplParserRULE_arguments:             274,
	NsplParserRULE_array:                 276,
	NsplParserRULE_ifExpr:                278,
	NsplParserRULE_caseExpr:              280,
	NsplParserRULE_caseOperand:           282,
	NsplParserRULE_whenArm:               284,
	NsplParserRULE_fieldRef:              286,
	NsplParserRULE_stateRef:              288,
	NsplParserRULE_fieldName:             290,
	NsplParserRULE_scope:                 292,
	NsplParserRULE_castType:              294,
	NsplParserRULE_ifNotExists:           296,
	NsplParserRULE_ifExists:              298,
	NsplParserRULE_orReplace:             300,
	NsplParserRULE_attachment:            302,
	NsplParserRULE_count:                 304,
	NsplParserRULE_unsigned:              306,
	NsplParserRULE_duration:              308,
	NsplParserRULE_durationUnit:          310,
	NsplParserRULE_byteSize:              312,
	NsplParserRULE_byteUnit:              314,
	NsplParserRULE_externalName:          316,
	NsplParserRULE_literalValue:          318,
	NsplParserRULE_resourceBinding:       320,
	NsplParserRULE_versionSelector:       322,
	NsplParserRULE_hostName:              324,
	NsplParserRULE_hostLabel:             326,
	NsplParserRULE_hostAtom:              328,
	NsplParserRULE_configBlock:           330,
	NsplParserRULE_configEntry:           332,
	NsplParserRULE_configValue:           334,
	NsplParserRULE_inputs:                336,
	NsplParserRULE_input:                 338,
	NsplParserRULE_collect:               340,
	NsplParserRULE_filter:                342,
	NsplParserRULE_whereClause:           344,
	NsplParserRULE_branching:             346,
	NsplParserRULE_stateDependency:       348,
	NsplParserRULE_statePolicy:           350,
	NsplParserRULE_defaultSet:            352,
	NsplParserRULE_construction:          354,
	NsplParserRULE_inherit:               356,
	NsplParserRULE_inheritItem:           358,
	NsplParserRULE_setClause:             360,
	NsplParserRULE_assignment:            362,
	NsplParserRULE_setTarget:             364,
	NsplParserRULE_invokeClause:          366,
	NsplParserRULE_invocation:            368,
	NsplParserRULE_flush:                 370,
	NsplParserRULE_retry:                 372,
	NsplParserRULE_ackTimeout:            374,
	NsplParserRULE_ackWindow:             376,
	NsplParserRULE_parallel:              378,
	NsplParserRULE_messageError:          380,
	NsplParserRULE_errorSet:              382,
	NsplParserRULE_generalError:          384,
	NsplParserRULE_route:                 386,
	NsplParserRULE_into:                  388,
	NsplParserRULE_entryRoute:            390,
	NsplParserRULE_entryBranch:           392,
	NsplParserRULE_branchSet:             394,
	NsplParserRULE_setRoute:              396,
	NsplParserRULE_windowRoute:           398,
	NsplParserRULE_wasmRoute:             400,
	NsplParserRULE_addedRoute:            402,
	NsplParserRULE_addedEntryRoute:       404,
	NsplParserRULE_addedSetRoute:         406,
	NsplParserRULE_createReingestor:      408,
	NsplParserRULE_alterReingestor:       410,
	NsplParserRULE_reingestorOperation:   412,
	NsplParserRULE_nodeOperation:         414,
	NsplParserRULE_inputOperation:        416,
	NsplParserRULE_createJunction:        418,
	NsplParserRULE_unnest:                420,
	NsplParserRULE_unnestedList:          422,
	NsplParserRULE_createDeduplicator:    424,
	NsplParserRULE_deduplicateOn:         426,
	NsplParserRULE_maxTime:               428,
	NsplParserRULE_createReorderer:       430,
	NsplParserRULE_orderBy:               432,
	NsplParserRULE_processorOperation:    434,
	NsplParserRULE_alterJunction:         436,
	NsplParserRULE_alterDeduplicator:     438,
	NsplParserRULE_deduplicatorOperation: 440,
	NsplParserRULE_alterReorderer:        442,
	NsplParserRULE_reordererOperation:    444,
	NsplParserRULE_createWindow:          446,
	NsplParserRULE_windowExtent:          448,
	NsplParserRULE_windowAlignment:       450,
	NsplParserRULE_windowOffset:          452,
	NsplParserRULE_windowLateness:        454,
	NsplParserRULE_windowBounds:          456,
	NsplParserRULE_messageBound:          458,
	NsplParserRULE_durationBound:         460,
	NsplParserRULE_createCorrelator:      462,
	NsplParserRULE_timeoutAction:         464,
	NsplParserRULE_createInferencer:      466,
	NsplParserRULE_tensorInput:           468,
	NsplParserRULE_tensorDeclaration:     470,
	NsplParserRULE_tensorDimension:       472,
	NsplParserRULE_createWasm:            474,
	NsplParserRULE_resetWasm:             476,
	NsplParserRULE_branchValue:           478,
	NsplParserRULE_signedLiteral:         480,
	NsplParserRULE_number:                482,
	NsplParserRULE_createGenerator:       484,
	NsplParserRULE_alterGenerator:        486,
	NsplParserRULE_generatorOperation:    488,
	NsplParserRULE_createIngestor:        490,
	NsplParserRULE_ingestError:           492,
	NsplParserRULE_generalRoute:          494,
	NsplParserRULE_ingestOrigin:          496,
	NsplParserRULE_decoding:              498,
	NsplParserRULE_decodedField:          500,
	NsplParserRULE_fieldOption:           502,
	NsplParserRULE_timestamp:             504,
	NsplParserRULE_ingestSource:          506,
	NsplParserRULE_kafkaSource:           508,
	NsplParserRULE_tombstoneRule:         510,
	NsplParserRULE_kafkaOffset:           512,
	NsplParserRULE_natsSource:            514,
	NsplParserRULE_endpointSource:        516,
	NsplParserRULE_pathSource:            518,
	NsplParserRULE_endpointMode:          520,
	NsplParserRULE_httpSource:            522,
	NsplParserRULE_prometheusSource:      524,
	NsplParserRULE_pulsarSource:          526,
	NsplParserRULE_rabbitmqSource:        528,
	NsplParserRULE_sqsSource:             530,
	NsplParserRULE_redisSource:           532,
	NsplParserRULE_mqttSource:            534,
	NsplParserRULE_zeromqSource:          536,
	NsplParserRULE_websocketsSource:      538,
	NsplParserRULE_syslogSource:          540,
	NsplParserRULE_clientSource:          542,
	NsplParserRULE_instances:             544,
	NsplParserRULE_logMode:               546,
	NsplParserRULE_mqttMode:              548,
	NsplParserRULE_ackParallel:           550,
	NsplParserRULE_batchTimeout:          552,
	NsplParserRULE_ackSequential:         554,
	NsplParserRULE_noAckParallel:         556,
	NsplParserRULE_noAckSequential:       558,
	NsplParserRULE_quiesce:               560,
	NsplParserRULE_quiesceMode:           562,
	NsplParserRULE_ingestorEntity:        564,
	NsplParserRULE_alterIngestor:         566,
	NsplParserRULE_ingestorOperation:     568,
	NsplParserRULE_createEmitter:         570,
	NsplParserRULE_emitTarget:            572,
	NsplParserRULE_emitEncoding:          574,
	NsplParserRULE_codecSink:             576,
	NsplParserRULE_kafkaSink:             578,
	NsplParserRULE_natsSink:              580,
	NsplParserRULE_pulsarSink:            582,
	NsplParserRULE_rabbitmqSink:          584,
	NsplParserRULE_redisSink:             586,
	NsplParserRULE_mqttSink:              588,
	NsplParserRULE_zeromqSink:            590,
	NsplParserRULE_sqsSink:               592,
	NsplParserRULE_fifoGroup:             594,
	NsplParserRULE_sqsSinkMode:           596,
	NsplParserRULE_sqsQueue:              598,
	NsplParserRULE_sentrySink:            600,
	NsplParserRULE_syslogSink:            602,
	NsplParserRULE_noAckMode:             604,
	NsplParserRULE_ackMode:               606,
	NsplParserRULE_brokerMode:            608,
	NsplParserRULE_mqttSinkMode:          610,
	NsplParserRULE_natsSinkMode:          612,
	NsplParserRULE_rowSink:               614,
	NsplParserRULE_clickhouseSink:        616,
	NsplParserRULE_postgresSink:          618,
	NsplParserRULE_mysqlSink:             620,
	NsplParserRULE_mongodbSink:           622,
	NsplParserRULE_icebergSink:           624,
	NsplParserRULE_conflictAction:        626,
	NsplParserRULE_valuesMap:             628,
	NsplParserRULE_valueItem:             630,
	NsplParserRULE_conflictTarget:        632,
	NsplParserRULE_maxBatch:              634,
	NsplParserRULE_commitPolicy:          636,
	NsplParserRULE_httpSink:              638,
	NsplParserRULE_method:                640,
	NsplParserRULE_requestMode:           642,
	NsplParserRULE_clientSink:            644,
	NsplParserRULE_clientBatch:           646,
	NsplParserRULE_alterEmitter:          648,
	NsplParserRULE_emitterOperation:      650,
	NsplParserRULE_anySinkMode:           652,
	NsplParserRULE_word:                  654,
	NsplParserRULE_name:                  656,
	NsplParserRULE_relayName:             658,
	NsplParserRULE_ident:                 660,
	NsplParserRULE_instantWord:           662,
	NsplParserRULE_freshName:             664,
	NsplParserRULE_freshRelay:            666,
	NsplParserRULE_freshField:            668,
	NsplParserRULE_field:                 670,
	NsplParserRULE_schemaRef:             672,
	NsplParserRULE_jsonWireSchemaRef:     674,
	NsplParserRULE_cborWireSchemaRef:     676,
	NsplParserRULE_avroWireSchemaRef:     678,
	NsplParserRULE_codecRef:              680,
	NsplParserRULE_resourceRef:           682,
	NsplParserRULE_clientRef:             684,
	NsplParserRULE_vhostRef:              686,
	NsplParserRULE_endpointRef:           688,
	NsplParserRULE_signalingRef:          690,
	NsplParserRULE_branchRef:             692,
	NsplParserRULE_relayRef:              694,
	NsplParserRULE_ingestorRef:           696,
	NsplParserRULE_reingestorRef:         698,
	NsplParserRULE_junctionRef:           700,
	NsplParserRULE_deduplicatorRef:       702,
	NsplParserRULE_reordererRef:          704,
	NsplParserRULE_windowRef:             706,
	NsplParserRULE_correlatorRef:         708,
	NsplParserRULE_inferencerRef:         710,
	NsplParserRULE_wasmRef:               712,
	NsplParserRULE_generatorRef:          714,
	NsplParserRULE_emitterRef:            716,
	NsplParserRULE_placementRef:          718,
	NsplParserRULE_hashMapRef:            720,
	NsplParserRULE_udfRef:                722,
	NsplParserRULE_nodeMember:            724,
	NsplParserRULE_domainRef:             726,
	NsplParserRULE_userRef:               728,
	NsplParserRULE_tokenRef:              730,
	NsplParserRULE_subscriptionRef:       732,
	NsplParserRULE_nodeRef:               734,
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
	{{381, 381}},                         // 20
	{{249, 249}},                         // 21
	{{199, 199}},                         // 22
	{{380, 380}},                         // 23
	{{241, 241}},                         // 24
	{{272, 272}},                         // 25
	{{178, 178}},                         // 26
	{{349, 349}},                         // 27
	{{253, 253}},                         // 28
	{{352, 352}},                         // 29
	{{96, 96}},                           // 30
	{{345, 345}, {347, 347}, {351, 351}}, // 31
	{{170, 170}},                         // 32
	{{34, 34}},                           // 33
	{{350, 350}},                         // 34
	{{353, 353}},                         // 35
	{{348, 348}},                         // 36
	{{301, 301}},                         // 37
	{{94, 94}},                           // 38
	{{221, 221}},                         // 39
	{{389, 389}},                         // 40
	{{391, 391}},                         // 41
	{{390, 390}},                         // 42
	{{172, 172}},                         // 43
	{{223, 223}},                         // 44
	{{9, 9}},                             // 45
	{{400, 400}},                         // 46
	{{399, 399}},                         // 47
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
	{{190, 190}},                         // 69
	{{273, 273}},                         // 70
	{{151, 151}},                         // 71
	{{328, 328}},                         // 72
	{{128, 128}},                         // 73
	{{256, 256}},                         // 74
	{{115, 115}},                         // 75
	{{73, 73}},                           // 76
	{{149, 149}},                         // 77
	{{97, 97}},                           // 78
	{{74, 74}},                           // 79
	{{10, 10}},                           // 80
	{{214, 214}, {338, 339}},             // 81
	{{210, 210}},                         // 82
	{{270, 270}},                         // 83
	{{276, 276}},                         // 84
	{{315, 315}},                         // 85
	{{277, 277}},                         // 86
	{{230, 230}},                         // 87
	{{191, 191}},                         // 88
	{{114, 114}},                         // 89
	{{280, 280}},                         // 90
	{{188, 188}},                         // 91
	{{103, 103}},                         // 92
	{{146, 146}},                         // 93
	{{33, 33}},                           // 94
	{{252, 252}},                         // 95
	{{75, 75}},                           // 96
	{{179, 179}},                         // 97
	{{104, 104}},                         // 98
	{{281, 281}},                         // 99
	{{346, 346}},                         // 100
	{{95, 95}},                           // 101
	{{43, 43}},                           // 102
	{{1, 1}},                             // 103
	{{50, 50}},                           // 104
	{{250, 250}},                         // 105
	{{288, 288}},                         // 106
	{{254, 254}},                         // 107
	{{287, 287}},                         // 108
	{{200, 200}},                         // 109
	{{222, 222}},                         // 110
	{{279, 279}},                         // 111
	{{27, 27}},                           // 112
	{{84, 84}},                           // 113
	{{21, 21}},                           // 114
	{{258, 258}},                         // 115
	{{122, 122}},                         // 116
	{{79, 79}},                           // 117
	{{145, 145}},                         // 118
	{{204, 204}},                         // 119
	{{26, 26}},                           // 120
	{{148, 148}},                         // 121
	{{238, 238}},                         // 122
	{{135, 135}},                         // 123
	{{24, 24}},                           // 124
	{{251, 251}},                         // 125
	{{132, 132}},                         // 126
	{{159, 159}},                         // 127
	{{193, 193}},                         // 128
	{{224, 224}},                         // 129
	{{189, 189}},                         // 130
	{{197, 197}},                         // 131
	{{202, 202}},                         // 132
	{{157, 157}},                         // 133
	{{289, 289}},                         // 134
	{{236, 236}},                         // 135
	{{218, 218}},                         // 136
	{{98, 98}},                           // 137
	{{14, 14}},                           // 138
	{{110, 110}},                         // 139
	{{32, 32}},                           // 140
	{{185, 185}},                         // 141
	{{158, 158}},                         // 142
	{{155, 155}},                         // 143
	{{156, 156}},                         // 144
	{{198, 198}},                         // 145
	{{184, 184}},                         // 146
	{{134, 134}},                         // 147
	{{143, 143}},                         // 148
	{{264, 264}},                         // 149
	{{8, 8}},                             // 150
	{{212, 212}},                         // 151
	{{278, 278}},                         // 152
	{{216, 216}, {358, 358}},             // 153
	{{35, 35}},                           // 154
	{{245, 245}},                         // 155
	{{18, 18}, {66, 66}},                 // 156
	{{16, 16}},                           // 157
	{{219, 219}},                         // 158
	{{56, 56}},                           // 159
	{{116, 116}},                         // 160
	{{131, 131}},                         // 161
	{{54, 54}},                           // 162
	{{284, 284}},                         // 163
	{{72, 72}},                           // 164
	{{203, 203}},                         // 165
	{{206, 206}},                         // 166
	{{48, 48}},                           // 167
	{{100, 100}},                         // 168
	{{229, 229}},                         // 169
	{{356, 356}},                         // 170
	{{239, 239}},                         // 171
	{{331, 331}},                         // 172
	{{183, 183}},                         // 173
	{{265, 265}},                         // 174
	{{355, 355}},                         // 175
	{{354, 354}},                         // 176
	{{58, 58}},                           // 177
	{{319, 319}},                         // 178
	{{292, 292}},                         // 179
	{{282, 282}},                         // 180
	{{397, 397}},                         // 181
	{{330, 330}},                         // 182
	{{309, 309}},                         // 183
	{{130, 130}, {329, 329}},             // 184
	{{45, 45}},                           // 185
	{{161, 161}},                         // 186
	{{267, 267}},                         // 187
	{{64, 64}},                           // 188
	{{357, 357}},                         // 189
	{{318, 318}},                         // 190
	{{308, 308}},                         // 191
	{{112, 112}, {299, 299}},             // 192
	{{313, 313}},                         // 193
	{{271, 271}},                         // 194
	{{139, 139}},                         // 195
	{{62, 62}},                           // 196
	{{17, 17}},                           // 197
	{{40, 40}},                           // 198
	{{213, 213}},                         // 199
	{{291, 291}},                         // 200
	{{332, 332}},                         // 201
	{{321, 321}},                         // 202
	{{311, 311}},                         // 203
	{{322, 322}},                         // 204
	{{323, 323}},                         // 205
	{{298, 298}},                         // 206
	{{84, 84}, {207, 207}, {234, 234}},   // 207
	{{297, 297}},                         // 208
	{{324, 324}},                         // 209
	{{326, 326}},                         // 210
	{{306, 306}},                         // 211
	{{7, 7}},                             // 212
	{{173, 173}},                         // 213
	{{162, 162}, {396, 396}},             // 214
	{{404, 406}},                         // 215
	{{396, 396}, {403, 403}, {409, 409}}, // 216
	{{397, 402}, {407, 408}},             // 217
	{{343, 343}},                         // 218
	{{162, 162}},                         // 219
	{{341, 341}},                         // 220
	{{342, 342}, {344, 344}},             // 221
	{{340, 340}},                         // 222
	{{166, 166}},                         // 223
	{{85, 85}, {166, 166}, {257, 257}, {380, 381}}, // 224
	{{393, 393}}, // 225
	{{404, 404}}, // 226
	{{387, 387}}, // 227
	{{388, 388}}, // 228
	{{111, 111}}, // 229
	{{361, 361}}, // 230
	{{362, 362}}, // 231
	{{363, 363}}, // 232
	{{359, 359}}, // 233
	{{360, 360}}, // 234
	{{395, 395}}, // 235
	{{367, 367}}, // 236
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {364, 366}}, // 237
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {368, 378}},   // 238
	{{81, 81}},                           // 239
	{{207, 207}},                         // 240
	{{12, 12}, {59, 59}},                 // 241
	{{153, 153}, {379, 379}},             // 242
	{{379, 379}},                         // 243
	{{85, 85}, {257, 257}, {380, 381}},   // 244
	{{136, 136}},                         // 245
	{{396, 396}},                         // 246
	{{41, 41}},                           // 247
	{{385, 385}},                         // 248
	{{386, 386}},                         // 249
	{{37, 37}},                           // 250
	{{232, 232}},                         // 251
	{{89, 89}},                           // 252
	{{22, 22}},                           // 253
	{{266, 266}},                         // 254
	{{209, 209}},                         // 255
	{{234, 234}, {279, 279}},             // 256
	{{55, 55}},                           // 257
	{{117, 117}},                         // 258
	{{5, 5}},                             // 259
	{{80, 80}},                           // 260
	{{137, 137}},                         // 261
	{{21, 21}, {151, 151}, {174, 174}},   // 262
	{{127, 127}},                         // 263
	{{93, 93}},                           // 264
	{{69, 69}},                           // 265
	{{113, 113}},                         // 266
	{{211, 211}},                         // 267
	{{15, 15}},                           // 268
	{{2, 2}},                             // 269
	{{226, 226}},                         // 270
	{{176, 176}},                         // 271
	{{77, 77}},                           // 272
	{{112, 112}},                         // 273
	{{141, 141}},                         // 274
	{{99, 99}},                           // 275
	{{112, 112}, {141, 141}},             // 276
	{{126, 126}},                         // 277
	{{3, 3}, {207, 207}},                 // 278
	{{217, 217}},                         // 279
	{{337, 337}},                         // 280
	{{53, 53}},                           // 281
	{{283, 283}},                         // 282
	{{240, 240}},                         // 283
	{{333, 333}},                         // 284
	{{169, 169}},                         // 285
	{{334, 334}},                         // 286
	{{152, 152}},                         // 287
	{{67, 67}},                           // 288
	{{138, 138}},                         // 289
	{{215, 215}},                         // 290
	{{46, 46}},                           // 291
	{{147, 147}},                         // 292
	{{70, 70}, {136, 136}},               // 293
	{{47, 47}},                           // 294
	{{88, 88}},                           // 295
	{{120, 120}},                         // 296
	{{174, 174}},                         // 297
	{{57, 57}},                           // 298
	{{248, 248}},                         // 299
	{{82, 82}, {107, 107}, {243, 243}},   // 300
	{{68, 68}},                           // 301
	{{150, 150}},                         // 302
	{{317, 317}},                         // 303
	{{320, 320}},                         // 304
	{{101, 101}},                         // 305
	{{294, 294}},                         // 306
	{{274, 274}},                         // 307
	{{396, 396}, {403, 403}},             // 308
	{{52, 52}},                           // 309
	{{242, 242}},                         // 310
	{{255, 255}},                         // 311
	{{336, 336}},                         // 312
	{{84, 84}, {234, 234}, {335, 335}},   // 313
	{{44, 44}},                           // 314
	{{102, 102}},                         // 315
	{{244, 244}},                         // 316
	{{196, 196}},                         // 317
	{{78, 78}},                           // 318
	{{195, 195}},                         // 319
	{{192, 192}},                         // 320
	{{30, 30}},                           // 321
	{{227, 227}},                         // 322
	{{181, 181}},                         // 323
	{{194, 194}},                         // 324
	{{31, 31}},                           // 325
	{{165, 165}},                         // 326
	{{314, 314}},                         // 327
	{{327, 327}},                         // 328
	{{295, 295}},                         // 329
	{{310, 310}},                         // 330
	{{305, 305}, {307, 307}},             // 331
	{{316, 316}},                         // 332
	{{290, 290}},                         // 333
	{{132, 132}, {157, 157}, {193, 193}}, // 334
	{{197, 197}, {236, 236}},             // 335
	{{325, 325}},                         // 336
	{{75, 75}, {312, 312}},               // 337
	{{75, 75}, {296, 296}},               // 338
	{{302, 302}},                         // 339
	{{293, 293}},                         // 340
	{{87, 87}},                           // 341
	{{16, 16}, {231, 231}},               // 342
	{{129, 129}},                         // 343
	{{121, 121}},                         // 344
	{{247, 247}},                         // 345
	{{42, 42}},                           // 346
	{{38, 38}},                           // 347
	{{109, 109}},                         // 348
	{{14, 14}, {98, 98}, {218, 218}},     // 349
	{{140, 140}},                         // 350
	{{28, 28}},                           // 351
	{{60, 60}},                           // 352
	{{163, 163}, {269, 269}},             // 353
	{{303, 303}},                         // 354
	{{300, 300}},                         // 355
	{{380, 381}, {385, 410}},             // 356
	{{21, 21}, {151, 151}, {380, 381}, {385, 410}}, // 357
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {359, 363}, {380, 381}, {385, 410}}, // 358
	{{164, 164}, {380, 381}, {385, 410}}, // 359
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 736}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 739}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 769}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 771}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 802}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 813}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 815}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 837}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 842}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 851}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 861}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 863}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 868}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 872}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 882}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 884}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 888}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 890}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 896}}},             // 36 alterUser
	{Rule: 18, Stop: true},                                           // 37 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 902}}},             // 38 dropDomain
	{Rule: 19, Stop: true},                                           // 39 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 908}}},             // 40 dropUser
	{Rule: 20, Stop: true},                                           // 41 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 914}}},             // 42 grant
	{Rule: 21, Stop: true},                                           // 43 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 919}}},             // 44 revoke
	{Rule: 22, Stop: true},                                           // 45 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 924}}},             // 46 scopedRight
	{Rule: 23, Stop: true},                                           // 47 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 931}}},             // 48 showGrants
	{Rule: 24, Stop: true},                                           // 49 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 935}}},             // 50 createToken
	{Rule: 25, Stop: true},                                           // 51 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 944}}},             // 52 dropToken
	{Rule: 26, Stop: true},                                           // 53 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 952}}},             // 54 forUser
	{Rule: 27, Stop: true},                                           // 55 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 955}}},             // 56 createSchema
	{Rule: 28, Stop: true},                                           // 57 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 959}}},             // 58 fieldList
	{Rule: 29, Stop: true},                                           // 59 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 973}}},             // 60 schemaField
	{Rule: 30, Stop: true},                                           // 61 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 986}}},             // 62 fieldModifiers
	{Rule: 31, Stop: true},                                           // 63 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1005}}},            // 64 nervixType
	{Rule: 32, Stop: true},                                           // 65 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1007}}},            // 66 scalarType
	{Rule: 33, Stop: true},                                           // 67 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1009}}},            // 68 dimension
	{Rule: 34, Stop: true},                                           // 69 dimension
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1011}}},            // 70 alterSchema
	{Rule: 35, Stop: true},                                           // 71 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1046}}},            // 72 schemaOperation
	{Rule: 36, Stop: true},                                           // 73 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1048}}},            // 74 createWireSchema
	{Rule: 37, Stop: true},                                           // 75 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1087}}},            // 76 wireMode
	{Rule: 38, Stop: true},                                           // 77 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1090}}},            // 78 jsonField
	{Rule: 39, Stop: true},                                           // 79 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1098}}},            // 80 jsonType
	{Rule: 40, Stop: true},                                           // 81 jsonType
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1100}}},            // 82 avroField
	{Rule: 41, Stop: true},                                           // 83 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1108}}},            // 84 named
	{Rule: 42, Stop: true},                                           // 85 named
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1111}}},            // 86 avroType
	{Rule: 43, Stop: true},                                           // 87 avroType
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1113}}},            // 88 alterWireSchema
	{Rule: 44, Stop: true},                                           // 89 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1169}}},            // 90 jsonWireOperation
	{Rule: 45, Stop: true},                                           // 91 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1182}}},            // 92 avroWireOperation
	{Rule: 46, Stop: true},                                           // 93 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1205}}},            // 94 wireOperation
	{Rule: 47, Stop: true},                                           // 95 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1207}}},            // 96 createCodec
	{Rule: 48, Stop: true},                                           // 97 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1218}}},            // 98 jsonCodec
	{Rule: 49, Stop: true},                                           // 99 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1228}}},            // 100 cborCodec
	{Rule: 50, Stop: true},                                           // 101 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1238}}},            // 102 avroCodec
	{Rule: 51, Stop: true},                                           // 103 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1248}}},            // 104 jaqCodec
	{Rule: 52, Stop: true},                                           // 105 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1256}}},            // 106 protobufCodec
	{Rule: 53, Stop: true},                                           // 107 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1269}}},            // 108 syslogCodec
	{Rule: 54, Stop: true},                                           // 109 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1274}}},            // 110 codecJaq
	{Rule: 55, Stop: true},                                           // 111 codecJaq
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1287}}},            // 112 onIngestion
	{Rule: 56, Stop: true},                                           // 113 onIngestion
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1291}}},            // 114 onEmitting
	{Rule: 57, Stop: true},                                           // 115 onEmitting
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1295}}},            // 116 jaqFuel
	{Rule: 58, Stop: true},                                           // 117 jaqFuel
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1299}}},            // 118 codecEncode
	{Rule: 59, Stop: true},                                           // 119 codecEncode
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1311}}},            // 120 encodeRule
	{Rule: 60, Stop: true},                                           // 121 encodeRule
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1315}}},            // 122 createResource
	{Rule: 61, Stop: true},                                           // 123 createResource
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1318}}},            // 124 dropResource
	{Rule: 62, Stop: true},                                           // 125 dropResource
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1324}}},            // 126 uploadResource
	{Rule: 63, Stop: true},                                           // 127 uploadResource
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1330}}},            // 128 rebindResource
	{Rule: 64, Stop: true},                                           // 129 rebindResource
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1363}}},            // 130 rebindUser
	{Rule: 65, Stop: true},                                           // 131 rebindUser
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1365}}},            // 132 createVhost
	{Rule: 66, Stop: true},                                           // 133 createVhost
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1378}}},            // 134 withTls
	{Rule: 67, Stop: true},                                           // 135 withTls
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1384}}},            // 136 createEndpoint
	{Rule: 68, Stop: true},                                           // 137 createEndpoint
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1401}}},            // 138 requirement
	{Rule: 69, Stop: true},                                           // 139 requirement
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1418}}},            // 140 withSignaling
	{Rule: 70, Stop: true},                                           // 141 withSignaling
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1423}}},            // 142 path
	{Rule: 71, Stop: true},                                           // 143 path
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1425}}},            // 144 createSignaling
	{Rule: 72, Stop: true},                                           // 145 createSignaling
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1464}}},            // 146 signalingFormat
	{Rule: 73, Stop: true},                                           // 147 signalingFormat
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1482}}},            // 148 signalingStep
	{Rule: 74, Stop: true},                                           // 149 signalingStep
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1484}}},            // 150 capture
	{Rule: 75, Stop: true},                                           // 151 capture
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1487}}},            // 152 failJaq
	{Rule: 76, Stop: true},                                           // 153 failJaq
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1491}}},            // 154 programs
	{Rule: 77, Stop: true},                                           // 155 programs
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1499}}},            // 156 createBranch
	{Rule: 78, Stop: true},                                           // 157 createBranch
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1511}}},            // 158 branchLimit
	{Rule: 79, Stop: true},                                           // 159 branchLimit
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1517}}},            // 160 createRelay
	{Rule: 80, Stop: true},                                           // 161 createRelay
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1534}}},            // 162 materializedState
	{Rule: 81, Stop: true},                                           // 163 materializedState
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1541}}},            // 164 alterRelay
	{Rule: 82, Stop: true},                                           // 165 alterRelay
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1568}}},            // 166 relayOperation
	{Rule: 83, Stop: true},                                           // 167 relayOperation
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1570}}},            // 168 createClient
	{Rule: 84, Stop: true},                                           // 169 createClient
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1603}}},            // 170 clientType
	{Rule: 85, Stop: true},                                           // 171 clientType
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1605}}},            // 172 mount
	{Rule: 86, Stop: true},                                           // 173 mount
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1610}}},            // 174 createPlacement
	{Rule: 87, Stop: true},                                           // 175 createPlacement
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1621}}},            // 176 nodeMembers
	{Rule: 88, Stop: true},                                           // 177 nodeMembers
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1629}}},            // 178 nodeTargets
	{Rule: 89, Stop: true},                                           // 179 nodeTargets
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1637}}},            // 180 alterPlacement
	{Rule: 90, Stop: true},                                           // 181 alterPlacement
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1664}}},            // 182 placementOperation
	{Rule: 91, Stop: true},                                           // 183 placementOperation
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1666}}},            // 184 createHashMap
	{Rule: 92, Stop: true},                                           // 185 createHashMap
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1677}}},            // 186 lookup
	{Rule: 93, Stop: true},                                           // 187 lookup
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1732}}},            // 188 createUdf
	{Rule: 94, Stop: true},                                           // 189 createUdf
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1734}}},            // 190 udfArgument
	{Rule: 95, Stop: true},                                           // 191 udfArgument
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1739}}},            // 192 createSubscription
	{Rule: 96, Stop: true},                                           // 193 createSubscription
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1752}}},            // 194 sampleRate
	{Rule: 97, Stop: true},                                           // 195 sampleRate
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1757}}},            // 196 deleteSubscription
	{Rule: 98, Stop: true},                                           // 197 deleteSubscription
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1761}}},            // 198 dropStatement
	{Rule: 99, Stop: true},                                           // 199 dropStatement
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1911}}},           // 200 droppedModel
	{Rule: 100, Stop: true},                                          // 201 droppedModel
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1913}}},           // 202 showStatement
	{Rule: 101, Stop: true},                                          // 203 showStatement
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1933}}},           // 204 showCreateDomain
	{Rule: 102, Stop: true},                                          // 205 showCreateDomain
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 2001}}},           // 206 modelRef
	{Rule: 103, Stop: true},                                          // 207 modelRef
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 2003}}},           // 208 describeStatement
	{Rule: 104, Stop: true},                                          // 209 describeStatement
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2063}}},           // 210 describedModel
	{Rule: 105, Stop: true},                                          // 211 describedModel
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2065}}},           // 212 branchBindings
	{Rule: 106, Stop: true},                                          // 213 branchBindings
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2079}}},           // 214 branchBinding
	{Rule: 107, Stop: true},                                          // 215 branchBinding
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2083}}},           // 216 describeTransaction
	{Rule: 108, Stop: true},                                          // 217 describeTransaction
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2094}}},           // 218 formatSelector
	{Rule: 109, Stop: true},                                          // 219 formatSelector
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2097}}},           // 220 cordonNode
	{Rule: 110, Stop: true},                                          // 221 cordonNode
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2101}}},           // 222 uncordonNode
	{Rule: 111, Stop: true},                                          // 223 uncordonNode
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2105}}},           // 224 drainNode
	{Rule: 112, Stop: true},                                          // 225 drainNode
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2109}}},           // 226 dropNode
	{Rule: 113, Stop: true},                                          // 227 dropNode
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2115}}},           // 228 rebalance
	{Rule: 114, Stop: true},                                          // 229 rebalance
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2120}}},           // 230 relocate
	{Rule: 115, Stop: true},                                          // 231 relocate
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2129}}},           // 232 relocation
	{Rule: 116, Stop: true},                                          // 233 relocation
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2147}}},           // 234 members
	{Rule: 117, Stop: true},                                          // 235 members
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2155}}},           // 236 preferences
	{Rule: 118, Stop: true},                                          // 237 preferences
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2187}}},           // 238 member
	{Rule: 119, Stop: true},                                          // 239 member
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2189}}},           // 240 useDomain
	{Rule: 120, Stop: true},                                          // 241 useDomain
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2192}}},           // 242 listDomains
	{Rule: 121, Stop: true},                                          // 243 listDomains
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2195}}},           // 244 begin
	{Rule: 122, Stop: true},                                          // 245 begin
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2197}}},           // 246 commit
	{Rule: 123, Stop: true},                                          // 247 commit
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2199}}},           // 248 revert
	{Rule: 124, Stop: true},                                          // 249 revert
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2201}}},           // 250 attachTransaction
	{Rule: 125, Stop: true},                                          // 251 attachTransaction
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2205}}},           // 252 backup
	{Rule: 126, Stop: true},                                          // 253 backup
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2255}}},           // 254 restore
	{Rule: 127, Stop: true},                                          // 255 restore
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2259}}},           // 256 restoreOptions
	{Rule: 128, Stop: true},                                          // 257 restoreOptions
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2268}}},           // 258 expr
	{Rule: 129, Stop: true},                                          // 259 expr
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2288}}},           // 260 term
	{Rule: 130, Stop: true},                                          // 261 term
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2356}}},           // 262 comparison
	{Rule: 131, Stop: true},                                          // 263 comparison
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2369}}},           // 264 primary
	{Rule: 132, Stop: true},                                          // 265 primary
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2371}}},           // 266 literal
	{Rule: 133, Stop: true},                                          // 267 literal
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2373}}},           // 268 udfCall
	{Rule: 134, Stop: true},                                          // 269 udfCall
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2380}}},           // 270 call
	{Rule: 135, Stop: true},                                          // 271 call
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2388}}},           // 272 functionName
	{Rule: 136, Stop: true},                                          // 273 functionName
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2401}}},           // 274 arguments
	{Rule: 137, Stop: true},                                          // 275 arguments
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2403}}},           // 276 array
	{Rule: 138, Stop: true},                                          // 277 array
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2417}}},           // 278 ifExpr
	{Rule: 139, Stop: true},                                          // 279 ifExpr
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2425}}},           // 280 caseExpr
	{Rule: 140, Stop: true},                                          // 281 caseExpr
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2440}}},           // 282 caseOperand
	{Rule: 141, Stop: true},                                          // 283 caseOperand
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2442}}},           // 284 whenArm
	{Rule: 142, Stop: true},                                          // 285 whenArm
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2453}}},           // 286 fieldRef
	{Rule: 143, Stop: true},                                          // 287 fieldRef
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2455}}},           // 288 stateRef
	{Rule: 144, Stop: true},                                          // 289 stateRef
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2461}}},           // 290 fieldName
	{Rule: 145, Stop: true},                                          // 291 fieldName
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2463}}},           // 292 scope
	{Rule: 146, Stop: true},                                          // 293 scope
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2465}}},           // 294 castType
	{Rule: 147, Stop: true},                                          // 295 castType
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2467}}},           // 296 ifNotExists
	{Rule: 148, Stop: true},                                          // 297 ifNotExists
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2471}}},           // 298 ifExists
	{Rule: 149, Stop: true},                                          // 299 ifExists
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2474}}},           // 300 orReplace
	{Rule: 150, Stop: true},                                          // 301 orReplace
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2477}}},           // 302 attachment
	{Rule: 151, Stop: true},                                          // 303 attachment
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2479}}},           // 304 count
	{Rule: 152, Stop: true},                                          // 305 count
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2481}}},           // 306 unsigned
	{Rule: 153, Stop: true},                                          // 307 unsigned
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2483}}},           // 308 duration
	{Rule: 154, Stop: true},                                          // 309 duration
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2486}}},           // 310 durationUnit
	{Rule: 155, Stop: true},                                          // 311 durationUnit
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2488}}},           // 312 byteSize
	{Rule: 156, Stop: true},                                          // 313 byteSize
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2491}}},           // 314 byteUnit
	{Rule: 157, Stop: true},                                          // 315 byteUnit
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2495}}},           // 316 externalName
	{Rule: 158, Stop: true},                                          // 317 externalName
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2497}}},           // 318 literalValue
	{Rule: 159, Stop: true},                                          // 319 literalValue
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2499}}},           // 320 resourceBinding
	{Rule: 160, Stop: true},                                          // 321 resourceBinding
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2504}}},           // 322 versionSelector
	{Rule: 161, Stop: true},                                          // 323 versionSelector
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2519}}},           // 324 hostName
	{Rule: 162, Stop: true},                                          // 325 hostName
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2521}}},           // 326 hostLabel
	{Rule: 163, Stop: true},                                          // 327 hostLabel
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2538}}},           // 328 hostAtom
	{Rule: 164, Stop: true},                                          // 329 hostAtom
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2540}}},           // 330 configBlock
	{Rule: 165, Stop: true},                                          // 331 configBlock
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2557}}},           // 332 configEntry
	{Rule: 166, Stop: true},                                          // 333 configEntry
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2564}}},           // 334 configValue
	{Rule: 167, Stop: true},                                          // 335 configValue
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2566}}},           // 336 inputs
	{Rule: 168, Stop: true},                                          // 337 inputs
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2577}}},           // 338 input
	{Rule: 169, Stop: true},                                          // 339 input
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2581}}},           // 340 collect
	{Rule: 170, Stop: true},                                          // 341 collect
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2590}}},           // 342 filter
	{Rule: 171, Stop: true},                                          // 343 filter
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2593}}},           // 344 whereClause
	{Rule: 172, Stop: true},                                          // 345 whereClause
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2600}}},           // 346 branching
	{Rule: 173, Stop: true},                                          // 347 branching
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2602}}},           // 348 stateDependency
	{Rule: 174, Stop: true},                                          // 349 stateDependency
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2625}}},           // 350 statePolicy
	{Rule: 175, Stop: true},                                          // 351 statePolicy
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2629}}},           // 352 defaultSet
	{Rule: 176, Stop: true},                                          // 353 defaultSet
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2635}}},           // 354 construction
	{Rule: 177, Stop: true},                                          // 355 construction
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2646}}},           // 356 inherit
	{Rule: 178, Stop: true},                                          // 357 inherit
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2669}}},           // 358 inheritItem
	{Rule: 179, Stop: true},                                          // 359 inheritItem
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2674}}},           // 360 setClause
	{Rule: 180, Stop: true},                                          // 361 setClause
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2683}}},           // 362 assignment
	{Rule: 181, Stop: true},                                          // 363 assignment
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2691}}},           // 364 setTarget
	{Rule: 182, Stop: true},                                          // 365 setTarget
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2693}}},           // 366 invokeClause
	{Rule: 183, Stop: true},                                          // 367 invokeClause
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2702}}},           // 368 invocation
	{Rule: 184, Stop: true},                                          // 369 invocation
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2707}}},           // 370 flush
	{Rule: 185, Stop: true},                                          // 371 flush
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2718}}},           // 372 retry
	{Rule: 186, Stop: true},                                          // 373 retry
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2725}}},           // 374 ackTimeout
	{Rule: 187, Stop: true},                                          // 375 ackTimeout
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2731}}},           // 376 ackWindow
	{Rule: 188, Stop: true},                                          // 377 ackWindow
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2733}}},           // 378 parallel
	{Rule: 189, Stop: true},                                          // 379 parallel
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2738}}},           // 380 messageError
	{Rule: 190, Stop: true},                                          // 381 messageError
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2757}}},           // 382 errorSet
	{Rule: 191, Stop: true},                                          // 383 errorSet
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2761}}},           // 384 generalError
	{Rule: 192, Stop: true},                                          // 385 generalError
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2769}}},           // 386 route
	{Rule: 193, Stop: true},                                          // 387 route
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2778}}},           // 388 into
	{Rule: 194, Stop: true},                                          // 389 into
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2786}}},           // 390 entryRoute
	{Rule: 195, Stop: true},                                          // 391 entryRoute
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2813}}},           // 392 entryBranch
	{Rule: 196, Stop: true},                                          // 393 entryBranch
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2819}}},           // 394 branchSet
	{Rule: 197, Stop: true},                                          // 395 branchSet
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2827}}},           // 396 setRoute
	{Rule: 198, Stop: true},                                          // 397 setRoute
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2842}}},           // 398 windowRoute
	{Rule: 199, Stop: true},                                          // 399 windowRoute
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2851}}},           // 400 wasmRoute
	{Rule: 200, Stop: true},                                          // 401 wasmRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2862}}},           // 402 addedRoute
	{Rule: 201, Stop: true},                                          // 403 addedRoute
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2871}}},           // 404 addedEntryRoute
	{Rule: 202, Stop: true},                                          // 405 addedEntryRoute
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2883}}},           // 406 addedSetRoute
	{Rule: 203, Stop: true},                                          // 407 addedSetRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2895}}},           // 408 createReingestor
	{Rule: 204, Stop: true},                                          // 409 createReingestor
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2913}}},           // 410 alterReingestor
	{Rule: 205, Stop: true},                                          // 411 alterReingestor
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2927}}},           // 412 reingestorOperation
	{Rule: 206, Stop: true},                                          // 413 reingestorOperation
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2957}}},           // 414 nodeOperation
	{Rule: 207, Stop: true},                                          // 415 nodeOperation
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2983}}},           // 416 inputOperation
	{Rule: 208, Stop: true},                                          // 417 inputOperation
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2985}}},           // 418 createJunction
	{Rule: 209, Stop: true},                                          // 419 createJunction
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3009}}},           // 420 unnest
	{Rule: 210, Stop: true},                                          // 421 unnest
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3018}}},           // 422 unnestedList
	{Rule: 211, Stop: true},                                          // 423 unnestedList
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3023}}},           // 424 createDeduplicator
	{Rule: 212, Stop: true},                                          // 425 createDeduplicator
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3046}}},           // 426 deduplicateOn
	{Rule: 213, Stop: true},                                          // 427 deduplicateOn
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3056}}},           // 428 maxTime
	{Rule: 214, Stop: true},                                          // 429 maxTime
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3060}}},           // 430 createReorderer
	{Rule: 215, Stop: true},                                          // 431 createReorderer
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3083}}},           // 432 orderBy
	{Rule: 216, Stop: true},                                          // 433 orderBy
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3098}}},           // 434 processorOperation
	{Rule: 217, Stop: true},                                          // 435 processorOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3100}}},           // 436 alterJunction
	{Rule: 218, Stop: true},                                          // 437 alterJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3110}}},           // 438 alterDeduplicator
	{Rule: 219, Stop: true},                                          // 439 alterDeduplicator
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3125}}},           // 440 deduplicatorOperation
	{Rule: 220, Stop: true},                                          // 441 deduplicatorOperation
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3127}}},           // 442 alterReorderer
	{Rule: 221, Stop: true},                                          // 443 alterReorderer
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3142}}},           // 444 reordererOperation
	{Rule: 222, Stop: true},                                          // 445 reordererOperation
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3144}}},           // 446 createWindow
	{Rule: 223, Stop: true},                                          // 447 createWindow
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3167}}},           // 448 windowExtent
	{Rule: 224, Stop: true},                                          // 449 windowExtent
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3174}}},           // 450 windowAlignment
	{Rule: 225, Stop: true},                                          // 451 windowAlignment
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3181}}},           // 452 windowOffset
	{Rule: 226, Stop: true},                                          // 453 windowOffset
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3184}}},           // 454 windowLateness
	{Rule: 227, Stop: true},                                          // 455 windowLateness
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3195}}},           // 456 windowBounds
	{Rule: 228, Stop: true},                                          // 457 windowBounds
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3197}}},           // 458 messageBound
	{Rule: 229, Stop: true},                                          // 459 messageBound
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3200}}},           // 460 durationBound
	{Rule: 230, Stop: true},                                          // 461 durationBound
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3203}}},           // 462 createCorrelator
	{Rule: 231, Stop: true},                                          // 463 createCorrelator
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3240}}},           // 464 timeoutAction
	{Rule: 232, Stop: true},                                          // 465 timeoutAction
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3242}}},           // 466 createInferencer
	{Rule: 233, Stop: true},                                          // 467 createInferencer
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3296}}},           // 468 tensorInput
	{Rule: 234, Stop: true},                                          // 469 tensorInput
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3300}}},           // 470 tensorDeclaration
	{Rule: 235, Stop: true},                                          // 471 tensorDeclaration
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3322}}},           // 472 tensorDimension
	{Rule: 236, Stop: true},                                          // 473 tensorDimension
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3324}}},           // 474 createWasm
	{Rule: 237, Stop: true},                                          // 475 createWasm
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3368}}},           // 476 resetWasm
	{Rule: 238, Stop: true},                                          // 477 resetWasm
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3397}}},           // 478 branchValue
	{Rule: 239, Stop: true},                                          // 479 branchValue
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3404}}},           // 480 signedLiteral
	{Rule: 240, Stop: true},                                          // 481 signedLiteral
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3406}}},           // 482 number
	{Rule: 241, Stop: true},                                          // 483 number
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3408}}},           // 484 createGenerator
	{Rule: 242, Stop: true},                                          // 485 createGenerator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3424}}},           // 486 alterGenerator
	{Rule: 243, Stop: true},                                          // 487 alterGenerator
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3450}}},           // 488 generatorOperation
	{Rule: 244, Stop: true},                                          // 489 generatorOperation
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3453}}},           // 490 createIngestor
	{Rule: 245, Stop: true},                                          // 491 createIngestor
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3473}}},           // 492 ingestError
	{Rule: 246, Stop: true},                                          // 493 ingestError
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3481}}},           // 494 generalRoute
	{Rule: 247, Stop: true},                                          // 495 generalRoute
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3508}}},           // 496 ingestOrigin
	{Rule: 248, Stop: true},                                          // 497 ingestOrigin
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3510}}},           // 498 decoding
	{Rule: 249, Stop: true},                                          // 499 decoding
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3533}}},           // 500 decodedField
	{Rule: 250, Stop: true},                                          // 501 decodedField
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3546}}},           // 502 fieldOption
	{Rule: 251, Stop: true},                                          // 503 fieldOption
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3548}}},           // 504 timestamp
	{Rule: 252, Stop: true},                                          // 505 timestamp
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3567}}},           // 506 ingestSource
	{Rule: 253, Stop: true},                                          // 507 ingestSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3569}}},           // 508 kafkaSource
	{Rule: 254, Stop: true},                                          // 509 kafkaSource
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3586}}},           // 510 tombstoneRule
	{Rule: 255, Stop: true},                                          // 511 tombstoneRule
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3594}}},           // 512 kafkaOffset
	{Rule: 256, Stop: true},                                          // 513 kafkaOffset
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3596}}},           // 514 natsSource
	{Rule: 257, Stop: true},                                          // 515 natsSource
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3610}}},           // 516 endpointSource
	{Rule: 258, Stop: true},                                          // 517 endpointSource
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3616}}},           // 518 pathSource
	{Rule: 259, Stop: true},                                          // 519 pathSource
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3637}}},           // 520 endpointMode
	{Rule: 260, Stop: true},                                          // 521 endpointMode
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3639}}},           // 522 httpSource
	{Rule: 261, Stop: true},                                          // 523 httpSource
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3644}}},           // 524 prometheusSource
	{Rule: 262, Stop: true},                                          // 525 prometheusSource
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3651}}},           // 526 pulsarSource
	{Rule: 263, Stop: true},                                          // 527 pulsarSource
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3664}}},           // 528 rabbitmqSource
	{Rule: 264, Stop: true},                                          // 529 rabbitmqSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3675}}},           // 530 sqsSource
	{Rule: 265, Stop: true},                                          // 531 sqsSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3686}}},           // 532 redisSource
	{Rule: 266, Stop: true},                                          // 533 redisSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3695}}},           // 534 mqttSource
	{Rule: 267, Stop: true},                                          // 535 mqttSource
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3724}}},           // 536 zeromqSource
	{Rule: 268, Stop: true},                                          // 537 zeromqSource
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3730}}},           // 538 websocketsSource
	{Rule: 269, Stop: true},                                          // 539 websocketsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3736}}},           // 540 syslogSource
	{Rule: 270, Stop: true},                                          // 541 syslogSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3742}}},           // 542 clientSource
	{Rule: 271, Stop: true},                                          // 543 clientSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3749}}},           // 544 instances
	{Rule: 272, Stop: true},                                          // 545 instances
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3755}}},           // 546 logMode
	{Rule: 273, Stop: true},                                          // 547 logMode
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3759}}},           // 548 mqttMode
	{Rule: 274, Stop: true},                                          // 549 mqttMode
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3761}}},           // 550 ackParallel
	{Rule: 275, Stop: true},                                          // 551 ackParallel
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3774}}},           // 552 batchTimeout
	{Rule: 276, Stop: true},                                          // 553 batchTimeout
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3778}}},           // 554 ackSequential
	{Rule: 277, Stop: true},                                          // 555 ackSequential
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3786}}},           // 556 noAckParallel
	{Rule: 278, Stop: true},                                          // 557 noAckParallel
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3789}}},           // 558 noAckSequential
	{Rule: 279, Stop: true},                                          // 559 noAckSequential
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3792}}},           // 560 quiesce
	{Rule: 280, Stop: true},                                          // 561 quiesce
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3812}}},           // 562 quiesceMode
	{Rule: 281, Stop: true},                                          // 563 quiesceMode
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3833}}},           // 564 ingestorEntity
	{Rule: 282, Stop: true},                                          // 565 ingestorEntity
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3836}}},           // 566 alterIngestor
	{Rule: 283, Stop: true},                                          // 567 alterIngestor
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3886}}},           // 568 ingestorOperation
	{Rule: 284, Stop: true},                                          // 569 ingestorOperation
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3888}}},           // 570 createEmitter
	{Rule: 285, Stop: true},                                          // 571 createEmitter
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3935}}},           // 572 emitTarget
	{Rule: 286, Stop: true},                                          // 573 emitTarget
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3937}}},           // 574 emitEncoding
	{Rule: 287, Stop: true},                                          // 575 emitEncoding
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3953}}},           // 576 codecSink
	{Rule: 288, Stop: true},                                          // 577 codecSink
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3955}}},           // 578 kafkaSink
	{Rule: 289, Stop: true},                                          // 579 kafkaSink
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3963}}},           // 580 natsSink
	{Rule: 290, Stop: true},                                          // 581 natsSink
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3970}}},           // 582 pulsarSink
	{Rule: 291, Stop: true},                                          // 583 pulsarSink
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3978}}},           // 584 rabbitmqSink
	{Rule: 292, Stop: true},                                          // 585 rabbitmqSink
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3986}}},           // 586 redisSink
	{Rule: 293, Stop: true},                                          // 587 redisSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3995}}},           // 588 mqttSink
	{Rule: 294, Stop: true},                                          // 589 mqttSink
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4003}}},           // 590 zeromqSink
	{Rule: 295, Stop: true},                                          // 591 zeromqSink
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4009}}},           // 592 sqsSink
	{Rule: 296, Stop: true},                                          // 593 sqsSink
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4019}}},           // 594 fifoGroup
	{Rule: 297, Stop: true},                                          // 595 fifoGroup
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4026}}},           // 596 sqsSinkMode
	{Rule: 298, Stop: true},                                          // 597 sqsSinkMode
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4043}}},           // 598 sqsQueue
	{Rule: 299, Stop: true},                                          // 599 sqsQueue
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4045}}},           // 600 sentrySink
	{Rule: 300, Stop: true},                                          // 601 sentrySink
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4051}}},           // 602 syslogSink
	{Rule: 301, Stop: true},                                          // 603 syslogSink
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4057}}},           // 604 noAckMode
	{Rule: 302, Stop: true},                                          // 605 noAckMode
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4061}}},           // 606 ackMode
	{Rule: 303, Stop: true},                                          // 607 ackMode
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4073}}},           // 608 brokerMode
	{Rule: 304, Stop: true},                                          // 609 brokerMode
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4075}}},           // 610 mqttSinkMode
	{Rule: 305, Stop: true},                                          // 611 mqttSinkMode
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4084}}},           // 612 natsSinkMode
	{Rule: 306, Stop: true},                                          // 613 natsSinkMode
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4091}}},           // 614 rowSink
	{Rule: 307, Stop: true},                                          // 615 rowSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4093}}},           // 616 clickhouseSink
	{Rule: 308, Stop: true},                                          // 617 clickhouseSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4105}}},           // 618 postgresSink
	{Rule: 309, Stop: true},                                          // 619 postgresSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4125}}},           // 620 mysqlSink
	{Rule: 310, Stop: true},                                          // 621 mysqlSink
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4142}}},           // 622 mongodbSink
	{Rule: 311, Stop: true},                                          // 623 mongodbSink
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4161}}},           // 624 icebergSink
	{Rule: 312, Stop: true},                                          // 625 icebergSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4176}}},           // 626 conflictAction
	{Rule: 313, Stop: true},                                          // 627 conflictAction
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4179}}},           // 628 valuesMap
	{Rule: 314, Stop: true},                                          // 629 valuesMap
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4194}}},           // 630 valueItem
	{Rule: 315, Stop: true},                                          // 631 valueItem
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4198}}},           // 632 conflictTarget
	{Rule: 316, Stop: true},                                          // 633 conflictTarget
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4212}}},           // 634 maxBatch
	{Rule: 317, Stop: true},                                          // 635 maxBatch
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4217}}},           // 636 commitPolicy
	{Rule: 318, Stop: true},                                          // 637 commitPolicy
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4224}}},           // 638 httpSink
	{Rule: 319, Stop: true},                                          // 639 httpSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4235}}},           // 640 method
	{Rule: 320, Stop: true},                                          // 641 method
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4238}}},           // 642 requestMode
	{Rule: 321, Stop: true},                                          // 643 requestMode
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4242}}},           // 644 clientSink
	{Rule: 322, Stop: true},                                          // 645 clientSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4249}}},           // 646 clientBatch
	{Rule: 323, Stop: true},                                          // 647 clientBatch
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4257}}},           // 648 alterEmitter
	{Rule: 324, Stop: true},                                          // 649 alterEmitter
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4299}}},           // 650 emitterOperation
	{Rule: 325, Stop: true},                                          // 651 emitterOperation
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4306}}},           // 652 anySinkMode
	{Rule: 326, Stop: true},                                          // 653 anySinkMode
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4308}}},           // 654 word
	{Rule: 327, Stop: true},                                          // 655 word
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4310}}},           // 656 name
	{Rule: 328, Stop: true},                                          // 657 name
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4312}}},           // 658 relayName
	{Rule: 329, Stop: true},                                          // 659 relayName
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4314}}},           // 660 ident
	{Rule: 330, Stop: true},                                          // 661 ident
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4316}}},           // 662 instantWord
	{Rule: 331, Stop: true},                                          // 663 instantWord
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4318}}},           // 664 freshName
	{Rule: 332, Stop: true},                                          // 665 freshName
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4320}}},           // 666 freshRelay
	{Rule: 333, Stop: true},                                          // 667 freshRelay
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4322}}},           // 668 freshField
	{Rule: 334, Stop: true},                                          // 669 freshField
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4324}}},           // 670 field
	{Rule: 335, Stop: true},                                          // 671 field
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4326}}},           // 672 schemaRef
	{Rule: 336, Stop: true},                                          // 673 schemaRef
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4328}}},           // 674 jsonWireSchemaRef
	{Rule: 337, Stop: true},                                          // 675 jsonWireSchemaRef
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4330}}},           // 676 cborWireSchemaRef
	{Rule: 338, Stop: true},                                          // 677 cborWireSchemaRef
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4332}}},           // 678 avroWireSchemaRef
	{Rule: 339, Stop: true},                                          // 679 avroWireSchemaRef
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4334}}},           // 680 codecRef
	{Rule: 340, Stop: true},                                          // 681 codecRef
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4336}}},           // 682 resourceRef
	{Rule: 341, Stop: true},                                          // 683 resourceRef
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4338}}},           // 684 clientRef
	{Rule: 342, Stop: true},                                          // 685 clientRef
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4340}}},           // 686 vhostRef
	{Rule: 343, Stop: true},                                          // 687 vhostRef
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4342}}},           // 688 endpointRef
	{Rule: 344, Stop: true},                                          // 689 endpointRef
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4344}}},           // 690 signalingRef
	{Rule: 345, Stop: true},                                          // 691 signalingRef
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4346}}},           // 692 branchRef
	{Rule: 346, Stop: true},                                          // 693 branchRef
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4348}}},           // 694 relayRef
	{Rule: 347, Stop: true},                                          // 695 relayRef
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4350}}},           // 696 ingestorRef
	{Rule: 348, Stop: true},                                          // 697 ingestorRef
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4352}}},           // 698 reingestorRef
	{Rule: 349, Stop: true},                                          // 699 reingestorRef
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4354}}},           // 700 junctionRef
	{Rule: 350, Stop: true},                                          // 701 junctionRef
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4356}}},           // 702 deduplicatorRef
	{Rule: 351, Stop: true},                                          // 703 deduplicatorRef
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4358}}},           // 704 reordererRef
	{Rule: 352, Stop: true},                                          // 705 reordererRef
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4360}}},           // 706 windowRef
	{Rule: 353, Stop: true},                                          // 707 windowRef
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4362}}},           // 708 correlatorRef
	{Rule: 354, Stop: true},                                          // 709 correlatorRef
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4364}}},           // 710 inferencerRef
	{Rule: 355, Stop: true},                                          // 711 inferencerRef
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4366}}},           // 712 wasmRef
	{Rule: 356, Stop: true},                                          // 713 wasmRef
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4368}}},           // 714 generatorRef
	{Rule: 357, Stop: true},                                          // 715 generatorRef
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4370}}},           // 716 emitterRef
	{Rule: 358, Stop: true},                                          // 717 emitterRef
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4372}}},           // 718 placementRef
	{Rule: 359, Stop: true},                                          // 719 placementRef
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4374}}},           // 720 hashMapRef
	{Rule: 360, Stop: true},                                          // 721 hashMapRef
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4376}}},           // 722 udfRef
	{Rule: 361, Stop: true},                                          // 723 udfRef
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4378}}},           // 724 nodeMember
	{Rule: 362, Stop: true},                                          // 725 nodeMember
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4380}}},           // 726 domainRef
	{Rule: 363, Stop: true},                                          // 727 domainRef
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4382}}},           // 728 userRef
	{Rule: 364, Stop: true},                                          // 729 userRef
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4384}}},           // 730 tokenRef
	{Rule: 365, Stop: true},                                          // 731 tokenRef
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4386}}},           // 732 subscriptionRef
	{Rule: 366, Stop: true},                                          // 733 subscriptionRef
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4388}}},           // 734 nodeRef
	{Rule: 367, Stop: true},                                          // 735 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 737, Callee: 2}}},   // 736 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 738, Set: 0}}},    // 737 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 738 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 740, Callee: 129}}}, // 739 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 741, Set: 0}}},    // 740 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 741 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 3}}},   // 742 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 6}}},   // 743 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 99}}},  // 744 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 101}}}, // 745 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 104}}}, // 746 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 12}}},  // 747 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 16}}},  // 748 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 120}}}, // 749 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 121}}}, // 750 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 122}}}, // 751 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 123}}}, // 752 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 124}}}, // 753 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 98}}},  // 754 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 125}}}, // 755 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 63}}},  // 756 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 64}}},  // 757 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 238}}}, // 758 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 93}}},  // 759 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 110}}}, // 760 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 111}}}, // 761 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 112}}}, // 762 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 115}}}, // 763 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 114}}}, // 764 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 126}}}, // 765 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 127}}}, // 766 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 21}}},  // 767 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 770, Callee: 22}}},  // 768 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 742}, {Kind: Step, Target: 743}, {Kind: Step, Target: 744}, {Kind: Step, Target: 745}, {Kind: Step, Target: 746}, {Kind: Step, Target: 747}, {Kind: Step, Target: 748}, {Kind: Step, Target: 749}, {Kind: Step, Target: 750}, {Kind: Step, Target: 751}, {Kind: Step, Target: 752}, {Kind: Step, Target: 753}, {Kind: Step, Target: 754}, {Kind: Step, Target: 755}, {Kind: Step, Target: 756}, {Kind: Step, Target: 757}, {Kind: Step, Target: 758}, {Kind: Step, Target: 759}, {Kind: Step, Target: 760}, {Kind: Step, Target: 761}, {Kind: Step, Target: 762}, {Kind: Step, Target: 763}, {Kind: Step, Target: 764}, {Kind: Step, Target: 765}, {Kind: Step, Target: 766}, {Kind: Step, Target: 767}, {Kind: Step, Target: 768}}}, // 769 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 770 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 779, Set: 1}}},                                             // 771 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 775, Callee: 148}}},                                          // 772 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 775, Callee: 150}}},                                          // 773 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 772}, {Kind: Step, Target: 773}, {Kind: Step, Target: 775}}}, // 774 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 776}}},                                                       // 775 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 780, Callee: 4}}},                                            // 776 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 780, Callee: 96}}},                                           // 777 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 780, Callee: 25}}},                                           // 778 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 774}, {Kind: Step, Target: 777}, {Kind: Step, Target: 778}}}, // 779 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 780 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 803, Callee: 7}}},                                            // 781 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 803, Callee: 17}}},                                           // 782 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 803, Callee: 28}}},                                           // 783 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 803, Callee: 37}}},                                           // 784 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 803, Callee: 48}}},                                           // 785 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 803, Callee: 84}}},                                           // 786 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 803, Callee: 66}}},                                           // 787 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 803, Callee: 68}}},                                           // 788 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 803, Callee: 72}}},                                           // 789 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 803, Callee: 78}}},                                           // 790 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 803, Callee: 80}}},                                           // 791 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 803, Callee: 245}}},                                          // 792 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 795, Callee: 151}}},                                          // 793 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 793}, {Kind: Step, Target: 795}}},                            // 794 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 796}}},                                                       // 795 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 803, Callee: 5}}},                                            // 796 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 803, Callee: 242}}},                                          // 797 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 803, Callee: 61}}},                                           // 798 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 803, Callee: 87}}},                                           // 799 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 803, Callee: 92}}},                                           // 800 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 803, Callee: 94}}},                                           // 801 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 781}, {Kind: Step, Target: 782}, {Kind: Step, Target: 783}, {Kind: Step, Target: 784}, {Kind: Step, Target: 785}, {Kind: Step, Target: 786}, {Kind: Step, Target: 787}, {Kind: Step, Target: 788}, {Kind: Step, Target: 789}, {Kind: Step, Target: 790}, {Kind: Step, Target: 791}, {Kind: Step, Target: 792}, {Kind: Step, Target: 794}, {Kind: Step, Target: 797}, {Kind: Step, Target: 798}, {Kind: Step, Target: 799}, {Kind: Step, Target: 800}, {Kind: Step, Target: 801}}}, // 802 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 803 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 814, Callee: 204}}}, // 804 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 814, Callee: 209}}}, // 805 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 814, Callee: 212}}}, // 806 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 814, Callee: 215}}}, // 807 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 814, Callee: 223}}}, // 808 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 814, Callee: 231}}}, // 809 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 814, Callee: 233}}}, // 810 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 814, Callee: 237}}}, // 811 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 814, Callee: 285}}}, // 812 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 804}, {Kind: Step, Target: 805}, {Kind: Step, Target: 806}, {Kind: Step, Target: 807}, {Kind: Step, Target: 808}, {Kind: Step, Target: 809}, {Kind: Step, Target: 810}, {Kind: Step, Target: 811}, {Kind: Step, Target: 812}}}, // 813 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 814 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 829, Set: 2}}},    // 815 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 830, Callee: 11}}},  // 816 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 830, Callee: 35}}},  // 817 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 830, Callee: 44}}},  // 818 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 830, Callee: 82}}},  // 819 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 830, Callee: 283}}}, // 820 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 830, Callee: 205}}}, // 821 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 830, Callee: 218}}}, // 822 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 830, Callee: 219}}}, // 823 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 830, Callee: 221}}}, // 824 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 830, Callee: 243}}}, // 825 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 830, Callee: 324}}}, // 826 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 830, Callee: 90}}},  // 827 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 830, Callee: 18}}},  // 828 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 816}, {Kind: Step, Target: 817}, {Kind: Step, Target: 818}, {Kind: Step, Target: 819}, {Kind: Step, Target: 820}, {Kind: Step, Target: 821}, {Kind: Step, Target: 822}, {Kind: Step, Target: 823}, {Kind: Step, Target: 824}, {Kind: Step, Target: 825}, {Kind: Step, Target: 826}, {Kind: Step, Target: 827}, {Kind: Step, Target: 828}}}, // 829 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 830 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 833, Set: 3}}},                                                                             // 831 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 831}, {Kind: Step, Target: 833}}},                                                            // 832 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 834}}},                                                                                       // 833 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 835, Set: 4}}},                                                                             // 834 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 838, Callee: 332}}},                                                                          // 835 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 838, Callee: 8}}},                                                                            // 836 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 832}, {Kind: Step, Target: 836}}},                                                            // 837 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 840}}},                                                                                       // 838 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 841, Callee: 9}}},                                                                            // 839 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 839}, {Kind: Step, Target: 841}}},                                                            // 840 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 841 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 843, Set: 5}}},                                                                             // 842 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 844, Set: 4}}},                                                                             // 843 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 845, Callee: 332}}},                                                                          // 844 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 846, Set: 6}}},                                                                             // 845 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 847, Set: 7}}},                                                                             // 846 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 848, Callee: 154}}},                                                                          // 847 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 849, Set: 8}}},                                                                             // 848 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 850, Callee: 154}}},                                                                          // 849 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 850 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 852, Set: 9}}},                                                                             // 851 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 853, Callee: 10}}},                                                                           // 852 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 853 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 855, Set: 10}}},                                                                           // 854 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 862, Set: 11}}},                                                                           // 855 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 857, Set: 12}}},                                                                           // 856 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 862, Set: 11}}},                                                                           // 857 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 862, Set: 13}}},                                                                           // 858 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 860, Set: 14}}},                                                                           // 859 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 862, Set: 15}}},                                                                           // 860 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 854}, {Kind: Step, Target: 856}, {Kind: Step, Target: 858}, {Kind: Step, Target: 859}}},     // 861 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 862 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 864, Set: 4}}},                                                                            // 863 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 865, Set: 16}}},                                                                           // 864 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 866, Set: 9}}},                                                                            // 865 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 867, Callee: 10}}},                                                                          // 866 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 867 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 870, Set: 17}}},                                                                           // 868 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 871, Callee: 13}}},                                                                          // 869 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 869}, {Kind: Step, Target: 871}}},                                                           // 870 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 871 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 875, Set: 18}}},                                                                           // 872 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 876, Set: 19}}},                                                                           // 873 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 876, Callee: 14}}},                                                                          // 874 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 873}, {Kind: Step, Target: 874}}},                                                           // 875 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 878}}},                                                                                      // 876 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 879, Callee: 15}}},                                                                          // 877 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 877}, {Kind: Step, Target: 879}}},                                                           // 878 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 879 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 883, Set: 20}}},                                                                           // 880 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 883, Callee: 331}}},                                                                         // 881 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 880}, {Kind: Step, Target: 881}}},                                                           // 882 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 883 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 885, Set: 21}}},                                                                           // 884 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 886, Set: 22}}},                                                                           // 885 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 887, Set: 23}}},                                                                           // 886 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 887 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 889, Set: 24}}},                                                                           // 888 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 889 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 891, Set: 25}}},                                                                           // 890 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 892, Callee: 332}}},                                                                         // 891 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 893, Set: 6}}},                                                                            // 892 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 894, Set: 26}}},                                                                           // 893 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 895, Set: 20}}},                                                                           // 894 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 895 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 897, Set: 25}}},                                                                           // 896 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 898, Callee: 364}}},                                                                         // 897 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 899, Set: 16}}},                                                                           // 898 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 900, Set: 26}}},                                                                           // 899 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 901, Set: 20}}},                                                                           // 900 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 901 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 904, Set: 4}}},                                                                            // 902 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 905, Callee: 149}}},                                                                         // 903 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 903}, {Kind: Step, Target: 905}}},                                                           // 904 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 906}}},                                                                                      // 905 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 907, Callee: 363}}},                                                                         // 906 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 907 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 910, Set: 25}}},                                                                           // 908 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 911, Callee: 149}}},                                                                         // 909 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 909}, {Kind: Step, Target: 911}}},                                                           // 910 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 912}}},                                                                                      // 911 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 913, Callee: 364}}},                                                                         // 912 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 913 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 915, Set: 27}}},                                                                           // 914 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 916, Callee: 23}}},                                                                          // 915 grant
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 917, Set: 28}}},                                                                           // 916 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 918, Callee: 364}}},                                                                         // 917 grant
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 918 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 920, Set: 29}}},                                                                           // 919 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 921, Callee: 23}}},                                                                          // 920 revoke
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 922, Set: 30}}},                                                                           // 921 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 923, Callee: 364}}},                                                                         // 922 revoke
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 923 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 925, Set: 31}}},                                                                           // 924 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 929, Set: 32}}},                                                                           // 925 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 930, Set: 33}}},                                                                           // 926 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 928, Set: 4}}},                                                                            // 927 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 930, Callee: 363}}},                                                                         // 928 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 926}, {Kind: Step, Target: 927}}},                                                           // 929 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 930 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 933, Set: 34}}},                                                                           // 931 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 934, Callee: 27}}},                                                                          // 932 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 932}, {Kind: Step, Target: 934}}},                                                           // 933 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 934 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 936, Set: 35}}},                                                                           // 935 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 938, Callee: 332}}},                                                                         // 936 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 939, Callee: 27}}},                                                                          // 937 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 937}, {Kind: Step, Target: 939}}},                                                           // 938 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 940}}},                                                                                      // 939 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 941, Set: 36}}},                                                                           // 940 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 942, Set: 37}}},                                                                           // 941 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 943, Callee: 154}}},                                                                         // 942 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 943 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 946, Set: 35}}},                                                                           // 944 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 947, Callee: 149}}},                                                                         // 945 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 945}, {Kind: Step, Target: 947}}},                                                           // 946 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 948}}},                                                                                      // 947 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 950, Callee: 365}}},                                                                         // 948 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 951, Callee: 27}}},                                                                          // 949 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 949}, {Kind: Step, Target: 951}}},                                                           // 950 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 951 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 953, Set: 38}}},                                                                           // 952 forUser
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 954, Callee: 364}}},                                                                         // 953 forUser
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 954 forUser
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 956, Set: 39}}},                                                                           // 955 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 957, Callee: 332}}},                                                                         // 956 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 958, Callee: 29}}},                                                                          // 957 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 958 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 960, Set: 40}}},                                                                           // 959 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 965, Callee: 30}}},                                                                          // 960 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 962, Set: 41}}},                                                                           // 961 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 964, Callee: 30}}},                                                                          // 962 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 961}}},                                                                                      // 963 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 967}}},                                                                                      // 964 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 963}, {Kind: Step, Target: 966}}},                                                           // 965 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 969}}},                                                                                      // 966 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 965}}},                                                                                      // 967 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 970, Set: 41}}},                                                                           // 968 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 968}, {Kind: Step, Target: 970}}},                                                           // 969 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 971}}},                                                                                      // 970 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 972, Set: 42}}},                                                                           // 971 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 972 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 974, Callee: 334}}},                                                                         // 973 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 975, Callee: 32}}},                                                                          // 974 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 976, Callee: 31}}},                                                                          // 975 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 976 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 979, Set: 43}}},                                                                           // 977 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 980, Set: 44}}},                                                                           // 978 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 978}, {Kind: Step, Target: 980}}},                                                           // 979 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 987}}},                                                                                      // 980 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 983, Set: 44}}},                                                                           // 981 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 984, Set: 43}}},                                                                           // 982 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 982}, {Kind: Step, Target: 984}}},                                                           // 983 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 987}}},                                                                                      // 984 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 987}}},                                                                                      // 985 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 977}, {Kind: Step, Target: 981}, {Kind: Step, Target: 985}}},                                // 986 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 987 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1006, Callee: 33}}},                                                                         // 988 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 990, Set: 45}}},                                                                           // 989 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 991, Set: 46}}},                                                                           // 990 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 994, Callee: 32}}},                                                                          // 991 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 993, Set: 41}}},                                                                           // 992 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 995, Callee: 34}}},                                                                          // 993 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 992}}},                                                                                      // 994 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 996}}},                                                                                      // 995 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 994}, {Kind: Step, Target: 997}}},                                                           // 996 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 998}}},                                                                                      // 997 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 999, Set: 47}}},                                                                           // 998 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1006}}},                                                                                     // 999 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1001, Set: 48}}},                                                                          // 1000 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1002, Set: 46}}},                                                                          // 1001 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1003, Callee: 32}}},                                                                         // 1002 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1004, Set: 47}}},                                                                          // 1003 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1006}}},                                                                                     // 1004 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 988}, {Kind: Step, Target: 989}, {Kind: Step, Target: 1000}}},                               // 1005 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 1006 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1008, Set: 49}}},                                                                          // 1007 scalarType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1008 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1010, Set: 23}}},                                                                          // 1009 dimension
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1010 dimension
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1012, Set: 39}}},                                                                          // 1011 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1013, Callee: 336}}},                                                                        // 1012 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1018, Callee: 36}}},                                                                         // 1013 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1015, Set: 41}}},                                                                          // 1014 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1017, Callee: 36}}},                                                                         // 1015 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1014}}},                                                                                     // 1016 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1020}}},                                                                                     // 1017 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1016}, {Kind: Step, Target: 1019}}},                                                         // 1018 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1022}}},                                                                                     // 1019 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1018}}},                                                                                     // 1020 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1023, Set: 41}}},                                                                          // 1021 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1021}, {Kind: Step, Target: 1023}}},                                                         // 1022 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1023 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1025, Set: 50}}},                                                                          // 1024 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1026, Set: 51}}},                                                                          // 1025 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1047, Callee: 30}}},                                                                         // 1026 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1028, Set: 52}}},                                                                          // 1027 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1029, Set: 51}}},                                                                          // 1028 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1047, Callee: 335}}},                                                                        // 1029 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1031, Set: 53}}},                                                                          // 1030 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1032, Set: 51}}},                                                                          // 1031 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1033, Callee: 335}}},                                                                        // 1032 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1034, Set: 28}}},                                                                          // 1033 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1035, Callee: 334}}},                                                                        // 1034 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1047}}},                                                                                     // 1035 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1037, Set: 2}}},                                                                           // 1036 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1038, Set: 51}}},                                                                          // 1037 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1044, Callee: 335}}},                                                                        // 1038 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1040, Set: 16}}},                                                                          // 1039 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1041, Set: 54}}},                                                                          // 1040 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1045, Callee: 32}}},                                                                         // 1041 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1043, Set: 55}}},                                                                          // 1042 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1045, Set: 56}}},                                                                          // 1043 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1039}, {Kind: Step, Target: 1042}}},                                                         // 1044 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1047}}},                                                                                     // 1045 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1024}, {Kind: Step, Target: 1027}, {Kind: Step, Target: 1030}, {Kind: Step, Target: 1036}}}, // 1046 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1047 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1085, Set: 57}}},                                                                          // 1048 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1050, Set: 58}}},                                                                          // 1049 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1051, Set: 39}}},                                                                          // 1050 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1052, Callee: 332}}},                                                                        // 1051 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1053, Callee: 38}}},                                                                         // 1052 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1054, Set: 40}}},                                                                          // 1053 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1059, Callee: 39}}},                                                                         // 1054 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1056, Set: 41}}},                                                                          // 1055 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1058, Callee: 39}}},                                                                         // 1056 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1055}}},                                                                                     // 1057 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1061}}},                                                                                     // 1058 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1057}, {Kind: Step, Target: 1060}}},                                                         // 1059 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1063}}},                                                                                     // 1060 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1059}}},                                                                                     // 1061 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1064, Set: 41}}},                                                                          // 1062 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1062}, {Kind: Step, Target: 1064}}},                                                         // 1063 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1065}}},                                                                                     // 1064 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1066, Set: 42}}},                                                                          // 1065 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1086}}},                                                                                     // 1066 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1068, Set: 59}}},                                                                          // 1067 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1069, Set: 39}}},                                                                          // 1068 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1070, Callee: 332}}},                                                                        // 1069 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1071, Callee: 38}}},                                                                         // 1070 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1072, Set: 40}}},                                                                          // 1071 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1077, Callee: 41}}},                                                                         // 1072 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1074, Set: 41}}},                                                                          // 1073 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1076, Callee: 41}}},                                                                         // 1074 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1073}}},                                                                                     // 1075 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1079}}},                                                                                     // 1076 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1075}, {Kind: Step, Target: 1078}}},                                                         // 1077 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1081}}},                                                                                     // 1078 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1077}}},                                                                                     // 1079 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1082, Set: 41}}},                                                                          // 1080 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1080}, {Kind: Step, Target: 1082}}},                                                         // 1081 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1083}}},                                                                                     // 1082 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1084, Set: 42}}},                                                                          // 1083 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1086}}},                                                                                     // 1084 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1049}, {Kind: Step, Target: 1067}}},                                                         // 1085 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1086 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1088, Set: 60}}},                                                                          // 1087 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1089, Set: 61}}},                                                                          // 1088 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1089 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1091, Callee: 334}}},                                                                        // 1090 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1093, Callee: 40}}},                                                                         // 1091 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1094, Set: 43}}},                                                                          // 1092 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1092}, {Kind: Step, Target: 1094}}},                                                         // 1093 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1096}}},                                                                                     // 1094 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1097, Callee: 42}}},                                                                         // 1095 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1095}, {Kind: Step, Target: 1097}}},                                                         // 1096 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1097 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1099, Set: 62}}},                                                                          // 1098 jsonType
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1099 jsonType
	{Rule: 41, Edges: []Edge{{Kind: Call, Target: 1101, Callee: 334}}},                                                                        // 1100 avroField
	{Rule: 41, Edges: []Edge{{Kind: Call, Target: 1103, Callee: 43}}},                                                                         // 1101 avroField
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1104, Set: 43}}},                                                                          // 1102 avroField
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1102}, {Kind: Step, Target: 1104}}},                                                         // 1103 avroField
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1106}}},                                                                                     // 1104 avroField
	{Rule: 41, Edges: []Edge{{Kind: Call, Target: 1107, Callee: 42}}},                                                                         // 1105 avroField
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1105}, {Kind: Step, Target: 1107}}},                                                         // 1106 avroField
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1107 avroField
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1109, Set: 63}}},                                                                          // 1108 named
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1110, Set: 20}}},                                                                          // 1109 named
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1110 named
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1112, Set: 64}}},                                                                          // 1111 avroType
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1112 avroType
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1156, Set: 57}}},                                                                          // 1113 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1115, Set: 65}}},                                                                          // 1114 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1116, Set: 39}}},                                                                          // 1115 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1117, Callee: 337}}},                                                                        // 1116 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1122, Callee: 45}}},                                                                         // 1117 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1119, Set: 41}}},                                                                          // 1118 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1121, Callee: 45}}},                                                                         // 1119 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1118}}},                                                                                     // 1120 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1124}}},                                                                                     // 1121 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1120}, {Kind: Step, Target: 1123}}},                                                         // 1122 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1126}}},                                                                                     // 1123 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1122}}},                                                                                     // 1124 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1127, Set: 41}}},                                                                          // 1125 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1125}, {Kind: Step, Target: 1127}}},                                                         // 1126 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1157}}},                                                                                     // 1127 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1129, Set: 66}}},                                                                          // 1128 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1130, Set: 39}}},                                                                          // 1129 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1131, Callee: 338}}},                                                                        // 1130 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1136, Callee: 45}}},                                                                         // 1131 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1133, Set: 41}}},                                                                          // 1132 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1135, Callee: 45}}},                                                                         // 1133 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1132}}},                                                                                     // 1134 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1138}}},                                                                                     // 1135 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1134}, {Kind: Step, Target: 1137}}},                                                         // 1136 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1140}}},                                                                                     // 1137 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1136}}},                                                                                     // 1138 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1141, Set: 41}}},                                                                          // 1139 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1139}, {Kind: Step, Target: 1141}}},                                                         // 1140 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1157}}},                                                                                     // 1141 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1143, Set: 59}}},                                                                          // 1142 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1144, Set: 39}}},                                                                          // 1143 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1145, Callee: 339}}},                                                                        // 1144 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1150, Callee: 46}}},                                                                         // 1145 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1147, Set: 41}}},                                                                          // 1146 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1149, Callee: 46}}},                                                                         // 1147 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1146}}},                                                                                     // 1148 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1152}}},                                                                                     // 1149 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1148}, {Kind: Step, Target: 1151}}},                                                         // 1150 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1154}}},                                                                                     // 1151 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1150}}},                                                                                     // 1152 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1155, Set: 41}}},                                                                          // 1153 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1153}, {Kind: Step, Target: 1155}}},                                                         // 1154 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1157}}},                                                                                     // 1155 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1114}, {Kind: Step, Target: 1128}, {Kind: Step, Target: 1142}}},                             // 1156 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1157 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1170, Callee: 47}}},                                                                         // 1158 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1160, Set: 50}}},                                                                          // 1159 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1161, Set: 51}}},                                                                          // 1160 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1170, Callee: 39}}},                                                                         // 1161 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1163, Set: 2}}},                                                                           // 1162 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1164, Set: 51}}},                                                                          // 1163 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1165, Callee: 335}}},                                                                        // 1164 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1166, Set: 16}}},                                                                          // 1165 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1167, Set: 54}}},                                                                          // 1166 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1168, Callee: 40}}},                                                                         // 1167 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1170}}},                                                                                     // 1168 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1158}, {Kind: Step, Target: 1159}, {Kind: Step, Target: 1162}}},                             // 1169 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1170 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1183, Callee: 47}}},                                                                         // 1171 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1173, Set: 50}}},                                                                          // 1172 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1174, Set: 51}}},                                                                          // 1173 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1183, Callee: 41}}},                                                                         // 1174 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1176, Set: 2}}},                                                                           // 1175 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1177, Set: 51}}},                                                                          // 1176 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1178, Callee: 335}}},                                                                        // 1177 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1179, Set: 16}}},                                                                          // 1178 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1180, Set: 54}}},                                                                          // 1179 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1181, Callee: 43}}},                                                                         // 1180 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1183}}},                                                                                     // 1181 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1171}, {Kind: Step, Target: 1172}, {Kind: Step, Target: 1175}}},                             // 1182 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1183 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1206, Callee: 38}}},                                                                         // 1184 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1186, Set: 52}}},                                                                          // 1185 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1187, Set: 51}}},                                                                          // 1186 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1206, Callee: 335}}},                                                                        // 1187 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1189, Set: 53}}},                                                                          // 1188 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1190, Set: 51}}},                                                                          // 1189 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1191, Callee: 335}}},                                                                        // 1190 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1192, Set: 28}}},                                                                          // 1191 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1193, Callee: 334}}},                                                                        // 1192 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1206}}},                                                                                     // 1193 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1195, Set: 2}}},                                                                           // 1194 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1196, Set: 51}}},                                                                          // 1195 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1203, Callee: 335}}},                                                                        // 1196 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1198, Set: 55}}},                                                                          // 1197 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1204, Set: 43}}},                                                                          // 1198 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1200, Set: 16}}},                                                                          // 1199 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1204, Callee: 42}}},                                                                         // 1200 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1202, Set: 52}}},                                                                          // 1201 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1204, Set: 63}}},                                                                          // 1202 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1197}, {Kind: Step, Target: 1199}, {Kind: Step, Target: 1201}}},                             // 1203 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1206}}},                                                                                     // 1204 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1184}, {Kind: Step, Target: 1185}, {Kind: Step, Target: 1188}, {Kind: Step, Target: 1194}}}, // 1205 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                                                                                       // 1206 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1208, Set: 67}}},                                                                          // 1207 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1209, Callee: 332}}},                                                                        // 1208 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1216, Set: 30}}},                                                                          // 1209 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 49}}},                                                                         // 1210 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 50}}},                                                                         // 1211 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 51}}},                                                                         // 1212 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 52}}},                                                                         // 1213 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 53}}},                                                                         // 1214 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 54}}},                                                                         // 1215 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1210}, {Kind: Step, Target: 1211}, {Kind: Step, Target: 1212}, {Kind: Step, Target: 1213}, {Kind: Step, Target: 1214}, {Kind: Step, Target: 1215}}}, // 1216 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                               // 1217 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1219, Set: 57}}},                  // 1218 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1220, Set: 65}}},                  // 1219 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1221, Set: 39}}},                  // 1220 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1222, Callee: 337}}},                // 1221 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1223, Set: 28}}},                  // 1222 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1224, Set: 39}}},                  // 1223 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1226, Callee: 336}}},                // 1224 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1227, Callee: 59}}},                 // 1225 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1225}, {Kind: Step, Target: 1227}}}, // 1226 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                               // 1227 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1229, Set: 57}}},                  // 1228 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1230, Set: 66}}},                  // 1229 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1231, Set: 39}}},                  // 1230 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1232, Callee: 338}}},                // 1231 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1233, Set: 28}}},                  // 1232 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1234, Set: 39}}},                  // 1233 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1236, Callee: 336}}},                // 1234 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1237, Callee: 59}}},                 // 1235 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1235}, {Kind: Step, Target: 1237}}}, // 1236 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                              // 1237 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1239, Set: 57}}},                  // 1238 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1240, Set: 59}}},                  // 1239 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1241, Set: 39}}},                  // 1240 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1242, Callee: 339}}},                // 1241 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1243, Set: 28}}},                  // 1242 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1244, Set: 39}}},                  // 1243 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1246, Callee: 336}}},                // 1244 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1247, Callee: 59}}},                 // 1245 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1245}, {Kind: Step, Target: 1247}}}, // 1246 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                              // 1247 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1249, Set: 68}}},                  // 1248 jaqCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1250, Set: 28}}},                  // 1249 jaqCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1251, Set: 39}}},                  // 1250 jaqCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1252, Callee: 336}}},                // 1251 jaqCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1254, Callee: 55}}},                 // 1252 jaqCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1255, Callee: 59}}},                 // 1253 jaqCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1253}, {Kind: Step, Target: 1255}}}, // 1254 jaqCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                              // 1255 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1257, Set: 69}}},                  // 1256 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1258, Set: 70}}},                  // 1257 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1259, Callee: 160}}},                // 1258 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1260, Callee: 165}}},                // 1259 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1261, Set: 71}}},                  // 1260 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1262, Set: 20}}},                  // 1261 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1263, Set: 28}}},                  // 1262 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1264, Set: 39}}},                  // 1263 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1265, Callee: 336}}},                // 1264 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1267, Callee: 55}}},                 // 1265 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1268, Callee: 59}}},                 // 1266 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1266}, {Kind: Step, Target: 1268}}}, // 1267 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                              // 1268 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1270, Set: 72}}},                  // 1269 syslogCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1271, Set: 28}}},                  // 1270 syslogCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1272, Set: 39}}},                  // 1271 syslogCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1273, Callee: 336}}},                // 1272 syslogCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                              // 1273 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1275, Set: 6}}},                   // 1274 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1276, Set: 73}}},                  // 1275 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1282, Set: 74}}},                  // 1276 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1279, Callee: 56}}},                 // 1277 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1280, Callee: 57}}},                 // 1278 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1278}, {Kind: Step, Target: 1280}}}, // 1279 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1283}}},                             // 1280 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1283, Callee: 57}}},                 // 1281 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1277}, {Kind: Step, Target: 1281}}}, // 1282 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1285}}},                             // 1283 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1286, Callee: 58}}},                 // 1284 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1284}, {Kind: Step, Target: 1286}}}, // 1285 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                              // 1286 codecJaq
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1288, Set: 32}}},                  // 1287 onIngestion
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1289, Set: 75}}},                  // 1288 onIngestion
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1290, Set: 20}}},                  // 1289 onIngestion
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                              // 1290 onIngestion
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1292, Set: 32}}},                  // 1291 onEmitting
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1293, Set: 76}}},                  // 1292 onEmitting
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1294, Set: 20}}},                  // 1293 onEmitting
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                              // 1294 onEmitting
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1296, Set: 77}}},                  // 1295 jaqFuel
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1297, Set: 78}}},                  // 1296 jaqFuel
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1298, Callee: 152}}},                // 1297 jaqFuel
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                              // 1298 jaqFuel
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1300, Set: 79}}},                  // 1299 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1305, Callee: 60}}},                 // 1300 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1302, Set: 41}}},                  // 1301 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1304, Callee: 60}}},                 // 1302 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1301}}},                             // 1303 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1307}}},                             // 1304 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1303}, {Kind: Step, Target: 1306}}}, // 1305 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1309}}},                             // 1306 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1305}}},                             // 1307 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1310, Set: 41}}},                  // 1308 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1308}, {Kind: Step, Target: 1310}}}, // 1309 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                              // 1310 codecEncode
	{Rule: 60, Edges: []Edge{{Kind: Call, Target: 1312, Callee: 335}}},                // 1311 encodeRule
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1313, Set: 80}}},                  // 1312 encodeRule
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1314, Set: 81}}},                  // 1313 encodeRule
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                              // 1314 encodeRule
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1316, Set: 82}}},                  // 1315 createResource
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1317, Callee: 332}}},                // 1316 createResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                              // 1317 createResource
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1320, Set: 82}}},                  // 1318 dropResource
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1321, Callee: 149}}},                // 1319 dropResource
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1319}, {Kind: Step, Target: 1321}}}, // 1320 dropResource
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1322}}},                             // 1321 dropResource
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1323, Callee: 341}}},                // 1322 dropResource
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                              // 1323 dropResource
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1325, Set: 83}}},                  // 1324 uploadResource
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1326, Set: 82}}},                  // 1325 uploadResource
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1327, Callee: 341}}},                // 1326 uploadResource
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1328, Set: 84}}},                  // 1327 uploadResource
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1329, Set: 20}}},                  // 1328 uploadResource
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                              // 1329 uploadResource
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1331, Set: 85}}},                  // 1330 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1332, Set: 82}}},                  // 1331 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1333, Callee: 341}}},                // 1332 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1334, Set: 28}}},                  // 1333 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1344, Callee: 161}}},                // 1334 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1336, Set: 38}}},                  // 1335 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1341, Callee: 65}}},                 // 1336 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1338, Set: 41}}},                  // 1337 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1340, Callee: 65}}},                 // 1338 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1337}}},                             // 1339 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1343}}},                             // 1340 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1339}, {Kind: Step, Target: 1342}}}, // 1341 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1345}}},                             // 1342 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1341}}},                             // 1343 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1335}, {Kind: Step, Target: 1345}}}, // 1344 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1345 rebindResource
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1347, Set: 86}}},                  // 1346 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1364, Callee: 343}}},                // 1347 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1349, Set: 67}}},                  // 1348 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1364, Callee: 340}}},                // 1349 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1351, Set: 87}}},                  // 1350 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1352, Set: 88}}},                  // 1351 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1364, Callee: 345}}},                // 1352 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1354, Set: 89}}},                  // 1353 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1364, Callee: 355}}},                // 1354 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1356, Set: 90}}},                  // 1355 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1357, Set: 91}}},                  // 1356 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1364, Callee: 356}}},                // 1357 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1359, Set: 92}}},                  // 1358 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1360, Set: 93}}},                  // 1359 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1364, Callee: 360}}},                // 1360 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1362, Set: 94}}},                  // 1361 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1364, Callee: 342}}},                // 1362 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1346}, {Kind: Step, Target: 1348}, {Kind: Step, Target: 1350}, {Kind: Step, Target: 1353}, {Kind: Step, Target: 1355}, {Kind: Step, Target: 1358}, {Kind: Step, Target: 1361}}}, // 1363 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1364 rebindUser
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1366, Set: 86}}},                  // 1365 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1367, Callee: 332}}},                // 1366 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1372, Callee: 162}}},                // 1367 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1369, Set: 41}}},                  // 1368 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1371, Callee: 162}}},                // 1369 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1368}}},                             // 1370 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1374}}},                             // 1371 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1370}, {Kind: Step, Target: 1373}}}, // 1372 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1376}}},                             // 1373 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1372}}},                             // 1374 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1377, Callee: 67}}},                 // 1375 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1375}, {Kind: Step, Target: 1377}}}, // 1376 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1377 createVhost
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1379, Set: 6}}},                   // 1378 withTls
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1380, Set: 95}}},                  // 1379 withTls
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1382, Callee: 341}}},                // 1380 withTls
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1383, Callee: 161}}},                // 1381 withTls
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1381}, {Kind: Step, Target: 1383}}}, // 1382 withTls
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1383 withTls
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1385, Set: 96}}},                  // 1384 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1386, Callee: 332}}},                // 1385 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1387, Set: 32}}},                  // 1386 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1388, Callee: 343}}},                // 1387 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1389, Set: 97}}},                  // 1388 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1390, Callee: 71}}},                 // 1389 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1396, Set: 54}}},                  // 1390 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1397, Set: 98}}},                  // 1391 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1394, Set: 99}}},                  // 1392 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1395, Callee: 70}}},                 // 1393 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1393}, {Kind: Step, Target: 1395}}}, // 1394 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1397}}},                             // 1395 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1391}, {Kind: Step, Target: 1392}}}, // 1396 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1399}}},                             // 1397 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1400, Callee: 69}}},                 // 1398 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1398}, {Kind: Step, Target: 1400}}}, // 1399 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1400 createEndpoint
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1416, Set: 10}}},                  // 1401 requirement
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1412, Set: 35}}},                  // 1402 requirement
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1404, Set: 30}}},                  // 1403 requirement
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1409, Callee: 364}}},                // 1404 requirement
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1406, Set: 41}}},                  // 1405 requirement
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1408, Callee: 364}}},                // 1406 requirement
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1405}}},                             // 1407 requirement
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1411}}},                             // 1408 requirement
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1407}, {Kind: Step, Target: 1410}}}, // 1409 requirement
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1413}}},                             // 1410 requirement
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1409}}},                             // 1411 requirement
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1403}, {Kind: Step, Target: 1413}}}, // 1412 requirement
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1417}}},                             // 1413 requirement
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1415, Set: 94}}},                  // 1414 requirement
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 100}}},                 // 1415 requirement
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1402}, {Kind: Step, Target: 1414}}}, // 1416 requirement
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                              // 1417 requirement
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1419, Set: 6}}},                   // 1418 withSignaling
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1420, Set: 87}}},                  // 1419 withSignaling
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 88}}},                  // 1420 withSignaling
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1422, Callee: 345}}},                // 1421 withSignaling
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                              // 1422 withSignaling
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1424, Set: 20}}},                  // 1423 path
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                              // 1424 path
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1426, Set: 87}}},                  // 1425 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1427, Set: 88}}},                  // 1426 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1428, Callee: 332}}},                // 1427 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 101}}},                 // 1428 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1431, Callee: 73}}},                 // 1429 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1432, Callee: 76}}},                 // 1430 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1430}, {Kind: Step, Target: 1432}}}, // 1431 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1433}}},                             // 1432 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1434, Set: 32}}},                  // 1433 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1437, Set: 102}}},                 // 1434 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1436, Set: 103}}},                 // 1435 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1438, Set: 104}}},                 // 1436 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1435}, {Kind: Step, Target: 1438}}}, // 1437 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1440}}},                             // 1438 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1441, Callee: 74}}},                 // 1439 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1439}}},                             // 1440 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1442}}},                             // 1441 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1440}, {Kind: Step, Target: 1443}}}, // 1442 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1444}}},                             // 1443 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1445, Set: 105}}},                 // 1444 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1446, Callee: 154}}},                // 1445 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                              // 1446 createSignaling
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1465, Set: 65}}},                  // 1447 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1465, Set: 106}}},                 // 1448 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1465, Set: 107}}},                 // 1449 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1465, Set: 108}}},                 // 1450 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1465, Set: 66}}},                  // 1451 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1465, Set: 109}}},                 // 1452 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1454, Set: 69}}},                  // 1453 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1455, Set: 70}}},                  // 1454 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1456, Callee: 160}}},                // 1455 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1457, Callee: 165}}},                // 1456 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1458, Set: 110}}},                 // 1457 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1459, Set: 71}}},                  // 1458 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1460, Set: 20}}},                  // 1459 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1461, Set: 111}}},                 // 1460 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1462, Set: 71}}},                  // 1461 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1463, Set: 20}}},                  // 1462 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1465}}},                             // 1463 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1447}, {Kind: Step, Target: 1448}, {Kind: Step, Target: 1449}, {Kind: Step, Target: 1450}, {Kind: Step, Target: 1451}, {Kind: Step, Target: 1452}, {Kind: Step, Target: 1453}}}, // 1464 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                              // 1465 signalingFormat
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1467, Set: 110}}},                 // 1466 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1468, Set: 73}}},                  // 1467 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1483, Callee: 77}}},                 // 1468 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1470, Set: 111}}},                 // 1469 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1471, Set: 73}}},                  // 1470 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1473, Callee: 77}}},                 // 1471 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1474, Callee: 76}}},                 // 1472 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1472}, {Kind: Step, Target: 1474}}}, // 1473 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1476}}},                             // 1474 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1477, Callee: 75}}},                 // 1475 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1475}, {Kind: Step, Target: 1477}}}, // 1476 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1480}}},                             // 1477 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1479, Set: 103}}},                 // 1478 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1481, Set: 104}}},                 // 1479 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1478}, {Kind: Step, Target: 1481}}}, // 1480 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1483}}},                             // 1481 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1466}, {Kind: Step, Target: 1469}}}, // 1482 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                              // 1483 signalingStep
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1485, Set: 112}}},                 // 1484 capture
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1486, Set: 20}}},                  // 1485 capture
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                              // 1486 capture
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1488, Set: 113}}},                 // 1487 failJaq
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1489, Set: 73}}},                  // 1488 failJaq
	{Rule: 76, Edges: []Edge{{Kind: Call, Target: 1490, Callee: 77}}},                 // 1489 failJaq
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                              // 1490 failJaq
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1496, Set: 20}}},                  // 1491 programs
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1493, Set: 41}}},                  // 1492 programs
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1495, Set: 20}}},                  // 1493 programs
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1492}}},                             // 1494 programs
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1498}}},                             // 1495 programs
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1494}, {Kind: Step, Target: 1497}}}, // 1496 programs
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                              // 1497 programs
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1496}}},                             // 1498 programs
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1500, Set: 114}}},                 // 1499 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1504, Callee: 332}}},                // 1500 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1502, Set: 39}}},                  // 1501 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1505, Callee: 336}}},                // 1502 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1505, Callee: 29}}},                 // 1503 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1501}, {Kind: Step, Target: 1503}}}, // 1504 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1506}}},                             // 1505 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1507, Set: 115}}},                 // 1506 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1509, Callee: 154}}},                // 1507 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1510, Callee: 79}}},                 // 1508 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1508}, {Kind: Step, Target: 1510}}}, // 1509 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1510 createBranch
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1512, Set: 77}}},                  // 1511 branchLimit
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1513, Set: 116}}},                 // 1512 branchLimit
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1514, Callee: 152}}},                // 1513 branchLimit
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1515, Set: 117}}},                 // 1514 branchLimit
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1516, Set: 118}}},                 // 1515 branchLimit
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1516 branchLimit
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1518, Set: 119}}},                 // 1517 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1522, Callee: 333}}},                // 1518 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1520, Set: 39}}},                  // 1519 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1523, Callee: 336}}},                // 1520 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1523, Callee: 29}}},                 // 1521 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1519}, {Kind: Step, Target: 1521}}}, // 1522 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1525}}},                             // 1523 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1526, Callee: 173}}},                // 1524 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1524}, {Kind: Step, Target: 1526}}}, // 1525 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1529}}},                             // 1526 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 120}}},                 // 1527 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1530, Callee: 152}}},                // 1528 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1527}, {Kind: Step, Target: 1530}}}, // 1529 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1532}}},                             // 1530 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1533, Callee: 81}}},                 // 1531 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1531}, {Kind: Step, Target: 1533}}}, // 1532 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1533 createRelay
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1535, Set: 6}}},                   // 1534 materializedState
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1536, Set: 121}}},                 // 1535 materializedState
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1537, Set: 122}}},                 // 1536 materializedState
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1538, Set: 123}}},                 // 1537 materializedState
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1539, Set: 124}}},                 // 1538 materializedState
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1540, Set: 125}}},                 // 1539 materializedState
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1540 materializedState
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1542, Set: 119}}},                 // 1541 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1543, Callee: 347}}},                // 1542 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1548, Callee: 83}}},                 // 1543 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1545, Set: 41}}},                  // 1544 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1547, Callee: 83}}},                 // 1545 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1544}}},                             // 1546 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1550}}},                             // 1547 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1546}, {Kind: Step, Target: 1549}}}, // 1548 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1549 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1548}}},                             // 1550 alterRelay
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1552, Set: 16}}},                  // 1551 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1553, Set: 120}}},                 // 1552 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1569, Callee: 152}}},                // 1553 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1555, Set: 16}}},                  // 1554 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1556, Set: 39}}},                  // 1555 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1569, Callee: 336}}},                // 1556 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1558, Set: 16}}},                  // 1557 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1569, Callee: 173}}},                // 1558 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1560, Set: 16}}},                  // 1559 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1561, Set: 121}}},                 // 1560 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 122}}},                 // 1561 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1563, Set: 123}}},                 // 1562 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1564, Set: 124}}},                 // 1563 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1569, Set: 125}}},                 // 1564 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1566, Set: 52}}},                  // 1565 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1567, Set: 121}}},                 // 1566 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1569, Set: 122}}},                 // 1567 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1551}, {Kind: Step, Target: 1554}, {Kind: Step, Target: 1557}, {Kind: Step, Target: 1559}, {Kind: Step, Target: 1565}}}, // 1568 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1569 relayOperation
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1571, Set: 94}}},                  // 1570 createClient
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1572, Callee: 332}}},                // 1571 createClient
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 54}}},                  // 1572 createClient
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1575, Callee: 85}}},                 // 1573 createClient
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1576, Callee: 86}}},                 // 1574 createClient
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1574}, {Kind: Step, Target: 1576}}}, // 1575 createClient
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1577}}},                             // 1576 createClient
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1578, Callee: 165}}},                // 1577 createClient
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1578 createClient
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 126}}},                 // 1579 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 127}}},                 // 1580 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 128}}},                 // 1581 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 98}}},                  // 1582 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 129}}},                 // 1583 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 130}}},                 // 1584 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 131}}},                 // 1585 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 132}}},                 // 1586 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 133}}},                 // 1587 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 134}}},                 // 1588 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 135}}},                 // 1589 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 136}}},                 // 1590 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 137}}},                 // 1591 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 138}}},                 // 1592 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 139}}},                 // 1593 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 140}}},                 // 1594 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 141}}},                 // 1595 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 142}}},                 // 1596 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 143}}},                 // 1597 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 72}}},                  // 1598 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1601, Set: 99}}},                  // 1599 clientType
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1602, Callee: 70}}},                 // 1600 clientType
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1600}, {Kind: Step, Target: 1602}}}, // 1601 clientType
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1604}}},                             // 1602 clientType
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1579}, {Kind: Step, Target: 1580}, {Kind: Step, Target: 1581}, {Kind: Step, Target: 1582}, {Kind: Step, Target: 1583}, {Kind: Step, Target: 1584}, {Kind: Step, Target: 1585}, {Kind: Step, Target: 1586}, {Kind: Step, Target: 1587}, {Kind: Step, Target: 1588}, {Kind: Step, Target: 1589}, {Kind: Step, Target: 1590}, {Kind: Step, Target: 1591}, {Kind: Step, Target: 1592}, {Kind: Step, Target: 1593}, {Kind: Step, Target: 1594}, {Kind: Step, Target: 1595}, {Kind: Step, Target: 1596}, {Kind: Step, Target: 1597}, {Kind: Step, Target: 1598}, {Kind: Step, Target: 1599}}}, // 1603 clientType
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1604 clientType
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1606, Set: 144}}},                 // 1605 mount
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1608, Callee: 341}}},                // 1606 mount
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1609, Callee: 161}}},                // 1607 mount
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1607}, {Kind: Step, Target: 1609}}}, // 1608 mount
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1609 mount
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1611, Set: 9}}},                   // 1610 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1612, Callee: 332}}},                // 1611 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1613, Set: 30}}},                  // 1612 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1614, Callee: 88}}},                 // 1613 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1615, Set: 28}}},                  // 1614 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1616, Callee: 89}}},                 // 1615 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1619, Callee: 10}}},                 // 1616 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1618, Set: 145}}},                 // 1617 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1620, Callee: 152}}},                // 1618 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1617}, {Kind: Step, Target: 1620}}}, // 1619 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1620 createPlacement
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1626, Callee: 362}}},                // 1621 nodeMembers
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1623, Set: 41}}},                  // 1622 nodeMembers
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1625, Callee: 362}}},                // 1623 nodeMembers
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1622}}},                             // 1624 nodeMembers
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1628}}},                             // 1625 nodeMembers
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1624}, {Kind: Step, Target: 1627}}}, // 1626 nodeMembers
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1627 nodeMembers
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1626}}},                             // 1628 nodeMembers
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 362}}},                // 1629 nodeTargets
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1631, Set: 41}}},                  // 1630 nodeTargets
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1633, Callee: 362}}},                // 1631 nodeTargets
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1630}}},                             // 1632 nodeTargets
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1636}}},                             // 1633 nodeTargets
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1632}, {Kind: Step, Target: 1635}}}, // 1634 nodeTargets
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1635 nodeTargets
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1634}}},                             // 1636 nodeTargets
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1638, Set: 9}}},                   // 1637 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1639, Callee: 359}}},                // 1638 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1644, Callee: 91}}},                 // 1639 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1641, Set: 41}}},                  // 1640 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1643, Callee: 91}}},                 // 1641 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1640}}},                             // 1642 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1646}}},                             // 1643 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1642}, {Kind: Step, Target: 1645}}}, // 1644 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1645 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1644}}},                             // 1646 alterPlacement
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1648, Set: 16}}},                  // 1647 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1649, Set: 146}}},                 // 1648 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1665, Callee: 10}}},                 // 1649 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1651, Set: 16}}},                  // 1650 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1652, Set: 145}}},                 // 1651 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1665, Callee: 152}}},                // 1652 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1654, Set: 52}}},                  // 1653 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1665, Set: 145}}},                 // 1654 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1656, Set: 16}}},                  // 1655 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1657, Set: 30}}},                  // 1656 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1658, Callee: 88}}},                 // 1657 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1659, Set: 28}}},                  // 1658 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1660, Callee: 89}}},                 // 1659 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1665}}},                             // 1660 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1662, Set: 53}}},                  // 1661 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1663, Set: 28}}},                  // 1662 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1665, Callee: 332}}},                // 1663 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1647}, {Kind: Step, Target: 1650}, {Kind: Step, Target: 1653}, {Kind: Step, Target: 1655}, {Kind: Step, Target: 1661}}}, // 1664 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1665 placementOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1667, Set: 92}}},                  // 1666 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1668, Set: 93}}},                  // 1667 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1669, Callee: 332}}},                // 1668 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 147}}},                 // 1669 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1671, Callee: 335}}},                // 1670 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 30}}},                  // 1671 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1673, Callee: 160}}},                // 1672 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 97}}},                  // 1673 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1675, Set: 20}}},                  // 1674 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1676, Callee: 249}}},                // 1675 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1676 createHashMap
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1678, Set: 148}}},                 // 1677 lookup
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1679, Callee: 360}}},                // 1678 lookup
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1680, Set: 147}}},                 // 1679 lookup
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1681, Callee: 159}}},                // 1680 lookup
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1681 lookup
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1683, Set: 149}}},                 // 1682 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1684, Callee: 332}}},                // 1683 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 150}}},                 // 1684 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1686, Set: 40}}},                  // 1685 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1691, Callee: 95}}},                 // 1686 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 41}}},                  // 1687 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1690, Callee: 95}}},                 // 1688 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1687}}},                             // 1689 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1693}}},                             // 1690 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1689}, {Kind: Step, Target: 1692}}}, // 1691 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1694}}},                             // 1692 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1691}}},                             // 1693 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1695, Set: 42}}},                  // 1694 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1696, Set: 151}}},                 // 1695 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1698, Callee: 32}}},                 // 1696 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 43}}},                  // 1697 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1697}, {Kind: Step, Target: 1699}}}, // 1698 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1701}}},                             // 1699 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1702, Set: 152}}},                 // 1700 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1700}, {Kind: Step, Target: 1702}}}, // 1701 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1703}}},                             // 1702 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1704, Set: 80}}},                  // 1703 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1705, Callee: 129}}},                // 1704 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1733}}},                             // 1705 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1707, Set: 149}}},                 // 1706 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1708, Callee: 332}}},                // 1707 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1709, Set: 6}}},                   // 1708 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1710, Set: 153}}},                 // 1709 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1711, Set: 150}}},                 // 1710 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1712, Set: 40}}},                  // 1711 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1717, Callee: 95}}},                 // 1712 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1714, Set: 41}}},                  // 1713 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1716, Callee: 95}}},                 // 1714 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1713}}},                             // 1715 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1719}}},                             // 1716 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1715}, {Kind: Step, Target: 1718}}}, // 1717 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1720}}},                             // 1718 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1717}}},                             // 1719 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1721, Set: 42}}},                  // 1720 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1722, Set: 151}}},                 // 1721 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1724, Callee: 32}}},                 // 1722 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1725, Set: 43}}},                  // 1723 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1723}, {Kind: Step, Target: 1725}}}, // 1724 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1727}}},                             // 1725 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 152}}},                 // 1726 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1726}, {Kind: Step, Target: 1728}}}, // 1727 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1729}}},                             // 1728 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1730, Set: 154}}},                 // 1729 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1731, Set: 20}}},                  // 1730 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1733}}},                             // 1731 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1682}, {Kind: Step, Target: 1706}}}, // 1732 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1733 createUdf
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1735, Callee: 332}}},                // 1734 udfArgument
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1737, Callee: 32}}},                 // 1735 udfArgument
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1738, Set: 43}}},                  // 1736 udfArgument
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1736}, {Kind: Step, Target: 1738}}}, // 1737 udfArgument
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1738 udfArgument
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1740, Set: 155}}},                 // 1739 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1741, Callee: 332}}},                // 1740 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1742, Set: 28}}},                  // 1741 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1744, Callee: 347}}},                // 1742 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1745, Set: 156}}},                 // 1743 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1743}, {Kind: Step, Target: 1745}}}, // 1744 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1747}}},                             // 1745 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1748, Callee: 97}}},                 // 1746 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1746}, {Kind: Step, Target: 1748}}}, // 1747 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1750}}},                             // 1748 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1751, Callee: 172}}},                // 1749 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1749}, {Kind: Step, Target: 1751}}}, // 1750 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                              // 1751 createSubscription
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1753, Set: 157}}},                 // 1752 sampleRate
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1754, Set: 158}}},                 // 1753 sampleRate
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1755, Set: 22}}},                  // 1754 sampleRate
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1756, Set: 23}}},                  // 1755 sampleRate
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                              // 1756 sampleRate
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1758, Set: 159}}},                 // 1757 deleteSubscription
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1759, Set: 155}}},                 // 1758 deleteSubscription
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1760, Callee: 366}}},                // 1759 deleteSubscription
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                              // 1760 deleteSubscription
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1763, Set: 52}}},                  // 1761 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1764, Callee: 149}}},                // 1762 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1762}, {Kind: Step, Target: 1764}}}, // 1763 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1771}}},                             // 1764 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1772, Callee: 113}}},                // 1765 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1772, Callee: 100}}},                // 1766 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1772, Callee: 20}}},                 // 1767 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1772, Callee: 26}}},                 // 1768 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1772, Callee: 19}}},                 // 1769 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1772, Callee: 62}}},                 // 1770 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1765}, {Kind: Step, Target: 1766}, {Kind: Step, Target: 1767}, {Kind: Step, Target: 1768}, {Kind: Step, Target: 1769}, {Kind: Step, Target: 1770}}}, // 1771 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                               // 1772 dropStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1775, Set: 39}}},                  // 1773 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1776, Callee: 149}}},                // 1774 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1774}, {Kind: Step, Target: 1776}}}, // 1775 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1777}}},                             // 1776 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 336}}},                // 1777 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 57}}},                  // 1778 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1780, Set: 65}}},                  // 1779 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1782, Set: 39}}},                  // 1780 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1783, Callee: 149}}},                // 1781 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1781}, {Kind: Step, Target: 1783}}}, // 1782 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1784}}},                             // 1783 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 337}}},                // 1784 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1786, Set: 57}}},                  // 1785 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1787, Set: 66}}},                  // 1786 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1789, Set: 39}}},                  // 1787 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1790, Callee: 149}}},                // 1788 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1788}, {Kind: Step, Target: 1790}}}, // 1789 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1791}}},                             // 1790 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 338}}},                // 1791 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1793, Set: 57}}},                  // 1792 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1794, Set: 59}}},                  // 1793 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1796, Set: 39}}},                  // 1794 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1797, Callee: 149}}},                // 1795 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1795}, {Kind: Step, Target: 1797}}}, // 1796 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1798}}},                             // 1797 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 339}}},                // 1798 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1801, Set: 67}}},                  // 1799 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1802, Callee: 149}}},                // 1800 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1800}, {Kind: Step, Target: 1802}}}, // 1801 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1803}}},                             // 1802 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 340}}},                // 1803 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 94}}},                  // 1804 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1807, Callee: 149}}},                // 1805 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1805}, {Kind: Step, Target: 1807}}}, // 1806 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1808}}},                             // 1807 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 342}}},                // 1808 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1811, Set: 86}}},                  // 1809 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1812, Callee: 149}}},                // 1810 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1810}, {Kind: Step, Target: 1812}}}, // 1811 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1813}}},                             // 1812 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 343}}},                // 1813 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1816, Set: 96}}},                  // 1814 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1817, Callee: 149}}},                // 1815 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1815}, {Kind: Step, Target: 1817}}}, // 1816 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1818}}},                             // 1817 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 344}}},                // 1818 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1821, Set: 114}}},                 // 1819 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1822, Callee: 149}}},                // 1820 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1820}, {Kind: Step, Target: 1822}}}, // 1821 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1823}}},                             // 1822 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 346}}},                // 1823 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1826, Set: 119}}},                 // 1824 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1827, Callee: 149}}},                // 1825 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1825}, {Kind: Step, Target: 1827}}}, // 1826 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1828}}},                             // 1827 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 347}}},                // 1828 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1831, Callee: 282}}},                // 1829 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1829}, {Kind: Step, Target: 1831}}}, // 1830 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1832}}},                             // 1831 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1834, Set: 160}}},                 // 1832 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1835, Callee: 149}}},                // 1833 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1833}, {Kind: Step, Target: 1835}}}, // 1834 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1836}}},                             // 1835 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 348}}},                // 1836 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1839, Set: 161}}},                 // 1837 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1840, Callee: 149}}},                // 1838 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1838}, {Kind: Step, Target: 1840}}}, // 1839 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1841}}},                             // 1840 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 350}}},                // 1841 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1844, Set: 162}}},                 // 1842 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1845, Callee: 149}}},                // 1843 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1843}, {Kind: Step, Target: 1845}}}, // 1844 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1846}}},                             // 1845 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 351}}},                // 1846 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1848, Set: 163}}},                 // 1847 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1850, Set: 91}}},                  // 1848 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1851, Callee: 149}}},                // 1849 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1849}, {Kind: Step, Target: 1851}}}, // 1850 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1852}}},                             // 1851 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 353}}},                // 1852 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1855, Set: 164}}},                 // 1853 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1856, Callee: 149}}},                // 1854 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1854}, {Kind: Step, Target: 1856}}}, // 1855 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1857}}},                             // 1856 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 358}}},                // 1857 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1859, Set: 87}}},                  // 1858 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1861, Set: 88}}},                  // 1859 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1862, Callee: 149}}},                // 1860 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1860}, {Kind: Step, Target: 1862}}}, // 1861 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1863}}},                             // 1862 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 345}}},                // 1863 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1866, Set: 165}}},                 // 1864 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1867, Callee: 149}}},                // 1865 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1865}, {Kind: Step, Target: 1867}}}, // 1866 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1868}}},                             // 1867 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 349}}},                // 1868 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1871, Set: 166}}},                 // 1869 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 149}}},                // 1870 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1870}, {Kind: Step, Target: 1872}}}, // 1871 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1873}}},                             // 1872 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 352}}},                // 1873 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1876, Set: 167}}},                 // 1874 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1877, Callee: 149}}},                // 1875 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1875}, {Kind: Step, Target: 1877}}}, // 1876 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1878}}},                             // 1877 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 354}}},                // 1878 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1881, Set: 89}}},                  // 1879 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1882, Callee: 149}}},                // 1880 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1880}, {Kind: Step, Target: 1882}}}, // 1881 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1883}}},                             // 1882 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 355}}},                // 1883 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1885, Set: 90}}},                  // 1884 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1887, Set: 91}}},                  // 1885 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1888, Callee: 149}}},                // 1886 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1886}, {Kind: Step, Target: 1888}}}, // 1887 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1889}}},                             // 1888 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 356}}},                // 1889 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1892, Set: 168}}},                 // 1890 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1893, Callee: 149}}},                // 1891 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1891}, {Kind: Step, Target: 1893}}}, // 1892 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1894}}},                             // 1893 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 357}}},                // 1894 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1897, Set: 9}}},                   // 1895 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1898, Callee: 149}}},                // 1896 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1896}, {Kind: Step, Target: 1898}}}, // 1897 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1899}}},                             // 1898 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 359}}},                // 1899 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1901, Set: 92}}},                  // 1900 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1903, Set: 93}}},                  // 1901 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1904, Callee: 149}}},                // 1902 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1902}, {Kind: Step, Target: 1904}}}, // 1903 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1905}}},                             // 1904 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 360}}},                // 1905 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1908, Set: 149}}},                 // 1906 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1909, Callee: 149}}},                // 1907 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1907}, {Kind: Step, Target: 1909}}}, // 1908 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1910}}},                             // 1909 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 361}}},                // 1910 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1773}, {Kind: Step, Target: 1778}, {Kind: Step, Target: 1785}, {Kind: Step, Target: 1792}, {Kind: Step, Target: 1799}, {Kind: Step, Target: 1804}, {Kind: Step, Target: 1809}, {Kind: Step, Target: 1814}, {Kind: Step, Target: 1819}, {Kind: Step, Target: 1824}, {Kind: Step, Target: 1830}, {Kind: Step, Target: 1837}, {Kind: Step, Target: 1842}, {Kind: Step, Target: 1847}, {Kind: Step, Target: 1853}, {Kind: Step, Target: 1858}, {Kind: Step, Target: 1864}, {Kind: Step, Target: 1869}, {Kind: Step, Target: 1874}, {Kind: Step, Target: 1879}, {Kind: Step, Target: 1884}, {Kind: Step, Target: 1890}, {Kind: Step, Target: 1895}, {Kind: Step, Target: 1900}, {Kind: Step, Target: 1906}}}, // 1911 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},               // 1912 droppedModel
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1931, Set: 169}}},  // 1913 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1915, Set: 1}}},    // 1914 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1932, Callee: 103}}}, // 1915 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1932, Callee: 102}}}, // 1916 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1932, Set: 170}}},  // 1917 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1919, Set: 33}}},   // 1918 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1932, Set: 171}}},  // 1919 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1932, Set: 172}}},  // 1920 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1932, Set: 173}}},  // 1921 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1932, Set: 174}}},  // 1922 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1932, Set: 175}}},  // 1923 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1932, Set: 176}}},  // 1924 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1932, Callee: 24}}},  // 1925 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1927, Set: 119}}},  // 1926 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1928, Callee: 347}}}, // 1927 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1929, Set: 121}}},  // 1928 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1930, Set: 122}}},  // 1929 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1932}}},              // 1930 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1914}, {Kind: Step, Target: 1916}, {Kind: Step, Target: 1917}, {Kind: Step, Target: 1918}, {Kind: Step, Target: 1920}, {Kind: Step, Target: 1921}, {Kind: Step, Target: 1922}, {Kind: Step, Target: 1923}, {Kind: Step, Target: 1924}, {Kind: Step, Target: 1925}, {Kind: Step, Target: 1926}}}, // 1931 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1932 showStatement
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1934, Set: 1}}},                   // 1933 showCreateDomain
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1936, Set: 4}}},                   // 1934 showCreateDomain
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1937, Callee: 363}}},                // 1935 showCreateDomain
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1935}, {Kind: Step, Target: 1937}}}, // 1936 showCreateDomain
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1937 showCreateDomain
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1939, Set: 39}}},                  // 1938 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 336}}},                // 1939 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1941, Set: 57}}},                  // 1940 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1942, Set: 65}}},                  // 1941 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1943, Set: 39}}},                  // 1942 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 337}}},                // 1943 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1945, Set: 57}}},                  // 1944 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1946, Set: 66}}},                  // 1945 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1947, Set: 39}}},                  // 1946 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 338}}},                // 1947 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1949, Set: 57}}},                  // 1948 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1950, Set: 59}}},                  // 1949 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1951, Set: 39}}},                  // 1950 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 339}}},                // 1951 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1953, Set: 67}}},                  // 1952 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 340}}},                // 1953 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1955, Set: 94}}},                  // 1954 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 342}}},                // 1955 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1957, Set: 86}}},                  // 1956 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 343}}},                // 1957 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1959, Set: 96}}},                  // 1958 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 344}}},                // 1959 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1961, Set: 114}}},                 // 1960 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 346}}},                // 1961 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1963, Set: 119}}},                 // 1962 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 347}}},                // 1963 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 282}}},                // 1964 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1964}, {Kind: Step, Target: 1966}}}, // 1965 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1967}}},                             // 1966 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1968, Set: 160}}},                 // 1967 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 348}}},                // 1968 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1970, Set: 161}}},                 // 1969 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 350}}},                // 1970 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1972, Set: 162}}},                 // 1971 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 351}}},                // 1972 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1974, Set: 163}}},                 // 1973 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1975, Set: 91}}},                  // 1974 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 353}}},                // 1975 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1977, Set: 164}}},                 // 1976 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 358}}},                // 1977 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1979, Set: 87}}},                  // 1978 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1980, Set: 88}}},                  // 1979 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 345}}},                // 1980 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1982, Set: 165}}},                 // 1981 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 349}}},                // 1982 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1984, Set: 166}}},                 // 1983 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 352}}},                // 1984 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1986, Set: 167}}},                 // 1985 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 354}}},                // 1986 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1988, Set: 89}}},                  // 1987 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 355}}},                // 1988 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1990, Set: 90}}},                  // 1989 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1991, Set: 91}}},                  // 1990 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 356}}},                // 1991 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1993, Set: 168}}},                 // 1992 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 357}}},                // 1993 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1995, Set: 9}}},                   // 1994 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 359}}},                // 1995 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1997, Set: 92}}},                  // 1996 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1998, Set: 93}}},                  // 1997 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 360}}},                // 1998 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 2000, Set: 149}}},                 // 1999 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 361}}},                // 2000 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1938}, {Kind: Step, Target: 1940}, {Kind: Step, Target: 1944}, {Kind: Step, Target: 1948}, {Kind: Step, Target: 1952}, {Kind: Step, Target: 1954}, {Kind: Step, Target: 1956}, {Kind: Step, Target: 1958}, {Kind: Step, Target: 1960}, {Kind: Step, Target: 1962}, {Kind: Step, Target: 1965}, {Kind: Step, Target: 1969}, {Kind: Step, Target: 1971}, {Kind: Step, Target: 1973}, {Kind: Step, Target: 1976}, {Kind: Step, Target: 1978}, {Kind: Step, Target: 1981}, {Kind: Step, Target: 1983}, {Kind: Step, Target: 1985}, {Kind: Step, Target: 1987}, {Kind: Step, Target: 1989}, {Kind: Step, Target: 1992}, {Kind: Step, Target: 1994}, {Kind: Step, Target: 1996}, {Kind: Step, Target: 1999}}}, // 2001 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 2002 modelRef
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2032, Set: 177}}},                 // 2003 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2033, Set: 4}}},                   // 2004 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2006, Set: 119}}},                 // 2005 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2008, Callee: 347}}},                // 2006 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2009, Callee: 106}}},                // 2007 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 2007}, {Kind: Step, Target: 2009}}}, // 2008 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 2033}}},                             // 2009 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2033, Callee: 105}}},                // 2010 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2012, Set: 90}}},                  // 2011 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2013, Set: 91}}},                  // 2012 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2015, Callee: 356}}},                // 2013 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2016, Callee: 109}}},                // 2014 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 2014}, {Kind: Step, Target: 2016}}}, // 2015 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 2033}}},                             // 2016 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2018, Set: 82}}},                  // 2017 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2021, Callee: 341}}},                // 2018 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2020, Set: 84}}},                  // 2019 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2022, Callee: 152}}},                // 2020 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 2019}, {Kind: Step, Target: 2022}}}, // 2021 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 2033}}},                             // 2022 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2033, Callee: 108}}},                // 2023 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2025, Set: 178}}},                 // 2024 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2033, Callee: 116}}},                // 2025 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2033, Callee: 114}}},                // 2026 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2028, Set: 179}}},                 // 2027 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2030, Set: 20}}},                  // 2028 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 109}}},                // 2029 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 2029}, {Kind: Step, Target: 2031}}}, // 2030 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 2033}}},                             // 2031 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 2004}, {Kind: Step, Target: 2005}, {Kind: Step, Target: 2010}, {Kind: Step, Target: 2011}, {Kind: Step, Target: 2017}, {Kind: Step, Target: 2023}, {Kind: Step, Target: 2024}, {Kind: Step, Target: 2026}, {Kind: Step, Target: 2027}}}, // 2032 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 2033 describeStatement
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 282}}},                // 2034 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2034}, {Kind: Step, Target: 2036}}}, // 2035 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2037}}},                             // 2036 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2038, Set: 160}}},                 // 2037 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2064, Callee: 348}}},                // 2038 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2040, Set: 165}}},                 // 2039 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2064, Callee: 349}}},                // 2040 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2042, Set: 96}}},                  // 2041 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2064, Callee: 344}}},                // 2042 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2044, Set: 161}}},                 // 2043 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2064, Callee: 350}}},                // 2044 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2046, Set: 162}}},                 // 2045 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2064, Callee: 351}}},                // 2046 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2048, Set: 166}}},                 // 2047 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2064, Callee: 352}}},                // 2048 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2050, Set: 167}}},                 // 2049 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2064, Callee: 354}}},                // 2050 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2052, Set: 164}}},                 // 2051 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2064, Callee: 358}}},                // 2052 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2054, Set: 163}}},                 // 2053 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2055, Set: 91}}},                  // 2054 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2064, Callee: 353}}},                // 2055 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2057, Set: 92}}},                  // 2056 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2058, Set: 93}}},                  // 2057 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2064, Callee: 360}}},                // 2058 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2060, Set: 9}}},                   // 2059 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2064, Callee: 359}}},                // 2060 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2062, Set: 149}}},                 // 2061 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2064, Callee: 361}}},                // 2062 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2035}, {Kind: Step, Target: 2039}, {Kind: Step, Target: 2041}, {Kind: Step, Target: 2043}, {Kind: Step, Target: 2045}, {Kind: Step, Target: 2047}, {Kind: Step, Target: 2049}, {Kind: Step, Target: 2051}, {Kind: Step, Target: 2053}, {Kind: Step, Target: 2056}, {Kind: Step, Target: 2059}, {Kind: Step, Target: 2061}}}, // 2063 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 2064 describedModel
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2066, Set: 180}}},                 // 2065 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2075, Set: 40}}},                  // 2066 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 107}}},                // 2067 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2069, Set: 41}}},                  // 2068 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2071, Callee: 107}}},                // 2069 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2068}}},                             // 2070 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2074}}},                             // 2071 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2070}, {Kind: Step, Target: 2073}}}, // 2072 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2076}}},                             // 2073 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2072}}},                             // 2074 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2067}, {Kind: Step, Target: 2076}}}, // 2075 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2077}}},                             // 2076 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2078, Set: 42}}},                  // 2077 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 2078 branchBindings
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 2080, Callee: 335}}},                // 2079 branchBinding
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2081, Set: 181}}},                 // 2080 branchBinding
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 2082, Callee: 159}}},                // 2081 branchBinding
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 2082 branchBinding
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2085, Set: 182}}},                 // 2083 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2086, Set: 20}}},                  // 2084 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2084}, {Kind: Step, Target: 2086}}}, // 2085 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2089}}},                             // 2086 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2088, Set: 183}}},                 // 2087 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2090, Callee: 152}}},                // 2088 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2087}, {Kind: Step, Target: 2090}}}, // 2089 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2092}}},                             // 2090 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2093, Callee: 109}}},                // 2091 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2091}, {Kind: Step, Target: 2093}}}, // 2092 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 2093 describeTransaction
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2095, Set: 101}}},                 // 2094 formatSelector
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2096, Set: 184}}},                 // 2095 formatSelector
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2096 formatSelector
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2098, Set: 185}}},                 // 2097 cordonNode
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2099, Set: 186}}},                 // 2098 cordonNode
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2100, Callee: 367}}},                // 2099 cordonNode
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2100 cordonNode
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2102, Set: 187}}},                 // 2101 uncordonNode
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2103, Set: 186}}},                 // 2102 uncordonNode
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2104, Callee: 367}}},                // 2103 uncordonNode
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2104 uncordonNode
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2106, Set: 188}}},                 // 2105 drainNode
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2107, Set: 186}}},                 // 2106 drainNode
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 367}}},                // 2107 drainNode
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2108 drainNode
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2111, Set: 186}}},                 // 2109 dropNode
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 149}}},                // 2110 dropNode
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2110}, {Kind: Step, Target: 2112}}}, // 2111 dropNode
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2113}}},                             // 2112 dropNode
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2114, Callee: 367}}},                // 2113 dropNode
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2114 dropNode
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2118, Set: 189}}},                 // 2115 rebalance
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2117, Set: 4}}},                   // 2116 rebalance
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 363}}},                // 2117 rebalance
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2116}, {Kind: Step, Target: 2119}}}, // 2118 rebalance
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2119 rebalance
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2121, Set: 190}}},                 // 2120 relocate
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2122, Callee: 116}}},                // 2121 relocate
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2122 relocate
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2130, Callee: 117}}},                // 2123 relocation
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2125, Set: 30}}},                  // 2124 relocation
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2126, Callee: 117}}},                // 2125 relocation
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2127, Set: 28}}},                  // 2126 relocation
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2128, Callee: 117}}},                // 2127 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2130}}},                             // 2128 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2123}, {Kind: Step, Target: 2124}}}, // 2129 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2131}}},                             // 2130 relocation
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2132, Set: 191}}},                 // 2131 relocation
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2133, Set: 186}}},                 // 2132 relocation
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2134, Callee: 367}}},                // 2133 relocation
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2144, Callee: 118}}},                // 2134 relocation
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2137, Set: 41}}},                  // 2135 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2135}, {Kind: Step, Target: 2137}}}, // 2136 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2138}}},                             // 2137 relocation
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2139, Set: 38}}},                  // 2138 relocation
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2140, Callee: 119}}},                // 2139 relocation
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 118}}},                // 2140 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2143}}},                             // 2141 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2136}}},                             // 2142 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2146}}},                             // 2143 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2142}, {Kind: Step, Target: 2145}}}, // 2144 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2145 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2144}}},                             // 2146 relocation
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2152, Callee: 119}}},                // 2147 members
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2149, Set: 41}}},                  // 2148 members
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2151, Callee: 119}}},                // 2149 members
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2148}}},                             // 2150 members
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2154}}},                             // 2151 members
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2150}, {Kind: Step, Target: 2153}}}, // 2152 members
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2153 members
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2152}}},                             // 2154 members
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2156, Set: 192}}},                 // 2155 preferences
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2157, Set: 193}}},                 // 2156 preferences
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2157 preferences
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2159, Set: 160}}},                 // 2158 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 348}}},                // 2159 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2161, Set: 165}}},                 // 2160 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 349}}},                // 2161 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2163, Set: 168}}},                 // 2162 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 357}}},                // 2163 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2165, Set: 161}}},                 // 2164 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 350}}},                // 2165 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2167, Set: 162}}},                 // 2166 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 351}}},                // 2167 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2169, Set: 167}}},                 // 2168 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 354}}},                // 2169 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2171, Set: 166}}},                 // 2170 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 352}}},                // 2171 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2173, Set: 163}}},                 // 2172 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2174, Set: 91}}},                  // 2173 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 353}}},                // 2174 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2176, Set: 89}}},                  // 2175 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 355}}},                // 2176 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2178, Set: 90}}},                  // 2177 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2179, Set: 91}}},                  // 2178 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 356}}},                // 2179 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2181, Set: 164}}},                 // 2180 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 358}}},                // 2181 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2183, Set: 92}}},                  // 2182 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2184, Set: 93}}},                  // 2183 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 360}}},                // 2184 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2186, Set: 119}}},                 // 2185 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 347}}},                // 2186 member
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2158}, {Kind: Step, Target: 2160}, {Kind: Step, Target: 2162}, {Kind: Step, Target: 2164}, {Kind: Step, Target: 2166}, {Kind: Step, Target: 2168}, {Kind: Step, Target: 2170}, {Kind: Step, Target: 2172}, {Kind: Step, Target: 2175}, {Kind: Step, Target: 2177}, {Kind: Step, Target: 2180}, {Kind: Step, Target: 2182}, {Kind: Step, Target: 2185}}}, // 2187 member
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                                                                                      // 2188 member
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2190, Set: 194}}},                                                                         // 2189 useDomain
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2191, Callee: 363}}},                                                                        // 2190 useDomain
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                                                                                      // 2191 useDomain
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2193, Set: 195}}},                                                                         // 2192 listDomains
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2194, Set: 196}}},                                                                         // 2193 listDomains
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                                                                                      // 2194 listDomains
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2196, Set: 197}}},                                                                         // 2195 begin
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                                                                                      // 2196 begin
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2198, Set: 198}}},                                                                         // 2197 commit
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                                                                                      // 2198 commit
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2200, Set: 199}}},                                                                         // 2199 revert
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                                                                                      // 2200 revert
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2202, Set: 200}}},                                                                         // 2201 attachTransaction
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2203, Set: 182}}},                                                                         // 2202 attachTransaction
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2204, Set: 20}}},                                                                          // 2203 attachTransaction
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                                                                                      // 2204 attachTransaction
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2211, Set: 179}}},                                                                         // 2205 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2212, Set: 33}}},                                                                          // 2206 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2209, Set: 4}}},                                                                           // 2207 backup
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2210, Callee: 363}}},                                                                        // 2208 backup
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2208}, {Kind: Step, Target: 2210}}},                                                         // 2209 backup
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2212}}},                                                                                     // 2210 backup
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2206}, {Kind: Step, Target: 2207}}},                                                         // 2211 backup
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2213}}},                                                                                     // 2212 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2214, Set: 28}}},                                                                          // 2213 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2217, Set: 20}}},                                                                          // 2214 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2216, Set: 201}}},                                                                         // 2215 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2218, Set: 202}}},                                                                         // 2216 backup
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2215}, {Kind: Step, Target: 2218}}},                                                         // 2217 backup
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2225}}},                                                                                     // 2218 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2220, Set: 201}}},                                                                         // 2219 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2226, Set: 122}}},                                                                         // 2220 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2222, Set: 201}}},                                                                         // 2221 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2226, Set: 203}}},                                                                         // 2222 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2224, Set: 105}}},                                                                         // 2223 backup
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 154}}},                                                                        // 2224 backup
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2219}, {Kind: Step, Target: 2221}, {Kind: Step, Target: 2223}, {Kind: Step, Target: 2226}}}, // 2225 backup
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                                                                                      // 2226 backup
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2228, Set: 204}}},                                                                         // 2227 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2229, Set: 33}}},                                                                          // 2228 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2230, Set: 30}}},                                                                          // 2229 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2232, Set: 20}}},                                                                          // 2230 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2233, Set: 205}}},                                                                         // 2231 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2231}, {Kind: Step, Target: 2233}}},                                                         // 2232 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2238}}},                                                                                     // 2233 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2235, Set: 32}}},                                                                          // 2234 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2236, Set: 206}}},                                                                         // 2235 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2237, Set: 25}}},                                                                          // 2236 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2239, Set: 207}}},                                                                         // 2237 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2234}, {Kind: Step, Target: 2239}}},                                                         // 2238 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2240}}},                                                                                     // 2239 restore
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2256, Callee: 128}}},                                                                        // 2240 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2242, Set: 204}}},                                                                         // 2241 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2243, Set: 4}}},                                                                           // 2242 restore
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2246, Callee: 332}}},                                                                        // 2243 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2245, Set: 80}}},                                                                          // 2244 restore
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2247, Callee: 332}}},                                                                        // 2245 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2244}, {Kind: Step, Target: 2247}}},                                                         // 2246 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2248}}},                                                                                     // 2247 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2249, Set: 30}}},                                                                          // 2248 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2251, Set: 20}}},                                                                          // 2249 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2252, Set: 205}}},                                                                         // 2250 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2250}, {Kind: Step, Target: 2252}}},                                                         // 2251 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2253}}},                                                                                     // 2252 restore
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2254, Callee: 128}}},                                                                        // 2253 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2256}}},                                                                                     // 2254 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2227}, {Kind: Step, Target: 2241}}},                                                         // 2255 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                                                                                      // 2256 restore
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2258, Set: 208}}},                                                                         // 2257 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2260, Set: 209}}},                                                                         // 2258 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2257}, {Kind: Step, Target: 2260}}},                                                         // 2259 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2266}}},                                                                                     // 2260 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2262, Set: 201}}},                                                                         // 2261 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2267, Set: 122}}},                                                                         // 2262 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2264, Set: 201}}},                                                                         // 2263 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2265, Set: 210}}},                                                                         // 2264 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2267, Set: 211}}},                                                                         // 2265 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2261}, {Kind: Step, Target: 2263}, {Kind: Step, Target: 2267}}},                             // 2266 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                                                      // 2267 restoreOptions
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2269}}},                                                                                     // 2268 expr
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2270, Callee: 130}}},                                                                        // 2269 expr
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2281}}},                                                                                     // 2270 expr
	{Rule: 129, Edges: []Edge{{Kind: Loop, Target: 2272}}},                                                                                     // 2271 expr
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2273, Set: 212}}},                                                                         // 2272 expr
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2280, Callee: 129, Tight: true}}},                                                           // 2273 expr
	{Rule: 129, Edges: []Edge{{Kind: Loop, Target: 2275}}},                                                                                     // 2274 expr
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2276, Set: 213}}},                                                                         // 2275 expr
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2280, Callee: 129, Tight: true}}},                                                           // 2276 expr
	{Rule: 129, Edges: []Edge{{Kind: Loop, Target: 2278}}},                                                                                     // 2277 expr
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2280, Callee: 131}}},                                                                        // 2278 expr
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2271}, {Kind: Step, Target: 2274}, {Kind: Step, Target: 2277}}},                             // 2279 expr
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2283}}},                                                                                     // 2280 expr
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2279}, {Kind: Step, Target: 2282}}},                                                         // 2281 expr
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                                                      // 2282 expr
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2281}}},                                                                                     // 2283 expr
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2285}}},                                                                                     // 2284 term
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2289, Callee: 132}}},                                                                        // 2285 term
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2287, Set: 214}}},                                                                         // 2286 term
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2289, Callee: 130, Tight: true}}},                                                           // 2287 term
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2284}, {Kind: Step, Target: 2286}}},                                                         // 2288 term
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2301}}},                                                                                     // 2289 term
	{Rule: 130, Edges: []Edge{{Kind: Loop, Target: 2291}}},                                                                                     // 2290 term
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2292, Set: 215}}},                                                                         // 2291 term
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2300, Callee: 130, Tight: true}}},                                                           // 2292 term
	{Rule: 130, Edges: []Edge{{Kind: Loop, Target: 2294}}},                                                                                     // 2293 term
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2295, Set: 216}}},                                                                         // 2294 term
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2300, Callee: 130, Tight: true}}},                                                           // 2295 term
	{Rule: 130, Edges: []Edge{{Kind: Loop, Target: 2297}}},                                                                                     // 2296 term
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2298, Set: 80}}},                                                                          // 2297 term
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2300, Callee: 147}}},                                                                        // 2298 term
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2290}, {Kind: Step, Target: 2293}, {Kind: Step, Target: 2296}}},                             // 2299 term
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2303}}},                                                                                     // 2300 term
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2299}, {Kind: Step, Target: 2302}}},                                                         // 2301 term
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                                                      // 2302 term
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2301}}},                                                                                     // 2303 term
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2305, Set: 217}}},                                                                         // 2304 comparison
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2357, Callee: 130}}},                                                                        // 2305 comparison
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2308, Set: 218}}},                                                                         // 2306 comparison
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2309, Set: 219}}},                                                                         // 2307 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2307}, {Kind: Step, Target: 2309}}},                                                         // 2308 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2310}}},                                                                                     // 2309 comparison
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2311, Set: 220}}},                                                                         // 2310 comparison
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2312, Set: 30}}},                                                                          // 2311 comparison
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2357, Callee: 130}}},                                                                        // 2312 comparison
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2315, Set: 219}}},                                                                         // 2313 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2313}, {Kind: Step, Target: 2315}}},                                                         // 2314 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2316}}},                                                                                     // 2315 comparison
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2317, Set: 221}}},                                                                         // 2316 comparison
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2357, Callee: 130}}},                                                                        // 2317 comparison
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2320, Set: 219}}},                                                                         // 2318 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2318}, {Kind: Step, Target: 2320}}},                                                         // 2319 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2321}}},                                                                                     // 2320 comparison
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2322, Set: 222}}},                                                                         // 2321 comparison
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2323, Callee: 130}}},                                                                        // 2322 comparison
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2324, Set: 212}}},                                                                         // 2323 comparison
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2325, Callee: 130}}},                                                                        // 2324 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2357}}},                                                                                     // 2325 comparison
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2328, Set: 218}}},                                                                         // 2326 comparison
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2329, Set: 219}}},                                                                         // 2327 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2327}, {Kind: Step, Target: 2329}}},                                                         // 2328 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2330}}},                                                                                     // 2329 comparison
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2333, Set: 223}}},                                                                         // 2330 comparison
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2332, Set: 80}}},                                                                          // 2331 comparison
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2334, Callee: 147}}},                                                                        // 2332 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2331}, {Kind: Step, Target: 2334}}},                                                         // 2333 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2357}}},                                                                                     // 2334 comparison
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2337, Set: 219}}},                                                                         // 2335 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2335}, {Kind: Step, Target: 2337}}},                                                         // 2336 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2338}}},                                                                                     // 2337 comparison
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2339, Set: 37}}},                                                                          // 2338 comparison
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2340, Set: 40}}},                                                                          // 2339 comparison
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2345, Callee: 129}}},                                                                        // 2340 comparison
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2342, Set: 41}}},                                                                          // 2341 comparison
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2344, Callee: 129}}},                                                                        // 2342 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2341}}},                                                                                     // 2343 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2347}}},                                                                                     // 2344 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2343}, {Kind: Step, Target: 2346}}},                                                         // 2345 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2349}}},                                                                                     // 2346 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2345}}},                                                                                     // 2347 comparison
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2350, Set: 41}}},                                                                          // 2348 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2348}, {Kind: Step, Target: 2350}}},                                                         // 2349 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2351}}},                                                                                     // 2350 comparison
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2354, Set: 42}}},                                                                          // 2351 comparison
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2353, Set: 80}}},                                                                          // 2352 comparison
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2355, Callee: 147}}},                                                                        // 2353 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2352}, {Kind: Step, Target: 2355}}},                                                         // 2354 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2357}}},                                                                                     // 2355 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2304}, {Kind: Step, Target: 2306}, {Kind: Step, Target: 2314}, {Kind: Step, Target: 2319}, {Kind: Step, Target: 2326}, {Kind: Step, Target: 2336}}}, // 2356 comparison
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},               // 2357 comparison
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2370, Callee: 133}}}, // 2358 primary
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2370, Callee: 134}}}, // 2359 primary
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2370, Callee: 135}}}, // 2360 primary
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2370, Callee: 138}}}, // 2361 primary
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2370, Callee: 139}}}, // 2362 primary
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2370, Callee: 140}}}, // 2363 primary
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2370, Callee: 143}}}, // 2364 primary
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2366, Set: 40}}},   // 2365 primary
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2367, Callee: 129}}}, // 2366 primary
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2368, Set: 42}}},   // 2367 primary
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2370}}},              // 2368 primary
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2358}, {Kind: Step, Target: 2359}, {Kind: Step, Target: 2360}, {Kind: Step, Target: 2361}, {Kind: Step, Target: 2362}, {Kind: Step, Target: 2363}, {Kind: Step, Target: 2364}, {Kind: Step, Target: 2365}}}, // 2369 primary
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                          // 2370 primary
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2372, Set: 224}}},                                             // 2371 literal
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                          // 2372 literal
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2374, Set: 149}}},                                             // 2373 udfCall
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2375, Set: 225}}},                                             // 2374 udfCall
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2376, Callee: 330}}},                                            // 2375 udfCall
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2377, Set: 40}}},                                              // 2376 udfCall
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2378, Callee: 137}}},                                            // 2377 udfCall
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2379, Set: 42}}},                                              // 2378 udfCall
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                          // 2379 udfCall
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2381, Callee: 136}}},                                            // 2380 call
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2384, Set: 40}}},                                              // 2381 call
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2385, Set: 226}}},                                             // 2382 call
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2385, Callee: 137}}},                                            // 2383 call
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2382}, {Kind: Step, Target: 2383}}},                             // 2384 call
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2386}}},                                                         // 2385 call
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2387, Set: 42}}},                                              // 2386 call
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                          // 2387 call
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2389, Callee: 330}}},                                            // 2388 functionName
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                          // 2389 functionName
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2395, Callee: 129}}},                                            // 2390 arguments
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2392, Set: 41}}},                                              // 2391 arguments
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2394, Callee: 129}}},                                            // 2392 arguments
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2391}}},                                                         // 2393 arguments
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2397}}},                                                         // 2394 arguments
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2393}, {Kind: Step, Target: 2396}}},                             // 2395 arguments
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2399}}},                                                         // 2396 arguments
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2395}}},                                                         // 2397 arguments
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2400, Set: 41}}},                                              // 2398 arguments
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2398}, {Kind: Step, Target: 2400}}},                             // 2399 arguments
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2402}}},                                                         // 2400 arguments
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2390}, {Kind: Step, Target: 2402}}},                             // 2401 arguments
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                          // 2402 arguments
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2404, Set: 227}}},                                             // 2403 array
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2409, Callee: 129}}},                                            // 2404 array
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2406, Set: 41}}},                                              // 2405 array
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2408, Callee: 129}}},                                            // 2406 array
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2405}}},                                                         // 2407 array
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2411}}},                                                         // 2408 array
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2407}, {Kind: Step, Target: 2410}}},                             // 2409 array
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2413}}},                                                         // 2410 array
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2409}}},                                                         // 2411 array
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2414, Set: 41}}},                                              // 2412 array
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2412}, {Kind: Step, Target: 2414}}},                             // 2413 array
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2415}}},                                                         // 2414 array
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2416, Set: 228}}},                                             // 2415 array
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                          // 2416 array
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2418, Set: 229}}},                                             // 2417 ifExpr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2419, Callee: 129}}},                                            // 2418 ifExpr
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2420, Set: 230}}},                                             // 2419 ifExpr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2421, Callee: 129}}},                                            // 2420 ifExpr
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2422, Set: 231}}},                                             // 2421 ifExpr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2423, Callee: 129}}},                                            // 2422 ifExpr
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2424, Set: 232}}},                                             // 2423 ifExpr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                          // 2424 ifExpr
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2427, Set: 233}}},                                             // 2425 caseExpr
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2428, Callee: 141}}},                                            // 2426 caseExpr
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2426}, {Kind: Step, Target: 2428}}},                             // 2427 caseExpr
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2430}}},                                                         // 2428 caseExpr
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2431, Callee: 142}}},                                            // 2429 caseExpr
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2429}}},                                                         // 2430 caseExpr
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2432}}},                                                         // 2431 caseExpr
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2430}, {Kind: Step, Target: 2433}}},                             // 2432 caseExpr
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2436}}},                                                         // 2433 caseExpr
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2435, Set: 231}}},                                             // 2434 caseExpr
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2437, Callee: 129}}},                                            // 2435 caseExpr
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2434}, {Kind: Step, Target: 2437}}},                             // 2436 caseExpr
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2438}}},                                                         // 2437 caseExpr
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2439, Set: 232}}},                                             // 2438 caseExpr
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                          // 2439 caseExpr
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2441, Callee: 129}}},                                            // 2440 caseOperand
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2441 caseOperand
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2443, Set: 234}}},                                             // 2442 whenArm
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2444, Callee: 129}}},                                            // 2443 whenArm
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2445, Set: 230}}},                                             // 2444 whenArm
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2446, Callee: 129}}},                                            // 2445 whenArm
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2446 whenArm
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2454, Callee: 145}}},                                            // 2447 fieldRef
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2449, Callee: 146}}},                                            // 2448 fieldRef
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2450, Set: 235}}},                                             // 2449 fieldRef
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2451, Callee: 145}}},                                            // 2450 fieldRef
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2454}}},                                                         // 2451 fieldRef
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2454, Callee: 144}}},                                            // 2452 fieldRef
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2447}, {Kind: Step, Target: 2448}, {Kind: Step, Target: 2452}}}, // 2453 fieldRef
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2454 fieldRef
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2456, Set: 236}}},                                             // 2455 stateRef
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2457, Set: 235}}},                                             // 2456 stateRef
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2458, Callee: 330}}},                                            // 2457 stateRef
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2459, Set: 235}}},                                             // 2458 stateRef
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2460, Callee: 145}}},                                            // 2459 stateRef
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2460 stateRef
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2462, Callee: 330}}},                                            // 2461 fieldName
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2462 fieldName
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2464, Set: 237}}},                                             // 2463 scope
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2464 scope
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2466, Set: 238}}},                                             // 2465 castType
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2466 castType
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2468, Set: 229}}},                                             // 2467 ifNotExists
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2469, Set: 219}}},                                             // 2468 ifNotExists
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2470, Set: 239}}},                                             // 2469 ifNotExists
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2470 ifNotExists
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2472, Set: 229}}},                                             // 2471 ifExists
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2473, Set: 239}}},                                             // 2472 ifExists
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2473 ifExists
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2475, Set: 213}}},                                             // 2474 orReplace
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2476, Set: 240}}},                                             // 2475 orReplace
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2476 orReplace
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2478, Set: 241}}},                                             // 2477 attachment
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2478 attachment
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2480, Set: 23}}},                                              // 2479 count
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2480 count
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2482, Set: 23}}},                                              // 2481 unsigned
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2482 unsigned
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2484, Set: 23}}},                                              // 2483 duration
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2485, Callee: 155}}},                                            // 2484 duration
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2485 duration
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2487, Set: 242}}},                                             // 2486 durationUnit
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2487 durationUnit
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2489, Set: 23}}},                                              // 2488 byteSize
	{Rule: 156, Edges: []Edge{{Kind: Call, Target: 2490, Callee: 157}}},                                            // 2489 byteSize
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2490 byteSize
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2492, Set: 243}}},                                             // 2491 byteUnit
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2492 byteUnit
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2496, Callee: 327}}},                                            // 2493 externalName
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2496, Set: 20}}},                                              // 2494 externalName
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2493}, {Kind: Step, Target: 2494}}},                             // 2495 externalName
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2496 externalName
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2498, Set: 244}}},                                             // 2497 literalValue
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2498 literalValue
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2500, Set: 82}}},                                              // 2499 resourceBinding
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2502, Callee: 341}}},                                            // 2500 resourceBinding
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2503, Callee: 161}}},                                            // 2501 resourceBinding
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2501}, {Kind: Step, Target: 2503}}},                             // 2502 resourceBinding
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2503 resourceBinding
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2507, Set: 84}}},                                              // 2504 versionSelector
	{Rule: 161, Edges: []Edge{{Kind: Call, Target: 2508, Callee: 153}}},                                            // 2505 versionSelector
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2508, Set: 245}}},                                             // 2506 versionSelector
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2505}, {Kind: Step, Target: 2506}}},                             // 2507 versionSelector
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2508 versionSelector
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2514, Callee: 163}}},                                            // 2509 hostName
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2511, Set: 235}}},                                             // 2510 hostName
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2513, Callee: 163}}},                                            // 2511 hostName
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2510}}},                                                         // 2512 hostName
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2516}}},                                                         // 2513 hostName
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2512}, {Kind: Step, Target: 2515}}},                             // 2514 hostName
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2520}}},                                                         // 2515 hostName
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2514}}},                                                         // 2516 hostName
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2520, Set: 20}}},                                              // 2517 hostName
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2520, Set: 226}}},                                             // 2518 hostName
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2509}, {Kind: Step, Target: 2517}, {Kind: Step, Target: 2518}}}, // 2519 hostName
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2520 hostName
	{Rule: 163, Edges: []Edge{{Kind: Call, Target: 2526, Callee: 164}}},                                            // 2521 hostLabel
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2523, Set: 246}}},                                             // 2522 hostLabel
	{Rule: 163, Edges: []Edge{{Kind: Call, Target: 2525, Callee: 164}}},                                            // 2523 hostLabel
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2522}}},                                                         // 2524 hostLabel
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2528}}},                                                         // 2525 hostLabel
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2524}, {Kind: Step, Target: 2527}}},                             // 2526 hostLabel
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2527 hostLabel
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2526}}},                                                         // 2528 hostLabel
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2539, Callee: 327}}},                                            // 2529 hostAtom
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2532, Set: 23}}},                                              // 2530 hostAtom
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2530}}},                                                         // 2531 hostAtom
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2533}}},                                                         // 2532 hostAtom
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2531}, {Kind: Step, Target: 2534}}},                             // 2533 hostAtom
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2536}}},                                                         // 2534 hostAtom
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2537, Callee: 327}}},                                            // 2535 hostAtom
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2535}, {Kind: Step, Target: 2537}}},                             // 2536 hostAtom
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2539}}},                                                         // 2537 hostAtom
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2529}, {Kind: Step, Target: 2531}}},                             // 2538 hostAtom
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2539 hostAtom
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2541, Set: 247}}},                                             // 2540 configBlock
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2553, Set: 248}}},                                             // 2541 configBlock
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2547, Callee: 166}}},                                            // 2542 configBlock
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2544, Set: 41}}},                                              // 2543 configBlock
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2546, Callee: 166}}},                                            // 2544 configBlock
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2543}}},                                                         // 2545 configBlock
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2549}}},                                                         // 2546 configBlock
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2545}, {Kind: Step, Target: 2548}}},                             // 2547 configBlock
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2551}}},                                                         // 2548 configBlock
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2547}}},                                                         // 2549 configBlock
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2552, Set: 41}}},                                              // 2550 configBlock
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2550}, {Kind: Step, Target: 2552}}},                             // 2551 configBlock
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2554}}},                                                         // 2552 configBlock
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2542}, {Kind: Step, Target: 2554}}},                             // 2553 configBlock
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2555}}},                                                         // 2554 configBlock
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2556, Set: 249}}},                                             // 2555 configBlock
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2556 configBlock
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2558, Set: 20}}},                                              // 2557 configEntry
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2559, Set: 181}}},                                             // 2558 configEntry
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2560, Callee: 167}}},                                            // 2559 configEntry
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2560 configEntry
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2565, Set: 20}}},                                              // 2561 configValue
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2565, Set: 23}}},                                              // 2562 configValue
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2565, Callee: 327}}},                                            // 2563 configValue
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2561}, {Kind: Step, Target: 2562}, {Kind: Step, Target: 2563}}}, // 2564 configValue
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2565 configValue
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2571, Callee: 169}}},                                            // 2566 inputs
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2568, Set: 41}}},                                              // 2567 inputs
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2570, Callee: 169}}},                                            // 2568 inputs
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2567}}},                                                         // 2569 inputs
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2573}}},                                                         // 2570 inputs
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2569}, {Kind: Step, Target: 2572}}},                             // 2571 inputs
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2575}}},                                                         // 2572 inputs
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2571}}},                                                         // 2573 inputs
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2576, Callee: 170}}},                                            // 2574 inputs
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2574}, {Kind: Step, Target: 2576}}},                             // 2575 inputs
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2576 inputs
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2579, Callee: 347}}},                                            // 2577 input
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2580, Callee: 172}}},                                            // 2578 input
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2578}, {Kind: Step, Target: 2580}}},                             // 2579 input
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2580 input
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2582, Set: 250}}},                                             // 2581 collect
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2583, Set: 38}}},                                              // 2582 collect
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2588, Callee: 154}}},                                            // 2583 collect
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2585, Set: 77}}},                                              // 2584 collect
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2586, Set: 157}}},                                             // 2585 collect
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2587, Set: 251}}},                                             // 2586 collect
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2589, Callee: 156}}},                                            // 2587 collect
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2584}, {Kind: Step, Target: 2589}}},                             // 2588 collect
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2589 collect
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2591, Set: 252}}},                                             // 2590 filter
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2592, Callee: 172}}},                                            // 2591 filter
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2592 filter
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2594, Set: 180}}},                                             // 2593 whereClause
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2595, Callee: 129}}},                                            // 2594 whereClause
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2595 whereClause
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2597, Set: 253}}},                                             // 2596 branching
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2598, Set: 124}}},                                             // 2597 branching
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2601, Callee: 346}}},                                            // 2598 branching
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2601, Set: 254}}},                                             // 2599 branching
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2596}, {Kind: Step, Target: 2599}}},                             // 2600 branching
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2601 branching
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2603, Set: 70}}},                                              // 2602 stateDependency
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2604, Set: 121}}},                                             // 2603 stateDependency
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2605, Set: 122}}},                                             // 2604 stateDependency
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2606, Callee: 347}}},                                            // 2605 stateDependency
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2607, Callee: 175}}},                                            // 2606 stateDependency
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2607 stateDependency
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2609, Set: 255}}},                                             // 2608 statePolicy
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2626, Set: 256}}},                                             // 2609 statePolicy
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2611, Set: 257}}},                                             // 2610 statePolicy
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2612, Set: 248}}},                                             // 2611 statePolicy
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2617, Callee: 176}}},                                            // 2612 statePolicy
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2614, Set: 41}}},                                              // 2613 statePolicy
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2616, Callee: 176}}},                                            // 2614 statePolicy
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2613}}},                                                         // 2615 statePolicy
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2619}}},                                                         // 2616 statePolicy
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2615}, {Kind: Step, Target: 2618}}},                             // 2617 statePolicy
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2621}}},                                                         // 2618 statePolicy
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2617}}},                                                         // 2619 statePolicy
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2622, Set: 41}}},                                              // 2620 statePolicy
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2620}, {Kind: Step, Target: 2622}}},                             // 2621 statePolicy
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2623}}},                                                         // 2622 statePolicy
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2624, Set: 249}}},                                             // 2623 statePolicy
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2626}}},                                                         // 2624 statePolicy
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2608}, {Kind: Step, Target: 2610}}},                             // 2625 statePolicy
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2626 statePolicy
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2630, Callee: 330}}},                                            // 2627 defaultSet
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2630, Set: 20}}},                                              // 2628 defaultSet
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2627}, {Kind: Step, Target: 2628}}},                             // 2629 defaultSet
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2631}}},                                                         // 2630 defaultSet
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2632, Set: 181}}},                                             // 2631 defaultSet
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2633, Callee: 129}}},                                            // 2632 defaultSet
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2633 defaultSet
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2636, Callee: 178}}},                                            // 2634 construction
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2634}, {Kind: Step, Target: 2636}}},                             // 2635 construction
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2638}}},                                                         // 2636 construction
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2639, Callee: 180}}},                                            // 2637 construction
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2637}, {Kind: Step, Target: 2639}}},                             // 2638 construction
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2641}}},                                                         // 2639 construction
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2642, Callee: 172}}},                                            // 2640 construction
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2640}, {Kind: Step, Target: 2642}}},                             // 2641 construction
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2644}}},                                                         // 2642 construction
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2645, Callee: 183}}},                                            // 2643 construction
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2643}, {Kind: Step, Target: 2645}}},                             // 2644 construction
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2645 construction
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2667, Set: 258}}},                                             // 2646 inherit
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2657, Set: 259}}},                                             // 2647 inherit
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2649, Set: 260}}},                                             // 2648 inherit
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2654, Callee: 330}}},                                            // 2649 inherit
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2651, Set: 41}}},                                              // 2650 inherit
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2653, Callee: 330}}},                                            // 2651 inherit
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2650}}},                                                         // 2652 inherit
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2656}}},                                                         // 2653 inherit
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2652}, {Kind: Step, Target: 2655}}},                             // 2654 inherit
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2658}}},                                                         // 2655 inherit
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2654}}},                                                         // 2656 inherit
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2648}, {Kind: Step, Target: 2658}}},                             // 2657 inherit
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2668}}},                                                         // 2658 inherit
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2664, Callee: 179}}},                                            // 2659 inherit
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2661, Set: 41}}},                                              // 2660 inherit
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2663, Callee: 179}}},                                            // 2661 inherit
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2660}}},                                                         // 2662 inherit
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2666}}},                                                         // 2663 inherit
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2662}, {Kind: Step, Target: 2665}}},                             // 2664 inherit
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2668}}},                                                         // 2665 inherit
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2664}}},                                                         // 2666 inherit
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2647}, {Kind: Step, Target: 2659}}},                             // 2667 inherit
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2668 inherit
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2672, Callee: 330}}},                                            // 2669 inheritItem
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2671, Set: 261}}},                                             // 2670 inheritItem
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2673, Set: 44}}},                                              // 2671 inheritItem
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2670}, {Kind: Step, Target: 2673}}},                             // 2672 inheritItem
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2673 inheritItem
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2675, Set: 16}}},                                              // 2674 setClause
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2680, Callee: 181}}},                                            // 2675 setClause
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2677, Set: 41}}},                                              // 2676 setClause
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2679, Callee: 181}}},                                            // 2677 setClause
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2676}}},                                                         // 2678 setClause
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2682}}},                                                         // 2679 setClause
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2678}, {Kind: Step, Target: 2681}}},                             // 2680 setClause
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2681 setClause
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2680}}},                                                         // 2682 setClause
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2684, Callee: 182}}},                                            // 2683 assignment
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2685, Set: 181}}},                                             // 2684 assignment
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2686, Callee: 129}}},                                            // 2685 assignment
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2686 assignment
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2692, Callee: 330}}},                                            // 2687 setTarget
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2689, Set: 262}}},                                             // 2688 setTarget
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2690, Set: 235}}},                                             // 2689 setTarget
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2692, Callee: 330}}},                                            // 2690 setTarget
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2687}, {Kind: Step, Target: 2688}}},                             // 2691 setTarget
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2692 setTarget
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2694, Set: 263}}},                                             // 2693 invokeClause
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2699, Callee: 184}}},                                            // 2694 invokeClause
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2696, Set: 41}}},                                              // 2695 invokeClause
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2698, Callee: 184}}},                                            // 2696 invokeClause
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2695}}},                                                         // 2697 invokeClause
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2701}}},                                                         // 2698 invokeClause
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2697}, {Kind: Step, Target: 2700}}},                             // 2699 invokeClause
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2700 invokeClause
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2699}}},                                                         // 2701 invokeClause
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2703, Callee: 136}}},                                            // 2702 invocation
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2704, Set: 40}}},                                              // 2703 invocation
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2705, Callee: 137}}},                                            // 2704 invocation
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2706, Set: 42}}},                                              // 2705 invocation
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2706 invocation
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2716, Set: 264}}},                                             // 2707 flush
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2709, Set: 265}}},                                             // 2708 flush
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2710, Callee: 154}}},                                            // 2709 flush
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2711, Set: 77}}},                                              // 2710 flush
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2712, Set: 157}}},                                             // 2711 flush
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2713, Set: 251}}},                                             // 2712 flush
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2714, Callee: 156}}},                                            // 2713 flush
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2717}}},                                                         // 2714 flush
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2717, Set: 266}}},                                             // 2715 flush
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2708}, {Kind: Step, Target: 2715}}},                             // 2716 flush
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2717 flush
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2719, Set: 267}}},                                             // 2718 retry
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2720, Set: 146}}},                                             // 2719 retry
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2721, Set: 268}}},                                             // 2720 retry
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2722, Callee: 154}}},                                            // 2721 retry
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2723, Set: 77}}},                                              // 2722 retry
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2724, Callee: 154}}},                                            // 2723 retry
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2724 retry
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2726, Set: 269}}},                                             // 2725 ackTimeout
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2727, Set: 105}}},                                             // 2726 ackTimeout
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2728, Callee: 154}}},                                            // 2727 ackTimeout
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2728 ackTimeout
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2732, Set: 270}}},                                             // 2729 ackWindow
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2732, Callee: 189}}},                                            // 2730 ackWindow
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2729}, {Kind: Step, Target: 2730}}},                             // 2731 ackWindow
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2732 ackWindow
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2736, Set: 271}}},                                             // 2733 parallel
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2735, Set: 77}}},                                              // 2734 parallel
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2737, Callee: 152}}},                                            // 2735 parallel
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2734}, {Kind: Step, Target: 2737}}},                             // 2736 parallel
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2737 parallel
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2739, Set: 32}}},                                              // 2738 messageError
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2740, Set: 71}}},                                              // 2739 messageError
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2755, Set: 272}}},                                             // 2740 messageError
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2756, Set: 273}}},                                             // 2741 messageError
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2756, Set: 274}}},                                             // 2742 messageError
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2744, Set: 110}}},                                             // 2743 messageError
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2745, Set: 28}}},                                              // 2744 messageError
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2746, Callee: 347}}},                                            // 2745 messageError
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2747, Set: 16}}},                                              // 2746 messageError
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2752, Callee: 191}}},                                            // 2747 messageError
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2749, Set: 41}}},                                              // 2748 messageError
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2751, Callee: 191}}},                                            // 2749 messageError
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2748}}},                                                         // 2750 messageError
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2754}}},                                                         // 2751 messageError
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2750}, {Kind: Step, Target: 2753}}},                             // 2752 messageError
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2756}}},                                                         // 2753 messageError
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2752}}},                                                         // 2754 messageError
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2741}, {Kind: Step, Target: 2742}, {Kind: Step, Target: 2743}}}, // 2755 messageError
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2756 messageError
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2758, Callee: 330}}},                                            // 2757 errorSet
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2759, Set: 181}}},                                             // 2758 errorSet
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2760, Callee: 129}}},                                            // 2759 errorSet
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2760 errorSet
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2762, Set: 32}}},                                              // 2761 generalError
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2763, Set: 275}}},                                             // 2762 generalError
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2764, Set: 272}}},                                             // 2763 generalError
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2765, Set: 276}}},                                             // 2764 generalError
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2765 generalError
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2767, Set: 28}}},                                              // 2766 route
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2770, Callee: 347}}},                                            // 2767 route
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2770, Callee: 194}}},                                            // 2768 route
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2766}, {Kind: Step, Target: 2768}}},                             // 2769 route
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2771}}},                                                         // 2770 route
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2773, Callee: 177}}},                                            // 2771 route
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2774, Callee: 185}}},                                            // 2772 route
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2772}, {Kind: Step, Target: 2774}}},                             // 2773 route
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2776}}},                                                         // 2774 route
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2777, Callee: 190}}},                                            // 2775 route
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2775}, {Kind: Step, Target: 2777}}},                             // 2776 route
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2777 route
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2779, Set: 277}}},                                             // 2778 into
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2781, Callee: 333}}},                                            // 2779 into
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2782, Set: 121}}},                                             // 2780 into
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2780}, {Kind: Step, Target: 2782}}},                             // 2781 into
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2782 into
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2784, Set: 28}}},                                              // 2783 entryRoute
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2787, Callee: 347}}},                                            // 2784 entryRoute
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2787, Callee: 194}}},                                            // 2785 entryRoute
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2783}, {Kind: Step, Target: 2785}}},                             // 2786 entryRoute
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2788}}},                                                         // 2787 entryRoute
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2790, Callee: 177}}},                                            // 2788 entryRoute
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2791, Callee: 196}}},                                            // 2789 entryRoute
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2789}, {Kind: Step, Target: 2791}}},                             // 2790 entryRoute
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2793}}},                                                         // 2791 entryRoute
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2794, Callee: 185}}},                                            // 2792 entryRoute
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2792}, {Kind: Step, Target: 2794}}},                             // 2793 entryRoute
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2796}}},                                                         // 2794 entryRoute
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2797, Callee: 190}}},                                            // 2795 entryRoute
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2795}, {Kind: Step, Target: 2797}}},                             // 2796 entryRoute
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2797 entryRoute
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2799, Set: 253}}},                                             // 2798 entryBranch
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2800, Set: 124}}},                                             // 2799 entryBranch
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2810, Callee: 346}}},                                            // 2800 entryBranch
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2802, Set: 16}}},                                              // 2801 entryBranch
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2807, Callee: 197}}},                                            // 2802 entryBranch
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2804, Set: 41}}},                                              // 2803 entryBranch
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2806, Callee: 197}}},                                            // 2804 entryBranch
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2803}}},                                                         // 2805 entryBranch
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2809}}},                                                         // 2806 entryBranch
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2805}, {Kind: Step, Target: 2808}}},                             // 2807 entryBranch
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2811}}},                                                         // 2808 entryBranch
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2807}}},                                                         // 2809 entryBranch
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2801}, {Kind: Step, Target: 2811}}},                             // 2810 entryBranch
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2814}}},                                                         // 2811 entryBranch
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2814, Set: 254}}},                                             // 2812 entryBranch
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2798}, {Kind: Step, Target: 2812}}},                             // 2813 entryBranch
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2814 entryBranch
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2820, Callee: 330}}},                                            // 2815 branchSet
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2817, Set: 114}}},                                             // 2816 branchSet
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2818, Set: 235}}},                                             // 2817 branchSet
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2820, Callee: 330}}},                                            // 2818 branchSet
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2815}, {Kind: Step, Target: 2816}}},                             // 2819 branchSet
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2821}}},                                                         // 2820 branchSet
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2822, Set: 181}}},                                             // 2821 branchSet
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2823, Callee: 129}}},                                            // 2822 branchSet
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2823 branchSet
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2825, Set: 28}}},                                              // 2824 setRoute
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2828, Callee: 347}}},                                            // 2825 setRoute
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2828, Callee: 194}}},                                            // 2826 setRoute
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2824}, {Kind: Step, Target: 2826}}},                             // 2827 setRoute
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2829}}},                                                         // 2828 setRoute
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2831, Callee: 180}}},                                            // 2829 setRoute
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2832, Callee: 172}}},                                            // 2830 setRoute
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2830}, {Kind: Step, Target: 2832}}},                             // 2831 setRoute
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2834}}},                                                         // 2832 setRoute
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2835, Callee: 185}}},                                            // 2833 setRoute
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2833}, {Kind: Step, Target: 2835}}},                             // 2834 setRoute
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2837}}},                                                         // 2835 setRoute
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2838, Callee: 190}}},                                            // 2836 setRoute
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2836}, {Kind: Step, Target: 2838}}},                             // 2837 setRoute
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2838 setRoute
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2840, Set: 28}}},                                              // 2839 windowRoute
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2843, Callee: 347}}},                                            // 2840 windowRoute
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2843, Callee: 194}}},                                            // 2841 windowRoute
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2839}, {Kind: Step, Target: 2841}}},                             // 2842 windowRoute
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2844}}},                                                         // 2843 windowRoute
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2846, Callee: 180}}},                                            // 2844 windowRoute
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2847, Callee: 172}}},                                            // 2845 windowRoute
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2845}, {Kind: Step, Target: 2847}}},                             // 2846 windowRoute
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2849}}},                                                         // 2847 windowRoute
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2850, Callee: 190}}},                                            // 2848 windowRoute
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2848}, {Kind: Step, Target: 2850}}},                             // 2849 windowRoute
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2850 windowRoute
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2852, Set: 28}}},                                              // 2851 wasmRoute
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2854, Callee: 347}}},                                            // 2852 wasmRoute
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2855, Callee: 180}}},                                            // 2853 wasmRoute
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2853}, {Kind: Step, Target: 2855}}},                             // 2854 wasmRoute
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2857}}},                                                         // 2855 wasmRoute
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2858, Callee: 172}}},                                            // 2856 wasmRoute
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2856}, {Kind: Step, Target: 2858}}},                             // 2857 wasmRoute
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2860}}},                                                         // 2858 wasmRoute
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2861, Callee: 190}}},                                            // 2859 wasmRoute
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2859}, {Kind: Step, Target: 2861}}},                             // 2860 wasmRoute
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2861 wasmRoute
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2863, Set: 28}}},                                              // 2862 addedRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2864, Callee: 347}}},                                            // 2863 addedRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2866, Callee: 177}}},                                            // 2864 addedRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2867, Callee: 185}}},                                            // 2865 addedRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2865}, {Kind: Step, Target: 2867}}},                             // 2866 addedRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2869}}},                                                         // 2867 addedRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2870, Callee: 190}}},                                            // 2868 addedRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2868}, {Kind: Step, Target: 2870}}},                             // 2869 addedRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2870 addedRoute
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2872, Set: 28}}},                                              // 2871 addedEntryRoute
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2873, Callee: 347}}},                                            // 2872 addedEntryRoute
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2875, Callee: 177}}},                                            // 2873 addedEntryRoute
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2876, Callee: 196}}},                                            // 2874 addedEntryRoute
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2874}, {Kind: Step, Target: 2876}}},                             // 2875 addedEntryRoute
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2878}}},                                                         // 2876 addedEntryRoute
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2879, Callee: 185}}},                                            // 2877 addedEntryRoute
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2877}, {Kind: Step, Target: 2879}}},                             // 2878 addedEntryRoute
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2881}}},                                                         // 2879 addedEntryRoute
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2882, Callee: 190}}},                                            // 2880 addedEntryRoute
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2880}, {Kind: Step, Target: 2882}}},                             // 2881 addedEntryRoute
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2882 addedEntryRoute
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2884, Set: 28}}},                                              // 2883 addedSetRoute
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2885, Callee: 347}}},                                            // 2884 addedSetRoute
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2887, Callee: 180}}},                                            // 2885 addedSetRoute
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2888, Callee: 172}}},                                            // 2886 addedSetRoute
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2886}, {Kind: Step, Target: 2888}}},                             // 2887 addedSetRoute
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2890}}},                                                         // 2888 addedSetRoute
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2891, Callee: 185}}},                                            // 2889 addedSetRoute
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2889}, {Kind: Step, Target: 2891}}},                             // 2890 addedSetRoute
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2893}}},                                                         // 2891 addedSetRoute
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2894, Callee: 190}}},                                            // 2892 addedSetRoute
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2892}, {Kind: Step, Target: 2894}}},                             // 2893 addedSetRoute
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2894 addedSetRoute
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2896, Set: 165}}},                                             // 2895 createReingestor
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2897, Callee: 332}}},                                            // 2896 createReingestor
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2898, Set: 30}}},                                              // 2897 createReingestor
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2900, Callee: 168}}},                                            // 2898 createReingestor
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2901, Callee: 171}}},                                            // 2899 createReingestor
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2899}, {Kind: Step, Target: 2901}}},                             // 2900 createReingestor
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2905}}},                                                         // 2901 createReingestor
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2904, Callee: 174}}},                                            // 2902 createReingestor
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2902}}},                                                         // 2903 createReingestor
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2907}}},                                                         // 2904 createReingestor
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2903}, {Kind: Step, Target: 2906}}},                             // 2905 createReingestor
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2909}}},                                                         // 2906 createReingestor
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2905}}},                                                         // 2907 createReingestor
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2910, Callee: 195}}},                                            // 2908 createReingestor
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2908}}},                                                         // 2909 createReingestor
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2911}}},                                                         // 2910 createReingestor
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2909}, {Kind: Step, Target: 2912}}},                             // 2911 createReingestor
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2912 createReingestor
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2914, Set: 165}}},                                             // 2913 alterReingestor
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2915, Callee: 349}}},                                            // 2914 alterReingestor
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2920, Callee: 206}}},                                            // 2915 alterReingestor
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2917, Set: 41}}},                                              // 2916 alterReingestor
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2919, Callee: 206}}},                                            // 2917 alterReingestor
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2916}}},                                                         // 2918 alterReingestor
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2922}}},                                                         // 2919 alterReingestor
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2918}, {Kind: Step, Target: 2921}}},                             // 2920 alterReingestor
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 2921 alterReingestor
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2920}}},                                                         // 2922 alterReingestor
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2928, Callee: 207}}},                                            // 2923 reingestorOperation
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2925, Set: 278}}},                                             // 2924 reingestorOperation
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2926, Set: 279}}},                                             // 2925 reingestorOperation
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2928, Callee: 202}}},                                            // 2926 reingestorOperation
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2923}, {Kind: Step, Target: 2924}}},                             // 2927 reingestorOperation
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2928 reingestorOperation
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2958, Callee: 208}}},                                            // 2929 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2931, Set: 16}}},                                              // 2930 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2932, Set: 252}}},                                             // 2931 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2958, Callee: 172}}},                                            // 2932 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2934, Set: 52}}},                                              // 2933 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2935, Set: 252}}},                                             // 2934 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2958, Set: 180}}},                                             // 2935 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2937, Set: 50}}},                                              // 2936 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2938, Set: 121}}},                                             // 2937 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2939, Set: 122}}},                                             // 2938 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2940, Callee: 347}}},                                            // 2939 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2941, Callee: 175}}},                                            // 2940 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2958}}},                                                         // 2941 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2943, Set: 52}}},                                              // 2942 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2944, Set: 121}}},                                             // 2943 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2945, Set: 122}}},                                             // 2944 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2958, Callee: 347}}},                                            // 2945 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2947, Set: 2}}},                                               // 2946 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2948, Set: 121}}},                                             // 2947 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2949, Set: 122}}},                                             // 2948 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2950, Callee: 347}}},                                            // 2949 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2951, Set: 16}}},                                              // 2950 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2952, Callee: 175}}},                                            // 2951 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2958}}},                                                         // 2952 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2954, Set: 52}}},                                              // 2953 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2955, Set: 279}}},                                             // 2954 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2956, Set: 28}}},                                              // 2955 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2958, Callee: 347}}},                                            // 2956 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2929}, {Kind: Step, Target: 2930}, {Kind: Step, Target: 2933}, {Kind: Step, Target: 2936}, {Kind: Step, Target: 2942}, {Kind: Step, Target: 2946}, {Kind: Step, Target: 2953}}}, // 2957 nodeOperation
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                              // 2958 nodeOperation
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2960, Set: 50}}},                  // 2959 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2961, Set: 30}}},                  // 2960 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2963, Callee: 347}}},                // 2961 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2964, Callee: 172}}},                // 2962 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2962}, {Kind: Step, Target: 2964}}}, // 2963 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2984}}},                             // 2964 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2966, Set: 52}}},                  // 2965 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2967, Set: 30}}},                  // 2966 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2984, Callee: 347}}},                // 2967 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2969, Set: 2}}},                   // 2968 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2970, Set: 30}}},                  // 2969 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2975, Callee: 347}}},                // 2970 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2972, Set: 16}}},                  // 2971 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2976, Callee: 172}}},                // 2972 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2974, Set: 52}}},                  // 2973 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2976, Set: 180}}},                 // 2974 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2971}, {Kind: Step, Target: 2973}}}, // 2975 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2984}}},                             // 2976 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2978, Set: 16}}},                  // 2977 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2984, Callee: 170}}},                // 2978 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2980, Set: 52}}},                  // 2979 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2984, Set: 250}}},                 // 2980 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2982, Set: 16}}},                  // 2981 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2984, Callee: 151}}},                // 2982 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2959}, {Kind: Step, Target: 2965}, {Kind: Step, Target: 2968}, {Kind: Step, Target: 2977}, {Kind: Step, Target: 2979}, {Kind: Step, Target: 2981}}}, // 2983 inputOperation
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 2984 inputOperation
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2986, Set: 161}}},                                             // 2985 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2987, Callee: 332}}},                                            // 2986 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2988, Set: 30}}},                                              // 2987 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2990, Callee: 168}}},                                            // 2988 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2991, Callee: 171}}},                                            // 2989 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2989}, {Kind: Step, Target: 2991}}},                             // 2990 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2993}}},                                                         // 2991 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2994, Callee: 210}}},                                            // 2992 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2992}, {Kind: Step, Target: 2994}}},                             // 2993 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2996}}},                                                         // 2994 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2997, Callee: 173}}},                                            // 2995 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2995}, {Kind: Step, Target: 2997}}},                             // 2996 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3001}}},                                                         // 2997 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3000, Callee: 174}}},                                            // 2998 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2998}}},                                                         // 2999 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3003}}},                                                         // 3000 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2999}, {Kind: Step, Target: 3002}}},                             // 3001 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3005}}},                                                         // 3002 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3001}}},                                                         // 3003 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3006, Callee: 193}}},                                            // 3004 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3004}}},                                                         // 3005 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3007}}},                                                         // 3006 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3005}, {Kind: Step, Target: 3008}}},                             // 3007 createJunction
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 3008 createJunction
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3010, Set: 280}}},                                             // 3009 unnest
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3015, Callee: 211}}},                                            // 3010 unnest
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3012, Set: 41}}},                                              // 3011 unnest
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3014, Callee: 211}}},                                            // 3012 unnest
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3011}}},                                                         // 3013 unnest
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3017}}},                                                         // 3014 unnest
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3013}, {Kind: Step, Target: 3016}}},                             // 3015 unnest
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 3016 unnest
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3015}}},                                                         // 3017 unnest
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3021, Callee: 335}}},                                            // 3018 unnestedList
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3020, Set: 80}}},                                              // 3019 unnestedList
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3022, Callee: 334}}},                                            // 3020 unnestedList
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3019}, {Kind: Step, Target: 3022}}},                             // 3021 unnestedList
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 3022 unnestedList
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3024, Set: 162}}},                                             // 3023 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3025, Callee: 332}}},                                            // 3024 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3026, Set: 30}}},                                              // 3025 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3028, Callee: 168}}},                                            // 3026 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3029, Callee: 171}}},                                            // 3027 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3027}, {Kind: Step, Target: 3029}}},                             // 3028 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3030}}},                                                         // 3029 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3031, Callee: 213}}},                                            // 3030 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3033, Callee: 214}}},                                            // 3031 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3034, Callee: 173}}},                                            // 3032 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3032}, {Kind: Step, Target: 3034}}},                             // 3033 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3038}}},                                                         // 3034 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3037, Callee: 174}}},                                            // 3035 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3035}}},                                                         // 3036 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3040}}},                                                         // 3037 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3036}, {Kind: Step, Target: 3039}}},                             // 3038 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3042}}},                                                         // 3039 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3038}}},                                                         // 3040 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3043, Callee: 193}}},                                            // 3041 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3041}}},                                                         // 3042 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3044}}},                                                         // 3043 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3042}, {Kind: Step, Target: 3045}}},                             // 3044 createDeduplicator
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 3045 createDeduplicator
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3047, Set: 281}}},                                             // 3046 deduplicateOn
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3048, Set: 32}}},                                              // 3047 deduplicateOn
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3053, Callee: 129}}},                                            // 3048 deduplicateOn
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3050, Set: 41}}},                                              // 3049 deduplicateOn
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3052, Callee: 129}}},                                            // 3050 deduplicateOn
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3049}}},                                                         // 3051 deduplicateOn
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3055}}},                                                         // 3052 deduplicateOn
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3051}, {Kind: Step, Target: 3054}}},                             // 3053 deduplicateOn
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 3054 deduplicateOn
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3053}}},                                                         // 3055 deduplicateOn
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3057, Set: 77}}},                                              // 3056 maxTime
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3058, Set: 21}}},                                              // 3057 maxTime
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3059, Callee: 154}}},                                            // 3058 maxTime
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3059 maxTime
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3061, Set: 166}}},                                             // 3060 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3062, Callee: 332}}},                                            // 3061 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3063, Set: 30}}},                                              // 3062 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3065, Callee: 168}}},                                            // 3063 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3066, Callee: 171}}},                                            // 3064 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3064}, {Kind: Step, Target: 3066}}},                             // 3065 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3067}}},                                                         // 3066 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3068, Callee: 216}}},                                            // 3067 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3070, Callee: 214}}},                                            // 3068 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3071, Callee: 173}}},                                            // 3069 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3069}, {Kind: Step, Target: 3071}}},                             // 3070 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3075}}},                                                         // 3071 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3074, Callee: 174}}},                                            // 3072 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3072}}},                                                         // 3073 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3077}}},                                                         // 3074 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3073}, {Kind: Step, Target: 3076}}},                             // 3075 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3079}}},                                                         // 3076 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3075}}},                                                         // 3077 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3080, Callee: 193}}},                                            // 3078 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3078}}},                                                         // 3079 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3081}}},                                                         // 3080 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3079}, {Kind: Step, Target: 3082}}},                             // 3081 createReorderer
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3082 createReorderer
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3084, Set: 124}}},                                             // 3083 orderBy
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3089, Callee: 129}}},                                            // 3084 orderBy
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3086, Set: 41}}},                                              // 3085 orderBy
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3088, Callee: 129}}},                                            // 3086 orderBy
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3085}}},                                                         // 3087 orderBy
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3091}}},                                                         // 3088 orderBy
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3087}, {Kind: Step, Target: 3090}}},                             // 3089 orderBy
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3090 orderBy
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3089}}},                                                         // 3091 orderBy
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3099, Callee: 207}}},                                            // 3092 processorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3094, Set: 16}}},                                              // 3093 processorOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3099, Callee: 173}}},                                            // 3094 processorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3096, Set: 278}}},                                             // 3095 processorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3097, Set: 279}}},                                             // 3096 processorOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3099, Callee: 201}}},                                            // 3097 processorOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3092}, {Kind: Step, Target: 3093}, {Kind: Step, Target: 3095}}}, // 3098 processorOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 3099 processorOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3101, Set: 161}}},                                             // 3100 alterJunction
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3102, Callee: 350}}},                                            // 3101 alterJunction
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3107, Callee: 217}}},                                            // 3102 alterJunction
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3104, Set: 41}}},                                              // 3103 alterJunction
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3106, Callee: 217}}},                                            // 3104 alterJunction
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3103}}},                                                         // 3105 alterJunction
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3109}}},                                                         // 3106 alterJunction
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3105}, {Kind: Step, Target: 3108}}},                             // 3107 alterJunction
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 3108 alterJunction
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3107}}},                                                         // 3109 alterJunction
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3111, Set: 162}}},                                             // 3110 alterDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3112, Callee: 351}}},                                            // 3111 alterDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3117, Callee: 220}}},                                            // 3112 alterDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3114, Set: 41}}},                                              // 3113 alterDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3116, Callee: 220}}},                                            // 3114 alterDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3113}}},                                                         // 3115 alterDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3119}}},                                                         // 3116 alterDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3115}, {Kind: Step, Target: 3118}}},                             // 3117 alterDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3118 alterDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3117}}},                                                         // 3119 alterDeduplicator
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3126, Callee: 217}}},                                            // 3120 deduplicatorOperation
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3122, Set: 16}}},                                              // 3121 deduplicatorOperation
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3126, Callee: 213}}},                                            // 3122 deduplicatorOperation
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3124, Set: 16}}},                                              // 3123 deduplicatorOperation
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3126, Callee: 214}}},                                            // 3124 deduplicatorOperation
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3120}, {Kind: Step, Target: 3121}, {Kind: Step, Target: 3123}}}, // 3125 deduplicatorOperation
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3126 deduplicatorOperation
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3128, Set: 166}}},                                             // 3127 alterReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3129, Callee: 352}}},                                            // 3128 alterReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3134, Callee: 222}}},                                            // 3129 alterReorderer
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3131, Set: 41}}},                                              // 3130 alterReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3133, Callee: 222}}},                                            // 3131 alterReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3130}}},                                                         // 3132 alterReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3136}}},                                                         // 3133 alterReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3132}, {Kind: Step, Target: 3135}}},                             // 3134 alterReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3135 alterReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3134}}},                                                         // 3136 alterReorderer
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3143, Callee: 217}}},                                            // 3137 reordererOperation
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3139, Set: 16}}},                                              // 3138 reordererOperation
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3143, Callee: 216}}},                                            // 3139 reordererOperation
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3141, Set: 16}}},                                              // 3140 reordererOperation
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3143, Callee: 214}}},                                            // 3141 reordererOperation
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3137}, {Kind: Step, Target: 3138}, {Kind: Step, Target: 3140}}}, // 3142 reordererOperation
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3143 reordererOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3145, Set: 163}}},                                             // 3144 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3146, Set: 91}}},                                              // 3145 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3147, Callee: 332}}},                                            // 3146 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3148, Set: 30}}},                                              // 3147 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3150, Callee: 168}}},                                            // 3148 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3151, Callee: 171}}},                                            // 3149 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3149}, {Kind: Step, Target: 3151}}},                             // 3150 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3152}}},                                                         // 3151 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3154, Callee: 224}}},                                            // 3152 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3155, Callee: 173}}},                                            // 3153 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3153}, {Kind: Step, Target: 3155}}},                             // 3154 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3159}}},                                                         // 3155 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3158, Callee: 174}}},                                            // 3156 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3156}}},                                                         // 3157 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3161}}},                                                         // 3158 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3157}, {Kind: Step, Target: 3160}}},                             // 3159 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3163}}},                                                         // 3160 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3159}}},                                                         // 3161 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3164, Callee: 199}}},                                            // 3162 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3162}}},                                                         // 3163 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3165}}},                                                         // 3164 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3163}, {Kind: Step, Target: 3166}}},                             // 3165 createWindow
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3166 createWindow
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3168, Set: 282}}},                                             // 3167 windowExtent
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3169, Callee: 228}}},                                            // 3168 windowExtent
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3170, Set: 283}}},                                             // 3169 windowExtent
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3172, Callee: 228}}},                                            // 3170 windowExtent
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3173, Callee: 225}}},                                            // 3171 windowExtent
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3171}, {Kind: Step, Target: 3173}}},                             // 3172 windowExtent
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3173 windowExtent
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3176, Set: 284}}},                                             // 3174 windowAlignment
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3177, Callee: 226}}},                                            // 3175 windowAlignment
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3175}, {Kind: Step, Target: 3177}}},                             // 3176 windowAlignment
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3179}}},                                                         // 3177 windowAlignment
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3180, Callee: 227}}},                                            // 3178 windowAlignment
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3178}, {Kind: Step, Target: 3180}}},                             // 3179 windowAlignment
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3180 windowAlignment
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3182, Set: 285}}},                                             // 3181 windowOffset
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3183, Callee: 154}}},                                            // 3182 windowOffset
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3183 windowOffset
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3185, Set: 286}}},                                             // 3184 windowLateness
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3186, Callee: 154}}},                                            // 3185 windowLateness
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3186 windowLateness
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3189, Callee: 229}}},                                            // 3187 windowBounds
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3190, Callee: 230}}},                                            // 3188 windowBounds
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3188}, {Kind: Step, Target: 3190}}},                             // 3189 windowBounds
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3196}}},                                                         // 3190 windowBounds
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3193, Callee: 230}}},                                            // 3191 windowBounds
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3194, Callee: 229}}},                                            // 3192 windowBounds
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3192}, {Kind: Step, Target: 3194}}},                             // 3193 windowBounds
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3196}}},                                                         // 3194 windowBounds
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3187}, {Kind: Step, Target: 3191}}},                             // 3195 windowBounds
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3196 windowBounds
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3198, Callee: 153}}},                                            // 3197 messageBound
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3199, Set: 287}}},                                             // 3198 messageBound
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3199 messageBound
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3201, Callee: 154}}},                                            // 3200 durationBound
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3202, Set: 288}}},                                             // 3201 durationBound
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3202 durationBound
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3204, Set: 167}}},                                             // 3203 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3205, Callee: 332}}},                                            // 3204 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3206, Set: 289}}},                                             // 3205 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3207, Set: 30}}},                                              // 3206 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3208, Callee: 168}}},                                            // 3207 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3209, Set: 290}}},                                             // 3208 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3210, Set: 30}}},                                              // 3209 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3211, Callee: 168}}},                                            // 3210 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3212, Set: 291}}},                                             // 3211 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3213, Callee: 172}}},                                            // 3212 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3214, Set: 292}}},                                             // 3213 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3215, Set: 293}}},                                             // 3214 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3216, Callee: 214}}},                                            // 3215 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3217, Set: 32}}},                                              // 3216 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3218, Set: 294}}},                                             // 3217 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3219, Set: 105}}},                                             // 3218 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3220, Callee: 232}}},                                            // 3219 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3221, Set: 41}}},                                              // 3220 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3223, Callee: 232}}},                                            // 3221 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3224, Callee: 173}}},                                            // 3222 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3222}, {Kind: Step, Target: 3224}}},                             // 3223 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3228}}},                                                         // 3224 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3227, Callee: 174}}},                                            // 3225 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3225}}},                                                         // 3226 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3230}}},                                                         // 3227 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3226}, {Kind: Step, Target: 3229}}},                             // 3228 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3232}}},                                                         // 3229 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3228}}},                                                         // 3230 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3233, Callee: 198}}},                                            // 3231 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3231}}},                                                         // 3232 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3234}}},                                                         // 3233 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3232}, {Kind: Step, Target: 3235}}},                             // 3234 createCorrelator
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3235 createCorrelator
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3241, Set: 52}}},                                              // 3236 timeoutAction
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3238, Set: 110}}},                                             // 3237 timeoutAction
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3239, Set: 28}}},                                              // 3238 timeoutAction
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3241, Callee: 347}}},                                            // 3239 timeoutAction
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3236}, {Kind: Step, Target: 3237}}},                             // 3240 timeoutAction
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3241 timeoutAction
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3243, Set: 89}}},                                              // 3242 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3244, Callee: 332}}},                                            // 3243 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3245, Set: 30}}},                                              // 3244 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3247, Callee: 168}}},                                            // 3245 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3248, Callee: 171}}},                                            // 3246 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3246}, {Kind: Step, Target: 3248}}},                             // 3247 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3249}}},                                                         // 3248 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3250, Set: 70}}},                                              // 3249 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3251, Callee: 160}}},                                            // 3250 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3252, Set: 295}}},                                             // 3251 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3253, Set: 20}}},                                              // 3252 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3254, Set: 296}}},                                             // 3253 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3255, Set: 248}}},                                             // 3254 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3260, Callee: 234}}},                                            // 3255 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3257, Set: 41}}},                                              // 3256 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3259, Callee: 234}}},                                            // 3257 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3256}}},                                                         // 3258 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3262}}},                                                         // 3259 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3258}, {Kind: Step, Target: 3261}}},                             // 3260 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3264}}},                                                         // 3261 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3260}}},                                                         // 3262 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3265, Set: 41}}},                                              // 3263 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3263}, {Kind: Step, Target: 3265}}},                             // 3264 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3266}}},                                                         // 3265 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3267, Set: 249}}},                                             // 3266 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3268, Set: 297}}},                                             // 3267 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3269, Set: 39}}},                                              // 3268 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3270, Set: 248}}},                                             // 3269 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3275, Callee: 235}}},                                            // 3270 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3272, Set: 41}}},                                              // 3271 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3274, Callee: 235}}},                                            // 3272 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3271}}},                                                         // 3273 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3277}}},                                                         // 3274 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3273}, {Kind: Step, Target: 3276}}},                             // 3275 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3279}}},                                                         // 3276 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3275}}},                                                         // 3277 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3280, Set: 41}}},                                              // 3278 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3278}, {Kind: Step, Target: 3280}}},                             // 3279 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3281}}},                                                         // 3280 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3283, Set: 249}}},                                             // 3281 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3284, Callee: 173}}},                                            // 3282 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3282}, {Kind: Step, Target: 3284}}},                             // 3283 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3288}}},                                                         // 3284 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3287, Callee: 174}}},                                            // 3285 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3285}}},                                                         // 3286 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3290}}},                                                         // 3287 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3286}, {Kind: Step, Target: 3289}}},                             // 3288 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3292}}},                                                         // 3289 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3288}}},                                                         // 3290 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3293, Callee: 193}}},                                            // 3291 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3291}}},                                                         // 3292 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3294}}},                                                         // 3293 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3292}, {Kind: Step, Target: 3295}}},                             // 3294 createInferencer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3295 createInferencer
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3297, Callee: 235}}},                                            // 3296 tensorInput
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3298, Set: 181}}},                                             // 3297 tensorInput
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3299, Callee: 129}}},                                            // 3298 tensorInput
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3299 tensorInput
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3301, Set: 20}}},                                              // 3300 tensorDeclaration
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3302, Set: 298}}},                                             // 3301 tensorDeclaration
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3303, Set: 299}}},                                             // 3302 tensorDeclaration
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3304, Set: 46}}},                                              // 3303 tensorDeclaration
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3305, Set: 300}}},                                             // 3304 tensorDeclaration
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3306, Set: 47}}},                                              // 3305 tensorDeclaration
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3315, Set: 227}}},                                             // 3306 tensorDeclaration
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3312, Callee: 236}}},                                            // 3307 tensorDeclaration
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3309, Set: 41}}},                                              // 3308 tensorDeclaration
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3311, Callee: 236}}},                                            // 3309 tensorDeclaration
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3308}}},                                                         // 3310 tensorDeclaration
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3314}}},                                                         // 3311 tensorDeclaration
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3310}, {Kind: Step, Target: 3313}}},                             // 3312 tensorDeclaration
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3316}}},                                                         // 3313 tensorDeclaration
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3312}}},                                                         // 3314 tensorDeclaration
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3307}, {Kind: Step, Target: 3316}}},                             // 3315 tensorDeclaration
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3317}}},                                                         // 3316 tensorDeclaration
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3318, Set: 228}}},                                             // 3317 tensorDeclaration
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3318 tensorDeclaration
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3323, Callee: 34}}},                                             // 3319 tensorDimension
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3323, Set: 301}}},                                             // 3320 tensorDimension
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3323, Set: 157}}},                                             // 3321 tensorDimension
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3319}, {Kind: Step, Target: 3320}, {Kind: Step, Target: 3321}}}, // 3322 tensorDimension
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3323 tensorDimension
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3325, Set: 90}}},                                              // 3324 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3326, Set: 91}}},                                              // 3325 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3327, Callee: 332}}},                                            // 3326 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3328, Set: 30}}},                                              // 3327 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3330, Callee: 168}}},                                            // 3328 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3331, Callee: 171}}},                                            // 3329 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3329}, {Kind: Step, Target: 3331}}},                             // 3330 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3332}}},                                                         // 3331 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3333, Set: 70}}},                                              // 3332 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3334, Callee: 160}}},                                            // 3333 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3335, Set: 295}}},                                             // 3334 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3336, Set: 20}}},                                              // 3335 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3337, Set: 77}}},                                              // 3336 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3338, Set: 78}}},                                              // 3337 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3339, Callee: 152}}},                                            // 3338 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3340, Set: 77}}},                                              // 3339 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3341, Set: 302}}},                                             // 3340 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 156}}},                                            // 3341 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3344, Callee: 173}}},                                            // 3342 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3342}, {Kind: Step, Target: 3344}}},                             // 3343 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3348}}},                                                         // 3344 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3347, Callee: 174}}},                                            // 3345 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3345}}},                                                         // 3346 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3350}}},                                                         // 3347 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3346}, {Kind: Step, Target: 3349}}},                             // 3348 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3352}}},                                                         // 3349 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3348}}},                                                         // 3350 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3353, Callee: 200}}},                                            // 3351 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3351}}},                                                         // 3352 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3354}}},                                                         // 3353 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3352}, {Kind: Step, Target: 3355}}},                             // 3354 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3360}}},                                                         // 3355 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3357, Set: 32}}},                                              // 3356 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3358, Set: 303}}},                                             // 3357 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3359, Set: 122}}},                                             // 3358 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3361, Set: 304}}},                                             // 3359 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3356}, {Kind: Step, Target: 3361}}},                             // 3360 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3366}}},                                                         // 3361 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3363, Set: 32}}},                                              // 3362 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3364, Set: 305}}},                                             // 3363 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3365, Set: 272}}},                                             // 3364 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3367, Set: 276}}},                                             // 3365 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3362}, {Kind: Step, Target: 3367}}},                             // 3366 createWasm
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3367 createWasm
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3369, Set: 304}}},                                             // 3368 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3370, Set: 90}}},                                              // 3369 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3371, Set: 91}}},                                              // 3370 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3372, Callee: 356}}},                                            // 3371 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3376, Set: 122}}},                                             // 3372 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3374, Set: 37}}},                                              // 3373 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3375, Set: 4}}},                                               // 3374 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3377, Callee: 363}}},                                            // 3375 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3373}, {Kind: Step, Target: 3377}}},                             // 3376 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3378}}},                                                         // 3377 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3395, Set: 38}}},                                              // 3378 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3396, Set: 254}}},                                             // 3379 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3381, Set: 259}}},                                             // 3380 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3396, Set: 306}}},                                             // 3381 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3383, Set: 114}}},                                             // 3382 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3384, Set: 307}}},                                             // 3383 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3385, Set: 248}}},                                             // 3384 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3390, Callee: 239}}},                                            // 3385 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3387, Set: 41}}},                                              // 3386 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3389, Callee: 239}}},                                            // 3387 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3386}}},                                                         // 3388 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3392}}},                                                         // 3389 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3388}, {Kind: Step, Target: 3391}}},                             // 3390 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3393}}},                                                         // 3391 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3390}}},                                                         // 3392 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3394, Set: 249}}},                                             // 3393 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3396}}},                                                         // 3394 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3379}, {Kind: Step, Target: 3380}, {Kind: Step, Target: 3382}}}, // 3395 resetWasm
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3396 resetWasm
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3398, Callee: 335}}},                                            // 3397 branchValue
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3399, Set: 181}}},                                             // 3398 branchValue
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3400, Callee: 240}}},                                            // 3399 branchValue
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3400 branchValue
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3402, Set: 308}}},                                             // 3401 signedLiteral
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3405, Callee: 241}}},                                            // 3402 signedLiteral
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3405, Callee: 159}}},                                            // 3403 signedLiteral
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3401}, {Kind: Step, Target: 3403}}},                             // 3404 signedLiteral
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3405 signedLiteral
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3407, Set: 23}}},                                              // 3406 number
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3407 number
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3409, Set: 168}}},                                             // 3408 createGenerator
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3410, Callee: 332}}},                                            // 3409 createGenerator
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3411, Set: 70}}},                                              // 3410 createGenerator
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3412, Set: 121}}},                                             // 3411 createGenerator
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3413, Set: 122}}},                                             // 3412 createGenerator
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3414, Callee: 347}}},                                            // 3413 createGenerator
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3415, Set: 265}}},                                             // 3414 createGenerator
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3417, Callee: 154}}},                                            // 3415 createGenerator
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3418, Callee: 173}}},                                            // 3416 createGenerator
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3416}, {Kind: Step, Target: 3418}}},                             // 3417 createGenerator
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3420}}},                                                         // 3418 createGenerator
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3421, Callee: 198}}},                                            // 3419 createGenerator
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3419}}},                                                         // 3420 createGenerator
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3422}}},                                                         // 3421 createGenerator
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3420}, {Kind: Step, Target: 3423}}},                             // 3422 createGenerator
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                          // 3423 createGenerator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3425, Set: 168}}},                                             // 3424 alterGenerator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3426, Callee: 357}}},                                            // 3425 alterGenerator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3431, Callee: 244}}},                                            // 3426 alterGenerator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3428, Set: 41}}},                                              // 3427 alterGenerator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3430, Callee: 244}}},                                            // 3428 alterGenerator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3427}}},                                                         // 3429 alterGenerator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3433}}},                                                         // 3430 alterGenerator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3429}, {Kind: Step, Target: 3432}}},                             // 3431 alterGenerator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                          // 3432 alterGenerator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3431}}},                                                         // 3433 alterGenerator
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3435, Set: 16}}},                                              // 3434 generatorOperation
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3436, Set: 121}}},                                             // 3435 generatorOperation
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3437, Set: 122}}},                                             // 3436 generatorOperation
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3451, Callee: 347}}},                                            // 3437 generatorOperation
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3439, Set: 16}}},                                              // 3438 generatorOperation
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3440, Set: 265}}},                                             // 3439 generatorOperation
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3451, Callee: 154}}},                                            // 3440 generatorOperation
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3442, Set: 16}}},                                              // 3441 generatorOperation
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3451, Callee: 173}}},                                            // 3442 generatorOperation
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3444, Set: 278}}},                                             // 3443 generatorOperation
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3445, Set: 279}}},                                             // 3444 generatorOperation
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3451, Callee: 203}}},                                            // 3445 generatorOperation
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3447, Set: 52}}},                                              // 3446 generatorOperation
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3448, Set: 279}}},                                             // 3447 generatorOperation
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3449, Set: 28}}},                                              // 3448 generatorOperation
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3451, Callee: 347}}},                                            // 3449 generatorOperation
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3434}, {Kind: Step, Target: 3438}, {Kind: Step, Target: 3441}, {Kind: Step, Target: 3443}, {Kind: Step, Target: 3446}}}, // 3450 generatorOperation
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                                                      // 3451 generatorOperation
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3454, Callee: 282}}},                                                                        // 3452 createIngestor
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3452}, {Kind: Step, Target: 3454}}},                                                         // 3453 createIngestor
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3455}}},                                                                                     // 3454 createIngestor
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3456, Set: 160}}},                                                                         // 3455 createIngestor
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3457, Callee: 332}}},                                                                        // 3456 createIngestor
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3458, Set: 30}}},                                                                          // 3457 createIngestor
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3460, Callee: 248}}},                                                                        // 3458 createIngestor
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3461, Callee: 252}}},                                                                        // 3459 createIngestor
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3459}, {Kind: Step, Target: 3461}}},                                                         // 3460 createIngestor
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3463}}},                                                                                     // 3461 createIngestor
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3464, Callee: 171}}},                                                                        // 3462 createIngestor
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3462}, {Kind: Step, Target: 3464}}},                                                         // 3463 createIngestor
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3466}}},                                                                                     // 3464 createIngestor
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3467, Callee: 195}}},                                                                        // 3465 createIngestor
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3465}}},                                                                                     // 3466 createIngestor
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3468}}},                                                                                     // 3467 createIngestor
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3466}, {Kind: Step, Target: 3469}}},                                                         // 3468 createIngestor
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3471}}},                                                                                     // 3469 createIngestor
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3472, Callee: 246}}},                                                                        // 3470 createIngestor
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3470}, {Kind: Step, Target: 3472}}},                                                         // 3471 createIngestor
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                                                      // 3472 createIngestor
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3474, Set: 32}}},                                                                          // 3473 ingestError
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3475, Set: 275}}},                                                                         // 3474 ingestError
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3479, Set: 272}}},                                                                         // 3475 ingestError
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3480, Set: 273}}},                                                                         // 3476 ingestError
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3480, Set: 274}}},                                                                         // 3477 ingestError
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3480, Callee: 247}}},                                                                        // 3478 ingestError
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3476}, {Kind: Step, Target: 3477}, {Kind: Step, Target: 3478}}},                             // 3479 ingestError
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                                                      // 3480 ingestError
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3482, Set: 110}}},                                                                         // 3481 generalRoute
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3483, Set: 28}}},                                                                          // 3482 generalRoute
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3493, Callee: 347}}},                                                                        // 3483 generalRoute
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3485, Set: 16}}},                                                                          // 3484 generalRoute
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3490, Callee: 191}}},                                                                        // 3485 generalRoute
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3487, Set: 41}}},                                                                          // 3486 generalRoute
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3489, Callee: 191}}},                                                                        // 3487 generalRoute
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3486}}},                                                                                     // 3488 generalRoute
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3492}}},                                                                                     // 3489 generalRoute
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3488}, {Kind: Step, Target: 3491}}},                                                         // 3490 generalRoute
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3494}}},                                                                                     // 3491 generalRoute
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3490}}},                                                                                     // 3492 generalRoute
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3484}, {Kind: Step, Target: 3494}}},                                                         // 3493 generalRoute
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                                                      // 3494 generalRoute
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3498, Callee: 253}}},                                                                        // 3495 ingestOrigin
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3498, Callee: 259}}},                                                                        // 3496 ingestOrigin
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3495}, {Kind: Step, Target: 3496}}},                                                         // 3497 ingestOrigin
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3500}}},                                                                                     // 3498 ingestOrigin
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3501, Callee: 280}}},                                                                        // 3499 ingestOrigin
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3499}, {Kind: Step, Target: 3501}}},                                                         // 3500 ingestOrigin
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3502}}},                                                                                     // 3501 ingestOrigin
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3503, Callee: 249}}},                                                                        // 3502 ingestOrigin
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3509}}},                                                                                     // 3503 ingestOrigin
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3506, Callee: 271}}},                                                                        // 3504 ingestOrigin
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3507, Callee: 280}}},                                                                        // 3505 ingestOrigin
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3505}, {Kind: Step, Target: 3507}}},                                                         // 3506 ingestOrigin
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3509}}},                                                                                     // 3507 ingestOrigin
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3497}, {Kind: Step, Target: 3504}}},                                                         // 3508 ingestOrigin
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                                                      // 3509 ingestOrigin
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3531, Set: 309}}},                                                                         // 3510 decoding
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3512, Set: 70}}},                                                                          // 3511 decoding
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3532, Callee: 340}}},                                                                        // 3512 decoding
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3515, Set: 65}}},                                                                          // 3513 decoding
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3516, Set: 310}}},                                                                         // 3514 decoding
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3514}, {Kind: Step, Target: 3516}}},                                                         // 3515 decoding
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3517}}},                                                                                     // 3516 decoding
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3518, Set: 40}}},                                                                          // 3517 decoding
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3523, Callee: 250}}},                                                                        // 3518 decoding
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3520, Set: 41}}},                                                                          // 3519 decoding
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3522, Callee: 250}}},                                                                        // 3520 decoding
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3519}}},                                                                                     // 3521 decoding
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3525}}},                                                                                     // 3522 decoding
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3521}, {Kind: Step, Target: 3524}}},                                                         // 3523 decoding
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3527}}},                                                                                     // 3524 decoding
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3523}}},                                                                                     // 3525 decoding
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3528, Set: 41}}},                                                                          // 3526 decoding
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3526}, {Kind: Step, Target: 3528}}},                                                         // 3527 decoding
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3529}}},                                                                                     // 3528 decoding
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3530, Set: 42}}},                                                                          // 3529 decoding
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3532}}},                                                                                     // 3530 decoding
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3511}, {Kind: Step, Target: 3513}}},                                                         // 3531 decoding
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                                                      // 3532 decoding
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3534, Callee: 334}}},                                                                        // 3533 decodedField
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3538, Callee: 32}}},                                                                         // 3534 decodedField
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3537, Callee: 251}}},                                                                        // 3535 decodedField
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3535}}},                                                                                     // 3536 decodedField
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3540}}},                                                                                     // 3537 decodedField
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3536}, {Kind: Step, Target: 3539}}},                                                         // 3538 decodedField
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                                                      // 3539 decodedField
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3538}}},                                                                                     // 3540 decodedField
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3547, Set: 43}}},                                                                          // 3541 fieldOption
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3547, Set: 44}}},                                                                          // 3542 fieldOption
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3547, Callee: 42}}},                                                                         // 3543 fieldOption
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3545, Set: 80}}},                                                                          // 3544 fieldOption
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3547, Set: 81}}},                                                                          // 3545 fieldOption
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3541}, {Kind: Step, Target: 3542}, {Kind: Step, Target: 3543}, {Kind: Step, Target: 3544}}}, // 3546 fieldOption
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                                                      // 3547 fieldOption
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3552, Set: 125}}},                                                                         // 3548 timestamp
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3553, Set: 19}}},                                                                          // 3549 timestamp
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3551, Set: 18}}},                                                                          // 3550 timestamp
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3553, Callee: 335}}},                                                                        // 3551 timestamp
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3549}, {Kind: Step, Target: 3550}}},                                                         // 3552 timestamp
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                                                      // 3553 timestamp
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3568, Callee: 254}}},                                                                        // 3554 ingestSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3568, Callee: 257}}},                                                                        // 3555 ingestSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3568, Callee: 258}}},                                                                        // 3556 ingestSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3568, Callee: 261}}},                                                                        // 3557 ingestSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3568, Callee: 262}}},                                                                        // 3558 ingestSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3568, Callee: 263}}},                                                                        // 3559 ingestSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3568, Callee: 264}}},                                                                        // 3560 ingestSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3568, Callee: 265}}},                                                                        // 3561 ingestSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3568, Callee: 266}}},                                                                        // 3562 ingestSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3568, Callee: 267}}},                                                                        // 3563 ingestSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3568, Callee: 268}}},                                                                        // 3564 ingestSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3568, Callee: 269}}},                                                                        // 3565 ingestSource
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3568, Callee: 270}}},                                                                        // 3566 ingestSource
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3554}, {Kind: Step, Target: 3555}, {Kind: Step, Target: 3556}, {Kind: Step, Target: 3557}, {Kind: Step, Target: 3558}, {Kind: Step, Target: 3559}, {Kind: Step, Target: 3560}, {Kind: Step, Target: 3561}, {Kind: Step, Target: 3562}, {Kind: Step, Target: 3563}, {Kind: Step, Target: 3564}, {Kind: Step, Target: 3565}, {Kind: Step, Target: 3566}}}, // 3567 ingestSource
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                                                      // 3568 ingestSource
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3570, Set: 126}}},                                                                         // 3569 kafkaSource
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3571, Callee: 342}}},                                                                        // 3570 kafkaSource
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3572, Set: 311}}},                                                                         // 3571 kafkaSource
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3573, Callee: 158}}},                                                                        // 3572 kafkaSource
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3574, Set: 285}}},                                                                         // 3573 kafkaSource
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3575, Set: 124}}},                                                                         // 3574 kafkaSource
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3577, Callee: 256}}},                                                                        // 3575 kafkaSource
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3578, Callee: 272}}},                                                                        // 3576 kafkaSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3576}, {Kind: Step, Target: 3578}}},                                                         // 3577 kafkaSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3580}}},                                                                                     // 3578 kafkaSource
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3581, Callee: 255}}},                                                                        // 3579 kafkaSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3579}, {Kind: Step, Target: 3581}}},                                                         // 3580 kafkaSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3584}}},                                                                                     // 3581 kafkaSource
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3583, Set: 60}}},                                                                          // 3582 kafkaSource
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3585, Callee: 273}}},                                                                        // 3583 kafkaSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3582}, {Kind: Step, Target: 3585}}},                                                         // 3584 kafkaSource
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                                                      // 3585 kafkaSource
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3587, Set: 32}}},                                                                          // 3586 tombstoneRule
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3588, Set: 312}}},                                                                         // 3587 tombstoneRule
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3589, Set: 313}}},                                                                         // 3588 tombstoneRule
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                                                      // 3589 tombstoneRule
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3591, Set: 314}}},                                                                         // 3590 kafkaOffset
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3592, Set: 315}}},                                                                         // 3591 kafkaOffset
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3595, Callee: 158}}},                                                                        // 3592 kafkaOffset
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3595, Set: 4}}},                                                                           // 3593 kafkaOffset
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3590}, {Kind: Step, Target: 3593}}},                                                         // 3594 kafkaOffset
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                                                      // 3595 kafkaOffset
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3597, Set: 127}}},                                                                         // 3596 natsSource
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3598, Callee: 342}}},                                                                        // 3597 natsSource
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3599, Set: 316}}},                                                                         // 3598 natsSource
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3600, Callee: 158}}},                                                                        // 3599 natsSource
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3601, Set: 317}}},                                                                         // 3600 natsSource
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3602, Set: 315}}},                                                                         // 3601 natsSource
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3604, Callee: 158}}},                                                                        // 3602 natsSource
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3605, Callee: 272}}},                                                                        // 3603 natsSource
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3603}, {Kind: Step, Target: 3605}}},                                                         // 3604 natsSource
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3608}}},                                                                                     // 3605 natsSource
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3607, Set: 60}}},                                                                          // 3606 natsSource
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3609, Callee: 279}}},                                                                        // 3607 natsSource
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3606}, {Kind: Step, Target: 3609}}},                                                         // 3608 natsSource
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                                                      // 3609 natsSource
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3611, Set: 96}}},                                                                          // 3610 endpointSource
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3614, Callee: 344}}},                                                                        // 3611 endpointSource
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3613, Set: 60}}},                                                                          // 3612 endpointSource
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3615, Callee: 260}}},                                                                        // 3613 endpointSource
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3612}, {Kind: Step, Target: 3615}}},                                                         // 3614 endpointSource
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                                                      // 3615 endpointSource
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3617, Set: 96}}},                                                                          // 3616 pathSource
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3620, Callee: 71}}},                                                                         // 3617 pathSource
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3619, Set: 32}}},                                                                          // 3618 pathSource
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3621, Callee: 343}}},                                                                        // 3619 pathSource
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3618}, {Kind: Step, Target: 3621}}},                                                         // 3620 pathSource
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3623}}},                                                                                     // 3621 pathSource
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3624, Callee: 69}}},                                                                         // 3622 pathSource
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3622}, {Kind: Step, Target: 3624}}},                                                         // 3623 pathSource
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3627}}},                                                                                     // 3624 pathSource
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3626, Set: 60}}},                                                                          // 3625 pathSource
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3628, Callee: 260}}},                                                                        // 3626 pathSource
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3625}, {Kind: Step, Target: 3628}}},                                                         // 3627 pathSource
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                                                      // 3628 pathSource
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3638, Callee: 279}}},                                                                        // 3629 endpointMode
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3632, Set: 269}}},                                                                         // 3630 endpointMode
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3633, Callee: 189}}},                                                                        // 3631 endpointMode
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3631}, {Kind: Step, Target: 3633}}},                                                         // 3632 endpointMode
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3635}}},                                                                                     // 3633 endpointMode
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3636, Callee: 187}}},                                                                        // 3634 endpointMode
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3634}, {Kind: Step, Target: 3636}}},                                                         // 3635 endpointMode
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3638}}},                                                                                     // 3636 endpointMode
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3629}, {Kind: Step, Target: 3630}}},                                                         // 3637 endpointMode
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                                                      // 3638 endpointMode
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3640, Set: 98}}},                                                                          // 3639 httpSource
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3641, Callee: 342}}},                                                                        // 3640 httpSource
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3642, Set: 318}}},                                                                         // 3641 httpSource
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3643, Callee: 154}}},                                                                        // 3642 httpSource
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                                                      // 3643 httpSource
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3645, Set: 130}}},                                                                         // 3644 prometheusSource
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3646, Callee: 342}}},                                                                        // 3645 prometheusSource
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3647, Set: 319}}},                                                                         // 3646 prometheusSource
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3648, Set: 20}}},                                                                          // 3647 prometheusSource
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3649, Set: 318}}},                                                                         // 3648 prometheusSource
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3650, Callee: 154}}},                                                                        // 3649 prometheusSource
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                                                      // 3650 prometheusSource
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3652, Set: 128}}},                                                                         // 3651 pulsarSource
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3653, Callee: 342}}},                                                                        // 3652 pulsarSource
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3654, Set: 311}}},                                                                         // 3653 pulsarSource
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3655, Callee: 158}}},                                                                        // 3654 pulsarSource
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3656, Set: 155}}},                                                                         // 3655 pulsarSource
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3658, Callee: 158}}},                                                                        // 3656 pulsarSource
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3659, Callee: 272}}},                                                                        // 3657 pulsarSource
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3657}, {Kind: Step, Target: 3659}}},                                                         // 3658 pulsarSource
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3662}}},                                                                                     // 3659 pulsarSource
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3661, Set: 60}}},                                                                          // 3660 pulsarSource
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3663, Callee: 273}}},                                                                        // 3661 pulsarSource
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3660}, {Kind: Step, Target: 3663}}},                                                         // 3662 pulsarSource
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                                                      // 3663 pulsarSource
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3665, Set: 131}}},                                                                         // 3664 rabbitmqSource
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3666, Callee: 342}}},                                                                        // 3665 rabbitmqSource
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3667, Set: 317}}},                                                                         // 3666 rabbitmqSource
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3669, Callee: 158}}},                                                                        // 3667 rabbitmqSource
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3670, Callee: 272}}},                                                                        // 3668 rabbitmqSource
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3668}, {Kind: Step, Target: 3670}}},                                                         // 3669 rabbitmqSource
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3673}}},                                                                                     // 3670 rabbitmqSource
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3672, Set: 60}}},                                                                          // 3671 rabbitmqSource
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3674, Callee: 277}}},                                                                        // 3672 rabbitmqSource
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3671}, {Kind: Step, Target: 3674}}},                                                         // 3673 rabbitmqSource
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                                                      // 3674 rabbitmqSource
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3676, Set: 135}}},                                                                         // 3675 sqsSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3677, Callee: 342}}},                                                                        // 3676 sqsSource
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3678, Set: 317}}},                                                                         // 3677 sqsSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3680, Callee: 158}}},                                                                        // 3678 sqsSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3681, Callee: 272}}},                                                                        // 3679 sqsSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3679}, {Kind: Step, Target: 3681}}},                                                         // 3680 sqsSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3684}}},                                                                                     // 3681 sqsSource
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3683, Set: 60}}},                                                                          // 3682 sqsSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3685, Callee: 277}}},                                                                        // 3683 sqsSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3682}, {Kind: Step, Target: 3685}}},                                                         // 3684 sqsSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                                                      // 3685 sqsSource
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3687, Set: 132}}},                                                                         // 3686 redisSource
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3688, Set: 320}}},                                                                         // 3687 redisSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3689, Callee: 342}}},                                                                        // 3688 redisSource
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3690, Set: 321}}},                                                                         // 3689 redisSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3693, Callee: 158}}},                                                                        // 3690 redisSource
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3692, Set: 60}}},                                                                          // 3691 redisSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3694, Callee: 279}}},                                                                        // 3692 redisSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3691}, {Kind: Step, Target: 3694}}},                                                         // 3693 redisSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                                                      // 3694 redisSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3696, Set: 133}}},                                                                         // 3695 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3697, Callee: 342}}},                                                                        // 3696 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3698, Set: 311}}},                                                                         // 3697 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3700, Callee: 158}}},                                                                        // 3698 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3701, Callee: 272}}},                                                                        // 3699 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3699}, {Kind: Step, Target: 3701}}},                                                         // 3700 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3722}}},                                                                                     // 3701 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3703, Set: 322}}},                                                                         // 3702 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3705, Set: 323}}},                                                                         // 3703 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3702}, {Kind: Step, Target: 3705}}},                                                         // 3704 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3708}}},                                                                                     // 3705 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3707, Set: 324}}},                                                                         // 3706 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3709, Callee: 153}}},                                                                        // 3707 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3706}, {Kind: Step, Target: 3709}}},                                                         // 3708 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3712}}},                                                                                     // 3709 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3711, Set: 60}}},                                                                          // 3710 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3713, Callee: 274}}},                                                                        // 3711 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3710}, {Kind: Step, Target: 3713}}},                                                         // 3712 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3723}}},                                                                                     // 3713 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3715, Set: 322}}},                                                                         // 3714 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3718, Set: 325}}},                                                                         // 3715 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3717, Set: 324}}},                                                                         // 3716 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3719, Callee: 153}}},                                                                        // 3717 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3716}, {Kind: Step, Target: 3719}}},                                                         // 3718 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3720}}},                                                                                     // 3719 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3721, Set: 60}}},                                                                          // 3720 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3723, Callee: 274}}},                                                                        // 3721 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3704}, {Kind: Step, Target: 3714}}},                                                         // 3722 mqttSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                                                      // 3723 mqttSource
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3725, Set: 134}}},                                                                         // 3724 zeromqSource
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3728, Callee: 342}}},                                                                        // 3725 zeromqSource
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3727, Set: 60}}},                                                                          // 3726 zeromqSource
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3729, Callee: 279}}},                                                                        // 3727 zeromqSource
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3726}, {Kind: Step, Target: 3729}}},                                                         // 3728 zeromqSource
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                                                      // 3729 zeromqSource
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3731, Set: 99}}},                                                                          // 3730 websocketsSource
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3734, Callee: 342}}},                                                                        // 3731 websocketsSource
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3733, Set: 60}}},                                                                          // 3732 websocketsSource
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3735, Callee: 279}}},                                                                        // 3733 websocketsSource
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3732}, {Kind: Step, Target: 3735}}},                                                         // 3734 websocketsSource
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                                                      // 3735 websocketsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3737, Set: 72}}},                                                                          // 3736 syslogSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3740, Callee: 342}}},                                                                        // 3737 syslogSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3739, Set: 60}}},                                                                          // 3738 syslogSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3741, Callee: 279}}},                                                                        // 3739 syslogSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3738}, {Kind: Step, Target: 3741}}},                                                         // 3740 syslogSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                                                      // 3741 syslogSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3743, Set: 94}}},                                                                          // 3742 clientSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3744, Set: 39}}},                                                                          // 3743 clientSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3747, Callee: 336}}},                                                                        // 3744 clientSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3746, Set: 60}}},                                                                          // 3745 clientSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3748, Callee: 303}}},                                                                        // 3746 clientSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3745}, {Kind: Step, Target: 3748}}},                                                         // 3747 clientSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                                                      // 3748 clientSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3750, Set: 116}}},                                                                         // 3749 instances
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3751, Callee: 152}}},                                                                        // 3750 instances
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                                                      // 3751 instances
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3756, Callee: 275}}},                                                                        // 3752 logMode
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3756, Callee: 277}}},                                                                        // 3753 logMode
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3756, Callee: 278}}},                                                                        // 3754 logMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3752}, {Kind: Step, Target: 3753}, {Kind: Step, Target: 3754}}},                             // 3755 logMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                                                      // 3756 logMode
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3760, Callee: 273}}},                                                                        // 3757 mqttMode
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3760, Callee: 279}}},                                                                        // 3758 mqttMode
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3757}, {Kind: Step, Target: 3758}}},                                                         // 3759 mqttMode
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                                                      // 3760 mqttMode
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3763, Set: 269}}},                                                                         // 3761 ackParallel
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3764, Callee: 189}}},                                                                        // 3762 ackParallel
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3762}, {Kind: Step, Target: 3764}}},                                                         // 3763 ackParallel
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3766}}},                                                                                     // 3764 ackParallel
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3767, Callee: 276}}},                                                                        // 3765 ackParallel
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3765}, {Kind: Step, Target: 3767}}},                                                         // 3766 ackParallel
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3769}}},                                                                                     // 3767 ackParallel
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3770, Callee: 187}}},                                                                        // 3768 ackParallel
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3768}, {Kind: Step, Target: 3770}}},                                                         // 3769 ackParallel
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3772}}},                                                                                     // 3770 ackParallel
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3773, Callee: 186}}},                                                                        // 3771 ackParallel
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3771}, {Kind: Step, Target: 3773}}},                                                         // 3772 ackParallel
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                                                      // 3773 ackParallel
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3775, Set: 157}}},                                                                         // 3774 batchTimeout
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3776, Set: 105}}},                                                                         // 3775 batchTimeout
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3777, Callee: 154}}},                                                                        // 3776 batchTimeout
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                                                      // 3777 batchTimeout
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3779, Set: 269}}},                                                                         // 3778 ackSequential
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3781, Set: 270}}},                                                                         // 3779 ackSequential
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3782, Callee: 187}}},                                                                        // 3780 ackSequential
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3780}, {Kind: Step, Target: 3782}}},                                                         // 3781 ackSequential
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3784}}},                                                                                     // 3782 ackSequential
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3785, Callee: 186}}},                                                                        // 3783 ackSequential
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3783}, {Kind: Step, Target: 3785}}},                                                         // 3784 ackSequential
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                                                      // 3785 ackSequential
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3787, Set: 326}}},                                                                         // 3786 noAckParallel
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3788, Set: 271}}},                                                                         // 3787 noAckParallel
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                                                      // 3788 noAckParallel
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3790, Set: 326}}},                                                                         // 3789 noAckSequential
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3791, Set: 270}}},                                                                         // 3790 noAckSequential
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                                                      // 3791 noAckSequential
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3793, Set: 32}}},                                                                          // 3792 quiesce
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3794, Set: 327}}},                                                                         // 3793 quiesce
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3795, Callee: 281}}},                                                                        // 3794 quiesce
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                                                      // 3795 quiesce
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3813, Set: 328}}},                                                                         // 3796 quiesceMode
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3798, Set: 329}}},                                                                         // 3797 quiesceMode
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3799, Set: 77}}},                                                                          // 3798 quiesceMode
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3800, Set: 251}}},                                                                         // 3799 quiesceMode
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3805, Callee: 156}}},                                                                        // 3800 quiesceMode
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3802, Set: 32}}},                                                                          // 3801 quiesceMode
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3803, Set: 330}}},                                                                         // 3802 quiesceMode
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3804, Set: 52}}},                                                                          // 3803 quiesceMode
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3806, Set: 331}}},                                                                         // 3804 quiesceMode
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3801}, {Kind: Step, Target: 3806}}},                                                         // 3805 quiesceMode
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3813}}},                                                                                     // 3806 quiesceMode
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3813, Set: 52}}},                                                                          // 3807 quiesceMode
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3809, Set: 332}}},                                                                         // 3808 quiesceMode
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3810, Set: 267}}},                                                                         // 3809 quiesceMode
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3811, Set: 333}}},                                                                         // 3810 quiesceMode
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3813, Callee: 154}}},                                                                        // 3811 quiesceMode
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3796}, {Kind: Step, Target: 3797}, {Kind: Step, Target: 3807}, {Kind: Step, Target: 3808}}}, // 3812 quiesceMode
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                                                      // 3813 quiesceMode
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3815, Set: 334}}},                                                                         // 3814 ingestorEntity
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3834, Set: 311}}},                                                                         // 3815 ingestorEntity
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3817, Set: 335}}},                                                                         // 3816 ingestorEntity
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3834, Set: 317}}},                                                                         // 3817 ingestorEntity
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3819, Set: 132}}},                                                                         // 3818 ingestorEntity
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3834, Set: 321}}},                                                                         // 3819 ingestorEntity
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3821, Set: 127}}},                                                                         // 3820 ingestorEntity
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3834, Set: 316}}},                                                                         // 3821 ingestorEntity
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3823, Set: 130}}},                                                                         // 3822 ingestorEntity
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3834, Set: 319}}},                                                                         // 3823 ingestorEntity
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3825, Set: 134}}},                                                                         // 3824 ingestorEntity
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3834, Set: 336}}},                                                                         // 3825 ingestorEntity
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3827, Set: 98}}},                                                                          // 3826 ingestorEntity
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3834, Set: 337}}},                                                                         // 3827 ingestorEntity
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3829, Set: 99}}},                                                                          // 3828 ingestorEntity
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3834, Set: 338}}},                                                                         // 3829 ingestorEntity
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3831, Set: 72}}},                                                                          // 3830 ingestorEntity
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3834, Set: 339}}},                                                                         // 3831 ingestorEntity
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3834, Set: 94}}},                                                                          // 3832 ingestorEntity
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3814}, {Kind: Step, Target: 3816}, {Kind: Step, Target: 3818}, {Kind: Step, Target: 3820}, {Kind: Step, Target: 3822}, {Kind: Step, Target: 3824}, {Kind: Step, Target: 3826}, {Kind: Step, Target: 3828}, {Kind: Step, Target: 3830}, {Kind: Step, Target: 3832}}}, // 3833 ingestorEntity
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                          // 3834 ingestorEntity
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3837, Callee: 282}}},                                            // 3835 alterIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3835}, {Kind: Step, Target: 3837}}},                             // 3836 alterIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3838}}},                                                         // 3837 alterIngestor
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3839, Set: 160}}},                                             // 3838 alterIngestor
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 348}}},                                            // 3839 alterIngestor
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3845, Callee: 284}}},                                            // 3840 alterIngestor
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3842, Set: 41}}},                                              // 3841 alterIngestor
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3844, Callee: 284}}},                                            // 3842 alterIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3841}}},                                                         // 3843 alterIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3847}}},                                                         // 3844 alterIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3843}, {Kind: Step, Target: 3846}}},                             // 3845 alterIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                          // 3846 alterIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3845}}},                                                         // 3847 alterIngestor
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3849, Set: 16}}},                                              // 3848 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3852, Set: 30}}},                                              // 3849 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3853, Callee: 253}}},                                            // 3850 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3853, Callee: 271}}},                                            // 3851 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3850}, {Kind: Step, Target: 3851}}},                             // 3852 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3887}}},                                                         // 3853 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3855, Set: 16}}},                                              // 3854 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3856, Set: 309}}},                                             // 3855 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3857, Set: 70}}},                                              // 3856 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3887, Callee: 340}}},                                            // 3857 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3859, Set: 16}}},                                              // 3858 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3887, Callee: 252}}},                                            // 3859 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3861, Set: 52}}},                                              // 3860 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3887, Set: 125}}},                                             // 3861 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3863, Set: 16}}},                                              // 3862 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3864, Set: 252}}},                                             // 3863 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3887, Callee: 172}}},                                            // 3864 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3866, Set: 52}}},                                              // 3865 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3867, Set: 252}}},                                             // 3866 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3887, Set: 180}}},                                             // 3867 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3869, Set: 278}}},                                             // 3868 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3870, Set: 279}}},                                             // 3869 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3887, Callee: 202}}},                                            // 3870 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3872, Set: 52}}},                                              // 3871 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3873, Set: 279}}},                                             // 3872 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3874, Set: 28}}},                                              // 3873 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3887, Callee: 347}}},                                            // 3874 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3876, Set: 16}}},                                              // 3875 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3877, Set: 275}}},                                             // 3876 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3881, Set: 272}}},                                             // 3877 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3882, Set: 273}}},                                             // 3878 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3882, Set: 274}}},                                             // 3879 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3882, Callee: 247}}},                                            // 3880 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3878}, {Kind: Step, Target: 3879}, {Kind: Step, Target: 3880}}}, // 3881 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3887}}},                                                         // 3882 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3884, Set: 16}}},                                              // 3883 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3885, Set: 327}}},                                             // 3884 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3887, Callee: 281}}},                                            // 3885 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3848}, {Kind: Step, Target: 3854}, {Kind: Step, Target: 3858}, {Kind: Step, Target: 3860}, {Kind: Step, Target: 3862}, {Kind: Step, Target: 3865}, {Kind: Step, Target: 3868}, {Kind: Step, Target: 3871}, {Kind: Step, Target: 3875}, {Kind: Step, Target: 3883}}}, // 3886 ingestorOperation
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                                                      // 3887 ingestorOperation
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3889, Set: 164}}},                                                                         // 3888 createEmitter
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3890, Callee: 332}}},                                                                        // 3889 createEmitter
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3891, Set: 30}}},                                                                          // 3890 createEmitter
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3895, Callee: 168}}},                                                                        // 3891 createEmitter
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3894, Callee: 174}}},                                                                        // 3892 createEmitter
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3892}}},                                                                                     // 3893 createEmitter
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3897}}},                                                                                     // 3894 createEmitter
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3893}, {Kind: Step, Target: 3896}}},                                                         // 3895 createEmitter
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3898}}},                                                                                     // 3896 createEmitter
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3895}}},                                                                                     // 3897 createEmitter
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3899, Set: 28}}},                                                                          // 3898 createEmitter
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3901, Callee: 286}}},                                                                        // 3899 createEmitter
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3902, Callee: 185}}},                                                                        // 3900 createEmitter
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3900}, {Kind: Step, Target: 3902}}},                                                         // 3901 createEmitter
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3904}}},                                                                                     // 3902 createEmitter
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3905, Callee: 190}}},                                                                        // 3903 createEmitter
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3903}, {Kind: Step, Target: 3905}}},                                                         // 3904 createEmitter
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3907}}},                                                                                     // 3905 createEmitter
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3908, Callee: 192}}},                                                                        // 3906 createEmitter
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3906}, {Kind: Step, Target: 3908}}},                                                         // 3907 createEmitter
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                                                      // 3908 createEmitter
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3910, Callee: 288}}},                                                                        // 3909 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3911, Callee: 287}}},                                                                        // 3910 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3912, Callee: 177}}},                                                                        // 3911 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3936}}},                                                                                     // 3912 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3916, Callee: 307}}},                                                                        // 3913 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3915, Set: 60}}},                                                                          // 3914 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3917, Callee: 321}}},                                                                        // 3915 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3914}, {Kind: Step, Target: 3917}}},                                                         // 3916 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3919}}},                                                                                     // 3917 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3920, Callee: 172}}},                                                                        // 3918 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3918}, {Kind: Step, Target: 3920}}},                                                         // 3919 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3936}}},                                                                                     // 3920 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3925, Callee: 319}}},                                                                        // 3921 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3926, Callee: 287}}},                                                                        // 3922 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3924, Set: 201}}},                                                                         // 3923 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3926, Set: 340}}},                                                                         // 3924 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3922}, {Kind: Step, Target: 3923}}},                                                         // 3925 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3927}}},                                                                                     // 3926 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3929, Callee: 177}}},                                                                        // 3927 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3930, Callee: 323}}},                                                                        // 3928 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3928}, {Kind: Step, Target: 3930}}},                                                         // 3929 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3936}}},                                                                                     // 3930 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3932, Callee: 322}}},                                                                        // 3931 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3933, Callee: 177}}},                                                                        // 3932 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3934, Callee: 323}}},                                                                        // 3933 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3936}}},                                                                                     // 3934 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3909}, {Kind: Step, Target: 3913}, {Kind: Step, Target: 3921}, {Kind: Step, Target: 3931}}}, // 3935 emitTarget
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                                                      // 3936 emitTarget
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3941, Set: 79}}},                                                                          // 3937 emitEncoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3939, Set: 70}}},                                                                          // 3938 emitEncoding
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3942, Callee: 340}}},                                                                        // 3939 emitEncoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3942, Set: 65}}},                                                                          // 3940 emitEncoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3938}, {Kind: Step, Target: 3940}}},                                                         // 3941 emitEncoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                                                      // 3942 emitEncoding
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3954, Callee: 289}}},                                                                        // 3943 codecSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3954, Callee: 290}}},                                                                        // 3944 codecSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3954, Callee: 291}}},                                                                        // 3945 codecSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3954, Callee: 292}}},                                                                        // 3946 codecSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3954, Callee: 293}}},                                                                        // 3947 codecSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3954, Callee: 294}}},                                                                        // 3948 codecSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3954, Callee: 295}}},                                                                        // 3949 codecSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3954, Callee: 296}}},                                                                        // 3950 codecSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3954, Callee: 300}}},                                                                        // 3951 codecSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3954, Callee: 301}}},                                                                        // 3952 codecSink
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3943}, {Kind: Step, Target: 3944}, {Kind: Step, Target: 3945}, {Kind: Step, Target: 3946}, {Kind: Step, Target: 3947}, {Kind: Step, Target: 3948}, {Kind: Step, Target: 3949}, {Kind: Step, Target: 3950}, {Kind: Step, Target: 3951}, {Kind: Step, Target: 3952}}}, // 3953 codecSink
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                          // 3954 codecSink
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3956, Set: 126}}},                                             // 3955 kafkaSink
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3957, Callee: 342}}},                                            // 3956 kafkaSink
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3958, Set: 311}}},                                             // 3957 kafkaSink
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3961, Callee: 158}}},                                            // 3958 kafkaSink
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3960, Set: 60}}},                                              // 3959 kafkaSink
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3962, Callee: 304}}},                                            // 3960 kafkaSink
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3959}, {Kind: Step, Target: 3962}}},                             // 3961 kafkaSink
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                          // 3962 kafkaSink
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3964, Set: 127}}},                                             // 3963 natsSink
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3965, Callee: 342}}},                                            // 3964 natsSink
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3966, Set: 316}}},                                             // 3965 natsSink
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3967, Callee: 158}}},                                            // 3966 natsSink
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3968, Set: 60}}},                                              // 3967 natsSink
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3969, Callee: 306}}},                                            // 3968 natsSink
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                          // 3969 natsSink
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3971, Set: 128}}},                                             // 3970 pulsarSink
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3972, Callee: 342}}},                                            // 3971 pulsarSink
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3973, Set: 311}}},                                             // 3972 pulsarSink
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3976, Callee: 158}}},                                            // 3973 pulsarSink
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3975, Set: 60}}},                                              // 3974 pulsarSink
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3977, Callee: 304}}},                                            // 3975 pulsarSink
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3974}, {Kind: Step, Target: 3977}}},                             // 3976 pulsarSink
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                          // 3977 pulsarSink
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3979, Set: 131}}},                                             // 3978 rabbitmqSink
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3980, Callee: 342}}},                                            // 3979 rabbitmqSink
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3981, Set: 317}}},                                             // 3980 rabbitmqSink
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3984, Callee: 158}}},                                            // 3981 rabbitmqSink
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3983, Set: 60}}},                                              // 3982 rabbitmqSink
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3985, Callee: 304}}},                                            // 3983 rabbitmqSink
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3982}, {Kind: Step, Target: 3985}}},                             // 3984 rabbitmqSink
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                          // 3985 rabbitmqSink
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3987, Set: 132}}},                                             // 3986 redisSink
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3988, Set: 320}}},                                             // 3987 redisSink
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3989, Callee: 342}}},                                            // 3988 redisSink
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3990, Set: 321}}},                                             // 3989 redisSink
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3993, Callee: 158}}},                                            // 3990 redisSink
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3992, Set: 60}}},                                              // 3991 redisSink
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3994, Callee: 302}}},                                            // 3992 redisSink
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3991}, {Kind: Step, Target: 3994}}},                             // 3993 redisSink
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                          // 3994 redisSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3996, Set: 133}}},                                             // 3995 mqttSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3997, Callee: 342}}},                                            // 3996 mqttSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3998, Set: 311}}},                                             // 3997 mqttSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4001, Callee: 158}}},                                            // 3998 mqttSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4000, Set: 60}}},                                              // 3999 mqttSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4002, Callee: 305}}},                                            // 4000 mqttSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3999}, {Kind: Step, Target: 4002}}},                             // 4001 mqttSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                          // 4002 mqttSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4004, Set: 134}}},                                             // 4003 zeromqSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4007, Callee: 342}}},                                            // 4004 zeromqSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4006, Set: 60}}},                                              // 4005 zeromqSink
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4008, Callee: 302}}},                                            // 4006 zeromqSink
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4005}, {Kind: Step, Target: 4008}}},                             // 4007 zeromqSink
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                          // 4008 zeromqSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4010, Set: 135}}},                                             // 4009 sqsSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4011, Callee: 342}}},                                            // 4010 sqsSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4012, Set: 317}}},                                             // 4011 sqsSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4014, Callee: 299}}},                                            // 4012 sqsSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4015, Callee: 297}}},                                            // 4013 sqsSink
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4013}, {Kind: Step, Target: 4015}}},                             // 4014 sqsSink
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4016}}},                                                         // 4015 sqsSink
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4017, Set: 60}}},                                              // 4016 sqsSink
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4018, Callee: 298}}},                                            // 4017 sqsSink
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                          // 4018 sqsSink
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4020, Set: 341}}},                                             // 4019 fifoGroup
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4024, Set: 315}}},                                             // 4020 fifoGroup
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4022, Set: 30}}},                                              // 4021 fifoGroup
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4025, Set: 114}}},                                             // 4022 fifoGroup
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4025, Callee: 129}}},                                            // 4023 fifoGroup
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4021}, {Kind: Step, Target: 4023}}},                             // 4024 fifoGroup
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                          // 4025 fifoGroup
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4028, Set: 342}}},                                             // 4026 sqsSinkMode
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4029, Callee: 186}}},                                            // 4027 sqsSinkMode
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4027}, {Kind: Step, Target: 4029}}},                             // 4028 sqsSinkMode
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                          // 4029 sqsSinkMode
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4035, Callee: 164}}},                                            // 4030 sqsQueue
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4032, Set: 246}}},                                             // 4031 sqsQueue
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4034, Callee: 164}}},                                            // 4032 sqsQueue
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4031}}},                                                         // 4033 sqsQueue
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4037}}},                                                         // 4034 sqsQueue
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4033}, {Kind: Step, Target: 4036}}},                             // 4035 sqsQueue
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4040}}},                                                         // 4036 sqsQueue
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4035}}},                                                         // 4037 sqsQueue
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4039, Set: 235}}},                                             // 4038 sqsQueue
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4041, Set: 341}}},                                             // 4039 sqsQueue
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4038}, {Kind: Step, Target: 4041}}},                             // 4040 sqsQueue
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4044}}},                                                         // 4041 sqsQueue
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4044, Set: 20}}},                                              // 4042 sqsQueue
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4030}, {Kind: Step, Target: 4042}}},                             // 4043 sqsQueue
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                          // 4044 sqsQueue
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4046, Set: 129}}},                                             // 4045 sentrySink
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4049, Callee: 342}}},                                            // 4046 sentrySink
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4048, Set: 60}}},                                              // 4047 sentrySink
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4050, Callee: 321}}},                                            // 4048 sentrySink
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4047}, {Kind: Step, Target: 4050}}},                             // 4049 sentrySink
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                          // 4050 sentrySink
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4052, Set: 72}}},                                              // 4051 syslogSink
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4055, Callee: 342}}},                                            // 4052 syslogSink
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4054, Set: 60}}},                                              // 4053 syslogSink
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4056, Callee: 302}}},                                            // 4054 syslogSink
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4053}, {Kind: Step, Target: 4056}}},                             // 4055 syslogSink
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                          // 4056 syslogSink
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4059, Set: 326}}},                                             // 4057 noAckMode
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4060, Callee: 186}}},                                            // 4058 noAckMode
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4058}, {Kind: Step, Target: 4060}}},                             // 4059 noAckMode
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                          // 4060 noAckMode
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4063, Set: 269}}},                                             // 4061 ackMode
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4064, Callee: 188}}},                                            // 4062 ackMode
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4062}, {Kind: Step, Target: 4064}}},                             // 4063 ackMode
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4066}}},                                                         // 4064 ackMode
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4067, Callee: 187}}},                                            // 4065 ackMode
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4065}, {Kind: Step, Target: 4067}}},                             // 4066 ackMode
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4069}}},                                                         // 4067 ackMode
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 186}}},                                            // 4068 ackMode
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4068}, {Kind: Step, Target: 4070}}},                             // 4069 ackMode
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                          // 4070 ackMode
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4074, Callee: 302}}},                                            // 4071 brokerMode
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4074, Callee: 303}}},                                            // 4072 brokerMode
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4071}, {Kind: Step, Target: 4072}}},                             // 4073 brokerMode
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                          // 4074 brokerMode
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4076, Set: 324}}},                                             // 4075 mqttSinkMode
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4079, Callee: 153}}},                                            // 4076 mqttSinkMode
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4080, Callee: 186}}},                                            // 4077 mqttSinkMode
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4080, Callee: 303}}},                                            // 4078 mqttSinkMode
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4077}, {Kind: Step, Target: 4078}, {Kind: Step, Target: 4080}}}, // 4079 mqttSinkMode
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                          // 4080 mqttSinkMode
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4085, Callee: 302}}},                                            // 4081 natsSinkMode
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4083, Set: 343}}},                                             // 4082 natsSinkMode
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4085, Callee: 303}}},                                            // 4083 natsSinkMode
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4081}, {Kind: Step, Target: 4082}}},                             // 4084 natsSinkMode
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                          // 4085 natsSinkMode
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4092, Callee: 308}}},                                            // 4086 rowSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4092, Callee: 309}}},                                            // 4087 rowSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4092, Callee: 310}}},                                            // 4088 rowSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4092, Callee: 311}}},                                            // 4089 rowSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4092, Callee: 312}}},                                            // 4090 rowSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4086}, {Kind: Step, Target: 4087}, {Kind: Step, Target: 4088}, {Kind: Step, Target: 4089}, {Kind: Step, Target: 4090}}}, // 4091 rowSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                                                      // 4092 rowSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4094, Set: 140}}},                                                                         // 4093 clickhouseSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4095, Callee: 342}}},                                                                        // 4094 clickhouseSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4096, Set: 344}}},                                                                         // 4095 clickhouseSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4097, Set: 28}}},                                                                          // 4096 clickhouseSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4098, Set: 345}}},                                                                         // 4097 clickhouseSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4100, Callee: 158}}},                                                                        // 4098 clickhouseSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4101, Callee: 314}}},                                                                        // 4099 clickhouseSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4099}, {Kind: Step, Target: 4101}}},                                                         // 4100 clickhouseSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4103}}},                                                                                     // 4101 clickhouseSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4104, Callee: 317}}},                                                                        // 4102 clickhouseSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4102}, {Kind: Step, Target: 4104}}},                                                         // 4103 clickhouseSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                                                      // 4104 clickhouseSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4106, Set: 141}}},                                                                         // 4105 postgresSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4107, Callee: 342}}},                                                                        // 4106 postgresSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4108, Set: 344}}},                                                                         // 4107 postgresSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4109, Set: 28}}},                                                                          // 4108 postgresSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4110, Set: 345}}},                                                                         // 4109 postgresSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4112, Callee: 158}}},                                                                        // 4110 postgresSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4113, Callee: 314}}},                                                                        // 4111 postgresSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4111}, {Kind: Step, Target: 4113}}},                                                         // 4112 postgresSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4120}}},                                                                                     // 4113 postgresSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4115, Set: 32}}},                                                                          // 4114 postgresSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4117, Set: 346}}},                                                                         // 4115 postgresSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4118, Callee: 316}}},                                                                        // 4116 postgresSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4116}, {Kind: Step, Target: 4118}}},                                                         // 4117 postgresSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4119}}},                                                                                     // 4118 postgresSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4121, Callee: 313}}},                                                                        // 4119 postgresSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4114}, {Kind: Step, Target: 4121}}},                                                         // 4120 postgresSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4123}}},                                                                                     // 4121 postgresSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4124, Callee: 317}}},                                                                        // 4122 postgresSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4122}, {Kind: Step, Target: 4124}}},                                                         // 4123 postgresSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                                                      // 4124 postgresSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4126, Set: 142}}},                                                                         // 4125 mysqlSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4127, Callee: 342}}},                                                                        // 4126 mysqlSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4128, Set: 344}}},                                                                         // 4127 mysqlSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4129, Set: 28}}},                                                                          // 4128 mysqlSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4130, Set: 345}}},                                                                         // 4129 mysqlSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4132, Callee: 158}}},                                                                        // 4130 mysqlSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4133, Callee: 314}}},                                                                        // 4131 mysqlSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4131}, {Kind: Step, Target: 4133}}},                                                         // 4132 mysqlSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4137}}},                                                                                     // 4133 mysqlSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4135, Set: 32}}},                                                                          // 4134 mysqlSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4136, Set: 346}}},                                                                         // 4135 mysqlSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4138, Callee: 313}}},                                                                        // 4136 mysqlSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4134}, {Kind: Step, Target: 4138}}},                                                         // 4137 mysqlSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4140}}},                                                                                     // 4138 mysqlSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4141, Callee: 317}}},                                                                        // 4139 mysqlSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4139}, {Kind: Step, Target: 4141}}},                                                         // 4140 mysqlSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                                                      // 4141 mysqlSink
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4143, Set: 143}}},                                                                         // 4142 mongodbSink
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4144, Callee: 342}}},                                                                        // 4143 mongodbSink
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4145, Set: 344}}},                                                                         // 4144 mongodbSink
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4146, Set: 28}}},                                                                          // 4145 mongodbSink
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4147, Set: 347}}},                                                                         // 4146 mongodbSink
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 158}}},                                                                        // 4147 mongodbSink
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4150, Callee: 314}}},                                                                        // 4148 mongodbSink
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4148}, {Kind: Step, Target: 4150}}},                                                         // 4149 mongodbSink
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4156}}},                                                                                     // 4150 mongodbSink
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4152, Set: 32}}},                                                                          // 4151 mongodbSink
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4153, Set: 346}}},                                                                         // 4152 mongodbSink
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4154, Callee: 316}}},                                                                        // 4153 mongodbSink
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4155, Callee: 313}}},                                                                        // 4154 mongodbSink
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4157}}},                                                                                     // 4155 mongodbSink
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4151}, {Kind: Step, Target: 4157}}},                                                         // 4156 mongodbSink
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4159}}},                                                                                     // 4157 mongodbSink
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 317}}},                                                                        // 4158 mongodbSink
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4158}, {Kind: Step, Target: 4160}}},                                                         // 4159 mongodbSink
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                                                      // 4160 mongodbSink
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4162, Set: 348}}},                                                                         // 4161 icebergSink
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4163, Set: 32}}},                                                                          // 4162 icebergSink
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4164, Set: 349}}},                                                                         // 4163 icebergSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4165, Callee: 342}}},                                                                        // 4164 icebergSink
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4166, Set: 345}}},                                                                         // 4165 icebergSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4168, Callee: 158}}},                                                                        // 4166 icebergSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4169, Callee: 314}}},                                                                        // 4167 icebergSink
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4167}, {Kind: Step, Target: 4169}}},                                                         // 4168 icebergSink
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4170}}},                                                                                     // 4169 icebergSink
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4171, Set: 350}}},                                                                         // 4170 icebergSink
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4172, Set: 20}}},                                                                          // 4171 icebergSink
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4173, Set: 351}}},                                                                         // 4172 icebergSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4174, Callee: 342}}},                                                                        // 4173 icebergSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4175, Callee: 318}}},                                                                        // 4174 icebergSink
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                                                      // 4175 icebergSink
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4177, Set: 352}}},                                                                         // 4176 conflictAction
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4178, Set: 353}}},                                                                         // 4177 conflictAction
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                                                      // 4178 conflictAction
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4180, Set: 307}}},                                                                         // 4179 valuesMap
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4181, Set: 248}}},                                                                         // 4180 valuesMap
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4186, Callee: 315}}},                                                                        // 4181 valuesMap
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4183, Set: 41}}},                                                                          // 4182 valuesMap
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4185, Callee: 315}}},                                                                        // 4183 valuesMap
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4182}}},                                                                                     // 4184 valuesMap
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4188}}},                                                                                     // 4185 valuesMap
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4184}, {Kind: Step, Target: 4187}}},                                                         // 4186 valuesMap
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4190}}},                                                                                     // 4187 valuesMap
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4186}}},                                                                                     // 4188 valuesMap
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4191, Set: 41}}},                                                                          // 4189 valuesMap
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4189}, {Kind: Step, Target: 4191}}},                                                         // 4190 valuesMap
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4192}}},                                                                                     // 4191 valuesMap
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4193, Set: 249}}},                                                                         // 4192 valuesMap
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                                                      // 4193 valuesMap
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4195, Set: 20}}},                                                                          // 4194 valueItem
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4196, Set: 181}}},                                                                         // 4195 valueItem
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4197, Callee: 129}}},                                                                        // 4196 valueItem
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                                                      // 4197 valueItem
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4199, Set: 40}}},                                                                          // 4198 conflictTarget
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4204, Set: 20}}},                                                                          // 4199 conflictTarget
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4201, Set: 41}}},                                                                          // 4200 conflictTarget
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4203, Set: 20}}},                                                                          // 4201 conflictTarget
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4200}}},                                                                                     // 4202 conflictTarget
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4206}}},                                                                                     // 4203 conflictTarget
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4202}, {Kind: Step, Target: 4205}}},                                                         // 4204 conflictTarget
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4208}}},                                                                                     // 4205 conflictTarget
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4204}}},                                                                                     // 4206 conflictTarget
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4209, Set: 41}}},                                                                          // 4207 conflictTarget
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4207}, {Kind: Step, Target: 4209}}},                                                         // 4208 conflictTarget
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4210}}},                                                                                     // 4209 conflictTarget
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4211, Set: 42}}},                                                                          // 4210 conflictTarget
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                                                      // 4211 conflictTarget
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4213, Set: 6}}},                                                                           // 4212 maxBatch
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4214, Set: 77}}},                                                                          // 4213 maxBatch
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4215, Set: 157}}},                                                                         // 4214 maxBatch
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4216, Callee: 152}}},                                                                        // 4215 maxBatch
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                                                      // 4216 maxBatch
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4218, Set: 198}}},                                                                         // 4217 commitPolicy
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4219, Set: 265}}},                                                                         // 4218 commitPolicy
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4220, Callee: 154}}},                                                                        // 4219 commitPolicy
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4221, Set: 77}}},                                                                          // 4220 commitPolicy
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4222, Set: 251}}},                                                                         // 4221 commitPolicy
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4223, Callee: 156}}},                                                                        // 4222 commitPolicy
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                                                      // 4223 commitPolicy
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4225, Set: 98}}},                                                                          // 4224 httpSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4227, Callee: 342}}},                                                                        // 4225 httpSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4228, Callee: 320}}},                                                                        // 4226 httpSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4226}, {Kind: Step, Target: 4228}}},                                                         // 4227 httpSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4229}}},                                                                                     // 4228 httpSink
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4230, Set: 97}}},                                                                          // 4229 httpSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4233, Callee: 129}}},                                                                        // 4230 httpSink
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4232, Set: 60}}},                                                                          // 4231 httpSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4234, Callee: 321}}},                                                                        // 4232 httpSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4231}, {Kind: Step, Target: 4234}}},                                                         // 4233 httpSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                                                      // 4234 httpSink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4236, Set: 354}}},                                                                         // 4235 method
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4237, Callee: 129}}},                                                                        // 4236 method
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                                                      // 4237 method
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4240, Set: 269}}},                                                                         // 4238 requestMode
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4241, Callee: 186}}},                                                                        // 4239 requestMode
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4239}, {Kind: Step, Target: 4241}}},                                                         // 4240 requestMode
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                                                      // 4241 requestMode
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4243, Set: 94}}},                                                                          // 4242 clientSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4244, Set: 39}}},                                                                          // 4243 clientSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4247, Callee: 336}}},                                                                        // 4244 clientSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4246, Set: 60}}},                                                                          // 4245 clientSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4248, Callee: 303}}},                                                                        // 4246 clientSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4245}, {Kind: Step, Target: 4248}}},                                                         // 4247 clientSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                                                      // 4248 clientSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4250, Set: 157}}},                                                                         // 4249 clientBatch
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4251, Set: 77}}},                                                                          // 4250 clientBatch
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4252, Set: 287}}},                                                                         // 4251 clientBatch
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4253, Callee: 152}}},                                                                        // 4252 clientBatch
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4254, Set: 77}}},                                                                          // 4253 clientBatch
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4255, Set: 251}}},                                                                         // 4254 clientBatch
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4256, Callee: 156}}},                                                                        // 4255 clientBatch
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                                                      // 4256 clientBatch
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4258, Set: 164}}},                                                                         // 4257 alterEmitter
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4259, Callee: 358}}},                                                                        // 4258 alterEmitter
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4264, Callee: 325}}},                                                                        // 4259 alterEmitter
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4261, Set: 41}}},                                                                          // 4260 alterEmitter
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4263, Callee: 325}}},                                                                        // 4261 alterEmitter
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4260}}},                                                                                     // 4262 alterEmitter
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4266}}},                                                                                     // 4263 alterEmitter
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4262}, {Kind: Step, Target: 4265}}},                                                         // 4264 alterEmitter
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4268}}},                                                                                     // 4265 alterEmitter
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4264}}},                                                                                     // 4266 alterEmitter
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4269, Set: 355}}},                                                                         // 4267 alterEmitter
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4267}, {Kind: Step, Target: 4269}}},                                                         // 4268 alterEmitter
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                                                      // 4269 alterEmitter
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4300, Callee: 208}}},                                                                        // 4270 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4272, Set: 16}}},                                                                          // 4271 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4281, Set: 28}}},                                                                          // 4272 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4282, Callee: 288}}},                                                                        // 4273 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4277, Callee: 307}}},                                                                        // 4274 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4276, Set: 60}}},                                                                          // 4275 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4278, Callee: 321}}},                                                                        // 4276 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4275}, {Kind: Step, Target: 4278}}},                                                         // 4277 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4282}}},                                                                                     // 4278 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4282, Callee: 319}}},                                                                        // 4279 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4282, Callee: 322}}},                                                                        // 4280 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4273}, {Kind: Step, Target: 4274}, {Kind: Step, Target: 4279}, {Kind: Step, Target: 4280}}}, // 4281 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4300}}},                                                                                     // 4282 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4284, Set: 16}}},                                                                          // 4283 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4285, Set: 60}}},                                                                          // 4284 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4300, Callee: 326}}},                                                                        // 4285 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4287, Set: 16}}},                                                                          // 4286 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4288, Set: 94}}},                                                                          // 4287 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4300, Callee: 342}}},                                                                        // 4288 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4290, Set: 16}}},                                                                          // 4289 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4291, Set: 79}}},                                                                          // 4290 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4292, Set: 70}}},                                                                          // 4291 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4300, Callee: 340}}},                                                                        // 4292 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4294, Set: 52}}},                                                                          // 4293 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4300, Set: 79}}},                                                                          // 4294 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4296, Set: 16}}},                                                                          // 4295 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4300, Callee: 185}}},                                                                        // 4296 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4298, Set: 16}}},                                                                          // 4297 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4300, Callee: 318}}},                                                                        // 4298 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4270}, {Kind: Step, Target: 4271}, {Kind: Step, Target: 4283}, {Kind: Step, Target: 4286}, {Kind: Step, Target: 4289}, {Kind: Step, Target: 4293}, {Kind: Step, Target: 4295}, {Kind: Step, Target: 4297}}}, // 4299 emitterOperation
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                                                      // 4300 emitterOperation
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 304}}},                                                                        // 4301 anySinkMode
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 305}}},                                                                        // 4302 anySinkMode
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4304, Set: 343}}},                                                                         // 4303 anySinkMode
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 303}}},                                                                        // 4304 anySinkMode
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 298}}},                                                                        // 4305 anySinkMode
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4301}, {Kind: Step, Target: 4302}, {Kind: Step, Target: 4303}, {Kind: Step, Target: 4305}}}, // 4306 anySinkMode
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                                                      // 4307 anySinkMode
	{Rule: 327, Edges: []Edge{{Kind: Refuse, Target: 4309, Set: 356}}},                                                                         // 4308 word
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                                                      // 4309 word
	{Rule: 328, Edges: []Edge{{Kind: Refuse, Target: 4311, Set: 356}}},                                                                         // 4310 name
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                                                      // 4311 name
	{Rule: 329, Edges: []Edge{{Kind: Refuse, Target: 4313, Set: 357}}},                                                                         // 4312 relayName
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                                                      // 4313 relayName
	{Rule: 330, Edges: []Edge{{Kind: Refuse, Target: 4315, Set: 358}}},                                                                         // 4314 ident
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                                                      // 4315 ident
	{Rule: 331, Edges: []Edge{{Kind: Refuse, Target: 4317, Set: 359}}},                                                                         // 4316 instantWord
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                                                      // 4317 instantWord
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4319, Callee: 328}}},                                                                        // 4318 freshName
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                                                      // 4319 freshName
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4321, Callee: 329}}},                                                                        // 4320 freshRelay
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                                                      // 4321 freshRelay
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4323, Callee: 328}}},                                                                        // 4322 freshField
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                                                                                      // 4323 freshField
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4325, Callee: 328}}},                                                                        // 4324 field
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                                                                                      // 4325 field
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4327, Callee: 328}}},                                                                        // 4326 schemaRef
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                                                                                      // 4327 schemaRef
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4329, Callee: 328}}},                                                                        // 4328 jsonWireSchemaRef
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                                                                                      // 4329 jsonWireSchemaRef
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4331, Callee: 328}}},                                                                        // 4330 cborWireSchemaRef
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                                                                                      // 4331 cborWireSchemaRef
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4333, Callee: 328}}},                                                                        // 4332 avroWireSchemaRef
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                                                                                      // 4333 avroWireSchemaRef
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4335, Callee: 328}}},                                                                        // 4334 codecRef
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                                                                                      // 4335 codecRef
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4337, Callee: 328}}},                                                                        // 4336 resourceRef
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                                                                                      // 4337 resourceRef
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4339, Callee: 328}}},                                                                        // 4338 clientRef
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                                                                                      // 4339 clientRef
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4341, Callee: 328}}},                                                                        // 4340 vhostRef
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                                                                                      // 4341 vhostRef
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4343, Callee: 328}}},                                                                        // 4342 endpointRef
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                                                                                      // 4343 endpointRef
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4345, Callee: 328}}},                                                                        // 4344 signalingRef
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                                                      // 4345 signalingRef
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4347, Callee: 328}}},                                                                        // 4346 branchRef
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                                                      // 4347 branchRef
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4349, Callee: 329}}},                                                                        // 4348 relayRef
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                                                      // 4349 relayRef
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4351, Callee: 328}}},                                                                        // 4350 ingestorRef
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                                                      // 4351 ingestorRef
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4353, Callee: 328}}},                                                                        // 4352 reingestorRef
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                                                      // 4353 reingestorRef
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4355, Callee: 328}}},                                                                        // 4354 junctionRef
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                                                      // 4355 junctionRef
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4357, Callee: 328}}},                                                                        // 4356 deduplicatorRef
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                                                      // 4357 deduplicatorRef
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4359, Callee: 328}}},                                                                        // 4358 reordererRef
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                                                      // 4359 reordererRef
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4361, Callee: 328}}},                                                                        // 4360 windowRef
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                                                      // 4361 windowRef
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4363, Callee: 328}}},                                                                        // 4362 correlatorRef
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                                                      // 4363 correlatorRef
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4365, Callee: 328}}},                                                                        // 4364 inferencerRef
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                                                      // 4365 inferencerRef
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4367, Callee: 328}}},                                                                        // 4366 wasmRef
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                                                      // 4367 wasmRef
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4369, Callee: 328}}},                                                                        // 4368 generatorRef
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                                                      // 4369 generatorRef
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4371, Callee: 328}}},                                                                        // 4370 emitterRef
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                                                      // 4371 emitterRef
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4373, Callee: 328}}},                                                                        // 4372 placementRef
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                                                      // 4373 placementRef
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4375, Callee: 328}}},                                                                        // 4374 hashMapRef
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                                                      // 4375 hashMapRef
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4377, Callee: 328}}},                                                                        // 4376 udfRef
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                                                      // 4377 udfRef
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4379, Callee: 328}}},                                                                        // 4378 nodeMember
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                                                      // 4379 nodeMember
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4381, Callee: 328}}},                                                                        // 4380 domainRef
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                                                      // 4381 domainRef
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4383, Callee: 328}}},                                                                        // 4382 userRef
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                                                      // 4383 userRef
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4385, Callee: 328}}},                                                                        // 4384 tokenRef
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                                                      // 4385 tokenRef
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4387, Callee: 328}}},                                                                        // 4386 subscriptionRef
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 733}}},                                                                                      // 4387 subscriptionRef
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4389, Callee: 162}}},                                                                        // 4388 nodeRef
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 735}}},                                                                                      // 4389 nodeRef
	{Rule: 367}, // 4390 nodeRef
}
