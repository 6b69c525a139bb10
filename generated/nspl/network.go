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
	{{395, 395}},                         // 20
	{{249, 249}},                         // 21
	{{199, 199}},                         // 22
	{{394, 394}},                         // 23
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
	{{403, 403}},                         // 40
	{{405, 405}},                         // 41
	{{404, 404}},                         // 42
	{{172, 172}},                         // 43
	{{223, 223}},                         // 44
	{{9, 9}},                             // 45
	{{414, 414}},                         // 46
	{{413, 413}},                         // 47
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
	{{239, 239}},                         // 184
	{{331, 331}},                         // 185
	{{183, 183}},                         // 186
	{{265, 265}},                         // 187
	{{369, 369}},                         // 188
	{{368, 368}},                         // 189
	{{58, 58}},                           // 190
	{{319, 319}},                         // 191
	{{292, 292}},                         // 192
	{{282, 282}},                         // 193
	{{411, 411}},                         // 194
	{{330, 330}},                         // 195
	{{309, 309}},                         // 196
	{{130, 130}, {329, 329}},             // 197
	{{45, 45}},                           // 198
	{{161, 161}},                         // 199
	{{267, 267}},                         // 200
	{{64, 64}},                           // 201
	{{371, 371}},                         // 202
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
	{{162, 162}, {410, 410}},             // 226
	{{418, 420}},                         // 227
	{{410, 410}, {417, 417}, {423, 423}}, // 228
	{{411, 416}, {421, 422}},             // 229
	{{352, 352}},                         // 230
	{{162, 162}},                         // 231
	{{350, 350}},                         // 232
	{{351, 351}, {353, 353}},             // 233
	{{349, 349}},                         // 234
	{{166, 166}},                         // 235
	{{85, 85}, {166, 166}, {257, 257}, {394, 395}}, // 236
	{{407, 407}}, // 237
	{{418, 418}}, // 238
	{{401, 401}}, // 239
	{{402, 402}}, // 240
	{{111, 111}}, // 241
	{{375, 375}}, // 242
	{{376, 376}}, // 243
	{{377, 377}}, // 244
	{{373, 373}}, // 245
	{{374, 374}}, // 246
	{{409, 409}}, // 247
	{{381, 381}}, // 248
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {378, 380}}, // 249
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {382, 392}},   // 250
	{{81, 81}},                           // 251
	{{207, 207}},                         // 252
	{{12, 12}, {59, 59}},                 // 253
	{{153, 153}, {393, 393}},             // 254
	{{393, 393}},                         // 255
	{{85, 85}, {257, 257}, {394, 395}},   // 256
	{{136, 136}},                         // 257
	{{410, 410}},                         // 258
	{{41, 41}},                           // 259
	{{399, 399}},                         // 260
	{{400, 400}},                         // 261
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
	{{343, 343}},                         // 297
	{{169, 169}},                         // 298
	{{356, 356}},                         // 299
	{{102, 102}},                         // 300
	{{358, 358}},                         // 301
	{{357, 357}},                         // 302
	{{354, 355}},                         // 303
	{{152, 152}},                         // 304
	{{67, 67}},                           // 305
	{{138, 138}},                         // 306
	{{215, 215}},                         // 307
	{{46, 46}},                           // 308
	{{147, 147}},                         // 309
	{{70, 70}, {136, 136}},               // 310
	{{47, 47}},                           // 311
	{{88, 88}},                           // 312
	{{120, 120}},                         // 313
	{{174, 174}},                         // 314
	{{57, 57}},                           // 315
	{{248, 248}},                         // 316
	{{82, 82}, {107, 107}, {243, 243}},   // 317
	{{68, 68}},                           // 318
	{{150, 150}},                         // 319
	{{317, 317}},                         // 320
	{{320, 320}},                         // 321
	{{101, 101}},                         // 322
	{{294, 294}},                         // 323
	{{274, 274}},                         // 324
	{{410, 410}, {417, 417}},             // 325
	{{52, 52}},                           // 326
	{{242, 242}},                         // 327
	{{255, 255}},                         // 328
	{{345, 345}},                         // 329
	{{84, 84}, {234, 234}, {344, 344}},   // 330
	{{44, 44}},                           // 331
	{{244, 244}},                         // 332
	{{196, 196}},                         // 333
	{{78, 78}},                           // 334
	{{195, 195}},                         // 335
	{{192, 192}},                         // 336
	{{30, 30}},                           // 337
	{{227, 227}},                         // 338
	{{181, 181}},                         // 339
	{{194, 194}},                         // 340
	{{31, 31}},                           // 341
	{{165, 165}},                         // 342
	{{314, 314}},                         // 343
	{{327, 327}},                         // 344
	{{295, 295}},                         // 345
	{{310, 310}},                         // 346
	{{305, 305}, {307, 307}},             // 347
	{{316, 316}},                         // 348
	{{290, 290}},                         // 349
	{{132, 132}, {157, 157}, {193, 193}}, // 350
	{{197, 197}, {236, 236}},             // 351
	{{325, 325}},                         // 352
	{{75, 75}, {312, 312}},               // 353
	{{75, 75}, {296, 296}},               // 354
	{{302, 302}},                         // 355
	{{293, 293}},                         // 356
	{{87, 87}},                           // 357
	{{16, 16}, {231, 231}},               // 358
	{{129, 129}},                         // 359
	{{121, 121}},                         // 360
	{{247, 247}},                         // 361
	{{42, 42}},                           // 362
	{{38, 38}},                           // 363
	{{109, 109}},                         // 364
	{{14, 14}, {98, 98}, {218, 218}},     // 365
	{{140, 140}},                         // 366
	{{28, 28}},                           // 367
	{{60, 60}},                           // 368
	{{163, 163}, {269, 269}},             // 369
	{{303, 303}},                         // 370
	{{300, 300}},                         // 371
	{{394, 395}, {399, 424}},             // 372
	{{21, 21}, {151, 151}, {394, 395}, {399, 424}}, // 373
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {373, 377}, {394, 395}, {399, 424}}, // 374
	{{164, 164}, {394, 395}, {399, 424}}, // 375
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
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2003}}},           // 214 showCreateDomain
	{Rule: 107, Stop: true},                                          // 215 showCreateDomain
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2071}}},           // 216 modelRef
	{Rule: 108, Stop: true},                                          // 217 modelRef
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2073}}},           // 218 describeStatement
	{Rule: 109, Stop: true},                                          // 219 describeStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2133}}},           // 220 describedModel
	{Rule: 110, Stop: true},                                          // 221 describedModel
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2135}}},           // 222 branchBindings
	{Rule: 111, Stop: true},                                          // 223 branchBindings
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2149}}},           // 224 branchBinding
	{Rule: 112, Stop: true},                                          // 225 branchBinding
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2153}}},           // 226 describeTransaction
	{Rule: 113, Stop: true},                                          // 227 describeTransaction
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2164}}},           // 228 formatSelector
	{Rule: 114, Stop: true},                                          // 229 formatSelector
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2167}}},           // 230 cordonNode
	{Rule: 115, Stop: true},                                          // 231 cordonNode
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2171}}},           // 232 uncordonNode
	{Rule: 116, Stop: true},                                          // 233 uncordonNode
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2175}}},           // 234 drainNode
	{Rule: 117, Stop: true},                                          // 235 drainNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2179}}},           // 236 dropNode
	{Rule: 118, Stop: true},                                          // 237 dropNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2185}}},           // 238 rebalance
	{Rule: 119, Stop: true},                                          // 239 rebalance
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2190}}},           // 240 relocate
	{Rule: 120, Stop: true},                                          // 241 relocate
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2199}}},           // 242 relocation
	{Rule: 121, Stop: true},                                          // 243 relocation
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2217}}},           // 244 members
	{Rule: 122, Stop: true},                                          // 245 members
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2225}}},           // 246 preferences
	{Rule: 123, Stop: true},                                          // 247 preferences
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2257}}},           // 248 member
	{Rule: 124, Stop: true},                                          // 249 member
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2259}}},           // 250 useDomain
	{Rule: 125, Stop: true},                                          // 251 useDomain
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2262}}},           // 252 listDomains
	{Rule: 126, Stop: true},                                          // 253 listDomains
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2265}}},           // 254 begin
	{Rule: 127, Stop: true},                                          // 255 begin
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2267}}},           // 256 commit
	{Rule: 128, Stop: true},                                          // 257 commit
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2269}}},           // 258 revert
	{Rule: 129, Stop: true},                                          // 259 revert
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2271}}},           // 260 attachTransaction
	{Rule: 130, Stop: true},                                          // 261 attachTransaction
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2275}}},           // 262 backup
	{Rule: 131, Stop: true},                                          // 263 backup
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2325}}},           // 264 restore
	{Rule: 132, Stop: true},                                          // 265 restore
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2329}}},           // 266 restoreOptions
	{Rule: 133, Stop: true},                                          // 267 restoreOptions
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2338}}},           // 268 expr
	{Rule: 134, Stop: true},                                          // 269 expr
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2358}}},           // 270 term
	{Rule: 135, Stop: true},                                          // 271 term
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2426}}},           // 272 comparison
	{Rule: 136, Stop: true},                                          // 273 comparison
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2439}}},           // 274 primary
	{Rule: 137, Stop: true},                                          // 275 primary
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2441}}},           // 276 literal
	{Rule: 138, Stop: true},                                          // 277 literal
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2443}}},           // 278 udfCall
	{Rule: 139, Stop: true},                                          // 279 udfCall
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2450}}},           // 280 call
	{Rule: 140, Stop: true},                                          // 281 call
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2481}}},           // 282 nestedType
	{Rule: 141, Stop: true},                                          // 283 nestedType
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2483}}},           // 284 functionName
	{Rule: 142, Stop: true},                                          // 285 functionName
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2496}}},           // 286 arguments
	{Rule: 143, Stop: true},                                          // 287 arguments
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2498}}},           // 288 array
	{Rule: 144, Stop: true},                                          // 289 array
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2512}}},           // 290 ifExpr
	{Rule: 145, Stop: true},                                          // 291 ifExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2520}}},           // 292 caseExpr
	{Rule: 146, Stop: true},                                          // 293 caseExpr
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2535}}},           // 294 caseOperand
	{Rule: 147, Stop: true},                                          // 295 caseOperand
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2537}}},           // 296 whenArm
	{Rule: 148, Stop: true},                                          // 297 whenArm
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2548}}},           // 298 fieldRef
	{Rule: 149, Stop: true},                                          // 299 fieldRef
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2550}}},           // 300 stateRef
	{Rule: 150, Stop: true},                                          // 301 stateRef
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2556}}},           // 302 fieldName
	{Rule: 151, Stop: true},                                          // 303 fieldName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2558}}},           // 304 scope
	{Rule: 152, Stop: true},                                          // 305 scope
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2560}}},           // 306 castType
	{Rule: 153, Stop: true},                                          // 307 castType
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2562}}},           // 308 ifNotExists
	{Rule: 154, Stop: true},                                          // 309 ifNotExists
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2566}}},           // 310 ifExists
	{Rule: 155, Stop: true},                                          // 311 ifExists
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2569}}},           // 312 orReplace
	{Rule: 156, Stop: true},                                          // 313 orReplace
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2572}}},           // 314 attachment
	{Rule: 157, Stop: true},                                          // 315 attachment
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2574}}},           // 316 count
	{Rule: 158, Stop: true},                                          // 317 count
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2576}}},           // 318 unsigned
	{Rule: 159, Stop: true},                                          // 319 unsigned
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2578}}},           // 320 duration
	{Rule: 160, Stop: true},                                          // 321 duration
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2581}}},           // 322 durationUnit
	{Rule: 161, Stop: true},                                          // 323 durationUnit
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2583}}},           // 324 byteSize
	{Rule: 162, Stop: true},                                          // 325 byteSize
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2586}}},           // 326 byteUnit
	{Rule: 163, Stop: true},                                          // 327 byteUnit
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2590}}},           // 328 externalName
	{Rule: 164, Stop: true},                                          // 329 externalName
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2592}}},           // 330 literalValue
	{Rule: 165, Stop: true},                                          // 331 literalValue
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2594}}},           // 332 resourceBinding
	{Rule: 166, Stop: true},                                          // 333 resourceBinding
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2599}}},           // 334 versionSelector
	{Rule: 167, Stop: true},                                          // 335 versionSelector
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2614}}},           // 336 hostName
	{Rule: 168, Stop: true},                                          // 337 hostName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2616}}},           // 338 hostLabel
	{Rule: 169, Stop: true},                                          // 339 hostLabel
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2633}}},           // 340 hostAtom
	{Rule: 170, Stop: true},                                          // 341 hostAtom
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2635}}},           // 342 configBlock
	{Rule: 171, Stop: true},                                          // 343 configBlock
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2652}}},           // 344 configEntry
	{Rule: 172, Stop: true},                                          // 345 configEntry
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2659}}},           // 346 configValue
	{Rule: 173, Stop: true},                                          // 347 configValue
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2661}}},           // 348 inputs
	{Rule: 174, Stop: true},                                          // 349 inputs
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2672}}},           // 350 input
	{Rule: 175, Stop: true},                                          // 351 input
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2676}}},           // 352 collect
	{Rule: 176, Stop: true},                                          // 353 collect
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2685}}},           // 354 filter
	{Rule: 177, Stop: true},                                          // 355 filter
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2688}}},           // 356 whereClause
	{Rule: 178, Stop: true},                                          // 357 whereClause
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2695}}},           // 358 branching
	{Rule: 179, Stop: true},                                          // 359 branching
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2697}}},           // 360 stateDependency
	{Rule: 180, Stop: true},                                          // 361 stateDependency
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2720}}},           // 362 statePolicy
	{Rule: 181, Stop: true},                                          // 363 statePolicy
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2724}}},           // 364 defaultSet
	{Rule: 182, Stop: true},                                          // 365 defaultSet
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2730}}},           // 366 construction
	{Rule: 183, Stop: true},                                          // 367 construction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2741}}},           // 368 inherit
	{Rule: 184, Stop: true},                                          // 369 inherit
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2764}}},           // 370 inheritItem
	{Rule: 185, Stop: true},                                          // 371 inheritItem
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2769}}},           // 372 setClause
	{Rule: 186, Stop: true},                                          // 373 setClause
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2778}}},           // 374 assignment
	{Rule: 187, Stop: true},                                          // 375 assignment
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2786}}},           // 376 setTarget
	{Rule: 188, Stop: true},                                          // 377 setTarget
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2788}}},           // 378 invokeClause
	{Rule: 189, Stop: true},                                          // 379 invokeClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2797}}},           // 380 invocation
	{Rule: 190, Stop: true},                                          // 381 invocation
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2802}}},           // 382 flush
	{Rule: 191, Stop: true},                                          // 383 flush
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2813}}},           // 384 retry
	{Rule: 192, Stop: true},                                          // 385 retry
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2820}}},           // 386 ackTimeout
	{Rule: 193, Stop: true},                                          // 387 ackTimeout
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2826}}},           // 388 ackWindow
	{Rule: 194, Stop: true},                                          // 389 ackWindow
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2828}}},           // 390 parallel
	{Rule: 195, Stop: true},                                          // 391 parallel
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2833}}},           // 392 messageError
	{Rule: 196, Stop: true},                                          // 393 messageError
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2852}}},           // 394 errorSet
	{Rule: 197, Stop: true},                                          // 395 errorSet
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2856}}},           // 396 generalError
	{Rule: 198, Stop: true},                                          // 397 generalError
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2864}}},           // 398 route
	{Rule: 199, Stop: true},                                          // 399 route
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2873}}},           // 400 into
	{Rule: 200, Stop: true},                                          // 401 into
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2881}}},           // 402 entryRoute
	{Rule: 201, Stop: true},                                          // 403 entryRoute
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2908}}},           // 404 entryBranch
	{Rule: 202, Stop: true},                                          // 405 entryBranch
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2914}}},           // 406 branchSet
	{Rule: 203, Stop: true},                                          // 407 branchSet
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2922}}},           // 408 setRoute
	{Rule: 204, Stop: true},                                          // 409 setRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2937}}},           // 410 windowRoute
	{Rule: 205, Stop: true},                                          // 411 windowRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2949}}},           // 412 wasmRoute
	{Rule: 206, Stop: true},                                          // 413 wasmRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2960}}},           // 414 addedRoute
	{Rule: 207, Stop: true},                                          // 415 addedRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2969}}},           // 416 addedEntryRoute
	{Rule: 208, Stop: true},                                          // 417 addedEntryRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2981}}},           // 418 addedSetRoute
	{Rule: 209, Stop: true},                                          // 419 addedSetRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2993}}},           // 420 createReingestor
	{Rule: 210, Stop: true},                                          // 421 createReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3011}}},           // 422 alterReingestor
	{Rule: 211, Stop: true},                                          // 423 alterReingestor
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3025}}},           // 424 reingestorOperation
	{Rule: 212, Stop: true},                                          // 425 reingestorOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3055}}},           // 426 nodeOperation
	{Rule: 213, Stop: true},                                          // 427 nodeOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3081}}},           // 428 inputOperation
	{Rule: 214, Stop: true},                                          // 429 inputOperation
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3083}}},           // 430 createJunction
	{Rule: 215, Stop: true},                                          // 431 createJunction
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3107}}},           // 432 unnest
	{Rule: 216, Stop: true},                                          // 433 unnest
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3116}}},           // 434 unnestedList
	{Rule: 217, Stop: true},                                          // 435 unnestedList
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3121}}},           // 436 createDeduplicator
	{Rule: 218, Stop: true},                                          // 437 createDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3144}}},           // 438 deduplicateOn
	{Rule: 219, Stop: true},                                          // 439 deduplicateOn
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3154}}},           // 440 maxTime
	{Rule: 220, Stop: true},                                          // 441 maxTime
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3158}}},           // 442 createReorderer
	{Rule: 221, Stop: true},                                          // 443 createReorderer
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3181}}},           // 444 orderBy
	{Rule: 222, Stop: true},                                          // 445 orderBy
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3196}}},           // 446 processorOperation
	{Rule: 223, Stop: true},                                          // 447 processorOperation
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3198}}},           // 448 alterJunction
	{Rule: 224, Stop: true},                                          // 449 alterJunction
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3208}}},           // 450 alterDeduplicator
	{Rule: 225, Stop: true},                                          // 451 alterDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3223}}},           // 452 deduplicatorOperation
	{Rule: 226, Stop: true},                                          // 453 deduplicatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3225}}},           // 454 alterReorderer
	{Rule: 227, Stop: true},                                          // 455 alterReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3240}}},           // 456 reordererOperation
	{Rule: 228, Stop: true},                                          // 457 reordererOperation
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3242}}},           // 458 createWindow
	{Rule: 229, Stop: true},                                          // 459 createWindow
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3277}}},           // 460 windowExtent
	{Rule: 230, Stop: true},                                          // 461 windowExtent
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3282}}},           // 462 windowStep
	{Rule: 231, Stop: true},                                          // 463 windowStep
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3285}}},           // 464 windowAlignment
	{Rule: 232, Stop: true},                                          // 465 windowAlignment
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3294}}},           // 466 windowOffset
	{Rule: 233, Stop: true},                                          // 467 windowOffset
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3297}}},           // 468 windowLateness
	{Rule: 234, Stop: true},                                          // 469 windowLateness
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3300}}},           // 470 windowSession
	{Rule: 235, Stop: true},                                          // 471 windowSession
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3308}}},           // 472 sessionWidth
	{Rule: 236, Stop: true},                                          // 473 sessionWidth
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3311}}},           // 474 groupBy
	{Rule: 237, Stop: true},                                          // 475 groupBy
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3321}}},           // 476 ranking
	{Rule: 238, Stop: true},                                          // 477 ranking
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3340}}},           // 478 rankingKey
	{Rule: 239, Stop: true},                                          // 479 rankingKey
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3352}}},           // 480 windowBounds
	{Rule: 240, Stop: true},                                          // 481 windowBounds
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3354}}},           // 482 messageBound
	{Rule: 241, Stop: true},                                          // 483 messageBound
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3357}}},           // 484 durationBound
	{Rule: 242, Stop: true},                                          // 485 durationBound
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3361}}},           // 486 createCorrelator
	{Rule: 243, Stop: true},                                          // 487 createCorrelator
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3398}}},           // 488 timeoutAction
	{Rule: 244, Stop: true},                                          // 489 timeoutAction
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3400}}},           // 490 createInferencer
	{Rule: 245, Stop: true},                                          // 491 createInferencer
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3454}}},           // 492 tensorInput
	{Rule: 246, Stop: true},                                          // 493 tensorInput
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3458}}},           // 494 tensorDeclaration
	{Rule: 247, Stop: true},                                          // 495 tensorDeclaration
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3480}}},           // 496 tensorDimension
	{Rule: 248, Stop: true},                                          // 497 tensorDimension
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3482}}},           // 498 createWasm
	{Rule: 249, Stop: true},                                          // 499 createWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3526}}},           // 500 resetWasm
	{Rule: 250, Stop: true},                                          // 501 resetWasm
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3555}}},           // 502 branchValue
	{Rule: 251, Stop: true},                                          // 503 branchValue
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3562}}},           // 504 signedLiteral
	{Rule: 252, Stop: true},                                          // 505 signedLiteral
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3564}}},           // 506 number
	{Rule: 253, Stop: true},                                          // 507 number
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3566}}},           // 508 createGenerator
	{Rule: 254, Stop: true},                                          // 509 createGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3582}}},           // 510 alterGenerator
	{Rule: 255, Stop: true},                                          // 511 alterGenerator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3608}}},           // 512 generatorOperation
	{Rule: 256, Stop: true},                                          // 513 generatorOperation
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3611}}},           // 514 createIngestor
	{Rule: 257, Stop: true},                                          // 515 createIngestor
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3631}}},           // 516 ingestError
	{Rule: 258, Stop: true},                                          // 517 ingestError
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3639}}},           // 518 generalRoute
	{Rule: 259, Stop: true},                                          // 519 generalRoute
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3666}}},           // 520 ingestOrigin
	{Rule: 260, Stop: true},                                          // 521 ingestOrigin
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3668}}},           // 522 decoding
	{Rule: 261, Stop: true},                                          // 523 decoding
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3706}}},           // 524 placedField
	{Rule: 262, Stop: true},                                          // 525 placedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3723}}},           // 526 decodedField
	{Rule: 263, Stop: true},                                          // 527 decodedField
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3735}}},           // 528 fieldOption
	{Rule: 264, Stop: true},                                          // 529 fieldOption
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3737}}},           // 530 timestamp
	{Rule: 265, Stop: true},                                          // 531 timestamp
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3756}}},           // 532 ingestSource
	{Rule: 266, Stop: true},                                          // 533 ingestSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3758}}},           // 534 kafkaSource
	{Rule: 267, Stop: true},                                          // 535 kafkaSource
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3775}}},           // 536 tombstoneRule
	{Rule: 268, Stop: true},                                          // 537 tombstoneRule
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3783}}},           // 538 kafkaOffset
	{Rule: 269, Stop: true},                                          // 539 kafkaOffset
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3785}}},           // 540 natsSource
	{Rule: 270, Stop: true},                                          // 541 natsSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3799}}},           // 542 endpointSource
	{Rule: 271, Stop: true},                                          // 543 endpointSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3805}}},           // 544 pathSource
	{Rule: 272, Stop: true},                                          // 545 pathSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3826}}},           // 546 endpointMode
	{Rule: 273, Stop: true},                                          // 547 endpointMode
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3828}}},           // 548 httpSource
	{Rule: 274, Stop: true},                                          // 549 httpSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3833}}},           // 550 prometheusSource
	{Rule: 275, Stop: true},                                          // 551 prometheusSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3840}}},           // 552 pulsarSource
	{Rule: 276, Stop: true},                                          // 553 pulsarSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3853}}},           // 554 rabbitmqSource
	{Rule: 277, Stop: true},                                          // 555 rabbitmqSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3864}}},           // 556 sqsSource
	{Rule: 278, Stop: true},                                          // 557 sqsSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3875}}},           // 558 redisSource
	{Rule: 279, Stop: true},                                          // 559 redisSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3884}}},           // 560 mqttSource
	{Rule: 280, Stop: true},                                          // 561 mqttSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3913}}},           // 562 zeromqSource
	{Rule: 281, Stop: true},                                          // 563 zeromqSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3919}}},           // 564 websocketsSource
	{Rule: 282, Stop: true},                                          // 565 websocketsSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3925}}},           // 566 syslogSource
	{Rule: 283, Stop: true},                                          // 567 syslogSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3931}}},           // 568 clientSource
	{Rule: 284, Stop: true},                                          // 569 clientSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3941}}},           // 570 requiredUsers
	{Rule: 285, Stop: true},                                          // 571 requiredUsers
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3951}}},           // 572 instances
	{Rule: 286, Stop: true},                                          // 573 instances
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3957}}},           // 574 logMode
	{Rule: 287, Stop: true},                                          // 575 logMode
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3961}}},           // 576 mqttMode
	{Rule: 288, Stop: true},                                          // 577 mqttMode
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3963}}},           // 578 ackParallel
	{Rule: 289, Stop: true},                                          // 579 ackParallel
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3976}}},           // 580 batchTimeout
	{Rule: 290, Stop: true},                                          // 581 batchTimeout
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3980}}},           // 582 ackSequential
	{Rule: 291, Stop: true},                                          // 583 ackSequential
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3988}}},           // 584 noAckParallel
	{Rule: 292, Stop: true},                                          // 585 noAckParallel
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3991}}},           // 586 noAckSequential
	{Rule: 293, Stop: true},                                          // 587 noAckSequential
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3994}}},           // 588 quiesce
	{Rule: 294, Stop: true},                                          // 589 quiesce
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4014}}},           // 590 quiesceMode
	{Rule: 295, Stop: true},                                          // 591 quiesceMode
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4035}}},           // 592 ingestorEntity
	{Rule: 296, Stop: true},                                          // 593 ingestorEntity
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4038}}},           // 594 alterIngestor
	{Rule: 297, Stop: true},                                          // 595 alterIngestor
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4088}}},           // 596 ingestorOperation
	{Rule: 298, Stop: true},                                          // 597 ingestorOperation
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4090}}},           // 598 createEmitter
	{Rule: 299, Stop: true},                                          // 599 createEmitter
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4137}}},           // 600 emitTarget
	{Rule: 300, Stop: true},                                          // 601 emitTarget
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4139}}},           // 602 emitEncoding
	{Rule: 301, Stop: true},                                          // 603 emitEncoding
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4159}}},           // 604 codecSink
	{Rule: 302, Stop: true},                                          // 605 codecSink
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4161}}},           // 606 kafkaSink
	{Rule: 303, Stop: true},                                          // 607 kafkaSink
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4169}}},           // 608 natsSink
	{Rule: 304, Stop: true},                                          // 609 natsSink
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4176}}},           // 610 pulsarSink
	{Rule: 305, Stop: true},                                          // 611 pulsarSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4184}}},           // 612 rabbitmqSink
	{Rule: 306, Stop: true},                                          // 613 rabbitmqSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4192}}},           // 614 redisSink
	{Rule: 307, Stop: true},                                          // 615 redisSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4201}}},           // 616 mqttSink
	{Rule: 308, Stop: true},                                          // 617 mqttSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4209}}},           // 618 zeromqSink
	{Rule: 309, Stop: true},                                          // 619 zeromqSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4215}}},           // 620 sqsSink
	{Rule: 310, Stop: true},                                          // 621 sqsSink
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4225}}},           // 622 fifoGroup
	{Rule: 311, Stop: true},                                          // 623 fifoGroup
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4232}}},           // 624 sqsSinkMode
	{Rule: 312, Stop: true},                                          // 625 sqsSinkMode
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4249}}},           // 626 sqsQueue
	{Rule: 313, Stop: true},                                          // 627 sqsQueue
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4251}}},           // 628 sentrySink
	{Rule: 314, Stop: true},                                          // 629 sentrySink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4257}}},           // 630 syslogSink
	{Rule: 315, Stop: true},                                          // 631 syslogSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4263}}},           // 632 noAckMode
	{Rule: 316, Stop: true},                                          // 633 noAckMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4267}}},           // 634 ackMode
	{Rule: 317, Stop: true},                                          // 635 ackMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4279}}},           // 636 brokerMode
	{Rule: 318, Stop: true},                                          // 637 brokerMode
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4281}}},           // 638 mqttSinkMode
	{Rule: 319, Stop: true},                                          // 639 mqttSinkMode
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4290}}},           // 640 natsSinkMode
	{Rule: 320, Stop: true},                                          // 641 natsSinkMode
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4297}}},           // 642 rowSink
	{Rule: 321, Stop: true},                                          // 643 rowSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4299}}},           // 644 clickhouseSink
	{Rule: 322, Stop: true},                                          // 645 clickhouseSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4311}}},           // 646 postgresSink
	{Rule: 323, Stop: true},                                          // 647 postgresSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4331}}},           // 648 mysqlSink
	{Rule: 324, Stop: true},                                          // 649 mysqlSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4348}}},           // 650 mongodbSink
	{Rule: 325, Stop: true},                                          // 651 mongodbSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4367}}},           // 652 icebergSink
	{Rule: 326, Stop: true},                                          // 653 icebergSink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4382}}},           // 654 conflictAction
	{Rule: 327, Stop: true},                                          // 655 conflictAction
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4385}}},           // 656 valuesMap
	{Rule: 328, Stop: true},                                          // 657 valuesMap
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4400}}},           // 658 valueItem
	{Rule: 329, Stop: true},                                          // 659 valueItem
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4404}}},           // 660 conflictTarget
	{Rule: 330, Stop: true},                                          // 661 conflictTarget
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4418}}},           // 662 maxBatch
	{Rule: 331, Stop: true},                                          // 663 maxBatch
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4423}}},           // 664 commitPolicy
	{Rule: 332, Stop: true},                                          // 665 commitPolicy
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4430}}},           // 666 httpSink
	{Rule: 333, Stop: true},                                          // 667 httpSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4441}}},           // 668 method
	{Rule: 334, Stop: true},                                          // 669 method
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4444}}},           // 670 requestMode
	{Rule: 335, Stop: true},                                          // 671 requestMode
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4448}}},           // 672 clientSink
	{Rule: 336, Stop: true},                                          // 673 clientSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4458}}},           // 674 clientBatch
	{Rule: 337, Stop: true},                                          // 675 clientBatch
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4466}}},           // 676 alterEmitter
	{Rule: 338, Stop: true},                                          // 677 alterEmitter
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4508}}},           // 678 emitterOperation
	{Rule: 339, Stop: true},                                          // 679 emitterOperation
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4515}}},           // 680 anySinkMode
	{Rule: 340, Stop: true},                                          // 681 anySinkMode
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4517}}},           // 682 word
	{Rule: 341, Stop: true},                                          // 683 word
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4519}}},           // 684 name
	{Rule: 342, Stop: true},                                          // 685 name
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4521}}},           // 686 relayName
	{Rule: 343, Stop: true},                                          // 687 relayName
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4523}}},           // 688 ident
	{Rule: 344, Stop: true},                                          // 689 ident
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4525}}},           // 690 instantWord
	{Rule: 345, Stop: true},                                          // 691 instantWord
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4527}}},           // 692 freshName
	{Rule: 346, Stop: true},                                          // 693 freshName
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4529}}},           // 694 freshRelay
	{Rule: 347, Stop: true},                                          // 695 freshRelay
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4531}}},           // 696 freshField
	{Rule: 348, Stop: true},                                          // 697 freshField
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4533}}},           // 698 field
	{Rule: 349, Stop: true},                                          // 699 field
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4535}}},           // 700 schemaRef
	{Rule: 350, Stop: true},                                          // 701 schemaRef
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4537}}},           // 702 jsonWireSchemaRef
	{Rule: 351, Stop: true},                                          // 703 jsonWireSchemaRef
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4539}}},           // 704 cborWireSchemaRef
	{Rule: 352, Stop: true},                                          // 705 cborWireSchemaRef
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4541}}},           // 706 avroWireSchemaRef
	{Rule: 353, Stop: true},                                          // 707 avroWireSchemaRef
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4543}}},           // 708 codecRef
	{Rule: 354, Stop: true},                                          // 709 codecRef
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4545}}},           // 710 resourceRef
	{Rule: 355, Stop: true},                                          // 711 resourceRef
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4547}}},           // 712 clientRef
	{Rule: 356, Stop: true},                                          // 713 clientRef
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4549}}},           // 714 vhostRef
	{Rule: 357, Stop: true},                                          // 715 vhostRef
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4551}}},           // 716 endpointRef
	{Rule: 358, Stop: true},                                          // 717 endpointRef
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4553}}},           // 718 signalingRef
	{Rule: 359, Stop: true},                                          // 719 signalingRef
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4555}}},           // 720 branchRef
	{Rule: 360, Stop: true},                                          // 721 branchRef
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4557}}},           // 722 relayRef
	{Rule: 361, Stop: true},                                          // 723 relayRef
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4559}}},           // 724 ingestorRef
	{Rule: 362, Stop: true},                                          // 725 ingestorRef
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4561}}},           // 726 reingestorRef
	{Rule: 363, Stop: true},                                          // 727 reingestorRef
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4563}}},           // 728 junctionRef
	{Rule: 364, Stop: true},                                          // 729 junctionRef
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4565}}},           // 730 deduplicatorRef
	{Rule: 365, Stop: true},                                          // 731 deduplicatorRef
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4567}}},           // 732 reordererRef
	{Rule: 366, Stop: true},                                          // 733 reordererRef
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4569}}},           // 734 windowRef
	{Rule: 367, Stop: true},                                          // 735 windowRef
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4571}}},           // 736 correlatorRef
	{Rule: 368, Stop: true},                                          // 737 correlatorRef
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4573}}},           // 738 inferencerRef
	{Rule: 369, Stop: true},                                          // 739 inferencerRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4575}}},           // 740 wasmRef
	{Rule: 370, Stop: true},                                          // 741 wasmRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4577}}},           // 742 generatorRef
	{Rule: 371, Stop: true},                                          // 743 generatorRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4579}}},           // 744 emitterRef
	{Rule: 372, Stop: true},                                          // 745 emitterRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4581}}},           // 746 placementRef
	{Rule: 373, Stop: true},                                          // 747 placementRef
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 4583}}},           // 748 hashMapRef
	{Rule: 374, Stop: true},                                          // 749 hashMapRef
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4585}}},           // 750 udfRef
	{Rule: 375, Stop: true},                                          // 751 udfRef
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 4587}}},           // 752 nodeMember
	{Rule: 376, Stop: true},                                          // 753 nodeMember
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 4589}}},           // 754 domainRef
	{Rule: 377, Stop: true},                                          // 755 domainRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 4591}}},           // 756 userRef
	{Rule: 378, Stop: true},                                          // 757 userRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 4593}}},           // 758 tokenRef
	{Rule: 379, Stop: true},                                          // 759 tokenRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 4595}}},           // 760 subscriptionRef
	{Rule: 380, Stop: true},                                          // 761 subscriptionRef
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 4597}}},           // 762 nodeRef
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
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},               // 1982 droppedModel
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2001, Set: 182}}},  // 1983 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1985, Set: 1}}},    // 1984 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 108}}}, // 1985 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 107}}}, // 1986 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2002, Set: 183}}},  // 1987 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1989, Set: 33}}},   // 1988 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2002, Set: 184}}},  // 1989 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2002, Set: 185}}},  // 1990 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2002, Set: 186}}},  // 1991 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2002, Set: 187}}},  // 1992 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2002, Set: 188}}},  // 1993 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2002, Set: 189}}},  // 1994 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 24}}},  // 1995 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1997, Set: 132}}},  // 1996 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 361}}}, // 1997 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1999, Set: 134}}},  // 1998 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2000, Set: 135}}},  // 1999 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2002}}},              // 2000 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1984}, {Kind: Step, Target: 1986}, {Kind: Step, Target: 1987}, {Kind: Step, Target: 1988}, {Kind: Step, Target: 1990}, {Kind: Step, Target: 1991}, {Kind: Step, Target: 1992}, {Kind: Step, Target: 1993}, {Kind: Step, Target: 1994}, {Kind: Step, Target: 1995}, {Kind: Step, Target: 1996}}}, // 2001 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 2002 showStatement
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2004, Set: 1}}},                   // 2003 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2006, Set: 4}}},                   // 2004 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 377}}},                // 2005 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2005}, {Kind: Step, Target: 2007}}}, // 2006 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 2007 showCreateDomain
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2009, Set: 39}}},                  // 2008 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 350}}},                // 2009 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2011, Set: 57}}},                  // 2010 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2012, Set: 67}}},                  // 2011 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2013, Set: 39}}},                  // 2012 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 351}}},                // 2013 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2015, Set: 57}}},                  // 2014 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2016, Set: 68}}},                  // 2015 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2017, Set: 39}}},                  // 2016 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 352}}},                // 2017 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2019, Set: 57}}},                  // 2018 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2020, Set: 59}}},                  // 2019 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2021, Set: 39}}},                  // 2020 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 353}}},                // 2021 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2023, Set: 69}}},                  // 2022 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 354}}},                // 2023 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2025, Set: 106}}},                 // 2024 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 356}}},                // 2025 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2027, Set: 98}}},                  // 2026 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 357}}},                // 2027 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2029, Set: 108}}},                 // 2028 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 358}}},                // 2029 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2031, Set: 127}}},                 // 2030 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 360}}},                // 2031 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2033, Set: 132}}},                 // 2032 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 361}}},                // 2033 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 296}}},                // 2034 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2034}, {Kind: Step, Target: 2036}}}, // 2035 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2037}}},                             // 2036 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2038, Set: 173}}},                 // 2037 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 362}}},                // 2038 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2040, Set: 174}}},                 // 2039 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 364}}},                // 2040 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2042, Set: 175}}},                 // 2041 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 365}}},                // 2042 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2044, Set: 176}}},                 // 2043 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2045, Set: 103}}},                 // 2044 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 367}}},                // 2045 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2047, Set: 177}}},                 // 2046 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 372}}},                // 2047 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2049, Set: 99}}},                  // 2048 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2050, Set: 100}}},                 // 2049 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 359}}},                // 2050 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2052, Set: 178}}},                 // 2051 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 363}}},                // 2052 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2054, Set: 179}}},                 // 2053 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 366}}},                // 2054 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2056, Set: 180}}},                 // 2055 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 368}}},                // 2056 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2058, Set: 101}}},                 // 2057 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 369}}},                // 2058 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2060, Set: 102}}},                 // 2059 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2061, Set: 103}}},                 // 2060 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 370}}},                // 2061 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2063, Set: 181}}},                 // 2062 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 371}}},                // 2063 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2065, Set: 9}}},                   // 2064 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 373}}},                // 2065 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2067, Set: 104}}},                 // 2066 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2068, Set: 105}}},                 // 2067 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 374}}},                // 2068 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2070, Set: 162}}},                 // 2069 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 375}}},                // 2070 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2008}, {Kind: Step, Target: 2010}, {Kind: Step, Target: 2014}, {Kind: Step, Target: 2018}, {Kind: Step, Target: 2022}, {Kind: Step, Target: 2024}, {Kind: Step, Target: 2026}, {Kind: Step, Target: 2028}, {Kind: Step, Target: 2030}, {Kind: Step, Target: 2032}, {Kind: Step, Target: 2035}, {Kind: Step, Target: 2039}, {Kind: Step, Target: 2041}, {Kind: Step, Target: 2043}, {Kind: Step, Target: 2046}, {Kind: Step, Target: 2048}, {Kind: Step, Target: 2051}, {Kind: Step, Target: 2053}, {Kind: Step, Target: 2055}, {Kind: Step, Target: 2057}, {Kind: Step, Target: 2059}, {Kind: Step, Target: 2062}, {Kind: Step, Target: 2064}, {Kind: Step, Target: 2066}, {Kind: Step, Target: 2069}}}, // 2071 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 2072 modelRef
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2102, Set: 190}}},                 // 2073 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2103, Set: 4}}},                   // 2074 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2076, Set: 132}}},                 // 2075 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2078, Callee: 361}}},                // 2076 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2079, Callee: 111}}},                // 2077 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2077}, {Kind: Step, Target: 2079}}}, // 2078 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2103}}},                             // 2079 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2103, Callee: 110}}},                // 2080 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2082, Set: 102}}},                 // 2081 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2083, Set: 103}}},                 // 2082 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2085, Callee: 370}}},                // 2083 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2086, Callee: 114}}},                // 2084 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2084}, {Kind: Step, Target: 2086}}}, // 2085 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2103}}},                             // 2086 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2088, Set: 94}}},                  // 2087 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2091, Callee: 355}}},                // 2088 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2090, Set: 96}}},                  // 2089 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 158}}},                // 2090 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2089}, {Kind: Step, Target: 2092}}}, // 2091 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2103}}},                             // 2092 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2103, Callee: 113}}},                // 2093 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2095, Set: 191}}},                 // 2094 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2103, Callee: 121}}},                // 2095 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2103, Callee: 119}}},                // 2096 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2098, Set: 192}}},                 // 2097 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2100, Set: 20}}},                  // 2098 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 114}}},                // 2099 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2099}, {Kind: Step, Target: 2101}}}, // 2100 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2103}}},                             // 2101 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2074}, {Kind: Step, Target: 2075}, {Kind: Step, Target: 2080}, {Kind: Step, Target: 2081}, {Kind: Step, Target: 2087}, {Kind: Step, Target: 2093}, {Kind: Step, Target: 2094}, {Kind: Step, Target: 2096}, {Kind: Step, Target: 2097}}}, // 2102 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2103 describeStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2106, Callee: 296}}},                // 2104 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2104}, {Kind: Step, Target: 2106}}}, // 2105 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2107}}},                             // 2106 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2108, Set: 173}}},                 // 2107 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2134, Callee: 362}}},                // 2108 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2110, Set: 178}}},                 // 2109 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2134, Callee: 363}}},                // 2110 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2112, Set: 108}}},                 // 2111 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2134, Callee: 358}}},                // 2112 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2114, Set: 174}}},                 // 2113 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2134, Callee: 364}}},                // 2114 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2116, Set: 175}}},                 // 2115 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2134, Callee: 365}}},                // 2116 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2118, Set: 179}}},                 // 2117 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2134, Callee: 366}}},                // 2118 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2120, Set: 180}}},                 // 2119 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2134, Callee: 368}}},                // 2120 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2122, Set: 177}}},                 // 2121 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2134, Callee: 372}}},                // 2122 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2124, Set: 176}}},                 // 2123 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2125, Set: 103}}},                 // 2124 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2134, Callee: 367}}},                // 2125 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2127, Set: 104}}},                 // 2126 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2128, Set: 105}}},                 // 2127 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2134, Callee: 374}}},                // 2128 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2130, Set: 9}}},                   // 2129 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2134, Callee: 373}}},                // 2130 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2132, Set: 162}}},                 // 2131 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2134, Callee: 375}}},                // 2132 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2105}, {Kind: Step, Target: 2109}, {Kind: Step, Target: 2111}, {Kind: Step, Target: 2113}, {Kind: Step, Target: 2115}, {Kind: Step, Target: 2117}, {Kind: Step, Target: 2119}, {Kind: Step, Target: 2121}, {Kind: Step, Target: 2123}, {Kind: Step, Target: 2126}, {Kind: Step, Target: 2129}, {Kind: Step, Target: 2131}}}, // 2133 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2134 describedModel
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2136, Set: 193}}},                 // 2135 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2145, Set: 40}}},                  // 2136 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2142, Callee: 112}}},                // 2137 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2139, Set: 41}}},                  // 2138 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 112}}},                // 2139 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2138}}},                             // 2140 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2144}}},                             // 2141 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2140}, {Kind: Step, Target: 2143}}}, // 2142 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2146}}},                             // 2143 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2142}}},                             // 2144 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2137}, {Kind: Step, Target: 2146}}}, // 2145 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2147}}},                             // 2146 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2148, Set: 42}}},                  // 2147 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2148 branchBindings
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2150, Callee: 349}}},                // 2149 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2151, Set: 194}}},                 // 2150 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2152, Callee: 165}}},                // 2151 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2152 branchBinding
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2155, Set: 195}}},                 // 2153 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2156, Set: 20}}},                  // 2154 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2154}, {Kind: Step, Target: 2156}}}, // 2155 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2159}}},                             // 2156 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2158, Set: 196}}},                 // 2157 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2160, Callee: 158}}},                // 2158 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2157}, {Kind: Step, Target: 2160}}}, // 2159 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2162}}},                             // 2160 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2163, Callee: 114}}},                // 2161 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2161}, {Kind: Step, Target: 2163}}}, // 2162 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2163 describeTransaction
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2165, Set: 114}}},                 // 2164 formatSelector
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2166, Set: 197}}},                 // 2165 formatSelector
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2166 formatSelector
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2168, Set: 198}}},                 // 2167 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2169, Set: 199}}},                 // 2168 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2170, Callee: 381}}},                // 2169 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2170 cordonNode
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2172, Set: 200}}},                 // 2171 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2173, Set: 199}}},                 // 2172 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2174, Callee: 381}}},                // 2173 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2174 uncordonNode
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2176, Set: 201}}},                 // 2175 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2177, Set: 199}}},                 // 2176 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2178, Callee: 381}}},                // 2177 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2178 drainNode
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2181, Set: 199}}},                 // 2179 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2182, Callee: 155}}},                // 2180 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2180}, {Kind: Step, Target: 2182}}}, // 2181 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2183}}},                             // 2182 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2184, Callee: 381}}},                // 2183 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2184 dropNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2188, Set: 202}}},                 // 2185 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2187, Set: 4}}},                   // 2186 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2189, Callee: 377}}},                // 2187 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2186}, {Kind: Step, Target: 2189}}}, // 2188 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                              // 2189 rebalance
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2191, Set: 203}}},                 // 2190 relocate
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2192, Callee: 121}}},                // 2191 relocate
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                              // 2192 relocate
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2200, Callee: 122}}},                // 2193 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2195, Set: 30}}},                  // 2194 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2196, Callee: 122}}},                // 2195 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2197, Set: 28}}},                  // 2196 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2198, Callee: 122}}},                // 2197 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2200}}},                             // 2198 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2193}, {Kind: Step, Target: 2194}}}, // 2199 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2201}}},                             // 2200 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2202, Set: 204}}},                 // 2201 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2203, Set: 199}}},                 // 2202 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2204, Callee: 381}}},                // 2203 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2214, Callee: 123}}},                // 2204 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2207, Set: 41}}},                  // 2205 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2205}, {Kind: Step, Target: 2207}}}, // 2206 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2208}}},                             // 2207 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2209, Set: 38}}},                  // 2208 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2210, Callee: 124}}},                // 2209 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2211, Callee: 123}}},                // 2210 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2213}}},                             // 2211 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2206}}},                             // 2212 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2216}}},                             // 2213 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2212}, {Kind: Step, Target: 2215}}}, // 2214 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                              // 2215 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2214}}},                             // 2216 relocation
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2222, Callee: 124}}},                // 2217 members
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2219, Set: 41}}},                  // 2218 members
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2221, Callee: 124}}},                // 2219 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2218}}},                             // 2220 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2224}}},                             // 2221 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2220}, {Kind: Step, Target: 2223}}}, // 2222 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                              // 2223 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2222}}},                             // 2224 members
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2226, Set: 205}}},                 // 2225 preferences
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2227, Set: 206}}},                 // 2226 preferences
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2227 preferences
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2229, Set: 173}}},                 // 2228 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2258, Callee: 362}}},                // 2229 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2231, Set: 178}}},                 // 2230 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2258, Callee: 363}}},                // 2231 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2233, Set: 181}}},                 // 2232 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2258, Callee: 371}}},                // 2233 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2235, Set: 174}}},                 // 2234 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2258, Callee: 364}}},                // 2235 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2237, Set: 175}}},                 // 2236 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2258, Callee: 365}}},                // 2237 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2239, Set: 180}}},                 // 2238 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2258, Callee: 368}}},                // 2239 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2241, Set: 179}}},                 // 2240 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2258, Callee: 366}}},                // 2241 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2243, Set: 176}}},                 // 2242 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2244, Set: 103}}},                 // 2243 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2258, Callee: 367}}},                // 2244 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2246, Set: 101}}},                 // 2245 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2258, Callee: 369}}},                // 2246 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2248, Set: 102}}},                 // 2247 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2249, Set: 103}}},                 // 2248 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2258, Callee: 370}}},                // 2249 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2251, Set: 177}}},                 // 2250 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2258, Callee: 372}}},                // 2251 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2253, Set: 104}}},                 // 2252 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2254, Set: 105}}},                 // 2253 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2258, Callee: 374}}},                // 2254 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2256, Set: 132}}},                 // 2255 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2258, Callee: 361}}},                // 2256 member
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2228}, {Kind: Step, Target: 2230}, {Kind: Step, Target: 2232}, {Kind: Step, Target: 2234}, {Kind: Step, Target: 2236}, {Kind: Step, Target: 2238}, {Kind: Step, Target: 2240}, {Kind: Step, Target: 2242}, {Kind: Step, Target: 2245}, {Kind: Step, Target: 2247}, {Kind: Step, Target: 2250}, {Kind: Step, Target: 2252}, {Kind: Step, Target: 2255}}}, // 2257 member
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                                                                                      // 2258 member
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2260, Set: 207}}},                                                                         // 2259 useDomain
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2261, Callee: 377}}},                                                                        // 2260 useDomain
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                                                                                      // 2261 useDomain
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2263, Set: 208}}},                                                                         // 2262 listDomains
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2264, Set: 209}}},                                                                         // 2263 listDomains
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                                                                                      // 2264 listDomains
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2266, Set: 210}}},                                                                         // 2265 begin
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                                                                                      // 2266 begin
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2268, Set: 211}}},                                                                         // 2267 commit
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                                                      // 2268 commit
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2270, Set: 212}}},                                                                         // 2269 revert
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                                                      // 2270 revert
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2272, Set: 213}}},                                                                         // 2271 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2273, Set: 195}}},                                                                         // 2272 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2274, Set: 20}}},                                                                          // 2273 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                                                      // 2274 attachTransaction
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2281, Set: 192}}},                                                                         // 2275 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2282, Set: 33}}},                                                                          // 2276 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2279, Set: 4}}},                                                                           // 2277 backup
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2280, Callee: 377}}},                                                                        // 2278 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2278}, {Kind: Step, Target: 2280}}},                                                         // 2279 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2282}}},                                                                                     // 2280 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2276}, {Kind: Step, Target: 2277}}},                                                         // 2281 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2283}}},                                                                                     // 2282 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2284, Set: 28}}},                                                                          // 2283 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2287, Set: 20}}},                                                                          // 2284 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2286, Set: 77}}},                                                                          // 2285 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2288, Set: 214}}},                                                                         // 2286 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2285}, {Kind: Step, Target: 2288}}},                                                         // 2287 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2295}}},                                                                                     // 2288 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2290, Set: 77}}},                                                                          // 2289 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2296, Set: 135}}},                                                                         // 2290 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2292, Set: 77}}},                                                                          // 2291 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2296, Set: 215}}},                                                                         // 2292 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2294, Set: 118}}},                                                                         // 2293 backup
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2296, Callee: 160}}},                                                                        // 2294 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2289}, {Kind: Step, Target: 2291}, {Kind: Step, Target: 2293}, {Kind: Step, Target: 2296}}}, // 2295 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                                                      // 2296 backup
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2298, Set: 216}}},                                                                         // 2297 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2299, Set: 33}}},                                                                          // 2298 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2300, Set: 30}}},                                                                          // 2299 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2302, Set: 20}}},                                                                          // 2300 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2303, Set: 217}}},                                                                         // 2301 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2301}, {Kind: Step, Target: 2303}}},                                                         // 2302 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2308}}},                                                                                     // 2303 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2305, Set: 32}}},                                                                          // 2304 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2306, Set: 218}}},                                                                         // 2305 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2307, Set: 25}}},                                                                          // 2306 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2309, Set: 219}}},                                                                         // 2307 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2304}, {Kind: Step, Target: 2309}}},                                                         // 2308 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2310}}},                                                                                     // 2309 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2326, Callee: 133}}},                                                                        // 2310 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2312, Set: 216}}},                                                                         // 2311 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2313, Set: 4}}},                                                                           // 2312 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2316, Callee: 346}}},                                                                        // 2313 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2315, Set: 88}}},                                                                          // 2314 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2317, Callee: 346}}},                                                                        // 2315 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2314}, {Kind: Step, Target: 2317}}},                                                         // 2316 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2318}}},                                                                                     // 2317 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2319, Set: 30}}},                                                                          // 2318 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2321, Set: 20}}},                                                                          // 2319 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2322, Set: 217}}},                                                                         // 2320 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2320}, {Kind: Step, Target: 2322}}},                                                         // 2321 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2323}}},                                                                                     // 2322 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2324, Callee: 133}}},                                                                        // 2323 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2326}}},                                                                                     // 2324 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2297}, {Kind: Step, Target: 2311}}},                                                         // 2325 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                                                      // 2326 restore
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2328, Set: 220}}},                                                                         // 2327 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2330, Set: 221}}},                                                                         // 2328 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2327}, {Kind: Step, Target: 2330}}},                                                         // 2329 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2336}}},                                                                                     // 2330 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2332, Set: 77}}},                                                                          // 2331 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2337, Set: 135}}},                                                                         // 2332 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2334, Set: 77}}},                                                                          // 2333 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2335, Set: 222}}},                                                                         // 2334 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2337, Set: 223}}},                                                                         // 2335 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2331}, {Kind: Step, Target: 2333}, {Kind: Step, Target: 2337}}},                             // 2336 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                                                      // 2337 restoreOptions
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2339}}},                                                                                     // 2338 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2340, Callee: 135}}},                                                                        // 2339 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2351}}},                                                                                     // 2340 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2342}}},                                                                                     // 2341 expr
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2343, Set: 224}}},                                                                         // 2342 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2350, Callee: 134, Tight: true}}},                                                           // 2343 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2345}}},                                                                                     // 2344 expr
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2346, Set: 225}}},                                                                         // 2345 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2350, Callee: 134, Tight: true}}},                                                           // 2346 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2348}}},                                                                                     // 2347 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2350, Callee: 136}}},                                                                        // 2348 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2341}, {Kind: Step, Target: 2344}, {Kind: Step, Target: 2347}}},                             // 2349 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2353}}},                                                                                     // 2350 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2349}, {Kind: Step, Target: 2352}}},                                                         // 2351 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                                                      // 2352 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2351}}},                                                                                     // 2353 expr
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2355}}},                                                                                     // 2354 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2359, Callee: 137}}},                                                                        // 2355 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2357, Set: 226}}},                                                                         // 2356 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2359, Callee: 135, Tight: true}}},                                                           // 2357 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2354}, {Kind: Step, Target: 2356}}},                                                         // 2358 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2371}}},                                                                                     // 2359 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2361}}},                                                                                     // 2360 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2362, Set: 227}}},                                                                         // 2361 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2370, Callee: 135, Tight: true}}},                                                           // 2362 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2364}}},                                                                                     // 2363 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2365, Set: 228}}},                                                                         // 2364 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2370, Callee: 135, Tight: true}}},                                                           // 2365 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2367}}},                                                                                     // 2366 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2368, Set: 88}}},                                                                          // 2367 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2370, Callee: 153}}},                                                                        // 2368 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2360}, {Kind: Step, Target: 2363}, {Kind: Step, Target: 2366}}},                             // 2369 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2373}}},                                                                                     // 2370 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2369}, {Kind: Step, Target: 2372}}},                                                         // 2371 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                                                      // 2372 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2371}}},                                                                                     // 2373 term
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2375, Set: 229}}},                                                                         // 2374 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2427, Callee: 135}}},                                                                        // 2375 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2378, Set: 230}}},                                                                         // 2376 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2379, Set: 231}}},                                                                         // 2377 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2377}, {Kind: Step, Target: 2379}}},                                                         // 2378 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2380}}},                                                                                     // 2379 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2381, Set: 232}}},                                                                         // 2380 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2382, Set: 30}}},                                                                          // 2381 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2427, Callee: 135}}},                                                                        // 2382 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2385, Set: 231}}},                                                                         // 2383 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2383}, {Kind: Step, Target: 2385}}},                                                         // 2384 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2386}}},                                                                                     // 2385 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2387, Set: 233}}},                                                                         // 2386 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2427, Callee: 135}}},                                                                        // 2387 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2390, Set: 231}}},                                                                         // 2388 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2388}, {Kind: Step, Target: 2390}}},                                                         // 2389 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2391}}},                                                                                     // 2390 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2392, Set: 234}}},                                                                         // 2391 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2393, Callee: 135}}},                                                                        // 2392 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2394, Set: 224}}},                                                                         // 2393 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2395, Callee: 135}}},                                                                        // 2394 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2427}}},                                                                                     // 2395 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2398, Set: 230}}},                                                                         // 2396 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2399, Set: 231}}},                                                                         // 2397 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2397}, {Kind: Step, Target: 2399}}},                                                         // 2398 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2400}}},                                                                                     // 2399 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2403, Set: 235}}},                                                                         // 2400 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2402, Set: 88}}},                                                                          // 2401 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2404, Callee: 153}}},                                                                        // 2402 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2401}, {Kind: Step, Target: 2404}}},                                                         // 2403 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2427}}},                                                                                     // 2404 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2407, Set: 231}}},                                                                         // 2405 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2405}, {Kind: Step, Target: 2407}}},                                                         // 2406 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2408}}},                                                                                     // 2407 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2409, Set: 37}}},                                                                          // 2408 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2410, Set: 40}}},                                                                          // 2409 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2415, Callee: 134}}},                                                                        // 2410 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2412, Set: 41}}},                                                                          // 2411 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2414, Callee: 134}}},                                                                        // 2412 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2411}}},                                                                                     // 2413 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2417}}},                                                                                     // 2414 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2413}, {Kind: Step, Target: 2416}}},                                                         // 2415 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2419}}},                                                                                     // 2416 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2415}}},                                                                                     // 2417 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2420, Set: 41}}},                                                                          // 2418 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2418}, {Kind: Step, Target: 2420}}},                                                         // 2419 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2421}}},                                                                                     // 2420 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2424, Set: 42}}},                                                                          // 2421 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2423, Set: 88}}},                                                                          // 2422 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2425, Callee: 153}}},                                                                        // 2423 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2422}, {Kind: Step, Target: 2425}}},                                                         // 2424 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2427}}},                                                                                     // 2425 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2374}, {Kind: Step, Target: 2376}, {Kind: Step, Target: 2384}, {Kind: Step, Target: 2389}, {Kind: Step, Target: 2396}, {Kind: Step, Target: 2406}}}, // 2426 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},               // 2427 comparison
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2440, Callee: 138}}}, // 2428 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2440, Callee: 139}}}, // 2429 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2440, Callee: 140}}}, // 2430 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2440, Callee: 144}}}, // 2431 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2440, Callee: 145}}}, // 2432 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2440, Callee: 146}}}, // 2433 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2440, Callee: 149}}}, // 2434 primary
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2436, Set: 40}}},   // 2435 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2437, Callee: 134}}}, // 2436 primary
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2438, Set: 42}}},   // 2437 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2440}}},              // 2438 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2428}, {Kind: Step, Target: 2429}, {Kind: Step, Target: 2430}, {Kind: Step, Target: 2431}, {Kind: Step, Target: 2432}, {Kind: Step, Target: 2433}, {Kind: Step, Target: 2434}, {Kind: Step, Target: 2435}}}, // 2439 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                          // 2440 primary
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2442, Set: 236}}},                                             // 2441 literal
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                          // 2442 literal
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2444, Set: 162}}},                                             // 2443 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2445, Set: 237}}},                                             // 2444 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2446, Callee: 344}}},                                            // 2445 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2447, Set: 40}}},                                              // 2446 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2448, Callee: 143}}},                                            // 2447 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2449, Set: 42}}},                                              // 2448 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                          // 2449 udfCall
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2451, Callee: 142}}},                                            // 2450 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2460, Set: 40}}},                                              // 2451 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2461, Set: 238}}},                                             // 2452 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2456, Callee: 143}}},                                            // 2453 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2455, Set: 88}}},                                              // 2454 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2457, Callee: 141}}},                                            // 2455 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2454}, {Kind: Step, Target: 2457}}},                             // 2456 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2461}}},                                                         // 2457 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2459, Set: 232}}},                                             // 2458 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2461, Callee: 134}}},                                            // 2459 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2452}, {Kind: Step, Target: 2453}, {Kind: Step, Target: 2458}}}, // 2460 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2462}}},                                                         // 2461 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2463, Set: 42}}},                                              // 2462 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                          // 2463 call
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2482, Set: 67}}},                                              // 2464 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2466, Set: 45}}},                                              // 2465 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2467, Set: 46}}},                                              // 2466 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2470, Callee: 32}}},                                             // 2467 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2469, Set: 41}}},                                              // 2468 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2471, Callee: 34}}},                                             // 2469 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2468}}},                                                         // 2470 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2472}}},                                                         // 2471 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2470}, {Kind: Step, Target: 2473}}},                             // 2472 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2474}}},                                                         // 2473 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2475, Set: 47}}},                                              // 2474 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2482}}},                                                         // 2475 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2477, Set: 48}}},                                              // 2476 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2478, Set: 46}}},                                              // 2477 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2479, Callee: 32}}},                                             // 2478 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2480, Set: 47}}},                                              // 2479 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2482}}},                                                         // 2480 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2464}, {Kind: Step, Target: 2465}, {Kind: Step, Target: 2476}}}, // 2481 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2482 nestedType
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2484, Callee: 344}}},                                            // 2483 functionName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2484 functionName
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2490, Callee: 134}}},                                            // 2485 arguments
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2487, Set: 41}}},                                              // 2486 arguments
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2489, Callee: 134}}},                                            // 2487 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2486}}},                                                         // 2488 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2492}}},                                                         // 2489 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2488}, {Kind: Step, Target: 2491}}},                             // 2490 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2494}}},                                                         // 2491 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2490}}},                                                         // 2492 arguments
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2495, Set: 41}}},                                              // 2493 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2493}, {Kind: Step, Target: 2495}}},                             // 2494 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2497}}},                                                         // 2495 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2485}, {Kind: Step, Target: 2497}}},                             // 2496 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2497 arguments
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2499, Set: 239}}},                                             // 2498 array
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2504, Callee: 134}}},                                            // 2499 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2501, Set: 41}}},                                              // 2500 array
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2503, Callee: 134}}},                                            // 2501 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2500}}},                                                         // 2502 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2506}}},                                                         // 2503 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2502}, {Kind: Step, Target: 2505}}},                             // 2504 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2508}}},                                                         // 2505 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2504}}},                                                         // 2506 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2509, Set: 41}}},                                              // 2507 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2507}, {Kind: Step, Target: 2509}}},                             // 2508 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2510}}},                                                         // 2509 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2511, Set: 240}}},                                             // 2510 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2511 array
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2513, Set: 241}}},                                             // 2512 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2514, Callee: 134}}},                                            // 2513 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2515, Set: 242}}},                                             // 2514 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2516, Callee: 134}}},                                            // 2515 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2517, Set: 243}}},                                             // 2516 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2518, Callee: 134}}},                                            // 2517 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2519, Set: 244}}},                                             // 2518 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2519 ifExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2522, Set: 245}}},                                             // 2520 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2523, Callee: 147}}},                                            // 2521 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2521}, {Kind: Step, Target: 2523}}},                             // 2522 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2525}}},                                                         // 2523 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2526, Callee: 148}}},                                            // 2524 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2524}}},                                                         // 2525 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2527}}},                                                         // 2526 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2525}, {Kind: Step, Target: 2528}}},                             // 2527 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2531}}},                                                         // 2528 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2530, Set: 243}}},                                             // 2529 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2532, Callee: 134}}},                                            // 2530 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2529}, {Kind: Step, Target: 2532}}},                             // 2531 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2533}}},                                                         // 2532 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2534, Set: 244}}},                                             // 2533 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2534 caseExpr
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2536, Callee: 134}}},                                            // 2535 caseOperand
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2536 caseOperand
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2538, Set: 246}}},                                             // 2537 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2539, Callee: 134}}},                                            // 2538 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2540, Set: 242}}},                                             // 2539 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2541, Callee: 134}}},                                            // 2540 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2541 whenArm
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2549, Callee: 151}}},                                            // 2542 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2544, Callee: 152}}},                                            // 2543 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2545, Set: 247}}},                                             // 2544 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2546, Callee: 151}}},                                            // 2545 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2549}}},                                                         // 2546 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2549, Callee: 150}}},                                            // 2547 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2542}, {Kind: Step, Target: 2543}, {Kind: Step, Target: 2547}}}, // 2548 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2549 fieldRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2551, Set: 248}}},                                             // 2550 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2552, Set: 247}}},                                             // 2551 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2553, Callee: 344}}},                                            // 2552 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2554, Set: 247}}},                                             // 2553 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2555, Callee: 151}}},                                            // 2554 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2555 stateRef
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2557, Callee: 344}}},                                            // 2556 fieldName
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2557 fieldName
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2559, Set: 249}}},                                             // 2558 scope
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2559 scope
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2561, Set: 250}}},                                             // 2560 castType
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2561 castType
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2563, Set: 241}}},                                             // 2562 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2564, Set: 231}}},                                             // 2563 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2565, Set: 251}}},                                             // 2564 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2565 ifNotExists
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2567, Set: 241}}},                                             // 2566 ifExists
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2568, Set: 251}}},                                             // 2567 ifExists
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2568 ifExists
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2570, Set: 225}}},                                             // 2569 orReplace
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2571, Set: 252}}},                                             // 2570 orReplace
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2571 orReplace
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2573, Set: 253}}},                                             // 2572 attachment
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2573 attachment
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2575, Set: 23}}},                                              // 2574 count
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2575 count
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2577, Set: 23}}},                                              // 2576 unsigned
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2577 unsigned
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2579, Set: 23}}},                                              // 2578 duration
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2580, Callee: 161}}},                                            // 2579 duration
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2580 duration
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2582, Set: 254}}},                                             // 2581 durationUnit
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2582 durationUnit
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2584, Set: 23}}},                                              // 2583 byteSize
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2585, Callee: 163}}},                                            // 2584 byteSize
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2585 byteSize
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2587, Set: 255}}},                                             // 2586 byteUnit
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2587 byteUnit
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2591, Callee: 341}}},                                            // 2588 externalName
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2591, Set: 20}}},                                              // 2589 externalName
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2588}, {Kind: Step, Target: 2589}}},                             // 2590 externalName
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2591 externalName
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2593, Set: 256}}},                                             // 2592 literalValue
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2593 literalValue
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2595, Set: 94}}},                                              // 2594 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2597, Callee: 355}}},                                            // 2595 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2598, Callee: 167}}},                                            // 2596 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2596}, {Kind: Step, Target: 2598}}},                             // 2597 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2598 resourceBinding
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2602, Set: 96}}},                                              // 2599 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2603, Callee: 159}}},                                            // 2600 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2603, Set: 257}}},                                             // 2601 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2600}, {Kind: Step, Target: 2601}}},                             // 2602 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2603 versionSelector
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2609, Callee: 169}}},                                            // 2604 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2606, Set: 247}}},                                             // 2605 hostName
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2608, Callee: 169}}},                                            // 2606 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2605}}},                                                         // 2607 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2611}}},                                                         // 2608 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2607}, {Kind: Step, Target: 2610}}},                             // 2609 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2615}}},                                                         // 2610 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2609}}},                                                         // 2611 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2615, Set: 20}}},                                              // 2612 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2615, Set: 238}}},                                             // 2613 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2604}, {Kind: Step, Target: 2612}, {Kind: Step, Target: 2613}}}, // 2614 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2615 hostName
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2621, Callee: 170}}},                                            // 2616 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2618, Set: 258}}},                                             // 2617 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2620, Callee: 170}}},                                            // 2618 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2617}}},                                                         // 2619 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2623}}},                                                         // 2620 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2619}, {Kind: Step, Target: 2622}}},                             // 2621 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2622 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2621}}},                                                         // 2623 hostLabel
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2634, Callee: 341}}},                                            // 2624 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2627, Set: 23}}},                                              // 2625 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2625}}},                                                         // 2626 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2628}}},                                                         // 2627 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2626}, {Kind: Step, Target: 2629}}},                             // 2628 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2631}}},                                                         // 2629 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2632, Callee: 341}}},                                            // 2630 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2630}, {Kind: Step, Target: 2632}}},                             // 2631 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2634}}},                                                         // 2632 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2624}, {Kind: Step, Target: 2626}}},                             // 2633 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2634 hostAtom
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2636, Set: 259}}},                                             // 2635 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2648, Set: 260}}},                                             // 2636 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2642, Callee: 172}}},                                            // 2637 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2639, Set: 41}}},                                              // 2638 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2641, Callee: 172}}},                                            // 2639 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2638}}},                                                         // 2640 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2644}}},                                                         // 2641 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2640}, {Kind: Step, Target: 2643}}},                             // 2642 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2646}}},                                                         // 2643 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2642}}},                                                         // 2644 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2647, Set: 41}}},                                              // 2645 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2645}, {Kind: Step, Target: 2647}}},                             // 2646 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2649}}},                                                         // 2647 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2637}, {Kind: Step, Target: 2649}}},                             // 2648 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2650}}},                                                         // 2649 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2651, Set: 261}}},                                             // 2650 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2651 configBlock
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2653, Set: 20}}},                                              // 2652 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2654, Set: 194}}},                                             // 2653 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2655, Callee: 173}}},                                            // 2654 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2655 configEntry
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2660, Set: 20}}},                                              // 2656 configValue
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2660, Set: 23}}},                                              // 2657 configValue
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2660, Callee: 341}}},                                            // 2658 configValue
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2656}, {Kind: Step, Target: 2657}, {Kind: Step, Target: 2658}}}, // 2659 configValue
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2660 configValue
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2666, Callee: 175}}},                                            // 2661 inputs
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2663, Set: 41}}},                                              // 2662 inputs
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2665, Callee: 175}}},                                            // 2663 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2662}}},                                                         // 2664 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2668}}},                                                         // 2665 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2664}, {Kind: Step, Target: 2667}}},                             // 2666 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2670}}},                                                         // 2667 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2666}}},                                                         // 2668 inputs
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2671, Callee: 176}}},                                            // 2669 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2669}, {Kind: Step, Target: 2671}}},                             // 2670 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2671 inputs
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2674, Callee: 361}}},                                            // 2672 input
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2675, Callee: 178}}},                                            // 2673 input
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2673}, {Kind: Step, Target: 2675}}},                             // 2674 input
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2675 input
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2677, Set: 262}}},                                             // 2676 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2678, Set: 38}}},                                              // 2677 collect
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2683, Callee: 160}}},                                            // 2678 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2680, Set: 85}}},                                              // 2679 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2681, Set: 170}}},                                             // 2680 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2682, Set: 263}}},                                             // 2681 collect
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2684, Callee: 162}}},                                            // 2682 collect
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2679}, {Kind: Step, Target: 2684}}},                             // 2683 collect
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2684 collect
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2686, Set: 264}}},                                             // 2685 filter
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2687, Callee: 178}}},                                            // 2686 filter
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2687 filter
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2689, Set: 193}}},                                             // 2688 whereClause
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2690, Callee: 134}}},                                            // 2689 whereClause
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2690 whereClause
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2692, Set: 265}}},                                             // 2691 branching
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2693, Set: 137}}},                                             // 2692 branching
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2696, Callee: 360}}},                                            // 2693 branching
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2696, Set: 266}}},                                             // 2694 branching
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2691}, {Kind: Step, Target: 2694}}},                             // 2695 branching
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2696 branching
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2698, Set: 72}}},                                              // 2697 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2699, Set: 134}}},                                             // 2698 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2700, Set: 135}}},                                             // 2699 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2701, Callee: 361}}},                                            // 2700 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2702, Callee: 181}}},                                            // 2701 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2702 stateDependency
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2704, Set: 267}}},                                             // 2703 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2721, Set: 268}}},                                             // 2704 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2706, Set: 269}}},                                             // 2705 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2707, Set: 260}}},                                             // 2706 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2712, Callee: 182}}},                                            // 2707 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2709, Set: 41}}},                                              // 2708 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2711, Callee: 182}}},                                            // 2709 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2708}}},                                                         // 2710 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2714}}},                                                         // 2711 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2710}, {Kind: Step, Target: 2713}}},                             // 2712 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2716}}},                                                         // 2713 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2712}}},                                                         // 2714 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2717, Set: 41}}},                                              // 2715 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2715}, {Kind: Step, Target: 2717}}},                             // 2716 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2718}}},                                                         // 2717 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2719, Set: 261}}},                                             // 2718 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2721}}},                                                         // 2719 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2703}, {Kind: Step, Target: 2705}}},                             // 2720 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2721 statePolicy
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2725, Callee: 344}}},                                            // 2722 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2725, Set: 20}}},                                              // 2723 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2722}, {Kind: Step, Target: 2723}}},                             // 2724 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2726}}},                                                         // 2725 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2727, Set: 194}}},                                             // 2726 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2728, Callee: 134}}},                                            // 2727 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2728 defaultSet
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2731, Callee: 184}}},                                            // 2729 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2729}, {Kind: Step, Target: 2731}}},                             // 2730 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2733}}},                                                         // 2731 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2734, Callee: 186}}},                                            // 2732 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2732}, {Kind: Step, Target: 2734}}},                             // 2733 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2736}}},                                                         // 2734 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2737, Callee: 178}}},                                            // 2735 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2735}, {Kind: Step, Target: 2737}}},                             // 2736 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2739}}},                                                         // 2737 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2740, Callee: 189}}},                                            // 2738 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2738}, {Kind: Step, Target: 2740}}},                             // 2739 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2740 construction
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2762, Set: 270}}},                                             // 2741 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2752, Set: 271}}},                                             // 2742 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2744, Set: 272}}},                                             // 2743 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2749, Callee: 344}}},                                            // 2744 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2746, Set: 41}}},                                              // 2745 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2748, Callee: 344}}},                                            // 2746 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2745}}},                                                         // 2747 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2751}}},                                                         // 2748 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2747}, {Kind: Step, Target: 2750}}},                             // 2749 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2753}}},                                                         // 2750 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2749}}},                                                         // 2751 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2743}, {Kind: Step, Target: 2753}}},                             // 2752 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2763}}},                                                         // 2753 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2759, Callee: 185}}},                                            // 2754 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2756, Set: 41}}},                                              // 2755 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2758, Callee: 185}}},                                            // 2756 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2755}}},                                                         // 2757 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2761}}},                                                         // 2758 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2757}, {Kind: Step, Target: 2760}}},                             // 2759 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2763}}},                                                         // 2760 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2759}}},                                                         // 2761 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2742}, {Kind: Step, Target: 2754}}},                             // 2762 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2763 inherit
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2767, Callee: 344}}},                                            // 2764 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2766, Set: 273}}},                                             // 2765 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2768, Set: 44}}},                                              // 2766 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2765}, {Kind: Step, Target: 2768}}},                             // 2767 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2768 inheritItem
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2770, Set: 16}}},                                              // 2769 setClause
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2775, Callee: 187}}},                                            // 2770 setClause
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2772, Set: 41}}},                                              // 2771 setClause
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2774, Callee: 187}}},                                            // 2772 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2771}}},                                                         // 2773 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2777}}},                                                         // 2774 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2773}, {Kind: Step, Target: 2776}}},                             // 2775 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2776 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2775}}},                                                         // 2777 setClause
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2779, Callee: 188}}},                                            // 2778 assignment
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2780, Set: 194}}},                                             // 2779 assignment
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2781, Callee: 134}}},                                            // 2780 assignment
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2781 assignment
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2787, Callee: 344}}},                                            // 2782 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2784, Set: 274}}},                                             // 2783 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2785, Set: 247}}},                                             // 2784 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2787, Callee: 344}}},                                            // 2785 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2782}, {Kind: Step, Target: 2783}}},                             // 2786 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2787 setTarget
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2789, Set: 275}}},                                             // 2788 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2794, Callee: 190}}},                                            // 2789 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2791, Set: 41}}},                                              // 2790 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2793, Callee: 190}}},                                            // 2791 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2790}}},                                                         // 2792 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2796}}},                                                         // 2793 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2792}, {Kind: Step, Target: 2795}}},                             // 2794 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2795 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2794}}},                                                         // 2796 invokeClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2798, Callee: 142}}},                                            // 2797 invocation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2799, Set: 40}}},                                              // 2798 invocation
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2800, Callee: 143}}},                                            // 2799 invocation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2801, Set: 42}}},                                              // 2800 invocation
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2801 invocation
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2811, Set: 276}}},                                             // 2802 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2804, Set: 277}}},                                             // 2803 flush
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2805, Callee: 160}}},                                            // 2804 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2806, Set: 85}}},                                              // 2805 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2807, Set: 170}}},                                             // 2806 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2808, Set: 263}}},                                             // 2807 flush
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2809, Callee: 162}}},                                            // 2808 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2812}}},                                                         // 2809 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2812, Set: 278}}},                                             // 2810 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2803}, {Kind: Step, Target: 2810}}},                             // 2811 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2812 flush
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2814, Set: 279}}},                                             // 2813 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2815, Set: 159}}},                                             // 2814 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2816, Set: 280}}},                                             // 2815 retry
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2817, Callee: 160}}},                                            // 2816 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2818, Set: 85}}},                                              // 2817 retry
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2819, Callee: 160}}},                                            // 2818 retry
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2819 retry
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2821, Set: 281}}},                                             // 2820 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2822, Set: 118}}},                                             // 2821 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2823, Callee: 160}}},                                            // 2822 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2823 ackTimeout
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2827, Set: 282}}},                                             // 2824 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2827, Callee: 195}}},                                            // 2825 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2824}, {Kind: Step, Target: 2825}}},                             // 2826 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2827 ackWindow
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2831, Set: 283}}},                                             // 2828 parallel
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2830, Set: 85}}},                                              // 2829 parallel
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2832, Callee: 158}}},                                            // 2830 parallel
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2829}, {Kind: Step, Target: 2832}}},                             // 2831 parallel
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2832 parallel
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2834, Set: 32}}},                                              // 2833 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2835, Set: 73}}},                                              // 2834 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2850, Set: 284}}},                                             // 2835 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2851, Set: 285}}},                                             // 2836 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2851, Set: 286}}},                                             // 2837 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2839, Set: 123}}},                                             // 2838 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2840, Set: 28}}},                                              // 2839 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2841, Callee: 361}}},                                            // 2840 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2842, Set: 16}}},                                              // 2841 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2847, Callee: 197}}},                                            // 2842 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2844, Set: 41}}},                                              // 2843 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2846, Callee: 197}}},                                            // 2844 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2843}}},                                                         // 2845 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2849}}},                                                         // 2846 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2845}, {Kind: Step, Target: 2848}}},                             // 2847 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2851}}},                                                         // 2848 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2847}}},                                                         // 2849 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2836}, {Kind: Step, Target: 2837}, {Kind: Step, Target: 2838}}}, // 2850 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2851 messageError
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2853, Callee: 344}}},                                            // 2852 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2854, Set: 194}}},                                             // 2853 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2855, Callee: 134}}},                                            // 2854 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2855 errorSet
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2857, Set: 32}}},                                              // 2856 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2858, Set: 287}}},                                             // 2857 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2859, Set: 284}}},                                             // 2858 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2860, Set: 288}}},                                             // 2859 generalError
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2860 generalError
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2862, Set: 28}}},                                              // 2861 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2865, Callee: 361}}},                                            // 2862 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2865, Callee: 200}}},                                            // 2863 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2861}, {Kind: Step, Target: 2863}}},                             // 2864 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2866}}},                                                         // 2865 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2868, Callee: 183}}},                                            // 2866 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2869, Callee: 191}}},                                            // 2867 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2867}, {Kind: Step, Target: 2869}}},                             // 2868 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2871}}},                                                         // 2869 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2872, Callee: 196}}},                                            // 2870 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2870}, {Kind: Step, Target: 2872}}},                             // 2871 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2872 route
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2874, Set: 289}}},                                             // 2873 into
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2876, Callee: 347}}},                                            // 2874 into
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2877, Set: 134}}},                                             // 2875 into
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2875}, {Kind: Step, Target: 2877}}},                             // 2876 into
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2877 into
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2879, Set: 28}}},                                              // 2878 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2882, Callee: 361}}},                                            // 2879 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2882, Callee: 200}}},                                            // 2880 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2878}, {Kind: Step, Target: 2880}}},                             // 2881 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2883}}},                                                         // 2882 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2885, Callee: 183}}},                                            // 2883 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2886, Callee: 202}}},                                            // 2884 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2884}, {Kind: Step, Target: 2886}}},                             // 2885 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2888}}},                                                         // 2886 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2889, Callee: 191}}},                                            // 2887 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2887}, {Kind: Step, Target: 2889}}},                             // 2888 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2891}}},                                                         // 2889 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2892, Callee: 196}}},                                            // 2890 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2890}, {Kind: Step, Target: 2892}}},                             // 2891 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2892 entryRoute
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2894, Set: 265}}},                                             // 2893 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2895, Set: 137}}},                                             // 2894 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2905, Callee: 360}}},                                            // 2895 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2897, Set: 16}}},                                              // 2896 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2902, Callee: 203}}},                                            // 2897 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2899, Set: 41}}},                                              // 2898 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2901, Callee: 203}}},                                            // 2899 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2898}}},                                                         // 2900 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2904}}},                                                         // 2901 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2900}, {Kind: Step, Target: 2903}}},                             // 2902 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2906}}},                                                         // 2903 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2902}}},                                                         // 2904 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2896}, {Kind: Step, Target: 2906}}},                             // 2905 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2909}}},                                                         // 2906 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2909, Set: 266}}},                                             // 2907 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2893}, {Kind: Step, Target: 2907}}},                             // 2908 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2909 entryBranch
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2915, Callee: 344}}},                                            // 2910 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2912, Set: 127}}},                                             // 2911 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2913, Set: 247}}},                                             // 2912 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2915, Callee: 344}}},                                            // 2913 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2910}, {Kind: Step, Target: 2911}}},                             // 2914 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2916}}},                                                         // 2915 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2917, Set: 194}}},                                             // 2916 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2918, Callee: 134}}},                                            // 2917 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2918 branchSet
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2920, Set: 28}}},                                              // 2919 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2923, Callee: 361}}},                                            // 2920 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2923, Callee: 200}}},                                            // 2921 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2919}, {Kind: Step, Target: 2921}}},                             // 2922 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2924}}},                                                         // 2923 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2926, Callee: 186}}},                                            // 2924 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2927, Callee: 178}}},                                            // 2925 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2925}, {Kind: Step, Target: 2927}}},                             // 2926 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2929}}},                                                         // 2927 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2930, Callee: 191}}},                                            // 2928 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2928}, {Kind: Step, Target: 2930}}},                             // 2929 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2932}}},                                                         // 2930 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2933, Callee: 196}}},                                            // 2931 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2931}, {Kind: Step, Target: 2933}}},                             // 2932 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2933 setRoute
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2935, Set: 28}}},                                              // 2934 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2938, Callee: 361}}},                                            // 2935 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2938, Callee: 200}}},                                            // 2936 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2934}, {Kind: Step, Target: 2936}}},                             // 2937 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2939}}},                                                         // 2938 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2941, Callee: 186}}},                                            // 2939 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2942, Callee: 178}}},                                            // 2940 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2940}, {Kind: Step, Target: 2942}}},                             // 2941 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2944}}},                                                         // 2942 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2945, Callee: 238}}},                                            // 2943 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2943}, {Kind: Step, Target: 2945}}},                             // 2944 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2947}}},                                                         // 2945 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2948, Callee: 196}}},                                            // 2946 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2946}, {Kind: Step, Target: 2948}}},                             // 2947 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 2948 windowRoute
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2950, Set: 28}}},                                              // 2949 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2952, Callee: 361}}},                                            // 2950 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2953, Callee: 186}}},                                            // 2951 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2951}, {Kind: Step, Target: 2953}}},                             // 2952 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2955}}},                                                         // 2953 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2956, Callee: 178}}},                                            // 2954 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2954}, {Kind: Step, Target: 2956}}},                             // 2955 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2958}}},                                                         // 2956 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2959, Callee: 196}}},                                            // 2957 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2957}, {Kind: Step, Target: 2959}}},                             // 2958 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2959 wasmRoute
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2961, Set: 28}}},                                              // 2960 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2962, Callee: 361}}},                                            // 2961 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2964, Callee: 183}}},                                            // 2962 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2965, Callee: 191}}},                                            // 2963 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2963}, {Kind: Step, Target: 2965}}},                             // 2964 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2967}}},                                                         // 2965 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2968, Callee: 196}}},                                            // 2966 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2966}, {Kind: Step, Target: 2968}}},                             // 2967 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 2968 addedRoute
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2970, Set: 28}}},                                              // 2969 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2971, Callee: 361}}},                                            // 2970 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2973, Callee: 183}}},                                            // 2971 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2974, Callee: 202}}},                                            // 2972 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2972}, {Kind: Step, Target: 2974}}},                             // 2973 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2976}}},                                                         // 2974 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2977, Callee: 191}}},                                            // 2975 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2975}, {Kind: Step, Target: 2977}}},                             // 2976 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2979}}},                                                         // 2977 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2980, Callee: 196}}},                                            // 2978 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2978}, {Kind: Step, Target: 2980}}},                             // 2979 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 2980 addedEntryRoute
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2982, Set: 28}}},                                              // 2981 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2983, Callee: 361}}},                                            // 2982 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2985, Callee: 186}}},                                            // 2983 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2986, Callee: 178}}},                                            // 2984 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2984}, {Kind: Step, Target: 2986}}},                             // 2985 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2988}}},                                                         // 2986 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2989, Callee: 191}}},                                            // 2987 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2987}, {Kind: Step, Target: 2989}}},                             // 2988 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2991}}},                                                         // 2989 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2992, Callee: 196}}},                                            // 2990 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2990}, {Kind: Step, Target: 2992}}},                             // 2991 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 2992 addedSetRoute
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2994, Set: 178}}},                                             // 2993 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2995, Callee: 346}}},                                            // 2994 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2996, Set: 30}}},                                              // 2995 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2998, Callee: 174}}},                                            // 2996 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2999, Callee: 177}}},                                            // 2997 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2997}, {Kind: Step, Target: 2999}}},                             // 2998 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3003}}},                                                         // 2999 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3002, Callee: 180}}},                                            // 3000 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3000}}},                                                         // 3001 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3005}}},                                                         // 3002 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3001}, {Kind: Step, Target: 3004}}},                             // 3003 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3007}}},                                                         // 3004 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3003}}},                                                         // 3005 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3008, Callee: 201}}},                                            // 3006 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3006}}},                                                         // 3007 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3009}}},                                                         // 3008 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3007}, {Kind: Step, Target: 3010}}},                             // 3009 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 3010 createReingestor
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3012, Set: 178}}},                                             // 3011 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3013, Callee: 363}}},                                            // 3012 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3018, Callee: 212}}},                                            // 3013 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3015, Set: 41}}},                                              // 3014 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3017, Callee: 212}}},                                            // 3015 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3014}}},                                                         // 3016 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3020}}},                                                         // 3017 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3016}, {Kind: Step, Target: 3019}}},                             // 3018 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 3019 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3018}}},                                                         // 3020 alterReingestor
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3026, Callee: 213}}},                                            // 3021 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3023, Set: 290}}},                                             // 3022 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3024, Set: 291}}},                                             // 3023 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3026, Callee: 208}}},                                            // 3024 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3021}, {Kind: Step, Target: 3022}}},                             // 3025 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 3026 reingestorOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3056, Callee: 214}}},                                            // 3027 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3029, Set: 16}}},                                              // 3028 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3030, Set: 264}}},                                             // 3029 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3056, Callee: 178}}},                                            // 3030 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3032, Set: 52}}},                                              // 3031 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3033, Set: 264}}},                                             // 3032 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3056, Set: 193}}},                                             // 3033 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3035, Set: 50}}},                                              // 3034 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3036, Set: 134}}},                                             // 3035 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3037, Set: 135}}},                                             // 3036 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3038, Callee: 361}}},                                            // 3037 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3039, Callee: 181}}},                                            // 3038 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3056}}},                                                         // 3039 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3041, Set: 52}}},                                              // 3040 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3042, Set: 134}}},                                             // 3041 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3043, Set: 135}}},                                             // 3042 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3056, Callee: 361}}},                                            // 3043 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3045, Set: 2}}},                                               // 3044 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3046, Set: 134}}},                                             // 3045 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3047, Set: 135}}},                                             // 3046 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3048, Callee: 361}}},                                            // 3047 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3049, Set: 16}}},                                              // 3048 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3050, Callee: 181}}},                                            // 3049 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3056}}},                                                         // 3050 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3052, Set: 52}}},                                              // 3051 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3053, Set: 291}}},                                             // 3052 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3054, Set: 28}}},                                              // 3053 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3056, Callee: 361}}},                                            // 3054 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3027}, {Kind: Step, Target: 3028}, {Kind: Step, Target: 3031}, {Kind: Step, Target: 3034}, {Kind: Step, Target: 3040}, {Kind: Step, Target: 3044}, {Kind: Step, Target: 3051}}}, // 3055 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                              // 3056 nodeOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3058, Set: 50}}},                  // 3057 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3059, Set: 30}}},                  // 3058 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3061, Callee: 361}}},                // 3059 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3062, Callee: 178}}},                // 3060 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3060}, {Kind: Step, Target: 3062}}}, // 3061 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3082}}},                             // 3062 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3064, Set: 52}}},                  // 3063 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3065, Set: 30}}},                  // 3064 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3082, Callee: 361}}},                // 3065 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3067, Set: 2}}},                   // 3066 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3068, Set: 30}}},                  // 3067 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3073, Callee: 361}}},                // 3068 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3070, Set: 16}}},                  // 3069 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3074, Callee: 178}}},                // 3070 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3072, Set: 52}}},                  // 3071 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3074, Set: 193}}},                 // 3072 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3069}, {Kind: Step, Target: 3071}}}, // 3073 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3082}}},                             // 3074 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3076, Set: 16}}},                  // 3075 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3082, Callee: 176}}},                // 3076 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3078, Set: 52}}},                  // 3077 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3082, Set: 262}}},                 // 3078 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3080, Set: 16}}},                  // 3079 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3082, Callee: 157}}},                // 3080 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3057}, {Kind: Step, Target: 3063}, {Kind: Step, Target: 3066}, {Kind: Step, Target: 3075}, {Kind: Step, Target: 3077}, {Kind: Step, Target: 3079}}}, // 3081 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3082 inputOperation
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3084, Set: 174}}},                                             // 3083 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3085, Callee: 346}}},                                            // 3084 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3086, Set: 30}}},                                              // 3085 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3088, Callee: 174}}},                                            // 3086 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3089, Callee: 177}}},                                            // 3087 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3087}, {Kind: Step, Target: 3089}}},                             // 3088 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3091}}},                                                         // 3089 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3092, Callee: 216}}},                                            // 3090 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3090}, {Kind: Step, Target: 3092}}},                             // 3091 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3094}}},                                                         // 3092 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3095, Callee: 179}}},                                            // 3093 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3093}, {Kind: Step, Target: 3095}}},                             // 3094 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3099}}},                                                         // 3095 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3098, Callee: 180}}},                                            // 3096 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3096}}},                                                         // 3097 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3101}}},                                                         // 3098 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3097}, {Kind: Step, Target: 3100}}},                             // 3099 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3103}}},                                                         // 3100 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3099}}},                                                         // 3101 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3104, Callee: 199}}},                                            // 3102 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3102}}},                                                         // 3103 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3105}}},                                                         // 3104 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3103}, {Kind: Step, Target: 3106}}},                             // 3105 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3106 createJunction
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3108, Set: 292}}},                                             // 3107 unnest
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 217}}},                                            // 3108 unnest
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3110, Set: 41}}},                                              // 3109 unnest
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3112, Callee: 217}}},                                            // 3110 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3109}}},                                                         // 3111 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3115}}},                                                         // 3112 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3111}, {Kind: Step, Target: 3114}}},                             // 3113 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3114 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3113}}},                                                         // 3115 unnest
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3119, Callee: 349}}},                                            // 3116 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3118, Set: 88}}},                                              // 3117 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3120, Callee: 348}}},                                            // 3118 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3117}, {Kind: Step, Target: 3120}}},                             // 3119 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 3120 unnestedList
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3122, Set: 175}}},                                             // 3121 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3123, Callee: 346}}},                                            // 3122 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3124, Set: 30}}},                                              // 3123 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3126, Callee: 174}}},                                            // 3124 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3127, Callee: 177}}},                                            // 3125 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3125}, {Kind: Step, Target: 3127}}},                             // 3126 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3128}}},                                                         // 3127 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3129, Callee: 219}}},                                            // 3128 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3131, Callee: 220}}},                                            // 3129 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3132, Callee: 179}}},                                            // 3130 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3130}, {Kind: Step, Target: 3132}}},                             // 3131 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3136}}},                                                         // 3132 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3135, Callee: 180}}},                                            // 3133 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3133}}},                                                         // 3134 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3138}}},                                                         // 3135 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3134}, {Kind: Step, Target: 3137}}},                             // 3136 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3140}}},                                                         // 3137 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3136}}},                                                         // 3138 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3141, Callee: 199}}},                                            // 3139 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3139}}},                                                         // 3140 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3142}}},                                                         // 3141 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3140}, {Kind: Step, Target: 3143}}},                             // 3142 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 3143 createDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3145, Set: 293}}},                                             // 3144 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3146, Set: 32}}},                                              // 3145 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3151, Callee: 134}}},                                            // 3146 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3148, Set: 41}}},                                              // 3147 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3150, Callee: 134}}},                                            // 3148 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3147}}},                                                         // 3149 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3153}}},                                                         // 3150 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3149}, {Kind: Step, Target: 3152}}},                             // 3151 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3152 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3151}}},                                                         // 3153 deduplicateOn
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3155, Set: 85}}},                                              // 3154 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3156, Set: 21}}},                                              // 3155 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3157, Callee: 160}}},                                            // 3156 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3157 maxTime
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3159, Set: 179}}},                                             // 3158 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3160, Callee: 346}}},                                            // 3159 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3161, Set: 30}}},                                              // 3160 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3163, Callee: 174}}},                                            // 3161 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3164, Callee: 177}}},                                            // 3162 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3162}, {Kind: Step, Target: 3164}}},                             // 3163 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3165}}},                                                         // 3164 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3166, Callee: 222}}},                                            // 3165 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3168, Callee: 220}}},                                            // 3166 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3169, Callee: 179}}},                                            // 3167 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3167}, {Kind: Step, Target: 3169}}},                             // 3168 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3173}}},                                                         // 3169 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3172, Callee: 180}}},                                            // 3170 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3170}}},                                                         // 3171 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3175}}},                                                         // 3172 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3171}, {Kind: Step, Target: 3174}}},                             // 3173 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3177}}},                                                         // 3174 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3173}}},                                                         // 3175 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3178, Callee: 199}}},                                            // 3176 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3176}}},                                                         // 3177 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3179}}},                                                         // 3178 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3177}, {Kind: Step, Target: 3180}}},                             // 3179 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3180 createReorderer
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3182, Set: 137}}},                                             // 3181 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3187, Callee: 134}}},                                            // 3182 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3184, Set: 41}}},                                              // 3183 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3186, Callee: 134}}},                                            // 3184 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3183}}},                                                         // 3185 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3189}}},                                                         // 3186 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3185}, {Kind: Step, Target: 3188}}},                             // 3187 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3188 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3187}}},                                                         // 3189 orderBy
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3197, Callee: 213}}},                                            // 3190 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3192, Set: 16}}},                                              // 3191 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3197, Callee: 179}}},                                            // 3192 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3194, Set: 290}}},                                             // 3193 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3195, Set: 291}}},                                             // 3194 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3197, Callee: 207}}},                                            // 3195 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3190}, {Kind: Step, Target: 3191}, {Kind: Step, Target: 3193}}}, // 3196 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3197 processorOperation
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3199, Set: 174}}},                                             // 3198 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3200, Callee: 364}}},                                            // 3199 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3205, Callee: 223}}},                                            // 3200 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3202, Set: 41}}},                                              // 3201 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3204, Callee: 223}}},                                            // 3202 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3201}}},                                                         // 3203 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3207}}},                                                         // 3204 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3203}, {Kind: Step, Target: 3206}}},                             // 3205 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3206 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3205}}},                                                         // 3207 alterJunction
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3209, Set: 175}}},                                             // 3208 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3210, Callee: 365}}},                                            // 3209 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3215, Callee: 226}}},                                            // 3210 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3212, Set: 41}}},                                              // 3211 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3214, Callee: 226}}},                                            // 3212 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3211}}},                                                         // 3213 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3217}}},                                                         // 3214 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3213}, {Kind: Step, Target: 3216}}},                             // 3215 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3216 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3215}}},                                                         // 3217 alterDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3224, Callee: 223}}},                                            // 3218 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3220, Set: 16}}},                                              // 3219 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3224, Callee: 219}}},                                            // 3220 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3222, Set: 16}}},                                              // 3221 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3224, Callee: 220}}},                                            // 3222 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3218}, {Kind: Step, Target: 3219}, {Kind: Step, Target: 3221}}}, // 3223 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3224 deduplicatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3226, Set: 179}}},                                             // 3225 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3227, Callee: 366}}},                                            // 3226 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3232, Callee: 228}}},                                            // 3227 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3229, Set: 41}}},                                              // 3228 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3231, Callee: 228}}},                                            // 3229 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3228}}},                                                         // 3230 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3234}}},                                                         // 3231 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3230}, {Kind: Step, Target: 3233}}},                             // 3232 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3233 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3232}}},                                                         // 3234 alterReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3241, Callee: 223}}},                                            // 3235 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3237, Set: 16}}},                                              // 3236 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3241, Callee: 222}}},                                            // 3237 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3239, Set: 16}}},                                              // 3238 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3241, Callee: 220}}},                                            // 3239 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3235}, {Kind: Step, Target: 3236}, {Kind: Step, Target: 3238}}}, // 3240 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3241 reordererOperation
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3243, Set: 176}}},                                             // 3242 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3244, Set: 103}}},                                             // 3243 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3245, Callee: 346}}},                                            // 3244 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3246, Set: 30}}},                                              // 3245 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3248, Callee: 174}}},                                            // 3246 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3249, Callee: 177}}},                                            // 3247 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3247}, {Kind: Step, Target: 3249}}},                             // 3248 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3250}}},                                                         // 3249 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3252, Callee: 230}}},                                            // 3250 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3253, Callee: 179}}},                                            // 3251 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3251}, {Kind: Step, Target: 3253}}},                             // 3252 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3257}}},                                                         // 3253 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3256, Callee: 180}}},                                            // 3254 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3254}}},                                                         // 3255 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3259}}},                                                         // 3256 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3255}, {Kind: Step, Target: 3258}}},                             // 3257 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3261}}},                                                         // 3258 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3257}}},                                                         // 3259 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3262, Callee: 205}}},                                            // 3260 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3260}}},                                                         // 3261 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3263}}},                                                         // 3262 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3261}, {Kind: Step, Target: 3264}}},                             // 3263 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3264 createWindow
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3274, Set: 294}}},                                             // 3265 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3275, Set: 271}}},                                             // 3266 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3269, Callee: 240}}},                                            // 3267 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3270, Callee: 231}}},                                            // 3268 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3268}, {Kind: Step, Target: 3270}}},                             // 3269 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3272}}},                                                         // 3270 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3273, Callee: 232}}},                                            // 3271 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3271}, {Kind: Step, Target: 3273}}},                             // 3272 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3275}}},                                                         // 3273 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3266}, {Kind: Step, Target: 3267}}},                             // 3274 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3278}}},                                                         // 3275 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3278, Callee: 235}}},                                            // 3276 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3265}, {Kind: Step, Target: 3276}}},                             // 3277 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3280}}},                                                         // 3278 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3281, Callee: 237}}},                                            // 3279 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3279}, {Kind: Step, Target: 3281}}},                             // 3280 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3281 windowExtent
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3283, Set: 295}}},                                             // 3282 windowStep
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3284, Callee: 240}}},                                            // 3283 windowStep
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3284 windowStep
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3287, Set: 296}}},                                             // 3285 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3288, Callee: 233}}},                                            // 3286 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3286}, {Kind: Step, Target: 3288}}},                             // 3287 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3292}}},                                                         // 3288 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3293, Callee: 234}}},                                            // 3289 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3291, Set: 297}}},                                             // 3290 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3293, Set: 271}}},                                             // 3291 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3289}, {Kind: Step, Target: 3290}, {Kind: Step, Target: 3293}}}, // 3292 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3293 windowAlignment
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3295, Set: 298}}},                                             // 3294 windowOffset
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3296, Callee: 160}}},                                            // 3295 windowOffset
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3296 windowOffset
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3298, Set: 297}}},                                             // 3297 windowLateness
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3299, Callee: 160}}},                                            // 3298 windowLateness
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3299 windowLateness
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3301, Set: 299}}},                                             // 3300 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3303, Callee: 160}}},                                            // 3301 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3304, Callee: 236}}},                                            // 3302 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3302}, {Kind: Step, Target: 3304}}},                             // 3303 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3306}}},                                                         // 3304 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3307, Callee: 234}}},                                            // 3305 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3305}, {Kind: Step, Target: 3307}}},                             // 3306 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3307 windowSession
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3309, Set: 294}}},                                             // 3308 sessionWidth
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3310, Callee: 242}}},                                            // 3309 sessionWidth
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3310 sessionWidth
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3312, Set: 300}}},                                             // 3311 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3313, Set: 137}}},                                             // 3312 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3318, Callee: 349}}},                                            // 3313 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3315, Set: 41}}},                                              // 3314 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3317, Callee: 349}}},                                            // 3315 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3314}}},                                                         // 3316 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3320}}},                                                         // 3317 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3316}, {Kind: Step, Target: 3319}}},                             // 3318 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3319 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3318}}},                                                         // 3320 groupBy
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3322, Set: 301}}},                                             // 3321 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3323, Set: 137}}},                                             // 3322 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3328, Callee: 239}}},                                            // 3323 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3325, Set: 41}}},                                              // 3324 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3327, Callee: 239}}},                                            // 3325 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3324}}},                                                         // 3326 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3330}}},                                                         // 3327 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3326}, {Kind: Step, Target: 3329}}},                             // 3328 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3333}}},                                                         // 3329 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3328}}},                                                         // 3330 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3332, Set: 302}}},                                             // 3331 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3334, Callee: 158}}},                                            // 3332 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3331}, {Kind: Step, Target: 3334}}},                             // 3333 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3338}}},                                                         // 3334 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3336, Set: 158}}},                                             // 3335 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3337, Set: 88}}},                                              // 3336 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3339, Callee: 348}}},                                            // 3337 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3335}, {Kind: Step, Target: 3339}}},                             // 3338 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3339 ranking
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3342, Callee: 134}}},                                            // 3340 rankingKey
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3343, Set: 303}}},                                             // 3341 rankingKey
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3341}, {Kind: Step, Target: 3343}}},                             // 3342 rankingKey
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3343 rankingKey
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3346, Callee: 241}}},                                            // 3344 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3347, Callee: 242}}},                                            // 3345 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3345}, {Kind: Step, Target: 3347}}},                             // 3346 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3353}}},                                                         // 3347 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3350, Callee: 242}}},                                            // 3348 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3351, Callee: 241}}},                                            // 3349 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3349}, {Kind: Step, Target: 3351}}},                             // 3350 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3353}}},                                                         // 3351 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3344}, {Kind: Step, Target: 3348}}},                             // 3352 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3353 windowBounds
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3355, Callee: 159}}},                                            // 3354 messageBound
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3356, Set: 304}}},                                             // 3355 messageBound
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3356 messageBound
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3359, Callee: 160}}},                                            // 3357 durationBound
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3360, Set: 305}}},                                             // 3358 durationBound
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3358}, {Kind: Step, Target: 3360}}},                             // 3359 durationBound
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                          // 3360 durationBound
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3362, Set: 180}}},                                             // 3361 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3363, Callee: 346}}},                                            // 3362 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3364, Set: 306}}},                                             // 3363 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3365, Set: 30}}},                                              // 3364 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3366, Callee: 174}}},                                            // 3365 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3367, Set: 307}}},                                             // 3366 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3368, Set: 30}}},                                              // 3367 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3369, Callee: 174}}},                                            // 3368 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3370, Set: 308}}},                                             // 3369 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3371, Callee: 178}}},                                            // 3370 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3372, Set: 309}}},                                             // 3371 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3373, Set: 310}}},                                             // 3372 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3374, Callee: 220}}},                                            // 3373 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3375, Set: 32}}},                                              // 3374 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3376, Set: 311}}},                                             // 3375 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3377, Set: 118}}},                                             // 3376 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3378, Callee: 244}}},                                            // 3377 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3379, Set: 41}}},                                              // 3378 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3381, Callee: 244}}},                                            // 3379 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3382, Callee: 179}}},                                            // 3380 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3380}, {Kind: Step, Target: 3382}}},                             // 3381 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3386}}},                                                         // 3382 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3385, Callee: 180}}},                                            // 3383 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3383}}},                                                         // 3384 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3388}}},                                                         // 3385 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3384}, {Kind: Step, Target: 3387}}},                             // 3386 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3390}}},                                                         // 3387 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3386}}},                                                         // 3388 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3391, Callee: 204}}},                                            // 3389 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3389}}},                                                         // 3390 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3392}}},                                                         // 3391 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3390}, {Kind: Step, Target: 3393}}},                             // 3392 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                          // 3393 createCorrelator
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3399, Set: 52}}},                                              // 3394 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3396, Set: 123}}},                                             // 3395 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3397, Set: 28}}},                                              // 3396 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3399, Callee: 361}}},                                            // 3397 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3394}, {Kind: Step, Target: 3395}}},                             // 3398 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                          // 3399 timeoutAction
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3401, Set: 101}}},                                             // 3400 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3402, Callee: 346}}},                                            // 3401 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3403, Set: 30}}},                                              // 3402 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3405, Callee: 174}}},                                            // 3403 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3406, Callee: 177}}},                                            // 3404 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3404}, {Kind: Step, Target: 3406}}},                             // 3405 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3407}}},                                                         // 3406 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3408, Set: 72}}},                                              // 3407 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3409, Callee: 166}}},                                            // 3408 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3410, Set: 312}}},                                             // 3409 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3411, Set: 20}}},                                              // 3410 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3412, Set: 313}}},                                             // 3411 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3413, Set: 260}}},                                             // 3412 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3418, Callee: 246}}},                                            // 3413 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3415, Set: 41}}},                                              // 3414 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3417, Callee: 246}}},                                            // 3415 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3414}}},                                                         // 3416 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3420}}},                                                         // 3417 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3416}, {Kind: Step, Target: 3419}}},                             // 3418 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3422}}},                                                         // 3419 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3418}}},                                                         // 3420 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3423, Set: 41}}},                                              // 3421 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3421}, {Kind: Step, Target: 3423}}},                             // 3422 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3424}}},                                                         // 3423 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3425, Set: 261}}},                                             // 3424 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3426, Set: 314}}},                                             // 3425 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3427, Set: 39}}},                                              // 3426 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3428, Set: 260}}},                                             // 3427 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3433, Callee: 247}}},                                            // 3428 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3430, Set: 41}}},                                              // 3429 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3432, Callee: 247}}},                                            // 3430 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3429}}},                                                         // 3431 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3435}}},                                                         // 3432 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3431}, {Kind: Step, Target: 3434}}},                             // 3433 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3437}}},                                                         // 3434 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3433}}},                                                         // 3435 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3438, Set: 41}}},                                              // 3436 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3436}, {Kind: Step, Target: 3438}}},                             // 3437 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3439}}},                                                         // 3438 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3441, Set: 261}}},                                             // 3439 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3442, Callee: 179}}},                                            // 3440 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3440}, {Kind: Step, Target: 3442}}},                             // 3441 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3446}}},                                                         // 3442 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3445, Callee: 180}}},                                            // 3443 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3443}}},                                                         // 3444 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3448}}},                                                         // 3445 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3444}, {Kind: Step, Target: 3447}}},                             // 3446 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3450}}},                                                         // 3447 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3446}}},                                                         // 3448 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3451, Callee: 199}}},                                            // 3449 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3449}}},                                                         // 3450 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3452}}},                                                         // 3451 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3450}, {Kind: Step, Target: 3453}}},                             // 3452 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                          // 3453 createInferencer
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3455, Callee: 247}}},                                            // 3454 tensorInput
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3456, Set: 194}}},                                             // 3455 tensorInput
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3457, Callee: 134}}},                                            // 3456 tensorInput
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                          // 3457 tensorInput
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3459, Set: 20}}},                                              // 3458 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3460, Set: 315}}},                                             // 3459 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3461, Set: 316}}},                                             // 3460 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3462, Set: 46}}},                                              // 3461 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3463, Set: 317}}},                                             // 3462 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3464, Set: 47}}},                                              // 3463 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3473, Set: 239}}},                                             // 3464 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3470, Callee: 248}}},                                            // 3465 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3467, Set: 41}}},                                              // 3466 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3469, Callee: 248}}},                                            // 3467 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3466}}},                                                         // 3468 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3472}}},                                                         // 3469 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3468}, {Kind: Step, Target: 3471}}},                             // 3470 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3474}}},                                                         // 3471 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3470}}},                                                         // 3472 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3465}, {Kind: Step, Target: 3474}}},                             // 3473 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3475}}},                                                         // 3474 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3476, Set: 240}}},                                             // 3475 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                          // 3476 tensorDeclaration
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3481, Callee: 34}}},                                             // 3477 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3481, Set: 318}}},                                             // 3478 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3481, Set: 170}}},                                             // 3479 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3477}, {Kind: Step, Target: 3478}, {Kind: Step, Target: 3479}}}, // 3480 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                          // 3481 tensorDimension
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3483, Set: 102}}},                                             // 3482 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3484, Set: 103}}},                                             // 3483 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3485, Callee: 346}}},                                            // 3484 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3486, Set: 30}}},                                              // 3485 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3488, Callee: 174}}},                                            // 3486 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3489, Callee: 177}}},                                            // 3487 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3487}, {Kind: Step, Target: 3489}}},                             // 3488 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3490}}},                                                         // 3489 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3491, Set: 72}}},                                              // 3490 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3492, Callee: 166}}},                                            // 3491 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3493, Set: 312}}},                                             // 3492 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3494, Set: 20}}},                                              // 3493 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3495, Set: 85}}},                                              // 3494 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3496, Set: 86}}},                                              // 3495 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3497, Callee: 158}}},                                            // 3496 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3498, Set: 85}}},                                              // 3497 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3499, Set: 319}}},                                             // 3498 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3501, Callee: 162}}},                                            // 3499 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3502, Callee: 179}}},                                            // 3500 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3500}, {Kind: Step, Target: 3502}}},                             // 3501 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3506}}},                                                         // 3502 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3505, Callee: 180}}},                                            // 3503 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3503}}},                                                         // 3504 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3508}}},                                                         // 3505 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3504}, {Kind: Step, Target: 3507}}},                             // 3506 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3510}}},                                                         // 3507 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3506}}},                                                         // 3508 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3511, Callee: 206}}},                                            // 3509 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3509}}},                                                         // 3510 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3512}}},                                                         // 3511 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3510}, {Kind: Step, Target: 3513}}},                             // 3512 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3518}}},                                                         // 3513 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3515, Set: 32}}},                                              // 3514 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3516, Set: 320}}},                                             // 3515 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3517, Set: 135}}},                                             // 3516 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3519, Set: 321}}},                                             // 3517 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3514}, {Kind: Step, Target: 3519}}},                             // 3518 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3524}}},                                                         // 3519 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3521, Set: 32}}},                                              // 3520 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3522, Set: 322}}},                                             // 3521 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3523, Set: 284}}},                                             // 3522 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3525, Set: 288}}},                                             // 3523 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3520}, {Kind: Step, Target: 3525}}},                             // 3524 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                          // 3525 createWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3527, Set: 321}}},                                             // 3526 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3528, Set: 102}}},                                             // 3527 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3529, Set: 103}}},                                             // 3528 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3530, Callee: 370}}},                                            // 3529 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3534, Set: 135}}},                                             // 3530 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3532, Set: 37}}},                                              // 3531 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3533, Set: 4}}},                                               // 3532 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3535, Callee: 377}}},                                            // 3533 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3531}, {Kind: Step, Target: 3535}}},                             // 3534 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3536}}},                                                         // 3535 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3553, Set: 38}}},                                              // 3536 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3554, Set: 266}}},                                             // 3537 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3539, Set: 271}}},                                             // 3538 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3554, Set: 323}}},                                             // 3539 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3541, Set: 127}}},                                             // 3540 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3542, Set: 324}}},                                             // 3541 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3543, Set: 260}}},                                             // 3542 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3548, Callee: 251}}},                                            // 3543 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3545, Set: 41}}},                                              // 3544 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3547, Callee: 251}}},                                            // 3545 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3544}}},                                                         // 3546 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3550}}},                                                         // 3547 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3546}, {Kind: Step, Target: 3549}}},                             // 3548 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3551}}},                                                         // 3549 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3548}}},                                                         // 3550 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3552, Set: 261}}},                                             // 3551 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3554}}},                                                         // 3552 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3537}, {Kind: Step, Target: 3538}, {Kind: Step, Target: 3540}}}, // 3553 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                          // 3554 resetWasm
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3556, Callee: 349}}},                                            // 3555 branchValue
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3557, Set: 194}}},                                             // 3556 branchValue
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3558, Callee: 252}}},                                            // 3557 branchValue
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                          // 3558 branchValue
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3560, Set: 325}}},                                             // 3559 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3563, Callee: 253}}},                                            // 3560 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3563, Callee: 165}}},                                            // 3561 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3559}, {Kind: Step, Target: 3561}}},                             // 3562 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                          // 3563 signedLiteral
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3565, Set: 23}}},                                              // 3564 number
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                          // 3565 number
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3567, Set: 181}}},                                             // 3566 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3568, Callee: 346}}},                                            // 3567 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3569, Set: 72}}},                                              // 3568 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3570, Set: 134}}},                                             // 3569 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3571, Set: 135}}},                                             // 3570 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3572, Callee: 361}}},                                            // 3571 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3573, Set: 277}}},                                             // 3572 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3575, Callee: 160}}},                                            // 3573 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3576, Callee: 179}}},                                            // 3574 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3574}, {Kind: Step, Target: 3576}}},                             // 3575 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3578}}},                                                         // 3576 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3579, Callee: 204}}},                                            // 3577 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3577}}},                                                         // 3578 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3580}}},                                                         // 3579 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3578}, {Kind: Step, Target: 3581}}},                             // 3580 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                          // 3581 createGenerator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3583, Set: 181}}},                                             // 3582 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3584, Callee: 371}}},                                            // 3583 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3589, Callee: 256}}},                                            // 3584 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3586, Set: 41}}},                                              // 3585 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3588, Callee: 256}}},                                            // 3586 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3585}}},                                                         // 3587 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3591}}},                                                         // 3588 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3587}, {Kind: Step, Target: 3590}}},                             // 3589 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                          // 3590 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3589}}},                                                         // 3591 alterGenerator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3593, Set: 16}}},                                              // 3592 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3594, Set: 134}}},                                             // 3593 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3595, Set: 135}}},                                             // 3594 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3609, Callee: 361}}},                                            // 3595 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3597, Set: 16}}},                                              // 3596 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3598, Set: 277}}},                                             // 3597 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3609, Callee: 160}}},                                            // 3598 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3600, Set: 16}}},                                              // 3599 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3609, Callee: 179}}},                                            // 3600 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3602, Set: 290}}},                                             // 3601 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3603, Set: 291}}},                                             // 3602 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3609, Callee: 209}}},                                            // 3603 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3605, Set: 52}}},                                              // 3604 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3606, Set: 291}}},                                             // 3605 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3607, Set: 28}}},                                              // 3606 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3609, Callee: 361}}},                                            // 3607 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3592}, {Kind: Step, Target: 3596}, {Kind: Step, Target: 3599}, {Kind: Step, Target: 3601}, {Kind: Step, Target: 3604}}}, // 3608 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                          // 3609 generatorOperation
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3612, Callee: 296}}},                                            // 3610 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3610}, {Kind: Step, Target: 3612}}},                             // 3611 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3613}}},                                                         // 3612 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3614, Set: 173}}},                                             // 3613 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3615, Callee: 346}}},                                            // 3614 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3616, Set: 30}}},                                              // 3615 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3618, Callee: 260}}},                                            // 3616 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3619, Callee: 265}}},                                            // 3617 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3617}, {Kind: Step, Target: 3619}}},                             // 3618 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3621}}},                                                         // 3619 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3622, Callee: 177}}},                                            // 3620 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3620}, {Kind: Step, Target: 3622}}},                             // 3621 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3624}}},                                                         // 3622 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3625, Callee: 201}}},                                            // 3623 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3623}}},                                                         // 3624 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3626}}},                                                         // 3625 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3624}, {Kind: Step, Target: 3627}}},                             // 3626 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3629}}},                                                         // 3627 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3630, Callee: 258}}},                                            // 3628 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3628}, {Kind: Step, Target: 3630}}},                             // 3629 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                          // 3630 createIngestor
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3632, Set: 32}}},                                              // 3631 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3633, Set: 287}}},                                             // 3632 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3637, Set: 284}}},                                             // 3633 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3638, Set: 285}}},                                             // 3634 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3638, Set: 286}}},                                             // 3635 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3638, Callee: 259}}},                                            // 3636 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3634}, {Kind: Step, Target: 3635}, {Kind: Step, Target: 3636}}}, // 3637 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                          // 3638 ingestError
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3640, Set: 123}}},                                             // 3639 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3641, Set: 28}}},                                              // 3640 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3651, Callee: 361}}},                                            // 3641 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3643, Set: 16}}},                                              // 3642 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3648, Callee: 197}}},                                            // 3643 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3645, Set: 41}}},                                              // 3644 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3647, Callee: 197}}},                                            // 3645 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3644}}},                                                         // 3646 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3650}}},                                                         // 3647 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3646}, {Kind: Step, Target: 3649}}},                             // 3648 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3652}}},                                                         // 3649 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3648}}},                                                         // 3650 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3642}, {Kind: Step, Target: 3652}}},                             // 3651 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                          // 3652 generalRoute
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3656, Callee: 266}}},                                            // 3653 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3656, Callee: 272}}},                                            // 3654 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3653}, {Kind: Step, Target: 3654}}},                             // 3655 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3658}}},                                                         // 3656 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3659, Callee: 294}}},                                            // 3657 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3657}, {Kind: Step, Target: 3659}}},                             // 3658 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3660}}},                                                         // 3659 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3661, Callee: 261}}},                                            // 3660 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3667}}},                                                         // 3661 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3664, Callee: 284}}},                                            // 3662 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3665, Callee: 294}}},                                            // 3663 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3663}, {Kind: Step, Target: 3665}}},                             // 3664 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3667}}},                                                         // 3665 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3655}, {Kind: Step, Target: 3662}}},                             // 3666 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                          // 3667 ingestOrigin
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3704, Set: 326}}},                                             // 3668 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3670, Set: 72}}},                                              // 3669 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3705, Callee: 354}}},                                            // 3670 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3673, Set: 67}}},                                              // 3671 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3674, Set: 327}}},                                             // 3672 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3672}, {Kind: Step, Target: 3674}}},                             // 3673 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3675}}},                                                         // 3674 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3676, Set: 40}}},                                              // 3675 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3681, Callee: 262}}},                                            // 3676 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3678, Set: 41}}},                                              // 3677 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3680, Callee: 262}}},                                            // 3678 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3677}}},                                                         // 3679 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3683}}},                                                         // 3680 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3679}, {Kind: Step, Target: 3682}}},                             // 3681 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3685}}},                                                         // 3682 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3681}}},                                                         // 3683 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3686, Set: 41}}},                                              // 3684 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3684}, {Kind: Step, Target: 3686}}},                             // 3685 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3687}}},                                                         // 3686 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3688, Set: 42}}},                                              // 3687 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3705}}},                                                         // 3688 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3690, Callee: 57}}},                                             // 3689 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3691, Set: 40}}},                                              // 3690 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3696, Callee: 263}}},                                            // 3691 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3693, Set: 41}}},                                              // 3692 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3695, Callee: 263}}},                                            // 3693 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3692}}},                                                         // 3694 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3698}}},                                                         // 3695 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3694}, {Kind: Step, Target: 3697}}},                             // 3696 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3700}}},                                                         // 3697 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3696}}},                                                         // 3698 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3701, Set: 41}}},                                              // 3699 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3699}, {Kind: Step, Target: 3701}}},                             // 3700 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3702}}},                                                         // 3701 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3703, Set: 42}}},                                              // 3702 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3705}}},                                                         // 3703 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3669}, {Kind: Step, Target: 3671}, {Kind: Step, Target: 3689}}}, // 3704 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                          // 3705 decoding
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3707, Callee: 348}}},                                            // 3706 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3711, Callee: 32}}},                                             // 3707 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3710, Callee: 264}}},                                            // 3708 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3708}}},                                                         // 3709 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3713}}},                                                         // 3710 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3709}, {Kind: Step, Target: 3712}}},                             // 3711 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3721}}},                                                         // 3712 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3711}}},                                                         // 3713 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3718, Callee: 40}}},                                             // 3714 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3717, Callee: 264}}},                                            // 3715 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3715}}},                                                         // 3716 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3720}}},                                                         // 3717 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3716}, {Kind: Step, Target: 3719}}},                             // 3718 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3722}}},                                                         // 3719 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3718}}},                                                         // 3720 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3714}, {Kind: Step, Target: 3722}}},                             // 3721 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                          // 3722 placedField
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3724, Callee: 348}}},                                            // 3723 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3728, Callee: 32}}},                                             // 3724 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3727, Callee: 264}}},                                            // 3725 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3725}}},                                                         // 3726 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3730}}},                                                         // 3727 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3726}, {Kind: Step, Target: 3729}}},                             // 3728 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                          // 3729 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3728}}},                                                         // 3730 decodedField
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3736, Set: 43}}},                                              // 3731 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3736, Set: 44}}},                                              // 3732 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3734, Set: 88}}},                                              // 3733 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3736, Callee: 64}}},                                             // 3734 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3731}, {Kind: Step, Target: 3732}, {Kind: Step, Target: 3733}}}, // 3735 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                          // 3736 fieldOption
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3741, Set: 138}}},                                             // 3737 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3742, Set: 19}}},                                              // 3738 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3740, Set: 18}}},                                              // 3739 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3742, Callee: 349}}},                                            // 3740 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3738}, {Kind: Step, Target: 3739}}},                             // 3741 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                          // 3742 timestamp
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 267}}},                                            // 3743 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 270}}},                                            // 3744 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 271}}},                                            // 3745 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 274}}},                                            // 3746 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 275}}},                                            // 3747 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 276}}},                                            // 3748 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 277}}},                                            // 3749 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 278}}},                                            // 3750 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 279}}},                                            // 3751 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 280}}},                                            // 3752 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 281}}},                                            // 3753 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 282}}},                                            // 3754 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 283}}},                                            // 3755 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3743}, {Kind: Step, Target: 3744}, {Kind: Step, Target: 3745}, {Kind: Step, Target: 3746}, {Kind: Step, Target: 3747}, {Kind: Step, Target: 3748}, {Kind: Step, Target: 3749}, {Kind: Step, Target: 3750}, {Kind: Step, Target: 3751}, {Kind: Step, Target: 3752}, {Kind: Step, Target: 3753}, {Kind: Step, Target: 3754}, {Kind: Step, Target: 3755}}}, // 3756 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                                                      // 3757 ingestSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3759, Set: 139}}},                                                                         // 3758 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3760, Callee: 356}}},                                                                        // 3759 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3761, Set: 328}}},                                                                         // 3760 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3762, Callee: 164}}},                                                                        // 3761 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3763, Set: 298}}},                                                                         // 3762 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3764, Set: 137}}},                                                                         // 3763 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3766, Callee: 269}}},                                                                        // 3764 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3767, Callee: 286}}},                                                                        // 3765 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3765}, {Kind: Step, Target: 3767}}},                                                         // 3766 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3769}}},                                                                                     // 3767 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3770, Callee: 268}}},                                                                        // 3768 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3768}, {Kind: Step, Target: 3770}}},                                                         // 3769 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3773}}},                                                                                     // 3770 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3772, Set: 60}}},                                                                          // 3771 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3774, Callee: 287}}},                                                                        // 3772 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3771}, {Kind: Step, Target: 3774}}},                                                         // 3773 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                                                      // 3774 kafkaSource
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3776, Set: 32}}},                                                                          // 3775 tombstoneRule
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3777, Set: 329}}},                                                                         // 3776 tombstoneRule
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3778, Set: 330}}},                                                                         // 3777 tombstoneRule
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                                                      // 3778 tombstoneRule
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3780, Set: 331}}},                                                                         // 3779 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3781, Set: 300}}},                                                                         // 3780 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3784, Callee: 164}}},                                                                        // 3781 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3784, Set: 4}}},                                                                           // 3782 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3779}, {Kind: Step, Target: 3782}}},                                                         // 3783 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                                                      // 3784 kafkaOffset
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3786, Set: 140}}},                                                                         // 3785 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3787, Callee: 356}}},                                                                        // 3786 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3788, Set: 332}}},                                                                         // 3787 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3789, Callee: 164}}},                                                                        // 3788 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3790, Set: 333}}},                                                                         // 3789 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3791, Set: 300}}},                                                                         // 3790 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3793, Callee: 164}}},                                                                        // 3791 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3794, Callee: 286}}},                                                                        // 3792 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3792}, {Kind: Step, Target: 3794}}},                                                         // 3793 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3797}}},                                                                                     // 3794 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3796, Set: 60}}},                                                                          // 3795 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3798, Callee: 293}}},                                                                        // 3796 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3795}, {Kind: Step, Target: 3798}}},                                                         // 3797 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                                                      // 3798 natsSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3800, Set: 108}}},                                                                         // 3799 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3803, Callee: 358}}},                                                                        // 3800 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3802, Set: 60}}},                                                                          // 3801 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3804, Callee: 273}}},                                                                        // 3802 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3801}, {Kind: Step, Target: 3804}}},                                                         // 3803 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                                                      // 3804 endpointSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3806, Set: 108}}},                                                                         // 3805 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3809, Callee: 76}}},                                                                         // 3806 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3808, Set: 32}}},                                                                          // 3807 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3810, Callee: 357}}},                                                                        // 3808 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3807}, {Kind: Step, Target: 3810}}},                                                         // 3809 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3812}}},                                                                                     // 3810 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3813, Callee: 73}}},                                                                         // 3811 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3811}, {Kind: Step, Target: 3813}}},                                                         // 3812 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3816}}},                                                                                     // 3813 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3815, Set: 60}}},                                                                          // 3814 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3817, Callee: 273}}},                                                                        // 3815 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3814}, {Kind: Step, Target: 3817}}},                                                         // 3816 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                                                      // 3817 pathSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3827, Callee: 293}}},                                                                        // 3818 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3821, Set: 281}}},                                                                         // 3819 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3822, Callee: 195}}},                                                                        // 3820 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3820}, {Kind: Step, Target: 3822}}},                                                         // 3821 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3824}}},                                                                                     // 3822 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3825, Callee: 193}}},                                                                        // 3823 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3823}, {Kind: Step, Target: 3825}}},                                                         // 3824 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3827}}},                                                                                     // 3825 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3818}, {Kind: Step, Target: 3819}}},                                                         // 3826 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                                                      // 3827 endpointMode
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3829, Set: 109}}},                                                                         // 3828 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3830, Callee: 356}}},                                                                        // 3829 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3831, Set: 334}}},                                                                         // 3830 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3832, Callee: 160}}},                                                                        // 3831 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                                                      // 3832 httpSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3834, Set: 143}}},                                                                         // 3833 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 356}}},                                                                        // 3834 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3836, Set: 335}}},                                                                         // 3835 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3837, Set: 20}}},                                                                          // 3836 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3838, Set: 334}}},                                                                         // 3837 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3839, Callee: 160}}},                                                                        // 3838 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                                                      // 3839 prometheusSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3841, Set: 141}}},                                                                         // 3840 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3842, Callee: 356}}},                                                                        // 3841 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3843, Set: 328}}},                                                                         // 3842 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3844, Callee: 164}}},                                                                        // 3843 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3845, Set: 168}}},                                                                         // 3844 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3847, Callee: 164}}},                                                                        // 3845 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3848, Callee: 286}}},                                                                        // 3846 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3846}, {Kind: Step, Target: 3848}}},                                                         // 3847 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3851}}},                                                                                     // 3848 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3850, Set: 60}}},                                                                          // 3849 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3852, Callee: 287}}},                                                                        // 3850 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3849}, {Kind: Step, Target: 3852}}},                                                         // 3851 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                                                      // 3852 pulsarSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3854, Set: 144}}},                                                                         // 3853 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3855, Callee: 356}}},                                                                        // 3854 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3856, Set: 333}}},                                                                         // 3855 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3858, Callee: 164}}},                                                                        // 3856 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3859, Callee: 286}}},                                                                        // 3857 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3857}, {Kind: Step, Target: 3859}}},                                                         // 3858 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3862}}},                                                                                     // 3859 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3861, Set: 60}}},                                                                          // 3860 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3863, Callee: 291}}},                                                                        // 3861 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3860}, {Kind: Step, Target: 3863}}},                                                         // 3862 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                                                      // 3863 rabbitmqSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3865, Set: 148}}},                                                                         // 3864 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3866, Callee: 356}}},                                                                        // 3865 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3867, Set: 333}}},                                                                         // 3866 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 164}}},                                                                        // 3867 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3870, Callee: 286}}},                                                                        // 3868 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3868}, {Kind: Step, Target: 3870}}},                                                         // 3869 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3873}}},                                                                                     // 3870 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3872, Set: 60}}},                                                                          // 3871 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3874, Callee: 291}}},                                                                        // 3872 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3871}, {Kind: Step, Target: 3874}}},                                                         // 3873 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                                                      // 3874 sqsSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3876, Set: 145}}},                                                                         // 3875 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3877, Set: 336}}},                                                                         // 3876 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3878, Callee: 356}}},                                                                        // 3877 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3879, Set: 337}}},                                                                         // 3878 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3882, Callee: 164}}},                                                                        // 3879 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3881, Set: 60}}},                                                                          // 3880 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3883, Callee: 293}}},                                                                        // 3881 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3880}, {Kind: Step, Target: 3883}}},                                                         // 3882 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                                                      // 3883 redisSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3885, Set: 146}}},                                                                         // 3884 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3886, Callee: 356}}},                                                                        // 3885 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3887, Set: 328}}},                                                                         // 3886 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3889, Callee: 164}}},                                                                        // 3887 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3890, Callee: 286}}},                                                                        // 3888 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3888}, {Kind: Step, Target: 3890}}},                                                         // 3889 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3911}}},                                                                                     // 3890 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3892, Set: 338}}},                                                                         // 3891 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3894, Set: 339}}},                                                                         // 3892 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3891}, {Kind: Step, Target: 3894}}},                                                         // 3893 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3897}}},                                                                                     // 3894 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3896, Set: 340}}},                                                                         // 3895 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3898, Callee: 159}}},                                                                        // 3896 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3895}, {Kind: Step, Target: 3898}}},                                                         // 3897 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3901}}},                                                                                     // 3898 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3900, Set: 60}}},                                                                          // 3899 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3902, Callee: 288}}},                                                                        // 3900 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3899}, {Kind: Step, Target: 3902}}},                                                         // 3901 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3912}}},                                                                                     // 3902 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3904, Set: 338}}},                                                                         // 3903 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3907, Set: 341}}},                                                                         // 3904 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3906, Set: 340}}},                                                                         // 3905 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3908, Callee: 159}}},                                                                        // 3906 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3905}, {Kind: Step, Target: 3908}}},                                                         // 3907 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3909}}},                                                                                     // 3908 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3910, Set: 60}}},                                                                          // 3909 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3912, Callee: 288}}},                                                                        // 3910 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3893}, {Kind: Step, Target: 3903}}},                                                         // 3911 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                                                      // 3912 mqttSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3914, Set: 147}}},                                                                         // 3913 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3917, Callee: 356}}},                                                                        // 3914 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3916, Set: 60}}},                                                                          // 3915 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3918, Callee: 293}}},                                                                        // 3916 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3915}, {Kind: Step, Target: 3918}}},                                                         // 3917 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                                                      // 3918 zeromqSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3920, Set: 110}}},                                                                         // 3919 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3923, Callee: 356}}},                                                                        // 3920 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3922, Set: 60}}},                                                                          // 3921 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3924, Callee: 293}}},                                                                        // 3922 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3921}, {Kind: Step, Target: 3924}}},                                                         // 3923 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                                                      // 3924 websocketsSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3926, Set: 74}}},                                                                          // 3925 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3929, Callee: 356}}},                                                                        // 3926 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3928, Set: 60}}},                                                                          // 3927 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3930, Callee: 293}}},                                                                        // 3928 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3927}, {Kind: Step, Target: 3930}}},                                                         // 3929 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                                                      // 3930 syslogSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3932, Set: 106}}},                                                                         // 3931 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3933, Set: 39}}},                                                                          // 3932 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3935, Callee: 350}}},                                                                        // 3933 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3936, Callee: 285}}},                                                                        // 3934 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3934}, {Kind: Step, Target: 3936}}},                                                         // 3935 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3939}}},                                                                                     // 3936 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3938, Set: 60}}},                                                                          // 3937 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3940, Callee: 317}}},                                                                        // 3938 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3937}, {Kind: Step, Target: 3940}}},                                                         // 3939 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                                                      // 3940 clientSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3942, Set: 10}}},                                                                          // 3941 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3943, Set: 25}}},                                                                          // 3942 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3948, Callee: 378}}},                                                                        // 3943 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3945, Set: 41}}},                                                                          // 3944 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3947, Callee: 378}}},                                                                        // 3945 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3944}}},                                                                                     // 3946 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3950}}},                                                                                     // 3947 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3946}, {Kind: Step, Target: 3949}}},                                                         // 3948 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                                                      // 3949 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3948}}},                                                                                     // 3950 requiredUsers
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3952, Set: 129}}},                                                                         // 3951 instances
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3953, Callee: 158}}},                                                                        // 3952 instances
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                                                      // 3953 instances
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3958, Callee: 289}}},                                                                        // 3954 logMode
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3958, Callee: 291}}},                                                                        // 3955 logMode
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3958, Callee: 292}}},                                                                        // 3956 logMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3954}, {Kind: Step, Target: 3955}, {Kind: Step, Target: 3956}}},                             // 3957 logMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                                                      // 3958 logMode
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3962, Callee: 287}}},                                                                        // 3959 mqttMode
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3962, Callee: 293}}},                                                                        // 3960 mqttMode
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3959}, {Kind: Step, Target: 3960}}},                                                         // 3961 mqttMode
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                                                      // 3962 mqttMode
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3965, Set: 281}}},                                                                         // 3963 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3966, Callee: 195}}},                                                                        // 3964 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3964}, {Kind: Step, Target: 3966}}},                                                         // 3965 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3968}}},                                                                                     // 3966 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3969, Callee: 290}}},                                                                        // 3967 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3967}, {Kind: Step, Target: 3969}}},                                                         // 3968 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3971}}},                                                                                     // 3969 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3972, Callee: 193}}},                                                                        // 3970 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3970}, {Kind: Step, Target: 3972}}},                                                         // 3971 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3974}}},                                                                                     // 3972 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3975, Callee: 192}}},                                                                        // 3973 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3973}, {Kind: Step, Target: 3975}}},                                                         // 3974 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                                                      // 3975 ackParallel
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3977, Set: 170}}},                                                                         // 3976 batchTimeout
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3978, Set: 118}}},                                                                         // 3977 batchTimeout
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3979, Callee: 160}}},                                                                        // 3978 batchTimeout
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                                                      // 3979 batchTimeout
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3981, Set: 281}}},                                                                         // 3980 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3983, Set: 282}}},                                                                         // 3981 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3984, Callee: 193}}},                                                                        // 3982 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3982}, {Kind: Step, Target: 3984}}},                                                         // 3983 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3986}}},                                                                                     // 3984 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3987, Callee: 192}}},                                                                        // 3985 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3985}, {Kind: Step, Target: 3987}}},                                                         // 3986 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                                                      // 3987 ackSequential
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3989, Set: 342}}},                                                                         // 3988 noAckParallel
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3990, Set: 283}}},                                                                         // 3989 noAckParallel
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 3990 noAckParallel
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3992, Set: 342}}},                                                                         // 3991 noAckSequential
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3993, Set: 282}}},                                                                         // 3992 noAckSequential
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 3993 noAckSequential
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3995, Set: 32}}},                                                                          // 3994 quiesce
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3996, Set: 343}}},                                                                         // 3995 quiesce
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3997, Callee: 295}}},                                                                        // 3996 quiesce
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 3997 quiesce
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4015, Set: 344}}},                                                                         // 3998 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4000, Set: 345}}},                                                                         // 3999 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4001, Set: 85}}},                                                                          // 4000 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4002, Set: 263}}},                                                                         // 4001 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4007, Callee: 162}}},                                                                        // 4002 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4004, Set: 32}}},                                                                          // 4003 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4005, Set: 346}}},                                                                         // 4004 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4006, Set: 52}}},                                                                          // 4005 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4008, Set: 347}}},                                                                         // 4006 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4003}, {Kind: Step, Target: 4008}}},                                                         // 4007 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4015}}},                                                                                     // 4008 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4015, Set: 52}}},                                                                          // 4009 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4011, Set: 348}}},                                                                         // 4010 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4012, Set: 279}}},                                                                         // 4011 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4013, Set: 349}}},                                                                         // 4012 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4015, Callee: 160}}},                                                                        // 4013 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3998}, {Kind: Step, Target: 3999}, {Kind: Step, Target: 4009}, {Kind: Step, Target: 4010}}}, // 4014 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 4015 quiesceMode
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4017, Set: 350}}},                                                                         // 4016 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4036, Set: 328}}},                                                                         // 4017 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4019, Set: 351}}},                                                                         // 4018 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4036, Set: 333}}},                                                                         // 4019 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4021, Set: 145}}},                                                                         // 4020 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4036, Set: 337}}},                                                                         // 4021 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4023, Set: 140}}},                                                                         // 4022 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4036, Set: 332}}},                                                                         // 4023 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4025, Set: 143}}},                                                                         // 4024 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4036, Set: 335}}},                                                                         // 4025 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4027, Set: 147}}},                                                                         // 4026 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4036, Set: 352}}},                                                                         // 4027 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4029, Set: 109}}},                                                                         // 4028 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4036, Set: 353}}},                                                                         // 4029 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4031, Set: 110}}},                                                                         // 4030 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4036, Set: 354}}},                                                                         // 4031 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4033, Set: 74}}},                                                                          // 4032 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4036, Set: 355}}},                                                                         // 4033 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4036, Set: 106}}},                                                                         // 4034 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4016}, {Kind: Step, Target: 4018}, {Kind: Step, Target: 4020}, {Kind: Step, Target: 4022}, {Kind: Step, Target: 4024}, {Kind: Step, Target: 4026}, {Kind: Step, Target: 4028}, {Kind: Step, Target: 4030}, {Kind: Step, Target: 4032}, {Kind: Step, Target: 4034}}}, // 4035 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                          // 4036 ingestorEntity
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4039, Callee: 296}}},                                            // 4037 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4037}, {Kind: Step, Target: 4039}}},                             // 4038 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4040}}},                                                         // 4039 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4041, Set: 173}}},                                             // 4040 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4042, Callee: 362}}},                                            // 4041 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4047, Callee: 298}}},                                            // 4042 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4044, Set: 41}}},                                              // 4043 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4046, Callee: 298}}},                                            // 4044 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4043}}},                                                         // 4045 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4049}}},                                                         // 4046 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4045}, {Kind: Step, Target: 4048}}},                             // 4047 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                          // 4048 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4047}}},                                                         // 4049 alterIngestor
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4051, Set: 16}}},                                              // 4050 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4054, Set: 30}}},                                              // 4051 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4055, Callee: 266}}},                                            // 4052 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4055, Callee: 284}}},                                            // 4053 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4052}, {Kind: Step, Target: 4053}}},                             // 4054 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4089}}},                                                         // 4055 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4057, Set: 16}}},                                              // 4056 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4058, Set: 326}}},                                             // 4057 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4059, Set: 72}}},                                              // 4058 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4089, Callee: 354}}},                                            // 4059 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4061, Set: 16}}},                                              // 4060 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4089, Callee: 265}}},                                            // 4061 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4063, Set: 52}}},                                              // 4062 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4089, Set: 138}}},                                             // 4063 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4065, Set: 16}}},                                              // 4064 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4066, Set: 264}}},                                             // 4065 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4089, Callee: 178}}},                                            // 4066 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4068, Set: 52}}},                                              // 4067 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4069, Set: 264}}},                                             // 4068 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4089, Set: 193}}},                                             // 4069 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4071, Set: 290}}},                                             // 4070 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4072, Set: 291}}},                                             // 4071 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4089, Callee: 208}}},                                            // 4072 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4074, Set: 52}}},                                              // 4073 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4075, Set: 291}}},                                             // 4074 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4076, Set: 28}}},                                              // 4075 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4089, Callee: 361}}},                                            // 4076 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4078, Set: 16}}},                                              // 4077 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4079, Set: 287}}},                                             // 4078 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4083, Set: 284}}},                                             // 4079 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4084, Set: 285}}},                                             // 4080 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4084, Set: 286}}},                                             // 4081 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4084, Callee: 259}}},                                            // 4082 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4080}, {Kind: Step, Target: 4081}, {Kind: Step, Target: 4082}}}, // 4083 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4089}}},                                                         // 4084 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4086, Set: 16}}},                                              // 4085 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4087, Set: 343}}},                                             // 4086 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4089, Callee: 295}}},                                            // 4087 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4050}, {Kind: Step, Target: 4056}, {Kind: Step, Target: 4060}, {Kind: Step, Target: 4062}, {Kind: Step, Target: 4064}, {Kind: Step, Target: 4067}, {Kind: Step, Target: 4070}, {Kind: Step, Target: 4073}, {Kind: Step, Target: 4077}, {Kind: Step, Target: 4085}}}, // 4088 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 4089 ingestorOperation
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4091, Set: 177}}},                                                                         // 4090 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4092, Callee: 346}}},                                                                        // 4091 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4093, Set: 30}}},                                                                          // 4092 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4097, Callee: 174}}},                                                                        // 4093 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4096, Callee: 180}}},                                                                        // 4094 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4094}}},                                                                                     // 4095 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4099}}},                                                                                     // 4096 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4095}, {Kind: Step, Target: 4098}}},                                                         // 4097 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4100}}},                                                                                     // 4098 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4097}}},                                                                                     // 4099 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4101, Set: 28}}},                                                                          // 4100 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4103, Callee: 300}}},                                                                        // 4101 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4104, Callee: 191}}},                                                                        // 4102 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4102}, {Kind: Step, Target: 4104}}},                                                         // 4103 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4106}}},                                                                                     // 4104 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4107, Callee: 196}}},                                                                        // 4105 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4105}, {Kind: Step, Target: 4107}}},                                                         // 4106 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4109}}},                                                                                     // 4107 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4110, Callee: 198}}},                                                                        // 4108 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4108}, {Kind: Step, Target: 4110}}},                                                         // 4109 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 4110 createEmitter
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4112, Callee: 302}}},                                                                        // 4111 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4113, Callee: 301}}},                                                                        // 4112 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4114, Callee: 183}}},                                                                        // 4113 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4138}}},                                                                                     // 4114 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4118, Callee: 321}}},                                                                        // 4115 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4117, Set: 60}}},                                                                          // 4116 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 335}}},                                                                        // 4117 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4116}, {Kind: Step, Target: 4119}}},                                                         // 4118 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4121}}},                                                                                     // 4119 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4122, Callee: 178}}},                                                                        // 4120 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4120}, {Kind: Step, Target: 4122}}},                                                         // 4121 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4138}}},                                                                                     // 4122 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4127, Callee: 333}}},                                                                        // 4123 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4128, Callee: 301}}},                                                                        // 4124 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4126, Set: 77}}},                                                                          // 4125 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4128, Set: 356}}},                                                                         // 4126 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4124}, {Kind: Step, Target: 4125}}},                                                         // 4127 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4129}}},                                                                                     // 4128 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4131, Callee: 183}}},                                                                        // 4129 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4132, Callee: 337}}},                                                                        // 4130 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4130}, {Kind: Step, Target: 4132}}},                                                         // 4131 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4138}}},                                                                                     // 4132 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4134, Callee: 336}}},                                                                        // 4133 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4135, Callee: 183}}},                                                                        // 4134 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4136, Callee: 337}}},                                                                        // 4135 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4138}}},                                                                                     // 4136 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4111}, {Kind: Step, Target: 4115}, {Kind: Step, Target: 4123}, {Kind: Step, Target: 4133}}}, // 4137 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 4138 emitTarget
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4147, Set: 87}}},                                                                          // 4139 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4141, Set: 72}}},                                                                          // 4140 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4148, Callee: 354}}},                                                                        // 4141 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4145, Set: 67}}},                                                                          // 4142 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4144, Set: 63}}},                                                                          // 4143 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 349}}},                                                                        // 4144 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4143}, {Kind: Step, Target: 4146}}},                                                         // 4145 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4148}}},                                                                                     // 4146 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4140}, {Kind: Step, Target: 4142}}},                                                         // 4147 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                                                      // 4148 emitEncoding
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 303}}},                                                                        // 4149 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 304}}},                                                                        // 4150 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 305}}},                                                                        // 4151 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 306}}},                                                                        // 4152 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 307}}},                                                                        // 4153 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 308}}},                                                                        // 4154 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 309}}},                                                                        // 4155 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 310}}},                                                                        // 4156 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 314}}},                                                                        // 4157 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 315}}},                                                                        // 4158 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4149}, {Kind: Step, Target: 4150}, {Kind: Step, Target: 4151}, {Kind: Step, Target: 4152}, {Kind: Step, Target: 4153}, {Kind: Step, Target: 4154}, {Kind: Step, Target: 4155}, {Kind: Step, Target: 4156}, {Kind: Step, Target: 4157}, {Kind: Step, Target: 4158}}}, // 4159 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                          // 4160 codecSink
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4162, Set: 139}}},                                             // 4161 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4163, Callee: 356}}},                                            // 4162 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4164, Set: 328}}},                                             // 4163 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4167, Callee: 164}}},                                            // 4164 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4166, Set: 60}}},                                              // 4165 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4168, Callee: 318}}},                                            // 4166 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4165}, {Kind: Step, Target: 4168}}},                             // 4167 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                          // 4168 kafkaSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4170, Set: 140}}},                                             // 4169 natsSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4171, Callee: 356}}},                                            // 4170 natsSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4172, Set: 332}}},                                             // 4171 natsSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4173, Callee: 164}}},                                            // 4172 natsSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 60}}},                                              // 4173 natsSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4175, Callee: 320}}},                                            // 4174 natsSink
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                          // 4175 natsSink
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4177, Set: 141}}},                                             // 4176 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4178, Callee: 356}}},                                            // 4177 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4179, Set: 328}}},                                             // 4178 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4182, Callee: 164}}},                                            // 4179 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4181, Set: 60}}},                                              // 4180 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4183, Callee: 318}}},                                            // 4181 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4180}, {Kind: Step, Target: 4183}}},                             // 4182 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                          // 4183 pulsarSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4185, Set: 144}}},                                             // 4184 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4186, Callee: 356}}},                                            // 4185 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4187, Set: 333}}},                                             // 4186 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4190, Callee: 164}}},                                            // 4187 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4189, Set: 60}}},                                              // 4188 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4191, Callee: 318}}},                                            // 4189 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4188}, {Kind: Step, Target: 4191}}},                             // 4190 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                          // 4191 rabbitmqSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4193, Set: 145}}},                                             // 4192 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4194, Set: 336}}},                                             // 4193 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4195, Callee: 356}}},                                            // 4194 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4196, Set: 337}}},                                             // 4195 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4199, Callee: 164}}},                                            // 4196 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4198, Set: 60}}},                                              // 4197 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4200, Callee: 316}}},                                            // 4198 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4197}, {Kind: Step, Target: 4200}}},                             // 4199 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                          // 4200 redisSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4202, Set: 146}}},                                             // 4201 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4203, Callee: 356}}},                                            // 4202 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4204, Set: 328}}},                                             // 4203 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4207, Callee: 164}}},                                            // 4204 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4206, Set: 60}}},                                              // 4205 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4208, Callee: 319}}},                                            // 4206 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4205}, {Kind: Step, Target: 4208}}},                             // 4207 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                          // 4208 mqttSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4210, Set: 147}}},                                             // 4209 zeromqSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4213, Callee: 356}}},                                            // 4210 zeromqSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4212, Set: 60}}},                                              // 4211 zeromqSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4214, Callee: 316}}},                                            // 4212 zeromqSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4211}, {Kind: Step, Target: 4214}}},                             // 4213 zeromqSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                          // 4214 zeromqSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4216, Set: 148}}},                                             // 4215 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4217, Callee: 356}}},                                            // 4216 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4218, Set: 333}}},                                             // 4217 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4220, Callee: 313}}},                                            // 4218 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4221, Callee: 311}}},                                            // 4219 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4219}, {Kind: Step, Target: 4221}}},                             // 4220 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4222}}},                                                         // 4221 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4223, Set: 60}}},                                              // 4222 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4224, Callee: 312}}},                                            // 4223 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                          // 4224 sqsSink
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4226, Set: 357}}},                                             // 4225 fifoGroup
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4230, Set: 300}}},                                             // 4226 fifoGroup
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4228, Set: 30}}},                                              // 4227 fifoGroup
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4231, Set: 127}}},                                             // 4228 fifoGroup
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4231, Callee: 134}}},                                            // 4229 fifoGroup
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4227}, {Kind: Step, Target: 4229}}},                             // 4230 fifoGroup
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                          // 4231 fifoGroup
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4234, Set: 358}}},                                             // 4232 sqsSinkMode
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4235, Callee: 192}}},                                            // 4233 sqsSinkMode
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4233}, {Kind: Step, Target: 4235}}},                             // 4234 sqsSinkMode
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                          // 4235 sqsSinkMode
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4241, Callee: 170}}},                                            // 4236 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4238, Set: 258}}},                                             // 4237 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4240, Callee: 170}}},                                            // 4238 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4237}}},                                                         // 4239 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4243}}},                                                         // 4240 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4239}, {Kind: Step, Target: 4242}}},                             // 4241 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4246}}},                                                         // 4242 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4241}}},                                                         // 4243 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4245, Set: 247}}},                                             // 4244 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4247, Set: 357}}},                                             // 4245 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4244}, {Kind: Step, Target: 4247}}},                             // 4246 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4250}}},                                                         // 4247 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4250, Set: 20}}},                                              // 4248 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4236}, {Kind: Step, Target: 4248}}},                             // 4249 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                          // 4250 sqsQueue
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4252, Set: 142}}},                                             // 4251 sentrySink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4255, Callee: 356}}},                                            // 4252 sentrySink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4254, Set: 60}}},                                              // 4253 sentrySink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4256, Callee: 335}}},                                            // 4254 sentrySink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4253}, {Kind: Step, Target: 4256}}},                             // 4255 sentrySink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                          // 4256 sentrySink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4258, Set: 74}}},                                              // 4257 syslogSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4261, Callee: 356}}},                                            // 4258 syslogSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4260, Set: 60}}},                                              // 4259 syslogSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4262, Callee: 316}}},                                            // 4260 syslogSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4259}, {Kind: Step, Target: 4262}}},                             // 4261 syslogSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                          // 4262 syslogSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4265, Set: 342}}},                                             // 4263 noAckMode
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4266, Callee: 192}}},                                            // 4264 noAckMode
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4264}, {Kind: Step, Target: 4266}}},                             // 4265 noAckMode
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                          // 4266 noAckMode
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4269, Set: 281}}},                                             // 4267 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4270, Callee: 194}}},                                            // 4268 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4268}, {Kind: Step, Target: 4270}}},                             // 4269 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4272}}},                                                         // 4270 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4273, Callee: 193}}},                                            // 4271 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4271}, {Kind: Step, Target: 4273}}},                             // 4272 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4275}}},                                                         // 4273 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4276, Callee: 192}}},                                            // 4274 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4274}, {Kind: Step, Target: 4276}}},                             // 4275 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                          // 4276 ackMode
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4280, Callee: 316}}},                                            // 4277 brokerMode
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4280, Callee: 317}}},                                            // 4278 brokerMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4277}, {Kind: Step, Target: 4278}}},                             // 4279 brokerMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                          // 4280 brokerMode
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4282, Set: 340}}},                                             // 4281 mqttSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4285, Callee: 159}}},                                            // 4282 mqttSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4286, Callee: 192}}},                                            // 4283 mqttSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4286, Callee: 317}}},                                            // 4284 mqttSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4283}, {Kind: Step, Target: 4284}, {Kind: Step, Target: 4286}}}, // 4285 mqttSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                          // 4286 mqttSinkMode
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4291, Callee: 316}}},                                            // 4287 natsSinkMode
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4289, Set: 359}}},                                             // 4288 natsSinkMode
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4291, Callee: 317}}},                                            // 4289 natsSinkMode
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4287}, {Kind: Step, Target: 4288}}},                             // 4290 natsSinkMode
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                          // 4291 natsSinkMode
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4298, Callee: 322}}},                                            // 4292 rowSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4298, Callee: 323}}},                                            // 4293 rowSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4298, Callee: 324}}},                                            // 4294 rowSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4298, Callee: 325}}},                                            // 4295 rowSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4298, Callee: 326}}},                                            // 4296 rowSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4292}, {Kind: Step, Target: 4293}, {Kind: Step, Target: 4294}, {Kind: Step, Target: 4295}, {Kind: Step, Target: 4296}}}, // 4297 rowSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                                                      // 4298 rowSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4300, Set: 153}}},                                                                         // 4299 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4301, Callee: 356}}},                                                                        // 4300 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4302, Set: 360}}},                                                                         // 4301 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4303, Set: 28}}},                                                                          // 4302 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4304, Set: 361}}},                                                                         // 4303 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4306, Callee: 164}}},                                                                        // 4304 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 328}}},                                                                        // 4305 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4305}, {Kind: Step, Target: 4307}}},                                                         // 4306 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4309}}},                                                                                     // 4307 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4310, Callee: 331}}},                                                                        // 4308 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4308}, {Kind: Step, Target: 4310}}},                                                         // 4309 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                                                      // 4310 clickhouseSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4312, Set: 154}}},                                                                         // 4311 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4313, Callee: 356}}},                                                                        // 4312 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4314, Set: 360}}},                                                                         // 4313 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4315, Set: 28}}},                                                                          // 4314 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4316, Set: 361}}},                                                                         // 4315 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4318, Callee: 164}}},                                                                        // 4316 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4319, Callee: 328}}},                                                                        // 4317 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4317}, {Kind: Step, Target: 4319}}},                                                         // 4318 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4326}}},                                                                                     // 4319 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4321, Set: 32}}},                                                                          // 4320 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4323, Set: 362}}},                                                                         // 4321 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4324, Callee: 330}}},                                                                        // 4322 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4322}, {Kind: Step, Target: 4324}}},                                                         // 4323 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4325}}},                                                                                     // 4324 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4327, Callee: 327}}},                                                                        // 4325 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4320}, {Kind: Step, Target: 4327}}},                                                         // 4326 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4329}}},                                                                                     // 4327 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4330, Callee: 331}}},                                                                        // 4328 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4328}, {Kind: Step, Target: 4330}}},                                                         // 4329 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                                                      // 4330 postgresSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4332, Set: 155}}},                                                                         // 4331 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4333, Callee: 356}}},                                                                        // 4332 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4334, Set: 360}}},                                                                         // 4333 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4335, Set: 28}}},                                                                          // 4334 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4336, Set: 361}}},                                                                         // 4335 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4338, Callee: 164}}},                                                                        // 4336 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4339, Callee: 328}}},                                                                        // 4337 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4337}, {Kind: Step, Target: 4339}}},                                                         // 4338 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4343}}},                                                                                     // 4339 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4341, Set: 32}}},                                                                          // 4340 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4342, Set: 362}}},                                                                         // 4341 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4344, Callee: 327}}},                                                                        // 4342 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4340}, {Kind: Step, Target: 4344}}},                                                         // 4343 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4346}}},                                                                                     // 4344 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4347, Callee: 331}}},                                                                        // 4345 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4345}, {Kind: Step, Target: 4347}}},                                                         // 4346 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                                                      // 4347 mysqlSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4349, Set: 156}}},                                                                         // 4348 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4350, Callee: 356}}},                                                                        // 4349 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4351, Set: 360}}},                                                                         // 4350 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4352, Set: 28}}},                                                                          // 4351 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4353, Set: 363}}},                                                                         // 4352 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4355, Callee: 164}}},                                                                        // 4353 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4356, Callee: 328}}},                                                                        // 4354 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4354}, {Kind: Step, Target: 4356}}},                                                         // 4355 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4362}}},                                                                                     // 4356 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4358, Set: 32}}},                                                                          // 4357 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4359, Set: 362}}},                                                                         // 4358 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4360, Callee: 330}}},                                                                        // 4359 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4361, Callee: 327}}},                                                                        // 4360 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4363}}},                                                                                     // 4361 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4357}, {Kind: Step, Target: 4363}}},                                                         // 4362 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4365}}},                                                                                     // 4363 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4366, Callee: 331}}},                                                                        // 4364 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4364}, {Kind: Step, Target: 4366}}},                                                         // 4365 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                                                      // 4366 mongodbSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4368, Set: 364}}},                                                                         // 4367 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4369, Set: 32}}},                                                                          // 4368 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4370, Set: 365}}},                                                                         // 4369 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4371, Callee: 356}}},                                                                        // 4370 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4372, Set: 361}}},                                                                         // 4371 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4374, Callee: 164}}},                                                                        // 4372 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4375, Callee: 328}}},                                                                        // 4373 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4373}, {Kind: Step, Target: 4375}}},                                                         // 4374 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4376}}},                                                                                     // 4375 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4377, Set: 366}}},                                                                         // 4376 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4378, Set: 20}}},                                                                          // 4377 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4379, Set: 367}}},                                                                         // 4378 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4380, Callee: 356}}},                                                                        // 4379 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4381, Callee: 332}}},                                                                        // 4380 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                                                      // 4381 icebergSink
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4383, Set: 368}}},                                                                         // 4382 conflictAction
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4384, Set: 369}}},                                                                         // 4383 conflictAction
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                                                      // 4384 conflictAction
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4386, Set: 324}}},                                                                         // 4385 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4387, Set: 260}}},                                                                         // 4386 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4392, Callee: 329}}},                                                                        // 4387 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4389, Set: 41}}},                                                                          // 4388 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4391, Callee: 329}}},                                                                        // 4389 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4388}}},                                                                                     // 4390 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4394}}},                                                                                     // 4391 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4390}, {Kind: Step, Target: 4393}}},                                                         // 4392 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4396}}},                                                                                     // 4393 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4392}}},                                                                                     // 4394 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4397, Set: 41}}},                                                                          // 4395 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4395}, {Kind: Step, Target: 4397}}},                                                         // 4396 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4398}}},                                                                                     // 4397 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4399, Set: 261}}},                                                                         // 4398 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                                                      // 4399 valuesMap
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4401, Set: 20}}},                                                                          // 4400 valueItem
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4402, Set: 194}}},                                                                         // 4401 valueItem
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4403, Callee: 134}}},                                                                        // 4402 valueItem
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                                                      // 4403 valueItem
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4405, Set: 40}}},                                                                          // 4404 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4410, Set: 20}}},                                                                          // 4405 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4407, Set: 41}}},                                                                          // 4406 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4409, Set: 20}}},                                                                          // 4407 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4406}}},                                                                                     // 4408 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4412}}},                                                                                     // 4409 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4408}, {Kind: Step, Target: 4411}}},                                                         // 4410 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4414}}},                                                                                     // 4411 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4410}}},                                                                                     // 4412 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4415, Set: 41}}},                                                                          // 4413 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4413}, {Kind: Step, Target: 4415}}},                                                         // 4414 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4416}}},                                                                                     // 4415 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4417, Set: 42}}},                                                                          // 4416 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                                                      // 4417 conflictTarget
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4419, Set: 6}}},                                                                           // 4418 maxBatch
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4420, Set: 85}}},                                                                          // 4419 maxBatch
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4421, Set: 170}}},                                                                         // 4420 maxBatch
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4422, Callee: 158}}},                                                                        // 4421 maxBatch
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                                                      // 4422 maxBatch
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4424, Set: 211}}},                                                                         // 4423 commitPolicy
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4425, Set: 277}}},                                                                         // 4424 commitPolicy
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4426, Callee: 160}}},                                                                        // 4425 commitPolicy
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4427, Set: 85}}},                                                                          // 4426 commitPolicy
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4428, Set: 263}}},                                                                         // 4427 commitPolicy
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4429, Callee: 162}}},                                                                        // 4428 commitPolicy
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                                                      // 4429 commitPolicy
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4431, Set: 109}}},                                                                         // 4430 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4433, Callee: 356}}},                                                                        // 4431 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4434, Callee: 334}}},                                                                        // 4432 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4432}, {Kind: Step, Target: 4434}}},                                                         // 4433 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4435}}},                                                                                     // 4434 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4436, Set: 62}}},                                                                          // 4435 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4439, Callee: 134}}},                                                                        // 4436 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4438, Set: 60}}},                                                                          // 4437 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4440, Callee: 335}}},                                                                        // 4438 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4437}, {Kind: Step, Target: 4440}}},                                                         // 4439 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                                                      // 4440 httpSink
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4442, Set: 370}}},                                                                         // 4441 method
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4443, Callee: 134}}},                                                                        // 4442 method
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                                                                                      // 4443 method
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4446, Set: 281}}},                                                                         // 4444 requestMode
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4447, Callee: 192}}},                                                                        // 4445 requestMode
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4445}, {Kind: Step, Target: 4447}}},                                                         // 4446 requestMode
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                                                                                      // 4447 requestMode
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4449, Set: 106}}},                                                                         // 4448 clientSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4450, Set: 39}}},                                                                          // 4449 clientSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4452, Callee: 350}}},                                                                        // 4450 clientSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4453, Callee: 285}}},                                                                        // 4451 clientSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4451}, {Kind: Step, Target: 4453}}},                                                         // 4452 clientSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4456}}},                                                                                     // 4453 clientSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4455, Set: 60}}},                                                                          // 4454 clientSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4457, Callee: 317}}},                                                                        // 4455 clientSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4454}, {Kind: Step, Target: 4457}}},                                                         // 4456 clientSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                                                                                      // 4457 clientSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4459, Set: 170}}},                                                                         // 4458 clientBatch
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4460, Set: 85}}},                                                                          // 4459 clientBatch
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4461, Set: 304}}},                                                                         // 4460 clientBatch
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4462, Callee: 158}}},                                                                        // 4461 clientBatch
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4463, Set: 85}}},                                                                          // 4462 clientBatch
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4464, Set: 263}}},                                                                         // 4463 clientBatch
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4465, Callee: 162}}},                                                                        // 4464 clientBatch
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                                                                                      // 4465 clientBatch
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4467, Set: 177}}},                                                                         // 4466 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4468, Callee: 372}}},                                                                        // 4467 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4473, Callee: 339}}},                                                                        // 4468 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4470, Set: 41}}},                                                                          // 4469 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4472, Callee: 339}}},                                                                        // 4470 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4469}}},                                                                                     // 4471 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4475}}},                                                                                     // 4472 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4471}, {Kind: Step, Target: 4474}}},                                                         // 4473 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4477}}},                                                                                     // 4474 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4473}}},                                                                                     // 4475 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4478, Set: 371}}},                                                                         // 4476 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4476}, {Kind: Step, Target: 4478}}},                                                         // 4477 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                                                                                      // 4478 alterEmitter
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4509, Callee: 214}}},                                                                        // 4479 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4481, Set: 16}}},                                                                          // 4480 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4490, Set: 28}}},                                                                          // 4481 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4491, Callee: 302}}},                                                                        // 4482 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4486, Callee: 321}}},                                                                        // 4483 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4485, Set: 60}}},                                                                          // 4484 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4487, Callee: 335}}},                                                                        // 4485 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4484}, {Kind: Step, Target: 4487}}},                                                         // 4486 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4491}}},                                                                                     // 4487 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4491, Callee: 333}}},                                                                        // 4488 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4491, Callee: 336}}},                                                                        // 4489 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4482}, {Kind: Step, Target: 4483}, {Kind: Step, Target: 4488}, {Kind: Step, Target: 4489}}}, // 4490 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4509}}},                                                                                     // 4491 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4493, Set: 16}}},                                                                          // 4492 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4494, Set: 60}}},                                                                          // 4493 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4509, Callee: 340}}},                                                                        // 4494 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4496, Set: 16}}},                                                                          // 4495 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4497, Set: 106}}},                                                                         // 4496 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4509, Callee: 356}}},                                                                        // 4497 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4499, Set: 16}}},                                                                          // 4498 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4500, Set: 87}}},                                                                          // 4499 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4501, Set: 72}}},                                                                          // 4500 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4509, Callee: 354}}},                                                                        // 4501 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4503, Set: 52}}},                                                                          // 4502 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4509, Set: 87}}},                                                                          // 4503 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4505, Set: 16}}},                                                                          // 4504 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4509, Callee: 191}}},                                                                        // 4505 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4507, Set: 16}}},                                                                          // 4506 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4509, Callee: 332}}},                                                                        // 4507 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4479}, {Kind: Step, Target: 4480}, {Kind: Step, Target: 4492}, {Kind: Step, Target: 4495}, {Kind: Step, Target: 4498}, {Kind: Step, Target: 4502}, {Kind: Step, Target: 4504}, {Kind: Step, Target: 4506}}}, // 4508 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                                                                                      // 4509 emitterOperation
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4516, Callee: 318}}},                                                                        // 4510 anySinkMode
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4516, Callee: 319}}},                                                                        // 4511 anySinkMode
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4513, Set: 359}}},                                                                         // 4512 anySinkMode
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4516, Callee: 317}}},                                                                        // 4513 anySinkMode
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4516, Callee: 312}}},                                                                        // 4514 anySinkMode
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4510}, {Kind: Step, Target: 4511}, {Kind: Step, Target: 4512}, {Kind: Step, Target: 4514}}}, // 4515 anySinkMode
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                                                                                      // 4516 anySinkMode
	{Rule: 341, Edges: []Edge{{Kind: Refuse, Target: 4518, Set: 372}}},                                                                         // 4517 word
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                                                                                      // 4518 word
	{Rule: 342, Edges: []Edge{{Kind: Refuse, Target: 4520, Set: 372}}},                                                                         // 4519 name
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                                                                                      // 4520 name
	{Rule: 343, Edges: []Edge{{Kind: Refuse, Target: 4522, Set: 373}}},                                                                         // 4521 relayName
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                                                                                      // 4522 relayName
	{Rule: 344, Edges: []Edge{{Kind: Refuse, Target: 4524, Set: 374}}},                                                                         // 4523 ident
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                                                                                      // 4524 ident
	{Rule: 345, Edges: []Edge{{Kind: Refuse, Target: 4526, Set: 375}}},                                                                         // 4525 instantWord
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                                                      // 4526 instantWord
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4528, Callee: 342}}},                                                                        // 4527 freshName
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                                                      // 4528 freshName
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4530, Callee: 343}}},                                                                        // 4529 freshRelay
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                                                      // 4530 freshRelay
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4532, Callee: 342}}},                                                                        // 4531 freshField
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                                                      // 4532 freshField
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4534, Callee: 342}}},                                                                        // 4533 field
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                                                      // 4534 field
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4536, Callee: 342}}},                                                                        // 4535 schemaRef
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                                                      // 4536 schemaRef
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4538, Callee: 342}}},                                                                        // 4537 jsonWireSchemaRef
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                                                      // 4538 jsonWireSchemaRef
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4540, Callee: 342}}},                                                                        // 4539 cborWireSchemaRef
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                                                      // 4540 cborWireSchemaRef
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4542, Callee: 342}}},                                                                        // 4541 avroWireSchemaRef
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                                                      // 4542 avroWireSchemaRef
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4544, Callee: 342}}},                                                                        // 4543 codecRef
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                                                      // 4544 codecRef
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4546, Callee: 342}}},                                                                        // 4545 resourceRef
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                                                      // 4546 resourceRef
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4548, Callee: 342}}},                                                                        // 4547 clientRef
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                                                      // 4548 clientRef
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4550, Callee: 342}}},                                                                        // 4549 vhostRef
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                                                      // 4550 vhostRef
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4552, Callee: 342}}},                                                                        // 4551 endpointRef
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                                                      // 4552 endpointRef
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4554, Callee: 342}}},                                                                        // 4553 signalingRef
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                                                      // 4554 signalingRef
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4556, Callee: 342}}},                                                                        // 4555 branchRef
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                                                      // 4556 branchRef
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4558, Callee: 343}}},                                                                        // 4557 relayRef
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                                                      // 4558 relayRef
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4560, Callee: 342}}},                                                                        // 4559 ingestorRef
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                                                      // 4560 ingestorRef
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4562, Callee: 342}}},                                                                        // 4561 reingestorRef
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                                                      // 4562 reingestorRef
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4564, Callee: 342}}},                                                                        // 4563 junctionRef
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                                                      // 4564 junctionRef
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4566, Callee: 342}}},                                                                        // 4565 deduplicatorRef
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                                                      // 4566 deduplicatorRef
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4568, Callee: 342}}},                                                                        // 4567 reordererRef
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 733}}},                                                                                      // 4568 reordererRef
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4570, Callee: 342}}},                                                                        // 4569 windowRef
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 735}}},                                                                                      // 4570 windowRef
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4572, Callee: 342}}},                                                                        // 4571 correlatorRef
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 737}}},                                                                                      // 4572 correlatorRef
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4574, Callee: 342}}},                                                                        // 4573 inferencerRef
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 739}}},                                                                                      // 4574 inferencerRef
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4576, Callee: 342}}},                                                                        // 4575 wasmRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 741}}},                                                                                      // 4576 wasmRef
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4578, Callee: 342}}},                                                                        // 4577 generatorRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 743}}},                                                                                      // 4578 generatorRef
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4580, Callee: 342}}},                                                                        // 4579 emitterRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 745}}},                                                                                      // 4580 emitterRef
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4582, Callee: 342}}},                                                                        // 4581 placementRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 747}}},                                                                                      // 4582 placementRef
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 4584, Callee: 342}}},                                                                        // 4583 hashMapRef
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 749}}},                                                                                      // 4584 hashMapRef
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 4586, Callee: 342}}},                                                                        // 4585 udfRef
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 751}}},                                                                                      // 4586 udfRef
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 4588, Callee: 342}}},                                                                        // 4587 nodeMember
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 753}}},                                                                                      // 4588 nodeMember
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 4590, Callee: 342}}},                                                                        // 4589 domainRef
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 755}}},                                                                                      // 4590 domainRef
	{Rule: 378, Edges: []Edge{{Kind: Call, Target: 4592, Callee: 342}}},                                                                        // 4591 userRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 757}}},                                                                                      // 4592 userRef
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 4594, Callee: 342}}},                                                                        // 4593 tokenRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 759}}},                                                                                      // 4594 tokenRef
	{Rule: 380, Edges: []Edge{{Kind: Call, Target: 4596, Callee: 342}}},                                                                        // 4595 subscriptionRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 761}}},                                                                                      // 4596 subscriptionRef
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 4598, Callee: 168}}},                                                                        // 4597 nodeRef
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 763}}},                                                                                      // 4598 nodeRef
	{Rule: 381}, // 4599 nodeRef
}
