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
	NsplParserRULE_nextPage:              550,
	NsplParserRULE_pollCursor:            552,
	NsplParserRULE_prometheusSource:      554,
	NsplParserRULE_pulsarSource:          556,
	NsplParserRULE_rabbitmqSource:        558,
	NsplParserRULE_sqsSource:             560,
	NsplParserRULE_redisSource:           562,
	NsplParserRULE_jetStreamSource:       564,
	NsplParserRULE_redisStreamSource:     566,
	NsplParserRULE_payloadField:          568,
	NsplParserRULE_mqttSource:            570,
	NsplParserRULE_zeromqSource:          572,
	NsplParserRULE_websocketsSource:      574,
	NsplParserRULE_syslogSource:          576,
	NsplParserRULE_clientSource:          578,
	NsplParserRULE_requiredUsers:         580,
	NsplParserRULE_instances:             582,
	NsplParserRULE_logMode:               584,
	NsplParserRULE_mqttMode:              586,
	NsplParserRULE_ackParallel:           588,
	NsplParserRULE_batchTimeout:          590,
	NsplParserRULE_ackSequential:         592,
	NsplParserRULE_noAckParallel:         594,
	NsplParserRULE_noAckSequential:       596,
	NsplParserRULE_quiesce:               598,
	NsplParserRULE_quiesceMode:           600,
	NsplParserRULE_ingestorEntity:        602,
	NsplParserRULE_alterIngestor:         604,
	NsplParserRULE_ingestorOperation:     606,
	NsplParserRULE_createEmitter:         608,
	NsplParserRULE_emitTarget:            610,
	NsplParserRULE_emitEncoding:          612,
	NsplParserRULE_codecSink:             614,
	NsplParserRULE_kafkaSink:             616,
	NsplParserRULE_natsSink:              618,
	NsplParserRULE_pulsarSink:            620,
	NsplParserRULE_rabbitmqSink:          622,
	NsplParserRULE_redisSink:             624,
	NsplParserRULE_redisStreamSink:       626,
	NsplParserRULE_mqttSink:              628,
	NsplParserRULE_zeromqSink:            630,
	NsplParserRULE_sqsSink:               632,
	NsplParserRULE_fifoGroup:             634,
	NsplParserRULE_sqsSinkMode:           636,
	NsplParserRULE_sqsQueue:              638,
	NsplParserRULE_sentrySink:            640,
	NsplParserRULE_syslogSink:            642,
	NsplParserRULE_noAckMode:             644,
	NsplParserRULE_ackMode:               646,
	NsplParserRULE_brokerMode:            648,
	NsplParserRULE_mqttSinkMode:          650,
	NsplParserRULE_natsSinkMode:          652,
	NsplParserRULE_rowSink:               654,
	NsplParserRULE_clickhouseSink:        656,
	NsplParserRULE_postgresSink:          658,
	NsplParserRULE_mysqlSink:             660,
	NsplParserRULE_mongodbSink:           662,
	NsplParserRULE_icebergSink:           664,
	NsplParserRULE_conflictAction:        666,
	NsplParserRULE_conflictDelete:        668,
	NsplParserRULE_valuesMap:             670,
	NsplParserRULE_valueItem:             672,
	NsplParserRULE_conflictTarget:        674,
	NsplParserRULE_maxBatch:              676,
	NsplParserRULE_commitPolicy:          678,
	NsplParserRULE_httpSink:              680,
	NsplParserRULE_method:                682,
	NsplParserRULE_requestMode:           684,
	NsplParserRULE_clientSink:            686,
	NsplParserRULE_clientBatch:           688,
	NsplParserRULE_alterEmitter:          690,
	NsplParserRULE_emitterOperation:      692,
	NsplParserRULE_anySinkMode:           694,
	NsplParserRULE_word:                  696,
	NsplParserRULE_name:                  698,
	NsplParserRULE_relayName:             700,
	NsplParserRULE_ident:                 702,
	NsplParserRULE_instantWord:           704,
	NsplParserRULE_freshName:             706,
	NsplParserRULE_freshRelay:            708,
	NsplParserRULE_freshField:            710,
	NsplParserRULE_field:                 712,
	NsplParserRULE_schemaRef:             714,
	NsplParserRULE_jsonWireSchemaRef:     716,
	NsplParserRULE_cborWireSchemaRef:     718,
	NsplParserRULE_avroWireSchemaRef:     720,
	NsplParserRULE_codecRef:              722,
	NsplParserRULE_resourceRef:           724,
	NsplParserRULE_clientRef:             726,
	NsplParserRULE_vhostRef:              728,
	NsplParserRULE_endpointRef:           730,
	NsplParserRULE_signalingRef:          732,
	NsplParserRULE_branchRef:             734,
	NsplParserRULE_relayRef:              736,
	NsplParserRULE_ingestorRef:           738,
	NsplParserRULE_reingestorRef:         740,
	NsplParserRULE_junctionRef:           742,
	NsplParserRULE_deduplicatorRef:       744,
	NsplParserRULE_reordererRef:          746,
	NsplParserRULE_windowRef:             748,
	NsplParserRULE_correlatorRef:         750,
	NsplParserRULE_inferencerRef:         752,
	NsplParserRULE_wasmRef:               754,
	NsplParserRULE_generatorRef:          756,
	NsplParserRULE_emitterRef:            758,
	NsplParserRULE_placementRef:          760,
	NsplParserRULE_hashMapRef:            762,
	NsplParserRULE_udfRef:                764,
	NsplParserRULE_nodeMember:            766,
	NsplParserRULE_domainRef:             768,
	NsplParserRULE_userRef:               770,
	NsplParserRULE_tokenRef:              772,
	NsplParserRULE_subscriptionRef:       774,
	NsplParserRULE_nodeRef:               776,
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
	{{403, 403}},                         // 20
	{{249, 249}},                         // 21
	{{199, 199}},                         // 22
	{{402, 402}},                         // 23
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
	{{411, 411}},                         // 40
	{{413, 413}},                         // 41
	{{412, 412}},                         // 42
	{{172, 172}},                         // 43
	{{223, 223}},                         // 44
	{{9, 9}},                             // 45
	{{422, 422}},                         // 46
	{{421, 421}},                         // 47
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
	{{378, 378}},                         // 184
	{{379, 379}},                         // 185
	{{380, 380}},                         // 186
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
	{{419, 419}},                         // 197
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
	{{162, 162}, {418, 418}},             // 229
	{{426, 428}},                         // 230
	{{418, 418}, {425, 425}, {431, 431}}, // 231
	{{419, 424}, {429, 430}},             // 232
	{{352, 352}},                         // 233
	{{162, 162}},                         // 234
	{{350, 350}},                         // 235
	{{351, 351}, {353, 353}},             // 236
	{{349, 349}},                         // 237
	{{166, 166}},                         // 238
	{{85, 85}, {166, 166}, {257, 257}, {402, 403}}, // 239
	{{415, 415}}, // 240
	{{426, 426}}, // 241
	{{409, 409}}, // 242
	{{410, 410}}, // 243
	{{111, 111}}, // 244
	{{383, 383}}, // 245
	{{384, 384}}, // 246
	{{385, 385}}, // 247
	{{381, 381}}, // 248
	{{382, 382}}, // 249
	{{417, 417}}, // 250
	{{389, 389}}, // 251
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {386, 388}}, // 252
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {390, 400}},   // 253
	{{81, 81}},                           // 254
	{{207, 207}},                         // 255
	{{12, 12}, {59, 59}},                 // 256
	{{153, 153}, {401, 401}},             // 257
	{{401, 401}},                         // 258
	{{85, 85}, {257, 257}, {402, 403}},   // 259
	{{136, 136}},                         // 260
	{{418, 418}},                         // 261
	{{41, 41}},                           // 262
	{{407, 407}},                         // 263
	{{408, 408}},                         // 264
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
	{{418, 418}, {425, 425}},             // 328
	{{52, 52}},                           // 329
	{{242, 242}},                         // 330
	{{255, 255}},                         // 331
	{{345, 345}},                         // 332
	{{84, 84}, {234, 234}, {344, 344}},   // 333
	{{44, 44}},                           // 334
	{{244, 244}},                         // 335
	{{196, 196}},                         // 336
	{{78, 78}},                           // 337
	{{375, 375}},                         // 338
	{{376, 376}},                         // 339
	{{373, 373}},                         // 340
	{{195, 195}},                         // 341
	{{192, 192}},                         // 342
	{{30, 30}},                           // 343
	{{129, 129}},                         // 344
	{{377, 377}},                         // 345
	{{227, 227}},                         // 346
	{{181, 181}},                         // 347
	{{194, 194}},                         // 348
	{{31, 31}},                           // 349
	{{165, 165}},                         // 350
	{{314, 314}},                         // 351
	{{327, 327}},                         // 352
	{{295, 295}},                         // 353
	{{310, 310}},                         // 354
	{{305, 305}, {307, 307}},             // 355
	{{316, 316}},                         // 356
	{{290, 290}},                         // 357
	{{132, 132}, {157, 157}, {193, 193}}, // 358
	{{197, 197}, {236, 236}},             // 359
	{{30, 30}, {377, 377}},               // 360
	{{244, 244}, {377, 377}},             // 361
	{{325, 325}},                         // 362
	{{75, 75}, {312, 312}},               // 363
	{{75, 75}, {296, 296}},               // 364
	{{302, 302}},                         // 365
	{{293, 293}},                         // 366
	{{344, 344}},                         // 367
	{{87, 87}},                           // 368
	{{16, 16}, {231, 231}},               // 369
	{{121, 121}},                         // 370
	{{247, 247}},                         // 371
	{{42, 42}},                           // 372
	{{38, 38}},                           // 373
	{{109, 109}},                         // 374
	{{14, 14}, {98, 98}, {218, 218}},     // 375
	{{140, 140}},                         // 376
	{{28, 28}},                           // 377
	{{60, 60}},                           // 378
	{{163, 163}},                         // 379
	{{269, 269}},                         // 380
	{{374, 374}},                         // 381
	{{303, 303}},                         // 382
	{{300, 300}},                         // 383
	{{402, 403}, {407, 432}},             // 384
	{{21, 21}, {151, 151}, {402, 403}, {407, 432}}, // 385
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {381, 385}, {402, 403}, {407, 432}}, // 386
	{{164, 164}, {402, 403}, {407, 432}}, // 387
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 778}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 781}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 811}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 813}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 844}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 855}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 857}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 879}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 884}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 893}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 903}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 905}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 910}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 914}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 924}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 926}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 930}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 932}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 938}}},             // 36 alterUser
	{Rule: 18, Stop: true},                                           // 37 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 944}}},             // 38 dropDomain
	{Rule: 19, Stop: true},                                           // 39 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 950}}},             // 40 dropUser
	{Rule: 20, Stop: true},                                           // 41 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 956}}},             // 42 grant
	{Rule: 21, Stop: true},                                           // 43 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 961}}},             // 44 revoke
	{Rule: 22, Stop: true},                                           // 45 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 966}}},             // 46 scopedRight
	{Rule: 23, Stop: true},                                           // 47 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 973}}},             // 48 showGrants
	{Rule: 24, Stop: true},                                           // 49 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 977}}},             // 50 createToken
	{Rule: 25, Stop: true},                                           // 51 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 986}}},             // 52 dropToken
	{Rule: 26, Stop: true},                                           // 53 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 994}}},             // 54 forUser
	{Rule: 27, Stop: true},                                           // 55 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 997}}},             // 56 createSchema
	{Rule: 28, Stop: true},                                           // 57 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1001}}},            // 58 fieldList
	{Rule: 29, Stop: true},                                           // 59 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1015}}},            // 60 schemaField
	{Rule: 30, Stop: true},                                           // 61 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1028}}},            // 62 fieldModifiers
	{Rule: 31, Stop: true},                                           // 63 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1047}}},            // 64 nervixType
	{Rule: 32, Stop: true},                                           // 65 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1049}}},            // 66 scalarType
	{Rule: 33, Stop: true},                                           // 67 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1051}}},            // 68 dimension
	{Rule: 34, Stop: true},                                           // 69 dimension
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1053}}},            // 70 alterSchema
	{Rule: 35, Stop: true},                                           // 71 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1088}}},            // 72 schemaOperation
	{Rule: 36, Stop: true},                                           // 73 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1090}}},            // 74 createWireSchema
	{Rule: 37, Stop: true},                                           // 75 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1129}}},            // 76 wireMode
	{Rule: 38, Stop: true},                                           // 77 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1132}}},            // 78 jsonField
	{Rule: 39, Stop: true},                                           // 79 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1144}}},            // 80 fieldPlace
	{Rule: 40, Stop: true},                                           // 81 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1146}}},            // 82 jsonType
	{Rule: 41, Stop: true},                                           // 83 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1148}}},            // 84 avroField
	{Rule: 42, Stop: true},                                           // 85 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1156}}},            // 86 named
	{Rule: 43, Stop: true},                                           // 87 named
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1159}}},            // 88 avroType
	{Rule: 44, Stop: true},                                           // 89 avroType
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1161}}},            // 90 alterWireSchema
	{Rule: 45, Stop: true},                                           // 91 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1217}}},            // 92 jsonWireOperation
	{Rule: 46, Stop: true},                                           // 93 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1230}}},            // 94 avroWireOperation
	{Rule: 47, Stop: true},                                           // 95 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1253}}},            // 96 wireOperation
	{Rule: 48, Stop: true},                                           // 97 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1255}}},            // 98 createCodec
	{Rule: 49, Stop: true},                                           // 99 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1267}}},            // 100 jsonCodec
	{Rule: 50, Stop: true},                                           // 101 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1277}}},            // 102 cborCodec
	{Rule: 51, Stop: true},                                           // 103 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1287}}},            // 104 avroCodec
	{Rule: 52, Stop: true},                                           // 105 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1297}}},            // 106 jaqCodec
	{Rule: 53, Stop: true},                                           // 107 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1305}}},            // 108 protobufCodec
	{Rule: 54, Stop: true},                                           // 109 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1318}}},            // 110 syslogCodec
	{Rule: 55, Stop: true},                                           // 111 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1323}}},            // 112 textCodec
	{Rule: 56, Stop: true},                                           // 113 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1341}}},            // 114 textFormat
	{Rule: 57, Stop: true},                                           // 115 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1343}}},            // 116 codecJaq
	{Rule: 58, Stop: true},                                           // 117 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1356}}},            // 118 onIngestion
	{Rule: 59, Stop: true},                                           // 119 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1360}}},            // 120 onEmitting
	{Rule: 60, Stop: true},                                           // 121 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1364}}},            // 122 jaqFuel
	{Rule: 61, Stop: true},                                           // 123 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1368}}},            // 124 codecEncode
	{Rule: 62, Stop: true},                                           // 125 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1380}}},            // 126 encodeRule
	{Rule: 63, Stop: true},                                           // 127 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1390}}},            // 128 fieldEncoding
	{Rule: 64, Stop: true},                                           // 129 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1392}}},            // 130 createResource
	{Rule: 65, Stop: true},                                           // 131 createResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1395}}},            // 132 dropResource
	{Rule: 66, Stop: true},                                           // 133 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1401}}},            // 134 uploadResource
	{Rule: 67, Stop: true},                                           // 135 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1407}}},            // 136 rebindResource
	{Rule: 68, Stop: true},                                           // 137 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1440}}},            // 138 rebindUser
	{Rule: 69, Stop: true},                                           // 139 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1442}}},            // 140 createVhost
	{Rule: 70, Stop: true},                                           // 141 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1455}}},            // 142 withTls
	{Rule: 71, Stop: true},                                           // 143 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1461}}},            // 144 createEndpoint
	{Rule: 72, Stop: true},                                           // 145 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1478}}},            // 146 requirement
	{Rule: 73, Stop: true},                                           // 147 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1496}}},            // 148 signature
	{Rule: 74, Stop: true},                                           // 149 signature
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1502}}},            // 150 withSignaling
	{Rule: 75, Stop: true},                                           // 151 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1507}}},            // 152 path
	{Rule: 76, Stop: true},                                           // 153 path
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1509}}},            // 154 createSignaling
	{Rule: 77, Stop: true},                                           // 155 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1548}}},            // 156 signalingFormat
	{Rule: 78, Stop: true},                                           // 157 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1566}}},            // 158 signalingStep
	{Rule: 79, Stop: true},                                           // 159 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1568}}},            // 160 capture
	{Rule: 80, Stop: true},                                           // 161 capture
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1571}}},            // 162 failJaq
	{Rule: 81, Stop: true},                                           // 163 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1575}}},            // 164 programs
	{Rule: 82, Stop: true},                                           // 165 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1583}}},            // 166 createBranch
	{Rule: 83, Stop: true},                                           // 167 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1595}}},            // 168 branchLimit
	{Rule: 84, Stop: true},                                           // 169 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1601}}},            // 170 createRelay
	{Rule: 85, Stop: true},                                           // 171 createRelay
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1618}}},            // 172 materializedState
	{Rule: 86, Stop: true},                                           // 173 materializedState
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1625}}},            // 174 alterRelay
	{Rule: 87, Stop: true},                                           // 175 alterRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1652}}},            // 176 relayOperation
	{Rule: 88, Stop: true},                                           // 177 relayOperation
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1654}}},            // 178 createClient
	{Rule: 89, Stop: true},                                           // 179 createClient
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1687}}},            // 180 clientType
	{Rule: 90, Stop: true},                                           // 181 clientType
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1689}}},            // 182 mount
	{Rule: 91, Stop: true},                                           // 183 mount
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1694}}},            // 184 createPlacement
	{Rule: 92, Stop: true},                                           // 185 createPlacement
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1705}}},            // 186 nodeMembers
	{Rule: 93, Stop: true},                                           // 187 nodeMembers
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1713}}},            // 188 nodeTargets
	{Rule: 94, Stop: true},                                           // 189 nodeTargets
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1721}}},            // 190 alterPlacement
	{Rule: 95, Stop: true},                                           // 191 alterPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1748}}},            // 192 placementOperation
	{Rule: 96, Stop: true},                                           // 193 placementOperation
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1750}}},            // 194 createHashMap
	{Rule: 97, Stop: true},                                           // 195 createHashMap
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1761}}},            // 196 lookup
	{Rule: 98, Stop: true},                                           // 197 lookup
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1816}}},            // 198 createUdf
	{Rule: 99, Stop: true},                                           // 199 createUdf
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1818}}},           // 200 udfArgument
	{Rule: 100, Stop: true},                                          // 201 udfArgument
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1823}}},           // 202 createSubscription
	{Rule: 101, Stop: true},                                          // 203 createSubscription
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1836}}},           // 204 sampleRate
	{Rule: 102, Stop: true},                                          // 205 sampleRate
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1841}}},           // 206 deleteSubscription
	{Rule: 103, Stop: true},                                          // 207 deleteSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1845}}},           // 208 dropStatement
	{Rule: 104, Stop: true},                                          // 209 dropStatement
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1995}}},           // 210 droppedModel
	{Rule: 105, Stop: true},                                          // 211 droppedModel
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1997}}},           // 212 showStatement
	{Rule: 106, Stop: true},                                          // 213 showStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2032}}},           // 214 showCreateDomain
	{Rule: 107, Stop: true},                                          // 215 showCreateDomain
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2100}}},           // 216 modelRef
	{Rule: 108, Stop: true},                                          // 217 modelRef
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2102}}},           // 218 describeStatement
	{Rule: 109, Stop: true},                                          // 219 describeStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2162}}},           // 220 describedModel
	{Rule: 110, Stop: true},                                          // 221 describedModel
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2164}}},           // 222 branchBindings
	{Rule: 111, Stop: true},                                          // 223 branchBindings
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2178}}},           // 224 branchBinding
	{Rule: 112, Stop: true},                                          // 225 branchBinding
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2182}}},           // 226 describeTransaction
	{Rule: 113, Stop: true},                                          // 227 describeTransaction
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2193}}},           // 228 formatSelector
	{Rule: 114, Stop: true},                                          // 229 formatSelector
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2196}}},           // 230 cordonNode
	{Rule: 115, Stop: true},                                          // 231 cordonNode
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2200}}},           // 232 uncordonNode
	{Rule: 116, Stop: true},                                          // 233 uncordonNode
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2204}}},           // 234 drainNode
	{Rule: 117, Stop: true},                                          // 235 drainNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2208}}},           // 236 dropNode
	{Rule: 118, Stop: true},                                          // 237 dropNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2214}}},           // 238 rebalance
	{Rule: 119, Stop: true},                                          // 239 rebalance
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2219}}},           // 240 relocate
	{Rule: 120, Stop: true},                                          // 241 relocate
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2228}}},           // 242 relocation
	{Rule: 121, Stop: true},                                          // 243 relocation
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2246}}},           // 244 members
	{Rule: 122, Stop: true},                                          // 245 members
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2254}}},           // 246 preferences
	{Rule: 123, Stop: true},                                          // 247 preferences
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2286}}},           // 248 member
	{Rule: 124, Stop: true},                                          // 249 member
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2288}}},           // 250 useDomain
	{Rule: 125, Stop: true},                                          // 251 useDomain
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2291}}},           // 252 listDomains
	{Rule: 126, Stop: true},                                          // 253 listDomains
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2294}}},           // 254 begin
	{Rule: 127, Stop: true},                                          // 255 begin
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2296}}},           // 256 commit
	{Rule: 128, Stop: true},                                          // 257 commit
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2298}}},           // 258 revert
	{Rule: 129, Stop: true},                                          // 259 revert
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2300}}},           // 260 attachTransaction
	{Rule: 130, Stop: true},                                          // 261 attachTransaction
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2304}}},           // 262 backup
	{Rule: 131, Stop: true},                                          // 263 backup
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2354}}},           // 264 restore
	{Rule: 132, Stop: true},                                          // 265 restore
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2358}}},           // 266 restoreOptions
	{Rule: 133, Stop: true},                                          // 267 restoreOptions
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2367}}},           // 268 expr
	{Rule: 134, Stop: true},                                          // 269 expr
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2387}}},           // 270 term
	{Rule: 135, Stop: true},                                          // 271 term
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2455}}},           // 272 comparison
	{Rule: 136, Stop: true},                                          // 273 comparison
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2468}}},           // 274 primary
	{Rule: 137, Stop: true},                                          // 275 primary
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2470}}},           // 276 literal
	{Rule: 138, Stop: true},                                          // 277 literal
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2472}}},           // 278 udfCall
	{Rule: 139, Stop: true},                                          // 279 udfCall
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2479}}},           // 280 call
	{Rule: 140, Stop: true},                                          // 281 call
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2510}}},           // 282 nestedType
	{Rule: 141, Stop: true},                                          // 283 nestedType
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2512}}},           // 284 functionName
	{Rule: 142, Stop: true},                                          // 285 functionName
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2525}}},           // 286 arguments
	{Rule: 143, Stop: true},                                          // 287 arguments
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2527}}},           // 288 array
	{Rule: 144, Stop: true},                                          // 289 array
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2541}}},           // 290 ifExpr
	{Rule: 145, Stop: true},                                          // 291 ifExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2549}}},           // 292 caseExpr
	{Rule: 146, Stop: true},                                          // 293 caseExpr
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2564}}},           // 294 caseOperand
	{Rule: 147, Stop: true},                                          // 295 caseOperand
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2566}}},           // 296 whenArm
	{Rule: 148, Stop: true},                                          // 297 whenArm
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2577}}},           // 298 fieldRef
	{Rule: 149, Stop: true},                                          // 299 fieldRef
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2579}}},           // 300 stateRef
	{Rule: 150, Stop: true},                                          // 301 stateRef
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2585}}},           // 302 fieldName
	{Rule: 151, Stop: true},                                          // 303 fieldName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2587}}},           // 304 scope
	{Rule: 152, Stop: true},                                          // 305 scope
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2589}}},           // 306 castType
	{Rule: 153, Stop: true},                                          // 307 castType
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2591}}},           // 308 ifNotExists
	{Rule: 154, Stop: true},                                          // 309 ifNotExists
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2595}}},           // 310 ifExists
	{Rule: 155, Stop: true},                                          // 311 ifExists
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2598}}},           // 312 orReplace
	{Rule: 156, Stop: true},                                          // 313 orReplace
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2601}}},           // 314 attachment
	{Rule: 157, Stop: true},                                          // 315 attachment
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2603}}},           // 316 count
	{Rule: 158, Stop: true},                                          // 317 count
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2605}}},           // 318 unsigned
	{Rule: 159, Stop: true},                                          // 319 unsigned
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2607}}},           // 320 duration
	{Rule: 160, Stop: true},                                          // 321 duration
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2610}}},           // 322 durationUnit
	{Rule: 161, Stop: true},                                          // 323 durationUnit
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2612}}},           // 324 byteSize
	{Rule: 162, Stop: true},                                          // 325 byteSize
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2615}}},           // 326 byteUnit
	{Rule: 163, Stop: true},                                          // 327 byteUnit
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2619}}},           // 328 externalName
	{Rule: 164, Stop: true},                                          // 329 externalName
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2621}}},           // 330 literalValue
	{Rule: 165, Stop: true},                                          // 331 literalValue
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2623}}},           // 332 resourceBinding
	{Rule: 166, Stop: true},                                          // 333 resourceBinding
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2628}}},           // 334 versionSelector
	{Rule: 167, Stop: true},                                          // 335 versionSelector
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2643}}},           // 336 hostName
	{Rule: 168, Stop: true},                                          // 337 hostName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2645}}},           // 338 hostLabel
	{Rule: 169, Stop: true},                                          // 339 hostLabel
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2662}}},           // 340 hostAtom
	{Rule: 170, Stop: true},                                          // 341 hostAtom
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2664}}},           // 342 configBlock
	{Rule: 171, Stop: true},                                          // 343 configBlock
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2681}}},           // 344 configEntry
	{Rule: 172, Stop: true},                                          // 345 configEntry
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2688}}},           // 346 configValue
	{Rule: 173, Stop: true},                                          // 347 configValue
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2690}}},           // 348 inputs
	{Rule: 174, Stop: true},                                          // 349 inputs
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2701}}},           // 350 input
	{Rule: 175, Stop: true},                                          // 351 input
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2705}}},           // 352 collect
	{Rule: 176, Stop: true},                                          // 353 collect
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2714}}},           // 354 filter
	{Rule: 177, Stop: true},                                          // 355 filter
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2717}}},           // 356 whereClause
	{Rule: 178, Stop: true},                                          // 357 whereClause
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2724}}},           // 358 branching
	{Rule: 179, Stop: true},                                          // 359 branching
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2726}}},           // 360 stateDependency
	{Rule: 180, Stop: true},                                          // 361 stateDependency
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2749}}},           // 362 statePolicy
	{Rule: 181, Stop: true},                                          // 363 statePolicy
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2753}}},           // 364 defaultSet
	{Rule: 182, Stop: true},                                          // 365 defaultSet
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2759}}},           // 366 construction
	{Rule: 183, Stop: true},                                          // 367 construction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2770}}},           // 368 inherit
	{Rule: 184, Stop: true},                                          // 369 inherit
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2793}}},           // 370 inheritItem
	{Rule: 185, Stop: true},                                          // 371 inheritItem
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2798}}},           // 372 setClause
	{Rule: 186, Stop: true},                                          // 373 setClause
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2807}}},           // 374 assignment
	{Rule: 187, Stop: true},                                          // 375 assignment
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2815}}},           // 376 setTarget
	{Rule: 188, Stop: true},                                          // 377 setTarget
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2817}}},           // 378 invokeClause
	{Rule: 189, Stop: true},                                          // 379 invokeClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2826}}},           // 380 invocation
	{Rule: 190, Stop: true},                                          // 381 invocation
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2831}}},           // 382 flush
	{Rule: 191, Stop: true},                                          // 383 flush
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2842}}},           // 384 retry
	{Rule: 192, Stop: true},                                          // 385 retry
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2849}}},           // 386 ackTimeout
	{Rule: 193, Stop: true},                                          // 387 ackTimeout
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2855}}},           // 388 ackWindow
	{Rule: 194, Stop: true},                                          // 389 ackWindow
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2857}}},           // 390 parallel
	{Rule: 195, Stop: true},                                          // 391 parallel
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2862}}},           // 392 messageError
	{Rule: 196, Stop: true},                                          // 393 messageError
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2881}}},           // 394 errorSet
	{Rule: 197, Stop: true},                                          // 395 errorSet
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2885}}},           // 396 generalError
	{Rule: 198, Stop: true},                                          // 397 generalError
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2893}}},           // 398 route
	{Rule: 199, Stop: true},                                          // 399 route
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2902}}},           // 400 into
	{Rule: 200, Stop: true},                                          // 401 into
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2910}}},           // 402 entryRoute
	{Rule: 201, Stop: true},                                          // 403 entryRoute
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2937}}},           // 404 entryBranch
	{Rule: 202, Stop: true},                                          // 405 entryBranch
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2943}}},           // 406 branchSet
	{Rule: 203, Stop: true},                                          // 407 branchSet
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2951}}},           // 408 setRoute
	{Rule: 204, Stop: true},                                          // 409 setRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2966}}},           // 410 windowRoute
	{Rule: 205, Stop: true},                                          // 411 windowRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2978}}},           // 412 wasmRoute
	{Rule: 206, Stop: true},                                          // 413 wasmRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2989}}},           // 414 addedRoute
	{Rule: 207, Stop: true},                                          // 415 addedRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2998}}},           // 416 addedEntryRoute
	{Rule: 208, Stop: true},                                          // 417 addedEntryRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3010}}},           // 418 addedSetRoute
	{Rule: 209, Stop: true},                                          // 419 addedSetRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3022}}},           // 420 createReingestor
	{Rule: 210, Stop: true},                                          // 421 createReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3040}}},           // 422 alterReingestor
	{Rule: 211, Stop: true},                                          // 423 alterReingestor
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3054}}},           // 424 reingestorOperation
	{Rule: 212, Stop: true},                                          // 425 reingestorOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3084}}},           // 426 nodeOperation
	{Rule: 213, Stop: true},                                          // 427 nodeOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3110}}},           // 428 inputOperation
	{Rule: 214, Stop: true},                                          // 429 inputOperation
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3112}}},           // 430 createJunction
	{Rule: 215, Stop: true},                                          // 431 createJunction
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3136}}},           // 432 unnest
	{Rule: 216, Stop: true},                                          // 433 unnest
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3145}}},           // 434 unnestedList
	{Rule: 217, Stop: true},                                          // 435 unnestedList
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3150}}},           // 436 createDeduplicator
	{Rule: 218, Stop: true},                                          // 437 createDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3173}}},           // 438 deduplicateOn
	{Rule: 219, Stop: true},                                          // 439 deduplicateOn
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3183}}},           // 440 maxTime
	{Rule: 220, Stop: true},                                          // 441 maxTime
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3187}}},           // 442 createReorderer
	{Rule: 221, Stop: true},                                          // 443 createReorderer
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3210}}},           // 444 orderBy
	{Rule: 222, Stop: true},                                          // 445 orderBy
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3225}}},           // 446 processorOperation
	{Rule: 223, Stop: true},                                          // 447 processorOperation
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3227}}},           // 448 alterJunction
	{Rule: 224, Stop: true},                                          // 449 alterJunction
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3237}}},           // 450 alterDeduplicator
	{Rule: 225, Stop: true},                                          // 451 alterDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3252}}},           // 452 deduplicatorOperation
	{Rule: 226, Stop: true},                                          // 453 deduplicatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3254}}},           // 454 alterReorderer
	{Rule: 227, Stop: true},                                          // 455 alterReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3269}}},           // 456 reordererOperation
	{Rule: 228, Stop: true},                                          // 457 reordererOperation
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3271}}},           // 458 createWindow
	{Rule: 229, Stop: true},                                          // 459 createWindow
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3306}}},           // 460 windowExtent
	{Rule: 230, Stop: true},                                          // 461 windowExtent
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3311}}},           // 462 windowStep
	{Rule: 231, Stop: true},                                          // 463 windowStep
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3314}}},           // 464 windowAlignment
	{Rule: 232, Stop: true},                                          // 465 windowAlignment
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3323}}},           // 466 windowOffset
	{Rule: 233, Stop: true},                                          // 467 windowOffset
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3326}}},           // 468 windowLateness
	{Rule: 234, Stop: true},                                          // 469 windowLateness
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3329}}},           // 470 windowSession
	{Rule: 235, Stop: true},                                          // 471 windowSession
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3337}}},           // 472 sessionWidth
	{Rule: 236, Stop: true},                                          // 473 sessionWidth
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3340}}},           // 474 groupBy
	{Rule: 237, Stop: true},                                          // 475 groupBy
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3350}}},           // 476 ranking
	{Rule: 238, Stop: true},                                          // 477 ranking
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3369}}},           // 478 rankingKey
	{Rule: 239, Stop: true},                                          // 479 rankingKey
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3381}}},           // 480 windowBounds
	{Rule: 240, Stop: true},                                          // 481 windowBounds
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3383}}},           // 482 messageBound
	{Rule: 241, Stop: true},                                          // 483 messageBound
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3386}}},           // 484 durationBound
	{Rule: 242, Stop: true},                                          // 485 durationBound
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3390}}},           // 486 createCorrelator
	{Rule: 243, Stop: true},                                          // 487 createCorrelator
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3427}}},           // 488 timeoutAction
	{Rule: 244, Stop: true},                                          // 489 timeoutAction
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3429}}},           // 490 createInferencer
	{Rule: 245, Stop: true},                                          // 491 createInferencer
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3483}}},           // 492 tensorInput
	{Rule: 246, Stop: true},                                          // 493 tensorInput
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3487}}},           // 494 tensorDeclaration
	{Rule: 247, Stop: true},                                          // 495 tensorDeclaration
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3509}}},           // 496 tensorDimension
	{Rule: 248, Stop: true},                                          // 497 tensorDimension
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3511}}},           // 498 createWasm
	{Rule: 249, Stop: true},                                          // 499 createWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3555}}},           // 500 resetWasm
	{Rule: 250, Stop: true},                                          // 501 resetWasm
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3584}}},           // 502 branchValue
	{Rule: 251, Stop: true},                                          // 503 branchValue
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3591}}},           // 504 signedLiteral
	{Rule: 252, Stop: true},                                          // 505 signedLiteral
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3593}}},           // 506 number
	{Rule: 253, Stop: true},                                          // 507 number
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3595}}},           // 508 createGenerator
	{Rule: 254, Stop: true},                                          // 509 createGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3611}}},           // 510 alterGenerator
	{Rule: 255, Stop: true},                                          // 511 alterGenerator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3637}}},           // 512 generatorOperation
	{Rule: 256, Stop: true},                                          // 513 generatorOperation
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3640}}},           // 514 createIngestor
	{Rule: 257, Stop: true},                                          // 515 createIngestor
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3660}}},           // 516 ingestError
	{Rule: 258, Stop: true},                                          // 517 ingestError
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3668}}},           // 518 generalRoute
	{Rule: 259, Stop: true},                                          // 519 generalRoute
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3695}}},           // 520 ingestOrigin
	{Rule: 260, Stop: true},                                          // 521 ingestOrigin
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3697}}},           // 522 decoding
	{Rule: 261, Stop: true},                                          // 523 decoding
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3735}}},           // 524 placedField
	{Rule: 262, Stop: true},                                          // 525 placedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3752}}},           // 526 decodedField
	{Rule: 263, Stop: true},                                          // 527 decodedField
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3764}}},           // 528 fieldOption
	{Rule: 264, Stop: true},                                          // 529 fieldOption
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3766}}},           // 530 timestamp
	{Rule: 265, Stop: true},                                          // 531 timestamp
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3787}}},           // 532 ingestSource
	{Rule: 266, Stop: true},                                          // 533 ingestSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3789}}},           // 534 kafkaSource
	{Rule: 267, Stop: true},                                          // 535 kafkaSource
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3806}}},           // 536 tombstoneRule
	{Rule: 268, Stop: true},                                          // 537 tombstoneRule
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3814}}},           // 538 kafkaOffset
	{Rule: 269, Stop: true},                                          // 539 kafkaOffset
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3816}}},           // 540 natsSource
	{Rule: 270, Stop: true},                                          // 541 natsSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3830}}},           // 542 endpointSource
	{Rule: 271, Stop: true},                                          // 543 endpointSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3836}}},           // 544 pathSource
	{Rule: 272, Stop: true},                                          // 545 pathSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3857}}},           // 546 endpointMode
	{Rule: 273, Stop: true},                                          // 547 endpointMode
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3859}}},           // 548 httpSource
	{Rule: 274, Stop: true},                                          // 549 httpSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3869}}},           // 550 nextPage
	{Rule: 275, Stop: true},                                          // 551 nextPage
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3880}}},           // 552 pollCursor
	{Rule: 276, Stop: true},                                          // 553 pollCursor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3886}}},           // 554 prometheusSource
	{Rule: 277, Stop: true},                                          // 555 prometheusSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3893}}},           // 556 pulsarSource
	{Rule: 278, Stop: true},                                          // 557 pulsarSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3906}}},           // 558 rabbitmqSource
	{Rule: 279, Stop: true},                                          // 559 rabbitmqSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3917}}},           // 560 sqsSource
	{Rule: 280, Stop: true},                                          // 561 sqsSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3928}}},           // 562 redisSource
	{Rule: 281, Stop: true},                                          // 563 redisSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3937}}},           // 564 jetStreamSource
	{Rule: 282, Stop: true},                                          // 565 jetStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3955}}},           // 566 redisStreamSource
	{Rule: 283, Stop: true},                                          // 567 redisStreamSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3972}}},           // 568 payloadField
	{Rule: 284, Stop: true},                                          // 569 payloadField
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3975}}},           // 570 mqttSource
	{Rule: 285, Stop: true},                                          // 571 mqttSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4004}}},           // 572 zeromqSource
	{Rule: 286, Stop: true},                                          // 573 zeromqSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4010}}},           // 574 websocketsSource
	{Rule: 287, Stop: true},                                          // 575 websocketsSource
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4016}}},           // 576 syslogSource
	{Rule: 288, Stop: true},                                          // 577 syslogSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4022}}},           // 578 clientSource
	{Rule: 289, Stop: true},                                          // 579 clientSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4032}}},           // 580 requiredUsers
	{Rule: 290, Stop: true},                                          // 581 requiredUsers
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4042}}},           // 582 instances
	{Rule: 291, Stop: true},                                          // 583 instances
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4048}}},           // 584 logMode
	{Rule: 292, Stop: true},                                          // 585 logMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4052}}},           // 586 mqttMode
	{Rule: 293, Stop: true},                                          // 587 mqttMode
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4054}}},           // 588 ackParallel
	{Rule: 294, Stop: true},                                          // 589 ackParallel
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4067}}},           // 590 batchTimeout
	{Rule: 295, Stop: true},                                          // 591 batchTimeout
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4071}}},           // 592 ackSequential
	{Rule: 296, Stop: true},                                          // 593 ackSequential
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4079}}},           // 594 noAckParallel
	{Rule: 297, Stop: true},                                          // 595 noAckParallel
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4082}}},           // 596 noAckSequential
	{Rule: 298, Stop: true},                                          // 597 noAckSequential
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4085}}},           // 598 quiesce
	{Rule: 299, Stop: true},                                          // 599 quiesce
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4105}}},           // 600 quiesceMode
	{Rule: 300, Stop: true},                                          // 601 quiesceMode
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4126}}},           // 602 ingestorEntity
	{Rule: 301, Stop: true},                                          // 603 ingestorEntity
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4129}}},           // 604 alterIngestor
	{Rule: 302, Stop: true},                                          // 605 alterIngestor
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4179}}},           // 606 ingestorOperation
	{Rule: 303, Stop: true},                                          // 607 ingestorOperation
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4181}}},           // 608 createEmitter
	{Rule: 304, Stop: true},                                          // 609 createEmitter
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4228}}},           // 610 emitTarget
	{Rule: 305, Stop: true},                                          // 611 emitTarget
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4230}}},           // 612 emitEncoding
	{Rule: 306, Stop: true},                                          // 613 emitEncoding
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4251}}},           // 614 codecSink
	{Rule: 307, Stop: true},                                          // 615 codecSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4253}}},           // 616 kafkaSink
	{Rule: 308, Stop: true},                                          // 617 kafkaSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4261}}},           // 618 natsSink
	{Rule: 309, Stop: true},                                          // 619 natsSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4268}}},           // 620 pulsarSink
	{Rule: 310, Stop: true},                                          // 621 pulsarSink
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4276}}},           // 622 rabbitmqSink
	{Rule: 311, Stop: true},                                          // 623 rabbitmqSink
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4284}}},           // 624 redisSink
	{Rule: 312, Stop: true},                                          // 625 redisSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4293}}},           // 626 redisStreamSink
	{Rule: 313, Stop: true},                                          // 627 redisStreamSink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4310}}},           // 628 mqttSink
	{Rule: 314, Stop: true},                                          // 629 mqttSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4318}}},           // 630 zeromqSink
	{Rule: 315, Stop: true},                                          // 631 zeromqSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4324}}},           // 632 sqsSink
	{Rule: 316, Stop: true},                                          // 633 sqsSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4334}}},           // 634 fifoGroup
	{Rule: 317, Stop: true},                                          // 635 fifoGroup
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4341}}},           // 636 sqsSinkMode
	{Rule: 318, Stop: true},                                          // 637 sqsSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4358}}},           // 638 sqsQueue
	{Rule: 319, Stop: true},                                          // 639 sqsQueue
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4360}}},           // 640 sentrySink
	{Rule: 320, Stop: true},                                          // 641 sentrySink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4366}}},           // 642 syslogSink
	{Rule: 321, Stop: true},                                          // 643 syslogSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4372}}},           // 644 noAckMode
	{Rule: 322, Stop: true},                                          // 645 noAckMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4376}}},           // 646 ackMode
	{Rule: 323, Stop: true},                                          // 647 ackMode
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4388}}},           // 648 brokerMode
	{Rule: 324, Stop: true},                                          // 649 brokerMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4390}}},           // 650 mqttSinkMode
	{Rule: 325, Stop: true},                                          // 651 mqttSinkMode
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4399}}},           // 652 natsSinkMode
	{Rule: 326, Stop: true},                                          // 653 natsSinkMode
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4406}}},           // 654 rowSink
	{Rule: 327, Stop: true},                                          // 655 rowSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4408}}},           // 656 clickhouseSink
	{Rule: 328, Stop: true},                                          // 657 clickhouseSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4420}}},           // 658 postgresSink
	{Rule: 329, Stop: true},                                          // 659 postgresSink
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4440}}},           // 660 mysqlSink
	{Rule: 330, Stop: true},                                          // 661 mysqlSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4457}}},           // 662 mongodbSink
	{Rule: 331, Stop: true},                                          // 663 mongodbSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4476}}},           // 664 icebergSink
	{Rule: 332, Stop: true},                                          // 665 icebergSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4491}}},           // 666 conflictAction
	{Rule: 333, Stop: true},                                          // 667 conflictAction
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4504}}},           // 668 conflictDelete
	{Rule: 334, Stop: true},                                          // 669 conflictDelete
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4509}}},           // 670 valuesMap
	{Rule: 335, Stop: true},                                          // 671 valuesMap
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4524}}},           // 672 valueItem
	{Rule: 336, Stop: true},                                          // 673 valueItem
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4528}}},           // 674 conflictTarget
	{Rule: 337, Stop: true},                                          // 675 conflictTarget
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4542}}},           // 676 maxBatch
	{Rule: 338, Stop: true},                                          // 677 maxBatch
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4547}}},           // 678 commitPolicy
	{Rule: 339, Stop: true},                                          // 679 commitPolicy
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4554}}},           // 680 httpSink
	{Rule: 340, Stop: true},                                          // 681 httpSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4565}}},           // 682 method
	{Rule: 341, Stop: true},                                          // 683 method
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4568}}},           // 684 requestMode
	{Rule: 342, Stop: true},                                          // 685 requestMode
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4572}}},           // 686 clientSink
	{Rule: 343, Stop: true},                                          // 687 clientSink
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4582}}},           // 688 clientBatch
	{Rule: 344, Stop: true},                                          // 689 clientBatch
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4590}}},           // 690 alterEmitter
	{Rule: 345, Stop: true},                                          // 691 alterEmitter
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4632}}},           // 692 emitterOperation
	{Rule: 346, Stop: true},                                          // 693 emitterOperation
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4639}}},           // 694 anySinkMode
	{Rule: 347, Stop: true},                                          // 695 anySinkMode
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4641}}},           // 696 word
	{Rule: 348, Stop: true},                                          // 697 word
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4643}}},           // 698 name
	{Rule: 349, Stop: true},                                          // 699 name
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4645}}},           // 700 relayName
	{Rule: 350, Stop: true},                                          // 701 relayName
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4647}}},           // 702 ident
	{Rule: 351, Stop: true},                                          // 703 ident
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4649}}},           // 704 instantWord
	{Rule: 352, Stop: true},                                          // 705 instantWord
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4651}}},           // 706 freshName
	{Rule: 353, Stop: true},                                          // 707 freshName
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4653}}},           // 708 freshRelay
	{Rule: 354, Stop: true},                                          // 709 freshRelay
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4655}}},           // 710 freshField
	{Rule: 355, Stop: true},                                          // 711 freshField
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4657}}},           // 712 field
	{Rule: 356, Stop: true},                                          // 713 field
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4659}}},           // 714 schemaRef
	{Rule: 357, Stop: true},                                          // 715 schemaRef
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4661}}},           // 716 jsonWireSchemaRef
	{Rule: 358, Stop: true},                                          // 717 jsonWireSchemaRef
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4663}}},           // 718 cborWireSchemaRef
	{Rule: 359, Stop: true},                                          // 719 cborWireSchemaRef
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4665}}},           // 720 avroWireSchemaRef
	{Rule: 360, Stop: true},                                          // 721 avroWireSchemaRef
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4667}}},           // 722 codecRef
	{Rule: 361, Stop: true},                                          // 723 codecRef
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4669}}},           // 724 resourceRef
	{Rule: 362, Stop: true},                                          // 725 resourceRef
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4671}}},           // 726 clientRef
	{Rule: 363, Stop: true},                                          // 727 clientRef
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4673}}},           // 728 vhostRef
	{Rule: 364, Stop: true},                                          // 729 vhostRef
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4675}}},           // 730 endpointRef
	{Rule: 365, Stop: true},                                          // 731 endpointRef
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4677}}},           // 732 signalingRef
	{Rule: 366, Stop: true},                                          // 733 signalingRef
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4679}}},           // 734 branchRef
	{Rule: 367, Stop: true},                                          // 735 branchRef
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4681}}},           // 736 relayRef
	{Rule: 368, Stop: true},                                          // 737 relayRef
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4683}}},           // 738 ingestorRef
	{Rule: 369, Stop: true},                                          // 739 ingestorRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4685}}},           // 740 reingestorRef
	{Rule: 370, Stop: true},                                          // 741 reingestorRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4687}}},           // 742 junctionRef
	{Rule: 371, Stop: true},                                          // 743 junctionRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4689}}},           // 744 deduplicatorRef
	{Rule: 372, Stop: true},                                          // 745 deduplicatorRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4691}}},           // 746 reordererRef
	{Rule: 373, Stop: true},                                          // 747 reordererRef
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 4693}}},           // 748 windowRef
	{Rule: 374, Stop: true},                                          // 749 windowRef
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4695}}},           // 750 correlatorRef
	{Rule: 375, Stop: true},                                          // 751 correlatorRef
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 4697}}},           // 752 inferencerRef
	{Rule: 376, Stop: true},                                          // 753 inferencerRef
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 4699}}},           // 754 wasmRef
	{Rule: 377, Stop: true},                                          // 755 wasmRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 4701}}},           // 756 generatorRef
	{Rule: 378, Stop: true},                                          // 757 generatorRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 4703}}},           // 758 emitterRef
	{Rule: 379, Stop: true},                                          // 759 emitterRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 4705}}},           // 760 placementRef
	{Rule: 380, Stop: true},                                          // 761 placementRef
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 4707}}},           // 762 hashMapRef
	{Rule: 381, Stop: true},                                          // 763 hashMapRef
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 4709}}},           // 764 udfRef
	{Rule: 382, Stop: true},                                          // 765 udfRef
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 4711}}},           // 766 nodeMember
	{Rule: 383, Stop: true},                                          // 767 nodeMember
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 4713}}},           // 768 domainRef
	{Rule: 384, Stop: true},                                          // 769 domainRef
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 4715}}},           // 770 userRef
	{Rule: 385, Stop: true},                                          // 771 userRef
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 4717}}},           // 772 tokenRef
	{Rule: 386, Stop: true},                                          // 773 tokenRef
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 4719}}},           // 774 subscriptionRef
	{Rule: 387, Stop: true},                                          // 775 subscriptionRef
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 4721}}},           // 776 nodeRef
	{Rule: 388, Stop: true},                                          // 777 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 779, Callee: 2}}},   // 778 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 780, Set: 0}}},    // 779 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 780 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 782, Callee: 134}}}, // 781 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 783, Set: 0}}},    // 782 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 783 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 3}}},   // 784 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 6}}},   // 785 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 104}}}, // 786 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 106}}}, // 787 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 109}}}, // 788 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 12}}},  // 789 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 16}}},  // 790 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 125}}}, // 791 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 126}}}, // 792 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 127}}}, // 793 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 128}}}, // 794 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 129}}}, // 795 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 103}}}, // 796 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 130}}}, // 797 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 67}}},  // 798 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 68}}},  // 799 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 250}}}, // 800 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 98}}},  // 801 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 115}}}, // 802 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 116}}}, // 803 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 117}}}, // 804 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 120}}}, // 805 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 119}}}, // 806 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 131}}}, // 807 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 132}}}, // 808 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 21}}},  // 809 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 812, Callee: 22}}},  // 810 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 784}, {Kind: Step, Target: 785}, {Kind: Step, Target: 786}, {Kind: Step, Target: 787}, {Kind: Step, Target: 788}, {Kind: Step, Target: 789}, {Kind: Step, Target: 790}, {Kind: Step, Target: 791}, {Kind: Step, Target: 792}, {Kind: Step, Target: 793}, {Kind: Step, Target: 794}, {Kind: Step, Target: 795}, {Kind: Step, Target: 796}, {Kind: Step, Target: 797}, {Kind: Step, Target: 798}, {Kind: Step, Target: 799}, {Kind: Step, Target: 800}, {Kind: Step, Target: 801}, {Kind: Step, Target: 802}, {Kind: Step, Target: 803}, {Kind: Step, Target: 804}, {Kind: Step, Target: 805}, {Kind: Step, Target: 806}, {Kind: Step, Target: 807}, {Kind: Step, Target: 808}, {Kind: Step, Target: 809}, {Kind: Step, Target: 810}}}, // 811 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 812 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 821, Set: 1}}},                                             // 813 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 817, Callee: 154}}},                                          // 814 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 817, Callee: 156}}},                                          // 815 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 814}, {Kind: Step, Target: 815}, {Kind: Step, Target: 817}}}, // 816 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 818}}},                                                       // 817 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 822, Callee: 4}}},                                            // 818 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 822, Callee: 101}}},                                          // 819 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 822, Callee: 25}}},                                           // 820 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 816}, {Kind: Step, Target: 819}, {Kind: Step, Target: 820}}}, // 821 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 822 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 845, Callee: 7}}},                                            // 823 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 845, Callee: 17}}},                                           // 824 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 845, Callee: 28}}},                                           // 825 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 845, Callee: 37}}},                                           // 826 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 845, Callee: 49}}},                                           // 827 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 845, Callee: 89}}},                                           // 828 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 845, Callee: 70}}},                                           // 829 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 845, Callee: 72}}},                                           // 830 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 845, Callee: 77}}},                                           // 831 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 845, Callee: 83}}},                                           // 832 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 845, Callee: 85}}},                                           // 833 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 845, Callee: 257}}},                                          // 834 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 837, Callee: 157}}},                                          // 835 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 835}, {Kind: Step, Target: 837}}},                            // 836 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 838}}},                                                       // 837 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 845, Callee: 5}}},                                            // 838 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 845, Callee: 254}}},                                          // 839 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 845, Callee: 65}}},                                           // 840 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 845, Callee: 92}}},                                           // 841 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 845, Callee: 97}}},                                           // 842 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 845, Callee: 99}}},                                           // 843 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 823}, {Kind: Step, Target: 824}, {Kind: Step, Target: 825}, {Kind: Step, Target: 826}, {Kind: Step, Target: 827}, {Kind: Step, Target: 828}, {Kind: Step, Target: 829}, {Kind: Step, Target: 830}, {Kind: Step, Target: 831}, {Kind: Step, Target: 832}, {Kind: Step, Target: 833}, {Kind: Step, Target: 834}, {Kind: Step, Target: 836}, {Kind: Step, Target: 839}, {Kind: Step, Target: 840}, {Kind: Step, Target: 841}, {Kind: Step, Target: 842}, {Kind: Step, Target: 843}}}, // 844 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 845 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 856, Callee: 210}}}, // 846 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 856, Callee: 215}}}, // 847 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 856, Callee: 218}}}, // 848 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 856, Callee: 221}}}, // 849 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 856, Callee: 229}}}, // 850 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 856, Callee: 243}}}, // 851 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 856, Callee: 245}}}, // 852 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 856, Callee: 249}}}, // 853 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 856, Callee: 304}}}, // 854 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 846}, {Kind: Step, Target: 847}, {Kind: Step, Target: 848}, {Kind: Step, Target: 849}, {Kind: Step, Target: 850}, {Kind: Step, Target: 851}, {Kind: Step, Target: 852}, {Kind: Step, Target: 853}, {Kind: Step, Target: 854}}}, // 855 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 856 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 871, Set: 2}}},    // 857 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 872, Callee: 11}}},  // 858 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 872, Callee: 35}}},  // 859 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 872, Callee: 45}}},  // 860 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 872, Callee: 87}}},  // 861 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 872, Callee: 302}}}, // 862 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 872, Callee: 211}}}, // 863 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 872, Callee: 224}}}, // 864 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 872, Callee: 225}}}, // 865 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 872, Callee: 227}}}, // 866 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 872, Callee: 255}}}, // 867 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 872, Callee: 345}}}, // 868 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 872, Callee: 95}}},  // 869 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 872, Callee: 18}}},  // 870 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 858}, {Kind: Step, Target: 859}, {Kind: Step, Target: 860}, {Kind: Step, Target: 861}, {Kind: Step, Target: 862}, {Kind: Step, Target: 863}, {Kind: Step, Target: 864}, {Kind: Step, Target: 865}, {Kind: Step, Target: 866}, {Kind: Step, Target: 867}, {Kind: Step, Target: 868}, {Kind: Step, Target: 869}, {Kind: Step, Target: 870}}}, // 871 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 872 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 875, Set: 3}}},                                                                             // 873 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 873}, {Kind: Step, Target: 875}}},                                                            // 874 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 876}}},                                                                                       // 875 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 877, Set: 4}}},                                                                             // 876 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 880, Callee: 353}}},                                                                          // 877 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 880, Callee: 8}}},                                                                            // 878 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 874}, {Kind: Step, Target: 878}}},                                                            // 879 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 882}}},                                                                                       // 880 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 883, Callee: 9}}},                                                                            // 881 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 881}, {Kind: Step, Target: 883}}},                                                            // 882 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 883 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 885, Set: 5}}},                                                                             // 884 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 886, Set: 4}}},                                                                             // 885 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 887, Callee: 353}}},                                                                          // 886 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 888, Set: 6}}},                                                                             // 887 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 889, Set: 7}}},                                                                             // 888 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 890, Callee: 160}}},                                                                          // 889 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 891, Set: 8}}},                                                                             // 890 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 892, Callee: 160}}},                                                                          // 891 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 892 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 894, Set: 9}}},                                                                             // 893 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 895, Callee: 10}}},                                                                           // 894 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 895 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 897, Set: 10}}},                                                                           // 896 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 904, Set: 11}}},                                                                           // 897 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 899, Set: 12}}},                                                                           // 898 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 904, Set: 11}}},                                                                           // 899 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 904, Set: 13}}},                                                                           // 900 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 902, Set: 14}}},                                                                           // 901 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 904, Set: 15}}},                                                                           // 902 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 896}, {Kind: Step, Target: 898}, {Kind: Step, Target: 900}, {Kind: Step, Target: 901}}},     // 903 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 904 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 906, Set: 4}}},                                                                            // 905 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 907, Set: 16}}},                                                                           // 906 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 908, Set: 9}}},                                                                            // 907 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 909, Callee: 10}}},                                                                          // 908 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 909 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 912, Set: 17}}},                                                                           // 910 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 913, Callee: 13}}},                                                                          // 911 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 911}, {Kind: Step, Target: 913}}},                                                           // 912 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 913 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 917, Set: 18}}},                                                                           // 914 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 918, Set: 19}}},                                                                           // 915 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 918, Callee: 14}}},                                                                          // 916 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 915}, {Kind: Step, Target: 916}}},                                                           // 917 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 920}}},                                                                                      // 918 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 921, Callee: 15}}},                                                                          // 919 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 919}, {Kind: Step, Target: 921}}},                                                           // 920 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 921 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 925, Set: 20}}},                                                                           // 922 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 925, Callee: 352}}},                                                                         // 923 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 922}, {Kind: Step, Target: 923}}},                                                           // 924 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 925 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 927, Set: 21}}},                                                                           // 926 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 928, Set: 22}}},                                                                           // 927 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 929, Set: 23}}},                                                                           // 928 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 929 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 931, Set: 24}}},                                                                           // 930 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 931 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 933, Set: 25}}},                                                                           // 932 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 934, Callee: 353}}},                                                                         // 933 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 935, Set: 6}}},                                                                            // 934 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 936, Set: 26}}},                                                                           // 935 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 937, Set: 20}}},                                                                           // 936 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 937 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 939, Set: 25}}},                                                                           // 938 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 940, Callee: 385}}},                                                                         // 939 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 941, Set: 16}}},                                                                           // 940 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 942, Set: 26}}},                                                                           // 941 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 943, Set: 20}}},                                                                           // 942 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 943 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 946, Set: 4}}},                                                                            // 944 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 947, Callee: 155}}},                                                                         // 945 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 945}, {Kind: Step, Target: 947}}},                                                           // 946 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 948}}},                                                                                      // 947 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 949, Callee: 384}}},                                                                         // 948 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 949 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 952, Set: 25}}},                                                                           // 950 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 953, Callee: 155}}},                                                                         // 951 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 951}, {Kind: Step, Target: 953}}},                                                           // 952 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 954}}},                                                                                      // 953 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 955, Callee: 385}}},                                                                         // 954 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 955 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 957, Set: 27}}},                                                                           // 956 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 958, Callee: 23}}},                                                                          // 957 grant
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 959, Set: 28}}},                                                                           // 958 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 960, Callee: 385}}},                                                                         // 959 grant
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 960 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 962, Set: 29}}},                                                                           // 961 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 963, Callee: 23}}},                                                                          // 962 revoke
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 964, Set: 30}}},                                                                           // 963 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 965, Callee: 385}}},                                                                         // 964 revoke
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 965 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 967, Set: 31}}},                                                                           // 966 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 971, Set: 32}}},                                                                           // 967 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 972, Set: 33}}},                                                                           // 968 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 970, Set: 4}}},                                                                            // 969 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 972, Callee: 384}}},                                                                         // 970 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 968}, {Kind: Step, Target: 969}}},                                                           // 971 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 972 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 975, Set: 34}}},                                                                           // 973 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 976, Callee: 27}}},                                                                          // 974 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 974}, {Kind: Step, Target: 976}}},                                                           // 975 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 976 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 978, Set: 35}}},                                                                           // 977 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 980, Callee: 353}}},                                                                         // 978 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 981, Callee: 27}}},                                                                          // 979 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 979}, {Kind: Step, Target: 981}}},                                                           // 980 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 982}}},                                                                                      // 981 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 983, Set: 36}}},                                                                           // 982 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 984, Set: 37}}},                                                                           // 983 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 985, Callee: 160}}},                                                                         // 984 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 985 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 988, Set: 35}}},                                                                           // 986 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 989, Callee: 155}}},                                                                         // 987 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 987}, {Kind: Step, Target: 989}}},                                                           // 988 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 990}}},                                                                                      // 989 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 992, Callee: 386}}},                                                                         // 990 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 993, Callee: 27}}},                                                                          // 991 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 991}, {Kind: Step, Target: 993}}},                                                           // 992 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 993 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 995, Set: 38}}},                                                                           // 994 forUser
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 996, Callee: 385}}},                                                                         // 995 forUser
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 996 forUser
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 998, Set: 39}}},                                                                           // 997 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 999, Callee: 353}}},                                                                         // 998 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1000, Callee: 29}}},                                                                         // 999 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 1000 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1002, Set: 40}}},                                                                          // 1001 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1007, Callee: 30}}},                                                                         // 1002 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1004, Set: 41}}},                                                                          // 1003 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1006, Callee: 30}}},                                                                         // 1004 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1003}}},                                                                                     // 1005 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1009}}},                                                                                     // 1006 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1005}, {Kind: Step, Target: 1008}}},                                                         // 1007 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1011}}},                                                                                     // 1008 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1007}}},                                                                                     // 1009 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1012, Set: 41}}},                                                                          // 1010 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1010}, {Kind: Step, Target: 1012}}},                                                         // 1011 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1013}}},                                                                                     // 1012 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1014, Set: 42}}},                                                                          // 1013 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 1014 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1016, Callee: 355}}},                                                                        // 1015 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1017, Callee: 32}}},                                                                         // 1016 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1018, Callee: 31}}},                                                                         // 1017 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 1018 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1021, Set: 43}}},                                                                          // 1019 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1022, Set: 44}}},                                                                          // 1020 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1020}, {Kind: Step, Target: 1022}}},                                                         // 1021 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1029}}},                                                                                     // 1022 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1025, Set: 44}}},                                                                          // 1023 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1026, Set: 43}}},                                                                          // 1024 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1024}, {Kind: Step, Target: 1026}}},                                                         // 1025 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1029}}},                                                                                     // 1026 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1029}}},                                                                                     // 1027 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1019}, {Kind: Step, Target: 1023}, {Kind: Step, Target: 1027}}},                             // 1028 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 1029 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1048, Callee: 33}}},                                                                         // 1030 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1032, Set: 45}}},                                                                          // 1031 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1033, Set: 46}}},                                                                          // 1032 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1036, Callee: 32}}},                                                                         // 1033 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1035, Set: 41}}},                                                                          // 1034 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1037, Callee: 34}}},                                                                         // 1035 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1034}}},                                                                                     // 1036 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1038}}},                                                                                     // 1037 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1036}, {Kind: Step, Target: 1039}}},                                                         // 1038 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1040}}},                                                                                     // 1039 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1041, Set: 47}}},                                                                          // 1040 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1048}}},                                                                                     // 1041 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1043, Set: 48}}},                                                                          // 1042 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1044, Set: 46}}},                                                                          // 1043 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1045, Callee: 32}}},                                                                         // 1044 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1046, Set: 47}}},                                                                          // 1045 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1048}}},                                                                                     // 1046 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1030}, {Kind: Step, Target: 1031}, {Kind: Step, Target: 1042}}},                             // 1047 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 1048 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1050, Set: 49}}},                                                                          // 1049 scalarType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1050 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1052, Set: 23}}},                                                                          // 1051 dimension
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1052 dimension
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1054, Set: 39}}},                                                                          // 1053 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1055, Callee: 357}}},                                                                        // 1054 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1060, Callee: 36}}},                                                                         // 1055 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1057, Set: 41}}},                                                                          // 1056 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1059, Callee: 36}}},                                                                         // 1057 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1056}}},                                                                                     // 1058 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1062}}},                                                                                     // 1059 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1058}, {Kind: Step, Target: 1061}}},                                                         // 1060 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1064}}},                                                                                     // 1061 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1060}}},                                                                                     // 1062 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1065, Set: 41}}},                                                                          // 1063 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1063}, {Kind: Step, Target: 1065}}},                                                         // 1064 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1065 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1067, Set: 50}}},                                                                          // 1066 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1068, Set: 51}}},                                                                          // 1067 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1089, Callee: 30}}},                                                                         // 1068 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1070, Set: 52}}},                                                                          // 1069 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1071, Set: 51}}},                                                                          // 1070 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1089, Callee: 356}}},                                                                        // 1071 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1073, Set: 53}}},                                                                          // 1072 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1074, Set: 51}}},                                                                          // 1073 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1075, Callee: 356}}},                                                                        // 1074 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1076, Set: 28}}},                                                                          // 1075 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1077, Callee: 355}}},                                                                        // 1076 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1089}}},                                                                                     // 1077 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1079, Set: 2}}},                                                                           // 1078 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1080, Set: 51}}},                                                                          // 1079 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1086, Callee: 356}}},                                                                        // 1080 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1082, Set: 16}}},                                                                          // 1081 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1083, Set: 54}}},                                                                          // 1082 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1087, Callee: 32}}},                                                                         // 1083 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1085, Set: 55}}},                                                                          // 1084 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1087, Set: 56}}},                                                                          // 1085 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1081}, {Kind: Step, Target: 1084}}},                                                         // 1086 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1089}}},                                                                                     // 1087 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1066}, {Kind: Step, Target: 1069}, {Kind: Step, Target: 1072}, {Kind: Step, Target: 1078}}}, // 1088 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1089 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1127, Set: 57}}},                                                                          // 1090 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1092, Set: 58}}},                                                                          // 1091 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1093, Set: 39}}},                                                                          // 1092 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1094, Callee: 353}}},                                                                        // 1093 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1095, Callee: 38}}},                                                                         // 1094 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1096, Set: 40}}},                                                                          // 1095 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1101, Callee: 39}}},                                                                         // 1096 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1098, Set: 41}}},                                                                          // 1097 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1100, Callee: 39}}},                                                                         // 1098 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1097}}},                                                                                     // 1099 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1103}}},                                                                                     // 1100 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1099}, {Kind: Step, Target: 1102}}},                                                         // 1101 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1105}}},                                                                                     // 1102 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1101}}},                                                                                     // 1103 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1106, Set: 41}}},                                                                          // 1104 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1104}, {Kind: Step, Target: 1106}}},                                                         // 1105 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1107}}},                                                                                     // 1106 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1108, Set: 42}}},                                                                          // 1107 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1128}}},                                                                                     // 1108 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1110, Set: 59}}},                                                                          // 1109 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1111, Set: 39}}},                                                                          // 1110 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1112, Callee: 353}}},                                                                        // 1111 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1113, Callee: 38}}},                                                                         // 1112 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1114, Set: 40}}},                                                                          // 1113 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1119, Callee: 42}}},                                                                         // 1114 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1116, Set: 41}}},                                                                          // 1115 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1118, Callee: 42}}},                                                                         // 1116 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1115}}},                                                                                     // 1117 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1121}}},                                                                                     // 1118 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1117}, {Kind: Step, Target: 1120}}},                                                         // 1119 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1123}}},                                                                                     // 1120 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1119}}},                                                                                     // 1121 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1124, Set: 41}}},                                                                          // 1122 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1122}, {Kind: Step, Target: 1124}}},                                                         // 1123 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1125}}},                                                                                     // 1124 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1126, Set: 42}}},                                                                          // 1125 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1128}}},                                                                                     // 1126 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1091}, {Kind: Step, Target: 1109}}},                                                         // 1127 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1128 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1130, Set: 60}}},                                                                          // 1129 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1131, Set: 61}}},                                                                          // 1130 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1131 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1133, Callee: 355}}},                                                                        // 1132 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1135, Callee: 41}}},                                                                         // 1133 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1136, Set: 43}}},                                                                          // 1134 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1134}, {Kind: Step, Target: 1136}}},                                                         // 1135 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1138}}},                                                                                     // 1136 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1139, Callee: 40}}},                                                                         // 1137 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1137}, {Kind: Step, Target: 1139}}},                                                         // 1138 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1139 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1145, Callee: 43}}},                                                                         // 1140 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1142, Set: 62}}},                                                                          // 1141 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1145, Set: 20}}},                                                                          // 1142 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1145, Set: 63}}},                                                                          // 1143 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1140}, {Kind: Step, Target: 1141}, {Kind: Step, Target: 1143}}},                             // 1144 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1145 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1147, Set: 64}}},                                                                          // 1146 jsonType
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1147 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1149, Callee: 355}}},                                                                        // 1148 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1151, Callee: 44}}},                                                                         // 1149 avroField
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1152, Set: 43}}},                                                                          // 1150 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1150}, {Kind: Step, Target: 1152}}},                                                         // 1151 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1154}}},                                                                                     // 1152 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1155, Callee: 43}}},                                                                         // 1153 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1153}, {Kind: Step, Target: 1155}}},                                                         // 1154 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1155 avroField
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1157, Set: 65}}},                                                                          // 1156 named
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1158, Set: 20}}},                                                                          // 1157 named
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1158 named
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1160, Set: 66}}},                                                                          // 1159 avroType
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1160 avroType
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1204, Set: 57}}},                                                                          // 1161 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1163, Set: 67}}},                                                                          // 1162 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1164, Set: 39}}},                                                                          // 1163 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1165, Callee: 358}}},                                                                        // 1164 alterWireSchema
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
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1205}}},                                                                                     // 1175 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1177, Set: 68}}},                                                                          // 1176 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1178, Set: 39}}},                                                                          // 1177 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1179, Callee: 359}}},                                                                        // 1178 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1184, Callee: 46}}},                                                                         // 1179 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1181, Set: 41}}},                                                                          // 1180 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1183, Callee: 46}}},                                                                         // 1181 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1180}}},                                                                                     // 1182 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1186}}},                                                                                     // 1183 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1182}, {Kind: Step, Target: 1185}}},                                                         // 1184 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1188}}},                                                                                     // 1185 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1184}}},                                                                                     // 1186 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1189, Set: 41}}},                                                                          // 1187 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1187}, {Kind: Step, Target: 1189}}},                                                         // 1188 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1205}}},                                                                                     // 1189 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1191, Set: 59}}},                                                                          // 1190 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1192, Set: 39}}},                                                                          // 1191 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1193, Callee: 360}}},                                                                        // 1192 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1198, Callee: 47}}},                                                                         // 1193 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1195, Set: 41}}},                                                                          // 1194 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1197, Callee: 47}}},                                                                         // 1195 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1194}}},                                                                                     // 1196 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1200}}},                                                                                     // 1197 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1196}, {Kind: Step, Target: 1199}}},                                                         // 1198 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1202}}},                                                                                     // 1199 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1198}}},                                                                                     // 1200 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1203, Set: 41}}},                                                                          // 1201 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1201}, {Kind: Step, Target: 1203}}},                                                         // 1202 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1205}}},                                                                                     // 1203 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1162}, {Kind: Step, Target: 1176}, {Kind: Step, Target: 1190}}},                             // 1204 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1205 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1218, Callee: 48}}},                                                                         // 1206 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1208, Set: 50}}},                                                                          // 1207 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1209, Set: 51}}},                                                                          // 1208 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1218, Callee: 39}}},                                                                         // 1209 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1211, Set: 2}}},                                                                           // 1210 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1212, Set: 51}}},                                                                          // 1211 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1213, Callee: 356}}},                                                                        // 1212 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1214, Set: 16}}},                                                                          // 1213 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1215, Set: 54}}},                                                                          // 1214 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1216, Callee: 41}}},                                                                         // 1215 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1218}}},                                                                                     // 1216 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1206}, {Kind: Step, Target: 1207}, {Kind: Step, Target: 1210}}},                             // 1217 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1218 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1231, Callee: 48}}},                                                                         // 1219 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1221, Set: 50}}},                                                                          // 1220 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1222, Set: 51}}},                                                                          // 1221 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1231, Callee: 42}}},                                                                         // 1222 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1224, Set: 2}}},                                                                           // 1223 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1225, Set: 51}}},                                                                          // 1224 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1226, Callee: 356}}},                                                                        // 1225 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1227, Set: 16}}},                                                                          // 1226 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1228, Set: 54}}},                                                                          // 1227 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1229, Callee: 44}}},                                                                         // 1228 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1231}}},                                                                                     // 1229 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1219}, {Kind: Step, Target: 1220}, {Kind: Step, Target: 1223}}},                             // 1230 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                                                                                       // 1231 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1254, Callee: 38}}},                                                                         // 1232 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1234, Set: 52}}},                                                                          // 1233 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1235, Set: 51}}},                                                                          // 1234 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1254, Callee: 356}}},                                                                        // 1235 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1237, Set: 53}}},                                                                          // 1236 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1238, Set: 51}}},                                                                          // 1237 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1239, Callee: 356}}},                                                                        // 1238 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1240, Set: 28}}},                                                                          // 1239 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1241, Callee: 355}}},                                                                        // 1240 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1254}}},                                                                                     // 1241 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1243, Set: 2}}},                                                                           // 1242 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1244, Set: 51}}},                                                                          // 1243 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1251, Callee: 356}}},                                                                        // 1244 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1246, Set: 55}}},                                                                          // 1245 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1252, Set: 43}}},                                                                          // 1246 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1248, Set: 16}}},                                                                          // 1247 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1252, Callee: 43}}},                                                                         // 1248 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1250, Set: 52}}},                                                                          // 1249 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1252, Set: 65}}},                                                                          // 1250 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1245}, {Kind: Step, Target: 1247}, {Kind: Step, Target: 1249}}},                             // 1251 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1254}}},                                                                                     // 1252 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1232}, {Kind: Step, Target: 1233}, {Kind: Step, Target: 1236}, {Kind: Step, Target: 1242}}}, // 1253 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                                                                                       // 1254 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1256, Set: 69}}},                                                                          // 1255 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1257, Callee: 353}}},                                                                        // 1256 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1265, Set: 30}}},                                                                          // 1257 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1266, Callee: 50}}},                                                                         // 1258 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1266, Callee: 51}}},                                                                         // 1259 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1266, Callee: 52}}},                                                                         // 1260 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1266, Callee: 53}}},                                                                         // 1261 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1266, Callee: 54}}},                                                                         // 1262 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1266, Callee: 55}}},                                                                         // 1263 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1266, Callee: 56}}},                                                                         // 1264 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1258}, {Kind: Step, Target: 1259}, {Kind: Step, Target: 1260}, {Kind: Step, Target: 1261}, {Kind: Step, Target: 1262}, {Kind: Step, Target: 1263}, {Kind: Step, Target: 1264}}}, // 1265 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                                                           // 1266 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1268, Set: 57}}},                                              // 1267 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1269, Set: 67}}},                                              // 1268 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1270, Set: 39}}},                                              // 1269 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1271, Callee: 358}}},                                            // 1270 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1272, Set: 28}}},                                              // 1271 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1273, Set: 39}}},                                              // 1272 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1275, Callee: 357}}},                                            // 1273 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1276, Callee: 62}}},                                             // 1274 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1274}, {Kind: Step, Target: 1276}}},                             // 1275 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                                                          // 1276 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1278, Set: 57}}},                                              // 1277 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1279, Set: 68}}},                                              // 1278 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1280, Set: 39}}},                                              // 1279 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1281, Callee: 359}}},                                            // 1280 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1282, Set: 28}}},                                              // 1281 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1283, Set: 39}}},                                              // 1282 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1285, Callee: 357}}},                                            // 1283 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1286, Callee: 62}}},                                             // 1284 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1284}, {Kind: Step, Target: 1286}}},                             // 1285 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                                                          // 1286 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1288, Set: 57}}},                                              // 1287 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1289, Set: 59}}},                                              // 1288 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1290, Set: 39}}},                                              // 1289 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1291, Callee: 360}}},                                            // 1290 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1292, Set: 28}}},                                              // 1291 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1293, Set: 39}}},                                              // 1292 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1295, Callee: 357}}},                                            // 1293 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1296, Callee: 62}}},                                             // 1294 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1294}, {Kind: Step, Target: 1296}}},                             // 1295 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                                                          // 1296 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1298, Set: 70}}},                                              // 1297 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1299, Set: 28}}},                                              // 1298 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1300, Set: 39}}},                                              // 1299 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1301, Callee: 357}}},                                            // 1300 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1303, Callee: 58}}},                                             // 1301 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1304, Callee: 62}}},                                             // 1302 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1302}, {Kind: Step, Target: 1304}}},                             // 1303 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                                                          // 1304 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1306, Set: 71}}},                                              // 1305 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1307, Set: 72}}},                                              // 1306 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1308, Callee: 166}}},                                            // 1307 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1309, Callee: 171}}},                                            // 1308 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1310, Set: 73}}},                                              // 1309 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1311, Set: 20}}},                                              // 1310 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1312, Set: 28}}},                                              // 1311 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1313, Set: 39}}},                                              // 1312 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1314, Callee: 357}}},                                            // 1313 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1316, Callee: 58}}},                                             // 1314 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1317, Callee: 62}}},                                             // 1315 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1315}, {Kind: Step, Target: 1317}}},                             // 1316 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                                                          // 1317 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1319, Set: 74}}},                                              // 1318 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1320, Set: 28}}},                                              // 1319 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1321, Set: 39}}},                                              // 1320 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1322, Callee: 357}}},                                            // 1321 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                                                          // 1322 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1324, Callee: 57}}},                                             // 1323 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1325, Set: 28}}},                                              // 1324 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1326, Set: 39}}},                                              // 1325 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1328, Callee: 357}}},                                            // 1326 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1329, Callee: 62}}},                                             // 1327 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1327}, {Kind: Step, Target: 1329}}},                             // 1328 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                                                          // 1329 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1333, Set: 75}}},                                              // 1330 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1332, Set: 76}}},                                              // 1331 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1334, Set: 20}}},                                              // 1332 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1331}, {Kind: Step, Target: 1334}}},                             // 1333 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1337}}},                                                         // 1334 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1336, Set: 77}}},                                              // 1335 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1338, Set: 78}}},                                              // 1336 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1335}, {Kind: Step, Target: 1338}}},                             // 1337 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1342}}},                                                         // 1338 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1342, Set: 79}}},                                              // 1339 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1342, Set: 80}}},                                              // 1340 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1330}, {Kind: Step, Target: 1339}, {Kind: Step, Target: 1340}}}, // 1341 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                                                          // 1342 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1344, Set: 6}}},                                               // 1343 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1345, Set: 81}}},                                              // 1344 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1351, Set: 82}}},                                              // 1345 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1348, Callee: 59}}},                                             // 1346 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1349, Callee: 60}}},                                             // 1347 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1347}, {Kind: Step, Target: 1349}}},                             // 1348 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1352}}},                                                         // 1349 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1352, Callee: 60}}},                                             // 1350 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1346}, {Kind: Step, Target: 1350}}},                             // 1351 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1354}}},                                                         // 1352 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1355, Callee: 61}}},                                             // 1353 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1353}, {Kind: Step, Target: 1355}}},                             // 1354 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                                                          // 1355 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1357, Set: 32}}},                                              // 1356 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1358, Set: 83}}},                                              // 1357 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1359, Set: 20}}},                                              // 1358 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                                                          // 1359 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1361, Set: 32}}},                                              // 1360 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1362, Set: 84}}},                                              // 1361 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1363, Set: 20}}},                                              // 1362 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                                                          // 1363 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1365, Set: 85}}},                                              // 1364 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1366, Set: 86}}},                                              // 1365 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1367, Callee: 158}}},                                            // 1366 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                                                          // 1367 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1369, Set: 87}}},                                              // 1368 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1374, Callee: 63}}},                                             // 1369 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1371, Set: 41}}},                                              // 1370 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1373, Callee: 63}}},                                             // 1371 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1370}}},                                                         // 1372 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1376}}},                                                         // 1373 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1372}, {Kind: Step, Target: 1375}}},                             // 1374 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1378}}},                                                         // 1375 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1374}}},                                                         // 1376 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1379, Set: 41}}},                                              // 1377 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1377}, {Kind: Step, Target: 1379}}},                             // 1378 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                                                          // 1379 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1381, Callee: 356}}},                                            // 1380 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1382, Set: 88}}},                                              // 1381 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1383, Callee: 64}}},                                             // 1382 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                                                          // 1383 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1391, Set: 89}}},                                              // 1384 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1391, Set: 90}}},                                              // 1385 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1391, Set: 91}}},                                              // 1386 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1391, Set: 92}}},                                              // 1387 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1389, Set: 93}}},                                              // 1388 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1391, Callee: 159}}},                                            // 1389 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1384}, {Kind: Step, Target: 1385}, {Kind: Step, Target: 1386}, {Kind: Step, Target: 1387}, {Kind: Step, Target: 1388}}}, // 1390 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1391 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1393, Set: 94}}},                  // 1392 createResource
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1394, Callee: 353}}},                // 1393 createResource
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1394 createResource
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1397, Set: 94}}},                  // 1395 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1398, Callee: 155}}},                // 1396 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1396}, {Kind: Step, Target: 1398}}}, // 1397 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1399}}},                             // 1398 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1400, Callee: 362}}},                // 1399 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1400 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1402, Set: 95}}},                  // 1401 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1403, Set: 94}}},                  // 1402 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1404, Callee: 362}}},                // 1403 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1405, Set: 96}}},                  // 1404 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1406, Set: 20}}},                  // 1405 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1406 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1408, Set: 97}}},                  // 1407 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1409, Set: 94}}},                  // 1408 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1410, Callee: 362}}},                // 1409 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1411, Set: 28}}},                  // 1410 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1421, Callee: 167}}},                // 1411 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1413, Set: 38}}},                  // 1412 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1418, Callee: 69}}},                 // 1413 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1415, Set: 41}}},                  // 1414 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1417, Callee: 69}}},                 // 1415 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1414}}},                             // 1416 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1420}}},                             // 1417 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1416}, {Kind: Step, Target: 1419}}}, // 1418 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1422}}},                             // 1419 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1418}}},                             // 1420 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1412}, {Kind: Step, Target: 1422}}}, // 1421 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1422 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1424, Set: 98}}},                  // 1423 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1441, Callee: 364}}},                // 1424 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1426, Set: 69}}},                  // 1425 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1441, Callee: 361}}},                // 1426 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1428, Set: 99}}},                  // 1427 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 100}}},                 // 1428 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1441, Callee: 366}}},                // 1429 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1431, Set: 101}}},                 // 1430 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1441, Callee: 376}}},                // 1431 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1433, Set: 102}}},                 // 1432 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1434, Set: 103}}},                 // 1433 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1441, Callee: 377}}},                // 1434 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1436, Set: 104}}},                 // 1435 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1437, Set: 105}}},                 // 1436 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1441, Callee: 381}}},                // 1437 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1439, Set: 106}}},                 // 1438 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1441, Callee: 363}}},                // 1439 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1423}, {Kind: Step, Target: 1425}, {Kind: Step, Target: 1427}, {Kind: Step, Target: 1430}, {Kind: Step, Target: 1432}, {Kind: Step, Target: 1435}, {Kind: Step, Target: 1438}}}, // 1440 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                                                          // 1441 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1443, Set: 98}}},                                              // 1442 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1444, Callee: 353}}},                                            // 1443 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1449, Callee: 168}}},                                            // 1444 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1446, Set: 41}}},                                              // 1445 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1448, Callee: 168}}},                                            // 1446 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1445}}},                                                         // 1447 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1451}}},                                                         // 1448 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1447}, {Kind: Step, Target: 1450}}},                             // 1449 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1453}}},                                                         // 1450 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1449}}},                                                         // 1451 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1454, Callee: 71}}},                                             // 1452 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1452}, {Kind: Step, Target: 1454}}},                             // 1453 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                                                          // 1454 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1456, Set: 6}}},                                               // 1455 withTls
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1457, Set: 107}}},                                             // 1456 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1459, Callee: 362}}},                                            // 1457 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1460, Callee: 167}}},                                            // 1458 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1458}, {Kind: Step, Target: 1460}}},                             // 1459 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                                                          // 1460 withTls
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1462, Set: 108}}},                                             // 1461 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1463, Callee: 353}}},                                            // 1462 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1464, Set: 32}}},                                              // 1463 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1465, Callee: 364}}},                                            // 1464 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1466, Set: 62}}},                                              // 1465 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1467, Callee: 76}}},                                             // 1466 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1473, Set: 54}}},                                              // 1467 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1474, Set: 109}}},                                             // 1468 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1471, Set: 110}}},                                             // 1469 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1472, Callee: 75}}},                                             // 1470 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1470}, {Kind: Step, Target: 1472}}},                             // 1471 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1474}}},                                                         // 1472 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1468}, {Kind: Step, Target: 1469}}},                             // 1473 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1476}}},                                                         // 1474 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1477, Callee: 73}}},                                             // 1475 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1475}, {Kind: Step, Target: 1477}}},                             // 1476 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                                                          // 1477 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1494, Set: 10}}},                                              // 1478 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1489, Set: 35}}},                                              // 1479 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1481, Set: 30}}},                                              // 1480 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1486, Callee: 385}}},                                            // 1481 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1483, Set: 41}}},                                              // 1482 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1485, Callee: 385}}},                                            // 1483 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1482}}},                                                         // 1484 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1488}}},                                                         // 1485 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1484}, {Kind: Step, Target: 1487}}},                             // 1486 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1490}}},                                                         // 1487 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1486}}},                                                         // 1488 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1480}, {Kind: Step, Target: 1490}}},                             // 1489 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1495}}},                                                         // 1490 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1492, Set: 106}}},                                             // 1491 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1495, Set: 111}}},                                             // 1492 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1495, Callee: 74}}},                                             // 1493 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1479}, {Kind: Step, Target: 1491}, {Kind: Step, Target: 1493}}}, // 1494 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                                                          // 1495 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1497, Set: 112}}},                                             // 1496 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1498, Set: 78}}},                                              // 1497 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1499, Set: 20}}},                                              // 1498 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1500, Set: 113}}},                                             // 1499 signature
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1501, Callee: 164}}},                                            // 1500 signature
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                                                          // 1501 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1503, Set: 6}}},                                               // 1502 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1504, Set: 99}}},                                              // 1503 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1505, Set: 100}}},                                             // 1504 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1506, Callee: 366}}},                                            // 1505 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                                                          // 1506 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1508, Set: 20}}},                                              // 1507 path
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                                                          // 1508 path
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1510, Set: 99}}},                                              // 1509 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1511, Set: 100}}},                                             // 1510 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1512, Callee: 353}}},                                            // 1511 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1513, Set: 114}}},                                             // 1512 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1515, Callee: 78}}},                                             // 1513 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1516, Callee: 81}}},                                             // 1514 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1514}, {Kind: Step, Target: 1516}}},                             // 1515 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1517}}},                                                         // 1516 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1518, Set: 32}}},                                              // 1517 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1521, Set: 115}}},                                             // 1518 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1520, Set: 116}}},                                             // 1519 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1522, Set: 117}}},                                             // 1520 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1519}, {Kind: Step, Target: 1522}}},                             // 1521 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1524}}},                                                         // 1522 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1525, Callee: 79}}},                                             // 1523 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1523}}},                                                         // 1524 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1526}}},                                                         // 1525 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1524}, {Kind: Step, Target: 1527}}},                             // 1526 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1528}}},                                                         // 1527 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1529, Set: 118}}},                                             // 1528 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1530, Callee: 160}}},                                            // 1529 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                                                          // 1530 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1549, Set: 67}}},                                              // 1531 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1549, Set: 119}}},                                             // 1532 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1549, Set: 120}}},                                             // 1533 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1549, Set: 121}}},                                             // 1534 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1549, Set: 68}}},                                              // 1535 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1549, Set: 122}}},                                             // 1536 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1538, Set: 71}}},                                              // 1537 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1539, Set: 72}}},                                              // 1538 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1540, Callee: 166}}},                                            // 1539 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1541, Callee: 171}}},                                            // 1540 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1542, Set: 123}}},                                             // 1541 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1543, Set: 73}}},                                              // 1542 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1544, Set: 20}}},                                              // 1543 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1545, Set: 124}}},                                             // 1544 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1546, Set: 73}}},                                              // 1545 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1547, Set: 20}}},                                              // 1546 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1549}}},                                                         // 1547 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1531}, {Kind: Step, Target: 1532}, {Kind: Step, Target: 1533}, {Kind: Step, Target: 1534}, {Kind: Step, Target: 1535}, {Kind: Step, Target: 1536}, {Kind: Step, Target: 1537}}}, // 1548 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1549 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1551, Set: 123}}},                 // 1550 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1552, Set: 81}}},                  // 1551 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1567, Callee: 82}}},                 // 1552 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1554, Set: 124}}},                 // 1553 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1555, Set: 81}}},                  // 1554 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1557, Callee: 82}}},                 // 1555 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1558, Callee: 81}}},                 // 1556 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1556}, {Kind: Step, Target: 1558}}}, // 1557 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1560}}},                             // 1558 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1561, Callee: 80}}},                 // 1559 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1559}, {Kind: Step, Target: 1561}}}, // 1560 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1564}}},                             // 1561 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1563, Set: 116}}},                 // 1562 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1565, Set: 117}}},                 // 1563 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1562}, {Kind: Step, Target: 1565}}}, // 1564 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1567}}},                             // 1565 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1550}, {Kind: Step, Target: 1553}}}, // 1566 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1567 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1569, Set: 125}}},                 // 1568 capture
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1570, Set: 20}}},                  // 1569 capture
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1570 capture
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1572, Set: 126}}},                 // 1571 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 81}}},                  // 1572 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1574, Callee: 82}}},                 // 1573 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1574 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1580, Set: 20}}},                  // 1575 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1577, Set: 41}}},                  // 1576 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1579, Set: 20}}},                  // 1577 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1576}}},                             // 1578 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1582}}},                             // 1579 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1578}, {Kind: Step, Target: 1581}}}, // 1580 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1581 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1580}}},                             // 1582 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1584, Set: 127}}},                 // 1583 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1588, Callee: 353}}},                // 1584 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1586, Set: 39}}},                  // 1585 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1589, Callee: 357}}},                // 1586 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1589, Callee: 29}}},                 // 1587 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1585}, {Kind: Step, Target: 1587}}}, // 1588 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1590}}},                             // 1589 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1591, Set: 128}}},                 // 1590 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1593, Callee: 160}}},                // 1591 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1594, Callee: 84}}},                 // 1592 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1592}, {Kind: Step, Target: 1594}}}, // 1593 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1594 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1596, Set: 85}}},                  // 1595 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1597, Set: 129}}},                 // 1596 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1598, Callee: 158}}},                // 1597 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1599, Set: 130}}},                 // 1598 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 131}}},                 // 1599 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1600 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1602, Set: 132}}},                 // 1601 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1606, Callee: 354}}},                // 1602 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 39}}},                  // 1603 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1607, Callee: 357}}},                // 1604 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1607, Callee: 29}}},                 // 1605 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1603}, {Kind: Step, Target: 1605}}}, // 1606 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1609}}},                             // 1607 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1610, Callee: 179}}},                // 1608 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1608}, {Kind: Step, Target: 1610}}}, // 1609 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1613}}},                             // 1610 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1612, Set: 133}}},                 // 1611 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1614, Callee: 158}}},                // 1612 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1611}, {Kind: Step, Target: 1614}}}, // 1613 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1616}}},                             // 1614 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1617, Callee: 86}}},                 // 1615 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1615}, {Kind: Step, Target: 1617}}}, // 1616 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1617 createRelay
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1619, Set: 6}}},                   // 1618 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1620, Set: 134}}},                 // 1619 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1621, Set: 135}}},                 // 1620 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1622, Set: 136}}},                 // 1621 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1623, Set: 137}}},                 // 1622 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1624, Set: 138}}},                 // 1623 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1624 materializedState
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1626, Set: 132}}},                 // 1625 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1627, Callee: 368}}},                // 1626 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1632, Callee: 88}}},                 // 1627 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1629, Set: 41}}},                  // 1628 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1631, Callee: 88}}},                 // 1629 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1628}}},                             // 1630 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1634}}},                             // 1631 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1630}, {Kind: Step, Target: 1633}}}, // 1632 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1633 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1632}}},                             // 1634 alterRelay
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1636, Set: 16}}},                  // 1635 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1637, Set: 133}}},                 // 1636 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1653, Callee: 158}}},                // 1637 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1639, Set: 16}}},                  // 1638 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1640, Set: 39}}},                  // 1639 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1653, Callee: 357}}},                // 1640 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1642, Set: 16}}},                  // 1641 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1653, Callee: 179}}},                // 1642 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1644, Set: 16}}},                  // 1643 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1645, Set: 134}}},                 // 1644 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1646, Set: 135}}},                 // 1645 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1647, Set: 136}}},                 // 1646 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1648, Set: 137}}},                 // 1647 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1653, Set: 138}}},                 // 1648 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1650, Set: 52}}},                  // 1649 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1651, Set: 134}}},                 // 1650 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1653, Set: 135}}},                 // 1651 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1635}, {Kind: Step, Target: 1638}, {Kind: Step, Target: 1641}, {Kind: Step, Target: 1643}, {Kind: Step, Target: 1649}}}, // 1652 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1653 relayOperation
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1655, Set: 106}}},                 // 1654 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1656, Callee: 353}}},                // 1655 createClient
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1657, Set: 54}}},                  // 1656 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1659, Callee: 90}}},                 // 1657 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1660, Callee: 91}}},                 // 1658 createClient
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1658}, {Kind: Step, Target: 1660}}}, // 1659 createClient
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1661}}},                             // 1660 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1662, Callee: 171}}},                // 1661 createClient
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1662 createClient
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 139}}},                 // 1663 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 140}}},                 // 1664 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 141}}},                 // 1665 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 109}}},                 // 1666 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 142}}},                 // 1667 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 143}}},                 // 1668 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 144}}},                 // 1669 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 145}}},                 // 1670 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 146}}},                 // 1671 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 147}}},                 // 1672 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 148}}},                 // 1673 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 149}}},                 // 1674 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 150}}},                 // 1675 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 151}}},                 // 1676 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 152}}},                 // 1677 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 153}}},                 // 1678 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 154}}},                 // 1679 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 155}}},                 // 1680 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 156}}},                 // 1681 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 74}}},                  // 1682 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 110}}},                 // 1683 clientType
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1686, Callee: 75}}},                 // 1684 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1684}, {Kind: Step, Target: 1686}}}, // 1685 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1688}}},                             // 1686 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1663}, {Kind: Step, Target: 1664}, {Kind: Step, Target: 1665}, {Kind: Step, Target: 1666}, {Kind: Step, Target: 1667}, {Kind: Step, Target: 1668}, {Kind: Step, Target: 1669}, {Kind: Step, Target: 1670}, {Kind: Step, Target: 1671}, {Kind: Step, Target: 1672}, {Kind: Step, Target: 1673}, {Kind: Step, Target: 1674}, {Kind: Step, Target: 1675}, {Kind: Step, Target: 1676}, {Kind: Step, Target: 1677}, {Kind: Step, Target: 1678}, {Kind: Step, Target: 1679}, {Kind: Step, Target: 1680}, {Kind: Step, Target: 1681}, {Kind: Step, Target: 1682}, {Kind: Step, Target: 1683}}}, // 1687 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1688 clientType
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1690, Set: 157}}},                 // 1689 mount
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1692, Callee: 362}}},                // 1690 mount
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1693, Callee: 167}}},                // 1691 mount
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1691}, {Kind: Step, Target: 1693}}}, // 1692 mount
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1693 mount
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1695, Set: 9}}},                   // 1694 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1696, Callee: 353}}},                // 1695 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1697, Set: 30}}},                  // 1696 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1698, Callee: 93}}},                 // 1697 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 28}}},                  // 1698 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1700, Callee: 94}}},                 // 1699 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1703, Callee: 10}}},                 // 1700 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1702, Set: 158}}},                 // 1701 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1704, Callee: 158}}},                // 1702 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1701}, {Kind: Step, Target: 1704}}}, // 1703 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1704 createPlacement
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1710, Callee: 383}}},                // 1705 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1707, Set: 41}}},                  // 1706 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1709, Callee: 383}}},                // 1707 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1706}}},                             // 1708 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1712}}},                             // 1709 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1708}, {Kind: Step, Target: 1711}}}, // 1710 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1711 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1710}}},                             // 1712 nodeMembers
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1718, Callee: 383}}},                // 1713 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1715, Set: 41}}},                  // 1714 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1717, Callee: 383}}},                // 1715 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1714}}},                             // 1716 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1720}}},                             // 1717 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1716}, {Kind: Step, Target: 1719}}}, // 1718 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1719 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1718}}},                             // 1720 nodeTargets
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1722, Set: 9}}},                   // 1721 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1723, Callee: 380}}},                // 1722 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1728, Callee: 96}}},                 // 1723 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1725, Set: 41}}},                  // 1724 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1727, Callee: 96}}},                 // 1725 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1724}}},                             // 1726 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1730}}},                             // 1727 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1726}, {Kind: Step, Target: 1729}}}, // 1728 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1729 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1728}}},                             // 1730 alterPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1732, Set: 16}}},                  // 1731 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1733, Set: 159}}},                 // 1732 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1749, Callee: 10}}},                 // 1733 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1735, Set: 16}}},                  // 1734 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1736, Set: 158}}},                 // 1735 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1749, Callee: 158}}},                // 1736 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1738, Set: 52}}},                  // 1737 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 158}}},                 // 1738 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1740, Set: 16}}},                  // 1739 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1741, Set: 30}}},                  // 1740 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1742, Callee: 93}}},                 // 1741 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1743, Set: 28}}},                  // 1742 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1744, Callee: 94}}},                 // 1743 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1749}}},                             // 1744 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1746, Set: 53}}},                  // 1745 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1747, Set: 28}}},                  // 1746 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1749, Callee: 353}}},                // 1747 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1731}, {Kind: Step, Target: 1734}, {Kind: Step, Target: 1737}, {Kind: Step, Target: 1739}, {Kind: Step, Target: 1745}}}, // 1748 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                               // 1749 placementOperation
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1751, Set: 104}}},                  // 1750 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1752, Set: 105}}},                  // 1751 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1753, Callee: 353}}},                 // 1752 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1754, Set: 160}}},                  // 1753 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1755, Callee: 356}}},                 // 1754 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1756, Set: 30}}},                   // 1755 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1757, Callee: 166}}},                 // 1756 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1758, Set: 62}}},                   // 1757 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1759, Set: 20}}},                   // 1758 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1760, Callee: 261}}},                 // 1759 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                               // 1760 createHashMap
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1762, Set: 161}}},                  // 1761 lookup
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1763, Callee: 381}}},                 // 1762 lookup
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1764, Set: 160}}},                  // 1763 lookup
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1765, Callee: 165}}},                 // 1764 lookup
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                               // 1765 lookup
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1767, Set: 162}}},                  // 1766 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1768, Callee: 353}}},                 // 1767 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1769, Set: 163}}},                  // 1768 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1770, Set: 40}}},                   // 1769 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1775, Callee: 100}}},                 // 1770 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1772, Set: 41}}},                   // 1771 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1774, Callee: 100}}},                 // 1772 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1771}}},                              // 1773 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1777}}},                              // 1774 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1773}, {Kind: Step, Target: 1776}}},  // 1775 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1778}}},                              // 1776 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1775}}},                              // 1777 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 42}}},                   // 1778 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1780, Set: 164}}},                  // 1779 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1782, Callee: 32}}},                  // 1780 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1783, Set: 43}}},                   // 1781 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1781}, {Kind: Step, Target: 1783}}},  // 1782 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1785}}},                              // 1783 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1786, Set: 165}}},                  // 1784 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1784}, {Kind: Step, Target: 1786}}},  // 1785 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1787}}},                              // 1786 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1788, Set: 88}}},                   // 1787 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1789, Callee: 134}}},                 // 1788 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1817}}},                              // 1789 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1791, Set: 162}}},                  // 1790 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1792, Callee: 353}}},                 // 1791 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1793, Set: 6}}},                    // 1792 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1794, Set: 166}}},                  // 1793 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 163}}},                  // 1794 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1796, Set: 40}}},                   // 1795 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1801, Callee: 100}}},                 // 1796 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1798, Set: 41}}},                   // 1797 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1800, Callee: 100}}},                 // 1798 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1797}}},                              // 1799 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1803}}},                              // 1800 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1799}, {Kind: Step, Target: 1802}}},  // 1801 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1804}}},                              // 1802 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1801}}},                              // 1803 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1805, Set: 42}}},                   // 1804 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 164}}},                  // 1805 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1808, Callee: 32}}},                  // 1806 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1809, Set: 43}}},                   // 1807 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1807}, {Kind: Step, Target: 1809}}},  // 1808 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1811}}},                              // 1809 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1812, Set: 165}}},                  // 1810 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1810}, {Kind: Step, Target: 1812}}},  // 1811 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1813}}},                              // 1812 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1814, Set: 167}}},                  // 1813 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1815, Set: 20}}},                   // 1814 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1817}}},                              // 1815 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1766}, {Kind: Step, Target: 1790}}},  // 1816 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                               // 1817 createUdf
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1819, Callee: 353}}},                // 1818 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1821, Callee: 32}}},                 // 1819 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1822, Set: 43}}},                  // 1820 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1820}, {Kind: Step, Target: 1822}}}, // 1821 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1822 udfArgument
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1824, Set: 168}}},                 // 1823 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1825, Callee: 353}}},                // 1824 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1826, Set: 28}}},                  // 1825 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1828, Callee: 368}}},                // 1826 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1829, Set: 169}}},                 // 1827 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1827}, {Kind: Step, Target: 1829}}}, // 1828 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1831}}},                             // 1829 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1832, Callee: 102}}},                // 1830 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1830}, {Kind: Step, Target: 1832}}}, // 1831 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1834}}},                             // 1832 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1835, Callee: 178}}},                // 1833 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1833}, {Kind: Step, Target: 1835}}}, // 1834 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1835 createSubscription
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1837, Set: 170}}},                 // 1836 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1838, Set: 171}}},                 // 1837 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1839, Set: 22}}},                  // 1838 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1840, Set: 23}}},                  // 1839 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1840 sampleRate
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1842, Set: 172}}},                 // 1841 deleteSubscription
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1843, Set: 168}}},                 // 1842 deleteSubscription
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1844, Callee: 387}}},                // 1843 deleteSubscription
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1844 deleteSubscription
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1847, Set: 52}}},                  // 1845 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1848, Callee: 155}}},                // 1846 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1846}, {Kind: Step, Target: 1848}}}, // 1847 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1855}}},                             // 1848 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1856, Callee: 118}}},                // 1849 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1856, Callee: 105}}},                // 1850 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1856, Callee: 20}}},                 // 1851 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1856, Callee: 26}}},                 // 1852 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1856, Callee: 19}}},                 // 1853 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1856, Callee: 66}}},                 // 1854 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1849}, {Kind: Step, Target: 1850}, {Kind: Step, Target: 1851}, {Kind: Step, Target: 1852}, {Kind: Step, Target: 1853}, {Kind: Step, Target: 1854}}}, // 1855 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1856 dropStatement
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1859, Set: 39}}},                  // 1857 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1860, Callee: 155}}},                // 1858 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1858}, {Kind: Step, Target: 1860}}}, // 1859 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1861}}},                             // 1860 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 357}}},                // 1861 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1863, Set: 57}}},                  // 1862 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1864, Set: 67}}},                  // 1863 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1866, Set: 39}}},                  // 1864 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1867, Callee: 155}}},                // 1865 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1865}, {Kind: Step, Target: 1867}}}, // 1866 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1868}}},                             // 1867 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 358}}},                // 1868 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1870, Set: 57}}},                  // 1869 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1871, Set: 68}}},                  // 1870 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1873, Set: 39}}},                  // 1871 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1874, Callee: 155}}},                // 1872 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1872}, {Kind: Step, Target: 1874}}}, // 1873 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1875}}},                             // 1874 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 359}}},                // 1875 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1877, Set: 57}}},                  // 1876 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1878, Set: 59}}},                  // 1877 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1880, Set: 39}}},                  // 1878 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1881, Callee: 155}}},                // 1879 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1879}, {Kind: Step, Target: 1881}}}, // 1880 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1882}}},                             // 1881 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 360}}},                // 1882 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1885, Set: 69}}},                  // 1883 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1886, Callee: 155}}},                // 1884 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1884}, {Kind: Step, Target: 1886}}}, // 1885 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1887}}},                             // 1886 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 361}}},                // 1887 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1890, Set: 106}}},                 // 1888 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1891, Callee: 155}}},                // 1889 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1889}, {Kind: Step, Target: 1891}}}, // 1890 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1892}}},                             // 1891 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 363}}},                // 1892 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1895, Set: 98}}},                  // 1893 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1896, Callee: 155}}},                // 1894 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1894}, {Kind: Step, Target: 1896}}}, // 1895 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1897}}},                             // 1896 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 364}}},                // 1897 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1900, Set: 108}}},                 // 1898 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1901, Callee: 155}}},                // 1899 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1899}, {Kind: Step, Target: 1901}}}, // 1900 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1902}}},                             // 1901 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 365}}},                // 1902 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1905, Set: 127}}},                 // 1903 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1906, Callee: 155}}},                // 1904 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1904}, {Kind: Step, Target: 1906}}}, // 1905 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1907}}},                             // 1906 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 367}}},                // 1907 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1910, Set: 132}}},                 // 1908 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1911, Callee: 155}}},                // 1909 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1909}, {Kind: Step, Target: 1911}}}, // 1910 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1912}}},                             // 1911 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 368}}},                // 1912 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1915, Callee: 301}}},                // 1913 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1913}, {Kind: Step, Target: 1915}}}, // 1914 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1916}}},                             // 1915 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1918, Set: 173}}},                 // 1916 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1919, Callee: 155}}},                // 1917 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1917}, {Kind: Step, Target: 1919}}}, // 1918 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1920}}},                             // 1919 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 369}}},                // 1920 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1923, Set: 174}}},                 // 1921 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1924, Callee: 155}}},                // 1922 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1922}, {Kind: Step, Target: 1924}}}, // 1923 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1925}}},                             // 1924 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 371}}},                // 1925 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1928, Set: 175}}},                 // 1926 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1929, Callee: 155}}},                // 1927 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1927}, {Kind: Step, Target: 1929}}}, // 1928 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1930}}},                             // 1929 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 372}}},                // 1930 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1932, Set: 176}}},                 // 1931 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1934, Set: 103}}},                 // 1932 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1935, Callee: 155}}},                // 1933 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1933}, {Kind: Step, Target: 1935}}}, // 1934 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1936}}},                             // 1935 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 374}}},                // 1936 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1939, Set: 177}}},                 // 1937 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1940, Callee: 155}}},                // 1938 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1938}, {Kind: Step, Target: 1940}}}, // 1939 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1941}}},                             // 1940 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 379}}},                // 1941 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1943, Set: 99}}},                  // 1942 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1945, Set: 100}}},                 // 1943 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1946, Callee: 155}}},                // 1944 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1944}, {Kind: Step, Target: 1946}}}, // 1945 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1947}}},                             // 1946 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 366}}},                // 1947 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1950, Set: 178}}},                 // 1948 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1951, Callee: 155}}},                // 1949 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1949}, {Kind: Step, Target: 1951}}}, // 1950 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1952}}},                             // 1951 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 370}}},                // 1952 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1955, Set: 179}}},                 // 1953 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1956, Callee: 155}}},                // 1954 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1954}, {Kind: Step, Target: 1956}}}, // 1955 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1957}}},                             // 1956 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 373}}},                // 1957 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1960, Set: 180}}},                 // 1958 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1961, Callee: 155}}},                // 1959 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1959}, {Kind: Step, Target: 1961}}}, // 1960 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1962}}},                             // 1961 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 375}}},                // 1962 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1965, Set: 101}}},                 // 1963 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 155}}},                // 1964 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1964}, {Kind: Step, Target: 1966}}}, // 1965 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1967}}},                             // 1966 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 376}}},                // 1967 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1969, Set: 102}}},                 // 1968 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1971, Set: 103}}},                 // 1969 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1972, Callee: 155}}},                // 1970 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1970}, {Kind: Step, Target: 1972}}}, // 1971 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1973}}},                             // 1972 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 377}}},                // 1973 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1976, Set: 181}}},                 // 1974 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1977, Callee: 155}}},                // 1975 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1975}, {Kind: Step, Target: 1977}}}, // 1976 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1978}}},                             // 1977 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 378}}},                // 1978 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1981, Set: 9}}},                   // 1979 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 155}}},                // 1980 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1980}, {Kind: Step, Target: 1982}}}, // 1981 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1983}}},                             // 1982 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 380}}},                // 1983 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1985, Set: 104}}},                 // 1984 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1987, Set: 105}}},                 // 1985 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1988, Callee: 155}}},                // 1986 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1986}, {Kind: Step, Target: 1988}}}, // 1987 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1989}}},                             // 1988 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 381}}},                // 1989 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1992, Set: 162}}},                 // 1990 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 155}}},                // 1991 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1991}, {Kind: Step, Target: 1993}}}, // 1992 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1994}}},                             // 1993 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 382}}},                // 1994 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1857}, {Kind: Step, Target: 1862}, {Kind: Step, Target: 1869}, {Kind: Step, Target: 1876}, {Kind: Step, Target: 1883}, {Kind: Step, Target: 1888}, {Kind: Step, Target: 1893}, {Kind: Step, Target: 1898}, {Kind: Step, Target: 1903}, {Kind: Step, Target: 1908}, {Kind: Step, Target: 1914}, {Kind: Step, Target: 1921}, {Kind: Step, Target: 1926}, {Kind: Step, Target: 1931}, {Kind: Step, Target: 1937}, {Kind: Step, Target: 1942}, {Kind: Step, Target: 1948}, {Kind: Step, Target: 1953}, {Kind: Step, Target: 1958}, {Kind: Step, Target: 1963}, {Kind: Step, Target: 1968}, {Kind: Step, Target: 1974}, {Kind: Step, Target: 1979}, {Kind: Step, Target: 1984}, {Kind: Step, Target: 1990}}}, // 1995 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 1996 droppedModel
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2030, Set: 182}}},                 // 1997 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1999, Set: 1}}},                   // 1998 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 108}}},                // 1999 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 107}}},                // 2000 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2031, Set: 183}}},                 // 2001 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2004, Set: 184}}},                 // 2002 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2005, Callee: 114}}},                // 2003 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2003}, {Kind: Step, Target: 2005}}}, // 2004 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2031}}},                             // 2005 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2008, Set: 185}}},                 // 2006 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2009, Callee: 114}}},                // 2007 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2007}, {Kind: Step, Target: 2009}}}, // 2008 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2031}}},                             // 2009 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2012, Set: 186}}},                 // 2010 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2013, Callee: 114}}},                // 2011 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2011}, {Kind: Step, Target: 2013}}}, // 2012 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2031}}},                             // 2013 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2015, Set: 33}}},                  // 2014 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2017, Set: 187}}},                 // 2015 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2018, Callee: 114}}},                // 2016 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2016}, {Kind: Step, Target: 2018}}}, // 2017 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2031}}},                             // 2018 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2031, Set: 188}}},                 // 2019 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2031, Set: 189}}},                 // 2020 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2031, Set: 190}}},                 // 2021 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2031, Set: 191}}},                 // 2022 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2031, Set: 192}}},                 // 2023 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 24}}},                 // 2024 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2026, Set: 132}}},                 // 2025 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2027, Callee: 368}}},                // 2026 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2028, Set: 134}}},                 // 2027 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2029, Set: 135}}},                 // 2028 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2031}}},                             // 2029 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1998}, {Kind: Step, Target: 2000}, {Kind: Step, Target: 2001}, {Kind: Step, Target: 2002}, {Kind: Step, Target: 2006}, {Kind: Step, Target: 2010}, {Kind: Step, Target: 2014}, {Kind: Step, Target: 2019}, {Kind: Step, Target: 2020}, {Kind: Step, Target: 2021}, {Kind: Step, Target: 2022}, {Kind: Step, Target: 2023}, {Kind: Step, Target: 2024}, {Kind: Step, Target: 2025}}}, // 2030 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 2031 showStatement
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2033, Set: 1}}},                   // 2032 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2035, Set: 4}}},                   // 2033 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 384}}},                // 2034 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2034}, {Kind: Step, Target: 2036}}}, // 2035 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 2036 showCreateDomain
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2038, Set: 39}}},                  // 2037 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 357}}},                // 2038 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2040, Set: 57}}},                  // 2039 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2041, Set: 67}}},                  // 2040 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2042, Set: 39}}},                  // 2041 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 358}}},                // 2042 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2044, Set: 57}}},                  // 2043 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2045, Set: 68}}},                  // 2044 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2046, Set: 39}}},                  // 2045 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 359}}},                // 2046 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2048, Set: 57}}},                  // 2047 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2049, Set: 59}}},                  // 2048 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2050, Set: 39}}},                  // 2049 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 360}}},                // 2050 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2052, Set: 69}}},                  // 2051 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 361}}},                // 2052 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2054, Set: 106}}},                 // 2053 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 363}}},                // 2054 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2056, Set: 98}}},                  // 2055 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 364}}},                // 2056 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2058, Set: 108}}},                 // 2057 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 365}}},                // 2058 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2060, Set: 127}}},                 // 2059 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 367}}},                // 2060 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2062, Set: 132}}},                 // 2061 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 368}}},                // 2062 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2065, Callee: 301}}},                // 2063 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2063}, {Kind: Step, Target: 2065}}}, // 2064 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2066}}},                             // 2065 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2067, Set: 173}}},                 // 2066 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 369}}},                // 2067 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2069, Set: 174}}},                 // 2068 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 371}}},                // 2069 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2071, Set: 175}}},                 // 2070 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 372}}},                // 2071 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2073, Set: 176}}},                 // 2072 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2074, Set: 103}}},                 // 2073 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 374}}},                // 2074 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2076, Set: 177}}},                 // 2075 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 379}}},                // 2076 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2078, Set: 99}}},                  // 2077 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2079, Set: 100}}},                 // 2078 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 366}}},                // 2079 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2081, Set: 178}}},                 // 2080 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 370}}},                // 2081 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2083, Set: 179}}},                 // 2082 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 373}}},                // 2083 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2085, Set: 180}}},                 // 2084 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 375}}},                // 2085 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2087, Set: 101}}},                 // 2086 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 376}}},                // 2087 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2089, Set: 102}}},                 // 2088 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2090, Set: 103}}},                 // 2089 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 377}}},                // 2090 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2092, Set: 181}}},                 // 2091 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 378}}},                // 2092 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2094, Set: 9}}},                   // 2093 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 380}}},                // 2094 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2096, Set: 104}}},                 // 2095 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2097, Set: 105}}},                 // 2096 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 381}}},                // 2097 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2099, Set: 162}}},                 // 2098 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 382}}},                // 2099 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2037}, {Kind: Step, Target: 2039}, {Kind: Step, Target: 2043}, {Kind: Step, Target: 2047}, {Kind: Step, Target: 2051}, {Kind: Step, Target: 2053}, {Kind: Step, Target: 2055}, {Kind: Step, Target: 2057}, {Kind: Step, Target: 2059}, {Kind: Step, Target: 2061}, {Kind: Step, Target: 2064}, {Kind: Step, Target: 2068}, {Kind: Step, Target: 2070}, {Kind: Step, Target: 2072}, {Kind: Step, Target: 2075}, {Kind: Step, Target: 2077}, {Kind: Step, Target: 2080}, {Kind: Step, Target: 2082}, {Kind: Step, Target: 2084}, {Kind: Step, Target: 2086}, {Kind: Step, Target: 2088}, {Kind: Step, Target: 2091}, {Kind: Step, Target: 2093}, {Kind: Step, Target: 2095}, {Kind: Step, Target: 2098}}}, // 2100 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 2101 modelRef
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2131, Set: 193}}},                 // 2102 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2132, Set: 4}}},                   // 2103 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2105, Set: 132}}},                 // 2104 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2107, Callee: 368}}},                // 2105 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 111}}},                // 2106 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2106}, {Kind: Step, Target: 2108}}}, // 2107 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2132}}},                             // 2108 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 110}}},                // 2109 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2111, Set: 102}}},                 // 2110 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2112, Set: 103}}},                 // 2111 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2114, Callee: 377}}},                // 2112 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 114}}},                // 2113 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2113}, {Kind: Step, Target: 2115}}}, // 2114 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2132}}},                             // 2115 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2117, Set: 94}}},                  // 2116 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2120, Callee: 362}}},                // 2117 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2119, Set: 96}}},                  // 2118 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2121, Callee: 158}}},                // 2119 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2118}, {Kind: Step, Target: 2121}}}, // 2120 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2132}}},                             // 2121 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 113}}},                // 2122 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2124, Set: 194}}},                 // 2123 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 121}}},                // 2124 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 119}}},                // 2125 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2127, Set: 195}}},                 // 2126 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2129, Set: 20}}},                  // 2127 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2130, Callee: 114}}},                // 2128 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2128}, {Kind: Step, Target: 2130}}}, // 2129 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2132}}},                             // 2130 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2103}, {Kind: Step, Target: 2104}, {Kind: Step, Target: 2109}, {Kind: Step, Target: 2110}, {Kind: Step, Target: 2116}, {Kind: Step, Target: 2122}, {Kind: Step, Target: 2123}, {Kind: Step, Target: 2125}, {Kind: Step, Target: 2126}}}, // 2131 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2132 describeStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2135, Callee: 301}}},                // 2133 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2133}, {Kind: Step, Target: 2135}}}, // 2134 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2136}}},                             // 2135 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2137, Set: 173}}},                 // 2136 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2163, Callee: 369}}},                // 2137 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2139, Set: 178}}},                 // 2138 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2163, Callee: 370}}},                // 2139 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2141, Set: 108}}},                 // 2140 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2163, Callee: 365}}},                // 2141 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2143, Set: 174}}},                 // 2142 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2163, Callee: 371}}},                // 2143 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2145, Set: 175}}},                 // 2144 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2163, Callee: 372}}},                // 2145 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2147, Set: 179}}},                 // 2146 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2163, Callee: 373}}},                // 2147 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2149, Set: 180}}},                 // 2148 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2163, Callee: 375}}},                // 2149 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2151, Set: 177}}},                 // 2150 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2163, Callee: 379}}},                // 2151 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2153, Set: 176}}},                 // 2152 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 103}}},                 // 2153 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2163, Callee: 374}}},                // 2154 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2156, Set: 104}}},                 // 2155 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2157, Set: 105}}},                 // 2156 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2163, Callee: 381}}},                // 2157 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2159, Set: 9}}},                   // 2158 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2163, Callee: 380}}},                // 2159 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2161, Set: 162}}},                 // 2160 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2163, Callee: 382}}},                // 2161 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2134}, {Kind: Step, Target: 2138}, {Kind: Step, Target: 2140}, {Kind: Step, Target: 2142}, {Kind: Step, Target: 2144}, {Kind: Step, Target: 2146}, {Kind: Step, Target: 2148}, {Kind: Step, Target: 2150}, {Kind: Step, Target: 2152}, {Kind: Step, Target: 2155}, {Kind: Step, Target: 2158}, {Kind: Step, Target: 2160}}}, // 2162 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2163 describedModel
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2165, Set: 196}}},                 // 2164 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2174, Set: 40}}},                  // 2165 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2171, Callee: 112}}},                // 2166 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2168, Set: 41}}},                  // 2167 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2170, Callee: 112}}},                // 2168 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2167}}},                             // 2169 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2173}}},                             // 2170 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2169}, {Kind: Step, Target: 2172}}}, // 2171 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2175}}},                             // 2172 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2171}}},                             // 2173 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2166}, {Kind: Step, Target: 2175}}}, // 2174 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2176}}},                             // 2175 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2177, Set: 42}}},                  // 2176 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2177 branchBindings
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2179, Callee: 356}}},                // 2178 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2180, Set: 197}}},                 // 2179 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2181, Callee: 165}}},                // 2180 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2181 branchBinding
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2184, Set: 198}}},                 // 2182 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2185, Set: 20}}},                  // 2183 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2183}, {Kind: Step, Target: 2185}}}, // 2184 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2188}}},                             // 2185 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2187, Set: 199}}},                 // 2186 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2189, Callee: 158}}},                // 2187 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2186}, {Kind: Step, Target: 2189}}}, // 2188 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2191}}},                             // 2189 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2192, Callee: 114}}},                // 2190 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2190}, {Kind: Step, Target: 2192}}}, // 2191 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2192 describeTransaction
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2194, Set: 114}}},                 // 2193 formatSelector
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2195, Set: 200}}},                 // 2194 formatSelector
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2195 formatSelector
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2197, Set: 201}}},                 // 2196 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2198, Set: 202}}},                 // 2197 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 388}}},                // 2198 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2199 cordonNode
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2201, Set: 203}}},                 // 2200 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2202, Set: 202}}},                 // 2201 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2203, Callee: 388}}},                // 2202 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2203 uncordonNode
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2205, Set: 204}}},                 // 2204 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2206, Set: 202}}},                 // 2205 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2207, Callee: 388}}},                // 2206 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2207 drainNode
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2210, Set: 202}}},                 // 2208 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2211, Callee: 155}}},                // 2209 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2209}, {Kind: Step, Target: 2211}}}, // 2210 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2212}}},                             // 2211 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2213, Callee: 388}}},                // 2212 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2213 dropNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2217, Set: 205}}},                 // 2214 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2216, Set: 4}}},                   // 2215 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2218, Callee: 384}}},                // 2216 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2215}, {Kind: Step, Target: 2218}}}, // 2217 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                              // 2218 rebalance
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2220, Set: 206}}},                 // 2219 relocate
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2221, Callee: 121}}},                // 2220 relocate
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                              // 2221 relocate
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2229, Callee: 122}}},                // 2222 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2224, Set: 30}}},                  // 2223 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2225, Callee: 122}}},                // 2224 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2226, Set: 28}}},                  // 2225 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 122}}},                // 2226 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2229}}},                             // 2227 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2222}, {Kind: Step, Target: 2223}}}, // 2228 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2230}}},                             // 2229 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2231, Set: 207}}},                 // 2230 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2232, Set: 202}}},                 // 2231 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2233, Callee: 388}}},                // 2232 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2243, Callee: 123}}},                // 2233 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2236, Set: 41}}},                  // 2234 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2234}, {Kind: Step, Target: 2236}}}, // 2235 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2237}}},                             // 2236 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2238, Set: 38}}},                  // 2237 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2239, Callee: 124}}},                // 2238 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2240, Callee: 123}}},                // 2239 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2242}}},                             // 2240 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2235}}},                             // 2241 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2245}}},                             // 2242 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2241}, {Kind: Step, Target: 2244}}}, // 2243 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                              // 2244 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2243}}},                             // 2245 relocation
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2251, Callee: 124}}},                // 2246 members
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2248, Set: 41}}},                  // 2247 members
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2250, Callee: 124}}},                // 2248 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2247}}},                             // 2249 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2253}}},                             // 2250 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2249}, {Kind: Step, Target: 2252}}}, // 2251 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                              // 2252 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2251}}},                             // 2253 members
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2255, Set: 208}}},                 // 2254 preferences
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2256, Set: 209}}},                 // 2255 preferences
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2256 preferences
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2258, Set: 173}}},                 // 2257 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 369}}},                // 2258 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2260, Set: 178}}},                 // 2259 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 370}}},                // 2260 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2262, Set: 181}}},                 // 2261 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 378}}},                // 2262 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2264, Set: 174}}},                 // 2263 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 371}}},                // 2264 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2266, Set: 175}}},                 // 2265 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 372}}},                // 2266 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2268, Set: 180}}},                 // 2267 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 375}}},                // 2268 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2270, Set: 179}}},                 // 2269 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 373}}},                // 2270 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2272, Set: 176}}},                 // 2271 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2273, Set: 103}}},                 // 2272 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 374}}},                // 2273 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2275, Set: 101}}},                 // 2274 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 376}}},                // 2275 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2277, Set: 102}}},                 // 2276 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2278, Set: 103}}},                 // 2277 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 377}}},                // 2278 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2280, Set: 177}}},                 // 2279 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 379}}},                // 2280 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2282, Set: 104}}},                 // 2281 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2283, Set: 105}}},                 // 2282 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 381}}},                // 2283 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2285, Set: 132}}},                 // 2284 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 368}}},                // 2285 member
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2257}, {Kind: Step, Target: 2259}, {Kind: Step, Target: 2261}, {Kind: Step, Target: 2263}, {Kind: Step, Target: 2265}, {Kind: Step, Target: 2267}, {Kind: Step, Target: 2269}, {Kind: Step, Target: 2271}, {Kind: Step, Target: 2274}, {Kind: Step, Target: 2276}, {Kind: Step, Target: 2279}, {Kind: Step, Target: 2281}, {Kind: Step, Target: 2284}}}, // 2286 member
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                                                                                      // 2287 member
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2289, Set: 210}}},                                                                         // 2288 useDomain
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2290, Callee: 384}}},                                                                        // 2289 useDomain
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                                                                                      // 2290 useDomain
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2292, Set: 211}}},                                                                         // 2291 listDomains
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2293, Set: 212}}},                                                                         // 2292 listDomains
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                                                                                      // 2293 listDomains
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2295, Set: 213}}},                                                                         // 2294 begin
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                                                                                      // 2295 begin
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2297, Set: 214}}},                                                                         // 2296 commit
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                                                      // 2297 commit
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2299, Set: 215}}},                                                                         // 2298 revert
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                                                      // 2299 revert
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2301, Set: 216}}},                                                                         // 2300 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2302, Set: 198}}},                                                                         // 2301 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2303, Set: 20}}},                                                                          // 2302 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                                                      // 2303 attachTransaction
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2310, Set: 195}}},                                                                         // 2304 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2311, Set: 33}}},                                                                          // 2305 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2308, Set: 4}}},                                                                           // 2306 backup
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2309, Callee: 384}}},                                                                        // 2307 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2307}, {Kind: Step, Target: 2309}}},                                                         // 2308 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2311}}},                                                                                     // 2309 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2305}, {Kind: Step, Target: 2306}}},                                                         // 2310 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2312}}},                                                                                     // 2311 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2313, Set: 28}}},                                                                          // 2312 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2316, Set: 20}}},                                                                          // 2313 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2315, Set: 77}}},                                                                          // 2314 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2317, Set: 217}}},                                                                         // 2315 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2314}, {Kind: Step, Target: 2317}}},                                                         // 2316 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2324}}},                                                                                     // 2317 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2319, Set: 77}}},                                                                          // 2318 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2325, Set: 135}}},                                                                         // 2319 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2321, Set: 77}}},                                                                          // 2320 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2325, Set: 218}}},                                                                         // 2321 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2323, Set: 118}}},                                                                         // 2322 backup
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2325, Callee: 160}}},                                                                        // 2323 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2318}, {Kind: Step, Target: 2320}, {Kind: Step, Target: 2322}, {Kind: Step, Target: 2325}}}, // 2324 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                                                      // 2325 backup
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2327, Set: 219}}},                                                                         // 2326 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2328, Set: 33}}},                                                                          // 2327 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2329, Set: 30}}},                                                                          // 2328 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2331, Set: 20}}},                                                                          // 2329 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2332, Set: 220}}},                                                                         // 2330 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2330}, {Kind: Step, Target: 2332}}},                                                         // 2331 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2337}}},                                                                                     // 2332 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2334, Set: 32}}},                                                                          // 2333 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2335, Set: 221}}},                                                                         // 2334 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2336, Set: 25}}},                                                                          // 2335 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2338, Set: 222}}},                                                                         // 2336 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2333}, {Kind: Step, Target: 2338}}},                                                         // 2337 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2339}}},                                                                                     // 2338 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2355, Callee: 133}}},                                                                        // 2339 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2341, Set: 219}}},                                                                         // 2340 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2342, Set: 4}}},                                                                           // 2341 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2345, Callee: 353}}},                                                                        // 2342 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2344, Set: 88}}},                                                                          // 2343 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2346, Callee: 353}}},                                                                        // 2344 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2343}, {Kind: Step, Target: 2346}}},                                                         // 2345 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2347}}},                                                                                     // 2346 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2348, Set: 30}}},                                                                          // 2347 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2350, Set: 20}}},                                                                          // 2348 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2351, Set: 220}}},                                                                         // 2349 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2349}, {Kind: Step, Target: 2351}}},                                                         // 2350 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2352}}},                                                                                     // 2351 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2353, Callee: 133}}},                                                                        // 2352 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2355}}},                                                                                     // 2353 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2326}, {Kind: Step, Target: 2340}}},                                                         // 2354 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                                                      // 2355 restore
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2357, Set: 223}}},                                                                         // 2356 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2359, Set: 224}}},                                                                         // 2357 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2356}, {Kind: Step, Target: 2359}}},                                                         // 2358 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2365}}},                                                                                     // 2359 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2361, Set: 77}}},                                                                          // 2360 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2366, Set: 135}}},                                                                         // 2361 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2363, Set: 77}}},                                                                          // 2362 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2364, Set: 225}}},                                                                         // 2363 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2366, Set: 226}}},                                                                         // 2364 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2360}, {Kind: Step, Target: 2362}, {Kind: Step, Target: 2366}}},                             // 2365 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                                                      // 2366 restoreOptions
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2368}}},                                                                                     // 2367 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2369, Callee: 135}}},                                                                        // 2368 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2380}}},                                                                                     // 2369 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2371}}},                                                                                     // 2370 expr
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2372, Set: 227}}},                                                                         // 2371 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2379, Callee: 134, Tight: true}}},                                                           // 2372 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2374}}},                                                                                     // 2373 expr
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2375, Set: 228}}},                                                                         // 2374 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2379, Callee: 134, Tight: true}}},                                                           // 2375 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2377}}},                                                                                     // 2376 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2379, Callee: 136}}},                                                                        // 2377 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2370}, {Kind: Step, Target: 2373}, {Kind: Step, Target: 2376}}},                             // 2378 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2382}}},                                                                                     // 2379 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2378}, {Kind: Step, Target: 2381}}},                                                         // 2380 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                                                      // 2381 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2380}}},                                                                                     // 2382 expr
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2384}}},                                                                                     // 2383 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2388, Callee: 137}}},                                                                        // 2384 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2386, Set: 229}}},                                                                         // 2385 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2388, Callee: 135, Tight: true}}},                                                           // 2386 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2383}, {Kind: Step, Target: 2385}}},                                                         // 2387 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2400}}},                                                                                     // 2388 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2390}}},                                                                                     // 2389 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2391, Set: 230}}},                                                                         // 2390 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2399, Callee: 135, Tight: true}}},                                                           // 2391 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2393}}},                                                                                     // 2392 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2394, Set: 231}}},                                                                         // 2393 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2399, Callee: 135, Tight: true}}},                                                           // 2394 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2396}}},                                                                                     // 2395 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2397, Set: 88}}},                                                                          // 2396 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2399, Callee: 153}}},                                                                        // 2397 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2389}, {Kind: Step, Target: 2392}, {Kind: Step, Target: 2395}}},                             // 2398 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2402}}},                                                                                     // 2399 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2398}, {Kind: Step, Target: 2401}}},                                                         // 2400 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                                                      // 2401 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2400}}},                                                                                     // 2402 term
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2404, Set: 232}}},                                                                         // 2403 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2456, Callee: 135}}},                                                                        // 2404 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2407, Set: 233}}},                                                                         // 2405 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2408, Set: 234}}},                                                                         // 2406 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2406}, {Kind: Step, Target: 2408}}},                                                         // 2407 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2409}}},                                                                                     // 2408 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2410, Set: 235}}},                                                                         // 2409 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2411, Set: 30}}},                                                                          // 2410 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2456, Callee: 135}}},                                                                        // 2411 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2414, Set: 234}}},                                                                         // 2412 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2412}, {Kind: Step, Target: 2414}}},                                                         // 2413 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2415}}},                                                                                     // 2414 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2416, Set: 236}}},                                                                         // 2415 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2456, Callee: 135}}},                                                                        // 2416 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2419, Set: 234}}},                                                                         // 2417 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2417}, {Kind: Step, Target: 2419}}},                                                         // 2418 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2420}}},                                                                                     // 2419 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2421, Set: 237}}},                                                                         // 2420 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2422, Callee: 135}}},                                                                        // 2421 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2423, Set: 227}}},                                                                         // 2422 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2424, Callee: 135}}},                                                                        // 2423 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2456}}},                                                                                     // 2424 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2427, Set: 233}}},                                                                         // 2425 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2428, Set: 234}}},                                                                         // 2426 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2426}, {Kind: Step, Target: 2428}}},                                                         // 2427 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2429}}},                                                                                     // 2428 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2432, Set: 238}}},                                                                         // 2429 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2431, Set: 88}}},                                                                          // 2430 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2433, Callee: 153}}},                                                                        // 2431 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2430}, {Kind: Step, Target: 2433}}},                                                         // 2432 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2456}}},                                                                                     // 2433 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2436, Set: 234}}},                                                                         // 2434 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2434}, {Kind: Step, Target: 2436}}},                                                         // 2435 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2437}}},                                                                                     // 2436 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2438, Set: 37}}},                                                                          // 2437 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2439, Set: 40}}},                                                                          // 2438 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2444, Callee: 134}}},                                                                        // 2439 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2441, Set: 41}}},                                                                          // 2440 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2443, Callee: 134}}},                                                                        // 2441 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2440}}},                                                                                     // 2442 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2446}}},                                                                                     // 2443 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2442}, {Kind: Step, Target: 2445}}},                                                         // 2444 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2448}}},                                                                                     // 2445 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2444}}},                                                                                     // 2446 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2449, Set: 41}}},                                                                          // 2447 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2447}, {Kind: Step, Target: 2449}}},                                                         // 2448 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2450}}},                                                                                     // 2449 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2453, Set: 42}}},                                                                          // 2450 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2452, Set: 88}}},                                                                          // 2451 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2454, Callee: 153}}},                                                                        // 2452 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2451}, {Kind: Step, Target: 2454}}},                                                         // 2453 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2456}}},                                                                                     // 2454 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2403}, {Kind: Step, Target: 2405}, {Kind: Step, Target: 2413}, {Kind: Step, Target: 2418}, {Kind: Step, Target: 2425}, {Kind: Step, Target: 2435}}}, // 2455 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},               // 2456 comparison
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2469, Callee: 138}}}, // 2457 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2469, Callee: 139}}}, // 2458 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2469, Callee: 140}}}, // 2459 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2469, Callee: 144}}}, // 2460 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2469, Callee: 145}}}, // 2461 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2469, Callee: 146}}}, // 2462 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2469, Callee: 149}}}, // 2463 primary
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2465, Set: 40}}},   // 2464 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2466, Callee: 134}}}, // 2465 primary
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2467, Set: 42}}},   // 2466 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2469}}},              // 2467 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2457}, {Kind: Step, Target: 2458}, {Kind: Step, Target: 2459}, {Kind: Step, Target: 2460}, {Kind: Step, Target: 2461}, {Kind: Step, Target: 2462}, {Kind: Step, Target: 2463}, {Kind: Step, Target: 2464}}}, // 2468 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                          // 2469 primary
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2471, Set: 239}}},                                             // 2470 literal
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                          // 2471 literal
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2473, Set: 162}}},                                             // 2472 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2474, Set: 240}}},                                             // 2473 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2475, Callee: 351}}},                                            // 2474 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2476, Set: 40}}},                                              // 2475 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2477, Callee: 143}}},                                            // 2476 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2478, Set: 42}}},                                              // 2477 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                          // 2478 udfCall
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2480, Callee: 142}}},                                            // 2479 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2489, Set: 40}}},                                              // 2480 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2490, Set: 241}}},                                             // 2481 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2485, Callee: 143}}},                                            // 2482 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2484, Set: 88}}},                                              // 2483 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2486, Callee: 141}}},                                            // 2484 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2483}, {Kind: Step, Target: 2486}}},                             // 2485 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2490}}},                                                         // 2486 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2488, Set: 235}}},                                             // 2487 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2490, Callee: 134}}},                                            // 2488 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2481}, {Kind: Step, Target: 2482}, {Kind: Step, Target: 2487}}}, // 2489 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2491}}},                                                         // 2490 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2492, Set: 42}}},                                              // 2491 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                          // 2492 call
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2511, Set: 67}}},                                              // 2493 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2495, Set: 45}}},                                              // 2494 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2496, Set: 46}}},                                              // 2495 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2499, Callee: 32}}},                                             // 2496 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2498, Set: 41}}},                                              // 2497 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2500, Callee: 34}}},                                             // 2498 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2497}}},                                                         // 2499 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2501}}},                                                         // 2500 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2499}, {Kind: Step, Target: 2502}}},                             // 2501 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2503}}},                                                         // 2502 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2504, Set: 47}}},                                              // 2503 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2511}}},                                                         // 2504 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2506, Set: 48}}},                                              // 2505 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2507, Set: 46}}},                                              // 2506 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2508, Callee: 32}}},                                             // 2507 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2509, Set: 47}}},                                              // 2508 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2511}}},                                                         // 2509 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2493}, {Kind: Step, Target: 2494}, {Kind: Step, Target: 2505}}}, // 2510 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2511 nestedType
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2513, Callee: 351}}},                                            // 2512 functionName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2513 functionName
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2519, Callee: 134}}},                                            // 2514 arguments
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2516, Set: 41}}},                                              // 2515 arguments
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2518, Callee: 134}}},                                            // 2516 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2515}}},                                                         // 2517 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2521}}},                                                         // 2518 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2517}, {Kind: Step, Target: 2520}}},                             // 2519 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2523}}},                                                         // 2520 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2519}}},                                                         // 2521 arguments
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2524, Set: 41}}},                                              // 2522 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2522}, {Kind: Step, Target: 2524}}},                             // 2523 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2526}}},                                                         // 2524 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2514}, {Kind: Step, Target: 2526}}},                             // 2525 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2526 arguments
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2528, Set: 242}}},                                             // 2527 array
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2533, Callee: 134}}},                                            // 2528 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2530, Set: 41}}},                                              // 2529 array
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2532, Callee: 134}}},                                            // 2530 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2529}}},                                                         // 2531 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2535}}},                                                         // 2532 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2531}, {Kind: Step, Target: 2534}}},                             // 2533 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2537}}},                                                         // 2534 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2533}}},                                                         // 2535 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2538, Set: 41}}},                                              // 2536 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2536}, {Kind: Step, Target: 2538}}},                             // 2537 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2539}}},                                                         // 2538 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2540, Set: 243}}},                                             // 2539 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2540 array
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2542, Set: 244}}},                                             // 2541 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2543, Callee: 134}}},                                            // 2542 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2544, Set: 245}}},                                             // 2543 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2545, Callee: 134}}},                                            // 2544 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2546, Set: 246}}},                                             // 2545 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2547, Callee: 134}}},                                            // 2546 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2548, Set: 247}}},                                             // 2547 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2548 ifExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2551, Set: 248}}},                                             // 2549 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2552, Callee: 147}}},                                            // 2550 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2550}, {Kind: Step, Target: 2552}}},                             // 2551 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2554}}},                                                         // 2552 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2555, Callee: 148}}},                                            // 2553 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2553}}},                                                         // 2554 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2556}}},                                                         // 2555 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2554}, {Kind: Step, Target: 2557}}},                             // 2556 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2560}}},                                                         // 2557 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2559, Set: 246}}},                                             // 2558 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2561, Callee: 134}}},                                            // 2559 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2558}, {Kind: Step, Target: 2561}}},                             // 2560 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2562}}},                                                         // 2561 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2563, Set: 247}}},                                             // 2562 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2563 caseExpr
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2565, Callee: 134}}},                                            // 2564 caseOperand
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2565 caseOperand
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2567, Set: 249}}},                                             // 2566 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2568, Callee: 134}}},                                            // 2567 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2569, Set: 245}}},                                             // 2568 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2570, Callee: 134}}},                                            // 2569 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2570 whenArm
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2578, Callee: 151}}},                                            // 2571 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2573, Callee: 152}}},                                            // 2572 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2574, Set: 250}}},                                             // 2573 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2575, Callee: 151}}},                                            // 2574 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2578}}},                                                         // 2575 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2578, Callee: 150}}},                                            // 2576 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2571}, {Kind: Step, Target: 2572}, {Kind: Step, Target: 2576}}}, // 2577 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2578 fieldRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2580, Set: 251}}},                                             // 2579 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2581, Set: 250}}},                                             // 2580 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2582, Callee: 351}}},                                            // 2581 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2583, Set: 250}}},                                             // 2582 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2584, Callee: 151}}},                                            // 2583 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2584 stateRef
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2586, Callee: 351}}},                                            // 2585 fieldName
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2586 fieldName
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2588, Set: 252}}},                                             // 2587 scope
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2588 scope
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2590, Set: 253}}},                                             // 2589 castType
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2590 castType
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2592, Set: 244}}},                                             // 2591 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2593, Set: 234}}},                                             // 2592 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2594, Set: 254}}},                                             // 2593 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2594 ifNotExists
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2596, Set: 244}}},                                             // 2595 ifExists
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2597, Set: 254}}},                                             // 2596 ifExists
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2597 ifExists
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2599, Set: 228}}},                                             // 2598 orReplace
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2600, Set: 255}}},                                             // 2599 orReplace
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2600 orReplace
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2602, Set: 256}}},                                             // 2601 attachment
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2602 attachment
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2604, Set: 23}}},                                              // 2603 count
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2604 count
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2606, Set: 23}}},                                              // 2605 unsigned
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2606 unsigned
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2608, Set: 23}}},                                              // 2607 duration
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2609, Callee: 161}}},                                            // 2608 duration
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2609 duration
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2611, Set: 257}}},                                             // 2610 durationUnit
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2611 durationUnit
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2613, Set: 23}}},                                              // 2612 byteSize
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2614, Callee: 163}}},                                            // 2613 byteSize
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2614 byteSize
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2616, Set: 258}}},                                             // 2615 byteUnit
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2616 byteUnit
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2620, Callee: 348}}},                                            // 2617 externalName
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2620, Set: 20}}},                                              // 2618 externalName
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2617}, {Kind: Step, Target: 2618}}},                             // 2619 externalName
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2620 externalName
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2622, Set: 259}}},                                             // 2621 literalValue
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2622 literalValue
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2624, Set: 94}}},                                              // 2623 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2626, Callee: 362}}},                                            // 2624 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2627, Callee: 167}}},                                            // 2625 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2625}, {Kind: Step, Target: 2627}}},                             // 2626 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2627 resourceBinding
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2631, Set: 96}}},                                              // 2628 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2632, Callee: 159}}},                                            // 2629 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2632, Set: 260}}},                                             // 2630 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2629}, {Kind: Step, Target: 2630}}},                             // 2631 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2632 versionSelector
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2638, Callee: 169}}},                                            // 2633 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2635, Set: 250}}},                                             // 2634 hostName
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2637, Callee: 169}}},                                            // 2635 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2634}}},                                                         // 2636 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2640}}},                                                         // 2637 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2636}, {Kind: Step, Target: 2639}}},                             // 2638 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2644}}},                                                         // 2639 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2638}}},                                                         // 2640 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2644, Set: 20}}},                                              // 2641 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2644, Set: 241}}},                                             // 2642 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2633}, {Kind: Step, Target: 2641}, {Kind: Step, Target: 2642}}}, // 2643 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2644 hostName
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2650, Callee: 170}}},                                            // 2645 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2647, Set: 261}}},                                             // 2646 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2649, Callee: 170}}},                                            // 2647 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2646}}},                                                         // 2648 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2652}}},                                                         // 2649 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2648}, {Kind: Step, Target: 2651}}},                             // 2650 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2651 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2650}}},                                                         // 2652 hostLabel
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2663, Callee: 348}}},                                            // 2653 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2656, Set: 23}}},                                              // 2654 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2654}}},                                                         // 2655 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2657}}},                                                         // 2656 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2655}, {Kind: Step, Target: 2658}}},                             // 2657 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2660}}},                                                         // 2658 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2661, Callee: 348}}},                                            // 2659 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2659}, {Kind: Step, Target: 2661}}},                             // 2660 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2663}}},                                                         // 2661 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2653}, {Kind: Step, Target: 2655}}},                             // 2662 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2663 hostAtom
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2665, Set: 262}}},                                             // 2664 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2677, Set: 263}}},                                             // 2665 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2671, Callee: 172}}},                                            // 2666 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2668, Set: 41}}},                                              // 2667 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2670, Callee: 172}}},                                            // 2668 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2667}}},                                                         // 2669 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2673}}},                                                         // 2670 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2669}, {Kind: Step, Target: 2672}}},                             // 2671 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2675}}},                                                         // 2672 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2671}}},                                                         // 2673 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2676, Set: 41}}},                                              // 2674 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2674}, {Kind: Step, Target: 2676}}},                             // 2675 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2678}}},                                                         // 2676 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2666}, {Kind: Step, Target: 2678}}},                             // 2677 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2679}}},                                                         // 2678 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2680, Set: 264}}},                                             // 2679 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2680 configBlock
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2682, Set: 20}}},                                              // 2681 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2683, Set: 197}}},                                             // 2682 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2684, Callee: 173}}},                                            // 2683 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2684 configEntry
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2689, Set: 20}}},                                              // 2685 configValue
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2689, Set: 23}}},                                              // 2686 configValue
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2689, Callee: 348}}},                                            // 2687 configValue
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2685}, {Kind: Step, Target: 2686}, {Kind: Step, Target: 2687}}}, // 2688 configValue
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2689 configValue
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2695, Callee: 175}}},                                            // 2690 inputs
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2692, Set: 41}}},                                              // 2691 inputs
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2694, Callee: 175}}},                                            // 2692 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2691}}},                                                         // 2693 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2697}}},                                                         // 2694 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2693}, {Kind: Step, Target: 2696}}},                             // 2695 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2699}}},                                                         // 2696 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2695}}},                                                         // 2697 inputs
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2700, Callee: 176}}},                                            // 2698 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2698}, {Kind: Step, Target: 2700}}},                             // 2699 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2700 inputs
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2703, Callee: 368}}},                                            // 2701 input
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2704, Callee: 178}}},                                            // 2702 input
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2702}, {Kind: Step, Target: 2704}}},                             // 2703 input
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2704 input
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2706, Set: 265}}},                                             // 2705 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2707, Set: 38}}},                                              // 2706 collect
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2712, Callee: 160}}},                                            // 2707 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2709, Set: 85}}},                                              // 2708 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2710, Set: 170}}},                                             // 2709 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2711, Set: 266}}},                                             // 2710 collect
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2713, Callee: 162}}},                                            // 2711 collect
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2708}, {Kind: Step, Target: 2713}}},                             // 2712 collect
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2713 collect
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2715, Set: 267}}},                                             // 2714 filter
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2716, Callee: 178}}},                                            // 2715 filter
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2716 filter
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2718, Set: 196}}},                                             // 2717 whereClause
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2719, Callee: 134}}},                                            // 2718 whereClause
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2719 whereClause
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2721, Set: 268}}},                                             // 2720 branching
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2722, Set: 137}}},                                             // 2721 branching
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2725, Callee: 367}}},                                            // 2722 branching
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2725, Set: 269}}},                                             // 2723 branching
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2720}, {Kind: Step, Target: 2723}}},                             // 2724 branching
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2725 branching
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2727, Set: 72}}},                                              // 2726 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2728, Set: 134}}},                                             // 2727 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2729, Set: 135}}},                                             // 2728 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2730, Callee: 368}}},                                            // 2729 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2731, Callee: 181}}},                                            // 2730 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2731 stateDependency
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2733, Set: 270}}},                                             // 2732 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2750, Set: 271}}},                                             // 2733 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2735, Set: 272}}},                                             // 2734 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2736, Set: 263}}},                                             // 2735 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2741, Callee: 182}}},                                            // 2736 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2738, Set: 41}}},                                              // 2737 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2740, Callee: 182}}},                                            // 2738 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2737}}},                                                         // 2739 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2743}}},                                                         // 2740 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2739}, {Kind: Step, Target: 2742}}},                             // 2741 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2745}}},                                                         // 2742 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2741}}},                                                         // 2743 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2746, Set: 41}}},                                              // 2744 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2744}, {Kind: Step, Target: 2746}}},                             // 2745 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2747}}},                                                         // 2746 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2748, Set: 264}}},                                             // 2747 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2750}}},                                                         // 2748 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2732}, {Kind: Step, Target: 2734}}},                             // 2749 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2750 statePolicy
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2754, Callee: 351}}},                                            // 2751 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2754, Set: 20}}},                                              // 2752 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2751}, {Kind: Step, Target: 2752}}},                             // 2753 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2755}}},                                                         // 2754 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2756, Set: 197}}},                                             // 2755 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2757, Callee: 134}}},                                            // 2756 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2757 defaultSet
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2760, Callee: 184}}},                                            // 2758 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2758}, {Kind: Step, Target: 2760}}},                             // 2759 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2762}}},                                                         // 2760 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2763, Callee: 186}}},                                            // 2761 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2761}, {Kind: Step, Target: 2763}}},                             // 2762 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2765}}},                                                         // 2763 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2766, Callee: 178}}},                                            // 2764 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2764}, {Kind: Step, Target: 2766}}},                             // 2765 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2768}}},                                                         // 2766 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2769, Callee: 189}}},                                            // 2767 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2767}, {Kind: Step, Target: 2769}}},                             // 2768 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2769 construction
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2791, Set: 273}}},                                             // 2770 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2781, Set: 274}}},                                             // 2771 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2773, Set: 275}}},                                             // 2772 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2778, Callee: 351}}},                                            // 2773 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2775, Set: 41}}},                                              // 2774 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2777, Callee: 351}}},                                            // 2775 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2774}}},                                                         // 2776 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2780}}},                                                         // 2777 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2776}, {Kind: Step, Target: 2779}}},                             // 2778 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2782}}},                                                         // 2779 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2778}}},                                                         // 2780 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2772}, {Kind: Step, Target: 2782}}},                             // 2781 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2792}}},                                                         // 2782 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2788, Callee: 185}}},                                            // 2783 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2785, Set: 41}}},                                              // 2784 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2787, Callee: 185}}},                                            // 2785 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2784}}},                                                         // 2786 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2790}}},                                                         // 2787 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2786}, {Kind: Step, Target: 2789}}},                             // 2788 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2792}}},                                                         // 2789 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2788}}},                                                         // 2790 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2771}, {Kind: Step, Target: 2783}}},                             // 2791 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2792 inherit
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2796, Callee: 351}}},                                            // 2793 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2795, Set: 276}}},                                             // 2794 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2797, Set: 44}}},                                              // 2795 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2794}, {Kind: Step, Target: 2797}}},                             // 2796 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2797 inheritItem
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2799, Set: 16}}},                                              // 2798 setClause
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2804, Callee: 187}}},                                            // 2799 setClause
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2801, Set: 41}}},                                              // 2800 setClause
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2803, Callee: 187}}},                                            // 2801 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2800}}},                                                         // 2802 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2806}}},                                                         // 2803 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2802}, {Kind: Step, Target: 2805}}},                             // 2804 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2805 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2804}}},                                                         // 2806 setClause
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2808, Callee: 188}}},                                            // 2807 assignment
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2809, Set: 197}}},                                             // 2808 assignment
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2810, Callee: 134}}},                                            // 2809 assignment
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2810 assignment
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2816, Callee: 351}}},                                            // 2811 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2813, Set: 277}}},                                             // 2812 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2814, Set: 250}}},                                             // 2813 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2816, Callee: 351}}},                                            // 2814 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2811}, {Kind: Step, Target: 2812}}},                             // 2815 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2816 setTarget
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2818, Set: 278}}},                                             // 2817 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2823, Callee: 190}}},                                            // 2818 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2820, Set: 41}}},                                              // 2819 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2822, Callee: 190}}},                                            // 2820 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2819}}},                                                         // 2821 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2825}}},                                                         // 2822 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2821}, {Kind: Step, Target: 2824}}},                             // 2823 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2824 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2823}}},                                                         // 2825 invokeClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2827, Callee: 142}}},                                            // 2826 invocation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2828, Set: 40}}},                                              // 2827 invocation
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2829, Callee: 143}}},                                            // 2828 invocation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2830, Set: 42}}},                                              // 2829 invocation
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2830 invocation
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2840, Set: 279}}},                                             // 2831 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2833, Set: 280}}},                                             // 2832 flush
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2834, Callee: 160}}},                                            // 2833 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2835, Set: 85}}},                                              // 2834 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2836, Set: 170}}},                                             // 2835 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2837, Set: 266}}},                                             // 2836 flush
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2838, Callee: 162}}},                                            // 2837 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2841}}},                                                         // 2838 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2841, Set: 281}}},                                             // 2839 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2832}, {Kind: Step, Target: 2839}}},                             // 2840 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2841 flush
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2843, Set: 282}}},                                             // 2842 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2844, Set: 159}}},                                             // 2843 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2845, Set: 283}}},                                             // 2844 retry
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2846, Callee: 160}}},                                            // 2845 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2847, Set: 85}}},                                              // 2846 retry
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2848, Callee: 160}}},                                            // 2847 retry
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2848 retry
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2850, Set: 284}}},                                             // 2849 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2851, Set: 118}}},                                             // 2850 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2852, Callee: 160}}},                                            // 2851 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2852 ackTimeout
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2856, Set: 285}}},                                             // 2853 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2856, Callee: 195}}},                                            // 2854 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2853}, {Kind: Step, Target: 2854}}},                             // 2855 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2856 ackWindow
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2860, Set: 286}}},                                             // 2857 parallel
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2859, Set: 85}}},                                              // 2858 parallel
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2861, Callee: 158}}},                                            // 2859 parallel
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2858}, {Kind: Step, Target: 2861}}},                             // 2860 parallel
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2861 parallel
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2863, Set: 32}}},                                              // 2862 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2864, Set: 73}}},                                              // 2863 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2879, Set: 287}}},                                             // 2864 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2880, Set: 288}}},                                             // 2865 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2880, Set: 289}}},                                             // 2866 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2868, Set: 123}}},                                             // 2867 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2869, Set: 28}}},                                              // 2868 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2870, Callee: 368}}},                                            // 2869 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2871, Set: 16}}},                                              // 2870 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2876, Callee: 197}}},                                            // 2871 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2873, Set: 41}}},                                              // 2872 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2875, Callee: 197}}},                                            // 2873 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2872}}},                                                         // 2874 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2878}}},                                                         // 2875 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2874}, {Kind: Step, Target: 2877}}},                             // 2876 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2880}}},                                                         // 2877 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2876}}},                                                         // 2878 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2865}, {Kind: Step, Target: 2866}, {Kind: Step, Target: 2867}}}, // 2879 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2880 messageError
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2882, Callee: 351}}},                                            // 2881 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2883, Set: 197}}},                                             // 2882 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2884, Callee: 134}}},                                            // 2883 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2884 errorSet
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2886, Set: 32}}},                                              // 2885 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2887, Set: 290}}},                                             // 2886 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2888, Set: 287}}},                                             // 2887 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2889, Set: 291}}},                                             // 2888 generalError
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2889 generalError
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2891, Set: 28}}},                                              // 2890 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2894, Callee: 368}}},                                            // 2891 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2894, Callee: 200}}},                                            // 2892 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2890}, {Kind: Step, Target: 2892}}},                             // 2893 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2895}}},                                                         // 2894 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2897, Callee: 183}}},                                            // 2895 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2898, Callee: 191}}},                                            // 2896 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2896}, {Kind: Step, Target: 2898}}},                             // 2897 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2900}}},                                                         // 2898 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2901, Callee: 196}}},                                            // 2899 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2899}, {Kind: Step, Target: 2901}}},                             // 2900 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2901 route
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2903, Set: 292}}},                                             // 2902 into
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2905, Callee: 354}}},                                            // 2903 into
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2906, Set: 134}}},                                             // 2904 into
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2904}, {Kind: Step, Target: 2906}}},                             // 2905 into
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2906 into
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2908, Set: 28}}},                                              // 2907 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2911, Callee: 368}}},                                            // 2908 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2911, Callee: 200}}},                                            // 2909 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2907}, {Kind: Step, Target: 2909}}},                             // 2910 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2912}}},                                                         // 2911 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2914, Callee: 183}}},                                            // 2912 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2915, Callee: 202}}},                                            // 2913 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2913}, {Kind: Step, Target: 2915}}},                             // 2914 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2917}}},                                                         // 2915 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2918, Callee: 191}}},                                            // 2916 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2916}, {Kind: Step, Target: 2918}}},                             // 2917 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2920}}},                                                         // 2918 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2921, Callee: 196}}},                                            // 2919 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2919}, {Kind: Step, Target: 2921}}},                             // 2920 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2921 entryRoute
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2923, Set: 268}}},                                             // 2922 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2924, Set: 137}}},                                             // 2923 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2934, Callee: 367}}},                                            // 2924 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2926, Set: 16}}},                                              // 2925 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2931, Callee: 203}}},                                            // 2926 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2928, Set: 41}}},                                              // 2927 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2930, Callee: 203}}},                                            // 2928 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2927}}},                                                         // 2929 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2933}}},                                                         // 2930 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2929}, {Kind: Step, Target: 2932}}},                             // 2931 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2935}}},                                                         // 2932 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2931}}},                                                         // 2933 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2925}, {Kind: Step, Target: 2935}}},                             // 2934 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2938}}},                                                         // 2935 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2938, Set: 269}}},                                             // 2936 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2922}, {Kind: Step, Target: 2936}}},                             // 2937 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2938 entryBranch
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2944, Callee: 351}}},                                            // 2939 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2941, Set: 127}}},                                             // 2940 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2942, Set: 250}}},                                             // 2941 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2944, Callee: 351}}},                                            // 2942 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2939}, {Kind: Step, Target: 2940}}},                             // 2943 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2945}}},                                                         // 2944 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2946, Set: 197}}},                                             // 2945 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2947, Callee: 134}}},                                            // 2946 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2947 branchSet
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2949, Set: 28}}},                                              // 2948 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2952, Callee: 368}}},                                            // 2949 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2952, Callee: 200}}},                                            // 2950 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2948}, {Kind: Step, Target: 2950}}},                             // 2951 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2953}}},                                                         // 2952 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2955, Callee: 186}}},                                            // 2953 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2956, Callee: 178}}},                                            // 2954 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2954}, {Kind: Step, Target: 2956}}},                             // 2955 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2958}}},                                                         // 2956 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2959, Callee: 191}}},                                            // 2957 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2957}, {Kind: Step, Target: 2959}}},                             // 2958 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2961}}},                                                         // 2959 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2962, Callee: 196}}},                                            // 2960 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2960}, {Kind: Step, Target: 2962}}},                             // 2961 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2962 setRoute
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2964, Set: 28}}},                                              // 2963 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2967, Callee: 368}}},                                            // 2964 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2967, Callee: 200}}},                                            // 2965 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2963}, {Kind: Step, Target: 2965}}},                             // 2966 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2968}}},                                                         // 2967 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2970, Callee: 186}}},                                            // 2968 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2971, Callee: 178}}},                                            // 2969 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2969}, {Kind: Step, Target: 2971}}},                             // 2970 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2973}}},                                                         // 2971 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2974, Callee: 238}}},                                            // 2972 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2972}, {Kind: Step, Target: 2974}}},                             // 2973 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2976}}},                                                         // 2974 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2977, Callee: 196}}},                                            // 2975 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2975}, {Kind: Step, Target: 2977}}},                             // 2976 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 2977 windowRoute
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2979, Set: 28}}},                                              // 2978 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2981, Callee: 368}}},                                            // 2979 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2982, Callee: 186}}},                                            // 2980 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2980}, {Kind: Step, Target: 2982}}},                             // 2981 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2984}}},                                                         // 2982 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2985, Callee: 178}}},                                            // 2983 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2983}, {Kind: Step, Target: 2985}}},                             // 2984 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2987}}},                                                         // 2985 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2988, Callee: 196}}},                                            // 2986 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2986}, {Kind: Step, Target: 2988}}},                             // 2987 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2988 wasmRoute
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2990, Set: 28}}},                                              // 2989 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2991, Callee: 368}}},                                            // 2990 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2993, Callee: 183}}},                                            // 2991 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2994, Callee: 191}}},                                            // 2992 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2992}, {Kind: Step, Target: 2994}}},                             // 2993 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2996}}},                                                         // 2994 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2997, Callee: 196}}},                                            // 2995 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2995}, {Kind: Step, Target: 2997}}},                             // 2996 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 2997 addedRoute
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2999, Set: 28}}},                                              // 2998 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3000, Callee: 368}}},                                            // 2999 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3002, Callee: 183}}},                                            // 3000 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3003, Callee: 202}}},                                            // 3001 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3001}, {Kind: Step, Target: 3003}}},                             // 3002 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3005}}},                                                         // 3003 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3006, Callee: 191}}},                                            // 3004 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3004}, {Kind: Step, Target: 3006}}},                             // 3005 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3008}}},                                                         // 3006 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3009, Callee: 196}}},                                            // 3007 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3007}, {Kind: Step, Target: 3009}}},                             // 3008 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 3009 addedEntryRoute
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 3011, Set: 28}}},                                              // 3010 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3012, Callee: 368}}},                                            // 3011 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3014, Callee: 186}}},                                            // 3012 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3015, Callee: 178}}},                                            // 3013 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3013}, {Kind: Step, Target: 3015}}},                             // 3014 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3017}}},                                                         // 3015 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3018, Callee: 191}}},                                            // 3016 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3016}, {Kind: Step, Target: 3018}}},                             // 3017 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3020}}},                                                         // 3018 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3021, Callee: 196}}},                                            // 3019 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3019}, {Kind: Step, Target: 3021}}},                             // 3020 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 3021 addedSetRoute
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3023, Set: 178}}},                                             // 3022 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3024, Callee: 353}}},                                            // 3023 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3025, Set: 30}}},                                              // 3024 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3027, Callee: 174}}},                                            // 3025 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3028, Callee: 177}}},                                            // 3026 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3026}, {Kind: Step, Target: 3028}}},                             // 3027 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3032}}},                                                         // 3028 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3031, Callee: 180}}},                                            // 3029 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3029}}},                                                         // 3030 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3034}}},                                                         // 3031 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3030}, {Kind: Step, Target: 3033}}},                             // 3032 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3036}}},                                                         // 3033 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3032}}},                                                         // 3034 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3037, Callee: 201}}},                                            // 3035 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3035}}},                                                         // 3036 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3038}}},                                                         // 3037 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3036}, {Kind: Step, Target: 3039}}},                             // 3038 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 3039 createReingestor
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3041, Set: 178}}},                                             // 3040 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3042, Callee: 370}}},                                            // 3041 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3047, Callee: 212}}},                                            // 3042 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3044, Set: 41}}},                                              // 3043 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3046, Callee: 212}}},                                            // 3044 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3043}}},                                                         // 3045 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3049}}},                                                         // 3046 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3045}, {Kind: Step, Target: 3048}}},                             // 3047 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 3048 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3047}}},                                                         // 3049 alterReingestor
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3055, Callee: 213}}},                                            // 3050 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3052, Set: 293}}},                                             // 3051 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3053, Set: 294}}},                                             // 3052 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3055, Callee: 208}}},                                            // 3053 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3050}, {Kind: Step, Target: 3051}}},                             // 3054 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 3055 reingestorOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3085, Callee: 214}}},                                            // 3056 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3058, Set: 16}}},                                              // 3057 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3059, Set: 267}}},                                             // 3058 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3085, Callee: 178}}},                                            // 3059 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3061, Set: 52}}},                                              // 3060 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3062, Set: 267}}},                                             // 3061 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3085, Set: 196}}},                                             // 3062 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3064, Set: 50}}},                                              // 3063 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3065, Set: 134}}},                                             // 3064 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3066, Set: 135}}},                                             // 3065 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3067, Callee: 368}}},                                            // 3066 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3068, Callee: 181}}},                                            // 3067 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3085}}},                                                         // 3068 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3070, Set: 52}}},                                              // 3069 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3071, Set: 134}}},                                             // 3070 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3072, Set: 135}}},                                             // 3071 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3085, Callee: 368}}},                                            // 3072 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3074, Set: 2}}},                                               // 3073 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3075, Set: 134}}},                                             // 3074 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3076, Set: 135}}},                                             // 3075 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3077, Callee: 368}}},                                            // 3076 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3078, Set: 16}}},                                              // 3077 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3079, Callee: 181}}},                                            // 3078 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3085}}},                                                         // 3079 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3081, Set: 52}}},                                              // 3080 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3082, Set: 294}}},                                             // 3081 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3083, Set: 28}}},                                              // 3082 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3085, Callee: 368}}},                                            // 3083 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3056}, {Kind: Step, Target: 3057}, {Kind: Step, Target: 3060}, {Kind: Step, Target: 3063}, {Kind: Step, Target: 3069}, {Kind: Step, Target: 3073}, {Kind: Step, Target: 3080}}}, // 3084 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                              // 3085 nodeOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3087, Set: 50}}},                  // 3086 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3088, Set: 30}}},                  // 3087 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3090, Callee: 368}}},                // 3088 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3091, Callee: 178}}},                // 3089 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3089}, {Kind: Step, Target: 3091}}}, // 3090 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3111}}},                             // 3091 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3093, Set: 52}}},                  // 3092 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3094, Set: 30}}},                  // 3093 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3111, Callee: 368}}},                // 3094 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3096, Set: 2}}},                   // 3095 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3097, Set: 30}}},                  // 3096 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3102, Callee: 368}}},                // 3097 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3099, Set: 16}}},                  // 3098 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3103, Callee: 178}}},                // 3099 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3101, Set: 52}}},                  // 3100 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3103, Set: 196}}},                 // 3101 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3098}, {Kind: Step, Target: 3100}}}, // 3102 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3111}}},                             // 3103 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3105, Set: 16}}},                  // 3104 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3111, Callee: 176}}},                // 3105 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3107, Set: 52}}},                  // 3106 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3111, Set: 265}}},                 // 3107 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3109, Set: 16}}},                  // 3108 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3111, Callee: 157}}},                // 3109 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3086}, {Kind: Step, Target: 3092}, {Kind: Step, Target: 3095}, {Kind: Step, Target: 3104}, {Kind: Step, Target: 3106}, {Kind: Step, Target: 3108}}}, // 3110 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3111 inputOperation
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3113, Set: 174}}},                                             // 3112 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3114, Callee: 353}}},                                            // 3113 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3115, Set: 30}}},                                              // 3114 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3117, Callee: 174}}},                                            // 3115 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3118, Callee: 177}}},                                            // 3116 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3116}, {Kind: Step, Target: 3118}}},                             // 3117 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3120}}},                                                         // 3118 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3121, Callee: 216}}},                                            // 3119 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3119}, {Kind: Step, Target: 3121}}},                             // 3120 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3123}}},                                                         // 3121 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3124, Callee: 179}}},                                            // 3122 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3122}, {Kind: Step, Target: 3124}}},                             // 3123 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3128}}},                                                         // 3124 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3127, Callee: 180}}},                                            // 3125 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3125}}},                                                         // 3126 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3130}}},                                                         // 3127 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3126}, {Kind: Step, Target: 3129}}},                             // 3128 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3132}}},                                                         // 3129 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3128}}},                                                         // 3130 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3133, Callee: 199}}},                                            // 3131 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3131}}},                                                         // 3132 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3134}}},                                                         // 3133 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3132}, {Kind: Step, Target: 3135}}},                             // 3134 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3135 createJunction
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3137, Set: 295}}},                                             // 3136 unnest
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3142, Callee: 217}}},                                            // 3137 unnest
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3139, Set: 41}}},                                              // 3138 unnest
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3141, Callee: 217}}},                                            // 3139 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3138}}},                                                         // 3140 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3144}}},                                                         // 3141 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3140}, {Kind: Step, Target: 3143}}},                             // 3142 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3143 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3142}}},                                                         // 3144 unnest
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3148, Callee: 356}}},                                            // 3145 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3147, Set: 88}}},                                              // 3146 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3149, Callee: 355}}},                                            // 3147 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3146}, {Kind: Step, Target: 3149}}},                             // 3148 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 3149 unnestedList
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3151, Set: 175}}},                                             // 3150 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3152, Callee: 353}}},                                            // 3151 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3153, Set: 30}}},                                              // 3152 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3155, Callee: 174}}},                                            // 3153 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3156, Callee: 177}}},                                            // 3154 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3154}, {Kind: Step, Target: 3156}}},                             // 3155 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3157}}},                                                         // 3156 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3158, Callee: 219}}},                                            // 3157 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3160, Callee: 220}}},                                            // 3158 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3161, Callee: 179}}},                                            // 3159 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3159}, {Kind: Step, Target: 3161}}},                             // 3160 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3165}}},                                                         // 3161 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3164, Callee: 180}}},                                            // 3162 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3162}}},                                                         // 3163 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3167}}},                                                         // 3164 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3163}, {Kind: Step, Target: 3166}}},                             // 3165 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3169}}},                                                         // 3166 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3165}}},                                                         // 3167 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3170, Callee: 199}}},                                            // 3168 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3168}}},                                                         // 3169 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3171}}},                                                         // 3170 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3169}, {Kind: Step, Target: 3172}}},                             // 3171 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 3172 createDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3174, Set: 296}}},                                             // 3173 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3175, Set: 32}}},                                              // 3174 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3180, Callee: 134}}},                                            // 3175 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3177, Set: 41}}},                                              // 3176 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3179, Callee: 134}}},                                            // 3177 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3176}}},                                                         // 3178 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3182}}},                                                         // 3179 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3178}, {Kind: Step, Target: 3181}}},                             // 3180 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3181 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3180}}},                                                         // 3182 deduplicateOn
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3184, Set: 85}}},                                              // 3183 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3185, Set: 21}}},                                              // 3184 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3186, Callee: 160}}},                                            // 3185 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3186 maxTime
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3188, Set: 179}}},                                             // 3187 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3189, Callee: 353}}},                                            // 3188 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3190, Set: 30}}},                                              // 3189 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3192, Callee: 174}}},                                            // 3190 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3193, Callee: 177}}},                                            // 3191 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3191}, {Kind: Step, Target: 3193}}},                             // 3192 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3194}}},                                                         // 3193 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3195, Callee: 222}}},                                            // 3194 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3197, Callee: 220}}},                                            // 3195 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3198, Callee: 179}}},                                            // 3196 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3196}, {Kind: Step, Target: 3198}}},                             // 3197 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3202}}},                                                         // 3198 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3201, Callee: 180}}},                                            // 3199 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3199}}},                                                         // 3200 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3204}}},                                                         // 3201 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3200}, {Kind: Step, Target: 3203}}},                             // 3202 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3206}}},                                                         // 3203 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3202}}},                                                         // 3204 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3207, Callee: 199}}},                                            // 3205 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3205}}},                                                         // 3206 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3208}}},                                                         // 3207 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3206}, {Kind: Step, Target: 3209}}},                             // 3208 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3209 createReorderer
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3211, Set: 137}}},                                             // 3210 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3216, Callee: 134}}},                                            // 3211 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3213, Set: 41}}},                                              // 3212 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3215, Callee: 134}}},                                            // 3213 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3212}}},                                                         // 3214 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3218}}},                                                         // 3215 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3214}, {Kind: Step, Target: 3217}}},                             // 3216 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3217 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3216}}},                                                         // 3218 orderBy
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3226, Callee: 213}}},                                            // 3219 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3221, Set: 16}}},                                              // 3220 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3226, Callee: 179}}},                                            // 3221 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3223, Set: 293}}},                                             // 3222 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3224, Set: 294}}},                                             // 3223 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3226, Callee: 207}}},                                            // 3224 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3219}, {Kind: Step, Target: 3220}, {Kind: Step, Target: 3222}}}, // 3225 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3226 processorOperation
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3228, Set: 174}}},                                             // 3227 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3229, Callee: 371}}},                                            // 3228 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3234, Callee: 223}}},                                            // 3229 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3231, Set: 41}}},                                              // 3230 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3233, Callee: 223}}},                                            // 3231 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3230}}},                                                         // 3232 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3236}}},                                                         // 3233 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3232}, {Kind: Step, Target: 3235}}},                             // 3234 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3235 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3234}}},                                                         // 3236 alterJunction
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3238, Set: 175}}},                                             // 3237 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3239, Callee: 372}}},                                            // 3238 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3244, Callee: 226}}},                                            // 3239 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3241, Set: 41}}},                                              // 3240 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3243, Callee: 226}}},                                            // 3241 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3240}}},                                                         // 3242 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3246}}},                                                         // 3243 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3242}, {Kind: Step, Target: 3245}}},                             // 3244 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3245 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3244}}},                                                         // 3246 alterDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3253, Callee: 223}}},                                            // 3247 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3249, Set: 16}}},                                              // 3248 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3253, Callee: 219}}},                                            // 3249 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3251, Set: 16}}},                                              // 3250 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3253, Callee: 220}}},                                            // 3251 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3247}, {Kind: Step, Target: 3248}, {Kind: Step, Target: 3250}}}, // 3252 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3253 deduplicatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3255, Set: 179}}},                                             // 3254 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3256, Callee: 373}}},                                            // 3255 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3261, Callee: 228}}},                                            // 3256 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3258, Set: 41}}},                                              // 3257 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3260, Callee: 228}}},                                            // 3258 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3257}}},                                                         // 3259 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3263}}},                                                         // 3260 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3259}, {Kind: Step, Target: 3262}}},                             // 3261 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3262 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3261}}},                                                         // 3263 alterReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3270, Callee: 223}}},                                            // 3264 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3266, Set: 16}}},                                              // 3265 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3270, Callee: 222}}},                                            // 3266 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3268, Set: 16}}},                                              // 3267 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3270, Callee: 220}}},                                            // 3268 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3264}, {Kind: Step, Target: 3265}, {Kind: Step, Target: 3267}}}, // 3269 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3270 reordererOperation
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3272, Set: 176}}},                                             // 3271 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3273, Set: 103}}},                                             // 3272 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3274, Callee: 353}}},                                            // 3273 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3275, Set: 30}}},                                              // 3274 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3277, Callee: 174}}},                                            // 3275 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3278, Callee: 177}}},                                            // 3276 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3276}, {Kind: Step, Target: 3278}}},                             // 3277 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3279}}},                                                         // 3278 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3281, Callee: 230}}},                                            // 3279 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3282, Callee: 179}}},                                            // 3280 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3280}, {Kind: Step, Target: 3282}}},                             // 3281 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3286}}},                                                         // 3282 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3285, Callee: 180}}},                                            // 3283 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3283}}},                                                         // 3284 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3288}}},                                                         // 3285 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3284}, {Kind: Step, Target: 3287}}},                             // 3286 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3290}}},                                                         // 3287 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3286}}},                                                         // 3288 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3291, Callee: 205}}},                                            // 3289 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3289}}},                                                         // 3290 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3292}}},                                                         // 3291 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3290}, {Kind: Step, Target: 3293}}},                             // 3292 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3293 createWindow
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3303, Set: 297}}},                                             // 3294 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3304, Set: 274}}},                                             // 3295 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3298, Callee: 240}}},                                            // 3296 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3299, Callee: 231}}},                                            // 3297 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3297}, {Kind: Step, Target: 3299}}},                             // 3298 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3301}}},                                                         // 3299 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3302, Callee: 232}}},                                            // 3300 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3300}, {Kind: Step, Target: 3302}}},                             // 3301 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3304}}},                                                         // 3302 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3295}, {Kind: Step, Target: 3296}}},                             // 3303 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3307}}},                                                         // 3304 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3307, Callee: 235}}},                                            // 3305 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3294}, {Kind: Step, Target: 3305}}},                             // 3306 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3309}}},                                                         // 3307 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3310, Callee: 237}}},                                            // 3308 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3308}, {Kind: Step, Target: 3310}}},                             // 3309 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3310 windowExtent
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3312, Set: 298}}},                                             // 3311 windowStep
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3313, Callee: 240}}},                                            // 3312 windowStep
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3313 windowStep
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3316, Set: 299}}},                                             // 3314 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3317, Callee: 233}}},                                            // 3315 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3315}, {Kind: Step, Target: 3317}}},                             // 3316 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3321}}},                                                         // 3317 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3322, Callee: 234}}},                                            // 3318 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3320, Set: 300}}},                                             // 3319 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3322, Set: 274}}},                                             // 3320 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3318}, {Kind: Step, Target: 3319}, {Kind: Step, Target: 3322}}}, // 3321 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3322 windowAlignment
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3324, Set: 301}}},                                             // 3323 windowOffset
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3325, Callee: 160}}},                                            // 3324 windowOffset
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3325 windowOffset
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3327, Set: 300}}},                                             // 3326 windowLateness
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3328, Callee: 160}}},                                            // 3327 windowLateness
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3328 windowLateness
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3330, Set: 302}}},                                             // 3329 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3332, Callee: 160}}},                                            // 3330 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3333, Callee: 236}}},                                            // 3331 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3331}, {Kind: Step, Target: 3333}}},                             // 3332 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3335}}},                                                         // 3333 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3336, Callee: 234}}},                                            // 3334 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3334}, {Kind: Step, Target: 3336}}},                             // 3335 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3336 windowSession
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3338, Set: 297}}},                                             // 3337 sessionWidth
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3339, Callee: 242}}},                                            // 3338 sessionWidth
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3339 sessionWidth
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3341, Set: 303}}},                                             // 3340 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3342, Set: 137}}},                                             // 3341 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3347, Callee: 356}}},                                            // 3342 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3344, Set: 41}}},                                              // 3343 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3346, Callee: 356}}},                                            // 3344 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3343}}},                                                         // 3345 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3349}}},                                                         // 3346 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3345}, {Kind: Step, Target: 3348}}},                             // 3347 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3348 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3347}}},                                                         // 3349 groupBy
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3351, Set: 304}}},                                             // 3350 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3352, Set: 137}}},                                             // 3351 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3357, Callee: 239}}},                                            // 3352 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3354, Set: 41}}},                                              // 3353 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3356, Callee: 239}}},                                            // 3354 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3353}}},                                                         // 3355 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3359}}},                                                         // 3356 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3355}, {Kind: Step, Target: 3358}}},                             // 3357 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3362}}},                                                         // 3358 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3357}}},                                                         // 3359 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3361, Set: 305}}},                                             // 3360 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3363, Callee: 158}}},                                            // 3361 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3360}, {Kind: Step, Target: 3363}}},                             // 3362 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3367}}},                                                         // 3363 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3365, Set: 158}}},                                             // 3364 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3366, Set: 88}}},                                              // 3365 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3368, Callee: 355}}},                                            // 3366 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3364}, {Kind: Step, Target: 3368}}},                             // 3367 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3368 ranking
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3371, Callee: 134}}},                                            // 3369 rankingKey
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3372, Set: 306}}},                                             // 3370 rankingKey
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3370}, {Kind: Step, Target: 3372}}},                             // 3371 rankingKey
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3372 rankingKey
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3375, Callee: 241}}},                                            // 3373 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3376, Callee: 242}}},                                            // 3374 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3374}, {Kind: Step, Target: 3376}}},                             // 3375 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3382}}},                                                         // 3376 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3379, Callee: 242}}},                                            // 3377 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3380, Callee: 241}}},                                            // 3378 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3378}, {Kind: Step, Target: 3380}}},                             // 3379 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3382}}},                                                         // 3380 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3373}, {Kind: Step, Target: 3377}}},                             // 3381 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3382 windowBounds
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3384, Callee: 159}}},                                            // 3383 messageBound
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3385, Set: 307}}},                                             // 3384 messageBound
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3385 messageBound
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3388, Callee: 160}}},                                            // 3386 durationBound
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3389, Set: 308}}},                                             // 3387 durationBound
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3387}, {Kind: Step, Target: 3389}}},                             // 3388 durationBound
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                          // 3389 durationBound
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3391, Set: 180}}},                                             // 3390 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3392, Callee: 353}}},                                            // 3391 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3393, Set: 309}}},                                             // 3392 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3394, Set: 30}}},                                              // 3393 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3395, Callee: 174}}},                                            // 3394 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3396, Set: 310}}},                                             // 3395 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3397, Set: 30}}},                                              // 3396 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3398, Callee: 174}}},                                            // 3397 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3399, Set: 311}}},                                             // 3398 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3400, Callee: 178}}},                                            // 3399 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3401, Set: 312}}},                                             // 3400 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3402, Set: 313}}},                                             // 3401 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3403, Callee: 220}}},                                            // 3402 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3404, Set: 32}}},                                              // 3403 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3405, Set: 314}}},                                             // 3404 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3406, Set: 118}}},                                             // 3405 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3407, Callee: 244}}},                                            // 3406 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3408, Set: 41}}},                                              // 3407 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3410, Callee: 244}}},                                            // 3408 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3411, Callee: 179}}},                                            // 3409 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3409}, {Kind: Step, Target: 3411}}},                             // 3410 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3415}}},                                                         // 3411 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3414, Callee: 180}}},                                            // 3412 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3412}}},                                                         // 3413 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3417}}},                                                         // 3414 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3413}, {Kind: Step, Target: 3416}}},                             // 3415 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3419}}},                                                         // 3416 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3415}}},                                                         // 3417 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3420, Callee: 204}}},                                            // 3418 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3418}}},                                                         // 3419 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3421}}},                                                         // 3420 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3419}, {Kind: Step, Target: 3422}}},                             // 3421 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                          // 3422 createCorrelator
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3428, Set: 52}}},                                              // 3423 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3425, Set: 123}}},                                             // 3424 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3426, Set: 28}}},                                              // 3425 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3428, Callee: 368}}},                                            // 3426 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3423}, {Kind: Step, Target: 3424}}},                             // 3427 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                          // 3428 timeoutAction
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3430, Set: 101}}},                                             // 3429 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3431, Callee: 353}}},                                            // 3430 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3432, Set: 30}}},                                              // 3431 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3434, Callee: 174}}},                                            // 3432 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3435, Callee: 177}}},                                            // 3433 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3433}, {Kind: Step, Target: 3435}}},                             // 3434 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3436}}},                                                         // 3435 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3437, Set: 72}}},                                              // 3436 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3438, Callee: 166}}},                                            // 3437 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3439, Set: 315}}},                                             // 3438 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3440, Set: 20}}},                                              // 3439 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3441, Set: 316}}},                                             // 3440 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3442, Set: 263}}},                                             // 3441 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3447, Callee: 246}}},                                            // 3442 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3444, Set: 41}}},                                              // 3443 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3446, Callee: 246}}},                                            // 3444 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3443}}},                                                         // 3445 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3449}}},                                                         // 3446 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3445}, {Kind: Step, Target: 3448}}},                             // 3447 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3451}}},                                                         // 3448 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3447}}},                                                         // 3449 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3452, Set: 41}}},                                              // 3450 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3450}, {Kind: Step, Target: 3452}}},                             // 3451 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3453}}},                                                         // 3452 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3454, Set: 264}}},                                             // 3453 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3455, Set: 317}}},                                             // 3454 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3456, Set: 39}}},                                              // 3455 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3457, Set: 263}}},                                             // 3456 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3462, Callee: 247}}},                                            // 3457 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3459, Set: 41}}},                                              // 3458 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3461, Callee: 247}}},                                            // 3459 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3458}}},                                                         // 3460 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3464}}},                                                         // 3461 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3460}, {Kind: Step, Target: 3463}}},                             // 3462 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3466}}},                                                         // 3463 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3462}}},                                                         // 3464 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3467, Set: 41}}},                                              // 3465 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3465}, {Kind: Step, Target: 3467}}},                             // 3466 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3468}}},                                                         // 3467 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3470, Set: 264}}},                                             // 3468 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3471, Callee: 179}}},                                            // 3469 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3469}, {Kind: Step, Target: 3471}}},                             // 3470 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3475}}},                                                         // 3471 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3474, Callee: 180}}},                                            // 3472 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3472}}},                                                         // 3473 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3477}}},                                                         // 3474 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3473}, {Kind: Step, Target: 3476}}},                             // 3475 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3479}}},                                                         // 3476 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3475}}},                                                         // 3477 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3480, Callee: 199}}},                                            // 3478 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3478}}},                                                         // 3479 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3481}}},                                                         // 3480 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3479}, {Kind: Step, Target: 3482}}},                             // 3481 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                          // 3482 createInferencer
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3484, Callee: 247}}},                                            // 3483 tensorInput
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3485, Set: 197}}},                                             // 3484 tensorInput
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3486, Callee: 134}}},                                            // 3485 tensorInput
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                          // 3486 tensorInput
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3488, Set: 20}}},                                              // 3487 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3489, Set: 318}}},                                             // 3488 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3490, Set: 319}}},                                             // 3489 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3491, Set: 46}}},                                              // 3490 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3492, Set: 320}}},                                             // 3491 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3493, Set: 47}}},                                              // 3492 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3502, Set: 242}}},                                             // 3493 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3499, Callee: 248}}},                                            // 3494 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3496, Set: 41}}},                                              // 3495 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3498, Callee: 248}}},                                            // 3496 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3495}}},                                                         // 3497 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3501}}},                                                         // 3498 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3497}, {Kind: Step, Target: 3500}}},                             // 3499 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3503}}},                                                         // 3500 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3499}}},                                                         // 3501 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3494}, {Kind: Step, Target: 3503}}},                             // 3502 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3504}}},                                                         // 3503 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3505, Set: 243}}},                                             // 3504 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                          // 3505 tensorDeclaration
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3510, Callee: 34}}},                                             // 3506 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3510, Set: 321}}},                                             // 3507 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3510, Set: 170}}},                                             // 3508 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3506}, {Kind: Step, Target: 3507}, {Kind: Step, Target: 3508}}}, // 3509 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                          // 3510 tensorDimension
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3512, Set: 102}}},                                             // 3511 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3513, Set: 103}}},                                             // 3512 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3514, Callee: 353}}},                                            // 3513 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3515, Set: 30}}},                                              // 3514 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3517, Callee: 174}}},                                            // 3515 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3518, Callee: 177}}},                                            // 3516 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3516}, {Kind: Step, Target: 3518}}},                             // 3517 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3519}}},                                                         // 3518 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3520, Set: 72}}},                                              // 3519 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3521, Callee: 166}}},                                            // 3520 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3522, Set: 315}}},                                             // 3521 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3523, Set: 20}}},                                              // 3522 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3524, Set: 85}}},                                              // 3523 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3525, Set: 86}}},                                              // 3524 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3526, Callee: 158}}},                                            // 3525 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3527, Set: 85}}},                                              // 3526 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3528, Set: 322}}},                                             // 3527 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3530, Callee: 162}}},                                            // 3528 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3531, Callee: 179}}},                                            // 3529 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3529}, {Kind: Step, Target: 3531}}},                             // 3530 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3535}}},                                                         // 3531 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3534, Callee: 180}}},                                            // 3532 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3532}}},                                                         // 3533 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3537}}},                                                         // 3534 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3533}, {Kind: Step, Target: 3536}}},                             // 3535 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3539}}},                                                         // 3536 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3535}}},                                                         // 3537 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3540, Callee: 206}}},                                            // 3538 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3538}}},                                                         // 3539 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3541}}},                                                         // 3540 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3539}, {Kind: Step, Target: 3542}}},                             // 3541 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3547}}},                                                         // 3542 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3544, Set: 32}}},                                              // 3543 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3545, Set: 323}}},                                             // 3544 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3546, Set: 135}}},                                             // 3545 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3548, Set: 324}}},                                             // 3546 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3543}, {Kind: Step, Target: 3548}}},                             // 3547 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3553}}},                                                         // 3548 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3550, Set: 32}}},                                              // 3549 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3551, Set: 325}}},                                             // 3550 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3552, Set: 287}}},                                             // 3551 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3554, Set: 291}}},                                             // 3552 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3549}, {Kind: Step, Target: 3554}}},                             // 3553 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                          // 3554 createWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3556, Set: 324}}},                                             // 3555 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3557, Set: 102}}},                                             // 3556 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3558, Set: 103}}},                                             // 3557 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3559, Callee: 377}}},                                            // 3558 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3563, Set: 135}}},                                             // 3559 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3561, Set: 37}}},                                              // 3560 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 4}}},                                               // 3561 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3564, Callee: 384}}},                                            // 3562 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3560}, {Kind: Step, Target: 3564}}},                             // 3563 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3565}}},                                                         // 3564 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3582, Set: 38}}},                                              // 3565 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3583, Set: 269}}},                                             // 3566 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3568, Set: 274}}},                                             // 3567 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3583, Set: 326}}},                                             // 3568 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3570, Set: 127}}},                                             // 3569 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3571, Set: 327}}},                                             // 3570 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3572, Set: 263}}},                                             // 3571 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3577, Callee: 251}}},                                            // 3572 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3574, Set: 41}}},                                              // 3573 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3576, Callee: 251}}},                                            // 3574 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3573}}},                                                         // 3575 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3579}}},                                                         // 3576 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3575}, {Kind: Step, Target: 3578}}},                             // 3577 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3580}}},                                                         // 3578 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3577}}},                                                         // 3579 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3581, Set: 264}}},                                             // 3580 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3583}}},                                                         // 3581 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3566}, {Kind: Step, Target: 3567}, {Kind: Step, Target: 3569}}}, // 3582 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                          // 3583 resetWasm
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3585, Callee: 356}}},                                            // 3584 branchValue
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3586, Set: 197}}},                                             // 3585 branchValue
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3587, Callee: 252}}},                                            // 3586 branchValue
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                          // 3587 branchValue
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3589, Set: 328}}},                                             // 3588 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3592, Callee: 253}}},                                            // 3589 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3592, Callee: 165}}},                                            // 3590 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3588}, {Kind: Step, Target: 3590}}},                             // 3591 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                          // 3592 signedLiteral
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3594, Set: 23}}},                                              // 3593 number
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                          // 3594 number
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3596, Set: 181}}},                                             // 3595 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3597, Callee: 353}}},                                            // 3596 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3598, Set: 72}}},                                              // 3597 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3599, Set: 134}}},                                             // 3598 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3600, Set: 135}}},                                             // 3599 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3601, Callee: 368}}},                                            // 3600 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3602, Set: 280}}},                                             // 3601 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3604, Callee: 160}}},                                            // 3602 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3605, Callee: 179}}},                                            // 3603 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3603}, {Kind: Step, Target: 3605}}},                             // 3604 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3607}}},                                                         // 3605 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3608, Callee: 204}}},                                            // 3606 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3606}}},                                                         // 3607 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3609}}},                                                         // 3608 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3607}, {Kind: Step, Target: 3610}}},                             // 3609 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                          // 3610 createGenerator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3612, Set: 181}}},                                             // 3611 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3613, Callee: 378}}},                                            // 3612 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3618, Callee: 256}}},                                            // 3613 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3615, Set: 41}}},                                              // 3614 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3617, Callee: 256}}},                                            // 3615 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3614}}},                                                         // 3616 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3620}}},                                                         // 3617 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3616}, {Kind: Step, Target: 3619}}},                             // 3618 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                          // 3619 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3618}}},                                                         // 3620 alterGenerator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3622, Set: 16}}},                                              // 3621 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3623, Set: 134}}},                                             // 3622 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3624, Set: 135}}},                                             // 3623 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3638, Callee: 368}}},                                            // 3624 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3626, Set: 16}}},                                              // 3625 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3627, Set: 280}}},                                             // 3626 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3638, Callee: 160}}},                                            // 3627 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3629, Set: 16}}},                                              // 3628 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3638, Callee: 179}}},                                            // 3629 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3631, Set: 293}}},                                             // 3630 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3632, Set: 294}}},                                             // 3631 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3638, Callee: 209}}},                                            // 3632 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3634, Set: 52}}},                                              // 3633 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3635, Set: 294}}},                                             // 3634 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3636, Set: 28}}},                                              // 3635 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3638, Callee: 368}}},                                            // 3636 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3621}, {Kind: Step, Target: 3625}, {Kind: Step, Target: 3628}, {Kind: Step, Target: 3630}, {Kind: Step, Target: 3633}}}, // 3637 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                          // 3638 generatorOperation
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3641, Callee: 301}}},                                            // 3639 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3639}, {Kind: Step, Target: 3641}}},                             // 3640 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3642}}},                                                         // 3641 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3643, Set: 173}}},                                             // 3642 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3644, Callee: 353}}},                                            // 3643 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3645, Set: 30}}},                                              // 3644 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3647, Callee: 260}}},                                            // 3645 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3648, Callee: 265}}},                                            // 3646 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3646}, {Kind: Step, Target: 3648}}},                             // 3647 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3650}}},                                                         // 3648 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3651, Callee: 177}}},                                            // 3649 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3649}, {Kind: Step, Target: 3651}}},                             // 3650 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3653}}},                                                         // 3651 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3654, Callee: 201}}},                                            // 3652 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3652}}},                                                         // 3653 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3655}}},                                                         // 3654 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3653}, {Kind: Step, Target: 3656}}},                             // 3655 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3658}}},                                                         // 3656 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3659, Callee: 258}}},                                            // 3657 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3657}, {Kind: Step, Target: 3659}}},                             // 3658 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                          // 3659 createIngestor
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3661, Set: 32}}},                                              // 3660 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3662, Set: 290}}},                                             // 3661 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3666, Set: 287}}},                                             // 3662 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3667, Set: 288}}},                                             // 3663 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3667, Set: 289}}},                                             // 3664 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3667, Callee: 259}}},                                            // 3665 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3663}, {Kind: Step, Target: 3664}, {Kind: Step, Target: 3665}}}, // 3666 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                          // 3667 ingestError
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3669, Set: 123}}},                                             // 3668 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3670, Set: 28}}},                                              // 3669 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3680, Callee: 368}}},                                            // 3670 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3672, Set: 16}}},                                              // 3671 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3677, Callee: 197}}},                                            // 3672 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3674, Set: 41}}},                                              // 3673 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3676, Callee: 197}}},                                            // 3674 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3673}}},                                                         // 3675 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3679}}},                                                         // 3676 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3675}, {Kind: Step, Target: 3678}}},                             // 3677 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3681}}},                                                         // 3678 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3677}}},                                                         // 3679 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3671}, {Kind: Step, Target: 3681}}},                             // 3680 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                          // 3681 generalRoute
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3685, Callee: 266}}},                                            // 3682 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3685, Callee: 272}}},                                            // 3683 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3682}, {Kind: Step, Target: 3683}}},                             // 3684 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3687}}},                                                         // 3685 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3688, Callee: 299}}},                                            // 3686 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3686}, {Kind: Step, Target: 3688}}},                             // 3687 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3689}}},                                                         // 3688 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3690, Callee: 261}}},                                            // 3689 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3696}}},                                                         // 3690 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3693, Callee: 289}}},                                            // 3691 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3694, Callee: 299}}},                                            // 3692 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3692}, {Kind: Step, Target: 3694}}},                             // 3693 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3696}}},                                                         // 3694 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3684}, {Kind: Step, Target: 3691}}},                             // 3695 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                          // 3696 ingestOrigin
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3733, Set: 329}}},                                             // 3697 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3699, Set: 72}}},                                              // 3698 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3734, Callee: 361}}},                                            // 3699 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3702, Set: 67}}},                                              // 3700 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3703, Set: 330}}},                                             // 3701 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3701}, {Kind: Step, Target: 3703}}},                             // 3702 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3704}}},                                                         // 3703 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3705, Set: 40}}},                                              // 3704 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3710, Callee: 262}}},                                            // 3705 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3707, Set: 41}}},                                              // 3706 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3709, Callee: 262}}},                                            // 3707 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3706}}},                                                         // 3708 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3712}}},                                                         // 3709 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3708}, {Kind: Step, Target: 3711}}},                             // 3710 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3714}}},                                                         // 3711 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3710}}},                                                         // 3712 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3715, Set: 41}}},                                              // 3713 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3713}, {Kind: Step, Target: 3715}}},                             // 3714 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3716}}},                                                         // 3715 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3717, Set: 42}}},                                              // 3716 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3734}}},                                                         // 3717 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3719, Callee: 57}}},                                             // 3718 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3720, Set: 40}}},                                              // 3719 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3725, Callee: 263}}},                                            // 3720 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3722, Set: 41}}},                                              // 3721 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3724, Callee: 263}}},                                            // 3722 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3721}}},                                                         // 3723 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3727}}},                                                         // 3724 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3723}, {Kind: Step, Target: 3726}}},                             // 3725 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3729}}},                                                         // 3726 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3725}}},                                                         // 3727 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3730, Set: 41}}},                                              // 3728 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3728}, {Kind: Step, Target: 3730}}},                             // 3729 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3731}}},                                                         // 3730 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3732, Set: 42}}},                                              // 3731 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3734}}},                                                         // 3732 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3698}, {Kind: Step, Target: 3700}, {Kind: Step, Target: 3718}}}, // 3733 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                          // 3734 decoding
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3736, Callee: 355}}},                                            // 3735 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3740, Callee: 32}}},                                             // 3736 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3739, Callee: 264}}},                                            // 3737 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3737}}},                                                         // 3738 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3742}}},                                                         // 3739 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3738}, {Kind: Step, Target: 3741}}},                             // 3740 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3750}}},                                                         // 3741 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3740}}},                                                         // 3742 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3747, Callee: 40}}},                                             // 3743 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3746, Callee: 264}}},                                            // 3744 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3744}}},                                                         // 3745 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3749}}},                                                         // 3746 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3745}, {Kind: Step, Target: 3748}}},                             // 3747 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3751}}},                                                         // 3748 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3747}}},                                                         // 3749 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3743}, {Kind: Step, Target: 3751}}},                             // 3750 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                          // 3751 placedField
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3753, Callee: 355}}},                                            // 3752 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 32}}},                                             // 3753 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3756, Callee: 264}}},                                            // 3754 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3754}}},                                                         // 3755 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3759}}},                                                         // 3756 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3755}, {Kind: Step, Target: 3758}}},                             // 3757 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                          // 3758 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3757}}},                                                         // 3759 decodedField
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3765, Set: 43}}},                                              // 3760 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3765, Set: 44}}},                                              // 3761 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3763, Set: 88}}},                                              // 3762 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3765, Callee: 64}}},                                             // 3763 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3760}, {Kind: Step, Target: 3761}, {Kind: Step, Target: 3762}}}, // 3764 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                          // 3765 fieldOption
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3770, Set: 138}}},                                             // 3766 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3771, Set: 19}}},                                              // 3767 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3769, Set: 18}}},                                              // 3768 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3771, Callee: 356}}},                                            // 3769 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3767}, {Kind: Step, Target: 3768}}},                             // 3770 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                          // 3771 timestamp
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3788, Callee: 267}}},                                            // 3772 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3788, Callee: 270}}},                                            // 3773 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3788, Callee: 271}}},                                            // 3774 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3788, Callee: 274}}},                                            // 3775 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3788, Callee: 277}}},                                            // 3776 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3788, Callee: 278}}},                                            // 3777 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3788, Callee: 279}}},                                            // 3778 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3788, Callee: 280}}},                                            // 3779 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3788, Callee: 281}}},                                            // 3780 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3788, Callee: 285}}},                                            // 3781 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3788, Callee: 286}}},                                            // 3782 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3788, Callee: 287}}},                                            // 3783 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3788, Callee: 288}}},                                            // 3784 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3788, Callee: 282}}},                                            // 3785 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3788, Callee: 283}}},                                            // 3786 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3772}, {Kind: Step, Target: 3773}, {Kind: Step, Target: 3774}, {Kind: Step, Target: 3775}, {Kind: Step, Target: 3776}, {Kind: Step, Target: 3777}, {Kind: Step, Target: 3778}, {Kind: Step, Target: 3779}, {Kind: Step, Target: 3780}, {Kind: Step, Target: 3781}, {Kind: Step, Target: 3782}, {Kind: Step, Target: 3783}, {Kind: Step, Target: 3784}, {Kind: Step, Target: 3785}, {Kind: Step, Target: 3786}}}, // 3787 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                                                      // 3788 ingestSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3790, Set: 139}}},                                                                         // 3789 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3791, Callee: 363}}},                                                                        // 3790 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3792, Set: 331}}},                                                                         // 3791 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3793, Callee: 164}}},                                                                        // 3792 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3794, Set: 301}}},                                                                         // 3793 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3795, Set: 137}}},                                                                         // 3794 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3797, Callee: 269}}},                                                                        // 3795 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3798, Callee: 291}}},                                                                        // 3796 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3796}, {Kind: Step, Target: 3798}}},                                                         // 3797 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3800}}},                                                                                     // 3798 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3801, Callee: 268}}},                                                                        // 3799 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3799}, {Kind: Step, Target: 3801}}},                                                         // 3800 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3804}}},                                                                                     // 3801 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3803, Set: 60}}},                                                                          // 3802 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3805, Callee: 292}}},                                                                        // 3803 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3802}, {Kind: Step, Target: 3805}}},                                                         // 3804 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                                                      // 3805 kafkaSource
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3807, Set: 32}}},                                                                          // 3806 tombstoneRule
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3808, Set: 332}}},                                                                         // 3807 tombstoneRule
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3809, Set: 333}}},                                                                         // 3808 tombstoneRule
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                                                      // 3809 tombstoneRule
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3811, Set: 334}}},                                                                         // 3810 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3812, Set: 303}}},                                                                         // 3811 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3815, Callee: 164}}},                                                                        // 3812 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3815, Set: 4}}},                                                                           // 3813 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3810}, {Kind: Step, Target: 3813}}},                                                         // 3814 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                                                      // 3815 kafkaOffset
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3817, Set: 140}}},                                                                         // 3816 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3818, Callee: 363}}},                                                                        // 3817 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3819, Set: 335}}},                                                                         // 3818 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3820, Callee: 164}}},                                                                        // 3819 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3821, Set: 336}}},                                                                         // 3820 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3822, Set: 303}}},                                                                         // 3821 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3824, Callee: 164}}},                                                                        // 3822 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3825, Callee: 291}}},                                                                        // 3823 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3823}, {Kind: Step, Target: 3825}}},                                                         // 3824 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3828}}},                                                                                     // 3825 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3827, Set: 60}}},                                                                          // 3826 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3829, Callee: 298}}},                                                                        // 3827 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3826}, {Kind: Step, Target: 3829}}},                                                         // 3828 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                                                      // 3829 natsSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3831, Set: 108}}},                                                                         // 3830 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3834, Callee: 365}}},                                                                        // 3831 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3833, Set: 60}}},                                                                          // 3832 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 273}}},                                                                        // 3833 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3832}, {Kind: Step, Target: 3835}}},                                                         // 3834 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                                                      // 3835 endpointSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3837, Set: 108}}},                                                                         // 3836 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 76}}},                                                                         // 3837 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3839, Set: 32}}},                                                                          // 3838 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3841, Callee: 364}}},                                                                        // 3839 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3838}, {Kind: Step, Target: 3841}}},                                                         // 3840 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3843}}},                                                                                     // 3841 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3844, Callee: 73}}},                                                                         // 3842 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3842}, {Kind: Step, Target: 3844}}},                                                         // 3843 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3847}}},                                                                                     // 3844 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3846, Set: 60}}},                                                                          // 3845 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3848, Callee: 273}}},                                                                        // 3846 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3845}, {Kind: Step, Target: 3848}}},                                                         // 3847 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                                                      // 3848 pathSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3858, Callee: 298}}},                                                                        // 3849 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3852, Set: 284}}},                                                                         // 3850 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3853, Callee: 195}}},                                                                        // 3851 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3851}, {Kind: Step, Target: 3853}}},                                                         // 3852 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3855}}},                                                                                     // 3853 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3856, Callee: 193}}},                                                                        // 3854 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3854}, {Kind: Step, Target: 3856}}},                                                         // 3855 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3858}}},                                                                                     // 3856 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3849}, {Kind: Step, Target: 3850}}},                                                         // 3857 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                                                      // 3858 endpointMode
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3860, Set: 109}}},                                                                         // 3859 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3861, Callee: 363}}},                                                                        // 3860 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3862, Set: 337}}},                                                                         // 3861 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3864, Callee: 160}}},                                                                        // 3862 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3865, Callee: 275}}},                                                                        // 3863 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3863}, {Kind: Step, Target: 3865}}},                                                         // 3864 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3867}}},                                                                                     // 3865 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3868, Callee: 276}}},                                                                        // 3866 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3866}, {Kind: Step, Target: 3868}}},                                                         // 3867 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                                                      // 3868 httpSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3870, Set: 338}}},                                                                         // 3869 nextPage
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3878, Set: 339}}},                                                                         // 3870 nextPage
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3879, Set: 78}}},                                                                          // 3871 nextPage
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3873, Set: 81}}},                                                                          // 3872 nextPage
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3876, Set: 20}}},                                                                          // 3873 nextPage
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3875, Set: 88}}},                                                                          // 3874 nextPage
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3877, Set: 20}}},                                                                          // 3875 nextPage
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3874}, {Kind: Step, Target: 3877}}},                                                         // 3876 nextPage
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3879}}},                                                                                     // 3877 nextPage
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3871}, {Kind: Step, Target: 3872}}},                                                         // 3878 nextPage
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                                                      // 3879 nextPage
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3881, Set: 340}}},                                                                         // 3880 pollCursor
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3882, Set: 81}}},                                                                          // 3881 pollCursor
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3883, Set: 20}}},                                                                          // 3882 pollCursor
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3884, Set: 88}}},                                                                          // 3883 pollCursor
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3885, Set: 20}}},                                                                          // 3884 pollCursor
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                                                      // 3885 pollCursor
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3887, Set: 143}}},                                                                         // 3886 prometheusSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3888, Callee: 363}}},                                                                        // 3887 prometheusSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3889, Set: 341}}},                                                                         // 3888 prometheusSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3890, Set: 20}}},                                                                          // 3889 prometheusSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3891, Set: 337}}},                                                                         // 3890 prometheusSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3892, Callee: 160}}},                                                                        // 3891 prometheusSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                                                      // 3892 prometheusSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3894, Set: 141}}},                                                                         // 3893 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3895, Callee: 363}}},                                                                        // 3894 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3896, Set: 331}}},                                                                         // 3895 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3897, Callee: 164}}},                                                                        // 3896 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3898, Set: 168}}},                                                                         // 3897 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3900, Callee: 164}}},                                                                        // 3898 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3901, Callee: 291}}},                                                                        // 3899 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3899}, {Kind: Step, Target: 3901}}},                                                         // 3900 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3904}}},                                                                                     // 3901 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3903, Set: 60}}},                                                                          // 3902 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3905, Callee: 292}}},                                                                        // 3903 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3902}, {Kind: Step, Target: 3905}}},                                                         // 3904 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                                                      // 3905 pulsarSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3907, Set: 144}}},                                                                         // 3906 rabbitmqSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3908, Callee: 363}}},                                                                        // 3907 rabbitmqSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3909, Set: 336}}},                                                                         // 3908 rabbitmqSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3911, Callee: 164}}},                                                                        // 3909 rabbitmqSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3912, Callee: 291}}},                                                                        // 3910 rabbitmqSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3910}, {Kind: Step, Target: 3912}}},                                                         // 3911 rabbitmqSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3915}}},                                                                                     // 3912 rabbitmqSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3914, Set: 60}}},                                                                          // 3913 rabbitmqSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3916, Callee: 296}}},                                                                        // 3914 rabbitmqSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3913}, {Kind: Step, Target: 3916}}},                                                         // 3915 rabbitmqSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                                                      // 3916 rabbitmqSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3918, Set: 148}}},                                                                         // 3917 sqsSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3919, Callee: 363}}},                                                                        // 3918 sqsSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3920, Set: 336}}},                                                                         // 3919 sqsSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3922, Callee: 164}}},                                                                        // 3920 sqsSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3923, Callee: 291}}},                                                                        // 3921 sqsSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3921}, {Kind: Step, Target: 3923}}},                                                         // 3922 sqsSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3926}}},                                                                                     // 3923 sqsSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3925, Set: 60}}},                                                                          // 3924 sqsSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3927, Callee: 296}}},                                                                        // 3925 sqsSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3924}, {Kind: Step, Target: 3927}}},                                                         // 3926 sqsSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                                                      // 3927 sqsSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3929, Set: 145}}},                                                                         // 3928 redisSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3930, Set: 342}}},                                                                         // 3929 redisSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3931, Callee: 363}}},                                                                        // 3930 redisSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3932, Set: 343}}},                                                                         // 3931 redisSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3935, Callee: 164}}},                                                                        // 3932 redisSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3934, Set: 60}}},                                                                          // 3933 redisSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3936, Callee: 298}}},                                                                        // 3934 redisSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3933}, {Kind: Step, Target: 3936}}},                                                         // 3935 redisSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                                                      // 3936 redisSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3938, Set: 140}}},                                                                         // 3937 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3939, Set: 344}}},                                                                         // 3938 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3940, Callee: 363}}},                                                                        // 3939 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3941, Set: 345}}},                                                                         // 3940 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3942, Callee: 164}}},                                                                        // 3941 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3943, Set: 334}}},                                                                         // 3942 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3946, Callee: 164}}},                                                                        // 3943 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3945, Set: 335}}},                                                                         // 3944 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3947, Callee: 164}}},                                                                        // 3945 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3944}, {Kind: Step, Target: 3947}}},                                                         // 3946 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3949}}},                                                                                     // 3947 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3950, Callee: 291}}},                                                                        // 3948 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3948}, {Kind: Step, Target: 3950}}},                                                         // 3949 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3953}}},                                                                                     // 3950 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3952, Set: 60}}},                                                                          // 3951 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3954, Callee: 292}}},                                                                        // 3952 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3951}, {Kind: Step, Target: 3954}}},                                                         // 3953 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                                                      // 3954 jetStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3956, Set: 145}}},                                                                         // 3955 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3957, Set: 345}}},                                                                         // 3956 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3958, Callee: 363}}},                                                                        // 3957 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3959, Set: 160}}},                                                                         // 3958 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3960, Callee: 164}}},                                                                        // 3959 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3961, Set: 303}}},                                                                         // 3960 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3963, Callee: 164}}},                                                                        // 3961 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3964, Callee: 284}}},                                                                        // 3962 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3962}, {Kind: Step, Target: 3964}}},                                                         // 3963 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3966}}},                                                                                     // 3964 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3967, Callee: 291}}},                                                                        // 3965 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3965}, {Kind: Step, Target: 3967}}},                                                         // 3966 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3970}}},                                                                                     // 3967 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3969, Set: 60}}},                                                                          // 3968 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3971, Callee: 292}}},                                                                        // 3969 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3968}, {Kind: Step, Target: 3971}}},                                                         // 3970 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                                                      // 3971 redisStreamSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3973, Set: 51}}},                                                                          // 3972 payloadField
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3974, Callee: 164}}},                                                                        // 3973 payloadField
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                                                      // 3974 payloadField
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3976, Set: 146}}},                                                                         // 3975 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3977, Callee: 363}}},                                                                        // 3976 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3978, Set: 331}}},                                                                         // 3977 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3980, Callee: 164}}},                                                                        // 3978 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3981, Callee: 291}}},                                                                        // 3979 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3979}, {Kind: Step, Target: 3981}}},                                                         // 3980 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4002}}},                                                                                     // 3981 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3983, Set: 346}}},                                                                         // 3982 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3985, Set: 347}}},                                                                         // 3983 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3982}, {Kind: Step, Target: 3985}}},                                                         // 3984 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3988}}},                                                                                     // 3985 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3987, Set: 348}}},                                                                         // 3986 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3989, Callee: 159}}},                                                                        // 3987 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3986}, {Kind: Step, Target: 3989}}},                                                         // 3988 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3992}}},                                                                                     // 3989 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3991, Set: 60}}},                                                                          // 3990 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3993, Callee: 293}}},                                                                        // 3991 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3990}, {Kind: Step, Target: 3993}}},                                                         // 3992 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4003}}},                                                                                     // 3993 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3995, Set: 346}}},                                                                         // 3994 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3998, Set: 349}}},                                                                         // 3995 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3997, Set: 348}}},                                                                         // 3996 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3999, Callee: 159}}},                                                                        // 3997 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3996}, {Kind: Step, Target: 3999}}},                                                         // 3998 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4000}}},                                                                                     // 3999 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4001, Set: 60}}},                                                                          // 4000 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4003, Callee: 293}}},                                                                        // 4001 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3984}, {Kind: Step, Target: 3994}}},                                                         // 4002 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                                                      // 4003 mqttSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4005, Set: 147}}},                                                                         // 4004 zeromqSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4008, Callee: 363}}},                                                                        // 4005 zeromqSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4007, Set: 60}}},                                                                          // 4006 zeromqSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4009, Callee: 298}}},                                                                        // 4007 zeromqSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4006}, {Kind: Step, Target: 4009}}},                                                         // 4008 zeromqSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                                                      // 4009 zeromqSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4011, Set: 110}}},                                                                         // 4010 websocketsSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4014, Callee: 363}}},                                                                        // 4011 websocketsSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4013, Set: 60}}},                                                                          // 4012 websocketsSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4015, Callee: 298}}},                                                                        // 4013 websocketsSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4012}, {Kind: Step, Target: 4015}}},                                                         // 4014 websocketsSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                                                      // 4015 websocketsSource
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4017, Set: 74}}},                                                                          // 4016 syslogSource
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4020, Callee: 363}}},                                                                        // 4017 syslogSource
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4019, Set: 60}}},                                                                          // 4018 syslogSource
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4021, Callee: 298}}},                                                                        // 4019 syslogSource
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4018}, {Kind: Step, Target: 4021}}},                                                         // 4020 syslogSource
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                                                      // 4021 syslogSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4023, Set: 106}}},                                                                         // 4022 clientSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4024, Set: 39}}},                                                                          // 4023 clientSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4026, Callee: 357}}},                                                                        // 4024 clientSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4027, Callee: 290}}},                                                                        // 4025 clientSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4025}, {Kind: Step, Target: 4027}}},                                                         // 4026 clientSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4030}}},                                                                                     // 4027 clientSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4029, Set: 60}}},                                                                          // 4028 clientSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4031, Callee: 323}}},                                                                        // 4029 clientSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4028}, {Kind: Step, Target: 4031}}},                                                         // 4030 clientSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                                                      // 4031 clientSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4033, Set: 10}}},                                                                          // 4032 requiredUsers
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4034, Set: 25}}},                                                                          // 4033 requiredUsers
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4039, Callee: 385}}},                                                                        // 4034 requiredUsers
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4036, Set: 41}}},                                                                          // 4035 requiredUsers
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4038, Callee: 385}}},                                                                        // 4036 requiredUsers
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4035}}},                                                                                     // 4037 requiredUsers
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4041}}},                                                                                     // 4038 requiredUsers
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4037}, {Kind: Step, Target: 4040}}},                                                         // 4039 requiredUsers
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                                                      // 4040 requiredUsers
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4039}}},                                                                                     // 4041 requiredUsers
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4043, Set: 129}}},                                                                         // 4042 instances
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4044, Callee: 158}}},                                                                        // 4043 instances
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                                                      // 4044 instances
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4049, Callee: 294}}},                                                                        // 4045 logMode
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4049, Callee: 296}}},                                                                        // 4046 logMode
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4049, Callee: 297}}},                                                                        // 4047 logMode
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4045}, {Kind: Step, Target: 4046}, {Kind: Step, Target: 4047}}},                             // 4048 logMode
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 4049 logMode
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4053, Callee: 292}}},                                                                        // 4050 mqttMode
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4053, Callee: 298}}},                                                                        // 4051 mqttMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4050}, {Kind: Step, Target: 4051}}},                                                         // 4052 mqttMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 4053 mqttMode
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4056, Set: 284}}},                                                                         // 4054 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4057, Callee: 195}}},                                                                        // 4055 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4055}, {Kind: Step, Target: 4057}}},                                                         // 4056 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4059}}},                                                                                     // 4057 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4060, Callee: 295}}},                                                                        // 4058 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4058}, {Kind: Step, Target: 4060}}},                                                         // 4059 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4062}}},                                                                                     // 4060 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4063, Callee: 193}}},                                                                        // 4061 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4061}, {Kind: Step, Target: 4063}}},                                                         // 4062 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4065}}},                                                                                     // 4063 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4066, Callee: 192}}},                                                                        // 4064 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4064}, {Kind: Step, Target: 4066}}},                                                         // 4065 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 4066 ackParallel
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4068, Set: 170}}},                                                                         // 4067 batchTimeout
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4069, Set: 118}}},                                                                         // 4068 batchTimeout
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 160}}},                                                                        // 4069 batchTimeout
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 4070 batchTimeout
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4072, Set: 284}}},                                                                         // 4071 ackSequential
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4074, Set: 285}}},                                                                         // 4072 ackSequential
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4075, Callee: 193}}},                                                                        // 4073 ackSequential
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4073}, {Kind: Step, Target: 4075}}},                                                         // 4074 ackSequential
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4077}}},                                                                                     // 4075 ackSequential
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4078, Callee: 192}}},                                                                        // 4076 ackSequential
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4076}, {Kind: Step, Target: 4078}}},                                                         // 4077 ackSequential
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                                                      // 4078 ackSequential
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4080, Set: 350}}},                                                                         // 4079 noAckParallel
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4081, Set: 286}}},                                                                         // 4080 noAckParallel
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                                                      // 4081 noAckParallel
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4083, Set: 350}}},                                                                         // 4082 noAckSequential
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4084, Set: 285}}},                                                                         // 4083 noAckSequential
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 4084 noAckSequential
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4086, Set: 32}}},                                                                          // 4085 quiesce
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4087, Set: 351}}},                                                                         // 4086 quiesce
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4088, Callee: 300}}},                                                                        // 4087 quiesce
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 4088 quiesce
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4106, Set: 352}}},                                                                         // 4089 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4091, Set: 353}}},                                                                         // 4090 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4092, Set: 85}}},                                                                          // 4091 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4093, Set: 266}}},                                                                         // 4092 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4098, Callee: 162}}},                                                                        // 4093 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4095, Set: 32}}},                                                                          // 4094 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4096, Set: 354}}},                                                                         // 4095 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4097, Set: 52}}},                                                                          // 4096 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4099, Set: 355}}},                                                                         // 4097 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4094}, {Kind: Step, Target: 4099}}},                                                         // 4098 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4106}}},                                                                                     // 4099 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4106, Set: 52}}},                                                                          // 4100 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4102, Set: 356}}},                                                                         // 4101 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4103, Set: 282}}},                                                                         // 4102 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4104, Set: 357}}},                                                                         // 4103 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4106, Callee: 160}}},                                                                        // 4104 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4089}, {Kind: Step, Target: 4090}, {Kind: Step, Target: 4100}, {Kind: Step, Target: 4101}}}, // 4105 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 4106 quiesceMode
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4108, Set: 358}}},                                                                         // 4107 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4127, Set: 331}}},                                                                         // 4108 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4110, Set: 359}}},                                                                         // 4109 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4127, Set: 336}}},                                                                         // 4110 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4112, Set: 145}}},                                                                         // 4111 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4127, Set: 360}}},                                                                         // 4112 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4114, Set: 140}}},                                                                         // 4113 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4127, Set: 361}}},                                                                         // 4114 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4116, Set: 143}}},                                                                         // 4115 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4127, Set: 341}}},                                                                         // 4116 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4118, Set: 147}}},                                                                         // 4117 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4127, Set: 362}}},                                                                         // 4118 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4120, Set: 109}}},                                                                         // 4119 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4127, Set: 363}}},                                                                         // 4120 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4122, Set: 110}}},                                                                         // 4121 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4127, Set: 364}}},                                                                         // 4122 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4124, Set: 74}}},                                                                          // 4123 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4127, Set: 365}}},                                                                         // 4124 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4127, Set: 106}}},                                                                         // 4125 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4107}, {Kind: Step, Target: 4109}, {Kind: Step, Target: 4111}, {Kind: Step, Target: 4113}, {Kind: Step, Target: 4115}, {Kind: Step, Target: 4117}, {Kind: Step, Target: 4119}, {Kind: Step, Target: 4121}, {Kind: Step, Target: 4123}, {Kind: Step, Target: 4125}}}, // 4126 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                          // 4127 ingestorEntity
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4130, Callee: 301}}},                                            // 4128 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4128}, {Kind: Step, Target: 4130}}},                             // 4129 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4131}}},                                                         // 4130 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4132, Set: 173}}},                                             // 4131 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4133, Callee: 369}}},                                            // 4132 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4138, Callee: 303}}},                                            // 4133 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4135, Set: 41}}},                                              // 4134 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4137, Callee: 303}}},                                            // 4135 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4134}}},                                                         // 4136 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4140}}},                                                         // 4137 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4136}, {Kind: Step, Target: 4139}}},                             // 4138 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                          // 4139 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4138}}},                                                         // 4140 alterIngestor
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4142, Set: 16}}},                                              // 4141 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4145, Set: 30}}},                                              // 4142 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 266}}},                                            // 4143 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 289}}},                                            // 4144 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4143}, {Kind: Step, Target: 4144}}},                             // 4145 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4180}}},                                                         // 4146 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4148, Set: 16}}},                                              // 4147 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4149, Set: 329}}},                                             // 4148 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4150, Set: 72}}},                                              // 4149 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4180, Callee: 361}}},                                            // 4150 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4152, Set: 16}}},                                              // 4151 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4180, Callee: 265}}},                                            // 4152 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4154, Set: 52}}},                                              // 4153 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4180, Set: 138}}},                                             // 4154 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4156, Set: 16}}},                                              // 4155 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4157, Set: 267}}},                                             // 4156 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4180, Callee: 178}}},                                            // 4157 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4159, Set: 52}}},                                              // 4158 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4160, Set: 267}}},                                             // 4159 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4180, Set: 196}}},                                             // 4160 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4162, Set: 293}}},                                             // 4161 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4163, Set: 294}}},                                             // 4162 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4180, Callee: 208}}},                                            // 4163 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4165, Set: 52}}},                                              // 4164 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4166, Set: 294}}},                                             // 4165 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4167, Set: 28}}},                                              // 4166 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4180, Callee: 368}}},                                            // 4167 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4169, Set: 16}}},                                              // 4168 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4170, Set: 290}}},                                             // 4169 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 287}}},                                             // 4170 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4175, Set: 288}}},                                             // 4171 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4175, Set: 289}}},                                             // 4172 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4175, Callee: 259}}},                                            // 4173 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4171}, {Kind: Step, Target: 4172}, {Kind: Step, Target: 4173}}}, // 4174 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4180}}},                                                         // 4175 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4177, Set: 16}}},                                              // 4176 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4178, Set: 351}}},                                             // 4177 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4180, Callee: 300}}},                                            // 4178 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4141}, {Kind: Step, Target: 4147}, {Kind: Step, Target: 4151}, {Kind: Step, Target: 4153}, {Kind: Step, Target: 4155}, {Kind: Step, Target: 4158}, {Kind: Step, Target: 4161}, {Kind: Step, Target: 4164}, {Kind: Step, Target: 4168}, {Kind: Step, Target: 4176}}}, // 4179 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                                                      // 4180 ingestorOperation
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4182, Set: 177}}},                                                                         // 4181 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4183, Callee: 353}}},                                                                        // 4182 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4184, Set: 30}}},                                                                          // 4183 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4188, Callee: 174}}},                                                                        // 4184 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4187, Callee: 180}}},                                                                        // 4185 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4185}}},                                                                                     // 4186 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4190}}},                                                                                     // 4187 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4186}, {Kind: Step, Target: 4189}}},                                                         // 4188 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4191}}},                                                                                     // 4189 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4188}}},                                                                                     // 4190 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4192, Set: 28}}},                                                                          // 4191 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4194, Callee: 305}}},                                                                        // 4192 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4195, Callee: 191}}},                                                                        // 4193 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4193}, {Kind: Step, Target: 4195}}},                                                         // 4194 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4197}}},                                                                                     // 4195 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4198, Callee: 196}}},                                                                        // 4196 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4196}, {Kind: Step, Target: 4198}}},                                                         // 4197 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4200}}},                                                                                     // 4198 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4201, Callee: 198}}},                                                                        // 4199 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4199}, {Kind: Step, Target: 4201}}},                                                         // 4200 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                                                      // 4201 createEmitter
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4203, Callee: 307}}},                                                                        // 4202 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4204, Callee: 306}}},                                                                        // 4203 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4205, Callee: 183}}},                                                                        // 4204 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4229}}},                                                                                     // 4205 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4209, Callee: 327}}},                                                                        // 4206 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4208, Set: 60}}},                                                                          // 4207 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4210, Callee: 342}}},                                                                        // 4208 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4207}, {Kind: Step, Target: 4210}}},                                                         // 4209 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4212}}},                                                                                     // 4210 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4213, Callee: 178}}},                                                                        // 4211 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4211}, {Kind: Step, Target: 4213}}},                                                         // 4212 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4229}}},                                                                                     // 4213 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4218, Callee: 340}}},                                                                        // 4214 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4219, Callee: 306}}},                                                                        // 4215 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4217, Set: 77}}},                                                                          // 4216 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4219, Set: 366}}},                                                                         // 4217 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4215}, {Kind: Step, Target: 4216}}},                                                         // 4218 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4220}}},                                                                                     // 4219 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4222, Callee: 183}}},                                                                        // 4220 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4223, Callee: 344}}},                                                                        // 4221 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4221}, {Kind: Step, Target: 4223}}},                                                         // 4222 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4229}}},                                                                                     // 4223 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4225, Callee: 343}}},                                                                        // 4224 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4226, Callee: 183}}},                                                                        // 4225 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4227, Callee: 344}}},                                                                        // 4226 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4229}}},                                                                                     // 4227 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4202}, {Kind: Step, Target: 4206}, {Kind: Step, Target: 4214}, {Kind: Step, Target: 4224}}}, // 4228 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                                                      // 4229 emitTarget
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4238, Set: 87}}},                                                                          // 4230 emitEncoding
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4232, Set: 72}}},                                                                          // 4231 emitEncoding
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4239, Callee: 361}}},                                                                        // 4232 emitEncoding
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4236, Set: 67}}},                                                                          // 4233 emitEncoding
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4235, Set: 63}}},                                                                          // 4234 emitEncoding
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4237, Callee: 356}}},                                                                        // 4235 emitEncoding
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4234}, {Kind: Step, Target: 4237}}},                                                         // 4236 emitEncoding
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4239}}},                                                                                     // 4237 emitEncoding
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4231}, {Kind: Step, Target: 4233}}},                                                         // 4238 emitEncoding
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                                                      // 4239 emitEncoding
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4252, Callee: 308}}},                                                                        // 4240 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4252, Callee: 309}}},                                                                        // 4241 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4252, Callee: 310}}},                                                                        // 4242 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4252, Callee: 311}}},                                                                        // 4243 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4252, Callee: 312}}},                                                                        // 4244 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4252, Callee: 313}}},                                                                        // 4245 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4252, Callee: 314}}},                                                                        // 4246 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4252, Callee: 315}}},                                                                        // 4247 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4252, Callee: 316}}},                                                                        // 4248 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4252, Callee: 320}}},                                                                        // 4249 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4252, Callee: 321}}},                                                                        // 4250 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4240}, {Kind: Step, Target: 4241}, {Kind: Step, Target: 4242}, {Kind: Step, Target: 4243}, {Kind: Step, Target: 4244}, {Kind: Step, Target: 4245}, {Kind: Step, Target: 4246}, {Kind: Step, Target: 4247}, {Kind: Step, Target: 4248}, {Kind: Step, Target: 4249}, {Kind: Step, Target: 4250}}}, // 4251 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                          // 4252 codecSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4254, Set: 139}}},                                             // 4253 kafkaSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4255, Callee: 363}}},                                            // 4254 kafkaSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4256, Set: 331}}},                                             // 4255 kafkaSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4259, Callee: 164}}},                                            // 4256 kafkaSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4258, Set: 60}}},                                              // 4257 kafkaSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4260, Callee: 324}}},                                            // 4258 kafkaSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4257}, {Kind: Step, Target: 4260}}},                             // 4259 kafkaSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                          // 4260 kafkaSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4262, Set: 140}}},                                             // 4261 natsSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4263, Callee: 363}}},                                            // 4262 natsSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4264, Set: 335}}},                                             // 4263 natsSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4265, Callee: 164}}},                                            // 4264 natsSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4266, Set: 60}}},                                              // 4265 natsSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4267, Callee: 326}}},                                            // 4266 natsSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                          // 4267 natsSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4269, Set: 141}}},                                             // 4268 pulsarSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4270, Callee: 363}}},                                            // 4269 pulsarSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4271, Set: 331}}},                                             // 4270 pulsarSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4274, Callee: 164}}},                                            // 4271 pulsarSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4273, Set: 60}}},                                              // 4272 pulsarSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4275, Callee: 324}}},                                            // 4273 pulsarSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4272}, {Kind: Step, Target: 4275}}},                             // 4274 pulsarSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                          // 4275 pulsarSink
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4277, Set: 144}}},                                             // 4276 rabbitmqSink
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4278, Callee: 363}}},                                            // 4277 rabbitmqSink
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4279, Set: 336}}},                                             // 4278 rabbitmqSink
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4282, Callee: 164}}},                                            // 4279 rabbitmqSink
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4281, Set: 60}}},                                              // 4280 rabbitmqSink
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4283, Callee: 324}}},                                            // 4281 rabbitmqSink
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4280}, {Kind: Step, Target: 4283}}},                             // 4282 rabbitmqSink
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                          // 4283 rabbitmqSink
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4285, Set: 145}}},                                             // 4284 redisSink
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4286, Set: 342}}},                                             // 4285 redisSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4287, Callee: 363}}},                                            // 4286 redisSink
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4288, Set: 343}}},                                             // 4287 redisSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4291, Callee: 164}}},                                            // 4288 redisSink
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4290, Set: 60}}},                                              // 4289 redisSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4292, Callee: 322}}},                                            // 4290 redisSink
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4289}, {Kind: Step, Target: 4292}}},                             // 4291 redisSink
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                          // 4292 redisSink
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4294, Set: 145}}},                                             // 4293 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4295, Set: 345}}},                                             // 4294 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4296, Callee: 363}}},                                            // 4295 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4297, Set: 160}}},                                             // 4296 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4299, Callee: 164}}},                                            // 4297 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4300, Callee: 284}}},                                            // 4298 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4298}, {Kind: Step, Target: 4300}}},                             // 4299 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4304}}},                                                         // 4300 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4302, Set: 367}}},                                             // 4301 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4303, Set: 136}}},                                             // 4302 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4305, Callee: 158}}},                                            // 4303 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4301}, {Kind: Step, Target: 4305}}},                             // 4304 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4308}}},                                                         // 4305 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4307, Set: 60}}},                                              // 4306 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4309, Callee: 324}}},                                            // 4307 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4306}, {Kind: Step, Target: 4309}}},                             // 4308 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                          // 4309 redisStreamSink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4311, Set: 146}}},                                             // 4310 mqttSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4312, Callee: 363}}},                                            // 4311 mqttSink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4313, Set: 331}}},                                             // 4312 mqttSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4316, Callee: 164}}},                                            // 4313 mqttSink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4315, Set: 60}}},                                              // 4314 mqttSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4317, Callee: 325}}},                                            // 4315 mqttSink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4314}, {Kind: Step, Target: 4317}}},                             // 4316 mqttSink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                          // 4317 mqttSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4319, Set: 147}}},                                             // 4318 zeromqSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4322, Callee: 363}}},                                            // 4319 zeromqSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4321, Set: 60}}},                                              // 4320 zeromqSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4323, Callee: 322}}},                                            // 4321 zeromqSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4320}, {Kind: Step, Target: 4323}}},                             // 4322 zeromqSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                          // 4323 zeromqSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4325, Set: 148}}},                                             // 4324 sqsSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4326, Callee: 363}}},                                            // 4325 sqsSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4327, Set: 336}}},                                             // 4326 sqsSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4329, Callee: 319}}},                                            // 4327 sqsSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4330, Callee: 317}}},                                            // 4328 sqsSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4328}, {Kind: Step, Target: 4330}}},                             // 4329 sqsSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4331}}},                                                         // 4330 sqsSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4332, Set: 60}}},                                              // 4331 sqsSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4333, Callee: 318}}},                                            // 4332 sqsSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                          // 4333 sqsSink
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4335, Set: 368}}},                                             // 4334 fifoGroup
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4339, Set: 303}}},                                             // 4335 fifoGroup
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4337, Set: 30}}},                                              // 4336 fifoGroup
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4340, Set: 127}}},                                             // 4337 fifoGroup
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4340, Callee: 134}}},                                            // 4338 fifoGroup
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4336}, {Kind: Step, Target: 4338}}},                             // 4339 fifoGroup
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                          // 4340 fifoGroup
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4343, Set: 369}}},                                             // 4341 sqsSinkMode
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4344, Callee: 192}}},                                            // 4342 sqsSinkMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4342}, {Kind: Step, Target: 4344}}},                             // 4343 sqsSinkMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                          // 4344 sqsSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4350, Callee: 170}}},                                            // 4345 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4347, Set: 261}}},                                             // 4346 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4349, Callee: 170}}},                                            // 4347 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4346}}},                                                         // 4348 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4352}}},                                                         // 4349 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4348}, {Kind: Step, Target: 4351}}},                             // 4350 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4355}}},                                                         // 4351 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4350}}},                                                         // 4352 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4354, Set: 250}}},                                             // 4353 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4356, Set: 368}}},                                             // 4354 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4353}, {Kind: Step, Target: 4356}}},                             // 4355 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4359}}},                                                         // 4356 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4359, Set: 20}}},                                              // 4357 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4345}, {Kind: Step, Target: 4357}}},                             // 4358 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                          // 4359 sqsQueue
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4361, Set: 142}}},                                             // 4360 sentrySink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4364, Callee: 363}}},                                            // 4361 sentrySink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4363, Set: 60}}},                                              // 4362 sentrySink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4365, Callee: 342}}},                                            // 4363 sentrySink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4362}, {Kind: Step, Target: 4365}}},                             // 4364 sentrySink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                          // 4365 sentrySink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4367, Set: 74}}},                                              // 4366 syslogSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4370, Callee: 363}}},                                            // 4367 syslogSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4369, Set: 60}}},                                              // 4368 syslogSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4371, Callee: 322}}},                                            // 4369 syslogSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4368}, {Kind: Step, Target: 4371}}},                             // 4370 syslogSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                          // 4371 syslogSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4374, Set: 350}}},                                             // 4372 noAckMode
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4375, Callee: 192}}},                                            // 4373 noAckMode
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4373}, {Kind: Step, Target: 4375}}},                             // 4374 noAckMode
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                          // 4375 noAckMode
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4378, Set: 284}}},                                             // 4376 ackMode
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4379, Callee: 194}}},                                            // 4377 ackMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4377}, {Kind: Step, Target: 4379}}},                             // 4378 ackMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4381}}},                                                         // 4379 ackMode
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4382, Callee: 193}}},                                            // 4380 ackMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4380}, {Kind: Step, Target: 4382}}},                             // 4381 ackMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4384}}},                                                         // 4382 ackMode
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4385, Callee: 192}}},                                            // 4383 ackMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4383}, {Kind: Step, Target: 4385}}},                             // 4384 ackMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                          // 4385 ackMode
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4389, Callee: 322}}},                                            // 4386 brokerMode
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4389, Callee: 323}}},                                            // 4387 brokerMode
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4386}, {Kind: Step, Target: 4387}}},                             // 4388 brokerMode
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                          // 4389 brokerMode
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4391, Set: 348}}},                                             // 4390 mqttSinkMode
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4394, Callee: 159}}},                                            // 4391 mqttSinkMode
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4395, Callee: 192}}},                                            // 4392 mqttSinkMode
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4395, Callee: 323}}},                                            // 4393 mqttSinkMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4392}, {Kind: Step, Target: 4393}, {Kind: Step, Target: 4395}}}, // 4394 mqttSinkMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                          // 4395 mqttSinkMode
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4400, Callee: 322}}},                                            // 4396 natsSinkMode
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4398, Set: 344}}},                                             // 4397 natsSinkMode
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4400, Callee: 323}}},                                            // 4398 natsSinkMode
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4396}, {Kind: Step, Target: 4397}}},                             // 4399 natsSinkMode
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                          // 4400 natsSinkMode
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4407, Callee: 328}}},                                            // 4401 rowSink
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4407, Callee: 329}}},                                            // 4402 rowSink
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4407, Callee: 330}}},                                            // 4403 rowSink
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4407, Callee: 331}}},                                            // 4404 rowSink
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4407, Callee: 332}}},                                            // 4405 rowSink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4401}, {Kind: Step, Target: 4402}, {Kind: Step, Target: 4403}, {Kind: Step, Target: 4404}, {Kind: Step, Target: 4405}}}, // 4406 rowSink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                                                      // 4407 rowSink
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4409, Set: 153}}},                                                                         // 4408 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4410, Callee: 363}}},                                                                        // 4409 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4411, Set: 370}}},                                                                         // 4410 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4412, Set: 28}}},                                                                          // 4411 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4413, Set: 371}}},                                                                         // 4412 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4415, Callee: 164}}},                                                                        // 4413 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4416, Callee: 335}}},                                                                        // 4414 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4414}, {Kind: Step, Target: 4416}}},                                                         // 4415 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4418}}},                                                                                     // 4416 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4419, Callee: 338}}},                                                                        // 4417 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4417}, {Kind: Step, Target: 4419}}},                                                         // 4418 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                                                      // 4419 clickhouseSink
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4421, Set: 154}}},                                                                         // 4420 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4422, Callee: 363}}},                                                                        // 4421 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4423, Set: 370}}},                                                                         // 4422 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4424, Set: 28}}},                                                                          // 4423 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4425, Set: 371}}},                                                                         // 4424 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4427, Callee: 164}}},                                                                        // 4425 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4428, Callee: 335}}},                                                                        // 4426 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4426}, {Kind: Step, Target: 4428}}},                                                         // 4427 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4435}}},                                                                                     // 4428 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4430, Set: 32}}},                                                                          // 4429 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4432, Set: 372}}},                                                                         // 4430 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4433, Callee: 337}}},                                                                        // 4431 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4431}, {Kind: Step, Target: 4433}}},                                                         // 4432 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4434}}},                                                                                     // 4433 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4436, Callee: 333}}},                                                                        // 4434 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4429}, {Kind: Step, Target: 4436}}},                                                         // 4435 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4438}}},                                                                                     // 4436 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4439, Callee: 338}}},                                                                        // 4437 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4437}, {Kind: Step, Target: 4439}}},                                                         // 4438 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                                                      // 4439 postgresSink
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4441, Set: 155}}},                                                                         // 4440 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4442, Callee: 363}}},                                                                        // 4441 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4443, Set: 370}}},                                                                         // 4442 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4444, Set: 28}}},                                                                          // 4443 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4445, Set: 371}}},                                                                         // 4444 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4447, Callee: 164}}},                                                                        // 4445 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4448, Callee: 335}}},                                                                        // 4446 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4446}, {Kind: Step, Target: 4448}}},                                                         // 4447 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4452}}},                                                                                     // 4448 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4450, Set: 32}}},                                                                          // 4449 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4451, Set: 372}}},                                                                         // 4450 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4453, Callee: 333}}},                                                                        // 4451 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4449}, {Kind: Step, Target: 4453}}},                                                         // 4452 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4455}}},                                                                                     // 4453 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4456, Callee: 338}}},                                                                        // 4454 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4454}, {Kind: Step, Target: 4456}}},                                                         // 4455 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                                                      // 4456 mysqlSink
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4458, Set: 156}}},                                                                         // 4457 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4459, Callee: 363}}},                                                                        // 4458 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4460, Set: 370}}},                                                                         // 4459 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4461, Set: 28}}},                                                                          // 4460 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4462, Set: 373}}},                                                                         // 4461 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4464, Callee: 164}}},                                                                        // 4462 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4465, Callee: 335}}},                                                                        // 4463 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4463}, {Kind: Step, Target: 4465}}},                                                         // 4464 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4471}}},                                                                                     // 4465 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4467, Set: 32}}},                                                                          // 4466 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4468, Set: 372}}},                                                                         // 4467 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4469, Callee: 337}}},                                                                        // 4468 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4470, Callee: 333}}},                                                                        // 4469 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4472}}},                                                                                     // 4470 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4466}, {Kind: Step, Target: 4472}}},                                                         // 4471 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4474}}},                                                                                     // 4472 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4475, Callee: 338}}},                                                                        // 4473 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4473}, {Kind: Step, Target: 4475}}},                                                         // 4474 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                                                      // 4475 mongodbSink
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4477, Set: 374}}},                                                                         // 4476 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4478, Set: 32}}},                                                                          // 4477 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4479, Set: 375}}},                                                                         // 4478 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4480, Callee: 363}}},                                                                        // 4479 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4481, Set: 371}}},                                                                         // 4480 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4483, Callee: 164}}},                                                                        // 4481 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4484, Callee: 335}}},                                                                        // 4482 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4482}, {Kind: Step, Target: 4484}}},                                                         // 4483 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4485}}},                                                                                     // 4484 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4486, Set: 376}}},                                                                         // 4485 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4487, Set: 20}}},                                                                          // 4486 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4488, Set: 377}}},                                                                         // 4487 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4489, Callee: 363}}},                                                                        // 4488 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4490, Callee: 339}}},                                                                        // 4489 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                                                      // 4490 icebergSink
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4502, Set: 378}}},                                                                         // 4491 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4503, Set: 379}}},                                                                         // 4492 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4497, Set: 380}}},                                                                         // 4493 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4495, Set: 244}}},                                                                         // 4494 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4496, Set: 381}}},                                                                         // 4495 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4498, Set: 20}}},                                                                          // 4496 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4494}, {Kind: Step, Target: 4498}}},                                                         // 4497 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4500}}},                                                                                     // 4498 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4501, Callee: 334}}},                                                                        // 4499 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4499}, {Kind: Step, Target: 4501}}},                                                         // 4500 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4503}}},                                                                                     // 4501 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4492}, {Kind: Step, Target: 4493}}},                                                         // 4502 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                                                      // 4503 conflictAction
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4505, Set: 228}}},                                                                         // 4504 conflictDelete
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4506, Set: 172}}},                                                                         // 4505 conflictDelete
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4507, Set: 249}}},                                                                         // 4506 conflictDelete
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4508, Callee: 134}}},                                                                        // 4507 conflictDelete
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                                                                                      // 4508 conflictDelete
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4510, Set: 327}}},                                                                         // 4509 valuesMap
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4511, Set: 263}}},                                                                         // 4510 valuesMap
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4516, Callee: 336}}},                                                                        // 4511 valuesMap
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4513, Set: 41}}},                                                                          // 4512 valuesMap
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4515, Callee: 336}}},                                                                        // 4513 valuesMap
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4512}}},                                                                                     // 4514 valuesMap
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4518}}},                                                                                     // 4515 valuesMap
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4514}, {Kind: Step, Target: 4517}}},                                                         // 4516 valuesMap
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4520}}},                                                                                     // 4517 valuesMap
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4516}}},                                                                                     // 4518 valuesMap
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4521, Set: 41}}},                                                                          // 4519 valuesMap
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4519}, {Kind: Step, Target: 4521}}},                                                         // 4520 valuesMap
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4522}}},                                                                                     // 4521 valuesMap
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4523, Set: 264}}},                                                                         // 4522 valuesMap
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                                                                                      // 4523 valuesMap
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4525, Set: 20}}},                                                                          // 4524 valueItem
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4526, Set: 197}}},                                                                         // 4525 valueItem
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4527, Callee: 134}}},                                                                        // 4526 valueItem
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                                                                                      // 4527 valueItem
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4529, Set: 40}}},                                                                          // 4528 conflictTarget
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4534, Set: 20}}},                                                                          // 4529 conflictTarget
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4531, Set: 41}}},                                                                          // 4530 conflictTarget
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4533, Set: 20}}},                                                                          // 4531 conflictTarget
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4530}}},                                                                                     // 4532 conflictTarget
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4536}}},                                                                                     // 4533 conflictTarget
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4532}, {Kind: Step, Target: 4535}}},                                                         // 4534 conflictTarget
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4538}}},                                                                                     // 4535 conflictTarget
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4534}}},                                                                                     // 4536 conflictTarget
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4539, Set: 41}}},                                                                          // 4537 conflictTarget
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4537}, {Kind: Step, Target: 4539}}},                                                         // 4538 conflictTarget
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4540}}},                                                                                     // 4539 conflictTarget
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4541, Set: 42}}},                                                                          // 4540 conflictTarget
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                                                                                      // 4541 conflictTarget
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4543, Set: 6}}},                                                                           // 4542 maxBatch
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4544, Set: 85}}},                                                                          // 4543 maxBatch
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4545, Set: 170}}},                                                                         // 4544 maxBatch
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4546, Callee: 158}}},                                                                        // 4545 maxBatch
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                                                                                      // 4546 maxBatch
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4548, Set: 214}}},                                                                         // 4547 commitPolicy
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4549, Set: 280}}},                                                                         // 4548 commitPolicy
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4550, Callee: 160}}},                                                                        // 4549 commitPolicy
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4551, Set: 85}}},                                                                          // 4550 commitPolicy
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4552, Set: 266}}},                                                                         // 4551 commitPolicy
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4553, Callee: 162}}},                                                                        // 4552 commitPolicy
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                                                                                      // 4553 commitPolicy
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4555, Set: 109}}},                                                                         // 4554 httpSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4557, Callee: 363}}},                                                                        // 4555 httpSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4558, Callee: 341}}},                                                                        // 4556 httpSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4556}, {Kind: Step, Target: 4558}}},                                                         // 4557 httpSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4559}}},                                                                                     // 4558 httpSink
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4560, Set: 62}}},                                                                          // 4559 httpSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4563, Callee: 134}}},                                                                        // 4560 httpSink
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4562, Set: 60}}},                                                                          // 4561 httpSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4564, Callee: 342}}},                                                                        // 4562 httpSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4561}, {Kind: Step, Target: 4564}}},                                                         // 4563 httpSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                                                                                      // 4564 httpSink
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4566, Set: 382}}},                                                                         // 4565 method
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4567, Callee: 134}}},                                                                        // 4566 method
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                                                                                      // 4567 method
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4570, Set: 284}}},                                                                         // 4568 requestMode
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4571, Callee: 192}}},                                                                        // 4569 requestMode
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4569}, {Kind: Step, Target: 4571}}},                                                         // 4570 requestMode
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                                                                                      // 4571 requestMode
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4573, Set: 106}}},                                                                         // 4572 clientSink
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4574, Set: 39}}},                                                                          // 4573 clientSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4576, Callee: 357}}},                                                                        // 4574 clientSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4577, Callee: 290}}},                                                                        // 4575 clientSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4575}, {Kind: Step, Target: 4577}}},                                                         // 4576 clientSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4580}}},                                                                                     // 4577 clientSink
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4579, Set: 60}}},                                                                          // 4578 clientSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4581, Callee: 323}}},                                                                        // 4579 clientSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4578}, {Kind: Step, Target: 4581}}},                                                         // 4580 clientSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                                                                                      // 4581 clientSink
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4583, Set: 170}}},                                                                         // 4582 clientBatch
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4584, Set: 85}}},                                                                          // 4583 clientBatch
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4585, Set: 307}}},                                                                         // 4584 clientBatch
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4586, Callee: 158}}},                                                                        // 4585 clientBatch
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4587, Set: 85}}},                                                                          // 4586 clientBatch
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4588, Set: 266}}},                                                                         // 4587 clientBatch
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4589, Callee: 162}}},                                                                        // 4588 clientBatch
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                                                                                      // 4589 clientBatch
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4591, Set: 177}}},                                                                         // 4590 alterEmitter
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4592, Callee: 379}}},                                                                        // 4591 alterEmitter
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4597, Callee: 346}}},                                                                        // 4592 alterEmitter
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4594, Set: 41}}},                                                                          // 4593 alterEmitter
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4596, Callee: 346}}},                                                                        // 4594 alterEmitter
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4593}}},                                                                                     // 4595 alterEmitter
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4599}}},                                                                                     // 4596 alterEmitter
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4595}, {Kind: Step, Target: 4598}}},                                                         // 4597 alterEmitter
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4601}}},                                                                                     // 4598 alterEmitter
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4597}}},                                                                                     // 4599 alterEmitter
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4602, Set: 383}}},                                                                         // 4600 alterEmitter
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4600}, {Kind: Step, Target: 4602}}},                                                         // 4601 alterEmitter
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                                                      // 4602 alterEmitter
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4633, Callee: 214}}},                                                                        // 4603 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4605, Set: 16}}},                                                                          // 4604 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4614, Set: 28}}},                                                                          // 4605 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4615, Callee: 307}}},                                                                        // 4606 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4610, Callee: 327}}},                                                                        // 4607 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4609, Set: 60}}},                                                                          // 4608 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4611, Callee: 342}}},                                                                        // 4609 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4608}, {Kind: Step, Target: 4611}}},                                                         // 4610 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4615}}},                                                                                     // 4611 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4615, Callee: 340}}},                                                                        // 4612 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4615, Callee: 343}}},                                                                        // 4613 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4606}, {Kind: Step, Target: 4607}, {Kind: Step, Target: 4612}, {Kind: Step, Target: 4613}}}, // 4614 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4633}}},                                                                                     // 4615 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4617, Set: 16}}},                                                                          // 4616 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4618, Set: 60}}},                                                                          // 4617 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4633, Callee: 347}}},                                                                        // 4618 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4620, Set: 16}}},                                                                          // 4619 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4621, Set: 106}}},                                                                         // 4620 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4633, Callee: 363}}},                                                                        // 4621 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4623, Set: 16}}},                                                                          // 4622 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4624, Set: 87}}},                                                                          // 4623 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4625, Set: 72}}},                                                                          // 4624 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4633, Callee: 361}}},                                                                        // 4625 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4627, Set: 52}}},                                                                          // 4626 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4633, Set: 87}}},                                                                          // 4627 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4629, Set: 16}}},                                                                          // 4628 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4633, Callee: 191}}},                                                                        // 4629 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4631, Set: 16}}},                                                                          // 4630 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4633, Callee: 339}}},                                                                        // 4631 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4603}, {Kind: Step, Target: 4604}, {Kind: Step, Target: 4616}, {Kind: Step, Target: 4619}, {Kind: Step, Target: 4622}, {Kind: Step, Target: 4626}, {Kind: Step, Target: 4628}, {Kind: Step, Target: 4630}}}, // 4632 emitterOperation
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                                                      // 4633 emitterOperation
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4640, Callee: 324}}},                                                                        // 4634 anySinkMode
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4640, Callee: 325}}},                                                                        // 4635 anySinkMode
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4637, Set: 344}}},                                                                         // 4636 anySinkMode
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4640, Callee: 323}}},                                                                        // 4637 anySinkMode
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4640, Callee: 318}}},                                                                        // 4638 anySinkMode
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4634}, {Kind: Step, Target: 4635}, {Kind: Step, Target: 4636}, {Kind: Step, Target: 4638}}}, // 4639 anySinkMode
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                                                      // 4640 anySinkMode
	{Rule: 348, Edges: []Edge{{Kind: Refuse, Target: 4642, Set: 384}}},                                                                         // 4641 word
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                                                      // 4642 word
	{Rule: 349, Edges: []Edge{{Kind: Refuse, Target: 4644, Set: 384}}},                                                                         // 4643 name
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                                                      // 4644 name
	{Rule: 350, Edges: []Edge{{Kind: Refuse, Target: 4646, Set: 385}}},                                                                         // 4645 relayName
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                                                      // 4646 relayName
	{Rule: 351, Edges: []Edge{{Kind: Refuse, Target: 4648, Set: 386}}},                                                                         // 4647 ident
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                                                      // 4648 ident
	{Rule: 352, Edges: []Edge{{Kind: Refuse, Target: 4650, Set: 387}}},                                                                         // 4649 instantWord
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                                                      // 4650 instantWord
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4652, Callee: 349}}},                                                                        // 4651 freshName
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                                                      // 4652 freshName
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4654, Callee: 350}}},                                                                        // 4653 freshRelay
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                                                      // 4654 freshRelay
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4656, Callee: 349}}},                                                                        // 4655 freshField
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                                                      // 4656 freshField
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4658, Callee: 349}}},                                                                        // 4657 field
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                                                      // 4658 field
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4660, Callee: 349}}},                                                                        // 4659 schemaRef
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                                                      // 4660 schemaRef
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4662, Callee: 349}}},                                                                        // 4661 jsonWireSchemaRef
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                                                      // 4662 jsonWireSchemaRef
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4664, Callee: 349}}},                                                                        // 4663 cborWireSchemaRef
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                                                      // 4664 cborWireSchemaRef
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4666, Callee: 349}}},                                                                        // 4665 avroWireSchemaRef
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                                                      // 4666 avroWireSchemaRef
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4668, Callee: 349}}},                                                                        // 4667 codecRef
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                                                      // 4668 codecRef
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4670, Callee: 349}}},                                                                        // 4669 resourceRef
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                                                      // 4670 resourceRef
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4672, Callee: 349}}},                                                                        // 4671 clientRef
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                                                      // 4672 clientRef
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4674, Callee: 349}}},                                                                        // 4673 vhostRef
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                                                      // 4674 vhostRef
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4676, Callee: 349}}},                                                                        // 4675 endpointRef
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                                                      // 4676 endpointRef
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4678, Callee: 349}}},                                                                        // 4677 signalingRef
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 733}}},                                                                                      // 4678 signalingRef
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4680, Callee: 349}}},                                                                        // 4679 branchRef
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 735}}},                                                                                      // 4680 branchRef
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4682, Callee: 350}}},                                                                        // 4681 relayRef
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 737}}},                                                                                      // 4682 relayRef
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4684, Callee: 349}}},                                                                        // 4683 ingestorRef
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 739}}},                                                                                      // 4684 ingestorRef
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4686, Callee: 349}}},                                                                        // 4685 reingestorRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 741}}},                                                                                      // 4686 reingestorRef
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4688, Callee: 349}}},                                                                        // 4687 junctionRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 743}}},                                                                                      // 4688 junctionRef
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4690, Callee: 349}}},                                                                        // 4689 deduplicatorRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 745}}},                                                                                      // 4690 deduplicatorRef
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4692, Callee: 349}}},                                                                        // 4691 reordererRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 747}}},                                                                                      // 4692 reordererRef
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 4694, Callee: 349}}},                                                                        // 4693 windowRef
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 749}}},                                                                                      // 4694 windowRef
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 4696, Callee: 349}}},                                                                        // 4695 correlatorRef
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 751}}},                                                                                      // 4696 correlatorRef
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 4698, Callee: 349}}},                                                                        // 4697 inferencerRef
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 753}}},                                                                                      // 4698 inferencerRef
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 4700, Callee: 349}}},                                                                        // 4699 wasmRef
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 755}}},                                                                                      // 4700 wasmRef
	{Rule: 378, Edges: []Edge{{Kind: Call, Target: 4702, Callee: 349}}},                                                                        // 4701 generatorRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 757}}},                                                                                      // 4702 generatorRef
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 4704, Callee: 349}}},                                                                        // 4703 emitterRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 759}}},                                                                                      // 4704 emitterRef
	{Rule: 380, Edges: []Edge{{Kind: Call, Target: 4706, Callee: 349}}},                                                                        // 4705 placementRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 761}}},                                                                                      // 4706 placementRef
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 4708, Callee: 349}}},                                                                        // 4707 hashMapRef
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 763}}},                                                                                      // 4708 hashMapRef
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 4710, Callee: 349}}},                                                                        // 4709 udfRef
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 765}}},                                                                                      // 4710 udfRef
	{Rule: 383, Edges: []Edge{{Kind: Call, Target: 4712, Callee: 349}}},                                                                        // 4711 nodeMember
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 767}}},                                                                                      // 4712 nodeMember
	{Rule: 384, Edges: []Edge{{Kind: Call, Target: 4714, Callee: 349}}},                                                                        // 4713 domainRef
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 769}}},                                                                                      // 4714 domainRef
	{Rule: 385, Edges: []Edge{{Kind: Call, Target: 4716, Callee: 349}}},                                                                        // 4715 userRef
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 771}}},                                                                                      // 4716 userRef
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 4718, Callee: 349}}},                                                                        // 4717 tokenRef
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 773}}},                                                                                      // 4718 tokenRef
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 4720, Callee: 349}}},                                                                        // 4719 subscriptionRef
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 775}}},                                                                                      // 4720 subscriptionRef
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 4722, Callee: 168}}},                                                                        // 4721 nodeRef
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 777}}},                                                                                      // 4722 nodeRef
	{Rule: 388}, // 4723 nodeRef
}
