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
	NsplParserRULE_instances:             570,
	NsplParserRULE_logMode:               572,
	NsplParserRULE_mqttMode:              574,
	NsplParserRULE_ackParallel:           576,
	NsplParserRULE_batchTimeout:          578,
	NsplParserRULE_ackSequential:         580,
	NsplParserRULE_noAckParallel:         582,
	NsplParserRULE_noAckSequential:       584,
	NsplParserRULE_quiesce:               586,
	NsplParserRULE_quiesceMode:           588,
	NsplParserRULE_ingestorEntity:        590,
	NsplParserRULE_alterIngestor:         592,
	NsplParserRULE_ingestorOperation:     594,
	NsplParserRULE_createEmitter:         596,
	NsplParserRULE_emitTarget:            598,
	NsplParserRULE_emitEncoding:          600,
	NsplParserRULE_codecSink:             602,
	NsplParserRULE_kafkaSink:             604,
	NsplParserRULE_natsSink:              606,
	NsplParserRULE_pulsarSink:            608,
	NsplParserRULE_rabbitmqSink:          610,
	NsplParserRULE_redisSink:             612,
	NsplParserRULE_mqttSink:              614,
	NsplParserRULE_zeromqSink:            616,
	NsplParserRULE_sqsSink:               618,
	NsplParserRULE_fifoGroup:             620,
	NsplParserRULE_sqsSinkMode:           622,
	NsplParserRULE_sqsQueue:              624,
	NsplParserRULE_sentrySink:            626,
	NsplParserRULE_syslogSink:            628,
	NsplParserRULE_noAckMode:             630,
	NsplParserRULE_ackMode:               632,
	NsplParserRULE_brokerMode:            634,
	NsplParserRULE_mqttSinkMode:          636,
	NsplParserRULE_natsSinkMode:          638,
	NsplParserRULE_rowSink:               640,
	NsplParserRULE_clickhouseSink:        642,
	NsplParserRULE_postgresSink:          644,
	NsplParserRULE_mysqlSink:             646,
	NsplParserRULE_mongodbSink:           648,
	NsplParserRULE_icebergSink:           650,
	NsplParserRULE_conflictAction:        652,
	NsplParserRULE_valuesMap:             654,
	NsplParserRULE_valueItem:             656,
	NsplParserRULE_conflictTarget:        658,
	NsplParserRULE_maxBatch:              660,
	NsplParserRULE_commitPolicy:          662,
	NsplParserRULE_httpSink:              664,
	NsplParserRULE_method:                666,
	NsplParserRULE_requestMode:           668,
	NsplParserRULE_clientSink:            670,
	NsplParserRULE_clientBatch:           672,
	NsplParserRULE_alterEmitter:          674,
	NsplParserRULE_emitterOperation:      676,
	NsplParserRULE_anySinkMode:           678,
	NsplParserRULE_word:                  680,
	NsplParserRULE_name:                  682,
	NsplParserRULE_relayName:             684,
	NsplParserRULE_ident:                 686,
	NsplParserRULE_instantWord:           688,
	NsplParserRULE_freshName:             690,
	NsplParserRULE_freshRelay:            692,
	NsplParserRULE_freshField:            694,
	NsplParserRULE_field:                 696,
	NsplParserRULE_schemaRef:             698,
	NsplParserRULE_jsonWireSchemaRef:     700,
	NsplParserRULE_cborWireSchemaRef:     702,
	NsplParserRULE_avroWireSchemaRef:     704,
	NsplParserRULE_codecRef:              706,
	NsplParserRULE_resourceRef:           708,
	NsplParserRULE_clientRef:             710,
	NsplParserRULE_vhostRef:              712,
	NsplParserRULE_endpointRef:           714,
	NsplParserRULE_signalingRef:          716,
	NsplParserRULE_branchRef:             718,
	NsplParserRULE_relayRef:              720,
	NsplParserRULE_ingestorRef:           722,
	NsplParserRULE_reingestorRef:         724,
	NsplParserRULE_junctionRef:           726,
	NsplParserRULE_deduplicatorRef:       728,
	NsplParserRULE_reordererRef:          730,
	NsplParserRULE_windowRef:             732,
	NsplParserRULE_correlatorRef:         734,
	NsplParserRULE_inferencerRef:         736,
	NsplParserRULE_wasmRef:               738,
	NsplParserRULE_generatorRef:          740,
	NsplParserRULE_emitterRef:            742,
	NsplParserRULE_placementRef:          744,
	NsplParserRULE_hashMapRef:            746,
	NsplParserRULE_udfRef:                748,
	NsplParserRULE_nodeMember:            750,
	NsplParserRULE_domainRef:             752,
	NsplParserRULE_userRef:               754,
	NsplParserRULE_tokenRef:              756,
	NsplParserRULE_subscriptionRef:       758,
	NsplParserRULE_nodeRef:               760,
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
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 762}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 765}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 795}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 797}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 828}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 839}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 841}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 863}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 868}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 877}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 887}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 889}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 894}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 898}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 908}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 910}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 914}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 916}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 922}}},             // 36 alterUser
	{Rule: 18, Stop: true},                                           // 37 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 928}}},             // 38 dropDomain
	{Rule: 19, Stop: true},                                           // 39 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 934}}},             // 40 dropUser
	{Rule: 20, Stop: true},                                           // 41 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 940}}},             // 42 grant
	{Rule: 21, Stop: true},                                           // 43 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 945}}},             // 44 revoke
	{Rule: 22, Stop: true},                                           // 45 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 950}}},             // 46 scopedRight
	{Rule: 23, Stop: true},                                           // 47 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 957}}},             // 48 showGrants
	{Rule: 24, Stop: true},                                           // 49 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 961}}},             // 50 createToken
	{Rule: 25, Stop: true},                                           // 51 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 970}}},             // 52 dropToken
	{Rule: 26, Stop: true},                                           // 53 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 978}}},             // 54 forUser
	{Rule: 27, Stop: true},                                           // 55 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 981}}},             // 56 createSchema
	{Rule: 28, Stop: true},                                           // 57 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 985}}},             // 58 fieldList
	{Rule: 29, Stop: true},                                           // 59 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 999}}},             // 60 schemaField
	{Rule: 30, Stop: true},                                           // 61 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1012}}},            // 62 fieldModifiers
	{Rule: 31, Stop: true},                                           // 63 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1031}}},            // 64 nervixType
	{Rule: 32, Stop: true},                                           // 65 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1033}}},            // 66 scalarType
	{Rule: 33, Stop: true},                                           // 67 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1035}}},            // 68 dimension
	{Rule: 34, Stop: true},                                           // 69 dimension
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1037}}},            // 70 alterSchema
	{Rule: 35, Stop: true},                                           // 71 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1072}}},            // 72 schemaOperation
	{Rule: 36, Stop: true},                                           // 73 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1074}}},            // 74 createWireSchema
	{Rule: 37, Stop: true},                                           // 75 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1113}}},            // 76 wireMode
	{Rule: 38, Stop: true},                                           // 77 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1116}}},            // 78 jsonField
	{Rule: 39, Stop: true},                                           // 79 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1128}}},            // 80 fieldPlace
	{Rule: 40, Stop: true},                                           // 81 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1130}}},            // 82 jsonType
	{Rule: 41, Stop: true},                                           // 83 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1132}}},            // 84 avroField
	{Rule: 42, Stop: true},                                           // 85 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1140}}},            // 86 named
	{Rule: 43, Stop: true},                                           // 87 named
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1143}}},            // 88 avroType
	{Rule: 44, Stop: true},                                           // 89 avroType
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1145}}},            // 90 alterWireSchema
	{Rule: 45, Stop: true},                                           // 91 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1201}}},            // 92 jsonWireOperation
	{Rule: 46, Stop: true},                                           // 93 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1214}}},            // 94 avroWireOperation
	{Rule: 47, Stop: true},                                           // 95 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1237}}},            // 96 wireOperation
	{Rule: 48, Stop: true},                                           // 97 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1239}}},            // 98 createCodec
	{Rule: 49, Stop: true},                                           // 99 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1251}}},            // 100 jsonCodec
	{Rule: 50, Stop: true},                                           // 101 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1261}}},            // 102 cborCodec
	{Rule: 51, Stop: true},                                           // 103 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1271}}},            // 104 avroCodec
	{Rule: 52, Stop: true},                                           // 105 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1281}}},            // 106 jaqCodec
	{Rule: 53, Stop: true},                                           // 107 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1289}}},            // 108 protobufCodec
	{Rule: 54, Stop: true},                                           // 109 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1302}}},            // 110 syslogCodec
	{Rule: 55, Stop: true},                                           // 111 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1307}}},            // 112 textCodec
	{Rule: 56, Stop: true},                                           // 113 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1325}}},            // 114 textFormat
	{Rule: 57, Stop: true},                                           // 115 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1327}}},            // 116 codecJaq
	{Rule: 58, Stop: true},                                           // 117 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1340}}},            // 118 onIngestion
	{Rule: 59, Stop: true},                                           // 119 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1344}}},            // 120 onEmitting
	{Rule: 60, Stop: true},                                           // 121 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1348}}},            // 122 jaqFuel
	{Rule: 61, Stop: true},                                           // 123 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1352}}},            // 124 codecEncode
	{Rule: 62, Stop: true},                                           // 125 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1364}}},            // 126 encodeRule
	{Rule: 63, Stop: true},                                           // 127 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1374}}},            // 128 fieldEncoding
	{Rule: 64, Stop: true},                                           // 129 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1376}}},            // 130 createResource
	{Rule: 65, Stop: true},                                           // 131 createResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1379}}},            // 132 dropResource
	{Rule: 66, Stop: true},                                           // 133 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1385}}},            // 134 uploadResource
	{Rule: 67, Stop: true},                                           // 135 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1391}}},            // 136 rebindResource
	{Rule: 68, Stop: true},                                           // 137 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1424}}},            // 138 rebindUser
	{Rule: 69, Stop: true},                                           // 139 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1426}}},            // 140 createVhost
	{Rule: 70, Stop: true},                                           // 141 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1439}}},            // 142 withTls
	{Rule: 71, Stop: true},                                           // 143 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1445}}},            // 144 createEndpoint
	{Rule: 72, Stop: true},                                           // 145 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1462}}},            // 146 requirement
	{Rule: 73, Stop: true},                                           // 147 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1480}}},            // 148 signature
	{Rule: 74, Stop: true},                                           // 149 signature
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1486}}},            // 150 withSignaling
	{Rule: 75, Stop: true},                                           // 151 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1491}}},            // 152 path
	{Rule: 76, Stop: true},                                           // 153 path
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1493}}},            // 154 createSignaling
	{Rule: 77, Stop: true},                                           // 155 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1532}}},            // 156 signalingFormat
	{Rule: 78, Stop: true},                                           // 157 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1550}}},            // 158 signalingStep
	{Rule: 79, Stop: true},                                           // 159 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1552}}},            // 160 capture
	{Rule: 80, Stop: true},                                           // 161 capture
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1555}}},            // 162 failJaq
	{Rule: 81, Stop: true},                                           // 163 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1559}}},            // 164 programs
	{Rule: 82, Stop: true},                                           // 165 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1567}}},            // 166 createBranch
	{Rule: 83, Stop: true},                                           // 167 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1579}}},            // 168 branchLimit
	{Rule: 84, Stop: true},                                           // 169 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1585}}},            // 170 createRelay
	{Rule: 85, Stop: true},                                           // 171 createRelay
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1602}}},            // 172 materializedState
	{Rule: 86, Stop: true},                                           // 173 materializedState
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1609}}},            // 174 alterRelay
	{Rule: 87, Stop: true},                                           // 175 alterRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1636}}},            // 176 relayOperation
	{Rule: 88, Stop: true},                                           // 177 relayOperation
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1638}}},            // 178 createClient
	{Rule: 89, Stop: true},                                           // 179 createClient
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1671}}},            // 180 clientType
	{Rule: 90, Stop: true},                                           // 181 clientType
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1673}}},            // 182 mount
	{Rule: 91, Stop: true},                                           // 183 mount
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1678}}},            // 184 createPlacement
	{Rule: 92, Stop: true},                                           // 185 createPlacement
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1689}}},            // 186 nodeMembers
	{Rule: 93, Stop: true},                                           // 187 nodeMembers
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1697}}},            // 188 nodeTargets
	{Rule: 94, Stop: true},                                           // 189 nodeTargets
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1705}}},            // 190 alterPlacement
	{Rule: 95, Stop: true},                                           // 191 alterPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1732}}},            // 192 placementOperation
	{Rule: 96, Stop: true},                                           // 193 placementOperation
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1734}}},            // 194 createHashMap
	{Rule: 97, Stop: true},                                           // 195 createHashMap
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1745}}},            // 196 lookup
	{Rule: 98, Stop: true},                                           // 197 lookup
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1800}}},            // 198 createUdf
	{Rule: 99, Stop: true},                                           // 199 createUdf
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1802}}},           // 200 udfArgument
	{Rule: 100, Stop: true},                                          // 201 udfArgument
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1807}}},           // 202 createSubscription
	{Rule: 101, Stop: true},                                          // 203 createSubscription
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1820}}},           // 204 sampleRate
	{Rule: 102, Stop: true},                                          // 205 sampleRate
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1825}}},           // 206 deleteSubscription
	{Rule: 103, Stop: true},                                          // 207 deleteSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1829}}},           // 208 dropStatement
	{Rule: 104, Stop: true},                                          // 209 dropStatement
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1979}}},           // 210 droppedModel
	{Rule: 105, Stop: true},                                          // 211 droppedModel
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1981}}},           // 212 showStatement
	{Rule: 106, Stop: true},                                          // 213 showStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2001}}},           // 214 showCreateDomain
	{Rule: 107, Stop: true},                                          // 215 showCreateDomain
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2069}}},           // 216 modelRef
	{Rule: 108, Stop: true},                                          // 217 modelRef
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2071}}},           // 218 describeStatement
	{Rule: 109, Stop: true},                                          // 219 describeStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2131}}},           // 220 describedModel
	{Rule: 110, Stop: true},                                          // 221 describedModel
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2133}}},           // 222 branchBindings
	{Rule: 111, Stop: true},                                          // 223 branchBindings
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2147}}},           // 224 branchBinding
	{Rule: 112, Stop: true},                                          // 225 branchBinding
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2151}}},           // 226 describeTransaction
	{Rule: 113, Stop: true},                                          // 227 describeTransaction
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2162}}},           // 228 formatSelector
	{Rule: 114, Stop: true},                                          // 229 formatSelector
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2165}}},           // 230 cordonNode
	{Rule: 115, Stop: true},                                          // 231 cordonNode
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2169}}},           // 232 uncordonNode
	{Rule: 116, Stop: true},                                          // 233 uncordonNode
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2173}}},           // 234 drainNode
	{Rule: 117, Stop: true},                                          // 235 drainNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2177}}},           // 236 dropNode
	{Rule: 118, Stop: true},                                          // 237 dropNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2183}}},           // 238 rebalance
	{Rule: 119, Stop: true},                                          // 239 rebalance
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2188}}},           // 240 relocate
	{Rule: 120, Stop: true},                                          // 241 relocate
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2197}}},           // 242 relocation
	{Rule: 121, Stop: true},                                          // 243 relocation
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2215}}},           // 244 members
	{Rule: 122, Stop: true},                                          // 245 members
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2223}}},           // 246 preferences
	{Rule: 123, Stop: true},                                          // 247 preferences
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2255}}},           // 248 member
	{Rule: 124, Stop: true},                                          // 249 member
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2257}}},           // 250 useDomain
	{Rule: 125, Stop: true},                                          // 251 useDomain
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2260}}},           // 252 listDomains
	{Rule: 126, Stop: true},                                          // 253 listDomains
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2263}}},           // 254 begin
	{Rule: 127, Stop: true},                                          // 255 begin
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2265}}},           // 256 commit
	{Rule: 128, Stop: true},                                          // 257 commit
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2267}}},           // 258 revert
	{Rule: 129, Stop: true},                                          // 259 revert
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2269}}},           // 260 attachTransaction
	{Rule: 130, Stop: true},                                          // 261 attachTransaction
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2273}}},           // 262 backup
	{Rule: 131, Stop: true},                                          // 263 backup
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2323}}},           // 264 restore
	{Rule: 132, Stop: true},                                          // 265 restore
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2327}}},           // 266 restoreOptions
	{Rule: 133, Stop: true},                                          // 267 restoreOptions
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2336}}},           // 268 expr
	{Rule: 134, Stop: true},                                          // 269 expr
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2356}}},           // 270 term
	{Rule: 135, Stop: true},                                          // 271 term
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2424}}},           // 272 comparison
	{Rule: 136, Stop: true},                                          // 273 comparison
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2437}}},           // 274 primary
	{Rule: 137, Stop: true},                                          // 275 primary
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2439}}},           // 276 literal
	{Rule: 138, Stop: true},                                          // 277 literal
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2441}}},           // 278 udfCall
	{Rule: 139, Stop: true},                                          // 279 udfCall
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2448}}},           // 280 call
	{Rule: 140, Stop: true},                                          // 281 call
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2479}}},           // 282 nestedType
	{Rule: 141, Stop: true},                                          // 283 nestedType
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2481}}},           // 284 functionName
	{Rule: 142, Stop: true},                                          // 285 functionName
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2494}}},           // 286 arguments
	{Rule: 143, Stop: true},                                          // 287 arguments
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2496}}},           // 288 array
	{Rule: 144, Stop: true},                                          // 289 array
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2510}}},           // 290 ifExpr
	{Rule: 145, Stop: true},                                          // 291 ifExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2518}}},           // 292 caseExpr
	{Rule: 146, Stop: true},                                          // 293 caseExpr
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2533}}},           // 294 caseOperand
	{Rule: 147, Stop: true},                                          // 295 caseOperand
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2535}}},           // 296 whenArm
	{Rule: 148, Stop: true},                                          // 297 whenArm
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2546}}},           // 298 fieldRef
	{Rule: 149, Stop: true},                                          // 299 fieldRef
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2548}}},           // 300 stateRef
	{Rule: 150, Stop: true},                                          // 301 stateRef
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2554}}},           // 302 fieldName
	{Rule: 151, Stop: true},                                          // 303 fieldName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2556}}},           // 304 scope
	{Rule: 152, Stop: true},                                          // 305 scope
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2558}}},           // 306 castType
	{Rule: 153, Stop: true},                                          // 307 castType
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2560}}},           // 308 ifNotExists
	{Rule: 154, Stop: true},                                          // 309 ifNotExists
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2564}}},           // 310 ifExists
	{Rule: 155, Stop: true},                                          // 311 ifExists
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2567}}},           // 312 orReplace
	{Rule: 156, Stop: true},                                          // 313 orReplace
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2570}}},           // 314 attachment
	{Rule: 157, Stop: true},                                          // 315 attachment
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2572}}},           // 316 count
	{Rule: 158, Stop: true},                                          // 317 count
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2574}}},           // 318 unsigned
	{Rule: 159, Stop: true},                                          // 319 unsigned
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2576}}},           // 320 duration
	{Rule: 160, Stop: true},                                          // 321 duration
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2579}}},           // 322 durationUnit
	{Rule: 161, Stop: true},                                          // 323 durationUnit
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2581}}},           // 324 byteSize
	{Rule: 162, Stop: true},                                          // 325 byteSize
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2584}}},           // 326 byteUnit
	{Rule: 163, Stop: true},                                          // 327 byteUnit
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2588}}},           // 328 externalName
	{Rule: 164, Stop: true},                                          // 329 externalName
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2590}}},           // 330 literalValue
	{Rule: 165, Stop: true},                                          // 331 literalValue
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2592}}},           // 332 resourceBinding
	{Rule: 166, Stop: true},                                          // 333 resourceBinding
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2597}}},           // 334 versionSelector
	{Rule: 167, Stop: true},                                          // 335 versionSelector
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2612}}},           // 336 hostName
	{Rule: 168, Stop: true},                                          // 337 hostName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2614}}},           // 338 hostLabel
	{Rule: 169, Stop: true},                                          // 339 hostLabel
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2631}}},           // 340 hostAtom
	{Rule: 170, Stop: true},                                          // 341 hostAtom
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2633}}},           // 342 configBlock
	{Rule: 171, Stop: true},                                          // 343 configBlock
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2650}}},           // 344 configEntry
	{Rule: 172, Stop: true},                                          // 345 configEntry
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2657}}},           // 346 configValue
	{Rule: 173, Stop: true},                                          // 347 configValue
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2659}}},           // 348 inputs
	{Rule: 174, Stop: true},                                          // 349 inputs
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2670}}},           // 350 input
	{Rule: 175, Stop: true},                                          // 351 input
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2674}}},           // 352 collect
	{Rule: 176, Stop: true},                                          // 353 collect
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2683}}},           // 354 filter
	{Rule: 177, Stop: true},                                          // 355 filter
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2686}}},           // 356 whereClause
	{Rule: 178, Stop: true},                                          // 357 whereClause
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2693}}},           // 358 branching
	{Rule: 179, Stop: true},                                          // 359 branching
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2695}}},           // 360 stateDependency
	{Rule: 180, Stop: true},                                          // 361 stateDependency
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2718}}},           // 362 statePolicy
	{Rule: 181, Stop: true},                                          // 363 statePolicy
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2722}}},           // 364 defaultSet
	{Rule: 182, Stop: true},                                          // 365 defaultSet
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2728}}},           // 366 construction
	{Rule: 183, Stop: true},                                          // 367 construction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2739}}},           // 368 inherit
	{Rule: 184, Stop: true},                                          // 369 inherit
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2762}}},           // 370 inheritItem
	{Rule: 185, Stop: true},                                          // 371 inheritItem
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2767}}},           // 372 setClause
	{Rule: 186, Stop: true},                                          // 373 setClause
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2776}}},           // 374 assignment
	{Rule: 187, Stop: true},                                          // 375 assignment
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2784}}},           // 376 setTarget
	{Rule: 188, Stop: true},                                          // 377 setTarget
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2786}}},           // 378 invokeClause
	{Rule: 189, Stop: true},                                          // 379 invokeClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2795}}},           // 380 invocation
	{Rule: 190, Stop: true},                                          // 381 invocation
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2800}}},           // 382 flush
	{Rule: 191, Stop: true},                                          // 383 flush
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2811}}},           // 384 retry
	{Rule: 192, Stop: true},                                          // 385 retry
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2818}}},           // 386 ackTimeout
	{Rule: 193, Stop: true},                                          // 387 ackTimeout
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2824}}},           // 388 ackWindow
	{Rule: 194, Stop: true},                                          // 389 ackWindow
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2826}}},           // 390 parallel
	{Rule: 195, Stop: true},                                          // 391 parallel
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2831}}},           // 392 messageError
	{Rule: 196, Stop: true},                                          // 393 messageError
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2850}}},           // 394 errorSet
	{Rule: 197, Stop: true},                                          // 395 errorSet
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2854}}},           // 396 generalError
	{Rule: 198, Stop: true},                                          // 397 generalError
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2862}}},           // 398 route
	{Rule: 199, Stop: true},                                          // 399 route
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2871}}},           // 400 into
	{Rule: 200, Stop: true},                                          // 401 into
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2879}}},           // 402 entryRoute
	{Rule: 201, Stop: true},                                          // 403 entryRoute
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2906}}},           // 404 entryBranch
	{Rule: 202, Stop: true},                                          // 405 entryBranch
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2912}}},           // 406 branchSet
	{Rule: 203, Stop: true},                                          // 407 branchSet
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2920}}},           // 408 setRoute
	{Rule: 204, Stop: true},                                          // 409 setRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2935}}},           // 410 windowRoute
	{Rule: 205, Stop: true},                                          // 411 windowRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2947}}},           // 412 wasmRoute
	{Rule: 206, Stop: true},                                          // 413 wasmRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2958}}},           // 414 addedRoute
	{Rule: 207, Stop: true},                                          // 415 addedRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2967}}},           // 416 addedEntryRoute
	{Rule: 208, Stop: true},                                          // 417 addedEntryRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2979}}},           // 418 addedSetRoute
	{Rule: 209, Stop: true},                                          // 419 addedSetRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2991}}},           // 420 createReingestor
	{Rule: 210, Stop: true},                                          // 421 createReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3009}}},           // 422 alterReingestor
	{Rule: 211, Stop: true},                                          // 423 alterReingestor
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3023}}},           // 424 reingestorOperation
	{Rule: 212, Stop: true},                                          // 425 reingestorOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3053}}},           // 426 nodeOperation
	{Rule: 213, Stop: true},                                          // 427 nodeOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3079}}},           // 428 inputOperation
	{Rule: 214, Stop: true},                                          // 429 inputOperation
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3081}}},           // 430 createJunction
	{Rule: 215, Stop: true},                                          // 431 createJunction
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3105}}},           // 432 unnest
	{Rule: 216, Stop: true},                                          // 433 unnest
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3114}}},           // 434 unnestedList
	{Rule: 217, Stop: true},                                          // 435 unnestedList
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3119}}},           // 436 createDeduplicator
	{Rule: 218, Stop: true},                                          // 437 createDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3142}}},           // 438 deduplicateOn
	{Rule: 219, Stop: true},                                          // 439 deduplicateOn
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3152}}},           // 440 maxTime
	{Rule: 220, Stop: true},                                          // 441 maxTime
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3156}}},           // 442 createReorderer
	{Rule: 221, Stop: true},                                          // 443 createReorderer
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3179}}},           // 444 orderBy
	{Rule: 222, Stop: true},                                          // 445 orderBy
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3194}}},           // 446 processorOperation
	{Rule: 223, Stop: true},                                          // 447 processorOperation
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3196}}},           // 448 alterJunction
	{Rule: 224, Stop: true},                                          // 449 alterJunction
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3206}}},           // 450 alterDeduplicator
	{Rule: 225, Stop: true},                                          // 451 alterDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3221}}},           // 452 deduplicatorOperation
	{Rule: 226, Stop: true},                                          // 453 deduplicatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3223}}},           // 454 alterReorderer
	{Rule: 227, Stop: true},                                          // 455 alterReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3238}}},           // 456 reordererOperation
	{Rule: 228, Stop: true},                                          // 457 reordererOperation
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3240}}},           // 458 createWindow
	{Rule: 229, Stop: true},                                          // 459 createWindow
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3275}}},           // 460 windowExtent
	{Rule: 230, Stop: true},                                          // 461 windowExtent
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3280}}},           // 462 windowStep
	{Rule: 231, Stop: true},                                          // 463 windowStep
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3283}}},           // 464 windowAlignment
	{Rule: 232, Stop: true},                                          // 465 windowAlignment
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3292}}},           // 466 windowOffset
	{Rule: 233, Stop: true},                                          // 467 windowOffset
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3295}}},           // 468 windowLateness
	{Rule: 234, Stop: true},                                          // 469 windowLateness
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3298}}},           // 470 windowSession
	{Rule: 235, Stop: true},                                          // 471 windowSession
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3306}}},           // 472 sessionWidth
	{Rule: 236, Stop: true},                                          // 473 sessionWidth
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3309}}},           // 474 groupBy
	{Rule: 237, Stop: true},                                          // 475 groupBy
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3319}}},           // 476 ranking
	{Rule: 238, Stop: true},                                          // 477 ranking
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3338}}},           // 478 rankingKey
	{Rule: 239, Stop: true},                                          // 479 rankingKey
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3350}}},           // 480 windowBounds
	{Rule: 240, Stop: true},                                          // 481 windowBounds
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3352}}},           // 482 messageBound
	{Rule: 241, Stop: true},                                          // 483 messageBound
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3355}}},           // 484 durationBound
	{Rule: 242, Stop: true},                                          // 485 durationBound
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3359}}},           // 486 createCorrelator
	{Rule: 243, Stop: true},                                          // 487 createCorrelator
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3396}}},           // 488 timeoutAction
	{Rule: 244, Stop: true},                                          // 489 timeoutAction
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3398}}},           // 490 createInferencer
	{Rule: 245, Stop: true},                                          // 491 createInferencer
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3452}}},           // 492 tensorInput
	{Rule: 246, Stop: true},                                          // 493 tensorInput
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3456}}},           // 494 tensorDeclaration
	{Rule: 247, Stop: true},                                          // 495 tensorDeclaration
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3478}}},           // 496 tensorDimension
	{Rule: 248, Stop: true},                                          // 497 tensorDimension
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3480}}},           // 498 createWasm
	{Rule: 249, Stop: true},                                          // 499 createWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3524}}},           // 500 resetWasm
	{Rule: 250, Stop: true},                                          // 501 resetWasm
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3553}}},           // 502 branchValue
	{Rule: 251, Stop: true},                                          // 503 branchValue
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3560}}},           // 504 signedLiteral
	{Rule: 252, Stop: true},                                          // 505 signedLiteral
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3562}}},           // 506 number
	{Rule: 253, Stop: true},                                          // 507 number
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3564}}},           // 508 createGenerator
	{Rule: 254, Stop: true},                                          // 509 createGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3580}}},           // 510 alterGenerator
	{Rule: 255, Stop: true},                                          // 511 alterGenerator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3606}}},           // 512 generatorOperation
	{Rule: 256, Stop: true},                                          // 513 generatorOperation
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3609}}},           // 514 createIngestor
	{Rule: 257, Stop: true},                                          // 515 createIngestor
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3629}}},           // 516 ingestError
	{Rule: 258, Stop: true},                                          // 517 ingestError
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3637}}},           // 518 generalRoute
	{Rule: 259, Stop: true},                                          // 519 generalRoute
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3664}}},           // 520 ingestOrigin
	{Rule: 260, Stop: true},                                          // 521 ingestOrigin
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3666}}},           // 522 decoding
	{Rule: 261, Stop: true},                                          // 523 decoding
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3704}}},           // 524 placedField
	{Rule: 262, Stop: true},                                          // 525 placedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3721}}},           // 526 decodedField
	{Rule: 263, Stop: true},                                          // 527 decodedField
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3733}}},           // 528 fieldOption
	{Rule: 264, Stop: true},                                          // 529 fieldOption
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3735}}},           // 530 timestamp
	{Rule: 265, Stop: true},                                          // 531 timestamp
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3754}}},           // 532 ingestSource
	{Rule: 266, Stop: true},                                          // 533 ingestSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3756}}},           // 534 kafkaSource
	{Rule: 267, Stop: true},                                          // 535 kafkaSource
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3773}}},           // 536 tombstoneRule
	{Rule: 268, Stop: true},                                          // 537 tombstoneRule
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3781}}},           // 538 kafkaOffset
	{Rule: 269, Stop: true},                                          // 539 kafkaOffset
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3783}}},           // 540 natsSource
	{Rule: 270, Stop: true},                                          // 541 natsSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3797}}},           // 542 endpointSource
	{Rule: 271, Stop: true},                                          // 543 endpointSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3803}}},           // 544 pathSource
	{Rule: 272, Stop: true},                                          // 545 pathSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3824}}},           // 546 endpointMode
	{Rule: 273, Stop: true},                                          // 547 endpointMode
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3826}}},           // 548 httpSource
	{Rule: 274, Stop: true},                                          // 549 httpSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3831}}},           // 550 prometheusSource
	{Rule: 275, Stop: true},                                          // 551 prometheusSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3838}}},           // 552 pulsarSource
	{Rule: 276, Stop: true},                                          // 553 pulsarSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3851}}},           // 554 rabbitmqSource
	{Rule: 277, Stop: true},                                          // 555 rabbitmqSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3862}}},           // 556 sqsSource
	{Rule: 278, Stop: true},                                          // 557 sqsSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3873}}},           // 558 redisSource
	{Rule: 279, Stop: true},                                          // 559 redisSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3882}}},           // 560 mqttSource
	{Rule: 280, Stop: true},                                          // 561 mqttSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3911}}},           // 562 zeromqSource
	{Rule: 281, Stop: true},                                          // 563 zeromqSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3917}}},           // 564 websocketsSource
	{Rule: 282, Stop: true},                                          // 565 websocketsSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3923}}},           // 566 syslogSource
	{Rule: 283, Stop: true},                                          // 567 syslogSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3929}}},           // 568 clientSource
	{Rule: 284, Stop: true},                                          // 569 clientSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3936}}},           // 570 instances
	{Rule: 285, Stop: true},                                          // 571 instances
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3942}}},           // 572 logMode
	{Rule: 286, Stop: true},                                          // 573 logMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3946}}},           // 574 mqttMode
	{Rule: 287, Stop: true},                                          // 575 mqttMode
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3948}}},           // 576 ackParallel
	{Rule: 288, Stop: true},                                          // 577 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3961}}},           // 578 batchTimeout
	{Rule: 289, Stop: true},                                          // 579 batchTimeout
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3965}}},           // 580 ackSequential
	{Rule: 290, Stop: true},                                          // 581 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3973}}},           // 582 noAckParallel
	{Rule: 291, Stop: true},                                          // 583 noAckParallel
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3976}}},           // 584 noAckSequential
	{Rule: 292, Stop: true},                                          // 585 noAckSequential
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3979}}},           // 586 quiesce
	{Rule: 293, Stop: true},                                          // 587 quiesce
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3999}}},           // 588 quiesceMode
	{Rule: 294, Stop: true},                                          // 589 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4020}}},           // 590 ingestorEntity
	{Rule: 295, Stop: true},                                          // 591 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4023}}},           // 592 alterIngestor
	{Rule: 296, Stop: true},                                          // 593 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4073}}},           // 594 ingestorOperation
	{Rule: 297, Stop: true},                                          // 595 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4075}}},           // 596 createEmitter
	{Rule: 298, Stop: true},                                          // 597 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4122}}},           // 598 emitTarget
	{Rule: 299, Stop: true},                                          // 599 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4124}}},           // 600 emitEncoding
	{Rule: 300, Stop: true},                                          // 601 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4144}}},           // 602 codecSink
	{Rule: 301, Stop: true},                                          // 603 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4146}}},           // 604 kafkaSink
	{Rule: 302, Stop: true},                                          // 605 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4154}}},           // 606 natsSink
	{Rule: 303, Stop: true},                                          // 607 natsSink
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4161}}},           // 608 pulsarSink
	{Rule: 304, Stop: true},                                          // 609 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4169}}},           // 610 rabbitmqSink
	{Rule: 305, Stop: true},                                          // 611 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4177}}},           // 612 redisSink
	{Rule: 306, Stop: true},                                          // 613 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4186}}},           // 614 mqttSink
	{Rule: 307, Stop: true},                                          // 615 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4194}}},           // 616 zeromqSink
	{Rule: 308, Stop: true},                                          // 617 zeromqSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4200}}},           // 618 sqsSink
	{Rule: 309, Stop: true},                                          // 619 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4210}}},           // 620 fifoGroup
	{Rule: 310, Stop: true},                                          // 621 fifoGroup
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4217}}},           // 622 sqsSinkMode
	{Rule: 311, Stop: true},                                          // 623 sqsSinkMode
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4234}}},           // 624 sqsQueue
	{Rule: 312, Stop: true},                                          // 625 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4236}}},           // 626 sentrySink
	{Rule: 313, Stop: true},                                          // 627 sentrySink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4242}}},           // 628 syslogSink
	{Rule: 314, Stop: true},                                          // 629 syslogSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4248}}},           // 630 noAckMode
	{Rule: 315, Stop: true},                                          // 631 noAckMode
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4252}}},           // 632 ackMode
	{Rule: 316, Stop: true},                                          // 633 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4264}}},           // 634 brokerMode
	{Rule: 317, Stop: true},                                          // 635 brokerMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4266}}},           // 636 mqttSinkMode
	{Rule: 318, Stop: true},                                          // 637 mqttSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4275}}},           // 638 natsSinkMode
	{Rule: 319, Stop: true},                                          // 639 natsSinkMode
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4282}}},           // 640 rowSink
	{Rule: 320, Stop: true},                                          // 641 rowSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4284}}},           // 642 clickhouseSink
	{Rule: 321, Stop: true},                                          // 643 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4296}}},           // 644 postgresSink
	{Rule: 322, Stop: true},                                          // 645 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4316}}},           // 646 mysqlSink
	{Rule: 323, Stop: true},                                          // 647 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4333}}},           // 648 mongodbSink
	{Rule: 324, Stop: true},                                          // 649 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4352}}},           // 650 icebergSink
	{Rule: 325, Stop: true},                                          // 651 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4367}}},           // 652 conflictAction
	{Rule: 326, Stop: true},                                          // 653 conflictAction
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4370}}},           // 654 valuesMap
	{Rule: 327, Stop: true},                                          // 655 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4385}}},           // 656 valueItem
	{Rule: 328, Stop: true},                                          // 657 valueItem
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4389}}},           // 658 conflictTarget
	{Rule: 329, Stop: true},                                          // 659 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4403}}},           // 660 maxBatch
	{Rule: 330, Stop: true},                                          // 661 maxBatch
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4408}}},           // 662 commitPolicy
	{Rule: 331, Stop: true},                                          // 663 commitPolicy
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4415}}},           // 664 httpSink
	{Rule: 332, Stop: true},                                          // 665 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4426}}},           // 666 method
	{Rule: 333, Stop: true},                                          // 667 method
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4429}}},           // 668 requestMode
	{Rule: 334, Stop: true},                                          // 669 requestMode
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4433}}},           // 670 clientSink
	{Rule: 335, Stop: true},                                          // 671 clientSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4440}}},           // 672 clientBatch
	{Rule: 336, Stop: true},                                          // 673 clientBatch
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4448}}},           // 674 alterEmitter
	{Rule: 337, Stop: true},                                          // 675 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4490}}},           // 676 emitterOperation
	{Rule: 338, Stop: true},                                          // 677 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4497}}},           // 678 anySinkMode
	{Rule: 339, Stop: true},                                          // 679 anySinkMode
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4499}}},           // 680 word
	{Rule: 340, Stop: true},                                          // 681 word
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4501}}},           // 682 name
	{Rule: 341, Stop: true},                                          // 683 name
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4503}}},           // 684 relayName
	{Rule: 342, Stop: true},                                          // 685 relayName
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4505}}},           // 686 ident
	{Rule: 343, Stop: true},                                          // 687 ident
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4507}}},           // 688 instantWord
	{Rule: 344, Stop: true},                                          // 689 instantWord
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4509}}},           // 690 freshName
	{Rule: 345, Stop: true},                                          // 691 freshName
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4511}}},           // 692 freshRelay
	{Rule: 346, Stop: true},                                          // 693 freshRelay
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4513}}},           // 694 freshField
	{Rule: 347, Stop: true},                                          // 695 freshField
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4515}}},           // 696 field
	{Rule: 348, Stop: true},                                          // 697 field
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4517}}},           // 698 schemaRef
	{Rule: 349, Stop: true},                                          // 699 schemaRef
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4519}}},           // 700 jsonWireSchemaRef
	{Rule: 350, Stop: true},                                          // 701 jsonWireSchemaRef
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4521}}},           // 702 cborWireSchemaRef
	{Rule: 351, Stop: true},                                          // 703 cborWireSchemaRef
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4523}}},           // 704 avroWireSchemaRef
	{Rule: 352, Stop: true},                                          // 705 avroWireSchemaRef
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4525}}},           // 706 codecRef
	{Rule: 353, Stop: true},                                          // 707 codecRef
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4527}}},           // 708 resourceRef
	{Rule: 354, Stop: true},                                          // 709 resourceRef
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4529}}},           // 710 clientRef
	{Rule: 355, Stop: true},                                          // 711 clientRef
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4531}}},           // 712 vhostRef
	{Rule: 356, Stop: true},                                          // 713 vhostRef
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4533}}},           // 714 endpointRef
	{Rule: 357, Stop: true},                                          // 715 endpointRef
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4535}}},           // 716 signalingRef
	{Rule: 358, Stop: true},                                          // 717 signalingRef
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4537}}},           // 718 branchRef
	{Rule: 359, Stop: true},                                          // 719 branchRef
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4539}}},           // 720 relayRef
	{Rule: 360, Stop: true},                                          // 721 relayRef
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4541}}},           // 722 ingestorRef
	{Rule: 361, Stop: true},                                          // 723 ingestorRef
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4543}}},           // 724 reingestorRef
	{Rule: 362, Stop: true},                                          // 725 reingestorRef
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4545}}},           // 726 junctionRef
	{Rule: 363, Stop: true},                                          // 727 junctionRef
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4547}}},           // 728 deduplicatorRef
	{Rule: 364, Stop: true},                                          // 729 deduplicatorRef
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4549}}},           // 730 reordererRef
	{Rule: 365, Stop: true},                                          // 731 reordererRef
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4551}}},           // 732 windowRef
	{Rule: 366, Stop: true},                                          // 733 windowRef
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4553}}},           // 734 correlatorRef
	{Rule: 367, Stop: true},                                          // 735 correlatorRef
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4555}}},           // 736 inferencerRef
	{Rule: 368, Stop: true},                                          // 737 inferencerRef
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4557}}},           // 738 wasmRef
	{Rule: 369, Stop: true},                                          // 739 wasmRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4559}}},           // 740 generatorRef
	{Rule: 370, Stop: true},                                          // 741 generatorRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4561}}},           // 742 emitterRef
	{Rule: 371, Stop: true},                                          // 743 emitterRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4563}}},           // 744 placementRef
	{Rule: 372, Stop: true},                                          // 745 placementRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4565}}},           // 746 hashMapRef
	{Rule: 373, Stop: true},                                          // 747 hashMapRef
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 4567}}},           // 748 udfRef
	{Rule: 374, Stop: true},                                          // 749 udfRef
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4569}}},           // 750 nodeMember
	{Rule: 375, Stop: true},                                          // 751 nodeMember
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 4571}}},           // 752 domainRef
	{Rule: 376, Stop: true},                                          // 753 domainRef
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 4573}}},           // 754 userRef
	{Rule: 377, Stop: true},                                          // 755 userRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 4575}}},           // 756 tokenRef
	{Rule: 378, Stop: true},                                          // 757 tokenRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 4577}}},           // 758 subscriptionRef
	{Rule: 379, Stop: true},                                          // 759 subscriptionRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 4579}}},           // 760 nodeRef
	{Rule: 380, Stop: true},                                          // 761 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 763, Callee: 2}}},   // 762 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 764, Set: 0}}},    // 763 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 764 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 766, Callee: 134}}}, // 765 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 767, Set: 0}}},    // 766 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 767 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 3}}},   // 768 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 6}}},   // 769 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 104}}}, // 770 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 106}}}, // 771 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 109}}}, // 772 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 12}}},  // 773 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 16}}},  // 774 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 125}}}, // 775 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 126}}}, // 776 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 127}}}, // 777 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 128}}}, // 778 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 129}}}, // 779 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 103}}}, // 780 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 130}}}, // 781 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 67}}},  // 782 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 68}}},  // 783 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 250}}}, // 784 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 98}}},  // 785 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 115}}}, // 786 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 116}}}, // 787 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 117}}}, // 788 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 120}}}, // 789 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 119}}}, // 790 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 131}}}, // 791 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 132}}}, // 792 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 21}}},  // 793 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 796, Callee: 22}}},  // 794 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 768}, {Kind: Step, Target: 769}, {Kind: Step, Target: 770}, {Kind: Step, Target: 771}, {Kind: Step, Target: 772}, {Kind: Step, Target: 773}, {Kind: Step, Target: 774}, {Kind: Step, Target: 775}, {Kind: Step, Target: 776}, {Kind: Step, Target: 777}, {Kind: Step, Target: 778}, {Kind: Step, Target: 779}, {Kind: Step, Target: 780}, {Kind: Step, Target: 781}, {Kind: Step, Target: 782}, {Kind: Step, Target: 783}, {Kind: Step, Target: 784}, {Kind: Step, Target: 785}, {Kind: Step, Target: 786}, {Kind: Step, Target: 787}, {Kind: Step, Target: 788}, {Kind: Step, Target: 789}, {Kind: Step, Target: 790}, {Kind: Step, Target: 791}, {Kind: Step, Target: 792}, {Kind: Step, Target: 793}, {Kind: Step, Target: 794}}}, // 795 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 796 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 805, Set: 1}}},                                             // 797 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 801, Callee: 154}}},                                          // 798 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 801, Callee: 156}}},                                          // 799 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 798}, {Kind: Step, Target: 799}, {Kind: Step, Target: 801}}}, // 800 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 802}}},                                                       // 801 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 806, Callee: 4}}},                                            // 802 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 806, Callee: 101}}},                                          // 803 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 806, Callee: 25}}},                                           // 804 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 800}, {Kind: Step, Target: 803}, {Kind: Step, Target: 804}}}, // 805 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 806 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 829, Callee: 7}}},                                            // 807 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 829, Callee: 17}}},                                           // 808 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 829, Callee: 28}}},                                           // 809 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 829, Callee: 37}}},                                           // 810 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 829, Callee: 49}}},                                           // 811 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 829, Callee: 89}}},                                           // 812 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 829, Callee: 70}}},                                           // 813 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 829, Callee: 72}}},                                           // 814 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 829, Callee: 77}}},                                           // 815 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 829, Callee: 83}}},                                           // 816 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 829, Callee: 85}}},                                           // 817 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 829, Callee: 257}}},                                          // 818 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 821, Callee: 157}}},                                          // 819 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 819}, {Kind: Step, Target: 821}}},                            // 820 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 822}}},                                                       // 821 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 829, Callee: 5}}},                                            // 822 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 829, Callee: 254}}},                                          // 823 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 829, Callee: 65}}},                                           // 824 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 829, Callee: 92}}},                                           // 825 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 829, Callee: 97}}},                                           // 826 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 829, Callee: 99}}},                                           // 827 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 807}, {Kind: Step, Target: 808}, {Kind: Step, Target: 809}, {Kind: Step, Target: 810}, {Kind: Step, Target: 811}, {Kind: Step, Target: 812}, {Kind: Step, Target: 813}, {Kind: Step, Target: 814}, {Kind: Step, Target: 815}, {Kind: Step, Target: 816}, {Kind: Step, Target: 817}, {Kind: Step, Target: 818}, {Kind: Step, Target: 820}, {Kind: Step, Target: 823}, {Kind: Step, Target: 824}, {Kind: Step, Target: 825}, {Kind: Step, Target: 826}, {Kind: Step, Target: 827}}}, // 828 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 829 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 840, Callee: 210}}}, // 830 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 840, Callee: 215}}}, // 831 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 840, Callee: 218}}}, // 832 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 840, Callee: 221}}}, // 833 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 840, Callee: 229}}}, // 834 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 840, Callee: 243}}}, // 835 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 840, Callee: 245}}}, // 836 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 840, Callee: 249}}}, // 837 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 840, Callee: 298}}}, // 838 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 830}, {Kind: Step, Target: 831}, {Kind: Step, Target: 832}, {Kind: Step, Target: 833}, {Kind: Step, Target: 834}, {Kind: Step, Target: 835}, {Kind: Step, Target: 836}, {Kind: Step, Target: 837}, {Kind: Step, Target: 838}}}, // 839 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 840 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 855, Set: 2}}},    // 841 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 856, Callee: 11}}},  // 842 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 856, Callee: 35}}},  // 843 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 856, Callee: 45}}},  // 844 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 856, Callee: 87}}},  // 845 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 856, Callee: 296}}}, // 846 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 856, Callee: 211}}}, // 847 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 856, Callee: 224}}}, // 848 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 856, Callee: 225}}}, // 849 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 856, Callee: 227}}}, // 850 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 856, Callee: 255}}}, // 851 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 856, Callee: 337}}}, // 852 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 856, Callee: 95}}},  // 853 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 856, Callee: 18}}},  // 854 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 842}, {Kind: Step, Target: 843}, {Kind: Step, Target: 844}, {Kind: Step, Target: 845}, {Kind: Step, Target: 846}, {Kind: Step, Target: 847}, {Kind: Step, Target: 848}, {Kind: Step, Target: 849}, {Kind: Step, Target: 850}, {Kind: Step, Target: 851}, {Kind: Step, Target: 852}, {Kind: Step, Target: 853}, {Kind: Step, Target: 854}}}, // 855 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 856 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 859, Set: 3}}},                                                                             // 857 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 857}, {Kind: Step, Target: 859}}},                                                            // 858 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 860}}},                                                                                       // 859 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 861, Set: 4}}},                                                                             // 860 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 864, Callee: 345}}},                                                                          // 861 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 864, Callee: 8}}},                                                                            // 862 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 858}, {Kind: Step, Target: 862}}},                                                            // 863 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 866}}},                                                                                       // 864 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 867, Callee: 9}}},                                                                            // 865 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 865}, {Kind: Step, Target: 867}}},                                                            // 866 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 867 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 869, Set: 5}}},                                                                             // 868 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 870, Set: 4}}},                                                                             // 869 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 871, Callee: 345}}},                                                                          // 870 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 872, Set: 6}}},                                                                             // 871 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 873, Set: 7}}},                                                                             // 872 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 874, Callee: 160}}},                                                                          // 873 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 875, Set: 8}}},                                                                             // 874 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 876, Callee: 160}}},                                                                          // 875 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 876 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 878, Set: 9}}},                                                                             // 877 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 879, Callee: 10}}},                                                                           // 878 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 879 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 881, Set: 10}}},                                                                           // 880 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 888, Set: 11}}},                                                                           // 881 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 883, Set: 12}}},                                                                           // 882 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 888, Set: 11}}},                                                                           // 883 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 888, Set: 13}}},                                                                           // 884 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 886, Set: 14}}},                                                                           // 885 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 888, Set: 15}}},                                                                           // 886 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 880}, {Kind: Step, Target: 882}, {Kind: Step, Target: 884}, {Kind: Step, Target: 885}}},     // 887 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 888 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 890, Set: 4}}},                                                                            // 889 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 891, Set: 16}}},                                                                           // 890 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 892, Set: 9}}},                                                                            // 891 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 893, Callee: 10}}},                                                                          // 892 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 893 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 896, Set: 17}}},                                                                           // 894 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 897, Callee: 13}}},                                                                          // 895 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 895}, {Kind: Step, Target: 897}}},                                                           // 896 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 897 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 901, Set: 18}}},                                                                           // 898 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 902, Set: 19}}},                                                                           // 899 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 902, Callee: 14}}},                                                                          // 900 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 899}, {Kind: Step, Target: 900}}},                                                           // 901 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 904}}},                                                                                      // 902 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 905, Callee: 15}}},                                                                          // 903 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 903}, {Kind: Step, Target: 905}}},                                                           // 904 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 905 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 909, Set: 20}}},                                                                           // 906 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 909, Callee: 344}}},                                                                         // 907 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 906}, {Kind: Step, Target: 907}}},                                                           // 908 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 909 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 911, Set: 21}}},                                                                           // 910 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 912, Set: 22}}},                                                                           // 911 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 913, Set: 23}}},                                                                           // 912 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 913 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 915, Set: 24}}},                                                                           // 914 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 915 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 917, Set: 25}}},                                                                           // 916 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 918, Callee: 345}}},                                                                         // 917 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 919, Set: 6}}},                                                                            // 918 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 920, Set: 26}}},                                                                           // 919 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 921, Set: 20}}},                                                                           // 920 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 921 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 923, Set: 25}}},                                                                           // 922 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 924, Callee: 377}}},                                                                         // 923 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 925, Set: 16}}},                                                                           // 924 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 926, Set: 26}}},                                                                           // 925 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 927, Set: 20}}},                                                                           // 926 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 927 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 930, Set: 4}}},                                                                            // 928 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 931, Callee: 155}}},                                                                         // 929 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 929}, {Kind: Step, Target: 931}}},                                                           // 930 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 932}}},                                                                                      // 931 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 933, Callee: 376}}},                                                                         // 932 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 933 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 936, Set: 25}}},                                                                           // 934 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 937, Callee: 155}}},                                                                         // 935 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 935}, {Kind: Step, Target: 937}}},                                                           // 936 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 938}}},                                                                                      // 937 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 939, Callee: 377}}},                                                                         // 938 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 939 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 941, Set: 27}}},                                                                           // 940 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 942, Callee: 23}}},                                                                          // 941 grant
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 943, Set: 28}}},                                                                           // 942 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 944, Callee: 377}}},                                                                         // 943 grant
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 944 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 946, Set: 29}}},                                                                           // 945 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 947, Callee: 23}}},                                                                          // 946 revoke
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 948, Set: 30}}},                                                                           // 947 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 949, Callee: 377}}},                                                                         // 948 revoke
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 949 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 951, Set: 31}}},                                                                           // 950 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 955, Set: 32}}},                                                                           // 951 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 956, Set: 33}}},                                                                           // 952 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 954, Set: 4}}},                                                                            // 953 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 956, Callee: 376}}},                                                                         // 954 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 952}, {Kind: Step, Target: 953}}},                                                           // 955 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 956 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 959, Set: 34}}},                                                                           // 957 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 960, Callee: 27}}},                                                                          // 958 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 958}, {Kind: Step, Target: 960}}},                                                           // 959 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 960 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 962, Set: 35}}},                                                                           // 961 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 964, Callee: 345}}},                                                                         // 962 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 965, Callee: 27}}},                                                                          // 963 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 963}, {Kind: Step, Target: 965}}},                                                           // 964 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 966}}},                                                                                      // 965 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 967, Set: 36}}},                                                                           // 966 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 968, Set: 37}}},                                                                           // 967 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 969, Callee: 160}}},                                                                         // 968 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 969 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 972, Set: 35}}},                                                                           // 970 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 973, Callee: 155}}},                                                                         // 971 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 971}, {Kind: Step, Target: 973}}},                                                           // 972 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 974}}},                                                                                      // 973 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 976, Callee: 378}}},                                                                         // 974 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 977, Callee: 27}}},                                                                          // 975 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 975}, {Kind: Step, Target: 977}}},                                                           // 976 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 977 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 979, Set: 38}}},                                                                           // 978 forUser
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 980, Callee: 377}}},                                                                         // 979 forUser
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 980 forUser
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 982, Set: 39}}},                                                                           // 981 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 983, Callee: 345}}},                                                                         // 982 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 984, Callee: 29}}},                                                                          // 983 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 984 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 986, Set: 40}}},                                                                           // 985 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 991, Callee: 30}}},                                                                          // 986 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 988, Set: 41}}},                                                                           // 987 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 990, Callee: 30}}},                                                                          // 988 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 987}}},                                                                                      // 989 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 993}}},                                                                                      // 990 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 989}, {Kind: Step, Target: 992}}},                                                           // 991 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 995}}},                                                                                      // 992 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 991}}},                                                                                      // 993 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 996, Set: 41}}},                                                                           // 994 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 994}, {Kind: Step, Target: 996}}},                                                           // 995 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 997}}},                                                                                      // 996 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 998, Set: 42}}},                                                                           // 997 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 998 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1000, Callee: 347}}},                                                                        // 999 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1001, Callee: 32}}},                                                                         // 1000 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1002, Callee: 31}}},                                                                         // 1001 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 1002 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1005, Set: 43}}},                                                                          // 1003 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1006, Set: 44}}},                                                                          // 1004 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1004}, {Kind: Step, Target: 1006}}},                                                         // 1005 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1013}}},                                                                                     // 1006 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1009, Set: 44}}},                                                                          // 1007 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1010, Set: 43}}},                                                                          // 1008 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1008}, {Kind: Step, Target: 1010}}},                                                         // 1009 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1013}}},                                                                                     // 1010 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1013}}},                                                                                     // 1011 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1003}, {Kind: Step, Target: 1007}, {Kind: Step, Target: 1011}}},                             // 1012 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 1013 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1032, Callee: 33}}},                                                                         // 1014 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1016, Set: 45}}},                                                                          // 1015 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1017, Set: 46}}},                                                                          // 1016 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1020, Callee: 32}}},                                                                         // 1017 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1019, Set: 41}}},                                                                          // 1018 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1021, Callee: 34}}},                                                                         // 1019 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1018}}},                                                                                     // 1020 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1022}}},                                                                                     // 1021 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1020}, {Kind: Step, Target: 1023}}},                                                         // 1022 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1024}}},                                                                                     // 1023 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1025, Set: 47}}},                                                                          // 1024 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1032}}},                                                                                     // 1025 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1027, Set: 48}}},                                                                          // 1026 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1028, Set: 46}}},                                                                          // 1027 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1029, Callee: 32}}},                                                                         // 1028 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1030, Set: 47}}},                                                                          // 1029 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1032}}},                                                                                     // 1030 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1014}, {Kind: Step, Target: 1015}, {Kind: Step, Target: 1026}}},                             // 1031 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 1032 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1034, Set: 49}}},                                                                          // 1033 scalarType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1034 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1036, Set: 23}}},                                                                          // 1035 dimension
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1036 dimension
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1038, Set: 39}}},                                                                          // 1037 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1039, Callee: 349}}},                                                                        // 1038 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1044, Callee: 36}}},                                                                         // 1039 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1041, Set: 41}}},                                                                          // 1040 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1043, Callee: 36}}},                                                                         // 1041 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1040}}},                                                                                     // 1042 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1046}}},                                                                                     // 1043 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1042}, {Kind: Step, Target: 1045}}},                                                         // 1044 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1048}}},                                                                                     // 1045 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1044}}},                                                                                     // 1046 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1049, Set: 41}}},                                                                          // 1047 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1047}, {Kind: Step, Target: 1049}}},                                                         // 1048 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1049 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1051, Set: 50}}},                                                                          // 1050 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1052, Set: 51}}},                                                                          // 1051 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1073, Callee: 30}}},                                                                         // 1052 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1054, Set: 52}}},                                                                          // 1053 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1055, Set: 51}}},                                                                          // 1054 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1073, Callee: 348}}},                                                                        // 1055 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1057, Set: 53}}},                                                                          // 1056 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1058, Set: 51}}},                                                                          // 1057 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1059, Callee: 348}}},                                                                        // 1058 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1060, Set: 28}}},                                                                          // 1059 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1061, Callee: 347}}},                                                                        // 1060 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1073}}},                                                                                     // 1061 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1063, Set: 2}}},                                                                           // 1062 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1064, Set: 51}}},                                                                          // 1063 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1070, Callee: 348}}},                                                                        // 1064 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1066, Set: 16}}},                                                                          // 1065 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1067, Set: 54}}},                                                                          // 1066 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1071, Callee: 32}}},                                                                         // 1067 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1069, Set: 55}}},                                                                          // 1068 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1071, Set: 56}}},                                                                          // 1069 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1065}, {Kind: Step, Target: 1068}}},                                                         // 1070 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1073}}},                                                                                     // 1071 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1050}, {Kind: Step, Target: 1053}, {Kind: Step, Target: 1056}, {Kind: Step, Target: 1062}}}, // 1072 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1073 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1111, Set: 57}}},                                                                          // 1074 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1076, Set: 58}}},                                                                          // 1075 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1077, Set: 39}}},                                                                          // 1076 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1078, Callee: 345}}},                                                                        // 1077 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1079, Callee: 38}}},                                                                         // 1078 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1080, Set: 40}}},                                                                          // 1079 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1085, Callee: 39}}},                                                                         // 1080 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1082, Set: 41}}},                                                                          // 1081 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1084, Callee: 39}}},                                                                         // 1082 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1081}}},                                                                                     // 1083 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1087}}},                                                                                     // 1084 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1083}, {Kind: Step, Target: 1086}}},                                                         // 1085 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1089}}},                                                                                     // 1086 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1085}}},                                                                                     // 1087 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1090, Set: 41}}},                                                                          // 1088 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1088}, {Kind: Step, Target: 1090}}},                                                         // 1089 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1091}}},                                                                                     // 1090 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1092, Set: 42}}},                                                                          // 1091 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1112}}},                                                                                     // 1092 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1094, Set: 59}}},                                                                          // 1093 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1095, Set: 39}}},                                                                          // 1094 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1096, Callee: 345}}},                                                                        // 1095 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1097, Callee: 38}}},                                                                         // 1096 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1098, Set: 40}}},                                                                          // 1097 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1103, Callee: 42}}},                                                                         // 1098 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1100, Set: 41}}},                                                                          // 1099 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1102, Callee: 42}}},                                                                         // 1100 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1099}}},                                                                                     // 1101 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1105}}},                                                                                     // 1102 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1101}, {Kind: Step, Target: 1104}}},                                                         // 1103 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1107}}},                                                                                     // 1104 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1103}}},                                                                                     // 1105 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1108, Set: 41}}},                                                                          // 1106 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1106}, {Kind: Step, Target: 1108}}},                                                         // 1107 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1109}}},                                                                                     // 1108 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1110, Set: 42}}},                                                                          // 1109 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1112}}},                                                                                     // 1110 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1075}, {Kind: Step, Target: 1093}}},                                                         // 1111 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1112 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1114, Set: 60}}},                                                                          // 1113 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1115, Set: 61}}},                                                                          // 1114 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1115 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1117, Callee: 347}}},                                                                        // 1116 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1119, Callee: 41}}},                                                                         // 1117 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1120, Set: 43}}},                                                                          // 1118 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1118}, {Kind: Step, Target: 1120}}},                                                         // 1119 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1122}}},                                                                                     // 1120 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1123, Callee: 40}}},                                                                         // 1121 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1121}, {Kind: Step, Target: 1123}}},                                                         // 1122 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1123 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1129, Callee: 43}}},                                                                         // 1124 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1126, Set: 62}}},                                                                          // 1125 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1129, Set: 20}}},                                                                          // 1126 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1129, Set: 63}}},                                                                          // 1127 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1124}, {Kind: Step, Target: 1125}, {Kind: Step, Target: 1127}}},                             // 1128 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1129 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1131, Set: 64}}},                                                                          // 1130 jsonType
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1131 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1133, Callee: 347}}},                                                                        // 1132 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1135, Callee: 44}}},                                                                         // 1133 avroField
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1136, Set: 43}}},                                                                          // 1134 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1134}, {Kind: Step, Target: 1136}}},                                                         // 1135 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1138}}},                                                                                     // 1136 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1139, Callee: 43}}},                                                                         // 1137 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1137}, {Kind: Step, Target: 1139}}},                                                         // 1138 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1139 avroField
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1141, Set: 65}}},                                                                          // 1140 named
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1142, Set: 20}}},                                                                          // 1141 named
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1142 named
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1144, Set: 66}}},                                                                          // 1143 avroType
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1144 avroType
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1188, Set: 57}}},                                                                          // 1145 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1147, Set: 67}}},                                                                          // 1146 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1148, Set: 39}}},                                                                          // 1147 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1149, Callee: 350}}},                                                                        // 1148 alterWireSchema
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
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1189}}},                                                                                     // 1159 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1161, Set: 68}}},                                                                          // 1160 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1162, Set: 39}}},                                                                          // 1161 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1163, Callee: 351}}},                                                                        // 1162 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1168, Callee: 46}}},                                                                         // 1163 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1165, Set: 41}}},                                                                          // 1164 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1167, Callee: 46}}},                                                                         // 1165 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1164}}},                                                                                     // 1166 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1170}}},                                                                                     // 1167 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1166}, {Kind: Step, Target: 1169}}},                                                         // 1168 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1172}}},                                                                                     // 1169 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1168}}},                                                                                     // 1170 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1173, Set: 41}}},                                                                          // 1171 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1171}, {Kind: Step, Target: 1173}}},                                                         // 1172 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1189}}},                                                                                     // 1173 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1175, Set: 59}}},                                                                          // 1174 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1176, Set: 39}}},                                                                          // 1175 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1177, Callee: 352}}},                                                                        // 1176 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1182, Callee: 47}}},                                                                         // 1177 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1179, Set: 41}}},                                                                          // 1178 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1181, Callee: 47}}},                                                                         // 1179 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1178}}},                                                                                     // 1180 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1184}}},                                                                                     // 1181 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1180}, {Kind: Step, Target: 1183}}},                                                         // 1182 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1186}}},                                                                                     // 1183 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1182}}},                                                                                     // 1184 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1187, Set: 41}}},                                                                          // 1185 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1185}, {Kind: Step, Target: 1187}}},                                                         // 1186 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1189}}},                                                                                     // 1187 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1146}, {Kind: Step, Target: 1160}, {Kind: Step, Target: 1174}}},                             // 1188 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1189 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1202, Callee: 48}}},                                                                         // 1190 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1192, Set: 50}}},                                                                          // 1191 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1193, Set: 51}}},                                                                          // 1192 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1202, Callee: 39}}},                                                                         // 1193 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1195, Set: 2}}},                                                                           // 1194 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1196, Set: 51}}},                                                                          // 1195 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1197, Callee: 348}}},                                                                        // 1196 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1198, Set: 16}}},                                                                          // 1197 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1199, Set: 54}}},                                                                          // 1198 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1200, Callee: 41}}},                                                                         // 1199 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1202}}},                                                                                     // 1200 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1190}, {Kind: Step, Target: 1191}, {Kind: Step, Target: 1194}}},                             // 1201 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1202 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1215, Callee: 48}}},                                                                         // 1203 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1205, Set: 50}}},                                                                          // 1204 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1206, Set: 51}}},                                                                          // 1205 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1215, Callee: 42}}},                                                                         // 1206 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1208, Set: 2}}},                                                                           // 1207 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1209, Set: 51}}},                                                                          // 1208 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1210, Callee: 348}}},                                                                        // 1209 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1211, Set: 16}}},                                                                          // 1210 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1212, Set: 54}}},                                                                          // 1211 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1213, Callee: 44}}},                                                                         // 1212 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1215}}},                                                                                     // 1213 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1203}, {Kind: Step, Target: 1204}, {Kind: Step, Target: 1207}}},                             // 1214 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                                                                                       // 1215 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1238, Callee: 38}}},                                                                         // 1216 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1218, Set: 52}}},                                                                          // 1217 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1219, Set: 51}}},                                                                          // 1218 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1238, Callee: 348}}},                                                                        // 1219 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1221, Set: 53}}},                                                                          // 1220 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1222, Set: 51}}},                                                                          // 1221 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1223, Callee: 348}}},                                                                        // 1222 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1224, Set: 28}}},                                                                          // 1223 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1225, Callee: 347}}},                                                                        // 1224 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1238}}},                                                                                     // 1225 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1227, Set: 2}}},                                                                           // 1226 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1228, Set: 51}}},                                                                          // 1227 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1235, Callee: 348}}},                                                                        // 1228 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1230, Set: 55}}},                                                                          // 1229 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1236, Set: 43}}},                                                                          // 1230 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1232, Set: 16}}},                                                                          // 1231 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1236, Callee: 43}}},                                                                         // 1232 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1234, Set: 52}}},                                                                          // 1233 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1236, Set: 65}}},                                                                          // 1234 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1229}, {Kind: Step, Target: 1231}, {Kind: Step, Target: 1233}}},                             // 1235 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1238}}},                                                                                     // 1236 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1216}, {Kind: Step, Target: 1217}, {Kind: Step, Target: 1220}, {Kind: Step, Target: 1226}}}, // 1237 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                                                                                       // 1238 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1240, Set: 69}}},                                                                          // 1239 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1241, Callee: 345}}},                                                                        // 1240 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1249, Set: 30}}},                                                                          // 1241 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1250, Callee: 50}}},                                                                         // 1242 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1250, Callee: 51}}},                                                                         // 1243 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1250, Callee: 52}}},                                                                         // 1244 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1250, Callee: 53}}},                                                                         // 1245 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1250, Callee: 54}}},                                                                         // 1246 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1250, Callee: 55}}},                                                                         // 1247 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1250, Callee: 56}}},                                                                         // 1248 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1242}, {Kind: Step, Target: 1243}, {Kind: Step, Target: 1244}, {Kind: Step, Target: 1245}, {Kind: Step, Target: 1246}, {Kind: Step, Target: 1247}, {Kind: Step, Target: 1248}}}, // 1249 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                                                           // 1250 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1252, Set: 57}}},                                              // 1251 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1253, Set: 67}}},                                              // 1252 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1254, Set: 39}}},                                              // 1253 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1255, Callee: 350}}},                                            // 1254 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1256, Set: 28}}},                                              // 1255 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1257, Set: 39}}},                                              // 1256 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1259, Callee: 349}}},                                            // 1257 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1260, Callee: 62}}},                                             // 1258 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1258}, {Kind: Step, Target: 1260}}},                             // 1259 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                                                          // 1260 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1262, Set: 57}}},                                              // 1261 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1263, Set: 68}}},                                              // 1262 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1264, Set: 39}}},                                              // 1263 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1265, Callee: 351}}},                                            // 1264 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1266, Set: 28}}},                                              // 1265 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1267, Set: 39}}},                                              // 1266 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1269, Callee: 349}}},                                            // 1267 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1270, Callee: 62}}},                                             // 1268 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1268}, {Kind: Step, Target: 1270}}},                             // 1269 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                                                          // 1270 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1272, Set: 57}}},                                              // 1271 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1273, Set: 59}}},                                              // 1272 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1274, Set: 39}}},                                              // 1273 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1275, Callee: 352}}},                                            // 1274 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1276, Set: 28}}},                                              // 1275 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1277, Set: 39}}},                                              // 1276 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1279, Callee: 349}}},                                            // 1277 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1280, Callee: 62}}},                                             // 1278 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1278}, {Kind: Step, Target: 1280}}},                             // 1279 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                                                          // 1280 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1282, Set: 70}}},                                              // 1281 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1283, Set: 28}}},                                              // 1282 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1284, Set: 39}}},                                              // 1283 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1285, Callee: 349}}},                                            // 1284 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1287, Callee: 58}}},                                             // 1285 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1288, Callee: 62}}},                                             // 1286 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1286}, {Kind: Step, Target: 1288}}},                             // 1287 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                                                          // 1288 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1290, Set: 71}}},                                              // 1289 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1291, Set: 72}}},                                              // 1290 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1292, Callee: 166}}},                                            // 1291 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1293, Callee: 171}}},                                            // 1292 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1294, Set: 73}}},                                              // 1293 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1295, Set: 20}}},                                              // 1294 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1296, Set: 28}}},                                              // 1295 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1297, Set: 39}}},                                              // 1296 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1298, Callee: 349}}},                                            // 1297 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1300, Callee: 58}}},                                             // 1298 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1301, Callee: 62}}},                                             // 1299 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1299}, {Kind: Step, Target: 1301}}},                             // 1300 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                                                          // 1301 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1303, Set: 74}}},                                              // 1302 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1304, Set: 28}}},                                              // 1303 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1305, Set: 39}}},                                              // 1304 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1306, Callee: 349}}},                                            // 1305 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                                                          // 1306 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1308, Callee: 57}}},                                             // 1307 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1309, Set: 28}}},                                              // 1308 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1310, Set: 39}}},                                              // 1309 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1312, Callee: 349}}},                                            // 1310 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1313, Callee: 62}}},                                             // 1311 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1311}, {Kind: Step, Target: 1313}}},                             // 1312 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                                                          // 1313 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1317, Set: 75}}},                                              // 1314 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1316, Set: 76}}},                                              // 1315 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1318, Set: 20}}},                                              // 1316 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1315}, {Kind: Step, Target: 1318}}},                             // 1317 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1321}}},                                                         // 1318 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1320, Set: 77}}},                                              // 1319 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1322, Set: 78}}},                                              // 1320 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1319}, {Kind: Step, Target: 1322}}},                             // 1321 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1326}}},                                                         // 1322 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1326, Set: 79}}},                                              // 1323 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1326, Set: 80}}},                                              // 1324 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1314}, {Kind: Step, Target: 1323}, {Kind: Step, Target: 1324}}}, // 1325 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                                                          // 1326 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1328, Set: 6}}},                                               // 1327 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1329, Set: 81}}},                                              // 1328 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1335, Set: 82}}},                                              // 1329 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1332, Callee: 59}}},                                             // 1330 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1333, Callee: 60}}},                                             // 1331 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1331}, {Kind: Step, Target: 1333}}},                             // 1332 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1336}}},                                                         // 1333 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1336, Callee: 60}}},                                             // 1334 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1330}, {Kind: Step, Target: 1334}}},                             // 1335 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1338}}},                                                         // 1336 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1339, Callee: 61}}},                                             // 1337 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1337}, {Kind: Step, Target: 1339}}},                             // 1338 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                                                          // 1339 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1341, Set: 32}}},                                              // 1340 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1342, Set: 83}}},                                              // 1341 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1343, Set: 20}}},                                              // 1342 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                                                          // 1343 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1345, Set: 32}}},                                              // 1344 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1346, Set: 84}}},                                              // 1345 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1347, Set: 20}}},                                              // 1346 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                                                          // 1347 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1349, Set: 85}}},                                              // 1348 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1350, Set: 86}}},                                              // 1349 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1351, Callee: 158}}},                                            // 1350 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                                                          // 1351 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1353, Set: 87}}},                                              // 1352 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1358, Callee: 63}}},                                             // 1353 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1355, Set: 41}}},                                              // 1354 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1357, Callee: 63}}},                                             // 1355 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1354}}},                                                         // 1356 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1360}}},                                                         // 1357 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1356}, {Kind: Step, Target: 1359}}},                             // 1358 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1362}}},                                                         // 1359 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1358}}},                                                         // 1360 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1363, Set: 41}}},                                              // 1361 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1361}, {Kind: Step, Target: 1363}}},                             // 1362 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                                                          // 1363 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1365, Callee: 348}}},                                            // 1364 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1366, Set: 88}}},                                              // 1365 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1367, Callee: 64}}},                                             // 1366 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                                                          // 1367 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1375, Set: 89}}},                                              // 1368 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1375, Set: 90}}},                                              // 1369 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1375, Set: 91}}},                                              // 1370 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1375, Set: 92}}},                                              // 1371 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1373, Set: 93}}},                                              // 1372 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1375, Callee: 159}}},                                            // 1373 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1368}, {Kind: Step, Target: 1369}, {Kind: Step, Target: 1370}, {Kind: Step, Target: 1371}, {Kind: Step, Target: 1372}}}, // 1374 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1375 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1377, Set: 94}}},                  // 1376 createResource
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1378, Callee: 345}}},                // 1377 createResource
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1378 createResource
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1381, Set: 94}}},                  // 1379 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1382, Callee: 155}}},                // 1380 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1380}, {Kind: Step, Target: 1382}}}, // 1381 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1383}}},                             // 1382 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1384, Callee: 354}}},                // 1383 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1384 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1386, Set: 95}}},                  // 1385 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1387, Set: 94}}},                  // 1386 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1388, Callee: 354}}},                // 1387 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1389, Set: 96}}},                  // 1388 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1390, Set: 20}}},                  // 1389 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1390 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1392, Set: 97}}},                  // 1391 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1393, Set: 94}}},                  // 1392 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1394, Callee: 354}}},                // 1393 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1395, Set: 28}}},                  // 1394 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1405, Callee: 167}}},                // 1395 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1397, Set: 38}}},                  // 1396 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1402, Callee: 69}}},                 // 1397 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1399, Set: 41}}},                  // 1398 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1401, Callee: 69}}},                 // 1399 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1398}}},                             // 1400 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1404}}},                             // 1401 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1400}, {Kind: Step, Target: 1403}}}, // 1402 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1406}}},                             // 1403 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1402}}},                             // 1404 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1396}, {Kind: Step, Target: 1406}}}, // 1405 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1406 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1408, Set: 98}}},                  // 1407 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1425, Callee: 356}}},                // 1408 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1410, Set: 69}}},                  // 1409 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1425, Callee: 353}}},                // 1410 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1412, Set: 99}}},                  // 1411 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1413, Set: 100}}},                 // 1412 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1425, Callee: 358}}},                // 1413 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1415, Set: 101}}},                 // 1414 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1425, Callee: 368}}},                // 1415 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 102}}},                 // 1416 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1418, Set: 103}}},                 // 1417 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1425, Callee: 369}}},                // 1418 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1420, Set: 104}}},                 // 1419 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 105}}},                 // 1420 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1425, Callee: 373}}},                // 1421 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1423, Set: 106}}},                 // 1422 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1425, Callee: 355}}},                // 1423 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1407}, {Kind: Step, Target: 1409}, {Kind: Step, Target: 1411}, {Kind: Step, Target: 1414}, {Kind: Step, Target: 1416}, {Kind: Step, Target: 1419}, {Kind: Step, Target: 1422}}}, // 1424 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                                                          // 1425 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1427, Set: 98}}},                                              // 1426 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1428, Callee: 345}}},                                            // 1427 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1433, Callee: 168}}},                                            // 1428 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1430, Set: 41}}},                                              // 1429 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1432, Callee: 168}}},                                            // 1430 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1429}}},                                                         // 1431 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1435}}},                                                         // 1432 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1431}, {Kind: Step, Target: 1434}}},                             // 1433 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1437}}},                                                         // 1434 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1433}}},                                                         // 1435 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1438, Callee: 71}}},                                             // 1436 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1436}, {Kind: Step, Target: 1438}}},                             // 1437 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                                                          // 1438 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1440, Set: 6}}},                                               // 1439 withTls
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1441, Set: 107}}},                                             // 1440 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1443, Callee: 354}}},                                            // 1441 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1444, Callee: 167}}},                                            // 1442 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1442}, {Kind: Step, Target: 1444}}},                             // 1443 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                                                          // 1444 withTls
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1446, Set: 108}}},                                             // 1445 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1447, Callee: 345}}},                                            // 1446 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1448, Set: 32}}},                                              // 1447 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1449, Callee: 356}}},                                            // 1448 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1450, Set: 62}}},                                              // 1449 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1451, Callee: 76}}},                                             // 1450 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1457, Set: 54}}},                                              // 1451 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1458, Set: 109}}},                                             // 1452 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1455, Set: 110}}},                                             // 1453 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1456, Callee: 75}}},                                             // 1454 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1454}, {Kind: Step, Target: 1456}}},                             // 1455 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1458}}},                                                         // 1456 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1452}, {Kind: Step, Target: 1453}}},                             // 1457 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1460}}},                                                         // 1458 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1461, Callee: 73}}},                                             // 1459 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1459}, {Kind: Step, Target: 1461}}},                             // 1460 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                                                          // 1461 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1478, Set: 10}}},                                              // 1462 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1473, Set: 35}}},                                              // 1463 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1465, Set: 30}}},                                              // 1464 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1470, Callee: 377}}},                                            // 1465 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1467, Set: 41}}},                                              // 1466 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1469, Callee: 377}}},                                            // 1467 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1466}}},                                                         // 1468 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1472}}},                                                         // 1469 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1468}, {Kind: Step, Target: 1471}}},                             // 1470 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1474}}},                                                         // 1471 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1470}}},                                                         // 1472 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1464}, {Kind: Step, Target: 1474}}},                             // 1473 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1479}}},                                                         // 1474 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1476, Set: 106}}},                                             // 1475 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1479, Set: 111}}},                                             // 1476 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1479, Callee: 74}}},                                             // 1477 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1463}, {Kind: Step, Target: 1475}, {Kind: Step, Target: 1477}}}, // 1478 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                                                          // 1479 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1481, Set: 112}}},                                             // 1480 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1482, Set: 78}}},                                              // 1481 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1483, Set: 20}}},                                              // 1482 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1484, Set: 113}}},                                             // 1483 signature
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1485, Callee: 164}}},                                            // 1484 signature
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                                                          // 1485 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1487, Set: 6}}},                                               // 1486 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1488, Set: 99}}},                                              // 1487 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1489, Set: 100}}},                                             // 1488 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1490, Callee: 358}}},                                            // 1489 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                                                          // 1490 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1492, Set: 20}}},                                              // 1491 path
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                                                          // 1492 path
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1494, Set: 99}}},                                              // 1493 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1495, Set: 100}}},                                             // 1494 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1496, Callee: 345}}},                                            // 1495 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1497, Set: 114}}},                                             // 1496 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1499, Callee: 78}}},                                             // 1497 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1500, Callee: 81}}},                                             // 1498 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1498}, {Kind: Step, Target: 1500}}},                             // 1499 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1501}}},                                                         // 1500 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1502, Set: 32}}},                                              // 1501 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1505, Set: 115}}},                                             // 1502 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1504, Set: 116}}},                                             // 1503 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1506, Set: 117}}},                                             // 1504 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1503}, {Kind: Step, Target: 1506}}},                             // 1505 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1508}}},                                                         // 1506 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1509, Callee: 79}}},                                             // 1507 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1507}}},                                                         // 1508 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1510}}},                                                         // 1509 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1508}, {Kind: Step, Target: 1511}}},                             // 1510 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1512}}},                                                         // 1511 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1513, Set: 118}}},                                             // 1512 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1514, Callee: 160}}},                                            // 1513 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                                                          // 1514 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1533, Set: 67}}},                                              // 1515 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1533, Set: 119}}},                                             // 1516 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1533, Set: 120}}},                                             // 1517 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1533, Set: 121}}},                                             // 1518 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1533, Set: 68}}},                                              // 1519 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1533, Set: 122}}},                                             // 1520 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1522, Set: 71}}},                                              // 1521 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1523, Set: 72}}},                                              // 1522 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1524, Callee: 166}}},                                            // 1523 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1525, Callee: 171}}},                                            // 1524 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1526, Set: 123}}},                                             // 1525 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1527, Set: 73}}},                                              // 1526 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 20}}},                                              // 1527 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1529, Set: 124}}},                                             // 1528 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1530, Set: 73}}},                                              // 1529 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1531, Set: 20}}},                                              // 1530 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1533}}},                                                         // 1531 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1515}, {Kind: Step, Target: 1516}, {Kind: Step, Target: 1517}, {Kind: Step, Target: 1518}, {Kind: Step, Target: 1519}, {Kind: Step, Target: 1520}, {Kind: Step, Target: 1521}}}, // 1532 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1533 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1535, Set: 123}}},                 // 1534 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1536, Set: 81}}},                  // 1535 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1551, Callee: 82}}},                 // 1536 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1538, Set: 124}}},                 // 1537 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1539, Set: 81}}},                  // 1538 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1541, Callee: 82}}},                 // 1539 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1542, Callee: 81}}},                 // 1540 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1540}, {Kind: Step, Target: 1542}}}, // 1541 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1544}}},                             // 1542 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1545, Callee: 80}}},                 // 1543 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1543}, {Kind: Step, Target: 1545}}}, // 1544 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1548}}},                             // 1545 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1547, Set: 116}}},                 // 1546 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1549, Set: 117}}},                 // 1547 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1546}, {Kind: Step, Target: 1549}}}, // 1548 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1551}}},                             // 1549 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1534}, {Kind: Step, Target: 1537}}}, // 1550 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1551 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1553, Set: 125}}},                 // 1552 capture
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1554, Set: 20}}},                  // 1553 capture
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1554 capture
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1556, Set: 126}}},                 // 1555 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1557, Set: 81}}},                  // 1556 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1558, Callee: 82}}},                 // 1557 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1558 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1564, Set: 20}}},                  // 1559 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1561, Set: 41}}},                  // 1560 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1563, Set: 20}}},                  // 1561 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1560}}},                             // 1562 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1566}}},                             // 1563 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1562}, {Kind: Step, Target: 1565}}}, // 1564 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1565 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1564}}},                             // 1566 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1568, Set: 127}}},                 // 1567 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1572, Callee: 345}}},                // 1568 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1570, Set: 39}}},                  // 1569 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1573, Callee: 349}}},                // 1570 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1573, Callee: 29}}},                 // 1571 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1569}, {Kind: Step, Target: 1571}}}, // 1572 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1574}}},                             // 1573 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1575, Set: 128}}},                 // 1574 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1577, Callee: 160}}},                // 1575 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1578, Callee: 84}}},                 // 1576 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1576}, {Kind: Step, Target: 1578}}}, // 1577 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1578 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1580, Set: 85}}},                  // 1579 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1581, Set: 129}}},                 // 1580 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1582, Callee: 158}}},                // 1581 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1583, Set: 130}}},                 // 1582 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1584, Set: 131}}},                 // 1583 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1584 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1586, Set: 132}}},                 // 1585 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1590, Callee: 346}}},                // 1586 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1588, Set: 39}}},                  // 1587 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1591, Callee: 349}}},                // 1588 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1591, Callee: 29}}},                 // 1589 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1587}, {Kind: Step, Target: 1589}}}, // 1590 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1593}}},                             // 1591 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1594, Callee: 179}}},                // 1592 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1592}, {Kind: Step, Target: 1594}}}, // 1593 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1597}}},                             // 1594 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1596, Set: 133}}},                 // 1595 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1598, Callee: 158}}},                // 1596 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1595}, {Kind: Step, Target: 1598}}}, // 1597 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1600}}},                             // 1598 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1601, Callee: 86}}},                 // 1599 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1599}, {Kind: Step, Target: 1601}}}, // 1600 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1601 createRelay
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1603, Set: 6}}},                   // 1602 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 134}}},                 // 1603 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1605, Set: 135}}},                 // 1604 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1606, Set: 136}}},                 // 1605 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1607, Set: 137}}},                 // 1606 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1608, Set: 138}}},                 // 1607 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1608 materializedState
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1610, Set: 132}}},                 // 1609 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1611, Callee: 360}}},                // 1610 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1616, Callee: 88}}},                 // 1611 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1613, Set: 41}}},                  // 1612 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1615, Callee: 88}}},                 // 1613 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1612}}},                             // 1614 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1618}}},                             // 1615 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1614}, {Kind: Step, Target: 1617}}}, // 1616 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1617 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1616}}},                             // 1618 alterRelay
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1620, Set: 16}}},                  // 1619 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1621, Set: 133}}},                 // 1620 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1637, Callee: 158}}},                // 1621 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1623, Set: 16}}},                  // 1622 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1624, Set: 39}}},                  // 1623 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1637, Callee: 349}}},                // 1624 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1626, Set: 16}}},                  // 1625 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1637, Callee: 179}}},                // 1626 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1628, Set: 16}}},                  // 1627 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1629, Set: 134}}},                 // 1628 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1630, Set: 135}}},                 // 1629 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1631, Set: 136}}},                 // 1630 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1632, Set: 137}}},                 // 1631 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1637, Set: 138}}},                 // 1632 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1634, Set: 52}}},                  // 1633 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1635, Set: 134}}},                 // 1634 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1637, Set: 135}}},                 // 1635 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1619}, {Kind: Step, Target: 1622}, {Kind: Step, Target: 1625}, {Kind: Step, Target: 1627}, {Kind: Step, Target: 1633}}}, // 1636 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1637 relayOperation
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1639, Set: 106}}},                 // 1638 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1640, Callee: 345}}},                // 1639 createClient
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1641, Set: 54}}},                  // 1640 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1643, Callee: 90}}},                 // 1641 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1644, Callee: 91}}},                 // 1642 createClient
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1642}, {Kind: Step, Target: 1644}}}, // 1643 createClient
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1645}}},                             // 1644 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 171}}},                // 1645 createClient
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1646 createClient
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 139}}},                 // 1647 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 140}}},                 // 1648 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 141}}},                 // 1649 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 109}}},                 // 1650 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 142}}},                 // 1651 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 143}}},                 // 1652 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 144}}},                 // 1653 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 145}}},                 // 1654 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 146}}},                 // 1655 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 147}}},                 // 1656 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 148}}},                 // 1657 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 149}}},                 // 1658 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 150}}},                 // 1659 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 151}}},                 // 1660 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 152}}},                 // 1661 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 153}}},                 // 1662 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 154}}},                 // 1663 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 155}}},                 // 1664 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 156}}},                 // 1665 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 74}}},                  // 1666 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1669, Set: 110}}},                 // 1667 clientType
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1670, Callee: 75}}},                 // 1668 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1668}, {Kind: Step, Target: 1670}}}, // 1669 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1672}}},                             // 1670 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1647}, {Kind: Step, Target: 1648}, {Kind: Step, Target: 1649}, {Kind: Step, Target: 1650}, {Kind: Step, Target: 1651}, {Kind: Step, Target: 1652}, {Kind: Step, Target: 1653}, {Kind: Step, Target: 1654}, {Kind: Step, Target: 1655}, {Kind: Step, Target: 1656}, {Kind: Step, Target: 1657}, {Kind: Step, Target: 1658}, {Kind: Step, Target: 1659}, {Kind: Step, Target: 1660}, {Kind: Step, Target: 1661}, {Kind: Step, Target: 1662}, {Kind: Step, Target: 1663}, {Kind: Step, Target: 1664}, {Kind: Step, Target: 1665}, {Kind: Step, Target: 1666}, {Kind: Step, Target: 1667}}}, // 1671 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1672 clientType
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 157}}},                 // 1673 mount
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1676, Callee: 354}}},                // 1674 mount
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1677, Callee: 167}}},                // 1675 mount
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1675}, {Kind: Step, Target: 1677}}}, // 1676 mount
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1677 mount
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1679, Set: 9}}},                   // 1678 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1680, Callee: 345}}},                // 1679 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 30}}},                  // 1680 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1682, Callee: 93}}},                 // 1681 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1683, Set: 28}}},                  // 1682 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1684, Callee: 94}}},                 // 1683 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1687, Callee: 10}}},                 // 1684 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1686, Set: 158}}},                 // 1685 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1688, Callee: 158}}},                // 1686 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1685}, {Kind: Step, Target: 1688}}}, // 1687 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1688 createPlacement
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1694, Callee: 375}}},                // 1689 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1691, Set: 41}}},                  // 1690 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1693, Callee: 375}}},                // 1691 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1690}}},                             // 1692 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1696}}},                             // 1693 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1692}, {Kind: Step, Target: 1695}}}, // 1694 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1695 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1694}}},                             // 1696 nodeMembers
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1702, Callee: 375}}},                // 1697 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 41}}},                  // 1698 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1701, Callee: 375}}},                // 1699 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1698}}},                             // 1700 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1704}}},                             // 1701 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1700}, {Kind: Step, Target: 1703}}}, // 1702 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1703 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1702}}},                             // 1704 nodeTargets
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1706, Set: 9}}},                   // 1705 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1707, Callee: 372}}},                // 1706 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1712, Callee: 96}}},                 // 1707 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1709, Set: 41}}},                  // 1708 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1711, Callee: 96}}},                 // 1709 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1708}}},                             // 1710 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1714}}},                             // 1711 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1710}, {Kind: Step, Target: 1713}}}, // 1712 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1713 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1712}}},                             // 1714 alterPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1716, Set: 16}}},                  // 1715 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1717, Set: 159}}},                 // 1716 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1733, Callee: 10}}},                 // 1717 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1719, Set: 16}}},                  // 1718 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1720, Set: 158}}},                 // 1719 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1733, Callee: 158}}},                // 1720 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1722, Set: 52}}},                  // 1721 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1733, Set: 158}}},                 // 1722 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1724, Set: 16}}},                  // 1723 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1725, Set: 30}}},                  // 1724 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1726, Callee: 93}}},                 // 1725 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1727, Set: 28}}},                  // 1726 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1728, Callee: 94}}},                 // 1727 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1733}}},                             // 1728 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1730, Set: 53}}},                  // 1729 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1731, Set: 28}}},                  // 1730 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1733, Callee: 345}}},                // 1731 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1715}, {Kind: Step, Target: 1718}, {Kind: Step, Target: 1721}, {Kind: Step, Target: 1723}, {Kind: Step, Target: 1729}}}, // 1732 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                               // 1733 placementOperation
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1735, Set: 104}}},                  // 1734 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1736, Set: 105}}},                  // 1735 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1737, Callee: 345}}},                 // 1736 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1738, Set: 160}}},                  // 1737 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1739, Callee: 348}}},                 // 1738 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1740, Set: 30}}},                   // 1739 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1741, Callee: 166}}},                 // 1740 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1742, Set: 62}}},                   // 1741 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1743, Set: 20}}},                   // 1742 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1744, Callee: 261}}},                 // 1743 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                               // 1744 createHashMap
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1746, Set: 161}}},                  // 1745 lookup
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1747, Callee: 373}}},                 // 1746 lookup
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1748, Set: 160}}},                  // 1747 lookup
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1749, Callee: 165}}},                 // 1748 lookup
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                               // 1749 lookup
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1751, Set: 162}}},                  // 1750 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1752, Callee: 345}}},                 // 1751 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1753, Set: 163}}},                  // 1752 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1754, Set: 40}}},                   // 1753 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1759, Callee: 100}}},                 // 1754 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1756, Set: 41}}},                   // 1755 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1758, Callee: 100}}},                 // 1756 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1755}}},                              // 1757 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1761}}},                              // 1758 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1757}, {Kind: Step, Target: 1760}}},  // 1759 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1762}}},                              // 1760 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1759}}},                              // 1761 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1763, Set: 42}}},                   // 1762 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1764, Set: 164}}},                  // 1763 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1766, Callee: 32}}},                  // 1764 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1767, Set: 43}}},                   // 1765 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1765}, {Kind: Step, Target: 1767}}},  // 1766 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1769}}},                              // 1767 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1770, Set: 165}}},                  // 1768 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1768}, {Kind: Step, Target: 1770}}},  // 1769 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1771}}},                              // 1770 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1772, Set: 88}}},                   // 1771 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1773, Callee: 134}}},                 // 1772 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1801}}},                              // 1773 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1775, Set: 162}}},                  // 1774 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1776, Callee: 345}}},                 // 1775 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1777, Set: 6}}},                    // 1776 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1778, Set: 166}}},                  // 1777 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 163}}},                  // 1778 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1780, Set: 40}}},                   // 1779 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1785, Callee: 100}}},                 // 1780 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1782, Set: 41}}},                   // 1781 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1784, Callee: 100}}},                 // 1782 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1781}}},                              // 1783 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1787}}},                              // 1784 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1783}, {Kind: Step, Target: 1786}}},  // 1785 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1788}}},                              // 1786 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1785}}},                              // 1787 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1789, Set: 42}}},                   // 1788 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1790, Set: 164}}},                  // 1789 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1792, Callee: 32}}},                  // 1790 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1793, Set: 43}}},                   // 1791 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1791}, {Kind: Step, Target: 1793}}},  // 1792 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1795}}},                              // 1793 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1796, Set: 165}}},                  // 1794 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1794}, {Kind: Step, Target: 1796}}},  // 1795 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1797}}},                              // 1796 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1798, Set: 167}}},                  // 1797 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 20}}},                   // 1798 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1801}}},                              // 1799 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1750}, {Kind: Step, Target: 1774}}},  // 1800 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                               // 1801 createUdf
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1803, Callee: 345}}},                // 1802 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1805, Callee: 32}}},                 // 1803 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 43}}},                  // 1804 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1804}, {Kind: Step, Target: 1806}}}, // 1805 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1806 udfArgument
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1808, Set: 168}}},                 // 1807 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1809, Callee: 345}}},                // 1808 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1810, Set: 28}}},                  // 1809 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1812, Callee: 360}}},                // 1810 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1813, Set: 169}}},                 // 1811 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1811}, {Kind: Step, Target: 1813}}}, // 1812 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1815}}},                             // 1813 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1816, Callee: 102}}},                // 1814 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1814}, {Kind: Step, Target: 1816}}}, // 1815 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1818}}},                             // 1816 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1819, Callee: 178}}},                // 1817 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1817}, {Kind: Step, Target: 1819}}}, // 1818 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1819 createSubscription
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1821, Set: 170}}},                 // 1820 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1822, Set: 171}}},                 // 1821 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1823, Set: 22}}},                  // 1822 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1824, Set: 23}}},                  // 1823 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1824 sampleRate
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1826, Set: 172}}},                 // 1825 deleteSubscription
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1827, Set: 168}}},                 // 1826 deleteSubscription
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1828, Callee: 379}}},                // 1827 deleteSubscription
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1828 deleteSubscription
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1831, Set: 52}}},                  // 1829 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1832, Callee: 155}}},                // 1830 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1830}, {Kind: Step, Target: 1832}}}, // 1831 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1839}}},                             // 1832 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1840, Callee: 118}}},                // 1833 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1840, Callee: 105}}},                // 1834 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1840, Callee: 20}}},                 // 1835 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1840, Callee: 26}}},                 // 1836 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1840, Callee: 19}}},                 // 1837 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1840, Callee: 66}}},                 // 1838 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1833}, {Kind: Step, Target: 1834}, {Kind: Step, Target: 1835}, {Kind: Step, Target: 1836}, {Kind: Step, Target: 1837}, {Kind: Step, Target: 1838}}}, // 1839 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1840 dropStatement
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1843, Set: 39}}},                  // 1841 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1844, Callee: 155}}},                // 1842 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1842}, {Kind: Step, Target: 1844}}}, // 1843 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1845}}},                             // 1844 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 349}}},                // 1845 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1847, Set: 57}}},                  // 1846 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1848, Set: 67}}},                  // 1847 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1850, Set: 39}}},                  // 1848 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1851, Callee: 155}}},                // 1849 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1849}, {Kind: Step, Target: 1851}}}, // 1850 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1852}}},                             // 1851 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 350}}},                // 1852 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1854, Set: 57}}},                  // 1853 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1855, Set: 68}}},                  // 1854 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1857, Set: 39}}},                  // 1855 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1858, Callee: 155}}},                // 1856 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1856}, {Kind: Step, Target: 1858}}}, // 1857 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1859}}},                             // 1858 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 351}}},                // 1859 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1861, Set: 57}}},                  // 1860 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1862, Set: 59}}},                  // 1861 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1864, Set: 39}}},                  // 1862 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1865, Callee: 155}}},                // 1863 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1863}, {Kind: Step, Target: 1865}}}, // 1864 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1866}}},                             // 1865 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 352}}},                // 1866 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1869, Set: 69}}},                  // 1867 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1870, Callee: 155}}},                // 1868 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1868}, {Kind: Step, Target: 1870}}}, // 1869 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1871}}},                             // 1870 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 353}}},                // 1871 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1874, Set: 106}}},                 // 1872 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1875, Callee: 155}}},                // 1873 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1873}, {Kind: Step, Target: 1875}}}, // 1874 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1876}}},                             // 1875 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 355}}},                // 1876 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1879, Set: 98}}},                  // 1877 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1880, Callee: 155}}},                // 1878 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1878}, {Kind: Step, Target: 1880}}}, // 1879 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1881}}},                             // 1880 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 356}}},                // 1881 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1884, Set: 108}}},                 // 1882 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1885, Callee: 155}}},                // 1883 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1883}, {Kind: Step, Target: 1885}}}, // 1884 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1886}}},                             // 1885 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 357}}},                // 1886 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1889, Set: 127}}},                 // 1887 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1890, Callee: 155}}},                // 1888 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1888}, {Kind: Step, Target: 1890}}}, // 1889 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1891}}},                             // 1890 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 359}}},                // 1891 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1894, Set: 132}}},                 // 1892 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1895, Callee: 155}}},                // 1893 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1893}, {Kind: Step, Target: 1895}}}, // 1894 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1896}}},                             // 1895 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 360}}},                // 1896 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1899, Callee: 295}}},                // 1897 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1897}, {Kind: Step, Target: 1899}}}, // 1898 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1900}}},                             // 1899 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1902, Set: 173}}},                 // 1900 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1903, Callee: 155}}},                // 1901 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1901}, {Kind: Step, Target: 1903}}}, // 1902 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1904}}},                             // 1903 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 361}}},                // 1904 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1907, Set: 174}}},                 // 1905 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 155}}},                // 1906 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1906}, {Kind: Step, Target: 1908}}}, // 1907 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1909}}},                             // 1908 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 363}}},                // 1909 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1912, Set: 175}}},                 // 1910 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1913, Callee: 155}}},                // 1911 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1911}, {Kind: Step, Target: 1913}}}, // 1912 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1914}}},                             // 1913 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 364}}},                // 1914 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1916, Set: 176}}},                 // 1915 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1918, Set: 103}}},                 // 1916 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1919, Callee: 155}}},                // 1917 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1917}, {Kind: Step, Target: 1919}}}, // 1918 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1920}}},                             // 1919 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 366}}},                // 1920 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1923, Set: 177}}},                 // 1921 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1924, Callee: 155}}},                // 1922 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1922}, {Kind: Step, Target: 1924}}}, // 1923 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1925}}},                             // 1924 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 371}}},                // 1925 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1927, Set: 99}}},                  // 1926 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1929, Set: 100}}},                 // 1927 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1930, Callee: 155}}},                // 1928 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1928}, {Kind: Step, Target: 1930}}}, // 1929 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1931}}},                             // 1930 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 358}}},                // 1931 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1934, Set: 178}}},                 // 1932 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1935, Callee: 155}}},                // 1933 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1933}, {Kind: Step, Target: 1935}}}, // 1934 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1936}}},                             // 1935 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 362}}},                // 1936 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1939, Set: 179}}},                 // 1937 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1940, Callee: 155}}},                // 1938 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1938}, {Kind: Step, Target: 1940}}}, // 1939 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1941}}},                             // 1940 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 365}}},                // 1941 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1944, Set: 180}}},                 // 1942 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1945, Callee: 155}}},                // 1943 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1943}, {Kind: Step, Target: 1945}}}, // 1944 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1946}}},                             // 1945 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 367}}},                // 1946 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1949, Set: 101}}},                 // 1947 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1950, Callee: 155}}},                // 1948 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1948}, {Kind: Step, Target: 1950}}}, // 1949 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1951}}},                             // 1950 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 368}}},                // 1951 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1953, Set: 102}}},                 // 1952 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1955, Set: 103}}},                 // 1953 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1956, Callee: 155}}},                // 1954 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1954}, {Kind: Step, Target: 1956}}}, // 1955 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1957}}},                             // 1956 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 369}}},                // 1957 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1960, Set: 181}}},                 // 1958 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1961, Callee: 155}}},                // 1959 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1959}, {Kind: Step, Target: 1961}}}, // 1960 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1962}}},                             // 1961 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 370}}},                // 1962 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1965, Set: 9}}},                   // 1963 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 155}}},                // 1964 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1964}, {Kind: Step, Target: 1966}}}, // 1965 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1967}}},                             // 1966 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 372}}},                // 1967 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1969, Set: 104}}},                 // 1968 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1971, Set: 105}}},                 // 1969 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1972, Callee: 155}}},                // 1970 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1970}, {Kind: Step, Target: 1972}}}, // 1971 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1973}}},                             // 1972 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 373}}},                // 1973 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1976, Set: 162}}},                 // 1974 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1977, Callee: 155}}},                // 1975 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1975}, {Kind: Step, Target: 1977}}}, // 1976 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1978}}},                             // 1977 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 374}}},                // 1978 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1841}, {Kind: Step, Target: 1846}, {Kind: Step, Target: 1853}, {Kind: Step, Target: 1860}, {Kind: Step, Target: 1867}, {Kind: Step, Target: 1872}, {Kind: Step, Target: 1877}, {Kind: Step, Target: 1882}, {Kind: Step, Target: 1887}, {Kind: Step, Target: 1892}, {Kind: Step, Target: 1898}, {Kind: Step, Target: 1905}, {Kind: Step, Target: 1910}, {Kind: Step, Target: 1915}, {Kind: Step, Target: 1921}, {Kind: Step, Target: 1926}, {Kind: Step, Target: 1932}, {Kind: Step, Target: 1937}, {Kind: Step, Target: 1942}, {Kind: Step, Target: 1947}, {Kind: Step, Target: 1952}, {Kind: Step, Target: 1958}, {Kind: Step, Target: 1963}, {Kind: Step, Target: 1968}, {Kind: Step, Target: 1974}}}, // 1979 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},               // 1980 droppedModel
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1999, Set: 182}}},  // 1981 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1983, Set: 1}}},    // 1982 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2000, Callee: 108}}}, // 1983 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2000, Callee: 107}}}, // 1984 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2000, Set: 183}}},  // 1985 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1987, Set: 33}}},   // 1986 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2000, Set: 184}}},  // 1987 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2000, Set: 185}}},  // 1988 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2000, Set: 186}}},  // 1989 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2000, Set: 187}}},  // 1990 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2000, Set: 188}}},  // 1991 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2000, Set: 189}}},  // 1992 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2000, Callee: 24}}},  // 1993 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1995, Set: 132}}},  // 1994 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 360}}}, // 1995 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1997, Set: 134}}},  // 1996 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1998, Set: 135}}},  // 1997 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2000}}},              // 1998 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1982}, {Kind: Step, Target: 1984}, {Kind: Step, Target: 1985}, {Kind: Step, Target: 1986}, {Kind: Step, Target: 1988}, {Kind: Step, Target: 1989}, {Kind: Step, Target: 1990}, {Kind: Step, Target: 1991}, {Kind: Step, Target: 1992}, {Kind: Step, Target: 1993}, {Kind: Step, Target: 1994}}}, // 1999 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 2000 showStatement
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2002, Set: 1}}},                   // 2001 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2004, Set: 4}}},                   // 2002 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 2005, Callee: 376}}},                // 2003 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2003}, {Kind: Step, Target: 2005}}}, // 2004 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 2005 showCreateDomain
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2007, Set: 39}}},                  // 2006 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 349}}},                // 2007 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2009, Set: 57}}},                  // 2008 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2010, Set: 67}}},                  // 2009 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2011, Set: 39}}},                  // 2010 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 350}}},                // 2011 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2013, Set: 57}}},                  // 2012 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2014, Set: 68}}},                  // 2013 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2015, Set: 39}}},                  // 2014 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 351}}},                // 2015 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2017, Set: 57}}},                  // 2016 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2018, Set: 59}}},                  // 2017 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2019, Set: 39}}},                  // 2018 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 352}}},                // 2019 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2021, Set: 69}}},                  // 2020 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 353}}},                // 2021 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2023, Set: 106}}},                 // 2022 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 355}}},                // 2023 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2025, Set: 98}}},                  // 2024 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 356}}},                // 2025 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2027, Set: 108}}},                 // 2026 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 357}}},                // 2027 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2029, Set: 127}}},                 // 2028 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 359}}},                // 2029 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2031, Set: 132}}},                 // 2030 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 360}}},                // 2031 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 295}}},                // 2032 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2032}, {Kind: Step, Target: 2034}}}, // 2033 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2035}}},                             // 2034 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2036, Set: 173}}},                 // 2035 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 361}}},                // 2036 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2038, Set: 174}}},                 // 2037 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 363}}},                // 2038 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2040, Set: 175}}},                 // 2039 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 364}}},                // 2040 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2042, Set: 176}}},                 // 2041 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2043, Set: 103}}},                 // 2042 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 366}}},                // 2043 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2045, Set: 177}}},                 // 2044 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 371}}},                // 2045 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2047, Set: 99}}},                  // 2046 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2048, Set: 100}}},                 // 2047 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 358}}},                // 2048 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2050, Set: 178}}},                 // 2049 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 362}}},                // 2050 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2052, Set: 179}}},                 // 2051 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 365}}},                // 2052 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2054, Set: 180}}},                 // 2053 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 367}}},                // 2054 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2056, Set: 101}}},                 // 2055 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 368}}},                // 2056 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2058, Set: 102}}},                 // 2057 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2059, Set: 103}}},                 // 2058 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 369}}},                // 2059 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2061, Set: 181}}},                 // 2060 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 370}}},                // 2061 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2063, Set: 9}}},                   // 2062 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 372}}},                // 2063 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2065, Set: 104}}},                 // 2064 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2066, Set: 105}}},                 // 2065 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 373}}},                // 2066 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2068, Set: 162}}},                 // 2067 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 374}}},                // 2068 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2006}, {Kind: Step, Target: 2008}, {Kind: Step, Target: 2012}, {Kind: Step, Target: 2016}, {Kind: Step, Target: 2020}, {Kind: Step, Target: 2022}, {Kind: Step, Target: 2024}, {Kind: Step, Target: 2026}, {Kind: Step, Target: 2028}, {Kind: Step, Target: 2030}, {Kind: Step, Target: 2033}, {Kind: Step, Target: 2037}, {Kind: Step, Target: 2039}, {Kind: Step, Target: 2041}, {Kind: Step, Target: 2044}, {Kind: Step, Target: 2046}, {Kind: Step, Target: 2049}, {Kind: Step, Target: 2051}, {Kind: Step, Target: 2053}, {Kind: Step, Target: 2055}, {Kind: Step, Target: 2057}, {Kind: Step, Target: 2060}, {Kind: Step, Target: 2062}, {Kind: Step, Target: 2064}, {Kind: Step, Target: 2067}}}, // 2069 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 2070 modelRef
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2100, Set: 190}}},                 // 2071 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2101, Set: 4}}},                   // 2072 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2074, Set: 132}}},                 // 2073 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2076, Callee: 360}}},                // 2074 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2077, Callee: 111}}},                // 2075 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2075}, {Kind: Step, Target: 2077}}}, // 2076 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2101}}},                             // 2077 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 110}}},                // 2078 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2080, Set: 102}}},                 // 2079 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2081, Set: 103}}},                 // 2080 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2083, Callee: 369}}},                // 2081 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2084, Callee: 114}}},                // 2082 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2082}, {Kind: Step, Target: 2084}}}, // 2083 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2101}}},                             // 2084 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2086, Set: 94}}},                  // 2085 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2089, Callee: 354}}},                // 2086 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2088, Set: 96}}},                  // 2087 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2090, Callee: 158}}},                // 2088 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2087}, {Kind: Step, Target: 2090}}}, // 2089 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2101}}},                             // 2090 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 113}}},                // 2091 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2093, Set: 191}}},                 // 2092 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 121}}},                // 2093 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 119}}},                // 2094 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2096, Set: 192}}},                 // 2095 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2098, Set: 20}}},                  // 2096 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2099, Callee: 114}}},                // 2097 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2097}, {Kind: Step, Target: 2099}}}, // 2098 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2101}}},                             // 2099 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2072}, {Kind: Step, Target: 2073}, {Kind: Step, Target: 2078}, {Kind: Step, Target: 2079}, {Kind: Step, Target: 2085}, {Kind: Step, Target: 2091}, {Kind: Step, Target: 2092}, {Kind: Step, Target: 2094}, {Kind: Step, Target: 2095}}}, // 2100 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2101 describeStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2104, Callee: 295}}},                // 2102 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2102}, {Kind: Step, Target: 2104}}}, // 2103 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2105}}},                             // 2104 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2106, Set: 173}}},                 // 2105 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 361}}},                // 2106 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2108, Set: 178}}},                 // 2107 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 362}}},                // 2108 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2110, Set: 108}}},                 // 2109 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 357}}},                // 2110 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2112, Set: 174}}},                 // 2111 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 363}}},                // 2112 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2114, Set: 175}}},                 // 2113 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 364}}},                // 2114 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2116, Set: 179}}},                 // 2115 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 365}}},                // 2116 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2118, Set: 180}}},                 // 2117 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 367}}},                // 2118 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2120, Set: 177}}},                 // 2119 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 371}}},                // 2120 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2122, Set: 176}}},                 // 2121 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2123, Set: 103}}},                 // 2122 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 366}}},                // 2123 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2125, Set: 104}}},                 // 2124 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2126, Set: 105}}},                 // 2125 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 373}}},                // 2126 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2128, Set: 9}}},                   // 2127 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 372}}},                // 2128 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2130, Set: 162}}},                 // 2129 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 374}}},                // 2130 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2103}, {Kind: Step, Target: 2107}, {Kind: Step, Target: 2109}, {Kind: Step, Target: 2111}, {Kind: Step, Target: 2113}, {Kind: Step, Target: 2115}, {Kind: Step, Target: 2117}, {Kind: Step, Target: 2119}, {Kind: Step, Target: 2121}, {Kind: Step, Target: 2124}, {Kind: Step, Target: 2127}, {Kind: Step, Target: 2129}}}, // 2131 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2132 describedModel
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2134, Set: 193}}},                 // 2133 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2143, Set: 40}}},                  // 2134 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2140, Callee: 112}}},                // 2135 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2137, Set: 41}}},                  // 2136 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 112}}},                // 2137 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2136}}},                             // 2138 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2142}}},                             // 2139 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2138}, {Kind: Step, Target: 2141}}}, // 2140 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2144}}},                             // 2141 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2140}}},                             // 2142 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2135}, {Kind: Step, Target: 2144}}}, // 2143 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2145}}},                             // 2144 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2146, Set: 42}}},                  // 2145 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2146 branchBindings
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2148, Callee: 348}}},                // 2147 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2149, Set: 194}}},                 // 2148 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2150, Callee: 165}}},                // 2149 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2150 branchBinding
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2153, Set: 195}}},                 // 2151 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 20}}},                  // 2152 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2152}, {Kind: Step, Target: 2154}}}, // 2153 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2157}}},                             // 2154 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2156, Set: 196}}},                 // 2155 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2158, Callee: 158}}},                // 2156 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2155}, {Kind: Step, Target: 2158}}}, // 2157 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2160}}},                             // 2158 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2161, Callee: 114}}},                // 2159 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2159}, {Kind: Step, Target: 2161}}}, // 2160 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2161 describeTransaction
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2163, Set: 114}}},                 // 2162 formatSelector
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2164, Set: 197}}},                 // 2163 formatSelector
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2164 formatSelector
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2166, Set: 198}}},                 // 2165 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2167, Set: 199}}},                 // 2166 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2168, Callee: 380}}},                // 2167 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2168 cordonNode
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2170, Set: 200}}},                 // 2169 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2171, Set: 199}}},                 // 2170 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2172, Callee: 380}}},                // 2171 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2172 uncordonNode
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2174, Set: 201}}},                 // 2173 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2175, Set: 199}}},                 // 2174 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2176, Callee: 380}}},                // 2175 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2176 drainNode
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2179, Set: 199}}},                 // 2177 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2180, Callee: 155}}},                // 2178 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2178}, {Kind: Step, Target: 2180}}}, // 2179 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2181}}},                             // 2180 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2182, Callee: 380}}},                // 2181 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2182 dropNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2186, Set: 202}}},                 // 2183 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2185, Set: 4}}},                   // 2184 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2187, Callee: 376}}},                // 2185 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2184}, {Kind: Step, Target: 2187}}}, // 2186 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                              // 2187 rebalance
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2189, Set: 203}}},                 // 2188 relocate
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2190, Callee: 121}}},                // 2189 relocate
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                              // 2190 relocate
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2198, Callee: 122}}},                // 2191 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2193, Set: 30}}},                  // 2192 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2194, Callee: 122}}},                // 2193 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2195, Set: 28}}},                  // 2194 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2196, Callee: 122}}},                // 2195 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2198}}},                             // 2196 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2191}, {Kind: Step, Target: 2192}}}, // 2197 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2199}}},                             // 2198 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2200, Set: 204}}},                 // 2199 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2201, Set: 199}}},                 // 2200 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2202, Callee: 380}}},                // 2201 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2212, Callee: 123}}},                // 2202 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2205, Set: 41}}},                  // 2203 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2203}, {Kind: Step, Target: 2205}}}, // 2204 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2206}}},                             // 2205 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2207, Set: 38}}},                  // 2206 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2208, Callee: 124}}},                // 2207 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2209, Callee: 123}}},                // 2208 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2211}}},                             // 2209 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2204}}},                             // 2210 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2214}}},                             // 2211 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2210}, {Kind: Step, Target: 2213}}}, // 2212 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                              // 2213 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2212}}},                             // 2214 relocation
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2220, Callee: 124}}},                // 2215 members
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2217, Set: 41}}},                  // 2216 members
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 124}}},                // 2217 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2216}}},                             // 2218 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2222}}},                             // 2219 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2218}, {Kind: Step, Target: 2221}}}, // 2220 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                              // 2221 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2220}}},                             // 2222 members
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2224, Set: 205}}},                 // 2223 preferences
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2225, Set: 206}}},                 // 2224 preferences
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2225 preferences
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2227, Set: 173}}},                 // 2226 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2256, Callee: 361}}},                // 2227 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2229, Set: 178}}},                 // 2228 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2256, Callee: 362}}},                // 2229 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2231, Set: 181}}},                 // 2230 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2256, Callee: 370}}},                // 2231 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2233, Set: 174}}},                 // 2232 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2256, Callee: 363}}},                // 2233 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2235, Set: 175}}},                 // 2234 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2256, Callee: 364}}},                // 2235 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2237, Set: 180}}},                 // 2236 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2256, Callee: 367}}},                // 2237 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2239, Set: 179}}},                 // 2238 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2256, Callee: 365}}},                // 2239 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2241, Set: 176}}},                 // 2240 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2242, Set: 103}}},                 // 2241 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2256, Callee: 366}}},                // 2242 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2244, Set: 101}}},                 // 2243 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2256, Callee: 368}}},                // 2244 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2246, Set: 102}}},                 // 2245 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2247, Set: 103}}},                 // 2246 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2256, Callee: 369}}},                // 2247 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2249, Set: 177}}},                 // 2248 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2256, Callee: 371}}},                // 2249 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2251, Set: 104}}},                 // 2250 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2252, Set: 105}}},                 // 2251 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2256, Callee: 373}}},                // 2252 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2254, Set: 132}}},                 // 2253 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2256, Callee: 360}}},                // 2254 member
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2226}, {Kind: Step, Target: 2228}, {Kind: Step, Target: 2230}, {Kind: Step, Target: 2232}, {Kind: Step, Target: 2234}, {Kind: Step, Target: 2236}, {Kind: Step, Target: 2238}, {Kind: Step, Target: 2240}, {Kind: Step, Target: 2243}, {Kind: Step, Target: 2245}, {Kind: Step, Target: 2248}, {Kind: Step, Target: 2250}, {Kind: Step, Target: 2253}}}, // 2255 member
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                                                                                      // 2256 member
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2258, Set: 207}}},                                                                         // 2257 useDomain
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2259, Callee: 376}}},                                                                        // 2258 useDomain
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                                                                                      // 2259 useDomain
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2261, Set: 208}}},                                                                         // 2260 listDomains
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2262, Set: 209}}},                                                                         // 2261 listDomains
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                                                                                      // 2262 listDomains
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2264, Set: 210}}},                                                                         // 2263 begin
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                                                                                      // 2264 begin
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2266, Set: 211}}},                                                                         // 2265 commit
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                                                      // 2266 commit
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2268, Set: 212}}},                                                                         // 2267 revert
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                                                      // 2268 revert
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2270, Set: 213}}},                                                                         // 2269 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2271, Set: 195}}},                                                                         // 2270 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2272, Set: 20}}},                                                                          // 2271 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                                                      // 2272 attachTransaction
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2279, Set: 192}}},                                                                         // 2273 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2280, Set: 33}}},                                                                          // 2274 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2277, Set: 4}}},                                                                           // 2275 backup
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2278, Callee: 376}}},                                                                        // 2276 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2276}, {Kind: Step, Target: 2278}}},                                                         // 2277 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2280}}},                                                                                     // 2278 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2274}, {Kind: Step, Target: 2275}}},                                                         // 2279 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2281}}},                                                                                     // 2280 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2282, Set: 28}}},                                                                          // 2281 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2285, Set: 20}}},                                                                          // 2282 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2284, Set: 77}}},                                                                          // 2283 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2286, Set: 214}}},                                                                         // 2284 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2283}, {Kind: Step, Target: 2286}}},                                                         // 2285 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2293}}},                                                                                     // 2286 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2288, Set: 77}}},                                                                          // 2287 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2294, Set: 135}}},                                                                         // 2288 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2290, Set: 77}}},                                                                          // 2289 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2294, Set: 215}}},                                                                         // 2290 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2292, Set: 118}}},                                                                         // 2291 backup
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2294, Callee: 160}}},                                                                        // 2292 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2287}, {Kind: Step, Target: 2289}, {Kind: Step, Target: 2291}, {Kind: Step, Target: 2294}}}, // 2293 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                                                      // 2294 backup
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2296, Set: 216}}},                                                                         // 2295 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2297, Set: 33}}},                                                                          // 2296 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2298, Set: 30}}},                                                                          // 2297 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2300, Set: 20}}},                                                                          // 2298 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2301, Set: 217}}},                                                                         // 2299 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2299}, {Kind: Step, Target: 2301}}},                                                         // 2300 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2306}}},                                                                                     // 2301 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2303, Set: 32}}},                                                                          // 2302 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2304, Set: 218}}},                                                                         // 2303 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2305, Set: 25}}},                                                                          // 2304 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2307, Set: 219}}},                                                                         // 2305 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2302}, {Kind: Step, Target: 2307}}},                                                         // 2306 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2308}}},                                                                                     // 2307 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2324, Callee: 133}}},                                                                        // 2308 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2310, Set: 216}}},                                                                         // 2309 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2311, Set: 4}}},                                                                           // 2310 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2314, Callee: 345}}},                                                                        // 2311 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2313, Set: 88}}},                                                                          // 2312 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2315, Callee: 345}}},                                                                        // 2313 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2312}, {Kind: Step, Target: 2315}}},                                                         // 2314 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2316}}},                                                                                     // 2315 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2317, Set: 30}}},                                                                          // 2316 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2319, Set: 20}}},                                                                          // 2317 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2320, Set: 217}}},                                                                         // 2318 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2318}, {Kind: Step, Target: 2320}}},                                                         // 2319 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2321}}},                                                                                     // 2320 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2322, Callee: 133}}},                                                                        // 2321 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2324}}},                                                                                     // 2322 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2295}, {Kind: Step, Target: 2309}}},                                                         // 2323 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                                                      // 2324 restore
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2326, Set: 220}}},                                                                         // 2325 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2328, Set: 221}}},                                                                         // 2326 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2325}, {Kind: Step, Target: 2328}}},                                                         // 2327 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2334}}},                                                                                     // 2328 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2330, Set: 77}}},                                                                          // 2329 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2335, Set: 135}}},                                                                         // 2330 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2332, Set: 77}}},                                                                          // 2331 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2333, Set: 222}}},                                                                         // 2332 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2335, Set: 223}}},                                                                         // 2333 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2329}, {Kind: Step, Target: 2331}, {Kind: Step, Target: 2335}}},                             // 2334 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                                                      // 2335 restoreOptions
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2337}}},                                                                                     // 2336 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2338, Callee: 135}}},                                                                        // 2337 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2349}}},                                                                                     // 2338 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2340}}},                                                                                     // 2339 expr
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2341, Set: 224}}},                                                                         // 2340 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2348, Callee: 134, Tight: true}}},                                                           // 2341 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2343}}},                                                                                     // 2342 expr
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2344, Set: 225}}},                                                                         // 2343 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2348, Callee: 134, Tight: true}}},                                                           // 2344 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2346}}},                                                                                     // 2345 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2348, Callee: 136}}},                                                                        // 2346 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2339}, {Kind: Step, Target: 2342}, {Kind: Step, Target: 2345}}},                             // 2347 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2351}}},                                                                                     // 2348 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2347}, {Kind: Step, Target: 2350}}},                                                         // 2349 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                                                      // 2350 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2349}}},                                                                                     // 2351 expr
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2353}}},                                                                                     // 2352 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2357, Callee: 137}}},                                                                        // 2353 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2355, Set: 226}}},                                                                         // 2354 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2357, Callee: 135, Tight: true}}},                                                           // 2355 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2352}, {Kind: Step, Target: 2354}}},                                                         // 2356 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2369}}},                                                                                     // 2357 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2359}}},                                                                                     // 2358 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2360, Set: 227}}},                                                                         // 2359 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2368, Callee: 135, Tight: true}}},                                                           // 2360 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2362}}},                                                                                     // 2361 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2363, Set: 228}}},                                                                         // 2362 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2368, Callee: 135, Tight: true}}},                                                           // 2363 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2365}}},                                                                                     // 2364 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2366, Set: 88}}},                                                                          // 2365 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2368, Callee: 153}}},                                                                        // 2366 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2358}, {Kind: Step, Target: 2361}, {Kind: Step, Target: 2364}}},                             // 2367 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2371}}},                                                                                     // 2368 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2367}, {Kind: Step, Target: 2370}}},                                                         // 2369 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                                                      // 2370 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2369}}},                                                                                     // 2371 term
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2373, Set: 229}}},                                                                         // 2372 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2425, Callee: 135}}},                                                                        // 2373 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2376, Set: 230}}},                                                                         // 2374 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2377, Set: 231}}},                                                                         // 2375 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2375}, {Kind: Step, Target: 2377}}},                                                         // 2376 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2378}}},                                                                                     // 2377 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2379, Set: 232}}},                                                                         // 2378 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2380, Set: 30}}},                                                                          // 2379 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2425, Callee: 135}}},                                                                        // 2380 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2383, Set: 231}}},                                                                         // 2381 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2381}, {Kind: Step, Target: 2383}}},                                                         // 2382 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2384}}},                                                                                     // 2383 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2385, Set: 233}}},                                                                         // 2384 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2425, Callee: 135}}},                                                                        // 2385 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2388, Set: 231}}},                                                                         // 2386 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2386}, {Kind: Step, Target: 2388}}},                                                         // 2387 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2389}}},                                                                                     // 2388 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2390, Set: 234}}},                                                                         // 2389 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2391, Callee: 135}}},                                                                        // 2390 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2392, Set: 224}}},                                                                         // 2391 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2393, Callee: 135}}},                                                                        // 2392 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2425}}},                                                                                     // 2393 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2396, Set: 230}}},                                                                         // 2394 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2397, Set: 231}}},                                                                         // 2395 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2395}, {Kind: Step, Target: 2397}}},                                                         // 2396 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2398}}},                                                                                     // 2397 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2401, Set: 235}}},                                                                         // 2398 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2400, Set: 88}}},                                                                          // 2399 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2402, Callee: 153}}},                                                                        // 2400 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2399}, {Kind: Step, Target: 2402}}},                                                         // 2401 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2425}}},                                                                                     // 2402 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2405, Set: 231}}},                                                                         // 2403 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2403}, {Kind: Step, Target: 2405}}},                                                         // 2404 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2406}}},                                                                                     // 2405 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2407, Set: 37}}},                                                                          // 2406 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2408, Set: 40}}},                                                                          // 2407 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2413, Callee: 134}}},                                                                        // 2408 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2410, Set: 41}}},                                                                          // 2409 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2412, Callee: 134}}},                                                                        // 2410 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2409}}},                                                                                     // 2411 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2415}}},                                                                                     // 2412 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2411}, {Kind: Step, Target: 2414}}},                                                         // 2413 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2417}}},                                                                                     // 2414 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2413}}},                                                                                     // 2415 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2418, Set: 41}}},                                                                          // 2416 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2416}, {Kind: Step, Target: 2418}}},                                                         // 2417 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2419}}},                                                                                     // 2418 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2422, Set: 42}}},                                                                          // 2419 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2421, Set: 88}}},                                                                          // 2420 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2423, Callee: 153}}},                                                                        // 2421 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2420}, {Kind: Step, Target: 2423}}},                                                         // 2422 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2425}}},                                                                                     // 2423 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2372}, {Kind: Step, Target: 2374}, {Kind: Step, Target: 2382}, {Kind: Step, Target: 2387}, {Kind: Step, Target: 2394}, {Kind: Step, Target: 2404}}}, // 2424 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},               // 2425 comparison
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2438, Callee: 138}}}, // 2426 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2438, Callee: 139}}}, // 2427 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2438, Callee: 140}}}, // 2428 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2438, Callee: 144}}}, // 2429 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2438, Callee: 145}}}, // 2430 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2438, Callee: 146}}}, // 2431 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2438, Callee: 149}}}, // 2432 primary
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2434, Set: 40}}},   // 2433 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2435, Callee: 134}}}, // 2434 primary
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2436, Set: 42}}},   // 2435 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2438}}},              // 2436 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2426}, {Kind: Step, Target: 2427}, {Kind: Step, Target: 2428}, {Kind: Step, Target: 2429}, {Kind: Step, Target: 2430}, {Kind: Step, Target: 2431}, {Kind: Step, Target: 2432}, {Kind: Step, Target: 2433}}}, // 2437 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                          // 2438 primary
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2440, Set: 236}}},                                             // 2439 literal
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                          // 2440 literal
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2442, Set: 162}}},                                             // 2441 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2443, Set: 237}}},                                             // 2442 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2444, Callee: 343}}},                                            // 2443 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2445, Set: 40}}},                                              // 2444 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2446, Callee: 143}}},                                            // 2445 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2447, Set: 42}}},                                              // 2446 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                          // 2447 udfCall
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2449, Callee: 142}}},                                            // 2448 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2458, Set: 40}}},                                              // 2449 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2459, Set: 238}}},                                             // 2450 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2454, Callee: 143}}},                                            // 2451 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2453, Set: 88}}},                                              // 2452 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2455, Callee: 141}}},                                            // 2453 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2452}, {Kind: Step, Target: 2455}}},                             // 2454 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2459}}},                                                         // 2455 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2457, Set: 232}}},                                             // 2456 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2459, Callee: 134}}},                                            // 2457 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2450}, {Kind: Step, Target: 2451}, {Kind: Step, Target: 2456}}}, // 2458 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2460}}},                                                         // 2459 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2461, Set: 42}}},                                              // 2460 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                          // 2461 call
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2480, Set: 67}}},                                              // 2462 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2464, Set: 45}}},                                              // 2463 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2465, Set: 46}}},                                              // 2464 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2468, Callee: 32}}},                                             // 2465 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2467, Set: 41}}},                                              // 2466 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2469, Callee: 34}}},                                             // 2467 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2466}}},                                                         // 2468 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2470}}},                                                         // 2469 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2468}, {Kind: Step, Target: 2471}}},                             // 2470 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2472}}},                                                         // 2471 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2473, Set: 47}}},                                              // 2472 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2480}}},                                                         // 2473 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2475, Set: 48}}},                                              // 2474 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2476, Set: 46}}},                                              // 2475 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2477, Callee: 32}}},                                             // 2476 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2478, Set: 47}}},                                              // 2477 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2480}}},                                                         // 2478 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2462}, {Kind: Step, Target: 2463}, {Kind: Step, Target: 2474}}}, // 2479 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2480 nestedType
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2482, Callee: 343}}},                                            // 2481 functionName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2482 functionName
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2488, Callee: 134}}},                                            // 2483 arguments
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2485, Set: 41}}},                                              // 2484 arguments
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2487, Callee: 134}}},                                            // 2485 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2484}}},                                                         // 2486 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2490}}},                                                         // 2487 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2486}, {Kind: Step, Target: 2489}}},                             // 2488 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2492}}},                                                         // 2489 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2488}}},                                                         // 2490 arguments
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2493, Set: 41}}},                                              // 2491 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2491}, {Kind: Step, Target: 2493}}},                             // 2492 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2495}}},                                                         // 2493 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2483}, {Kind: Step, Target: 2495}}},                             // 2494 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2495 arguments
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2497, Set: 239}}},                                             // 2496 array
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2502, Callee: 134}}},                                            // 2497 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2499, Set: 41}}},                                              // 2498 array
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2501, Callee: 134}}},                                            // 2499 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2498}}},                                                         // 2500 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2504}}},                                                         // 2501 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2500}, {Kind: Step, Target: 2503}}},                             // 2502 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2506}}},                                                         // 2503 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2502}}},                                                         // 2504 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2507, Set: 41}}},                                              // 2505 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2505}, {Kind: Step, Target: 2507}}},                             // 2506 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2508}}},                                                         // 2507 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2509, Set: 240}}},                                             // 2508 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2509 array
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2511, Set: 241}}},                                             // 2510 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2512, Callee: 134}}},                                            // 2511 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2513, Set: 242}}},                                             // 2512 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2514, Callee: 134}}},                                            // 2513 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2515, Set: 243}}},                                             // 2514 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2516, Callee: 134}}},                                            // 2515 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2517, Set: 244}}},                                             // 2516 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2517 ifExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2520, Set: 245}}},                                             // 2518 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2521, Callee: 147}}},                                            // 2519 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2519}, {Kind: Step, Target: 2521}}},                             // 2520 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2523}}},                                                         // 2521 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2524, Callee: 148}}},                                            // 2522 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2522}}},                                                         // 2523 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2525}}},                                                         // 2524 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2523}, {Kind: Step, Target: 2526}}},                             // 2525 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2529}}},                                                         // 2526 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2528, Set: 243}}},                                             // 2527 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2530, Callee: 134}}},                                            // 2528 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2527}, {Kind: Step, Target: 2530}}},                             // 2529 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2531}}},                                                         // 2530 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2532, Set: 244}}},                                             // 2531 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2532 caseExpr
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2534, Callee: 134}}},                                            // 2533 caseOperand
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2534 caseOperand
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2536, Set: 246}}},                                             // 2535 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2537, Callee: 134}}},                                            // 2536 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2538, Set: 242}}},                                             // 2537 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2539, Callee: 134}}},                                            // 2538 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2539 whenArm
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2547, Callee: 151}}},                                            // 2540 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2542, Callee: 152}}},                                            // 2541 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2543, Set: 247}}},                                             // 2542 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2544, Callee: 151}}},                                            // 2543 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2547}}},                                                         // 2544 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2547, Callee: 150}}},                                            // 2545 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2540}, {Kind: Step, Target: 2541}, {Kind: Step, Target: 2545}}}, // 2546 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2547 fieldRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2549, Set: 248}}},                                             // 2548 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2550, Set: 247}}},                                             // 2549 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2551, Callee: 343}}},                                            // 2550 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2552, Set: 247}}},                                             // 2551 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2553, Callee: 151}}},                                            // 2552 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2553 stateRef
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2555, Callee: 343}}},                                            // 2554 fieldName
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2555 fieldName
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2557, Set: 249}}},                                             // 2556 scope
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2557 scope
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2559, Set: 250}}},                                             // 2558 castType
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2559 castType
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2561, Set: 241}}},                                             // 2560 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2562, Set: 231}}},                                             // 2561 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2563, Set: 251}}},                                             // 2562 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2563 ifNotExists
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2565, Set: 241}}},                                             // 2564 ifExists
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2566, Set: 251}}},                                             // 2565 ifExists
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2566 ifExists
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2568, Set: 225}}},                                             // 2567 orReplace
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2569, Set: 252}}},                                             // 2568 orReplace
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2569 orReplace
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2571, Set: 253}}},                                             // 2570 attachment
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2571 attachment
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2573, Set: 23}}},                                              // 2572 count
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2573 count
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2575, Set: 23}}},                                              // 2574 unsigned
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2575 unsigned
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2577, Set: 23}}},                                              // 2576 duration
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2578, Callee: 161}}},                                            // 2577 duration
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2578 duration
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2580, Set: 254}}},                                             // 2579 durationUnit
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2580 durationUnit
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2582, Set: 23}}},                                              // 2581 byteSize
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2583, Callee: 163}}},                                            // 2582 byteSize
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2583 byteSize
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2585, Set: 255}}},                                             // 2584 byteUnit
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2585 byteUnit
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2589, Callee: 340}}},                                            // 2586 externalName
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2589, Set: 20}}},                                              // 2587 externalName
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2586}, {Kind: Step, Target: 2587}}},                             // 2588 externalName
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2589 externalName
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2591, Set: 256}}},                                             // 2590 literalValue
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2591 literalValue
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2593, Set: 94}}},                                              // 2592 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2595, Callee: 354}}},                                            // 2593 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2596, Callee: 167}}},                                            // 2594 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2594}, {Kind: Step, Target: 2596}}},                             // 2595 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2596 resourceBinding
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2600, Set: 96}}},                                              // 2597 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2601, Callee: 159}}},                                            // 2598 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2601, Set: 257}}},                                             // 2599 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2598}, {Kind: Step, Target: 2599}}},                             // 2600 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2601 versionSelector
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2607, Callee: 169}}},                                            // 2602 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2604, Set: 247}}},                                             // 2603 hostName
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2606, Callee: 169}}},                                            // 2604 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2603}}},                                                         // 2605 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2609}}},                                                         // 2606 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2605}, {Kind: Step, Target: 2608}}},                             // 2607 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2613}}},                                                         // 2608 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2607}}},                                                         // 2609 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2613, Set: 20}}},                                              // 2610 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2613, Set: 238}}},                                             // 2611 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2602}, {Kind: Step, Target: 2610}, {Kind: Step, Target: 2611}}}, // 2612 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2613 hostName
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2619, Callee: 170}}},                                            // 2614 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2616, Set: 258}}},                                             // 2615 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2618, Callee: 170}}},                                            // 2616 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2615}}},                                                         // 2617 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2621}}},                                                         // 2618 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2617}, {Kind: Step, Target: 2620}}},                             // 2619 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2620 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2619}}},                                                         // 2621 hostLabel
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2632, Callee: 340}}},                                            // 2622 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2625, Set: 23}}},                                              // 2623 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2623}}},                                                         // 2624 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2626}}},                                                         // 2625 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2624}, {Kind: Step, Target: 2627}}},                             // 2626 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2629}}},                                                         // 2627 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2630, Callee: 340}}},                                            // 2628 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2628}, {Kind: Step, Target: 2630}}},                             // 2629 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2632}}},                                                         // 2630 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2622}, {Kind: Step, Target: 2624}}},                             // 2631 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2632 hostAtom
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2634, Set: 259}}},                                             // 2633 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2646, Set: 260}}},                                             // 2634 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2640, Callee: 172}}},                                            // 2635 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2637, Set: 41}}},                                              // 2636 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2639, Callee: 172}}},                                            // 2637 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2636}}},                                                         // 2638 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2642}}},                                                         // 2639 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2638}, {Kind: Step, Target: 2641}}},                             // 2640 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2644}}},                                                         // 2641 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2640}}},                                                         // 2642 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2645, Set: 41}}},                                              // 2643 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2643}, {Kind: Step, Target: 2645}}},                             // 2644 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2647}}},                                                         // 2645 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2635}, {Kind: Step, Target: 2647}}},                             // 2646 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2648}}},                                                         // 2647 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2649, Set: 261}}},                                             // 2648 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2649 configBlock
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2651, Set: 20}}},                                              // 2650 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2652, Set: 194}}},                                             // 2651 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2653, Callee: 173}}},                                            // 2652 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2653 configEntry
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2658, Set: 20}}},                                              // 2654 configValue
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2658, Set: 23}}},                                              // 2655 configValue
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2658, Callee: 340}}},                                            // 2656 configValue
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2654}, {Kind: Step, Target: 2655}, {Kind: Step, Target: 2656}}}, // 2657 configValue
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2658 configValue
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2664, Callee: 175}}},                                            // 2659 inputs
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2661, Set: 41}}},                                              // 2660 inputs
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2663, Callee: 175}}},                                            // 2661 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2660}}},                                                         // 2662 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2666}}},                                                         // 2663 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2662}, {Kind: Step, Target: 2665}}},                             // 2664 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2668}}},                                                         // 2665 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2664}}},                                                         // 2666 inputs
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2669, Callee: 176}}},                                            // 2667 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2667}, {Kind: Step, Target: 2669}}},                             // 2668 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2669 inputs
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2672, Callee: 360}}},                                            // 2670 input
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2673, Callee: 178}}},                                            // 2671 input
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2671}, {Kind: Step, Target: 2673}}},                             // 2672 input
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2673 input
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2675, Set: 262}}},                                             // 2674 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2676, Set: 38}}},                                              // 2675 collect
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2681, Callee: 160}}},                                            // 2676 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2678, Set: 85}}},                                              // 2677 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2679, Set: 170}}},                                             // 2678 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2680, Set: 263}}},                                             // 2679 collect
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2682, Callee: 162}}},                                            // 2680 collect
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2677}, {Kind: Step, Target: 2682}}},                             // 2681 collect
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2682 collect
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2684, Set: 264}}},                                             // 2683 filter
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2685, Callee: 178}}},                                            // 2684 filter
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2685 filter
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2687, Set: 193}}},                                             // 2686 whereClause
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2688, Callee: 134}}},                                            // 2687 whereClause
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2688 whereClause
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2690, Set: 265}}},                                             // 2689 branching
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2691, Set: 137}}},                                             // 2690 branching
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2694, Callee: 359}}},                                            // 2691 branching
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2694, Set: 266}}},                                             // 2692 branching
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2689}, {Kind: Step, Target: 2692}}},                             // 2693 branching
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2694 branching
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2696, Set: 72}}},                                              // 2695 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2697, Set: 134}}},                                             // 2696 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2698, Set: 135}}},                                             // 2697 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2699, Callee: 360}}},                                            // 2698 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2700, Callee: 181}}},                                            // 2699 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2700 stateDependency
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2702, Set: 267}}},                                             // 2701 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2719, Set: 268}}},                                             // 2702 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2704, Set: 269}}},                                             // 2703 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2705, Set: 260}}},                                             // 2704 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2710, Callee: 182}}},                                            // 2705 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2707, Set: 41}}},                                              // 2706 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2709, Callee: 182}}},                                            // 2707 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2706}}},                                                         // 2708 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2712}}},                                                         // 2709 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2708}, {Kind: Step, Target: 2711}}},                             // 2710 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2714}}},                                                         // 2711 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2710}}},                                                         // 2712 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2715, Set: 41}}},                                              // 2713 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2713}, {Kind: Step, Target: 2715}}},                             // 2714 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2716}}},                                                         // 2715 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2717, Set: 261}}},                                             // 2716 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2719}}},                                                         // 2717 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2701}, {Kind: Step, Target: 2703}}},                             // 2718 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2719 statePolicy
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2723, Callee: 343}}},                                            // 2720 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2723, Set: 20}}},                                              // 2721 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2720}, {Kind: Step, Target: 2721}}},                             // 2722 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2724}}},                                                         // 2723 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2725, Set: 194}}},                                             // 2724 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2726, Callee: 134}}},                                            // 2725 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2726 defaultSet
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2729, Callee: 184}}},                                            // 2727 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2727}, {Kind: Step, Target: 2729}}},                             // 2728 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2731}}},                                                         // 2729 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2732, Callee: 186}}},                                            // 2730 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2730}, {Kind: Step, Target: 2732}}},                             // 2731 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2734}}},                                                         // 2732 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2735, Callee: 178}}},                                            // 2733 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2733}, {Kind: Step, Target: 2735}}},                             // 2734 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2737}}},                                                         // 2735 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2738, Callee: 189}}},                                            // 2736 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2736}, {Kind: Step, Target: 2738}}},                             // 2737 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2738 construction
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2760, Set: 270}}},                                             // 2739 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2750, Set: 271}}},                                             // 2740 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2742, Set: 272}}},                                             // 2741 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2747, Callee: 343}}},                                            // 2742 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2744, Set: 41}}},                                              // 2743 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2746, Callee: 343}}},                                            // 2744 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2743}}},                                                         // 2745 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2749}}},                                                         // 2746 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2745}, {Kind: Step, Target: 2748}}},                             // 2747 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2751}}},                                                         // 2748 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2747}}},                                                         // 2749 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2741}, {Kind: Step, Target: 2751}}},                             // 2750 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2761}}},                                                         // 2751 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2757, Callee: 185}}},                                            // 2752 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2754, Set: 41}}},                                              // 2753 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2756, Callee: 185}}},                                            // 2754 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2753}}},                                                         // 2755 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2759}}},                                                         // 2756 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2755}, {Kind: Step, Target: 2758}}},                             // 2757 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2761}}},                                                         // 2758 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2757}}},                                                         // 2759 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2740}, {Kind: Step, Target: 2752}}},                             // 2760 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2761 inherit
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2765, Callee: 343}}},                                            // 2762 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2764, Set: 273}}},                                             // 2763 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2766, Set: 44}}},                                              // 2764 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2763}, {Kind: Step, Target: 2766}}},                             // 2765 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2766 inheritItem
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2768, Set: 16}}},                                              // 2767 setClause
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2773, Callee: 187}}},                                            // 2768 setClause
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2770, Set: 41}}},                                              // 2769 setClause
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2772, Callee: 187}}},                                            // 2770 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2769}}},                                                         // 2771 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2775}}},                                                         // 2772 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2771}, {Kind: Step, Target: 2774}}},                             // 2773 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2774 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2773}}},                                                         // 2775 setClause
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2777, Callee: 188}}},                                            // 2776 assignment
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2778, Set: 194}}},                                             // 2777 assignment
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2779, Callee: 134}}},                                            // 2778 assignment
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2779 assignment
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2785, Callee: 343}}},                                            // 2780 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2782, Set: 274}}},                                             // 2781 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2783, Set: 247}}},                                             // 2782 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2785, Callee: 343}}},                                            // 2783 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2780}, {Kind: Step, Target: 2781}}},                             // 2784 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2785 setTarget
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2787, Set: 275}}},                                             // 2786 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2792, Callee: 190}}},                                            // 2787 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2789, Set: 41}}},                                              // 2788 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2791, Callee: 190}}},                                            // 2789 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2788}}},                                                         // 2790 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2794}}},                                                         // 2791 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2790}, {Kind: Step, Target: 2793}}},                             // 2792 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2793 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2792}}},                                                         // 2794 invokeClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2796, Callee: 142}}},                                            // 2795 invocation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2797, Set: 40}}},                                              // 2796 invocation
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2798, Callee: 143}}},                                            // 2797 invocation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2799, Set: 42}}},                                              // 2798 invocation
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2799 invocation
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2809, Set: 276}}},                                             // 2800 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2802, Set: 277}}},                                             // 2801 flush
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2803, Callee: 160}}},                                            // 2802 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2804, Set: 85}}},                                              // 2803 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2805, Set: 170}}},                                             // 2804 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2806, Set: 263}}},                                             // 2805 flush
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2807, Callee: 162}}},                                            // 2806 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2810}}},                                                         // 2807 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2810, Set: 278}}},                                             // 2808 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2801}, {Kind: Step, Target: 2808}}},                             // 2809 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2810 flush
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2812, Set: 279}}},                                             // 2811 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2813, Set: 159}}},                                             // 2812 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2814, Set: 280}}},                                             // 2813 retry
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2815, Callee: 160}}},                                            // 2814 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2816, Set: 85}}},                                              // 2815 retry
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2817, Callee: 160}}},                                            // 2816 retry
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2817 retry
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2819, Set: 281}}},                                             // 2818 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2820, Set: 118}}},                                             // 2819 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2821, Callee: 160}}},                                            // 2820 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2821 ackTimeout
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2825, Set: 282}}},                                             // 2822 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2825, Callee: 195}}},                                            // 2823 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2822}, {Kind: Step, Target: 2823}}},                             // 2824 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2825 ackWindow
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2829, Set: 283}}},                                             // 2826 parallel
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2828, Set: 85}}},                                              // 2827 parallel
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2830, Callee: 158}}},                                            // 2828 parallel
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2827}, {Kind: Step, Target: 2830}}},                             // 2829 parallel
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2830 parallel
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2832, Set: 32}}},                                              // 2831 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2833, Set: 73}}},                                              // 2832 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2848, Set: 284}}},                                             // 2833 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2849, Set: 285}}},                                             // 2834 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2849, Set: 286}}},                                             // 2835 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2837, Set: 123}}},                                             // 2836 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2838, Set: 28}}},                                              // 2837 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2839, Callee: 360}}},                                            // 2838 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2840, Set: 16}}},                                              // 2839 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2845, Callee: 197}}},                                            // 2840 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2842, Set: 41}}},                                              // 2841 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2844, Callee: 197}}},                                            // 2842 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2841}}},                                                         // 2843 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2847}}},                                                         // 2844 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2843}, {Kind: Step, Target: 2846}}},                             // 2845 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2849}}},                                                         // 2846 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2845}}},                                                         // 2847 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2834}, {Kind: Step, Target: 2835}, {Kind: Step, Target: 2836}}}, // 2848 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2849 messageError
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2851, Callee: 343}}},                                            // 2850 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2852, Set: 194}}},                                             // 2851 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2853, Callee: 134}}},                                            // 2852 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2853 errorSet
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2855, Set: 32}}},                                              // 2854 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2856, Set: 287}}},                                             // 2855 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2857, Set: 284}}},                                             // 2856 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2858, Set: 288}}},                                             // 2857 generalError
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2858 generalError
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2860, Set: 28}}},                                              // 2859 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2863, Callee: 360}}},                                            // 2860 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2863, Callee: 200}}},                                            // 2861 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2859}, {Kind: Step, Target: 2861}}},                             // 2862 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2864}}},                                                         // 2863 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2866, Callee: 183}}},                                            // 2864 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2867, Callee: 191}}},                                            // 2865 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2865}, {Kind: Step, Target: 2867}}},                             // 2866 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2869}}},                                                         // 2867 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2870, Callee: 196}}},                                            // 2868 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2868}, {Kind: Step, Target: 2870}}},                             // 2869 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2870 route
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2872, Set: 289}}},                                             // 2871 into
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2874, Callee: 346}}},                                            // 2872 into
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2875, Set: 134}}},                                             // 2873 into
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2873}, {Kind: Step, Target: 2875}}},                             // 2874 into
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2875 into
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2877, Set: 28}}},                                              // 2876 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2880, Callee: 360}}},                                            // 2877 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2880, Callee: 200}}},                                            // 2878 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2876}, {Kind: Step, Target: 2878}}},                             // 2879 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2881}}},                                                         // 2880 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2883, Callee: 183}}},                                            // 2881 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2884, Callee: 202}}},                                            // 2882 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2882}, {Kind: Step, Target: 2884}}},                             // 2883 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2886}}},                                                         // 2884 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2887, Callee: 191}}},                                            // 2885 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2885}, {Kind: Step, Target: 2887}}},                             // 2886 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2889}}},                                                         // 2887 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2890, Callee: 196}}},                                            // 2888 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2888}, {Kind: Step, Target: 2890}}},                             // 2889 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2890 entryRoute
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2892, Set: 265}}},                                             // 2891 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2893, Set: 137}}},                                             // 2892 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2903, Callee: 359}}},                                            // 2893 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2895, Set: 16}}},                                              // 2894 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2900, Callee: 203}}},                                            // 2895 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2897, Set: 41}}},                                              // 2896 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2899, Callee: 203}}},                                            // 2897 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2896}}},                                                         // 2898 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2902}}},                                                         // 2899 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2898}, {Kind: Step, Target: 2901}}},                             // 2900 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2904}}},                                                         // 2901 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2900}}},                                                         // 2902 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2894}, {Kind: Step, Target: 2904}}},                             // 2903 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2907}}},                                                         // 2904 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2907, Set: 266}}},                                             // 2905 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2891}, {Kind: Step, Target: 2905}}},                             // 2906 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2907 entryBranch
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2913, Callee: 343}}},                                            // 2908 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2910, Set: 127}}},                                             // 2909 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2911, Set: 247}}},                                             // 2910 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2913, Callee: 343}}},                                            // 2911 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2908}, {Kind: Step, Target: 2909}}},                             // 2912 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2914}}},                                                         // 2913 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2915, Set: 194}}},                                             // 2914 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2916, Callee: 134}}},                                            // 2915 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2916 branchSet
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2918, Set: 28}}},                                              // 2917 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2921, Callee: 360}}},                                            // 2918 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2921, Callee: 200}}},                                            // 2919 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2917}, {Kind: Step, Target: 2919}}},                             // 2920 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2922}}},                                                         // 2921 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2924, Callee: 186}}},                                            // 2922 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2925, Callee: 178}}},                                            // 2923 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2923}, {Kind: Step, Target: 2925}}},                             // 2924 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2927}}},                                                         // 2925 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2928, Callee: 191}}},                                            // 2926 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2926}, {Kind: Step, Target: 2928}}},                             // 2927 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2930}}},                                                         // 2928 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2931, Callee: 196}}},                                            // 2929 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2929}, {Kind: Step, Target: 2931}}},                             // 2930 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2931 setRoute
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2933, Set: 28}}},                                              // 2932 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2936, Callee: 360}}},                                            // 2933 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2936, Callee: 200}}},                                            // 2934 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2932}, {Kind: Step, Target: 2934}}},                             // 2935 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2937}}},                                                         // 2936 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2939, Callee: 186}}},                                            // 2937 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2940, Callee: 178}}},                                            // 2938 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2938}, {Kind: Step, Target: 2940}}},                             // 2939 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2942}}},                                                         // 2940 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 238}}},                                            // 2941 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2941}, {Kind: Step, Target: 2943}}},                             // 2942 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2945}}},                                                         // 2943 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2946, Callee: 196}}},                                            // 2944 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2944}, {Kind: Step, Target: 2946}}},                             // 2945 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 2946 windowRoute
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2948, Set: 28}}},                                              // 2947 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2950, Callee: 360}}},                                            // 2948 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2951, Callee: 186}}},                                            // 2949 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2949}, {Kind: Step, Target: 2951}}},                             // 2950 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2953}}},                                                         // 2951 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2954, Callee: 178}}},                                            // 2952 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2952}, {Kind: Step, Target: 2954}}},                             // 2953 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2956}}},                                                         // 2954 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2957, Callee: 196}}},                                            // 2955 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2955}, {Kind: Step, Target: 2957}}},                             // 2956 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2957 wasmRoute
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2959, Set: 28}}},                                              // 2958 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2960, Callee: 360}}},                                            // 2959 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2962, Callee: 183}}},                                            // 2960 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2963, Callee: 191}}},                                            // 2961 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2961}, {Kind: Step, Target: 2963}}},                             // 2962 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2965}}},                                                         // 2963 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2966, Callee: 196}}},                                            // 2964 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2964}, {Kind: Step, Target: 2966}}},                             // 2965 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 2966 addedRoute
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2968, Set: 28}}},                                              // 2967 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 360}}},                                            // 2968 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2971, Callee: 183}}},                                            // 2969 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2972, Callee: 202}}},                                            // 2970 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2970}, {Kind: Step, Target: 2972}}},                             // 2971 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2974}}},                                                         // 2972 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2975, Callee: 191}}},                                            // 2973 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2973}, {Kind: Step, Target: 2975}}},                             // 2974 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2977}}},                                                         // 2975 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2978, Callee: 196}}},                                            // 2976 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2976}, {Kind: Step, Target: 2978}}},                             // 2977 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 2978 addedEntryRoute
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2980, Set: 28}}},                                              // 2979 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2981, Callee: 360}}},                                            // 2980 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2983, Callee: 186}}},                                            // 2981 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2984, Callee: 178}}},                                            // 2982 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2982}, {Kind: Step, Target: 2984}}},                             // 2983 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2986}}},                                                         // 2984 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2987, Callee: 191}}},                                            // 2985 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2985}, {Kind: Step, Target: 2987}}},                             // 2986 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2989}}},                                                         // 2987 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2990, Callee: 196}}},                                            // 2988 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2988}, {Kind: Step, Target: 2990}}},                             // 2989 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 2990 addedSetRoute
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2992, Set: 178}}},                                             // 2991 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2993, Callee: 345}}},                                            // 2992 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2994, Set: 30}}},                                              // 2993 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2996, Callee: 174}}},                                            // 2994 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2997, Callee: 177}}},                                            // 2995 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2995}, {Kind: Step, Target: 2997}}},                             // 2996 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3001}}},                                                         // 2997 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3000, Callee: 180}}},                                            // 2998 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2998}}},                                                         // 2999 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3003}}},                                                         // 3000 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2999}, {Kind: Step, Target: 3002}}},                             // 3001 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3005}}},                                                         // 3002 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3001}}},                                                         // 3003 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3006, Callee: 201}}},                                            // 3004 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3004}}},                                                         // 3005 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3007}}},                                                         // 3006 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3005}, {Kind: Step, Target: 3008}}},                             // 3007 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 3008 createReingestor
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3010, Set: 178}}},                                             // 3009 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3011, Callee: 362}}},                                            // 3010 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3016, Callee: 212}}},                                            // 3011 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3013, Set: 41}}},                                              // 3012 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3015, Callee: 212}}},                                            // 3013 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3012}}},                                                         // 3014 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3018}}},                                                         // 3015 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3014}, {Kind: Step, Target: 3017}}},                             // 3016 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 3017 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3016}}},                                                         // 3018 alterReingestor
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3024, Callee: 213}}},                                            // 3019 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3021, Set: 290}}},                                             // 3020 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3022, Set: 291}}},                                             // 3021 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3024, Callee: 208}}},                                            // 3022 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3019}, {Kind: Step, Target: 3020}}},                             // 3023 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 3024 reingestorOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3054, Callee: 214}}},                                            // 3025 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3027, Set: 16}}},                                              // 3026 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3028, Set: 264}}},                                             // 3027 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3054, Callee: 178}}},                                            // 3028 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3030, Set: 52}}},                                              // 3029 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3031, Set: 264}}},                                             // 3030 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3054, Set: 193}}},                                             // 3031 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3033, Set: 50}}},                                              // 3032 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3034, Set: 134}}},                                             // 3033 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3035, Set: 135}}},                                             // 3034 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3036, Callee: 360}}},                                            // 3035 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3037, Callee: 181}}},                                            // 3036 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3054}}},                                                         // 3037 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3039, Set: 52}}},                                              // 3038 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3040, Set: 134}}},                                             // 3039 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3041, Set: 135}}},                                             // 3040 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3054, Callee: 360}}},                                            // 3041 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3043, Set: 2}}},                                               // 3042 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3044, Set: 134}}},                                             // 3043 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3045, Set: 135}}},                                             // 3044 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3046, Callee: 360}}},                                            // 3045 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3047, Set: 16}}},                                              // 3046 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3048, Callee: 181}}},                                            // 3047 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3054}}},                                                         // 3048 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3050, Set: 52}}},                                              // 3049 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3051, Set: 291}}},                                             // 3050 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3052, Set: 28}}},                                              // 3051 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3054, Callee: 360}}},                                            // 3052 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3025}, {Kind: Step, Target: 3026}, {Kind: Step, Target: 3029}, {Kind: Step, Target: 3032}, {Kind: Step, Target: 3038}, {Kind: Step, Target: 3042}, {Kind: Step, Target: 3049}}}, // 3053 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                              // 3054 nodeOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3056, Set: 50}}},                  // 3055 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3057, Set: 30}}},                  // 3056 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3059, Callee: 360}}},                // 3057 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3060, Callee: 178}}},                // 3058 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3058}, {Kind: Step, Target: 3060}}}, // 3059 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3080}}},                             // 3060 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3062, Set: 52}}},                  // 3061 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3063, Set: 30}}},                  // 3062 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3080, Callee: 360}}},                // 3063 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3065, Set: 2}}},                   // 3064 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3066, Set: 30}}},                  // 3065 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3071, Callee: 360}}},                // 3066 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3068, Set: 16}}},                  // 3067 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3072, Callee: 178}}},                // 3068 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3070, Set: 52}}},                  // 3069 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3072, Set: 193}}},                 // 3070 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3067}, {Kind: Step, Target: 3069}}}, // 3071 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3080}}},                             // 3072 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3074, Set: 16}}},                  // 3073 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3080, Callee: 176}}},                // 3074 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3076, Set: 52}}},                  // 3075 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3080, Set: 262}}},                 // 3076 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3078, Set: 16}}},                  // 3077 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3080, Callee: 157}}},                // 3078 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3055}, {Kind: Step, Target: 3061}, {Kind: Step, Target: 3064}, {Kind: Step, Target: 3073}, {Kind: Step, Target: 3075}, {Kind: Step, Target: 3077}}}, // 3079 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3080 inputOperation
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3082, Set: 174}}},                                             // 3081 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3083, Callee: 345}}},                                            // 3082 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3084, Set: 30}}},                                              // 3083 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3086, Callee: 174}}},                                            // 3084 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3087, Callee: 177}}},                                            // 3085 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3085}, {Kind: Step, Target: 3087}}},                             // 3086 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3089}}},                                                         // 3087 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3090, Callee: 216}}},                                            // 3088 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3088}, {Kind: Step, Target: 3090}}},                             // 3089 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3092}}},                                                         // 3090 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3093, Callee: 179}}},                                            // 3091 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3091}, {Kind: Step, Target: 3093}}},                             // 3092 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3097}}},                                                         // 3093 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3096, Callee: 180}}},                                            // 3094 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3094}}},                                                         // 3095 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3099}}},                                                         // 3096 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3095}, {Kind: Step, Target: 3098}}},                             // 3097 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3101}}},                                                         // 3098 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3097}}},                                                         // 3099 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3102, Callee: 199}}},                                            // 3100 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3100}}},                                                         // 3101 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3103}}},                                                         // 3102 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3101}, {Kind: Step, Target: 3104}}},                             // 3103 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3104 createJunction
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3106, Set: 292}}},                                             // 3105 unnest
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3111, Callee: 217}}},                                            // 3106 unnest
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3108, Set: 41}}},                                              // 3107 unnest
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3110, Callee: 217}}},                                            // 3108 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3107}}},                                                         // 3109 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3113}}},                                                         // 3110 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3109}, {Kind: Step, Target: 3112}}},                             // 3111 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3112 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3111}}},                                                         // 3113 unnest
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3117, Callee: 348}}},                                            // 3114 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3116, Set: 88}}},                                              // 3115 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3118, Callee: 347}}},                                            // 3116 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3115}, {Kind: Step, Target: 3118}}},                             // 3117 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 3118 unnestedList
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3120, Set: 175}}},                                             // 3119 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3121, Callee: 345}}},                                            // 3120 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3122, Set: 30}}},                                              // 3121 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3124, Callee: 174}}},                                            // 3122 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3125, Callee: 177}}},                                            // 3123 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3123}, {Kind: Step, Target: 3125}}},                             // 3124 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3126}}},                                                         // 3125 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3127, Callee: 219}}},                                            // 3126 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3129, Callee: 220}}},                                            // 3127 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3130, Callee: 179}}},                                            // 3128 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3128}, {Kind: Step, Target: 3130}}},                             // 3129 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3134}}},                                                         // 3130 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3133, Callee: 180}}},                                            // 3131 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3131}}},                                                         // 3132 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3136}}},                                                         // 3133 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3132}, {Kind: Step, Target: 3135}}},                             // 3134 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3138}}},                                                         // 3135 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3134}}},                                                         // 3136 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3139, Callee: 199}}},                                            // 3137 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3137}}},                                                         // 3138 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3140}}},                                                         // 3139 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3138}, {Kind: Step, Target: 3141}}},                             // 3140 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 3141 createDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3143, Set: 293}}},                                             // 3142 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3144, Set: 32}}},                                              // 3143 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3149, Callee: 134}}},                                            // 3144 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3146, Set: 41}}},                                              // 3145 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3148, Callee: 134}}},                                            // 3146 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3145}}},                                                         // 3147 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3151}}},                                                         // 3148 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3147}, {Kind: Step, Target: 3150}}},                             // 3149 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3150 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3149}}},                                                         // 3151 deduplicateOn
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3153, Set: 85}}},                                              // 3152 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3154, Set: 21}}},                                              // 3153 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3155, Callee: 160}}},                                            // 3154 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3155 maxTime
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3157, Set: 179}}},                                             // 3156 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3158, Callee: 345}}},                                            // 3157 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3159, Set: 30}}},                                              // 3158 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3161, Callee: 174}}},                                            // 3159 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3162, Callee: 177}}},                                            // 3160 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3160}, {Kind: Step, Target: 3162}}},                             // 3161 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3163}}},                                                         // 3162 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3164, Callee: 222}}},                                            // 3163 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3166, Callee: 220}}},                                            // 3164 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3167, Callee: 179}}},                                            // 3165 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3165}, {Kind: Step, Target: 3167}}},                             // 3166 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3171}}},                                                         // 3167 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3170, Callee: 180}}},                                            // 3168 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3168}}},                                                         // 3169 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3173}}},                                                         // 3170 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3169}, {Kind: Step, Target: 3172}}},                             // 3171 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3175}}},                                                         // 3172 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3171}}},                                                         // 3173 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3176, Callee: 199}}},                                            // 3174 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3174}}},                                                         // 3175 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3177}}},                                                         // 3176 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3175}, {Kind: Step, Target: 3178}}},                             // 3177 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3178 createReorderer
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3180, Set: 137}}},                                             // 3179 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3185, Callee: 134}}},                                            // 3180 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3182, Set: 41}}},                                              // 3181 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3184, Callee: 134}}},                                            // 3182 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3181}}},                                                         // 3183 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3187}}},                                                         // 3184 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3183}, {Kind: Step, Target: 3186}}},                             // 3185 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3186 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3185}}},                                                         // 3187 orderBy
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3195, Callee: 213}}},                                            // 3188 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3190, Set: 16}}},                                              // 3189 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3195, Callee: 179}}},                                            // 3190 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3192, Set: 290}}},                                             // 3191 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3193, Set: 291}}},                                             // 3192 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3195, Callee: 207}}},                                            // 3193 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3188}, {Kind: Step, Target: 3189}, {Kind: Step, Target: 3191}}}, // 3194 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3195 processorOperation
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3197, Set: 174}}},                                             // 3196 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3198, Callee: 363}}},                                            // 3197 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3203, Callee: 223}}},                                            // 3198 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3200, Set: 41}}},                                              // 3199 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3202, Callee: 223}}},                                            // 3200 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3199}}},                                                         // 3201 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3205}}},                                                         // 3202 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3201}, {Kind: Step, Target: 3204}}},                             // 3203 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3204 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3203}}},                                                         // 3205 alterJunction
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3207, Set: 175}}},                                             // 3206 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3208, Callee: 364}}},                                            // 3207 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3213, Callee: 226}}},                                            // 3208 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3210, Set: 41}}},                                              // 3209 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3212, Callee: 226}}},                                            // 3210 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3209}}},                                                         // 3211 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3215}}},                                                         // 3212 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3211}, {Kind: Step, Target: 3214}}},                             // 3213 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3214 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3213}}},                                                         // 3215 alterDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3222, Callee: 223}}},                                            // 3216 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3218, Set: 16}}},                                              // 3217 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3222, Callee: 219}}},                                            // 3218 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3220, Set: 16}}},                                              // 3219 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3222, Callee: 220}}},                                            // 3220 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3216}, {Kind: Step, Target: 3217}, {Kind: Step, Target: 3219}}}, // 3221 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3222 deduplicatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3224, Set: 179}}},                                             // 3223 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3225, Callee: 365}}},                                            // 3224 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3230, Callee: 228}}},                                            // 3225 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3227, Set: 41}}},                                              // 3226 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3229, Callee: 228}}},                                            // 3227 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3226}}},                                                         // 3228 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3232}}},                                                         // 3229 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3228}, {Kind: Step, Target: 3231}}},                             // 3230 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3231 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3230}}},                                                         // 3232 alterReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3239, Callee: 223}}},                                            // 3233 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3235, Set: 16}}},                                              // 3234 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3239, Callee: 222}}},                                            // 3235 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3237, Set: 16}}},                                              // 3236 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3239, Callee: 220}}},                                            // 3237 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3233}, {Kind: Step, Target: 3234}, {Kind: Step, Target: 3236}}}, // 3238 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3239 reordererOperation
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3241, Set: 176}}},                                             // 3240 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3242, Set: 103}}},                                             // 3241 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3243, Callee: 345}}},                                            // 3242 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3244, Set: 30}}},                                              // 3243 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3246, Callee: 174}}},                                            // 3244 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3247, Callee: 177}}},                                            // 3245 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3245}, {Kind: Step, Target: 3247}}},                             // 3246 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3248}}},                                                         // 3247 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3250, Callee: 230}}},                                            // 3248 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3251, Callee: 179}}},                                            // 3249 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3249}, {Kind: Step, Target: 3251}}},                             // 3250 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3255}}},                                                         // 3251 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3254, Callee: 180}}},                                            // 3252 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3252}}},                                                         // 3253 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3257}}},                                                         // 3254 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3253}, {Kind: Step, Target: 3256}}},                             // 3255 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3259}}},                                                         // 3256 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3255}}},                                                         // 3257 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3260, Callee: 205}}},                                            // 3258 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3258}}},                                                         // 3259 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3261}}},                                                         // 3260 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3259}, {Kind: Step, Target: 3262}}},                             // 3261 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3262 createWindow
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3272, Set: 294}}},                                             // 3263 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3273, Set: 271}}},                                             // 3264 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3267, Callee: 240}}},                                            // 3265 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3268, Callee: 231}}},                                            // 3266 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3266}, {Kind: Step, Target: 3268}}},                             // 3267 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3270}}},                                                         // 3268 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3271, Callee: 232}}},                                            // 3269 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3269}, {Kind: Step, Target: 3271}}},                             // 3270 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3273}}},                                                         // 3271 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3264}, {Kind: Step, Target: 3265}}},                             // 3272 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3276}}},                                                         // 3273 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3276, Callee: 235}}},                                            // 3274 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3263}, {Kind: Step, Target: 3274}}},                             // 3275 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3278}}},                                                         // 3276 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3279, Callee: 237}}},                                            // 3277 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3277}, {Kind: Step, Target: 3279}}},                             // 3278 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3279 windowExtent
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3281, Set: 295}}},                                             // 3280 windowStep
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3282, Callee: 240}}},                                            // 3281 windowStep
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3282 windowStep
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3285, Set: 296}}},                                             // 3283 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3286, Callee: 233}}},                                            // 3284 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3284}, {Kind: Step, Target: 3286}}},                             // 3285 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3290}}},                                                         // 3286 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3291, Callee: 234}}},                                            // 3287 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3289, Set: 297}}},                                             // 3288 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3291, Set: 271}}},                                             // 3289 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3287}, {Kind: Step, Target: 3288}, {Kind: Step, Target: 3291}}}, // 3290 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3291 windowAlignment
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3293, Set: 298}}},                                             // 3292 windowOffset
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3294, Callee: 160}}},                                            // 3293 windowOffset
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3294 windowOffset
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3296, Set: 297}}},                                             // 3295 windowLateness
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3297, Callee: 160}}},                                            // 3296 windowLateness
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3297 windowLateness
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3299, Set: 299}}},                                             // 3298 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3301, Callee: 160}}},                                            // 3299 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3302, Callee: 236}}},                                            // 3300 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3300}, {Kind: Step, Target: 3302}}},                             // 3301 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3304}}},                                                         // 3302 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3305, Callee: 234}}},                                            // 3303 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3303}, {Kind: Step, Target: 3305}}},                             // 3304 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3305 windowSession
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3307, Set: 294}}},                                             // 3306 sessionWidth
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3308, Callee: 242}}},                                            // 3307 sessionWidth
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3308 sessionWidth
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3310, Set: 300}}},                                             // 3309 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3311, Set: 137}}},                                             // 3310 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3316, Callee: 348}}},                                            // 3311 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3313, Set: 41}}},                                              // 3312 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3315, Callee: 348}}},                                            // 3313 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3312}}},                                                         // 3314 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3318}}},                                                         // 3315 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3314}, {Kind: Step, Target: 3317}}},                             // 3316 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3317 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3316}}},                                                         // 3318 groupBy
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3320, Set: 301}}},                                             // 3319 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3321, Set: 137}}},                                             // 3320 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3326, Callee: 239}}},                                            // 3321 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3323, Set: 41}}},                                              // 3322 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3325, Callee: 239}}},                                            // 3323 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3322}}},                                                         // 3324 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3328}}},                                                         // 3325 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3324}, {Kind: Step, Target: 3327}}},                             // 3326 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3331}}},                                                         // 3327 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3326}}},                                                         // 3328 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3330, Set: 302}}},                                             // 3329 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3332, Callee: 158}}},                                            // 3330 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3329}, {Kind: Step, Target: 3332}}},                             // 3331 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3336}}},                                                         // 3332 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3334, Set: 158}}},                                             // 3333 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3335, Set: 88}}},                                              // 3334 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3337, Callee: 347}}},                                            // 3335 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3333}, {Kind: Step, Target: 3337}}},                             // 3336 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3337 ranking
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3340, Callee: 134}}},                                            // 3338 rankingKey
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3341, Set: 303}}},                                             // 3339 rankingKey
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3339}, {Kind: Step, Target: 3341}}},                             // 3340 rankingKey
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3341 rankingKey
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3344, Callee: 241}}},                                            // 3342 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3345, Callee: 242}}},                                            // 3343 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3343}, {Kind: Step, Target: 3345}}},                             // 3344 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3351}}},                                                         // 3345 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3348, Callee: 242}}},                                            // 3346 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3349, Callee: 241}}},                                            // 3347 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3347}, {Kind: Step, Target: 3349}}},                             // 3348 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3351}}},                                                         // 3349 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3342}, {Kind: Step, Target: 3346}}},                             // 3350 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3351 windowBounds
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3353, Callee: 159}}},                                            // 3352 messageBound
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3354, Set: 304}}},                                             // 3353 messageBound
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3354 messageBound
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3357, Callee: 160}}},                                            // 3355 durationBound
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3358, Set: 305}}},                                             // 3356 durationBound
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3356}, {Kind: Step, Target: 3358}}},                             // 3357 durationBound
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                          // 3358 durationBound
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3360, Set: 180}}},                                             // 3359 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3361, Callee: 345}}},                                            // 3360 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3362, Set: 306}}},                                             // 3361 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3363, Set: 30}}},                                              // 3362 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3364, Callee: 174}}},                                            // 3363 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3365, Set: 307}}},                                             // 3364 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3366, Set: 30}}},                                              // 3365 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3367, Callee: 174}}},                                            // 3366 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3368, Set: 308}}},                                             // 3367 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3369, Callee: 178}}},                                            // 3368 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3370, Set: 309}}},                                             // 3369 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3371, Set: 310}}},                                             // 3370 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3372, Callee: 220}}},                                            // 3371 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3373, Set: 32}}},                                              // 3372 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3374, Set: 311}}},                                             // 3373 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3375, Set: 118}}},                                             // 3374 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3376, Callee: 244}}},                                            // 3375 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3377, Set: 41}}},                                              // 3376 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3379, Callee: 244}}},                                            // 3377 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3380, Callee: 179}}},                                            // 3378 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3378}, {Kind: Step, Target: 3380}}},                             // 3379 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3384}}},                                                         // 3380 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3383, Callee: 180}}},                                            // 3381 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3381}}},                                                         // 3382 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3386}}},                                                         // 3383 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3382}, {Kind: Step, Target: 3385}}},                             // 3384 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3388}}},                                                         // 3385 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3384}}},                                                         // 3386 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3389, Callee: 204}}},                                            // 3387 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3387}}},                                                         // 3388 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3390}}},                                                         // 3389 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3388}, {Kind: Step, Target: 3391}}},                             // 3390 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                          // 3391 createCorrelator
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3397, Set: 52}}},                                              // 3392 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3394, Set: 123}}},                                             // 3393 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3395, Set: 28}}},                                              // 3394 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3397, Callee: 360}}},                                            // 3395 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3392}, {Kind: Step, Target: 3393}}},                             // 3396 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                          // 3397 timeoutAction
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3399, Set: 101}}},                                             // 3398 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3400, Callee: 345}}},                                            // 3399 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3401, Set: 30}}},                                              // 3400 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3403, Callee: 174}}},                                            // 3401 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3404, Callee: 177}}},                                            // 3402 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3402}, {Kind: Step, Target: 3404}}},                             // 3403 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3405}}},                                                         // 3404 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3406, Set: 72}}},                                              // 3405 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3407, Callee: 166}}},                                            // 3406 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3408, Set: 312}}},                                             // 3407 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3409, Set: 20}}},                                              // 3408 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3410, Set: 313}}},                                             // 3409 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3411, Set: 260}}},                                             // 3410 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3416, Callee: 246}}},                                            // 3411 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3413, Set: 41}}},                                              // 3412 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3415, Callee: 246}}},                                            // 3413 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3412}}},                                                         // 3414 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3418}}},                                                         // 3415 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3414}, {Kind: Step, Target: 3417}}},                             // 3416 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3420}}},                                                         // 3417 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3416}}},                                                         // 3418 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3421, Set: 41}}},                                              // 3419 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3419}, {Kind: Step, Target: 3421}}},                             // 3420 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3422}}},                                                         // 3421 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3423, Set: 261}}},                                             // 3422 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3424, Set: 314}}},                                             // 3423 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3425, Set: 39}}},                                              // 3424 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3426, Set: 260}}},                                             // 3425 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3431, Callee: 247}}},                                            // 3426 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3428, Set: 41}}},                                              // 3427 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3430, Callee: 247}}},                                            // 3428 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3427}}},                                                         // 3429 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3433}}},                                                         // 3430 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3429}, {Kind: Step, Target: 3432}}},                             // 3431 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3435}}},                                                         // 3432 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3431}}},                                                         // 3433 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3436, Set: 41}}},                                              // 3434 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3434}, {Kind: Step, Target: 3436}}},                             // 3435 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3437}}},                                                         // 3436 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3439, Set: 261}}},                                             // 3437 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3440, Callee: 179}}},                                            // 3438 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3438}, {Kind: Step, Target: 3440}}},                             // 3439 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3444}}},                                                         // 3440 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3443, Callee: 180}}},                                            // 3441 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3441}}},                                                         // 3442 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3446}}},                                                         // 3443 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3442}, {Kind: Step, Target: 3445}}},                             // 3444 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3448}}},                                                         // 3445 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3444}}},                                                         // 3446 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3449, Callee: 199}}},                                            // 3447 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3447}}},                                                         // 3448 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3450}}},                                                         // 3449 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3448}, {Kind: Step, Target: 3451}}},                             // 3450 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                          // 3451 createInferencer
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3453, Callee: 247}}},                                            // 3452 tensorInput
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3454, Set: 194}}},                                             // 3453 tensorInput
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3455, Callee: 134}}},                                            // 3454 tensorInput
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                          // 3455 tensorInput
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3457, Set: 20}}},                                              // 3456 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3458, Set: 315}}},                                             // 3457 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3459, Set: 316}}},                                             // 3458 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3460, Set: 46}}},                                              // 3459 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3461, Set: 317}}},                                             // 3460 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3462, Set: 47}}},                                              // 3461 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3471, Set: 239}}},                                             // 3462 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3468, Callee: 248}}},                                            // 3463 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3465, Set: 41}}},                                              // 3464 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3467, Callee: 248}}},                                            // 3465 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3464}}},                                                         // 3466 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3470}}},                                                         // 3467 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3466}, {Kind: Step, Target: 3469}}},                             // 3468 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3472}}},                                                         // 3469 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3468}}},                                                         // 3470 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3463}, {Kind: Step, Target: 3472}}},                             // 3471 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3473}}},                                                         // 3472 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3474, Set: 240}}},                                             // 3473 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                          // 3474 tensorDeclaration
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3479, Callee: 34}}},                                             // 3475 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3479, Set: 318}}},                                             // 3476 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3479, Set: 170}}},                                             // 3477 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3475}, {Kind: Step, Target: 3476}, {Kind: Step, Target: 3477}}}, // 3478 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                          // 3479 tensorDimension
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3481, Set: 102}}},                                             // 3480 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3482, Set: 103}}},                                             // 3481 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3483, Callee: 345}}},                                            // 3482 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3484, Set: 30}}},                                              // 3483 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3486, Callee: 174}}},                                            // 3484 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3487, Callee: 177}}},                                            // 3485 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3485}, {Kind: Step, Target: 3487}}},                             // 3486 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3488}}},                                                         // 3487 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3489, Set: 72}}},                                              // 3488 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3490, Callee: 166}}},                                            // 3489 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3491, Set: 312}}},                                             // 3490 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3492, Set: 20}}},                                              // 3491 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3493, Set: 85}}},                                              // 3492 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3494, Set: 86}}},                                              // 3493 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3495, Callee: 158}}},                                            // 3494 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3496, Set: 85}}},                                              // 3495 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3497, Set: 319}}},                                             // 3496 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3499, Callee: 162}}},                                            // 3497 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3500, Callee: 179}}},                                            // 3498 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3498}, {Kind: Step, Target: 3500}}},                             // 3499 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3504}}},                                                         // 3500 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3503, Callee: 180}}},                                            // 3501 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3501}}},                                                         // 3502 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3506}}},                                                         // 3503 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3502}, {Kind: Step, Target: 3505}}},                             // 3504 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3508}}},                                                         // 3505 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3504}}},                                                         // 3506 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3509, Callee: 206}}},                                            // 3507 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3507}}},                                                         // 3508 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3510}}},                                                         // 3509 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3508}, {Kind: Step, Target: 3511}}},                             // 3510 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3516}}},                                                         // 3511 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3513, Set: 32}}},                                              // 3512 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3514, Set: 320}}},                                             // 3513 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3515, Set: 135}}},                                             // 3514 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3517, Set: 321}}},                                             // 3515 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3512}, {Kind: Step, Target: 3517}}},                             // 3516 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3522}}},                                                         // 3517 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3519, Set: 32}}},                                              // 3518 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3520, Set: 322}}},                                             // 3519 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3521, Set: 284}}},                                             // 3520 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3523, Set: 288}}},                                             // 3521 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3518}, {Kind: Step, Target: 3523}}},                             // 3522 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                          // 3523 createWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3525, Set: 321}}},                                             // 3524 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3526, Set: 102}}},                                             // 3525 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3527, Set: 103}}},                                             // 3526 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3528, Callee: 369}}},                                            // 3527 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3532, Set: 135}}},                                             // 3528 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3530, Set: 37}}},                                              // 3529 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3531, Set: 4}}},                                               // 3530 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3533, Callee: 376}}},                                            // 3531 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3529}, {Kind: Step, Target: 3533}}},                             // 3532 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3534}}},                                                         // 3533 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3551, Set: 38}}},                                              // 3534 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3552, Set: 266}}},                                             // 3535 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3537, Set: 271}}},                                             // 3536 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3552, Set: 323}}},                                             // 3537 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3539, Set: 127}}},                                             // 3538 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3540, Set: 324}}},                                             // 3539 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3541, Set: 260}}},                                             // 3540 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3546, Callee: 251}}},                                            // 3541 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3543, Set: 41}}},                                              // 3542 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3545, Callee: 251}}},                                            // 3543 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3542}}},                                                         // 3544 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3548}}},                                                         // 3545 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3544}, {Kind: Step, Target: 3547}}},                             // 3546 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3549}}},                                                         // 3547 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3546}}},                                                         // 3548 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3550, Set: 261}}},                                             // 3549 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3552}}},                                                         // 3550 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3535}, {Kind: Step, Target: 3536}, {Kind: Step, Target: 3538}}}, // 3551 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                          // 3552 resetWasm
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3554, Callee: 348}}},                                            // 3553 branchValue
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3555, Set: 194}}},                                             // 3554 branchValue
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3556, Callee: 252}}},                                            // 3555 branchValue
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                          // 3556 branchValue
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3558, Set: 325}}},                                             // 3557 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3561, Callee: 253}}},                                            // 3558 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3561, Callee: 165}}},                                            // 3559 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3557}, {Kind: Step, Target: 3559}}},                             // 3560 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                          // 3561 signedLiteral
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3563, Set: 23}}},                                              // 3562 number
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                          // 3563 number
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3565, Set: 181}}},                                             // 3564 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3566, Callee: 345}}},                                            // 3565 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3567, Set: 72}}},                                              // 3566 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3568, Set: 134}}},                                             // 3567 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3569, Set: 135}}},                                             // 3568 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3570, Callee: 360}}},                                            // 3569 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3571, Set: 277}}},                                             // 3570 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3573, Callee: 160}}},                                            // 3571 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3574, Callee: 179}}},                                            // 3572 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3572}, {Kind: Step, Target: 3574}}},                             // 3573 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3576}}},                                                         // 3574 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3577, Callee: 204}}},                                            // 3575 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3575}}},                                                         // 3576 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3578}}},                                                         // 3577 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3576}, {Kind: Step, Target: 3579}}},                             // 3578 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                          // 3579 createGenerator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3581, Set: 181}}},                                             // 3580 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3582, Callee: 370}}},                                            // 3581 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3587, Callee: 256}}},                                            // 3582 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3584, Set: 41}}},                                              // 3583 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3586, Callee: 256}}},                                            // 3584 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3583}}},                                                         // 3585 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3589}}},                                                         // 3586 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3585}, {Kind: Step, Target: 3588}}},                             // 3587 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                          // 3588 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3587}}},                                                         // 3589 alterGenerator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3591, Set: 16}}},                                              // 3590 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3592, Set: 134}}},                                             // 3591 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3593, Set: 135}}},                                             // 3592 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3607, Callee: 360}}},                                            // 3593 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3595, Set: 16}}},                                              // 3594 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3596, Set: 277}}},                                             // 3595 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3607, Callee: 160}}},                                            // 3596 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3598, Set: 16}}},                                              // 3597 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3607, Callee: 179}}},                                            // 3598 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3600, Set: 290}}},                                             // 3599 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3601, Set: 291}}},                                             // 3600 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3607, Callee: 209}}},                                            // 3601 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3603, Set: 52}}},                                              // 3602 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3604, Set: 291}}},                                             // 3603 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3605, Set: 28}}},                                              // 3604 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3607, Callee: 360}}},                                            // 3605 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3590}, {Kind: Step, Target: 3594}, {Kind: Step, Target: 3597}, {Kind: Step, Target: 3599}, {Kind: Step, Target: 3602}}}, // 3606 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                          // 3607 generatorOperation
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3610, Callee: 295}}},                                            // 3608 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3608}, {Kind: Step, Target: 3610}}},                             // 3609 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3611}}},                                                         // 3610 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3612, Set: 173}}},                                             // 3611 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3613, Callee: 345}}},                                            // 3612 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3614, Set: 30}}},                                              // 3613 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3616, Callee: 260}}},                                            // 3614 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3617, Callee: 265}}},                                            // 3615 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3615}, {Kind: Step, Target: 3617}}},                             // 3616 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3619}}},                                                         // 3617 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3620, Callee: 177}}},                                            // 3618 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3618}, {Kind: Step, Target: 3620}}},                             // 3619 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3622}}},                                                         // 3620 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3623, Callee: 201}}},                                            // 3621 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3621}}},                                                         // 3622 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3624}}},                                                         // 3623 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3622}, {Kind: Step, Target: 3625}}},                             // 3624 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3627}}},                                                         // 3625 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3628, Callee: 258}}},                                            // 3626 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3626}, {Kind: Step, Target: 3628}}},                             // 3627 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                          // 3628 createIngestor
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3630, Set: 32}}},                                              // 3629 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3631, Set: 287}}},                                             // 3630 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3635, Set: 284}}},                                             // 3631 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3636, Set: 285}}},                                             // 3632 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3636, Set: 286}}},                                             // 3633 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3636, Callee: 259}}},                                            // 3634 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3632}, {Kind: Step, Target: 3633}, {Kind: Step, Target: 3634}}}, // 3635 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                          // 3636 ingestError
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3638, Set: 123}}},                                             // 3637 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3639, Set: 28}}},                                              // 3638 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3649, Callee: 360}}},                                            // 3639 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3641, Set: 16}}},                                              // 3640 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3646, Callee: 197}}},                                            // 3641 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3643, Set: 41}}},                                              // 3642 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3645, Callee: 197}}},                                            // 3643 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3642}}},                                                         // 3644 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3648}}},                                                         // 3645 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3644}, {Kind: Step, Target: 3647}}},                             // 3646 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3650}}},                                                         // 3647 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3646}}},                                                         // 3648 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3640}, {Kind: Step, Target: 3650}}},                             // 3649 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                          // 3650 generalRoute
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3654, Callee: 266}}},                                            // 3651 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3654, Callee: 272}}},                                            // 3652 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3651}, {Kind: Step, Target: 3652}}},                             // 3653 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3656}}},                                                         // 3654 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3657, Callee: 293}}},                                            // 3655 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3655}, {Kind: Step, Target: 3657}}},                             // 3656 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3658}}},                                                         // 3657 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3659, Callee: 261}}},                                            // 3658 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3665}}},                                                         // 3659 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3662, Callee: 284}}},                                            // 3660 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3663, Callee: 293}}},                                            // 3661 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3661}, {Kind: Step, Target: 3663}}},                             // 3662 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3665}}},                                                         // 3663 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3653}, {Kind: Step, Target: 3660}}},                             // 3664 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                          // 3665 ingestOrigin
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3702, Set: 326}}},                                             // 3666 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3668, Set: 72}}},                                              // 3667 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3703, Callee: 353}}},                                            // 3668 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3671, Set: 67}}},                                              // 3669 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3672, Set: 327}}},                                             // 3670 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3670}, {Kind: Step, Target: 3672}}},                             // 3671 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3673}}},                                                         // 3672 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3674, Set: 40}}},                                              // 3673 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3679, Callee: 262}}},                                            // 3674 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3676, Set: 41}}},                                              // 3675 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3678, Callee: 262}}},                                            // 3676 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3675}}},                                                         // 3677 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3681}}},                                                         // 3678 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3677}, {Kind: Step, Target: 3680}}},                             // 3679 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3683}}},                                                         // 3680 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3679}}},                                                         // 3681 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3684, Set: 41}}},                                              // 3682 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3682}, {Kind: Step, Target: 3684}}},                             // 3683 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3685}}},                                                         // 3684 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3686, Set: 42}}},                                              // 3685 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3703}}},                                                         // 3686 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3688, Callee: 57}}},                                             // 3687 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3689, Set: 40}}},                                              // 3688 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3694, Callee: 263}}},                                            // 3689 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3691, Set: 41}}},                                              // 3690 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3693, Callee: 263}}},                                            // 3691 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3690}}},                                                         // 3692 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3696}}},                                                         // 3693 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3692}, {Kind: Step, Target: 3695}}},                             // 3694 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3698}}},                                                         // 3695 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3694}}},                                                         // 3696 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3699, Set: 41}}},                                              // 3697 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3697}, {Kind: Step, Target: 3699}}},                             // 3698 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3700}}},                                                         // 3699 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3701, Set: 42}}},                                              // 3700 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3703}}},                                                         // 3701 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3667}, {Kind: Step, Target: 3669}, {Kind: Step, Target: 3687}}}, // 3702 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                          // 3703 decoding
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3705, Callee: 347}}},                                            // 3704 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3709, Callee: 32}}},                                             // 3705 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3708, Callee: 264}}},                                            // 3706 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3706}}},                                                         // 3707 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3711}}},                                                         // 3708 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3707}, {Kind: Step, Target: 3710}}},                             // 3709 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3719}}},                                                         // 3710 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3709}}},                                                         // 3711 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3716, Callee: 40}}},                                             // 3712 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3715, Callee: 264}}},                                            // 3713 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3713}}},                                                         // 3714 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3718}}},                                                         // 3715 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3714}, {Kind: Step, Target: 3717}}},                             // 3716 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3720}}},                                                         // 3717 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3716}}},                                                         // 3718 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3712}, {Kind: Step, Target: 3720}}},                             // 3719 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                          // 3720 placedField
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 347}}},                                            // 3721 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3726, Callee: 32}}},                                             // 3722 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3725, Callee: 264}}},                                            // 3723 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3723}}},                                                         // 3724 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3728}}},                                                         // 3725 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3724}, {Kind: Step, Target: 3727}}},                             // 3726 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                          // 3727 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3726}}},                                                         // 3728 decodedField
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3734, Set: 43}}},                                              // 3729 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3734, Set: 44}}},                                              // 3730 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3732, Set: 88}}},                                              // 3731 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3734, Callee: 64}}},                                             // 3732 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3729}, {Kind: Step, Target: 3730}, {Kind: Step, Target: 3731}}}, // 3733 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                          // 3734 fieldOption
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3739, Set: 138}}},                                             // 3735 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3740, Set: 19}}},                                              // 3736 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3738, Set: 18}}},                                              // 3737 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3740, Callee: 348}}},                                            // 3738 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3736}, {Kind: Step, Target: 3737}}},                             // 3739 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                          // 3740 timestamp
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3755, Callee: 267}}},                                            // 3741 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3755, Callee: 270}}},                                            // 3742 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3755, Callee: 271}}},                                            // 3743 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3755, Callee: 274}}},                                            // 3744 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3755, Callee: 275}}},                                            // 3745 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3755, Callee: 276}}},                                            // 3746 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3755, Callee: 277}}},                                            // 3747 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3755, Callee: 278}}},                                            // 3748 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3755, Callee: 279}}},                                            // 3749 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3755, Callee: 280}}},                                            // 3750 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3755, Callee: 281}}},                                            // 3751 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3755, Callee: 282}}},                                            // 3752 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3755, Callee: 283}}},                                            // 3753 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3741}, {Kind: Step, Target: 3742}, {Kind: Step, Target: 3743}, {Kind: Step, Target: 3744}, {Kind: Step, Target: 3745}, {Kind: Step, Target: 3746}, {Kind: Step, Target: 3747}, {Kind: Step, Target: 3748}, {Kind: Step, Target: 3749}, {Kind: Step, Target: 3750}, {Kind: Step, Target: 3751}, {Kind: Step, Target: 3752}, {Kind: Step, Target: 3753}}}, // 3754 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                                                      // 3755 ingestSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3757, Set: 139}}},                                                                         // 3756 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3758, Callee: 355}}},                                                                        // 3757 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3759, Set: 328}}},                                                                         // 3758 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3760, Callee: 164}}},                                                                        // 3759 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3761, Set: 298}}},                                                                         // 3760 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3762, Set: 137}}},                                                                         // 3761 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3764, Callee: 269}}},                                                                        // 3762 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3765, Callee: 285}}},                                                                        // 3763 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3763}, {Kind: Step, Target: 3765}}},                                                         // 3764 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3767}}},                                                                                     // 3765 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3768, Callee: 268}}},                                                                        // 3766 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3766}, {Kind: Step, Target: 3768}}},                                                         // 3767 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3771}}},                                                                                     // 3768 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3770, Set: 60}}},                                                                          // 3769 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3772, Callee: 286}}},                                                                        // 3770 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3769}, {Kind: Step, Target: 3772}}},                                                         // 3771 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                                                      // 3772 kafkaSource
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3774, Set: 32}}},                                                                          // 3773 tombstoneRule
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3775, Set: 329}}},                                                                         // 3774 tombstoneRule
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3776, Set: 330}}},                                                                         // 3775 tombstoneRule
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                                                      // 3776 tombstoneRule
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3778, Set: 331}}},                                                                         // 3777 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3779, Set: 300}}},                                                                         // 3778 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3782, Callee: 164}}},                                                                        // 3779 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3782, Set: 4}}},                                                                           // 3780 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3777}, {Kind: Step, Target: 3780}}},                                                         // 3781 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                                                      // 3782 kafkaOffset
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3784, Set: 140}}},                                                                         // 3783 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3785, Callee: 355}}},                                                                        // 3784 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3786, Set: 332}}},                                                                         // 3785 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3787, Callee: 164}}},                                                                        // 3786 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3788, Set: 333}}},                                                                         // 3787 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3789, Set: 300}}},                                                                         // 3788 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3791, Callee: 164}}},                                                                        // 3789 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3792, Callee: 285}}},                                                                        // 3790 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3790}, {Kind: Step, Target: 3792}}},                                                         // 3791 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3795}}},                                                                                     // 3792 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3794, Set: 60}}},                                                                          // 3793 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3796, Callee: 292}}},                                                                        // 3794 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3793}, {Kind: Step, Target: 3796}}},                                                         // 3795 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                                                      // 3796 natsSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3798, Set: 108}}},                                                                         // 3797 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3801, Callee: 357}}},                                                                        // 3798 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3800, Set: 60}}},                                                                          // 3799 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3802, Callee: 273}}},                                                                        // 3800 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3799}, {Kind: Step, Target: 3802}}},                                                         // 3801 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                                                      // 3802 endpointSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3804, Set: 108}}},                                                                         // 3803 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3807, Callee: 76}}},                                                                         // 3804 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3806, Set: 32}}},                                                                          // 3805 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3808, Callee: 356}}},                                                                        // 3806 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3805}, {Kind: Step, Target: 3808}}},                                                         // 3807 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3810}}},                                                                                     // 3808 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3811, Callee: 73}}},                                                                         // 3809 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3809}, {Kind: Step, Target: 3811}}},                                                         // 3810 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3814}}},                                                                                     // 3811 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3813, Set: 60}}},                                                                          // 3812 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3815, Callee: 273}}},                                                                        // 3813 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3812}, {Kind: Step, Target: 3815}}},                                                         // 3814 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                                                      // 3815 pathSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3825, Callee: 292}}},                                                                        // 3816 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3819, Set: 281}}},                                                                         // 3817 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3820, Callee: 195}}},                                                                        // 3818 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3818}, {Kind: Step, Target: 3820}}},                                                         // 3819 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3822}}},                                                                                     // 3820 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3823, Callee: 193}}},                                                                        // 3821 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3821}, {Kind: Step, Target: 3823}}},                                                         // 3822 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3825}}},                                                                                     // 3823 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3816}, {Kind: Step, Target: 3817}}},                                                         // 3824 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                                                      // 3825 endpointMode
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3827, Set: 109}}},                                                                         // 3826 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3828, Callee: 355}}},                                                                        // 3827 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3829, Set: 334}}},                                                                         // 3828 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3830, Callee: 160}}},                                                                        // 3829 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                                                      // 3830 httpSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3832, Set: 143}}},                                                                         // 3831 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3833, Callee: 355}}},                                                                        // 3832 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3834, Set: 335}}},                                                                         // 3833 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3835, Set: 20}}},                                                                          // 3834 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3836, Set: 334}}},                                                                         // 3835 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3837, Callee: 160}}},                                                                        // 3836 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                                                      // 3837 prometheusSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3839, Set: 141}}},                                                                         // 3838 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 355}}},                                                                        // 3839 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3841, Set: 328}}},                                                                         // 3840 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3842, Callee: 164}}},                                                                        // 3841 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3843, Set: 168}}},                                                                         // 3842 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3845, Callee: 164}}},                                                                        // 3843 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3846, Callee: 285}}},                                                                        // 3844 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3844}, {Kind: Step, Target: 3846}}},                                                         // 3845 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3849}}},                                                                                     // 3846 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3848, Set: 60}}},                                                                          // 3847 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3850, Callee: 286}}},                                                                        // 3848 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3847}, {Kind: Step, Target: 3850}}},                                                         // 3849 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                                                      // 3850 pulsarSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3852, Set: 144}}},                                                                         // 3851 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3853, Callee: 355}}},                                                                        // 3852 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3854, Set: 333}}},                                                                         // 3853 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3856, Callee: 164}}},                                                                        // 3854 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3857, Callee: 285}}},                                                                        // 3855 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3855}, {Kind: Step, Target: 3857}}},                                                         // 3856 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3860}}},                                                                                     // 3857 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3859, Set: 60}}},                                                                          // 3858 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3861, Callee: 290}}},                                                                        // 3859 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3858}, {Kind: Step, Target: 3861}}},                                                         // 3860 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                                                      // 3861 rabbitmqSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3863, Set: 148}}},                                                                         // 3862 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3864, Callee: 355}}},                                                                        // 3863 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3865, Set: 333}}},                                                                         // 3864 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3867, Callee: 164}}},                                                                        // 3865 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3868, Callee: 285}}},                                                                        // 3866 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3866}, {Kind: Step, Target: 3868}}},                                                         // 3867 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3871}}},                                                                                     // 3868 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3870, Set: 60}}},                                                                          // 3869 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3872, Callee: 290}}},                                                                        // 3870 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3869}, {Kind: Step, Target: 3872}}},                                                         // 3871 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                                                      // 3872 sqsSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3874, Set: 145}}},                                                                         // 3873 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3875, Set: 336}}},                                                                         // 3874 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3876, Callee: 355}}},                                                                        // 3875 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3877, Set: 337}}},                                                                         // 3876 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3880, Callee: 164}}},                                                                        // 3877 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3879, Set: 60}}},                                                                          // 3878 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3881, Callee: 292}}},                                                                        // 3879 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3878}, {Kind: Step, Target: 3881}}},                                                         // 3880 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                                                      // 3881 redisSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3883, Set: 146}}},                                                                         // 3882 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3884, Callee: 355}}},                                                                        // 3883 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3885, Set: 328}}},                                                                         // 3884 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3887, Callee: 164}}},                                                                        // 3885 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3888, Callee: 285}}},                                                                        // 3886 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3886}, {Kind: Step, Target: 3888}}},                                                         // 3887 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3909}}},                                                                                     // 3888 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3890, Set: 338}}},                                                                         // 3889 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3892, Set: 339}}},                                                                         // 3890 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3889}, {Kind: Step, Target: 3892}}},                                                         // 3891 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3895}}},                                                                                     // 3892 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3894, Set: 340}}},                                                                         // 3893 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3896, Callee: 159}}},                                                                        // 3894 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3893}, {Kind: Step, Target: 3896}}},                                                         // 3895 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3899}}},                                                                                     // 3896 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3898, Set: 60}}},                                                                          // 3897 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3900, Callee: 287}}},                                                                        // 3898 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3897}, {Kind: Step, Target: 3900}}},                                                         // 3899 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3910}}},                                                                                     // 3900 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3902, Set: 338}}},                                                                         // 3901 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3905, Set: 341}}},                                                                         // 3902 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3904, Set: 340}}},                                                                         // 3903 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3906, Callee: 159}}},                                                                        // 3904 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3903}, {Kind: Step, Target: 3906}}},                                                         // 3905 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3907}}},                                                                                     // 3906 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3908, Set: 60}}},                                                                          // 3907 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3910, Callee: 287}}},                                                                        // 3908 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3891}, {Kind: Step, Target: 3901}}},                                                         // 3909 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                                                      // 3910 mqttSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3912, Set: 147}}},                                                                         // 3911 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3915, Callee: 355}}},                                                                        // 3912 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3914, Set: 60}}},                                                                          // 3913 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3916, Callee: 292}}},                                                                        // 3914 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3913}, {Kind: Step, Target: 3916}}},                                                         // 3915 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                                                      // 3916 zeromqSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3918, Set: 110}}},                                                                         // 3917 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3921, Callee: 355}}},                                                                        // 3918 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3920, Set: 60}}},                                                                          // 3919 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3922, Callee: 292}}},                                                                        // 3920 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3919}, {Kind: Step, Target: 3922}}},                                                         // 3921 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                                                      // 3922 websocketsSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3924, Set: 74}}},                                                                          // 3923 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3927, Callee: 355}}},                                                                        // 3924 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3926, Set: 60}}},                                                                          // 3925 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3928, Callee: 292}}},                                                                        // 3926 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3925}, {Kind: Step, Target: 3928}}},                                                         // 3927 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                                                      // 3928 syslogSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3930, Set: 106}}},                                                                         // 3929 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3931, Set: 39}}},                                                                          // 3930 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3934, Callee: 349}}},                                                                        // 3931 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3933, Set: 60}}},                                                                          // 3932 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3935, Callee: 316}}},                                                                        // 3933 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3932}, {Kind: Step, Target: 3935}}},                                                         // 3934 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                                                      // 3935 clientSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3937, Set: 129}}},                                                                         // 3936 instances
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3938, Callee: 158}}},                                                                        // 3937 instances
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                                                      // 3938 instances
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3943, Callee: 288}}},                                                                        // 3939 logMode
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3943, Callee: 290}}},                                                                        // 3940 logMode
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3943, Callee: 291}}},                                                                        // 3941 logMode
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3939}, {Kind: Step, Target: 3940}, {Kind: Step, Target: 3941}}},                             // 3942 logMode
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                                                      // 3943 logMode
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3947, Callee: 286}}},                                                                        // 3944 mqttMode
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3947, Callee: 292}}},                                                                        // 3945 mqttMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3944}, {Kind: Step, Target: 3945}}},                                                         // 3946 mqttMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                                                      // 3947 mqttMode
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3950, Set: 281}}},                                                                         // 3948 ackParallel
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3951, Callee: 195}}},                                                                        // 3949 ackParallel
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3949}, {Kind: Step, Target: 3951}}},                                                         // 3950 ackParallel
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3953}}},                                                                                     // 3951 ackParallel
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3954, Callee: 289}}},                                                                        // 3952 ackParallel
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3952}, {Kind: Step, Target: 3954}}},                                                         // 3953 ackParallel
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3956}}},                                                                                     // 3954 ackParallel
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3957, Callee: 193}}},                                                                        // 3955 ackParallel
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3955}, {Kind: Step, Target: 3957}}},                                                         // 3956 ackParallel
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3959}}},                                                                                     // 3957 ackParallel
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3960, Callee: 192}}},                                                                        // 3958 ackParallel
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3958}, {Kind: Step, Target: 3960}}},                                                         // 3959 ackParallel
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                                                      // 3960 ackParallel
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3962, Set: 170}}},                                                                         // 3961 batchTimeout
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3963, Set: 118}}},                                                                         // 3962 batchTimeout
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3964, Callee: 160}}},                                                                        // 3963 batchTimeout
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                                                      // 3964 batchTimeout
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3966, Set: 281}}},                                                                         // 3965 ackSequential
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3968, Set: 282}}},                                                                         // 3966 ackSequential
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3969, Callee: 193}}},                                                                        // 3967 ackSequential
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3967}, {Kind: Step, Target: 3969}}},                                                         // 3968 ackSequential
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3971}}},                                                                                     // 3969 ackSequential
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3972, Callee: 192}}},                                                                        // 3970 ackSequential
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3970}, {Kind: Step, Target: 3972}}},                                                         // 3971 ackSequential
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                                                      // 3972 ackSequential
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3974, Set: 342}}},                                                                         // 3973 noAckParallel
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3975, Set: 283}}},                                                                         // 3974 noAckParallel
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                                                      // 3975 noAckParallel
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3977, Set: 342}}},                                                                         // 3976 noAckSequential
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3978, Set: 282}}},                                                                         // 3977 noAckSequential
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 3978 noAckSequential
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3980, Set: 32}}},                                                                          // 3979 quiesce
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3981, Set: 343}}},                                                                         // 3980 quiesce
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3982, Callee: 294}}},                                                                        // 3981 quiesce
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 3982 quiesce
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4000, Set: 344}}},                                                                         // 3983 quiesceMode
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3985, Set: 345}}},                                                                         // 3984 quiesceMode
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3986, Set: 85}}},                                                                          // 3985 quiesceMode
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3987, Set: 263}}},                                                                         // 3986 quiesceMode
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3992, Callee: 162}}},                                                                        // 3987 quiesceMode
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3989, Set: 32}}},                                                                          // 3988 quiesceMode
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3990, Set: 346}}},                                                                         // 3989 quiesceMode
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3991, Set: 52}}},                                                                          // 3990 quiesceMode
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3993, Set: 347}}},                                                                         // 3991 quiesceMode
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3988}, {Kind: Step, Target: 3993}}},                                                         // 3992 quiesceMode
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4000}}},                                                                                     // 3993 quiesceMode
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4000, Set: 52}}},                                                                          // 3994 quiesceMode
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3996, Set: 348}}},                                                                         // 3995 quiesceMode
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3997, Set: 279}}},                                                                         // 3996 quiesceMode
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3998, Set: 349}}},                                                                         // 3997 quiesceMode
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4000, Callee: 160}}},                                                                        // 3998 quiesceMode
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3983}, {Kind: Step, Target: 3984}, {Kind: Step, Target: 3994}, {Kind: Step, Target: 3995}}}, // 3999 quiesceMode
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 4000 quiesceMode
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4002, Set: 350}}},                                                                         // 4001 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4021, Set: 328}}},                                                                         // 4002 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4004, Set: 351}}},                                                                         // 4003 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4021, Set: 333}}},                                                                         // 4004 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4006, Set: 145}}},                                                                         // 4005 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4021, Set: 337}}},                                                                         // 4006 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4008, Set: 140}}},                                                                         // 4007 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4021, Set: 332}}},                                                                         // 4008 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4010, Set: 143}}},                                                                         // 4009 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4021, Set: 335}}},                                                                         // 4010 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4012, Set: 147}}},                                                                         // 4011 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4021, Set: 352}}},                                                                         // 4012 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4014, Set: 109}}},                                                                         // 4013 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4021, Set: 353}}},                                                                         // 4014 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4016, Set: 110}}},                                                                         // 4015 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4021, Set: 354}}},                                                                         // 4016 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4018, Set: 74}}},                                                                          // 4017 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4021, Set: 355}}},                                                                         // 4018 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4021, Set: 106}}},                                                                         // 4019 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4001}, {Kind: Step, Target: 4003}, {Kind: Step, Target: 4005}, {Kind: Step, Target: 4007}, {Kind: Step, Target: 4009}, {Kind: Step, Target: 4011}, {Kind: Step, Target: 4013}, {Kind: Step, Target: 4015}, {Kind: Step, Target: 4017}, {Kind: Step, Target: 4019}}}, // 4020 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                          // 4021 ingestorEntity
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4024, Callee: 295}}},                                            // 4022 alterIngestor
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4022}, {Kind: Step, Target: 4024}}},                             // 4023 alterIngestor
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4025}}},                                                         // 4024 alterIngestor
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4026, Set: 173}}},                                             // 4025 alterIngestor
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4027, Callee: 361}}},                                            // 4026 alterIngestor
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4032, Callee: 297}}},                                            // 4027 alterIngestor
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4029, Set: 41}}},                                              // 4028 alterIngestor
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4031, Callee: 297}}},                                            // 4029 alterIngestor
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4028}}},                                                         // 4030 alterIngestor
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4034}}},                                                         // 4031 alterIngestor
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4030}, {Kind: Step, Target: 4033}}},                             // 4032 alterIngestor
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                          // 4033 alterIngestor
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4032}}},                                                         // 4034 alterIngestor
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4036, Set: 16}}},                                              // 4035 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4039, Set: 30}}},                                              // 4036 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4040, Callee: 266}}},                                            // 4037 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4040, Callee: 284}}},                                            // 4038 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4037}, {Kind: Step, Target: 4038}}},                             // 4039 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4074}}},                                                         // 4040 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4042, Set: 16}}},                                              // 4041 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4043, Set: 326}}},                                             // 4042 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4044, Set: 72}}},                                              // 4043 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4074, Callee: 353}}},                                            // 4044 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4046, Set: 16}}},                                              // 4045 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4074, Callee: 265}}},                                            // 4046 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4048, Set: 52}}},                                              // 4047 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4074, Set: 138}}},                                             // 4048 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4050, Set: 16}}},                                              // 4049 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4051, Set: 264}}},                                             // 4050 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4074, Callee: 178}}},                                            // 4051 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4053, Set: 52}}},                                              // 4052 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4054, Set: 264}}},                                             // 4053 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4074, Set: 193}}},                                             // 4054 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4056, Set: 290}}},                                             // 4055 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4057, Set: 291}}},                                             // 4056 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4074, Callee: 208}}},                                            // 4057 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4059, Set: 52}}},                                              // 4058 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4060, Set: 291}}},                                             // 4059 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4061, Set: 28}}},                                              // 4060 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4074, Callee: 360}}},                                            // 4061 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4063, Set: 16}}},                                              // 4062 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4064, Set: 287}}},                                             // 4063 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4068, Set: 284}}},                                             // 4064 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4069, Set: 285}}},                                             // 4065 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4069, Set: 286}}},                                             // 4066 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4069, Callee: 259}}},                                            // 4067 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4065}, {Kind: Step, Target: 4066}, {Kind: Step, Target: 4067}}}, // 4068 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4074}}},                                                         // 4069 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4071, Set: 16}}},                                              // 4070 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4072, Set: 343}}},                                             // 4071 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4074, Callee: 294}}},                                            // 4072 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4035}, {Kind: Step, Target: 4041}, {Kind: Step, Target: 4045}, {Kind: Step, Target: 4047}, {Kind: Step, Target: 4049}, {Kind: Step, Target: 4052}, {Kind: Step, Target: 4055}, {Kind: Step, Target: 4058}, {Kind: Step, Target: 4062}, {Kind: Step, Target: 4070}}}, // 4073 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                                                      // 4074 ingestorOperation
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4076, Set: 177}}},                                                                         // 4075 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4077, Callee: 345}}},                                                                        // 4076 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4078, Set: 30}}},                                                                          // 4077 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4082, Callee: 174}}},                                                                        // 4078 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4081, Callee: 180}}},                                                                        // 4079 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4079}}},                                                                                     // 4080 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4084}}},                                                                                     // 4081 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4080}, {Kind: Step, Target: 4083}}},                                                         // 4082 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4085}}},                                                                                     // 4083 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4082}}},                                                                                     // 4084 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4086, Set: 28}}},                                                                          // 4085 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4088, Callee: 299}}},                                                                        // 4086 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4089, Callee: 191}}},                                                                        // 4087 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4087}, {Kind: Step, Target: 4089}}},                                                         // 4088 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4091}}},                                                                                     // 4089 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4092, Callee: 196}}},                                                                        // 4090 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4090}, {Kind: Step, Target: 4092}}},                                                         // 4091 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4094}}},                                                                                     // 4092 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4095, Callee: 198}}},                                                                        // 4093 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4093}, {Kind: Step, Target: 4095}}},                                                         // 4094 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 4095 createEmitter
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4097, Callee: 301}}},                                                                        // 4096 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4098, Callee: 300}}},                                                                        // 4097 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4099, Callee: 183}}},                                                                        // 4098 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4123}}},                                                                                     // 4099 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4103, Callee: 320}}},                                                                        // 4100 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4102, Set: 60}}},                                                                          // 4101 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4104, Callee: 334}}},                                                                        // 4102 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4101}, {Kind: Step, Target: 4104}}},                                                         // 4103 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4106}}},                                                                                     // 4104 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4107, Callee: 178}}},                                                                        // 4105 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4105}, {Kind: Step, Target: 4107}}},                                                         // 4106 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4123}}},                                                                                     // 4107 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4112, Callee: 332}}},                                                                        // 4108 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4113, Callee: 300}}},                                                                        // 4109 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4111, Set: 77}}},                                                                          // 4110 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4113, Set: 356}}},                                                                         // 4111 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4109}, {Kind: Step, Target: 4110}}},                                                         // 4112 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4114}}},                                                                                     // 4113 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4116, Callee: 183}}},                                                                        // 4114 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4117, Callee: 336}}},                                                                        // 4115 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4115}, {Kind: Step, Target: 4117}}},                                                         // 4116 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4123}}},                                                                                     // 4117 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 335}}},                                                                        // 4118 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4120, Callee: 183}}},                                                                        // 4119 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4121, Callee: 336}}},                                                                        // 4120 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4123}}},                                                                                     // 4121 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4096}, {Kind: Step, Target: 4100}, {Kind: Step, Target: 4108}, {Kind: Step, Target: 4118}}}, // 4122 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 4123 emitTarget
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4132, Set: 87}}},                                                                          // 4124 emitEncoding
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4126, Set: 72}}},                                                                          // 4125 emitEncoding
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4133, Callee: 353}}},                                                                        // 4126 emitEncoding
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4130, Set: 67}}},                                                                          // 4127 emitEncoding
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4129, Set: 63}}},                                                                          // 4128 emitEncoding
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4131, Callee: 348}}},                                                                        // 4129 emitEncoding
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4128}, {Kind: Step, Target: 4131}}},                                                         // 4130 emitEncoding
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4133}}},                                                                                     // 4131 emitEncoding
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4125}, {Kind: Step, Target: 4127}}},                                                         // 4132 emitEncoding
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 4133 emitEncoding
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4145, Callee: 302}}},                                                                        // 4134 codecSink
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4145, Callee: 303}}},                                                                        // 4135 codecSink
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4145, Callee: 304}}},                                                                        // 4136 codecSink
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4145, Callee: 305}}},                                                                        // 4137 codecSink
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4145, Callee: 306}}},                                                                        // 4138 codecSink
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4145, Callee: 307}}},                                                                        // 4139 codecSink
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4145, Callee: 308}}},                                                                        // 4140 codecSink
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4145, Callee: 309}}},                                                                        // 4141 codecSink
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4145, Callee: 313}}},                                                                        // 4142 codecSink
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4145, Callee: 314}}},                                                                        // 4143 codecSink
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4134}, {Kind: Step, Target: 4135}, {Kind: Step, Target: 4136}, {Kind: Step, Target: 4137}, {Kind: Step, Target: 4138}, {Kind: Step, Target: 4139}, {Kind: Step, Target: 4140}, {Kind: Step, Target: 4141}, {Kind: Step, Target: 4142}, {Kind: Step, Target: 4143}}}, // 4144 codecSink
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                          // 4145 codecSink
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4147, Set: 139}}},                                             // 4146 kafkaSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4148, Callee: 355}}},                                            // 4147 kafkaSink
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4149, Set: 328}}},                                             // 4148 kafkaSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4152, Callee: 164}}},                                            // 4149 kafkaSink
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4151, Set: 60}}},                                              // 4150 kafkaSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4153, Callee: 317}}},                                            // 4151 kafkaSink
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4150}, {Kind: Step, Target: 4153}}},                             // 4152 kafkaSink
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                          // 4153 kafkaSink
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4155, Set: 140}}},                                             // 4154 natsSink
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4156, Callee: 355}}},                                            // 4155 natsSink
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4157, Set: 332}}},                                             // 4156 natsSink
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4158, Callee: 164}}},                                            // 4157 natsSink
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4159, Set: 60}}},                                              // 4158 natsSink
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 319}}},                                            // 4159 natsSink
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                          // 4160 natsSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4162, Set: 141}}},                                             // 4161 pulsarSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4163, Callee: 355}}},                                            // 4162 pulsarSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4164, Set: 328}}},                                             // 4163 pulsarSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4167, Callee: 164}}},                                            // 4164 pulsarSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4166, Set: 60}}},                                              // 4165 pulsarSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4168, Callee: 317}}},                                            // 4166 pulsarSink
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4165}, {Kind: Step, Target: 4168}}},                             // 4167 pulsarSink
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                          // 4168 pulsarSink
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4170, Set: 144}}},                                             // 4169 rabbitmqSink
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4171, Callee: 355}}},                                            // 4170 rabbitmqSink
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4172, Set: 333}}},                                             // 4171 rabbitmqSink
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4175, Callee: 164}}},                                            // 4172 rabbitmqSink
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 60}}},                                              // 4173 rabbitmqSink
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4176, Callee: 317}}},                                            // 4174 rabbitmqSink
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4173}, {Kind: Step, Target: 4176}}},                             // 4175 rabbitmqSink
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                          // 4176 rabbitmqSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4178, Set: 145}}},                                             // 4177 redisSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4179, Set: 336}}},                                             // 4178 redisSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4180, Callee: 355}}},                                            // 4179 redisSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4181, Set: 337}}},                                             // 4180 redisSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4184, Callee: 164}}},                                            // 4181 redisSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4183, Set: 60}}},                                              // 4182 redisSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4185, Callee: 315}}},                                            // 4183 redisSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4182}, {Kind: Step, Target: 4185}}},                             // 4184 redisSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                          // 4185 redisSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4187, Set: 146}}},                                             // 4186 mqttSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4188, Callee: 355}}},                                            // 4187 mqttSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4189, Set: 328}}},                                             // 4188 mqttSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4192, Callee: 164}}},                                            // 4189 mqttSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4191, Set: 60}}},                                              // 4190 mqttSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4193, Callee: 318}}},                                            // 4191 mqttSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4190}, {Kind: Step, Target: 4193}}},                             // 4192 mqttSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                          // 4193 mqttSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4195, Set: 147}}},                                             // 4194 zeromqSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4198, Callee: 355}}},                                            // 4195 zeromqSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4197, Set: 60}}},                                              // 4196 zeromqSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4199, Callee: 315}}},                                            // 4197 zeromqSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4196}, {Kind: Step, Target: 4199}}},                             // 4198 zeromqSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                          // 4199 zeromqSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4201, Set: 148}}},                                             // 4200 sqsSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4202, Callee: 355}}},                                            // 4201 sqsSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4203, Set: 333}}},                                             // 4202 sqsSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4205, Callee: 312}}},                                            // 4203 sqsSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4206, Callee: 310}}},                                            // 4204 sqsSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4204}, {Kind: Step, Target: 4206}}},                             // 4205 sqsSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4207}}},                                                         // 4206 sqsSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4208, Set: 60}}},                                              // 4207 sqsSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4209, Callee: 311}}},                                            // 4208 sqsSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                          // 4209 sqsSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4211, Set: 357}}},                                             // 4210 fifoGroup
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4215, Set: 300}}},                                             // 4211 fifoGroup
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4213, Set: 30}}},                                              // 4212 fifoGroup
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4216, Set: 127}}},                                             // 4213 fifoGroup
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4216, Callee: 134}}},                                            // 4214 fifoGroup
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4212}, {Kind: Step, Target: 4214}}},                             // 4215 fifoGroup
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                          // 4216 fifoGroup
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4219, Set: 358}}},                                             // 4217 sqsSinkMode
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4220, Callee: 192}}},                                            // 4218 sqsSinkMode
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4218}, {Kind: Step, Target: 4220}}},                             // 4219 sqsSinkMode
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                          // 4220 sqsSinkMode
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4226, Callee: 170}}},                                            // 4221 sqsQueue
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4223, Set: 258}}},                                             // 4222 sqsQueue
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4225, Callee: 170}}},                                            // 4223 sqsQueue
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4222}}},                                                         // 4224 sqsQueue
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4228}}},                                                         // 4225 sqsQueue
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4224}, {Kind: Step, Target: 4227}}},                             // 4226 sqsQueue
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4231}}},                                                         // 4227 sqsQueue
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4226}}},                                                         // 4228 sqsQueue
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4230, Set: 247}}},                                             // 4229 sqsQueue
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4232, Set: 357}}},                                             // 4230 sqsQueue
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4229}, {Kind: Step, Target: 4232}}},                             // 4231 sqsQueue
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4235}}},                                                         // 4232 sqsQueue
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4235, Set: 20}}},                                              // 4233 sqsQueue
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4221}, {Kind: Step, Target: 4233}}},                             // 4234 sqsQueue
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                          // 4235 sqsQueue
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4237, Set: 142}}},                                             // 4236 sentrySink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4240, Callee: 355}}},                                            // 4237 sentrySink
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4239, Set: 60}}},                                              // 4238 sentrySink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4241, Callee: 334}}},                                            // 4239 sentrySink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4238}, {Kind: Step, Target: 4241}}},                             // 4240 sentrySink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                          // 4241 sentrySink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4243, Set: 74}}},                                              // 4242 syslogSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4246, Callee: 355}}},                                            // 4243 syslogSink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4245, Set: 60}}},                                              // 4244 syslogSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4247, Callee: 315}}},                                            // 4245 syslogSink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4244}, {Kind: Step, Target: 4247}}},                             // 4246 syslogSink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                          // 4247 syslogSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4250, Set: 342}}},                                             // 4248 noAckMode
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4251, Callee: 192}}},                                            // 4249 noAckMode
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4249}, {Kind: Step, Target: 4251}}},                             // 4250 noAckMode
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                          // 4251 noAckMode
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4254, Set: 281}}},                                             // 4252 ackMode
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4255, Callee: 194}}},                                            // 4253 ackMode
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4253}, {Kind: Step, Target: 4255}}},                             // 4254 ackMode
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4257}}},                                                         // 4255 ackMode
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4258, Callee: 193}}},                                            // 4256 ackMode
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4256}, {Kind: Step, Target: 4258}}},                             // 4257 ackMode
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4260}}},                                                         // 4258 ackMode
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4261, Callee: 192}}},                                            // 4259 ackMode
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4259}, {Kind: Step, Target: 4261}}},                             // 4260 ackMode
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                          // 4261 ackMode
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4265, Callee: 315}}},                                            // 4262 brokerMode
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4265, Callee: 316}}},                                            // 4263 brokerMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4262}, {Kind: Step, Target: 4263}}},                             // 4264 brokerMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                          // 4265 brokerMode
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4267, Set: 340}}},                                             // 4266 mqttSinkMode
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4270, Callee: 159}}},                                            // 4267 mqttSinkMode
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4271, Callee: 192}}},                                            // 4268 mqttSinkMode
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4271, Callee: 316}}},                                            // 4269 mqttSinkMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4268}, {Kind: Step, Target: 4269}, {Kind: Step, Target: 4271}}}, // 4270 mqttSinkMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                          // 4271 mqttSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4276, Callee: 315}}},                                            // 4272 natsSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4274, Set: 359}}},                                             // 4273 natsSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4276, Callee: 316}}},                                            // 4274 natsSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4272}, {Kind: Step, Target: 4273}}},                             // 4275 natsSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                          // 4276 natsSinkMode
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4283, Callee: 321}}},                                            // 4277 rowSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4283, Callee: 322}}},                                            // 4278 rowSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4283, Callee: 323}}},                                            // 4279 rowSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4283, Callee: 324}}},                                            // 4280 rowSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4283, Callee: 325}}},                                            // 4281 rowSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4277}, {Kind: Step, Target: 4278}, {Kind: Step, Target: 4279}, {Kind: Step, Target: 4280}, {Kind: Step, Target: 4281}}}, // 4282 rowSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                                                      // 4283 rowSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4285, Set: 153}}},                                                                         // 4284 clickhouseSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4286, Callee: 355}}},                                                                        // 4285 clickhouseSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4287, Set: 360}}},                                                                         // 4286 clickhouseSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4288, Set: 28}}},                                                                          // 4287 clickhouseSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4289, Set: 361}}},                                                                         // 4288 clickhouseSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4291, Callee: 164}}},                                                                        // 4289 clickhouseSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4292, Callee: 327}}},                                                                        // 4290 clickhouseSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4290}, {Kind: Step, Target: 4292}}},                                                         // 4291 clickhouseSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4294}}},                                                                                     // 4292 clickhouseSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4295, Callee: 330}}},                                                                        // 4293 clickhouseSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4293}, {Kind: Step, Target: 4295}}},                                                         // 4294 clickhouseSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                                                      // 4295 clickhouseSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4297, Set: 154}}},                                                                         // 4296 postgresSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4298, Callee: 355}}},                                                                        // 4297 postgresSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4299, Set: 360}}},                                                                         // 4298 postgresSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4300, Set: 28}}},                                                                          // 4299 postgresSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4301, Set: 361}}},                                                                         // 4300 postgresSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4303, Callee: 164}}},                                                                        // 4301 postgresSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4304, Callee: 327}}},                                                                        // 4302 postgresSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4302}, {Kind: Step, Target: 4304}}},                                                         // 4303 postgresSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4311}}},                                                                                     // 4304 postgresSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4306, Set: 32}}},                                                                          // 4305 postgresSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4308, Set: 362}}},                                                                         // 4306 postgresSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4309, Callee: 329}}},                                                                        // 4307 postgresSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4307}, {Kind: Step, Target: 4309}}},                                                         // 4308 postgresSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4310}}},                                                                                     // 4309 postgresSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4312, Callee: 326}}},                                                                        // 4310 postgresSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4305}, {Kind: Step, Target: 4312}}},                                                         // 4311 postgresSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4314}}},                                                                                     // 4312 postgresSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4315, Callee: 330}}},                                                                        // 4313 postgresSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4313}, {Kind: Step, Target: 4315}}},                                                         // 4314 postgresSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                                                      // 4315 postgresSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4317, Set: 155}}},                                                                         // 4316 mysqlSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4318, Callee: 355}}},                                                                        // 4317 mysqlSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4319, Set: 360}}},                                                                         // 4318 mysqlSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4320, Set: 28}}},                                                                          // 4319 mysqlSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4321, Set: 361}}},                                                                         // 4320 mysqlSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4323, Callee: 164}}},                                                                        // 4321 mysqlSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4324, Callee: 327}}},                                                                        // 4322 mysqlSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4322}, {Kind: Step, Target: 4324}}},                                                         // 4323 mysqlSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4328}}},                                                                                     // 4324 mysqlSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4326, Set: 32}}},                                                                          // 4325 mysqlSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4327, Set: 362}}},                                                                         // 4326 mysqlSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4329, Callee: 326}}},                                                                        // 4327 mysqlSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4325}, {Kind: Step, Target: 4329}}},                                                         // 4328 mysqlSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4331}}},                                                                                     // 4329 mysqlSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4332, Callee: 330}}},                                                                        // 4330 mysqlSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4330}, {Kind: Step, Target: 4332}}},                                                         // 4331 mysqlSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                                                      // 4332 mysqlSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4334, Set: 156}}},                                                                         // 4333 mongodbSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4335, Callee: 355}}},                                                                        // 4334 mongodbSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4336, Set: 360}}},                                                                         // 4335 mongodbSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4337, Set: 28}}},                                                                          // 4336 mongodbSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4338, Set: 363}}},                                                                         // 4337 mongodbSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4340, Callee: 164}}},                                                                        // 4338 mongodbSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4341, Callee: 327}}},                                                                        // 4339 mongodbSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4339}, {Kind: Step, Target: 4341}}},                                                         // 4340 mongodbSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4347}}},                                                                                     // 4341 mongodbSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4343, Set: 32}}},                                                                          // 4342 mongodbSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4344, Set: 362}}},                                                                         // 4343 mongodbSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4345, Callee: 329}}},                                                                        // 4344 mongodbSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4346, Callee: 326}}},                                                                        // 4345 mongodbSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4348}}},                                                                                     // 4346 mongodbSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4342}, {Kind: Step, Target: 4348}}},                                                         // 4347 mongodbSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4350}}},                                                                                     // 4348 mongodbSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4351, Callee: 330}}},                                                                        // 4349 mongodbSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4349}, {Kind: Step, Target: 4351}}},                                                         // 4350 mongodbSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                                                      // 4351 mongodbSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4353, Set: 364}}},                                                                         // 4352 icebergSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4354, Set: 32}}},                                                                          // 4353 icebergSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4355, Set: 365}}},                                                                         // 4354 icebergSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4356, Callee: 355}}},                                                                        // 4355 icebergSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4357, Set: 361}}},                                                                         // 4356 icebergSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4359, Callee: 164}}},                                                                        // 4357 icebergSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4360, Callee: 327}}},                                                                        // 4358 icebergSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4358}, {Kind: Step, Target: 4360}}},                                                         // 4359 icebergSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4361}}},                                                                                     // 4360 icebergSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4362, Set: 366}}},                                                                         // 4361 icebergSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4363, Set: 20}}},                                                                          // 4362 icebergSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4364, Set: 367}}},                                                                         // 4363 icebergSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4365, Callee: 355}}},                                                                        // 4364 icebergSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4366, Callee: 331}}},                                                                        // 4365 icebergSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                                                      // 4366 icebergSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4368, Set: 368}}},                                                                         // 4367 conflictAction
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4369, Set: 369}}},                                                                         // 4368 conflictAction
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                                                      // 4369 conflictAction
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4371, Set: 324}}},                                                                         // 4370 valuesMap
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4372, Set: 260}}},                                                                         // 4371 valuesMap
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4377, Callee: 328}}},                                                                        // 4372 valuesMap
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4374, Set: 41}}},                                                                          // 4373 valuesMap
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4376, Callee: 328}}},                                                                        // 4374 valuesMap
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4373}}},                                                                                     // 4375 valuesMap
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4379}}},                                                                                     // 4376 valuesMap
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4375}, {Kind: Step, Target: 4378}}},                                                         // 4377 valuesMap
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4381}}},                                                                                     // 4378 valuesMap
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4377}}},                                                                                     // 4379 valuesMap
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4382, Set: 41}}},                                                                          // 4380 valuesMap
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4380}, {Kind: Step, Target: 4382}}},                                                         // 4381 valuesMap
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4383}}},                                                                                     // 4382 valuesMap
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4384, Set: 261}}},                                                                         // 4383 valuesMap
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                                                      // 4384 valuesMap
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4386, Set: 20}}},                                                                          // 4385 valueItem
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4387, Set: 194}}},                                                                         // 4386 valueItem
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4388, Callee: 134}}},                                                                        // 4387 valueItem
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                                                      // 4388 valueItem
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4390, Set: 40}}},                                                                          // 4389 conflictTarget
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4395, Set: 20}}},                                                                          // 4390 conflictTarget
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4392, Set: 41}}},                                                                          // 4391 conflictTarget
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4394, Set: 20}}},                                                                          // 4392 conflictTarget
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4391}}},                                                                                     // 4393 conflictTarget
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4397}}},                                                                                     // 4394 conflictTarget
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4393}, {Kind: Step, Target: 4396}}},                                                         // 4395 conflictTarget
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4399}}},                                                                                     // 4396 conflictTarget
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4395}}},                                                                                     // 4397 conflictTarget
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4400, Set: 41}}},                                                                          // 4398 conflictTarget
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4398}, {Kind: Step, Target: 4400}}},                                                         // 4399 conflictTarget
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4401}}},                                                                                     // 4400 conflictTarget
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4402, Set: 42}}},                                                                          // 4401 conflictTarget
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                                                      // 4402 conflictTarget
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4404, Set: 6}}},                                                                           // 4403 maxBatch
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4405, Set: 85}}},                                                                          // 4404 maxBatch
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4406, Set: 170}}},                                                                         // 4405 maxBatch
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4407, Callee: 158}}},                                                                        // 4406 maxBatch
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                                                      // 4407 maxBatch
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4409, Set: 211}}},                                                                         // 4408 commitPolicy
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4410, Set: 277}}},                                                                         // 4409 commitPolicy
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4411, Callee: 160}}},                                                                        // 4410 commitPolicy
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4412, Set: 85}}},                                                                          // 4411 commitPolicy
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4413, Set: 263}}},                                                                         // 4412 commitPolicy
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4414, Callee: 162}}},                                                                        // 4413 commitPolicy
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                                                      // 4414 commitPolicy
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4416, Set: 109}}},                                                                         // 4415 httpSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4418, Callee: 355}}},                                                                        // 4416 httpSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4419, Callee: 333}}},                                                                        // 4417 httpSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4417}, {Kind: Step, Target: 4419}}},                                                         // 4418 httpSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4420}}},                                                                                     // 4419 httpSink
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4421, Set: 62}}},                                                                          // 4420 httpSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4424, Callee: 134}}},                                                                        // 4421 httpSink
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4423, Set: 60}}},                                                                          // 4422 httpSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4425, Callee: 334}}},                                                                        // 4423 httpSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4422}, {Kind: Step, Target: 4425}}},                                                         // 4424 httpSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                                                      // 4425 httpSink
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4427, Set: 370}}},                                                                         // 4426 method
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4428, Callee: 134}}},                                                                        // 4427 method
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                                                      // 4428 method
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4431, Set: 281}}},                                                                         // 4429 requestMode
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4432, Callee: 192}}},                                                                        // 4430 requestMode
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4430}, {Kind: Step, Target: 4432}}},                                                         // 4431 requestMode
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                                                                                      // 4432 requestMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4434, Set: 106}}},                                                                         // 4433 clientSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4435, Set: 39}}},                                                                          // 4434 clientSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4438, Callee: 349}}},                                                                        // 4435 clientSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4437, Set: 60}}},                                                                          // 4436 clientSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4439, Callee: 316}}},                                                                        // 4437 clientSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4436}, {Kind: Step, Target: 4439}}},                                                         // 4438 clientSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                                                                                      // 4439 clientSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4441, Set: 170}}},                                                                         // 4440 clientBatch
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4442, Set: 85}}},                                                                          // 4441 clientBatch
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4443, Set: 304}}},                                                                         // 4442 clientBatch
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4444, Callee: 158}}},                                                                        // 4443 clientBatch
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4445, Set: 85}}},                                                                          // 4444 clientBatch
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4446, Set: 263}}},                                                                         // 4445 clientBatch
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4447, Callee: 162}}},                                                                        // 4446 clientBatch
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                                                                                      // 4447 clientBatch
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4449, Set: 177}}},                                                                         // 4448 alterEmitter
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4450, Callee: 371}}},                                                                        // 4449 alterEmitter
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4455, Callee: 338}}},                                                                        // 4450 alterEmitter
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4452, Set: 41}}},                                                                          // 4451 alterEmitter
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4454, Callee: 338}}},                                                                        // 4452 alterEmitter
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4451}}},                                                                                     // 4453 alterEmitter
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4457}}},                                                                                     // 4454 alterEmitter
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4453}, {Kind: Step, Target: 4456}}},                                                         // 4455 alterEmitter
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4459}}},                                                                                     // 4456 alterEmitter
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4455}}},                                                                                     // 4457 alterEmitter
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4460, Set: 371}}},                                                                         // 4458 alterEmitter
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4458}, {Kind: Step, Target: 4460}}},                                                         // 4459 alterEmitter
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                                                                                      // 4460 alterEmitter
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4491, Callee: 214}}},                                                                        // 4461 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4463, Set: 16}}},                                                                          // 4462 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4472, Set: 28}}},                                                                          // 4463 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4473, Callee: 301}}},                                                                        // 4464 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4468, Callee: 320}}},                                                                        // 4465 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4467, Set: 60}}},                                                                          // 4466 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4469, Callee: 334}}},                                                                        // 4467 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4466}, {Kind: Step, Target: 4469}}},                                                         // 4468 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4473}}},                                                                                     // 4469 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4473, Callee: 332}}},                                                                        // 4470 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4473, Callee: 335}}},                                                                        // 4471 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4464}, {Kind: Step, Target: 4465}, {Kind: Step, Target: 4470}, {Kind: Step, Target: 4471}}}, // 4472 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4491}}},                                                                                     // 4473 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4475, Set: 16}}},                                                                          // 4474 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4476, Set: 60}}},                                                                          // 4475 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4491, Callee: 339}}},                                                                        // 4476 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4478, Set: 16}}},                                                                          // 4477 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4479, Set: 106}}},                                                                         // 4478 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4491, Callee: 355}}},                                                                        // 4479 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4481, Set: 16}}},                                                                          // 4480 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4482, Set: 87}}},                                                                          // 4481 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4483, Set: 72}}},                                                                          // 4482 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4491, Callee: 353}}},                                                                        // 4483 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4485, Set: 52}}},                                                                          // 4484 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4491, Set: 87}}},                                                                          // 4485 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4487, Set: 16}}},                                                                          // 4486 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4491, Callee: 191}}},                                                                        // 4487 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4489, Set: 16}}},                                                                          // 4488 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4491, Callee: 331}}},                                                                        // 4489 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4461}, {Kind: Step, Target: 4462}, {Kind: Step, Target: 4474}, {Kind: Step, Target: 4477}, {Kind: Step, Target: 4480}, {Kind: Step, Target: 4484}, {Kind: Step, Target: 4486}, {Kind: Step, Target: 4488}}}, // 4490 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                                                                                      // 4491 emitterOperation
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4498, Callee: 317}}},                                                                        // 4492 anySinkMode
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4498, Callee: 318}}},                                                                        // 4493 anySinkMode
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4495, Set: 359}}},                                                                         // 4494 anySinkMode
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4498, Callee: 316}}},                                                                        // 4495 anySinkMode
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4498, Callee: 311}}},                                                                        // 4496 anySinkMode
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4492}, {Kind: Step, Target: 4493}, {Kind: Step, Target: 4494}, {Kind: Step, Target: 4496}}}, // 4497 anySinkMode
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                                                                                      // 4498 anySinkMode
	{Rule: 340, Edges: []Edge{{Kind: Refuse, Target: 4500, Set: 372}}},                                                                         // 4499 word
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                                                                                      // 4500 word
	{Rule: 341, Edges: []Edge{{Kind: Refuse, Target: 4502, Set: 372}}},                                                                         // 4501 name
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                                                                                      // 4502 name
	{Rule: 342, Edges: []Edge{{Kind: Refuse, Target: 4504, Set: 373}}},                                                                         // 4503 relayName
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                                                                                      // 4504 relayName
	{Rule: 343, Edges: []Edge{{Kind: Refuse, Target: 4506, Set: 374}}},                                                                         // 4505 ident
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                                                                                      // 4506 ident
	{Rule: 344, Edges: []Edge{{Kind: Refuse, Target: 4508, Set: 375}}},                                                                         // 4507 instantWord
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                                                                                      // 4508 instantWord
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4510, Callee: 341}}},                                                                        // 4509 freshName
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                                                      // 4510 freshName
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4512, Callee: 342}}},                                                                        // 4511 freshRelay
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                                                      // 4512 freshRelay
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4514, Callee: 341}}},                                                                        // 4513 freshField
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                                                      // 4514 freshField
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4516, Callee: 341}}},                                                                        // 4515 field
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                                                      // 4516 field
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4518, Callee: 341}}},                                                                        // 4517 schemaRef
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                                                      // 4518 schemaRef
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4520, Callee: 341}}},                                                                        // 4519 jsonWireSchemaRef
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                                                      // 4520 jsonWireSchemaRef
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4522, Callee: 341}}},                                                                        // 4521 cborWireSchemaRef
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                                                      // 4522 cborWireSchemaRef
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4524, Callee: 341}}},                                                                        // 4523 avroWireSchemaRef
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                                                      // 4524 avroWireSchemaRef
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4526, Callee: 341}}},                                                                        // 4525 codecRef
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                                                      // 4526 codecRef
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4528, Callee: 341}}},                                                                        // 4527 resourceRef
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                                                      // 4528 resourceRef
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4530, Callee: 341}}},                                                                        // 4529 clientRef
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                                                      // 4530 clientRef
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4532, Callee: 341}}},                                                                        // 4531 vhostRef
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                                                      // 4532 vhostRef
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4534, Callee: 341}}},                                                                        // 4533 endpointRef
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                                                      // 4534 endpointRef
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4536, Callee: 341}}},                                                                        // 4535 signalingRef
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                                                      // 4536 signalingRef
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4538, Callee: 341}}},                                                                        // 4537 branchRef
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                                                      // 4538 branchRef
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4540, Callee: 342}}},                                                                        // 4539 relayRef
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                                                      // 4540 relayRef
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4542, Callee: 341}}},                                                                        // 4541 ingestorRef
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                                                      // 4542 ingestorRef
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4544, Callee: 341}}},                                                                        // 4543 reingestorRef
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                                                      // 4544 reingestorRef
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4546, Callee: 341}}},                                                                        // 4545 junctionRef
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                                                      // 4546 junctionRef
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4548, Callee: 341}}},                                                                        // 4547 deduplicatorRef
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                                                      // 4548 deduplicatorRef
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4550, Callee: 341}}},                                                                        // 4549 reordererRef
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                                                      // 4550 reordererRef
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4552, Callee: 341}}},                                                                        // 4551 windowRef
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 733}}},                                                                                      // 4552 windowRef
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4554, Callee: 341}}},                                                                        // 4553 correlatorRef
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 735}}},                                                                                      // 4554 correlatorRef
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4556, Callee: 341}}},                                                                        // 4555 inferencerRef
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 737}}},                                                                                      // 4556 inferencerRef
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4558, Callee: 341}}},                                                                        // 4557 wasmRef
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 739}}},                                                                                      // 4558 wasmRef
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4560, Callee: 341}}},                                                                        // 4559 generatorRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 741}}},                                                                                      // 4560 generatorRef
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4562, Callee: 341}}},                                                                        // 4561 emitterRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 743}}},                                                                                      // 4562 emitterRef
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4564, Callee: 341}}},                                                                        // 4563 placementRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 745}}},                                                                                      // 4564 placementRef
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4566, Callee: 341}}},                                                                        // 4565 hashMapRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 747}}},                                                                                      // 4566 hashMapRef
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 4568, Callee: 341}}},                                                                        // 4567 udfRef
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 749}}},                                                                                      // 4568 udfRef
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 4570, Callee: 341}}},                                                                        // 4569 nodeMember
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 751}}},                                                                                      // 4570 nodeMember
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 4572, Callee: 341}}},                                                                        // 4571 domainRef
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 753}}},                                                                                      // 4572 domainRef
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 4574, Callee: 341}}},                                                                        // 4573 userRef
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 755}}},                                                                                      // 4574 userRef
	{Rule: 378, Edges: []Edge{{Kind: Call, Target: 4576, Callee: 341}}},                                                                        // 4575 tokenRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 757}}},                                                                                      // 4576 tokenRef
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 4578, Callee: 341}}},                                                                        // 4577 subscriptionRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 759}}},                                                                                      // 4578 subscriptionRef
	{Rule: 380, Edges: []Edge{{Kind: Call, Target: 4580, Callee: 168}}},                                                                        // 4579 nodeRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 761}}},                                                                                      // 4580 nodeRef
	{Rule: 380}, // 4581 nodeRef
}
