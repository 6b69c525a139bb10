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
	NsplParserRULE_windowStep:            462,
	NsplParserRULE_windowAlignment:       464,
	NsplParserRULE_windowOffset:          466,
	NsplParserRULE_windowLateness:        468,
	NsplParserRULE_windowSession:         470,
	NsplParserRULE_sessionWidth:          472,
	NsplParserRULE_groupBy:               474,
	NsplParserRULE_ranking:               476,
	NsplParserRULE_rankingKey:            478,
	NsplParserRULE_windowBounds:          480,
	NsplParserRULE_messageBound:          482,
	NsplParserRULE_durationBound:         484,
	NsplParserRULE_createCorrelator:      486,
	NsplParserRULE_timeoutAction:         488,
	NsplParserRULE_createInferencer:      490,
	NsplParserRULE_tensorInput:           492,
	NsplParserRULE_tensorDeclaration:     494,
	NsplParserRULE_tensorDimension:       496,
	NsplParserRULE_createWasm:            498,
	NsplParserRULE_resetWasm:             500,
	NsplParserRULE_branchValue:           502,
	NsplParserRULE_signedLiteral:         504,
	NsplParserRULE_number:                506,
	NsplParserRULE_createGenerator:       508,
	NsplParserRULE_alterGenerator:        510,
	NsplParserRULE_generatorOperation:    512,
	NsplParserRULE_createIngestor:        514,
	NsplParserRULE_ingestError:           516,
	NsplParserRULE_generalRoute:          518,
	NsplParserRULE_ingestOrigin:          520,
	NsplParserRULE_decoding:              522,
	NsplParserRULE_placedField:           524,
	NsplParserRULE_decodedField:          526,
	NsplParserRULE_fieldOption:           528,
	NsplParserRULE_timestamp:             530,
	NsplParserRULE_ingestSource:          532,
	NsplParserRULE_kafkaSource:           534,
	NsplParserRULE_tombstoneRule:         536,
	NsplParserRULE_kafkaOffset:           538,
	NsplParserRULE_natsSource:            540,
	NsplParserRULE_endpointSource:        542,
	NsplParserRULE_pathSource:            544,
	NsplParserRULE_endpointMode:          546,
	NsplParserRULE_httpSource:            548,
	NsplParserRULE_prometheusSource:      550,
	NsplParserRULE_pulsarSource:          552,
	NsplParserRULE_rabbitmqSource:        554,
	NsplParserRULE_sqsSource:             556,
	NsplParserRULE_redisSource:           558,
	NsplParserRULE_mqttSource:            560,
	NsplParserRULE_zeromqSource:          562,
	NsplParserRULE_websocketsSource:      564,
	NsplParserRULE_syslogSource:          566,
	NsplParserRULE_clientSource:          568,
	NsplParserRULE_requiredUsers:         570,
	NsplParserRULE_instances:             572,
	NsplParserRULE_logMode:               574,
	NsplParserRULE_mqttMode:              576,
	NsplParserRULE_ackParallel:           578,
	NsplParserRULE_batchTimeout:          580,
	NsplParserRULE_ackSequential:         582,
	NsplParserRULE_noAckParallel:         584,
	NsplParserRULE_noAckSequential:       586,
	NsplParserRULE_quiesce:               588,
	NsplParserRULE_quiesceMode:           590,
	NsplParserRULE_ingestorEntity:        592,
	NsplParserRULE_alterIngestor:         594,
	NsplParserRULE_ingestorOperation:     596,
	NsplParserRULE_createEmitter:         598,
	NsplParserRULE_emitTarget:            600,
	NsplParserRULE_emitEncoding:          602,
	NsplParserRULE_codecSink:             604,
	NsplParserRULE_kafkaSink:             606,
	NsplParserRULE_natsSink:              608,
	NsplParserRULE_pulsarSink:            610,
	NsplParserRULE_rabbitmqSink:          612,
	NsplParserRULE_redisSink:             614,
	NsplParserRULE_mqttSink:              616,
	NsplParserRULE_zeromqSink:            618,
	NsplParserRULE_sqsSink:               620,
	NsplParserRULE_fifoGroup:             622,
	NsplParserRULE_sqsSinkMode:           624,
	NsplParserRULE_sqsQueue:              626,
	NsplParserRULE_sentrySink:            628,
	NsplParserRULE_syslogSink:            630,
	NsplParserRULE_noAckMode:             632,
	NsplParserRULE_ackMode:               634,
	NsplParserRULE_brokerMode:            636,
	NsplParserRULE_mqttSinkMode:          638,
	NsplParserRULE_natsSinkMode:          640,
	NsplParserRULE_rowSink:               642,
	NsplParserRULE_clickhouseSink:        644,
	NsplParserRULE_postgresSink:          646,
	NsplParserRULE_mysqlSink:             648,
	NsplParserRULE_mongodbSink:           650,
	NsplParserRULE_icebergSink:           652,
	NsplParserRULE_conflictAction:        654,
	NsplParserRULE_valuesMap:             656,
	NsplParserRULE_valueItem:             658,
	NsplParserRULE_conflictTarget:        660,
	NsplParserRULE_maxBatch:              662,
	NsplParserRULE_commitPolicy:          664,
	NsplParserRULE_httpSink:              666,
	NsplParserRULE_method:                668,
	NsplParserRULE_requestMode:           670,
	NsplParserRULE_clientSink:            672,
	NsplParserRULE_clientBatch:           674,
	NsplParserRULE_alterEmitter:          676,
	NsplParserRULE_emitterOperation:      678,
	NsplParserRULE_anySinkMode:           680,
	NsplParserRULE_word:                  682,
	NsplParserRULE_name:                  684,
	NsplParserRULE_relayName:             686,
	NsplParserRULE_ident:                 688,
	NsplParserRULE_instantWord:           690,
	NsplParserRULE_freshName:             692,
	NsplParserRULE_freshRelay:            694,
	NsplParserRULE_freshField:            696,
	NsplParserRULE_field:                 698,
	NsplParserRULE_schemaRef:             700,
	NsplParserRULE_jsonWireSchemaRef:     702,
	NsplParserRULE_cborWireSchemaRef:     704,
	NsplParserRULE_avroWireSchemaRef:     706,
	NsplParserRULE_codecRef:              708,
	NsplParserRULE_resourceRef:           710,
	NsplParserRULE_clientRef:             712,
	NsplParserRULE_vhostRef:              714,
	NsplParserRULE_endpointRef:           716,
	NsplParserRULE_signalingRef:          718,
	NsplParserRULE_branchRef:             720,
	NsplParserRULE_relayRef:              722,
	NsplParserRULE_ingestorRef:           724,
	NsplParserRULE_reingestorRef:         726,
	NsplParserRULE_junctionRef:           728,
	NsplParserRULE_deduplicatorRef:       730,
	NsplParserRULE_reordererRef:          732,
	NsplParserRULE_windowRef:             734,
	NsplParserRULE_correlatorRef:         736,
	NsplParserRULE_inferencerRef:         738,
	NsplParserRULE_wasmRef:               740,
	NsplParserRULE_generatorRef:          742,
	NsplParserRULE_emitterRef:            744,
	NsplParserRULE_placementRef:          746,
	NsplParserRULE_hashMapRef:            748,
	NsplParserRULE_udfRef:                750,
	NsplParserRULE_nodeMember:            752,
	NsplParserRULE_domainRef:             754,
	NsplParserRULE_userRef:               756,
	NsplParserRULE_tokenRef:              758,
	NsplParserRULE_subscriptionRef:       760,
	NsplParserRULE_nodeRef:               762,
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
	{{398, 398}},                         // 20
	{{249, 249}},                         // 21
	{{199, 199}},                         // 22
	{{397, 397}},                         // 23
	{{241, 241}},                         // 24
	{{272, 272}},                         // 25
	{{178, 178}},                         // 26
	{{363, 363}},                         // 27
	{{253, 253}},                         // 28
	{{366, 366}},                         // 29
	{{96, 96}},                           // 30
	{{359, 359}, {361, 361}, {365, 365}}, // 31
	{{170, 170}},                         // 32
	{{34, 34}},                           // 33
	{{364, 364}},                         // 34
	{{367, 367}},                         // 35
	{{362, 362}},                         // 36
	{{301, 301}},                         // 37
	{{94, 94}},                           // 38
	{{221, 221}},                         // 39
	{{406, 406}},                         // 40
	{{408, 408}},                         // 41
	{{407, 407}},                         // 42
	{{172, 172}},                         // 43
	{{223, 223}},                         // 44
	{{9, 9}},                             // 45
	{{417, 417}},                         // 46
	{{416, 416}},                         // 47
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
	{{360, 360}},                         // 111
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
	{{216, 216}, {372, 372}},             // 166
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
	{{370, 370}},                         // 183
	{{373, 373}},                         // 184
	{{374, 374}},                         // 185
	{{375, 375}},                         // 186
	{{239, 239}},                         // 187
	{{331, 331}},                         // 188
	{{183, 183}},                         // 189
	{{265, 265}},                         // 190
	{{369, 369}},                         // 191
	{{368, 368}},                         // 192
	{{58, 58}},                           // 193
	{{319, 319}},                         // 194
	{{292, 292}},                         // 195
	{{282, 282}},                         // 196
	{{414, 414}},                         // 197
	{{330, 330}},                         // 198
	{{309, 309}},                         // 199
	{{130, 130}, {329, 329}},             // 200
	{{45, 45}},                           // 201
	{{161, 161}},                         // 202
	{{267, 267}},                         // 203
	{{64, 64}},                           // 204
	{{371, 371}},                         // 205
	{{318, 318}},                         // 206
	{{308, 308}},                         // 207
	{{112, 112}, {299, 299}},             // 208
	{{313, 313}},                         // 209
	{{271, 271}},                         // 210
	{{139, 139}},                         // 211
	{{62, 62}},                           // 212
	{{17, 17}},                           // 213
	{{40, 40}},                           // 214
	{{213, 213}},                         // 215
	{{291, 291}},                         // 216
	{{321, 321}},                         // 217
	{{311, 311}},                         // 218
	{{322, 322}},                         // 219
	{{323, 323}},                         // 220
	{{298, 298}},                         // 221
	{{84, 84}, {207, 207}, {234, 234}},   // 222
	{{297, 297}},                         // 223
	{{324, 324}},                         // 224
	{{326, 326}},                         // 225
	{{306, 306}},                         // 226
	{{7, 7}},                             // 227
	{{173, 173}},                         // 228
	{{162, 162}, {413, 413}},             // 229
	{{421, 423}},                         // 230
	{{413, 413}, {420, 420}, {426, 426}}, // 231
	{{414, 419}, {424, 425}},             // 232
	{{352, 352}},                         // 233
	{{162, 162}},                         // 234
	{{350, 350}},                         // 235
	{{351, 351}, {353, 353}},             // 236
	{{349, 349}},                         // 237
	{{166, 166}},                         // 238
	{{85, 85}, {166, 166}, {257, 257}, {397, 398}}, // 239
	{{410, 410}}, // 240
	{{421, 421}}, // 241
	{{404, 404}}, // 242
	{{405, 405}}, // 243
	{{111, 111}}, // 244
	{{378, 378}}, // 245
	{{379, 379}}, // 246
	{{380, 380}}, // 247
	{{376, 376}}, // 248
	{{377, 377}}, // 249
	{{412, 412}}, // 250
	{{384, 384}}, // 251
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {381, 383}}, // 252
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {385, 395}},   // 253
	{{81, 81}},                           // 254
	{{207, 207}},                         // 255
	{{12, 12}, {59, 59}},                 // 256
	{{153, 153}, {396, 396}},             // 257
	{{396, 396}},                         // 258
	{{85, 85}, {257, 257}, {397, 398}},   // 259
	{{136, 136}},                         // 260
	{{413, 413}},                         // 261
	{{41, 41}},                           // 262
	{{402, 402}},                         // 263
	{{403, 403}},                         // 264
	{{37, 37}},                           // 265
	{{232, 232}},                         // 266
	{{89, 89}},                           // 267
	{{22, 22}},                           // 268
	{{266, 266}},                         // 269
	{{209, 209}},                         // 270
	{{234, 234}, {279, 279}},             // 271
	{{55, 55}},                           // 272
	{{117, 117}},                         // 273
	{{5, 5}},                             // 274
	{{80, 80}},                           // 275
	{{137, 137}},                         // 276
	{{21, 21}, {151, 151}, {174, 174}},   // 277
	{{127, 127}},                         // 278
	{{93, 93}},                           // 279
	{{69, 69}},                           // 280
	{{113, 113}},                         // 281
	{{211, 211}},                         // 282
	{{15, 15}},                           // 283
	{{2, 2}},                             // 284
	{{226, 226}},                         // 285
	{{176, 176}},                         // 286
	{{77, 77}},                           // 287
	{{112, 112}},                         // 288
	{{141, 141}},                         // 289
	{{99, 99}},                           // 290
	{{112, 112}, {141, 141}},             // 291
	{{126, 126}},                         // 292
	{{3, 3}, {207, 207}},                 // 293
	{{217, 217}},                         // 294
	{{346, 346}},                         // 295
	{{53, 53}},                           // 296
	{{283, 283}},                         // 297
	{{240, 240}},                         // 298
	{{342, 342}},                         // 299
	{{343, 343}},                         // 300
	{{169, 169}},                         // 301
	{{356, 356}},                         // 302
	{{102, 102}},                         // 303
	{{358, 358}},                         // 304
	{{357, 357}},                         // 305
	{{354, 355}},                         // 306
	{{152, 152}},                         // 307
	{{67, 67}},                           // 308
	{{138, 138}},                         // 309
	{{215, 215}},                         // 310
	{{46, 46}},                           // 311
	{{147, 147}},                         // 312
	{{70, 70}, {136, 136}},               // 313
	{{47, 47}},                           // 314
	{{88, 88}},                           // 315
	{{120, 120}},                         // 316
	{{174, 174}},                         // 317
	{{57, 57}},                           // 318
	{{248, 248}},                         // 319
	{{82, 82}, {107, 107}, {243, 243}},   // 320
	{{68, 68}},                           // 321
	{{150, 150}},                         // 322
	{{317, 317}},                         // 323
	{{320, 320}},                         // 324
	{{101, 101}},                         // 325
	{{294, 294}},                         // 326
	{{274, 274}},                         // 327
	{{413, 413}, {420, 420}},             // 328
	{{52, 52}},                           // 329
	{{242, 242}},                         // 330
	{{255, 255}},                         // 331
	{{345, 345}},                         // 332
	{{84, 84}, {234, 234}, {344, 344}},   // 333
	{{44, 44}},                           // 334
	{{244, 244}},                         // 335
	{{196, 196}},                         // 336
	{{78, 78}},                           // 337
	{{195, 195}},                         // 338
	{{192, 192}},                         // 339
	{{30, 30}},                           // 340
	{{227, 227}},                         // 341
	{{181, 181}},                         // 342
	{{194, 194}},                         // 343
	{{31, 31}},                           // 344
	{{165, 165}},                         // 345
	{{314, 314}},                         // 346
	{{327, 327}},                         // 347
	{{295, 295}},                         // 348
	{{310, 310}},                         // 349
	{{305, 305}, {307, 307}},             // 350
	{{316, 316}},                         // 351
	{{290, 290}},                         // 352
	{{132, 132}, {157, 157}, {193, 193}}, // 353
	{{197, 197}, {236, 236}},             // 354
	{{325, 325}},                         // 355
	{{75, 75}, {312, 312}},               // 356
	{{75, 75}, {296, 296}},               // 357
	{{302, 302}},                         // 358
	{{293, 293}},                         // 359
	{{87, 87}},                           // 360
	{{16, 16}, {231, 231}},               // 361
	{{129, 129}},                         // 362
	{{121, 121}},                         // 363
	{{247, 247}},                         // 364
	{{42, 42}},                           // 365
	{{38, 38}},                           // 366
	{{109, 109}},                         // 367
	{{14, 14}, {98, 98}, {218, 218}},     // 368
	{{140, 140}},                         // 369
	{{28, 28}},                           // 370
	{{60, 60}},                           // 371
	{{163, 163}, {269, 269}},             // 372
	{{303, 303}},                         // 373
	{{300, 300}},                         // 374
	{{397, 398}, {402, 427}},             // 375
	{{21, 21}, {151, 151}, {397, 398}, {402, 427}}, // 376
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {376, 380}, {397, 398}, {402, 427}}, // 377
	{{164, 164}, {397, 398}, {402, 427}}, // 378
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 764}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 767}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 797}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 799}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 830}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 841}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 843}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 865}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 870}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 879}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 889}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 891}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 896}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 900}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 910}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 912}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 916}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 918}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 924}}},             // 36 alterUser
	{Rule: 18, Stop: true},                                           // 37 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 930}}},             // 38 dropDomain
	{Rule: 19, Stop: true},                                           // 39 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 936}}},             // 40 dropUser
	{Rule: 20, Stop: true},                                           // 41 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 942}}},             // 42 grant
	{Rule: 21, Stop: true},                                           // 43 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 947}}},             // 44 revoke
	{Rule: 22, Stop: true},                                           // 45 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 952}}},             // 46 scopedRight
	{Rule: 23, Stop: true},                                           // 47 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 959}}},             // 48 showGrants
	{Rule: 24, Stop: true},                                           // 49 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 963}}},             // 50 createToken
	{Rule: 25, Stop: true},                                           // 51 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 972}}},             // 52 dropToken
	{Rule: 26, Stop: true},                                           // 53 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 980}}},             // 54 forUser
	{Rule: 27, Stop: true},                                           // 55 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 983}}},             // 56 createSchema
	{Rule: 28, Stop: true},                                           // 57 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 987}}},             // 58 fieldList
	{Rule: 29, Stop: true},                                           // 59 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1001}}},            // 60 schemaField
	{Rule: 30, Stop: true},                                           // 61 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1014}}},            // 62 fieldModifiers
	{Rule: 31, Stop: true},                                           // 63 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1033}}},            // 64 nervixType
	{Rule: 32, Stop: true},                                           // 65 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1035}}},            // 66 scalarType
	{Rule: 33, Stop: true},                                           // 67 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1037}}},            // 68 dimension
	{Rule: 34, Stop: true},                                           // 69 dimension
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1039}}},            // 70 alterSchema
	{Rule: 35, Stop: true},                                           // 71 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1074}}},            // 72 schemaOperation
	{Rule: 36, Stop: true},                                           // 73 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1076}}},            // 74 createWireSchema
	{Rule: 37, Stop: true},                                           // 75 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1115}}},            // 76 wireMode
	{Rule: 38, Stop: true},                                           // 77 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1118}}},            // 78 jsonField
	{Rule: 39, Stop: true},                                           // 79 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1130}}},            // 80 fieldPlace
	{Rule: 40, Stop: true},                                           // 81 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1132}}},            // 82 jsonType
	{Rule: 41, Stop: true},                                           // 83 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1134}}},            // 84 avroField
	{Rule: 42, Stop: true},                                           // 85 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1142}}},            // 86 named
	{Rule: 43, Stop: true},                                           // 87 named
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1145}}},            // 88 avroType
	{Rule: 44, Stop: true},                                           // 89 avroType
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1147}}},            // 90 alterWireSchema
	{Rule: 45, Stop: true},                                           // 91 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1203}}},            // 92 jsonWireOperation
	{Rule: 46, Stop: true},                                           // 93 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1216}}},            // 94 avroWireOperation
	{Rule: 47, Stop: true},                                           // 95 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1239}}},            // 96 wireOperation
	{Rule: 48, Stop: true},                                           // 97 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1241}}},            // 98 createCodec
	{Rule: 49, Stop: true},                                           // 99 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1253}}},            // 100 jsonCodec
	{Rule: 50, Stop: true},                                           // 101 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1263}}},            // 102 cborCodec
	{Rule: 51, Stop: true},                                           // 103 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1273}}},            // 104 avroCodec
	{Rule: 52, Stop: true},                                           // 105 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1283}}},            // 106 jaqCodec
	{Rule: 53, Stop: true},                                           // 107 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1291}}},            // 108 protobufCodec
	{Rule: 54, Stop: true},                                           // 109 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1304}}},            // 110 syslogCodec
	{Rule: 55, Stop: true},                                           // 111 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1309}}},            // 112 textCodec
	{Rule: 56, Stop: true},                                           // 113 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1327}}},            // 114 textFormat
	{Rule: 57, Stop: true},                                           // 115 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1329}}},            // 116 codecJaq
	{Rule: 58, Stop: true},                                           // 117 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1342}}},            // 118 onIngestion
	{Rule: 59, Stop: true},                                           // 119 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1346}}},            // 120 onEmitting
	{Rule: 60, Stop: true},                                           // 121 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1350}}},            // 122 jaqFuel
	{Rule: 61, Stop: true},                                           // 123 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1354}}},            // 124 codecEncode
	{Rule: 62, Stop: true},                                           // 125 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1366}}},            // 126 encodeRule
	{Rule: 63, Stop: true},                                           // 127 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1376}}},            // 128 fieldEncoding
	{Rule: 64, Stop: true},                                           // 129 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1378}}},            // 130 createResource
	{Rule: 65, Stop: true},                                           // 131 createResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1381}}},            // 132 dropResource
	{Rule: 66, Stop: true},                                           // 133 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1387}}},            // 134 uploadResource
	{Rule: 67, Stop: true},                                           // 135 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1393}}},            // 136 rebindResource
	{Rule: 68, Stop: true},                                           // 137 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1426}}},            // 138 rebindUser
	{Rule: 69, Stop: true},                                           // 139 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1428}}},            // 140 createVhost
	{Rule: 70, Stop: true},                                           // 141 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1441}}},            // 142 withTls
	{Rule: 71, Stop: true},                                           // 143 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1447}}},            // 144 createEndpoint
	{Rule: 72, Stop: true},                                           // 145 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1464}}},            // 146 requirement
	{Rule: 73, Stop: true},                                           // 147 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1482}}},            // 148 signature
	{Rule: 74, Stop: true},                                           // 149 signature
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1488}}},            // 150 withSignaling
	{Rule: 75, Stop: true},                                           // 151 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1493}}},            // 152 path
	{Rule: 76, Stop: true},                                           // 153 path
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1495}}},            // 154 createSignaling
	{Rule: 77, Stop: true},                                           // 155 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1534}}},            // 156 signalingFormat
	{Rule: 78, Stop: true},                                           // 157 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1552}}},            // 158 signalingStep
	{Rule: 79, Stop: true},                                           // 159 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1554}}},            // 160 capture
	{Rule: 80, Stop: true},                                           // 161 capture
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1557}}},            // 162 failJaq
	{Rule: 81, Stop: true},                                           // 163 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1561}}},            // 164 programs
	{Rule: 82, Stop: true},                                           // 165 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1569}}},            // 166 createBranch
	{Rule: 83, Stop: true},                                           // 167 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1581}}},            // 168 branchLimit
	{Rule: 84, Stop: true},                                           // 169 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1587}}},            // 170 createRelay
	{Rule: 85, Stop: true},                                           // 171 createRelay
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1604}}},            // 172 materializedState
	{Rule: 86, Stop: true},                                           // 173 materializedState
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1611}}},            // 174 alterRelay
	{Rule: 87, Stop: true},                                           // 175 alterRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1638}}},            // 176 relayOperation
	{Rule: 88, Stop: true},                                           // 177 relayOperation
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1640}}},            // 178 createClient
	{Rule: 89, Stop: true},                                           // 179 createClient
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1673}}},            // 180 clientType
	{Rule: 90, Stop: true},                                           // 181 clientType
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1675}}},            // 182 mount
	{Rule: 91, Stop: true},                                           // 183 mount
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1680}}},            // 184 createPlacement
	{Rule: 92, Stop: true},                                           // 185 createPlacement
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1691}}},            // 186 nodeMembers
	{Rule: 93, Stop: true},                                           // 187 nodeMembers
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1699}}},            // 188 nodeTargets
	{Rule: 94, Stop: true},                                           // 189 nodeTargets
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1707}}},            // 190 alterPlacement
	{Rule: 95, Stop: true},                                           // 191 alterPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1734}}},            // 192 placementOperation
	{Rule: 96, Stop: true},                                           // 193 placementOperation
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1736}}},            // 194 createHashMap
	{Rule: 97, Stop: true},                                           // 195 createHashMap
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1747}}},            // 196 lookup
	{Rule: 98, Stop: true},                                           // 197 lookup
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1802}}},            // 198 createUdf
	{Rule: 99, Stop: true},                                           // 199 createUdf
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1804}}},           // 200 udfArgument
	{Rule: 100, Stop: true},                                          // 201 udfArgument
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1809}}},           // 202 createSubscription
	{Rule: 101, Stop: true},                                          // 203 createSubscription
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1822}}},           // 204 sampleRate
	{Rule: 102, Stop: true},                                          // 205 sampleRate
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1827}}},           // 206 deleteSubscription
	{Rule: 103, Stop: true},                                          // 207 deleteSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1831}}},           // 208 dropStatement
	{Rule: 104, Stop: true},                                          // 209 dropStatement
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1981}}},           // 210 droppedModel
	{Rule: 105, Stop: true},                                          // 211 droppedModel
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1983}}},           // 212 showStatement
	{Rule: 106, Stop: true},                                          // 213 showStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2018}}},           // 214 showCreateDomain
	{Rule: 107, Stop: true},                                          // 215 showCreateDomain
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2086}}},           // 216 modelRef
	{Rule: 108, Stop: true},                                          // 217 modelRef
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2088}}},           // 218 describeStatement
	{Rule: 109, Stop: true},                                          // 219 describeStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2148}}},           // 220 describedModel
	{Rule: 110, Stop: true},                                          // 221 describedModel
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2150}}},           // 222 branchBindings
	{Rule: 111, Stop: true},                                          // 223 branchBindings
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2164}}},           // 224 branchBinding
	{Rule: 112, Stop: true},                                          // 225 branchBinding
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2168}}},           // 226 describeTransaction
	{Rule: 113, Stop: true},                                          // 227 describeTransaction
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2179}}},           // 228 formatSelector
	{Rule: 114, Stop: true},                                          // 229 formatSelector
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2182}}},           // 230 cordonNode
	{Rule: 115, Stop: true},                                          // 231 cordonNode
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2186}}},           // 232 uncordonNode
	{Rule: 116, Stop: true},                                          // 233 uncordonNode
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2190}}},           // 234 drainNode
	{Rule: 117, Stop: true},                                          // 235 drainNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2194}}},           // 236 dropNode
	{Rule: 118, Stop: true},                                          // 237 dropNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2200}}},           // 238 rebalance
	{Rule: 119, Stop: true},                                          // 239 rebalance
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2205}}},           // 240 relocate
	{Rule: 120, Stop: true},                                          // 241 relocate
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2214}}},           // 242 relocation
	{Rule: 121, Stop: true},                                          // 243 relocation
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2232}}},           // 244 members
	{Rule: 122, Stop: true},                                          // 245 members
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2240}}},           // 246 preferences
	{Rule: 123, Stop: true},                                          // 247 preferences
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2272}}},           // 248 member
	{Rule: 124, Stop: true},                                          // 249 member
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2274}}},           // 250 useDomain
	{Rule: 125, Stop: true},                                          // 251 useDomain
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2277}}},           // 252 listDomains
	{Rule: 126, Stop: true},                                          // 253 listDomains
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2280}}},           // 254 begin
	{Rule: 127, Stop: true},                                          // 255 begin
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2282}}},           // 256 commit
	{Rule: 128, Stop: true},                                          // 257 commit
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2284}}},           // 258 revert
	{Rule: 129, Stop: true},                                          // 259 revert
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2286}}},           // 260 attachTransaction
	{Rule: 130, Stop: true},                                          // 261 attachTransaction
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2290}}},           // 262 backup
	{Rule: 131, Stop: true},                                          // 263 backup
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2340}}},           // 264 restore
	{Rule: 132, Stop: true},                                          // 265 restore
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2344}}},           // 266 restoreOptions
	{Rule: 133, Stop: true},                                          // 267 restoreOptions
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2353}}},           // 268 expr
	{Rule: 134, Stop: true},                                          // 269 expr
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2373}}},           // 270 term
	{Rule: 135, Stop: true},                                          // 271 term
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2441}}},           // 272 comparison
	{Rule: 136, Stop: true},                                          // 273 comparison
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2454}}},           // 274 primary
	{Rule: 137, Stop: true},                                          // 275 primary
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2456}}},           // 276 literal
	{Rule: 138, Stop: true},                                          // 277 literal
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2458}}},           // 278 udfCall
	{Rule: 139, Stop: true},                                          // 279 udfCall
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2465}}},           // 280 call
	{Rule: 140, Stop: true},                                          // 281 call
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2496}}},           // 282 nestedType
	{Rule: 141, Stop: true},                                          // 283 nestedType
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2498}}},           // 284 functionName
	{Rule: 142, Stop: true},                                          // 285 functionName
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2511}}},           // 286 arguments
	{Rule: 143, Stop: true},                                          // 287 arguments
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2513}}},           // 288 array
	{Rule: 144, Stop: true},                                          // 289 array
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2527}}},           // 290 ifExpr
	{Rule: 145, Stop: true},                                          // 291 ifExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2535}}},           // 292 caseExpr
	{Rule: 146, Stop: true},                                          // 293 caseExpr
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2550}}},           // 294 caseOperand
	{Rule: 147, Stop: true},                                          // 295 caseOperand
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2552}}},           // 296 whenArm
	{Rule: 148, Stop: true},                                          // 297 whenArm
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2563}}},           // 298 fieldRef
	{Rule: 149, Stop: true},                                          // 299 fieldRef
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2565}}},           // 300 stateRef
	{Rule: 150, Stop: true},                                          // 301 stateRef
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2571}}},           // 302 fieldName
	{Rule: 151, Stop: true},                                          // 303 fieldName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2573}}},           // 304 scope
	{Rule: 152, Stop: true},                                          // 305 scope
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2575}}},           // 306 castType
	{Rule: 153, Stop: true},                                          // 307 castType
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2577}}},           // 308 ifNotExists
	{Rule: 154, Stop: true},                                          // 309 ifNotExists
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2581}}},           // 310 ifExists
	{Rule: 155, Stop: true},                                          // 311 ifExists
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2584}}},           // 312 orReplace
	{Rule: 156, Stop: true},                                          // 313 orReplace
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2587}}},           // 314 attachment
	{Rule: 157, Stop: true},                                          // 315 attachment
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2589}}},           // 316 count
	{Rule: 158, Stop: true},                                          // 317 count
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2591}}},           // 318 unsigned
	{Rule: 159, Stop: true},                                          // 319 unsigned
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2593}}},           // 320 duration
	{Rule: 160, Stop: true},                                          // 321 duration
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2596}}},           // 322 durationUnit
	{Rule: 161, Stop: true},                                          // 323 durationUnit
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2598}}},           // 324 byteSize
	{Rule: 162, Stop: true},                                          // 325 byteSize
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2601}}},           // 326 byteUnit
	{Rule: 163, Stop: true},                                          // 327 byteUnit
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2605}}},           // 328 externalName
	{Rule: 164, Stop: true},                                          // 329 externalName
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2607}}},           // 330 literalValue
	{Rule: 165, Stop: true},                                          // 331 literalValue
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2609}}},           // 332 resourceBinding
	{Rule: 166, Stop: true},                                          // 333 resourceBinding
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2614}}},           // 334 versionSelector
	{Rule: 167, Stop: true},                                          // 335 versionSelector
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2629}}},           // 336 hostName
	{Rule: 168, Stop: true},                                          // 337 hostName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2631}}},           // 338 hostLabel
	{Rule: 169, Stop: true},                                          // 339 hostLabel
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2648}}},           // 340 hostAtom
	{Rule: 170, Stop: true},                                          // 341 hostAtom
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2650}}},           // 342 configBlock
	{Rule: 171, Stop: true},                                          // 343 configBlock
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2667}}},           // 344 configEntry
	{Rule: 172, Stop: true},                                          // 345 configEntry
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2674}}},           // 346 configValue
	{Rule: 173, Stop: true},                                          // 347 configValue
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2676}}},           // 348 inputs
	{Rule: 174, Stop: true},                                          // 349 inputs
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2687}}},           // 350 input
	{Rule: 175, Stop: true},                                          // 351 input
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2691}}},           // 352 collect
	{Rule: 176, Stop: true},                                          // 353 collect
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2700}}},           // 354 filter
	{Rule: 177, Stop: true},                                          // 355 filter
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2703}}},           // 356 whereClause
	{Rule: 178, Stop: true},                                          // 357 whereClause
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2710}}},           // 358 branching
	{Rule: 179, Stop: true},                                          // 359 branching
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2712}}},           // 360 stateDependency
	{Rule: 180, Stop: true},                                          // 361 stateDependency
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2735}}},           // 362 statePolicy
	{Rule: 181, Stop: true},                                          // 363 statePolicy
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2739}}},           // 364 defaultSet
	{Rule: 182, Stop: true},                                          // 365 defaultSet
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2745}}},           // 366 construction
	{Rule: 183, Stop: true},                                          // 367 construction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2756}}},           // 368 inherit
	{Rule: 184, Stop: true},                                          // 369 inherit
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2779}}},           // 370 inheritItem
	{Rule: 185, Stop: true},                                          // 371 inheritItem
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2784}}},           // 372 setClause
	{Rule: 186, Stop: true},                                          // 373 setClause
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2793}}},           // 374 assignment
	{Rule: 187, Stop: true},                                          // 375 assignment
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2801}}},           // 376 setTarget
	{Rule: 188, Stop: true},                                          // 377 setTarget
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2803}}},           // 378 invokeClause
	{Rule: 189, Stop: true},                                          // 379 invokeClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2812}}},           // 380 invocation
	{Rule: 190, Stop: true},                                          // 381 invocation
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2817}}},           // 382 flush
	{Rule: 191, Stop: true},                                          // 383 flush
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2828}}},           // 384 retry
	{Rule: 192, Stop: true},                                          // 385 retry
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2835}}},           // 386 ackTimeout
	{Rule: 193, Stop: true},                                          // 387 ackTimeout
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2841}}},           // 388 ackWindow
	{Rule: 194, Stop: true},                                          // 389 ackWindow
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2843}}},           // 390 parallel
	{Rule: 195, Stop: true},                                          // 391 parallel
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2848}}},           // 392 messageError
	{Rule: 196, Stop: true},                                          // 393 messageError
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2867}}},           // 394 errorSet
	{Rule: 197, Stop: true},                                          // 395 errorSet
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2871}}},           // 396 generalError
	{Rule: 198, Stop: true},                                          // 397 generalError
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2879}}},           // 398 route
	{Rule: 199, Stop: true},                                          // 399 route
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2888}}},           // 400 into
	{Rule: 200, Stop: true},                                          // 401 into
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2896}}},           // 402 entryRoute
	{Rule: 201, Stop: true},                                          // 403 entryRoute
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2923}}},           // 404 entryBranch
	{Rule: 202, Stop: true},                                          // 405 entryBranch
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2929}}},           // 406 branchSet
	{Rule: 203, Stop: true},                                          // 407 branchSet
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2937}}},           // 408 setRoute
	{Rule: 204, Stop: true},                                          // 409 setRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2952}}},           // 410 windowRoute
	{Rule: 205, Stop: true},                                          // 411 windowRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2964}}},           // 412 wasmRoute
	{Rule: 206, Stop: true},                                          // 413 wasmRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2975}}},           // 414 addedRoute
	{Rule: 207, Stop: true},                                          // 415 addedRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2984}}},           // 416 addedEntryRoute
	{Rule: 208, Stop: true},                                          // 417 addedEntryRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2996}}},           // 418 addedSetRoute
	{Rule: 209, Stop: true},                                          // 419 addedSetRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3008}}},           // 420 createReingestor
	{Rule: 210, Stop: true},                                          // 421 createReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3026}}},           // 422 alterReingestor
	{Rule: 211, Stop: true},                                          // 423 alterReingestor
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3040}}},           // 424 reingestorOperation
	{Rule: 212, Stop: true},                                          // 425 reingestorOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3070}}},           // 426 nodeOperation
	{Rule: 213, Stop: true},                                          // 427 nodeOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3096}}},           // 428 inputOperation
	{Rule: 214, Stop: true},                                          // 429 inputOperation
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3098}}},           // 430 createJunction
	{Rule: 215, Stop: true},                                          // 431 createJunction
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3122}}},           // 432 unnest
	{Rule: 216, Stop: true},                                          // 433 unnest
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3131}}},           // 434 unnestedList
	{Rule: 217, Stop: true},                                          // 435 unnestedList
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3136}}},           // 436 createDeduplicator
	{Rule: 218, Stop: true},                                          // 437 createDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3159}}},           // 438 deduplicateOn
	{Rule: 219, Stop: true},                                          // 439 deduplicateOn
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3169}}},           // 440 maxTime
	{Rule: 220, Stop: true},                                          // 441 maxTime
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3173}}},           // 442 createReorderer
	{Rule: 221, Stop: true},                                          // 443 createReorderer
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3196}}},           // 444 orderBy
	{Rule: 222, Stop: true},                                          // 445 orderBy
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3211}}},           // 446 processorOperation
	{Rule: 223, Stop: true},                                          // 447 processorOperation
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3213}}},           // 448 alterJunction
	{Rule: 224, Stop: true},                                          // 449 alterJunction
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3223}}},           // 450 alterDeduplicator
	{Rule: 225, Stop: true},                                          // 451 alterDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3238}}},           // 452 deduplicatorOperation
	{Rule: 226, Stop: true},                                          // 453 deduplicatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3240}}},           // 454 alterReorderer
	{Rule: 227, Stop: true},                                          // 455 alterReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3255}}},           // 456 reordererOperation
	{Rule: 228, Stop: true},                                          // 457 reordererOperation
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3257}}},           // 458 createWindow
	{Rule: 229, Stop: true},                                          // 459 createWindow
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3292}}},           // 460 windowExtent
	{Rule: 230, Stop: true},                                          // 461 windowExtent
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3297}}},           // 462 windowStep
	{Rule: 231, Stop: true},                                          // 463 windowStep
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3300}}},           // 464 windowAlignment
	{Rule: 232, Stop: true},                                          // 465 windowAlignment
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3309}}},           // 466 windowOffset
	{Rule: 233, Stop: true},                                          // 467 windowOffset
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3312}}},           // 468 windowLateness
	{Rule: 234, Stop: true},                                          // 469 windowLateness
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3315}}},           // 470 windowSession
	{Rule: 235, Stop: true},                                          // 471 windowSession
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3323}}},           // 472 sessionWidth
	{Rule: 236, Stop: true},                                          // 473 sessionWidth
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3326}}},           // 474 groupBy
	{Rule: 237, Stop: true},                                          // 475 groupBy
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3336}}},           // 476 ranking
	{Rule: 238, Stop: true},                                          // 477 ranking
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3355}}},           // 478 rankingKey
	{Rule: 239, Stop: true},                                          // 479 rankingKey
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3367}}},           // 480 windowBounds
	{Rule: 240, Stop: true},                                          // 481 windowBounds
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3369}}},           // 482 messageBound
	{Rule: 241, Stop: true},                                          // 483 messageBound
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3372}}},           // 484 durationBound
	{Rule: 242, Stop: true},                                          // 485 durationBound
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3376}}},           // 486 createCorrelator
	{Rule: 243, Stop: true},                                          // 487 createCorrelator
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3413}}},           // 488 timeoutAction
	{Rule: 244, Stop: true},                                          // 489 timeoutAction
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3415}}},           // 490 createInferencer
	{Rule: 245, Stop: true},                                          // 491 createInferencer
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3469}}},           // 492 tensorInput
	{Rule: 246, Stop: true},                                          // 493 tensorInput
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3473}}},           // 494 tensorDeclaration
	{Rule: 247, Stop: true},                                          // 495 tensorDeclaration
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3495}}},           // 496 tensorDimension
	{Rule: 248, Stop: true},                                          // 497 tensorDimension
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3497}}},           // 498 createWasm
	{Rule: 249, Stop: true},                                          // 499 createWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3541}}},           // 500 resetWasm
	{Rule: 250, Stop: true},                                          // 501 resetWasm
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3570}}},           // 502 branchValue
	{Rule: 251, Stop: true},                                          // 503 branchValue
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3577}}},           // 504 signedLiteral
	{Rule: 252, Stop: true},                                          // 505 signedLiteral
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3579}}},           // 506 number
	{Rule: 253, Stop: true},                                          // 507 number
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3581}}},           // 508 createGenerator
	{Rule: 254, Stop: true},                                          // 509 createGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3597}}},           // 510 alterGenerator
	{Rule: 255, Stop: true},                                          // 511 alterGenerator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3623}}},           // 512 generatorOperation
	{Rule: 256, Stop: true},                                          // 513 generatorOperation
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3626}}},           // 514 createIngestor
	{Rule: 257, Stop: true},                                          // 515 createIngestor
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3646}}},           // 516 ingestError
	{Rule: 258, Stop: true},                                          // 517 ingestError
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3654}}},           // 518 generalRoute
	{Rule: 259, Stop: true},                                          // 519 generalRoute
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3681}}},           // 520 ingestOrigin
	{Rule: 260, Stop: true},                                          // 521 ingestOrigin
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3683}}},           // 522 decoding
	{Rule: 261, Stop: true},                                          // 523 decoding
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3721}}},           // 524 placedField
	{Rule: 262, Stop: true},                                          // 525 placedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3738}}},           // 526 decodedField
	{Rule: 263, Stop: true},                                          // 527 decodedField
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3750}}},           // 528 fieldOption
	{Rule: 264, Stop: true},                                          // 529 fieldOption
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3752}}},           // 530 timestamp
	{Rule: 265, Stop: true},                                          // 531 timestamp
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3771}}},           // 532 ingestSource
	{Rule: 266, Stop: true},                                          // 533 ingestSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3773}}},           // 534 kafkaSource
	{Rule: 267, Stop: true},                                          // 535 kafkaSource
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3790}}},           // 536 tombstoneRule
	{Rule: 268, Stop: true},                                          // 537 tombstoneRule
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3798}}},           // 538 kafkaOffset
	{Rule: 269, Stop: true},                                          // 539 kafkaOffset
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3800}}},           // 540 natsSource
	{Rule: 270, Stop: true},                                          // 541 natsSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3814}}},           // 542 endpointSource
	{Rule: 271, Stop: true},                                          // 543 endpointSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3820}}},           // 544 pathSource
	{Rule: 272, Stop: true},                                          // 545 pathSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3841}}},           // 546 endpointMode
	{Rule: 273, Stop: true},                                          // 547 endpointMode
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3843}}},           // 548 httpSource
	{Rule: 274, Stop: true},                                          // 549 httpSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3848}}},           // 550 prometheusSource
	{Rule: 275, Stop: true},                                          // 551 prometheusSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3855}}},           // 552 pulsarSource
	{Rule: 276, Stop: true},                                          // 553 pulsarSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3868}}},           // 554 rabbitmqSource
	{Rule: 277, Stop: true},                                          // 555 rabbitmqSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3879}}},           // 556 sqsSource
	{Rule: 278, Stop: true},                                          // 557 sqsSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3890}}},           // 558 redisSource
	{Rule: 279, Stop: true},                                          // 559 redisSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3899}}},           // 560 mqttSource
	{Rule: 280, Stop: true},                                          // 561 mqttSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3928}}},           // 562 zeromqSource
	{Rule: 281, Stop: true},                                          // 563 zeromqSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3934}}},           // 564 websocketsSource
	{Rule: 282, Stop: true},                                          // 565 websocketsSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3940}}},           // 566 syslogSource
	{Rule: 283, Stop: true},                                          // 567 syslogSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3946}}},           // 568 clientSource
	{Rule: 284, Stop: true},                                          // 569 clientSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3956}}},           // 570 requiredUsers
	{Rule: 285, Stop: true},                                          // 571 requiredUsers
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3966}}},           // 572 instances
	{Rule: 286, Stop: true},                                          // 573 instances
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3972}}},           // 574 logMode
	{Rule: 287, Stop: true},                                          // 575 logMode
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3976}}},           // 576 mqttMode
	{Rule: 288, Stop: true},                                          // 577 mqttMode
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3978}}},           // 578 ackParallel
	{Rule: 289, Stop: true},                                          // 579 ackParallel
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3991}}},           // 580 batchTimeout
	{Rule: 290, Stop: true},                                          // 581 batchTimeout
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3995}}},           // 582 ackSequential
	{Rule: 291, Stop: true},                                          // 583 ackSequential
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4003}}},           // 584 noAckParallel
	{Rule: 292, Stop: true},                                          // 585 noAckParallel
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4006}}},           // 586 noAckSequential
	{Rule: 293, Stop: true},                                          // 587 noAckSequential
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4009}}},           // 588 quiesce
	{Rule: 294, Stop: true},                                          // 589 quiesce
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4029}}},           // 590 quiesceMode
	{Rule: 295, Stop: true},                                          // 591 quiesceMode
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4050}}},           // 592 ingestorEntity
	{Rule: 296, Stop: true},                                          // 593 ingestorEntity
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4053}}},           // 594 alterIngestor
	{Rule: 297, Stop: true},                                          // 595 alterIngestor
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4103}}},           // 596 ingestorOperation
	{Rule: 298, Stop: true},                                          // 597 ingestorOperation
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4105}}},           // 598 createEmitter
	{Rule: 299, Stop: true},                                          // 599 createEmitter
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4152}}},           // 600 emitTarget
	{Rule: 300, Stop: true},                                          // 601 emitTarget
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4154}}},           // 602 emitEncoding
	{Rule: 301, Stop: true},                                          // 603 emitEncoding
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4174}}},           // 604 codecSink
	{Rule: 302, Stop: true},                                          // 605 codecSink
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4176}}},           // 606 kafkaSink
	{Rule: 303, Stop: true},                                          // 607 kafkaSink
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4184}}},           // 608 natsSink
	{Rule: 304, Stop: true},                                          // 609 natsSink
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4191}}},           // 610 pulsarSink
	{Rule: 305, Stop: true},                                          // 611 pulsarSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4199}}},           // 612 rabbitmqSink
	{Rule: 306, Stop: true},                                          // 613 rabbitmqSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4207}}},           // 614 redisSink
	{Rule: 307, Stop: true},                                          // 615 redisSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4216}}},           // 616 mqttSink
	{Rule: 308, Stop: true},                                          // 617 mqttSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4224}}},           // 618 zeromqSink
	{Rule: 309, Stop: true},                                          // 619 zeromqSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4230}}},           // 620 sqsSink
	{Rule: 310, Stop: true},                                          // 621 sqsSink
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4240}}},           // 622 fifoGroup
	{Rule: 311, Stop: true},                                          // 623 fifoGroup
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4247}}},           // 624 sqsSinkMode
	{Rule: 312, Stop: true},                                          // 625 sqsSinkMode
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4264}}},           // 626 sqsQueue
	{Rule: 313, Stop: true},                                          // 627 sqsQueue
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4266}}},           // 628 sentrySink
	{Rule: 314, Stop: true},                                          // 629 sentrySink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4272}}},           // 630 syslogSink
	{Rule: 315, Stop: true},                                          // 631 syslogSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4278}}},           // 632 noAckMode
	{Rule: 316, Stop: true},                                          // 633 noAckMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4282}}},           // 634 ackMode
	{Rule: 317, Stop: true},                                          // 635 ackMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4294}}},           // 636 brokerMode
	{Rule: 318, Stop: true},                                          // 637 brokerMode
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4296}}},           // 638 mqttSinkMode
	{Rule: 319, Stop: true},                                          // 639 mqttSinkMode
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4305}}},           // 640 natsSinkMode
	{Rule: 320, Stop: true},                                          // 641 natsSinkMode
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4312}}},           // 642 rowSink
	{Rule: 321, Stop: true},                                          // 643 rowSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4314}}},           // 644 clickhouseSink
	{Rule: 322, Stop: true},                                          // 645 clickhouseSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4326}}},           // 646 postgresSink
	{Rule: 323, Stop: true},                                          // 647 postgresSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4346}}},           // 648 mysqlSink
	{Rule: 324, Stop: true},                                          // 649 mysqlSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4363}}},           // 650 mongodbSink
	{Rule: 325, Stop: true},                                          // 651 mongodbSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4382}}},           // 652 icebergSink
	{Rule: 326, Stop: true},                                          // 653 icebergSink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4397}}},           // 654 conflictAction
	{Rule: 327, Stop: true},                                          // 655 conflictAction
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4400}}},           // 656 valuesMap
	{Rule: 328, Stop: true},                                          // 657 valuesMap
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4415}}},           // 658 valueItem
	{Rule: 329, Stop: true},                                          // 659 valueItem
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4419}}},           // 660 conflictTarget
	{Rule: 330, Stop: true},                                          // 661 conflictTarget
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4433}}},           // 662 maxBatch
	{Rule: 331, Stop: true},                                          // 663 maxBatch
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4438}}},           // 664 commitPolicy
	{Rule: 332, Stop: true},                                          // 665 commitPolicy
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4445}}},           // 666 httpSink
	{Rule: 333, Stop: true},                                          // 667 httpSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4456}}},           // 668 method
	{Rule: 334, Stop: true},                                          // 669 method
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4459}}},           // 670 requestMode
	{Rule: 335, Stop: true},                                          // 671 requestMode
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4463}}},           // 672 clientSink
	{Rule: 336, Stop: true},                                          // 673 clientSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4473}}},           // 674 clientBatch
	{Rule: 337, Stop: true},                                          // 675 clientBatch
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4481}}},           // 676 alterEmitter
	{Rule: 338, Stop: true},                                          // 677 alterEmitter
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4523}}},           // 678 emitterOperation
	{Rule: 339, Stop: true},                                          // 679 emitterOperation
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4530}}},           // 680 anySinkMode
	{Rule: 340, Stop: true},                                          // 681 anySinkMode
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4532}}},           // 682 word
	{Rule: 341, Stop: true},                                          // 683 word
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4534}}},           // 684 name
	{Rule: 342, Stop: true},                                          // 685 name
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4536}}},           // 686 relayName
	{Rule: 343, Stop: true},                                          // 687 relayName
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4538}}},           // 688 ident
	{Rule: 344, Stop: true},                                          // 689 ident
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4540}}},           // 690 instantWord
	{Rule: 345, Stop: true},                                          // 691 instantWord
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4542}}},           // 692 freshName
	{Rule: 346, Stop: true},                                          // 693 freshName
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4544}}},           // 694 freshRelay
	{Rule: 347, Stop: true},                                          // 695 freshRelay
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4546}}},           // 696 freshField
	{Rule: 348, Stop: true},                                          // 697 freshField
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4548}}},           // 698 field
	{Rule: 349, Stop: true},                                          // 699 field
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4550}}},           // 700 schemaRef
	{Rule: 350, Stop: true},                                          // 701 schemaRef
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4552}}},           // 702 jsonWireSchemaRef
	{Rule: 351, Stop: true},                                          // 703 jsonWireSchemaRef
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4554}}},           // 704 cborWireSchemaRef
	{Rule: 352, Stop: true},                                          // 705 cborWireSchemaRef
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4556}}},           // 706 avroWireSchemaRef
	{Rule: 353, Stop: true},                                          // 707 avroWireSchemaRef
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4558}}},           // 708 codecRef
	{Rule: 354, Stop: true},                                          // 709 codecRef
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4560}}},           // 710 resourceRef
	{Rule: 355, Stop: true},                                          // 711 resourceRef
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4562}}},           // 712 clientRef
	{Rule: 356, Stop: true},                                          // 713 clientRef
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4564}}},           // 714 vhostRef
	{Rule: 357, Stop: true},                                          // 715 vhostRef
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4566}}},           // 716 endpointRef
	{Rule: 358, Stop: true},                                          // 717 endpointRef
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4568}}},           // 718 signalingRef
	{Rule: 359, Stop: true},                                          // 719 signalingRef
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4570}}},           // 720 branchRef
	{Rule: 360, Stop: true},                                          // 721 branchRef
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4572}}},           // 722 relayRef
	{Rule: 361, Stop: true},                                          // 723 relayRef
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4574}}},           // 724 ingestorRef
	{Rule: 362, Stop: true},                                          // 725 ingestorRef
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4576}}},           // 726 reingestorRef
	{Rule: 363, Stop: true},                                          // 727 reingestorRef
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4578}}},           // 728 junctionRef
	{Rule: 364, Stop: true},                                          // 729 junctionRef
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4580}}},           // 730 deduplicatorRef
	{Rule: 365, Stop: true},                                          // 731 deduplicatorRef
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4582}}},           // 732 reordererRef
	{Rule: 366, Stop: true},                                          // 733 reordererRef
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4584}}},           // 734 windowRef
	{Rule: 367, Stop: true},                                          // 735 windowRef
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4586}}},           // 736 correlatorRef
	{Rule: 368, Stop: true},                                          // 737 correlatorRef
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4588}}},           // 738 inferencerRef
	{Rule: 369, Stop: true},                                          // 739 inferencerRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4590}}},           // 740 wasmRef
	{Rule: 370, Stop: true},                                          // 741 wasmRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4592}}},           // 742 generatorRef
	{Rule: 371, Stop: true},                                          // 743 generatorRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4594}}},           // 744 emitterRef
	{Rule: 372, Stop: true},                                          // 745 emitterRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4596}}},           // 746 placementRef
	{Rule: 373, Stop: true},                                          // 747 placementRef
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 4598}}},           // 748 hashMapRef
	{Rule: 374, Stop: true},                                          // 749 hashMapRef
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4600}}},           // 750 udfRef
	{Rule: 375, Stop: true},                                          // 751 udfRef
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 4602}}},           // 752 nodeMember
	{Rule: 376, Stop: true},                                          // 753 nodeMember
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 4604}}},           // 754 domainRef
	{Rule: 377, Stop: true},                                          // 755 domainRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 4606}}},           // 756 userRef
	{Rule: 378, Stop: true},                                          // 757 userRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 4608}}},           // 758 tokenRef
	{Rule: 379, Stop: true},                                          // 759 tokenRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 4610}}},           // 760 subscriptionRef
	{Rule: 380, Stop: true},                                          // 761 subscriptionRef
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 4612}}},           // 762 nodeRef
	{Rule: 381, Stop: true},                                          // 763 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 765, Callee: 2}}},   // 764 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 766, Set: 0}}},    // 765 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 766 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 768, Callee: 134}}}, // 767 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 769, Set: 0}}},    // 768 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 769 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 3}}},   // 770 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 6}}},   // 771 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 104}}}, // 772 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 106}}}, // 773 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 109}}}, // 774 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 12}}},  // 775 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 16}}},  // 776 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 125}}}, // 777 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 126}}}, // 778 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 127}}}, // 779 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 128}}}, // 780 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 129}}}, // 781 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 103}}}, // 782 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 130}}}, // 783 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 67}}},  // 784 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 68}}},  // 785 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 250}}}, // 786 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 98}}},  // 787 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 115}}}, // 788 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 116}}}, // 789 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 117}}}, // 790 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 120}}}, // 791 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 119}}}, // 792 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 131}}}, // 793 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 132}}}, // 794 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 21}}},  // 795 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 798, Callee: 22}}},  // 796 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 770}, {Kind: Step, Target: 771}, {Kind: Step, Target: 772}, {Kind: Step, Target: 773}, {Kind: Step, Target: 774}, {Kind: Step, Target: 775}, {Kind: Step, Target: 776}, {Kind: Step, Target: 777}, {Kind: Step, Target: 778}, {Kind: Step, Target: 779}, {Kind: Step, Target: 780}, {Kind: Step, Target: 781}, {Kind: Step, Target: 782}, {Kind: Step, Target: 783}, {Kind: Step, Target: 784}, {Kind: Step, Target: 785}, {Kind: Step, Target: 786}, {Kind: Step, Target: 787}, {Kind: Step, Target: 788}, {Kind: Step, Target: 789}, {Kind: Step, Target: 790}, {Kind: Step, Target: 791}, {Kind: Step, Target: 792}, {Kind: Step, Target: 793}, {Kind: Step, Target: 794}, {Kind: Step, Target: 795}, {Kind: Step, Target: 796}}}, // 797 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 798 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 807, Set: 1}}},                                             // 799 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 803, Callee: 154}}},                                          // 800 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 803, Callee: 156}}},                                          // 801 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 800}, {Kind: Step, Target: 801}, {Kind: Step, Target: 803}}}, // 802 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 804}}},                                                       // 803 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 808, Callee: 4}}},                                            // 804 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 808, Callee: 101}}},                                          // 805 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 808, Callee: 25}}},                                           // 806 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 802}, {Kind: Step, Target: 805}, {Kind: Step, Target: 806}}}, // 807 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 808 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 831, Callee: 7}}},                                            // 809 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 831, Callee: 17}}},                                           // 810 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 831, Callee: 28}}},                                           // 811 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 831, Callee: 37}}},                                           // 812 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 831, Callee: 49}}},                                           // 813 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 831, Callee: 89}}},                                           // 814 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 831, Callee: 70}}},                                           // 815 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 831, Callee: 72}}},                                           // 816 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 831, Callee: 77}}},                                           // 817 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 831, Callee: 83}}},                                           // 818 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 831, Callee: 85}}},                                           // 819 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 831, Callee: 257}}},                                          // 820 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 823, Callee: 157}}},                                          // 821 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 821}, {Kind: Step, Target: 823}}},                            // 822 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 824}}},                                                       // 823 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 831, Callee: 5}}},                                            // 824 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 831, Callee: 254}}},                                          // 825 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 831, Callee: 65}}},                                           // 826 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 831, Callee: 92}}},                                           // 827 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 831, Callee: 97}}},                                           // 828 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 831, Callee: 99}}},                                           // 829 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 809}, {Kind: Step, Target: 810}, {Kind: Step, Target: 811}, {Kind: Step, Target: 812}, {Kind: Step, Target: 813}, {Kind: Step, Target: 814}, {Kind: Step, Target: 815}, {Kind: Step, Target: 816}, {Kind: Step, Target: 817}, {Kind: Step, Target: 818}, {Kind: Step, Target: 819}, {Kind: Step, Target: 820}, {Kind: Step, Target: 822}, {Kind: Step, Target: 825}, {Kind: Step, Target: 826}, {Kind: Step, Target: 827}, {Kind: Step, Target: 828}, {Kind: Step, Target: 829}}}, // 830 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 831 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 842, Callee: 210}}}, // 832 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 842, Callee: 215}}}, // 833 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 842, Callee: 218}}}, // 834 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 842, Callee: 221}}}, // 835 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 842, Callee: 229}}}, // 836 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 842, Callee: 243}}}, // 837 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 842, Callee: 245}}}, // 838 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 842, Callee: 249}}}, // 839 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 842, Callee: 299}}}, // 840 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 832}, {Kind: Step, Target: 833}, {Kind: Step, Target: 834}, {Kind: Step, Target: 835}, {Kind: Step, Target: 836}, {Kind: Step, Target: 837}, {Kind: Step, Target: 838}, {Kind: Step, Target: 839}, {Kind: Step, Target: 840}}}, // 841 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 842 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 857, Set: 2}}},    // 843 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 858, Callee: 11}}},  // 844 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 858, Callee: 35}}},  // 845 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 858, Callee: 45}}},  // 846 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 858, Callee: 87}}},  // 847 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 858, Callee: 297}}}, // 848 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 858, Callee: 211}}}, // 849 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 858, Callee: 224}}}, // 850 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 858, Callee: 225}}}, // 851 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 858, Callee: 227}}}, // 852 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 858, Callee: 255}}}, // 853 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 858, Callee: 338}}}, // 854 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 858, Callee: 95}}},  // 855 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 858, Callee: 18}}},  // 856 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 844}, {Kind: Step, Target: 845}, {Kind: Step, Target: 846}, {Kind: Step, Target: 847}, {Kind: Step, Target: 848}, {Kind: Step, Target: 849}, {Kind: Step, Target: 850}, {Kind: Step, Target: 851}, {Kind: Step, Target: 852}, {Kind: Step, Target: 853}, {Kind: Step, Target: 854}, {Kind: Step, Target: 855}, {Kind: Step, Target: 856}}}, // 857 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 858 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 861, Set: 3}}},                                                                             // 859 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 859}, {Kind: Step, Target: 861}}},                                                            // 860 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 862}}},                                                                                       // 861 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 863, Set: 4}}},                                                                             // 862 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 866, Callee: 346}}},                                                                          // 863 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 866, Callee: 8}}},                                                                            // 864 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 860}, {Kind: Step, Target: 864}}},                                                            // 865 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 868}}},                                                                                       // 866 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 869, Callee: 9}}},                                                                            // 867 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 867}, {Kind: Step, Target: 869}}},                                                            // 868 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 869 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 871, Set: 5}}},                                                                             // 870 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 872, Set: 4}}},                                                                             // 871 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 873, Callee: 346}}},                                                                          // 872 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 874, Set: 6}}},                                                                             // 873 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 875, Set: 7}}},                                                                             // 874 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 876, Callee: 160}}},                                                                          // 875 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 877, Set: 8}}},                                                                             // 876 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 878, Callee: 160}}},                                                                          // 877 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 878 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 880, Set: 9}}},                                                                             // 879 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 881, Callee: 10}}},                                                                           // 880 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 881 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 883, Set: 10}}},                                                                           // 882 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 890, Set: 11}}},                                                                           // 883 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 885, Set: 12}}},                                                                           // 884 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 890, Set: 11}}},                                                                           // 885 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 890, Set: 13}}},                                                                           // 886 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 888, Set: 14}}},                                                                           // 887 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 890, Set: 15}}},                                                                           // 888 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 882}, {Kind: Step, Target: 884}, {Kind: Step, Target: 886}, {Kind: Step, Target: 887}}},     // 889 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 890 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 892, Set: 4}}},                                                                            // 891 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 893, Set: 16}}},                                                                           // 892 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 894, Set: 9}}},                                                                            // 893 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 895, Callee: 10}}},                                                                          // 894 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 895 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 898, Set: 17}}},                                                                           // 896 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 899, Callee: 13}}},                                                                          // 897 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 897}, {Kind: Step, Target: 899}}},                                                           // 898 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 899 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 903, Set: 18}}},                                                                           // 900 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 904, Set: 19}}},                                                                           // 901 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 904, Callee: 14}}},                                                                          // 902 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 901}, {Kind: Step, Target: 902}}},                                                           // 903 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 906}}},                                                                                      // 904 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 907, Callee: 15}}},                                                                          // 905 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 905}, {Kind: Step, Target: 907}}},                                                           // 906 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 907 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 911, Set: 20}}},                                                                           // 908 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 911, Callee: 345}}},                                                                         // 909 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 908}, {Kind: Step, Target: 909}}},                                                           // 910 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 911 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 913, Set: 21}}},                                                                           // 912 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 914, Set: 22}}},                                                                           // 913 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 915, Set: 23}}},                                                                           // 914 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 915 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 917, Set: 24}}},                                                                           // 916 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 917 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 919, Set: 25}}},                                                                           // 918 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 920, Callee: 346}}},                                                                         // 919 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 921, Set: 6}}},                                                                            // 920 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 922, Set: 26}}},                                                                           // 921 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 923, Set: 20}}},                                                                           // 922 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 923 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 925, Set: 25}}},                                                                           // 924 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 926, Callee: 378}}},                                                                         // 925 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 927, Set: 16}}},                                                                           // 926 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 928, Set: 26}}},                                                                           // 927 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 929, Set: 20}}},                                                                           // 928 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 929 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 932, Set: 4}}},                                                                            // 930 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 933, Callee: 155}}},                                                                         // 931 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 931}, {Kind: Step, Target: 933}}},                                                           // 932 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 934}}},                                                                                      // 933 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 935, Callee: 377}}},                                                                         // 934 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 935 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 938, Set: 25}}},                                                                           // 936 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 939, Callee: 155}}},                                                                         // 937 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 937}, {Kind: Step, Target: 939}}},                                                           // 938 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 940}}},                                                                                      // 939 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 941, Callee: 378}}},                                                                         // 940 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 941 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 943, Set: 27}}},                                                                           // 942 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 944, Callee: 23}}},                                                                          // 943 grant
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 945, Set: 28}}},                                                                           // 944 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 946, Callee: 378}}},                                                                         // 945 grant
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 946 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 948, Set: 29}}},                                                                           // 947 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 949, Callee: 23}}},                                                                          // 948 revoke
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 950, Set: 30}}},                                                                           // 949 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 951, Callee: 378}}},                                                                         // 950 revoke
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 951 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 953, Set: 31}}},                                                                           // 952 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 957, Set: 32}}},                                                                           // 953 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 958, Set: 33}}},                                                                           // 954 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 956, Set: 4}}},                                                                            // 955 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 958, Callee: 377}}},                                                                         // 956 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 954}, {Kind: Step, Target: 955}}},                                                           // 957 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 958 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 961, Set: 34}}},                                                                           // 959 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 962, Callee: 27}}},                                                                          // 960 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 960}, {Kind: Step, Target: 962}}},                                                           // 961 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 962 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 964, Set: 35}}},                                                                           // 963 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 966, Callee: 346}}},                                                                         // 964 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 967, Callee: 27}}},                                                                          // 965 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 965}, {Kind: Step, Target: 967}}},                                                           // 966 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 968}}},                                                                                      // 967 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 969, Set: 36}}},                                                                           // 968 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 970, Set: 37}}},                                                                           // 969 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 971, Callee: 160}}},                                                                         // 970 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 971 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 974, Set: 35}}},                                                                           // 972 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 975, Callee: 155}}},                                                                         // 973 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 973}, {Kind: Step, Target: 975}}},                                                           // 974 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 976}}},                                                                                      // 975 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 978, Callee: 379}}},                                                                         // 976 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 979, Callee: 27}}},                                                                          // 977 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 977}, {Kind: Step, Target: 979}}},                                                           // 978 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 979 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 981, Set: 38}}},                                                                           // 980 forUser
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 982, Callee: 378}}},                                                                         // 981 forUser
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 982 forUser
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 984, Set: 39}}},                                                                           // 983 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 985, Callee: 346}}},                                                                         // 984 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 986, Callee: 29}}},                                                                          // 985 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 986 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 988, Set: 40}}},                                                                           // 987 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 993, Callee: 30}}},                                                                          // 988 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 990, Set: 41}}},                                                                           // 989 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 992, Callee: 30}}},                                                                          // 990 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 989}}},                                                                                      // 991 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 995}}},                                                                                      // 992 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 991}, {Kind: Step, Target: 994}}},                                                           // 993 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 997}}},                                                                                      // 994 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 993}}},                                                                                      // 995 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 998, Set: 41}}},                                                                           // 996 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 996}, {Kind: Step, Target: 998}}},                                                           // 997 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 999}}},                                                                                      // 998 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1000, Set: 42}}},                                                                          // 999 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 1000 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1002, Callee: 348}}},                                                                        // 1001 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1003, Callee: 32}}},                                                                         // 1002 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1004, Callee: 31}}},                                                                         // 1003 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 1004 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1007, Set: 43}}},                                                                          // 1005 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1008, Set: 44}}},                                                                          // 1006 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1006}, {Kind: Step, Target: 1008}}},                                                         // 1007 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1015}}},                                                                                     // 1008 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1011, Set: 44}}},                                                                          // 1009 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1012, Set: 43}}},                                                                          // 1010 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1010}, {Kind: Step, Target: 1012}}},                                                         // 1011 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1015}}},                                                                                     // 1012 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1015}}},                                                                                     // 1013 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1005}, {Kind: Step, Target: 1009}, {Kind: Step, Target: 1013}}},                             // 1014 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 1015 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1034, Callee: 33}}},                                                                         // 1016 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1018, Set: 45}}},                                                                          // 1017 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1019, Set: 46}}},                                                                          // 1018 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1022, Callee: 32}}},                                                                         // 1019 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1021, Set: 41}}},                                                                          // 1020 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1023, Callee: 34}}},                                                                         // 1021 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1020}}},                                                                                     // 1022 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1024}}},                                                                                     // 1023 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1022}, {Kind: Step, Target: 1025}}},                                                         // 1024 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1026}}},                                                                                     // 1025 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1027, Set: 47}}},                                                                          // 1026 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1034}}},                                                                                     // 1027 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1029, Set: 48}}},                                                                          // 1028 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1030, Set: 46}}},                                                                          // 1029 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1031, Callee: 32}}},                                                                         // 1030 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1032, Set: 47}}},                                                                          // 1031 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1034}}},                                                                                     // 1032 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1016}, {Kind: Step, Target: 1017}, {Kind: Step, Target: 1028}}},                             // 1033 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 1034 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1036, Set: 49}}},                                                                          // 1035 scalarType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1036 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1038, Set: 23}}},                                                                          // 1037 dimension
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1038 dimension
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1040, Set: 39}}},                                                                          // 1039 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1041, Callee: 350}}},                                                                        // 1040 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1046, Callee: 36}}},                                                                         // 1041 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1043, Set: 41}}},                                                                          // 1042 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1045, Callee: 36}}},                                                                         // 1043 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1042}}},                                                                                     // 1044 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1048}}},                                                                                     // 1045 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1044}, {Kind: Step, Target: 1047}}},                                                         // 1046 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1050}}},                                                                                     // 1047 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1046}}},                                                                                     // 1048 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1051, Set: 41}}},                                                                          // 1049 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1049}, {Kind: Step, Target: 1051}}},                                                         // 1050 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1051 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1053, Set: 50}}},                                                                          // 1052 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1054, Set: 51}}},                                                                          // 1053 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1075, Callee: 30}}},                                                                         // 1054 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1056, Set: 52}}},                                                                          // 1055 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1057, Set: 51}}},                                                                          // 1056 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1075, Callee: 349}}},                                                                        // 1057 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1059, Set: 53}}},                                                                          // 1058 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1060, Set: 51}}},                                                                          // 1059 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1061, Callee: 349}}},                                                                        // 1060 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1062, Set: 28}}},                                                                          // 1061 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1063, Callee: 348}}},                                                                        // 1062 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1075}}},                                                                                     // 1063 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1065, Set: 2}}},                                                                           // 1064 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1066, Set: 51}}},                                                                          // 1065 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1072, Callee: 349}}},                                                                        // 1066 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1068, Set: 16}}},                                                                          // 1067 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1069, Set: 54}}},                                                                          // 1068 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1073, Callee: 32}}},                                                                         // 1069 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1071, Set: 55}}},                                                                          // 1070 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1073, Set: 56}}},                                                                          // 1071 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1067}, {Kind: Step, Target: 1070}}},                                                         // 1072 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1075}}},                                                                                     // 1073 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1052}, {Kind: Step, Target: 1055}, {Kind: Step, Target: 1058}, {Kind: Step, Target: 1064}}}, // 1074 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1075 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1113, Set: 57}}},                                                                          // 1076 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1078, Set: 58}}},                                                                          // 1077 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1079, Set: 39}}},                                                                          // 1078 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1080, Callee: 346}}},                                                                        // 1079 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1081, Callee: 38}}},                                                                         // 1080 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1082, Set: 40}}},                                                                          // 1081 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1087, Callee: 39}}},                                                                         // 1082 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1084, Set: 41}}},                                                                          // 1083 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1086, Callee: 39}}},                                                                         // 1084 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1083}}},                                                                                     // 1085 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1089}}},                                                                                     // 1086 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1085}, {Kind: Step, Target: 1088}}},                                                         // 1087 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1091}}},                                                                                     // 1088 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1087}}},                                                                                     // 1089 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1092, Set: 41}}},                                                                          // 1090 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1090}, {Kind: Step, Target: 1092}}},                                                         // 1091 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1093}}},                                                                                     // 1092 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1094, Set: 42}}},                                                                          // 1093 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1114}}},                                                                                     // 1094 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1096, Set: 59}}},                                                                          // 1095 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1097, Set: 39}}},                                                                          // 1096 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1098, Callee: 346}}},                                                                        // 1097 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1099, Callee: 38}}},                                                                         // 1098 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1100, Set: 40}}},                                                                          // 1099 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1105, Callee: 42}}},                                                                         // 1100 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1102, Set: 41}}},                                                                          // 1101 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1104, Callee: 42}}},                                                                         // 1102 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1101}}},                                                                                     // 1103 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1107}}},                                                                                     // 1104 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1103}, {Kind: Step, Target: 1106}}},                                                         // 1105 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1109}}},                                                                                     // 1106 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1105}}},                                                                                     // 1107 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1110, Set: 41}}},                                                                          // 1108 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1108}, {Kind: Step, Target: 1110}}},                                                         // 1109 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1111}}},                                                                                     // 1110 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1112, Set: 42}}},                                                                          // 1111 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1114}}},                                                                                     // 1112 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1077}, {Kind: Step, Target: 1095}}},                                                         // 1113 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1114 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1116, Set: 60}}},                                                                          // 1115 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1117, Set: 61}}},                                                                          // 1116 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1117 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1119, Callee: 348}}},                                                                        // 1118 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1121, Callee: 41}}},                                                                         // 1119 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1122, Set: 43}}},                                                                          // 1120 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1120}, {Kind: Step, Target: 1122}}},                                                         // 1121 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1124}}},                                                                                     // 1122 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1125, Callee: 40}}},                                                                         // 1123 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1123}, {Kind: Step, Target: 1125}}},                                                         // 1124 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1125 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1131, Callee: 43}}},                                                                         // 1126 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1128, Set: 62}}},                                                                          // 1127 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1131, Set: 20}}},                                                                          // 1128 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1131, Set: 63}}},                                                                          // 1129 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1126}, {Kind: Step, Target: 1127}, {Kind: Step, Target: 1129}}},                             // 1130 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1131 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1133, Set: 64}}},                                                                          // 1132 jsonType
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1133 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1135, Callee: 348}}},                                                                        // 1134 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1137, Callee: 44}}},                                                                         // 1135 avroField
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1138, Set: 43}}},                                                                          // 1136 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1136}, {Kind: Step, Target: 1138}}},                                                         // 1137 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1140}}},                                                                                     // 1138 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1141, Callee: 43}}},                                                                         // 1139 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1139}, {Kind: Step, Target: 1141}}},                                                         // 1140 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1141 avroField
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1143, Set: 65}}},                                                                          // 1142 named
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1144, Set: 20}}},                                                                          // 1143 named
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1144 named
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1146, Set: 66}}},                                                                          // 1145 avroType
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1146 avroType
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1190, Set: 57}}},                                                                          // 1147 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1149, Set: 67}}},                                                                          // 1148 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1150, Set: 39}}},                                                                          // 1149 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1151, Callee: 351}}},                                                                        // 1150 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1156, Callee: 46}}},                                                                         // 1151 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1153, Set: 41}}},                                                                          // 1152 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1155, Callee: 46}}},                                                                         // 1153 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1152}}},                                                                                     // 1154 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1158}}},                                                                                     // 1155 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1154}, {Kind: Step, Target: 1157}}},                                                         // 1156 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1160}}},                                                                                     // 1157 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1156}}},                                                                                     // 1158 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1161, Set: 41}}},                                                                          // 1159 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1159}, {Kind: Step, Target: 1161}}},                                                         // 1160 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1191}}},                                                                                     // 1161 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1163, Set: 68}}},                                                                          // 1162 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1164, Set: 39}}},                                                                          // 1163 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1165, Callee: 352}}},                                                                        // 1164 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1170, Callee: 46}}},                                                                         // 1165 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1167, Set: 41}}},                                                                          // 1166 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1169, Callee: 46}}},                                                                         // 1167 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1166}}},                                                                                     // 1168 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1172}}},                                                                                     // 1169 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1168}, {Kind: Step, Target: 1171}}},                                                         // 1170 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1174}}},                                                                                     // 1171 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1170}}},                                                                                     // 1172 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1175, Set: 41}}},                                                                          // 1173 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1173}, {Kind: Step, Target: 1175}}},                                                         // 1174 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1191}}},                                                                                     // 1175 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1177, Set: 59}}},                                                                          // 1176 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1178, Set: 39}}},                                                                          // 1177 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1179, Callee: 353}}},                                                                        // 1178 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1184, Callee: 47}}},                                                                         // 1179 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1181, Set: 41}}},                                                                          // 1180 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1183, Callee: 47}}},                                                                         // 1181 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1180}}},                                                                                     // 1182 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1186}}},                                                                                     // 1183 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1182}, {Kind: Step, Target: 1185}}},                                                         // 1184 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1188}}},                                                                                     // 1185 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1184}}},                                                                                     // 1186 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1189, Set: 41}}},                                                                          // 1187 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1187}, {Kind: Step, Target: 1189}}},                                                         // 1188 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1191}}},                                                                                     // 1189 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1148}, {Kind: Step, Target: 1162}, {Kind: Step, Target: 1176}}},                             // 1190 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1191 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1204, Callee: 48}}},                                                                         // 1192 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1194, Set: 50}}},                                                                          // 1193 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1195, Set: 51}}},                                                                          // 1194 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1204, Callee: 39}}},                                                                         // 1195 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1197, Set: 2}}},                                                                           // 1196 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1198, Set: 51}}},                                                                          // 1197 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1199, Callee: 349}}},                                                                        // 1198 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1200, Set: 16}}},                                                                          // 1199 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1201, Set: 54}}},                                                                          // 1200 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1202, Callee: 41}}},                                                                         // 1201 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1204}}},                                                                                     // 1202 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1192}, {Kind: Step, Target: 1193}, {Kind: Step, Target: 1196}}},                             // 1203 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1204 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 48}}},                                                                         // 1205 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1207, Set: 50}}},                                                                          // 1206 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1208, Set: 51}}},                                                                          // 1207 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 42}}},                                                                         // 1208 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1210, Set: 2}}},                                                                           // 1209 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1211, Set: 51}}},                                                                          // 1210 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1212, Callee: 349}}},                                                                        // 1211 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1213, Set: 16}}},                                                                          // 1212 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1214, Set: 54}}},                                                                          // 1213 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1215, Callee: 44}}},                                                                         // 1214 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1217}}},                                                                                     // 1215 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1205}, {Kind: Step, Target: 1206}, {Kind: Step, Target: 1209}}},                             // 1216 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                                                                                       // 1217 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1240, Callee: 38}}},                                                                         // 1218 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1220, Set: 52}}},                                                                          // 1219 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1221, Set: 51}}},                                                                          // 1220 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1240, Callee: 349}}},                                                                        // 1221 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1223, Set: 53}}},                                                                          // 1222 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1224, Set: 51}}},                                                                          // 1223 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1225, Callee: 349}}},                                                                        // 1224 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1226, Set: 28}}},                                                                          // 1225 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1227, Callee: 348}}},                                                                        // 1226 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1240}}},                                                                                     // 1227 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1229, Set: 2}}},                                                                           // 1228 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1230, Set: 51}}},                                                                          // 1229 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1237, Callee: 349}}},                                                                        // 1230 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1232, Set: 55}}},                                                                          // 1231 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1238, Set: 43}}},                                                                          // 1232 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1234, Set: 16}}},                                                                          // 1233 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1238, Callee: 43}}},                                                                         // 1234 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1236, Set: 52}}},                                                                          // 1235 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1238, Set: 65}}},                                                                          // 1236 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1231}, {Kind: Step, Target: 1233}, {Kind: Step, Target: 1235}}},                             // 1237 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1240}}},                                                                                     // 1238 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1218}, {Kind: Step, Target: 1219}, {Kind: Step, Target: 1222}, {Kind: Step, Target: 1228}}}, // 1239 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                                                                                       // 1240 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1242, Set: 69}}},                                                                          // 1241 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1243, Callee: 346}}},                                                                        // 1242 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1251, Set: 30}}},                                                                          // 1243 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1252, Callee: 50}}},                                                                         // 1244 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1252, Callee: 51}}},                                                                         // 1245 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1252, Callee: 52}}},                                                                         // 1246 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1252, Callee: 53}}},                                                                         // 1247 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1252, Callee: 54}}},                                                                         // 1248 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1252, Callee: 55}}},                                                                         // 1249 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1252, Callee: 56}}},                                                                         // 1250 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1244}, {Kind: Step, Target: 1245}, {Kind: Step, Target: 1246}, {Kind: Step, Target: 1247}, {Kind: Step, Target: 1248}, {Kind: Step, Target: 1249}, {Kind: Step, Target: 1250}}}, // 1251 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                                                           // 1252 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1254, Set: 57}}},                                              // 1253 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1255, Set: 67}}},                                              // 1254 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1256, Set: 39}}},                                              // 1255 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1257, Callee: 351}}},                                            // 1256 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1258, Set: 28}}},                                              // 1257 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1259, Set: 39}}},                                              // 1258 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1261, Callee: 350}}},                                            // 1259 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1262, Callee: 62}}},                                             // 1260 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1260}, {Kind: Step, Target: 1262}}},                             // 1261 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                                                          // 1262 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1264, Set: 57}}},                                              // 1263 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1265, Set: 68}}},                                              // 1264 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1266, Set: 39}}},                                              // 1265 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1267, Callee: 352}}},                                            // 1266 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1268, Set: 28}}},                                              // 1267 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1269, Set: 39}}},                                              // 1268 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1271, Callee: 350}}},                                            // 1269 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1272, Callee: 62}}},                                             // 1270 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1270}, {Kind: Step, Target: 1272}}},                             // 1271 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                                                          // 1272 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1274, Set: 57}}},                                              // 1273 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1275, Set: 59}}},                                              // 1274 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1276, Set: 39}}},                                              // 1275 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1277, Callee: 353}}},                                            // 1276 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1278, Set: 28}}},                                              // 1277 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1279, Set: 39}}},                                              // 1278 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1281, Callee: 350}}},                                            // 1279 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1282, Callee: 62}}},                                             // 1280 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1280}, {Kind: Step, Target: 1282}}},                             // 1281 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                                                          // 1282 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1284, Set: 70}}},                                              // 1283 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1285, Set: 28}}},                                              // 1284 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1286, Set: 39}}},                                              // 1285 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1287, Callee: 350}}},                                            // 1286 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1289, Callee: 58}}},                                             // 1287 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1290, Callee: 62}}},                                             // 1288 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1288}, {Kind: Step, Target: 1290}}},                             // 1289 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                                                          // 1290 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1292, Set: 71}}},                                              // 1291 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1293, Set: 72}}},                                              // 1292 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1294, Callee: 166}}},                                            // 1293 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1295, Callee: 171}}},                                            // 1294 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1296, Set: 73}}},                                              // 1295 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1297, Set: 20}}},                                              // 1296 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1298, Set: 28}}},                                              // 1297 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1299, Set: 39}}},                                              // 1298 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1300, Callee: 350}}},                                            // 1299 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1302, Callee: 58}}},                                             // 1300 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1303, Callee: 62}}},                                             // 1301 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1301}, {Kind: Step, Target: 1303}}},                             // 1302 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                                                          // 1303 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1305, Set: 74}}},                                              // 1304 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1306, Set: 28}}},                                              // 1305 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1307, Set: 39}}},                                              // 1306 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1308, Callee: 350}}},                                            // 1307 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                                                          // 1308 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1310, Callee: 57}}},                                             // 1309 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1311, Set: 28}}},                                              // 1310 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1312, Set: 39}}},                                              // 1311 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1314, Callee: 350}}},                                            // 1312 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1315, Callee: 62}}},                                             // 1313 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1313}, {Kind: Step, Target: 1315}}},                             // 1314 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                                                          // 1315 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1319, Set: 75}}},                                              // 1316 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1318, Set: 76}}},                                              // 1317 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1320, Set: 20}}},                                              // 1318 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1317}, {Kind: Step, Target: 1320}}},                             // 1319 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1323}}},                                                         // 1320 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1322, Set: 77}}},                                              // 1321 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1324, Set: 78}}},                                              // 1322 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1321}, {Kind: Step, Target: 1324}}},                             // 1323 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1328}}},                                                         // 1324 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1328, Set: 79}}},                                              // 1325 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1328, Set: 80}}},                                              // 1326 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1316}, {Kind: Step, Target: 1325}, {Kind: Step, Target: 1326}}}, // 1327 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                                                          // 1328 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1330, Set: 6}}},                                               // 1329 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1331, Set: 81}}},                                              // 1330 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1337, Set: 82}}},                                              // 1331 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1334, Callee: 59}}},                                             // 1332 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1335, Callee: 60}}},                                             // 1333 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1333}, {Kind: Step, Target: 1335}}},                             // 1334 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1338}}},                                                         // 1335 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1338, Callee: 60}}},                                             // 1336 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1332}, {Kind: Step, Target: 1336}}},                             // 1337 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1340}}},                                                         // 1338 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1341, Callee: 61}}},                                             // 1339 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1339}, {Kind: Step, Target: 1341}}},                             // 1340 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                                                          // 1341 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1343, Set: 32}}},                                              // 1342 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1344, Set: 83}}},                                              // 1343 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1345, Set: 20}}},                                              // 1344 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                                                          // 1345 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1347, Set: 32}}},                                              // 1346 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1348, Set: 84}}},                                              // 1347 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1349, Set: 20}}},                                              // 1348 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                                                          // 1349 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1351, Set: 85}}},                                              // 1350 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1352, Set: 86}}},                                              // 1351 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1353, Callee: 158}}},                                            // 1352 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                                                          // 1353 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1355, Set: 87}}},                                              // 1354 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1360, Callee: 63}}},                                             // 1355 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1357, Set: 41}}},                                              // 1356 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1359, Callee: 63}}},                                             // 1357 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1356}}},                                                         // 1358 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1362}}},                                                         // 1359 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1358}, {Kind: Step, Target: 1361}}},                             // 1360 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1364}}},                                                         // 1361 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1360}}},                                                         // 1362 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1365, Set: 41}}},                                              // 1363 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1363}, {Kind: Step, Target: 1365}}},                             // 1364 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                                                          // 1365 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1367, Callee: 349}}},                                            // 1366 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1368, Set: 88}}},                                              // 1367 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1369, Callee: 64}}},                                             // 1368 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                                                          // 1369 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1377, Set: 89}}},                                              // 1370 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1377, Set: 90}}},                                              // 1371 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1377, Set: 91}}},                                              // 1372 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1377, Set: 92}}},                                              // 1373 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1375, Set: 93}}},                                              // 1374 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1377, Callee: 159}}},                                            // 1375 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1370}, {Kind: Step, Target: 1371}, {Kind: Step, Target: 1372}, {Kind: Step, Target: 1373}, {Kind: Step, Target: 1374}}}, // 1376 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1377 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1379, Set: 94}}},                  // 1378 createResource
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1380, Callee: 346}}},                // 1379 createResource
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1380 createResource
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1383, Set: 94}}},                  // 1381 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1384, Callee: 155}}},                // 1382 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1382}, {Kind: Step, Target: 1384}}}, // 1383 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1385}}},                             // 1384 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1386, Callee: 355}}},                // 1385 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1386 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1388, Set: 95}}},                  // 1387 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1389, Set: 94}}},                  // 1388 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1390, Callee: 355}}},                // 1389 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1391, Set: 96}}},                  // 1390 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1392, Set: 20}}},                  // 1391 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1392 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1394, Set: 97}}},                  // 1393 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1395, Set: 94}}},                  // 1394 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1396, Callee: 355}}},                // 1395 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1397, Set: 28}}},                  // 1396 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1407, Callee: 167}}},                // 1397 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1399, Set: 38}}},                  // 1398 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1404, Callee: 69}}},                 // 1399 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1401, Set: 41}}},                  // 1400 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1403, Callee: 69}}},                 // 1401 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1400}}},                             // 1402 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1406}}},                             // 1403 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1402}, {Kind: Step, Target: 1405}}}, // 1404 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1408}}},                             // 1405 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1404}}},                             // 1406 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1398}, {Kind: Step, Target: 1408}}}, // 1407 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1408 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1410, Set: 98}}},                  // 1409 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1427, Callee: 357}}},                // 1410 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1412, Set: 69}}},                  // 1411 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1427, Callee: 354}}},                // 1412 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1414, Set: 99}}},                  // 1413 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1415, Set: 100}}},                 // 1414 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1427, Callee: 359}}},                // 1415 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 101}}},                 // 1416 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1427, Callee: 369}}},                // 1417 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1419, Set: 102}}},                 // 1418 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1420, Set: 103}}},                 // 1419 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1427, Callee: 370}}},                // 1420 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1422, Set: 104}}},                 // 1421 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1423, Set: 105}}},                 // 1422 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1427, Callee: 374}}},                // 1423 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1425, Set: 106}}},                 // 1424 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1427, Callee: 356}}},                // 1425 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1409}, {Kind: Step, Target: 1411}, {Kind: Step, Target: 1413}, {Kind: Step, Target: 1416}, {Kind: Step, Target: 1418}, {Kind: Step, Target: 1421}, {Kind: Step, Target: 1424}}}, // 1426 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                                                          // 1427 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 98}}},                                              // 1428 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1430, Callee: 346}}},                                            // 1429 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1435, Callee: 168}}},                                            // 1430 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1432, Set: 41}}},                                              // 1431 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1434, Callee: 168}}},                                            // 1432 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1431}}},                                                         // 1433 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1437}}},                                                         // 1434 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1433}, {Kind: Step, Target: 1436}}},                             // 1435 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1439}}},                                                         // 1436 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1435}}},                                                         // 1437 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1440, Callee: 71}}},                                             // 1438 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1438}, {Kind: Step, Target: 1440}}},                             // 1439 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                                                          // 1440 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1442, Set: 6}}},                                               // 1441 withTls
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1443, Set: 107}}},                                             // 1442 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1445, Callee: 355}}},                                            // 1443 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1446, Callee: 167}}},                                            // 1444 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1444}, {Kind: Step, Target: 1446}}},                             // 1445 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                                                          // 1446 withTls
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1448, Set: 108}}},                                             // 1447 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1449, Callee: 346}}},                                            // 1448 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1450, Set: 32}}},                                              // 1449 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1451, Callee: 357}}},                                            // 1450 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1452, Set: 62}}},                                              // 1451 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1453, Callee: 76}}},                                             // 1452 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1459, Set: 54}}},                                              // 1453 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1460, Set: 109}}},                                             // 1454 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1457, Set: 110}}},                                             // 1455 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1458, Callee: 75}}},                                             // 1456 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1456}, {Kind: Step, Target: 1458}}},                             // 1457 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1460}}},                                                         // 1458 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1454}, {Kind: Step, Target: 1455}}},                             // 1459 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1462}}},                                                         // 1460 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1463, Callee: 73}}},                                             // 1461 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1461}, {Kind: Step, Target: 1463}}},                             // 1462 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                                                          // 1463 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1480, Set: 10}}},                                              // 1464 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1475, Set: 35}}},                                              // 1465 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1467, Set: 30}}},                                              // 1466 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1472, Callee: 378}}},                                            // 1467 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1469, Set: 41}}},                                              // 1468 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1471, Callee: 378}}},                                            // 1469 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1468}}},                                                         // 1470 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1474}}},                                                         // 1471 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1470}, {Kind: Step, Target: 1473}}},                             // 1472 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1476}}},                                                         // 1473 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1472}}},                                                         // 1474 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1466}, {Kind: Step, Target: 1476}}},                             // 1475 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1481}}},                                                         // 1476 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1478, Set: 106}}},                                             // 1477 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1481, Set: 111}}},                                             // 1478 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1481, Callee: 74}}},                                             // 1479 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1465}, {Kind: Step, Target: 1477}, {Kind: Step, Target: 1479}}}, // 1480 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                                                          // 1481 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1483, Set: 112}}},                                             // 1482 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1484, Set: 78}}},                                              // 1483 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1485, Set: 20}}},                                              // 1484 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1486, Set: 113}}},                                             // 1485 signature
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1487, Callee: 164}}},                                            // 1486 signature
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                                                          // 1487 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1489, Set: 6}}},                                               // 1488 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1490, Set: 99}}},                                              // 1489 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1491, Set: 100}}},                                             // 1490 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1492, Callee: 359}}},                                            // 1491 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                                                          // 1492 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1494, Set: 20}}},                                              // 1493 path
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                                                          // 1494 path
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1496, Set: 99}}},                                              // 1495 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1497, Set: 100}}},                                             // 1496 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1498, Callee: 346}}},                                            // 1497 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1499, Set: 114}}},                                             // 1498 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1501, Callee: 78}}},                                             // 1499 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1502, Callee: 81}}},                                             // 1500 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1500}, {Kind: Step, Target: 1502}}},                             // 1501 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1503}}},                                                         // 1502 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1504, Set: 32}}},                                              // 1503 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1507, Set: 115}}},                                             // 1504 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1506, Set: 116}}},                                             // 1505 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1508, Set: 117}}},                                             // 1506 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1505}, {Kind: Step, Target: 1508}}},                             // 1507 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1510}}},                                                         // 1508 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1511, Callee: 79}}},                                             // 1509 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1509}}},                                                         // 1510 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1512}}},                                                         // 1511 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1510}, {Kind: Step, Target: 1513}}},                             // 1512 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1514}}},                                                         // 1513 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1515, Set: 118}}},                                             // 1514 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1516, Callee: 160}}},                                            // 1515 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                                                          // 1516 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1535, Set: 67}}},                                              // 1517 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1535, Set: 119}}},                                             // 1518 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1535, Set: 120}}},                                             // 1519 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1535, Set: 121}}},                                             // 1520 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1535, Set: 68}}},                                              // 1521 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1535, Set: 122}}},                                             // 1522 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 71}}},                                              // 1523 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1525, Set: 72}}},                                              // 1524 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1526, Callee: 166}}},                                            // 1525 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1527, Callee: 171}}},                                            // 1526 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 123}}},                                             // 1527 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1529, Set: 73}}},                                              // 1528 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1530, Set: 20}}},                                              // 1529 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1531, Set: 124}}},                                             // 1530 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1532, Set: 73}}},                                              // 1531 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1533, Set: 20}}},                                              // 1532 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1535}}},                                                         // 1533 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1517}, {Kind: Step, Target: 1518}, {Kind: Step, Target: 1519}, {Kind: Step, Target: 1520}, {Kind: Step, Target: 1521}, {Kind: Step, Target: 1522}, {Kind: Step, Target: 1523}}}, // 1534 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1535 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1537, Set: 123}}},                 // 1536 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1538, Set: 81}}},                  // 1537 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1553, Callee: 82}}},                 // 1538 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1540, Set: 124}}},                 // 1539 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1541, Set: 81}}},                  // 1540 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1543, Callee: 82}}},                 // 1541 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1544, Callee: 81}}},                 // 1542 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1542}, {Kind: Step, Target: 1544}}}, // 1543 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1546}}},                             // 1544 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1547, Callee: 80}}},                 // 1545 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1545}, {Kind: Step, Target: 1547}}}, // 1546 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1550}}},                             // 1547 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1549, Set: 116}}},                 // 1548 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1551, Set: 117}}},                 // 1549 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1548}, {Kind: Step, Target: 1551}}}, // 1550 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1553}}},                             // 1551 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1536}, {Kind: Step, Target: 1539}}}, // 1552 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1553 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1555, Set: 125}}},                 // 1554 capture
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1556, Set: 20}}},                  // 1555 capture
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1556 capture
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1558, Set: 126}}},                 // 1557 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 81}}},                  // 1558 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1560, Callee: 82}}},                 // 1559 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1560 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1566, Set: 20}}},                  // 1561 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1563, Set: 41}}},                  // 1562 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1565, Set: 20}}},                  // 1563 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1562}}},                             // 1564 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1568}}},                             // 1565 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1564}, {Kind: Step, Target: 1567}}}, // 1566 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1567 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1566}}},                             // 1568 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1570, Set: 127}}},                 // 1569 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1574, Callee: 346}}},                // 1570 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1572, Set: 39}}},                  // 1571 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1575, Callee: 350}}},                // 1572 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1575, Callee: 29}}},                 // 1573 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1571}, {Kind: Step, Target: 1573}}}, // 1574 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1576}}},                             // 1575 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1577, Set: 128}}},                 // 1576 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1579, Callee: 160}}},                // 1577 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1580, Callee: 84}}},                 // 1578 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1578}, {Kind: Step, Target: 1580}}}, // 1579 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1580 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1582, Set: 85}}},                  // 1581 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1583, Set: 129}}},                 // 1582 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1584, Callee: 158}}},                // 1583 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1585, Set: 130}}},                 // 1584 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1586, Set: 131}}},                 // 1585 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1586 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1588, Set: 132}}},                 // 1587 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1592, Callee: 347}}},                // 1588 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1590, Set: 39}}},                  // 1589 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1593, Callee: 350}}},                // 1590 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1593, Callee: 29}}},                 // 1591 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1589}, {Kind: Step, Target: 1591}}}, // 1592 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1595}}},                             // 1593 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1596, Callee: 179}}},                // 1594 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1594}, {Kind: Step, Target: 1596}}}, // 1595 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1599}}},                             // 1596 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1598, Set: 133}}},                 // 1597 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1600, Callee: 158}}},                // 1598 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1597}, {Kind: Step, Target: 1600}}}, // 1599 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1602}}},                             // 1600 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1603, Callee: 86}}},                 // 1601 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1601}, {Kind: Step, Target: 1603}}}, // 1602 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1603 createRelay
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1605, Set: 6}}},                   // 1604 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1606, Set: 134}}},                 // 1605 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1607, Set: 135}}},                 // 1606 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1608, Set: 136}}},                 // 1607 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1609, Set: 137}}},                 // 1608 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1610, Set: 138}}},                 // 1609 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1610 materializedState
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1612, Set: 132}}},                 // 1611 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1613, Callee: 361}}},                // 1612 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1618, Callee: 88}}},                 // 1613 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1615, Set: 41}}},                  // 1614 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1617, Callee: 88}}},                 // 1615 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1614}}},                             // 1616 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1620}}},                             // 1617 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1616}, {Kind: Step, Target: 1619}}}, // 1618 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1619 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1618}}},                             // 1620 alterRelay
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1622, Set: 16}}},                  // 1621 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1623, Set: 133}}},                 // 1622 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1639, Callee: 158}}},                // 1623 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1625, Set: 16}}},                  // 1624 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1626, Set: 39}}},                  // 1625 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1639, Callee: 350}}},                // 1626 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1628, Set: 16}}},                  // 1627 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1639, Callee: 179}}},                // 1628 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1630, Set: 16}}},                  // 1629 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1631, Set: 134}}},                 // 1630 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1632, Set: 135}}},                 // 1631 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1633, Set: 136}}},                 // 1632 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1634, Set: 137}}},                 // 1633 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1639, Set: 138}}},                 // 1634 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1636, Set: 52}}},                  // 1635 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1637, Set: 134}}},                 // 1636 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1639, Set: 135}}},                 // 1637 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1621}, {Kind: Step, Target: 1624}, {Kind: Step, Target: 1627}, {Kind: Step, Target: 1629}, {Kind: Step, Target: 1635}}}, // 1638 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1639 relayOperation
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1641, Set: 106}}},                 // 1640 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1642, Callee: 346}}},                // 1641 createClient
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1643, Set: 54}}},                  // 1642 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1645, Callee: 90}}},                 // 1643 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 91}}},                 // 1644 createClient
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1644}, {Kind: Step, Target: 1646}}}, // 1645 createClient
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1647}}},                             // 1646 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1648, Callee: 171}}},                // 1647 createClient
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1648 createClient
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 139}}},                 // 1649 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 140}}},                 // 1650 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 141}}},                 // 1651 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 109}}},                 // 1652 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 142}}},                 // 1653 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 143}}},                 // 1654 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 144}}},                 // 1655 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 145}}},                 // 1656 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 146}}},                 // 1657 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 147}}},                 // 1658 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 148}}},                 // 1659 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 149}}},                 // 1660 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 150}}},                 // 1661 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 151}}},                 // 1662 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 152}}},                 // 1663 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 153}}},                 // 1664 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 154}}},                 // 1665 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 155}}},                 // 1666 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 156}}},                 // 1667 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 74}}},                  // 1668 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1671, Set: 110}}},                 // 1669 clientType
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1672, Callee: 75}}},                 // 1670 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1670}, {Kind: Step, Target: 1672}}}, // 1671 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1674}}},                             // 1672 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1649}, {Kind: Step, Target: 1650}, {Kind: Step, Target: 1651}, {Kind: Step, Target: 1652}, {Kind: Step, Target: 1653}, {Kind: Step, Target: 1654}, {Kind: Step, Target: 1655}, {Kind: Step, Target: 1656}, {Kind: Step, Target: 1657}, {Kind: Step, Target: 1658}, {Kind: Step, Target: 1659}, {Kind: Step, Target: 1660}, {Kind: Step, Target: 1661}, {Kind: Step, Target: 1662}, {Kind: Step, Target: 1663}, {Kind: Step, Target: 1664}, {Kind: Step, Target: 1665}, {Kind: Step, Target: 1666}, {Kind: Step, Target: 1667}, {Kind: Step, Target: 1668}, {Kind: Step, Target: 1669}}}, // 1673 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1674 clientType
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1676, Set: 157}}},                 // 1675 mount
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1678, Callee: 355}}},                // 1676 mount
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1679, Callee: 167}}},                // 1677 mount
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1677}, {Kind: Step, Target: 1679}}}, // 1678 mount
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1679 mount
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 9}}},                   // 1680 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1682, Callee: 346}}},                // 1681 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1683, Set: 30}}},                  // 1682 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1684, Callee: 93}}},                 // 1683 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 28}}},                  // 1684 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1686, Callee: 94}}},                 // 1685 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1689, Callee: 10}}},                 // 1686 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 158}}},                 // 1687 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1690, Callee: 158}}},                // 1688 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1687}, {Kind: Step, Target: 1690}}}, // 1689 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1690 createPlacement
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1696, Callee: 376}}},                // 1691 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1693, Set: 41}}},                  // 1692 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1695, Callee: 376}}},                // 1693 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1692}}},                             // 1694 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1698}}},                             // 1695 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1694}, {Kind: Step, Target: 1697}}}, // 1696 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1697 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1696}}},                             // 1698 nodeMembers
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1704, Callee: 376}}},                // 1699 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1701, Set: 41}}},                  // 1700 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1703, Callee: 376}}},                // 1701 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1700}}},                             // 1702 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1706}}},                             // 1703 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1702}, {Kind: Step, Target: 1705}}}, // 1704 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1705 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1704}}},                             // 1706 nodeTargets
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1708, Set: 9}}},                   // 1707 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1709, Callee: 373}}},                // 1708 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1714, Callee: 96}}},                 // 1709 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1711, Set: 41}}},                  // 1710 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1713, Callee: 96}}},                 // 1711 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1710}}},                             // 1712 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1716}}},                             // 1713 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1712}, {Kind: Step, Target: 1715}}}, // 1714 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1715 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1714}}},                             // 1716 alterPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1718, Set: 16}}},                  // 1717 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1719, Set: 159}}},                 // 1718 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1735, Callee: 10}}},                 // 1719 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1721, Set: 16}}},                  // 1720 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1722, Set: 158}}},                 // 1721 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1735, Callee: 158}}},                // 1722 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1724, Set: 52}}},                  // 1723 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1735, Set: 158}}},                 // 1724 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 16}}},                  // 1725 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1727, Set: 30}}},                  // 1726 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1728, Callee: 93}}},                 // 1727 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1729, Set: 28}}},                  // 1728 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1730, Callee: 94}}},                 // 1729 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1735}}},                             // 1730 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1732, Set: 53}}},                  // 1731 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1733, Set: 28}}},                  // 1732 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1735, Callee: 346}}},                // 1733 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1717}, {Kind: Step, Target: 1720}, {Kind: Step, Target: 1723}, {Kind: Step, Target: 1725}, {Kind: Step, Target: 1731}}}, // 1734 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                               // 1735 placementOperation
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1737, Set: 104}}},                  // 1736 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1738, Set: 105}}},                  // 1737 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1739, Callee: 346}}},                 // 1738 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1740, Set: 160}}},                  // 1739 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1741, Callee: 349}}},                 // 1740 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1742, Set: 30}}},                   // 1741 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1743, Callee: 166}}},                 // 1742 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1744, Set: 62}}},                   // 1743 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1745, Set: 20}}},                   // 1744 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 261}}},                 // 1745 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                               // 1746 createHashMap
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1748, Set: 161}}},                  // 1747 lookup
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1749, Callee: 374}}},                 // 1748 lookup
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1750, Set: 160}}},                  // 1749 lookup
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1751, Callee: 165}}},                 // 1750 lookup
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                               // 1751 lookup
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1753, Set: 162}}},                  // 1752 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1754, Callee: 346}}},                 // 1753 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1755, Set: 163}}},                  // 1754 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1756, Set: 40}}},                   // 1755 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1761, Callee: 100}}},                 // 1756 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1758, Set: 41}}},                   // 1757 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1760, Callee: 100}}},                 // 1758 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1757}}},                              // 1759 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1763}}},                              // 1760 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1759}, {Kind: Step, Target: 1762}}},  // 1761 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1764}}},                              // 1762 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1761}}},                              // 1763 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1765, Set: 42}}},                   // 1764 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1766, Set: 164}}},                  // 1765 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1768, Callee: 32}}},                  // 1766 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1769, Set: 43}}},                   // 1767 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1767}, {Kind: Step, Target: 1769}}},  // 1768 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1771}}},                              // 1769 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1772, Set: 165}}},                  // 1770 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1770}, {Kind: Step, Target: 1772}}},  // 1771 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1773}}},                              // 1772 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1774, Set: 88}}},                   // 1773 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1775, Callee: 134}}},                 // 1774 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1803}}},                              // 1775 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1777, Set: 162}}},                  // 1776 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1778, Callee: 346}}},                 // 1777 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 6}}},                    // 1778 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1780, Set: 166}}},                  // 1779 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1781, Set: 163}}},                  // 1780 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1782, Set: 40}}},                   // 1781 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1787, Callee: 100}}},                 // 1782 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1784, Set: 41}}},                   // 1783 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1786, Callee: 100}}},                 // 1784 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1783}}},                              // 1785 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1789}}},                              // 1786 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1785}, {Kind: Step, Target: 1788}}},  // 1787 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1790}}},                              // 1788 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1787}}},                              // 1789 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1791, Set: 42}}},                   // 1790 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1792, Set: 164}}},                  // 1791 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1794, Callee: 32}}},                  // 1792 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 43}}},                   // 1793 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1793}, {Kind: Step, Target: 1795}}},  // 1794 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1797}}},                              // 1795 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1798, Set: 165}}},                  // 1796 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1796}, {Kind: Step, Target: 1798}}},  // 1797 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1799}}},                              // 1798 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1800, Set: 167}}},                  // 1799 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1801, Set: 20}}},                   // 1800 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1803}}},                              // 1801 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1752}, {Kind: Step, Target: 1776}}},  // 1802 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                               // 1803 createUdf
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1805, Callee: 346}}},                // 1804 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1807, Callee: 32}}},                 // 1805 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1808, Set: 43}}},                  // 1806 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1806}, {Kind: Step, Target: 1808}}}, // 1807 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1808 udfArgument
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1810, Set: 168}}},                 // 1809 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 346}}},                // 1810 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1812, Set: 28}}},                  // 1811 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1814, Callee: 361}}},                // 1812 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1815, Set: 169}}},                 // 1813 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1813}, {Kind: Step, Target: 1815}}}, // 1814 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1817}}},                             // 1815 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1818, Callee: 102}}},                // 1816 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1816}, {Kind: Step, Target: 1818}}}, // 1817 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1820}}},                             // 1818 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1821, Callee: 178}}},                // 1819 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1819}, {Kind: Step, Target: 1821}}}, // 1820 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1821 createSubscription
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1823, Set: 170}}},                 // 1822 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1824, Set: 171}}},                 // 1823 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1825, Set: 22}}},                  // 1824 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1826, Set: 23}}},                  // 1825 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1826 sampleRate
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1828, Set: 172}}},                 // 1827 deleteSubscription
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1829, Set: 168}}},                 // 1828 deleteSubscription
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1830, Callee: 380}}},                // 1829 deleteSubscription
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1830 deleteSubscription
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1833, Set: 52}}},                  // 1831 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1834, Callee: 155}}},                // 1832 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1832}, {Kind: Step, Target: 1834}}}, // 1833 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1841}}},                             // 1834 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1842, Callee: 118}}},                // 1835 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1842, Callee: 105}}},                // 1836 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1842, Callee: 20}}},                 // 1837 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1842, Callee: 26}}},                 // 1838 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1842, Callee: 19}}},                 // 1839 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1842, Callee: 66}}},                 // 1840 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1835}, {Kind: Step, Target: 1836}, {Kind: Step, Target: 1837}, {Kind: Step, Target: 1838}, {Kind: Step, Target: 1839}, {Kind: Step, Target: 1840}}}, // 1841 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1842 dropStatement
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1845, Set: 39}}},                  // 1843 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 155}}},                // 1844 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1844}, {Kind: Step, Target: 1846}}}, // 1845 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1847}}},                             // 1846 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 350}}},                // 1847 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1849, Set: 57}}},                  // 1848 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1850, Set: 67}}},                  // 1849 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1852, Set: 39}}},                  // 1850 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1853, Callee: 155}}},                // 1851 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1851}, {Kind: Step, Target: 1853}}}, // 1852 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1854}}},                             // 1853 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 351}}},                // 1854 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1856, Set: 57}}},                  // 1855 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1857, Set: 68}}},                  // 1856 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1859, Set: 39}}},                  // 1857 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1860, Callee: 155}}},                // 1858 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1858}, {Kind: Step, Target: 1860}}}, // 1859 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1861}}},                             // 1860 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 352}}},                // 1861 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1863, Set: 57}}},                  // 1862 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1864, Set: 59}}},                  // 1863 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1866, Set: 39}}},                  // 1864 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1867, Callee: 155}}},                // 1865 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1865}, {Kind: Step, Target: 1867}}}, // 1866 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1868}}},                             // 1867 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 353}}},                // 1868 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1871, Set: 69}}},                  // 1869 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 155}}},                // 1870 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1870}, {Kind: Step, Target: 1872}}}, // 1871 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1873}}},                             // 1872 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 354}}},                // 1873 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1876, Set: 106}}},                 // 1874 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1877, Callee: 155}}},                // 1875 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1875}, {Kind: Step, Target: 1877}}}, // 1876 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1878}}},                             // 1877 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 356}}},                // 1878 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1881, Set: 98}}},                  // 1879 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1882, Callee: 155}}},                // 1880 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1880}, {Kind: Step, Target: 1882}}}, // 1881 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1883}}},                             // 1882 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 357}}},                // 1883 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1886, Set: 108}}},                 // 1884 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1887, Callee: 155}}},                // 1885 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1885}, {Kind: Step, Target: 1887}}}, // 1886 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1888}}},                             // 1887 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 358}}},                // 1888 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1891, Set: 127}}},                 // 1889 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1892, Callee: 155}}},                // 1890 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1890}, {Kind: Step, Target: 1892}}}, // 1891 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1893}}},                             // 1892 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 360}}},                // 1893 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1896, Set: 132}}},                 // 1894 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1897, Callee: 155}}},                // 1895 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1895}, {Kind: Step, Target: 1897}}}, // 1896 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1898}}},                             // 1897 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 361}}},                // 1898 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1901, Callee: 296}}},                // 1899 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1899}, {Kind: Step, Target: 1901}}}, // 1900 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1902}}},                             // 1901 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1904, Set: 173}}},                 // 1902 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1905, Callee: 155}}},                // 1903 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1903}, {Kind: Step, Target: 1905}}}, // 1904 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1906}}},                             // 1905 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 362}}},                // 1906 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1909, Set: 174}}},                 // 1907 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1910, Callee: 155}}},                // 1908 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1908}, {Kind: Step, Target: 1910}}}, // 1909 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1911}}},                             // 1910 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 364}}},                // 1911 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1914, Set: 175}}},                 // 1912 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1915, Callee: 155}}},                // 1913 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1913}, {Kind: Step, Target: 1915}}}, // 1914 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1916}}},                             // 1915 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 365}}},                // 1916 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1918, Set: 176}}},                 // 1917 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1920, Set: 103}}},                 // 1918 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1921, Callee: 155}}},                // 1919 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1919}, {Kind: Step, Target: 1921}}}, // 1920 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1922}}},                             // 1921 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 367}}},                // 1922 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1925, Set: 177}}},                 // 1923 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1926, Callee: 155}}},                // 1924 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1924}, {Kind: Step, Target: 1926}}}, // 1925 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1927}}},                             // 1926 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 372}}},                // 1927 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1929, Set: 99}}},                  // 1928 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1931, Set: 100}}},                 // 1929 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1932, Callee: 155}}},                // 1930 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1930}, {Kind: Step, Target: 1932}}}, // 1931 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1933}}},                             // 1932 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 359}}},                // 1933 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1936, Set: 178}}},                 // 1934 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1937, Callee: 155}}},                // 1935 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1935}, {Kind: Step, Target: 1937}}}, // 1936 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1938}}},                             // 1937 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 363}}},                // 1938 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1941, Set: 179}}},                 // 1939 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1942, Callee: 155}}},                // 1940 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1940}, {Kind: Step, Target: 1942}}}, // 1941 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1943}}},                             // 1942 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 366}}},                // 1943 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1946, Set: 180}}},                 // 1944 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1947, Callee: 155}}},                // 1945 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1945}, {Kind: Step, Target: 1947}}}, // 1946 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1948}}},                             // 1947 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 368}}},                // 1948 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1951, Set: 101}}},                 // 1949 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1952, Callee: 155}}},                // 1950 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1950}, {Kind: Step, Target: 1952}}}, // 1951 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1953}}},                             // 1952 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 369}}},                // 1953 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1955, Set: 102}}},                 // 1954 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1957, Set: 103}}},                 // 1955 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1958, Callee: 155}}},                // 1956 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1956}, {Kind: Step, Target: 1958}}}, // 1957 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1959}}},                             // 1958 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 370}}},                // 1959 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1962, Set: 181}}},                 // 1960 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1963, Callee: 155}}},                // 1961 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1961}, {Kind: Step, Target: 1963}}}, // 1962 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1964}}},                             // 1963 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 371}}},                // 1964 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1967, Set: 9}}},                   // 1965 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1968, Callee: 155}}},                // 1966 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1966}, {Kind: Step, Target: 1968}}}, // 1967 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1969}}},                             // 1968 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 373}}},                // 1969 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1971, Set: 104}}},                 // 1970 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1973, Set: 105}}},                 // 1971 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1974, Callee: 155}}},                // 1972 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1972}, {Kind: Step, Target: 1974}}}, // 1973 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1975}}},                             // 1974 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 374}}},                // 1975 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1978, Set: 162}}},                 // 1976 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1979, Callee: 155}}},                // 1977 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1977}, {Kind: Step, Target: 1979}}}, // 1978 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1980}}},                             // 1979 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 375}}},                // 1980 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1843}, {Kind: Step, Target: 1848}, {Kind: Step, Target: 1855}, {Kind: Step, Target: 1862}, {Kind: Step, Target: 1869}, {Kind: Step, Target: 1874}, {Kind: Step, Target: 1879}, {Kind: Step, Target: 1884}, {Kind: Step, Target: 1889}, {Kind: Step, Target: 1894}, {Kind: Step, Target: 1900}, {Kind: Step, Target: 1907}, {Kind: Step, Target: 1912}, {Kind: Step, Target: 1917}, {Kind: Step, Target: 1923}, {Kind: Step, Target: 1928}, {Kind: Step, Target: 1934}, {Kind: Step, Target: 1939}, {Kind: Step, Target: 1944}, {Kind: Step, Target: 1949}, {Kind: Step, Target: 1954}, {Kind: Step, Target: 1960}, {Kind: Step, Target: 1965}, {Kind: Step, Target: 1970}, {Kind: Step, Target: 1976}}}, // 1981 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 1982 droppedModel
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2016, Set: 182}}},                 // 1983 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1985, Set: 1}}},                   // 1984 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2017, Callee: 108}}},                // 1985 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2017, Callee: 107}}},                // 1986 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2017, Set: 183}}},                 // 1987 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1990, Set: 184}}},                 // 1988 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1991, Callee: 114}}},                // 1989 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1989}, {Kind: Step, Target: 1991}}}, // 1990 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2017}}},                             // 1991 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1994, Set: 185}}},                 // 1992 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1995, Callee: 114}}},                // 1993 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1993}, {Kind: Step, Target: 1995}}}, // 1994 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2017}}},                             // 1995 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1998, Set: 186}}},                 // 1996 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1999, Callee: 114}}},                // 1997 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1997}, {Kind: Step, Target: 1999}}}, // 1998 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2017}}},                             // 1999 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2001, Set: 33}}},                  // 2000 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2003, Set: 187}}},                 // 2001 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2004, Callee: 114}}},                // 2002 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2002}, {Kind: Step, Target: 2004}}}, // 2003 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2017}}},                             // 2004 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2017, Set: 188}}},                 // 2005 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2017, Set: 189}}},                 // 2006 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2017, Set: 190}}},                 // 2007 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2017, Set: 191}}},                 // 2008 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2017, Set: 192}}},                 // 2009 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2017, Callee: 24}}},                 // 2010 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2012, Set: 132}}},                 // 2011 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2013, Callee: 361}}},                // 2012 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2014, Set: 134}}},                 // 2013 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2015, Set: 135}}},                 // 2014 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2017}}},                             // 2015 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1984}, {Kind: Step, Target: 1986}, {Kind: Step, Target: 1987}, {Kind: Step, Target: 1988}, {Kind: Step, Target: 1992}, {Kind: Step, Target: 1996}, {Kind: Step, Target: 2000}, {Kind: Step, Target: 2005}, {Kind: Step, Target: 2006}, {Kind: Step, Target: 2007}, {Kind: Step, Target: 2008}, {Kind: Step, Target: 2009}, {Kind: Step, Target: 2010}, {Kind: Step, Target: 2011}}}, // 2016 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 2017 showStatement
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2019, Set: 1}}},                   // 2018 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2021, Set: 4}}},                   // 2019 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 2022, Callee: 377}}},                // 2020 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2020}, {Kind: Step, Target: 2022}}}, // 2021 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 2022 showCreateDomain
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2024, Set: 39}}},                  // 2023 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 350}}},                // 2024 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2026, Set: 57}}},                  // 2025 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2027, Set: 67}}},                  // 2026 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2028, Set: 39}}},                  // 2027 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 351}}},                // 2028 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2030, Set: 57}}},                  // 2029 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2031, Set: 68}}},                  // 2030 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2032, Set: 39}}},                  // 2031 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 352}}},                // 2032 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2034, Set: 57}}},                  // 2033 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2035, Set: 59}}},                  // 2034 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2036, Set: 39}}},                  // 2035 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 353}}},                // 2036 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2038, Set: 69}}},                  // 2037 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 354}}},                // 2038 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2040, Set: 106}}},                 // 2039 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 356}}},                // 2040 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2042, Set: 98}}},                  // 2041 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 357}}},                // 2042 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2044, Set: 108}}},                 // 2043 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 358}}},                // 2044 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2046, Set: 127}}},                 // 2045 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 360}}},                // 2046 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2048, Set: 132}}},                 // 2047 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 361}}},                // 2048 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2051, Callee: 296}}},                // 2049 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2049}, {Kind: Step, Target: 2051}}}, // 2050 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2052}}},                             // 2051 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2053, Set: 173}}},                 // 2052 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 362}}},                // 2053 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2055, Set: 174}}},                 // 2054 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 364}}},                // 2055 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2057, Set: 175}}},                 // 2056 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 365}}},                // 2057 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2059, Set: 176}}},                 // 2058 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2060, Set: 103}}},                 // 2059 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 367}}},                // 2060 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2062, Set: 177}}},                 // 2061 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 372}}},                // 2062 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2064, Set: 99}}},                  // 2063 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2065, Set: 100}}},                 // 2064 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 359}}},                // 2065 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2067, Set: 178}}},                 // 2066 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 363}}},                // 2067 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2069, Set: 179}}},                 // 2068 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 366}}},                // 2069 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2071, Set: 180}}},                 // 2070 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 368}}},                // 2071 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2073, Set: 101}}},                 // 2072 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 369}}},                // 2073 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2075, Set: 102}}},                 // 2074 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2076, Set: 103}}},                 // 2075 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 370}}},                // 2076 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2078, Set: 181}}},                 // 2077 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 371}}},                // 2078 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2080, Set: 9}}},                   // 2079 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 373}}},                // 2080 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2082, Set: 104}}},                 // 2081 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2083, Set: 105}}},                 // 2082 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 374}}},                // 2083 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2085, Set: 162}}},                 // 2084 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 375}}},                // 2085 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2023}, {Kind: Step, Target: 2025}, {Kind: Step, Target: 2029}, {Kind: Step, Target: 2033}, {Kind: Step, Target: 2037}, {Kind: Step, Target: 2039}, {Kind: Step, Target: 2041}, {Kind: Step, Target: 2043}, {Kind: Step, Target: 2045}, {Kind: Step, Target: 2047}, {Kind: Step, Target: 2050}, {Kind: Step, Target: 2054}, {Kind: Step, Target: 2056}, {Kind: Step, Target: 2058}, {Kind: Step, Target: 2061}, {Kind: Step, Target: 2063}, {Kind: Step, Target: 2066}, {Kind: Step, Target: 2068}, {Kind: Step, Target: 2070}, {Kind: Step, Target: 2072}, {Kind: Step, Target: 2074}, {Kind: Step, Target: 2077}, {Kind: Step, Target: 2079}, {Kind: Step, Target: 2081}, {Kind: Step, Target: 2084}}}, // 2086 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 2087 modelRef
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2117, Set: 193}}},                 // 2088 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2118, Set: 4}}},                   // 2089 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2091, Set: 132}}},                 // 2090 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2093, Callee: 361}}},                // 2091 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2094, Callee: 111}}},                // 2092 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2092}, {Kind: Step, Target: 2094}}}, // 2093 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2118}}},                             // 2094 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2118, Callee: 110}}},                // 2095 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2097, Set: 102}}},                 // 2096 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2098, Set: 103}}},                 // 2097 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2100, Callee: 370}}},                // 2098 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 114}}},                // 2099 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2099}, {Kind: Step, Target: 2101}}}, // 2100 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2118}}},                             // 2101 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2103, Set: 94}}},                  // 2102 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2106, Callee: 355}}},                // 2103 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2105, Set: 96}}},                  // 2104 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2107, Callee: 158}}},                // 2105 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2104}, {Kind: Step, Target: 2107}}}, // 2106 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2118}}},                             // 2107 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2118, Callee: 113}}},                // 2108 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2110, Set: 194}}},                 // 2109 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2118, Callee: 121}}},                // 2110 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2118, Callee: 119}}},                // 2111 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2113, Set: 195}}},                 // 2112 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2115, Set: 20}}},                  // 2113 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 114}}},                // 2114 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2114}, {Kind: Step, Target: 2116}}}, // 2115 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2118}}},                             // 2116 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2089}, {Kind: Step, Target: 2090}, {Kind: Step, Target: 2095}, {Kind: Step, Target: 2096}, {Kind: Step, Target: 2102}, {Kind: Step, Target: 2108}, {Kind: Step, Target: 2109}, {Kind: Step, Target: 2111}, {Kind: Step, Target: 2112}}}, // 2117 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2118 describeStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2121, Callee: 296}}},                // 2119 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2119}, {Kind: Step, Target: 2121}}}, // 2120 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2122}}},                             // 2121 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2123, Set: 173}}},                 // 2122 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2149, Callee: 362}}},                // 2123 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2125, Set: 178}}},                 // 2124 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2149, Callee: 363}}},                // 2125 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2127, Set: 108}}},                 // 2126 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2149, Callee: 358}}},                // 2127 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2129, Set: 174}}},                 // 2128 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2149, Callee: 364}}},                // 2129 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2131, Set: 175}}},                 // 2130 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2149, Callee: 365}}},                // 2131 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2133, Set: 179}}},                 // 2132 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2149, Callee: 366}}},                // 2133 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2135, Set: 180}}},                 // 2134 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2149, Callee: 368}}},                // 2135 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2137, Set: 177}}},                 // 2136 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2149, Callee: 372}}},                // 2137 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2139, Set: 176}}},                 // 2138 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2140, Set: 103}}},                 // 2139 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2149, Callee: 367}}},                // 2140 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2142, Set: 104}}},                 // 2141 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2143, Set: 105}}},                 // 2142 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2149, Callee: 374}}},                // 2143 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2145, Set: 9}}},                   // 2144 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2149, Callee: 373}}},                // 2145 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2147, Set: 162}}},                 // 2146 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2149, Callee: 375}}},                // 2147 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2120}, {Kind: Step, Target: 2124}, {Kind: Step, Target: 2126}, {Kind: Step, Target: 2128}, {Kind: Step, Target: 2130}, {Kind: Step, Target: 2132}, {Kind: Step, Target: 2134}, {Kind: Step, Target: 2136}, {Kind: Step, Target: 2138}, {Kind: Step, Target: 2141}, {Kind: Step, Target: 2144}, {Kind: Step, Target: 2146}}}, // 2148 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2149 describedModel
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2151, Set: 196}}},                 // 2150 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2160, Set: 40}}},                  // 2151 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2157, Callee: 112}}},                // 2152 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 41}}},                  // 2153 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2156, Callee: 112}}},                // 2154 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2153}}},                             // 2155 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2159}}},                             // 2156 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2155}, {Kind: Step, Target: 2158}}}, // 2157 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2161}}},                             // 2158 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2157}}},                             // 2159 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2152}, {Kind: Step, Target: 2161}}}, // 2160 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2162}}},                             // 2161 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2163, Set: 42}}},                  // 2162 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2163 branchBindings
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2165, Callee: 349}}},                // 2164 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2166, Set: 197}}},                 // 2165 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2167, Callee: 165}}},                // 2166 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2167 branchBinding
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2170, Set: 198}}},                 // 2168 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2171, Set: 20}}},                  // 2169 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2169}, {Kind: Step, Target: 2171}}}, // 2170 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2174}}},                             // 2171 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2173, Set: 199}}},                 // 2172 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2175, Callee: 158}}},                // 2173 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2172}, {Kind: Step, Target: 2175}}}, // 2174 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2177}}},                             // 2175 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2178, Callee: 114}}},                // 2176 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2176}, {Kind: Step, Target: 2178}}}, // 2177 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2178 describeTransaction
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2180, Set: 114}}},                 // 2179 formatSelector
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2181, Set: 200}}},                 // 2180 formatSelector
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2181 formatSelector
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2183, Set: 201}}},                 // 2182 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2184, Set: 202}}},                 // 2183 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2185, Callee: 381}}},                // 2184 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2185 cordonNode
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2187, Set: 203}}},                 // 2186 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2188, Set: 202}}},                 // 2187 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2189, Callee: 381}}},                // 2188 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2189 uncordonNode
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2191, Set: 204}}},                 // 2190 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2192, Set: 202}}},                 // 2191 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2193, Callee: 381}}},                // 2192 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2193 drainNode
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2196, Set: 202}}},                 // 2194 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2197, Callee: 155}}},                // 2195 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2195}, {Kind: Step, Target: 2197}}}, // 2196 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2198}}},                             // 2197 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 381}}},                // 2198 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2199 dropNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2203, Set: 205}}},                 // 2200 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2202, Set: 4}}},                   // 2201 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2204, Callee: 377}}},                // 2202 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2201}, {Kind: Step, Target: 2204}}}, // 2203 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                              // 2204 rebalance
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2206, Set: 206}}},                 // 2205 relocate
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2207, Callee: 121}}},                // 2206 relocate
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                              // 2207 relocate
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2215, Callee: 122}}},                // 2208 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2210, Set: 30}}},                  // 2209 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2211, Callee: 122}}},                // 2210 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2212, Set: 28}}},                  // 2211 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2213, Callee: 122}}},                // 2212 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2215}}},                             // 2213 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2208}, {Kind: Step, Target: 2209}}}, // 2214 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2216}}},                             // 2215 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2217, Set: 207}}},                 // 2216 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2218, Set: 202}}},                 // 2217 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 381}}},                // 2218 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2229, Callee: 123}}},                // 2219 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2222, Set: 41}}},                  // 2220 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2220}, {Kind: Step, Target: 2222}}}, // 2221 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2223}}},                             // 2222 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2224, Set: 38}}},                  // 2223 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2225, Callee: 124}}},                // 2224 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 123}}},                // 2225 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2228}}},                             // 2226 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2221}}},                             // 2227 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2231}}},                             // 2228 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2227}, {Kind: Step, Target: 2230}}}, // 2229 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                              // 2230 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2229}}},                             // 2231 relocation
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2237, Callee: 124}}},                // 2232 members
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2234, Set: 41}}},                  // 2233 members
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2236, Callee: 124}}},                // 2234 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2233}}},                             // 2235 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2239}}},                             // 2236 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2235}, {Kind: Step, Target: 2238}}}, // 2237 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                              // 2238 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2237}}},                             // 2239 members
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2241, Set: 208}}},                 // 2240 preferences
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2242, Set: 209}}},                 // 2241 preferences
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2242 preferences
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2244, Set: 173}}},                 // 2243 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2273, Callee: 362}}},                // 2244 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2246, Set: 178}}},                 // 2245 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2273, Callee: 363}}},                // 2246 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2248, Set: 181}}},                 // 2247 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2273, Callee: 371}}},                // 2248 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2250, Set: 174}}},                 // 2249 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2273, Callee: 364}}},                // 2250 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2252, Set: 175}}},                 // 2251 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2273, Callee: 365}}},                // 2252 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2254, Set: 180}}},                 // 2253 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2273, Callee: 368}}},                // 2254 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2256, Set: 179}}},                 // 2255 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2273, Callee: 366}}},                // 2256 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2258, Set: 176}}},                 // 2257 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2259, Set: 103}}},                 // 2258 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2273, Callee: 367}}},                // 2259 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2261, Set: 101}}},                 // 2260 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2273, Callee: 369}}},                // 2261 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2263, Set: 102}}},                 // 2262 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2264, Set: 103}}},                 // 2263 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2273, Callee: 370}}},                // 2264 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2266, Set: 177}}},                 // 2265 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2273, Callee: 372}}},                // 2266 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2268, Set: 104}}},                 // 2267 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2269, Set: 105}}},                 // 2268 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2273, Callee: 374}}},                // 2269 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2271, Set: 132}}},                 // 2270 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2273, Callee: 361}}},                // 2271 member
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2243}, {Kind: Step, Target: 2245}, {Kind: Step, Target: 2247}, {Kind: Step, Target: 2249}, {Kind: Step, Target: 2251}, {Kind: Step, Target: 2253}, {Kind: Step, Target: 2255}, {Kind: Step, Target: 2257}, {Kind: Step, Target: 2260}, {Kind: Step, Target: 2262}, {Kind: Step, Target: 2265}, {Kind: Step, Target: 2267}, {Kind: Step, Target: 2270}}}, // 2272 member
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                                                                                      // 2273 member
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2275, Set: 210}}},                                                                         // 2274 useDomain
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2276, Callee: 377}}},                                                                        // 2275 useDomain
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                                                                                      // 2276 useDomain
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2278, Set: 211}}},                                                                         // 2277 listDomains
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2279, Set: 212}}},                                                                         // 2278 listDomains
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                                                                                      // 2279 listDomains
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2281, Set: 213}}},                                                                         // 2280 begin
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                                                                                      // 2281 begin
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2283, Set: 214}}},                                                                         // 2282 commit
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                                                      // 2283 commit
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2285, Set: 215}}},                                                                         // 2284 revert
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                                                      // 2285 revert
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2287, Set: 216}}},                                                                         // 2286 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2288, Set: 198}}},                                                                         // 2287 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2289, Set: 20}}},                                                                          // 2288 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                                                      // 2289 attachTransaction
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2296, Set: 195}}},                                                                         // 2290 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2297, Set: 33}}},                                                                          // 2291 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2294, Set: 4}}},                                                                           // 2292 backup
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2295, Callee: 377}}},                                                                        // 2293 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2293}, {Kind: Step, Target: 2295}}},                                                         // 2294 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2297}}},                                                                                     // 2295 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2291}, {Kind: Step, Target: 2292}}},                                                         // 2296 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2298}}},                                                                                     // 2297 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2299, Set: 28}}},                                                                          // 2298 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2302, Set: 20}}},                                                                          // 2299 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2301, Set: 77}}},                                                                          // 2300 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2303, Set: 217}}},                                                                         // 2301 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2300}, {Kind: Step, Target: 2303}}},                                                         // 2302 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2310}}},                                                                                     // 2303 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2305, Set: 77}}},                                                                          // 2304 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2311, Set: 135}}},                                                                         // 2305 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2307, Set: 77}}},                                                                          // 2306 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2311, Set: 218}}},                                                                         // 2307 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2309, Set: 118}}},                                                                         // 2308 backup
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2311, Callee: 160}}},                                                                        // 2309 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2304}, {Kind: Step, Target: 2306}, {Kind: Step, Target: 2308}, {Kind: Step, Target: 2311}}}, // 2310 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                                                      // 2311 backup
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2313, Set: 219}}},                                                                         // 2312 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2314, Set: 33}}},                                                                          // 2313 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2315, Set: 30}}},                                                                          // 2314 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2317, Set: 20}}},                                                                          // 2315 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2318, Set: 220}}},                                                                         // 2316 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2316}, {Kind: Step, Target: 2318}}},                                                         // 2317 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2323}}},                                                                                     // 2318 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2320, Set: 32}}},                                                                          // 2319 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2321, Set: 221}}},                                                                         // 2320 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2322, Set: 25}}},                                                                          // 2321 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2324, Set: 222}}},                                                                         // 2322 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2319}, {Kind: Step, Target: 2324}}},                                                         // 2323 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2325}}},                                                                                     // 2324 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2341, Callee: 133}}},                                                                        // 2325 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2327, Set: 219}}},                                                                         // 2326 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2328, Set: 4}}},                                                                           // 2327 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2331, Callee: 346}}},                                                                        // 2328 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2330, Set: 88}}},                                                                          // 2329 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2332, Callee: 346}}},                                                                        // 2330 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2329}, {Kind: Step, Target: 2332}}},                                                         // 2331 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2333}}},                                                                                     // 2332 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2334, Set: 30}}},                                                                          // 2333 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2336, Set: 20}}},                                                                          // 2334 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2337, Set: 220}}},                                                                         // 2335 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2335}, {Kind: Step, Target: 2337}}},                                                         // 2336 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2338}}},                                                                                     // 2337 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2339, Callee: 133}}},                                                                        // 2338 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2341}}},                                                                                     // 2339 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2312}, {Kind: Step, Target: 2326}}},                                                         // 2340 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                                                      // 2341 restore
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2343, Set: 223}}},                                                                         // 2342 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2345, Set: 224}}},                                                                         // 2343 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2342}, {Kind: Step, Target: 2345}}},                                                         // 2344 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2351}}},                                                                                     // 2345 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2347, Set: 77}}},                                                                          // 2346 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2352, Set: 135}}},                                                                         // 2347 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2349, Set: 77}}},                                                                          // 2348 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2350, Set: 225}}},                                                                         // 2349 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2352, Set: 226}}},                                                                         // 2350 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2346}, {Kind: Step, Target: 2348}, {Kind: Step, Target: 2352}}},                             // 2351 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                                                      // 2352 restoreOptions
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2354}}},                                                                                     // 2353 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2355, Callee: 135}}},                                                                        // 2354 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2366}}},                                                                                     // 2355 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2357}}},                                                                                     // 2356 expr
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2358, Set: 227}}},                                                                         // 2357 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2365, Callee: 134, Tight: true}}},                                                           // 2358 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2360}}},                                                                                     // 2359 expr
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2361, Set: 228}}},                                                                         // 2360 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2365, Callee: 134, Tight: true}}},                                                           // 2361 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2363}}},                                                                                     // 2362 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2365, Callee: 136}}},                                                                        // 2363 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2356}, {Kind: Step, Target: 2359}, {Kind: Step, Target: 2362}}},                             // 2364 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2368}}},                                                                                     // 2365 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2364}, {Kind: Step, Target: 2367}}},                                                         // 2366 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                                                      // 2367 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2366}}},                                                                                     // 2368 expr
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2370}}},                                                                                     // 2369 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2374, Callee: 137}}},                                                                        // 2370 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2372, Set: 229}}},                                                                         // 2371 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2374, Callee: 135, Tight: true}}},                                                           // 2372 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2369}, {Kind: Step, Target: 2371}}},                                                         // 2373 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2386}}},                                                                                     // 2374 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2376}}},                                                                                     // 2375 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2377, Set: 230}}},                                                                         // 2376 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2385, Callee: 135, Tight: true}}},                                                           // 2377 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2379}}},                                                                                     // 2378 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2380, Set: 231}}},                                                                         // 2379 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2385, Callee: 135, Tight: true}}},                                                           // 2380 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2382}}},                                                                                     // 2381 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2383, Set: 88}}},                                                                          // 2382 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2385, Callee: 153}}},                                                                        // 2383 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2375}, {Kind: Step, Target: 2378}, {Kind: Step, Target: 2381}}},                             // 2384 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2388}}},                                                                                     // 2385 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2384}, {Kind: Step, Target: 2387}}},                                                         // 2386 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                                                      // 2387 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2386}}},                                                                                     // 2388 term
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2390, Set: 232}}},                                                                         // 2389 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2442, Callee: 135}}},                                                                        // 2390 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2393, Set: 233}}},                                                                         // 2391 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2394, Set: 234}}},                                                                         // 2392 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2392}, {Kind: Step, Target: 2394}}},                                                         // 2393 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2395}}},                                                                                     // 2394 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2396, Set: 235}}},                                                                         // 2395 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2397, Set: 30}}},                                                                          // 2396 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2442, Callee: 135}}},                                                                        // 2397 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2400, Set: 234}}},                                                                         // 2398 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2398}, {Kind: Step, Target: 2400}}},                                                         // 2399 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2401}}},                                                                                     // 2400 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2402, Set: 236}}},                                                                         // 2401 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2442, Callee: 135}}},                                                                        // 2402 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2405, Set: 234}}},                                                                         // 2403 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2403}, {Kind: Step, Target: 2405}}},                                                         // 2404 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2406}}},                                                                                     // 2405 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2407, Set: 237}}},                                                                         // 2406 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2408, Callee: 135}}},                                                                        // 2407 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2409, Set: 227}}},                                                                         // 2408 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2410, Callee: 135}}},                                                                        // 2409 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2442}}},                                                                                     // 2410 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2413, Set: 233}}},                                                                         // 2411 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2414, Set: 234}}},                                                                         // 2412 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2412}, {Kind: Step, Target: 2414}}},                                                         // 2413 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2415}}},                                                                                     // 2414 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2418, Set: 238}}},                                                                         // 2415 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2417, Set: 88}}},                                                                          // 2416 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2419, Callee: 153}}},                                                                        // 2417 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2416}, {Kind: Step, Target: 2419}}},                                                         // 2418 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2442}}},                                                                                     // 2419 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2422, Set: 234}}},                                                                         // 2420 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2420}, {Kind: Step, Target: 2422}}},                                                         // 2421 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2423}}},                                                                                     // 2422 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2424, Set: 37}}},                                                                          // 2423 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2425, Set: 40}}},                                                                          // 2424 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2430, Callee: 134}}},                                                                        // 2425 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2427, Set: 41}}},                                                                          // 2426 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2429, Callee: 134}}},                                                                        // 2427 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2426}}},                                                                                     // 2428 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2432}}},                                                                                     // 2429 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2428}, {Kind: Step, Target: 2431}}},                                                         // 2430 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2434}}},                                                                                     // 2431 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2430}}},                                                                                     // 2432 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2435, Set: 41}}},                                                                          // 2433 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2433}, {Kind: Step, Target: 2435}}},                                                         // 2434 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2436}}},                                                                                     // 2435 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2439, Set: 42}}},                                                                          // 2436 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2438, Set: 88}}},                                                                          // 2437 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2440, Callee: 153}}},                                                                        // 2438 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2437}, {Kind: Step, Target: 2440}}},                                                         // 2439 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2442}}},                                                                                     // 2440 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2389}, {Kind: Step, Target: 2391}, {Kind: Step, Target: 2399}, {Kind: Step, Target: 2404}, {Kind: Step, Target: 2411}, {Kind: Step, Target: 2421}}}, // 2441 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},               // 2442 comparison
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2455, Callee: 138}}}, // 2443 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2455, Callee: 139}}}, // 2444 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2455, Callee: 140}}}, // 2445 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2455, Callee: 144}}}, // 2446 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2455, Callee: 145}}}, // 2447 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2455, Callee: 146}}}, // 2448 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2455, Callee: 149}}}, // 2449 primary
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2451, Set: 40}}},   // 2450 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2452, Callee: 134}}}, // 2451 primary
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2453, Set: 42}}},   // 2452 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2455}}},              // 2453 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2443}, {Kind: Step, Target: 2444}, {Kind: Step, Target: 2445}, {Kind: Step, Target: 2446}, {Kind: Step, Target: 2447}, {Kind: Step, Target: 2448}, {Kind: Step, Target: 2449}, {Kind: Step, Target: 2450}}}, // 2454 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                          // 2455 primary
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2457, Set: 239}}},                                             // 2456 literal
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                          // 2457 literal
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2459, Set: 162}}},                                             // 2458 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2460, Set: 240}}},                                             // 2459 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2461, Callee: 344}}},                                            // 2460 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2462, Set: 40}}},                                              // 2461 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2463, Callee: 143}}},                                            // 2462 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2464, Set: 42}}},                                              // 2463 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                          // 2464 udfCall
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2466, Callee: 142}}},                                            // 2465 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2475, Set: 40}}},                                              // 2466 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2476, Set: 241}}},                                             // 2467 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2471, Callee: 143}}},                                            // 2468 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2470, Set: 88}}},                                              // 2469 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2472, Callee: 141}}},                                            // 2470 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2469}, {Kind: Step, Target: 2472}}},                             // 2471 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2476}}},                                                         // 2472 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2474, Set: 235}}},                                             // 2473 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2476, Callee: 134}}},                                            // 2474 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2467}, {Kind: Step, Target: 2468}, {Kind: Step, Target: 2473}}}, // 2475 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2477}}},                                                         // 2476 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2478, Set: 42}}},                                              // 2477 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                          // 2478 call
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2497, Set: 67}}},                                              // 2479 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2481, Set: 45}}},                                              // 2480 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2482, Set: 46}}},                                              // 2481 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2485, Callee: 32}}},                                             // 2482 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2484, Set: 41}}},                                              // 2483 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2486, Callee: 34}}},                                             // 2484 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2483}}},                                                         // 2485 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2487}}},                                                         // 2486 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2485}, {Kind: Step, Target: 2488}}},                             // 2487 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2489}}},                                                         // 2488 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2490, Set: 47}}},                                              // 2489 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2497}}},                                                         // 2490 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2492, Set: 48}}},                                              // 2491 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2493, Set: 46}}},                                              // 2492 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2494, Callee: 32}}},                                             // 2493 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2495, Set: 47}}},                                              // 2494 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2497}}},                                                         // 2495 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2479}, {Kind: Step, Target: 2480}, {Kind: Step, Target: 2491}}}, // 2496 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2497 nestedType
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2499, Callee: 344}}},                                            // 2498 functionName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2499 functionName
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2505, Callee: 134}}},                                            // 2500 arguments
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2502, Set: 41}}},                                              // 2501 arguments
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2504, Callee: 134}}},                                            // 2502 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2501}}},                                                         // 2503 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2507}}},                                                         // 2504 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2503}, {Kind: Step, Target: 2506}}},                             // 2505 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2509}}},                                                         // 2506 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2505}}},                                                         // 2507 arguments
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2510, Set: 41}}},                                              // 2508 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2508}, {Kind: Step, Target: 2510}}},                             // 2509 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2512}}},                                                         // 2510 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2500}, {Kind: Step, Target: 2512}}},                             // 2511 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2512 arguments
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2514, Set: 242}}},                                             // 2513 array
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2519, Callee: 134}}},                                            // 2514 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2516, Set: 41}}},                                              // 2515 array
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2518, Callee: 134}}},                                            // 2516 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2515}}},                                                         // 2517 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2521}}},                                                         // 2518 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2517}, {Kind: Step, Target: 2520}}},                             // 2519 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2523}}},                                                         // 2520 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2519}}},                                                         // 2521 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2524, Set: 41}}},                                              // 2522 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2522}, {Kind: Step, Target: 2524}}},                             // 2523 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2525}}},                                                         // 2524 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2526, Set: 243}}},                                             // 2525 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2526 array
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2528, Set: 244}}},                                             // 2527 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2529, Callee: 134}}},                                            // 2528 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2530, Set: 245}}},                                             // 2529 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2531, Callee: 134}}},                                            // 2530 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2532, Set: 246}}},                                             // 2531 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2533, Callee: 134}}},                                            // 2532 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2534, Set: 247}}},                                             // 2533 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2534 ifExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2537, Set: 248}}},                                             // 2535 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2538, Callee: 147}}},                                            // 2536 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2536}, {Kind: Step, Target: 2538}}},                             // 2537 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2540}}},                                                         // 2538 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2541, Callee: 148}}},                                            // 2539 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2539}}},                                                         // 2540 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2542}}},                                                         // 2541 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2540}, {Kind: Step, Target: 2543}}},                             // 2542 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2546}}},                                                         // 2543 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2545, Set: 246}}},                                             // 2544 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2547, Callee: 134}}},                                            // 2545 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2544}, {Kind: Step, Target: 2547}}},                             // 2546 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2548}}},                                                         // 2547 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2549, Set: 247}}},                                             // 2548 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2549 caseExpr
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2551, Callee: 134}}},                                            // 2550 caseOperand
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2551 caseOperand
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2553, Set: 249}}},                                             // 2552 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2554, Callee: 134}}},                                            // 2553 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2555, Set: 245}}},                                             // 2554 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2556, Callee: 134}}},                                            // 2555 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2556 whenArm
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2564, Callee: 151}}},                                            // 2557 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2559, Callee: 152}}},                                            // 2558 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2560, Set: 250}}},                                             // 2559 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2561, Callee: 151}}},                                            // 2560 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2564}}},                                                         // 2561 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2564, Callee: 150}}},                                            // 2562 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2557}, {Kind: Step, Target: 2558}, {Kind: Step, Target: 2562}}}, // 2563 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2564 fieldRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2566, Set: 251}}},                                             // 2565 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2567, Set: 250}}},                                             // 2566 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2568, Callee: 344}}},                                            // 2567 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2569, Set: 250}}},                                             // 2568 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2570, Callee: 151}}},                                            // 2569 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2570 stateRef
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2572, Callee: 344}}},                                            // 2571 fieldName
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2572 fieldName
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2574, Set: 252}}},                                             // 2573 scope
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2574 scope
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2576, Set: 253}}},                                             // 2575 castType
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2576 castType
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2578, Set: 244}}},                                             // 2577 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2579, Set: 234}}},                                             // 2578 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2580, Set: 254}}},                                             // 2579 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2580 ifNotExists
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2582, Set: 244}}},                                             // 2581 ifExists
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2583, Set: 254}}},                                             // 2582 ifExists
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2583 ifExists
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2585, Set: 228}}},                                             // 2584 orReplace
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2586, Set: 255}}},                                             // 2585 orReplace
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2586 orReplace
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2588, Set: 256}}},                                             // 2587 attachment
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2588 attachment
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2590, Set: 23}}},                                              // 2589 count
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2590 count
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2592, Set: 23}}},                                              // 2591 unsigned
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2592 unsigned
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2594, Set: 23}}},                                              // 2593 duration
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2595, Callee: 161}}},                                            // 2594 duration
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2595 duration
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2597, Set: 257}}},                                             // 2596 durationUnit
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2597 durationUnit
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2599, Set: 23}}},                                              // 2598 byteSize
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2600, Callee: 163}}},                                            // 2599 byteSize
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2600 byteSize
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2602, Set: 258}}},                                             // 2601 byteUnit
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2602 byteUnit
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2606, Callee: 341}}},                                            // 2603 externalName
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2606, Set: 20}}},                                              // 2604 externalName
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2603}, {Kind: Step, Target: 2604}}},                             // 2605 externalName
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2606 externalName
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2608, Set: 259}}},                                             // 2607 literalValue
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2608 literalValue
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2610, Set: 94}}},                                              // 2609 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2612, Callee: 355}}},                                            // 2610 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2613, Callee: 167}}},                                            // 2611 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2611}, {Kind: Step, Target: 2613}}},                             // 2612 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2613 resourceBinding
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2617, Set: 96}}},                                              // 2614 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2618, Callee: 159}}},                                            // 2615 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2618, Set: 260}}},                                             // 2616 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2615}, {Kind: Step, Target: 2616}}},                             // 2617 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2618 versionSelector
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2624, Callee: 169}}},                                            // 2619 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2621, Set: 250}}},                                             // 2620 hostName
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2623, Callee: 169}}},                                            // 2621 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2620}}},                                                         // 2622 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2626}}},                                                         // 2623 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2622}, {Kind: Step, Target: 2625}}},                             // 2624 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2630}}},                                                         // 2625 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2624}}},                                                         // 2626 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2630, Set: 20}}},                                              // 2627 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2630, Set: 241}}},                                             // 2628 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2619}, {Kind: Step, Target: 2627}, {Kind: Step, Target: 2628}}}, // 2629 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2630 hostName
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2636, Callee: 170}}},                                            // 2631 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2633, Set: 261}}},                                             // 2632 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2635, Callee: 170}}},                                            // 2633 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2632}}},                                                         // 2634 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2638}}},                                                         // 2635 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2634}, {Kind: Step, Target: 2637}}},                             // 2636 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2637 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2636}}},                                                         // 2638 hostLabel
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2649, Callee: 341}}},                                            // 2639 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2642, Set: 23}}},                                              // 2640 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2640}}},                                                         // 2641 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2643}}},                                                         // 2642 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2641}, {Kind: Step, Target: 2644}}},                             // 2643 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2646}}},                                                         // 2644 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2647, Callee: 341}}},                                            // 2645 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2645}, {Kind: Step, Target: 2647}}},                             // 2646 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2649}}},                                                         // 2647 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2639}, {Kind: Step, Target: 2641}}},                             // 2648 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2649 hostAtom
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2651, Set: 262}}},                                             // 2650 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2663, Set: 263}}},                                             // 2651 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2657, Callee: 172}}},                                            // 2652 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2654, Set: 41}}},                                              // 2653 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2656, Callee: 172}}},                                            // 2654 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2653}}},                                                         // 2655 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2659}}},                                                         // 2656 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2655}, {Kind: Step, Target: 2658}}},                             // 2657 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2661}}},                                                         // 2658 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2657}}},                                                         // 2659 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2662, Set: 41}}},                                              // 2660 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2660}, {Kind: Step, Target: 2662}}},                             // 2661 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2664}}},                                                         // 2662 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2652}, {Kind: Step, Target: 2664}}},                             // 2663 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2665}}},                                                         // 2664 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2666, Set: 264}}},                                             // 2665 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2666 configBlock
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2668, Set: 20}}},                                              // 2667 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2669, Set: 197}}},                                             // 2668 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2670, Callee: 173}}},                                            // 2669 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2670 configEntry
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2675, Set: 20}}},                                              // 2671 configValue
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2675, Set: 23}}},                                              // 2672 configValue
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2675, Callee: 341}}},                                            // 2673 configValue
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2671}, {Kind: Step, Target: 2672}, {Kind: Step, Target: 2673}}}, // 2674 configValue
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2675 configValue
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2681, Callee: 175}}},                                            // 2676 inputs
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2678, Set: 41}}},                                              // 2677 inputs
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2680, Callee: 175}}},                                            // 2678 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2677}}},                                                         // 2679 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2683}}},                                                         // 2680 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2679}, {Kind: Step, Target: 2682}}},                             // 2681 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2685}}},                                                         // 2682 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2681}}},                                                         // 2683 inputs
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2686, Callee: 176}}},                                            // 2684 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2684}, {Kind: Step, Target: 2686}}},                             // 2685 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2686 inputs
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2689, Callee: 361}}},                                            // 2687 input
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2690, Callee: 178}}},                                            // 2688 input
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2688}, {Kind: Step, Target: 2690}}},                             // 2689 input
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2690 input
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2692, Set: 265}}},                                             // 2691 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2693, Set: 38}}},                                              // 2692 collect
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2698, Callee: 160}}},                                            // 2693 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2695, Set: 85}}},                                              // 2694 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2696, Set: 170}}},                                             // 2695 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2697, Set: 266}}},                                             // 2696 collect
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2699, Callee: 162}}},                                            // 2697 collect
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2694}, {Kind: Step, Target: 2699}}},                             // 2698 collect
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2699 collect
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2701, Set: 267}}},                                             // 2700 filter
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2702, Callee: 178}}},                                            // 2701 filter
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2702 filter
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2704, Set: 196}}},                                             // 2703 whereClause
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2705, Callee: 134}}},                                            // 2704 whereClause
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2705 whereClause
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2707, Set: 268}}},                                             // 2706 branching
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2708, Set: 137}}},                                             // 2707 branching
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2711, Callee: 360}}},                                            // 2708 branching
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2711, Set: 269}}},                                             // 2709 branching
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2706}, {Kind: Step, Target: 2709}}},                             // 2710 branching
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2711 branching
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2713, Set: 72}}},                                              // 2712 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2714, Set: 134}}},                                             // 2713 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2715, Set: 135}}},                                             // 2714 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2716, Callee: 361}}},                                            // 2715 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2717, Callee: 181}}},                                            // 2716 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2717 stateDependency
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2719, Set: 270}}},                                             // 2718 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2736, Set: 271}}},                                             // 2719 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2721, Set: 272}}},                                             // 2720 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2722, Set: 263}}},                                             // 2721 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2727, Callee: 182}}},                                            // 2722 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2724, Set: 41}}},                                              // 2723 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2726, Callee: 182}}},                                            // 2724 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2723}}},                                                         // 2725 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2729}}},                                                         // 2726 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2725}, {Kind: Step, Target: 2728}}},                             // 2727 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2731}}},                                                         // 2728 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2727}}},                                                         // 2729 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2732, Set: 41}}},                                              // 2730 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2730}, {Kind: Step, Target: 2732}}},                             // 2731 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2733}}},                                                         // 2732 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2734, Set: 264}}},                                             // 2733 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2736}}},                                                         // 2734 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2718}, {Kind: Step, Target: 2720}}},                             // 2735 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2736 statePolicy
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2740, Callee: 344}}},                                            // 2737 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2740, Set: 20}}},                                              // 2738 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2737}, {Kind: Step, Target: 2738}}},                             // 2739 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2741}}},                                                         // 2740 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2742, Set: 197}}},                                             // 2741 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2743, Callee: 134}}},                                            // 2742 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2743 defaultSet
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2746, Callee: 184}}},                                            // 2744 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2744}, {Kind: Step, Target: 2746}}},                             // 2745 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2748}}},                                                         // 2746 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2749, Callee: 186}}},                                            // 2747 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2747}, {Kind: Step, Target: 2749}}},                             // 2748 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2751}}},                                                         // 2749 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2752, Callee: 178}}},                                            // 2750 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2750}, {Kind: Step, Target: 2752}}},                             // 2751 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2754}}},                                                         // 2752 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2755, Callee: 189}}},                                            // 2753 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2753}, {Kind: Step, Target: 2755}}},                             // 2754 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2755 construction
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2777, Set: 273}}},                                             // 2756 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2767, Set: 274}}},                                             // 2757 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2759, Set: 275}}},                                             // 2758 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2764, Callee: 344}}},                                            // 2759 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2761, Set: 41}}},                                              // 2760 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2763, Callee: 344}}},                                            // 2761 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2760}}},                                                         // 2762 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2766}}},                                                         // 2763 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2762}, {Kind: Step, Target: 2765}}},                             // 2764 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2768}}},                                                         // 2765 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2764}}},                                                         // 2766 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2758}, {Kind: Step, Target: 2768}}},                             // 2767 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2778}}},                                                         // 2768 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2774, Callee: 185}}},                                            // 2769 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2771, Set: 41}}},                                              // 2770 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2773, Callee: 185}}},                                            // 2771 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2770}}},                                                         // 2772 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2776}}},                                                         // 2773 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2772}, {Kind: Step, Target: 2775}}},                             // 2774 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2778}}},                                                         // 2775 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2774}}},                                                         // 2776 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2757}, {Kind: Step, Target: 2769}}},                             // 2777 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2778 inherit
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2782, Callee: 344}}},                                            // 2779 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2781, Set: 276}}},                                             // 2780 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2783, Set: 44}}},                                              // 2781 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2780}, {Kind: Step, Target: 2783}}},                             // 2782 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2783 inheritItem
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2785, Set: 16}}},                                              // 2784 setClause
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2790, Callee: 187}}},                                            // 2785 setClause
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2787, Set: 41}}},                                              // 2786 setClause
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2789, Callee: 187}}},                                            // 2787 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2786}}},                                                         // 2788 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2792}}},                                                         // 2789 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2788}, {Kind: Step, Target: 2791}}},                             // 2790 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2791 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2790}}},                                                         // 2792 setClause
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2794, Callee: 188}}},                                            // 2793 assignment
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2795, Set: 197}}},                                             // 2794 assignment
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2796, Callee: 134}}},                                            // 2795 assignment
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2796 assignment
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2802, Callee: 344}}},                                            // 2797 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2799, Set: 277}}},                                             // 2798 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2800, Set: 250}}},                                             // 2799 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2802, Callee: 344}}},                                            // 2800 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2797}, {Kind: Step, Target: 2798}}},                             // 2801 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2802 setTarget
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2804, Set: 278}}},                                             // 2803 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2809, Callee: 190}}},                                            // 2804 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2806, Set: 41}}},                                              // 2805 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2808, Callee: 190}}},                                            // 2806 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2805}}},                                                         // 2807 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2811}}},                                                         // 2808 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2807}, {Kind: Step, Target: 2810}}},                             // 2809 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2810 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2809}}},                                                         // 2811 invokeClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2813, Callee: 142}}},                                            // 2812 invocation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2814, Set: 40}}},                                              // 2813 invocation
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2815, Callee: 143}}},                                            // 2814 invocation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2816, Set: 42}}},                                              // 2815 invocation
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2816 invocation
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2826, Set: 279}}},                                             // 2817 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2819, Set: 280}}},                                             // 2818 flush
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2820, Callee: 160}}},                                            // 2819 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2821, Set: 85}}},                                              // 2820 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2822, Set: 170}}},                                             // 2821 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2823, Set: 266}}},                                             // 2822 flush
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2824, Callee: 162}}},                                            // 2823 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2827}}},                                                         // 2824 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2827, Set: 281}}},                                             // 2825 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2818}, {Kind: Step, Target: 2825}}},                             // 2826 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2827 flush
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2829, Set: 282}}},                                             // 2828 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2830, Set: 159}}},                                             // 2829 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2831, Set: 283}}},                                             // 2830 retry
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2832, Callee: 160}}},                                            // 2831 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2833, Set: 85}}},                                              // 2832 retry
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2834, Callee: 160}}},                                            // 2833 retry
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2834 retry
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2836, Set: 284}}},                                             // 2835 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2837, Set: 118}}},                                             // 2836 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2838, Callee: 160}}},                                            // 2837 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2838 ackTimeout
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2842, Set: 285}}},                                             // 2839 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2842, Callee: 195}}},                                            // 2840 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2839}, {Kind: Step, Target: 2840}}},                             // 2841 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2842 ackWindow
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2846, Set: 286}}},                                             // 2843 parallel
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2845, Set: 85}}},                                              // 2844 parallel
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2847, Callee: 158}}},                                            // 2845 parallel
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2844}, {Kind: Step, Target: 2847}}},                             // 2846 parallel
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2847 parallel
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2849, Set: 32}}},                                              // 2848 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2850, Set: 73}}},                                              // 2849 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2865, Set: 287}}},                                             // 2850 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2866, Set: 288}}},                                             // 2851 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2866, Set: 289}}},                                             // 2852 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2854, Set: 123}}},                                             // 2853 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2855, Set: 28}}},                                              // 2854 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2856, Callee: 361}}},                                            // 2855 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2857, Set: 16}}},                                              // 2856 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2862, Callee: 197}}},                                            // 2857 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2859, Set: 41}}},                                              // 2858 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2861, Callee: 197}}},                                            // 2859 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2858}}},                                                         // 2860 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2864}}},                                                         // 2861 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2860}, {Kind: Step, Target: 2863}}},                             // 2862 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2866}}},                                                         // 2863 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2862}}},                                                         // 2864 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2851}, {Kind: Step, Target: 2852}, {Kind: Step, Target: 2853}}}, // 2865 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2866 messageError
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2868, Callee: 344}}},                                            // 2867 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2869, Set: 197}}},                                             // 2868 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2870, Callee: 134}}},                                            // 2869 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2870 errorSet
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2872, Set: 32}}},                                              // 2871 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2873, Set: 290}}},                                             // 2872 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2874, Set: 287}}},                                             // 2873 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2875, Set: 291}}},                                             // 2874 generalError
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2875 generalError
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2877, Set: 28}}},                                              // 2876 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2880, Callee: 361}}},                                            // 2877 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2880, Callee: 200}}},                                            // 2878 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2876}, {Kind: Step, Target: 2878}}},                             // 2879 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2881}}},                                                         // 2880 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2883, Callee: 183}}},                                            // 2881 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2884, Callee: 191}}},                                            // 2882 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2882}, {Kind: Step, Target: 2884}}},                             // 2883 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2886}}},                                                         // 2884 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2887, Callee: 196}}},                                            // 2885 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2885}, {Kind: Step, Target: 2887}}},                             // 2886 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2887 route
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2889, Set: 292}}},                                             // 2888 into
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2891, Callee: 347}}},                                            // 2889 into
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2892, Set: 134}}},                                             // 2890 into
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2890}, {Kind: Step, Target: 2892}}},                             // 2891 into
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2892 into
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2894, Set: 28}}},                                              // 2893 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2897, Callee: 361}}},                                            // 2894 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2897, Callee: 200}}},                                            // 2895 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2893}, {Kind: Step, Target: 2895}}},                             // 2896 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2898}}},                                                         // 2897 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2900, Callee: 183}}},                                            // 2898 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2901, Callee: 202}}},                                            // 2899 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2899}, {Kind: Step, Target: 2901}}},                             // 2900 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2903}}},                                                         // 2901 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2904, Callee: 191}}},                                            // 2902 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2902}, {Kind: Step, Target: 2904}}},                             // 2903 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2906}}},                                                         // 2904 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2907, Callee: 196}}},                                            // 2905 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2905}, {Kind: Step, Target: 2907}}},                             // 2906 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2907 entryRoute
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2909, Set: 268}}},                                             // 2908 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2910, Set: 137}}},                                             // 2909 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2920, Callee: 360}}},                                            // 2910 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2912, Set: 16}}},                                              // 2911 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2917, Callee: 203}}},                                            // 2912 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2914, Set: 41}}},                                              // 2913 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2916, Callee: 203}}},                                            // 2914 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2913}}},                                                         // 2915 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2919}}},                                                         // 2916 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2915}, {Kind: Step, Target: 2918}}},                             // 2917 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2921}}},                                                         // 2918 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2917}}},                                                         // 2919 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2911}, {Kind: Step, Target: 2921}}},                             // 2920 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2924}}},                                                         // 2921 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2924, Set: 269}}},                                             // 2922 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2908}, {Kind: Step, Target: 2922}}},                             // 2923 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2924 entryBranch
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2930, Callee: 344}}},                                            // 2925 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2927, Set: 127}}},                                             // 2926 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2928, Set: 250}}},                                             // 2927 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2930, Callee: 344}}},                                            // 2928 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2925}, {Kind: Step, Target: 2926}}},                             // 2929 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2931}}},                                                         // 2930 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2932, Set: 197}}},                                             // 2931 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2933, Callee: 134}}},                                            // 2932 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2933 branchSet
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2935, Set: 28}}},                                              // 2934 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2938, Callee: 361}}},                                            // 2935 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2938, Callee: 200}}},                                            // 2936 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2934}, {Kind: Step, Target: 2936}}},                             // 2937 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2939}}},                                                         // 2938 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2941, Callee: 186}}},                                            // 2939 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2942, Callee: 178}}},                                            // 2940 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2940}, {Kind: Step, Target: 2942}}},                             // 2941 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2944}}},                                                         // 2942 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2945, Callee: 191}}},                                            // 2943 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2943}, {Kind: Step, Target: 2945}}},                             // 2944 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2947}}},                                                         // 2945 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2948, Callee: 196}}},                                            // 2946 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2946}, {Kind: Step, Target: 2948}}},                             // 2947 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2948 setRoute
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2950, Set: 28}}},                                              // 2949 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2953, Callee: 361}}},                                            // 2950 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2953, Callee: 200}}},                                            // 2951 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2949}, {Kind: Step, Target: 2951}}},                             // 2952 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2954}}},                                                         // 2953 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2956, Callee: 186}}},                                            // 2954 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2957, Callee: 178}}},                                            // 2955 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2955}, {Kind: Step, Target: 2957}}},                             // 2956 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2959}}},                                                         // 2957 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2960, Callee: 238}}},                                            // 2958 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2958}, {Kind: Step, Target: 2960}}},                             // 2959 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2962}}},                                                         // 2960 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2963, Callee: 196}}},                                            // 2961 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2961}, {Kind: Step, Target: 2963}}},                             // 2962 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 2963 windowRoute
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2965, Set: 28}}},                                              // 2964 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2967, Callee: 361}}},                                            // 2965 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2968, Callee: 186}}},                                            // 2966 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2966}, {Kind: Step, Target: 2968}}},                             // 2967 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2970}}},                                                         // 2968 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2971, Callee: 178}}},                                            // 2969 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2969}, {Kind: Step, Target: 2971}}},                             // 2970 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2973}}},                                                         // 2971 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2974, Callee: 196}}},                                            // 2972 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2972}, {Kind: Step, Target: 2974}}},                             // 2973 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2974 wasmRoute
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2976, Set: 28}}},                                              // 2975 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2977, Callee: 361}}},                                            // 2976 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2979, Callee: 183}}},                                            // 2977 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2980, Callee: 191}}},                                            // 2978 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2978}, {Kind: Step, Target: 2980}}},                             // 2979 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2982}}},                                                         // 2980 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2983, Callee: 196}}},                                            // 2981 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2981}, {Kind: Step, Target: 2983}}},                             // 2982 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 2983 addedRoute
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2985, Set: 28}}},                                              // 2984 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2986, Callee: 361}}},                                            // 2985 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2988, Callee: 183}}},                                            // 2986 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2989, Callee: 202}}},                                            // 2987 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2987}, {Kind: Step, Target: 2989}}},                             // 2988 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2991}}},                                                         // 2989 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2992, Callee: 191}}},                                            // 2990 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2990}, {Kind: Step, Target: 2992}}},                             // 2991 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2994}}},                                                         // 2992 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2995, Callee: 196}}},                                            // 2993 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2993}, {Kind: Step, Target: 2995}}},                             // 2994 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 2995 addedEntryRoute
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2997, Set: 28}}},                                              // 2996 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2998, Callee: 361}}},                                            // 2997 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3000, Callee: 186}}},                                            // 2998 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3001, Callee: 178}}},                                            // 2999 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2999}, {Kind: Step, Target: 3001}}},                             // 3000 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3003}}},                                                         // 3001 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3004, Callee: 191}}},                                            // 3002 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3002}, {Kind: Step, Target: 3004}}},                             // 3003 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3006}}},                                                         // 3004 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3007, Callee: 196}}},                                            // 3005 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3005}, {Kind: Step, Target: 3007}}},                             // 3006 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 3007 addedSetRoute
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3009, Set: 178}}},                                             // 3008 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3010, Callee: 346}}},                                            // 3009 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3011, Set: 30}}},                                              // 3010 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3013, Callee: 174}}},                                            // 3011 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3014, Callee: 177}}},                                            // 3012 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3012}, {Kind: Step, Target: 3014}}},                             // 3013 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3018}}},                                                         // 3014 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3017, Callee: 180}}},                                            // 3015 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3015}}},                                                         // 3016 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3020}}},                                                         // 3017 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3016}, {Kind: Step, Target: 3019}}},                             // 3018 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3022}}},                                                         // 3019 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3018}}},                                                         // 3020 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3023, Callee: 201}}},                                            // 3021 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3021}}},                                                         // 3022 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3024}}},                                                         // 3023 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3022}, {Kind: Step, Target: 3025}}},                             // 3024 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 3025 createReingestor
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3027, Set: 178}}},                                             // 3026 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3028, Callee: 363}}},                                            // 3027 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3033, Callee: 212}}},                                            // 3028 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3030, Set: 41}}},                                              // 3029 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3032, Callee: 212}}},                                            // 3030 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3029}}},                                                         // 3031 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3035}}},                                                         // 3032 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3031}, {Kind: Step, Target: 3034}}},                             // 3033 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 3034 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3033}}},                                                         // 3035 alterReingestor
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3041, Callee: 213}}},                                            // 3036 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3038, Set: 293}}},                                             // 3037 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3039, Set: 294}}},                                             // 3038 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3041, Callee: 208}}},                                            // 3039 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3036}, {Kind: Step, Target: 3037}}},                             // 3040 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 3041 reingestorOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3071, Callee: 214}}},                                            // 3042 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3044, Set: 16}}},                                              // 3043 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3045, Set: 267}}},                                             // 3044 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3071, Callee: 178}}},                                            // 3045 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3047, Set: 52}}},                                              // 3046 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3048, Set: 267}}},                                             // 3047 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3071, Set: 196}}},                                             // 3048 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3050, Set: 50}}},                                              // 3049 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3051, Set: 134}}},                                             // 3050 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3052, Set: 135}}},                                             // 3051 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3053, Callee: 361}}},                                            // 3052 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3054, Callee: 181}}},                                            // 3053 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3071}}},                                                         // 3054 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3056, Set: 52}}},                                              // 3055 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3057, Set: 134}}},                                             // 3056 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3058, Set: 135}}},                                             // 3057 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3071, Callee: 361}}},                                            // 3058 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3060, Set: 2}}},                                               // 3059 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3061, Set: 134}}},                                             // 3060 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3062, Set: 135}}},                                             // 3061 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3063, Callee: 361}}},                                            // 3062 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3064, Set: 16}}},                                              // 3063 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3065, Callee: 181}}},                                            // 3064 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3071}}},                                                         // 3065 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3067, Set: 52}}},                                              // 3066 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3068, Set: 294}}},                                             // 3067 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3069, Set: 28}}},                                              // 3068 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3071, Callee: 361}}},                                            // 3069 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3042}, {Kind: Step, Target: 3043}, {Kind: Step, Target: 3046}, {Kind: Step, Target: 3049}, {Kind: Step, Target: 3055}, {Kind: Step, Target: 3059}, {Kind: Step, Target: 3066}}}, // 3070 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                              // 3071 nodeOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3073, Set: 50}}},                  // 3072 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3074, Set: 30}}},                  // 3073 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3076, Callee: 361}}},                // 3074 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3077, Callee: 178}}},                // 3075 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3075}, {Kind: Step, Target: 3077}}}, // 3076 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3097}}},                             // 3077 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3079, Set: 52}}},                  // 3078 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3080, Set: 30}}},                  // 3079 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3097, Callee: 361}}},                // 3080 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3082, Set: 2}}},                   // 3081 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3083, Set: 30}}},                  // 3082 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3088, Callee: 361}}},                // 3083 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3085, Set: 16}}},                  // 3084 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3089, Callee: 178}}},                // 3085 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3087, Set: 52}}},                  // 3086 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3089, Set: 196}}},                 // 3087 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3084}, {Kind: Step, Target: 3086}}}, // 3088 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3097}}},                             // 3089 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3091, Set: 16}}},                  // 3090 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3097, Callee: 176}}},                // 3091 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3093, Set: 52}}},                  // 3092 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3097, Set: 265}}},                 // 3093 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3095, Set: 16}}},                  // 3094 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3097, Callee: 157}}},                // 3095 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3072}, {Kind: Step, Target: 3078}, {Kind: Step, Target: 3081}, {Kind: Step, Target: 3090}, {Kind: Step, Target: 3092}, {Kind: Step, Target: 3094}}}, // 3096 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3097 inputOperation
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3099, Set: 174}}},                                             // 3098 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3100, Callee: 346}}},                                            // 3099 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3101, Set: 30}}},                                              // 3100 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3103, Callee: 174}}},                                            // 3101 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3104, Callee: 177}}},                                            // 3102 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3102}, {Kind: Step, Target: 3104}}},                             // 3103 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3106}}},                                                         // 3104 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3107, Callee: 216}}},                                            // 3105 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3105}, {Kind: Step, Target: 3107}}},                             // 3106 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3109}}},                                                         // 3107 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3110, Callee: 179}}},                                            // 3108 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3108}, {Kind: Step, Target: 3110}}},                             // 3109 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3114}}},                                                         // 3110 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 180}}},                                            // 3111 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3111}}},                                                         // 3112 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3116}}},                                                         // 3113 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3112}, {Kind: Step, Target: 3115}}},                             // 3114 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3118}}},                                                         // 3115 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3114}}},                                                         // 3116 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3119, Callee: 199}}},                                            // 3117 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3117}}},                                                         // 3118 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3120}}},                                                         // 3119 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3118}, {Kind: Step, Target: 3121}}},                             // 3120 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3121 createJunction
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3123, Set: 295}}},                                             // 3122 unnest
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3128, Callee: 217}}},                                            // 3123 unnest
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3125, Set: 41}}},                                              // 3124 unnest
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3127, Callee: 217}}},                                            // 3125 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3124}}},                                                         // 3126 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3130}}},                                                         // 3127 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3126}, {Kind: Step, Target: 3129}}},                             // 3128 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3129 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3128}}},                                                         // 3130 unnest
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3134, Callee: 349}}},                                            // 3131 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3133, Set: 88}}},                                              // 3132 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3135, Callee: 348}}},                                            // 3133 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3132}, {Kind: Step, Target: 3135}}},                             // 3134 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 3135 unnestedList
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3137, Set: 175}}},                                             // 3136 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3138, Callee: 346}}},                                            // 3137 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3139, Set: 30}}},                                              // 3138 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3141, Callee: 174}}},                                            // 3139 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3142, Callee: 177}}},                                            // 3140 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3140}, {Kind: Step, Target: 3142}}},                             // 3141 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3143}}},                                                         // 3142 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3144, Callee: 219}}},                                            // 3143 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3146, Callee: 220}}},                                            // 3144 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3147, Callee: 179}}},                                            // 3145 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3145}, {Kind: Step, Target: 3147}}},                             // 3146 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3151}}},                                                         // 3147 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3150, Callee: 180}}},                                            // 3148 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3148}}},                                                         // 3149 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3153}}},                                                         // 3150 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3149}, {Kind: Step, Target: 3152}}},                             // 3151 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3155}}},                                                         // 3152 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3151}}},                                                         // 3153 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3156, Callee: 199}}},                                            // 3154 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3154}}},                                                         // 3155 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3157}}},                                                         // 3156 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3155}, {Kind: Step, Target: 3158}}},                             // 3157 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 3158 createDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3160, Set: 296}}},                                             // 3159 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3161, Set: 32}}},                                              // 3160 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3166, Callee: 134}}},                                            // 3161 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3163, Set: 41}}},                                              // 3162 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3165, Callee: 134}}},                                            // 3163 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3162}}},                                                         // 3164 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3168}}},                                                         // 3165 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3164}, {Kind: Step, Target: 3167}}},                             // 3166 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3167 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3166}}},                                                         // 3168 deduplicateOn
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3170, Set: 85}}},                                              // 3169 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3171, Set: 21}}},                                              // 3170 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3172, Callee: 160}}},                                            // 3171 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3172 maxTime
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3174, Set: 179}}},                                             // 3173 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3175, Callee: 346}}},                                            // 3174 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3176, Set: 30}}},                                              // 3175 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3178, Callee: 174}}},                                            // 3176 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3179, Callee: 177}}},                                            // 3177 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3177}, {Kind: Step, Target: 3179}}},                             // 3178 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3180}}},                                                         // 3179 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3181, Callee: 222}}},                                            // 3180 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3183, Callee: 220}}},                                            // 3181 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3184, Callee: 179}}},                                            // 3182 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3182}, {Kind: Step, Target: 3184}}},                             // 3183 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3188}}},                                                         // 3184 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3187, Callee: 180}}},                                            // 3185 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3185}}},                                                         // 3186 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3190}}},                                                         // 3187 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3186}, {Kind: Step, Target: 3189}}},                             // 3188 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3192}}},                                                         // 3189 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3188}}},                                                         // 3190 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3193, Callee: 199}}},                                            // 3191 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3191}}},                                                         // 3192 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3194}}},                                                         // 3193 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3192}, {Kind: Step, Target: 3195}}},                             // 3194 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3195 createReorderer
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3197, Set: 137}}},                                             // 3196 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3202, Callee: 134}}},                                            // 3197 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3199, Set: 41}}},                                              // 3198 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3201, Callee: 134}}},                                            // 3199 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3198}}},                                                         // 3200 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3204}}},                                                         // 3201 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3200}, {Kind: Step, Target: 3203}}},                             // 3202 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3203 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3202}}},                                                         // 3204 orderBy
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3212, Callee: 213}}},                                            // 3205 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3207, Set: 16}}},                                              // 3206 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3212, Callee: 179}}},                                            // 3207 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3209, Set: 293}}},                                             // 3208 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3210, Set: 294}}},                                             // 3209 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3212, Callee: 207}}},                                            // 3210 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3205}, {Kind: Step, Target: 3206}, {Kind: Step, Target: 3208}}}, // 3211 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3212 processorOperation
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3214, Set: 174}}},                                             // 3213 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3215, Callee: 364}}},                                            // 3214 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3220, Callee: 223}}},                                            // 3215 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3217, Set: 41}}},                                              // 3216 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3219, Callee: 223}}},                                            // 3217 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3216}}},                                                         // 3218 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3222}}},                                                         // 3219 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3218}, {Kind: Step, Target: 3221}}},                             // 3220 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3221 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3220}}},                                                         // 3222 alterJunction
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3224, Set: 175}}},                                             // 3223 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3225, Callee: 365}}},                                            // 3224 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3230, Callee: 226}}},                                            // 3225 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3227, Set: 41}}},                                              // 3226 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3229, Callee: 226}}},                                            // 3227 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3226}}},                                                         // 3228 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3232}}},                                                         // 3229 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3228}, {Kind: Step, Target: 3231}}},                             // 3230 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3231 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3230}}},                                                         // 3232 alterDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3239, Callee: 223}}},                                            // 3233 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3235, Set: 16}}},                                              // 3234 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3239, Callee: 219}}},                                            // 3235 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3237, Set: 16}}},                                              // 3236 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3239, Callee: 220}}},                                            // 3237 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3233}, {Kind: Step, Target: 3234}, {Kind: Step, Target: 3236}}}, // 3238 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3239 deduplicatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3241, Set: 179}}},                                             // 3240 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3242, Callee: 366}}},                                            // 3241 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3247, Callee: 228}}},                                            // 3242 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3244, Set: 41}}},                                              // 3243 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3246, Callee: 228}}},                                            // 3244 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3243}}},                                                         // 3245 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3249}}},                                                         // 3246 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3245}, {Kind: Step, Target: 3248}}},                             // 3247 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3248 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3247}}},                                                         // 3249 alterReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3256, Callee: 223}}},                                            // 3250 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3252, Set: 16}}},                                              // 3251 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3256, Callee: 222}}},                                            // 3252 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3254, Set: 16}}},                                              // 3253 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3256, Callee: 220}}},                                            // 3254 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3250}, {Kind: Step, Target: 3251}, {Kind: Step, Target: 3253}}}, // 3255 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3256 reordererOperation
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3258, Set: 176}}},                                             // 3257 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3259, Set: 103}}},                                             // 3258 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3260, Callee: 346}}},                                            // 3259 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3261, Set: 30}}},                                              // 3260 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3263, Callee: 174}}},                                            // 3261 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3264, Callee: 177}}},                                            // 3262 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3262}, {Kind: Step, Target: 3264}}},                             // 3263 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3265}}},                                                         // 3264 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3267, Callee: 230}}},                                            // 3265 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3268, Callee: 179}}},                                            // 3266 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3266}, {Kind: Step, Target: 3268}}},                             // 3267 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3272}}},                                                         // 3268 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3271, Callee: 180}}},                                            // 3269 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3269}}},                                                         // 3270 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3274}}},                                                         // 3271 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3270}, {Kind: Step, Target: 3273}}},                             // 3272 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3276}}},                                                         // 3273 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3272}}},                                                         // 3274 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3277, Callee: 205}}},                                            // 3275 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3275}}},                                                         // 3276 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3278}}},                                                         // 3277 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3276}, {Kind: Step, Target: 3279}}},                             // 3278 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3279 createWindow
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3289, Set: 297}}},                                             // 3280 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3290, Set: 274}}},                                             // 3281 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3284, Callee: 240}}},                                            // 3282 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3285, Callee: 231}}},                                            // 3283 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3283}, {Kind: Step, Target: 3285}}},                             // 3284 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3287}}},                                                         // 3285 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3288, Callee: 232}}},                                            // 3286 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3286}, {Kind: Step, Target: 3288}}},                             // 3287 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3290}}},                                                         // 3288 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3281}, {Kind: Step, Target: 3282}}},                             // 3289 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3293}}},                                                         // 3290 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3293, Callee: 235}}},                                            // 3291 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3280}, {Kind: Step, Target: 3291}}},                             // 3292 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3295}}},                                                         // 3293 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3296, Callee: 237}}},                                            // 3294 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3294}, {Kind: Step, Target: 3296}}},                             // 3295 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3296 windowExtent
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3298, Set: 298}}},                                             // 3297 windowStep
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3299, Callee: 240}}},                                            // 3298 windowStep
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3299 windowStep
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3302, Set: 299}}},                                             // 3300 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3303, Callee: 233}}},                                            // 3301 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3301}, {Kind: Step, Target: 3303}}},                             // 3302 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3307}}},                                                         // 3303 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3308, Callee: 234}}},                                            // 3304 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3306, Set: 300}}},                                             // 3305 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3308, Set: 274}}},                                             // 3306 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3304}, {Kind: Step, Target: 3305}, {Kind: Step, Target: 3308}}}, // 3307 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3308 windowAlignment
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3310, Set: 301}}},                                             // 3309 windowOffset
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3311, Callee: 160}}},                                            // 3310 windowOffset
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3311 windowOffset
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3313, Set: 300}}},                                             // 3312 windowLateness
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3314, Callee: 160}}},                                            // 3313 windowLateness
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3314 windowLateness
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3316, Set: 302}}},                                             // 3315 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3318, Callee: 160}}},                                            // 3316 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3319, Callee: 236}}},                                            // 3317 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3317}, {Kind: Step, Target: 3319}}},                             // 3318 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3321}}},                                                         // 3319 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3322, Callee: 234}}},                                            // 3320 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3320}, {Kind: Step, Target: 3322}}},                             // 3321 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3322 windowSession
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3324, Set: 297}}},                                             // 3323 sessionWidth
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3325, Callee: 242}}},                                            // 3324 sessionWidth
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3325 sessionWidth
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3327, Set: 303}}},                                             // 3326 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3328, Set: 137}}},                                             // 3327 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3333, Callee: 349}}},                                            // 3328 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3330, Set: 41}}},                                              // 3329 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3332, Callee: 349}}},                                            // 3330 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3329}}},                                                         // 3331 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3335}}},                                                         // 3332 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3331}, {Kind: Step, Target: 3334}}},                             // 3333 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3334 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3333}}},                                                         // 3335 groupBy
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3337, Set: 304}}},                                             // 3336 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3338, Set: 137}}},                                             // 3337 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 239}}},                                            // 3338 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3340, Set: 41}}},                                              // 3339 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3342, Callee: 239}}},                                            // 3340 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3339}}},                                                         // 3341 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3345}}},                                                         // 3342 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3341}, {Kind: Step, Target: 3344}}},                             // 3343 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3348}}},                                                         // 3344 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3343}}},                                                         // 3345 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3347, Set: 305}}},                                             // 3346 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3349, Callee: 158}}},                                            // 3347 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3346}, {Kind: Step, Target: 3349}}},                             // 3348 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3353}}},                                                         // 3349 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3351, Set: 158}}},                                             // 3350 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3352, Set: 88}}},                                              // 3351 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3354, Callee: 348}}},                                            // 3352 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3350}, {Kind: Step, Target: 3354}}},                             // 3353 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3354 ranking
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3357, Callee: 134}}},                                            // 3355 rankingKey
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3358, Set: 306}}},                                             // 3356 rankingKey
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3356}, {Kind: Step, Target: 3358}}},                             // 3357 rankingKey
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3358 rankingKey
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3361, Callee: 241}}},                                            // 3359 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3362, Callee: 242}}},                                            // 3360 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3360}, {Kind: Step, Target: 3362}}},                             // 3361 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3368}}},                                                         // 3362 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3365, Callee: 242}}},                                            // 3363 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3366, Callee: 241}}},                                            // 3364 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3364}, {Kind: Step, Target: 3366}}},                             // 3365 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3368}}},                                                         // 3366 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3359}, {Kind: Step, Target: 3363}}},                             // 3367 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3368 windowBounds
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3370, Callee: 159}}},                                            // 3369 messageBound
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3371, Set: 307}}},                                             // 3370 messageBound
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3371 messageBound
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3374, Callee: 160}}},                                            // 3372 durationBound
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3375, Set: 308}}},                                             // 3373 durationBound
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3373}, {Kind: Step, Target: 3375}}},                             // 3374 durationBound
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                          // 3375 durationBound
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3377, Set: 180}}},                                             // 3376 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3378, Callee: 346}}},                                            // 3377 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3379, Set: 309}}},                                             // 3378 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3380, Set: 30}}},                                              // 3379 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3381, Callee: 174}}},                                            // 3380 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3382, Set: 310}}},                                             // 3381 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3383, Set: 30}}},                                              // 3382 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3384, Callee: 174}}},                                            // 3383 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3385, Set: 311}}},                                             // 3384 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3386, Callee: 178}}},                                            // 3385 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3387, Set: 312}}},                                             // 3386 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3388, Set: 313}}},                                             // 3387 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3389, Callee: 220}}},                                            // 3388 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3390, Set: 32}}},                                              // 3389 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3391, Set: 314}}},                                             // 3390 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3392, Set: 118}}},                                             // 3391 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3393, Callee: 244}}},                                            // 3392 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3394, Set: 41}}},                                              // 3393 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3396, Callee: 244}}},                                            // 3394 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3397, Callee: 179}}},                                            // 3395 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3395}, {Kind: Step, Target: 3397}}},                             // 3396 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3401}}},                                                         // 3397 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3400, Callee: 180}}},                                            // 3398 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3398}}},                                                         // 3399 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3403}}},                                                         // 3400 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3399}, {Kind: Step, Target: 3402}}},                             // 3401 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3405}}},                                                         // 3402 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3401}}},                                                         // 3403 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3406, Callee: 204}}},                                            // 3404 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3404}}},                                                         // 3405 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3407}}},                                                         // 3406 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3405}, {Kind: Step, Target: 3408}}},                             // 3407 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                          // 3408 createCorrelator
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3414, Set: 52}}},                                              // 3409 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3411, Set: 123}}},                                             // 3410 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3412, Set: 28}}},                                              // 3411 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3414, Callee: 361}}},                                            // 3412 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3409}, {Kind: Step, Target: 3410}}},                             // 3413 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                          // 3414 timeoutAction
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3416, Set: 101}}},                                             // 3415 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3417, Callee: 346}}},                                            // 3416 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3418, Set: 30}}},                                              // 3417 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3420, Callee: 174}}},                                            // 3418 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3421, Callee: 177}}},                                            // 3419 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3419}, {Kind: Step, Target: 3421}}},                             // 3420 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3422}}},                                                         // 3421 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3423, Set: 72}}},                                              // 3422 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3424, Callee: 166}}},                                            // 3423 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3425, Set: 315}}},                                             // 3424 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3426, Set: 20}}},                                              // 3425 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3427, Set: 316}}},                                             // 3426 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3428, Set: 263}}},                                             // 3427 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3433, Callee: 246}}},                                            // 3428 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3430, Set: 41}}},                                              // 3429 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3432, Callee: 246}}},                                            // 3430 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3429}}},                                                         // 3431 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3435}}},                                                         // 3432 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3431}, {Kind: Step, Target: 3434}}},                             // 3433 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3437}}},                                                         // 3434 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3433}}},                                                         // 3435 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3438, Set: 41}}},                                              // 3436 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3436}, {Kind: Step, Target: 3438}}},                             // 3437 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3439}}},                                                         // 3438 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3440, Set: 264}}},                                             // 3439 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3441, Set: 317}}},                                             // 3440 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3442, Set: 39}}},                                              // 3441 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3443, Set: 263}}},                                             // 3442 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3448, Callee: 247}}},                                            // 3443 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3445, Set: 41}}},                                              // 3444 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3447, Callee: 247}}},                                            // 3445 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3444}}},                                                         // 3446 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3450}}},                                                         // 3447 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3446}, {Kind: Step, Target: 3449}}},                             // 3448 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3452}}},                                                         // 3449 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3448}}},                                                         // 3450 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3453, Set: 41}}},                                              // 3451 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3451}, {Kind: Step, Target: 3453}}},                             // 3452 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3454}}},                                                         // 3453 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3456, Set: 264}}},                                             // 3454 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3457, Callee: 179}}},                                            // 3455 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3455}, {Kind: Step, Target: 3457}}},                             // 3456 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3461}}},                                                         // 3457 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3460, Callee: 180}}},                                            // 3458 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3458}}},                                                         // 3459 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3463}}},                                                         // 3460 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3459}, {Kind: Step, Target: 3462}}},                             // 3461 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3465}}},                                                         // 3462 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3461}}},                                                         // 3463 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3466, Callee: 199}}},                                            // 3464 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3464}}},                                                         // 3465 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3467}}},                                                         // 3466 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3465}, {Kind: Step, Target: 3468}}},                             // 3467 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                          // 3468 createInferencer
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3470, Callee: 247}}},                                            // 3469 tensorInput
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3471, Set: 197}}},                                             // 3470 tensorInput
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3472, Callee: 134}}},                                            // 3471 tensorInput
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                          // 3472 tensorInput
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3474, Set: 20}}},                                              // 3473 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3475, Set: 318}}},                                             // 3474 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3476, Set: 319}}},                                             // 3475 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3477, Set: 46}}},                                              // 3476 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3478, Set: 320}}},                                             // 3477 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3479, Set: 47}}},                                              // 3478 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3488, Set: 242}}},                                             // 3479 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3485, Callee: 248}}},                                            // 3480 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3482, Set: 41}}},                                              // 3481 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3484, Callee: 248}}},                                            // 3482 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3481}}},                                                         // 3483 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3487}}},                                                         // 3484 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3483}, {Kind: Step, Target: 3486}}},                             // 3485 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3489}}},                                                         // 3486 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3485}}},                                                         // 3487 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3480}, {Kind: Step, Target: 3489}}},                             // 3488 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3490}}},                                                         // 3489 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3491, Set: 243}}},                                             // 3490 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                          // 3491 tensorDeclaration
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3496, Callee: 34}}},                                             // 3492 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3496, Set: 321}}},                                             // 3493 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3496, Set: 170}}},                                             // 3494 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3492}, {Kind: Step, Target: 3493}, {Kind: Step, Target: 3494}}}, // 3495 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                          // 3496 tensorDimension
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3498, Set: 102}}},                                             // 3497 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3499, Set: 103}}},                                             // 3498 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3500, Callee: 346}}},                                            // 3499 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3501, Set: 30}}},                                              // 3500 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3503, Callee: 174}}},                                            // 3501 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3504, Callee: 177}}},                                            // 3502 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3502}, {Kind: Step, Target: 3504}}},                             // 3503 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3505}}},                                                         // 3504 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3506, Set: 72}}},                                              // 3505 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3507, Callee: 166}}},                                            // 3506 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3508, Set: 315}}},                                             // 3507 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3509, Set: 20}}},                                              // 3508 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3510, Set: 85}}},                                              // 3509 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3511, Set: 86}}},                                              // 3510 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3512, Callee: 158}}},                                            // 3511 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3513, Set: 85}}},                                              // 3512 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3514, Set: 322}}},                                             // 3513 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3516, Callee: 162}}},                                            // 3514 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3517, Callee: 179}}},                                            // 3515 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3515}, {Kind: Step, Target: 3517}}},                             // 3516 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3521}}},                                                         // 3517 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3520, Callee: 180}}},                                            // 3518 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3518}}},                                                         // 3519 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3523}}},                                                         // 3520 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3519}, {Kind: Step, Target: 3522}}},                             // 3521 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3525}}},                                                         // 3522 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3521}}},                                                         // 3523 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3526, Callee: 206}}},                                            // 3524 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3524}}},                                                         // 3525 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3527}}},                                                         // 3526 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3525}, {Kind: Step, Target: 3528}}},                             // 3527 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3533}}},                                                         // 3528 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3530, Set: 32}}},                                              // 3529 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3531, Set: 323}}},                                             // 3530 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3532, Set: 135}}},                                             // 3531 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3534, Set: 324}}},                                             // 3532 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3529}, {Kind: Step, Target: 3534}}},                             // 3533 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3539}}},                                                         // 3534 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3536, Set: 32}}},                                              // 3535 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3537, Set: 325}}},                                             // 3536 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3538, Set: 287}}},                                             // 3537 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3540, Set: 291}}},                                             // 3538 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3535}, {Kind: Step, Target: 3540}}},                             // 3539 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                          // 3540 createWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3542, Set: 324}}},                                             // 3541 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3543, Set: 102}}},                                             // 3542 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3544, Set: 103}}},                                             // 3543 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3545, Callee: 370}}},                                            // 3544 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3549, Set: 135}}},                                             // 3545 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3547, Set: 37}}},                                              // 3546 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3548, Set: 4}}},                                               // 3547 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3550, Callee: 377}}},                                            // 3548 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3546}, {Kind: Step, Target: 3550}}},                             // 3549 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3551}}},                                                         // 3550 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3568, Set: 38}}},                                              // 3551 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3569, Set: 269}}},                                             // 3552 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3554, Set: 274}}},                                             // 3553 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3569, Set: 326}}},                                             // 3554 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3556, Set: 127}}},                                             // 3555 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3557, Set: 327}}},                                             // 3556 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3558, Set: 263}}},                                             // 3557 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3563, Callee: 251}}},                                            // 3558 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3560, Set: 41}}},                                              // 3559 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3562, Callee: 251}}},                                            // 3560 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3559}}},                                                         // 3561 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3565}}},                                                         // 3562 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3561}, {Kind: Step, Target: 3564}}},                             // 3563 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3566}}},                                                         // 3564 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3563}}},                                                         // 3565 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3567, Set: 264}}},                                             // 3566 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3569}}},                                                         // 3567 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3552}, {Kind: Step, Target: 3553}, {Kind: Step, Target: 3555}}}, // 3568 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                          // 3569 resetWasm
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3571, Callee: 349}}},                                            // 3570 branchValue
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3572, Set: 197}}},                                             // 3571 branchValue
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3573, Callee: 252}}},                                            // 3572 branchValue
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                          // 3573 branchValue
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3575, Set: 328}}},                                             // 3574 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3578, Callee: 253}}},                                            // 3575 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3578, Callee: 165}}},                                            // 3576 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3574}, {Kind: Step, Target: 3576}}},                             // 3577 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                          // 3578 signedLiteral
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3580, Set: 23}}},                                              // 3579 number
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                          // 3580 number
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3582, Set: 181}}},                                             // 3581 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3583, Callee: 346}}},                                            // 3582 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3584, Set: 72}}},                                              // 3583 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3585, Set: 134}}},                                             // 3584 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3586, Set: 135}}},                                             // 3585 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3587, Callee: 361}}},                                            // 3586 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3588, Set: 280}}},                                             // 3587 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3590, Callee: 160}}},                                            // 3588 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3591, Callee: 179}}},                                            // 3589 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3589}, {Kind: Step, Target: 3591}}},                             // 3590 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3593}}},                                                         // 3591 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3594, Callee: 204}}},                                            // 3592 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3592}}},                                                         // 3593 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3595}}},                                                         // 3594 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3593}, {Kind: Step, Target: 3596}}},                             // 3595 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                          // 3596 createGenerator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3598, Set: 181}}},                                             // 3597 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3599, Callee: 371}}},                                            // 3598 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3604, Callee: 256}}},                                            // 3599 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3601, Set: 41}}},                                              // 3600 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3603, Callee: 256}}},                                            // 3601 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3600}}},                                                         // 3602 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3606}}},                                                         // 3603 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3602}, {Kind: Step, Target: 3605}}},                             // 3604 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                          // 3605 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3604}}},                                                         // 3606 alterGenerator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3608, Set: 16}}},                                              // 3607 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3609, Set: 134}}},                                             // 3608 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3610, Set: 135}}},                                             // 3609 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3624, Callee: 361}}},                                            // 3610 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3612, Set: 16}}},                                              // 3611 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3613, Set: 280}}},                                             // 3612 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3624, Callee: 160}}},                                            // 3613 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3615, Set: 16}}},                                              // 3614 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3624, Callee: 179}}},                                            // 3615 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3617, Set: 293}}},                                             // 3616 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3618, Set: 294}}},                                             // 3617 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3624, Callee: 209}}},                                            // 3618 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3620, Set: 52}}},                                              // 3619 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3621, Set: 294}}},                                             // 3620 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3622, Set: 28}}},                                              // 3621 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3624, Callee: 361}}},                                            // 3622 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3607}, {Kind: Step, Target: 3611}, {Kind: Step, Target: 3614}, {Kind: Step, Target: 3616}, {Kind: Step, Target: 3619}}}, // 3623 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                          // 3624 generatorOperation
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3627, Callee: 296}}},                                            // 3625 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3625}, {Kind: Step, Target: 3627}}},                             // 3626 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3628}}},                                                         // 3627 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3629, Set: 173}}},                                             // 3628 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3630, Callee: 346}}},                                            // 3629 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3631, Set: 30}}},                                              // 3630 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3633, Callee: 260}}},                                            // 3631 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3634, Callee: 265}}},                                            // 3632 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3632}, {Kind: Step, Target: 3634}}},                             // 3633 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3636}}},                                                         // 3634 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3637, Callee: 177}}},                                            // 3635 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3635}, {Kind: Step, Target: 3637}}},                             // 3636 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3639}}},                                                         // 3637 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3640, Callee: 201}}},                                            // 3638 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3638}}},                                                         // 3639 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3641}}},                                                         // 3640 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3639}, {Kind: Step, Target: 3642}}},                             // 3641 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3644}}},                                                         // 3642 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3645, Callee: 258}}},                                            // 3643 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3643}, {Kind: Step, Target: 3645}}},                             // 3644 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                          // 3645 createIngestor
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3647, Set: 32}}},                                              // 3646 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3648, Set: 290}}},                                             // 3647 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3652, Set: 287}}},                                             // 3648 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3653, Set: 288}}},                                             // 3649 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3653, Set: 289}}},                                             // 3650 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3653, Callee: 259}}},                                            // 3651 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3649}, {Kind: Step, Target: 3650}, {Kind: Step, Target: 3651}}}, // 3652 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                          // 3653 ingestError
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3655, Set: 123}}},                                             // 3654 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3656, Set: 28}}},                                              // 3655 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3666, Callee: 361}}},                                            // 3656 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3658, Set: 16}}},                                              // 3657 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3663, Callee: 197}}},                                            // 3658 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3660, Set: 41}}},                                              // 3659 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3662, Callee: 197}}},                                            // 3660 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3659}}},                                                         // 3661 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3665}}},                                                         // 3662 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3661}, {Kind: Step, Target: 3664}}},                             // 3663 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3667}}},                                                         // 3664 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3663}}},                                                         // 3665 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3657}, {Kind: Step, Target: 3667}}},                             // 3666 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                          // 3667 generalRoute
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3671, Callee: 266}}},                                            // 3668 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3671, Callee: 272}}},                                            // 3669 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3668}, {Kind: Step, Target: 3669}}},                             // 3670 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3673}}},                                                         // 3671 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3674, Callee: 294}}},                                            // 3672 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3672}, {Kind: Step, Target: 3674}}},                             // 3673 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3675}}},                                                         // 3674 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3676, Callee: 261}}},                                            // 3675 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3682}}},                                                         // 3676 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3679, Callee: 284}}},                                            // 3677 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3680, Callee: 294}}},                                            // 3678 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3678}, {Kind: Step, Target: 3680}}},                             // 3679 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3682}}},                                                         // 3680 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3670}, {Kind: Step, Target: 3677}}},                             // 3681 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                          // 3682 ingestOrigin
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3719, Set: 329}}},                                             // 3683 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3685, Set: 72}}},                                              // 3684 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3720, Callee: 354}}},                                            // 3685 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3688, Set: 67}}},                                              // 3686 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3689, Set: 330}}},                                             // 3687 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3687}, {Kind: Step, Target: 3689}}},                             // 3688 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3690}}},                                                         // 3689 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3691, Set: 40}}},                                              // 3690 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3696, Callee: 262}}},                                            // 3691 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3693, Set: 41}}},                                              // 3692 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3695, Callee: 262}}},                                            // 3693 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3692}}},                                                         // 3694 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3698}}},                                                         // 3695 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3694}, {Kind: Step, Target: 3697}}},                             // 3696 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3700}}},                                                         // 3697 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3696}}},                                                         // 3698 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3701, Set: 41}}},                                              // 3699 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3699}, {Kind: Step, Target: 3701}}},                             // 3700 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3702}}},                                                         // 3701 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3703, Set: 42}}},                                              // 3702 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3720}}},                                                         // 3703 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3705, Callee: 57}}},                                             // 3704 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3706, Set: 40}}},                                              // 3705 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3711, Callee: 263}}},                                            // 3706 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3708, Set: 41}}},                                              // 3707 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3710, Callee: 263}}},                                            // 3708 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3707}}},                                                         // 3709 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3713}}},                                                         // 3710 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3709}, {Kind: Step, Target: 3712}}},                             // 3711 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3715}}},                                                         // 3712 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3711}}},                                                         // 3713 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3716, Set: 41}}},                                              // 3714 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3714}, {Kind: Step, Target: 3716}}},                             // 3715 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3717}}},                                                         // 3716 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3718, Set: 42}}},                                              // 3717 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3720}}},                                                         // 3718 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3684}, {Kind: Step, Target: 3686}, {Kind: Step, Target: 3704}}}, // 3719 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                          // 3720 decoding
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 348}}},                                            // 3721 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3726, Callee: 32}}},                                             // 3722 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3725, Callee: 264}}},                                            // 3723 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3723}}},                                                         // 3724 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3728}}},                                                         // 3725 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3724}, {Kind: Step, Target: 3727}}},                             // 3726 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3736}}},                                                         // 3727 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3726}}},                                                         // 3728 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3733, Callee: 40}}},                                             // 3729 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3732, Callee: 264}}},                                            // 3730 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3730}}},                                                         // 3731 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3735}}},                                                         // 3732 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3731}, {Kind: Step, Target: 3734}}},                             // 3733 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3737}}},                                                         // 3734 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3733}}},                                                         // 3735 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3729}, {Kind: Step, Target: 3737}}},                             // 3736 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                          // 3737 placedField
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3739, Callee: 348}}},                                            // 3738 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3743, Callee: 32}}},                                             // 3739 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3742, Callee: 264}}},                                            // 3740 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3740}}},                                                         // 3741 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3745}}},                                                         // 3742 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3741}, {Kind: Step, Target: 3744}}},                             // 3743 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                          // 3744 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3743}}},                                                         // 3745 decodedField
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3751, Set: 43}}},                                              // 3746 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3751, Set: 44}}},                                              // 3747 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3749, Set: 88}}},                                              // 3748 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3751, Callee: 64}}},                                             // 3749 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3746}, {Kind: Step, Target: 3747}, {Kind: Step, Target: 3748}}}, // 3750 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                          // 3751 fieldOption
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3756, Set: 138}}},                                             // 3752 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3757, Set: 19}}},                                              // 3753 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3755, Set: 18}}},                                              // 3754 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 349}}},                                            // 3755 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3753}, {Kind: Step, Target: 3754}}},                             // 3756 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                          // 3757 timestamp
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3772, Callee: 267}}},                                            // 3758 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3772, Callee: 270}}},                                            // 3759 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3772, Callee: 271}}},                                            // 3760 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3772, Callee: 274}}},                                            // 3761 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3772, Callee: 275}}},                                            // 3762 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3772, Callee: 276}}},                                            // 3763 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3772, Callee: 277}}},                                            // 3764 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3772, Callee: 278}}},                                            // 3765 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3772, Callee: 279}}},                                            // 3766 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3772, Callee: 280}}},                                            // 3767 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3772, Callee: 281}}},                                            // 3768 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3772, Callee: 282}}},                                            // 3769 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3772, Callee: 283}}},                                            // 3770 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3758}, {Kind: Step, Target: 3759}, {Kind: Step, Target: 3760}, {Kind: Step, Target: 3761}, {Kind: Step, Target: 3762}, {Kind: Step, Target: 3763}, {Kind: Step, Target: 3764}, {Kind: Step, Target: 3765}, {Kind: Step, Target: 3766}, {Kind: Step, Target: 3767}, {Kind: Step, Target: 3768}, {Kind: Step, Target: 3769}, {Kind: Step, Target: 3770}}}, // 3771 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                                                      // 3772 ingestSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3774, Set: 139}}},                                                                         // 3773 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3775, Callee: 356}}},                                                                        // 3774 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3776, Set: 331}}},                                                                         // 3775 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3777, Callee: 164}}},                                                                        // 3776 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3778, Set: 301}}},                                                                         // 3777 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3779, Set: 137}}},                                                                         // 3778 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3781, Callee: 269}}},                                                                        // 3779 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3782, Callee: 286}}},                                                                        // 3780 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3780}, {Kind: Step, Target: 3782}}},                                                         // 3781 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3784}}},                                                                                     // 3782 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3785, Callee: 268}}},                                                                        // 3783 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3783}, {Kind: Step, Target: 3785}}},                                                         // 3784 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3788}}},                                                                                     // 3785 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3787, Set: 60}}},                                                                          // 3786 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3789, Callee: 287}}},                                                                        // 3787 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3786}, {Kind: Step, Target: 3789}}},                                                         // 3788 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                                                      // 3789 kafkaSource
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3791, Set: 32}}},                                                                          // 3790 tombstoneRule
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3792, Set: 332}}},                                                                         // 3791 tombstoneRule
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3793, Set: 333}}},                                                                         // 3792 tombstoneRule
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                                                      // 3793 tombstoneRule
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3795, Set: 334}}},                                                                         // 3794 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3796, Set: 303}}},                                                                         // 3795 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 164}}},                                                                        // 3796 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3799, Set: 4}}},                                                                           // 3797 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3794}, {Kind: Step, Target: 3797}}},                                                         // 3798 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                                                      // 3799 kafkaOffset
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3801, Set: 140}}},                                                                         // 3800 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3802, Callee: 356}}},                                                                        // 3801 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3803, Set: 335}}},                                                                         // 3802 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3804, Callee: 164}}},                                                                        // 3803 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3805, Set: 336}}},                                                                         // 3804 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3806, Set: 303}}},                                                                         // 3805 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3808, Callee: 164}}},                                                                        // 3806 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3809, Callee: 286}}},                                                                        // 3807 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3807}, {Kind: Step, Target: 3809}}},                                                         // 3808 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3812}}},                                                                                     // 3809 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3811, Set: 60}}},                                                                          // 3810 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3813, Callee: 293}}},                                                                        // 3811 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3810}, {Kind: Step, Target: 3813}}},                                                         // 3812 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                                                      // 3813 natsSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3815, Set: 108}}},                                                                         // 3814 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3818, Callee: 358}}},                                                                        // 3815 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3817, Set: 60}}},                                                                          // 3816 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3819, Callee: 273}}},                                                                        // 3817 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3816}, {Kind: Step, Target: 3819}}},                                                         // 3818 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                                                      // 3819 endpointSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3821, Set: 108}}},                                                                         // 3820 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3824, Callee: 76}}},                                                                         // 3821 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3823, Set: 32}}},                                                                          // 3822 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3825, Callee: 357}}},                                                                        // 3823 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3822}, {Kind: Step, Target: 3825}}},                                                         // 3824 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3827}}},                                                                                     // 3825 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3828, Callee: 73}}},                                                                         // 3826 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3826}, {Kind: Step, Target: 3828}}},                                                         // 3827 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3831}}},                                                                                     // 3828 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3830, Set: 60}}},                                                                          // 3829 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3832, Callee: 273}}},                                                                        // 3830 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3829}, {Kind: Step, Target: 3832}}},                                                         // 3831 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                                                      // 3832 pathSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3842, Callee: 293}}},                                                                        // 3833 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3836, Set: 284}}},                                                                         // 3834 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3837, Callee: 195}}},                                                                        // 3835 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3835}, {Kind: Step, Target: 3837}}},                                                         // 3836 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3839}}},                                                                                     // 3837 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 193}}},                                                                        // 3838 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3838}, {Kind: Step, Target: 3840}}},                                                         // 3839 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3842}}},                                                                                     // 3840 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3833}, {Kind: Step, Target: 3834}}},                                                         // 3841 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                                                      // 3842 endpointMode
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3844, Set: 109}}},                                                                         // 3843 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3845, Callee: 356}}},                                                                        // 3844 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3846, Set: 337}}},                                                                         // 3845 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3847, Callee: 160}}},                                                                        // 3846 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                                                      // 3847 httpSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3849, Set: 143}}},                                                                         // 3848 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3850, Callee: 356}}},                                                                        // 3849 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3851, Set: 338}}},                                                                         // 3850 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3852, Set: 20}}},                                                                          // 3851 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3853, Set: 337}}},                                                                         // 3852 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3854, Callee: 160}}},                                                                        // 3853 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                                                      // 3854 prometheusSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3856, Set: 141}}},                                                                         // 3855 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3857, Callee: 356}}},                                                                        // 3856 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3858, Set: 331}}},                                                                         // 3857 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3859, Callee: 164}}},                                                                        // 3858 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3860, Set: 168}}},                                                                         // 3859 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3862, Callee: 164}}},                                                                        // 3860 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3863, Callee: 286}}},                                                                        // 3861 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3861}, {Kind: Step, Target: 3863}}},                                                         // 3862 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3866}}},                                                                                     // 3863 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3865, Set: 60}}},                                                                          // 3864 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3867, Callee: 287}}},                                                                        // 3865 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3864}, {Kind: Step, Target: 3867}}},                                                         // 3866 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                                                      // 3867 pulsarSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3869, Set: 144}}},                                                                         // 3868 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3870, Callee: 356}}},                                                                        // 3869 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3871, Set: 336}}},                                                                         // 3870 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3873, Callee: 164}}},                                                                        // 3871 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3874, Callee: 286}}},                                                                        // 3872 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3872}, {Kind: Step, Target: 3874}}},                                                         // 3873 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3877}}},                                                                                     // 3874 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3876, Set: 60}}},                                                                          // 3875 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3878, Callee: 291}}},                                                                        // 3876 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3875}, {Kind: Step, Target: 3878}}},                                                         // 3877 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                                                      // 3878 rabbitmqSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3880, Set: 148}}},                                                                         // 3879 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3881, Callee: 356}}},                                                                        // 3880 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3882, Set: 336}}},                                                                         // 3881 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3884, Callee: 164}}},                                                                        // 3882 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3885, Callee: 286}}},                                                                        // 3883 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3883}, {Kind: Step, Target: 3885}}},                                                         // 3884 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3888}}},                                                                                     // 3885 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3887, Set: 60}}},                                                                          // 3886 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3889, Callee: 291}}},                                                                        // 3887 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3886}, {Kind: Step, Target: 3889}}},                                                         // 3888 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                                                      // 3889 sqsSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3891, Set: 145}}},                                                                         // 3890 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3892, Set: 339}}},                                                                         // 3891 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3893, Callee: 356}}},                                                                        // 3892 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3894, Set: 340}}},                                                                         // 3893 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3897, Callee: 164}}},                                                                        // 3894 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3896, Set: 60}}},                                                                          // 3895 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3898, Callee: 293}}},                                                                        // 3896 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3895}, {Kind: Step, Target: 3898}}},                                                         // 3897 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                                                      // 3898 redisSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3900, Set: 146}}},                                                                         // 3899 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3901, Callee: 356}}},                                                                        // 3900 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3902, Set: 331}}},                                                                         // 3901 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3904, Callee: 164}}},                                                                        // 3902 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3905, Callee: 286}}},                                                                        // 3903 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3903}, {Kind: Step, Target: 3905}}},                                                         // 3904 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3926}}},                                                                                     // 3905 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3907, Set: 341}}},                                                                         // 3906 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3909, Set: 342}}},                                                                         // 3907 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3906}, {Kind: Step, Target: 3909}}},                                                         // 3908 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3912}}},                                                                                     // 3909 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3911, Set: 343}}},                                                                         // 3910 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3913, Callee: 159}}},                                                                        // 3911 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3910}, {Kind: Step, Target: 3913}}},                                                         // 3912 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3916}}},                                                                                     // 3913 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3915, Set: 60}}},                                                                          // 3914 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3917, Callee: 288}}},                                                                        // 3915 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3914}, {Kind: Step, Target: 3917}}},                                                         // 3916 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3927}}},                                                                                     // 3917 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3919, Set: 341}}},                                                                         // 3918 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3922, Set: 344}}},                                                                         // 3919 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3921, Set: 343}}},                                                                         // 3920 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3923, Callee: 159}}},                                                                        // 3921 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3920}, {Kind: Step, Target: 3923}}},                                                         // 3922 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3924}}},                                                                                     // 3923 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3925, Set: 60}}},                                                                          // 3924 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3927, Callee: 288}}},                                                                        // 3925 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3908}, {Kind: Step, Target: 3918}}},                                                         // 3926 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                                                      // 3927 mqttSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3929, Set: 147}}},                                                                         // 3928 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3932, Callee: 356}}},                                                                        // 3929 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3931, Set: 60}}},                                                                          // 3930 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3933, Callee: 293}}},                                                                        // 3931 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3930}, {Kind: Step, Target: 3933}}},                                                         // 3932 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                                                      // 3933 zeromqSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3935, Set: 110}}},                                                                         // 3934 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3938, Callee: 356}}},                                                                        // 3935 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3937, Set: 60}}},                                                                          // 3936 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3939, Callee: 293}}},                                                                        // 3937 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3936}, {Kind: Step, Target: 3939}}},                                                         // 3938 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                                                      // 3939 websocketsSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3941, Set: 74}}},                                                                          // 3940 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3944, Callee: 356}}},                                                                        // 3941 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3943, Set: 60}}},                                                                          // 3942 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3945, Callee: 293}}},                                                                        // 3943 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3942}, {Kind: Step, Target: 3945}}},                                                         // 3944 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                                                      // 3945 syslogSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3947, Set: 106}}},                                                                         // 3946 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3948, Set: 39}}},                                                                          // 3947 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3950, Callee: 350}}},                                                                        // 3948 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3951, Callee: 285}}},                                                                        // 3949 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3949}, {Kind: Step, Target: 3951}}},                                                         // 3950 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3954}}},                                                                                     // 3951 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3953, Set: 60}}},                                                                          // 3952 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3955, Callee: 317}}},                                                                        // 3953 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3952}, {Kind: Step, Target: 3955}}},                                                         // 3954 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                                                      // 3955 clientSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3957, Set: 10}}},                                                                          // 3956 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3958, Set: 25}}},                                                                          // 3957 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3963, Callee: 378}}},                                                                        // 3958 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3960, Set: 41}}},                                                                          // 3959 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3962, Callee: 378}}},                                                                        // 3960 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3959}}},                                                                                     // 3961 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3965}}},                                                                                     // 3962 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3961}, {Kind: Step, Target: 3964}}},                                                         // 3963 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                                                      // 3964 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3963}}},                                                                                     // 3965 requiredUsers
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3967, Set: 129}}},                                                                         // 3966 instances
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3968, Callee: 158}}},                                                                        // 3967 instances
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                                                      // 3968 instances
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3973, Callee: 289}}},                                                                        // 3969 logMode
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3973, Callee: 291}}},                                                                        // 3970 logMode
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3973, Callee: 292}}},                                                                        // 3971 logMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3969}, {Kind: Step, Target: 3970}, {Kind: Step, Target: 3971}}},                             // 3972 logMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                                                      // 3973 logMode
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3977, Callee: 287}}},                                                                        // 3974 mqttMode
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3977, Callee: 293}}},                                                                        // 3975 mqttMode
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3974}, {Kind: Step, Target: 3975}}},                                                         // 3976 mqttMode
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                                                      // 3977 mqttMode
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3980, Set: 284}}},                                                                         // 3978 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3981, Callee: 195}}},                                                                        // 3979 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3979}, {Kind: Step, Target: 3981}}},                                                         // 3980 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3983}}},                                                                                     // 3981 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3984, Callee: 290}}},                                                                        // 3982 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3982}, {Kind: Step, Target: 3984}}},                                                         // 3983 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3986}}},                                                                                     // 3984 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3987, Callee: 193}}},                                                                        // 3985 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3985}, {Kind: Step, Target: 3987}}},                                                         // 3986 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3989}}},                                                                                     // 3987 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3990, Callee: 192}}},                                                                        // 3988 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3988}, {Kind: Step, Target: 3990}}},                                                         // 3989 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                                                      // 3990 ackParallel
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3992, Set: 170}}},                                                                         // 3991 batchTimeout
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3993, Set: 118}}},                                                                         // 3992 batchTimeout
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3994, Callee: 160}}},                                                                        // 3993 batchTimeout
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                                                      // 3994 batchTimeout
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3996, Set: 284}}},                                                                         // 3995 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3998, Set: 285}}},                                                                         // 3996 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3999, Callee: 193}}},                                                                        // 3997 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3997}, {Kind: Step, Target: 3999}}},                                                         // 3998 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4001}}},                                                                                     // 3999 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4002, Callee: 192}}},                                                                        // 4000 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4000}, {Kind: Step, Target: 4002}}},                                                         // 4001 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                                                      // 4002 ackSequential
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4004, Set: 345}}},                                                                         // 4003 noAckParallel
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4005, Set: 286}}},                                                                         // 4004 noAckParallel
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 4005 noAckParallel
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4007, Set: 345}}},                                                                         // 4006 noAckSequential
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4008, Set: 285}}},                                                                         // 4007 noAckSequential
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 4008 noAckSequential
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4010, Set: 32}}},                                                                          // 4009 quiesce
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4011, Set: 346}}},                                                                         // 4010 quiesce
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4012, Callee: 295}}},                                                                        // 4011 quiesce
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 4012 quiesce
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4030, Set: 347}}},                                                                         // 4013 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4015, Set: 348}}},                                                                         // 4014 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4016, Set: 85}}},                                                                          // 4015 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4017, Set: 266}}},                                                                         // 4016 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4022, Callee: 162}}},                                                                        // 4017 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4019, Set: 32}}},                                                                          // 4018 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4020, Set: 349}}},                                                                         // 4019 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4021, Set: 52}}},                                                                          // 4020 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4023, Set: 350}}},                                                                         // 4021 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4018}, {Kind: Step, Target: 4023}}},                                                         // 4022 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4030}}},                                                                                     // 4023 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4030, Set: 52}}},                                                                          // 4024 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4026, Set: 351}}},                                                                         // 4025 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4027, Set: 282}}},                                                                         // 4026 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4028, Set: 352}}},                                                                         // 4027 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4030, Callee: 160}}},                                                                        // 4028 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4013}, {Kind: Step, Target: 4014}, {Kind: Step, Target: 4024}, {Kind: Step, Target: 4025}}}, // 4029 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 4030 quiesceMode
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4032, Set: 353}}},                                                                         // 4031 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4051, Set: 331}}},                                                                         // 4032 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4034, Set: 354}}},                                                                         // 4033 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4051, Set: 336}}},                                                                         // 4034 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4036, Set: 145}}},                                                                         // 4035 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4051, Set: 340}}},                                                                         // 4036 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4038, Set: 140}}},                                                                         // 4037 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4051, Set: 335}}},                                                                         // 4038 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4040, Set: 143}}},                                                                         // 4039 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4051, Set: 338}}},                                                                         // 4040 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4042, Set: 147}}},                                                                         // 4041 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4051, Set: 355}}},                                                                         // 4042 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4044, Set: 109}}},                                                                         // 4043 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4051, Set: 356}}},                                                                         // 4044 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4046, Set: 110}}},                                                                         // 4045 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4051, Set: 357}}},                                                                         // 4046 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4048, Set: 74}}},                                                                          // 4047 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4051, Set: 358}}},                                                                         // 4048 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4051, Set: 106}}},                                                                         // 4049 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4031}, {Kind: Step, Target: 4033}, {Kind: Step, Target: 4035}, {Kind: Step, Target: 4037}, {Kind: Step, Target: 4039}, {Kind: Step, Target: 4041}, {Kind: Step, Target: 4043}, {Kind: Step, Target: 4045}, {Kind: Step, Target: 4047}, {Kind: Step, Target: 4049}}}, // 4050 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                          // 4051 ingestorEntity
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4054, Callee: 296}}},                                            // 4052 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4052}, {Kind: Step, Target: 4054}}},                             // 4053 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4055}}},                                                         // 4054 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4056, Set: 173}}},                                             // 4055 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4057, Callee: 362}}},                                            // 4056 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4062, Callee: 298}}},                                            // 4057 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4059, Set: 41}}},                                              // 4058 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4061, Callee: 298}}},                                            // 4059 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4058}}},                                                         // 4060 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4064}}},                                                         // 4061 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4060}, {Kind: Step, Target: 4063}}},                             // 4062 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                          // 4063 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4062}}},                                                         // 4064 alterIngestor
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4066, Set: 16}}},                                              // 4065 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4069, Set: 30}}},                                              // 4066 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 266}}},                                            // 4067 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 284}}},                                            // 4068 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4067}, {Kind: Step, Target: 4068}}},                             // 4069 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4104}}},                                                         // 4070 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4072, Set: 16}}},                                              // 4071 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4073, Set: 329}}},                                             // 4072 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4074, Set: 72}}},                                              // 4073 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4104, Callee: 354}}},                                            // 4074 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4076, Set: 16}}},                                              // 4075 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4104, Callee: 265}}},                                            // 4076 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4078, Set: 52}}},                                              // 4077 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4104, Set: 138}}},                                             // 4078 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4080, Set: 16}}},                                              // 4079 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4081, Set: 267}}},                                             // 4080 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4104, Callee: 178}}},                                            // 4081 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4083, Set: 52}}},                                              // 4082 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4084, Set: 267}}},                                             // 4083 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4104, Set: 196}}},                                             // 4084 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4086, Set: 293}}},                                             // 4085 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4087, Set: 294}}},                                             // 4086 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4104, Callee: 208}}},                                            // 4087 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4089, Set: 52}}},                                              // 4088 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4090, Set: 294}}},                                             // 4089 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4091, Set: 28}}},                                              // 4090 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4104, Callee: 361}}},                                            // 4091 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4093, Set: 16}}},                                              // 4092 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4094, Set: 290}}},                                             // 4093 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4098, Set: 287}}},                                             // 4094 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4099, Set: 288}}},                                             // 4095 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4099, Set: 289}}},                                             // 4096 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4099, Callee: 259}}},                                            // 4097 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4095}, {Kind: Step, Target: 4096}, {Kind: Step, Target: 4097}}}, // 4098 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4104}}},                                                         // 4099 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4101, Set: 16}}},                                              // 4100 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4102, Set: 346}}},                                             // 4101 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4104, Callee: 295}}},                                            // 4102 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4065}, {Kind: Step, Target: 4071}, {Kind: Step, Target: 4075}, {Kind: Step, Target: 4077}, {Kind: Step, Target: 4079}, {Kind: Step, Target: 4082}, {Kind: Step, Target: 4085}, {Kind: Step, Target: 4088}, {Kind: Step, Target: 4092}, {Kind: Step, Target: 4100}}}, // 4103 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 4104 ingestorOperation
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4106, Set: 177}}},                                                                         // 4105 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4107, Callee: 346}}},                                                                        // 4106 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4108, Set: 30}}},                                                                          // 4107 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4112, Callee: 174}}},                                                                        // 4108 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4111, Callee: 180}}},                                                                        // 4109 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4109}}},                                                                                     // 4110 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4114}}},                                                                                     // 4111 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4110}, {Kind: Step, Target: 4113}}},                                                         // 4112 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4115}}},                                                                                     // 4113 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4112}}},                                                                                     // 4114 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4116, Set: 28}}},                                                                          // 4115 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4118, Callee: 300}}},                                                                        // 4116 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 191}}},                                                                        // 4117 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4117}, {Kind: Step, Target: 4119}}},                                                         // 4118 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4121}}},                                                                                     // 4119 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4122, Callee: 196}}},                                                                        // 4120 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4120}, {Kind: Step, Target: 4122}}},                                                         // 4121 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4124}}},                                                                                     // 4122 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4125, Callee: 198}}},                                                                        // 4123 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4123}, {Kind: Step, Target: 4125}}},                                                         // 4124 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 4125 createEmitter
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4127, Callee: 302}}},                                                                        // 4126 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4128, Callee: 301}}},                                                                        // 4127 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4129, Callee: 183}}},                                                                        // 4128 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4153}}},                                                                                     // 4129 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4133, Callee: 321}}},                                                                        // 4130 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4132, Set: 60}}},                                                                          // 4131 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4134, Callee: 335}}},                                                                        // 4132 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4131}, {Kind: Step, Target: 4134}}},                                                         // 4133 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4136}}},                                                                                     // 4134 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4137, Callee: 178}}},                                                                        // 4135 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4135}, {Kind: Step, Target: 4137}}},                                                         // 4136 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4153}}},                                                                                     // 4137 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4142, Callee: 333}}},                                                                        // 4138 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4143, Callee: 301}}},                                                                        // 4139 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4141, Set: 77}}},                                                                          // 4140 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4143, Set: 359}}},                                                                         // 4141 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4139}, {Kind: Step, Target: 4140}}},                                                         // 4142 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4144}}},                                                                                     // 4143 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 183}}},                                                                        // 4144 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4147, Callee: 337}}},                                                                        // 4145 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4145}, {Kind: Step, Target: 4147}}},                                                         // 4146 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4153}}},                                                                                     // 4147 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 336}}},                                                                        // 4148 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4150, Callee: 183}}},                                                                        // 4149 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4151, Callee: 337}}},                                                                        // 4150 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4153}}},                                                                                     // 4151 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4126}, {Kind: Step, Target: 4130}, {Kind: Step, Target: 4138}, {Kind: Step, Target: 4148}}}, // 4152 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 4153 emitTarget
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4162, Set: 87}}},                                                                          // 4154 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4156, Set: 72}}},                                                                          // 4155 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4163, Callee: 354}}},                                                                        // 4156 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4160, Set: 67}}},                                                                          // 4157 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4159, Set: 63}}},                                                                          // 4158 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4161, Callee: 349}}},                                                                        // 4159 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4158}, {Kind: Step, Target: 4161}}},                                                         // 4160 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4163}}},                                                                                     // 4161 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4155}, {Kind: Step, Target: 4157}}},                                                         // 4162 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                                                      // 4163 emitEncoding
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4175, Callee: 303}}},                                                                        // 4164 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4175, Callee: 304}}},                                                                        // 4165 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4175, Callee: 305}}},                                                                        // 4166 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4175, Callee: 306}}},                                                                        // 4167 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4175, Callee: 307}}},                                                                        // 4168 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4175, Callee: 308}}},                                                                        // 4169 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4175, Callee: 309}}},                                                                        // 4170 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4175, Callee: 310}}},                                                                        // 4171 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4175, Callee: 314}}},                                                                        // 4172 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4175, Callee: 315}}},                                                                        // 4173 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4164}, {Kind: Step, Target: 4165}, {Kind: Step, Target: 4166}, {Kind: Step, Target: 4167}, {Kind: Step, Target: 4168}, {Kind: Step, Target: 4169}, {Kind: Step, Target: 4170}, {Kind: Step, Target: 4171}, {Kind: Step, Target: 4172}, {Kind: Step, Target: 4173}}}, // 4174 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                          // 4175 codecSink
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4177, Set: 139}}},                                             // 4176 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4178, Callee: 356}}},                                            // 4177 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4179, Set: 331}}},                                             // 4178 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4182, Callee: 164}}},                                            // 4179 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4181, Set: 60}}},                                              // 4180 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4183, Callee: 318}}},                                            // 4181 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4180}, {Kind: Step, Target: 4183}}},                             // 4182 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                          // 4183 kafkaSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4185, Set: 140}}},                                             // 4184 natsSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4186, Callee: 356}}},                                            // 4185 natsSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4187, Set: 335}}},                                             // 4186 natsSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4188, Callee: 164}}},                                            // 4187 natsSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4189, Set: 60}}},                                              // 4188 natsSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4190, Callee: 320}}},                                            // 4189 natsSink
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                          // 4190 natsSink
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4192, Set: 141}}},                                             // 4191 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4193, Callee: 356}}},                                            // 4192 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4194, Set: 331}}},                                             // 4193 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4197, Callee: 164}}},                                            // 4194 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4196, Set: 60}}},                                              // 4195 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4198, Callee: 318}}},                                            // 4196 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4195}, {Kind: Step, Target: 4198}}},                             // 4197 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                          // 4198 pulsarSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4200, Set: 144}}},                                             // 4199 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4201, Callee: 356}}},                                            // 4200 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4202, Set: 336}}},                                             // 4201 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4205, Callee: 164}}},                                            // 4202 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4204, Set: 60}}},                                              // 4203 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4206, Callee: 318}}},                                            // 4204 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4203}, {Kind: Step, Target: 4206}}},                             // 4205 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                          // 4206 rabbitmqSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4208, Set: 145}}},                                             // 4207 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4209, Set: 339}}},                                             // 4208 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4210, Callee: 356}}},                                            // 4209 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4211, Set: 340}}},                                             // 4210 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4214, Callee: 164}}},                                            // 4211 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4213, Set: 60}}},                                              // 4212 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4215, Callee: 316}}},                                            // 4213 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4212}, {Kind: Step, Target: 4215}}},                             // 4214 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                          // 4215 redisSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4217, Set: 146}}},                                             // 4216 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4218, Callee: 356}}},                                            // 4217 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4219, Set: 331}}},                                             // 4218 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4222, Callee: 164}}},                                            // 4219 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4221, Set: 60}}},                                              // 4220 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4223, Callee: 319}}},                                            // 4221 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4220}, {Kind: Step, Target: 4223}}},                             // 4222 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                          // 4223 mqttSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4225, Set: 147}}},                                             // 4224 zeromqSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4228, Callee: 356}}},                                            // 4225 zeromqSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4227, Set: 60}}},                                              // 4226 zeromqSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4229, Callee: 316}}},                                            // 4227 zeromqSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4226}, {Kind: Step, Target: 4229}}},                             // 4228 zeromqSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                          // 4229 zeromqSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4231, Set: 148}}},                                             // 4230 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4232, Callee: 356}}},                                            // 4231 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4233, Set: 336}}},                                             // 4232 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4235, Callee: 313}}},                                            // 4233 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4236, Callee: 311}}},                                            // 4234 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4234}, {Kind: Step, Target: 4236}}},                             // 4235 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4237}}},                                                         // 4236 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4238, Set: 60}}},                                              // 4237 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4239, Callee: 312}}},                                            // 4238 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                          // 4239 sqsSink
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4241, Set: 360}}},                                             // 4240 fifoGroup
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4245, Set: 303}}},                                             // 4241 fifoGroup
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4243, Set: 30}}},                                              // 4242 fifoGroup
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4246, Set: 127}}},                                             // 4243 fifoGroup
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4246, Callee: 134}}},                                            // 4244 fifoGroup
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4242}, {Kind: Step, Target: 4244}}},                             // 4245 fifoGroup
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                          // 4246 fifoGroup
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4249, Set: 361}}},                                             // 4247 sqsSinkMode
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4250, Callee: 192}}},                                            // 4248 sqsSinkMode
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4248}, {Kind: Step, Target: 4250}}},                             // 4249 sqsSinkMode
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                          // 4250 sqsSinkMode
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4256, Callee: 170}}},                                            // 4251 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4253, Set: 261}}},                                             // 4252 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4255, Callee: 170}}},                                            // 4253 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4252}}},                                                         // 4254 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4258}}},                                                         // 4255 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4254}, {Kind: Step, Target: 4257}}},                             // 4256 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4261}}},                                                         // 4257 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4256}}},                                                         // 4258 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4260, Set: 250}}},                                             // 4259 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4262, Set: 360}}},                                             // 4260 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4259}, {Kind: Step, Target: 4262}}},                             // 4261 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4265}}},                                                         // 4262 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4265, Set: 20}}},                                              // 4263 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4251}, {Kind: Step, Target: 4263}}},                             // 4264 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                          // 4265 sqsQueue
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4267, Set: 142}}},                                             // 4266 sentrySink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4270, Callee: 356}}},                                            // 4267 sentrySink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4269, Set: 60}}},                                              // 4268 sentrySink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4271, Callee: 335}}},                                            // 4269 sentrySink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4268}, {Kind: Step, Target: 4271}}},                             // 4270 sentrySink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                          // 4271 sentrySink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4273, Set: 74}}},                                              // 4272 syslogSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4276, Callee: 356}}},                                            // 4273 syslogSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4275, Set: 60}}},                                              // 4274 syslogSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4277, Callee: 316}}},                                            // 4275 syslogSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4274}, {Kind: Step, Target: 4277}}},                             // 4276 syslogSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                          // 4277 syslogSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4280, Set: 345}}},                                             // 4278 noAckMode
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4281, Callee: 192}}},                                            // 4279 noAckMode
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4279}, {Kind: Step, Target: 4281}}},                             // 4280 noAckMode
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                          // 4281 noAckMode
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4284, Set: 284}}},                                             // 4282 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4285, Callee: 194}}},                                            // 4283 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4283}, {Kind: Step, Target: 4285}}},                             // 4284 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4287}}},                                                         // 4285 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4288, Callee: 193}}},                                            // 4286 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4286}, {Kind: Step, Target: 4288}}},                             // 4287 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4290}}},                                                         // 4288 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4291, Callee: 192}}},                                            // 4289 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4289}, {Kind: Step, Target: 4291}}},                             // 4290 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                          // 4291 ackMode
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4295, Callee: 316}}},                                            // 4292 brokerMode
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4295, Callee: 317}}},                                            // 4293 brokerMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4292}, {Kind: Step, Target: 4293}}},                             // 4294 brokerMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                          // 4295 brokerMode
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4297, Set: 343}}},                                             // 4296 mqttSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4300, Callee: 159}}},                                            // 4297 mqttSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4301, Callee: 192}}},                                            // 4298 mqttSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4301, Callee: 317}}},                                            // 4299 mqttSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4298}, {Kind: Step, Target: 4299}, {Kind: Step, Target: 4301}}}, // 4300 mqttSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                          // 4301 mqttSinkMode
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4306, Callee: 316}}},                                            // 4302 natsSinkMode
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4304, Set: 362}}},                                             // 4303 natsSinkMode
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4306, Callee: 317}}},                                            // 4304 natsSinkMode
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4302}, {Kind: Step, Target: 4303}}},                             // 4305 natsSinkMode
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                          // 4306 natsSinkMode
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4313, Callee: 322}}},                                            // 4307 rowSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4313, Callee: 323}}},                                            // 4308 rowSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4313, Callee: 324}}},                                            // 4309 rowSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4313, Callee: 325}}},                                            // 4310 rowSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4313, Callee: 326}}},                                            // 4311 rowSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4307}, {Kind: Step, Target: 4308}, {Kind: Step, Target: 4309}, {Kind: Step, Target: 4310}, {Kind: Step, Target: 4311}}}, // 4312 rowSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                                                      // 4313 rowSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4315, Set: 153}}},                                                                         // 4314 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4316, Callee: 356}}},                                                                        // 4315 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4317, Set: 363}}},                                                                         // 4316 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4318, Set: 28}}},                                                                          // 4317 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4319, Set: 364}}},                                                                         // 4318 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4321, Callee: 164}}},                                                                        // 4319 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4322, Callee: 328}}},                                                                        // 4320 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4320}, {Kind: Step, Target: 4322}}},                                                         // 4321 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4324}}},                                                                                     // 4322 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4325, Callee: 331}}},                                                                        // 4323 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4323}, {Kind: Step, Target: 4325}}},                                                         // 4324 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                                                      // 4325 clickhouseSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4327, Set: 154}}},                                                                         // 4326 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4328, Callee: 356}}},                                                                        // 4327 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4329, Set: 363}}},                                                                         // 4328 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4330, Set: 28}}},                                                                          // 4329 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4331, Set: 364}}},                                                                         // 4330 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4333, Callee: 164}}},                                                                        // 4331 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4334, Callee: 328}}},                                                                        // 4332 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4332}, {Kind: Step, Target: 4334}}},                                                         // 4333 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4341}}},                                                                                     // 4334 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4336, Set: 32}}},                                                                          // 4335 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4338, Set: 365}}},                                                                         // 4336 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4339, Callee: 330}}},                                                                        // 4337 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4337}, {Kind: Step, Target: 4339}}},                                                         // 4338 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4340}}},                                                                                     // 4339 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4342, Callee: 327}}},                                                                        // 4340 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4335}, {Kind: Step, Target: 4342}}},                                                         // 4341 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4344}}},                                                                                     // 4342 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4345, Callee: 331}}},                                                                        // 4343 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4343}, {Kind: Step, Target: 4345}}},                                                         // 4344 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                                                      // 4345 postgresSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4347, Set: 155}}},                                                                         // 4346 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4348, Callee: 356}}},                                                                        // 4347 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4349, Set: 363}}},                                                                         // 4348 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4350, Set: 28}}},                                                                          // 4349 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4351, Set: 364}}},                                                                         // 4350 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4353, Callee: 164}}},                                                                        // 4351 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4354, Callee: 328}}},                                                                        // 4352 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4352}, {Kind: Step, Target: 4354}}},                                                         // 4353 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4358}}},                                                                                     // 4354 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4356, Set: 32}}},                                                                          // 4355 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4357, Set: 365}}},                                                                         // 4356 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4359, Callee: 327}}},                                                                        // 4357 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4355}, {Kind: Step, Target: 4359}}},                                                         // 4358 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4361}}},                                                                                     // 4359 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4362, Callee: 331}}},                                                                        // 4360 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4360}, {Kind: Step, Target: 4362}}},                                                         // 4361 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                                                      // 4362 mysqlSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4364, Set: 156}}},                                                                         // 4363 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4365, Callee: 356}}},                                                                        // 4364 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4366, Set: 363}}},                                                                         // 4365 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4367, Set: 28}}},                                                                          // 4366 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4368, Set: 366}}},                                                                         // 4367 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4370, Callee: 164}}},                                                                        // 4368 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4371, Callee: 328}}},                                                                        // 4369 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4369}, {Kind: Step, Target: 4371}}},                                                         // 4370 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4377}}},                                                                                     // 4371 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4373, Set: 32}}},                                                                          // 4372 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4374, Set: 365}}},                                                                         // 4373 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4375, Callee: 330}}},                                                                        // 4374 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4376, Callee: 327}}},                                                                        // 4375 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4378}}},                                                                                     // 4376 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4372}, {Kind: Step, Target: 4378}}},                                                         // 4377 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4380}}},                                                                                     // 4378 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4381, Callee: 331}}},                                                                        // 4379 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4379}, {Kind: Step, Target: 4381}}},                                                         // 4380 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                                                      // 4381 mongodbSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4383, Set: 367}}},                                                                         // 4382 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4384, Set: 32}}},                                                                          // 4383 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4385, Set: 368}}},                                                                         // 4384 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4386, Callee: 356}}},                                                                        // 4385 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4387, Set: 364}}},                                                                         // 4386 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4389, Callee: 164}}},                                                                        // 4387 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4390, Callee: 328}}},                                                                        // 4388 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4388}, {Kind: Step, Target: 4390}}},                                                         // 4389 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4391}}},                                                                                     // 4390 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4392, Set: 369}}},                                                                         // 4391 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4393, Set: 20}}},                                                                          // 4392 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4394, Set: 370}}},                                                                         // 4393 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4395, Callee: 356}}},                                                                        // 4394 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4396, Callee: 332}}},                                                                        // 4395 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                                                      // 4396 icebergSink
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4398, Set: 371}}},                                                                         // 4397 conflictAction
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4399, Set: 372}}},                                                                         // 4398 conflictAction
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                                                      // 4399 conflictAction
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4401, Set: 327}}},                                                                         // 4400 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4402, Set: 263}}},                                                                         // 4401 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4407, Callee: 329}}},                                                                        // 4402 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4404, Set: 41}}},                                                                          // 4403 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4406, Callee: 329}}},                                                                        // 4404 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4403}}},                                                                                     // 4405 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4409}}},                                                                                     // 4406 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4405}, {Kind: Step, Target: 4408}}},                                                         // 4407 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4411}}},                                                                                     // 4408 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4407}}},                                                                                     // 4409 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4412, Set: 41}}},                                                                          // 4410 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4410}, {Kind: Step, Target: 4412}}},                                                         // 4411 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4413}}},                                                                                     // 4412 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4414, Set: 264}}},                                                                         // 4413 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                                                      // 4414 valuesMap
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4416, Set: 20}}},                                                                          // 4415 valueItem
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4417, Set: 197}}},                                                                         // 4416 valueItem
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4418, Callee: 134}}},                                                                        // 4417 valueItem
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                                                      // 4418 valueItem
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4420, Set: 40}}},                                                                          // 4419 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4425, Set: 20}}},                                                                          // 4420 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4422, Set: 41}}},                                                                          // 4421 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4424, Set: 20}}},                                                                          // 4422 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4421}}},                                                                                     // 4423 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4427}}},                                                                                     // 4424 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4423}, {Kind: Step, Target: 4426}}},                                                         // 4425 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4429}}},                                                                                     // 4426 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4425}}},                                                                                     // 4427 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4430, Set: 41}}},                                                                          // 4428 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4428}, {Kind: Step, Target: 4430}}},                                                         // 4429 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4431}}},                                                                                     // 4430 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4432, Set: 42}}},                                                                          // 4431 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                                                      // 4432 conflictTarget
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4434, Set: 6}}},                                                                           // 4433 maxBatch
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4435, Set: 85}}},                                                                          // 4434 maxBatch
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4436, Set: 170}}},                                                                         // 4435 maxBatch
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4437, Callee: 158}}},                                                                        // 4436 maxBatch
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                                                      // 4437 maxBatch
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4439, Set: 214}}},                                                                         // 4438 commitPolicy
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4440, Set: 280}}},                                                                         // 4439 commitPolicy
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4441, Callee: 160}}},                                                                        // 4440 commitPolicy
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4442, Set: 85}}},                                                                          // 4441 commitPolicy
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4443, Set: 266}}},                                                                         // 4442 commitPolicy
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4444, Callee: 162}}},                                                                        // 4443 commitPolicy
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                                                      // 4444 commitPolicy
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4446, Set: 109}}},                                                                         // 4445 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4448, Callee: 356}}},                                                                        // 4446 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4449, Callee: 334}}},                                                                        // 4447 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4447}, {Kind: Step, Target: 4449}}},                                                         // 4448 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4450}}},                                                                                     // 4449 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4451, Set: 62}}},                                                                          // 4450 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4454, Callee: 134}}},                                                                        // 4451 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4453, Set: 60}}},                                                                          // 4452 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4455, Callee: 335}}},                                                                        // 4453 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4452}, {Kind: Step, Target: 4455}}},                                                         // 4454 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                                                      // 4455 httpSink
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4457, Set: 373}}},                                                                         // 4456 method
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4458, Callee: 134}}},                                                                        // 4457 method
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                                                                                      // 4458 method
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4461, Set: 284}}},                                                                         // 4459 requestMode
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4462, Callee: 192}}},                                                                        // 4460 requestMode
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4460}, {Kind: Step, Target: 4462}}},                                                         // 4461 requestMode
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                                                                                      // 4462 requestMode
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4464, Set: 106}}},                                                                         // 4463 clientSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4465, Set: 39}}},                                                                          // 4464 clientSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4467, Callee: 350}}},                                                                        // 4465 clientSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4468, Callee: 285}}},                                                                        // 4466 clientSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4466}, {Kind: Step, Target: 4468}}},                                                         // 4467 clientSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4471}}},                                                                                     // 4468 clientSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4470, Set: 60}}},                                                                          // 4469 clientSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4472, Callee: 317}}},                                                                        // 4470 clientSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4469}, {Kind: Step, Target: 4472}}},                                                         // 4471 clientSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                                                                                      // 4472 clientSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4474, Set: 170}}},                                                                         // 4473 clientBatch
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4475, Set: 85}}},                                                                          // 4474 clientBatch
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4476, Set: 307}}},                                                                         // 4475 clientBatch
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4477, Callee: 158}}},                                                                        // 4476 clientBatch
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4478, Set: 85}}},                                                                          // 4477 clientBatch
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4479, Set: 266}}},                                                                         // 4478 clientBatch
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4480, Callee: 162}}},                                                                        // 4479 clientBatch
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                                                                                      // 4480 clientBatch
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4482, Set: 177}}},                                                                         // 4481 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4483, Callee: 372}}},                                                                        // 4482 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4488, Callee: 339}}},                                                                        // 4483 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4485, Set: 41}}},                                                                          // 4484 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4487, Callee: 339}}},                                                                        // 4485 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4484}}},                                                                                     // 4486 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4490}}},                                                                                     // 4487 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4486}, {Kind: Step, Target: 4489}}},                                                         // 4488 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4492}}},                                                                                     // 4489 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4488}}},                                                                                     // 4490 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4493, Set: 374}}},                                                                         // 4491 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4491}, {Kind: Step, Target: 4493}}},                                                         // 4492 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                                                                                      // 4493 alterEmitter
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4524, Callee: 214}}},                                                                        // 4494 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4496, Set: 16}}},                                                                          // 4495 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4505, Set: 28}}},                                                                          // 4496 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4506, Callee: 302}}},                                                                        // 4497 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4501, Callee: 321}}},                                                                        // 4498 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4500, Set: 60}}},                                                                          // 4499 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4502, Callee: 335}}},                                                                        // 4500 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4499}, {Kind: Step, Target: 4502}}},                                                         // 4501 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4506}}},                                                                                     // 4502 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4506, Callee: 333}}},                                                                        // 4503 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4506, Callee: 336}}},                                                                        // 4504 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4497}, {Kind: Step, Target: 4498}, {Kind: Step, Target: 4503}, {Kind: Step, Target: 4504}}}, // 4505 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4524}}},                                                                                     // 4506 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4508, Set: 16}}},                                                                          // 4507 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4509, Set: 60}}},                                                                          // 4508 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4524, Callee: 340}}},                                                                        // 4509 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4511, Set: 16}}},                                                                          // 4510 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4512, Set: 106}}},                                                                         // 4511 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4524, Callee: 356}}},                                                                        // 4512 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4514, Set: 16}}},                                                                          // 4513 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4515, Set: 87}}},                                                                          // 4514 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4516, Set: 72}}},                                                                          // 4515 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4524, Callee: 354}}},                                                                        // 4516 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4518, Set: 52}}},                                                                          // 4517 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4524, Set: 87}}},                                                                          // 4518 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4520, Set: 16}}},                                                                          // 4519 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4524, Callee: 191}}},                                                                        // 4520 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4522, Set: 16}}},                                                                          // 4521 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4524, Callee: 332}}},                                                                        // 4522 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4494}, {Kind: Step, Target: 4495}, {Kind: Step, Target: 4507}, {Kind: Step, Target: 4510}, {Kind: Step, Target: 4513}, {Kind: Step, Target: 4517}, {Kind: Step, Target: 4519}, {Kind: Step, Target: 4521}}}, // 4523 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                                                                                      // 4524 emitterOperation
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4531, Callee: 318}}},                                                                        // 4525 anySinkMode
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4531, Callee: 319}}},                                                                        // 4526 anySinkMode
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4528, Set: 362}}},                                                                         // 4527 anySinkMode
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4531, Callee: 317}}},                                                                        // 4528 anySinkMode
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4531, Callee: 312}}},                                                                        // 4529 anySinkMode
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4525}, {Kind: Step, Target: 4526}, {Kind: Step, Target: 4527}, {Kind: Step, Target: 4529}}}, // 4530 anySinkMode
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                                                                                      // 4531 anySinkMode
	{Rule: 341, Edges: []Edge{{Kind: Refuse, Target: 4533, Set: 375}}},                                                                         // 4532 word
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                                                                                      // 4533 word
	{Rule: 342, Edges: []Edge{{Kind: Refuse, Target: 4535, Set: 375}}},                                                                         // 4534 name
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                                                                                      // 4535 name
	{Rule: 343, Edges: []Edge{{Kind: Refuse, Target: 4537, Set: 376}}},                                                                         // 4536 relayName
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                                                                                      // 4537 relayName
	{Rule: 344, Edges: []Edge{{Kind: Refuse, Target: 4539, Set: 377}}},                                                                         // 4538 ident
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                                                                                      // 4539 ident
	{Rule: 345, Edges: []Edge{{Kind: Refuse, Target: 4541, Set: 378}}},                                                                         // 4540 instantWord
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                                                      // 4541 instantWord
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4543, Callee: 342}}},                                                                        // 4542 freshName
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                                                      // 4543 freshName
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4545, Callee: 343}}},                                                                        // 4544 freshRelay
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                                                      // 4545 freshRelay
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4547, Callee: 342}}},                                                                        // 4546 freshField
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                                                      // 4547 freshField
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4549, Callee: 342}}},                                                                        // 4548 field
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                                                      // 4549 field
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4551, Callee: 342}}},                                                                        // 4550 schemaRef
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                                                      // 4551 schemaRef
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4553, Callee: 342}}},                                                                        // 4552 jsonWireSchemaRef
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                                                      // 4553 jsonWireSchemaRef
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4555, Callee: 342}}},                                                                        // 4554 cborWireSchemaRef
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                                                      // 4555 cborWireSchemaRef
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4557, Callee: 342}}},                                                                        // 4556 avroWireSchemaRef
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                                                      // 4557 avroWireSchemaRef
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4559, Callee: 342}}},                                                                        // 4558 codecRef
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                                                      // 4559 codecRef
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4561, Callee: 342}}},                                                                        // 4560 resourceRef
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                                                      // 4561 resourceRef
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4563, Callee: 342}}},                                                                        // 4562 clientRef
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                                                      // 4563 clientRef
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4565, Callee: 342}}},                                                                        // 4564 vhostRef
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                                                      // 4565 vhostRef
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4567, Callee: 342}}},                                                                        // 4566 endpointRef
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                                                      // 4567 endpointRef
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4569, Callee: 342}}},                                                                        // 4568 signalingRef
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                                                      // 4569 signalingRef
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4571, Callee: 342}}},                                                                        // 4570 branchRef
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                                                      // 4571 branchRef
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4573, Callee: 343}}},                                                                        // 4572 relayRef
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                                                      // 4573 relayRef
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4575, Callee: 342}}},                                                                        // 4574 ingestorRef
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                                                      // 4575 ingestorRef
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4577, Callee: 342}}},                                                                        // 4576 reingestorRef
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                                                      // 4577 reingestorRef
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4579, Callee: 342}}},                                                                        // 4578 junctionRef
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                                                      // 4579 junctionRef
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4581, Callee: 342}}},                                                                        // 4580 deduplicatorRef
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                                                      // 4581 deduplicatorRef
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4583, Callee: 342}}},                                                                        // 4582 reordererRef
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 733}}},                                                                                      // 4583 reordererRef
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4585, Callee: 342}}},                                                                        // 4584 windowRef
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 735}}},                                                                                      // 4585 windowRef
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4587, Callee: 342}}},                                                                        // 4586 correlatorRef
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 737}}},                                                                                      // 4587 correlatorRef
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4589, Callee: 342}}},                                                                        // 4588 inferencerRef
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 739}}},                                                                                      // 4589 inferencerRef
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4591, Callee: 342}}},                                                                        // 4590 wasmRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 741}}},                                                                                      // 4591 wasmRef
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4593, Callee: 342}}},                                                                        // 4592 generatorRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 743}}},                                                                                      // 4593 generatorRef
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4595, Callee: 342}}},                                                                        // 4594 emitterRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 745}}},                                                                                      // 4595 emitterRef
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4597, Callee: 342}}},                                                                        // 4596 placementRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 747}}},                                                                                      // 4597 placementRef
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 4599, Callee: 342}}},                                                                        // 4598 hashMapRef
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 749}}},                                                                                      // 4599 hashMapRef
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 4601, Callee: 342}}},                                                                        // 4600 udfRef
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 751}}},                                                                                      // 4601 udfRef
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 4603, Callee: 342}}},                                                                        // 4602 nodeMember
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 753}}},                                                                                      // 4603 nodeMember
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 4605, Callee: 342}}},                                                                        // 4604 domainRef
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 755}}},                                                                                      // 4605 domainRef
	{Rule: 378, Edges: []Edge{{Kind: Call, Target: 4607, Callee: 342}}},                                                                        // 4606 userRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 757}}},                                                                                      // 4607 userRef
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 4609, Callee: 342}}},                                                                        // 4608 tokenRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 759}}},                                                                                      // 4609 tokenRef
	{Rule: 380, Edges: []Edge{{Kind: Call, Target: 4611, Callee: 342}}},                                                                        // 4610 subscriptionRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 761}}},                                                                                      // 4611 subscriptionRef
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 4613, Callee: 168}}},                                                                        // 4612 nodeRef
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 763}}},                                                                                      // 4613 nodeRef
	{Rule: 381}, // 4614 nodeRef
}
