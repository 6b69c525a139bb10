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
	NsplParserRULE_parquetSink:           654,
	NsplParserRULE_linesSink:             656,
	NsplParserRULE_objectPlace:           658,
	NsplParserRULE_partitionBy:           660,
	NsplParserRULE_compression:           662,
	NsplParserRULE_conflictAction:        664,
	NsplParserRULE_valuesMap:             666,
	NsplParserRULE_valueItem:             668,
	NsplParserRULE_conflictTarget:        670,
	NsplParserRULE_maxBatch:              672,
	NsplParserRULE_commitPolicy:          674,
	NsplParserRULE_httpSink:              676,
	NsplParserRULE_method:                678,
	NsplParserRULE_requestMode:           680,
	NsplParserRULE_clientSink:            682,
	NsplParserRULE_clientBatch:           684,
	NsplParserRULE_alterEmitter:          686,
	NsplParserRULE_emitterOperation:      688,
	NsplParserRULE_anySinkMode:           690,
	NsplParserRULE_word:                  692,
	NsplParserRULE_name:                  694,
	NsplParserRULE_relayName:             696,
	NsplParserRULE_ident:                 698,
	NsplParserRULE_instantWord:           700,
	NsplParserRULE_freshName:             702,
	NsplParserRULE_freshRelay:            704,
	NsplParserRULE_freshField:            706,
	NsplParserRULE_field:                 708,
	NsplParserRULE_schemaRef:             710,
	NsplParserRULE_jsonWireSchemaRef:     712,
	NsplParserRULE_cborWireSchemaRef:     714,
	NsplParserRULE_avroWireSchemaRef:     716,
	NsplParserRULE_codecRef:              718,
	NsplParserRULE_resourceRef:           720,
	NsplParserRULE_clientRef:             722,
	NsplParserRULE_vhostRef:              724,
	NsplParserRULE_endpointRef:           726,
	NsplParserRULE_signalingRef:          728,
	NsplParserRULE_branchRef:             730,
	NsplParserRULE_relayRef:              732,
	NsplParserRULE_ingestorRef:           734,
	NsplParserRULE_reingestorRef:         736,
	NsplParserRULE_junctionRef:           738,
	NsplParserRULE_deduplicatorRef:       740,
	NsplParserRULE_reordererRef:          742,
	NsplParserRULE_windowRef:             744,
	NsplParserRULE_correlatorRef:         746,
	NsplParserRULE_inferencerRef:         748,
	NsplParserRULE_wasmRef:               750,
	NsplParserRULE_generatorRef:          752,
	NsplParserRULE_emitterRef:            754,
	NsplParserRULE_placementRef:          756,
	NsplParserRULE_hashMapRef:            758,
	NsplParserRULE_udfRef:                760,
	NsplParserRULE_nodeMember:            762,
	NsplParserRULE_domainRef:             764,
	NsplParserRULE_userRef:               766,
	NsplParserRULE_tokenRef:              768,
	NsplParserRULE_subscriptionRef:       770,
	NsplParserRULE_nodeRef:               772,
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
	{{407, 407}},                         // 20
	{{249, 249}},                         // 21
	{{199, 199}},                         // 22
	{{406, 406}},                         // 23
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
	{{415, 415}},                         // 40
	{{417, 417}},                         // 41
	{{416, 416}},                         // 42
	{{172, 172}},                         // 43
	{{223, 223}},                         // 44
	{{9, 9}},                             // 45
	{{426, 426}},                         // 46
	{{425, 425}},                         // 47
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
	{{374, 374}},                         // 157
	{{156, 156}},                         // 158
	{{198, 198}},                         // 159
	{{184, 184}},                         // 160
	{{134, 134}},                         // 161
	{{143, 143}},                         // 162
	{{264, 264}},                         // 163
	{{8, 8}},                             // 164
	{{212, 212}},                         // 165
	{{278, 278}},                         // 166
	{{216, 216}, {372, 372}},             // 167
	{{35, 35}},                           // 168
	{{245, 245}},                         // 169
	{{18, 18}, {66, 66}},                 // 170
	{{16, 16}},                           // 171
	{{219, 219}},                         // 172
	{{56, 56}},                           // 173
	{{116, 116}},                         // 174
	{{131, 131}},                         // 175
	{{54, 54}},                           // 176
	{{284, 284}},                         // 177
	{{72, 72}},                           // 178
	{{203, 203}},                         // 179
	{{206, 206}},                         // 180
	{{48, 48}},                           // 181
	{{100, 100}},                         // 182
	{{229, 229}},                         // 183
	{{370, 370}},                         // 184
	{{382, 382}},                         // 185
	{{383, 383}},                         // 186
	{{384, 384}},                         // 187
	{{239, 239}},                         // 188
	{{331, 331}},                         // 189
	{{183, 183}},                         // 190
	{{265, 265}},                         // 191
	{{369, 369}},                         // 192
	{{368, 368}},                         // 193
	{{58, 58}},                           // 194
	{{319, 319}},                         // 195
	{{292, 292}},                         // 196
	{{282, 282}},                         // 197
	{{423, 423}},                         // 198
	{{330, 330}},                         // 199
	{{309, 309}},                         // 200
	{{130, 130}, {329, 329}},             // 201
	{{45, 45}},                           // 202
	{{161, 161}},                         // 203
	{{267, 267}},                         // 204
	{{64, 64}},                           // 205
	{{371, 371}},                         // 206
	{{318, 318}},                         // 207
	{{308, 308}},                         // 208
	{{112, 112}, {299, 299}},             // 209
	{{313, 313}},                         // 210
	{{271, 271}},                         // 211
	{{139, 139}},                         // 212
	{{62, 62}},                           // 213
	{{17, 17}},                           // 214
	{{40, 40}},                           // 215
	{{213, 213}},                         // 216
	{{291, 291}},                         // 217
	{{321, 321}},                         // 218
	{{311, 311}},                         // 219
	{{322, 322}},                         // 220
	{{323, 323}},                         // 221
	{{298, 298}},                         // 222
	{{84, 84}, {207, 207}, {234, 234}},   // 223
	{{297, 297}},                         // 224
	{{324, 324}},                         // 225
	{{326, 326}},                         // 226
	{{306, 306}},                         // 227
	{{7, 7}},                             // 228
	{{173, 173}},                         // 229
	{{162, 162}, {422, 422}},             // 230
	{{430, 432}},                         // 231
	{{422, 422}, {429, 429}, {435, 435}}, // 232
	{{423, 428}, {433, 434}},             // 233
	{{352, 352}},                         // 234
	{{162, 162}},                         // 235
	{{350, 350}},                         // 236
	{{351, 351}, {353, 353}},             // 237
	{{349, 349}},                         // 238
	{{166, 166}},                         // 239
	{{85, 85}, {166, 166}, {257, 257}, {406, 407}}, // 240
	{{419, 419}}, // 241
	{{430, 430}}, // 242
	{{413, 413}}, // 243
	{{414, 414}}, // 244
	{{111, 111}}, // 245
	{{387, 387}}, // 246
	{{388, 388}}, // 247
	{{389, 389}}, // 248
	{{385, 385}}, // 249
	{{386, 386}}, // 250
	{{421, 421}}, // 251
	{{393, 393}}, // 252
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {390, 392}}, // 253
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {394, 404}},   // 254
	{{81, 81}},                           // 255
	{{207, 207}},                         // 256
	{{12, 12}, {59, 59}},                 // 257
	{{153, 153}, {405, 405}},             // 258
	{{405, 405}},                         // 259
	{{85, 85}, {257, 257}, {406, 407}},   // 260
	{{136, 136}},                         // 261
	{{422, 422}},                         // 262
	{{41, 41}},                           // 263
	{{411, 411}},                         // 264
	{{412, 412}},                         // 265
	{{37, 37}},                           // 266
	{{232, 232}},                         // 267
	{{89, 89}},                           // 268
	{{22, 22}},                           // 269
	{{266, 266}},                         // 270
	{{209, 209}},                         // 271
	{{234, 234}, {279, 279}},             // 272
	{{55, 55}},                           // 273
	{{117, 117}},                         // 274
	{{5, 5}},                             // 275
	{{80, 80}},                           // 276
	{{137, 137}},                         // 277
	{{21, 21}, {151, 151}, {174, 174}},   // 278
	{{127, 127}},                         // 279
	{{93, 93}},                           // 280
	{{69, 69}},                           // 281
	{{113, 113}},                         // 282
	{{211, 211}},                         // 283
	{{15, 15}},                           // 284
	{{2, 2}},                             // 285
	{{226, 226}},                         // 286
	{{176, 176}},                         // 287
	{{77, 77}},                           // 288
	{{112, 112}},                         // 289
	{{141, 141}},                         // 290
	{{99, 99}},                           // 291
	{{112, 112}, {141, 141}},             // 292
	{{126, 126}},                         // 293
	{{3, 3}, {207, 207}},                 // 294
	{{217, 217}},                         // 295
	{{346, 346}},                         // 296
	{{53, 53}},                           // 297
	{{283, 283}},                         // 298
	{{240, 240}},                         // 299
	{{342, 342}},                         // 300
	{{343, 343}},                         // 301
	{{169, 169}},                         // 302
	{{356, 356}},                         // 303
	{{102, 102}},                         // 304
	{{358, 358}},                         // 305
	{{357, 357}},                         // 306
	{{354, 355}},                         // 307
	{{152, 152}},                         // 308
	{{67, 67}},                           // 309
	{{138, 138}},                         // 310
	{{215, 215}},                         // 311
	{{46, 46}},                           // 312
	{{147, 147}},                         // 313
	{{70, 70}, {136, 136}},               // 314
	{{47, 47}},                           // 315
	{{88, 88}},                           // 316
	{{120, 120}},                         // 317
	{{174, 174}},                         // 318
	{{57, 57}},                           // 319
	{{248, 248}},                         // 320
	{{82, 82}, {107, 107}, {243, 243}},   // 321
	{{68, 68}},                           // 322
	{{150, 150}},                         // 323
	{{317, 317}},                         // 324
	{{320, 320}},                         // 325
	{{101, 101}},                         // 326
	{{294, 294}},                         // 327
	{{274, 274}},                         // 328
	{{422, 422}, {429, 429}},             // 329
	{{52, 52}},                           // 330
	{{242, 242}},                         // 331
	{{255, 255}},                         // 332
	{{345, 345}},                         // 333
	{{84, 84}, {234, 234}, {344, 344}},   // 334
	{{44, 44}},                           // 335
	{{244, 244}},                         // 336
	{{196, 196}},                         // 337
	{{78, 78}},                           // 338
	{{195, 195}},                         // 339
	{{192, 192}},                         // 340
	{{30, 30}},                           // 341
	{{227, 227}},                         // 342
	{{181, 181}},                         // 343
	{{194, 194}},                         // 344
	{{31, 31}},                           // 345
	{{165, 165}},                         // 346
	{{314, 314}},                         // 347
	{{327, 327}},                         // 348
	{{295, 295}},                         // 349
	{{310, 310}},                         // 350
	{{305, 305}, {307, 307}},             // 351
	{{316, 316}},                         // 352
	{{290, 290}},                         // 353
	{{132, 132}, {157, 157}, {193, 193}}, // 354
	{{197, 197}, {236, 236}},             // 355
	{{325, 325}},                         // 356
	{{75, 75}, {312, 312}},               // 357
	{{75, 75}, {296, 296}},               // 358
	{{302, 302}},                         // 359
	{{293, 293}},                         // 360
	{{87, 87}},                           // 361
	{{16, 16}, {231, 231}},               // 362
	{{129, 129}},                         // 363
	{{121, 121}},                         // 364
	{{247, 247}},                         // 365
	{{42, 42}},                           // 366
	{{38, 38}},                           // 367
	{{109, 109}},                         // 368
	{{14, 14}, {98, 98}, {218, 218}},     // 369
	{{140, 140}},                         // 370
	{{28, 28}},                           // 371
	{{378, 378}},                         // 372
	{{376, 376}},                         // 373
	{{14, 14}, {98, 98}, {218, 218}, {374, 374}}, // 374
	{{379, 379}},                         // 375
	{{373, 373}},                         // 376
	{{375, 375}, {377, 377}, {380, 381}}, // 377
	{{60, 60}},                           // 378
	{{163, 163}, {269, 269}},             // 379
	{{303, 303}},                         // 380
	{{300, 300}},                         // 381
	{{406, 407}, {411, 436}},             // 382
	{{21, 21}, {151, 151}, {406, 407}, {411, 436}}, // 383
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {385, 389}, {406, 407}, {411, 436}}, // 384
	{{164, 164}, {406, 407}, {411, 436}}, // 385
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 774}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 777}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 807}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 809}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 840}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 851}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 853}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 875}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 880}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 889}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 899}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 901}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 906}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 910}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 920}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 922}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 926}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 928}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 934}}},             // 36 alterUser
	{Rule: 18, Stop: true},                                           // 37 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 940}}},             // 38 dropDomain
	{Rule: 19, Stop: true},                                           // 39 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 946}}},             // 40 dropUser
	{Rule: 20, Stop: true},                                           // 41 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 952}}},             // 42 grant
	{Rule: 21, Stop: true},                                           // 43 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 957}}},             // 44 revoke
	{Rule: 22, Stop: true},                                           // 45 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 962}}},             // 46 scopedRight
	{Rule: 23, Stop: true},                                           // 47 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 969}}},             // 48 showGrants
	{Rule: 24, Stop: true},                                           // 49 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 973}}},             // 50 createToken
	{Rule: 25, Stop: true},                                           // 51 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 982}}},             // 52 dropToken
	{Rule: 26, Stop: true},                                           // 53 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 990}}},             // 54 forUser
	{Rule: 27, Stop: true},                                           // 55 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 993}}},             // 56 createSchema
	{Rule: 28, Stop: true},                                           // 57 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 997}}},             // 58 fieldList
	{Rule: 29, Stop: true},                                           // 59 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1011}}},            // 60 schemaField
	{Rule: 30, Stop: true},                                           // 61 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1024}}},            // 62 fieldModifiers
	{Rule: 31, Stop: true},                                           // 63 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1043}}},            // 64 nervixType
	{Rule: 32, Stop: true},                                           // 65 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1045}}},            // 66 scalarType
	{Rule: 33, Stop: true},                                           // 67 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1047}}},            // 68 dimension
	{Rule: 34, Stop: true},                                           // 69 dimension
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1049}}},            // 70 alterSchema
	{Rule: 35, Stop: true},                                           // 71 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1084}}},            // 72 schemaOperation
	{Rule: 36, Stop: true},                                           // 73 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1086}}},            // 74 createWireSchema
	{Rule: 37, Stop: true},                                           // 75 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1125}}},            // 76 wireMode
	{Rule: 38, Stop: true},                                           // 77 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1128}}},            // 78 jsonField
	{Rule: 39, Stop: true},                                           // 79 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1140}}},            // 80 fieldPlace
	{Rule: 40, Stop: true},                                           // 81 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1142}}},            // 82 jsonType
	{Rule: 41, Stop: true},                                           // 83 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1144}}},            // 84 avroField
	{Rule: 42, Stop: true},                                           // 85 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1152}}},            // 86 named
	{Rule: 43, Stop: true},                                           // 87 named
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1155}}},            // 88 avroType
	{Rule: 44, Stop: true},                                           // 89 avroType
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1157}}},            // 90 alterWireSchema
	{Rule: 45, Stop: true},                                           // 91 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1213}}},            // 92 jsonWireOperation
	{Rule: 46, Stop: true},                                           // 93 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1226}}},            // 94 avroWireOperation
	{Rule: 47, Stop: true},                                           // 95 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1249}}},            // 96 wireOperation
	{Rule: 48, Stop: true},                                           // 97 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1251}}},            // 98 createCodec
	{Rule: 49, Stop: true},                                           // 99 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1263}}},            // 100 jsonCodec
	{Rule: 50, Stop: true},                                           // 101 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1273}}},            // 102 cborCodec
	{Rule: 51, Stop: true},                                           // 103 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1283}}},            // 104 avroCodec
	{Rule: 52, Stop: true},                                           // 105 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1293}}},            // 106 jaqCodec
	{Rule: 53, Stop: true},                                           // 107 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1301}}},            // 108 protobufCodec
	{Rule: 54, Stop: true},                                           // 109 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1314}}},            // 110 syslogCodec
	{Rule: 55, Stop: true},                                           // 111 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1319}}},            // 112 textCodec
	{Rule: 56, Stop: true},                                           // 113 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1337}}},            // 114 textFormat
	{Rule: 57, Stop: true},                                           // 115 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1339}}},            // 116 codecJaq
	{Rule: 58, Stop: true},                                           // 117 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1352}}},            // 118 onIngestion
	{Rule: 59, Stop: true},                                           // 119 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1356}}},            // 120 onEmitting
	{Rule: 60, Stop: true},                                           // 121 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1360}}},            // 122 jaqFuel
	{Rule: 61, Stop: true},                                           // 123 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1364}}},            // 124 codecEncode
	{Rule: 62, Stop: true},                                           // 125 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1376}}},            // 126 encodeRule
	{Rule: 63, Stop: true},                                           // 127 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1386}}},            // 128 fieldEncoding
	{Rule: 64, Stop: true},                                           // 129 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1388}}},            // 130 createResource
	{Rule: 65, Stop: true},                                           // 131 createResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1391}}},            // 132 dropResource
	{Rule: 66, Stop: true},                                           // 133 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1397}}},            // 134 uploadResource
	{Rule: 67, Stop: true},                                           // 135 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1403}}},            // 136 rebindResource
	{Rule: 68, Stop: true},                                           // 137 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1436}}},            // 138 rebindUser
	{Rule: 69, Stop: true},                                           // 139 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1438}}},            // 140 createVhost
	{Rule: 70, Stop: true},                                           // 141 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1451}}},            // 142 withTls
	{Rule: 71, Stop: true},                                           // 143 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1457}}},            // 144 createEndpoint
	{Rule: 72, Stop: true},                                           // 145 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1474}}},            // 146 requirement
	{Rule: 73, Stop: true},                                           // 147 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1492}}},            // 148 signature
	{Rule: 74, Stop: true},                                           // 149 signature
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1498}}},            // 150 withSignaling
	{Rule: 75, Stop: true},                                           // 151 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1503}}},            // 152 path
	{Rule: 76, Stop: true},                                           // 153 path
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1505}}},            // 154 createSignaling
	{Rule: 77, Stop: true},                                           // 155 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1544}}},            // 156 signalingFormat
	{Rule: 78, Stop: true},                                           // 157 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1562}}},            // 158 signalingStep
	{Rule: 79, Stop: true},                                           // 159 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1564}}},            // 160 capture
	{Rule: 80, Stop: true},                                           // 161 capture
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1567}}},            // 162 failJaq
	{Rule: 81, Stop: true},                                           // 163 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1571}}},            // 164 programs
	{Rule: 82, Stop: true},                                           // 165 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1579}}},            // 166 createBranch
	{Rule: 83, Stop: true},                                           // 167 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1591}}},            // 168 branchLimit
	{Rule: 84, Stop: true},                                           // 169 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1597}}},            // 170 createRelay
	{Rule: 85, Stop: true},                                           // 171 createRelay
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1614}}},            // 172 materializedState
	{Rule: 86, Stop: true},                                           // 173 materializedState
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1621}}},            // 174 alterRelay
	{Rule: 87, Stop: true},                                           // 175 alterRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1648}}},            // 176 relayOperation
	{Rule: 88, Stop: true},                                           // 177 relayOperation
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1650}}},            // 178 createClient
	{Rule: 89, Stop: true},                                           // 179 createClient
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1684}}},            // 180 clientType
	{Rule: 90, Stop: true},                                           // 181 clientType
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1686}}},            // 182 mount
	{Rule: 91, Stop: true},                                           // 183 mount
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1691}}},            // 184 createPlacement
	{Rule: 92, Stop: true},                                           // 185 createPlacement
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1702}}},            // 186 nodeMembers
	{Rule: 93, Stop: true},                                           // 187 nodeMembers
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1710}}},            // 188 nodeTargets
	{Rule: 94, Stop: true},                                           // 189 nodeTargets
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1718}}},            // 190 alterPlacement
	{Rule: 95, Stop: true},                                           // 191 alterPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1745}}},            // 192 placementOperation
	{Rule: 96, Stop: true},                                           // 193 placementOperation
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1747}}},            // 194 createHashMap
	{Rule: 97, Stop: true},                                           // 195 createHashMap
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1758}}},            // 196 lookup
	{Rule: 98, Stop: true},                                           // 197 lookup
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1813}}},            // 198 createUdf
	{Rule: 99, Stop: true},                                           // 199 createUdf
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1815}}},           // 200 udfArgument
	{Rule: 100, Stop: true},                                          // 201 udfArgument
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1820}}},           // 202 createSubscription
	{Rule: 101, Stop: true},                                          // 203 createSubscription
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1833}}},           // 204 sampleRate
	{Rule: 102, Stop: true},                                          // 205 sampleRate
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1838}}},           // 206 deleteSubscription
	{Rule: 103, Stop: true},                                          // 207 deleteSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1842}}},           // 208 dropStatement
	{Rule: 104, Stop: true},                                          // 209 dropStatement
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1992}}},           // 210 droppedModel
	{Rule: 105, Stop: true},                                          // 211 droppedModel
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1994}}},           // 212 showStatement
	{Rule: 106, Stop: true},                                          // 213 showStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2029}}},           // 214 showCreateDomain
	{Rule: 107, Stop: true},                                          // 215 showCreateDomain
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2097}}},           // 216 modelRef
	{Rule: 108, Stop: true},                                          // 217 modelRef
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2099}}},           // 218 describeStatement
	{Rule: 109, Stop: true},                                          // 219 describeStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2159}}},           // 220 describedModel
	{Rule: 110, Stop: true},                                          // 221 describedModel
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2161}}},           // 222 branchBindings
	{Rule: 111, Stop: true},                                          // 223 branchBindings
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2175}}},           // 224 branchBinding
	{Rule: 112, Stop: true},                                          // 225 branchBinding
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2179}}},           // 226 describeTransaction
	{Rule: 113, Stop: true},                                          // 227 describeTransaction
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2190}}},           // 228 formatSelector
	{Rule: 114, Stop: true},                                          // 229 formatSelector
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2193}}},           // 230 cordonNode
	{Rule: 115, Stop: true},                                          // 231 cordonNode
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2197}}},           // 232 uncordonNode
	{Rule: 116, Stop: true},                                          // 233 uncordonNode
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2201}}},           // 234 drainNode
	{Rule: 117, Stop: true},                                          // 235 drainNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2205}}},           // 236 dropNode
	{Rule: 118, Stop: true},                                          // 237 dropNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2211}}},           // 238 rebalance
	{Rule: 119, Stop: true},                                          // 239 rebalance
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2216}}},           // 240 relocate
	{Rule: 120, Stop: true},                                          // 241 relocate
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2225}}},           // 242 relocation
	{Rule: 121, Stop: true},                                          // 243 relocation
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2243}}},           // 244 members
	{Rule: 122, Stop: true},                                          // 245 members
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2251}}},           // 246 preferences
	{Rule: 123, Stop: true},                                          // 247 preferences
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2283}}},           // 248 member
	{Rule: 124, Stop: true},                                          // 249 member
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2285}}},           // 250 useDomain
	{Rule: 125, Stop: true},                                          // 251 useDomain
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2288}}},           // 252 listDomains
	{Rule: 126, Stop: true},                                          // 253 listDomains
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2291}}},           // 254 begin
	{Rule: 127, Stop: true},                                          // 255 begin
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2293}}},           // 256 commit
	{Rule: 128, Stop: true},                                          // 257 commit
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2295}}},           // 258 revert
	{Rule: 129, Stop: true},                                          // 259 revert
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2297}}},           // 260 attachTransaction
	{Rule: 130, Stop: true},                                          // 261 attachTransaction
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2301}}},           // 262 backup
	{Rule: 131, Stop: true},                                          // 263 backup
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2351}}},           // 264 restore
	{Rule: 132, Stop: true},                                          // 265 restore
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2355}}},           // 266 restoreOptions
	{Rule: 133, Stop: true},                                          // 267 restoreOptions
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2364}}},           // 268 expr
	{Rule: 134, Stop: true},                                          // 269 expr
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2384}}},           // 270 term
	{Rule: 135, Stop: true},                                          // 271 term
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2452}}},           // 272 comparison
	{Rule: 136, Stop: true},                                          // 273 comparison
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2465}}},           // 274 primary
	{Rule: 137, Stop: true},                                          // 275 primary
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2467}}},           // 276 literal
	{Rule: 138, Stop: true},                                          // 277 literal
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2469}}},           // 278 udfCall
	{Rule: 139, Stop: true},                                          // 279 udfCall
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2476}}},           // 280 call
	{Rule: 140, Stop: true},                                          // 281 call
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2507}}},           // 282 nestedType
	{Rule: 141, Stop: true},                                          // 283 nestedType
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2509}}},           // 284 functionName
	{Rule: 142, Stop: true},                                          // 285 functionName
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2522}}},           // 286 arguments
	{Rule: 143, Stop: true},                                          // 287 arguments
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2524}}},           // 288 array
	{Rule: 144, Stop: true},                                          // 289 array
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2538}}},           // 290 ifExpr
	{Rule: 145, Stop: true},                                          // 291 ifExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2546}}},           // 292 caseExpr
	{Rule: 146, Stop: true},                                          // 293 caseExpr
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2561}}},           // 294 caseOperand
	{Rule: 147, Stop: true},                                          // 295 caseOperand
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2563}}},           // 296 whenArm
	{Rule: 148, Stop: true},                                          // 297 whenArm
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2574}}},           // 298 fieldRef
	{Rule: 149, Stop: true},                                          // 299 fieldRef
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2576}}},           // 300 stateRef
	{Rule: 150, Stop: true},                                          // 301 stateRef
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2582}}},           // 302 fieldName
	{Rule: 151, Stop: true},                                          // 303 fieldName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2584}}},           // 304 scope
	{Rule: 152, Stop: true},                                          // 305 scope
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2586}}},           // 306 castType
	{Rule: 153, Stop: true},                                          // 307 castType
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2588}}},           // 308 ifNotExists
	{Rule: 154, Stop: true},                                          // 309 ifNotExists
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2592}}},           // 310 ifExists
	{Rule: 155, Stop: true},                                          // 311 ifExists
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2595}}},           // 312 orReplace
	{Rule: 156, Stop: true},                                          // 313 orReplace
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2598}}},           // 314 attachment
	{Rule: 157, Stop: true},                                          // 315 attachment
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2600}}},           // 316 count
	{Rule: 158, Stop: true},                                          // 317 count
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2602}}},           // 318 unsigned
	{Rule: 159, Stop: true},                                          // 319 unsigned
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2604}}},           // 320 duration
	{Rule: 160, Stop: true},                                          // 321 duration
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2607}}},           // 322 durationUnit
	{Rule: 161, Stop: true},                                          // 323 durationUnit
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2609}}},           // 324 byteSize
	{Rule: 162, Stop: true},                                          // 325 byteSize
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2612}}},           // 326 byteUnit
	{Rule: 163, Stop: true},                                          // 327 byteUnit
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2616}}},           // 328 externalName
	{Rule: 164, Stop: true},                                          // 329 externalName
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2618}}},           // 330 literalValue
	{Rule: 165, Stop: true},                                          // 331 literalValue
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2620}}},           // 332 resourceBinding
	{Rule: 166, Stop: true},                                          // 333 resourceBinding
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2625}}},           // 334 versionSelector
	{Rule: 167, Stop: true},                                          // 335 versionSelector
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2640}}},           // 336 hostName
	{Rule: 168, Stop: true},                                          // 337 hostName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2642}}},           // 338 hostLabel
	{Rule: 169, Stop: true},                                          // 339 hostLabel
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2659}}},           // 340 hostAtom
	{Rule: 170, Stop: true},                                          // 341 hostAtom
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2661}}},           // 342 configBlock
	{Rule: 171, Stop: true},                                          // 343 configBlock
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2678}}},           // 344 configEntry
	{Rule: 172, Stop: true},                                          // 345 configEntry
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2685}}},           // 346 configValue
	{Rule: 173, Stop: true},                                          // 347 configValue
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2687}}},           // 348 inputs
	{Rule: 174, Stop: true},                                          // 349 inputs
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2698}}},           // 350 input
	{Rule: 175, Stop: true},                                          // 351 input
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2702}}},           // 352 collect
	{Rule: 176, Stop: true},                                          // 353 collect
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2711}}},           // 354 filter
	{Rule: 177, Stop: true},                                          // 355 filter
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2714}}},           // 356 whereClause
	{Rule: 178, Stop: true},                                          // 357 whereClause
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2721}}},           // 358 branching
	{Rule: 179, Stop: true},                                          // 359 branching
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2723}}},           // 360 stateDependency
	{Rule: 180, Stop: true},                                          // 361 stateDependency
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2746}}},           // 362 statePolicy
	{Rule: 181, Stop: true},                                          // 363 statePolicy
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2750}}},           // 364 defaultSet
	{Rule: 182, Stop: true},                                          // 365 defaultSet
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2756}}},           // 366 construction
	{Rule: 183, Stop: true},                                          // 367 construction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2767}}},           // 368 inherit
	{Rule: 184, Stop: true},                                          // 369 inherit
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2790}}},           // 370 inheritItem
	{Rule: 185, Stop: true},                                          // 371 inheritItem
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2795}}},           // 372 setClause
	{Rule: 186, Stop: true},                                          // 373 setClause
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2804}}},           // 374 assignment
	{Rule: 187, Stop: true},                                          // 375 assignment
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2812}}},           // 376 setTarget
	{Rule: 188, Stop: true},                                          // 377 setTarget
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2814}}},           // 378 invokeClause
	{Rule: 189, Stop: true},                                          // 379 invokeClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2823}}},           // 380 invocation
	{Rule: 190, Stop: true},                                          // 381 invocation
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2828}}},           // 382 flush
	{Rule: 191, Stop: true},                                          // 383 flush
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2839}}},           // 384 retry
	{Rule: 192, Stop: true},                                          // 385 retry
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2846}}},           // 386 ackTimeout
	{Rule: 193, Stop: true},                                          // 387 ackTimeout
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2852}}},           // 388 ackWindow
	{Rule: 194, Stop: true},                                          // 389 ackWindow
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2854}}},           // 390 parallel
	{Rule: 195, Stop: true},                                          // 391 parallel
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2859}}},           // 392 messageError
	{Rule: 196, Stop: true},                                          // 393 messageError
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2878}}},           // 394 errorSet
	{Rule: 197, Stop: true},                                          // 395 errorSet
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2882}}},           // 396 generalError
	{Rule: 198, Stop: true},                                          // 397 generalError
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2890}}},           // 398 route
	{Rule: 199, Stop: true},                                          // 399 route
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2899}}},           // 400 into
	{Rule: 200, Stop: true},                                          // 401 into
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2907}}},           // 402 entryRoute
	{Rule: 201, Stop: true},                                          // 403 entryRoute
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2934}}},           // 404 entryBranch
	{Rule: 202, Stop: true},                                          // 405 entryBranch
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2940}}},           // 406 branchSet
	{Rule: 203, Stop: true},                                          // 407 branchSet
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2948}}},           // 408 setRoute
	{Rule: 204, Stop: true},                                          // 409 setRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2963}}},           // 410 windowRoute
	{Rule: 205, Stop: true},                                          // 411 windowRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2975}}},           // 412 wasmRoute
	{Rule: 206, Stop: true},                                          // 413 wasmRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2986}}},           // 414 addedRoute
	{Rule: 207, Stop: true},                                          // 415 addedRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2995}}},           // 416 addedEntryRoute
	{Rule: 208, Stop: true},                                          // 417 addedEntryRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3007}}},           // 418 addedSetRoute
	{Rule: 209, Stop: true},                                          // 419 addedSetRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3019}}},           // 420 createReingestor
	{Rule: 210, Stop: true},                                          // 421 createReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3037}}},           // 422 alterReingestor
	{Rule: 211, Stop: true},                                          // 423 alterReingestor
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3051}}},           // 424 reingestorOperation
	{Rule: 212, Stop: true},                                          // 425 reingestorOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3081}}},           // 426 nodeOperation
	{Rule: 213, Stop: true},                                          // 427 nodeOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3107}}},           // 428 inputOperation
	{Rule: 214, Stop: true},                                          // 429 inputOperation
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3109}}},           // 430 createJunction
	{Rule: 215, Stop: true},                                          // 431 createJunction
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3133}}},           // 432 unnest
	{Rule: 216, Stop: true},                                          // 433 unnest
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3142}}},           // 434 unnestedList
	{Rule: 217, Stop: true},                                          // 435 unnestedList
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3147}}},           // 436 createDeduplicator
	{Rule: 218, Stop: true},                                          // 437 createDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3170}}},           // 438 deduplicateOn
	{Rule: 219, Stop: true},                                          // 439 deduplicateOn
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3180}}},           // 440 maxTime
	{Rule: 220, Stop: true},                                          // 441 maxTime
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3184}}},           // 442 createReorderer
	{Rule: 221, Stop: true},                                          // 443 createReorderer
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3207}}},           // 444 orderBy
	{Rule: 222, Stop: true},                                          // 445 orderBy
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3222}}},           // 446 processorOperation
	{Rule: 223, Stop: true},                                          // 447 processorOperation
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3224}}},           // 448 alterJunction
	{Rule: 224, Stop: true},                                          // 449 alterJunction
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3234}}},           // 450 alterDeduplicator
	{Rule: 225, Stop: true},                                          // 451 alterDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3249}}},           // 452 deduplicatorOperation
	{Rule: 226, Stop: true},                                          // 453 deduplicatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3251}}},           // 454 alterReorderer
	{Rule: 227, Stop: true},                                          // 455 alterReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3266}}},           // 456 reordererOperation
	{Rule: 228, Stop: true},                                          // 457 reordererOperation
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3268}}},           // 458 createWindow
	{Rule: 229, Stop: true},                                          // 459 createWindow
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3303}}},           // 460 windowExtent
	{Rule: 230, Stop: true},                                          // 461 windowExtent
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3308}}},           // 462 windowStep
	{Rule: 231, Stop: true},                                          // 463 windowStep
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3311}}},           // 464 windowAlignment
	{Rule: 232, Stop: true},                                          // 465 windowAlignment
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3320}}},           // 466 windowOffset
	{Rule: 233, Stop: true},                                          // 467 windowOffset
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3323}}},           // 468 windowLateness
	{Rule: 234, Stop: true},                                          // 469 windowLateness
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3326}}},           // 470 windowSession
	{Rule: 235, Stop: true},                                          // 471 windowSession
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3334}}},           // 472 sessionWidth
	{Rule: 236, Stop: true},                                          // 473 sessionWidth
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3337}}},           // 474 groupBy
	{Rule: 237, Stop: true},                                          // 475 groupBy
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3347}}},           // 476 ranking
	{Rule: 238, Stop: true},                                          // 477 ranking
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3366}}},           // 478 rankingKey
	{Rule: 239, Stop: true},                                          // 479 rankingKey
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3378}}},           // 480 windowBounds
	{Rule: 240, Stop: true},                                          // 481 windowBounds
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3380}}},           // 482 messageBound
	{Rule: 241, Stop: true},                                          // 483 messageBound
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3383}}},           // 484 durationBound
	{Rule: 242, Stop: true},                                          // 485 durationBound
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3387}}},           // 486 createCorrelator
	{Rule: 243, Stop: true},                                          // 487 createCorrelator
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3424}}},           // 488 timeoutAction
	{Rule: 244, Stop: true},                                          // 489 timeoutAction
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3426}}},           // 490 createInferencer
	{Rule: 245, Stop: true},                                          // 491 createInferencer
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3480}}},           // 492 tensorInput
	{Rule: 246, Stop: true},                                          // 493 tensorInput
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3484}}},           // 494 tensorDeclaration
	{Rule: 247, Stop: true},                                          // 495 tensorDeclaration
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3506}}},           // 496 tensorDimension
	{Rule: 248, Stop: true},                                          // 497 tensorDimension
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3508}}},           // 498 createWasm
	{Rule: 249, Stop: true},                                          // 499 createWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3552}}},           // 500 resetWasm
	{Rule: 250, Stop: true},                                          // 501 resetWasm
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3581}}},           // 502 branchValue
	{Rule: 251, Stop: true},                                          // 503 branchValue
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3588}}},           // 504 signedLiteral
	{Rule: 252, Stop: true},                                          // 505 signedLiteral
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3590}}},           // 506 number
	{Rule: 253, Stop: true},                                          // 507 number
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3592}}},           // 508 createGenerator
	{Rule: 254, Stop: true},                                          // 509 createGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3608}}},           // 510 alterGenerator
	{Rule: 255, Stop: true},                                          // 511 alterGenerator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3634}}},           // 512 generatorOperation
	{Rule: 256, Stop: true},                                          // 513 generatorOperation
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3637}}},           // 514 createIngestor
	{Rule: 257, Stop: true},                                          // 515 createIngestor
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3657}}},           // 516 ingestError
	{Rule: 258, Stop: true},                                          // 517 ingestError
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3665}}},           // 518 generalRoute
	{Rule: 259, Stop: true},                                          // 519 generalRoute
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3692}}},           // 520 ingestOrigin
	{Rule: 260, Stop: true},                                          // 521 ingestOrigin
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3694}}},           // 522 decoding
	{Rule: 261, Stop: true},                                          // 523 decoding
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3732}}},           // 524 placedField
	{Rule: 262, Stop: true},                                          // 525 placedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3749}}},           // 526 decodedField
	{Rule: 263, Stop: true},                                          // 527 decodedField
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3761}}},           // 528 fieldOption
	{Rule: 264, Stop: true},                                          // 529 fieldOption
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3763}}},           // 530 timestamp
	{Rule: 265, Stop: true},                                          // 531 timestamp
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3782}}},           // 532 ingestSource
	{Rule: 266, Stop: true},                                          // 533 ingestSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3784}}},           // 534 kafkaSource
	{Rule: 267, Stop: true},                                          // 535 kafkaSource
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3801}}},           // 536 tombstoneRule
	{Rule: 268, Stop: true},                                          // 537 tombstoneRule
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3809}}},           // 538 kafkaOffset
	{Rule: 269, Stop: true},                                          // 539 kafkaOffset
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3811}}},           // 540 natsSource
	{Rule: 270, Stop: true},                                          // 541 natsSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3825}}},           // 542 endpointSource
	{Rule: 271, Stop: true},                                          // 543 endpointSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3831}}},           // 544 pathSource
	{Rule: 272, Stop: true},                                          // 545 pathSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3852}}},           // 546 endpointMode
	{Rule: 273, Stop: true},                                          // 547 endpointMode
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3854}}},           // 548 httpSource
	{Rule: 274, Stop: true},                                          // 549 httpSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3859}}},           // 550 prometheusSource
	{Rule: 275, Stop: true},                                          // 551 prometheusSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3866}}},           // 552 pulsarSource
	{Rule: 276, Stop: true},                                          // 553 pulsarSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3879}}},           // 554 rabbitmqSource
	{Rule: 277, Stop: true},                                          // 555 rabbitmqSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3890}}},           // 556 sqsSource
	{Rule: 278, Stop: true},                                          // 557 sqsSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3901}}},           // 558 redisSource
	{Rule: 279, Stop: true},                                          // 559 redisSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3910}}},           // 560 mqttSource
	{Rule: 280, Stop: true},                                          // 561 mqttSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3939}}},           // 562 zeromqSource
	{Rule: 281, Stop: true},                                          // 563 zeromqSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3945}}},           // 564 websocketsSource
	{Rule: 282, Stop: true},                                          // 565 websocketsSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3951}}},           // 566 syslogSource
	{Rule: 283, Stop: true},                                          // 567 syslogSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3957}}},           // 568 clientSource
	{Rule: 284, Stop: true},                                          // 569 clientSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3967}}},           // 570 requiredUsers
	{Rule: 285, Stop: true},                                          // 571 requiredUsers
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3977}}},           // 572 instances
	{Rule: 286, Stop: true},                                          // 573 instances
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3983}}},           // 574 logMode
	{Rule: 287, Stop: true},                                          // 575 logMode
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3987}}},           // 576 mqttMode
	{Rule: 288, Stop: true},                                          // 577 mqttMode
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3989}}},           // 578 ackParallel
	{Rule: 289, Stop: true},                                          // 579 ackParallel
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4002}}},           // 580 batchTimeout
	{Rule: 290, Stop: true},                                          // 581 batchTimeout
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4006}}},           // 582 ackSequential
	{Rule: 291, Stop: true},                                          // 583 ackSequential
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4014}}},           // 584 noAckParallel
	{Rule: 292, Stop: true},                                          // 585 noAckParallel
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4017}}},           // 586 noAckSequential
	{Rule: 293, Stop: true},                                          // 587 noAckSequential
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4020}}},           // 588 quiesce
	{Rule: 294, Stop: true},                                          // 589 quiesce
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4040}}},           // 590 quiesceMode
	{Rule: 295, Stop: true},                                          // 591 quiesceMode
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4061}}},           // 592 ingestorEntity
	{Rule: 296, Stop: true},                                          // 593 ingestorEntity
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4064}}},           // 594 alterIngestor
	{Rule: 297, Stop: true},                                          // 595 alterIngestor
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4114}}},           // 596 ingestorOperation
	{Rule: 298, Stop: true},                                          // 597 ingestorOperation
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4116}}},           // 598 createEmitter
	{Rule: 299, Stop: true},                                          // 599 createEmitter
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4163}}},           // 600 emitTarget
	{Rule: 300, Stop: true},                                          // 601 emitTarget
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4165}}},           // 602 emitEncoding
	{Rule: 301, Stop: true},                                          // 603 emitEncoding
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4186}}},           // 604 codecSink
	{Rule: 302, Stop: true},                                          // 605 codecSink
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4188}}},           // 606 kafkaSink
	{Rule: 303, Stop: true},                                          // 607 kafkaSink
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4196}}},           // 608 natsSink
	{Rule: 304, Stop: true},                                          // 609 natsSink
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4203}}},           // 610 pulsarSink
	{Rule: 305, Stop: true},                                          // 611 pulsarSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4211}}},           // 612 rabbitmqSink
	{Rule: 306, Stop: true},                                          // 613 rabbitmqSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4219}}},           // 614 redisSink
	{Rule: 307, Stop: true},                                          // 615 redisSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4228}}},           // 616 mqttSink
	{Rule: 308, Stop: true},                                          // 617 mqttSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4236}}},           // 618 zeromqSink
	{Rule: 309, Stop: true},                                          // 619 zeromqSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4242}}},           // 620 sqsSink
	{Rule: 310, Stop: true},                                          // 621 sqsSink
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4252}}},           // 622 fifoGroup
	{Rule: 311, Stop: true},                                          // 623 fifoGroup
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4259}}},           // 624 sqsSinkMode
	{Rule: 312, Stop: true},                                          // 625 sqsSinkMode
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4276}}},           // 626 sqsQueue
	{Rule: 313, Stop: true},                                          // 627 sqsQueue
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4278}}},           // 628 sentrySink
	{Rule: 314, Stop: true},                                          // 629 sentrySink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4284}}},           // 630 syslogSink
	{Rule: 315, Stop: true},                                          // 631 syslogSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4290}}},           // 632 noAckMode
	{Rule: 316, Stop: true},                                          // 633 noAckMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4294}}},           // 634 ackMode
	{Rule: 317, Stop: true},                                          // 635 ackMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4306}}},           // 636 brokerMode
	{Rule: 318, Stop: true},                                          // 637 brokerMode
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4308}}},           // 638 mqttSinkMode
	{Rule: 319, Stop: true},                                          // 639 mqttSinkMode
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4317}}},           // 640 natsSinkMode
	{Rule: 320, Stop: true},                                          // 641 natsSinkMode
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4325}}},           // 642 rowSink
	{Rule: 321, Stop: true},                                          // 643 rowSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4327}}},           // 644 clickhouseSink
	{Rule: 322, Stop: true},                                          // 645 clickhouseSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4339}}},           // 646 postgresSink
	{Rule: 323, Stop: true},                                          // 647 postgresSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4359}}},           // 648 mysqlSink
	{Rule: 324, Stop: true},                                          // 649 mysqlSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4376}}},           // 650 mongodbSink
	{Rule: 325, Stop: true},                                          // 651 mongodbSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4395}}},           // 652 icebergSink
	{Rule: 326, Stop: true},                                          // 653 icebergSink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4410}}},           // 654 parquetSink
	{Rule: 327, Stop: true},                                          // 655 parquetSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4423}}},           // 656 linesSink
	{Rule: 328, Stop: true},                                          // 657 linesSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4436}}},           // 658 objectPlace
	{Rule: 329, Stop: true},                                          // 659 objectPlace
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4442}}},           // 660 partitionBy
	{Rule: 330, Stop: true},                                          // 661 partitionBy
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4458}}},           // 662 compression
	{Rule: 331, Stop: true},                                          // 663 compression
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4461}}},           // 664 conflictAction
	{Rule: 332, Stop: true},                                          // 665 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4464}}},           // 666 valuesMap
	{Rule: 333, Stop: true},                                          // 667 valuesMap
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4479}}},           // 668 valueItem
	{Rule: 334, Stop: true},                                          // 669 valueItem
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4483}}},           // 670 conflictTarget
	{Rule: 335, Stop: true},                                          // 671 conflictTarget
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4497}}},           // 672 maxBatch
	{Rule: 336, Stop: true},                                          // 673 maxBatch
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4502}}},           // 674 commitPolicy
	{Rule: 337, Stop: true},                                          // 675 commitPolicy
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4509}}},           // 676 httpSink
	{Rule: 338, Stop: true},                                          // 677 httpSink
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4520}}},           // 678 method
	{Rule: 339, Stop: true},                                          // 679 method
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4523}}},           // 680 requestMode
	{Rule: 340, Stop: true},                                          // 681 requestMode
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4527}}},           // 682 clientSink
	{Rule: 341, Stop: true},                                          // 683 clientSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4537}}},           // 684 clientBatch
	{Rule: 342, Stop: true},                                          // 685 clientBatch
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4545}}},           // 686 alterEmitter
	{Rule: 343, Stop: true},                                          // 687 alterEmitter
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4587}}},           // 688 emitterOperation
	{Rule: 344, Stop: true},                                          // 689 emitterOperation
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4594}}},           // 690 anySinkMode
	{Rule: 345, Stop: true},                                          // 691 anySinkMode
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4596}}},           // 692 word
	{Rule: 346, Stop: true},                                          // 693 word
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4598}}},           // 694 name
	{Rule: 347, Stop: true},                                          // 695 name
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4600}}},           // 696 relayName
	{Rule: 348, Stop: true},                                          // 697 relayName
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4602}}},           // 698 ident
	{Rule: 349, Stop: true},                                          // 699 ident
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4604}}},           // 700 instantWord
	{Rule: 350, Stop: true},                                          // 701 instantWord
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4606}}},           // 702 freshName
	{Rule: 351, Stop: true},                                          // 703 freshName
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4608}}},           // 704 freshRelay
	{Rule: 352, Stop: true},                                          // 705 freshRelay
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4610}}},           // 706 freshField
	{Rule: 353, Stop: true},                                          // 707 freshField
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4612}}},           // 708 field
	{Rule: 354, Stop: true},                                          // 709 field
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4614}}},           // 710 schemaRef
	{Rule: 355, Stop: true},                                          // 711 schemaRef
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4616}}},           // 712 jsonWireSchemaRef
	{Rule: 356, Stop: true},                                          // 713 jsonWireSchemaRef
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4618}}},           // 714 cborWireSchemaRef
	{Rule: 357, Stop: true},                                          // 715 cborWireSchemaRef
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4620}}},           // 716 avroWireSchemaRef
	{Rule: 358, Stop: true},                                          // 717 avroWireSchemaRef
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4622}}},           // 718 codecRef
	{Rule: 359, Stop: true},                                          // 719 codecRef
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4624}}},           // 720 resourceRef
	{Rule: 360, Stop: true},                                          // 721 resourceRef
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4626}}},           // 722 clientRef
	{Rule: 361, Stop: true},                                          // 723 clientRef
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4628}}},           // 724 vhostRef
	{Rule: 362, Stop: true},                                          // 725 vhostRef
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4630}}},           // 726 endpointRef
	{Rule: 363, Stop: true},                                          // 727 endpointRef
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4632}}},           // 728 signalingRef
	{Rule: 364, Stop: true},                                          // 729 signalingRef
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4634}}},           // 730 branchRef
	{Rule: 365, Stop: true},                                          // 731 branchRef
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4636}}},           // 732 relayRef
	{Rule: 366, Stop: true},                                          // 733 relayRef
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4638}}},           // 734 ingestorRef
	{Rule: 367, Stop: true},                                          // 735 ingestorRef
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4640}}},           // 736 reingestorRef
	{Rule: 368, Stop: true},                                          // 737 reingestorRef
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4642}}},           // 738 junctionRef
	{Rule: 369, Stop: true},                                          // 739 junctionRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4644}}},           // 740 deduplicatorRef
	{Rule: 370, Stop: true},                                          // 741 deduplicatorRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4646}}},           // 742 reordererRef
	{Rule: 371, Stop: true},                                          // 743 reordererRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4648}}},           // 744 windowRef
	{Rule: 372, Stop: true},                                          // 745 windowRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4650}}},           // 746 correlatorRef
	{Rule: 373, Stop: true},                                          // 747 correlatorRef
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 4652}}},           // 748 inferencerRef
	{Rule: 374, Stop: true},                                          // 749 inferencerRef
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4654}}},           // 750 wasmRef
	{Rule: 375, Stop: true},                                          // 751 wasmRef
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 4656}}},           // 752 generatorRef
	{Rule: 376, Stop: true},                                          // 753 generatorRef
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 4658}}},           // 754 emitterRef
	{Rule: 377, Stop: true},                                          // 755 emitterRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 4660}}},           // 756 placementRef
	{Rule: 378, Stop: true},                                          // 757 placementRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 4662}}},           // 758 hashMapRef
	{Rule: 379, Stop: true},                                          // 759 hashMapRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 4664}}},           // 760 udfRef
	{Rule: 380, Stop: true},                                          // 761 udfRef
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 4666}}},           // 762 nodeMember
	{Rule: 381, Stop: true},                                          // 763 nodeMember
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 4668}}},           // 764 domainRef
	{Rule: 382, Stop: true},                                          // 765 domainRef
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 4670}}},           // 766 userRef
	{Rule: 383, Stop: true},                                          // 767 userRef
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 4672}}},           // 768 tokenRef
	{Rule: 384, Stop: true},                                          // 769 tokenRef
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 4674}}},           // 770 subscriptionRef
	{Rule: 385, Stop: true},                                          // 771 subscriptionRef
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 4676}}},           // 772 nodeRef
	{Rule: 386, Stop: true},                                          // 773 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 775, Callee: 2}}},   // 774 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 776, Set: 0}}},    // 775 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 776 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 778, Callee: 134}}}, // 777 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 779, Set: 0}}},    // 778 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 779 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 3}}},   // 780 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 6}}},   // 781 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 104}}}, // 782 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 106}}}, // 783 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 109}}}, // 784 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 12}}},  // 785 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 16}}},  // 786 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 125}}}, // 787 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 126}}}, // 788 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 127}}}, // 789 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 128}}}, // 790 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 129}}}, // 791 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 103}}}, // 792 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 130}}}, // 793 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 67}}},  // 794 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 68}}},  // 795 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 250}}}, // 796 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 98}}},  // 797 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 115}}}, // 798 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 116}}}, // 799 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 117}}}, // 800 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 120}}}, // 801 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 119}}}, // 802 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 131}}}, // 803 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 132}}}, // 804 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 21}}},  // 805 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 808, Callee: 22}}},  // 806 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 780}, {Kind: Step, Target: 781}, {Kind: Step, Target: 782}, {Kind: Step, Target: 783}, {Kind: Step, Target: 784}, {Kind: Step, Target: 785}, {Kind: Step, Target: 786}, {Kind: Step, Target: 787}, {Kind: Step, Target: 788}, {Kind: Step, Target: 789}, {Kind: Step, Target: 790}, {Kind: Step, Target: 791}, {Kind: Step, Target: 792}, {Kind: Step, Target: 793}, {Kind: Step, Target: 794}, {Kind: Step, Target: 795}, {Kind: Step, Target: 796}, {Kind: Step, Target: 797}, {Kind: Step, Target: 798}, {Kind: Step, Target: 799}, {Kind: Step, Target: 800}, {Kind: Step, Target: 801}, {Kind: Step, Target: 802}, {Kind: Step, Target: 803}, {Kind: Step, Target: 804}, {Kind: Step, Target: 805}, {Kind: Step, Target: 806}}}, // 807 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 808 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 817, Set: 1}}},                                             // 809 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 813, Callee: 154}}},                                          // 810 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 813, Callee: 156}}},                                          // 811 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 810}, {Kind: Step, Target: 811}, {Kind: Step, Target: 813}}}, // 812 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 814}}},                                                       // 813 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 818, Callee: 4}}},                                            // 814 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 818, Callee: 101}}},                                          // 815 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 818, Callee: 25}}},                                           // 816 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 812}, {Kind: Step, Target: 815}, {Kind: Step, Target: 816}}}, // 817 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 818 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 841, Callee: 7}}},                                            // 819 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 841, Callee: 17}}},                                           // 820 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 841, Callee: 28}}},                                           // 821 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 841, Callee: 37}}},                                           // 822 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 841, Callee: 49}}},                                           // 823 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 841, Callee: 89}}},                                           // 824 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 841, Callee: 70}}},                                           // 825 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 841, Callee: 72}}},                                           // 826 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 841, Callee: 77}}},                                           // 827 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 841, Callee: 83}}},                                           // 828 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 841, Callee: 85}}},                                           // 829 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 841, Callee: 257}}},                                          // 830 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 833, Callee: 157}}},                                          // 831 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 831}, {Kind: Step, Target: 833}}},                            // 832 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 834}}},                                                       // 833 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 841, Callee: 5}}},                                            // 834 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 841, Callee: 254}}},                                          // 835 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 841, Callee: 65}}},                                           // 836 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 841, Callee: 92}}},                                           // 837 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 841, Callee: 97}}},                                           // 838 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 841, Callee: 99}}},                                           // 839 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 819}, {Kind: Step, Target: 820}, {Kind: Step, Target: 821}, {Kind: Step, Target: 822}, {Kind: Step, Target: 823}, {Kind: Step, Target: 824}, {Kind: Step, Target: 825}, {Kind: Step, Target: 826}, {Kind: Step, Target: 827}, {Kind: Step, Target: 828}, {Kind: Step, Target: 829}, {Kind: Step, Target: 830}, {Kind: Step, Target: 832}, {Kind: Step, Target: 835}, {Kind: Step, Target: 836}, {Kind: Step, Target: 837}, {Kind: Step, Target: 838}, {Kind: Step, Target: 839}}}, // 840 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 841 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 852, Callee: 210}}}, // 842 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 852, Callee: 215}}}, // 843 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 852, Callee: 218}}}, // 844 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 852, Callee: 221}}}, // 845 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 852, Callee: 229}}}, // 846 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 852, Callee: 243}}}, // 847 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 852, Callee: 245}}}, // 848 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 852, Callee: 249}}}, // 849 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 852, Callee: 299}}}, // 850 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 842}, {Kind: Step, Target: 843}, {Kind: Step, Target: 844}, {Kind: Step, Target: 845}, {Kind: Step, Target: 846}, {Kind: Step, Target: 847}, {Kind: Step, Target: 848}, {Kind: Step, Target: 849}, {Kind: Step, Target: 850}}}, // 851 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 852 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 867, Set: 2}}},    // 853 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 868, Callee: 11}}},  // 854 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 868, Callee: 35}}},  // 855 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 868, Callee: 45}}},  // 856 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 868, Callee: 87}}},  // 857 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 868, Callee: 297}}}, // 858 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 868, Callee: 211}}}, // 859 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 868, Callee: 224}}}, // 860 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 868, Callee: 225}}}, // 861 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 868, Callee: 227}}}, // 862 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 868, Callee: 255}}}, // 863 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 868, Callee: 343}}}, // 864 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 868, Callee: 95}}},  // 865 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 868, Callee: 18}}},  // 866 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 854}, {Kind: Step, Target: 855}, {Kind: Step, Target: 856}, {Kind: Step, Target: 857}, {Kind: Step, Target: 858}, {Kind: Step, Target: 859}, {Kind: Step, Target: 860}, {Kind: Step, Target: 861}, {Kind: Step, Target: 862}, {Kind: Step, Target: 863}, {Kind: Step, Target: 864}, {Kind: Step, Target: 865}, {Kind: Step, Target: 866}}}, // 867 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 868 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 871, Set: 3}}},                                                                             // 869 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 869}, {Kind: Step, Target: 871}}},                                                            // 870 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 872}}},                                                                                       // 871 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 873, Set: 4}}},                                                                             // 872 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 876, Callee: 351}}},                                                                          // 873 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 876, Callee: 8}}},                                                                            // 874 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 870}, {Kind: Step, Target: 874}}},                                                            // 875 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 878}}},                                                                                       // 876 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 879, Callee: 9}}},                                                                            // 877 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 877}, {Kind: Step, Target: 879}}},                                                            // 878 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 879 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 881, Set: 5}}},                                                                             // 880 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 882, Set: 4}}},                                                                             // 881 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 883, Callee: 351}}},                                                                          // 882 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 884, Set: 6}}},                                                                             // 883 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 885, Set: 7}}},                                                                             // 884 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 886, Callee: 160}}},                                                                          // 885 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 887, Set: 8}}},                                                                             // 886 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 888, Callee: 160}}},                                                                          // 887 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 888 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 890, Set: 9}}},                                                                             // 889 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 891, Callee: 10}}},                                                                           // 890 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 891 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 893, Set: 10}}},                                                                           // 892 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 900, Set: 11}}},                                                                           // 893 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 895, Set: 12}}},                                                                           // 894 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 900, Set: 11}}},                                                                           // 895 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 900, Set: 13}}},                                                                           // 896 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 898, Set: 14}}},                                                                           // 897 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 900, Set: 15}}},                                                                           // 898 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 892}, {Kind: Step, Target: 894}, {Kind: Step, Target: 896}, {Kind: Step, Target: 897}}},     // 899 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 900 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 902, Set: 4}}},                                                                            // 901 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 903, Set: 16}}},                                                                           // 902 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 904, Set: 9}}},                                                                            // 903 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 905, Callee: 10}}},                                                                          // 904 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 905 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 908, Set: 17}}},                                                                           // 906 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 909, Callee: 13}}},                                                                          // 907 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 907}, {Kind: Step, Target: 909}}},                                                           // 908 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 909 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 913, Set: 18}}},                                                                           // 910 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 914, Set: 19}}},                                                                           // 911 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 914, Callee: 14}}},                                                                          // 912 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 911}, {Kind: Step, Target: 912}}},                                                           // 913 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 916}}},                                                                                      // 914 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 917, Callee: 15}}},                                                                          // 915 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 915}, {Kind: Step, Target: 917}}},                                                           // 916 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 917 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 921, Set: 20}}},                                                                           // 918 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 921, Callee: 350}}},                                                                         // 919 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 918}, {Kind: Step, Target: 919}}},                                                           // 920 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 921 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 923, Set: 21}}},                                                                           // 922 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 924, Set: 22}}},                                                                           // 923 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 925, Set: 23}}},                                                                           // 924 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 925 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 927, Set: 24}}},                                                                           // 926 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 927 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 929, Set: 25}}},                                                                           // 928 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 930, Callee: 351}}},                                                                         // 929 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 931, Set: 6}}},                                                                            // 930 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 932, Set: 26}}},                                                                           // 931 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 933, Set: 20}}},                                                                           // 932 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 933 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 935, Set: 25}}},                                                                           // 934 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 936, Callee: 383}}},                                                                         // 935 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 937, Set: 16}}},                                                                           // 936 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 938, Set: 26}}},                                                                           // 937 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 939, Set: 20}}},                                                                           // 938 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 939 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 942, Set: 4}}},                                                                            // 940 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 943, Callee: 155}}},                                                                         // 941 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 941}, {Kind: Step, Target: 943}}},                                                           // 942 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 944}}},                                                                                      // 943 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 945, Callee: 382}}},                                                                         // 944 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 945 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 948, Set: 25}}},                                                                           // 946 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 949, Callee: 155}}},                                                                         // 947 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 947}, {Kind: Step, Target: 949}}},                                                           // 948 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 950}}},                                                                                      // 949 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 951, Callee: 383}}},                                                                         // 950 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 951 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 953, Set: 27}}},                                                                           // 952 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 954, Callee: 23}}},                                                                          // 953 grant
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 955, Set: 28}}},                                                                           // 954 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 956, Callee: 383}}},                                                                         // 955 grant
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 956 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 958, Set: 29}}},                                                                           // 957 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 959, Callee: 23}}},                                                                          // 958 revoke
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 960, Set: 30}}},                                                                           // 959 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 961, Callee: 383}}},                                                                         // 960 revoke
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 961 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 963, Set: 31}}},                                                                           // 962 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 967, Set: 32}}},                                                                           // 963 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 968, Set: 33}}},                                                                           // 964 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 966, Set: 4}}},                                                                            // 965 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 968, Callee: 382}}},                                                                         // 966 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 964}, {Kind: Step, Target: 965}}},                                                           // 967 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 968 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 971, Set: 34}}},                                                                           // 969 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 972, Callee: 27}}},                                                                          // 970 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 970}, {Kind: Step, Target: 972}}},                                                           // 971 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 972 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 974, Set: 35}}},                                                                           // 973 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 976, Callee: 351}}},                                                                         // 974 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 977, Callee: 27}}},                                                                          // 975 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 975}, {Kind: Step, Target: 977}}},                                                           // 976 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 978}}},                                                                                      // 977 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 979, Set: 36}}},                                                                           // 978 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 980, Set: 37}}},                                                                           // 979 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 981, Callee: 160}}},                                                                         // 980 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 981 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 984, Set: 35}}},                                                                           // 982 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 985, Callee: 155}}},                                                                         // 983 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 983}, {Kind: Step, Target: 985}}},                                                           // 984 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 986}}},                                                                                      // 985 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 988, Callee: 384}}},                                                                         // 986 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 989, Callee: 27}}},                                                                          // 987 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 987}, {Kind: Step, Target: 989}}},                                                           // 988 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 989 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 991, Set: 38}}},                                                                           // 990 forUser
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 992, Callee: 383}}},                                                                         // 991 forUser
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 992 forUser
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 994, Set: 39}}},                                                                           // 993 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 995, Callee: 351}}},                                                                         // 994 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 996, Callee: 29}}},                                                                          // 995 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 996 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 998, Set: 40}}},                                                                           // 997 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1003, Callee: 30}}},                                                                         // 998 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1000, Set: 41}}},                                                                          // 999 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1002, Callee: 30}}},                                                                         // 1000 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 999}}},                                                                                      // 1001 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1005}}},                                                                                     // 1002 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1001}, {Kind: Step, Target: 1004}}},                                                         // 1003 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1007}}},                                                                                     // 1004 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1003}}},                                                                                     // 1005 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1008, Set: 41}}},                                                                          // 1006 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1006}, {Kind: Step, Target: 1008}}},                                                         // 1007 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1009}}},                                                                                     // 1008 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1010, Set: 42}}},                                                                          // 1009 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 1010 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1012, Callee: 353}}},                                                                        // 1011 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1013, Callee: 32}}},                                                                         // 1012 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1014, Callee: 31}}},                                                                         // 1013 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 1014 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1017, Set: 43}}},                                                                          // 1015 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1018, Set: 44}}},                                                                          // 1016 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1016}, {Kind: Step, Target: 1018}}},                                                         // 1017 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1025}}},                                                                                     // 1018 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1021, Set: 44}}},                                                                          // 1019 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1022, Set: 43}}},                                                                          // 1020 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1020}, {Kind: Step, Target: 1022}}},                                                         // 1021 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1025}}},                                                                                     // 1022 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1025}}},                                                                                     // 1023 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1015}, {Kind: Step, Target: 1019}, {Kind: Step, Target: 1023}}},                             // 1024 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 1025 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1044, Callee: 33}}},                                                                         // 1026 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1028, Set: 45}}},                                                                          // 1027 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1029, Set: 46}}},                                                                          // 1028 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1032, Callee: 32}}},                                                                         // 1029 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1031, Set: 41}}},                                                                          // 1030 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1033, Callee: 34}}},                                                                         // 1031 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1030}}},                                                                                     // 1032 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1034}}},                                                                                     // 1033 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1032}, {Kind: Step, Target: 1035}}},                                                         // 1034 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1036}}},                                                                                     // 1035 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1037, Set: 47}}},                                                                          // 1036 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1044}}},                                                                                     // 1037 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1039, Set: 48}}},                                                                          // 1038 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1040, Set: 46}}},                                                                          // 1039 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1041, Callee: 32}}},                                                                         // 1040 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1042, Set: 47}}},                                                                          // 1041 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1044}}},                                                                                     // 1042 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1026}, {Kind: Step, Target: 1027}, {Kind: Step, Target: 1038}}},                             // 1043 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 1044 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1046, Set: 49}}},                                                                          // 1045 scalarType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1046 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1048, Set: 23}}},                                                                          // 1047 dimension
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1048 dimension
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1050, Set: 39}}},                                                                          // 1049 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1051, Callee: 355}}},                                                                        // 1050 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1056, Callee: 36}}},                                                                         // 1051 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1053, Set: 41}}},                                                                          // 1052 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1055, Callee: 36}}},                                                                         // 1053 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1052}}},                                                                                     // 1054 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1058}}},                                                                                     // 1055 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1054}, {Kind: Step, Target: 1057}}},                                                         // 1056 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1060}}},                                                                                     // 1057 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1056}}},                                                                                     // 1058 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1061, Set: 41}}},                                                                          // 1059 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1059}, {Kind: Step, Target: 1061}}},                                                         // 1060 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1061 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1063, Set: 50}}},                                                                          // 1062 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1064, Set: 51}}},                                                                          // 1063 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1085, Callee: 30}}},                                                                         // 1064 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1066, Set: 52}}},                                                                          // 1065 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1067, Set: 51}}},                                                                          // 1066 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1085, Callee: 354}}},                                                                        // 1067 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1069, Set: 53}}},                                                                          // 1068 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1070, Set: 51}}},                                                                          // 1069 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1071, Callee: 354}}},                                                                        // 1070 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1072, Set: 28}}},                                                                          // 1071 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1073, Callee: 353}}},                                                                        // 1072 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1085}}},                                                                                     // 1073 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1075, Set: 2}}},                                                                           // 1074 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1076, Set: 51}}},                                                                          // 1075 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1082, Callee: 354}}},                                                                        // 1076 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1078, Set: 16}}},                                                                          // 1077 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1079, Set: 54}}},                                                                          // 1078 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1083, Callee: 32}}},                                                                         // 1079 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1081, Set: 55}}},                                                                          // 1080 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1083, Set: 56}}},                                                                          // 1081 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1077}, {Kind: Step, Target: 1080}}},                                                         // 1082 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1085}}},                                                                                     // 1083 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1062}, {Kind: Step, Target: 1065}, {Kind: Step, Target: 1068}, {Kind: Step, Target: 1074}}}, // 1084 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1085 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1123, Set: 57}}},                                                                          // 1086 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1088, Set: 58}}},                                                                          // 1087 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1089, Set: 39}}},                                                                          // 1088 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1090, Callee: 351}}},                                                                        // 1089 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1091, Callee: 38}}},                                                                         // 1090 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1092, Set: 40}}},                                                                          // 1091 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1097, Callee: 39}}},                                                                         // 1092 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1094, Set: 41}}},                                                                          // 1093 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1096, Callee: 39}}},                                                                         // 1094 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1093}}},                                                                                     // 1095 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1099}}},                                                                                     // 1096 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1095}, {Kind: Step, Target: 1098}}},                                                         // 1097 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1101}}},                                                                                     // 1098 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1097}}},                                                                                     // 1099 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1102, Set: 41}}},                                                                          // 1100 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1100}, {Kind: Step, Target: 1102}}},                                                         // 1101 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1103}}},                                                                                     // 1102 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1104, Set: 42}}},                                                                          // 1103 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1124}}},                                                                                     // 1104 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1106, Set: 59}}},                                                                          // 1105 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1107, Set: 39}}},                                                                          // 1106 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1108, Callee: 351}}},                                                                        // 1107 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1109, Callee: 38}}},                                                                         // 1108 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1110, Set: 40}}},                                                                          // 1109 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1115, Callee: 42}}},                                                                         // 1110 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1112, Set: 41}}},                                                                          // 1111 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1114, Callee: 42}}},                                                                         // 1112 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1111}}},                                                                                     // 1113 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1117}}},                                                                                     // 1114 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1113}, {Kind: Step, Target: 1116}}},                                                         // 1115 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1119}}},                                                                                     // 1116 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1115}}},                                                                                     // 1117 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1120, Set: 41}}},                                                                          // 1118 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1118}, {Kind: Step, Target: 1120}}},                                                         // 1119 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1121}}},                                                                                     // 1120 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1122, Set: 42}}},                                                                          // 1121 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1124}}},                                                                                     // 1122 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1087}, {Kind: Step, Target: 1105}}},                                                         // 1123 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1124 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1126, Set: 60}}},                                                                          // 1125 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1127, Set: 61}}},                                                                          // 1126 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1127 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1129, Callee: 353}}},                                                                        // 1128 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1131, Callee: 41}}},                                                                         // 1129 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1132, Set: 43}}},                                                                          // 1130 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1130}, {Kind: Step, Target: 1132}}},                                                         // 1131 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1134}}},                                                                                     // 1132 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1135, Callee: 40}}},                                                                         // 1133 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1133}, {Kind: Step, Target: 1135}}},                                                         // 1134 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1135 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1141, Callee: 43}}},                                                                         // 1136 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1138, Set: 62}}},                                                                          // 1137 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1141, Set: 20}}},                                                                          // 1138 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1141, Set: 63}}},                                                                          // 1139 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1136}, {Kind: Step, Target: 1137}, {Kind: Step, Target: 1139}}},                             // 1140 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1141 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1143, Set: 64}}},                                                                          // 1142 jsonType
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1143 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1145, Callee: 353}}},                                                                        // 1144 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1147, Callee: 44}}},                                                                         // 1145 avroField
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1148, Set: 43}}},                                                                          // 1146 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1146}, {Kind: Step, Target: 1148}}},                                                         // 1147 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1150}}},                                                                                     // 1148 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1151, Callee: 43}}},                                                                         // 1149 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1149}, {Kind: Step, Target: 1151}}},                                                         // 1150 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1151 avroField
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1153, Set: 65}}},                                                                          // 1152 named
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1154, Set: 20}}},                                                                          // 1153 named
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1154 named
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1156, Set: 66}}},                                                                          // 1155 avroType
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1156 avroType
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1200, Set: 57}}},                                                                          // 1157 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1159, Set: 67}}},                                                                          // 1158 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1160, Set: 39}}},                                                                          // 1159 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1161, Callee: 356}}},                                                                        // 1160 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1166, Callee: 46}}},                                                                         // 1161 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1163, Set: 41}}},                                                                          // 1162 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1165, Callee: 46}}},                                                                         // 1163 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1162}}},                                                                                     // 1164 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1168}}},                                                                                     // 1165 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1164}, {Kind: Step, Target: 1167}}},                                                         // 1166 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1170}}},                                                                                     // 1167 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1166}}},                                                                                     // 1168 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1171, Set: 41}}},                                                                          // 1169 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1169}, {Kind: Step, Target: 1171}}},                                                         // 1170 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1201}}},                                                                                     // 1171 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1173, Set: 68}}},                                                                          // 1172 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1174, Set: 39}}},                                                                          // 1173 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1175, Callee: 357}}},                                                                        // 1174 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1180, Callee: 46}}},                                                                         // 1175 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1177, Set: 41}}},                                                                          // 1176 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1179, Callee: 46}}},                                                                         // 1177 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1176}}},                                                                                     // 1178 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1182}}},                                                                                     // 1179 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1178}, {Kind: Step, Target: 1181}}},                                                         // 1180 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1184}}},                                                                                     // 1181 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1180}}},                                                                                     // 1182 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1185, Set: 41}}},                                                                          // 1183 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1183}, {Kind: Step, Target: 1185}}},                                                         // 1184 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1201}}},                                                                                     // 1185 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1187, Set: 59}}},                                                                          // 1186 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1188, Set: 39}}},                                                                          // 1187 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1189, Callee: 358}}},                                                                        // 1188 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1194, Callee: 47}}},                                                                         // 1189 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1191, Set: 41}}},                                                                          // 1190 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1193, Callee: 47}}},                                                                         // 1191 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1190}}},                                                                                     // 1192 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1196}}},                                                                                     // 1193 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1192}, {Kind: Step, Target: 1195}}},                                                         // 1194 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1198}}},                                                                                     // 1195 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1194}}},                                                                                     // 1196 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1199, Set: 41}}},                                                                          // 1197 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1197}, {Kind: Step, Target: 1199}}},                                                         // 1198 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1201}}},                                                                                     // 1199 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1158}, {Kind: Step, Target: 1172}, {Kind: Step, Target: 1186}}},                             // 1200 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1201 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1214, Callee: 48}}},                                                                         // 1202 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1204, Set: 50}}},                                                                          // 1203 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1205, Set: 51}}},                                                                          // 1204 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1214, Callee: 39}}},                                                                         // 1205 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1207, Set: 2}}},                                                                           // 1206 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1208, Set: 51}}},                                                                          // 1207 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1209, Callee: 354}}},                                                                        // 1208 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1210, Set: 16}}},                                                                          // 1209 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1211, Set: 54}}},                                                                          // 1210 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1212, Callee: 41}}},                                                                         // 1211 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1214}}},                                                                                     // 1212 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1202}, {Kind: Step, Target: 1203}, {Kind: Step, Target: 1206}}},                             // 1213 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1214 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1227, Callee: 48}}},                                                                         // 1215 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1217, Set: 50}}},                                                                          // 1216 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1218, Set: 51}}},                                                                          // 1217 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1227, Callee: 42}}},                                                                         // 1218 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1220, Set: 2}}},                                                                           // 1219 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1221, Set: 51}}},                                                                          // 1220 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1222, Callee: 354}}},                                                                        // 1221 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1223, Set: 16}}},                                                                          // 1222 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1224, Set: 54}}},                                                                          // 1223 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1225, Callee: 44}}},                                                                         // 1224 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1227}}},                                                                                     // 1225 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1215}, {Kind: Step, Target: 1216}, {Kind: Step, Target: 1219}}},                             // 1226 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                                                                                       // 1227 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1250, Callee: 38}}},                                                                         // 1228 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1230, Set: 52}}},                                                                          // 1229 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1231, Set: 51}}},                                                                          // 1230 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1250, Callee: 354}}},                                                                        // 1231 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1233, Set: 53}}},                                                                          // 1232 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1234, Set: 51}}},                                                                          // 1233 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1235, Callee: 354}}},                                                                        // 1234 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1236, Set: 28}}},                                                                          // 1235 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1237, Callee: 353}}},                                                                        // 1236 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1250}}},                                                                                     // 1237 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1239, Set: 2}}},                                                                           // 1238 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1240, Set: 51}}},                                                                          // 1239 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1247, Callee: 354}}},                                                                        // 1240 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1242, Set: 55}}},                                                                          // 1241 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1248, Set: 43}}},                                                                          // 1242 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1244, Set: 16}}},                                                                          // 1243 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1248, Callee: 43}}},                                                                         // 1244 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1246, Set: 52}}},                                                                          // 1245 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1248, Set: 65}}},                                                                          // 1246 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1241}, {Kind: Step, Target: 1243}, {Kind: Step, Target: 1245}}},                             // 1247 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1250}}},                                                                                     // 1248 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1228}, {Kind: Step, Target: 1229}, {Kind: Step, Target: 1232}, {Kind: Step, Target: 1238}}}, // 1249 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                                                                                       // 1250 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1252, Set: 69}}},                                                                          // 1251 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1253, Callee: 351}}},                                                                        // 1252 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1261, Set: 30}}},                                                                          // 1253 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1262, Callee: 50}}},                                                                         // 1254 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1262, Callee: 51}}},                                                                         // 1255 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1262, Callee: 52}}},                                                                         // 1256 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1262, Callee: 53}}},                                                                         // 1257 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1262, Callee: 54}}},                                                                         // 1258 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1262, Callee: 55}}},                                                                         // 1259 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1262, Callee: 56}}},                                                                         // 1260 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1254}, {Kind: Step, Target: 1255}, {Kind: Step, Target: 1256}, {Kind: Step, Target: 1257}, {Kind: Step, Target: 1258}, {Kind: Step, Target: 1259}, {Kind: Step, Target: 1260}}}, // 1261 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                                                           // 1262 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1264, Set: 57}}},                                              // 1263 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1265, Set: 67}}},                                              // 1264 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1266, Set: 39}}},                                              // 1265 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1267, Callee: 356}}},                                            // 1266 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1268, Set: 28}}},                                              // 1267 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1269, Set: 39}}},                                              // 1268 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1271, Callee: 355}}},                                            // 1269 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1272, Callee: 62}}},                                             // 1270 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1270}, {Kind: Step, Target: 1272}}},                             // 1271 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                                                          // 1272 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1274, Set: 57}}},                                              // 1273 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1275, Set: 68}}},                                              // 1274 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1276, Set: 39}}},                                              // 1275 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1277, Callee: 357}}},                                            // 1276 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1278, Set: 28}}},                                              // 1277 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1279, Set: 39}}},                                              // 1278 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1281, Callee: 355}}},                                            // 1279 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1282, Callee: 62}}},                                             // 1280 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1280}, {Kind: Step, Target: 1282}}},                             // 1281 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                                                          // 1282 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1284, Set: 57}}},                                              // 1283 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1285, Set: 59}}},                                              // 1284 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1286, Set: 39}}},                                              // 1285 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1287, Callee: 358}}},                                            // 1286 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1288, Set: 28}}},                                              // 1287 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1289, Set: 39}}},                                              // 1288 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1291, Callee: 355}}},                                            // 1289 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1292, Callee: 62}}},                                             // 1290 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1290}, {Kind: Step, Target: 1292}}},                             // 1291 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                                                          // 1292 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1294, Set: 70}}},                                              // 1293 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1295, Set: 28}}},                                              // 1294 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1296, Set: 39}}},                                              // 1295 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1297, Callee: 355}}},                                            // 1296 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1299, Callee: 58}}},                                             // 1297 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1300, Callee: 62}}},                                             // 1298 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1298}, {Kind: Step, Target: 1300}}},                             // 1299 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                                                          // 1300 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1302, Set: 71}}},                                              // 1301 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1303, Set: 72}}},                                              // 1302 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1304, Callee: 166}}},                                            // 1303 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1305, Callee: 171}}},                                            // 1304 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1306, Set: 73}}},                                              // 1305 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1307, Set: 20}}},                                              // 1306 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1308, Set: 28}}},                                              // 1307 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1309, Set: 39}}},                                              // 1308 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1310, Callee: 355}}},                                            // 1309 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1312, Callee: 58}}},                                             // 1310 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1313, Callee: 62}}},                                             // 1311 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1311}, {Kind: Step, Target: 1313}}},                             // 1312 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                                                          // 1313 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1315, Set: 74}}},                                              // 1314 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1316, Set: 28}}},                                              // 1315 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1317, Set: 39}}},                                              // 1316 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1318, Callee: 355}}},                                            // 1317 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                                                          // 1318 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1320, Callee: 57}}},                                             // 1319 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1321, Set: 28}}},                                              // 1320 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1322, Set: 39}}},                                              // 1321 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1324, Callee: 355}}},                                            // 1322 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1325, Callee: 62}}},                                             // 1323 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1323}, {Kind: Step, Target: 1325}}},                             // 1324 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                                                          // 1325 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1329, Set: 75}}},                                              // 1326 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1328, Set: 76}}},                                              // 1327 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1330, Set: 20}}},                                              // 1328 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1327}, {Kind: Step, Target: 1330}}},                             // 1329 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1333}}},                                                         // 1330 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1332, Set: 77}}},                                              // 1331 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1334, Set: 78}}},                                              // 1332 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1331}, {Kind: Step, Target: 1334}}},                             // 1333 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1338}}},                                                         // 1334 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1338, Set: 79}}},                                              // 1335 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1338, Set: 80}}},                                              // 1336 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1326}, {Kind: Step, Target: 1335}, {Kind: Step, Target: 1336}}}, // 1337 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                                                          // 1338 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1340, Set: 6}}},                                               // 1339 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1341, Set: 81}}},                                              // 1340 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1347, Set: 82}}},                                              // 1341 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1344, Callee: 59}}},                                             // 1342 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1345, Callee: 60}}},                                             // 1343 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1343}, {Kind: Step, Target: 1345}}},                             // 1344 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1348}}},                                                         // 1345 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1348, Callee: 60}}},                                             // 1346 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1342}, {Kind: Step, Target: 1346}}},                             // 1347 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1350}}},                                                         // 1348 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1351, Callee: 61}}},                                             // 1349 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1349}, {Kind: Step, Target: 1351}}},                             // 1350 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                                                          // 1351 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1353, Set: 32}}},                                              // 1352 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1354, Set: 83}}},                                              // 1353 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1355, Set: 20}}},                                              // 1354 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                                                          // 1355 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1357, Set: 32}}},                                              // 1356 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1358, Set: 84}}},                                              // 1357 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1359, Set: 20}}},                                              // 1358 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                                                          // 1359 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1361, Set: 85}}},                                              // 1360 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1362, Set: 86}}},                                              // 1361 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1363, Callee: 158}}},                                            // 1362 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                                                          // 1363 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1365, Set: 87}}},                                              // 1364 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1370, Callee: 63}}},                                             // 1365 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1367, Set: 41}}},                                              // 1366 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1369, Callee: 63}}},                                             // 1367 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1366}}},                                                         // 1368 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1372}}},                                                         // 1369 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1368}, {Kind: Step, Target: 1371}}},                             // 1370 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1374}}},                                                         // 1371 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1370}}},                                                         // 1372 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1375, Set: 41}}},                                              // 1373 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1373}, {Kind: Step, Target: 1375}}},                             // 1374 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                                                          // 1375 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1377, Callee: 354}}},                                            // 1376 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1378, Set: 88}}},                                              // 1377 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1379, Callee: 64}}},                                             // 1378 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                                                          // 1379 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1387, Set: 89}}},                                              // 1380 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1387, Set: 90}}},                                              // 1381 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1387, Set: 91}}},                                              // 1382 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1387, Set: 92}}},                                              // 1383 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1385, Set: 93}}},                                              // 1384 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1387, Callee: 159}}},                                            // 1385 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1380}, {Kind: Step, Target: 1381}, {Kind: Step, Target: 1382}, {Kind: Step, Target: 1383}, {Kind: Step, Target: 1384}}}, // 1386 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1387 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1389, Set: 94}}},                  // 1388 createResource
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1390, Callee: 351}}},                // 1389 createResource
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1390 createResource
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1393, Set: 94}}},                  // 1391 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1394, Callee: 155}}},                // 1392 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1392}, {Kind: Step, Target: 1394}}}, // 1393 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1395}}},                             // 1394 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1396, Callee: 360}}},                // 1395 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1396 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1398, Set: 95}}},                  // 1397 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1399, Set: 94}}},                  // 1398 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1400, Callee: 360}}},                // 1399 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1401, Set: 96}}},                  // 1400 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1402, Set: 20}}},                  // 1401 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1402 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1404, Set: 97}}},                  // 1403 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1405, Set: 94}}},                  // 1404 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1406, Callee: 360}}},                // 1405 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1407, Set: 28}}},                  // 1406 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1417, Callee: 167}}},                // 1407 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1409, Set: 38}}},                  // 1408 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1414, Callee: 69}}},                 // 1409 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1411, Set: 41}}},                  // 1410 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1413, Callee: 69}}},                 // 1411 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1410}}},                             // 1412 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1416}}},                             // 1413 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1412}, {Kind: Step, Target: 1415}}}, // 1414 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1418}}},                             // 1415 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1414}}},                             // 1416 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1408}, {Kind: Step, Target: 1418}}}, // 1417 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1418 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1420, Set: 98}}},                  // 1419 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1437, Callee: 362}}},                // 1420 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1422, Set: 69}}},                  // 1421 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1437, Callee: 359}}},                // 1422 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1424, Set: 99}}},                  // 1423 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1425, Set: 100}}},                 // 1424 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1437, Callee: 364}}},                // 1425 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1427, Set: 101}}},                 // 1426 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1437, Callee: 374}}},                // 1427 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 102}}},                 // 1428 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1430, Set: 103}}},                 // 1429 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1437, Callee: 375}}},                // 1430 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1432, Set: 104}}},                 // 1431 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1433, Set: 105}}},                 // 1432 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1437, Callee: 379}}},                // 1433 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1435, Set: 106}}},                 // 1434 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1437, Callee: 361}}},                // 1435 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1419}, {Kind: Step, Target: 1421}, {Kind: Step, Target: 1423}, {Kind: Step, Target: 1426}, {Kind: Step, Target: 1428}, {Kind: Step, Target: 1431}, {Kind: Step, Target: 1434}}}, // 1436 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                                                          // 1437 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1439, Set: 98}}},                                              // 1438 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1440, Callee: 351}}},                                            // 1439 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1445, Callee: 168}}},                                            // 1440 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1442, Set: 41}}},                                              // 1441 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1444, Callee: 168}}},                                            // 1442 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1441}}},                                                         // 1443 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1447}}},                                                         // 1444 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1443}, {Kind: Step, Target: 1446}}},                             // 1445 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1449}}},                                                         // 1446 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1445}}},                                                         // 1447 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1450, Callee: 71}}},                                             // 1448 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1448}, {Kind: Step, Target: 1450}}},                             // 1449 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                                                          // 1450 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1452, Set: 6}}},                                               // 1451 withTls
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1453, Set: 107}}},                                             // 1452 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1455, Callee: 360}}},                                            // 1453 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1456, Callee: 167}}},                                            // 1454 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1454}, {Kind: Step, Target: 1456}}},                             // 1455 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                                                          // 1456 withTls
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1458, Set: 108}}},                                             // 1457 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1459, Callee: 351}}},                                            // 1458 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1460, Set: 32}}},                                              // 1459 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1461, Callee: 362}}},                                            // 1460 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1462, Set: 62}}},                                              // 1461 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1463, Callee: 76}}},                                             // 1462 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1469, Set: 54}}},                                              // 1463 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1470, Set: 109}}},                                             // 1464 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1467, Set: 110}}},                                             // 1465 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1468, Callee: 75}}},                                             // 1466 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1466}, {Kind: Step, Target: 1468}}},                             // 1467 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1470}}},                                                         // 1468 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1464}, {Kind: Step, Target: 1465}}},                             // 1469 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1472}}},                                                         // 1470 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1473, Callee: 73}}},                                             // 1471 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1471}, {Kind: Step, Target: 1473}}},                             // 1472 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                                                          // 1473 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1490, Set: 10}}},                                              // 1474 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1485, Set: 35}}},                                              // 1475 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1477, Set: 30}}},                                              // 1476 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1482, Callee: 383}}},                                            // 1477 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1479, Set: 41}}},                                              // 1478 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1481, Callee: 383}}},                                            // 1479 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1478}}},                                                         // 1480 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1484}}},                                                         // 1481 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1480}, {Kind: Step, Target: 1483}}},                             // 1482 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1486}}},                                                         // 1483 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1482}}},                                                         // 1484 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1476}, {Kind: Step, Target: 1486}}},                             // 1485 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1491}}},                                                         // 1486 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1488, Set: 106}}},                                             // 1487 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1491, Set: 111}}},                                             // 1488 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1491, Callee: 74}}},                                             // 1489 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1475}, {Kind: Step, Target: 1487}, {Kind: Step, Target: 1489}}}, // 1490 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                                                          // 1491 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1493, Set: 112}}},                                             // 1492 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1494, Set: 78}}},                                              // 1493 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1495, Set: 20}}},                                              // 1494 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1496, Set: 113}}},                                             // 1495 signature
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1497, Callee: 164}}},                                            // 1496 signature
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                                                          // 1497 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1499, Set: 6}}},                                               // 1498 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1500, Set: 99}}},                                              // 1499 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1501, Set: 100}}},                                             // 1500 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1502, Callee: 364}}},                                            // 1501 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                                                          // 1502 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1504, Set: 20}}},                                              // 1503 path
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                                                          // 1504 path
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1506, Set: 99}}},                                              // 1505 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1507, Set: 100}}},                                             // 1506 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1508, Callee: 351}}},                                            // 1507 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1509, Set: 114}}},                                             // 1508 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1511, Callee: 78}}},                                             // 1509 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1512, Callee: 81}}},                                             // 1510 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1510}, {Kind: Step, Target: 1512}}},                             // 1511 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1513}}},                                                         // 1512 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1514, Set: 32}}},                                              // 1513 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1517, Set: 115}}},                                             // 1514 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1516, Set: 116}}},                                             // 1515 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1518, Set: 117}}},                                             // 1516 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1515}, {Kind: Step, Target: 1518}}},                             // 1517 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1520}}},                                                         // 1518 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1521, Callee: 79}}},                                             // 1519 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1519}}},                                                         // 1520 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1522}}},                                                         // 1521 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1520}, {Kind: Step, Target: 1523}}},                             // 1522 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1524}}},                                                         // 1523 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1525, Set: 118}}},                                             // 1524 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1526, Callee: 160}}},                                            // 1525 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                                                          // 1526 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1545, Set: 67}}},                                              // 1527 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1545, Set: 119}}},                                             // 1528 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1545, Set: 120}}},                                             // 1529 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1545, Set: 121}}},                                             // 1530 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1545, Set: 68}}},                                              // 1531 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1545, Set: 122}}},                                             // 1532 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1534, Set: 71}}},                                              // 1533 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1535, Set: 72}}},                                              // 1534 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1536, Callee: 166}}},                                            // 1535 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1537, Callee: 171}}},                                            // 1536 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1538, Set: 123}}},                                             // 1537 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1539, Set: 73}}},                                              // 1538 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1540, Set: 20}}},                                              // 1539 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1541, Set: 124}}},                                             // 1540 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1542, Set: 73}}},                                              // 1541 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1543, Set: 20}}},                                              // 1542 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1545}}},                                                         // 1543 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1527}, {Kind: Step, Target: 1528}, {Kind: Step, Target: 1529}, {Kind: Step, Target: 1530}, {Kind: Step, Target: 1531}, {Kind: Step, Target: 1532}, {Kind: Step, Target: 1533}}}, // 1544 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1545 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1547, Set: 123}}},                 // 1546 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1548, Set: 81}}},                  // 1547 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1563, Callee: 82}}},                 // 1548 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1550, Set: 124}}},                 // 1549 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1551, Set: 81}}},                  // 1550 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1553, Callee: 82}}},                 // 1551 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1554, Callee: 81}}},                 // 1552 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1552}, {Kind: Step, Target: 1554}}}, // 1553 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1556}}},                             // 1554 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1557, Callee: 80}}},                 // 1555 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1555}, {Kind: Step, Target: 1557}}}, // 1556 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1560}}},                             // 1557 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 116}}},                 // 1558 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1561, Set: 117}}},                 // 1559 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1558}, {Kind: Step, Target: 1561}}}, // 1560 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1563}}},                             // 1561 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1546}, {Kind: Step, Target: 1549}}}, // 1562 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1563 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1565, Set: 125}}},                 // 1564 capture
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1566, Set: 20}}},                  // 1565 capture
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1566 capture
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1568, Set: 126}}},                 // 1567 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1569, Set: 81}}},                  // 1568 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1570, Callee: 82}}},                 // 1569 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1570 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1576, Set: 20}}},                  // 1571 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 41}}},                  // 1572 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1575, Set: 20}}},                  // 1573 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1572}}},                             // 1574 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1578}}},                             // 1575 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1574}, {Kind: Step, Target: 1577}}}, // 1576 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1577 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1576}}},                             // 1578 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1580, Set: 127}}},                 // 1579 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1584, Callee: 351}}},                // 1580 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1582, Set: 39}}},                  // 1581 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1585, Callee: 355}}},                // 1582 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1585, Callee: 29}}},                 // 1583 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1581}, {Kind: Step, Target: 1583}}}, // 1584 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1586}}},                             // 1585 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1587, Set: 128}}},                 // 1586 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1589, Callee: 160}}},                // 1587 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1590, Callee: 84}}},                 // 1588 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1588}, {Kind: Step, Target: 1590}}}, // 1589 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1590 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1592, Set: 85}}},                  // 1591 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1593, Set: 129}}},                 // 1592 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1594, Callee: 158}}},                // 1593 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1595, Set: 130}}},                 // 1594 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1596, Set: 131}}},                 // 1595 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1596 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1598, Set: 132}}},                 // 1597 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1602, Callee: 352}}},                // 1598 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 39}}},                  // 1599 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1603, Callee: 355}}},                // 1600 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1603, Callee: 29}}},                 // 1601 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1599}, {Kind: Step, Target: 1601}}}, // 1602 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1605}}},                             // 1603 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1606, Callee: 179}}},                // 1604 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1604}, {Kind: Step, Target: 1606}}}, // 1605 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1609}}},                             // 1606 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1608, Set: 133}}},                 // 1607 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1610, Callee: 158}}},                // 1608 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1607}, {Kind: Step, Target: 1610}}}, // 1609 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1612}}},                             // 1610 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1613, Callee: 86}}},                 // 1611 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1611}, {Kind: Step, Target: 1613}}}, // 1612 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1613 createRelay
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1615, Set: 6}}},                   // 1614 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1616, Set: 134}}},                 // 1615 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1617, Set: 135}}},                 // 1616 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1618, Set: 136}}},                 // 1617 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1619, Set: 137}}},                 // 1618 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1620, Set: 138}}},                 // 1619 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1620 materializedState
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1622, Set: 132}}},                 // 1621 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1623, Callee: 366}}},                // 1622 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1628, Callee: 88}}},                 // 1623 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1625, Set: 41}}},                  // 1624 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1627, Callee: 88}}},                 // 1625 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1624}}},                             // 1626 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1630}}},                             // 1627 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1626}, {Kind: Step, Target: 1629}}}, // 1628 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1629 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1628}}},                             // 1630 alterRelay
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1632, Set: 16}}},                  // 1631 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1633, Set: 133}}},                 // 1632 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1649, Callee: 158}}},                // 1633 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1635, Set: 16}}},                  // 1634 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1636, Set: 39}}},                  // 1635 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1649, Callee: 355}}},                // 1636 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1638, Set: 16}}},                  // 1637 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1649, Callee: 179}}},                // 1638 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1640, Set: 16}}},                  // 1639 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1641, Set: 134}}},                 // 1640 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1642, Set: 135}}},                 // 1641 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1643, Set: 136}}},                 // 1642 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1644, Set: 137}}},                 // 1643 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1649, Set: 138}}},                 // 1644 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1646, Set: 52}}},                  // 1645 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1647, Set: 134}}},                 // 1646 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1649, Set: 135}}},                 // 1647 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1631}, {Kind: Step, Target: 1634}, {Kind: Step, Target: 1637}, {Kind: Step, Target: 1639}, {Kind: Step, Target: 1645}}}, // 1648 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1649 relayOperation
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1651, Set: 106}}},                 // 1650 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1652, Callee: 351}}},                // 1651 createClient
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1653, Set: 54}}},                  // 1652 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1655, Callee: 90}}},                 // 1653 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1656, Callee: 91}}},                 // 1654 createClient
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1654}, {Kind: Step, Target: 1656}}}, // 1655 createClient
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1657}}},                             // 1656 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1658, Callee: 171}}},                // 1657 createClient
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1658 createClient
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 139}}},                 // 1659 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 140}}},                 // 1660 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 141}}},                 // 1661 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 109}}},                 // 1662 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 142}}},                 // 1663 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 143}}},                 // 1664 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 144}}},                 // 1665 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 145}}},                 // 1666 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 146}}},                 // 1667 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 147}}},                 // 1668 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 148}}},                 // 1669 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 149}}},                 // 1670 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 150}}},                 // 1671 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 151}}},                 // 1672 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 152}}},                 // 1673 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 153}}},                 // 1674 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 154}}},                 // 1675 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 155}}},                 // 1676 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 156}}},                 // 1677 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 74}}},                  // 1678 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 157}}},                 // 1679 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1682, Set: 110}}},                 // 1680 clientType
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1683, Callee: 75}}},                 // 1681 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1681}, {Kind: Step, Target: 1683}}}, // 1682 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1685}}},                             // 1683 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1659}, {Kind: Step, Target: 1660}, {Kind: Step, Target: 1661}, {Kind: Step, Target: 1662}, {Kind: Step, Target: 1663}, {Kind: Step, Target: 1664}, {Kind: Step, Target: 1665}, {Kind: Step, Target: 1666}, {Kind: Step, Target: 1667}, {Kind: Step, Target: 1668}, {Kind: Step, Target: 1669}, {Kind: Step, Target: 1670}, {Kind: Step, Target: 1671}, {Kind: Step, Target: 1672}, {Kind: Step, Target: 1673}, {Kind: Step, Target: 1674}, {Kind: Step, Target: 1675}, {Kind: Step, Target: 1676}, {Kind: Step, Target: 1677}, {Kind: Step, Target: 1678}, {Kind: Step, Target: 1679}, {Kind: Step, Target: 1680}}}, // 1684 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1685 clientType
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1687, Set: 158}}},                 // 1686 mount
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1689, Callee: 360}}},                // 1687 mount
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1690, Callee: 167}}},                // 1688 mount
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1688}, {Kind: Step, Target: 1690}}}, // 1689 mount
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1690 mount
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1692, Set: 9}}},                   // 1691 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1693, Callee: 351}}},                // 1692 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1694, Set: 30}}},                  // 1693 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1695, Callee: 93}}},                 // 1694 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1696, Set: 28}}},                  // 1695 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1697, Callee: 94}}},                 // 1696 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1700, Callee: 10}}},                 // 1697 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 159}}},                 // 1698 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1701, Callee: 158}}},                // 1699 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1698}, {Kind: Step, Target: 1701}}}, // 1700 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1701 createPlacement
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1707, Callee: 381}}},                // 1702 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1704, Set: 41}}},                  // 1703 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1706, Callee: 381}}},                // 1704 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1703}}},                             // 1705 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1709}}},                             // 1706 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1705}, {Kind: Step, Target: 1708}}}, // 1707 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1708 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1707}}},                             // 1709 nodeMembers
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1715, Callee: 381}}},                // 1710 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1712, Set: 41}}},                  // 1711 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1714, Callee: 381}}},                // 1712 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1711}}},                             // 1713 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1717}}},                             // 1714 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1713}, {Kind: Step, Target: 1716}}}, // 1715 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1716 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1715}}},                             // 1717 nodeTargets
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1719, Set: 9}}},                   // 1718 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1720, Callee: 378}}},                // 1719 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1725, Callee: 96}}},                 // 1720 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1722, Set: 41}}},                  // 1721 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1724, Callee: 96}}},                 // 1722 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1721}}},                             // 1723 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1727}}},                             // 1724 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1723}, {Kind: Step, Target: 1726}}}, // 1725 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1726 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1725}}},                             // 1727 alterPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1729, Set: 16}}},                  // 1728 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1730, Set: 160}}},                 // 1729 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 10}}},                 // 1730 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1732, Set: 16}}},                  // 1731 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1733, Set: 159}}},                 // 1732 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 158}}},                // 1733 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1735, Set: 52}}},                  // 1734 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1746, Set: 159}}},                 // 1735 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1737, Set: 16}}},                  // 1736 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1738, Set: 30}}},                  // 1737 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1739, Callee: 93}}},                 // 1738 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1740, Set: 28}}},                  // 1739 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1741, Callee: 94}}},                 // 1740 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1746}}},                             // 1741 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1743, Set: 53}}},                  // 1742 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1744, Set: 28}}},                  // 1743 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 351}}},                // 1744 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1728}, {Kind: Step, Target: 1731}, {Kind: Step, Target: 1734}, {Kind: Step, Target: 1736}, {Kind: Step, Target: 1742}}}, // 1745 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                               // 1746 placementOperation
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1748, Set: 104}}},                  // 1747 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 105}}},                  // 1748 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 351}}},                 // 1749 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1751, Set: 161}}},                  // 1750 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1752, Callee: 354}}},                 // 1751 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1753, Set: 30}}},                   // 1752 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1754, Callee: 166}}},                 // 1753 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1755, Set: 62}}},                   // 1754 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1756, Set: 20}}},                   // 1755 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1757, Callee: 261}}},                 // 1756 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                               // 1757 createHashMap
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1759, Set: 162}}},                  // 1758 lookup
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1760, Callee: 379}}},                 // 1759 lookup
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1761, Set: 161}}},                  // 1760 lookup
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1762, Callee: 165}}},                 // 1761 lookup
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                               // 1762 lookup
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1764, Set: 163}}},                  // 1763 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1765, Callee: 351}}},                 // 1764 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1766, Set: 164}}},                  // 1765 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1767, Set: 40}}},                   // 1766 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1772, Callee: 100}}},                 // 1767 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1769, Set: 41}}},                   // 1768 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1771, Callee: 100}}},                 // 1769 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1768}}},                              // 1770 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1774}}},                              // 1771 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1770}, {Kind: Step, Target: 1773}}},  // 1772 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1775}}},                              // 1773 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1772}}},                              // 1774 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1776, Set: 42}}},                   // 1775 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1777, Set: 165}}},                  // 1776 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1779, Callee: 32}}},                  // 1777 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1780, Set: 43}}},                   // 1778 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1778}, {Kind: Step, Target: 1780}}},  // 1779 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1782}}},                              // 1780 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1783, Set: 166}}},                  // 1781 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1781}, {Kind: Step, Target: 1783}}},  // 1782 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1784}}},                              // 1783 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1785, Set: 88}}},                   // 1784 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1786, Callee: 134}}},                 // 1785 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1814}}},                              // 1786 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1788, Set: 163}}},                  // 1787 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1789, Callee: 351}}},                 // 1788 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1790, Set: 6}}},                    // 1789 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1791, Set: 167}}},                  // 1790 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1792, Set: 164}}},                  // 1791 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1793, Set: 40}}},                   // 1792 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1798, Callee: 100}}},                 // 1793 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 41}}},                   // 1794 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1797, Callee: 100}}},                 // 1795 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1794}}},                              // 1796 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1800}}},                              // 1797 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1796}, {Kind: Step, Target: 1799}}},  // 1798 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1801}}},                              // 1799 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1798}}},                              // 1800 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 42}}},                   // 1801 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 165}}},                  // 1802 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1805, Callee: 32}}},                  // 1803 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 43}}},                   // 1804 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1804}, {Kind: Step, Target: 1806}}},  // 1805 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1808}}},                              // 1806 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1809, Set: 166}}},                  // 1807 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1807}, {Kind: Step, Target: 1809}}},  // 1808 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1810}}},                              // 1809 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1811, Set: 168}}},                  // 1810 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1812, Set: 20}}},                   // 1811 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1814}}},                              // 1812 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1763}, {Kind: Step, Target: 1787}}},  // 1813 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                               // 1814 createUdf
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1816, Callee: 351}}},                // 1815 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1818, Callee: 32}}},                 // 1816 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1819, Set: 43}}},                  // 1817 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1817}, {Kind: Step, Target: 1819}}}, // 1818 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1819 udfArgument
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1821, Set: 169}}},                 // 1820 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1822, Callee: 351}}},                // 1821 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1823, Set: 28}}},                  // 1822 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1825, Callee: 366}}},                // 1823 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1826, Set: 170}}},                 // 1824 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1824}, {Kind: Step, Target: 1826}}}, // 1825 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1828}}},                             // 1826 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1829, Callee: 102}}},                // 1827 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1827}, {Kind: Step, Target: 1829}}}, // 1828 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1831}}},                             // 1829 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1832, Callee: 178}}},                // 1830 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1830}, {Kind: Step, Target: 1832}}}, // 1831 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1832 createSubscription
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1834, Set: 171}}},                 // 1833 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1835, Set: 172}}},                 // 1834 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1836, Set: 22}}},                  // 1835 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1837, Set: 23}}},                  // 1836 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1837 sampleRate
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1839, Set: 173}}},                 // 1838 deleteSubscription
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1840, Set: 169}}},                 // 1839 deleteSubscription
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1841, Callee: 385}}},                // 1840 deleteSubscription
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1841 deleteSubscription
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1844, Set: 52}}},                  // 1842 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1845, Callee: 155}}},                // 1843 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1843}, {Kind: Step, Target: 1845}}}, // 1844 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1852}}},                             // 1845 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1853, Callee: 118}}},                // 1846 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1853, Callee: 105}}},                // 1847 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1853, Callee: 20}}},                 // 1848 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1853, Callee: 26}}},                 // 1849 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1853, Callee: 19}}},                 // 1850 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1853, Callee: 66}}},                 // 1851 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1846}, {Kind: Step, Target: 1847}, {Kind: Step, Target: 1848}, {Kind: Step, Target: 1849}, {Kind: Step, Target: 1850}, {Kind: Step, Target: 1851}}}, // 1852 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1853 dropStatement
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1856, Set: 39}}},                  // 1854 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1857, Callee: 155}}},                // 1855 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1855}, {Kind: Step, Target: 1857}}}, // 1856 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1858}}},                             // 1857 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 355}}},                // 1858 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1860, Set: 57}}},                  // 1859 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1861, Set: 67}}},                  // 1860 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1863, Set: 39}}},                  // 1861 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1864, Callee: 155}}},                // 1862 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1862}, {Kind: Step, Target: 1864}}}, // 1863 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1865}}},                             // 1864 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 356}}},                // 1865 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1867, Set: 57}}},                  // 1866 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1868, Set: 68}}},                  // 1867 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1870, Set: 39}}},                  // 1868 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1871, Callee: 155}}},                // 1869 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1869}, {Kind: Step, Target: 1871}}}, // 1870 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1872}}},                             // 1871 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 357}}},                // 1872 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1874, Set: 57}}},                  // 1873 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1875, Set: 59}}},                  // 1874 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1877, Set: 39}}},                  // 1875 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1878, Callee: 155}}},                // 1876 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1876}, {Kind: Step, Target: 1878}}}, // 1877 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1879}}},                             // 1878 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 358}}},                // 1879 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1882, Set: 69}}},                  // 1880 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1883, Callee: 155}}},                // 1881 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1881}, {Kind: Step, Target: 1883}}}, // 1882 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1884}}},                             // 1883 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 359}}},                // 1884 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1887, Set: 106}}},                 // 1885 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1888, Callee: 155}}},                // 1886 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1886}, {Kind: Step, Target: 1888}}}, // 1887 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1889}}},                             // 1888 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 361}}},                // 1889 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1892, Set: 98}}},                  // 1890 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1893, Callee: 155}}},                // 1891 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1891}, {Kind: Step, Target: 1893}}}, // 1892 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1894}}},                             // 1893 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 362}}},                // 1894 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1897, Set: 108}}},                 // 1895 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1898, Callee: 155}}},                // 1896 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1896}, {Kind: Step, Target: 1898}}}, // 1897 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1899}}},                             // 1898 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 363}}},                // 1899 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1902, Set: 127}}},                 // 1900 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1903, Callee: 155}}},                // 1901 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1901}, {Kind: Step, Target: 1903}}}, // 1902 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1904}}},                             // 1903 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 365}}},                // 1904 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1907, Set: 132}}},                 // 1905 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 155}}},                // 1906 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1906}, {Kind: Step, Target: 1908}}}, // 1907 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1909}}},                             // 1908 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 366}}},                // 1909 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 296}}},                // 1910 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1910}, {Kind: Step, Target: 1912}}}, // 1911 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1913}}},                             // 1912 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1915, Set: 174}}},                 // 1913 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1916, Callee: 155}}},                // 1914 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1914}, {Kind: Step, Target: 1916}}}, // 1915 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1917}}},                             // 1916 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 367}}},                // 1917 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1920, Set: 175}}},                 // 1918 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1921, Callee: 155}}},                // 1919 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1919}, {Kind: Step, Target: 1921}}}, // 1920 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1922}}},                             // 1921 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 369}}},                // 1922 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1925, Set: 176}}},                 // 1923 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1926, Callee: 155}}},                // 1924 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1924}, {Kind: Step, Target: 1926}}}, // 1925 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1927}}},                             // 1926 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 370}}},                // 1927 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1929, Set: 177}}},                 // 1928 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1931, Set: 103}}},                 // 1929 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1932, Callee: 155}}},                // 1930 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1930}, {Kind: Step, Target: 1932}}}, // 1931 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1933}}},                             // 1932 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 372}}},                // 1933 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1936, Set: 178}}},                 // 1934 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1937, Callee: 155}}},                // 1935 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1935}, {Kind: Step, Target: 1937}}}, // 1936 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1938}}},                             // 1937 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 377}}},                // 1938 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1940, Set: 99}}},                  // 1939 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1942, Set: 100}}},                 // 1940 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1943, Callee: 155}}},                // 1941 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1941}, {Kind: Step, Target: 1943}}}, // 1942 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1944}}},                             // 1943 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 364}}},                // 1944 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1947, Set: 179}}},                 // 1945 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1948, Callee: 155}}},                // 1946 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1946}, {Kind: Step, Target: 1948}}}, // 1947 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1949}}},                             // 1948 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 368}}},                // 1949 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1952, Set: 180}}},                 // 1950 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1953, Callee: 155}}},                // 1951 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1951}, {Kind: Step, Target: 1953}}}, // 1952 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1954}}},                             // 1953 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 371}}},                // 1954 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1957, Set: 181}}},                 // 1955 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1958, Callee: 155}}},                // 1956 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1956}, {Kind: Step, Target: 1958}}}, // 1957 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1959}}},                             // 1958 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 373}}},                // 1959 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1962, Set: 101}}},                 // 1960 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1963, Callee: 155}}},                // 1961 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1961}, {Kind: Step, Target: 1963}}}, // 1962 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1964}}},                             // 1963 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 374}}},                // 1964 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1966, Set: 102}}},                 // 1965 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1968, Set: 103}}},                 // 1966 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1969, Callee: 155}}},                // 1967 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1967}, {Kind: Step, Target: 1969}}}, // 1968 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1970}}},                             // 1969 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 375}}},                // 1970 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1973, Set: 182}}},                 // 1971 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1974, Callee: 155}}},                // 1972 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1972}, {Kind: Step, Target: 1974}}}, // 1973 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1975}}},                             // 1974 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 376}}},                // 1975 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1978, Set: 9}}},                   // 1976 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1979, Callee: 155}}},                // 1977 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1977}, {Kind: Step, Target: 1979}}}, // 1978 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1980}}},                             // 1979 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 378}}},                // 1980 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1982, Set: 104}}},                 // 1981 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1984, Set: 105}}},                 // 1982 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1985, Callee: 155}}},                // 1983 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1983}, {Kind: Step, Target: 1985}}}, // 1984 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1986}}},                             // 1985 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 379}}},                // 1986 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1989, Set: 163}}},                 // 1987 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1990, Callee: 155}}},                // 1988 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1988}, {Kind: Step, Target: 1990}}}, // 1989 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1991}}},                             // 1990 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 380}}},                // 1991 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1854}, {Kind: Step, Target: 1859}, {Kind: Step, Target: 1866}, {Kind: Step, Target: 1873}, {Kind: Step, Target: 1880}, {Kind: Step, Target: 1885}, {Kind: Step, Target: 1890}, {Kind: Step, Target: 1895}, {Kind: Step, Target: 1900}, {Kind: Step, Target: 1905}, {Kind: Step, Target: 1911}, {Kind: Step, Target: 1918}, {Kind: Step, Target: 1923}, {Kind: Step, Target: 1928}, {Kind: Step, Target: 1934}, {Kind: Step, Target: 1939}, {Kind: Step, Target: 1945}, {Kind: Step, Target: 1950}, {Kind: Step, Target: 1955}, {Kind: Step, Target: 1960}, {Kind: Step, Target: 1965}, {Kind: Step, Target: 1971}, {Kind: Step, Target: 1976}, {Kind: Step, Target: 1981}, {Kind: Step, Target: 1987}}}, // 1992 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 1993 droppedModel
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2027, Set: 183}}},                 // 1994 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1996, Set: 1}}},                   // 1995 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2028, Callee: 108}}},                // 1996 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2028, Callee: 107}}},                // 1997 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2028, Set: 184}}},                 // 1998 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2001, Set: 185}}},                 // 1999 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 114}}},                // 2000 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2000}, {Kind: Step, Target: 2002}}}, // 2001 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2028}}},                             // 2002 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2005, Set: 186}}},                 // 2003 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2006, Callee: 114}}},                // 2004 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2004}, {Kind: Step, Target: 2006}}}, // 2005 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2028}}},                             // 2006 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2009, Set: 187}}},                 // 2007 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2010, Callee: 114}}},                // 2008 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2008}, {Kind: Step, Target: 2010}}}, // 2009 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2028}}},                             // 2010 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2012, Set: 33}}},                  // 2011 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2014, Set: 188}}},                 // 2012 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2015, Callee: 114}}},                // 2013 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2013}, {Kind: Step, Target: 2015}}}, // 2014 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2028}}},                             // 2015 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2028, Set: 189}}},                 // 2016 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2028, Set: 190}}},                 // 2017 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2028, Set: 191}}},                 // 2018 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2028, Set: 192}}},                 // 2019 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2028, Set: 193}}},                 // 2020 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2028, Callee: 24}}},                 // 2021 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2023, Set: 132}}},                 // 2022 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2024, Callee: 366}}},                // 2023 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2025, Set: 134}}},                 // 2024 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2026, Set: 135}}},                 // 2025 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2028}}},                             // 2026 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1995}, {Kind: Step, Target: 1997}, {Kind: Step, Target: 1998}, {Kind: Step, Target: 1999}, {Kind: Step, Target: 2003}, {Kind: Step, Target: 2007}, {Kind: Step, Target: 2011}, {Kind: Step, Target: 2016}, {Kind: Step, Target: 2017}, {Kind: Step, Target: 2018}, {Kind: Step, Target: 2019}, {Kind: Step, Target: 2020}, {Kind: Step, Target: 2021}, {Kind: Step, Target: 2022}}}, // 2027 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 2028 showStatement
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2030, Set: 1}}},                   // 2029 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2032, Set: 4}}},                   // 2030 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 2033, Callee: 382}}},                // 2031 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2031}, {Kind: Step, Target: 2033}}}, // 2032 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 2033 showCreateDomain
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2035, Set: 39}}},                  // 2034 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 355}}},                // 2035 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2037, Set: 57}}},                  // 2036 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2038, Set: 67}}},                  // 2037 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2039, Set: 39}}},                  // 2038 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 356}}},                // 2039 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2041, Set: 57}}},                  // 2040 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2042, Set: 68}}},                  // 2041 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2043, Set: 39}}},                  // 2042 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 357}}},                // 2043 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2045, Set: 57}}},                  // 2044 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2046, Set: 59}}},                  // 2045 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2047, Set: 39}}},                  // 2046 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 358}}},                // 2047 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2049, Set: 69}}},                  // 2048 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 359}}},                // 2049 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2051, Set: 106}}},                 // 2050 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 361}}},                // 2051 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2053, Set: 98}}},                  // 2052 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 362}}},                // 2053 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2055, Set: 108}}},                 // 2054 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 363}}},                // 2055 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2057, Set: 127}}},                 // 2056 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 365}}},                // 2057 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2059, Set: 132}}},                 // 2058 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 366}}},                // 2059 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 296}}},                // 2060 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2060}, {Kind: Step, Target: 2062}}}, // 2061 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2063}}},                             // 2062 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2064, Set: 174}}},                 // 2063 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 367}}},                // 2064 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2066, Set: 175}}},                 // 2065 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 369}}},                // 2066 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2068, Set: 176}}},                 // 2067 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 370}}},                // 2068 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2070, Set: 177}}},                 // 2069 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2071, Set: 103}}},                 // 2070 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 372}}},                // 2071 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2073, Set: 178}}},                 // 2072 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 377}}},                // 2073 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2075, Set: 99}}},                  // 2074 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2076, Set: 100}}},                 // 2075 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 364}}},                // 2076 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2078, Set: 179}}},                 // 2077 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 368}}},                // 2078 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2080, Set: 180}}},                 // 2079 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 371}}},                // 2080 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2082, Set: 181}}},                 // 2081 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 373}}},                // 2082 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2084, Set: 101}}},                 // 2083 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 374}}},                // 2084 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2086, Set: 102}}},                 // 2085 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2087, Set: 103}}},                 // 2086 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 375}}},                // 2087 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2089, Set: 182}}},                 // 2088 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 376}}},                // 2089 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2091, Set: 9}}},                   // 2090 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 378}}},                // 2091 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2093, Set: 104}}},                 // 2092 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2094, Set: 105}}},                 // 2093 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 379}}},                // 2094 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2096, Set: 163}}},                 // 2095 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 380}}},                // 2096 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2034}, {Kind: Step, Target: 2036}, {Kind: Step, Target: 2040}, {Kind: Step, Target: 2044}, {Kind: Step, Target: 2048}, {Kind: Step, Target: 2050}, {Kind: Step, Target: 2052}, {Kind: Step, Target: 2054}, {Kind: Step, Target: 2056}, {Kind: Step, Target: 2058}, {Kind: Step, Target: 2061}, {Kind: Step, Target: 2065}, {Kind: Step, Target: 2067}, {Kind: Step, Target: 2069}, {Kind: Step, Target: 2072}, {Kind: Step, Target: 2074}, {Kind: Step, Target: 2077}, {Kind: Step, Target: 2079}, {Kind: Step, Target: 2081}, {Kind: Step, Target: 2083}, {Kind: Step, Target: 2085}, {Kind: Step, Target: 2088}, {Kind: Step, Target: 2090}, {Kind: Step, Target: 2092}, {Kind: Step, Target: 2095}}}, // 2097 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 2098 modelRef
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2128, Set: 194}}},                 // 2099 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2129, Set: 4}}},                   // 2100 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2102, Set: 132}}},                 // 2101 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2104, Callee: 366}}},                // 2102 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2105, Callee: 111}}},                // 2103 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2103}, {Kind: Step, Target: 2105}}}, // 2104 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2129}}},                             // 2105 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2129, Callee: 110}}},                // 2106 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2108, Set: 102}}},                 // 2107 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2109, Set: 103}}},                 // 2108 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2111, Callee: 375}}},                // 2109 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 114}}},                // 2110 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2110}, {Kind: Step, Target: 2112}}}, // 2111 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2129}}},                             // 2112 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2114, Set: 94}}},                  // 2113 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2117, Callee: 360}}},                // 2114 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2116, Set: 96}}},                  // 2115 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2118, Callee: 158}}},                // 2116 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2115}, {Kind: Step, Target: 2118}}}, // 2117 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2129}}},                             // 2118 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2129, Callee: 113}}},                // 2119 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2121, Set: 195}}},                 // 2120 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2129, Callee: 121}}},                // 2121 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2129, Callee: 119}}},                // 2122 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2124, Set: 196}}},                 // 2123 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2126, Set: 20}}},                  // 2124 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2127, Callee: 114}}},                // 2125 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2125}, {Kind: Step, Target: 2127}}}, // 2126 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2129}}},                             // 2127 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2100}, {Kind: Step, Target: 2101}, {Kind: Step, Target: 2106}, {Kind: Step, Target: 2107}, {Kind: Step, Target: 2113}, {Kind: Step, Target: 2119}, {Kind: Step, Target: 2120}, {Kind: Step, Target: 2122}, {Kind: Step, Target: 2123}}}, // 2128 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2129 describeStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 296}}},                // 2130 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2130}, {Kind: Step, Target: 2132}}}, // 2131 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2133}}},                             // 2132 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2134, Set: 174}}},                 // 2133 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2160, Callee: 367}}},                // 2134 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2136, Set: 179}}},                 // 2135 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2160, Callee: 368}}},                // 2136 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2138, Set: 108}}},                 // 2137 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2160, Callee: 363}}},                // 2138 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2140, Set: 175}}},                 // 2139 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2160, Callee: 369}}},                // 2140 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2142, Set: 176}}},                 // 2141 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2160, Callee: 370}}},                // 2142 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2144, Set: 180}}},                 // 2143 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2160, Callee: 371}}},                // 2144 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2146, Set: 181}}},                 // 2145 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2160, Callee: 373}}},                // 2146 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2148, Set: 178}}},                 // 2147 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2160, Callee: 377}}},                // 2148 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2150, Set: 177}}},                 // 2149 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2151, Set: 103}}},                 // 2150 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2160, Callee: 372}}},                // 2151 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2153, Set: 104}}},                 // 2152 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 105}}},                 // 2153 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2160, Callee: 379}}},                // 2154 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2156, Set: 9}}},                   // 2155 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2160, Callee: 378}}},                // 2156 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2158, Set: 163}}},                 // 2157 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2160, Callee: 380}}},                // 2158 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2131}, {Kind: Step, Target: 2135}, {Kind: Step, Target: 2137}, {Kind: Step, Target: 2139}, {Kind: Step, Target: 2141}, {Kind: Step, Target: 2143}, {Kind: Step, Target: 2145}, {Kind: Step, Target: 2147}, {Kind: Step, Target: 2149}, {Kind: Step, Target: 2152}, {Kind: Step, Target: 2155}, {Kind: Step, Target: 2157}}}, // 2159 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2160 describedModel
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2162, Set: 197}}},                 // 2161 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2171, Set: 40}}},                  // 2162 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2168, Callee: 112}}},                // 2163 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2165, Set: 41}}},                  // 2164 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2167, Callee: 112}}},                // 2165 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2164}}},                             // 2166 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2170}}},                             // 2167 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2166}, {Kind: Step, Target: 2169}}}, // 2168 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2172}}},                             // 2169 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2168}}},                             // 2170 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2163}, {Kind: Step, Target: 2172}}}, // 2171 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2173}}},                             // 2172 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2174, Set: 42}}},                  // 2173 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2174 branchBindings
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2176, Callee: 354}}},                // 2175 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2177, Set: 198}}},                 // 2176 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2178, Callee: 165}}},                // 2177 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2178 branchBinding
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2181, Set: 199}}},                 // 2179 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2182, Set: 20}}},                  // 2180 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2180}, {Kind: Step, Target: 2182}}}, // 2181 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2185}}},                             // 2182 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2184, Set: 200}}},                 // 2183 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2186, Callee: 158}}},                // 2184 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2183}, {Kind: Step, Target: 2186}}}, // 2185 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2188}}},                             // 2186 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2189, Callee: 114}}},                // 2187 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2187}, {Kind: Step, Target: 2189}}}, // 2188 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2189 describeTransaction
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2191, Set: 114}}},                 // 2190 formatSelector
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2192, Set: 201}}},                 // 2191 formatSelector
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2192 formatSelector
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2194, Set: 202}}},                 // 2193 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2195, Set: 203}}},                 // 2194 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2196, Callee: 386}}},                // 2195 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2196 cordonNode
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2198, Set: 204}}},                 // 2197 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2199, Set: 203}}},                 // 2198 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2200, Callee: 386}}},                // 2199 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2200 uncordonNode
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2202, Set: 205}}},                 // 2201 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2203, Set: 203}}},                 // 2202 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2204, Callee: 386}}},                // 2203 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2204 drainNode
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2207, Set: 203}}},                 // 2205 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2208, Callee: 155}}},                // 2206 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2206}, {Kind: Step, Target: 2208}}}, // 2207 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2209}}},                             // 2208 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2210, Callee: 386}}},                // 2209 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2210 dropNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2214, Set: 206}}},                 // 2211 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2213, Set: 4}}},                   // 2212 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2215, Callee: 382}}},                // 2213 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2212}, {Kind: Step, Target: 2215}}}, // 2214 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                              // 2215 rebalance
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2217, Set: 207}}},                 // 2216 relocate
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2218, Callee: 121}}},                // 2217 relocate
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                              // 2218 relocate
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 122}}},                // 2219 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2221, Set: 30}}},                  // 2220 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2222, Callee: 122}}},                // 2221 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2223, Set: 28}}},                  // 2222 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2224, Callee: 122}}},                // 2223 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2226}}},                             // 2224 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2219}, {Kind: Step, Target: 2220}}}, // 2225 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2227}}},                             // 2226 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2228, Set: 208}}},                 // 2227 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2229, Set: 203}}},                 // 2228 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 386}}},                // 2229 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2240, Callee: 123}}},                // 2230 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2233, Set: 41}}},                  // 2231 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2231}, {Kind: Step, Target: 2233}}}, // 2232 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2234}}},                             // 2233 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2235, Set: 38}}},                  // 2234 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2236, Callee: 124}}},                // 2235 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2237, Callee: 123}}},                // 2236 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2239}}},                             // 2237 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2232}}},                             // 2238 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2242}}},                             // 2239 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2238}, {Kind: Step, Target: 2241}}}, // 2240 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                              // 2241 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2240}}},                             // 2242 relocation
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2248, Callee: 124}}},                // 2243 members
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2245, Set: 41}}},                  // 2244 members
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2247, Callee: 124}}},                // 2245 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2244}}},                             // 2246 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2250}}},                             // 2247 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2246}, {Kind: Step, Target: 2249}}}, // 2248 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                              // 2249 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2248}}},                             // 2250 members
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2252, Set: 209}}},                 // 2251 preferences
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2253, Set: 210}}},                 // 2252 preferences
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2253 preferences
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2255, Set: 174}}},                 // 2254 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2284, Callee: 367}}},                // 2255 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2257, Set: 179}}},                 // 2256 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2284, Callee: 368}}},                // 2257 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2259, Set: 182}}},                 // 2258 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2284, Callee: 376}}},                // 2259 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2261, Set: 175}}},                 // 2260 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2284, Callee: 369}}},                // 2261 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2263, Set: 176}}},                 // 2262 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2284, Callee: 370}}},                // 2263 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2265, Set: 181}}},                 // 2264 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2284, Callee: 373}}},                // 2265 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2267, Set: 180}}},                 // 2266 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2284, Callee: 371}}},                // 2267 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2269, Set: 177}}},                 // 2268 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2270, Set: 103}}},                 // 2269 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2284, Callee: 372}}},                // 2270 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2272, Set: 101}}},                 // 2271 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2284, Callee: 374}}},                // 2272 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2274, Set: 102}}},                 // 2273 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2275, Set: 103}}},                 // 2274 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2284, Callee: 375}}},                // 2275 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2277, Set: 178}}},                 // 2276 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2284, Callee: 377}}},                // 2277 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2279, Set: 104}}},                 // 2278 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2280, Set: 105}}},                 // 2279 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2284, Callee: 379}}},                // 2280 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2282, Set: 132}}},                 // 2281 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2284, Callee: 366}}},                // 2282 member
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2254}, {Kind: Step, Target: 2256}, {Kind: Step, Target: 2258}, {Kind: Step, Target: 2260}, {Kind: Step, Target: 2262}, {Kind: Step, Target: 2264}, {Kind: Step, Target: 2266}, {Kind: Step, Target: 2268}, {Kind: Step, Target: 2271}, {Kind: Step, Target: 2273}, {Kind: Step, Target: 2276}, {Kind: Step, Target: 2278}, {Kind: Step, Target: 2281}}}, // 2283 member
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                                                                                      // 2284 member
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2286, Set: 211}}},                                                                         // 2285 useDomain
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 382}}},                                                                        // 2286 useDomain
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                                                                                      // 2287 useDomain
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2289, Set: 212}}},                                                                         // 2288 listDomains
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2290, Set: 213}}},                                                                         // 2289 listDomains
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                                                                                      // 2290 listDomains
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2292, Set: 214}}},                                                                         // 2291 begin
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                                                                                      // 2292 begin
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2294, Set: 215}}},                                                                         // 2293 commit
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                                                      // 2294 commit
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2296, Set: 216}}},                                                                         // 2295 revert
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                                                      // 2296 revert
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2298, Set: 217}}},                                                                         // 2297 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2299, Set: 199}}},                                                                         // 2298 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2300, Set: 20}}},                                                                          // 2299 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                                                      // 2300 attachTransaction
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2307, Set: 196}}},                                                                         // 2301 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2308, Set: 33}}},                                                                          // 2302 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2305, Set: 4}}},                                                                           // 2303 backup
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2306, Callee: 382}}},                                                                        // 2304 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2304}, {Kind: Step, Target: 2306}}},                                                         // 2305 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2308}}},                                                                                     // 2306 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2302}, {Kind: Step, Target: 2303}}},                                                         // 2307 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2309}}},                                                                                     // 2308 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2310, Set: 28}}},                                                                          // 2309 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2313, Set: 20}}},                                                                          // 2310 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2312, Set: 77}}},                                                                          // 2311 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2314, Set: 218}}},                                                                         // 2312 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2311}, {Kind: Step, Target: 2314}}},                                                         // 2313 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2321}}},                                                                                     // 2314 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2316, Set: 77}}},                                                                          // 2315 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2322, Set: 135}}},                                                                         // 2316 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2318, Set: 77}}},                                                                          // 2317 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2322, Set: 219}}},                                                                         // 2318 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2320, Set: 118}}},                                                                         // 2319 backup
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2322, Callee: 160}}},                                                                        // 2320 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2315}, {Kind: Step, Target: 2317}, {Kind: Step, Target: 2319}, {Kind: Step, Target: 2322}}}, // 2321 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                                                      // 2322 backup
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2324, Set: 220}}},                                                                         // 2323 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2325, Set: 33}}},                                                                          // 2324 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2326, Set: 30}}},                                                                          // 2325 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2328, Set: 20}}},                                                                          // 2326 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2329, Set: 221}}},                                                                         // 2327 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2327}, {Kind: Step, Target: 2329}}},                                                         // 2328 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2334}}},                                                                                     // 2329 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2331, Set: 32}}},                                                                          // 2330 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2332, Set: 222}}},                                                                         // 2331 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2333, Set: 25}}},                                                                          // 2332 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2335, Set: 223}}},                                                                         // 2333 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2330}, {Kind: Step, Target: 2335}}},                                                         // 2334 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2336}}},                                                                                     // 2335 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2352, Callee: 133}}},                                                                        // 2336 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2338, Set: 220}}},                                                                         // 2337 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2339, Set: 4}}},                                                                           // 2338 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2342, Callee: 351}}},                                                                        // 2339 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2341, Set: 88}}},                                                                          // 2340 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2343, Callee: 351}}},                                                                        // 2341 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2340}, {Kind: Step, Target: 2343}}},                                                         // 2342 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2344}}},                                                                                     // 2343 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2345, Set: 30}}},                                                                          // 2344 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2347, Set: 20}}},                                                                          // 2345 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2348, Set: 221}}},                                                                         // 2346 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2346}, {Kind: Step, Target: 2348}}},                                                         // 2347 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2349}}},                                                                                     // 2348 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2350, Callee: 133}}},                                                                        // 2349 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2352}}},                                                                                     // 2350 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2323}, {Kind: Step, Target: 2337}}},                                                         // 2351 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                                                      // 2352 restore
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2354, Set: 224}}},                                                                         // 2353 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2356, Set: 225}}},                                                                         // 2354 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2353}, {Kind: Step, Target: 2356}}},                                                         // 2355 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2362}}},                                                                                     // 2356 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2358, Set: 77}}},                                                                          // 2357 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2363, Set: 135}}},                                                                         // 2358 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2360, Set: 77}}},                                                                          // 2359 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2361, Set: 226}}},                                                                         // 2360 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2363, Set: 227}}},                                                                         // 2361 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2357}, {Kind: Step, Target: 2359}, {Kind: Step, Target: 2363}}},                             // 2362 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                                                      // 2363 restoreOptions
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2365}}},                                                                                     // 2364 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2366, Callee: 135}}},                                                                        // 2365 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2377}}},                                                                                     // 2366 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2368}}},                                                                                     // 2367 expr
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2369, Set: 228}}},                                                                         // 2368 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2376, Callee: 134, Tight: true}}},                                                           // 2369 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2371}}},                                                                                     // 2370 expr
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2372, Set: 229}}},                                                                         // 2371 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2376, Callee: 134, Tight: true}}},                                                           // 2372 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2374}}},                                                                                     // 2373 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2376, Callee: 136}}},                                                                        // 2374 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2367}, {Kind: Step, Target: 2370}, {Kind: Step, Target: 2373}}},                             // 2375 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2379}}},                                                                                     // 2376 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2375}, {Kind: Step, Target: 2378}}},                                                         // 2377 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                                                      // 2378 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2377}}},                                                                                     // 2379 expr
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2381}}},                                                                                     // 2380 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2385, Callee: 137}}},                                                                        // 2381 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2383, Set: 230}}},                                                                         // 2382 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2385, Callee: 135, Tight: true}}},                                                           // 2383 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2380}, {Kind: Step, Target: 2382}}},                                                         // 2384 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2397}}},                                                                                     // 2385 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2387}}},                                                                                     // 2386 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2388, Set: 231}}},                                                                         // 2387 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2396, Callee: 135, Tight: true}}},                                                           // 2388 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2390}}},                                                                                     // 2389 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2391, Set: 232}}},                                                                         // 2390 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2396, Callee: 135, Tight: true}}},                                                           // 2391 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2393}}},                                                                                     // 2392 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2394, Set: 88}}},                                                                          // 2393 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2396, Callee: 153}}},                                                                        // 2394 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2386}, {Kind: Step, Target: 2389}, {Kind: Step, Target: 2392}}},                             // 2395 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2399}}},                                                                                     // 2396 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2395}, {Kind: Step, Target: 2398}}},                                                         // 2397 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                                                      // 2398 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2397}}},                                                                                     // 2399 term
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2401, Set: 233}}},                                                                         // 2400 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2453, Callee: 135}}},                                                                        // 2401 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2404, Set: 234}}},                                                                         // 2402 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2405, Set: 235}}},                                                                         // 2403 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2403}, {Kind: Step, Target: 2405}}},                                                         // 2404 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2406}}},                                                                                     // 2405 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2407, Set: 236}}},                                                                         // 2406 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2408, Set: 30}}},                                                                          // 2407 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2453, Callee: 135}}},                                                                        // 2408 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2411, Set: 235}}},                                                                         // 2409 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2409}, {Kind: Step, Target: 2411}}},                                                         // 2410 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2412}}},                                                                                     // 2411 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2413, Set: 237}}},                                                                         // 2412 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2453, Callee: 135}}},                                                                        // 2413 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2416, Set: 235}}},                                                                         // 2414 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2414}, {Kind: Step, Target: 2416}}},                                                         // 2415 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2417}}},                                                                                     // 2416 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2418, Set: 238}}},                                                                         // 2417 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2419, Callee: 135}}},                                                                        // 2418 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2420, Set: 228}}},                                                                         // 2419 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2421, Callee: 135}}},                                                                        // 2420 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2453}}},                                                                                     // 2421 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2424, Set: 234}}},                                                                         // 2422 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2425, Set: 235}}},                                                                         // 2423 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2423}, {Kind: Step, Target: 2425}}},                                                         // 2424 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2426}}},                                                                                     // 2425 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2429, Set: 239}}},                                                                         // 2426 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2428, Set: 88}}},                                                                          // 2427 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2430, Callee: 153}}},                                                                        // 2428 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2427}, {Kind: Step, Target: 2430}}},                                                         // 2429 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2453}}},                                                                                     // 2430 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2433, Set: 235}}},                                                                         // 2431 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2431}, {Kind: Step, Target: 2433}}},                                                         // 2432 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2434}}},                                                                                     // 2433 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2435, Set: 37}}},                                                                          // 2434 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2436, Set: 40}}},                                                                          // 2435 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2441, Callee: 134}}},                                                                        // 2436 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2438, Set: 41}}},                                                                          // 2437 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2440, Callee: 134}}},                                                                        // 2438 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2437}}},                                                                                     // 2439 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2443}}},                                                                                     // 2440 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2439}, {Kind: Step, Target: 2442}}},                                                         // 2441 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2445}}},                                                                                     // 2442 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2441}}},                                                                                     // 2443 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2446, Set: 41}}},                                                                          // 2444 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2444}, {Kind: Step, Target: 2446}}},                                                         // 2445 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2447}}},                                                                                     // 2446 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2450, Set: 42}}},                                                                          // 2447 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2449, Set: 88}}},                                                                          // 2448 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2451, Callee: 153}}},                                                                        // 2449 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2448}, {Kind: Step, Target: 2451}}},                                                         // 2450 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2453}}},                                                                                     // 2451 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2400}, {Kind: Step, Target: 2402}, {Kind: Step, Target: 2410}, {Kind: Step, Target: 2415}, {Kind: Step, Target: 2422}, {Kind: Step, Target: 2432}}}, // 2452 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},               // 2453 comparison
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2466, Callee: 138}}}, // 2454 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2466, Callee: 139}}}, // 2455 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2466, Callee: 140}}}, // 2456 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2466, Callee: 144}}}, // 2457 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2466, Callee: 145}}}, // 2458 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2466, Callee: 146}}}, // 2459 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2466, Callee: 149}}}, // 2460 primary
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2462, Set: 40}}},   // 2461 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2463, Callee: 134}}}, // 2462 primary
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2464, Set: 42}}},   // 2463 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2466}}},              // 2464 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2454}, {Kind: Step, Target: 2455}, {Kind: Step, Target: 2456}, {Kind: Step, Target: 2457}, {Kind: Step, Target: 2458}, {Kind: Step, Target: 2459}, {Kind: Step, Target: 2460}, {Kind: Step, Target: 2461}}}, // 2465 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                          // 2466 primary
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2468, Set: 240}}},                                             // 2467 literal
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                          // 2468 literal
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2470, Set: 163}}},                                             // 2469 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2471, Set: 241}}},                                             // 2470 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2472, Callee: 349}}},                                            // 2471 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2473, Set: 40}}},                                              // 2472 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2474, Callee: 143}}},                                            // 2473 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2475, Set: 42}}},                                              // 2474 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                          // 2475 udfCall
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2477, Callee: 142}}},                                            // 2476 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2486, Set: 40}}},                                              // 2477 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2487, Set: 242}}},                                             // 2478 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2482, Callee: 143}}},                                            // 2479 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2481, Set: 88}}},                                              // 2480 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2483, Callee: 141}}},                                            // 2481 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2480}, {Kind: Step, Target: 2483}}},                             // 2482 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2487}}},                                                         // 2483 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2485, Set: 236}}},                                             // 2484 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2487, Callee: 134}}},                                            // 2485 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2478}, {Kind: Step, Target: 2479}, {Kind: Step, Target: 2484}}}, // 2486 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2488}}},                                                         // 2487 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2489, Set: 42}}},                                              // 2488 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                          // 2489 call
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2508, Set: 67}}},                                              // 2490 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2492, Set: 45}}},                                              // 2491 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2493, Set: 46}}},                                              // 2492 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2496, Callee: 32}}},                                             // 2493 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2495, Set: 41}}},                                              // 2494 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2497, Callee: 34}}},                                             // 2495 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2494}}},                                                         // 2496 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2498}}},                                                         // 2497 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2496}, {Kind: Step, Target: 2499}}},                             // 2498 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2500}}},                                                         // 2499 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2501, Set: 47}}},                                              // 2500 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2508}}},                                                         // 2501 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2503, Set: 48}}},                                              // 2502 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2504, Set: 46}}},                                              // 2503 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2505, Callee: 32}}},                                             // 2504 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2506, Set: 47}}},                                              // 2505 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2508}}},                                                         // 2506 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2490}, {Kind: Step, Target: 2491}, {Kind: Step, Target: 2502}}}, // 2507 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2508 nestedType
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2510, Callee: 349}}},                                            // 2509 functionName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2510 functionName
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2516, Callee: 134}}},                                            // 2511 arguments
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2513, Set: 41}}},                                              // 2512 arguments
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2515, Callee: 134}}},                                            // 2513 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2512}}},                                                         // 2514 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2518}}},                                                         // 2515 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2514}, {Kind: Step, Target: 2517}}},                             // 2516 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2520}}},                                                         // 2517 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2516}}},                                                         // 2518 arguments
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2521, Set: 41}}},                                              // 2519 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2519}, {Kind: Step, Target: 2521}}},                             // 2520 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2523}}},                                                         // 2521 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2511}, {Kind: Step, Target: 2523}}},                             // 2522 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2523 arguments
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2525, Set: 243}}},                                             // 2524 array
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2530, Callee: 134}}},                                            // 2525 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2527, Set: 41}}},                                              // 2526 array
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2529, Callee: 134}}},                                            // 2527 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2526}}},                                                         // 2528 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2532}}},                                                         // 2529 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2528}, {Kind: Step, Target: 2531}}},                             // 2530 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2534}}},                                                         // 2531 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2530}}},                                                         // 2532 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2535, Set: 41}}},                                              // 2533 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2533}, {Kind: Step, Target: 2535}}},                             // 2534 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2536}}},                                                         // 2535 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2537, Set: 244}}},                                             // 2536 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2537 array
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2539, Set: 245}}},                                             // 2538 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2540, Callee: 134}}},                                            // 2539 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2541, Set: 246}}},                                             // 2540 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2542, Callee: 134}}},                                            // 2541 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2543, Set: 247}}},                                             // 2542 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2544, Callee: 134}}},                                            // 2543 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2545, Set: 248}}},                                             // 2544 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2545 ifExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2548, Set: 249}}},                                             // 2546 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2549, Callee: 147}}},                                            // 2547 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2547}, {Kind: Step, Target: 2549}}},                             // 2548 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2551}}},                                                         // 2549 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2552, Callee: 148}}},                                            // 2550 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2550}}},                                                         // 2551 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2553}}},                                                         // 2552 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2551}, {Kind: Step, Target: 2554}}},                             // 2553 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2557}}},                                                         // 2554 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2556, Set: 247}}},                                             // 2555 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2558, Callee: 134}}},                                            // 2556 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2555}, {Kind: Step, Target: 2558}}},                             // 2557 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2559}}},                                                         // 2558 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2560, Set: 248}}},                                             // 2559 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2560 caseExpr
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2562, Callee: 134}}},                                            // 2561 caseOperand
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2562 caseOperand
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2564, Set: 250}}},                                             // 2563 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2565, Callee: 134}}},                                            // 2564 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2566, Set: 246}}},                                             // 2565 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2567, Callee: 134}}},                                            // 2566 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2567 whenArm
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2575, Callee: 151}}},                                            // 2568 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2570, Callee: 152}}},                                            // 2569 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2571, Set: 251}}},                                             // 2570 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2572, Callee: 151}}},                                            // 2571 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2575}}},                                                         // 2572 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2575, Callee: 150}}},                                            // 2573 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2568}, {Kind: Step, Target: 2569}, {Kind: Step, Target: 2573}}}, // 2574 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2575 fieldRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2577, Set: 252}}},                                             // 2576 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2578, Set: 251}}},                                             // 2577 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2579, Callee: 349}}},                                            // 2578 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2580, Set: 251}}},                                             // 2579 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2581, Callee: 151}}},                                            // 2580 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2581 stateRef
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2583, Callee: 349}}},                                            // 2582 fieldName
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2583 fieldName
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2585, Set: 253}}},                                             // 2584 scope
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2585 scope
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2587, Set: 254}}},                                             // 2586 castType
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2587 castType
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2589, Set: 245}}},                                             // 2588 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2590, Set: 235}}},                                             // 2589 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2591, Set: 255}}},                                             // 2590 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2591 ifNotExists
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2593, Set: 245}}},                                             // 2592 ifExists
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2594, Set: 255}}},                                             // 2593 ifExists
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2594 ifExists
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2596, Set: 229}}},                                             // 2595 orReplace
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2597, Set: 256}}},                                             // 2596 orReplace
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2597 orReplace
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2599, Set: 257}}},                                             // 2598 attachment
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2599 attachment
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2601, Set: 23}}},                                              // 2600 count
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2601 count
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2603, Set: 23}}},                                              // 2602 unsigned
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2603 unsigned
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2605, Set: 23}}},                                              // 2604 duration
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2606, Callee: 161}}},                                            // 2605 duration
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2606 duration
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2608, Set: 258}}},                                             // 2607 durationUnit
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2608 durationUnit
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2610, Set: 23}}},                                              // 2609 byteSize
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2611, Callee: 163}}},                                            // 2610 byteSize
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2611 byteSize
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2613, Set: 259}}},                                             // 2612 byteUnit
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2613 byteUnit
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2617, Callee: 346}}},                                            // 2614 externalName
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2617, Set: 20}}},                                              // 2615 externalName
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2614}, {Kind: Step, Target: 2615}}},                             // 2616 externalName
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2617 externalName
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2619, Set: 260}}},                                             // 2618 literalValue
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2619 literalValue
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2621, Set: 94}}},                                              // 2620 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2623, Callee: 360}}},                                            // 2621 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2624, Callee: 167}}},                                            // 2622 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2622}, {Kind: Step, Target: 2624}}},                             // 2623 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2624 resourceBinding
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2628, Set: 96}}},                                              // 2625 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2629, Callee: 159}}},                                            // 2626 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2629, Set: 261}}},                                             // 2627 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2626}, {Kind: Step, Target: 2627}}},                             // 2628 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2629 versionSelector
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2635, Callee: 169}}},                                            // 2630 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2632, Set: 251}}},                                             // 2631 hostName
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2634, Callee: 169}}},                                            // 2632 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2631}}},                                                         // 2633 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2637}}},                                                         // 2634 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2633}, {Kind: Step, Target: 2636}}},                             // 2635 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2641}}},                                                         // 2636 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2635}}},                                                         // 2637 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2641, Set: 20}}},                                              // 2638 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2641, Set: 242}}},                                             // 2639 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2630}, {Kind: Step, Target: 2638}, {Kind: Step, Target: 2639}}}, // 2640 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2641 hostName
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2647, Callee: 170}}},                                            // 2642 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2644, Set: 262}}},                                             // 2643 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2646, Callee: 170}}},                                            // 2644 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2643}}},                                                         // 2645 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2649}}},                                                         // 2646 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2645}, {Kind: Step, Target: 2648}}},                             // 2647 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2648 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2647}}},                                                         // 2649 hostLabel
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2660, Callee: 346}}},                                            // 2650 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2653, Set: 23}}},                                              // 2651 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2651}}},                                                         // 2652 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2654}}},                                                         // 2653 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2652}, {Kind: Step, Target: 2655}}},                             // 2654 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2657}}},                                                         // 2655 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2658, Callee: 346}}},                                            // 2656 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2656}, {Kind: Step, Target: 2658}}},                             // 2657 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2660}}},                                                         // 2658 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2650}, {Kind: Step, Target: 2652}}},                             // 2659 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2660 hostAtom
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2662, Set: 263}}},                                             // 2661 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2674, Set: 264}}},                                             // 2662 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2668, Callee: 172}}},                                            // 2663 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2665, Set: 41}}},                                              // 2664 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2667, Callee: 172}}},                                            // 2665 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2664}}},                                                         // 2666 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2670}}},                                                         // 2667 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2666}, {Kind: Step, Target: 2669}}},                             // 2668 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2672}}},                                                         // 2669 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2668}}},                                                         // 2670 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2673, Set: 41}}},                                              // 2671 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2671}, {Kind: Step, Target: 2673}}},                             // 2672 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2675}}},                                                         // 2673 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2663}, {Kind: Step, Target: 2675}}},                             // 2674 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2676}}},                                                         // 2675 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2677, Set: 265}}},                                             // 2676 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2677 configBlock
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2679, Set: 20}}},                                              // 2678 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2680, Set: 198}}},                                             // 2679 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2681, Callee: 173}}},                                            // 2680 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2681 configEntry
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2686, Set: 20}}},                                              // 2682 configValue
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2686, Set: 23}}},                                              // 2683 configValue
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2686, Callee: 346}}},                                            // 2684 configValue
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2682}, {Kind: Step, Target: 2683}, {Kind: Step, Target: 2684}}}, // 2685 configValue
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2686 configValue
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2692, Callee: 175}}},                                            // 2687 inputs
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2689, Set: 41}}},                                              // 2688 inputs
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2691, Callee: 175}}},                                            // 2689 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2688}}},                                                         // 2690 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2694}}},                                                         // 2691 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2690}, {Kind: Step, Target: 2693}}},                             // 2692 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2696}}},                                                         // 2693 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2692}}},                                                         // 2694 inputs
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2697, Callee: 176}}},                                            // 2695 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2695}, {Kind: Step, Target: 2697}}},                             // 2696 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2697 inputs
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2700, Callee: 366}}},                                            // 2698 input
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2701, Callee: 178}}},                                            // 2699 input
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2699}, {Kind: Step, Target: 2701}}},                             // 2700 input
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2701 input
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2703, Set: 266}}},                                             // 2702 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2704, Set: 38}}},                                              // 2703 collect
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2709, Callee: 160}}},                                            // 2704 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2706, Set: 85}}},                                              // 2705 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2707, Set: 171}}},                                             // 2706 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2708, Set: 267}}},                                             // 2707 collect
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2710, Callee: 162}}},                                            // 2708 collect
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2705}, {Kind: Step, Target: 2710}}},                             // 2709 collect
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2710 collect
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2712, Set: 268}}},                                             // 2711 filter
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2713, Callee: 178}}},                                            // 2712 filter
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2713 filter
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2715, Set: 197}}},                                             // 2714 whereClause
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2716, Callee: 134}}},                                            // 2715 whereClause
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2716 whereClause
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2718, Set: 269}}},                                             // 2717 branching
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2719, Set: 137}}},                                             // 2718 branching
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2722, Callee: 365}}},                                            // 2719 branching
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2722, Set: 270}}},                                             // 2720 branching
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2717}, {Kind: Step, Target: 2720}}},                             // 2721 branching
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2722 branching
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2724, Set: 72}}},                                              // 2723 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2725, Set: 134}}},                                             // 2724 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2726, Set: 135}}},                                             // 2725 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2727, Callee: 366}}},                                            // 2726 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2728, Callee: 181}}},                                            // 2727 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2728 stateDependency
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2730, Set: 271}}},                                             // 2729 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2747, Set: 272}}},                                             // 2730 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2732, Set: 273}}},                                             // 2731 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2733, Set: 264}}},                                             // 2732 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2738, Callee: 182}}},                                            // 2733 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2735, Set: 41}}},                                              // 2734 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2737, Callee: 182}}},                                            // 2735 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2734}}},                                                         // 2736 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2740}}},                                                         // 2737 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2736}, {Kind: Step, Target: 2739}}},                             // 2738 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2742}}},                                                         // 2739 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2738}}},                                                         // 2740 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2743, Set: 41}}},                                              // 2741 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2741}, {Kind: Step, Target: 2743}}},                             // 2742 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2744}}},                                                         // 2743 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2745, Set: 265}}},                                             // 2744 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2747}}},                                                         // 2745 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2729}, {Kind: Step, Target: 2731}}},                             // 2746 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2747 statePolicy
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2751, Callee: 349}}},                                            // 2748 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2751, Set: 20}}},                                              // 2749 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2748}, {Kind: Step, Target: 2749}}},                             // 2750 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2752}}},                                                         // 2751 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2753, Set: 198}}},                                             // 2752 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2754, Callee: 134}}},                                            // 2753 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2754 defaultSet
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2757, Callee: 184}}},                                            // 2755 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2755}, {Kind: Step, Target: 2757}}},                             // 2756 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2759}}},                                                         // 2757 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2760, Callee: 186}}},                                            // 2758 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2758}, {Kind: Step, Target: 2760}}},                             // 2759 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2762}}},                                                         // 2760 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2763, Callee: 178}}},                                            // 2761 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2761}, {Kind: Step, Target: 2763}}},                             // 2762 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2765}}},                                                         // 2763 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2766, Callee: 189}}},                                            // 2764 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2764}, {Kind: Step, Target: 2766}}},                             // 2765 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2766 construction
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2788, Set: 274}}},                                             // 2767 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2778, Set: 275}}},                                             // 2768 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2770, Set: 276}}},                                             // 2769 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2775, Callee: 349}}},                                            // 2770 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2772, Set: 41}}},                                              // 2771 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2774, Callee: 349}}},                                            // 2772 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2771}}},                                                         // 2773 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2777}}},                                                         // 2774 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2773}, {Kind: Step, Target: 2776}}},                             // 2775 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2779}}},                                                         // 2776 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2775}}},                                                         // 2777 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2769}, {Kind: Step, Target: 2779}}},                             // 2778 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2789}}},                                                         // 2779 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2785, Callee: 185}}},                                            // 2780 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2782, Set: 41}}},                                              // 2781 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2784, Callee: 185}}},                                            // 2782 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2781}}},                                                         // 2783 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2787}}},                                                         // 2784 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2783}, {Kind: Step, Target: 2786}}},                             // 2785 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2789}}},                                                         // 2786 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2785}}},                                                         // 2787 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2768}, {Kind: Step, Target: 2780}}},                             // 2788 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2789 inherit
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2793, Callee: 349}}},                                            // 2790 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2792, Set: 277}}},                                             // 2791 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2794, Set: 44}}},                                              // 2792 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2791}, {Kind: Step, Target: 2794}}},                             // 2793 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2794 inheritItem
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2796, Set: 16}}},                                              // 2795 setClause
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2801, Callee: 187}}},                                            // 2796 setClause
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2798, Set: 41}}},                                              // 2797 setClause
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2800, Callee: 187}}},                                            // 2798 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2797}}},                                                         // 2799 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2803}}},                                                         // 2800 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2799}, {Kind: Step, Target: 2802}}},                             // 2801 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2802 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2801}}},                                                         // 2803 setClause
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2805, Callee: 188}}},                                            // 2804 assignment
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2806, Set: 198}}},                                             // 2805 assignment
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2807, Callee: 134}}},                                            // 2806 assignment
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2807 assignment
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2813, Callee: 349}}},                                            // 2808 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2810, Set: 278}}},                                             // 2809 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2811, Set: 251}}},                                             // 2810 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2813, Callee: 349}}},                                            // 2811 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2808}, {Kind: Step, Target: 2809}}},                             // 2812 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2813 setTarget
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2815, Set: 279}}},                                             // 2814 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2820, Callee: 190}}},                                            // 2815 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2817, Set: 41}}},                                              // 2816 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2819, Callee: 190}}},                                            // 2817 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2816}}},                                                         // 2818 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2822}}},                                                         // 2819 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2818}, {Kind: Step, Target: 2821}}},                             // 2820 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2821 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2820}}},                                                         // 2822 invokeClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2824, Callee: 142}}},                                            // 2823 invocation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2825, Set: 40}}},                                              // 2824 invocation
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2826, Callee: 143}}},                                            // 2825 invocation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2827, Set: 42}}},                                              // 2826 invocation
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2827 invocation
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2837, Set: 280}}},                                             // 2828 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2830, Set: 281}}},                                             // 2829 flush
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2831, Callee: 160}}},                                            // 2830 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2832, Set: 85}}},                                              // 2831 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2833, Set: 171}}},                                             // 2832 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2834, Set: 267}}},                                             // 2833 flush
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2835, Callee: 162}}},                                            // 2834 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2838}}},                                                         // 2835 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2838, Set: 282}}},                                             // 2836 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2829}, {Kind: Step, Target: 2836}}},                             // 2837 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2838 flush
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2840, Set: 283}}},                                             // 2839 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2841, Set: 160}}},                                             // 2840 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2842, Set: 284}}},                                             // 2841 retry
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2843, Callee: 160}}},                                            // 2842 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2844, Set: 85}}},                                              // 2843 retry
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2845, Callee: 160}}},                                            // 2844 retry
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2845 retry
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2847, Set: 285}}},                                             // 2846 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2848, Set: 118}}},                                             // 2847 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2849, Callee: 160}}},                                            // 2848 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2849 ackTimeout
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2853, Set: 286}}},                                             // 2850 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2853, Callee: 195}}},                                            // 2851 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2850}, {Kind: Step, Target: 2851}}},                             // 2852 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2853 ackWindow
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2857, Set: 287}}},                                             // 2854 parallel
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2856, Set: 85}}},                                              // 2855 parallel
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2858, Callee: 158}}},                                            // 2856 parallel
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2855}, {Kind: Step, Target: 2858}}},                             // 2857 parallel
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2858 parallel
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2860, Set: 32}}},                                              // 2859 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2861, Set: 73}}},                                              // 2860 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2876, Set: 288}}},                                             // 2861 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2877, Set: 289}}},                                             // 2862 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2877, Set: 290}}},                                             // 2863 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2865, Set: 123}}},                                             // 2864 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2866, Set: 28}}},                                              // 2865 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2867, Callee: 366}}},                                            // 2866 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2868, Set: 16}}},                                              // 2867 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2873, Callee: 197}}},                                            // 2868 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2870, Set: 41}}},                                              // 2869 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2872, Callee: 197}}},                                            // 2870 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2869}}},                                                         // 2871 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2875}}},                                                         // 2872 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2871}, {Kind: Step, Target: 2874}}},                             // 2873 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2877}}},                                                         // 2874 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2873}}},                                                         // 2875 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2862}, {Kind: Step, Target: 2863}, {Kind: Step, Target: 2864}}}, // 2876 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2877 messageError
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2879, Callee: 349}}},                                            // 2878 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2880, Set: 198}}},                                             // 2879 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2881, Callee: 134}}},                                            // 2880 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2881 errorSet
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2883, Set: 32}}},                                              // 2882 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2884, Set: 291}}},                                             // 2883 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2885, Set: 288}}},                                             // 2884 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2886, Set: 292}}},                                             // 2885 generalError
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2886 generalError
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2888, Set: 28}}},                                              // 2887 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2891, Callee: 366}}},                                            // 2888 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2891, Callee: 200}}},                                            // 2889 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2887}, {Kind: Step, Target: 2889}}},                             // 2890 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2892}}},                                                         // 2891 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2894, Callee: 183}}},                                            // 2892 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2895, Callee: 191}}},                                            // 2893 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2893}, {Kind: Step, Target: 2895}}},                             // 2894 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2897}}},                                                         // 2895 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2898, Callee: 196}}},                                            // 2896 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2896}, {Kind: Step, Target: 2898}}},                             // 2897 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2898 route
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2900, Set: 293}}},                                             // 2899 into
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2902, Callee: 352}}},                                            // 2900 into
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2903, Set: 134}}},                                             // 2901 into
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2901}, {Kind: Step, Target: 2903}}},                             // 2902 into
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2903 into
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2905, Set: 28}}},                                              // 2904 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2908, Callee: 366}}},                                            // 2905 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2908, Callee: 200}}},                                            // 2906 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2904}, {Kind: Step, Target: 2906}}},                             // 2907 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2909}}},                                                         // 2908 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2911, Callee: 183}}},                                            // 2909 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2912, Callee: 202}}},                                            // 2910 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2910}, {Kind: Step, Target: 2912}}},                             // 2911 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2914}}},                                                         // 2912 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2915, Callee: 191}}},                                            // 2913 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2913}, {Kind: Step, Target: 2915}}},                             // 2914 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2917}}},                                                         // 2915 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2918, Callee: 196}}},                                            // 2916 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2916}, {Kind: Step, Target: 2918}}},                             // 2917 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2918 entryRoute
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2920, Set: 269}}},                                             // 2919 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2921, Set: 137}}},                                             // 2920 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2931, Callee: 365}}},                                            // 2921 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2923, Set: 16}}},                                              // 2922 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2928, Callee: 203}}},                                            // 2923 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2925, Set: 41}}},                                              // 2924 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2927, Callee: 203}}},                                            // 2925 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2924}}},                                                         // 2926 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2930}}},                                                         // 2927 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2926}, {Kind: Step, Target: 2929}}},                             // 2928 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2932}}},                                                         // 2929 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2928}}},                                                         // 2930 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2922}, {Kind: Step, Target: 2932}}},                             // 2931 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2935}}},                                                         // 2932 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2935, Set: 270}}},                                             // 2933 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2919}, {Kind: Step, Target: 2933}}},                             // 2934 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2935 entryBranch
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2941, Callee: 349}}},                                            // 2936 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2938, Set: 127}}},                                             // 2937 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2939, Set: 251}}},                                             // 2938 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2941, Callee: 349}}},                                            // 2939 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2936}, {Kind: Step, Target: 2937}}},                             // 2940 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2942}}},                                                         // 2941 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2943, Set: 198}}},                                             // 2942 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2944, Callee: 134}}},                                            // 2943 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2944 branchSet
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2946, Set: 28}}},                                              // 2945 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2949, Callee: 366}}},                                            // 2946 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2949, Callee: 200}}},                                            // 2947 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2945}, {Kind: Step, Target: 2947}}},                             // 2948 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2950}}},                                                         // 2949 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2952, Callee: 186}}},                                            // 2950 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2953, Callee: 178}}},                                            // 2951 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2951}, {Kind: Step, Target: 2953}}},                             // 2952 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2955}}},                                                         // 2953 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2956, Callee: 191}}},                                            // 2954 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2954}, {Kind: Step, Target: 2956}}},                             // 2955 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2958}}},                                                         // 2956 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2959, Callee: 196}}},                                            // 2957 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2957}, {Kind: Step, Target: 2959}}},                             // 2958 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2959 setRoute
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2961, Set: 28}}},                                              // 2960 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2964, Callee: 366}}},                                            // 2961 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2964, Callee: 200}}},                                            // 2962 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2960}, {Kind: Step, Target: 2962}}},                             // 2963 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2965}}},                                                         // 2964 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2967, Callee: 186}}},                                            // 2965 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2968, Callee: 178}}},                                            // 2966 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2966}, {Kind: Step, Target: 2968}}},                             // 2967 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2970}}},                                                         // 2968 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2971, Callee: 238}}},                                            // 2969 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2969}, {Kind: Step, Target: 2971}}},                             // 2970 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2973}}},                                                         // 2971 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2974, Callee: 196}}},                                            // 2972 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2972}, {Kind: Step, Target: 2974}}},                             // 2973 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 2974 windowRoute
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2976, Set: 28}}},                                              // 2975 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2978, Callee: 366}}},                                            // 2976 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2979, Callee: 186}}},                                            // 2977 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2977}, {Kind: Step, Target: 2979}}},                             // 2978 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2981}}},                                                         // 2979 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2982, Callee: 178}}},                                            // 2980 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2980}, {Kind: Step, Target: 2982}}},                             // 2981 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2984}}},                                                         // 2982 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2985, Callee: 196}}},                                            // 2983 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2983}, {Kind: Step, Target: 2985}}},                             // 2984 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2985 wasmRoute
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2987, Set: 28}}},                                              // 2986 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2988, Callee: 366}}},                                            // 2987 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2990, Callee: 183}}},                                            // 2988 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2991, Callee: 191}}},                                            // 2989 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2989}, {Kind: Step, Target: 2991}}},                             // 2990 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2993}}},                                                         // 2991 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2994, Callee: 196}}},                                            // 2992 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2992}, {Kind: Step, Target: 2994}}},                             // 2993 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 2994 addedRoute
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2996, Set: 28}}},                                              // 2995 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2997, Callee: 366}}},                                            // 2996 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2999, Callee: 183}}},                                            // 2997 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3000, Callee: 202}}},                                            // 2998 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2998}, {Kind: Step, Target: 3000}}},                             // 2999 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3002}}},                                                         // 3000 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3003, Callee: 191}}},                                            // 3001 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3001}, {Kind: Step, Target: 3003}}},                             // 3002 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3005}}},                                                         // 3003 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3006, Callee: 196}}},                                            // 3004 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3004}, {Kind: Step, Target: 3006}}},                             // 3005 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 3006 addedEntryRoute
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 3008, Set: 28}}},                                              // 3007 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3009, Callee: 366}}},                                            // 3008 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3011, Callee: 186}}},                                            // 3009 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3012, Callee: 178}}},                                            // 3010 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3010}, {Kind: Step, Target: 3012}}},                             // 3011 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3014}}},                                                         // 3012 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3015, Callee: 191}}},                                            // 3013 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3013}, {Kind: Step, Target: 3015}}},                             // 3014 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3017}}},                                                         // 3015 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3018, Callee: 196}}},                                            // 3016 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3016}, {Kind: Step, Target: 3018}}},                             // 3017 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 3018 addedSetRoute
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3020, Set: 179}}},                                             // 3019 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3021, Callee: 351}}},                                            // 3020 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3022, Set: 30}}},                                              // 3021 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3024, Callee: 174}}},                                            // 3022 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3025, Callee: 177}}},                                            // 3023 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3023}, {Kind: Step, Target: 3025}}},                             // 3024 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3029}}},                                                         // 3025 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3028, Callee: 180}}},                                            // 3026 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3026}}},                                                         // 3027 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3031}}},                                                         // 3028 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3027}, {Kind: Step, Target: 3030}}},                             // 3029 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3033}}},                                                         // 3030 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3029}}},                                                         // 3031 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3034, Callee: 201}}},                                            // 3032 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3032}}},                                                         // 3033 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3035}}},                                                         // 3034 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3033}, {Kind: Step, Target: 3036}}},                             // 3035 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 3036 createReingestor
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3038, Set: 179}}},                                             // 3037 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3039, Callee: 368}}},                                            // 3038 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3044, Callee: 212}}},                                            // 3039 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3041, Set: 41}}},                                              // 3040 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3043, Callee: 212}}},                                            // 3041 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3040}}},                                                         // 3042 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3046}}},                                                         // 3043 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3042}, {Kind: Step, Target: 3045}}},                             // 3044 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 3045 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3044}}},                                                         // 3046 alterReingestor
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3052, Callee: 213}}},                                            // 3047 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3049, Set: 294}}},                                             // 3048 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3050, Set: 295}}},                                             // 3049 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3052, Callee: 208}}},                                            // 3050 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3047}, {Kind: Step, Target: 3048}}},                             // 3051 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 3052 reingestorOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3082, Callee: 214}}},                                            // 3053 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3055, Set: 16}}},                                              // 3054 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3056, Set: 268}}},                                             // 3055 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3082, Callee: 178}}},                                            // 3056 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3058, Set: 52}}},                                              // 3057 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3059, Set: 268}}},                                             // 3058 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3082, Set: 197}}},                                             // 3059 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3061, Set: 50}}},                                              // 3060 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3062, Set: 134}}},                                             // 3061 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3063, Set: 135}}},                                             // 3062 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3064, Callee: 366}}},                                            // 3063 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3065, Callee: 181}}},                                            // 3064 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3082}}},                                                         // 3065 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3067, Set: 52}}},                                              // 3066 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3068, Set: 134}}},                                             // 3067 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3069, Set: 135}}},                                             // 3068 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3082, Callee: 366}}},                                            // 3069 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3071, Set: 2}}},                                               // 3070 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3072, Set: 134}}},                                             // 3071 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3073, Set: 135}}},                                             // 3072 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3074, Callee: 366}}},                                            // 3073 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3075, Set: 16}}},                                              // 3074 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3076, Callee: 181}}},                                            // 3075 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3082}}},                                                         // 3076 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3078, Set: 52}}},                                              // 3077 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3079, Set: 295}}},                                             // 3078 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3080, Set: 28}}},                                              // 3079 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3082, Callee: 366}}},                                            // 3080 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3053}, {Kind: Step, Target: 3054}, {Kind: Step, Target: 3057}, {Kind: Step, Target: 3060}, {Kind: Step, Target: 3066}, {Kind: Step, Target: 3070}, {Kind: Step, Target: 3077}}}, // 3081 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                              // 3082 nodeOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3084, Set: 50}}},                  // 3083 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3085, Set: 30}}},                  // 3084 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3087, Callee: 366}}},                // 3085 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3088, Callee: 178}}},                // 3086 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3086}, {Kind: Step, Target: 3088}}}, // 3087 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3108}}},                             // 3088 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3090, Set: 52}}},                  // 3089 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3091, Set: 30}}},                  // 3090 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3108, Callee: 366}}},                // 3091 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3093, Set: 2}}},                   // 3092 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3094, Set: 30}}},                  // 3093 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3099, Callee: 366}}},                // 3094 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3096, Set: 16}}},                  // 3095 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3100, Callee: 178}}},                // 3096 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3098, Set: 52}}},                  // 3097 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3100, Set: 197}}},                 // 3098 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3095}, {Kind: Step, Target: 3097}}}, // 3099 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3108}}},                             // 3100 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3102, Set: 16}}},                  // 3101 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3108, Callee: 176}}},                // 3102 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3104, Set: 52}}},                  // 3103 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3108, Set: 266}}},                 // 3104 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3106, Set: 16}}},                  // 3105 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3108, Callee: 157}}},                // 3106 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3083}, {Kind: Step, Target: 3089}, {Kind: Step, Target: 3092}, {Kind: Step, Target: 3101}, {Kind: Step, Target: 3103}, {Kind: Step, Target: 3105}}}, // 3107 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3108 inputOperation
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3110, Set: 175}}},                                             // 3109 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3111, Callee: 351}}},                                            // 3110 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3112, Set: 30}}},                                              // 3111 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3114, Callee: 174}}},                                            // 3112 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3115, Callee: 177}}},                                            // 3113 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3113}, {Kind: Step, Target: 3115}}},                             // 3114 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3117}}},                                                         // 3115 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3118, Callee: 216}}},                                            // 3116 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3116}, {Kind: Step, Target: 3118}}},                             // 3117 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3120}}},                                                         // 3118 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3121, Callee: 179}}},                                            // 3119 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3119}, {Kind: Step, Target: 3121}}},                             // 3120 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3125}}},                                                         // 3121 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3124, Callee: 180}}},                                            // 3122 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3122}}},                                                         // 3123 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3127}}},                                                         // 3124 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3123}, {Kind: Step, Target: 3126}}},                             // 3125 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3129}}},                                                         // 3126 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3125}}},                                                         // 3127 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3130, Callee: 199}}},                                            // 3128 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3128}}},                                                         // 3129 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3131}}},                                                         // 3130 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3129}, {Kind: Step, Target: 3132}}},                             // 3131 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3132 createJunction
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3134, Set: 296}}},                                             // 3133 unnest
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3139, Callee: 217}}},                                            // 3134 unnest
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3136, Set: 41}}},                                              // 3135 unnest
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3138, Callee: 217}}},                                            // 3136 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3135}}},                                                         // 3137 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3141}}},                                                         // 3138 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3137}, {Kind: Step, Target: 3140}}},                             // 3139 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3140 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3139}}},                                                         // 3141 unnest
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3145, Callee: 354}}},                                            // 3142 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3144, Set: 88}}},                                              // 3143 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3146, Callee: 353}}},                                            // 3144 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3143}, {Kind: Step, Target: 3146}}},                             // 3145 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 3146 unnestedList
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3148, Set: 176}}},                                             // 3147 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3149, Callee: 351}}},                                            // 3148 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3150, Set: 30}}},                                              // 3149 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3152, Callee: 174}}},                                            // 3150 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3153, Callee: 177}}},                                            // 3151 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3151}, {Kind: Step, Target: 3153}}},                             // 3152 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3154}}},                                                         // 3153 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3155, Callee: 219}}},                                            // 3154 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3157, Callee: 220}}},                                            // 3155 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3158, Callee: 179}}},                                            // 3156 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3156}, {Kind: Step, Target: 3158}}},                             // 3157 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3162}}},                                                         // 3158 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3161, Callee: 180}}},                                            // 3159 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3159}}},                                                         // 3160 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3164}}},                                                         // 3161 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3160}, {Kind: Step, Target: 3163}}},                             // 3162 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3166}}},                                                         // 3163 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3162}}},                                                         // 3164 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3167, Callee: 199}}},                                            // 3165 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3165}}},                                                         // 3166 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3168}}},                                                         // 3167 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3166}, {Kind: Step, Target: 3169}}},                             // 3168 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 3169 createDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3171, Set: 297}}},                                             // 3170 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3172, Set: 32}}},                                              // 3171 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3177, Callee: 134}}},                                            // 3172 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3174, Set: 41}}},                                              // 3173 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3176, Callee: 134}}},                                            // 3174 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3173}}},                                                         // 3175 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3179}}},                                                         // 3176 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3175}, {Kind: Step, Target: 3178}}},                             // 3177 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3178 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3177}}},                                                         // 3179 deduplicateOn
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3181, Set: 85}}},                                              // 3180 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3182, Set: 21}}},                                              // 3181 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3183, Callee: 160}}},                                            // 3182 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3183 maxTime
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3185, Set: 180}}},                                             // 3184 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3186, Callee: 351}}},                                            // 3185 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3187, Set: 30}}},                                              // 3186 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3189, Callee: 174}}},                                            // 3187 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3190, Callee: 177}}},                                            // 3188 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3188}, {Kind: Step, Target: 3190}}},                             // 3189 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3191}}},                                                         // 3190 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3192, Callee: 222}}},                                            // 3191 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3194, Callee: 220}}},                                            // 3192 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3195, Callee: 179}}},                                            // 3193 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3193}, {Kind: Step, Target: 3195}}},                             // 3194 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3199}}},                                                         // 3195 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3198, Callee: 180}}},                                            // 3196 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3196}}},                                                         // 3197 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3201}}},                                                         // 3198 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3197}, {Kind: Step, Target: 3200}}},                             // 3199 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3203}}},                                                         // 3200 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3199}}},                                                         // 3201 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3204, Callee: 199}}},                                            // 3202 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3202}}},                                                         // 3203 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3205}}},                                                         // 3204 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3203}, {Kind: Step, Target: 3206}}},                             // 3205 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3206 createReorderer
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3208, Set: 137}}},                                             // 3207 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3213, Callee: 134}}},                                            // 3208 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3210, Set: 41}}},                                              // 3209 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3212, Callee: 134}}},                                            // 3210 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3209}}},                                                         // 3211 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3215}}},                                                         // 3212 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3211}, {Kind: Step, Target: 3214}}},                             // 3213 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3214 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3213}}},                                                         // 3215 orderBy
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3223, Callee: 213}}},                                            // 3216 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3218, Set: 16}}},                                              // 3217 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3223, Callee: 179}}},                                            // 3218 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3220, Set: 294}}},                                             // 3219 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3221, Set: 295}}},                                             // 3220 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3223, Callee: 207}}},                                            // 3221 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3216}, {Kind: Step, Target: 3217}, {Kind: Step, Target: 3219}}}, // 3222 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3223 processorOperation
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3225, Set: 175}}},                                             // 3224 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3226, Callee: 369}}},                                            // 3225 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3231, Callee: 223}}},                                            // 3226 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3228, Set: 41}}},                                              // 3227 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3230, Callee: 223}}},                                            // 3228 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3227}}},                                                         // 3229 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3233}}},                                                         // 3230 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3229}, {Kind: Step, Target: 3232}}},                             // 3231 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3232 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3231}}},                                                         // 3233 alterJunction
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3235, Set: 176}}},                                             // 3234 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3236, Callee: 370}}},                                            // 3235 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3241, Callee: 226}}},                                            // 3236 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3238, Set: 41}}},                                              // 3237 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3240, Callee: 226}}},                                            // 3238 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3237}}},                                                         // 3239 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3243}}},                                                         // 3240 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3239}, {Kind: Step, Target: 3242}}},                             // 3241 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3242 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3241}}},                                                         // 3243 alterDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3250, Callee: 223}}},                                            // 3244 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3246, Set: 16}}},                                              // 3245 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3250, Callee: 219}}},                                            // 3246 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3248, Set: 16}}},                                              // 3247 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3250, Callee: 220}}},                                            // 3248 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3244}, {Kind: Step, Target: 3245}, {Kind: Step, Target: 3247}}}, // 3249 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3250 deduplicatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3252, Set: 180}}},                                             // 3251 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3253, Callee: 371}}},                                            // 3252 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3258, Callee: 228}}},                                            // 3253 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3255, Set: 41}}},                                              // 3254 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3257, Callee: 228}}},                                            // 3255 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3254}}},                                                         // 3256 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3260}}},                                                         // 3257 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3256}, {Kind: Step, Target: 3259}}},                             // 3258 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3259 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3258}}},                                                         // 3260 alterReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3267, Callee: 223}}},                                            // 3261 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3263, Set: 16}}},                                              // 3262 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3267, Callee: 222}}},                                            // 3263 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3265, Set: 16}}},                                              // 3264 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3267, Callee: 220}}},                                            // 3265 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3261}, {Kind: Step, Target: 3262}, {Kind: Step, Target: 3264}}}, // 3266 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3267 reordererOperation
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3269, Set: 177}}},                                             // 3268 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3270, Set: 103}}},                                             // 3269 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3271, Callee: 351}}},                                            // 3270 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3272, Set: 30}}},                                              // 3271 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3274, Callee: 174}}},                                            // 3272 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3275, Callee: 177}}},                                            // 3273 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3273}, {Kind: Step, Target: 3275}}},                             // 3274 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3276}}},                                                         // 3275 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3278, Callee: 230}}},                                            // 3276 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3279, Callee: 179}}},                                            // 3277 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3277}, {Kind: Step, Target: 3279}}},                             // 3278 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3283}}},                                                         // 3279 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3282, Callee: 180}}},                                            // 3280 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3280}}},                                                         // 3281 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3285}}},                                                         // 3282 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3281}, {Kind: Step, Target: 3284}}},                             // 3283 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3287}}},                                                         // 3284 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3283}}},                                                         // 3285 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3288, Callee: 205}}},                                            // 3286 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3286}}},                                                         // 3287 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3289}}},                                                         // 3288 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3287}, {Kind: Step, Target: 3290}}},                             // 3289 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3290 createWindow
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3300, Set: 298}}},                                             // 3291 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3301, Set: 275}}},                                             // 3292 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3295, Callee: 240}}},                                            // 3293 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3296, Callee: 231}}},                                            // 3294 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3294}, {Kind: Step, Target: 3296}}},                             // 3295 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3298}}},                                                         // 3296 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3299, Callee: 232}}},                                            // 3297 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3297}, {Kind: Step, Target: 3299}}},                             // 3298 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3301}}},                                                         // 3299 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3292}, {Kind: Step, Target: 3293}}},                             // 3300 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3304}}},                                                         // 3301 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3304, Callee: 235}}},                                            // 3302 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3291}, {Kind: Step, Target: 3302}}},                             // 3303 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3306}}},                                                         // 3304 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3307, Callee: 237}}},                                            // 3305 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3305}, {Kind: Step, Target: 3307}}},                             // 3306 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3307 windowExtent
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3309, Set: 299}}},                                             // 3308 windowStep
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3310, Callee: 240}}},                                            // 3309 windowStep
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3310 windowStep
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3313, Set: 300}}},                                             // 3311 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3314, Callee: 233}}},                                            // 3312 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3312}, {Kind: Step, Target: 3314}}},                             // 3313 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3318}}},                                                         // 3314 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3319, Callee: 234}}},                                            // 3315 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3317, Set: 301}}},                                             // 3316 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3319, Set: 275}}},                                             // 3317 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3315}, {Kind: Step, Target: 3316}, {Kind: Step, Target: 3319}}}, // 3318 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3319 windowAlignment
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3321, Set: 302}}},                                             // 3320 windowOffset
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3322, Callee: 160}}},                                            // 3321 windowOffset
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3322 windowOffset
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3324, Set: 301}}},                                             // 3323 windowLateness
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3325, Callee: 160}}},                                            // 3324 windowLateness
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3325 windowLateness
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3327, Set: 303}}},                                             // 3326 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3329, Callee: 160}}},                                            // 3327 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3330, Callee: 236}}},                                            // 3328 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3328}, {Kind: Step, Target: 3330}}},                             // 3329 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3332}}},                                                         // 3330 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3333, Callee: 234}}},                                            // 3331 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3331}, {Kind: Step, Target: 3333}}},                             // 3332 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3333 windowSession
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3335, Set: 298}}},                                             // 3334 sessionWidth
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3336, Callee: 242}}},                                            // 3335 sessionWidth
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3336 sessionWidth
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3338, Set: 304}}},                                             // 3337 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3339, Set: 137}}},                                             // 3338 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3344, Callee: 354}}},                                            // 3339 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3341, Set: 41}}},                                              // 3340 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 354}}},                                            // 3341 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3340}}},                                                         // 3342 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3346}}},                                                         // 3343 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3342}, {Kind: Step, Target: 3345}}},                             // 3344 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3345 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3344}}},                                                         // 3346 groupBy
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3348, Set: 305}}},                                             // 3347 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3349, Set: 137}}},                                             // 3348 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3354, Callee: 239}}},                                            // 3349 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3351, Set: 41}}},                                              // 3350 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3353, Callee: 239}}},                                            // 3351 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3350}}},                                                         // 3352 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3356}}},                                                         // 3353 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3352}, {Kind: Step, Target: 3355}}},                             // 3354 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3359}}},                                                         // 3355 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3354}}},                                                         // 3356 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3358, Set: 306}}},                                             // 3357 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3360, Callee: 158}}},                                            // 3358 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3357}, {Kind: Step, Target: 3360}}},                             // 3359 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3364}}},                                                         // 3360 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3362, Set: 159}}},                                             // 3361 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3363, Set: 88}}},                                              // 3362 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3365, Callee: 353}}},                                            // 3363 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3361}, {Kind: Step, Target: 3365}}},                             // 3364 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3365 ranking
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3368, Callee: 134}}},                                            // 3366 rankingKey
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3369, Set: 307}}},                                             // 3367 rankingKey
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3367}, {Kind: Step, Target: 3369}}},                             // 3368 rankingKey
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3369 rankingKey
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3372, Callee: 241}}},                                            // 3370 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3373, Callee: 242}}},                                            // 3371 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3371}, {Kind: Step, Target: 3373}}},                             // 3372 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3379}}},                                                         // 3373 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3376, Callee: 242}}},                                            // 3374 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3377, Callee: 241}}},                                            // 3375 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3375}, {Kind: Step, Target: 3377}}},                             // 3376 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3379}}},                                                         // 3377 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3370}, {Kind: Step, Target: 3374}}},                             // 3378 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3379 windowBounds
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3381, Callee: 159}}},                                            // 3380 messageBound
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3382, Set: 308}}},                                             // 3381 messageBound
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3382 messageBound
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3385, Callee: 160}}},                                            // 3383 durationBound
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3386, Set: 309}}},                                             // 3384 durationBound
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3384}, {Kind: Step, Target: 3386}}},                             // 3385 durationBound
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                          // 3386 durationBound
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3388, Set: 181}}},                                             // 3387 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3389, Callee: 351}}},                                            // 3388 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3390, Set: 310}}},                                             // 3389 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3391, Set: 30}}},                                              // 3390 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3392, Callee: 174}}},                                            // 3391 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3393, Set: 311}}},                                             // 3392 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3394, Set: 30}}},                                              // 3393 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3395, Callee: 174}}},                                            // 3394 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3396, Set: 312}}},                                             // 3395 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3397, Callee: 178}}},                                            // 3396 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3398, Set: 313}}},                                             // 3397 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3399, Set: 314}}},                                             // 3398 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3400, Callee: 220}}},                                            // 3399 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3401, Set: 32}}},                                              // 3400 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3402, Set: 315}}},                                             // 3401 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3403, Set: 118}}},                                             // 3402 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3404, Callee: 244}}},                                            // 3403 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3405, Set: 41}}},                                              // 3404 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3407, Callee: 244}}},                                            // 3405 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3408, Callee: 179}}},                                            // 3406 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3406}, {Kind: Step, Target: 3408}}},                             // 3407 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3412}}},                                                         // 3408 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3411, Callee: 180}}},                                            // 3409 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3409}}},                                                         // 3410 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3414}}},                                                         // 3411 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3410}, {Kind: Step, Target: 3413}}},                             // 3412 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3416}}},                                                         // 3413 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3412}}},                                                         // 3414 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3417, Callee: 204}}},                                            // 3415 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3415}}},                                                         // 3416 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3418}}},                                                         // 3417 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3416}, {Kind: Step, Target: 3419}}},                             // 3418 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                          // 3419 createCorrelator
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3425, Set: 52}}},                                              // 3420 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3422, Set: 123}}},                                             // 3421 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3423, Set: 28}}},                                              // 3422 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3425, Callee: 366}}},                                            // 3423 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3420}, {Kind: Step, Target: 3421}}},                             // 3424 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                          // 3425 timeoutAction
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3427, Set: 101}}},                                             // 3426 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3428, Callee: 351}}},                                            // 3427 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3429, Set: 30}}},                                              // 3428 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3431, Callee: 174}}},                                            // 3429 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3432, Callee: 177}}},                                            // 3430 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3430}, {Kind: Step, Target: 3432}}},                             // 3431 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3433}}},                                                         // 3432 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3434, Set: 72}}},                                              // 3433 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3435, Callee: 166}}},                                            // 3434 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3436, Set: 316}}},                                             // 3435 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3437, Set: 20}}},                                              // 3436 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3438, Set: 317}}},                                             // 3437 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3439, Set: 264}}},                                             // 3438 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3444, Callee: 246}}},                                            // 3439 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3441, Set: 41}}},                                              // 3440 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3443, Callee: 246}}},                                            // 3441 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3440}}},                                                         // 3442 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3446}}},                                                         // 3443 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3442}, {Kind: Step, Target: 3445}}},                             // 3444 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3448}}},                                                         // 3445 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3444}}},                                                         // 3446 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3449, Set: 41}}},                                              // 3447 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3447}, {Kind: Step, Target: 3449}}},                             // 3448 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3450}}},                                                         // 3449 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3451, Set: 265}}},                                             // 3450 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3452, Set: 318}}},                                             // 3451 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3453, Set: 39}}},                                              // 3452 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3454, Set: 264}}},                                             // 3453 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3459, Callee: 247}}},                                            // 3454 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3456, Set: 41}}},                                              // 3455 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3458, Callee: 247}}},                                            // 3456 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3455}}},                                                         // 3457 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3461}}},                                                         // 3458 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3457}, {Kind: Step, Target: 3460}}},                             // 3459 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3463}}},                                                         // 3460 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3459}}},                                                         // 3461 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3464, Set: 41}}},                                              // 3462 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3462}, {Kind: Step, Target: 3464}}},                             // 3463 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3465}}},                                                         // 3464 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3467, Set: 265}}},                                             // 3465 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3468, Callee: 179}}},                                            // 3466 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3466}, {Kind: Step, Target: 3468}}},                             // 3467 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3472}}},                                                         // 3468 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3471, Callee: 180}}},                                            // 3469 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3469}}},                                                         // 3470 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3474}}},                                                         // 3471 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3470}, {Kind: Step, Target: 3473}}},                             // 3472 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3476}}},                                                         // 3473 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3472}}},                                                         // 3474 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3477, Callee: 199}}},                                            // 3475 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3475}}},                                                         // 3476 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3478}}},                                                         // 3477 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3476}, {Kind: Step, Target: 3479}}},                             // 3478 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                          // 3479 createInferencer
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3481, Callee: 247}}},                                            // 3480 tensorInput
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3482, Set: 198}}},                                             // 3481 tensorInput
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3483, Callee: 134}}},                                            // 3482 tensorInput
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                          // 3483 tensorInput
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3485, Set: 20}}},                                              // 3484 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3486, Set: 319}}},                                             // 3485 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3487, Set: 320}}},                                             // 3486 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3488, Set: 46}}},                                              // 3487 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3489, Set: 321}}},                                             // 3488 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3490, Set: 47}}},                                              // 3489 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3499, Set: 243}}},                                             // 3490 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3496, Callee: 248}}},                                            // 3491 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3493, Set: 41}}},                                              // 3492 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3495, Callee: 248}}},                                            // 3493 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3492}}},                                                         // 3494 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3498}}},                                                         // 3495 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3494}, {Kind: Step, Target: 3497}}},                             // 3496 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3500}}},                                                         // 3497 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3496}}},                                                         // 3498 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3491}, {Kind: Step, Target: 3500}}},                             // 3499 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3501}}},                                                         // 3500 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3502, Set: 244}}},                                             // 3501 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                          // 3502 tensorDeclaration
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3507, Callee: 34}}},                                             // 3503 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3507, Set: 322}}},                                             // 3504 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3507, Set: 171}}},                                             // 3505 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3503}, {Kind: Step, Target: 3504}, {Kind: Step, Target: 3505}}}, // 3506 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                          // 3507 tensorDimension
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3509, Set: 102}}},                                             // 3508 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3510, Set: 103}}},                                             // 3509 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3511, Callee: 351}}},                                            // 3510 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3512, Set: 30}}},                                              // 3511 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3514, Callee: 174}}},                                            // 3512 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3515, Callee: 177}}},                                            // 3513 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3513}, {Kind: Step, Target: 3515}}},                             // 3514 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3516}}},                                                         // 3515 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3517, Set: 72}}},                                              // 3516 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3518, Callee: 166}}},                                            // 3517 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3519, Set: 316}}},                                             // 3518 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3520, Set: 20}}},                                              // 3519 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3521, Set: 85}}},                                              // 3520 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3522, Set: 86}}},                                              // 3521 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3523, Callee: 158}}},                                            // 3522 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3524, Set: 85}}},                                              // 3523 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3525, Set: 323}}},                                             // 3524 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3527, Callee: 162}}},                                            // 3525 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3528, Callee: 179}}},                                            // 3526 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3526}, {Kind: Step, Target: 3528}}},                             // 3527 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3532}}},                                                         // 3528 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3531, Callee: 180}}},                                            // 3529 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3529}}},                                                         // 3530 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3534}}},                                                         // 3531 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3530}, {Kind: Step, Target: 3533}}},                             // 3532 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3536}}},                                                         // 3533 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3532}}},                                                         // 3534 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3537, Callee: 206}}},                                            // 3535 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3535}}},                                                         // 3536 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3538}}},                                                         // 3537 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3536}, {Kind: Step, Target: 3539}}},                             // 3538 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3544}}},                                                         // 3539 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3541, Set: 32}}},                                              // 3540 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3542, Set: 324}}},                                             // 3541 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3543, Set: 135}}},                                             // 3542 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3545, Set: 325}}},                                             // 3543 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3540}, {Kind: Step, Target: 3545}}},                             // 3544 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3550}}},                                                         // 3545 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3547, Set: 32}}},                                              // 3546 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3548, Set: 326}}},                                             // 3547 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3549, Set: 288}}},                                             // 3548 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3551, Set: 292}}},                                             // 3549 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3546}, {Kind: Step, Target: 3551}}},                             // 3550 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                          // 3551 createWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3553, Set: 325}}},                                             // 3552 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3554, Set: 102}}},                                             // 3553 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3555, Set: 103}}},                                             // 3554 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3556, Callee: 375}}},                                            // 3555 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3560, Set: 135}}},                                             // 3556 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3558, Set: 37}}},                                              // 3557 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3559, Set: 4}}},                                               // 3558 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3561, Callee: 382}}},                                            // 3559 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3557}, {Kind: Step, Target: 3561}}},                             // 3560 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3562}}},                                                         // 3561 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3579, Set: 38}}},                                              // 3562 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3580, Set: 270}}},                                             // 3563 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3565, Set: 275}}},                                             // 3564 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3580, Set: 327}}},                                             // 3565 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3567, Set: 127}}},                                             // 3566 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3568, Set: 328}}},                                             // 3567 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3569, Set: 264}}},                                             // 3568 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3574, Callee: 251}}},                                            // 3569 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3571, Set: 41}}},                                              // 3570 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3573, Callee: 251}}},                                            // 3571 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3570}}},                                                         // 3572 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3576}}},                                                         // 3573 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3572}, {Kind: Step, Target: 3575}}},                             // 3574 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3577}}},                                                         // 3575 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3574}}},                                                         // 3576 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3578, Set: 265}}},                                             // 3577 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3580}}},                                                         // 3578 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3563}, {Kind: Step, Target: 3564}, {Kind: Step, Target: 3566}}}, // 3579 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                          // 3580 resetWasm
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3582, Callee: 354}}},                                            // 3581 branchValue
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3583, Set: 198}}},                                             // 3582 branchValue
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3584, Callee: 252}}},                                            // 3583 branchValue
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                          // 3584 branchValue
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3586, Set: 329}}},                                             // 3585 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3589, Callee: 253}}},                                            // 3586 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3589, Callee: 165}}},                                            // 3587 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3585}, {Kind: Step, Target: 3587}}},                             // 3588 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                          // 3589 signedLiteral
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3591, Set: 23}}},                                              // 3590 number
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                          // 3591 number
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3593, Set: 182}}},                                             // 3592 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3594, Callee: 351}}},                                            // 3593 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3595, Set: 72}}},                                              // 3594 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3596, Set: 134}}},                                             // 3595 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3597, Set: 135}}},                                             // 3596 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3598, Callee: 366}}},                                            // 3597 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3599, Set: 281}}},                                             // 3598 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3601, Callee: 160}}},                                            // 3599 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3602, Callee: 179}}},                                            // 3600 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3600}, {Kind: Step, Target: 3602}}},                             // 3601 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3604}}},                                                         // 3602 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3605, Callee: 204}}},                                            // 3603 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3603}}},                                                         // 3604 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3606}}},                                                         // 3605 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3604}, {Kind: Step, Target: 3607}}},                             // 3606 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                          // 3607 createGenerator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3609, Set: 182}}},                                             // 3608 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3610, Callee: 376}}},                                            // 3609 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3615, Callee: 256}}},                                            // 3610 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3612, Set: 41}}},                                              // 3611 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3614, Callee: 256}}},                                            // 3612 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3611}}},                                                         // 3613 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3617}}},                                                         // 3614 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3613}, {Kind: Step, Target: 3616}}},                             // 3615 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                          // 3616 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3615}}},                                                         // 3617 alterGenerator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3619, Set: 16}}},                                              // 3618 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3620, Set: 134}}},                                             // 3619 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3621, Set: 135}}},                                             // 3620 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3635, Callee: 366}}},                                            // 3621 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3623, Set: 16}}},                                              // 3622 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3624, Set: 281}}},                                             // 3623 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3635, Callee: 160}}},                                            // 3624 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3626, Set: 16}}},                                              // 3625 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3635, Callee: 179}}},                                            // 3626 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3628, Set: 294}}},                                             // 3627 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3629, Set: 295}}},                                             // 3628 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3635, Callee: 209}}},                                            // 3629 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3631, Set: 52}}},                                              // 3630 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3632, Set: 295}}},                                             // 3631 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3633, Set: 28}}},                                              // 3632 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3635, Callee: 366}}},                                            // 3633 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3618}, {Kind: Step, Target: 3622}, {Kind: Step, Target: 3625}, {Kind: Step, Target: 3627}, {Kind: Step, Target: 3630}}}, // 3634 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                          // 3635 generatorOperation
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3638, Callee: 296}}},                                            // 3636 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3636}, {Kind: Step, Target: 3638}}},                             // 3637 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3639}}},                                                         // 3638 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3640, Set: 174}}},                                             // 3639 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3641, Callee: 351}}},                                            // 3640 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3642, Set: 30}}},                                              // 3641 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3644, Callee: 260}}},                                            // 3642 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3645, Callee: 265}}},                                            // 3643 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3643}, {Kind: Step, Target: 3645}}},                             // 3644 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3647}}},                                                         // 3645 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3648, Callee: 177}}},                                            // 3646 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3646}, {Kind: Step, Target: 3648}}},                             // 3647 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3650}}},                                                         // 3648 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3651, Callee: 201}}},                                            // 3649 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3649}}},                                                         // 3650 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3652}}},                                                         // 3651 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3650}, {Kind: Step, Target: 3653}}},                             // 3652 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3655}}},                                                         // 3653 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3656, Callee: 258}}},                                            // 3654 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3654}, {Kind: Step, Target: 3656}}},                             // 3655 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                          // 3656 createIngestor
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3658, Set: 32}}},                                              // 3657 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3659, Set: 291}}},                                             // 3658 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3663, Set: 288}}},                                             // 3659 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3664, Set: 289}}},                                             // 3660 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3664, Set: 290}}},                                             // 3661 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3664, Callee: 259}}},                                            // 3662 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3660}, {Kind: Step, Target: 3661}, {Kind: Step, Target: 3662}}}, // 3663 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                          // 3664 ingestError
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3666, Set: 123}}},                                             // 3665 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3667, Set: 28}}},                                              // 3666 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3677, Callee: 366}}},                                            // 3667 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3669, Set: 16}}},                                              // 3668 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3674, Callee: 197}}},                                            // 3669 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3671, Set: 41}}},                                              // 3670 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3673, Callee: 197}}},                                            // 3671 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3670}}},                                                         // 3672 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3676}}},                                                         // 3673 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3672}, {Kind: Step, Target: 3675}}},                             // 3674 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3678}}},                                                         // 3675 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3674}}},                                                         // 3676 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3668}, {Kind: Step, Target: 3678}}},                             // 3677 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                          // 3678 generalRoute
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3682, Callee: 266}}},                                            // 3679 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3682, Callee: 272}}},                                            // 3680 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3679}, {Kind: Step, Target: 3680}}},                             // 3681 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3684}}},                                                         // 3682 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3685, Callee: 294}}},                                            // 3683 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3683}, {Kind: Step, Target: 3685}}},                             // 3684 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3686}}},                                                         // 3685 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3687, Callee: 261}}},                                            // 3686 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3693}}},                                                         // 3687 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3690, Callee: 284}}},                                            // 3688 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3691, Callee: 294}}},                                            // 3689 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3689}, {Kind: Step, Target: 3691}}},                             // 3690 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3693}}},                                                         // 3691 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3681}, {Kind: Step, Target: 3688}}},                             // 3692 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                          // 3693 ingestOrigin
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3730, Set: 330}}},                                             // 3694 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3696, Set: 72}}},                                              // 3695 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3731, Callee: 359}}},                                            // 3696 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3699, Set: 67}}},                                              // 3697 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3700, Set: 331}}},                                             // 3698 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3698}, {Kind: Step, Target: 3700}}},                             // 3699 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3701}}},                                                         // 3700 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3702, Set: 40}}},                                              // 3701 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3707, Callee: 262}}},                                            // 3702 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3704, Set: 41}}},                                              // 3703 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3706, Callee: 262}}},                                            // 3704 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3703}}},                                                         // 3705 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3709}}},                                                         // 3706 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3705}, {Kind: Step, Target: 3708}}},                             // 3707 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3711}}},                                                         // 3708 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3707}}},                                                         // 3709 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3712, Set: 41}}},                                              // 3710 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3710}, {Kind: Step, Target: 3712}}},                             // 3711 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3713}}},                                                         // 3712 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3714, Set: 42}}},                                              // 3713 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3731}}},                                                         // 3714 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3716, Callee: 57}}},                                             // 3715 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3717, Set: 40}}},                                              // 3716 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 263}}},                                            // 3717 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3719, Set: 41}}},                                              // 3718 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3721, Callee: 263}}},                                            // 3719 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3718}}},                                                         // 3720 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3724}}},                                                         // 3721 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3720}, {Kind: Step, Target: 3723}}},                             // 3722 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3726}}},                                                         // 3723 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3722}}},                                                         // 3724 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3727, Set: 41}}},                                              // 3725 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3725}, {Kind: Step, Target: 3727}}},                             // 3726 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3728}}},                                                         // 3727 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3729, Set: 42}}},                                              // 3728 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3731}}},                                                         // 3729 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3695}, {Kind: Step, Target: 3697}, {Kind: Step, Target: 3715}}}, // 3730 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                          // 3731 decoding
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3733, Callee: 353}}},                                            // 3732 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3737, Callee: 32}}},                                             // 3733 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3736, Callee: 264}}},                                            // 3734 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3734}}},                                                         // 3735 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3739}}},                                                         // 3736 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3735}, {Kind: Step, Target: 3738}}},                             // 3737 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3747}}},                                                         // 3738 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3737}}},                                                         // 3739 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3744, Callee: 40}}},                                             // 3740 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3743, Callee: 264}}},                                            // 3741 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3741}}},                                                         // 3742 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3746}}},                                                         // 3743 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3742}, {Kind: Step, Target: 3745}}},                             // 3744 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3748}}},                                                         // 3745 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3744}}},                                                         // 3746 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3740}, {Kind: Step, Target: 3748}}},                             // 3747 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                          // 3748 placedField
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3750, Callee: 353}}},                                            // 3749 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3754, Callee: 32}}},                                             // 3750 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3753, Callee: 264}}},                                            // 3751 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3751}}},                                                         // 3752 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3756}}},                                                         // 3753 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3752}, {Kind: Step, Target: 3755}}},                             // 3754 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                          // 3755 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3754}}},                                                         // 3756 decodedField
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3762, Set: 43}}},                                              // 3757 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3762, Set: 44}}},                                              // 3758 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3760, Set: 88}}},                                              // 3759 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3762, Callee: 64}}},                                             // 3760 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3757}, {Kind: Step, Target: 3758}, {Kind: Step, Target: 3759}}}, // 3761 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                          // 3762 fieldOption
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3767, Set: 138}}},                                             // 3763 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3768, Set: 19}}},                                              // 3764 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3766, Set: 18}}},                                              // 3765 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3768, Callee: 354}}},                                            // 3766 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3764}, {Kind: Step, Target: 3765}}},                             // 3767 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                          // 3768 timestamp
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3783, Callee: 267}}},                                            // 3769 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3783, Callee: 270}}},                                            // 3770 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3783, Callee: 271}}},                                            // 3771 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3783, Callee: 274}}},                                            // 3772 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3783, Callee: 275}}},                                            // 3773 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3783, Callee: 276}}},                                            // 3774 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3783, Callee: 277}}},                                            // 3775 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3783, Callee: 278}}},                                            // 3776 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3783, Callee: 279}}},                                            // 3777 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3783, Callee: 280}}},                                            // 3778 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3783, Callee: 281}}},                                            // 3779 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3783, Callee: 282}}},                                            // 3780 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3783, Callee: 283}}},                                            // 3781 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3769}, {Kind: Step, Target: 3770}, {Kind: Step, Target: 3771}, {Kind: Step, Target: 3772}, {Kind: Step, Target: 3773}, {Kind: Step, Target: 3774}, {Kind: Step, Target: 3775}, {Kind: Step, Target: 3776}, {Kind: Step, Target: 3777}, {Kind: Step, Target: 3778}, {Kind: Step, Target: 3779}, {Kind: Step, Target: 3780}, {Kind: Step, Target: 3781}}}, // 3782 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                                                      // 3783 ingestSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3785, Set: 139}}},                                                                         // 3784 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3786, Callee: 361}}},                                                                        // 3785 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3787, Set: 332}}},                                                                         // 3786 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3788, Callee: 164}}},                                                                        // 3787 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3789, Set: 302}}},                                                                         // 3788 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3790, Set: 137}}},                                                                         // 3789 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3792, Callee: 269}}},                                                                        // 3790 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3793, Callee: 286}}},                                                                        // 3791 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3791}, {Kind: Step, Target: 3793}}},                                                         // 3792 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3795}}},                                                                                     // 3793 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3796, Callee: 268}}},                                                                        // 3794 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3794}, {Kind: Step, Target: 3796}}},                                                         // 3795 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3799}}},                                                                                     // 3796 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3798, Set: 60}}},                                                                          // 3797 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3800, Callee: 287}}},                                                                        // 3798 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3797}, {Kind: Step, Target: 3800}}},                                                         // 3799 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                                                      // 3800 kafkaSource
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3802, Set: 32}}},                                                                          // 3801 tombstoneRule
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3803, Set: 333}}},                                                                         // 3802 tombstoneRule
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3804, Set: 334}}},                                                                         // 3803 tombstoneRule
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                                                      // 3804 tombstoneRule
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3806, Set: 335}}},                                                                         // 3805 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3807, Set: 304}}},                                                                         // 3806 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3810, Callee: 164}}},                                                                        // 3807 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3810, Set: 4}}},                                                                           // 3808 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3805}, {Kind: Step, Target: 3808}}},                                                         // 3809 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                                                      // 3810 kafkaOffset
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3812, Set: 140}}},                                                                         // 3811 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3813, Callee: 361}}},                                                                        // 3812 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3814, Set: 336}}},                                                                         // 3813 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3815, Callee: 164}}},                                                                        // 3814 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3816, Set: 337}}},                                                                         // 3815 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3817, Set: 304}}},                                                                         // 3816 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3819, Callee: 164}}},                                                                        // 3817 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3820, Callee: 286}}},                                                                        // 3818 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3818}, {Kind: Step, Target: 3820}}},                                                         // 3819 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3823}}},                                                                                     // 3820 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3822, Set: 60}}},                                                                          // 3821 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3824, Callee: 293}}},                                                                        // 3822 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3821}, {Kind: Step, Target: 3824}}},                                                         // 3823 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                                                      // 3824 natsSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3826, Set: 108}}},                                                                         // 3825 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3829, Callee: 363}}},                                                                        // 3826 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3828, Set: 60}}},                                                                          // 3827 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3830, Callee: 273}}},                                                                        // 3828 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3827}, {Kind: Step, Target: 3830}}},                                                         // 3829 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                                                      // 3830 endpointSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3832, Set: 108}}},                                                                         // 3831 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 76}}},                                                                         // 3832 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3834, Set: 32}}},                                                                          // 3833 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3836, Callee: 362}}},                                                                        // 3834 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3833}, {Kind: Step, Target: 3836}}},                                                         // 3835 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3838}}},                                                                                     // 3836 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3839, Callee: 73}}},                                                                         // 3837 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3837}, {Kind: Step, Target: 3839}}},                                                         // 3838 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3842}}},                                                                                     // 3839 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3841, Set: 60}}},                                                                          // 3840 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3843, Callee: 273}}},                                                                        // 3841 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3840}, {Kind: Step, Target: 3843}}},                                                         // 3842 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                                                      // 3843 pathSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3853, Callee: 293}}},                                                                        // 3844 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3847, Set: 285}}},                                                                         // 3845 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3848, Callee: 195}}},                                                                        // 3846 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3846}, {Kind: Step, Target: 3848}}},                                                         // 3847 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3850}}},                                                                                     // 3848 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3851, Callee: 193}}},                                                                        // 3849 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3849}, {Kind: Step, Target: 3851}}},                                                         // 3850 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3853}}},                                                                                     // 3851 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3844}, {Kind: Step, Target: 3845}}},                                                         // 3852 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                                                      // 3853 endpointMode
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3855, Set: 109}}},                                                                         // 3854 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3856, Callee: 361}}},                                                                        // 3855 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3857, Set: 338}}},                                                                         // 3856 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3858, Callee: 160}}},                                                                        // 3857 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                                                      // 3858 httpSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3860, Set: 143}}},                                                                         // 3859 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3861, Callee: 361}}},                                                                        // 3860 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3862, Set: 339}}},                                                                         // 3861 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3863, Set: 20}}},                                                                          // 3862 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3864, Set: 338}}},                                                                         // 3863 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3865, Callee: 160}}},                                                                        // 3864 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                                                      // 3865 prometheusSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3867, Set: 141}}},                                                                         // 3866 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3868, Callee: 361}}},                                                                        // 3867 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3869, Set: 332}}},                                                                         // 3868 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3870, Callee: 164}}},                                                                        // 3869 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3871, Set: 169}}},                                                                         // 3870 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3873, Callee: 164}}},                                                                        // 3871 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3874, Callee: 286}}},                                                                        // 3872 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3872}, {Kind: Step, Target: 3874}}},                                                         // 3873 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3877}}},                                                                                     // 3874 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3876, Set: 60}}},                                                                          // 3875 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3878, Callee: 287}}},                                                                        // 3876 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3875}, {Kind: Step, Target: 3878}}},                                                         // 3877 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                                                      // 3878 pulsarSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3880, Set: 144}}},                                                                         // 3879 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3881, Callee: 361}}},                                                                        // 3880 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3882, Set: 337}}},                                                                         // 3881 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3884, Callee: 164}}},                                                                        // 3882 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3885, Callee: 286}}},                                                                        // 3883 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3883}, {Kind: Step, Target: 3885}}},                                                         // 3884 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3888}}},                                                                                     // 3885 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3887, Set: 60}}},                                                                          // 3886 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3889, Callee: 291}}},                                                                        // 3887 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3886}, {Kind: Step, Target: 3889}}},                                                         // 3888 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                                                      // 3889 rabbitmqSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3891, Set: 148}}},                                                                         // 3890 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3892, Callee: 361}}},                                                                        // 3891 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3893, Set: 337}}},                                                                         // 3892 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3895, Callee: 164}}},                                                                        // 3893 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3896, Callee: 286}}},                                                                        // 3894 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3894}, {Kind: Step, Target: 3896}}},                                                         // 3895 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3899}}},                                                                                     // 3896 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3898, Set: 60}}},                                                                          // 3897 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3900, Callee: 291}}},                                                                        // 3898 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3897}, {Kind: Step, Target: 3900}}},                                                         // 3899 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                                                      // 3900 sqsSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3902, Set: 145}}},                                                                         // 3901 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3903, Set: 340}}},                                                                         // 3902 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3904, Callee: 361}}},                                                                        // 3903 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3905, Set: 341}}},                                                                         // 3904 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3908, Callee: 164}}},                                                                        // 3905 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3907, Set: 60}}},                                                                          // 3906 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3909, Callee: 293}}},                                                                        // 3907 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3906}, {Kind: Step, Target: 3909}}},                                                         // 3908 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                                                      // 3909 redisSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3911, Set: 146}}},                                                                         // 3910 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3912, Callee: 361}}},                                                                        // 3911 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3913, Set: 332}}},                                                                         // 3912 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3915, Callee: 164}}},                                                                        // 3913 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3916, Callee: 286}}},                                                                        // 3914 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3914}, {Kind: Step, Target: 3916}}},                                                         // 3915 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3937}}},                                                                                     // 3916 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3918, Set: 342}}},                                                                         // 3917 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3920, Set: 343}}},                                                                         // 3918 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3917}, {Kind: Step, Target: 3920}}},                                                         // 3919 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3923}}},                                                                                     // 3920 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3922, Set: 344}}},                                                                         // 3921 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3924, Callee: 159}}},                                                                        // 3922 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3921}, {Kind: Step, Target: 3924}}},                                                         // 3923 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3927}}},                                                                                     // 3924 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3926, Set: 60}}},                                                                          // 3925 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3928, Callee: 288}}},                                                                        // 3926 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3925}, {Kind: Step, Target: 3928}}},                                                         // 3927 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3938}}},                                                                                     // 3928 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3930, Set: 342}}},                                                                         // 3929 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3933, Set: 345}}},                                                                         // 3930 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3932, Set: 344}}},                                                                         // 3931 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3934, Callee: 159}}},                                                                        // 3932 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3931}, {Kind: Step, Target: 3934}}},                                                         // 3933 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3935}}},                                                                                     // 3934 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3936, Set: 60}}},                                                                          // 3935 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3938, Callee: 288}}},                                                                        // 3936 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3919}, {Kind: Step, Target: 3929}}},                                                         // 3937 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                                                      // 3938 mqttSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3940, Set: 147}}},                                                                         // 3939 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3943, Callee: 361}}},                                                                        // 3940 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3942, Set: 60}}},                                                                          // 3941 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3944, Callee: 293}}},                                                                        // 3942 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3941}, {Kind: Step, Target: 3944}}},                                                         // 3943 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                                                      // 3944 zeromqSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3946, Set: 110}}},                                                                         // 3945 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3949, Callee: 361}}},                                                                        // 3946 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3948, Set: 60}}},                                                                          // 3947 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3950, Callee: 293}}},                                                                        // 3948 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3947}, {Kind: Step, Target: 3950}}},                                                         // 3949 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                                                      // 3950 websocketsSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3952, Set: 74}}},                                                                          // 3951 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3955, Callee: 361}}},                                                                        // 3952 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3954, Set: 60}}},                                                                          // 3953 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3956, Callee: 293}}},                                                                        // 3954 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3953}, {Kind: Step, Target: 3956}}},                                                         // 3955 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                                                      // 3956 syslogSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3958, Set: 106}}},                                                                         // 3957 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3959, Set: 39}}},                                                                          // 3958 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3961, Callee: 355}}},                                                                        // 3959 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3962, Callee: 285}}},                                                                        // 3960 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3960}, {Kind: Step, Target: 3962}}},                                                         // 3961 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3965}}},                                                                                     // 3962 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3964, Set: 60}}},                                                                          // 3963 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3966, Callee: 317}}},                                                                        // 3964 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3963}, {Kind: Step, Target: 3966}}},                                                         // 3965 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                                                      // 3966 clientSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3968, Set: 10}}},                                                                          // 3967 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3969, Set: 25}}},                                                                          // 3968 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3974, Callee: 383}}},                                                                        // 3969 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3971, Set: 41}}},                                                                          // 3970 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3973, Callee: 383}}},                                                                        // 3971 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3970}}},                                                                                     // 3972 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3976}}},                                                                                     // 3973 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3972}, {Kind: Step, Target: 3975}}},                                                         // 3974 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                                                      // 3975 requiredUsers
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3974}}},                                                                                     // 3976 requiredUsers
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3978, Set: 129}}},                                                                         // 3977 instances
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3979, Callee: 158}}},                                                                        // 3978 instances
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                                                      // 3979 instances
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3984, Callee: 289}}},                                                                        // 3980 logMode
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3984, Callee: 291}}},                                                                        // 3981 logMode
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3984, Callee: 292}}},                                                                        // 3982 logMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3980}, {Kind: Step, Target: 3981}, {Kind: Step, Target: 3982}}},                             // 3983 logMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                                                      // 3984 logMode
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3988, Callee: 287}}},                                                                        // 3985 mqttMode
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3988, Callee: 293}}},                                                                        // 3986 mqttMode
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3985}, {Kind: Step, Target: 3986}}},                                                         // 3987 mqttMode
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                                                      // 3988 mqttMode
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3991, Set: 285}}},                                                                         // 3989 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3992, Callee: 195}}},                                                                        // 3990 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3990}, {Kind: Step, Target: 3992}}},                                                         // 3991 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3994}}},                                                                                     // 3992 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3995, Callee: 290}}},                                                                        // 3993 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3993}, {Kind: Step, Target: 3995}}},                                                         // 3994 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3997}}},                                                                                     // 3995 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3998, Callee: 193}}},                                                                        // 3996 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3996}, {Kind: Step, Target: 3998}}},                                                         // 3997 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4000}}},                                                                                     // 3998 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4001, Callee: 192}}},                                                                        // 3999 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3999}, {Kind: Step, Target: 4001}}},                                                         // 4000 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                                                      // 4001 ackParallel
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4003, Set: 171}}},                                                                         // 4002 batchTimeout
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4004, Set: 118}}},                                                                         // 4003 batchTimeout
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4005, Callee: 160}}},                                                                        // 4004 batchTimeout
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                                                      // 4005 batchTimeout
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4007, Set: 285}}},                                                                         // 4006 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4009, Set: 286}}},                                                                         // 4007 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4010, Callee: 193}}},                                                                        // 4008 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4008}, {Kind: Step, Target: 4010}}},                                                         // 4009 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4012}}},                                                                                     // 4010 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4013, Callee: 192}}},                                                                        // 4011 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4011}, {Kind: Step, Target: 4013}}},                                                         // 4012 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                                                      // 4013 ackSequential
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4015, Set: 346}}},                                                                         // 4014 noAckParallel
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4016, Set: 287}}},                                                                         // 4015 noAckParallel
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 4016 noAckParallel
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4018, Set: 346}}},                                                                         // 4017 noAckSequential
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4019, Set: 286}}},                                                                         // 4018 noAckSequential
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 4019 noAckSequential
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4021, Set: 32}}},                                                                          // 4020 quiesce
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4022, Set: 347}}},                                                                         // 4021 quiesce
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4023, Callee: 295}}},                                                                        // 4022 quiesce
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 4023 quiesce
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4041, Set: 348}}},                                                                         // 4024 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4026, Set: 349}}},                                                                         // 4025 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4027, Set: 85}}},                                                                          // 4026 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4028, Set: 267}}},                                                                         // 4027 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4033, Callee: 162}}},                                                                        // 4028 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4030, Set: 32}}},                                                                          // 4029 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4031, Set: 350}}},                                                                         // 4030 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4032, Set: 52}}},                                                                          // 4031 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4034, Set: 351}}},                                                                         // 4032 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4029}, {Kind: Step, Target: 4034}}},                                                         // 4033 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4041}}},                                                                                     // 4034 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4041, Set: 52}}},                                                                          // 4035 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4037, Set: 352}}},                                                                         // 4036 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4038, Set: 283}}},                                                                         // 4037 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4039, Set: 353}}},                                                                         // 4038 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4041, Callee: 160}}},                                                                        // 4039 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4024}, {Kind: Step, Target: 4025}, {Kind: Step, Target: 4035}, {Kind: Step, Target: 4036}}}, // 4040 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 4041 quiesceMode
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4043, Set: 354}}},                                                                         // 4042 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4062, Set: 332}}},                                                                         // 4043 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4045, Set: 355}}},                                                                         // 4044 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4062, Set: 337}}},                                                                         // 4045 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4047, Set: 145}}},                                                                         // 4046 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4062, Set: 341}}},                                                                         // 4047 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4049, Set: 140}}},                                                                         // 4048 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4062, Set: 336}}},                                                                         // 4049 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4051, Set: 143}}},                                                                         // 4050 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4062, Set: 339}}},                                                                         // 4051 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4053, Set: 147}}},                                                                         // 4052 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4062, Set: 356}}},                                                                         // 4053 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4055, Set: 109}}},                                                                         // 4054 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4062, Set: 357}}},                                                                         // 4055 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4057, Set: 110}}},                                                                         // 4056 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4062, Set: 358}}},                                                                         // 4057 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4059, Set: 74}}},                                                                          // 4058 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4062, Set: 359}}},                                                                         // 4059 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4062, Set: 106}}},                                                                         // 4060 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4042}, {Kind: Step, Target: 4044}, {Kind: Step, Target: 4046}, {Kind: Step, Target: 4048}, {Kind: Step, Target: 4050}, {Kind: Step, Target: 4052}, {Kind: Step, Target: 4054}, {Kind: Step, Target: 4056}, {Kind: Step, Target: 4058}, {Kind: Step, Target: 4060}}}, // 4061 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                          // 4062 ingestorEntity
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4065, Callee: 296}}},                                            // 4063 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4063}, {Kind: Step, Target: 4065}}},                             // 4064 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4066}}},                                                         // 4065 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4067, Set: 174}}},                                             // 4066 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4068, Callee: 367}}},                                            // 4067 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4073, Callee: 298}}},                                            // 4068 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4070, Set: 41}}},                                              // 4069 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4072, Callee: 298}}},                                            // 4070 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4069}}},                                                         // 4071 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4075}}},                                                         // 4072 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4071}, {Kind: Step, Target: 4074}}},                             // 4073 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                          // 4074 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4073}}},                                                         // 4075 alterIngestor
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4077, Set: 16}}},                                              // 4076 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4080, Set: 30}}},                                              // 4077 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4081, Callee: 266}}},                                            // 4078 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4081, Callee: 284}}},                                            // 4079 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4078}, {Kind: Step, Target: 4079}}},                             // 4080 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4115}}},                                                         // 4081 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4083, Set: 16}}},                                              // 4082 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4084, Set: 330}}},                                             // 4083 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4085, Set: 72}}},                                              // 4084 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4115, Callee: 359}}},                                            // 4085 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4087, Set: 16}}},                                              // 4086 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4115, Callee: 265}}},                                            // 4087 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4089, Set: 52}}},                                              // 4088 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4115, Set: 138}}},                                             // 4089 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4091, Set: 16}}},                                              // 4090 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4092, Set: 268}}},                                             // 4091 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4115, Callee: 178}}},                                            // 4092 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4094, Set: 52}}},                                              // 4093 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4095, Set: 268}}},                                             // 4094 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4115, Set: 197}}},                                             // 4095 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4097, Set: 294}}},                                             // 4096 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4098, Set: 295}}},                                             // 4097 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4115, Callee: 208}}},                                            // 4098 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4100, Set: 52}}},                                              // 4099 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4101, Set: 295}}},                                             // 4100 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4102, Set: 28}}},                                              // 4101 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4115, Callee: 366}}},                                            // 4102 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4104, Set: 16}}},                                              // 4103 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4105, Set: 291}}},                                             // 4104 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4109, Set: 288}}},                                             // 4105 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4110, Set: 289}}},                                             // 4106 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4110, Set: 290}}},                                             // 4107 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4110, Callee: 259}}},                                            // 4108 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4106}, {Kind: Step, Target: 4107}, {Kind: Step, Target: 4108}}}, // 4109 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4115}}},                                                         // 4110 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4112, Set: 16}}},                                              // 4111 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4113, Set: 347}}},                                             // 4112 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4115, Callee: 295}}},                                            // 4113 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4076}, {Kind: Step, Target: 4082}, {Kind: Step, Target: 4086}, {Kind: Step, Target: 4088}, {Kind: Step, Target: 4090}, {Kind: Step, Target: 4093}, {Kind: Step, Target: 4096}, {Kind: Step, Target: 4099}, {Kind: Step, Target: 4103}, {Kind: Step, Target: 4111}}}, // 4114 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 4115 ingestorOperation
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4117, Set: 178}}},                                                                         // 4116 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4118, Callee: 351}}},                                                                        // 4117 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4119, Set: 30}}},                                                                          // 4118 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4123, Callee: 174}}},                                                                        // 4119 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4122, Callee: 180}}},                                                                        // 4120 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4120}}},                                                                                     // 4121 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4125}}},                                                                                     // 4122 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4121}, {Kind: Step, Target: 4124}}},                                                         // 4123 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4126}}},                                                                                     // 4124 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4123}}},                                                                                     // 4125 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4127, Set: 28}}},                                                                          // 4126 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4129, Callee: 300}}},                                                                        // 4127 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4130, Callee: 191}}},                                                                        // 4128 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4128}, {Kind: Step, Target: 4130}}},                                                         // 4129 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4132}}},                                                                                     // 4130 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4133, Callee: 196}}},                                                                        // 4131 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4131}, {Kind: Step, Target: 4133}}},                                                         // 4132 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4135}}},                                                                                     // 4133 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4136, Callee: 198}}},                                                                        // 4134 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4134}, {Kind: Step, Target: 4136}}},                                                         // 4135 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 4136 createEmitter
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4138, Callee: 302}}},                                                                        // 4137 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4139, Callee: 301}}},                                                                        // 4138 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4140, Callee: 183}}},                                                                        // 4139 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4164}}},                                                                                     // 4140 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4144, Callee: 321}}},                                                                        // 4141 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4143, Set: 60}}},                                                                          // 4142 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4145, Callee: 340}}},                                                                        // 4143 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4142}, {Kind: Step, Target: 4145}}},                                                         // 4144 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4147}}},                                                                                     // 4145 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4148, Callee: 178}}},                                                                        // 4146 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4146}, {Kind: Step, Target: 4148}}},                                                         // 4147 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4164}}},                                                                                     // 4148 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4153, Callee: 338}}},                                                                        // 4149 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4154, Callee: 301}}},                                                                        // 4150 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4152, Set: 77}}},                                                                          // 4151 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4154, Set: 360}}},                                                                         // 4152 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4150}, {Kind: Step, Target: 4151}}},                                                         // 4153 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4155}}},                                                                                     // 4154 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 183}}},                                                                        // 4155 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4158, Callee: 342}}},                                                                        // 4156 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4156}, {Kind: Step, Target: 4158}}},                                                         // 4157 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4164}}},                                                                                     // 4158 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 341}}},                                                                        // 4159 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4161, Callee: 183}}},                                                                        // 4160 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4162, Callee: 342}}},                                                                        // 4161 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4164}}},                                                                                     // 4162 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4137}, {Kind: Step, Target: 4141}, {Kind: Step, Target: 4149}, {Kind: Step, Target: 4159}}}, // 4163 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 4164 emitTarget
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4173, Set: 87}}},                                                                          // 4165 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4167, Set: 72}}},                                                                          // 4166 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4174, Callee: 359}}},                                                                        // 4167 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4171, Set: 67}}},                                                                          // 4168 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4170, Set: 63}}},                                                                          // 4169 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4172, Callee: 354}}},                                                                        // 4170 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4169}, {Kind: Step, Target: 4172}}},                                                         // 4171 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4174}}},                                                                                     // 4172 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4166}, {Kind: Step, Target: 4168}}},                                                         // 4173 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                                                      // 4174 emitEncoding
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4187, Callee: 303}}},                                                                        // 4175 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4187, Callee: 304}}},                                                                        // 4176 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4187, Callee: 305}}},                                                                        // 4177 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4187, Callee: 306}}},                                                                        // 4178 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4187, Callee: 307}}},                                                                        // 4179 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4187, Callee: 308}}},                                                                        // 4180 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4187, Callee: 309}}},                                                                        // 4181 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4187, Callee: 310}}},                                                                        // 4182 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4187, Callee: 314}}},                                                                        // 4183 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4187, Callee: 315}}},                                                                        // 4184 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4187, Callee: 328}}},                                                                        // 4185 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4175}, {Kind: Step, Target: 4176}, {Kind: Step, Target: 4177}, {Kind: Step, Target: 4178}, {Kind: Step, Target: 4179}, {Kind: Step, Target: 4180}, {Kind: Step, Target: 4181}, {Kind: Step, Target: 4182}, {Kind: Step, Target: 4183}, {Kind: Step, Target: 4184}, {Kind: Step, Target: 4185}}}, // 4186 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                          // 4187 codecSink
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4189, Set: 139}}},                                             // 4188 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4190, Callee: 361}}},                                            // 4189 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4191, Set: 332}}},                                             // 4190 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4194, Callee: 164}}},                                            // 4191 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4193, Set: 60}}},                                              // 4192 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4195, Callee: 318}}},                                            // 4193 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4192}, {Kind: Step, Target: 4195}}},                             // 4194 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                          // 4195 kafkaSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4197, Set: 140}}},                                             // 4196 natsSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4198, Callee: 361}}},                                            // 4197 natsSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4199, Set: 336}}},                                             // 4198 natsSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4200, Callee: 164}}},                                            // 4199 natsSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4201, Set: 60}}},                                              // 4200 natsSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4202, Callee: 320}}},                                            // 4201 natsSink
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                          // 4202 natsSink
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4204, Set: 141}}},                                             // 4203 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4205, Callee: 361}}},                                            // 4204 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4206, Set: 332}}},                                             // 4205 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4209, Callee: 164}}},                                            // 4206 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4208, Set: 60}}},                                              // 4207 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4210, Callee: 318}}},                                            // 4208 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4207}, {Kind: Step, Target: 4210}}},                             // 4209 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                          // 4210 pulsarSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4212, Set: 144}}},                                             // 4211 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4213, Callee: 361}}},                                            // 4212 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4214, Set: 337}}},                                             // 4213 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4217, Callee: 164}}},                                            // 4214 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4216, Set: 60}}},                                              // 4215 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4218, Callee: 318}}},                                            // 4216 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4215}, {Kind: Step, Target: 4218}}},                             // 4217 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                          // 4218 rabbitmqSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4220, Set: 145}}},                                             // 4219 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4221, Set: 340}}},                                             // 4220 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4222, Callee: 361}}},                                            // 4221 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4223, Set: 341}}},                                             // 4222 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4226, Callee: 164}}},                                            // 4223 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4225, Set: 60}}},                                              // 4224 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4227, Callee: 316}}},                                            // 4225 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4224}, {Kind: Step, Target: 4227}}},                             // 4226 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                          // 4227 redisSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4229, Set: 146}}},                                             // 4228 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4230, Callee: 361}}},                                            // 4229 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4231, Set: 332}}},                                             // 4230 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4234, Callee: 164}}},                                            // 4231 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4233, Set: 60}}},                                              // 4232 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4235, Callee: 319}}},                                            // 4233 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4232}, {Kind: Step, Target: 4235}}},                             // 4234 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                          // 4235 mqttSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4237, Set: 147}}},                                             // 4236 zeromqSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4240, Callee: 361}}},                                            // 4237 zeromqSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4239, Set: 60}}},                                              // 4238 zeromqSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4241, Callee: 316}}},                                            // 4239 zeromqSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4238}, {Kind: Step, Target: 4241}}},                             // 4240 zeromqSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                          // 4241 zeromqSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4243, Set: 148}}},                                             // 4242 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4244, Callee: 361}}},                                            // 4243 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4245, Set: 337}}},                                             // 4244 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4247, Callee: 313}}},                                            // 4245 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4248, Callee: 311}}},                                            // 4246 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4246}, {Kind: Step, Target: 4248}}},                             // 4247 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4249}}},                                                         // 4248 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4250, Set: 60}}},                                              // 4249 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4251, Callee: 312}}},                                            // 4250 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                          // 4251 sqsSink
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4253, Set: 361}}},                                             // 4252 fifoGroup
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4257, Set: 304}}},                                             // 4253 fifoGroup
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4255, Set: 30}}},                                              // 4254 fifoGroup
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4258, Set: 127}}},                                             // 4255 fifoGroup
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4258, Callee: 134}}},                                            // 4256 fifoGroup
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4254}, {Kind: Step, Target: 4256}}},                             // 4257 fifoGroup
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                          // 4258 fifoGroup
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4261, Set: 362}}},                                             // 4259 sqsSinkMode
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4262, Callee: 192}}},                                            // 4260 sqsSinkMode
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4260}, {Kind: Step, Target: 4262}}},                             // 4261 sqsSinkMode
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                          // 4262 sqsSinkMode
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4268, Callee: 170}}},                                            // 4263 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4265, Set: 262}}},                                             // 4264 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4267, Callee: 170}}},                                            // 4265 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4264}}},                                                         // 4266 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4270}}},                                                         // 4267 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4266}, {Kind: Step, Target: 4269}}},                             // 4268 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4273}}},                                                         // 4269 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4268}}},                                                         // 4270 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4272, Set: 251}}},                                             // 4271 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4274, Set: 361}}},                                             // 4272 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4271}, {Kind: Step, Target: 4274}}},                             // 4273 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4277}}},                                                         // 4274 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4277, Set: 20}}},                                              // 4275 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4263}, {Kind: Step, Target: 4275}}},                             // 4276 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                          // 4277 sqsQueue
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4279, Set: 142}}},                                             // 4278 sentrySink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4282, Callee: 361}}},                                            // 4279 sentrySink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4281, Set: 60}}},                                              // 4280 sentrySink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4283, Callee: 340}}},                                            // 4281 sentrySink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4280}, {Kind: Step, Target: 4283}}},                             // 4282 sentrySink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                          // 4283 sentrySink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4285, Set: 74}}},                                              // 4284 syslogSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4288, Callee: 361}}},                                            // 4285 syslogSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4287, Set: 60}}},                                              // 4286 syslogSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4289, Callee: 316}}},                                            // 4287 syslogSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4286}, {Kind: Step, Target: 4289}}},                             // 4288 syslogSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                          // 4289 syslogSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4292, Set: 346}}},                                             // 4290 noAckMode
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4293, Callee: 192}}},                                            // 4291 noAckMode
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4291}, {Kind: Step, Target: 4293}}},                             // 4292 noAckMode
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                          // 4293 noAckMode
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4296, Set: 285}}},                                             // 4294 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4297, Callee: 194}}},                                            // 4295 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4295}, {Kind: Step, Target: 4297}}},                             // 4296 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4299}}},                                                         // 4297 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4300, Callee: 193}}},                                            // 4298 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4298}, {Kind: Step, Target: 4300}}},                             // 4299 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4302}}},                                                         // 4300 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4303, Callee: 192}}},                                            // 4301 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4301}, {Kind: Step, Target: 4303}}},                             // 4302 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                          // 4303 ackMode
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 316}}},                                            // 4304 brokerMode
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 317}}},                                            // 4305 brokerMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4304}, {Kind: Step, Target: 4305}}},                             // 4306 brokerMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                          // 4307 brokerMode
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4309, Set: 344}}},                                             // 4308 mqttSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4312, Callee: 159}}},                                            // 4309 mqttSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4313, Callee: 192}}},                                            // 4310 mqttSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4313, Callee: 317}}},                                            // 4311 mqttSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4310}, {Kind: Step, Target: 4311}, {Kind: Step, Target: 4313}}}, // 4312 mqttSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                          // 4313 mqttSinkMode
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4318, Callee: 316}}},                                            // 4314 natsSinkMode
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4316, Set: 363}}},                                             // 4315 natsSinkMode
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4318, Callee: 317}}},                                            // 4316 natsSinkMode
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4314}, {Kind: Step, Target: 4315}}},                             // 4317 natsSinkMode
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                          // 4318 natsSinkMode
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4326, Callee: 322}}},                                            // 4319 rowSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4326, Callee: 323}}},                                            // 4320 rowSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4326, Callee: 324}}},                                            // 4321 rowSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4326, Callee: 325}}},                                            // 4322 rowSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4326, Callee: 326}}},                                            // 4323 rowSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4326, Callee: 327}}},                                            // 4324 rowSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4319}, {Kind: Step, Target: 4320}, {Kind: Step, Target: 4321}, {Kind: Step, Target: 4322}, {Kind: Step, Target: 4323}, {Kind: Step, Target: 4324}}}, // 4325 rowSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                                                      // 4326 rowSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4328, Set: 153}}},                                                                         // 4327 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4329, Callee: 361}}},                                                                        // 4328 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4330, Set: 364}}},                                                                         // 4329 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4331, Set: 28}}},                                                                          // 4330 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4332, Set: 365}}},                                                                         // 4331 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4334, Callee: 164}}},                                                                        // 4332 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4335, Callee: 333}}},                                                                        // 4333 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4333}, {Kind: Step, Target: 4335}}},                                                         // 4334 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4337}}},                                                                                     // 4335 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4338, Callee: 336}}},                                                                        // 4336 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4336}, {Kind: Step, Target: 4338}}},                                                         // 4337 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                                                      // 4338 clickhouseSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4340, Set: 154}}},                                                                         // 4339 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4341, Callee: 361}}},                                                                        // 4340 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4342, Set: 364}}},                                                                         // 4341 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4343, Set: 28}}},                                                                          // 4342 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4344, Set: 365}}},                                                                         // 4343 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4346, Callee: 164}}},                                                                        // 4344 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4347, Callee: 333}}},                                                                        // 4345 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4345}, {Kind: Step, Target: 4347}}},                                                         // 4346 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4354}}},                                                                                     // 4347 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4349, Set: 32}}},                                                                          // 4348 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4351, Set: 366}}},                                                                         // 4349 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4352, Callee: 335}}},                                                                        // 4350 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4350}, {Kind: Step, Target: 4352}}},                                                         // 4351 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4353}}},                                                                                     // 4352 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4355, Callee: 332}}},                                                                        // 4353 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4348}, {Kind: Step, Target: 4355}}},                                                         // 4354 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4357}}},                                                                                     // 4355 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4358, Callee: 336}}},                                                                        // 4356 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4356}, {Kind: Step, Target: 4358}}},                                                         // 4357 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                                                      // 4358 postgresSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4360, Set: 155}}},                                                                         // 4359 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4361, Callee: 361}}},                                                                        // 4360 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4362, Set: 364}}},                                                                         // 4361 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4363, Set: 28}}},                                                                          // 4362 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4364, Set: 365}}},                                                                         // 4363 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4366, Callee: 164}}},                                                                        // 4364 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4367, Callee: 333}}},                                                                        // 4365 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4365}, {Kind: Step, Target: 4367}}},                                                         // 4366 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4371}}},                                                                                     // 4367 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4369, Set: 32}}},                                                                          // 4368 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4370, Set: 366}}},                                                                         // 4369 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4372, Callee: 332}}},                                                                        // 4370 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4368}, {Kind: Step, Target: 4372}}},                                                         // 4371 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4374}}},                                                                                     // 4372 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4375, Callee: 336}}},                                                                        // 4373 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4373}, {Kind: Step, Target: 4375}}},                                                         // 4374 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                                                      // 4375 mysqlSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4377, Set: 156}}},                                                                         // 4376 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4378, Callee: 361}}},                                                                        // 4377 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4379, Set: 364}}},                                                                         // 4378 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4380, Set: 28}}},                                                                          // 4379 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4381, Set: 367}}},                                                                         // 4380 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4383, Callee: 164}}},                                                                        // 4381 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4384, Callee: 333}}},                                                                        // 4382 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4382}, {Kind: Step, Target: 4384}}},                                                         // 4383 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4390}}},                                                                                     // 4384 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4386, Set: 32}}},                                                                          // 4385 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4387, Set: 366}}},                                                                         // 4386 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4388, Callee: 335}}},                                                                        // 4387 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4389, Callee: 332}}},                                                                        // 4388 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4391}}},                                                                                     // 4389 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4385}, {Kind: Step, Target: 4391}}},                                                         // 4390 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4393}}},                                                                                     // 4391 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4394, Callee: 336}}},                                                                        // 4392 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4392}, {Kind: Step, Target: 4394}}},                                                         // 4393 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                                                      // 4394 mongodbSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4396, Set: 368}}},                                                                         // 4395 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4397, Set: 32}}},                                                                          // 4396 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4398, Set: 369}}},                                                                         // 4397 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4399, Callee: 361}}},                                                                        // 4398 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4400, Set: 365}}},                                                                         // 4399 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4402, Callee: 164}}},                                                                        // 4400 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4403, Callee: 333}}},                                                                        // 4401 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4401}, {Kind: Step, Target: 4403}}},                                                         // 4402 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4404}}},                                                                                     // 4403 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4405, Set: 370}}},                                                                         // 4404 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4406, Set: 20}}},                                                                          // 4405 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4407, Set: 371}}},                                                                         // 4406 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4408, Callee: 361}}},                                                                        // 4407 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4409, Callee: 337}}},                                                                        // 4408 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                                                      // 4409 icebergSink
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4411, Set: 372}}},                                                                         // 4410 parquetSink
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4413, Callee: 329}}},                                                                        // 4411 parquetSink
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4414, Callee: 333}}},                                                                        // 4412 parquetSink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4412}, {Kind: Step, Target: 4414}}},                                                         // 4413 parquetSink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4416}}},                                                                                     // 4414 parquetSink
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4417, Callee: 330}}},                                                                        // 4415 parquetSink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4415}, {Kind: Step, Target: 4417}}},                                                         // 4416 parquetSink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4419}}},                                                                                     // 4417 parquetSink
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4420, Callee: 331}}},                                                                        // 4418 parquetSink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4418}, {Kind: Step, Target: 4420}}},                                                         // 4419 parquetSink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4421}}},                                                                                     // 4420 parquetSink
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4422, Callee: 337}}},                                                                        // 4421 parquetSink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                                                      // 4422 parquetSink
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4424, Set: 373}}},                                                                         // 4423 linesSink
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4426, Callee: 329}}},                                                                        // 4424 linesSink
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4427, Callee: 330}}},                                                                        // 4425 linesSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4425}, {Kind: Step, Target: 4427}}},                                                         // 4426 linesSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4429}}},                                                                                     // 4427 linesSink
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4430, Callee: 331}}},                                                                        // 4428 linesSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4428}, {Kind: Step, Target: 4430}}},                                                         // 4429 linesSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4431}}},                                                                                     // 4430 linesSink
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4434, Callee: 337}}},                                                                        // 4431 linesSink
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4433, Set: 60}}},                                                                          // 4432 linesSink
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4435, Callee: 340}}},                                                                        // 4433 linesSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4432}, {Kind: Step, Target: 4435}}},                                                         // 4434 linesSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                                                      // 4435 linesSink
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4437, Set: 32}}},                                                                          // 4436 objectPlace
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4438, Set: 374}}},                                                                         // 4437 objectPlace
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4439, Callee: 361}}},                                                                        // 4438 objectPlace
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4440, Set: 370}}},                                                                         // 4439 objectPlace
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4441, Set: 20}}},                                                                          // 4440 objectPlace
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                                                      // 4441 objectPlace
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4443, Set: 375}}},                                                                         // 4442 partitionBy
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4444, Set: 137}}},                                                                         // 4443 partitionBy
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4445, Set: 264}}},                                                                         // 4444 partitionBy
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4450, Callee: 334}}},                                                                        // 4445 partitionBy
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4447, Set: 41}}},                                                                          // 4446 partitionBy
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4449, Callee: 334}}},                                                                        // 4447 partitionBy
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4446}}},                                                                                     // 4448 partitionBy
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4452}}},                                                                                     // 4449 partitionBy
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4448}, {Kind: Step, Target: 4451}}},                                                         // 4450 partitionBy
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4454}}},                                                                                     // 4451 partitionBy
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4450}}},                                                                                     // 4452 partitionBy
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4455, Set: 41}}},                                                                          // 4453 partitionBy
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4453}, {Kind: Step, Target: 4455}}},                                                         // 4454 partitionBy
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4456}}},                                                                                     // 4455 partitionBy
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4457, Set: 265}}},                                                                         // 4456 partitionBy
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                                                      // 4457 partitionBy
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4459, Set: 376}}},                                                                         // 4458 compression
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4460, Set: 377}}},                                                                         // 4459 compression
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                                                      // 4460 compression
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4462, Set: 378}}},                                                                         // 4461 conflictAction
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4463, Set: 379}}},                                                                         // 4462 conflictAction
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                                                      // 4463 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4465, Set: 328}}},                                                                         // 4464 valuesMap
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4466, Set: 264}}},                                                                         // 4465 valuesMap
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4471, Callee: 334}}},                                                                        // 4466 valuesMap
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4468, Set: 41}}},                                                                          // 4467 valuesMap
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4470, Callee: 334}}},                                                                        // 4468 valuesMap
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4467}}},                                                                                     // 4469 valuesMap
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4473}}},                                                                                     // 4470 valuesMap
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4469}, {Kind: Step, Target: 4472}}},                                                         // 4471 valuesMap
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4475}}},                                                                                     // 4472 valuesMap
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4471}}},                                                                                     // 4473 valuesMap
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4476, Set: 41}}},                                                                          // 4474 valuesMap
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4474}, {Kind: Step, Target: 4476}}},                                                         // 4475 valuesMap
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4477}}},                                                                                     // 4476 valuesMap
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4478, Set: 265}}},                                                                         // 4477 valuesMap
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                                                      // 4478 valuesMap
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4480, Set: 20}}},                                                                          // 4479 valueItem
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4481, Set: 198}}},                                                                         // 4480 valueItem
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4482, Callee: 134}}},                                                                        // 4481 valueItem
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                                                                                      // 4482 valueItem
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4484, Set: 40}}},                                                                          // 4483 conflictTarget
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4489, Set: 20}}},                                                                          // 4484 conflictTarget
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4486, Set: 41}}},                                                                          // 4485 conflictTarget
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4488, Set: 20}}},                                                                          // 4486 conflictTarget
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4485}}},                                                                                     // 4487 conflictTarget
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4491}}},                                                                                     // 4488 conflictTarget
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4487}, {Kind: Step, Target: 4490}}},                                                         // 4489 conflictTarget
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4493}}},                                                                                     // 4490 conflictTarget
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4489}}},                                                                                     // 4491 conflictTarget
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4494, Set: 41}}},                                                                          // 4492 conflictTarget
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4492}, {Kind: Step, Target: 4494}}},                                                         // 4493 conflictTarget
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4495}}},                                                                                     // 4494 conflictTarget
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4496, Set: 42}}},                                                                          // 4495 conflictTarget
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                                                                                      // 4496 conflictTarget
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4498, Set: 6}}},                                                                           // 4497 maxBatch
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4499, Set: 85}}},                                                                          // 4498 maxBatch
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4500, Set: 171}}},                                                                         // 4499 maxBatch
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4501, Callee: 158}}},                                                                        // 4500 maxBatch
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                                                                                      // 4501 maxBatch
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4503, Set: 215}}},                                                                         // 4502 commitPolicy
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4504, Set: 281}}},                                                                         // 4503 commitPolicy
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4505, Callee: 160}}},                                                                        // 4504 commitPolicy
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4506, Set: 85}}},                                                                          // 4505 commitPolicy
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4507, Set: 267}}},                                                                         // 4506 commitPolicy
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4508, Callee: 162}}},                                                                        // 4507 commitPolicy
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                                                                                      // 4508 commitPolicy
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4510, Set: 109}}},                                                                         // 4509 httpSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4512, Callee: 361}}},                                                                        // 4510 httpSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4513, Callee: 339}}},                                                                        // 4511 httpSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4511}, {Kind: Step, Target: 4513}}},                                                         // 4512 httpSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4514}}},                                                                                     // 4513 httpSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4515, Set: 62}}},                                                                          // 4514 httpSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4518, Callee: 134}}},                                                                        // 4515 httpSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4517, Set: 60}}},                                                                          // 4516 httpSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4519, Callee: 340}}},                                                                        // 4517 httpSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4516}, {Kind: Step, Target: 4519}}},                                                         // 4518 httpSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                                                                                      // 4519 httpSink
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4521, Set: 380}}},                                                                         // 4520 method
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4522, Callee: 134}}},                                                                        // 4521 method
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                                                                                      // 4522 method
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4525, Set: 285}}},                                                                         // 4523 requestMode
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4526, Callee: 192}}},                                                                        // 4524 requestMode
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4524}, {Kind: Step, Target: 4526}}},                                                         // 4525 requestMode
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                                                                                      // 4526 requestMode
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4528, Set: 106}}},                                                                         // 4527 clientSink
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4529, Set: 39}}},                                                                          // 4528 clientSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4531, Callee: 355}}},                                                                        // 4529 clientSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4532, Callee: 285}}},                                                                        // 4530 clientSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4530}, {Kind: Step, Target: 4532}}},                                                         // 4531 clientSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4535}}},                                                                                     // 4532 clientSink
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4534, Set: 60}}},                                                                          // 4533 clientSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4536, Callee: 317}}},                                                                        // 4534 clientSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4533}, {Kind: Step, Target: 4536}}},                                                         // 4535 clientSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                                                                                      // 4536 clientSink
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4538, Set: 171}}},                                                                         // 4537 clientBatch
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4539, Set: 85}}},                                                                          // 4538 clientBatch
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4540, Set: 308}}},                                                                         // 4539 clientBatch
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4541, Callee: 158}}},                                                                        // 4540 clientBatch
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4542, Set: 85}}},                                                                          // 4541 clientBatch
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4543, Set: 267}}},                                                                         // 4542 clientBatch
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4544, Callee: 162}}},                                                                        // 4543 clientBatch
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                                                                                      // 4544 clientBatch
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4546, Set: 178}}},                                                                         // 4545 alterEmitter
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4547, Callee: 377}}},                                                                        // 4546 alterEmitter
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4552, Callee: 344}}},                                                                        // 4547 alterEmitter
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4549, Set: 41}}},                                                                          // 4548 alterEmitter
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4551, Callee: 344}}},                                                                        // 4549 alterEmitter
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4548}}},                                                                                     // 4550 alterEmitter
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4554}}},                                                                                     // 4551 alterEmitter
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4550}, {Kind: Step, Target: 4553}}},                                                         // 4552 alterEmitter
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4556}}},                                                                                     // 4553 alterEmitter
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4552}}},                                                                                     // 4554 alterEmitter
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4557, Set: 381}}},                                                                         // 4555 alterEmitter
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4555}, {Kind: Step, Target: 4557}}},                                                         // 4556 alterEmitter
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                                                                                      // 4557 alterEmitter
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4588, Callee: 214}}},                                                                        // 4558 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4560, Set: 16}}},                                                                          // 4559 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4569, Set: 28}}},                                                                          // 4560 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4570, Callee: 302}}},                                                                        // 4561 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4565, Callee: 321}}},                                                                        // 4562 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4564, Set: 60}}},                                                                          // 4563 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4566, Callee: 340}}},                                                                        // 4564 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4563}, {Kind: Step, Target: 4566}}},                                                         // 4565 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4570}}},                                                                                     // 4566 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4570, Callee: 338}}},                                                                        // 4567 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4570, Callee: 341}}},                                                                        // 4568 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4561}, {Kind: Step, Target: 4562}, {Kind: Step, Target: 4567}, {Kind: Step, Target: 4568}}}, // 4569 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4588}}},                                                                                     // 4570 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4572, Set: 16}}},                                                                          // 4571 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4573, Set: 60}}},                                                                          // 4572 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4588, Callee: 345}}},                                                                        // 4573 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4575, Set: 16}}},                                                                          // 4574 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4576, Set: 106}}},                                                                         // 4575 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4588, Callee: 361}}},                                                                        // 4576 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4578, Set: 16}}},                                                                          // 4577 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4579, Set: 87}}},                                                                          // 4578 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4580, Set: 72}}},                                                                          // 4579 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4588, Callee: 359}}},                                                                        // 4580 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4582, Set: 52}}},                                                                          // 4581 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4588, Set: 87}}},                                                                          // 4582 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4584, Set: 16}}},                                                                          // 4583 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4588, Callee: 191}}},                                                                        // 4584 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4586, Set: 16}}},                                                                          // 4585 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4588, Callee: 337}}},                                                                        // 4586 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4558}, {Kind: Step, Target: 4559}, {Kind: Step, Target: 4571}, {Kind: Step, Target: 4574}, {Kind: Step, Target: 4577}, {Kind: Step, Target: 4581}, {Kind: Step, Target: 4583}, {Kind: Step, Target: 4585}}}, // 4587 emitterOperation
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                                                                                      // 4588 emitterOperation
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4595, Callee: 318}}},                                                                        // 4589 anySinkMode
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4595, Callee: 319}}},                                                                        // 4590 anySinkMode
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4592, Set: 363}}},                                                                         // 4591 anySinkMode
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4595, Callee: 317}}},                                                                        // 4592 anySinkMode
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4595, Callee: 312}}},                                                                        // 4593 anySinkMode
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4589}, {Kind: Step, Target: 4590}, {Kind: Step, Target: 4591}, {Kind: Step, Target: 4593}}}, // 4594 anySinkMode
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                                                      // 4595 anySinkMode
	{Rule: 346, Edges: []Edge{{Kind: Refuse, Target: 4597, Set: 382}}},                                                                         // 4596 word
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                                                      // 4597 word
	{Rule: 347, Edges: []Edge{{Kind: Refuse, Target: 4599, Set: 382}}},                                                                         // 4598 name
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                                                      // 4599 name
	{Rule: 348, Edges: []Edge{{Kind: Refuse, Target: 4601, Set: 383}}},                                                                         // 4600 relayName
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                                                      // 4601 relayName
	{Rule: 349, Edges: []Edge{{Kind: Refuse, Target: 4603, Set: 384}}},                                                                         // 4602 ident
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                                                      // 4603 ident
	{Rule: 350, Edges: []Edge{{Kind: Refuse, Target: 4605, Set: 385}}},                                                                         // 4604 instantWord
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                                                      // 4605 instantWord
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4607, Callee: 347}}},                                                                        // 4606 freshName
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                                                      // 4607 freshName
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4609, Callee: 348}}},                                                                        // 4608 freshRelay
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                                                      // 4609 freshRelay
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4611, Callee: 347}}},                                                                        // 4610 freshField
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                                                      // 4611 freshField
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4613, Callee: 347}}},                                                                        // 4612 field
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                                                      // 4613 field
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4615, Callee: 347}}},                                                                        // 4614 schemaRef
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                                                      // 4615 schemaRef
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4617, Callee: 347}}},                                                                        // 4616 jsonWireSchemaRef
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                                                      // 4617 jsonWireSchemaRef
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4619, Callee: 347}}},                                                                        // 4618 cborWireSchemaRef
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                                                      // 4619 cborWireSchemaRef
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4621, Callee: 347}}},                                                                        // 4620 avroWireSchemaRef
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                                                      // 4621 avroWireSchemaRef
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4623, Callee: 347}}},                                                                        // 4622 codecRef
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                                                      // 4623 codecRef
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4625, Callee: 347}}},                                                                        // 4624 resourceRef
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                                                      // 4625 resourceRef
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4627, Callee: 347}}},                                                                        // 4626 clientRef
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                                                      // 4627 clientRef
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4629, Callee: 347}}},                                                                        // 4628 vhostRef
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                                                      // 4629 vhostRef
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4631, Callee: 347}}},                                                                        // 4630 endpointRef
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                                                      // 4631 endpointRef
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4633, Callee: 347}}},                                                                        // 4632 signalingRef
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                                                      // 4633 signalingRef
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4635, Callee: 347}}},                                                                        // 4634 branchRef
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                                                      // 4635 branchRef
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4637, Callee: 348}}},                                                                        // 4636 relayRef
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 733}}},                                                                                      // 4637 relayRef
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4639, Callee: 347}}},                                                                        // 4638 ingestorRef
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 735}}},                                                                                      // 4639 ingestorRef
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4641, Callee: 347}}},                                                                        // 4640 reingestorRef
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 737}}},                                                                                      // 4641 reingestorRef
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4643, Callee: 347}}},                                                                        // 4642 junctionRef
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 739}}},                                                                                      // 4643 junctionRef
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4645, Callee: 347}}},                                                                        // 4644 deduplicatorRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 741}}},                                                                                      // 4645 deduplicatorRef
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4647, Callee: 347}}},                                                                        // 4646 reordererRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 743}}},                                                                                      // 4647 reordererRef
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4649, Callee: 347}}},                                                                        // 4648 windowRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 745}}},                                                                                      // 4649 windowRef
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4651, Callee: 347}}},                                                                        // 4650 correlatorRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 747}}},                                                                                      // 4651 correlatorRef
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 4653, Callee: 347}}},                                                                        // 4652 inferencerRef
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 749}}},                                                                                      // 4653 inferencerRef
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 4655, Callee: 347}}},                                                                        // 4654 wasmRef
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 751}}},                                                                                      // 4655 wasmRef
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 4657, Callee: 347}}},                                                                        // 4656 generatorRef
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 753}}},                                                                                      // 4657 generatorRef
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 4659, Callee: 347}}},                                                                        // 4658 emitterRef
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 755}}},                                                                                      // 4659 emitterRef
	{Rule: 378, Edges: []Edge{{Kind: Call, Target: 4661, Callee: 347}}},                                                                        // 4660 placementRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 757}}},                                                                                      // 4661 placementRef
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 4663, Callee: 347}}},                                                                        // 4662 hashMapRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 759}}},                                                                                      // 4663 hashMapRef
	{Rule: 380, Edges: []Edge{{Kind: Call, Target: 4665, Callee: 347}}},                                                                        // 4664 udfRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 761}}},                                                                                      // 4665 udfRef
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 4667, Callee: 347}}},                                                                        // 4666 nodeMember
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 763}}},                                                                                      // 4667 nodeMember
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 4669, Callee: 347}}},                                                                        // 4668 domainRef
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 765}}},                                                                                      // 4669 domainRef
	{Rule: 383, Edges: []Edge{{Kind: Call, Target: 4671, Callee: 347}}},                                                                        // 4670 userRef
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 767}}},                                                                                      // 4671 userRef
	{Rule: 384, Edges: []Edge{{Kind: Call, Target: 4673, Callee: 347}}},                                                                        // 4672 tokenRef
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 769}}},                                                                                      // 4673 tokenRef
	{Rule: 385, Edges: []Edge{{Kind: Call, Target: 4675, Callee: 347}}},                                                                        // 4674 subscriptionRef
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 771}}},                                                                                      // 4675 subscriptionRef
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 4677, Callee: 168}}},                                                                        // 4676 nodeRef
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 773}}},                                                                                      // 4677 nodeRef
	{Rule: 386}, // 4678 nodeRef
}
